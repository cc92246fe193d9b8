//! The inspection service in process with a fake registry, a client, an inspection body, and sample reports.

use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};

use tongguan_access::{Access, Grant, Role};
use tongguan_api::common::v1 as common;
use tongguan_api::google::r#type::Date;
use tongguan_api::inspection::v1 as pb;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_inspection::{Config, Peers, serve};
use tongguan_rpc::{Channel, Tasks};
use tongguan_storage::Database;
use tongguan_testkit::faults::{self, Faults};
use tongguan_testkit::noon;
use tongguan_vocabulary::{Clock, ClockAndIds};
use tonic::{Code, Request, Status};
use tonic_types::StatusExt;

use crate::registry::FakeRegistry;

pub(crate) const VIN: &str = "LSVWY4180KN246094";
pub(crate) const OTHER_VIN: &str = "LBEHDAEB58Y038860";
pub(crate) const STATION_CREDIT_CODE: &str = "91310000MA1K000001";

/// The inspection service with its database, the registry that it asks, and its clock.
pub(crate) struct TestEnv {
    pub(crate) client: InspectionIntakeClient<Channel>,
    pub(crate) clock: Clock,
    pub(crate) db: Database,
    pub(crate) fake_registry: FakeRegistry,
    pub(crate) registry_faults: Faults,
    pub(crate) folder: PathBuf,
    access: Access,
}

impl Drop for TestEnv {
    fn drop(&mut self) {
        // The folder exists only if the test uploaded files.
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

impl TestEnv {
    pub(crate) async fn start(db: Database) -> Self {
        Self::start_with(db, Config::default()).await
    }

    pub(crate) async fn start_with(db: Database, config: Config) -> Self {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let folder = std::env::temp_dir().join(format!(
            "tongguan-inspection-{}-{number}",
            std::process::id()
        ));
        let config = Config {
            evidence_folder: folder.clone(),
            ..config
        };

        let world = ClockAndIds::fixed(noon());
        let clock = world.clock.clone();
        let key = tongguan_access::generate_key().unwrap();
        let access = Access::embedded(&key, clock.clone()).unwrap();

        let table = FakeRegistry::default();
        table.add_vehicle(registered_vehicle(VIN, 80_000));
        table.add_vehicle(registered_vehicle(OTHER_VIN, 0));
        let (channel, registry) = faults::channel(table.channel());
        let peers = Peers { registry: channel };

        let channel = serve(config, db.clone(), peers, &access, world, &Tasks::new())
            .await
            .unwrap();
        Self {
            client: InspectionIntakeClient::new(channel),
            clock,
            db,
            fake_registry: table,
            registry_faults: registry,
            folder,
            access,
        }
    }

    pub(crate) fn request<M>(&self, message: M) -> Request<M> {
        self.request_in("acme", message)
    }

    pub(crate) fn request_in<M>(&self, tenant: &str, message: M) -> Request<M> {
        let grant = Grant::new(tenant.parse().unwrap(), "tester");
        let scopes = [
            "inspection.read",
            "inspection.write",
            "inspection.supervise",
        ];
        self.authorise(scopes.into_iter().fold(grant, Grant::scope), message)
    }

    /// A request of an inspection body with its own organisation.
    pub(crate) fn request_of_body<M>(&self, organisation: &str, message: M) -> Request<M> {
        let grant = Grant::new("acme".parse().unwrap(), "station");
        self.authorise(
            grant.role(Role::InspectionBody).organisation(organisation),
            message,
        )
    }

    /// A request of an exporter from whom the registry hides a rival's vehicle.
    pub(crate) fn request_of_exporter<M>(&self, rivals_vin: &str, message: M) -> Request<M> {
        let grant = Grant::new("acme".parse().unwrap(), "clerk")
            .role(Role::Exporter)
            .organisation("91310000MA1FL0AB1X");
        let request = self.authorise(grant, message);
        self.fake_registry.hide_from(&request, rivals_vin);
        request
    }

    /// A request of an officer of an authority.
    pub(crate) fn request_of_officer<M>(&self, tenant: &str, message: M) -> Request<M> {
        let grant = Grant::new(tenant.parse().unwrap(), "officer");
        self.authorise(grant.role(Role::LicenceOfficer), message)
    }

    pub(crate) fn authorise<M>(&self, grant: Grant, message: M) -> Request<M> {
        let mut request = Request::new(message);
        // Pictures and batches can take longer than the default timeout in a debug build.
        request.set_timeout(std::time::Duration::from_mins(1));
        let bearer = format!("Bearer {}", self.access.mint_token(&grant));
        request
            .metadata_mut()
            .insert("authorization", bearer.parse().unwrap());
        request
    }

    /// Registers the test station, accredited for everything in 2025 and 2026.
    pub(crate) async fn register_station(&self) -> pb::InspectionBody {
        let request = pb::RegisterBodyRequest {
            request_id: "station".into(),
            body: Some(sample_station()),
            tenant: String::new(),
        };
        self.client
            .clone()
            .register_body(self.request(request))
            .await
            .unwrap()
            .into_inner()
    }

    pub(crate) async fn submit(
        &self,
        report: pb::InspectionReport,
    ) -> Result<pb::Inspection, Status> {
        let request = pb::SubmitInspectionRequest {
            request_id: String::new(),
            report: Some(report),
            validate_only: false,
            ..Default::default()
        };
        Ok(self
            .client
            .clone()
            .submit_inspection(self.request(request))
            .await?
            .into_inner())
    }

    pub(crate) async fn get_inspection(&self, id: &str) -> pb::Inspection {
        let request = pb::GetInspectionRequest { id: id.into() };
        self.client
            .clone()
            .get_inspection(self.request(request))
            .await
            .unwrap()
            .into_inner()
    }

    pub(crate) async fn count_inspections(&self) -> usize {
        let request = pb::ListInspectionsRequest::default();
        self.client
            .clone()
            .list_inspections(self.request(request))
            .await
            .unwrap()
            .into_inner()
            .inspections
            .len()
    }

    pub(crate) async fn list_anomalies(&self) -> Vec<pb::Anomaly> {
        let request = pb::ListAnomaliesRequest::default();
        self.client
            .clone()
            .list_anomalies(self.request(request))
            .await
            .unwrap()
            .into_inner()
            .anomalies
    }

    /// Kinds of the events in the outbox, oldest first.
    pub(crate) async fn event_kinds(&self) -> Vec<String> {
        let tenant = "acme".parse().unwrap();
        let events = tongguan_storage::outbox::read_after(&self.db, &tenant, "inspections", 0, 100)
            .await
            .unwrap();
        events.into_iter().map(|event| event.kind).collect()
    }
}

pub(crate) fn date(year: i32, month: i32, day: i32) -> Date {
    Date { year, month, day }
}

pub(crate) fn sample_station() -> pb::InspectionBody {
    use common::VehicleCategory::{M1, M3, N1, N3, O4};
    let scope = |standard: &str, categories: &[common::VehicleCategory]| pb::AccreditationScope {
        standard: standard.into(),
        categories: categories
            .iter()
            .map(|category| i32::from(*category))
            .collect(),
    };

    pb::InspectionBody {
        name: "Test station".into(),
        organisation: STATION_CREDIT_CODE.into(),
        accreditations: vec![pb::Accreditation {
            scheme: pb::accreditation::Scheme::Cma.into(),
            number: "CMA-310".into(),
            valid_from: Some(date(2025, 1, 1)),
            valid_until: Some(date(2026, 12, 31)),
            scopes: vec![
                scope("WM/T 8-2022", &[M1]),
                scope("WM/T 9-2022", &[M3, N1, N3, O4]),
            ],
        }],
        ..Default::default()
    }
}

/// Returns the registry's record of a car, with one odometer reading if `km` is not 0.
pub(crate) fn registered_vehicle(vin: &str, km: u32) -> registry::Vehicle {
    let reading = registry::OdometerReading {
        odometer: Some(odometer(km)),
        date: Some(date(2025, 6, 1)),
        ..Default::default()
    };

    registry::Vehicle {
        details: Some(registry::VehicleDetails {
            vin: vin.into(),
            category: common::VehicleCategory::M1.into(),
            powertrain: common::Powertrain::Ice.into(),
            engine_number: "EA211-88".into(),
            colour: "A".into(),
            curb_mass_kg: Some(1_400),
            ..Default::default()
        }),
        odometer_readings: if km > 0 { vec![reading] } else { vec![] },
        ..Default::default()
    }
}

pub(crate) fn odometer(km: u32) -> common::Odometer {
    common::Odometer {
        value: Some(km),
        unit: common::odometer::Unit::Km.into(),
    }
}

pub(crate) fn measurement(item: &str, position: &str, value: f64, unit: &str) -> pb::Measurement {
    pb::Measurement {
        item: item.into(),
        position: position.into(),
        value: Some(value),
        unit: unit.into(),
        typed: String::new(),
    }
}

/// Returns a complete report of a good car; values differ slightly by VIN and number, as on a real test bench.
pub(crate) fn passing_report(
    body: &pb::InspectionBody,
    number: &str,
    vin: &str,
) -> pb::InspectionReport {
    let jitter = f64::from(
        number
            .bytes()
            .chain(vin.bytes())
            .map(u32::from)
            .sum::<u32>()
            % 50,
    ) / 100.0;

    let mut measurements = vec![];
    for axle in ["axle1", "axle2"] {
        measurements.push(measurement("brake.axle_ratio", axle, 65.0 + jitter, "%"));
        measurements.push(measurement("brake.imbalance", axle, 8.0, "%"));
        for side in ["left", "right"] {
            measurements.push(measurement(
                "tyre.tread",
                &format!("{axle}.{side}"),
                5.0,
                "mm",
            ));
        }
    }
    for side in ["left", "right"] {
        measurements.push(measurement("headlamp.high_beam", side, 22_000.0, "cd"));
    }
    measurements.push(measurement("brake.parking_ratio", "", 25.0, "%"));
    measurements.push(measurement("emission.idle_co", "", 0.2, "%"));

    let findings = [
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
    ]
    .map(|item| pb::Finding {
        item: item.into(),
        result: pb::finding::Result::Conforming.into(),
        note: String::new(),
    });

    pb::InspectionReport {
        body: body.id.clone(),
        report_number: number.into(),
        standard: "WM/T 8-2022".into(),
        date: Some(date(2026, 2, 27)),
        inspector: "I-7".into(),
        vehicle: Some(pb::InspectedVehicle {
            vin: vin.into(),
            category: common::VehicleCategory::M1.into(),
            engine_number: "ea211 88".into(),
            colour: "A".into(),
            powertrain: common::Powertrain::Ice.into(),
            fuel: common::Fuel::Petrol.into(),
            curb_mass_kg: Some(1_400),
            headlamps: Some(2),
            max_speed_kmh: Some(170),
            odometer: Some(odometer(81_000)),
            ..Default::default()
        }),
        measurements,
        findings: findings.into(),
        ..Default::default()
    }
}

pub(crate) fn set_measurement(
    report: &mut pb::InspectionReport,
    item: &str,
    position: &str,
    number: f64,
) {
    let measurement = report
        .measurements
        .iter_mut()
        .find(|m| m.item == item && m.position == position);
    measurement.unwrap().value = Some(number);
}

/// Asserts code and reason of a refusal; returns the fields that it names.
pub(crate) fn assert_refused<T: std::fmt::Debug>(
    response: Result<T, Status>,
    code: Code,
    reason: &str,
) -> Vec<String> {
    let status = response.unwrap_err();
    assert_eq!(status.code(), code, "{status:?}");
    assert_eq!(
        status.get_details_error_info().unwrap().reason,
        reason,
        "{status:?}"
    );

    let violations = status
        .get_details_bad_request()
        .map_or_default(|details| details.field_violations);
    violations
        .into_iter()
        .map(|violation| violation.field)
        .collect()
}
