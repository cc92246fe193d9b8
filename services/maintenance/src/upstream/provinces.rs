//! The table of provincial systems (`data/provinces.json`).

use std::sync::LazyLock;

use serde::Deserialize;

use super::profile::profile_by_name;
use crate::config::SourceConfig;

const TABLE: &str = include_str!("../../data/provinces.json");

static PROVINCES: LazyLock<Vec<Province>> =
    LazyLock::new(|| parse_province_table(TABLE).unwrap_or_default());

pub(super) fn parse_province_table(table: &str) -> Result<Vec<Province>, serde_json::Error> {
    Ok(serde_json::from_str::<ProvinceTable>(table)?.provinces)
}

#[derive(Deserialize)]
struct ProvinceTable {
    provinces: Vec<Province>,
}

#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(crate) struct Province {
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) name_zh: String,
    /// First two digits of GB/T 2260 codes.
    pub(crate) areas: Vec<String>,
    /// First characters of plates.
    pub(crate) plates: Vec<String>,
    pub(crate) profile: String,
    pub(crate) plate_required: bool,
    /// Differences from the common product family.
    #[serde(default)]
    pub(crate) dialect: ProtocolDialect,
}

impl Province {
    /// The name of the profile that a source in this province uses.
    pub(crate) fn choose_profile<'a>(&'a self, config: &'a SourceConfig) -> &'a str {
        if config.profile.is_empty() {
            &self.profile
        } else {
            &config.profile
        }
    }
}

/// Names the profile of a source, and says what it rests on. `None` for an unknown province or profile.
pub fn describe_profile(province: &str, config: &SourceConfig) -> Option<String> {
    let province = find(province)?;
    let name = province.choose_profile(config);
    Some(format!(
        "{name}: {}",
        profile_by_name(name, &province.dialect)?.describe_basis()
    ))
}

/// Settings that can differ within the common product family.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ProtocolDialect {
    pub(crate) token_path: String,
    /// The `code` of a successful token request.
    pub(crate) token_success: String,
    pub(crate) list_path: String,
    /// The `code` of a successful list request.
    pub(crate) list_success: String,
    /// Field with the list of records.
    pub(crate) items: String,
    /// Field with the total number of records.
    pub(crate) total: String,
}

impl Default for ProtocolDialect {
    fn default() -> Self {
        Self {
            token_path: super::lcippro_flat::TOKEN_PATH.to_owned(),
            token_success: "1".to_owned(),
            list_path: "/restservices/lcipprodatarest/lcipprocarfixrecordquery/query".to_owned(),
            list_success: "0".to_owned(),
            items: "items".to_owned(),
            total: "total".to_owned(),
        }
    }
}

pub(crate) fn all() -> &'static [Province] {
    &PROVINCES
}

pub(crate) fn find(id: &str) -> Option<&'static Province> {
    PROVINCES.iter().find(|province| province.id == id)
}

/// Finds the province of a plate by its first character.
pub(crate) fn find_by_plate(plate: &str) -> Option<&'static Province> {
    let first = plate.chars().next()?.to_string();
    PROVINCES
        .iter()
        .find(|province| province.plates.contains(&first))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::upstream::profile::NAMES;

    #[test]
    fn profile_of_a_source_says_what_is_assumed() {
        let chosen = SourceConfig {
            profile: "shanghai_portal".to_owned(),
            ..SourceConfig::default()
        };

        let [usual, chosen] = [SourceConfig::default(), chosen]
            .map(|config| describe_profile("beijing", &config).unwrap());

        assert!(usual.starts_with("lcippro_flat: its query is assumed"));
        assert!(
            chosen.starts_with("shanghai_portal") && chosen.ends_with("never met a real system")
        );
    }

    #[test]
    fn every_province_has_its_plate_its_area_and_a_known_profile() {
        assert_eq!(all().len(), 33);
        assert_eq!(
            find_by_plate("沪AD12345").map(|province| province.id.as_str()),
            Some("shanghai")
        );
        assert_eq!(find_by_plate("X"), None);
        for province in all() {
            assert!(
                NAMES.contains(&province.profile.as_str()),
                "{}",
                province.id
            );
        }
    }
}
