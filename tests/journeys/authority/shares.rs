//! The share of 0-km cars, from the figures down to the cars, and the monthly report.

use std::io::Cursor;

use calamine::{Reader as _, Xlsx};
use serde_json::json;

use super::{RIVAL, give_to_rival, pluck, start_platform};
use crate::platform::{AUTHORITY, OTHER_COMPANY, Platform};

const SHARES: &str = "/v1/supervision/zeroKmShares";

/// One exported used car, four hardly driven cars of the same exporter, and a used car of its rival.
async fn platform_with_six_cars() -> Platform {
    let platform = start_platform().await;
    platform.export().await;
    let mut cars = platform.build_applied_cars();
    give_to_rival(&mut cars[4]);
    platform.apply_for_licence("demo", &cars[..4]).await;
    platform.apply_for_licence("demo", &cars[4..]).await;
    platform
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn zero_km_cars_are_counted_by_group_and_by_age() {
    let platform = platform_with_six_cars().await;

    let shares = platform.get(AUTHORITY, SHARES).await;
    let wider = platform
        .get(AUTHORITY, &format!("{SHARES}?maxOdometerKm=1000"))
        .await;
    let without_seller = platform.get(AUTHORITY, &format!("{SHARES}?seller=")).await;
    let of_rival = platform.get(RIVAL, SHARES).await;

    assert_eq!(
        shares["total"],
        json!({ "cars": "6", "zeroKm": "3", "exported": "1", "young": "1", "justPast": "2", "registrationCorrected": "1" })
    );
    assert_eq!(pluck(&shares["exporters"], "cars"), ["5", "1"]);
    assert_eq!(pluck(&shares["sellers"], "cars"), ["4", "1", "1"]);
    assert_eq!(shares["makers"][0]["name"], "比亚迪汽车有限公司");
    assert_eq!(
        shares["ages"][18],
        json!({ "fromDays": 181, "untilDays": 190, "cars": "2", "zeroKm": "1" })
    );
    assert_eq!(wider["total"]["zeroKm"], "4");
    for limit in ["maxOdometerKm=20", "maxOdometerKm=500"] {
        let figures = platform
            .get(AUTHORITY, &format!("/v1/supervision/zeroKmFigures?{limit}"))
            .await;
        let shares = platform.get(AUTHORITY, &format!("{SHARES}?{limit}")).await;
        assert_eq!(figures["figures"][0]["zeroKm"], shares["total"]["zeroKm"]);
    }
    assert_eq!(without_seller["total"]["cars"], "1");
    assert_eq!(pluck(&of_rival["exporters"], "key"), [OTHER_COMPANY]);
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn supervisor_gets_the_cars_of_a_seller_and_the_monthly_report() {
    let platform = platform_with_six_cars().await;
    let mut officer = platform.sign_in(AUTHORITY).await;
    officer.language = "zh";

    let of_dealer = platform
        .open_page(AUTHORITY, "/console/supervision?seller=91654004MA8TGD091R")
        .await;
    let of_nobody = platform
        .open_page(AUTHORITY, "/console/supervision?seller=-")
        .await;
    let report = officer
        .get("/console/supervision/report.xlsx?report=2026-03")
        .await;

    assert_eq!(of_dealer.matches("/console/cars/").count(), 3);
    assert_eq!(of_nobody.matches("/console/cars/").count(), 0);
    let mut workbook = Xlsx::new(Cursor::new(report.bytes().await.unwrap())).unwrap();
    let mut first_row_of = |sheet: &str| -> Vec<String> {
        workbook.worksheet_range(sheet).unwrap()[2]
            .iter()
            .map(ToString::to_string)
            .collect()
    };
    assert_eq!(first_row_of("月份")[..4], ["2026-03", "6", "3", "50"]);
    assert_eq!(
        first_row_of("车辆明细")[6..],
        ["登记日期曾更正", "200", "48"]
    );
    assert_eq!(first_row_of("已出境")[0], "哈萨克斯坦");
    platform.stop().await;
}
