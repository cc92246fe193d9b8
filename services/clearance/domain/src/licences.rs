//! Licence batches (一批一证): one licence for at most 20 vehicles under one commodity code.
//! The quantity equals the declaration. A licence clears once, and is valid for 6 months but never past the calendar year.

pub mod amendment;
mod warnings;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::{Country, FieldFault, Vin, latest_licence_end_date};
use uuid::Uuid;

pub use self::warnings::{BatchWarning, OfficialNumbers, Shipment};
use crate::cases::after_sales_letter;
use crate::cases::case::Case;
use crate::cases::document::DocumentKind;
use crate::cases::state_chart::State;
use crate::named_enum::named_enum;

/// Maximum number of vehicles on one licence.
pub const MAX_VEHICLES: usize = 20;

named_enum! {
    /// State of a batch.
    BatchState {
        /// Vehicles can be added.
        Open "OPEN",
        /// Submitted to the authority.
        Submitted "SUBMITTED",
        /// The licence is recorded.
        Licensed "LICENSED",
        /// Cancelled; no further steps.
        Cancelled "CANCELLED",
    }
}

impl BatchState {
    /// RPCs allowed in this state.
    pub fn allowed_rpcs(self) -> Vec<String> {
        let rpcs: &[&str] = match self {
            Self::Open => &[
                "AddToLicenceBatch",
                "SubmitLicenceBatch",
                "CancelLicenceBatch",
            ],
            Self::Submitted => &["RecordLicence", "CancelLicenceBatch", "ReturnLicenceBatch"],
            Self::Licensed | Self::Cancelled => &[],
        };
        rpcs.iter().map(|rpc| (*rpc).to_owned()).collect()
    }
}

/// One line of the licence schedule (附表).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LicenceScheduleLine {
    /// The case.
    pub case: Uuid,
    /// The vehicle.
    pub vin: Vin,
    /// Brand.
    pub brand: String,
    /// Model.
    pub model: String,
    /// First registration.
    pub first_registered: Date,
    /// Date of the annotation 转让待出口 (transfer pending export).
    pub transfer_pending_export: Date,
    /// Manufacturer.
    pub manufacturer: String,
    /// Id of the manufacturer's after-sales confirmation.
    pub confirmation: Option<Uuid>,
    /// SHA-256 of the confirmation file in hex; empty if there is none. One file can serve several cases.
    #[serde(default)]
    pub letter: String,
    /// Contract, customs office, transport and departure; empty in batches of earlier versions.
    #[serde(default)]
    pub shipment: Shipment,
}

/// A licence batch: up to 20 cases of one exporter that are applied for together and share one export licence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    /// Identity.
    pub id: Uuid,
    /// Current state.
    pub state: BatchState,
    /// Exporter's unified social credit code.
    pub exporter: String,
    /// The exporter's name, as in its cases; empty in batches up to version 0.3.0.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub exporter_name: String,
    /// Commodity code shared by all vehicles.
    pub commodity_code: String,
    /// Destination.
    pub destination: Country,
    /// Number of vehicles to be declared.
    pub declared_quantity: u32,
    /// Lines of the licence schedule.
    pub lines: Vec<LicenceScheduleLine>,
    /// The official licence, as recorded.
    pub licence: Option<RecordedLicence>,
    /// Number of the export declaration that clears the batch; empty until the first certificate is used.
    #[serde(default)]
    pub declaration: String,
    /// Why it was cancelled.
    pub cancelled_because: String,
    /// When it was last submitted; unknown up to version 0.3.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub submitted_at: Option<OffsetDateTime>,
    /// The latest return for correction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub returned: Option<BatchReturn>,
    /// The officers who vouched for a licence number that is on record for somebody else, by number.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub vouched_numbers: BTreeMap<String, BTreeSet<String>>,
    /// Version, increased by one with each change.
    pub version: u64,
    /// When it was created.
    pub created_at: OffsetDateTime,
    /// When it last changed.
    pub updated_at: OffsetDateTime,
}

/// An officer's return of an application for correction (退回补正).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BatchReturn {
    /// The corrections that the officer asks for.
    pub reason: String,
    /// When it was returned.
    pub at: OffsetDateTime,
    /// The number of cars in the returned application; 0 if version 0.4.0 stored the return.
    #[serde(default)]
    pub line_count: usize,
    /// The cases of the returned application; empty if version 0.6.0 or earlier stored the return.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cases: Vec<Uuid>,
}

impl Batch {
    /// True if an officer has returned an application that had this case.
    pub fn was_returned_with(&self, case: Uuid) -> bool {
        self.returned
            .as_ref()
            .is_some_and(|returned| returned.cases.is_empty() || returned.cases.contains(&case))
    }
}

/// The official licence, as recorded from the authority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedLicence {
    /// Its number; never issued here.
    pub number: String,
    /// Who issued it.
    pub issuer: String,
    /// Day of issue.
    pub issued: Date,
    /// Last day of validity.
    pub valid_until: Date,
    /// Number of vehicles on the licence.
    pub quantity: u32,
    /// True if a simulated authority issued it.
    pub simulated: bool,
}

impl Batch {
    /// An open batch without cars.
    pub fn open(
        id: Uuid,
        exporter: String,
        commodity_code: String,
        destination: Country,
        declared_quantity: u32,
        now: OffsetDateTime,
    ) -> Self {
        Self {
            id,
            state: BatchState::Open,
            exporter,
            exporter_name: String::new(),
            commodity_code,
            destination,
            declared_quantity,
            lines: Vec::new(),
            licence: None,
            declaration: String::new(),
            cancelled_because: String::new(),
            submitted_at: None,
            returned: None,
            vouched_numbers: BTreeMap::new(),
            version: 0,
            created_at: now,
            updated_at: now,
        }
    }

    /// True if two officers have vouched that this is the batch's licence number.
    pub fn is_vouched_by_two(&self, number: &str) -> bool {
        self.vouched_numbers
            .get(number)
            .is_some_and(|officers| officers.len() >= 2)
    }

    /// Removes the licence schedule's lines for cases that no longer belong to this batch, which frees their places. `cases` must
    /// contain every case that the schedule lists.
    pub fn drop_schedule_lines_of_departed_cases(&mut self, cases: &[Case]) {
        let this_batch = Some(self.id);
        let remaining = cases.iter().filter(|case| case.batch == this_batch);
        self.lines
            .retain(|line| remaining.clone().any(|case| case.id == line.case));
    }

    /// Returns the ids of the cases that no longer belong to this batch.
    pub fn list_departed_cases(&self, cases: &[Case]) -> Vec<Uuid> {
        cases
            .iter()
            .filter(|case| case.batch != Some(self.id))
            .map(|case| case.id)
            .collect()
    }

    /// Takes back the application, so that the batch can be changed and submitted again.
    pub fn reopen(&mut self, cases: &mut [Case]) {
        self.state = BatchState::Open;
        self.vouched_numbers.clear();
        for case in cases.iter_mut().filter(|case| case.batch == Some(self.id)) {
            case.applied_on = None;
        }
    }

    /// Removes the lines of these cases, and lowers the quantity. A batch without lines is cancelled.
    pub fn remove_lines(&mut self, cases: &[Uuid]) {
        let count = self.lines.len();
        self.lines.retain(|line| !cases.contains(&line.case));
        self.declared_quantity -= (count - self.lines.len()) as u32;

        if self.lines.is_empty() {
            self.state = BatchState::Cancelled;
        }
    }

    /// Raises the quantity of an open batch, so that these cases fit.
    pub fn make_room_for(&mut self, cases: &[Case]) {
        let is_new = |case: &&Case| self.lines.iter().all(|line| line.case != case.id);
        let count = self.lines.len() + cases.iter().filter(is_new).count();
        self.declared_quantity = self.declared_quantity.max(count.min(MAX_VEHICLES) as u32);
    }

    /// Adds the cases to the licence schedule, all or none. On failure, returns one fault for each problem.
    pub fn add_cases(&mut self, cases: &[Case]) -> Result<(), Vec<FieldFault>> {
        let mut problems = Vec::new();

        let mut lines = self.lines.clone();
        let is_in_batch = |case: &Case| lines.iter().any(|line| line.case == case.id);
        let current_count = lines.len();
        let added_count = cases.iter().filter(|case| !is_in_batch(case)).count();
        let capacity = MAX_VEHICLES.min(self.declared_quantity as usize);
        if current_count + added_count > capacity {
            problems.push(FieldFault::limit_reached(
                capacity,
                format!("the batch holds {current_count} of at most {capacity} vehicles, {added_count} more do not fit"),
            ));
        }

        for case in cases {
            let id = case.id;
            if lines.iter().any(|line| line.case == id) {
                problems.push(FieldFault::car_in_batch(
                    case.vin.ending(),
                    format!("case {id} is in the batch already"),
                ));
                continue;
            }

            problems.extend(self.find_reasons_to_reject_case(case));
            match build_schedule_line(case) {
                Some(line) => lines.push(line),
                None => problems.push(FieldFault::car_not_ready(
                    case.vin.ending(),
                    format!("case {id} lacks a full first-registration or transfer-pending-export date for the licence schedule"),
                )),
            }
        }
        problems.extend(find_after_sales_letter_conflicts(&lines));

        if problems.is_empty() {
            self.lines = lines;
            if let Some(case) = cases.last() {
                self.exporter_name.clone_from(&case.exporter.name);
            }
            Ok(())
        } else {
            Err(problems)
        }
    }

    /// The reasons why a case cannot join this batch: it is not READY, is in another batch, or has another exporter, destination
    /// or commodity code.
    fn find_reasons_to_reject_case(&self, case: &Case) -> Vec<FieldFault> {
        let id = case.id;
        let mut problems = Vec::new();

        if case.state != State::Ready {
            problems.push(FieldFault::car_not_ready(
                case.vin.ending(),
                format!("case {id} is {}, not READY", case.state),
            ));
        }
        if let Some(other) = case.batch.filter(|other| *other != self.id) {
            problems.push(FieldFault::car_in_batch(
                case.vin.ending(),
                format!("case {id} is in batch {other}"),
            ));
        }

        if case.exporter.code != self.exporter {
            problems.push(FieldFault::car_does_not_fit_batch(
                case.vin.ending(),
                format!("case {id} is of another exporter"),
            ));
        }
        if case.destination != self.destination {
            problems.push(FieldFault::car_does_not_fit_batch(
                case.vin.ending(),
                format!(
                    "case {id} goes to {}, the batch to {}",
                    case.destination, self.destination
                ),
            ));
        }
        if case.trip.commodity_code != self.commodity_code {
            let code = match case.trip.commodity_code.as_str() {
                "" => "none",
                code => code,
            };
            problems.push(FieldFault::car_does_not_fit_batch(
                case.vin.ending(),
                format!(
                    "case {id} has commodity code {code}, the batch {}",
                    self.commodity_code
                ),
            ));
        }
        problems
    }

    /// The reason why the batch cannot be submitted for its licence yet. `checked_cases` are those that were re-evaluated for
    /// today; a case that was added since has not been.
    pub fn find_submission_problem(&self, checked_cases: &[Uuid]) -> Option<FieldFault> {
        if self
            .lines
            .iter()
            .any(|line| !checked_cases.contains(&line.case))
        {
            let changed = "cases were added while the batch was being submitted: submit it again";
            return Some(FieldFault::unmet_condition(changed));
        }

        let count = self.lines.len();
        (count != self.declared_quantity as usize || count == 0).then(|| {
            FieldFault::wrong_quantity(
                count,
                self.declared_quantity,
                format!(
                    "the batch holds {count} vehicles and declares {}; the licence quantity must equal the declared quantity",
                    self.declared_quantity
                ),
            )
        })
    }

    /// Checks the quantity and the dates of an export licence against this batch, and returns one fault for each problem.
    /// `submitted_on` is the earliest allowed date of issue, if there is one.
    pub fn find_licence_problems(
        &self,
        licence: &RecordedLicence,
        submitted_on: Option<Date>,
        today: Date,
    ) -> Vec<FieldFault> {
        let mut problems = Vec::new();
        if licence.quantity != self.declared_quantity {
            problems.push(FieldFault::wrong_quantity(
                licence.quantity,
                self.declared_quantity,
                format!(
                    "the licence is for {} vehicles, the batch declares {}",
                    licence.quantity, self.declared_quantity
                ),
            ));
        }

        if licence.issued > today {
            problems.push(FieldFault::in_future(
                licence.issued,
                today,
                format!(
                    "the licence is dated {}, which is in the future: today in China is {today}",
                    licence.issued
                ),
            ));
        }
        if let Some(submitted_on) =
            submitted_on.filter(|submitted_on| licence.issued < *submitted_on)
        {
            problems.push(FieldFault::too_early(
                licence.issued,
                submitted_on,
                format!(
                    "the licence is dated {}, before its batch was submitted here on {submitted_on} (dates in China)",
                    licence.issued
                ),
            ));
        }

        if licence.valid_until < today {
            problems.push(FieldFault::in_past(
                licence.valid_until,
                today,
                format!("the licence ended on {}", licence.valid_until),
            ));
        }
        let latest_end = latest_licence_end_date(licence.issued);
        if licence.valid_until > latest_end {
            problems.push(FieldFault::licence_too_long(
                latest_end,
                format!(
                    "a licence issued on {} can be valid until {latest_end} at the latest (6 months, within the calendar year), not until {}",
                    licence.issued, licence.valid_until
                ),
            ));
        }
        if licence.valid_until < licence.issued {
            problems.push(FieldFault::too_early(
                licence.valid_until,
                licence.issued,
                "the licence ends before it begins",
            ));
        }
        problems
    }

    /// Checks that a car is cleared under the batch's one customs declaration (一次报关). If the batch has none yet and
    /// `is_final_use` is true, records this one; a reservation only checks. Returns true if the batch changed.
    pub fn record_customs_declaration(
        &mut self,
        declaration: &str,
        is_final_use: bool,
    ) -> Result<bool, FieldFault> {
        if self.declaration.is_empty() {
            if is_final_use {
                declaration.clone_into(&mut self.declaration);
            }
            return Ok(is_final_use);
        }
        if self.declaration == declaration {
            return Ok(false);
        }
        Err(FieldFault::other_declaration(format!(
            "the licence was already used for declaration {}, and covers only one; a car that was not on that declaration needs a new licence",
            self.declaration
        )))
    }
}

/// Within one licence, each manufacturer must have exactly one after-sales letter, and each letter one manufacturer (guidelines
/// of 11 December 2025). Returns one fault for each line that breaks this.
fn find_after_sales_letter_conflicts(lines: &[LicenceScheduleLine]) -> Vec<FieldFault> {
    let mut problems = Vec::new();
    let mut manufacturer_by_letter: BTreeMap<&str, &str> = BTreeMap::new();
    let mut letter_by_manufacturer: BTreeMap<&str, &str> = BTreeMap::new();
    for line in lines.iter().filter(|line| !line.letter.is_empty()) {
        let letter = line.letter.as_str();
        let manufacturer = line.manufacturer.as_str();
        // Each map keeps the first pairing that it sees, so another value means that an earlier line disagrees.
        if *manufacturer_by_letter.entry(letter).or_insert(manufacturer) != manufacturer {
            problems.push(FieldFault::car_does_not_fit_batch(
                line.vin.ending(),
                format!(
                    "case {} uses the after-sales confirmation of another manufacturer, not of {manufacturer}",
                    line.case
                ),
            ));
        } else if *letter_by_manufacturer.entry(manufacturer).or_insert(letter) != letter {
            problems.push(FieldFault::car_does_not_fit_batch(
                line.vin.ending(),
                format!(
                    "case {} has a second after-sales confirmation of {manufacturer}; one confirmation must list all vehicles",
                    line.case
                ),
            ));
        }
    }
    problems
}

/// Returns true if the licence of a case needs an after-sales confirmation.
fn needs_after_sales_letter(case: &Case) -> bool {
    case.vehicle.as_ref().is_some_and(|vehicle| {
        after_sales_letter::is_after_sales_letter_required(
            vehicle.first_registered,
            vehicle.transfer_pending_export,
            case.application_date(),
        )
    })
}

/// The line of a case in the licence schedule; `None` if the vehicle or the exact day of its first registration or transfer is
/// unknown.
fn build_schedule_line(case: &Case) -> Option<LicenceScheduleLine> {
    let vehicle = case.vehicle.as_ref()?;
    let letter = case
        .latest_document(DocumentKind::AfterSalesConfirmation)
        .filter(|_| needs_after_sales_letter(case));

    Some(LicenceScheduleLine {
        case: case.id,
        vin: case.vin,
        brand: vehicle.brand.clone(),
        model: vehicle.model.clone(),
        first_registered: vehicle.first_registered?.exact()?,
        transfer_pending_export: vehicle.transfer_pending_export?.exact()?,
        manufacturer: vehicle.manufacturer.clone(),
        confirmation: letter.map(|letter| letter.id),
        letter: letter.map_or_default(|letter| letter.sha256.clone()),
        shipment: Shipment::from_case(case),
    })
}

#[cfg(test)]
mod tests;
