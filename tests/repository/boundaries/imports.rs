//! Checks which crate may import which: compares the dependencies in `cargo metadata` with one table.

use super::Violation;
use super::tree::CLEARANCE_DOMAIN;
use crate::cargo::read_metadata;

/// A crate of this workspace with its dependencies.
pub(super) struct Package {
    pub(super) name: String,
    /// Folder from the root, such as `libs/rpc`.
    pub(super) folder: String,
    pub(super) shipped: Vec<String>,
    pub(super) in_tests: Vec<String>,
}

const SERVICES: [&str; 7] = [
    "registry",
    "inspection",
    "maintenance",
    "destinations",
    "clearance",
    "gateway",
    "console",
];

/// For each library: the workspace's crates that it may import, and the frameworks that it must not use.
const LIBRARIES: [(&str, &[&str], &[&str]); 28] = [
    // It warns of an entered value that the rule packs cannot read. Only destinations evaluates them.
    (
        "clearance-domain",
        &["certificate", "language", "papers", "rules", "vocabulary"],
        &["tokio", "tonic", "sqlx"],
    ),
    ("text", &[], &["tokio", "tonic", "sqlx"]),
    ("fonts", &[], &["tokio", "tonic", "sqlx"]),
    ("facts", &[], &["tokio", "tonic", "sqlx"]),
    ("language-build", &[], &["tokio", "tonic", "sqlx"]),
    (
        "language",
        &["language-build", "vocabulary"],
        &["tokio", "tonic", "sqlx"],
    ),
    (
        "charges",
        &["vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    ("vocabulary", &[], &["tokio", "tonic", "sqlx"]),
    (
        "rules",
        &["charges", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    (
        "certificate",
        &["fonts", "language", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    // The short answer about a car; the command line, destinations and clearance use the same wording.
    (
        "answer",
        &["api", "charges", "language", "rules", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    // The decision at a border; clearance and the command line compute it, and pages display it.
    (
        "border",
        &["api", "certificate", "language", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    // Reads Chinese texts for damage, for lists and repair records.
    (
        "damage",
        &["vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    // Reads car lists and cost sheets.
    (
        "lists",
        &["charges", "damage", "language", "rules", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    // Writes the answers for a car list as a workbook.
    (
        "results",
        &["answer", "language", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    // Reads the names of uploaded files, checks them and stores them.
    ("files", &["vocabulary"], &["tonic", "sqlx"]),
    // Shows and reads scans with other programs.
    ("scans", &["files", "vocabulary"], &["tonic", "sqlx"]),
    // Writes the papers of an export, for inspection and clearance.
    (
        "papers",
        &["fonts", "language", "vocabulary"],
        &["tokio", "tonic", "sqlx", "reqwest", "hyper"],
    ),
    ("api", &[], &["sqlx"]),
    // Names of all metrics; every layer may record them.
    ("meters", &[], &["tokio", "tonic", "sqlx"]),
    // Only rpc and cars convert the vocabulary that all services share.
    ("rpc", &["api", "meters", "vocabulary"], &["sqlx"]),
    (
        "cars",
        &["api", "rpc", "vocabulary"],
        &["tokio", "tonic", "sqlx"],
    ),
    ("storage", &["meters", "vocabulary"], &["tonic"]),
    ("access", &["api", "vocabulary"], &["sqlx"]),
    ("telemetry", &[], &["tonic", "sqlx"]),
    (
        "runtime",
        &[
            "api",
            "rpc",
            "storage",
            "access",
            "language",
            "meters",
            "telemetry",
            "vocabulary",
        ],
        &["sqlx"],
    ),
    (
        "testkit",
        &["api", "rpc", "storage", "access", "vocabulary"],
        &[],
    ),
    ("unified-features", &[], &[]),
];

/// Libraries that every service may import.
const BELOW_SERVICES: [&str; 12] = [
    "runtime",
    "cars",
    "vocabulary",
    "language",
    "language-build",
    "api",
    "answer",
    "border",
    "rpc",
    "storage",
    "access",
    "meters",
];

/// Returns the workspace's crates from `cargo metadata`.
pub(super) fn read_packages() -> Vec<Package> {
    let metadata = read_metadata();
    let base = metadata["workspace_root"]
        .as_str()
        .expect("workspace_root")
        .to_owned();

    let package = |package: &serde_json::Value| {
        let names = |tests: bool| {
            package["dependencies"]
                .as_array()
                .expect("dependencies")
                .iter()
                .filter(|dependency| (dependency["kind"] == "dev") == tests)
                .map(|dependency| dependency["name"].as_str().expect("name").to_owned())
                .collect()
        };

        let manifest = package["manifest_path"].as_str().expect("manifest_path");
        Package {
            name: package["name"].as_str().expect("name").to_owned(),
            folder: manifest
                .trim_start_matches(&base)
                .trim_start_matches('/')
                .trim_end_matches("/Cargo.toml")
                .to_owned(),
            shipped: names(false),
            in_tests: names(true),
        }
    };

    metadata["packages"]
        .as_array()
        .expect("packages")
        .iter()
        .map(package)
        .collect()
}

/// Returns every dependency that the table does not allow.
pub(super) fn check_imports(packages: &[Package]) -> Vec<Violation> {
    packages.iter().flat_map(check_package).collect()
}

fn check_package(package: &Package) -> Vec<Violation> {
    let mut violations = Vec::new();
    let mut refuse = |reason: String| {
        violations.push(Violation {
            place: format!("{}/Cargo.toml", package.folder),
            reason,
        });
    };

    let (group, crate_name) = match package.folder.as_str() {
        CLEARANCE_DOMAIN => ("libs", "clearance-domain"),
        folder => folder.split_once('/').unwrap_or(("", folder)),
    };
    let expected = if crate_name == "suite" {
        "tongguan".to_owned()
    } else {
        format!("tongguan-{crate_name}")
    };
    if package.name != expected {
        refuse(format!(
            "the crate is called {}, but its folder calls for {expected}",
            package.name
        ));
    }

    let allowed = |name: &str| match (group, crate_name) {
        ("", "tests") => true,
        // Every crate may name a fact, and decode a text.
        _ if name == "facts" || name == "text" => true,
        ("services", "suite") => name != "testkit",
        ("services", service) => {
            BELOW_SERVICES.contains(&name)
                || matches!(
                    (service, name),
                    // Requests for prices carry a cost sheet.
                    ("destinations", "charges" | "lists" | "rules")
                        // The console decodes photographs of codes, as the command line does.
                        | ("clearance" | "console", "certificate")
                        // The console's forms offer the values that a fact can have, and it cuts off what phones append to a JPEG.
                        // It prints a buyer's pages as one PDF.
                        | ("console", "rules" | "files" | "papers")
                        | ("clearance", "clearance-domain")
                        | ("inspection" | "clearance", "files" | "papers" | "scans")
                        | ("maintenance", "damage")
                        // Car lists are uploaded through the gateway.
                        | ("gateway", "files" | "lists" | "results")
                )
        }
        (_, library) => LIBRARIES
            .iter()
            .any(|(row_name, below, _)| *row_name == library && below.contains(&name)),
    };

    for name in package
        .shipped
        .iter()
        .filter_map(|name| workspace_crate_name(name))
    {
        if name == "testkit" && crate_name != "tests" {
            refuse(
                "testkit is only ever a dev-dependency: what tests share is not shipped".to_owned(),
            );
        } else if name == "unified-features" {
            refuse(
                "unified-features is only ever a dev-dependency: its features would reach released programs".to_owned(),
            );
        } else if !allowed(name) {
            refuse(format!(
                "{crate_name} must not import {name}: {}",
                explain_forbidden_import(group, name)
            ));
        }
    }

    for name in package
        .in_tests
        .iter()
        .filter_map(|name| workspace_crate_name(name))
    {
        // A crate's tests may depend on the crate itself, to enable features for tests.
        let is_other_service = name != crate_name && (SERVICES.contains(&name) || name == "suite");
        if crate_name != "tests" && crate_name != "suite" && is_other_service {
            refuse(format!(
                "the tests of {crate_name} must not import {name}: journeys across services live in tests/"
            ));
        }
    }

    let forbidden = match group {
        "services" if crate_name != "suite" => &["opentelemetry-otlp", "tracing-subscriber"][..],
        _ => LIBRARIES
            .iter()
            .find(|(row_name, ..)| *row_name == crate_name)
            .map_or(&[][..], |(_, _, forbidden)| forbidden),
    };
    for name in package
        .shipped
        .iter()
        .filter(|name| forbidden.contains(&name.as_str()))
    {
        refuse(format!(
            "{crate_name} must not depend on {name}: see the table of what each crate must not contain"
        ));
    }

    if group == "libs"
        && !LIBRARIES
            .iter()
            .any(|(row_name, ..)| *row_name == crate_name)
    {
        refuse(
            "this library stands in no row of the table: add it there with what it may import"
                .to_owned(),
        );
    }
    if group == "services" && crate_name != "suite" && !SERVICES.contains(&crate_name) {
        refuse("this service stands in no row of the table".to_owned());
    }
    violations
}

fn workspace_crate_name(name: &str) -> Option<&str> {
    if name == "tongguan" {
        Some("suite")
    } else {
        name.strip_prefix("tongguan-")
    }
}

fn explain_forbidden_import(group: &str, name: &str) -> &'static str {
    match (group, name) {
        ("services", service) if SERVICES.contains(&service) => {
            "services know each other only through api"
        }
        ("services", "telemetry") => "a service does not know the process around it",
        ("libs", service) if SERVICES.contains(&service) => "libraries lie below the services",
        _ => "no row of the table has this edge",
    }
}

mod tests {
    use super::{Package, check_imports};

    fn package(folder: &str, shipped: &[&str], in_tests: &[&str]) -> Package {
        let short = folder.rsplit('/').next().unwrap();
        Package {
            name: format!("tongguan-{short}"),
            folder: folder.to_owned(),
            shipped: shipped.iter().map(ToString::to_string).collect(),
            in_tests: in_tests.iter().map(ToString::to_string).collect(),
        }
    }

    #[test]
    fn forbidden_imports_are_reported() {
        for (folder, shipped, in_tests, word) in [
            (
                "services/clearance",
                "tongguan-registry",
                "",
                "only through api",
            ),
            (
                "services/registry",
                "tongguan-telemetry",
                "",
                "process around it",
            ),
            ("services/registry", "tongguan-rules", "", "no row"),
            (
                "libs/rules",
                "tongguan-unified-features",
                "",
                "released programs",
            ),
            (
                "services/registry",
                "tongguan-testkit",
                "",
                "dev-dependency",
            ),
            ("services/registry", "", "tongguan-clearance", "journeys"),
            ("libs/rules", "tokio", "", "must not depend on tokio"),
            ("libs/storage", "tonic", "", "must not depend on tonic"),
            (
                "libs/runtime",
                "tongguan-registry",
                "",
                "below the services",
            ),
            ("libs/common", "", "", "no row"),
            ("services/billing", "", "", "no row"),
        ] {
            let broken = package(folder, &[shipped], &[in_tests]);
            let violations = check_imports(&[broken]);

            assert_eq!(
                violations.len(),
                1,
                "{folder} → {shipped}{in_tests}: {violations:?}"
            );
            assert!(
                violations[0].to_string().contains(word),
                "{}",
                violations[0]
            );
        }
    }

    #[test]
    fn allowed_imports_are_not_reported() {
        let packages = [
            package(
                "services/clearance",
                &["tongguan-certificate", "tongguan-rpc", "tonic"],
                &["tongguan-testkit"],
            ),
            package(
                "libs/rpc",
                &["tongguan-api", "tongguan-vocabulary", "tonic"],
                &[],
            ),
        ];

        assert_eq!(check_imports(&packages), []);
    }
}
