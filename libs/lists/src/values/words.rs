//! The words that people write for a code, one line per code.
//!
//! To add a word, add it to the line of its code, separated by `|`. Letter case, spaces and punctuation do not matter. Messages
//! and the template show the first word of each language.

use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use tongguan_language::Language;
use tongguan_vocabulary::{use_nature_from_name, vehicle_type_from_name};

use crate::values::spelling::normalize;
use crate::values::wording::select_text_for_language;

/// A code, and its words in Chinese, English and Russian.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Word {
    /// The code of the API, without the prefix of its enum; empty for words that say nothing about this field.
    pub code: &'static str,
    pub(crate) zh: &'static str,
    pub(crate) en: &'static str,
    pub(crate) ru: &'static str,
}

/// The codes of one field.
#[derive(Debug, Clone, Copy)]
pub struct Words {
    /// The table's name in this file.
    pub(crate) name: &'static str,
    /// Prefix of the API's enum values, such as `FUEL_`.
    pub prefix: &'static str,
    /// The codes with their words.
    pub list: &'static [Word],
    /// True for a code that is not listed here and that the API must check.
    pub(crate) is_unlisted_code: fn(&str) -> bool,
}

/// The first of several words that are separated by `|`.
pub(crate) fn first_synonym(words: &str) -> &str {
    words.split('|').next().unwrap_or_default()
}

impl Word {
    /// The code itself, and every word for it in any language.
    pub(crate) fn words(&self) -> impl Iterator<Item = &'static str> {
        [self.code, self.zh, self.en, self.ru]
            .into_iter()
            .flat_map(|words| words.split('|'))
            .filter(|word| !word.is_empty())
    }

    /// The usual word in a language; `None` if that language has none.
    pub(crate) fn name(&self, language: Language) -> Option<&'static str> {
        let name = first_synonym(select_text_for_language(
            self.zh, self.en, self.ru, language,
        ));
        (!name.is_empty()).then_some(name)
    }

    /// The words that the template shows together: the first Chinese and the first English one.
    pub(crate) fn drop_down_label(&self) -> String {
        let choice = format!("{} {}", first_synonym(self.zh), first_synonym(self.en));
        match choice.trim() {
            "" => self.code.to_owned(),
            choice => choice.to_owned(),
        }
    }
}

/// The codes of every table by their words, without letter case and punctuation.
static CODES: LazyLock<HashMap<&str, HashMap<String, &str>>> = LazyLock::new(|| {
    TABLES
        .iter()
        .map(|table| (table.name, table.build_word_to_code_map()))
        .collect()
});

impl Words {
    /// Maps every normalised word of the table to its code.
    fn build_word_to_code_map(&self) -> HashMap<String, &'static str> {
        let mut codes = HashMap::new();
        for word in self.list {
            codes.extend(word.words().map(|text| (normalize(text), word.code)));
            codes.insert(normalize(&word.drop_down_label()), word.code);
        }
        codes
    }

    /// The code for a word that [`normalize`] has processed.
    pub(crate) fn code_for_word(&self, normalized: &str) -> Option<&'static str> {
        let listed = CODES.get(self.name)?.get(normalized).copied();
        listed.or_else(|| match self.name {
            name if name == VEHICLE.name => vehicle_type_from_name(normalized),
            name if name == USE.name => use_nature_from_name(normalized),
            _ => None,
        })
    }
}

macro_rules! words {
    ($(#[doc = $doc:literal] $name:ident $prefix:literal $code:expr; $($word:literal: $zh:literal, $en:literal, $ru:literal;)*)*) => {
        $(#[doc = $doc]
        pub(crate) const $name: &Words = &Words {
            name: stringify!($name),
            prefix: $prefix,
is_unlisted_code: $code,
            list: &[$(Word { code: $word, zh: $zh, en: $en, ru: $ru },)*],
        };)*

        /// Every table.
        const TABLES: &[&Words] = &[$($name),*];
    };
}

/// Accepts no other codes than the listed ones.
fn accepts_no_other_code(_: &str) -> bool {
    false
}

/// A type code of GA 802: a letter and two digits, or the code of a structure beyond the ninth, such as B1B.
fn is_vehicle_type_code(text: &str) -> bool {
    matches!(
        text.as_bytes(),
        [b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9'] | [b'B' | b'G' | b'H', b'1'..=b'5', b'A'..=b'W']
    )
}

/// True for a single capital letter.
fn is_letter_code(text: &str) -> bool {
    matches!(text.as_bytes(), [b'A'..=b'Z'])
}

/// True for two capital letters.
fn is_country_code(text: &str) -> bool {
    matches!(text.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z'])
}

/// A family and a level, such as `china.6b`.
fn is_emission_stage_code(text: &str) -> bool {
    let Some((family, level)) = text.split_once('.') else {
        return false;
    };
    !family.is_empty() && !level.is_empty() && family.bytes().all(|byte| byte.is_ascii_alphabetic())
}

words! {
    /// UNECE categories.
    CATEGORY "VEHICLE_CATEGORY_" accepts_no_other_code;
    "M1": "乘用车|M1类|轿车", "passenger car|car", "легковой|легковой автомобиль";
    "M2": "M2类", "minibus", "микроавтобус";
    "M3": "M3类", "bus", "автобус";
    "N1": "N1类", "light truck|van", "фургон";
    "N2": "N2类", "medium truck", "";
    "N3": "N3类", "heavy truck", "";
    "O1": "O1类", "", "";
    "O2": "O2类", "", "";
    "O3": "O3类", "", "";
    "O4": "O4类", "", "";
    /// The usual vehicle types of GA 802. `vehicle_type_from_name` knows the Chinese names of the others.
    VEHICLE "" is_vehicle_type_code;
    "K33": "小型轿车|轿车", "small sedan|sedan", "седан";
    "K32": "小型越野客车", "small off-road car|SUV", "внедорожник";
    "K31": "小型普通客车", "small passenger car", "";
    "K39": "小型面包车|面包车", "small van", "";
    "K43": "微型轿车", "mini sedan", "";
    "K41": "微型普通客车", "mini passenger car", "";
    "K21": "中型普通客车", "medium coach", "";
    "K11": "大型普通客车", "large coach", "";
    "H11": "重型普通货车", "heavy truck", "";
    "H21": "中型普通货车", "medium truck", "";
    "H31": "轻型普通货车", "light truck", "";
    "H41": "微型普通货车", "mini truck", "";
    "Q11": "重型半挂牵引车", "heavy tractor unit", "седельный тягач";
    "H17": "重型自卸货车", "heavy dump truck", "";
    "H32": "轻型厢式货车", "light box truck", "";
    "B11": "重型普通半挂车", "heavy semi-trailer", "";
    "B14": "重型平板半挂车", "heavy flatbed semi-trailer", "";
    /// Use natures of GA/T 24.
    USE "" is_letter_code;
    "A": "非营运|非营运车|非运营|非营业|私家车|家用|自用|私用|家庭自用", "private|non-operating|personal", "личное|частное";
    "B": "公路客运", "road passenger transport", "";
    "C": "公交客运|公交|公交车", "city bus", "";
    "D": "出租客运|出租|出租车|出租营运|营运出租", "taxi", "такси";
    "E": "旅游客运", "tourist transport", "";
    "F": "货运|货运营运|营运货运", "freight", "грузоперевозки";
    "G": "租赁|租赁车|租赁营运|营运租赁", "rental", "аренда|прокат";
    "L": "营转非|营运转非营运|营运转非|运营转非|运营转非运营|租赁转非", "operating to non-operating", "";
    "M": "出租转非|出租转非营运", "taxi to non-operating", "";
    "N": "教练|教练车", "training", "учебный";
    "T": "预约出租客运|网约车|网约|网约营运|预约出租", "ride-hailing", "";
    "U": "预约出租转非|网约转非|网约车转非", "ride-hailing to non-operating", "";
    "R": "危化品运输|危险货物运输|危货运输", "dangerous goods", "опасные грузы";
    /// Kinds of powertrain. A word for several kinds, such as "hybrid", has no code.
    POWERTRAIN "POWERTRAIN_" accepts_no_other_code;
    "ICE": "燃油|燃油车|汽油|柴油|汽油机|柴油机|传统燃油|汽油车|柴油车|内燃机", "combustion|combustion engine|petrol|gasoline|diesel", "ДВС|бензин|бензиновый|дизель|дизельный";
    "HEV": "油电混合|油电混动|普通混动|非插电混动", "full hybrid|self-charging hybrid", "полный гибрид";
    "MHEV": "轻混|48V轻混|48V轻混系统", "mild hybrid|48V mild hybrid", "мягкий гибрид";
    "PHEV": "插电混动|插电式混合动力|插混|插电式混动|插电混合动力|插电", "plug-in hybrid|plug in", "подключаемый гибрид";
    "EREV": "增程式|增程|增程式电动|增程混动", "range extender|range-extended electric|REEV", "последовательный гибрид";
    "BEV": "纯电动|纯电|电动|电|电动车|新能源电动", "electric|battery electric|EV|full electric", "электро|электромобиль|электрический";
    "FCEV": "燃料电池|氢燃料电池|氢能", "fuel cell", "топливный элемент";
    "NONE": "无动力", "trailer", "прицеп";
    /// Fuels of a combustion engine.
    FUEL "FUEL_" accepts_no_other_code;
    "PETROL": "汽油|92号汽油|95号汽油|98号汽油|92号|95号|98号", "petrol|gasoline|benzine|benzin", "бензин|бензиновый|АИ92|АИ95";
    "DIESEL": "柴油", "diesel", "дизель|дизельный|дизтопливо";
    "CNG": "压缩天然气|天然气", "compressed natural gas|natural gas", "метан";
    "LNG": "液化天然气", "liquefied natural gas", "СПГ";
    "LPG": "液化石油气|液化气", "autogas|liquefied petroleum gas", "пропан";
    "METHANOL": "甲醇", "methanol", "метанол";
    "HYDROGEN": "氢|氢气", "hydrogen", "водород";
    /// The side of the steering wheel.
    STEERING "STEERING_" accepts_no_other_code;
    "LEFT": "左舵|左|左侧|左驾|左方向盘", "left|LHD|left-hand drive|left hand|LeftHandDriving|https://schema.org/LeftHandDriving|http://schema.org/LeftHandDriving", "левый|левый руль|слева|левосторонний|лев";
    "RIGHT": "右舵|右|右侧|右驾|右方向盘", "right|RHD|right-hand drive|right hand|RightHandDriving|https://schema.org/RightHandDriving|http://schema.org/RightHandDriving", "правый|правый руль|справа|правосторонний|прав";
    /// Emission stages.
    EMISSION "" is_emission_stage_code;
    "china.6b": "国六b|国6b|国VIb|国六B阶段", "China 6b", "";
    "china.6a": "国六a|国6a|国VIa|国六A阶段", "China 6a", "";
    "china.6": "国六|国6|国VI|国Ⅵ", "China 6|China VI", "";
    "china.5": "国五|国5|国V|国Ⅴ", "China 5|China V", "";
    "china.4": "国四|国4|国IV|国Ⅳ", "China 4|China IV", "";
    "china.3": "国三|国3|国III|国Ⅲ", "China 3|China III", "";
    "china.2": "国二|国2|国II|国Ⅱ", "China 2|China II", "";
    "china.1": "国一|国1|国I|国Ⅰ", "China 1|China I", "";
    "euro.6": "欧六|欧6|欧VI", "Euro 6|Euro VI", "Евро 6";
    "euro.5": "欧五|欧5|欧V", "Euro 5|Euro V", "Евро 5";
    "euro.4": "欧四|欧4|欧IV", "Euro 4|Euro IV", "Евро 4";
    "euro.3": "欧三|欧3|欧III", "Euro 3|Euro III", "Евро 3";
    "euro.2": "欧二|欧2|欧II", "Euro 2|Euro II", "Евро 2";
    /// Colours of GA/T 24; several letters stand for several colours.
    COLOUR "" accepts_no_other_code;
    "A": "白|珍珠白|珠光白|象牙白", "white|pearl white", "белый";
    "B": "灰|银|银灰|深灰|浅灰|灰银", "grey|gray|silver|dark grey|light grey|silver grey", "серый|серебристый|серебро|тёмно-серый";
    "C": "黄|米黄", "yellow", "жёлтый";
    "D": "粉|粉红", "pink", "розовый";
    "E": "红|酒红|深红", "red|dark red", "красный";
    "F": "紫", "purple|violet", "фиолетовый";
    "G": "绿|墨绿", "green|dark green", "зелёный";
    "H": "蓝|深蓝|浅蓝|天蓝|宝蓝", "blue|dark blue|light blue", "синий|голубой|тёмно-синий";
    "I": "棕|咖啡|褐", "brown", "коричневый";
    "J": "黑", "black", "чёрный";
    /// Destination markets, ISO 3166-1.
    COUNTRY "" is_country_code;
    "KZ": "哈萨克斯坦", "Kazakhstan", "Казахстан";
    "RU": "俄罗斯", "Russia", "Россия|РФ";
    "KG": "吉尔吉斯斯坦|吉尔吉斯", "Kyrgyzstan", "Киргизия|Кыргызстан";
    "UZ": "乌兹别克斯坦", "Uzbekistan", "Узбекистан";
    "TJ": "塔吉克斯坦", "Tajikistan", "Таджикистан";
    "BY": "白俄罗斯", "Belarus", "Беларусь|Белоруссия";
    "GE": "格鲁吉亚", "Georgia", "Грузия";
    "AE": "阿联酋|阿拉伯联合酋长国|迪拜", "United Arab Emirates|UAE|Emirates|Dubai", "ОАЭ";
    "SA": "沙特阿拉伯|沙特", "Saudi Arabia|KSA", "Саудовская Аравия";
    "JO": "约旦", "Jordan", "Иордания";
    "KE": "肯尼亚", "Kenya", "Кения";
    "NG": "尼日利亚", "Nigeria", "Нигерия";
    "VN": "越南", "Vietnam|Viet Nam", "Вьетнам";
    "CL": "智利", "Chile", "Чили";
    "MX": "墨西哥", "Mexico", "Мексика";
    "MM": "缅甸", "Myanmar", "Мьянма";
    "PK": "巴基斯坦", "Pakistan", "Пакистан";
    /// Police status of GA/T 24.
    POLICE "" accepts_no_other_code;
    "A": "正常", "normal", "норма";
    "B": "转出", "moved out", "";
    "C": "被盗抢", "stolen", "угон";
    "D": "停驶", "out of use", "";
    "E": "注销", "deregistered", "";
    "G": "违法未处理", "violation not settled", "";
    "H": "海关监管", "customs supervision", "";
    "I": "事故未处理", "accident not settled", "";
    "J": "嫌疑车", "suspect vehicle", "";
    "K": "查封", "sealed", "арест";
    "L": "扣留", "detained", "";
    "M": "达到报废标准", "scrapping reached", "";
    "N": "事故逃逸", "hit-and-run", "";
    "O": "锁定", "locked", "";
    "P": "报废作废", "scrapped and plates void", "";
    "Q": "逾期未检验", "inspection overdue", "";
    /// Who brings the car in.
    IMPORTER "" accepts_no_other_code;
    "company": "公司|企业", "company|firm|dealer", "компания|юридическое лицо|юрлицо";
    "individual": "个人", "individual|person|private person", "физическое лицо|физлицо";
    /// Why the car is brought in.
    PURPOSE "" accepts_no_other_code;
    "commercial": "商业|销售|转售", "commercial|sale|resale", "коммерческая|продажа";
    "personal": "自用|个人使用", "personal|own use|personal use", "личная|личное пользование";
    /// Credit state of an exporter.
    CREDIT "" accepts_no_other_code;
    "clean": "正常|良好|无异常", "clean|good|normal", "без нарушений";
    /// Kinds of exporter.
    EXPORTER "KIND_" accepts_no_other_code;
    "TRADING": "贸易企业|贸易|经销企业", "trading company|dealer|trader", "торговая компания";
    "PRODUCER": "生产企业|整车企业", "manufacturer", "производитель";
    /// Ways into a country.
    TRANSPORT "" accepts_no_other_code;
    "sea": "海运", "by sea|ship|ro-ro|container", "море|морем";
    "land": "公路|陆运|陆路", "road|by road|by land|truck", "авто|автотранспорт";
    "rail": "铁路", "by rail|train", "ж/д|железная дорога";
    "air": "空运", "by air|plane", "авиа";
    "own_wheels": "自驶", "own wheels", "своим ходом";
}

/// Words with the same meaning, without letter case and punctuation.
pub(crate) type WordSet = LazyLock<HashSet<String>>;

/// The normalised forms of words that are separated by `|`.
fn parse_word_set(words: &str) -> HashSet<String> {
    words.split('|').map(normalize).collect()
}

/// Words for yes, including the template's choice in two languages.
pub(crate) static YES: WordSet =
    LazyLock::new(|| parse_word_set("true|yes|y|1|是|是 yes|有|对|真|√|✓|✔|да|истина"));
/// Words for no.
pub(crate) static NO: WordSet =
    LazyLock::new(|| parse_word_set("false|no|n|0|否|否 no|无|不|不是|没有|假|×|✗|нет|ложь"));
/// Texts that mean an empty cell.
pub(crate) static EMPTY_CELL_WORDS: WordSet = LazyLock::new(|| {
    parse_word_set(
        "|无|暂无|未知|不详|未提供|待定|none|null|n/a|na|nil|unknown|tbd|нет|нет данных|неизвестно|н/д",
    )
});
/// Words that deny every restriction of their column.
pub(crate) static NO_RESTRICTION_WORDS: WordSet = LazyLock::new(|| {
    parse_word_set(
        "正常|无异常|无记录|未发现|无损伤|已解除|已解押|已解封|已结清|ok|normal|clean|clear|clean title|clean vehicle|none reported|no record|no records|no damage|undamaged|released|норма|чисто|чистый|не было|не найдено|не обнаружено|не числится|отсутствует|отсутствуют|без повреждений|снят",
    )
});
/// States of a sale, which say nothing about restrictions.
pub(crate) static SALE_STATES: WordSet = LazyLock::new(|| {
    parse_word_set(
        "在售|已售|待售|在库|库存|在途|预订|已预订|已订|现车|二手|二手车|新车|准新车|良好|available|sold|reserved|in stock|for sale|in transit|used|new|good|active|в наличии|продан|в продаже|в пути|под заказ|с пробегом|новый",
    )
});
/// Words for a commercial use that do not say which one.
pub(crate) static COMMERCIAL_USE: WordSet = LazyLock::new(|| {
    parse_word_set(
        "营运|营运车|营运车辆|运营|运营车|运营车辆|营业|经营性|商用|商业|客运|commercial|commercial use|operating|for hire|коммерческое|коммерческая|коммерческий|коммерческое использование",
    )
});
/// Words for a value outside a site's list.
pub(crate) static OTHER: WordSet =
    LazyLock::new(|| parse_word_set("其他|其它|其他色|other|другой|другое|прочее"));

/// The code of any country by its name, if `words` is the table of countries.
pub(crate) fn country_code_from_name(words: &Words, name: &str) -> Option<String> {
    static BY_NAME: LazyLock<HashMap<String, String>> = LazyLock::new(|| {
        let countries: HashMap<String, Vec<String>> =
            serde_json::from_str(include_str!("../../../certificate/countries.json"))
                .unwrap_or_default();
        // The first three names are the English, the Chinese and the Russian one.
        countries
            .iter()
            .flat_map(|(code, names)| {
                names
                    .iter()
                    .take(3)
                    .map(|name| (normalize(name), code.clone()))
            })
            .collect()
    });

    if words.name != COUNTRY.name {
        return None;
    }
    BY_NAME.get(&normalize(name)).cloned()
}

/// First words of a row of totals below the cars.
pub(crate) static TOTAL_ROW_WORDS: WordSet = LazyLock::new(|| {
    parse_word_set("合计|总计|小计|共计|共|总数|total|grand total|subtotal|sum|итого|всего")
});
/// Additions to a heading that do not change its meaning.
pub(crate) static NEUTRAL_SUFFIXES: WordSet = LazyLock::new(|| {
    parse_word_set(
        "dd|mm|yy|yyyy|дд|мм|гг|гггг|年|月|日|年月日|日月年|月日年|ddmmyyyy|mmddyyyy|yyyymmdd|必填|选填|可选|填写|中文|英文|证件|登记证|大写|数字|日期|required|optional|mandatory|text|date|number|обязательно",
    )
});

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_word_belongs_to_one_code() {
        for words in TABLES {
            let mut seen = HashMap::new();
            for word in words.list {
                for text in word.words() {
                    let before = seen.insert(normalize(text), word.code);
                    assert!(
                        before.is_none_or(|code| code == word.code),
                        "{text}: {before:?} and {}",
                        word.code
                    );
                }
            }
        }
    }
}
