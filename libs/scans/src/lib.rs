//! Shows the pages of scans, and reads VINs, dates and distances in them.
//!
//! Poppler, Tesseract and libheif do the work where they are installed. They parse files from strangers, so [`Program`] runs them
//! with limits, and without access to our files or to the network.

mod candidates;
#[cfg(target_os = "linux")]
mod confinement;
mod heic;
mod launcher;
mod pages;
mod program;
mod reading;
mod recognition;
mod straighten;
mod tools;

pub use heic::convert_heic;
pub use launcher::launch_if_requested;
pub use pages::{Page, PageContent};
pub use program::{Job, Program, RunError};
pub use reading::{Place, Reading};
pub use tools::{Obstacle, ProgramPolicy, Tools};

/// Why a scan cannot be shown or read.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The program for this type of file is not installed, or is turned off.
    #[error("no program for this type of file is available")]
    NoProgram,
    /// A program failed. Its message is left out, because it can quote the scan.
    #[error(transparent)]
    Program(#[from] RunError),
    /// The file cannot be decoded.
    #[error(transparent)]
    File(#[from] tongguan_files::media::FileRefusal),
}

impl From<tokio::task::JoinError> for Error {
    /// A hostile file can make a decoder panic.
    fn from(_: tokio::task::JoinError) -> Self {
        Self::File("the decoder failed".into())
    }
}
