//! A sale is one car sold under one contract. It goes on in a new case when the car is renewed, or its VIN is corrected.
//!
//! Only the sale's id is stored. Its current case and its end follow from the states of its cases.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::{Case, State};

/// The part of a case that says how its sale stands.
#[derive(Debug, Clone)]
pub struct CaseOutline {
    /// The case.
    pub id: Uuid,
    /// Its sale, which has the id of its first case.
    pub sale: Uuid,
    /// The VIN that its car has today.
    pub vin: Vin,
    /// Credit code of the exporter.
    pub exporter: String,
    /// The destination market.
    pub destination: String,
    /// The contract, if it has one.
    pub contract: Option<Uuid>,
    /// The state.
    pub state: State,
    /// True if the exporter cancelled the sale, or moved the car to another. An officer's revocation alone ends no sale.
    pub is_sale_cancelled: bool,
    /// True if its certificate was used.
    pub has_left: bool,
}

impl CaseOutline {
    /// The outline of a case that begins a sale.
    pub fn of_new_case(case: &Case, contract: Option<Uuid>) -> Self {
        Self {
            id: case.id,
            sale: case.id,
            vin: case.vin,
            exporter: case.exporter.code.clone(),
            destination: case.destination.to_string(),
            contract,
            state: case.state,
            is_sale_cancelled: false,
            has_left: false,
        }
    }

    /// Chooses the sale of a case that names no predecessor, because it is opened by its VIN or an earlier version stored it.
    /// `earlier` has the cases of its car before it, oldest first.
    pub fn choose_sale(&self, earlier: &[Self]) -> Uuid {
        // A late exit opens an earlier case again.
        let predecessor = earlier.iter().rfind(|other| {
            other.can_go_on_in(self) || !other.state.is_closed() && self.can_go_on_in(other)
        });

        predecessor
            .map(|predecessor| predecessor.sale)
            .filter(|sale| {
                !earlier
                    .iter()
                    .any(|other| other.sale == *sale && other.is_sale_cancelled)
            })
            .unwrap_or(self.id)
    }

    fn can_go_on_in(&self, other: &Self) -> bool {
        let is_renewal = (self.state != State::Withdrawn || self.is_sale_cancelled)
            && self.exporter == other.exporter
            && self.destination == other.destination;
        self.state.is_closed()
            && self.contract == other.contract
            && (self.contract.is_some() || is_renewal)
    }
}

/// The sales of some cars. An unknown case stands for a car of its own that is still sold.
#[derive(Debug, Clone, Default)]
pub struct SoldCars {
    cases: BTreeMap<Uuid, CaseOutline>,
    /// The current case of each sale.
    current_cases: BTreeMap<Uuid, Uuid>,
    /// The case that each car has today, in whatever sale.
    latest_cases: BTreeMap<Vin, Uuid>,
    cancelled_sales: BTreeSet<Uuid>,
    selected: Vec<Uuid>,
}

impl SoldCars {
    /// `cases` has all cases of each of its cars. Only those of the companies that have the `selected` cases count.
    pub fn new(mut cases: Vec<CaseOutline>, selected: &[Uuid]) -> Self {
        let own = || cases.iter().filter(|case| selected.contains(&case.id));
        let exporters: BTreeSet<String> = own().map(|case| case.exporter.clone()).collect();
        // Sales and contracts stay with a company whose credit code is corrected.
        let sales: BTreeSet<Uuid> = own().map(|case| case.sale).collect();
        let contracts: BTreeSet<Uuid> = own().filter_map(|case| case.contract).collect();
        cases.retain(|case| {
            exporters.contains(&case.exporter)
                || sales.contains(&case.sale)
                || case.contract.is_some_and(|id| contracts.contains(&id))
        });

        // The last entry of a key wins: the open case, or else the newest.
        cases.sort_by_key(|case| (!case.state.is_closed(), case.id));
        Self {
            current_cases: cases.iter().map(|case| (case.sale, case.id)).collect(),
            latest_cases: cases.iter().map(|case| (case.vin, case.id)).collect(),
            cancelled_sales: cases
                .iter()
                .filter(|case| case.is_sale_cancelled)
                .map(|case| case.sale)
                .collect(),
            cases: cases.into_iter().map(|case| (case.id, case)).collect(),
            selected: selected.to_vec(),
        }
    }

    /// The cases for which these sales were read.
    pub fn selected(&self) -> &[Uuid] {
        &self.selected
    }

    /// All cases, oldest first.
    pub fn cases(&self) -> impl Iterator<Item = &CaseOutline> {
        self.cases.values()
    }

    /// The id of this case's sale.
    pub fn sale_of(&self, id: Uuid) -> Uuid {
        self.cases.get(&id).map_or(id, |case| case.sale)
    }

    /// All cases of this case's sale, oldest first.
    pub fn cases_of_sale(&self, id: Uuid) -> Vec<Uuid> {
        let sale = self.sale_of(id);
        self.cases()
            .filter(|case| case.sale == sale)
            .map(|case| case.id)
            .collect()
    }

    /// The case in which the sale of this case is today.
    pub fn current_case(&self, id: Uuid) -> Uuid {
        self.find_closed(id)
            .map_or(id, |case| self.current_cases[&case.sale])
    }

    /// The [current case](Self::current_case) of each of these.
    pub fn current_cases(&self, ids: &[Uuid]) -> Vec<Uuid> {
        ids.iter().map(|id| self.current_case(*id)).collect()
    }

    /// True if this case is closed, and its sale cannot go on.
    pub fn is_cancelled(&self, id: Uuid) -> bool {
        self.find_closed(id)
            .is_some_and(|case| self.cancelled_sales.contains(&case.sale))
    }

    /// True if the case's sale was cancelled, or another case has taken its place.
    pub fn is_over(&self, id: Uuid) -> bool {
        self.is_cancelled(id)
            || self
                .find_closed(id)
                .is_some_and(|case| self.latest_cases[&case.vin] != id)
    }

    /// True if the case [is over](Self::is_over), or was withdrawn.
    pub fn has_ended(&self, id: Uuid) -> bool {
        self.is_over(id)
            || self
                .find_closed(id)
                .is_some_and(|case| case.state == State::Withdrawn)
    }

    /// The other case in which the sale of this one goes on; `None` if there is none.
    pub fn find_continuation(&self, id: Uuid) -> Option<&CaseOutline> {
        self.cases
            .get(&self.current_case(id))
            .filter(|current| current.id != id && !self.has_ended(current.id))
    }

    /// True if the car has left China under this case.
    pub fn has_left(&self, id: Uuid) -> bool {
        self.cases.get(&id).is_some_and(|case| case.has_left)
    }

    /// True if a paper for the other cars does without this one. A refused car counts as sold while it is selected.
    pub fn is_dropped(&self, id: Uuid) -> bool {
        let is_refused = self
            .cases
            .get(&id)
            .is_some_and(|case| case.state == State::Refused);
        self.has_ended(id) || is_refused && !self.selected.contains(&id)
    }

    /// True if both cases are about one car, in whatever sale.
    pub fn is_same_car(&self, first: Uuid, second: Uuid) -> bool {
        first == second
            || self
                .vin_of(first)
                .is_some_and(|vin| self.vin_of(second) == Some(vin))
    }

    /// All cases of the cars of these cases.
    pub fn all_cases_of(&self, ids: &[Uuid]) -> Vec<Uuid> {
        let vins: BTreeSet<Vin> = ids.iter().filter_map(|id| self.vin_of(*id)).collect();
        self.cases()
            .filter(|case| vins.contains(&case.vin))
            .map(|case| case.id)
            .collect()
    }

    fn vin_of(&self, id: Uuid) -> Option<Vin> {
        self.cases.get(&id).map(|case| case.vin)
    }

    fn find_closed(&self, id: Uuid) -> Option<&CaseOutline> {
        self.cases.get(&id).filter(|case| case.state.is_closed())
    }
}
