//! Finds the offices that subscribed to a case's events, within the commit of its change.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_storage::{
    Column, Instant, PushRows as _, Result, Tx, build_query, chunks_for_bulk_insert,
};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case_write::CaseWrite;
use crate::domain::cases::Case;

/// The cases whose events an office receives; an empty field matches everything.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, sqlx::FromRow)]
pub(crate) struct Subscription {
    pub(crate) id: Uuid,
    pub(crate) destination: String,
    pub(crate) vin: String,
    pub(crate) exporter: String,
    /// True for a foreign office. It receives events only once there is a certificate, without actor and reason.
    pub(crate) abroad: bool,
    #[sqlx(try_from = "Instant")]
    pub(crate) created_at: OffsetDateTime,
}

/// A subscription with its office.
#[derive(sqlx::FromRow)]
struct SubscriptionRow {
    #[sqlx(try_from = "String")]
    office: Tenant,
    #[sqlx(flatten)]
    subscription: Subscription,
}

/// Subscriptions that may match the cases of one transaction.
pub(super) struct Subscribers(Vec<SubscriptionRow>);

impl Subscribers {
    pub(super) async fn load(tx: &mut Tx, writes: &[CaseWrite<'_>]) -> Result<Self> {
        const READ: &str = "
            select office, id, destination, vin, exporter, abroad, created_at
            from case_subscriptions
            where vin in (select '' union all ";

        let vins: BTreeSet<&str> = writes
            .iter()
            .map(|write| write.tracked.case.vin.as_str())
            .collect();
        let vins: Vec<&str> = vins.into_iter().collect();

        let mut subscriptions = Vec::new();
        for chunk in chunks_for_bulk_insert(tx, &vins) {
            let rows: Vec<SubscriptionRow> = build_query!(
                &mut *tx,
                READ,
                |query| {
                    let vins = Column::text(chunk.iter().copied());
                    query.push_rows(vec![vins]).push(")");
                },
                |connection| query.build_query_as().fetch_all(&mut **connection).await
            )?;
            subscriptions.extend(rows);
        }
        Ok(Self(subscriptions))
    }

    /// Returns the subscribed offices that have not acted on the case, and whether each is abroad.
    pub(super) fn offices_to_notify(
        &self,
        owner: &Tenant,
        case: &Case,
        is_certified: bool,
    ) -> BTreeMap<&Tenant, bool> {
        // No office receives events of a sandbox.
        if owner.is_sandbox() {
            return BTreeMap::new();
        }

        let accepts = |filter: &str, value: &str| filter.is_empty() || filter == value;
        let matching = self.0.iter().filter(|row| {
            let subscription = &row.subscription;
            accepts(&subscription.destination, case.destination.as_str())
                && accepts(&subscription.vin, case.vin.as_str())
                && accepts(&subscription.exporter, &case.exporter.code)
                && (is_certified || !subscription.abroad)
                && row.office != *owner
                && !case.offices.contains(&row.office)
        });

        let mut offices = BTreeMap::new();
        for row in matching {
            // An office that has since been moved abroad may keep older subscriptions. It gets one event, as an office abroad.
            *offices.entry(&row.office).or_insert(false) |= row.subscription.abroad;
        }
        offices
    }
}
