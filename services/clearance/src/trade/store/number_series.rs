//! The numbers that a company's series give, each once.

use tongguan_storage::{Result, Tx, execute, on};
use tongguan_vocabulary::Tenant;

use crate::domain::trade::number_series::{NumberSeries, SeriesPosition};

/// A series that is locked until its transaction ends, so that one paper after the other is numbered.
pub(crate) struct LockedSeries<'a> {
    tenant: &'a Tenant,
    exporter: &'a str,
    series: &'a NumberSeries,
    last: Option<SeriesPosition>,
}

impl<'a> LockedSeries<'a> {
    pub(crate) async fn lock(
        tx: &mut Tx,
        tenant: &'a Tenant,
        exporter: &'a str,
        series: &'a NumberSeries,
    ) -> Result<Self> {
        const LOCK: &str = "
            insert into number_series (tenant_id, exporter, series, counter)
            values ($1, $2, $3, 0)
            on conflict (tenant_id, exporter, series) do update set counter = number_series.counter
            returning prefix, counter";

        let (prefix, counter): (Option<String>, i64) = on!(&mut *tx, |c| sqlx::query_as(LOCK)
            .bind(tenant.as_str())
            .bind(exporter)
            .bind(series.as_str())
            .fetch_one(&mut **c)
            .await)?;
        Ok(Self {
            tenant,
            exporter,
            series,
            last: prefix.map(|prefix| SeriesPosition { prefix, counter }),
        })
    }

    /// Takes the next number that the company has not used.
    pub(crate) async fn take_next_number(&mut self, tx: &mut Tx, year: i32) -> Result<String> {
        const SAVE: &str = "
            update number_series
            set prefix = $4, counter = $5
            where tenant_id = $1 and exporter = $2 and series = $3";

        let mut position = self.series.next_position(self.last.as_ref(), year);
        while !self
            .mark_as_used(tx, &self.series.number_at(&position))
            .await?
        {
            position.counter += 1;
        }

        execute!(&mut *tx, |c| sqlx::query(SAVE)
            .bind(self.tenant.as_str())
            .bind(self.exporter)
            .bind(self.series.as_str())
            .bind(&position.prefix)
            .bind(position.counter)
            .execute(&mut **c))?;
        Ok(self.series.number_at(self.last.insert(position)))
    }

    /// Keeps every series of the company from giving this number. Returns false if it was used before.
    pub(crate) async fn mark_as_used(&self, tx: &mut Tx, number: &str) -> Result<bool> {
        const INSERT: &str = "
            insert into used_numbers (tenant_id, exporter, number)
            values ($1, $2, $3)
            on conflict (tenant_id, exporter, number) do nothing";

        let inserted = execute!(&mut *tx, |c| sqlx::query(INSERT)
            .bind(self.tenant.as_str())
            .bind(self.exporter)
            .bind(number)
            .execute(&mut **c))?;
        Ok(inserted > 0)
    }
}

/// Lets a company whose credit code is corrected go on with its series.
pub(super) async fn move_series(
    tx: &mut Tx,
    tenant: &Tenant,
    old_code: &str,
    code: &str,
) -> Result<()> {
    const MOVE_SERIES: &str = "
        update number_series
        set exporter = $3
        where tenant_id = $1 and exporter = $2
          and series not in (select series from number_series where tenant_id = $1 and exporter = $3)";
    const MOVE_NUMBERS: &str = "
        update used_numbers
        set exporter = $3
        where tenant_id = $1 and exporter = $2
          and number not in (select number from used_numbers where tenant_id = $1 and exporter = $3)";

    for statement in [MOVE_SERIES, MOVE_NUMBERS] {
        execute!(&mut *tx, |c| sqlx::query(statement)
            .bind(tenant.as_str())
            .bind(old_code)
            .bind(code)
            .execute(&mut **c))?;
    }
    Ok(())
}
