//! A licence application as an officer reads it: one row for each car, with the facts side by side.

use std::collections::BTreeSet;
use std::time::Duration;

use askama::Template;
use axum::response::Response;
use tongguan_api::clearance::v1::licence_batch::State;
use tongguan_api::clearance::v1::{
    CreditState, GetExporterStandingRequest, LicenceApplication, LicenceBatch,
    ListBatchScansRequest, ScanList, ZeroKmShare,
};
use tongguan_certificate::demands::ZERO_KM;

use super::application_row::ApplicationRow;
use super::selection::Selection;
use crate::address::{self, Address as _, Url};
use crate::cases::CaseExt as _;
use crate::documents::DocumentNames;
use crate::page::{Layout, render_page};
use crate::pages::PageContext;
use crate::pages::exporter::form_page::label_code;
use crate::pages::scans::findings::ValueFinding;
use crate::pages::shipping::{BatchRow, identify_submission, list_warnings, translate_warnings};
use crate::texts::text;

/// The application is shown without the exporter's figures if they take longer.
const SHARES_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Template)]
#[template(path = "authority/application.html")]
struct ApplicationPage {
    layout: Layout,
    batch: LicenceBatch,
    row: BatchRow,
    exporter_name: String,
    /// The exporter's cars of the last twelve months; `None` if they cannot be counted now.
    record: Option<ZeroKmShare>,
    record_url: Url,
    warnings: Vec<String>,
    cars: Vec<ApplicationRow>,
}

impl ApplicationPage {
    fn is_waiting(&self) -> bool {
        self.batch.state() == State::Submitted
    }

    /// The VINs of the cars whose registration certificate needs a look, each with that page.
    fn list_doubtful_scans(&self) -> Vec<(&str, &Url)> {
        self.cars
            .iter()
            .filter(|car| car.is_in_batch)
            .filter_map(|car| {
                let page = car
                    .date_finding
                    .iter()
                    .chain(&car.vin_finding)
                    .find_map(ValueFinding::doubtful_page)?;
                Some((car.case.vin.as_str(), page))
            })
            .collect()
    }

    fn has_scans(&self) -> bool {
        self.cars
            .iter()
            .flat_map(|car| &car.scans)
            .any(|scan| scan.file.is_some())
    }

    fn count_remaining_cars(&self) -> usize {
        self.cars.iter().filter(|car| car.is_in_batch).count()
    }

    fn has_pending_refusal(&self) -> bool {
        self.cars
            .iter()
            .any(|car| car.is_in_batch && car.car.refusal_pending)
    }

    /// True if this officer can propose to refuse the car, or confirm a colleague's proposal.
    fn can_refuse(&self, car: &ApplicationRow) -> bool {
        let proposer = car
            .case
            .pending_override()
            .map(|proposal| &proposal.proposed_by);
        car.case.may_be_refused_by("OverrideDecision")
            && proposer != self.layout.user.as_ref().map(|user| &user.subject)
    }

    fn grant_url(&self) -> Url {
        let quantity = self.count_remaining_cars().to_string();
        address::Licences.with_query(&[
            ("batch", &self.batch.batch_id),
            ("quantity", &quantity),
            ("submission", &identify_submission(&self.batch)),
        ])
    }
}

pub(in crate::pages) async fn show_application(
    context: &PageContext,
    application: LicenceApplication,
) -> Response {
    let locale = context.request.locale();
    let batch = application.batch.unwrap_or_default();

    let selection = Selection::of_exporter(context, &batch.exporter_code);
    let shares_query = selection.to_shares_request();
    let scans_query = ListBatchScansRequest {
        batch_id: batch.batch_id.clone(),
    };
    let (scans, names, shares, standing) = futures::join!(
        context.gateway.call(&scans_query),
        DocumentNames::fetch(&context.gateway, locale.language, &batch.destination),
        tokio::time::timeout(SHARES_TIMEOUT, context.gateway.call(&shares_query)),
        describe_bad_standing(context, &batch.exporter_code),
    );

    let mut warnings = list_warnings(&batch, &locale);
    let changed_terms: BTreeSet<String> = application
        .cars
        .iter()
        .flat_map(|car| translate_warnings(&car.warnings, &locale))
        .collect();
    warnings.extend(changed_terms);
    warnings.extend(standing);
    let scans = scans.unwrap_or_else(|_| {
        warnings.push(text!(locale.language, "scan-readings-unavailable").to_owned());
        ScanList::default()
    });
    if !application.unreachable.is_empty() {
        warnings.push(text!(locale.language, "authority-application-incomplete").to_owned());
    }

    if application.cars.iter().any(|car| car.simulated) {
        warnings.push(text!(locale.language, "authority-simulated-records").to_owned());
    }

    let first_case = application
        .cars
        .iter()
        .find_map(|car| car.export_case.as_ref());
    let exporter_name = first_case
        .map_or(batch.exporter_name.as_str(), |case| case.exporter_name())
        .to_owned();
    let cars = application
        .cars
        .into_iter()
        .map(|car| ApplicationRow::new(car, &batch, &scans, &names, &locale))
        .collect();

    render_page(&ApplicationPage {
        layout: context.layout("batches"),
        row: BatchRow::new(&batch, &locale),
        exporter_name,
        record: shares.ok().and_then(|shares| shares.ok()?.total),
        record_url: selection.url(),
        warnings,
        cars,
        batch,
    })
}

/// The credit state that officers recorded for an exporter, unless it is clean.
async fn describe_bad_standing(context: &PageContext, exporter_code: &str) -> Option<String> {
    let query = GetExporterStandingRequest {
        exporter_code: exporter_code.to_owned(),
    };
    let standing = context.gateway.call(&query).await.ok()?;
    if matches!(
        standing.credit_state(),
        CreditState::Clean | CreditState::Unspecified
    ) {
        return None;
    }

    let language = context.request.language;
    let state = label_code(
        "exporter-credit-state",
        standing
            .credit_state()
            .as_str_name()
            .trim_start_matches("CREDIT_STATE_"),
        language,
    );
    Some(text!(
        language,
        "authority-standing",
        state = state,
        reason = standing.reason
    ))
}
