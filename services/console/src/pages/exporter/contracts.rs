//! Sales contracts: their list, and the form for the terms of one.

use askama::Template;
use axum::body::Body;
use http::Response;
use pbjson_types::Struct;
use serde_json::{Value, json};
use tongguan_api::clearance::v1::{
    Contract, CreateContractRequest, GetContractRequest, ListContractsRequest,
    UpdateContractRequest,
};
use tongguan_language::Language;
use tongguan_rules::Fact;
use tongguan_rules::words::INCOTERM;

use super::company::link_to_company;
use super::contract_page::DealTotals;
use super::form_page::{FormPage, Link, label_choices, redirect_target_after_save};
use super::inspection::list_body_choices;
use super::outcome::render_warnings;
use crate::address::{self, Address as _, Url};
use crate::api::{ApiError, default_if_refused, to_struct};
use crate::api_date::{ApiDate, format_api_date};
use crate::controls::{Control, Form, Input};
use crate::page::{Layout, redirect_to, render_page};
use crate::pages::home::{self, MarketNameList};
use crate::pages::shipping::url_of_sales_contract;
use crate::pages::{Page, PageContext, market_name_or_code, validate_id};
use crate::texts::text;
use crate::url_encoding::encode_query;

/// Number of contracts in a select list.
const PAGE_SIZE: i32 = 200;
/// Number of contracts on a page of the list, which reads all their cars.
const LIST_PAGE_SIZE: i32 = 50;
const CURRENCIES: [&str; 6] = ["USD", "CNY", "EUR", "RUB", "KZT", "AED"];
const PAYMENTS: [&str; 4] = ["remittance", "letter_of_credit", "collection", "other"];
const TRANSPORT_MODES: [&str; 4] = ["road", "rail", "sea", "air"];
const LANGUAGES: [&str; 6] = ["zh", "en", "ru", "ar", "fr", "es"];

const RATES_FACT: &str = Fact::ExchangeRates.name();
const RATES_CONTROL: &str = "fact:trip.exchange_rates";

const BUYER_NAME: &str = "contract.buyer.name";
const SAME_BUYER: &str = "buyer:identity";
const CORRECT_DEPARTED: &str = "buyer:departed";

struct ContractRow {
    id: String,
    paper: Url,
    number: String,
    buyer: String,
    destination: String,
    date: String,
    totals: DealTotals,
}

#[derive(Template)]
#[template(path = "exporter/contracts.html")]
struct ContractsPage {
    layout: Layout,
    rows: Vec<ContractRow>,
    /// Query of the next page; empty on the last one.
    next_page: String,
}

/// The newest contracts; none if the user may not read them.
pub(super) async fn fetch_contracts(context: &PageContext) -> Result<Vec<Contract>, ApiError> {
    let query = ListContractsRequest {
        page_size: PAGE_SIZE,
        ..Default::default()
    };
    Ok(default_if_refused(context.gateway.call(&query).await)?.contracts)
}

/// Shows the upload of a list, with the markets of the contracts and the newest exchange rates that one of them states.
pub(super) async fn show_import(_: address::Import, context: PageContext) -> Page {
    let contracts = fetch_contracts(&context).await?;
    let rates = contracts.iter().find_map(|contract| {
        let facts = json!(contract.facts);
        facts[RATES_FACT].as_str().map(str::to_owned)
    });
    let destinations: Vec<String> = contracts
        .into_iter()
        .map(|contract| contract.destination)
        .collect();

    home::show_import(&context, &destinations, rates.unwrap_or_default()).await
}

/// Contracts as the options of a select list.
pub(super) fn label_contracts(
    contracts: &[Contract],
    markets: &MarketNameList,
) -> Vec<(String, String)> {
    contracts
        .iter()
        .map(|contract| {
            let destination = market_name_or_code(markets, &contract.destination);
            let label = format!(
                "{} · {destination} · {}",
                contract.number,
                buyer_name(contract)
            );
            (contract.contract_id.clone(), label)
        })
        .collect()
}

pub(super) fn buyer_name(contract: &Contract) -> &str {
    contract.buyer.as_ref().map_or("", |buyer| &buyer.name)
}

/// Address of the form for a new contract, which then leads back to the current page.
pub(super) fn link_to_new_contract(context: &PageContext) -> Url {
    address::NewContract.with_query(&[("next", &context.request.path)])
}

pub(super) async fn show_list(_: address::Contracts, context: PageContext) -> Page {
    let locale = context.request.locale();
    let query = ListContractsRequest {
        page_size: LIST_PAGE_SIZE,
        page_token: context.request.field("page").to_owned(),
        with_totals: true,
    };
    let response = context.gateway.call(&query).await?;
    let markets = context.market_names().await;

    let rows = response.contracts.iter().map(|contract| ContractRow {
        id: contract.contract_id.clone(),
        paper: url_of_sales_contract(&contract.contract_id),
        number: contract.number.clone(),
        buyer: buyer_name(contract).to_owned(),
        destination: market_name_or_code(&markets, &contract.destination).to_owned(),
        date: (contract.date.as_ref())
            .map_or_default(|day| locale.format_date(&format_api_date(day))),
        totals: DealTotals::new(contract, locale.language),
    });

    Ok(render_page(&ContractsPage {
        layout: context.layout("contracts"),
        rows: rows.collect(),
        next_page: encode_query(&[("page", &response.next_page_token)]),
    }))
}

pub(super) async fn show_new_form(_: address::NewContract, context: PageContext) -> Page {
    show_form(&context, None).await
}

pub(super) async fn create(_: address::NewContract, context: PageContext) -> Page {
    save(&context, None).await
}

pub(super) async fn show_edit_form(
    address::ContractTerms(id): address::ContractTerms,
    context: PageContext,
) -> Page {
    show_form(&context, Some(&id)).await
}

pub(super) async fn update(
    address::ContractTerms(id): address::ContractTerms,
    context: PageContext,
) -> Page {
    save(&context, Some(&id)).await
}

/// Shows the form of a stored contract, or of a new one.
async fn show_form(context: &PageContext, id: Option<&str>) -> Page {
    let contract = if let Some(id) = id {
        fetch_contract_json(context, id).await?
    } else if context.gateway.find_company().await?.is_some() {
        json!({
            "date": ApiDate::parse(&context.user.today),
            "destination": context.request.field("destination"),
            "currency": CURRENCIES[0],
            "language": LANGUAGES[0],
        })
    } else {
        return Ok(redirect_to(link_to_company(context)));
    };

    let form = build_filled_form(context, &contract).await?;
    let etag = contract["etag"].as_str().unwrap_or_default();
    Ok(render_form(context, id, form, etag))
}

async fn build_filled_form(context: &PageContext, contract: &Value) -> Result<Form, ApiError> {
    let mut form = build_form(context, contract["contractId"].is_string()).await?;
    form.fill_from_json(&json!({ "contract": contract }));
    if let Some(rates) = form
        .controls_mut()
        .find(|control| control.name == RATES_CONTROL)
    {
        rates.set_from_json(&contract["facts"][RATES_FACT]);
    }

    Ok(form)
}

/// Saves the form of a sales contract: updates the contract `id`, or creates one. Shows the form again if it has errors.
async fn save(context: &PageContext, id: Option<&str>) -> Page {
    let etag = context.request.field("etag");
    let stored = match id {
        Some(id) => fetch_contract_json(context, id).await?,
        None => Value::Null,
    };
    let saved = || {
        redirect_to(match id {
            Some(id) => redirect_target_after_save(context, address::Contract(id)),
            None => redirect_target_after_save(context, address::Contracts),
        })
    };

    let mut form = build_filled_form(context, &stored).await?;
    form.read_submitted_fields(&context.request.fields);
    if id.is_some() && !form.is_touched() {
        return Ok(saved());
    }
    validate_rates_and_dates(&mut form, context.request.language);
    let has_cars = stored["carCount"].as_u64().is_some_and(|cars| cars > 0);
    let is_renamed = form
        .controls()
        .any(|control| control.name == BUYER_NAME && control.is_touched());
    if has_cars && is_renamed && form.value(SAME_BUYER).is_empty() {
        form.add_error(
            SAME_BUYER,
            text!(
                context.request.language,
                "exporter-contract-say-which-buyer"
            ),
        );
    }
    if !form.check() {
        return Ok(render_form(context, id, form, etag));
    }

    // An update replaces all terms, and programs can state some that the form does not show.
    let request: CreateContractRequest = form.to_request_over(json!({ "contract": stored }))?;
    let mut contract = request.contract.unwrap_or_default();
    // The clauses have a form of their own.
    contract.clauses = None;
    // An absent tax number would keep the stored one.
    contract
        .buyer
        .get_or_insert_default()
        .tax_number
        .get_or_insert_default();
    contract.facts = Some(facts_with_exchange_rates(&stored["facts"], &form));

    let response = if let Some(id) = id {
        contract.etag = etag.to_owned();
        let request = UpdateContractRequest {
            contract_id: id.to_owned(),
            same_buyer: match form.value(SAME_BUYER) {
                "" => None,
                answer => Some(answer == "same"),
            },
            correct_departed_cars: !form.value(CORRECT_DEPARTED).is_empty(),
            contract: Some(contract),
            update_mask: Some(super::company::mask_of_all_fields()),
            ..Default::default()
        };
        context.gateway.call(&request).await
    } else {
        let request = CreateContractRequest {
            contract: Some(contract),
            ..Default::default()
        };
        context.post_idempotent_change(&request).await
    };

    Ok(match form.accept(response)? {
        Some(contract) if contract.warnings.is_empty() => saved(),
        Some(contract) => render_warnings(
            context,
            text!(context.request.language, "exporter-contract-saved"),
            &contract.warnings,
        ),
        None => render_form(context, id, form, etag),
    })
}

/// Adds an error to the form for malformed exchange rates, and for days that are not in the order signing, departure, arrival.
fn validate_rates_and_dates(form: &mut Form, language: Language) {
    if !form
        .value(RATES_CONTROL)
        .split_whitespace()
        .all(is_exchange_rate)
    {
        form.add_error(RATES_CONTROL, text!(language, "exporter-rates-invalid"));
    }

    for (earlier, later, error) in [
        (
            "contract.date",
            "contract.departure",
            text!(language, "exporter-contract-before-signing"),
        ),
        (
            "contract.date",
            "contract.arrival",
            text!(language, "exporter-contract-before-signing"),
        ),
        (
            "contract.departure",
            "contract.arrival",
            text!(language, "exporter-contract-before-departure"),
        ),
    ] {
        // Dates in the form YYYY-MM-DD compare correctly as texts.
        if !form.value(later).is_empty() && form.value(later) < form.value(earlier) {
            form.add_error(later, error);
        }
    }
}

/// True for a rate such as `USD/KZT=505.3`.
pub(in crate::pages) fn is_exchange_rate(text: &str) -> bool {
    let Some((pair, price)) = text.split_once('=') else {
        return false;
    };

    let is_currency =
        |code: &str| code.len() == 3 && code.bytes().all(|letter| letter.is_ascii_uppercase());
    let is_pair = pair
        .split_once('/')
        .is_some_and(|(base, quote)| is_currency(base) && is_currency(quote));
    is_pair
        && price
            .parse::<f64>()
            .is_ok_and(|price| price.is_finite() && price > 0.0)
}

/// The stored facts of a contract, with the exchange rates of the form.
fn facts_with_exchange_rates(stored_facts: &Value, form: &Form) -> Struct {
    let mut facts = stored_facts.as_object().cloned().unwrap_or_default();
    match form.value(RATES_CONTROL) {
        "" => facts.remove(RATES_FACT),
        rates => facts.insert(RATES_FACT.to_owned(), json!(rates)),
    };
    to_struct(facts)
}

async fn fetch_contract_json(context: &PageContext, id: &str) -> Result<Value, ApiError> {
    let query = GetContractRequest {
        contract_id: validate_id(id)?.to_owned(),
        with_totals: false,
    };
    context.gateway.call_for_json(&query).await
}

fn render_form(context: &PageContext, id: Option<&str>, form: Form, etag: &str) -> Response<Body> {
    let language = context.request.language;
    let title = match id {
        Some(_) => text!(
            language,
            "exporter-contract-title",
            number = form.value("contract.number").to_owned()
        ),
        None => text!(language, "exporter-contract-new").to_owned(),
    };

    let mut page = FormPage::new(
        context,
        "contracts",
        &title,
        form,
        text!(language, "exporter-save"),
    );
    text!(language, "exporter-contract-lead").clone_into(&mut page.lead);
    page.hidden.push(("etag".into(), etag.to_owned()));
    if let Some(id) = id {
        page.links.push(Link::new(
            address::Contract(id),
            text!(language, "exporter-contract-cars"),
        ));
    }
    page.into_response()
}

async fn build_form(context: &PageContext, is_stored: bool) -> Result<Form, ApiError> {
    let language = context.request.language;
    let markets = context
        .console
        .names
        .get_or_fetch(&context.gateway, language)
        .await?;
    let bodies = list_body_choices(context).await?;

    Ok(Form::new(language)
        .section(
            text!(language, "exporter-contract"),
            list_term_controls(context),
        )
        .section(
            text!(language, "exporter-contract-buyer"),
            list_buyer_controls(context, &markets).into_iter().chain(
                list_buyer_change_controls(language)
                    .into_iter()
                    .filter(|_| is_stored),
            ),
        )
        .section(
            text!(language, "exporter-contract-route"),
            list_route_controls(context, bodies),
        )
        .section(
            text!(language, "exporter-for-papers"),
            list_printed_document_controls(context, &markets),
        ))
}

fn list_term_controls(context: &PageContext) -> Vec<Control> {
    let language = context.request.language;

    vec![
        Control::text(
            "contract.number",
            text!(language, "exporter-contract-number"),
        )
        .concerning("CONTRACT_NUMBER_TAKEN")
        .required(),
        Control::date("contract.date", text!(language, "exporter-contract-date")).required(),
        Control::select(
            "contract.currency",
            text!(language, "exporter-contract-currency"),
            label_choices("exporter-currency", &CURRENCIES, language),
        )
        .required(),
        Control::select(
            "contract.language",
            text!(language, "exporter-contract-language"),
            label_choices("exporter-language", &LANGUAGES, language),
        )
        .with_hint(text!(language, "exporter-contract-language-hint")),
        Control::new(
            Input::Code,
            RATES_CONTROL,
            text!(language, "exporter-rates"),
        )
        .with_hint(text!(language, "exporter-rates-hint")),
        Control::checkbox(
            "contract.after_sales_terms",
            text!(language, "console-after-sales"),
        )
        .with_hint(text!(language, "exporter-contract-after-sales-hint")),
    ]
}

fn list_buyer_controls(context: &PageContext, markets: &MarketNameList) -> Vec<Control> {
    let locale = context.request.locale();
    let language = locale.language;

    vec![
        Control::text(BUYER_NAME, text!(language, "exporter-contract-buyer-name")).required(),
        Control::select(
            "contract.destination",
            text!(language, "exporter-destination"),
            markets.iter().cloned(),
        )
        .required(),
        Control::select(
            "contract.buyer.kind",
            text!(language, "exporter-contract-buyer-kind"),
            locale.fact_choices(Fact::ImporterKind.name()),
        )
        .required(),
        Control::select(
            "contract.buyer.purpose",
            text!(language, "exporter-contract-purpose"),
            locale.fact_choices(Fact::Purpose.name()),
        )
        .required(),
    ]
}

fn list_buyer_change_controls(language: Language) -> [Control; 2] {
    [
        Control::select(
            SAME_BUYER,
            text!(language, "exporter-contract-which-buyer"),
            label_choices("exporter-contract-buyer-is", &["same", "another"], language),
        )
        .with_hint(text!(language, "exporter-contract-new-buyer-hint")),
        Control::checkbox(
            CORRECT_DEPARTED,
            text!(language, "exporter-contract-correct-departed"),
        )
        .with_hint(text!(language, "exporter-contract-correct-departed-hint")),
    ]
}

fn list_route_controls(context: &PageContext, bodies: Vec<(String, String)>) -> Vec<Control> {
    let language = context.request.language;

    let mut controls = vec![
        Control::select(
            "contract.transport_mode",
            text!(language, "exporter-contract-transport"),
            label_choices("exporter-transport", &TRANSPORT_MODES, language),
        ),
        Control::text(
            "contract.customs_office",
            text!(language, "exporter-contract-customs-office"),
        ),
        Control::date(
            "contract.departure",
            text!(language, "exporter-contract-departure"),
        )
        .with_hint(text!(language, "exporter-contract-departure-hint")),
        Control::date(
            "contract.arrival",
            text!(language, "exporter-contract-arrival"),
        )
        .with_hint(text!(language, "exporter-contract-arrival-hint")),
    ];
    if !bodies.is_empty() {
        let label = text!(language, "console-inspection-body");
        let body = Control::select("contract.inspection_body", label, bodies);
        controls.push(body.with_hint(text!(language, "exporter-contract-body-hint")));
    }
    controls
}

fn list_printed_document_controls(context: &PageContext, markets: &MarketNameList) -> Vec<Control> {
    let language = context.request.language;

    vec![
        Control::select(
            "contract.incoterm",
            text!(language, "exporter-contract-incoterm"),
            INCOTERM.iter().map(|&term| (term, term)),
        ),
        Control::text(
            "contract.incoterm_place",
            text!(language, "exporter-contract-incoterm-place"),
        ),
        Control::select(
            "contract.payment",
            text!(language, "exporter-contract-payment"),
            label_choices("exporter-payment", &PAYMENTS, language),
        ),
        Control::text(
            "contract.buyer.address",
            text!(language, "exporter-contract-buyer-address"),
        ),
        Control::text(
            "contract.buyer.tax_number",
            text!(language, "exporter-contract-buyer-tax-number"),
        ),
        Control::select(
            "contract.buyer.country",
            text!(language, "exporter-contract-buyer-country"),
            markets.iter().cloned(),
        )
        .with_hint(text!(language, "exporter-contract-buyer-country-hint")),
        Control::text(
            "contract.port_of_loading",
            text!(language, "exporter-contract-loading"),
        ),
        Control::text(
            "contract.port_of_discharge",
            text!(language, "exporter-contract-discharge"),
        ),
        Control::text(
            "contract.trade_mode",
            text!(language, "exporter-contract-trade-mode"),
        )
        .with_hint(text!(language, "exporter-contract-trade-mode-hint")),
    ]
}
