//! The settlements of a car's entries, and what follows when one is taken back.

use std::collections::BTreeSet;

use tongguan_vocabulary::Vin;
use tongguan_vocabulary::evidence::FindingKind;
use uuid::Uuid;

use super::CarHistory;
use crate::cases::Case;
use crate::cases::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};

const REOPENED: &str = "reopened-";

/// An officer's word that an entry no longer counts against the car.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Settlement {
    /// The VIN under which it was made.
    pub vin: Vin,
    /// The id of the entry.
    pub entry: String,
    /// The kind of finding, if the entry is one.
    pub finding: Option<FindingKind>,
    /// False if a tenant without an authority settled the entry for itself.
    pub by_authority: bool,
}

/// An officer's word that a settlement was wrong.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reopening {
    /// An entry can be reopened more than once, and each time has its own id.
    pub id: Uuid,
    /// The VIN of the case in which it was made, or that of a settlement which it took back.
    pub vin: Vin,
    /// The id of the entry.
    pub entry: String,
    /// The id of the blocker that the settlement waived.
    pub waived_blocker: Option<String>,
    /// False if a tenant without an authority reopened the entry for itself.
    pub by_authority: bool,
}

impl Reopening {
    /// The question to an officer, if the decision of a case relied on the settlement.
    pub fn to_blocker(&self, case: &Case) -> Option<ExportBlocker> {
        let is_same_car = case.list_vins_of_settlements().any(|vin| vin == self.vin);
        let has_waiver = self
            .waived_blocker
            .as_ref()
            .is_some_and(|id| case.officer_answers.waived_blockers().contains(id));
        let has_relied = has_waiver || case.earlier_evidence.settled.contains(&self.entry);

        let origin = if self.by_authority {
            BlockerOrigin::Register
        } else {
            BlockerOrigin::OwnTenant
        };
        (is_same_car && has_relied)
            .then(|| ExportBlocker::new(self.blocker_id(), BlockerKind::Alarm, origin))
    }

    fn blocker_id(&self) -> String {
        format!("{REOPENED}{}", self.id)
    }
}

impl ExportBlocker {
    /// True if a settlement on which the decision relied was taken back.
    pub fn is_reopened_settlement(&self) -> bool {
        self.id.starts_with(REOPENED)
    }
}

impl Case {
    /// The VINs whose settlements the decision may have relied on.
    pub fn list_vins_of_settlements(&self) -> impl Iterator<Item = Vin> {
        let others = self.former_vins.iter();
        let others = others.chain(&self.earlier_evidence.settled_under);
        others.copied().chain([self.vin])
    }

    /// Ends the waiver that the settlement gave, for a case that is about to be decided with the
    /// entry. The reopening then asks nothing more, and a later waiver stays.
    pub fn apply_reopening(&mut self, reopening: &Reopening) {
        if self.officer_answers.waive_blocker(reopening.blocker_id())
            && let Some(id) = &reopening.waived_blocker
        {
            self.officer_answers.end_waiver(id);
        }
    }
}

impl CarHistory {
    /// The settlements of an entry. The company and an authority can each have made one.
    pub fn list_settlements(&self, entry: &str) -> impl Iterator<Item = &Settlement> {
        let settlements = self.records.settlements.iter();
        settlements.filter(move |settlement| settlement.entry == entry)
    }

    pub(super) fn is_settled(&self, entry: &str) -> bool {
        self.list_settlements(entry).next().is_some()
    }

    pub(super) fn list_other_vins_of_settlements(&self, present: &Case) -> BTreeSet<Vin> {
        let vins = self
            .records
            .settlements
            .iter()
            .map(|settlement| settlement.vin);
        vins.filter(|vin| *vin != present.vin).collect()
    }

    pub(super) fn is_reopened_by_authority(&self, entry: &str) -> bool {
        let mut reopenings = self.records.reopenings.iter();
        reopenings.any(|reopening| reopening.by_authority && reopening.entry == entry)
    }

    /// True if one of the entry's settlements is an authority's.
    pub fn is_settled_by_authority(&self, entry: &str) -> bool {
        self.list_settlements(entry)
            .any(|settlement| settlement.by_authority)
    }
}
