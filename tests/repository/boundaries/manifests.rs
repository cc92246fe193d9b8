//! Checks the files beside the code: migrations of both databases, the table of dependencies, the lock file.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use super::Violation;
use super::tree::{CLEARANCE_DOMAIN, SourceFile};

fn violation(place: impl Into<String>, reason: impl Into<String>) -> Violation {
    Violation {
        place: place.into(),
        reason: reason.into(),
    }
}

fn list_file_names(folder: &Path) -> BTreeSet<String> {
    let Ok(entries) = fs::read_dir(folder) else {
        return BTreeSet::new();
    };
    entries
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect()
}

/// Finds debug assertions that never run, because the workspace's manifest does not turn them on for their crate.
pub(super) fn check_debug_checks_are_on(manifest: &str, sources: &[SourceFile]) -> Vec<Violation> {
    sources
        .iter()
        .filter(|source| {
            ["debug_assert!", "debug_assert_", "debug_assertions"]
                .iter()
                .any(|word| source.code.contains(word))
        })
        .filter_map(|source| {
            let setting = match source.package().rsplit('/').next()? {
                "suite" => "tongguan.debug-assertions = true".to_owned(),
                folder => format!("tongguan-{folder}.debug-assertions = true"),
            };
            let reason = format!("a debug assertion needs `{setting}` in Cargo.toml");
            (!manifest.contains(&setting)).then(|| violation(&source.path, reason))
        })
        .collect()
}

/// A profile's setting for one crate.
struct PackageSetting<'a> {
    line_number: usize,
    /// Such as `lopdf.opt-level`.
    key: String,
    value: &'a str,
}

impl PackageSetting<'_> {
    fn is_fully_optimised(&self) -> bool {
        let is_level = self.key.ends_with("opt-level");
        self.value == if is_level { "3" } else { "1" }
    }
}

fn list_package_settings<'a>(
    manifest: &'a str,
    table: &'a str,
) -> impl Iterator<Item = PackageSetting<'a>> {
    lines_with_sections(manifest)
        .filter(|(_, _, line)| !line.starts_with('#'))
        .filter_map(move |(section, line_number, line)| {
            // The crate is named in the key, or at the end of the section's name.
            let package = section.strip_prefix(table)?;
            let (key, value) = line.split_once(" = ")?;
            let key = format!("{package}.{key}").trim_matches('.').to_owned();
            Some(PackageSetting {
                line_number,
                key,
                value,
            })
        })
}

/// Finds the exceptions for single crates in the profile `release` that `dist` would inherit.
pub(super) fn check_dist_undoes_exceptions(manifest: &str) -> Vec<Violation> {
    let undone: BTreeSet<String> = list_package_settings(manifest, "profile.dist.package")
        .filter(PackageSetting::is_fully_optimised)
        .map(|setting| setting.key)
        .collect();

    list_package_settings(manifest, "profile.release.package")
        .filter(|setting| !undone.contains(&setting.key))
        .map(|setting| {
            let reason = format!("`[profile.dist.package]` must undo `{}`", setting.key);
            violation(format!("Cargo.toml:{}", setting.line_number), reason)
        })
        .collect()
}

/// Finds migrations that exist for only one of the two databases.
pub(super) fn check_migration_pairs(root: &Path) -> Vec<Violation> {
    let mut violations = Vec::new();
    for crate_folder in list_file_names(&root.join("services"))
        .iter()
        .map(|name| format!("services/{name}"))
        .chain(["libs/storage".to_owned()])
    {
        let folder = |database: &str| {
            list_file_names(&root.join(&crate_folder).join("migrations").join(database))
        };
        violations.extend(find_unpaired_migrations(
            &crate_folder,
            &folder("sqlite"),
            &folder("postgres"),
        ));
    }
    violations
}

fn find_unpaired_migrations(
    folder: &str,
    sqlite: &BTreeSet<String>,
    postgres: &BTreeSet<String>,
) -> Vec<Violation> {
    let unpaired =
        |names: &BTreeSet<String>, database: &str, other: &BTreeSet<String>, missing: &str| {
            names
                .difference(other)
                .map(|name| {
                    violation(
                        format!("{folder}/migrations/{database}/{name}"),
                        format!("{missing} has no migration of this name"),
                    )
                })
                .collect::<Vec<_>>()
        };
    let mut violations = unpaired(sqlite, "sqlite", postgres, "postgres");
    violations.extend(unpaired(postgres, "postgres", sqlite, "sqlite"));
    violations
}

/// Finds versions that are not in the workspace's table, and table rows without a comment.
pub(super) fn check_dependency_table(root: &Path) -> Vec<Violation> {
    let read = |path: &str| fs::read_to_string(root.join(path)).unwrap();
    let mut violations = find_uncommented_dependencies(&read("Cargo.toml"));

    let folders = ["libs", "services"].into_iter().flat_map(|group| {
        list_file_names(&root.join(group))
            .into_iter()
            .map(move |name| format!("{group}/{name}"))
    });
    for folder in folders.chain([CLEARANCE_DOMAIN, "tests"].map(str::to_owned)) {
        let path = format!("{folder}/Cargo.toml");
        // `libs/clients` contains other languages and no Cargo.toml. A tool copies the versions into `libs/unified-features`.
        if !root.join(&path).exists() || folder == "libs/unified-features" {
            continue;
        }
        violations.extend(find_own_versions(&path, &read(&path)));
    }
    violations
}

/// Returns a manifest's lines, each with its section and line number.
fn lines_with_sections(manifest: &str) -> impl Iterator<Item = (&str, usize, &str)> {
    let mut section = "";
    manifest
        .lines()
        .enumerate()
        .filter_map(move |(index, line)| {
            let line = line.trim();
            if let Some(name) = line.strip_prefix('[') {
                section = name.trim_end_matches(']');
                return None;
            }
            Some((section, index + 1, line))
        })
}

fn find_own_versions(path: &str, manifest: &str) -> Vec<Violation> {
    lines_with_sections(manifest)
        .filter(|(section, _, line)| {
            section.ends_with("dependencies") && !line.is_empty() && !line.starts_with('#')
        })
        .filter(|(_, _, line)| !line.contains("workspace = true"))
        .map(|(_, number, line)| {
            violation(
                format!("{path}:{number}"),
                format!("`{line}` names its own version: versions stand in the workspace's table"),
            )
        })
        .collect()
}

fn find_uncommented_dependencies(manifest: &str) -> Vec<Violation> {
    lines_with_sections(manifest)
        .filter(|(section, _, line)| {
            *section == "workspace.dependencies" && line.contains('=') && !line.starts_with('#')
        })
        .filter(|(_, _, line)| !line.contains("path = ") && !line.contains(" # "))
        .map(|(_, number, line)| {
            let name = line.split(['=', ' ']).next().unwrap_or(line);
            violation(
                format!("Cargo.toml:{number}"),
                format!("{name} does not say what it is for"),
            )
        })
        .collect()
}

/// Crates that may occur in one version only.
const SINGLE_VERSION_CRATES: [&str; 9] = [
    "tonic",
    "prost",
    "hyper",
    "h2",
    "tokio",
    "sqlx",
    "rustls",
    "opentelemetry",
    "aws-lc-rs",
];
/// Forbidden crates, each with the reason.
const FORBIDDEN_CRATES: [(&str, &str); 4] = [
    (
        "openssl-sys",
        "TLS is rustls: nothing to install, one provider",
    ),
    ("openssl", "TLS is rustls: nothing to install, one provider"),
    (
        "protoc-bin-vendored",
        "protox compiles the schema: no foreign binaries",
    ),
    ("async-std", "one runtime"),
];

/// Checks the lock file against both lists.
pub(super) fn check_lock_file(root: &Path) -> Vec<Violation> {
    check_locked_versions(&fs::read_to_string(root.join("Cargo.lock")).unwrap())
}

fn check_locked_versions(lock: &str) -> Vec<Violation> {
    let mut versions: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    let mut name = "";
    for row in lock.lines() {
        if let Some(quoted_name) = row.strip_prefix("name = ") {
            name = quoted_name.trim_matches('"');
        } else if let Some(version) = row.strip_prefix("version = ") {
            versions
                .entry(name)
                .or_default()
                .push(version.trim_matches('"'));
        }
    }

    let mut violations = Vec::new();
    for name in SINGLE_VERSION_CRATES {
        if let Some(versions) = versions.get(name).filter(|versions| versions.len() > 1) {
            let reason = format!(
                "{name} is there {} times ({}): one of each framework",
                versions.len(),
                versions.join(", ")
            );
            violations.push(violation("Cargo.lock", reason));
        }
    }
    for (name, reason) in FORBIDDEN_CRATES {
        if versions.contains_key(name) {
            violations.push(violation(
                "Cargo.lock",
                format!("{name} is in the tree: {reason}"),
            ));
        }
    }
    violations
}

mod tests {
    use std::collections::BTreeSet;

    use super::{
        check_locked_versions, find_own_versions, find_uncommented_dependencies,
        find_unpaired_migrations,
    };

    #[test]
    fn migration_for_only_one_database_is_reported() {
        let set = |names: &[&str]| {
            names
                .iter()
                .map(ToString::to_string)
                .collect::<BTreeSet<_>>()
        };

        let violations = find_unpaired_migrations(
            "services/a",
            &set(&["0101_a.sql", "0102_b.sql"]),
            &set(&["0101_a.sql", "0102_c.sql"]),
        );

        let places: Vec<_> = violations
            .iter()
            .map(|violation| violation.place.as_str())
            .collect();
        assert_eq!(
            places,
            [
                "services/a/migrations/sqlite/0102_b.sql",
                "services/a/migrations/postgres/0102_c.sql"
            ]
        );
    }

    #[test]
    fn crate_level_version_and_uncommented_workspace_dependency_are_reported() {
        let manifest = "[package]\nname = \"a\"\n[dependencies]\nserde.workspace = true\nrand = \"0.9\"\n[dev-dependencies]\nx = { workspace = true, features = [] }\n";
        let violations = find_own_versions("libs/a/Cargo.toml", manifest);
        assert_eq!(violations.len(), 1);
        assert!(violations[0].place.ends_with(":5"), "{}", violations[0]);

        let table = "[workspace.dependencies]\n# ours\ntongguan-a = { path = \"libs/a\" }\nbytes = \"1\" # cheap slices\nrand = \"0.9\"\n[profile.dev]\ndebug = false\n";
        let violations = find_uncommented_dependencies(table);
        assert_eq!(violations.len(), 1);
        assert!(
            violations[0].to_string().contains("rand"),
            "{}",
            violations[0]
        );
    }

    #[test]
    fn duplicate_framework_and_forbidden_crate_are_reported() {
        let package = |name: &str, version: &str| {
            format!("[[package]]\nname = \"{name}\"\nversion = \"{version}\"\n\n")
        };
        let lock = [
            package("tonic", "0.14.9"),
            package("tonic", "0.12.0"),
            package("rand", "0.8.0"),
            package("rand", "0.9.0"),
            package("openssl-sys", "0.9.1"),
        ]
        .concat();

        let violations: Vec<_> = check_locked_versions(&lock)
            .iter()
            .map(ToString::to_string)
            .collect();
        assert_eq!(violations.len(), 2, "{violations:?}");
    }
}
