//! Says in words what was read in a scan.

use askama::Template;
use tongguan_api::clearance::v1::{CarScans, ComparedScan, ScanPlace, ScanState};
use tongguan_language::Language;

use super::file_names::{VIN_LENGTH, find_other_car};
use super::{INSPECTION_REPORT, OWN_DOCUMENTS, REGISTRATION_CERTIFICATE, ScanOfCar};
use crate::address::Url;
use crate::documents::DocumentNames;
use crate::texts::text;

/// The style of a finding that needs a look.
const DOUBTFUL: &str = "waiting";

/// A typed value that scans are searched for.
#[derive(Clone, Copy)]
pub(in crate::pages) enum TypedValue {
    Vin,
    FirstRegistration,
    Odometer,
}

impl TypedValue {
    /// The document that proves the value. The exporter's own papers only repeat what was typed.
    fn proving_document(self) -> &'static str {
        match self {
            Self::Vin | Self::FirstRegistration => REGISTRATION_CERTIFICATE,
            Self::Odometer => INSPECTION_REPORT,
        }
    }

    /// The finding in the proving document, which may be several files. `None` if the car has no scan of it.
    pub(in crate::pages) fn find_in_proof(
        self,
        car: &CarScans,
        batch_id: &str,
        language: Language,
    ) -> Option<ValueFinding> {
        ScanOfCar::list(car)
            .into_iter()
            .filter(|entry| entry.scan.code == self.proving_document())
            .max_by_key(|entry| {
                (
                    entry.place_of(self).is_some() && entry.scan.other_vins.is_empty(),
                    entry.scan.state() == ScanState::Waiting,
                    entry.scan.state() != ScanState::Read,
                )
            })?
            .describe_finding(self, batch_id, language)
    }
}

/// "found on page 2", "not found" or "not read", as a link to that page.
#[derive(Template)]
#[template(
    source = r#"<a class="finding tag {{ class }}" href="{{ url }}">{{ text }}</a>"#,
    ext = "html"
)]
pub(in crate::pages) struct ValueFinding {
    text: String,
    class: &'static str,
    url: Url,
    /// True if the proving document was read, and lacks the value or has the VIN of another car.
    is_missing: bool,
}

impl ValueFinding {
    /// The page to look at, if the proving document lacks the value.
    pub(in crate::pages) fn doubtful_page(&self) -> Option<&Url> {
        self.is_missing.then_some(&self.url)
    }
}

impl ScanOfCar<'_> {
    fn place_of(self, value: TypedValue) -> Option<ScanPlace> {
        match value {
            TypedValue::Vin => self.scan.vin_place,
            TypedValue::FirstRegistration => self.scan.first_registered_place,
            TypedValue::Odometer => self.scan.odometer_place,
        }
    }

    /// `None` if nothing was typed.
    pub(super) fn describe_finding(
        self,
        value: TypedValue,
        batch_id: &str,
        language: Language,
    ) -> Option<ValueFinding> {
        match value {
            TypedValue::FirstRegistration if self.car.first_registered.is_none() => return None,
            TypedValue::Odometer if self.car.odometer_km.is_none() => return None,
            _ => {}
        }

        let scan = self.scan;
        let place = self.place_of(value);
        let text = match (scan.state(), place) {
            (_, Some(place)) if place.without_label => {
                text!(language, "scan-date-occurs", page = place.page_number)
            }
            (_, Some(place)) if place.embedded_only => {
                text!(language, "scan-found-in-text", page = place.page_number)
            }
            (_, Some(place)) => text!(language, "scan-found", page = place.page_number),
            (ScanState::Read, None)
                if !matches!(value, TypedValue::Vin) && scan.code != value.proving_document() =>
            {
                text!(language, "scan-not-expected").to_owned()
            }
            (ScanState::Read, None) if scan.pages_read < scan.page_count => text!(
                language,
                "scan-not-found-in-part",
                read = scan.pages_read,
                pages = scan.page_count
            ),
            (ScanState::Read, None) => text!(language, "scan-not-found").to_owned(),
            (ScanState::Waiting, None) => text!(language, "scan-waiting").to_owned(),
            (ScanState::NotRead | ScanState::Unspecified, None) => {
                text!(language, "scan-not-read").to_owned()
            }
        };
        let is_proof = scan.state() == ScanState::Read && scan.code == value.proving_document();
        let is_this_cars = place.is_some() && scan.other_vins.is_empty();
        let class = match place {
            Some(place) if is_this_cars && !place.embedded_only && !place.without_label => "done",
            _ if is_proof => DOUBTFUL,
            _ => "",
        };

        let page = place.map_or_default(|place| place.page_number.to_string());
        Some(ValueFinding {
            text,
            class,
            is_missing: is_proof && !is_this_cars,
            url: self.viewer_url(batch_id).with_query(&[("page", &page)]),
        })
    }

    /// A warning if the text or the name of the file is that of another car. A foreign VIN can be misread, so a registration
    /// certificate without the car's own gets a warning too.
    pub(in crate::pages) fn warn_of_other_car(self, language: Language) -> Option<String> {
        if !self.scan.other_vins.is_empty() {
            return Some(text!(
                language,
                "scan-other-vin",
                vins = self.scan.other_vins.join(", ")
            ));
        }
        let is_proof =
            |scan: &ComparedScan| !scan.replaced && scan.code == REGISTRATION_CERTIFICATE;
        let lacks_vin =
            |scan: &ComparedScan| scan.state() == ScanState::Read && scan.vin_place.is_none();
        if is_proof(self.scan)
            && self
                .car
                .scans
                .iter()
                .filter(|scan| is_proof(scan))
                .all(lacks_vin)
        {
            return Some(text!(language, "scan-vin-not-found").to_owned());
        }

        let number = find_other_car(&self.scan.file_name, &self.car.vin)
            .filter(|_| self.scan.vin_place.is_none())
            // The six digits in the name of a contract or an invoice are its own number.
            .filter(|number| {
                number.len() == VIN_LENGTH || OWN_DOCUMENTS.contains(&self.scan.code.as_str())
            })?;
        Some(text!(language, "scan-other-name", number = number))
    }
}

/// The scans that seem to be another car's, each as a sentence with its page in the viewer.
pub(in crate::pages) fn describe_foreign_scans(
    car: &CarScans,
    names: &DocumentNames,
    batch_id: &str,
    language: Language,
) -> Vec<(String, Url)> {
    ScanOfCar::list(car)
        .into_iter()
        .filter_map(|entry| {
            let warning = entry.warn_of_other_car(language)?;
            let sentence = text!(
                language,
                "scan-warning",
                document = names.name_of(&entry.scan.code),
                warning = warning
            );
            Some((sentence, entry.viewer_url(batch_id)))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use tongguan_api::google::r#type::Date;

    use super::*;

    /// Describes the first registration in a registration certificate that was read.
    fn find_date_at(place: Option<ScanPlace>) -> ValueFinding {
        let car = CarScans {
            first_registered: Some(Date::default()),
            scans: vec![ComparedScan {
                code: REGISTRATION_CERTIFICATE.to_owned(),
                state: ScanState::Read.into(),
                first_registered_place: place,
                ..ComparedScan::default()
            }],
            ..CarScans::default()
        };
        TypedValue::FirstRegistration
            .find_in_proof(&car, "", Language::English)
            .unwrap()
    }

    #[test]
    fn application_warns_only_of_a_value_that_its_scan_lacks() {
        let embedded = ScanPlace {
            embedded_only: true,
            ..ScanPlace::default()
        };

        assert!(find_date_at(None).doubtful_page().is_some());
        assert!(find_date_at(Some(embedded)).doubtful_page().is_none());
    }

    #[test]
    fn date_without_its_label_is_not_called_found() {
        let place = ScanPlace {
            page_number: 2,
            without_label: true,
            embedded_only: false,
        };

        let finding = find_date_at(Some(place));

        assert_eq!(
            finding.text,
            "the date occurs on page 2, but not as the registration"
        );
        assert_eq!(finding.class, DOUBTFUL);
    }
}
