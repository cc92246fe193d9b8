//! Encodes a licence application for its officer.

use tongguan_api::clearance::v1 as pb;
use tongguan_border::demands::encode_demands;
use tongguan_cars::evidence::{encode_car_readings, encode_findings};
use tongguan_vocabulary::Clock;
use tongguan_vocabulary::evidence::IssuingBody;

use super::cars::encode_sale_warnings;
use crate::cases::wire::{encode_case, encode_reconciliation};
use crate::domain::cases::evidence::{InspectionEvidence, VehicleEvidence};
use crate::licences::wire::encode_batch;
use crate::trade::service::application::{Application, ApplicationCar};
use crate::wire::text_or_empty;

pub(crate) fn encode_application(
    application: Application,
    clock: &Clock,
) -> pb::LicenceApplication {
    pb::LicenceApplication {
        batch: Some(encode_batch(application.batch, clock)),
        cars: application.cars.into_iter().map(encode_car).collect(),
        unreachable: application
            .unreachable
            .into_iter()
            .map(str::to_owned)
            .collect(),
    }
}

fn encode_car(car: ApplicationCar) -> pb::ApplicationCar {
    let ApplicationCar {
        case,
        gathered,
        disclosure,
        demands,
        stored_documents,
        returned_because,
        warnings,
        notable_entries,
        is_refusal_pending,
    } = car;
    let summary = case.vehicle.as_ref();
    let inspection = gathered.inspection.as_ref();
    let body = inspection.and_then(|inspection| inspection.body.as_ref());

    pb::ApplicationCar {
        warnings: encode_sale_warnings(warnings),
        notable_history_entries: notable_entries as u32,
        inspection_verdict: text_or_empty(inspection.map(|report| &report.verdict)),
        demands: demands.as_ref().map_or_default(encode_demands),
        refusal_pending: is_refusal_pending,
        lowest_odometer_km: case
            .supervised_km()
            .filter(|km| summary.is_some_and(|vehicle| vehicle.odometer_km != Some(*km))),
        differences: case.decision.as_ref().map_or_default(|decision| {
            encode_reconciliation(decision.reconciliation.clone()).differences
        }),
        days: case
            .days_since_first_registration()
            .and_then(|days| days.try_into().ok()),
        odometer_km: summary.and_then(|vehicle| vehicle.odometer_km),
        seller_name: text_or_empty(summary.map(|vehicle| &vehicle.seller_name)),
        inspection_id: text_or_empty(inspection.and_then(InspectionEvidence::submitted_id)),
        paper_report_id: text_or_empty(
            inspection
                .filter(|report| report.is_on_paper())
                .map(|report| &report.id),
        ),
        inspection_body_name: text_or_empty(inspection.map(InspectionEvidence::body_name)),
        body_admitted_by_authority: body.is_some_and(IssuingBody::is_admitted_by_authority),
        stored_document_ids: stored_documents.iter().map(ToString::to_string).collect(),
        retyped_values: gathered
            .vehicle
            .as_ref()
            .map_or_default(encode_retyped_values),
        officer_reason: text_or_empty(
            case.decision
                .as_ref()
                .map(|decision| &decision.officer_reason),
        ),
        returned_because: returned_because.unwrap_or_default(),
        simulated: case
            .decision
            .as_ref()
            .is_some_and(|decision| decision.simulated),
        export_case: Some(pb::Case {
            car_findings: encode_findings(disclosure.findings),
            odometer_history: encode_car_readings(disclosure.readings),
            decision: None,
            steps: Vec::new(),
            ..encode_case(case)
        }),
    }
}

/// Encodes the values that the exporter's side replaced. A value that was only filled in later is left out.
fn encode_retyped_values(vehicle: &VehicleEvidence) -> Vec<pb::Correction> {
    vehicle
        .corrections
        .iter()
        .filter(|correction| !correction.author.is_independent() && !correction.before.is_empty())
        .map(|correction| pb::Correction {
            fact: correction.field.clone(),
            before: correction.before.clone(),
            after: correction.after.clone(),
            ..Default::default()
        })
        .collect()
}
