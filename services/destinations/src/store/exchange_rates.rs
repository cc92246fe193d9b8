//! SQL of exchange rates: one table for each central bank and day.

use std::collections::BTreeMap;

use sqlx::types::Json;
use time::format_description::well_known::Iso8601;
use time::{Date, OffsetDateTime};
use tongguan_charges::{RateTable, Rates};
use tongguan_storage::{self as storage, Instant, execute, on};

use super::Store;

#[derive(sqlx::FromRow)]
struct RateTableRow {
    source: String,
    day: String,
    base: String,
    #[sqlx(json)]
    prices: BTreeMap<String, String>,
}

impl RateTableRow {
    /// Converts the stored texts to a table of rates; `None` if any is damaged.
    fn parse(&self) -> Option<RateTable> {
        let prices = self
            .prices
            .iter()
            .map(|(currency, price)| Some((currency.parse().ok()?, price.parse().ok()?)))
            .collect::<Option<_>>()?;

        Some(RateTable {
            source: self.source.clone(),
            day: Date::parse(&self.day, &Iso8601::DATE).ok()?,
            base: self.base.parse().ok()?,
            prices,
        })
    }
}

impl Store {
    /// Stands for the tenant and the user of the rates that the service fetches itself.
    pub(crate) const DAILY_UPDATE: &str = "daily-update";

    /// Stores a bank's rates of one day. A corrected file replaces the earlier one of that day, but the daily update
    /// replaces no file that a person loaded.
    pub(crate) async fn save_rate_table(
        &self,
        tenant: &str,
        loaded_by: &str,
        table: &RateTable,
        at: OffsetDateTime,
    ) -> Result<(), storage::Error> {
        const SQL: &str = "
            insert into exchange_rates (source, day, tenant_id, base, prices, loaded_by, loaded_at)
            values ($1, $2, $3, $4, $5, $6, $7)
            on conflict (source, day) do update
            set tenant_id = excluded.tenant_id, base = excluded.base, prices = excluded.prices,
                loaded_by = excluded.loaded_by, loaded_at = excluded.loaded_at
            where excluded.tenant_id <> $8 or exchange_rates.tenant_id = $8";

        let prices: BTreeMap<&str, String> = table
            .prices
            .iter()
            .map(|(currency, price)| (currency.as_str(), price.to_string()))
            .collect();

        execute!(&self.db, |pool| sqlx::query(SQL)
            .bind(&table.source)
            .bind(table.day.to_string())
            .bind(tenant)
            .bind(table.base.as_str())
            .bind(Json(&prices))
            .bind(loaded_by)
            .bind(Instant(at))
            .bind(Self::DAILY_UPDATE)
            .execute(pool))?;
        Ok(())
    }

    /// The latest table of each bank, the newest first, and the reference rates.
    pub(crate) async fn latest_exchange_rates(&self) -> Result<Rates, storage::Error> {
        const SQL: &str = "
            select source, day, base, prices
            from exchange_rates
            where (source, day) in (select source, max(day) from exchange_rates group by source)
            order by day desc, source";

        let rows: Vec<RateTableRow> =
            on!(&self.db, |pool| sqlx::query_as(SQL).fetch_all(pool).await)?;

        // Rules must still be evaluated if a table is damaged, or was stored under another bank's name.
        let mut rates = Rates::with_reference(Vec::new());
        for row in rows {
            let Some(table) = row.parse().filter(|table| !table.quotes_own_base()) else {
                tracing::error!(
                    source = row.source,
                    day = row.day,
                    "stored exchange rates cannot be read and are ignored; load the file again"
                );
                continue;
            };
            rates.tables.push(table);
        }
        Ok(rates)
    }
}

#[cfg(test)]
mod tests {
    use tongguan_storage::Database;
    use tongguan_testkit::noon;

    use super::*;

    tongguan_testkit::on_every_database! {
        crate::migrations();
        daily_update_keeps_the_correction_of_an_editor,
    }

    async fn daily_update_keeps_the_correction_of_an_editor(db: Database) {
        let (store, _committer) = Store::new(db);
        let table = |text| Rates::parse(text, noon().date()).unwrap().tables.remove(0);

        for (tenant, saved, in_use) in [
            (Store::DAILY_UPDATE, "CNY/RUB=11", "CNY/RUB=11"),
            (Store::DAILY_UPDATE, "CNY/RUB=12", "CNY/RUB=12"),
            ("commerce", "CNY/RUB=13", "CNY/RUB=13"),
            (Store::DAILY_UPDATE, "CNY/RUB=12", "CNY/RUB=13"),
        ] {
            store
                .save_rate_table(tenant, "somebody", &table(saved), noon())
                .await
                .unwrap();

            assert_eq!(
                store.latest_exchange_rates().await.unwrap().tables,
                [table(in_use)]
            );
        }
    }
}
