//! Where `tongguan rates` keeps exchange rates: in a running suite, or in the data folder.

use std::path::PathBuf;

use tongguan_access::Role;
use tongguan_answer::describe_rate_table;
use tongguan_api::destinations::v1 as pb;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_charges::{RateTable, Rates};
use tongguan_destinations::banks::RateFile;
use tongguan_language::Language;
use tongguan_rpc::Channel;
use tonic::Status;
use tonic_types::StatusExt as _;

use super::files::{read_saved_rates, save_rate_file};
use super::{JumpArgs, SuiteArgs};
use crate::Settings;
use crate::cli::{CommandError, join_texts, open_channel, server_url};
use crate::client::with_bearer;

pub(super) enum RateStore {
    Folder(PathBuf),
    Suite {
        server: String,
        token: String,
        client: Box<DestinationRulesClient<Channel>>,
    },
}

impl RateStore {
    /// The running suite if any option speaks of one, otherwise the data folder.
    pub(super) fn open(suite: &SuiteArgs, settings: &Settings) -> Result<Self, CommandError> {
        if !suite.bearer.is_given() {
            return match suite.server {
                Some(_) => Err(CommandError::Input(
                    "--server needs --tenant or --token".to_owned(),
                )),
                None => Ok(Self::Folder(settings.rates_folder())),
            };
        }

        let server = server_url(suite.server.clone(), settings);
        Ok(Self::Suite {
            token: suite
                .bearer
                .given_or_new_token(settings, Role::RuleEditor)?,
            client: Box::new(DestinationRulesClient::new(open_channel(
                &server, settings,
            )?)),
            server,
        })
    }

    pub(super) async fn list(
        &mut self,
        language: Language,
    ) -> Result<pb::ListExchangeRatesResponse, CommandError> {
        match self {
            Self::Folder(folder) => {
                let rates = read_saved_rates(folder, language);
                Ok(pb::ListExchangeRatesResponse {
                    tables: rates.tables.iter().map(describe_rate_table).collect(),
                    reference: rates.reference.map(describe_rate_table),
                })
            }
            Self::Suite {
                server,
                token,
                client,
            } => client
                .list_exchange_rates(with_bearer(token, pb::ListExchangeRatesRequest {}))
                .await
                .map(tonic::Response::into_inner)
                .map_err(CommandError::call_error_mapper(server, "destinations")),
        }
    }

    pub(super) async fn save(
        &mut self,
        file: RateFile,
        jumps: JumpArgs,
        language: Language,
    ) -> Result<pb::ExchangeRateTable, CommandError> {
        match self {
            Self::Folder(folder) => {
                save_rate_file(folder, &file).map_err(CommandError::file_error_mapper(folder))?;
                Ok(describe_rate_table(&file.table))
            }
            Self::Suite {
                server,
                token,
                client,
            } => {
                let request = pb::LoadExchangeRatesRequest {
                    request_id: String::new(),
                    file: file.bytes.into(),
                    accept_jumps: jumps.accept_jumps,
                };
                client
                    .load_exchange_rates(with_bearer(token, request))
                    .await
                    .map(tonic::Response::into_inner)
                    .map_err(|status| to_load_error(status, server, &file.origin, language))
            }
        }
    }
}

/// Names the file if the suite refuses its content, and otherwise the suite.
fn to_load_error(status: Status, server: &str, origin: &str, language: Language) -> CommandError {
    if let Some(info) = status.get_details_error_info()
        && let Some(jumps) = info.metadata.get("jumps")
    {
        let reason = tongguan_language::text!(language, "cli-rates-jump", jumps = jumps.as_str());
        return CommandError::Input(format!("{origin}: {reason}"));
    }

    let Some(details) = status.get_details_bad_request() else {
        return CommandError::call_error_mapper(server, "destinations")(status);
    };

    let reasons = details
        .field_violations
        .iter()
        .map(|violation| &violation.description);
    CommandError::Input(format!("{origin}: {}", join_texts(reasons, "; ")))
}

/// The listed tables, with the reference rates of this program.
pub(super) fn parse_rates(listed: &pb::ListExchangeRatesResponse) -> Rates {
    Rates::with_reference(listed.tables.iter().filter_map(parse_rate_table).collect())
}

fn parse_rate_table(table: &pb::ExchangeRateTable) -> Option<RateTable> {
    let prices = table
        .prices
        .iter()
        .map(|price| Some((price.currency.parse().ok()?, price.value.parse().ok()?)))
        .collect::<Option<_>>()?;

    Some(RateTable {
        source: table.source.clone(),
        day: tongguan_vocabulary::parse_day(&table.day)?,
        base: table.base.parse().ok()?,
        prices,
    })
}
