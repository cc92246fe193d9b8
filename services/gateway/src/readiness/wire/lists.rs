//! Converts uploaded lists and the catalogue of facts to and from proto.

mod parts;
pub(crate) mod reading;

use aws_lc_rs::digest::{SHA256, digest};
use prost::Message as _;
use serde::Deserialize;
use tongguan_api::destinations::v1::Text;
use tongguan_api::gateway::v1 as pb;
use tongguan_language::Language;
use tongguan_lists::{MAX_BYTES, Options};
use tongguan_rpc::{Invalid, Violations};

use super::parse_markets;
use crate::Error;
use crate::idempotency::{IdempotencyKey, parse_idempotency_key_with_encoded_request};
use crate::list_memory::{ListFile, ListMemory};
use crate::readiness::domain::{ParsedListDetails, UploadedListInfo};
use reading::parse_options;

/// Maximum number of characters of a file's name.
pub(crate) const MAX_FILE_NAME_LENGTH: usize = 200;

/// A validated request to check a list.
pub(crate) struct ListUpload {
    pub(crate) key: IdempotencyKey,
    pub(crate) markets: Vec<String>,
    pub(crate) name: String,
    pub(crate) options: Options,
    pub(crate) file: ListFile,
}

impl ListUpload {
    /// Validates the header of an upload whose file is still to come, and reserves its memory.
    /// `preferred_language` is the language of `Accept-Language`.
    pub(crate) fn from_header(
        mut header: pb::CheckListHeader,
        preferred_language: Option<Language>,
    ) -> Result<Self, Error> {
        if header.size > MAX_BYTES {
            return Err(Error::BodyTooLarge(MAX_BYTES as usize));
        }

        let mut violations = Violations::default();
        let request_id = std::mem::take(&mut header.request_id);
        let key = parse_idempotency_key_with_encoded_request(
            &mut violations,
            request_id,
            header.encode_to_vec(),
        );
        let markets = parse_markets(&mut violations, header.markets);
        let name = violations.optional_text("name", &header.name, MAX_FILE_NAME_LENGTH);
        let language = violations.optional_parse("language", &header.language);

        let options = match parse_options(&header.options, language.or(preferred_language)) {
            Ok(options) => options,
            Err(Invalid(faults)) => {
                violations.extend(faults);
                Options::default()
            }
        };
        violations.finish()?;

        let memory = ListMemory::new();
        memory.reserve(header.size as usize)?;

        Ok(Self {
            key,
            markets,
            name,
            options,
            file: ListFile {
                bytes: bytes::Bytes::new(),
                memory,
            },
        })
    }

    /// Adds the file. A repeated request must have the same file.
    pub(crate) fn with_file(mut self, file: Vec<u8>) -> Self {
        self.key.canonical.extend(digest(&SHA256, &file).as_ref());
        self.file.bytes = file.into();
        self
    }
}

pub(crate) fn encode_car_list(origin: UploadedListInfo, details: ParsedListDetails) -> pb::CarList {
    let proposals = details
        .proposals
        .into_iter()
        .map(|proposal| pb::ListOption {
            name: proposal.name,
            value: proposal.value,
            reason: proposal.reason,
        });

    let columns = details.columns.into_iter().map(|column| pb::ListColumn {
        index: column.index,
        field: column.field,
        title: column.title,
    });

    pb::CarList {
        columns: columns.collect(),
        name: origin.name,
        language: origin.language,
        headings: details.headings,
        notes: details.notes,
        proposals: proposals.collect(),
    }
}

/// A fact as the parser of car lists describes it: its type, limits, and the column headings and words that stand for it.
#[derive(Default, Deserialize)]
#[serde(default)]
struct FactCatalogueEntry {
    name: String,
    r#type: String,
    title: TranslatedTitle,
    unit: Option<String>,
    units: Vec<String>,
    minimum: Option<f64>,
    maximum: Option<f64>,
    values: Vec<AllowedValue>,
    headings: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct TranslatedTitle {
    en: String,
    zh: String,
    ru: Option<String>,
}

#[derive(Deserialize)]
struct AllowedValue {
    value: serde_json::Value,
    #[serde(default)]
    words: Vec<String>,
}

/// Returns every fact of the rules, with the headings and words that the reader takes for it.
pub(crate) fn list_facts() -> Result<pb::ListFactsResponse, Error> {
    let entries: Vec<FactCatalogueEntry> =
        serde_json::from_value(tongguan_lists::fact_catalogue()).map_err(|_| Error::Interrupted)?;

    Ok(pb::ListFactsResponse {
        facts: entries.into_iter().map(encode_fact_definition).collect(),
    })
}

fn encode_fact_definition(entry: FactCatalogueEntry) -> pb::FactDefinition {
    // The reader knows no Russian heading for some facts that answers name in Russian.
    let russian = entry
        .title
        .ru
        .filter(|title| !title.is_empty())
        .or_else(|| {
            tongguan_answer::words::find_fact_label(&entry.name, Language::Russian)
                .map(str::to_owned)
        });

    let values = entry.values.into_iter().map(|allowed| pb::FactValue {
        value: crate::readiness::domain::fact_value_to_text(&allowed.value),
        words: allowed.words,
    });

    pb::FactDefinition {
        name: entry.name,
        r#type: entry.r#type,
        title: Some(Text {
            en: entry.title.en,
            zh: entry.title.zh,
            ru: russian.unwrap_or_default(),
        }),
        unit: entry.unit.unwrap_or_default(),
        units: entry.units,
        minimum: entry.minimum,
        maximum: entry.maximum,
        values: values.collect(),
        headings: entry.headings,
    }
}
