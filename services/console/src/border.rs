//! Certificates at the border: how the pages show the gateway's answers.

use serde::Deserialize;
use tongguan_api::clearance::v1::{
    CertificateCheck, Comparison, Verdict, Verification, comparison,
};
use tongguan_border::Signal;
use tongguan_border::headline::read_headline;
use tongguan_language::headline::Headline;

/// How the pages show a signal.
pub(crate) trait SignalExt {
    /// Style class for the colour.
    fn class(self) -> &'static str;

    fn symbol(self) -> &'static str;
}

impl SignalExt for Signal {
    fn class(self) -> &'static str {
        match self {
            Self::Release => "yes",
            Self::CheckFirst => "need",
            Self::Stop => "no",
        }
    }

    fn symbol(self) -> &'static str {
        match self {
            Self::Release => "✓",
            Self::CheckFirst => "!",
            Self::Stop => "✕",
        }
    }
}

/// What pages show of a signed record. The record is no message of the API, and a newer issuer may have added fields.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct SignedCertificateRecord {
    pub(crate) vehicle: CertifiedVehicle,
    pub(crate) destination: String,
    pub(crate) exporter: String,
    pub(crate) expires_at: String,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct CertifiedVehicle {
    pub(crate) vin: String,
    pub(crate) make: String,
    pub(crate) model: String,
    pub(crate) colour: String,
    pub(crate) engine_tail: String,
    pub(crate) battery_tail: String,
    /// SHA-256 of the car's photograph.
    pub(crate) photograph: String,
}

/// Helpers with which the templates display a [`CertificateCheck`].
pub(crate) trait CertificateCheckExt {
    /// True if the officer may call this API method now.
    fn allows_call(&self, rpc: &str) -> bool;

    /// True if the decision about the car leads to this API method.
    fn recommends_call(&self, rpc: &str) -> bool;
}

impl CertificateCheckExt for CertificateCheck {
    fn allows_call(&self, rpc: &str) -> bool {
        self.next.iter().any(|next| next == rpc)
    }

    fn recommends_call(&self, rpc: &str) -> bool {
        self.next_call == rpc && self.allows_call(rpc)
    }
}

/// Helpers with which the templates display a [`Comparison`] between certificate and car.
pub(crate) trait ComparisonExt {
    /// The style class and the symbol of its result.
    fn result_mark(&self) -> (&'static str, &'static str);

    fn agrees(&self) -> bool;
}

impl ComparisonExt for Comparison {
    fn result_mark(&self) -> (&'static str, &'static str) {
        match self.result() {
            comparison::Result::PersonCompares => ("need", "?"),
            comparison::Result::Agrees => ("yes", "✓"),
            _ => ("no", "≠"),
        }
    }

    fn agrees(&self) -> bool {
        self.result() == comparison::Result::Agrees
    }
}

/// Helpers with which the templates display a [`Verification`].
pub(crate) trait VerificationExt {
    fn parse_record(&self) -> SignedCertificateRecord;

    /// `None` unless the certificate is genuine.
    fn to_headline(&self) -> Option<Headline>;
}

impl VerificationExt for Verification {
    fn parse_record(&self) -> SignedCertificateRecord {
        serde_json::from_str(&self.record_json).unwrap_or_default()
    }

    fn to_headline(&self) -> Option<Headline> {
        let is_genuine = !self.record_json.is_empty()
            && !matches!(self.verdict(), Verdict::NotLogged | Verdict::UnknownIssuer);
        let is_revoked = self.findings.iter().any(|code| code == "revoked");
        is_genuine
            .then(|| read_headline(self.headline.as_ref(), self.simulated).revoked_if(is_revoked))
    }
}
