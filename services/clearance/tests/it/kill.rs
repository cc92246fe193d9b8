//! Kills the process around each commit and signature: no answer is lost, no certificate issued twice, the log stays consistent.

mod declaration;

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use tongguan_api::clearance::v1 as pb;
use tongguan_border::declaration::Step;
use tongguan_certificate::log::audit::audit;
use tongguan_clearance::failpoints;
use tongguan_clearance::fsck::fsck;
use tongguan_clearance::invariants::find_invariant_breaches;
use tongguan_storage::{Config, Database, connect, migrate};
use tongguan_testkit::noon;
use tongguan_vocabulary::Clock;
use tonic::{Response, Status};

use crate::filing::{self, OTHER};
use crate::later_changes::seizure_prohibition;
use crate::peers::MockPeers;
use crate::test_env::{
    CUSTOMS, EXPORTER, OFFICER, TestEnv, VIN, date, deregistration_request, licence_request,
    open_request,
};
use crate::trust::{TempFolder, amend_certificate};

/// Points before and after which the process dies: the step of the test, and the name of the failpoint. The step is empty if the
/// process does the work by itself.
const KILL_POINTS: [(&str, &str); 24] = [
    ("", "bundle"),
    ("open", "open"),
    ("", "hold"),
    ("", "packs"),
    ("", "leave"),
    ("submit", "change"),
    ("", "claim"),
    ("", "settle"),
    ("batch", "create"),
    ("licence", "batch"),
    ("", "draw"),
    ("", "sign"),
    ("", "issue"),
    ("amend", "issue"),
    ("invalidate", "certificate"),
    ("checkpoint", "checkpoint"),
    ("suspend", "follow"),
    ("suspend", "lapse"),
    ("", "looked"),
    ("consume", "certificate"),
    ("exit", "exit"),
    ("remind", "advance"),
    ("remind", "release"),
    ("deregister", "exit"),
];

/// A car that nobody exports.
const STRANGER: &str = "LSVWY4180KN246099";

/// Connects to the database in the folder's file `url`, or else to a SQLite file in the folder.
async fn connect_database(folder: &Path) -> Database {
    let file = || format!("sqlite://{}", folder.join("clearance.db").display());
    let config = Config {
        url: std::fs::read_to_string(folder.join("url")).unwrap_or_else(|_| file()),
        max_connections: 4,
        auto_migrate: true,
        ..Config::default()
    };
    let db = connect(&config).await.unwrap();
    migrate(&db, &tongguan_clearance::migrations())
        .await
        .unwrap();
    db
}

/// A file with the acknowledged answers, one per line; each is written before the next request.
struct ResponseLog(PathBuf);

impl ResponseLog {
    fn record_response(&self, step: &str, answer: &impl Debug) {
        let mut file = std::fs::OpenOptions::new()
            .create(true)
            .append(true)
            .open(&self.0)
            .unwrap();
        let line = format!("{step}\t{answer:?}\n");
        file.write_all(line.as_bytes()).unwrap();
    }

    /// Returns every distinct answer with its step.
    fn distinct_responses(&self) -> BTreeSet<(String, String)> {
        let text = std::fs::read_to_string(&self.0).unwrap_or_default();
        let lines = text.lines().filter_map(|line| line.split_once('\t'));
        lines
            .map(|(step, answer)| (step.to_owned(), answer.to_owned()))
            .collect()
    }

    /// Checks that repeated requests got the same answers.
    fn assert_responses_agree(&self, kill_point: &str) {
        let answers = self.distinct_responses();
        let steps: BTreeSet<&String> = answers.iter().map(|(step, _)| step).collect();
        assert_eq!(
            answers.len(),
            steps.len(),
            "{kill_point}: an acknowledged answer changed: {answers:#?}"
        );
    }
}

/// One run of the process.
struct ProcessRun {
    env: TestEnv,
    responses: ResponseLog,
    /// The step in which the process dies, and the failpoint.
    kill_at: (String, String),
}

impl ProcessRun {
    /// Each run starts later, so that the leases of the dead processes have expired.
    async fn start_after_earlier_runs(
        earlier_runs: usize,
        folder: &Path,
        kill_at: (String, String),
    ) -> Self {
        if kill_at.0.is_empty() {
            failpoints::enable_fail_point(&kill_at.1);
        }
        let mock_peers = MockPeers::new(VIN).0;
        // The peers' streams must not get shorter; a run adds at most two events.
        mock_peers.lock_script().vehicle_events = vec![STRANGER.into(); 2 * earlier_runs];
        let clock = Clock::fixed(noon() + time::Duration::minutes(2 * earlier_runs as i64));
        let keys = folder.display().to_string();
        Self {
            env: TestEnv::with_key_folder(connect_database(folder).await, clock, mock_peers, &keys)
                .await,
            responses: ResponseLog(folder.join("ledger")),
            kill_at,
        }
    }

    fn begin_step(&self, step: &str) {
        if self.kill_at.0 == step {
            failpoints::enable_fail_point(&self.kill_at.1);
        }
    }

    async fn call_and_record<A: Debug>(
        &self,
        step: &str,
        answer: impl Future<Output = Result<Response<A>, Status>>,
    ) -> A {
        self.begin_step(step);
        let answer = answer.await.unwrap().into_inner();
        self.responses.record_response(step, &answer);
        answer
    }

    /// Takes two cars through the whole process: one leaves, and the certificate of the other is revoked. Each request has its
    /// own request id, and each answer is recorded.
    async fn run_export(&self) {
        let env = &self.env;
        let case_id = self.decide_case(VIN, "").await;
        let other = self.decide_case(OTHER, "other-").await;
        let mut client = env.client.clone();
        self.license_cases(vec![case_id.clone(), other.clone()])
            .await;
        let first = env
            .wait_for_event(&case_id, "CERTIFIED")
            .await
            .certificate_id;
        let others = env.wait_for_event(&other, "CERTIFIED").await.certificate_id;

        self.begin_step("amend");
        let certificate = amend_certificate(env, &first, 30).await;
        self.responses.record_response("amend", &certificate);
        let invalidate = pb::InvalidateCertificateRequest {
            request_id: "invalidate".into(),
            certificate_id: others,
            reason: "issued on a forged letter".into(),
            ..Default::default()
        };
        let revoked = client.invalidate_certificate(env.request_as(OFFICER, invalidate));
        self.call_and_record("invalidate", revoked).await;
        self.begin_step("checkpoint");
        let request = pb::GetCheckpointRequest {};
        client.get_checkpoint(request).await.unwrap();
        self.suspend_and_reinstate(&case_id).await;
        self.use_certificate(certificate.certificate_id).await;
        self.exit_and_deregister(case_id).await;
    }

    /// `prefix` begins the names of its steps, and their request ids.
    async fn decide_case(&self, vin: &str, prefix: &str) -> String {
        let env = &self.env;
        let mut client = env.client.clone();
        let open = pb::OpenCaseRequest {
            request_id: format!("{prefix}open"),
            ..open_request(vin)
        };
        let opened = client.open_case(env.request_as(EXPORTER, open));
        let case_id = self
            .call_and_record(&format!("{prefix}open"), opened)
            .await
            .case_id;
        for (place, document) in filing::documents_of(vin).into_iter().enumerate() {
            let step = format!("{prefix}attach-{place}");
            let attach = pb::AttachDocumentRequest {
                request_id: step.clone(),
                case_id: case_id.clone(),
                document: Some(document),
                ..Default::default()
            };
            let attached = client.attach_document(env.request_as(EXPORTER, attach));
            self.call_and_record(&step, attached).await;
        }
        let step = format!("{prefix}submit");
        let submit = pb::BatchSubmitCarsRequest {
            request_id: step.clone(),
            case_ids: vec![case_id.clone()],
        };
        let mut trade = env.trade.clone();
        let submitted = trade.batch_submit_cars(env.request_as(EXPORTER, submit));
        // A repetition shows the car as it is then, so only the outcome must stay the same.
        let problem = async {
            let response = submitted.await?;
            Ok(response.map(|mut submitted| submitted.results.remove(0).problem))
        };
        assert_eq!(self.call_and_record(&step, problem).await, None);
        env.wait_until(&case_id, |case| case.decision.is_some())
            .await;
        case_id
    }

    async fn license_cases(&self, case_ids: Vec<String>) {
        let env = &self.env;
        let mut client = env.client.clone();
        let quantity = case_ids.len() as u32;
        let form = pb::FormLicenceBatchesRequest {
            request_id: "batch".into(),
            case_ids,
        };
        let mut trade = env.trade.clone();
        let formed = trade.form_licence_batches(env.request_as(EXPORTER, form));
        // A repetition shows the batch as it is then, so only its id must stay the same.
        let batch_id = async {
            let response = formed.await?;
            Ok(response.map(|mut formed| formed.batches.remove(0).batch_id))
        };
        let batch_id = self.call_and_record("batch", batch_id).await;
        let hand_in = pb::SubmitLicenceBatchRequest {
            request_id: "hand-in".into(),
            batch_id: batch_id.clone(),
        };
        let handed_in = client.submit_licence_batch(env.request_as(EXPORTER, hand_in));
        self.call_and_record("hand-in", handed_in).await;
        let record = pb::RecordLicenceRequest {
            request_id: "licence".into(),
            quantity,
            ..licence_request(&batch_id)
        };
        let recorded = client.record_licence(env.request_as(OFFICER, record));
        self.call_and_record("licence", recorded).await;
    }

    /// Suspends the certificate while the car is reported stolen; does nothing if an earlier run completed this step.
    async fn suspend_and_reinstate(&self, case_id: &str) {
        let free = ("free".to_owned(), "()".to_owned());
        if self.responses.distinct_responses().contains(&free) {
            return;
        }
        self.begin_step("suspend");
        for prohibitions in [seizure_prohibition(), Vec::new()] {
            let held_back = !prohibitions.is_empty();
            self.env.set_prohibitions(prohibitions);
            let is_settled = |case: &pb::Case| case.suspended_because.is_empty() != held_back;
            self.env.wait_until(case_id, is_settled).await;
        }
        self.responses.record_response(&free.0, &());
    }

    /// Reserves the certificate, releases it, reserves it again and uses it.
    async fn use_certificate(&self, certificate_id: String) {
        let env = &self.env;
        let mut client = env.client.clone();
        let reserve = |step: &str| pb::ReserveCertificateRequest {
            accept_test: true,
            request_id: step.into(),
            certificate_id: certificate_id.clone(),
            movement: "310120260000000001".into(),
            ..Default::default()
        };
        let reserving = client.reserve_certificate(env.request_as(CUSTOMS, reserve("reserve")));
        let reservation_id = self
            .call_and_record("reserve", reserving)
            .await
            .reservation_id;
        let release = pb::ReleaseReservationRequest {
            request_id: "release".into(),
            certificate_id: certificate_id.clone(),
            reservation_id,
            reason: "the ship is late".into(),
        };
        let released = client.release_reservation(env.request_as(CUSTOMS, release));
        self.call_and_record("release", released).await;
        let reserving = client.reserve_certificate(env.request_as(CUSTOMS, reserve("again")));
        let reservation_id = self
            .call_and_record("again", reserving)
            .await
            .reservation_id;
        let consume = pb::ConsumeCertificateRequest {
            accept_test: true,
            request_id: "consume".into(),
            certificate_id,
            reservation_id,
            ..Default::default()
        };
        let used = client.consume_certificate(env.request_as(CUSTOMS, consume));
        self.call_and_record("consume", used).await;
    }

    /// Records the exit; the exporter is reminded until the car is deregistered.
    async fn exit_and_deregister(&self, case_id: String) {
        let env = &self.env;
        let mut client = env.client.clone();
        let exit = pb::RecordExitRequest {
            request_id: "exit".into(),
            case_id: case_id.clone(),
            date: Some(date(2026, 3, 2)),
            declaration_number: "310120260000000001".into(),
            ..Default::default()
        };
        let exited = client.record_exit(env.request_as(CUSTOMS, exit));
        self.call_and_record("exit", exited).await;
        self.begin_step("remind");
        // Reminders are due 30, 14 and 3 days before 2 May, and on the day after it.
        for (reminded, days) in [(1, 31), (2, 16), (3, 11)] {
            env.clock.advance(time::Duration::days(days));
            let due = "DEREGISTRATION_DUE";
            env.wait_for_event_count(&case_id, due, reminded).await;
        }
        env.clock.advance(time::Duration::days(4));
        env.wait_for_event(&case_id, "DEREGISTRATION_OVERDUE").await;
        let close = pb::BatchReportDeregistrationsRequest {
            request_id: "deregister".into(),
            ..deregistration_request(&case_id, date(2026, 3, 2))
        };
        let mut trade = env.trade.clone();
        let closed = trade.batch_report_deregistrations(env.request_as(EXPORTER, close));
        let closed = self.call_and_record("deregister", closed).await;
        assert_eq!(closed.results[0].problem, None);
    }
}

impl TestEnv {
    /// Waits until a condition holds for a case.
    async fn wait_until(&self, case_id: &str, holds: impl Fn(&pb::Case) -> bool) {
        let reached = async {
            while !holds(&self.get_case(case_id).await) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(std::time::Duration::from_mins(1), reached)
            .await
            .unwrap();
    }
}

/// Runs in the child process. The file `end` in its folder says where the process dies; without it, the test runs to its end.
#[tokio::test]
#[ignore = "the kill test runs this in processes of its own"]
async fn export_in_a_child_process_that_is_killed() {
    let here = std::env::current_dir().unwrap();
    let Ok(end) = std::fs::read_to_string(here.join("end")) else {
        let folder = TempFolder::new();
        let nowhere = ("nowhere".to_owned(), String::new());
        let run = ProcessRun::start_after_earlier_runs(0, &folder.0, nowhere).await;
        return Box::pin(run.run_export()).await;
    };
    let [earlier_runs, step, point] = end.split('\n').collect::<Vec<_>>()[..] else {
        panic!("{end}");
    };
    let kill_at = (step.to_owned(), point.to_owned());
    let run =
        ProcessRun::start_after_earlier_runs(earlier_runs.parse().unwrap(), &here, kill_at).await;
    if step.is_empty() {
        let soon = std::time::Duration::from_mins(1);
        let never = std::future::pending();
        let outlived: Result<(), _> = tokio::time::timeout(soon, never).await;
        outlived.unwrap();
    } else if let Some(step) = Step::from_method(step) {
        run.take_declaration_step(step).await;
    } else {
        Box::pin(run.run_export()).await;
    }
}

fn run_until_killed(folder: &Path, earlier_runs: usize, step: &str, point: &str) {
    std::fs::write(
        folder.join("end"),
        format!("{earlier_runs}\n{step}\n{point}"),
    )
    .unwrap();
    let ended = Command::new(std::env::current_exe().unwrap())
        .args([
            "kill::export_in_a_child_process_that_is_killed",
            "--exact",
            "--ignored",
        ])
        .current_dir(folder)
        .output()
        .unwrap();
    assert_eq!(
        std::os::unix::process::ExitStatusExt::signal(&ended.status),
        Some(6),
        "the process did not die at {point}: {}",
        String::from_utf8_lossy(&ended.stdout)
    );
}

async fn assert_export_survives_every_kill(url: Option<String>) {
    let named: BTreeSet<&str> = KILL_POINTS.iter().map(|(_, point)| *point).collect();
    assert_eq!(named, failpoints::STEPS.iter().copied().collect());

    let folder = TempFolder::new();
    if let Some(url) = url {
        std::fs::write(folder.0.join("url"), url).unwrap();
    }
    let sides = |(step, point)| ["before", "after"].map(|side| (step, format!("{point}.{side}")));
    let mut earlier_runs = 0;
    for (step, point) in KILL_POINTS.into_iter().flat_map(sides) {
        run_until_killed(&folder.0, earlier_runs, step, &point);
        earlier_runs += 1;
        let db = connect_database(&folder.0).await;
        assert_eq!(
            find_invariant_breaches(db.clone(), noon()).await.unwrap(),
            [],
            "{point}"
        );
        let findings = fsck(&folder.config(), db).await.unwrap();
        assert_eq!(findings.faults, [], "{point}");
        ResponseLog(folder.0.join("ledger")).assert_responses_agree(&point);
    }
    let nowhere = ("nowhere".to_owned(), String::new());
    let last = ProcessRun::start_after_earlier_runs(earlier_runs, &folder.0, nowhere).await;
    Box::pin(last.run_export()).await;
    last.responses.assert_responses_agree("the last run");
    assert_export_completes(&last.env).await;
    last.env.stop().await;
    let db = connect_database(&folder.0).await;
    let now = last.env.clock.now();
    assert_eq!(find_invariant_breaches(db, now).await.unwrap(), []);
}

/// Checks for one case per car, three certificates in the log, and that the one in force was used.
async fn assert_export_completes(env: &TestEnv) {
    let mut client = env.client.clone();
    let list = pb::ListCasesRequest::default();
    let listed = client.list_cases(env.request_as(EXPORTER, list)).await;
    let cases = listed.unwrap().into_inner().cases;
    let states: Vec<pb::CaseState> = cases.iter().map(pb::Case::state).collect();
    assert_eq!(
        states,
        [pb::CaseState::Invalidated, pb::CaseState::Deregistered]
    );

    let request = pb::GetCheckpointRequest {};
    let checkpoint = client.get_checkpoint(request).await.unwrap().into_inner();
    assert_eq!(checkpoint.size, 3, "a certificate too many or too few");

    let bundle = pb::GetLogTileRequest {
        path: "tile/entries/000.p/3".into(),
    };
    let bundle = client.get_log_tile(bundle).await.unwrap().into_inner();
    let (tree, findings) = audit([&bundle.content[..]], &[]);
    assert!(findings.is_empty(), "{findings:?}");
    assert_eq!(tree.size(), 3);

    let certificate = env.get_certificate(&cases[1].certificate_id).await;
    let verdict = env.verify(&certificate.qr_text).await.verdict();
    assert_eq!(verdict, pb::Verdict::Used);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn export_completes_after_a_kill_at_every_fail_point() {
    assert_export_survives_every_kill(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn export_completes_after_a_kill_at_every_fail_point_on_postgresql() {
    let url = tongguan_testkit::databases::postgres_url().await;
    assert_export_survives_every_kill(Some(url)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn declaration_is_whole_after_a_kill_in_each_step() {
    declaration::assert_each_step_is_whole_after_a_kill(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn declaration_is_whole_after_a_kill_in_each_step_on_postgresql() {
    let url = tongguan_testkit::databases::postgres_url().await;
    declaration::assert_each_step_is_whole_after_a_kill(Some(url)).await;
}
