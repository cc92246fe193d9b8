//! Maps codes of the Chinese registration system to values of the fact schema.

/// The ten prohibited situations of section 六 of Announcement No. 6 of 2024, as values of the fact schema.
/// The index is the situation's number minus one.
const SITUATIONS: [&str; 10] = [
    "scrap_limit",
    "encumbered_or_supervised",
    "sealed_or_seized",
    "obtained_by_crime",
    "certificate_mismatch",
    "smuggled_or_assembled",
    "papers_incomplete",
    "inspection_failed",
    "unresolved_violation",
    "barred_by_law",
];

/// The fact value of a prohibited situation, by its number 1 to 10; `None` for any other number.
pub fn prohibition_name_by_number(number: u32) -> Option<&'static str> {
    let index = usize::try_from(number).ok()?.checked_sub(1)?;
    SITUATIONS.get(index).copied()
}

/// Maps a vehicle type code (GA 802) to a body type; empty if unknown. A small ordinary passenger car (K31) may be an estate, a
/// minivan or an off-roader, hence `other`.
pub fn body_type_from_code(code: &str) -> &'static str {
    let mut letters = code.chars();
    // The letter is the class of vehicle. The first digit is the size, and the last character the structure.
    match (letters.next(), letters.next(), letters.next()) {
        (Some('K'), Some('1'), _) => "coach",
        (Some('K'), Some('2'), _) => "bus",
        (Some('K'), _, Some('3')) => "sedan",
        (Some('K'), _, Some('2')) => "suv",
        (Some('K'), _, Some('9')) => "van",
        (Some('K'), ..) => "other",
        (Some('H'), Some('5'), _) => "low_speed_truck",
        (Some('H'), Some('4'), Some('5'))
        | (Some('H'), Some('1'..='3'), Some('7'))
        | (Some('H'), _, Some('B'..='G')) => "dump_truck",
        (Some('H'), _, Some('3')) => "panel_van",
        (Some('H'), _, Some('4')) => "tanker",
        (Some('H'), ..) => "truck",
        (Some('Q'), ..) => "tractor_unit",
        (Some('B'), ..) => "semi_trailer",
        (Some('G'), ..) => "trailer",
        (Some('Z'), ..) => "special_purpose",
        (Some('N'), ..) => "three_wheeler",
        (Some('M'), ..) => "motorcycle",
        (Some('J'), ..) => "machinery",
        _ => "",
    }
}

/// Maps a use nature letter (GA/T 24) to its fact value; empty if unknown.
pub fn vehicle_use_from_code(letter: &str) -> &'static str {
    match letter {
        "A" => "non_operating",
        "B" => "road_passenger",
        "C" => "city_bus",
        "D" => "taxi",
        "E" => "tourist",
        "F" => "freight",
        "G" => "rental",
        "H" => "police",
        "I" => "fire",
        "J" => "ambulance",
        "K" => "engineering_rescue",
        "L" => "operating_to_non_operating",
        "M" => "taxi_to_non_operating",
        "N" => "training",
        "O" | "P" | "Q" | "S" => "school_bus",
        "R" => "dangerous_goods",
        "T" => "ride_hailing",
        "U" => "ride_hailing_to_non_operating",
        _ => "",
    }
}

/// Maps colour letters (GA/T 24) to a fact value; empty if unknown. Several letters give `multi`.
pub fn colour_from_code(letters: &str) -> &'static str {
    match letters {
        "A" => "white",
        "B" => "grey",
        "C" => "yellow",
        "D" => "pink",
        "E" => "red",
        "F" => "purple",
        "G" => "green",
        "H" => "blue",
        "I" => "brown",
        "J" => "black",
        letters if letters.len() > 1 => "multi",
        _ => "",
    }
}

/// The standards for export inspections, each with its value in the fact schema.
const INSPECTION_STANDARDS: [(&str, &str); 2] =
    [("WM/T 8-2022", "wmt_8_2022"), ("WM/T 9-2022", "wmt_9_2022")];

/// The value of the fact schema for the name of an inspection standard.
pub fn inspection_standard_id(name: &str) -> &'static str {
    let standard = INSPECTION_STANDARDS
        .iter()
        .find(|(known, _)| *known == name);
    standard.map_or("other", |(_, id)| id)
}

/// Reverses [`inspection_standard_id`]; `None` for another standard.
pub fn inspection_standard_name(id: &str) -> Option<&'static str> {
    let standard = INSPECTION_STANDARDS.iter().find(|(_, known)| *known == id);
    standard.map(|(name, _)| *name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn export_prohibitions_are_numbered_from_one() {
        assert_eq!(prohibition_name_by_number(1), Some("scrap_limit"));
        assert_eq!(prohibition_name_by_number(10), Some("barred_by_law"));
        assert_eq!(
            (
                prohibition_name_by_number(0),
                prohibition_name_by_number(11)
            ),
            (None, None)
        );
    }

    #[test]
    fn vehicle_type_code_maps_to_a_body_type_and_an_unknown_code_to_none() {
        assert_eq!(
            [
                body_type_from_code("K33"),
                body_type_from_code("K32"),
                body_type_from_code("H31"),
                body_type_from_code("Q12")
            ],
            ["sedan", "suv", "truck", "tractor_unit"]
        );
        assert_eq!(
            (
                body_type_from_code(""),
                vehicle_use_from_code("?"),
                colour_from_code("")
            ),
            ("", "", "")
        );
    }
}
