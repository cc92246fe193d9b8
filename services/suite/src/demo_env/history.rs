//! Plays the invented sales, while the demo's clock runs from their first day to the day of the samples.

use time::Date;
use tongguan_api::clearance::v1::ExportDeclaration;

use super::DemoEnv;
use super::business::DAYS_TO_DEPARTURE;
use crate::journey::sale::{Progress, Sale};
use crate::journey::{Actors, JourneyError};

impl DemoEnv {
    /// Takes each sale as far as its progress says. The sales must be in the order of their days.
    pub(crate) async fn play_sales(
        &self,
        sales: &[Sale],
        on_finished: impl Fn(&Sale),
    ) -> Result<(), JourneyError> {
        for sales_of_day in sales.chunk_by(|first, second| first.day == second.day) {
            let day = sales_of_day[0].day;
            self.advance_to(day);

            let mut to_ship = Vec::new();
            for sale in sales_of_day {
                let first_car = &sale.cars[0].dossier;
                let actors =
                    Actors::for_dossier(&self.started.suite, &self.tenant, first_car, &self.clock)
                        .ok_or(JourneyError::RoleMissing)?;
                let case_ids = Box::pin(actors.sell(sale)).await?;
                on_finished(sale);
                if sale.progress >= Progress::Exited {
                    to_ship.push((sale, actors, case_ids));
                }
            }

            for (sale, actors, case_ids) in to_ship {
                self.advance_to(day + DAYS_TO_DEPARTURE);
                Box::pin(actors.ship(sale, &case_ids)).await?;
            }
        }
        Ok(())
    }

    /// The declaration of the sale that has its licence and has not left; `None` if there is no such sale.
    pub(crate) async fn declare_licensed_sale(
        &self,
        sales: &[Sale],
    ) -> Result<Option<ExportDeclaration>, JourneyError> {
        let Some(sale) = sales
            .iter()
            .find(|sale| sale.progress == Progress::Licensed)
        else {
            return Ok(None);
        };
        let actors = Actors::for_dossier(
            &self.started.suite,
            &self.tenant,
            &sale.cars[0].dossier,
            &self.clock,
        )
        .ok_or(JourneyError::RoleMissing)?;
        actors.declare(sale).await.map(Some)
    }

    pub(crate) fn advance_to(&self, day: Date) {
        self.clock.advance(day - self.clock.today_in_china());
    }
}
