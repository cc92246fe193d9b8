//! The scope that each method needs, read once from the descriptors of `proto/`.

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use prost_reflect::Value;

use crate::caller::PEER;

/// The access that a method requires.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Requirement {
    /// The method needs no token.
    Nothing,
    /// The method needs a token with this scope.
    Scope(String),
}

/// Returns the requirement of a method by its path, such as `/tongguan.registry.v1.VehicleRegistry/GetVehicle`. `None` if the
/// method is unknown or has no scope; nobody may call it then.
pub fn method_requirement(path: &str) -> Option<&'static Requirement> {
    static TABLE: LazyLock<HashMap<String, Requirement>> =
        LazyLock::new(build_requirements_by_method);
    TABLE.get(path)
}

/// Returns the second scope that allows a call of this method, if it has one.
pub fn other_method_scope(path: &str) -> Option<&'static str> {
    static TABLE: LazyLock<HashMap<String, String>> =
        LazyLock::new(|| list_method_options("tongguan.common.v1.other_scope").collect());
    TABLE.get(path).map(String::as_str)
}

/// Every scope that a method needs, except those that only services have.
pub(crate) fn user_scopes<'a>() -> impl Iterator<Item = &'a str> {
    static SCOPES: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
        build_requirements_by_method()
            .into_values()
            .filter_map(|requirement| match requirement {
                Requirement::Scope(scope) => Some(scope),
                Requirement::Nothing => None,
            })
            .filter(|scope| scope.split('.').next_back() != Some(PEER))
            .collect()
    });
    SCOPES.iter().map(String::as_str)
}

/// Builds the table of requirements. Unreadable descriptors give an empty table, which refuses every call.
fn build_requirements_by_method() -> HashMap<String, Requirement> {
    list_method_options("tongguan.common.v1.scope")
        .filter_map(|(path, scope)| match scope.as_str() {
            "public" => Some((path, Requirement::Nothing)),
            name if name.contains('.') => Some((path, Requirement::Scope(scope))),
            _ => None,
        })
        .collect()
}

/// The path of each method that sets this option, with the option's text.
fn list_method_options(name: &str) -> impl Iterator<Item = (String, String)> {
    let pool = tongguan_api::descriptors();
    let option = pool.get_extension_by_name(name);

    pool.services()
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .filter_map(move |method| {
            let path = format!("/{}/{}", method.parent_service().full_name(), method.name());
            match method
                .options()
                .get_extension(option.as_ref()?)
                .into_owned()
            {
                Value::String(text) if !text.is_empty() => Some((path, text)),
                _ => None,
            }
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn method_requirement_comes_from_the_proto_option() {
        assert_eq!(
            method_requirement("/tongguan.registry.v1.VehicleRegistry/GetVehicle"),
            Some(&Requirement::Scope("registry.read".into()))
        );
        assert_eq!(
            method_requirement("/tongguan.registry.v1.VehicleRegistry/DropTables"),
            None
        );
        assert_eq!(
            method_requirement("/tongguan.registry.v1.VehicleRegistry/GetVehicle/"),
            None
        );
        assert_eq!(method_requirement("/grpc.health.v1.Health/Check"), None);
    }

    #[test]
    fn every_scope_is_granted_by_some_role_other_than_operator() {
        use crate::{Role, Scopes};
        let scopes: Vec<&str> = user_scopes().collect();
        assert!(!scopes.is_empty());
        // Scopes that only the operator has.
        let operators = ["clearance.erase", "maintenance.purge", "registry.erase"];
        for scope in scopes.iter().filter(|scope| !operators.contains(scope)) {
            let has = |role: Role| {
                let scopes: Scopes = role.scopes().iter().copied().collect();
                role != Role::Operator && scopes.allows(scope)
            };
            assert!(
                Role::ALL.into_iter().any(has),
                "no role brings {scope}: add it to a row in role.rs"
            );
        }
    }
}
