//! The papers of a licence batch or of chosen cars: what each lacks, its files, and its sealed scan.

use std::collections::BTreeMap;

use askama::Template;
use axum::body::Body;
use http::StatusCode;
use tongguan_answer::words::document_name;
use tongguan_api::clearance::v1::{
    AttachPaperScanRequest, Car, CaseState, EditablePaperValue, ListPapersRequest,
    ListPapersResponse, Paper, ServiceOutlet,
};
use tongguan_language::Language;

use super::paper_rows::{MainAction, PaperRow, ScanUpload, list_rows};
use super::paper_values::{MissingValues, MissingValuesLink, send_values};
use super::selection::{CarRow, fetch_cars};
use super::success_notice_from_query;
use crate::address::{self, Address as _, Url, cars_query};
use crate::api::{ApiError, default_if_refused, field_error, not_found, refusal_error};
use crate::controls::{Control, Form};
use crate::form::{self, MultipartForm};
use crate::locale::Locale;
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::exporter::form_page::{FormPage, Link};
use crate::pages::selection::selected_ids;
use crate::pages::small_forms::SmallForm;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

/// The most cars that one paper can name.
pub(in crate::pages) const MAX_CARS_ON_PAPER: usize = 100;
/// Maximum size of a form with a scan, in bytes.
const MAX_FORM_BYTES: u64 = 33 << 20;
/// The kind of the maker's letter, whose scan comes with a service outlet.
pub(super) const MAKERS_LETTER: &str = "after-sales-confirmation";
pub(in crate::pages) const SALES_CONTRACT: &str = "sales-contract";
/// The papers that are written for one licence, and so make no sense for cars without a batch.
const BATCH_PAPERS: [&str; 3] = [
    "licence-application",
    "licence-annex",
    "customs-declaration",
];

/// The cars whose papers are meant.
pub(super) enum PaperScope {
    Batch(String),
    Cases(Vec<String>),
    /// The cars of a contract, whose only paper is the sales contract.
    Contract(String),
}

/// The page on which the sales contract of a contract is printed.
pub(in crate::pages) fn url_of_sales_contract(contract_id: &str) -> Url {
    PaperScope::Contract(contract_id.to_owned()).page_url()
}

impl PaperScope {
    /// Reads the field `batch` or `of_contract`, or else the fields `case`.
    pub(super) fn from_request(context: &PageContext) -> Result<Self, ApiError> {
        let language = context.request.language;
        let batch_id = validate_id(context.request.field("batch"))?;
        if !batch_id.is_empty() {
            return Ok(Self::Batch(batch_id.to_owned()));
        }
        let contract_id = validate_id(context.request.field("of_contract"))?;
        if !contract_id.is_empty() {
            return Ok(Self::Contract(contract_id.to_owned()));
        }

        let ids = selected_ids(context)?;
        if ids.is_empty() {
            return Err(refusal_error(400, text!(language, "console-choose-cases")));
        }
        if ids.len() > MAX_CARS_ON_PAPER {
            let message = text!(language, "shipping-too-many-cars", most = MAX_CARS_ON_PAPER);
            return Err(refusal_error(400, &message));
        }
        Ok(Self::Cases(ids.into_iter().map(str::to_owned).collect()))
    }

    /// The query that names these cars in the console's addresses.
    pub(super) fn to_query(&self) -> String {
        match self {
            Self::Batch(id) => format!("batch={id}"),
            Self::Cases(ids) => cars_query(ids),
            Self::Contract(id) => format!("of_contract={id}"),
        }
    }

    /// The page that lists these papers.
    pub(super) fn page_url(&self) -> Url {
        match self {
            Self::Batch(id) => address::Batch(id).into(),
            Self::Cases(_) | Self::Contract(_) => {
                address::Papers.with_encoded_query(&self.to_query())
            }
        }
    }

    /// The address to return to after a step, with `done=` so that the page confirms it.
    pub(super) fn return_url_after_step(&self, step: &str) -> Url {
        self.page_url().with_query(&[("done", step)])
    }

    pub(super) async fn fetch_papers(
        &self,
        context: &PageContext,
    ) -> Result<ListPapersResponse, ApiError> {
        let mut query = ListPapersRequest::default();
        match self {
            Self::Batch(id) => query.batch_id.clone_from(id),
            Self::Cases(ids) => query.case_ids.clone_from(ids),
            Self::Contract(id) => query.contract_id.clone_from(id),
        }
        context.gateway.call(&query).await
    }
}

/// The papers of some cars, for `shipping/paper_list.html`.
#[derive(Default)]
pub(super) struct PaperList {
    /// The query that names the cars.
    pub(super) scope: String,
    /// Empty unless the list is that of a contract.
    pub(super) contract_id: String,
    pub(super) rows: Vec<PaperRow>,
    /// Missing values that are entered on another page.
    pub(super) tasks: Vec<MissingValuesLink>,
    /// Fields for the other missing values.
    pub(super) form: Form,
    pub(super) inspection_reports: Vec<Link>,
    /// True if a service did not answer, so that the papers are not known.
    pub(super) is_unavailable: bool,
}

impl PaperList {
    /// Reads the papers for a page that is useful without them too.
    pub(super) async fn fetch(context: &PageContext, scope: &PaperScope) -> Result<Self, ApiError> {
        match PaperRecords::fetch(context, scope).await {
            Ok(records) => Ok(records.to_list(context, scope)),
            Err(ApiError::Unavailable | ApiError::Refused(_)) => Ok(Self {
                is_unavailable: true,
                ..Self::default()
            }),
            Err(error) => Err(error),
        }
    }

    pub(super) fn has_ready_papers(&self) -> bool {
        self.rows.iter().any(|row| !row.files.is_empty())
    }

    pub(super) fn awaits_scans(&self) -> bool {
        self.rows.iter().any(|row| row.awaits_scan)
    }

    pub(super) fn has_fields(&self) -> bool {
        self.form.controls().next().is_some()
    }
}

/// What the API says about the papers and their cars.
pub(super) struct PaperRecords {
    pub(super) papers: Vec<Paper>,
    pub(super) editable_values: Vec<EditablePaperValue>,
    /// Empty for an officer of another tenant.
    pub(super) cars: Vec<Car>,
}

impl PaperRecords {
    /// Reads the printable documents and their cars. Leaves out the documents of a licence if a car has no batch yet.
    pub(super) async fn fetch(context: &PageContext, scope: &PaperScope) -> Result<Self, ApiError> {
        let ListPapersResponse {
            mut papers,
            editable_values,
            ..
        } = scope.fetch_papers(context).await?;

        // The printed heading is the regulation's wording. The console uses one short name everywhere.
        for paper in papers
            .iter_mut()
            .filter(|paper| paper.kind == "conformity-declaration")
        {
            paper.title.get_or_insert_default().zh =
                document_name(None, "exporter-declaration", Language::Chinese).unwrap_or_default();
        }

        let mut ids: Vec<&str> = papers
            .iter()
            .flat_map(|paper| &paper.case_ids)
            .map(String::as_str)
            .collect();
        ids.sort_unstable();
        ids.dedup();
        let cars = default_if_refused(fetch_cars(context, &ids).await)?;

        if cars.iter().any(|car| car.batch_id.is_empty()) {
            papers.retain(|paper| !BATCH_PAPERS.contains(&paper.kind.as_str()));
        }
        Ok(Self {
            papers,
            editable_values,
            cars,
        })
    }

    /// The car, or the number of cars.
    pub(super) fn name_cars(&self, locale: &Locale) -> String {
        match self.cars.as_slice() {
            [] => String::new(),
            [car] => format!("{} · {}", CarRow::new(car, locale).name, car.vin),
            cars => text!(locale.language, "count-cars", count = cars.len()),
        }
    }

    fn to_list(&self, context: &PageContext, scope: &PaperScope) -> PaperList {
        let locale = context.request.locale();
        let scope_query = scope.to_query();
        let missing = MissingValues::new(&self.papers, &self.cars, &locale);

        let contract_id = match scope {
            PaperScope::Contract(id) => id.clone(),
            PaperScope::Batch(_) | PaperScope::Cases(_) => String::new(),
        };

        let inspected = self
            .cars
            .iter()
            .filter(|car| contract_id.is_empty() && !car.inspection_id.is_empty());
        let inspection_reports = inspected.map(|car| Link {
            url: address::InspectionPdf(&car.inspection_id).into(),
            label: car.vin.clone(),
        });

        PaperList {
            rows: self
                .papers
                .iter()
                .flat_map(|paper| list_rows(paper, &scope_query, &locale))
                .collect(),
            scope: scope_query,
            form: missing.build_form(locale.language),
            tasks: missing.tasks,
            inspection_reports: inspection_reports.collect(),
            contract_id,
            is_unavailable: false,
        }
    }
}

#[derive(Template)]
#[template(path = "shipping/papers.html")]
struct PapersPage {
    layout: Layout,
    notice: String,

    /// The car, or the number of cars.
    subject: String,
    papers: PaperList,
    /// Links to the papers of each contract, if the cars belong to several.
    contracts: Vec<Link>,
    /// The page of the sales contract, if this page is about chosen cars of one contract.
    sales_contract: Option<Url>,
    /// True if some of the cars still await their decision.
    can_submit: bool,
}

impl PapersPage {
    fn new(context: &PageContext, scope: &PaperScope, records: &PaperRecords) -> Self {
        let locale = context.request.locale();
        let awaits_decision = records.cars.iter().any(|car| {
            matches!(
                car.case_state(),
                CaseState::Draft | CaseState::NeedsInformation
            )
        });

        Self {
            layout: context.layout("cars"),
            notice: success_notice_from_query(context),

            subject: match (scope, records.cars.first()) {
                (PaperScope::Contract(_), Some(car)) => {
                    format!("{} · {}", car.contract_number, records.name_cars(&locale))
                }
                _ => records.name_cars(&locale),
            },
            papers: records.to_list(context, scope),
            contracts: match scope {
                PaperScope::Contract(_) => Vec::new(),
                _ => links_to_papers_per_contract(&records.cars, &locale),
            },
            sales_contract: (records.cars.first())
                .filter(|car| matches!(scope, PaperScope::Cases(_)) && !car.contract_id.is_empty())
                .map(|car| url_of_sales_contract(&car.contract_id)),
            can_submit: awaits_decision
                && !matches!(scope, PaperScope::Contract(_))
                && context.user.has_scope("clearance.submit"),
        }
    }

    #[expect(
        clippy::unnecessary_wraps,
        reason = "handlers return it as their result"
    )]
    fn render_as_bad_request(&self) -> Page {
        let mut response = render_page(self);
        *response.status_mut() = StatusCode::BAD_REQUEST;
        Ok(response)
    }
}

/// Links to the papers of each contract and destination; none if all cars share them.
fn links_to_papers_per_contract(cars: &[Car], locale: &Locale) -> Vec<Link> {
    let mut groups: BTreeMap<(&str, &str), Vec<&str>> = BTreeMap::new();
    for car in cars {
        let key = (car.contract_number.as_str(), car.destination.as_str());
        groups.entry(key).or_default().push(&car.case_id);
    }
    if groups.len() < 2 {
        return Vec::new();
    }

    groups
        .into_iter()
        .map(|((contract, destination), ids)| Link {
            url: address::Papers.with_encoded_query(&cars_query(&ids)),
            label: format!(
                "{contract} {} · {}",
                locale.country_name(destination),
                text!(locale.language, "count-cars", count = ids.len())
            ),
        })
        .collect()
}

/// Gives a posted selection an address, to which the user returns after each upload.
pub(super) async fn redirect_to_selection(_: address::Papers, context: PageContext) -> Page {
    let scope = PaperScope::from_request(&context)?;
    Ok(redirect_to(
        address::Papers.with_encoded_query(&scope.to_query()),
    ))
}

pub(super) async fn show_papers(_: address::Papers, context: PageContext) -> Page {
    let ids = selected_ids(&context)?;
    if ids.len() > MAX_CARS_ON_PAPER {
        return Ok(offer_papers_in_parts(&context, &ids).into_response());
    }

    let scope = PaperScope::from_request(&context)?;
    let records = PaperRecords::fetch(&context, &scope).await?;
    let exporter = records.cars.first().map_or("", |car| &car.exporter_code);
    let context = context.for_exporter(exporter);
    Ok(render_page(&PapersPage::new(&context, &scope, &records)))
}

/// Stores the values that the user entered for the papers.
pub(super) async fn save_values(_: address::PaperValues, context: PageContext) -> Page {
    let locale = context.request.locale();
    let scope = PaperScope::from_request(&context)?;
    let records = PaperRecords::fetch(&context, &scope).await?;
    let missing = MissingValues::new(&records.papers, &records.cars, &locale);

    let mut form = missing.build_form(locale.language);
    form.read_submitted_fields(&context.request.fields);
    if form.check() {
        let requests = missing
            .fields
            .iter()
            .filter_map(|field| Some((field.control.name.clone(), field.build_request(&form)?)))
            .collect();
        send_values(&context, &mut form, requests).await?;
    }

    if !form.has_errors() {
        return Ok(redirect_to(scope.return_url_after_step("values")));
    }
    let mut page = PapersPage::new(&context, &scope, &records);
    page.papers.form = form;
    page.render_as_bad_request()
}

/// Stores the sealed scan of a paper, and attaches it to its print.
pub(super) async fn attach_scan(_: address::PaperScans, context: PageContext, body: Body) -> Page {
    let scope = PaperScope::from_request(&context)?;
    let form = form::read_multipart(&context.request, body, MAX_FORM_BYTES).await?;
    let records = PaperRecords::fetch(&context, &scope).await?;

    match send_scan(&context, &records, &form).await {
        Ok(()) => Ok(redirect_to(scope.return_url_after_step("scan"))),
        Err(error) => describe_scan_form(form.field("kind"), context.request.language).show_error(
            &context,
            form.fields(),
            error,
        ),
    }
}

fn describe_scan_form(kind: &str, language: Language) -> SmallForm {
    let mut controls = vec![Control::file("scan", text!(language, "shipping-scan-file"))];
    if kind == MAKERS_LETTER {
        controls.extend([
            Control::text("provider", text!(language, "shipping-outlet-provider")).required(),
            Control::text("address", text!(language, "shipping-outlet-address")).required(),
        ]);
    }
    SmallForm::new(text!(language, "shipping-upload-sealed"), controls)
}

/// Uploads the scan of a signed and stamped document, and attaches it to the print that it was made from.
async fn send_scan(
    context: &PageContext,
    records: &PaperRecords,
    form: &MultipartForm,
) -> Result<(), ApiError> {
    let language = context.request.language;
    let file = form
        .files
        .last()
        .ok_or_else(|| field_error("scan", text!(language, "console-document-missing")))?;
    let paper = records
        .papers
        .iter()
        .find(|paper| {
            paper.kind == form.field("kind") && paper.manufacturer == form.field("manufacturer")
        })
        .ok_or_else(not_found)?;

    // The page does not know a print that the user downloaded after opening it. The scan is then of the newest print.
    let print_number = match (validate_id(form.field("print"))?, paper.prints.first()) {
        ("", Some(newest)) => &newest.print_number,
        ("", None) => return Err(field_error("scan", text!(language, "shipping-print-first"))),
        (chosen, _) => chosen,
    };

    let case_id = paper.case_ids.first().ok_or_else(not_found)?;
    let sha256 = context
        .gateway
        .store_document_file(case_id, file.bytes.clone())
        .await?;

    let mut body = AttachPaperScanRequest {
        print_number: print_number.to_owned(),
        sha256,
        sealed: !form.field("sealed").is_empty(),
        ..Default::default()
    };
    if paper.kind == MAKERS_LETTER {
        let country = records.cars.first().map(|car| car.destination.as_str());
        body.service_outlets.push(ServiceOutlet {
            provider: form.field("provider").to_owned(),
            address: form.field("address").to_owned(),
            country: country.unwrap_or_default().to_owned(),
        });
    }

    context.post_change_without_key(&body).await?;
    Ok(())
}

fn offer_papers_in_parts(context: &PageContext, ids: &[&str]) -> FormPage {
    let language = context.request.language;
    let limit = text!(
        language,
        "exporter-papers-in-parts",
        total = ids.len(),
        most = MAX_CARS_ON_PAPER
    );

    let mut page =
        FormPage::explain_obstacle(context, "cars", text!(language, "shipping-papers"), &limit);
    for (index, part) in ids.chunks(MAX_CARS_ON_PAPER).enumerate() {
        let start = index * MAX_CARS_ON_PAPER;
        let label = text!(
            language,
            "exporter-part",
            first = start + 1,
            last = start + part.len()
        );
        page.notes
            .push(Link::new(Url::from(address::Papers).with_cars(part), label));
    }
    page
}
