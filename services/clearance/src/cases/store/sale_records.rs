//! What cases need to know from the tables of `trade` and `papers`, which they may not read themselves.

use std::collections::BTreeSet;

use futures::future::BoxFuture;
use tongguan_storage::Result;
use tongguan_vocabulary::Tenant;

use crate::domain::cases::current_judgement::CurrentContract;
use crate::domain::cases::own_records::ObsoleteScan;
use crate::domain::cases::{Case, DeclaredFacts};

/// What the exporter's company, contract and papers say today about one case.
pub(crate) struct CurrentTerms {
    /// The bars that the company or the case admits.
    pub(crate) admitted_bars: DeclaredFacts,
    /// Empty unless the car is licensed and has not left. Other cases get their terms copied.
    pub(crate) contract: CurrentContract,
    /// The scans of void or replaced papers that hold the car. From its application on, these are
    /// the ones that the case has stored, because a later one only warns.
    pub(crate) obsolete_scans: Vec<ObsoleteScan>,
}

/// The records of sales. `papers` implements this on the stores, because the services of `trade`
/// and `papers` hold the judge themselves.
pub(crate) trait SaleRecords: Send + Sync {
    /// Today's terms of these cases, in order.
    fn find_terms<'a>(
        &'a self,
        tenant: &'a Tenant,
        cases: &'a [&'a Case],
    ) -> BoxFuture<'a, Result<Vec<CurrentTerms>>>;

    /// For each of these cases, the scans of papers that are void or replaced today.
    fn list_obsolete_scans<'a>(
        &'a self,
        tenant: &'a Tenant,
        cases: &'a [&'a Case],
    ) -> BoxFuture<'a, Result<Vec<Vec<ObsoleteScan>>>>;

    /// Selects the files that are the latest scans of printed papers, by their hashes.
    fn select_scans<'a>(
        &'a self,
        tenant: &'a Tenant,
        hashes: &'a [&'a str],
    ) -> BoxFuture<'a, Result<BTreeSet<String>>>;
}
