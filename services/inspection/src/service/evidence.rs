//! Shows evidence to reviewers: the original bytes, or a copy for display.

use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tongguan_files::FileStore;
use tongguan_rpc::Tasks;
use tongguan_scans::{Program, convert_heic};
use tongguan_vocabulary::Tenant;

use super::CallerWithToken;
use super::callers::Callers;
use super::rights::Rights;
use super::supervision::Supervision;
use super::upload::process_picture;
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
        process_picture(self.picture_permits.clone(), move || {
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

    let conversion = async {
        convert_heic(
            &Program::configured(program).await,
            bytes,
            timeout.min(CONVERSION_TIMEOUT),
        )
        .await
    };
    Handle::current()
        .block_on(conversion)
        .inspect_err(|error| {
            tracing::warn!(program, %error, "a HEIC photograph could not be converted to JPEG");
        })
        .ok()
}
