//! Lists the owner of each table of clearance. Only the owner writes it, and the core reads no table of the desk.
//!
//! The desk is the features for an exporter's daily work. Their lists may join the tables of the
//! core, which decides and certifies. The core asks them through the trait `SaleRecords`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use super::Violation;
use super::paths::module_segments;
use super::tree::SourceFile;

const DESK: [&str; 4] = ["trade", "papers", "buyer_links", "sales"];

/// Each feature with its tables.
const OWNERS: &[(&str, &[&str])] = &[
    (
        "cases",
        &[
            "case_decisions",
            "case_events",
            "case_papers",
            "case_refusals",
            "case_steps",
            "case_work",
            "cases",
            "cases_to_confirm",
            "corrected_vins",
            "current_judgements",
            "document_files",
            "exporter_standings",
            "exports",
            "filed_documents",
            "followed",
            "reopened_settlements",
            "scan_readings",
            "settlements",
            "stops",
            "tenants_without_authority",
            "unattached_files",
            "unpublished_mandates",
            "vehicle_files",
            "watched_cars",
        ],
    ),
    ("licences", &["licence_batches"]),
    (
        "certificates",
        &[
            "certificates",
            "log_checkpoints",
            "log_entries",
            "status_list_prefixes",
            "trust_bundles",
        ],
    ),
    ("supervision", &["case_subscriptions"]),
    (
        "trade",
        &[
            "car_terms",
            "companies",
            "contract_clauses",
            "contracts",
            "kept_terms",
            "number_series",
            "paper_values",
            "sale_follow_ups",
            "term_changes",
            "used_numbers",
        ],
    ),
    (
        "papers",
        &[
            "earlier_scans",
            "paper_copies",
            "paper_marks",
            "paper_print_cases",
            "paper_prints",
        ],
    ),
    ("buyer_links", &["buyer_links"]),
];

/// Each feature keeps rows of its own in this table.
const SHARED: &str = "counters";

/// The one read of the desk by the core: the contract of a case tells its sale, inside transactions.
const ALLOWED_READ: (&str, &str) = ("cases/store/sales.rs", "car_terms");

fn find_owner(table: &str) -> Option<&'static str> {
    let (owner, _) = OWNERS.iter().find(|(_, tables)| tables.contains(&table))?;
    Some(owner)
}

/// Splits SQL, or Rust with SQL in it, into words. Leaves out Rust's comments and tests.
fn list_words(text: &str) -> Vec<&str> {
    let shipped = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
    shipped
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"))
        .flat_map(|line| line.split([' ', '"', '(', ')', ',', ';', '\\']))
        .filter(|word| !word.is_empty())
        .collect()
}

/// Finds tables without an owner, and listed tables that no migration creates.
pub(super) fn check_every_table_is_listed(root: &Path) -> Vec<Violation> {
    let mut created = BTreeSet::new();
    for file in fs::read_dir(root.join("services/clearance/migrations/postgres")).unwrap() {
        let sql = fs::read_to_string(file.unwrap().path()).unwrap();
        for words in list_words(&sql).windows(3) {
            if let ["create", "table", table] = words {
                created.insert((*table).to_owned());
            }
        }
    }

    let listed: BTreeSet<String> = OWNERS
        .iter()
        .flat_map(|(_, tables)| tables.iter().copied())
        .chain([SHARED])
        .map(str::to_owned)
        .collect();
    created
        .symmetric_difference(&listed)
        .map(|table| Violation {
            place: file!().to_owned(),
            reason: format!(
                "the table {table} must be both created by a migration and listed here"
            ),
        })
        .collect()
}

/// Finds writes by another feature than the owner, and reads of the desk by the core.
pub(super) fn check_table_access(sources: &[SourceFile]) -> Vec<Violation> {
    sources
        .iter()
        .filter(|source| source.package() == "services/clearance" && !source.is_test())
        .flat_map(check_file)
        .collect()
}

fn check_file(source: &SourceFile) -> Vec<Violation> {
    let (Some(file), Some(module)) = (source.module(), module_segments(source)) else {
        return Vec::new();
    };
    let feature = module[0];

    let mut reasons = Vec::new();
    for words in list_words(&source.text).windows(3) {
        let table = words[2];
        let Some(owner) = find_owner(table).filter(|owner| *owner != feature) else {
            continue;
        };

        let is_desk_read_by_core =
            DESK.contains(&owner) && !DESK.contains(&feature) && (file, table) != ALLOWED_READ;
        match words[..2] {
            ["insert", "into"] | ["delete", "from"] | [_, "update"] => {
                reasons.push(format!(
                    "{feature} writes {table}, which belongs to {owner}"
                ));
            }
            [_, "from" | "join"] if is_desk_read_by_core => {
                reasons.push(format!(
                    "{feature} reads {table} of {owner}: ask `SaleRecords`"
                ));
            }
            _ => {}
        }
    }

    let to_violation = |reason| Violation {
        place: source.path.clone(),
        reason,
    };
    reasons.into_iter().map(to_violation).collect()
}

mod tests {
    use super::{SourceFile, check_file};

    #[test]
    fn foreign_write_and_read_of_the_desk_by_the_core_are_reported() {
        for (module, sql, expected) in [
            ("trade/store.rs", "update case_work set asked = 1", 1),
            ("papers/store.rs", "delete from\n paper_values", 1),
            ("sales/store.rs", "insert into corrected_vins (vin)", 1),
            ("cases/store.rs", "select 1 from cases join contracts k", 1),
            ("worker.rs", "select body from companies", 1),
            (
                "trade/store.rs",
                "select 1 from cases join paper_marks m",
                0,
            ),
            ("cases/store.rs", "update case_work set asked = 1", 0),
            ("cases/store/sales.rs", "select 1 from car_terms t", 0),
        ] {
            let path = format!("services/clearance/src/{module}");
            let source = SourceFile::new(&path, &format!("const SQL: &str = \"{sql}\";"));

            let violations = check_file(&source);

            assert_eq!(violations.len(), expected, "{module}: {violations:?}");
        }
    }
}
