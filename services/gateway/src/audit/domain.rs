//! Audit entries in a hash chain, and counts of the data that was shown abroad.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use crate::hash_chain::sha256_of_lines;
use crate::rights::is_outside_mainland_china;

/// Maximum number of subjects in one entry; a batch of 1,000 VINs is a single call.
pub(crate) const MAX_SUBJECTS: usize = 20;

/// Audit record of one call: who called which method, why and from where. The hash covers its JSON text.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct AuditRecord {
    /// Time of the response, in microseconds since 1970.
    pub(crate) micros: i64,
    pub(crate) caller: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) organisation: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) on_behalf_of: String,
    pub(crate) method: String,
    pub(crate) write: bool,
    pub(crate) subjects: Vec<String>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) purpose: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) network: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) region: String,
    pub(crate) code: i32,
    /// Fields of a response abroad that identify a vehicle; `personal_fields` counts those that identify a person.
    #[serde(default)]
    pub(crate) vin_fields: u64,
    #[serde(default)]
    pub(crate) personal_fields: u64,
    /// Name of the legal basis for showing data abroad, such as `contract`; empty if the caller named none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) basis: String,
    /// Vehicles in a response abroad. They are counted, but not part of the entry.
    #[serde(skip)]
    pub(crate) cars: BTreeSet<String>,
}

impl AuditRecord {
    /// True if a successful call (gRPC code 0) showed VINs or personal fields to a caller outside mainland China.
    pub(crate) fn is_cross_border_disclosure(&self) -> bool {
        is_outside_mainland_china(&self.region)
            && self.code == 0
            && self.vin_fields + self.personal_fields > 0
    }
}

/// Returns the name under which the log has a vehicle or a resource, however the caller wrote it: a VIN in capitals, and an id
/// without the kind of the resource, as in `readinessJobs/{uuid}`.
pub(crate) fn normalize_audit_subject(text: &str) -> String {
    let last_segment = text.rsplit('/').next().unwrap_or_default().trim();
    if let Ok(vin) = last_segment.to_ascii_uppercase().parse::<Vin>() {
        return vin.to_string();
    }
    if let Ok(id) = last_segment.parse::<Uuid>() {
        return id.to_string();
    }

    // PostgreSQL stores no NUL in text, and an entry that it refuses would block the whole audit log.
    text.chars()
        .filter(|character| *character != '\0')
        .take(100)
        .collect()
}

/// An audit record, and the tenant in whose log it is stored.
pub(crate) type TenantAuditRecord = (Tenant, AuditRecord);

/// An entry at its position in the hash chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HashChainEntry {
    pub(crate) sequence: u64,
    pub(crate) body: String,
    pub(crate) previous: String,
    pub(crate) sha256: String,
}

impl HashChainEntry {
    /// Creates the entry that follows the entry with the hash `previous_hash`.
    pub(crate) fn new(
        tenant: &Tenant,
        sequence: u64,
        record_json: String,
        previous_hash: &str,
    ) -> Self {
        let sha256 = hash_entry(tenant, sequence, &record_json, previous_hash);
        Self {
            sequence,
            body: record_json,
            previous: previous_hash.to_owned(),
            sha256,
        }
    }

    /// True if the entry is unchanged and still at its position.
    pub(crate) fn is_valid_link_at(
        &self,
        tenant: &Tenant,
        sequence: u64,
        previous_hash: &str,
    ) -> bool {
        self.sequence == sequence
            && self.previous == previous_hash
            && self.sha256 == hash_entry(tenant, sequence, &self.body, previous_hash)
    }
}

fn hash_entry(tenant: &Tenant, sequence: u64, record_json: &str, previous_hash: &str) -> String {
    // A part cannot contain a line break, because JSON escapes it.
    let digest = sha256_of_lines(&[
        previous_hash,
        tenant.as_str(),
        &sequence.to_string(),
        record_json,
    ]);
    hex::encode(digest)
}

/// Numbers of people per year whose data may go abroad before Chinese law requires a standard contract or a security
/// assessment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CrossBorderThresholds {
    pub(crate) contract: u64,
    pub(crate) assessment: u64,
}

impl CrossBorderThresholds {
    /// Returns warnings about legal thresholds that are reached or near, and about missing purposes.
    pub(crate) fn list_warnings(
        &self,
        subjects: u64,
        responses_without_purpose: u64,
    ) -> Vec<String> {
        const WARNING_PERCENT: u64 = 90;

        let mut warnings = Vec::new();

        let assessment = "a security assessment of the cyberspace administration";
        let contract = "a standard contract that is filed, or a certification";
        for (threshold, needed) in [(self.assessment, assessment), (self.contract, contract)] {
            if subjects >= threshold {
                warnings.push(format!(
                    "{subjects} subjects were shown abroad this year: from {threshold} on, {needed} is needed"
                ));
                break;
            }
            let is_near = subjects.saturating_mul(100) >= threshold.saturating_mul(WARNING_PERCENT);
            if is_near {
                warnings.push(format!(
                    "{subjects} subjects were shown abroad this year: at {threshold}, {needed} will be needed"
                ));
            }
        }

        if responses_without_purpose > 0 {
            warnings.push(format!(
                "{responses_without_purpose} answers with personal fields went abroad without a purpose: send `x-purpose`"
            ));
        }
        warnings
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hash_chain::GENESIS_HASH;

    #[test]
    fn changed_moved_or_missing_entry_breaks_the_chain() {
        let tenant: Tenant = "acme".parse().unwrap();
        let first = HashChainEntry::new(&tenant, 1, "{\"code\":0}".into(), GENESIS_HASH);
        let second = HashChainEntry::new(&tenant, 2, "{\"code\":5}".into(), &first.sha256);
        assert!(
            first.is_valid_link_at(&tenant, 1, GENESIS_HASH)
                && second.is_valid_link_at(&tenant, 2, &first.sha256)
        );

        let mut changed = second.clone();
        changed.body = "{\"code\":0}".into();
        assert!(!changed.is_valid_link_at(&tenant, 2, &first.sha256));
        assert!(
            !second.is_valid_link_at(&tenant, 1, GENESIS_HASH),
            "the first was lost"
        );
        assert!(!second.is_valid_link_at(&"other".parse().unwrap(), 2, &first.sha256));
    }

    #[test]
    fn cross_border_report_warns_near_a_threshold_and_names_only_the_highest_reached() {
        let thresholds = CrossBorderThresholds {
            contract: 100,
            assessment: 1_000,
        };
        let warnings = |subjects| thresholds.list_warnings(subjects, 0).join("; ");

        assert_eq!(warnings(89), "");
        assert!(warnings(90).contains("at 100"));
        assert!(warnings(100).contains("from 100 on"));
        assert!(warnings(950).contains("at 1000") && warnings(950).contains("from 100 on"));
        assert!(
            warnings(1_000).contains("from 1000 on") && !warnings(1_000).contains("from 100 on,")
        );
        assert!(thresholds.list_warnings(0, 3)[0].contains("x-purpose"));
    }

    #[test]
    fn audit_subject_is_normalized_from_any_spelling_of_a_vin_or_id() {
        for (written, name) in [
            (" lsvau2a37n2100005", "LSVAU2A37N2100005"),
            ("vehicles/LSVAU2A37N2100005", "LSVAU2A37N2100005"),
            (
                "readinessJobs/01890A5D-AC96-774B-BCCE-B302099A8057",
                "01890a5d-ac96-774b-bcce-b302099a8057",
            ),
            ("n/a\0", "n/a"),
        ] {
            assert_eq!(normalize_audit_subject(written), name);
        }
    }

    #[test]
    fn hong_kong_counts_as_abroad_and_a_missing_region_does_not() {
        assert!(is_outside_mainland_china("KE") && is_outside_mainland_china("HK"));
        assert!(!is_outside_mainland_china("CN") && !is_outside_mainland_china(""));
    }
}
