//! The prices of a list's cars by the user's cost sheet. The sheet is not stored, so each form carries it to the next page.

use askama::Template;
use axum::body::Body;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use http::StatusCode;
use tongguan_answer::{MarketAnswer, describe_price, format_message, list_caveats};
use tongguan_api::common::v1::CostSheet;
use tongguan_api::gateway::v1::{PriceReadinessResultsRequest, ReadinessRow};
use tongguan_language::Language;

use super::list::{PAGE_SIZE, WORKBOOK_TYPE};
use super::{Page, PageContext, validate_id};
use crate::address;
use crate::answers::CarAnswerExt as _;
use crate::api::{ApiError, refusal_error};
use crate::car_list::ListedCar;
use crate::content::download_response;
use crate::form::{self, MultipartForm};
use crate::page::{Layout, render_page};
use crate::texts::text;

const EXAMPLE_SHEET: &str = include_str!("../../../../docs/costs.csv");
/// The form field of the chosen file, and that of a sheet that an earlier page carries.
const FILE_FIELD: &str = "costs";
const CARRIED_FIELD: &str = "carried_costs";
/// No page carries a larger file. The gateway's own limit is lower, and its refusal says what to do.
const MAX_CARRIED_BYTES: u64 = 1 << 20;

/// The file of a cost sheet; empty if the user chose none.
#[derive(Clone, Default)]
pub(super) struct CostSheetFile(Bytes);

impl CostSheetFile {
    /// Takes the chosen file out of a form, or else the one that the form carries.
    pub(super) fn take_from(
        form: &mut MultipartForm,
        language: Language,
    ) -> Result<Self, ApiError> {
        let chosen = form
            .files
            .extract_if(.., |file| file.field == FILE_FIELD)
            .last();
        let bytes = match chosen {
            Some(file) => file.bytes,
            None => STANDARD
                .decode(form.field(CARRIED_FIELD))
                .unwrap_or_default()
                .into(),
        };

        if bytes.len() as u64 > MAX_CARRIED_BYTES {
            let limit = form::describe_size_limit(MAX_CARRIED_BYTES, language);
            let label = text!(language, "costs-file");
            let message = text!(language, "answer-labelled", label = label, text = limit);
            return Err(refusal_error(413, &message));
        }
        Ok(Self(bytes))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn to_base64(&self) -> String {
        STANDARD.encode(&self.0)
    }
}

#[derive(Template)]
#[template(path = "prices.html")]
struct PricesPage<'a> {
    layout: Layout,
    job: &'a str,
    /// Name of the list's file; empty if it is not known.
    name: String,
    total: usize,
    costs: CostSheetFile,
    /// Why the sheet was refused.
    faults: Vec<String>,
    /// The doubts about the sheet, and about the keys of this page's cars.
    warnings: Vec<String>,
    /// True if the cars are still being checked.
    is_waiting: bool,
    page: usize,
    cars: Vec<ListedCar>,
}

impl<'a> PricesPage<'a> {
    /// The page without prices. Reading the job also checks whether the user may see it.
    async fn open(context: &PageContext, job: &'a str) -> Result<Self, ApiError> {
        let readiness_job = context.gateway.get_job(validate_id(job)?).await?;
        let own_address = || address::ListPrices(job);

        Ok(Self {
            layout: context
                .layout("home")
                .returning_to(own_address())
                .keeping_upload(own_address()),
            job,
            name: readiness_job.list.unwrap_or_default().name,
            total: readiness_job.rows as usize,
            costs: CostSheetFile::default(),
            faults: Vec::new(),
            warnings: Vec::new(),
            is_waiting: false,
            page: 0,
            cars: Vec::new(),
        })
    }

    /// Explains a refused sheet or a running job on the page itself, and passes any other error on.
    fn show_error(mut self, error: ApiError) -> Page {
        let status = match error {
            ApiError::Refused(refusal) if refusal.status == 400 => {
                self.costs = CostSheetFile::default();
                self.faults = self.layout.locale.list_file_faults(&refusal);
                StatusCode::BAD_REQUEST
            }
            ApiError::Refused(refusal) if refusal.status == 409 => {
                self.is_waiting = true;
                StatusCode::OK
            }
            other => return Err(other),
        };

        let mut response = render_page(&self);
        *response.status_mut() = status;
        Ok(response)
    }

    fn first_row(&self) -> usize {
        self.page * PAGE_SIZE
    }

    fn list_price_lines(&self, car: &ListedCar, market: &MarketAnswer) -> Vec<String> {
        describe_price(&car.answer, market, self.layout.locale.language)
    }

    fn format_message(&self, car: &ListedCar) -> String {
        format_message(&car.name, &car.answer, self.layout.locale.language)
    }

    fn caveats(&self) -> String {
        let answers = self.cars.iter().map(|car| &car.answer);
        list_caveats(answers, self.layout.locale.language).join(" ")
    }
}

pub(super) async fn ask_for_cost_sheet(
    address::ListPrices(job): address::ListPrices,
    context: PageContext,
) -> Page {
    Ok(render_page(&PricesPage::open(&context, &job).await?))
}

/// Shows a page of prices, or sends the workbook that the user asked for.
pub(super) async fn receive_cost_sheet(
    address::ListPrices(job): address::ListPrices,
    context: PageContext,
    body: Body,
) -> Page {
    let mut form = form::read_multipart(&context.request, body, form::MAX_UPLOAD_BYTES).await?;
    let costs = CostSheetFile::take_from(&mut form, context.request.language)?;

    match form.field("workbook") {
        "" => {
            let page = form.field("page").parse().unwrap_or_default();
            show_prices(&context, &job, costs, page).await
        }
        reader => download_workbook(&context, &job, costs, reader == "seller").await,
    }
}

/// Shows one page of a list's cars as their buyer may see them, below the warnings for the seller.
pub(super) async fn show_prices(
    context: &PageContext,
    job: &str,
    costs: CostSheetFile,
    page_number: usize,
) -> Page {
    let mut page = PricesPage::open(context, job).await?;
    if costs.is_empty() {
        return Ok(render_page(&page));
    }

    let language = context.request.language;
    page.page = page_number.min(page.total.saturating_sub(1) / PAGE_SIZE);
    let request = PriceReadinessResultsRequest {
        job: job.to_owned(),
        costs: Some(CostSheet {
            file: costs.0.clone(),
            // Only the seller's view has the warnings.
            seller: true,
            ..CostSheet::default()
        }),
        language: language.code().to_owned(),
        first_row: page.first_row() as u64,
        max_rows: PAGE_SIZE as u64,
    };
    page.costs = costs;

    let mut cars = Vec::new();
    let add_car = |mut row: ReadinessRow| {
        if let Some(readiness) = &mut row.readiness {
            page.warnings.append(&mut readiness.cost_warnings);
        }
        cars.push(ListedCar::from_row(row, language));
        true
    };
    if let Err(error) = context.gateway.read_stream(&request, add_car).await {
        return page.show_error(error);
    }
    page.cars = cars;
    Ok(render_page(&page))
}

async fn download_workbook(
    context: &PageContext,
    job: &str,
    costs: CostSheetFile,
    is_for_seller: bool,
) -> Page {
    let page = PricesPage {
        costs: costs.clone(),
        ..PricesPage::open(context, job).await?
    };
    let name = if is_for_seller {
        "tongguan-internal-costs-and-margins.xlsx"
    } else {
        "tongguan-prices.xlsx"
    };

    match context
        .gateway
        .get_price_workbook(job, costs.0, is_for_seller)
        .await
    {
        Ok(workbook) => Ok(download_response(WORKBOOK_TYPE, name, workbook)),
        Err(error) => page.show_error(error),
    }
}

pub(super) async fn download_example(_: address::ExampleCosts, _: PageContext) -> Page {
    let sheet = Bytes::from_static(EXAMPLE_SHEET.as_bytes());
    Ok(download_response(
        "text/csv; charset=utf-8",
        "costs-example.csv",
        sheet,
    ))
}
