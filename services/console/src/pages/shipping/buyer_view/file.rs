//! What the buyer's links would show for the cars of a contract, as one PDF to send.

use futures::{StreamExt as _, TryStreamExt as _, stream};
use tongguan_api::clearance::v1::{
    Car, Contract, GetContractRequest, ListCarsRequest, PreviewBuyerViewRequest,
};
use tongguan_language::Language;
use tongguan_papers::{PlainPaper, SecondLanguage};

use super::BuyerPage;
use crate::address::{self, Address as _};
use crate::api::{ApiError, refusal_error};
use crate::content::download_response;
use crate::locale::Locale;
use crate::pages::exporter::form_page::Link;
use crate::pages::selection::{MAX_CARS, MAX_SEARCHED_CARS};
use crate::pages::shipping::buyer_links::usual_language_of_buyer;
use crate::pages::shipping::translate_warnings;
use crate::pages::{Page, PageContext, validate_id};
use crate::texts::text;

/// A larger contract has several files, so that each is written before its request ends.
const CARS_PER_FILE: usize = 100;
/// Number of cars that are requested at the same time.
const MAX_CONCURRENT: usize = 4;

/// Links to the files of a contract. The language of its destination comes first.
pub(in crate::pages) fn list_buyer_files(
    contract: &Contract,
    cars: usize,
    language: Language,
) -> Vec<Link> {
    let mut languages = [
        (
            Language::English,
            text!(language, "exporter-deal-file-english"),
        ),
        (
            Language::Russian,
            text!(language, "exporter-deal-file-russian"),
        ),
    ];
    languages
        .sort_by_key(|(offered, _)| *offered != usual_language_of_buyer(&contract.destination));

    let mut links = Vec::new();
    for (offered, label) in languages {
        for from in (0..cars).step_by(CARS_PER_FILE) {
            let fields = [("reader", offered.code()), ("from", &from.to_string())];
            let url = address::ContractBuyerFile(&contract.contract_id).with_query(&fields);
            links.push(if cars > CARS_PER_FILE {
                Link::new(
                    url,
                    format!("{label} {}–{}", from + 1, cars.min(from + CARS_PER_FILE)),
                )
            } else {
                Link::new(url, label)
            });
        }
    }
    links
}

pub(in crate::pages::shipping) async fn download(
    address::ContractBuyerFile(id): address::ContractBuyerFile,
    context: PageContext,
) -> Page {
    let query = GetContractRequest {
        contract_id: validate_id(&id)?.to_owned(),
        with_totals: false,
    };
    let contract = context.gateway.call(&query).await?;

    let mut reader = context.request.locale();
    let asked = context.request.field("reader").parse();
    let paper_language;
    (reader.language, paper_language) =
        match asked.unwrap_or(usual_language_of_buyer(&contract.destination)) {
            Language::Russian => (Language::Russian, SecondLanguage::Russian),
            _ => (Language::English, SecondLanguage::English),
        };

    let cars = list_cars(&context, id).await?;
    let pages: Vec<BuyerPage> = stream::iter(cars)
        .map(|car| fetch_page(&context, car, reader.clone()))
        .buffered(MAX_CONCURRENT)
        .try_collect()
        .await?;
    if pages.is_empty() {
        return Err(refusal_error(
            404,
            text!(context.request.language, "exporter-deal-empty"),
        ));
    }

    let paper = write_paper(&pages, &reader, &context.user.today);
    let footer = text!(reader.language, "console-no-permit");
    let writing = tokio::task::spawn_blocking(move || paper.write_pdf(paper_language, footer));
    let pdf = writing
        .await
        .map_err(|_| ApiError::Unavailable)?
        .map_err(|error| {
            tracing::error!(%error, "a buyer's file cannot be written");
            ApiError::Unavailable
        })?;

    let title = text!(reader.language, "shipping-buyer-file-title");
    let name = format!("{title} {} {}.pdf", contract.number, context.user.today);
    Ok(download_response("application/pdf", &name, pdf.into()))
}

/// The cars of this file, the oldest first.
async fn list_cars(context: &PageContext, contract_id: String) -> Result<Vec<Car>, ApiError> {
    let query = ListCarsRequest {
        contract_id,
        page_size: MAX_CARS as i32,
        with_expired: true,
        ..context.own_cars_query()
    };
    let (cars, _) = context
        .gateway
        .list_across_pages(query, MAX_SEARCHED_CARS)
        .await?;

    let from = context.request.field("from").parse().unwrap_or(0);
    Ok(cars
        .into_iter()
        .rev()
        .skip(from)
        .take(CARS_PER_FILE)
        .collect())
}

async fn fetch_page(
    context: &PageContext,
    car: Car,
    reader: Locale,
) -> Result<BuyerPage, ApiError> {
    let query = PreviewBuyerViewRequest {
        case_id: car.case_id,
        language: reader.language.code().to_owned(),
    };
    let view = context.gateway.call(&query).await?;
    Ok(BuyerPage::new(view, reader, "", context.request.is_demo))
}

fn write_paper(pages: &[BuyerPage], reader: &Locale, today: &str) -> PlainPaper {
    let language = reader.language;

    let mut paper = PlainPaper::new(text!(language, "shipping-buyer-file-title"));
    if let Some(first) = pages.first() {
        let route = format!(
            "{} – {}",
            first.view.exporter_name,
            reader.country_name(&first.view.destination)
        );
        paper.add_paragraph(&format!(
            "{route} · {}",
            text!(
                language,
                "shipping-buyer-file-day",
                day = reader.format_date(today)
            )
        ));
    }
    if pages.iter().any(|page| page.is_demo) {
        paper.add_warning(text!(language, "console-demo"));
    }

    let rows: Vec<[String; 3]> = pages.iter().map(BuyerPage::to_summary_row).collect();
    let headings = [
        text!(language, "console-car"),
        text!(language, "console-state"),
        text!(language, "console-charges-title"),
    ];
    paper.add_table(headings, &rows);
    paper.add_paragraph(text!(language, "charges-disclaimer"));

    for page in pages {
        page.write_section(&mut paper);
    }
    paper
}

impl BuyerPage {
    fn to_summary_row(&self) -> [String; 3] {
        let mut state = self.whereabouts.to_owned();
        let is_stopped = self
            .certificate
            .as_ref()
            .is_some_and(|state| state.class == "blocked");
        if is_stopped || !self.list_warnings().is_empty() {
            state = format!(
                "{state} {}",
                text!(self.reader.language, "shipping-buyer-file-see-warning")
            );
        }
        let charges = self
            .view
            .charges
            .as_ref()
            .map(|estimate| estimate.text.clone());
        [
            format!("{} {}", self.car_name, self.view.vin),
            state,
            charges.unwrap_or_default(),
        ]
    }

    /// What speaks against the car, and what is not known of it.
    fn list_warnings(&self) -> Vec<String> {
        let (reader, language) = (&self.reader, self.reader.language);

        let mut warnings = Vec::new();
        warnings.extend(
            self.view
                .car_findings
                .iter()
                .map(|finding| reader.describe_car_finding(finding)),
        );
        warnings.extend(translate_warnings(&self.view.warnings, reader));
        if !self.view.unreachable.is_empty() {
            warnings.push(text!(language, "shipping-buyer-incomplete").to_owned());
        }
        warnings
    }

    fn write_section(&self, paper: &mut PlainPaper) {
        let (view, reader, language) = (&self.view, &self.reader, self.reader.language);

        paper.add_heading(&format!("{} · {}", self.car_name, view.vin));
        if let Some(headline) = self
            .headline
            .as_ref()
            .filter(|headline| !headline.kind.allows_release())
        {
            paper.add_warning(&format!(
                "{}. {}",
                headline.kind.title(language),
                headline.kind.meaning(language)
            ));
        }
        for warning in self.list_warnings() {
            paper.add_warning(&warning);
        }
        for note in self
            .headline
            .iter()
            .flat_map(|headline| headline.notes(language))
        {
            paper.add_warning(&note);
        }

        let mut fields = vec![(
            text!(language, "console-state").to_owned(),
            self.whereabouts.to_owned(),
        )];
        let mut add = |label: &str, value: String| fields.push((label.to_owned(), value));
        for milestone in &self.milestones {
            add(milestone.label, milestone.detail.clone());
        }
        for (label, value) in &self.shipment {
            add(
                label,
                format!("{value} ({})", text!(language, "shipping-shipment-stated")),
            );
        }
        add(
            text!(language, "certificate-title"),
            match &self.certificate {
                Some(state) => format!("{} · {}", state.label, state.meaning),
                None => text!(language, "shipping-buyer-no-certificate").to_owned(),
            },
        );

        for demand in reader.demand_lines(&view.demands) {
            add(&format!("{}: {}", demand.label, demand.level), demand.text);
        }

        let verdict = self
            .inspection
            .as_ref()
            .map(|summary| summary.verdict.clone());
        add(
            text!(language, "console-inspection-result"),
            verdict.unwrap_or_else(|| text!(language, "shipping-buyer-no-inspection").to_owned()),
        );
        for (label, value) in self.inspection.iter().flat_map(|summary| &summary.values) {
            add(label, value.clone());
        }
        add(
            text!(language, "shipping-odometer-history"),
            self.describe_readings(),
        );
        for line in reader.source_lines(view.sources.as_ref(), &view.demands) {
            add(line.label, line.text);
        }

        if let Some(estimate) = &view.charges {
            add(
                text!(language, "console-charges-title"),
                estimate.text.clone(),
            );
            for line in &estimate.lines {
                add(&line.name, reader.format_amount(line.amount.as_ref()));
            }
        }
        paper.add_fields(&fields);
    }

    fn describe_readings(&self) -> String {
        let language = self.reader.language;
        let readings = self.readings.iter().map(|reading| {
            let kilometres = text!(
                language,
                "shipping-kilometres",
                number = reading.kilometres.as_str()
            );
            let mut remarks = vec![reading.day.as_str(), &reading.source];
            remarks.extend(reading.status);
            remarks.extend(
                reading
                    .is_disputed
                    .then_some(text!(language, "shipping-reading-disputed")),
            );
            format!("{kilometres} ({})", remarks.join(", "))
        });
        readings.collect::<Vec<_>>().join("; ")
    }
}
