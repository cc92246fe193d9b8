//! The log with `tongguan serve witness`: cosigned while it grows, and refused after an older copy replaced it.

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::Duration;

use tongguan::backup::{create_backup, restore_backup};
use tongguan::doctor::examine_all;
use tongguan::{Role, Settings};
use tongguan_api::clearance::v1 as clearance;
use tongguan_certificate::{Algorithm, PublicKey, SignedCheckpoint, TrustBundle};
use tongguan_language::Language;
use tongguan_runtime::config::Layers;
use tongguan_vocabulary::Clock;

use crate::dossiers::{TempFolder, sample_dossiers};
use crate::test_server::{TestServer, run_to_end, tongguan_command};

/// A witness in its own process; dropping this value kills it, even if the test fails.
struct Witness {
    process: Child,
    vkey: String,
    address: String,
    admin: String,
}

impl Witness {
    fn start(log: &str, folder: &Path) -> Self {
        let free = TcpListener::bind("127.0.0.1:0").unwrap();
        let admin = free.local_addr().unwrap().to_string();
        drop(free);

        let mut process = tongguan_command(folder)
            .args(["serve", "witness"])
            .env("TONGGUAN_WITNESS__LOG", log)
            .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
            .env("TONGGUAN_ADMIN__LISTEN", &admin)
            .env("TONGGUAN_TELEMETRY__LOG", "error")
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();

        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines();
        let mut value_after = |label: &str| {
            let mut lines = lines.by_ref().map(Result::unwrap);
            let line = lines.find_map(|line| Some(line.trim().strip_prefix(label)?.to_owned()));
            line.unwrap().split_whitespace().next().unwrap().to_owned()
        };
        let vkey = value_after("key");
        let takes = value_after("takes");
        Self {
            process,
            vkey,
            address: takes.strip_suffix("/add-checkpoint").unwrap().to_owned(),
            admin,
        }
    }

    async fn get_text(&self, path: &str) -> String {
        let response = reqwest::get(format!("{}{path}", self.address)).await;
        response.unwrap().text().await.unwrap()
    }
}

impl Drop for Witness {
    fn drop(&mut self) {
        let _gone_already = self.process.kill();
        let _reaped = self.process.wait();
    }
}

/// Copies the databases and keys of a suite into another data folder, by way of a backup in `backup_folder`.
async fn copy_suite(original: &Settings, copy: &Settings, backup_folder: &Path) {
    let backup = create_backup(original, &Role::ALL, backup_folder, "2026-03-02T08:00:00Z");
    let manifest = backup.await.unwrap();
    restore_backup(copy, backup_folder, &manifest)
        .await
        .unwrap()
        .finish()
        .unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn witness_cosigns_the_transparency_log_and_prevents_a_start_after_a_rollback() {
    let folder = TempFolder::fresh();
    let dossiers = &sample_dossiers()[..2];
    let mut settings = Settings::in_folder(&folder.0.join("suite"));
    let test_server = TestServer::start(settings.clone(), dossiers).await.unwrap();
    let log = |command: &str, test_server: &TestServer| {
        let mut program = tongguan_command(&folder.0);
        run_to_end(program.args(["log", command, "--server", &test_server.address]))
    };
    let (code, key) = log("key", &test_server);
    assert_eq!(code, 0, "{key}");
    test_server.stop().await;

    let witness = Witness::start(key.trim(), &folder.0);
    let mut ready = tongguan_command(&folder.0);
    let ready = ready.env("TONGGUAN_ADMIN__LISTEN", &witness.admin);
    assert_eq!(run_to_end(ready.arg("ready")).0, 0);

    let witness_config = format!(
        "[clearance.service]\nwitness_quorum = 1\nwitness_interval_ms = 10\n\
         witnesses = [{{ vkey = \"{}\", address = \"{}\" }}]",
        witness.vkey, witness.address
    );
    let witness_config = Layers::defaults()
        .with_text(&witness_config)
        .load::<Settings>();
    let witnessed_clearance = witness_config.unwrap().settings.clearance;
    settings.clearance = witnessed_clearance.clone();
    let settings = settings.with_default_paths();

    let test_server = TestServer::start(settings.clone(), dossiers).await.unwrap();
    test_server.certify(&dossiers[0]).await;
    let note = wait_for_cosignature(&test_server, 1).await;
    assert_eq!(
        witness.get_text("/checkpoint").await.lines().nth(2),
        note.lines().nth(2)
    );
    assert!(witness.get_text("/").await.contains("saw 1 entries"));

    // Monitors name the log by the hash of its origin, and get the cosignature too.
    let origin = note.lines().next().unwrap();
    let origin_hash = tongguan_certificate::Digest::of(origin.as_bytes());
    let monitored = witness
        .get_text(&format!("/{origin_hash}/checkpoint"))
        .await;
    assert_eq!(monitored.lines().nth(2), note.lines().nth(2));
    let last_line = monitored.lines().last().unwrap();
    assert!(
        last_line.starts_with("\u{2014} tongguan-witness "),
        "{monitored}"
    );
    assert_eq!(witness.get_text("/0123/checkpoint").await, "");

    let (code, findings) = log("fsck", &test_server);
    assert_eq!(
        (code, findings.as_str()),
        (0, "1 entries, 1 tiles: no fault\n")
    );
    test_server.stop().await;

    let mut rolled_back = Settings::in_folder(&folder.0.join("copy"));
    rolled_back.clearance = witnessed_clearance;
    let rolled_back = rolled_back.with_default_paths();
    copy_suite(&settings, &rolled_back, &folder.0.join("backup")).await;

    let test_server = TestServer::start(settings.clone(), dossiers).await.unwrap();
    test_server.certify(&dossiers[1]).await;
    wait_for_cosignature(&test_server, 2).await;
    assert_eq!(log_faults(&settings).await, [""; 0]);
    test_server.stop().await;

    let findings = log_faults(&rolled_back).await;
    let expected = "saw 2 entries in this log, but the stored log has 1 and does not continue them";
    assert!(
        findings.len() == 1 && findings[0].contains(expected),
        "{findings:?}"
    );

    let refused = TestServer::start(rolled_back, dossiers)
        .await
        .err()
        .unwrap();
    let refused = format!("{refused:?}");
    let expected = "saw 2 entries in this log, but the stored log has 1 and does not continue them";
    assert!(refused.contains(expected), "{refused}");
    folder.remove();
}

/// Returns the faults that `doctor` finds in the transparency log.
async fn log_faults(settings: &Settings) -> Vec<String> {
    let findings = examine_all(
        settings,
        &[Role::Clearance],
        &Clock::system(),
        Language::English,
    )
    .await;
    findings
        .into_iter()
        .filter(|finding| finding.part == "transparency log")
        .map(|finding| finding.message)
        .collect()
}

/// Waits until the witness has cosigned the checkpoint with `size` entries; returns the checkpoint.
async fn wait_for_cosignature(test_server: &TestServer, size: u64) -> String {
    let mut client = test_server.clearance();
    let published = async {
        loop {
            let checkpoint = client
                .get_checkpoint(clearance::GetCheckpointRequest {})
                .await
                .unwrap()
                .into_inner();
            if checkpoint.size == size && checkpoint.note.contains("tongguan-witness") {
                break checkpoint.note;
            }
            tokio::task::yield_now().await;
        }
    };

    let note = tokio::time::timeout(Duration::from_secs(30), published)
        .await
        .unwrap();

    let bundle = client
        .get_trust_bundle(clearance::GetTrustBundleRequest {})
        .await
        .unwrap()
        .into_inner();
    let root = PublicKey::new(Algorithm::Es256, &bundle.root_key).unwrap();
    let trust = TrustBundle::open(&bundle.bundle, &[root]).unwrap();
    let trust = trust.trust();
    let signed = SignedCheckpoint::open(&note, &trust.logs[0]).unwrap();
    assert_eq!(
        (trust.quorum, signed.cosigners(&trust.witnesses).len()),
        (1, 1),
        "{note}"
    );
    note
}
