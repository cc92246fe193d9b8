//! The parts of a transport that channels and their clients share: the body, TLS settings, and transport errors.

use tonic::transport::{Certificate, ClientTlsConfig, Identity};
use tonic::{Code, Status};

/// The body of gRPC requests and answers.
pub type Body = tonic::body::Body;

/// The certificate authorities to trust.
#[derive(Clone, Default, PartialEq, Eq)]
pub enum Authorities {
    /// The authorities in the system's trust store, and the public ones built into the program.
    #[default]
    Known,
    /// Only the authorities in the system's trust store.
    System,
    /// Only the public authorities built into the program.
    Public,
    /// Only these authorities, PEM.
    These(Vec<u8>),
}

/// TLS settings for calls to a peer: our own certificate, and the authorities that we trust.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct PeerTls {
    /// The authorities that sign peers' certificates.
    pub authorities: Authorities,
    /// Our certificate and its chain, PEM, for mutual TLS; empty sends none.
    pub certificate: Vec<u8>,
    /// The private key of our certificate, PEM.
    pub key: Vec<u8>,
}

impl PeerTls {
    pub(crate) fn client_config(&self) -> ClientTlsConfig {
        let config = ClientTlsConfig::new();
        let config = match &self.authorities {
            Authorities::Known => config.with_enabled_roots(),
            Authorities::System => config.with_native_roots(),
            Authorities::Public => config.with_webpki_roots(),
            Authorities::These(pem) => config.ca_certificate(Certificate::from_pem(pem)),
        };

        if self.certificate.is_empty() {
            config
        } else {
            config.identity(Identity::from_pem(&self.certificate, &self.key))
        }
    }
}

/// Converts the text of a transport error into DEADLINE_EXCEEDED for tonic's timeout, and otherwise UNAVAILABLE.
pub(crate) fn status_from_transport_error(service: Option<&str>, cause: &str) -> Status {
    if cause.contains("Timeout expired") {
        return crate::deadline::exceeded_status();
    }

    let message = match service {
        Some(name) => format!("the {name} service could not be reached"),
        None => "the service could not be reached".to_owned(),
    };
    Status::new(Code::Unavailable, message)
}

/// Returns the text of the innermost source of an error.
pub fn root_cause(error: &(dyn std::error::Error + 'static)) -> String {
    let mut current = error;
    while let Some(source) = current.source() {
        current = source;
    }
    current.to_string()
}
