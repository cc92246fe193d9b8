//! A paper names cases, but bills cars. A car that is renewed, or whose VIN is corrected, goes on with its sale in a new case.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_vocabulary::Vin;
use uuid::Uuid;

use crate::cases::domain::State;

/// The part of a case that says to which sale it belongs.
#[derive(Debug, Clone)]
pub struct CaseOutline {
    /// The case.
    pub id: Uuid,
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
    /// True if its sale was cancelled after the licence. An officer's revocation alone ends no sale.
    pub is_sale_cancelled: bool,
}

impl CaseOutline {
    fn is_closed(&self) -> bool {
        matches!(
            self.state,
            State::Withdrawn | State::Invalidated | State::Expired
        )
    }

    /// True if another case of the car belongs to the sale of this closed one.
    fn goes_on_in(&self, other: &Self) -> bool {
        let is_renewal = self.state != State::Withdrawn
            && self.exporter == other.exporter
            && self.destination == other.destination;
        self.is_closed()
            && !self.is_sale_cancelled
            && self.contract == other.contract
            && (self.contract.is_some() || is_renewal)
    }
}

/// The cars behind some cases. An unknown case stands for a car of its own that is still sold.
#[derive(Debug, Clone, Default)]
pub struct SoldCars {
    vins: BTreeMap<Uuid, Vin>,
    current_cases: BTreeMap<Uuid, Uuid>,
    ended: BTreeSet<Uuid>,
    refused: BTreeSet<Uuid>,
}

impl SoldCars {
    /// `cases` has all cases of each of its cars. A refused car counts as sold while it is among the `selected` ones.
    pub fn new(cases: &[CaseOutline], selected: &[Uuid]) -> Self {
        let mut by_vin: BTreeMap<Vin, Vec<&CaseOutline>> = BTreeMap::new();
        for case in cases {
            by_vin.entry(case.vin).or_default().push(case);
        }

        let mut cars = Self::default();
        for case in cases {
            let of_car = &by_vin[&case.vin];
            let of_sale = of_car.iter().filter(|other| case.goes_on_in(other));
            let cancelled = of_sale
                .clone()
                .filter(|other| other.is_sale_cancelled && other.id > case.id)
                .min_by_key(|other| other.id);
            let current = of_sale.max_by_key(|other| (!other.is_closed(), other.id));
            cars.vins.insert(case.id, case.vin);
            cars.current_cases.insert(
                case.id,
                cancelled.or(current).map_or(case.id, |current| current.id),
            );

            let is_replaced = case.is_closed()
                && of_car
                    .iter()
                    .any(|other| !other.is_closed() || other.id > case.id);
            if case.state == State::Withdrawn || case.is_sale_cancelled || is_replaced {
                cars.ended.insert(case.id);
            } else if case.state == State::Refused && !selected.contains(&case.id) {
                cars.refused.insert(case.id);
            }
        }
        cars
    }

    /// The case in which the sale of this case is today.
    pub fn current_case(&self, id: Uuid) -> Uuid {
        self.current_cases.get(&id).copied().unwrap_or(id)
    }

    /// The [current case](Self::current_case) of each of these.
    pub fn current_cases(&self, ids: &[Uuid]) -> Vec<Uuid> {
        ids.iter().map(|id| self.current_case(*id)).collect()
    }

    /// True if the case was cancelled, or another has taken its place.
    pub fn has_ended(&self, id: Uuid) -> bool {
        self.ended.contains(&id) || self.current_case(id) != id
    }

    /// True if a paper for the other cars of its sale does without this one.
    pub fn is_dropped(&self, id: Uuid) -> bool {
        self.has_ended(id) || self.refused.contains(&id)
    }

    /// True if both cases are about one car, in whatever sale.
    pub fn is_same_car(&self, first: Uuid, second: Uuid) -> bool {
        first == second
            || self
                .vins
                .get(&first)
                .is_some_and(|vin| self.vins.get(&second) == Some(vin))
    }

    /// All cases of the cars of these cases.
    pub fn all_cases_of(&self, ids: &[Uuid]) -> Vec<Uuid> {
        let vins: BTreeSet<&Vin> = ids.iter().filter_map(|id| self.vins.get(id)).collect();
        self.vins
            .iter()
            .filter(|(_, vin)| vins.contains(vin))
            .map(|(id, _)| *id)
            .collect()
    }
}
