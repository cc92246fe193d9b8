//! Verifies single certificates and whole ships, and compares certificates with cars.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use futures::StreamExt as _;
use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_border::Reason as BorderReason;
use tongguan_border::demands::list_notes;
use tongguan_certificate::{Live, Report, SeenOnCar, Side, VerifyOptions};
use tongguan_rpc::Tasks;
use tongguan_vocabulary::{Clock, Country, Tenant};
use uuid::Uuid;

use super::Certificates;
use super::abroad::CertificateAlert;
use super::border_facts;
use super::lookup::Lookup;
use super::requests::ManifestRequest;
use super::reservations::{find_own_reservation, office_name};
use super::sources::{Background, accepts_test};
use super::standing::CertifiedCar;
use crate::cases::service::callers::Callers;
use crate::cases::store::CaseStore;
use crate::certificates::issuer::{Issuer, current_certificate_status};
use crate::certificates::store::{CertificateStore, IssuedCertificate};
use crate::config::Config;
use crate::domain::cases::evidence::CarFinding;
use crate::domain::certificates::car::Arrival;
use crate::domain::certificates::car::Witness;
use crate::domain::certificates::caveats::Caveats;
use crate::domain::certificates::certificate::{CertificateState, Reservation};
use crate::error::Error;
use crate::peers::{PeerClients, SilentPeers};

/// A certificate presented for verification.
#[derive(Debug, Clone)]
pub(crate) enum PresentedCertificate {
    /// The text of a QR code.
    Text(String),
    /// The COSE envelope.
    Cose(Vec<u8>),
}

impl PresentedCertificate {
    /// The bytes to hand to the verifier. Of a PNG image only its first eight bytes are passed, so that it is reported as
    /// unreadable: searching an image for a QR code takes seconds, and is left to clients.
    fn bytes_to_verify(&self) -> &[u8] {
        const PNG: &[u8] = b"\x89PNG\r\n\x1a\n";
        match self {
            Self::Text(text) => text.as_bytes(),
            Self::Cose(cose) if cose.starts_with(PNG) => PNG,
            Self::Cose(cose) => cose,
        }
    }
}

/// How a car left China, and its arrival, if one was recorded.
#[derive(Debug, Clone)]
pub(crate) struct ExportRecord {
    pub(crate) at: OffsetDateTime,
    pub(crate) declaration: String,
    pub(crate) arrival: Option<Arrival>,
}

impl ExportRecord {
    pub(super) fn from_certificate(issued: &IssuedCertificate) -> Option<Self> {
        let CertificateState::Used { movement, at } = issued.state.clone() else {
            return None;
        };
        Some(Self {
            at,
            declaration: movement,
            arrival: issued.arrival.clone(),
        })
    }
}

/// Who verifies a certificate, and where.
#[derive(Clone, Copy)]
pub(crate) struct Viewer<'a> {
    pub(crate) caller: Option<&'a Caller>,
    pub(crate) side: Side,
    pub(crate) country: Option<Country>,
    /// The request's `accept_test`.
    pub(crate) accepts_test: bool,
}

pub(crate) struct Verification {
    pub(crate) report: Report,
    pub(crate) id: Option<Uuid>,
    /// The tenant and the id of the certificate's case, if the issuer knows the certificate.
    pub(super) case: Option<(Tenant, Uuid)>,
    /// Why the certificate's state could not be read.
    pub(super) failure: Option<Error>,
    pub(crate) exported: Option<ExportRecord>,
    /// The reservation, if the caller's office holds it.
    pub(crate) own_reservation: Option<Reservation>,
    /// True if the caller's office recorded the arrival.
    pub(crate) is_own_arrival: bool,
    /// The certificate and its case as they stand, if the certificate is genuine.
    pub(super) car: Option<Box<CertifiedCar>>,
    /// Empty until [`Verifications::add_background`] has added them.
    pub(crate) caveats: Caveats,
    /// The findings about the car; empty unless the certificate is genuine.
    pub(crate) findings: Vec<CarFinding>,
    /// The reasons of the decision that no other field shows.
    pub(crate) remarks: Vec<BorderReason>,
    pub(crate) side: Side,
    pub(crate) alerts: Vec<CertificateAlert>,
    /// `None` until [`Verifications::add_background`] has added it.
    pub(crate) background: Option<Background>,
    /// True if a test certificate counts like a real one for this viewer.
    pub(crate) accepts_test: bool,
    /// True if the stored state could not be read, or was not trusted because a witness disagrees with the log.
    is_unreadable: bool,
    pub(crate) at: OffsetDateTime,
}

impl Verification {
    /// True if the database, the log or the registry could not be consulted.
    pub(crate) fn met_outage(&self) -> bool {
        self.is_unreadable
            || self.is_unconfirmed()
            || self.alerts.contains(&CertificateAlert::TheftNotChecked)
    }

    /// True if the stored state is too old or too incomplete for a good verdict.
    pub(crate) fn is_unconfirmed(&self) -> bool {
        border_facts::is_unconfirmed(&self.remarks)
    }
}

/// The result of verifying all certificates of a ship, and of comparing them with the VINs on its manifest.
pub(crate) struct ManifestCheck {
    pub(crate) lines: Vec<Verification>,
    pub(crate) without_certificate: Vec<String>,
    pub(crate) unlisted: Vec<String>,
    pub(crate) duplicates: Vec<String>,
    /// False if the request names no VINs.
    pub(crate) has_vins: bool,
    pub(crate) side: Option<Side>,
    pub(crate) at: OffsetDateTime,
}

/// The use cases of anybody who is shown a certificate, and of customs abroad.
#[derive(Clone)]
pub(crate) struct Verifications {
    pub(crate) store: CertificateStore,
    pub(crate) case_store: CaseStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) certificates: Arc<Certificates>,
    pub(crate) peers: PeerClients,
    pub(crate) issuer: Arc<Issuer>,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) tasks: Tasks,
}

impl Verifications {
    /// Verifies the signature and the standing of a presented certificate, and compares it with the values `seen` on the car. If
    /// its state cannot be trusted, because the store is down or a witness of the log disagrees with it, the result is
    /// COULD_NOT_CHECK. A reservation by the caller's own office does not count against the certificate.
    pub(crate) async fn verify_certificate(
        &self,
        viewer: Viewer<'_>,
        presented: &PresentedCertificate,
        seen: &SeenOnCar,
    ) -> Verification {
        let mut lookups = self
            .look_up_certificates(std::slice::from_ref(presented))
            .await;
        self.verify_with_lookup(viewer, presented, lookups.swap_remove(0), seen)
            .await
    }

    async fn verify_with_lookup(
        &self,
        viewer: Viewer<'_>,
        presented: &PresentedCertificate,
        lookup: Lookup,
        seen: &SeenOnCar,
    ) -> Verification {
        let Viewer {
            caller,
            side,
            country,
            ..
        } = viewer;
        let Lookup {
            id,
            found,
            was_lost,
            is_unreadable,
            failure,
            now,
        } = lookup;
        let stored = found.as_ref().map(|(owner, car)| (owner, &car.issued));
        let case = stored.map(|(owner, issued)| (owner.clone(), issued.case));

        let own_reservation = stored
            .zip(caller)
            .filter(|_| side == Side::Export)
            .and_then(|((owner, issued), caller)| {
                // An officer without an organisation has reserved it under the name of its authority.
                let office = self.act_as_importing_office(caller, owner)?;
                find_own_reservation(issued, owner, &office, &self.config.authorities).cloned()
            });
        let stored = stored.map(|(_, issued)| issued);
        let live = match own_reservation {
            Some(_) => Some(Live::Unused),
            None if was_lost => Some(Live::Revoked),
            None => stored.map(current_certificate_status),
        };

        let options = VerifyOptions {
            live,
            seen: Some(seen),
            side,
            ..VerifyOptions::default()
        };
        // If the trust bundle cannot be renewed, the current one is used.
        let verifier = self
            .certificates
            .trust_bundle()
            .await
            .unwrap_or_else(|_| self.issuer.verifier());
        let report = verifier.verify(presented.bytes_to_verify(), &options, now.into());

        // Export and reservation are returned only for a certificate with a valid signature.
        let is_genuine = report.record.is_some();
        let exported = stored.filter(|_| is_genuine);
        let arrival = exported.and_then(IssuedCertificate::recorded_arrival);
        let own_office = caller
            .zip(case.as_ref())
            .and_then(|(caller, (owner, _))| self.act_as_importing_office(caller, owner))
            .map(|office| office_name(&office));
        let mut verified = Verification {
            accepts_test: case
                .as_ref()
                .is_some_and(|(owner, _)| accepts_test(viewer.accepts_test, caller, owner)),
            caveats: Caveats::default(),
            findings: Vec::new(),
            remarks: Vec::new(),
            is_own_arrival: arrival
                .is_some_and(|arrival| Some(&arrival.office) == own_office.as_ref()),
            report,
            id,
            case,
            failure,
            is_unreadable,
            exported: exported.and_then(ExportRecord::from_certificate),
            car: found.filter(|_| is_genuine).map(|(_, car)| Box::new(car)),
            own_reservation: own_reservation.filter(|_| is_genuine),
            side,
            alerts: Vec::new(),
            background: None,
            at: now,
        };
        verified.add_theft_and_destination_alerts(country);
        verified
    }

    /// Lets what an authority's officer saw before the export follow the car. A failure changes no verdict.
    pub(crate) async fn note_authoritys_comparison(
        &self,
        caller: &Caller,
        verified: &mut Verification,
        seen: SeenOnCar,
    ) {
        let (Some(record), Some((owner, _))) = (&verified.report.record, &verified.case) else {
            return;
        };
        if verified.side != Side::Export
            || seen == SeenOnCar::default()
            || owner.is_sandbox()
            || !caller.is_authority_officer(&self.config.authorities)
        {
            return;
        }

        let (service, caller, id) = (self.clone(), caller.clone(), record.id);
        let noting = async move {
            let officer = service.authorize_importing_office(&caller, id).await?;
            service
                .certificates
                .note_seen_car(&officer, id, &seen, Witness::VerifyingAuthority)
                .await
        };
        match self.tasks.run_to_completion(noting).await {
            Ok(noted) => {
                if let Some(car) = &mut verified.car {
                    car.issued.car = noted.car;
                    car.issued.border = noted.border;
                }
            }
            Err(error) => tracing::warn!(%error, "what an officer saw on a car was not recorded"),
        }
    }

    /// Adds the headline, the sources, the findings and the caveats to a genuine certificate.
    pub(crate) fn add_background(&self, verified: &mut Verification) {
        let (Some(record), Some((tenant, _)), Some(car)) =
            (&verified.report.record, &verified.case, &verified.car)
        else {
            return;
        };

        verified.caveats = car.list_caveats();
        verified.findings.clone_from(&car.findings);
        verified.remarks = car.list_remarks();
        match self.certificates.derive_background(
            tenant,
            &car.case,
            &car.issued,
            record,
            car.current.as_ref(),
        ) {
            Ok(background) => verified.background = background,
            Err(error) => {
                tracing::warn!(%error, "the basis of a certificate could not be read");
                verified.remarks.push(BorderReason::NotChecked);
            }
        }
        if let Some(background) = &verified.background {
            verified
                .remarks
                .extend(list_notes(&background.basis.demands));
            if !verified.accepts_test {
                verified.remarks.extend(background.list_test_refusals());
            }
        }
        if verified.caveats.is_stopped() {
            verified.alerts.push(CertificateAlert::OpenDifference);
        }
        if verified.caveats.misses_last_day {
            verified.alerts.push(CertificateAlert::MissesLastDay);
        }
    }

    /// Adds to the background the requirements that the car has still to meet.
    pub(crate) async fn add_conditions(&self, verified: &mut Verification) {
        if let (Some((tenant, _)), Some(car), Some(background)) =
            (&verified.case, &verified.car, &mut verified.background)
        {
            let current = car.current.as_ref();
            background.add_conditions(
                self.certificates
                    .read_conditions(tenant, &car.case, current)
                    .await,
            );
        }
    }

    /// Verifies many texts on all cores, and keeps their order.
    async fn verify_in_parallel(
        &self,
        viewer: Viewer<'_>,
        texts: Vec<String>,
    ) -> Vec<Verification> {
        const CHUNK_SIZE: usize = 64;
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let chunks: Vec<Vec<String>> = texts.chunks(CHUNK_SIZE).map(<[String]>::to_vec).collect();
        let silent_peers = SilentPeers::default();

        futures::stream::iter(chunks)
            .map(|chunk| {
                let silent_peers = silent_peers.clone();
                let service = self.clone();
                let caller = viewer.caller.cloned();
                let Viewer {
                    side,
                    country,
                    accepts_test,
                    ..
                } = viewer;
                self.tasks.run_to_completion(async move {
                    let viewer = Viewer {
                        caller: caller.as_ref(),
                        side,
                        country,
                        accepts_test,
                    };
                    let nothing_seen = SeenOnCar::default();
                    let chunk: Vec<_> = chunk.into_iter().map(PresentedCertificate::Text).collect();
                    let lookups = silent_peers
                        .scope(service.look_up_certificates(&chunk))
                        .await;

                    let mut verifications = Vec::with_capacity(CHUNK_SIZE);
                    for (presented, lookup) in chunk.iter().zip(lookups) {
                        let mut verified = service
                            .verify_with_lookup(viewer, presented, lookup, &nothing_seen)
                            .await;
                        service.add_background(&mut verified);
                        // A ship has thousands of cars, and its lines show nothing more of their cases.
                        verified.car = None;
                        verifications.push(verified);
                    }
                    verifications
                })
            })
            .buffered(cores)
            .concat()
            .await
    }

    /// Verifies the certificates of all cars on a ship, and reports VINs that are only on the manifest, only on a certificate, or
    /// listed twice.
    pub(crate) async fn verify_manifest(
        &self,
        caller: Option<&Caller>,
        country: Option<Country>,
        request: ManifestRequest,
    ) -> ManifestCheck {
        let ManifestRequest {
            qr_texts: texts,
            vins,
            side,
            accepts_test,
        } = request;
        let side = self.choose_side(caller, side, country);

        let viewer = Viewer {
            caller,
            side: side.unwrap_or_default(),
            country,
            accepts_test,
        };
        let mut verifications = self.verify_in_parallel(viewer, texts).await;
        mark_cars_left_behind(&mut verifications);

        let records = verifications
            .iter()
            .filter_map(|verification| verification.report.record.as_ref());
        let on_certificates = count_vins(records.map(|record| record.vehicle.vin.as_str()));
        let on_manifest = count_vins(vins.iter().map(String::as_str));

        let missing_from = |vins: &BTreeMap<&str, usize>, others: &BTreeMap<&str, usize>| {
            vins.keys()
                .filter(|vin| !others.contains_key(*vin))
                .map(|vin| (*vin).to_owned())
                .collect::<Vec<_>>()
        };
        let without_certificate = missing_from(&on_manifest, &on_certificates);
        let unlisted = if on_manifest.is_empty() {
            Vec::new()
        } else {
            missing_from(&on_certificates, &on_manifest)
        };

        // A car cannot be on board twice, so duplicates in either list are reported.
        let duplicates: BTreeSet<String> = on_certificates
            .iter()
            .chain(&on_manifest)
            .filter(|(_, count)| **count > 1)
            .map(|(vin, _)| (*vin).to_owned())
            .collect();

        ManifestCheck {
            lines: verifications,
            without_certificate,
            unlisted,
            duplicates: duplicates.into_iter().collect(),
            has_vins: !vins.is_empty(),
            side,
            at: self.clock.now(),
        }
    }
}

/// The cars of one declaration are cleared one after the other, so only a car without any of them was left behind.
fn mark_cars_left_behind(lines: &mut [Verification]) {
    let declarations: BTreeSet<String> = lines
        .iter()
        .filter_map(|line| Some(line.exported.as_ref()?.declaration.clone()))
        .collect();

    for line in lines {
        let declaration = &line.caveats.licence_used_for;
        if !declaration.is_empty() && !declarations.contains(declaration) {
            line.remarks.push(BorderReason::LeftBehind);
        }
    }
}

/// How often each VIN occurs.
fn count_vins<'v>(vins: impl Iterator<Item = &'v str>) -> BTreeMap<&'v str, usize> {
    let mut counts = BTreeMap::new();
    for vin in vins {
        *counts.entry(vin).or_default() += 1;
    }
    counts
}

#[cfg(test)]
mod tests {
    use tongguan_certificate::verify::extract_cose;
    use tongguan_certificate::{Reason, qr};

    use super::*;

    #[test]
    fn png_input_is_not_scanned_for_a_qr_code() {
        let picture = PresentedCertificate::Cose(qr::to_png("TG1:ABC").unwrap());
        assert_eq!(
            extract_cose(picture.bytes_to_verify()),
            Err(Reason::ImageUnreadable)
        );
    }
}
