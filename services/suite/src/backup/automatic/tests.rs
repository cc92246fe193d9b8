//! Which copies are made, kept and deleted.

use time::macros::datetime;
use tongguan_storage::{close, connect};

use super::*;

const START: OffsetDateTime = datetime!(2026-03-02 04:00 UTC);

pub(in crate::backup) async fn install(folder: &Path) -> Settings {
    let settings = Settings::in_folder(&folder.join("data"));
    for role in Role::ALL {
        close(&connect(&settings.database(role)).await.unwrap()).await;
    }
    fs::write(settings.issuer_key(), "a key").unwrap();
    fs::create_dir(&settings.clearance.service.keys).unwrap();
    settings
}

fn with_room(settings: &Settings) -> BackupFolder<'_> {
    BackupFolder {
        free_space: |_| Ok(1 << 40),
        ..BackupFolder::new(settings)
    }
}

async fn copy_on_day(
    backups: &BackupFolder<'_>,
    day: i64,
    retention: Retention,
) -> Result<PathBuf, SkipReason> {
    backups
        .make_copy(Occasion::Daily, retention, START + Duration::days(day))
        .await
}

fn list_days(backups: &BackupFolder<'_>) -> Vec<i64> {
    backups
        .list_copies()
        .iter()
        .map(|copy| (copy.made_at - START).whole_days())
        .collect()
}

#[tokio::test]
async fn copies_lie_beside_any_data_folder_and_those_inside_are_still_found() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    let inside = with_room(&settings).inside_data_folder();
    copy_on_day(&inside, 0, Retention::KeepAll).await.unwrap();

    let copy = copy_on_day(&with_room(&settings), 1, Retention::KeepAll)
        .await
        .unwrap();

    assert!(
        copy.starts_with(folder.path().join("data-backups")),
        "{copy:?}"
    );
    assert_eq!(list_days(&with_room(&settings)), [0, 1]);
}

#[tokio::test]
async fn own_copies_expire_unless_a_loss_is_open() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    copy_on_day(&with_room(&settings), -1, Retention::KeepAll)
        .await
        .unwrap();
    fs::write(settings.issuer_key(), "the key of a new installation").unwrap();
    let backups = with_room(&settings);
    let by_hand = backups.path.join("by-hand");
    fs::create_dir(&by_hand).unwrap();
    backups
        .make_copy(Occasion::BeforeMigration, Retention::KeepAll, START)
        .await
        .unwrap();

    for day in 1..=8 {
        copy_on_day(&backups, day, Retention::KeepAll)
            .await
            .unwrap();
    }
    assert_eq!(list_days(&backups), [-1, 0, 1, 2, 3, 4, 5, 6, 7, 8]);

    copy_on_day(&backups, 9, Retention::DeleteExpired)
        .await
        .unwrap();
    assert_eq!(list_days(&backups), [-1, 0, 3, 4, 5, 6, 7, 8, 9]);

    let last = copy_on_day(&backups, 31, Retention::DeleteExpired)
        .await
        .unwrap();
    assert_eq!(list_days(&backups), [-1, 4, 5, 6, 7, 8, 9, 31]);
    assert_eq!(verify_backup(&last).unwrap().files.len(), 7);
    assert!(by_hand.exists());
}

#[tokio::test]
async fn full_disk_costs_old_copies_only_if_that_makes_room() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    let mut backups = with_room(&settings);
    for day in 1..=3 {
        copy_on_day(&backups, day, Retention::KeepAll)
            .await
            .unwrap();
    }
    backups.free_space = |_| Ok(0);

    let skipped = copy_on_day(&backups, 4, Retention::DeleteExpired).await;
    assert!(matches!(skipped, Err(SkipReason::NoSpace { .. })));
    assert!(matches!(
        backups.make_room(1, Retention::KeepAll),
        Err(SkipReason::NoSpace { .. })
    ));
    assert_eq!(list_days(&backups), [1, 2, 3]);

    backups.make_room(1, Retention::DeleteExpired).unwrap();
    assert_eq!(list_days(&backups), [2, 3]);
}

#[tokio::test]
async fn damage_of_an_earlier_copy_does_not_pass_to_the_next() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    let backups = with_room(&settings);
    let first = copy_on_day(&backups, 1, Retention::KeepAll).await.unwrap();
    fs::write(first.join("files/issuer.p8"), "a kez").unwrap();

    let second = copy_on_day(&backups, 2, Retention::KeepAll).await.unwrap();

    assert_eq!(fs::read(second.join("files/issuer.p8")).unwrap(), b"a key");
}

#[tokio::test]
async fn copy_with_a_wrong_date_keeps_its_place_in_the_order() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    let backups = with_room(&settings);

    for day in [1, 21, 2, -9_000, 3] {
        copy_on_day(&backups, day, Retention::DeleteExpired)
            .await
            .unwrap();
    }
    assert_eq!(list_days(&backups), [1, 21, 2, -9_000, 3]);
    let copies = backups.list_copies();
    assert_eq!(
        backups.find_later_copy(&copies[1].path).unwrap().path,
        copies[4].path
    );
    assert!(backups.find_later_copy(&copies[4].path).is_none());

    for day in 4..=7 {
        copy_on_day(&backups, day, Retention::DeleteExpired)
            .await
            .unwrap();
    }
    assert_eq!(list_days(&backups), [2, -9_000, 3, 4, 5, 6, 7]);
}

#[tokio::test]
async fn future_copy_of_an_earlier_version_is_not_the_one_to_restore() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    let backups = with_room(&settings);
    for day in [36_500, -1] {
        let copy = copy_on_day(&backups, day, Retention::KeepAll)
            .await
            .unwrap();
        fs::remove_file(copy.join(ORDER_FILE)).unwrap();
    }

    assert_eq!(
        backups.find_newest().unwrap().made_at,
        START - Duration::DAY
    );
}

#[tokio::test]
async fn copy_of_an_empty_start_is_not_the_one_to_restore() {
    let folder = tempfile::tempdir().unwrap();
    let settings = install(folder.path()).await;
    let backups = with_room(&settings);
    let real = copy_on_day(&backups, -1, Retention::KeepAll).await.unwrap();

    backups
        .make_copy(Occasion::AfterEmptyStart, Retention::KeepAll, START)
        .await
        .unwrap();

    assert_eq!(backups.find_newest_before(START).unwrap().path, real);
}
