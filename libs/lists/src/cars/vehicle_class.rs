//! Derives the vehicle type, the body and the category of a row from each other.

use tongguan_language::text;
use tongguan_vocabulary::evidence::body_type_from_code;
use tongguan_vocabulary::{is_manufacturer_type_code, vehicle_type_from_trade_word};

use crate::cars::draft::RowDraft;
use crate::values::cell::Cell;
use crate::values::class_words::{BODY, is_passenger_car_type};
use crate::values::descriptions::{is_passenger_body, read_body_or_category};
use crate::values::phrases::normalise_case;
use crate::values::value::Value;

/// Maximum number of seats of a passenger car (M1).
const MAX_PASSENGER_SEATS: f64 = 9.0;
/// Longer vehicles of class 6 may be minibuses with more than nine seats.
const MAX_PASSENGER_LENGTH_DM: u8 = 48;

impl RowDraft<'_> {
    /// Gives a row whose column of vehicle types has a word of the trade, such as "compact SUV", the usual type for that word.
    pub(crate) fn derive_vehicle_type_from_trade_word(&mut self) {
        let body_column = self
            .row
            .source(BODY)
            .and_then(|source| source.column.as_ref());
        let is_in_type_column =
            body_column.is_some() && body_column == self.row.headings.get("vehicle_type");
        if !is_in_type_column || self.has_more_seats_than_a_car() {
            return;
        }

        let is_heavy = self.gross_mass_kg().is_some_and(|mass| mass >= 12_000.0);
        let code = match self.row.text(BODY) {
            Some("dump_truck") if is_heavy => Some("H17"),
            Some("tractor_unit") if is_heavy => Some("Q11"),
            body => body.and_then(vehicle_type_from_trade_word),
        };
        if let Some(code) = code {
            self.derive_value_from_field(Cell::code("vehicle_type", code), BODY, "");
        }
    }

    /// Gives a vehicle that still has no type the usual one for the word in its column of bodies. Only a vehicle with a VIN is
    /// registered, and so needs a type.
    pub(crate) fn derive_vehicle_type_from_body_column(&mut self) {
        let column = self
            .row
            .source(BODY)
            .and_then(|source| source.column.as_ref());
        let is_stated = !self.row.is_derived(BODY)
            && column.is_none_or(|column| Some(column) == self.row.headings.get(BODY));
        let is_light = matches!(self.row.text("category"), None | Some("M1" | "N1"))
            && !self.has_more_seats_than_a_car();

        if is_stated
            && is_light
            && !self.row.vin().is_empty()
            && let Some(code) = self.row.text(BODY).and_then(vehicle_type_from_trade_word)
        {
            self.derive_value_from_field(Cell::code("vehicle_type", code), BODY, "");
            self.derive_category();
        }
    }

    /// Sets the category if the row states none, and its vehicle type, body, mass or model code shows one.
    pub(crate) fn derive_category(&mut self) {
        self.derive_pickup_body();
        if !(self.plan.wants_field)("category") || self.has_value_for("category") {
            return;
        }

        if let Some(code) = self.row.text("vehicle_type").map(str::to_owned) {
            self.derive_category_from_vehicle_type(&code);
        } else if let Some(body) = self.row.text(BODY).map(str::to_owned) {
            let category = if is_passenger_body(&body) {
                (!self.has_more_seats_than_a_car()).then_some("M1")
            } else {
                self.gross_mass_kg()
                    .and_then(|mass| category_by_mass(&body, mass))
            };
            if let Some(category) = category {
                self.derive_value_from_field(Cell::code("category", category), BODY, &body);
            }
        } else if let Some(model) = self.row.text("model").map(str::to_owned)
            && is_passenger_car_type_code(&model)
            && !self.has_more_seats_than_a_car()
        {
            self.derive_value_from_field(Cell::code("category", "M1"), "model", &model);
        }
    }

    /// Sets the category by the gross mass, or else by the size in the vehicle type, if that allows only one.
    fn derive_category_from_vehicle_type(&mut self, code: &str) {
        let category = match (code.get(..2), self.gross_mass_kg()) {
            _ if is_passenger_car_type(code) => Some("M1"),
            (_, Some(mass)) => category_by_mass(body_type_from_code(code), mass),
            (Some("K1"), None) => Some("M3"),
            (Some("H1" | "Q1" | "Z5"), None) => Some("N3"),
            (Some("H2" | "Q2"), None) => Some("N2"),
            (Some("H4"), None) => Some("N1"),
            (Some("H3"), None) if self.row.text(BODY) == Some("pickup") => Some("N1"),
            (Some("B1" | "G1"), None) => Some("O4"),
            _ => None,
        };
        let Some(category) = category else {
            return;
        };

        let note = text!(
            self.notes.language,
            "lists-note-category-from-type",
            category = category,
            code = code
        );
        self.notes.add(&format!("category {category}"), note);
        self.derive_value_from_field(Cell::code("category", category), "vehicle_type", code);
    }

    /// A shop's section "special vehicles" yields to a title that says which one the vehicle is.
    pub(crate) fn forget_vaguer_body(&mut self, of_title: &Cell) {
        const SPECIAL_BODIES: [&str; 9] = [
            "crane_truck",
            "concrete_mixer",
            "dump_truck",
            "tanker",
            "tractor_unit",
            "garbage_truck",
            "tow_truck",
            "fire_engine",
            "machinery",
        ];

        if self.row.text(BODY) == Some("special_purpose")
            && self.row.get("vehicle_type").is_none()
            && SPECIAL_BODIES
                .iter()
                .any(|body| *of_title == Cell::code(BODY, body))
        {
            self.row.remove(BODY);
            self.row.sources.retain(|source| &*source.field != BODY);
        }
    }

    /// A pickup (多用途货车) has the type code of an ordinary truck, so only the words of its cell give the body.
    fn derive_pickup_body(&mut self) {
        let is_truck = self
            .row
            .text("vehicle_type")
            .is_some_and(|code| code.starts_with('H'));
        if !is_truck || self.row.get(BODY).is_some() || !(self.plan.wants_field)(BODY) {
            return;
        }

        let pickup = Cell::code(BODY, "pickup");
        let text = self
            .source_text_of_field("vehicle_type")
            .unwrap_or_default();
        if read_body_or_category(&normalise_case(text)).as_ref() == Some(&pickup) {
            self.row.cells.push(pickup);
        }
    }

    /// The field whose value shows that the vehicle is a trailer; `None` for other vehicles.
    pub(crate) fn field_that_shows_a_trailer(&self) -> Option<&'static str> {
        let starts_with = |field: &str, letters: &[char]| {
            self.row
                .text(field)
                .is_some_and(|code| code.starts_with(letters))
        };

        if starts_with("category", &['O']) {
            Some("category")
        } else {
            starts_with("vehicle_type", &['B', 'G']).then_some("vehicle_type")
        }
    }

    fn has_more_seats_than_a_car(&self) -> bool {
        matches!(self.row.get("seats"), Some(Value::Number(seats)) if *seats > MAX_PASSENGER_SEATS)
    }

    fn gross_mass_kg(&self) -> Option<f64> {
        match self.row.get("gross_mass_kg")? {
            Value::Number(mass) => Some(*mass),
            _ => None,
        }
    }
}

/// The UNECE category of a bus, a truck or a trailer with this gross mass in kilograms; `None` for other bodies.
fn category_by_mass(body: &str, mass: f64) -> Option<&'static str> {
    // Each category with its greatest mass.
    let categories: &[(&str, f64)] = match body {
        "bus" | "coach" => &[("M2", 5_000.0), ("M3", f64::MAX)],
        "truck" | "dump_truck" | "tanker" | "panel_van" | "refrigerated_truck"
        | "concrete_mixer" | "tractor_unit" | "special_purpose" | "crane_truck"
        | "garbage_truck" | "tow_truck" | "fire_engine" => {
            &[("N1", 3_500.0), ("N2", 12_000.0), ("N3", f64::MAX)]
        }
        "trailer" | "semi_trailer" => &[
            ("O1", 750.0),
            ("O2", 3_500.0),
            ("O3", 10_000.0),
            ("O4", f64::MAX),
        ],
        _ => &[],
    };
    categories
        .iter()
        .find(|(_, limit)| mass <= *limit)
        .map(|(category, _)| *category)
}

/// True for the type code of a passenger car. By GB 9417, the digit after the maker's letters is the class: 7 is a saloon, and 6
/// is any other vehicle for people, followed by its length in decimetres.
fn is_passenger_car_type_code(model: &str) -> bool {
    const MIN_PASSENGER_LENGTH_DM: u8 = 25;

    let digits = model.trim_start_matches(|letter: char| letter.is_ascii_uppercase());
    let maker_letters = model.len() - digits.len();
    if !is_manufacturer_type_code(model) || !(2..=3).contains(&maker_letters) {
        return false;
    }

    match &digits[..1] {
        "7" => true,
        // Buses of ten metres or more give their length in metres, so small numbers are the longest vehicles.
        "6" => digits[1..3].parse().is_ok_and(|length| {
            (MIN_PASSENGER_LENGTH_DM..=MAX_PASSENGER_LENGTH_DM).contains(&length)
        }),
        _ => false,
    }
}
