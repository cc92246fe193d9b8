//! A sandbox moves its clock past every relevant deadline, in all services at once, without effect on other tenants.

use std::time::Duration;

use time::{Date, OffsetDateTime};
use tokio::sync::mpsc;
use tongguan::client::with_bearer;
use tongguan::demo_env::{self, DemoEnv};
use tongguan::dossier::{self, Dossier};
use tongguan::journey::{Outcome, state_name};
use tongguan::{Settings, authority};
use tongguan_access::{Grant, Role};
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::certificate::State;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::clearance::v1::export_trade_client::ExportTradeClient;
use tongguan_api::clearance::v1::{CaseState, Verdict};
use tongguan_api::gateway::v1 as gateway;
use tongguan_api::gateway::v1::sandbox_client::SandboxClient;
use tongguan_rpc::{Channel, wire};
use tongguan_vocabulary::{CHINA_OFFSET, Tenant};
use tonic::Request;

use crate::dossiers::{TempFolder, sample_dossiers};

/// A car in its own sandbox, taken as far as the sample dossier goes.
struct Sandbox {
    folder: TempFolder,
    env: DemoEnv,
    tenant: Tenant,
    dossier: Dossier,
    case_id: String,
}

impl Sandbox {
    /// Runs the sample dossier whose name begins with `name`; the outcome must be the one that the sample expects.
    async fn with_sample(name: &str) -> Self {
        let folder = TempFolder::fresh();
        let mut dossiers = sample_dossiers();
        dossiers.retain(|dossier| dossier.name.starts_with(name));
        // Boxed, because the future holds a whole suite.
        let env = Box::pin(DemoEnv::set_up(Settings::in_folder(&folder.0), &dossiers));
        let mut sandbox = Self {
            folder,
            env: env.await.unwrap(),
            tenant: "sandbox-one".parse().unwrap(),
            dossier: dossiers.remove(0),
            case_id: String::new(),
        };

        let outcome = sandbox.run_dossier(&sandbox.tenant).await;
        sandbox.case_id = outcome.case.unwrap().case_id;
        sandbox
    }

    async fn run_dossier(&self, tenant: &Tenant) -> Outcome {
        let outcome = demo_env::run_dossier(
            &self.env.started.suite,
            tenant,
            &self.env.clock,
            &self.dossier,
        );
        let outcome = Box::pin(outcome).await.unwrap();
        assert_eq!(
            outcome.state,
            self.dossier.expect.as_ref().unwrap().state,
            "{}",
            self.dossier.name
        );
        outcome
    }

    fn channel(&self, service: &str) -> Channel {
        let routes = &self.env.started.suite.routes;
        routes.get(service).unwrap().clone()
    }

    fn clearance(&self) -> ExportClearanceClient<Channel> {
        ExportClearanceClient::new(self.channel("tongguan.clearance.v1.ExportClearance"))
    }

    /// Makes a request of a user with this role, with a timeout of one minute.
    fn request_as<M>(&self, role: Role, message: M) -> Request<M> {
        let grant = Grant::new(self.tenant.clone(), role.as_str())
            .role(role)
            .organisation(&self.dossier.exporter.code)
            .person();
        let token = self.env.started.suite.access.mint_token(&grant);
        let mut request = with_bearer(&token, message);
        request.set_timeout(Duration::from_mins(1));
        request
    }

    /// Sets the sandbox's clock to noon in China on this day.
    async fn set_day(&self, day: Date) {
        let noon = day.with_hms(4, 0, 0).unwrap().assume_utc();
        let request = gateway::SetClockRequest {
            time: Some(wire::timestamp(noon)),
            ..Default::default()
        };
        SandboxClient::new(self.channel("tongguan.gateway.v1.Sandbox"))
            .set_clock(self.request_as(Role::Exporter, request))
            .await
            .unwrap();
    }

    async fn case(&self) -> clearance::Case {
        let request = clearance::GetCaseRequest {
            case_id: self.case_id.clone(),
            ..Default::default()
        };
        let mut client = self.clearance();
        client
            .get_case(self.request_as(Role::Exporter, request))
            .await
            .unwrap()
            .into_inner()
    }

    async fn certificate(&self, id: &str) -> clearance::Certificate {
        let request = clearance::GetCertificateRequest {
            certificate_id: id.to_owned(),
            ..Default::default()
        };
        let mut client = self.clearance();
        client
            .get_certificate(self.request_as(Role::Exporter, request))
            .await
            .unwrap()
            .into_inner()
    }

    /// Returns the verdict that anyone gets who scans the certificate.
    async fn verdict_of(&self, certificate: &clearance::Certificate) -> Verdict {
        use clearance::verify_certificate_request::Presented;
        let request = clearance::VerifyCertificateRequest {
            presented: Some(Presented::QrText(certificate.qr_text.clone())),
            ..Default::default()
        };
        let mut client = self.clearance();
        let verified = client.verify_certificate(Request::new(request)).await;
        verified.unwrap().into_inner().verdict()
    }

    /// Returns the case's next event of this kind after the version `seen`.
    async fn wait_for_event(&self, kind: &str, seen: u64) -> clearance::CaseEvent {
        let request = clearance::WatchCasesRequest {
            case_id: self.case_id.clone(),
            ..Default::default()
        };
        let mut client = self.clearance();
        let mut events = client
            .watch_cases(self.request_as(Role::Exporter, request))
            .await
            .unwrap()
            .into_inner();

        loop {
            let event = events.message().await.unwrap().unwrap();
            if event.version > seen && event.kind == kind {
                return event;
            }
        }
    }

    /// Submits a case that still needs the maker's letter today; a day later the same case is ready.
    async fn ready_a_day_later() -> Self {
        let sandbox = Self::with_sample("16-").await;
        let waiting_case = sandbox.case().await;
        assert_eq!(waiting_case.state(), CaseState::NeedsInformation);

        sandbox
            .set_day(sandbox.env.clock.today_in_china().next_day().unwrap())
            .await;
        let request = clearance::BatchSubmitCarsRequest {
            case_ids: vec![sandbox.case_id.clone()],
            ..Default::default()
        };
        ExportTradeClient::new(sandbox.channel("tongguan.clearance.v1.ExportTrade"))
            .batch_submit_cars(sandbox.request_as(Role::Exporter, request))
            .await
            .unwrap();
        sandbox
            .wait_for_event("DECIDED_READY", waiting_case.version)
            .await;
        sandbox
    }

    /// Lets the car leave at customs today; returns the last day for its deregistration.
    async fn export_car(&self) -> Date {
        let certificate_id = self.case().await.certificate_id;
        let mut client = self.clearance();
        let reserve = clearance::ReserveCertificateRequest {
            certificate_id: certificate_id.clone(),
            movement: "310120260000000001".to_owned(),
            ..Default::default()
        };
        let reservation = client
            .reserve_certificate(self.request_as(Role::CustomsOfficer, reserve))
            .await
            .unwrap()
            .into_inner();

        let consume = clearance::ConsumeCertificateRequest {
            certificate_id,
            reservation_id: reservation.reservation_id,
            ..Default::default()
        };
        client
            .consume_certificate(self.request_as(Role::CustomsOfficer, consume))
            .await
            .unwrap();

        let exit = clearance::RecordExitRequest {
            case_id: self.case_id.clone(),
            date: Some(wire::date(self.env.clock.today_in_china().into())),
            declaration_number: "310120260000000001".to_owned(),
            ..Default::default()
        };
        let case = client
            .record_exit(self.request_as(Role::CustomsOfficer, exit))
            .await
            .unwrap()
            .into_inner();
        day(case.deregister_by)
    }

    async fn stop(self) {
        self.env.stop().await;
        self.folder.remove();
    }
}

fn day(date: Option<tongguan_api::google::r#type::Date>) -> Date {
    wire::partial_date(&date.unwrap()).unwrap().exact().unwrap()
}

/// Returns the last day in China on which something that ends at `end` is valid.
fn last_day(end: Option<pbjson_types::Timestamp>) -> Date {
    let end: OffsetDateTime = wire::instant(&end.unwrap()).unwrap();
    (end.to_offset(CHINA_OFFSET) - Duration::from_secs(1)).date()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sandbox_test_vin_puts_its_case_into_the_state_spelled_in_the_vin() {
    let mut sandbox = Sandbox::with_sample("01-").await;
    let mut client = SandboxClient::new(sandbox.channel("tongguan.gateway.v1.Sandbox"));
    let list = sandbox.request_as(Role::Exporter, gateway::ListMagicVinsRequest {});
    let list = client.list_magic_vins(list).await.unwrap().into_inner();

    let mut tested_states = Vec::new();
    for magic in list.vins {
        let Some(state) = magic.forces.strip_prefix("CASE_") else {
            continue;
        };
        // A case that is ready continues until it is certified, like any other.
        let end = if state == "READY" { "CERTIFIED" } else { state };
        sandbox.dossier = sample_with_vin(&sandbox.dossier.name, &magic.vin, end);
        // Each car has its own sandbox, because all these cars have the same engine number.
        let tenant = format!("sandbox-{}", tested_states.len());
        sandbox.run_dossier(&tenant.parse().unwrap()).await;
        tested_states.push(state.to_owned());
    }

    assert_eq!(
        tested_states,
        ["PARKED", "NEEDS_INFORMATION", "READY", "REFUSED"]
    );
    sandbox.stop().await;
}

/// Returns the sample with another VIN and another expected state.
fn sample_with_vin(name: &str, vin: &str, end: &str) -> Dossier {
    let (_, text) = dossier::samples()
        .into_iter()
        .find(|(file, _)| name.starts_with(file.trim_end_matches(".json")))
        .unwrap();
    let old = dossier::parse(name, text).unwrap();
    let text = text.replace(&old.vehicle.vin, vin);
    let mut new = dossier::parse(name, &text).unwrap();
    new.name = format!("{}-{end}", old.name);
    end.clone_into(&mut new.expect.as_mut().unwrap().state);
    new
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn resetting_the_sandbox_clock_reschedules_the_retry_of_a_paused_case_to_today() {
    let mut sandbox = Sandbox::with_sample("01-").await;
    sandbox.tenant = "sandbox-parked".parse().unwrap();
    sandbox.dossier = sample_with_vin(&sandbox.dossier.name, "000SANDB6R0000014", "PARKED");
    let outcome = sandbox.run_dossier(&sandbox.tenant).await;
    sandbox.case_id = outcome.case.unwrap().case_id;
    let parked = sandbox.case().await;

    let today = sandbox.env.clock.today_in_china();
    let far = today + time::Duration::days(90);
    sandbox.set_day(far).await;
    sandbox.wait_for_event("PARKED", parked.version).await;
    let parked = sandbox.case().await;
    assert!(last_day(parked.retry_time) >= far);

    let mut clock = SandboxClient::new(sandbox.channel("tongguan.gateway.v1.Sandbox"));
    clock
        .reset(sandbox.request_as(Role::Exporter, gateway::ResetRequest::default()))
        .await
        .unwrap();

    sandbox.wait_for_event("PARKED", parked.version).await;
    assert_eq!(last_day(sandbox.case().await.retry_time), today);
    sandbox.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn manufacturers_letter_is_not_needed_more_than_180_days_after_registration() {
    let sandbox = Sandbox::ready_a_day_later().await;
    assert_eq!(state_name(sandbox.case().await.state()), "READY");
    sandbox.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn simulated_authority_grants_an_export_licence_for_a_submitted_batch_of_cars() {
    let sandbox = Sandbox::ready_a_day_later().await;
    let mut client = sandbox.clearance();
    let form = clearance::FormLicenceBatchesRequest {
        case_ids: vec![sandbox.case_id.clone()],
        ..Default::default()
    };
    let mut trade = ExportTradeClient::new(sandbox.channel("tongguan.clearance.v1.ExportTrade"));
    let formed = trade.form_licence_batches(sandbox.request_as(Role::Exporter, form));
    let batch_id = formed
        .await
        .unwrap()
        .into_inner()
        .batches
        .remove(0)
        .batch_id;
    let submit = clearance::SubmitLicenceBatchRequest {
        batch_id: batch_id.clone(),
        ..Default::default()
    };
    client
        .submit_licence_batch(sandbox.request_as(Role::Exporter, submit))
        .await
        .unwrap();

    let grant = Grant::new(sandbox.tenant.clone(), "authority").role(Role::LicenceOfficer);
    let token = || sandbox.env.started.suite.access.mint_token(&grant);
    let (sender, mut lines) = mpsc::unbounded_channel();
    let print = |line: &str| sender.send(line.to_owned()).unwrap();
    let clearance = sandbox.channel("tongguan.clearance.v1.ExportClearance");
    let certified = async {
        sandbox.wait_for_event("CERTIFIED", 0).await;
        lines.recv().await.unwrap()
    };
    let line = tokio::select! {
        refused = authority::serve(clearance, token, print) => Err(refused),
        line = certified => Ok(line),
    };

    let get = clearance::GetLicenceBatchRequest { batch_id };
    let batch = client.get_licence_batch(sandbox.request_as(Role::Exporter, get));
    let batch = batch.await.unwrap().into_inner();
    assert!(batch.simulated && batch.licence_number.starts_with("SIMULATED-"));
    assert!(line.unwrap().starts_with(&batch.licence_number));
    sandbox.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificate_expires_after_its_last_day_only_in_its_own_sandbox() {
    let mut sandbox = Sandbox::with_sample("01-").await;
    let other_tenant: Tenant = "sandbox-two".parse().unwrap();
    let other = sandbox.run_dossier(&other_tenant).await.case.unwrap();
    let case = sandbox.case().await;
    let batch = clearance::GetLicenceBatchRequest {
        batch_id: case.batch_id.clone(),
    };
    let mut client = sandbox.clearance();
    let batch = client.get_licence_batch(sandbox.request_as(Role::Exporter, batch));
    let licensed_until = day(batch.await.unwrap().into_inner().licence_valid_until);

    // This car's inspection report ends before the licence, so the certificate ends with the report.
    let end = case.certificate_end.unwrap();
    assert_eq!(
        end.limit(),
        clearance::certificate_end::Limit::InspectionReport
    );
    let last = day(end.last_day);
    assert!(last < licensed_until, "{last}");

    sandbox.set_day(last).await;
    let certificate = sandbox.certificate(&case.certificate_id).await;
    assert_eq!(certificate.state(), State::Live, "good on its last day");
    assert_eq!(sandbox.verdict_of(&certificate).await, Verdict::Valid);

    sandbox.set_day(last.next_day().unwrap()).await;
    let certificate = sandbox.certificate(&case.certificate_id).await;
    assert_eq!(certificate.state(), State::Expired);
    assert_eq!(sandbox.verdict_of(&certificate).await, Verdict::Expired);
    sandbox.wait_for_event("EXPIRED", case.version).await;
    assert_eq!(sandbox.case().await.state(), CaseState::Expired);

    let reset = gateway::ResetRequest::default();
    let mut clock = SandboxClient::new(sandbox.channel("tongguan.gateway.v1.Sandbox"));
    let reset = clock.reset(sandbox.request_as(Role::Exporter, reset)).await;
    reset.unwrap();
    let after = sandbox.case().await.state();
    assert_eq!(after, CaseState::Expired, "a reset undoes nothing");

    sandbox.tenant = other_tenant;
    sandbox.case_id = other.case_id;
    let untouched = sandbox.case().await;
    assert_eq!(untouched.state(), CaseState::Certified, "its own time");
    sandbox.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn certificate_with_shortened_validity_expires_on_its_new_last_day() {
    let sandbox = Sandbox::with_sample("01-").await;
    let today = sandbox.env.clock.today_in_china();
    let last = today + time::Duration::days(10);
    let shorten = clearance::AmendCertificateRequest {
        certificate_id: sandbox.case().await.certificate_id,
        reason: "the buyer must have it by then".to_owned(),
        valid_until: Some(wire::date(last.into())),
        ..Default::default()
    };
    let mut client = sandbox.clearance();
    let shortened = client
        .amend_certificate(sandbox.request_as(Role::LicenceOfficer, shorten))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(last_day(shortened.expire_time), last);

    let version = sandbox.case().await.version;
    sandbox.set_day(last.next_day().unwrap()).await;
    let event = sandbox.wait_for_event("EXPIRED", version).await;
    assert_eq!(event.certificate_id, shortened.certificate_id);
    sandbox.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_exporter_is_reminded_before_the_deregistration_is_due() {
    let sandbox = Sandbox::with_sample("01-").await;
    let deadline = sandbox.export_car().await;
    let version = sandbox.case().await.version;

    sandbox.set_day(deadline - time::Duration::days(14)).await;
    let reminder = sandbox.wait_for_event("DEREGISTRATION_DUE", version).await;
    assert!(
        reminder.reason.starts_with("14 days"),
        "{}",
        reminder.reason
    );
    assert_eq!(reminder.state(), CaseState::Exited);
    sandbox.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn missed_deregistration_raises_an_event_and_counts_against_the_exporter() {
    let sandbox = Sandbox::with_sample("01-").await;
    let deadline = sandbox.export_car().await;
    let version = sandbox.case().await.version;

    sandbox.set_day(deadline + time::Duration::days(2)).await;
    sandbox
        .wait_for_event("DEREGISTRATION_OVERDUE", version)
        .await;

    let open = clearance::ListOpenMovementsRequest::default();
    let mut client = sandbox.clearance();
    let open = client.list_open_movements(sandbox.request_as(Role::Exporter, open));
    let open = open.await.unwrap().into_inner();
    assert_eq!(open.movements[0].days_left, -2);
    assert_eq!(open.scores[0].overdue, 1);
    sandbox.stop().await;
}
