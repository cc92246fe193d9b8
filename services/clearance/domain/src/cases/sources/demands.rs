//! States how a car met the four demands of the Ministry of Commerce.

use serde_json::Value;
use tongguan_certificate::Sources;
use tongguan_certificate::demands::{
    Demands, Destination, Inspection, LookupOutcome, RepairRecords, Report, Sender, Usage, ZERO_KM,
};
use tongguan_certificate::sources::{AdmittedBy, Party};
use tongguan_facts::Fact;
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::inspection_standard_name;

use super::Level;
use crate::cases::after_sales_letter::is_after_sales_letter_required;
use crate::cases::document::DocumentKind;
use crate::cases::maintenance_printout::{FROM_PRINTOUT_REASON, UNSUPPORTED};
use crate::cases::verdict::MarketOutcome;
use crate::cases::{Case, Decision};

/// The facts by which markets most often admit or refuse a car.
const FACTS_FOR_DESTINATION: [Fact; 5] = [
    Fact::FirstRegistered,
    Fact::Manufactured,
    Fact::UseNature,
    Fact::Steering,
    Fact::EmissionChina,
];

pub(super) struct DemandsInput<'a> {
    pub(super) case: &'a Case,
    /// The decision in force, whose rule packs a certificate signs.
    pub(super) decided: &'a Decision,
    /// The decision that has the facts.
    pub(super) evidence: &'a Decision,
    pub(super) sources: &'a Sources,
    pub(super) first_registered: Option<PartialDate>,
    pub(super) mileage: Mileage,
}

pub(super) fn state_demands(input: &DemandsInput<'_>) -> Demands {
    Demands {
        inspection: input.state_inspection(),
        repair_records: input.state_repair_records(),
        destination: input.state_destination(),
        usage: input.state_usage(),
        conditions_of_china: Vec::new(),
        changed: Vec::new(),
    }
}

#[derive(Clone, Copy, Default)]
pub(super) struct Mileage {
    /// On the odometer.
    pub(super) shown_km: Option<u32>,
    /// According to other readings, if that is more.
    pub(super) proven_km: Option<u32>,
}

impl Mileage {
    /// The rules read the distance that other readings prove, if the odometer shows less.
    pub(super) fn read(case: &Case, decision: &Decision) -> Self {
        let read_km = |fact: Fact| Some(decision.facts.get(fact.name())?.as_f64()? as u32);
        let judged_km = read_km(Fact::OdometerKm);

        match find_odometer(case) {
            Some(km) if judged_km > Some(km) && judged_km == read_km(Fact::MinimumTrueKm) => Self {
                shown_km: Some(km),
                proven_km: judged_km,
            },
            _ => Self {
                shown_km: judged_km,
                proven_km: None,
            },
        }
    }
}

pub(super) fn find_odometer(case: &Case) -> Option<u32> {
    case.vehicle.as_ref()?.odometer_km
}

impl DemandsInput<'_> {
    fn fact(&self, fact: Fact) -> Option<&Value> {
        self.evidence.facts.get(fact.name())
    }

    fn text_of(&self, fact: Fact) -> Option<&str> {
        self.fact(fact)?.as_str()
    }

    fn list_unattested(&self, facts: &[Fact]) -> Vec<String> {
        facts
            .iter()
            .map(|fact| fact.name())
            .filter(|name| {
                self.sources
                    .level_of(name)
                    .is_some_and(|level| level < Level::Attested)
            })
            .map(str::to_owned)
            .collect()
    }

    fn state_inspection(&self) -> Inspection {
        let Some(standard) = self.text_of(Fact::InspectionStandard) else {
            return Inspection::Missing;
        };
        let particulars = &self.evidence.particulars;

        // Only a body that the sources name is named here, because anybody may read both.
        let mut attestations = self.sources.attested.iter();
        let sender = match attestations.find(|stated| stated.party == Party::InspectionBody) {
            _ if self.evidence.rests_on_paper_report() => Sender::Exporter,
            Some(body) => Sender::Body {
                name: body.name.clone(),
                is_admitted_by_authority: particulars.is_body_admitted
                    || body.admitted_by == AdmittedBy::Authority,
            },
            None => Sender::Unknown,
        };

        Inspection::Report(Report {
            standard: inspection_standard_name(standard).map(str::to_owned),
            day: self
                .text_of(Fact::InspectionPerformed)
                .and_then(|day| day.parse().ok()),
            has_passed: self.fact(Fact::InspectionPassed).and_then(Value::as_bool),
            sender,
            form: particulars.report_form,
        })
    }

    fn state_repair_records(&self) -> RepairRecords {
        let decision = self.evidence;
        let mut reasons = decision.reasons.iter();
        let has_printout = reasons.any(|reason| reason.rule_id() == FROM_PRINTOUT_REASON);

        let outcome = match self.text_of(Fact::LookupOutcome) {
            Some("found") => LookupOutcome::Found,
            Some("found_partial") => LookupOutcome::FoundPartial,
            Some("no_record") => LookupOutcome::NoRecord,
            Some(UNSUPPORTED) if has_printout => LookupOutcome::Printout,
            Some(UNSUPPORTED) => LookupOutcome::NoSource,
            Some("not_authorised") => LookupOutcome::NoAccess,
            _ => LookupOutcome::NoAnswer,
        };
        let records = RepairRecords {
            outcome,
            shows_damage: decision.list_recorded_damage().next().is_some(),
            ..RepairRecords::default()
        };

        match &decision.particulars.lookup {
            _ if !outcome.is_looked_up() => records,
            Some(lookup) => RepairRecords {
                source: lookup.source.clone(),
                day: lookup.answered_on.map(PartialDate::from),
                visits: Some(lookup.records),
                is_simulated: lookup.simulated,
                ..records
            },
            None => RepairRecords {
                is_simulated: decision.simulated,
                ..records
            },
        }
    }

    fn state_destination(&self) -> Destination {
        // China's pack comes first.
        let pack = self.decided.packs.get(1);
        Destination {
            market: self.case.destination,
            rules_version: pack.map_or_default(|pack| pack.version.clone()),
            is_permitted: match self.decided.market_verdict {
                MarketOutcome::Permitted | MarketOutcome::Conditional => Some(true),
                MarketOutcome::Prohibited => Some(false),
                MarketOutcome::Undetermined | MarketOutcome::Other(_) => None,
            },
            unattested_facts: self.list_unattested(&FACTS_FOR_DESTINATION),
            conditions: Vec::new(),
        }
    }

    fn state_usage(&self) -> Usage {
        let applied_on = self.case.application_date();
        let registered_on = self.first_registered.and_then(PartialDate::exact);
        let days = applied_on
            .zip(registered_on)
            .and_then(|(applied_on, registered_on)| {
                u32::try_from((applied_on - registered_on).whole_days()).ok()
            });
        let needs_letter = self.case.vehicle.as_ref().is_some_and(|vehicle| {
            let transfer = vehicle.transfer_pending_export;
            is_after_sales_letter_required(self.first_registered, transfer, applied_on)
        });

        Usage {
            days,
            odometer_km: self.mileage.shown_km,
            proven_km: self.mileage.proven_km,
            has_makers_letter: needs_letter
                .then(|| self.has_document(DocumentKind::AfterSalesConfirmation)),
            supervised_km: self.case.supervised_km().filter(|km| *km <= ZERO_KM),
            unattested_facts: self.list_unattested(&[Fact::FirstRegistered, Fact::OdometerKm]),
        }
    }

    /// True if the rules read an acceptable document of this kind.
    fn has_document(&self, kind: DocumentKind) -> bool {
        let documents = self
            .evidence
            .facts
            .get("documents")
            .and_then(Value::as_array);
        let mut documents = documents.into_iter().flatten();
        documents.any(|document| document["code"] == kind.code())
    }
}
