//! The overview shows the rules that refuse cars.

use serde_json::{Value, json};
use tongguan_console::Config;

use crate::test_env;

fn gateway_response(call: &str) -> (u16, Value) {
    let response = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/statistics" => json!({ "refusals": [{ "ruleId": "KE-AGE-1", "cases": "3" }] }),
        "/v1/markets/KE/rules" => {
            let text = json!({ "en": "At most eight years.", "ru": "Не старше восьми лет." });
            let source = json!({ "kind": "SOURCE_KIND_SECONDARY" });
            json!({ "rules": [{ "rule": "KE-AGE-1", "text": text, "source": source }] })
        }
        _ => json!({}),
    };
    (200, response)
}

#[tokio::test]
async fn refusing_rule_is_shown_in_the_readers_language_or_else_in_english() {
    let env = test_env(Config::default(), gateway_response);

    let russian = env.open_in("ru", "/console/overview").await;
    let chinese = env.open_in("zh", "/console/overview").await;

    russian.assert_shows(&["Не старше восьми лет.", "неофициальная страница"]);
    chinese.assert_shows(&["At most eight years.", "二手资料"]);
}
