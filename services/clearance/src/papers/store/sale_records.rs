//! Answers the questions of `cases` about companies, contracts and scanned papers.

use std::collections::BTreeSet;

use futures::FutureExt as _;
use futures::future::BoxFuture;
use tongguan_storage::Result;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::PaperStore;
use crate::cases::domain::Case;
use crate::cases::domain::admitted_bars::list_admitted_bars;
use crate::cases::store::CaseStore;
use crate::cases::store::sale_records::{CurrentTerms, SaleRecords};
use crate::trade::domain::Company;
use crate::trade::store::TradeStore;

/// The stores that hold the records of sales.
pub(crate) struct StoredSales {
    trade: TradeStore,
    papers: PaperStore,
}

impl StoredSales {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            trade: TradeStore::new(case_store),
            papers: PaperStore::new(case_store),
        }
    }

    async fn read_terms(&self, tenant: &Tenant, cases: &[&Case]) -> Result<Vec<CurrentTerms>> {
        let exporters = cases.iter().map(|case| case.exporter.code.as_str());
        let companies = self
            .trade
            .find_companies(tenant, exporters.collect())
            .await?;

        let licensed: Vec<Uuid> = cases
            .iter()
            .filter(|case| case.awaits_exit_under_licence())
            .map(|case| case.id)
            .collect();
        let contracts = self
            .trade
            .find_contracts_of_cases(tenant, &licensed)
            .await?;

        let to_terms = |case: &&Case| {
            let company = companies
                .get(&case.exporter.code)
                .map(Company::to_declared_facts);
            CurrentTerms {
                admitted_bars: list_admitted_bars(company.iter().chain([&case.declared])),
                contract: contracts.get(&case.id).map(Into::into).unwrap_or_default(),
            }
        };
        Ok(cases.iter().map(to_terms).collect())
    }
}

impl SaleRecords for StoredSales {
    fn find_terms<'a>(
        &'a self,
        tenant: &'a Tenant,
        cases: &'a [&'a Case],
    ) -> BoxFuture<'a, Result<Vec<CurrentTerms>>> {
        self.read_terms(tenant, cases).boxed()
    }

    fn select_scans<'a>(
        &'a self,
        tenant: &'a Tenant,
        hashes: &'a [&'a str],
    ) -> BoxFuture<'a, Result<BTreeSet<String>>> {
        async move {
            let scans = self.papers.find_scans(tenant, hashes).await?;
            Ok(scans.into_iter().map(|scan| scan.sha256).collect())
        }
        .boxed()
    }
}
