//! Encodes cars, their tasks, inspection orders and the results of calls about cars.

use tongguan_api::clearance::v1 as pb;
use tongguan_border::demands::encode_demands;
use tongguan_cars::evidence::encode_findings;
use tongguan_rpc::wire;
use tongguan_vocabulary::Clock;

use crate::cases::service::Page;
use crate::cases::wire::decisions::encode_reason;
use crate::cases::wire::encode_document;
use crate::cases::wire::responses::encode_state;
use crate::certificates::wire::encode_without_envelope;
use crate::certificates::wire::warnings::encode_caveats;
use crate::domain::cases::evidence::VehicleEvidence;
use crate::domain::cases::{DocumentKind, State};
use crate::domain::licences::{Batch, OfficialNumbers};
use crate::domain::trade::Stage;
use crate::domain::trade::tasks::{self, MissingItem, Task, TaskAction};
use crate::domain::trade::warning::SaleWarning;
use crate::licences::wire::{encode_batch, encode_number_warnings};
use crate::trade::service::CarResult;
use crate::trade::service::inspections::InspectionOrder;
use crate::trade::service::lists::CarPage;
use crate::trade::service::reports::CreatedBatches;
use crate::trade::service::views::CarView;
use crate::trade::store::term_changes::TermChange;
use crate::trade::wire::enums::{
    encode_stage, encode_task_action, encode_task_kind, encode_task_party, encode_task_state,
};
use crate::wire::{encode_day, encode_partial_date, text_or_empty};

pub(crate) fn encode_results(results: Vec<CarResult>) -> pb::CarResults {
    let results = results
        .into_iter()
        .map(|result| pb::CarResult {
            case_id: text_or_empty(result.case_id),
            vin: text_or_empty(result.vin),
            problem: result.outcome.err().as_ref().map(tongguan_rpc::problem),
            warnings: encode_sale_warnings(result.warnings),
        })
        .collect();
    pb::CarResults { results }
}

pub(crate) fn encode_sale_warnings(warnings: Vec<SaleWarning>) -> Vec<pb::LicenceBatchWarning> {
    warnings
        .into_iter()
        .map(|SaleWarning { code, text }| pb::LicenceBatchWarning {
            code: code.to_owned(),
            text: text.en,
            text_zh: text.zh,
            text_ru: text.ru,
        })
        .collect()
}

fn encode_price_change(change: TermChange) -> pb::PriceChange {
    pb::PriceChange {
        old_price: change.old_value,
        new_price: change.new_value,
        actor: change.actor,
        change_time: Some(wire::timestamp(change.changed_at.0)),
    }
}

pub(crate) fn encode_exit_results(results: Vec<CarResult>, declaration: &str) -> pb::CarResults {
    let numbers = OfficialNumbers {
        declaration,
        ..OfficialNumbers::default()
    };
    encode_report_results(results, numbers)
}

pub(crate) fn encode_deregistration_results(
    results: Vec<CarResult>,
    deregistration: &str,
) -> pb::CarResults {
    let numbers = OfficialNumbers {
        deregistration,
        ..OfficialNumbers::default()
    };
    encode_report_results(results, numbers)
}

/// Like [`encode_results`], with a warning for each car that got a number which looks mistyped.
fn encode_report_results(results: Vec<CarResult>, numbers: OfficialNumbers<'_>) -> pb::CarResults {
    let mut response = encode_results(results);
    for result in response
        .results
        .iter_mut()
        .filter(|result| result.problem.is_none())
    {
        result.warnings = encode_number_warnings(numbers);
    }
    response
}

/// Like [`encode_results`], with each VIN as it was sent, because it may be no VIN at all.
pub(crate) fn with_sent_vins(
    mut response: pb::CarResults,
    sent_vins: Vec<String>,
) -> pb::CarResults {
    for (result, vin) in response.results.iter_mut().zip(sent_vins) {
        result.vin = vin;
    }
    response
}

pub(crate) fn encode_created_batches(
    formed: CreatedBatches,
    clock: &Clock,
) -> pb::FormLicenceBatchesResponse {
    pb::FormLicenceBatchesResponse {
        batches: encode_batches(formed.batches, clock),
        results: encode_results(formed.results).results,
    }
}

pub(crate) fn encode_batch_page(
    page: Page<Batch>,
    reports_own_steps: bool,
    clock: &Clock,
) -> pb::ListLicenceBatchesResponse {
    pb::ListLicenceBatchesResponse {
        batches: encode_batches(page.items, clock),
        reports_own_steps: Some(reports_own_steps),
        next_page_token: page.next,
    }
}

fn encode_batches(batches: Vec<Batch>, clock: &Clock) -> Vec<pb::LicenceBatch> {
    batches
        .into_iter()
        .map(|batch| encode_batch(batch, clock))
        .collect()
}

pub(crate) fn encode_car_page(page: CarPage, with_tasks: bool) -> pb::ListCarsResponse {
    let counts = Stage::ALL
        .into_iter()
        .filter(|stage| *stage != Stage::Expired || page.counts.contains_key(stage))
        .map(|stage| pb::StageCount {
            stage: encode_stage(stage).into(),
            cars: page.counts.get(&stage).copied().unwrap_or_default() as u32,
        });

    pb::ListCarsResponse {
        cars: page
            .cars
            .into_iter()
            .map(|car| encode_car(car, with_tasks))
            .collect(),
        next_page_token: page.next,
        counts: counts.collect(),
    }
}

pub(crate) fn encode_car(view: CarView, with_tasks: bool) -> pb::Car {
    let caller_prepares = view.caller_prepares;
    let mut next_step =
        tasks::most_urgent_task(&view.tasks).map(|task| encode_task(task, caller_prepares));
    let mut all_tasks = Vec::new();
    if with_tasks {
        let encoded = view
            .tasks
            .iter()
            .map(|task| encode_task(task, caller_prepares));
        all_tasks.extend(encoded);
    } else if let Some(step) = &mut next_step {
        // The texts of the rules were not read.
        step.reasons.clear();
    }

    let case = view.case;
    let mut warnings = encode_caveats(&view.caveats);
    warnings.extend(encode_sale_warnings(view.doubts));
    warnings.extend(encode_number_warnings(OfficialNumbers::of_case(&case)));
    warnings.extend(encode_sale_warnings(
        view.trade.warn_of_changes_after_licence(case.vin),
    ));
    warnings.extend(encode_sale_warnings(view.sale.warnings));

    let sale = view.trade.terms_of_sale();
    let terms = view.trade.terms;
    let contract = sale.contract.as_ref();
    let vehicle = view.vehicle.unwrap_or_default();
    let certificate = view.certificate.map_or_default(encode_without_envelope);

    pb::Car {
        case_id: case.id.to_string(),
        vin: case.vin.to_string(),
        warnings,
        buyer_name: sale.buyer_name().to_owned(),
        buyer_id: text_or_empty(sale.buyer_id()),
        price_etag: terms.price_etag(),
        price_changes: view
            .price_changes
            .into_iter()
            .map(encode_price_change)
            .collect(),
        declaration_number: text_or_empty(case.way_out.exit().map(|exit| &exit.declaration)),
        exited: encode_day(case.way_out.exit().map(|exit| exit.date)),
        deregistered: encode_day(case.way_out.deregistered()),
        deregistration_document: case.way_out.deregistration_document().to_owned(),
        model_year: model_year_of(&vehicle),
        brand: vehicle.brand,
        model: vehicle.model,
        plate: vehicle.plate,
        manufacturer: vehicle.manufacturer,
        first_registered: encode_partial_date(vehicle.first_registered),
        destination: case.destination.to_string(),
        contract_id: text_or_empty(terms.contract),
        contract_number: text_or_empty(contract.map(|contract| &contract.number)),
        price: text_or_empty(terms.price),
        currency: text_or_empty(contract.map(|contract| &contract.currency)),
        stage: encode_stage(view.stage).into(),
        case_state: encode_state(case.state).into(),
        next_step,
        tasks: all_tasks,
        renewal_task: view
            .tasks
            .iter()
            .find(|task| task.action == Some(TaskAction::RenewLeftBehind))
            .map(|task| encode_task(task, caller_prepares)),
        batch_to_amend: text_or_empty(view.batch_to_amend),
        car_findings: encode_findings(view.findings),
        demands: view.demands.as_ref().map_or_default(encode_demands),
        inspection_body: text_or_empty(terms.inspection.map(|request| request.body)),
        inspection_id: view.inspection_id,
        inspection_on_paper: view.is_inspection_on_paper,
        inspection_report: case
            .latest_document(DocumentKind::InspectionReport)
            .filter(|_| with_tasks)
            .cloned()
            .map(encode_document),
        batch_id: text_or_empty(case.batch),
        certificate_id: certificate.certificate_id,
        certificate_state: certificate.state,
        certificate_last_day: encode_day(
            view.caveats
                .earlier_last_day
                .or(case.certificate_last_day()),
        ),
        differing_fields: view.caveats.differing_fields(),
        likely_import_charges: view
            .charges
            .as_ref()
            .and_then(|estimate| estimate.0.likely.clone()),
        import_charges: view.charges.and_then(|estimate| estimate.0.total),
        unreachable: view.unreachable.into_iter().map(str::to_owned).collect(),
        update_time: Some(wire::timestamp(case.updated_at)),
        licence_number: text_or_empty(case.licence.map(|licence| licence.number)),
        exporter_code: case.exporter.code,
        commodity_code: case.trip.commodity_code,
        reference: case.reference,
        name: terms.name,
        sale_cancelled: case.is_sale_cancelled && case.state != State::Withdrawn,
        sale_id: text_or_empty(view.sale.id),
        current_case_id: text_or_empty(view.sale.current_case),
        invoice_numbers: view.sale.invoice_numbers,
        revision_task: view
            .sale
            .revision_task
            .map(|task| encode_task(&task, caller_prepares)),
        filed_documents: view
            .filed_documents
            .into_iter()
            .map(encode_document)
            .collect(),
        listed_price: terms.listed_price.map(|price| pb::ListedPrice {
            amount: price.amount.to_string(),
            currency: price.currency,
        }),
        facts: with_tasks.then(|| wire::object(&terms.facts)),
    }
}

/// The model year, or else the year of manufacture; 0 if neither is known.
pub(crate) fn model_year_of(vehicle: &VehicleEvidence) -> u32 {
    let manufactured = vehicle.manufactured.map(|date| date.year() as u32);
    vehicle.model_year.or(manufactured).unwrap_or_default()
}

fn encode_task(task: &Task, caller_prepares: bool) -> pb::Task {
    pb::Task {
        kind: encode_task_kind(task.kind).into(),
        state: encode_task_state(task.state).into(),
        action: task.action.map_or_default(encode_task_action).into(),
        party: task.party.map_or_default(encode_task_party).into(),
        due: encode_day(task.due),
        not_before: encode_day(task.not_before),
        holidays_unknown: task.holidays_unknown,
        requirements: task
            .requirements
            .iter()
            .map(|requirement| encode_requirement(requirement, caller_prepares))
            .collect(),
        reasons: task.reasons.iter().cloned().map(encode_reason).collect(),
    }
}

fn encode_requirement(requirement: &MissingItem, caller_prepares: bool) -> pb::Requirement {
    pb::Requirement {
        code: requirement.code.clone(),
        blocks: requirement.blocks,
        source: encode_task_party(requirement.source).into(),
        caller_can_supply: caller_prepares && requirement.can_be_entered,
        fault: requirement.fault.clone(),
        not_needed_from: encode_day(requirement.not_needed_from),
        rule_ids: requirement.rules.clone(),
    }
}

impl From<Page<InspectionOrder>> for pb::ListInspectionOrdersResponse {
    fn from(page: Page<InspectionOrder>) -> Self {
        Self {
            orders: page.items.into_iter().map(encode_order).collect(),
            next_page_token: page.next,
        }
    }
}

fn encode_order(order: InspectionOrder) -> pb::InspectionOrder {
    pb::InspectionOrder {
        vin: order.vin.to_string(),
        brand: order.vehicle.brand,
        model: order.vehicle.model,
        plate: order.vehicle.plate,
        category: order.vehicle.category,
        powertrain: order.vehicle.powertrain,
        exporter_code: order.exporter.code,
        exporter_name: order.exporter.name,
        inspection_body: order.request.body,
        due: encode_day(order.request.due),
        request_time: Some(wire::timestamp(order.request.requested_at)),
    }
}
