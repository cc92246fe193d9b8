//! A dishonest exporter tries ordinary calls against the real services, and gets no certificate.

use std::time::Duration;

use tongguan::client::with_bearer;
use tongguan::demo_env::{self, DemoEnv};
use tongguan::dossier::{self, Dossier};
use tongguan::{Role, Settings};
use tongguan_access::{Grant, Role as Actor};
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::CaseState;
use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::clearance::v1::export_trade_client::ExportTradeClient;
use tongguan_api::common::v1::Steering;
use tongguan_api::google::r#type::Date;
use tongguan_api::inspection::v1::ListInspectionsRequest;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::Channel;
use tonic::{Request, Status};
use tonic_types::StatusExt as _;

use crate::dossiers::TempFolder;

/// The tenant of the exporter, whose officers are its own people.
const TENANT: &str = "demo";

fn sample_dossier(number: &str) -> Dossier {
    let samples = dossier::samples();
    let (name, text) = samples
        .iter()
        .find(|(name, _)| name.starts_with(number))
        .unwrap();
    dossier::parse(name, text).unwrap()
}

fn has_reason(case: &clearance::Case, rule: &str) -> bool {
    let reasons = &case.decision.as_ref().unwrap().reasons;
    reasons.iter().any(|reason| reason.rule_id == rule)
}

fn reason_of(refusal: &Status) -> String {
    refusal.get_details_error_info().unwrap().reason
}

struct Installation(DemoEnv);

impl Installation {
    fn channel(&self, role: Role) -> Channel {
        let routes = &self.0.started.suite.routes;
        routes.get(role.services()[0]).unwrap().clone()
    }

    fn clearance(&self) -> ExportClearanceClient<Channel> {
        ExportClearanceClient::new(self.channel(Role::Clearance))
    }

    fn as_exporter<M>(&self, car: &Dossier, message: M) -> Request<M> {
        let grant = Grant::new(TENANT.parse().unwrap(), "exporter")
            .role(Actor::Exporter)
            .organisation(&car.exporter.code);
        with_bearer(&self.0.started.suite.access.mint_token(&grant), message)
    }

    fn as_officer<M>(&self, office: &str, name: &str, message: M) -> Request<M> {
        let grant = Grant::new(office.parse().unwrap(), name)
            .role(Actor::LicenceOfficer)
            .person();
        with_bearer(&self.0.started.suite.access.mint_token(&grant), message)
    }

    /// Takes a car as far as it gets in a tenant.
    async fn run(&self, tenant: &str, car: &Dossier) -> clearance::Case {
        let tenant = tenant.parse().unwrap();
        let journey = demo_env::run_dossier(&self.0.started.suite, &tenant, &self.0.clock, car);
        Box::pin(journey).await.unwrap().case.unwrap()
    }

    /// Submits a case, and waits for its decision.
    async fn submit(&self, car: &Dossier, case_id: &str) -> clearance::Case {
        let request = clearance::BatchSubmitCarsRequest {
            case_ids: vec![case_id.into()],
            ..Default::default()
        };
        let trade = self
            .0
            .started
            .suite
            .routes
            .get("tongguan.clearance.v1.ExportTrade");
        ExportTradeClient::new(trade.unwrap().clone())
            .batch_submit_cars(self.as_exporter(car, request))
            .await
            .unwrap();

        let mut ticks = tokio::time::interval(Duration::from_millis(15));
        loop {
            let request = clearance::GetCaseRequest {
                case_id: case_id.into(),
                ..Default::default()
            };
            let response = self
                .clearance()
                .get_case(self.as_exporter(car, request))
                .await;
            let case = response.unwrap().into_inner();
            if !matches!(case.state(), CaseState::Submitted | CaseState::Gathering) {
                return case;
            }
            ticks.tick().await;
        }
    }

    async fn attach(
        &self,
        car: &Dossier,
        case_id: &str,
        document: clearance::Document,
        replaces: String,
    ) {
        let request = clearance::AttachDocumentRequest {
            case_id: case_id.into(),
            document: Some(document),
            replaces,
            ..Default::default()
        };
        self.clearance()
            .attach_document(self.as_exporter(car, request))
            .await
            .unwrap();
    }

    /// Opens a new case for a registered car, with the same documents.
    async fn file_again(&self, car: &Dossier) -> clearance::Case {
        let request = clearance::OpenCaseRequest {
            vin: car.vehicle.vin.clone(),
            destination: car.destination.clone(),
            exporter: Some(car.exporter.clone()),
            trip: car.trip.clone(),
            declared_facts: serde_json::from_value(serde_json::json!(car.facts)).ok(),
            ..Default::default()
        };
        let response = self
            .clearance()
            .open_case(self.as_exporter(car, request))
            .await;
        let case_id = response.unwrap().into_inner().case_id;

        for document in &car.documents {
            self.attach(car, &case_id, document.clone(), String::new())
                .await;
        }
        self.submit(car, &case_id).await
    }

    /// Writes a field of the dossier's vehicle into the registry.
    async fn overwrite_registry_field(&self, car: &Dossier, field: &str) {
        let mut client = VehicleRegistryClient::new(self.channel(Role::Registry));
        let request = registry::GetVehicleRequest {
            vin: car.vehicle.vin.clone(),
            ..Default::default()
        };
        let stored = client.get_vehicle(self.as_exporter(car, request)).await;

        let mut request = registry::UpdateVehicleRequest {
            vehicle: Some(car.vehicle.clone()),
            etag: stored.unwrap().into_inner().etag,
            ..Default::default()
        };
        request
            .update_mask
            .get_or_insert_default()
            .paths
            .push(field.into());
        client
            .update_vehicle(self.as_exporter(car, request))
            .await
            .unwrap();
    }

    async fn override_by(
        &self,
        office: &str,
        case_id: &str,
        outcome: Outcome,
    ) -> Result<clearance::Case, Status> {
        let mut case = clearance::Case::default();
        for name in ["li", "chen"] {
            let request = clearance::OverrideDecisionRequest {
                case_id: case_id.into(),
                outcome: outcome.into(),
                reason: "we compared the papers with the originals".into(),
                ..Default::default()
            };
            let request = self.as_officer(office, name, request);
            case = self
                .clearance()
                .override_decision(request)
                .await?
                .into_inner();
        }
        Ok(case)
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn dishonest_exporter_gets_no_certificate() {
    let folder = TempFolder::fresh();
    let cars = ["01", "16", "18", "27", "28", "36"].map(sample_dossier);
    let env = DemoEnv::set_up(Settings::in_folder(&folder.0), &cars).await;
    let installation = Installation(env.unwrap());
    let [sedan, young, forged, stolen, taxi, left_hand_drive] = cars;

    Box::pin(assert_authority_refusal_survives_resubmission(
        &installation,
        &forged,
        &sedan,
    ))
    .await;
    assert_agent_cannot_browse_inspections(&installation, &sedan).await;
    Box::pin(assert_stolen_car_cannot_be_laundered(&installation, stolen)).await;
    Box::pin(assert_edited_facts_need_confirmation(
        &installation,
        young,
        taxi,
        left_hand_drive,
    ))
    .await;

    installation.0.stop().await;
    folder.remove();
}

async fn assert_authority_refusal_survives_resubmission(
    installation: &Installation,
    forged: &Dossier,
    revoked: &Dossier,
) {
    let case_id = installation.run(TENANT, forged).await.case_id;
    installation
        .override_by("commerce", &case_id, Outcome::Refused)
        .await
        .unwrap();
    let case = installation.submit(forged, &case_id).await;
    assert_eq!(case.state(), CaseState::Refused);
    assert!(has_reason(&case, "HOLD-REFUSED-BY-AUTHORITY"));

    let request = clearance::InvalidateCertificateRequest {
        certificate_id: installation.run(TENANT, revoked).await.certificate_id,
        reason: "issued on forged papers".into(),
        ..Default::default()
    };
    let request = installation.as_officer("commerce", "li", request);
    installation
        .clearance()
        .invalidate_certificate(request)
        .await
        .unwrap();
    for case in [
        installation.file_again(revoked).await,
        installation.run("shell", revoked).await,
    ] {
        assert_eq!(case.state(), CaseState::Refused);
        assert!(has_reason(&case, "HOLD-REVOKED-BY-AUTHORITY"));
    }
}

async fn assert_stolen_car_cannot_be_laundered(installation: &Installation, mut car: Dossier) {
    let case_id = installation.run(TENANT, &car).await.case_id;
    let by_own_people = installation
        .override_by(TENANT, &case_id, Outcome::Ready)
        .await;
    assert_eq!(reason_of(&by_own_people.unwrap_err()), "RULE_PROHIBITS");

    car.status_letters = vec!["A".into()];
    let case = installation.run("shell", &car).await;
    assert_eq!(case.state(), CaseState::NeedsInformation);
    assert!(has_reason(&case, "HOLD-STOLEN-ELSEWHERE"));

    let by_own_people = installation
        .override_by("shell", &case.case_id, Outcome::Ready)
        .await;
    assert_eq!(reason_of(&by_own_people.unwrap_err()), "AUTHORITY_REQUIRED");
}

async fn assert_edited_facts_need_confirmation(
    installation: &Installation,
    young: Dossier,
    taxi: Dossier,
    left_hand_drive: Dossier,
) {
    type Retyping = fn(&mut registry::VehicleDetails);
    let backdate: Retyping = |vehicle| {
        vehicle.first_registered = Some(Date {
            year: 2025,
            month: 8,
            day: 29,
        });
    };
    let make_private: Retyping = |vehicle| vehicle.use_nature = "A".into();
    let move_wheel: Retyping = |vehicle| vehicle.set_steering(Steering::Right);

    for (mut car, field, retyping, old_value) in [
        (young, "first_registered", backdate, "2025-09-03"),
        (taxi, "use_nature", make_private, "taxi"),
        (left_hand_drive, "steering", move_wheel, "LHD"),
    ] {
        let case = installation.run(TENANT, &car).await;
        retyping(&mut car.vehicle);
        installation.overwrite_registry_field(&car, field).await;
        for mut document in case.documents {
            if let Some(statements) = &mut document.statements
                && statements.first_registered.is_some()
            {
                statements.first_registered = car.vehicle.first_registered;
                let replaces = std::mem::take(&mut document.document_id);
                installation
                    .attach(&car, &case.case_id, document, replaces)
                    .await;
            }
        }

        let case = installation.submit(&car, &case.case_id).await;
        let without_document = installation
            .override_by(TENANT, &case.case_id, Outcome::Ready)
            .await;

        assert_eq!(case.state(), CaseState::NeedsInformation, "{field}");
        assert!(has_reason(&case, "CORRECTION-UNCONFIRMED"), "{field}");
        let fact = format!("vehicle.{field}");
        let correction = case
            .corrections
            .iter()
            .find(|correction| correction.fact == fact);
        assert_eq!(correction.unwrap().before, old_value);
        assert_eq!(
            reason_of(&without_document.unwrap_err()),
            "NEW_DOCUMENT_REQUIRED"
        );
    }
}

/// An agent reads the inspection of an exporter's car only if it knows the VIN.
async fn assert_agent_cannot_browse_inspections(installation: &Installation, car: &Dossier) {
    let grant = Grant::new(TENANT.parse().unwrap(), "agent")
        .role(Actor::MarketplaceAgent)
        .organisation("91310000MA1FL0CD2Y");
    let token = installation.0.started.suite.access.mint_token(&grant);
    let count_inspections = async |vin: &str| {
        let request = ListInspectionsRequest {
            vin: vin.to_owned(),
            ..Default::default()
        };
        let mut client = InspectionIntakeClient::new(installation.channel(Role::Inspection));
        let response = client.list_inspections(with_bearer(&token, request)).await;
        response.unwrap().into_inner().inspections.len()
    };

    assert_eq!(count_inspections("").await, 0);
    assert_eq!(count_inspections(&car.vehicle.vin).await, 1);
}
