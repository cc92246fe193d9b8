//! Signed notes (C2SP signed-note) with Ed25519 keys, and witness cosignatures (C2SP tlog-cosignature).

use std::borrow::Cow;
use std::fmt;
use std::str::FromStr;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::error::{Error, Result};
use crate::signer::{Algorithm, PublicKey, Signature, Signer};
use crate::values::{Digest, HexBytes, Timestamp};

/// Bytes of a key id, with which every signature begins.
const KEY_ID_BYTES: usize = 4;
/// The signature types of C2SP signed-note.
const LOG_SIGNATURE_TYPE: u8 = 0x01;
const WITNESS_SIGNATURE_TYPE: u8 = 0x04;

/// The use of a note key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum NoteKeyKind {
    /// Signs notes (signature type 0x01).
    Log,
    /// Cosigns checkpoints with a time (signature type 0x04).
    Witness,
}

impl NoteKeyKind {
    fn signature_type(self) -> u8 {
        match self {
            Self::Log => LOG_SIGNATURE_TYPE,
            Self::Witness => WITNESS_SIGNATURE_TYPE,
        }
    }
}

/// A named Ed25519 public key of a log or a witness.
///
/// Text form (a "vkey"): `name+0a1b2c3d+base64(type ‖ key)`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NoteKey {
    name: String,
    kind: NoteKeyKind,
    key: PublicKey,
    id: HexBytes<4>,
}

impl NoteKey {
    /// True for 1 to 64 printable ASCII characters without space or plus sign.
    pub fn is_valid_name(name: &str) -> bool {
        let is_allowed = |character: char| character.is_ascii_graphic() && character != '+';
        (1..=64).contains(&name.len()) && name.chars().all(is_allowed)
    }

    /// Creates a named key. The name has 1–64 printable ASCII characters without space or plus sign.
    pub fn new(name: &str, kind: NoteKeyKind, key: PublicKey) -> Result<Self> {
        if !Self::is_valid_name(name) {
            return Err(Error::Key(format!(
                "{name:?} is not a name for a note key: use 1 to 64 printable ASCII characters without space or plus sign"
            )));
        }
        if key.algorithm() != Algorithm::Ed25519 {
            return Err(Error::Key("a note key must be an Ed25519 key".to_owned()));
        }

        let hash = Digest::of_parts(&[
            name.as_bytes(),
            &[b'\n', kind.signature_type()],
            key.as_bytes(),
        ]);
        let mut id = [0; KEY_ID_BYTES];
        id.copy_from_slice(&hash.0[..KEY_ID_BYTES]);

        Ok(Self {
            name: name.to_owned(),
            kind,
            key,
            id: HexBytes(id),
        })
    }

    /// Its name; a log's name is the origin of its checkpoints.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The use of the key.
    pub fn kind(&self) -> NoteKeyKind {
        self.kind
    }

    /// The first 4 bytes of SHA-256(name ‖ "\n" ‖ type ‖ key).
    pub fn id(&self) -> HexBytes<4> {
        self.id
    }

    /// The public key.
    pub fn public_key(&self) -> &PublicKey {
        &self.key
    }

    /// Signs `text` (which ends in a newline) with this key's private half, and returns the signature line.
    ///
    /// The line of a witness contains `at`; the line of a log ignores it.
    pub(crate) fn sign(&self, signer: &dyn Signer, text: &str, at: Timestamp) -> Result<String> {
        if signer.public_key() != &self.key {
            return Err(Error::Key(format!(
                "the signer does not have the key {}",
                self.name
            )));
        }

        let mut bytes = self.id.0.to_vec();
        match self.kind {
            NoteKeyKind::Log => bytes.extend(signer.sign(text.as_bytes())?),
            NoteKeyKind::Witness => {
                bytes.extend(at.seconds().unsigned_abs().to_be_bytes());
                bytes.extend(signer.sign(cosignature_message(text, at).as_bytes())?);
            }
        }

        Ok(format!(
            "\u{2014} {} {}\n",
            self.name,
            STANDARD.encode(bytes)
        ))
    }

    /// The valid signature of this key in the note, if there is one; for a witness with its time.
    pub(crate) fn find_valid_signature(&self, note: &SignedNote<'_>) -> Option<VerifiedSignature> {
        note.signatures
            .iter()
            .filter(|line| line.name == self.name)
            .filter_map(|line| line.bytes.strip_prefix(&self.id.0))
            .find_map(|after_key_id| self.verify_signature_line(note.text, after_key_id))
    }

    /// Verifies the bytes that follow the key id in a signature line. A log writes only its signature there; a witness writes its
    /// time as eight bytes, and then its signature.
    fn verify_signature_line(&self, text: &str, bytes: &[u8]) -> Option<VerifiedSignature> {
        let (at, signed, signature) = match self.kind {
            NoteKeyKind::Log => (None, Cow::Borrowed(text), bytes),
            NoteKeyKind::Witness => {
                let (at, signature) = bytes.split_first_chunk::<8>()?;
                let seconds = i64::try_from(u64::from_be_bytes(*at)).ok()?;
                let at = Timestamp::from_seconds(seconds)?;
                (
                    Some(at),
                    Cow::Owned(cosignature_message(text, at)),
                    signature,
                )
            }
        };

        let is_valid = self.key.verifies(signed.as_bytes(), signature);
        let signature = signature.try_into().ok()?;
        is_valid.then_some(VerifiedSignature { at, signature })
    }
}

/// A signature that was checked.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VerifiedSignature {
    pub(crate) at: Option<Timestamp>,
    pub(crate) signature: Signature,
}

/// The message that a witness signs: the checkpoint's text, preceded by the time of the cosignature.
fn cosignature_message(text: &str, at: Timestamp) -> String {
    format!("cosignature/v1\ntime {}\n{text}", at.seconds())
}

impl fmt::Display for NoteKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut key = vec![self.kind.signature_type()];
        key.extend(self.key.as_bytes());
        write!(f, "{}+{}+{}", self.name, self.id, STANDARD.encode(key))
    }
}

impl FromStr for NoteKey {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let invalid_key = || Error::Key(format!("{text:?} is not a note key"));
        let (name, rest) = text.split_once('+').ok_or_else(invalid_key)?;
        let (id, key) = rest.split_once('+').ok_or_else(invalid_key)?;
        let bytes = STANDARD.decode(key).map_err(|_| invalid_key())?;

        let (kind, raw) = match bytes.split_first().ok_or_else(invalid_key)? {
            (&LOG_SIGNATURE_TYPE, raw) => (NoteKeyKind::Log, raw),
            (&WITNESS_SIGNATURE_TYPE, raw) => (NoteKeyKind::Witness, raw),
            _ => return Err(invalid_key()),
        };

        let key = Self::new(name, kind, PublicKey::new(Algorithm::Ed25519, raw)?)?;
        if key.id.to_string() == id {
            Ok(key)
        } else {
            Err(invalid_key())
        }
    }
}

/// A parsed note: its text with the final newline, and its signature lines.
pub(crate) struct SignedNote<'a> {
    pub(crate) text: &'a str,
    signatures: Vec<SignatureLine<'a>>,
}

/// One signature under a note: the name of the key, and the decoded bytes, which begin with the key's id.
struct SignatureLine<'a> {
    name: &'a str,
    bytes: Vec<u8>,
}

impl<'a> SignedNote<'a> {
    const MAX_BYTES: usize = 16_384;
    const MAX_SIGNATURES: usize = 32;

    /// Splits a signed note into its text and its signature lines, without verifying them.
    pub(crate) fn parse(note: &'a str) -> Result<Self> {
        let malformed = |problem: &str| Error::malformed("signed note", problem);
        if note.len() > Self::MAX_BYTES {
            return Err(Error::TooLarge {
                part: "signed note",
                limit: Self::MAX_BYTES,
            });
        }

        let split = note
            .rfind("\n\n")
            .ok_or_else(|| malformed("no blank line before the signatures"))?;
        let text = &note[..=split];
        let lines = &note[split + 2..];
        if !lines.ends_with('\n') {
            return Err(malformed("no newline at the end"));
        }

        let mut signatures = Vec::new();
        for line in lines.split_terminator('\n') {
            let (name, encoded) = line
                .strip_prefix("\u{2014} ")
                .and_then(|rest| rest.split_once(' '))
                .ok_or_else(|| malformed("a signature line is not `— name base64`"))?;
            let bytes = STANDARD
                .decode(encoded)
                .map_err(|_| malformed("a signature is not base64"))?;
            if bytes.len() <= KEY_ID_BYTES || signatures.len() == Self::MAX_SIGNATURES {
                return Err(malformed(
                    "a signature is too short, or there are more than 32",
                ));
            }
            signatures.push(SignatureLine { name, bytes });
        }
        Ok(Self { text, signatures })
    }
}
