//! Tests of complete printed answers, for cases of several kinds and in each language.

use serde_json::{Value, json};
use tongguan_api::clearance::v1::Case;
use tongguan_destinations::{Catalogue, embedded_catalogue};
use tongguan_language::Language;
use tongguan_vocabulary::CN_EXPORT;

use super::{AnsweredCase, DetailOptions, ReportFormatter};
use crate::answer::{CarContext, CaseAnswer, StepKind};
use crate::journey::{Outcome, Refusal, state_name};

fn catalogue() -> &'static Catalogue {
    embedded_catalogue().as_ref().unwrap()
}

fn date_json(text: &str) -> Value {
    let parts: Vec<u32> = text.split('-').map(|part| part.parse().unwrap()).collect();
    json!({ "year": parts[0], "month": parts[1], "day": parts[2] })
}

/// A car to Kazakhstan whose licence is applied for on 14 April 2026 and that leaves on 8 May. Because of the
/// holiday from 1 to 5 May, the last day to apply is 30 April.
fn case_to_kazakhstan(state: &str, first_registered: &str, mut decision: Value) -> Case {
    let pin = |market: &str| {
        let pack = catalogue().find(market).unwrap();
        json!({ "market": market, "version": pack.version.to_string(), "sha256": pack.digest })
    };
    let facts = json!({
        "vehicle.category": "M1",
        "vehicle.steering": "RHD",
        "vehicle.first_registered": first_registered,
        "registry.transfer_pending_export": "2026-04-01",
        "trip.application_date": "2026-04-14",
        "trip.destination": "KZ",
    });

    decision["packs"] = json!([pin(CN_EXPORT), pin("KZ")]);
    decision["factsJson"] = json!(facts.to_string());
    serde_json::from_value(json!({
        "caseId": "c",
        "vin": "LC0TGD16XS0770016",
        "destination": "KZ",
        "state": state,
        "exporter": { "filingValidUntil": date_json("2027-01-31") },
        "trip": { "departure": date_json("2026-05-08"), "commodityCode": "8703801010" },
        "documents": [{ "code": "inspection-report", "validUntil": date_json("2026-07-01") }],
        "decision": decision,
    }))
    .unwrap()
}

/// The manufacturer's letter is missing, and another document is needed later.
fn decision_missing_letter() -> Value {
    json!({
        "outcome": "OUTCOME_NEEDS_INFORMATION",
        "reasons": [{ "ruleId": "CN-AGE-180", "weight": "WEIGHT_ASKS", "result": "VIOLATED" }],
        "missingDocuments": [
            { "code": "after-sales-confirmation", "ruleIds": ["CN-AGE-180"], "who": "manufacturer", "blocks": true },
            { "code": "eaeu-sbkts", "ruleIds": ["KZ-INS-01"], "who": "importer" },
        ],
    })
}

fn sample_outcome(case: Case) -> Outcome {
    Outcome {
        name: "car".to_owned(),
        title: Default::default(),
        vin: case.vin.clone(),
        destination: case.destination.clone(),
        car: String::new(),
        state: state_name(case.state()).to_owned(),
        refusals: Vec::new(),
        case: Some(case),
        certificate: None,
    }
}

fn answered_case(number: usize, outcome: &Outcome) -> AnsweredCase<'_> {
    let context = CarContext {
        temporary_plate: Some(time::macros::date!(2026 - 05 - 02)),
        ..CarContext::default()
    };
    AnsweredCase {
        number,
        make: "比亚迪牌",
        outcome,
        answer: CaseAnswer::from_case(outcome.case.as_ref().unwrap(), context, catalogue()),
    }
}

fn formatter(language: Language, columns: usize) -> ReportFormatter<'static> {
    ReportFormatter {
        language,
        columns: Some(columns),
        catalogue: catalogue(),
    }
}

#[test]
fn full_answer_is_printed_in_each_language() {
    let outcome = sample_outcome(case_to_kazakhstan(
        "CASE_STATE_NEEDS_INFORMATION",
        "2025-10-20",
        decision_missing_letter(),
    ));
    let describe = |language| {
        formatter(language, 100).describe_car(&answered_case(1, &outcome), DetailOptions::default())
    };

    assert_eq!(
        describe(Language::English),
        "\
LC0TGD16XS0770016  BYD → Kazakhstan  not yet: 1 missing

next         apply on 19 April 2026: then no manufacturer's after-sales  exporter  19 April 2026
             confirmation is needed
             (to apply earlier, get the manufacturer's after-sales
             confirmation from the manufacturer)
deadlines    temporary plate ends 2 May 2026, before the trip on 8 May 2026: book a transporter
             inspection report 1 July 2026 · exporter's filing 31 January 2027
later        before registration there (importer): vehicle construction safety certificate (SBKTS)
because      CN-AGE-180: A vehicle whose licence application falls 180 days or less (180 included)
             after first registration needs the manufacturer's after-sales confirmation; without it
             no licence.
             everything: --why
"
    );
    assert_eq!(
        describe(Language::Chinese),
        "\
LC0TGD16XS0770016  比亚迪 → 哈萨克斯坦  暂不能申请许可证：还差1项

下一步  2026年4月19日再申请，即不需要售后维修服务确认书     出口企业  2026年4月19日
        （必须提前申请：由生产企业出具售后维修服务确认书）
期限    临时牌照 2026年5月2日 早于离境 2026年5月8日：请安排板车
        检测报告 2026年7月1日 · 企业备案 2027年1月31日
后续    在当地注册前（进口商）：车辆结构安全证书（SBKTS）
依据    CN-AGE-180：申请出口距注册登记之日不满180天（含180天）的车辆，须提交生产企业《售后维修服务确
        认书》，否则不予许可；并非禁止出口。
        全部说明：--why
"
    );
    assert_eq!(
        describe(Language::Russian),
        "\
LC0TGD16XS0770016  BYD → Казахстан  пока нельзя, не хватает: 1

дальше       подать заявку 19 апреля 2026 г., тогда не нужно письмо     экспортёр  19 апреля 2026 г.
             изготовителя о послепродажном обслуживании
             (если раньше, нужно: письмо изготовителя о послепродажном
             обслуживании; даёт изготовитель)
сроки        временный номер: 2 мая 2026 г., до отправки 8 мая 2026 г.: заказать автовоз
             отчёт об осмотре 1 июля 2026 г. · регистрация экспортёра 31 января 2027 г.
позже        до учёта на месте (импортёр): СБКТС
почему       CN-AGE-180: До 180 дней после первой регистрации нужно письмо изготовителя о
             послепродажном обслуживании; без него лицензию не выдадут.
             всё подробно: --why
"
    );
}

/// The cells of a case's row: answer, next step, who, by.
fn answer_row(state: &str, first_registered: &str, decision: Value) -> [String; 4] {
    let outcome = sample_outcome(case_to_kazakhstan(state, first_registered, decision));
    let row =
        formatter(Language::English, 100).answer_cells(&answered_case(1, &outcome).answer, "KZ");
    let by = row.by.map_or_default(|by| by.to_string());
    [row.answer, row.next, row.who, by]
}

#[test]
fn next_step_is_the_fastest_way_to_eligibility() {
    let state = "CASE_STATE_NEEDS_INFORMATION";
    // The 181st day after the first registration is before the departure here, and after it in the next case.
    let [answer, next, who, by] = answer_row(state, "2025-10-30", decision_missing_letter());
    assert_eq!(
        [&*answer, &*who, &*by],
        ["1 missing", "exporter", "2026-04-29"]
    );
    assert!(next.starts_with("apply on 29 April 2026"), "{next}");

    assert_eq!(
        answer_row(state, "2025-12-01", decision_missing_letter()),
        [
            "1 missing",
            "get: manufacturer's after-sales confirmation",
            "manufacturer",
            "2026-04-30"
        ]
    );

    let unknown = json!({
        "reasons": [{ "ruleId": "CN-AGE-180", "weight": "WEIGHT_ASKS", "result": "UNKNOWN" }],
        "missingFacts": [{ "name": "vehicle.first_registered", "ruleIds": ["CN-AGE-180"] }],
        "missingDocuments": decision_missing_letter()["missingDocuments"],
    });
    assert_eq!(
        answer_row(state, "2025-10", unknown),
        [
            "1 missing",
            "state: first registration, to the day",
            "exporter",
            "2026-04-30"
        ]
    );

    let differs = json!({
        "reasons": [{ "ruleId": "DOC-ENGINE-NUMBER-DIFFERS", "weight": "WEIGHT_ASKS" }],
        "reconciliation": { "differences": [{
            "field": "engine_number",
            "severity": "SEVERITY_BLOCKING",
            "expectedSource": "REGISTRY",
            "expected": "E100",
            "actualSource": "CONTRACT",
            "actual": "E700",
        }] },
    });
    assert_eq!(
        answer_row(state, "2020-01-01", differs)[1],
        "correct the engine number: registry E100, contract E700"
    );
}

#[test]
fn refused_car_gets_its_remedy_as_next_step() {
    let refused = |china: &str, market: &str, rules: &[&str]| {
        let rules = rules
            .iter()
            .map(|rule| json!({ "ruleId": rule, "weight": "WEIGHT_REFUSES" }));
        let decision = json!({
            "chinaVerdict": china,
            "marketVerdict": market,
            "reasons": rules.collect::<Vec<_>>(),
        });
        let [answer, next, who, _] = answer_row("CASE_STATE_REFUSED", "2020-01-01", decision);
        assert_eq!(answer, "may not go");
        // The refusing rule follows the step, if a pack has its text.
        let (next, because) = next.split_once(" · ").unwrap_or((&next, ""));
        assert_eq!(
            because.starts_with("Barred: "),
            china == "PROHIBITED",
            "{because}"
        );
        [next.to_owned(), who]
    };

    assert_eq!(
        refused("PROHIBITED", "CONDITIONAL", &["CN-BAN-2"]),
        [
            "have the mortgage, pledge or customs supervision lifted",
            "seller"
        ]
    );

    // Paying off the mortgage does not release a stolen car.
    assert_eq!(
        refused("PROHIBITED", "CONDITIONAL", &["CN-BAN-2", "CN-BAN-4"])[1],
        ""
    );

    assert_eq!(
        refused("PERMITTED", "PROHIBITED", &["EAEU-STE-01"]),
        ["choose another destination", "exporter"]
    );
}

#[test]
fn undecided_ban_is_worded_as_open_in_each_language() {
    let barred = |result: &str| {
        json!({
            "reasons": [{
                "ruleId": "CN-BAN-8",
                "weight": "WEIGHT_ASKS",
                "result": result,
                "textEn": "Barred: failed the inspection.",
                "textZh": "禁止：检测不合格。",
                "textRu": "Вывоз запрещён: машина не прошла осмотр.",
            }],
            "missingFacts": [{ "name": "inspection.passed", "ruleIds": ["CN-BAN-8"] }],
        })
    };
    let describe = |result: &str, language, why| {
        let case = case_to_kazakhstan("CASE_STATE_NEEDS_INFORMATION", "2020-01-01", barred(result));
        let details = DetailOptions { why, qr: false };
        formatter(language, 120).describe_car(&answered_case(1, &sample_outcome(case)), details)
    };

    for (language, open, ban) in [
        (Language::English, "still open", "Barred"),
        (Language::Chinese, "尚待确认", "禁止"),
        (Language::Russian, "ещё не выяснено", "запрещён"),
    ] {
        for why in [false, true] {
            let text = describe("UNKNOWN", language, why);
            assert!(text.contains(open) && !text.contains(ban), "{text}");
            assert!(describe("VIOLATED", language, why).contains(ban));
        }
    }
}

#[test]
fn refused_licence_batch_and_refused_file_are_named_in_the_short_answer() {
    let refusal = |step, message: &str| Refusal {
        step,
        code: "InvalidArgument".to_owned(),
        reason: String::new(),
        message: message.to_owned(),
        fields: Vec::new(),
    };
    let (name, text) = crate::dossier::samples()[0];
    let dossier = crate::dossier::parse(name, text).unwrap();
    let mut case = case_to_kazakhstan("CASE_STATE_READY", "2020-01-01", json!({}));
    case.trip.as_mut().unwrap().commodity_code.clear();
    let mut outcome = sample_outcome(case);
    outcome.refusals = vec![
        refusal("UploadDocumentFile", "contract.pdf: not a PDF"),
        refusal("FormLicenceBatches", "commodity_code"),
    ];

    let car = AnsweredCase::new(1, &dossier, &outcome, catalogue());
    let text = formatter(Language::English, 120).describe_car(&car, DetailOptions::default());

    assert!(text.contains("not yet: 1 missing"), "{text}");
    assert!(text.contains("state the commodity code"), "{text}");
    assert!(text.contains("contract.pdf: not a PDF"), "{text}");
}

#[test]
fn report_without_a_client_is_sent_back_to_the_inspection_body() {
    let decision = json!({
        "reasons": [{ "ruleId": "CN-INS-1", "weight": "WEIGHT_ASKS", "result": "UNKNOWN" }],
        "missingFacts": [{ "name": "inspection.client_is_exporter", "ruleIds": ["CN-INS-1"] }],
    });

    let [_, next, who, _] = answer_row("CASE_STATE_NEEDS_INFORMATION", "2020-01-01", decision);

    assert!(next.contains("name the exporter as its client"), "{next}");
    assert_eq!(who, "inspection body");
}

/// The full answer for a car that is ready on `today`.
fn describe_ready_car(today: &str, departure: &str) -> String {
    let mut case = case_to_kazakhstan("CASE_STATE_READY", "2020-01-01", json!({}));
    case.update_time = serde_json::from_value(json!(format!("{today}T04:00:00Z"))).unwrap();
    let trip = json!({
        "applicationDate": date_json(today),
        "departure": date_json(departure),
        "commodityCode": "8703801010",
    });
    case.trip = serde_json::from_value(trip).unwrap();
    case.documents.clear();
    case.exporter = None;

    let outcome = sample_outcome(case);
    let text = formatter(Language::English, 120)
        .describe_car(&answered_case(1, &outcome), DetailOptions::default());
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn car_that_departs_in_the_new_year_applies_from_1_january() {
    let text = describe_ready_car("2026-12-20", "2027-01-14");

    assert!(text.contains("next apply from 1 January 2027"), "{text}");
    assert!(text.contains("exporter 11 January 2027"), "{text}");
    assert!(!text.contains("three working days"), "{text}");
}

#[test]
fn next_step_keeps_to_the_last_day_on_which_the_rules_allow_the_application() {
    let day = |text| tongguan_vocabulary::parse_day(text).unwrap();

    for (apply_by, step, last_day) in [
        (
            "2027-01-05",
            StepKind::ApplyFrom(day("2027-01-01")),
            "2027-01-05",
        ),
        (
            "2026-12-31",
            StepKind::LeaveBy(day("2026-12-31")),
            "2026-12-28",
        ),
    ] {
        let decision = json!({ "applyBy": date_json(apply_by) });
        let mut case = case_to_kazakhstan("CASE_STATE_READY", "2020-01-01", decision);
        case.update_time = serde_json::from_value(json!("2026-12-28T04:00:00Z")).unwrap();
        case.documents.clear();
        let trip = json!({ "departure": date_json("2027-01-20"), "commodityCode": "8703801010" });
        case.trip = serde_json::from_value(trip).unwrap();

        let outcome = sample_outcome(case);
        let next = answered_case(1, &outcome).answer.steps.remove(0);

        assert_eq!((next.kind, next.by), (step, Some(day(last_day))));
    }
}

#[test]
fn filing_that_ends_with_the_year_is_no_last_day_for_an_application_in_january() {
    let mut case = case_to_kazakhstan("CASE_STATE_READY", "2020-01-01", json!({}));
    case.update_time = serde_json::from_value(json!("2026-12-20T04:00:00Z")).unwrap();
    case.trip = serde_json::from_value(json!({ "departure": date_json("2027-01-14") })).unwrap();
    let exporter = json!({ "filingValidUntil": date_json("2026-12-31") });
    case.exporter = serde_json::from_value(exporter).unwrap();

    let outcome = sample_outcome(case);
    let last_day = answered_case(1, &outcome).answer.steps[0].by;

    assert_eq!(last_day.unwrap().to_string(), "2027-01-11");
}

#[test]
fn licence_that_may_come_after_the_departure_is_announced() {
    let text = describe_ready_car("2027-02-04", "2027-02-14");

    assert!(text.contains("until 16 February 2027"), "{text}");
}

#[test]
fn answer_of_a_distant_year_names_unknown_holidays_and_overdue_rules_once() {
    let text = describe_ready_car("2046-03-01", "2046-03-20");

    assert_eq!(text.matches("holidays are known").count(), 1, "{text}");
    assert_eq!(text.matches("checked again").count(), 1, "{text}");
    assert!(text.contains("(China, Kazakhstan)"), "{text}");
}

#[test]
fn summary_groups_cars_by_missing_item_and_sorts_by_last_day() {
    let state = "CASE_STATE_NEEDS_INFORMATION";
    let cases = [
        case_to_kazakhstan(state, "2025-12-01", decision_missing_letter()),
        case_to_kazakhstan("CASE_STATE_PARKED", "2020-01-01", json!({})),
        case_to_kazakhstan(state, "2025-10-20", decision_missing_letter()),
        case_to_kazakhstan("CASE_STATE_READY", "2020-01-01", json!({})),
        case_to_kazakhstan(state, "2025-12-02", decision_missing_letter()),
    ];
    let outcomes = cases.map(sample_outcome);
    let cars: Vec<AnsweredCase<'_>> = (1..)
        .zip(&outcomes)
        .map(|(number, outcome)| answered_case(number, outcome))
        .collect();

    assert_eq!(
        formatter(Language::English, 120).describe_cars(&cars),
        "\
5 cars: 1 may go · 3 with something missing · 1 without an answer

cars  answer     by          who           what is missing, or why not
3     1 missing  2026-04-19  manufacturer  manufacturer's after-sales confirmation
1     may go     2026-04-30  exporter      apply for the export licence
1     no answer                            wait, then ask again: an outside system is down, nothing was decided

row  VIN                to          answer     by          who           next step
3    LC0TGD16XS0770016  Kazakhstan  1 missing  2026-04-19  exporter      apply on 19 April 2026: then no manufacturer's…
1    LC0TGD16XS0770016  Kazakhstan  1 missing  2026-04-30  manufacturer  get: manufacturer's after-sales confirmation
4    LC0TGD16XS0770016  Kazakhstan  may go     2026-04-30  exporter      apply for the export licence
5    LC0TGD16XS0770016  Kazakhstan  1 missing  2026-04-30  manufacturer  get: manufacturer's after-sales confirmation
2    LC0TGD16XS0770016  Kazakhstan  no answer                            wait, then ask again: an outside system is dow…
"
    );

    let narrow = formatter(Language::Chinese, 80).describe_cars(&cars);
    let wide = narrow
        .lines()
        .find(|line| unicode_width::UnicodeWidthStr::width(*line) > 80);
    assert_eq!(wide, None);
}
