//! Tests of the store of certificates on every supported database.

mod issuing;
mod licences;

use time::Duration;
use tongguan_testkit::noon;
use uuid::Uuid;

use super::IssuedCertificate;
use crate::domain::certificates::car::{BorderRecord, CarComparison};
use crate::domain::certificates::certificate::CertificateState;

/// A certificate that is valid for a day, without its record and envelope.
pub(crate) fn issued_certificate() -> IssuedCertificate {
    IssuedCertificate {
        id: Uuid::nil(),
        case: Uuid::nil(),
        state: CertificateState::Live,
        record: serde_json::Value::Null,
        issued_at: noon(),
        expires_at: noon() + Duration::DAY,
        status_index: 0,
        log_index: 0,
        simulated: true,
        cose: Vec::new(),
        car: CarComparison::default(),
        arrival: None,
        border: BorderRecord::default(),
        basis: None,
    }
}
