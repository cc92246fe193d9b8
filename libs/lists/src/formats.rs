//! The first stage: from bytes to records of cells. It knows no car.

pub(crate) mod encoding;
pub(crate) mod file_format;
pub(crate) mod flatten;
pub(crate) mod input;
pub(crate) mod json;
mod lines;
pub(crate) mod markup;
pub(crate) mod record_reader;
pub(crate) mod records;
mod stray_quotes;
pub(crate) mod workbook;
pub(crate) mod xml;
