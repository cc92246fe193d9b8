//! The driven wheels of a car. They decide its commodity code, and the registration certificate does not state them.

const TWO_WHEEL_WORDS: [&str; 7] = ["两驱", "前驱", "后驱", "2WD", "FWD", "RWD", "4X2"];
const FOUR_WHEEL_WORDS: [&str; 8] = [
    "四驱", "全驱", "4WD", "AWD", "4X4", "QUATTRO", "XDRIVE", "4MATIC",
];

/// The number of driven wheels that the name of a car states; 0 if it states none, or both.
pub(crate) fn read_driven_wheels(name: &str) -> u32 {
    let name = name.to_uppercase();
    let states = |words: &[&str]| words.iter().any(|word| name.contains(word));

    match (states(&TWO_WHEEL_WORDS), states(&FOUR_WHEEL_WORDS)) {
        (true, false) => 2,
        (false, true) => 4,
        _ => 0,
    }
}
