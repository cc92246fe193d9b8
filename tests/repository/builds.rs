//! Checks that `cargo run`, `cargo test --workspace` and `cargo test -p` share one build, which has no fault injection.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::cargo::{read_metadata, run_cargo};

/// The kinds of dependencies that `cargo run` compiles.
const PROGRAM_EDGES: &str = "normal,build";
/// The kinds of dependencies that `cargo test` compiles.
const TEST_EDGES: &str = "normal,build,dev";

const REMEDY: &str = "run `cargo hakari generate`, and give each crate with tests the dev-dependency `tongguan-unified-features`";

/// Returns a line `name version [features]` for each way in which cargo compiles a crate for the selected packages.
fn list_compiled_crates(selection: &str, edges: &str) -> BTreeSet<String> {
    let tree = run_cargo(&[
        "tree",
        selection,
        // Without a target, cargo merges a crate of the build scripts with that of the program, and hides its dependencies.
        "--target=host-tuple",
        "--prefix=none",
        "--format={p} [{f}]",
        "--edges",
        edges,
    ]);

    let crates: BTreeSet<String> = tree
        .lines()
        .map(|line| line.trim_end_matches(" (*)").to_owned())
        .collect();
    assert!(
        crates.len() > 100,
        "the dependencies were not found: {tree}"
    );
    crates
}

#[test]
fn dev_dependencies_add_no_feature_to_a_library_of_the_program() {
    let in_program = list_compiled_crates("--workspace", PROGRAM_EDGES);
    let in_tests = list_compiled_crates("--workspace", TEST_EDGES);

    let compiled_twice: Vec<_> = in_program.difference(&in_tests).collect();

    assert!(
        compiled_twice.is_empty(),
        "tests turn on more features of these crates; {REMEDY}: {compiled_twice:#?}"
    );
}

#[test]
fn tests_of_one_crate_use_the_libraries_of_the_whole_workspace() {
    let in_workspace = list_compiled_crates("--workspace", TEST_EDGES);
    let metadata = read_metadata();
    let has_tests = |package: &&Value| {
        let targets = package["targets"].as_array().unwrap();
        targets
            .iter()
            .any(|target| target["test"] == true || target["doctest"] == true)
    };
    let tested_packages: Vec<_> = metadata["packages"]
        .as_array()
        .unwrap()
        .iter()
        .filter(has_tests)
        .map(|package| package["name"].as_str().unwrap())
        .collect();

    assert!(tested_packages.contains(&"tongguan-clearance"));
    for package in tested_packages {
        let alone = list_compiled_crates(&format!("--package={package}"), TEST_EDGES);
        let compiled_twice: Vec<_> = alone.difference(&in_workspace).collect();
        assert!(
            compiled_twice.is_empty(),
            "`cargo test -p {package}` compiles these crates again; {REMEDY}: {compiled_twice:#?}"
        );
    }
}

#[test]
fn fault_injection_is_off_by_default() {
    let crates = list_compiled_crates("--workspace", TEST_EDGES);

    let with_faults: Vec<_> = crates
        .iter()
        .filter_map(|line| line.rsplit_once(" ["))
        .filter(|(_, features)| {
            features.contains("fault-injection") || features.contains("fail-points")
        })
        .collect();

    assert!(with_faults.is_empty(), "{with_faults:#?}");
}

#[test]
fn each_test_program_has_a_name_of_its_own() {
    let metadata = read_metadata();
    let test_programs = metadata["packages"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(|package| package["targets"].as_array().unwrap())
        .filter(|target| target["kind"][0] == "test");

    let mut sources_by_name = BTreeMap::<_, Vec<_>>::new();
    for program in test_programs {
        let name = program["name"].as_str().unwrap();
        let source = program["src_path"].as_str().unwrap();
        sources_by_name.entry(name).or_default().push(source);
    }

    assert!(sources_by_name.contains_key("repository"));
    for (name, sources) in sources_by_name {
        assert_eq!(sources.len(), 1, "`--test {name}` builds {sources:#?}");
    }
}

#[test]
fn every_checkout_has_the_same_line_ends() {
    let mut rules = include_str!("../../.gitattributes").split('\n');

    // In a checkout with other line ends, this very rule ends with a carriage return.
    assert!(rules.any(|rule| rule == "* text=auto eol=lf"));
}
