//! `tongguan import`: registers the vehicles of a list with a running suite; stored rows are not stored again.
//!
//! Every run sends every row, so that rows refused by an earlier run are named again. After a broken connection, the import goes
//! on at the first row without an answer. A registered car is compared with the list. Differences are named, and recorded on
//! request.
//!
//! Exit codes: 0 every vehicle is stored as the list has it · 1 some rows were refused or differ, each is named · 2 the
//! file, the token or the import can not be used · 3 the suite could not be reached, run the same command again.

mod counts;
mod headings;
mod messages;
mod refusals;
mod registered_rows;
mod rows;

use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use clap::Args;
use futures::{StreamExt, stream};
use indicatif::ProgressBar;
use tongguan_access::Role;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_certificate::Digest;
use tongguan_language::Language;
use tongguan_lists::Options;
use tongguan_rpc::{Channel, PeerError};
use tongguan_runtime::cli::LanguageArgs;
use tonic::{Code, Request, Status};

use self::counts::ImportCounts;
use self::rows::VehicleRows;
use super::list_args::ListArgs;
use super::token::BearerTokenArgs;
use super::{CommandError, output, succeed_if};
use crate::Settings;
use crate::backup::file_size_and_sha256;
use crate::client::with_bearer;

/// Failed attempts without any acknowledged row between them, until the suite counts as unreachable.
const MAX_ATTEMPTS: u32 = 6;
/// The pause before a retry is this time, doubled for each failed attempt.
const BASE_RETRY_PAUSE: Duration = Duration::from_millis(250);

#[derive(Debug, Args)]
pub(super) struct ImportArgs {
    /// Car list: .xlsx, .xls, .ods, .csv, .tsv, JSON or XML.
    ///
    /// The headings are in Chinese, English or Russian, as in the list from `tongguan template`, or are the field names of
    /// VehicleDetails.
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Address of the suite; by default `server.listen` of the configuration.
    #[arg(long, value_name = "URL")]
    server: Option<String>,
    #[command(flatten)]
    bearer: BearerTokenArgs,
    /// Name of the import, at most 64 characters; by default the SHA-256 of the file and of the options for reading it.
    ///
    /// If an earlier run had the same name, the rows that it stored are recognised and not stored again.
    #[arg(long)]
    id: Option<String>,
    /// Update the registry where the list differs from it; by default, differences are only printed.
    #[arg(long)]
    update: bool,
    /// Print refused rows and the totals as JSON, one object per line.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    language_args: LanguageArgs,
    #[command(flatten)]
    list_args: ListArgs,
}

/// State that the streams of one run share.
struct ImportRun {
    client: VehicleRegistryClient<Channel>,
    token: String,
    id: String,
    file: PathBuf,
    options: Options,
    /// Language of the messages about rows: that of `--lang`, or else that of the list.
    list_language: Language,
    /// Language of the totals: that of `--lang`, or else that of the locale.
    user_language: Language,
    bar: ProgressBar,
    json: bool,
    update: bool,
    counts: Mutex<ImportCounts>,
}

/// Why a stream ended early.
enum StreamError {
    Call(Status),
    File(String),
}

impl From<Status> for StreamError {
    fn from(status: Status) -> Self {
        Self::Call(status)
    }
}

impl ImportArgs {
    pub(super) async fn run(self, settings: &Settings) -> Result<(), CommandError> {
        let id = self.import_id()?;
        let options = self
            .list_args
            .to_read_options(self.language_args.explicit_language())?;

        // Open the file first, so that an unreadable file is noticed before anything is sent.
        let rows = VehicleRows::open(&self.file, &options).map_err(CommandError::Input)?;
        let row_count = rows.estimated_row_count();
        let list_language = rows.language();
        drop(rows);

        let bar_style = "{bar:40} {human_pos} of {human_len} rows  {per_sec}  {eta} left";
        let token = self.bearer.given_or_new_token(settings, Role::Exporter)?;
        let channel = super::open_channel(&super::server_url(self.server, settings), settings)?;
        let run = Arc::new(ImportRun {
            client: VehicleRegistryClient::new(channel),
            token,
            id,
            bar: output::progress_bar(row_count, bar_style),
            file: self.file,
            options,
            list_language,
            user_language: self.language_args.language(),
            json: self.json,
            update: self.update,
            counts: Mutex::default(),
        });

        let outcome = run.clone().import_all_rows().await;
        run.bar.finish_and_clear();
        run.print_totals();
        outcome?;

        let counts = run.lock_counts();
        succeed_if(counts.refused + counts.changed == 0)
    }

    /// The ID under which the registry recognises a repeated import: `--id`, or else a hash of the file and of the options for
    /// reading it. The options count because they change the cars that the file yields.
    fn import_id(&self) -> Result<String, CommandError> {
        let (_, file_digest) = file_size_and_sha256(&self.file)
            .map_err(CommandError::file_error_mapper(&self.file))?;
        let read_options = self.list_args.given_options();

        Ok(match &self.id {
            Some(id) => id.clone(),
            None if read_options.is_empty() => file_digest,
            None => {
                let input = serde_json::json!([file_digest, read_options]).to_string();
                Digest::of(input.as_bytes()).to_string()
            }
        })
    }
}

/// True after an outage, and while another process works on the same import.
fn is_retryable(status: &Status) -> bool {
    status.code() == Code::Aborted || PeerError::from_status("registry", status).is_outage()
}

impl ImportRun {
    /// Streams until every row is answered, and retries after a broken connection.
    async fn import_all_rows(self: Arc<Self>) -> Result<(), CommandError> {
        let mut failed_attempts = 0;
        let mut answered_rows = 0;

        loop {
            let status = match self
                .clone()
                .stream_remaining_rows(&mut answered_rows, &mut failed_attempts)
                .await
            {
                Ok(()) => return Ok(()),
                Err(StreamError::File(message)) => return Err(CommandError::Input(message)),
                Err(StreamError::Call(status)) => status,
            };

            let message = format!("after {answered_rows} rows: {}", status.message());
            if !is_retryable(&status) {
                return Err(CommandError::Input(message));
            }

            failed_attempts += 1;
            if failed_attempts == MAX_ATTEMPTS {
                return Err(CommandError::Unreachable(message));
            }
            self.bar
                .suspend(|| output::print_notice_on_terminal(&format!("{message}; trying again")));
            tokio::time::sleep(BASE_RETRY_PAUSE * 2_u32.pow(failed_attempts)).await;
        }
    }

    /// Sends the rows after `answered_rows` in one stream, and counts the responses. Each response advances `answered_rows` and
    /// resets `failed_attempts`, so that a retry continues from there.
    async fn stream_remaining_rows(
        self: Arc<Self>,
        answered_rows: &mut u64,
        failed_attempts: &mut u32,
    ) -> Result<(), StreamError> {
        let mut client = self.client.clone();

        // An empty message asks the registry how far earlier runs came.
        if self.lock_counts().start_row.is_none() {
            let request =
                self.authorised_request(stream::iter([self.build_import_request(0, &[])]));
            let mut responses = client.import_vehicles(request).await?.into_inner();
            let start_row = responses.message().await?.unwrap_or_default().next_row;
            self.lock_counts().start_row = Some(start_row);
        }

        // Finish the work that a broken stream left.
        self.lock_counts().sent.clear();
        self.compare_registered_rows(&mut client).await?;

        let rows = VehicleRows::open(&self.file, &self.options).map_err(StreamError::File)?;
        let request = self.authorised_request(stream::iter(
            self.clone().build_import_requests(rows, *answered_rows),
        ));
        let mut responses = client.import_vehicles(request).await?.into_inner();
        while let Some(response) = responses.next().await {
            let response = response?;
            // The answer names the position of the whole import, which may be far beyond this message.
            let sent = self.lock_counts().sent.pop_front();
            let (next_row, cars) = sent.unwrap_or((response.next_row, Vec::new()));

            *answered_rows = next_row;
            *failed_attempts = 0;
            self.bar.set_position(next_row);
            self.count_response(response, next_row, cars);
            self.compare_registered_rows(&mut client).await?;
        }
        Ok(())
    }

    fn authorised_request<M>(&self, message: M) -> Request<M> {
        with_bearer(&self.token, message)
    }

    fn lock_counts(&self) -> std::sync::MutexGuard<'_, ImportCounts> {
        self.counts.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outage_is_retried_and_refusal_is_not() {
        for (code, is_retried) in [
            (Code::Internal, true),
            (Code::Unavailable, true),
            (Code::Aborted, true),
            (Code::PermissionDenied, false),
            (Code::InvalidArgument, false),
        ] {
            assert_eq!(is_retryable(&Status::new(code, "")), is_retried, "{code:?}");
        }
    }
}
