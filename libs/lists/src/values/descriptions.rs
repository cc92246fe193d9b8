//! Finds the class, the emission stage and the like in descriptions such as 中型SUV or 国IV(国V)+OBD.
//!
//! Every function takes a text that [`normalise_case`](crate::values::phrases::normalise_case) has processed.

use std::sync::LazyLock;

use tongguan_rules::Fact;

use crate::values::cell::Cell;
use crate::values::phrases::{PhraseMatcher, is_non_chinese_letter};
use crate::values::value::Value;

/// Stands for a class of passenger cars that says nothing about the body.
const PASSENGER_CAR: &str = "";

static BODIES: LazyLock<PhraseMatcher<&str>> = LazyLock::new(|| {
    PhraseMatcher::new([
        (
            "pickup",
            "皮卡|多用途货车|pickup*|pick-up|pick up|crew cab|double cab|пикап*",
        ),
        (
            "suv",
            "越野车|越野客车|suv|suvs|crossover*|sport utility|off-road vehicle|внедорожник*|кроссовер*",
        ),
        (
            "mpv",
            "商务车|多用途乘用车|mpv|muv|minivan*|mini-van|people carrier|минивэн*|минивен*|компактвэн*",
        ),
        ("sedan", "三厢|轿车|sedan*|saloon*|седан*"),
        (
            "hatchback",
            "两厢|掀背|hatchback*|hatch|liftback*|хэтчбек*|хетчбэк*|хэтчбэк*|хетчбек*|лифтбек*",
        ),
        ("wagon", "旅行车|旅行版|wagon|estate|универсал"),
        (
            "convertible",
            "敞篷|convertible*|cabrio*|roadster*|кабриолет*|родстер*",
        ),
        ("coupe", "硬顶跑车|coupe*|coupé|купе"),
        ("van", "微面|面包车|轻客|van|vans"),
        ("panel_van", "封闭货车|panel van|cargo van|фургон*"),
        ("minibus", "中巴|minibus*|микроавтобус*"),
        ("bus", "大巴|大型客车|中型客车|bus|автобус*"),
        (
            "truck",
            "货车|卡车|微卡|轻卡|中卡|重卡|truck|trucks|lorry|грузовик*|грузовой",
        ),
        (
            "tractor_unit",
            "牵引车|牵引头|tractor unit|tractor head|tractor truck|тягач*",
        ),
        (
            "dump_truck",
            "自卸车|自卸货车|自卸汽车|渣土车|dump truck|tipper|самосвал*",
        ),
        ("tanker", "罐式货车|油罐车|tanker|tank truck|автоцистерн*"),
        ("refrigerated_truck", "冷藏车|refrigerated truck"),
        (
            "concrete_mixer",
            "搅拌车|搅拌运输车|concrete mixer|mixer truck|автобетоносмесител*",
        ),
        (
            "semi_trailer",
            "半挂车|semi-trailer|semi trailer|semitrailer|полуприцеп*",
        ),
        (
            "crane_truck",
            "起重车|汽车起重机|汽车吊|crane truck|truck crane|mobile crane|автокран*",
        ),
        (
            "garbage_truck",
            "垃圾车|garbage truck|refuse truck|мусоровоз*",
        ),
        ("tow_truck", "清障车|tow truck|wrecker|эвакуатор"),
        (
            "fire_engine",
            "消防车|fire truck|пожарная машина|пожарный автомобиль",
        ),
        (
            "machinery",
            "工程机械|挖掘机|装载机|推土机|excavator*|bulldozer*|wheel loader|экскаватор*|бульдозер*|погрузчик*",
        ),
        (
            "special_purpose",
            "专用车|特种车|专用汽车|special vehicle*|special-purpose|special purpose|спецтехник*|специальная техника|спецавтомобил*",
        ),
        ("trailer", "全挂车|full trailer"),
        ("motorhome", "旅居车|motorhome*|автодом*"),
        ("motorcycle", "摩托车|motorcycle*|motorbike*|мотоцикл*"),
        (
            PASSENGER_CAR,
            "微型车|小型车|紧凑型车|紧凑车|中型车|中大型车|大型车|跑车|乘用车|小型客车|小型普通客车|passenger car*|compact car*|small car*|city car*|midsize car*|mid-size car*|sports car*|легков*|wagon r|wagon-r|g wagon|g-wagon",
        ),
    ])
});

/// The body that a text names, or else the category of its class.
pub(crate) fn read_body_or_category(text: &str) -> Option<Cell> {
    let bodies: Vec<&str> = BODIES.find_meanings(text);

    // A "pickup truck" is a pickup, a "coupe SUV" is an SUV, and a "semi-trailer tractor unit" is no trailer.
    let body = ["pickup", "suv", "mpv", "tractor_unit"]
        .into_iter()
        .find(|body| bodies.contains(body))
        .or_else(|| {
            let named = bodies.iter().copied().filter(|body| *body != PASSENGER_CAR);
            named.min_by_key(|body| {
                ["truck", "machinery", "special_purpose"]
                    .iter()
                    .position(|vague| vague == body)
            })
        });

    match body {
        Some(body) => Some(Cell::code(Fact::Body.name(), body)),
        None => (!bodies.is_empty()).then(|| Cell::code("category", "M1")),
    }
}

/// True for a body that only passenger cars have.
pub(crate) fn is_passenger_body(body: &str) -> bool {
    matches!(
        body,
        "sedan" | "hatchback" | "suv" | "wagon" | "coupe" | "convertible" | "mpv"
    )
}

static EMISSION_FAMILIES: LazyLock<PhraseMatcher<Option<&str>>> = LazyLock::new(|| {
    PhraseMatcher::new([
        (Some("china"), "国|china|китай"),
        (Some("euro"), "欧|euro|евро|eu"),
        (
            None,
            "中国|全国|美国|德国|英国|法国|韩国|赛欧|蒙迪欧|罗密欧",
        ),
    ])
});

/// The spellings of the levels 1 to 6. Longer Roman numerals come before their beginnings.
const LEVELS: [(u8, [&str; 4]); 6] = [
    (6, ["6", "六", "vi", "ⅵ"]),
    (4, ["4", "四", "iv", "ⅳ"]),
    (5, ["5", "五", "v", "ⅴ"]),
    (3, ["3", "三", "iii", "ⅲ"]),
    (2, ["2", "二", "ii", "ⅱ"]),
    (1, ["1", "一", "i", "ⅰ"]),
];

/// The emission stage of each family of standards that a text names. If it names two of one family, as in 国IV(国V) (China IV
/// or V), only the lower stage is certain.
pub(crate) fn read_emission_stages(text: &str) -> Vec<Cell> {
    let mut stages: Vec<String> = EMISSION_FAMILIES
        .find(text)
        .iter()
        .filter_map(|phrase| {
            let level = read_emission_level(&text[phrase.end..])?;
            Some(format!("{}.{level}", phrase.meaning?))
        })
        .collect();
    // Keep the lowest stage of each family. "china" sorts before "euro", so a second stage is always the Euro class.
    stages.sort_unstable();
    stages.dedup_by(|later, first| later.split('.').next() == first.split('.').next());

    stages
        .iter()
        .enumerate()
        .map(|(index, stage)| match index {
            0 => Cell::code("emission_stage", stage),
            _ => Cell::code(Fact::EmissionEuro.name(), stage),
        })
        .collect()
}

/// The emission level at the beginning of a text, in digits: `6b` for "VI b" or 六b.
pub(crate) fn read_emission_level(text: &str) -> Option<String> {
    /// Lower levels have no variants such as 6b.
    const FIRST_LEVEL_WITH_VARIANTS: u8 = 5;

    let text = text.strip_prefix([' ', '-']).unwrap_or(text);
    let (level, rest) = LEVELS.iter().find_map(|(level, spellings)| {
        let rest = spellings.iter().find_map(|name| text.strip_prefix(name))?;
        Some((level, rest))
    })?;

    let continues_word = |rest: &str| {
        rest.starts_with(|next: char| is_non_chinese_letter(next) || next.is_ascii_digit())
    };
    let mut letters = rest.strip_prefix(' ').unwrap_or(rest).chars();
    match letters.next() {
        Some(letter @ 'a'..='d')
            if *level >= FIRST_LEVEL_WITH_VARIANTS && !continues_word(letters.as_str()) =>
        {
            Some(format!("{level}{letter}"))
        }
        _ => (!continues_word(rest)).then(|| level.to_string()),
    }
}

/// True if a text says that the car has no registration yet.
pub(crate) fn says_car_is_unregistered(text: &str) -> bool {
    static WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "未上牌|没上牌|未注册|未登记|未落户|未上户|unregistered|not registered|never registered|not yet registered|не зарегистрирован*|не регистрировал*",
        )])
    });
    !WORDS.find(text).is_empty()
}

/// True if a text names the driven axle, which some lists put under "Drive type".
pub(crate) fn names_driven_axle(text: &str) -> bool {
    static WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "前驱|后驱|两驱|四驱|全驱|fwd|rwd|awd|2wd|4wd|4x4|4x2|front|rear|wheel drive|передний|задний|полный",
        )])
    });
    !WORDS.find(text).is_empty()
}

/// A stage such as `euro.5` from a level alone, under a heading that names the family.
pub(crate) fn emission_stage_from_bare_level(emission_family: &str, text: &str) -> Option<Value> {
    let level = read_emission_level(text).filter(|_| text.chars().count() <= 4)?;
    Some(Value::Text(format!("{emission_family}.{level}")))
}

/// The distance that a text calls the true one, as in 实表28万 or "actual mileage 280,000".
pub(crate) fn find_true_mileage(text: &str) -> Option<f64> {
    /// A greater number is two numbers that stand side by side.
    const MAX_DISTANCE: f64 = 2_000_000.0;

    static LABELS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "实表|实际里程|真实里程|实际公里数|真实公里数|实跑|actual mileage|real mileage|true mileage|реальный пробег|фактический пробег",
        )])
    });

    let label_end = LABELS.find(text).first()?.end;
    let rest = text[label_end..].trim_start_matches([' ', ':', '约', '为', '是']);
    let length = rest
        .find(|next: char| !next.is_ascii_digit() && !matches!(next, '.' | ',' | ' '))
        .unwrap_or(rest.len());
    let (digits, unit) = rest.split_at(length);
    let digits = digits.trim_end_matches(['.', ',', ' ']);

    let distance: f64 = if unit.starts_with('万') {
        digits.parse::<f64>().ok()? * 10_000.0
    } else if unit.starts_with("тыс") || (unit.starts_with('k') && !unit.starts_with("km")) {
        digits.replace(',', ".").parse::<f64>().ok()? * 1_000.0
    } else {
        digits.replace([',', ' '], "").parse::<f64>().ok()?
    };
    (distance <= MAX_DISTANCE).then_some(distance)
}

/// What a free text says about the side of the steering wheel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SteeringMention {
    /// The code of the side.
    Side(&'static str),
    /// The text names both sides, a conversion or an offer.
    Unclear,
}

static SIDES: LazyLock<PhraseMatcher<Option<&str>>> = LazyLock::new(|| {
    PhraseMatcher::new([
        (
            Some("RIGHT"),
            "右舵|右驾|方向盘在右|rhd|right-hand drive|right hand drive|right-hand-drive|steering wheel on the right|steering wheel is on the right|правый руль|правым рулем|праворул*|руль правый|руль: правый|руль справа",
        ),
        (
            Some("LEFT"),
            "左舵|左驾|方向盘在左|lhd|left-hand drive|left hand drive|left-hand-drive|steering wheel on the left|steering wheel is on the left|левый руль|левым рулем|леворул*|руль левый|руль: левый|руль слева",
        ),
        (None, "左右舵|左右驾|右驾驶|左驾驶"),
    ])
});

/// True if a clause of a text names a steering side and says nothing else, as "all units RHD" does.
pub(crate) fn has_plain_steering_clause(text: &str) -> bool {
    static PLAIN_WORDS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "全部|所有|以下|均|都|为|是|车辆|车源|车|库存|清单|方向盘|备注|注|all|only|the|these|unit*|car|cars|vehicle*|stock|list|are|is|steering|note|все|только|авто|автомобили|машины|с",
        )])
    });

    text.split([',', ';', ':', '(', ')', '|', '。', '.', '\n'])
        .any(|clause| {
            !SIDES.find(clause).is_empty()
                && !PLAIN_WORDS
                    .remove(&SIDES.remove(clause))
                    .contains(char::is_alphabetic)
        })
}

/// The steering side that a text names; `None` if it names none, or only denies one.
pub(crate) fn find_steering_mention(text: &str) -> Option<SteeringMention> {
    static NEGATIONS: LazyLock<PhraseMatcher<()>> =
        LazyLock::new(|| PhraseMatcher::new([((), "非|不是|无|not|not a|no|non|не")]));
    static DOUBTS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "改左|改右|改为|改成|舵改|可选|可订|可提供|也有|?|convert*|conversion|on request|also available|option*|переделан*|перекинут*|под заказ",
        )])
    });

    let is_denied = |start: usize| {
        let before = text[..start].trim_end_matches([' ', '-']);
        NEGATIONS
            .find(before)
            .last()
            .is_some_and(|negation| negation.end == before.len())
    };
    let sides: Vec<&str> = SIDES
        .find(text)
        .iter()
        .filter(|phrase| !is_denied(phrase.start))
        .filter_map(|phrase| phrase.meaning)
        .collect();

    let first = *sides.first()?;
    let is_clear = sides.iter().all(|side| *side == first) && DOUBTS.find(text).is_empty();
    Some(if is_clear {
        SteeringMention::Side(first)
    } else {
        SteeringMention::Unclear
    })
}
