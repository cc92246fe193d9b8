//! Converts buyers' links from and to protobuf, and chooses what a buyer sees of a car.

use time::{Duration, OffsetDateTime};
use tongguan_api::clearance::v1 as pb;
use tongguan_border::demands::encode_demands;
use tongguan_cars::evidence::encode_findings;
use tongguan_language::Language;
use tongguan_language::headline::HeadlineKind;
use tongguan_papers::Kind;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;
use tongguan_vocabulary::evidence::{CarReading, IssuingBody, ReadingOrigin};

use super::service::{BuyerFile, BuyerView, NewBuyerLink};
use super::store::{BuyerLink, LinkHandover};
use crate::certificates::wire::warnings::encode_caveats;
use crate::certificates::wire::{encode_background, encode_headline};
use crate::domain::buyer_links::{DOWNLOADABLE, Downloads};
use crate::domain::cases::evidence::{GatheredEvidence, InspectionEvidence};
use crate::domain::cases::sources::ExportStep;
use crate::papers::wire::encode_issue;
use crate::trade::wire::cars::model_year_of;
use crate::trade::wire::decode_choice;
use crate::trade::wire::enums::encode_stage;
use crate::wire::{decode_uuid, encode_day, encode_partial_date, text_or_empty};

pub(crate) const DEFAULT_LANGUAGE: &str = "en";
const DEFAULT_VALID_DAYS: u32 = 90;
const MAX_VALID_DAYS: u32 = 365;
const MAX_SUBJECT_CHARS: usize = 1_000;

/// Decodes the code of an offered language; `None` if it is empty.
fn decode_language(violations: &mut Violations, text: &str) -> Option<String> {
    let codes: Vec<&str> = Language::offered().map(Language::code).collect();
    let code = decode_choice(violations, "language", text, &codes);
    (!code.is_empty()).then_some(code)
}

pub(crate) fn decode_new_link(
    message: &pb::CreateBuyerLinkRequest,
) -> Result<NewBuyerLink, Invalid> {
    let mut violations = Violations::default();
    let case_id = decode_uuid(&mut violations, "case_id", &message.case_id);
    let language = decode_language(&mut violations, &message.language);
    let days = match message.valid_days {
        0 => DEFAULT_VALID_DAYS,
        days => days,
    };
    violations.check(days <= MAX_VALID_DAYS, "valid_days", || {
        FieldFault::too_large(MAX_VALID_DAYS, format!("is more than {MAX_VALID_DAYS}"))
    });

    let downloadable = DOWNLOADABLE.map(Kind::as_str);
    let downloads: Vec<&str> = message.downloads.iter().map(String::as_str).collect();
    violations.check(
        downloads.iter().all(|kind| downloadable.contains(kind)),
        "downloads",
        || FieldFault::not_one_of(&downloadable),
    );
    violations.finish()?;

    Ok(NewBuyerLink {
        case_id,
        language: language.unwrap_or_else(|| DEFAULT_LANGUAGE.to_owned()),
        without_charges: message.without_charges,
        downloads: Downloads::from_names(&downloads),
        lifetime: Duration::days(days.into()),
    })
}

pub(crate) fn decode_handover(
    message: pb::HandOverBuyerLinksRequest,
) -> Result<LinkHandover, Invalid> {
    let mut violations = Violations::default();
    let handover = LinkHandover {
        person: violations.text("person", &message.person, MAX_SUBJECT_CHARS),
        successor: violations.text("successor", &message.successor, MAX_SUBJECT_CHARS),
        exporter: message.exporter_code,
        withdraws: message.withdraw,
    };
    violations.finish()?;
    Ok(handover)
}

pub(crate) fn decode_view_language(text: &str) -> Result<Option<String>, Invalid> {
    let mut violations = Violations::default();
    let language = decode_language(&mut violations, text);
    violations.finish()?;
    Ok(language)
}

/// Encodes a link without its secret.
pub(crate) fn encode_link(link: BuyerLink, now: OffsetDateTime) -> pb::BuyerLink {
    pb::BuyerLink {
        active: link.is_active(now),
        buyer_id: text_or_empty(link.buyer_id()),
        of_former_buyer: link.is_of_former_buyer,
        downloads: link
            .downloads
            .names()
            .into_iter()
            .map(str::to_owned)
            .collect(),
        link_id: link.id.to_string(),
        case_id: link.case_id.to_string(),
        secret: String::new(),
        language: link.language,
        without_charges: link.without_charges,
        create_time: Some(wire::timestamp(link.created_at.0)),
        expire_time: Some(wire::timestamp(link.expires_at.0)),
        withdraw_time: link.withdrawn_at.map(|at| wire::timestamp(at.0)),
        created_by: link.created_by,
        handed_over_to: link.handed_over_to,
    }
}

impl From<BuyerView> for pb::BuyerView {
    fn from(view: BuyerView) -> Self {
        let case = view.case;
        let exit = case.way_out.exit();
        let odometer_history = encode_odometer_history(view.disclosure.readings, &view.gathered);
        let vehicle = view.gathered.vehicle.unwrap_or_default();
        let certificate = view.certificate.map_or_default(pb::Certificate::from);
        let basis = view.basis.as_ref();
        let mut background = encode_background(view.background.as_ref());
        if background.headline.is_none() && case.is_test(&view.tenant) {
            background.headline = Some(encode_headline(HeadlineKind::Test.into()));
        }

        Self {
            headline: background.headline,
            sources: background.sources,
            demands: basis.map_or_default(|basis| encode_demands(&basis.demands)),
            first_registered_attested: basis
                .is_some_and(|basis| basis.attests_first_registration(vehicle.first_registered)),
            language: view.language,
            latin_name: view.description.latin_name,
            shipment: Some(pb::Shipment {
                vessel: view.description.vessel,
                container: view.description.container,
                waybill: view.description.waybill,
            }),
            files: view.files.into_iter().map(encode_file).collect(),
            vin: case.vin.to_string(),
            model_year: model_year_of(&vehicle),
            brand: vehicle.brand,
            model: vehicle.model,
            powertrain: vehicle.powertrain,
            first_registered: encode_partial_date(vehicle.first_registered),
            exporter_name: view.exporter_name,
            destination: case.destination.to_string(),
            stage: encode_stage(view.stage).into(),
            planned_departure: encode_partial_date(case.trip.departure),
            planned_arrival: encode_partial_date(case.trip.arrival),
            exited: encode_day(exit.map(|exit| exit.date)),
            exit_port: text_or_empty(exit.map(|exit| &exit.port)),
            exit_reported_afterwards: case.way_out.is_exit_reported_afterwards(),
            exit_recorded_by_authority: case.by_authority.contains(&ExportStep::Exit),
            inspection: view.gathered.inspection.map(encode_inspection),
            odometer_history,
            car_findings: encode_findings(view.disclosure.findings),
            charges: view.charges.map(|estimate| estimate.0),
            certificate_state: certificate.state,
            certificate_qr_text: certificate.qr_text,
            certificate_last_day: encode_day(
                view.caveats
                    .earlier_last_day
                    .or(case.certificate_last_day()),
            ),
            warnings: encode_caveats(&view.caveats),
            simulated: certificate.simulated || view.tenant.is_sandbox(),
            unreachable: view.unreachable.into_iter().map(str::to_owned).collect(),
            expire_time: view.expires_at.map(|at| wire::timestamp(at.0)),
        }
    }
}

fn encode_file(file: BuyerFile) -> pb::BuyerFile {
    let (paper_number, revision) = encode_issue(file.issue);
    pb::BuyerFile {
        kind: file.kind.to_string(),
        available: file.is_available,
        paper_number,
        revision,
    }
}

fn encode_inspection(inspection: InspectionEvidence) -> pb::BuyerInspection {
    pb::BuyerInspection {
        entered_by_exporter: inspection.is_on_paper(),
        body_name: inspection.body_name().to_owned(),
        verdict: inspection.verdict,
        under_review: inspection.under_review,
        date: encode_partial_date(inspection.date),
        standard: inspection.standard,
        report_number: inspection.report_number,
        body_admitted_by_authority: inspection
            .body
            .as_ref()
            .is_some_and(IssuingBody::is_admitted_by_authority),
        battery_health_percent: inspection.battery_soh_percent,
        damage: inspection.damage,
    }
}

/// The odometer history without the numbers of its documents.
fn encode_odometer_history(
    readings: Vec<CarReading>,
    gathered: &GatheredEvidence,
) -> Vec<pb::BuyerReading> {
    // The seller's rounded number beside the inspector's would look like a rollback.
    let inspected = gathered
        .inspection
        .as_ref()
        .and_then(InspectionEvidence::reading);
    let rounds_inspection = |entry: &CarReading| {
        entry.origin == ReadingOrigin::Registry
            && inspected.as_ref().is_some_and(|inspected| {
                entry.reading.mileage().is_rounding_of(inspected.mileage())
            })
    };

    readings
        .into_iter()
        .filter(|entry| !rounds_inspection(entry))
        .map(|entry| pb::BuyerReading {
            date: encode_partial_date(entry.reading.date),
            kilometres: entry.reading.odometer.to_km(),
            source: match entry.origin {
                ReadingOrigin::RepairRecords => "MAINTENANCE".to_owned(),
                _ => entry.reading.source,
            },
            disputed: entry.reading.disputed,
            from_inspection_report: entry.origin == ReadingOrigin::Report,
            from_repair_records: entry.origin == ReadingOrigin::RepairRecords,
            taken_back: entry.is_taken_back,
            settled: entry.is_settled,
        })
        .collect()
}
