//! The history of a car: what anybody has learnt about it, in all its cases, under its earlier VINs and in all tenants.
//!
//! Judgement, disclosure, supervision and the officer's timeline all take it from here. It is derived from the records of the cases.
//! Only the settlements of its entries are stored for its own sake.

mod findings;
mod holds;
mod lasting;
pub mod mileage;
pub mod readings;
mod settlements;
pub mod timeline;

use std::collections::BTreeSet;

use time::OffsetDateTime;
use tongguan_certificate::Digest;
use tongguan_vocabulary::evidence::{CarReading, FindingKind, OdometerHistory, ReadingOrigin};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Case;
use super::blocker::ExportBlocker;
use super::earlier_evidence::EarlierEvidence;
use super::earlier_vin::EarlierVin;
use super::evidence::{FactMap, GatheredEvidence};
use super::stop_order::StopOrder;

pub use holds::STRANGERS_CLAIM;
use readings::{list_readings_of_drop, prefer_copy_of_repair_records};
pub use settlements::{Reopening, Settlement};

/// The records of one VIN in this service, from all tenants.
#[derive(Debug, Clone, Default)]
pub struct VinRecords {
    /// The submitted and the withdrawn cases, each with its tenant, oldest first.
    pub cases: Vec<(Tenant, Case)>,
    /// True if the car has more cases than were read.
    pub has_more_cases: bool,
    /// The settlements that hold for the reading tenant.
    pub settlements: Vec<Settlement>,
    /// The settlements that were taken back. A disclosure does not read them.
    pub reopenings: Vec<Reopening>,
    /// The stop orders, lifted ones included.
    pub stops: Vec<StopOrder>,
    /// The differences that an authority saw, and did not accept.
    pub differences: Vec<CustomsDifference>,
    /// The differing values that customs read on the car.
    pub customs_readings: Vec<CustomsReading>,
    /// The steps of the cases that a timeline shows.
    pub steps: Vec<CaseStep>,
}

/// The fields in which an authority found a car to differ from its certificate.
#[derive(Debug, Clone)]
pub struct CustomsDifference {
    /// The case of the certificate.
    pub case: Uuid,
    /// The names of the fields.
    pub fields: BTreeSet<String>,
    /// Tells it from earlier differences of that certificate.
    pub ended_before: u32,
    /// True while customs can still compare the car with that certificate.
    pub is_certificate_live: bool,
}

/// The values that customs read on a car, as far as they differed from its certificate. Only officers see them.
#[derive(Debug, Clone)]
pub struct CustomsReading {
    /// The case of the certificate.
    pub case: Uuid,
    /// The number of the case's event.
    pub event: u64,
    /// The values by field.
    pub values: std::collections::BTreeMap<String, String>,
}

/// An event of a case.
#[derive(Debug, Clone)]
pub struct CaseStep {
    /// The case.
    pub case: Uuid,
    /// The number of the event.
    pub version: u64,
    /// Its kind, such as `BATCH_RETURNED`.
    pub kind: String,
    /// Who caused it.
    pub actor: String,
    /// The reason; empty if none was given.
    pub reason: String,
    /// When it was recorded.
    pub at: OffsetDateTime,
    /// True if an authority returned the application.
    pub is_authoritys_return: bool,
}

/// The history of one case's car. Its methods take that case as `present`.
#[derive(Debug, Clone)]
pub struct CarHistory {
    /// The tenant of the present case.
    pub tenant: Tenant,
    /// The records of the present VIN. Its cases do not include the present one; the other records include those of earlier VINs.
    pub records: VinRecords,
    /// The VINs that the car had before, with their cases.
    pub earlier_vins: Vec<EarlierVin>,
    /// The questions that the earlier VINs raise for an authority.
    pub questions: Vec<ExportBlocker>,
    /// The damage in those lookups of the repair records that the present decision does not cover.
    pub later_recorded_damage: Vec<FindingKind>,
    /// True if the present exporter is not known to hold the car. Anybody can open a case for any VIN, and must learn nothing by it.
    pub is_withheld: bool,
}

/// A case in the history of a car.
#[derive(Debug, Clone, Copy)]
pub struct HistoricCase<'a> {
    /// Its tenant.
    pub tenant: &'a Tenant,
    /// The VIN under which it was opened.
    pub vin: Vin,
    /// The case, as if it had named the present VIN.
    pub case: &'a Case,
}

impl CarHistory {
    /// All other cases of the car.
    pub fn other_cases(&self) -> impl Iterator<Item = HistoricCase<'_>> {
        let under_earlier_vins = self.earlier_vins.iter().flat_map(|earlier| {
            earlier.cases.iter().map(|case| HistoricCase {
                tenant: &self.tenant,
                vin: earlier.vin,
                case,
            })
        });
        self.records
            .cases
            .iter()
            .map(|(tenant, case)| HistoricCase {
                tenant,
                vin: case.vin,
                case,
            })
            .chain(under_earlier_vins)
    }

    /// The present case, and then all others.
    pub fn all_cases<'a>(&'a self, present: &'a Case) -> impl Iterator<Item = HistoricCase<'a>> {
        std::iter::once(HistoricCase {
            tenant: &self.tenant,
            vin: present.vin,
            case: present,
        })
        .chain(self.other_cases())
    }

    /// The other cases that holders of the car had in this tenant.
    pub fn holders_cases(&self) -> impl Iterator<Item = &Case> {
        // Only a holder's submission stores earlier evidence, so a case with some was the holder's before a sale.
        self.other_cases()
            .filter(|other| *other.tenant == self.tenant)
            .map(|other| other.case)
            .filter(|case| !case.is_about_strangers_car() || !case.earlier_evidence.is_empty())
    }

    /// The holders' cases whose papers count. Anybody can open a draft, so another exporter's count only if it submitted them.
    fn cases_with_papers<'a>(&'a self, present: &'a Case) -> impl Iterator<Item = &'a Case> {
        self.holders_cases().filter(|other| {
            other.exporter.code == present.exporter.code || other.decision.is_some()
        })
    }

    /// The cases that holders of the car submitted in other tenants.
    fn cases_elsewhere(&self) -> impl Iterator<Item = &Case> {
        self.other_cases()
            .filter(|other| *other.tenant != self.tenant)
            .map(|other| other.case)
            .filter(|case| case.decision.is_some() && !case.is_about_strangers_car())
    }

    /// The part of the history that the checks read.
    pub fn collect_evidence(&self, present: &Case, gathered: &GatheredEvidence) -> EarlierEvidence {
        if self.is_withheld {
            return present.earlier_evidence.clone();
        }

        let settled = self.find_settled_readings(present, gathered);
        let earlier = || {
            let cases = self.holders_cases().chain([present]);
            cases.map(|case| &case.earlier_evidence)
        };
        let stored_drops = || earlier().filter_map(|evidence| evidence.odometer_drop.as_deref());
        // The timeline must go on showing a settled reading of the repair records.
        let settled_before = stored_drops()
            .flat_map(list_readings_of_drop)
            .chain(earlier().flat_map(|evidence| evidence.readings.iter().cloned()))
            .filter(|entry| entry.origin == ReadingOrigin::RepairRecords)
            .filter(|entry| !self.is_copy_of_printout(present, entry))
            .filter(|entry| settled.covers(&entry.reading));

        let submitted_mileages = self.list_submitted_mileages(present);
        let readings = self
            .holders_cases()
            .flat_map(Case::submitted_readings)
            .chain(
                self.cases_with_papers(present)
                    .flat_map(|other| other.paper_readings_for(present)),
            )
            .chain(self.earlier_vins.iter().flat_map(EarlierVin::readings))
            .chain(self.list_corrected_readings(gathered, &submitted_mileages))
            .chain(settled_before)
            .map(CarReading::taken_back);

        // A settled drop is kept while no other takes its place, because it can be reopened.
        let new_drop = settled.remove_from(gathered).odometer_drop();
        let odometer_drop = stored_drops()
            .find(|drop| !settled.covers_drop(drop))
            .or(new_drop.as_ref())
            .or_else(|| stored_drops().next())
            .map(|drop| Box::new(prefer_copy_of_repair_records(drop, gathered).clone()));

        let mut settled_entries = self.list_valid_settlements(present, gathered);
        settled_entries.extend(self.list_mistyped_entries(present));

        EarlierEvidence {
            readings: OdometerHistory::new(&GatheredEvidence::default(), readings).into_readings(),
            odometer_drop,
            findings: self
                .earlier_vins
                .iter()
                .flat_map(EarlierVin::findings)
                .collect(),
            paper_findings: self
                .cases_with_papers(present)
                .flat_map(|other| other.paper_findings_for(present))
                .collect(),
            submitted_mileages,
            settled: settled_entries,
            settled_under: self.list_other_vins_of_settlements(present),
            restated_findings: earlier()
                .flat_map(|evidence| evidence.restated_findings.iter().cloned())
                .collect(),
            is_claim_settled: self.is_settled(&self.identify_hold(present, STRANGERS_CLAIM)),
        }
    }

    /// Stores in a submitted case what its decision and its supervision need. The case already has its blockers.
    pub fn record_submission(
        &self,
        present: &mut Case,
        gathered: &GatheredEvidence,
        facts: &FactMap,
    ) {
        for reopening in &self.records.reopenings {
            present.apply_reopening(reopening);
        }
        if self.is_withheld {
            return;
        }

        present.earlier_evidence = self.collect_evidence(present, gathered);
        let evidence = &mut present.earlier_evidence;
        evidence.add_submitted_mileage(gathered);
        evidence
            .restated_findings
            .extend(self.list_restated_findings(facts, gathered));
        self.update_supervision(present);
        let has_settlement_by_tenant = self
            .records
            .settlements
            .iter()
            .any(|settlement| !settlement.by_authority);
        present
            .officer_answers
            .restart_self_settlement(has_settlement_by_tenant);

        let settled: Vec<String> = present
            .decision_records
            .blockers()
            .iter()
            .filter(|blocker| self.is_settled(&self.identify_hold(present, &blocker.id)))
            .map(|blocker| blocker.id.clone())
            .collect();
        for id in settled {
            present.officer_answers.waive_blocker(id);
        }
    }
}

/// The id of an entry. It shows none of its `parts`, because other tenants read it.
pub(super) fn identify_entry(kind: &str, parts: &[&str]) -> String {
    const DIGITS: usize = 24;

    let digest = Digest::of(parts.join("\0").as_bytes()).to_string();
    format!("{kind}-{}", &digest[..DIGITS])
}
