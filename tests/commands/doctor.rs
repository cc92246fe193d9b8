//! Checks that `doctor` finds injected faults, and none in a new default installation.

use time::macros::datetime;
use tongguan::demo_env::DemoEnv;
use tongguan::doctor::{Finding, Severity, examine_all};
use tongguan::{Installation as _, Role, Settings};
use tongguan_language::Language;
use tongguan_testkit::authority::Authority;
use tongguan_vocabulary::{Clock, Ids};

use crate::process::{Process, fresh_folder, tongguan_command};

fn new_installation() -> Settings {
    let name = format!("tongguan-doctor-{}", Ids::random().next());
    Settings::in_folder(&std::env::temp_dir().join(name))
}

async fn find_problems(settings: &Settings, roles: &[Role]) -> Vec<Finding> {
    let mut findings = examine_all(settings, roles, &Clock::system(), Language::English).await;
    findings.retain(|finding| finding.severity == Severity::Wrong);
    findings
}

#[tokio::test]
async fn default_installation_has_no_problem_before_its_first_start() {
    assert_eq!(find_problems(&new_installation(), &Role::ALL).await, []);
}

#[tokio::test]
async fn exposed_key_missing_peers_and_dead_database_are_each_reported() {
    let mut settings = new_installation();
    std::fs::create_dir_all(&settings.data.folder).unwrap();
    let key = settings.issuer_key();
    std::fs::write(&key, b"key").unwrap();
    let open = std::os::unix::fs::PermissionsExt::from_mode(0o644);
    std::fs::set_permissions(&key, open).unwrap();
    // Port 1 is reserved: nothing listens there.
    "http://127.0.0.1:1".clone_into(&mut settings.registry.address);
    "postgres://nobody@127.0.0.1:1/none".clone_into(&mut settings.clearance.database.url);
    settings.data.simulate_national_records = Some(false);

    let findings = find_problems(&settings, &[Role::Clearance, Role::Maintenance]).await;

    let parts: Vec<&str> = findings
        .iter()
        .map(|finding| finding.part.as_str())
        .collect();
    assert_eq!(
        parts,
        [
            "token issuer's key",
            "maintenance records",
            "registry in another process",
            "destinations in another process",
            "inspection in another process",
            "clearance database",
        ],
        "{findings:#?}"
    );
    let refused = "127.0.0.1:1: Connection refused";
    assert!(findings[5].message.contains(refused), "{findings:#?}");
    std::fs::remove_dir_all(&settings.data.folder).unwrap();
}

#[tokio::test]
async fn key_file_may_be_readable_by_its_group_but_not_by_others() {
    let settings = new_installation();
    std::fs::create_dir_all(&settings.data.folder).unwrap();
    let key = settings.issuer_key();
    std::fs::write(&key, tongguan_access::generate_key().unwrap()).unwrap();

    // 0440 is how Kubernetes mounts a secret for a pod's group.
    for (mode, faults) in [(0o600, 0), (0o440, 0), (0o460, 1), (0o444, 1), (0o602, 1)] {
        let mode = std::os::unix::fs::PermissionsExt::from_mode(mode);
        std::fs::set_permissions(&key, mode).unwrap();
        let findings = find_problems(&settings, &[Role::Registry]).await;
        assert_eq!(findings.len(), faults, "{findings:?}");
    }
    std::fs::remove_dir_all(&settings.data.folder).unwrap();
}

#[tokio::test]
async fn issuer_key_in_pem_format_is_reported_with_its_remedy() {
    let settings = new_installation();
    std::fs::create_dir_all(&settings.data.folder).unwrap();
    let key = settings.issuer_key();
    std::fs::write(&key, "-----BEGIN PRIVATE KEY-----").unwrap();
    let closed = std::os::unix::fs::PermissionsExt::from_mode(0o600);
    std::fs::set_permissions(&key, closed).unwrap();

    let findings = find_problems(&settings, &[Role::Registry]).await;
    assert!(
        findings.len() == 1 && findings[0].message.contains("-outform DER"),
        "{findings:?}"
    );
    std::fs::remove_dir_all(&settings.data.folder).unwrap();
}

#[tokio::test]
async fn tls_client_authorities_without_a_server_certificate_are_reported_as_a_problem() {
    let mut settings = new_installation();
    settings.server.tls.client_authorities = "ca.crt".into();

    let findings = find_problems(&settings, &[]).await;
    assert!(
        findings.len() == 1 && findings[0].message.contains("no certificate is set"),
        "{findings:?}"
    );
}

#[tokio::test]
async fn doctor_reports_a_listen_address_without_a_port() {
    let mut settings = new_installation();
    for (listen, faults) in [("localhost:32410", 0), ("0.0.0.0:0", 0), ("localhost", 1)] {
        listen.clone_into(&mut settings.server.listen);
        let findings = find_problems(&settings, &[]).await;
        assert_eq!(findings.len(), faults, "{listen}: {findings:?}");
    }
}

#[tokio::test]
async fn warning_about_a_public_port_without_tls_names_its_configuration_section() {
    let mut settings = new_installation();
    for listen in [&mut settings.server.listen, &mut settings.admin.0.listen] {
        "0.0.0.0:0".clone_into(listen);
    }

    let findings = examine_all(&settings, &[], &Clock::system(), Language::English).await;
    for (port, section) in [
        ("public port", "[server.tls]"),
        ("operators' port", "[admin.tls]"),
    ] {
        let finding = findings
            .iter()
            .find(|finding| finding.part == port)
            .unwrap();
        assert!(finding.message.ends_with(section), "{findings:?}");
    }
}

#[tokio::test]
async fn doctor_reports_an_expired_certificate_as_a_problem_and_an_expiring_one_as_a_notice() {
    let folder = fresh_folder();
    let mut settings = new_installation();
    let file = folder.join("peer.pem");
    let key = folder.join("peer.key");
    settings.server.tls.certificate.clone_from(&file);
    settings.server.tls.key.clone_from(&key);
    settings.peers.certificate.clone_from(&file);
    let clock = Clock::fixed(datetime!(2026-12-15 12:00 UTC));

    for (last_year, severity) in [
        (2025, Some(Severity::Wrong)),
        (2026, Some(Severity::Notice)),
        (2027, None),
    ] {
        let identity = Authority::default().identity(&["localhost"], last_year);
        std::fs::write(&file, identity.certificate).unwrap();
        std::fs::write(&key, identity.key).unwrap();
        let findings = examine_all(&settings, &[], &clock, Language::English).await;
        for setting in ["server.tls.certificate", "peers.certificate"] {
            let finding = findings.iter().find(|finding| finding.part == setting);
            assert_eq!(
                finding.map(|finding| finding.severity),
                severity,
                "{last_year}: {findings:?}"
            );
        }
    }
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn invalid_or_wrong_data_encryption_key_is_reported_as_a_problem() {
    let settings = new_installation();
    let database = tongguan_storage::connect(&settings.database(Role::Registry))
        .await
        .unwrap();
    tongguan_storage::migrate(&database, &tongguan_registry::migrations())
        .await
        .unwrap();

    let [first, second] = ["01", "02"].map(|digits| digits.repeat(32));
    let settings_with_key = |role: Role, key: &str| {
        let mut settings = settings.clone();
        let setting = match role {
            Role::Registry => &mut settings.registry.service.vault_key,
            Role::Maintenance => &mut settings.maintenance.service.raw_key,
            _ => &mut settings.gateway.service.webhook_key,
        };
        key.clone_into(setting);
        settings
    };

    // A vault that was never opened accepts any key, and `doctor` does not change the vault.
    for key in [&second, &first] {
        assert_eq!(
            find_problems(&settings_with_key(Role::Registry, key), &[Role::Registry]).await,
            []
        );
    }

    let vault = tongguan_storage::Vault::open(&database, &[[1; 32]]).unwrap();
    vault.check().await.unwrap();
    for (role, key, parts) in [
        (Role::Registry, first.as_str(), None),
        (Role::Registry, &second, Some("registry.service.vault_key")),
        (Role::Registry, "", Some("registry.service.vault_key")),
        (Role::Registry, "xyz", Some("registry.service.vault_key")),
        (
            Role::Maintenance,
            "xyz",
            Some("maintenance.service.raw_key"),
        ),
        (Role::Gateway, "xyz", Some("gateway.service.webhook_key")),
    ] {
        let mut findings = find_problems(&settings_with_key(role, key), &[role]).await;
        findings.retain(|finding| !finding.part.ends_with("in another process"));
        let reported: Vec<&str> = findings
            .iter()
            .map(|finding| finding.part.as_str())
            .collect();
        assert_eq!(reported, Vec::from_iter(parts), "{role} {key:?}");
    }
    std::fs::remove_dir_all(&settings.data.folder).unwrap();
}

#[tokio::test]
async fn peer_address_that_serves_a_different_role_is_reported_as_a_problem() {
    let folder = fresh_folder();
    let mut settings = new_installation();
    let registry = Process::start(&folder, &["registry"], &[]).unwrap();
    let address = format!("http://{}", registry.address);
    for section in [
        &mut settings.registry.address,
        &mut settings.inspection.address,
        &mut settings.maintenance.address,
        &mut settings.destinations.address,
    ] {
        address.clone_into(section);
    }

    let findings = find_problems(&settings, &[Role::Clearance]).await;
    let parts: Vec<&str> = findings
        .iter()
        .map(|finding| finding.part.as_str())
        .collect();
    let others = ["maintenance", "destinations", "inspection"];
    assert_eq!(
        parts,
        others.map(|role| format!("{role} in another process"))
    );
    registry.kill();
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn unreachable_broker_and_witness_are_reported_without_passwords() {
    let mut settings = new_installation();
    // Port 1 is reserved: nothing listens there.
    settings.gateway.service.nats.servers = vec!["nats://me:secret@127.0.0.1:1".to_owned()];
    settings.clearance.service.witnesses = vec![tongguan_clearance::config::WitnessConfig {
        vkey: String::new(),
        address: "http://127.0.0.1:1".to_owned(),
    }];

    let findings = find_problems(&settings, &Role::ALL).await;
    let parts: Vec<&str> = findings
        .iter()
        .map(|finding| finding.part.as_str())
        .collect();
    assert_eq!(parts, ["witness", "NATS"]);
    assert!(!format!("{findings:?}").contains("secret"), "{findings:?}");
}

#[tokio::test]
async fn unknown_database_scheme_is_reported_without_its_password() {
    let mut settings = new_installation();
    for address in [
        "\"postgres://me:secret@127.0.0.1:1/registry\"",
        "Postgres://me:secret@127.0.0.1:1/registry",
        "mysql://me:secret@127.0.0.1:1/registry",
        "secret@127.0.0.1:1",
    ] {
        address.clone_into(&mut settings.registry.database.url);
        let findings = find_problems(&settings, &[Role::Registry]).await;
        assert!(
            findings.len() == 1
                && findings[0]
                    .message
                    .contains("begins with sqlite: or postgres:"),
            "{findings:?}"
        );
        assert!(!findings[0].message.contains("secret"), "{findings:?}");
        assert!(!std::path::Path::new(address).exists(), "{address}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn doctor_reports_untrusted_exposed_or_missing_certificate_signing_keys() {
    let settings = new_installation();
    let (name, text) = tongguan::dossier::samples()[0];
    let dossier = tongguan::dossier::parse(name, text).unwrap();
    let env = DemoEnv::set_up(settings.clone(), &[dossier]).await.unwrap();
    env.stop().await;
    let peers = [Role::Registry, Role::Inspection, Role::Destinations];
    let roles = [&peers[..], &[Role::Maintenance, Role::Clearance]].concat();
    assert_eq!(find_problems(&settings, &roles).await, []);

    let keys = std::path::PathBuf::from(&settings.clearance.service.keys);
    let issuer = keys.join("issuer-es256.pk8");
    let original_key = std::fs::read(&issuer).unwrap();
    // The root key of the trust bundle signs no certificates.
    std::fs::copy(keys.join("root-es256.pk8"), &issuer).unwrap();
    let findings = find_problems(&settings, &roles).await;
    assert!(
        findings.len() == 1 && findings[0].message.contains("is not in edition 1"),
        "{findings:?}"
    );

    std::fs::write(&issuer, original_key).unwrap();
    let open = std::os::unix::fs::PermissionsExt::from_mode(0o644);
    std::fs::set_permissions(&issuer, open).unwrap();
    let findings = find_problems(&settings, &roles).await;
    assert!(
        findings.len() == 1 && findings[0].message.contains("can be read by others"),
        "{findings:?}"
    );

    std::fs::remove_dir_all(&keys).unwrap();
    let findings = find_problems(&settings, &roles).await;
    assert_eq!(
        findings.len(),
        4,
        "three keys, and the root's backup: {findings:?}"
    );
    assert!(!keys.exists(), "the doctor made keys");
    std::fs::remove_dir_all(&settings.data.folder).unwrap();
}

#[test]
fn log_integrity_check_without_a_database_fails_and_creates_none() {
    let folder = fresh_folder();
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_tongguan"));

    let output = command
        .args(["log", "fsck"])
        .current_dir(&folder)
        .output()
        .unwrap();

    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(3), "{stderr}");
    assert!(stderr.contains("clearance.db does not exist"), "{stderr}");
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 0);
    std::fs::remove_dir_all(&folder).unwrap();
}

#[tokio::test]
async fn doctor_reports_a_newer_database_schema_as_a_notice_not_a_problem() {
    let settings = new_installation();
    let database = tongguan_storage::connect(&settings.database(Role::Registry))
        .await
        .unwrap();
    tongguan_storage::migrate(&database, &tongguan_registry::migrations())
        .await
        .unwrap();
    assert_eq!(find_problems(&settings, &[Role::Registry]).await, []);

    let newer = "insert into _sqlx_migrations (version, description, success, checksum, execution_time) \
                 values (9999, 'newer', 1, x'00', 0)";
    tongguan_storage::execute!(&database, |pool| tongguan_storage::sqlx::query(newer)
        .execute(pool))
    .unwrap();

    // An upgrade may be rolled back, so a newer schema is only a notice.
    let findings = examine_all(
        &settings,
        &[Role::Registry],
        &Clock::system(),
        Language::English,
    )
    .await;
    let finding = findings
        .iter()
        .find(|finding| finding.message.contains("9999"))
        .unwrap();
    assert_eq!(finding.severity, Severity::Notice, "{findings:?}");
    std::fs::remove_dir_all(&settings.data.folder).unwrap();
}

#[tokio::test]
async fn issuer_name_that_would_stop_the_start_is_reported() {
    let mut settings = new_installation();
    "Harbour Motors".clone_into(&mut settings.clearance.service.issuer);

    let findings = find_problems(&settings, &Role::ALL).await;

    assert_eq!(findings.len(), 1, "{findings:#?}");
    assert!(
        findings[0].message.starts_with("clearance.service.issuer"),
        "{findings:#?}"
    );
}

#[test]
fn migrate_says_whether_it_changed_the_database() {
    let folder = fresh_folder();
    let migrate = || {
        let output = tongguan_command(&folder)
            .args(["migrate", "registry"])
            .output()
            .unwrap();
        String::from_utf8(output.stdout).unwrap()
    };

    assert!(migrate().ends_with(" migrations\n"));
    assert_eq!(migrate(), "registry: up to date\n");
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn doctor_names_the_package_of_a_missing_photo_program() {
    let folder = fresh_folder();

    let output = tongguan_command(&folder)
        .args(["doctor", "inspection", "registry"])
        .env("TONGGUAN_INSPECTION__SERVICE__VIN_READER", "no-such-reader")
        .env(
            "TONGGUAN_INSPECTION__SERVICE__HEIC_CONVERTER",
            "no-such-converter",
        )
        .output()
        .unwrap();

    let findings = String::from_utf8(output.stdout).unwrap();
    assert!(output.status.success(), "{findings}");
    assert!(findings.contains("tesseract-ocr"), "{findings}");
    assert!(findings.contains("libheif-examples"), "{findings}");
    std::fs::remove_dir_all(folder).unwrap();
}

#[cfg(unix)]
#[test]
fn libheif_before_1_18_is_a_notice_and_no_fault() {
    let folder = fresh_folder();
    let converter = folder.join("heif-convert");

    for (version, is_old) in [("1.15.1", true), ("1.18.0", false), ("2.0.0", false)] {
        let script = format!("#!/bin/sh\necho ' heif-convert  libheif version: {version}' >&2\n");
        std::fs::write(&converter, script).unwrap();
        let executable = std::os::unix::fs::PermissionsExt::from_mode(0o755);
        std::fs::set_permissions(&converter, executable).unwrap();

        let output = tongguan_command(&folder)
            .args(["doctor", "inspection", "registry"])
            .env("TONGGUAN_INSPECTION__SERVICE__HEIC_CONVERTER", &converter)
            .output()
            .unwrap();

        let findings = String::from_utf8(output.stdout).unwrap();
        assert!(output.status.success(), "{findings}");
        assert_eq!(findings.contains("libheif 1.15 "), is_old, "{findings}");
        assert_eq!(
            findings.contains("heif-convert starts"),
            !is_old,
            "{findings}"
        );
    }
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn findings_are_in_the_chosen_language() {
    let findings = examine_all(
        &new_installation(),
        &[Role::Registry],
        &Clock::system(),
        Language::Chinese,
    )
    .await;

    assert!(
        findings.iter().any(
            |finding| finding.part == "registry 数据库" && finding.message.contains("尚不存在")
        ),
        "{findings:?}"
    );
}
