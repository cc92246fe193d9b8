//! The estimated import charges of one car, line by line.

use serde_json::{Map, Value, json};
use tongguan_api::common::v1::{CarAnswer, Fuel, Powertrain, Steering};
use tongguan_api::destinations::v1::{ChargeEstimate, ChargeLine, EstimateChargesRequest, Source};
use tongguan_api::registry::v1::VehicleDetails;
use tongguan_rules::Fact;

use crate::answers::CarAnswerExt as _;
use crate::api::{GatewayClient, to_struct};
use crate::api_date::format_api_date;
use crate::facts::value_to_text;
use crate::inspection_form::VehicleKind;
use crate::locale::Language;

/// Maximum number of markets in one request for estimates.
const MAX_MARKETS: usize = 128;

/// The estimates for the markets that admit a car.
#[derive(Default)]
pub(crate) struct Charges {
    /// Only the estimates that have lines.
    pub(crate) estimates: Vec<ChargeEstimate>,
    /// True if the gateway gave no estimates. The short answer still has their totals.
    pub(crate) is_unavailable: bool,
}

impl Charges {
    /// Requests itemised import charges for each market for which the car's answer states a total. A failed request does not
    /// fail the page.
    pub(crate) async fn fetch(
        gateway: &GatewayClient,
        answer: &CarAnswer,
        facts: Map<String, Value>,
        language: Language,
    ) -> Self {
        let markets: Vec<String> = answer
            .markets
            .iter()
            .filter(|market| market.charges.is_some())
            .map(|market| market.market.clone())
            .take(MAX_MARKETS)
            .collect();
        if markets.is_empty() {
            return Self::default();
        }

        let request_body = EstimateChargesRequest {
            facts: Some(to_struct(facts)),
            markets,
            language: language.code().to_owned(),
            ..Default::default()
        };
        let response = gateway.call(&request_body).await;

        let is_unavailable = response.is_err();
        let mut estimates = response.unwrap_or_default().estimates;
        estimates.retain(|estimate| !estimate.lines.is_empty());
        Self {
            estimates,
            is_unavailable,
        }
    }

    pub(crate) fn has_lines(&self, market: &str) -> bool {
        self.estimates
            .iter()
            .any(|estimate| estimate.market == market)
    }
}

/// True if the total in the car's answer differs from this itemised estimate. That happens when the answer also used stored
/// records of the car.
pub(crate) fn total_differs_from_answer(estimate: &ChargeEstimate, answer: &CarAnswer) -> bool {
    answer
        .find_market(&estimate.market)
        .and_then(|market| market.charges.as_ref())
        .is_some_and(|summary| summary.total != estimate.total)
}

/// Adds the registry's data and the VIN's model year to the facts that the user stated, because the API for charges takes no
/// VIN. The registry's values replace stated ones.
pub(crate) fn merge_registry_facts(
    stated: &Map<String, Value>,
    details: Option<&VehicleDetails>,
    vin_model_years: &[u32],
) -> Map<String, Value> {
    let mut facts = stated.clone();
    for (name, value) in details.map(registry_facts).into_iter().flatten() {
        if !value.is_null() {
            facts.insert(name.to_owned(), value);
        }
    }

    // A VIN's year code repeats every 30 years. The latest candidate counts that is at most one year after the first
    // registration.
    let first_registered = value_to_text(facts.get(Fact::FirstRegistered.name()));
    let model_year = first_registered
        .get(..4)
        .and_then(|year| year.parse::<u32>().ok())
        .and_then(|registered| {
            vin_model_years
                .iter()
                .filter(|year| **year <= registered + 1)
                .max()
        });
    if let Some(year) = model_year {
        facts.entry(Fact::ModelYear.name()).or_insert(json!(year));
    }
    facts
}

/// The facts of the registry on which charges depend; null where it has no value.
fn registry_facts(details: &VehicleDetails) -> [(&'static str, Value); 11] {
    let kind = VehicleKind::from(details);
    let category = (!kind.category.is_empty()).then_some(kind.category);
    let has_drive = !matches!(
        details.powertrain(),
        Powertrain::Unspecified | Powertrain::None
    );
    let fuel = match details.fuel() {
        Fuel::Petrol => Some("petrol"),
        Fuel::Diesel => Some("diesel"),
        _ => None,
    };
    let steering = match details.steering() {
        Steering::Left => Some("LHD"),
        Steering::Right => Some("RHD"),
        Steering::Unspecified => None,
    };
    // The first letter of the Chinese vehicle type (GA 802) tells the goods vehicles apart.
    let body = match details.vehicle_type.chars().next() {
        Some('H') => Some("truck"),
        Some('Q') => Some("tractor_unit"),
        Some('Z') => Some("special_purpose"),
        _ => None,
    };

    [
        (Fact::Category.name(), json!(category)),
        (Fact::Body.name(), json!(body)),
        (Fact::GrossMassKg.name(), json!(details.gross_mass_kg)),
        (
            Fact::Powertrain.name(),
            json!(has_drive.then_some(kind.drive)),
        ),
        (Fact::Fuel.name(), json!(fuel)),
        (Fact::Steering.name(), json!(steering)),
        (Fact::EngineCc.name(), json!(details.engine_cc)),
        (Fact::PowerKw.name(), json!(details.power_kw)),
        (
            Fact::ModelYear.name(),
            json!((details.model_year > 0).then_some(details.model_year)),
        ),
        (
            Fact::Manufactured.name(),
            json!(details.manufactured.as_ref().map(format_api_date)),
        ),
        (
            Fact::FirstRegistered.name(),
            json!(details.first_registered.as_ref().map(format_api_date)),
        ),
    ]
}

/// Helpers with which the templates display a [`ChargeLine`].
pub(crate) trait ChargeLineExt {
    /// The sources of all terms, each once.
    fn distinct_sources(&self) -> Vec<&Source>;
}

impl ChargeLineExt for ChargeLine {
    fn distinct_sources(&self) -> Vec<&Source> {
        let mut sources = Vec::new();
        for source in self.terms.iter().flat_map(|term| &term.sources) {
            if !sources.contains(&source) {
                sources.push(source);
            }
        }
        sources
    }
}
