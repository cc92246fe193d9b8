//! The central banks' daily files, with invented rates.

use time::macros::date;
use tongguan_charges::{BankFileError, RateTable};

const RUSSIAN_FILE: &[u8] = b"<?xml version=\"1.0\" encoding=\"windows-1251\"?><ValCurs Date=\"24.12.2026\" name=\"Foreign Currency Market\">\
    <Valute ID=\"R01239\"><NumCode>978</NumCode><CharCode>EUR</CharCode><Nominal>1</Nominal><Name>\xc5\xe2\xf0\xee</Name><Value>95,5000</Value></Valute>\
    <Valute ID=\"R01335\"><NumCode>398</NumCode><CharCode>KZT</CharCode><Nominal>100</Nominal><Name>\xd2\xe5\xed\xe3\xe5</Name><Value>16,2500</Value></Valute>\
    </ValCurs>";

fn describe_rate_table(table: &RateTable) -> String {
    let prices: Vec<_> = table
        .prices
        .iter()
        .map(|(currency, price)| format!("{currency} {}", price.normalize()))
        .collect();
    format!("{} in {}: {}", table.source, table.base, prices.join(", "))
}

#[test]
fn russian_rates_with_decimal_commas_are_converted_to_prices_per_unit() {
    let table = RateTable::from_bank_file(RUSSIAN_FILE).unwrap();

    assert_eq!(
        describe_rate_table(&table),
        "CBR in RUB: EUR 95.5, KZT 0.1625"
    );
    assert_eq!(table.day, date!(2026 - 12 - 24));
}

#[test]
fn kazakh_rate_file_is_parsed_despite_its_title_element() {
    let file = "<rates><title>Official exchange rates</title><description>Official rates</description><date>24.12.2026</date>
        <item><fullname>ЮАНЬ</fullname><title>CNY</title><description>72.5</description><quant>1</quant><index>UP</index></item>
        <item><title>UZS</title><description>4.2</description><quant>100</quant></item></rates>";

    let table = RateTable::from_bank_file(file.as_bytes()).unwrap();

    assert_eq!(
        describe_rate_table(&table),
        "NBK in KZT: CNY 72.5, UZS 0.042"
    );
}

#[test]
fn european_file_gives_units_per_euro_and_only_its_first_day_is_read() {
    let file = "<gesmes:Envelope xmlns:gesmes='x'><gesmes:subject>Reference rates</gesmes:subject><Cube>
        <Cube time='2026-12-24'><Cube currency='CNY' rate='8'/><Cube currency='PLN' rate='4'/></Cube>
        <Cube time='2026-12-23'><Cube currency='CNY' rate='5'/></Cube></Cube></gesmes:Envelope>";

    let table = RateTable::from_bank_file(file.as_bytes()).unwrap();

    assert_eq!(
        describe_rate_table(&table),
        "ECB in EUR: CNY 0.125, PLN 0.25"
    );
    assert_eq!(table.day, date!(2026 - 12 - 24));
}

#[test]
fn broken_files_are_refused_with_their_reason() {
    let read_error = |bytes: &[u8]| RateTable::from_bank_file(bytes).unwrap_err();
    let zero_rate = String::from_utf8_lossy(RUSSIAN_FILE).replace("95,5000", "0");

    assert_eq!(read_error(b""), BankFileError::UnknownFormat);
    assert_eq!(
        read_error(b"<html><body>Error</body></html>"),
        BankFileError::UnknownFormat
    );
    assert_eq!(
        read_error(&RUSSIAN_FILE[..RUSSIAN_FILE.len() - 10]),
        BankFileError::UnknownFormat
    );
    assert_eq!(
        read_error(b"<ValCurs Date='24.12.2026'/>"),
        BankFileError::NoRates
    );
    assert_eq!(
        read_error(zero_rate.as_bytes()),
        BankFileError::InvalidRate("EUR".parse().unwrap())
    );
}

#[test]
fn file_of_another_bank_with_the_russian_elements_is_refused() {
    let numbered = "<Valute ID='978'><CharCode>EUR</CharCode><Value>11.2</Value></Valute>";
    let quoting_the_rouble = "<Valute><CharCode>RUB</CharCode><Value>0.21</Value></Valute>";

    for record in [numbered, quoting_the_rouble] {
        let file =
            format!("<ValCurs Date='24.12.2026' name='Foreign Currency Market'>{record}</ValCurs>");

        assert_eq!(
            RateTable::from_bank_file(file.as_bytes()),
            Err(BankFileError::OtherBank("CBR"))
        );
    }
}

#[test]
fn each_bank_is_known_by_its_own_marks() {
    let azerbaijani = "<ValCurs Date='24.12.2026'><ValType><Valute Code='XAU'><Nominal>1 t.u.</Nominal><Value>7000</Value></Valute>
        <Valute Code='RUB'><Nominal>100</Nominal><Value>2.1</Value></Valute></ValType></ValCurs>";
    let kyrgyz = "<CurrencyRates Date='24.12.2026'><Currency ISOCode='USD'><Nominal>1</Nominal><Value>88,5</Value></Currency></CurrencyRates>";
    let kazakh_feed = "<rss><channel><title>Official exchange rates of National Bank of Republic Kazakhstan</title>
        <item><title>CNY</title><pubDate>24.12.2026</pubDate><description>71</description></item>
        <item><title>USD</title><pubDate>24.12.2026</pubDate><description>490</description></item></channel></rss>";
    let read = |file: &str| {
        RateTable::from_bank_file(file.as_bytes()).map(|table| describe_rate_table(&table))
    };

    assert_eq!(read(azerbaijani).unwrap(), "CBAR in AZN: RUB 0.021");
    assert_eq!(read(kyrgyz).unwrap(), "NBKR in KGS: USD 88.5");
    assert_eq!(read(kazakh_feed).unwrap(), "NBK in KZT: CNY 71, USD 490");
    assert_eq!(
        read(&kazakh_feed.replace("Kazakhstan", "Ruritania")),
        Err(BankFileError::UnknownFormat)
    );
}

#[test]
fn removing_the_first_rate_of_a_file_keeps_its_day_and_the_other_rates() {
    let european = "\u{feff}<Envelope><Cube><Cube time='2026-12-24'>\n <Cube currency='TRY' rate='50'/>\n <Cube currency='CNY' rate='8'/></Cube></Cube></Envelope>";

    for (file, currency, expected) in [
        (RUSSIAN_FILE, "EUR", "CBR in RUB: KZT 0.1625"),
        (european.as_bytes(), "TRY", "ECB in EUR: CNY 0.125"),
    ] {
        let file = RateTable::remove_from_bank_file(file, &[currency.parse().unwrap()]).unwrap();

        let table = RateTable::from_bank_file(&file).unwrap();
        assert_eq!(describe_rate_table(&table), expected);
        assert_eq!(table.day, date!(2026 - 12 - 24));
    }
}
