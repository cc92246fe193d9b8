//! Asks a running suite for each line of the charges of a VIN.

use pbjson_types::Struct;
use tongguan_answer::{MarketAnswer, VinFacts};
use tongguan_api::common::v1::CostSheet;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::destinations::v1::{ChargeEstimate, EstimateChargesRequest};
use tongguan_api::registry::v1::GetVehicleRequest;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::Channel;
use tongguan_rules::{Fact, Facts};
use tongguan_vocabulary::{Clock, Vin, evidence};

use super::CheckArgs;
use super::charges::markets_with_charges;
use crate::cli::{CommandError, output};
use crate::texts::text;

impl CheckArgs {
    /// Fetches each line of the charges whose totals the answer shows. The answer is usable without these details, so a failed
    /// call prints a notice and returns no estimates.
    pub(super) async fn fetch_charge_estimates(
        &self,
        channel: &Channel,
        vin: &Vin,
        stated_facts: &Facts,
        costs: Option<&CostSheet>,
        answers: &[MarketAnswer],
    ) -> Result<Vec<ChargeEstimate>, CommandError> {
        let language = self.language_args.language();
        let markets: Vec<String> = markets_with_charges(answers)
            .map(|market| market.market.clone())
            .collect();
        if markets.is_empty() {
            return Ok(Vec::new());
        }

        let facts = self
            .add_registered_facts(channel, vin, stated_facts)
            .await?;
        let request = self.authorised_request(EstimateChargesRequest {
            facts: serde_json::from_value::<Struct>(facts.to_json()).ok(),
            markets,
            language: language.code().to_owned(),
            costs: costs.cloned(),
            ..EstimateChargesRequest::default()
        })?;
        let response = DestinationRulesClient::new(channel.clone())
            .estimate_charges(request)
            .await;

        // Lines that add up to another total than that of the answer would mislead.
        let totals_match_answer = |estimates: &[ChargeEstimate]| {
            let totals =
                markets_with_charges(answers).map(|market| market.charges.as_ref()?.total.as_ref());
            totals.eq(estimates.iter().map(|estimate| estimate.total.as_ref()))
        };
        let reason = match response.map(|response| response.into_inner().estimates) {
            Ok(estimates) if totals_match_answer(&estimates) => return Ok(estimates),
            Ok(_) => text!(language, "cli-charges-other-facts").to_owned(),
            Err(status) => status.message().to_owned(),
        };
        output::print_notice(&text!(language, "cli-charges-no-details", reason = reason));
        Ok(Vec::new())
    }

    /// The facts as the suite judges them: the registry's replace the stated ones, and the VIN gives the model year.
    async fn add_registered_facts(
        &self,
        channel: &Channel,
        vin: &Vin,
        stated_facts: &Facts,
    ) -> Result<Facts, CommandError> {
        let request = self.authorised_request(GetVehicleRequest {
            vin: vin.to_string(),
            ..GetVehicleRequest::default()
        })?;
        let response = VehicleRegistryClient::new(channel.clone())
            .get_vehicle(request)
            .await;

        // If the car is not registered, or the call fails, the stated facts are used alone.
        let mut facts = stated_facts.clone();
        if let Ok(response) = response {
            let vehicle = tongguan_cars::evidence::convert_vehicle(response.into_inner());
            for (name, value) in evidence::vehicle_facts(*vin, &vehicle) {
                let _unusable = facts.read_fact(&name, &value);
            }
        }

        let today = Clock::system().today_in_china();
        if let Some(year) = VinFacts::from_vin(Some(vin), &facts, today).vin_model_year
            && !facts.is_known(Fact::ModelYear)
        {
            let _out_of_range = facts.set_int(Fact::ModelYear, year.into());
        }
        Ok(facts)
    }
}
