//! The steps by which an officer ends an entry of a car's history, or takes that back.

use std::collections::BTreeSet;

use tongguan_api::clearance::v1::{
    GetCarHistoryRequest, HistoryEntry, ReopenHistoryEntryRequest, SettleHistoryEntryRequest,
};
use tongguan_api::inspection::v1::{DismissFindingsRequest, ListInspectionsRequest};

use super::reasoned_step::{MIN_DECISION_CHARS, ReasonedStep};
use super::timeline::describe_entry;
use crate::address;
use crate::api::ApiError;
use crate::controls::Control;
use crate::page::redirect_to;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

/// Stands before the id of a report whose findings are to count again.
const UNDO: &str = "undo:";

pub(super) async fn settle_entry(
    address::SettleEntry(case_id, entry_id): address::SettleEntry,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let entry = find_entry(context, &case_id, &entry_id).await?;
    let Some(entry) = entry.filter(|entry| !entry.settled) else {
        // Somebody has settled the entry already.
        return Ok(redirect_to(address::Car(case_id)));
    };

    let step = ReasonedStep {
        name: text!(language, "authority-settle"),
        subject: name_entry(context, &entry),
        consequence: text!(language, "authority-settle-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |_, reason| async move {
        let request = SettleHistoryEntryRequest {
            case_id,
            entry_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}

pub(super) async fn reopen_entry(
    address::ReopenEntry(case_id, entry_id): address::ReopenEntry,
    context: PageContext,
) -> Page {
    let context = &context;
    let language = context.request.language;
    let entry = find_entry(context, &case_id, &entry_id).await?;
    let Some(entry) = entry.filter(|entry| entry.settled) else {
        // Somebody has reopened the entry already.
        return Ok(redirect_to(address::Car(case_id)));
    };

    let step = ReasonedStep {
        name: text!(language, "authority-reopen"),
        subject: name_entry(context, &entry),
        consequence: text!(language, "authority-reopen-lead").to_owned(),
        controls: Vec::new(),
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |_, reason| async move {
        let request = ReopenHistoryEntryRequest {
            case_id,
            entry_id,
            reason,
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    })
    .await
}

async fn find_entry(
    context: &PageContext,
    case_id: &str,
    entry_id: &str,
) -> Result<Option<HistoryEntry>, ApiError> {
    let query = GetCarHistoryRequest {
        case_id: validate_id(case_id)?.to_owned(),
    };
    let entries = context.gateway.call(&query).await?.entries;
    Ok(entries.into_iter().find(|entry| entry.entry_id == entry_id))
}

fn name_entry(context: &PageContext, entry: &HistoryEntry) -> String {
    let (heading, detail) = describe_entry(entry, &context.request.locale());
    format!("{heading} · {detail}")
}

/// Dismisses the findings of one report of a body, or lets them count again. A finding does not
/// name its report, so the officer chooses it.
pub(super) async fn dismiss_findings(
    address::DismissFindings(case_id): address::DismissFindings,
    context: PageContext,
) -> Page {
    let context = &context;
    let locale = context.request.locale();
    let vin = context.gateway.get_case(validate_id(&case_id)?).await?.vin;
    let history = context
        .gateway
        .call(&GetCarHistoryRequest {
            case_id: case_id.clone(),
        })
        .await?;
    let vins: BTreeSet<String> = history
        .entries
        .into_iter()
        .map(|entry| entry.vin)
        .filter(|vin| !vin.is_empty())
        .chain([vin.clone()])
        .collect();

    let mut reports = Vec::new();
    for vin in vins {
        let listed = context
            .gateway
            .call(&ListInspectionsRequest {
                vin,
                ..Default::default()
            })
            .await?;
        reports.extend(listed.inspections.into_iter().map(|inspection| {
            let report = inspection.report.unwrap_or_default();
            let mut parts = vec![
                locale.format_day(report.date.as_ref()),
                report.report_number,
                inspection.issuing_body.unwrap_or_default().name,
                inspection.reason,
            ];
            parts.retain(|part| !part.is_empty());
            let report = parts.join(" · ");
            if inspection.findings_dismissed_because.is_empty() {
                return (inspection.id, report);
            }
            let label = text!(locale.language, "authority-dismiss-undo", report = report);
            (format!("{UNDO}{}", inspection.id), label)
        }));
    }

    let step = ReasonedStep {
        name: text!(locale.language, "authority-dismiss"),
        subject: vin,
        consequence: text!(locale.language, "authority-dismiss-lead").to_owned(),
        controls: vec![
            Control::select(
                "id",
                text!(locale.language, "authority-dismiss-report"),
                reports,
            )
            .required(),
        ],
        min_reason_chars: MIN_DECISION_CHARS,
        next_page: address::Car(&case_id).into(),
    };
    step.run(context, |form, reason| {
        let choice = form.value("id");
        let request = DismissFindingsRequest {
            id: choice.trim_start_matches(UNDO).to_owned(),
            undo: choice.starts_with(UNDO),
            reason,
            ..Default::default()
        };
        async move { context.post_idempotent_change(&request).await }
    })
    .await
}
