//! The columns of a case that say who made its car, and who sold it to the exporter.

use std::collections::BTreeMap;

use tongguan_storage::{self as storage, Column, PushRows as _, Result, build_query, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::CaseStore;
use super::case_keys::{key_columns, nullable_text};
use super::owning_tenant::RecordKey;
use crate::domain::cases::Case;
use crate::domain::cases::case::VehicleSummary;

/// The values of `maker`, `seller_code`, `seller_name` and `is_strangers_car`.
pub(super) fn origin_columns<'a>(cases: impl Iterator<Item = &'a Case> + Clone) -> [Column<'a>; 4] {
    let text_column = |value: fn(&VehicleSummary) -> &str| {
        nullable_text(
            cases
                .clone()
                .map(|case| Some(value(case.vehicle.as_ref()?).to_owned())),
        )
    };

    [
        text_column(VehicleSummary::maker),
        text_column(|vehicle| &vehicle.seller_code),
        text_column(|vehicle| &vehicle.seller_name),
        Column::Bool(cases.map(Case::is_about_strangers_car).collect()),
    ]
}

impl CaseStore {
    /// Fills in the columns for some of the cases that an earlier version wrote. Returns false if there are none left.
    pub(crate) async fn backfill_origins(&self) -> Result<bool> {
        const READ: &str =
            "select tenant_id, id from cases where maker is null and make is not null limit 200";

        let keys: Vec<RecordKey> =
            on!(&self.db, |pool| sqlx::query_as(READ).fetch_all(pool).await)?;
        let mut by_tenant: BTreeMap<Tenant, Vec<Uuid>> = BTreeMap::new();
        for key in keys {
            by_tenant.entry(key.tenant_id).or_default().push(key.id);
        }

        for (tenant, ids) in &by_tenant {
            let cases = self.find_cases(tenant, ids).await?;
            self.write_origins(tenant, &cases).await?;
        }
        Ok(!by_tenant.is_empty())
    }

    async fn write_origins(&self, tenant: &Tenant, cases: &[Case]) -> Result<()> {
        const WITH: &str =
            "with v (tenant_id, id, maker, seller_code, seller_name, is_strangers_car) as (";
        const UPDATE: &str = ")
            update cases
            set maker = coalesce(v.maker, cases.make),
                seller_code = v.seller_code,
                seller_name = v.seller_name,
                is_strangers_car = v.is_strangers_car
            from v
            where cases.tenant_id = v.tenant_id and cases.id = v.id and cases.maker is null";

        storage::transaction!(self.db, storage::Error, |tx| {
            build_query!(&mut *tx, WITH, |query| {
                let mut columns = key_columns(cases.iter().map(|case| (tenant, case.id)));
                columns.extend(origin_columns(cases.iter()));
                query.push_rows(columns).push(UPDATE);
            })?;
            Ok(())
        })
    }
}
