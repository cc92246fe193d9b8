//! Checks whether the TLS certificates that a process presents or trusts are still valid.

use std::path::Path;
use std::time::SystemTime;

use time::OffsetDateTime;
use tongguan_language::Language;
use tongguan_meters::{TLS_RENEWAL_DUE, label};
use tongguan_runtime::CertificateValidity;
use tongguan_vocabulary::Clock;

use super::Finding;
use crate::Settings;
use crate::texts::text;

/// A file of certificates that the configuration names.
struct ConfiguredCertificate<'a> {
    setting: &'static str,
    file: &'a Path,
    validity: Result<CertificateValidity, String>,
}

/// Reads all configured certificates. Of several authorities, the one that ends last counts.
fn read_certificates(settings: &Settings) -> Vec<ConfiguredCertificate<'_>> {
    let server = &settings.server.tls;
    let admin = &settings.admin.0.tls;
    let peers = &settings.peers;

    let presented: [(_, &Path); 3] = [
        ("server.tls.certificate", &server.certificate),
        ("admin.tls.certificate", &admin.certificate),
        ("peers.certificate", &peers.certificate),
    ];
    let trusted: [(_, &Path); 3] = [
        ("server.tls.client_authorities", &server.client_authorities),
        ("admin.tls.client_authorities", &admin.client_authorities),
        ("peers.authorities", peers.authorities_file()),
    ];
    let is_configured = |(_, file): &(&str, &Path)| !file.as_os_str().is_empty();

    let mut certificates = Vec::new();
    for (setting, file) in presented.into_iter().filter(is_configured) {
        let validity = CertificateValidity::of_certificate(file);
        certificates.push(ConfiguredCertificate {
            setting,
            file,
            validity,
        });
    }
    for (setting, file) in trusted.into_iter().filter(is_configured) {
        let validity = CertificateValidity::of_authorities(file);
        certificates.push(ConfiguredCertificate {
            setting,
            file,
            validity,
        });
    }
    certificates
}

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

/// Sets a metric for each certificate: true if it must be replaced or cannot be read.
pub(crate) fn record_expiry_metrics(settings: &Settings, clock: &Clock) {
    let now = SystemTime::from(clock.now());
    for certificate in read_certificates(settings) {
        let is_due = certificate
            .validity
            .map_or(true, |validity| validity.is_renewal_due(now));
        TLS_RENEWAL_DUE.set(is_due.into(), &[label("setting", certificate.setting)]);
    }
}
