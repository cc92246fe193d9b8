//! The TLS certificates that a process presents or trusts.

use std::path::Path;
use std::time::SystemTime;

use tongguan_meters::{TLS_RENEWAL_DUE, label};
use tongguan_vocabulary::Clock;

use crate::{CertificateValidity, Installation};

/// A file of certificates that the configuration names.
pub struct ConfiguredCertificate<'a> {
    /// The setting that names the file.
    pub setting: &'static str,
    /// The file.
    pub file: &'a Path,
    /// Its validity, or why it cannot be read.
    pub validity: Result<CertificateValidity, String>,
}

/// Reads all configured certificates. Of several authorities, the one that ends last counts.
pub fn read_certificates(settings: &dyn Installation) -> Vec<ConfiguredCertificate<'_>> {
    let shared = settings.shared();
    let server = &shared.server.tls;
    let admin = &shared.admin.tls;
    let peers = shared.peers;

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

/// Sets a metric for each certificate: true if it must be replaced or cannot be read.
pub(crate) fn record_expiry_metrics(settings: &dyn Installation, clock: &Clock) {
    let now = SystemTime::from(clock.now());
    for certificate in read_certificates(settings) {
        let is_due = certificate
            .validity
            .map_or(true, |validity| validity.is_renewal_due(now));
        TLS_RENEWAL_DUE.set(is_due.into(), &[label("setting", certificate.setting)]);
    }
}
