//! The pages, and the router that leads to them.

mod accounts;
mod anomalies;
mod authority;
mod badge;
mod border;
mod car;
mod case_actions;
mod cases;
mod catalogue;
mod columns;
mod context;
mod declaration;
mod deliveries;
mod document_files;
mod exporter;
mod home;
mod inspected;
mod inspector;
mod integrator;
pub(crate) mod language;
mod list;
mod list_settings;
mod manifest;
mod market;
mod odometer;
mod overview;
mod prices;
mod requests;
mod scans;
pub(crate) mod selection;
mod shipping;
mod sign_in;
pub(crate) mod small_forms;
mod upload;
mod verify;
mod yard_work;

pub(crate) use context::{PageContext, PublicContext};
pub(crate) use home::{MarketNameCache, market_name_or_code};
pub(crate) use shipping::is_review_waiting;
pub(crate) use sign_in::render_sign_in_page;

use std::future::{Ready, ready};
use std::sync::Arc;

use axum::Router;
use axum::middleware::{from_fn, from_fn_with_state};
use axum::response::Response;
use axum::routing::any;

use crate::address;
use crate::api::{ApiError, not_found};
use crate::content::content_response;
use crate::middleware::{read_browser_request, require_session, with_session};
use crate::pages::small_forms::fields;
use crate::routes::Routes;
use crate::{ConsoleState, files};

/// Result of a page handler.
pub(crate) type Page = Result<Response, ApiError>;

/// Builds the router of all pages.
pub(crate) fn router(console: Arc<ConsoleState>) -> Router {
    let user_pages = user_routes()
        .into_router(&any(|| ready(not_found())))
        .route_layer(from_fn(require_session));

    public_routes()
        .into_router(&any(show_unknown_page))
        .merge(user_pages)
        .fallback(show_unknown_page)
        .layer(from_fn_with_state(console, read_browser_request))
        .with_state(())
}

/// The pages and files that need no session.
fn public_routes() -> Routes {
    let routes = Routes::default()
        .all_but_post(home::show_start_page)
        .all_but_post(|_: address::Liveness| report_ready())
        .all_but_post(|_: address::Readiness| report_ready())
        .all_but_post(serve_file)
        .all_but_post(files::serve_verify_worker)
        .all_but_post(files::serve_inspector_worker)
        .all_but_post(language::choose_language)
        .all_but_post(verify::show_public_form)
        .all_but_post(verify::device::serve_trust_bundle)
        .all_but_post(verify::device::serve_status_list)
        .post(verify::device::read_qr_code_from_photo)
        .get(verify::show_officers_form)
        .post(verify::answer_form)
        .all_but_post(shipping::show_buyer_view)
        .all_but_post(shipping::download_buyer_file)
        .all_but_post(sign_in::show_sign_in_page)
        .post(sign_in::handle_sign_in_form)
        .post(sign_in::sign_out)
        .get(sign_in::keep_session)
        .get(sign_in::show_sign_in_link)
        .post(sign_in::sign_in_with_link)
        .get_with_effect(sign_in::provider::redirect_to_provider)
        .get_with_effect(sign_in::provider::handle_provider_callback);
    accounts::add_public_routes(routes)
}

/// The pages of signed-in users.
fn user_routes() -> Routes {
    let routes = Routes::default()
        // Checks of one car or of a list
        .get(car::show_typed_car)
        .get(market::show_rules)
        .get(odometer::show_odometer_analysis)
        .small_form(odometer::show_odometer_analysis, fields::consent)
        .get(home::show_check_page)
        .get(home::download_template)
        .post(upload::receive_list)
        .get(catalogue::show_catalogue)
        .post(catalogue::receive_catalogue)
        .post(catalogue::delete_catalogue)
        .get(list::show_list)
        .post(list::retry_job)
        .post(list::cancel_job)
        .get(list::download_workbook)
        .get(prices::ask_for_cost_sheet)
        .post(prices::receive_cost_sheet)
        .get(prices::download_example)
        .get(car::show_listed_car)
        // Cases
        .get(overview::show_overview)
        .get(cases::show_case_list)
        .post(selection::open_step)
        .small_form(case_actions::submit_case, fields::facts)
        .small_form(case_actions::withdraw_case, fields::withdrawal)
        .post(case_actions::change_mandate)
        .small_form(case_actions::decide_case, fields::decision)
        .small_form(case_actions::override_decision, fields::decision)
        .post(case_actions::attach_document)
        .get(document_files::download_document_file)
        .get(scans::viewer::show_document)
        .get(scans::viewer::show_first_scan)
        .get(scans::archive::download_batch_scans)
        // Inspections
        .get(inspector::show_waiting_work)
        .get(inspector::show_form)
        .post(inspector::upload_photograph)
        .post(inspector::save_draft)
        .get(inspected::show_result)
        .small_form(anomalies::resolve_anomaly, fields::anomaly)
        // The border
        .get(border::show_photograph)
        .get(border::download_pdf)
        .small_form(border::reserve_certificate, fields::reservation)
        .small_form(border::consume_certificate, fields::consumption)
        .small_form(border::release_reservation, fields::release)
        .get(declaration::show_declaration)
        .post(declaration::show_declaration)
        .get(manifest::show_manifest_form)
        .post(manifest::verify_ship_manifest)
        // Integrators
        .get(integrator::show_keys_and_endpoints)
        .get(integrator::show_event_log)
        .get(requests::show_request_log)
        .get(badge::show_badge_page)
        .small_form(integrator::create_api_key, fields::api_key)
        .post(integrator::revoke_api_key)
        .small_form(integrator::create_webhook_endpoint, fields::endpoint)
        .post(integrator::send_test_event)
        .post(integrator::rotate_secret)
        .post(integrator::delete_endpoint)
        .get(deliveries::show_deliveries)
        .post(deliveries::resend_delivery);

    let routes = accounts::add_routes(routes);
    let routes = authority::add_routes(routes);
    let routes = exporter::add_routes(routes);
    shipping::add_routes(routes)
}

fn report_ready() -> Ready<Response> {
    ready(content_response("text/plain; charset=utf-8", "ready\n"))
}

async fn serve_file(address::File(name): address::File, public: PublicContext) -> Response {
    let is_versioned_url = public.request.return_path.ends_with(files::version());
    match files::static_file_response(&name, is_versioned_url) {
        Some(response) => response,
        None => show_unknown_page(public).await,
    }
}

/// Tells a signed-in user that there is no such page. Anybody else is asked to sign in first.
async fn show_unknown_page(public: PublicContext) -> Response {
    with_session(public, |_| ready(not_found())).await
}

/// Checks that an id from a URL has only letters, digits and hyphens, as all ids of the API have. Anything else
/// gives status 404.
pub(crate) fn validate_id(text: &str) -> Result<&str, ApiError> {
    let is_valid = text
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if is_valid { Ok(text) } else { Err(not_found()) }
}
