//! Cancels sales, and erases their buyers. Each step can be repeated, so a second call completes an interrupted one.

use std::sync::Arc;

use tongguan_access::Caller;
use tracing::instrument;
use uuid::Uuid;

use crate::buyer_links::service::BuyerLinks;
use crate::cases::domain::{Case, State};
use crate::error::Error;
use crate::papers::service::Papers;
use crate::supervision::service::officers::Officers;
use crate::trade::service::{Car, CarResult, Trade};

/// The use cases that end a sale.
pub(crate) struct Sales {
    pub(crate) trade: Arc<Trade>,
    pub(crate) papers: Arc<Papers>,
    pub(crate) buyer_links: Arc<BuyerLinks>,
    pub(crate) officers: Arc<Officers>,
}

impl Sales {
    #[instrument(skip_all)]
    pub(crate) async fn cancel_sales(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        let cars = self.trade.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        let mut cancelled = Vec::new();
        for id in ids {
            let outcome = match cars.get_as_exporter(id) {
                Ok(car) => self
                    .cancel_sale(caller, &car.case)
                    .await
                    .map(|()| cancelled.push(car.case.clone())),
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }

        // All cars at once, so that an invoice gets one revision.
        self.papers.take_off_papers(caller, &cancelled).await?;
        Ok(results)
    }

    async fn cancel_sale(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        match (case.state, case.certificate) {
            (State::Expired | State::Invalidated, _) => {
                if self.papers.is_sale_continued(&caller.tenant, case).await? {
                    return Err(Error::CaseOpen { vin: case.vin });
                }
                self.trade.end_sale_of_closed_case(caller, case).await?;
            }
            (_, Some(certificate)) => {
                self.officers
                    .revoke_for_cancelled_sale(caller, certificate)
                    .await?;
            }
            (_, None) => self.trade.take_off_sale(caller, case).await?,
        }
        self.buyer_links
            .end_links_of_car(&caller.tenant, case.id)
            .await
    }

    #[instrument(skip_all)]
    pub(crate) async fn erase_buyers(
        &self,
        caller: &Caller,
        ids: Vec<Uuid>,
    ) -> Result<Vec<CarResult>, Error> {
        let cars = self.trade.read_requested_cars(caller, &ids).await?;

        let mut results = Vec::with_capacity(ids.len());
        for id in ids {
            let outcome = match cars.get(id) {
                Ok(car) => self.erase_buyer(caller, car).await,
                Err(error) => Err(error),
            };
            results.push(cars.build_result(id, outcome));
        }
        Ok(results)
    }

    async fn erase_buyer(&self, caller: &Caller, car: &Car) -> Result<(), Error> {
        let tenant = &caller.tenant;
        self.buyer_links
            .end_links_of_car(tenant, car.case.id)
            .await?;
        self.trade.erase_buyer(tenant, car).await?;
        self.papers.erase_buyer(tenant, &car.case).await
    }
}
