//! Checks certificates, their status indexes, and whether their published status matches their state.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_certificate::verify::VerifyOptions;
use tongguan_certificate::{Certificate, Live, Reason, TrustBundle, Verifier};

use super::{IntegrityReport, LoggedEntries, PAGE_SIZE, RecordKind};
use crate::certificates::store::IssuedCertificate;
use crate::certificates::store::log::{CertificateRow, LogStore};
use crate::config::Config;
use crate::domain::cases::State;
use crate::domain::certificates::certificate::CertificateState;
use crate::error::Error;

/// Checks that every certificate verifies as of its issue, is in the log, and shares its status index with no other.
pub(super) async fn check_certificates(
    config: &Config,
    store: &LogStore,
    bundle: Option<&TrustBundle>,
    logged: &LoggedEntries,
    findings: &mut IntegrityReport,
) -> Result<(), Error> {
    let verifier = bundle.cloned().map(Verifier::new);
    let mut after = uuid::Uuid::nil();
    let mut by_status_index = BTreeMap::new();
    let mut stored_ids = BTreeSet::new();
    let mut state_findings = IntegrityReport::default();

    loop {
        let page = store.list_certificate_rows(after, PAGE_SIZE).await?;
        let Some(last) = page.last() else { break };
        after = last.id;
        for row in page {
            // Rows in these two states were left by an earlier version, and were never issued.
            let is_issued = !["PREPARED", "DISCARDED"].contains(&row.state.as_str());
            stored_ids.insert(row.id);
            findings.certificates += 1;

            if let Some(other) = by_status_index.insert(row.status_index, row.id) {
                let problem = format!("is used by two certificates: {other} and {}", row.id);
                findings.add_fault(RecordKind::Status, row.status_index, problem);
            }

            if let Some(cose) = &row.cose {
                // A running suite may have issued the certificate after the log was read.
                if !logged.contains_key(&row.id) && !store.is_certificate_logged(row.id).await? {
                    findings.add_fault(RecordKind::Certificate, row.id, "is missing in the log");
                }
                check_signed_certificate(config, &row, cose, verifier.as_ref(), logged, findings);
            } else if is_issued {
                let problem = "was issued, but its signed envelope is missing";
                findings.add_fault(RecordKind::Certificate, row.id, problem);
            }
            if is_issued {
                check_certificate_states(row, &mut state_findings);
            }
        }
    }

    for (id, (index, _)) in logged.iter().filter(|(id, _)| !stored_ids.contains(*id)) {
        let problem = format!("is in the log at index {index}, but not in the store");
        findings.add_fault(RecordKind::Certificate, id, problem);
    }

    let last = store.last_status_index().await?;
    let next = last.map_or(0, |last| i64::from(last) + 1);
    for (index, id) in by_status_index.range(next..) {
        let problem = format!(
            "of certificate {id} was never allocated, so another certificate may get it too"
        );
        findings.add_fault(RecordKind::Status, index, problem);
    }

    findings.faults.append(&mut state_findings.faults);
    Ok(())
}

/// Checks that a certificate's state column (read for status lists), its JSON body (read for verifiers) and its case agree.
fn check_certificate_states(row: CertificateRow, findings: &mut IntegrityReport) {
    let issued: IssuedCertificate = match serde_json::from_value(row.body.0) {
        Ok(issued) => issued,
        Err(error) => {
            let problem = format!("its body cannot be read: {error}");
            return findings.add_fault(RecordKind::Certificate, row.id, problem);
        }
    };

    let certificate_state = issued.state.as_str();
    if certificate_state != row.state {
        let problem = format!(
            "of certificate {} is published as {}, but the certificate is {certificate_state}",
            row.id, row.state
        );
        findings.add_fault(RecordKind::Status, row.status_index, problem);
    }

    if i64::from(issued.status_index) != row.status_index {
        let problem = format!(
            "certificate {} has status index {} in its body, but another in its row",
            row.id, issued.status_index
        );
        findings.add_fault(RecordKind::Status, row.status_index, problem);
    }

    let case = row.case_state.as_deref().unwrap_or("gone");
    if !case_state_matches_certificate(&issued.state, case) {
        let problem = format!(
            "certificate {} is {certificate_state} and its case is {case}",
            row.id
        );
        findings.add_fault(RecordKind::Status, row.status_index, problem);
    }
}

/// True if the state of the case fits the certificate. A mismatch reveals a lost revocation or a lost use. An ended certificate
/// fits every case that exists: it was replaced, or its case went on.
fn case_state_matches_certificate(certificate_state: &CertificateState, case_state: &str) -> bool {
    let compatible = [State::Certified, State::Reserved, State::Expired];
    match certificate_state {
        CertificateState::Live
        | CertificateState::Reserved { .. }
        | CertificateState::Suspended { .. } => {
            State::from_name(case_state).is_some_and(|state| compatible.contains(&state))
        }
        CertificateState::Used { .. }
        | CertificateState::Revoked { .. }
        | CertificateState::Superseded { .. }
        | CertificateState::Expired => case_state != "gone",
    }
}

/// Checks that a stored COSE certificate matches its row and its log entry, and that it verified when it was issued.
fn check_signed_certificate(
    config: &Config,
    row: &CertificateRow,
    cose: &[u8],
    verifier: Option<&Verifier>,
    logged: &LoggedEntries,
    findings: &mut IntegrityReport,
) {
    let certificate = match Certificate::from_cose(cose) {
        Ok(certificate) => certificate,
        Err(error) => return findings.add_fault(RecordKind::Certificate, row.id, error),
    };

    let record = certificate.record();
    if record.id != row.id {
        let problem = format!("its envelope belongs to certificate {}", record.id);
        return findings.add_fault(RecordKind::Certificate, row.id, problem);
    }

    if let Some((index, entry)) = logged.get(&row.id)
        && entry.to_bytes() != certificate.log_entry()
    {
        let problem = format!("log entry {index} has its id, but other content");
        findings.add_fault(RecordKind::Certificate, row.id, problem);
    }

    // The row has one index over all status lists. The certificate names a list and a position on it.
    let size = i64::from(config.status_list_capacity());
    let list_ending = format!("/status/{}", row.status_index / size);
    if i64::from(record.status.index) != row.status_index % size
        || !record.status.list.ends_with(&list_ending)
    {
        let problem = format!(
            "certificate {} has status index {} of {}, but its row has {}",
            row.id, record.status.index, record.status.list, row.status_index
        );
        findings.add_fault(RecordKind::Status, row.status_index, problem);
    }

    let options = VerifyOptions {
        live: Some(Live::Unused),
        ..VerifyOptions::default()
    };
    if let Some(verifier) = verifier {
        let report = verifier.verify(cose, &options, record.issued_at);
        if report.reason != Reason::AllChecksPassed {
            let problem = format!(
                "fails verification as of its time of issue: {}",
                report.reason.code()
            );
            findings.add_fault(RecordKind::Certificate, row.id, problem);
        }
    }
}

#[cfg(test)]
mod tests {
    use tongguan_storage::execute;
    use uuid::Uuid;

    use super::*;

    #[tokio::test]
    async fn certificate_issued_during_the_check_is_not_reported_missing() {
        const ISSUED: &str = "insert into certificates (tenant_id, id, case_id, state, live, version, body, to_be_signed, cose, \
                              status_index, created_at, updated_at) values ('acme', $1, $1, 'LIVE', 1, 1, '{}', $2, $2, 0, 0, 0)";
        const LOGGED: &str = "insert into log_entries (tenant_id, log_index, certificate_id, entry, leaf_hash) \
                              values ('acme', 0, $1, $2, $2)";
        let db = tongguan_testkit::databases::sqlite(&crate::migrations()).await;
        let config = Config::default();
        let store = LogStore::new(db.clone());
        let before = LoggedEntries::new();
        for (sql, expected) in [(ISSUED, true), (LOGGED, false)] {
            execute!(&db, |pool| sqlx::query(sql)
                .bind(Uuid::from_u128(7))
                .bind(vec![0_u8])
                .execute(pool))
            .unwrap();
            let mut findings = IntegrityReport::default();
            check_certificates(&config, &store, None, &before, &mut findings)
                .await
                .unwrap();
            let missing = findings
                .faults
                .iter()
                .any(|fault| fault.problem == "is missing in the log");
            assert_eq!(missing, expected, "{:?}", findings.faults);
        }
    }
}
