//! The printable HTML page: self-contained, in six languages, for A4 paper and for phone screens.

use std::fmt::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use tongguan_language::Language::English;
use tongguan_language::headline::HeadlineKind;
use tongguan_language::{message, text};

use crate::certificate::Certificate;
use crate::demands::Level;
use crate::error::{Error, Result, Violation};
use crate::print_content::{self, PrintedHeadline, bilingual};
use crate::print_details::{Photograph, PrintDetails};
use crate::qr;
use crate::record::Record;
use crate::values::Digest;

/// The text before the QR text in the page.
const QR_TEXT_ATTRIBUTE: &str = "data-certificate=\"";

impl Photograph<'_> {
    /// The photograph as a `data:` URI for the page. Fails unless it is the JPEG or PNG whose digest the certificate states.
    fn to_data_uri(self, record: &Record) -> Result<String> {
        const MAX_BYTES: usize = 4 * 1024 * 1024;

        let invalid_photograph =
            |problem: &str| Error::invalid(vec![Violation::new("photograph", problem)]);

        let media_type = match self.bytes {
            [0xff, 0xd8, 0xff, ..] => "image/jpeg",
            [0x89, b'P', b'N', b'G', ..] => "image/png",
            _ => return Err(invalid_photograph("is neither JPEG nor PNG")),
        };

        if self.bytes.len() > MAX_BYTES {
            return Err(invalid_photograph("is larger than 4 MiB"));
        }
        // A photograph that the certificate does not name could show any car.
        if record.vehicle.photograph != Some(Digest::of(self.bytes)) {
            return Err(invalid_photograph(
                "does not match the digest in the certificate",
            ));
        }

        Ok(format!(
            "data:{media_type};base64,{}",
            STANDARD.encode(self.bytes)
        ))
    }
}

impl Certificate {
    /// The HTML page, with the data that the issuer prints beside the record. It leads with English
    /// for every reader, because it also has the summaries in six languages.
    pub fn to_html(&self, details: &PrintDetails<'_>) -> Result<String> {
        let details = &PrintDetails {
            russian: None,
            ..details.clone()
        };
        let record = self.record();

        let qr_text = self.to_qr_text()?;
        let (title, chinese) = print_content::titles(English);
        let photograph = match details.photograph {
            Some(photograph) => format!(
                "<figure class=\"photo\"><img alt=\"{}\" src=\"{}\"></figure>",
                bilingual(English, message!("certificate-photograph")),
                photograph.to_data_uri(record)?
            ),
            None => String::new(),
        };

        let mut page = format!(
            "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\
             <meta name=\"viewport\" content=\"width=device-width\"><title>{vin}</title>\
             <style>{STYLE}</style></head>\n<body {QR_TEXT_ATTRIBUTE}{text}\">\n<header><h1>{title}<span lang=\"zh\">{chinese}</span></h1>\
             <dl class=\"number\"><dt>{number}</dt><dd>{id}</dd></dl></header>\
             {headline}{findings}<p class=\"notice\">{notice}</p>\n<section class=\"top\">\
             <div class=\"left\">{is_genuine}{second}{is_this_car}{photograph}{car}</div><figure class=\"qr\">{code}\
             <figcaption>{scan}</figcaption></figure></section>\n{who}{papers}{sources}\
             {found}{decision}{demands}{what_now}<p class=\"notice\">{action}</p>{conditions}\n<section class=\"words\">",
            vin = escape_html(record.vehicle.vin.as_str()),
            text = escape_html(&qr_text),
            number = bilingual(English, message!("certificate-number")),
            id = record.id,
            action = print_content::action_line(English, record, details),
            is_genuine = render_question(message!("certificate-question-genuine")),
            is_this_car = render_question(message!("certificate-question-car")),
            who = render_question(message!("certificate-question-who")),
            found = render_question(message!("certificate-question-found")),
            what_now = render_question(message!("certificate-question-action")),
            notice = bilingual(English, message!("certificate-notice")),
            headline = render_headline(&print_content::headline(English, record, details)),
            findings = render_cautions(&print_content::caution_lines(English, details)),
            decision = render_fields(
                "band",
                &print_content::decision_fields(English, record, details)
            ),
            demands = render_demands(&print_content::demand_rows(English, details)),
            sources = render_sources(&print_content::source_rows(details)),
            conditions = render_conditions(&print_content::condition_lines(record, details)),
            car = render_fields("car", &print_content::car_fields(English, record, details)),
            second = render_verification_link(details.verification_url(record.id))?,
            code = qr::to_svg(&qr_text)?,
            scan = bilingual(English, message!("certificate-scan-caption")),
            papers = render_fields("papers", &print_content::issuance_fields(record, details)),
        );
        write_summaries(&mut page, record, details);
        page.push_str("</section>\n");

        if print_content::has_unsigned_data(details) {
            let footnote = bilingual(English, message!("certificate-unsigned-footnote"));
            // Writing to a String cannot fail.
            let _ = writeln!(page, "<p class=\"beside\">{footnote}</p>");
        }
        write_record_fields(&mut page, record, details)?;
        page.push_str("\n</body></html>\n");

        Ok(page)
    }
}

/// Appends the certificate's one-paragraph summary to the page, once in each summary language.
fn write_summaries(page: &mut String, record: &Record, details: &PrintDetails<'_>) {
    for language in print_content::SUMMARY_LANGUAGES {
        let direction = text!(language, "certificate-text-direction");
        let summary = print_content::summarise_record(record, language, isolate_text_direction);
        let headline = print_content::summary_headline(record, details, language);
        let warning = escape_html(&print_content::summary_warning(details, language));
        let no_photograph = match details.photograph {
            Some(_) => "",
            None => text!(language, "certificate-no-photograph"),
        };

        // Writing to a String cannot fail.
        let _ = write!(
            page,
            "<div dir=\"{direction}\"><h2>{name}</h2><p lang=\"{code}\" dir=\"{direction}\"><b>{headline}</b> {summary} {no_photograph} <b>{warning}</b></p></div>",
            name = language.native_name(),
            code = language.code()
        );
    }
}

/// Writes every field of the signed record.
fn write_record_fields(
    page: &mut String,
    record: &Record,
    details: &PrintDetails<'_>,
) -> Result<()> {
    let heading = bilingual(English, message!("certificate-record-heading"));
    // Writing to a String cannot fail.
    let _ = write!(page, "<section class=\"all\"><h2>{heading}</h2>");

    for (field, value) in record.fields()? {
        let hidden = if print_content::is_only_for_programs(&field, record, details) {
            " hidden"
        } else {
            ""
        };
        let field = escape_html(&field);
        let value = escape_html(&value);
        let _ = write!(
            page,
            "<span{hidden}>{field} <b data-field=\"{field}\">{value}</b></span> "
        );
    }

    page.push_str("</section>");
    Ok(())
}

/// Renders how the car met the four demands; empty if there are no rows.
fn render_demands(rows: &[print_content::DemandRow]) -> String {
    if rows.is_empty() {
        return String::new();
    }

    let heading = escape_html(&print_content::demands_heading(English));
    let mut table = format!("<section class=\"demands\"><h2>{heading}</h2><dl>");
    for row in rows {
        let level = match row.level {
            Level::Attested => "attested",
            Level::ExportersWord => "own",
            Level::NotChecked => "unchecked",
            Level::NotMet => "unmet",
        };
        let notable = if row.is_notable { " notable" } else { "" };
        // Writing to a String cannot fail.
        let _ = write!(
            table,
            "<div class=\"{level}{notable}\"><dt>{}<b>{}</b></dt><dd>{}</dd></div>",
            escape_html(&row.label),
            escape_html(&row.level_label),
            escape_html(&row.text)
        );
    }
    table.push_str("</dl></section>");
    table
}

/// Renders the section that says who stands behind the facts; empty if there are no rows.
fn render_sources(rows: &[print_content::SourceRow]) -> String {
    if rows.is_empty() {
        return String::new();
    }

    let heading = bilingual(English, message!("certificate-sources-heading"));
    let mut table = format!("<section class=\"sources\"><h2>{heading}</h2><dl>");
    for row in rows {
        let class = if row.is_declared_only {
            " class=\"own\""
        } else {
            ""
        };
        // Writing to a String cannot fail.
        let _ = write!(
            table,
            "<div{class}><dt>{}</dt><dd>{}</dd></div>",
            escape_html(&row.label),
            escape_html(&row.text)
        );
    }
    table.push_str("</dl></section>");
    table
}

fn render_question(question: tongguan_language::Message) -> String {
    format!(
        "<h2 class=\"question\">{}</h2>",
        bilingual(English, question)
    )
}

fn render_headline(headline: &PrintedHeadline) -> String {
    let PrintedHeadline {
        kind,
        title,
        meaning,
        watermark,
    } = headline;
    let class = match kind {
        HeadlineKind::Test => "test",
        HeadlineKind::RecordedByAuthority => "recorded",
        _ => "unconfirmed",
    };

    let watermark = watermark
        .as_ref()
        .map(|words| format!("<div class=\"mark\">{words}</div>"));
    format!(
        "<p class=\"headline {class}\"><b>{title}</b>{meaning}</p>{}",
        watermark.unwrap_or_default()
    )
}

/// Renders each line as a warning.
fn render_cautions(lines: &[String]) -> String {
    lines
        .iter()
        .flat_map(|line| {
            [
                "<p class=\"finding\">".to_owned(),
                escape_html(line),
                "</p>".to_owned(),
            ]
        })
        .collect()
}

/// The conditions as an HTML list; empty if there are none.
fn render_conditions(lines: &[String]) -> String {
    if lines.is_empty() {
        return String::new();
    }

    let items: String = lines
        .iter()
        .flat_map(|line| ["<li>".to_owned(), escape_html(line), "</li>".to_owned()])
        .collect();
    let title = bilingual(English, message!("certificate-conditions-heading"));
    format!("<section class=\"conditions\"><h2>{title}</h2><ul>{items}</ul></section>")
}

/// The small code that opens the verification page, if the issuer has one.
fn render_verification_link(address: Option<String>) -> Result<String> {
    let Some(address) = address else {
        return Ok(format!(
            "<p class=\"notice\">{}</p>",
            bilingual(English, message!("certificate-how-to-check"))
        ));
    };

    let code = qr::to_svg(&address)?;
    let url = escape_html(&address);
    let caption = bilingual(English, message!("certificate-page-caption"));
    Ok(format!(
        "<figure class=\"page\">{code}<figcaption>{caption}<br><b>{url}</b></figcaption></figure>"
    ))
}

/// Labels and values as an HTML list.
fn render_fields(class: &str, fields: &[print_content::LabelledValue]) -> String {
    let mut list = format!("<dl class=\"{class}\">");
    for (label, value) in fields {
        let value = escape_html(value);
        // Writing to a String cannot fail.
        let _ = write!(list, "<div><dt>{label}</dt><dd>{value}</dd></div>");
    }
    list.push_str("</dl>");
    list
}

/// Escapes a value and wraps it in `<bdi>`, so that Latin names and numbers keep their direction inside Arabic text.
fn isolate_text_direction(text: &str) -> String {
    // A short value, such as a date or a number, must not break at its hyphens; a make and model may.
    let class = if text.len() <= 20 {
        " class=\"whole\""
    } else {
        ""
    };
    format!("<bdi{class}>{}</bdi>", escape_html(text))
}

fn escape_html(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\'' => escaped.push_str("&#39;"),
            _ => escaped.push(character),
        }
    }
    escaped
}

/// Finds the QR text inside a page that this crate rendered.
pub(crate) fn find_qr_text(page: &str) -> Option<&str> {
    if !page.starts_with("<!DOCTYPE html>") {
        return None;
    }
    let (_, rest) = page.split_once(QR_TEXT_ATTRIBUTE)?;
    rest.split_once('"').map(|(text, _)| text)
}

const STYLE: &str = include_str!("html/page.css");
