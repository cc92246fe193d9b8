//! The columns that name many cases in one statement.

use tongguan_storage::Column;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

/// The key columns of cases: tenants and ids.
pub(super) fn key_columns<'a>(cases: impl Iterator<Item = (&'a Tenant, Uuid)>) -> Vec<Column<'a>> {
    let (tenants, ids): (Vec<_>, Vec<_>) = cases.unzip();
    vec![
        Column::text(tenants.into_iter().map(Tenant::as_str)),
        Column::Uuid(ids),
    ]
}

pub(super) fn nullable_text(values: impl Iterator<Item = Option<String>>) -> Column<'static> {
    Column::MaybeText(values.collect())
}
