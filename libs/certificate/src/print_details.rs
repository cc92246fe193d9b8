//! Data that is printed beside the signed record, and the printed form of record values.

use time::{Date, Duration, OffsetDateTime};
use tongguan_language::Language;
use tongguan_language::headline::{Headline, HeadlineKind};
use tongguan_vocabulary::day_in_china;
use tongguan_vocabulary::evidence::CarFinding;
use uuid::Uuid;

use crate::demands::Demands;
use crate::record::Record;
use crate::sources::Sources;

/// Additional data from the issuer. It is printed but not signed; empty fields are omitted.
#[derive(Debug, Clone, Default)]
pub struct PrintDetails<'a> {
    /// The photograph that the certificate names; the PDF does not show it.
    pub photograph: Option<Photograph<'a>>,
    /// The conditions that are still open.
    pub conditions: Vec<Condition>,
    /// Reading of the odometer in kilometres.
    pub odometer_km: Option<u64>,
    /// The limit that sets the last day, in English and Chinese, such as the export licence; empty if the issuer does not state it.
    pub last_day_set_by: (&'a str, &'a str),
    /// A contact for questions, such as an office with its telephone number.
    pub contact: String,
    /// Address of a page that verifies certificates; a second, small code opens it.
    pub verification_page: String,
    /// What the certificate calls itself. Without it, the page says that the issuer was not asked.
    pub headline: Option<Headline>,
    /// Who stands behind the facts of the decision.
    pub sources: Option<Sources>,
    /// How the car met the four demands.
    pub demands: Option<Demands>,
    /// The findings about the car on the day of printing.
    pub findings: Vec<CarFinding>,
    /// The registered name of the exporter, of whom the record has only the code.
    pub exporter_name: String,
    /// The same name in Latin letters.
    pub exporter_latin_name: String,
    /// If present, the first page of the PDF has Russian in the place of English.
    pub russian: Option<RussianDetails>,
}

/// The Russian of the texts in [`PrintDetails`]. English stands in for a missing one.
#[derive(Debug, Clone, Default)]
pub struct RussianDetails {
    /// The conditions, in the same order.
    pub conditions: Vec<String>,
    /// The limit that sets the last day.
    pub last_day_set_by: String,
}

/// A photograph for the page.
#[derive(Debug, Clone, Copy)]
pub struct Photograph<'a> {
    /// The JPEG or PNG file, recognised by its first bytes; at most 4 MiB.
    pub bytes: &'a [u8],
}

/// A document or an action that is still required.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Condition {
    /// In English.
    pub en: String,
    /// In Chinese.
    pub zh: String,
}

impl PrintDetails<'_> {
    /// The language that stands before the Chinese.
    pub(crate) fn lead_language(&self) -> Language {
        if self.russian.is_some() {
            Language::Russian
        } else {
            Language::English
        }
    }

    pub(crate) fn names_exporter(&self) -> bool {
        !self.exporter_name.is_empty() || !self.exporter_latin_name.is_empty()
    }

    pub(crate) fn headline_kind(&self, record: &Record) -> HeadlineKind {
        let without_issuer = HeadlineKind::without_issuer(record.simulated);
        self.headline
            .as_ref()
            .map_or(without_issuer, |headline| headline.kind)
    }

    /// The address that the small QR code opens: the verification page with the certificate's id. `None` without such a page.
    pub(crate) fn verification_url(&self, id: Uuid) -> Option<String> {
        let page = self.verification_page.trim();
        let separator = if page.contains('?') { '&' } else { '?' };
        (!page.is_empty()).then(|| format!("{page}{separator}certificate={id}"))
    }
}

/// True for the text of the small QR code on a printed certificate: the address of the verification page with a certificate id.
pub(crate) fn is_verification_url(text: &str) -> bool {
    let id = text.rsplit_once("certificate=").map(|(_, id)| id);
    id.is_some_and(|id| Uuid::try_parse(id).is_ok())
}

/// The last day on which the car may leave China under the certificate.
pub(crate) fn last_day_to_leave_china(record: &Record) -> Date {
    let end = OffsetDateTime::from(record.expires_at) - Duration::SECOND;
    let last = day_in_china(end);
    record.decision.ship_by.map_or(last, |day| day.min(last))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn verification_url_is_the_configured_page_with_the_certificate_id() {
        let details = |page: &str| PrintDetails {
            verification_page: page.to_owned(),
            ..PrintDetails::default()
        };
        let id = Uuid::from_u128(7);

        assert_eq!(details(" ").verification_url(id), None);
        assert_eq!(
            details("https://example.org/verify")
                .verification_url(id)
                .unwrap(),
            format!("https://example.org/verify?certificate={id}")
        );

        let address = details("https://example.org/?lang=ru")
            .verification_url(id)
            .unwrap();
        assert!(address.contains("?lang=ru&certificate="));
        assert!(is_verification_url(&address));
        for other in ["https://example.org/?certificate=7", "TG1:ABC"] {
            assert!(!is_verification_url(other), "{other}");
        }
    }
}
