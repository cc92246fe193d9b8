//! Life cycle of a certificate: live → reserved → used once; or revoked, superseded, expired.

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::format_time_in_china;
use uuid::Uuid;

use super::declaration;

/// Customs' exclusive hold on a certificate while it clears the car under one export declaration (the movement).
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Reservation {
    /// Identity.
    pub id: Uuid,
    /// Who holds it.
    pub holder: String,
    /// True if the holder is an organisation. Then only its officers can use or release the certificate.
    #[serde(default)]
    pub organisation: bool,
    /// The movement.
    pub movement: String,
    /// Time when the reservation expires.
    pub until: OffsetDateTime,
    /// Start of the reservation.
    pub since: OffsetDateTime,
}

/// State of a certificate.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "SCREAMING_SNAKE_CASE")]
pub enum CertificateState {
    /// It can be reserved.
    Live,
    /// Reserved for one movement.
    Reserved {
        /// The reservation.
        reservation: Reservation,
    },
    /// Suspended, because evidence changed after the certificate was issued.
    Suspended {
        /// Reason.
        reason: String,
        /// Time of the suspension.
        at: OffsetDateTime,
    },
    /// Used for a movement.
    Used {
        /// The movement.
        movement: String,
        /// Time of use.
        at: OffsetDateTime,
    },
    /// Revoked permanently.
    Revoked {
        /// Reason.
        reason: String,
        /// Time of the revocation.
        at: OffsetDateTime,
        /// The movement, if the certificate was used and that export stays on record.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        movement: Option<String>,
        /// Time of that use.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        used_at: Option<OffsetDateTime>,
    },
    /// Replaced by another certificate.
    Superseded {
        /// Id of the new certificate.
        by: Uuid,
    },
    /// Past its last day.
    Expired,
}

/// Why a change of state is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CertificateRefusal {
    /// A reservation holds it, which can be the caller's own.
    #[error("the certificate is reserved until {} in China: CheckCertificate shows the reservation, its holder and its movement", format_time_in_china(*.until))]
    Reserved {
        /// End of that reservation.
        until: OffsetDateTime,
    },
    /// It was used.
    #[error("the certificate was used")]
    Used,
    /// It was used, and the request to revoke it does not allow for that.
    #[error("the certificate was used: to revoke it all the same, set after_use")]
    RevokedOnlyAfterUse,
    /// It is revoked, superseded or expired.
    #[error("the certificate is {state}")]
    NotLive {
        /// Current state.
        state: &'static str,
    },
    /// The reported exit came after its last day.
    #[error(
        "the certificate's last day was {last_day}, and covers no later exit: the car needs a new licence"
    )]
    ExitAfterLastDay {
        /// Last day of the certificate.
        last_day: Date,
    },
    /// It has expired, and something stands against its car.
    #[error(
        "the certificate has expired, and only an authority's officer can record its use now, because {why}"
    )]
    ExpiredUnderObjection {
        /// The objection, as one sentence.
        why: String,
    },
    /// The given reservation does not hold the certificate now.
    #[error("the reservation does not hold this certificate now: reserve the certificate again")]
    NotHeld,
    /// The certificate was presented on arrival.
    #[error("the certificate was already presented on arrival")]
    Presented,
    /// The car's arrival is on record, so it has left.
    #[error(
        "the certificate was presented on arrival: if the car did not arrive, the office abroad first calls TakeBackArrival"
    )]
    Arrived,
    /// An arrival under the certificate was taken back, and its use was not.
    #[error(
        "an arrival under the certificate was taken back: no car can arrive under it until Chinese customs has taken the exit back and cleared the car again"
    )]
    ArrivalTakenBack,
    /// The caller is not of the office that recorded the arrival.
    #[error("another office recorded the arrival, and only its officers can take it back")]
    ArrivedAtOtherOffice,
    /// An officer of an authority recorded it, and the caller is none.
    #[error(
        "an authority recorded this, and only its officers can change it: ask that customs office"
    )]
    RecordedByAuthority,
    /// It was neither reserved nor used.
    #[error("the certificate was not used: there is nothing to correct")]
    NotUsed,
    /// The car that was shown is not the one that the certificate was signed for.
    #[error(
        "the certificate is genuine, but not for this car, which differs in {fields}: compare again with the right car; a reservation or a use also takes an override_reason"
    )]
    OtherCar {
        /// The fields that differ.
        fields: String,
    },
}

impl Reservation {
    /// Limits the reservation to the expiry of the certificate, because its licence allows no later export.
    #[must_use]
    pub fn limited_to_expiry(self, expires_at: OffsetDateTime) -> Self {
        Self {
            until: self.until.min(expires_at),
            ..self
        }
    }
}

impl CertificateState {
    /// True if a car may still leave under the certificate.
    pub fn is_usable(&self) -> bool {
        matches!(self, Self::Live | Self::Reserved { .. })
    }

    /// Name of the state in the API.
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Live => "LIVE",
            Self::Reserved { .. } => "RESERVED",
            Self::Suspended { .. } => "SUSPENDED",
            Self::Used { .. } => "USED",
            Self::Revoked { .. } => "REVOKED",
            Self::Superseded { .. } => "SUPERSEDED",
            Self::Expired => "EXPIRED",
        }
    }

    /// The number of the export declaration (the movement) for which the certificate is reserved or was used.
    pub fn declaration_number(&self) -> Option<&str> {
        match self {
            Self::Reserved { reservation } => Some(&reservation.movement),
            Self::Used { movement, .. } => Some(movement),
            Self::Revoked { movement, .. } => movement.as_deref(),
            _ => None,
        }
    }

    /// The number of the export declaration, if it cannot be a real one.
    pub fn mistyped_declaration_number(&self) -> Option<&str> {
        self.declaration_number()
            .filter(|number| declaration::is_mistyped(number))
    }

    /// Time of the use, also if the certificate was revoked afterwards.
    pub fn used_at(&self) -> Option<OffsetDateTime> {
        match self {
            Self::Used { at, .. } => Some(*at),
            Self::Revoked { used_at, .. } => *used_at,
            _ => None,
        }
    }

    /// Returns the state at `now`. A reservation that has ended makes the certificate live again, and from `expires_at` on a
    /// live, reserved or suspended certificate is expired.
    #[must_use]
    pub fn as_of(self, now: OffsetDateTime, expires_at: OffsetDateTime) -> Self {
        let current = match self {
            Self::Reserved { reservation } if reservation.until.min(expires_at) <= now => {
                Self::Live
            }
            other => other,
        };
        match current {
            Self::Live | Self::Suspended { .. } if expires_at <= now => Self::Expired,
            other => other,
        }
    }

    /// Fails unless the certificate is live, and so neither reserved nor suspended.
    pub fn ensure_live(&self) -> Result<(), CertificateRefusal> {
        match self {
            Self::Live => Ok(()),
            other => Err(other.to_refusal()),
        }
    }

    /// Reserves the certificate.
    pub fn reserve(&self, reservation: Reservation) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Live => Ok(Self::Reserved { reservation }),
            other => Err(other.to_refusal()),
        }
    }

    /// Fails if an organisation holds the reservation and the caller's `organisation` is another one. A reservation that a single
    /// person holds excludes nobody here.
    pub fn ensure_not_reserved_by_other_organisation(
        &self,
        organisation: Option<&str>,
    ) -> Result<(), CertificateRefusal> {
        match self {
            Self::Reserved { reservation }
                if reservation.organisation
                    && organisation != Some(reservation.holder.as_str()) =>
            {
                Err(self.to_refusal())
            }
            _ => Ok(()),
        }
    }

    /// The reservation with this id, which holds the certificate.
    fn find_reservation(&self, id: Uuid) -> Result<&Reservation, CertificateRefusal> {
        match self {
            Self::Reserved { reservation } if reservation.id == id => Ok(reservation),
            Self::Reserved { .. } | Self::Live => Err(CertificateRefusal::NotHeld),
            other => Err(other.to_refusal()),
        }
    }

    /// Uses the certificate under a reservation.
    pub fn consume(
        &self,
        reservation: Uuid,
        now: OffsetDateTime,
    ) -> Result<Self, CertificateRefusal> {
        let movement = self.find_reservation(reservation)?.movement.clone();
        Ok(Self::Used { movement, at: now })
    }

    /// Uses an expired or suspended certificate for a movement that took place at an earlier time.
    pub fn consume_afterwards(
        &self,
        movement: &str,
        at: OffsetDateTime,
    ) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Expired | Self::Suspended { .. } => Ok(Self::Used {
                movement: movement.to_owned(),
                at,
            }),
            other => Err(other.to_refusal()),
        }
    }

    /// Undoes a mistaken use. A revoked certificate stays revoked.
    pub fn undo_use(&self) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Used { .. } => Ok(Self::Live),
            Self::Revoked {
                reason,
                at,
                used_at: Some(_),
                ..
            } => Ok(Self::revoked(reason, *at)),
            _ => Err(CertificateRefusal::NotUsed),
        }
    }

    /// Replaces the number of the export declaration in a reservation or a use. Does nothing in other states.
    pub fn correct_declaration_number(&mut self, correct_number: &str) {
        match self {
            Self::Reserved { reservation } => correct_number.clone_into(&mut reservation.movement),
            Self::Used { movement, .. }
            | Self::Revoked {
                movement: Some(movement),
                ..
            } => correct_number.clone_into(movement),
            _ => {}
        }
    }

    /// Ends a reservation.
    pub fn release(&self, reservation: Uuid) -> Result<Self, CertificateRefusal> {
        self.find_reservation(reservation).map(|_| Self::Live)
    }

    /// Revokes an unused certificate permanently.
    pub fn revoke(&self, reason: &str, now: OffsetDateTime) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Live | Self::Reserved { .. } | Self::Suspended { .. } | Self::Expired => {
                Ok(Self::revoked(reason, now))
            }
            other => Err(other.to_refusal()),
        }
    }

    /// The state of a revoked certificate that no car has left under, or whose export an authority has taken back.
    pub fn revoked(reason: &str, now: OffsetDateTime) -> Self {
        Self::Revoked {
            reason: reason.to_owned(),
            at: now,
            movement: None,
            used_at: None,
        }
    }

    /// Revokes a used certificate, and keeps its use on record.
    #[must_use]
    pub fn revoke_after_use(&self, reason: &str, now: OffsetDateTime) -> Self {
        Self::Revoked {
            reason: reason.to_owned(),
            at: now,
            movement: self.declaration_number().map(str::to_owned),
            used_at: self.used_at(),
        }
    }

    /// Suspends the certificate and ends any reservation. A suspended certificate stays suspended, with the new reason.
    pub fn suspend(&self, reason: &str, now: OffsetDateTime) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Live | Self::Reserved { .. } | Self::Suspended { .. } => Ok(Self::Suspended {
                reason: reason.to_owned(),
                at: now,
            }),
            other => Err(other.to_refusal()),
        }
    }

    /// Ends a suspension.
    pub fn reinstate(&self) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Suspended { .. } => Ok(Self::Live),
            other => Err(other.to_refusal()),
        }
    }

    /// Marks the certificate as replaced by another.
    pub fn supersede(&self, by: Uuid) -> Result<Self, CertificateRefusal> {
        match self {
            Self::Live => Ok(Self::Superseded { by }),
            other => Err(other.to_refusal()),
        }
    }

    /// The error for a request that this state of the certificate does not allow.
    fn to_refusal(&self) -> CertificateRefusal {
        match self {
            Self::Reserved { reservation } => CertificateRefusal::Reserved {
                until: reservation.until,
            },
            Self::Used { .. } => CertificateRefusal::Used,
            other => CertificateRefusal::NotLive {
                state: other.as_str(),
            },
        }
    }

    /// RPCs allowed in this state.
    pub fn allowed_rpcs(&self) -> &'static [&'static str] {
        match self {
            Self::Live => &[
                "ReserveCertificate",
                "AmendCertificate",
                "InvalidateCertificate",
            ],
            Self::Reserved { .. } => &[
                "ConsumeCertificate",
                "ReleaseReservation",
                "InvalidateCertificate",
            ],
            Self::Suspended { .. } => &["DecideCase", "InvalidateCertificate"],
            Self::Used { .. } => &["RecordExit", "CorrectDeclaration", "UndoUse"],
            Self::Expired => &["RecordExit"],
            Self::Revoked { .. } | Self::Superseded { .. } => &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use time::Duration;

    const NOW: OffsetDateTime = time::macros::datetime!(2026-03-02 04:00 UTC);

    fn sample_reservation(id: u128) -> Reservation {
        Reservation {
            id: Uuid::from_u128(id),
            holder: "customs".to_owned(),
            organisation: false,
            movement: "D-1".to_owned(),
            until: NOW + Duration::HOUR,
            since: NOW,
        }
    }

    #[test]
    fn a_certificate_is_used_once() {
        let reserved = CertificateState::Live
            .reserve(sample_reservation(1))
            .unwrap();
        assert!(matches!(
            reserved.reserve(sample_reservation(2)),
            Err(CertificateRefusal::Reserved { .. })
        ));
        assert_eq!(
            reserved.consume(Uuid::from_u128(2), NOW),
            Err(CertificateRefusal::NotHeld)
        );
        let used = reserved.consume(Uuid::from_u128(1), NOW).unwrap();
        assert_eq!(
            used.reserve(sample_reservation(3)),
            Err(CertificateRefusal::Used)
        );
        assert_eq!(
            used.release(Uuid::from_u128(1)),
            Err(CertificateRefusal::Used)
        );
        assert_eq!(used.revoke("late", NOW), Err(CertificateRefusal::Used));
    }

    #[test]
    fn refusal_shows_the_reservation_end_in_china_time() {
        let refused = CertificateRefusal::Reserved { until: NOW }.to_string();
        assert!(refused.contains("2026-03-02 12:00 in China"), "{refused}");
    }

    #[test]
    fn certificate_use_can_be_undone_and_its_declaration_number_corrected() {
        let mut reserved = CertificateState::Live
            .reserve(sample_reservation(1))
            .unwrap();
        assert_eq!(reserved.undo_use(), Err(CertificateRefusal::NotUsed));
        reserved.correct_declaration_number("D-2");
        let mut used = reserved.consume(Uuid::from_u128(1), NOW).unwrap();
        assert_eq!(used.declaration_number(), Some("D-2"));
        used.correct_declaration_number("D-3");
        assert_eq!(used.declaration_number(), Some("D-3"));
        assert_eq!(used.undo_use(), Ok(CertificateState::Live));
    }

    #[test]
    fn suspended_certificate_is_unusable_until_reinstated() {
        let reserved = CertificateState::Live
            .reserve(sample_reservation(1))
            .unwrap();
        let suspended = reserved.suspend("stolen", NOW).unwrap();
        assert!(matches!(
            suspended.reserve(sample_reservation(2)),
            Err(CertificateRefusal::NotLive { state: "SUSPENDED" })
        ));
        assert!(suspended.consume(Uuid::from_u128(1), NOW).is_err());
        assert_eq!(suspended.reinstate(), Ok(CertificateState::Live));
        assert!(CertificateState::Live.reinstate().is_err());
        let used = reserved.consume(Uuid::from_u128(1), NOW).unwrap();
        assert_eq!(used.suspend("too late", NOW), Err(CertificateRefusal::Used));
        assert_eq!(suspended.as_of(NOW, NOW), CertificateState::Expired);
    }

    #[test]
    fn reservation_lapses_at_its_end_or_with_the_certificate() {
        let reserved = CertificateState::Live
            .reserve(sample_reservation(1))
            .unwrap();
        let expires = NOW + Duration::MINUTE;
        assert_eq!(
            sample_reservation(1).limited_to_expiry(expires).until,
            expires
        );
        assert_eq!(
            sample_reservation(1).limited_to_expiry(NOW + Duration::DAY),
            sample_reservation(1)
        );
        assert_eq!(reserved.clone().as_of(NOW, expires), reserved);
        assert_eq!(
            reserved.clone().as_of(expires, expires),
            CertificateState::Expired
        );
        assert_eq!(
            reserved.as_of(NOW + Duration::HOUR, NOW + Duration::DAY),
            CertificateState::Live
        );
    }
}
