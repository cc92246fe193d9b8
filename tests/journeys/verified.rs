//! `tongguan certificate` and `tongguan verify`: every form of a certificate, online and offline, with exit code and reason.

use time::Duration;
use time::format_description::well_known::Rfc3339;
use tongguan::Installation as _;
use tongguan::Settings;
use tongguan::dossier::Dossier;
use tongguan_access::Role;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_certificate::{Algorithm, FileKey, Signer as _};

use crate::dossiers::{TempFolder, sample_dossiers};
use crate::test_server::{TestServer, run_to_end, tongguan_command};

/// A verifier's environment: a folder of files, a suite to ask, and its clock.
pub(crate) struct VerifierEnv {
    pub(crate) folder: TempFolder,
    pub(crate) test_server: TestServer,
    pub(crate) dossiers: Vec<Dossier>,
}

impl VerifierEnv {
    /// Starts a suite that knows the first `cars` sample cars.
    pub(crate) async fn with_cars(cars: usize) -> Self {
        let folder = TempFolder::fresh();
        let mut dossiers = sample_dossiers();
        dossiers.truncate(cars);
        let test_server =
            TestServer::start(Settings::in_folder(&folder.0.join("suite")), &dossiers).await;
        Self {
            folder,
            test_server: test_server.unwrap(),
            dossiers,
        }
    }

    pub(crate) async fn stop(self) {
        self.test_server.stop().await;
        self.folder.remove();
    }

    /// Runs `tongguan certificate` into a folder; returns the path of the certificate's files without their extension.
    pub(crate) fn fetch_certificate(&self, id: &str, into: &str) -> String {
        let mut command = tongguan_command(&self.folder.0);
        command.args(["certificate", id, "--server", &self.test_server.address]);
        command.args(["--folder", into]);
        command.env("TONGGUAN_TOKEN", self.test_server.token(Role::Auditor));

        let (code, output) = run_to_end(&mut command);
        assert_eq!(code, 0, "{output}");
        assert_eq!(output.lines().count(), 6, "{output}");
        assert!(
            output
                .lines()
                .all(|file| self.folder.0.join(file).is_file())
        );
        format!("{into}/{id}")
    }

    pub(crate) fn run_verify(
        &self,
        presented: &str,
        offset: Duration,
        arguments: &[&str],
    ) -> (i32, String) {
        let at = (self.test_server.clock.now() + offset)
            .format(&Rfc3339)
            .unwrap();
        let mut command = tongguan_command(&self.folder.0);
        command
            .args(["verify", presented, "--accept-test", "--at", &at])
            .args(arguments);
        run_to_end(&mut command)
    }

    pub(crate) fn verify_online(&self, presented: &str) -> (i32, String) {
        self.run_verify(
            presented,
            Duration::ZERO,
            &["--server", &self.test_server.address],
        )
    }

    fn verify_offline(&self, presented: &str, bundle: &str, offset: Duration) -> (i32, String) {
        self.run_verify(presented, offset, &["--offline", "--bundle", bundle])
    }

    /// Copies a file and replaces the last occurrence of `from` with `to`; returns the name of the copy.
    fn forge_copy(&self, file: &str, from: &str, to: &str) -> String {
        let mut bytes = std::fs::read(self.folder.0.join(file)).unwrap();
        let mut offsets = (0..bytes.len()).rev();
        let offset = offsets.find(|offset| bytes[*offset..].starts_with(from.as_bytes()));
        let offset = offset.unwrap();
        bytes[offset..offset + from.len()].copy_from_slice(to.as_bytes());
        let forged = format!("forged-{}", file.replace('/', "-"));
        std::fs::write(self.folder.0.join(&forged), bytes).unwrap();
        forged
    }
}

#[track_caller]
pub(crate) fn assert_output((code, output): (i32, String), expected: i32, expected_text: &str) {
    assert_eq!(code, expected, "{output}");
    assert!(
        output.contains(expected_text),
        "{expected_text} is not what it says: {output}"
    );
}

/// The exit code for a valid certificate whose root is not chosen, or whose car was not compared.
pub(crate) const DOUBT: i32 = 5;
pub(crate) const NOW: Duration = Duration::ZERO;
const VALID: &str = "VALID (all_checks_passed)\n";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_certificate_format_verifies_and_forgeries_are_refused() {
    let env = VerifierEnv::with_cars(1).await;
    let VerifierEnv {
        test_server,
        dossiers,
        ..
    } = &env;
    let issued = test_server.certify(&dossiers[0]).await;
    let file = env.fetch_certificate(&issued.certificate_id, "files");

    let forms = ["cose", "png", "html", "pdf", "vc.jwt"].map(|form| format!("{file}.{form}"));
    for presented in forms.iter().chain([&issued.qr_text]) {
        assert_output(env.verify_online(presented), DOUBT, VALID);
        assert_output(env.verify_offline(presented, "files", NOW), DOUBT, VALID);
    }
    let record = format!("{file}.json");
    assert_output(
        env.verify_online(&record),
        1,
        "MALFORMED (not_a_certificate)",
    );

    // Forgeries: the VIN of another car, and QR texts with one changed character.
    let vin = &dossiers[0].vehicle.vin;
    let other = format!(
        "{}{}",
        &vin[..16],
        if vin.ends_with('1') { '2' } else { '1' }
    );
    let text = &issued.qr_text;
    let (head, last) = text.split_at(text.len() - 1);
    let damaged = format!("{head}{}", if last == "1" { "2" } else { "1" });
    for (presented, reason) in [
        (env.forge_copy(&forms[0], vin, &other), "signature_mismatch"),
        (env.forge_copy(&forms[2], text, &damaged), "text_damaged"),
        (env.forge_copy(&forms[3], text, &damaged), "text_damaged"),
        (damaged.clone(), "text_damaged"),
    ] {
        let reason = format!("MALFORMED ({reason})");
        assert_output(env.verify_online(&presented), 1, &reason);
        assert_output(env.verify_offline(&presented, "files", NOW), 1, &reason);
    }

    let unreadable = env.forge_copy(&forms[1], "IDAT", "IDOT");
    // As if another program had saved the PDF again and encoded its keywords differently.
    let stored = env.forge_copy(&forms[3], "/Keywords (TG1:", "/Keywords <5447");
    for presented in [unreadable, stored] {
        let reason = "COULD_NOT_CHECK (image_unreadable)\nthe picture may contain a valid code";
        assert_output(env.verify_offline(&presented, "files", NOW), 4, reason);
    }

    let wrong_photograph = ["--photograph", &forms[1], "--server", &test_server.address];
    let output = env.run_verify(&forms[0], NOW, &wrong_photograph);
    assert_output(
        output,
        1,
        "the photograph is NOT one that the certificate states",
    );

    // An unreadable input or an unreachable issuer gives no verdict.
    assert_output(
        env.verify_online("no-such-file"),
        2,
        "neither QR text nor a file",
    );
    let unreachable_server = ["--server", "http://127.0.0.1:1"];
    assert_output(
        env.run_verify(&forms[0], NOW, &unreachable_server),
        3,
        "127.0.0.1:1: ",
    );
    let json = [&unreachable_server[..], &["--json"]].concat();
    for (presented, code, reason) in [
        ("no-such-file", 2, "input_unreadable"),
        (forms[0].as_str(), 3, "issuer_unreachable"),
    ] {
        let (exit_code, output) = env.run_verify(presented, NOW, &json);
        let report = output.split("\n}").next().unwrap().to_owned() + "}";
        let report: serde_json::Value = serde_json::from_str(&report).unwrap();
        assert_eq!(
            (exit_code, &report["verdict"]),
            (code, &"COULD_NOT_CHECK".into())
        );
        assert_eq!(report["reason"], reason);
        assert!(report["error"].is_string());
    }
    env.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn outdated_trust_data_or_that_of_another_issuer_is_not_accepted() {
    let env = VerifierEnv::with_cars(1).await;
    let VerifierEnv {
        folder,
        test_server,
        dossiers,
    } = &env;
    let issued = test_server.certify(&dossiers[0]).await;
    let presented = format!(
        "{}.cose",
        env.fetch_certificate(&issued.certificate_id, "files")
    );

    let unpinned = "root key taken from the bundle folder: to be sure that it is the issuer's";
    assert_output(
        env.verify_offline(&presented, "files", NOW),
        DOUBT,
        unpinned,
    );

    // A border post that was online this week gets VALID, with the age of the status list.
    let later = env.verify_offline(&presented, "files", Duration::days(6));
    assert_output(later, DOUBT, "status list 6 days old, usable until");
    let strict = ["--offline", "--bundle", "files", "--max-age", "12h"];
    let late = env.run_verify(&presented, Duration::hours(13), &strict);
    assert_output(late, 4, "STALE_STATUS (status_stale)");
    let later = env.verify_offline(&presented, "files", Duration::days(8));
    assert_output(later, 4, "STALE_STATUS (status_stale)");

    std::fs::remove_file(folder.0.join("files/status-list.cose")).unwrap();
    let unknown = env.verify_offline(&presented, "files", NOW);
    assert_output(unknown, 4, "COULD_NOT_CHECK (status_unavailable)");

    // The certificate ends with its inspection report, before the trust bundle ends.
    let expired = env.verify_offline(&presented, "files", Duration::days(91));
    assert_output(expired, 1, "EXPIRED (expired)");

    let stranger = FileKey::generate(Algorithm::Es256).unwrap();
    let bytes = stranger.public_key().as_bytes().iter();
    let hex = bytes.fold(String::new(), |text, byte| format!("{text}{byte:02x}"));
    std::fs::write(folder.0.join("stranger.hex"), hex).unwrap();

    let server = ["--server", &test_server.address];
    let foreign = "which is not trusted for it";
    for (root, code, expected_text) in [
        ("stranger.hex", 2, foreign),
        ("files/root-key.hex", DOUBT, VALID),
    ] {
        let arguments = [&server[..], &["--root", root]].concat();
        let (exit_code, output) = env.run_verify(&presented, NOW, &arguments);
        assert!(!output.contains("taken from the server"), "{output}");
        assert_output((exit_code, output), code, expected_text);
    }
    let offline = ["--offline", "--bundle", "files", "--root", "stranger.hex"];
    assert_output(env.run_verify(&presented, NOW, &offline), 2, foreign);
    env.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn revoked_and_suspended_certificates_fail_with_a_current_status() {
    let env = VerifierEnv::with_cars(2).await;
    let VerifierEnv {
        test_server,
        dossiers,
        ..
    } = &env;
    let revoked = test_server.certify(&dossiers[0]).await.certificate;
    let suspended = test_server.certify(&dossiers[1]).await.certificate;
    let old = env.fetch_certificate(&revoked.certificate_id, "before");

    let invalidate = clearance::InvalidateCertificateRequest {
        certificate_id: revoked.certificate_id.clone(),
        reason: "sold to somebody else".into(),
        ..Default::default()
    };
    let officer = test_server.request_as(Role::LicenceOfficer, invalidate);
    test_server
        .clearance()
        .invalidate_certificate(officer)
        .await
        .unwrap();

    let watch = clearance::WatchCasesRequest {
        case_id: suspended.case_id.clone(),
        ..Default::default()
    };
    let watch = test_server.request_as(Role::Auditor, watch);
    let mut events = test_server
        .clearance()
        .watch_cases(watch)
        .await
        .unwrap()
        .into_inner();

    let stolen = registry::RecordStatusRequest {
        vin: dossiers[1].vehicle.vin.clone(),
        letters: vec!["C".into()],
        document: "police report".into(),
        ..Default::default()
    };
    VehicleRegistryClient::new(test_server.gateway.clone())
        .record_status(test_server.request_as(Role::Operator, stolen))
        .await
        .unwrap();
    while events.message().await.unwrap().unwrap().kind != "CERTIFICATE_SUSPENDED" {}

    for (certificate, reason) in [(&revoked, "revoked"), (&suspended, "suspended")] {
        let first = format!("REVOKED ({reason})");
        let (code, output) = env.verify_online(&certificate.qr_text);
        assert!(output.contains("the issuer says now: REVOKED"), "{output}");
        assert_output((code, output), 1, &first);
        let new = env.fetch_certificate(&certificate.certificate_id, "after");
        assert_output(
            env.verify_offline(&format!("{new}.png"), "after", NOW),
            1,
            &first,
        );
    }
    // A status list from before the change is accepted for seven days, and no longer.
    let presented = format!("{old}.png");
    assert_output(env.verify_offline(&presented, "before", NOW), DOUBT, VALID);
    let later = env.verify_offline(&presented, "before", Duration::days(8));
    assert_output(later, 4, "STALE_STATUS (status_stale)");
    env.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn online_verdict_follows_the_issuers_current_state() {
    let env = VerifierEnv::with_cars(1).await;
    let VerifierEnv {
        folder,
        test_server,
        dossiers,
    } = &env;
    let issued = test_server.certify(&dossiers[0]).await.certificate;
    let reserve = clearance::ReserveCertificateRequest {
        accept_test: true,
        certificate_id: issued.certificate_id.clone(),
        movement: "310120260000000001".into(),
        ..Default::default()
    };
    let officer = test_server.request_as(Role::CustomsOfficer, reserve);
    test_server
        .clearance()
        .reserve_certificate(officer)
        .await
        .unwrap();

    assert_output(
        env.verify_online(&issued.qr_text),
        1,
        "RESERVED (reserved)\n",
    );
    let json = ["--json", "--server", &test_server.address];
    let (code, output) = env.run_verify(&issued.qr_text, NOW, &json);
    let report: serde_json::Value = serde_json::from_str(&output).unwrap();
    assert_eq!((code, &report["verdict"]), (1, &"RESERVED".into()));
    assert_eq!(report["reason"], "reserved");

    // As after a restore from an older copy: first the certificate is missing, then another one has its place in the log.
    let settings = Settings::in_folder(&folder.0.join("suite"));
    let database = settings.database(tongguan::Role::Clearance);
    let database = tongguan_storage::connect(&database).await.unwrap();
    for (damage, code, verdict) in [
        (
            "delete from certificates",
            4,
            "COULD_NOT_CHECK (status_unavailable)\n",
        ),
        (
            "update log_entries set entry = x'00'",
            1,
            "NOT_LOGGED (log_forked)\n",
        ),
    ] {
        let changed_rows = tongguan_storage::execute!(&database, |pool| {
            tongguan_storage::sqlx::query(damage).execute(pool)
        });
        assert_eq!(changed_rows.unwrap(), 1);
        assert_output(env.verify_online(&issued.qr_text), code, verdict);
    }
    env.stop().await;
}
