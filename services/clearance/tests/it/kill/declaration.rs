//! A process that dies in a step of a declaration has changed all its cars, or none.

use tongguan_api::clearance::v1::DeclarationLine;
use tongguan_api::clearance::v1::DeclarationState::{Cleared, Exited, Open, Reserved};
use tongguan_border::declaration::Step;
use tongguan_clearance::invariants::find_invariant_breaches;
use tongguan_testkit::noon;

use super::{ProcessRun, connect_database, run_until_killed};
use crate::declarations::{KHORGOS, declare};
use crate::filing::OTHER;
use crate::test_env::VIN;
use crate::trust::TempFolder;

const CARS: [&str; 2] = [VIN, OTHER];

impl ProcessRun {
    /// Runs in the child process, which dies in this step.
    pub(super) async fn take_declaration_step(&self, step: Step) {
        self.begin_step(step.method());
        self.env
            .take_step(KHORGOS, step, &declare(&CARS))
            .await
            .unwrap();
    }
}

pub(super) async fn assert_each_step_is_whole_after_a_kill(url: Option<String>) {
    let folder = TempFolder::new();
    if let Some(url) = url {
        std::fs::write(folder.0.join("url"), url).unwrap();
    }
    let start = async |earlier_runs| {
        let nowhere = ("nowhere".to_owned(), String::new());
        ProcessRun::start_after_earlier_runs(earlier_runs, &folder.0, nowhere)
            .await
            .env
    };
    let env = start(0).await;
    env.license_cars("26-AB-100001", &CARS).await;
    env.stop().await;

    let kills = [
        (Step::Reserve, "certificate.before", Open),
        (Step::Reserve, "certificate.after", Reserved),
        (Step::Clear, "certificate.before", Reserved),
        (Step::Clear, "certificate.after", Cleared),
        (Step::RecordExit, "certificate.before", Cleared),
        (Step::RecordExit, "certificate.after", Exited),
    ];
    for (runs, (step, point, expected)) in (1..).step_by(2).zip(kills) {
        run_until_killed(&folder.0, runs, step.method(), point);

        let env = start(runs + 1).await;
        let status = env
            .take_step(KHORGOS, Step::Check, &declare(&CARS))
            .await
            .unwrap();
        let states: Vec<_> = status.cars.iter().map(DeclarationLine::state).collect();
        assert_eq!(states, [expected; 2], "{step:?} {point}");
        env.stop().await;
    }

    let db = connect_database(&folder.0).await;
    assert_eq!(find_invariant_breaches(db, noon()).await.unwrap(), []);
}
