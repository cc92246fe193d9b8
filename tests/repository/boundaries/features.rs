//! Checks that imports between the features of a service run one way.
//!
//! A feature is a folder at the top of `src` that has its own layers. All features share the other modules there.

use super::Violation;
use super::paths::{imported_paths, module_segments};
use super::tree::{CLEARANCE_DOMAIN, SourceFile, line_number};

/// The features of a service, each with the features that it may import. A feature imports only features above it.
pub(super) type Features = &'static [(&'static str, &'static [&'static str])];

const CLEARANCE: Features = &[
    ("cases", &[]),
    ("licences", &["cases"]),
    ("certificates", &["cases", "licences"]),
    ("trade", &["cases", "licences", "certificates"]),
    ("papers", &["cases", "licences", "trade"]),
    ("buyer_links", &["cases", "certificates", "trade", "papers"]),
    ("supervision", &["cases", "certificates"]),
    (
        "sales",
        &[
            "cases",
            "licences",
            "certificates",
            "trade",
            "papers",
            "buyer_links",
            "supervision",
        ],
    ),
    ("worker", &["cases", "certificates", "trade"]),
    ("invariants", &["cases", "certificates"]),
];

/// Modules of clearance that its features build on. They import no feature.
const BELOW_FEATURES: [&str; 6] = [
    "config",
    "error",
    "manufacturers",
    "metrics",
    "peers",
    "wire",
];
/// Modules of clearance that join its features. No feature imports them.
const ABOVE_FEATURES: [&str; 3] = ["rpc", "services", "startup"];

/// Returns the features of the crate in the folder `package`. A small service has none.
pub(super) fn features_of(package: &str) -> Features {
    match package {
        "services/clearance" | CLEARANCE_DOMAIN => CLEARANCE,
        "services/gateway" => GATEWAY,
        "libs/lists" => LIST_READER,
        _ => &[],
    }
}

const GATEWAY: Features = &[
    ("audit", &[]),
    ("events", &[]),
    ("sandbox", &[]),
    ("accounts", &["events", "sandbox"]),
    ("readiness", &["events", "sandbox"]),
    (
        "edge",
        &["accounts", "audit", "events", "readiness", "sandbox"],
    ),
    ("api_docs", &["audit", "edge", "events", "sandbox"]),
];

/// The stages of the list reader.
const LIST_READER: Features = &[
    ("formats", &[]),
    ("values", &[]),
    ("columns", &["formats", "values"]),
    ("cars", &["columns", "formats", "values"]),
];

pub(super) fn is_feature(features: Features, module: &str) -> bool {
    features.iter().any(|(feature, _)| *feature == module)
}

/// Finds imports of a feature that the table does not allow, and rows of the table that could close a circle.
pub(super) fn check_feature_imports(sources: &[SourceFile]) -> Vec<Violation> {
    let in_tables = [CLEARANCE, GATEWAY, LIST_READER]
        .into_iter()
        .flat_map(check_order);
    let in_files = sources
        .iter()
        .flat_map(|source| check_file(source, features_of(source.package())));
    let upwards = sources.iter().flat_map(check_shared_modules_of_clearance);
    in_tables.chain(in_files).chain(upwards).collect()
}

/// Finds imports that run up from a shared module to a feature, or from either to a module that joins the features.
fn check_shared_modules_of_clearance(source: &SourceFile) -> Vec<Violation> {
    let level_of = |module: &str| match module {
        _ if BELOW_FEATURES.contains(&module) => Some(0),
        _ if is_feature(CLEARANCE, module) => Some(1),
        _ if ABOVE_FEATURES.contains(&module) => Some(2),
        _ => None,
    };
    let Some(own_level) = module_segments(source)
        .filter(|_| source.package() == "services/clearance")
        .and_then(|module| level_of(module[0]))
    else {
        return Vec::new();
    };

    imported_paths(source)
        .into_iter()
        .filter(|path| path.segments.first().copied().and_then(level_of) > Some(own_level))
        .map(|path| Violation {
            place: format!(
                "{}:{}",
                source.path,
                line_number(&source.shipped, path.offset)
            ),
            reason: format!("{} lies above this module", path.segments[0]),
        })
        .collect()
}

fn check_order(features: Features) -> Vec<Violation> {
    let mut violations = Vec::new();
    for (index, (feature, allowed)) in features.iter().enumerate() {
        for imported in *allowed {
            if !is_feature(&features[..index], imported) {
                violations.push(Violation {
                    place: file!().to_owned(),
                    reason: format!(
                        "{feature} may import {imported}, which is not above it in the table"
                    ),
                });
            }
        }
    }
    violations
}

fn check_file(source: &SourceFile, features: Features) -> Vec<Violation> {
    let Some(module) = module_segments(source) else {
        return Vec::new();
    };
    let Some((feature, allowed)) = features.iter().find(|(feature, _)| *feature == module[0])
    else {
        return Vec::new();
    };

    let mut violations = Vec::new();
    for path in imported_paths(source) {
        // The rules of a feature are `domain::FEATURE`.
        let Some(imported) = path.segments.iter().find(|segment| **segment != "domain") else {
            continue;
        };
        if imported != feature && is_feature(features, imported) && !allowed.contains(imported) {
            let line = line_number(&source.shipped, path.offset);
            violations.push(Violation {
                place: format!("{}:{line}", source.path),
                reason: format!(
                    "the feature {feature} imports {imported}, but may only import {allowed:?}"
                ),
            });
        }
    }
    violations.dedup();
    violations
}

mod tests {
    use super::{Features, SourceFile, check_file, check_order, check_shared_modules_of_clearance};

    const SHOP: Features = &[("stock", &[]), ("orders", &["stock"])];

    #[test]
    fn import_against_the_direction_of_the_table_is_reported() {
        for (module, text, expected) in [
            ("stock/service.rs", "use crate::orders::Order;", 1),
            ("stock.rs", "use super::{error, orders::{A, B}};", 1),
            ("stock/service.rs", "use crate::domain::orders::Order;", 1),
            ("stock/store.rs", "use crate::{error, stock::domain};", 0),
            ("orders/service.rs", "use crate::stock::Item;", 0),
            ("lib.rs", "use crate::{orders, stock};", 0),
        ] {
            let source = SourceFile::new(&format!("services/shop/src/{module}"), text);

            let violations = check_file(&source, SHOP);

            assert_eq!(violations.len(), expected, "{module}: {violations:?}");
        }
    }

    #[test]
    fn import_that_runs_up_in_clearance_is_reported() {
        for (module, text, expected) in [
            ("error.rs", "use crate::cases::error::CaseError;", 1),
            ("cases/rpc.rs", "use crate::rpc::repeats;", 1),
            ("cases/rpc.rs", "use crate::{error, peers, wire};", 0),
            ("peers.rs", "use crate::domain::cases::Case;", 0),
        ] {
            let source = SourceFile::new(&format!("services/clearance/src/{module}"), text);

            let violations = check_shared_modules_of_clearance(&source);

            assert_eq!(violations.len(), expected, "{module}: {violations:?}");
        }
    }

    #[test]
    fn circle_in_the_table_is_reported() {
        let circle: Features = &[("stock", &["orders"]), ("orders", &["stock"])];

        assert_eq!(check_order(circle).len(), 1);
        assert_eq!(check_order(SHOP), []);
    }
}
