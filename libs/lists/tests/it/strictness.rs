//! Values that look like a fact and are none, and values that must not vanish. All cars are invented.

use serde_json::json;
use tongguan_lists::{Language, ListError, is_json_list};

use crate::listings::{assert_vehicle, car_with, read_listings, read_with};

#[test]
fn fuel_use_is_no_displacement() {
    for (heading, cell, cc) in [
        ("Engine", "petrol, 150 hp, 7.2 L/100 km", None),
        ("Engine", "petrol 5.9 litres per 100km", None),
        ("Engine", "5.9 l/100 km, 1.6 L, 120 hp", Some(1_600)),
        ("Двигатель", "бензин, 7,4 л на 100 км", None),
        ("发动机", "汽油 百公里油耗6.8L", None),
        ("Details", "petrol / 7.2 L/100 km / white", None),
        ("车辆详情", "综合油耗6.8L／白色", None),
        ("车辆详情", "6.8升/百公里", None),
        ("车辆详情", "油耗低至4.2L", None),
        ("Details", "Fuel consumption of 6.1 L", None),
        ("Details", "расход по городу 8.5 л", None),
        ("Details", "uses 6.1 litres for 100 km", None),
        ("Engine", "petrol 6.1L/100", None),
        ("Engine", "1.4L/100", Some(1_400)),
        ("Title", "Kia Rio Economy 1.4L", Some(1_400)),
        ("Engine", "1.4 L / 100 hp", Some(1_400)),
        ("名称", "轩逸 低油耗1.6L 自动", Some(1_600)),
    ] {
        assert_vehicle(&car_with(heading, cell), json!({ "engine_cc": cc }));
    }
}

#[test]
fn bare_decimal_in_running_text_is_no_displacement() {
    for (heading, cell, cc) in [
        ("Details", "built on the EMA 3.0 platform, one owner", None),
        ("Details", "0 to 100 in 7.9 seconds", None),
        ("Details", "rated 4.8 by its owners", None),
        ("Title", "BYD Seal 06 DM-i 5.0 Luxury", None),
        ("Title", "Zeekr X 3.8 seconds", None),
        ("Details", "0-100 km/h in 7.9 (claimed)", None),
        ("Details", "Toyota Safety Sense 3.0 included", None),
        ("Engine", "178 hp, 0-100 7.9, petrol", None),
        ("Details", "белый, 1.6 механика", Some(1_600)),
        ("Details", "Engine 2.0 with 150 hp", Some(2_000)),
        ("Title", "Prado JDM 2.7 TX", Some(2_700)),
        ("Details", "white, 1.6 AT, one owner", Some(1_600)),
        ("Details", "a 2.0 litre engine", Some(2_000)),
        ("Details", "Kia Rio 1.6 Comfort, white", Some(1_600)),
        ("Title", "Ford Mustang 5.0 GT", Some(5_000)),
    ] {
        assert_vehicle(&car_with(heading, cell), json!({ "engine_cc": cc }));
    }
}

#[test]
fn each_item_of_a_news_feed_is_a_car() {
    let rss = "<rss><channel><title>Stock</title><category>SUV</category><currency>USD</currency>\
        <item><title>Kia K3 2021 1.5L</title></item><item><title>Haval H6 2019 2.0T</title></item>\
        </channel></rss>";
    let atom = "<feed><title>Stock</title>\
        <entry><title>Kia K3 2021 1.5L</title></entry><entry><title>Haval H6 2019 2.0T</title></entry>\
        </feed>";

    for feed in [rss, atom] {
        let cars = read_listings(feed).cars;

        let names: Vec<&str> = cars.iter().map(|car| car.name.as_str()).collect();
        assert_eq!(names, ["Kia K3 2021 1.5L", "Haval H6 2019 2.0T"]);
        assert_vehicle(&cars[1], json!({ "engine_cc": 2_000 }));
    }
}

#[test]
fn items_among_the_parts_of_one_car_are_no_cars() {
    let car = "<car><title>Kia K3</title><options><item><name>ABS</name></item>\
        <item><name>ESP</name></item></options></car>";

    let cars = read_listings(car).cars;

    assert_eq!((cars.len(), cars[0].name.as_str()), (1, "Kia K3"));
}

#[test]
fn copy_of_the_price_in_fen_is_never_named() {
    for (title, fen) in [
        ("本田 飞度 2021款", 5_400_000),
        ("Honda Fit 2021", 5_380_000),
    ] {
        let list = read_listings(
            json!([{ "title": title, "web_price": 5.38, "raw_price": fen }]).to_string(),
        );

        let question = list.notes.lines().next().unwrap();
        assert_eq!(
            question,
            "no price was found: is it the column \"web_price\"?"
        );
        assert!(!list.notes.contains("raw_price=price"), "{}", list.notes);
    }
}

#[test]
fn columns_that_may_have_slid_give_no_fact() {
    for headings in [
        "Car,First registered,Size, l,Power (hp),Seats,Price (USD)",
        "Car,First registered,Engine, approx,Power (hp),Seats,Price (USD)",
    ] {
        let list = read_listings(format!(
            "{headings}\nKia K5,2022-03,2.0,160,5,14000\nKia K3,2022-04,1.5,115,5,9000,\n"
        ));

        let note = list.notes.lines().next().unwrap();
        assert!(
            note.contains("7 headings") && note.contains("6 cells"),
            "{note}"
        );
        assert_vehicle(
            &list.cars[0],
            json!({ "first_registered": "2022-03", "power_kw": null, "power_hp": null, "seats": null }),
        );
    }
}

#[test]
fn slid_column_about_a_theft_prevents_a_plain_yes() {
    let list = read_listings("Car,Mileage, km,Stolen,Colour\nKia K5,41000,yes,white\n");

    assert_eq!(
        crate::listings::affirmed_restrictions(&list.cars[0]),
        "unread"
    );
}

#[test]
fn slide_after_two_known_headings_shows_in_the_values() {
    let list =
        read_listings("Car,Seats, doors,Power (hp),Price (USD),Notes\nKia K3,5,115,900,clean\n");

    assert_vehicle(
        &list.cars[0],
        json!({ "seats": 5, "power_kw": null, "power_hp": null }),
    );
}

#[test]
fn rows_that_only_omit_empty_cells_keep_their_facts() {
    for (before, cell, last) in [("km", "52000", "Remarks"), ("Branch", "North", "Mileage")] {
        let file = format!(
            "Car,{before},Power (kW),Stolen,Price (USD),{last}\nKia K5,{cell},118,yes,14000\n"
        );

        let list = read_listings(file);

        assert_vehicle(&list.cars[0], json!({ "power_kw": 118, "stolen": true }));
        assert_eq!(list.cars[0].facts["trip.price"], 14_000);
        assert!(
            list.notes.starts_with("there are 6 headings"),
            "{}",
            list.notes
        );
    }
}

#[test]
fn unusual_groups_of_digits_are_one_number() {
    assert_eq!(
        car_with("Price (CNY)", "12 8000").facts["trip.price"],
        128_000
    );
}

#[test]
fn column_with_an_amount_is_not_proposed_as_the_title() {
    let proposes_title = |folder: &str| {
        let list = read_listings(format!("Model,folder\nFit,本田 飞度 2021款 1.5L{folder}\n"));
        list.proposals.contains(&"column folder=title".to_owned())
    };

    assert!(proposes_title(""));
    assert!(!proposes_title(" 5.38万"));
    assert!(!proposes_title("_53800元"));
}

#[test]
fn cell_with_several_amounts_gives_no_price_and_says_why() {
    for cell in [
        "$7 400\n$7 900\nsave $500",
        "$7 400 $7 900",
        "USD 7 400 2021",
    ] {
        let car = car_with("Price", cell);

        assert_eq!(car.facts.get("trip.price"), None, "{cell}");
        assert!(
            car.notes[0].reason.starts_with("has several amounts"),
            "{cell}"
        );
    }
}

#[test]
fn labelled_date_among_details_is_read_or_named() {
    let read = car_with(
        "Характеристики",
        "Топливо: бензин · Дата выпуска: Март, 2021 год",
    );
    let unread = car_with("Details", "Fuel: petrol · Manufactured: last spring");

    assert_vehicle(&read, json!({ "manufactured": "2021-03" }));
    assert_eq!(unread.notes[0].value, "last spring");
    assert_vehicle(
        &car_with("Details", "Nissan March, 2019"),
        json!({ "model_year": 2019 }),
    );
}

#[test]
fn amount_that_stays_in_the_title_of_a_dealers_line_is_named() {
    let text = "Kia K3 1.5L asking USD 9 300 2021 model 48,000 km\n";

    let car = read_with(text, "column #3=price").unwrap().cars.remove(0);

    assert_eq!(car.facts.get("trip.price"), None);
    let is_named = |note: &tongguan_lists::CellFault| note.reason.contains("not read as the price");
    assert!(car.notes.iter().any(is_named), "{:?}", car.notes);
}

#[test]
fn note_quotes_a_number_of_a_remark_whole() {
    let car = car_with("Remarks", "no accidents, shows 41,000 km");

    assert_eq!(car.notes[0].value, "shows 41,000 km");
}

#[test]
fn json_inside_a_text_is_read_like_a_nested_object() {
    let specs = json!({ "上牌时间": "2020年08月", "表显里程": "6万公里" });
    let feed = |specs| json!([{ "title": "本田 飞度", "attributes": specs }]).to_string();

    let nested = read_listings(feed(specs.clone()));
    let in_text = read_listings(feed(json!(specs.to_string())));

    assert_vehicle(&in_text.cars[0], json!({ "first_registered": "2020-08" }));
    assert_eq!((in_text.cars, in_text.notes), (nested.cars, nested.notes));
}

#[test]
fn question_for_the_price_names_each_column_of_bare_decimals() {
    let list = read_listings(
        "本田 飞度 2021款 1.5L,2021-06,3.4,5.38\n日产 轩逸 2019款 1.6L,2019-02,7.1,4.2\n",
    );

    assert!(
        list.notes.contains(r##"is it the column "#3" or "#4"?"##),
        "{}",
        list.notes
    );
}

#[test]
fn typed_module_is_refused_with_the_formats_that_work() {
    let module = "// stock\nimport type { Car } from './car';\nexport const cars: Car[] = [\n  { id: '1' },\n];\n";

    let error = read_with(module, "").unwrap_err();

    assert!(is_json_list(module));
    assert!(matches!(error, ListError::Script), "{error}");
    for language in Language::offered() {
        let message = error.describe(language);
        assert!(
            message.contains("CSV") && message.contains("tongguan template"),
            "{message}"
        );
    }
}
