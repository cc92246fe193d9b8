//! Compares a car of a list with the registered one, and says which calls bring the registry up to date.

use std::collections::BTreeSet;

use serde_json::{Map, Value};
use tongguan_api::common::v1::Odometer;
use tongguan_api::registry::v1 as pb;
use tongguan_vocabulary::evidence::DeclaredHistory;
use tongguan_vocabulary::{GUESSED_FIELDS, has_type_code};

use super::ListedVehicle;
use crate::evidence::{decode_history, encode_history};

/// Name of a difference in the mileage.
pub const ODOMETER_FIELD: &str = "odometer";
/// Name of a difference in the letters of the police status.
pub const STATUS_FIELD: &str = "police_status";
/// Name of the difference that only the list has a mortgage.
pub const MORTGAGE_FIELD: &str = "mortgaged";
/// Name of a difference in the declared history.
pub const HISTORY_FIELD: &str = "history";

/// A value that the list and the registry state differently.
#[derive(Debug, Clone, PartialEq)]
pub struct Difference {
    /// A field of `VehicleDetails`, or one of this module's names.
    pub field: String,
    /// The registered value; empty if there is none.
    pub old: String,
    /// The listed value.
    pub new: String,
}

impl std::fmt::Display for Difference {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { field, old, new } = self;
        let old = if old.is_empty() { "–" } else { old };
        write!(formatter, "{field} {old} → {new}")
    }
}

/// Differences between the list and the registry by field. A field that the list omits is no difference.
pub fn find_differences(car: &ListedVehicle, vehicle: &pb::Vehicle) -> Vec<Difference> {
    let listed = to_json_object(Some(&car.details));
    let registered = to_json_object(vehicle.details.as_ref());
    let mut differences = Vec::new();

    for field in car.stated.iter().map(|field| &**field) {
        // The plate was handed in with the transfer, so its absence is no difference.
        let is_handed_in = field == "plate" && vehicle.transfer.is_some();
        if field == "vin" || is_handed_in || would_replace_code_by_name(field, car, vehicle) {
            continue;
        }

        let name = to_camel_case(field);
        let old = format_json_value(registered.get(&name));
        let new = format_json_value(listed.get(&name));
        if old != new {
            differences.push(Difference {
                field: field.to_owned(),
                old,
                new,
            });
        }
    }

    differences.extend(confirmed_guesses(car, vehicle, &differences));
    differences.extend(mileage_difference(car, vehicle));
    differences.extend(restriction_differences(car, vehicle));
    differences
}

/// True if the list has only a trade name for a model whose code is registered.
fn would_replace_code_by_name(field: &str, car: &ListedVehicle, vehicle: &pb::Vehicle) -> bool {
    let has_code = vehicle
        .details
        .as_ref()
        .is_some_and(|details| has_type_code(&details.model));
    field == "model"
        && has_code
        && car
            .details
            .guessed_fields
            .iter()
            .any(|guessed| guessed == field)
}

/// The guessed fields that remain after the list is applied, with the `changed` values.
fn remaining_guesses(
    car: &ListedVehicle,
    vehicle: &pb::Vehicle,
    changed: &[Difference],
) -> Vec<String> {
    let listed_guesses = &car.details.guessed_fields;
    let is_confirmed = |field: &String| {
        car.stated.iter().any(|stated| **stated == **field) && !listed_guesses.contains(field)
    };

    let stored = registered_guesses(vehicle)
        .iter()
        .filter(|field| !is_confirmed(field));
    let added = listed_guesses
        .iter()
        .filter(|field| changed.iter().any(|change| change.field == **field));
    stored
        .chain(added)
        .cloned()
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect()
}

fn registered_guesses(vehicle: &pb::Vehicle) -> &[String] {
    vehicle
        .details
        .as_ref()
        .map_or(&[], |details| &details.guessed_fields)
}

/// The difference that a column of the list confirms a guessed value without changing it.
fn confirmed_guesses(
    car: &ListedVehicle,
    vehicle: &pb::Vehicle,
    changed: &[Difference],
) -> Option<Difference> {
    let (stored, remaining) = (
        registered_guesses(vehicle),
        remaining_guesses(car, vehicle, changed),
    );
    let is_only_confirmed = |field: &String| {
        !remaining.contains(field) && changed.iter().all(|change| change.field != *field)
    };

    stored.iter().any(is_only_confirmed).then(|| Difference {
        field: GUESSED_FIELDS.to_owned(),
        old: stored.join(", "),
        new: remaining.join(", "),
    })
}

/// The mileage of the list, unless the registry has a reading with the same value.
fn mileage_difference(car: &ListedVehicle, vehicle: &pb::Vehicle) -> Option<Difference> {
    let listed_odometer = car.reading.as_ref()?.odometer?;
    let readings = &vehicle.odometer_readings;
    if readings
        .iter()
        .any(|reading| reading.odometer == Some(listed_odometer))
    {
        return None;
    }

    let latest = readings.last().and_then(|reading| reading.odometer);
    Some(Difference {
        field: ODOMETER_FIELD.to_owned(),
        old: latest.as_ref().map_or_default(format_odometer),
        new: format_odometer(&listed_odometer),
    })
}

/// Restrictions that the list states and the registry lacks. A list never lifts one, because only an officer may do that.
fn restriction_differences(car: &ListedVehicle, vehicle: &pb::Vehicle) -> Vec<Difference> {
    let mut differences = Vec::new();

    let letters = combined_restriction_letters(car, vehicle);
    if letters
        .iter()
        .any(|letter| !vehicle.status_letters.contains(letter))
    {
        differences.push(Difference {
            field: STATUS_FIELD.to_owned(),
            old: vehicle.status_letters.concat(),
            new: letters.concat(),
        });
    }

    if car.mortgage.is_some() && !is_encumbered(vehicle) {
        differences.push(Difference {
            field: MORTGAGE_FIELD.to_owned(),
            old: String::new(),
            new: "true".to_owned(),
        });
    }

    let (registered, combined) = (registered_history(vehicle), combined_history(car, vehicle));
    if combined != registered {
        differences.push(Difference {
            field: HISTORY_FIELD.to_owned(),
            old: describe_history(&registered),
            new: describe_history(&combined),
        });
    }
    differences
}

fn registered_history(vehicle: &pb::Vehicle) -> DeclaredHistory {
    vehicle.history.clone().map_or_default(decode_history)
}

/// The history of the list and of the registry together. Only the doubt about a column ends, with a list in which it is clear.
pub fn combined_history(car: &ListedVehicle, vehicle: &pb::Vehicle) -> DeclaredHistory {
    let mut history = registered_history(vehicle);
    for (words, listed) in [
        (&mut history.damage, &car.history.damage),
        (&mut history.previous_uses, &car.history.previous_uses),
    ] {
        for word in listed {
            if !words.contains(word) {
                words.push(word.clone());
            }
        }
    }

    history.odometer_tampered |= car.history.odometer_tampered;

    // An earlier doubt stays if this list repeats it, or lacks the column that could end it.
    let (earlier, listed) = (history.list_doubts(), car.history.list_doubts());
    let remaining = earlier.iter().filter(|doubt| {
        listed.contains(doubt) || !doubt.is_line && !car.headings.contains(&doubt.place)
    });
    let added = listed.iter().filter(|doubt| !earlier.contains(doubt));
    let doubts: Vec<_> = remaining.chain(added).cloned().collect();

    // The same text is the same doubt, even if the registry lacks its parts. A question about damage is not in that text.
    let has_questions = doubts
        .iter()
        .chain(&earlier)
        .any(|doubt| !doubt.damage.is_empty());
    if doubts != earlier && (has_questions || history.unread_column != car.history.unread_column) {
        history.set_doubts(doubts);
    }
    history
}

fn describe_history(history: &DeclaredHistory) -> String {
    let mut words = [history.damage.clone(), history.previous_uses.clone()].concat();
    words.extend(
        history
            .odometer_tampered
            .then(|| "odometer_tampered".to_owned()),
    );
    words
        .extend((!history.unread_column.is_empty()).then(|| format!("{}?", history.unread_column)));
    words.join(", ")
}

/// True if the registry has a restriction that the list does not state.
pub fn has_unlisted_restriction(car: &ListedVehicle, vehicle: &pb::Vehicle) -> bool {
    let has_unlisted_status = combined_restriction_letters(car, vehicle)
        .iter()
        .any(|letter| !car.status_letters.contains(letter));
    has_unlisted_status || (car.mortgage.is_none() && is_encumbered(vehicle))
}

fn is_encumbered(vehicle: &pb::Vehicle) -> bool {
    vehicle
        .encumbrances
        .iter()
        .any(|encumbrance| encumbrance.lifted.is_none())
}

/// The status letters of the list and of the registry together, without A (normal).
fn combined_restriction_letters(car: &ListedVehicle, vehicle: &pb::Vehicle) -> Vec<String> {
    let letters: BTreeSet<&String> = car
        .status_letters
        .iter()
        .chain(&vehicle.status_letters)
        .collect();
    letters
        .into_iter()
        .filter(|letter| *letter != "A")
        .cloned()
        .collect()
}

/// True if the vehicle has a value for this field.
pub fn has_value_for_field(details: &pb::VehicleDetails, field: &str) -> bool {
    to_json_object(Some(details)).contains_key(&to_camel_case(field))
}

/// One call that brings the registry up to date.
#[derive(Debug, Clone, PartialEq)]
pub enum RegistryUpdate {
    /// The differing fields, in one version.
    Details(Box<pb::UpdateVehicleRequest>),
    /// The mileage, as a declared reading.
    Odometer(pb::RecordOdometerRequest),
    /// A further restriction in the police status.
    Status(pb::RecordStatusRequest),
    /// A mortgage.
    Mortgage(pb::RecordEncumbranceRequest),
    /// More damage, former uses or doubts.
    History(pb::RecordHistoryRequest),
}

/// The calls that apply the differences between the list and the registry.
pub fn list_updates(car: &ListedVehicle, vehicle: &pb::Vehicle) -> Vec<RegistryUpdate> {
    let vin = || car.details.vin.clone();
    let mut paths = Vec::new();
    let mut updates = Vec::new();

    let differences = find_differences(car, vehicle);
    let guessed_fields = remaining_guesses(car, vehicle, &differences);

    for Difference { field, .. } in differences {
        match field.as_str() {
            ODOMETER_FIELD => updates.push(RegistryUpdate::Odometer(pb::RecordOdometerRequest {
                vin: vin(),
                reading: car.reading.clone(),
                ..Default::default()
            })),
            STATUS_FIELD => updates.push(RegistryUpdate::Status(pb::RecordStatusRequest {
                vin: vin(),
                letters: combined_restriction_letters(car, vehicle),
                ..Default::default()
            })),
            MORTGAGE_FIELD => {
                updates.push(RegistryUpdate::Mortgage(pb::RecordEncumbranceRequest {
                    vin: vin(),
                    encumbrance: car.mortgage.clone(),
                    ..Default::default()
                }));
            }
            HISTORY_FIELD => updates.push(RegistryUpdate::History(pb::RecordHistoryRequest {
                vin: vin(),
                history: encode_history(combined_history(car, vehicle)),
                ..Default::default()
            })),
            _ => paths.push(field),
        }
    }

    // The details go first, because any other call outdates the etag.
    if !paths.is_empty() {
        if !guessed_fields.is_empty() && !paths.iter().any(|path| path == GUESSED_FIELDS) {
            paths.push(GUESSED_FIELDS.to_owned());
        }
        let request = pb::UpdateVehicleRequest {
            vehicle: Some(pb::VehicleDetails {
                guessed_fields,
                ..car.details.clone()
            }),
            update_mask: Some(tongguan_api::FieldMask { paths }),
            etag: vehicle.etag.clone(),
            reason: "corrected car list".to_owned(),
            ..Default::default()
        };
        updates.insert(0, RegistryUpdate::Details(Box::new(request)));
    }
    updates
}

fn to_json_object(details: Option<&pb::VehicleDetails>) -> Map<String, Value> {
    match serde_json::to_value(details) {
        Ok(Value::Object(object)) => object,
        _ => Map::new(),
    }
}

/// Formats a value of proto3 JSON for people. Fields with default values are absent in proto3 JSON.
fn format_json_value(value: Option<&Value>) -> String {
    match value {
        None | Some(Value::Null) => String::new(),
        Some(Value::String(text)) => text.clone(),
        Some(Value::Object(date)) => {
            let parts = ["year", "month", "day"]
                .into_iter()
                .filter_map(|name| date.get(name)?.as_u64())
                .filter(|part| *part > 0);
            let parts: Vec<String> = parts.map(|part| format!("{part:02}")).collect();
            parts.join("-")
        }
        Some(other) => other.to_string(),
    }
}

fn format_odometer(odometer: &Odometer) -> String {
    let unit = odometer.unit().as_str_name().trim_start_matches("UNIT_");
    let value = odometer.value.unwrap_or_default();
    format!("{value} {}", unit.to_lowercase())
}

/// The name of a field in proto3 JSON: `first_registered` is `firstRegistered`.
fn to_camel_case(name: &str) -> String {
    let mut parts = name.split('_');
    let mut camel = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let mut letters = part.chars();
        camel.extend(letters.next().map(|first| first.to_ascii_uppercase()));
        camel.push_str(letters.as_str());
    }
    camel
}

#[cfg(test)]
mod tests {
    use tongguan_vocabulary::evidence::ListDoubt;

    use tongguan_api::google::r#type::Date;

    use super::*;

    #[test]
    fn import_adds_restrictions_but_never_lifts_them() {
        let status_differences = |listed: &str, registered: &str| {
            let car = ListedVehicle {
                status_letters: vec![listed.to_owned()],
                ..ListedVehicle::default()
            };
            let vehicle = pb::Vehicle {
                status_letters: vec![registered.to_owned()],
                ..Default::default()
            };
            let differences = find_differences(&car, &vehicle);
            differences
                .iter()
                .map(ToString::to_string)
                .collect::<String>()
        };

        assert_eq!(status_differences("C", "A"), "police_status A → C");
        assert_eq!(status_differences("C", "K"), "police_status K → CK");
        assert_eq!(status_differences("A", "C"), "");
    }

    #[test]
    fn field_missing_from_the_list_is_not_reported_as_changed() {
        let day = |year| {
            Some(Date {
                year,
                month: 5,
                day: 17,
            })
        };
        let registered = pb::VehicleDetails {
            brand: "大众牌".into(),
            first_registered: day(2_022),
            seats: Some(5),
            imported: true,
            ..Default::default()
        };
        let car = ListedVehicle {
            details: pb::VehicleDetails {
                brand: "大众牌".into(),
                first_registered: day(2_021),
                ..Default::default()
            },
            reading: Some(pb::OdometerReading {
                odometer: Some(Odometer {
                    value: Some(45_200),
                    unit: 1,
                }),
                ..Default::default()
            }),
            stated: ["brand", "first_registered", "imported"]
                .map(Into::into)
                .to_vec(),
            ..ListedVehicle::default()
        };
        let vehicle = pb::Vehicle {
            details: Some(registered),
            ..Default::default()
        };

        let descriptions: Vec<String> = find_differences(&car, &vehicle)
            .iter()
            .map(ToString::to_string)
            .collect();

        assert_eq!(
            descriptions,
            [
                "first_registered 2022-05-17 → 2021-05-17",
                "imported true → ",
                "odometer – → 45200 km",
            ]
        );
    }

    #[test]
    fn column_confirms_a_guess_and_a_trade_name_does_not_replace_a_code() {
        let details = |model: &str, guessed: &str| pb::VehicleDetails {
            brand: "大众".into(),
            model: model.into(),
            guessed_fields: vec![guessed.into()],
            ..Default::default()
        };
        let vehicle = pb::Vehicle {
            details: Some(details("FV7207FCDCG", "brand")),
            ..Default::default()
        };
        let car = ListedVehicle {
            details: details("迈腾", "model"),
            stated: ["brand", "model"].map(Into::into).to_vec(),
            ..ListedVehicle::default()
        };

        let updates = list_updates(&car, &vehicle);

        let [RegistryUpdate::Details(request)] = updates.as_slice() else {
            panic!("{updates:?}");
        };
        assert_eq!(
            request.update_mask.as_ref().unwrap().paths,
            [GUESSED_FIELDS]
        );
        assert!(request.vehicle.as_ref().unwrap().guessed_fields.is_empty());
    }

    #[test]
    fn doubt_ends_only_with_a_list_that_has_its_column() {
        let vehicle = pb::Vehicle {
            history: Some(pb::DeclaredHistory {
                unread_column: "Remarks".into(),
                ..Default::default()
            }),
            ..Default::default()
        };
        let doubt_after = |heading: &str| {
            let car = ListedVehicle {
                headings: [heading.to_owned()].into(),
                ..ListedVehicle::default()
            };
            combined_history(&car, &vehicle).unread_column
        };

        assert_eq!(doubt_after("Colour"), "Remarks");
        assert_eq!(doubt_after("Remarks"), "");
    }

    fn history_with_doubts(doubts: &[(&str, bool)]) -> DeclaredHistory {
        let mut history = DeclaredHistory::default();
        history.set_doubts(
            doubts
                .iter()
                .map(|(place, is_line)| ListDoubt::new(place, *is_line))
                .collect(),
        );
        history
    }

    #[test]
    fn doubt_about_a_column_outlasts_other_lists_whatever_its_heading_looks_like() {
        let earlier = [
            ("备注1", false),
            ("line 2", false),
            ("Damage, if any", false),
            ("row 7", true),
        ];
        let vehicle = pb::Vehicle {
            history: encode_history(history_with_doubts(&earlier)),
            ..Default::default()
        };
        let car = ListedVehicle {
            headings: ["Damage, if any".to_owned(), "Notes".to_owned()].into(),
            history: history_with_doubts(&[("Notes", false)]),
            ..ListedVehicle::default()
        };

        assert_eq!(
            combined_history(&car, &vehicle).unread_column,
            "备注1, line 2, Notes"
        );
    }

    #[test]
    fn doubts_that_were_stored_as_one_text_lose_only_their_lines() {
        let vehicle = pb::Vehicle {
            history: Some(pb::DeclaredHistory {
                unread_column: "第 3 行, 备注1, line 12, строка 4".into(),
                ..Default::default()
            }),
            ..Default::default()
        };

        assert_eq!(
            combined_history(&ListedVehicle::default(), &vehicle).unread_column,
            "备注1"
        );
    }
}
