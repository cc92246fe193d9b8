//! A gateway in front of two replicas of destinations, one of which freezes or loses its database.

use std::path::PathBuf;

use serde_json::json;
use tongguan_testkit::relay::Relay;

use crate::cluster::PostgresCluster;
use crate::process::{
    Process, fresh_folder, http_client, integrator_token, tongguan_command, variables, wait_until,
};

struct TwoReplicas {
    gateway: Process,
    patient: Process,
    healthy: Process,
    /// Only the patient reaches the database through this relay.
    database_link: Relay,
    gateway_settings: Vec<(String, String)>,
    token: String,
    folder: PathBuf,
    _cluster: PostgresCluster,
}

impl TwoReplicas {
    async fn start() -> Self {
        let folder = fresh_folder();
        let cluster = PostgresCluster::start(&folder, "postgres");
        let database_link = Relay::start(cluster.host().parse().unwrap()).await;
        let url = cluster.create_schema("destinations", &cluster.host()).await;

        let start_replica = |listen: &str, url: &str| {
            let settings = variables(&[
                ("TONGGUAN_SERVER__LISTEN", listen),
                ("TONGGUAN_DESTINATIONS__DATABASE__URL", url),
                ("TONGGUAN_DESTINATIONS__DATABASE__AUTO_MIGRATE", "true"),
            ]);
            Process::start(&folder, &["destinations"], &settings).unwrap()
        };
        let healthy = start_replica("127.0.0.2:0", &url);
        let port = healthy.address.port();
        let patient = start_replica(
            &format!("127.0.0.3:{port}"),
            &url.replace(&cluster.host(), &database_link.address.to_string()),
        );

        // nss_wrapper gives the gateway a file of its own in place of /etc/hosts.
        std::fs::write(
            folder.join("hosts"),
            "127.0.0.2 rules.test\n127.0.0.3 rules.test\n",
        )
        .unwrap();
        let settings = variables(&[
            ("LD_PRELOAD", "libnss_wrapper.so"),
            ("NSS_WRAPPER_HOSTS", "hosts"),
            ("NSS_WRAPPER_DISABLE_DEEPBIND", "1"),
            (
                "TONGGUAN_DESTINATIONS__ADDRESS",
                &format!("http://rules.test:{port}"),
            ),
        ]);
        let gateway = Process::start(&folder, &["gateway"], &settings).unwrap();

        Self {
            gateway,
            patient,
            healthy,
            database_link,
            gateway_settings: settings,
            token: integrator_token(&folder),
            folder,
            _cluster: cluster,
        }
    }

    /// Checks a car. The call always succeeds; returns false if its answer says "unavailable".
    async fn check_car(&self, wait: &str) -> bool {
        let request = json!({ "listing": { "facts": { "vehicle.first_registered": "2024-03" } }, "markets": ["KZ"], "wait": wait });
        let response = http_client()
            .post(format!(
                "http://{}/v1/readiness:check",
                self.gateway.address
            ))
            .bearer_auth(&self.token)
            .header("grpc-timeout", "60S")
            .body(request.to_string())
            .send()
            .await
            .unwrap();

        let status = response.status();
        let answer = response.text().await.unwrap();
        assert_eq!(status, 200, "{answer}");
        !answer.contains("ANSWER_UNAVAILABLE")
    }

    async fn count_checks_of_patient(&self) -> u64 {
        self.patient
            .read_metric("rpc_server_call_duration_seconds_count", &["/Evaluate"])
            .await
    }

    async fn assert_patient_is_avoided(&self, reason: &str) {
        wait_until(async || {
            self.gateway
                .read_metric("tongguan_peer_avoided", &[reason])
                .await
                == 1
                && self.gateway.read_metric("tongguan_peer_avoided", &[]).await == 1
        })
        .await;

        for _ in 0..10 {
            assert!(self.check_car("10s").await);
        }
    }

    async fn wait_until_patient_answers(&self) {
        wait_until(async || {
            let earlier_checks = self.count_checks_of_patient().await;
            self.check_car("10s").await && self.count_checks_of_patient().await > earlier_checks
        })
        .await;
    }

    fn stop(self) {
        let folder = self.folder.clone();
        drop(self);
        std::fs::remove_dir_all(folder).unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries and nss_wrapper: tests/run all installs them"]
async fn frozen_replica_is_avoided_until_it_runs_again() {
    let replicas = TwoReplicas::start().await;
    replicas.wait_until_patient_answers().await;

    replicas.patient.signal("STOP");
    replicas.assert_patient_is_avoided("silent").await;

    let report = tongguan_command(&replicas.folder)
        .args(["doctor", "gateway"])
        .envs(replicas.gateway_settings.clone())
        .output()
        .unwrap();
    let finding = format!(
        "{} accepts connections, but does not answer",
        replicas.patient.address
    );
    assert!(
        String::from_utf8_lossy(&report.stdout).contains(&finding),
        "{report:?}"
    );

    replicas.patient.signal("CONT");
    replicas.wait_until_patient_answers().await;
    replicas.stop();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries and nss_wrapper: tests/run all installs them"]
async fn replica_without_its_database_is_avoided_until_it_has_it_again() {
    let replicas = TwoReplicas::start().await;
    replicas.wait_until_patient_answers().await;
    let earlier_checks = replicas.count_checks_of_patient().await;

    replicas.database_link.cut();
    replicas.assert_patient_is_avoided("not_ready").await;
    assert_eq!(replicas.count_checks_of_patient().await, earlier_checks);

    replicas.database_link.restore();
    replicas.wait_until_patient_answers().await;
    replicas.stop();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL's server binaries and nss_wrapper: tests/run all installs them"]
async fn gateway_counts_the_failures_that_no_replica_can_count() {
    let replicas = TwoReplicas::start().await;
    let gateway = &replicas.gateway;
    replicas.patient.signal("STOP");
    replicas.healthy.signal("STOP");

    for _ in 0..3 {
        assert!(!replicas.check_car("0.3s").await);
        let response = http_client()
            .get(format!("http://{}/v1/markets", gateway.address))
            .bearer_auth(&replicas.token)
            .header("grpc-timeout", "1S")
            .send()
            .await;
        assert_eq!(response.unwrap().status(), 504);
    }

    assert_eq!(
        gateway
            .read_metric("tongguan_answers_total", &["readiness", "unavailable"])
            .await,
        3
    );
    for metric in [
        "tongguan_api_call_duration_seconds_count",
        "rpc_client_call_duration_seconds_count",
    ] {
        assert_eq!(
            gateway
                .read_metric(metric, &["ListMarkets", "DEADLINE_EXCEEDED"])
                .await,
            3,
            "{metric}"
        );
    }
    assert_eq!(
        gateway
            .read_metric("rpc_server_call_duration_seconds_count", &["ListMarkets"])
            .await,
        0
    );
    replicas.stop();
}
