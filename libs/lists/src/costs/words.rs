//! The headings and words of a cost sheet in English, Chinese and Russian.

use tongguan_charges::{CostBase, CostStage, Transport};
use tongguan_language::{Language, text};

use crate::values::spelling::normalize;

/// The meaning of a column.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Column {
    Market,
    Item,
    Stage,
    Amount,
    Currency,
    Base,
    Kind,
    Body,
    Drive,
    Per,
    Cars,
    Minimum,
    Start,
    Transport,
    CifPlace,
    BuyerSees,
    FobPlace,
    DoorPlace,
    QuoteCurrency,
    ValidUntil,
    BuyerNote,
    /// The seller's own remarks, which change no price.
    Remark,
}

/// The kind of a row, as its column Kind states it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RowKind {
    Cost,
    Margin,
    /// A cost that the cars of its body or drive pay on top of the other rows.
    Surcharge,
    Insurance,
    Total,
    Duty,
    Option,
}

impl RowKind {
    pub(super) const fn is_added(self) -> bool {
        matches!(
            self,
            Self::Cost | Self::Margin | Self::Surcharge | Self::Insurance
        )
    }
}

/// Each meaning with its words in English, Chinese and Russian. Messages name the first word of their language.
pub(super) struct Vocabulary<T: 'static>(&'static [(T, [&'static str; 3])]);

#[rustfmt::skip]
pub(super) const COLUMNS: Vocabulary<Column> = Vocabulary(&[
    (Column::Market, ["Market|Destination|Country", "目的国|目的地|市场|国家", "Страна|Страна назначения|Рынок"]),
    (Column::Item, ["Item|Name|Description", "项目|费用项目|费用名称|名称", "Статья|Статья расходов|Наименование"]),
    (Column::Stage, ["Stage", "阶段|环节", "Этап"]),
    (Column::Amount, ["Amount|Rate|Price|Unit price", "金额|金额或比例|单价|价格|运价|费率", "Сумма|Цена|Тариф|Ставка|Стоимость"]),
    (Column::Currency, ["Currency", "币种|货币", "Валюта"]),
    (Column::Base, ["Of|Base|Share of", "基数|计算基数", "База"]),
    (Column::Kind, ["Kind", "类别|费用类别", "Вид"]),
    (Column::Body, ["Body|Body type|Vehicle type|Vehicle|For", "车型|车身类型|车辆类型|适用车型", "Кузов|Тип кузова|Тип ТС|Тип авто"]),
    (Column::Drive, ["Drive|Powertrain|Fuel", "动力|动力类型|能源类型|燃料", "Двигатель|Тип двигателя|Топливо"]),
    (Column::Per, ["Per|Unit", "单位|计费单位|计价单位", "Единица|Ед. изм.|Единица измерения"]),
    (Column::Cars, ["Cars per container", "装载台数|每柜台数|装柜台数", "Авто в контейнере"]),
    (Column::Minimum, ["Minimum|Min|Minimum charge|At least", "最低收费|最低|最低金额", "Минимум|Мин|Не менее"]),
    (Column::Start, ["Start|Start from|Starts from", "起算价", "Исходная цена"]),
    (Column::Transport, ["Transport|Mode", "运输方式", "Транспорт|Вид транспорта"]),
    (Column::CifPlace, ["Freight to|Port of discharge|CIF place", "目的港|卸货港|到站", "Фрахт до|Порт назначения"]),
    (Column::BuyerSees, ["Buyer sees|Shown|Visible", "买家可见|客户可见", "Видит покупатель"]),
    (Column::FobPlace, ["From|FOB place|Port", "起运地|口岸|起运港", "Откуда"]),
    (Column::DoorPlace, ["To|Door|City", "送达地|目的城市", "Куда"]),
    (Column::QuoteCurrency, ["Quote in|Quote currency", "报价币种", "Валюта цены"]),
    (Column::ValidUntil, ["Valid until", "有效期至|有效期", "Действует по|Действует до"]),
    (Column::BuyerNote, ["Note for the buyer", "给买家的说明", "Примечание для покупателя"]),
    (Column::Remark, ["Remark|Remarks|Note|Notes|Comment|No", "备注|说明|序号", "Примечание|Комментарий"]),
]);

#[rustfmt::skip]
pub(super) const KINDS: Vocabulary<RowKind> = Vocabulary(&[
    (RowKind::Cost, ["cost|fee", "费用|成本", "расход|расходы"]),
    (RowKind::Margin, ["margin|profit", "利润", "наценка"]),
    (RowKind::Surcharge, ["surcharge", "附加费", "доплата|надбавка"]),
    (RowKind::Insurance, ["insurance", "保险|保险费", "страховка|страхование"]),
    (RowKind::Total, ["total|subtotal", "合计|小计|总计", "итог|итого"]),
    (RowKind::Duty, ["duty|tax", "税费|关税", "пошлина|налог"]),
    (RowKind::Option, ["option|optional|alternative", "可选|备选", "опция|вариант"]),
]);

#[rustfmt::skip]
pub(super) const STAGES: Vocabulary<CostStage> = Vocabulary(&[
    (CostStage::China, ["China|in China|origin", "国内|中国|境内|国内段|起运港", "Китай|в Китае"]),
    (CostStage::Freight, ["freight|shipping|transport", "运输|运费|国际运输|国际段|海运", "перевозка|фрахт|доставка"]),
    (CostStage::Destination, ["destination|at the destination", "目的国|目的地|境外|国外|境外段|目的港", "назначение|страна назначения|в стране назначения"]),
]);

#[rustfmt::skip]
pub(super) const BASES: Vocabulary<CostBase> = Vocabulary(&[
    (CostBase::Purchase, ["purchase|purchase price|car|car price", "采购价|车价|收购价|收车价|进价", "закупка|закупочная цена"]),
    (CostBase::Cost, ["cost|costs", "成本|总成本", "себестоимость"]),
    (CostBase::Fob, ["FOB|FOB price|sale price|FOB value|cargo value|goods value|invoice value", "FOB|FOB价|离岸价|售价|货值|货物价值|发票金额", "FOB|цена продажи|стоимость груза|стоимости груза"]),
    (CostBase::Cif, ["CIF|CIF price|CIF value", "CIF|CIF价|到岸价", "CIF"]),
    (CostBase::Charges, ["charges|import charges|state charges", "税费|进口税费", "платежи|платежи при ввозе"]),
]);

/// The prices from which a route can start: true for the sale price.
#[rustfmt::skip]
pub(super) const STARTS: Vocabulary<bool> = Vocabulary(&[
    (false, ["purchase|purchase price", "采购价|收车价|进价", "закупка|закупочная цена"]),
    (true, ["sale|sale price", "售价|销售价", "продажа|цена продажи"]),
]);

#[rustfmt::skip]
pub(super) const TRANSPORTS: Vocabulary<Transport> = Vocabulary(&[
    (Transport::Water, ["sea|by sea|ship|ocean|RoRo", "海运|水运|滚装", "море|морем|морской"]),
    (Transport::Other, ["land|by land|road|truck|rail|air|multimodal", "陆运|公路|汽运|铁路|空运|多式联运", "суша|авто|автовоз|жд|авиа|мультимодальный"]),
]);

/// Words for a line that counts in every market, or for every body or drive.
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
