//! The monthly report as one workbook in the reader's language: the exports, the 0-km shares, and the 0-km cars.

use rust_xlsxwriter::{Format, Workbook, Worksheet, XlsxError};
use tongguan_api::clearance::v1::{
    ExportFigure, ListExportFiguresRequest, ZeroKmCar, ZeroKmShares,
};

use super::selection::Selection;
use super::supervision::{ShareTable, zero_km_percent};
use crate::address;
use crate::api::{ApiError, refusal_error};
use crate::cases::state_code;
use crate::content::download_response;
use crate::locale::Locale;
use crate::pages::list::WORKBOOK_TYPE;
use crate::pages::{Page, PageContext};
use crate::texts::text;

const MAX_ROWS: usize = 100_000;
/// A sheet begins with a note and the headings.
const FIRST_DATA_ROW: u32 = 2;

struct MonthlyReport {
    locale: Locale,
    selection: Selection,
    exports: Vec<ExportFigure>,
    cars: Vec<ZeroKmCar>,
}

pub(super) async fn download_monthly_report(
    _: address::MonthlyReport,
    context: PageContext,
) -> Page {
    let locale = context.request.locale();
    let mut selection = Selection {
        month: context.request.field("report").to_owned(),
        max_km: Selection::from_query(&context).max_km,
        ..Selection::of_exporter(&context, "")
    };
    if selection.month.is_empty() {
        selection.month = selection.recent_months.pop().unwrap_or_default();
    }

    let exports_query = ListExportFiguresRequest {
        page_size: 10_000,
        month: selection.month.clone(),
        ..Default::default()
    };
    let gateway = &context.gateway;
    let shares = gateway.call(&selection.to_shares_request()).await?;
    let (exports, has_more_exports) = gateway.list_across_pages(exports_query, MAX_ROWS).await?;
    let (cars, has_more_cars) = gateway
        .list_across_pages(selection.to_cars_request(1_000, ""), MAX_ROWS)
        .await?;
    if has_more_exports || has_more_cars {
        return Err(refusal_error(
            400,
            &text!(
                locale.language,
                "authority-report-too-long",
                count = MAX_ROWS
            ),
        ));
    }

    let name = text!(
        locale.language,
        "authority-report-name",
        month = selection.month.as_str()
    );
    let report = MonthlyReport {
        locale,
        selection,
        exports,
        cars,
    };
    let Ok(Ok(workbook)) = tokio::task::spawn_blocking(move || report.write(shares)).await else {
        tracing::error!("the monthly report cannot be written");
        return Err(ApiError::Unavailable);
    };
    Ok(download_response(
        WORKBOOK_TYPE,
        &format!("{name}.xlsx"),
        workbook.into(),
    ))
}

impl MonthlyReport {
    fn write(&self, shares: ZeroKmShares) -> Result<Vec<u8>, XlsxError> {
        let mut workbook = Workbook::new();
        let exits = self.write_exits(&shares)?;
        for table in ShareTable::list_all(shares, self.locale.language) {
            workbook.push_worksheet(self.write_shares(&table)?);
        }
        workbook.push_worksheet(self.write_cars()?);
        workbook.push_worksheet(self.write_exports()?);
        workbook.push_worksheet(exits);
        workbook.save_to_buffer()
    }

    fn write_shares(&self, table: &ShareTable) -> Result<Worksheet, XlsxError> {
        let language = self.locale.language;
        let note = text!(
            language,
            "authority-supervision-lead",
            km = self.selection.max_km
        );
        let headings = [
            table.heading,
            text!(language, "authority-submitted"),
            text!(language, "authority-zero-km"),
            text!(language, "authority-share"),
            text!(language, "authority-young"),
            text!(language, "authority-just-past"),
            text!(language, "console-zero-km-corrected"),
            text!(language, "authority-exported"),
            text!(language, "authority-exported-zero-km"),
        ];
        let mut sheet = self.start_sheet(table.heading, &note, &headings)?;

        for (row, share) in (FIRST_DATA_ROW..).zip(&table.shares) {
            let counts = [
                share.cars,
                share.zero_km,
                zero_km_percent(share),
                share.young,
                share.just_past,
                share.registration_corrected,
                share.exported,
                share.exported_zero_km,
            ];
            sheet.write_string(row, 0, &share.name)?;
            sheet.write_row(row, 1, counts)?;
        }
        Ok(sheet)
    }

    fn write_exits(&self, shares: &ZeroKmShares) -> Result<Worksheet, XlsxError> {
        let language = self.locale.language;
        let name = text!(language, "authority-exit-month");
        let headings = [
            name,
            text!(language, "authority-exported"),
            text!(language, "authority-exported-zero-km"),
        ];

        let mut sheet =
            self.start_sheet(name, text!(language, "authority-exits-note"), &headings)?;
        for (row, exits) in (FIRST_DATA_ROW..).zip(&shares.exits) {
            sheet.write_string(row, 0, &exits.month)?;
            sheet.write_row(row, 1, [exits.cars, exits.zero_km])?;
        }
        Ok(sheet)
    }

    fn write_cars(&self) -> Result<Worksheet, XlsxError> {
        let locale = &self.locale;
        let language = locale.language;
        let headings = [
            text!(language, "shipping-exporter"),
            text!(language, "console-vin"),
            text!(language, "authority-seller"),
            text!(language, "authority-maker"),
            text!(language, "console-destination"),
            text!(language, "console-state"),
            text!(language, "authority-remarks"),
            text!(language, "authority-days"),
            text!(language, "authority-kilometres"),
        ];
        let mut sheet = self.start_sheet(
            text!(language, "authority-watched-cars"),
            text!(language, "authority-watched-cars-hint"),
            &headings,
        )?;

        for (row, car) in (FIRST_DATA_ROW..).zip(&self.cars) {
            let remark = if car.registration_corrected {
                text!(language, "console-zero-km-corrected")
            } else {
                ""
            };
            let texts = [
                car.exporter_name.as_str(),
                &car.vin,
                &car.seller_name,
                &car.maker,
                locale.country_name(&car.destination),
                locale.case_state_label(state_code(car.state())),
                remark,
            ];
            sheet.write_row(row, 0, texts)?;
            sheet.write_row(row, texts.len() as u16, [car.days, car.odometer_km])?;
        }
        Ok(sheet)
    }

    fn write_exports(&self) -> Result<Worksheet, XlsxError> {
        let locale = &self.locale;
        let language = locale.language;
        let headings = [
            text!(language, "console-destination"),
            text!(language, "exporter-field-brand"),
            text!(language, "exporter-field-powertrain"),
            text!(language, "authority-age-years"),
            text!(language, "authority-exported"),
            text!(language, "console-young-cars"),
            text!(language, "exporter-field-value-usd"),
            text!(language, "authority-cars-without-value"),
        ];
        let mut sheet = self.start_sheet(
            text!(language, "authority-exported"),
            text!(language, "authority-exports-note"),
            &headings,
        )?;

        for (row, figure) in (FIRST_DATA_ROW..).zip(&self.exports) {
            let texts = [
                locale.country_name(&figure.destination),
                &figure.make,
                locale.powertrain_label(&figure.powertrain),
            ];
            let numbers = [
                figure.age_years.map(u64::from),
                Some(figure.cars),
                Some(figure.young),
                Some(figure.value_usd),
                Some(figure.cars_without_value),
            ];
            sheet.write_row(row, 0, texts)?;
            sheet.write_row(row, texts.len() as u16, numbers)?;
        }
        Ok(sheet)
    }

    fn start_sheet(
        &self,
        name: &str,
        note: &str,
        headings: &[&str],
    ) -> Result<Worksheet, XlsxError> {
        let mut sheet = Worksheet::new();
        sheet.set_name(name)?;
        sheet.write_string(0, 0, format!("{} · {note}", self.selection.month))?;
        sheet.write_row_with_format(
            1,
            0,
            headings.iter().copied(),
            &Format::new().set_bold().set_text_wrap(),
        )?;

        sheet.set_column_width(0, 40)?;
        sheet.set_column_range_width(1, headings.len() as u16, 22)?;
        sheet.set_freeze_panes(FIRST_DATA_ROW, 0)?;
        sheet.set_landscape().set_print_fit_to_pages(1, 0);
        Ok(sheet)
    }
}
