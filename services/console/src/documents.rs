//! Documents of cases: their codes in rule packs, their kinds in the API, and their names.

use std::collections::HashMap;

use futures::future::join;
use tongguan_answer::words::{document_name, supplier_name};
use tongguan_api::clearance::v1::document::Kind;
use tongguan_api::clearance::v1::{CaseEvent, Document, InspectionResult, MissingDocument};
use tongguan_vocabulary::UsualDocument;

use crate::api::GatewayClient;
use crate::locale::{Language, Locale};
use crate::texts::{TEXTS, text};

/// The API's kind of a document; `None` if the API knows only its code.
pub(crate) fn api_kind_for_code(code: &str) -> Option<Kind> {
    let document = UsualDocument::find_by_name(code).filter(|document| document.code == code)?;
    Kind::from_str_name(document.kind)
}

/// Names of documents, from the rules of a case's markets.
pub(crate) struct DocumentNames {
    by_code: HashMap<String, String>,
    language: Language,
}

impl DocumentNames {
    /// The names that do not depend on a market.
    pub(crate) fn common(language: Language) -> Self {
        Self {
            by_code: HashMap::new(),
            language,
        }
    }

    /// Reads the names of the documents that China and the destination may require. If the rules cannot be read, documents of a
    /// single market are shown by their code.
    pub(crate) async fn fetch(
        gateway: &GatewayClient,
        language: Language,
        destination: &str,
    ) -> Self {
        let (china, destination) = join(
            gateway.get_market("CN-EXPORT"),
            gateway.get_market(destination),
        )
        .await;

        let locale = Locale::new(language);
        let by_code = [china, destination]
            .into_iter()
            .flatten()
            .flat_map(|market| market.document_names)
            .map(|document| {
                let name = document.name.unwrap_or_default();
                (
                    document.code,
                    locale
                        .select_translation(&name.en, &name.zh, &name.ru)
                        .to_owned(),
                )
            });

        Self {
            by_code: by_code.collect(),
            language,
        }
    }

    /// The name of a document in the user's language: from the market's rules, or the common names, or the console's own texts.
    /// An unknown document is shown by its code.
    pub(crate) fn name_of(&self, code: &str) -> String {
        self.find_name(code).unwrap_or_else(|| {
            let words = code.replace('-', " ");
            text!(self.language, "console-document-unnamed", code = words)
        })
    }

    pub(crate) fn find_name(&self, code: &str) -> Option<String> {
        // Rule packs know these under more general names.
        let general_code = match code {
            "contract-translation" => "translation",
            "exporter-mandate" => "power-of-attorney",
            code => code,
        };

        let common_name = || document_name(None, general_code, self.language);
        let known_name = self.by_code.get(code).filter(|name| !name.is_empty());
        let console_name = || {
            TEXTS
                .for_code("console-document-named", code)
                .map(|message| message.text(self.language).to_owned())
        };

        known_name
            .cloned()
            .or_else(common_name)
            .or_else(console_name)
    }

    /// Who supplies a missing document.
    pub(crate) fn supplier_of(&self, document: &MissingDocument) -> String {
        supplier_name(&document.who, self.language)
    }

    /// The options of the list from which a user picks a document, as codes and names: first the missing documents, then the
    /// usual ones, and an appraisal of damage.
    pub(crate) fn choices<'a>(
        &self,
        missing: impl Iterator<Item = &'a str>,
    ) -> Vec<(String, String)> {
        let mut codes: Vec<&str> = missing.collect();
        for code in UsualDocument::list_codes().chain(["appraisal"]) {
            if !codes.contains(&code) {
                codes.push(code);
            }
        }

        codes
            .into_iter()
            .map(|code| (code.to_owned(), self.name_of(code)))
            .collect()
    }

    /// The text beside an event in a case's history. The event's `reason` holds a document code, an id or free text, depending
    /// on its kind.
    pub(crate) fn describe_event_detail(&self, event: &CaseEvent) -> String {
        match event.kind.as_str() {
            "DOCUMENT_ATTACHED" | "DOCUMENT_REMOVED" => self.name_of(&event.reason),
            // The reason is the ID of a batch or certificate, for which the page shows a link.
            "BATCHED" | "BATCH_SUBMITTED" | "CERTIFIED" | "CERTIFICATE_AMENDED" => String::new(),
            _ => event.reason.clone(),
        }
    }
}

/// The result that the exporter entered from a report on paper; `None` for any other document.
pub(crate) fn entered_result_of(document: &Document) -> Option<&InspectionResult> {
    document.statements.as_ref()?.inspection_result.as_ref()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(language: Language) -> DocumentNames {
        let of_market = ("jo-interpol".to_owned(), "Interpol clearance".to_owned());
        DocumentNames {
            by_code: HashMap::from([of_market]),
            language,
        }
    }

    #[test]
    fn documents_have_names_in_each_language() {
        for code in UsualDocument::list_codes() {
            for language in [Language::English, Language::Chinese, Language::Russian] {
                let name = names(language).name_of(code);
                assert_eq!(name.is_ascii(), language == Language::English, "{name}");
            }
        }

        let names = names(Language::English);
        assert_eq!(names.name_of("jo-interpol"), "Interpol clearance");
        assert_eq!(names.name_of("us-hs7"), "us hs7");
        assert_eq!(api_kind_for_code("jo-interpol"), None);
    }

    #[test]
    fn missing_documents_are_offered_first() {
        let choices =
            names(Language::English).choices(["jo-interpol", "sales-contract"].into_iter());
        let codes: Vec<&str> = choices.iter().map(|(code, _)| code.as_str()).collect();
        assert_eq!(
            codes[..3],
            ["jo-interpol", "sales-contract", "contract-translation"]
        );
        assert_eq!(codes.len(), 12);
    }
}
