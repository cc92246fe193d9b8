//! The certificate as a PDF on A4, with its font subset embedded.
//!
//! Page 1 has what an officer needs, in English or Russian, and in Chinese. The sources and the other
//! languages follow. The QR text is also in the file's keywords, so that a program can
//! read it without finding the picture.

mod layout;

use pdf_writer::{Filter, Finish, Name, Pdf, Rect, Ref, TextStr};
use tongguan_fonts::Fonts;
use tongguan_language::{Language, message, text};

use crate::certificate::Certificate;
use crate::error::{Error, Result};
use crate::print_content::{self, bilingual};
use crate::print_details::PrintDetails;
use crate::qr::QrMatrix;
use crate::record::Record;
use layout::{PAGE_HEIGHT, PAGE_WIDTH, PageWriter};

/// The large code, which contains the certificate.
const PICTURE: Name<'_> = Name(b"Q1");
/// The small code, which opens the verification page.
const SMALL_PICTURE: Name<'_> = Name(b"Q2");

// The objects of the file. The fonts and the pages follow them.
const CATALOG: Ref = Ref::new(1);
const PAGE_TREE: Ref = Ref::new(2);
const DOCUMENT_INFO: Ref = Ref::new(3);
const LARGE_CODE: Ref = Ref::new(4);
const SMALL_CODE: Ref = Ref::new(5);
const FIRST_FREE_ID: Ref = Ref::new(6);

impl Certificate {
    /// The PDF, with the data that the issuer prints beside the record. The same content gives the same bytes.
    pub fn to_pdf(&self, details: &PrintDetails<'_>) -> Result<Vec<u8>> {
        let text = self.to_qr_text()?;
        let mut font = Fonts::default();
        let pages = draw_pages(self, details, &mut font);
        let address = details.verification_url(self.record().id);
        assemble_pdf(self, &text, address.as_deref(), &font, &pages)
    }
}

/// Lays out the certificate, and returns the content stream of each page. Records the used glyphs in `font`.
fn draw_pages(
    certificate: &Certificate,
    details: &PrintDetails<'_>,
    font: &mut Fonts,
) -> Vec<Vec<u8>> {
    let record = certificate.record();
    let mut page = PageWriter::new(font, details.lead_language());

    draw_first_page(&mut page, record, details);
    page.start_second_page();
    page.lead = Language::English;
    draw_head(&mut page, record, details);
    // No reader of the second page may miss a warning.
    if details.lead_language() != Language::English {
        page.draw_warnings(&print_content::caution_lines(Language::English, details));
    }
    if details.demands.is_some() {
        draw_conditions(&mut page, record, details);
    }
    draw_sources_and_summaries(&mut page, record, details);
    page.finish()
}

/// Draws the watermark, the title and the headline, with which both parts begin.
fn draw_head(page: &mut PageWriter<'_>, record: &Record, details: &PrintDetails<'_>) {
    let lead = page.lead;
    let headline = print_content::headline(lead, record, details);
    if let Some(watermark) = &headline.watermark {
        page.draw_watermark(watermark);
    }

    let number = (
        bilingual(lead, message!("certificate-number")),
        record.id.to_string(),
    );
    page.draw_title(print_content::titles(lead), &number);
    page.draw_headline(&headline);
}

fn draw_first_page(page: &mut PageWriter<'_>, record: &Record, details: &PrintDetails<'_>) {
    let lead = page.lead;
    draw_head(page, record, details);
    page.draw_warnings(&print_content::caution_lines(lead, details));
    page.draw_key_fields(&print_content::decision_fields(lead, record, details));
    page.draw_paragraph(&bilingual(lead, message!("certificate-notice")));

    page.draw_codes_and_car(
        details.verification_url(record.id).as_deref(),
        &print_content::car_fields(lead, record, details),
    );

    page.draw_demands(
        &print_content::demands_heading(lead),
        &print_content::demand_rows(lead, details),
    );

    page.draw_question(message!("certificate-question-who"));
    page.draw_field_row(&print_content::issuance_fields(record, details));

    page.draw_question(message!("certificate-question-action"));
    page.draw_paragraph(&print_content::action_line(lead, record, details));
    // The demands name the conditions, whose wording then follows on the next page.
    if details.demands.is_none() {
        draw_conditions(page, record, details);
    }

    if print_content::has_unsigned_data(details) {
        page.draw_paragraph(&bilingual(lead, message!("certificate-unsigned-footnote")));
    }
}

fn draw_conditions(page: &mut PageWriter<'_>, record: &Record, details: &PrintDetails<'_>) {
    let conditions = print_content::condition_lines(record, details);
    if !conditions.is_empty() {
        let heading = message!("certificate-conditions-heading");
        page.draw_conditions(&bilingual(details.lead_language(), heading), &conditions);
    }
}

fn draw_sources_and_summaries(
    page: &mut PageWriter<'_>,
    record: &Record,
    details: &PrintDetails<'_>,
) {
    page.draw_sources(
        &bilingual(Language::English, message!("certificate-sources-heading")),
        &print_content::source_rows(details),
    );
    page.draw_horizontal_line();

    for language in print_content::SUMMARY_LANGUAGES {
        let summary = print_content::summarise_record(record, language, isolate_text_direction);
        let no_photograph = text!(language, "certificate-no-photograph");
        let warning = print_content::summary_warning(details, language);
        let headline = print_content::summary_headline(record, details, language);
        let paragraph = format!("{headline} {summary} {no_photograph} {warning}");
        page.draw_labelled_paragraph(language.native_name(), paragraph.trim());
    }
}

/// Isolates a value with Unicode characters that are not drawn, so that it keeps its direction inside Arabic text.
fn isolate_text_direction(value: &str) -> String {
    format!("\u{2068}{value}\u{2069}")
}

fn compress(bytes: &[u8]) -> Result<Vec<u8>> {
    tongguan_fonts::compress(bytes).map_err(writing_error)
}

fn writing_error(error: std::io::Error) -> Error {
    Error::malformed("PDF", error.to_string())
}

/// Adds a QR code to the PDF as an image with one pixel per module.
fn write_qr_image(pdf: &mut Pdf, name: Ref, text: &str) -> Result<()> {
    let matrix = QrMatrix::from_text(text)?;
    let side = i32::try_from(matrix.width_with_quiet_zone()).unwrap_or_default();
    let rows = compress(&matrix.to_one_bit_pixel_rows(1))?;

    let mut code = pdf.image_xobject(name, &rows);
    code.width(side).height(side).filter(Filter::FlateDecode);
    code.bits_per_component(1).color_space().device_gray();
    code.finish();
    Ok(())
}

/// Builds the PDF file from the drawn pages, the QR codes and the font. The QR text also goes into the file's keywords.
fn assemble_pdf(
    certificate: &Certificate,
    qr_text: &str,
    verification_url: Option<&str>,
    font: &Fonts,
    page_contents: &[Vec<u8>],
) -> Result<Vec<u8>> {
    let mut pdf = Pdf::new();
    pdf.catalog(CATALOG).pages(PAGE_TREE);
    write_pages(&mut pdf, font, page_contents, verification_url.is_some())?;

    write_qr_image(&mut pdf, LARGE_CODE, qr_text)?;
    if let Some(verification_url) = verification_url {
        write_qr_image(&mut pdf, SMALL_CODE, verification_url)?;
    }

    pdf.document_info(DOCUMENT_INFO)
        .producer(TextStr("Tongguan"))
        .title(TextStr(print_content::titles(Language::English).0))
        .subject(TextStr(&certificate.record().id.to_string()))
        .keywords(TextStr(qr_text));
    Ok(pdf.finish())
}

/// Writes the page tree, and each page with its compressed content and its references to the font and the QR codes.
fn write_pages(
    pdf: &mut Pdf,
    fonts: &Fonts,
    contents: &[Vec<u8>],
    has_small_code: bool,
) -> Result<()> {
    let mut next_id = FIRST_FREE_ID;
    let fonts = fonts.embed(pdf, &mut next_id).map_err(writing_error)?;

    let page_ids = (next_id.get()..)
        .step_by(2)
        .take(contents.len())
        .map(Ref::new);
    let count = i32::try_from(contents.len()).unwrap_or_default();
    pdf.pages(PAGE_TREE).kids(page_ids.clone()).count(count);

    for (page_id, content) in page_ids.zip(contents) {
        let content_id = Ref::new(page_id.get() + 1);
        let mut page = pdf.page(page_id);
        page.parent(PAGE_TREE)
            .media_box(Rect::new(0.0, 0.0, PAGE_WIDTH, PAGE_HEIGHT))
            .contents(content_id);

        let mut resources = page.resources();
        resources.fonts().pairs(fonts.iter().copied());
        let mut pictures = resources.x_objects();
        pictures.pair(PICTURE, LARGE_CODE);
        if has_small_code {
            pictures.pair(SMALL_PICTURE, SMALL_CODE);
        }
        pictures.finish();
        resources.finish();
        page.finish();

        pdf.stream(content_id, &compress(content)?)
            .filter(Filter::FlateDecode);
    }

    Ok(())
}

/// Finds the QR text in the keywords of a PDF that this crate made. Base45 has no character that PDF escapes.
pub(crate) fn find_qr_text(pdf: &[u8]) -> Option<&str> {
    const KEYWORDS_START: &[u8] = b"/Keywords (";

    let position = pdf
        .windows(KEYWORDS_START.len())
        .position(|part| part == KEYWORDS_START)?;
    let keywords = pdf.get(position + KEYWORDS_START.len()..)?;
    let length = keywords
        .iter()
        .take(crate::qr::MAX_TEXT + 1)
        .position(|byte| *byte == b')')?;
    std::str::from_utf8(keywords.get(..length)?).ok()
}

#[cfg(test)]
#[path = "../../papers/tests/it/pdf_text.rs"]
mod pdf_text;

#[cfg(test)]
mod tests {
    use super::pdf_text::{contains_text, extract_lines};
    use super::*;
    use crate::print_details::Condition;
    use crate::record::{Outcome, Record};
    use crate::signer::{Algorithm, FileKey, Signer as _};

    fn sample_certificate(change: impl Fn(&mut Record)) -> Certificate {
        let vectors = serde_json::from_str::<serde_json::Value>(include_str!("../vectors/v1.json"));
        let stated = vectors.unwrap()["certificates"][0]["record"].to_string();
        let mut record = Record::from_json(&stated).unwrap();
        let key = FileKey::generate(Algorithm::Es256).unwrap();
        record.key_id = key.key_id().clone();
        change(&mut record);
        record.sign(&key).unwrap()
    }

    #[test]
    fn first_page_for_a_russian_reader_has_no_english_sentence() {
        let certificate = sample_certificate(|record| record.destination = "KZ".parse().unwrap());
        let details = PrintDetails {
            conditions: vec![Condition {
                en: "A passport is needed.".to_owned(),
                zh: "须有护照。".to_owned(),
            }],
            last_day_set_by: ("the export licence", "出口许可证"),
            odometer_km: Some(22_120),
            exporter_name: "丝途汽车".to_owned(),
            exporter_latin_name: "Situ Auto".to_owned(),
            russian: Some(crate::RussianDetails {
                conditions: vec!["Нужен паспорт.".to_owned()],
                last_day_set_by: "экспортная лицензия".to_owned(),
            }),
            ..PrintDetails::default()
        };

        let lines = extract_lines(&certificate.to_pdf(&details).unwrap());

        let second_page = lines
            .iter()
            .position(|line| line == "Export decision certificate");
        let first_page = lines[..second_page.unwrap()].join(" ");
        for expected in [
            "Казахстан",
            "Кто за него отвечает?",
            "Нужен паспорт.",
            "Situ Auto",
            "экспортная лицензия",
        ] {
            assert!(first_page.contains(expected), "{expected}: {first_page}");
        }
        for unwanted in [" the ", "passport", "/console"] {
            assert!(!first_page.contains(unwanted), "{unwanted}: {first_page}");
        }
    }

    #[test]
    fn short_field_values_do_not_wrap_next_to_long_ones() {
        let certificate = sample_certificate(|record| {
            record.decision.outcome = Outcome::PermittedByOverride;
            record.destination = "BA".parse().unwrap();
        });
        let details = PrintDetails {
            last_day_set_by: ("the inspection report", "检测报告"),
            contact: "Certificate office, Shanghai, +86 21 5555 0100, certificates@example.org"
                .into(),
            ..PrintDetails::default()
        };

        let lines = extract_lines(&certificate.to_pdf(&details).unwrap());

        let record = certificate.record();
        let fields = [
            print_content::decision_fields(Language::English, record, &details),
            print_content::issuance_fields(record, &details),
        ];
        for (label, value) in fields.iter().flatten() {
            assert!(lines.contains(value), "{label}: {value}");
        }
    }

    #[test]
    fn paper_has_the_decision_and_then_the_questions_of_the_verification_page() {
        let certificate = sample_certificate(|_| {});
        let details = PrintDetails {
            exporter_name: "远行汽车".to_owned(),
            ..PrintDetails::default()
        };

        let lines = extract_lines(&certificate.to_pdf(&details).unwrap());

        let text = lines.concat();
        let parts = [
            "Decision",
            "Is it genuine?",
            certificate.record().vehicle.vin.as_str(),
            "远行汽车",
            "What to do now",
        ];
        assert!(parts.map(|part| text.find(part).expect(part)).is_sorted());
        assert!(!contains_text(&lines, "[U+"));
    }

    #[test]
    fn conditions_never_overflow_into_the_lower_margin() {
        let certificate = sample_certificate(|_| {});
        let mut font = Fonts::default();
        for count in 0..60 {
            let condition = Condition {
                en: "a document".to_owned(),
                zh: "单证".to_owned(),
            };
            let details = PrintDetails {
                conditions: vec![condition; count],
                ..PrintDetails::default()
            };
            for page in draw_pages(&certificate, &details, &mut font) {
                let page = String::from_utf8_lossy(&page);
                let placed = page.lines().filter_map(|line| line.strip_suffix(" Tm"));
                let heights = placed.map(|matrix: &str| -> f32 {
                    matrix.rsplit(' ').next().unwrap().parse().unwrap()
                });
                let lowest = heights.fold(f32::MAX, f32::min);
                assert!(lowest > 30.0, "{count} conditions: {lowest}");
            }
        }
    }

    #[test]
    fn first_page_has_the_decision_and_the_car_in_type_of_nine_points_or_more() {
        let vectors: serde_json::Value =
            serde_json::from_str(include_str!("../vectors/v1.json")).unwrap();
        for vector in vectors["certificates"].as_array().unwrap() {
            let certificate = Certificate::from_qr_text(vector["qr"].as_str().unwrap()).unwrap();
            let mut font = Fonts::default();
            let content = draw_pages(&certificate, &PrintDetails::default(), &mut font);
            assert_eq!(content.len(), 2);
            let first_page = String::from_utf8_lossy(&content[0]);
            let sizes = first_page
                .lines()
                .filter_map(|line| line.strip_suffix(" Tf"));
            let smallest = sizes
                .map(|font| -> f32 { font.rsplit(' ').next().unwrap().parse().unwrap() })
                .reduce(f32::min);
            assert!(smallest.unwrap() >= 9.0, "{smallest:?}");

            let bare = |text: &str| text.split_whitespace().collect::<String>();
            let page = bare(
                &extract_lines(&certificate.to_pdf(&PrintDetails::default()).unwrap()).concat(),
            );
            let (_, record) = page.split_once("Decision").unwrap();
            assert!(record.contains(certificate.record().vehicle.vin.as_str()));
            assert!(!page.contains('='), "{page}");
            assert!(page.contains("Notanofficialpermit"));
            assert!(page.contains("Nophotographispartofthispage"));
            assert!(!page.contains("Photograph") && !page.contains("和照片"));
            assert_eq!(
                page.contains("NOAUTHORITYKNOWN"),
                certificate.record().simulated
            );
        }
    }
}
