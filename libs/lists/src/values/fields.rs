//! The fields of a car list: one line per field, with the headings that people write above the column.
//!
//! To add a heading, add it to the line of its field, separated by `|`. Letter case, spaces and punctuation do not matter, and
//! units (`kW`, `万公里`) are recognised automatically. Messages and the template show the first name of each language. A name after
//! `~` counts only if no other column names the field. A name after `?` has other meanings too, and counts only if most cells fit
//! the field. A name may end in `=` and the unit that it implies.
//!
//! The template has a column for each field marked `Column` or `Required`, in the order of the table. A car cannot be registered
//! without the required ones. Fields marked `Shared` are stated once for all cars, on the second sheet.

use tongguan_language::Language;
use tongguan_rules::Fact;

use crate::values::kind::FieldKind;
use crate::values::units::{COUNT, MASS, MONEY, POWER, VOLUME, YEAR};
use crate::values::wording::select_text_for_language;
use crate::values::words::{
    CATEGORY, COLOUR, COUNTRY, CREDIT, EMISSION, EXPORTER, FUEL, IMPORTER, POLICE, POWERTRAIN,
    PURPOSE, STEERING, TRANSPORT, USE, VEHICLE, first_synonym,
};

/// The field of all columns that ask about restrictions.
pub(crate) const HISTORY: &str = "history";

/// The field of columns that name the unit or the currency of another column.
pub(crate) const UNIT_COLUMN: &str = "unit_of_measure";

/// The field of the peak power of the electric motors.
pub(crate) const MOTOR_POWER: &str = Fact::MotorPowerKw.name();

/// One field: its name in the API, its type, and its headings in Chinese, English and Russian.
#[derive(Debug, Clone, Copy)]
pub struct Field {
    /// The name by which a [`ReadPlan`](crate::ReadPlan) selects it.
    pub name: &'static str,
    /// Type of its cells.
    pub kind: FieldKind,
    /// The rule fact that it states under another name; empty if there is none.
    pub(crate) fact: &'static str,
    pub(crate) template: PlaceInTemplate,
    pub(crate) zh: &'static str,
    pub(crate) en: &'static str,
    pub(crate) ru: &'static str,
}

/// The place of a field in the template.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlaceInTemplate {
    Absent,
    Column,
    /// A column that must be filled in.
    Required,
    /// A line of the second sheet, for all cars.
    Shared,
}

/// How surely a heading names its field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum HeadingConfidence {
    /// Counts only if most cells fit the field.
    Guess,
    /// Counts only if no other column names the field.
    Loose,
    Firm,
    /// The caller has mapped the column.
    Stated,
}

/// A heading of a field.
#[derive(Debug, Clone, Copy)]
pub(crate) struct HeadingName {
    pub(crate) text: &'static str,
    pub(crate) confidence: HeadingConfidence,
    /// The unit that the heading implies.
    pub(crate) unit: Option<&'static str>,
}

impl HeadingName {
    /// Parses a heading of the field table, where a leading `?` or `~` lowers the confidence and `=unit` names a unit.
    pub(crate) fn parse(name_with_markers: &'static str) -> Self {
        let confidence = match name_with_markers.chars().next() {
            Some('?') => HeadingConfidence::Guess,
            Some('~') => HeadingConfidence::Loose,
            _ => HeadingConfidence::Firm,
        };
        let name = name_with_markers.trim_start_matches(['?', '~']);
        let (text, unit) = name
            .split_once('=')
            .map_or((name, None), |(text, unit)| (text, Some(unit)));
        Self {
            text,
            confidence,
            unit,
        }
    }
}

impl Field {
    /// Every heading of the field, the Chinese ones first.
    pub(crate) fn headings(&self) -> impl Iterator<Item = HeadingName> + use<> {
        [self.zh, self.en, self.ru, self.name]
            .into_iter()
            .flat_map(|names| names.split('|'))
            .map(HeadingName::parse)
    }

    /// The usual heading in a language; the English one if that language has none.
    pub fn heading(&self, language: Language) -> &'static str {
        match first_synonym(select_text_for_language(
            self.zh, self.en, self.ru, language,
        )) {
            "" => first_synonym(self.en),
            name => HeadingName::parse(name).text,
        }
    }

    /// The heading that the template shows: Chinese and English.
    pub fn title(&self) -> String {
        format!("{} {}", first_synonym(self.zh), first_synonym(self.en))
    }
}

/// The field with this name.
pub fn find_field(name: &str) -> Option<&'static Field> {
    FIELDS.iter().find(|field| field.name == name)
}

/// True for a field that may be stated once for all cars: above the headings, or on a separate sheet.
pub(crate) fn is_shared_by_all_cars(name: &str) -> bool {
    name == "commodity_code"
        || matches!(
            Fact::from_name(name),
            Some(Fact::Currency | Fact::ExchangeRates)
        )
        || find_field(name).is_some_and(|field| field.template == PlaceInTemplate::Shared)
}

/// True for a field of `VehicleDetails`; these fields come first in the table.
pub fn is_vehicle_field(name: &str) -> bool {
    FIELDS
        .iter()
        .take_while(|field| field.name != "odometer")
        .any(|field| field.name == name)
}

macro_rules! optional_fact_name {
    () => {
        ""
    };
    ($fact:ident) => {
        Fact::$fact.name()
    };
}

macro_rules! fields {
    ($($template:ident $name:literal $kind:expr $(=> $fact:ident)?, $zh:literal, $en:literal, $ru:literal;)*) => {
        &[
            $(Field {
                name: $name,
                kind: $kind,
                fact: optional_fact_name!($($fact)?),
                template: PlaceInTemplate::$template,
                zh: $zh,
                en: $en,
                ru: $ru,
            },)*
        ]
    };
}

/// Every field of a vehicle and of its export.
pub const FIELDS: &[Field] = fields! {
    // the fields of VehicleDetails, named as on the registration certificate
    Required "vin" FieldKind::Vin, "车架号|车架号码|车辆识别代号|车辆识别代码|车架|大架号|VIN码|VIN号|车辆识别代号车架号", "VIN|VIN code|VIN number|VIN no|Chassis|Chassis number|Chassis no|Frame number|Vehicle identification number", "ВИН|Номер кузова|Номер шасси|VIN номер|VIN код|Идентификационный номер";
    Required "brand" FieldKind::Text => Make, "品牌|车辆品牌|厂牌|汽车品牌|中文品牌|~品牌名称", "Brand|Make|Car make|Vehicle brand|~Mark|~Marque|~Marka", "Марка|Бренд|Марка автомобиля|Марка ТС";
    Required "model" FieldKind::Text => Model, "型号|车辆型号|公告型号|~车型|~车型名称", "Model|Car model|Vehicle model", "Модель|Модель автомобиля|Модель ТС";
    Column "manufacturer" FieldKind::Text, "制造厂名称|生产厂家|生产企业|制造商|生产厂商|~厂商|~厂家|~厂商名称", "Manufacturer|Maker", "Изготовитель|Производитель|Завод изготовитель";
    Required "vehicle_type" FieldKind::Word(VEHICLE) => Body, "车辆类型|车辆种类", "Vehicle type|Type code", "Тип ТС|Тип автомобиля|Тип транспортного средства";
    Column "category" FieldKind::Word(CATEGORY) => Category, "车辆类别|车辆分类|类别", "Category|Vehicle category", "Категория|Категория ТС";
    Required "use_nature" FieldKind::Word(USE) => UseNature, "使用性质|车辆性质", "Use|Use nature|Usage", "Использование";
    Column "colour" FieldKind::Letters(COLOUR) => Colour, "颜色|车身颜色|车辆颜色|外观颜色|~外观|车色|外色", "Colour|Color|Exterior colour|Exterior color|Body colour|Body color|~Ext col|~Ext color|~Paint color|~Paint colour", "Цвет|Цвет кузова";
    Required "powertrain" FieldKind::Word(POWERTRAIN) => Powertrain, "动力类型|动力形式|动力|~驱动类型|?发动机类型", "Powertrain|~Drive type|Propulsion|?Engine type|?Power type", "Тип двигателя|Силовая установка|~Тип привода";
    Column "fuel" FieldKind::Word(FUEL) => Fuel, "燃料种类|燃料|燃料类型|燃油类型|能源类型|能源|燃油|能源种类|~燃料形式|~能源形式|~燃油种类", "Fuel|Fuel type|Energy type|?Energy", "Топливо|Вид топлива|Тип топлива";
    Column "steering" FieldKind::Word(STEERING) => Steering, "方向盘|方向盘位置|转向|左右舵|舵位|左舵右舵|左舵/右舵", "Steering|Steering side|Steering wheel|Drive side|LHD/RHD|Hand drive|?Wheel", "Руль|Расположение руля|Сторона руля";
    Column "engine_number" FieldKind::Code, "发动机号|发动机号码|电机号|电动机号|驱动电机号", "Engine number|Engine no|Motor number|Motor no", "Номер двигателя|№ двигателя";
    Absent "battery_id" FieldKind::Code, "电池编号|动力电池编号|电池包编号|电池编码", "Battery id|Battery number|Battery pack number", "Номер батареи|Номер аккумулятора";
    Column "engine_cc" FieldKind::Number(VOLUME) => EngineCc, "排量|发动机排量|排气量|?发动机", "Displacement|Engine displacement|Engine size|Engine capacity|Engine volume|?Engine|~Cubic capacity|?cc=cc|?Volume", "Объём двигателя|Объём|Рабочий объём|Литраж|?Двигатель";
    Column "power_kw" FieldKind::Number(POWER) => PowerKw, "功率|最大功率|发动机功率|额定功率|最大净功率|~电机功率|~最大马力=马力|~马力=马力", "Power|Engine power|Max power|Maximum power|~Horsepower=hp|~HP=hp|~BHP=bhp|~Engine hp=hp", "Мощность|Мощность двигателя|Макс мощность|~Лошадиные силы=лс|~л.с.=лс";
    Column "gross_mass_kg" FieldKind::Number(MASS) => GrossMassKg, "总质量|最大总质量|最大允许总质量", "Gross mass|Gross weight|Gross vehicle weight|GVW|Max mass|Gross vehicle mass", "Полная масса|Разрешённая максимальная масса|Максимальная масса";
    Column "curb_mass_kg" FieldKind::Number(MASS) => CurbMassKg, "整备质量|整车整备质量|整备", "Curb mass|Curb weight|Kerb mass|Kerb weight|Unladen mass|Empty weight", "Снаряжённая масса|Масса без нагрузки";
    Column "seats" FieldKind::Number(COUNT) => Seats, "核定载客|核定载客人数|座位数|座位|座位数量|核载人数|核定载人数|座数|~座椅数", "Seats|Number of seats|Seating capacity|~Seating|~Seat count|~No of seats", "Мест|Количество мест|Число мест|Мест в салоне";
    Absent "axle_count" FieldKind::Number(COUNT) => Axles, "轴数|车轴数", "Axles|Axle count|Number of axles", "Оси|Количество осей|Число осей";
    Column "emission_stage" FieldKind::Word(EMISSION), "排放标准|排放阶段|排放|环保标准|~排放等级|~环保等级|~排放水平", "Emission standard|Emission stage|Emissions|Emission class|Emission|~Emissions standard|~Eco class", "Экологический класс|Экокласс|Экологический стандарт|~Класс экологичности|~Нормы выбросов";
    Column "manufactured" FieldKind::Date => Manufactured, "出厂日期|制造日期|生产日期|制造年月|出厂年月|生产年月|~出厂时间|~生产时间|~出厂年份|~生产年份", "Manufactured|Date of manufacture|Manufacture date|Production date|Build date|Built|Date of production|~Year of manufacture|~Manufacture year|~Production year|~Prod year|~Build year|~Manufacturing date|~Manufacturing year", "Дата выпуска|Дата производства|Дата изготовления|~Год выпуска|~Год производства|~Год изготовления";
    Absent "model_year" FieldKind::Number(YEAR) => ModelYear, "年款|车型年份|车型年款", "Model year|MY", "Модельный год";
    Required "first_registered" FieldKind::Date => FirstRegistered, "初次登记日期|注册登记日期|注册日期|首次登记日期|首次登记|初登日期|初次登记|~上牌日期|~上牌时间|首次上牌|首次上牌时间|首次上牌日期|~登记日期|初登|~上牌|~上牌年份|~上牌年月|~上牌年限|~初次上牌|~初登年月|~注册时间|~登记时间|~首次登记日|~初次登记时间", "First registered|First registration|First registration date|Date of first registration|Registration date|~Registered|Reg date|1st registration|~Registration year|~Year of registration|~Reg year|~First reg|~First reg date|~Register date|?Registration|?License date", "Дата первой регистрации|Первая регистрация|Дата регистрации|~Год регистрации|~Дата постановки на учёт";
    Absent "imported" FieldKind::Truth, "是否进口|进口车|进口", "Imported|Imported into China", "Импортный|Ввезён";
    Absent "modified" FieldKind::Truth => Modified, "是否改装|改装车|改装", "Modified|Converted", "Переоборудован";
    Column "certificate_number" FieldKind::Code, "登记证书编号|机动车登记证书编号|登记证编号|登记证书号|登记证号|大绿本编号", "Registration certificate number|Certificate number|Registration certificate no|Certificate no", "Номер свидетельства|Номер регистрационного свидетельства";
    Column "plate" FieldKind::Code, "号牌号码|车牌号|车牌号码|车牌|原车牌|牌照", "Plate|Plate number|Plate no|Licence plate|License plate|Registration number", "Госномер|Номерной знак|Гос номер|Гос знак";
    Column "odometer" FieldKind::Odometer, "表显里程|行驶里程|里程|里程数|公里数|表显公里数|仪表里程|行驶公里数|里程表读数|~已行驶里程|~行驶距离|?公里", "Odometer|Mileage|Odometer reading|Kilometers|Kilometres|Distance driven|~Milage|~Miles=miles|~km=km|~kms=km|~Km driven=km|~Kms driven=km|~Kilometers driven=km|~Km age=km|?Odo", "Пробег|Показания одометра|Одометр|~Километраж";
    Absent "odometer_date" FieldKind::Date, "抄表日期|里程日期|读表日期", "Odometer date|Date of reading|Reading date", "Дата показания";
    // the export of one car
    Column "transfer_date" FieldKind::Date => TransferPendingExport, "转让待出口日期|转让待出口|转待出口日期", "Transfer pending export|Transfer date", "Дата передачи на экспорт";
    Column "value_usd" FieldKind::Number(MONEY), "申报价值美元|货值美元|美元价格|美元报价|FOB美元|FOB价美元|FOB价格美元|出口价美元|出口价格美元|出口报价美元|外销价美元|售价美元|单价美元|价格美元|报价美元", "Value USD|FOB USD|Price USD|Declared value USD", "Стоимость USD|Цена USD|Цена в долларах";
    Column "commodity_code" FieldKind::Digits, "商品编码|HS编码|海关编码|税号", "HS code|Commodity code|Customs code", "Код ТН ВЭД|ТН ВЭД";
    Column "papers" FieldKind::Text, "资料文件夹|资料|单证文件夹", "Papers folder|Papers|Documents folder", "Папка с документами";
    // the same for all cars: a line above the table, the template's second sheet, or a column
    Shared "exporter_code" FieldKind::Capitals, "出口商代码|统一社会信用代码|出口企业代码|信用代码", "Exporter code|Credit code|Unified social credit code", "Код экспортёра";
    Shared "exporter_name" FieldKind::Text, "出口商|出口企业|出口商名称|出口企业名称", "Exporter|Exporter name", "Экспортёр|Наименование экспортёра";
    Shared "exporter_kind" FieldKind::Word(EXPORTER) => ExporterKind, "出口商类型|企业类型", "Exporter kind|Kind of exporter", "Тип экспортёра";
    Shared "filing_valid_until" FieldKind::Date => FilingExpires, "备案有效期|备案有效期至|备案到期日", "Filing valid until|Filing expires", "Регистрация экспортёра до";
    Shared "exporter_credit" FieldKind::Word(CREDIT) => CreditState, "出口商信用状况|信用状况", "Exporter credit state|Credit state", "Кредитный статус экспортёра";
    Shared "exporter_violations" FieldKind::Truth => UnrectifiedViolations, "有未整改违规", "Unrectified violations", "Неустранённые нарушения";
    Shared "exporter_appraisers" FieldKind::Number(COUNT) => Appraisers, "二手车评估师人数|评估师人数", "Appraisers|Number of appraisers", "Число оценщиков";
    Shared "destination" FieldKind::Word(COUNTRY), "目的国|目的地|目的国家|出口国|出口国家|目的市场", "Destination|Destination country|To country|Market", "Страна назначения|Назначение|?Страна";
    Shared "importer_kind" FieldKind::Word(IMPORTER) => ImporterKind, "进口人类型|进口商类型|?买家类型", "Importer kind|Kind of importer", "Тип импортёра";
    Shared "importer_purpose" FieldKind::Word(PURPOSE) => Purpose, "进口用途|进口目的", "Import purpose|Purpose of import", "Цель ввоза";
    Shared "contract_number" FieldKind::Code, "合同号|合同编号", "Contract number|Contract no|~Contract", "Номер контракта|~Контракт";
    Shared "contract_date" FieldKind::Date => ContractDate, "合同日期|签约日期", "Contract date", "Дата контракта";
    Shared "after_sales_terms" FieldKind::Truth => ContractAfterSales, "合同含售后条款", "Contract has after-sales terms|After-sales terms", "Гарантийные условия в контракте";
    Shared "papers_sealed" FieldKind::Truth, "单证已盖章|资料已盖章", "Papers are sealed|Sealed", "Документы заверены печатью";
    Shared "entry_mode" FieldKind::Word(TRANSPORT) => EntryMode, "运输方式|入境方式", "Transport|Mode of transport|Entry mode", "Вид транспорта|Транспорт";
    Shared "departure" FieldKind::Date => Departure, "启运日期|离港日期|发运日期|装运日期", "Departure|Departure date|ETD|Shipping date", "Дата отправки|Отправка";
    Shared "bill_of_lading" FieldKind::Date => BillOfLading, "提单日期", "Bill of lading date|Bill of lading", "Дата коносамента";
    Shared "arrival" FieldKind::Date => Arrival, "到港日期|预计到港日期|抵达日期|预计到达日期|到达日期|?预计到港|?预计到港时间", "Arrival|Arrival date|ETA|Expected arrival", "Дата прибытия|Прибытие";
    Shared "declaration" FieldKind::Date => Declaration, "目的国申报日期|进口申报日期", "Import declaration date|Import declaration", "Дата таможенной декларации";
    Shared "registration_at_destination" FieldKind::Date => RegistrationAtDestination, "目的国注册日期", "Registration at destination", "Дата регистрации в стране назначения";
    Shared "police_status" FieldKind::Letters(POLICE), "机动车状态|车辆状态|公安状态", "Police status|Registration status", "Статус регистрации";
};

/// Fields that only listings have. They state no fact themselves.
pub(crate) const LISTING_FIELDS: &[Field] = fields! {
    Absent "key" FieldKind::Text, "车源编号|库存编号|库存号|车源号|车源ID|车辆编号|车辆ID|商品编号|~编号", "Stock number|Stock no|Stock id|Stock ref|Listing id|Ad id|Offer id|Car id|Vehicle id|Info id|Lot number|Lot no|SKU|~Stock|~ID|~Ref|~Ref no|~Reference", "Артикул|Номер объявления|ID объявления|Складской номер|Номер лота";
    Absent "title" FieldKind::Text, "标题|名称|车名|车辆名称|车源名称|车源标题|车款|款型|车系|品牌车型|品牌型号|厂牌型号|车型全称|配置版本|版本|车辆信息标题", "Title|Name|Car name|Full name|Car|Vehicle|Heading|Headline|Ad title|Listing title|Make and model|Make model|Trim|Variant|Version|Series", "Название|Заголовок|Наименование|Автомобиль|Марка и модель|Марка модель|Модификация|Комплектация";
    Absent "details" FieldKind::Text, "车辆详情|车源详情|车辆信息|车源信息|基本信息|车辆概况|详情", "Details|Vehicle details|Car details|Specs|Key facts", "Характеристики|Параметры|Подробности";
    Absent "year" FieldKind::Date, "年份|?年", "Year|?Yr", "Год";
    Absent "unit_of_measure" FieldKind::Text, "计量单位", "Unit of measure", "Единица измерения";
    Absent "remarks" FieldKind::Text, "备注|说明|描述|车况|状态|标签|手续", "Remarks|Notes|Note|Description|Comments|Condition|Status|Tags|History", "Примечание|Описание|Комментарий|Состояние|Статус|История";
};

/// True for a field whose value can bar a car, so that an unreadable cell must not be overlooked.
pub(crate) fn can_block_export(field: &str) -> bool {
    let name = field.strip_prefix("facts.").unwrap_or(field);

    matches!(name, HISTORY | "police_status")
        || matches!(
            Fact::from_name(name),
            Some(
                Fact::Stolen
                    | Fact::Damage
                    | Fact::TitleBrand
                    | Fact::StatusLetters
                    | Fact::Prohibitions
                    | Fact::Encumbered
                    | Fact::CustomsSupervision
                    | Fact::Deregistered
                    | Fact::FloodOnRecord
                    | Fact::FireOnRecord
                    | Fact::StructuralDamage
            )
        )
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;

    use super::*;
    use crate::values::spelling::normalize;

    #[test]
    fn each_heading_belongs_to_one_field() {
        let mut seen: HashMap<String, &str> = HashMap::new();
        for field in FIELDS.iter().chain(LISTING_FIELDS) {
            for HeadingName { text: heading, .. } in field.headings() {
                let before = seen.insert(normalize(heading), field.name);
                assert!(
                    before.is_none_or(|name| name == field.name),
                    "{heading} names {before:?} and {}",
                    field.name
                );
            }
        }
    }
}
