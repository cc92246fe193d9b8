//! Reads the kinds of body and of drive to which a row can be limited.

use std::sync::LazyLock;

use tongguan_charges::{BodyKind, CostLine, DriveKind};
use tongguan_language::{Language, text};

use super::words::ALL_MARKETS;
use crate::values::phrases::{PhraseMatcher, contains_any, normalise_case};

#[rustfmt::skip]
static BODIES: LazyLock<PhraseMatcher<&[BodyKind]>> = LazyLock::new(|| PhraseMatcher::new([
    (BodyKind::PASSENGER, "passenger car*|乘用车|легков*"),
    (&[BodyKind::Saloon], "sedan*|saloon*|hatchback*|小轿车|小车|轿车|三厢车|两厢车|седан*|хэтчбек*"),
    (&[BodyKind::Suv], "suv|suvs|crossover*|jeep|越野车|越野|внедорожник*|кроссовер*|джип*"),
    (&[BodyKind::Mpv], "mpv|mpvs|minivan*|商务车|минивэн*|минивен*"),
    (&[BodyKind::Pickup], "pickup truck*|pickup*|pick-up|皮卡车|皮卡|пикап*"),
    (&[BodyKind::Van], "van|vans|minibus*|面包车|轻客|фургон*|микроавтобус*"),
    (&[BodyKind::Bus], "bus|buses|coach|客车|大巴|автобус*"),
    (&[BodyKind::Truck], "truck|trucks|lorry|卡车|货车|重卡|грузовик*|грузовой|грузовые"),
    (&[BodyKind::Trailer], "trailer*|semi-trailer*|半挂车|挂车|прицеп*|полуприцеп*"),
    // These mean the transport of any car.
    (&[], "轿车运输车|轿车托运"),
]));

#[rustfmt::skip]
static DRIVES: LazyLock<PhraseMatcher<&[DriveKind]>> = LazyLock::new(|| PhraseMatcher::new([
    (DriveKind::COMBUSTION, "combustion|ice|燃油车|燃油|油车|двс"),
    (&[DriveKind::Petrol], "petrol|gasoline|汽油车|汽油|бензин*"),
    (&[DriveKind::Diesel], "diesel|柴油车|柴油|дизел*"),
    (DriveKind::HYBRIDS, "hybrid*|混合动力|混动车|混动|гибрид*"),
    (&[DriveKind::Hybrid], "hev|full hybrid*|油电混合|油混"),
    (&[DriveKind::PlugIn], "plug-in hybrid*|plug-in|phev|erev|range extender|插电式混合动力|插电混动|插混|增程式|增程|подключаемый гибрид"),
    (&[DriveKind::Electric], "electric|electric car*|electric vehicle*|ev|evs|bev|纯电动车|纯电动|纯电|电动汽车|电动车|电动|电车|электро|электромобил*|электрическ*"),
    (DriveKind::NEW_ENERGY, "new energy|nev|新能源汽车|新能源车|新能源"),
]));

/// The words that may stand between kinds.
static JOINING_WORDS: LazyLock<PhraseMatcher<()>> =
    LazyLock::new(|| PhraseMatcher::new([((), "and|or|only|和|或|仅|и|или|только")]));

fn find_kinds<T: Copy + PartialEq>(words: &PhraseMatcher<&[T]>, all: &[T], text: &str) -> Vec<T> {
    let named = words.find_meanings(&normalise_case(text)).concat();
    all.iter()
        .copied()
        .filter(|kind| named.contains(kind))
        .collect()
}

/// Reads a cell that names nothing but kinds: "large SUV" is not every SUV.
fn parse_kinds<T: Copy + PartialEq>(
    words: &PhraseMatcher<&[T]>,
    all: &[T],
    text: &str,
) -> Option<Vec<T>> {
    if ALL_MARKETS.find(text).is_some() {
        return Some(all.to_vec());
    }

    let kinds = find_kinds(words, all, text);
    let has_other_words = JOINING_WORDS
        .remove(&words.remove(&normalise_case(text)))
        .contains(char::is_alphanumeric);
    (!kinds.is_empty() && !has_other_words).then_some(kinds)
}

pub(super) fn find_bodies(text: &str) -> Vec<BodyKind> {
    find_kinds(&BODIES, BodyKind::ALL, text)
}

pub(super) fn has_passenger_car(bodies: &[BodyKind]) -> bool {
    bodies.iter().any(|body| BodyKind::PASSENGER.contains(body))
}

/// True for a text that names the cars of some drive. A bare "petrol" or 燃油 is more often the cost of a fuel.
pub(super) fn names_drive(text: &str) -> bool {
    const COMBUSTION_CARS: &str = "油车|petrol car|diesel car|(petrol|(diesel|(ice|combustion|двс";

    contains_any(&normalise_case(text), COMBUSTION_CARS)
        || find_kinds(&DRIVES, DriveKind::ALL, text)
            .iter()
            .any(|drive| !DriveKind::COMBUSTION.contains(drive))
}

pub(super) fn parse_bodies(text: &str, language: Language) -> Result<Vec<BodyKind>, String> {
    parse_kinds(&BODIES, BodyKind::ALL, text)
        .ok_or_else(|| text!(language, "costs-fault-no-body").to_owned())
}

pub(super) fn parse_drives(text: &str, language: Language) -> Result<Vec<DriveKind>, String> {
    parse_kinds(&DRIVES, DriveKind::ALL, text)
        .ok_or_else(|| text!(language, "costs-fault-no-drive").to_owned())
}

/// A line's name without its body and its drive, which the rates of one cost share.
pub(super) fn name_without_kinds(line: &CostLine) -> String {
    let mut name = normalise_case(&line.name);
    if line.bodies != BodyKind::ALL {
        name = BODIES.remove(&name);
    }
    // An electric SUV pays both the "EV surcharge" and the "SUV surcharge".
    if line.drives != DriveKind::ALL && !line.is_surcharge {
        name = DRIVES.remove(&name);
    }
    if line.drives != DriveKind::ALL || BODIES.find(&normalise_case(&line.name)).len() > 1 {
        name = JOINING_WORDS.remove(&name);
    }
    name
}
