//! The second stage: from a text to what it may mean. It knows no file.

pub(crate) mod cell;
pub(crate) mod cell_error;
pub(crate) mod class_words;
pub(crate) mod date;
pub(crate) mod descriptions;
pub(crate) mod fact_fields;
pub(crate) mod fields;
pub(crate) mod kind;
pub(crate) mod makes;
pub(crate) mod mentions;
pub(crate) mod money;
pub(crate) mod number;
pub(crate) mod parts;
pub(crate) mod phrases;
pub(crate) mod powertrain;
pub(crate) mod price_labels;
pub(crate) mod size_class;
pub(crate) mod spelling;
pub(crate) mod title;
pub(crate) mod title_prices;
pub(crate) mod units;
pub(crate) mod value;
pub(crate) mod value_json;
pub(crate) mod wording;
pub(crate) mod words;
pub(crate) mod written;
