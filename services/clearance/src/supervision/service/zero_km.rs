//! Supervision of 0-km cars: the cars themselves, and their trend by exporter, seller and maker.

use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use uuid::Uuid;

use super::{Supervision, SupervisionQuery, decode_offset, page_at_offset};
use crate::cases::service::Page;
use crate::error::Error;
use crate::supervision::store::zero_km::{ZeroKmCar, ZeroKmCount, ZeroKmFilter, ZeroKmGroup};

const DEFAULT_PAGE_SIZE: u32 = 50;

/// The most rows of a page. With the longest names, they stay below gRPC's 4 MiB.
const MAX_PAGE_SIZE: u32 = 1_000;

/// A request for 0-km cars or their figures.
pub(crate) struct ZeroKmRequest {
    pub(crate) list: SupervisionQuery,
    /// Such as `2026-03`; empty for all months.
    pub(crate) month: String,
    pub(crate) max_km: u32,
}

impl Supervision {
    /// Lists one page of the 0-km cars (exported as used although hardly driven) that the caller may see. A supervisor's access
    /// is recorded for their tenants.
    pub(crate) async fn list_zero_km_cars(
        &self,
        caller: &Caller,
        request: &ZeroKmRequest,
    ) -> Result<Page<ZeroKmCar>, Error> {
        const METHOD: &str = "ListZeroKmCars";
        let filter = self.build_zero_km_filter(caller, request)?;
        let tokens = page_token_for_filter(caller, METHOD, filter);
        let before = tokens
            .decode(&request.list.page_token)?
            .and_then(|key| Uuid::try_parse(&key).ok())
            .unwrap_or(Uuid::max());

        let size = PageToken::clamp_size(request.list.page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
        let cars = self
            .store
            .list_zero_km_cars(filter, before, size + 1)
            .await?;
        let (items, next) = tokens.cut_page(cars, size, |car| car.case_id.to_string());
        let items = self
            .callers
            .retain_visible_to_agent(caller, items, |car| car.case_id)
            .await?;

        let tenants = items.iter().map(|car| &car.tenant_id);
        self.callers
            .record_officer_access(caller, METHOD, filter.scope.exporter, tenants)
            .await?;
        Ok(Page { items, next })
    }

    /// Counts the 0-km cars (exported as used although hardly driven) by exporter, seller or maker, and returns one page of the
    /// counts. A supervisor's access is recorded.
    pub(crate) async fn list_zero_km_figures(
        &self,
        caller: &Caller,
        request: &ZeroKmRequest,
        group: ZeroKmGroup,
    ) -> Result<Page<ZeroKmCount>, Error> {
        const METHOD: &str = "ListZeroKmFigures";
        let names_companies = matches!(group, ZeroKmGroup::Exporter | ZeroKmGroup::Seller);
        let filter = ZeroKmFilter {
            scope: self.scope_of_figures(caller, &request.list.exporter, names_companies)?,
            ..self.build_zero_km_filter(caller, request)?
        };
        let tokens = page_token_for_filter(caller, &format!("{METHOD} {group:?}"), filter);
        let offset = decode_offset(&tokens, &request.list.page_token)?;

        let figures = self.store.count_zero_km_cars(filter, group).await?;

        if self.callers.is_supervisor(caller) {
            let tenants = self.store.list_zero_km_tenants(filter).await?;
            self.callers
                .record_officer_access(caller, METHOD, filter.scope.exporter, tenants)
                .await?;
        }

        let size = PageToken::clamp_size(request.list.page_size, MAX_PAGE_SIZE, MAX_PAGE_SIZE);
        Ok(page_at_offset(&tokens, figures, offset, size as i32))
    }

    fn build_zero_km_filter<'a>(
        &self,
        caller: &'a Caller,
        request: &'a ZeroKmRequest,
    ) -> Result<ZeroKmFilter<'a>, Error> {
        Ok(ZeroKmFilter {
            scope: self.supervision_scope(caller, &request.list.exporter)?,
            month: &request.month,
            max_km: request.max_km,
        })
    }
}

fn page_token_for_filter(caller: &Caller, method: &str, filter: ZeroKmFilter<'_>) -> PageToken {
    PageToken::for_query(&[
        caller.tenant.as_str(),
        method,
        filter.scope.exporter,
        filter.month,
        &filter.max_km.to_string(),
    ])
}
