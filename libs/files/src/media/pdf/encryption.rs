//! Opens a PDF that is protected against editing: it is encrypted, but its password is empty.
//!
//! Only strings and streams are encrypted, so names can be searched as in any PDF. Streams are decrypted one at a time, because a
//! whole parsed document can take a hundred times the memory of its file.

use std::borrow::Cow;

use lopdf::encryption::decrypt_object;
use lopdf::{Document, EncryptionState};

use super::{Stream, Streams, list_names, parse_object, resolve_reference};
use crate::media::{FileFault, FileRefusal};

const AES_BLOCK_BYTES: usize = 16;

/// The cipher of a document's streams; `None` if they are not encrypted.
pub(in crate::media) struct Cipher(Option<EncryptionState>);

impl Cipher {
    /// Fails if the document is encrypted, and the empty password does not open it.
    pub(in crate::media) fn of_document(bytes: &[u8]) -> Result<Self, FileRefusal> {
        let mut streams = Streams::of(bytes);
        let last_trailer = streams
            .by_ref()
            .flatten()
            .map(|stream| stream.text_before)
            .filter(|text| find_entry(text, b"Encrypt").is_some())
            .last();
        let is_at_end = find_entry(streams.rest, b"Encrypt").is_some();
        let Some(trailer) = is_at_end.then_some(streams.rest).or(last_trailer) else {
            return Ok(Self(None));
        };

        let state = open_with_empty_password(bytes, trailer).ok_or_else(|| {
            FileFault::Password
                .because("the PDF is encrypted, and does not open without a password")
        })?;
        Ok(Self(Some(state)))
    }

    /// The data of a stream. Data that cannot be decrypted stay as they are, and so count as damaged.
    pub(in crate::media) fn decrypt<'a>(&self, stream: &Stream<'a>) -> Cow<'a, [u8]> {
        let decrypt = |data: &[u8]| {
            let state = self.0.as_ref()?;
            let mut object = lopdf::Stream::new(stream.parse_dictionary()?, data.to_vec()).into();
            decrypt_object(state, stream.id()?, &mut object).ok()?;
            Some(std::mem::take(&mut object.as_stream_mut().ok()?.content))
        };

        // RC4 takes the line break after the data for more data, which does no harm. AES needs whole blocks.
        let whole_blocks = &stream.data[..stream.data.len() / AES_BLOCK_BYTES * AES_BLOCK_BYTES];
        decrypt(stream.data)
            .or_else(|| decrypt(whole_blocks))
            .map_or(Cow::Borrowed(stream.data), Cow::Owned)
    }
}

/// The text after the last key with this name.
fn find_entry<'a>(text: &'a [u8], key: &[u8]) -> Option<&'a [u8]> {
    list_names(text)
        .filter(|(name, _)| **name == *key)
        .last()
        .map(|(_, value)| value)
}

/// Derives the key from the two entries of the trailer on which it depends.
fn open_with_empty_password(bytes: &[u8], trailer: &[u8]) -> Option<EncryptionState> {
    let parameters = resolve_reference(bytes, parse_object(find_entry(trailer, b"Encrypt")?)?)?;

    let mut document = Document::new();
    let parameters_id = document.add_object(parameters);
    document.trailer.set("Encrypt", parameters_id);
    if let Some(file_id) = find_entry(trailer, b"ID").and_then(parse_object) {
        document.trailer.set("ID", file_id);
    }
    document.authenticate_user_password("").ok()?;
    EncryptionState::decode(&document, "").ok()
}
