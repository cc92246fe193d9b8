//! Start page: a clerk's to-do list. Other roles check one car by its VIN, or upload a whole list.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use askama::Template;
use axum::response::Response;
use futures::future::{join, try_join_all};
use http::StatusCode;
use serde_json::Map;
use tongguan_api::clearance::v1::{Case, CaseState, ListCasesRequest};
use tongguan_api::common::v1::CarAnswer;
use tongguan_api::destinations::v1::ListMarketsRequest;
use tongguan_api::gateway::v1::{CheckReadinessRequest, Listing};
use tongguan_rules::Fact;

use super::exporter::dashboard::Dashboard;
use super::list::WORKBOOK_TYPE;
use super::list_settings::ListSettings;
use super::{Page, PageContext, PublicContext};
use crate::address::{self, Address as _};
use crate::api::{ApiError, GatewayClient, default_if_refused, to_struct};
use crate::content::download_response;
use crate::facts::{self, Field};
use crate::locale::{Language, Locale};
use crate::middleware::with_session;
use crate::navigation::{is_clerk, is_exporter_or_agent};
use crate::page::{Layout, redirect_to, render_page};
use crate::recent_lists::{self, RecentList};
use crate::texts::text;
use crate::world_map;

/// Maximum number of markets in one request.
pub(super) const MAX_MARKETS_PER_REQUEST: usize = 64;
/// Markets that receive most used cars from China; selected by default.
pub(super) const DEFAULT_MARKETS: [&str; 5] = ["RU", "KZ", "KG", "UZ", "AE"];
/// Facts that the user can enter on this page.
const FIELDS: [&str; 6] = ["first", "power", "price", "hp", "cc", "importer"];
/// Cache time of market names; a new market appears after this time.
const NAME_CACHE_TIME: Duration = Duration::from_mins(10);

#[derive(Template)]
#[template(path = "home.html")]
struct HomePage<'a> {
    layout: Layout,
    /// The next steps of an agent's cars; absent for other roles.
    dashboard: Option<Dashboard>,
    /// True if the exporter's cars cannot be read now.
    is_dashboard_unavailable: bool,
    /// Codes and names of the markets that are selected by default.
    usual: Vec<&'a (String, String)>,
    others: Vec<&'a (String, String)>,
    /// Fields for facts about the car.
    fields: Vec<Field>,
    /// Problem with the previous input; empty if there is none.
    problem: &'static str,
    vin: &'a str,
    settings: ListSettings,
    recent: Vec<RecentList>,
    /// Cases that need information.
    waiting: Vec<Case>,
    names: &'a MarketNameList,
}

#[derive(Template)]
#[template(path = "exporter/home.html")]
struct ToDoPage {
    layout: Layout,
    dashboard: Dashboard,
}

/// The upload of a list whose cars the exporter wants to take on.
#[derive(Template)]
#[template(path = "exporter/import.html")]
struct ImportPage<'a> {
    layout: Layout,
    usual: Vec<&'a (String, String)>,
    others: Vec<&'a (String, String)>,
    settings: ListSettings,
    recent: Vec<RecentList>,
    /// The exchange rates that the form proposes.
    rates: String,
}

/// Shows the upload of a list. The `destinations` of the exporter's contracts are selected too.
pub(super) async fn show_import(
    context: &PageContext,
    destinations: &[String],
    rates: String,
) -> Page {
    let names = context
        .console
        .names
        .get_or_fetch(&context.gateway, context.request.language)
        .await?;
    let is_usual =
        |code: &String| DEFAULT_MARKETS.contains(&code.as_str()) || destinations.contains(code);
    let (usual, others) = names.iter().partition(|(code, _)| is_usual(code));

    Ok(render_page(&ImportPage {
        layout: context.layout("cars"),
        usual,
        others,
        settings: ListSettings::default(),
        recent: recent_lists::read_from_cookie(context),
        rates,
    }))
}

/// The dashboard of an exporter; `None` for other roles, and if the gateway is too old to list cars.
async fn fetch_dashboard(context: &PageContext) -> Result<Option<Dashboard>, ApiError> {
    if !is_exporter_or_agent(&context.user) {
        return Ok(None);
    }
    default_if_refused(Box::pin(Dashboard::fetch(context)).await.map(Some))
}

/// Shows the start page of the user's role.
pub(super) async fn show_start_page(_: address::Home, public: PublicContext) -> Response {
    // The second QR code of a printed certificate opens this address with the certificate's ID.
    let certificate = public.request.field("certificate");
    if !certificate.is_empty() {
        return redirect_to(address::Verify.with_query(&[("certificate", certificate)]));
    }

    with_session(public, |context| async move {
        // An administrator without another role can only manage people.
        if context.user.roles == ["account_admin"] {
            return Ok(redirect_to(address::People));
        }
        // Inspectors have no lists of cars.
        if !context.user.has_scope("destinations.read") {
            return Ok(redirect_to(address::InspectorHome));
        }

        match fetch_dashboard(&context).await {
            Ok(Some(dashboard)) if is_clerk(&context.user) => Ok(render_page(&ToDoPage {
                layout: context.layout("home"),
                dashboard,
            })),
            dashboard => render_check_forms(&context, "", dashboard).await,
        }
    })
    .await
}

pub(super) async fn show_check_page(_: address::Check, context: PageContext) -> Page {
    show_home(&context, "").await
}

/// Shows the forms that check a car or a list. `problem` describes the error in the previous input.
pub(super) async fn show_home(context: &PageContext, problem: &'static str) -> Page {
    render_check_forms(context, problem, Ok(None)).await
}

async fn render_check_forms(
    context: &PageContext,
    problem: &'static str,
    dashboard: Result<Option<Dashboard>, ApiError>,
) -> Page {
    let request = &context.request;
    let names = context
        .console
        .names
        .get_or_fetch(&context.gateway, request.language);
    let (names, waiting) = join(names, list_cases_needing_information(context)).await;
    let names = names?;

    let markets = names.iter();
    let (usual, others) = markets.partition(|(code, _)| DEFAULT_MARKETS.contains(&code.as_str()));
    let mut fields = facts::form_fields(&Map::new(), &CarAnswer::default(), &request.locale());
    fields.retain(|field| FIELDS.contains(&field.name));

    let mut response = render_page(&HomePage {
        layout: context.layout(if is_clerk(&context.user) {
            "check"
        } else {
            "home"
        }),
        is_dashboard_unavailable: dashboard.is_err(),
        dashboard: dashboard.unwrap_or_default(),
        usual,
        others,
        fields,
        problem,
        vin: request.field("vin"),
        settings: ListSettings::default(),
        recent: recent_lists::read_from_cookie(context),
        waiting,
        names: &names,
    });
    if !problem.is_empty() {
        *response.status_mut() = StatusCode::BAD_REQUEST;
    }
    Ok(response)
}

/// The newest cases that need information; empty if they cannot be read.
async fn list_cases_needing_information(context: &PageContext) -> Vec<Case> {
    if !context.user.has_scope("clearance.read") || is_exporter_or_agent(&context.user) {
        return Vec::new();
    }
    let query = ListCasesRequest {
        page_size: 5,
        state: CaseState::NeedsInformation.into(),
        ..Default::default()
    };
    context.gateway.call(&query).await.unwrap_or_default().cases
}

/// The empty car list from the gateway.
pub(super) async fn download_template(_: address::ListTemplate, context: PageContext) -> Page {
    let file = context.gateway.get_list_template().await?;
    Ok(download_response(WORKBOOK_TYPE, "tongguan-cars.xlsx", file))
}

/// Codes and names of all markets, sorted by name.
pub(crate) type MarketNameList = Arc<Vec<(String, String)>>;

/// Name of a market, or its code if the name is unknown.
pub(crate) fn market_name_or_code<'a>(names: &'a MarketNameList, code: &'a str) -> &'a str {
    names
        .iter()
        .find(|(market, _)| market == code)
        .map_or(code, |(_, name)| name)
}

/// Cache of the market names in each language.
#[derive(Default)]
pub(crate) struct MarketNameCache(Mutex<HashMap<Language, (Instant, MarketNameList)>>);

impl MarketNameCache {
    /// Returns the codes and names of all markets in a language, sorted by name. Asks the gateway if the cached ones are too
    /// old.
    pub(crate) async fn get_or_fetch(
        &self,
        gateway: &GatewayClient,
        language: Language,
    ) -> Result<MarketNameList, ApiError> {
        let lock_cache = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((cached_at, names)) = lock_cache().get(&language)
            && cached_at.elapsed() < NAME_CACHE_TIME
        {
            return Ok(Arc::clone(names));
        }

        let codes = fetch_market_codes(gateway).await?;
        // Rule packs name their markets in only two languages, but answers do in all. So a dummy car is checked, just for the
        // names.
        let facts = Map::from_iter([(Fact::Category.name().to_owned(), "M1".into())]);
        let car = Listing {
            facts: Some(to_struct(facts)),
            ..Default::default()
        };
        let answer = fetch_short_answer(gateway, &car, &codes, language).await?;

        // A market whose answer timed out comes without a name, so its country's name is used.
        let locale = Locale::new(language);
        let mut names = Vec::new();
        for market in answer.markets {
            let name = match market.name.as_str() {
                name if name.is_empty() || name == market.market => {
                    locale.country_name(&market.market)
                }
                name => name,
            };
            names.push((market.market.clone(), name.to_owned()));
        }
        names.sort_by_cached_key(|(_, name)| locale.sort_key(name));

        let names = Arc::new(names);
        lock_cache().insert(language, (Instant::now(), Arc::clone(&names)));
        Ok(names)
    }
}

/// Codes of all markets with rules. Rules that several markets share do not count as a market.
async fn fetch_market_codes(gateway: &GatewayClient) -> Result<Vec<String>, ApiError> {
    let query = ListMarketsRequest {
        page_size: 200,
        ..Default::default()
    };
    let (packs, _) = gateway.list_across_pages(query, usize::MAX).await?;

    // A market has a tile on the map, or a two-letter code that no other pack uses as a shared layer.
    let is_shared = |code: &String| packs.iter().any(|pack| pack.layers.contains(code));
    let is_market = |code: &String| {
        world_map::find_tile(code).is_some() || (code.len() == 2 && !is_shared(code))
    };

    Ok(packs
        .iter()
        .map(|pack| pack.market.clone())
        .filter(is_market)
        .collect())
}

/// Asks the gateway whether a car may go to each of these markets. Splits many markets into several requests, and merges their
/// answers.
pub(super) async fn fetch_short_answer(
    gateway: &GatewayClient,
    listing: &Listing,
    markets: &[String],
    language: Language,
) -> Result<CarAnswer, ApiError> {
    let requests = markets
        .chunks(MAX_MARKETS_PER_REQUEST)
        .map(|markets| async move {
            let request_body = CheckReadinessRequest {
                listing: Some(listing.clone()),
                markets: markets.to_vec(),
                short: true,
                language: language.code().to_owned(),
                ..Default::default()
            };
            gateway.call(&request_body).await
        });

    let mut answers = try_join_all(requests)
        .await?
        .into_iter()
        .filter_map(|readiness| readiness.answer);
    let mut merged = answers.next().unwrap_or_default();
    let others = answers.flat_map(|answer| answer.markets);
    merged.markets.extend(others);
    Ok(merged)
}

/// True if the text has the format of a VIN.
pub(super) fn is_vin(text: &str) -> bool {
    let is_allowed =
        |character: char| character.is_ascii_alphanumeric() && !"IOQ".contains(character);
    text.len() == 17 && text.chars().all(is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn vin_has_17_letters_and_digits() {
        assert!(is_vin("LSVTGD014N0000001"));
        for invalid in [
            "LSVTGD014N000001",
            "LSVTGD014N000000O",
            "LSVTGD014N00000-1",
            "",
        ] {
            assert!(!is_vin(invalid), "{invalid}");
        }
    }
}
