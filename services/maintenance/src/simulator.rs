//! Simulates the national maintenance-record system: real HTTP on loopback, every wire profile, and fault modes ("moods").
//!
//! All answers are invented and say so (`x-simulated: true`, and `simulated` in every JSON). On one day, the same seed gives the
//! same answers. Each province answers under `/{province id}`. `POST /_simulator/moods` and `POST /_simulator/files` change
//! moods and files at run time. `GET /_simulator/calls` counts requests, and `GET /` describes all this.

mod fault_modes;
mod recalls;
mod records;
mod wire_formats;

use std::collections::BTreeMap;
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::State;
use axum::http::{HeaderMap, Method, Response, StatusCode, Uri};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;
use tongguan_rpc::Tasks;
use tongguan_vocabulary::Clock;

pub use self::fault_modes::FaultMode;
pub use self::records::{RepairVisit, VehicleFile};
use self::wire_formats::{SimulatedOperation, WireFormat};
use crate::recalls::Recall;
use crate::upstream::provinces;

/// Configuration of the simulator.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Listen address; port 0 takes a free port.
    pub listen: SocketAddr,
    /// Seed of all invented data.
    pub seed: u64,
    /// True if vehicles without a file get an invented history, which is empty for new cars; otherwise they have no record.
    pub invent: bool,
    /// Known vehicles.
    pub files: Vec<VehicleFile>,
    /// Fault modes by province id.
    pub moods: BTreeMap<String, FaultMode>,
    /// Fault modes by VIN; they take precedence over moods of provinces.
    pub vin_moods: BTreeMap<String, FaultMode>,
    /// Open recalls by VIN.
    pub recalls: BTreeMap<String, Vec<Recall>>,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            listen: SocketAddr::from(([127, 0, 0, 1], 0)),
            seed: 1,
            invent: false,
            files: Vec::new(),
            moods: BTreeMap::new(),
            vin_moods: BTreeMap::new(),
            recalls: BTreeMap::new(),
        }
    }
}

/// State of the running simulator.
struct SimulatorState {
    config: Config,
    /// Number of issued tokens, by province.
    tokens: BTreeMap<String, u64>,
    /// Number of requests for records, by province.
    calls: BTreeMap<String, u64>,
}

#[derive(Clone)]
struct SimulatorHandle {
    state: Arc<Mutex<SimulatorState>>,
    stopping: CancellationToken,
}

/// Starts the simulator, which runs until `tasks` stop. Returns its address.
pub async fn simulate(config: Config, tasks: &Tasks) -> io::Result<SocketAddr> {
    let listener = tokio::net::TcpListener::bind(config.listen).await?;
    let address = listener.local_addr()?;

    let simulator = SimulatorHandle {
        state: Arc::new(Mutex::new(SimulatorState {
            config,
            tokens: BTreeMap::new(),
            calls: BTreeMap::new(),
        })),
        stopping: tasks.stopping(),
    };
    let stopping = tasks.stopping();

    let app = Router::new().fallback(handle_request).with_state(simulator);
    tasks.spawn("simulated national records", async move {
        let served = axum::serve(listener, app)
            .with_graceful_shutdown(async move { stopping.cancelled().await });
        if let Err(error) = served.await {
            tracing::warn!(%error, "the simulator stopped");
        }
    });
    Ok(address)
}

/// Answers any HTTP request to the simulator. The first path segment selects a province, the recalls, or the control API. A
/// province answers according to its fault mode.
async fn handle_request(
    State(simulator): State<SimulatorHandle>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response<Body> {
    let (province, path) = uri
        .path()
        .trim_start_matches('/')
        .split_once('/')
        .unwrap_or_default();

    if uri.path() == "/" {
        return wire_formats::json_response(&describe_simulator());
    }
    if province == "_simulator" {
        return wire_formats::json_response(&handle_control_request(
            &simulator, &method, path, &body,
        ));
    }
    if province == "recalls" {
        let recalls = lock_state(&simulator).find_recalls(path);
        return wire_formats::json_response(&json!({"recalls": recalls, "simulated": true}));
    }

    let Some(operation) = SimulatedOperation::from_request(path, &headers, &body) else {
        return wire_formats::simulated_http_response(
            StatusCode::NOT_FOUND,
            "text/html",
            "<html><body>404 (simulated)</body></html>".into(),
        );
    };

    let fault_mode = lock_state(&simulator).fault_mode_for(province, &operation);
    let random = lock_state(&simulator).count_call_and_derive_random(province, &operation);

    if let Some(answer) = fault_modes::inject_fault_before_response(
        fault_mode,
        &operation,
        random,
        &simulator.stopping,
    )
    .await
    {
        return answer;
    }
    let answer = lock_state(&simulator).respond_to(province, &operation, fault_mode);
    fault_modes::truncate_response_if_configured(fault_mode, &operation, answer)
}

fn lock_state(simulator: &SimulatorHandle) -> std::sync::MutexGuard<'_, SimulatorState> {
    simulator
        .state
        .lock()
        .unwrap_or_else(PoisonError::into_inner)
}

#[derive(Deserialize)]
struct FaultModeChange {
    #[serde(default)]
    province: String,
    #[serde(default)]
    vin: String,
    mood: FaultMode,
}

/// Describes the simulator for people with a browser or curl.
fn describe_simulator() -> Value {
    let provinces: BTreeMap<&str, &str> = provinces::all()
        .iter()
        .map(|province| (province.id.as_str(), province.profile.as_str()))
        .collect();
    json!({
        "simulated": true,
        "provinces": provinces,
        "moods": fault_modes::NAMES,
        "recalls": "GET /recalls/{VIN}: open recalls, invented for one vehicle in eight",
        "control": {
            "GET /_simulator/calls": "questions for records so far, by province",
            "POST /_simulator/moods": {"province": "zhejiang", "mood": {"slow": 300}},
            "POST /_simulator/files": "a list of vehicles with their visits",
        },
    })
}

/// Handles a request under `/_simulator`.
fn handle_control_request(
    simulator: &SimulatorHandle,
    method: &Method,
    path: &str,
    body: &[u8],
) -> Value {
    let mut state = lock_state(simulator);
    let result = match (method, path) {
        (&Method::GET, "calls") => return json!(state.calls),
        (&Method::POST, "moods") => {
            serde_json::from_slice(body).and_then(|change| state.change_fault_mode(change))
        }
        (&Method::POST, "files") => {
            serde_json::from_slice(body).map(|files| state.add_or_replace_vehicle_files(files))
        }
        _ => {
            return json!({"error": "use GET /_simulator/calls, POST /_simulator/moods or POST /_simulator/files; GET / describes them", "simulated": true});
        }
    };

    match result {
        Ok(()) => json!({"ok": true, "simulated": true}),
        Err(error) => json!({"error": error.to_string(), "simulated": true}),
    }
}

impl SimulatorState {
    fn change_fault_mode(&mut self, change: FaultModeChange) -> Result<(), serde_json::Error> {
        if !change.vin.is_empty() {
            self.config.vin_moods.insert(change.vin, change.mood);
            return Ok(());
        }

        if provinces::find(&change.province).is_none() {
            let message = format!(
                "there is no province {:?}: GET / lists them",
                change.province
            );
            return Err(serde::de::Error::custom(message));
        }
        self.config.moods.insert(change.province, change.mood);
        Ok(())
    }

    /// Adds files; each replaces the file with the same VIN and province.
    fn add_or_replace_vehicle_files(&mut self, files: Vec<VehicleFile>) {
        for file in files {
            self.config
                .files
                .retain(|existing| existing.vin != file.vin || existing.province != file.province);
            self.config.files.push(file);
        }
    }

    fn find_recalls(&self, vin: &str) -> Vec<Recall> {
        match self.config.recalls.get(vin) {
            Some(recalls) => recalls.clone(),
            None if self.config.invent => recalls::generate_recalls(self.config.seed, vin),
            None => Vec::new(),
        }
    }

    /// Counts a request for records, and returns a random number that depends only on the seed, the province and its count.
    fn count_call_and_derive_random(
        &mut self,
        province: &str,
        operation: &SimulatedOperation,
    ) -> u64 {
        let calls = self.calls.entry(province.to_owned()).or_default();
        if operation.is_list_request() {
            *calls += 1;
        }
        records::seeded_hash(self.config.seed, &format!("{province}{calls}"))
    }

    /// The fault mode for a request: that of its VIN, or else that of its province.
    fn fault_mode_for(&self, province: &str, operation: &SimulatedOperation) -> FaultMode {
        operation
            .vin()
            .and_then(|vin| self.config.vin_moods.get(vin))
            .or_else(|| self.config.moods.get(province))
            .copied()
            .unwrap_or_default()
    }

    /// Builds the response to an operation: issues a token, stores an uploaded visit, or returns a vehicle's visits.
    fn respond_to(
        &mut self,
        province: &str,
        operation: &SimulatedOperation,
        fault_mode: FaultMode,
    ) -> Response<Body> {
        match operation {
            SimulatedOperation::Token => {
                let issued = self.tokens.entry(province.to_owned()).or_default();
                *issued += 1;
                wire_formats::token_response(&format!("simulated-{province}-{issued}"))
            }
            SimulatedOperation::Add { visit, vin } => {
                let visit = RepairVisit::clone(visit);
                match self.config.files.iter_mut().find(|file| file.vin == *vin) {
                    Some(file) => file.visits.push(visit),
                    None => self.config.files.push(VehicleFile {
                        vin: vin.clone(),
                        plate: visit.plate.clone(),
                        visits: vec![visit],
                        ..VehicleFile::default()
                    }),
                }
                wire_formats::json_response(
                    &json!({"code": "1", "status": "新增成功", "simulated": true}),
                )
            }
            SimulatedOperation::List {
                form: format,
                vin,
                plate,
                token,
                page,
            } => {
                if let Some(refused) = self.refusal_text_for_token(province, token, fault_mode) {
                    return wire_formats::refusal_response(refused);
                }
                let (visits, total) = self.find_visits_and_total(province, vin, plate, fault_mode);
                format.list_response(vin, &visits, total, *page)
            }
            SimulatedOperation::Detail { id, token } => {
                if let Some(refused) = self.refusal_text_for_token(province, token, FaultMode::Well)
                {
                    return wire_formats::refusal_response(refused);
                }

                let (vin, number) = id.split_once('-').unwrap_or_default();
                let (visits, _) = self.find_visits_and_total(province, vin, "", fault_mode);
                let number = number.parse::<usize>().ok();
                match number.and_then(|number| visits.get(number)) {
                    Some(visit) => WireFormat::Portal.detail_response(visit),
                    None => wire_formats::refusal_response("参数错误"),
                }
            }
        }
    }

    /// The text with which a token is refused; `None` if it is valid. The fault mode `ExpiredToken` also
    /// refuses the first token that was issued.
    fn refusal_text_for_token(
        &self,
        province: &str,
        token: &str,
        fault_mode: FaultMode,
    ) -> Option<&'static str> {
        // Tokens end with their serial number, counted from 1.
        let last_part = token.rsplit('-').next().unwrap_or_default();
        let serial: u64 = last_part.parse().unwrap_or(0);
        let issued_count = self.tokens.get(province).copied().unwrap_or(0);

        let was_issued = (1..=issued_count).contains(&serial);
        let is_expired = fault_mode == FaultMode::ExpiredToken && serial == 1;
        // "The token has expired, please get a new one."
        (!was_issued || is_expired).then_some("令牌过期，请重新获取令牌")
    }

    /// The visits to send for a vehicle, and the total to announce. The fault mode may add a wrong visit or leave one out.
    fn find_visits_and_total(
        &self,
        province: &str,
        vin: &str,
        plate: &str,
        fault_mode: FaultMode,
    ) -> (Vec<RepairVisit>, usize) {
        let file = self.config.files.iter().find(|file| {
            file.matches_vin(vin) && (file.province.is_empty() || file.province == province)
        });
        let mut visits = match file {
            Some(file) => file.visits_with_defaults(vin, plate),
            None if self.config.invent => {
                let today = Clock::system().today_in_china();
                records::generate_visits(self.config.seed, vin, plate, today)
            }
            None => Vec::new(),
        };

        if fault_mode == FaultMode::RandomVin && !visits.is_empty() {
            visits.insert(
                visits.len() / 2,
                records::generate_visit_of_other_car(self.config.seed, vin, &visits),
            );
        }

        let total = visits.len();
        if fault_mode == FaultMode::MissingRows {
            visits.pop();
        }
        (visits, total)
    }
}
