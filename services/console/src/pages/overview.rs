//! The overview: cases by state, market and month, refusals by rule, young cars, open movements, health of the sources.

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use futures::future::{join, join_all, join3};
use tongguan_api::clearance::v1::{
    GetStatisticsRequest, ListOpenMovementsRequest, ListYoungCarsRequest, OpenMovement,
    RefusalCount, StateCount, StatisticsRow, YoungCar,
};
use tongguan_api::maintenance::v1::source_health::State;
use tongguan_api::maintenance::v1::{GetSourceHealthRequest, ListSourcesRequest, SourceHealth};

use super::home::MarketNameList;
use super::{Page, PageContext};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::cases::state_code;
use crate::page::{Layout, render_page};
use crate::rules::{CHINA_EXPORT, RuleIndex};
use crate::texts::text;

/// Maximum number of markets, months and rules that are shown.
const MAX_TABLE_ROWS: usize = 12;
/// Maximum number of cars in a list; the API has the others.
const MAX_LISTED_CARS: usize = 50;

/// Numbers of cases of a market or month.
#[derive(Default, Clone, Copy, PartialEq, Eq, Debug)]
struct CaseCounts {
    cases: u64,
    certified: u64,
    refused: u64,
}

/// Helpers with which the templates display a [`SourceHealth`].
trait SourceHealthExt {
    fn short_code(&self) -> &str;

    fn css_class(&self) -> &'static str;

    fn percent(&self) -> u32;
}

impl SourceHealthExt for SourceHealth {
    fn short_code(&self) -> &str {
        self.state().as_str_name().trim_start_matches("STATE_")
    }

    fn css_class(&self) -> &'static str {
        match self.state() {
            State::Up => "yes",
            State::Down => "no",
            State::Degraded => "need",
            _ => "away",
        }
    }

    fn percent(&self) -> u32 {
        (self.answered_share * 100.0).round() as u32
    }
}

#[derive(Template)]
#[template(path = "overview.html")]
struct OverviewPage {
    layout: Layout,
    states: Vec<StateCount>,
    markets: Vec<(String, CaseCounts)>,
    /// Cases of the largest market, which has the longest bar.
    most: u64,
    months: Vec<(String, CaseCounts)>,
    refusals: Vec<RefusalCount>,
    rules: RuleIndex,
    young: Vec<YoungCar>,
    movements: Vec<OpenMovement>,
    sources: Vec<(String, SourceHealth)>,
    names: MarketNameList,
}

/// Sums the rows by month or market, depending on `key`.
fn sum_rows_by(
    rows: &[StatisticsRow],
    key: impl Fn(&StatisticsRow) -> &str,
) -> BTreeMap<String, CaseCounts> {
    let mut sums: BTreeMap<String, CaseCounts> = BTreeMap::new();
    for row in rows {
        let sum = sums.entry(key(row).to_owned()).or_default();
        sum.cases += row.cases;
        sum.certified += row.certified;
        sum.refused += row.refused;
    }
    sums
}

/// Shows the statistics: cases by state, market and month, the most frequent refusals, cars under supervision, and the health
/// of the data sources.
pub(super) async fn show_overview(_: address::Overview, context: PageContext) -> Page {
    let statistics_query = GetStatisticsRequest::default();
    let young_query = ListYoungCarsRequest {
        page_size: MAX_LISTED_CARS as i32,
        ..Default::default()
    };
    let movements_query = ListOpenMovementsRequest {
        page_size: MAX_LISTED_CARS as i32,
        ..Default::default()
    };
    let (statistics, young, movements) = join3(
        context.gateway.call(&statistics_query),
        context.gateway.call(&young_query),
        context.gateway.call(&movements_query),
    )
    .await;
    let statistics = default_if_refused(statistics)?;

    let (names, sources) = join(context.market_names(), fetch_source_health(&context)).await;

    let mut markets: Vec<(String, CaseCounts)> =
        sum_rows_by(&statistics.rows, |row| &row.destination)
            .into_iter()
            .collect();
    markets.sort_by_key(|(_, counts)| std::cmp::Reverse(counts.cases));
    markets.truncate(MAX_TABLE_ROWS);
    let months = sum_rows_by(&statistics.rows, |row| &row.month);

    let mut refusals = statistics.refusals;
    refusals.truncate(MAX_TABLE_ROWS);
    let rules = RuleIndex::fetch(&context.gateway, markets_of_refusing_rules(&refusals)).await?;

    Ok(render_page(&OverviewPage {
        layout: context.layout("overview"),
        states: statistics.states,
        most: markets.first().map_or(1, |(_, counts)| counts.cases.max(1)),
        markets,
        months: months.into_iter().rev().take(MAX_TABLE_ROWS).collect(),
        refusals,
        rules,
        young: default_if_refused(young)?.cars,
        movements: default_if_refused(movements)?.movements,
        sources: sources?,
        names,
    }))
}

/// The markets whose rule packs contain these rules.
fn markets_of_refusing_rules(refusals: &[RefusalCount]) -> BTreeSet<&str> {
    refusals
        .iter()
        // A rule's id begins with the code of its market.
        .filter_map(|refusal| refusal.rule_id.split_once('-'))
        .map(|(market, _)| if market == "CN" { CHINA_EXPORT } else { market })
        .collect()
}

/// Sources of maintenance records with a known health state.
async fn fetch_source_health(
    context: &PageContext,
) -> Result<Vec<(String, SourceHealth)>, ApiError> {
    let query = ListSourcesRequest::default();
    let sources = default_if_refused(context.gateway.call(&query).await)?.sources;

    let health = sources.iter().map(|source| async move {
        let query = GetSourceHealthRequest {
            source: source.id.clone(),
        };
        let name = context.request.locale().select_translation(
            &source.name,
            &source.name_zh,
            &source.name,
        );
        let health = default_if_refused(context.gateway.call(&query).await)?;
        Ok((name.to_owned(), health))
    });

    let mut health = join_all(health)
        .await
        .into_iter()
        .collect::<Result<Vec<_>, ApiError>>()?;
    health.retain(|(_, health)| !matches!(health.state(), State::Unspecified | State::Unknown));
    Ok(health)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn statistics_rows_are_summed_by_market_and_by_month() {
        let row = |month: &str, destination: &str, cases: u64| StatisticsRow {
            month: month.to_owned(),
            destination: destination.to_owned(),
            cases,
            ..StatisticsRow::default()
        };
        let rows = [
            row("2026-03", "KZ", 3),
            row("2026-03", "RU", 2),
            row("2026-04", "KZ", 4),
        ];
        let cases = |sums: BTreeMap<String, CaseCounts>| -> Vec<u64> {
            sums.values().map(|counts| counts.cases).collect()
        };
        assert_eq!(cases(sum_rows_by(&rows, |row| &row.destination)), [7, 2]);
        assert_eq!(cases(sum_rows_by(&rows, |row| &row.month)), [5, 4]);
    }
}
