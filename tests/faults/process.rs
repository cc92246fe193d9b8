//! Runs the binary in its own process, as a user does: start, stop and kill.

use std::fs::File;
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::LazyLock;
use std::time::Duration;

use tongguan_vocabulary::Ids;

/// A process that serves; dropping this value kills it, even if the test fails.
pub(crate) struct Process {
    child: Child,
    /// Address of the public port.
    pub(crate) address: SocketAddr,
    /// Address of the operators' port.
    pub(crate) admin: SocketAddr,
}

impl Process {
    /// Serves the named roles, or all, with `settings` as environment. Returns `None` if the process ends before it serves, for
    /// example without its database; the folder's log contains the reason.
    pub(crate) fn start(
        folder: &Path,
        roles: &[&str],
        settings: &[(String, String)],
    ) -> Option<Self> {
        Self::start_command(tongguan_command(folder), folder, roles, settings)
    }

    /// Like [`Self::start`], with a prepared command.
    pub(crate) fn start_command(
        mut command: Command,
        folder: &Path,
        roles: &[&str],
        settings: &[(String, String)],
    ) -> Option<Self> {
        let log = File::options()
            .create(true)
            .append(true)
            .open(folder.join("log"))
            .unwrap();
        let mut child = command
            .arg("serve")
            .args(roles)
            .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
            .env("TONGGUAN_ADMIN__LISTEN", "127.0.0.1:0")
            .env("TONGGUAN_TELEMETRY__LOG", "warn")
            .envs(settings.iter().map(|(key, value)| (key, value)))
            .stdout(Stdio::piped())
            .stderr(log)
            .spawn()
            .unwrap();

        let out = BufReader::new(child.stdout.take().unwrap());
        let line = out
            .lines()
            .map(Result::unwrap)
            .find(|line| line.trim_start().starts_with("gRPC"));
        let Some(line) = line else {
            child.wait().unwrap();
            return None;
        };
        Some(Self::from_line_of_ports(child, &line))
    }

    /// Takes over a running process that has printed this line, which begins with `gRPC`.
    pub(crate) fn from_line_of_ports(child: Child, line: &str) -> Self {
        let mut ports = line.split([' ', ')']).filter_map(|word| word.parse().ok());
        Self {
            child,
            address: ports.next().unwrap(),
            admin: ports.next().unwrap(),
        }
    }

    /// Sends a signal, such as `STOP`.
    pub(crate) fn signal(&self, name: &str) {
        send_signal(name, &[self.child.id()]);
    }

    /// The sum of all series of a metric whose labels contain each of `labels`, as Prometheus would read them now.
    pub(crate) async fn read_metric(&self, name: &str, labels: &[&str]) -> u64 {
        let response = http_client()
            .get(format!("http://{}/metrics", self.admin))
            .send()
            .await;
        let page = response.unwrap().text().await.unwrap();

        page.lines()
            .filter(|line| {
                line.starts_with(&format!("{name}{{"))
                    && labels.iter().all(|label| line.contains(label))
            })
            .map(|line| line.rsplit(' ').next().unwrap().parse::<u64>().unwrap())
            .sum()
    }

    /// SIGKILL: no drain, no flush.
    pub(crate) fn kill(mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Sends SIGTERM, as orchestrators do, and waits for the exit.
    pub(crate) fn stop(self) -> ExitStatus {
        self.signal("TERM");
        self.wait_for_exit()
    }

    pub(crate) fn wait_for_exit(mut self) -> ExitStatus {
        self.child.wait().unwrap()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _gone_already = self.child.kill();
        let exit_code = self.child.wait().ok().and_then(|status| status.code());

        // In tests, a server ends with this code at its first panic.
        let panicked = exit_code == Some(101) && !std::thread::panicking();
        assert!(!panicked, "the server panicked; see the log in its folder");
    }
}

/// Returns a command that runs the binary in the test's folder.
pub(crate) fn tongguan_command(folder: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_tongguan"));
    command.current_dir(folder);
    command
}

/// Runs a command that must succeed, and returns its output.
pub(crate) fn run_command(folder: &Path, arguments: &[&str]) -> String {
    let output = tongguan_command(folder).args(arguments).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

pub(crate) fn http_client() -> reqwest::Client {
    static CLIENT: LazyLock<reqwest::Client> = LazyLock::new(|| {
        // Each test has its own runtime, so no connection may be shared.
        reqwest::Client::builder()
            .no_proxy()
            .pool_max_idle_per_host(0)
            .build()
            .unwrap()
    });
    CLIENT.clone()
}

/// Converts variables to the form that [`Process::start`] takes.
pub(crate) fn variables(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
    pairs
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect()
}

/// Mints a token of an integrator for the installation in this folder.
pub(crate) fn integrator_token(folder: &Path) -> String {
    let output = tongguan_command(folder)
        .args(["token", "--role", "integrator", "--tenant", "demo"])
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

/// Waits until the condition is true, and fails the test after two minutes.
pub(crate) async fn wait_until(mut condition: impl AsyncFnMut() -> bool) {
    let mut ticks = tokio::time::interval(Duration::from_millis(100));
    let waiting = async {
        while !condition().await {
            ticks.tick().await;
        }
    };
    tokio::time::timeout(Duration::from_mins(2), waiting)
        .await
        .expect("the condition became true");
}

/// Sends a signal to processes; processes that have already ended are ignored.
pub(crate) fn send_signal(name: &str, processes: &[u32]) {
    let processes: Vec<String> = processes.iter().map(ToString::to_string).collect();
    let kill = format!("kill -{name} {} 2>/dev/null", processes.join(" "));
    Command::new("sh").args(["-c", &kill]).status().unwrap();
}

pub(crate) fn fresh_folder() -> PathBuf {
    let folder = std::env::temp_dir().join(format!("tongguan-test-{}", Ids::random().next()));
    std::fs::create_dir_all(&folder).unwrap();
    folder
}
