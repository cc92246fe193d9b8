//! Configuration of destination rules.

use reqwest::Url;
use serde::{Deserialize, Serialize};
use tongguan_vocabulary::Tenant;

use crate::banks::BANK_ADDRESSES;

/// Settings of destination rules; the defaults work.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Tenants whose rule editors can publish packs. Packs apply to all tenants. A sandbox can never publish.
    pub editors: Vec<Tenant>,
    /// Maximum size of a request in bytes; a batch of 1,000 vehicles fits.
    pub max_message_bytes: usize,
    /// Notice period in hours from the second signature under a pack to its effect, except in emergencies.
    pub notice_hours: u32,
    /// Interval for loading packs that other processes published, in seconds.
    pub refresh_seconds: u32,
    /// Number of batches in one matrix stream that are evaluated in parallel.
    pub matrix_parallel: usize,
    /// Maximum number of recorded questions in a simulation, besides open cases.
    pub simulation_sample: u32,
    /// False leaves the import charges out of short answers and jobs. `EstimateCharges` still gives them.
    pub charges_in_answers: bool,
    /// Where exchange rates are fetched once a day. Empty fetches nothing.
    pub update_rates_from: Vec<RateSource>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            editors: "commerce".parse().into_iter().collect(),
            max_message_bytes: 4 * 1024 * 1024,
            notice_hours: 48,
            refresh_seconds: 5,
            matrix_parallel: 4,
            simulation_sample: 1_000,
            charges_in_answers: true,
            update_rates_from: Vec::new(),
        }
    }
}

/// The word `banks` for the central banks' own addresses, or the address of one bank's daily file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct RateSource(String);

impl RateSource {
    pub(crate) fn addresses(&self) -> Vec<Url> {
        let texts = match self.0.as_str() {
            "banks" => BANK_ADDRESSES.to_vec(),
            address => vec![address],
        };
        texts
            .into_iter()
            .filter_map(|text| Url::parse(text).ok())
            .filter(|url| matches!(url.scheme(), "http" | "https"))
            .collect()
    }
}

impl TryFrom<String> for RateSource {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let source = Self(text);
        if source.addresses().is_empty() {
            return Err(
                "expected the word banks, or the http or https address of a bank's daily file",
            );
        }
        Ok(source)
    }
}
