//! Names status lists with URIs, as the Token Status List requires.
//!
//! Certificates contain the name of their list, and verifiers compare it. So a list never changes its name once it has a
//! certificate: another address in the configuration applies from the next list on.

use std::collections::BTreeMap;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use tongguan_certificate::Digest;

use crate::certificates::error::IssuerError;
use crate::certificates::store::log::LogStore;
use crate::config::Config;
use crate::error::Error;

/// A name has at most 96 bytes. This leaves room for `/status/` and a number of six digits.
const MAX_PREFIX_BYTES: usize = 82;
/// Where the gateway serves the lists.
const PUBLISHED_PATH: &str = "/.well-known/tongguan";
const ESCAPED_IN_URN: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_');

/// Maps the numbers of status lists to their URIs. The prefix of the URI can change from one list to the next.
pub(super) struct StatusListNames {
    /// The prefix of the lists that version 0.1.0 began.
    issuer: String,
    /// Each later prefix by the number of its first list.
    prefixes: BTreeMap<i64, String>,
}

impl StatusListNames {
    /// Reads the stored prefixes, and stores the configured one for the lists that have no certificate yet.
    pub(super) async fn open(
        config: &Config,
        store: &LogStore,
        is_first_start: bool,
    ) -> Result<Self, Error> {
        let configured = configured_prefix(config)?;
        let mut prefixes = store.list_status_list_prefixes().await?;

        // The number of the first status list that has no certificate yet, and so can still get another name.
        let first_unused = match store.last_status_index().await? {
            Some(index) => i64::from(index / config.status_list_capacity()) + 1,
            None if is_first_start || prefixes.contains_key(&0) => 0,
            // A replica of version 0.1.0 may still run, and begin the first list under its own name.
            None => 1,
        };
        let current = prefixes.range(..=first_unused).next_back();
        if current.is_none_or(|(_, prefix)| *prefix != configured) {
            store
                .set_status_list_prefix(first_unused, &configured)
                .await?;
            prefixes.insert(first_unused, configured);
        }

        Ok(Self {
            issuer: config.issuer.clone(),
            prefixes,
        })
    }

    pub(super) fn name_of_list(&self, number: u32) -> String {
        let stored = self.prefixes.range(..=i64::from(number)).next_back();
        let prefix = stored.map_or(&self.issuer, |(_, prefix)| prefix);
        format!("{prefix}/status/{number}")
    }

    /// Returns the number of the list with this name. `status/N` and `ISSUER/status/N` name a list too.
    pub(super) fn number_of_list(&self, name: &str) -> Option<u32> {
        let (prefix, number) = name.rsplit_once("status/")?;
        let number = number.parse().ok()?;

        let is_short_name =
            prefix.is_empty() || prefix.strip_suffix('/') == Some(self.issuer.as_str());
        (is_short_name || name == self.name_of_list(number)).then_some(number)
    }
}

/// The address of the lists, or a URN if the installation has no public address.
fn configured_prefix(config: &Config) -> Result<String, Error> {
    let address = config.status_list_address.trim().trim_end_matches('/');
    if address.is_empty() {
        return Ok(issuer_urn(&config.issuer));
    }

    let prefix = format!("{address}{PUBLISHED_PATH}");
    let is_web_address = address.starts_with("https://") || address.starts_with("http://");
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~:/[]".contains(&byte);
    if !is_web_address || !address.bytes().all(is_plain) || prefix.len() > MAX_PREFIX_BYTES {
        return Err(IssuerError::StatusListAddress {
            address: address.to_owned(),
            max_bytes: MAX_PREFIX_BYTES - PUBLISHED_PATH.len(),
        }
        .into());
    }
    Ok(prefix)
}

/// The URN under which an issuer without a public address names its status lists. A name that is too long is replaced by its
/// digest.
fn issuer_urn(issuer: &str) -> String {
    let urn = format!(
        "urn:tongguan:{}",
        utf8_percent_encode(issuer, ESCAPED_IN_URN)
    );
    if urn.len() <= MAX_PREFIX_BYTES {
        urn
    } else {
        format!("urn:tongguan:{}", Digest::of(issuer.as_bytes()))
    }
}
