//! One repair visit, read from a raw row: each value keeps its origin, and each flaw gets a code instead of dropping the row.

use std::borrow::Cow;
use std::collections::BTreeMap;

use aws_lc_rs::digest::{Context, SHA256};
use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_damage::states_odometer_replacement;
use tongguan_vocabulary::{Odometer, OdometerUnit};

use super::fields::{FIELDS, find_field_by_alias};
use super::odometer::{OdometerValue, Reading, ReadingSource};
use super::text::{
    ParsedMileage, normalise_plate, normalise_text, parse_day, parse_decimal, parse_mileage,
    rounding_step_of_mileage_text,
};

/// Pairs of field name and text, as sent.
pub(crate) type NameValuePairs = Vec<(String, String)>;

/// One repair visit as a source sent it: the names and texts of its fields, jobs and parts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RawRepairRow {
    pub(crate) basic: NameValuePairs,
    pub(crate) jobs: Vec<NameValuePairs>,
    pub(crate) parts: Vec<NameValuePairs>,
}

/// Whether a record counts for the car's history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) enum RecordUsage {
    #[default]
    Counted,
    /// The record repeats another one.
    Folded,
    /// The record may belong to another car.
    SetAside,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct RepairJob {
    pub(crate) name: String,
    pub(crate) hours: Option<f64>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ReplacedPart {
    pub(crate) name: String,
    pub(crate) code: String,
    pub(crate) quantity: Option<f64>,
}

/// One repair visit.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct RepairRecord {
    /// Hash of the whole content.
    pub(crate) key: String,
    /// Hash that stays the same if the content of the visit changes.
    pub(crate) identity: String,
    pub(crate) source: String,
    /// VIN as sent.
    pub(crate) vin: String,
    /// Plate as sent; only used to tell cars apart, never shown.
    pub(crate) plate: String,
    pub(crate) shop: String,
    pub(crate) shop_code: String,
    /// True if the maker's headquarters uploaded the record.
    pub(crate) headquarters: bool,
    /// Number of the settlement list.
    pub(crate) list_number: String,
    pub(crate) intake: Option<Date>,
    pub(crate) settled: Option<Date>,
    pub(crate) odometer: Option<Odometer>,
    pub(crate) fault: String,
    pub(crate) jobs: Vec<RepairJob>,
    pub(crate) parts: Vec<ReplacedPart>,
    #[serde(rename = "standing")]
    pub(crate) usage: RecordUsage,
    /// Codes that explain why the record is folded or set aside.
    pub(crate) standing_codes: Vec<String>,
    /// Key of the record that this one repeats.
    pub(crate) folded_into: String,
    /// Codes of the flaws found while reading.
    pub(crate) quality: Vec<String>,
    /// Our field name, name on the wire, and text as sent; without VIN and plate.
    pub(crate) origins: Vec<(String, String, String)>,
}

/// The fields of a record that a hash covers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum HashScope {
    /// Shop and list number, or shop and day without a list number. They stay the same if the record is edited.
    VisitIdentity,
    WholeContent,
}

/// More hours than this are a price: one large chain writes prices into this field.
const MAX_JOB_HOURS: f64 = 60.0;

impl RepairRecord {
    /// Parses a source's row into a record. A flawed value adds a quality code instead of dropping the row. `None` if the
    /// row has no known field of a visit.
    pub(crate) fn from_row(source: &str, row: &RawRepairRow, today: Date) -> Option<Self> {
        const MAX_ORIGIN_CHARS: usize = 200;

        let mut record = Self {
            source: source.to_owned(),
            ..Self::default()
        };

        let mut has_known_field = false;
        // Returns the normalised text of a field, or `None` if it is absent or blank. Also keeps the text as sent in
        // `origins`, except for the VIN and the plate.
        let mut read_field = |field: &str| -> Option<String> {
            let (source_field, text) = find_field_by_alias(&FIELDS.record, field, &row.basic)?;
            has_known_field = true;
            if !matches!(field, "vin" | "plate") {
                let sent: String = text.chars().take(MAX_ORIGIN_CHARS).collect();
                record
                    .origins
                    .push((field.to_owned(), source_field.clone(), sent));
            }
            (!FIELDS.is_blank_value(text)).then(|| normalise_text(text).into_owned())
        };

        let vin = read_field("vin").map(|vin| vin.to_uppercase());
        let plate = read_field("plate").map(|sent| normalise_plate(&sent));
        record.shop = read_field("shop").unwrap_or_default();
        record.shop_code = read_field("shop_code").unwrap_or_default();
        let list_number = read_field("list_number");
        let intake = read_field("intake");
        let settled = read_field("settled");
        let odometer = read_field("odometer");
        let fault = read_field("fault");
        record.headquarters = read_field("headquarters")
            .is_some_and(|text| matches!(text.to_lowercase().as_str(), "1" | "true" | "是" | "y"));
        if !has_known_field {
            return None;
        }

        record.add_quality_code_if(vin.is_none(), "VIN_BLANK");
        record.add_quality_code_if(plate.is_none(), "PLATE_BLANK");
        record.add_quality_code_if(list_number.is_none(), "LIST_NUMBER_BLANK");
        record.vin = vin.unwrap_or_default();
        record.plate = plate.unwrap_or_default();
        record.list_number = list_number.unwrap_or_default();

        record.parse_and_set_dates(intake.as_deref(), settled.as_deref(), today);
        record.parse_and_set_odometer(odometer.as_deref());
        record.set_fault_description(fault);

        record.jobs = row
            .jobs
            .iter()
            .filter_map(|pairs| parse_repair_job(pairs, &mut record.quality))
            .collect();
        record.parts = row
            .parts
            .iter()
            .filter_map(|pairs| parse_replaced_part(pairs, &mut record.quality))
            .collect();
        record.quality.dedup();

        record.identity = record.compute_hash(HashScope::VisitIdentity);
        record.key = record.compute_hash(HashScope::WholeContent);
        Some(record)
    }

    fn add_quality_code_if(&mut self, applies: bool, code: &str) {
        if applies {
            self.quality.push(code.to_owned());
        }
    }

    /// Sets the days of intake and settlement, and adds a quality code if one is unreadable or impossible.
    fn parse_and_set_dates(&mut self, intake: Option<&str>, settled: Option<&str>, today: Date) {
        self.intake = intake.and_then(parse_day);
        self.settled = settled.and_then(parse_day);

        self.add_quality_code_if(
            intake.is_some() && self.intake.is_none(),
            "INTAKE_UNREADABLE",
        );
        self.add_quality_code_if(
            settled.is_some() && self.settled.is_none(),
            "SETTLED_UNREADABLE",
        );

        let backwards = self
            .intake
            .zip(self.settled)
            .is_some_and(|(intake, settled)| settled < intake);
        self.add_quality_code_if(backwards, "SETTLED_BEFORE_INTAKE");
        self.add_quality_code_if(self.day().is_some_and(|day| day > today), "DATE_IN_FUTURE");
    }

    /// Sets the odometer value, and adds a quality code if it is missing, unreadable, or in an unusual unit.
    fn parse_and_set_odometer(&mut self, text: Option<&str>) {
        match text.map(parse_mileage) {
            None | Some(ParsedMileage::Blank) => self.add_quality_code_if(true, "MILEAGE_BLANK"),
            Some(ParsedMileage::Unreadable) => self.add_quality_code_if(true, "MILEAGE_UNREADABLE"),
            Some(ParsedMileage::Shows { odometer, wan }) => {
                self.add_quality_code_if(wan, "MILEAGE_IN_WAN_KM");
                self.add_quality_code_if(odometer.unit == OdometerUnit::Mile, "MILEAGE_IN_MILES");
                self.odometer = Some(odometer);
            }
        }
    }

    /// Sets the description of the fault, unless it is a stock phrase without information.
    fn set_fault_description(&mut self, fault: Option<String>) {
        let fault = fault.unwrap_or_default();
        let is_stock_phrase = FIELDS.fixed_faults.contains(&fault);
        self.add_quality_code_if(is_stock_phrase, "FAULT_FIXED_PHRASE");
        if !is_stock_phrase {
            self.fault = fault;
        }
    }

    /// Day of intake, or of settlement if there is no intake. If the settlement comes first, the earlier day counts.
    pub(crate) fn day(&self) -> Option<Date> {
        match (self.intake, self.settled) {
            (Some(intake), Some(settled)) => Some(intake.min(settled)),
            (intake, settled) => intake.or(settled),
        }
    }

    /// The free texts of the record: jobs, parts and the fault.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &str> {
        let jobs = self.jobs.iter().map(|job| job.name.as_str());
        let parts = self.parts.iter().map(|part| part.name.as_str());
        jobs.chain(parts)
            .chain([self.fault.as_str()])
            .filter(|text| !text.is_empty())
    }

    /// Key to compare shops: the code, or the name if there is no code.
    pub(crate) fn shop_code_or_name(&self) -> &str {
        if self.shop_code.is_empty() {
            &self.shop
        } else {
            &self.shop_code
        }
    }

    /// The odometer reading of this visit, if there is one.
    pub(crate) fn odometer_reading(&self) -> Option<Reading> {
        Some(Reading {
            meter: OdometerValue::Shows(self.odometer?),
            date: self.day()?,
            source: if self.headquarters {
                ReadingSource::Headquarters
            } else {
                ReadingSource::Shop
            },
            party: self.shop_code_or_name().to_owned(),
            document: self.list_number.clone(),
            replaced: self.texts().any(states_odometer_replacement),
            other_car: self.usage == RecordUsage::SetAside,
            rounded_to: self.rounding_step_km(),
        })
    }

    /// Kilometres to which the odometer value was rounded; 0 for an exact value.
    pub(crate) fn rounding_step_km(&self) -> u32 {
        self.origins
            .iter()
            .find(|(field, ..)| field == "odometer")
            .map_or(0, |(.., text)| rounding_step_of_mileage_text(text))
    }

    /// Hashes the record to 32 hexadecimal digits: either its whole content, or only what identifies the visit (source,
    /// shop and list number, or the day if there is no list number). Each text is prefixed with its length, so that
    /// different records give different input.
    fn compute_hash(&self, scope: HashScope) -> String {
        const HASH_BYTES: usize = 16;

        let whole_content = scope == HashScope::WholeContent;
        let mut context = Context::new(&SHA256);
        let mut add = |text: &str| {
            context.update(&(text.len() as u64).to_be_bytes());
            context.update(text.as_bytes());
        };

        for text in [&self.source, &self.shop, &self.shop_code, &self.list_number] {
            add(text);
        }
        if whole_content || self.list_number.is_empty() {
            add(&text_or_empty(self.intake));
        }

        if whole_content {
            for text in [
                &self.vin,
                &self.plate,
                &self.fault,
                &text_or_empty(self.settled),
            ] {
                add(text);
            }
            add(&text_or_empty(self.odometer));
            for job in &self.jobs {
                add(&job.name);
                add(&text_or_empty(job.hours));
            }
            for part in &self.parts {
                add(&part.name);
                add(&part.code);
                add(&text_or_empty(part.quantity));
            }
        }

        hex::encode(&context.finish().as_ref()[..HASH_BYTES])
    }
}

/// The records that count for the car: neither duplicates nor another car's.
pub(crate) fn counted_records(records: &[RepairRecord]) -> impl Iterator<Item = &RepairRecord> {
    records
        .iter()
        .filter(|record| record.usage == RecordUsage::Counted)
}

fn text_or_empty(value: Option<impl ToString>) -> String {
    value.map_or_default(|value| value.to_string())
}

/// The text of a field; `None` if it is blank.
fn non_blank_field_text(
    names: &BTreeMap<String, Vec<String>>,
    field: &str,
    pairs: &[(String, String)],
) -> Option<String> {
    find_field_by_alias(names, field, pairs)
        .map(|(_, text)| normalise_text(text))
        .filter(|text| !FIELDS.is_blank_value(text))
        .map(Cow::into_owned)
}

/// Parses one job of a visit; `None` if it has no name. Hours that must be a price are dropped, with a code in
/// `quality_codes`.
fn parse_repair_job(pairs: &NameValuePairs, quality_codes: &mut Vec<String>) -> Option<RepairJob> {
    let name = non_blank_field_text(&FIELDS.job, "name", pairs)?;
    let hours =
        non_blank_field_text(&FIELDS.job, "hours", pairs).and_then(|text| parse_decimal(&text));
    let is_price = hours.is_some_and(|hours| hours > MAX_JOB_HOURS);
    if is_price {
        quality_codes.push("HOURS_ARE_A_PRICE".to_owned());
    }

    Some(RepairJob {
        name,
        hours: hours.filter(|_| !is_price),
    })
}

/// Parses one replaced part; `None` if it has no name. A name that seems cut off adds a code to `quality_codes`.
fn parse_replaced_part(
    pairs: &NameValuePairs,
    quality_codes: &mut Vec<String>,
) -> Option<ReplacedPart> {
    let name = non_blank_field_text(&FIELDS.part, "name", pairs)?;
    if name.chars().count() == 50 {
        // One widely used client cuts names at this length.
        quality_codes.push("NAME_CUT_AT_50".to_owned());
    }

    Some(ReplacedPart {
        name,
        code: non_blank_field_text(&FIELDS.part, "code", pairs).unwrap_or_default(),
        quantity: non_blank_field_text(&FIELDS.part, "quantity", pairs)
            .and_then(|text| parse_decimal(&text)),
    })
}

#[cfg(test)]
mod tests;
