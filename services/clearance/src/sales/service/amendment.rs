//! Checks what the authority has amended in a licence: the buyer's name, a price, a VIN or the quantity.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_rpc::Violations;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::Sales;
use crate::domain::cases::Case;
use crate::domain::licences::{Batch, BatchState};
use crate::domain::trade::Price;
use crate::domain::trade::buyer::is_same_spelling;
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::store::ensure_state;
use crate::sales::store::amendment::{AmendedEntry, AmendmentWrite, CorrectedVin};
use crate::trade::service::Car;

/// An amended licence, as its recorder enters it.
pub(crate) struct LicenceAmendment {
    pub(crate) batch_id: Uuid,
    pub(crate) cars: Vec<AmendedCar>,
    pub(crate) quantity: Option<u32>,
}

/// The amended values of one car. Empty values change nothing.
pub(crate) struct AmendedCar {
    pub(crate) case_id: Uuid,
    pub(crate) buyer_name: String,
    pub(crate) price: Option<Price>,
}

impl Sales {
    pub(crate) async fn amend_reported_licence(
        &self,
        caller: &Caller,
        amendment: &LicenceAmendment,
    ) -> Result<Batch, Error> {
        self.trade
            .ensure_reported_own_licence(caller, amendment.batch_id)
            .await?;
        self.amend_licence(caller, amendment).await
    }

    /// `caller` must already act within the owning tenant.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn amend_licence(
        &self,
        caller: &Caller,
        amendment: &LicenceAmendment,
    ) -> Result<Batch, Error> {
        let batch = self
            .trade
            .licences
            .get_batch(caller, amendment.batch_id)
            .await?;
        ensure_state(&batch, BatchState::Licensed, "AmendLicence")?;
        let on_licence = self.trade.read_cases_of_batch(caller, &batch).await?;
        for case in &on_licence {
            self.trade.ensure_may_correct_licence(caller, case)?;
        }

        let ids: Vec<Uuid> = amendment.cars.iter().map(|car| car.case_id).collect();
        let cars = self.trade.read_requested_cars(caller, &ids).await?;
        let mut write = AmendmentWrite {
            batch_id: batch.id,
            quantity: amendment.quantity,
            entries: Vec::new(),
            awaiting_vin: self.list_lines_awaiting_vin(caller, &on_licence).await?,
            today: self.trade.clock.today_in_china(),
        };

        let mut violations = Violations::default();
        for (index, amended) in amendment.cars.iter().enumerate() {
            let car = cars.get(amended.case_id)?;
            check_against_sale(&mut violations, index, amended, car);

            if car.case.batch == Some(batch.id) && !car.case.state.is_closed() {
                write.entries.push(AmendedEntry::Terms {
                    car,
                    amends_name: !amended.buyer_name.is_empty(),
                    price: amended.price,
                });
            } else if let Some(replaced) = self
                .find_mistyped_line(caller, &car.case, &on_licence)
                .await?
            {
                write.entries.push(
                    self.check_corrected_vin(caller, &batch, replaced, car, amended)
                        .await?,
                );
            } else {
                violations.add(format!("cars[{index}].case_id"), FieldFault::unmet_condition("names neither a car that holds this licence, nor one whose VIN was corrected under it"));
            }
        }
        violations.finish()?;

        let amended = self
            .store
            .amend_licence(&self.trade.callers.change_context(caller), &write)
            .await?;
        self.trade.wake_worker.notify_one();
        Ok(amended)
    }

    /// The case on the licence whose sale goes on in `successor`, under another VIN.
    async fn find_mistyped_line<'a>(
        &self,
        caller: &Caller,
        successor: &Case,
        on_licence: &'a [Case],
    ) -> Result<Option<&'a Case>, Error> {
        let sales = self
            .trade
            .case_store
            .read_sales_of_car(&caller.tenant, successor)
            .await?;
        Ok(on_licence
            .iter()
            .find(|case| case.vin != successor.vin && sales.current_case(case.id) == successor.id))
    }

    /// The cases on the licence whose VIN was corrected, and whose successors have yet to take their lines.
    async fn list_lines_awaiting_vin(
        &self,
        caller: &Caller,
        on_licence: &[Case],
    ) -> Result<Vec<Uuid>, Error> {
        let cases: Vec<&Case> = on_licence.iter().collect();
        let sales = self
            .trade
            .case_store
            .read_sales(&caller.tenant, &cases, BTreeSet::new())
            .await?;
        Ok(cases
            .iter()
            .filter(|case| {
                sales
                    .find_continuation(case.id)
                    .is_some_and(|current| current.vin != case.vin)
            })
            .map(|case| case.id)
            .collect())
    }

    /// Checks the successor as for a new licence. It inherits the licensed terms, so that no other change passes with its VIN.
    async fn check_corrected_vin<'a>(
        &self,
        caller: &Caller,
        batch: &Batch,
        replaced: &'a Case,
        successor: &Car,
        amended: &AmendedCar,
    ) -> Result<AmendedEntry<'a>, Error> {
        let (tenant, case) = (&caller.tenant, &successor.case);
        let today = successor.trade.terms_of_today();
        let mut kept = self
            .trade
            .read_car(tenant, replaced.id)
            .await?
            .trade
            .terms_to_keep(replaced)
            .pass_to(case);

        let mut problems = self
            .trade
            .licences
            .find_obstacles_to_joining(tenant, batch, case)
            .await?;
        if kept.buyer_id() != today.buyer_id() {
            problems.push(FieldFault::car_does_not_fit_batch(
                case.vin.ending(),
                format!(
                    "case {} has another buyer than the licence, and needs a new one",
                    case.id
                ),
            ));
        }
        if !problems.is_empty() {
            return Err(LicenceError::LicenceRule { problems }.into());
        }

        if !amended.buyer_name.is_empty() {
            kept.amend_buyer_name(&today);
        }
        if let Some(price) = amended.price {
            kept.amend_price(price);
        }
        Ok(AmendedEntry::Vin(Box::new(CorrectedVin {
            replaced,
            successor: case.id,
            kept,
        })))
    }
}

/// An amendment confirms what the exporter has entered. It does not edit the exporter's contract.
fn check_against_sale(violations: &mut Violations, index: usize, amended: &AmendedCar, car: &Car) {
    let today = car.trade.terms_of_today();
    // Only a contract can say that a new name is the same buyer's. Without one, the amendment itself says so.
    let has_other_buyer = today.contract.is_some() && car.trade.keeps_former_buyer();

    violations.check(
        amended.buyer_name.is_empty() || is_same_spelling(&amended.buyer_name, today.buyer_name()) && !has_other_buyer,
        &format!("cars[{index}].buyer_name"),
        || {
            FieldFault::contradictory(
                "is not the name that the contract has for the licensed buyer; the exporter first corrects it, with same_buyer",
            )
        },
    );
    // Without a contract, a licensed case has no other way to a new price.
    let states_price = today.contract.is_none() && car.case.licence.is_some();
    violations.check(
        amended.price.is_none() || amended.price == today.price || states_price,
        &format!("cars[{index}].price"),
        || {
            FieldFault::contradictory(
                "differs from the car's price; the exporter changes that first",
            )
        },
    );
}
