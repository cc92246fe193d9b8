//! The canonical record: everything that a certificate states, independent of its format.
//!
//! Every rendering (COSE, QR, JSON, HTML, VC-JOSE) is made from this value. It contains no personal data: the exporter is an
//! organisation code, and the public log contains a salted digest of the VIN.

mod codec;
mod validation;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::{Country, PartialDate, Vin};
use uuid::Uuid;

use crate::values::{Digest, KeyId, Salt, Timestamp};

pub(crate) use codec::{decode_claims, encode_claims};
pub(crate) use validation::find_text_problem;
pub use validation::is_invisible_character;

/// The content of a certificate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    /// The certificate's id, unique for ever (CWT `cti`).
    pub id: Uuid,
    /// The issuer's name in the trust bundle, 1–64 bytes (CWT `iss`).
    pub issuer: String,
    /// The id of the signing key, which is in the protected header.
    pub key_id: KeyId,
    /// When it was issued (CWT `iat`).
    pub issued_at: Timestamp,
    /// The first instant at which it is no longer valid (CWT `exp`), after `issued_at`.
    pub expires_at: Timestamp,
    /// True if the issuer or any evidence is simulated. An exporter's own installation sets it too, because it is no authority's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub simulated: bool,
    /// The car, as the officer will see it.
    pub vehicle: Vehicle,
    /// The destination market.
    pub destination: Country,
    /// The decision, with its packs and its engine version.
    pub decision: Decision,
    /// Organisation code of the exporter of record, 1–32 bytes (in China the unified social credit code).
    pub exporter: String,
    /// Number of the official export licence, as recorded from the authority; never issued here; 1–40 bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub licence_number: Option<String>,
    /// Fields on which the exporter's data agreed with a party other than the exporter. Certificates without a statement of
    /// sources may list fields on which only the exporter's own documents agreed.
    pub compared: BTreeSet<Compared>,
    /// The evidence the decision rests on, at most 12.
    pub evidence: BTreeSet<Evidence>,
    /// Where its status is published.
    pub status: StatusRef,
}

/// The data that binds a certificate to its car.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Vehicle {
    /// The VIN in full, for the officer beside the car.
    pub vin: Vin,
    /// 16 random bytes. Without them, nobody can find out the car from the log's digest.
    pub vin_salt: Salt,
    /// Make, 1–40 bytes of UTF-8.
    pub make: String,
    /// Model, 1–60 bytes.
    pub model: String,
    /// Colour as on the registration certificate, 1–30 bytes; a dash if none is known.
    pub colour: String,
    /// Model year, 1886–2199, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub model_year: Option<u16>,
    /// Date of first registration, as precise as in the documents.
    pub first_registration: PartialDate,
    /// Last characters of the engine number, 1–8 ASCII letters, digits or hyphens.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub engine_tail: Option<String>,
    /// Last characters of the traction battery's number, 1–8, same alphabet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub battery_tail: Option<String>,
    /// SHA-256 of the photograph file taken at the inspection, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub photograph: Option<Digest>,
}

impl Vehicle {
    /// The colour, or `None` if the certificate states none. The signed format then has a dash.
    pub fn stated_colour(&self) -> Option<&str> {
        Some(self.colour.as_str()).filter(|colour| *colour != "-")
    }

    /// SHA-256 over salt ‖ VIN (17 ASCII bytes): the only data about the car in the public log.
    pub fn vin_digest(&self) -> Digest {
        Digest::of_parts(&[&self.vin_salt.0, self.vin.as_str().as_bytes()])
    }
}

/// The decision that a certificate proves.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Decision {
    /// The outcome.
    pub outcome: Outcome,
    /// China's export pack.
    pub china_pack: PackRef,
    /// The destination market's pack.
    pub market_pack: PackRef,
    /// Version of the engine that evaluated them, 1–24 bytes.
    pub engine_version: String,
    /// The last day on which the car may still be shipped, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none", with = "day")]
    pub ship_by: Option<Date>,
}

/// The outcomes that lead to a certificate; a prohibited car gets no certificate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Outcome {
    /// Every rule is satisfied.
    Permitted,
    /// Permitted, provided that the remaining requirements of the rules are met at the border.
    Conditional,
    /// Permitted by two people against the engine, with reasons on file.
    PermittedByOverride,
}

/// A rule pack, pinned by its digest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PackRef {
    /// Name and version, 1–32 bytes, such as `CN-EXPORT@2026.1`.
    pub name: String,
    /// SHA-256 of the pack.
    pub digest: Digest,
}

/// A field on which documents and registry agreed before filing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Compared {
    /// Owner on the registration certificate against the exporter of record.
    OwnerName,
    /// VIN.
    Vin,
    /// Brand.
    Make,
    /// Model.
    Model,
    /// Date of first registration.
    FirstRegistration,
    /// Date of the transfer pending export.
    TransferPendingExport,
    /// Destination.
    Destination,
    /// Engine number.
    EngineNumber,
    /// Traction battery number.
    BatteryNumber,
    /// Colour.
    Colour,
    /// Odometer.
    Odometer,
    /// Date of manufacture.
    Manufacture,
}

/// One piece of evidence.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Evidence {
    /// The kind of evidence.
    pub kind: EvidenceKind,
    /// Its id, 1–64 bytes; a UUID in its canonical text form costs only 16.
    pub id: String,
}

/// Kinds of evidence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EvidenceKind {
    /// The vehicle's entry in the registry, at a version.
    Registry,
    /// An inspection report.
    Inspection,
    /// A look-up of the maintenance history.
    Maintenance,
    /// The decision of record.
    Decision,
    /// A document of the dossier.
    Document,
}

/// Where the certificate's status is published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StatusRef {
    /// The list's address or name, 1–96 bytes. A verifier only compares it, and never fetches from it.
    pub list: String,
    /// The certificate's index in that list.
    pub index: u32,
}

mod day {
    //! A civil day as `YYYY-MM-DD`.

    use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
    use time::Date;
    use tongguan_vocabulary::PartialDate;

    #[expect(
        clippy::ref_option,
        clippy::trivially_copy_pass_by_ref,
        reason = "the signature serde asks for"
    )]
    pub(super) fn serialize<S: Serializer>(day: &Option<Date>, to: S) -> Result<S::Ok, S::Error> {
        day.map(PartialDate::from).serialize(to)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<Date>, D::Error> {
        let date = Option::<PartialDate>::deserialize(from)?;
        let exact = date.map(|date| date.exact().ok_or("not a whole day"));
        exact.transpose().map_err(de::Error::custom)
    }
}
