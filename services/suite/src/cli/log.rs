//! `tongguan log`: checks the transparency log, in its database or through the public API.
//!
//! Exit codes of `fsck` and `audit`: 0 no fault · 1 faults, all printed · 2 wrong usage · 3 the log could not be reached or read,
//! so nothing was checked.

use clap::{Args, Subcommand};
use serde::Serialize;
use tongguan_access::Role as Actor;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::gateway::v1 as gateway;
use tongguan_api::gateway::v1::audit_client::AuditClient;
use tongguan_certificate::SignedCheckpoint;
use tongguan_certificate::log::audit;
use tongguan_certificate::log::tile::{Tile, WIDTH, changed_tiles};
use tongguan_clearance::fsck::{IntegrityReport, fsck};

use super::token::BearerTokenArgs;
use super::verify::IssuerClient;
use super::{CommandError, open_existing_database, output, succeed_if};
use crate::client::long_request;
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct LogArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check the transparency log and the certificates in it, and print every fault.
    ///
    /// This checks entries, tiles, checkpoints, trust bundles, certificates, status, keys and witnesses. With --server, it
    /// checks only what the server publishes: entries, tiles and the latest checkpoint.
    Fsck {
        /// Check the log that this server publishes; by default, the configured clearance database.
        #[arg(long, value_name = "URL")]
        server: Option<String>,
        /// Print the result as JSON.
        #[arg(long)]
        json: bool,
    },
    /// Print the public keys of the log, which a witness needs in its configuration.
    Key {
        /// Address of the issuer; by default `server.listen` of the configuration.
        #[arg(long, value_name = "URL")]
        server: Option<String>,
    },
    /// Check that nobody altered a tenant's audit log, which records who read and wrote what.
    Audit(AuditArgs),
}

#[derive(Debug, Args)]
struct AuditArgs {
    /// Address of the suite; by default `server.listen` of the configuration.
    #[arg(long, value_name = "URL")]
    server: Option<String>,
    #[command(flatten)]
    bearer: BearerTokenArgs,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

impl LogArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        match self.command {
            Command::Fsck { server, json } => match server {
                Some(server) => check_published_log(&server, &settings, json).await,
                None => check_stored_log(settings, json).await,
            },
            Command::Key { server } => {
                let server = super::server_url(server, &settings);
                let trust = IssuerClient::connect(&server, &settings)?
                    .fetch_trust_data(None)
                    .await?;
                for log in &trust.bundle.trust().logs {
                    output::print_line(&log.to_string());
                }
                Ok(())
            }
            Command::Audit(audit) => audit.run(&settings).await,
        }
    }
}

impl AuditArgs {
    /// Lets the server compute the chain again from its first entry, and prints where it breaks.
    async fn run(self, settings: &Settings) -> Result<(), CommandError> {
        let server = super::server_url(self.server, settings);
        let channel = super::open_channel(&server, settings)?;
        let token = self.bearer.given_or_new_token(settings, Actor::Auditor)?;

        let request = long_request(&token, gateway::ProveAuditLogRequest {});
        let proof = AuditClient::new(channel)
            .prove_audit_log(request)
            .await
            .map_err(CommandError::outage_mapper(&server))?
            .into_inner();

        if self.json {
            output::print_json(&proof);
        } else if proof.whole {
            output::print_line(&format!(
                "{} entries, hash chain intact; the last hash is {}",
                proof.entries, proof.head_sha256
            ));
        } else {
            let entry = proof.broken_at;
            output::print_line(&format!("the hash chain is broken at entry {entry}"));
        }
        succeed_if(proof.whole)
    }
}

/// Compares the log, certificates, status and keys of the configured clearance database with each other, and names each witness
/// that did not answer.
pub(super) async fn check_clearance_database(
    settings: &Settings,
) -> Result<IntegrityReport, CommandError> {
    let database = open_existing_database(settings, Role::Clearance).await?;
    let findings = fsck(&settings.clearance.service, database).await?;

    for witness in &findings.silent_witnesses {
        output::print_notice(&format!(
            "not compared with a witness, which may know more entries: {witness}"
        ));
    }
    Ok(findings)
}

/// Checks the transparency log in the clearance database, and prints the faults.
async fn check_stored_log(settings: Settings, json: bool) -> Result<(), CommandError> {
    let findings = check_clearance_database(&settings).await?;
    let counts = format!(
        "{} entries, {} tiles, {} checkpoints, {} trust bundles, {} certificates",
        findings.entries,
        findings.tiles,
        findings.checkpoints,
        findings.trust_bundles,
        findings.certificates
    );
    print_findings(json, &findings, &findings.faults, &counts)
}

/// Result of the check that anyone can make without the log's database.
#[derive(Debug, Default, Serialize)]
struct PublicLogFindings {
    entries: u64,
    tiles: usize,
    faults: Vec<String>,
}

/// Checks the transparency log as any outsider can: the checkpoint's signatures, and whether the published entries and tiles
/// match it.
async fn check_published_log(
    server: &str,
    settings: &Settings,
    json: bool,
) -> Result<(), CommandError> {
    let mut issuer = IssuerClient::connect(server, settings)?;
    let bundle = issuer.fetch_trust_data(None).await?.bundle;
    let checkpoint_note = issuer
        .client
        .get_checkpoint(clearance::GetCheckpointRequest {})
        .await
        .map_err(CommandError::outage_mapper(server))?
        .into_inner()
        .note;

    let trust = bundle.trust();
    let mut findings = PublicLogFindings::default();
    if let Some(checkpoint) = trust
        .logs
        .iter()
        .find_map(|log| SignedCheckpoint::open(&checkpoint_note, log).ok())
    {
        issuer
            .verify_published_tiles(&checkpoint, &mut findings)
            .await?;

        let cosigners = checkpoint.cosigners(&trust.witnesses).len() as u64;
        let quorum = trust.quorum;
        if cosigners < quorum {
            let fault = format!("the checkpoint has {cosigners} of {quorum} required cosignatures");
            findings.faults.push(fault);
        }
    } else {
        let fault = "the checkpoint is not signed by a log of the trust bundle";
        findings.faults.push(fault.to_owned());
    }

    let counts = format!("{} entries, {} tiles", findings.entries, findings.tiles);
    print_findings(json, &findings, &findings.faults, &counts)
}

/// Prints the result of a check: every fault, then the numbers of checked items and of faults.
fn print_findings(
    json: bool,
    findings: &impl Serialize,
    faults: &[impl ToString],
    checked_counts: &str,
) -> Result<(), CommandError> {
    output::print_json_or_text(json, findings, || {
        let mut lines: Vec<String> = faults.iter().map(ToString::to_string).collect();
        lines.push(match faults.len() {
            0 => format!("{checked_counts}: no fault\n"),
            1 => format!("{checked_counts}: 1 fault\n"),
            count => format!("{checked_counts}: {count} faults\n"),
        });
        lines.join("\n")
    });
    succeed_if(faults.is_empty())
}

impl IssuerClient {
    /// Fetches a tile of the transparency log; `None` if the server does not have it.
    async fn fetch_tile(&mut self, path: &str) -> Result<Option<Vec<u8>>, CommandError> {
        let path = path.to_owned();
        let request = clearance::GetLogTileRequest { path };
        match self.client.get_log_tile(request).await {
            Ok(tile) => Ok(Some(tile.into_inner().content.to_vec())),
            Err(status) if status.code() == tonic::Code::NotFound => Ok(None),
            Err(status) => Err(CommandError::outage_mapper(&self.address)(status)),
        }
    }

    /// Rebuilds the tree from the published entries, and compares tiles and checkpoint with it.
    async fn verify_published_tiles(
        &mut self,
        signed_checkpoint: &SignedCheckpoint,
        findings: &mut PublicLogFindings,
    ) -> Result<(), CommandError> {
        let size = signed_checkpoint.checkpoint().size;
        // The entries are published in bundles of `WIDTH`; the last one may be shorter.
        let mut entry_bundles = Vec::new();
        for index in 0..size.div_ceil(WIDTH) {
            let width = u16::try_from((size - index * WIDTH).min(WIDTH)).unwrap_or_default();
            let tile = Tile {
                level: 0,
                index,
                width,
            };
            let path = tile.entries_path();
            match self.fetch_tile(&path).await? {
                Some(bytes) => entry_bundles.push(bytes),
                None => findings.faults.push(format!("{path} is not served")),
            }
        }

        let published = [signed_checkpoint.checkpoint().clone()];
        let (tree, faults) = audit(entry_bundles.iter().map(Vec::as_slice), &published);
        findings.entries = tree.size();
        findings
            .faults
            .extend(faults.iter().map(ToString::to_string));

        // Growing a tree from size 0 changes every tile, so this lists them all.
        for tile in changed_tiles(0, size.min(tree.size())) {
            findings.tiles += 1;
            let path = tile.path();
            let fault = match self.fetch_tile(&path).await? {
                Some(bytes) if tile.bytes(&tree).is_ok_and(|rebuilt| rebuilt == bytes) => continue,
                Some(_) => "does not match the log entries",
                None => "is not served",
            };
            findings.faults.push(format!("{path} {fault}"));
        }
        Ok(())
    }
}
