//! Counts the values that are found, missed and wrongly found in generated papers: `cargo bench --bench reading`.
//!
//! It needs Poppler, Tesseract with Chinese, and a Chinese font. `SCANS_SEED` and `SCANS_COUNT` choose other papers, and
//! `SCANS_FOLDER` keeps them.
#![expect(
    clippy::print_stdout,
    clippy::unwrap_used,
    reason = "a benchmark prints its figures, and stops at a failed step"
)]

mod papers;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use bytes::Bytes;
use papers::{Car, photograph};
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use tongguan_files::media::MediaType;
use tongguan_files::pictures::{decode_scan, encode_jpeg};
use tongguan_scans::{PageContent, ProgramPolicy, Reading, Tools};
use tongguan_testkit::read_number;
use tongguan_vocabulary::{PartialDate, Vin};

fn main() -> ExitCode {
    tongguan_scans::launch_if_requested().unwrap_or_else(measure)
}

#[tokio::main]
async fn measure() -> ExitCode {
    let tools = Tools::find(ProgramPolicy::Confined, Path::new(""))
        .await
        .unwrap();
    let mut random = StdRng::seed_from_u64(read_number("SCANS_SEED").unwrap_or(1));
    let count: u32 = read_number("SCANS_COUNT").unwrap_or(100);

    let mut outcomes: BTreeMap<_, Vec<bool>> = BTreeMap::new();
    let mut reading_time = Duration::ZERO;
    for index in 0..count {
        let is_report = index % 2 == 1;
        let is_photographed = index >= count / 2;
        let car = Car::invent(&mut random);
        let pdf = Bytes::from(car.print_paper(is_report, &mut random));
        let Some(PageContent::Picture(mut jpeg)) = tools
            .show_page(&pdf, MediaType::Pdf, 1, 0)
            .await
            .unwrap()
            .content
        else {
            println!("Poppler did not draw the paper");
            return ExitCode::FAILURE;
        };
        if is_photographed {
            let page = decode_scan(&jpeg, MediaType::Jpeg, u32::MAX)
                .unwrap()
                .into_rgb8();
            jpeg = encode_jpeg(photograph(&page, &mut random)).unwrap();
        }
        if let Some(folder) = std::env::var_os("SCANS_FOLDER") {
            let name = format!(
                "{index:03} {} {} {}.jpg",
                car.vin, car.registered, car.kilometres
            );
            std::fs::write(Path::new(&folder).join(name), &jpeg).unwrap();
        }

        let started = Instant::now();
        let reading = tools
            .read_file(&jpeg.into(), MediaType::Jpeg)
            .await
            .unwrap();
        reading_time += started.elapsed();

        for (question, outcome) in compare(&reading, &car, is_report) {
            outcomes
                .entry((
                    question,
                    if is_photographed {
                        "photographed"
                    } else {
                        "clean"
                    },
                ))
                .or_default()
                .push(outcome);
        }
    }

    for ((question, kind), outcomes) in outcomes {
        println!(
            "{question:52}{kind:14}{} of {}",
            outcomes.iter().filter(|outcome| **outcome).count(),
            outcomes.len()
        );
    }
    println!("{:.1?} a page", reading_time / count);
    ExitCode::SUCCESS
}

/// Looks for the true values, and for every value that differs from one of them in one digit.
fn compare(reading: &Reading, car: &Car, is_report: bool) -> Vec<(&'static str, bool)> {
    let has_date = |date: PartialDate| {
        let place = reading.find_registration_date(date);
        place.is_some_and(|place| !place.is_without_label)
    };
    let other_vins: Vec<Vin> = change_one_digit(car.vin.as_str());
    let next_car = other_vins[other_vins.len() - 1].with_check_digit();

    let mut outcomes = vec![
        ("found: VIN", reading.find_vin(car.vin).is_some()),
        ("found: first registration", has_date(car.registered.into())),
        (
            "marked: filed for the next car of the series",
            !reading.list_vins_in_place_of(next_car, &[]).is_empty(),
        ),
        (
            "wrongly marked: filed for its own car",
            !reading.list_vins_in_place_of(car.vin, &[]).is_empty(),
        ),
        (
            "wrongly found: day of manufacture",
            has_date(car.manufactured.into()),
        ),
    ];
    for vin in other_vins {
        outcomes.push((
            "wrongly found: VIN with one other digit",
            reading.find_vin(vin).is_some(),
        ));
    }
    for date in change_one_digit::<PartialDate>(&car.registered.to_string())
        .into_iter()
        .filter(|date| date.exact().is_some())
    {
        outcomes.push(("wrongly found: date with one other digit", has_date(date)));
    }
    if is_report {
        outcomes.push((
            "found: odometer",
            reading.find_kilometres(car.kilometres).is_some(),
        ));
        for kilometres in change_one_digit(&car.kilometres.to_string()) {
            outcomes.push((
                "wrongly found: odometer with one other digit",
                reading.find_kilometres(kilometres).is_some(),
            ));
        }
    }
    outcomes
}

fn change_one_digit<T: std::str::FromStr>(text: &str) -> Vec<T> {
    let mut values = Vec::new();
    for (index, digit) in text
        .char_indices()
        .filter(|(_, character)| character.is_ascii_digit())
    {
        for other in ('0'..='9').filter(|other| *other != digit) {
            values.extend(format!("{}{other}{}", &text[..index], &text[index + 1..]).parse());
        }
    }
    values
}
