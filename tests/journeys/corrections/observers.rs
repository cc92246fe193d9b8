//! Whoever saw something, and however the case was reopened, every later reader learns of it. An authority then lets the car go.
//!
//! `TONGGUAN_TEST_SEED` chooses the short run's ways of reopening.

use rand::SeedableRng;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use serde_json::{Value, json};
use tongguan_testkit::read_number;

use super::car::{Car, READY, list_objections, start_platform};
use super::reopening::Reopening;
use crate::platform::{
    AUTHORITY, CUSTOMS, OWN_OFFICER, Person, Platform, TO_KAZAKHSTAN, list_findings, permission,
    text,
};

on_both_databases! { crate::databases::on_platform;
    each_observation_follows_its_car,
}

/// The methods that these rounds play.
pub(super) const METHODS: &[&str] = &[
    "BatchCancelSales",
    "BatchRenewCars",
    "CheckCertificate",
    "InvalidateCertificate",
    "ReserveCertificate",
    "ReturnLicenceBatch",
    "SettleHistoryEntry",
];

pub(super) const SUSPICION: &str = "the registration date looks doctored";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Observation {
    OtherEngineAtCheck,
    OtherEngineAtReservation,
    OtherEngineAtVerification,
    Returned,
    Revoked,
    FloodOnPaper,
    HardlyDriven,
}

impl Observation {
    const ALL: [Self; 7] = [
        Self::OtherEngineAtCheck,
        Self::OtherEngineAtReservation,
        Self::Returned,
        Self::Revoked,
        Self::FloodOnPaper,
        Self::HardlyDriven,
        Self::OtherEngineAtVerification,
    ];

    fn kind_of_entry(self) -> &'static str {
        match self {
            Self::OtherEngineAtCheck
            | Self::OtherEngineAtReservation
            | Self::OtherEngineAtVerification => "DIFFERENCE",
            Self::Returned => "BATCH_RETURNED",
            Self::Revoked => "STOP",
            Self::FloodOnPaper => "FINDING",
            Self::HardlyDriven => "LOW_MILEAGE",
        }
    }

    /// Takes a car to its certificate, and lets somebody make this observation on the way.
    pub(super) async fn make(self, platform: &Platform) -> Car<'_> {
        let mut car = Car::take_on(platform, TO_KAZAKHSTAN).await;
        match self {
            Self::FloodOnPaper => car.enter_paper_result("damage", json!(["flood"])).await,
            Self::HardlyDriven => car.set_mileage(12, 0),
            _ => {}
        }
        if car.submit().await["state"] != READY {
            car.permit(AUTHORITY).await;
        }

        let batch = car.apply().await;
        if self == Self::Returned {
            for (officer, reason) in [(AUTHORITY, SUSPICION), (OWN_OFFICER, "a seal is missing")] {
                platform
                    .post(
                        officer,
                        &format!("{batch}:return"),
                        json!({ "reason": reason }),
                    )
                    .await;
                car.post(&format!("{batch}:submit"), json!({})).await;
            }
        }
        car.grant(&batch).await;

        let seen = json!({ "engineTail": "ZZZZ" });
        let (officer, verb, request) = match self {
            Self::OtherEngineAtCheck => (CUSTOMS, ":check", json!({ "seen": seen })),
            Self::OtherEngineAtReservation => (
                CUSTOMS,
                ":reserve",
                json!({ "seen": seen, "movement": "940220260000000001" }),
            ),
            Self::Revoked => (AUTHORITY, ":invalidate", json!({ "reason": SUSPICION })),
            Self::OtherEngineAtVerification => {
                let certificate = platform.get(CUSTOMS, &car.certificate_path("").await).await;
                platform
                    .post(
                        CUSTOMS,
                        "/v1/certificates:verify",
                        json!({ "qrText": certificate["qrText"], "seen": seen }),
                    )
                    .await;
                return car;
            }
            _ => return car,
        };
        platform
            .try_post(officer, &car.certificate_path(verb).await, request)
            .await;
        car
    }
}

impl Car<'_> {
    /// The first entry of this kind in the car's history; null if it has none.
    pub(super) async fn find_entry(&self, reader: Person, kind: &str) -> Value {
        let history = self.platform.get(reader, &self.case_path("/history")).await;
        let mut entries = history["entries"].as_array().into_iter().flatten();
        entries
            .find(|entry| entry["kind"] == kind)
            .cloned()
            .unwrap_or_default()
    }

    pub(super) async fn settle(&self, officer: Person, kind: &str) -> Value {
        let entry = self.find_entry(officer, kind).await;
        let request = json!({ "entryId": entry["entryId"], "reason": "we have looked at the car" });
        self.platform
            .try_post(officer, &self.case_path("/history:settle"), request)
            .await
    }

    pub(super) async fn permit_as_pair(&self, officer: Person) -> Value {
        let path = self.case_path(":override");
        self.platform.try_post(officer, &path, permission()).await;
        self.platform
            .try_post(
                Person {
                    name: "colleague",
                    ..officer
                },
                &path,
                permission(),
            )
            .await
    }
}

/// Returns the readers who did not learn of the observation, or learnt too much.
async fn play_round(platform: &Platform, observation: Observation, way: Reopening) -> Vec<String> {
    let mut faults = Vec::new();
    let mut expect = |reader: &str, is_right: bool| {
        if !is_right {
            faults.push(format!("{observation:?}, {way:?}: {reader}"));
        }
    };
    let mut car = Box::pin(observation.make(platform)).await;
    let kind = observation.kind_of_entry();

    car.reopen(way).await;
    if observation == Observation::HardlyDriven {
        car.set_mileage(5_200, 1);
    }
    car.scan_again("KIND_REGISTRATION_CERTIFICATE");
    let case = car.submit().await;

    expect(
        "judgement",
        (case["state"] == READY) == (observation == Observation::Returned),
    );
    expect(
        "timeline",
        car.find_entry(AUTHORITY, kind).await["notable"] == true,
    );
    let for_exporter = platform
        .get(car.exporter, &car.case_path("/history"))
        .await
        .to_string();
    expect(
        "other tenant",
        way != Reopening::OtherTenant || !for_exporter.contains(SUSPICION),
    );

    if case["state"] != READY {
        if observation != Observation::HardlyDriven {
            expect(
                "own officers",
                car.permit_as_pair(car.in_tenant(OWN_OFFICER)).await["state"] != READY,
            );
        }
        let permitted = car.permit_as_pair(AUTHORITY).await;
        assert_eq!(
            permitted["state"],
            READY,
            "{observation:?}, {way:?}: {permitted} {:?}",
            list_objections(&case)
        );
    }

    let batch = car.apply().await;
    let applied = platform
        .get(AUTHORITY, &format!("{batch}/application"))
        .await["cars"][0]
        .take();
    expect("application", applied["notableHistoryEntries"].is_number());
    match observation {
        Observation::Returned => expect(
            "reason",
            way == Reopening::OtherTenant || applied["returnedBecause"] == SUSPICION,
        ),
        Observation::Revoked => {}
        Observation::HardlyDriven => {
            expect("supervision", car.supervised_km().await == 12);
            car.settle(AUTHORITY, kind).await;
            expect("settlement", car.supervised_km().await.is_null());
        }
        Observation::FloodOnPaper => {
            expect(
                "verification",
                list_findings(&car.grant(&batch).await)
                    .concat()
                    .starts_with("FLOOD"),
            );
            let link = car
                .post(&format!("/v1/cars/{}/buyerLinks", car.case_id), json!({}))
                .await;
            let page = platform
                .open_page(
                    car.exporter,
                    &format!("/console/buyer/{}", text(&link["secret"])),
                )
                .await;
            expect("buyer", page.contains("Flood damage"));
            car.settle(AUTHORITY, kind).await;
            expect("settlement", list_findings(&car.verify().await).is_empty());
        }
        Observation::OtherEngineAtCheck
        | Observation::OtherEngineAtReservation
        | Observation::OtherEngineAtVerification => {
            car.settle(CUSTOMS, kind).await;
            car.reopen(Reopening::NewCase).await;
            expect("settlement", car.submit().await["state"] == READY);
        }
    }
    faults
}

async fn play_sample(platform: Platform) {
    let seed = read_number("TONGGUAN_TEST_SEED").unwrap_or(8);
    let mut random = StdRng::seed_from_u64(seed);

    let mut faults = Vec::new();
    for observation in Observation::ALL {
        let way = *Reopening::ALL.choose(&mut random).unwrap();
        faults.extend(Box::pin(play_round(&platform, observation, way)).await);
    }

    assert!(faults.is_empty(), "with the seed {seed}: {faults:#?}");
    platform.stop().await;
}

async fn each_observation_follows_its_car() {
    play_sample(start_platform(|_| {}).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a long run: tests/run long"]
async fn long_run_no_way_of_reopening_sheds_an_observation() {
    let platform = start_platform(|_| {}).await;

    let mut faults = Vec::new();
    for observation in Observation::ALL {
        for way in Reopening::ALL {
            faults.extend(Box::pin(play_round(&platform, observation, way)).await);
        }
    }

    assert!(faults.is_empty(), "{faults:#?}");
    platform.stop().await;
}
