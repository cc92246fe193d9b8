//! The case of one vehicle and one destination: the aggregate that every write loads, changes and stores.

mod agents;
mod certification;
mod customs_values;
mod decision_records;
mod disputes;
mod expiry;
mod officer_answers;
mod steps;
mod stored;
mod suspension;
mod taking_back;
mod vehicle_summary;
mod way_out;

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::{Country, PartialDate, Tenant, Vin};
use uuid::Uuid;

pub use self::customs_values::CustomsValues;
use super::correction::{Correction, PastSubmission};
use super::decision::Decision;
use super::document::{Document, DocumentKind};
use super::earlier_evidence::EarlierEvidence;
use super::journal::JournalEntry;
use super::sources::ExportStep;
use super::state_chart::{self, CaseHistory, Event, IllegalTransition, State};
use super::verdict::EvidenceOrigin;
pub use agents::{MandateState, Mandates};
pub use certification::Certification;
pub use decision_records::DecisionRecords;
pub use expiry::ExpiryLimit;
pub use officer_answers::{OfficerAnswers, OverrideProposal};
pub use steps::PermissionObstacle;
pub use suspension::Suspension;
pub use vehicle_summary::VehicleSummary;
pub use way_out::WayOut;

/// Facts declared by the exporter, by name.
pub type DeclaredFacts = BTreeMap<String, Value>;

/// Most facts of one car, over all calls.
pub const MAX_FACTS_OF_CAR: usize = 500;

/// True if a car with the `stored` facts has room for the `added` ones. A new value for a stored fact always fits.
pub fn has_room_for_facts(stored: &DeclaredFacts, added: &DeclaredFacts) -> bool {
    let new_names = added.keys().filter(|name| !stored.contains_key(*name));
    let count = new_names.count();
    count == 0 || stored.len() + count <= MAX_FACTS_OF_CAR
}

/// True for a fact about the trip, the price or the buyer.
pub fn is_about_sale(fact: &str) -> bool {
    fact.starts_with("trip.") || fact.starts_with("importer.")
}

/// Kinds of exporters defined by No. 6 of 2024.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ExporterKind {
    /// Listed in the MIIT Announcement.
    Producer,
    /// A trading enterprise.
    Trading,
}

/// The exporting organisation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exporter {
    /// Unified social credit code (GB 32100).
    pub code: String,
    /// Registered name.
    pub name: String,
    /// Kind of exporter.
    pub kind: ExporterKind,
    /// Last day of its filing (备案).
    pub filing_valid_until: Option<Date>,
}

/// The planned trip.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Trip {
    /// Planned date of the licence application; `None` means the date of submission.
    pub application_date: Option<Date>,
    /// Date of the contract.
    pub contract_date: Option<PartialDate>,
    /// Date of the transport document.
    pub bill_of_lading: Option<PartialDate>,
    /// Departure.
    pub departure: Option<PartialDate>,
    /// Arrival.
    pub arrival: Option<PartialDate>,
    /// Import declaration.
    pub declaration: Option<PartialDate>,
    /// Registration at the destination.
    pub registration_at_destination: Option<PartialDate>,
    /// Entry mode: sea, land, air, rail or own_wheels; empty if unknown.
    pub entry_mode: String,
    /// Ten-digit commodity code; empty if not given.
    pub commodity_code: String,
    /// Contract value in US dollars.
    pub value_usd: u64,
    /// Customs office of the export declaration; empty if unknown.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub customs_office: String,
    /// Unique consignment reference; empty if there is none.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub consignment: String,
}

/// The official licence, as recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Licence {
    /// Number given by the authority; this service never issues one.
    pub number: String,
    /// Last day of validity.
    pub valid_until: Date,
    /// True if a simulated authority issued it.
    pub simulated: bool,
    /// The authority that recorded it; `None` if the tenant of the case did, or an earlier release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<Tenant>,
}

/// Why a case waits, and when the worker tries again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryWait {
    /// The service that did not answer, such as `maintenance`.
    pub peer: String,
    /// Error message, one sentence.
    pub message: String,
    /// Number of attempts so far.
    pub attempts: u32,
    /// Time of the next attempt (invariant I11).
    pub retry_at: OffsetDateTime,
    /// Details for programs and pages, such as the provider whose report is awaited.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub details: BTreeMap<String, String>,
}

/// The export of one vehicle to one destination, from its draft to the vehicle's deregistration in China.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(from = "stored::StoredCase<'static>")]
pub struct Case {
    /// Identity.
    pub id: Uuid,
    /// The vehicle.
    pub vin: Vin,
    /// The destination market.
    pub destination: Country,
    /// The caller's own reference; empty if none was given.
    pub reference: String,
    /// Who exports.
    pub exporter: Exporter,
    /// The agent that handles the case, and those that ask to.
    pub mandates: Mandates,
    /// What the decision read from clearance's own records.
    pub decision_records: DecisionRecords,
    /// Steps of the export that an officer of an authority recorded.
    pub by_authority: BTreeSet<ExportStep>,
    /// True if an office outside the tenant recorded the car's arrival abroad.
    pub has_attested_arrival: bool,
    /// The planned trip.
    pub trip: Trip,
    /// What the exporter stated in the trip, while a reservation's values stand in their place.
    pub exporters_customs_values: Option<CustomsValues>,
    /// True from a change of the trip, the buyer or the price until the case has been judged for it.
    pub has_unjudged_trip: bool,
    /// Declared facts.
    pub declared: DeclaredFacts,
    /// Current state.
    pub state: State,
    /// Documents, replaced ones included.
    pub documents: Vec<Document>,
    /// Number of submissions so far.
    pub round: u32,
    /// Journal of evidence gathering, without outputs.
    pub steps: Vec<JournalEntry>,
    /// The decision in force.
    pub decision: Option<Decision>,
    /// The licence batch that holds it.
    pub batch: Option<Uuid>,
    /// The official licence.
    pub licence: Option<Licence>,
    /// Its latest certificate.
    pub certification: Option<Certification>,
    /// How far the car has come, from the reservation of its certificate to its deregistration.
    pub way_out: WayOut,
    /// True if the exporter cancelled the sale, or moved the car to another. The case is then closed.
    pub is_sale_cancelled: bool,
    /// Why the case waits, if it does.
    pub retry_wait: Option<RetryWait>,
    /// What officers have proposed, waived and settled.
    pub officer_answers: OfficerAnswers,
    /// Why the decision no longer holds.
    pub suspension: Option<Suspension>,
    /// Values that changed after the car's first submission.
    pub corrections: Vec<Correction>,
    /// What the rules read for earlier decisions of this case.
    pub past_submissions: Vec<PastSubmission>,
    /// The VINs that the car had before `CorrectCarVin`, oldest first.
    pub former_vins: Vec<Vin>,
    /// The evidence from earlier submissions, cases and VINs of the car, as of the last submission.
    pub earlier_evidence: EarlierEvidence,
    /// The low mileages in km with which the car was submitted, in any case. Supervision goes by the lowest.
    pub low_mileages: BTreeSet<u32>,
    /// True if an authority has confirmed that the car's low mileage is that of a new meter.
    pub has_new_meter: bool,
    /// Id of the certificate's inspection while its body is asked to confirm values; empty otherwise.
    pub inspection_to_confirm: String,
    /// Time of the first submission.
    pub submitted_at: Option<OffsetDateTime>,
    /// Date of the last submission in China. Serves as the application date if none was planned.
    pub submitted_on: Option<Date>,
    /// Date in China when the licence batch was submitted. Replaces the planned application date.
    pub applied_on: Option<Date>,
    /// Vehicle data for the licence schedule, the certificate and statistics.
    pub vehicle: Option<VehicleSummary>,
    /// Version, increased by one with each event.
    pub version: u64,
    /// Authorities whose officers acted on the case. They receive its later events.
    pub offices: Vec<Tenant>,
    /// When it was opened.
    pub created_at: OffsetDateTime,
    /// When it last changed.
    pub updated_at: OffsetDateTime,
}

impl Case {
    /// Creates a case in the state DRAFT, without documents.
    pub fn open(
        id: Uuid,
        vin: Vin,
        destination: Country,
        exporter: Exporter,
        trip: Trip,
        declared: DeclaredFacts,
        now: OffsetDateTime,
    ) -> Self {
        Self {
            id,
            vin,
            destination,
            reference: String::new(),
            exporter,
            mandates: Mandates::default(),
            decision_records: DecisionRecords::default(),
            by_authority: BTreeSet::new(),
            has_attested_arrival: false,
            exporters_customs_values: None,
            trip,
            has_unjudged_trip: false,
            declared,
            state: State::Draft,
            documents: Vec::new(),
            round: 0,
            steps: Vec::new(),
            decision: None,
            batch: None,
            licence: None,
            certification: None,
            way_out: WayOut::default(),
            is_sale_cancelled: false,
            retry_wait: None,
            officer_answers: OfficerAnswers::default(),
            suspension: None,
            corrections: Vec::new(),
            past_submissions: Vec::new(),
            former_vins: Vec::new(),
            earlier_evidence: EarlierEvidence::default(),
            low_mileages: BTreeSet::new(),
            has_new_meter: false,
            inspection_to_confirm: String::new(),
            submitted_at: None,
            submitted_on: None,
            applied_on: None,
            vehicle: None,
            version: 0,
            offices: Vec::new(),
            created_at: now,
            updated_at: now,
        }
    }

    /// Moves the case to its next state, and resets the fields that the event makes obsolete. Fails if the state chart does not
    /// allow the event.
    pub fn apply_event(&mut self, event: Event) -> Result<(), IllegalTransition> {
        self.state = state_chart::next_state(self.state, self.history(), event)?;

        if self.state != State::Parked {
            self.retry_wait = None;
        }
        if self.state != State::Reserved {
            self.way_out.end_reservation();
        }
        if !self.is_certified() {
            self.inspection_to_confirm.clear();
        }

        if matches!(
            event,
            // A case that loses its permission also leaves its licence batch.
            Event::EvidenceChanged | Event::OverriddenRefused | Event::Withdraw
        ) {
            self.batch = None;
            self.licence = None;
            self.applied_on = None;
        }
        if matches!(event, Event::Release | Event::Suspend) {
            self.take_back_customs_values();
        }
        if matches!(event, Event::Reinstate | Event::Submit) {
            self.clear_change_after_decision();
        }

        if matches!(
            event,
            Event::OfficerReady
                | Event::OfficerRefused
                | Event::EvidenceChanged
                | Event::Suspend
                | Event::Reinstate
        ) {
            // A waiting override against the earlier decision no longer applies.
            self.officer_answers.drop_pending_override();
        }

        match event {
            Event::Submit => {
                self.has_unjudged_trip = false;
                self.applied_on = None;
                self.officer_answers.forget_answers_to_decision();
                self.round += 1;
            }
            Event::Invalidate => self.record_revocation(),
            Event::Consume => self.way_out.use_certificate(),
            Event::UndoUse => self.way_out.undo_use(),
            _ => {}
        }
        Ok(())
    }

    /// Fails if the state chart does not allow the event now.
    pub fn ensure_allows(&self, event: Event) -> Result<(), IllegalTransition> {
        state_chart::next_state(self.state, self.history(), event).map(drop)
    }

    /// Whether the certificate was used and whether the exit is recorded. The state chart needs both besides the state.
    pub fn history(&self) -> CaseHistory {
        CaseHistory {
            used: self.way_out.is_certificate_used(),
            left: self.way_out.exit().is_some(),
        }
    }

    /// True if the case is READY, and its licence is not applied for.
    pub fn awaits_application(&self) -> bool {
        self.state == State::Ready && self.applied_on.is_none()
    }

    /// True if the case has a certificate, and its exit is not recorded yet.
    pub fn is_certified(&self) -> bool {
        matches!(self.state, State::Certified | State::Reserved)
    }

    /// Submits the case. From here on the worker gathers evidence and decides.
    pub fn submit(&mut self, now: OffsetDateTime, today: Date) -> Result<(), IllegalTransition> {
        self.apply_event(Event::Submit)?;
        self.remember_submission();
        self.confirm_mandate_in_force();
        self.submitted_at = self.submitted_at.or(Some(now));
        self.submitted_on = Some(today);
        Ok(())
    }

    /// When the background worker must next process the case: to decide or certify it, to retry, to expire it, or to send a
    /// reminder. `None` if the case waits for a person.
    pub fn next_processing_time(&self) -> Option<OffsetDateTime> {
        let retry = self.retry_wait.as_ref().map(|parked| parked.retry_at);
        match self.state {
            State::Submitted | State::Gathering | State::Licensed => {
                retry.or(Some(self.updated_at))
            }
            State::Parked => retry,
            State::Certified => self.certificate_until(),
            State::Reserved if !self.way_out.is_certificate_used() => self.way_out.reserved_until(),
            State::Reserved | State::Exited => self.way_out.remind_at(),
            _ => None,
        }
    }

    /// Date of the licence application: the day on which the batch was submitted, else the planned day, else the day on which the
    /// case was last submitted.
    pub fn application_date(&self) -> Option<Date> {
        self.applied_on
            .or(self.trip.application_date)
            .or(self.submitted_on)
    }

    /// Documents that were not replaced.
    pub fn current_documents(&self) -> impl Iterator<Item = &Document> {
        self.documents
            .iter()
            .filter(|document| document.is_current())
    }

    /// The newest document of a kind that was not replaced.
    pub fn latest_document(&self, kind: DocumentKind) -> Option<&Document> {
        self.current_documents()
            .filter(|document| document.kind == kind)
            .last()
    }

    /// True if this is the newest document with its code that was not replaced. Facts are read from that one.
    pub fn is_newest_of_its_code(&self, document: &Document) -> bool {
        self.current_documents()
            .filter(|other| other.code == document.code)
            .last()
            .is_some_and(|newest| newest.id == document.id)
    }

    /// The journal entry of a step of evidence gathering, if the step has got its answer since the latest submission.
    pub fn find_completed_step(&self, kind: super::journal::StepKind) -> Option<&JournalEntry> {
        use super::journal::StepOutcome::Unreachable;
        self.steps.iter().rev().find(|step| {
            step.round == self.round && step.kind == kind && step.outcome != Unreachable
        })
    }

    /// Days from first registration to the licence application; `None` unless both dates are exact.
    pub fn days_since_first_registration(&self) -> Option<i64> {
        let first = self.vehicle.as_ref()?.first_registered?.exact()?;
        Some((self.application_date()? - first).whole_days())
    }

    /// True if the exporter can still change documents and facts, and submit the case.
    pub fn can_be_submitted(&self) -> bool {
        self.ensure_allows(Event::Submit).is_ok()
    }

    /// Id of the inspection on which the decision rests.
    pub fn inspection_id_of_decision(&self) -> Option<&str> {
        let evidence = &self.decision.as_ref()?.evidence;
        let pin = evidence
            .iter()
            .find(|pin| pin.kind == EvidenceOrigin::Inspection)?;
        Some(&pin.id)
    }
}
