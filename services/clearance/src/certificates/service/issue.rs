//! Issues certificates: reserve status indexes → sign → append to the log, prove and certify in one commit.
//!
//! A crash between these steps leaves nothing behind: a signature that is not in the log is not a certificate.

use std::collections::BTreeSet;

use time::OffsetDateTime;
use tongguan_certificate::record::{
    self, Compared, EvidenceKind, Outcome as SignedOutcome, PackRef, StatusRef, Vehicle,
};
use tongguan_certificate::{Digest, Record, Salt, Signer as _};
use uuid::Uuid;

use super::Certificates;
use crate::cases::store::AuditEvent;
use crate::cases::store::SavedCertificate;
use crate::certificates::keys::IssuerKey;
use crate::certificates::store::{IssuedCertificate, PackedBasis, SignedCertificate};
use crate::domain::cases::decision::{EvidenceReference, RulePackReference};
use crate::domain::cases::judgement::Approval;
use crate::domain::cases::sources::Basis;
use crate::domain::cases::verdict::{EvidenceOrigin, MarketOutcome};
use crate::domain::cases::{Case, Decision, Event};
use crate::domain::certificates::car::{BorderRecord, CarComparison};
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;
use crate::failpoints::with_fail_points;

/// The result of the judgement from which a certificate is made.
#[derive(Clone)]
pub(crate) struct ApprovedCar {
    pub(crate) approval: Approval,
    /// The decision that the judged evidence would get; `None` if that evidence is still the one
    /// of the decision in force.
    pub(crate) current_decision: Option<Box<Decision>>,
}

/// A certificate to sign.
pub(crate) struct SigningRequest<'a> {
    pub(crate) case: &'a Case,
    pub(crate) approved: &'a ApprovedCar,
    pub(crate) expires_at: OffsetDateTime,
}

impl SigningRequest<'_> {
    /// The decision whose facts the certificate states.
    fn choose_evidence<'a>(&'a self, decided: &'a Decision) -> &'a Decision {
        self.approved.current_decision.as_deref().unwrap_or(decided)
    }

    fn pack_basis(&self) -> tongguan_storage::Result<Option<PackedBasis>> {
        let decided = self.case.decision.as_ref();
        decided
            .map(|decided| {
                PackedBasis::pack(&Basis::new(
                    self.case,
                    decided,
                    self.choose_evidence(decided),
                ))
            })
            .transpose()
    }
}

impl Certificates {
    /// Allocates status list indexes, and signs a certificate for each approved case. The result is `None`
    /// for a case whose data makes no valid certificate. Nothing is stored or logged yet.
    pub(crate) async fn sign_certificates(
        &self,
        requests: &[SigningRequest<'_>],
    ) -> Result<Vec<Option<SignedCertificate>>, Error> {
        let first_status_index = self
            .store
            .allocate_status_indexes(requests.len() as u32)
            .await?;
        let mut records: Vec<Option<Record>> = Vec::with_capacity(requests.len());
        for (request, status_index) in requests.iter().zip(first_status_index..) {
            let record = self.build_certificate_record(request, status_index);
            if let Err(error) = &record {
                tracing::error!(%error, case = %request.case.id, "a certificate cannot be created");
            }
            records.push(record.ok());
        }

        // Signing can block on a hardware token, so it runs on its own thread.
        let sign = move |key: &IssuerKey| {
            records
                .into_iter()
                .map(|record| record.map(|record| record.sign(key)).transpose())
                .collect::<tongguan_certificate::Result<Vec<_>>>()
        };
        let certificates =
            with_fail_points!("sign", self.issuer.keys.issuer.run_signing(sign).await)?;

        let bases: Vec<_> = requests
            .iter()
            .map(SigningRequest::pack_basis)
            .collect::<Result<_, _>>()?;

        Ok(certificates
            .into_iter()
            .zip(requests.iter().zip(bases))
            .zip(first_status_index..)
            .map(|((certificate, (request, basis)), status_index)| {
                let certificate = certificate?;
                let record = certificate.record();
                // The store fills in the log index and the envelope when it appends the certificate to the log, and the record
                // when it reads it.
                let issued = IssuedCertificate {
                    id: record.id,
                    case: request.case.id,
                    state: CertificateState::Live,
                    record: serde_json::Value::Null,
                    issued_at: record.issued_at.into(),
                    expires_at: record.expires_at.into(),
                    status_index,
                    log_index: 0,
                    simulated: record.simulated,
                    cose: Vec::new(),
                    car: CarComparison::default(),
                    arrival: None,
                    border: BorderRecord::default(),
                    basis,
                };
                Some(SignedCertificate {
                    issued,
                    certificate,
                    leaf: None,
                })
            })
            .collect())
    }

    /// Builds the content of a case's certificate from its vehicle, decision and licence, with texts cut to the lengths that the
    /// format allows.
    fn build_certificate_record(
        &self,
        request: &SigningRequest<'_>,
        status_index: u32,
    ) -> Result<Record, Error> {
        let SigningRequest {
            case,
            approved,
            expires_at,
        } = *request;
        approved.approval.ensure_covers(case)?;

        let missing = |what| tongguan_storage::Error::corrupt("cases.body", what);
        let decision = case
            .decision
            .as_ref()
            .ok_or_else(|| missing("a licensed case without a decision"))?;
        let vehicle = case
            .vehicle
            .as_ref()
            .ok_or_else(|| missing("a licensed case without its vehicle"))?;
        let first_registration = vehicle
            .first_registered
            .ok_or_else(|| missing("no first registration"))?;

        let evidence = request.choose_evidence(decision);
        let (list, index) = self.issuer.locate_status_index(status_index);
        let outcome = if decision.by_override {
            SignedOutcome::PermittedByOverride
        } else if decision.china_verdict == MarketOutcome::Permitted
            && decision.market_verdict == MarketOutcome::Permitted
        {
            SignedOutcome::Permitted
        } else {
            SignedOutcome::Conditional
        };
        let licence = case.licence.as_ref();

        let record = Record {
            id: self.ids.next(),
            issuer: self.issuer.name.clone(),
            key_id: self.issuer.keys.issuer.key_id().clone(),
            issued_at: self.clock.now().into(),
            expires_at: expires_at.into(),
            simulated: self.issuer.simulated
                || decision.simulated
                || evidence.simulated
                || licence.is_some_and(|licence| licence.simulated),
            vehicle: Vehicle {
                vin: case.vin,
                vin_salt: random_salt()?,
                make: sanitise_and_truncate(&vehicle.brand, 40),
                model: sanitise_and_truncate(&vehicle.model, 60),
                colour: sanitise_and_truncate(colour_name(&vehicle.colour), 30),
                model_year: vehicle.model_year.and_then(|year| u16::try_from(year).ok()),
                first_registration,
                engine_tail: last_six_characters(&vehicle.engine_number),
                battery_tail: last_six_characters(&vehicle.battery_id),
                photograph: vehicle.photograph.parse().ok(),
            },
            destination: case.destination,
            decision: record::Decision {
                outcome,
                china_pack: to_pack_reference(decision.packs.first()),
                market_pack: to_pack_reference(decision.packs.get(1)),
                engine_version: sanitise_and_truncate(&decision.engine, 24),
                ship_by: decision.ship_by,
            },
            exporter: case.exporter.code.clone(),
            licence_number: licence.map(|licence| sanitise_and_truncate(&licence.number, 40)),
            compared: evidence
                .fact_sources
                .iter()
                .flat_map(|fact_sources| &fact_sources.compared)
                .filter_map(|field| parse_compared_field(field))
                .collect(),
            evidence: to_evidence_references(decision.id, &evidence.evidence),
            status: StatusRef { list, index },
        };

        record.validate()?;
        Ok(record)
    }

    /// Links a case to its new or amended certificate, moves it to CERTIFIED, and returns the audit event.
    pub(crate) fn certify_case(
        issued: &IssuedCertificate,
        event: Event,
        case: &mut Case,
    ) -> Result<AuditEvent, Error> {
        case.record_certificate(event, issued.id, issued.issued_at, issued.expires_at)?;

        let kind = if event == Event::Amend {
            "CERTIFICATE_AMENDED"
        } else {
            "CERTIFIED"
        };
        let saved = SavedCertificate {
            state: issued.state.as_str(),
            declaration: None,
        };
        Ok(AuditEvent::with_reason(kind, &issued.id.to_string()).with_saved(saved))
    }
}

fn random_salt() -> Result<Salt, Error> {
    let mut bytes = [0_u8; 16];
    aws_lc_rs::rand::fill(&mut bytes).map_err(|_| {
        tongguan_certificate::Error::SignerUnavailable("no random bytes".to_owned())
    })?;
    Ok(tongguan_certificate::HexBytes(bytes))
}

/// Removes hidden characters, and shortens the text to `max_bytes` without splitting a character. An empty text becomes a dash.
fn sanitise_and_truncate(text: &str, max_bytes: usize) -> String {
    let clean: String = text
        .chars()
        .filter(|character| !record::is_invisible_character(*character))
        .collect();
    let clean = clean.trim();
    let fitted = clean[..clean.floor_char_boundary(max_bytes)].trim_end();
    if fitted.is_empty() {
        "-".to_owned()
    } else {
        fitted.to_owned()
    }
}

/// The last six letters and digits of a number, as an officer reads them on the car.
fn last_six_characters(number: &str) -> Option<String> {
    const TAIL_LENGTH: usize = 6;

    let characters: String = number.chars().filter(char::is_ascii_alphanumeric).collect();
    let tail = &characters[characters.len().saturating_sub(TAIL_LENGTH)..];
    (!tail.is_empty()).then(|| tail.to_owned())
}

/// Converts the rule pack of a decision into its form in a certificate. A decision without that pack gets a placeholder.
fn to_pack_reference(pack: Option<&RulePackReference>) -> PackRef {
    let Some(pack) = pack else {
        return PackRef {
            name: "-".to_owned(),
            digest: Digest::of(&[]),
        };
    };
    let digest = pack.sha256.parse();
    PackRef {
        name: sanitise_and_truncate(&format!("{}@{}", pack.market, pack.version), 32),
        digest: digest.unwrap_or_else(|_| Digest::of(pack.sha256.as_bytes())),
    }
}

/// The ids of the decision and of its evidence, as many as a certificate can hold.
fn to_evidence_references(
    decision_id: Uuid,
    evidence: &[EvidenceReference],
) -> BTreeSet<record::Evidence> {
    const MAX_REFERENCES: usize = 12;
    const MAX_ID_LENGTH: usize = 64;

    let mut references = vec![record::Evidence {
        kind: EvidenceKind::Decision,
        id: decision_id.to_string(),
    }];
    for evidence in evidence {
        let kind = match evidence.kind {
            EvidenceOrigin::Registry => EvidenceKind::Registry,
            EvidenceOrigin::Inspection => EvidenceKind::Inspection,
            EvidenceOrigin::Maintenance => EvidenceKind::Maintenance,
            EvidenceOrigin::Document | EvidenceOrigin::Other(_) => EvidenceKind::Document,
        };
        let id = sanitise_and_truncate(&evidence.id, MAX_ID_LENGTH);
        references.push(record::Evidence { kind, id });
    }

    references.into_iter().take(MAX_REFERENCES).collect()
}

fn parse_compared_field(field: &str) -> Option<Compared> {
    Some(match field {
        "owner_name" => Compared::OwnerName,
        "vin" => Compared::Vin,
        "brand" => Compared::Make,
        "model" => Compared::Model,
        "first_registered" => Compared::FirstRegistration,
        "transfer_pending_export" => Compared::TransferPendingExport,
        "destination" => Compared::Destination,
        "engine_number" => Compared::EngineNumber,
        "battery_id" => Compared::BatteryNumber,
        "colour" => Compared::Colour,
        "odometer" => Compared::Odometer,
        "manufactured" => Compared::Manufacture,
        _ => return None,
    })
}

/// Colour letters of GA/T 24 in words an officer abroad can read.
pub(super) fn colour_name(letters: &str) -> &str {
    match letters {
        "A" => "white 白",
        "B" => "grey 灰",
        "C" => "yellow 黄",
        "D" => "pink 粉",
        "E" => "red 红",
        "F" => "purple 紫",
        "G" => "green 绿",
        "H" => "blue 蓝",
        "I" => "brown 棕",
        "J" => "black 黑",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn certificate_text_is_stripped_of_direction_marks() {
        assert_eq!(sanitise_and_truncate("\u{202a}Лада\u{202c}\t", 40), "Лада");
        assert_eq!(sanitise_and_truncate("\u{2066}途安 \u{2069}", 6), "途安");
        assert_eq!(sanitise_and_truncate("\u{202e}", 40), "-");
    }
}
