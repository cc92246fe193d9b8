//! Six roles in six processes with mutual TLS, and the systems around them.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use http_body_util::BodyExt as _;
use tongguan::Role;
use tongguan::demo_env;
use tongguan::dossier::Dossier;
use tongguan_access::{Access, Grant};
use tongguan_maintenance::{Config, simulator};
use tongguan_rpc::{Body, Channel, PeerTls, Tasks, remote_with};
use tongguan_testkit::authority::Authority;
use tongguan_vocabulary::Clock;
use tonic::codegen::Service as _;

use crate::collector::Collector;
use crate::process::{Process, fresh_folder};
use crate::test_network::TestNetwork;

/// Six processes, the collector of their telemetry, and the means to call them.
pub(crate) struct SplitSuite {
    folder: PathBuf,
    pub(crate) authority: Authority,
    pub(crate) processes: BTreeMap<Role, Process>,
    pub(crate) collector: Collector,
    pub(crate) gateway: Channel,
    pub(crate) access: Access,
    tasks: Tasks,
}

impl SplitSuite {
    /// Starts each role with a certificate, a database and its peers' addresses; `sample` is the share of calls that are traced.
    pub(crate) async fn start(
        network: &TestNetwork,
        dossiers: &[Dossier],
        sample: &str,
        database: impl AsyncFn() -> Option<String>,
    ) -> Self {
        let folder = fresh_folder();
        let tasks = Tasks::new();
        let authority = Authority::default();
        let (collector, address) =
            Collector::start(&format!("{}:0", network.test_host()), &tasks).await;
        let records = simulator::Config {
            listen: format!("{}:0", network.test_host()).parse().unwrap(),
            ..demo_env::simulator_config(dossiers)
        };
        let records = simulator::simulate(records, &tasks).await.unwrap();

        // All processes share one configuration file, as in an installation; environment variables set the differences.
        fs::write(
            folder.join("tongguan.toml"),
            shared_configuration(address, sample, &Config::simulated(records)),
        )
        .unwrap();
        fs::write(folder.join("authority.pem"), authority.pem()).unwrap();

        let mut processes = BTreeMap::new();
        let mut peers = Vec::new();
        for role in Role::ALL {
            let host = network.host(role);
            write_identity(&folder, role, &authority.identity(&[&host], 2100));
            let mut settings = role_environment(&folder, role, &host);
            settings.extend(peers.iter().cloned());
            let name = role.name().to_uppercase();
            let url = database()
                .await
                .unwrap_or_else(|| format!("sqlite://data-{role}/{role}.db"));
            settings.push((format!("TONGGUAN_{name}__DATABASE__URL"), url));
            settings.push((
                format!("TONGGUAN_{name}__DATABASE__AUTO_MIGRATE"),
                "true".to_owned(),
            ));

            let command = network.command(role, &folder);
            let process = Process::start_command(command, &folder, &[role.name()], &settings)
                .unwrap_or_else(|| panic!("{role} does not start: {}", read_log(&folder)));
            peers.push((
                format!("TONGGUAN_{name}__ADDRESS"),
                format!("https://{}", process.address),
            ));
            processes.insert(role, process);
        }

        let key = fs::read(folder.join("issuer.p8")).unwrap();
        Self {
            gateway: connect_with_tls(&processes[&Role::Gateway], &authority.anonymous_client()),
            access: Access::embedded(&key, Clock::system()).unwrap(),
            folder,
            authority,
            processes,
            collector,
            tasks,
        }
    }

    /// Stops all processes, the gateway first, so that each can send its remaining telemetry.
    pub(crate) async fn stop(self) -> (Collector, String) {
        for (role, process) in self.processes.into_iter().rev() {
            assert!(
                process.stop().success(),
                "{role}: {}",
                read_log(&self.folder)
            );
        }
        self.tasks.stop().await;
        let log = read_log(&self.folder);
        fs::remove_dir_all(self.folder).unwrap();
        (self.collector, log)
    }

    /// Sends a plain HTTP request as the sample cars' exporter; returns the status and the body.
    pub(crate) async fn send_http(
        &self,
        mut channel: Channel,
        method: &str,
        path: &str,
        body: String,
    ) -> (u16, String) {
        let grant = Grant::new("demo".parse().unwrap(), "exporter")
            .role(tongguan_access::Role::Exporter)
            .organisation("91654004MA8TGD002K");
        let request = http::Request::builder()
            .method(method)
            .uri(path)
            .header(
                "authorization",
                format!("Bearer {}", self.access.mint_token(&grant)),
            )
            .header("content-type", "application/json")
            .header("content-length", body.len());

        std::future::poll_fn(|context| channel.poll_ready(context))
            .await
            .unwrap();
        let response = channel
            .call(request.body(Body::new(body)).unwrap())
            .await
            .unwrap();

        let (head, body) = response.into_parts();
        let body = body.collect().await.unwrap().to_bytes();
        (
            head.status.as_u16(),
            String::from_utf8(body.to_vec()).unwrap(),
        )
    }
}

pub(crate) fn connect_with_tls(process: &Process, tls: &PeerTls) -> Channel {
    remote_with(&format!("https://{}", process.address), Some(tls)).unwrap()
}

fn read_log(folder: &Path) -> String {
    fs::read_to_string(folder.join("log")).unwrap()
}

fn write_identity(folder: &Path, role: Role, identity: &PeerTls) {
    fs::write(folder.join(format!("{role}.pem")), &identity.certificate).unwrap();
    fs::write(folder.join(format!("{role}.key")), &identity.key).unwrap();
}

/// Returns the shared configuration. Its broker does not exist: events wait for it, and everything else works.
fn shared_configuration(collector: std::net::SocketAddr, sample: &str, records: &Config) -> String {
    let mut text = format!(
        "[access]\nissuer_key = \"issuer.p8\"\n[telemetry]\nendpoint = \"http://{collector}\"\nsample = {sample}\n\
         metrics_interval = 1\nformat = \"json\"\n[peers]\nauthorities = \"authority.pem\"\n\
         [gateway.service.nats]\nservers = [\"nats://127.0.0.1:1\"]\n"
    );
    for (province, source) in &records.sources {
        let _infallible = writeln!(
            text,
            "[maintenance.service.sources.{province}]\nbase_url = \"{}\"\ncompany_code = \"{}\"\ncompany_password = \"{}\"\n\
             simulated = true",
            source.base_url, source.company_code, source.company_password
        );
    }
    text
}

fn role_environment(folder: &Path, role: Role, host: &str) -> Vec<(String, String)> {
    let mut settings = vec![
        ("DATA__FOLDER", format!("data-{role}")),
        ("SERVER__LISTEN", format!("{host}:0")),
        ("SERVER__TLS__CERTIFICATE", format!("{role}.pem")),
        ("SERVER__TLS__KEY", format!("{role}.key")),
        ("PEERS__CERTIFICATE", format!("{role}.pem")),
        ("PEERS__KEY", format!("{role}.key")),
        ("TELEMETRY__LOG", "debug".to_owned()),
        // Less than the test sends, so that a refusal is counted.
        ("SERVER__MAX_BODY_BYTES", (2 << 20).to_string()),
    ];

    // The gateway accepts callers with a token; the other roles accept only each other.
    if role != Role::Gateway {
        settings.push((
            "SERVER__TLS__CLIENT_AUTHORITIES",
            "authority.pem".to_owned(),
        ));
    }

    fs::create_dir_all(folder.join(format!("data-{role}"))).unwrap();
    let with_prefix = |(key, value): (&str, String)| (format!("TONGGUAN_{key}"), value);
    settings.into_iter().map(with_prefix).collect()
}
