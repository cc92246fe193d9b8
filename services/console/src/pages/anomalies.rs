//! Anomalies that keep an inspection report from counting, and their review.

use tongguan_api::inspection::v1::anomaly::{Kind, State};
use tongguan_api::inspection::v1::{Anomaly, ListAnomaliesRequest, ResolveAnomalyRequest};
use tongguan_language::Language;

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::api::{ApiError, default_if_refused};
use crate::page::redirect_to;
use crate::texts::{TEXTS, text};

/// The most anomalies that are searched.
const MAX_ANOMALIES: usize = 1_000;

/// The anomalies of one kind and state in one report, in the reader's words.
pub(super) struct AnomalyRow {
    pub(super) id: String,
    /// The further anomalies that the same decision settles.
    pub(super) other_ids: Vec<String>,
    kind: Kind,
    pub(super) inspection_id: String,
    pub(super) vin: String,
    pub(super) text: &'static str,
    /// The service's English sentences with the figures.
    pub(super) explanation: String,
    pub(super) is_confirmed: bool,
}

impl AnomalyRow {
    fn new(anomaly: Anomaly, language: Language) -> Self {
        let text = TEXTS
            .for_code("console-anomaly", anomaly.kind().as_str_name())
            .map_or(
                text!(language, "console-anomaly-kind-unspecified"),
                |message| message.text(language),
            );

        Self {
            is_confirmed: anomaly.state() == State::Confirmed,
            kind: anomaly.kind(),
            id: anomaly.id,
            other_ids: Vec::new(),
            inspection_id: anomaly.inspection,
            vin: anomaly.vin,
            text,
            explanation: anomaly.explanation,
        }
    }

    fn is_repeated_by(&self, other: &Self) -> bool {
        self.inspection_id == other.inspection_id
            && self.kind == other.kind
            && self.is_confirmed == other.is_confirmed
    }
}

/// True if an inspection report does not count until a reviewer dismisses this anomaly: either the anomaly puts the report on
/// hold, or it concerns referred inspection items and is not dismissed yet.
fn needs_review(anomaly: &Anomaly) -> bool {
    anomaly.holds || (anomaly.kind() == Kind::ItemsReferred && anomaly.state() != State::Dismissed)
}

/// The anomalies that match a query and need a review, the oldest first; none if the user may not read them.
pub(super) async fn list_anomalies_to_review(
    context: &PageContext,
    mut query: ListAnomaliesRequest,
) -> Result<Vec<AnomalyRow>, ApiError> {
    query.page_size = MAX_ANOMALIES as i32;
    let anomalies = default_if_refused(context.gateway.call(&query).await)?.anomalies;

    let mut rows: Vec<AnomalyRow> = Vec::new();
    for anomaly in anomalies.into_iter().rev().filter(needs_review) {
        let row = AnomalyRow::new(anomaly, context.request.language);

        if let Some(known) = rows.iter_mut().find(|known| known.is_repeated_by(&row)) {
            known.other_ids.push(row.id);
            known.explanation.push(' ');
            known.explanation.push_str(&row.explanation);
        } else {
            rows.push(row);
        }
    }
    Ok(rows)
}

/// Records a reviewer's decision on an anomaly and on those in the fields `also`, and leads back to the report.
pub(super) async fn resolve_anomaly(
    address::Anomaly(id): address::Anomaly,
    context: PageContext,
) -> Page {
    let request = &context.request;
    let body = ResolveAnomalyRequest {
        id: validate_id(&id)?.to_owned(),
        verdict: State::from_str_name(request.field("verdict"))
            .unwrap_or_default()
            .into(),
        reason: request.field("reason").to_owned(),
        ..Default::default()
    };

    let other_ids: Vec<&str> = request.all("also").take(MAX_ANOMALIES).collect();
    for other_id in other_ids {
        let other = ResolveAnomalyRequest {
            id: validate_id(other_id)?.to_owned(),
            ..body.clone()
        };
        context.post_idempotent_change(&other).await?;
    }

    let anomaly = context.post_idempotent_change(&body).await?;
    Ok(redirect_to(address::Inspection(validate_id(
        &anomaly.inspection,
    )?)))
}
