//! The headings and words of a cost sheet in English, Chinese and Russian.

use tongguan_charges::{CostBase, CostStage};
use tongguan_language::{Language, text};

use crate::values::spelling::normalize;

/// The meaning of a column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    Market,
    Item,
    Stage,
    Amount,
    Currency,
    Base,
    BuyerSees,
    FobPlace,
    DoorPlace,
    QuoteCurrency,
    ValidUntil,
    BuyerNote,
    /// The seller's own remarks, which nobody else reads.
    Remark,
}

/// Each meaning with its words in English, Chinese and Russian. Messages name the first word of their language.
pub(super) struct Vocabulary<T: 'static>(&'static [(T, [&'static str; 3])]);

#[rustfmt::skip]
pub(super) const COLUMNS: Vocabulary<Column> = Vocabulary(&[
    (Column::Market, ["Market|Destination|Country", "目的国|目的地|市场|国家", "Страна|Страна назначения|Рынок"]),
    (Column::Item, ["Item|Name|Description", "项目|费用项目|费用名称|名称", "Статья|Статья расходов|Наименование"]),
    (Column::Stage, ["Stage", "阶段|环节", "Этап"]),
    (Column::Amount, ["Amount", "金额|金额或比例", "Сумма"]),
    (Column::Currency, ["Currency", "币种|货币", "Валюта"]),
    (Column::Base, ["Of|Base|Share of", "基数|计算基数", "База"]),
    (Column::BuyerSees, ["Buyer sees|Shown|Visible", "买家可见|客户可见", "Видит покупатель"]),
    (Column::FobPlace, ["From|FOB place|Port", "起运地|口岸|起运港", "Откуда"]),
    (Column::DoorPlace, ["To|Door|City", "送达地|目的城市", "Куда"]),
    (Column::QuoteCurrency, ["Quote in|Quote currency", "报价币种", "Валюта цены"]),
    (Column::ValidUntil, ["Valid until", "有效期至|有效期", "Действует по|Действует до"]),
    (Column::BuyerNote, ["Note for the buyer", "给买家的说明", "Примечание для покупателя"]),
    (Column::Remark, ["Remark|Remarks|Note|Notes|Comment|No", "备注|说明|序号", "Примечание|Комментарий"]),
]);

#[rustfmt::skip]
pub(super) const STAGES: Vocabulary<CostStage> = Vocabulary(&[
    (CostStage::China, ["China|in China|origin", "国内|中国|境内", "Китай|в Китае"]),
    (CostStage::Freight, ["freight|shipping|transport", "运输|运费|国际运输", "перевозка|фрахт|доставка"]),
    (CostStage::Destination, ["destination|at the destination", "目的国|目的地|境外|国外", "назначение|страна назначения|в стране назначения"]),
]);

#[rustfmt::skip]
pub(super) const BASES: Vocabulary<CostBase> = Vocabulary(&[
    (CostBase::Purchase, ["purchase|purchase price|car|car price", "采购价|车价|收购价|收车价|进价", "закупка|закупочная цена"]),
    (CostBase::Cost, ["cost|costs", "成本|总成本", "себестоимость"]),
    (CostBase::Fob, ["FOB|FOB price|sale price", "FOB|FOB价|离岸价|售价", "FOB|цена продажи"]),
    (CostBase::Cif, ["CIF|CIF price", "CIF|CIF价|到岸价", "CIF"]),
    (CostBase::Charges, ["charges|import charges|state charges", "税费|进口税费", "платежи|платежи при ввозе"]),
]);

/// Words for a line that counts in every market.
pub(super) const ALL_MARKETS: Vocabulary<()> =
    Vocabulary(&[((), ["all|any", "全部|所有|通用", "все|любая"])]);

impl<T: Copy + PartialEq> Vocabulary<T> {
    /// The meaning of a text in any of the languages.
    pub(super) fn find(&self, text: &str) -> Option<T> {
        let text = normalize(text);
        let (meaning, _) = self.0.iter().find(|(_, languages)| {
            let mut words = languages.iter().flat_map(|words| words.split('|'));
            words.any(|word| normalize(word) == text)
        })?;
        Some(*meaning)
    }

    /// The first word for each meaning that `is_wanted`, as a list for a message.
    pub(super) fn list(&self, language: Language, is_wanted: impl Fn(T) -> bool) -> String {
        let names: Vec<&str> = self
            .0
            .iter()
            .filter(|(meaning, _)| is_wanted(*meaning))
            .filter_map(|(_, [english, chinese, russian])| match language {
                Language::Chinese => chinese.split('|').next(),
                Language::Russian => russian.split('|').next(),
                _ => english.split('|').next(),
            })
            .collect();
        names.join(text!(language, "charges-list-separator"))
    }

    /// The meaning of a cell, or the reason that names the allowed words.
    pub(super) fn parse(&self, text: &str, language: Language) -> Result<T, String> {
        self.find(text).ok_or_else(|| {
            let choices = self.list(language, |_| true);
            text!(language, "lists-cell-unknown-word", choices = choices)
        })
    }
}

/// What the name of a line says about it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ItemKind {
    Margin,
    Rebate,
    Insurance,
    /// The sum of other rows.
    Total,
    /// A duty or a tax that the estimate of the charges has.
    StateCharge,
    Other,
}

impl ItemKind {
    pub(super) fn of(name: &str) -> Self {
        #[rustfmt::skip]
        const WHOLE_NAMES: Vocabulary<ItemKind> = Vocabulary(&[
            (ItemKind::Total, ["total|subtotal|sum", "合计|小计|总计|总额", "итого|всего"]),
            (ItemKind::StateCharge, [
                "duty|customs duty|import duty|VAT|import VAT|excise|recycling fee",
                "关税|进口关税|增值税|进口增值税|消费税|报废税|回收费|进口税费",
                "пошлина|таможенная пошлина|НДС|акциз|утильсбор|утилизационный сбор",
            ]),
            (ItemKind::Rebate, [
                "rebate|tax rebate|VAT rebate|export rebate|export tax rebate|tax refund|VAT refund",
                "退税|出口退税|增值税退税",
                "возврат НДС|возврат налога",
            ]),
            (ItemKind::Insurance, [
                "insurance|cargo insurance|marine insurance|transport insurance",
                "保险|保险费|保费|运输保险|货运险|海运保险",
                "страховка|страхование|страхование груза",
            ]),
        ]);

        if names_margin(name) {
            return Self::Margin;
        }
        WHOLE_NAMES.find(name).unwrap_or(Self::Other)
    }
}

/// True if the name of a line says that it is the seller's profit.
pub(super) fn names_margin(name: &str) -> bool {
    const WORDS: &str = "margin|profit|markup|利润|毛利|加价|差价|марж|наценк|прибыл";

    let letters = normalize(name);
    WORDS.split('|').any(|word| letters.contains(word))
}
