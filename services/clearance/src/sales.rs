//! Changes a sale in every record that has it.
//!
//! It may call [`cases`](crate::cases), [`licences`](crate::licences), [`trade`](crate::trade), [`papers`](crate::papers),
//! [`buyer_links`](crate::buyer_links) and [`supervision`](crate::supervision).

mod error;
pub(crate) mod service;
pub(crate) mod store;
pub(crate) mod wire;
