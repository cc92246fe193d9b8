//! Ends a sale in every record that has it.
//!
//! It may call [`cases`](crate::cases), [`trade`](crate::trade), [`papers`](crate::papers), [`buyer_links`](crate::buyer_links) and
//! [`supervision`](crate::supervision).

pub(crate) mod service;
