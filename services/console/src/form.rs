//! Parses forms with files.

use axum::body::Body;
use bytes::Bytes;
use http::{HeaderValue, header};
use http_body_util::BodyExt as _;
use multer::{Constraints, Multipart, SizeLimit};
use tongguan_files::FormPart;
use tongguan_files::media::len_without_jpeg_trailer;
use tongguan_language::Language;
use tongguan_meters::count_upload_refusal;
use tongguan_rpc::{MemoryBudget, MemoryReservation};

use crate::api::{ApiError, refusal_error};
use crate::browser_request::BrowserRequest;
use crate::texts::text;

/// Maximum size of any form with files, in bytes: the server takes no more.
pub(crate) const MAX_UPLOAD_BYTES: u64 = tongguan_rpc::MAX_BODY_BYTES as u64;

/// The memory for the forms of signed-in users.
static USER_FORMS: MemoryBudget = MemoryBudget::new(128 << 20);
/// The memory for the forms that anybody may send. They cannot crowd out those of users.
static PUBLIC_FORMS: MemoryBudget = MemoryBudget::new(96 << 20);

/// A parsed form with its files.
#[derive(Default)]
pub(crate) struct MultipartForm {
    fields: Vec<(String, String)>,
    /// The files that the user chose.
    pub(crate) files: Vec<File>,
    _memory: Option<MemoryReservation>,
}

/// A file of a form, with its name and media type as the browser sent them.
pub(crate) struct File {
    /// Name of the form field.
    pub(crate) field: String,
    pub(crate) name: String,
    pub(crate) media_type: String,
    pub(crate) bytes: Bytes,
}

impl MultipartForm {
    /// A form with these fields.
    #[cfg(test)]
    pub(crate) fn of(fields: &[(&str, &str)]) -> Self {
        let fields = fields.iter();
        Self {
            fields: fields
                .map(|(name, text)| (name.to_string(), text.to_string()))
                .collect(),
            ..Self::default()
        }
    }

    /// Adds a field. Unless `append` is true, the new field replaces all fields of the same name.
    pub(crate) fn set_field(&mut self, name: &str, text: &str, append: bool) {
        self.fields.retain(|(field, _)| append || field != name);
        self.fields.push((name.to_owned(), text.to_owned()));
    }

    pub(crate) fn fields(&self) -> &[(String, String)] {
        &self.fields
    }

    /// Trimmed value of a field; empty if the field is absent.
    pub(crate) fn field(&self, name: &str) -> &str {
        self.all(name).next().unwrap_or_default()
    }

    /// All trimmed values of this name.
    pub(crate) fn all<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a str> {
        let named = self.fields.iter().filter(move |(field, _)| field == name);
        named.map(|(_, value)| value.trim())
    }
}

/// The name of a file as the API takes it.
pub(crate) fn shorten_file_name(name: &str) -> String {
    const MAX_CHARS: usize = 200;

    name.chars()
        .filter(|character| !character.is_control())
        .take(MAX_CHARS)
        .collect()
}

pub(crate) fn describe_size_limit(max_bytes: u64, language: Language) -> String {
    text!(
        language,
        "console-upload-too-large",
        megabytes = max_bytes >> 20
    )
}

/// True if the request contains a form with files.
pub(crate) fn has_files(request: &BrowserRequest) -> bool {
    multipart_boundary(request).is_some()
}

fn multipart_boundary(request: &BrowserRequest) -> Option<String> {
    let content_type = request.headers.get(header::CONTENT_TYPE)?.to_str().ok()?;
    multer::parse_boundary(content_type).ok()
}

/// Reads a form of a signed-in user. Refuses it with status 503 if all such forms together would take too much memory.
pub(crate) async fn read_multipart(
    request: &BrowserRequest,
    body: Body,
    max_bytes: u64,
) -> Result<MultipartForm, ApiError> {
    let form = read_within_budget(request, body, max_bytes, &USER_FORMS).await?;
    form.ok_or_else(|| refusal_error(503, text!(request.language, "refusal-overloaded")))
}

/// Like [`read_multipart`], for a picture of a certificate from a caller who may be anonymous.
pub(crate) async fn read_public_multipart(
    request: &BrowserRequest,
    body: Body,
    max_bytes: u64,
) -> Result<MultipartForm, ApiError> {
    let form = read_within_budget(request, body, max_bytes, &PUBLIC_FORMS).await?;
    form.ok_or_else(|| refusal_error(503, text!(request.language, "console-pictures-busy")))
}

/// Reserves memory as the form arrives, so that a sender cannot reserve more than it has sent. `None` if too little is left.
async fn read_within_budget(
    request: &BrowserRequest,
    body: Body,
    max_bytes: u64,
    budget: &'static MemoryBudget,
) -> Result<Option<MultipartForm>, ApiError> {
    let memory = budget.reservation();
    let form = parse_multipart(
        request,
        memory.count_body(tongguan_rpc::Body::new(body)),
        max_bytes,
    )
    .await;

    if memory.was_refused() {
        count_upload_refusal();
        return Ok(None);
    }
    Ok(Some(MultipartForm {
        _memory: Some(memory),
        ..form?
    }))
}

/// Reads a `multipart/form-data` body of at most `max_bytes` into fields and files. Leaves out empty files.
async fn parse_multipart(
    request: &BrowserRequest,
    body: tongguan_rpc::Body,
    max_bytes: u64,
) -> Result<MultipartForm, ApiError> {
    let locale = &request.locale();
    let boundary = multipart_boundary(request)
        .ok_or_else(|| refusal_error(400, text!(locale.language, "console-too-large")))?;

    let chunks = body.into_data_stream();
    let limit = SizeLimit::new().whole_stream(max_bytes);
    let limits = Constraints::new().size_limit(limit);
    let mut parts = Multipart::with_constraints(chunks, boundary, limits);

    let mut form = MultipartForm::default();
    let too_large = |_| refusal_error(413, &describe_size_limit(max_bytes, locale.language));
    while let Some(part) = parts.next_field().await.map_err(too_large)? {
        let disposition = part.headers().get(header::CONTENT_DISPOSITION);
        let FormPart { field, file_name } =
            FormPart::from_content_disposition(disposition.map_or(&[], HeaderValue::as_bytes));
        if let Some(name) = file_name {
            let content_type = part.content_type().map(ToString::to_string);

            // Phones append notes or a short film to a JPEG, which the API refuses.
            let mut bytes = part.bytes().await.map_err(too_large)?;
            bytes.truncate(len_without_jpeg_trailer(&bytes));

            let file = File {
                field,
                name,
                media_type: content_type.unwrap_or_default(),
                bytes,
            };
            // A page can offer a camera and a file chooser; the user leaves one of them empty.
            if !file.bytes.is_empty() {
                form.files.push(file);
            }
        } else {
            form.fields
                .push((field, part.text().await.map_err(too_large)?));
        }
    }
    Ok(form)
}
