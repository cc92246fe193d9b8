//! The price to the door, worked out by hand. All costs and exchange rates are invented.

use serde_json::{Value, json};
use time::Date;
use time::macros::date;
use tongguan_answer::{
    Amount, CarAnswer, CarJudge, LandedPrice, Language, PriceView, Pricing, format_for_seller,
    format_for_terminal,
};
use tongguan_api::common::v1::PriceGap;
use tongguan_destinations::embedded_catalogue;
use tongguan_lists::CheckedCostSheet;
use tongguan_rules::Facts;

const TODAY: Date = date!(2026 - 10 - 01);

const TO_DUBAI: &str = "\
Market,Item,Stage,Amount,Currency,Of,From,To,Valid until
AE,papers,China,3500,CNY,,Nansha,Dubai,2026-10-10
AE,margin,China,10%,,purchase
AE,sea freight,freight,1000,USD
AE,insurance,freight,1%,,FOB
AE,broker,destination,2000,AED
AE,handling,destination,2%,,charges";

/// The answer about a saloon of 178 hp that cost 70,000 yuan, with changed facts. Null removes a fact.
fn price_saloon(sheet: &str, view: PriceView, markets: &[&str], changes: &Value) -> CarAnswer {
    let mut stated = json!({
        "vehicle.fuel": "petrol", "vehicle.engine_cc": 1987, "vehicle.power_hp": 178, "vehicle.manufactured": "2023-03-10",
        "vehicle.first_registered": "2023-05-10", "trip.price": 70_000, "trip.currency": "CNY", "trip.arrival": "2026-12-01",
        "trip.exchange_rates": "USD/CNY=7 USD/AED=3.67 USD/SAR=3.75 CNY/RUB=11.5 EUR/RUB=100",
    });
    let facts = stated.as_object_mut().unwrap();
    facts.extend(changes.as_object().unwrap().clone());
    facts.retain(|_, value| !value.is_null());

    let checked = CheckedCostSheet::from_text(sheet.to_owned(), Language::English).unwrap();
    let pricing = Pricing {
        sheet: checked.sheet,
        warnings: checked.warnings,
        view,
    };
    let markets: Vec<String> = markets.iter().map(ToString::to_string).collect();
    let catalogue = embedded_catalogue().as_ref().unwrap();
    let judge = CarJudge {
        pricing: Some(&pricing),
        ..catalogue.build_judge(&markets, TODAY)
    };
    catalogue.answer_in_words(
        &judge,
        &Facts::from_json(&stated).unwrap(),
        None,
        Language::English,
    )
}

fn first_price(answer: &CarAnswer) -> &LandedPrice {
    answer.markets[0].price.as_ref().unwrap()
}

/// FOB, CIF, the likely charges and the landed price of the first market; empty where there is none.
fn list_sums(answer: &CarAnswer) -> [String; 4] {
    let price = first_price(answer);
    let charges = answer.markets[0].charges.clone().unwrap_or_default();
    let format = |amount: &Amount| format!("{} {}", amount.value, amount.currency);

    [&price.fob, &price.cif, &charges.likely, &price.landed]
        .map(|amount| amount.as_ref().map_or_default(format))
}

#[test]
fn price_to_dubai_has_duty_and_vat_on_the_sale_price() {
    let answer = price_saloon(TO_DUBAI, PriceView::Buyer, &["AE"], &json!({}));

    // FOB: (70,000 + 3,500 + 7,000) / 7. CIF: + 1,000 + 115, which is 46,297 AED.
    // Duty: 5 % of that, 2,315. VAT: 5 % of both, 2,431. Then 2,000 + 95 at the destination.
    assert_eq!(
        list_sums(&answer),
        ["11500 USD", "12615 USD", "4746 AED", "53138 AED"]
    );
}

#[test]
fn price_to_russia_solves_a_margin_of_fob_and_an_insurance_of_cif() {
    let sheet = "\
Item,Stage,Amount,Of,Quote in
transport,China,6000元,,CNY
margin,China,20%,FOB
carrier,freight,$500
insurance,freight,0.5%,CIF
broker,destination,90 000 руб";
    let private = json!({ "trip.price": 130_000, "importer.kind": "individual" });

    let answer = price_saloon(sheet, PriceView::Buyer, &["RU"], &private);

    // FOB: 136,000 / 0.8. CIF: (170,000 + 3,500) / 0.995, which is 2,005,278 RUB.
    // Charges: 1,987 cc × 2.7 EUR = 536,490, the recycling fee of 1,492,800, and the customs fee of 13,541.
    assert_eq!(
        list_sums(&answer),
        ["170000 CNY", "174372 CNY", "2042831 RUB", "4138109 RUB"]
    );
}

#[test]
fn price_to_saudi_arabia_takes_off_a_rebate_before_the_margin() {
    let sheet = "\
Item,Stage,Amount,Currency,Of
margin,China,10%,,cost
transport,China,1400,CNY
tax rebate,China,-5%,,purchase
broker,destination,200,USD";
    let in_dollars = json!({ "trip.price": 20_000, "trip.freight": 1_380, "trip.currency": "USD" });

    let answer = price_saloon(sheet, PriceView::Buyer, &["SA"], &in_dollars);

    // FOB: (20,000 + 200 − 1,000) × 1.1. With the listing's own freight, CIF is 84,375 SAR.
    // Duty: 5 % of that, 4,219. VAT: 15 % of both, 13,289. Fee: 0.15 %, 127. Then 750 for the broker.
    assert_eq!(
        list_sums(&answer),
        ["21120 USD", "22500 USD", "17635 SAR", "102760 SAR"]
    );
}

#[test]
fn insurance_of_the_sheet_is_added_to_the_freight_of_the_listing() {
    let sheet = "Item,Stage,Amount,Of\nmargin,China,0 CNY\ninsurance,freight,1%,FOB";

    let answer = price_saloon(
        sheet,
        PriceView::Buyer,
        &["AE"],
        &json!({ "trip.freight": 7_000 }),
    );

    assert_eq!(list_sums(&answer)[..2], ["10000 USD", "11100 USD"]);
}

#[test]
fn buyer_gets_the_same_answer_for_any_purchase_price_behind_one_sale_price() {
    let sheet_with = |margin: u32| {
        format!(
            "Market,Item,Stage,Amount,Currency,Buyer sees\n\
             AE,inspection,China,700,CNY,yes\nAE,margin,China,{margin},CNY\nAE,ship,freight,1000,USD"
        )
    };
    // The sheet has no route to the other markets, whose charges follow the price too.
    let markets = ["AE", "SA", "KZ", "RU"];

    let [cheap, dear] = [(60_000, 17_000), (70_000, 7_000)].map(|(purchase, margin)| {
        let changes = json!({ "trip.price": purchase });
        price_saloon(&sheet_with(margin), PriceView::Buyer, &markets, &changes)
    });

    assert_eq!(cheap, dear);
    assert!(!dear.markets[1].line.contains("depend on"), "{dear:?}");
    let text = format_for_terminal(&dear, Language::English);
    assert!(
        text.contains("FOB: 11,100 USD (including inspection 700 CNY)"),
        "{text}"
    );
    assert_eq!(text.matches("no route to this market").count(), 3, "{text}");
}

#[test]
fn stage_with_a_hidden_line_shows_only_its_sum() {
    let sheet = "\
Item,Stage,Amount,Currency,Buyer sees
margin,China,0,CNY
ship,freight,1000,USD,yes
our share,freight,150,USD,no
broker,destination,2000,AED,yes";

    let answer = price_saloon(sheet, PriceView::Buyer, &["AE"], &json!({}));

    let price = first_price(&answer);
    let names: Vec<&str> = price.lines.iter().map(|line| line.name.as_str()).collect();
    assert_eq!(names, ["broker"]);
    assert_eq!(price.freight.as_ref().unwrap().value, "1150");
}

#[test]
fn text_to_send_is_the_buyers_even_in_the_sellers_view() {
    let [buyer, seller] = [PriceView::Buyer, PriceView::Seller]
        .map(|view| price_saloon(TO_DUBAI, view, &["AE"], &json!({})));

    let text = format_for_terminal(&seller, Language::English);
    assert_eq!(text, format_for_terminal(&buyer, Language::English));
    assert_eq!(seller.markets[0].line, buyer.markets[0].line);
    for part in [
        "FOB Nansha: 11,500 USD",
        "to the door, Dubai: about 53,100 AED",
        "valid until 10 October 2026",
    ] {
        assert!(text.contains(part), "{part} is missing in\n{text}");
    }

    assert_eq!(format_for_seller(&buyer, Language::English), "");
    let costs = format_for_seller(&seller, Language::English);
    assert!(
        costs.contains("purchase price: 70,000 CNY") && costs.contains("margin 7,000 CNY"),
        "{costs}"
    );
}

#[test]
fn missing_part_gives_no_landed_price_and_is_named() {
    let no_change = json!({});
    let only_insurance = "Item,Stage,Amount\nmargin,China,7000 CNY\ninsurance,freight,50 USD";
    let with_freight = "Item,Stage,Amount\nmargin,China,0 CNY\nship,freight,1000 USD";
    let expired = TO_DUBAI.replace("2026-10-10", "2026-09-30");
    let unquoted = "Item,Stage,Amount,Currency\nmargin,China,0,CNY\nship,freight,1000,VUV";
    let doubtful =
        "Item,Stage,Amount,Remark\nmargin,China,7000 CNY\nship,freight,4500 USD,for 3 cars";
    let negative = "Item,Stage,Amount\nrebate,China,-80000 CNY";

    for (sheet, market, changes, gap, has_fob) in [
        (only_insurance, "AE", &no_change, PriceGap::Freight, true),
        (
            with_freight,
            "RU",
            &json!({ "vehicle.power_hp": null, "vehicle.engine_cc": null }),
            PriceGap::Charges,
            true,
        ),
        (&expired, "AE", &no_change, PriceGap::Expired, false),
        (doubtful, "AE", &no_change, PriceGap::DoubtfulCosts, false),
        (
            TO_DUBAI,
            "AE",
            &json!({ "trip.price": null }),
            PriceGap::PurchasePrice,
            false,
        ),
        (
            with_freight,
            "AE",
            &json!({ "trip.price": null, "trip.purchase_price": 56_000 }),
            PriceGap::SalePrice,
            false,
        ),
        (
            with_freight,
            "AE",
            &json!({ "trip.purchase_price": 70_000 }),
            PriceGap::SalePrice,
            false,
        ),
        (
            TO_DUBAI,
            "AE",
            &json!({ "trip.purchase_price": 0 }),
            PriceGap::PurchasePrice,
            false,
        ),
        (unquoted, "AE", &no_change, PriceGap::ExchangeRate, false),
        (negative, "AE", &no_change, PriceGap::ImpossibleSum, false),
    ] {
        let answer = price_saloon(sheet, PriceView::Buyer, &[market], changes);

        let price = first_price(&answer);
        assert_eq!((price.gap(), price.fob.is_some()), (gap, has_fob));
        assert_eq!(price.landed, None, "{gap:?}");
        assert!(answer.markets[0].line.contains("no price"), "{gap:?}");
    }
}

#[test]
fn each_kind_of_buyer_has_a_price_and_a_refused_car_has_none() {
    let sheet = "Item,Stage,Amount\nmargin,China,0 CNY\nship,freight,1000 USD";
    let old =
        json!({ "vehicle.manufactured": "2012-03-10", "vehicle.first_registered": "2012-05-10" });

    let answer = price_saloon(sheet, PriceView::Buyer, &["RU", "SA"], &old);

    let text = format_for_terminal(&answer, Language::English);
    assert_eq!(text.matches("FOB: 10,000 USD").count(), 1, "{text}");
    assert!(
        text.contains("private buyer: to the door") && text.contains("company: to the door"),
        "{text}"
    );
    assert_eq!(answer.markets[1].price, None);
}

fn price_to_dubai(sheet: &str, changes: &Value) -> CarAnswer {
    price_saloon(sheet, PriceView::Buyer, &["AE"], changes)
}

/// The freight in US dollars by these rows; empty if there is none.
fn freight_by(rows: &str, changes: &Value) -> String {
    let sheet =
        format!("Item,Stage,Amount,Of,Per,Body,Minimum,Drive,Kind\nnothing,China,0 CNY\n{rows}");
    first_price(&price_to_dubai(&sheet, changes))
        .freight
        .clone()
        .unwrap_or_default()
        .value
}

#[test]
fn sale_price_is_the_fob_unless_costs_in_china_are_added_to_the_purchase_price() {
    let both = json!({ "trip.price": 12_500, "trip.currency": "USD", "trip.purchase_price": 56_000, "trip.purchase_currency": "CNY" });

    for (rows, fob) in [
        ("margin,China,7000 CNY", "9000 USD"),
        ("margin,China,0 CNY", "12500 USD"),
        ("margin,China,7000 CNY,sale", "12500 USD"),
        ("ship,freight,900 USD,售价", "12500 USD"),
    ] {
        let answer = price_to_dubai(&format!("Item,Stage,Amount,Start\n{rows}"), &both);

        assert_eq!(list_sums(&answer)[0], fob, "{rows}");
    }
}

#[test]
fn car_pays_only_the_rate_of_its_body() {
    let bodies = [json!("hatchback"), json!("suv"), json!("mpv"), Value::Null];

    for (rows, expected) in [
        (
            "ship saloon,freight,$900\nship (SUV),freight,$1200\nship truck,freight,$4100\nBAF,freight,$50",
            ["950", "1250", "", ""],
        ),
        (
            "轿车海运费,freight,$900\nSUV/MPV海运费,freight,$1200",
            ["900", "1200", "1200", ""],
        ),
        (
            "ship,freight,$900\nship,freight,$1200,,,SUV",
            ["900", "1200", "900", ""],
        ),
        ("ship,freight,$900\nSUV surcharge,freight,$200", [""; 4]),
        (
            "паром легковой,freight,$900\nпаром грузовик,freight,$4100",
            ["900"; 4],
        ),
        (
            "ship,freight,$900\nlashing,freight,$50,,,SUV,,,surcharge",
            ["900", "950", "900", ""],
        ),
        (
            "RoRo saloon,freight,$900\nRoRo SUV or MPV,freight,$1200",
            ["900", "1200", "1200", ""],
        ),
        (
            "ferry,freight,$900,,,saloon\nship,freight,$1200,,,SUV/MPV",
            ["900", "1200", "1200", ""],
        ),
        (
            "海运费,freight,$900\nSUV海运费,freight,$50,,,SUV,,,surcharge",
            ["900", "950", "900", ""],
        ),
        ("truck to Dubai,freight,$900", ["900"; 4]),
    ] {
        let freights = bodies
            .each_ref()
            .map(|body| freight_by(rows, &json!({ "vehicle.body": body })));

        assert_eq!(freights, expected, "{rows}");
    }
}

#[test]
fn containers_units_and_minimums_give_the_amount_for_one_car() {
    for (rows, expected) in [
        ("sea freight per 40HQ (3 cars),freight,3600 USD", ""),
        (
            "sea freight per 40HQ (3 cars),freight,3600 USD,,3 cars",
            "1200",
        ),
        ("海运费（一柜三车）,freight,3600美元/柜", "1200"),
        ("ship (shared by 3),freight,3600 USD", ""),
        ("ship (price for 3),freight,3600 USD", ""),
        ("ship x3,freight,3600 USD", ""),
        ("whole truck,freight,3600 USD", ""),
        ("контейнер,freight,3600 USD,,3 авто", "1200"),
        ("40HQ (3 cars),freight,1200 USD per car", "1200"),
        ("freight per car in 40HQ (3 cars),freight,$1200", "1200"),
        ("海运费(一装三),freight,$3600,,项", ""),
        ("ship (insurance included),freight,$1200", "1200"),
        ("ship,freight,$1200\ninsurance,freight,1%,FOB*110%", "1310"),
        ("ship,freight,$1200\n保险,freight,货值的0.3%", "1230"),
        ("笼车,freight,8400元/台", "1200"),
        ("笼车,freight,8400,,元/台", "1200"),
        ("ship,freight,$1200,,台\n保险,freight,3‰,FOB", "1230"),
        (
            "ship,freight,$1200\ninsurance,freight,0.3% min $80,CIF",
            "1280",
        ),
        (
            "ship,freight,$1200\ninsurance (min. 80 USD),freight,0.3%,FOB",
            "1280",
        ),
        // 11,200 / 0.98 is 11,429.
        (
            "ship,freight,$1200\ninsurance,freight,2%,CIF,,,80 USD",
            "1429",
        ),
    ] {
        assert_eq!(freight_by(rows, &json!({})), expected, "{rows}");
    }
}

#[test]
fn incoterm_fits_transport_and_insurance() {
    for (rows, market, terms) in [
        (
            "ship,freight,$900\ncargo insurance,freight,$30",
            "AE",
            ["FOB", "CIF"],
        ),
        ("ship,freight,$900", "AE", ["FOB", "CFR"]),
        ("truck,freight,$900", "RU", ["FCA", "CPT"]),
        ("carrier,freight,$900,Suifenhe", "RU", ["FCA", "CPT"]),
        ("carrier,freight,$900,,rail", "RU", ["FCA", "CPT"]),
        ("freight and insurance,freight,$900", "KZ", ["FCA", "CIP"]),
    ] {
        let sheet = format!(
            "Item,Stage,Amount,From,Transport,To\nnothing,China,0 CNY,,,Town\u{202e}\n{rows}"
        );

        let answer = price_saloon(&sheet, PriceView::Buyer, &[market], &json!({}));

        let (price, line) = (first_price(&answer), &answer.markets[0].line);
        assert_eq!([&price.fob_term, &price.cif_term], terms, "{rows}");
        assert!(line.contains(&format!("{} Town: ", terms[1])), "{line}");
        assert_eq!(
            line.contains("freight and insurance"),
            rows.contains("insurance"),
            "{line}"
        );
    }
}

#[test]
fn price_is_not_charged_again_for_what_its_incoterm_includes() {
    let sheet = "Item,Stage,Amount\nnothing,China,0 CNY\nship,freight,$900\ninsurance,freight,$100\nbroker,destination,2000 AED";

    // 10,000 USD are 36,700 AED. Duty is 5 % of that, 1,835, and VAT 5 % of both, 1,927.
    for (term, dollars, sums) in [
        ("DAP", 10_000, ["", "10000 USD", "3762 AED", "42462 AED"]),
        ("CFR", 9_900, ["", "10000 USD", "3762 AED", "42462 AED"]),
        ("DDP", 11_026, ["", "11026 USD", "3762 AED", "42465 AED"]),
    ] {
        let answer = price_to_dubai(
            sheet,
            &json!({ "trip.price": dollars, "trip.currency": "USD", "trip.incoterm": term }),
        );

        assert_eq!(list_sums(&answer), sums, "{term}");
        assert_eq!(
            answer.markets[0]
                .line
                .contains("already contains the import charges"),
            term == "DDP"
        );
    }
}

#[test]
fn car_pays_only_the_rows_of_its_drive() {
    let cars = [
        json!({ "vehicle.body": "sedan" }),
        json!({ "vehicle.body": "sedan", "vehicle.powertrain": "PHEV" }),
        json!({ "vehicle.body": "suv", "vehicle.fuel": "electric", "vehicle.engine_cc": null }),
        json!({ "vehicle.body": "sedan", "vehicle.fuel": null, "vehicle.engine_cc": null }),
    ];

    for (rows, expected) in [
        (
            "ship,freight,$900\nbattery report,freight,$80,,,,,electric",
            ["900", "900", "980", ""],
        ),
        (
            "海运费,freight,$900\n新能源海运费,freight,$1300,,,,,新能源",
            ["900", "1300", "1300", ""],
        ),
        (
            "ship,freight,$900,,,,,petrol\nship,freight,$1300,,,,,EV",
            ["900", "", "1300", ""],
        ),
        (
            "RoRo,freight,$900,,,,,combustion\nTHC,freight,$50",
            ["950", "", "", ""],
        ),
        (
            "RoRo,freight,$900\nRoRo (EV only),freight,$1200,,,,,EV",
            ["900", "900", "1200", ""],
        ),
        (
            "leg 1,freight,$900\nleg 2,freight,$500\nleg 2,freight,$700,,,,,EV",
            ["1400", "1400", "1600", ""],
        ),
        (
            "ship,freight,$900\nEV surcharge,freight,$80,,,,,EV\nSUV surcharge,freight,$5,,,SUV,,,surcharge",
            ["900", "900", "985", ""],
        ),
        (
            "ship,freight,$900\nship,freight,$1300,,,,,EV\nship,freight,$1100,,,SUV",
            ["900", "900", "", ""],
        ),
    ] {
        assert_eq!(
            cars.each_ref().map(|car| freight_by(rows, car)),
            expected,
            "{rows}"
        );
    }
}

const SALE_PRICES: &str = "Item,Stage,Amount\nnothing,China,0 CNY\nship,freight,$900";

#[test]
fn price_with_freight_for_two_markets_asks_to_which_it_is_paid() {
    let asks = |markets: &[&str], destination: Option<&str>| -> Vec<bool> {
        let changes = json!({ "trip.incoterm": "CIF", "trip.destination": destination });
        let answer = price_saloon(SALE_PRICES, PriceView::Buyer, markets, &changes);
        answer
            .markets
            .iter()
            .map(|market| {
                market
                    .line
                    .contains("To which market is the freight of this CIF")
            })
            .collect()
    };

    assert_eq!(asks(&["AE", "RU"], None), [true, true]);
    assert_eq!(asks(&["AE", "RU"], Some("AE")), [false, true]);
    assert_eq!(asks(&["AE"], None), [false]);
}

#[test]
fn duty_paid_price_below_its_charges_is_called_too_low() {
    let answer = price_saloon(
        SALE_PRICES,
        PriceView::Buyer,
        &["RU"],
        &json!({ "trip.incoterm": "DDP" }),
    );

    assert_eq!(first_price(&answer).landed, None);
    assert!(
        answer.markets[0].line.contains("the DDP price is too low"),
        "{answer:?}"
    );
}

#[test]
fn price_keeps_the_three_decimals_of_its_currency() {
    let in_dinars = json!({ "trip.price": 3_100.375, "trip.currency": "KWD", "trip.exchange_rates": "KWD/USD=3.25" });

    let answer = price_saloon(SALE_PRICES, PriceView::Seller, &["AE"], &in_dinars);

    let costs = format_for_seller(&answer, Language::English);
    assert!(costs.contains("3,100.375 KWD"), "{costs}");
}

#[test]
fn car_without_its_power_gets_a_price_to_the_door_on_each_side_of_the_limit() {
    let sheet = "Market,Item,Stage,Amount,Currency\nRU,margin,China,0,CNY\nRU,rail,freight,10000,CNY\nRU,broker,destination,50000,RUB";
    let price_with = |hp: Value| {
        let car = json!({ "vehicle.power_hp": hp, "importer.kind": "individual" });
        price_saloon(sheet, PriceView::Buyer, &["RU"], &car)
    };

    let answer = price_with(Value::Null);

    // 920,035 for the car at the border, 50,000 for the broker, and charges of 546,614 or of at least 2 million.
    assert_eq!(
        first_price(&price_with(json!(150)))
            .landed
            .as_ref()
            .unwrap()
            .value,
        "1516649"
    );
    assert_eq!(first_price(&answer).gap(), PriceGap::Charges);
    assert_eq!(
        first_price(&answer)
            .destination_costs
            .as_ref()
            .unwrap()
            .value,
        "50000"
    );
    let text = format_for_terminal(&answer, Language::English);
    assert!(
        text.contains(
            "to the door: about 1.52 million RUB up to 160 hp, from 2.97 million RUB above 160 hp"
        ),
        "{text}"
    );
}
