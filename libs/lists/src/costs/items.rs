//! Reads the name of a cost: whether it is a total, a duty or an option, and which transport it pays for.

use std::sync::LazyLock;

use tongguan_charges::{CostStage, Insurance, Transport};

use super::rate::remove_count;
use crate::values::phrases::{PhraseMatcher, contains_any, normalise_case};
use crate::values::spelling::normalize;

/// The meaning of a word in the name of a cost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ItemWord {
    Total,
    /// A whole price, such as FOB.
    WholePrice,
    /// A charge that only an import has.
    Duty,
    /// A tax that China levies too.
    Tax,
    Export,
    /// Work that is paid for, even if it concerns a duty.
    Service,
    /// Joins two costs in one row.
    And,
    Option,
    Surcharge,
    Insurance,
    Carriage,
    By(Transport),
    /// A kind of shipment, by which the rates of one cost differ.
    Variant,
    /// A size or a drive, which only some cars have.
    Condition,
    /// A word that the name of any cost may have.
    Filler,
    /// A phrase that only seems to contain one of the other words.
    Neutral,
}

#[rustfmt::skip]
static WORDS: LazyLock<PhraseMatcher<ItemWord>> = LazyLock::new(|| PhraseMatcher::new([
    (ItemWord::Total, "total|totals|subtotal|sub-total|sub total|grand total|sum|合计|小计|总计|共计|总额|总价|总费用|总成本|汇总|总运费|итог*|подытог|всего|общая сумма|общая стоимость"),
    (ItemWord::WholePrice, "fob|fca|cif|cfr|cip|cpt|dap|ddp|landed|to the door|to door|离岸价|到岸价|落地价|到门价|под ключ"),
    (ItemWord::Duty, "duty|duties|customs tariff|import tariff|import tax*|import vat|import charges|customs tax*|customs payment*|recycling|utilisation|utilization|\
        关税|进口税|进口增值税|包税|报废税|回收费|пошлин*|утил*|растамож*|таможенные платежи|таможенный платеж|таможенных платежей|таможенный сбор|таможенные сборы|платежи при ввозе"),
    (ItemWord::Tax, "vat|tax|taxes|excise|增值税|消费税|税费|税金|税款|ндс|акциз*|налоги"),
    (ItemWord::Export, "export|出口|экспорт*|вывозн*"),
    (ItemWord::Service, "broker*|agen*|service*|handling|processing|advance|disbursement|代理|代办|服务|手续|垫付|услуг*|брокер*|комисси*"),
    (ItemWord::And, "and|with|incl|including|plus|+|&|及|和|含|、|包|included|includes|и|с|со|вкл|включ*|paid by"),
    (ItemWord::Option, "option|optional|alternative*|alt|instead|on request|if needed|if required|方案|备选|可选|二选一|如需|вариант*|альтернатив*|опци*|по желанию|при необходимости"),
    (ItemWord::Surcharge, "surcharge*|extra|supplement|additional|附加|加收|另加|доплат*|надбавк*"),
    (ItemWord::Insurance, "insurance|insured|保险|保费|货运险|运输险|海运险|一切险|страхов*"),
    (ItemWord::Carriage, "freight|shipping|transport*|carriage|carrier|delivery|运费|运输|送车|配送|фрахт*|перевозк*|доставк*"),
    (ItemWord::By(Transport::Water), "sea|ocean|ship|vessel|ferry|roro|ro-ro|ro/ro|海运|滚装|船|мор*|паром*|ро-ро"),
    (ItemWord::By(Transport::Other), "truck|trucking|lorry|road|land|overland|rail|railway|train|air|笼车|轿运车|板车|卡车|陆运|汽运|公路|铁路|班列|空运|автовоз*|автоперевоз*|жд|ж/д|железнодорож*|авиа*"),
    (ItemWord::Variant, "container|gp|hq|hc|ft|flat rack|open|enclosed|express|standard|economy|集装箱|柜|框架箱|加急|普通|контейнер*|экспресс|стандарт*"),
    (ItemWord::Condition, "small|compact|medium|mid-size|full-size|large|oversize*|up to|under|below|over|above|<|>|≤|≥|ev|electric|hybrid|petrol|\
        小型|紧凑型|中型|大型|超长|超高|以下|以内|以上|新能源|电动车|燃油车|свыше|более|менее|негабарит*|электромобил*|двс"),
    (ItemWord::Filler, "cost|costs|price|amount|value|rate|by|via|per|for|car|cars|m|费用|费|价格|价|金额|车|台|米|цена|стоимость|сумма|для|за|авто|автомобил*|м"),
    (ItemWord::Neutral, "total loss|lump sum|heavy duty|heavy-duty|road tax|registration tax|port tax|incl. vat|incl vat|including vat|with vat|excl. vat|excl vat|without vat|vat included|\
        excl. duty|excluding duty|without duty|without insurance|no insurance|excl. insurance|excluding insurance|insurance not included|not insured|\
        stamp duty|incl. tax|incl tax|including tax|tax included|duty not included|duties not included|duty excluded|报关|в т.ч. ндс|в т. ч. ндс|в том числе ндс|\
        含增值税|不含关税|不含税费|不含保险|с ндс|без ндс|вкл. ндс|включая ндс|без пошлин*|без страхов*"),
]));

/// The name of a cost, with the meanings of its words.
pub(super) struct ItemName {
    /// In lower case.
    text: String,
    words: Vec<ItemWord>,
}

impl ItemName {
    pub(super) fn read(name: &str) -> Self {
        let text = normalise_case(name).replace("运保费", "运费和保费");
        Self {
            words: WORDS.find_meanings(&text),
            text,
        }
    }

    pub(super) fn has(&self, word: ItemWord) -> bool {
        self.words.contains(&word)
    }

    /// The letters that remain without the words that `is_removed` selects, and without fillers.
    fn letters_without(&self, is_removed: impl Fn(ItemWord) -> bool) -> String {
        let mut rest = self.text.clone();
        for phrase in WORDS.find(&self.text).iter().rev() {
            if phrase.meaning == ItemWord::Filler || is_removed(phrase.meaning) {
                rest.replace_range(phrase.start..phrase.end, "");
            }
        }
        rest.retain(char::is_alphabetic);
        rest
    }

    /// The name without numbers, punctuation and fillers.
    pub(super) fn essential_letters(&self) -> String {
        self.letters_without(|_| false)
    }

    /// True for a name such as "Grand total" or "CIF Dubai", which hardly names a cost of its own. "FOB costs" and "Total freight" do.
    pub(super) fn is_whole_price(&self) -> bool {
        const COSTS: &str = "cost|charge|fee|doc|door|费|расход|сбор";
        const STAGES: &str = "destination|local|port|china|运费|港|国内|目的|порт|кита";

        let names_work = self.names_carriage()
            || self.is_margin()
            || [ItemWord::Service, ItemWord::Insurance, ItemWord::Surcharge]
                .into_iter()
                .any(|word| self.has(word));
        if self.has(ItemWord::Total) {
            return self.has(ItemWord::WholePrice)
                || !names_work && !contains_any(&self.text, STAGES);
        }

        let begins_with_price = WORDS
            .find(&self.text)
            .first()
            .is_some_and(|word| word.start == 0 && word.meaning == ItemWord::WholePrice);
        let is_only_price = self.has(ItemWord::WholePrice)
            && self
                .letters_without(|word| word == ItemWord::WholePrice)
                .is_empty();
        (begins_with_price || is_only_price)
            && !names_work
            && (!contains_any(&self.text, COSTS) || self.text.contains("landed"))
    }

    /// True for a name that may sum up the other rows of its stage.
    pub(super) fn is_total(&self) -> bool {
        self.has(ItemWord::Total) && !self.is_margin() || self.essential_letters() == "allin"
    }

    /// True for "Grand total" or "CIF price", which say nothing else. A bare "FOB" may be the costs up to that point.
    pub(super) fn is_bare_total(&self) -> bool {
        const NAMES: &str = "total|subtotal|sum|合计|小计|总计|总额|итого|всего";

        let says_nothing_else = self
            .letters_without(|word| matches!(word, ItemWord::Total | ItemWord::WholePrice))
            .is_empty();
        self.is_whole_price()
            && (self.is_one_of(NAMES)
                || says_nothing_else
                    && !contains_any(&self.text, "cost|费|成本")
                    && (self.has(ItemWord::Total) || contains_any(&self.text, "price|价|цена")))
    }

    /// True for "Total costs", which is a cost only if its stage has no other.
    pub(super) fn is_total_of_costs(&self) -> bool {
        let rest = self.letters_without(|word| word == ItemWord::Total);
        self.is_whole_price() && ["", "расходов", "расходы"].contains(&rest.as_str())
    }

    /// True for "Total freight", and false for "Total rail freight".
    pub(super) fn is_total_of_freight(&self) -> bool {
        self.letters_without(|word| matches!(word, ItemWord::Total | ItemWord::Carriage))
            .is_empty()
    }

    /// True for a name that has nothing but duties and taxes. "Растаможка" and "import charges" may be a broker's fee.
    pub(super) fn is_bare_state_charge(&self) -> bool {
        const NAMES: &str =
            "vat|excise|recyclingfee|增值税|消费税|进口税费|ндс|акциз|утилизационныйсбор";
        const ADJECTIVES: [&str; 6] = ["", "customs", "import", "进口", "таможенная", "ввозная"];

        let rest = self
            .letters_without(|word| matches!(word, ItemWord::Duty | ItemWord::Tax | ItemWord::And));
        self.is_one_of(NAMES)
            || self.has(ItemWord::Duty)
                && ADJECTIVES.contains(&rest.as_str())
                && !contains_any(&self.text, "растамож|包税|charges|сборы")
    }

    /// True for a name that may be a duty or a tax, which the estimate of the charges has.
    pub(super) fn is_state_charge(&self, stage: CostStage) -> bool {
        let is_only_service = self.has(ItemWord::Service) && !self.has(ItemWord::And);
        let is_tax = self.has(ItemWord::Tax)
            || ["customs", "tariff", "таможня"].contains(&self.essential_letters().as_str());
        let names_charge = self.has(ItemWord::Duty) || is_tax && stage == CostStage::Destination;
        names_charge && !is_only_service && !self.has(ItemWord::Export)
    }

    pub(super) fn is_option(&self) -> bool {
        self.has(ItemWord::Option)
            || ["or ", "or:", "或", "или ", "либо "]
                .iter()
                .any(|word| self.text.starts_with(word))
    }

    /// True for the seller's profit.
    pub(super) fn is_margin(&self) -> bool {
        const STEMS: &str = "margin|profit|markup|利润|毛利|加价|差价|марж|наценк|прибыл";

        contains_any(&normalize(&self.text), STEMS)
    }

    pub(super) fn is_rebate(&self) -> bool {
        const NAMES: &str = "rebate|taxrebate|vatrebate|exportrebate|exporttaxrebate|taxrefund|vatrefund|退税|出口退税|增值税退税|возвратндс|возвратналога";

        self.is_one_of(NAMES)
    }

    fn is_one_of(&self, names: &str) -> bool {
        let letters = normalize(&self.text);
        names.split('|').any(|name| letters == name)
    }

    /// Tells "transport insurance" from "freight and insurance".
    pub(super) fn read_insurance(&self) -> Insurance {
        let joins_two_costs = self.has(ItemWord::And) || self.text.contains("insured");

        if !self.has(ItemWord::Insurance) {
            Insurance::Absent
        } else if self.names_carriage() && (joins_two_costs || self.text.contains([',', '/'])) {
            Insurance::Included
        } else if joins_two_costs
            || self.names_carriage() && contains_any(&self.text, "运费|freight|фрахт")
        {
            Insurance::AloneOrIncluded
        } else {
            Insurance::Alone
        }
    }

    pub(super) fn names_carriage(&self) -> bool {
        self.words
            .iter()
            .any(|word| matches!(word, ItemWord::Carriage | ItemWord::By(_)))
    }
}

/// The name of a rate, prepared for the comparison with the other rates of its stage.
#[derive(PartialEq, Eq)]
pub(super) struct RateName {
    text: String,
    /// The letters without transport, size and drive.
    stem: String,
    has_variant: bool,
    has_condition: bool,
    /// True for a freight on a RoRo ship, and false for one in a container.
    rolls_on: Option<bool>,
}

impl RateName {
    pub(super) fn read(name: &str, stage: CostStage) -> Self {
        const SHIPMENTS: [(bool, &str); 2] = [
            (true, "roro|ro-ro|ro/ro|滚装|ро-ро"),
            (false, "container|40hq|40hc|20gp|40gp|集装箱|柜|контейнер"),
        ];

        let item = ItemName::read(&remove_count(name));
        let is_freight = stage == CostStage::Freight;
        let is_variant = |word| match word {
            // "Trucking", and any transport before or after the freight, is more often a leg of its own.
            ItemWord::By(_) => is_freight && !name.contains("trucking"),
            _ => matches!(word, ItemWord::Variant | ItemWord::Condition),
        };

        Self {
            text: name.to_owned(),
            stem: item.letters_without(|word| is_variant(word) || word == ItemWord::Carriage),
            has_variant: item.words.iter().copied().any(is_variant),
            has_condition: item.has(ItemWord::Condition),
            rolls_on: SHIPMENTS
                .into_iter()
                .find(|(_, words)| is_freight && contains_any(name, words))
                .map(|(rolls_on, _)| rolls_on),
        }
    }

    /// True if a car may pay only one of the two rates.
    pub(super) fn may_exclude(&self, other: &Self) -> bool {
        let are_variants =
            self.has_condition || other.has_condition || self.has_variant && other.has_variant;
        self.stem == other.stem && are_variants
            || self
                .rolls_on
                .zip(other.rolls_on)
                .is_some_and(|(own, other)| own != other)
    }
}

/// True for a crossing of China's land border.
pub(super) fn is_land_crossing(place: &str) -> bool {
    static CROSSINGS: LazyLock<PhraseMatcher<()>> = LazyLock::new(|| {
        PhraseMatcher::new([(
            (),
            "khorgos|horgos|alashankou|kashgar|irkeshtam|torugart|erenhot|manzhouli|heihe|suifenhe|dongning|hunchun|\
            霍尔果斯|阿拉山口|巴克图|吉木乃|喀什|伊尔克什坦|吐尔尕特|二连浩特|满洲里|黑河|绥芬河|东宁|珲春|\
            хоргос*|алашанькоу|кашгар*|иркештам*|торугарт*|эрлянь|маньчжури*|хэйхэ|суйфэньхэ|дуннин|хуньчун*",
        )])
    });
    !CROSSINGS.find(&normalise_case(place)).is_empty()
}
