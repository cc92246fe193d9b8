//! The list of an exporter's cars by stage, with the next step of each.

use askama::Template;
use tongguan_api::clearance::v1::{Car, ListCarsRequest, ListCarsResponse, Stage, StageCount};
use tongguan_language::Language;

use super::contracts::{fetch_contracts, label_contracts};
use super::next_steps::NextSteps;
use super::outcome::describe_saved_cars;
use super::selection::CarExt as _;
use super::steps::{
    Step, is_in_progress, label_stage, label_stage_of_car, stage_css_class, step_to_show,
};
use crate::address::{self, Address as _, Url};
use crate::api::ApiError;
use crate::page::{Layout, render_page};
use crate::pages::exporter::form_page::Link;
use crate::pages::home::MarketNameList;
use crate::pages::selection::{MAX_CARS, list_cars_by_id, selected_ids};
use crate::pages::shipping::{awaits_deregistration, awaits_exit, format_price, reports_own_steps};
use crate::pages::{Page, PageContext, market_name_or_code};
use crate::texts::text;

/// Cars per page. The API tries the rules on each car that is not submitted yet, so a longer page is slower.
const PAGE_SIZE: i32 = 50;
/// Stages that have a tab only while they have cars.
const RARE_STAGES: [Stage; 5] = [
    Stage::Inspection,
    Stage::Expired,
    Stage::Done,
    Stage::Refused,
    Stage::Closed,
];

/// The link to the cars of one stage.
pub(super) struct StageTab {
    pub(super) label: String,
    pub(super) cars: u32,
    pub(super) url: Url,
    is_current: bool,
}

struct CarRow {
    case_id: String,
    name: String,
    vin: String,
    has_wrong_check_digit: bool,
    destination: String,
    contract: String,
    buyer: String,
    price: String,
    invoice: String,
    stage: String,
    stage_class: &'static str,
    step: Step,
    /// Empty if there is no estimate.
    charges: String,
}

/// Which buttons below the list have a car on this page to act on.
struct BulkActions {
    prepare: bool,
    form_batch: bool,
    /// The pages for the steps after the licence, with their labels.
    reports: Vec<(Url, &'static str)>,
}

impl BulkActions {
    fn new(cars: &[Car], reports_exits: bool, language: Language) -> Self {
        let mut reports = Vec::new();
        let mut offer = |applies: fn(&Car) -> bool, url: Url, label| {
            if cars.iter().any(applies) {
                reports.push((url, label));
            }
        };
        if reports_exits {
            offer(
                awaits_exit,
                address::Exits.into(),
                text!(language, "exporter-task-action-enter-exit"),
            );
        }
        offer(
            awaits_deregistration,
            address::Deregistrations.into(),
            text!(language, "exporter-task-action-enter-deregistration"),
        );
        offer(
            Car::has_licence,
            address::FileDocuments.into(),
            text!(language, "exporter-file-documents"),
        );
        offer(
            |car| car.exited.is_some(),
            address::CorrectExits.into(),
            text!(language, "shipping-correct-exit"),
        );
        offer(
            |car| car.deregistered.is_some(),
            address::CorrectDeregistrations.into(),
            text!(language, "shipping-correct-deregistration"),
        );

        let lacks_batch =
            |car: &Car| car.stage() == Stage::LicenceApplication && car.batch_id.is_empty();
        Self {
            prepare: cars.iter().any(Car::is_in_preparation),
            form_batch: cars.iter().any(lacks_batch),
            reports,
        }
    }
}

#[derive(Template)]
#[template(path = "exporter/cars.html")]
struct CarsPage<'a> {
    layout: Layout,
    notice: String,
    tabs: Vec<StageTab>,
    stage: &'a str,
    text: &'a str,
    contract: String,
    contracts: Vec<(String, String)>,
    steps: NextSteps,
    /// True if all rows are ticked at first.
    is_ticked: bool,
    /// Leads to a page with as many ticked cars as one step takes; `None` if this page has them already.
    select_all: Option<Link>,
    rows: Vec<CarRow>,
    /// True if the exporter has no car at all, whatever the filters.
    is_empty: bool,
    is_in_progress: bool,
    actions: BulkActions,
    /// Address of the next page; empty on the last one.
    next_page: String,
}

/// Shows one page of the exporter's cars, filtered by stage, contract and search text, and grouped by their next step.
pub(super) async fn show_list(_: address::Cars, context: PageContext) -> Page {
    let request = &context.request;
    let filters = [
        ("contract", request.field("contract")),
        ("text", request.field("text")),
    ];

    let is_ticked = !request.field("ticked").is_empty();
    let query = ListCarsRequest {
        page_size: if is_ticked {
            MAX_CARS as i32
        } else {
            PAGE_SIZE
        },
        page_token: request.field("page").to_owned(),
        with_charges: true,
        ..build_query(&context)
    };
    let stage = query.stage();
    let response = list_cars(&context, query).await?;

    let markets = context.market_names().await;
    let contracts = fetch_contracts(&context).await?;
    let is_filtered = filters.iter().any(|(_, value)| !value.is_empty());
    let next_page = match response.next_page_token.as_str() {
        "" => String::new(),
        token => link_to_stage(stage, &filters)
            .with_query(&[("page", token), ("ticked", request.field("ticked"))])
            .to_string(),
    };

    let tabs = list_stage_tabs(&response.counts, stage, &filters, request.language);
    let total = tabs
        .iter()
        .find(|tab| tab.is_current)
        .map_or(0, |tab| tab.cars as usize);
    let has_all_cars = next_page.is_empty() && request.field("page").is_empty();
    let steps = if has_all_cars {
        NextSteps::of_cars(&response.cars, &context)
    } else {
        NextSteps::fetch_or_defer(&context, &response.counts).await?
    };
    let select_all = (!has_all_cars && !is_ticked).then(|| {
        Link::new(
            link_to_stage(stage, &filters).with_query(&[("ticked", "yes")]),
            text!(
                request.language,
                "exporter-select-many",
                count = total.min(MAX_CARS),
                total = total
            ),
        )
    });

    let reports_exits =
        response.cars.iter().any(awaits_exit) && reports_own_steps(&context).await?;

    Ok(render_page(&CarsPage {
        layout: context.layout("cars"),
        notice: describe_saved_cars(&context),
        tabs,
        is_ticked,
        select_all,
        stage: stage.as_str_name(),
        text: request.field("text"),
        contract: request.field("contract").to_owned(),
        contracts: label_contracts(&contracts, &markets),
        steps: steps.into_bar(),
        rows: (response.cars.iter())
            .map(|car| build_row(car, &markets, &context))
            .collect(),
        is_empty: !is_filtered && response.counts.iter().all(|count| count.cars == 0),
        is_in_progress: response.cars.iter().any(is_in_progress),
        actions: BulkActions::new(&response.cars, reports_exits, request.language),
        next_page,
    }))
}

/// A selection stands on one page, below the counts of all cars.
async fn list_cars(
    context: &PageContext,
    mut query: ListCarsRequest,
) -> Result<ListCarsResponse, ApiError> {
    let ids = selected_ids(context)?;
    if ids.is_empty() {
        return context.gateway.call(&query).await;
    }

    query.case_ids.clear();
    let counts = context
        .gateway
        .call(&ListCarsRequest {
            page_size: 1,
            ..query.clone()
        })
        .await?
        .counts;
    Ok(ListCarsResponse {
        cars: list_cars_by_id(context, &ids, query).await?,
        counts,
        next_page_token: String::new(),
    })
}

/// The request for the cars that the page's filters name.
pub(super) fn build_query(context: &PageContext) -> ListCarsRequest {
    let request = &context.request;
    ListCarsRequest {
        with_expired: true,
        // A search or a contract also finds the earlier sales of a car.
        only_latest: ["case", "contract", "text"]
            .iter()
            .all(|filter| request.field(filter).is_empty()),
        with_invoices: true,
        stage: Stage::from_str_name(request.field("stage"))
            .unwrap_or_default()
            .into(),
        contract_id: request.field("contract").to_owned(),
        query: request.field("text").to_owned(),
        case_ids: request
            .all("case")
            .filter(|id| !id.is_empty())
            .map(str::to_owned)
            .collect(),
        ..context.own_cars_query()
    }
}

fn build_row(car: &Car, markets: &MarketNameList, context: &PageContext) -> CarRow {
    CarRow {
        case_id: car.case_id.clone(),
        name: car.localized_name(&context.request.locale()),
        vin: car.vin.clone(),
        has_wrong_check_digit: car.has_wrong_check_digit(),
        destination: market_name_or_code(markets, &car.destination).to_owned(),
        contract: car.contract_number.clone(),
        buyer: car.buyer_name.clone(),
        price: format_price(&car.price, &car.currency, context.request.language),
        invoice: car.invoice_numbers.join(", "),
        stage: label_stage_of_car(car, &context.request.locale()),
        stage_class: stage_css_class(car),
        step: step_to_show(car)
            .map(|task| Step::new(task, car, context))
            .unwrap_or_default(),
        charges: describe_charges(car, context),
    }
}

/// The estimated duties and taxes of a car; empty if there is no estimate.
pub(super) fn describe_charges(car: &Car, context: &PageContext) -> String {
    let locale = context.request.locale();
    match (&car.likely_import_charges, &car.import_charges) {
        (Some(likely), _) => text!(
            locale.language,
            "exporter-charges-about",
            amount = locale.format_figure(likely)
        ),
        (None, Some(range)) => locale.format_amount(Some(range)),
        (None, None) => String::new(),
    }
}

/// A tab for all cars, and one for each stage. The tabs keep the other `filters`.
pub(super) fn list_stage_tabs(
    counts: &[StageCount],
    current: Stage,
    filters: &[(&str, &str)],
    language: Language,
) -> Vec<StageTab> {
    let open_counts = counts.iter().filter(|count| count.stage() != Stage::Closed);
    let mut tabs = vec![StageTab {
        label: text!(language, "console-all").to_owned(),
        cars: open_counts.map(|count| count.cars).sum(),
        url: link_to_stage(Stage::Unspecified, filters),
        is_current: current == Stage::Unspecified,
    }];

    for count in counts {
        let stage = count.stage();
        if count.cars > 0 || stage == current || !RARE_STAGES.contains(&stage) {
            tabs.push(StageTab {
                label: label_stage(stage, language),
                cars: count.cars,
                url: link_to_stage(stage, filters),
                is_current: stage == current,
            });
        }
    }
    tabs
}

fn link_to_stage(stage: Stage, filters: &[(&str, &str)]) -> Url {
    address::Cars
        .with_query(&[("stage", stage.as_str_name())])
        .with_query(filters)
}
