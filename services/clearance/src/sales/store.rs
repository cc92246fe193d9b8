//! Writes the change of one car's sale in one transaction.

pub(crate) mod amendment;
mod erasure;

use tongguan_storage::{self as storage, Database, Result, Tx};
use tongguan_vocabulary::Ids;
use uuid::Uuid;

use crate::buyer_links::store::end_links_of_case;
use crate::cases::error::CaseError;
use crate::cases::store::case::lock_case;
use crate::cases::store::file_owners::move_file_owners;
use crate::cases::store::sales::{lock_sales, record_corrected_vin};
use crate::cases::store::write::{withdraw_unless_in_batch, write_case};
use crate::cases::store::{AuditEvent, CaseStore, ChangeContext};
use crate::domain::cases::sale::SoldCars;
use crate::domain::cases::{Case, State};
use crate::domain::supervision::OfficerAction;
use crate::domain::trade::Car;
use crate::domain::trade::replacement::Replacement;
use crate::error::Error;
use crate::licences::store::removal::remove_cases_from_batch;
use crate::supervision::store::SupervisionStore;
use crate::trade::store::TradeStore;
use crate::trade::store::cars::{NewCarRows, OpenCarOutcome};
use crate::trade::store::follow_ups::FollowUp;

/// The planned change of one case and of its sale.
#[derive(Clone, Copy, Default)]
pub(crate) struct SaleChange<'a> {
    /// The new case that the car gets.
    pub(crate) replacement: Option<Replacement<'a>>,
    /// True if the sale ends: its links stop, and the car leaves its papers.
    pub(crate) ends_sale: bool,
    /// True if the caller gives up an unused certificate.
    pub(crate) may_revoke: bool,
}

impl SaleChange<'_> {
    pub(crate) fn reason(self, case: &Case) -> String {
        match self.replacement {
            Some(Replacement::Sale { .. }) if case.certificate().is_some() && !self.ends_sale => {
                Replacement::Renewal.reason()
            }
            // The reason of a revocation is public, so it names no contract.
            None | Some(Replacement::Sale { .. }) if case.certificate().is_some() => {
                "the exporter cancelled the sale".to_owned()
            }
            None => "the sale was cancelled".to_owned(),
            Some(replacement) => replacement.reason(),
        }
    }
}

/// A checked change, with all that it needs from outside the database.
pub(crate) struct SaleWrite<'a> {
    pub(crate) change: SaleChange<'a>,
    pub(crate) car: &'a Car,
    pub(crate) sales: SoldCars,
    pub(crate) awaits_inspection: bool,
    pub(crate) context: ChangeContext,
    /// Who closes the case, and why.
    pub(crate) action: OfficerAction,
    pub(crate) follow_up: &'a FollowUp,
}

/// The result of a change.
#[derive(Clone, Copy)]
pub(crate) enum ChangedSale {
    /// The car has no open case now.
    Closed,
    /// The car has this new case.
    Reopened(Uuid),
    /// The case had been replaced before, and its sale stays as it is.
    ContinuesElsewhere,
}

/// The SQL that changes a sale.
pub(crate) struct SaleStore {
    db: Database,
    trade: TradeStore,
    supervision: SupervisionStore,
    ids: Ids,
}

impl SaleStore {
    pub(crate) fn new(case_store: &CaseStore, ids: Ids) -> Self {
        Self {
            db: case_store.db.clone(),
            trade: TradeStore::new(case_store),
            supervision: SupervisionStore::new(case_store),
            ids,
        }
    }

    /// Takes a car out of its batch, closes its case, ends its links, queues its papers and opens its next case, as far as the
    /// change asks for it. If one step is refused, none is stored.
    pub(crate) async fn change_sale(&self, write: &SaleWrite<'_>) -> Result<ChangedSale, Error> {
        let SaleWrite {
            change, context, ..
        } = write;
        let (tenant, seen) = (&context.tenant, &write.car.case);

        storage::transaction!(self.db, Error, |tx| {
            if let Some(batch) = seen.batch.filter(|_| seen.licence.is_none()) {
                remove_cases_from_batch(tx, context, batch, &[seen.id]).await?;
            }
            let sales = lock_sales(tx, tenant, &write.sales).await?;
            let mut tracked = lock_case(tx, tenant, seen.id).await?;

            // A new case must not undo what a simultaneous call has done, and a cancellation must not miss its sale.
            let continuation = sales.find_continuation(seen.id);
            let is_closed_meanwhile = tracked.case.state.is_closed() && !seen.state.is_closed();
            if is_closed_meanwhile && (change.replacement.is_some() || continuation.is_some()) {
                return Err(Error::ChangedMeanwhile {
                    record: format!("the sale of {}", seen.vin),
                });
            }

            let goes_on = continuation
                .is_some_and(|current| change.replacement.is_none() || !current.state.is_closed());
            if goes_on && change.replacement.is_none() {
                return leave_continued_sale(tx, write).await;
            }

            if let (Some(current), Some(Replacement::Renewal)) =
                (continuation.filter(|_| goes_on), change.replacement)
            {
                return Ok(ChangedSale::Reopened(current.id));
            }

            let ends_sale = change.ends_sale && !goes_on;
            if let Some(event) = self
                .close_case(tx, write, &mut tracked.case, ends_sale)
                .await?
            {
                write_case(tx, context, &mut tracked, event, None).await?;
            }
            if ends_sale {
                for id in sales.cases_of_sale(seen.id) {
                    end_links_of_case(tx, tenant, id, None, context.at).await?;
                }
                write.follow_up.queue(tx, seen.id).await?;
            }

            let Some(replacement) = change.replacement else {
                return Ok(ChangedSale::Closed);
            };
            let continued_sale = (!ends_sale && !goes_on && !sales.is_cancelled(seen.id))
                .then(|| sales.sale_of(seen.id));
            if let Replacement::Vin(vin) = replacement {
                record_corrected_vin(tx, tenant, seen, &sales.cases_of_sale(seen.id), vin).await?;
            }
            self.open_successor(tx, write, &tracked.case, replacement, continued_sale)
                .await
                .map(ChangedSale::Reopened)
        })
    }

    /// Returns the event of the closed case; `None` if it needs no change.
    async fn close_case(
        &self,
        tx: &mut Tx,
        write: &SaleWrite<'_>,
        case: &mut Case,
        ends_sale: bool,
    ) -> Result<Option<AuditEvent>, Error> {
        let event = match case.certificate() {
            _ if case.state.is_closed() => {
                (ends_sale && !case.is_sale_cancelled).then(|| AuditEvent::new("SALE_CANCELLED"))
            }
            Some(certificate) if write.change.may_revoke => Some(
                self.supervision
                    .revoke_for_exporter(tx, &write.context, case, certificate, &write.action)
                    .await?,
            ),
            _ if case.state.is_terminal() => return Ok(None),
            _ => {
                withdraw_unless_in_batch(case)?;
                Some(AuditEvent::with_reason("WITHDRAWN", &write.action.reason))
            }
        };

        case.is_sale_cancelled |= ends_sale;
        Ok(event)
    }

    async fn open_successor(
        &self,
        tx: &mut Tx,
        write: &SaleWrite<'_>,
        old: &Case,
        replacement: Replacement<'_>,
        continued_sale: Option<Uuid>,
    ) -> Result<Uuid, Error> {
        let context = &write.context;
        let (case, trade) =
            replacement.build_successor(old, &write.car.trade, || self.ids.next(), context.at);
        let (id, vin) = (case.id, case.vin);
        if vin != old.vin {
            move_file_owners(tx, &context.tenant, old, vin).await?;
        }

        let rows = [NewCarRows {
            case,
            terms: trade.terms,
            entered: trade.entered,
            awaits_inspection: write.awaits_inspection,
        }];
        let sales = [(id, continued_sale.unwrap_or(id))].into();
        match self
            .trade
            .insert_cars(tx, context, &rows, &sales)
            .await?
            .pop()
        {
            Some(OpenCarOutcome::Opened) => Ok(id),
            Some(OpenCarOutcome::AlreadyOpen) => Err(CaseError::AlreadyOpen { vin }.into()),
            Some(OpenCarOutcome::Exported) | None => Err(CaseError::VehicleExported { vin }.into()),
        }
    }
}

/// Only its current case ends a sale. Cancelling a withdrawn case ends the links that were made for that case.
async fn leave_continued_sale(tx: &mut Tx, write: &SaleWrite<'_>) -> Result<ChangedSale, Error> {
    let (context, case) = (&write.context, &write.car.case);
    if write.change.ends_sale {
        if case.state != State::Withdrawn {
            return Err(CaseError::AlreadyOpen { vin: case.vin }.into());
        }
        end_links_of_case(tx, &context.tenant, case.id, None, context.at).await?;
    }
    Ok(ChangedSale::ContinuesElsewhere)
}
