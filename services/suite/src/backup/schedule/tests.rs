//! When a copy is made, and when none may displace an earlier one.

use std::fs;
use std::path::Path;

use time::Duration;
use time::macros::datetime;
use tongguan_language::Language;
use tongguan_storage::clock_guard;

use super::*;
use crate::backup::automatic::tests::install;
use crate::doctor::examine_all;

const MIDNIGHT: OffsetDateTime = datetime!(2026-03-02 00:00 +8);

/// An installation with its schedule. Only the gateway's database is migrated.
struct Office {
    schedule: Arc<BackupSchedule>,
    databases: Vec<(Role, Database)>,
}

impl Office {
    async fn open(folder: &Path, change_settings: impl FnOnce(&mut Settings)) -> Self {
        let mut settings = install(folder).await;
        change_settings(&mut settings);
        let gateway = open_and_migrate(&settings, Role::Gateway).await.unwrap();
        Self {
            schedule: BackupSchedule::for_roles(&settings, &Role::ALL, &Clock::fixed(MIDNIGHT))
                .unwrap(),
            databases: vec![(Role::Gateway, gateway)],
        }
    }

    /// Starts the program at this time after the first midnight.
    async fn start_at(&self, time: Duration) {
        let clock = &self.schedule.clock;
        clock.advance(MIDNIGHT + time - clock.now());
        self.schedule.copy_if_due(&self.databases).await;
    }

    async fn work_on_days(&self, days: impl IntoIterator<Item = i64>) {
        for day in days {
            self.start_at(Duration::days(day)).await;
        }
    }

    fn list_days(&self) -> Vec<i64> {
        let copies = BackupFolder::new(&self.schedule.settings).list_copies();
        copies
            .iter()
            .map(|copy| (copy.made_at - MIDNIGHT).whole_days())
            .collect()
    }

    async fn assert_doctor_says(&self, words: &str) {
        let BackupSchedule {
            settings, clock, ..
        } = &*self.schedule;
        let findings = Box::pin(examine_all(settings, &Role::ALL, clock, Language::English)).await;
        assert!(
            findings
                .iter()
                .any(|finding| finding.message.contains(words)),
            "{findings:#?}"
        );
    }
}

#[tokio::test]
async fn each_day_has_one_copy_whatever_the_hour_of_its_first_start() {
    let folder = tempfile::tempdir().unwrap();
    let office = Office::open(folder.path(), |_| {}).await;

    for day in 0..24 {
        for hour in day..24 {
            office
                .start_at(Duration::days(day) + Duration::hours(hour))
                .await;
        }

        let last_week: Vec<i64> = ((day - 6).max(0)..=day).collect();
        assert_eq!(office.list_days(), last_week);
    }
}

#[tokio::test]
async fn no_copy_is_deleted_after_a_jump_of_the_clock() {
    let folder = tempfile::tempdir().unwrap();
    let office = Office::open(folder.path(), |_| {}).await;
    office.work_on_days(0..7).await;
    clock_guard::observe(&office.databases[0].1, office.schedule.clock.now())
        .await
        .unwrap();

    office.work_on_days([371]).await;
    assert_eq!(office.list_days(), [0, 1, 2, 3, 4, 5, 6, 371]);

    office
        .start_at(Duration::days(6) + Duration::hours(3))
        .await;
    assert_eq!(office.list_days(), [2, 3, 4, 5, 6, 371, 6]);
    office.assert_doctor_says("is dated in the future").await;
}

#[tokio::test]
async fn copy_without_a_photograph_or_a_key_displaces_none_that_has_it() {
    let photograph = format!("evidence/acme/ab/{}", "ab".repeat(32));
    for (lost_file, advice) in [
        (&*photograph, "files/evidence"),
        ("registry-vault.key", "files/registry-vault.key"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let mut office = Office::open(folder.path(), |_| {}).await;
        let settings = &office.schedule.settings;
        let data = settings.data.folder.clone();
        fs::create_dir_all(data.join(&photograph).parent().unwrap()).unwrap();
        fs::write(data.join(&photograph), "a photograph").unwrap();
        let registry = open_and_migrate(settings, Role::Registry).await.unwrap();
        let key =
            storage::seal::load_configured_key("", Some(&data.join("registry-vault.key"))).unwrap();
        storage::Vault::open(&registry, &[key])
            .unwrap()
            .check()
            .await
            .unwrap();
        office.databases.push((Role::Registry, registry));
        office.work_on_days([0]).await;

        fs::remove_file(data.join(lost_file)).unwrap();
        office.work_on_days(1..=8).await;

        assert_eq!(
            office.list_days(),
            [0, 1, 2, 3, 4, 5, 6, 7, 8],
            "{lost_file}"
        );
        let first = BackupFolder::new(&office.schedule.settings)
            .list_copies()
            .remove(0);
        office
            .assert_doctor_says(&first.path.join(advice).display().to_string())
            .await;
    }
}

#[tokio::test]
async fn unplugged_disk_gets_no_copy_and_an_upgrade_is_backed_up_in_the_data_folder() {
    let folder = tempfile::tempdir().unwrap();
    let mount_point = folder.path().join("disk");
    fs::create_dir(&mount_point).unwrap();
    let office = Office::open(folder.path(), |settings| {
        settings.backup.folder = mount_point.join("tongguan");
    })
    .await;
    office.work_on_days([0]).await;

    fs::rename(
        mount_point.join("tongguan"),
        folder.path().join("unplugged"),
    )
    .unwrap();
    office.work_on_days([1]).await;
    let before_upgrade = office.schedule.prepare_migration().await.unwrap().unwrap();

    assert_eq!(fs::read_dir(&mount_point).unwrap().count(), 0);
    assert!(office.schedule.report_status().skipped);
    office.assert_doctor_says("connect its disk").await;
    assert!(before_upgrade.starts_with(folder.path().join("data/backups")));

    let mut is_copied = Vec::new();
    for _ in 0..3 {
        office.schedule.clock.advance(time::Duration::minutes(1));
        is_copied.push(office.schedule.prepare_migration().await.unwrap().is_some());
    }
    assert_eq!(is_copied, [true, true, false]);
    assert!(before_upgrade.exists());
}
