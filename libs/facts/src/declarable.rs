//! Which facts an exporter may declare, and which only evidence establishes.

use crate::Fact;

/// The groups of facts that the services establish.
const EVIDENCE_GROUPS: [&str; 4] = ["registry", "case", "inspection", "maintenance"];

/// True if an exporter may declare a value under this name. A name that is no fact is judged by its group.
pub fn is_declarable(name: &str) -> bool {
    let is_evidence = match name.split_once('.') {
        Some((group, _)) => EVIDENCE_GROUPS.contains(&group),
        None => name == "documents",
    };

    !is_evidence || Fact::from_name(name).is_some_and(Fact::is_unknown_to_registry)
}

impl Fact {
    /// True for a fact of the group `registry` that the registry does not hold, so that only the exporter can state it.
    pub const fn is_unknown_to_registry(self) -> bool {
        matches!(
            self,
            Self::InMiitAnnouncement | Self::CccValid | Self::ScrapMileageKm
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evidence_cannot_be_declared_except_what_the_registry_lacks() {
        for name in [
            "vehicle.seats",
            "registry.ccc_valid",
            "registry.scrap_mileage_km",
        ] {
            assert!(is_declarable(name), "{name}");
        }
        for name in [
            "registry.status",
            "inspection.passed",
            "case.anything",
            "documents",
        ] {
            assert!(!is_declarable(name), "{name}");
        }
    }
}
