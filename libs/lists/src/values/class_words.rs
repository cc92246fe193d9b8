//! Reads the kind of a vehicle from its words.

use tongguan_rules::Fact;
use tongguan_vocabulary::evidence::body_type_from_code;
use tongguan_vocabulary::vehicle_type_from_name;

use crate::values::cell::Cell;
use crate::values::descriptions::read_body_or_category;
use crate::values::spelling::normalize;

pub(crate) const BODY: &str = Fact::Body.name();
/// True for the section of a site that holds cars and trucks alike, such as `CAR_TRUCK`.
pub(crate) fn names_any_vehicle(text: &str) -> bool {
    const SECTIONS: [&str; 5] = [
        "cartruck",
        "carstrucks",
        "carandtruck",
        "carsandtrucks",
        "carortruck",
    ];
    SECTIONS.contains(&normalize(text).as_str())
}

/// Reads a cell that names the kind of a vehicle, in the words of its papers or of the trade.
pub(crate) fn read_class_cell(text: &str) -> Vec<Cell> {
    // In a title, these words may be about a tow bar.
    let is_trailer = ["trailer", "прицеп", "挂车"].contains(&normalize(text).as_str());
    let named_body =
        read_body_or_category(text).or_else(|| is_trailer.then(|| Cell::code(BODY, "trailer")));
    // 小型轿车 and the like are also size classes of the trade, which say nothing about the papers.
    let Some(code) = vehicle_type_from_name(text).filter(|code| !is_passenger_car_type(code))
    else {
        return named_body.into_iter().collect();
    };

    let body = named_body
        .filter(|body| *body == Cell::code(BODY, "pickup"))
        .unwrap_or_else(|| Cell::code(BODY, body_type_from_code(code)));
    vec![body, Cell::code("vehicle_type", code)]
}

/// True for the Chinese vehicle types K3 and K4, small and mini passenger cars, which have at most nine seats.
pub(crate) fn is_passenger_car_type(code: &str) -> bool {
    code.starts_with("K3") || code.starts_with("K4")
}
