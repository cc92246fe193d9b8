//! Unpacks request bodies: compressed ones, and files in multipart forms.

use std::io::{self, Read};

use bytes::Bytes;
use flate2::read::{DeflateDecoder, MultiGzDecoder, ZlibDecoder};
use futures::{Stream, StreamExt as _, TryStreamExt as _};
use http::request::Parts;
use http::{HeaderMap, HeaderValue, header};
use http_body::Body as _;
use http_body_util::{BodyExt as _, Full, Limited};
use multer::{Constraints, Multipart, SizeLimit};
use tongguan_files::FormPart;
use tongguan_meters::count_upload_refusal;
use tongguan_rpc::{Body, MemoryBudget, MemoryReservation, discard_body, run_blocking};

use super::rest::{body_error, read_body};
use crate::Error;

/// Maximum number of bytes in the text fields of a form.
const MAX_FIELD_BYTES: usize = 64 * 1024;

/// The memory for the files that callers with a token send over plain HTTP: two of the largest, and some small ones.
static FILES: MemoryBudget = MemoryBudget::new(116 << 20);

#[derive(Clone, Copy)]
enum ContentCoding {
    Gzip,
    Deflate,
    Brotli,
    Zstd,
}

impl ContentCoding {
    /// Reads `Content-Encoding`; `None` for a body that is not compressed.
    fn from_headers(headers: &HeaderMap) -> Result<Option<Self>, Error> {
        let Some(value) = headers.get(header::CONTENT_ENCODING) else {
            return Ok(None);
        };

        let name = value.as_bytes().trim_ascii().to_ascii_lowercase();
        match name.as_slice() {
            b"gzip" | b"x-gzip" => Ok(Some(Self::Gzip)),
            b"deflate" => Ok(Some(Self::Deflate)),
            b"br" => Ok(Some(Self::Brotli)),
            b"zstd" => Ok(Some(Self::Zstd)),
            b"" | b"identity" => Ok(None),
            // Some clients name their character set here.
            label if tongguan_text::Encoding::for_label(label).is_some() => Ok(None),
            _ => Err(Error::BodyUnreadable(
                "content-encoding must be one of gzip, deflate, br and zstd".to_owned(),
            )),
        }
    }

    /// Recognises a file such as `cars.csv.gz` by its first bytes.
    fn from_magic_bytes(file: &[u8]) -> Option<Self> {
        match file {
            [0x1f, 0x8b, ..] => Some(Self::Gzip),
            [0x28, 0xb5, 0x2f, 0xfd, ..] => Some(Self::Zstd),
            _ => None,
        }
    }

    fn decoder<'a>(self, compressed: &'a [u8]) -> io::Result<Box<dyn Read + 'a>> {
        Ok(match self {
            Self::Gzip => Box::new(MultiGzDecoder::new(compressed)),
            // HTTP's deflate has the header of zlib, but some clients leave it out.
            Self::Deflate if has_zlib_header(compressed) => Box::new(ZlibDecoder::new(compressed)),
            Self::Deflate => Box::new(DeflateDecoder::new(compressed)),
            Self::Brotli => Box::new(brotli::Decompressor::new(compressed, 1 << 16)),
            Self::Zstd => Box::new(zstd::Decoder::with_buffer(compressed)?),
        })
    }

    /// Decompresses on another thread, and stops as soon as the result exceeds the limit or the memory for files.
    async fn decompress(
        self,
        compressed: Bytes,
        max_bytes: usize,
        memory: Option<MemoryReservation>,
    ) -> Result<Bytes, Error> {
        const STEP_BYTES: u64 = 1 << 20;

        let decompress = move || {
            // A growing buffer would leave its smaller copies with the allocator. Pages that stay untouched take no memory.
            let mut decompressed =
                Vec::with_capacity(if memory.is_some() { max_bytes + 1 } else { 0 });
            let mut decoder = self.decoder(&compressed)?.take(max_bytes as u64 + 1);
            while let bytes @ 1.. = decoder
                .by_ref()
                .take(STEP_BYTES)
                .read_to_end(&mut decompressed)?
            {
                if let Some(memory) = &memory {
                    memory.grow(bytes).map_err(io::Error::other)?;
                }
            }
            Ok::<_, io::Error>(decompressed)
        };
        let decompressed = run_blocking(decompress)
            .await
            .map_err(|error| Error::BodyUnreadable(error.to_string()))?;

        if decompressed.len() > max_bytes {
            return Err(Error::BodyTooLarge(max_bytes));
        }
        Ok(decompressed.into())
    }
}

/// Decompresses one message of gRPC.
pub(super) async fn decompress_gzip(compressed: Bytes, max_bytes: usize) -> Result<Bytes, Error> {
    ContentCoding::Gzip
        .decompress(compressed, max_bytes, None)
        .await
}

/// True if the data begins with a zlib header (RFC 1950, section 2.2): the compression method is 8, and the two bytes are a
/// multiple of 31.
fn has_zlib_header(compressed: &[u8]) -> bool {
    let header = compressed.first_chunk::<2>();
    header.is_some_and(|header| {
        header[0] & 0x0f == 8 && u16::from_be_bytes(*header).is_multiple_of(31)
    })
}

/// Removes the content coding of a request. The limit holds before and after that.
pub(super) async fn decompress_body(
    parts: &mut Parts,
    body: Body,
    max_bytes: usize,
    memory: Option<MemoryReservation>,
) -> Result<Body, Error> {
    let Some(coding) = ContentCoding::from_headers(&parts.headers)? else {
        return Ok(body);
    };

    let compressed = read_body(body, max_bytes).await?;
    parts.headers.remove(header::CONTENT_ENCODING);
    if compressed.is_empty() {
        return Ok(Body::empty());
    }

    let decompressed = coding.decompress(compressed, max_bytes, memory).await?;
    let length = decompressed.len().into();
    parts.headers.insert(header::CONTENT_LENGTH, length);
    Ok(Body::new(Full::new(decompressed)))
}

/// An uploaded file with its parameters.
#[derive(Default)]
pub(super) struct UploadedFile {
    pub(super) bytes: Bytes,
    /// The file's name in a form; empty otherwise.
    pub(super) name: String,
    /// The pairs of the query, followed by the text fields of a form.
    pub(super) parameters: Vec<(String, String)>,
}

/// Receives a file: the body itself or the file in a form, compressed or not.
pub(super) async fn receive_file(
    parts: &mut Parts,
    body: Body,
    max_bytes: usize,
) -> Result<UploadedFile, Error> {
    receive_within_budget(parts, body, max_bytes, true).await
}

/// Receives a file whose bytes count against [`FILES`] for as long as they are in use. `unpacks_file` also decompresses a file
/// such as `cars.csv.gz`.
async fn receive_within_budget(
    parts: &mut Parts,
    body: Body,
    max_bytes: usize,
    unpacks_file: bool,
) -> Result<UploadedFile, Error> {
    let memory = FILES.reservation();
    let receive = async {
        // A body that states its length is refused before it is sent.
        let stated_bytes = body.size_hint().lower().min(max_bytes as u64);
        if memory.grow(stated_bytes as usize).is_err() {
            if !parts.headers.contains_key(header::EXPECT) {
                discard_body(body);
            }
            return Err(Error::UploadsBusy);
        }

        let body = decompress_body(
            parts,
            memory.count_body(body),
            max_bytes,
            Some(memory.clone()),
        )
        .await?;
        let mut file = read_file(parts, body, max_bytes).await?;
        if let Some(coding) = ContentCoding::from_magic_bytes(&file.bytes).filter(|_| unpacks_file)
        {
            file.bytes = coding
                .decompress(file.bytes, max_bytes, Some(memory.clone()))
                .await?;
        }
        Ok(file)
    };

    match receive.await {
        Ok(file) => Ok(UploadedFile {
            bytes: memory.attach_to(file.bytes),
            ..file
        }),
        Err(_) if memory.was_refused() => {
            count_upload_refusal();
            Err(Error::UploadsBusy)
        }
        Err(error) => Err(error),
    }
}

async fn read_file(parts: &Parts, body: Body, max_bytes: usize) -> Result<UploadedFile, Error> {
    let query = parts.uri.query().unwrap_or_default().as_bytes();
    let mut file = UploadedFile {
        parameters: form_urlencoded::parse(query).into_owned().collect(),
        ..UploadedFile::default()
    };

    let stated_length = parts
        .headers
        .get(header::CONTENT_LENGTH)
        .and_then(|length| length.to_str().ok()?.parse().ok());
    let capacity = stated_length.unwrap_or(max_bytes).min(max_bytes);
    if let Some(boundary) = multipart_boundary(&parts.headers) {
        read_multipart_form(body, boundary, max_bytes, capacity, &mut file).await?;
    } else {
        let chunks = Limited::new(body, max_bytes)
            .into_data_stream()
            .map_err(move |error| body_error(&error, max_bytes))
            .boxed();
        file.bytes = join_chunks(chunks, capacity).await?;
    }
    Ok(file)
}

/// Copies each chunk as it arrives. Joining them at the end would take twice the file's size.
async fn join_chunks<E>(
    mut chunks: impl Stream<Item = Result<Bytes, E>> + Unpin,
    capacity: usize,
) -> Result<Bytes, E> {
    let Some(first) = chunks.try_next().await? else {
        return Ok(Bytes::new());
    };
    let Some(second) = chunks.try_next().await? else {
        return Ok(first);
    };

    let mut bytes = Vec::with_capacity(capacity);
    bytes.extend_from_slice(&first);
    bytes.extend_from_slice(&second);
    while let Some(chunk) = chunks.try_next().await? {
        bytes.extend_from_slice(&chunk);
    }
    Ok(bytes.into())
}

/// Replaces a form by its file, for a route that takes a file without parameters.
pub(super) async fn extract_form_file(
    parts: &mut Parts,
    body: Body,
    max_bytes: usize,
) -> Result<Body, Error> {
    // A plain body is passed on in pieces, and so takes no memory here.
    let is_form = multipart_boundary(&parts.headers).is_some();
    if !is_form && ContentCoding::from_headers(&parts.headers)?.is_none() {
        return Ok(body);
    }

    let file = receive_within_budget(parts, body, max_bytes, is_form).await?;
    parts
        .headers
        .insert(header::CONTENT_LENGTH, file.bytes.len().into());
    Ok(Body::new(Full::new(file.bytes)))
}

fn multipart_boundary(headers: &HeaderMap) -> Option<String> {
    let content_type = headers.get(header::CONTENT_TYPE)?.to_str().ok()?;
    multer::parse_boundary(content_type).ok()
}

/// Reads the one file of a multipart form into `file`, and the form's text fields into its parameters.
async fn read_multipart_form(
    body: Body,
    boundary: String,
    max_bytes: usize,
    capacity: usize,
    file: &mut UploadedFile,
) -> Result<(), Error> {
    let unreadable = |error| match error {
        multer::Error::StreamSizeExceeded { .. } => Error::BodyTooLarge(max_bytes),
        multer::Error::StreamReadFailed(_) => Error::BodyIncomplete,
        error => Error::BodyUnreadable(error.to_string()),
    };
    let limits = Constraints::new().size_limit(SizeLimit::new().whole_stream(max_bytes as u64));
    let mut form = Multipart::with_constraints(body.into_data_stream(), boundary, limits);

    let mut files = 0;
    let mut field_bytes = 0;
    while let Some(field) = form.next_field().await.map_err(unreadable)? {
        let disposition = field.headers().get(header::CONTENT_DISPOSITION);
        let FormPart {
            field: name,
            file_name,
        } = FormPart::from_content_disposition(disposition.map_or(&[], HeaderValue::as_bytes));
        if file_name.is_some() || name == "file" {
            files += 1;
            file.name = file_name.unwrap_or_default();
            file.bytes = join_chunks(field, capacity).await.map_err(unreadable)?;
            continue;
        }

        let text = field.text().await.map_err(unreadable)?;
        field_bytes += name.len() + text.len() + 1;
        if field_bytes > MAX_FIELD_BYTES {
            let reason = "the form's text fields exceed 64 KiB; send the list as a file";
            return Err(Error::BodyUnreadable(reason.to_owned()));
        }
        file.parameters.push((name, text));
    }

    if files != 1 {
        let reason =
            format!("the form has {files} files; send one, as in `curl -F file=@cars.xlsx`");
        return Err(Error::BodyUnreadable(reason));
    }
    Ok(())
}
