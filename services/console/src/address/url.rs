//! The target of a link or redirect within the console.

use std::fmt;

use crate::address::{self, Address, cars_query};
use crate::front::is_console_path;
use crate::url_encoding::encode_query;

/// A path of the console with its query. It is made from an [`Address`], or from a browser's text by [`safe_redirect_target`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Url(String);

impl Url {
    /// Adds the fields that are not empty to the query.
    pub(crate) fn with_query(self, fields: &[(&str, &str)]) -> Self {
        self.with_encoded_query(&encode_query(fields))
    }

    /// Selects the cars with these case ids.
    pub(crate) fn with_cars(self, ids: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        self.with_encoded_query(&cars_query(ids))
    }

    /// Points at the element with this id. No query can follow.
    pub(crate) fn with_fragment(self, id: &str) -> Self {
        Self(format!("{self}#{id}"))
    }

    /// Adds fields that are encoded already, such as `case=1&case=2`.
    pub(crate) fn with_encoded_query(mut self, query: &str) -> Self {
        if !query.is_empty() {
            self.0.push(if self.0.contains('?') { '&' } else { '?' });
            self.0.push_str(query);
        }
        self
    }
}

impl<A: Address> From<A> for Url {
    fn from(address: A) -> Self {
        Self(address.to_string())
    }
}

impl fmt::Display for Url {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Returns `path` if it is a page of this console, or else the start page. This prevents redirects to other sites.
pub(crate) fn safe_redirect_target(path: &str) -> Url {
    let has_only_safe_characters = !path.contains(['\\', '\r', '\n', '\t']) && path.is_ascii();
    let is_console_page = is_console_path(path.split('?').next().unwrap_or_default());
    if has_only_safe_characters && is_console_page {
        Url(path.to_owned())
    } else {
        address::Home.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirect_leads_only_to_pages_of_the_console() {
        for fine in ["/", "/console", "/console/cases?state=READY"] {
            assert_eq!(safe_redirect_target(fine).to_string(), fine);
        }
        for foreign in [
            "",
            "//evil.example",
            "/\\evil.example",
            "https://evil.example/console",
            "/consoles",
            "/console/\r\nset-cookie: a=b",
        ] {
            assert_eq!(
                safe_redirect_target(foreign).to_string(),
                "/console",
                "{foreign}"
            );
        }
    }

    #[test]
    fn parameters_cannot_leave_their_place_in_an_address() {
        let url = address::ListedCar("../j?x", 7)
            .with_query(&[("text", "a&b"), ("page", "")])
            .with_query(&[("done", "scan")]);

        assert_eq!(
            url.to_string(),
            "/console/lists/..%2Fj%3Fx/cars/7?text=a%26b&done=scan"
        );
    }
}
