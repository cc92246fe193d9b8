//! Converts open movements and statistics from and to protobuf.

use std::collections::BTreeMap;

use time::Date;
use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::{FieldFault, PartialDate};

use crate::cases::wire::responses::encode_state;
use crate::domain::cases::State;
use crate::domain::cases::exit::DeregistrationScore;
use crate::supervision::service::figures::{
    PendingDeregistrationPage, PendingDeregistrationQuery, PendingDeregistrationView,
};
use crate::supervision::store::figures::CaseStatistics;
use crate::wire::encode_partial_date;

const MAX_EXPORTER_CODE_CHARS: usize = 18;

pub(crate) fn decode_movement_query(
    message: pb::ListOpenMovementsRequest,
) -> Result<PendingDeregistrationQuery, Invalid> {
    let mut violations = Violations::default();
    let query = PendingDeregistrationQuery {
        exporter: violations.optional_text(
            "exporter_code",
            &message.exporter_code,
            MAX_EXPORTER_CODE_CHARS,
        ),
        due_until: violations.optional_day("due_until", message.due_until),
        overdue: message.overdue,
        page_token: message.page_token,
        page_size: message.page_size,
    };
    violations.finish()?;
    Ok(query)
}

pub(super) fn encode_score(exporter_code: String, score: DeregistrationScore) -> pb::ExporterScore {
    pb::ExporterScore {
        exporter_code,
        open: score.open,
        overdue: score.overdue,
        closed_in_time: score.closed_in_time,
        closed_late: score.closed_late,
        score_percent: score.on_time_percentage(),
    }
}

fn parse_stored_date(text: Option<&str>) -> Option<PartialDate> {
    text.and_then(|text| text.parse().ok())
}

impl From<PendingDeregistrationPage> for pb::ListOpenMovementsResponse {
    fn from(page: PendingDeregistrationPage) -> Self {
        let scores = page
            .scores
            .into_iter()
            .map(|(exporter, score)| encode_score(exporter, score));
        Self {
            movements: page.items.into_iter().map(Into::into).collect(),
            next_page_token: page.next,
            scores: scores.collect(),
        }
    }
}

impl From<PendingDeregistrationView> for pb::OpenMovement {
    fn from(view: PendingDeregistrationView) -> Self {
        let movement = view.movement;
        Self {
            case_id: movement.id.to_string(),
            vin: movement.vin,
            exporter_code: movement.exporter,
            exited: encode_partial_date(parse_stored_date(movement.exited.as_deref())),
            deregister_by: encode_partial_date(parse_stored_date(
                movement.deregister_by.as_deref(),
            )),
            days_left: view.days_left,
        }
    }
}

pub(crate) fn decode_statistics_period(
    message: pb::GetStatisticsRequest,
) -> Result<(Option<Date>, Option<Date>), Invalid> {
    let mut violations = Violations::default();
    let from = violations
        .optional_date("from", message.from)
        .map(PartialDate::first);
    let until = violations
        .optional_date("until", message.until)
        .map(PartialDate::last);
    if let (Some(from), Some(until)) = (from, until) {
        violations.check(from <= until, "until", || {
            FieldFault::too_early(until, from, format!("{until} is before {from}"))
        });
    }
    violations.finish()?;
    Ok((from, until))
}

impl From<CaseStatistics> for pb::Statistics {
    fn from(figures: CaseStatistics) -> Self {
        let mut rows: BTreeMap<[String; 4], pb::StatisticsRow> = BTreeMap::new();
        let mut cases_by_state: BTreeMap<State, u64> = BTreeMap::new();
        let mut young_cars = 0_u64;
        let mut cars_of_known_age = 0_u64;

        for group in figures.groups {
            let cases = group.cases.unsigned_abs();
            let Some(state) = State::from_name(&group.state) else {
                continue;
            };
            *cases_by_state.entry(state).or_default() += cases;
            young_cars += group.young.unsigned_abs();
            cars_of_known_age += group.aged.unsigned_abs();

            let key = [
                group.month,
                group.destination,
                group.category,
                group.powertrain,
            ];
            let row = rows.entry(key.clone()).or_insert_with(|| {
                let [month, destination, category, powertrain] = key;
                pb::StatisticsRow {
                    month,
                    destination,
                    category,
                    powertrain,
                    ..Default::default()
                }
            });

            row.cases += cases;
            row.certified += group.certified.unsigned_abs();
            match state {
                State::Refused => row.refused += cases,
                State::Exited | State::Deregistered => row.exited += cases,
                _ => {}
            }
            if !state.is_closed() {
                row.sales += cases;
                row.sales_without_value += group.without_value.unsigned_abs();
                row.value_usd += group.value_usd.unsigned_abs();
            }
            row.young += group.young.unsigned_abs();
        }

        let median = figures
            .clearing_seconds
            .get(figures.clearing_seconds.len() / 2)
            .copied();
        Self {
            rows: rows.into_values().collect(),
            refusals: figures
                .refusals
                .into_iter()
                .map(|(rule_id, cases)| pb::RefusalCount {
                    rule_id,
                    cases: cases.unsigned_abs(),
                })
                .collect(),
            median_time_to_clear: median
                .map(|seconds| pbjson_types::Duration { seconds, nanos: 0 }),
            states: cases_by_state
                .into_iter()
                .map(|(state, cases)| pb::StateCount {
                    state: encode_state(state).into(),
                    cases,
                })
                .collect(),
            young_percent: (cars_of_known_age > 0)
                .then(|| young_cars as f64 * 100.0 / cars_of_known_age as f64),
        }
    }
}
