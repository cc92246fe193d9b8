//! The words that Chinese registration papers print for a vehicle type (GA 802) and a use nature, and their codes.
//!
//! The name of a type is its size, its structure and its class: 重型 自卸 货车 is a heavy tipping truck, `H17`. The code of a
//! structure differs between sizes. The codes are those of the police's code list, as public copies of it have them.

use std::collections::HashMap;
use std::sync::LazyLock;

/// The types of one size and class.
struct TypeSeries {
    /// The first two characters of their codes.
    prefix: &'static str,
    size: &'static str,
    class: &'static str,
    /// Separated by spaces: the last character of each code, followed by the word for the structure, if the name has one.
    structures: &'static str,
}

const fn series(
    prefix: &'static str,
    size: &'static str,
    class: &'static str,
    structures: &'static str,
) -> TypeSeries {
    TypeSeries {
        prefix,
        size,
        class,
        structures,
    }
}

// 大型轿车 and 中型轿车 are left out: on a paper they have ten seats or more, but in the trade they are ordinary saloons.
const BUSES: &str = "1 1普通 2双层 3卧铺 4铰接 5越野 7专用";
// The copies have no code for 多用途 (a pickup), so it counts as an ordinary truck.
const TRUCKS: &str = "1 1普通 1多用途 2厢式 3封闭 4罐式 5平板 6集装箱 7自卸 8特殊结构 9仓栅式 A车辆运输 B厢式自卸 C罐式自卸 D平板自卸 E集装箱自卸 F特殊结构自卸 G仓栅式自卸";
const MINI_TRUCKS: &str = "1 1普通 1多用途 2厢式 3封闭 4罐式 5自卸 6特殊结构 7仓栅式 A车辆运输 B厢式自卸 C罐式自卸 F特殊结构自卸 G仓栅式自卸";
const LOW_SPEED_TRUCKS: &str = "1 1普通 2厢式 3罐式 4自卸 5仓栅式 B厢式自卸 C罐式自卸";
const TRACTORS: &str = "1 1半挂 2全挂";
const SEMI_TRAILERS: &str = "1 1普通 2厢式 3罐式 4平板 5集装箱 6自卸 7特殊结构 8仓栅式 9旅居 A专项作业 B低平板 C车辆运输 D罐式自卸 E平板自卸 F集装箱自卸 G特殊结构自卸 H仓栅式自卸 J专项作业自卸 K低平板自卸";
const LIGHT_SEMI_TRAILERS: &str = "1 1普通 2厢式 3罐式 4平板 5自卸 6仓栅式 7旅居 8专项作业 9低平板 C车辆运输 D罐式自卸 E平板自卸 F集装箱自卸 G特殊结构自卸 H仓栅式自卸 J专项作业自卸 K低平板自卸";
const CENTRE_AXLE_TRAILERS: &str = "U中置轴旅居 V中置轴车辆运输 W中置轴普通 W中置轴";
const TRAILERS: &str = "1 1普通 2厢式 3罐式 4平板 5集装箱 6自卸 7仓栅式 8旅居 9专项作业 A厢式自卸 B罐式自卸 C平板自卸 D集装箱自卸 E仓栅式自卸 F专项作业自卸";
const LIGHT_TRAILERS: &str = "1 1普通 2厢式 3罐式 4平板 5自卸 6仓栅式 7旅居 8专项作业 A厢式自卸 B罐式自卸 C平板自卸 D集装箱自卸 E仓栅式自卸 F专项作业自卸";
const WORK_VEHICLES: &str = "1 1非载货 2载货";

const TYPE_SERIES: &[TypeSeries] = &[
    series("K1", "大型", "客车", BUSES),
    series("K2", "中型", "客车", BUSES),
    series("K3", "小型", "客车", "1普通 2越野 4专用"),
    series("K4", "微型", "客车", "1普通 2越野"),
    series("K1", "大型", "校车", "8专用"),
    series("K2", "中型", "校车", "8专用"),
    series("K3", "小型", "校车", "8专用"),
    series("K3", "小型", "车", "3轿 9面包"),
    series("K4", "微型", "车", "3轿 9面包"),
    series("H1", "重型", "货车", TRUCKS),
    series("H2", "中型", "货车", TRUCKS),
    series("H3", "轻型", "货车", TRUCKS),
    series("H4", "微型", "货车", MINI_TRUCKS),
    series("H5", "低速", "货车", LOW_SPEED_TRUCKS),
    series("H5", "", "低速货车", LOW_SPEED_TRUCKS),
    series("N1", "", "三轮汽车", "1"),
    series("Q1", "重型", "牵引车", TRACTORS),
    series("Q2", "中型", "牵引车", TRACTORS),
    series("Q3", "轻型", "牵引车", TRACTORS),
    series("B1", "重型", "半挂车", SEMI_TRAILERS),
    series("B2", "中型", "半挂车", SEMI_TRAILERS),
    series("B3", "轻型", "半挂车", LIGHT_SEMI_TRAILERS),
    series("B1", "重型", "挂车", CENTRE_AXLE_TRAILERS),
    series("B2", "中型", "挂车", CENTRE_AXLE_TRAILERS),
    series("B3", "轻型", "挂车", CENTRE_AXLE_TRAILERS),
    series("G1", "重型", "全挂车", TRAILERS),
    series("G2", "中型", "全挂车", TRAILERS),
    series("G3", "轻型", "全挂车", LIGHT_TRAILERS),
    series("Z1", "大型", "专项作业车", WORK_VEHICLES),
    series("Z2", "中型", "专项作业车", WORK_VEHICLES),
    series("Z3", "小型", "专项作业车", WORK_VEHICLES),
    series("Z4", "微型", "专项作业车", WORK_VEHICLES),
    series("Z5", "重型", "专项作业车", WORK_VEHICLES),
    series("Z7", "轻型", "专项作业车", WORK_VEHICLES),
];

/// Other spellings of parts of a name, each with the spelling of the table. They are replaced in this order.
const SPELLINGS: [(&str, &str); 12] = [
    ("栏板式", "普通"),
    ("栏板", "普通"),
    ("箱式", "厢式"),
    ("封闭式", "封闭"),
    ("仓栏", "仓栅"),
    ("集装厢", "集装箱"),
    ("载货汽车", "货车"),
    ("自卸汽车", "自卸货车"),
    ("自卸车", "自卸货车"),
    ("集装箱车", "集装箱货车"),
    ("车辆运输车", "车辆运输货车"),
    ("牵引汽车", "牵引车"),
];

static TYPE_CODES_BY_NAME: LazyLock<HashMap<String, String>> = LazyLock::new(|| {
    let mut codes = HashMap::new();
    for series in TYPE_SERIES {
        for entry in series.structures.split(' ') {
            let (last_character, structure) = entry.split_at(1);
            codes.insert(
                [series.size, structure, series.class].concat(),
                [series.prefix, last_character].concat(),
            );
        }
    }
    codes
});

/// The code of a vehicle type by its name on a registration paper: `H17` for 重型自卸货车. `None` for any other text.
pub fn vehicle_type_from_name(name: &str) -> Option<&'static str> {
    const MAX_NAME_BYTES: usize = 64;

    if name.len() > MAX_NAME_BYTES || name.is_ascii() {
        return None;
    }

    let mut name = name.replace(char::is_whitespace, "");
    for (spelling, usual) in SPELLINGS {
        name = name.replace(spelling, usual);
    }
    TYPE_CODES_BY_NAME.get(&name).map(String::as_str)
}

/// The usual code for a word of the trade in lower case, if the vehicle has at most nine seats: `K32` for `suv`. The English
/// words are those of the fact `vehicle.body`.
pub fn vehicle_type_from_trade_word(word: &str) -> Option<&'static str> {
    Some(match word {
        "sedan" | "hatchback" | "轿车" => "K33",
        "suv" => "K32",
        "mpv" => "K31",
        "面包车" => "K39",
        "pickup" | "皮卡" | "多用途货车" => "H31",
        _ => return None,
    })
}

/// The use natures by their names on a registration paper.
const USE_NATURES: [(&str, &str); 22] = [
    ("非营运", "A"),
    ("公路客运", "B"),
    ("公交客运", "C"),
    ("出租客运", "D"),
    ("旅游客运", "E"),
    ("货运", "F"),
    ("租赁", "G"),
    ("警用", "H"),
    ("消防", "I"),
    ("救护", "J"),
    ("工程救险", "K"),
    ("营转非", "L"),
    ("出租转非", "M"),
    ("教练", "N"),
    ("幼儿校车", "O"),
    ("小学生校车", "P"),
    ("初中生校车", "Q"),
    ("危化品运输", "R"),
    ("危险品运输", "R"),
    ("中小学生校车", "S"),
    ("预约出租客运", "T"),
    ("预约出租转非", "U"),
];

/// The letter of a use nature by its name on a registration paper: `F` for 货运. `None` for any other text.
pub fn use_nature_from_name(name: &str) -> Option<&'static str> {
    USE_NATURES
        .iter()
        .find(|(printed, _)| *printed == name.trim())
        .map(|(_, letter)| *letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn type_code_follows_from_size_structure_and_class() {
        for (name, code) in [
            ("重型自卸货车", "H17"),
            ("微型自卸货车", "H45"),
            ("轻型栏板货车", "H31"),
            ("中型箱式货车", "H22"),
            ("重型 车辆运输车", "H1A"),
            ("自卸低速货车", "H54"),
            ("重型半挂牵引车", "Q11"),
            ("重型低平板半挂车", "B1B"),
            ("轻型自卸半挂车", "B35"),
            ("中型罐式全挂车", "G23"),
            ("大型专用校车", "K18"),
            ("小型轿车", "K33"),
            ("重型非载货专项作业车", "Z51"),
        ] {
            assert_eq!(vehicle_type_from_name(name), Some(code), "{name}");
        }
    }

    #[test]
    fn size_class_of_the_trade_and_name_without_size_have_no_code() {
        for name in ["中型轿车", "中型车", "自卸货车", "重型双层货车", ""] {
            assert_eq!(vehicle_type_from_name(name), None, "{name}");
        }
    }
}
