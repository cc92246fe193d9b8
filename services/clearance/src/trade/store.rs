//! SQL of companies, contracts and the terms of cars.

pub(crate) mod cars;
pub(crate) mod clauses;
pub(crate) mod contracts;
pub(crate) mod entered;
pub(crate) mod follow_ups;
pub(crate) mod kept_terms;
pub(crate) mod lists;
pub(crate) mod number_series;
pub(crate) mod restored_numbers;
pub(crate) mod search;
pub(crate) mod term_changes;

use tongguan_storage::Database;

use crate::cases::store::CaseStore;

/// The SQL of companies, contracts and the terms of cars.
#[derive(Clone)]
pub(crate) struct TradeStore {
    db: Database,
    case_store: CaseStore,
}

impl TradeStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
            case_store: case_store.clone(),
        }
    }
}
