//! Makes and checks certificates: COSE/CWT, QR codes, log proofs and status lists, without I/O.
//!
//! A certificate states a decision of the suite about one used car, with data that an officer can compare with the car. It is
//! **not** an official permit and never replaces one.
//!
//! - Issue: [`Record::sign`] → append [`Certificate::log_entry`] to the log → [`SignedCheckpoint::prove`] →
//!   [`Certificate::with_proof`]. Store all results together: a signature without a log entry is not a certificate.
//!   For an external key, use [`Record::to_be_signed`] and [`Certificate::attach`].
//! - Carry: [`Certificate::to_cose`], [`Certificate::to_qr_text`], [`qr`],
//!   [`Certificate::to_html`], [`Certificate::to_pdf`], [`Certificate::to_vc_jwt`], [`Record::to_json`].
//! - Check: [`verify()`] with a [`TrustBundle`] and a [`StatusList`]; the result is a [`Report`].
//! - Who stands behind its facts: [`Statement::open`] returns the [`Sources`].
//!
//! The format is published in `FORMAT.md` beside this crate, with test vectors.

pub mod bundle;
pub mod car;
mod cbor;
mod certificate;
mod cose;
pub mod demands;
mod error;
mod html;
mod json;
pub mod log;
mod pdf;
mod print_content;
mod print_details;
pub mod qr;
pub mod record;
mod signer;
pub mod sources;
pub mod status;
mod values;
mod vc;
pub mod verify;

pub use bundle::{Trust, TrustBundle, TrustedKey};
pub use car::{Comparison, MatchResult, SeenOnCar, make_in_two_scripts};
pub use certificate::{Certificate, MAX_COSE};
pub use cose::{MessageKind, ToBeSigned};
pub use demands::Demands;
pub use error::{Error, Result, Violation, Violations};
pub use log::{Checkpoint, LogProof, NoteKey, NoteKeyKind, SignedCheckpoint, Tree, Witness};
pub use print_details::{Condition, Photograph, PrintDetails, RussianDetails};
pub use record::{
    Compared, Decision, Evidence, EvidenceKind, Outcome, PackRef, Record, StatusRef, Vehicle,
};
pub use signer::{Algorithm, FileKey, PublicKey, Signature, Signer};
pub use sources::{Sources, Statement};
pub use status::{Status, StatusList};
pub use values::{Digest, HexBytes, HexError, KeyId, Salt, Timestamp};
pub use verify::{Live, Reason, Report, Side, Verdict, Verifier, VerifyOptions, verify};
