//! `tongguan verify`: verifies a certificate, online with its issuer or offline with trust files.

mod certificate_input;
mod print;
mod sources;
mod trust;

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use serde::{Serialize, Serializer};
use serde_json::json;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tongguan_api::clearance::v1 as clearance;
use tongguan_border::headline::read_headline;
use tongguan_border::wire::{encode_decision, read_decision};
use tongguan_border::{BorderFacts, Decision, IssuerReach, Reason, Severity, decide_at_border};
use tongguan_certificate::verify::VerifyOptions;
use tongguan_certificate::{Digest, Report, SeenOnCar, Sources, Timestamp, Verdict, verify};
use tongguan_language::Language;
use tongguan_language::headline::Headline;
use tongguan_runtime::config::Loaded;
use tongguan_vocabulary::Clock;

use self::certificate_input::{extract_certificate_from_credential, read_presented_certificate};
pub(super) use self::print::age_in_words;
pub(super) use self::trust::IssuerClient;
use self::trust::{IssuerAnswer, OnlineCheck, ROOT_KEY_GIVEN, TrustData, read_root_key};
use super::{CommandError, output};
use crate::Settings;

/// Help text about the exit codes.
const EXIT_CODES: &str = "\
Exit codes:
- 0: the decision is RELEASE; that needs --root and --vin
- 1: the decision is STOP, as for REVOKED, OTHER_CAR, USED, EXPIRED, MALFORMED or a test certificate
- 2: wrong usage, or input that cannot be read
- 3: the issuer could not be reached
- 4: the decision is CHECK FIRST, and the car must wait: the check is incomplete (COULD_NOT_CHECK, STALE_STATUS), or something is
  unsettled, such as an open difference or another destination
- 5: the decision is CHECK FIRST for a doubt: a person must look, as when no VIN was compared or --root is missing

With --json the result is printed on standard output for every exit code. With exit code 2 or 3, nothing was verified.
The JSON then has the verdict COULD_NOT_CHECK, the reason input_unreadable or issuer_unreachable, and a field named error.";

#[derive(Debug, Args)]
#[command(after_help = EXIT_CODES)]
pub(super) struct VerifyArgs {
    /// Text of the QR code, or a file with the certificate.
    ///
    /// The file can be a picture (PNG, JPEG, WebP, TIFF, BMP or GIF), a web page (HTML), a PDF, a credential (vc.jwt) or an
    /// envelope (COSE).
    certificate: String,
    /// Do not contact the issuer; use only the files in --bundle.
    #[arg(long, requires = "bundle")]
    offline: bool,
    /// Folder with trust-bundle.cose, root-key.hex and, if available, status-list.cose.
    #[arg(long, value_name = "FOLDER")]
    bundle: Option<PathBuf>,
    /// File with the issuer's root key in hexadecimal, from a source other than the server or the bundle.
    ///
    /// Without it, the root key comes from the server or the bundle, and the decision is never RELEASE.
    #[arg(long, value_name = "FILE")]
    root: Option<PathBuf>,
    /// Address of the issuer; by default `server.listen` of the configuration. Not used with --bundle.
    #[arg(long, value_name = "URL")]
    server: Option<String>,
    /// Token of a customs officer. A reservation by that officer's office then does not stop the car.
    // Not read from the environment, because the server may be a stranger's.
    #[arg(long, conflicts_with = "bundle")]
    token: Option<String>,
    /// Time for which to verify the certificate (RFC 3339); by default now.
    #[arg(long, value_name = "INSTANT")]
    at: Option<String>,
    #[command(flatten)]
    car: CarArgs,
    /// Where the car is: leaving China, or arriving in the destination country.
    ///
    /// A used certificate stops a car that leaves China. On arrival, it shows that the car is recorded as exported.
    /// The --token of an office abroad always means import.
    #[arg(long, value_enum, default_value_t)]
    side: BorderSide,
    /// Greatest accepted age of the status list, such as 12h or 3d; the issuer's own limit also applies.
    #[arg(long, value_name = "AGE", value_parser = parse_age_in_seconds)]
    max_age: Option<u64>,
    /// Photograph file; checks that it is the very file whose digest is in the certificate.
    #[arg(long, value_name = "FILE")]
    photograph: Option<PathBuf>,
    /// Signed statement of sources (NAME.sources), which says who stands behind each fact; online, the issuer is asked.
    #[arg(long, value_name = "FILE")]
    sources: Option<PathBuf>,
    /// Judge a test certificate like a real one, instead of stopping it. Never use this for real cars.
    #[arg(long)]
    accept_test: bool,
    /// Language of the sentences: en, zh or ru. Codes, JSON and the causes of errors stay English.
    #[arg(long, value_name = "LANGUAGE")]
    lang: Option<Language>,
    /// Also print each single check, and the age of the trust bundle.
    #[arg(long)]
    why: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

/// Values read on the car; each is compared with the certificate.
#[derive(Debug, Args)]
struct CarArgs {
    /// VIN on the car, to compare with the certificate.
    #[arg(long, default_value = "", hide_default_value = true)]
    vin: String,
    /// Colour of the car as a word, such as `white`, to compare with the certificate.
    #[arg(long, default_value = "", hide_default_value = true)]
    colour: String,
    /// Make of the car, to compare with the certificate.
    #[arg(long, default_value = "", hide_default_value = true)]
    make: String,
    /// Engine number on the car, or its last characters, to compare with the certificate.
    #[arg(
        long,
        value_name = "NUMBER",
        default_value = "",
        hide_default_value = true
    )]
    engine: String,
    /// Number on the traction battery, or its last characters, to compare with the certificate.
    #[arg(
        long,
        value_name = "NUMBER",
        default_value = "",
        hide_default_value = true
    )]
    battery: String,
}

/// Where the car is.
#[derive(Debug, Clone, Copy, Default, ValueEnum)]
enum BorderSide {
    /// In China, before it leaves.
    #[default]
    Export,
    /// In the destination country.
    Import,
}

impl From<BorderSide> for clearance::Side {
    fn from(side: BorderSide) -> Self {
        match side {
            BorderSide::Export => Self::Export,
            BorderSide::Import => Self::Import,
        }
    }
}

/// Parses an age with its unit; returns seconds.
fn parse_age_in_seconds(text: &str) -> Result<u64, String> {
    [("s", 1), ("m", 60), ("h", 3_600), ("d", 86_400)]
        .into_iter()
        .find_map(|(unit, seconds)| {
            let count: u64 = text.strip_suffix(unit)?.parse().ok()?;
            count.checked_mul(seconds)
        })
        .ok_or_else(|| "is not a number with s, m, h or d behind it, such as 12h".to_owned())
}

/// The result, with the issuer's own answer if the issuer was asked.
#[derive(Serialize)]
struct Verification {
    #[serde(flatten)]
    report: Report,
    /// The issuer's current verdict; absent if the issuer was not asked or did not respond.
    issuer_says: Option<String>,
    /// Number of the export declaration, from the issuer.
    #[serde(skip_serializing_if = "Option::is_none")]
    declaration: Option<String>,
    /// Number of the export declaration for which the office of `--token` has reserved the certificate.
    #[serde(skip_serializing_if = "Option::is_none")]
    reserved_for: Option<String>,
    root_key: &'static str,
    /// True if the given photograph is the one that the certificate states; absent if none was given.
    photograph_matches: Option<bool>,
    /// Who stands behind the facts; null if that was not seen.
    sources: Option<Sources>,
    /// When the statement was signed, if the sources come from one.
    #[serde(skip_serializing_if = "Option::is_none")]
    sources_signed_at: Option<Timestamp>,
    /// The issuer's current findings about the car; absent if it has none, or was not asked.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    car_findings: Vec<tongguan_api::common::v1::CarFinding>,
    /// What the certificate calls itself; absent if the issuer was not asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    headline: Option<clearance::Headline>,
    /// The requirements that are still to be met; absent if there are none, or the issuer was not asked.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    conditions: Vec<String>,
    /// How the car met the four demands; absent if the issuer was not asked.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    demands: Vec<clearance::Demand>,
    /// What stands against the certificate beyond its verdict; absent if nothing does, or the issuer was not asked.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<clearance::LicenceBatchWarning>,
    /// What to do with the car.
    #[serde(serialize_with = "serialize_decision")]
    decision: Decision,
}

fn serialize_decision<S: Serializer>(
    decision: &Decision,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    encode_decision(decision).serialize(serializer)
}

impl Verification {
    /// `None` if the signature is not valid.
    fn to_headline(&self) -> Option<Headline> {
        let record = self.report.record.as_ref()?;
        Some(read_headline(self.headline.as_ref(), record.simulated))
    }
}

impl VerifyArgs {
    /// Verifies the certificate. With `--json`, a failure to read the input or to reach the issuer is printed as JSON too.
    pub(super) async fn run(
        self,
        settings: Result<Loaded<Settings>, CommandError>,
    ) -> Result<(), CommandError> {
        let json = self.json;
        let result = match settings {
            Ok(loaded) => self.verify_and_print(&loaded.settings).await,
            Err(error) => Err(error),
        };

        // A program that asked for JSON gets it even if nothing was verified.
        let failure = match &result {
            Err(CommandError::Input(error)) => Some(("input_unreadable", error)),
            Err(CommandError::Unreachable(error)) => Some(("issuer_unreachable", error)),
            _ => None,
        };
        if let Some((reason, error)) = failure.filter(|_| json) {
            let verdict = Verdict::CouldNotCheck;
            output::print_json(&json!({ "verdict": verdict, "reason": reason, "error": error }));
        }
        result
    }

    /// Verifies the certificate with the files of `--bundle`, or else with its issuer, and prints the result. Fails unless the
    /// decision is RELEASE.
    async fn verify_and_print(self, settings: &Settings) -> Result<(), CommandError> {
        let language = self.lang.filter(|_| !self.json).unwrap_or_default();
        let presented = read_presented_certificate(&self.certificate)?;
        let photograph = self
            .photograph
            .as_deref()
            .map(|file| std::fs::read(file).map_err(CommandError::file_error_mapper(file)))
            .transpose()?;
        let now = Timestamp::from(self.verification_time()?);
        let is_for_now = self.at.is_none();
        let seen_on_car = SeenOnCar {
            vin: self.car.vin,
            colour: self.car.colour,
            make: self.car.make,
            engine_tail: self.car.engine,
            battery_tail: self.car.battery,
        };

        let root = self.root.as_deref().map(read_root_key).transpose()?;
        let (trust, certificate, issuer_answer) = if let Some(folder) = &self.bundle {
            if self.server.is_some() {
                output::print_notice(
                    "--server is not used: with --bundle, only the folder is read",
                );
            }
            let trust = TrustData::read_folder(folder, root)?;
            let certificate = extract_certificate_from_credential(presented, &trust.bundle)?;
            (trust, certificate, IssuerAnswer::default())
        } else {
            let mut issuer =
                IssuerClient::connect(&super::server_url(self.server.clone(), settings), settings)?;
            let mut trust = issuer.fetch_trust_data(root).await?;
            let certificate = extract_certificate_from_credential(presented, &trust.bundle)?;
            let check = OnlineCheck {
                side: self.side.into(),
                token: self.token.as_deref(),
                seen: &seen_on_car,
                accepts_test: self.accept_test,
            };
            let issuer_answer = issuer
                .verify_online(&certificate, &mut trust, now, check)
                .await;
            (trust, certificate, issuer_answer)
        };

        // The issuer knows on which side the office of the token is.
        let response = issuer_answer.response.as_deref();
        let side = response
            .map_or_default(clearance::Verification::side)
            .max(self.side.into());
        let options = VerifyOptions {
            status: trust.status.as_ref(),
            live: issuer_answer.live,
            seen: Some(&seen_on_car),
            side: match side {
                clearance::Side::Import => tongguan_certificate::Side::Import,
                _ => tongguan_certificate::Side::Export,
            },
            max_age: self.max_age,
            ..VerifyOptions::default()
        };
        let mut report = verify(&certificate, &trust.bundle, &options, now);
        issuer_answer.apply_to_report(&mut report, is_for_now);

        // The issuer's answer is newer than any statement.
        let statement = self
            .sources
            .filter(|_| report.record.is_some())
            .map(|file| sources::open_sources_statement(&file, &certificate, &trust.bundle))
            .transpose()?
            .filter(|_| issuer_answer.sources.is_none());

        let certified_vehicle = report.record.as_ref().map(|record| &record.vehicle);
        let photograph_matches = photograph
            .zip(certified_vehicle)
            .map(|(bytes, vehicle)| vehicle.photograph == Some(Digest::of(&bytes)));

        let reach = match (response, &self.bundle) {
            (Some(_), _) => IssuerReach::Answered,
            (None, Some(_)) => IssuerReach::NotAsked,
            (None, None) => IssuerReach::Silent,
        };
        let mut facts = BorderFacts::from_report(&report, side, reach, response);
        facts.accepts_test |= self.accept_test;
        if trust.root_key != ROOT_KEY_GIVEN && report.record.is_some() {
            facts.remarks.push(Reason::RootNotChosen);
        }
        if photograph_matches == Some(false) {
            facts.remarks.push(Reason::OtherPhotograph);
        }

        let (mut decision, _) = decide_at_border(&facts);
        if let Some(response) = response {
            decision = decision.with_newer_reasons(&read_decision(response));
        }

        let verification = Verification {
            photograph_matches,
            report,
            issuer_says: issuer_answer.verdict,
            declaration: issuer_answer.declaration,
            reserved_for: issuer_answer.reserved_for,
            car_findings: issuer_answer.car_findings,
            headline: issuer_answer.headline,
            conditions: issuer_answer
                .conditions
                .into_iter()
                .map(|condition| print::choose_translation(condition, language))
                .collect(),
            demands: issuer_answer.demands,
            warnings: issuer_answer.warnings,
            decision,
            root_key: trust.root_key,
            sources_signed_at: statement.as_ref().map(|statement| statement.issued_at),
            sources: issuer_answer
                .sources
                .or(statement.map(|statement| statement.sources)),
        };

        if self.json {
            output::print_json(&verification);
        } else {
            print::print_verification(&verification, self.bundle.is_none(), self.why, language);
        }

        match verification.decision.severity() {
            Severity::Note => Ok(()),
            Severity::Doubt => Err(CommandError::Doubtful),
            Severity::Unsettled => Err(CommandError::Inconclusive),
            Severity::Stop => Err(CommandError::No),
        }
    }

    fn verification_time(&self) -> Result<OffsetDateTime, CommandError> {
        match &self.at {
            Some(text) => OffsetDateTime::parse(text, &Rfc3339)
                .map_err(|error| CommandError::Input(format!("--at {text}: {error}"))),
            None => Ok(Clock::system().now()),
        }
    }
}
