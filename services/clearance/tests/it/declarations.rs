//! Customs takes all cars of a licence through one export declaration.

use tongguan_api::clearance::v1::certificate::State as CertificateState;
use tongguan_api::clearance::v1::declared_car::Car;
use tongguan_api::clearance::v1::{self as pb, DeclarationState};
use tongguan_border::declaration::Step;
use tongguan_storage::Database;
use tongguan_testkit::on_every_database;
use tonic::{Code, Request, Response, Status};
use tonic_types::StatusExt as _;

use crate::decisions::error_reason;
use crate::filing::{OTHER, documents_of};
use crate::later_changes::theft_prohibition;
use crate::test_env::{
    CODE, CUSTOMS, EXPORTER, EXPORTER_CODE, OFFICER, TestCaller, TestEnv, VIN, date,
    licence_request,
};
use crate::trust::amend_certificate;

on_every_database! { tongguan_clearance::migrations();
    four_calls_take_a_declaration_abroad_and_each_can_be_repeated,
    refusal_names_all_faults_and_changes_no_car,
    one_of_two_racing_offices_gets_the_whole_licence,
    revocation_after_the_reservation_clears_no_car,
    declaration_that_was_begun_car_by_car_is_finished,
    seen_difference_outlives_the_refusal_and_a_declared_vin_does_not_end_it,
    replaced_or_damaged_qr_text_stops_its_car,
    theft_suspends_the_cars_and_an_outage_is_no_refusal,
    number_is_blocked_only_by_an_authority_or_the_same_tenant,
    authority_does_not_take_the_exporters_own_use_for_its_clearance,
}

pub(crate) const NUMBER: &str = "940220260000000001";
const RIVAL_NUMBER: &str = "940220260000000002";
const LICENCE: &str = "26-AB-100001";
const THIRD: &str = "LSVWY4180KN246096";

/// An officer, and the tenant in the officer's token.
pub(crate) type Office = (&'static str, TestCaller);
pub(crate) const KHORGOS: Office = (
    "customs",
    TestCaller("ma", CUSTOMS.1, Some("11650000MB1K000005")),
);
const ALASHANKOU: Office = (
    "customs",
    TestCaller("lu", CUSTOMS.1, Some("11650000MB1K000013")),
);

pub(crate) fn declare(vins: &[&str]) -> pb::ExportDeclaration {
    let declare_car = |vin: &&str| pb::DeclaredCar {
        car: Some(Car::Vin((*vin).to_owned())),
        ..Default::default()
    };
    pb::ExportDeclaration {
        declaration_number: NUMBER.into(),
        licence_number: LICENCE.into(),
        exporter_code: EXPORTER_CODE.into(),
        destination: "KZ".into(),
        commodity_code: CODE.into(),
        quantity: vins.len() as u32,
        cars: vins.iter().map(declare_car).collect(),
        accept_test: true,
    }
}

fn only_numbers() -> pb::ExportDeclaration {
    pb::ExportDeclaration {
        declaration_number: NUMBER.into(),
        licence_number: "26ab100001".into(),
        accept_test: true,
        ..Default::default()
    }
}

/// The faults of a refusal, each as its field and its code.
fn list_faults(refusal: &Status) -> Vec<String> {
    assert_eq!(error_reason(refusal), "DECLARATION_REFUSED", "{refusal:?}");
    let violations = refusal.get_details_bad_request().unwrap().field_violations;
    violations
        .iter()
        .map(|fault| {
            format!(
                "{} {}",
                fault.field.trim_start_matches("declaration."),
                fault.reason
            )
        })
        .collect()
}

/// The codes of the reasons that keep the declaration from passing.
fn list_objections(status: &pb::DeclarationStatus) -> Vec<&str> {
    let reasons = status
        .decision
        .iter()
        .flat_map(|decision| &decision.reasons);
    reasons
        .filter(|reason| reason.severity() > pb::border_reason::Severity::Doubt)
        .map(|reason| reason.code.as_str())
        .collect()
}

fn has_reason(status: &pb::DeclarationStatus, code: &str) -> bool {
    let mut reasons = status
        .decision
        .iter()
        .flat_map(|decision| &decision.reasons);
    reasons.any(|reason| reason.code == code)
}

fn list_codes(warnings: &[pb::LicenceBatchWarning]) -> Vec<&str> {
    warnings
        .iter()
        .map(|warning| warning.code.as_str())
        .collect()
}

impl TestEnv {
    /// Returns the certified cases of a new licence.
    pub(crate) async fn license_cars(&self, number: &str, vins: &[&str]) -> Vec<pb::Case> {
        let mut client = self.client.clone();
        let mut ids = Vec::new();
        for vin in vins {
            ids.push(self.file_case(vin, documents_of(vin)).await);
        }
        for id in &ids {
            self.wait_for_state(id, pb::CaseState::Ready).await;
        }

        let batch_id = self.create_batch(ids.clone()).await;
        let submit = pb::SubmitLicenceBatchRequest {
            batch_id: batch_id.clone(),
            ..Default::default()
        };
        client
            .submit_licence_batch(self.request_as(EXPORTER, submit))
            .await
            .unwrap();
        let licence = pb::RecordLicenceRequest {
            licence_number: number.into(),
            quantity: vins.len() as u32,
            ..licence_request(&batch_id)
        };
        client
            .record_licence(self.request_as(OFFICER, licence))
            .await
            .unwrap();

        let mut cases = Vec::new();
        for id in &ids {
            cases.push(self.wait_for_state(id, pb::CaseState::Certified).await);
        }
        cases
    }

    fn request_from<M>(&self, (tenant, officer): Office, message: M) -> Request<M> {
        self.request_in_tenant(tenant, officer, message)
    }

    pub(crate) async fn take_step(
        &self,
        office: Office,
        step: Step,
        declaration: &pb::ExportDeclaration,
    ) -> Result<pb::DeclarationStatus, Status> {
        self.take_step_once(office, step, declaration, "").await
    }

    async fn take_step_once(
        &self,
        office: Office,
        step: Step,
        declaration: &pb::ExportDeclaration,
        request_id: &str,
    ) -> Result<pb::DeclarationStatus, Status> {
        let mut client = self.client.clone();
        let (declaration, request_id) = (Some(declaration.clone()), request_id.to_owned());

        let response = match step {
            Step::Check => {
                let request = pb::CheckExportDeclarationRequest { declaration };
                client
                    .check_export_declaration(self.request_from(office, request))
                    .await
            }
            Step::Reserve => {
                let request = pb::ReserveExportDeclarationRequest {
                    request_id,
                    declaration,
                    ..Default::default()
                };
                client
                    .reserve_export_declaration(self.request_from(office, request))
                    .await
            }
            Step::Clear => {
                let request = pb::ClearExportDeclarationRequest {
                    request_id,
                    declaration,
                };
                client
                    .clear_export_declaration(self.request_from(office, request))
                    .await
            }
            Step::Cancel => {
                let request = pb::CancelExportReservationRequest {
                    request_id,
                    declaration,
                    ..Default::default()
                };
                client
                    .cancel_export_reservation(self.request_from(office, request))
                    .await
            }
            Step::RecordExit => {
                let request = pb::RecordDeclarationExitRequest {
                    request_id,
                    declaration,
                    date: Some(date(2026, 3, 2)),
                    port: "霍尔果斯".into(),
                };
                client
                    .record_declaration_exit(self.request_from(office, request))
                    .await
            }
        };
        response.map(Response::into_inner)
    }

    async fn list_certificate_states(&self, cases: &[pb::Case]) -> Vec<CertificateState> {
        let mut states = Vec::new();
        for case in cases {
            let request = pb::GetCertificateRequest {
                certificate_id: case.certificate_id.clone(),
                ..Default::default()
            };
            let read = self
                .client
                .clone()
                .get_certificate(self.request_as(EXPORTER, request))
                .await;
            states.push(read.unwrap().get_ref().state());
        }
        states
    }

    async fn reserve_one_car(
        &self,
        office: Office,
        case: &pb::Case,
        number: &str,
    ) -> pb::Reservation {
        self.try_to_reserve_one_car(office, case, number)
            .await
            .unwrap()
    }

    async fn try_to_reserve_one_car(
        &self,
        office: Office,
        case: &pb::Case,
        number: &str,
    ) -> Result<pb::Reservation, Status> {
        let request = pb::ReserveCertificateRequest {
            accept_test: true,
            certificate_id: case.certificate_id.clone(),
            movement: number.into(),
            ..Default::default()
        };
        let reserved = self
            .client
            .clone()
            .reserve_certificate(self.request_from(office, request))
            .await;
        reserved.map(tonic::Response::into_inner)
    }

    async fn clear_one_car(&self, office: Office, case: &pb::Case) {
        let request = pb::ConsumeCertificateRequest {
            accept_test: true,
            certificate_id: case.certificate_id.clone(),
            reservation_id: self
                .reserve_one_car(office, case, NUMBER)
                .await
                .reservation_id,
            ..Default::default()
        };
        self.client
            .clone()
            .consume_certificate(self.request_from(office, request))
            .await
            .unwrap();
    }
}

async fn four_calls_take_a_declaration_abroad_and_each_can_be_repeated(db: Database) {
    use DeclarationState::{Cleared, Exited, Open, Reserved};

    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN, OTHER]).await;
    let declaration = declare(&[OTHER, VIN]);

    let mut step = Some(Step::Check);
    let mut states = Vec::new();
    while let Some(current) = step {
        let sent = if current.compares() {
            declaration.clone()
        } else {
            only_numbers()
        };
        let status = env
            .take_step_once(KHORGOS, current, &sent, "first")
            .await
            .unwrap();
        assert_eq!(
            env.take_step(KHORGOS, current, &sent).await.unwrap(),
            status
        );
        assert_eq!(list_objections(&status), [""; 0]);

        states.push(status.state());
        step = Step::from_method(&status.next_call);
    }

    assert_eq!(states, [Open, Reserved, Cleared, Exited]);
    for case in &cases {
        let exited = env.get_case(&case.case_id).await;
        assert_eq!(exited.state(), pb::CaseState::Exited);
        assert_eq!(exited.version, case.version + 3, "one event for each step");
    }
    let late_repeat = env
        .take_step_once(KHORGOS, Step::Reserve, &declaration, "first")
        .await;
    assert_eq!(late_repeat.unwrap().state(), Exited);
    let cancelled = env.take_step(KHORGOS, Step::Cancel, &only_numbers()).await;
    assert_eq!(
        list_faults(&cancelled.unwrap_err()),
        ["declaration_number ALREADY_CLEARED"]
    );
}

async fn refusal_names_all_faults_and_changes_no_car(db: Database) {
    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN, OTHER]).await;
    let wrong = pb::ExportDeclaration {
        exporter_code: "91440300MA5DA1XX2P".into(),
        destination: "RU".into(),
        commodity_code: "8703000000".into(),
        accept_test: false,
        ..declare(&[VIN, THIRD, VIN])
    };

    let checked = env.take_step(KHORGOS, Step::Check, &wrong).await.unwrap();
    let refused = env
        .take_step(KHORGOS, Step::Reserve, &wrong)
        .await
        .unwrap_err();

    assert_eq!(
        list_faults(&refused),
        [
            "exporter_code EXPORTER_DIFFERS",
            "destination DESTINATION_DIFFERS",
            "commodity_code COMMODITY_CODE_DIFFERS",
            "quantity QUANTITY_DIFFERS",
            "cars[0] TEST_REFUSED",
            "cars[1] NOT_ON_LICENCE",
            "cars[2] VIN_TWICE",
            "cars TEST_REFUSED",
            "cars NOT_DECLARED",
        ]
    );
    assert_eq!(list_objections(&checked).len(), 8);
    assert_eq!(checked.next_call, "");
    assert_eq!(
        env.list_certificate_states(&cases).await,
        [CertificateState::Live; 2]
    );

    let unreserved = env
        .take_step(KHORGOS, Step::Clear, &declare(&[VIN, OTHER]))
        .await;
    assert_eq!(
        list_faults(&unreserved.unwrap_err()),
        ["cars[0] NOT_RESERVED", "cars[1] NOT_RESERVED"]
    );
    let malformed = pb::ExportDeclaration {
        quantity: 0,
        ..declare(&["LSV", OTHER])
    };
    let invalid = env
        .take_step(KHORGOS, Step::Check, &malformed)
        .await
        .unwrap_err();
    assert!(
        invalid
            .message()
            .ends_with("declaration.quantity, declaration.cars[0].vin"),
        "{invalid:?}"
    );
}

async fn one_of_two_racing_offices_gets_the_whole_licence(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.license_cars(LICENCE, &[VIN, OTHER, THIRD]).await;
    let first = declare(&[VIN, OTHER, THIRD]);

    for number in [RIVAL_NUMBER, NUMBER].repeat(3) {
        let second = pb::ExportDeclaration {
            declaration_number: number.into(),
            ..declare(&[THIRD, OTHER, VIN])
        };

        let results = tokio::join!(
            env.take_step(KHORGOS, Step::Reserve, &first),
            env.take_step(ALASHANKOU, Step::Reserve, &second)
        );

        let (winner, declaration, reserved, refused) = match results {
            (Ok(reserved), Err(refused)) => (KHORGOS, &first, reserved, refused),
            (Err(refused), Ok(reserved)) => (ALASHANKOU, &second, reserved, refused),
            results => panic!("{results:?}"),
        };
        let code = if number == NUMBER {
            "RESERVED"
        } else {
            "OTHER_DECLARATION"
        };
        assert!(list_faults(&refused).contains(&format!("cars[2] {code}")));
        assert!(
            reserved
                .cars
                .iter()
                .all(|car| car.state() == DeclarationState::Reserved)
        );
        env.take_step(winner, Step::Cancel, declaration)
            .await
            .unwrap();
    }
}

async fn revocation_after_the_reservation_clears_no_car(db: Database) {
    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN, OTHER]).await;
    let declaration = declare(&[VIN, OTHER]);
    env.take_step_once(KHORGOS, Step::Reserve, &declaration, "r-1")
        .await
        .unwrap();
    let revocation = pb::InvalidateCertificateRequest {
        certificate_id: cases[1].certificate_id.clone(),
        reason: "issued on a forged letter".into(),
        ..Default::default()
    };
    env.client
        .clone()
        .invalidate_certificate(env.request_as(OFFICER, revocation))
        .await
        .unwrap();

    let refused = env.take_step(KHORGOS, Step::Clear, &declaration).await;

    assert_eq!(list_faults(&refused.unwrap_err()), ["cars[1] REVOKED"]);
    assert_eq!(
        env.list_certificate_states(&cases).await,
        [CertificateState::Reserved, CertificateState::Revoked]
    );
    let repeated = env
        .take_step_once(KHORGOS, Step::Reserve, &declaration, "r-1")
        .await
        .unwrap();
    assert_eq!(
        list_objections(&repeated),
        ["REVOKED"],
        "a stored answer says no yes"
    );
    assert_eq!(repeated.next_call, "CancelExportReservation");

    let by_other_office = env
        .take_step(ALASHANKOU, Step::Cancel, &only_numbers())
        .await;
    assert_eq!(
        list_faults(&by_other_office.unwrap_err()),
        ["cars RESERVED"]
    );
    let cancelled = env.take_step(KHORGOS, Step::Cancel, &only_numbers()).await;
    assert_eq!(cancelled.unwrap().skipped_vins, [OTHER]);
    assert_eq!(
        env.list_certificate_states(&cases[..1]).await,
        [CertificateState::Live]
    );
}

async fn declaration_that_was_begun_car_by_car_is_finished(db: Database) {
    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN, OTHER, THIRD]).await;
    let declaration = declare(&[VIN, OTHER, THIRD]);
    let mut client = env.client.clone();

    let rival = env
        .reserve_one_car(ALASHANKOU, &cases[2], RIVAL_NUMBER)
        .await;
    assert_eq!(list_codes(&rival.warnings), [""; 0]);
    let beside_rival = env.try_to_reserve_one_car(KHORGOS, &cases[1], NUMBER).await;
    assert_eq!(
        list_faults(&beside_rival.unwrap_err()),
        ["movement OTHER_DECLARATION"]
    );
    let release = pb::ReleaseReservationRequest {
        certificate_id: rival.certificate_id,
        reservation_id: rival.reservation_id,
        ..Default::default()
    };
    client
        .release_reservation(env.request_from(ALASHANKOU, release))
        .await
        .unwrap();

    env.clear_one_car(KHORGOS, &cases[0]).await;
    let exit = pb::RecordExitRequest {
        case_id: cases[0].case_id.clone(),
        date: Some(date(2026, 3, 2)),
        declaration_number: NUMBER.into(),
        ..Default::default()
    };
    let exited = client
        .record_exit(env.request_from(KHORGOS, exit))
        .await
        .unwrap();
    assert_eq!(
        list_codes(&exited.get_ref().warnings),
        ["LICENCE_PARTLY_USED"]
    );

    let early = env.take_step(KHORGOS, Step::RecordExit, &declaration).await;
    assert_eq!(
        list_faults(&early.unwrap_err()),
        ["cars[1] NOT_CLEARED", "cars[2] NOT_CLEARED"]
    );
    for step in [Step::Reserve, Step::Clear] {
        env.take_step(KHORGOS, step, &declaration).await.unwrap();
    }
    let part = env
        .take_step(KHORGOS, Step::RecordExit, &declare(&[VIN, OTHER]))
        .await;
    assert_eq!(list_faults(&part.unwrap_err()), ["cars NOT_DECLARED"]);
    let status = env
        .take_step(KHORGOS, Step::RecordExit, &declaration)
        .await
        .unwrap();
    assert_eq!(
        (status.state(), status.skipped_vins.len()),
        (DeclarationState::Exited, 0)
    );
    assert_eq!(
        list_codes(&status.warnings),
        ["OTHER_EXIT_RECORDED"],
        "the first car has no port"
    );
}

async fn seen_difference_outlives_the_refusal_and_a_declared_vin_does_not_end_it(db: Database) {
    let env = TestEnv::with_database(db).await;
    env.license_cars(LICENCE, &[VIN, OTHER]).await;
    let on_paper = declare(&[VIN, OTHER]);
    let mut with_other_car = on_paper.clone();
    with_other_car.cars[0].seen = Some(pb::SeenOnCar {
        vin: THIRD.into(),
        ..Default::default()
    });

    let refused = env.take_step(KHORGOS, Step::Reserve, &with_other_car).await;
    assert_eq!(
        list_faults(&refused.unwrap_err()),
        ["cars[0] OTHER_CAR", "cars[0] OPEN_DIFFERENCE"]
    );
    let refused = env.take_step(KHORGOS, Step::Reserve, &on_paper).await;
    assert_eq!(
        list_faults(&refused.unwrap_err()),
        ["cars[0] OPEN_DIFFERENCE"]
    );

    with_other_car.cars[0].override_reason = "the plate was replaced by the maker".into();
    let by_own_officer = env
        .take_step(("acme", CUSTOMS), Step::Reserve, &with_other_car)
        .await;
    assert!(
        list_faults(&by_own_officer.unwrap_err()).contains(&"cars[0] OPEN_DIFFERENCE".to_owned())
    );
    let checked = env
        .take_step(KHORGOS, Step::Check, &with_other_car)
        .await
        .unwrap();
    assert!(
        has_reason(&checked, "DIFFERENCE_TO_ACCEPT") && checked.next_call == Step::Reserve.method()
    );
    for _ in 0..2 {
        env.take_step(KHORGOS, Step::Reserve, &with_other_car)
            .await
            .unwrap();
    }
    let cleared = env
        .take_step(KHORGOS, Step::Clear, &on_paper)
        .await
        .unwrap();
    assert!(has_reason(&cleared, "DIFFERENCE_ACCEPTED"), "{cleared:?}");

    with_other_car.cars[0].seen.get_or_insert_default().vin = OTHER.into();
    let third_car = env
        .take_step(("acme", CUSTOMS), Step::Check, &with_other_car)
        .await;
    assert_eq!(list_objections(&third_car.unwrap()), ["OTHER_CAR"]);
}

async fn replaced_or_damaged_qr_text_stops_its_car(db: Database) {
    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN, OTHER]).await;
    let replaced = env.get_certificate(&cases[0].certificate_id).await.qr_text;
    let successor = amend_certificate(&env, &cases[0].certificate_id, 30)
        .await
        .qr_text;
    let other = env.get_certificate(&cases[1].certificate_id).await.qr_text;
    let declare_texts = |texts: [&str; 2]| {
        let mut declaration = declare(&[VIN, OTHER]);
        for (car, text) in declaration.cars.iter_mut().zip(texts) {
            car.car = Some(Car::QrText(text.into()));
        }
        declaration
    };

    let wrong = declare_texts([&replaced, &other[..other.len() - 9]]);
    let refused = env.take_step(KHORGOS, Step::Reserve, &wrong).await;
    let right = declare_texts([&successor, &format!("{other}\r\n")]);
    let reserved = env.take_step(KHORGOS, Step::Reserve, &right).await;

    assert_eq!(
        list_faults(&refused.unwrap_err()),
        [
            "cars[0] SUPERSEDED",
            "cars[1] NOT_GENUINE",
            "cars NOT_DECLARED"
        ]
    );
    assert_eq!(reserved.unwrap().cars[1].vin, OTHER);
}

async fn theft_suspends_the_cars_and_an_outage_is_no_refusal(db: Database) {
    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN, OTHER]).await;
    let declaration = declare(&[VIN, OTHER]);
    env.take_step(KHORGOS, Step::Reserve, &declaration)
        .await
        .unwrap();

    env.mock_peers.registry.fail_next(100, Code::Unavailable);
    let unjudged = env.take_step(KHORGOS, Step::Clear, &declaration).await;
    assert_eq!(unjudged.unwrap_err().code(), Code::Unavailable);

    // The registry sends no event, so only the call itself can find the theft.
    env.mock_peers
        .lock_script()
        .vehicle
        .as_mut()
        .unwrap()
        .prohibitions = theft_prohibition();
    env.mock_peers.registry.clear();
    let refused = env.take_step(KHORGOS, Step::Clear, &declaration).await;

    assert_eq!(
        list_faults(&refused.unwrap_err()),
        ["cars[0] REVOKED", "cars[1] REVOKED"]
    );
    assert_eq!(
        env.list_certificate_states(&cases).await,
        [CertificateState::Suspended; 2]
    );
}

async fn number_is_blocked_only_by_an_authority_or_the_same_tenant(db: Database) {
    let mut env = TestEnv::with_database(db).await;
    env.tenant = "beta";
    let of_beta = env.license_cars(LICENCE, &[OTHER]).await;
    env.clear_one_car(("beta", CUSTOMS), &of_beta[0]).await;
    env.tenant = "acme";
    let of_acme = env.license_cars(LICENCE, &[VIN]).await;
    env.license_cars("26-AB-100002", &[THIRD]).await;
    let second_licence = pb::ExportDeclaration {
        licence_number: "26-AB-100002".into(),
        ..declare(&[THIRD])
    };

    let checked = env
        .take_step(KHORGOS, Step::Check, &declare(&[VIN]))
        .await
        .unwrap();
    assert_eq!(checked.next_call, "ReserveExportDeclaration", "{checked:?}");
    let by_stranger = env
        .take_step(("beta", CUSTOMS), Step::Check, &second_licence)
        .await
        .unwrap();
    assert_eq!(
        (list_objections(&by_stranger), by_stranger.cars.len()),
        (vec!["LICENCE_UNKNOWN"], 0)
    );

    env.clear_one_car(KHORGOS, &of_acme[0]).await;
    let retyped = pb::ExportDeclaration {
        declaration_number: "９４０２ 2026-0000 0000 01".into(),
        licence_number: "２６－AB－100002".into(),
        ..second_licence
    };
    let refused = env.take_step(KHORGOS, Step::Reserve, &retyped).await;
    assert_eq!(
        list_faults(&refused.unwrap_err()),
        ["declaration_number NUMBER_USED"]
    );

    let unknown_number = pb::ExportDeclaration {
        declaration_number: RIVAL_NUMBER.into(),
        ..only_numbers()
    };
    let ambiguous = env.take_step(KHORGOS, Step::Cancel, &unknown_number).await;
    assert_eq!(
        list_faults(&ambiguous.unwrap_err()),
        ["licence_number LICENCE_AMBIGUOUS"]
    );
    let exited = env
        .take_step(KHORGOS, Step::RecordExit, &only_numbers())
        .await;
    assert_eq!(exited.unwrap().cars[0].vin, VIN);
}

async fn authority_does_not_take_the_exporters_own_use_for_its_clearance(db: Database) {
    let env = TestEnv::with_database(db).await;
    let cases = env.license_cars(LICENCE, &[VIN]).await;
    let declaration = declare(&[VIN]);
    env.clear_one_car(("acme", CUSTOMS), &cases[0]).await;

    let refused = env.take_step(KHORGOS, Step::Clear, &declaration).await;
    let exit = env.take_step(KHORGOS, Step::RecordExit, &declaration).await;

    assert_eq!(
        list_faults(&refused.unwrap_err()),
        ["cars[0] CLEARED_BY_EXPORTER"]
    );
    assert_eq!(exit.unwrap().skipped_vins, [VIN]);
    let undoing = pb::UndoUseRequest {
        certificate_id: cases[0].certificate_id.clone(),
        reason: "customs has not cleared this car".into(),
        ..Default::default()
    };
    env.client
        .clone()
        .undo_use(env.request_from(KHORGOS, undoing))
        .await
        .unwrap();
    for step in [Step::Reserve, Step::Clear] {
        env.take_step(KHORGOS, step, &declaration).await.unwrap();
    }
}
