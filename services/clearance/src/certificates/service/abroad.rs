//! What customs abroad must know beyond the certificate: the car was reported stolen, or it is bound for another country.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_certificate::Side;
use tongguan_rpc::PeerError;
use tongguan_vocabulary::Country;
use uuid::Uuid;

use super::verified::{Verification, Verifications};
use crate::cases::store::AuditEvent;
use crate::certificates::error::CertificateError;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::error::Error;

/// A warning about a genuine certificate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CertificateAlert {
    ReportedStolen,
    /// The registry did not answer, so a theft is not ruled out.
    TheftNotChecked,
    /// The certificate names another destination than the officer's country.
    OtherDestination,
    OpenDifference,
    /// The car leaves after the last day on which its destination admits it.
    MissesLastDay,
}

impl Verification {
    /// Adds an alert if the exported car is reported stolen, or if its destination is not `country`, where it is presented.
    pub(super) fn add_theft_and_destination_alerts(&mut self, country: Option<Country>) {
        let Some(record) = &self.report.record else {
            return;
        };
        if self.side == Side::Import
            && differs_from_destination(record.destination.as_str(), country)
        {
            self.alerts.push(CertificateAlert::OtherDestination);
        }

        // Before the export, a theft suspends the certificate itself.
        if let Some(car) = self.car.as_ref().filter(|_| self.exported.is_some()) {
            self.alerts.extend(match car.is_reported_stolen() {
                Some(true) => Some(CertificateAlert::ReportedStolen),
                Some(false) => None,
                None => Some(CertificateAlert::TheftNotChecked),
            });
        }
    }
}

impl Verifications {
    /// The side of the border on which a caller verifies. An office abroad cannot be on the exporting
    /// side, where a car that Chinese customs never cleared is good.
    pub(crate) fn choose_side(
        &self,
        caller: Option<&Caller>,
        stated: Option<Side>,
        country: Option<Country>,
    ) -> Option<Side> {
        let is_abroad = |country: Country| country.as_str() != "CN";
        let is_office_abroad = caller.is_some_and(|caller| {
            self.certificates.is_office_abroad(caller)
                || caller.is_officer() && caller_country(caller).is_some_and(is_abroad)
        });

        if is_office_abroad || stated.is_none() && country.is_some_and(is_abroad) {
            Some(Side::Import)
        } else {
            stated
        }
    }

    /// Tells the issuer and the exporter that an officer of another country has the certificate, once for each country.
    ///
    /// Only an officer's own token counts, because anybody can name a country in a request.
    pub(crate) async fn alert_on_wrong_country(&self, caller: &Caller, verified: &Verification) {
        let country = caller_country(caller);
        let is_elsewhere = verified
            .alerts
            .contains(&CertificateAlert::OtherDestination);
        let (Some(id), Some(country), true) = (verified.id, country, is_elsewhere) else {
            return;
        };

        match self.record_wrong_country(caller, id, country).await {
            Ok(()) => {}
            // "Not found" means that the caller's office may not record anything about this certificate, which is no fault.
            Err(error) if let Some(CertificateError::NotFound { .. }) = error.downcast_ref() => {}
            Err(error) => {
                tracing::warn!(%error, "a presentation in another country was not recorded");
            }
        }
    }

    /// Records on the certificate and in its case's events that an officer in this country was shown it. Does nothing for a
    /// country that is recorded already.
    async fn record_wrong_country(
        &self,
        caller: &Caller,
        id: Uuid,
        country: Country,
    ) -> Result<(), Error> {
        if !caller.is_officer() {
            return Ok(());
        }

        let caller = &self.authorize_importing_office(caller, id).await?;
        let certificate = self.store.find_certificate(&caller.tenant, id).await?;
        let countries: BTreeSet<String> =
            certificate.map_or_default(|certificate| certificate.border.other_countries);
        if countries.contains(country.as_str()) {
            return Ok(());
        }

        let store = self.store.clone();
        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "ReportOtherCountry", "", &());
        let recording = async move {
            let change = |certificate: &mut IssuedCertificate, _: &mut Case| {
                certificate
                    .border
                    .other_countries
                    .insert(country.to_string());
                Ok(
                    AuditEvent::with_reason("PRESENTED_IN_OTHER_COUNTRY", country.as_str())
                        .with_certificate(id),
                )
            };
            store
                .change_certificate_notes(&idempotency, &context, id, &change)
                .await
        };
        self.tasks.run_to_completion(recording).await.map(drop)
    }

    /// Fails if the certificate is presented in another country than its destination, and records that. A country of transit thus
    /// cannot use the certificate up.
    pub(super) async fn ensure_presented_at_destination(
        &self,
        caller: &Caller,
        verified: &Verification,
    ) -> Result<(), Error> {
        let record = verified.report.record.as_ref();
        let Some(record) = record.filter(|_| {
            verified
                .alerts
                .contains(&CertificateAlert::OtherDestination)
        }) else {
            return Ok(());
        };

        self.alert_on_wrong_country(caller, verified).await;
        Err(CertificateError::OtherDestination {
            destination: record.destination.to_string(),
        }
        .into())
    }
}

/// Refuses the arrival of a car that is reported stolen, or for which that is not ruled out.
pub(super) fn ensure_not_stolen(verified: &Verification) -> Result<(), Error> {
    if verified.alerts.contains(&CertificateAlert::ReportedStolen) {
        return Err(CertificateError::ReportedStolen.into());
    }
    if verified.alerts.contains(&CertificateAlert::TheftNotChecked) {
        return Err(PeerError::Unavailable { peer: "registry" }.into());
    }
    Ok(())
}

/// The country that a caller's token names.
pub(crate) fn caller_country(caller: &Caller) -> Option<Country> {
    caller.region.as_deref()?.parse().ok()
}

/// True if a certificate is presented in a known country other than its destination. China never counts as wrong, nor does any
/// country for a region (a code beginning with X), whose members are unknown here.
fn differs_from_destination(destination: &str, country: Option<Country>) -> bool {
    country.is_some_and(|country| {
        let is_destination =
            country.as_str() == destination || destination == "EU" && country.is_in_eu();
        !is_destination && country.as_str() != "CN" && !destination.starts_with('X')
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn eu_member_state_matches_an_eu_destination() {
        for (destination, country, is_other) in [
            ("KZ", "KZ", false),
            ("KZ", "RU", true),
            ("KZ", "CN", false),
            ("EU", "PL", false),
            ("EU", "UA", true),
        ] {
            let country = country.parse().ok();
            assert_eq!(differs_from_destination(destination, country), is_other);
        }

        assert!(!differs_from_destination("KZ", None));
    }
}
