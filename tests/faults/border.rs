//! Customs at the border: a certificate is reserved and used once, and its car leaves the country.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

use std::time::Duration;

use tongguan::client::with_bearer;
use tongguan::journey::IssuedCertificate;
use tongguan::{Role, Suite};
use tongguan_access::{Grant, Role as Actor};
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_rpc::{Channel, wire};
use tongguan_vocabulary::{Clock, Tenant};
use tonic::{Code, Status};

use crate::ledger::CallLedger;

/// A customs officer whose calls pass through a ledger.
pub(crate) struct CustomsClient {
    clearance: ExportClearanceClient<Channel>,
    officer: String,
    clock: Clock,
    ledger: CallLedger,
}

impl CustomsClient {
    pub(crate) fn new(suite: &Suite, tenant: &Tenant, clock: &Clock, ledger: &CallLedger) -> Self {
        let channel = suite.routes.get(Role::Clearance.services()[0]).unwrap();
        let officer = Grant::new(tenant.clone(), "customs").role(Actor::CustomsOfficer);
        Self {
            clearance: ExportClearanceClient::new(ledger.wrap_channel(channel.clone())),
            officer: suite
                .access
                .mint_token(&officer.lifetime(Duration::from_hours(12))),
            clock: clock.clone(),
            ledger: ledger.clone(),
        }
    }

    /// Records the exit of a car by its certificate; checks that the certificate cannot be reserved again.
    pub(crate) async fn export_car(
        &self,
        car: &str,
        issued: &IssuedCertificate,
    ) -> Result<(), Status> {
        let mut client = self.clearance.clone();
        let reserve = |movement: &str| clearance::ReserveCertificateRequest {
            accept_test: true,
            request_id: format!("{car}-{movement}"),
            certificate_id: issued.certificate_id.clone(),
            movement: invent_declaration_number(car, movement),
            hold: None,
            ..Default::default()
        };

        // Cars of one licence leave under one declaration; here each car has its own licence.
        let reservation = client
            .reserve_certificate(with_bearer(&self.officer, reserve("first")))
            .await?
            .into_inner();
        let consume = clearance::ConsumeCertificateRequest {
            accept_test: true,
            request_id: format!("{car}-consume"),
            certificate_id: issued.certificate_id.clone(),
            reservation_id: reservation.reservation_id,
            override_reason: String::new(),
            ..Default::default()
        };
        let case_id = client
            .consume_certificate(with_bearer(&self.officer, consume))
            .await?
            .into_inner()
            .case_id;

        let second_reservation = client
            .reserve_certificate(with_bearer(&self.officer, reserve("second")))
            .await;
        if second_reservation.err().map(|status| status.code()) != Some(Code::FailedPrecondition) {
            self.ledger
                .record_fault(format!("{car}'s certificate can be used twice"));
        }

        let exit = clearance::RecordExitRequest {
            request_id: format!("{car}-exit"),
            case_id,
            date: Some(wire::date(self.clock.today_in_china().into())),
            declaration_number: invent_declaration_number(car, "first"),
            ..Default::default()
        };
        client
            .record_exit(with_bearer(&self.officer, exit))
            .await
            .map(drop)
    }
}

/// Eighteen digits that differ from car to car, and from movement to movement.
fn invent_declaration_number(car: &str, movement: &str) -> String {
    let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one((car, movement));
    format!("940220260{:09}", hash % 1_000_000_000)
}
