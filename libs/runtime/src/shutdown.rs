//! Stops a process in steps: first softly, then hard, and at the second signal at once.

use std::time::Duration;

#[cfg(unix)]
use tokio::signal::unix;
#[cfg(windows)]
use tokio::signal::windows;
use tokio_util::sync::CancellationToken;

use crate::Error;

/// Exit code after a second signal: the code that a shell reports for SIGINT.
const ABORTED: i32 = 130;

/// Tells when to stop accepting work (soft) and when to drop the remaining work (hard). Cheap to clone.
#[derive(Clone, Default)]
pub struct Shutdown {
    soft: CancellationToken,
    hard: CancellationToken,
}

impl Shutdown {
    /// Creates a shutdown that starts only with [`Shutdown::stop`] or [`Shutdown::abandon`].
    pub fn new() -> Self {
        Self::default()
    }

    /// Requests the soft stop: no new work, open calls finish.
    pub fn stop(&self) {
        self.soft.cancel();
    }

    /// Requests the hard stop: all remaining work is dropped.
    pub fn abandon(&self) {
        self.soft.cancel();
        self.hard.cancel();
    }

    /// Completes at the soft stop.
    pub(crate) async fn wait_for_soft_stop(&self) {
        self.soft.cancelled().await;
    }

    /// Completes at the hard stop.
    pub(crate) async fn wait_for_hard_stop(&self) {
        self.hard.cancelled().await;
    }

    pub(crate) fn hard_stop_token(&self) -> CancellationToken {
        self.hard.clone()
    }

    /// Waits for `time`, or until the hard stop.
    pub(crate) async fn sleep_unless_hard_stopped(&self, time: Duration) {
        self.hard
            .run_until_cancelled(tokio::time::sleep(time))
            .await;
    }
}

/// The signals that stop a process: SIGTERM, SIGINT and SIGHUP, or on Windows Ctrl-C and the closing of its window.
pub(crate) struct Signals {
    #[cfg(unix)]
    terminate: unix::Signal,
    #[cfg(unix)]
    interrupt: unix::Signal,
    /// `None` under `nohup`.
    #[cfg(unix)]
    hang_up: Option<unix::Signal>,
    #[cfg(windows)]
    terminate: windows::CtrlClose,
    #[cfg(windows)]
    interrupt: windows::CtrlC,
}

impl Signals {
    /// Replaces the signals' default action, which would end the process at once.
    pub(crate) fn install() -> Result<Self, Error> {
        #[cfg(unix)]
        let (terminate, interrupt) = (
            unix::signal(unix::SignalKind::terminate()),
            unix::signal(unix::SignalKind::interrupt()),
        );
        #[cfg(windows)]
        let (terminate, interrupt) = (windows::ctrl_close(), windows::ctrl_c());

        Ok(Self {
            terminate: terminate.map_err(Error::Signals)?,
            interrupt: interrupt.map_err(Error::Signals)?,
            #[cfg(unix)]
            hang_up: (!is_hang_up_ignored())
                .then(|| unix::signal(unix::SignalKind::hangup()))
                .transpose()
                .map_err(Error::Signals)?,
        })
    }

    /// Completes at the next signal.
    pub(crate) async fn next(&mut self) {
        // A closed window can send its signal twice, through the terminal and through the shell. Only the first one counts.
        #[cfg(unix)]
        let hang_up = async {
            self.hang_up.as_mut()?.recv().await;
            self.hang_up.take().map(drop)
        };
        #[cfg(windows)]
        let hang_up = async { None };

        tokio::select! {
            Some(()) = hang_up => {}
            _ = self.terminate.recv() => {}
            _ = self.interrupt.recv() => {}
        }
    }

    /// Stops softly at the first signal and ends the process at the second.
    pub(crate) async fn handle_signals(mut self, shutdown: Shutdown) {
        self.next().await;
        tracing::info!("stopping; a second signal aborts");
        shutdown.stop();
        self.next().await;
        tracing::warn!("aborted");
        std::process::exit(ABORTED);
    }
}

/// True if the process was started with SIGHUP ignored, which a handler would undo. Only Linux tells this without `unsafe`.
/// Elsewhere the sign of `nohup` is that the output goes to no terminal.
#[cfg(unix)]
fn is_hang_up_ignored() -> bool {
    use std::io::IsTerminal as _;
    const SIGHUP_BIT: u128 = 1;

    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    status
        .lines()
        .find_map(|line| u128::from_str_radix(line.strip_prefix("SigIgn:")?.trim(), 16).ok())
        .map_or_else(
            || !std::io::stdout().is_terminal(),
            |ignored| ignored & SIGHUP_BIT != 0,
        )
}
