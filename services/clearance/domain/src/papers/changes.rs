//! The changes that make a print outdated.

use std::collections::BTreeSet;

use tongguan_papers::{Change, Draft, Kind};
use uuid::Uuid;

use super::history::{IssueHistory, IssuedPaper};
use super::{PrintedPaper, is_vin_of};
use crate::cases::Case;

/// A contract is signed before its cars are driven to the inspection and to the border.
const MILEAGE_TOLERANCE_KM: u32 = 1_000;

/// Which differences between a print and a draft count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Comparison {
    /// Only those that make the paper wrong. A revision is then due, and a download makes it.
    Outdating,
    /// Every one, for a revision that the clerk asks for.
    Complete,
}

impl PrintedPaper {
    /// The printed values that differ from a draft. It is no change that the clerk types or removes the number that it has.
    fn changes_in(&self, draft: &Draft) -> Vec<Change> {
        let issued_number = self.issue_mark().map(|issue| issue.number);
        let keeps_number = |change: &Change| {
            draft.kind.number_name() == Some(change.printed.name.as_str())
                && issued_number
                    .as_ref()
                    .is_some_and(|number| change.current.is_empty() || change.current == *number)
        };

        let mut changes = draft.changes_since(&self.values);
        changes.retain(|change| !keeps_number(change));
        changes
    }

    /// The changes that make a signed paper wrong. Totals are left out, so the draft needs only the
    /// cars whose changes the caller reads.
    pub fn find_changes_since_signature(&self, draft: &Draft) -> Vec<Change> {
        let mut changes = self.changes_in(draft);
        changes.retain(|change| !change.printed.name.starts_with("total."));

        if draft.kind == Kind::SalesContract {
            changes.retain(changes_the_agreement);
        } else {
            // A paper leaves out a value in which its cars differ, and fewer cars may share it.
            changes.retain(|change| {
                !change.printed.vin.is_empty() || !change.printed.value.is_empty()
            });
        }
        changes
    }
}

/// True if a change is about this car, or about the whole paper.
pub fn concerns_car(change: &Change, case: &Case) -> bool {
    change.printed.vin.is_empty() || is_vin_of(case, &change.printed.vin)
}

impl IssueHistory {
    /// The changes since a print. A void paper has lost its number.
    pub fn find_changes(&self, draft: &Draft, print: &PrintedPaper) -> Vec<Change> {
        if let Some(void) = self
            .find_paper(print.paper_id())
            .filter(|paper| !paper.is_live())
            && let Some(name) = draft.kind.number_name()
        {
            return vec![draft.describe_change(name, void.mark.number.clone(), "")];
        }
        self.compare(draft, print, Comparison::Outdating, |id| {
            self.cars.is_dropped(id)
        })
    }

    /// The changes that call for a revision of a live paper. A refused car stays on it until its sale is cancelled.
    pub fn find_reasons_to_revise(
        &self,
        draft: &Draft,
        paper: &IssuedPaper,
        comparison: Comparison,
    ) -> Vec<Change> {
        self.compare(draft, &paper.latest, comparison, |id| {
            self.cars.has_ended(id)
        })
    }

    /// True if the paper is about finished sales only.
    pub fn have_all_cars_left(&self, print: &PrintedPaper) -> bool {
        let cars = self.cars.current_cases(&print.case_ids);
        cars.iter().all(|id| self.cars.has_left(*id))
    }

    /// Besides its values, an issued paper changes when it loses or gains a car, and a packing list
    /// when its cars get another invoice.
    fn compare(
        &self,
        draft: &Draft,
        print: &PrintedPaper,
        comparison: Comparison,
        is_gone: impl Fn(Uuid) -> bool,
    ) -> Vec<Change> {
        let cars = self.cars.current_cases(&print.case_ids);
        let mut changes = print.changes_in(draft);

        if comparison == Comparison::Outdating {
            if draft.kind == Kind::ProformaInvoice {
                changes.retain(changes_the_offer);
            }
            if draft.kind == Kind::SalesContract {
                changes.retain(changes_the_agreement);
                drop_details_of_removed_cars(&mut changes);
            }
            if self.have_all_cars_left(print) {
                changes.retain(|change| changes_finished_sale(draft, change));
            }
        }

        let gone = cars.iter().filter(|id| is_gone(**id)).count();
        let count = draft.vins.len().saturating_sub(gone);
        if changes.is_empty() && draft.kind.is_issuable() && count != cars.len() {
            changes.push(draft.describe_change(
                "total.cars",
                cars.len().to_string(),
                &count.to_string(),
            ));
        }

        if changes.is_empty()
            && draft.kind == Kind::PackingList
            && let (Some(name), Some(mark)) = (draft.kind.number_name(), print.issue_mark())
            && let Some(number) = self.find_number(draft, print)
            && number.as_str() != mark.number
        {
            changes.push(draft.describe_change(name, mark.number, number.as_str()));
        }
        changes
    }
}

/// False for a company's new address or bank account, and for a value in which the cars differ if
/// the print left it out, as those of version 0.5.0 did.
fn changes_finished_sale(draft: &Draft, change: &Change) -> bool {
    let printed = &change.printed;
    let was_left_out = printed.value.is_empty() && draft.is_unshared(&printed.name);
    !printed.is_about_company() && !was_left_out
}

/// False for the ordinary progress after a pro forma invoice: the car is measured and described, and its route is settled.
fn changes_the_offer(change: &Change) -> bool {
    let printed = &change.printed;
    match printed.name.split_once('.') {
        Some(("car", value)) => matches!(value, "vin" | "price"),
        Some(("shipment", _)) => false,
        Some(("proforma", _) | ("exporter", "bank")) => true,
        _ => !printed.value.is_empty(),
    }
}

/// False for the ordinary progress after a sales contract is signed: its cars are described better
/// and driven a little, and its route is settled.
fn changes_the_agreement(change: &Change) -> bool {
    let printed = &change.printed;
    match printed.name.split_once('.') {
        Some(
            ("car", "vin" | "price" | "findings")
            | ("buyer" | "contract", _)
            | ("exporter", "bank"),
        ) => true,
        Some(("car", "odometer_km")) => {
            match (printed.value.parse::<u32>(), change.current.parse()) {
                (Ok(agreed), Ok(current)) => agreed.abs_diff(current) > MILEAGE_TOLERANCE_KM,
                _ => true,
            }
        }
        Some(("car", "brand" | "model" | "name_en")) => false,
        _ => !printed.value.is_empty(),
    }
}

/// A car that has left the paper is one change, that of its VIN.
fn drop_details_of_removed_cars(changes: &mut Vec<Change>) {
    let is_vin = |change: &Change| change.printed.name == "car.vin";
    let removed: BTreeSet<String> = changes
        .iter()
        .filter(|change| is_vin(change))
        .map(|change| change.printed.vin.clone())
        .collect();
    changes.retain(|change| is_vin(change) || !removed.contains(&change.printed.vin));
}
