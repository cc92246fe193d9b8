//! Comparison with the car, the side of the border, and the maximum age of a status list.

use serde_json::Value;
use tongguan_certificate::verify::{CheckName, Outcome};
use tongguan_certificate::{
    Live, MatchResult, Reason, Report, SeenOnCar, Side, Status, Verdict, VerifyOptions, car, verify,
};

use crate::sample::{ISSUER, now};
use crate::verdicts::options_with_list;

fn verify_sample(options: &VerifyOptions<'_>) -> Report {
    let certificate = ISSUER.certify(&ISSUER.record());
    verify(
        &certificate.to_cose(),
        &ISSUER.sample_bundle(),
        options,
        now(),
    )
}

/// Returns a description of a car in which only one field has a text; fields are named as in [`car::compare`].
fn seen_on_car(field: &str, text: &str) -> SeenOnCar {
    let mut seen = SeenOnCar::default();
    let value = match field {
        "vin" => &mut seen.vin,
        "colour" => &mut seen.colour,
        "engine_tail" => &mut seen.engine_tail,
        "battery_tail" => &mut seen.battery_tail,
        _ => &mut seen.make,
    };
    text.clone_into(value);
    seen
}

#[test]
fn published_car_comparison_examples_give_their_results() {
    let published: Value =
        serde_json::from_str(include_str!("../../vectors/comparisons.json")).unwrap();
    let rows = published["comparisons"].as_array().unwrap();
    assert!(rows.len() > 40);

    for row in rows {
        let [field, stated, written, result] = [0, 1, 2, 3].map(|at| row[at].as_str().unwrap());
        let mut record = ISSUER.record();
        let car = &mut record.vehicle;
        let tail = || (!stated.is_empty()).then(|| stated.to_owned());
        match field {
            "vin" => car.vin = stated.parse().unwrap(),
            "colour" => stated.clone_into(&mut car.colour),
            "engine_tail" => car.engine_tail = tail(),
            "battery_tail" => car.battery_tail = tail(),
            _ => stated.clone_into(&mut car.make),
        }

        let compared = car::compare(&record, &seen_on_car(field, written));
        assert_eq!(compared.len(), 1, "{row}");
        assert_eq!(compared[0].field, field);
        assert_eq!(
            serde_json::to_value(compared[0].result).unwrap(),
            result,
            "{row}"
        );
    }
}

#[test]
fn genuine_certificate_shown_with_another_car_gets_the_verdict_other_car() {
    let mut list = ISSUER.status_list();
    let other = seen_on_car("vin", "LSVWY4180KN246095");
    let options = VerifyOptions {
        seen: Some(&other),
        ..options_with_list(&list)
    };

    let report = verify_sample(&options);

    assert_eq!(
        (report.verdict, report.reason),
        (Verdict::OtherCar, Reason::OtherCar)
    );
    assert!(!report.verdict.allows_passage() && report.record.is_some());
    assert_eq!(report.comparisons[0].result, MatchResult::Differs);

    // The comparison needs no status, and a revocation takes precedence.
    let without = VerifyOptions {
        status: None,
        ..options
    };
    assert_eq!(verify_sample(&without).verdict, Verdict::OtherCar);

    list.set(0, Status::Revoked).unwrap();
    let revoked = VerifyOptions {
        seen: Some(&other),
        ..options_with_list(&list)
    };
    let report = verify_sample(&revoked);
    assert_eq!(report.verdict, Verdict::Revoked);
    assert!(
        report
            .checks
            .iter()
            .any(|check| check.name == CheckName::Car && check.reason == Some(Reason::OtherCar))
    );
}

#[test]
fn unknown_colour_name_needs_manual_comparison() {
    let list = ISSUER.status_list();
    for word in ["أبيض", "perlmutt"] {
        let unknown = seen_on_car("colour", word);
        let options = VerifyOptions {
            seen: Some(&unknown),
            ..options_with_list(&list)
        };

        let report = verify_sample(&options);
        assert_eq!(report.verdict, Verdict::Valid);
        let compared = &report.comparisons[0];
        assert_eq!(
            (compared.result, compared.seen.as_str()),
            (MatchResult::PersonCompares, word)
        );
        let car = report.checks.iter().find(|c| c.name == CheckName::Car);
        assert_eq!(car.unwrap().outcome, Outcome::NotChecked);
    }
}

#[test]
fn certificate_consumed_at_export_proves_lawful_export_to_the_importing_country() {
    let at = now().plus(-60);
    let presented = Some(now());
    let cleared = |presented| Live::Exported { at, presented };

    for (live, home, abroad) in [
        (Live::Unused, Reason::AllChecksPassed, Reason::NotExported),
        (cleared(None), Reason::Used, Reason::Exported),
        (cleared(presented), Reason::Used, Reason::Presented),
        (Live::Used, Reason::Used, Reason::ExportedOrPresented),
        (Live::Revoked, Reason::Revoked, Reason::Revoked),
    ] {
        for (side, reason) in [(Side::Export, home), (Side::Import, abroad)] {
            let options = VerifyOptions {
                live: Some(live),
                side,
                ..VerifyOptions::default()
            };
            assert_eq!(verify_sample(&options).reason, reason, "{live:?} {side:?}");
        }
    }

    let verdicts = [
        (Reason::Exported, Verdict::Exported),
        (Reason::Presented, Verdict::Used),
        (Reason::NotExported, Verdict::NotExported),
        (Reason::ExportedOrPresented, Verdict::CouldNotCheck),
        (Reason::ExportNotListed, Verdict::CouldNotCheck),
    ];
    for (reason, verdict) in verdicts {
        assert_eq!(reason.verdict(), verdict);
        assert_eq!(verdict.allows_passage(), reason == Reason::Exported);
    }
}

#[test]
fn importing_country_cannot_confirm_an_export_from_the_status_list_alone() {
    let mut list = ISSUER.status_list();
    for (status, reason) in [
        (Status::Valid, Reason::ExportNotListed),
        (Status::Suspended, Reason::Suspended),
        (Status::Used, Reason::ExportedOrPresented),
    ] {
        list.set(0, status).unwrap();
        let options = VerifyOptions {
            side: Side::Import,
            ..options_with_list(&list)
        };
        assert_eq!(verify_sample(&options).reason, reason);
    }
}

#[test]
fn car_exported_in_time_may_arrive_after_expiry() {
    let mut record = ISSUER.record();
    record.expires_at = now();
    let certificate = ISSUER.certify(&record).to_cose();
    let left = Live::Exported {
        at: now().plus(-60),
        presented: None,
    };

    for (live, side, reason) in [
        (Some(left), Side::Import, Reason::Exported),
        (Some(left), Side::Export, Reason::Used),
        (Some(Live::Unused), Side::Import, Reason::NotExported),
        (None, Side::Import, Reason::StatusUnavailable),
        (None, Side::Export, Reason::Expired),
    ] {
        let options = VerifyOptions {
            live,
            side,
            ..VerifyOptions::default()
        };
        let report = verify(&certificate, &ISSUER.sample_bundle(), &options, now());
        assert_eq!(report.reason, reason, "{live:?} {side:?}");
    }
}

#[test]
fn max_age_option_can_reject_a_status_list_before_its_ttl() {
    let list = ISSUER.status_list();
    for (max_age, verdict) in [
        (None, Verdict::Valid),
        (Some(3_600), Verdict::Valid),
        (Some(3_599), Verdict::StaleStatus),
    ] {
        let options = VerifyOptions {
            max_age,
            ..options_with_list(&list)
        };
        let report = verify_sample(&options);
        assert_eq!(report.verdict, verdict, "{max_age:?}");
        assert_eq!(report.freshness.status_age, Some(3_600));
    }
}

#[test]
fn certificate_without_a_colour_shows_none_to_compare() {
    let mut record = ISSUER.record();
    record.vehicle.colour = "-".to_owned();
    let cose = ISSUER.certify(&record).to_cose();

    let report = verify(
        &cose,
        &ISSUER.sample_bundle(),
        &VerifyOptions::default(),
        now(),
    );
    let comparison = car::compare(&record, &seen_on_car("colour", "white")).remove(0);

    let fields: Vec<_> = report
        .compare_with_car
        .iter()
        .map(|value| value.field)
        .collect();
    assert!(
        fields.contains(&"make") && !fields.contains(&"colour"),
        "{fields:?}"
    );
    assert_eq!(comparison.certificate, "");
    assert_eq!(comparison.result, MatchResult::PersonCompares);
}
