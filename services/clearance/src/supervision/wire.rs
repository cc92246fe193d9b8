//! Converts supervision requests and answers from and to protobuf.

mod figures;
mod officers;
mod subscriptions;
mod zero_km;

use time::Date;
use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_storage::outbox::StoredEvent;
use tongguan_vocabulary::{FieldFault, PartialDate};

use crate::cases::service::Page;
use crate::cases::store::officer_accesses::OfficerAccess;
use crate::cases::wire::responses::encode_state;
use crate::cases::wire::{encode_compliance_status, encode_document};
use crate::domain::cases::DocumentKind;
use crate::supervision::service::{
    ExportFigures, ExporterRecord, OfficerAccessPage, SupervisionQuery, month_bounds,
};
use crate::supervision::store::{ExportCount, OverrideAuditLine, RecentlyRegisteredCar};
use crate::wire::pages::page;
use figures::encode_score;

pub(crate) use figures::{decode_movement_query, decode_statistics_period};
pub(crate) use officers::{
    decode_decide_case, decode_dropped_proposal, decode_invalidate_request, decode_override,
    decode_reopening, decode_settlement,
};
pub(crate) use subscriptions::{decode_subscription, encode_deleted_subscription};
pub(crate) use zero_km::{
    decode_zero_km_cars_request, decode_zero_km_figures_request, decode_zero_km_shares_request,
};

const MAX_EXPORTER_CODE_CHARS: usize = 18;

/// Decodes the parameters that all supervision lists share. `month` has the form `2026-03`, or is empty.
pub(crate) fn decode_supervision_query(
    month: &str,
    exporter: &str,
    page_token: String,
    page_size: i32,
) -> Result<SupervisionQuery, Invalid> {
    let mut violations = Violations::default();
    let first_day = decode_month(&mut violations, "month", month);

    let query = SupervisionQuery {
        month: first_day.map(month_bounds),
        exporter: violations.optional_text("exporter_code", exporter, MAX_EXPORTER_CODE_CHARS),
        page_token,
        page_size,
    };
    violations.finish()?;
    Ok(query)
}

/// Decodes a month such as `2026-03` into its first day; `None` if the text is empty.
fn decode_month(violations: &mut Violations, field: &str, month: &str) -> Option<Date> {
    let date = violations.optional_parse::<PartialDate>(field, month);
    let first_day: Option<Date> = date.map(PartialDate::first);
    let is_whole_month =
        first_day.is_none_or(|first_day| first_day.to_string()[.."YYYY-MM".len()] == *month);
    violations.check(is_whole_month, field, || {
        FieldFault::wrong_format("2026-03", format!("{month:?} is no month such as 2026-03"))
    });
    first_day
}

impl From<ExportFigures> for pb::ListExportFiguresResponse {
    fn from(figures: ExportFigures) -> Self {
        Self {
            figures: figures.page.items.into_iter().map(Into::into).collect(),
            next_page_token: figures.page.next,
            total_cars: figures.total.unsigned_abs(),
            month: figures.month,
        }
    }
}

impl From<ExportCount> for pb::ExportFigure {
    fn from(figure: ExportCount) -> Self {
        Self {
            destination: figure.destination,
            make: figure.make.unwrap_or_default(),
            powertrain: figure.powertrain,
            age_years: figure.age_years.and_then(|years| years.try_into().ok()),
            cars: figure.cars.unsigned_abs(),
            young: figure.young.unsigned_abs(),
            value_usd: figure.value_usd.unsigned_abs(),
            cars_without_value: figure.cars_without_value.unsigned_abs(),
        }
    }
}

impl From<RecentlyRegisteredCar> for pb::YoungCar {
    fn from(mut car: RecentlyRegisteredCar) -> Self {
        let documents = car.take_documents();
        let letter = documents.into_iter().rfind(|document| {
            document.is_current() && document.kind == DocumentKind::AfterSalesConfirmation
        });
        Self {
            case_id: car.id.to_string(),
            vin: car.vin,
            exporter_code: car.exporter,
            exporter_name: car.exporter_name.unwrap_or_default(),
            destination: car.destination,
            make: car.make.unwrap_or_default(),
            state: encode_state(&car.state).into(),
            days: i32::try_from(car.days_registered).unwrap_or_default(),
            letter: letter.map(encode_document),
        }
    }
}

impl From<OverrideAuditLine> for pb::OverrideStep {
    fn from(step: OverrideAuditLine) -> Self {
        Self {
            case_id: step.case_id.to_string(),
            vin: step.vin,
            exporter_code: step.exporter,
            destination: step.destination,
            settled: !step.is_pending,
            confirmed: step.kind == "OVERRIDDEN",
            state: encode_state(&step.state).into(),
            actor: step.actor,
            reason: step.reason,
            time: Some(wire::timestamp(step.recorded_at.0)),
        }
    }
}

impl From<ExporterRecord> for pb::ExporterRecord {
    fn from(record: ExporterRecord) -> Self {
        let counts = record.deregistrations;
        Self {
            exporter_code: counts.exporter.clone(),
            name: record.name,
            cars: counts.cars.unsigned_abs(),
            young: counts.young.unsigned_abs(),
            score: Some(encode_score(counts.exporter.clone(), counts.score())),
            standing: record.compliance.map(encode_compliance_status),
        }
    }
}

/// Encodes a page of officer accesses, which the API calls authority visits.
pub(crate) fn encode_officer_accesses(page: OfficerAccessPage) -> pb::ListAuthorityVisitsResponse {
    let visit = |(event, visit): (StoredEvent, OfficerAccess)| pb::AuthorityVisit {
        tenant_wide: visit.exporter.is_empty(),
        number: event.seq.unsigned_abs(),
        office: visit.office,
        actor: visit.actor,
        action: event.kind,
        write: visit.write,
        case_id: event.aggregate,
        reason: visit.reason,
        time: Some(wire::timestamp(event.at)),
    };
    pb::ListAuthorityVisitsResponse {
        visits: page.accesses.into_iter().map(visit).collect(),
        next_after: page.next_after,
        latest_number: page.latest_number,
    }
}

page!(ExporterRecord => ListExporterRecordsResponse { exporters: Into::into });

page!(OverrideAuditLine => ListOverridesResponse { overrides: Into::into });

page!(RecentlyRegisteredCar => ListYoungCarsResponse { cars: Into::into });
