//! The sheet of prices: a row for each car, market and kind of buyer.

use std::collections::HashMap;

use rust_xlsxwriter::{Format, Worksheet, XlsxError};
use tongguan_answer::{
    Amount, CarAnswer, CostStage, LandedPrice, MarketAnswer, MarketView, PricedBuyer, Verdict,
    describe_price_gap, format_message, list_caveats, list_priced_buyers, name_incoterms,
};
use tongguan_language::{Language, text};

use super::cells::{heading_format, sanitise_cell_text, write_verdict};
use super::{AnsweredCar, AnsweredList};

const VERDICT_COLUMN: u16 = 4;
const FIRST_PRICE_COLUMN: u16 = 5;
const NOTES_COLUMN: u16 = 14;
const MESSAGE_COLUMN: u16 = 15;
const FIRST_SELLER_COLUMN: u16 = 16;

pub(super) fn write_prices(
    sheet: &mut Worksheet,
    list: &AnsweredList,
    language: Language,
) -> Result<(), XlsxError> {
    sheet.set_name(text!(language, "costs-sheet-prices"))?;
    sheet.write_row_with_format(0, 0, list_titles(language), &heading_format())?;
    sheet.set_column_range_width(0, NOTES_COLUMN, 16)?;
    sheet.set_column_width(1, 40)?;
    sheet.set_column_range_width(NOTES_COLUMN, MESSAGE_COLUMN, 60)?;
    sheet.set_freeze_panes(1, 2)?;
    sheet.set_landscape();
    sheet.set_repeat_rows(0, 0)?;

    let mut writer = PriceWriter {
        sheet,
        language,
        row: 0,
        seller_columns: HashMap::new(),
        number_format: Format::new().set_num_format("#,##0"),
    };
    for car in &list.cars {
        writer.write_car(car)?;
    }

    let last_row = writer.row;
    let last_column = MESSAGE_COLUMN + writer.seller_columns.len() as u16;
    let answers = list.cars.iter().flat_map(|car| &car.answer);
    sheet.autofilter(0, 0, last_row, last_column)?;
    sheet.write_column(last_row + 2, 0, list_caveats(answers, language))?;
    Ok(())
}

fn list_titles(language: Language) -> [&'static str; FIRST_SELLER_COLUMN as usize] {
    [
        text!(language, "lists-column-key"),
        text!(language, "lists-column-car"),
        text!(language, "lists-column-market"),
        text!(language, "costs-column-buyer"),
        text!(language, "lists-column-answer"),
        text!(language, "costs-fob"),
        text!(language, "costs-freight"),
        text!(language, "costs-cif"),
        text!(language, "costs-column-currency"),
        text!(language, "costs-column-charges"),
        text!(language, "costs-at-destination"),
        text!(language, "costs-landed"),
        text!(language, "costs-column-local-currency"),
        text!(language, "costs-column-valid-until"),
        text!(language, "lists-column-notes"),
        text!(language, "lists-column-to-send"),
    ]
}

struct PriceWriter<'a> {
    sheet: &'a mut Worksheet,
    language: Language,
    /// The row that is being written.
    row: u32,
    /// The columns of the purchase price and of each cost, by their titles.
    seller_columns: HashMap<String, u16>,
    number_format: Format,
}

impl PriceWriter<'_> {
    fn write_car(&mut self, car: &AnsweredCar) -> Result<(), XlsxError> {
        // The reason why a row has no answer may quote its price.
        let Ok(answer) = &car.answer else {
            return self.begin_row(car, Verdict::Unavailable);
        };
        let message = format_message(&car.name, answer, self.language);

        for market in &answer.markets {
            let buyers = list_priced_buyers(answer, market, self.language);
            if buyers.is_empty() {
                self.begin_row(car, Verdict::of_trip(answer, market))?;
                self.write_words(answer, market, None, &message)?;
            }
            for buyer in buyers {
                self.begin_row(car, Verdict::of_trip(answer, buyer.answer))?;
                self.write_words(answer, market, Some(buyer), &message)?;
                self.write_price(buyer)?;
                self.write_seller_costs(buyer.price)?;
            }
        }
        Ok(())
    }

    fn begin_row(&mut self, car: &AnsweredCar, verdict: Verdict) -> Result<(), XlsxError> {
        self.row += 1;
        // Otherwise some programs make the row as tall as the message.
        self.sheet.set_row_height(self.row, 16)?;

        self.write_text(0, &car.key)?;
        self.write_text(1, &car.name)?;
        write_verdict(self.sheet, self.row, VERDICT_COLUMN, verdict, self.language)
    }

    fn write_words(
        &mut self,
        car: &CarAnswer,
        market: &MarketAnswer,
        buyer: Option<PricedBuyer<'_>>,
        message: &str,
    ) -> Result<(), XlsxError> {
        let view = MarketView::new(car, market, self.language);
        let price = buyer.map(|buyer| buyer.price);

        let mut notes =
            Vec::from_iter(price.and_then(|price| describe_price_gap(price, self.language)));
        // The headings say FOB and CIF, whatever the terms are.
        notes.extend(
            price
                .into_iter()
                .flat_map(|price| name_incoterms(price, self.language)),
        );
        notes.extend(price.map(|price| price.note.clone()));
        notes.push(view.note());
        notes.retain(|note| !note.is_empty());

        self.write_text(2, &view.name)?;
        self.write_text(3, buyer.map_or("", |buyer| buyer.name))?;
        self.write_text(NOTES_COLUMN, &notes.join(" · "))?;
        self.write_text(MESSAGE_COLUMN, message)
    }

    /// Writes the amounts as numbers, each group followed by its currency.
    fn write_price(&mut self, buyer: PricedBuyer<'_>) -> Result<(), XlsxError> {
        let price = buyer.price;
        let charges = buyer.answer.charges.as_ref();
        let likely = charges.and_then(|charges| charges.likely.as_ref());
        let groups = [
            [
                price.fob.as_ref(),
                price.freight.as_ref(),
                price.cif.as_ref(),
            ],
            [
                likely,
                price.destination_costs.as_ref(),
                price.landed.as_ref(),
            ],
        ];

        let mut column = FIRST_PRICE_COLUMN;
        for amounts in groups {
            for amount in amounts {
                self.write_amount(column, amount)?;
                column += 1;
            }
            let first = amounts.into_iter().flatten().next();
            self.write_text(column, first.map_or("", |amount| &amount.currency))?;
            column += 1;
        }
        self.write_text(column, &price.valid_until)
    }

    fn write_seller_costs(&mut self, price: &LandedPrice) -> Result<(), XlsxError> {
        let Some(seller) = &price.seller else {
            return Ok(());
        };

        let purchase_title = text!(self.language, "costs-purchase");
        self.write_seller_amount(purchase_title, seller.purchase.as_ref())?;
        for line in &seller.lines {
            // Two stages may each have a line of this name.
            let stage = match line.stage() {
                CostStage::Freight => text!(self.language, "costs-freight"),
                CostStage::Destination => text!(self.language, "costs-at-destination"),
                _ => text!(self.language, "costs-fob"),
            };
            let title = text!(
                self.language,
                "lists-labelled",
                label = stage,
                text = &line.name
            );
            self.write_seller_amount(&title, line.amount.as_ref())?;
        }
        Ok(())
    }

    /// Writes an amount into the column of its name and currency, which the first such amount adds.
    fn write_seller_amount(
        &mut self,
        name: &str,
        amount: Option<&Amount>,
    ) -> Result<(), XlsxError> {
        let Some(Amount { currency, .. }) = amount else {
            return Ok(());
        };
        let title = format!("{name}, {currency}");
        let next_column = FIRST_SELLER_COLUMN + self.seller_columns.len() as u16;
        let column = *self
            .seller_columns
            .entry(title.clone())
            .or_insert(next_column);

        if column == next_column {
            let title = sanitise_cell_text(&title);
            self.sheet
                .write_string_with_format(0, column, title, &heading_format())?;
            self.sheet.set_column_width(column, 18)?;
        }
        self.write_amount(column, amount)
    }

    fn write_amount(&mut self, column: u16, amount: Option<&Amount>) -> Result<(), XlsxError> {
        if let Some(number) = amount.and_then(|amount| amount.value.parse::<f64>().ok()) {
            self.sheet
                .write_number_with_format(self.row, column, number, &self.number_format)?;
        }
        Ok(())
    }

    fn write_text(&mut self, column: u16, text: &str) -> Result<(), XlsxError> {
        self.sheet
            .write_string(self.row, column, sanitise_cell_text(text))?;
        Ok(())
    }
}
