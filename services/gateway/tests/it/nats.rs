//! Events published to a real NATS server: none is lost or repeated, even if either side loses its data.

use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use async_nats::jetstream;
use futures::StreamExt as _;
use serde_json::Value;
use tongguan_gateway::{Config, migrations};
use tongguan_rpc::Tasks;
use tongguan_storage::{Database, execute, lease};
use tongguan_vocabulary::Ids;

use crate::events::{FakeStreams, wait_for_events};
use crate::fakes::{TestEnv, VIN, test_env_with};

/// A message in the stream.
#[derive(Debug, PartialEq)]
struct StreamMessage {
    sequence: u64,
    subject: String,
    id: String,
    body: Value,
}

/// A NATS server for one test, with JetStream, on a free port.
struct NatsServer {
    child: Child,
    folder: PathBuf,
    port: u16,
}

impl NatsServer {
    fn start() -> Self {
        let free = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let port = free.local_addr().unwrap().port();
        drop(free);
        let folder = std::env::temp_dir().join(format!("tongguan-nats-{}", Ids::random().next()));
        Self {
            child: spawn_server(&folder, port),
            folder,
            port,
        }
    }

    fn stop(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
        std::fs::remove_dir_all(&self.folder).unwrap();
    }

    /// Restarts the server without its data.
    fn restart_empty(&mut self) {
        self.stop();
        self.child = spawn_server(&self.folder, self.port);
    }

    /// Restarts the server, and changes its files while it is down.
    fn restart_after(&mut self, change_files: impl FnOnce(&Path)) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
        change_files(&self.folder);
        self.child = spawn_server(&self.folder, self.port);
    }

    /// Replaces the stream by an empty one.
    async fn recreate_stream(&self, config: jetstream::stream::Config) {
        let options = async_nats::ConnectOptions::new().retry_on_initial_connect();
        let context = jetstream::new(options.connect(self.address()).await.unwrap());

        let _may_be_missing = context.delete_stream("TONGGUAN").await;
        context.get_or_create_stream(config).await.unwrap();
    }

    /// Shortens the time in which the server drops a repeated message, and restarts it, so that it remembers no id.
    async fn forget_message_ids(&mut self) {
        let client = async_nats::connect(self.address()).await.unwrap();
        let config = jetstream::stream::Config {
            duplicate_window: Duration::from_millis(100),
            ..stream_config("tongguan.>", false)
        };
        jetstream::new(client).update_stream(config).await.unwrap();
        self.restart_after(|_| {});
    }

    fn address(&self) -> String {
        format!("nats://127.0.0.1:{}", self.port)
    }

    /// Waits until the stream holds `count` messages, and returns them.
    async fn wait_for_messages(&self, count: u64) -> Vec<StreamMessage> {
        let mut ticks = tokio::time::interval(Duration::from_millis(20));
        for _ in 0..3_000 {
            ticks.tick().await;
            if let Some(messages) = self.read_messages(count).await {
                return messages;
            }
        }
        panic!("the stream never got {count} messages");
    }

    async fn read_messages(&self, count: u64) -> Option<Vec<StreamMessage>> {
        let client = async_nats::connect(self.address()).await.ok()?;
        let stream = jetstream::new(client).get_stream("TONGGUAN").await.ok()?;
        let state = &stream.cached_info().state;
        if state.messages < count {
            return None;
        }

        let mut messages = Vec::new();
        for number in state.first_sequence..=state.last_sequence {
            let message = stream.get_raw_message(number).await.ok()?;
            let id = message.headers.get("Nats-Msg-Id")?.to_string();
            let body = serde_json::from_slice(&message.payload).unwrap();
            messages.push(StreamMessage {
                sequence: number,
                subject: message.subject.to_string(),
                id,
                body,
            });
        }
        Some(messages)
    }
}

impl Drop for NatsServer {
    fn drop(&mut self) {
        // The server still runs only if the test failed.
        let _gone = self.child.kill();
    }
}

fn spawn_server(folder: &PathBuf, port: u16) -> Child {
    #[expect(
        clippy::disallowed_methods,
        reason = "tests/run passes the path of the server program in this variable"
    )]
    let program = std::env::var("TONGGUAN_TEST_NATS").unwrap();
    Command::new(program)
        .args(["-js", "-a", "127.0.0.1", "-p", &port.to_string(), "-sd"])
        .arg(folder)
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap()
}

fn copy_folder(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &to.join(entry.file_name()));
        } else {
            std::fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }
}

fn stream_config(subjects: &str, deny_delete: bool) -> jetstream::stream::Config {
    jetstream::stream::Config {
        name: "TONGGUAN".to_owned(),
        subjects: vec![subjects.to_owned()],
        deny_delete,
        ..Default::default()
    }
}

fn list_ids(messages: &[StreamMessage]) -> Vec<&str> {
    messages.iter().map(|message| message.id.as_str()).collect()
}

async fn publishing_env(
    server: &NatsServer,
    streams: &FakeStreams,
    database: Database,
    tasks: &Tasks,
) -> TestEnv {
    let mut config = Config::default();
    config.nats.servers = vec![server.address()];
    config.nats.tenants = vec!["acme".to_owned()];
    test_env_with(streams.peers_with_events(9), database, tasks, config).await
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn publisher_that_lost_its_cursor_publishes_no_duplicates() {
    let mut server = NatsServer::start();
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    streams.push_vehicle_event("REGISTERED");
    let tasks = Tasks::new();
    let env = publishing_env(&server, &streams, database.clone(), &tasks).await;

    let events = wait_for_events(&env, 2).await;
    let first = server.wait_for_messages(2).await;
    for (
        event,
        StreamMessage {
            subject, id, body, ..
        },
    ) in events.iter().zip(&first)
    {
        assert_eq!(
            (subject, id),
            (&format!("tongguan.acme.{}", event.kind), &event.id)
        );
        assert_eq!(body["data"]["sha256"], event.sha256.as_str());
        assert!(!body.to_string().contains(VIN), "a VIN is masked: {body}");
    }

    tasks.stop().await;
    execute!(&database, |pool| sqlx::query("delete from broker_cursors")
        .execute(pool))
    .unwrap();
    server.forget_message_ids().await;
    streams.push_case_event("SUBMITTED");
    let tasks = Tasks::new();
    let _again = publishing_env(&server, &streams, database, &tasks).await;

    let messages = server.wait_for_messages(3).await;
    assert_eq!(messages.len(), 3);
    assert_eq!(messages[..2], first);
    assert_eq!(messages[2].subject, "tongguan.acme.case.submitted");

    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn events_that_the_limits_of_the_stream_removed_are_not_published_again() {
    let mut server = NatsServer::start();
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED_READY"] {
        streams.push_case_event(kind);
    }
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, database.clone(), &tasks).await;
    server.wait_for_messages(3).await;
    tasks.stop().await;

    let client = async_nats::connect(server.address()).await.unwrap();
    let stream = jetstream::new(client).get_stream("TONGGUAN").await.unwrap();
    stream.purge().keep(2).await.unwrap();
    execute!(&database, |pool| sqlx::query("delete from broker_cursors")
        .execute(pool))
    .unwrap();
    streams.push_vehicle_event("REGISTERED");
    let tasks = Tasks::new();
    let _again = publishing_env(&server, &streams, database, &tasks).await;

    let messages = server.wait_for_messages(3).await;
    assert_eq!(
        (messages[2].sequence, &*messages[2].subject),
        (4, "tongguan.acme.vehicle.registered")
    );
    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn full_work_queue_gets_each_event_once_although_its_first_is_never_acknowledged() {
    let mut server = NatsServer::start();
    let queue = jetstream::stream::Config {
        retention: jetstream::stream::RetentionPolicy::WorkQueue,
        discard: jetstream::stream::DiscardPolicy::New,
        max_messages: 2,
        ..stream_config("tongguan.>", false)
    };
    server.recreate_stream(queue).await;
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED_READY"] {
        streams.push_case_event(kind);
    }
    let tasks = Tasks::new();
    let client = async_nats::connect(server.address()).await.unwrap();
    let mut refusal = client
        .subscribe("tongguan.acme.case.decided_ready")
        .await
        .unwrap();
    client.flush().await.unwrap();

    let _env = publishing_env(&server, &streams, database, &tasks).await;
    refusal.next().await.unwrap();
    let stream = jetstream::new(client).get_stream("TONGGUAN").await.unwrap();
    let consumer = jetstream::consumer::pull::Config {
        durable_name: Some("worker".to_owned()),
        ..Default::default()
    };
    let consumer = stream.create_consumer(consumer).await.unwrap();
    let mut deliveries = consumer.messages().await.unwrap();
    let mut subjects = Vec::new();
    for is_acknowledged in [false, true, true] {
        let message = deliveries.next().await.unwrap().unwrap();
        subjects.push(message.subject.replace("tongguan.acme.case.", ""));
        if is_acknowledged {
            message.ack().await.unwrap();
        }
    }

    assert_eq!(subjects, ["opened", "submitted", "decided_ready"]);
    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn recreated_nats_stream_receives_every_event_again() {
    let mut server = NatsServer::start();
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED_READY"] {
        streams.push_case_event(kind);
    }
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, database, &tasks).await;
    let before = server.wait_for_messages(3).await;

    server.restart_empty();
    assert_eq!(
        server.wait_for_messages(3).await,
        before,
        "the same events in the same order"
    );

    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server and a PostgreSQL cluster: tests/run all starts them"]
async fn new_events_are_published_after_a_database_restore_although_their_sequence_numbers_repeat()
{
    let mut server = NatsServer::start();
    let lost = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED_READY"] {
        lost.push_case_event(kind);
    }
    let database = tongguan_testkit::databases::postgres(&migrations()).await;
    let tasks = Tasks::new();
    let env = publishing_env(&server, &lost, database.clone(), &tasks).await;
    let before = server.wait_for_messages(3).await;
    tasks.stop().await;
    let next = lease::claim(
        &database,
        "event-broker",
        "the next",
        env.clock.now(),
        time::Duration::SECOND,
    )
    .await;
    assert!(next.unwrap().is_some(), "the next need not wait");

    // An empty database is the oldest possible copy, from before the first event.
    let restored = tongguan_testkit::databases::postgres(&migrations()).await;
    let streams = FakeStreams::default();
    streams.push_vehicle_event("REGISTERED");
    streams.push_vehicle_event("TRANSFERRED");
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, restored, &tasks).await;

    let messages = server.wait_for_messages(5).await;
    assert_eq!(messages[..3], before);
    let subjects: Vec<&str> = messages[3..]
        .iter()
        .map(|message| message.subject.as_str())
        .collect();
    assert_eq!(
        subjects,
        [
            "tongguan.acme.vehicle.registered",
            "tongguan.acme.vehicle.transferred"
        ]
    );

    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn stream_that_is_recreated_between_two_events_gets_each_once_and_in_order() {
    let subjects =
        recreate_stream_before_the_third_event(stream_config("tongguan.>", false), 3).await;

    assert_eq!(subjects, ["opened", "submitted", "decided_ready"]);
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn recreated_stream_that_denies_deletion_gets_every_event_after_the_early_one() {
    let subjects =
        recreate_stream_before_the_third_event(stream_config("tongguan.>", true), 4).await;

    assert_eq!(
        subjects,
        ["decided_ready", "opened", "submitted", "decided_ready"]
    );
}

/// Returns the last word of each subject in the new stream, once it has `count` messages.
async fn recreate_stream_before_the_third_event(
    config: jetstream::stream::Config,
    count: u64,
) -> Vec<String> {
    let mut server = NatsServer::start();
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    for kind in ["OPENED", "SUBMITTED", "DECIDED_READY"] {
        streams.push_case_event(kind);
    }
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, database.clone(), &tasks).await;
    let before = server.wait_for_messages(3).await;

    // An idle publisher checks the stream each second, and then waits for this transaction to
    // renew its lease. It goes on with the third event, without another check.
    let client = async_nats::connect(server.address()).await.unwrap();
    let mut checks = client
        .subscribe("$JS.API.STREAM.INFO.TONGGUAN")
        .await
        .unwrap();
    checks.next().await.unwrap();
    let mut tx = tongguan_storage::begin(&database).await.unwrap();
    let _checked_or_already_waiting =
        tokio::time::timeout(Duration::from_millis(1_500), checks.next()).await;
    server.recreate_stream(config).await;
    execute!(&mut tx, |connection| sqlx::query(
        "update broker_cursors set last_sequence = 2, stream_sequence = 2"
    )
    .execute(&mut **connection))
    .unwrap();
    tongguan_storage::commit(tx).await.unwrap();

    let after = server.wait_for_messages(count).await;
    for (message, original) in after.iter().rev().zip(before.iter().rev()) {
        assert_eq!(message.body, original.body);
    }

    tasks.stop().await;
    server.stop();
    after
        .iter()
        .map(|message| message.subject.replace("tongguan.acme.case.", ""))
        .collect()
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn broker_that_is_restored_while_no_event_occurs_gets_the_events_that_it_lost() {
    let mut server = NatsServer::start();
    let backup = server.folder.with_extension("backup");
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, database.clone(), &tasks).await;
    server.wait_for_messages(1).await;
    tasks.stop().await;
    server.restart_after(|folder| copy_folder(folder, &backup));

    streams.push_case_event("SUBMITTED");
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, database, &tasks).await;
    let before = server.wait_for_messages(2).await;
    server.restart_after(|folder| {
        std::fs::remove_dir_all(folder).unwrap();
        std::fs::rename(&backup, folder).unwrap();
    });

    assert_eq!(
        list_ids(&server.wait_for_messages(2).await),
        list_ids(&before)
    );

    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn events_carry_no_expectation_that_a_sourcing_stream_would_check_again() {
    let mut server = NatsServer::start();
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    let streams = FakeStreams::default();
    streams.push_case_event("OPENED");
    let tasks = Tasks::new();
    let _env = publishing_env(&server, &streams, database, &tasks).await;
    server.wait_for_messages(1).await;

    let client = async_nats::connect(server.address()).await.unwrap();
    let stream = jetstream::new(client).get_stream("TONGGUAN").await.unwrap();
    let headers = stream.get_raw_message(1).await.unwrap().headers;

    let mut names: Vec<String> = headers.iter().map(|(name, _)| name.to_string()).collect();
    names.sort();
    assert_eq!(names, ["Nats-Msg-Id", "Tongguan-Sequence"]);
    tasks.stop().await;
    server.stop();
}

#[tokio::test]
#[ignore = "needs a NATS server: TONGGUAN_TEST_NATS names its program; tests/run all has one"]
async fn check_of_the_broker_names_deny_delete_and_a_stream_that_does_not_take_the_prefix() {
    let mut server = NatsServer::start();
    let mut config = Config::default().nats;
    config.servers = vec![server.address()];
    server
        .recreate_stream(stream_config("cars.*.>", true))
        .await;

    let mut check = async |prefix: &str| {
        prefix.clone_into(&mut config.prefix);
        tongguan_gateway::check_broker_connection(&config, &server.address()).await
    };

    assert!(check("cars").await.unwrap().denies_delete);
    let error = check("tongguan").await.unwrap_err().to_string();
    assert!(
        error.contains("cars.*.>") && error.contains("add tongguan.>"),
        "{error}"
    );
    server.stop();
}
