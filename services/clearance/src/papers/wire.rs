//! Converts papers, their prints and commodity codes from and to protobuf.

pub(crate) mod issued;

use time::Date;
use tongguan_api::clearance::v1 as pb;
use tongguan_papers::{
    Change, Confidence, DangerousGoods, Format, IssueMark, Kind, MissingValue, Proposal,
    SecondLanguage, Source, Text, ValueDefinition,
};
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::{Clock, FieldFault, Vin};
use uuid::Uuid;

use crate::cases::wire::document_files::decode_hash;
use crate::domain::cases::document::ServiceOutlet;
use crate::licences::wire::encode_batch;
use crate::papers::service::PaperSelection;
use crate::papers::service::codes::{CommodityCodeProposals, CommodityCodeQuery};
use crate::papers::service::list::{EditableValueView, PaperList, PaperView, PrintView};
use crate::papers::service::print::{PaperFile, PrintMode, PrintRequest, PrintTarget};
use crate::papers::service::scans::{AttachedScan, PaperScan};
use crate::papers::service::signed::ReviewedBatch;
use crate::trade::wire::cars::encode_sale_warnings;
use crate::wire::{decode_uuid, encode_day};

const MAX_CASES: usize = 100;
const MAX_VALUES: usize = 100;
const MAX_OUTLETS: usize = 20;
const MAX_VEHICLES: usize = 200;

pub(crate) fn decode_list_papers_request(
    request: &pb::ListPapersRequest,
) -> Result<PaperSelection, Invalid> {
    let mut violations = Violations::default();
    let selection = decode_selection_or_contract(
        &mut violations,
        &request.batch_id,
        &request.case_ids,
        &request.contract_id,
    );
    violations.finish_with(Some(selection))
}

pub(crate) fn decode_print_request(
    request: &pb::PrintPaperRequest,
) -> Result<PrintRequest, Invalid> {
    let mut violations = Violations::default();
    let selection = decode_selection_or_contract(
        &mut violations,
        &request.batch_id,
        &request.case_ids,
        &request.contract_id,
    );
    check_contract_fits_kind(&mut violations, &request.contract_id, &request.kind);
    let target = decode_print_target(&mut violations, request);

    let language = decode_language(&mut violations, &request.language);
    let mode = match (request.validate_only, request.preview) {
        (true, _) => PrintMode::ValidateOnly,
        (false, true) => PrintMode::Preview,
        (false, false) => PrintMode::Record,
    };
    violations.finish_with(target.map(|target| PrintRequest {
        selection,
        target,
        language,
        mode,
    }))
}

fn decode_language(violations: &mut Violations, text: &str) -> Option<SecondLanguage> {
    match text {
        "" => None,
        "en" => Some(SecondLanguage::English),
        "ru" => Some(SecondLanguage::Russian),
        _ => {
            violations.add("language", FieldFault::not_one_of(&["en", "ru"]));
            None
        }
    }
}

fn find_format(name: &str) -> Option<Format> {
    match name {
        "" | "pdf" => Some(Format::Pdf),
        "xlsx" => Some(Format::Workbook),
        _ => None,
    }
}

fn decode_print_target(
    violations: &mut Violations,
    request: &pb::PrintPaperRequest,
) -> Option<PrintTarget> {
    let format = match request.format.as_str() {
        "zip" => {
            violations.check(request.kind.is_empty(), "kind", || {
                FieldFault::contradictory("must be empty, because a ZIP holds all papers")
            });
            return Some(PrintTarget::Archive);
        }
        name => find_format(name),
    };
    violations.check(format.is_some(), "format", || {
        FieldFault::not_one_of(&["pdf", "xlsx", "zip"])
    });

    let kind = Kind::from_name(&request.kind);
    violations.check(kind.is_some(), "kind", || {
        let mut names = Kind::OF_CONSIGNMENT.map(Kind::as_str).to_vec();
        names.push(Kind::SalesContract.as_str());
        FieldFault::not_one_of(&names)
    });
    let manufacturer = violations.optional_text("manufacturer", &request.manufacturer, 200);

    Some(PrintTarget::Paper {
        kind: kind?,
        format: format?,
        manufacturer,
    })
}

/// Returns the cars, and the values by name in the order of the request.
pub(crate) fn decode_set_values_request(
    request: &pb::SetPaperValuesRequest,
) -> Result<(PaperSelection, Vec<(String, String)>), Invalid> {
    let mut violations = Violations::default();
    let selection = decode_selection(&mut violations, &request.batch_id, &request.case_ids);
    check_count(&mut violations, "values", request.values.len(), MAX_VALUES);

    let values = request
        .values
        .iter()
        .map(|value| (value.name.clone(), value.value.trim().to_owned()))
        .collect();
    violations.finish_with(Some((selection, values)))
}

pub(crate) fn decode_attach_scan_request(
    request: &pb::AttachPaperScanRequest,
) -> Result<PaperScan, Invalid> {
    let mut violations = Violations::default();
    let print_number = decode_print_number(&mut violations, "print_number", &request.print_number);
    let sha256 = decode_hash(&mut violations, "sha256", &request.sha256);
    violations.check(request.sealed, "sealed", || {
        FieldFault::required("must be true: have the paper sealed by its issuer, then scan it")
    });
    if !request.service_outlets.is_empty() {
        check_count(
            &mut violations,
            "service_outlets",
            request.service_outlets.len(),
            MAX_OUTLETS,
        );
    }

    let mut service_outlets = Vec::new();
    for (index, outlet) in request.service_outlets.iter().take(MAX_OUTLETS).enumerate() {
        let field = |name: &str| format!("service_outlets[{index}].{name}");
        service_outlets.push(ServiceOutlet {
            provider: violations.text(&field("provider"), &outlet.provider, 200),
            address: violations.text(&field("address"), &outlet.address, 300),
            country: violations.optional_parse(&field("country"), &outlet.country),
        });
    }

    violations.finish_with(Some(PaperScan {
        print_number,
        sha256,
        service_outlets,
    }))
}

/// Returns the print number, and the purpose of the read.
pub(crate) fn decode_read_scan_request(
    request: &pb::ReadPaperScanRequest,
) -> Result<(String, String), Invalid> {
    let mut violations = Violations::default();
    let number = decode_print_number(&mut violations, "print_number", &request.print_number);
    let mut purpose = violations.optional_text("purpose", &request.purpose, 200);

    if purpose.is_empty() {
        "examine the paper".clone_into(&mut purpose);
    }
    violations.finish_with(Some((number, purpose)))
}

/// Returns the vehicles, and the day whose tariff applies.
pub(crate) fn decode_code_queries(
    request: pb::ProposeCommodityCodesRequest,
) -> Result<(Vec<CommodityCodeQuery>, Option<Date>), Invalid> {
    let mut violations = Violations::default();
    check_count(
        &mut violations,
        "vehicles",
        request.vehicles.len(),
        MAX_VEHICLES,
    );

    let mut queries = Vec::new();
    for (index, vehicle) in request.vehicles.iter().take(MAX_VEHICLES).enumerate() {
        let wheels = vehicle.driven_wheels;
        violations.check(
            matches!(wheels, 0 | 2 | 4),
            &format!("vehicles[{index}].driven_wheels"),
            || FieldFault::not_one_of(&["0", "2", "4"]),
        );

        if let Some(vin) = violations.parse(&format!("vehicles[{index}].vin"), &vehicle.vin) {
            let has_four_wheel_drive = (wheels != 0).then_some(wheels == 4);
            queries.push(CommodityCodeQuery {
                vin,
                has_four_wheel_drive,
            });
        }
    }

    let day = violations.optional_day("day", request.day);
    violations.finish_with(Some((queries, day)))
}

fn decode_selection_or_contract(
    violations: &mut Violations,
    batch_id: &str,
    case_ids: &[String],
    contract_id: &str,
) -> PaperSelection {
    if contract_id.is_empty() {
        return decode_selection(violations, batch_id, case_ids);
    }
    violations.check(
        batch_id.is_empty() && case_ids.is_empty(),
        "contract_id",
        || FieldFault::contradictory("must be empty if batch_id or case_ids is given"),
    );
    PaperSelection::Contract(decode_uuid(violations, "contract_id", contract_id))
}

pub(crate) fn encode_reviewed_batch(reviewed: ReviewedBatch, clock: &Clock) -> pb::LicenceBatch {
    let mut message = encode_batch(reviewed.batch, clock);
    message
        .warnings
        .extend(encode_sale_warnings(reviewed.warnings));
    message
}

/// A contract selects cars only for its sales contract, which takes no other selection.
fn check_contract_fits_kind(violations: &mut Violations, contract_id: &str, kind: &str) {
    if kind == Kind::SalesContract.as_str() {
        violations.check(!contract_id.is_empty(), "contract_id", || {
            FieldFault::required(
                "is required, because a sales contract has all cars of its contract",
            )
        });
    } else {
        violations.check(contract_id.is_empty(), "contract_id", || {
            FieldFault::contradictory("is only for the kind sales-contract; name a batch or cases")
        });
    }
}

fn decode_selection(
    violations: &mut Violations,
    batch_id: &str,
    case_ids: &[String],
) -> PaperSelection {
    if !batch_id.is_empty() {
        violations.check(case_ids.is_empty(), "case_ids", || {
            FieldFault::contradictory("must be empty if batch_id is given")
        });
        return PaperSelection::Batch(decode_uuid(violations, "batch_id", batch_id));
    }

    // A query may name several ids in one parameter, as it does for a download.
    let case_ids: Vec<&str> = case_ids.iter().flat_map(|ids| ids.split(',')).collect();
    check_count(violations, "case_ids", case_ids.len(), MAX_CASES);

    let mut ids: Vec<Uuid> = case_ids
        .into_iter()
        .take(MAX_CASES)
        .enumerate()
        .map(|(index, id)| decode_uuid(violations, &format!("case_ids[{index}]"), id))
        .collect();
    ids.sort_unstable();
    ids.dedup();
    PaperSelection::Cases(ids)
}

/// Decodes a print number in any letter case, because people copy it from the paper.
fn decode_print_number(violations: &mut Violations, field: &str, text: &str) -> String {
    let is_valid = text.len() == 12 && text.bytes().all(|digit| digit.is_ascii_hexdigit());
    violations.check(is_valid, field, || {
        FieldFault::wrong_format(
            "0123456789AB",
            "must be the 12 digits and letters at the foot of the paper",
        )
    });
    text.to_ascii_uppercase()
}

fn check_count(violations: &mut Violations, field: &str, count: usize, max: usize) {
    violations.check(count > 0, field, FieldFault::missing);
    violations.check(count <= max, field, || {
        FieldFault::too_many(
            max,
            format!("has {count} entries; at most {max} are allowed"),
        )
    });
}

pub(crate) fn encode_papers(list: &PaperList) -> pb::ListPapersResponse {
    pb::ListPapersResponse {
        papers: list.papers.iter().map(encode_paper).collect(),
        numbers_unconfirmed: list.numbers_unconfirmed,
        editable_values: list
            .editable_values
            .iter()
            .map(encode_editable_value)
            .collect(),
    }
}

fn encode_editable_value(view: &EditableValueView) -> pb::EditablePaperValue {
    let definition = &view.value.definition;
    let cars = view.cars.iter().map(|car| pb::editable_paper_value::OfCar {
        case_id: car.case_id.to_string(),
        vin: car.vin.to_string(),
        entered: car.entered.clone().unwrap_or_default(),
        automatic: car.automatic.clone().unwrap_or_default(),
    });

    pb::EditablePaperValue {
        name: view.value.name.clone(),
        label: Some(encode_text(&definition.label)),
        per_car: view.value.is_per_car,
        form: definition.form.as_str().to_owned(),
        choices: encode_choices(definition),
        cars: cars.collect(),
    }
}

fn encode_choices(definition: &ValueDefinition) -> Vec<pb::PaperChoice> {
    let choices = definition.choices.iter().map(|choice| pb::PaperChoice {
        value: choice.value.clone(),
        label: Some(encode_text(&choice.label)),
    });
    choices.collect()
}

fn encode_paper(paper: &PaperView) -> pb::Paper {
    let draft = &paper.draft;
    let state = if !draft.obstacles.is_empty() {
        pb::paper::State::NotOffered
    } else if draft.missing.is_empty() {
        pb::paper::State::Ready
    } else {
        pb::paper::State::Incomplete
    };
    let languages: &[&str] = if draft.has_russian() {
        &["en", "ru"]
    } else {
        &["en"]
    };

    pb::Paper {
        kind: draft.kind.to_string(),
        title: Some(encode_text(draft.title())),
        manufacturer: draft.manufacturer.clone(),
        case_ids: encode_ids(&paper.case_ids),
        state: state.into(),
        formats: draft
            .formats()
            .iter()
            .map(|format| format.extension().to_owned())
            .collect(),
        languages: languages.iter().map(ToString::to_string).collect(),
        missing: draft
            .missing
            .iter()
            .map(|value| encode_missing_value(paper, value))
            .collect(),
        obstacles: draft.obstacles.iter().map(encode_text).collect(),
        warnings: draft.warnings.iter().map(encode_text).collect(),
        open_facts: draft
            .open_facts
            .iter()
            .map(|(fact, vins)| pb::OpenFact {
                fact: (*fact).to_owned(),
                vins: vins.iter().cloned().collect(),
            })
            .collect(),
        prints: paper.prints.iter().map(encode_print).collect(),
        issued: paper.issued.iter().map(issued::encode_view).collect(),
        unissued_case_ids: encode_ids(&paper.unissued),
        issued_by_printing: draft.kind.is_issuable(),
    }
}

fn encode_missing_value(paper: &PaperView, value: &MissingValue) -> pb::MissingPaperValue {
    use pb::missing_paper_value::Source as ApiSource;

    let definition = &value.definition;
    let source = match definition.source {
        None => ApiSource::Unspecified,
        Some(Source::Company) => ApiSource::Company,
        Some(Source::Contract) => ApiSource::Contract,
        Some(Source::Registry) => ApiSource::Registry,
        Some(Source::Case) => ApiSource::Case,
        Some(Source::PaperValues) => ApiSource::PaperValues,
    };
    let (vins, case_ids): (Vec<String>, Vec<String>) = paper
        .draft
        .vins
        .iter()
        .zip(&paper.case_ids)
        .filter(|(vin, _)| value.vins.contains(vin))
        .map(|(vin, id)| (vin.clone(), id.to_string()))
        .unzip();

    pb::MissingPaperValue {
        name: value.name.clone(),
        label: Some(encode_text(&definition.label)),
        case_ids,
        vins,
        source: source.into(),
        settable: definition.settable,
        per_car: value.is_per_car,
        form: definition.form.as_str().to_owned(),
        choices: encode_choices(definition),
    }
}

fn encode_change(change: &Change) -> pb::PaperChange {
    pb::PaperChange {
        name: change.printed.name.clone(),
        label: Some(encode_text(&change.label)),
        vin: change.printed.vin.clone(),
        printed: change.printed.value.clone(),
        current: change.current.clone(),
    }
}

fn encode_print(view: &PrintView) -> pb::PaperPrint {
    let stored = &view.stored;
    let (paper_number, revision) = encode_issue(stored.print.issue_mark());

    pb::PaperPrint {
        paper_number,
        revision,
        print_number: stored.print.number.clone(),
        kind: stored.print.kind.clone(),
        case_ids: encode_ids(&stored.print.case_ids),
        print_time: Some(wire::timestamp(stored.printed_at)),
        outdated: !view.changes.is_empty(),
        changes: view.changes.iter().map(encode_change).collect(),
        scan_sha256: stored.scan_sha256.clone().unwrap_or_default(),
        scan_time: stored.scanned_at.map(wire::timestamp),
    }
}

/// The number and the revision of an issued paper.
pub(crate) fn encode_issue(issue: Option<IssueMark>) -> (String, u32) {
    issue.map_or_default(|issue| (issue.number, issue.revision))
}

pub(crate) fn encode_file(file: PaperFile) -> pb::PaperFile {
    let (paper_number, revision) = encode_issue(file.issue);
    pb::PaperFile {
        paper_number,
        revision,
        warnings: file.warnings.iter().map(encode_text).collect(),
        file_name: file.name,
        media_type: file.media_type,
        content: file.content.into(),
        print_number: file.print_number,
    }
}

pub(crate) fn encode_attached_scan(scan: &AttachedScan) -> pb::AttachPaperScanResponse {
    pb::AttachPaperScanResponse {
        print: Some(encode_print(&scan.print)),
        attached_case_ids: encode_ids(&scan.case_ids),
    }
}

pub(crate) fn encode_proposals(
    proposals: CommodityCodeProposals,
) -> pb::ProposeCommodityCodesResponse {
    pb::ProposeCommodityCodesResponse {
        proposals: proposals
            .proposals
            .iter()
            .map(|(vin, proposal)| encode_proposal(*vin, proposal))
            .collect(),
        edition: proposals.edition,
        edition_valid_until: encode_day(proposals.edition_valid_until),
    }
}

fn encode_proposal(vin: Vin, proposal: &Proposal) -> pb::CommodityCodeProposal {
    use pb::commodity_code_candidate::Confidence as ApiConfidence;

    let candidates = proposal.candidates.iter().map(|candidate| {
        let confidence = match candidate.confidence {
            Confidence::High => ApiConfidence::High,
            Confidence::Medium => ApiConfidence::Medium,
            Confidence::Low => ApiConfidence::Low,
        };
        pb::CommodityCodeCandidate {
            commodity_code: candidate.code.clone(),
            description: Some(encode_text(&candidate.description)),
            confidence: confidence.into(),
        }
    });

    pb::CommodityCodeProposal {
        vin: vin.as_str().to_owned(),
        candidates: candidates.collect(),
        missing_facts: proposal
            .missing_facts
            .iter()
            .map(ToString::to_string)
            .collect(),
        notes: proposal.notes.iter().map(encode_text).collect(),
        dangerous_goods: proposal
            .dangerous_goods
            .as_ref()
            .map(encode_dangerous_goods),
    }
}

fn encode_dangerous_goods(entry: &DangerousGoods) -> pb::DangerousGoodsEntry {
    pb::DangerousGoodsEntry {
        un_number: entry.un_number.clone(),
        shipping_name: Some(encode_text(&entry.shipping_name)),
        hazard_class: entry.hazard_class.clone(),
        carrier_requirements: entry.carrier_requirements.iter().map(encode_text).collect(),
    }
}

fn encode_text(text: &Text) -> pb::PaperText {
    pb::PaperText {
        en: text.en.clone(),
        zh: text.zh.clone(),
        ru: text.ru.clone(),
    }
}

fn encode_ids(ids: &[Uuid]) -> Vec<String> {
    ids.iter().map(Uuid::to_string).collect()
}
