//! Reads the powertrain and the fuel from descriptions such as 汽油+48V轻混系统.
//!
//! A vague word, such as "hybrid" or 新能源, gives no powertrain. It sets a flag that limits the kinds, and a title may then name one.

use std::sync::LazyLock;

use tongguan_rules::Fact;

use crate::values::cell::Cell;
use crate::values::phrases::PhraseMatcher;
use crate::values::value::Value;

/// The powertrains that a vague word stands for.
pub(crate) struct PowertrainGroup {
    /// The fact that says that the car is one of them.
    pub(crate) flag: &'static str,
    pub(crate) kinds: [&'static str; 4],
}

pub(crate) const HYBRID: PowertrainGroup = PowertrainGroup {
    flag: Fact::UnspecifiedHybrid.name(),
    kinds: ["MHEV", "HEV", "PHEV", "EREV"],
};
pub(crate) const NEW_ENERGY: PowertrainGroup = PowertrainGroup {
    flag: Fact::UnspecifiedNewEnergy.name(),
    kinds: ["PHEV", "EREV", "BEV", "FCEV"],
};

impl PowertrainGroup {
    pub(crate) fn to_cell(&self) -> Cell {
        Cell::new(self.flag, Value::Truth(true))
    }
}

/// Where a text stands. In a title, "electric" may describe the seats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TextLocation {
    Title,
    RunningText,
    DriveColumn,
}

/// The meaning of a word about the engine or the fuel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DriveTerm {
    Powertrain(&'static str),
    Fuel(&'static str),
    /// Counts only in a column about the drive.
    Electric,
    /// Counts only in a column about the drive.
    Petrol,
    /// A hybrid of any kind.
    Hybrid,
    /// A hybrid of any kind that burns this fuel.
    HybridWithFuel(&'static str),
    /// A plug-in hybrid or a battery car, also by a make that builds no others.
    NewEnergy,
    Neutral,
}

static DRIVES: LazyLock<PhraseMatcher<DriveTerm>> = LazyLock::new(|| {
    PhraseMatcher::new([
        (DriveTerm::Powertrain("FCEV"), "燃料电池|fcev|fuel cell"),
        (
            DriveTerm::Powertrain("EREV"),
            "增程|erev|reev|range extend*|range-extend*|extended range electric|последовательный гибрид|理想one|理想l6|理想l7|理想l8|理想l9|理想 l6|理想 l7|理想 l8|理想 l9|li auto l6|li auto l7|li auto l8|li auto l9|lixiang l6|lixiang l7|lixiang l8|lixiang l9",
        ),
        (
            DriveTerm::Powertrain("PHEV"),
            "插电|插混|双擎e+|1.8ph|phev|plug-in|plug in|plugin|dm|dm-i|dm-p|dm-o|dmi|dmo|c-dm|idd|em-i|em-p|hi4|e-hybrid|ehybrid|подключаем*|подзаряжаем*|плагин*",
        ),
        (
            DriveTerm::Powertrain("MHEV"),
            "轻混|轻度混|微混|48v|mhev|mild hybrid|mild-hybrid|мягкий гибрид|умеренный гибрид",
        ),
        (
            DriveTerm::Powertrain("HEV"),
            "油电|双擎|汽油电驱|锐·混动|锐混动|hev|full hybrid|self-charging|e-power|i-mmd|1.8h|2.0he|2.0hg|2.0hs|2.5he|2.5hg|2.5hgvp|2.5hq|2.5hs|2.5hxs|200h|250h|260h|300h|350h|400h|450h|500h|полный гибрид",
        ),
        (
            DriveTerm::Hybrid,
            "混动|混合动力|汽电混合|hybrid|dht|dmh|hi·p|hi·f|hi·x|гибрид*",
        ),
        (DriveTerm::HybridWithFuel("DIESEL"), "柴电"),
        (DriveTerm::HybridWithFuel("CNG"), "气电混合|气电混动"),
        (
            DriveTerm::Powertrain("BEV"),
            "纯电|电动版|电动车|ev|bev|электро|электромобил*|特斯拉|蔚来|tesla|model 3|model y|model s|model x|edrive35l|edrive40l|edrive40|id.3|id.4|id.6|id.7",
        ),
        (
            DriveTerm::Fuel("PETROL"),
            "汽油|petrol|gasoline|tfsi|tsi|fsi|gdi|tgdi|mpi|бензин*",
        ),
        (
            DriveTerm::Fuel("DIESEL"),
            "柴油|diesel|tdi|crdi|cdi|dci|hdi|дизел*",
        ),
        (DriveTerm::Fuel("CNG"), "天然气|cng|natural gas|метан"),
        (DriveTerm::Fuel("LPG"), "液化石油气|lpg|пропан"),
        (
            DriveTerm::Electric,
            "电动|/电|+电|、电|,电|电/|电+|电、|electric*|электр*",
        ),
        (DriveTerm::Petrol, "gas|unleaded|flex fuel|flex-fuel|e85"),
        (
            DriveTerm::NewEnergy,
            "新能源|new energy|nev|问界|岚图|零跑|哪吒|深蓝sl|深蓝s|腾势|阿维塔|享界|智界|仰望|方程豹",
        ),
        (DriveTerm::Neutral, "纯电续航|非插电"),
    ])
});

/// Finds the powertrain and the fuel in a text such as "1.5T petrol plug-in hybrid", and returns a cell for each one found.
/// [`normalise_case`] must have processed the text. `has_displacement` is true if the car is known to have an engine size.
pub(crate) fn read_powertrain(
    text: &str,
    location: TextLocation,
    has_displacement: bool,
) -> Vec<Cell> {
    let drives: Vec<DriveTerm> = DRIVES.find_meanings(text);
    let is_drive_column = location == TextLocation::DriveColumn;

    let fuel = drives.iter().find_map(|drive| match drive {
        DriveTerm::Fuel(code) | DriveTerm::HybridWithFuel(code) => Some(*code),
        DriveTerm::Petrol if is_drive_column => Some("PETROL"),
        _ => None,
    });
    let has_engine = fuel.is_some() || has_displacement;
    let has_motor = is_drive_column
        && (drives.contains(&DriveTerm::Electric)
            || drives.contains(&DriveTerm::Powertrain("BEV")));
    let names_hybrid = drives
        .iter()
        .any(|drive| matches!(drive, DriveTerm::Hybrid | DriveTerm::HybridWithFuel(_)));
    let is_hybrid = names_hybrid || has_motor && has_engine;
    let is_new_energy = drives.contains(&DriveTerm::NewEnergy);

    // The most specific word decides: a plug-in hybrid is also called a hybrid.
    let named_powertrain = ["FCEV", "EREV", "PHEV", "MHEV", "HEV", "BEV"]
        .into_iter()
        .find(|code| drives.contains(&DriveTerm::Powertrain(code)));
    let powertrain = match named_powertrain {
        // A battery car with an engine is a contradiction, and a new-energy vehicle is no plain hybrid.
        Some("BEV") if has_engine || is_hybrid => None,
        Some("HEV") if is_new_energy => None,
        Some(code) => Some(code),
        None if is_hybrid => None,
        None if has_motor => Some("BEV"),
        None => (has_engine && !is_drive_column && !is_new_energy).then_some("ICE"),
    };

    let mut cells = Vec::new();
    if let Some(code) = powertrain {
        cells.push(Cell::code("powertrain", code));
    } else {
        cells.extend(is_hybrid.then(|| HYBRID.to_cell()));
        cells.extend(is_new_energy.then(|| NEW_ENERGY.to_cell()));
    }
    cells.extend(fuel.map(|code| Cell::code("fuel", code)));
    cells
}
