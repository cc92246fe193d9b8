//! Tries the login at a source, without asking about a vehicle.

use tongguan_vocabulary::ClockAndIds;

use super::http::SourceRequestError;
use super::provider::Provider;
use super::{SourceClient, Transport, build_client, into_query_result, provinces};
use crate::config::SourceConfig;

/// The result of trying the login at a source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Login {
    /// The source accepted the configured credentials.
    Accepted,
    /// Only a query would show whether the credentials are right; the text says why.
    NotTried(&'static str),
    /// The login failed; the text says why.
    Failed(String),
}

/// Asks a province's source for a token, as a query does first, or has a provider's adapter log in.
pub async fn try_login(id: &str, config: &SourceConfig, clock_and_ids: ClockAndIds) -> Login {
    if config.is_provider() {
        return match Provider::new(id, config, clock_and_ids.clock) {
            Ok(provider) => match provider.adapter.describe().await {
                Ok(_) => Login::Accepted,
                Err(failure) => Login::Failed(failure.to_string()),
            },
            Err(invalid) => Login::Failed(format!(
                "wrong settings:{}",
                tongguan_rpc::list_violations(&invalid.0)
            )),
        };
    }

    let Some(province) = provinces::find(id) else {
        return Login::Failed("no province has this id".to_owned());
    };
    let transport = match build_client() {
        Ok(client) => Transport::Http(client),
        Err(error) => return Login::Failed(error.to_string()),
    };
    let upstream = match SourceClient::new(province, config.clone(), transport, clock_and_ids) {
        Ok(upstream) => upstream,
        Err(error) => return Login::Failed(error.to_string()),
    };

    match upstream.request_token().await {
        Ok(_) => Login::Accepted,
        Err(SourceRequestError::NotAdmitted(_)) => {
            Login::NotTried("its configured hours or limits allow no request now")
        }
        Err(error) => Login::Failed(into_query_result(Err(error)).detail),
    }
}

impl SourceClient {
    async fn request_token(&self) -> Result<String, SourceRequestError> {
        let permit = self
            .policy
            .admit()
            .await
            .map_err(SourceRequestError::NotAdmitted)?;
        self.get_or_renew_token(&permit).await
    }
}
