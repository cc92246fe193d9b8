//! What a case knows of its certificate.

use time::OffsetDateTime;
use uuid::Uuid;

use super::{Case, ExpiryLimit};
use crate::cases::calendar::end_of_day_in_china;
use crate::cases::state_chart::{Event, IllegalTransition};

/// The latest certificate of a case. Its times stay after a revocation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Certification {
    /// `None` after a revocation.
    pub(super) certificate: Option<Uuid>,
    pub(super) expires_at: OffsetDateTime,
    pub(super) limit: Option<ExpiryLimit>,
    pub(super) first_issued_at: OffsetDateTime,
}

impl Certification {
    /// A certificate that ends by `limit`, in a case that was first certified at `first_issued_at`.
    pub fn new(
        certificate: Uuid,
        first_issued_at: OffsetDateTime,
        expires_at: OffsetDateTime,
        limit: ExpiryLimit,
    ) -> Self {
        Self {
            certificate: Some(certificate),
            expires_at,
            limit: Some(limit),
            first_issued_at,
        }
    }
}

impl Case {
    /// Id of the latest certificate, unless it was revoked.
    pub fn certificate(&self) -> Option<Uuid> {
        self.certification?.certificate
    }

    /// When the latest certificate expires.
    pub fn certificate_until(&self) -> Option<OffsetDateTime> {
        Some(self.certification?.expires_at)
    }

    /// The limit that sets its last day; `None` if an earlier release did not store it.
    pub fn certificate_limit(&self) -> Option<ExpiryLimit> {
        self.certification?.limit
    }

    /// When the case got its first certificate.
    pub fn certified_at(&self) -> Option<OffsetDateTime> {
        Some(self.certification?.first_issued_at)
    }

    /// Records the first certificate, or with [`Event::Amend`] one that replaces it.
    pub fn record_certificate(
        &mut self,
        event: Event,
        certificate: Uuid,
        issued_at: OffsetDateTime,
        expires_at: OffsetDateTime,
    ) -> Result<(), IllegalTransition> {
        self.apply_event(event)?;

        // If the certificate does not end at the case's earliest limit, an officer chose its last
        // day.
        let limit = self
            .certificate_expiry_day_and_limit()
            .filter(|(last_day, _)| end_of_day_in_china(*last_day) == expires_at)
            .map_or(ExpiryLimit::Officer, |(_, limit)| limit);
        let first_issued_at = self.certified_at().unwrap_or(issued_at);
        self.certification = Some(Certification::new(
            certificate,
            first_issued_at,
            expires_at,
            limit,
        ));
        Ok(())
    }

    /// Records that the certificate was revoked, so that no later step can use it.
    pub fn record_revocation(&mut self) {
        if let Some(certification) = &mut self.certification {
            certification.certificate = None;
        }
    }
}
