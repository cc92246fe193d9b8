//! Each answer about a certificate says how its car met the four demands.

use tongguan_api::clearance::v1::demand::{Level, Particulars};
use tongguan_api::clearance::v1::{self as pb, border_decision::Signal};
use tongguan_api::destinations::v1::{self as destinations, Effect, Outcome, RuleVerdict};
use tongguan_api::maintenance::v1 as maintenance;
use tongguan_border::declaration::Step;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;

use crate::declarations::{KHORGOS, declare};
use crate::peers::{consistent_history, verdict_with_unmet_rule};
use crate::test_env::{OFFICER, TestEnv, VIN, date};

on_every_database! { tongguan_clearance::migrations();
    declaration_tells_an_ordinary_car_from_one_without_a_lookup_and_a_nearly_new_one,
    report_without_values_and_photographs_is_named_as_a_bare_statement,
    amendment_changes_the_line_of_the_licence,
    withdrawn_report_shows_in_the_statement_before_and_after_a_reinstatement,
    odometer_below_the_records_is_stated_beside_their_distance,
}

impl TestEnv {
    /// Certifies the scripted car in this tenant, and returns its line of a declaration.
    async fn declare_new_car(&mut self, tenant: &'static str) -> pb::DeclarationLine {
        self.tenant = tenant;
        let vehicle = self.mock_peers.lock_script().vehicle.clone().unwrap();
        let mut documents = crate::filing::documents_of(VIN);
        for statements in documents
            .iter_mut()
            .flat_map(|document| &mut document.statements)
        {
            if statements.first_registered.is_some() {
                statements.first_registered = vehicle.details.as_ref().unwrap().first_registered;
            }
        }

        let case_id = self.file_case(VIN, documents).await;
        self.wait_for_state(&case_id, pb::CaseState::Ready).await;
        self.record_licence(&self.submit_new_batch(&case_id).await)
            .await
            .unwrap();
        self.wait_for_state(&case_id, pb::CaseState::Certified)
            .await;

        let office = (tenant, KHORGOS.1);
        let status = self.take_step(office, Step::Check, &declare(&[VIN])).await;
        status.unwrap().cars.remove(0)
    }

    /// Kazakhstan's rules ask for one document after the licence.
    fn require_safety_certificate(&self) {
        let mut verdict = verdict_with_unmet_rule(
            "KZ",
            Outcome::Conditional,
            "KZ-DOC-1",
            RuleVerdict::Violated,
            Effect::Require,
        );
        verdict.reasons[0].missing_documents = vec!["safety".into()];
        verdict.missing_documents = vec![destinations::MissingDocument {
            code: "safety".into(),
            when: "before_registration".into(),
            rules: vec!["KZ-DOC-1".into()],
            name: Some(destinations::Text {
                en: "certificate of safety".into(),
                ..Default::default()
            }),
            ..Default::default()
        }];
        self.mock_peers.lock_script().verdicts[1] = verdict;
    }
}

/// The notes of a line that passes, each as its code and its text.
fn list_notes(line: &pb::DeclarationLine) -> Vec<String> {
    let decision = line.decision.as_ref().unwrap();
    assert_eq!(decision.signal(), Signal::Release, "{decision:?}");
    decision
        .reasons
        .iter()
        .filter(|reason| reason.code != "TEST_CERTIFICATE")
        .map(|reason| format!("{}: {}", reason.code, reason.text))
        .collect()
}

fn list_levels(demands: &[pb::Demand]) -> Vec<Level> {
    demands.iter().map(pb::Demand::level).collect()
}

async fn declaration_tells_an_ordinary_car_from_one_without_a_lookup_and_a_nearly_new_one(
    db: Database,
) {
    use Level::{Attested, ExportersWord, NotChecked};
    const CONDITION: &str = "CONDITIONS: Still to be met: certificate of safety.";

    let mut env = TestEnv::with_database(db).await;
    env.inspect_by_third_party();
    env.require_safety_certificate();
    let ordinary = env.declare_new_car("sandbox-ordinary").await;

    let with_records = env.mock_peers.lock_script().history.clone();
    env.mock_peers.lock_script().history = maintenance::History {
        outcome: maintenance::Outcome::Unsupported.into(),
        sources: vec![maintenance::SourceAnswer {
            profile: "provider".into(),
            ..Default::default()
        }],
        ..Default::default()
    };
    let without_lookup = env.declare_new_car("sandbox-unsupported").await;

    {
        let mut script = env.mock_peers.lock_script();
        script.history = with_records;
        script.history.odometer.as_mut().unwrap().minimum_true_km = None;
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.manufactured = Some(date(2025, 8, 0));
        details.first_registered = Some(date(2025, 9, 1));
        let report = script.inspection.as_mut().unwrap().report.as_mut().unwrap();
        report
            .vehicle
            .as_mut()
            .unwrap()
            .odometer
            .as_mut()
            .unwrap()
            .value = Some(12);
    }
    let nearly_new = env.declare_new_car("sandbox-nearly-new").await;

    assert_eq!(list_notes(&ordinary), [CONDITION]);
    assert_eq!(
        list_levels(&ordinary.demands),
        [Attested, Attested, ExportersWord, ExportersWord]
    );

    assert_eq!(
        list_notes(&without_lookup),
        [
            "RECORDS_NOT_LOOKED_UP: Maintenance records were not looked up, because no source covers this car.",
            CONDITION,
        ]
    );
    assert_eq!(without_lookup.demands[1].level(), NotChecked);

    let notes = list_notes(&nearly_new);
    assert!(notes[0].starts_with("NEARLY_NEW"), "{notes:?}");
    assert!(
        notes[0].contains("182 days") && notes[0].contains("12 km"),
        "{notes:?}"
    );
    let Some(Particulars::ZeroKm(usage)) = &nearly_new.demands[3].particulars else {
        panic!("{:?}", nearly_new.demands);
    };
    assert_eq!(
        (usage.days, usage.supervised_km, usage.has_makers_letter),
        (Some(182), Some(12), None)
    );
}

async fn report_without_values_and_photographs_is_named_as_a_bare_statement(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.inspect_by_third_party();
    env.mock_peers
        .lock_script()
        .inspection
        .as_mut()
        .unwrap()
        .has_measured_values = Some(false);

    let (_, certificate_id) = env.certified_case().await;

    let certificate = env.get_certificate(&certificate_id).await;
    let inspection = &certificate.demands[0];
    assert!(inspection.notable);
    assert!(
        inspection.text.contains("the body's bare statement"),
        "{}",
        inspection.text
    );
    assert!(certificate.html.contains("bare statement"));
    assert_eq!(
        env.verify(&certificate.qr_text).await.demands,
        certificate.demands
    );
}

async fn amendment_changes_the_line_of_the_licence(db: Database) {
    const MAKER: &str = "一汽-大众汽车有限公司";

    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let mut client = env.client.clone();
    {
        let mut script = env.mock_peers.lock_script();
        script
            .vehicle
            .as_mut()
            .unwrap()
            .details
            .as_mut()
            .unwrap()
            .manufacturer = MAKER.into();
    }

    let amend = pb::AmendCertificateRequest {
        certificate_id,
        reason: "the manufacturer was mistyped".into(),
        ..Default::default()
    };
    let amend = env.request_in_tenant("commerce", OFFICER, amend);
    client.amend_certificate(amend).await.unwrap();

    let get = pb::GetLicenceBatchRequest {
        batch_id: env.get_case(&case_id).await.batch_id,
    };
    let batch = client.get_licence_batch(env.request_as(OFFICER, get)).await;
    assert_eq!(batch.unwrap().into_inner().schedule[0].manufacturer, MAKER);
}

async fn withdrawn_report_shows_in_the_statement_before_and_after_a_reinstatement(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, certificate_id) = env.certified_case().await;
    let qr_text = env.get_certificate(&certificate_id).await.qr_text;

    env.withdraw_inspection();
    env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert_eq!(env.verify(&qr_text).await.demands[0].level(), Level::NotMet);
    env.override_by_two_officers("commerce", &case_id, pb::decision::Outcome::Ready)
        .await
        .unwrap();

    let verification = env.verify(&qr_text).await;
    assert_eq!(verification.verdict(), pb::Verdict::Valid);
    assert_eq!(
        verification.demands[0].text,
        "The car has no inspection report; this has changed since the certificate was issued."
    );
    let reasons = verification.decision.unwrap().reasons;
    let note = reasons.iter().find(|note| note.code == "DEMAND_NOT_MET");
    assert!(note.unwrap().text.contains("no inspection report"));
    let certificate = env.get_certificate(&certificate_id).await;
    assert_eq!(certificate.demands, verification.demands);
}

async fn odometer_below_the_records_is_stated_beside_their_distance(db: Database) {
    let env = TestEnv::with_database(db).await;
    let mut history = consistent_history(VIN);
    history.odometer.as_mut().unwrap().minimum_true_km = Some(66_682);
    env.mock_peers.lock_script().history = history;

    let (_, certificate_id) = env.certified_case().await;

    let usage = &env.get_certificate(&certificate_id).await.demands[3];
    let figures = "and 61,000 km; other readings show that it has run at least 66,682 km";
    assert!(usage.notable && usage.text.contains(figures), "{usage:?}");
}
