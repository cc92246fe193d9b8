//! Moves a company whose credit code was mistyped to the right one.

use tongguan_access::Caller;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::Sales;
use crate::domain::cases::State;
use crate::domain::trade::Company;
use crate::domain::trade::replacement::Replacement;
use crate::error::Error;
use crate::sales::store::SaleChange;
use crate::trade::service::MAX_CARS;
use crate::trade::store::follow_ups::FollowUpKind;
use crate::trade::store::lists::{CarFilter, ListScope};

impl Sales {
    /// Gives each open car a new case, and then moves contracts and company. So a repeated request completes an interrupted one.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn replace_company_code(
        &self,
        caller: &Caller,
        old_code: &str,
        code: &str,
    ) -> Result<(), Error> {
        let tenant = &caller.tenant;
        let refuse = |problem: &str| {
            Err(Error::invalid_field(
                "company_code",
                FieldFault::unchangeable(problem),
            ))
        };
        if !self.trade.reports_own_steps(tenant) {
            return refuse("can be corrected only by the operator where an authority works");
        }

        let Some(stored) = self.trade.store.find_company(tenant, old_code).await? else {
            return Ok(());
        };
        if self.trade.store.find_only_company(tenant).await?.is_none() {
            return refuse("can be corrected only in a tenant with one company");
        }
        let standing = self
            .trade
            .case_store
            .find_compliance_status(tenant, old_code);
        if standing.await?.is_some() {
            return refuse(
                "cannot be corrected any more, because an officer recorded its standing",
            );
        }

        let all_cars = CarFilter {
            exporter: old_code.to_owned(),
            ..CarFilter::default()
        };
        for licensed in [
            CarFilter {
                state: Some(State::Licensed),
                ..all_cars.clone()
            },
            CarFilter {
                with_certificate: true,
                ..all_cars.clone()
            },
        ] {
            if !self.list_first_cars(caller, &licensed).await?.is_empty() {
                return refuse("cannot be corrected any more, because a licence names it");
            }
        }

        let company = Company {
            code: code.to_owned(),
            ..stored
        };
        let change = SaleChange {
            replacement: Some(Replacement::Company(&company)),
            ..SaleChange::default()
        };
        let follow_up = self.trade.new_follow_up(caller, FollowUpKind::SettlePapers);

        // A replaced case leaves the list.
        loop {
            let ids = self.list_first_cars(caller, &all_cars).await?;
            if ids.is_empty() {
                return Ok(self
                    .trade
                    .store
                    .replace_company(tenant, old_code, &company)
                    .await?);
            }

            for car in self.trade.read_cars(tenant, &ids).await?.values() {
                self.trade
                    .files
                    .copy_files_to_exporter(caller, &car.case, code)
                    .await?;
                self.change(caller, car, change, &follow_up).await?;
            }
        }
    }

    async fn list_first_cars(
        &self,
        caller: &Caller,
        filter: &CarFilter,
    ) -> Result<Vec<Uuid>, Error> {
        let due_until = self.trade.deregistration_notice_horizon();
        let listed = self
            .trade
            .store
            .list_cars(
                ListScope::within(&caller.tenant),
                filter,
                None,
                due_until,
                None,
                MAX_CARS as u32,
            )
            .await?;
        Ok(listed.into_iter().map(|case| case.id).collect())
    }
}
