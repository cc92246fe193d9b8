//! Everything that the suite answers about one car, in a form in which two cars can be compared.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde_json::{Value, json};

use super::super::car::list_objections;
use super::twin::Twin;
use crate::platform::{CUSTOMS, EXPORTER, refusal_of, text};

/// The path of the questions that officers had to answer.
pub(super) const OFFICERS: &str = "officers";

/// The ends of the paths of ids, times, signatures and running numbers, which no two cars share.
const OWN_FIELDS: [&str; 13] = [
    "Time",
    ".issued_at",
    "Id",
    ".id",
    ".qrText",
    "QrText",
    ".cose",
    "Index",
    ".index",
    ".evidence",
    ".photograph",
    ".vin_salt",
    ".reportNumber",
];

/// The value of each answer, by a path such as `buyer.stage`.
pub(super) struct Answers(BTreeMap<String, String>);

pub(super) struct Difference {
    pub(super) path: String,
    found: Option<String>,
    flawless: Option<String>,
}

impl fmt::Display for Difference {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [found, flawless] =
            [&self.found, &self.flawless].map(|value| value.as_deref().unwrap_or("absent"));
        write!(formatter, "{} is {found} instead of {flawless}", self.path)
    }
}

impl Answers {
    fn add(&mut self, path: String, value: &Value) {
        match value {
            Value::Object(fields) => {
                for (name, field) in fields {
                    let path = format!("{path}.{name}");
                    if !OWN_FIELDS.iter().any(|end| path.ends_with(end)) {
                        self.add(path, field);
                    }
                }
            }
            Value::Array(items) => {
                for (index, item) in items.iter().enumerate() {
                    // With its name in the path, an item that is added does not shift the others.
                    let name_field = if path.ends_with("decision.reasons") {
                        "code"
                    } else {
                        "party"
                    };
                    let name = item.as_str().or(item[name_field].as_str());
                    let key = name.map_or_else(|| index.to_string(), str::to_owned);
                    self.add(format!("{path}[{key}]"), item);
                }
            }
            Value::Null => {}
            value => drop(self.0.insert(path, value.to_string())),
        }
    }

    pub(super) fn compare(&self, flawless: &Self) -> Vec<Difference> {
        let paths: BTreeSet<&String> = self.0.keys().chain(flawless.0.keys()).collect();
        paths
            .into_iter()
            .map(|path| Difference {
                path: path.clone(),
                found: self.0.get(path).cloned(),
                flawless: flawless.0.get(path).cloned(),
            })
            .filter(|difference| difference.found != difference.flawless)
            .collect()
    }
}

impl Twin<'_> {
    pub(super) async fn read_answers(&mut self) -> Answers {
        let case = self.case().await;
        let car = self.read_car().await;
        let mut surfaces = json!({
            OFFICERS: self.questions,
            "case": { "state": case["state"], "objections": list_objections(&case) },
            "car": {
                "stage": car["stage"],
                "nextStep": car["nextStep"]["action"],
                "revisionTask": car["revisionTask"]["action"],
                "warnings": car["warnings"],
                "differingFields": car["differingFields"],
                "carFindings": car["carFindings"],
                "demands": car["demands"],
            },
            "papers": self.summarize_papers().await,
        });
        (surfaces["hasNewLink"], surfaces["buyer"]) = self.read_buyers_page().await;

        if !case["certificateId"].is_null() {
            let path = format!("/v1/certificates/{}", text(&case["certificateId"]));
            let mut certificate = self.platform.get(EXPORTER, &path).await;
            for side in ["SIDE_EXPORT", "SIDE_IMPORT"] {
                let request = json!({ "qrText": certificate["qrText"], "side": side, "seen": { "vin": self.vin() } });
                surfaces[side] = self.post("/v1/certificates:verify", request).await;
                surfaces[side]["recordJson"].take();
            }

            let record = serde_json::from_str(text(&certificate["recordJson"])).unwrap();
            certificate["recordJson"] = record;
            surfaces["certificate"] = certificate;
            let data_path = format!("{path}/declarationData");
            surfaces["declaration"] = self.platform.get(CUSTOMS, &data_path).await;
            surfaces["documents"] = self.read_documents().await;
        }

        let mut answers = Answers(BTreeMap::new());
        let surfaces: Value =
            serde_json::from_str(&self.replace_own_numbers(&surfaces.to_string())).unwrap();
        for (name, surface) in surfaces.as_object().unwrap() {
            answers.add(name.clone(), surface);
        }
        answers
    }

    /// Returns whether the buyer needed a new link, and the page.
    async fn read_buyers_page(&mut self) -> (Value, Value) {
        let had_link = !self.link.is_null();
        if had_link {
            let request = json!({ "secret": self.link["secret"] });
            let page = self
                .platform
                .try_post(EXPORTER, "/v1/buyerLinks:read", request)
                .await;
            if refusal_of(&page).is_empty() {
                return (json!(false), page);
            }
        }

        self.create_link().await;
        let request = json!({ "secret": self.link["secret"] });
        (
            json!(had_link),
            self.post("/v1/buyerLinks:read", request).await,
        )
    }

    /// The latest revision of each live paper, with the changes that outdate it.
    async fn summarize_papers(&self) -> Vec<Value> {
        let summarize = |paper: Value| {
            let revisions = paper["revisions"].as_array().unwrap().iter();
            let latest = revisions
                .max_by_key(|revision| revision["revision"].as_u64())
                .unwrap();
            json!({
                "kind": paper["kind"],
                "vins": latest["vins"],
                "buyer": latest["buyerName"],
                "total": latest["total"],
                "changes": paper["changes"],
            })
        };
        self.list_live_papers()
            .await
            .into_iter()
            .map(summarize)
            .collect()
    }

    /// Replaces the numbers that tell this car from its twin by their names.
    pub(super) fn replace_own_numbers(&self, answer: &str) -> String {
        const TAIL: usize = 6;

        let engine = text(&self.data["vehicle"]["engine_number"]);
        let numbers = [
            (self.vin(), "VIN"),
            (&self.licence_number(), "LICENCE"),
            (&self.declaration_number(), "DECLARATION"),
            (&engine[engine.len() - TAIL..], "ENGINE"),
        ];
        numbers
            .into_iter()
            .fold(answer.to_owned(), |all, (number, name)| {
                all.replace(number, name)
            })
    }
}
