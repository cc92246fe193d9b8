//! The decoded requests about certificates. `request_id` is the caller's idempotency key, and may be empty.

use time::{Date, Duration};
use tongguan_certificate::{SeenOnCar, Side};
use uuid::Uuid;

use super::CustomsInput;
use super::import::ImportReport;
use super::verified::PresentedCertificate;
use crate::domain::cases::exit::VehicleExit;

/// An action on a certificate that needs only a reason: revoking it, or undoing its use.
pub(crate) struct CertificateActionRequest {
    pub(crate) request_id: String,
    pub(crate) certificate_id: Uuid,
    pub(crate) reason: String,
}

pub(crate) struct CorrectDeclarationRequest {
    pub(crate) request_id: String,
    pub(crate) certificate_id: Uuid,
    pub(crate) correct_number: String,
    pub(crate) reason: String,
}

/// The right values of an exit. `None` keeps the recorded one.
pub(crate) struct ExitCorrection {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) date: Option<Date>,
    pub(crate) port: Option<String>,
    pub(crate) reason: String,
}

pub(crate) struct TakeBackExitRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) reason: String,
}

/// Compares a certificate with the values `seen` on the car.
pub(crate) struct CheckRequest {
    pub(crate) certificate_id: Uuid,
    pub(crate) seen: SeenOnCar,
    pub(crate) accepts_test: bool,
}

/// Reserves a certificate for `duration`, for the customs declaration `movement`.
pub(crate) struct ReserveRequest {
    pub(crate) request_id: String,
    pub(crate) certificate_id: Uuid,
    pub(crate) movement: String,
    pub(crate) duration: Duration,
    pub(crate) input: CustomsInput,
    pub(crate) accepts_test: bool,
}

pub(crate) struct ConsumeRequest {
    pub(crate) request_id: String,
    pub(crate) certificate_id: Uuid,
    pub(crate) reservation_id: Uuid,
    pub(crate) input: CustomsInput,
    pub(crate) accepts_test: bool,
}

pub(crate) struct ReleaseRequest {
    pub(crate) request_id: String,
    pub(crate) certificate_id: Uuid,
    pub(crate) reservation_id: Uuid,
    pub(crate) reason: String,
}

pub(crate) struct AmendRequest {
    pub(crate) request_id: String,
    pub(crate) certificate_id: Uuid,
    pub(crate) reason: String,
    pub(crate) valid_until: Option<Date>,
}

pub(crate) struct ArrivalRequest {
    pub(crate) request_id: String,
    pub(crate) presented: PresentedCertificate,
    pub(crate) seen: SeenOnCar,
    pub(crate) accepts_test: bool,
}

pub(crate) struct ImportReportRequest {
    pub(crate) request_id: String,
    pub(crate) presented: PresentedCertificate,
    pub(crate) report: ImportReport,
}

/// The QR texts of a ship, the VINs of its manifest, and the side of the border that asks.
pub(crate) struct ManifestRequest {
    pub(crate) qr_texts: Vec<String>,
    pub(crate) vins: Vec<String>,
    pub(crate) side: Option<Side>,
    pub(crate) accepts_test: bool,
}

pub(crate) struct ExitRequest {
    pub(crate) request_id: String,
    pub(crate) case_id: Uuid,
    pub(crate) exit: VehicleExit,
    pub(crate) is_return: bool,
}
