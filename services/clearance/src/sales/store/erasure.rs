//! Erases a buyer from what is stored for one case. The contract stays as it is.

use tongguan_storage as storage;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::SaleStore;
use crate::cases::store::ChangeContext;
use crate::cases::store::case::lock_case;
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::write::write_cases;
use crate::domain::trade::Car;
use crate::domain::trade::buyer::BuyerId;
use crate::domain::trade::kept_terms::BUYER_NAME;
use crate::error::Error;
use crate::trade::store::entered::save_entered_values;
use crate::trade::store::kept_terms::{read_kept_terms, write_kept_terms};

impl SaleStore {
    /// Erases one buyer, or any, from the kept terms and the entered values of a car. Returns the erased buyers.
    pub(crate) async fn erase_buyer(
        &self,
        tenant: &Tenant,
        car: &Car,
        only: Option<BuyerId>,
    ) -> Result<Vec<BuyerId>, Error> {
        let id = car.case.id;
        let is_meant = |buyer| only.is_none() || buyer == only;

        storage::transaction!(self.db, Error, |tx| {
            lock_case(tx, tenant, id).await?;
            let kept = read_kept_terms(tx, tenant, id)
                .await?
                .filter(|kept| is_meant(kept.buyer_id()));
            let mut erased = Vec::new();

            // Values that were entered for papers belong to the buyer whom the car has, or has kept.
            let buyer = car.trade.terms_of_today().buyer_id();
            if is_meant(buyer) || car.trade.contract.is_some() && kept.is_some() {
                let mut entered = car.trade.entered.clone();
                erased.extend(entered.get(BUYER_NAME).and(buyer));
                entered.erase_buyer();
                save_entered_values(tx, tenant, id, &entered).await?;
            }

            if let Some(mut kept) = kept {
                erased.extend(kept.buyer_id());
                kept.erase_buyer();
                write_kept_terms(tx, tenant, &[(id, kept)].into()).await?;
            }
            Ok(erased)
        })
    }

    /// Forgets the names of a case's files. No decision reads them, so the case gets no event.
    pub(crate) async fn erase_file_names(
        &self,
        context: &ChangeContext,
        id: Uuid,
    ) -> Result<(), Error> {
        storage::transaction!(self.db, Error, |tx| {
            let mut tracked = lock_case(tx, &context.tenant, id).await?;
            for document in &mut tracked.case.documents {
                document.file_name.clear();
            }

            let write = CaseWrite::new(&context.tenant, &mut tracked, &[]);
            write_cases(tx, context, &mut [write]).await
        })
    }
}
