//! The alerts for customs abroad, and what they mean for a verdict.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::Country;

use crate::certificates::service::abroad::CertificateAlert;

/// Decodes the country where a certificate is presented; `None` if the request names none.
pub(crate) fn decode_country(text: &str) -> Result<Option<Country>, Invalid> {
    let mut violations = Violations::default();
    let country = violations.optional_parse("country", text);
    violations.finish()?;
    Ok(country)
}

/// The verdict on a certificate, with the codes of its findings. The reason for the verdict comes first.
pub(super) struct VerificationOutcome {
    pub(super) verdict: pb::Verdict,
    pub(super) findings: Vec<String>,
}

impl VerificationOutcome {
    /// Adds a finding for each alert. An alert that changes the verdict becomes the first finding.
    pub(super) fn with_alerts(mut self, alerts: &[CertificateAlert]) -> Self {
        for &alert in alerts {
            let finding = finding_code(alert).to_owned();
            match verdict_after_alert(alert, self.verdict) {
                Some(verdict) => {
                    self.verdict = verdict;
                    self.findings.insert(0, finding);
                }
                None => self.findings.push(finding),
            }
        }
        self
    }
}

pub(super) fn encode_alerts(alerts: &[CertificateAlert]) -> Vec<i32> {
    alerts
        .iter()
        .map(|&alert| pb::BorderAlert::from(alert).into())
        .collect()
}

/// Returns the verdict that an alert forces; `None` if the verdict stays. Only verdicts that released clients know are used, so
/// that they stop a stolen car too.
fn verdict_after_alert(alert: CertificateAlert, verdict: pb::Verdict) -> Option<pb::Verdict> {
    match alert {
        CertificateAlert::ReportedStolen => Some(pb::Verdict::Revoked),
        CertificateAlert::TheftNotChecked if verdict == pb::Verdict::Exported => {
            Some(pb::Verdict::CouldNotCheck)
        }
        CertificateAlert::TheftNotChecked
        | CertificateAlert::OtherDestination
        | CertificateAlert::OpenDifference
        | CertificateAlert::MissesLastDay => None,
    }
}

fn finding_code(alert: CertificateAlert) -> &'static str {
    match alert {
        CertificateAlert::ReportedStolen => "reported_stolen",
        CertificateAlert::TheftNotChecked => "theft_not_checked",
        CertificateAlert::OtherDestination => "other_destination",
        CertificateAlert::OpenDifference => "open_difference",
        CertificateAlert::MissesLastDay => "misses_last_day",
    }
}

impl From<CertificateAlert> for pb::BorderAlert {
    fn from(alert: CertificateAlert) -> Self {
        match alert {
            CertificateAlert::ReportedStolen => Self::ReportedStolen,
            CertificateAlert::TheftNotChecked => Self::TheftNotChecked,
            CertificateAlert::OtherDestination => Self::OtherDestination,
            CertificateAlert::OpenDifference => Self::OpenDifference,
            CertificateAlert::MissesLastDay => Self::MissesLastDay,
        }
    }
}
