//! Decisions, certificates and verifications say who stands behind each fact and step.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::sources::{DecidedBy, Recorder};
use tongguan_api::inspection::v1 as inspection;
use tongguan_certificate::sources::Level;
use tongguan_certificate::{Certificate, Compared, Statement};
use tongguan_storage::{Database, execute};
use tongguan_testkit::on_every_database;

use crate::test_env::{CUSTOMS, OFFICER, TestEnv, date, licence_request};
use crate::trust::fetch_trust_bundle;

on_every_database! { tongguan_clearance::migrations();
    every_certificate_format_shows_the_same_sources,
    certificate_shows_whether_an_authority_recorded_its_licence_and_customs_use,
    question_settled_by_an_officer_records_the_officers_role,
    amended_value_is_no_longer_attested_or_compared,
    amended_certificate_has_the_mileage_and_the_body_of_todays_report,
    certificate_that_an_earlier_release_amended_never_shows_the_replaced_report,
}

const BODY: &str = "某某机动车检测有限公司";

const OTHER_BODY: &str = "另一家检测有限公司";
const ODOMETER: &str = "vehicle.odometer_km";

impl TestEnv {
    /// Certifies a car with 61,000 km, and amends the certificate a day later, after another body
    /// has read 78,000 km. Returns the ids of both certificates.
    async fn amend_after_another_report(&self) -> (String, String) {
        self.inspect_by_third_party();
        let (case_id, first_id) = self.certified_case().await;

        self.clock.advance(time::Duration::DAY);
        {
            let mut script = self.mock_peers.lock_script();
            let inspection = script.inspection.as_mut().unwrap();
            inspection.issuing_body.as_mut().unwrap().name = OTHER_BODY.into();
            let vehicle = inspection.report.as_mut().unwrap().vehicle.as_mut();
            vehicle.unwrap().odometer.as_mut().unwrap().value = Some(78_000);
        }
        self.replace_inspection();
        self.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
        self.decide_as_officer(&case_id, pb::decision::Outcome::Ready)
            .await
            .unwrap();

        let amend = pb::AmendCertificateRequest {
            certificate_id: first_id.clone(),
            reason: "the first report had the mileage of another car".into(),
            ..Default::default()
        };
        let amended = self
            .client
            .clone()
            .amend_certificate(self.request_as(OFFICER, amend))
            .await;
        (first_id, amended.unwrap().into_inner().certificate_id)
    }

    /// From now on, the report is by a body that the exporter invited.
    pub(crate) fn inspect_by_third_party(&self) {
        let mut script = self.mock_peers.lock_script();
        let inspection = script.inspection.as_mut().unwrap();
        inspection.issuing_body = Some(inspection::IssuingBody {
            name: BODY.into(),
            organisation: "91310000MA1FL0CD2Y".into(),
            ..Default::default()
        });
    }

    pub(crate) fn attest_first_registration(&self) {
        let mut script = self.mock_peers.lock_script();
        let report = script.inspection.as_mut().unwrap().report.as_mut().unwrap();
        report.registration = Some(inspection::RegistrationAttestation {
            first_registered: Some(date(2021, 3, 15)),
            ..Default::default()
        });
    }
}

async fn every_certificate_format_shows_the_same_sources(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.inspect_by_third_party();
    env.attest_first_registration();

    let (case_id, certificate_id) = env.certified_case().await;
    let issued = env.get_certificate(&certificate_id).await;

    let sources = issued.sources.clone().unwrap();
    assert!(sources.declared.contains(&"registry.status".to_owned()));
    assert_eq!(sources.attested[0].name, BODY);
    assert_eq!(
        sources.attested[0].admitted_by(),
        pb::attestation::AdmittedBy::Exporter
    );
    assert_eq!(sources.decided_by(), DecidedBy::Rules);
    assert_eq!(
        env.verify(&issued.qr_text).await.sources.as_ref(),
        Some(&sources)
    );

    let decided = env
        .get_case(&case_id)
        .await
        .decision
        .unwrap()
        .sources
        .unwrap();
    assert_eq!(
        (&decided.declared, &decided.attested),
        (&sources.declared, &sources.attested)
    );

    let certificate = Certificate::from_cose(&issued.cose).unwrap();
    let statement = Statement::open(
        &issued.sources_statement,
        &certificate,
        &fetch_trust_bundle(&env).await,
    )
    .unwrap();
    assert_eq!(
        statement.sources.level_of("vehicle.first_registered"),
        Some(Level::Attested)
    );
    let from_json = serde_json::from_value(serde_json::to_value(&sources).unwrap());
    assert_eq!(statement.sources, from_json.unwrap());

    for text in [
        "仅为出口企业申报",
        "police status",
        "Reported by the exporter",
        BODY,
        "Только со слов экспортёра",
    ] {
        assert!(issued.html.contains(text), "{text}");
    }
}

async fn certificate_shows_whether_an_authority_recorded_its_licence_and_customs_use(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut client = env.client.clone();
    let case_id = env.ready_case().await;
    let batch_id = env.submit_new_batch(&case_id).await;

    let record = env.request_in_tenant("commerce", OFFICER, licence_request(&batch_id));
    client.record_licence(record).await.unwrap();
    let certificate_id = env
        .wait_for_state(&case_id, pb::CaseState::Certified)
        .await
        .certificate_id;
    let before_use = env.get_certificate(&certificate_id).await.sources.unwrap();
    let consume = pb::ConsumeCertificateRequest {
        accept_test: true,
        reservation_id: env
            .reserve_certificate(&certificate_id, "310120260000000001")
            .await
            .unwrap()
            .reservation_id,
        certificate_id: certificate_id.clone(),
        ..Default::default()
    };
    client
        .consume_certificate(env.request_as(CUSTOMS, consume))
        .await
        .unwrap();
    let after_use = env.get_certificate(&certificate_id).await.sources.unwrap();

    assert_eq!(before_use.customs_use(), Recorder::Unspecified);
    assert_eq!(after_use.licence(), Recorder::Authority);
    assert_eq!(after_use.customs_use(), Recorder::Exporter);
    assert_eq!(after_use.exit(), Recorder::Unspecified);
}

async fn question_settled_by_an_officer_records_the_officers_role(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.make_age_rule_undetermined();

    for (tenant, office, expected) in [
        ("acme", "acme", DecidedBy::ExporterOfficers),
        ("zenith", "commerce", DecidedBy::Authority),
    ] {
        env.tenant = tenant;
        let case_id = env.prepared_case().await;
        env.submit_case(&case_id).await;
        env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
            .await;

        let decide = pb::DecideCaseRequest {
            case_id: case_id.clone(),
            outcome: pb::decision::Outcome::Ready.into(),
            reason: "the age is shown by the title".into(),
            ..Default::default()
        };
        let decide = env.request_in_tenant(office, OFFICER, decide);
        env.client.clone().decide_case(decide).await.unwrap();

        let sources = env
            .get_case(&case_id)
            .await
            .decision
            .unwrap()
            .sources
            .unwrap();
        assert_eq!(sources.decided_by(), expected);
    }
}

async fn amended_value_is_no_longer_attested_or_compared(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.inspect_by_third_party();
    let (_, old_id) = env.certified_case().await;
    let old = env.get_certificate(&old_id).await;

    env.mock_peers
        .lock_script()
        .vehicle
        .as_mut()
        .unwrap()
        .details
        .as_mut()
        .unwrap()
        .colour = "E".into();
    let amend = pb::AmendCertificateRequest {
        certificate_id: old_id,
        reason: "the car was repainted".into(),
        ..Default::default()
    };
    let amended = env
        .client
        .clone()
        .amend_certificate(env.request_as(OFFICER, amend))
        .await;
    let new = env
        .get_certificate(&amended.unwrap().into_inner().certificate_id)
        .await;

    let colour = "vehicle.colour".to_owned();
    assert!(old.sources.unwrap().attested[0].facts.contains(&colour));
    assert!(new.sources.unwrap().declared.contains(&colour));
    let certificate = Certificate::from_cose(&new.cose).unwrap();
    assert_eq!(
        certificate.record().compared,
        [Compared::Vin, Compared::EngineNumber].into()
    );

    let misused = Statement::open(
        &old.sources_statement,
        &certificate,
        &fetch_trust_bundle(&env).await,
    );
    assert!(
        misused
            .unwrap_err()
            .to_string()
            .contains("another certificate")
    );
}

/// True if the print shows this mileage, in thousands of kilometres.
fn prints_mileage(certificate: &pb::Certificate, thousands: u32) -> bool {
    let text = certificate.html.replace([',', '\u{a0}', ' '], "");
    text.contains(&format!("{thousands}000km"))
}

async fn amended_certificate_has_the_mileage_and_the_body_of_todays_report(db: Database) {
    let env = TestEnv::with_database(db).await;

    let (first_id, amended_id) = env.amend_after_another_report().await;

    let first = env.get_certificate(&first_id).await;
    let amended = env.get_certificate(&amended_id).await;
    assert!(prints_mileage(&first, 61));
    assert!(prints_mileage(&amended, 78) && !prints_mileage(&amended, 61));

    assert!(amended.demands[0].text.contains(OTHER_BODY) && !amended.html.contains(BODY));

    let sources = amended.sources.unwrap();
    assert_eq!(first.sources.unwrap().attested[0].name, BODY);
    assert_eq!(sources.attested[0].name, OTHER_BODY);
    assert!(sources.attested[0].facts.contains(&ODOMETER.to_owned()));
    assert_eq!(env.verify(&amended.qr_text).await.sources, Some(sources));

    let report_id = env.mock_peers.lock_script().inspection.clone().unwrap().id;
    let signed = Certificate::from_cose(&amended.cose).unwrap();
    assert!(
        signed
            .record()
            .evidence
            .iter()
            .any(|evidence| evidence.id == report_id)
    );
}

async fn certificate_that_an_earlier_release_amended_never_shows_the_replaced_report(db: Database) {
    const FORGET_BASIS: &str = "update certificates set basis = null where id = $1";
    let env = TestEnv::with_database(db.clone()).await;
    let (_, amended_id) = env.amend_after_another_report().await;
    let id: uuid::Uuid = amended_id.parse().unwrap();

    execute!(&db, |pool| sqlx::query(FORGET_BASIS).bind(id).execute(pool)).unwrap();

    let amended = env.get_certificate(&amended_id).await;
    assert!(!prints_mileage(&amended, 61) && prints_mileage(&amended, 78));
    assert!(!amended.html.contains(BODY));
    assert!(amended.demands[0].notable && amended.demands[0].text.contains(OTHER_BODY));
    assert!(
        amended
            .sources
            .unwrap()
            .declared
            .contains(&ODOMETER.to_owned())
    );
}
