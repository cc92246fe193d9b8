//! Evidence is stored under its hash, and refused if the content does not match its description.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tokio_stream::StreamExt as _;
use tongguan_api::inspection::v1 as pb;
use tongguan_inspection::Config;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Status};

use crate::pictures::{encode_jpeg, sample_jpeg, sample_picture};
use crate::test_env::{OTHER_VIN, TestEnv, VIN, assert_refused, passing_report};

on_every_database! { tongguan_inspection::migrations();
    a_photograph_is_stored_once_under_its_hash,
    wrong_media_type_and_polyglot_file_are_refused,
    oversized_upload_is_refused_by_its_header,
    more_bytes_than_announced_are_refused,
    concurrent_uploads_are_limited,
    upload_stream_without_header_is_refused,
    report_shows_which_evidence_is_stored,
    configuration_can_require_evidence_to_be_uploaded_first,
    all_photographs_can_be_made_mandatory,
    endless_upload_without_a_size_is_refused_early,
    picture_too_large_to_decode_is_refused_by_its_first_bytes,
    interrupted_upload_leaves_no_file,
    near_copy_of_another_cars_photograph_raises_an_anomaly,
}

/// Returns a photograph with a comment inside, which every image reader skips.
fn photo_with_comment(comment: &[u8]) -> Vec<u8> {
    let plain = sample_jpeg(1);
    let length = (comment.len() as u16 + 2).to_be_bytes();
    [&plain[..2], &[0xFF, 0xFE], &length, comment, &plain[2..]].concat()
}

pub(crate) fn header_message(
    media_type: &str,
    size: u64,
    sha256: &str,
) -> pb::UploadEvidenceRequest {
    let header = pb::EvidenceHeader {
        media_type: media_type.into(),
        size,
        sha256: sha256.into(),
        ..Default::default()
    };
    pb::UploadEvidenceRequest {
        part: Some(pb::upload_evidence_request::Part::Header(header)),
    }
}

pub(crate) fn chunk_message(bytes: &[u8]) -> pb::UploadEvidenceRequest {
    pb::UploadEvidenceRequest {
        part: Some(pb::upload_evidence_request::Part::Chunk(
            bytes.to_vec().into(),
        )),
    }
}

pub(crate) async fn send_upload(
    env: &TestEnv,
    messages: Vec<pb::UploadEvidenceRequest>,
) -> Result<pb::UploadEvidenceResponse, Status> {
    let request = env.request(tokio_stream::iter(messages));
    Ok(env
        .client
        .clone()
        .upload_evidence(request)
        .await?
        .into_inner())
}

pub(crate) async fn upload_evidence(
    env: &TestEnv,
    media_type: &str,
    bytes: &[u8],
) -> Result<pb::UploadEvidenceResponse, Status> {
    let chunks = bytes.chunks(777).map(chunk_message);
    send_upload(
        env,
        std::iter::once(header_message(media_type, 0, ""))
            .chain(chunks)
            .collect(),
    )
    .await
}

fn count_files(folder: &std::path::Path) -> usize {
    let Ok(entries) = std::fs::read_dir(folder) else {
        return 0;
    };
    entries
        .map(|entry| entry.unwrap().path())
        .map(|path| if path.is_dir() { count_files(&path) } else { 1 })
        .sum()
}

async fn a_photograph_is_stored_once_under_its_hash(db: Database) {
    let env = TestEnv::start(db).await;
    let another = sample_jpeg(2);
    let photo = sample_jpeg(1);

    let first = upload_evidence(&env, "image/jpeg", &photo).await.unwrap();
    assert_eq!(
        (first.size, first.already_stored),
        (photo.len() as u64, false)
    );
    let path = env
        .folder
        .join("acme")
        .join(&first.sha256[..2])
        .join(&first.sha256);
    assert_eq!(std::fs::read(path).unwrap(), photo);

    let expected = vec![
        header_message("image/jpeg", photo.len() as u64, &first.sha256),
        chunk_message(&photo),
    ];
    let again = send_upload(&env, expected).await.unwrap();
    assert!(again.already_stored);
    assert_eq!(count_files(&env.folder), 1);
    let digests = tongguan_inspection::list_evidence_digests(&env.db).await;
    assert_eq!(digests.unwrap(), [first.sha256.as_str()]);

    let mismatched = vec![
        header_message("image/jpeg", 0, &first.sha256),
        chunk_message(&another),
    ];
    assert_refused(
        send_upload(&env, mismatched).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );
}

async fn wrong_media_type_and_polyglot_file_are_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let photo = sample_jpeg(1);

    assert_refused(
        upload_evidence(&env, "image/png", &photo).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );
    assert_refused(
        upload_evidence(&env, "text/html", &photo).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );
    assert_refused(
        upload_evidence(&env, "image/jpeg", b"").await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );

    let script = photo_with_comment(b"<script>alert(1)</script>");
    assert_refused(
        upload_evidence(&env, "image/jpeg", &script).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );
    assert_eq!(count_files(&env.folder), 0);
}

async fn oversized_upload_is_refused_by_its_header(db: Database) {
    let env = TestEnv::start(db).await;
    let ten_gigabytes = vec![header_message("image/jpeg", 10 << 30, "")];
    assert_refused(
        send_upload(&env, ten_gigabytes).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );
}

async fn more_bytes_than_announced_are_refused(db: Database) {
    let config = Config {
        max_evidence_bytes: 64,
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await;

    let long = sample_jpeg(2);
    assert_refused(
        upload_evidence(&env, "image/jpeg", &long).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );

    let photo = sample_jpeg(1);
    let short = vec![
        header_message("image/jpeg", photo.len() as u64 - 1, ""),
        chunk_message(&photo),
    ];
    assert_refused(
        send_upload(&env, short).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );

    let cut = vec![
        header_message("image/jpeg", photo.len() as u64 + 1, ""),
        chunk_message(&photo),
    ];
    assert_refused(
        send_upload(&env, cut).await,
        Code::InvalidArgument,
        "EVIDENCE_REFUSED",
    );
    assert_eq!(count_files(&env.folder), 0);
}

async fn concurrent_uploads_are_limited(db: Database) {
    let config = Config {
        max_uploads: 1,
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await;

    let (sender, receiver) = tokio::sync::mpsc::channel(4);
    sender
        .send(header_message("image/jpeg", 0, ""))
        .await
        .unwrap();
    let mut client = env.client.clone();
    let messages = tokio_stream::wrappers::ReceiverStream::new(receiver);
    let mut slow = std::pin::pin!(client.upload_evidence(env.request(messages)));
    // An in-process call runs only when it is polled; these polls take it to its second message.
    for _ in 0..100 {
        assert!(futures::poll!(slow.as_mut()).is_pending());
        tokio::task::yield_now().await;
    }

    let response = upload_evidence(&env, "image/jpeg", &sample_jpeg(2)).await;
    assert_refused(response, Code::ResourceExhausted, "QUOTA_EXCEEDED");

    sender.send(chunk_message(&sample_jpeg(1))).await.unwrap();
    drop(sender);
    slow.await.unwrap();
    upload_evidence(&env, "image/jpeg", &sample_jpeg(2))
        .await
        .unwrap();
}

async fn upload_stream_without_header_is_refused(db: Database) {
    let env = TestEnv::start(db).await;
    let response = send_upload(&env, vec![chunk_message(&sample_jpeg(1))]).await;
    assert_eq!(
        assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS"),
        ["header"]
    );

    assert_refused(
        send_upload(&env, vec![]).await,
        Code::InvalidArgument,
        "INVALID_FIELDS",
    );

    let twice = vec![
        header_message("image/jpeg", 0, ""),
        header_message("image/jpeg", 0, ""),
    ];
    assert_eq!(
        assert_refused(
            send_upload(&env, twice).await,
            Code::InvalidArgument,
            "INVALID_FIELDS"
        ),
        ["chunk"]
    );
}

fn with_evidence(body: &pb::InspectionBody, hashes: &[&str]) -> pb::InspectionReport {
    let mut report = passing_report(body, "R-1", VIN);
    report.evidence = hashes
        .iter()
        .map(|hash| pb::Evidence {
            sha256: (*hash).into(),
            shot: "front_left".into(),
            stored: false,
        })
        .collect();
    report
}

async fn report_shows_which_evidence_is_stored(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;
    let here = upload_evidence(&env, "image/jpeg", &sample_jpeg(1))
        .await
        .unwrap()
        .sha256;

    let stored = env
        .submit(with_evidence(&body, &[&here, &"a".repeat(64)]))
        .await
        .unwrap();

    let stored_flags: Vec<_> = stored
        .report
        .unwrap()
        .evidence
        .into_iter()
        .map(|evidence| evidence.stored)
        .collect();
    assert_eq!(stored_flags, [true, false]);
    assert!(
        stored
            .notices
            .iter()
            .any(|notice| notice.code == "EVIDENCE_NOT_STORED")
    );
}

async fn configuration_can_require_evidence_to_be_uploaded_first(db: Database) {
    let config = Config {
        evidence_must_be_stored: true,
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await;
    let body = env.register_station().await;
    let here = upload_evidence(&env, "image/jpeg", &sample_jpeg(1))
        .await
        .unwrap()
        .sha256;

    let response = env
        .submit(with_evidence(&body, &[&here, &"a".repeat(64)]))
        .await;
    assert_eq!(
        assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS"),
        ["report.evidence[1].sha256"]
    );

    env.submit(with_evidence(&body, &[&here])).await.unwrap();
}

async fn all_photographs_can_be_made_mandatory(db: Database) {
    let config = Config {
        shots_must_be_complete: true,
        ..Config::default()
    };
    let env = TestEnv::start_with(db, config).await;
    let body = env.register_station().await;

    let response = env.submit(with_evidence(&body, &[&"a".repeat(64)])).await;
    let fields = assert_refused(response, Code::InvalidArgument, "INVALID_FIELDS");
    assert_eq!(fields, ["report.evidence"; 7], "eight shots but one");

    let request = pb::GetCatalogueRequest {
        standard: "WM/T 8-2022".into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let catalogue = client.get_catalogue(env.request(request)).await.unwrap();
    let mut complete = passing_report(&body, "R-2", VIN);
    for (index, shot) in catalogue.into_inner().shots.into_iter().enumerate() {
        complete.evidence.push(pb::Evidence {
            sha256: format!("{index:064x}"),
            shot,
            stored: false,
        });
    }
    env.submit(complete).await.unwrap();
}

async fn endless_upload_without_a_size_is_refused_early(db: Database) {
    let env = TestEnv::start(db).await;
    let pulled = Arc::new(AtomicUsize::new(0));
    let counted = pulled.clone();

    // A valid beginning, then an endless series of comments.
    let endless = [&[0xFF, 0xFE, 0xFF, 0xFF][..], &vec![b'x'; 0xFFFD]]
        .concat()
        .repeat(15);
    let first = [&[0xFF, 0xD8][..], &endless].concat();
    let pieces = std::iter::once(header_message("image/jpeg", 0, ""))
        .chain(std::iter::once(chunk_message(&first)))
        .chain(std::iter::repeat_n(chunk_message(&endless), 10_240))
        .inspect(move |_| {
            counted.fetch_add(1, Ordering::Relaxed);
        });

    let request = env.request(tokio_stream::iter(pieces));
    let response = env.client.clone().upload_evidence(request).await;

    assert_refused(response, Code::InvalidArgument, "EVIDENCE_REFUSED");
    let pulled = pulled.load(Ordering::Relaxed);
    assert!(
        pulled < 45,
        "{pulled} messages of about a megabyte were taken"
    );
    assert_eq!(count_files(&env.folder), 0);
}

async fn picture_too_large_to_decode_is_refused_by_its_first_bytes(db: Database) {
    let env = TestEnv::start(db).await;
    let mut head = b"\x89PNG\r\n\x1a\n\0\0\0\x0DIHDR".to_vec();
    head.extend([0, 1, 0, 0, 0, 1, 0, 0, 8, 2, 0, 0, 0]);

    let (sender, receiver) = tokio::sync::mpsc::channel(4);
    sender
        .send(header_message("image/png", 0, ""))
        .await
        .unwrap();
    sender.send(chunk_message(&head)).await.unwrap();
    // The stream stays open, so the answer must come before its end.
    let messages = tokio_stream::wrappers::ReceiverStream::new(receiver);

    let response = env
        .client
        .clone()
        .upload_evidence(env.request(messages))
        .await;
    let status = response.as_ref().unwrap_err();
    assert!(status.message().contains("65536 x 65536"), "{status:?}");
    assert_refused(response, Code::InvalidArgument, "EVIDENCE_REFUSED");
    drop(sender);
}

async fn interrupted_upload_leaves_no_file(db: Database) {
    let env = TestEnv::start(db).await;
    let photo = sample_jpeg(1);
    let half = chunk_message(&photo[..photo.len() / 2]);

    let (sender, receiver) = tokio::sync::mpsc::channel(4);
    sender
        .send(header_message("image/jpeg", photo.len() as u64, ""))
        .await
        .unwrap();
    sender.send(half.clone()).await.unwrap();
    let messages = tokio_stream::wrappers::ReceiverStream::new(receiver);

    {
        let mut client = env.client.clone();
        let mut broken = std::pin::pin!(client.upload_evidence(env.request(messages)));
        for _ in 0..100 {
            assert!(futures::poll!(broken.as_mut()).is_pending());
            tokio::task::yield_now().await;
        }
    }
    assert_eq!(count_files(&env.folder), 0);

    // A truncated photograph is refused too, and the complete one can be sent again.
    let short =
        tokio_stream::iter([header_message("image/jpeg", 0, ""), half]).map(|message| message);
    let response = env.client.clone().upload_evidence(env.request(short)).await;
    assert_refused(response, Code::InvalidArgument, "EVIDENCE_REFUSED");
    assert_eq!(count_files(&env.folder), 0);

    assert!(
        !upload_evidence(&env, "image/jpeg", &photo)
            .await
            .unwrap()
            .already_stored
    );
}

async fn near_copy_of_another_cars_photograph_raises_an_anomaly(db: Database) {
    let env = TestEnv::start(db).await;
    let body = env.register_station().await;

    let original = sample_picture(1);
    let smaller = original.resize_exact(72, 54, image::imageops::FilterType::Triangle);
    let mut hashes = vec![];
    for bytes in [
        encode_jpeg(&original, 90),
        encode_jpeg(&smaller, 60),
        sample_jpeg(2),
    ] {
        hashes.push(
            upload_evidence(&env, "image/jpeg", &bytes)
                .await
                .unwrap()
                .sha256,
        );
    }
    let submit = |number: &str, vin: &str, hash: &str| {
        let mut report = passing_report(&body, number, vin);
        report.evidence = with_evidence(&body, &[hash]).evidence;
        env.submit(report)
    };

    let first = submit("R-1", VIN, &hashes[0]).await.unwrap();
    submit("R-2", VIN, &hashes[1]).await.unwrap();
    submit("R-3", OTHER_VIN, &hashes[2]).await.unwrap();
    assert_eq!(
        env.list_anomalies().await,
        [],
        "the same car, and another picture"
    );

    let second = submit("R-4", OTHER_VIN, &hashes[1]).await.unwrap();
    let anomalies = env.list_anomalies().await;
    let mut kinds: Vec<_> = anomalies.iter().map(pb::Anomaly::kind).collect();
    kinds.sort();
    use pb::anomaly::Kind;
    assert_eq!(kinds, [Kind::EvidenceReused, Kind::PhotoDuplicate]);

    let alike = anomalies
        .iter()
        .find(|anomaly| anomaly.kind() == Kind::PhotoDuplicate)
        .unwrap();
    assert_eq!(alike.inspection, second.id);
    assert_eq!(alike.related, [first.id]);
    assert_eq!(alike.evidence, [hashes[1].clone(), hashes[0].clone()]);
    let bits = &alike.figures[0];
    assert_eq!(
        (bits.name.as_str(), bits.limit),
        ("differing_bits", Some(19.0))
    );
    assert!(
        bits.value <= 19.0 && alike.explanation.contains("looks like"),
        "{alike:?}"
    );

    let copy = upload_evidence(&env, "image/jpeg", &encode_jpeg(&original, 80)).await;
    let third = submit("R-5", OTHER_VIN, &copy.unwrap().sha256)
        .await
        .unwrap();
    assert_eq!(env.list_anomalies().await[0].kind(), Kind::PhotoDuplicate);
    assert!(third.under_review, "packed anew and nothing else");

    let copy = upload_evidence(&env, "image/jpeg", &encode_jpeg(&original, 70)).await;
    let mut pages = passing_report(&body, "R-6", OTHER_VIN);
    pages.evidence = with_evidence(&body, &[&copy.unwrap().sha256]).evidence;
    pages.evidence[0].shot = "report".into();
    let fourth = env.submit(pages).await.unwrap();
    assert_eq!(env.list_anomalies().await[0].kind(), Kind::PhotoDuplicate);
    assert!(!fourth.under_review, "pages of one form look alike");
}
