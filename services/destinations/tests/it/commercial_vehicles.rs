//! Short answers for trucks, buses and trailers. The packs' examples cover each rule; these cover the words around them.

use serde_json::{Value, json};
use time::macros::date;
use tongguan_answer::{Language, MarketAnswer, Verdict};
use tongguan_destinations::embedded_catalogue;
use tongguan_rules::Facts;

fn answer_for(market: &str, category: &str, registered: &str, mut car: Value) -> MarketAnswer {
    car["vehicle.category"] = json!(category);
    car["vehicle.manufactured"] = json!(registered);
    car["vehicle.first_registered"] = json!(registered);

    let catalogue = embedded_catalogue().as_ref().unwrap();
    let facts = Facts::from_json(&car).unwrap();
    let today = date!(2026 - 12 - 28);
    catalogue
        .short_answer(&facts, None, &[market.to_owned()], today, Language::English)
        .markets
        .remove(0)
}

#[test]
fn russia_judges_a_truck_by_the_type_code_wherever_it_is_stated() {
    for (names, verdict) in [
        (
            json!({ "vehicle.type_code": "CA4250P25" }),
            Verdict::MayNotGo,
        ),
        (json!({ "vehicle.model": "CA4250P25" }), Verdict::MayNotGo),
        (
            json!({ "vehicle.model": "FAW J6 CA4250P25" }),
            Verdict::MayNotGo,
        ),
        (json!({ "vehicle.make": "汕德卡" }), Verdict::Doubtful),
        (
            json!({ "vehicle.make": "Shacman", "vehicle.model": "X3000 SX3258DT" }),
            Verdict::Doubtful,
        ),
        (json!({ "vehicle.make": "Isuzu" }), Verdict::MayGo),
    ] {
        let mut truck = names.clone();
        truck["vehicle.fuel"] = json!("diesel");

        let answer = answer_for("RU", "N3", "2022-08", truck);

        assert_eq!(Verdict::of(&answer), verdict, "{names}: {}", answer.line);
    }
}

#[test]
fn doubt_from_a_single_weak_source_claims_no_other_source() {
    let coach = answer_for("UZ", "M3", "2022-08", json!({ "vehicle.fuel": "diesel" }));

    assert_eq!(Verdict::of(&coach), Verdict::Doubtful);
    assert!(coach.line.contains("trade guide"), "{}", coach.line);
    assert_eq!(
        coach.needs[0].what,
        "written confirmation of the authority there"
    );
}

#[test]
fn relief_that_has_ended_is_no_conflict_of_sources() {
    let car = json!({ "vehicle.fuel": "petrol", "importer.kind": "individual", "trip.arrival": "2028-03-01" });

    let answer = answer_for("RU", "M1", "2024-08", car);

    assert_eq!(Verdict::of(&answer), Verdict::Doubtful);
    assert!(!answer.sources_conflict, "{}", answer.line);
}
