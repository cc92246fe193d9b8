//! The lists and figures of 0-km cars, from the table of watched cars.

use tongguan_storage::{Result, on};
use uuid::Uuid;

use super::{SupervisionScope, SupervisionStore};
use crate::cases::store::owning_tenant::{RecordOwner, tenant_filter};
use crate::domain::cases::zero_km::{CONFIRMATION_DAYS, JUST_PAST_DAYS};

/// The conditions of a [`ZeroKmFilter`] on a case `c`, apart from the mileage. `$month` is the month by which it is selected.
macro_rules! selected_cases {
    ($month:literal) => {
        concat!(
            "($2 = '' or c.exporter = $2) and ($3 = '' or ", $month, " = $3) and ", $month, " >= $5
             and (cast($6 as text) is null or coalesce(nullif(c.seller_code, ''), c.seller_name, '') = $6)
             and ($7 = '' or c.maker = $7)
             and ",
            tenant_filter!("c.")
        )
    };
}

/// The VIN that the car of the case `c` has today. It may have been corrected in a later sale.
macro_rules! vin_of_car {
    () => {
        "coalesce((select max(v.vin)
                   from cases mistyped
                   join corrected_vins v on v.tenant_id = mistyped.tenant_id and v.case_id = mistyped.id
                   where mistyped.tenant_id = c.tenant_id and mistyped.vin = c.vin and mistyped.id >= c.id), c.vin)"
    };
}

/// The condition that the case `c` is the one with which its car counts for its exporter: the
/// latest. The concatenation makes the subquery search by VIN.
macro_rules! is_counted_case {
    () => {
        concat!(
            "c.maker is not null and not c.is_strangers_car
             and (c.exited is not null or c.open_case or not exists (
                 select 1
                 from cases other
                 where other.tenant_id = c.tenant_id and other.vin = ",
            vin_of_car!(),
            "
                   and other.exporter || '' = c.exporter
                   and other.maker is not null
                   and (other.exited is not null or other.open_case or other.id > c.id)))"
        )
    };
}

/// The condition that the car of the closed case `c` went on with another exporter of the filter.
/// In a total, it then counts there.
macro_rules! is_counted_elsewhere {
    () => {
        concat!(
            "($2 = '' and c.exited is null and not c.open_case and exists (
                 select 1
                 from cases other
                 where other.state <> 'DRAFT' and other.vin = ",
            vin_of_car!(),
            "
                   and other.maker is not null and not other.is_strangers_car
                   and (other.exited is not null or other.open_case or other.id > c.id)
                   and ",
            tenant_filter!("other."),
            "))"
        )
    };
}

/// The watched cars that a filter selects.
macro_rules! selected_cars {
    () => {
        concat!(
            " from watched_cars w
              cross join cases c
              where c.tenant_id = w.tenant_id and c.id = w.case_id
                and (w.odometer_km is null or w.odometer_km <= $4 or w.registration_corrected)
                and ",
            selected_cases!("c.month")
        )
    };
}

/// A query with a filter bound as `$1` to `$7`.
macro_rules! query_with_filter {
    ($sql:expr, $filter:expr) => {
        sqlx::query_as($sql)
            .bind($filter.scope.tenant())
            .bind($filter.scope.exporter)
            .bind($filter.month)
            .bind(i64::from($filter.max_km))
            .bind($filter.from_month)
            .bind($filter.seller)
            .bind($filter.maker)
    };
}

/// The limits of a query for 0-km cars.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ZeroKmFilter<'a> {
    pub(crate) scope: SupervisionScope<'a>,
    /// The month in which the case was opened; empty for all.
    pub(crate) month: &'a str,
    /// The earliest such month; empty for all.
    pub(crate) from_month: &'a str,
    /// The seller's credit code, or its name if it has none.
    pub(crate) seller: Option<&'a str>,
    /// Empty for all.
    pub(crate) maker: &'a str,
    pub(crate) max_km: u32,
}

/// Whose cars a figure counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ZeroKmGroup {
    All,
    Exporter,
    Seller,
    Maker,
}

#[derive(Debug, sqlx::FromRow)]
pub(crate) struct ZeroKmCar {
    pub(crate) tenant_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) vin: String,
    pub(crate) state: String,
    pub(crate) month: String,
    pub(crate) destination: String,
    pub(crate) exporter_code: String,
    pub(crate) exporter_name: Option<String>,
    pub(crate) seller_code: String,
    pub(crate) seller_name: String,
    pub(crate) maker: String,
    pub(crate) days: Option<i64>,
    pub(crate) odometer_km: Option<i64>,
    pub(crate) registration_corrected: bool,
}

/// The cars of one group in one month. A car with several cases counts once.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct ZeroKmCount {
    pub(crate) month: String,
    pub(crate) code: String,
    pub(crate) name: Option<String>,
    pub(crate) cars: i64,
    pub(crate) young: i64,
    pub(crate) just_past: i64,
    pub(crate) registration_corrected: i64,
    pub(crate) mileage_unknown: i64,
    pub(crate) zero_km: i64,
}

/// The cars of one exporter that left China in one month.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct ExitCount {
    #[sqlx(flatten)]
    pub(crate) owner: RecordOwner,
    pub(crate) exit_month: String,
    pub(crate) cars: i64,
    pub(crate) zero_km: i64,
}

/// Submitted cars that are alike in all that their shares are counted by.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct SimilarCars {
    #[sqlx(flatten)]
    pub(crate) owner: RecordOwner,
    pub(crate) exporter_name: String,
    pub(crate) month: String,
    pub(crate) seller: String,
    pub(crate) seller_name: String,
    pub(crate) maker: String,
    /// Days from first registration to application, rounded up.
    pub(crate) age: Option<i64>,
    pub(crate) is_zero_km: bool,
    /// True if the cars went on with another exporter, so that only their own counts them here.
    pub(crate) is_counted_elsewhere: bool,
    pub(crate) cars: i64,
    pub(crate) exported: i64,
    pub(crate) registration_corrected: i64,
}

impl SupervisionStore {
    /// Counts all submitted cars, each with its exporter's latest case. Ages are rounded up to a multiple of `days_per_band`, and
    /// end at `max_days`.
    pub(crate) async fn count_similar_cars(
        &self,
        filter: ZeroKmFilter<'_>,
        days_per_band: i64,
        max_days: i64,
    ) -> Result<Vec<SimilarCars>> {
        // The query goes tenant by tenant, so that the cases of one exporter come from their index.
        macro_rules! count_where {
            ($exporter:literal) => {
                concat!(
                    "select c.tenant_id, c.exporter, c.month, c.maker,
                            coalesce(max(c.body -> 'exporter' ->> 'name'), '') as exporter_name,
                            coalesce(nullif(c.seller_code, ''), c.seller_name, '') as seller,
                            coalesce(max(c.seller_name), '') as seller_name,
                            case when coalesce(w.days, c.days_registered) > $9 then $9
                                 else (coalesce(w.days, c.days_registered) + $8 - 1) / $8 * $8 end as age,
                            coalesce(w.odometer_km <= $4, false) as is_zero_km,
                            ", is_counted_elsewhere!(), " as is_counted_elsewhere,
                            count(c.id) as cars,
                            count(c.exited) as exported,
                            count(case when w.registration_corrected then 1 end) as registration_corrected
                     from followed f
                     cross join cases c
                     left join watched_cars w on w.case_id = c.id and w.tenant_id = c.tenant_id
                     where f.feed = 'vehicles' and c.tenant_id = f.tenant_id and ($1 = '' or f.tenant_id = $1)
                       and ", is_counted_case!(), "
                       and ",
                    selected_cases!("c.month"),
                    $exporter,
                    " group by c.tenant_id, c.exporter, c.month, c.maker, seller, age, is_zero_km, is_counted_elsewhere"
                )
            };
        }

        let select = if filter.scope.exporter.is_empty() {
            count_where!("")
        } else {
            count_where!(" and c.exporter = $2")
        };
        on!(&self.db, |pool| query_with_filter!(select, filter)
            .bind(days_per_band)
            .bind(max_days)
            .fetch_all(pool)
            .await)
    }

    /// Counts the cars that left in the months of a filter, whenever their cases were opened.
    pub(crate) async fn count_exits(&self, filter: ZeroKmFilter<'_>) -> Result<Vec<ExitCount>> {
        // The comparisons of `exited` itself let its index find the first month.
        const SELECT: &str = concat!(
            "select c.tenant_id, c.exporter, substr(c.exited, 1, 7) as exit_month,
                    count(c.id) as cars,
                    count(case when w.odometer_km <= $4 then 1 end) as zero_km
             from cases c
             left join watched_cars w on w.case_id = c.id and w.tenant_id = c.tenant_id
             where c.exited is not null and c.exited >= $3 and c.exited >= $5 and ",
            selected_cases!("substr(c.exited, 1, 7)"),
            " group by c.tenant_id, c.exporter, exit_month"
        );
        on!(&self.db, |pool| query_with_filter!(SELECT, filter)
            .fetch_all(pool)
            .await)
    }

    /// Lists 0-km cars before a case id, the newest case first.
    pub(crate) async fn list_zero_km_cars(
        &self,
        filter: ZeroKmFilter<'_>,
        before: Uuid,
        limit: u32,
    ) -> Result<Vec<ZeroKmCar>> {
        const SELECT: &str = concat!(
            "select w.tenant_id, w.case_id, c.vin, c.state, c.month, c.destination,
                    c.exporter as exporter_code, c.body -> 'exporter' ->> 'name' as exporter_name,
                    w.seller_code, w.seller_name, w.maker, w.days, w.odometer_km, w.registration_corrected",
            selected_cars!(),
            " and w.case_id < $8
              order by w.case_id desc
              limit $9"
        );

        on!(&self.db, |pool| query_with_filter!(SELECT, filter)
            .bind(before)
            .bind(i64::from(limit))
            .fetch_all(pool)
            .await)
    }

    /// Counts 0-km cars by month and group: the latest month first, and in it the largest group.
    pub(crate) async fn count_zero_km_cars(
        &self,
        filter: ZeroKmFilter<'_>,
        group: ZeroKmGroup,
    ) -> Result<Vec<ZeroKmCount>> {
        macro_rules! count_by {
            ($code:literal, $name:literal, $is_left_out:expr) => {
                concat!(
                    "select month, code, max(name) as name,
                            count(distinct vin) as cars,
                            count(distinct case when days <= $8 then vin end) as young,
                            count(distinct case when days > $8 and days <= $9 then vin end) as just_past,
                            count(distinct case when registration_corrected then vin end) as registration_corrected,
                            count(distinct case when odometer_km is null then vin end) as mileage_unknown,
                            count(distinct case when odometer_km <= $4 and is_counted then vin end) as zero_km
                     from (select c.month, w.days, w.odometer_km, w.registration_corrected, ",
                    $code, " as code, ", $name, " as name, ", vin_of_car!(), " as vin, (",
                    is_counted_case!(), " and not ", $is_left_out, ") as is_counted",
                    selected_cars!(),
                    ") watched
                     group by month, code
                     order by month desc, cars desc, code"
                )
            };
        }

        let select = match group {
            ZeroKmGroup::All => {
                count_by!(
                    "cast('' as text)",
                    "cast('' as text)",
                    is_counted_elsewhere!()
                )
            }
            ZeroKmGroup::Exporter => {
                count_by!("c.exporter", "c.body -> 'exporter' ->> 'name'", "false")
            }
            ZeroKmGroup::Seller => count_by!(
                "case when w.seller_code = '' then w.seller_name else w.seller_code end",
                "w.seller_name",
                is_counted_elsewhere!()
            ),
            ZeroKmGroup::Maker => count_by!("w.maker", "w.maker", is_counted_elsewhere!()),
        };

        on!(&self.db, |pool| query_with_filter!(select, filter)
            .bind(CONFIRMATION_DAYS)
            .bind(JUST_PAST_DAYS)
            .fetch_all(pool)
            .await)
    }

    /// The owners whose cars a filter selects.
    pub(crate) async fn list_owners_of_zero_km_cars(
        &self,
        filter: ZeroKmFilter<'_>,
    ) -> Result<Vec<RecordOwner>> {
        const SELECT: &str = concat!("select distinct w.tenant_id, c.exporter", selected_cars!());

        on!(&self.db, |pool| query_with_filter!(SELECT, filter)
            .fetch_all(pool)
            .await)
    }
}
