//! Why a file is refused.

/// The cause of a refusal. Each has a remedy of its own, which the gateway tells in the user's language.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileFault {
    /// The file is cut off, or breaks the rules of its format.
    Damaged,
    /// The file is of no accepted type.
    UnknownType,
    /// The file has too many bytes.
    TooLarge,
    /// The picture has too many pixels.
    TooManyPixels,
    /// The file would take too much memory or time to unpack.
    TooComplex,
    /// The file does not open without a password or a certificate.
    Password,
    /// The file has scripts, or starts programs.
    ActiveContent,
    /// The file contains a second format, such as the video of a motion photo.
    SecondFormat,
}

impl FileFault {
    /// The value of `file_fault` in the metadata of an error.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Damaged => "DAMAGED",
            Self::UnknownType => "UNKNOWN_TYPE",
            Self::TooLarge => "TOO_LARGE",
            Self::TooManyPixels => "TOO_MANY_PIXELS",
            Self::TooComplex => "TOO_COMPLEX",
            Self::Password => "PASSWORD",
            Self::ActiveContent => "ACTIVE_CONTENT",
            Self::SecondFormat => "SECOND_FORMAT",
        }
    }

    /// Adds the particulars, in English.
    pub fn because(self, message: impl Into<String>) -> FileRefusal {
        FileRefusal {
            fault: Some(self),
            message: message.into(),
        }
    }
}

/// The refusal of a file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct FileRefusal {
    /// `None` if the fault lies in the request, and not in the file.
    pub fault: Option<FileFault>,
    /// The particulars, in English.
    pub message: String,
}

impl FileRefusal {
    /// A refusal for which the file itself is not to blame.
    pub fn of_request(message: impl Into<String>) -> Self {
        Self {
            fault: None,
            message: message.into(),
        }
    }

    /// The metadata of the error in the API.
    pub fn metadata(&self) -> Vec<(&'static str, String)> {
        let mut metadata = vec![("why", self.message.clone())];
        metadata.extend(
            self.fault
                .map(|fault| ("file_fault", fault.code().to_owned())),
        );
        metadata
    }
}

/// The readers of formats report damage as plain text.
impl From<String> for FileRefusal {
    fn from(message: String) -> Self {
        FileFault::Damaged.because(message)
    }
}

impl From<&str> for FileRefusal {
    fn from(message: &str) -> Self {
        FileFault::Damaged.because(message)
    }
}
