//! Writes the amendment of a licence in one transaction.

use time::Date;
use tongguan_storage::{self as storage, Tx};
use uuid::Uuid;

use super::SaleStore;
use crate::cases::store::case::{AuditEntry, lock_case, lock_cases};
use crate::cases::store::case_write::CaseWrite;
use crate::cases::store::write::{write_case, write_cases};
use crate::cases::store::{AuditEvent, ChangeContext, follow};
use crate::domain::cases::Case;
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::licences::{Batch, BatchState};
use crate::domain::papers::price::restate_price;
use crate::domain::trade::kept_terms::KeptTerms;
use crate::domain::trade::{Car, Price, TradeData};
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::store::{ensure_state, read_batch, save_batch};
use crate::trade::store::entered::save_entered_values;
use crate::trade::store::kept_terms::{read_kept_terms, write_kept_terms};

const AMENDED: &str = "LICENCE_AMENDED";

/// A checked amendment.
pub(crate) struct AmendmentWrite<'a> {
    pub(crate) batch_id: Uuid,
    pub(crate) entries: Vec<AmendedEntry<'a>>,
    pub(crate) quantity: Option<u32>,
    pub(crate) today: Date,
    /// The closed cases whose lines a corrected VIN can still take.
    pub(crate) awaiting_vin: Vec<Uuid>,
}

/// The amendment of one line.
pub(crate) enum AmendedEntry<'a> {
    Terms {
        car: &'a Car,
        amends_name: bool,
        price: Option<Price>,
    },
    Vin(Box<CorrectedVin<'a>>),
}

/// A case that takes the line and the licensed terms of another.
pub(crate) struct CorrectedVin<'a> {
    pub(crate) replaced: &'a Case,
    pub(crate) successor: Uuid,
    pub(crate) kept: KeptTerms,
}

impl SaleStore {
    pub(crate) async fn amend_licence(
        &self,
        context: &ChangeContext,
        write: &AmendmentWrite<'_>,
    ) -> Result<Batch, Error> {
        let id = write.batch_id;
        storage::transaction!(self.db, Error, |tx| {
            let stored = read_batch(tx, &context.tenant, id, true)
                .await?
                .ok_or(LicenceError::BatchNotFound { id })?;
            ensure_state(&stored, BatchState::Licensed, "AmendLicence")?;

            let mut batch = stored.clone();
            for entry in &write.entries {
                match entry {
                    AmendedEntry::Terms {
                        car,
                        amends_name,
                        price,
                    } => {
                        self.amend_terms(tx, context, car, *amends_name, *price)
                            .await?;
                    }
                    AmendedEntry::Vin(corrected) => {
                        self.amend_vin(tx, context, &mut batch, corrected, write.today)
                            .await?;
                    }
                }
            }
            if let Some(quantity) = write
                .quantity
                .filter(|quantity| *quantity != batch.declared_quantity)
            {
                self.amend_quantity(tx, context, &mut batch, quantity, &write.awaiting_vin)
                    .await?;
            }

            if batch != stored {
                save_batch(tx, context, &mut batch).await?;
            }
            Ok(batch)
        })
    }

    /// The event keeps the old price. It names no buyer, because events cannot be erased.
    async fn amend_terms(
        &self,
        tx: &mut Tx,
        context: &ChangeContext,
        car: &Car,
        amends_name: bool,
        price: Option<Price>,
    ) -> Result<(), Error> {
        let tenant = &context.tenant;
        let mut tracked = lock_case(tx, tenant, car.case.id).await?;
        let case = &mut tracked.case;
        if case.licence != car.case.licence || case.state.is_closed() {
            return Err(Error::ChangedMeanwhile {
                record: format!("the sale of {}", case.vin),
            });
        }
        // Another amendment or an erasure may have come since the car was read.
        let trade = TradeData {
            kept: read_kept_terms(tx, tenant, case.id)
                .await?
                .and_then(|kept| kept.for_case(case)),
            ..car.trade.clone()
        };
        let mut kept = trade.terms_to_keep(case);

        let mut changes = Vec::new();
        if amends_name && kept.amend_buyer_name(&car.trade.terms_of_today()) {
            changes.push("the buyer's name".to_owned());
        }
        if let Some((price, contract)) = price.zip(car.trade.contract.as_ref()) {
            let old = kept.amend_price(price);
            if old != Some(price) {
                let old = old.map_or_else(|| "—".to_owned(), |old| old.to_string());
                changes.push(format!("{old} → {price} {}", contract.currency));
                contract.fill_price(case, price);
                case.has_unjudged_trip = true;
            }
        }
        if let Some(price) = price.filter(|_| car.trade.contract.is_none()) {
            let mut entered = car.trade.entered.clone();
            if let Some(change) = restate_price(case, &mut entered, price) {
                changes.push(change);
                kept.amend_entered_price(&entered);
                save_entered_values(tx, tenant, case.id, &entered).await?;
                case.has_unjudged_trip = true;
            }
        }
        if changes.is_empty() {
            return Ok(());
        }

        write_kept_terms(tx, tenant, &[(case.id, kept)].into()).await?;
        follow::mark_for_reevaluation(tx, tenant, &[AffectedCases::Vin(case.vin.to_string())])
            .await?;
        let event = AuditEvent::with_reason(AMENDED, &changes.join("; "));
        write_case(tx, context, &mut tracked, event, None).await
    }

    /// The worker judges the successor once more before it gets its certificate, as after any licence.
    async fn amend_vin(
        &self,
        tx: &mut Tx,
        context: &ChangeContext,
        batch: &mut Batch,
        corrected: &CorrectedVin<'_>,
        today: Date,
    ) -> Result<(), Error> {
        let (replaced, successor) = (corrected.replaced, corrected.successor);
        let mut tracked = lock_case(tx, &context.tenant, successor).await?;
        let case = &mut tracked.case;
        batch
            .replace_line(replaced.id, case, today)
            .map_err(|problems| LicenceError::LicenceRule { problems })?;
        let licence = batch
            .licence
            .as_ref()
            .ok_or(LicenceError::BatchNotFound { id: batch.id })?;

        licence.grant_to(case, context.office.clone())?;
        case.batch = Some(batch.id);
        // The car was applied for with the amendment, after its new inspection.
        case.applied_on = Some(today);
        write_kept_terms(
            tx,
            &context.tenant,
            &[(successor, corrected.kept.clone())].into(),
        )
        .await?;

        let lines = [
            AuditEvent::with_reason("LICENSED", &licence.number),
            AuditEvent::with_reason(AMENDED, &format!("{} → {}", replaced.vin, case.vin)),
        ]
        .map(|event| AuditEntry::new(case, event));
        write_cases(
            tx,
            context,
            &mut [CaseWrite::new(&context.tenant, &mut tracked, &lines)],
        )
        .await
    }

    async fn amend_quantity(
        &self,
        tx: &mut Tx,
        context: &ChangeContext,
        batch: &mut Batch,
        quantity: u32,
        awaiting_vin: &[Uuid],
    ) -> Result<(), Error> {
        let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        let (holders, others): (Vec<_>, Vec<_>) = lock_cases(tx, &context.tenant, &ids, &[])
            .await?
            .into_iter()
            .partition(|tracked| {
                tracked.case.batch == Some(batch.id) && !tracked.case.state.is_closed()
            });

        let event = AuditEvent::with_reason(
            AMENDED,
            &format!("{} → {quantity} vehicles", batch.declared_quantity),
        );
        let mut dropped: Vec<Uuid> = others.iter().map(|tracked| tracked.case.id).collect();
        if quantity as usize > holders.len() {
            dropped.retain(|id| !awaiting_vin.contains(id));
        }
        batch
            .amend_quantity(quantity, &dropped)
            .map_err(|problem| Error::invalid_field("quantity", problem))?;

        for mut tracked in holders {
            write_case(tx, context, &mut tracked, event.clone(), None).await?;
        }
        Ok(())
    }
}
