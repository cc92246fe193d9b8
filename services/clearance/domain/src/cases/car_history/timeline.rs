//! The history of a car as one list of entries, each with the way to settle it.

use std::collections::BTreeSet;

use time::{Duration, OffsetDateTime};
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{CarFinding, CarReading, FindingSource};
use tongguan_vocabulary::{PartialDate, Tenant, Vin};
use uuid::Uuid;

use super::mileage::{NEW_METER, identify_mileage, km_of};
use super::readings::{identify_reading, is_companys_own};
use super::{CarHistory, CaseStep, HistoricCase, STRANGERS_CLAIM};
use crate::cases::blocker::{BlockerKind, ExportBlocker};
use crate::cases::calendar::start_of_day_in_china;
use crate::cases::decision::Reason;
use crate::cases::evidence::GatheredEvidence;
use crate::cases::findings::disclose_findings;
use crate::cases::zero_km::MAX_WATCHED_KM;
use crate::cases::{Case, Exporter};

/// The event of a returned application.
pub const RETURNED: &str = "BATCH_RETURNED";
/// The event of a comparison by customs.
pub const COMPARED: &str = "CAR_COMPARED";
/// The event of a settlement.
pub const SETTLED: &str = "HISTORY_SETTLED";
/// The event of a settlement that was taken back.
pub const REOPENED: &str = "HISTORY_REOPENED";

/// The events that an officer should read.
pub const NOTABLE_STEPS: [&str; 12] = [
    RETURNED,
    SETTLED,
    REOPENED,
    "EXIT_CORRECTED",
    "EXIT_TAKEN_BACK",
    "LICENCE_TAKEN_BACK",
    "ARRIVAL_TAKEN_BACK",
    "DECIDED_REFUSED",
    "DECIDED_BY_OFFICER",
    "OVERRIDE_PROPOSED",
    "OVERRIDDEN",
    "CERTIFICATE_SUSPENDED",
];
/// The events that only show the course of a case.
pub const OTHER_STEPS: [&str; 8] = [
    COMPARED,
    "SUBMITTED",
    "CERTIFIED",
    "CERTIFICATE_REINSTATED",
    "WITHDRAWN",
    "INVALIDATED",
    "EXPIRED",
    "EXITED",
];

/// The reason that a stranger's claim adds to a decision.
const CLAIM_REASON: &str = "REGISTRY-CLAIMED-BY-OTHER-PARTY";

/// The content of an entry.
#[derive(Debug, Clone)]
pub enum Observation {
    /// An event of a case, by its kind.
    Step(String),
    /// A refusal or revocation that is in force.
    Stop,
    /// A defect or an alert.
    Finding(CarFinding),
    /// A reading of the odometer.
    Reading(CarReading),
    /// A low reading with which the car was submitted.
    LowMileage(CarReading),
    /// Customs saw a car that differs in these fields.
    Difference(BTreeSet<String>),
    /// Something held a case for officers.
    Hold {
        /// The id of the blocker, or the code of the alarm.
        cause: String,
        /// The hold in words.
        reason: Box<Reason>,
    },
    /// A value was changed in the exporter's favour.
    Correction(Box<Reason>),
}

/// The case that has the record behind an entry.
#[derive(Debug, Clone)]
pub struct SourceCase {
    /// Its tenant.
    pub tenant: Tenant,
    /// Its id.
    pub id: Uuid,
    /// The VIN under which it was opened.
    pub vin: Vin,
    /// Its exporter.
    pub exporter: Exporter,
    /// The credit code of its agent; empty if it has none.
    pub agent: String,
}

/// One entry of a timeline.
#[derive(Debug, Clone)]
pub struct HistoryEntry {
    /// The id under which it is settled; empty if it cannot be.
    pub id: String,
    /// When it was recorded.
    pub at: OffsetDateTime,
    /// The content.
    pub observation: Observation,
    /// `None` if no case has the record, or the reader may not see that case.
    pub source: Option<SourceCase>,
    /// Who took the step.
    pub actor: String,
    /// The reason that the author of the entry gave.
    pub text: String,
    /// True for an authority's return, stop or difference, and for the holds of a car that it stopped under an earlier VIN.
    pub by_authority: bool,
    /// True for a reading that the company did not enter itself, or that a paper still states.
    pub is_beyond_company: bool,
    /// True if an officer should read it.
    pub is_notable: bool,
    /// True if it no longer counts against the present case.
    pub is_settled: bool,
    /// SHA-256 of the files that were known with it. Any other is new.
    pub known_files: BTreeSet<String>,
}

impl HistoryEntry {
    fn new(at: OffsetDateTime, observation: Observation) -> Self {
        Self {
            id: String::new(),
            at,
            observation,
            source: None,
            actor: String::new(),
            text: String::new(),
            by_authority: false,
            is_beyond_company: false,
            is_notable: true,
            is_settled: false,
            known_files: BTreeSet::new(),
        }
    }

    /// An authority's own stop takes two of its officers, so they lift it by an override.
    pub fn can_be_settled_by_authority(&self) -> bool {
        !self.id.is_empty() && !matches!(self.observation, Observation::Stop)
    }

    /// Where no authority works, a company ends its own holds and readings. It hides no finding, and replaces nothing that an authority wrote.
    pub fn can_be_settled_by_company(&self) -> bool {
        !self.id.is_empty()
            && !self.by_authority
            && !self.is_beyond_company
            && !matches!(self.observation, Observation::Finding(_))
    }

    /// The id of the blocker that a settlement of this entry waives.
    pub fn waived_blocker(&self) -> Option<&str> {
        match &self.observation {
            Observation::Hold { cause, .. } => Some(cause),
            Observation::Difference(_) => Some(&self.id),
            _ => None,
        }
    }

    /// The id under which a case notes that it relies on a settlement of this entry.
    pub fn waiver_id(&self) -> &str {
        self.waived_blocker().unwrap_or(&self.id)
    }

    /// The entry for a reader who may not see its case: the bare fact if it counts against the car, and otherwise nothing.
    pub fn withhold_case(self) -> Option<Self> {
        matches!(
            self.observation,
            Observation::Stop | Observation::Finding(_) | Observation::Difference(_)
        )
        .then(|| Self {
            source: None,
            actor: String::new(),
            text: String::new(),
            ..self
        })
    }
}

impl CarHistory {
    /// All entries, oldest first.
    pub fn list_entries(&self, present: &Case, gathered: &GatheredEvidence) -> Vec<HistoryEntry> {
        let mut cases: Vec<HistoricCase<'_>> = self.all_cases(present).collect();
        cases.sort_by_key(|known| (known.case.created_at, known.case.id));

        let mut entries = Vec::new();
        for known in cases {
            let case = known.case;
            let mut of_case = self.list_steps(known, present);
            of_case.extend(self.list_differences(case));
            if !case.is_about_strangers_car() {
                of_case.extend(self.list_paper_findings(known, present));
                of_case.extend(self.list_mileage_entries(case, present));
                of_case.extend(self.list_holds_and_corrections(known, present));
            }

            let source = SourceCase {
                tenant: known.tenant.clone(),
                id: case.id,
                vin: known.vin,
                exporter: case.exporter.clone(),
                agent: case.agent_code().to_owned(),
            };
            entries.extend(of_case.into_iter().map(|entry| HistoryEntry {
                source: Some(source.clone()),
                ..entry
            }));
        }
        entries.extend(self.list_disclosed_findings(present, gathered));
        entries.extend(self.list_readings(present, gathered));

        // Later cases repeat what they have inherited.
        let mut seen = BTreeSet::new();
        entries.retain(|entry| entry.id.is_empty() || seen.insert(entry.id.clone()));
        for entry in &mut entries {
            entry.is_beyond_company |= self.is_reopened_by_authority(&entry.id);
        }
        entries.sort_by_key(|entry| entry.at);
        entries
    }

    fn steps_of(&self, case: Uuid) -> impl DoubleEndedIterator<Item = &CaseStep> {
        self.records
            .steps
            .iter()
            .filter(move |step| step.case == case)
    }

    fn list_steps(&self, known: HistoricCase<'_>, present: &Case) -> Vec<HistoryEntry> {
        let to_entry = |step: &CaseStep| {
            let mut entry = HistoryEntry {
                actor: step.actor.clone(),
                by_authority: step.is_authoritys_return,
                is_notable: NOTABLE_STEPS.contains(&step.kind.as_str()),
                ..HistoryEntry::new(step.at, Observation::Step(step.kind.clone()))
            };

            // The stop of a cancelled sale or a clerical error is lifted in the moment in which it is made.
            let stop = self
                .records
                .stops
                .iter()
                .find(|stop| {
                    stop.case == step.case && stop.event == step.version && !stop.is_proposal
                })
                .filter(|stop| {
                    stop.lifted_at
                        .is_none_or(|at| at - step.at > Duration::MILLISECOND)
                });
            if let Some(stop) = stop {
                entry.is_notable = true;
                entry.by_authority = stop.by_authority;
                entry.is_settled = !stop.is_in_force();
                if stop.is_in_force() {
                    entry.observation = Observation::Stop;
                }
                if stop.is_in_force()
                    && *known.tenant == self.tenant
                    && stop.vin == present.vin
                    && !stop.by_authority
                {
                    entry.id = stop.id();
                    entry.known_files.clone_from(&stop.known_files);
                }
            }

            if entry.is_notable {
                entry.text.clone_from(&step.reason);
            }
            if step.kind == COMPARED {
                entry.text = self.describe_read_values(step);
            }
            entry
        };
        self.steps_of(known.case.id).map(to_entry).collect()
    }

    /// The values that differed in a comparison; empty if none did.
    fn describe_read_values(&self, step: &CaseStep) -> String {
        let values: Vec<String> = self
            .records
            .customs_readings
            .iter()
            .filter(|reading| reading.case == step.case && reading.event == step.version)
            .flat_map(|reading| &reading.values)
            .map(|(field, value)| format!("{field} = {value}"))
            .collect();
        values.join(", ")
    }

    fn list_differences(&self, case: &Case) -> Vec<HistoryEntry> {
        let compared_at = self
            .steps_of(case.id)
            .rfind(|step| step.kind == COMPARED)
            .map_or(case.created_at, |step| step.at);
        let to_entry = |id: String, fields| HistoryEntry {
            is_settled: self.is_settled(&id),
            by_authority: true,
            id,
            ..HistoryEntry::new(compared_at, Observation::Difference(fields))
        };

        // While the certificate lives, customs ends a difference on the certificate itself.
        let seen = self
            .records
            .differences
            .iter()
            .filter(|difference| difference.case == case.id)
            .map(|difference| {
                to_entry(
                    if difference.is_certificate_live {
                        String::new()
                    } else {
                        difference.id()
                    },
                    difference.fields.clone(),
                )
            });
        let inherited = case
            .decision_records
            .blockers()
            .iter()
            .filter(|blocker| blocker.is_customs_difference())
            .map(|blocker| to_entry(blocker.id.clone(), BTreeSet::new()));
        seen.chain(inherited).collect()
    }

    fn list_paper_findings(&self, known: HistoricCase<'_>, present: &Case) -> Vec<HistoryEntry> {
        let is_own_tenant = *known.tenant == self.tenant;
        let case = known.case;
        if case.decision.is_none()
            && !(is_own_tenant && case.exporter.code == present.exporter.code)
        {
            return Vec::new();
        }

        let to_entry = |mut finding: CarFinding| {
            if !is_own_tenant {
                finding.source = FindingSource::OtherTenant;
            }
            HistoryEntry {
                id: finding.id.clone(),
                is_settled: self.is_settled(&finding.id),
                ..HistoryEntry::new(first_submission_of(case), Observation::Finding(finding))
            }
        };
        case.paper_findings_for(if is_own_tenant { present } else { case })
            .into_iter()
            .map(to_entry)
            .collect()
    }

    fn list_mileage_entries(&self, case: &Case, present: &Case) -> Vec<HistoryEntry> {
        let present_km = present
            .vehicle
            .as_ref()
            .and_then(|vehicle| vehicle.odometer_km);

        let to_entry = |entry: CarReading| {
            let id = identify_mileage(km_of(&entry));
            HistoryEntry {
                is_settled: self.is_low_mileage_settled(&entry, present)
                    && present.supervised_km() != Some(km_of(&entry)),
                known_files: case.submitted_file_hashes(),
                id,
                ..HistoryEntry::new(first_submission_of(case), Observation::LowMileage(entry))
            }
        };
        case.list_submitted_mileages()
            .into_iter()
            .filter(|entry| {
                km_of(entry) <= MAX_WATCHED_KM && present_km.is_none_or(|km| km > km_of(entry))
            })
            .map(to_entry)
            .collect()
    }

    fn list_holds_and_corrections(
        &self,
        known: HistoricCase<'_>,
        present: &Case,
    ) -> Vec<HistoryEntry> {
        let case = known.case;
        let Some(decision) = &case.decision else {
            return Vec::new();
        };
        let decided_at = self
            .steps_of(case.id)
            .rfind(|step| step.kind == "SUBMITTED")
            .map_or(decision.decided_at, |step| step.at);

        let blockers = case
            .decision_records
            .blockers()
            .iter()
            .chain(case.late_blockers())
            .filter(|blocker| is_lasting_question(blocker))
            .map(|blocker| (blocker.id.as_str(), blocker.to_reason(case)));
        let claims = decision
            .reasons
            .iter()
            .filter(|reason| reason.rule_id() == CLAIM_REASON)
            .map(|reason| (STRANGERS_CLAIM, reason.clone()));
        let is_same_holder =
            *known.tenant == self.tenant && case.exporter.code == present.exporter.code;

        let by_authority = self
            .earlier_vins
            .iter()
            .any(|earlier| earlier.is_stopped_by_authority(&self.tenant));
        let holds = blockers.chain(claims).map(|(cause, reason)| {
            // A settlement names the car's numbers, which a case has only from its submission on.
            let id = if is_same_holder && present.vehicle.is_some() {
                self.identify_hold(present, cause)
            } else {
                String::new()
            };
            let holds_present = present
                .decision_records
                .blockers()
                .iter()
                .chain(present.late_blockers())
                .any(|blocker| blocker.id == cause && !present.has_waived_blocker(blocker));
            let observation = Observation::Hold {
                cause: cause.to_owned(),
                reason: Box::new(reason),
            };
            HistoryEntry {
                is_settled: self.is_settled(&id) && !holds_present,
                by_authority,
                known_files: case.submitted_file_hashes(),
                id,
                ..HistoryEntry::new(decided_at, observation)
            }
        });
        let corrections = case.corrections.iter().filter_map(|correction| {
            Some(HistoryEntry::new(
                decided_at,
                Observation::Correction(Box::new(correction.to_reason()?)),
            ))
        });
        holds.chain(corrections).collect()
    }

    /// The findings that every reader is told, whichever service has them, and settled damage.
    fn list_disclosed_findings(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<HistoryEntry> {
        let of_cases = self.list_findings(present, gathered);
        let to_entry = |id: String, finding: CarFinding| HistoryEntry {
            id,
            ..HistoryEntry::new(
                time_of(finding.date, present),
                Observation::Finding(finding),
            )
        };

        // An authority dismisses the finding of a body's report in the inspection service.
        let disclosed = disclose_findings(present, gathered, self, true)
            .into_iter()
            .map(|finding| {
                let id = match finding.id.as_str() {
                    _ if !of_cases.contains(&finding) => String::new(),
                    "" => self.identify_damage(present, finding.kind),
                    id => id.to_owned(),
                };
                to_entry(id, finding)
            });
        // Settled damage has no day of its own, so it stands after the latest settlement.
        let settlements = self
            .records
            .steps
            .iter()
            .filter(|step| step.kind == SETTLED);
        let settled_at = settlements.map(|step| step.at).max();
        let settled = self
            .list_settled_damage()
            .map(|(id, finding)| HistoryEntry {
                at: settled_at.unwrap_or(present.created_at),
                is_settled: true,
                ..to_entry(id.to_owned(), finding)
            });
        disclosed.chain(settled).collect()
    }

    /// Every odometer reading. The mileage that the case states is corrected at its source, and
    /// settled only once the car has left.
    fn list_readings(&self, present: &Case, gathered: &GatheredEvidence) -> Vec<HistoryEntry> {
        let settled = self.find_settled_readings(present, gathered);
        let readings = present.list_all_readings(gathered, &settled);
        let stated = present.list_stated_readings(gathered);
        let of_others = self.list_readings_of_others(present, gathered);
        let known_files: BTreeSet<String> = self
            .holders_cases()
            .chain([present])
            .flat_map(Case::submitted_file_hashes)
            .collect();

        let new_meter = self.find_new_meter(present, &readings);
        let to_entry = |entry: CarReading| {
            let is_stated = stated.iter().any(|reading| entry.repeats(reading));
            let id = if is_stated && present.way_out.exit().is_none() || self.is_withheld {
                String::new()
            } else {
                identify_reading(&entry.reading)
            };
            HistoryEntry {
                is_notable: entry.reading.disputed,
                is_settled: settled.covers(&entry.reading),
                is_beyond_company: is_stated || !is_companys_own(&entry) || of_others.contains(&id),
                known_files: known_files.clone(),
                id,
                ..HistoryEntry::new(
                    time_of(entry.reading.date, present),
                    Observation::Reading(entry),
                )
            }
        };
        readings
            .into_iter()
            .map(to_entry)
            .chain(new_meter)
            .collect()
    }

    /// The low mileage of a submitted car, if its history shows that it has been driven further.
    fn find_new_meter(&self, present: &Case, readings: &[CarReading]) -> Option<HistoryEntry> {
        let present_km = present.vehicle.as_ref()?.odometer_km?;
        let low = present
            .list_submitted_mileages()
            .into_iter()
            .find(|entry| km_of(entry) == present_km && present_km <= MAX_WATCHED_KM)?;

        let verdict = present
            .decision
            .as_ref()?
            .facts
            .get(Fact::OdometerVerdict.name());
        let was_driven = verdict.is_some_and(|verdict| verdict == "meter_replaced")
            || readings.iter().any(|entry| km_of(entry) > MAX_WATCHED_KM);
        let is_settled = self.is_settled(NEW_METER);

        (!self.is_withheld && (was_driven || is_settled)).then(|| HistoryEntry {
            id: NEW_METER.to_owned(),
            is_settled,
            is_beyond_company: true,
            ..HistoryEntry::new(first_submission_of(present), Observation::LowMileage(low))
        })
    }
}

fn time_of(day: Option<PartialDate>, present: &Case) -> OffsetDateTime {
    day.map_or(present.created_at, |day| start_of_day_in_china(day.first()))
}

fn first_submission_of(case: &Case) -> OffsetDateTime {
    case.submitted_at.unwrap_or(case.created_at)
}

/// True for a blocker that would ask the same in each later case. A report on paper and a dispute are decided case by case.
fn is_lasting_question(blocker: &ExportBlocker) -> bool {
    let is_for_one_case = matches!(
        blocker.kind,
        BlockerKind::PaperReport
            | BlockerKind::Certified
            | BlockerKind::Awarded
            | BlockerKind::RefusalProposed
    );
    !(is_for_one_case
        || blocker.is_reopened_settlement()
        || blocker.refuses_export()
        || blocker.is_customs_difference())
}
