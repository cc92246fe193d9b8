//! Checks inside each service which layer uses which framework and which other layer.

use super::Violation;
use super::features::{Features, features_of, is_feature};
use super::paths::{imported_paths, module_segments};
use super::tree::{CLEARANCE_DOMAIN, SourceFile, find_word, line_number};

/// Frameworks, and the layers of a service that may use them.
const FRAMEWORKS: [(&str, &[&str]); 4] = [
    ("tongguan_runtime", &["startup"]),
    ("tonic", WIRE_LAYERS),
    ("tongguan_api", WIRE_LAYERS),
    ("sqlx", &["lib", "store"]),
];

/// Layers that may use gRPC and API types. `http` stands for the gateway's `edge` and `api_docs`, which serve the whole API.
const WIRE_LAYERS: &[&str] = &["lib", "rpc", "wire", "error", "peers", "http", "startup"];

/// Crates that the domain must not use.
const FORBIDDEN_IN_DOMAIN: [&str; 4] =
    ["tokio", "tongguan_cars", "tongguan_rpc", "tongguan_storage"];

/// Layers that each layer of a service may use. `wire` also converts the views, rows, filters and peers' answers that the service
/// returns. Of the layers below `wire`, only `peers` uses it, because peers speak the wire format. Every layer except `domain`
/// may use `error`; the domain has its own errors.
const ALLOWED_LAYERS: [(&str, &[&str]); 6] = [
    ("domain", &[]),
    ("wire", &["domain", "error", "service", "store", "peers"]),
    ("store", &["domain", "error"]),
    ("peers", &["domain", "error", "wire", "config"]),
    ("service", &["domain", "store", "peers", "error", "config"]),
    ("rpc", &["wire", "service", "error"]),
];

const LAYERS: [&str; 8] = [
    "config", "domain", "error", "peers", "rpc", "service", "store", "wire",
];

/// Returns the layer of a file in one of the six services; `other` for modules that only one service has.
fn layer_of(source: &SourceFile) -> Option<&str> {
    let has_no_layers = matches!(source.package(), "services/suite" | CLEARANCE_DOMAIN);
    if !source.path.starts_with("services/") || has_no_layers {
        return None;
    }

    let module = module_segments(source)?;
    Some(match (source.package(), module[0]) {
        (_, "lib") => "lib",
        (_, "main" | "startup") => "startup",
        ("services/gateway", "edge" | "api_docs") => "http",
        (package, _) => find_layer(&module, features_of(package)).unwrap_or("other"),
    })
}

/// Returns the layer that a path lies in: `store` for `store::x`, `FEATURE::store::x` and `FEATURE::PART::store::x`.
fn find_layer<'a>(segments: &[&'a str], features: Features) -> Option<&'a str> {
    let depth = if is_feature(features, segments.first()?) {
        3
    } else {
        1
    };
    segments
        .iter()
        .take(depth)
        .copied()
        .find(|segment| LAYERS.contains(segment))
}

/// Finds frameworks in layers that must not use them.
pub(super) fn check_frameworks(sources: &[SourceFile]) -> Vec<Violation> {
    let mut violations = Vec::new();
    for source in sources {
        let Some(layer) = layer_of(source) else {
            continue;
        };
        for (framework, layers) in FRAMEWORKS {
            // The console is a client of the API: its pages show the API's messages.
            let is_client = framework == "tongguan_api" && source.package() == "services/console";
            if !is_client && !layers.contains(&layer) {
                let reason = format!(
                    "the layer {layer} names {framework}: only {} may",
                    layers.join(", ")
                );
                violations.extend(violations_at(
                    source,
                    find_word(&source.shipped, framework),
                    &reason,
                ));
            }
        }

        for framework in FORBIDDEN_IN_DOMAIN.iter().filter(|_| layer == "domain") {
            let reason = format!("the domain names {framework}: it is pure, synchronous and total");
            violations.extend(violations_at(
                source,
                find_word(&source.shipped, framework),
                &reason,
            ));
        }
    }
    violations
}

/// Finds layers that use a forbidden layer.
pub(super) fn check_layer_imports(sources: &[SourceFile]) -> Vec<Violation> {
    let mut violations = Vec::new();
    for source in sources {
        let Some(layer) = layer_of(source) else {
            continue;
        };
        let Some((_, allowed)) = ALLOWED_LAYERS
            .iter()
            .find(|(importer, _)| *importer == layer)
        else {
            continue;
        };

        for path in imported_paths(source) {
            let Some(imported) = find_layer(&path.segments, features_of(source.package())) else {
                continue;
            };
            if imported != layer && !allowed.contains(&imported) {
                let reason = format!(
                    "{layer} names {imported}, but may only name {}",
                    describe_allowed(allowed)
                );
                violations.extend(violations_at(source, [path.offset], &reason));
            }
        }
    }
    violations.dedup();
    violations
}

fn describe_allowed(allowed: &[&str]) -> String {
    if allowed.is_empty() {
        "itself".to_owned()
    } else {
        allowed.join(", ")
    }
}

/// Constructors of `tonic::Status`; domain types named `Status` have none of them.
const STATUS_CONSTRUCTORS: [&str; 21] = [
    "new",
    "with_details",
    "with_metadata",
    "with_error_details",
    "from_error",
    "cancelled",
    "unknown",
    "invalid_argument",
    "deadline_exceeded",
    "not_found",
    "already_exists",
    "permission_denied",
    "resource_exhausted",
    "failed_precondition",
    "aborted",
    "out_of_range",
    "unimplemented",
    "internal",
    "unavailable",
    "data_loss",
    "unauthenticated",
];

/// Finds `Status::…(` outside the layers that create error answers.
pub(super) fn check_status_creation(sources: &[SourceFile]) -> Vec<Violation> {
    let mut violations = Vec::new();
    for source in sources {
        let may_create_statuses = matches!(
            source.package(),
            "libs/rpc" | "libs/access" | "libs/testkit"
        ) || layer_of(source)
            .is_some_and(|layer| matches!(layer, "error" | "wire" | "http"));
        if may_create_statuses {
            continue;
        }

        let creations = find_word(&source.shipped, "Status").filter(|offset| {
            let rest = source.shipped[offset + "Status".len()..]
                .strip_prefix("::")
                .unwrap_or("");
            STATUS_CONSTRUCTORS.iter().any(|constructor| {
                rest.strip_prefix(constructor)
                    .is_some_and(|rest| rest.starts_with('('))
            })
        });
        let reason = "a status is made here: only error.rs and wire.rs of a service, libs/rpc and libs/access make them, so \
                      that each carries its reason";
        violations.extend(violations_at(source, creations, reason));
    }
    violations
}

/// Finds file and network access in crates that must have none.
pub(super) fn check_pure_crates(sources: &[SourceFile]) -> Vec<Violation> {
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| {
        matches!(
            source.package(),
            "libs/rules" | "libs/certificate" | "libs/vocabulary" | CLEARANCE_DOMAIN
        )
    }) {
        if source.module().is_none() {
            continue;
        }

        for module in ["fs", "net", "process", "env"] {
            let uses = find_word(&source.shipped, module)
                .filter(|offset| source.shipped[..*offset].ends_with("std::"));
            let reason = format!(
                "std::{module} in a pure crate: files and sockets belong to whoever embeds it"
            );
            violations.extend(violations_at(source, uses, &reason));
        }
    }
    violations
}

fn violations_at(
    source: &SourceFile,
    offsets: impl IntoIterator<Item = usize>,
    reason: &str,
) -> Vec<Violation> {
    let code = &source.shipped;
    let mut lines: Vec<usize> = offsets
        .into_iter()
        .map(|offset| line_number(code, offset))
        .collect();
    lines.dedup();
    let violation = |line| Violation {
        place: format!("{}:{line}", source.path),
        reason: reason.to_owned(),
    };
    lines.into_iter().map(violation).collect()
}

mod tests {
    use super::{
        Features, check_frameworks, check_layer_imports, check_pure_crates, check_status_creation,
        find_layer,
    };
    use crate::boundaries::tree::SourceFile;

    fn service_sources(module: &str, text: &str) -> Vec<SourceFile> {
        vec![SourceFile::new(
            &format!("services/registry/src/{module}"),
            text,
        )]
    }

    #[test]
    fn layer_is_found_at_the_top_and_inside_a_feature() {
        let features: Features = &[("orders", &[])];

        for (path, layer) in [
            ("store/rows", Some("store")),
            ("orders/store/rows", Some("store")),
            ("orders/returns/wire", Some("wire")),
            ("orders/domain/store", Some("domain")),
            ("orders/worker", None),
            ("simulator/store", None),
        ] {
            let segments: Vec<&str> = path.split('/').collect();
            assert_eq!(find_layer(&segments, features), layer, "{path}");
        }
    }

    #[test]
    fn framework_in_the_wrong_layer_is_reported() {
        for (module, text) in [
            ("service.rs", "use tonic::Status;"),
            ("domain/case.rs", "use tokio::time;"),
            (
                "domain.rs",
                "fn f(x: tongguan_api::registry::v1::Vehicle) {}",
            ),
            ("rpc.rs", "let x = sqlx::query(a);"),
            ("sources/flat.rs", "use tonic::Code;"),
        ] {
            let violations =
                check_frameworks(&service_sources(module, &format!("//! x\n{text}\n")));
            assert_eq!(violations.len(), 1, "{module}: {violations:?}");
            assert_eq!(
                violations[0].place,
                format!("services/registry/src/{module}:2")
            );
        }

        assert_eq!(
            check_frameworks(&service_sources(
                "store/rows.rs",
                "use sqlx::PgPool; // tonic"
            )),
            []
        );
        assert_eq!(
            check_frameworks(&service_sources("sources/flat.rs", "use tokio::time;")),
            []
        );
    }

    #[test]
    fn import_of_a_higher_layer_is_reported() {
        for (module, text) in [
            ("domain.rs", "use crate::error::Error;"),
            ("store.rs", "use crate::service::Service;"),
            (
                "wire.rs",
                "use crate::{domain::Vehicle, rpc::{Rpc, Other}};",
            ),
            ("rpc.rs", "use super::store::Store;"),
            ("service.rs", "fn f() { crate::wire::date(x) }"),
        ] {
            assert_eq!(
                check_layer_imports(&service_sources(module, text)).len(),
                1,
                "{module}: {text}"
            );
        }

        for (module, text) in [
            ("rpc.rs", "use crate::{service::Service, wire};"),
            (
                "service.rs",
                "use crate::domain::{Vehicle, wire};\nuse crate::store::Store;",
            ),
            (
                "store.rs",
                "#[cfg(test)]\nmod tests { use crate::service; }",
            ),
            ("lib.rs", "use crate::store::Store;"),
        ] {
            assert_eq!(
                check_layer_imports(&service_sources(module, text)),
                [],
                "{module}: {text}"
            );
        }
    }

    #[test]
    fn status_created_outside_an_error_layer_is_reported() {
        let code = "return Err(Status::internal(e.to_string()));";
        assert_eq!(
            check_status_creation(&service_sources("rpc.rs", code)).len(),
            1
        );
        assert_eq!(
            check_status_creation(&service_sources("error.rs", code)),
            []
        );
        assert_eq!(
            check_status_creation(&service_sources(
                "domain.rs",
                "Status::Stolen(x); Status::of(x)"
            )),
            []
        );
        assert_eq!(
            check_status_creation(&[SourceFile::new("libs/runtime/src/server.rs", code)]).len(),
            1
        );
        assert_eq!(
            check_status_creation(&[SourceFile::new("libs/rpc/src/guard.rs", code)]),
            []
        );
    }

    #[test]
    fn file_access_in_a_pure_crate_is_reported() {
        assert_eq!(
            check_pure_crates(&[SourceFile::new(
                "libs/rules/src/pack.rs",
                "std::fs::read(path)"
            )])
            .len(),
            1
        );
        assert_eq!(
            check_pure_crates(&[SourceFile::new(
                "libs/storage/src/lib.rs",
                "std::fs::read(path)"
            )]),
            []
        );
    }
}
