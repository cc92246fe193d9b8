//! Cost sheets as sellers save them, and their faults.

use rust_xlsxwriter::{Format, Workbook};
use tongguan_charges::{Cost, CostBase, CostSheet, Decimal};
use tongguan_lists::{CheckedCostSheet, Language, MAX_COST_SHEET_BYTES};

const ENGLISH: &str = "\
Market,Item,Stage,Amount,Currency,Of,Buyer sees
all,A,China,\"12,000\",CNY,,no
KZ,B,freight,0.35%,,CIF,yes
RU,C,destination,-1500.50,USD,,yes";

fn read(file: &[u8]) -> Result<CostSheet, Vec<String>> {
    CheckedCostSheet::from_file(file, Language::English)
        .map(|checked| checked.sheet)
        .map_err(|error| error.faults)
}

/// Asserts that the sheet has exactly these faults, each given by its line and a part of its text.
fn assert_faults(sheet: &[u8], expected: &[(u64, &str)]) {
    let faults = read(sheet).unwrap_err();

    assert_eq!(faults.len(), expected.len(), "{faults:#?}");
    for (line, part) in expected {
        let is_expected =
            |fault: &String| fault.starts_with(&format!("line {line}: ")) && fault.contains(part);
        assert!(faults.iter().any(is_expected), "{line} {part}: {faults:#?}");
    }
}

#[test]
fn each_route_has_its_own_lines_and_those_for_all() {
    let sheet = read(ENGLISH.as_bytes()).unwrap();

    let lines_of = |market| &sheet.find_route(market).unwrap().lines;
    let names = ["KZ", "RU"].map(|market| {
        let names = lines_of(market).iter().map(|line| line.name.as_str());
        names.collect::<String>()
    });
    assert_eq!(names, ["AB", "AC"]);
    assert_eq!(
        lines_of("KZ")[1].cost,
        Cost::Share {
            percent: Decimal::new(35, 2),
            base: CostBase::Cif
        }
    );
    assert_eq!(sheet.find_route("AE"), None);
}

#[test]
fn chinese_and_russian_sheets_in_old_encodings_mean_the_same() {
    let chinese = "霍尔果斯线路成本表\n序号,目的国,项目,阶段,金额,基数,买家可见,备注\n\
        1,全部,A,国内,1.2万元,,否,别告诉客户\n2,哈萨克斯坦,B,运输,0.35％,到岸价,是\n3,俄罗斯,C,目的国,-1500.5美元,,是";
    let russian = "Страна;Статья;Этап;Сумма;Валюта;База;Видит покупатель\n\
        все;A;Китай;12 000;юань;;нет\nКазахстан;B;перевозка;0,35;%;CIF;да\nРоссия;C;назначение;-1 500,50;USD;;да";

    for (text, encoding) in [
        (chinese, encoding_rs::GBK),
        (russian, encoding_rs::WINDOWS_1251),
    ] {
        assert_eq!(read(&encoding.encode(text).0), read(ENGLISH.as_bytes()));
    }
}

#[test]
fn workbook_keeps_its_percentages_and_the_numbers_of_its_rows() {
    let build = |base: &str| {
        let mut workbook = Workbook::new();
        workbook.add_worksheet().write(0, 0, "Contacts").unwrap();
        let sheet = workbook.add_worksheet();
        sheet
            .write_row(2, 0, ["Item", "Stage", "Amount", "Of"])
            .unwrap();
        sheet
            .write_row(6, 0, ["cargo\ninsurance", "freight", "", base])
            .unwrap();
        sheet.write_row(7, 0, ["margin", "China", "0 CNY"]).unwrap();
        let percent = Format::new().set_num_format("0.00%");
        sheet.write_with_format(6, 2, 0.0035, &percent).unwrap();
        workbook.save_to_buffer().unwrap()
    };

    let typed = "Item,Stage,Amount,Of\ncargo insurance,freight,0.35%,CIF\nmargin,China,0 CNY";
    assert_eq!(
        read(&build("CIF")).unwrap(),
        read(typed.as_bytes()).unwrap()
    );
    assert_faults(&build("purchase"), &[(7, "allowed: FOB, CIF")]);
}

#[test]
fn all_faults_are_reported_at_once_with_their_lines() {
    let sheet = "\
# prices of October
Market,Item,Stage,Amount,Currency,Of,Buyer seen,To,Valid until
KZ,papers,Chian,lots,UDS,,,Almaty,2026-10
Atlantis,,China,100,CNY

KZ,margin,China,8%,,,,Astana
KZ,fee,China,8,CNY,FOB
KZ,ship,freight,$600,EUR
KZ,ferry,freight,600
KZ,broker,destination,100,KZT
KZ,Broker,destination,200,KZT
,parking,destination,50,USD
RU,agent,China,100%,,FOB,,,,stray
RU,合计,China,8000,CNY
RU,tax rebate,China,13%,,purchase
RU,Duty,destination,15%,,CIF
RU,profit,China,0.08,CNY
#N/A,parking,destination,50,USD";

    assert_faults(
        sheet.as_bytes(),
        &[
            (2, "\"Buyer seen\" is not known"),
            (3, "allowed: China, freight, destination"),
            (3, "is no amount"),
            (3, "is no currency"),
            (3, "is no day"),
            (4, "Atlantis"),
            (4, "Item is empty"),
            (6, "share of nothing"),
            (6, "differs from line 3"),
            (7, "write it like 8%"),
            (8, "is not in EUR"),
            (9, "has no currency"),
            (11, "already in line 10"),
            (12, "names no market"),
            (13, "100% or more"),
            (13, "under no heading"),
            (14, "is a total"),
            (15, "with a minus"),
            (16, "state charge"),
            (17, "less than one unit"),
            (18, "begins with #"),
        ],
    );
}

#[test]
fn sheet_that_would_reveal_purchase_price_or_margin_is_refused() {
    for (rows, fault) in [
        (
            "毛利,China,5000 CNY,,yes\npapers,China,900 CNY",
            "is a margin",
        ),
        (
            "rebate,China,-13%,purchase,yes\npapers,China,900 CNY",
            "could work that out",
        ),
        (
            "papers,China,900 CNY,,yes\nmargin,China,0 CNY",
            "every cost in China",
        ),
        (
            "mark-up,destination,300 USD\npapers,China,900 CNY",
            "only cost of its stage",
        ),
        ("ship,freight,900 USD", "no cost in China"),
    ] {
        let sheet = format!("Item,Stage,Amount,Of,Buyer sees\n{rows}");

        assert_faults(sheet.as_bytes(), &[(2, fault)]);
    }
}

#[test]
fn file_that_is_no_cost_sheet_or_too_large_gets_one_message() {
    let many_rows = format!("Item,Stage,Amount\n{}", "a,China,1 CNY\n".repeat(400));

    for (file, fault) in [
        (b"".to_vec(), "is empty"),
        (b"VIN,Price\n1,2".to_vec(), "no line of headings"),
        (b"Item,Stage,Amount".to_vec(), "no costs"),
        (b"%PDF-1.7".to_vec(), "a PDF file"),
        (many_rows.into_bytes(), "300 rows"),
        (
            format!("Item,Stage,Amount{}", "\n#".repeat(100_000)).into_bytes(),
            "300 rows",
        ),
        (vec![b'a'; MAX_COST_SHEET_BYTES + 1], "256 KB"),
    ] {
        let faults = read(&file).unwrap_err();

        assert!(faults.len() == 1 && faults[0].contains(fault), "{faults:?}");
    }
}

const SHIPPED: &str =
    "项目,阶段,单价,单位\nmargin,China,4000元,台\nRoRo,freight,$900\nbroker,destination,$200";

#[test]
fn certain_double_counting_or_an_unreadable_unit_is_refused() {
    for (row, fault) in [
        ("Таможенные платежи,destination,$900", "state charge"),
        ("关税及增值税,destination,$900", "state charge"),
        ("Import duty 5%,destination,$900", "state charge"),
        ("Total shipping,freight,$900", "is a total"),
        ("运费合计,freight,$900", "is a total"),
        ("DAP Poti,destination,$1100", "is a total"),
        ("Итого расходов,destination,$900", "is a total"),
        ("Grand total,destination,$5", "is a total"),
        ("CIF price,freight,$900", "is a total"),
        ("loading,freight,$900,3-4 cars", "how many cars"),
        ("loading,freight,$900/car,4", "differs from the number"),
        ("loading,freight,$90/cbm", "no number of cars"),
    ] {
        assert_faults(format!("{SHIPPED}\n{row}").as_bytes(), &[(5, fault)]);
    }
}

fn check(sheet: String) -> CheckedCostSheet {
    CheckedCostSheet::from_text(sheet, Language::English).unwrap()
}

#[test]
fn doubt_names_row_amounts_and_the_column_that_ends_it() {
    for (row, amounts, column, cell) in [
        (
            "Таможенные платежи (оценка),destination,$600,,",
            ["600 USD", " 0"],
            "Kind",
            "duty",
        ),
        (
            "关税及代理费,destination,$600,,",
            ["600 USD", " 0"],
            "Kind",
            "cost",
        ),
        (
            "Таможня,destination,$600,,",
            ["600 USD", " 0"],
            "Kind",
            "cost",
        ),
        (
            "CIF Poti,freight,$600,,",
            ["600 USD", " 0"],
            "Kind",
            "total",
        ),
        (
            "Option B: via Poti,freight,$600,,",
            ["600 USD", " 0"],
            "Kind",
            "option",
        ),
        (
            "RoRo over 5 m,freight,$600,,",
            ["900 USD", "600 USD"],
            "Kind",
            "option",
        ),
        (
            "Container to Poti,freight,$600,,",
            ["900 USD", "600 USD"],
            "Kind",
            "option",
        ),
        (
            "rail freight,freight,$600,,",
            ["900 USD", "600 USD"],
            "Kind",
            "cost",
        ),
        (
            "装箱费(一柜三台),China,$600,,",
            ["200 USD", "600 USD"],
            "Per",
            "3",
        ),
        (
            "Место в контейнере на 3 авто,China,$600,,",
            ["600 USD", "200 USD"],
            "Per",
            "1 авто",
        ),
        (
            "lashing 40HQ,China,$600,,",
            ["600 USD", "150 USD"],
            "Per",
            "car",
        ),
        (
            "lashing per CBM,freight,$600,,",
            ["600 USD", "1200 USD"],
            "Per",
            "1 car",
        ),
        (
            "板车,China,600元/车,,一车装6台",
            ["600 CNY", "100 CNY"],
            "Per",
            "6台",
        ),
        (
            "单证费,China,600元/票,,",
            ["600 CNY", "150 CNY"],
            "Per",
            "1台",
        ),
        (
            "保险,freight,0.1%,货值,最低60美元，按实结算",
            ["0.1% × FOB", "60美元"],
            "Minimum",
            "$60",
        ),
        (
            "insurance (min 60),freight,0.1%,CIF,",
            ["0.1% × CIF", "60"],
            "Minimum",
            "0",
        ),
        (
            "EV surcharge,freight,$600,,",
            ["600 USD", " 0"],
            "Drive",
            "electric",
        ),
        (
            "pickup surcharge,freight,$600,,",
            ["600 USD", " 0"],
            "Body",
            "pickup",
        ),
        (
            "SUV surcharge,freight,$600,,",
            ["600 USD", " 0"],
            "Body",
            "SUV",
        ),
        (
            "RoRo SUV,freight,$600,,",
            ["600 USD", "900 USD"],
            "Body",
            "SUV",
        ),
        ("轿车整备费,China,$600,,", ["600 USD", " 0"], "Body", "全部"),
        (
            "lashing,freight,$80000,,",
            ["80000 USD", "unusually much"],
            "Per",
            "40",
        ),
    ] {
        let sheet = format!(
            "Item,Stage,Amount,Of,Remark,{column}\nmargin,China,4000元\nRoRo,freight,$900\n{row}"
        );

        let settled = check(format!("{sheet},{cell}")).warnings;
        let warnings = check(sheet).warnings;

        assert_eq!(warnings.len(), 1, "{row}: {warnings:?}");
        for part in [
            "line 4: ",
            amounts[0],
            amounts[1],
            &format!("column {column}"),
        ] {
            assert!(warnings[0].contains(part), "{part}: {warnings:?}");
        }
        assert!(settled.is_empty(), "{settled:?}");
    }
}

#[test]
fn kind_decides_whatever_the_name_says() {
    let sheet = "Item,Stage,Amount,Kind\nTotal,China,$500,cost\nVAT,destination,$9,cost\nall of it,,$509,total\nwax,China,$20,option";

    let checked = check(sheet.to_owned());

    let names: Vec<_> = checked.sheet.routes[0]
        .lines
        .iter()
        .map(|line| &line.name)
        .collect();
    assert_eq!(names, ["Total", "VAT"]);
}

#[test]
fn ordinary_cost_with_a_word_of_a_duty_or_a_body_is_read() {
    for row in [
        "parking incl. VAT,destination,$90",
        "Услуги по растаможке,destination,$90",
        "customs clearance,destination,$90",
        "VAT on the invoice,China,$90",
        "pickup from the dealer,China,$90",
        "燃油附加费,freight,$90",
        "trucking,freight,$90",
        "轿车托运,China,$90",
        "СБКТС (в т.ч. НДС),destination,$90",
        "FOB costs,China,$90",
        "total loss insurance,freight,$90",
        "rail from Poti,freight,$90",
    ] {
        let checked = check(format!("{SHIPPED}\n{row}"));

        assert!(checked.warnings.is_empty(), "{:?}", checked.warnings);
        assert_eq!(checked.sheet.routes[0].lines[3].choice, None, "{row}");
    }
}

#[test]
fn two_totals_of_a_stage_are_not_added_up() {
    let sheet = SHIPPED.replace("RoRo", "Total freight") + "\nTotal shipping,freight,$900";

    assert_faults(sheet.as_bytes(), &[(3, "is a total"), (5, "is a total")]);
}

const WITH_DRIVES: &str =
    "Item,Stage,Amount,Drive,Kind,Buyer sees,Remark\nmargin,China,$700\n海运费,freight,$900";

#[test]
fn row_that_may_mean_another_sum_warns() {
    for (row, warning) in [
        (
            "海运费,freight,+600 USD,纯电",
            "600 USD instead of the 900 USD",
        ),
        ("危险品海运费,freight,$1400,纯电", "give both the same name"),
        ("拖车费(油车),China,$90", "column Drive"),
        ("老客户优惠,China,$90", "-90 USD"),
        ("Total costs,destination,$900", "may be a total"),
        (",,,,,,有效期至2026年12月15日", "column Valid until"),
    ] {
        let warnings = check(format!("{WITH_DRIVES}\n{row}")).warnings;

        assert!(
            warnings.iter().any(|text| text.contains(warning)),
            "{row}: {warnings:?}"
        );
    }
}

#[test]
fn kind_and_drive_cannot_show_a_margin() {
    for (rows, fault) in [
        ("our cut,China,$500,,margin,yes", "is a margin"),
        (
            "our cut,destination,$500,,margin\nbattery,destination,$9,EV",
            "only cost of its stage",
        ),
    ] {
        assert_faults(format!("{WITH_DRIVES}\n{rows}").as_bytes(), &[(4, fault)]);
    }
}
