//! Errors of clearance.

mod status;

use std::collections::BTreeSet;

use tongguan_certificate as certificate;
use tongguan_files::media::FileRefusal;
use tongguan_rpc::{Invalid, PageTokenError, PeerError, Violation};
use tongguan_storage as storage;
use tongguan_vocabulary::{FieldFault, Vin};
use uuid::Uuid;

use crate::domain::cases::case::PermissionObstacle;
use crate::domain::cases::judgement::StaleJudgement;
use crate::domain::cases::state_chart::IllegalTransition;
use crate::domain::certificates::approved::ApprovedStepError;
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::domain::supervision::OfficerActionError;

/// An error of the clearance service.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The tenant has no such case.
    #[error("case {id} does not exist")]
    CaseNotFound {
        /// The requested id.
        id: Uuid,
    },
    /// The tenant has no such batch.
    #[error("licence batch {id} does not exist")]
    BatchNotFound {
        /// The requested id.
        id: Uuid,
    },
    /// The tenant has no such certificate.
    #[error("certificate {id} does not exist")]
    CertificateNotFound {
        /// The requested id.
        id: Uuid,
    },
    /// No compliance status is recorded for the exporter.
    #[error("no standing is recorded for exporter {exporter}")]
    StandingNotFound {
        /// The requested exporter.
        exporter: String,
    },
    /// The tenant has no such company, contract, inspection body or buyer's link.
    #[error("this {kind} does not exist")]
    TradeRecordNotFound {
        /// What was requested.
        kind: &'static str,
    },
    /// The caller's company is not stored.
    #[error(
        "the organisation in the caller's token has no company here: store it with SaveCompany"
    )]
    CompanyMissing,
    /// The exporter has another contract with this number.
    #[error("there is already a contract with the number {number:?}")]
    ContractNumberTaken {
        /// The number.
        number: String,
    },
    /// The secret opens no link.
    #[error("the link is unknown, has expired, or was withdrawn")]
    BuyerLinkInvalid,
    /// The registry has no such vehicle, or another exporter holds it.
    #[error("VIN {} is not registered for this exporter: register it first", .vin.as_str())]
    VehicleNotRegistered {
        /// The VIN.
        vin: Vin,
    },
    /// The case has no such document.
    #[error("document {id} does not exist in this case, or was replaced")]
    DocumentNotFound {
        /// The requested id.
        id: Uuid,
    },
    /// The exporter has not stored a file with this hash, or the file was erased.
    #[error(
        "no file is stored under the SHA-256 {sha256}: the exporter can upload it with UploadDocumentFile"
    )]
    FileNotFound {
        /// The requested hash.
        sha256: String,
    },
    /// An uploaded file is too large, does not match its hash, or is not of an accepted type.
    #[error("the file is not stored: {0}. A document may also be attached with its hash alone")]
    FileRefused(#[from] FileRefusal),
    /// The file may be sound, but the installation cannot take it now.
    #[error("the file is not stored: {0}. A document may also be attached with its hash alone")]
    FileNotAccepted(String),
    /// The caller sees the case, but does not decide about it.
    #[error("only the exporter, officers and the operator may open the file of a document")]
    FileClosed,
    /// The maximum number of uploads is in progress.
    #[error("too many files are being uploaded; try again in a second")]
    UploadsBusy,
    /// The bucket of documents cannot be used.
    #[error("the store of documents cannot be used")]
    Bucket(#[from] tongguan_files::StoreError),
    /// No paper was printed under this number.
    #[error(
        "no paper was printed under the number {number}: print the paper with the exporter's own token"
    )]
    PrintNotFound {
        /// The requested print number.
        number: String,
    },
    /// The print has no scan yet.
    #[error("no scan is attached to the print {number}")]
    PrintNotScanned {
        /// The requested print number.
        number: String,
    },
    /// The record lacks values that a paper needs.
    #[error("the paper lacks values: {}", .missing.iter().map(|value| value.field.as_str()).collect::<Vec<_>>().join(", "))]
    PaperIncomplete {
        /// All missing values.
        missing: Vec<Violation>,
    },
    /// The paper is not offered for these cars.
    #[error("the paper is not offered: {}", .problems.first().map_or("", String::as_str))]
    PaperNotOffered {
        /// All reasons.
        problems: Vec<String>,
    },
    /// A value changed after the paper was printed.
    #[error("the paper is outdated, so print, seal and scan it again: {}", .problems.first().map_or("", String::as_str))]
    PaperOutdated {
        /// The changed values.
        problems: Vec<String>,
    },
    /// A paper could not be written.
    #[error("the paper cannot be written")]
    Papers(#[from] tongguan_papers::Error),
    /// The operator's templates or tables of papers have a mistake.
    #[error("clearance.service.papers_folder cannot be used: {0}")]
    PapersFolder(tongguan_papers::Error),
    /// There is no such status list.
    #[error("status list {name:?} does not exist")]
    StatusListNotFound {
        /// The requested name.
        name: String,
    },
    /// The log has no such tile yet.
    #[error("the log has no such tile")]
    TileNotFound,
    /// The VIN already has an open case.
    #[error("there is an open case for VIN {}", .vin.as_str())]
    CaseOpen {
        /// The VIN.
        vin: Vin,
    },
    /// The vehicle left China, or another case holds a certificate for it.
    #[error("VIN {} has left China, or has a certificate under another case; if that is wrong, ask an authority to revoke that certificate", .vin.as_str())]
    VehicleExported {
        /// The VIN.
        vin: Vin,
    },
    /// The caller is not the exporter of record.
    #[error(
        "only the exporter of record {exporter} may do this (谁出口谁申领): use a token whose claim `org` names it"
    )]
    NotExporterOfRecord {
        /// Its unified social credit code.
        exporter: String,
    },
    /// The marketplace agent has no valid mandate from the exporter.
    #[error("a marketplace agent needs the exporter's mandate to prepare a case (example in /docs): {}", .problems.join("; "))]
    MandateMissing {
        /// All problems found.
        problems: Vec<String>,
    },
    /// Another call changed a record since it was read.
    #[error("another call has changed {record}: read it again, then repeat the call")]
    ChangedMeanwhile {
        /// The record, such as "the contract HY-1".
        record: String,
    },
    /// There is no proposal to drop.
    #[error("no override of this case waits for a second person")]
    NoPendingOverride,
    /// The entry is unknown, or settled already.
    #[error(
        "the history of this car has no open entry with this entry_id: read it with GetCarHistory"
    )]
    NoOpenEntry,
    /// The entry is unknown, or not settled.
    #[error(
        "the history of this car has no settled entry with this entry_id: read it with GetCarHistory"
    )]
    NoSettledEntry,
    /// There is no exit to correct.
    #[error("this case has no recorded exit")]
    NoRecordedExit,
    /// There is no arrival to take back.
    #[error("this certificate has no recorded arrival")]
    NoRecordedArrival,
    /// The state chart does not allow the step.
    #[error(transparent)]
    Illegal(#[from] IllegalTransition),
    /// Only an expired case is renewed.
    #[error(
        "the case is {state}, and only an expired case can be renewed; with revoke_certificate, a certified or an invalidated one too"
    )]
    NotExpired {
        /// The current state.
        state: &'static str,
    },
    /// The certificate has expired by a clock that has jumped, so its case has not ended yet.
    #[error(
        "the certificate's last day has passed, but the computer's clock has jumped ahead, so the case expires only after eight hours of running time: check the date; if it is right, wait, or set revoke_certificate for a car that has not left"
    )]
    ExpiryHeldByClock,
    /// The state of the batch does not allow the step.
    #[error("a batch in state {state} does not allow {step}")]
    BatchIllegal {
        /// The current state.
        state: &'static str,
        /// The requested step.
        step: &'static str,
        /// The allowed steps.
        legal: Vec<String>,
    },
    /// The change breaks a rule of licence batches.
    #[error("this breaks a rule of licence batches: {}", join_faults(.problems))]
    BatchRule {
        /// All problems found.
        problems: Vec<FieldFault>,
    },
    /// The licence or the declaration does not match the batch or the case.
    #[error("the licence or declaration does not match: {}", join_faults(.problems))]
    LicenceRule {
        /// All problems found.
        problems: Vec<FieldFault>,
    },
    /// A step of an export declaration is refused for all its cars.
    #[error("the declaration is refused, and no car was changed: {}", join_codes(.faults))]
    DeclarationRefused {
        /// All faults, each with the code of its reason at the border.
        faults: Vec<Violation>,
    },
    /// The certificate does not allow the step.
    #[error(transparent)]
    Certificate(#[from] CertificateRefusal),
    /// Customs must consume the certificate before an exit or an arrival is recorded.
    #[error(
        "no export is recorded under the certificate. In China, consume it before you record the exit; on arrival, stop the car"
    )]
    CertificateNotUsed,
    /// Only offices of authorities may subscribe to cases of others.
    #[error("only offices of authorities can subscribe; one abroad needs a country in its token")]
    NotAnAuthority,
    /// A used car that cleared export may not return.
    #[error("a used car that cleared export cannot be returned (不得退运)")]
    ReturnRefused,
    /// The case rules out a permission that the state chart allows.
    #[error(transparent)]
    Objection(#[from] PermissionObstacle),
    /// A second person must confirm the override.
    #[error("a second person must confirm; {first} proposed it")]
    SecondPersonRequired {
        /// The person who proposed it.
        first: String,
    },
    /// Only people may propose and confirm an override.
    #[error("an override is proposed and confirmed by people, not by systems")]
    PersonRequired,
    /// The pending override has another outcome.
    #[error("the pending override has another outcome")]
    OverrideDiffers,
    /// The worker's claim is stale, or another writer changed the case first.
    #[error("case {id} was changed by another writer; read it again")]
    WriteConflict {
        /// The case.
        id: Uuid,
    },
    /// The case changed after its car was judged.
    #[error(transparent)]
    Stale(#[from] StaleJudgement),
    /// The request has invalid fields.
    #[error(transparent)]
    Invalid(#[from] Invalid),
    /// A page token or resume token is invalid.
    #[error(transparent)]
    Page(#[from] PageTokenError),
    /// A call to a peer service failed.
    #[error(transparent)]
    Peer(#[from] PeerError),
    /// The store failed.
    #[error(transparent)]
    Storage(#[from] storage::Error),
    /// The issuer failed.
    #[error("the certificate issuer failed")]
    Issuer(#[source] certificate::Error),
    /// A key file cannot be read or written.
    #[error("the issuer's key {file} cannot be read or written")]
    Key {
        /// Its path.
        file: String,
        /// Why.
        source: std::io::Error,
    },
    /// Too many signatures already wait for the signing token.
    #[error("the signing token is busy: {waiting} signatures are waiting")]
    SignerBusy {
        /// Number of waiting signatures.
        waiting: usize,
    },
    /// Key files are missing, and the caller does not create them.
    #[error("the issuer's key files are missing: {}", .files.join(", "))]
    KeysMissing {
        /// Their paths.
        files: Vec<String>,
    },
    /// The configured status list size differs from the size used by issued certificates.
    #[error(
        "status_list_size is {requested}, but issued certificates use status lists of size {stored}: set it back"
    )]
    ListSize {
        /// The size used by issued certificates.
        stored: u32,
        /// The configured size.
        requested: u32,
    },
    /// No configured root key has signed the stored trust bundle.
    #[error(
        "the stored trust bundle is signed by another root key, which earlier certificates need: restore that key, or add \
         its public key to `former_roots`"
    )]
    RootChanged,
    /// The configured verification page cannot be opened from a printed certificate.
    #[error(
        "clearance.service.verification_page is {page:?}; it must begin with https:// and have at most 200 characters"
    )]
    VerificationPage {
        /// The configured address.
        page: String,
    },
    /// The public address of the status lists cannot be written into certificates.
    #[error(
        "clearance.service.status_list_address is {address:?}: write the gateway's public address, such as \
         https://clearance.example.org, in at most {max_bytes} ASCII characters and without a query"
    )]
    StatusListAddress {
        /// The configured address.
        address: String,
        /// The greatest length.
        max_bytes: usize,
    },
    /// The issuer's name cannot be part of the log's name.
    #[error(
        "clearance.service.issuer is {0:?}: use at most 60 ASCII characters without a space or a plus sign, such as clearance.example.org"
    )]
    IssuerName(String),
    /// The file with the manufacturers of the MIIT Announcement cannot be used.
    #[error("the list of manufacturers {path} cannot be read: {why}")]
    Manufacturers {
        /// Its path.
        path: String,
        /// The problem.
        why: String,
    },
    /// The certificate was presented in another country than its destination.
    #[error(
        "the certificate is genuine, but for {destination}: only customs there records its arrival; the issuer was told"
    )]
    OtherDestination {
        /// The destination on the certificate.
        destination: String,
    },
    /// The car was reported stolen after its export.
    #[error(
        "the car was reported stolen in China after its export: hold it, and report the result with ReportImport"
    )]
    ReportedStolen,
    /// Fewer witnesses than the quorum cosigned the log since the start.
    #[error("the log's checkpoint is not cosigned by enough witnesses yet")]
    NotCosigned,
    /// The stored log is damaged or does not match its last signed checkpoint. The service then does not start.
    #[error("the stored transparency log does not match its last signed checkpoint")]
    LogDamaged,
    /// The operator has not released this restored copy yet.
    #[error(
        "this installation is a restored copy, and its original may still use the same certificates and invoice numbers: once the original is stopped, run `tongguan restore --original-is-stopped`"
    )]
    RestoredCopy,
    /// This database or that of a peer went back in time, and the operator has not acknowledged that yet.
    #[error(
        "the issuer has lost data, and vouches for no certificate until its operator has entered them again: `tongguan doctor` says what to do"
    )]
    HeldAfterLoss,
    /// A witness saw a log that the stored log does not continue: an old copy was restored, or the log forked. The service then
    /// does not start and signs nothing.
    #[error(
        "witness {witness} saw {seen} entries in this log, but the stored log has {stored} and does not continue them"
    )]
    WitnessDisagrees {
        /// The name of the witness.
        witness: String,
        /// Number of entries that the witness saw.
        seen: u64,
        /// Number of entries in the store.
        stored: u64,
    },
    /// A witness disagreed while this process ran. The process signs, reserves and uses nothing until an operator intervenes.
    #[error("certificates cannot be issued, reserved or used until an operator intervenes: {why}")]
    Barred {
        /// The difference that the witness found.
        why: String,
    },
}

impl From<certificate::Error> for Error {
    fn from(error: certificate::Error) -> Self {
        Self::Issuer(error)
    }
}

impl From<OfficerActionError> for Error {
    fn from(rejection: OfficerActionError) -> Self {
        match rejection {
            OfficerActionError::Illegal(illegal) => illegal.into(),
            OfficerActionError::Objection(objection) => objection.into(),
            OfficerActionError::Certificate(refusal) => refusal.into(),
            OfficerActionError::Reinstatement(error) => error.into(),
            OfficerActionError::Stale(stale) => stale.into(),
            OfficerActionError::SamePerson(first) => Self::SecondPersonRequired { first },
            OfficerActionError::OverrideDiffers => Self::OverrideDiffers,
        }
    }
}

impl From<ApprovedStepError> for Error {
    fn from(error: ApprovedStepError) -> Self {
        match error {
            ApprovedStepError::Certificate(refusal) => refusal.into(),
            ApprovedStepError::Illegal(illegal) => illegal.into(),
            ApprovedStepError::Stale(stale) => stale.into(),
        }
    }
}

impl Error {
    pub(crate) fn licence_number_taken() -> Self {
        Self::LicenceRule {
            problems: vec![FieldFault::number_taken(
                "the licence number is recorded for another batch; if that was a mistake, take it back there with TakeBackLicence",
            )],
        }
    }

    /// The error for one wrong field.
    pub(crate) fn invalid_field(field: &str, fault: FieldFault) -> Self {
        Self::Invalid(Invalid::of_field(field, fault))
    }
}

fn join_faults(faults: &[FieldFault]) -> String {
    let descriptions: Vec<String> = faults.iter().map(ToString::to_string).collect();
    descriptions.join("; ")
}

/// Each code once, because twenty cars often have the same fault.
fn join_codes(faults: &[Violation]) -> String {
    let codes: BTreeSet<&str> = faults.iter().map(|fault| fault.reason.as_str()).collect();
    Vec::from_iter(codes).join(", ")
}
