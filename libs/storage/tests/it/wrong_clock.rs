//! Leases and the guard under a clock that jumps.

use time::{Duration, OffsetDateTime};
use tongguan_storage::Database;
use tongguan_storage::clock_guard::{HOLD, find_jump, observe, trusted_time};
use tongguan_storage::lease::{self, LeaseTerms, TakeoverLimit};
use tongguan_testkit::{noon, on_every_database};

on_every_database! { crate::fixtures::migrations();
    lease_from_a_clock_that_was_ahead_is_free,
    lease_from_the_future_counts_as_held_between_two_takeovers,
    hold_lasts_eight_hours_of_running_time,
    hold_ends_when_the_clock_returns_and_not_at_another_wrong_date,
    holiday_of_ten_days_holds_nothing,
    dead_battery_is_reported_and_its_correction_holds_nothing,
}

const YEAR: Duration = Duration::days(365);

async fn lease_from_a_clock_that_was_ahead_is_free(db: Database) {
    let claim = async |name, owner, now: OffsetDateTime| {
        lease::claim(&db, name, owner, now, Duration::MINUTE)
            .await
            .unwrap()
    };
    let ahead = claim("far", "first", noon() + Duration::hours(8))
        .await
        .unwrap();
    lease::release(&db, &ahead, noon() + Duration::hours(8))
        .await
        .unwrap();
    claim("near", "first", noon() + Duration::seconds(30))
        .await
        .unwrap();

    let terms = LeaseTerms::new(noon(), Duration::MINUTE);
    let held = lease::list_held_by_others(&db, "second", terms).await;

    assert_eq!(held.unwrap(), ["near"]);
    assert_eq!(claim("near", "second", noon()).await, None);
    assert_eq!(claim("far", "second", noon()).await.unwrap().epoch, 2);
}

async fn lease_from_the_future_counts_as_held_between_two_takeovers(db: Database) {
    lease::claim(
        &db,
        "job",
        "ahead",
        noon() + Duration::HOUR,
        Duration::MINUTE,
    )
    .await
    .unwrap();
    let mut takeovers = TakeoverLimit::default();

    let mut held_counts = Vec::new();
    for seconds in [0, 59, 60] {
        let terms = takeovers.next_terms(noon() + Duration::seconds(seconds), Duration::MINUTE);
        let held = lease::list_held_by_others(&db, "right", terms).await;
        held_counts.push(held.unwrap().len());
    }

    assert_eq!(held_counts, [0, 1, 0]);
}

async fn hold_lasts_eight_hours_of_running_time(db: Database) {
    observe(&db, noon()).await.unwrap();
    let mut now = noon() + YEAR;
    assert_eq!(
        trusted_time(&db, now).await.unwrap(),
        noon(),
        "before any process has seen the jump"
    );

    assert!(observe(&db, now).await.unwrap().unwrap().is_ahead());
    // A night in which the program is off counts as two minutes.
    now += Duration::hours(12);
    for _ in 1..HOLD.whole_minutes() / 2 {
        assert_eq!(observe(&db, now).await.unwrap(), None);
        now += Duration::minutes(2);
    }

    assert_eq!(
        trusted_time(&db, now - Duration::MINUTE).await.unwrap(),
        noon()
    );
    assert_eq!(trusted_time(&db, now).await.unwrap(), now);
}

async fn hold_ends_when_the_clock_returns_and_not_at_another_wrong_date(db: Database) {
    let afternoon = noon() + Duration::hours(3);
    let mut trusted_times = Vec::new();

    for now in [noon(), noon() + 10 * YEAR, noon() + YEAR, afternoon] {
        observe(&db, now).await.unwrap();
        trusted_times.push(trusted_time(&db, now).await.unwrap());
    }

    assert_eq!(trusted_times, [noon(), noon(), noon(), afternoon]);
    let jump = find_jump(&db, afternoon).await.unwrap().unwrap();
    assert_eq!((jump.from, jump.to), (noon() + YEAR, afternoon));
    assert_eq!(
        trusted_time(&db, noon() + YEAR).await.unwrap(),
        afternoon,
        "the wrong year again"
    );
}

async fn holiday_of_ten_days_holds_nothing(db: Database) {
    observe(&db, noon()).await.unwrap();

    let after_holiday = observe(&db, noon() + Duration::days(10)).await.unwrap();

    assert_eq!(after_holiday, None);
}

async fn dead_battery_is_reported_and_its_correction_holds_nothing(db: Database) {
    let long_ago = noon() - 25 * YEAR;
    observe(&db, noon()).await.unwrap();

    observe(&db, long_ago).await.unwrap();

    assert!(!find_jump(&db, long_ago).await.unwrap().unwrap().is_ahead());
    assert_eq!(find_jump(&db, noon() + Duration::DAY).await.unwrap(), None);
}
