//! Shows evidence to reviewers: the original bytes, or a copy for display.

use std::process::Stdio;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use tokio::process::Command;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tongguan_files::FileStore;
use tongguan_rpc::Tasks;
use tongguan_vocabulary::Tenant;

use super::CallerWithToken;
use super::callers::Callers;
use super::rights::Rights;
use super::subprocess::run_with_timeout;
use super::supervision::Supervision;
use super::upload::run_blocking_with_permit;
use crate::config::Config;
use crate::domain::evidence::MediaType;
use crate::domain::picture::make_display_copy;
use crate::error::Error;
use crate::store::Store;

/// Time limit for the conversion of one photograph. Only a few run at the same time, and uploads wait for them.
const CONVERSION_TIMEOUT: Duration = Duration::from_secs(30);
/// The conversion ends this long before the call's deadline, so that the original can still be sent.
const RESPONSE_TIME: Duration = Duration::from_secs(1);

/// The bytes of a photograph or document, with their media type.
pub(crate) struct EvidenceFile {
    pub(crate) media: MediaType,
    pub(crate) bytes: Bytes,
}

/// Stores the files of evidence, and shows them.
pub(crate) struct EvidenceFiles {
    pub(super) store: Store,
    pub(super) objects: FileStore,
    pub(super) upload_permits: Arc<Semaphore>,
    pub(super) picture_permits: Arc<Semaphore>,
    pub(super) config: Arc<Config>,
    pub(super) tasks: Tasks,
    pub(super) callers: Arc<Callers>,
    pub(super) rights: Arc<Rights>,
    pub(super) supervision: Arc<Supervision>,
}

impl EvidenceFiles {
    /// The media type of stored evidence. A file that the reader may not open looks like a missing one.
    pub(super) async fn get_evidence_media_type(
        &self,
        reader: &CallerWithToken,
        tenant: &Tenant,
        sha256: &str,
    ) -> Result<MediaType, Error> {
        let stored = self.store.find_evidence(tenant, sha256).await?;
        match stored {
            Some((media, _)) if self.rights.may_read_evidence(reader, sha256).await? => Ok(media),
            _ => Err(Error::EvidenceNotFound(sha256.to_owned())),
        }
    }

    /// Reads a stored photograph or PDF. With `for_display`, a photograph is returned as a small upright JPEG, if it can be
    /// converted.
    pub(crate) async fn read_evidence(
        &self,
        reader: &CallerWithToken,
        sha256: String,
        for_display: bool,
    ) -> Result<EvidenceFile, Error> {
        let tenant = self
            .supervision
            .find_tenant_of_evidence(&reader.caller, &sha256)
            .await?;
        let media = self
            .get_evidence_media_type(reader, &tenant, &sha256)
            .await?;
        let bytes = self.objects.get(&tenant, &sha256).await?;
        if !for_display || media == MediaType::Pdf {
            return Ok(EvidenceFile { media, bytes });
        }

        let converter = self.config.heic_converter.clone();
        let time_left = tongguan_rpc::remaining().map_or(CONVERSION_TIMEOUT, |time| {
            time.saturating_sub(RESPONSE_TIME)
        });
        let queued_at = Instant::now();
        run_blocking_with_permit(self.picture_permits.clone(), move || {
            let timeout = time_left.saturating_sub(queued_at.elapsed());
            let Some(picture) = convert_if_heic(&converter, media, &bytes, timeout) else {
                return Ok(EvidenceFile { media, bytes });
            };
            let copy = make_display_copy(&picture, media).map_err(Error::EvidenceRefused)?;
            Ok(EvidenceFile {
                media: MediaType::Jpeg,
                bytes: copy.into(),
            })
        })
        .await
    }
}

/// Converts a HEIC photograph to JPEG with an external program; other bytes are returned unchanged. Returns `None` if the
/// program is missing, fails, or times out. Blocks the thread.
pub(super) fn convert_if_heic(
    program: &str,
    media: MediaType,
    bytes: &[u8],
    timeout: Duration,
) -> Option<Vec<u8>> {
    if media != MediaType::Heic {
        return Some(bytes.to_vec());
    }
    if program.is_empty() {
        return None;
    }

    let jpeg = Handle::current().block_on(run_heic_converter(
        program,
        bytes,
        timeout.min(CONVERSION_TIMEOUT),
    ));
    if jpeg.is_none() {
        tracing::warn!(program, "a HEIC photograph could not be converted to JPEG");
    }
    jpeg
}

/// Runs `program` on a temporary file with the HEIC bytes, and returns the JPEG that it writes; `None` on any failure.
async fn run_heic_converter(program: &str, bytes: &[u8], timeout: Duration) -> Option<Vec<u8>> {
    let folder = tempfile::tempdir().ok()?;
    let input = folder.path().join("from.heic");
    let output = folder.path().join("to.jpg");
    std::fs::write(&input, bytes).ok()?;

    let mut command = Command::new(program);
    command.arg(&input).arg(&output).stderr(Stdio::null());
    let status = run_with_timeout(timeout, &mut command).await.ok()??;
    if !status.success() {
        return None;
    }

    // heif-convert numbers its output if the file has several pictures.
    let first_of_several = folder.path().join("to-1.jpg");
    std::fs::read(output)
        .or_else(|_| std::fs::read(first_of_several))
        .ok()
}

#[cfg(test)]
mod tests {
    use std::io::{Read as _, copy, pipe, sink};
    use std::os::fd::AsRawFd as _;

    use tokio::task::spawn_blocking;

    use super::*;

    /// More bytes than a pipe holds.
    const MANY: u64 = 4 << 20;

    #[tokio::test(start_paused = true)]
    async fn hanging_converter_is_killed_at_the_timeout() {
        let (mut output, input) = pipe().unwrap();
        let path = format!("/proc/{}/fd/{}", std::process::id(), input.as_raw_fd());
        // The shell runs the photograph as a script, which writes until it is stopped.
        let script = format!("while echo; do :; done > {path}");
        // The paused clock stands still until this task has read the first byte.
        let started = spawn_blocking(move || output.read_exact(&mut [0]).map(|()| output));
        assert_eq!(
            run_heic_converter("sh", script.as_bytes(), CONVERSION_TIMEOUT).await,
            None
        );
        drop(input);
        let output = started.await.unwrap().unwrap();
        let rest = copy(&mut output.take(MANY), &mut sink()).unwrap();
        assert!(rest < MANY, "the script still writes");
    }
}
