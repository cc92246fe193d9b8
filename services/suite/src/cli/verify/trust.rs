//! Trust data for a verification, from files in a folder or from the issuer.

use std::path::Path;

use pbjson_types::Timestamp as Time;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::Condition;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_certificate::log::entry::split_bundle;
use tongguan_certificate::log::tile::{Tile, WIDTH};
use tongguan_certificate::verify::{CheckName, Outcome, VerifyOptions, extract_cose};
use tongguan_certificate::{
    Algorithm, Certificate, Live, PublicKey, Reason, Report, SeenOnCar, Sources, StatusList,
    Timestamp, TrustBundle, verify,
};
use tongguan_lists::read_text;
use tongguan_rpc::Channel;
use tonic::{Code, Request};

use crate::Settings;
use crate::cli::files::{ROOT_KEY_FILE, STATUS_LIST_FILE, TRUST_BUNDLE_FILE};
use crate::cli::{CommandError, output};
use crate::client::with_bearer;

/// Trust anchors and status list of a verification.
pub(in crate::cli) struct TrustData {
    pub(in crate::cli) bundle: TrustBundle,
    pub(super) status: Option<StatusList>,
    /// Where the root key came from.
    pub(super) root_key: &'static str,
}

/// The root key came separately from the data that it proves.
pub(super) const ROOT_KEY_GIVEN: &str = "given";

impl TrustData {
    /// Reads and verifies the trust bundle and the status list in a folder. Without a `root`, the root key in the folder is
    /// trusted.
    pub(super) fn read_folder(
        folder: &Path,
        root: Option<PublicKey>,
    ) -> Result<Self, CommandError> {
        let (root, root_key_origin) = match root {
            Some(root) => (root, ROOT_KEY_GIVEN),
            None => (
                read_root_key(&folder.join(ROOT_KEY_FILE))?,
                "taken from the bundle folder",
            ),
        };

        let file = folder.join(TRUST_BUNDLE_FILE);
        let bundle = std::fs::read(&file).map_err(CommandError::file_error_mapper(&file))?;
        let bundle =
            TrustBundle::open(&bundle, &[root]).map_err(CommandError::file_error_mapper(&file))?;

        let file = folder.join(STATUS_LIST_FILE);
        let status = match std::fs::read(&file) {
            Ok(bytes) => match StatusList::open(&bytes, &bundle) {
                Ok(list) => Some(list),
                // An old key signed the list, so the list says nothing. The key was replaced, or a process has not restarted
                // since.
                Err(error @ tongguan_certificate::Error::UnknownKey { .. }) => {
                    output::print_notice(&format!("{} is not used: {error}", file.display()));
                    None
                }
                Err(error) => return Err(CommandError::file_error_mapper(&file)(error)),
            },
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => None,
            Err(error) => return Err(CommandError::file_error_mapper(&file)(error)),
        };

        Ok(Self {
            bundle,
            status,
            root_key: root_key_origin,
        })
    }
}

/// Client of the issuer.
pub(in crate::cli) struct IssuerClient {
    pub(in crate::cli) address: String,
    pub(in crate::cli) client: ExportClearanceClient<Channel>,
}

/// The options of an online check, which go to the issuer with the certificate.
pub(super) struct OnlineCheck<'a> {
    pub(super) side: clearance::Side,
    pub(super) token: Option<&'a str>,
    pub(super) seen: &'a SeenOnCar,
    pub(super) accepts_test: bool,
}

/// The issuer's answer about a certificate; empty if the issuer was not asked or did not respond.
#[derive(Default)]
pub(super) struct IssuerAnswer {
    /// The issuer's verdict.
    pub(super) verdict: Option<String>,
    /// Current use of the certificate; `None` if the issuer does not know it.
    pub(super) live: Option<Live>,
    /// The export declaration for which the certificate was used.
    pub(super) declaration: Option<String>,
    /// The export declaration for which the caller's office has reserved the certificate.
    pub(super) reserved_for: Option<String>,
    /// The current findings about the car.
    pub(super) car_findings: Vec<tongguan_api::common::v1::CarFinding>,
    /// What the certificate calls itself; `None` if the issuer did not say.
    pub(super) headline: Option<clearance::Headline>,
    /// The requirements that are still to be met.
    pub(super) conditions: Vec<Condition>,
    pub(super) demands: Vec<clearance::Demand>,
    /// What stands against the certificate beyond its verdict.
    pub(super) warnings: Vec<clearance::LicenceBatchWarning>,
    /// The whole response, from which the decision takes the issuer's reasons.
    pub(super) response: Option<Box<clearance::Verification>>,
    /// Who stands behind the facts; `None` if the issuer did not say.
    pub(super) sources: Option<Sources>,
    /// The issuer's objections; the first one led to the verdict.
    objections: Vec<Reason>,
    /// True if the issuer's log has the certificate at the position in the proof.
    logged: Option<bool>,
}

impl IssuerClient {
    pub(in crate::cli) fn connect(
        address: &str,
        settings: &Settings,
    ) -> Result<Self, CommandError> {
        let channel = crate::cli::open_channel(address, settings)?;
        Ok(Self {
            address: address.to_owned(),
            client: ExportClearanceClient::new(channel),
        })
    }

    /// The issuer's trust anchors, verified with the given root key or else with the issuer's own.
    pub(in crate::cli) async fn fetch_trust_data(
        &mut self,
        root: Option<PublicKey>,
    ) -> Result<TrustData, CommandError> {
        let server = &self.address;
        let published = self
            .client
            .get_trust_bundle(clearance::GetTrustBundleRequest {})
            .await
            .map_err(CommandError::outage_mapper(server))?
            .into_inner();

        let (root, root_key_origin) = if let Some(root) = root {
            (root, ROOT_KEY_GIVEN)
        } else {
            let root = PublicKey::new(Algorithm::Es256, &published.root_key)
                .map_err(CommandError::invalid_input)?;
            (root, "taken from the server")
        };

        let bundle = TrustBundle::open(&published.bundle, &[root]);
        Ok(TrustData {
            bundle: bundle.map_err(|error| CommandError::Input(format!("{server}: {error}")))?,
            status: None,
            root_key: root_key_origin,
        })
    }

    /// Asks the issuer about a certificate: fetches its status list into `trust`, looks it up in the transparency log, and
    /// requests the current verdict. What a failed call would have supplied stays `None`, because an outage is not a verdict.
    pub(super) async fn verify_online(
        &mut self,
        presented: &[u8],
        trust: &mut TrustData,
        now: Timestamp,
        check: OnlineCheck<'_>,
    ) -> IssuerAnswer {
        let OnlineCheck {
            side,
            token,
            seen,
            accepts_test,
        } = check;
        let report = verify(presented, &trust.bundle, &VerifyOptions::default(), now);
        let (Some(record), Ok(cose)) = (report.record, extract_cose(presented)) else {
            // This is no certificate of the issuer, so there is nothing to ask.
            return IssuerAnswer::default();
        };

        let request = clearance::GetStatusListRequest {
            list: record.status.list,
        };
        if let Ok(response) = self.client.get_status_list(request).await {
            trust.status = StatusList::open(&response.into_inner().token, &trust.bundle).ok();
        }

        let logged = match Certificate::from_cose(&cose) {
            Ok(certificate) => self.is_in_log(&certificate).await,
            Err(_) => None,
        };

        let request = clearance::VerifyCertificateRequest {
            presented: Some(clearance::verify_certificate_request::Presented::Cose(
                cose.into(),
            )),
            // The issuer records what an authority's officer has seen. Nobody else need tell it.
            seen: (token.is_some() && !seen.is_empty()).then(|| clearance::SeenOnCar {
                vin: seen.vin.clone(),
                colour: seen.colour.clone(),
                make: seen.make.clone(),
                engine_tail: seen.engine_tail.clone(),
                battery_tail: seen.battery_tail.clone(),
            }),
            side: side.into(),
            accept_test: accepts_test,
            ..Default::default()
        };
        let request = match token {
            Some(token) => with_bearer(token.trim(), request),
            None => Request::new(request),
        };
        let Ok(response) = self.client.verify_certificate(request).await else {
            return IssuerAnswer {
                logged,
                ..IssuerAnswer::default()
            };
        };
        let response = response.into_inner();

        let mut objections = parse_blocking_findings(response.verdict(), &response.findings);
        // Whether a car has left China under this certificate; `None` if the issuer cannot tell.
        let live = match &response.export {
            _ if objections.contains(&Reason::StatusUnavailable) => None,
            Some(export) => Some(live_status_from_export(export)),
            None if objections.contains(&Reason::Revoked) => Some(Live::Revoked),
            None if objections.contains(&Reason::Used) => Some(Live::Used),
            None => Some(Live::Unused),
        };
        if side == clearance::Side::Import {
            // Older servers answer only for the exporting side, so `live` decides on the importing side.
            objections.retain(|reason| !SIDE_DEPENDENT_REASONS.contains(reason));
        }

        let verdict = response.verdict().as_str_name();
        IssuerAnswer {
            response: Some(Box::new(response.clone())),
            warnings: response.warnings,
            verdict: Some(verdict.trim_start_matches("VERDICT_").to_owned()),
            live,
            sources: response
                .sources
                .as_ref()
                .and_then(super::sources::sources_from_response),
            declaration: response.export.map(|export| export.declaration_number),
            car_findings: response.car_findings,
            headline: response.headline,
            conditions: response.conditions,
            demands: response.demands,
            reserved_for: response.reservation.map(|reservation| reservation.movement),
            objections,
            logged,
        }
    }

    /// True if the published log has the certificate at the position in its proof; `None` if the log does not respond.
    async fn is_in_log(&mut self, certificate: &Certificate) -> Option<bool> {
        let proof = certificate.proof()?;
        // The log publishes its entries in tiles of `WIDTH`. Find the tile with this entry, and the position within it.
        let index = proof.index / WIDTH;
        let position = proof.index % WIDTH;
        let width = proof.size.saturating_sub(index * WIDTH).min(WIDTH);
        let tile = Tile {
            level: 0,
            index,
            width: u16::try_from(width).ok()?,
        };

        let path = tile.entries_path();
        let request = clearance::GetLogTileRequest { path };
        match self.client.get_log_tile(request).await {
            Ok(tile) => {
                let content = tile.into_inner().content;
                let entries = split_bundle(&content).ok()?;
                let entry = entries.get(usize::try_from(position).ok()?);
                Some(entry.is_some_and(|entry| *entry == certificate.log_entry()))
            }
            Err(status) if status.code() == Code::NotFound => Some(false),
            Err(_) => None,
        }
    }
}

/// Reasons that depend on the use of a certificate and on the side that verifies it.
const SIDE_DEPENDENT_REASONS: [Reason; 6] = [
    Reason::Used,
    Reason::Reserved,
    Reason::Presented,
    Reason::NotExported,
    Reason::ExportedOrPresented,
    Reason::Expired,
];

/// The findings of the issuer that stop a car.
fn parse_blocking_findings(verdict: clearance::Verdict, findings: &[String]) -> Vec<Reason> {
    let objections: Vec<Reason> = findings
        .iter()
        .filter_map(|code| Reason::ALL.iter().find(|reason| reason.code() == code))
        .filter(|reason| !reason.verdict().allows_passage())
        .copied()
        .collect();

    let passes = matches!(
        verdict,
        clearance::Verdict::Valid | clearance::Verdict::Exported
    );
    if verdict == clearance::Verdict::Revoked && objections.is_empty() {
        // An exported car that is reported stolen has this verdict without that finding.
        return vec![Reason::Revoked];
    }
    if objections.is_empty() && !passes {
        // The server gave a reason that this version does not know.
        return vec![Reason::StatusUnavailable];
    }
    objections
}

/// The current state of a certificate whose car has cleared customs, with the times of export and arrival.
fn live_status_from_export(export: &clearance::Export) -> Live {
    let instant = |time: &Option<Time>| Timestamp::from_seconds(time.as_ref()?.seconds);
    instant(&export.clear_time).map_or(Live::Used, |at| Live::Exported {
        at,
        presented: instant(&export.arrival_time),
    })
}

impl IssuerAnswer {
    /// Adds the issuer's online answer to a locally computed report. If the report is for another time than now, objections
    /// that depend on the time, such as expiry, are ignored.
    pub(super) fn apply_to_report(&self, report: &mut Report, is_for_now: bool) {
        if let Some(logged) = self.logged {
            // A certificate that is missing from the published log was proved against a different log.
            let forked = (!logged).then_some(Reason::LogForked);
            record_check_result(report, CheckName::LogView, forked);
        }

        let time_dependent = [
            Reason::Expired,
            Reason::ClockDisagrees,
            Reason::TrustBundleExpired,
        ];
        if let Some(reason) = self
            .objections
            .iter()
            .find(|reason| is_for_now || !time_dependent.contains(reason))
        {
            record_check_result(report, CheckName::Status, Some(*reason));
        }
    }
}

/// Marks a check as passed, or as failed for `failure_reason`. A check that already failed stays as it is. The report's verdict
/// follows the most severe reason.
fn record_check_result(report: &mut Report, name: CheckName, failure_reason: Option<Reason>) {
    let unfailed_check = report
        .checks
        .iter_mut()
        .find(|check| check.name == name && check.outcome != Outcome::Failed);
    if let Some(check) = unfailed_check {
        check.reason = failure_reason;
        check.outcome = if failure_reason.is_some() {
            Outcome::Failed
        } else {
            Outcome::Passed
        };
    }

    // Reasons are ordered with the most severe first.
    if let Some(failure_reason) = failure_reason
        && failure_reason < report.reason
    {
        report.reason = failure_reason;
        report.verdict = failure_reason.verdict();
    }
}

pub(super) fn read_root_key(file: &Path) -> Result<PublicKey, CommandError> {
    let text = read_text(file).map_err(CommandError::file_error_mapper(file))?;
    let raw = hex::decode(text.trim())
        .map_err(|_| CommandError::file_error_mapper(file)("holds no hexadecimal key"))?;
    PublicKey::new(Algorithm::Es256, &raw).map_err(CommandError::file_error_mapper(file))
}
