//! Checks boundaries between crates, features and layers, the form of files, and dependencies; names each violation with place and reason.
//!
//! Each rule is a function from its input to violations, so that tests can also run it on made-up trees that break it. A rule
//! that cannot fail is useless.

mod features;
mod imports;
mod inside;
mod manifests;
mod migrations;
mod paths;
mod shape;
mod tables;
mod tree;

use std::fmt;
use std::path::Path;

use tree::{SourceFile, read_sources};

/// One violation of a rule at one place.
#[derive(Debug, PartialEq, Eq)]
struct Violation {
    /// `file:line`, or the name of the crate.
    place: String,
    /// What is wrong, and why it is forbidden.
    reason: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.place, self.reason)
    }
}

/// Root of the workspace that this test was built in.
fn workspace_root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
}

fn assert_no_violations(violations: Vec<Violation>) {
    let listed: Vec<String> = violations.iter().map(ToString::to_string).collect();
    assert!(
        listed.is_empty(),
        "{} violations:\n{}",
        listed.len(),
        listed.join("\n")
    );
}

fn all_sources() -> Vec<SourceFile> {
    let sources = read_sources(workspace_root());
    assert!(
        sources.len() > 50,
        "the tree was not found: {} files",
        sources.len()
    );
    sources
}

#[test]
fn crates_import_only_lower_layers() {
    assert_no_violations(imports::check_imports(&imports::read_packages()));
}

#[test]
fn service_layers_depend_in_one_direction() {
    assert_no_violations(inside::check_layer_imports(&all_sources()));
}

#[test]
fn features_depend_in_one_direction() {
    assert_no_violations(features::check_feature_imports(&all_sources()));
}

#[test]
fn each_table_of_clearance_has_one_owner() {
    assert_no_violations(tables::check_every_table_is_listed(workspace_root()));
    assert_no_violations(tables::check_table_access(&all_sources()));
}

#[test]
fn each_layer_uses_only_its_allowed_frameworks() {
    assert_no_violations(inside::check_frameworks(&all_sources()));
}

#[test]
fn grpc_statuses_are_created_only_in_error_layers() {
    assert_no_violations(inside::check_status_creation(&all_sources()));
}

#[test]
fn domain_logic_crates_do_no_file_or_network_io() {
    assert_no_violations(inside::check_pure_crates(&all_sources()));
}

#[test]
fn only_the_judge_of_clearance_makes_a_judgement() {
    let callers: Vec<String> = all_sources()
        .into_iter()
        .filter(|file| file.package() != tree::CLEARANCE_DOMAIN)
        .filter(|file| {
            tree::find_word(&file.shipped, "JudgementInput")
                .next()
                .is_some()
        })
        .map(|file| file.path)
        .collect();

    assert_eq!(
        callers,
        ["services/clearance/src/cases/service/judge/judging.rs"]
    );
}

#[test]
fn files_start_with_a_doc_comment_and_none_is_named_mod_rs() {
    assert_no_violations(shape::check_file_shape(&all_sources()));
}

#[test]
fn code_has_no_placeholders_and_no_test_sleeps() {
    assert_no_violations(shape::check_unfinished_code(&all_sources()));
}

#[test]
fn no_span_has_a_field_that_repeats_the_key_of_its_name() {
    let mut violations = Vec::new();
    for file in all_sources() {
        for (start, opening) in file.shipped.match_indices("_span!(") {
            let arguments = file.shipped[start + opening.len()..]
                .split([')', ';'])
                .next()
                .unwrap();
            let mut fields = arguments
                .split(',')
                .filter_map(|field| field.split('=').next());
            if fields.any(|field| field.trim().trim_start_matches(['%', '?']) == "name") {
                violations.push(Violation {
                    place: format!("{}:{}", file.path, tree::line_number(&file.shipped, start)),
                    reason: "a JSON log has the span's own name under the key `name`".to_owned(),
                });
            }
        }
    }
    assert_no_violations(violations);
}

#[test]
fn every_check_of_the_debug_build_is_turned_on() {
    let manifest = std::fs::read_to_string(workspace_root().join("Cargo.toml")).unwrap();
    let forgotten = SourceFile::new("libs/wheels/src/lib.rs", "debug_assert!(is_round);");

    assert_no_violations(manifests::check_debug_checks_are_on(
        &manifest,
        &all_sources(),
    ));
    assert_eq!(
        manifests::check_debug_checks_are_on(&manifest, &[forgotten]).len(),
        1
    );
}

#[test]
fn shipped_program_is_fully_optimised() {
    let manifest = std::fs::read_to_string(workspace_root().join("Cargo.toml")).unwrap();
    let forgotten = r#"
        [profile.release.package]
        wheels.opt-level = "s"
        [profile.release.package.doors]
        opt-level = "s"
    "#;

    assert_no_violations(manifests::check_dist_undoes_exceptions(&manifest));
    assert_eq!(manifests::check_dist_undoes_exceptions(forgotten).len(), 2);
}

#[test]
fn both_databases_have_the_same_migrations() {
    assert_no_violations(manifests::check_migration_pairs(workspace_root()));
}

#[test]
fn migrations_stay_compatible_with_the_previous_version() {
    assert_no_violations(migrations::check_compatibility(workspace_root()));
}

#[test]
fn sql_statements_never_select_star() {
    assert_no_violations(migrations::check_named_columns(&all_sources()));
}

#[test]
fn every_dependency_is_declared_in_the_workspace_with_a_comment() {
    assert_no_violations(manifests::check_dependency_table(workspace_root()));
}

#[test]
fn lock_file_has_one_version_of_each_framework() {
    assert_no_violations(manifests::check_lock_file(workspace_root()));
}
