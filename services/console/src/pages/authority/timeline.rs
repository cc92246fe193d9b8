//! The history of a car as one timeline on its page, across its cases, its earlier VINs and all tenants.

use askama::Template;
use tongguan_api::clearance::v1::{Car, CarHistory, GetCarHistoryRequest, HistoryEntry};

use crate::address;
use crate::locale::Locale;
use crate::pages::PageContext;
use crate::reasons::describe_reason;
use crate::texts::text;

#[derive(Template)]
#[template(path = "authority/timeline.html")]
pub(in crate::pages) struct Timeline {
    locale: Locale,
    case_id: String,
    vin: String,
    history: CarHistory,
    is_officer: bool,
}

impl Timeline {
    pub(in crate::pages) async fn fetch(context: &PageContext, car: &Car) -> Self {
        let query = GetCarHistoryRequest {
            case_id: car.case_id.clone(),
        };
        let history = context.gateway.call(&query).await.unwrap_or(CarHistory {
            entries: Vec::new(),
            incomplete: true,
        });

        Self {
            locale: context.request.locale(),
            case_id: car.case_id.clone(),
            vin: car.vin.clone(),
            history,
            is_officer: context.user.has_scope("clearance.override"),
        }
    }

    pub(super) fn has_stop(&self) -> bool {
        self.history
            .entries
            .iter()
            .any(|entry| entry.kind == "STOP")
    }

    /// An inspection body's finding is dismissed in its report, so its entry has no id.
    pub(super) fn has_finding_of_body(&self) -> bool {
        self.history.entries.iter().any(|entry| {
            entry.entry_id.is_empty()
                && entry
                    .finding
                    .as_ref()
                    .is_some_and(|finding| !finding.id.is_empty())
        })
    }

    fn is_worth_reading(&self) -> bool {
        self.history.incomplete || self.history.entries.iter().any(|entry| entry.notable)
    }
}

/// The heading of an entry, and its observation in words.
pub(super) fn describe_entry(entry: &HistoryEntry, locale: &Locale) -> (String, String) {
    let language = locale.language;
    let heading = match entry.kind.as_str() {
        "FINDING" => text!(language, "authority-timeline-finding"),
        "READING" => text!(language, "authority-timeline-reading"),
        "LOW_MILEAGE" => text!(language, "authority-timeline-low-mileage"),
        "DIFFERENCE" => text!(language, "authority-timeline-difference"),
        "HOLD" => text!(language, "authority-timeline-hold"),
        "CORRECTION" => text!(language, "authority-timeline-correction"),
        "STOP" => text!(language, "authority-timeline-stop"),
        event => locale.case_event_label(event),
    };

    let mut details: Vec<String> = entry
        .differing_fields
        .iter()
        .map(|field| {
            locale
                .compared_field_label(to_compared_field(field))
                .to_owned()
        })
        .collect();
    details.extend(
        entry
            .finding
            .as_ref()
            .map(|finding| locale.describe_car_finding(finding)),
    );
    details.extend(
        entry
            .reason
            .as_ref()
            .map(|reason| describe_reason(reason, locale)),
    );
    if let Some(reading) = &entry.reading
        && let Some(odometer) = &reading.odometer
    {
        details.push(
            super::application_row::describe_odd_reading(reading, locale)
                .unwrap_or_else(|| locale.describe_reading(odometer, reading.date.as_ref())),
        );
    }
    (heading.to_owned(), details.join(", "))
}

/// The registry's name for a value that customs reads on the car.
fn to_compared_field(seen_field: &str) -> &str {
    match seen_field {
        "engine_tail" => "engine_number",
        "battery_tail" => "battery_id",
        "make" => "brand",
        field => field,
    }
}
