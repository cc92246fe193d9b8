//! The served documents are complete, match the API, and load nothing from other servers.

use std::collections::BTreeSet;
use std::path::Path;

use http::Request;
use serde_json::Value;

use crate::fakes::{FakePeers, TestEnv, test_env, text_body};

async fn get_text(env: &TestEnv, path: &str) -> (u16, String) {
    let response = env
        .send(Request::get(path).body(text_body("")).unwrap())
        .await;
    (
        response.status().as_u16(),
        String::from_utf8(response.body().to_vec()).unwrap(),
    )
}

fn collect_references<'a>(value: &'a Value, references: &mut Vec<&'a str>) {
    match value {
        Value::Object(fields) => fields.iter().for_each(|(name, value)| {
            match value.as_str().filter(|_| name == "$ref") {
                Some(reference) => references.push(reference),
                None => collect_references(value, references),
            }
        }),
        Value::Array(items) => items
            .iter()
            .for_each(|item| collect_references(item, references)),
        _ => {}
    }
}

#[tokio::test]
async fn openapi_references_resolve_and_operations_are_documented() {
    let env = test_env(FakePeers::default()).await;
    let (status, text) = get_text(&env, "/openapi.json").await;
    assert_eq!(status, 200);
    let document: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(document["openapi"], "3.1.0");

    let mut references = Vec::new();
    collect_references(&document, &mut references);
    for reference in references {
        let pointer = reference.trim_start_matches('#');
        assert!(
            document.pointer(pointer).is_some(),
            "{reference} leads nowhere"
        );
    }

    let mut names = BTreeSet::new();
    for (path, item) in document["paths"].as_object().unwrap() {
        for (verb, operation) in item.as_object().unwrap() {
            assert!(
                names.insert(operation["operationId"].as_str().unwrap()),
                "{verb} {path} is named twice"
            );
            assert!(
                operation["summary"]
                    .as_str()
                    .is_some_and(|summary| !summary.is_empty()),
                "{verb} {path} has no summary"
            );
            assert!(
                operation["x-scope"].is_string(),
                "{verb} {path} has no scope"
            );
        }
    }
    assert!(names.len() > 80);

    let state = "/components/schemas/tongguan.clearance.v1.CaseState/description";
    let description = document.pointer(state).and_then(Value::as_str).unwrap();
    assert!(
        description.contains("\n- `CASE_STATE_PARKED`: "),
        "{description}"
    );
    assert!(document["x-error-catalogue"].as_array().unwrap().len() > 30);
}

#[tokio::test]
async fn openapi_names_the_media_types_of_downloads() {
    let env = test_env(FakePeers::default()).await;
    let (_, text) = get_text(&env, "/openapi.json").await;
    let document: Value = serde_json::from_str(&text).unwrap();

    for (path, media_type) in [
        ("/v1/papers.zip", "application/zip"),
        ("/v1/papers/{kind}", "application/pdf"),
        (
            "/v1/cases/{caseId}/documents/{documentId}/file",
            "application/pdf",
        ),
        ("/v1/evidence/{sha256}", "image/jpeg"),
    ] {
        let content = &document["paths"][path]["get"]["responses"]["200"]["content"];
        assert!(content[media_type].is_object(), "{path}: {content}");
        assert!(content["application/octet-stream"].is_null(), "{path}");
    }
}

#[tokio::test]
async fn openapi_schemas_allow_additional_response_fields_and_do_not_restrict_vins() {
    let env = test_env(FakePeers::default()).await;
    let (_, text) = get_text(&env, "/openapi.json").await;
    let document: Value = serde_json::from_str(&text).unwrap();
    let schema = |rest: &str| {
        let pointer = format!("/components/schemas/tongguan.gateway.v1.{rest}");
        document.pointer(&pointer).cloned()
    };

    assert_eq!(schema("Readiness/additionalProperties"), None);
    assert_eq!(
        schema("CheckReadinessRequest/additionalProperties"),
        Some(Value::Bool(false))
    );
    assert_eq!(schema("Listing/properties/vin/type"), Some("string".into()));
    assert_eq!(schema("Listing/properties/vin/minLength"), None);

    let check = "/paths/~1v1~1readiness~1{listingVin}/get/parameters";
    let parameters = document.pointer(check).and_then(Value::as_array).unwrap();
    let has = |name: &str| parameters.iter().any(|parameter| parameter["name"] == name);
    assert!(has("markets") && has("listing.facts"));
}

#[tokio::test]
async fn docs_page_names_every_method_and_loads_nothing_external() {
    let env = test_env(FakePeers::default()).await;
    let (status, page) = get_text(&env, "/docs/all").await;
    assert_eq!(status, 200);

    for name in [
        "RegisterVehicle",
        "SubmitInspection",
        "LookupHistory",
        "Evaluate",
        "VerifyCertificate",
        "CheckReadiness",
        "CreateEndpoint",
        "SetClock",
    ] {
        assert!(
            page.contains(&format!(".{name}'>{name}</h3>")),
            "{name} is missing"
        );
    }

    for documented in [
        "000SANDB8R0000001",
        "x-legal-basis",
        "CURSOR_PRUNED",
        "vehicle.first_registered",
        "licence_officer",
        "registeredFrom.year",
        "inspectionCatalogue?standard=",
        "case.certificate_suspended",
        "curl -sN -H",
        "<a href='#tongguan.gateway.v1.Readiness'>",
        "<h3 id='tongguan.clearance.v1.CaseState'>",
        "SCOPE_PREPARE",
        "<code>region</code>",
        "<a href='#VehicleRegistry.RecordStatus'>RecordStatus</a> <code>letters</code>",
        "\"untilText\": ",
    ] {
        assert!(page.contains(documented), "{documented} is not documented");
    }
    assert!(page.contains("VIN_TAKEN") && page.contains("Cure:"));

    for foreign in ["<script", "<link", "src=", "@import", "url("] {
        assert!(!page.contains(foreign), "{foreign}");
    }
}

#[tokio::test]
async fn api_docs_start_with_an_example_call_and_have_a_page_per_service() {
    let env = test_env(FakePeers::default()).await;

    let (_, first_page) = get_text(&env, "/docs").await;
    let (_, registry) = get_text(&env, "/docs/VehicleRegistry").await;

    assert!(first_page.contains("<main><h2 id=first-call>"));
    assert!(first_page.contains("<a href='/docs/VehicleRegistry'>"));
    assert!(!first_page.contains("RegisterVehicle"));
    assert!(registry.contains("<h3 id='VehicleRegistry.RegisterVehicle'>"));
    assert!(registry.contains("/docs/registry-types#tongguan.registry.v1.Vehicle'"));
}

#[tokio::test]
async fn docs_search_finds_words_and_anchors_and_escapes_html() {
    let env = test_env(FakePeers::default()).await;

    let (_, by_words) = get_text(&env, "/docs/search?q=vin+taken").await;
    let (by_anchor, _) = get_text(&env, "/docs/search?q=VehicleRegistry.GetVehicle").await;
    let (_, markup) = get_text(&env, "/docs/search?q=%3Cb%3Ebold").await;

    assert!(by_words.contains("<a href='/docs/errors#VIN_TAKEN'>"));
    assert_eq!(by_anchor, 303);
    assert!(markup.contains("&lt;b&gt;bold") && markup.contains("Nothing was found"));
}

#[tokio::test]
async fn version_route_reports_commit_and_storage_format() {
    let env = test_env(FakePeers::default()).await;

    let (_, text) = get_text(&env, "/version").await;

    let version: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(version["version"], env!("CARGO_PKG_VERSION"));
    assert_eq!(version["storageFormat"], "compact");
    assert!(version["commit"].is_string());
}

#[tokio::test]
async fn markdown_docs_llms_index_and_event_schemas_are_served() {
    let env = test_env(FakePeers::default()).await;
    let (status, text) = get_text(&env, "/docs.md").await;
    assert_eq!(status, 200);
    assert!(
        text.starts_with("# Methods and errors\n"),
        "{}",
        &text[..80]
    );
    for documented in [
        "\n### CheckReadiness\n",
        "\n- `VIN_TAKEN`: ",
        "```\ncurl -s",
    ] {
        assert!(text.contains(documented), "{documented}");
    }
    assert!(!text.contains("</") && !text.contains("&lt;"));

    let (_, index) = get_text(&env, "/llms.txt").await;
    assert!(index.starts_with("# Tongguan\n\n> ") && index.contains("(/docs.md)"));

    let (_, all) = get_text(&env, "/schemas/events.json").await;
    let all: Value = serde_json::from_str(&all).unwrap();
    let kinds = all["$defs"].as_object().unwrap();
    assert!(kinds.len() > 50);
    for kind in kinds.keys() {
        let (status, schema) = get_text(&env, &format!("/schemas/{kind}.json")).await;
        let schema: Value = serde_json::from_str(&schema).unwrap();
        assert_eq!(
            (status, &schema["properties"]["type"]["const"]),
            (200, &Value::from(&**kind))
        );
    }

    let state = "/$defs/case.certified/properties/data/properties/data/properties/state/enum";
    let states = all.pointer(state).and_then(Value::as_array).unwrap();
    assert!(states.contains(&Value::from("CASE_STATE_CERTIFIED")));
    assert_eq!(get_text(&env, "/schemas/nothing.json").await.0, 404);
}

#[tokio::test]
async fn landing_page_and_health_probes_answer() {
    let env = test_env(FakePeers::default()).await;
    assert!(
        get_text(&env, "/")
            .await
            .1
            .contains("Nothing here is an official permit")
    );
    assert_eq!(get_text(&env, "/livez").await.0, 200);
    assert_eq!(get_text(&env, "/readyz").await.0, 200);
}

#[tokio::test]
async fn car_list_template_can_be_downloaded() {
    let env = test_env(FakePeers::default()).await;
    let request = Request::get("/template.xlsx").body(text_body("")).unwrap();

    let response = env.send(request).await;

    assert_eq!(response.status().as_u16(), 200);
    assert!(response.body().starts_with(b"PK"), "no workbook");
    let name = &response.headers()["content-disposition"];
    assert!(name.to_str().unwrap().contains(".xlsx"), "{name:?}");
}

/// Returns the Rust code of a folder, one file after the other.
fn read_sources(folder: &Path) -> String {
    std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| match entry.unwrap().path() {
            path if path.is_dir() => read_sources(&path),
            path => std::fs::read_to_string(path).unwrap(),
        })
        .collect()
}

#[test]
fn event_kinds_match_those_that_clearance_and_registry_emit() {
    let kinds = include_str!("../../src/events/domain/kinds.txt");
    let services = [
        (
            &["clearance", "clearance/domain"][..],
            "case.",
            "AuditEvent",
        ),
        (&["registry"], "vehicle.", "Ok((vehicle"),
    ];

    for (crates, prefix, marker) in services {
        let code: String = crates
            .iter()
            .map(|name| format!("{}/../{name}/src", env!("CARGO_MANIFEST_DIR")))
            .map(|folder| read_sources(Path::new(&folder)))
            .collect();
        let written = code.split(marker).filter_map(|rest| {
            let rest = rest
                .trim_start_matches("::new")
                .trim_start_matches("::because");
            let literal = rest
                .strip_prefix(['(', ','])?
                .trim_start()
                .strip_prefix('"')?;
            literal.split('"').next()
        });
        let written: BTreeSet<&str> = written.collect();
        assert!(!written.is_empty(), "nothing is found in {crates:?}");

        for kind in written {
            let kind = format!("{prefix}{}|", kind.to_lowercase());
            assert!(kinds.contains(&kind), "kinds.txt lacks {kind}");
        }

        let listed = kinds.lines().filter_map(|line| line.strip_prefix(prefix));
        for kind in listed.filter_map(|line| line.split('|').next()) {
            let word = format!("\"{}\"", kind.to_uppercase());
            assert!(code.contains(&word), "nothing writes {word} down");
        }
    }
}
