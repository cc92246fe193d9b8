//! The command `serve`: starts services, and serves them until a stop signal.

use std::sync::Arc;

use tongguan_language::{Language, text};
use tongguan_telemetry::LogFilter;

use super::{CommandError, output};
use crate::lost_data::MANUAL;
use crate::lost_data::keys::{LostKey, find_missing_token_key};
use crate::lost_data::open_files::OpenFiles;
use crate::{
    ComposeError, Error, Installation, Role, StartOptions, StartedProcess, format_error_chain,
    start_unless_signalled,
};

/// Starts the services with telemetry, and passes the process to `serve`. The inner error is that
/// of a failed start, for [`describe_failed_start`].
///
/// If a database file is replaced, the process stops at once, because each further write would be
/// lost.
pub async fn start_and_serve(
    settings: Arc<dyn Installation>,
    roles: &[Role],
    options: StartOptions,
    language: Language,
    serve: impl AsyncFnOnce(StartedProcess, LogFilter) -> Result<(), CommandError>,
) -> Result<Result<(), Error>, CommandError> {
    let name = match roles {
        [role] => role.name(),
        _ => "tongguan",
    };

    let work = async |log_filter| {
        let former_token_key = find_missing_token_key(&*settings, roles);
        let start = Box::pin(StartedProcess::start(settings.clone(), roles, options));
        let started = match start_unless_signalled(start).await? {
            Some(Ok(started)) => started,
            Some(Err(error)) => return Ok(Err(error)),
            None => return Ok(Ok(())),
        };
        if let Some(key) = former_token_key {
            warn_of_new_token_key(&key, language);
        }

        let open_files = OpenFiles::for_roles(&*settings, roles);
        let shutdown = started.process.shutdown.clone();
        let mut serving = Box::pin(serve(started, log_filter));
        let replaced_file = tokio::select! {
            result = &mut serving => return result.map(Ok),
            file = open_files.wait_for_replacement() => file,
        };

        shutdown.abandon();
        let _less_important = serving.await;
        Err(CommandError::Unreachable(text!(
            language,
            "cli-recovery-replaced-database",
            file = replaced_file.display().to_string(),
            manual = MANUAL
        )))
    };
    run_with_telemetry(settings.shared().telemetry, name, work).await
}

fn warn_of_new_token_key(key: &LostKey, language: Language) {
    let warning = text!(
        language,
        "cli-recovery-new-token-key",
        file = key.file.display().to_string(),
        remedy = key.remedy.in_language(language)
    );
    output::print_notice(&format!("! {warning}"));
}

/// The reason of a failed start. A cause that the system or the database reports is in English, so
/// the way on follows it.
pub fn describe_failed_start(
    settings: &dyn Installation,
    error: &Error,
    language: Language,
) -> CommandError {
    if let Error::Compose(ComposeError::Data(advice)) = error {
        return CommandError::Unreachable(advice.in_language(language));
    }

    let command = format!("{} doctor", settings.suite_program());
    let way_on = text!(language, "cli-recovery-start-failed", command = command);
    CommandError::Unreachable(format!("{}\n  {way_on}", format_error_chain(error)))
}

/// Runs the work of a server with telemetry, and then delivers the queued data. A collector that is down fails nothing.
pub async fn run_with_telemetry<T>(
    config: &tongguan_telemetry::Config,
    name: &str,
    work: impl AsyncFnOnce(LogFilter) -> Result<T, CommandError>,
) -> Result<T, CommandError> {
    let telemetry = tongguan_telemetry::init(config, name)?;
    let outcome = Box::pin(work(telemetry.filter())).await;
    let delivered = tokio::task::spawn_blocking(move || telemetry.shutdown()).await;
    if let Ok(Err(error)) = delivered {
        output::print_notice(&error.to_string());
    }
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn server_error_is_reported_even_if_the_telemetry_collector_is_down() {
        let port = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let config = tongguan_telemetry::Config {
            endpoint: format!("http://{}", port.local_addr().unwrap()),
            ..Default::default()
        };
        drop(port);

        let error = run_with_telemetry(&config, "registry", async |_| {
            tongguan_meters::POOL_MAX_CONNECTIONS.set(1, &[]);
            Err::<(), _>(CommandError::Unreachable("the disk is full".to_owned()))
        });

        let error = error.await.unwrap_err();
        assert!(
            matches!(error, CommandError::Unreachable(message) if message == "the disk is full")
        );
    }
}
