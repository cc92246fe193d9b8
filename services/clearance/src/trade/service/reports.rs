//! Forms licence batches, and takes the exporter's own reports of licence, exit and deregistration.
//!
//! A report runs the use case that an officer's record would, so the same checks stop it. The case notes that no authority
//! recorded the step, and the certificate's sources say so.

use std::collections::{BTreeMap, BTreeSet};

use time::{Date, Duration};
use tongguan_access::Caller;
use tongguan_vocabulary::{Country, FieldFault, day_in_china};
use uuid::Uuid;

use super::{Car, CarResult, Trade};
use crate::cases::service::rights::ensure_exporter_of_record;
use crate::certificates::error::CertificateError;
use crate::certificates::service::CustomsInput;
use crate::certificates::service::exits::check_event_date;
use crate::certificates::service::requests::{ConsumeRequest, ExitRequest, ReserveRequest};
use crate::domain::cases::case::PermissionObstacle;
use crate::domain::cases::exit::VehicleExit;
use crate::domain::cases::{Case, DocumentKind, Event, State};
use crate::domain::certificates::certificate::{CertificateRefusal, CertificateState};
use crate::domain::licences::{Batch, MAX_VEHICLES};
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::service::requests::{LicenceInput, NewBatch, RecordLicenceRequest};

/// How long a certificate stays reserved if a report is interrupted before the certificate is used.
const RESERVATION_TIME: Duration = Duration::minutes(5);

/// New batches, and the result for each car.
pub(crate) struct CreatedBatches {
    pub(crate) batches: Vec<Batch>,
    pub(crate) results: Vec<CarResult>,
}

/// A licence as its exporter reports it.
pub(crate) struct LicenceReport {
    pub(crate) request_id: String,
    pub(crate) batch_id: Uuid,
    /// An empty issuer means the company's commerce authority, and a quantity of 0 that of the batch.
    pub(crate) record: LicenceInput,
    pub(crate) override_reason: String,
}

/// The deregistration of several cars, as their exporter reports it.
pub(crate) struct DeregistrationReport {
    pub(crate) case_ids: Vec<Uuid>,
    pub(crate) date: Date,
    pub(crate) document: String,
}

/// Cars may share a licence only if they agree in these values.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct LicenceGroupKey {
    contract: Option<Uuid>,
    destination: Country,
    commodity_code: String,
}

impl Trade {
    /// Groups READY cars by contract, destination and commodity code, and creates as few licence batches as the rules allow.
    pub(crate) async fn group_cars_into_batches(
        &self,
        caller: &Caller,
        request_id: &str,
        ids: Vec<Uuid>,
    ) -> Result<CreatedBatches, Error> {
        let cars = self.read_requested_cars(caller, &ids).await?;

        // The results of the call are stored only at its end. After a crash, its repetition must
        // find each batch that was stored.
        let current_batch_ids: BTreeSet<Uuid> = ids
            .iter()
            .filter_map(|&id| cars.get_as_exporter(id).ok()?.case.batch)
            .collect();
        let mut batches = Vec::new();
        for id in current_batch_ids {
            let earlier = self.licences.find_formed_batch(caller, request_id, id);
            batches.extend(earlier.await?);
        }
        let is_in_earlier_batch =
            |car: &Car| batches.iter().any(|batch| car.case.batch == Some(batch.id));

        let mut problems: BTreeMap<Uuid, Error> = BTreeMap::new();
        let mut groups: BTreeMap<LicenceGroupKey, Vec<&Case>> = BTreeMap::new();
        for &id in &ids {
            if cars.get_as_exporter(id).is_ok_and(is_in_earlier_batch) {
                continue;
            }
            match cars.get_as_exporter(id).and_then(ensure_can_join_batch) {
                Ok(car) => {
                    let key = LicenceGroupKey {
                        contract: car.trade.terms.contract,
                        destination: car.case.destination,
                        commodity_code: car.case.trip.commodity_code.clone(),
                    };
                    groups.entry(key).or_default().push(&car.case);
                }
                Err(error) => {
                    problems.insert(id, error);
                }
            }
        }

        for (key, cases) in &groups {
            for members in split_into_batches(cases) {
                let request = NewBatch {
                    commodity_code: key.commodity_code.clone(),
                    destination: key.destination,
                    cases: members.clone(),
                };
                match self
                    .licences
                    .create_batch(caller, request_id, request)
                    .await
                {
                    Ok(batch) => batches.push(batch),
                    Err(ref error)
                        if let Some(LicenceError::BatchRule { problems: broken }) =
                            error.downcast_ref() =>
                    {
                        for id in members {
                            let error = Error::from(LicenceError::BatchRule {
                                problems: broken.clone(),
                            });
                            problems.insert(id, error);
                        }
                    }
                    Err(error) => return Err(error),
                }
            }
        }

        let results = ids
            .into_iter()
            .map(|id| cars.build_result(id, problems.remove(&id).map_or(Ok(()), Err)))
            .collect();
        Ok(CreatedBatches { batches, results })
    }

    /// Fails if an authority works for the tenant, because then only its officers may record `step`.
    pub(super) fn ensure_reports_own_steps(
        &self,
        caller: &Caller,
        step: &str,
    ) -> Result<(), Error> {
        if self.reports_own_steps(&caller.tenant) {
            return Ok(());
        }
        let matter = format!("recording the {step}");
        Err(PermissionObstacle::AuthorityRequired { matter }.into())
    }

    /// Records a licence on the exporter's word. A batch that is still open is submitted with it.
    pub(crate) async fn report_licence(
        &self,
        caller: &Caller,
        report: LicenceReport,
    ) -> Result<Batch, Error> {
        let LicenceReport {
            request_id,
            batch_id,
            mut record,
            override_reason,
        } = report;

        self.ensure_reports_own_steps(caller, "licence")?;
        let batch = self.licences.get_batch(caller, batch_id).await?;
        ensure_exporter_of_record(caller, &batch.exporter)?;

        if record.quantity == 0 {
            record.quantity = batch.declared_quantity;
        }
        if record.issuer.is_empty() {
            let company = self
                .store
                .find_company(&caller.tenant, &batch.exporter)
                .await?;
            record.issuer = company
                .map(|company| company.commerce_authority)
                .filter(|authority| !authority.is_empty())
                .ok_or_else(|| Error::invalid_field("issuer", FieldFault::missing()))?;
        }

        let request = RecordLicenceRequest {
            read_submission: None,
            request_id,
            batch_id,
            record,
            submits_open_batch: true,
            override_reason,
        };
        self.licences.record_licence(caller, request).await
    }

    /// Records on the exporter's word that these cars left China, and returns one result per car. Fails if an authority works for
    /// the tenant, because its officers then record exits.
    pub(crate) async fn report_exits(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
        exit: VehicleExit,
    ) -> Result<Vec<CarResult>, Error> {
        self.ensure_reports_own_steps(caller, "exit")?;
        let cars = self.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let outcome = match cars.get_as_exporter(id) {
                Ok(car) => self.report_exit(caller, &car.case, exit.clone()).await,
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }
        Ok(results)
    }

    /// Records an exit on the exporter's word, using the certificate first if customs has not. Repeating the same report changes
    /// nothing.
    async fn report_exit(
        &self,
        caller: &Caller,
        case: &Case,
        mut exit: VehicleExit,
    ) -> Result<(), Error> {
        if exit.port.is_empty() {
            exit.port.clone_from(&case.trip.customs_office);
        }
        if case.way_out.exit() == Some(&exit) {
            return Ok(());
        }

        // A certificate past its last day is used together with the exit.
        let has_lapsed = case.lapsed_certificate(self.clock.now()).is_some();
        if !case.way_out.is_certificate_used() && !has_lapsed {
            // A refused report must leave the certificate unused.
            let certified = case.certified_at();
            let first_day = certified.map(|at| (day_in_china(at), "it was certified"));
            check_event_date(exit.date, first_day, self.clock.today_in_china())?;
            self.reserve_and_consume_certificate(caller, case, &exit.declaration)
                .await?;
        }

        let request = ExitRequest {
            request_id: String::new(),
            case_id: case.id,
            exit,
            is_return: false,
        };
        self.certificates.record_exit(caller, request).await?;
        Ok(())
    }

    /// Reserves the certificate of a case for a declaration, and uses it.
    async fn reserve_and_consume_certificate(
        &self,
        caller: &Caller,
        case: &Case,
        declaration: &str,
    ) -> Result<(), Error> {
        let Some(certificate_id) = case.certificate() else {
            // Without a certificate the call always fails. The state chart's error comes first, because it lists the allowed
            // steps.
            case.ensure_allows(Event::Exit)?;
            return Err(CertificateError::NotUsed.into());
        };

        // The exporter only reports a step and releases no car, so a test certificate is accepted.
        // An interrupted earlier report may have reserved the certificate for this declaration already.
        let mut issued = self
            .certificates
            .get_certificate(caller, certificate_id)
            .await?;
        if issued.state.declaration_number() != Some(declaration) {
            let request = ReserveRequest {
                request_id: String::new(),
                certificate_id,
                movement: declaration.to_owned(),
                duration: RESERVATION_TIME,
                input: CustomsInput::default(),
                accepts_test: true,
            };
            issued = self
                .certificates
                .reserve_certificate(caller, request)
                .await?;
        }
        let CertificateState::Reserved { reservation } = issued.state else {
            return Err(CertificateRefusal::Used.into());
        };

        let request = ConsumeRequest {
            request_id: String::new(),
            certificate_id,
            reservation_id: reservation.id,
            input: CustomsInput::default(),
            accepts_test: true,
        };
        self.certificates
            .consume_certificate(caller, request)
            .await?;
        Ok(())
    }

    /// Records that these exported cars were deregistered in China, and returns one result per car. Reporting the same again
    /// succeeds and changes nothing.
    pub(crate) async fn report_deregistrations(
        &self,
        caller: &Caller,
        report: DeregistrationReport,
    ) -> Result<Vec<CarResult>, Error> {
        let DeregistrationReport {
            case_ids: ids,
            date,
            document,
        } = report;
        let cars = self.read_requested_cars(caller, &ids).await?;

        // A deregistration that came from the registry has no number.
        let is_recorded = |case: &Case| {
            case.way_out.deregistered() == Some(date)
                && ["", document.as_str()].contains(&case.way_out.deregistration_document())
        };

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let outcome = match cars.get_as_exporter(id) {
                Ok(car) if is_recorded(&car.case) => Ok(()),
                Ok(_) => self
                    .certificates
                    .record_deregistration(caller, id, date, &document)
                    .await
                    .map(drop),
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }
        Ok(results)
    }
}

/// Fails unless the car is READY, has a commodity code and is in no batch yet.
fn ensure_can_join_batch(car: &Car) -> Result<&Car, Error> {
    let case = &car.case;
    let (id, vin_ending) = (case.id, case.vin.ending());
    let problem = match case.batch {
        _ if case.state != State::Ready => FieldFault::car_not_ready(
            vin_ending,
            format!("case {id} is {}, not READY", case.state),
        ),
        _ if case.trip.commodity_code.is_empty() => FieldFault::car_not_ready(
            vin_ending,
            format!(
                "case {id} has no commodity code: set it with BatchUpdateCars, and submit the car again"
            ),
        ),
        Some(batch) => {
            FieldFault::car_in_batch(vin_ending, format!("case {id} is in batch {batch}"))
        }
        None => return Ok(car),
    };

    let problems = vec![problem];
    Err(LicenceError::BatchRule { problems }.into())
}

/// Splits cases into batches. A licence has at most 20 cars, and one confirmation letter for each manufacturer.
fn split_into_batches(cases: &[&Case]) -> Vec<Vec<Uuid>> {
    let mut batches: Vec<Vec<&Case>> = Vec::new();
    for &case in cases {
        let has_room = |members: &&mut Vec<&Case>| {
            members.len() < MAX_VEHICLES
                && !members
                    .iter()
                    .any(|member| have_conflicting_after_sales_letters(member, case))
        };
        match batches.iter_mut().find(has_room) {
            Some(members) => members.push(case),
            None => batches.push(vec![case]),
        }
    }

    batches
        .iter()
        .map(|members| members.iter().map(|case| case.id).collect())
        .collect()
}

/// True if two cases have different letters of the same issuer.
fn have_conflicting_after_sales_letters(first: &Case, second: &Case) -> bool {
    let first_letter = first.latest_document(DocumentKind::AfterSalesConfirmation);
    let second_letter = second.latest_document(DocumentKind::AfterSalesConfirmation);
    first_letter
        .zip(second_letter)
        .is_some_and(|(first, second)| {
            first.issuer == second.issuer && first.sha256 != second.sha256
        })
}
