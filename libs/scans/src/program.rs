//! Runs another program within limits of time, memory and output.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::Command;
use tokio::sync::OnceCell;

use crate::launcher::launcher_command;

/// Most bytes that a program may print, or write into one file.
pub(crate) const MAX_OUTPUT_BYTES: u64 = 64 * 1024 * 1024;
const MAX_MESSAGE_BYTES: u64 = 2 * 1024;
pub(crate) const PROBE_TIMEOUT: Duration = Duration::from_secs(20);

/// All that a restricted program sees of our environment, which can hold passwords.
const PASSED_VARIABLES: [&str; 4] = ["PATH", "LD_LIBRARY_PATH", "TESSDATA_PREFIX", "SYSTEMROOT"];

/// How a program is kept from the rest of the machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Isolation {
    /// It reaches neither our files nor the network, and has limits.
    Confined,
    /// It has the limits that the system offers.
    Limited,
    /// The operator chose it, and it may need files, network and environment.
    Trusted,
}

/// Why a program gave no result.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    /// It is missing, or the system could not run it.
    #[error("the program cannot be run: {0}")]
    Io(#[from] io::Error),
    /// It was killed at the end of its time.
    #[error("the program took too long")]
    TimedOut,
    /// It reported an error, or reached a limit.
    #[error("the program ended with {status}")]
    Failed {
        /// How it ended.
        status: ExitStatus,
        /// The start of its error output.
        message: String,
    },
}

/// One run of a program.
#[derive(Debug, Clone, Copy, Default)]
pub struct Job<'a> {
    /// The arguments.
    pub arguments: &'a [&'a str],
    /// The standard input. A scan that is passed this way never lies on a disk unencrypted.
    pub input: &'a [u8],
    /// The only folder in which a confined program may write.
    pub folder: Option<&'a Path>,
    /// The program is killed after this time.
    pub timeout: Duration,
}

/// Another program, and the way in which it is run.
#[derive(Debug, Clone)]
pub struct Program {
    path: PathBuf,
    isolation: Isolation,
}

impl Program {
    /// Searches `PATH`.
    pub(crate) fn find(name: &str, isolation: Isolation) -> Option<Self> {
        Some(Self {
            path: which::which(name).ok()?,
            isolation,
        })
    }

    /// The program that a setting names. The distribution's own Tesseract and libheif are confined where the system can do that.
    pub async fn configured(name: &str) -> Self {
        const KNOWN_PATHS: [&str; 2] = ["/usr/bin/tesseract", "/usr/bin/heif-convert"];

        match Self::find(name, Isolation::Confined) {
            Some(program) if is_among(&program.path, &KNOWN_PATHS) && can_confine().await => {
                program
            }
            _ => Self {
                path: name.into(),
                isolation: Isolation::Trusted,
            },
        }
    }

    /// Returns the program's standard output. Dropping the future kills the program.
    pub async fn run(&self, job: Job<'_>) -> Result<Vec<u8>, RunError> {
        let mut child = self
            .build_command(job.folder)?
            .args(job.arguments)
            // Tesseract's threads make it slower, and each of the allocator's arenas counts against the limit of memory.
            .envs([("OMP_THREAD_LIMIT", "1"), ("MALLOC_ARENA_MAX", "1")])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true)
            .spawn()?;

        let stdin = child.stdin.take();
        let write_input = async {
            if let Some(mut stdin) = stdin {
                // A program that stops reading says why in its exit status.
                let _ = stdin.write_all(job.input).await;
            }
            Ok(())
        };
        let read_output = read_start(child.stdout.take(), MAX_OUTPUT_BYTES);
        let read_message = read_start(child.stderr.take(), MAX_MESSAGE_BYTES);
        let running =
            async { tokio::try_join!(write_input, read_output, read_message, child.wait()) };
        let ((), output, message, status) = tokio::time::timeout(job.timeout, running)
            .await
            .map_err(|_| RunError::TimedOut)??;

        if !status.success() {
            let message = String::from_utf8_lossy(&message).trim().to_owned();
            return Err(RunError::Failed { status, message });
        }
        Ok(output)
    }

    fn build_command(&self, folder: Option<&Path>) -> io::Result<Command> {
        if self.isolation == Isolation::Trusted {
            return Ok(Command::new(&self.path));
        }

        let is_confined = self.isolation == Isolation::Confined;
        let mut command = match launcher_command(is_confined, folder) {
            Some(mut launcher) => {
                launcher.arg(&self.path);
                launcher
            }
            None if is_confined => return Err(io::ErrorKind::Unsupported.into()),
            None => Command::new(&self.path),
        };
        command.env_clear().envs(
            PASSED_VARIABLES
                .iter()
                .filter_map(|name| Some((name, std::env::var_os(name)?))),
        );
        Ok(command)
    }
}

/// True if `path` leads to the same file as one of `candidates`. Either may be a link: `/bin` is one to
/// `/usr/bin`, and from libheif 1.18 `heif-convert` is one to `heif-dec`.
fn is_among(path: &Path, candidates: &[impl AsRef<Path>]) -> bool {
    let Ok(file) = path.canonicalize() else {
        return false;
    };
    candidates
        .iter()
        .filter_map(|candidate| candidate.as_ref().canonicalize().ok())
        .any(|candidate| candidate == file)
}

/// Keeps the first `max_bytes` of a pipe, and drops the rest, so that its writer does not block.
async fn read_start(pipe: Option<impl AsyncRead + Unpin>, max_bytes: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if let Some(mut pipe) = pipe {
        (&mut pipe).take(max_bytes).read_to_end(&mut bytes).await?;
        tokio::io::copy(&mut pipe, &mut tokio::io::sink()).await?;
    }
    Ok(bytes)
}

/// True if a launcher can confine itself on this system. A launcher that did not run to its end is tried again next time.
pub(crate) async fn can_confine() -> bool {
    static CAN_CONFINE: OnceCell<bool> = OnceCell::const_new();

    let probe = || async {
        let launcher_alone = Program {
            path: PathBuf::new(),
            isolation: Isolation::Confined,
        };
        match launcher_alone
            .run(Job {
                timeout: PROBE_TIMEOUT,
                ..Job::default()
            })
            .await
        {
            Ok(_) => Ok(true),
            Err(RunError::Failed { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    };
    matches!(CAN_CONFINE.get_or_try_init(probe).await, Ok(true))
}

#[cfg(all(test, unix))]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn known_program_is_recognised_through_links() {
        let root = tempfile::tempdir().unwrap();
        let path = |name: &str| root.path().join(name);
        std::fs::create_dir(path("usr-bin")).unwrap();
        std::fs::write(path("usr-bin/heif-dec"), "").unwrap();
        std::fs::write(path("usr-bin/other"), "").unwrap();
        symlink("heif-dec", path("usr-bin/heif-convert")).unwrap();
        symlink("usr-bin", path("bin")).unwrap();
        let known = [path("usr-bin/missing"), path("usr-bin/heif-convert")];

        assert!(is_among(&path("bin/heif-convert"), &known));
        assert!(!is_among(&path("bin/other"), &known));
        assert!(!is_among(&path("bin/missing"), &known));
    }
}
