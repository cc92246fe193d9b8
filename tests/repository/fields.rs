//! A new field cannot be forgotten: names each place that lacks a field of the vehicle, or a fact of the rules.
//!
//! The registry's own types are not among the places, because the compiler finds a field that they lack.

use std::collections::BTreeSet;
use std::io::Cursor;

use calamine::{Reader as _, Xlsx};
use prost_reflect::FieldDescriptor;
use serde_json::{Value, json};
use tongguan_answer::words::fact_label;
use tongguan_api::registry::v1 as registry;
use tongguan_cars::evidence::convert_vehicle;
use tongguan_language::Language;
use tongguan_lists::{find_field, template_workbook};
use tongguan_rules::{FACTS, Fact};
use tongguan_vocabulary::evidence::{Vehicle, vehicle_facts};

const ATTESTED_FACTS: &str =
    include_str!("../../services/clearance/domain/src/cases/sources/attested.rs");
const DOSSIER_SCHEMA: &str =
    include_str!("../../services/suite/dossiers/schema/dossier.schema.json");
const GUIDE_FACTS: &str = include_str!("../../services/gateway/src/edge/catalogue/facts.txt");
const SUPPLIERS: &str = include_str!("../../services/gateway/src/api_docs/guide/suppliers.txt");

/// The places that lack a field on purpose, each with the reason.
#[rustfmt::skip]
const EXCEPTIONS: &[(&str, RequiredPlace, &str)] = &[
    ("vin", RequiredPlace::Evidence, "the VIN is the key of the evidence"),
    ("certificate_number", RequiredPlace::Evidence, "no check compares it"),
    ("manufacturer", RequiredPlace::RuleFacts, "it is compared with documents; rules read the make"),
    ("battery_id", RequiredPlace::RuleFacts, "it is compared with documents; no rule reads it"),
    ("plate", RequiredPlace::RuleFacts, "it is compared with documents; no rule reads it"),
    ("vehicle_type", RequiredPlace::RuleFacts, "`merge_declared_facts` takes the body from it only if none is declared"),
    ("engine_number", RequiredPlace::Attestation, "rules only ask whether there is one"),
    ("imported", RequiredPlace::Attestation, "the country of origin also depends on the VIN"),
    ("imported", RequiredPlace::Supplier, "the guide names the VIN for the country of origin"),
    ("modified", RequiredPlace::Attestation, "no rule asks who stated it"),
    ("guessed_fields", RequiredPlace::ListColumn, "the list reader works it out"),
    ("guessed_fields", RequiredPlace::Template, "the list reader works it out"),
    ("guessed_fields", RequiredPlace::RuleFacts, "only papers read it"),
    ("axle_count", RequiredPlace::Template, "only heavy vehicles need it"),
    ("battery_id", RequiredPlace::Template, "rarely at hand; a list may add the column"),
    ("imported", RequiredPlace::Template, "rarely true; a list may add the column"),
    ("modified", RequiredPlace::Template, "rarely true; a list may add the column"),
    ("model_year", RequiredPlace::Template, "a Chinese registration certificate has none"),
];

/// A place that must know a field or a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RequiredPlace {
    ListColumn,
    Template,
    DossierSchema,
    CompleteCar,
    Evidence,
    RuleFacts,
    Attestation,
    Supplier,
    Label,
    GuideFacts,
}

impl RequiredPlace {
    fn remedy(self) -> &'static str {
        match self {
            Self::ListColumn => {
                "add it to libs/lists/src/values/fields.rs, with headings in all languages"
            }
            Self::Template => "mark it as `Column` in libs/lists/src/values/fields.rs",
            Self::DossierSchema => "describe it in services/suite/dossiers/schema",
            Self::CompleteCar => "give it a value in `complete_car` of this test",
            Self::Evidence => "copy it in `convert_vehicle` of libs/cars/src/evidence/vehicle.rs",
            Self::RuleFacts => "state its fact in libs/vocabulary/src/evidence/vehicle.rs",
            Self::Attestation => {
                "add it to services/clearance/domain/src/cases/sources/attested.rs"
            }
            Self::Supplier => "add it to services/gateway/src/api_docs/guide/suppliers.txt",
            Self::Label => "name it in libs/language/locales/*/facts.ftl",
            Self::GuideFacts => "add it to services/gateway/src/edge/catalogue/facts.txt",
        }
    }
}

/// A `VehicleDetails` in which no field has its default value.
fn complete_car() -> Value {
    json!({
        "vin": "LSVTGD014N0000001", "brand": "大众", "model": "SVW71423", "manufacturer": "上汽大众汽车有限公司",
        "category": "VEHICLE_CATEGORY_M1", "vehicle_type": "K33", "use_nature": "A", "colour": "A",
        "powertrain": "POWERTRAIN_PHEV", "fuel": "FUEL_PETROL", "steering": "STEERING_LEFT",
        "engine_number": "TGD0001", "battery_id": "TGD0002", "engine_cc": 1395, "power_kw": 110,
        "gross_mass_kg": 1900, "curb_mass_kg": 1400, "seats": 5, "axle_count": 2, "emission_stage": "china.6b",
        "manufactured": { "year": 2022, "month": 3 }, "model_year": 2022,
        "first_registered": { "year": 2022, "month": 5, "day": 9 },
        "imported": true, "modified": true, "certificate_number": "650000000001", "plate": "新A00001",
        "guessed_fields": ["seats"],
    })
}

fn to_evidence(car: Value) -> Vehicle {
    convert_vehicle(registry::Vehicle {
        details: Some(serde_json::from_value(car).unwrap()),
        ..Default::default()
    })
}

/// Names of the facts in which two vehicles differ.
fn differing_facts(first: &Vehicle, second: &Vehicle) -> BTreeSet<String> {
    let vin = complete_car()["vin"].as_str().unwrap().parse().unwrap();
    let first = vehicle_facts(vin, first);
    let second = vehicle_facts(vin, second);

    first
        .keys()
        .chain(second.keys())
        .filter(|name| first.get(*name) != second.get(*name))
        .cloned()
        .collect()
}

/// The texts on the template's sheet of cars.
fn template_texts() -> Vec<String> {
    let mut workbook = Xlsx::new(Cursor::new(template_workbook().unwrap())).unwrap();
    let sheet = workbook.worksheet_range_at(0).unwrap().unwrap();
    sheet.cells().map(|(.., cell)| cell.to_string()).collect()
}

/// True if each language has a text, and none falls back to English.
fn is_translated(text: impl Fn(Language) -> &'static str) -> bool {
    Language::offered()
        .filter(|language| *language != Language::English)
        .all(|language| text(language) != text(Language::English))
}

fn places_lacking_field<const N: usize>(checks: [(RequiredPlace, bool); N]) -> Vec<RequiredPlace> {
    checks
        .into_iter()
        .filter_map(|(place, is_present)| (!is_present).then_some(place))
        .collect()
}

/// The ways of entering a car that lack this field.
fn inputs_lacking(name: &str, template: &[String]) -> Vec<RequiredPlace> {
    let column = find_field(name);
    let has_headings =
        column.is_some_and(|column| is_translated(|language| column.heading(language)));
    let is_in_template =
        column.is_some_and(|column| template.iter().any(|text| text.contains(&column.title())));

    let schema: Value = serde_json::from_str(DOSSIER_SCHEMA).unwrap();
    let property = &schema["$defs"]["VehicleDetails"]["properties"][name];
    let is_described = property["description"].is_string() || property["$ref"].is_string();

    places_lacking_field([
        (RequiredPlace::ListColumn, has_headings),
        (RequiredPlace::Template, is_in_template),
        (RequiredPlace::DossierSchema, is_described),
    ])
}

/// Follows a field to the rules, by what changes when the car loses it. Stops where the field gets lost.
fn steps_lacking(name: &str, json_name: &str) -> Vec<RequiredPlace> {
    let mut car = complete_car();
    if car.as_object_mut().unwrap().remove(name).is_none() {
        return vec![RequiredPlace::CompleteCar];
    }

    let with_field = to_evidence(complete_car());
    let without_field = to_evidence(car);
    if with_field == without_field {
        return vec![RequiredPlace::Evidence];
    }

    let facts = differing_facts(&with_field, &without_field);
    if facts.is_empty() {
        return vec![RequiredPlace::RuleFacts];
    }

    let is_attested = |name: &String| {
        Fact::from_name(name)
            .is_some_and(|fact| ATTESTED_FACTS.contains(&format!("Fact::{fact:?}.name()")))
    };
    let supplier = format!("|RegisterVehicle|vehicle.{json_name}");
    places_lacking_field([
        (RequiredPlace::Attestation, facts.iter().any(is_attested)),
        (
            RequiredPlace::Supplier,
            SUPPLIERS.lines().any(|line| line.ends_with(&supplier)),
        ),
    ])
}

fn places_lacking_fact(fact: Fact) -> Vec<RequiredPlace> {
    let name = fact.name();
    let first_cell = |line: &'static str| line.split('|').next().unwrap_or_default();
    let covers_fact =
        |pattern: &str| pattern == name || pattern.ends_with('.') && name.starts_with(pattern);

    places_lacking_field([
        (
            RequiredPlace::Label,
            is_translated(|language| fact_label(fact, language)),
        ),
        (
            RequiredPlace::Supplier,
            SUPPLIERS.lines().map(first_cell).any(covers_fact),
        ),
        (
            RequiredPlace::GuideFacts,
            GUIDE_FACTS.lines().map(first_cell).any(|cell| cell == name),
        ),
    ])
}

fn vehicle_fields() -> Vec<FieldDescriptor> {
    tongguan_api::descriptors()
        .get_message_by_name("tongguan.registry.v1.VehicleDetails")
        .unwrap()
        .fields()
        .collect()
}

#[test]
fn api_importers_and_rules_agree_on_vehicle_fields_and_facts() {
    let template = template_texts();
    let fields = vehicle_fields();

    let mut gaps = BTreeSet::new();
    for field in &fields {
        let name = field.name();
        let places = [
            inputs_lacking(name, &template),
            steps_lacking(name, field.json_name()),
        ];
        gaps.extend(places.concat().into_iter().map(|place| (name, place)));
    }
    for definition in FACTS {
        let places = places_lacking_fact(definition.fact);
        gaps.extend(places.into_iter().map(|place| (definition.name, place)));
    }

    let mut problems = Vec::new();
    for (name, place, reason) in EXCEPTIONS {
        if !gaps.remove(&(*name, *place)) {
            problems.push(format!(
                "{name}: remove the exception for {place:?} ({reason})"
            ));
        }
    }
    problems.extend(
        gaps.iter()
            .map(|(name, place)| format!("{name}: {}", place.remedy())),
    );
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn new_api_field_is_reported_for_each_input_format_that_lacks_it() {
    let inputs = inputs_lacking("wheelbase_mm", &template_texts());
    let steps = steps_lacking("wheelbase_mm", "wheelbaseMm");

    assert_eq!(
        inputs,
        [
            RequiredPlace::ListColumn,
            RequiredPlace::Template,
            RequiredPlace::DossierSchema
        ]
    );
    assert_eq!(steps, [RequiredPlace::CompleteCar]);
}

#[test]
fn axle_count_from_the_registry_is_passed_to_the_rules() {
    let mut truck = complete_car();
    truck["axle_count"] = json!(3);

    let facts = vehicle_facts("LSVTGD014N0000001".parse().unwrap(), &to_evidence(truck));

    assert_eq!(facts["vehicle.axles"], 3);
}
