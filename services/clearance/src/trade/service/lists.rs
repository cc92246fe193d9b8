//! Reads one car, and lists cars and licence batches.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use time::{Date, Duration};
use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::views::{CarView, ViewOptions};
use super::{PageRequest, Trade};
use crate::cases::error::CaseError;
use crate::cases::service::Page;
use crate::cases::service::rights::{agent_credit_code, visible_exporter};
use crate::domain::licences::{Batch, BatchState};
use crate::domain::trade::{DEREGISTRATION_NOTICE_DAYS, Stage};
use crate::error::Error;
use crate::trade::store::lists::{CarFilter, CaseWithStage, ListScope};

/// A request for a list of cars.
pub(crate) struct CarQuery {
    pub(crate) filter: CarFilter,
    pub(crate) stage: Option<Stage>,
    pub(crate) only_suspended: bool,
    pub(crate) only_differing: bool,
    pub(crate) with_expired: bool,
    pub(crate) only_latest: bool,
    pub(crate) options: ViewOptions,
    pub(crate) page: PageRequest,
}

/// A page of cars, and the number of matching cars in each stage that has any.
#[derive(Default)]
pub(crate) struct CarPage {
    pub(crate) cars: Vec<CarView>,
    pub(crate) next: String,
    pub(crate) counts: BTreeMap<Stage, i64>,
}

impl Trade {
    /// Returns the latest deregistration deadline that is near enough to be shown as due today.
    pub(crate) fn deregistration_notice_horizon(&self) -> Date {
        let notice = Duration::days(DEREGISTRATION_NOTICE_DAYS);
        self.clock.today_in_china().saturating_add(notice)
    }

    /// Lists one page of the cars in the caller's reach that match the query, and counts the cars in each stage.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn list_cars(
        &self,
        caller: &Caller,
        query: CarQuery,
    ) -> Result<CarPage, Error> {
        let scope = ListScope {
            with_expired: query.with_expired || query.stage == Some(Stage::Expired),
            only_latest: query.only_latest,
            ..self.scope_of_lists(caller)
        };
        let mut filter = limit_to_caller(caller, query.filter)?;

        // A page token is valid only for the same filter. The filter's debug text masks VINs, so they are added in full.
        let vins: String = filter.vins.iter().map(Vin::as_str).collect();
        let filters = format!("{filter:?} {:?} {vins}", query.stage);
        let tokens = PageToken::for_query(&[caller.tenant.as_str(), "ListCars", &filters]);
        let before = query.page.decode_start_after(&tokens)?;
        let size = query.page.clamped_size();
        let due_until = self.deregistration_notice_horizon();

        self.store
            .prepare_search(scope.reach, &mut filter.words)
            .await?;
        let mut selections = Vec::new();
        if query.only_suspended {
            selections.push(self.store.list_suspended_cases(scope.reach).await?);
        }
        if query.only_differing {
            selections.push(self.store.list_differing_cases(scope.reach).await?);
        }
        for mut selected in selections {
            selected.retain(|id| filter.case_ids.is_empty() || filter.case_ids.contains(id));
            if selected.is_empty() {
                return Ok(CarPage::default());
            }
            filter.case_ids = selected;
        }

        let listed = self
            .store
            .list_cars(scope, &filter, query.stage, due_until, before, size + 1)
            .await?;
        let (listed, next) = tokens.cut_page(listed, size, |last| last.id.to_string());

        let owners = listed.iter().map(|case| case.owner.clone()).collect();
        self.callers
            .record_list_access(caller, "ListCars", owners)
            .await?;

        let (counts, cars) = futures::join!(
            self.store.count_cars(scope, &filter, due_until),
            self.build_views_in_owning_tenants(caller, listed, query.options)
        );
        Ok(CarPage {
            cars: cars?,
            next,
            counts: counts?,
        })
    }

    fn scope_of_lists<'a>(&self, caller: &'a Caller) -> ListScope<'a> {
        ListScope {
            reach: self.callers.reach(caller),
            ..ListScope::within(&caller.tenant)
        }
    }

    /// Builds the view of each car from the records of its own tenant, the newest car first.
    async fn build_views_in_owning_tenants(
        &self,
        caller: &Caller,
        listed: Vec<CaseWithStage>,
        options: ViewOptions,
    ) -> Result<Vec<CarView>, Error> {
        let mut by_tenant: BTreeMap<Tenant, Vec<CaseWithStage>> = BTreeMap::new();
        for case in listed {
            by_tenant
                .entry(case.owner.tenant()?)
                .or_default()
                .push(case);
        }

        let mut views = Vec::new();
        for (tenant, cases) in by_tenant {
            let reader = if tenant == caller.tenant {
                caller
            } else {
                &caller.acting_in_tenant(tenant)
            };
            views.extend(self.build_car_views(reader, &cases, options).await?);
        }
        views.sort_by_key(|view| Reverse(view.case.id));
        Ok(views)
    }

    /// Reads one car with all its tasks and its estimated import charges.
    pub(crate) async fn get_car(&self, caller: &Caller, id: Uuid) -> Result<CarView, Error> {
        let filter = limit_to_caller(caller, CarFilter::default())?;
        let staged = self
            .find_case_with_stage(&caller.tenant, filter, id)
            .await?;

        let options = ViewOptions {
            with_tasks: true,
            with_charges: true,
            is_fresh: true,
        };
        let mut views = Box::pin(self.build_car_views(caller, &[staged], options)).await?;
        views.pop().ok_or_else(|| CaseError::NotFound { id }.into())
    }

    /// Reads the stage of one case. Returns "not found" unless the case matches the filter.
    pub(crate) async fn find_case_with_stage(
        &self,
        tenant: &Tenant,
        filter: CarFilter,
        id: Uuid,
    ) -> Result<CaseWithStage, Error> {
        let filter = CarFilter {
            case_ids: vec![id],
            ..filter
        };
        let mut listed = self
            .store
            .list_cars(
                ListScope::within(tenant),
                &filter,
                None,
                self.deregistration_notice_horizon(),
                None,
                1,
            )
            .await?;
        listed
            .pop()
            .ok_or_else(|| CaseError::NotFound { id }.into())
    }

    /// Lists the batches in the caller's reach, newest first.
    pub(crate) async fn list_batches(
        &self,
        caller: &Caller,
        state: Option<BatchState>,
        page: PageRequest,
    ) -> Result<Page<Batch>, Error> {
        let state_name = state.map_or("", BatchState::as_str);
        let tokens =
            PageToken::for_query(&[caller.tenant.as_str(), "ListLicenceBatches", state_name]);
        let before = page.decode_start_after(&tokens)?;
        let size = page.clamped_size();

        let batches = self
            .store
            .list_batches(
                self.scope_of_lists(caller),
                caller.party(),
                state,
                before,
                size + 1,
            )
            .await?;
        let (page, next) = tokens.cut_page(batches, size, |(_, last)| last.id.to_string());

        let (owners, items) = page.into_iter().unzip();
        self.callers
            .record_list_access(caller, "ListLicenceBatches", owners)
            .await?;
        Ok(Page { items, next })
    }
}

/// Limits a filter to the cases that the caller may see.
fn limit_to_caller(caller: &Caller, filter: CarFilter) -> Result<CarFilter, Error> {
    Ok(CarFilter {
        exporter: visible_exporter(caller, &filter.exporter)?.to_owned(),
        agent: agent_credit_code(caller).map(str::to_owned),
        ..filter
    })
}
