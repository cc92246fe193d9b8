//! Supervision of 0-km cars: the cars themselves, and their trend by exporter, seller and maker.

use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use uuid::Uuid;

use super::{Supervision, SupervisionQuery, decode_offset, page_at_offset};
use crate::cases::service::Page;
use crate::cases::store::owning_tenant::RecordOwner;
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
    pub(crate) from_month: String,
    pub(crate) seller: Option<String>,
    pub(crate) maker: String,
    pub(crate) max_km: u32,
}

impl Supervision {
    /// Lists one page of the 0-km cars (exported as used although hardly driven) that the caller may see. A supervisor's access
    /// is recorded for their exporters.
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

        let owners = items
            .iter()
            .map(|car| RecordOwner::new(&car.tenant_id, &car.exporter_code))
            .collect();
        self.callers
            .record_list_access(caller, METHOD, owners)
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

        self.backfill_origins().await?;
        let figures = self.store.count_zero_km_cars(filter, group).await?;

        if self.callers.reach(caller).is_nationwide() {
            let owners = self.store.list_owners_of_zero_km_cars(filter).await?;
            self.callers
                .record_list_access(caller, METHOD, owners)
                .await?;
        }

        let size = PageToken::clamp_size(request.list.page_size, MAX_PAGE_SIZE, MAX_PAGE_SIZE);
        Ok(page_at_offset(&tokens, figures, offset, size as i32))
    }

    pub(super) fn build_zero_km_filter<'a>(
        &self,
        caller: &'a Caller,
        request: &'a ZeroKmRequest,
    ) -> Result<ZeroKmFilter<'a>, Error> {
        Ok(ZeroKmFilter {
            scope: self.supervision_scope(caller, &request.list.exporter)?,
            month: &request.month,
            from_month: &request.from_month,
            seller: request.seller.as_deref(),
            maker: &request.maker,
            max_km: request.max_km,
        })
    }
}

fn page_token_for_filter(caller: &Caller, method: &str, filter: ZeroKmFilter<'_>) -> PageToken {
    let max_km = filter.max_km.to_string();
    let mut query = vec![
        caller.tenant.as_str(),
        method,
        filter.scope.exporter,
        filter.month,
        &max_km,
        filter.from_month,
        filter.maker,
    ];
    query.extend(filter.seller);
    PageToken::for_query(&query)
}
