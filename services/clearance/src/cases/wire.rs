//! Converts cases, their documents and their decisions from and to protobuf.

pub(crate) mod compliance;
pub(crate) mod decisions;
pub(crate) mod document_files;
pub(crate) mod documents;
pub(crate) mod enums;
pub(crate) mod paper_report;
pub(crate) mod requests;
pub(crate) mod responses;
pub(crate) mod sources;
mod timeline;

pub(crate) use compliance::{
    decode_compliance_request, decode_exporter_code, encode_compliance_status,
};
pub(crate) use decisions::encode_reconciliation;
pub(crate) use document_files::{decode_erasure, encode_file_list};
pub(crate) use documents::encode_document;
pub(crate) use requests::{
    decode_attach_document, decode_case_filter, decode_confirm_mandate, decode_open_case,
    decode_revoke_mandate, decode_vins, decode_withdraw_case,
};
pub(crate) use responses::{encode_case, encode_event, encode_state_chart};
pub(crate) use sources::encode_sources;
