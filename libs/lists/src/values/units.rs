//! Units in headings and beside numbers, with their factor to the unit of the API.

use crate::values::money::currency_words;

/// No name of a unit is longer, in bytes.
const MAX_UNIT_BYTES: usize = 48;

/// A unit beside a heading or a number.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Unit {
    /// Its name in the table of units.
    pub(crate) name: &'static str,
    pub(crate) factor: f64,
    /// The currency, if the unit of an amount names one.
    pub(crate) currency: Option<&'static str>,
}

/// The unit of a column's bare numbers, if neither its heading nor the caller names one.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub(crate) enum BareUnit {
    /// The API's unit, because the numbers can hardly have another one.
    #[default]
    Api,
    /// The unit that the file shows in another way.
    Inferred(Unit, UnitEvidence),
    /// Two readings remain, so the numbers are not yet facts.
    Open,
    /// A mileage of a list that seems to come from a country that counts miles.
    KilometresOrMiles,
}

/// What shows the unit of bare numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnitEvidence {
    /// Most other cells of the column name it.
    OtherCells,
    /// Another column states the same quantity with a unit.
    OtherColumn,
    /// The values of the column fit no other unit.
    Values,
    /// Lists of this kind always use it.
    Convention,
}

impl Unit {
    /// True for miles and thousands of miles.
    pub(crate) fn counts_miles(self) -> bool {
        [MILE, 1_000.0 * MILE].contains(&self.factor)
    }

    /// True if both are names of one unit, as PS and л.с. are.
    pub(crate) fn is_same_as(self, other: Self) -> bool {
        self.factor.total_cmp(&other.factor).is_eq() && self.currency == other.currency
    }
}

/// A physical quantity with its units.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Quantity {
    /// True if the API accepts whole numbers only.
    pub whole: bool,
    /// True for money: three digits after a mark are thousands, never a fraction.
    pub(crate) is_money: bool,
    /// Number of decimals to which a converted number is rounded, unless it is whole.
    pub(crate) decimals: i32,
    /// Maximum plausible number, in the API's unit.
    pub maximum: f64,
    /// Names of units in lower case and without punctuation, separated by `|`, with their factor to the API's unit. Names
    /// such as `kmt` are the codes of UN/CEFACT, which schema.org uses.
    pub(crate) units: &'static [(&'static str, f64)],
}

/// One metric horsepower (马力, PS, л.с.) in kilowatts: 75 kp·m/s.
pub(crate) const HORSEPOWER: f64 = 0.735_498_75;
/// One international mile in kilometres.
pub(crate) const MILE: f64 = 1.609_344;

/// A count, such as seats or axles.
pub const COUNT: Quantity = Quantity {
    whole: true,
    is_money: false,
    decimals: 1,
    maximum: 1_000.0,
    units: &[(
        "座|人|位|个|轴|门|doors|seats|seat|seater|axles|pcs|мест|места|шт",
        1.0,
    )],
};
/// A calendar year.
pub const YEAR: Quantity = Quantity {
    whole: true,
    is_money: false,
    decimals: 1,
    maximum: 2_199.0,
    units: &[("年|款|年款|г|год", 1.0)],
};
/// Displacement, in cubic centimetres.
pub const VOLUME: Quantity = Quantity {
    whole: true,
    is_money: false,
    decimals: 1,
    maximum: 100_000.0,
    units: &[
        ("cc|ccm|cm3|cm³|ml|毫升|立方厘米|см3|см³|куб|кубсм|cmq", 1.0),
        // Chinese lists write 1.5T for a turbocharged engine of 1.5 litres.
        (
            "t|l|升|litre|litres|liter|liters|л|литр|литра|литров|литрах|ltr",
            1_000.0,
        ),
    ],
};
/// Power, in kilowatts.
pub const POWER: Quantity = Quantity {
    whole: false,
    is_money: false,
    decimals: 1,
    maximum: 10_000.0,
    units: &[
        ("kw|千瓦|квт|kilowatt|kilowatts|kwt", 1.0),
        ("w", 0.001),
        (
            "马力|匹|ps|hp|cv|horsepower|лс|лошадиныхсил|лошадиныесилы|лошадиныхсилах|n12|hj",
            HORSEPOWER,
        ),
        // Mechanical horsepower, as brake horsepower is always measured.
        ("bhp", 0.745_7),
    ],
};
/// Power for answers. It has the two decimals of the Russian tables, in which 160 hp are 117.68 kW and 117.7 kW are more.
pub(crate) const EXACT_POWER: Quantity = Quantity {
    decimals: 2,
    ..POWER
};
/// Mass, in kilograms.
pub const MASS: Quantity = Quantity {
    whole: true,
    is_money: false,
    decimals: 1,
    maximum: 1_000_000.0,
    units: &[
        ("kg|kgs|公斤|千克|кг|kgm", 1.0),
        ("t|吨|т|tonnes|tonne|тонн|tne", 1_000.0),
        ("lb|lbs|pounds|lbr", 0.453_592_37),
        ("斤", 0.5),
    ],
};
/// Distance of an odometer, in kilometres. Miles keep their unit: see [`Value::Odometer`](crate::Value::Odometer).
pub const DISTANCE: Quantity = Quantity {
    whole: true,
    is_money: false,
    decimals: 1,
    maximum: 9_999_999.0,
    units: &[
        (
            "km|kms|公里|千米|км|kilometers|kilometres|kilometer|kilometre|километров|километры|километрах|kmt",
            1.0,
        ),
        (
            "万公里|万km|万千米|万|w公里|wkm|wan|wankm|10kkm|10000km",
            10_000.0,
        ),
        (
            "тыскм|тыс|thousandkm|tkm|kkm|千公里|k|thousand|thousands|1000km|000km|тысяч|тысячкм",
            1_000.0,
        ),
        ("mi|mile|miles|英里|миль|мили|милях|smi", MILE),
        ("kmiles|kmi|thousandmiles", 1_000.0 * MILE),
    ],
};
/// Length, in millimetres.
pub(crate) const LENGTH: Quantity = Quantity {
    whole: true,
    is_money: false,
    decimals: 1,
    maximum: 100_000.0,
    units: &[
        ("mm|毫米|мм|mmt", 1.0),
        ("cm|厘米|см|cmt", 10.0),
        ("m|米|м|mtr", 1_000.0),
    ],
};
/// Energy of a battery, in kilowatt hours.
pub(crate) const ENERGY: Quantity = Quantity {
    whole: false,
    is_money: false,
    decimals: 1,
    maximum: 10_000.0,
    units: &[("kwh|千瓦时|度|квтч", 1.0)],
};
/// Money, in US dollars.
pub const MONEY: Quantity = Quantity {
    whole: false,
    is_money: true,
    decimals: 1,
    maximum: 1e9,
    units: &[("usd|us$|$|美元|美金", 1.0), ("万美元", 10_000.0)],
};
/// Money in any currency. A unit is a multiple, a currency, or both, as in 万美元.
pub(crate) const AMOUNT: Quantity = Quantity {
    // The most that a currency has.
    decimals: 3,
    maximum: 1e12,
    units: &[
        ("cny", 1.0),
        ("k|千|тыс|тысяч|thousand|thousands|000|1000", 1_000.0),
        ("万|w|wan|10k|10000", 10_000.0),
        ("млн|million|millions|mln", 1_000_000.0),
        ("cents|cent|fen|分|копеек|копейках|коп", 0.01),
    ],
    ..MONEY
};
/// A whole number without a unit.
pub const WHOLE: Quantity = PLAIN.whole();
/// A number without a unit.
pub const PLAIN: Quantity = Quantity {
    whole: false,
    is_money: false,
    decimals: 1,
    maximum: 1e15,
    units: &[("%", 1.0)],
};

impl Quantity {
    /// The same, in whole numbers only.
    #[must_use]
    pub const fn whole(self) -> Self {
        Self {
            whole: true,
            ..self
        }
    }

    /// The unit with this name, also after "in"; `None` if this quantity does not have it.
    pub(crate) fn find_unit(&self, normalized_unit_name: &str) -> Option<Unit> {
        if normalized_unit_name.is_empty() || normalized_unit_name.len() > MAX_UNIT_BYTES {
            return None;
        }

        ["", "in", "в"].into_iter().find_map(|preposition| {
            let name = normalized_unit_name.strip_prefix(preposition)?;
            self.find_unit_with_currency(name)
                .or_else(|| self.find_listed_unit(name))
        })
    }

    fn find_listed_unit(&self, unit_name: &str) -> Option<Unit> {
        self.units.iter().find_map(|(names, factor)| {
            Some(Unit {
                name: names.split('|').find(|name| *name == unit_name)?,
                factor: *factor,
                currency: None,
            })
        })
    }

    /// The unit of an amount for a currency, alone or beside a multiple.
    fn find_unit_with_currency(&self, unit_name: &str) -> Option<Unit> {
        if *self != AMOUNT {
            return None;
        }

        currency_words().find_map(|(code, word)| {
            let rest = unit_name
                .strip_suffix(word)
                .or_else(|| unit_name.strip_prefix(word))?;
            // 万元人民币 names the yuan twice.
            let multiple = match rest.trim_matches('元') {
                "" => Unit {
                    name: code,
                    factor: 1.0,
                    currency: None,
                },
                multiple => self.find_listed_unit(multiple)?,
            };
            Some(Unit {
                currency: Some(code),
                ..multiple
            })
        })
    }

    /// The names of all units.
    pub(crate) fn unit_names(&self) -> impl Iterator<Item = &'static str> {
        self.units.iter().flat_map(|(names, _)| names.split('|'))
    }

    /// The unit that the API uses.
    pub(crate) fn api_unit(&self) -> &'static str {
        match self.unit_names().next().unwrap_or_default() {
            "kw" => "kW",
            "kwh" => "kWh",
            "usd" => "USD",
            other => other,
        }
    }
}
