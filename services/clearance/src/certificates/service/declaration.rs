//! Customs checks, reserves and clears a whole export declaration, cancels its reservation, or
//! records its exit.
//!
//! The cars are judged before the transaction, so that no peer is called under a lock. The
//! transaction decides again, from that judgement and the locked records.

mod licence;
mod lines;
mod status;

use std::sync::Arc;

use serde::Serialize;
use time::{Date, Duration};
use tongguan_access::Caller;
use tongguan_border::Reason;
use tongguan_border::declaration::{Fault, Step};
use tongguan_certificate::SeenOnCar;
use tongguan_vocabulary::{Country, Vin};

use super::moves::Mover;
use super::{Certificates, CustomsInput};
use crate::cases::service::callers::RecordId;
use crate::certificates::store::moves::{LicenceChanged, LockedCar};
use crate::domain::cases::exit::VehicleExit;
use crate::domain::cases::judgement::{Approval, StaleJudgement};
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::licences::Batch;
use crate::error::Error;
use licence::JudgedLicence;
use lines::NamedCar;
pub(crate) use status::{DeclarationLine, DeclarationStatus};

/// An export declaration. A cancellation and an exit may leave all but its two numbers empty.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct ExportDeclaration {
    pub(crate) number: String,
    pub(crate) licence_number: String,
    pub(crate) exporter: String,
    pub(crate) destination: Option<Country>,
    pub(crate) commodity_code: String,
    pub(crate) quantity: u32,
    pub(crate) cars: Vec<DeclaredCar>,
    /// The stored hashes of requests have the former name.
    #[serde(rename = "refuses_test")]
    pub(crate) accepts_test: bool,
}

#[derive(Debug, Clone, Serialize)]
pub(crate) struct DeclaredCar {
    pub(crate) name: CarName,
    pub(crate) seen: SeenOnCar,
    pub(crate) override_reason: String,
}

#[derive(Debug, Clone, Serialize)]
pub(crate) enum CarName {
    Vin(Vin),
    QrText(String),
}

/// A step with its own values.
#[derive(Debug, Clone, Serialize)]
pub(crate) enum DeclarationAction {
    Check,
    Reserve {
        duration: Duration,
        customs_office: String,
        consignment: String,
    },
    Clear,
    Cancel {
        reason: String,
    },
    RecordExit {
        date: Date,
        port: String,
    },
}

impl DeclarationAction {
    pub(crate) fn step(&self) -> Step {
        match self {
            Self::Check => Step::Check,
            Self::Reserve { .. } => Step::Reserve,
            Self::Clear => Step::Clear,
            Self::Cancel { .. } => Step::Cancel,
            Self::RecordExit { .. } => Step::RecordExit,
        }
    }
}

pub(crate) struct DeclarationRequest {
    pub(crate) request_id: String,
    pub(crate) declaration: ExportDeclaration,
    pub(crate) action: DeclarationAction,
}

/// One call about a declaration whose licence is found.
struct DeclarationCall<'a> {
    service: &'a Certificates,
    /// Acts within the tenant of the licence.
    caller: &'a Caller,
    request: &'a DeclarationRequest,
    /// The cars of the request, in its order.
    named_cars: Vec<NamedCar>,
}

impl Certificates {
    /// Takes one step of a declaration, and returns the declaration as it stands afterwards.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn take_declaration_step(
        self: &Arc<Self>,
        caller: &Caller,
        request: DeclarationRequest,
    ) -> Result<DeclarationStatus, Error> {
        let (declaration, step) = (&request.declaration, request.action.step());
        if step.compares() {
            self.issuer.ensure_signing_not_blocked()?;
        }
        if matches!(step, Step::Reserve | Step::Clear) {
            self.issuer.knowledge.ensure_not_held().await?;
        }

        let named_cars = self.identify_cars(&declaration.cars).await;
        let batch = match self
            .choose_licence(caller, declaration, &named_cars)
            .await?
        {
            Ok(batch) => batch,
            Err(reason) => return DeclarationStatus::without_licence(&request, reason),
        };

        let record = RecordId::Batch(batch.id);
        self.callers
            .switch_for_reading(caller, step.method(), record)
            .await?;
        let caller = &self.callers.switch_for_change(caller, record).await?;
        let licence = Box::pin(self.judge_licence(caller, batch, &declaration.number)).await?;

        let call = DeclarationCall {
            service: self,
            caller,
            request: &request,
            named_cars,
        };
        Box::pin(call.run(licence)).await
    }
}

impl DeclarationCall<'_> {
    async fn run(mut self, licence: JudgedLicence) -> Result<DeclarationStatus, Error> {
        if self.request.action.step() == Step::Check {
            self.note_seen_cars(&licence).await?;
            return self.decide(&licence);
        }

        let changed = self.change_cars(&licence).await;
        if matches!(&changed, Ok(changed) if !changed.is_first_request) {
            // A late repeat must not end a difference that an officer has found since.
            self.named_cars
                .iter_mut()
                .for_each(NamedCar::forget_what_was_seen);
        }
        self.note_seen_cars(&licence).await?;
        changed?;

        let current = self
            .service
            .read_licence_again(&self.caller.tenant, &licence)
            .await?;
        self.decide(&current)
    }

    /// Stores the comparisons that no reservation or use has stored.
    async fn note_seen_cars(&self, licence: &JudgedLicence) -> Result<(), Error> {
        let witness = self.service.witness_of(self.caller);
        for named in self
            .named_cars
            .iter()
            .filter(|named| !named.seen.is_empty())
        {
            if let Some(car) = named.vin.and_then(|vin| licence.find_car(vin)) {
                self.service
                    .note_seen_car(self.caller, car.issued.id, &named.seen, witness)
                    .await?;
            }
        }
        Ok(())
    }

    async fn change_cars(&self, judged: &JudgedLicence) -> Result<LicenceChanged, Error> {
        let Self {
            service,
            caller,
            request,
            ..
        } = self;
        let step = request.action.step();
        let context = service.callers.change_context(caller);
        let hashed_fields = (&request.declaration, &request.action);
        let idempotency = service.callers.idempotent_request(
            caller,
            step.method(),
            &request.request_id,
            &hashed_fields,
        );

        let mover = service.mover(caller, context.at);
        let change = |batch: &Batch, locked: &mut [LockedCar]| {
            let records = locked
                .iter()
                .map(|car| (car.case().clone(), car.issued().clone()));
            let status =
                self.decide(&judged.with_records(batch.clone(), records, context.at)?)?;
            let lines = status
                .decision
                .list_lines_to_change(step)
                .map_err(|faults| explain_refusal(&status, &faults, judged))?;

            for line in lines.into_iter().map(|index| &status.lines[index]) {
                let id = line.issued.as_ref().map(|issued| issued.id);
                let car = locked.iter_mut().find(|car| Some(car.issued().id) == id);
                let car = car.ok_or(StaleJudgement)?;
                let approval = match judged.find_car(car.case().vin) {
                    Some(judged_car) if step.compares() => judged_car.find_approval()?,
                    _ => None,
                };
                self.move_car(&mover, car, line.row, approval.as_ref())?;
            }
            Ok(())
        };

        service
            .store
            .change_certificates(&idempotency, &context, &judged.batch, &change)
            .await
    }

    fn move_car(
        &self,
        mover: &Mover<'_>,
        car: &mut LockedCar,
        row: Option<usize>,
        approval: Option<&Approval>,
    ) -> Result<(), Error> {
        let number = &self.request.declaration.number;
        let mut input = CustomsInput::default();
        if let Some(named) = row.map(|row| &self.named_cars[row]) {
            input.seen.clone_from(&named.seen);
            input.override_reason.clone_from(&named.override_reason);
        }
        let reservation_id = match &car.issued().state {
            CertificateState::Reserved { reservation } => reservation.id,
            _ => self.service.ids.next(),
        };

        match &self.request.action {
            DeclarationAction::Check => Ok(()),
            DeclarationAction::Reserve {
                duration,
                customs_office,
                consignment,
            } => {
                input.customs_office.clone_from(customs_office);
                input.consignment.clone_from(consignment);
                let reservation = mover.new_reservation(reservation_id, number, *duration);
                car.change(|issued, case| {
                    mover.reserve(issued, case, approval, reservation, &input)
                })
            }
            DeclarationAction::Clear => car.change(|issued, case| {
                mover.consume(issued, case, approval, reservation_id, &input)
            }),
            DeclarationAction::Cancel { reason } => {
                car.change(|issued, case| mover.release(issued, case, reservation_id, reason))
            }
            DeclarationAction::RecordExit { date, port } => {
                let exit = VehicleExit {
                    date: *date,
                    declaration: number.clone(),
                    port: port.clone(),
                };
                car.change(|issued, case| mover.record_exit(Some(issued), case, &exit))
            }
        }
    }
}

/// An outage is not a verdict, so a refusal that has no other cause is reported as the outage.
fn explain_refusal(status: &DeclarationStatus, faults: &[Fault], judged: &JudgedLicence) -> Error {
    let is_only_unchecked = faults
        .iter()
        .all(|fault| fault.reason == Reason::NotChecked);
    match judged.cars.iter().find_map(|car| car.outage.clone()) {
        Some(outage) if is_only_unchecked => outage.into(),
        _ => status.to_refusal(faults),
    }
}
