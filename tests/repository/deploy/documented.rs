//! Checks that `deploy/tongguan.toml` lists every key with its default and a comment.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_runtime::config::Layers;

use super::files::read_file;

const FILE: &str = "deploy/tongguan.toml";

/// Returns the keys of a file; true means that the line before is a comment.
fn parse_keys(toml: &str) -> Vec<(String, bool)> {
    let mut section = String::new();
    let mut previous_line = "";
    let mut keys = Vec::new();

    for line in toml.lines().map(str::trim) {
        if let Some(name) = line.strip_prefix('[') {
            section = format!("{}.", name.trim_end_matches(']'));
        } else if let Some((key, _)) = line.split_once(" = ").filter(|_| !line.starts_with('#')) {
            keys.push((format!("{section}{key}"), previous_line.starts_with("# ")));
        }
        previous_line = line;
    }
    keys
}

#[test]
fn the_documented_configuration_is_the_default() {
    let documented = Layers::defaults()
        .with_text(&read_file(FILE))
        .load::<Settings>()
        .unwrap();
    assert_eq!(documented.settings, Settings::default());
}

#[test]
fn keycloak_example_is_a_valid_configuration() {
    let page = read_file("docs/operation/identity-providers.md");
    let example = page.split("```toml\n").nth(1).unwrap();
    let example = example.split("```").next().unwrap();

    let settings = Layers::defaults().with_text(example).load::<Settings>();
    let issuer = settings.unwrap().settings.access.issuers.remove(0);
    assert_eq!(issuer.roles_claim, "realm_access.roles");
    tongguan_runtime::issuers::KeySetRefresher::new(&issuer).unwrap();
}

#[test]
fn keycloak_users_cannot_edit_the_attributes_that_become_claims() {
    let realm: Value = serde_json::from_str(&read_file("deploy/keycloak-realm.json")).unwrap();
    let provider = &realm["components"]["org.keycloak.userprofile.UserProfileProvider"][0];
    let profile = provider["config"]["kc.user.profile.config"][0].as_str();
    let profile: Value = serde_json::from_str(profile.unwrap()).unwrap();

    let mappers = realm["clients"][0]["protocolMappers"].as_array().unwrap();
    let in_claims: Vec<_> = mappers
        .iter()
        .filter_map(|mapper| mapper["config"]["user.attribute"].as_str())
        .collect();
    let attributes = profile["attributes"].as_array().unwrap();
    let for_administrators: Vec<_> = attributes
        .iter()
        .filter(|attribute| attribute["permissions"]["edit"] == json!(["admin"]))
        .filter_map(|attribute| attribute["name"].as_str())
        .collect();

    assert_eq!(in_claims, ["tenant", "credit_code"]);
    assert_eq!(for_administrators, in_claims);
}

#[test]
fn every_configuration_key_is_documented() {
    let printed = Layers::defaults()
        .load::<Settings>()
        .unwrap()
        .printed()
        .unwrap();
    let default_keys: BTreeSet<String> = printed
        .lines()
        .map(|line| line.split(" = ").next().unwrap().to_owned())
        .collect();

    let file = read_file(FILE);
    let documented = parse_keys(&file);
    let documented_keys: BTreeSet<String> = documented.iter().map(|(key, _)| key.clone()).collect();
    let missing: Vec<_> = default_keys.difference(&documented_keys).collect();
    assert!(missing.is_empty(), "{FILE} does not name {missing:?}");

    let uncommented: Vec<_> = documented
        .iter()
        .filter(|(_, has_comment)| !has_comment)
        .map(|(key, _)| key)
        .collect();
    assert!(
        uncommented.is_empty(),
        "{FILE} says nothing about {uncommented:?}"
    );
}

#[test]
fn server_body_limit_covers_the_gateways_json_limit() {
    let settings = Settings::default();
    assert!(settings.server.max_body_bytes >= settings.gateway.service.max_json_bytes);
}

#[test]
fn configuration_key_without_a_comment_is_detected() {
    let parsed = parse_keys("[server]\n# Address.\nlisten = \"a\"\nmute = 1\n# commented = 2\n");
    assert_eq!(
        parsed,
        [
            ("server.listen".to_owned(), true),
            ("server.mute".to_owned(), false)
        ]
    );
}
