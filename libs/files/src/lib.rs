//! Files that users upload: photographs of inspections, and documents of cases.
//!
//! [`media`] checks that a file is what it claims to be. [`FileStore`] stores it in a folder or an S3-compatible bucket.

mod bucket;
mod form_part;
pub mod media;
mod objects;
pub mod pictures;

pub use bucket::{Addressing, Bucket};
pub use form_part::FormPart;
pub use objects::{FileStore, StoreError};
