//! Converts the audit log to and from proto.

use tongguan_api::gateway::v1 as pb;
use tongguan_rpc::{Invalid, Violations, wire};
use tongguan_vocabulary::FieldFault;

use crate::audit::domain::{AuditRecord, HashChainEntry, normalize_audit_subject};
use crate::audit::service::{ChainVerification, CrossBorderReport};
use crate::unix_micros::from_unix_micros;

const MAX_SUBJECT_CHARS: usize = 100;

/// Validates a request, and fills in the subject's name in the log and the default size of a page.
pub(crate) fn parse_list_request(
    mut request: pb::ListAuditEntriesRequest,
) -> Result<pb::ListAuditEntriesRequest, Invalid> {
    const DEFAULT_SIZE: u32 = 100;
    const MAX_SIZE: u32 = 1_000;

    let mut violations = Violations::default();
    let subject = violations.optional_text("subject", &request.subject, MAX_SUBJECT_CHARS);
    let size = request.page_size;
    violations.check(size <= MAX_SIZE, "page_size", || {
        FieldFault::too_large(
            MAX_SIZE,
            format!("is {size}, at most {MAX_SIZE} entries are listed at once"),
        )
    });
    violations.finish()?;

    request.subject = normalize_audit_subject(&subject);
    request.page_size = if size == 0 { DEFAULT_SIZE } else { size };
    Ok(request)
}

/// Converts a page of the audit log. `entries` has one entry more than the page if a next page exists.
pub(crate) fn encode_audit_page(
    page_size: u32,
    mut entries: Vec<(HashChainEntry, AuditRecord)>,
) -> pb::ListAuditEntriesResponse {
    let more = entries.len() > page_size as usize;
    entries.truncate(page_size as usize);
    let last = entries.last().map_or(0, |(entry, _)| entry.sequence);

    pb::ListAuditEntriesResponse {
        entries: entries.into_iter().map(encode_entry).collect(),
        next_after: if more { last } else { 0 },
    }
}

fn encode_entry((entry, record): (HashChainEntry, AuditRecord)) -> pb::AuditEntry {
    pb::AuditEntry {
        sequence: entry.sequence,
        time: Some(wire::timestamp(from_unix_micros(record.micros))),
        caller: record.caller,
        organisation: record.organisation,
        on_behalf_of: record.on_behalf_of,
        method: record.method,
        write: record.write,
        subjects: record.subjects,
        purpose: record.purpose,
        network: record.network,
        region: record.region,
        code: record.code,
        previous_sha256: entry.previous,
        sha256: entry.sha256,
        legal_basis: encode_legal_basis(&record.basis),
    }
}

pub(crate) fn encode_chain_verification(proof: ChainVerification) -> pb::AuditProof {
    pb::AuditProof {
        entries: proof.entries,
        whole: proof.broken_at == 0,
        broken_at: proof.broken_at,
        head_sha256: proof.head,
    }
}

/// Reads the year and the name of the legal basis, which is empty if the request names none.
pub(crate) fn parse_year_and_legal_basis(
    request: pb::GetDisclosuresRequest,
) -> Result<(i32, String), Invalid> {
    const FIRST_YEAR: i32 = 2020;
    const LAST_YEAR: i32 = 2200;

    let year = request.year;
    let mut violations = Violations::default();
    violations.check(
        year == 0 || (FIRST_YEAR..=LAST_YEAR).contains(&year),
        "year",
        || {
            FieldFault::out_of_range(
                FIRST_YEAR,
                LAST_YEAR,
                format!("is {year}, must be 0 or from {FIRST_YEAR} to {LAST_YEAR}"),
            )
        },
    );
    let basis = pb::LegalBasis::try_from(request.legal_basis);
    violations.check(basis.is_ok(), "legal_basis", || {
        FieldFault::unknown_value(format!(
            "is {}, which is not a known legal basis",
            request.legal_basis
        ))
    });
    violations.finish()?;

    let basis_name = match basis {
        Ok(pb::LegalBasis::Unspecified) | Err(_) => String::new(),
        Ok(basis) => legal_basis_name(basis),
    };
    Ok((year, basis_name))
}

const BASIS_PREFIX: &str = "LEGAL_BASIS_";

/// Returns the names of all legal bases, as callers send them and the database stores them, such as `contract`.
pub(crate) fn legal_basis_names() -> impl Iterator<Item = String> {
    (1..)
        .map_while(|number| pb::LegalBasis::try_from(number).ok())
        .map(legal_basis_name)
}

fn legal_basis_name(basis: pb::LegalBasis) -> String {
    basis
        .as_str_name()
        .trim_start_matches(BASIS_PREFIX)
        .to_ascii_lowercase()
}

fn encode_legal_basis(name: &str) -> i32 {
    let name = format!("{BASIS_PREFIX}{}", name.to_ascii_uppercase());
    pb::LegalBasis::from_str_name(&name)
        .unwrap_or_default()
        .into()
}

pub(crate) fn encode_disclosures(report: CrossBorderReport) -> pb::Disclosures {
    let counts = report.shown.into_iter().map(|count| pb::DisclosureCount {
        region: count.region,
        answers: count.answers as u64,
        subjects: count.subjects as u64,
        vin_fields: count.vin_fields as u64,
        personal_fields: count.personal_fields as u64,
        without_purpose: count.without_purpose as u64,
        legal_basis: encode_legal_basis(&count.basis),
    });

    pb::Disclosures {
        year: report.year,
        counts: counts.collect(),
        subjects: report.subjects,
        contract_threshold: report.thresholds.contract,
        assessment_threshold: report.thresholds.assessment,
        warnings: report.warnings,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn legal_basis_names_round_trip_to_proto_numbers() {
        let names: Vec<String> = legal_basis_names().collect();
        assert_eq!((names.len(), names[8].as_str()), (11, "standard_contract"));
        let numbers: Vec<i32> = names.iter().map(|name| encode_legal_basis(name)).collect();
        assert_eq!(numbers, (1..=11).collect::<Vec<_>>());
        assert_eq!(encode_legal_basis(""), 0);
    }
}
