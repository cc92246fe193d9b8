//! A dossier: the complete data of an exporter for one car and one destination, as messages of the API.
//!
//! Each part is the proto3 JSON of the message named in its field, so people can also send it by hand. `docs/reference/dossier-format.md`
//! explains the format.

use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde_json::{Map, Value};
use time::OffsetDateTime;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::registry::v1 as registry;
use tongguan_certificate::Digest;
use tongguan_maintenance::simulator::{FaultMode, VehicleFile};
use tongguan_vocabulary::PartialDate;

/// The data of one car for one destination.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Dossier {
    /// Short name, the same as the file's.
    pub name: String,
    /// Title for people.
    pub title: Title,
    /// Day on which the dossier is submitted; the demo's clock shows this day.
    #[serde(default)]
    pub today: Option<PartialDate>,
    /// The exporter of record.
    pub exporter: clearance::Exporter,
    /// Data of the registration certificate.
    pub vehicle: registry::VehicleDetails,
    /// The annotation 转让待出口 (transferred, pending export); absent if there is none.
    #[serde(default)]
    pub transfer: Option<registry::TransferPendingExport>,
    /// Encumbrances of the car.
    #[serde(default)]
    pub encumbrances: Vec<registry::Encumbrance>,
    /// Police status letters.
    #[serde(default)]
    pub status_letters: Vec<String>,
    /// Odometer readings of the registry.
    #[serde(default)]
    pub odometer_readings: Vec<registry::OdometerReading>,
    /// The body that inspected the car.
    #[serde(default)]
    pub inspection_body: Option<inspection::InspectionBody>,
    /// The inspection report; the program fills in the body's ID.
    #[serde(default)]
    pub inspection: Option<inspection::InspectionReport>,
    /// Records of the car in the simulated national system; they count only for the VIN of a sample.
    #[serde(default)]
    pub simulated_records: Option<SimulatedRecords>,
    /// Destination market, in capitals.
    #[serde(deserialize_with = "deserialize_market")]
    pub destination: String,
    /// The planned trip.
    #[serde(default)]
    pub trip: Option<clearance::Trip>,
    /// Further facts by name.
    #[serde(default)]
    pub facts: Map<String, Value>,
    /// Values that only the generated papers need, by name, such as `buyer.name`.
    #[serde(default)]
    pub paper_values: Map<String, Value>,
    /// The documents.
    #[serde(default)]
    pub documents: Vec<clearance::Document>,
    /// Files of the documents, relative to the dossier. They are stored with the case; a document names its file by the hash.
    #[serde(default)]
    pub files: Vec<PathBuf>,
    /// The expected result; checked by the demo and the journey tests.
    #[serde(default)]
    pub expect: Option<Expectation>,
}

/// Records of the car in the simulated national system, and the system's behaviour.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SimulatedRecords {
    /// Behaviour of the system, such as `down`; absent means that the system responds.
    #[serde(default)]
    pub mood: Option<FaultMode>,
    /// The car's records.
    pub file: VehicleFile,
}

/// A title in both languages.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Title {
    /// In English.
    pub en: String,
    /// In Chinese.
    pub zh: String,
}

/// The expected result of a dossier.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expectation {
    /// Expected final state of the case, such as `CERTIFIED` or `REFUSED`.
    pub state: String,
    /// Rules that must be among the reasons of the decision or refusal.
    #[serde(default)]
    pub rules: Vec<String>,
    /// The expected ship-by date, if there must be one.
    #[serde(default)]
    pub ship_by: Option<PartialDate>,
}

/// A dossier that can not be read: where, and why.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{file}:{line}:{column}: {field}: {message}")]
pub struct DossierError {
    /// Name of the file.
    pub file: String,
    /// Line, from 1.
    pub line: usize,
    /// Column, from 1.
    pub column: usize,
    /// Path of the field, such as `vehicle.first_registered`.
    pub field: String,
    /// The problem.
    pub message: String,
}

/// Maximum size of a dossier in bytes.
pub const MAX_BYTES: usize = 1024 * 1024;

/// The sample dossiers that come with the binary, each as its file name and its JSON text.
pub fn samples() -> Vec<(&'static str, &'static str)> {
    SAMPLES.to_vec()
}

include!(concat!(env!("OUT_DIR"), "/samples.rs"));

/// Parses the JSON of one dossier. `file_name` only names the file in errors.
pub fn parse(file_name: &str, text: &str) -> Result<Dossier, DossierError> {
    let error_at = |line, column, field: String, message: String| DossierError {
        file: file_name.to_owned(),
        line,
        column,
        field,
        message,
    };
    if text.len() > MAX_BYTES {
        let message = format!("has {} bytes, at most {MAX_BYTES} are read", text.len());
        return Err(error_at(1, 1, "the file".to_owned(), message));
    }

    let mut reader = serde_json::Deserializer::from_str(text);
    let dossier: Dossier = serde_path_to_error::deserialize(&mut reader).map_err(|error| {
        let field = match error.path().to_string() {
            path if path == "." => "the dossier".to_owned(),
            path => path,
        };
        let cause = error.into_inner();
        let text = cause.to_string();
        let message = text.split(" at line ").next().unwrap_or_default();
        error_at(cause.line(), cause.column(), field, message.to_owned())
    })?;

    reader.end().map_err(|error| {
        let message = "there is text after the dossier's end".to_owned();
        error_at(error.line(), error.column(), "the file".to_owned(), message)
    })?;
    Ok(dossier)
}

/// Reads a market code in any letter case.
fn deserialize_market<'de, D: serde::Deserializer<'de>>(
    deserializer: D,
) -> Result<String, D::Error> {
    serde::Deserialize::deserialize(deserializer).map(|code: String| code.to_ascii_uppercase())
}

impl Dossier {
    /// Time of the demo's clock for this dossier: noon in China.
    pub fn noon(&self) -> Option<OffsetDateTime> {
        self.today
            .map(|day| day.first().midnight().assume_utc() + time::Duration::hours(4))
    }

    /// Makes the paths of the files relative to the folder of the dossier at `dossier_file`. Returns a message for each file that cannot be
    /// read, or whose hash no document states.
    pub fn resolve_and_check_files(&mut self, dossier_file: &Path) -> Vec<String> {
        let folder = dossier_file.parent().unwrap_or(Path::new(""));
        let is_stated = |hash: &str| {
            self.documents
                .iter()
                .any(|document| document.sha256 == hash)
        };
        let mut problems = Vec::new();

        for file in &mut self.files {
            *file = folder.join(&*file);
            let problem = match std::fs::read(&*file).map(|bytes| Digest::of(&bytes).to_string()) {
                Ok(hash) if is_stated(&hash) => continue,
                Ok(hash) => format!("no document states its SHA-256 {hash}"),
                Err(error) => error.to_string(),
            };
            problems.push(format!(
                "{}: files: {}: {problem}",
                dossier_file.display(),
                file.display()
            ));
        }
        problems
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_sample_parses_and_is_named_after_its_file() {
        let samples = samples();
        assert!(samples.len() >= 20, "only {} samples", samples.len());
        for (name, text) in samples {
            let dossier = parse(name, text).unwrap();
            assert_eq!(format!("{}.json", dossier.name), name);
            assert!(dossier.expect.is_some(), "{name} says nothing of its end");
        }
    }

    #[test]
    fn parse_error_names_line_column_and_field() {
        let (name, text) = samples()[0];
        let broken = text.replacen("\"VEHICLE_CATEGORY_M1\"", "\"M1\"", 1);
        let line = broken
            .lines()
            .position(|line| line.contains("\"M1\""))
            .unwrap()
            + 1;

        let error = parse(name, &broken).unwrap_err();
        assert_eq!(
            (error.line, error.field.as_str()),
            (line, "vehicle.category"),
            "{error}"
        );

        let cut = parse(
            "cut.json",
            &text[..text.floor_char_boundary(text.len() / 2)],
        )
        .unwrap_err();
        assert!(cut.line > 1 && cut.column > 0, "{cut}");

        let extra = parse("extra.json", "{\"name\": \"x\", \"colour\": 1}").unwrap_err();
        assert!(extra.message.contains("colour"), "{extra}");
    }
}
