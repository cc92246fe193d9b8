//! The roles of people and systems, and the scopes of each role.
//!
//! To add a role, add a variant, its name and its scopes here. A scope is `service.verb`, as in the methods of `proto/`. `*`
//! stands for any service or any verb.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::FieldFault;

/// The role of a caller in the export of a used car.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// A used-car exporter with a filing, the only role that may apply for a licence (谁出口谁申领).
    Exporter,
    /// A marketplace or forwarder that prepares cases for an exporter.
    MarketplaceAgent,
    /// An accredited inspection body.
    InspectionBody,
    /// An officer of the commerce authority who decides cases and licences.
    LicenceOfficer,
    /// An officer at the border who checks, reserves and consumes certificates.
    CustomsOfficer,
    /// An editor of rule packs.
    RuleEditor,
    /// An auditor: reads everything, changes nothing.
    Auditor,
    /// An operator of the installation.
    Operator,
    /// A system that reads readiness and receives events.
    Integrator,
    /// A person who invites and removes the people of a company.
    AccountAdmin,
}

/// The text is not the name of a role.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "{0:?} is not a role (one of exporter, marketplace_agent, inspection_body, licence_officer, customs_officer, rule_editor, auditor, operator, integrator, account_admin)"
)]
pub struct RoleError(pub String);

impl Role {
    /// Every role.
    pub const ALL: [Self; 10] = [
        Self::Exporter,
        Self::MarketplaceAgent,
        Self::InspectionBody,
        Self::LicenceOfficer,
        Self::CustomsOfficer,
        Self::RuleEditor,
        Self::Auditor,
        Self::Operator,
        Self::Integrator,
        Self::AccountAdmin,
    ];

    /// The name in tokens, such as `licence_officer`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Exporter => "exporter",
            Self::MarketplaceAgent => "marketplace_agent",
            Self::InspectionBody => "inspection_body",
            Self::LicenceOfficer => "licence_officer",
            Self::CustomsOfficer => "customs_officer",
            Self::RuleEditor => "rule_editor",
            Self::Auditor => "auditor",
            Self::Operator => "operator",
            Self::Integrator => "integrator",
            Self::AccountAdmin => "account_admin",
        }
    }

    /// The scopes of the role.
    pub const fn scopes(self) -> &'static [&'static str] {
        match self {
            Self::Exporter => &[
                "*.read",
                "registry.write",
                "registry.personal",
                "maintenance.write",
                "clearance.write",
                "clearance.submit",
                "gateway.write",
                "sandbox.write",
            ],
            Self::MarketplaceAgent => &[
                "*.read",
                "registry.write",
                "maintenance.write",
                "clearance.write",
                "gateway.write",
                "sandbox.write",
            ],
            Self::InspectionBody => &[
                "registry.read",
                "inspection.read",
                "inspection.write",
                "gateway.read",
            ],
            Self::LicenceOfficer => &[
                "*.read",
                "registry.write",
                "registry.supervise",
                "registry.personal",
                "inspection.supervise",
                "clearance.decide",
                "clearance.licence",
                "clearance.subscribe",
                "clearance.override",
            ],
            Self::CustomsOfficer => &[
                "*.read",
                "registry.write",
                "registry.supervise",
                "clearance.customs",
                "clearance.subscribe",
                "clearance.override",
            ],
            Self::RuleEditor => &[
                "*.read",
                "destinations.write",
                "destinations.publish",
                "destinations.simulate",
            ],
            Self::Auditor => &["*.read", "*.audit"],
            Self::Operator => &["*.*"],
            Self::AccountAdmin => &["accounts.manage"],
            Self::Integrator => &[
                "registry.read",
                "destinations.read",
                "gateway.read",
                "gateway.write",
                "sandbox.read",
                "sandbox.write",
            ],
        }
    }
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl From<RoleError> for FieldFault {
    fn from(error: RoleError) -> Self {
        Self::unknown_value(error.to_string())
    }
}

impl FromStr for Role {
    type Err = RoleError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let name = text.replace('-', "_");
        Self::ALL
            .into_iter()
            .find(|role| role.as_str() == name)
            .ok_or_else(|| RoleError(text.chars().take(80).collect()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_role_can_be_parsed_from_its_name() {
        for role in Role::ALL {
            assert_eq!(role.as_str().parse(), Ok(role));
            assert_eq!(role.as_str().replace('_', "-").parse(), Ok(role));
        }
        assert!("root".parse::<Role>().is_err());
    }
}
