//! Customs uses certificates: a stolen car is stopped at once, mistakes are corrected, and document numbers find certificates.

use tongguan_api::clearance::v1 as pb;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Response, Status};

use crate::arrivals::{export_car, record_arrival};
use crate::decisions::error_reason;
use crate::later_changes::{seizure_prohibition, theft_prohibition};
use crate::licences::certify_two_cars_on_one_licence;
use crate::test_env::{CUSTOMS, EXPORTER, OFFICER, TestCaller, TestEnv, VIN, date};

on_every_database! { tongguan_clearance::migrations();
    stolen_car_is_stopped_at_customs_before_the_registry_event_arrives,
    certificate_cannot_be_used_while_the_registry_is_down,
    authority_finds_certificates_by_vin_licence_or_declaration_number,
    a_mistyped_declaration_is_corrected_on_every_car_of_the_licence,
    mistaken_certificate_use_can_be_undone_until_the_car_has_left,
    undoing_customs_use_of_a_stolen_cars_certificate_suspends_it,
    undoing_a_use_after_a_seizure_is_lifted_restores_the_certificate,
}

impl TestEnv {
    pub(crate) async fn consume_certificate(
        &self,
        certificate_id: &str,
        held: &pb::Reservation,
    ) -> Result<pb::Certificate, Status> {
        let consume = pb::ConsumeCertificateRequest {
            accept_test: true,
            certificate_id: certificate_id.into(),
            reservation_id: held.reservation_id.clone(),
            ..Default::default()
        };
        let mut client = self.client.clone();
        let used = client
            .consume_certificate(self.request_as(CUSTOMS, consume))
            .await;
        used.map(Response::into_inner)
    }

    async fn undo_use(
        &self,
        certificate_id: &str,
        request_id: &str,
    ) -> Result<pb::Certificate, Status> {
        let undo = pb::UndoUseRequest {
            request_id: request_id.into(),
            certificate_id: certificate_id.into(),
            reason: "the code of the next car was scanned".into(),
        };
        let mut client = self.client.clone();
        let undone = client.undo_use(self.request_as(CUSTOMS, undo)).await;
        undone.map(Response::into_inner)
    }

    async fn correct_declaration(
        &self,
        certificate_id: &str,
        right: &str,
    ) -> Result<pb::Certificate, Status> {
        let correct = pb::CorrectDeclarationRequest {
            certificate_id: certificate_id.into(),
            declaration_number: right.into(),
            reason: "a digit was mistyped at the counter".into(),
            ..Default::default()
        };
        let mut client = self.client.clone();
        let corrected = client
            .correct_declaration(self.request_as(CUSTOMS, correct))
            .await;
        corrected.map(Response::into_inner)
    }

    async fn declaration_of(&self, batch_id: &str) -> String {
        let get = pb::GetLicenceBatchRequest {
            batch_id: batch_id.into(),
        };
        let mut client = self.client.clone();
        let batch = client
            .get_licence_batch(self.request_as(EXPORTER, get))
            .await;
        batch.unwrap().into_inner().declaration_number
    }

    async fn record_exit(&self, case_id: &str, declaration: &str) -> Result<pb::Case, Status> {
        let exit = pb::RecordExitRequest {
            case_id: case_id.into(),
            date: Some(date(2026, 3, 2)),
            declaration_number: declaration.into(),
            ..Default::default()
        };
        let mut client = self.client.clone();
        let left = client.record_exit(self.request_as(CUSTOMS, exit)).await;
        left.map(Response::into_inner)
    }
}

async fn stolen_car_is_stopped_at_customs_before_the_registry_event_arrives(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    let says = |prohibitions| {
        let mut script = env.mock_peers.lock_script();
        script.vehicle.as_mut().unwrap().prohibitions = prohibitions;
    };
    says(theft_prohibition());
    let refused = env
        .consume_certificate(&id, &reservation)
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "CERTIFICATE_NOT_LIVE");

    let event = env.wait_for_event(&case_id, "CERTIFICATE_SUSPENDED").await;
    assert_eq!(event.actor, "system");
    assert!(event.reason.contains("police status C"), "{}", event.reason);

    let certificate = env.get_certificate(&id).await;
    assert_eq!(certificate.state(), pb::certificate::State::Suspended);

    let refused = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "CERTIFICATE_NOT_LIVE");

    env.set_prohibitions(Vec::new());
    env.override_by_two_officers("commerce", &case_id, pb::decision::Outcome::Ready)
        .await
        .unwrap();
    says(theft_prohibition());
    // A check alone finds the theft too.
    let check = pb::CheckCertificateRequest {
        accept_test: true,
        certificate_id: id.clone(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let checked = client
        .check_certificate(env.request_as(CUSTOMS, check))
        .await;
    assert_eq!(
        checked.unwrap().into_inner().verdict(),
        pb::Verdict::Revoked
    );
}

async fn certificate_cannot_be_used_while_the_registry_is_down(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (_, id) = env.certified_case().await;
    let reservation = env
        .reserve_certificate(&id, "310120260000000001")
        .await
        .unwrap();
    env.mock_peers.registry.fail_next(1, Code::Unavailable);
    let refused = env
        .consume_certificate(&id, &reservation)
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::Unavailable);
    let used = env.consume_certificate(&id, &reservation).await.unwrap();
    assert_eq!(used.state(), pb::certificate::State::Used);
}

async fn authority_finds_certificates_by_vin_licence_or_declaration_number(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    env.reserve_certificate(&id, "220120260000012345")
        .await
        .unwrap();
    let search = |vin: &str, licence: &str, declaration: &str| pb::ListCertificatesRequest {
        vin: vin.into(),
        licence_number: licence.into(),
        declaration_number: declaration.into(),
        ..Default::default()
    };
    let find = async |tenant: &str, caller: TestCaller, search: pb::ListCertificatesRequest| {
        let mut client = env.client.clone();
        let certificates = client
            .list_certificates(env.request_in_tenant(tenant, caller, search))
            .await;
        certificates.map(|certificates| certificates.into_inner().certificates)
    };
    let licence = "26-AB-100001";
    let declaration = "220120260000012345";
    for numbers in [
        search(VIN, "", ""),
        search("", licence, ""),
        search("", "", declaration),
        search(VIN, licence, declaration),
    ] {
        for (tenant, caller) in [
            ("customs", CUSTOMS),
            ("commerce", OFFICER),
            ("acme", EXPORTER),
        ] {
            let certificates = find(tenant, caller, numbers.clone()).await.unwrap();
            let [visit] = &certificates[..] else {
                panic!("{tenant} finds {certificates:?} by {numbers:?}");
            };
            let certificate = visit.certificate.as_ref().unwrap();
            assert_eq!(
                (&certificate.certificate_id, &certificate.case_id),
                (&id, &case_id)
            );
            let numbers = (
                visit.licence_number.as_str(),
                visit.declaration_number.as_str(),
            );
            assert_eq!(numbers, (licence, declaration));
        }
        // An officer outside an authority and an exporter in customs' tenant find nothing.
        for (tenant, caller) in [("rival", CUSTOMS), ("customs", EXPORTER)] {
            let certificates = find(tenant, caller, numbers.clone()).await.unwrap();
            assert_eq!(certificates, [], "{tenant} finds it by {numbers:?}");
        }
    }
    for other in [
        search("", "26-AB-100002", ""),
        search(VIN, licence, "310120260000000001"),
    ] {
        assert_eq!(find("customs", CUSTOMS, other).await.unwrap(), []);
    }
    let refused = find("customs", CUSTOMS, search("", "", ""))
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "INVALID_FIELDS");

    let list = pb::ListCasesRequest {
        declaration_number: declaration.into(),
        ..Default::default()
    };
    let mut client = env.client.clone();
    let cases = client
        .list_cases(env.request_in_tenant("customs", CUSTOMS, list))
        .await;
    assert_eq!(cases.unwrap().into_inner().cases[0].case_id, case_id);

    // The exporter sees who looked.
    let visits = pb::ListAuthorityVisitsRequest::default();
    let visits = client.list_authority_visits(env.request_as(EXPORTER, visits));
    let visits = visits.await.unwrap().into_inner().visits;
    let accesses = visits
        .iter()
        .filter(|visit| visit.action == "ListCertificates");
    assert_eq!(accesses.count(), 8);
}

async fn a_mistyped_declaration_is_corrected_on_every_car_of_the_licence(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (batch_id, [(left, used), (other, held)]) = certify_two_cars_on_one_licence(&env).await;
    let refused = env
        .correct_declaration(&used, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(error_reason(&refused), "CERTIFICATE_NOT_USED");

    let reservation = env
        .reserve_certificate(&used, "310120260000000071")
        .await
        .unwrap();
    env.consume_certificate(&used, &reservation).await.unwrap();
    let second = env
        .reserve_certificate(&held, "310120260000000071")
        .await
        .unwrap();
    env.record_exit(&left, "310120260000000071").await.unwrap();

    env.correct_declaration(&used, "310120260000000001")
        .await
        .unwrap();
    for case_id in [&left, &other] {
        let event = env.wait_for_event(case_id, "DECLARATION_CORRECTED").await;
        assert_eq!(event.actor, CUSTOMS.0);
        let reason =
            "310120260000000071 is 310120260000000001: a digit was mistyped at the counter";
        assert_eq!(event.reason, reason);
    }
    assert_eq!(env.declaration_of(&batch_id).await, "310120260000000001");

    let same = env
        .correct_declaration(&used, "310120260000000001")
        .await
        .unwrap_err();
    assert_eq!(error_reason(&same), "INVALID_FIELDS");

    // The second car leaves under the corrected number.
    env.consume_certificate(&held, &second).await.unwrap();
    env.record_exit(&other, "310120260000000001").await.unwrap();
    let qr = env.get_certificate(&held).await.qr_text;
    let left = env.verify(&qr).await.export.unwrap();
    assert_eq!(left.declaration_number, "310120260000000001");
}

async fn mistaken_certificate_use_can_be_undone_until_the_car_has_left(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    let batch_id = env.get_case(&case_id).await.batch_id;
    let refused = env.undo_use(&id, "").await.unwrap_err();
    assert_eq!(error_reason(&refused), "CERTIFICATE_NOT_USED");

    export_car(&env, &id).await;
    assert!(env.get_case(&case_id).await.deregister_by.is_some());

    for _ in 0..2 {
        let undone = env.undo_use(&id, "u-1").await.unwrap();
        assert_eq!(undone.state(), pb::certificate::State::Live);
    }
    let event = env.wait_for_event(&case_id, "USE_UNDONE").await;
    assert_eq!(event.reason, "the code of the next car was scanned");
    assert_eq!(event.certificate_id, id);

    let case = env.get_case(&case_id).await;
    assert_eq!(
        (case.state(), case.deregister_by),
        (pb::CaseState::Certified, None)
    );

    let qr = env.get_certificate(&id).await.qr_text;
    assert_eq!(env.verify(&qr).await.verdict(), pb::Verdict::Valid);

    // No car left under the first declaration, so another declaration may clear the licence.
    assert_eq!(env.declaration_of(&batch_id).await, "");

    let reservation = env
        .reserve_certificate(&id, "310120260000000002")
        .await
        .unwrap();
    env.consume_certificate(&id, &reservation).await.unwrap();
    record_arrival(&env, "customs-abroad", &qr, "", VIN)
        .await
        .unwrap();
    let refused = env.undo_use(&id, "u-2").await.unwrap_err();
    assert_eq!(error_reason(&refused), "CERTIFICATE_USED");

    env.record_exit(&case_id, "310120260000000002")
        .await
        .unwrap();
    assert!(env.undo_use(&id, "u-3").await.is_err());
}

async fn undoing_customs_use_of_a_stolen_cars_certificate_suspends_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    export_car(&env, &id).await;
    env.set_prohibitions(theft_prohibition());
    env.wait_for_event(&case_id, "EVIDENCE_CHANGED_AFTER_USE")
        .await;
    let undone = env.undo_use(&id, "").await.unwrap();
    assert_eq!(undone.state(), pb::certificate::State::Suspended);
    let refused = env
        .decide_as_officer(&case_id, pb::decision::Outcome::Ready)
        .await;
    assert_eq!(error_reason(&refused.unwrap_err()), "RULE_PROHIBITS");
}

async fn undoing_a_use_after_a_seizure_is_lifted_restores_the_certificate(db: Database) {
    let env = TestEnv::with_database(db).await;
    let (case_id, id) = env.certified_case().await;
    export_car(&env, &id).await;
    env.set_prohibitions(seizure_prohibition());
    env.wait_for_event(&case_id, "EVIDENCE_CHANGED_AFTER_USE")
        .await;
    {
        // No event follows, as if it had come while the certificate counted as used.
        let mut script = env.mock_peers.lock_script();
        script.vehicle.as_mut().unwrap().prohibitions.clear();
    }
    env.undo_use(&id, "").await.unwrap();
    env.wait_for_event(&case_id, "CERTIFICATE_REINSTATED").await;
    env.reserve_certificate(&id, "310120260000000002")
        .await
        .unwrap();
}
