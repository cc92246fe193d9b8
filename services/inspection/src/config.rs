//! Configuration of the inspection intake.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};
pub use tongguan_files::Bucket;
use tongguan_vocabulary::Tenant;

pub use crate::domain::anomaly::AnomalyThresholds;

/// How the service treats a report that contradicts the registry, or the verdict computed from its measurements.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum MismatchPolicy {
    /// The report is refused; nothing is stored.
    Refuse,
    /// The report is stored, referred to a person at least, and shown as an anomaly.
    Record,
}

/// Which reports must be signed. A signature that is sent is always checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SignaturePolicy {
    /// None.
    Optional,
    /// Reports of bodies that have a valid key on the day of submission.
    BodiesWithKeys,
    /// All reports.
    Everybody,
}

/// Settings of the inspection intake; the defaults work.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Tenants of authorities. Their officers see the inspections of all exporters, and exporters see who looked.
    pub authorities: Vec<Tenant>,
    /// Largest accepted request in bytes: 500 reports of full length fit. An upload uses several messages.
    pub max_message_bytes: usize,
    /// Folder with the evidence files, named by SHA-256; created on first use.
    pub evidence_folder: PathBuf,
    /// Bucket that holds evidence in place of the folder.
    pub evidence_bucket: Bucket,
    /// Largest accepted photograph or PDF, in bytes.
    pub max_evidence_bytes: usize,
    /// Program that converts HEIC to JPEG, given two files. Without it, HEIC photographs are shown as they were uploaded.
    pub heic_converter: String,
    /// Folder with files that replace the built-in templates and tables of papers, read at start. If empty, all are built in.
    pub papers_folder: String,
    /// The Tesseract program, which reads the VIN from photographs of its plate: a name on PATH, or a full path.
    pub vin_reader: String,
    /// Longest time to read one photograph, in milliseconds.
    pub vin_reader_ms: u64,
    /// Concurrent uploads; each holds one file in memory.
    pub max_uploads: usize,
    /// True to refuse a report whose evidence is not stored here; otherwise the report gets a notice.
    pub evidence_must_be_stored: bool,
    /// True to refuse a report without all shots of the catalogue; otherwise the report gets a notice.
    pub shots_must_be_complete: bool,
    /// Which reports must be signed.
    pub signatures: SignaturePolicy,
    /// Handling if the body's verdict contradicts the computed one.
    pub on_verdict_mismatch: MismatchPolicy,
    /// Handling if the inspected vehicle differs from the registered one.
    pub on_vehicle_mismatch: MismatchPolicy,
    /// Limits beyond which a pattern is an anomaly.
    pub anomalies: AnomalyThresholds,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            authorities: tongguan_access::default_authorities(),
            max_message_bytes: 4 * 1024 * 1024,
            evidence_folder: PathBuf::from("data/evidence"),
            max_evidence_bytes: 32 * 1024 * 1024,
            papers_folder: String::new(),
            heic_converter: "heif-convert".to_owned(),
            vin_reader: "tesseract".to_owned(),
            vin_reader_ms: 10_000,
            max_uploads: 16,
            evidence_bucket: Bucket::default(),
            evidence_must_be_stored: false,
            shots_must_be_complete: false,
            signatures: SignaturePolicy::BodiesWithKeys,
            on_verdict_mismatch: MismatchPolicy::Refuse,
            on_vehicle_mismatch: MismatchPolicy::Refuse,
            anomalies: AnomalyThresholds::default(),
        }
    }
}
