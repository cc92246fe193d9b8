//! A cancelled sale: cars move to another contract, or are taken off sale.

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{BatchCancelSalesRequest, BatchMoveCarsRequest, Car, CarMove};

use super::contracts::{fetch_contracts, label_contracts};
use super::form_page::{FormPage, Link};
use super::outcome::BulkActionOutcome;
use super::revocation::{ask_to_confirm_revocation, has_left, is_revocation_confirmed};
use super::selection::{CarExt as _, fetch_selected_cars};
use crate::address::{self, Address as _};
use crate::api::ApiError;
use crate::controls::{Control, Form, GridColumn, GridRow, Input};
use crate::pages::selection::{selected_ids, url_with_cars};
use crate::pages::shipping::{format_price, offer_cars_to_move};
use crate::pages::{Page, PageContext};
use crate::texts::text;

const CONTRACT: &str = "move:contract";

/// The choice for cars that have no new buyer yet.
const NO_CONTRACT: &str = "none";

fn price_control_name(car: &Car) -> String {
    format!("price:{}", car.case_id)
}

pub(super) async fn show_form(_: address::MoveCars, context: PageContext) -> Page {
    if selected_ids(&context)?.is_empty() {
        return offer_cars_to_move(&context).await;
    }

    let cars = fetch_selected_cars(&context).await?;
    let form = build_form(&context, &cars).await?;
    Ok(render_form(&context, &cars, form))
}

pub(super) async fn move_cars(_: address::MoveCars, context: PageContext) -> Page {
    let language = context.request.language;
    let cars = fetch_selected_cars(&context).await?;
    let mut form = build_form(&context, &cars).await?;
    form.read_submitted_fields(&context.request.fields);
    if !form.check() {
        return Ok(render_form(&context, &cars, form));
    }

    let (contract_id, action) = match form.value(CONTRACT) {
        NO_CONTRACT => ("", "withdrawal"),
        id => (id, "move"),
    };
    let mut outcome = BulkActionOutcome::new(language).with_notice_for(action);
    for car in cars.iter().filter(|car| has_left(car)) {
        outcome.add_failure(
            &car.vin,
            &car.case_id,
            text!(language, "exporter-move-after-exit").to_owned(),
        );
    }

    let rows: Vec<&Car> = cars.iter().filter(|car| !has_left(car)).collect();
    if rows.is_empty() {
        return Ok(outcome.into_response(&context));
    }

    if contract_id.is_empty() {
        let request = BatchCancelSalesRequest {
            case_ids: rows.iter().map(|car| car.case_id.clone()).collect(),
        };
        outcome.post_rows(&context, &request, &rows).await?;
    } else {
        let request = BatchMoveCarsRequest {
            contract_id: contract_id.to_owned(),
            revoke_certificate: is_revocation_confirmed(&form),
            cars: rows
                .iter()
                .map(|car| CarMove {
                    case_id: car.case_id.clone(),
                    price: form.value(&price_control_name(car)).to_owned(),
                })
                .collect(),
            ..Default::default()
        };
        outcome.post_rows(&context, &request, &rows).await?;
    }

    let failed: Vec<Car> = rows
        .into_iter()
        .filter(|car| !outcome.is_done(&car.vin))
        .cloned()
        .collect();
    if failed.is_empty() {
        return Ok(outcome.into_response(&context));
    }
    let mut remaining = build_form(&context, &failed).await?;
    remaining.keep_typed_values(&form);
    outcome.show_in(&mut remaining);
    Ok(render_form(&context, &failed, remaining))
}

async fn build_form(context: &PageContext, cars: &[Car]) -> Result<Form, ApiError> {
    let locale = context.request.locale();
    let language = locale.language;

    let mut choices = label_contracts(
        &fetch_contracts(context).await?,
        &context.market_names().await,
    );
    choices.push((
        NO_CONTRACT.to_owned(),
        text!(language, "exporter-move-no-contract").to_owned(),
    ));
    let contract = Control::select(CONTRACT, text!(language, "exporter-move-contract"), choices)
        .required()
        .concerning("contract_id")
        .with_hint(text!(language, "exporter-move-papers"));
    let confirmation =
        ask_to_confirm_revocation(cars, text!(language, "exporter-move-licensed"), language);

    let rows: Vec<GridRow> = cars
        .iter()
        .map(|car| GridRow {
            name: car.localized_name(&locale),
            code: car.vin.clone(),
            file: None,
        })
        .collect();
    let price_control = |car: &Car| {
        Control::new(Input::Amount, &price_control_name(car), "")
            .concerning("price")
            .with_hint(&format_price(&car.price, &car.currency, language))
    };
    let prices = GridColumn {
        label: text!(language, "exporter-move-price").to_owned(),
        hint: text!(language, "exporter-move-price-hint").to_owned(),
        cells: cars
            .iter()
            .map(|car| (!has_left(car)).then(|| price_control(car)))
            .collect(),
    };

    Ok(Form::new(language)
        .section("", [contract].into_iter().chain(confirmation))
        .grid_section("", &rows, vec![prices], false))
}

fn render_form(context: &PageContext, cars: &[Car], form: Form) -> Response<Body> {
    let language = context.request.language;
    let title = text!(language, "exporter-move-title");
    if cars.iter().all(has_left) {
        let obstacle = text!(language, "exporter-move-after-exit");
        return FormPage::explain_obstacle(context, "cars", title, obstacle)
            .for_cars(cars)
            .into_response();
    }

    let this_page = url_with_cars(address::MoveCars.into(), &cars.iter().collect::<Vec<_>>());
    let new_contract = address::NewContract.with_query(&[("next", &this_page.to_string())]);

    let mut page = FormPage::new(
        context,
        "cars",
        title,
        form,
        text!(language, "exporter-move-button"),
    )
    .for_cars(cars);
    text!(language, "exporter-move-lead").clone_into(&mut page.lead);
    page.links.push(Link::new(
        new_contract,
        text!(language, "exporter-contract-new"),
    ));
    page.into_response()
}
