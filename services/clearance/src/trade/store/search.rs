//! Finds cars by a word of their name, buyer, price, invoice or licence.

use sqlx::types::Json;
use tongguan_access::Reach;
use tongguan_storage::{self as storage, Packed, Result, build_query, decode_record, execute};
use uuid::Uuid;

use super::TradeStore;
use crate::domain::cases::text::normalise_text;
use crate::domain::licences::Batch;
use crate::domain::trade::Price;

/// The length of the serial at the end of a licence number. A shorter word finds no licence.
const LICENCE_SERIAL_LENGTH: usize = 6;

/// One word of a search.
#[derive(Debug, Clone)]
pub(crate) struct SearchWord {
    typed: String,
    /// The cases of the licences whose number ends in the word.
    pub(super) licensed_cases: Vec<Uuid>,
}

impl SearchWord {
    pub(crate) fn new(typed: &str) -> Self {
        Self {
            typed: typed.to_owned(),
            licensed_cases: Vec::new(),
        }
    }

    /// A `like` pattern for folded texts that contain the word.
    pub(super) fn folded_pattern(&self) -> String {
        pattern_containing(&normalise_text(&self.typed))
    }

    /// The same for texts that SQL folds.
    pub(super) fn typed_pattern(&self) -> String {
        pattern_containing(&self.typed)
    }

    /// The word as a price in hundredths, if it is a number.
    pub(super) fn hundredths(&self) -> Option<i64> {
        let price: Price = normalise_text(&self.typed).replace(',', "").parse().ok()?;
        price.hundredths.try_into().ok()
    }
}

fn pattern_containing(word: &str) -> String {
    let escaped = word
        .replace('!', "!!")
        .replace('%', "!%")
        .replace('_', "!_");
    format!("%{escaped}%")
}

/// Pushes the condition that a row is of a tenant within reach.
macro_rules! push_reach {
    ($query:ident, $reach:expr) => {
        match $reach {
            Reach::Tenant(tenant) => $query.push("tenant_id = ").push_bind(tenant.as_str()),
            Reach::Nationwide => $query.push("true"),
        }
    };
}
pub(super) use push_reach;

/// Pushes the condition that the case `c` matches a word.
macro_rules! push_search_word {
    ($query:ident, $reach:expr, $agent:expr, $word:expr) => {
        $query.push(" and (lower(c.vin || ' ' || coalesce(c.make, '') || ' ' || coalesce(c.body ->> 'reference', '')) like ");
        $query.push_bind($word.folded_pattern()).push(" escape '!'");

        for table in ["car_terms", "kept_terms"] {
            $query.push(" or c.id in (select case_id from ").push(table).push(" where ");
            push_reach!($query, $reach).push(" and search_text like ");
            $query.push_bind($word.folded_pattern()).push(" escape '!')");
        }

        // The buyer in the contract, unless the car has kept its own.
        $query.push(" or ");
        if $agent.is_some() {
            $query.push("c.state <> 'WITHDRAWN' and ");
        }
        $query.push("c.id in (select case_id from car_terms where ");
        push_reach!($query, $reach).push(" and (contract_id in (select id from contracts where ");
        push_reach!($query, $reach).push(" and search_text like ");
        $query.push_bind($word.folded_pattern()).push(" escape '!')) is true");
        $query.push(" except select case_id from kept_terms where ");
        push_reach!($query, $reach).push(")");

        $query.push(" or c.id in (select case_id from paper_values where name = 'buyer.name' and ");
        push_reach!($query, $reach).push(" and lower(value) like lower(");
        $query.push_bind($word.typed_pattern()).push(") escape '!')");

        // The latest revision of a live invoice. It may name an earlier case of the sale.
        $query.push(
            " or (c.tenant_id, coalesce(c.sale_id, c.id)) in (
                select billed.tenant_id, coalesce(billed.sale_id, billed.id)
                from (select tenant_id, number, coalesce(body ->> 'first_print', number) as paper_id,
                             coalesce(cast(body -> 'issue' ->> 'revision' as bigint), 0) as revision
                      from paper_prints
                      where body ->> 'kind' = 'invoice' and ",
        );
        push_reach!($query, $reach).push(" and lower(coalesce(body -> 'issue' ->> 'number', number)) like lower(");
        $query.push_bind($word.typed_pattern()).push(
            ") escape '!') p
                join paper_print_cases pc on pc.tenant_id = p.tenant_id and pc.number = p.number
                join cases billed on billed.tenant_id = pc.tenant_id and billed.id = pc.case_id
                where not exists (select 1
                                  from paper_marks m
                                  where m.tenant_id = p.tenant_id and m.paper_id = p.paper_id and m.voided_at is not null)
                  and not exists (select 1
                                  from paper_prints later
                                  where later.tenant_id = p.tenant_id
                                    and coalesce(later.body ->> 'first_print', later.number) = p.paper_id
                                    and cast(later.body -> 'issue' ->> 'revision' as bigint) > p.revision)",
        );
        // An agent reads an invoice only if it handles all its cars.
        if let Some(agent) = &$agent {
            $query.push(
                " and not exists (select 1 from paper_print_cases fellow
                                  join cases c on c.tenant_id = fellow.tenant_id and c.id = fellow.case_id
                                  where fellow.tenant_id = p.tenant_id and fellow.number = p.number and (",
            );
            $query.push_bind(agent.as_str()).push(IS_AGENT_OR_EXPORTER).push(") is not true)");
        }
        $query.push(")");

        if let Some(hundredths) = $word.hundredths() {
            $query.push(" or c.id in (select case_id from car_terms where ");
            push_reach!($query, $reach).push(" and cast(body -> 'price' ->> 'hundredths' as bigint) = ");
            $query.push_bind(hundredths).push(")");
        }
        if !$word.licensed_cases.is_empty() {
            $query.push(" or c.id in (");
            push_list(&mut $query, $word.licensed_cases.iter().copied());
        }
        $query.push(")");
    };
}
pub(super) use push_search_word;

#[derive(sqlx::FromRow)]
struct BuyerRow {
    tenant_id: String,
    id: Uuid,
    version: i64,
    name: String,
}

#[derive(sqlx::FromRow)]
struct LicenceRow {
    body: Option<Json<Batch>>,
    packed: Option<Packed<Batch>>,
}

impl TradeStore {
    /// Does the part of a search that SQL cannot: it folds the names of buyers, and reads the packed schedules of licences.
    pub(crate) async fn prepare_search(
        &self,
        reach: Reach<'_>,
        words: &mut [SearchWord],
    ) -> Result<()> {
        if !words.is_empty() {
            self.fold_new_buyers(reach).await?;
        }
        for word in words {
            let ending = normalise_text(&word.typed).replace('-', "");
            if ending.len() >= LICENCE_SERIAL_LENGTH && ending.chars().all(char::is_alphanumeric) {
                word.licensed_cases = self.find_licensed_cases(reach, &ending).await?;
            }
        }
        Ok(())
    }

    async fn fold_new_buyers(&self, reach: Reach<'_>) -> Result<()> {
        const READ: &str = "
            select tenant_id, id, version, body -> 'buyer' ->> 'name' as name
            from contracts
            where searched_version <> version and ";
        const UPDATE: &str = "
            update contracts
            set search_text = $3, searched_version = $4
            where tenant_id = $1 and id = $2 and version = $4";

        let rows: Vec<BuyerRow> = build_query!(
            &self.db,
            READ,
            |query| {
                push_reach!(query, reach).push(" order by id");
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        if rows.is_empty() {
            return Ok(());
        }
        storage::transaction!(self.db, storage::Error, |tx| {
            for row in &rows {
                execute!(&mut *tx, |c| sqlx::query(UPDATE)
                    .bind(&row.tenant_id)
                    .bind(row.id)
                    .bind(normalise_text(&row.name))
                    .bind(row.version)
                    .execute(&mut **c))?;
            }
            Ok(())
        })
    }

    async fn find_licensed_cases(&self, reach: Reach<'_>, ending: &str) -> Result<Vec<Uuid>> {
        const READ: &str = "
            select case when packed is null then body end as body, packed
            from licence_batches
            where lower(replace(replace(licence_number, '-', ''), ' ', '')) like ";

        let rows: Vec<LicenceRow> = build_query!(
            &self.db,
            READ,
            |query| {
                query.push_bind(format!("%{ending}")).push(" and ");
                push_reach!(query, reach).push(" order by id desc limit 50");
            },
            |pool| query.build_query_as().fetch_all(pool).await
        )?;
        Ok(rows
            .into_iter()
            .filter_map(|row| decode_record(row.body, row.packed))
            .flat_map(|batch| batch.lines)
            .map(|line| line.case)
            .collect())
    }
}
