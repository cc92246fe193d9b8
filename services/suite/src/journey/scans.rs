//! Invented papers for the demo's cars, as a PDF of one page that a person or a program can read.

use std::io;

use pdf_writer::{Content, Filter, Finish as _, Pdf, Rect, Ref};
use tongguan_api::google::r#type::Date;
use tongguan_fonts::{Fonts, compress};

use crate::dossier::Dossier;

const WIDTH: f32 = 595.0;
const HEIGHT: f32 = 842.0;
const MARGIN: f32 = 60.0;
const ROW_HEIGHT: f32 = 34.0;
const VALUE_COLUMN: f32 = 250.0;
const NOTICE: &str = "演示用模拟文件，不是真实单证 · SIMULATED: not a real document";

/// A title above a table of labels and values.
pub(crate) struct Paper {
    title: String,
    rows: Vec<(&'static str, String)>,
}

impl Paper {
    /// The document of a car that has this code, such as `registration-certificate`.
    pub(crate) fn about_car(code: &str, car: &Dossier) -> Self {
        let vehicle = &car.vehicle;
        let mut rows = vec![
            ("车辆识别代号 VIN", vehicle.vin.clone()),
            ("车辆品牌 Brand", vehicle.brand.clone()),
            ("车辆型号 Model", vehicle.model.clone()),
        ];

        let title = match code {
            "registration-certificate" => {
                let transferred = car.transfer.as_ref().and_then(|transfer| transfer.date);
                rows.extend([
                    ("证书编号 Number", vehicle.certificate_number.clone()),
                    (
                        "登记日期 First registered",
                        format_day(vehicle.first_registered),
                    ),
                    ("所有人 Owner", car.exporter.name.clone()),
                    ("转让待出口 Transferred", format_day(transferred)),
                ]);
                "机动车登记证书 Registration certificate"
            }
            "inspection-report" => {
                let report = car.inspection.clone().unwrap_or_default();
                let odometer = report
                    .vehicle
                    .and_then(|inspected| inspected.odometer?.value);
                rows.extend([
                    ("报告编号 Number", report.report_number),
                    ("检测依据 Standard", report.standard),
                    ("检测日期 Inspected", format_day(report.date)),
                    (
                        "里程表读数 Odometer",
                        format!("{} km", odometer.unwrap_or_default()),
                    ),
                    ("委托方 Client", car.exporter.name.clone()),
                ]);
                "二手车出口检测报告 Inspection report"
            }
            _ => {
                rows.push(("出口企业 Exporter", car.exporter.name.clone()));
                rows.push(("目的国 Destination", car.destination.clone()));
                name_other_document(code)
            }
        };
        Self {
            title: title.to_owned(),
            rows,
        }
    }

    /// A document about all cars of a contract.
    pub(crate) fn about_contract(code: &str, number: &str, buyer: &str, cars: &[Dossier]) -> Self {
        let mut rows = vec![("合同号 Contract", number.to_owned())];
        rows.extend(
            cars.first()
                .map(|car| ("卖方 Seller", car.exporter.name.clone())),
        );
        rows.push(("买方 Buyer", buyer.to_owned()));
        rows.extend(
            cars.iter()
                .map(|car| ("车辆识别代号 VIN", car.vehicle.vin.clone())),
        );

        Self {
            title: name_other_document(code).to_owned(),
            rows,
        }
    }

    pub(crate) fn to_pdf(&self) -> io::Result<Vec<u8>> {
        let mut fonts = Fonts::default();
        let content = compress(&self.draw(&mut fonts))?;

        let [catalogue_id, pages_id, page_id, content_id, mut next_id] =
            [1, 2, 3, 4, 5].map(Ref::new);
        let mut pdf = Pdf::new();
        pdf.catalog(catalogue_id).pages(pages_id);
        pdf.pages(pages_id).kids([page_id]).count(1);
        let embedded = fonts
            .embed(&mut pdf, &mut next_id)
            .map_err(io::Error::other)?;

        let mut page = pdf.page(page_id);
        page.parent(pages_id)
            .media_box(Rect::new(0.0, 0.0, WIDTH, HEIGHT))
            .contents(content_id);
        page.resources().fonts().pairs(embedded);
        page.finish();

        pdf.stream(content_id, &content).filter(Filter::FlateDecode);
        Ok(pdf.finish())
    }

    fn draw(&self, fonts: &mut Fonts) -> Vec<u8> {
        let mut content = Content::new();
        let mut write = |content: &mut Content, text: &str, [x, y]: [f32; 2], size| {
            content.begin_text().next_line(x, y);
            fonts.show_line(content, text, size);
            content.end_text();
        };

        let mut y = HEIGHT - 2.0 * MARGIN;
        write(&mut content, &self.title, [MARGIN, y], 19.0);
        y -= ROW_HEIGHT;
        for (label, value) in &self.rows {
            y -= ROW_HEIGHT;
            content
                .rect(MARGIN, y, WIDTH - 2.0 * MARGIN, ROW_HEIGHT)
                .stroke();
            write(&mut content, label, [MARGIN + 8.0, y + 12.0], 12.0);
            write(&mut content, value, [VALUE_COLUMN, y + 12.0], 13.0);
        }

        content.set_fill_rgb(0.75, 0.0, 0.0);
        write(&mut content, NOTICE, [MARGIN, HEIGHT - MARGIN], 13.0);
        content.finish().to_vec()
    }
}

fn name_other_document(code: &str) -> &str {
    match code {
        "sales-contract" => "二手车出口合同 Sales contract",
        "contract-translation" => "合同中文译本 Translation of the contract",
        "exporter-declaration" => "符合性声明 Declaration of conformity",
        "inspection-body-declaration" => "检测机构声明 Inspection body's declaration",
        "after-sales-confirmation" => "售后维修服务确认书 After-sales confirmation",
        "eaeu-emission-test" => "排放检测报告 Emission test",
        other => other,
    }
}

fn format_day(day: Option<Date>) -> String {
    let Date { year, month, day } = day.unwrap_or_default();
    format!("{year}-{month:02}-{day:02}")
}
