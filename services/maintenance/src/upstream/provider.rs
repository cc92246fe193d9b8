//! A provider of reports, which an adapter serves: its settings, and a call within its limits.

use std::time::Duration;

use reqwest::Url;
use tokio::time::Instant;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::{Clock, FieldFault};
use uuid::Uuid;

use super::SourceQueryResult;
use super::observe::observe_request;
use super::source::SourceDescription;
use super::source_limits::{AdmissionError, SourceLimits};
use crate::config::SourceConfig;
use crate::domain::outcome::Outcome;
use crate::domain::provider::RecordsRequest;
use crate::peers::Adapter;

/// With " (commercial provider)", a name of this length fits into a certificate in any script.
const MAX_NAME_CHARS: usize = 40;

pub(crate) struct Provider {
    pub(crate) id: String,
    pub(crate) config: SourceConfig,
    pub(crate) limits: SourceLimits,
    pub(crate) adapter: Adapter,
}

impl Provider {
    /// Checks the settings. Connects to nothing yet.
    pub(crate) fn new(id: &str, config: &SourceConfig, clock: Clock) -> Result<Self, Invalid> {
        let mut violations = Violations::default();
        violations.text("name", config.name.trim(), MAX_NAME_CHARS);
        violations.check(
            !config.is_commercial() || config.daily_orders.is_some(),
            "daily_orders",
            || {
                FieldFault::required(
                    "a provider needs a budget, such as daily_orders = 200, or commercial = false if its reports are free",
                )
            },
        );
        violations.check(
            config.token.bytes().all(|byte| byte.is_ascii_graphic()),
            "token",
            || FieldFault::malformed("may have only ASCII letters, digits and punctuation"),
        );

        let limits = SourceLimits::new(config, clock)
            .map_err(|detail| violations.add("hours", FieldFault::malformed(detail)))
            .ok();
        let adapter = prepare_adapter(config)
            .map_err(|detail| violations.add("base_url", FieldFault::malformed(detail)))
            .ok();
        let (limits, adapter) = violations.finish_with(limits.zip(adapter))?;

        Ok(Self {
            id: id.to_owned(),
            config: config.clone(),
            limits,
            adapter,
        })
    }

    pub(crate) fn description(&self) -> SourceDescription<'_> {
        SourceDescription {
            config: &self.config,
            profile_label: "provider/1",
        }
    }

    /// Orders a report, or polls for it. Never fails: every error becomes an outcome.
    ///
    /// `order_key` is awaited only once the call is sure to be sent, so that a closed or broken
    /// source uses up no budget.
    pub(crate) async fn query(
        &self,
        request: &RecordsRequest,
        order_key: impl Future<Output = Result<Uuid, AdmissionError>>,
    ) -> SourceQueryResult {
        let admitted = async {
            let permit = self.limits.admit().await?;
            permit.wait_for_rate_limit().await?;
            Ok::<_, AdmissionError>((permit, order_key.await?))
        };
        let (permit, key) = match admitted.await {
            Ok(admitted) => admitted,
            Err(error) => return SourceQueryResult::from(error),
        };

        let started = Instant::now();
        let reply = observe_request(&self.id, self.adapter.fetch_records(key, request)).await;
        // One unusable report must not close the source to other vehicles.
        if reply.is_err() {
            permit.record_failure();
        }
        permit.record_query_result(reply.is_ok(), started.elapsed());

        let mut result = reply.unwrap_or_else(|failure| {
            SourceQueryResult::without_rows(Outcome::UpstreamDown, &failure.detail, None)
        });
        result.order.key = Some(key);
        result
    }
}

/// Prepares the client of the adapter. An error does not quote the address, which can hold a password.
fn prepare_adapter(config: &SourceConfig) -> Result<Adapter, &'static str> {
    const MALFORMED: &str = "must be the adapter's scheme, host and port, without a path or a login, such as https://adapter.example.cn:8443";

    let url = Url::parse(&config.base_url).map_err(|_| MALFORMED)?;
    let origin = url.origin().ascii_serialization();
    if !matches!(url.scheme(), "http" | "https") || url.as_str() != format!("{origin}/") {
        return Err(MALFORMED);
    }
    let is_local = url
        .host_str()
        .is_some_and(tongguan_vocabulary::is_loopback_host);
    if !config.token.is_empty() && url.scheme() == "http" && !is_local {
        return Err(
            "the token would be sent without encryption; use https, or an adapter on 127.0.0.1",
        );
    }

    let timeout = Duration::from_millis(config.timeout_ms);
    Adapter::new(&origin, &config.token, timeout).ok_or(MALFORMED)
}
