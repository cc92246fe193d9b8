//! The files of documents: who stores, opens and erases them, and what they add to a decision.

use std::fs;
use std::path::PathBuf;

use tongguan_access::Role;
use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::Digest;
use tongguan_clearance::Config;
use tongguan_storage::{Database, On, on};
use tongguan_testkit::on_every_database;
use tongguan_vocabulary::Ids;
use tonic::{Code, Status};

use crate::replay::assert_decision_replays;
use crate::test_env::{
    AGENT, EXPORTER, EXPORTER_CODE, OFFICER, OTHER_EXPORTER, TestCaller, TestEnv,
    required_documents,
};

on_every_database! { tongguan_clearance::migrations();
    uploaded_file_supports_its_facts_and_decision_replays_after_erasure,
    only_deciding_officers_can_open_a_file_and_each_read_is_logged,
    file_of_another_exporter_cannot_be_accessed_by_its_hash,
    wrong_hash_wrong_type_and_excess_size_are_refused,
    unattached_files_count_against_a_quota_until_their_case_is_submitted,
    old_upload_is_unused_unless_a_draft_names_it,
    file_opens_after_a_rotation_of_the_master_key_and_not_with_another,
    upgraded_installation_stores_no_file_without_a_master_key,
}

const SCAN: &[u8] =
    b"%PDF-1.7\n1 0 obj << /Type /Catalog /Owner (Zhang San) >> endobj\n2 0 obj << >> stream\nBT (A scan) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n";
const OPERATOR: TestCaller = TestCaller("root", Role::Operator, None);

fn sha256_hex(bytes: &[u8]) -> String {
    Digest::of(bytes).to_string()
}

impl TestEnv {
    pub(crate) async fn upload_file(
        &self,
        caller: TestCaller,
        sha256: String,
        bytes: &[u8],
    ) -> Result<pb::DocumentFile, Status> {
        let messages: Vec<_> = bytes
            .chunks(40)
            .map(|chunk| pb::UploadDocumentFileRequest {
                sha256: sha256.clone(),
                chunk: chunk.to_vec().into(),
                ..Default::default()
            })
            .collect();
        let request = self.request_as(caller, tokio_stream::iter(messages));
        Ok(self
            .client
            .clone()
            .upload_document_file(request)
            .await?
            .into_inner())
    }

    /// Opens a case whose registration certificate has the hash of [`SCAN`]. Returns the request that reads its file.
    async fn case_with_scan(&self) -> pb::ReadDocumentFileRequest {
        let mut read = pb::ReadDocumentFileRequest {
            case_id: self.open_case().await,
            ..Default::default()
        };
        for mut document in required_documents() {
            let is_scan = document.kind() == pb::document::Kind::RegistrationCertificate;
            if is_scan {
                document.sha256 = sha256_hex(SCAN);
            }
            let attached = self.attach_document(&read.case_id, document).await.unwrap();
            if is_scan {
                read.document_id = attached.into_inner().document_id;
            }
        }
        read
    }

    async fn read_file(
        &self,
        tenant: &str,
        caller: TestCaller,
        read: &pb::ReadDocumentFileRequest,
    ) -> Result<Vec<u8>, Code> {
        let response = self
            .client
            .clone()
            .read_document_file(self.request_in_tenant(tenant, caller, read.clone()))
            .await;
        let mut messages = response.map_err(|status| status.code())?.into_inner();

        let mut bytes = Vec::new();
        while let Some(message) = messages.message().await.unwrap() {
            bytes.extend(message.chunk);
        }
        Ok(bytes)
    }

    async fn decided_sources(&self, case_id: &str) -> pb::Sources {
        self.submit_case(case_id).await;
        let case = self.wait_for_state(case_id, pb::CaseState::Ready).await;
        case.decision.unwrap().sources.unwrap()
    }
}

async fn uploaded_file_supports_its_facts_and_decision_replays_after_erasure(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    let read = env.case_with_scan().await;
    env.upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();

    let sources = env.decided_sources(&read.case_id).await;
    assert!(
        sources
            .documented
            .contains(&"vehicle.first_registered".to_owned())
    );
    assert!(
        sources
            .declared
            .contains(&"trip.contract_after_sales".to_owned())
    );

    let erase = pb::EraseDocumentFileRequest {
        sha256: sha256_hex(SCAN),
        exporter_code: EXPORTER_CODE.into(),
        reason: "request of an earlier owner".into(),
    };
    let mut client = env.client.clone();
    let by_exporter = client
        .erase_document_file(env.request_as(EXPORTER, erase.clone()))
        .await;
    assert_eq!(by_exporter.unwrap_err().code(), Code::PermissionDenied);

    client
        .erase_document_file(env.request_as(OPERATOR, erase))
        .await
        .unwrap();
    assert_eq!(
        env.read_file("acme", OFFICER, &read).await,
        Err(Code::NotFound)
    );

    assert_decision_replays(&db, &read.case_id).await;

    env.upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();
    assert_eq!(env.read_file("acme", OFFICER, &read).await.unwrap(), SCAN);
}

async fn only_deciding_officers_can_open_a_file_and_each_read_is_logged(db: Database) {
    let first = TestEnv::with_database(db.clone()).await;
    let read = first.case_with_scan().await;
    for _ in 0..2 {
        let file = first
            .upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
            .await
            .unwrap();
        assert_eq!(file.media_type, "application/pdf");
    }

    // The next process has only the database.
    let env = first.restart(db.clone()).await;
    for (tenant, caller) in [("acme", EXPORTER), ("acme", OFFICER), ("commerce", OFFICER)] {
        assert_eq!(env.read_file(tenant, caller, &read).await.unwrap(), SCAN);
    }
    let auditor = TestCaller("sun", Role::Auditor, None);
    assert_eq!(
        env.read_file("acme", auditor, &read).await,
        Err(Code::PermissionDenied)
    );
    assert_eq!(
        env.read_file("acme", OTHER_EXPORTER, &read).await,
        Err(Code::NotFound)
    );
    assert_eq!(
        env.read_file("zenith", OFFICER, &read).await,
        Err(Code::NotFound)
    );

    let mut client = env.client.clone();
    let list = pb::ListDocumentFilesRequest {
        case_id: read.case_id,
    };
    let files = client
        .list_document_files(env.request_as(EXPORTER, list))
        .await
        .unwrap()
        .into_inner()
        .files;
    let mut readers: Vec<&str> = files[0]
        .accesses
        .iter()
        .map(|access| access.actor.as_str())
        .collect();
    readers.sort_unstable();
    assert_eq!(readers, ["acme/li", "acme/wang", "commerce/li"]);

    let visits = client
        .list_authority_visits(env.request_as(EXPORTER, pb::ListAuthorityVisitsRequest::default()))
        .await;
    assert_eq!(
        visits.unwrap().into_inner().visits[0].action,
        "ReadDocumentFile"
    );

    let sealed: Vec<u8> = on!(&db, |pool| sqlx::query_scalar(
        "select sealed from document_files"
    )
    .fetch_one(pool)
    .await)
    .unwrap();
    assert!(!sealed.windows(9).any(|window| window == b"Zhang San"));
}

async fn file_of_another_exporter_cannot_be_accessed_by_its_hash(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.upload_file(OTHER_EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();

    let read = env.case_with_scan().await;

    assert_eq!(
        env.read_file("acme", EXPORTER, &read).await,
        Err(Code::NotFound)
    );
    assert_eq!(env.decided_sources(&read.case_id).await.documented, [""; 0]);
}

async fn wrong_hash_wrong_type_and_excess_size_are_refused(db: Database) {
    let config = Config {
        max_document_bytes: SCAN.len(),
        ..TestEnv::config()
    };
    let env = TestEnv::try_with_config(db, config).await.unwrap();
    let longer = [SCAN, b"\n"].concat();

    for (caller, sha256, bytes, message) in [
        (EXPORTER, sha256_hex(b"another"), SCAN, "have the SHA-256"),
        (EXPORTER, sha256_hex(b"x"), b"x".as_slice(), "not a PDF"),
        (
            EXPORTER,
            sha256_hex(&longer),
            longer.as_slice(),
            "has more than",
        ),
        (EXPORTER, "abc".to_owned(), SCAN, "sha256"),
        (AGENT, sha256_hex(SCAN), SCAN, "case_id"),
    ] {
        let refusal = env.upload_file(caller, sha256, bytes).await.unwrap_err();
        assert_eq!(refusal.code(), Code::InvalidArgument, "{message}");
        assert!(refusal.message().contains(message), "{refusal}");
    }
    env.upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();
}

async fn unattached_files_count_against_a_quota_until_their_case_is_submitted(db: Database) {
    let config = Config {
        max_unattached_bytes: SCAN.len() as u64 + 10,
        ..TestEnv::config()
    };
    let env = TestEnv::try_with_config(db, config).await.unwrap();
    let second = [SCAN, b"\n"].concat();
    let read = env.case_with_scan().await;
    env.upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();

    let refusal = env
        .upload_file(EXPORTER, sha256_hex(&second), &second)
        .await
        .unwrap_err();

    assert_eq!(refusal.code(), Code::FailedPrecondition);
    assert!(
        refusal.message().contains("max_unattached_bytes"),
        "{refusal}"
    );
    env.upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();
    env.upload_file(OTHER_EXPORTER, sha256_hex(&second), &second)
        .await
        .unwrap();

    env.decided_sources(&read.case_id).await;
    env.upload_file(EXPORTER, sha256_hex(&second), &second)
        .await
        .unwrap();
}

/// A folder for the keys of clearance, removed at the end of the test.
struct KeyFolder(PathBuf);

impl KeyFolder {
    fn new() -> Self {
        let name = format!("tongguan-document-keys-{}", Ids::random().next());
        Self(std::env::temp_dir().join(name))
    }

    async fn start_service(&self, db: &Database) -> TestEnv {
        let config = Config {
            keys: self.0.display().to_string(),
            ..TestEnv::config()
        };
        TestEnv::try_with_config(db.clone(), config).await.unwrap()
    }

    fn write_master_key(&self, hex_byte: &str) {
        fs::write(self.0.join("documents.key"), hex_byte.repeat(32)).unwrap();
    }
}

impl Drop for KeyFolder {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.0).unwrap();
    }
}

async fn file_opens_after_a_rotation_of_the_master_key_and_not_with_another(db: Database) {
    let keys = KeyFolder::new();
    let first = keys.start_service(&db).await;
    let read = first.case_with_scan().await;
    first
        .upload_file(EXPORTER, sha256_hex(SCAN), SCAN)
        .await
        .unwrap();
    first.stop().await;
    let read_after_restart = async || {
        let env = keys.start_service(&db).await;
        let file = env.read_file("acme", EXPORTER, &read).await;
        env.stop().await;
        file.ok()
    };

    let old_key = keys.0.join("documents.old.key");
    fs::rename(keys.0.join("documents.key"), &old_key).unwrap();
    keys.write_master_key("a1");
    let during_rotation = read_after_restart().await;
    fs::remove_file(old_key).unwrap();
    let after_rotation = read_after_restart().await;
    keys.write_master_key("b2");
    let with_another_key = read_after_restart().await;

    assert_eq!(during_rotation.as_deref(), Some(SCAN));
    assert_eq!(after_rotation.as_deref(), Some(SCAN));
    assert_eq!(with_another_key, None);
}

async fn upgraded_installation_stores_no_file_without_a_master_key(db: Database) {
    let keys = KeyFolder::new();
    keys.start_service(&db).await.stop().await;
    fs::remove_file(keys.0.join("documents.key")).unwrap();
    let env = keys.start_service(&db).await;

    let upload = env.upload_file(EXPORTER, sha256_hex(SCAN), SCAN).await;

    if matches!(db, On::Sqlite(_)) {
        upload.unwrap();
        assert!(keys.0.join("documents.key").exists());
    } else {
        let refusal = upload.unwrap_err();
        assert_eq!(refusal.code(), Code::FailedPrecondition);
        assert!(refusal.message().contains("documents.key"), "{refusal}");
    }
    assert_eq!(
        env.decided_sources(&env.prepared_case().await)
            .await
            .documented,
        [""; 0]
    );
}

async fn old_upload_is_unused_unless_a_draft_names_it(db: Database) {
    let env = TestEnv::try_with_config(db, TestEnv::config())
        .await
        .unwrap();
    let [forgotten, recent] = [b"\n", b"\r"].map(|end| [SCAN, end].concat());
    env.case_with_scan().await;
    for file in [SCAN, &forgotten] {
        env.upload_file(EXPORTER, sha256_hex(file), file)
            .await
            .unwrap();
    }
    env.clock.advance(time::Duration::days(8));
    let uploaded = env
        .upload_file(EXPORTER, sha256_hex(&recent), &recent)
        .await
        .unwrap();

    let request = pb::ListUnusedFilesRequest {
        exporter_code: uploaded.exporter_code,
    };
    let refused = env
        .client
        .clone()
        .list_unused_files(env.request_as(EXPORTER, request.clone()))
        .await;
    let listed = env
        .client
        .clone()
        .list_unused_files(env.request_as(OPERATOR, request))
        .await;

    let hashes: Vec<String> = listed
        .unwrap()
        .into_inner()
        .files
        .into_iter()
        .map(|file| file.sha256)
        .collect();
    assert_eq!(hashes, [sha256_hex(&forgotten)]);
    assert_eq!(refused.unwrap_err().code(), Code::PermissionDenied);
}
