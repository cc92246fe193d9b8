//! Answers to callers: distinct outcomes, the age of an answer, durable lookups, refusals.

use futures::future::join_all;
use time::Duration;
use tongguan_api::maintenance::v1 as pb;
use tongguan_api::maintenance::v1::{Freshness, Outcome};
use tongguan_maintenance::simulator::{FaultMode, RepairVisit};
use tongguan_storage::Database;
use tonic::Code;

use crate::test_env::{
    OTHER_VIN, TestEnv, VIN, assert_refused, day, default_source, lookup_request, ordinary_history,
    simulator_with,
};

tongguan_testkit::on_every_database! { tongguan_maintenance::migrations();
    every_wire_profile_yields_the_same_history,
    every_fault_mode_maps_to_its_outcome,
    short_deadline_returns_upstream_down_instead_of_timing_out,
    outage_falls_back_to_the_older_answer_marked_stale,
    sandbox_with_an_advanced_clock_gets_fresh_responses,
    sandbox_clock_offset_does_not_keep_the_breaker_open_for_others,
    refused_authorisation_does_not_fall_back_to_the_older_answer,
    concurrent_lookups_of_one_vehicle_share_one_query,
    breaker_pauses_a_failing_source_until_it_recovers,
    plate_selects_its_province_or_else_the_national_exchange,
    record_of_another_car_is_excluded_from_the_verdict,
    rollback_and_vanished_records_become_findings,
    lookup_requires_a_valid_consent,
    all_invalid_fields_are_reported_together,
}

async fn every_wire_profile_yields_the_same_history(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;
    let mut visits_by_source = Vec::new();
    for source in ["zhejiang", "shanghai"] {
        let history = env.look_up(lookup_request(VIN, source)).await.unwrap();

        assert_eq!(
            history.outcome(),
            Outcome::Found,
            "{source}: {}",
            history.sources[0].detail
        );
        assert_eq!(history.freshness(), Freshness::Fresh);
        assert!(history.simulated && history.sources[0].simulated);
        assert_eq!(history.sources[0].raw_sha256.len(), 32);
        assert_eq!(history.sources[0].consent, "consent-1");
        let odometer = history.odometer.unwrap();
        assert_eq!(
            odometer.verdict(),
            pb::odometer_analysis::Verdict::Consistent,
            "{source}"
        );
        assert_eq!(odometer.minimum_true_km, Some(40_100));

        let visits: Vec<_> = history
            .records
            .iter()
            .map(|record| {
                (
                    record.list_number.clone(),
                    record.intake,
                    record.odometer,
                    record.jobs.clone(),
                    record.shop.clone(),
                )
            })
            .collect();
        visits_by_source.push(visits);
    }

    assert!(
        visits_by_source.windows(2).all(|pair| pair[0] == pair[1]),
        "{visits_by_source:#?}"
    );
    env.tasks.stop().await;
}

async fn every_fault_mode_maps_to_its_outcome(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        |source| {
            source.breaker_failures = 1_000;
            source.timeout_ms = 1_500;
        },
    )
    .await;

    let source = "zhejiang";
    for (fault_mode, outcome) in [
        (FaultMode::Down, Outcome::UpstreamDown),
        (FaultMode::Hang, Outcome::UpstreamDown),
        (FaultMode::Html, Outcome::UpstreamDown),
        (FaultMode::Garbage, Outcome::UpstreamDown),
        (FaultMode::HalfBody, Outcome::UpstreamDown),
        (FaultMode::EmptyWithoutTotal, Outcome::UpstreamDown),
        (FaultMode::Quota, Outcome::Quota),
        (FaultMode::OffHours, Outcome::OffHours),
        (FaultMode::AuthPending, Outcome::AuthPending),
        (FaultMode::NotAuthorised, Outcome::NotAuthorised),
        (FaultMode::Unsupported, Outcome::Unsupported),
        (FaultMode::BadInput, Outcome::BadInput),
        (FaultMode::MissingRows, Outcome::FoundPartial),
        (FaultMode::Slow(5), Outcome::Found),
    ] {
        env.set_mood(source, fault_mode).await;
        // The answer must be newer than zero, so no cached failure is returned.
        let mut uncached = lookup_request(VIN, source);
        uncached.max_age = Some(pbjson_types::Duration::default());
        let history = env.look_up(uncached).await.unwrap();
        assert_eq!(
            history.outcome(),
            outcome,
            "{source} {fault_mode:?}: {}",
            history.sources[0].detail
        );
        let nothing_known = !matches!(outcome, Outcome::Found | Outcome::FoundPartial);
        assert_eq!(
            history.records.is_empty(),
            nothing_known,
            "{source} {fault_mode:?}"
        );
    }

    env.set_mood("hunan", FaultMode::Well).await;
    assert_eq!(
        env.look_up(lookup_request(OTHER_VIN, "hunan"))
            .await
            .unwrap()
            .outcome(),
        Outcome::NoRecord
    );

    env.set_mood("hunan", FaultMode::ExpiredToken).await;
    assert_eq!(
        env.look_up(lookup_request(VIN, "hunan"))
            .await
            .unwrap()
            .outcome(),
        Outcome::Found,
        "the token is renewed once"
    );
    env.tasks.stop().await;
}

async fn outage_falls_back_to_the_older_answer_marked_stale(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;
    assert_eq!(
        env.look_up(lookup_request(VIN, "zhejiang"))
            .await
            .unwrap()
            .freshness(),
        Freshness::Fresh
    );
    let cached = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();
    assert!(cached.cached && env.query_count("zhejiang").await == 1);

    env.set_mood("zhejiang", FaultMode::Down).await;
    env.world.clock.advance(Duration::days(3));
    let stale = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();
    assert_eq!(
        (stale.outcome(), stale.freshness()),
        (Outcome::Found, Freshness::Stale)
    );
    assert_eq!(stale.sources[0].refresh_outcome(), Outcome::UpstreamDown);
    assert_eq!(stale.age.unwrap().seconds, 3 * 86_400);

    env.world.clock.advance(Duration::days(40));
    let expired = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();
    assert_eq!(
        (expired.outcome(), expired.freshness()),
        (Outcome::UpstreamDown, Freshness::Expired)
    );
    assert_eq!(
        expired.odometer.unwrap().verdict(),
        pb::odometer_analysis::Verdict::NoVerdict
    );
    assert_eq!(expired.records.len(), 4, "shown for information");
    env.tasks.stop().await;
}

async fn sandbox_with_an_advanced_clock_gets_fresh_responses(database: Database) {
    let mut env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;
    env.switch_to_future_sandbox();

    let history = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();
    assert_eq!(
        (history.outcome(), history.freshness()),
        (Outcome::Found, Freshness::Fresh)
    );
    env.tasks.stop().await;
}

async fn sandbox_clock_offset_does_not_keep_the_breaker_open_for_others(database: Database) {
    let mut env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        |source| {
            source.breaker_failures = 1;
            source.retries = 0;
        },
    )
    .await;

    env.set_mood("zhejiang", FaultMode::Html).await;
    env.switch_to_future_sandbox();
    assert_eq!(
        env.look_up(lookup_request(VIN, "zhejiang"))
            .await
            .unwrap()
            .outcome(),
        Outcome::UpstreamDown
    );

    env.tenant = "acme";
    env.set_mood("zhejiang", FaultMode::Well).await;
    env.world.clock.advance(Duration::seconds(31));
    assert_eq!(
        env.look_up(lookup_request(VIN, "zhejiang"))
            .await
            .unwrap()
            .outcome(),
        Outcome::Found
    );
    env.tasks.stop().await;
}

async fn refused_authorisation_does_not_fall_back_to_the_older_answer(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;
    env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();

    env.set_mood("zhejiang", FaultMode::NotAuthorised).await;
    env.world.clock.advance(Duration::days(2));
    let history = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();

    assert_eq!(history.outcome(), Outcome::NotAuthorised);
    assert!(history.records.is_empty());
    env.tasks.stop().await;
}

async fn concurrent_lookups_of_one_vehicle_share_one_query(database: Database) {
    let mut simulated = simulator_with(&[ordinary_history(VIN)]);
    simulated
        .moods
        .insert("zhejiang".to_owned(), FaultMode::Slow(50));
    let env = TestEnv::new(database, simulated, default_source).await;

    let answers = join_all((0..200).map(|_| env.look_up(lookup_request(VIN, "zhejiang")))).await;

    assert!(
        answers
            .into_iter()
            .all(|answer| answer.unwrap().outcome() == Outcome::Found)
    );
    assert_eq!(env.query_count("zhejiang").await, 1);
    env.tasks.stop().await;
}

async fn breaker_pauses_a_failing_source_until_it_recovers(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        |source| {
            source.breaker_failures = 2;
            source.retries = 0;
        },
    )
    .await;

    env.set_mood("zhejiang", FaultMode::Html).await;
    let mut uncached = lookup_request(VIN, "zhejiang");
    uncached.max_age = Some(pbjson_types::Duration::default());
    for _ in 0..5 {
        assert_eq!(
            env.look_up(uncached.clone()).await.unwrap().outcome(),
            Outcome::UpstreamDown
        );
    }
    assert_eq!(
        env.query_count("zhejiang").await,
        2,
        "the breaker is open after two"
    );

    let health = pb::GetSourceHealthRequest {
        source: "zhejiang".to_owned(),
    };
    let health_report = env
        .client
        .clone()
        .get_source_health(env.authorise(health, "maintenance.read"))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(health_report.state(), pb::source_health::State::Down);
    // Another province is not affected.
    assert_eq!(
        env.look_up(lookup_request(VIN, "hunan"))
            .await
            .unwrap()
            .outcome(),
        Outcome::Found
    );

    env.set_mood("zhejiang", FaultMode::Well).await;
    env.world.clock.advance(Duration::seconds(31));
    assert_eq!(
        env.look_up(uncached).await.unwrap().outcome(),
        Outcome::Found,
        "the probe"
    );
    env.tasks.stop().await;
}

async fn plate_selects_its_province_or_else_the_national_exchange(database: Database) {
    let mut env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;
    let mut request = lookup_request(VIN, "");
    request.sources.clear();

    for (configured, source, outcome) in [
        (
            vec!["hunan", "national", "zhejiang"],
            "zhejiang",
            Outcome::Found,
        ),
        (vec!["hunan", "national"], "national", Outcome::Found),
        (vec!["hunan"], "zhejiang", Outcome::Unsupported),
    ] {
        let sources = &mut env.config.sources;
        sources.retain(|id, _| configured.contains(&id.as_str()));
        let again = env.restarted().await;
        let history = again.look_up(request.clone()).await.unwrap();
        let queried: Vec<_> = history
            .sources
            .iter()
            .map(|answer| answer.source.as_str())
            .collect();
        assert_eq!(queried, [source]);
        assert_eq!(history.outcome(), outcome, "{configured:?}");
        again.tasks.stop().await;
    }
    env.tasks.stop().await;
}

async fn record_of_another_car_is_excluded_from_the_verdict(database: Database) {
    let mut simulated = simulator_with(&[ordinary_history(VIN)]);
    simulated
        .moods
        .insert("zhejiang".to_owned(), FaultMode::RandomVin);
    let env = TestEnv::new(database, simulated, default_source).await;

    let history = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();

    let aside: Vec<_> = history
        .records
        .iter()
        .filter(|record| record.standing() == pb::repair_record::Standing::SetAside)
        .collect();
    assert_eq!(aside.len(), 1);
    assert_eq!(aside[0].standing_codes, ["PLATE_UNLIKE_THE_REST"]);
    assert_eq!(
        history.odometer.unwrap().verdict(),
        pb::odometer_analysis::Verdict::Consistent
    );
    assert!(
        history
            .findings
            .iter()
            .any(|finding| finding.code() == pb::finding::Code::OtherCarRows)
    );
    env.tasks.stop().await;
}

async fn rollback_and_vanished_records_become_findings(database: Database) {
    let mut file = ordinary_history(VIN);
    for (visit, km) in file
        .visits
        .iter_mut()
        .zip(["42000", "88000", "51000", "56000"])
    {
        km.clone_into(&mut visit.mileage);
    }
    file.visits[1]
        .jobs
        .push(("左前纵梁校正焊接".to_owned(), "12".to_owned()));
    file.visits.insert(
        1,
        RepairVisit {
            list: "A9".to_owned(),
            intake: "20240620".to_owned(),
            mileage: "66000".to_owned(),
            ..file.visits[0].clone()
        },
    );

    let env = TestEnv::new(database, simulator_with(&[file.clone()]), default_source).await;
    let history = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();

    let odometer = history.odometer.unwrap();
    assert_eq!(
        odometer.verdict(),
        pb::odometer_analysis::Verdict::LikelyRollback,
        "{}",
        odometer.summary
    );
    assert_eq!(odometer.minimum_true_km, Some(88_000));
    let codes: Vec<_> = history.findings.iter().map(pb::Finding::code).collect();
    assert!(
        codes.contains(&pb::finding::Code::OdometerRollback)
            && codes.contains(&pb::finding::Code::StructuralRepair),
        "{codes:?}"
    );

    // Visits that are removed from the file after a rollback are also detected.
    file.visits.retain(|visit| visit.mileage != "88000");
    "22000".clone_into(&mut file.visits[0].mileage);
    env.replace_file(file.clone()).await;
    env.world.clock.advance(Duration::days(2));
    let history = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();
    let codes: Vec<_> = history.findings.iter().map(pb::Finding::code).collect();
    assert!(
        codes.contains(&pb::finding::Code::RecordVanished)
            && codes.contains(&pb::finding::Code::RecordChanged),
        "{codes:?}"
    );

    // An additional visit leads to a new answer, which still contains the earlier findings.
    file.visits.push(RepairVisit {
        list: "A10".to_owned(),
        intake: "20260220".to_owned(),
        mileage: "57000".to_owned(),
        ..file.visits[0].clone()
    });
    env.replace_file(file).await;
    env.world.clock.advance(Duration::days(2));
    let history = env.look_up(lookup_request(VIN, "zhejiang")).await.unwrap();
    let codes: Vec<_> = history.findings.iter().map(pb::Finding::code).collect();
    assert!(
        codes.contains(&pb::finding::Code::RecordVanished),
        "{codes:?}"
    );
    env.tasks.stop().await;
}

async fn lookup_requires_a_valid_consent(database: Database) {
    let env = TestEnv::new(
        database,
        simulator_with(&[ordinary_history(VIN)]),
        default_source,
    )
    .await;

    let mut without_consent = lookup_request(VIN, "zhejiang");
    without_consent.consent = None;
    assert_refused(
        &env.look_up(without_consent).await.unwrap_err(),
        Code::FailedPrecondition,
        "CONSENT_REQUIRED",
    );

    let mut expired = lookup_request(VIN, "zhejiang");
    expired.consent.as_mut().unwrap().valid_until = day(2026, 3, 1);
    assert_refused(
        &env.look_up(expired).await.unwrap_err(),
        Code::FailedPrecondition,
        "CONSENT_EXPIRED",
    );

    assert_eq!(env.query_count("zhejiang").await, 0, "nobody was asked");
    env.tasks.stop().await;
}

async fn all_invalid_fields_are_reported_together(database: Database) {
    use tonic_types::StatusExt;
    let env = TestEnv::new(database, simulator_with(&[]), default_source).await;
    let invalid = pb::LookupHistoryRequest {
        vin: "LSVWY418OKN246094".to_owned(),
        consent: Some(pb::Consent {
            id: "with space".to_owned(),
            given: day(2026, 13, 1),
            document_sha256: vec![1, 2, 3].into(),
            ..pb::Consent::default()
        }),
        readings: vec![pb::Reading::default()],
        wait: Some(pbjson_types::Duration {
            seconds: 99,
            nanos: 0,
        }),
        ..pb::LookupHistoryRequest::default()
    };

    let status = env.look_up(invalid).await.unwrap_err();
    assert_refused(&status, Code::InvalidArgument, "INVALID_FIELDS");

    let fields: Vec<String> = status
        .get_details_bad_request()
        .unwrap()
        .field_violations
        .into_iter()
        .map(|violation| violation.field)
        .collect();
    for field in [
        "vin",
        "purpose",
        "wait",
        "consent.id",
        "consent.basis",
        "consent.given",
        "consent.document_sha256",
        "readings[0].source",
        "readings[0].date",
        "readings[0].odometer",
    ] {
        assert!(
            fields.iter().any(|reported| reported == field),
            "{field} in {fields:?}"
        );
    }

    let unknown = env
        .look_up(lookup_request(VIN, "atlantis"))
        .await
        .unwrap_err();
    assert_refused(&unknown, Code::NotFound, "SOURCE_UNKNOWN");
    env.tasks.stop().await;
}

async fn short_deadline_returns_upstream_down_instead_of_timing_out(database: Database) {
    let mut simulated = simulator_with(&[ordinary_history(VIN)]);
    simulated
        .moods
        .insert("zhejiang".to_owned(), FaultMode::Hang);
    let env = TestEnv::new(database, simulated, |source| source.timeout_ms = 5_000).await;
    let mut request = env.authorise(lookup_request(VIN, "zhejiang"), "maintenance.read");
    request.set_timeout(std::time::Duration::from_millis(400));

    // Only the test moves tokio's clock, so a slow machine cannot use up the time that is left for the response. A running
    // blocking task keeps the paused clock from advancing by itself.
    tokio::time::pause();
    let (_test_running, test_ended) = std::sync::mpsc::channel::<()>();
    let limit = std::time::Duration::from_mins(1);
    let _clock_holder = tokio::task::spawn_blocking(move || test_ended.recv_timeout(limit));
    let advance_to_just_before_the_deadline = async {
        let mut client = env.client.clone();
        let source = pb::GetSourceHealthRequest {
            source: "zhejiang".to_owned(),
        };
        let started = std::time::Instant::now();
        loop {
            let request = env.authorise(source.clone(), "maintenance.read");
            let health = client.get_source_health(request).await.unwrap();
            if health.into_inner().in_flight > 0 {
                break;
            }
            assert!(started.elapsed() < limit, "the source was never asked");
            tokio::task::yield_now().await;
        }
        tokio::time::advance(std::time::Duration::from_millis(300)).await;
    };

    let mut client = env.client.clone();
    let (response, ()) = tokio::join!(
        client.lookup_history(request),
        advance_to_just_before_the_deadline
    );
    tokio::time::resume();

    let history = response.unwrap().into_inner();
    assert_eq!(history.outcome(), Outcome::UpstreamDown);
    assert!(history.sources[0].detail.contains("still running"));
    assert!(history.retry_after.is_some());
    env.tasks.stop().await;
}
