//! Finds what the issuer knows about presented certificates, and how their cars stand.

use std::collections::BTreeMap;

use time::OffsetDateTime;
use tongguan_certificate::{Certificate, Record};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::standing::CertifiedCar;
use super::verified::{PresentedCertificate, Verifications};
use crate::certificates::store::IssuedCertificate;
use crate::error::Error;

/// What the issuer knows about one presented certificate, whose signature is not checked yet.
pub(super) struct Lookup {
    /// `None` if it cannot be parsed.
    pub(super) id: Option<Uuid>,
    /// The owning tenant, and the certificate as it stands.
    pub(super) found: Option<(Tenant, CertifiedCar)>,
    /// True if a restore has lost the certificate.
    pub(super) was_lost: bool,
    /// True if its state could not be read, or is not trusted.
    pub(super) is_unreadable: bool,
    /// The cause of that. Of certificates that were read together, only the first has it.
    pub(super) failure: Option<Error>,
    /// The time by which the certificate expires.
    pub(super) now: OffsetDateTime,
}

impl Lookup {
    fn fail(&mut self, error: Error) {
        tracing::warn!(%error, "a certificate's state could not be read");
        self.is_unreadable = true;
        self.failure = Some(error);
    }
}

impl Verifications {
    /// Returns one lookup per certificate, in order. The cars of one tenant are judged together.
    pub(super) async fn look_up_certificates(
        &self,
        presented: &[PresentedCertificate],
    ) -> Vec<Lookup> {
        let is_log_blocked = self.issuer.ensure_signing_not_blocked().is_err();

        let mut lookups = Vec::with_capacity(presented.len());
        let mut by_tenant: BTreeMap<Tenant, (Vec<usize>, Vec<IssuedCertificate>)> = BTreeMap::new();
        for (index, certificate) in presented.iter().enumerate() {
            let parsed = match certificate {
                PresentedCertificate::Text(text) => Certificate::from_qr_text(text),
                PresentedCertificate::Cose(cose) => Certificate::from_cose(cose),
            };
            let record = parsed.as_ref().ok().map(Certificate::record);
            let mut lookup = Lookup {
                id: record.map(|record| record.id),
                found: None,
                was_lost: false,
                is_unreadable: is_log_blocked,
                failure: None,
                now: self.clock.now(),
            };

            if let Some(record) = record.filter(|_| !is_log_blocked) {
                match self.find_stored(record, &mut lookup).await {
                    Ok(Some((tenant, issued))) => {
                        let (indexes, certificates) = by_tenant.entry(tenant).or_default();
                        indexes.push(index);
                        certificates.push(issued);
                    }
                    Ok(None) => {}
                    Err(error) => lookup.fail(error),
                }
            }
            lookups.push(lookup);
        }

        let mut groups = Vec::from_iter(by_tenant);
        while let Some((tenant, (indexes, certificates))) = groups.pop() {
            let now = self.now_of(&tenant);
            match Box::pin(self.read_certified_cars(&tenant, &certificates, now)).await {
                Ok(cars) => {
                    for (index, car) in indexes.into_iter().zip(cars) {
                        lookups[index].found = Some((tenant.clone(), car));
                        lookups[index].now = now;
                    }
                }
                Err(error) if indexes.len() == 1 => lookups[indexes[0]].fail(error),
                // One unreadable case must not spoil the other lines of a ship.
                Err(_) => {
                    for (index, issued) in indexes.into_iter().zip(certificates) {
                        groups.push((tenant.clone(), (vec![index], vec![issued])));
                    }
                }
            }
        }
        lookups
    }

    async fn find_stored(
        &self,
        record: &Record,
        lookup: &mut Lookup,
    ) -> Result<Option<(Tenant, IssuedCertificate)>, Error> {
        let stored = self.store.find_certificate_in_any_tenant(record.id).await?;
        lookup.was_lost =
            stored.is_none() && self.issuer.was_lost_in_restore(&record.status).await?;
        Ok(stored)
    }

    /// A sandbox's certificate expires by the sandbox's clock, whoever verifies it.
    fn now_of(&self, tenant: &Tenant) -> OffsetDateTime {
        if !tenant.is_sandbox() {
            return self.clock.now();
        }
        let clock_offset = self.peers.identity().shift(tenant);
        self.clock.without_offset().now() + clock_offset.duration()
    }

    /// Returns one car per certificate, in order.
    async fn read_certified_cars(
        &self,
        tenant: &Tenant,
        certificates: &[IssuedCertificate],
        now: OffsetDateTime,
    ) -> Result<Vec<CertifiedCar>, Error> {
        let service = &self.certificates;
        let mut cars = service
            .read_cars_with_evidence(tenant, certificates)
            .await?;
        service.apply_standings(tenant, &mut cars, now).await?;
        service.add_trust_in_state(tenant, &mut cars).await?;
        service.add_findings(tenant, &mut cars).await;
        Ok(cars)
    }
}
