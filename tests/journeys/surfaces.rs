//! Compares `check`, `import`, `clear`, the API and the console on the same files.

mod certificates;
mod listings;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use reqwest::header::{CONTENT_TYPE, COOKIE, LOCATION, SET_COOKIE};
use reqwest::redirect::Policy;
use rust_xlsxwriter::Workbook;
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;
use tongguan_vocabulary::{Clock, Ids};

use crate::test_server::{TestServer, run_to_end, tongguan_command};

const VIN: &str = "LSVTGD014N0000001";
const OTHER_VIN: &str = "LSVTGD992N0000099";

/// The required columns of the template, each with a cell.
const TEMPLATE_CAR: [(&str, &str); 7] = [
    ("*车架号 VIN", VIN),
    ("*品牌 Brand", "大众牌"),
    ("*型号 Model", "SVW7147DRD"),
    ("*车辆类型 Vehicle type", "小型轿车 small sedan"),
    ("*使用性质 Use", "非营运 private"),
    ("*动力类型 Powertrain", "燃油 combustion"),
    ("*初次登记日期 First registered", "2022-06-15"),
];
/// Lines of the template's second sheet.
const TEMPLATE_SHARED: [(&str, &str); 5] = [
    ("出口商代码 Exporter code", "91654004MA8TGD002K"),
    ("出口商 Exporter", "新疆霍城丝途汽车进出口有限公司"),
    ("出口商类型 Exporter kind", "贸易企业 trading company"),
    ("备案有效期 Filing valid until", "2099-11-15"),
    ("目的国 Destination", "格鲁吉亚"),
];
const STOLEN: (&str, &str) = ("机动车状态 Police status", "被盗抢 stolen");

/// Answer and outlook of one car, by market. `CN` is the answer for leaving China.
type Answers = BTreeMap<String, (String, String)>;

/// A running suite and a folder with one car list.
struct SuiteWithList {
    server: TestServer,
    client: reqwest::Client,
    token: String,
    folder: PathBuf,
    file: &'static str,
    /// Reader options, each as its name and value.
    options: Vec<(&'static str, &'static str)>,
}

impl SuiteWithList {
    async fn start(file: &'static str, content: &[u8]) -> Self {
        let folder =
            std::env::temp_dir().join(format!("tongguan-surfaces-{}", Ids::random().next()));
        std::fs::create_dir(&folder).unwrap();
        std::fs::write(folder.join(file), content).unwrap();

        let settings = Settings::in_folder(&folder.join("suite"));
        let server = Box::pin(TestServer::start(settings, &[])).await.unwrap();
        // The commands judge on the real day, so the suite must too.
        server
            .clock
            .advance(Clock::system().now() - server.clock.now());

        Self {
            token: server.token(Role::Exporter),
            client: reqwest::Client::builder()
                .redirect(Policy::none())
                .build()
                .unwrap(),
            server,
            folder,
            file,
            options: Vec::new(),
        }
    }

    async fn stop(self) {
        self.server.stop().await;
        std::fs::remove_dir_all(self.folder).unwrap();
    }

    fn command(&self, name: &str, arguments: &[&str]) -> std::process::Command {
        let mut command = tongguan_command(&self.folder);
        command
            .args([name, self.file])
            .args(arguments)
            .env("LC_ALL", "C");
        for (name, value) in &self.options {
            command.arg(format!("--{name}")).arg(value);
        }
        command
    }

    fn run_json(&self, name: &str, arguments: &[&str]) -> (i32, Value) {
        let output = self
            .command(name, arguments)
            .arg("--json")
            .output()
            .unwrap();
        let json = serde_json::from_slice(&output.stdout);
        assert!(json.is_ok(), "{}", String::from_utf8_lossy(&output.stderr));
        (output.status.code().unwrap(), json.unwrap())
    }

    fn import(&self) -> (i32, String) {
        let arguments = ["--server", &self.server.address, "--token", &self.token];
        run_to_end(&mut self.command("import", &arguments))
    }

    /// The state of each car after `clear`, with its destination.
    fn clear(&self) -> Vec<(String, String)> {
        let (_, json) = self.run_json("clear", &["--folder", "cleared", "--no-papers"]);
        let results = json["results"].as_array().unwrap().iter();
        results
            .map(|result| (text(&result["destination"]), text(&result["state"])))
            .collect()
    }

    async fn get(&self, path: &str) -> String {
        let request = self
            .client
            .get(format!("{}{path}", self.server.address))
            .bearer_auth(&self.token)
            .header("accept", "application/x-ndjson");
        let response = request.send().await.unwrap().error_for_status().unwrap();
        response.text().await.unwrap()
    }

    /// Waits by asking for the workbook: the gateway holds that request while the job runs.
    async fn wait_for_job(&self, job: &str) {
        let url = format!(
            "{}/v1/readinessJobs/{job}/results.xlsx",
            self.server.address
        );
        let finished = async {
            loop {
                let request = self.client.get(&url).bearer_auth(&self.token);
                let response = request.send().await.unwrap();
                if response.status() != reqwest::StatusCode::CONFLICT {
                    response.error_for_status().unwrap();
                    break;
                }
            }
        };
        tokio::time::timeout(Duration::from_mins(2), finished)
            .await
            .unwrap();
    }

    async fn job_answers(&self, job: &str) -> Vec<Answers> {
        self.wait_for_job(job).await;

        let rows = self
            .get(&format!("/v1/readinessJobs/{job}/results?short=true"))
            .await;
        rows.lines()
            .map(|row| {
                answers_of(&serde_json::from_str::<Value>(row).unwrap()["readiness"]["answer"])
            })
            .collect()
    }

    /// Sends the file to the API and returns the job.
    async fn upload_to_api(&self, market: &str) -> String {
        let mut url: reqwest::Url = format!("{}/v1/lists:check", self.server.address)
            .parse()
            .unwrap();
        url.query_pairs_mut()
            .append_pair("markets", market)
            .extend_pairs(&self.options);

        let file = std::fs::read(self.folder.join(self.file)).unwrap();
        let response = self.client.post(url).bearer_auth(&self.token).body(file);
        let job = response.send().await.unwrap().text().await.unwrap();
        job_id_after(&job, "readinessJobs/")
    }

    /// Signs in to the console and uploads the file. Returns the job and the page of its answers.
    async fn upload_to_console(&self, market: &str) -> (String, String) {
        let console = format!("{}/console", self.server.address);
        let signed_in = self
            .client
            .post(format!("{console}/sign-in"))
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
            .body(format!("token={}", self.token))
            .send()
            .await
            .unwrap();
        let cookie = signed_in.headers()[SET_COOKIE]
            .to_str()
            .unwrap()
            .split(';')
            .next()
            .unwrap();

        let mut form = Vec::new();
        for (name, value) in self.options.iter().chain(&[("market", market)]) {
            form.extend(
                format!(
                    "--part\r\ncontent-disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n"
                )
                .bytes(),
            );
        }
        form.extend(
            b"--part\r\ncontent-disposition: form-data; name=\"list\"; filename=\"cars\"\r\n\r\n",
        );
        form.extend(std::fs::read(self.folder.join(self.file)).unwrap());
        form.extend(b"\r\n--part--\r\n");

        let uploaded = self
            .client
            .post(format!("{console}/lists"))
            .header(COOKIE, cookie)
            .header(CONTENT_TYPE, "multipart/form-data; boundary=part")
            .body(form)
            .send()
            .await
            .unwrap();
        let job = match uploaded.headers().get(LOCATION) {
            Some(location) => job_id_after(location.to_str().unwrap(), "/console/lists/"),
            None => job_id_after(&uploaded.text().await.unwrap(), "href=\"/console/lists/"),
        };

        self.wait_for_job(&job).await;
        let page = self
            .client
            .get(format!("{console}/lists/{job}"))
            .header(COOKIE, cookie);
        (job, page.send().await.unwrap().text().await.unwrap())
    }

    /// Asserts that `check`, the API and the console answer every car alike, and returns what they show.
    async fn assert_interfaces_agree(&self, market: &str) -> SurfaceResults {
        let (exit_code, cars) = self.run_json("check", &["--to", market]);
        let answers: Vec<Answers> = cars
            .as_array()
            .unwrap()
            .iter()
            .map(|car| answers_of(&car["answer"]))
            .collect();

        let api_job = self.upload_to_api(market).await;
        assert_eq!(self.job_answers(&api_job).await, answers, "API and check");
        let (console_job, page) = self.upload_to_console(market).await;
        assert_eq!(
            self.job_answers(&console_job).await,
            answers,
            "console and check"
        );

        SurfaceResults {
            exit_code,
            cars,
            answers,
            page,
        }
    }
}

struct SurfaceResults {
    /// Exit code and JSON of `check`.
    exit_code: i32,
    cars: Value,
    answers: Vec<Answers>,
    /// The console's page of answers.
    page: String,
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// The UUID that follows a prefix.
fn job_id_after(response: &str, prefix: &str) -> String {
    let start = response.find(prefix);
    assert!(start.is_some(), "no job in {response}");
    response[start.unwrap() + prefix.len()..][..36].to_owned()
}

fn answers_of(answer: &Value) -> Answers {
    let markets = answer["markets"].as_array().unwrap().iter();
    let mut answers: Answers = markets
        .map(|market| {
            (
                text(&market["market"]),
                (text(&market["answer"]), text(&market["outlook"])),
            )
        })
        .collect();

    // The short rows of a job leave out a yes for leaving China.
    let leaving = answer["leavingChina"]["answer"]
        .as_str()
        .unwrap_or("ANSWER_YES");
    answers.insert("CN".to_owned(), (leaving.to_owned(), String::new()));
    answers
}

/// A workbook in the layout of the template, with one more column or one more line on its second sheet.
fn filled_template(column: Option<(&str, &str)>, shared: Option<(&str, &str)>) -> Vec<u8> {
    let mut workbook = Workbook::new();

    let cars = workbook.add_worksheet().set_name("车辆 Cars").unwrap();
    for (index, (heading, cell)) in (0..).zip(TEMPLATE_CAR.into_iter().chain(column)) {
        cars.write_column(0, index, [heading, cell]).unwrap();
    }

    let all_cars = workbook
        .add_worksheet()
        .set_name("全部车辆 For all cars")
        .unwrap();
    for (index, (heading, cell)) in (0..).zip(TEMPLATE_SHARED.into_iter().chain(shared)) {
        all_cars.write_row(index, 0, [heading, cell]).unwrap();
    }
    workbook.save_to_buffer().unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stolen_car_is_refused_in_every_interface() {
    for workbook in [
        filled_template(Some(STOLEN), None),
        filled_template(None, Some(STOLEN)),
    ] {
        let surfaces = SuiteWithList::start("cars.xlsx", &workbook).await;

        let compared = surfaces.assert_interfaces_agree("GE").await;
        let cleared = surfaces.clear();
        let (import_code, import_output) = surfaces.import();

        assert_eq!(compared.exit_code, 1);
        assert_eq!(compared.answers[0]["CN"].0, "ANSWER_NO");
        assert!(
            compared.page.contains("<tr class=\"barred\">"),
            "{}",
            compared.page
        );
        assert_eq!(cleared, [("GE".to_owned(), "REFUSED".to_owned())]);
        assert_eq!(import_code, 0, "{import_output}");
        let vehicle: Value =
            serde_json::from_str(&surfaces.get(&format!("/v1/vehicles/{VIN}")).await).unwrap();
        assert_eq!(vehicle["statusLetters"], json!(["C"]));
        surfaces.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn marketplace_export_with_read_options_gets_the_same_answers_in_every_interface() {
    let list = "货号,名称,级别,上牌时间,表显里程,颜色\n\
        A-1,甲牌 乙车 2021款 1.5L 自动舒适版 国VI,紧凑型车,2021年06月,3.2,说不清\n\
        A-2,甲牌 丙车EV 2022款 纯电 420km,中型SUV,2022年03月,1.1,白色\n";
    let mut surfaces = SuiteWithList::start("site.csv", list.as_bytes()).await;
    surfaces.options = vec![
        ("key", "货号"),
        ("unit", "表显里程=万公里"),
        ("default", "steering=left"),
    ];

    let compared = surfaces.assert_interfaces_agree("GE").await;
    let (text_code, output) = run_to_end(&mut surfaces.command("check", &["--to", "GE"]));

    assert_eq!((compared.exit_code, text_code), (0, 0), "{output}");
    let first = &compared.cars[0];
    assert_eq!(first["key"], "A-1");
    assert_eq!(first["facts"]["vehicle.odometer_km"], 32_000);
    assert_eq!(first["answers"][1]["answer"], first["answer"]["markets"][0]);
    for shown in [&compared.page, &output] {
        assert!(shown.contains("A-2") && shown.contains("说不清"), "{shown}");
    }
    assert!(surfaces.folder.join("site-answers.xlsx").exists());
    // Without VINs, no car can be registered or cleared.
    assert_eq!(surfaces.import().0, 2);
    assert_eq!(run_to_end(&mut surfaces.command("clear", &[])).0, 2);
    surfaces.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn json_feed_is_accepted_as_a_list_in_every_interface() {
    let car = |vin: &str| {
        json!({
            "vin": vin, "brand": "大众牌", "model": "SVW7147DRD", "vehicleType": "K33", "useNature": "A",
            "fuel": "Бензин", "registrationDate": "2022-06-15", "destination": "GE",
            "exporterCode": "91654004MA8TGD002K", "exporterName": "丝途", "exporterKind": "贸易企业",
            "filingValidUntil": "2099-11-15",
        })
    };
    let feed = json!({ "total": 2, "cars": [car(VIN), car(OTHER_VIN)] });
    let surfaces = SuiteWithList::start("feed.json", feed.to_string().as_bytes()).await;

    let compared = surfaces.assert_interfaces_agree("GE").await;
    let (import_code, import_output) = surfaces.import();

    assert_eq!(compared.answers.len(), 2);
    assert_eq!(surfaces.clear().len(), 2);
    assert!(
        import_code == 0 && import_output.contains("2 stored"),
        "{import_output}"
    );
    surfaces.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cars_in_a_list_are_evaluated_for_their_own_destinations_and_can_be_imported() {
    let list = format!(
        "车架号,品牌,车辆型号,燃料种类,上牌日期,目的国\n\
        {VIN},大众,SVW7147DRD,汽油,2022-06-15,格鲁吉亚\n\
        {OTHER_VIN},大众,SVW7147DRD,汽油,2022-06-15,智利\n"
    );
    let mut surfaces = SuiteWithList::start("own.csv", list.as_bytes()).await;

    let (refused_code, refusal) = surfaces.import();
    surfaces.options = vec![
        ("default", "车辆类型=小型轿车"),
        ("default", "使用性质=非营运"),
    ];
    let compared = surfaces.assert_interfaces_agree("GE").await;
    let (_, without_markets) = surfaces.run_json("check", &[]);
    let (import_code, import_output) = surfaces.import();

    assert_eq!(refused_code, 1);
    assert!(
        refusal.contains("缺少") && refusal.contains("--default 车辆类型=小型轿车"),
        "{refusal}"
    );
    assert_eq!(compared.answers[1]["CL"].0, "ANSWER_NO");
    assert_eq!(compared.exit_code, 1);
    assert!(compared.page.contains("<b>Chile</b>"), "{}", compared.page);
    let markets: Vec<String> = answers_of(&without_markets[1]["answer"])
        .into_keys()
        .collect();
    assert_eq!(markets, ["CL", "CN"]);
    assert!(
        import_code == 0 && import_output.contains("2 stored"),
        "{import_output}"
    );
    surfaces.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn imported_car_keeps_the_damage_of_its_list() {
    let list = |remark: &str| {
        format!(
            "车架号,品牌,型号,车辆类型,使用性质,燃料种类,初次登记日期,备注\n\
            {VIN},大众,SVW7147DRD,小型轿车,非营运,汽油,2024-06-15,泡水车\n\
            {OTHER_VIN},大众,SVW7147DRD,小型轿车,非营运,汽油,2024-06-15,{remark}\n"
        )
    };
    let surfaces = SuiteWithList::start("damaged.csv", list("一手车").as_bytes()).await;
    let (code, output) = surfaces.import();
    assert_eq!(code, 0, "{output}");

    // The second car's damage comes with a later list.
    std::fs::write(surfaces.folder.join(surfaces.file), list("火烧车")).unwrap();
    let arguments = [
        "--server",
        &surfaces.server.address,
        "--token",
        &surfaces.token,
        "--update",
    ];
    let (code, output) = run_to_end(&mut surfaces.command("import", &arguments));
    assert_eq!(code, 0, "{output}");

    let (_, cars) = surfaces.run_json("check", &["--to", "SA"]);
    for (index, vin) in [VIN, OTHER_VIN].into_iter().enumerate() {
        let question = json!({ "listing": { "vin": vin }, "markets": ["SA"], "language": "en" });
        let request = surfaces
            .client
            .post(format!("{}/v1/readiness:check", surfaces.server.address));
        let response = request
            .bearer_auth(&surfaces.token)
            .json(&question)
            .send()
            .await
            .unwrap();
        let by_vin: Value = response.json().await.unwrap();

        let by_list = answers_of(&cars[index]["answer"]);
        assert_eq!(by_list["SA"].0, "ANSWER_NO");
        assert_eq!(answers_of(&by_vin["answer"]), by_list, "{by_vin}");
    }
    surfaces.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_car_has_the_same_facts_in_all_four_forms() {
    let model = "卡罗拉 2022款 1.8L 双擎 国VI";
    let csv = format!(
        "Model,Category,First registered,Mileage,Price (CNY)\n{model},M1,2022-09,3.1万公里,88000\n"
    );
    let row = json!([{ "Model": model, "Category": "M1", "First registered": "2022-09", "Mileage": "3.1万公里", "Price (CNY)": 88_000 }]);
    let dotted = json!({
        "vehicle.model": model, "vehicle.category": "M1", "vehicle.first_registered": "2022-09",
        "vehicle.odometer_km": "3.1万公里", "trip.price": 88_000, "trip.currency": "CNY",
    });
    let mut suite = SuiteWithList::start("cars.csv", csv.as_bytes()).await;

    let (_, of_csv) = suite.run_json("check", &["--to", "KZ"]);
    suite.file = "cars.json";
    let [of_row, of_dotted] = [&row, &dotted].map(|file| {
        std::fs::write(suite.folder.join(suite.file), file.to_string()).unwrap();
        suite.run_json("check", &["--to", "KZ"]).1
    });
    let ask_api = async |facts: &Value| {
        let request = json!({ "listing": { "facts": facts }, "markets": ["KZ"], "allRules": true });
        let response = suite
            .client
            .post(format!("{}/v1/readiness:check", suite.server.address))
            .bearer_auth(&suite.token)
            .header(CONTENT_TYPE, "application/json")
            .body(request.to_string())
            .send()
            .await
            .unwrap();
        let readiness: Value =
            serde_json::from_str(&response.error_for_status().unwrap().text().await.unwrap())
                .unwrap();
        ["china", "markets", "answer"].map(|part| readiness[part].clone())
    };

    // The last two forms show their facts only as the values that each rule read.
    let facts = &of_csv[0]["facts"];
    assert_eq!(facts["vehicle.engine_cc"], 1_800);
    assert_eq!(of_row[0]["facts"], *facts);
    for (name, part) in of_csv[0]["answers"][1].as_object().unwrap() {
        assert_eq!(of_dotted[1][name], *part, "{name}");
    }
    assert_eq!(ask_api(&dotted).await, ask_api(facts).await);
    suite.stop().await;
}
