//! The table of facts, on both sides of the border.

use prost_reflect::DynamicMessage;
use serde_json::{Value, json};
use tongguan_api::clearance::v1::{self as pb, Side, Verdict};
use tongguan_language::headline::HeadlineKind;

use super::wire::{encode_decision, read_decision};
use super::*;

/// A real car with its own certificate, behind which an authority stands.
fn good_car(side: Side) -> Value {
    let mut car = json!({
        "verdict": "VERDICT_VALID",
        "side": side.as_str_name(),
        "recordJson": "{}",
        "headline": { "kind": "KIND_RECORDED_BY_AUTHORITY" },
        "comparisons": [{ "field": "vin", "result": "RESULT_AGREES" }],
    });
    if side == Side::Import {
        car["verdict"] = json!("VERDICT_EXPORTED");
        car["export"] = json!({});
    }
    car
}

fn with_changes(mut message: Value, changes: &Value) -> Value {
    for (field, value) in changes.as_object().unwrap() {
        message[field] = value.clone();
    }
    message
}

/// Reads the message of clearance's API that has this name from its JSON.
fn parse<T: prost::Message + Default>(name: &str, json: Value) -> T {
    let descriptor = tongguan_api::descriptors()
        .get_message_by_name(&format!("tongguan.clearance.v1.{name}"))
        .unwrap();
    DynamicMessage::deserialize(descriptor, json)
        .unwrap()
        .transcode_to()
        .unwrap()
}

fn verification(side: Side, changes: &Value) -> pb::Verification {
    parse("Verification", with_changes(good_car(side), changes))
}

/// The severity, the codes of the reasons and the next call, such as `doubt FINDINGS > RecordArrival`.
fn summarize(decision: &Decision, next_call: Option<NextCall>) -> String {
    let mut words = vec![format!("{:?}", decision.severity()).to_lowercase()];
    words.extend(
        encode_decision(decision)
            .reasons
            .into_iter()
            .map(|reason| reason.code),
    );
    words.extend(next_call.map(|call| format!("> {}", call.name())));
    words.join(" ")
}

fn decide_verification(side: Side, changes: &Value) -> String {
    let (decision, next_call) = decide_at_border(&BorderFacts::from_verification(&verification(
        side, changes,
    )));
    summarize(&decision, next_call)
}

fn warning(code: &str) -> Value {
    json!({ "warnings": [{ "code": code }] })
}

fn verdict(name: &str) -> Value {
    json!({ "verdict": format!("VERDICT_{name}") })
}

#[test]
fn notes_and_doubts_name_the_call_that_takes_the_car_on() {
    let headline = |kind: &str| json!({ "headline": { "kind": kind } });
    let table = [
        (json!({}), "note"),
        (json!({ "conditions": [{}] }), "note CONDITIONS"),
        (
            json!({ "headline": { "kind": "KIND_RECORDED_BY_AUTHORITY", "waivers": [{}] } }),
            "note WAIVERS",
        ),
        (
            headline("KIND_EXPORTERS_STATEMENT"),
            "doubt EXPORTERS_STATEMENT",
        ),
        (headline("KIND_PARTLY_RECORDED"), "doubt PARTLY_RECORDED"),
        (headline("KIND_UNSPECIFIED"), "doubt NO_AUTHORITY_KNOWN"),
        (
            json!({ "carFindings": [{ "kind": "FLOOD" }] }),
            "doubt FINDINGS",
        ),
        (
            json!({ "carFindings": [{ "kind": "NOT_CHECKED" }] }),
            "doubt RECORDS_UNREAD",
        ),
        (warning("OTHER_COLOUR_SEEN"), "doubt OTHER_COLOUR_SEEN"),
        (warning("LAST_DAY_MOVED"), "doubt LAST_DAY_MOVED"),
        (warning("TOKEN_NOT_ACCEPTED"), "doubt TOKEN_NOT_ACCEPTED"),
        (warning("LICENCE_USED"), "doubt LICENCE_USED"),
        (warning("OF_A_LATER_VERSION"), "doubt OTHER_WARNING"),
    ];

    for (changes, decision) in &table {
        assert_eq!(
            decide_verification(Side::Export, changes),
            format!("{decision} > ReserveCertificate")
        );
        assert_eq!(
            decide_verification(Side::Import, changes),
            format!("{decision} > RecordArrival")
        );
    }
    assert_eq!(
        decide_verification(Side::Export, &json!({ "reservation": {} })),
        "note > ConsumeCertificate"
    );
}

#[test]
fn other_facts_decide_alike_on_both_sides() {
    let compared = |field: &str, result: &str| json!([{ "field": field, "result": result }]);
    let other_vin = compared("vin", "RESULT_DIFFERS");
    let table = [
        (
            json!({ "comparisons": [] }),
            "doubt CAR_NOT_COMPARED > VerifyCertificate",
        ),
        (
            json!({ "comparisons": compared("colour", "RESULT_AGREES") }),
            "doubt CAR_NOT_COMPARED > VerifyCertificate",
        ),
        (
            json!({ "comparisons": compared("vin", "RESULT_PERSON_COMPARES") }),
            "doubt CAR_NOT_COMPARED > VerifyCertificate",
        ),
        (
            verdict("COULD_NOT_CHECK"),
            "unsettled NOT_CHECKED > VerifyCertificate",
        ),
        (
            verdict("STALE_STATUS"),
            "unsettled NOT_CHECKED > VerifyCertificate",
        ),
        (
            json!({ "verdict": "VERDICT_COULD_NOT_CHECK", "alerts": ["BORDER_ALERT_THEFT_NOT_CHECKED"] }),
            "unsettled THEFT_NOT_CHECKED > VerifyCertificate",
        ),
        (
            warning("DATA_LOST"),
            "unsettled DATA_LOST > VerifyCertificate",
        ),
        (warning("MISSES_LAST_DAY"), "unsettled MISSES_LAST_DAY"),
        (warning("BANNED_AFTER_USE"), "stop BANNED_AFTER_USE"),
        (
            json!({ "verdict": "VERDICT_REVOKED", "alerts": ["BORDER_ALERT_REPORTED_STOLEN"] }),
            "stop REPORTED_STOLEN",
        ),
        (
            json!({ "verdict": "VERDICT_OTHER_CAR", "comparisons": other_vin }),
            "stop OTHER_CAR",
        ),
        (
            json!({ "verdict": "VERDICT_OTHER_CAR", "comparisons": other_vin, "warnings": [{ "code": "VIN_MISTYPED" }] }),
            "stop VIN_MISTYPED > VerifyCertificate",
        ),
        (
            json!({ "headline": { "kind": "KIND_TEST" } }),
            "stop TEST_REFUSED",
        ),
        (verdict("RESERVED"), "stop RESERVED"),
        (verdict("NOT_EXPORTED"), "stop NOT_EXPORTED"),
        (verdict("REVOKED"), "stop REVOKED"),
        (verdict("EXPIRED"), "stop EXPIRED"),
        (verdict("SUPERSEDED"), "stop SUPERSEDED"),
        (verdict("MALFORMED"), "stop NOT_GENUINE"),
        (verdict("UNKNOWN_ISSUER"), "stop NOT_GENUINE"),
        (verdict("NOT_LOGGED"), "stop NOT_GENUINE"),
        (verdict("UNSPECIFIED"), "stop UNKNOWN_ANSWER"),
    ];

    for (changes, decision) in &table {
        for side in [Side::Export, Side::Import] {
            assert_eq!(decide_verification(side, changes), *decision, "{side:?}");
        }
    }
}

#[test]
fn some_facts_decide_by_the_side() {
    const TIME: &str = "2026-03-26T04:00:00Z";
    let used = |export: Value, is_own: bool| json!({ "verdict": "VERDICT_USED", "export": export, "ownArrival": is_own });
    let reserved_in_vain =
        json!({ "reservation": {}, "warnings": [{ "code": "RESERVED_FOR_OTHER_DECLARATION" }] });

    for (side, changes, decision) in [
        (
            Side::Export,
            warning("OPEN_DIFFERENCE"),
            "unsettled OPEN_DIFFERENCE > CheckCertificate",
        ),
        (
            Side::Import,
            warning("OPEN_DIFFERENCE"),
            "unsettled OPEN_DIFFERENCE",
        ),
        (
            Side::Import,
            json!({ "alerts": ["BORDER_ALERT_OTHER_DESTINATION"] }),
            "unsettled OTHER_DESTINATION",
        ),
        (
            Side::Export,
            reserved_in_vain,
            "stop RESERVED_FOR_OTHER_DECLARATION > ReleaseReservation",
        ),
        (Side::Export, used(json!({}), false), "stop USED"),
        (
            Side::Import,
            used(json!({ "arrivalTime": TIME }), false),
            "stop ARRIVED",
        ),
        (
            Side::Import,
            used(json!({ "arrivalTime": TIME }), true),
            "stop ARRIVED > ReportImport",
        ),
        (
            Side::Import,
            used(
                json!({ "arrivalTime": TIME, "importReportTime": TIME }),
                true,
            ),
            "stop ARRIVED",
        ),
        (
            Side::Import,
            used(
                json!({ "arrivalTime": TIME, "arrivalTakeBackTime": TIME }),
                true,
            ),
            "stop ARRIVAL_TAKEN_BACK",
        ),
    ] {
        assert_eq!(decide_verification(side, &changes), decision);
    }
}

#[test]
fn check_needs_no_comparison_for_its_next_call_and_names_the_exit() {
    use Progress::{AwaitsExit, NotCleared, OnItsWay, OwnReservation};

    for (verdict, progress, remark, expected) in [
        (
            Verdict::Valid,
            NotCleared,
            None,
            "doubt CAR_NOT_COMPARED > ReserveCertificate",
        ),
        (
            Verdict::Valid,
            OwnReservation,
            None,
            "doubt CAR_NOT_COMPARED > ConsumeCertificate",
        ),
        (Verdict::Used, AwaitsExit, None, "stop USED > RecordExit"),
        (
            Verdict::Used,
            AwaitsExit,
            Some(Reason::OpenDifference),
            "stop USED OPEN_DIFFERENCE > RecordExit",
        ),
        (
            Verdict::Used,
            AwaitsExit,
            Some(Reason::MissesLastDay),
            "stop USED MISSES_LAST_DAY",
        ),
        (
            Verdict::Used,
            AwaitsExit,
            Some(Reason::BannedAfterUse),
            "stop BANNED_AFTER_USE USED",
        ),
        (Verdict::Used, OnItsWay, None, "stop USED"),
    ] {
        let facts = BorderFacts {
            occasion: Occasion::Check,
            side: Side::Export,
            verdict,
            headline: Some(HeadlineKind::RecordedByAuthority),
            accepts_test: false,
            car: CarMatch::Unconfirmed,
            issuer: IssuerReach::Answered,
            progress,
            remarks: Vec::from_iter(remark),
        };

        let (decision, next_call) = decide_at_border(&facts);

        assert_eq!(summarize(&decision, next_call), expected);
    }
}

/// A ship with one good car, and these changes of its line and of its manifest.
fn decide_ship(side: Side, line: &Value, changes: &Value, remark: Option<Reason>) -> ShipDecision {
    let good_line = json!({ "vin": "A", "verdict": good_car(side)["verdict"] });
    let manifest = json!({ "lines": [with_changes(good_line, line)] });
    let manifest = parse("ManifestVerification", with_changes(manifest, changes));

    let mut facts = list_facts_of_lines(&manifest, side, true);
    facts[0].remarks.extend(remark);
    ShipDecision::decide(&manifest, &facts)
}

#[test]
fn ship_has_the_reasons_of_its_lines_and_of_its_manifest() {
    let none = json!({});
    let on_its_way = json!({ "verdict": "VERDICT_USED", "export": {} });
    let elsewhere = json!({ "alerts": ["BORDER_ALERT_OTHER_DESTINATION"] });

    for (side, line, remark, expected, is_all_valid) in [
        (Side::Export, &none, None, "note", true),
        (Side::Import, &none, None, "note", true),
        (
            Side::Export,
            &none,
            Some(Reason::Findings),
            "doubt FINDINGS",
            false,
        ),
        (
            Side::Export,
            &none,
            Some(Reason::LeftBehind),
            "unsettled LEFT_BEHIND",
            false,
        ),
        (
            Side::Import,
            &elsewhere,
            None,
            "unsettled OTHER_DESTINATION",
            true,
        ),
        (Side::Unspecified, &on_its_way, None, "note", true),
        (Side::Export, &on_its_way, None, "stop USED", false),
    ] {
        let ship = decide_ship(side, line, &none, remark);
        assert_eq!(
            (summarize(&ship.whole, None).as_str(), ship.is_all_valid()),
            (expected, is_all_valid)
        );
        assert_eq!(ship.lines, [ship.whole]);
    }

    for (field, vin, expected) in [
        (
            "vinsWithoutCertificate",
            "B",
            "stop VIN_WITHOUT_CERTIFICATE",
        ),
        (
            "vinsNotOnManifest",
            "A",
            "stop VIN_NOT_ON_MANIFEST VIN_NOT_LISTED",
        ),
        ("vinsTwice", "A", "stop VIN_TWICE VIN_NOT_LISTED"),
    ] {
        for side in [Side::Export, Side::Import] {
            let ship = decide_ship(side, &none, &json!({ field: [vin] }), None);
            assert_eq!(
                (summarize(&ship.whole, None).as_str(), ship.is_all_valid()),
                (expected, false)
            );
        }
    }
}

#[test]
fn unread_files_may_be_the_missing_certificates() {
    for (files, expected) in [
        (1, "stop VIN_WITHOUT_CERTIFICATE FILE_UNREAD"),
        (2, "unsettled FILE_UNREAD"),
    ] {
        let mut ship = decide_ship(
            Side::Export,
            &json!({}),
            &json!({ "vinsWithoutCertificate": ["B", "C"] }),
            None,
        );

        ship.add_unread_files(files, 2);

        assert_eq!(summarize(&ship.whole, None), expected);
    }
}

#[test]
fn decision_of_a_newer_issuer_is_never_read_as_milder() {
    let reason = |severity: &str| json!([{ "code": "NEW", "severity": severity, "text": "Ask." }]);

    for (decision, expected) in [
        (
            json!({ "signal": "SIGNAL_CHECK_FIRST", "reasons": reason("SEVERITY_UNSETTLED") }),
            "unsettled NEW",
        ),
        (
            json!({ "signal": "SIGNAL_CHECK_FIRST", "reasons": reason("SEVERITY_UNSPECIFIED") }),
            "stop NEW",
        ),
        (json!({ "signal": "SIGNAL_STOP" }), "stop UNKNOWN_ANSWER"),
        (json!({}), "stop UNKNOWN_ANSWER"),
    ] {
        let of_issuer = read_decision(&verification(
            Side::Export,
            &json!({ "decision": decision }),
        ));
        let own = Decision::from_iter([Reason::Conditions; 0]).with_newer_reasons(&of_issuer);

        assert_eq!(
            [summarize(&of_issuer, None), summarize(&own, None)],
            [expected; 2]
        );
    }
}

#[test]
fn reasons_are_ordered_by_severity_and_the_manual_names_each() {
    let page = include_str!("../../../docs/reference/border.md");

    assert!(Reason::ALL.is_sorted_by_key(|reason| std::cmp::Reverse(reason.severity())));
    for reason in Reason::ALL {
        assert!(page.contains(&format!("`{}`", reason.code())), "{reason:?}");
    }
}

/// `tests/console/verifier.mjs` runs the same table against the script of the offline page.
#[test]
fn device_without_the_issuer_decides_as_the_table_says() {
    let table: Vec<Value> = serde_json::from_str(include_str!("../offline.json")).unwrap();

    for row in table {
        let text = |field: &str| row[field].as_str().unwrap();
        let facts = BorderFacts {
            occasion: Occasion::Verification,
            side: Side::from_str_name(&format!("SIDE_{}", text("side"))).unwrap(),
            verdict: Verdict::from_str_name(&format!("VERDICT_{}", text("verdict")))
                .unwrap_or_default(),
            headline: (text("signed") != "no")
                .then(|| HeadlineKind::without_issuer(text("signed") == "flagged")),
            accepts_test: false,
            car: match text("car") {
                "same" => CarMatch::Same,
                "other" | "mistyped" => CarMatch::Other,
                _ => CarMatch::Unconfirmed,
            },
            issuer: if text("issuer") == "silent" {
                IssuerReach::Silent
            } else {
                IssuerReach::NotAsked
            },
            progress: Progress::NotCleared,
            remarks: Vec::from_iter((text("car") == "mistyped").then_some(Reason::VinMistyped)),
        };

        let summary = summarize(&decide_at_border(&facts).0, None);

        assert_eq!(
            summary.replace(" FINDINGS_NOT_SEEN", ""),
            text("decision"),
            "{row}"
        );
    }
}
