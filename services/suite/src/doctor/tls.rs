//! Checks whether the TLS certificates that a process presents or trusts are still valid.

use std::time::SystemTime;

use time::OffsetDateTime;
use tongguan_language::Language;
use tongguan_runtime::certificates::read_certificates;
use tongguan_vocabulary::Clock;

use super::Finding;
use crate::Settings;
use crate::texts::text;

/// Reports certificates that have ended or end soon, and unreadable ones of peers. The check of a port reports the port's own.
pub(super) fn check_certificate_expiry(
    settings: &Settings,
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let now = SystemTime::from(clock.now());
    let mut findings = Vec::new();

    for certificate in read_certificates(settings) {
        let setting = certificate.setting;
        let file = certificate.file.display();

        match certificate.validity {
            Ok(validity) if validity.is_renewal_due(now) => {
                let until = OffsetDateTime::from(validity.until);
                findings.push(if validity.until < now {
                    Finding::problem(
                        setting,
                        text!(
                            language,
                            "cli-doctor-expired",
                            file = file.to_string(),
                            until = until.to_string()
                        ),
                    )
                } else {
                    Finding::notice(
                        setting,
                        text!(
                            language,
                            "cli-doctor-expires",
                            file = file.to_string(),
                            until = until.to_string()
                        ),
                    )
                });
            }
            Err(error) if setting.starts_with("peers") => {
                findings.push(Finding::problem(setting, format!("{file}: {error}")));
            }
            _ => {}
        }
    }
    findings
}
