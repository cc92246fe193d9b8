//! Checks that every threat names the tests that prove its defence, and that these exist.

use std::collections::BTreeSet;

use super::files::{list_files, read_file};

/// Returns each threat with its proofs, from the table whose last column is *proof*.
fn read_threats() -> Vec<(String, Vec<String>)> {
    let page = read_file("docs/operation/threats.md");
    let rows = page
        .lines()
        .skip_while(|line| !line.ends_with("| proof |"))
        .skip(2)
        .take_while(|line| line.starts_with('|'));
    rows.map(|row| {
        let cells: Vec<&str> = row.trim_matches('|').split(" | ").collect();
        let proofs = cells.last().unwrap().split('`').skip(1).step_by(2);
        (cells[0].to_owned(), proofs.map(str::to_owned).collect())
    })
    .collect()
}

/// The names of all functions of the workspace, and the stages of `tests/run`.
fn list_function_and_stage_names() -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for folder in ["libs", "services", "tests"] {
        for path in list_files(folder, &["rs"]) {
            for line in read_file(&path).lines() {
                let line = line.trim_start();
                let line = line.strip_prefix("async ").unwrap_or(line);
                if let Some(rest) = line.strip_prefix("fn ") {
                    let end = rest.find(['(', '<']).unwrap_or(rest.len());
                    names.insert(rest[..end].to_owned());
                }
            }
        }
    }

    let run = read_file("tests/run");
    for declaration in [
        "readonly QUICK=(",
        "readonly REST=(",
        "readonly BEFORE_RELEASE=(",
    ] {
        let stages = run
            .lines()
            .find_map(|line| line.strip_prefix(declaration))
            .unwrap()
            .trim_end_matches(')');
        names.extend(stages.split(' ').map(str::to_owned));
    }
    names
}

#[test]
fn every_test_cited_in_the_threat_model_exists() {
    let threats = read_threats();
    assert!(threats.len() > 20, "the table was not found: {threats:?}");

    let provable = list_function_and_stage_names();
    let missing: Vec<String> = threats
        .iter()
        .flat_map(|(threat, proofs)| {
            let unknown_proofs = proofs.iter().filter(|proof| !provable.contains(*proof));
            let no_proof = proofs.is_empty().then(|| format!("{threat}: no proof"));
            unknown_proofs
                .map(move |proof| format!("{threat}: {proof}"))
                .chain(no_proof)
        })
        .collect();
    assert!(missing.is_empty(), "{missing:#?}");
}
