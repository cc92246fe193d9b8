//! The sheet with one line for each car: the verdict and the likely charges of each market, the best cars first.

use rust_xlsxwriter::{Format, Worksheet, XlsxError};
use tongguan_answer::{
    AnswerOrder, Buyer, CarAnswer, MarketAnswer, MarketView, Verdict, find_private_answer,
    format_message, list_caveats,
};
use tongguan_language::{Language, text};

use super::cells::{heading_format, sanitise_cell_text, write_verdict};
use super::{AnsweredCar, AnsweredList};

/// The columns of one market for one kind of buyer: the verdict, and the figure in two currencies. The market's note
/// follows its last group.
struct BuyerColumns<'a> {
    market: &'a str,
    title: String,
    /// Unspecified if the market has one group for all buyers.
    buyer: Buyer,
    /// `None` if no car has a figure, so that only the verdict has a column.
    currency: Option<&'a str>,
}

impl BuyerColumns<'_> {
    /// `None` if the car was not judged for this market and this buyer.
    fn select_answer<'a>(&self, car: &'a CarAnswer) -> Option<&'a MarketAnswer> {
        if let (Buyer::Private, Buyer::Company) | (Buyer::Company, Buyer::Private) =
            (self.buyer, car.only_buyer())
        {
            return None;
        }

        let main = car
            .markets
            .iter()
            .find(|market| market.market == self.market)?;
        let private = find_private_answer(car, main).filter(|_| self.buyer == Buyer::Private);
        private.or(Some(main))
    }
}

pub(super) fn write_overview(
    sheet: &mut Worksheet,
    list: &AnsweredList,
    language: Language,
) -> Result<(), XlsxError> {
    let answers: Vec<&CarAnswer> = list.cars.iter().flat_map(|car| &car.answer).collect();
    let groups = plan_columns(&answers, language);
    let mut cars: Vec<&AnsweredCar> = list.cars.iter().collect();
    cars.sort_by_cached_key(|car| car.rank(AnswerOrder::Verdict));

    let titles = list_titles(&groups, language);
    let last_column = titles.len() as u16 - 1;
    let last_row = cars.len() as u32;
    sheet.set_name(text!(language, "lists-sheet-overview"))?;
    sheet.write_row_with_format(0, 0, titles, &heading_format())?;
    sheet.set_column_range_width(0, last_column, 18)?;
    sheet.set_column_width(1, 40)?;
    sheet.set_column_width(last_column, 100)?;
    sheet.set_freeze_panes(1, 2)?;
    sheet.autofilter(0, 0, last_row, last_column)?;

    for (row, car) in (1..).zip(cars) {
        let message = match &car.answer {
            Ok(answer) => {
                write_answer(sheet, row, answer, &groups, language)?;
                format_message(&car.name, answer, language)
            }
            Err(refusal) => refusal.clone(),
        };
        sheet.write_string(row, 0, sanitise_cell_text(&car.key))?;
        sheet.write_string(row, 1, sanitise_cell_text(&car.name))?;
        sheet.write_string(row, last_column, sanitise_cell_text(message.trim()))?;
        // Otherwise some programs make the row as tall as the message.
        sheet.set_row_height(row, 16)?;
    }

    sheet.write_column(last_row + 2, 0, list_caveats(answers.into_iter(), language))?;
    Ok(())
}

/// One group of columns for each market, or two if any car has another answer there for a private buyer.
fn plan_columns<'a>(answers: &[&'a CarAnswer], language: Language) -> Vec<BuyerColumns<'a>> {
    let mut groups: Vec<BuyerColumns<'a>> = Vec::new();

    for market in answers.iter().flat_map(|car| &car.markets) {
        if groups.iter().any(|group| group.market == market.market) {
            continue;
        }

        let name = if market.name.is_empty() {
            &market.market
        } else {
            &market.name
        };
        let group = |title, buyer| BuyerColumns {
            market: &market.market,
            title,
            buyer,
            currency: None,
        };
        let title_for = |buyer| {
            text!(
                language,
                "answer-with-details",
                step = name,
                details = buyer
            )
        };
        if answers
            .iter()
            .any(|car| find_private_answer(car, market).is_some())
        {
            groups.push(group(
                title_for(text!(language, "answer-buyer-private")),
                Buyer::Private,
            ));
            groups.push(group(
                title_for(text!(language, "answer-buyer-company")),
                Buyer::Company,
            ));
        } else {
            groups.push(group(name.clone(), Buyer::Unspecified));
        }
    }

    for group in &mut groups {
        let figure = answers
            .iter()
            .find_map(|car| group.select_answer(car)?.charges.as_ref()?.likely.as_ref());
        group.currency = figure.map(|figure| figure.currency.as_str());
    }
    groups
}

fn list_titles(groups: &[BuyerColumns<'_>], language: Language) -> Vec<String> {
    let mut titles = vec![
        text!(language, "lists-column-key").to_owned(),
        text!(language, "lists-column-car").to_owned(),
        text!(language, "lists-column-leaving-china").to_owned(),
    ];

    for group in groups {
        titles.push(group.title.clone());
        for currency in group.currency.into_iter().flat_map(|local| [local, "CNY"]) {
            let detail = text!(language, "lists-detail-likely", currency = currency);
            titles.push(text!(
                language,
                "lists-labelled",
                label = &group.title,
                text = detail
            ));
        }
        if group.buyer != Buyer::Private {
            titles.push(text!(
                language,
                "lists-labelled",
                label = group.market,
                text = text!(language, "lists-column-notes")
            ));
        }
    }
    titles.push(text!(language, "lists-column-to-send").to_owned());
    titles
}

fn write_answer(
    sheet: &mut Worksheet,
    row: u32,
    car: &CarAnswer,
    groups: &[BuyerColumns<'_>],
    language: Language,
) -> Result<(), XlsxError> {
    const CHINA_COLUMN: u16 = 2;

    if let Some(china) = &car.leaving_china {
        write_verdict(sheet, row, CHINA_COLUMN, Verdict::of(china), language)?;
    }

    let mut column = CHINA_COLUMN + 1;
    for group in groups {
        if let Some(market) = group.select_answer(car) {
            let verdict = Verdict::of_trip(car, market);
            write_verdict(sheet, row, column, verdict, language)?;
            if !verdict.is_refusal() {
                write_figures(sheet, row, column + 1, market)?;
            }
        }
        column += if group.currency.is_some() { 3 } else { 1 };

        if group.buyer != Buyer::Private {
            if let Some(market) = car
                .markets
                .iter()
                .find(|market| market.market == group.market)
            {
                let view = MarketView::new(car, market, language);
                let note = format!("{} {}", view.main.deadline, view.note());
                sheet.write_string(row, column, sanitise_cell_text(note.trim()))?;
            }
            column += 1;
        }
    }
    Ok(())
}

/// Writes the likely total as numbers, so that cars can be sorted by it.
fn write_figures(
    sheet: &mut Worksheet,
    row: u32,
    first_column: u16,
    market: &MarketAnswer,
) -> Result<(), XlsxError> {
    let Some(charges) = &market.charges else {
        return Ok(());
    };

    let in_yuan = charges
        .likely_details
        .as_ref()
        .and_then(|details| details.in_cny.as_ref());
    let format = Format::new().set_num_format("#,##0");
    for (column, amount) in (first_column..).zip([charges.likely.as_ref(), in_yuan]) {
        if let Some(number) = amount.and_then(|amount| amount.value.parse::<f64>().ok()) {
            sheet.write_number_with_format(row, column, number, &format)?;
        }
    }
    Ok(())
}
