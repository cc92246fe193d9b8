//! The files that a buyer downloads by a link, without signing in.

use axum::body::Body;
use http::Response;
use tongguan_api::clearance::v1::{BuyerFile, DownloadBuyerFileRequest};
use tongguan_language::Language;

use super::buyer_view::render_unavailable_link;
use super::paper_rows::number_with_revision;
use crate::address::{self, Address as _, Url};
use crate::locale::Locale;
use crate::pages::PublicContext;
use crate::pages::document_files::download_scan_file;
use crate::texts::{TEXTS, text};

/// The kinds of files that a link can offer.
pub(super) const DOWNLOADABLE: [&str; 4] = [
    "inspection-report",
    "proforma-invoice",
    "invoice",
    "packing-list",
];

pub(super) struct FileRow {
    pub(super) title: String,
    /// `None` while the file is not available.
    pub(super) url: Option<Url>,
}

impl FileRow {
    pub(super) fn new(file: &BuyerFile, secret: &str, locale: &Locale) -> Self {
        Self {
            title: name_file(&file.kind, &file.paper_number, file.revision, locale),
            url: file.available.then(|| file_url(&file.kind, secret, locale)),
        }
    }
}

pub(super) fn file_url(kind: &str, secret: &str, locale: &Locale) -> Url {
    address::BuyerFile(secret).with_query(&[("kind", kind), ("lang", locale.language.code())])
}

pub(super) fn label_kind(kind: &str, language: Language) -> &str {
    TEXTS
        .for_code("shipping-file", kind)
        .map_or(kind, |message| message.text(language))
}

fn name_file(kind: &str, number: &str, revision: u32, locale: &Locale) -> String {
    let number = number_with_revision(number, revision, locale);
    format!("{} {number}", label_kind(kind, locale.language))
        .trim_end()
        .to_owned()
}

pub(crate) async fn download_buyer_file(
    address::BuyerFile(secret): address::BuyerFile,
    PublicContext { console, request }: PublicContext,
) -> Response<Body> {
    let mut reader = request.locale();
    let chosen = request.field("lang").parse::<Language>().ok();
    reader.language = chosen.unwrap_or(request.language);

    let body = DownloadBuyerFileRequest {
        secret,
        kind: request.field("kind").to_owned(),
        language: chosen.map_or("", Language::code).to_owned(),
    };
    let gateway = console.api.client_for(&request, "");
    match gateway.call(&body).await {
        Ok(file) => {
            let name = name_file(&body.kind, &file.paper_number, file.revision, &reader);
            download_scan_file(&name, file.content)
        }
        Err(error) => {
            let refusal = text!(reader.language, "shipping-buyer-file-gone");
            render_unavailable_link(&request, reader, &error, refusal)
        }
    }
}
