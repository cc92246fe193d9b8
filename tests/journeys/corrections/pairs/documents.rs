//! What people read about a certified car: its print, its signed statement of sources, its line of
//! the licence, and the buyer's PDF.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tongguan_certificate::{Algorithm, Certificate, PublicKey, Statement, TrustBundle};

use super::twin::Twin;
use crate::pdf_text::extract_lines;
use crate::platform::{EXPORTER, text};

/// The part of the paths of all words. They may differ where the API's answers are meant to.
pub(super) const WORDING: &str = ".wording[";

impl Twin<'_> {
    pub(super) async fn read_documents(&self) -> Value {
        let path = self
            .certificate_path("?withHtml=true&withSourcesStatement=true")
            .await;
        let certificate = self.platform.get(EXPORTER, &path).await;
        let mut documents = json!({
            "print": self.split_text(&strip_markup(text(&certificate["html"]))),
            "signed": { "sources": self.open_statement(&certificate).await },
        });

        if !self.case().await["batchId"].is_null() {
            let mut batch = self
                .platform
                .get(EXPORTER, &self.batch_path("").await)
                .await;
            documents["schedule"] = batch["schedule"].take();
            let path = self.batch_path("/papers/licence-annex").await;
            documents["annex"] = self.split_text(&join_lines(&self.platform.read_pdf(&path).await));
        }

        if !self.contract_id.is_empty() {
            let path = format!("/console/contracts/{}/buyer.pdf", self.contract_id);
            let response = self.platform.sign_in(EXPORTER).await.get(&path).await;
            let lines = extract_lines(&response.bytes().await.unwrap());
            documents["buyersPdf"] = self.split_text(&join_lines(&lines));
        }
        documents
    }

    async fn open_statement(&self, certificate: &Value) -> Value {
        let decode = |field: &Value| STANDARD.decode(text(field)).unwrap();
        let trust = self.platform.get(EXPORTER, "/v1/trustBundle").await;
        let root = PublicKey::new(Algorithm::Es256, &decode(&trust["rootKey"])).unwrap();
        let bundle = TrustBundle::open(&decode(&trust["bundle"]), &[root]).unwrap();

        let signed = Certificate::from_cose(&decode(&certificate["cose"])).unwrap();
        let statement =
            Statement::open(&decode(&certificate["sourcesStatement"]), &signed, &bundle);
        // The API calls this field otherwise.
        let sources = serde_json::to_string(&statement.unwrap().sources).unwrap();
        serde_json::from_str(&sources.replace("decided_by", "decidedBy")).unwrap()
    }

    /// The figures and company names of a text, and apart from them all its other words.
    fn split_text(&self, document: &str) -> Value {
        let document = self.replace_own_numbers(document);
        let is_separator = |letter: char| !letter.is_alphanumeric() && !"-,:".contains(letter);
        let mut words: BTreeSet<&str> = document
            .split(is_separator)
            .map(|word| word.trim_matches([',', ':', '-']))
            .filter(|word| !word.is_empty() && !is_id_or_time(word))
            .collect();

        // A number below 100 counts facts or pages.
        words.retain(|word| !word.parse().is_ok_and(|number: u8| number < 100));
        let (values, wording): (Vec<&str>, Vec<&str>) = words.into_iter().partition(|word| {
            word.ends_with("有限公司") || word.chars().filter(char::is_ascii_digit).count() > 2
        });
        json!({ "values": values, "wording": wording })
    }
}

/// True for the ids, digests, running numbers and times of day, which no two cars share.
fn is_id_or_time(word: &str) -> bool {
    let is_hex = word.len() >= 8
        && word
            .chars()
            .all(|letter| letter.is_ascii_hexdigit() || letter == '-');
    let is_day = tongguan_vocabulary::parse_day(word).is_some();
    let is_time = word.contains(':') && word.starts_with(|letter: char| letter.is_ascii_digit());
    let is_registry_version = word
        .split_once('-')
        .is_some_and(|(version, digest)| version.starts_with('v') && digest.len() == 16);
    is_registry_version
        || is_hex && !is_day
        || is_time
        || ["R-", "HT-"].iter().any(|prefix| word.starts_with(prefix))
}

/// The visible text of a printed page, without its copy of the signed record.
fn strip_markup(html: &str) -> String {
    let (_, body) = html.split_once("</style>").unwrap();
    let (body, _) = body.split_once(r#"<section class="all">"#).unwrap();
    let texts = body
        .split('<')
        .filter_map(|part| Some(part.split_once('>')?.1));
    texts.collect::<Vec<_>>().join(" ")
}

/// Joins the lines of a PDF. A Chinese name can break anywhere, and has no space there.
fn join_lines(lines: &[String]) -> String {
    let is_chinese = |letter: char| letter >= '一';
    let mut joined = String::new();
    for line in lines {
        if !(joined.ends_with(is_chinese) && line.starts_with(is_chinese)) {
            joined.push(' ');
        }
        joined.push_str(line);
    }
    joined
}
