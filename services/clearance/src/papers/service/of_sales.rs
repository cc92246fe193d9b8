//! Finds the invoice of a sale, and settles its papers when the sale ends.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_papers::Kind;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Papers;
use crate::cases::domain::Case;
use crate::error::Error;
use crate::papers::domain::PrintedPaper;
use crate::papers::domain::sold_cars::SoldCars;
use crate::trade::domain::entered::is_about_buyer;
use crate::trade::service::views::CarView;

impl Papers {
    pub(crate) async fn add_invoice_numbers(
        &self,
        tenant: &Tenant,
        cars: &mut [CarView],
    ) -> Result<(), Error> {
        let cases: Vec<&Case> = cars.iter().map(|car| &car.case).collect();
        let history = self
            .read_prints_of_cars(tenant, &cases, BTreeSet::new(), Some(Kind::Invoice))
            .await?;

        for car in cars {
            let invoices = history.papers_with_any(Kind::Invoice, &[car.case.id]);
            car.invoice_numbers = invoices
                .iter()
                .map(|invoice| invoice.mark.number.clone())
                .collect();
        }
        Ok(())
    }

    /// Revises or voids the issued papers that have these cars, whose sales have ended.
    pub(crate) async fn take_off_papers(
        &self,
        caller: &Caller,
        cases: &[Case],
    ) -> Result<(), Error> {
        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        let history = self.read_issue_history(&caller.tenant, cases).await?;

        for kind in [Kind::Invoice, Kind::PackingList, Kind::ProformaInvoice] {
            for paper in history.papers_with_any(kind, &ids) {
                self.remove_ended_sales(caller, &history, paper).await?;
            }
        }
        Ok(())
    }

    /// True if the sale of a closed case goes on in a later case, as it does after a renewal.
    pub(crate) async fn is_sale_continued(
        &self,
        tenant: &Tenant,
        case: &Case,
    ) -> Result<bool, Error> {
        let cases = self
            .store
            .list_cases_of_cars(tenant, [case.vin].into())
            .await?;
        let cars = SoldCars::new(&cases, &[]);

        let current = cars.current_case(case.id);
        Ok(current != case.id && !cars.has_ended(current))
    }

    /// Erases the copies of every paper that ever had this case, and the buyer in the records of its prints.
    pub(crate) async fn erase_buyer(&self, tenant: &Tenant, case: &Case) -> Result<(), Error> {
        let stored = self
            .store
            .list_prints_of_cases(tenant, &[case.id], None)
            .await?;

        let mut prints: Vec<PrintedPaper> = stored.into_iter().map(|stored| stored.print).collect();
        for print in &mut prints {
            print
                .values
                .retain(|printed| !is_about_buyer(&printed.name));
        }
        Ok(self
            .store
            .erase_copies(tenant, &prints, self.clock.now())
            .await?)
    }
}
