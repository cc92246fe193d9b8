//! An orchestrator relies on probes while a role waits, on metrics, and on a gateway without other roles.

use std::io::{BufRead, BufReader};
use std::net::{SocketAddr, TcpListener};
use std::process::Stdio;

use crate::process::{Process, fresh_folder, run_command, tongguan_command};

/// Returns the status and the text of a page; `None` if nothing listens.
async fn get(address: SocketAddr, path: &str, token: &str) -> Option<(u16, String)> {
    let client = reqwest::Client::builder().no_proxy().build().unwrap();
    let request = client.get(format!("http://{address}{path}"));
    let response = request.bearer_auth(token).send().await.ok()?;
    Some((response.status().as_u16(), response.text().await.ok()?))
}

/// Returns a port on a loopback address that no other test uses, so that the port stays free.
fn free_address() -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.3:0").unwrap();
    listener.local_addr().unwrap()
}

#[tokio::test]
async fn service_without_its_database_stays_alive_and_reports_why_it_is_not_ready() {
    let folder = fresh_folder();
    let admin = free_address();
    let mut registry = tongguan_command(&folder)
        .args(["serve", "registry"])
        .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
        .env("TONGGUAN_ADMIN__LISTEN", admin.to_string())
        // Port 1 is reserved: nothing listens there.
        .env(
            "TONGGUAN_REGISTRY__DATABASE__URL",
            "postgres://me@127.0.0.1:1/registry",
        )
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();

    let mut log = BufReader::new(registry.stderr.take().unwrap()).lines();
    let warning = log.find(|line| line.as_ref().is_ok_and(|line| line.contains("retrying")));
    assert!(warning.is_some(), "the process ended instead of waiting");

    let liveness = get(admin, "/livez", "").await;
    let readiness = get(admin, "/readyz", "").await;
    registry.kill().unwrap();
    registry.wait().unwrap();

    assert_eq!(liveness.unwrap().0, 200);
    let (status, page) = readiness.unwrap();
    assert_eq!(status, 503, "{page}");
    assert!(page.contains("Connection refused"), "{page}");
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn gateway_with_only_the_rules_service_names_missing_services_in_errors_and_serves_metrics() {
    let folder = fresh_folder();
    let process = Process::start(&folder, &["gateway", "destinations"], &[]).unwrap();
    let token = run_command(
        &folder,
        &["token", "--role", "exporter", "--tenant", "acme"],
    );
    let token = token.trim();

    let (markets_status, _) = get(process.address, "/v1/markets", token).await.unwrap();
    let (vehicles_status, refusal) = get(process.address, "/v1/vehicles", token).await.unwrap();
    let (_, metrics) = get(process.admin, "/metrics", "").await.unwrap();
    let findings = run_command(&folder, &["doctor", "gateway", "destinations"]);

    assert_eq!((markets_status, vehicles_status), (200, 501), "{refusal}");
    assert!(refusal.contains("SERVICE_NOT_INSTALLED"), "{refusal}");
    assert_eq!(findings.matches("not installed").count(), 4, "{findings}");

    let calls = metrics
        .lines()
        .find(|line| {
            line.starts_with("rpc_server_call_duration_seconds_count")
                && line.contains("ListMarkets")
        })
        .unwrap_or_else(|| panic!("{metrics}"));
    assert!(calls.contains(r#"service_name="tongguan""#), "{calls}");
    drop(process);
    std::fs::remove_dir_all(folder).unwrap();
}
