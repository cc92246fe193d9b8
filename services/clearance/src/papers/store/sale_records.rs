//! Answers the questions of `cases` about companies, contracts and scanned papers.

use std::collections::{BTreeMap, BTreeSet};

use futures::FutureExt as _;
use futures::future::BoxFuture;
use tongguan_storage::Result;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::PaperStore;
use crate::cases::store::CaseStore;
use crate::cases::store::sale_records::{CurrentTerms, SaleRecords};
use crate::domain::cases::Case;
use crate::domain::cases::admitted_bars::list_admitted_bars;
use crate::domain::cases::own_records::ObsoleteScan;
use crate::domain::papers::scans::REVISABLE_KINDS;
use crate::domain::trade::Company;
use crate::licences::store::LicenceStore;
use crate::trade::store::TradeStore;

/// The stores that hold the records of sales.
pub(crate) struct StoredSales {
    trade: TradeStore,
    papers: PaperStore,
    licences: LicenceStore,
}

impl StoredSales {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            trade: TradeStore::new(case_store),
            papers: PaperStore::new(case_store),
            licences: LicenceStore::new(case_store),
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

        let mut obsolete_scans = self.find_new_obsolete_scans(tenant, cases).await?;

        let to_terms = |case: &&Case| {
            let company = companies
                .get(&case.exporter.code)
                .map(Company::to_declared_facts);
            CurrentTerms {
                admitted_bars: list_admitted_bars(company.iter().chain([&case.declared])),
                contract: contracts.get(&case.id).map_or_default(Into::into),
                obsolete_scans: obsolete_scans
                    .remove(&case.id)
                    .unwrap_or_else(|| case.decision_records.obsolete_scans().to_vec()),
            }
        };
        Ok(cases.iter().map(to_terms).collect())
    }

    /// Today's obsolete scans of the cases that have stored others, and were never applied for.
    async fn find_new_obsolete_scans(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<BTreeMap<Uuid, Vec<ObsoleteScan>>> {
        let before_application: Vec<&Case> = cases
            .iter()
            .copied()
            .filter(|case| case.applied_on.is_none() && case.licence.is_none())
            .collect();
        let attached = self
            .papers
            .read_attached_prints(tenant, &before_application, &REVISABLE_KINDS)
            .await?;

        let mut batches = BTreeMap::new();
        let mut changed = BTreeMap::new();
        for case in before_application {
            let scans = attached.list_obsolete_scans(case);
            if scans == case.decision_records.obsolete_scans() {
                continue;
            }
            if let Some(id) = case.batch.filter(|id| !batches.contains_key(id)) {
                batches.insert(id, self.licences.find_batch(tenant, id).await?);
            }

            let batch = case.batch.and_then(|id| batches.get(&id)?.as_ref());
            if !batch.is_some_and(|batch| batch.was_returned_with(case.id)) {
                changed.insert(case.id, scans);
            }
        }
        Ok(changed)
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

    fn list_obsolete_scans<'a>(
        &'a self,
        tenant: &'a Tenant,
        cases: &'a [&'a Case],
    ) -> BoxFuture<'a, Result<Vec<Vec<ObsoleteScan>>>> {
        async move {
            let attached = self
                .papers
                .read_attached_prints(tenant, cases, &REVISABLE_KINDS)
                .await?;
            Ok(cases
                .iter()
                .map(|case| attached.list_obsolete_scans(case))
                .collect())
        }
        .boxed()
    }

    fn select_scans<'a>(
        &'a self,
        tenant: &'a Tenant,
        hashes: &'a [&'a str],
    ) -> BoxFuture<'a, Result<BTreeSet<String>>> {
        async move {
            let scans = self.papers.find_scans(tenant, hashes).await?;
            let latest = scans.into_iter().filter(|scan| scan.is_latest);
            Ok(latest.map(|scan| scan.sha256).collect())
        }
        .boxed()
    }
}
