//! Backup of a running suite, and a checked restore into an empty folder, as an operator does them.

use std::path::Path;
use std::process::Command;

use tongguan::client::with_bearer;
use tongguan::demo_env::{DemoEnv, compare_with_expectation};
use tongguan::dossier;
use tongguan::{Installation as _, Role, Settings, backup};
use tongguan_access::Grant;
use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_certificate::Digest;
use tongguan_storage::backup::BackupError;
use tongguan_testkit::databases::postgres_database;
use tongguan_vocabulary::Ids;

use crate::process::{fresh_folder, tongguan_command};

fn temp_path(name: &str) -> std::path::PathBuf {
    let name = format!("tongguan-{name}-{}", Ids::random().next());
    std::env::temp_dir().join(name)
}

fn sample_dossier(index: usize) -> dossier::Dossier {
    let (name, text) = dossier::samples()[index];
    dossier::parse(name, text).unwrap()
}

const SCAN: &[u8] = b"%PDF-1.7\n1 0 obj << /Type /Catalog >> endobj\n2 0 obj << >> stream\nBT (A scan) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n";

/// Makes [`SCAN`] the file of the dossier's first document.
fn with_scan(mut dossier: dossier::Dossier, file: &Path) -> dossier::Dossier {
    std::fs::write(file, SCAN).unwrap();
    dossier.documents[0].sha256 = Digest::of(SCAN).to_string();
    dossier.files = vec![file.to_owned()];
    dossier
}

async fn download_scan(env: &DemoEnv, case: &pb::Case) -> Vec<u8> {
    let suite = &env.started.suite;
    let officer =
        Grant::new(env.tenant.clone(), "officer").role(tongguan_access::Role::LicenceOfficer);
    let channel = suite.routes.get(Role::Clearance.services()[0]).unwrap();
    let sha256 = Digest::of(SCAN).to_string();
    let document = case
        .documents
        .iter()
        .find(|document| document.sha256 == sha256);
    let read = pb::ReadDocumentFileRequest {
        case_id: case.case_id.clone(),
        document_id: document.unwrap().document_id.clone(),
        ..Default::default()
    };

    let request = with_bearer(&suite.access.mint_token(&officer), read);
    let response = ExportClearanceClient::new(channel.clone())
        .read_document_file(request)
        .await;
    let mut messages = response.unwrap().into_inner();

    let mut bytes = Vec::new();
    while let Some(message) = messages.message().await.unwrap() {
        bytes.extend(message.chunk);
    }
    bytes
}

async fn certify_car(env: &DemoEnv, dossier: &dossier::Dossier) -> Option<pb::Case> {
    let outcome = env.run(dossier).await.unwrap();
    assert_eq!(
        compare_with_expectation(dossier, &outcome),
        Vec::<String>::new()
    );
    outcome.case
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificates_survive_backup_and_restore_on_sqlite() {
    let installations =
        [temp_path("first"), temp_path("second")].map(|path| Settings::in_folder(&path));
    Box::pin(assert_certificates_survive_restore(installations)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn certificates_survive_backup_and_restore_on_postgres() {
    let mut installations =
        [temp_path("first"), temp_path("second")].map(|path| Settings::in_folder(&path));
    for settings in &mut installations {
        for role in Role::ALL {
            let database = settings.database_mut(role);
            database.url = postgres_database().await;
            database.auto_migrate = true;
        }
    }
    Box::pin(assert_certificates_survive_restore(installations)).await;
}

async fn assert_certificates_survive_restore([first, second]: [Settings; 2]) {
    let copy = temp_path("backup");
    let scan_file = temp_path("scan");
    let dossiers = [with_scan(sample_dossier(0), &scan_file), sample_dossier(1)];
    let env = DemoEnv::set_up(first.clone(), &dossiers).await.unwrap();
    let case = certify_car(&env, &dossiers[0]).await.unwrap();

    let created = backup::create_backup(&first, &Role::ALL, &copy, "2026-03-02T04:00:00Z")
        .await
        .unwrap();
    env.stop().await;
    let manifest = backup::verify_backup(&copy).unwrap();
    assert_eq!(manifest, created);
    let databases = manifest.files.iter().filter(|entry| entry.role.is_some());
    assert_eq!(databases.count(), 6);

    backup::restore_backup(&second, &copy, &manifest)
        .await
        .unwrap()
        .finish()
        .unwrap();
    let env = DemoEnv::set_up(second.clone(), &dossiers).await.unwrap();
    assert_eq!(download_scan(&env, &case).await, SCAN);
    // The same car sends the same requests, and gets the same answers and the same certificate.
    certify_car(&env, &dossiers[0]).await;
    // A new certificate continues the same log.
    certify_car(&env, &dossiers[1]).await;
    env.stop().await;

    let second_restore = backup::restore_backup(&second, &copy, &manifest).await;
    assert!(
        matches!(
            second_restore,
            Err(backup::Error::Occupied(_)
                | backup::Error::Database {
                    source: BackupError::NotEmpty(_),
                    ..
                })
        ),
        "{second_restore:?}"
    );
    std::fs::remove_file(scan_file).unwrap();
    for path in [first.data.folder, second.data.folder, copy] {
        std::fs::remove_dir_all(path).unwrap();
    }
}

#[tokio::test]
async fn damaged_backup_is_refused_with_all_its_problems() {
    let copy = temp_path("damaged");
    let empty = temp_path("empty");
    std::fs::create_dir_all(&empty).unwrap();
    std::fs::write(empty.join("issuer.p8"), b"a key").unwrap();
    std::fs::write(empty.join("other.key"), b"another").unwrap();
    backup::create_backup(&Settings::in_folder(&empty), &[], &copy, "now")
        .await
        .unwrap();

    let files = copy.join("files");
    flip_first_bit(&files.join("issuer.p8"));
    std::fs::remove_file(files.join("other.key")).unwrap();
    let Err(backup::Error::Broken(problems)) = backup::verify_backup(&copy) else {
        panic!("a damaged backup was taken");
    };
    assert_eq!(problems.len(), 2, "{problems:?}");

    std::fs::remove_file(copy.join(backup::MANIFEST_FILE)).unwrap();
    assert!(
        backup::verify_backup(&copy).is_err(),
        "a backup cut short was taken"
    );
    for path in [copy, empty] {
        std::fs::remove_dir_all(path).unwrap();
    }
}

#[test]
fn backup_without_databases_fails_and_creates_nothing() {
    let elsewhere = fresh_folder();

    let output = tongguan_command(&elsewhere)
        .args(["backup", "copy"])
        .output()
        .unwrap();

    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(3), "{stderr}");
    let location = elsewhere.canonicalize().unwrap();
    let location = format!("(current folder: {}):", location.display());
    assert!(stderr.contains("gateway.db does not exist"), "{stderr}");
    assert!(stderr.contains(&location), "{stderr}");
    assert_eq!(std::fs::read_dir(&elsewhere).unwrap().count(), 0);
    std::fs::remove_dir_all(elsewhere).unwrap();
}

#[tokio::test]
async fn backup_follows_symlinks_and_survives_loops_and_broken_links() {
    let data = fresh_folder();
    let disk = fresh_folder();
    let copy = temp_path("linked");
    std::fs::write(disk.join("photo"), b"a photo").unwrap();
    std::fs::write(disk.join("secret"), b"a key").unwrap();
    for (target, link) in [
        (&disk, data.join("evidence")),
        (&disk.join("secret"), data.join("issuer.p8")),
        (&data, disk.join("back")),
        (&disk.join("nothing"), data.join("old")),
    ] {
        std::os::unix::fs::symlink(target, link).unwrap();
    }

    let result = backup::create_backup(&Settings::in_folder(&data), &[], &copy, "now").await;
    let backup::Manifest {
        files,
        broken_links,
        ..
    } = result.unwrap();

    assert_eq!(broken_links, [data.join("old").display().to_string()]);
    let paths: Vec<&str> = files.iter().map(|entry| entry.path.as_str()).collect();
    let linked = ["evidence/photo", "evidence/secret", "issuer.p8"];
    assert_eq!(paths, linked.map(|path| format!("files/{path}")));
    backup::verify_backup(&copy).unwrap();
    for path in [data, disk, copy] {
        std::fs::remove_dir_all(path).unwrap();
    }
}

#[tokio::test]
async fn backup_fails_on_missing_keys_and_removes_a_partial_copy() {
    let data = fresh_folder();
    let copy = temp_path("half");
    let mut settings = Settings::in_folder(&data);
    // Port 1 is reserved: nothing listens there.
    "postgres://nobody@127.0.0.1:1/none".clone_into(&mut settings.inspection.database.url);
    let make = async || backup::create_backup(&settings, &[Role::Inspection], &copy, "now").await;

    let absent = make().await.unwrap_err().to_string();
    assert!(absent.contains("issuer.p8 does not exist"), "{absent}");

    std::fs::write(data.join("issuer.p8"), b"a key").unwrap();
    let evidence = data.join("evidence");
    std::os::unix::fs::symlink(data.join("unmounted"), &evidence).unwrap();
    let absent = make().await.unwrap_err().to_string();
    assert!(absent.contains("evidence does not exist"), "{absent}");

    std::fs::remove_file(evidence).unwrap();
    let failed = make().await.unwrap_err();
    assert!(matches!(failed, backup::Error::Database { .. }), "{failed}");
    assert!(!copy.exists(), "in the way of the next");
    std::fs::remove_dir_all(data).unwrap();
}

#[tokio::test]
async fn restore_into_a_non_empty_database_writes_nothing_and_can_be_retried() {
    let [first, second, copy] = ["first", "second", "copy"].map(temp_path);
    let settings = Settings::in_folder(&first);
    let roles = [Role::Registry, Role::Gateway];
    for role in roles {
        tongguan_storage::connect(&settings.database(role))
            .await
            .unwrap();
    }
    std::fs::write(first.join("issuer.p8"), b"a key").unwrap();
    let manifest = backup::create_backup(&settings, &roles, &copy, "now")
        .await
        .unwrap();

    let mut target = Settings::in_folder(&second);
    target.registry.database = settings.database(Role::Registry);
    for _ in 0..2 {
        let refused = backup::restore_backup(&target, &copy, &manifest)
            .await
            .unwrap_err();
        assert!(matches!(refused, backup::Error::Occupied(_)), "{refused}");
        assert!(!second.exists());
    }

    std::fs::remove_dir_all(&first).unwrap();
    backup::restore_backup(&target, &copy, &manifest)
        .await
        .unwrap()
        .finish()
        .unwrap();
    for path in [first, second, copy] {
        std::fs::remove_dir_all(path).unwrap();
    }
}

#[tokio::test]
async fn restore_for_another_database_engine_is_refused_with_the_setting_to_change() {
    let into = temp_path("engine");
    let manifest = backup::Manifest {
        format_version: 1,
        program: String::new(),
        made_at: String::new(),
        files: vec![backup::ManifestEntry {
            path: "registry.dump".to_owned(),
            role: Some(Role::Registry),
            bytes: 0,
            sha256: String::new(),
        }],
        broken_links: Vec::new(),
    };

    let refused =
        backup::restore_backup(&Settings::in_folder(&into), Path::new("none"), &manifest).await;
    let refused = refused.unwrap_err().to_string();
    let remedy = "registry.dump: set TONGGUAN_REGISTRY__DATABASE__URL to a postgres:// address";

    assert!(refused.contains(remedy), "{refused}");
    assert!(!into.exists(), "something was written");
}

/// Runs `tongguan restore` into a new folder; returns its exit code and output.
fn run_restore(copy: &Path, into: &Path) -> (Option<i32>, String) {
    let run = Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .arg("restore")
        .arg(copy)
        .env("TONGGUAN_DATA__FOLDER", into)
        .current_dir(std::env::temp_dir())
        .output()
        .unwrap();
    let printed = String::from_utf8(run.stdout).unwrap();
    (run.status.code(), printed)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn restore_command_checks_the_log_and_refuses_a_damaged_copy() {
    let first = temp_path("checked");
    let dossier = sample_dossier(0);
    let settings = Settings::in_folder(&first);
    let env = DemoEnv::set_up(settings.clone(), std::slice::from_ref(&dossier))
        .await
        .unwrap();
    certify_car(&env, &dossier).await;
    env.stop().await;

    let mut folders = vec![first.clone()];
    let mut drill = async |name: &str| {
        let copy = temp_path(name);
        let into = temp_path(name);
        backup::create_backup(&settings, &Role::ALL, &copy, "2026-03-02T04:00:00Z")
            .await
            .unwrap();
        let result = run_restore(&copy, &into);
        folders.extend([copy, into.clone()]);
        (result, into)
    };

    let ((code, printed), into) = drill("whole").await;
    assert_eq!(code, Some(0), "{printed}");
    assert!(printed.contains("log of 1 entries, 1 certificates, 1 trust bundles"));
    // Without a witness, a restore cannot tell which entries the copy lacks.
    assert!(printed.contains("the copy is ") && printed.contains("on another status list"));
    let keys = into.join("clearance-keys");
    assert!(
        keys.join("log-ed25519.former.pk8").is_file() && keys.join("log-ed25519.pk8").is_file()
    );

    // The copy itself is intact; the database was damaged before the backup.
    let config = settings.database(Role::Clearance);
    let database = tongguan_storage::connect(&config).await.unwrap();
    for damage in [
        "update certificates set state = 'REVOKED'",
        "update log_entries set leaf_hash = x'00'",
    ] {
        let damaged = tongguan_storage::execute!(&database, |pool| {
            tongguan_storage::sqlx::query(damage).execute(pool)
        });
        assert_eq!(damaged.unwrap(), 1);
    }
    let ((code, printed), _) = drill("damaged").await;
    assert_eq!(code, Some(1), "{printed}");
    for expected in [
        "is published as REVOKED, but the certificate is LIVE",
        "leaf hash",
        "refused: do not start the suite with this copy",
    ] {
        assert!(printed.contains(expected), "{expected}: {printed}");
    }

    // If the copy lacks keys, the restore names them and creates no new ones.
    let keys = std::path::PathBuf::from(&settings.clearance.service.keys);
    std::fs::remove_dir_all(&keys).unwrap();
    std::fs::create_dir(keys).unwrap();
    let ((code, printed), into) = drill("keyless").await;
    assert_eq!(code, Some(1), "{printed}");
    for name in ["issuer-es256.pk8", "root-es256.pk8", "log-ed25519.pk8"] {
        assert!(printed.contains(&format!("{name}: is missing")));
    }
    assert!(!into.join("clearance-keys").exists(), "keys were made");

    for path in folders {
        std::fs::remove_dir_all(path).unwrap();
    }
}

fn flip_first_bit(path: &Path) {
    let mut bytes = std::fs::read(path).unwrap();
    bytes[0] ^= 1;
    std::fs::write(path, bytes).unwrap();
}

#[tokio::test]
async fn keys_and_evidence_outside_the_data_folder_are_backed_up_and_restored() {
    let [first, second, copy] = ["own-1", "own-2", "own-copy"].map(temp_path);
    let settings_with_external_paths = |path: &Path| {
        let mut settings = Settings::in_folder(&path.join("data"));
        settings.access.issuer_key = path.join("secrets/issuer.p8").display().to_string();
        settings.inspection.service.evidence_folder = path.join("evidence");
        settings.clearance.service.keys = path.join("keys").display().to_string();
        settings
    };
    let settings = settings_with_external_paths(&first);
    for (file, text) in [
        ("secrets/issuer.p8", "a key"),
        ("evidence/acme/ab/abcd", "a photograph"),
        ("keys/log.pk8", "another key"),
    ] {
        let path = first.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }

    let role = [Role::Inspection];
    tongguan_storage::connect(&settings.database(role[0]))
        .await
        .unwrap();
    let manifest = backup::create_backup(&settings, &role, &copy, "now")
        .await
        .unwrap();
    let paths: Vec<&str> = manifest
        .files
        .iter()
        .map(|entry| entry.path.as_str())
        .collect();
    assert_eq!(
        paths,
        ["inspection.db", "kept/evidence/acme/ab/abcd", "kept/issuer"],
        "of the roles named alone"
    );

    backup::restore_backup(&settings_with_external_paths(&second), &copy, &manifest)
        .await
        .unwrap()
        .finish()
        .unwrap();
    let read = |file: &str| std::fs::read_to_string(second.join(file)).unwrap();
    assert_eq!(read("secrets/issuer.p8"), "a key");
    assert_eq!(read("evidence/acme/ab/abcd"), "a photograph");
    for path in [first, second, copy] {
        std::fs::remove_dir_all(path).unwrap();
    }
}
