//! An inspection sent with `curl` alone: forty values as typed, twelve photographs, and a connection lost during an upload.

use std::path::Path;
use std::process::{Command, Stdio};

use image::codecs::jpeg::JpegEncoder;
use image::{Rgb, RgbImage};
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role as Actor;

use crate::dossiers::TempFolder;
use crate::test_server::TestServer;

const VIN: &str = "LSVAU2A37N2100005";
const PHOTOGRAPHS: u32 = 12;
/// The number of the photograph whose upload is interrupted.
const INTERRUPTED: u32 = 6;

/// Runs `curl` against one server, with a token.
struct Curl {
    address: String,
    token: String,
}

impl Curl {
    fn command(&self, path: &str) -> Command {
        let mut curl = Command::new("curl");
        curl.args(["-sS", "--noproxy", "*", "--max-time", "60"]);
        curl.args(["-H", &format!("authorization: Bearer {}", self.token)]);
        curl.arg(format!("{}{path}", self.address));
        curl
    }

    fn run(&self, path: &str, arguments: &[&str]) -> String {
        let output = self.command(path).args(arguments).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    }

    fn json(&self, path: &str, arguments: &[&str]) -> Value {
        let text = self.run(path, arguments);
        let value = serde_json::from_str(&text);
        assert!(value.is_ok(), "{path}: {text}");
        value.unwrap()
    }

    fn post(&self, path: &str, body: &Value) -> Value {
        let body = body.to_string();
        let kind = "content-type: application/json";
        self.json(path, &["-H", kind, "--data-binary", &body])
    }

    /// Returns the number of bytes of a file that have arrived.
    fn upload_offset(&self, sha256: &str) -> u64 {
        let head = self.run(&format!("/v1/evidence/{sha256}"), &["-I"]);
        let mut lines = head.lines();
        let offset = lines.find_map(|line| line.strip_prefix("upload-offset: "));
        offset.unwrap_or_default().trim().parse().unwrap()
    }

    /// Uploads a file slowly, kills `curl` when a part has arrived, and resumes the upload.
    fn upload_in_two_parts(&self, file: &str, sha256: &str) -> Value {
        let path = format!("/v1/evidence/{sha256}");
        let mut slow = self.command(&path);
        // The file takes about eight seconds at this rate, so `curl` is killed in time even on a busy machine.
        slow.args(["-T", file, "--limit-rate", "50k"]);
        let mut interrupted = slow.stdout(Stdio::null()).spawn().unwrap();
        while self.upload_offset(sha256) == 0 {
            assert!(
                interrupted.try_wait().unwrap().is_none(),
                "curl ended by itself"
            );
        }
        interrupted.kill().unwrap();
        interrupted.wait().unwrap();

        // Bytes in transit may still arrive after the first question, so ask for the offset again.
        for _ in 0..20 {
            let offset = self.upload_offset(sha256);
            assert!(offset > 0);
            let stored = self.json(&path, &["-T", file, "-C", &offset.to_string()]);
            if stored["sha256"] == sha256 {
                return stored;
            }
        }
        panic!("the upload did not go on");
    }
}

/// Writes a photograph; each number gives another pattern.
fn write_photograph(number: u32, file: &Path) {
    // An upload needs about 400 kB to be interrupted. The others are small, because a debug build codes pictures slowly.
    let (width, height) = if number == INTERRUPTED {
        (800, 600)
    } else {
        (240, 180)
    };

    let picture = RgbImage::from_fn(width, height, |x, y| {
        let wave = (x / (7 + number) + y / (11 + number)) % 2 * 90;
        let grain = (x.wrapping_mul(2_654_435_761) ^ y.wrapping_mul(40_503) ^ number) >> 7 & 63;
        Rgb([(wave + grain) as u8, (wave + 40) as u8, (grain * 3) as u8])
    });
    let file = std::fs::File::create(file).unwrap();
    let encoder = JpegEncoder::new_with_quality(file, 95);
    picture.write_with_encoder(encoder).unwrap();
}

fn sha256(file: &str) -> String {
    let output = Command::new("sha256sum").arg(file).output().unwrap();
    String::from_utf8(output.stdout).unwrap()[..64].to_owned()
}

/// Forty values as an inspector types them.
fn measurements() -> Vec<Value> {
    let mut entries = Vec::new();
    let mut add = |item: &str, position: &str, typed: &str, unit: &str| {
        entries.push(json!({ "item": item, "position": position, "typed": typed, "unit": unit }));
    };

    for axle in ["axle1", "axle2"] {
        add("brake.force_left", axle, "2,5 kN", "daN");
        add("brake.force_right", axle, "2 450 N", "daN");
        add("brake.difference", axle, "12,5", "daN");
        add("axle.load", axle, "0,7 t", "kg");
        add("brake.axle_ratio", axle, "72,2", "%");
        add("brake.imbalance", axle, "5,0", "%");
    }

    for side in ["left", "right"] {
        add("headlamp.high_beam", side, "21,5 kcd", "cd");
        add("headlamp.low_beam_left", side, "12", "mm");
        add("headlamp.low_beam_right", side, "1,5 cm", "mm");
        for axle in ["axle1", "axle2"] {
            add("tyre.tread", &format!("{axle}.{side}"), "5,5", "mm");
        }
    }
    add("tyre.tread", "axle2.left.inner", "5,4", "mm");

    for (item, typed, unit) in [
        ("brake.total_ratio", "72,2", "%"),
        ("brake.parking_ratio", "28,6", "%"),
        ("brake.mfdd", "7,4", "m/s2"),
        ("steering.side_slip", "\u{2212}1,5", "m/km"),
        ("steering.free_play", "8", "deg"),
        ("glass.transmittance", "78,0", "%"),
        ("emission.idle_co", "0,16", "%"),
        ("emission.idle_hc", "9", "ppm"),
        ("emission.high_idle_co", "0,12", "%"),
        ("emission.high_idle_hc", "8", "ppm"),
        ("emission.lambda", "1,01", "1"),
        ("emission.asm5025_co", "0,2", "%"),
        ("emission.asm5025_no", "120", "ppm"),
        ("emission.asm2540_co", "0,2", "%"),
        ("emission.short_transient_co", "1,2", "g/km"),
        ("emission.short_transient_hc", "0,2", "g/km"),
        ("emission.short_transient_nox", "0,3", "g/km"),
    ] {
        add(item, "", typed, unit);
    }
    entries
}

fn findings() -> Vec<Value> {
    let items = [
        "identity.vin",
        "identity.engine_number",
        "identity.appearance",
        "identity.assembly",
        "history.structure",
        "history.flood",
        "history.fire",
        "safety.lights",
        "safety.steering",
        "safety.brakes",
        "safety.tyres",
        "safety.seat_belts",
        "safety.leaks",
        "emission.visual",
        "emission.obd",
    ];
    let finding = |item: &str| json!({ "item": item, "result": "RESULT_CONFORMING" });
    items.map(finding).into()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs curl: tests/run all installs it"]
async fn inspection_with_photographs_can_be_submitted_with_curl_alone() {
    let folder = TempFolder::fresh();
    let test_server = TestServer::start(Settings::in_folder(&folder.0.join("data")), &[]);
    let test_server = Box::pin(test_server).await.unwrap();
    let curl = Curl {
        address: test_server.address.clone(),
        token: test_server.token(Actor::Operator),
    };

    let path = folder.0.clone();
    let inspection = tokio::task::spawn_blocking(move || submit_inspection(&curl, &path));
    inspection.await.unwrap();
    test_server.stop().await;
    folder.remove();
}

fn submit_inspection(curl: &Curl, folder: &Path) {
    let day = |year: u32| json!({ "year": year, "month": 1, "day": 1 });
    let vehicle = json!({
        "vin": VIN, "brand": "大众", "model": "朗逸 SVW71510", "category": "VEHICLE_CATEGORY_M1", "vehicleType": "K33",
        "useNature": "A", "colour": "A", "powertrain": "POWERTRAIN_ICE", "fuel": "FUEL_PETROL", "steering": "STEERING_LEFT",
        "engineNumber": "TG012207877", "emissionStage": "china.6b", "firstRegistered": day(2022),
    });
    let registered = curl.post("/v1/vehicles", &json!({ "vehicle": vehicle }));
    assert_eq!(registered["details"]["vin"], VIN, "{registered}");

    let body = json!({ "body": {
        "name": "宁波通达机动车检测有限公司", "organisation": "91330200MA2B17QJ0L",
        "accreditations": [{
            "scheme": "SCHEME_CMA", "number": "CMA-330017", "validFrom": day(2024), "validUntil": day(2030),
            "scopes": [{ "standard": "WM/T 8-2022", "categories": ["VEHICLE_CATEGORY_M1"] }],
        }],
    }});
    let body = curl.post("/v1/inspectionBodies", &body);

    let shots = [
        "front_left",
        "rear_right",
        "vin_plate",
        "vin_stamp",
        "odometer",
        "engine_bay",
        "interior",
        "report",
    ];
    let mut shots = shots.into_iter().chain(std::iter::repeat("detail"));
    let mut evidence = Vec::new();
    for number in 0..PHOTOGRAPHS {
        let path = folder.join(format!("{number}.jpg"));
        write_photograph(number, &path);
        let file = path.to_str().unwrap();
        let hash = sha256(file);
        let stored = if number == INTERRUPTED {
            curl.upload_in_two_parts(file, &hash)
        } else {
            curl.json(&format!("/v1/evidence/{hash}"), &["-T", file])
        };
        assert_eq!(stored["sha256"], hash, "{stored}");
        evidence.push(json!({ "sha256": hash, "shot": shots.next() }));
    }

    let report = json!({
        "body": body["id"], "reportNumber": "NB-2026-00017", "standard": "WM/T 8\u{2014}2022",
        "date": { "year": 2026, "month": 3, "day": 2 }, "inspector": "TD-001",
        "vehicle": {
            "vin": VIN, "category": "VEHICLE_CATEGORY_M1", "engineNumber": "TG012207877", "colour": "A",
            "powertrain": "POWERTRAIN_ICE", "fuel": "FUEL_PETROL", "curbMassKg": 1300, "grossMassKg": 1760, "axles": 2,
            "headlamps": 2, "maxSpeedKmh": 180, "odometer": { "value": 48200, "unit": "UNIT_KM" },
        },
        "measurements": measurements(), "findings": findings(), "evidence": evidence,
    });
    let inspection = curl.post("/v1/inspections", &json!({ "report": report }));

    let verdict = inspection["verdict"].as_str().unwrap_or_default();
    assert!(verdict.starts_with("VERDICT_PASSED"), "{inspection}");
    let count = |values: &Value| values.as_array().map_or(0, Vec::len);
    assert_eq!(count(&inspection["report"]["measurements"]), 40);
    let evidence = inspection["report"]["evidence"].as_array().unwrap();
    let stored = evidence
        .iter()
        .filter(|photograph| photograph["stored"] == true);
    assert_eq!(stored.count() as u32, PHOTOGRAPHS);
    let notices = inspection["notices"].to_string();
    assert!(
        notices.contains("was read as 2.5 kN, which is 250 daN"),
        "{notices}"
    );

    // The photograph that was uploaded in two parts must be complete.
    let broken = folder.join(format!("{INTERRUPTED}.jpg"));
    let back = folder.join("back.jpg");
    let path = format!("/v1/evidence/{}", sha256(broken.to_str().unwrap()));
    curl.run(&path, &["-o", back.to_str().unwrap()]);
    assert_eq!(std::fs::read(back).unwrap(), std::fs::read(broken).unwrap());
}
