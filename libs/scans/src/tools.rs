//! Finds the programs for scans, and decides whether they may run.

use std::path::Path;

use serde::{Deserialize, Serialize};
use tongguan_files::media::MediaType;

use crate::launcher::readable_paths;
use crate::program::{Isolation, PROBE_TIMEOUT, can_confine};
use crate::{Job, Program, RunError};

/// The operator's choice about the programs.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ProgramPolicy {
    /// They run only if the system keeps them from our keys and from the network.
    #[default]
    Confined,
    /// They run without that protection.
    Unconfined,
    /// They do not run.
    Off,
}

/// Why no program runs, even if it is installed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    /// The operator wants it so.
    TurnedOff,
    /// The system lacks Landlock or seccomp, or forbids them to this process.
    CannotConfine,
    /// The keys lie among the libraries, which a confined program must read.
    KeysReadable,
}

#[derive(Debug, Clone)]
pub(crate) struct Poppler {
    pub(crate) info: Program,
    pub(crate) renderer: Program,
    pub(crate) text_extractor: Program,
}

/// The programs that are installed and may run. The default has none, and still shows JPEG, PNG and OFD.
#[derive(Debug, Clone, Default)]
pub struct Tools {
    pub(crate) poppler: Option<Poppler>,
    pub(crate) tesseract: Option<Program>,
    pub(crate) heic_converter: Option<Program>,
}

impl Tools {
    /// Searches `PATH`. `key_folder` is what the programs must not be able to read.
    pub async fn find(policy: ProgramPolicy, key_folder: &Path) -> Result<Self, Obstacle> {
        let isolation = match policy {
            ProgramPolicy::Off => return Err(Obstacle::TurnedOff),
            ProgramPolicy::Unconfined => Isolation::Limited,
            ProgramPolicy::Confined if is_readable_when_confined(key_folder) => {
                return Err(Obstacle::KeysReadable);
            }
            ProgramPolicy::Confined if can_confine().await => Isolation::Confined,
            ProgramPolicy::Confined => return Err(Obstacle::CannotConfine),
        };

        let find = |name| Program::find(name, isolation);
        Ok(Self {
            poppler: find("pdfinfo").and_then(|info| {
                Some(Poppler {
                    info,
                    renderer: find("pdftoppm")?,
                    text_extractor: find("pdftotext")?,
                })
            }),
            tesseract: find("tesseract"),
            heic_converter: find("heif-convert"),
        })
    }

    /// True if the pages of such a file can be shown.
    pub fn can_show(&self, media: MediaType) -> bool {
        match media {
            MediaType::Jpeg | MediaType::Png | MediaType::Ofd => true,
            MediaType::Heic => self.heic_converter.is_some(),
            MediaType::Pdf => self.poppler.is_some(),
        }
    }

    /// True if text can be recognised in the pictures of such a file's pages.
    pub fn can_recognise(&self, media: MediaType) -> bool {
        media != MediaType::Ofd && self.can_show(media) && self.tesseract.is_some()
    }

    /// True if such a file can be read, if only its embedded text.
    pub fn can_read(&self, media: MediaType) -> bool {
        self.can_recognise(media)
            || matches!(media, MediaType::Pdf | MediaType::Ofd) && self.can_show(media)
    }

    /// Starts Poppler as for a scan. `None` if it is not installed.
    pub async fn try_poppler(&self) -> Option<Result<(), RunError>> {
        let job = Job {
            arguments: &["-v"],
            timeout: PROBE_TIMEOUT,
            ..Job::default()
        };
        Some(self.poppler.as_ref()?.renderer.run(job).await.map(drop))
    }

    /// Starts Tesseract as for a scan, and says whether it reads Chinese. `None` if it is not installed.
    pub async fn try_chinese(&self) -> Option<Result<bool, RunError>> {
        let job = Job {
            arguments: &["--list-langs"],
            timeout: PROBE_TIMEOUT,
            ..Job::default()
        };
        let listed = self.tesseract.as_ref()?.run(job).await;
        Some(listed.map(|output| {
            String::from_utf8_lossy(&output)
                .lines()
                .any(|line| line == "chi_sim")
        }))
    }
}

fn is_readable_when_confined(folder: &Path) -> bool {
    folder.canonicalize().is_ok_and(|folder| {
        readable_paths()
            .flat_map(|path| path.canonicalize())
            .any(|readable| folder.starts_with(readable))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn programs_stay_off_where_they_could_reach_the_keys() {
        // A test program is no launcher, so it cannot confine.
        for (keys, obstacle) in [
            ("keys", Obstacle::CannotConfine),
            ("/usr/share", Obstacle::KeysReadable),
        ] {
            let found = Tools::find(ProgramPolicy::Confined, Path::new(keys)).await;

            assert_eq!(found.unwrap_err(), obstacle);
        }
    }
}
