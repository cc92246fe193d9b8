//! Erases a buyer from the records of a sale. Each step can be repeated.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_language::text;

use uuid::Uuid;

use super::Sales;
use crate::domain::trade::buyer::BuyerId;
use crate::domain::trade::warning::SaleWarning;
use crate::error::Error;
use crate::trade::service::CarResult;

impl Sales {
    /// Erases one buyer from these sales, or every buyer from these cases.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn erase_buyers(
        &self,
        caller: &Caller,
        ids: &[Uuid],
        only: Option<BuyerId>,
    ) -> Result<Vec<CarResult>, Error> {
        let tenant = &caller.tenant;
        let cars = self.trade.read_requested_cars(caller, ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        let mut is_buyer_found = only.is_none();
        for &id in ids {
            let mut warnings = Vec::new();
            let erasing = async {
                let of_sale = self
                    .trade
                    .case_store
                    .read_sales_of_car(tenant, &cars.get(id)?.case)
                    .await?
                    .cases_of_sale(id);
                if only.is_some() {
                    is_buyer_found |= !self
                        .erase_from_cases(caller, &of_sale, only)
                        .await?
                        .is_empty();
                    return Ok(());
                }

                if self.erase_from_cases(caller, &[id], None).await?.len() > 1 {
                    warnings.push(SaleWarning::new("SEVERAL_BUYERS_ERASED", |language| {
                        text!(language, "licence-several-buyers-erased")
                    }));
                }
                if of_sale.iter().any(|other| !ids.contains(other)) {
                    warnings.push(SaleWarning::new("OTHER_CASES_NOT_ERASED", |language| {
                        text!(language, "licence-other-cases-not-erased")
                    }));
                }
                Ok(())
            };
            let outcome = erasing.await;
            results.push(CarResult {
                warnings,
                ..cars.build_result(id, outcome)
            });
        }

        if !is_buyer_found {
            for result in results.iter_mut().filter(|result| result.outcome.is_ok()) {
                result
                    .warnings
                    .push(SaleWarning::new("BUYER_NOT_FOUND", |language| {
                        text!(language, "licence-buyer-not-found")
                    }));
            }
        }

        tongguan_storage::erased_pages::truncate_log(&self.trade.case_store.db).await;
        Ok(results)
    }

    /// Returns the buyers that were erased.
    async fn erase_from_cases(
        &self,
        caller: &Caller,
        ids: &[Uuid],
        only: Option<BuyerId>,
    ) -> Result<BTreeSet<BuyerId>, Error> {
        let tenant = &caller.tenant;
        let mut erased = BTreeSet::new();
        for car in self.trade.read_cars(tenant, ids).await?.values() {
            erased.extend(
                self.buyer_links
                    .erase_buyer(tenant, car.case.id, only)
                    .await?,
            );
            erased.extend(self.store.erase_buyer(tenant, car, only).await?);
        }
        erased.extend(self.papers.erase_buyer(tenant, ids, only).await?);

        if only.is_none() || !erased.is_empty() {
            for id in ids {
                self.erase_file_names(caller, *id).await?;
            }
        }
        Ok(erased)
    }

    /// Any file can be named after its buyer, so all names go.
    async fn erase_file_names(&self, caller: &Caller, id: Uuid) -> Result<(), Error> {
        let files = &self.trade.file_store;
        for mut document in files.list_filed_documents(&caller.tenant, id).await? {
            document.file_name.clear();
            files
                .save_filed_document(&caller.tenant, id, &document)
                .await?;
        }
        self.store
            .erase_file_names(&self.trade.callers.change_context(caller), id)
            .await
    }
}
