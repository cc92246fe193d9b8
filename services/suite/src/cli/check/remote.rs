//! Checks a VIN at a running suite, with the data of its services and the packs in force there.

use std::fmt::Write as _;
use std::path::PathBuf;
use std::time::Duration;

use pbjson_types::Struct;
use tongguan_answer::Estimates;
use tongguan_api::destinations::v1 as rules;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::gateway::v1 as pb;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_rpc::Channel;
use tongguan_rules::{Fact, Facts};
use tongguan_vocabulary::{CN_EXPORT, Vin};
use tonic::{Code, Request, Status};
use tonic_types::StatusExt;

use super::facts_file::read_lenient_json_file;
use super::{CheckArgs, charges, succeed_if};
use crate::Settings;
use crate::cli::{CommandError, output};
use crate::client::is_refusal;

/// Markets per request; the gateway takes 64.
const MAX_MARKETS_PER_REQUEST: usize = 48;
/// A comparison of all markets takes long, because it looks years ahead for each.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The verdicts of many markets exceed the default limit of a gRPC client.
const MAX_RESPONSE_BYTES: usize = 64 * 1024 * 1024;

/// The output of `--json`.
#[derive(serde::Serialize)]
struct ReadinessWithCharges<'a> {
    #[serde(flatten)]
    readiness: &'a pb::Readiness,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    charges: &'a [rules::ChargeEstimate],
}

impl CheckArgs {
    /// Asks the suite, prints its answer, and names the services that did not respond.
    pub(super) async fn check_vin(
        &self,
        server: &str,
        settings: &Settings,
        vin: &Vin,
    ) -> Result<(), CommandError> {
        if self.charge_args.has_rate_files() {
            return Err(CommandError::Input(
                "a running suite uses its own exchange rates: load the file with `tongguan rates load`, or use --rate".to_owned(),
            ));
        }

        let costs = self
            .cost_args
            .read_for_request(self.language_args.language())?;

        let channel = crate::cli::open_channel(server, settings)?;
        let markets = if self.wants_all_markets() {
            self.fetch_markets(server, channel.clone()).await?
        } else {
            self.named_markets()
        };
        let listing = pb::Listing {
            vin: vin.to_string(),
            facts: self.read_extra_facts()?,
            ..pb::Listing::default()
        };

        let mut market_chunks: Vec<&[String]> = markets.chunks(MAX_MARKETS_PER_REQUEST).collect();
        if market_chunks.is_empty() {
            // Without markets, the suite checks only China's rules.
            market_chunks.push(&[]);
        }

        let mut client = ExportReadinessClient::new(channel.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let mut readiness: Option<pb::Readiness> = None;
        for market_chunk in market_chunks {
            let request = self.authorised_request(pb::CheckReadinessRequest {
                listing: Some(listing.clone()),
                markets: market_chunk.to_vec(),
                wait: Some(TIMEOUT.into()),
                all_rules: false,
                language: self.language_args.language().code().to_owned(),
                short: false,
                costs: costs.clone(),
            })?;
            let response = client
                .check_readiness(request)
                .await
                .map_err(|status| command_error_from_status(server, &status))?
                .into_inner();

            match &mut readiness {
                Some(readiness) => merge_readiness(readiness, response),
                None => readiness = Some(response),
            }
        }

        let Some(mut readiness) = readiness else {
            return Ok(());
        };
        let mut estimates = Estimates::default();
        if let Some(answer) = &mut readiness.answer {
            self.sort_markets(answer);

            let facts = self.parse_extra_facts(listing.facts);
            if self.why || self.json {
                estimates.main = self
                    .fetch_charge_estimates(&channel, vin, &facts, costs.as_ref(), &answer.markets)
                    .await?;
            }
            if self.why {
                let private_facts = charges::with_private_importer(&facts);
                estimates.private = self
                    .fetch_charge_estimates(
                        &channel,
                        vin,
                        &private_facts,
                        costs.as_ref(),
                        &answer.private_buyer,
                    )
                    .await?;
            }
        }

        self.print_readiness(&readiness, &estimates)
    }

    /// All destinations with a pack in force at the suite.
    async fn fetch_markets(
        &self,
        server: &str,
        channel: Channel,
    ) -> Result<Vec<String>, CommandError> {
        let mut client = DestinationRulesClient::new(channel);
        let mut markets = Vec::new();
        let mut page_token = String::new();

        loop {
            let request = self.authorised_request(rules::ListMarketsRequest {
                page_size: 200,
                page_token,
                skip_words: true,
                ..Default::default()
            })?;
            let page = client
                .list_markets(request)
                .await
                .map_err(|status| command_error_from_status(server, &status))?
                .into_inner();

            let destinations = page
                .markets
                .into_iter()
                .filter(|pack| !pack.layer && pack.market != CN_EXPORT);
            markets.extend(destinations.map(|pack| pack.market));

            page_token = page.next_page_token;
            if page_token.is_empty() {
                return Ok(markets);
            }
        }
    }

    /// Reads the file of `--facts`, and adds the rates of `--rate`.
    fn read_extra_facts(&self) -> Result<Option<Struct>, CommandError> {
        let read_file = |path: &PathBuf| {
            serde_json::from_value::<Struct>(read_lenient_json_file(
                path,
                self.language_args.language(),
            )?)
            .map_err(CommandError::file_error_mapper(path))
        };
        let mut facts = self.facts.as_ref().map(read_file).transpose()?;

        let rates = self.charge_args.stated_rates();
        if !rates.is_empty() {
            let name = Fact::ExchangeRates.name().to_owned();
            facts
                .get_or_insert_default()
                .fields
                .insert(name, rates.into());
        }
        Ok(facts)
    }

    /// Converts the user's extra facts for local use, reading everyday words as the suite does. Errors are ignored, because the
    /// suite has already accepted these facts.
    fn parse_extra_facts(&self, facts: Option<Struct>) -> Facts {
        let mut stated = tongguan_rpc::wire::value_to_json(facts.unwrap_or_default().into());
        if let Some(stated) = stated.as_object_mut() {
            tongguan_lists::read_facts(stated, self.language_args.language());
        }
        Facts::from_json(&stated).unwrap_or_default()
    }

    /// Wraps a message in a request with the user's bearer token and a timeout.
    pub(super) fn authorised_request<M>(&self, message: M) -> Result<Request<M>, CommandError> {
        let token = self.token.as_deref().ok_or_else(|| {
            CommandError::Input(
"checking a VIN needs an access token: set --token or TONGGUAN_TOKEN; `tongguan token` creates one"
.to_owned(),
)
        })?;
        let bearer = format!("Bearer {}", token.trim())
            .parse()
            .map_err(|_| CommandError::Input("the token contains invalid characters".to_owned()))?;

        let mut request = Request::new(message);
        request.metadata_mut().insert("authorization", bearer);
        request.set_timeout(TIMEOUT + Duration::from_secs(5));
        Ok(request)
    }

    /// Prints the suite's answer as JSON or text. Fails if a service behind the suite did not respond, or if the car is
    /// refused.
    fn print_readiness(
        &self,
        readiness: &pb::Readiness,
        estimates: &Estimates,
    ) -> Result<(), CommandError> {
        if self.json {
            output::print_json(&ReadinessWithCharges {
                readiness,
                charges: &estimates.main,
            });
        } else {
            if let Some(answer) = &readiness.answer {
                output::print(&self.format_answer("", answer, || estimates.clone()));
            }

            if self.why {
                for assumption in &readiness.assumptions {
                    output::print_line(&format!("assumed: {assumption}"));
                }
            }
            for source in &readiness.sources {
                if !source.detail.is_empty() {
                    output::print_line(&format!("{}: {}", source.source, source.detail));
                }
            }
        }

        if !readiness.unreachable.is_empty() {
            return Err(CommandError::Unreachable(format!(
                "no answer from {}: the result is incomplete, and missing answers never count as passed",
                readiness.unreachable.join(", ")
            )));
        }

        let verdicts = readiness.markets.iter().flat_map(|market| &market.verdict);
        let is_prohibited = verdicts
            .chain(&readiness.china)
            .any(|verdict| verdict.outcome() == rules::Outcome::Prohibited);
        let is_refused = readiness
            .answer
            .as_ref()
            .is_some_and(tongguan_answer::is_refused);
        succeed_if(!is_prohibited && !is_refused)
    }
}

/// Merges the response to a further request about the same car, for other markets, into `readiness`.
fn merge_readiness(readiness: &mut pb::Readiness, mut further_response: pb::Readiness) {
    readiness.markets.extend(further_response.markets);
    if let (Some(answer), Some(further)) = (&mut readiness.answer, further_response.answer) {
        answer.markets.extend(further.markets);
        answer.private_buyer.extend(further.private_buyer);
    }

    further_response
        .unreachable
        .retain(|name| !readiness.unreachable.contains(name));
    readiness.unreachable.extend(further_response.unreachable);
}

/// Converts a status to an error that names all invalid fields. Only a missing response counts as an outage.
fn command_error_from_status(server: &str, status: &Status) -> CommandError {
    let details = status.get_error_details();
    let mut message = format!("{server}: {}", status.message());

    if let Some(bad_request) = details.bad_request() {
        for violation in &bad_request.field_violations {
            let _infallible = write!(
                message,
                "\n  {}: {}",
                violation.field, violation.description
            );
        }
    }
    if let Some(info) = details.error_info()
        && let Some(similar_codes) = info.metadata.get("nearest")
        && !similar_codes.is_empty()
    {
        let _infallible = write!(message, "; similar codes: {similar_codes}");
    }

    if status.code() == Code::Unauthenticated || is_refusal(status.code()) {
        CommandError::Input(message)
    } else {
        CommandError::Unreachable(message)
    }
}

#[cfg(test)]
mod tests {
    use tonic_types::ErrorDetails;

    use super::*;

    #[test]
    fn error_names_similar_codes_only_if_there_are_any() {
        for (similar_codes, expected) in [
            ("", "http://suite: no market"),
            ("KZ,KG", "http://suite: no market; similar codes: KZ,KG"),
        ] {
            let metadata = [("nearest".to_owned(), similar_codes.to_owned())];
            let mut details = ErrorDetails::new();
            details.set_error_info("MARKET_UNKNOWN", "tongguan", metadata);
            let status = Status::with_error_details(Code::NotFound, "no market", details);

            let error = command_error_from_status("http://suite", &status);

            assert!(
                matches!(&error, CommandError::Input(message) if message == expected),
                "{error:?}"
            );
        }
    }
}
