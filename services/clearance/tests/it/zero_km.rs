//! Supervisors see 0-km cars by age and mileage.

use tongguan_api::clearance::v1 as pb;
use tongguan_api::clearance::v1::list_zero_km_figures_request::Group;
use tongguan_api::common::v1 as common;
use tongguan_storage::{Database, execute};
use tongguan_testkit::on_every_database;

use crate::test_env::{EXPORTER, EXPORTER_CODE, OFFICER, TestEnv, VIN, date};

on_every_database! { tongguan_clearance::migrations();
    unused_car_exported_just_after_day_180_is_listed_as_zero_km,
    driven_car_is_not_listed_as_zero_km,
    cases_of_an_earlier_version_are_counted_by_seller_and_each_car_once,
}

const SELLER: &str = "某某汽车销售有限公司";

fn set_mileage(env: &TestEnv, km: u32) {
    let mut script = env.mock_peers.lock_script();
    let report = script.inspection.as_mut().unwrap().report.as_mut().unwrap();
    report.vehicle.as_mut().unwrap().odometer = Some(common::Odometer {
        value: Some(km),
        unit: common::odometer::Unit::Km.into(),
    });

    let vehicle = script.vehicle.as_mut().unwrap();
    vehicle.odometer_readings.clear();
    SELLER.clone_into(&mut vehicle.transfer.as_mut().unwrap().seller_name);
    let details = vehicle.details.as_mut().unwrap();
    details.manufactured = Some(date(2025, 8, 0));
    details.first_registered = Some(date(2025, 9, 2));
}

async fn submit_case(env: &TestEnv) {
    let case_id = env.open_case().await;
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
}

async fn list_cars(env: &TestEnv, tenant: &str, max_odometer_km: u32) -> Vec<pb::ZeroKmCar> {
    let request = pb::ListZeroKmCarsRequest {
        max_odometer_km,
        ..Default::default()
    };
    let mut client = env.client.clone();
    let response = client.list_zero_km_cars(env.request_in_tenant(tenant, OFFICER, request));
    response.await.unwrap().into_inner().cars
}

async fn unused_car_exported_just_after_day_180_is_listed_as_zero_km(db: Database) {
    let env = TestEnv::with_database(db).await;
    set_mileage(&env, 15);
    submit_case(&env).await;
    let mut client = env.client.clone();

    let cars = list_cars(&env, "commerce", 0).await;

    assert_eq!(cars.len(), 1);
    assert_eq!(cars[0].vin, VIN);
    assert_eq!((cars[0].days, cars[0].odometer_km), (Some(181), Some(15)));
    assert_eq!(cars[0].age(), pb::zero_km_car::Age::JustPast);
    assert_eq!(list_cars(&env, "other", 0).await, []);

    for (group, code) in [
        (Group::Unspecified, ""),
        (Group::Exporter, EXPORTER_CODE),
        (Group::Seller, SELLER),
        (Group::Maker, "上汽大众汽车有限公司"),
    ] {
        let request = pb::ListZeroKmFiguresRequest {
            group: group.into(),
            ..Default::default()
        };
        let response =
            client.list_zero_km_figures(env.request_in_tenant("commerce", OFFICER, request));
        let figure = response.await.unwrap().into_inner().figures.remove(0);
        assert_eq!(
            (figure.month.as_str(), figure.code.as_str()),
            ("2026-03", code)
        );
        assert_eq!((figure.cars, figure.young, figure.just_past), (1, 0, 1));
    }

    let request = env.request_as(EXPORTER, pb::ListAuthorityVisitsRequest::default());
    let visits = client.list_authority_visits(request).await.unwrap();
    assert_eq!(visits.into_inner().visits[0].action, "ListZeroKmCars");

    // On day 181 it is no longer a young car.
    let request = env.request_in_tenant("commerce", OFFICER, pb::ListYoungCarsRequest::default());
    let young = client
        .list_young_cars(request)
        .await
        .unwrap()
        .into_inner()
        .cars;
    assert_eq!(young, []);
}

async fn driven_car_is_not_listed_as_zero_km(db: Database) {
    let env = TestEnv::with_database(db).await;
    set_mileage(&env, 900);

    submit_case(&env).await;

    assert_eq!(list_cars(&env, "commerce", 0).await, []);
    assert_eq!(list_cars(&env, "commerce", 1_000).await.len(), 1);
}

async fn cases_of_an_earlier_version_are_counted_by_seller_and_each_car_once(db: Database) {
    const FORGET: &str = "update cases set maker = null, seller_code = null, seller_name = null";
    let env = TestEnv::with_database(db.clone()).await;
    let mut client = env.client.clone();
    set_mileage(&env, 15);
    submit_case(&env).await;
    let withdrawal = pb::WithdrawCaseRequest {
        case_id: list_cars(&env, "acme", 0).await.remove(0).case_id,
        reason: "another buyer".to_owned(),
        ..Default::default()
    };
    client
        .withdraw_case(env.request_as(EXPORTER, withdrawal))
        .await
        .unwrap();
    submit_case(&env).await;
    execute!(&db, |pool| sqlx::query(FORGET).execute(pool)).unwrap();

    let query = pb::GetZeroKmSharesRequest {
        seller: Some(SELLER.to_owned()),
        ..Default::default()
    };
    let shares = client
        .get_zero_km_shares(env.request_in_tenant("commerce", OFFICER, query))
        .await;

    let seller = shares.unwrap().into_inner().sellers.remove(0);
    assert_eq!(
        (seller.name.as_str(), seller.cars, seller.just_past),
        (SELLER, 1, 1)
    );
}
