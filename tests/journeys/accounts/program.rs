//! The first minutes with the program itself: its printed link, its pages, a restart, and its command line.

use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Stdio};

use reqwest::redirect::Policy;
use reqwest::{Response, Url};

use super::{BODY_CODE, COMPANY_CODE, COMPANY_NAME, NEW_PASSWORD, PASSWORD};
use crate::dossiers::TempFolder;
use crate::test_server::{run_to_end, tongguan_command};

/// The running program. Dropping it kills it.
struct Program {
    child: Child,
    /// All that it printed at its start.
    welcome: String,
    link: Url,
}

impl Program {
    /// Starts the program without arguments, in a Chinese terminal.
    fn start(folder: &Path, settings: &[(&str, &str)]) -> Self {
        let mut child = tongguan_command(folder)
            .env("LC_ALL", "zh_CN.UTF-8")
            .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
            .env("TONGGUAN_ADMIN__LISTEN", "127.0.0.1:0")
            .env("TONGGUAN_TELEMETRY__LOG", "error")
            .envs(settings.iter().copied())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();

        let lines: Vec<String> = BufReader::new(child.stdout.as_mut().unwrap())
            .lines()
            .map(Result::unwrap)
            .take_while(|line| !line.contains("Ctrl-C"))
            .collect();
        let link = lines
            .iter()
            .find_map(|line| line.trim().strip_prefix("console "));

        Self {
            child,
            link: link.unwrap().parse().unwrap(),
            welcome: lines.join("\n"),
        }
    }

    async fn open(&self, cookie: &str, path: &str) -> Response {
        let request = browser().get(self.link.join(path).unwrap());
        request.header("cookie", cookie).send().await.unwrap()
    }

    async fn submit(&self, cookie: &str, path: &str, fields: &[(&str, &str)]) -> Response {
        let mut encoder = self.link.clone();
        encoder.query_pairs_mut().clear().extend_pairs(fields);

        browser()
            .post(self.link.join(path).unwrap())
            .header("cookie", cookie)
            .header("accept-language", "zh")
            .body(encoder.query().unwrap().to_owned())
            .send()
            .await
            .unwrap()
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        let _gone_already = self.child.kill();
        let _status = self.child.wait();
    }
}

fn browser() -> reqwest::Client {
    let builder = reqwest::Client::builder().redirect(Policy::none());
    builder.build().unwrap()
}

/// The cookie that a redirect sets, as a browser sends it back.
#[track_caller]
fn cookie_of(response: &Response) -> String {
    assert_eq!(response.status(), 303);
    let header = response.headers()["set-cookie"].to_str().unwrap();
    header.split(';').next().unwrap().to_owned()
}

/// The path of the first invitation link in a page or an output.
fn invitation_path(text: &str) -> String {
    let (_, rest) = text.split_once("/console/invitations/").unwrap();
    let secret: String = rest.chars().take_while(char::is_ascii_hexdigit).collect();
    format!("/console/invitations/{secret}")
}

fn set_up_form(company_code: &str) -> [(&str, &str); 4] {
    [
        ("company_name", COMPANY_NAME),
        ("company_code", company_code),
        ("login", "张伟"),
        ("password", PASSWORD),
    ]
}

#[tokio::test]
async fn printed_set_up_link_creates_an_account_whose_session_survives_a_restart() {
    let folder = TempFolder::fresh();
    let program = Program::start(&folder.0, &[]);
    assert_eq!(
        program.welcome.matches("http://").count(),
        1,
        "{}",
        program.welcome
    );
    assert!(
        program.welcome.contains("设置您的公司和账号"),
        "{}",
        program.welcome
    );
    assert_eq!(
        cookie_of(&program.open("", program.link.as_str()).await),
        "tongguan_language=zh"
    );

    // A mistake keeps the link and what was typed, except the password.
    let set_up = program.link.path();
    let refused = program.submit("", set_up, &set_up_form("123")).await;
    assert_eq!(refused.status(), 400);
    let page = refused.text().await.unwrap();
    assert!(
        page.contains(COMPANY_NAME) && page.contains("aria-invalid"),
        "{page}"
    );
    assert!(!page.contains(PASSWORD.trim()), "{page}");

    let done = program.submit("", set_up, &set_up_form(COMPANY_CODE)).await;
    let cookie = cookie_of(&done);
    assert_eq!(done.headers()["location"], "/console");
    assert_eq!(program.open("", set_up).await.status(), 404);

    drop(program);
    let program = Program::start(&folder.0, &[]);
    assert_eq!(program.link.path(), "/console");
    let company = program.open(&cookie, "/console/company").await;
    assert!(company.text().await.unwrap().contains(COMPANY_NAME));

    // An invited inspection body starts at once.
    let invited = program
        .submit(&cookie, "/console/people", &[("action", "invite-body")])
        .await;
    let invitation = invitation_path(&invited.text().await.unwrap());
    let inspector_form = [
        ("body_name", "通达检测"),
        ("body_code", BODY_CODE),
        ("scheme", "SCHEME_CMA"),
        ("accreditation_number", "CMA-1"),
        ("valid_from", "2024-01-01"),
        ("valid_until", "2099-01-01"),
        ("standard", "WM/T 8-2022"),
        ("login", "inspector"),
        ("password", PASSWORD),
    ];
    let inspector = cookie_of(&program.submit("", &invitation, &inspector_form).await);
    assert_eq!(
        program.open(&inspector, "/console/yard").await.status(),
        200
    );
    assert_eq!(
        program.open(&inspector, "/console/people").await.status(),
        403
    );

    // A copy of the cookie is useless after the sign-out.
    program.submit(&cookie, "/console/sign-out", &[]).await;
    assert_eq!(program.open(&cookie, "/console/people").await.status(), 303);

    // The only administrator has forgotten the password.
    let (code, output) =
        run_to_end(tongguan_command(&folder.0).args(["account", "reset-password"]));
    assert_eq!(code, 0, "{output}");
    cookie_of(
        &program
            .submit("", &invitation_path(&output), &[("password", NEW_PASSWORD)])
            .await,
    );

    for (password, status) in [(PASSWORD, 403), (NEW_PASSWORD, 303)] {
        let form = [("login", "张伟"), ("password", password)];
        assert_eq!(
            program.submit("", "/console/sign-in", &form).await.status(),
            status
        );
    }

    drop(program);
    folder.remove();
}

#[test]
fn server_with_a_public_url_prints_no_set_up_link_but_the_set_up_command_does() {
    let folder = TempFolder::fresh();
    let public_url = [("TONGGUAN_CONSOLE__PUBLIC_URL", "https://console.example")];

    let program = Program::start(&folder.0, &public_url);
    let (code, output) = run_to_end(
        tongguan_command(&folder.0)
            .envs(public_url)
            .args(["account", "set-up"]),
    );

    assert_eq!(program.link.as_str(), "https://console.example/console");
    assert!(
        program.welcome.contains("account set-up"),
        "{}",
        program.welcome
    );
    assert_eq!(code, 0, "{output}");
    assert!(
        output.contains("https://console.example/console/set-up/"),
        "{output}"
    );

    drop(program);
    folder.remove();
}

#[tokio::test]
async fn set_up_form_says_why_a_password_is_too_weak() {
    let folder = TempFolder::fresh();
    let program = Program::start(&folder.0, &[]);

    let set_up = program.link.path();
    for (password, advice) in [
        ("1234567890", "内容过短，请至少填写 15"),
        ("123456789012345", "容易被猜到"),
    ] {
        let mut form = set_up_form(COMPANY_CODE);
        form[2].1 = password;
        form[3].1 = password;

        let refused = program.submit("", set_up, &form).await;

        assert_eq!(refused.status(), 400);
        let page = refused.text().await.unwrap();
        assert!(page.contains(advice), "{page}");
    }
    cookie_of(&program.submit("", set_up, &set_up_form(COMPANY_CODE)).await);

    drop(program);
    folder.remove();
}

#[tokio::test]
async fn start_names_the_port_of_the_simulator() {
    let folder = TempFolder::fresh();

    let program = Program::start(&folder.0, &[]);

    let mut lines = program.welcome.lines();
    let records = lines
        .find_map(|line| line.trim().strip_prefix("records "))
        .unwrap();
    let (address, description) = records.split_once(' ').unwrap();
    assert!(description.contains("模拟"), "{description}");
    tokio::net::TcpStream::connect(address).await.unwrap();
    drop(program);
    folder.remove();
}
