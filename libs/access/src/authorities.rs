//! The tenants that count as authorities unless the settings name others.

use tongguan_vocabulary::Tenant;

/// The tenants of China's licence and customs authorities.
pub fn default_authorities() -> Vec<Tenant> {
    ["commerce", "customs"]
        .into_iter()
        .flat_map(str::parse)
        .collect()
}

/// The tenants of the customs of importing countries.
pub fn default_importing_authorities() -> Vec<Tenant> {
    "customs-abroad".parse().into_iter().collect()
}
