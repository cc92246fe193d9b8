# Texts of the papers that belong to no single template. The program fills in the names in braces.
to-be-sealed:
  zh: "本声明由“通关”系统根据记录生成，加盖声明企业公章后有效。不是官方表式。"
  en: "Written by Tongguan from the record, and valid with the seal of the declaring company. Not an official form."
  ru: "Сформировано системой Tongguan по данным записи и действительно с печатью заявителя. Не является официальным бланком."
draft:
  zh: "草稿：由“通关”系统根据记录生成，须经出具单位核对并盖章。不是官方表式。"
  en: "Draft written by Tongguan from the record, for its issuer to check and seal. Not an official form."
  ru: "Проект: сформирован системой Tongguan по данным записи. Составитель должен проверить и заверить его. Не является официальным бланком."
simulated:
  zh: "模拟数据，不得用于实际申报。"
  en: "SIMULATED DATA: not for a real filing."
  ru: "СМОДЕЛИРОВАННЫЕ ДАННЫЕ: не для реальной подачи."
page: { zh: "第 {page} 页，共 {pages} 页", en: "Page {page} of {pages}", ru: "Стр. {page} из {pages}" }
print-number: { zh: "打印编号", en: "Print number", ru: "Код распечатки" }
total: { zh: "合计", en: "Total", ru: "Итого" }
all-cars: { zh: "全部", en: "all", ru: "все" }
rule: { zh: "规则 {rule}", en: "Rule {rule}", ru: "Правило {rule}" }
not-barred: { zh: "没有规则禁止该车", en: "No rule bars the car", ru: "Ни одно правило не запрещает машину" }
revision: { zh: "第 {revision} 次修订（{date}）", en: "Revision {revision} of {date}", ru: "Редакция {revision} от {date}" }
photograph-not-printable:
  zh: "照片未存储或无法打印。SHA-256：{sha256}"
  en: "The photograph is not stored or cannot be printed. SHA-256: {sha256}"
not-in-archive:
  zh: "以下单证未包含在压缩包中。"
  en: "These papers are not in this archive."
check-before-sending:
  zh: "发出以下单证前，请先核对。"
  en: "Check these points before you send the papers."

# Colours by their letters in GA/T 24, and the description of an engine
colour-A: { zh: "白", en: "white", ru: "белый" }
colour-B: { zh: "灰", en: "grey", ru: "серый" }
colour-C: { zh: "黄", en: "yellow", ru: "жёлтый" }
colour-D: { zh: "粉", en: "pink", ru: "розовый" }
colour-E: { zh: "红", en: "red", ru: "красный" }
colour-F: { zh: "紫", en: "purple", ru: "фиолетовый" }
colour-G: { zh: "绿", en: "green", ru: "зелёный" }
colour-H: { zh: "蓝", en: "blue", ru: "синий" }
colour-I: { zh: "棕", en: "brown", ru: "коричневый" }
colour-J: { zh: "黑", en: "black", ru: "чёрный" }
fuel-petrol: { zh: "汽油", en: "petrol", ru: "бензин" }
fuel-diesel: { zh: "柴油", en: "diesel", ru: "дизель" }
fuel-cng: { zh: "压缩天然气", en: "CNG", ru: "сжатый природный газ" }
fuel-lng: { zh: "液化天然气", en: "LNG", ru: "сжиженный природный газ" }
fuel-lpg: { zh: "液化石油气", en: "LPG", ru: "сжиженный нефтяной газ" }
fuel-hydrogen: { zh: "氢", en: "hydrogen", ru: "водород" }
fuel-methanol: { zh: "甲醇", en: "methanol", ru: "метанол" }
with-china-stage: { zh: "国{value}", en: "China {value}", ru: "China {value}" }
with-euro-stage: { zh: "欧{value}", en: "Euro {value}", ru: "Евро-{value}" }
with-commodity-code: { zh: "商品编码 {value}", en: "HS code (China) {value}", ru: "код товара (КНР) {value}" }
for-rows: { zh: "{value}（序号 {rows}）", en: "{value} (no. {rows})", ru: "{value} (№ {rows})" }
with-displacement: { zh: "{value} 毫升", en: "{value} cc", ru: "{value} см³" }
with-power: { zh: "{value} 千瓦", en: "{value} kW", ru: "{value} кВт" }
# The same in all languages, so that the buyer's name and address above it are printed once.
with-tax-number: "TIN 税号: {value}"
with-engine-number: { zh: "发动机号 {value}", en: "engine no. {value}", ru: "двигатель №{value}" }

# What the declaration of conformity says of a met rule, by its category
met-age: { zh: "车龄符合要求。", en: "The age of the vehicles is within the limits.", ru: "Возраст автомобилей соответствует требованиям." }
met-emissions: { zh: "排放标准符合要求。", en: "The vehicles meet the required emission standard.", ru: "Автомобили соответствуют требуемому экологическому классу." }
met-steering: { zh: "方向盘位置符合要求。", en: "The steering wheel is on a side that is admitted.", ru: "Расположение руля соответствует требованиям." }
met-mileage: { zh: "行驶里程符合要求。", en: "The mileage of the vehicles is within the limit.", ru: "Пробег автомобилей соответствует требованиям." }
met-condition: { zh: "车况符合要求。", en: "The condition of the vehicles is admitted.", ru: "Состояние автомобилей соответствует требованиям." }
met-equipment: { zh: "车辆配置符合要求。", en: "The equipment of the vehicles meets this rule.", ru: "Оснащение автомобилей соответствует этому правилу." }
met-inspection: { zh: "已满足检验要求。", en: "The required inspection is documented.", ru: "Требование о проверке выполнено." }
met-document: { zh: "已满足单证要求。", en: "The requirement on documents is met.", ru: "Требование к документам выполнено." }
met-ban: { zh: "车辆不在该项禁令范围内。", en: "This ban does not cover the vehicles.", ru: "Этот запрет на автомобили не распространяется." }
met-other: { zh: "车辆及本次交易符合该项规定。", en: "The vehicles and their sale meet this rule.", ru: "Автомобили и сделка соответствуют этому правилу." }

# Why a paper is not offered
no-cars: { zh: "尚未加入车辆。", en: "There are no cars yet.", ru: "Автомобилей пока нет." }
batch-cancelled: { zh: "该许可证批次已取消。", en: "The licence batch is cancelled.", ru: "Лицензионная партия отменена." }
too-many-cars:
  zh: "一份许可证最多 {limit} 辆车，请减少所选车辆。"
  en: "A licence covers at most {limit} cars. Choose fewer."
  ru: "Лицензия охватывает не более {limit} автомобилей. Выберите меньше."
contract-too-long:
  zh: "打印的合同最多 {limit} 辆车。请将其余车辆改签到另一份合同，或使用企业自有合同。"
  en: "A printed contract has at most {limit} cars. Move the others to another contract, or use a contract of your own."
  ru: "В печатном контракте не более {limit} автомобилей. Перенесите остальные в другой контракт или используйте свой."
values-differ:
  zh: "所选车辆的“{label}”不一致：{values}。请分别生成单证。"
  en: "The cars differ in “{label}”: {values}. Write a paper for each group."
  ru: "У автомобилей различается «{label}»: {values}. Сформируйте документ для каждой группы."
car-barred:
  zh: "{vin} 被规则禁止出口或进口：{rule}"
  en: "The rules bar {vin}: {rule}"
  ru: "Правила запрещают вывоз или ввоз {vin}: {rule}"
case-refused:
  zh: "{vin} 的出口业务已被拒绝或中止。"
  en: "The export of {vin} was refused or suspended."
  ru: "В вывозе {vin} отказано, или он приостановлен."
rules-not-checked:
  zh: "无法按目的国规则核对 {vin}：{reason}"
  en: "The destination's rules could not be checked for {vin}: {reason}"
  ru: "Не удалось проверить {vin} по правилам страны назначения: {reason}"
no-young-cars:
  zh: "所选车辆中没有需要该生产企业确认书的车辆。"
  en: "None of these cars needs a confirmation of this manufacturer."
  ru: "Ни одному из этих автомобилей не нужно подтверждение этого изготовителя."
several-makers:
  zh: "每家生产企业各出一份确认书，请指定其一：{values}。"
  en: "Each manufacturer issues its own confirmation. Name one of: {values}."
  ru: "Каждый изготовитель выдаёт своё подтверждение. Укажите одного из них: {values}."
no-dangerous-goods:
  zh: "所选车辆均无发动机或动力电池，或动力类型未登记。"
  en: "None of these vehicles is known to have an engine or a traction battery."
  ru: "Ни у одной из этих машин не указан двигатель или тяговая батарея."

# Warnings
characters-lacking:
  zh: "字体不含以下字符，PDF 中将以编码代替：{characters}。请改用汉字、拉丁或西里尔字母。"
  en: "The fonts lack these characters, so the PDF shows their codes: {characters}. Use Chinese, Latin or Cyrillic letters."
  ru: "В шрифтах нет этих символов, поэтому в PDF будут их коды: {characters}. Используйте иероглифы, латиницу или кириллицу."
contract-number-long:
  zh: "合同号超过 {limit} 个字符，许可证系统可能不接受。"
  en: "The contract number has more than {limit} characters. The licence portal may refuse it."
  ru: "В номере контракта больше {limit} символов. Портал лицензирования может его не принять."
batch-not-full:
  zh: "批次申报 {declared} 辆，目前只有 {cars} 辆。"
  en: "The batch declares {declared} cars and has {cars} so far."
  ru: "В партии заявлено автомобилей: {declared}, добавлено: {cars}."
values-conflict:
  zh: "{vins} 的“{label}”有两个不同的值：单证采用 {used}，未采用 {unused}。请更正或删除错误的一项。"
  en: "“{label}” of {vins} is stated twice: the paper prints {used}, and not {unused}. Correct or remove the wrong one."
  ru: "«{label}» для {vins} указано дважды: в документе стоит {used}, а не {unused}. Исправьте или удалите неверное значение."
values-guessed:
  zh: "{vins} 的部分项目是根据车名推测的，不能用于本单证。请按机动车登记证书填写或确认。"
  en: "Some values of {vins} were guessed from a sales title, so this paper cannot use them. Enter or confirm them as on the registration certificate."
  ru: "Часть значений для {vins} взята из названия объявления, и в этот документ они не попадут. Введите или подтвердите их по свидетельству о регистрации."
model-like-title:
  zh: "{vins} 的型号像是销售名称。主管部门会与机动车登记证书上的车辆型号核对，请更正。"
  en: "The model of {vins} reads like a sales title. The authority compares it with the code on the registration certificate: correct it."
  ru: "Модель {vins} похожа на название объявления. Ведомство сверит её с кодом в свидетельстве о регистрации: исправьте её."
only-in-chinese:
  zh: "以下项目没有拉丁字母写法，境外买方和海关可能无法阅读：{labels}。"
  en: "These values have no form in Latin letters, so the buyer and foreign customs may not be able to read them: {labels}."
  ru: "Эти данные не указаны латиницей, и покупатель или иностранная таможня могут их не прочесть: {labels}."
clauses-untranslated:
  zh: "部分合同条款只有中文，境外买方可能无法阅读。"
  en: "Some clauses are only in Chinese, so the buyer may not be able to read them."
  ru: "Часть условий есть только на китайском, и покупатель может их не прочесть."
on-other-invoice:
  zh: "{vins} 已列入 {number}，不能重复开具。如需更改，请修订或作废该单证。"
  en: "{number} already has {vins}. To change it, revise or void it."
  ru: "{vins} уже есть в документе {number}. Чтобы изменить его, выпустите новую редакцию или аннулируйте его."
on-invoice-of-cancelled-sale:
  zh: "{vins} 的上一笔销售仍列在 {number} 上。出具新发票时，将从 {number} 中删去该车；没有其他车辆的，予以作废。"
  en: "{number} still has {vins} from an earlier sale. A new invoice takes the car off it, and voids it if no car remains."
  ru: "{vins} ещё числится в счёте {number} по прежней продаже. Новый счёт исключит машину из него, а пустой счёт будет аннулирован."
sale-ended:
  zh: "{vins} 的本次销售已结束或已重新办理，不再出具新单证。"
  en: "This case of {vins} is closed, so no new paper is issued for it."
  ru: "Это дело по {vins} закрыто, новые документы по нему не выставляются."
as-issued:
  zh: "这是已出具的版本，可能包含其他车辆，且不反映此后的变更。"
  en: "This paper is here as it was issued. It can have further cars, and has no later changes."
  ru: "Документ приложен в том виде, в каком выставлен. В нём могут быть другие машины и нет более поздних изменений."
not-issued-for:
  zh: "压缩包中没有 {vins} 的该单证，请为这些车辆另行出具。"
  en: "The archive lacks this paper for {vins}. Issue one for these cars."
  ru: "В архиве нет этого документа для {vins}. Выставьте его для этих машин."
paper-erased:
  zh: "{number} 的留存副本已删除。如需新单证，请先将其作废。"
  en: "The copies of {number} were erased. Void it to issue another."
  ru: "Копии документа {number} стёрты. Аннулируйте его, чтобы выставить другой."
price-unusual:
  zh: "请核对 {vin} 的价格 {price}：与同类车辆的价格相差很大。"
  en: "Check the price {price} of {vin}: it is far from what such a car costs."
  ru: "Проверьте цену {price} машины {vin}: она сильно отличается от цены таких машин."
container-mistyped:
  zh: "集装箱号 {numbers} 不符合 ISO 6346（4 位字母加 7 位数字，末位为校验码），请核对。"
  en: "Check the container number {numbers}: it is not four letters and seven digits with the right check digit (ISO 6346)."
  ru: "Проверьте номер контейнера {numbers}: это не четыре буквы и семь цифр с верной контрольной цифрой (ISO 6346)."
cost-not-in-price:
  zh: "{terms} 价格不含{label}，已填写的{label}不予打印。如价格包含该项，请更改成交方式。"
  en: "{label} is no part of a price under {terms}, so the entered amount is not printed. If the price contains it, change the Incoterm."
  ru: "{label} не входит в цену на условиях {terms}, поэтому введённая сумма не печатается. Если цена её включает, измените условия поставки."
cost-of-some-cars:
  zh: "只有部分车辆填写了{label}，因此不打印{label}合计。请逐车填写。"
  en: "{label} is entered for only some of the cars, so its total is not printed. Enter it for each."
  ru: "{label}: сумма указана не для всех машин, поэтому итог не печатается. Укажите её для каждой."
terms-unknown:
  zh: "{terms} 不是《国际贸易术语解释通则 2020》中的术语，请核对。该通则的术语为：{allowed}。"
  en: "Check the Incoterm {terms}: Incoterms 2020 has only {allowed}."
  ru: "Проверьте условия поставки {terms}: в Инкотермс 2020 есть только {allowed}."
terms-without-place:
  zh: "{terms} 后没有指定地点，风险和费用在何处转移不明确。请填写交货地点。"
  en: "{terms} names no place, so it is unclear where risk and costs pass to the buyer. Enter the place of delivery."
  ru: "После {terms} не названо место, поэтому неясно, где риск и расходы переходят к покупателю. Укажите место поставки."
terms-for-ships:
  zh: "{terms} 仅适用于海运和内河运输，而运输方式为{transport}。请与买方确认是否改用 {instead}。"
  en: "{terms} is a term for sea and inland waterways, but the mode of transport is {transport}. Agree with the buyer whether {instead} is meant."
  ru: "{terms} применяется только к морским и речным перевозкам, а указан вид транспорта: {transport}. Согласуйте с покупателем, не имеется ли в виду {instead}."
terms-unknown-to-customs:
  zh: "报关单“成交方式”栏没有 {terms}，可填 CIF、C&F、FOB、C&I 或 EXW。请与报关行确认按哪一种申报。"
  en: "The declaration's box for the terms has no {terms}, but CIF, C&F, FOB, C&I and EXW. Agree with the broker which to declare."
  ru: "В графе условий поставки декларации нет {terms}: есть CIF, C&F, FOB, C&I и EXW. Согласуйте с брокером, что заявить."
too-many-decimals:
  zh: "{label}：{amount}。{currency} 金额的小数位数为 {decimals}，请更正。"
  en: "{label}: {amount}. An amount in {currency} has {decimals} decimals; correct it."
  ru: "{label}: {amount}. Число знаков после запятой для {currency}: {decimals}. Исправьте сумму."
freight-lacking:
  zh: "该成交方式的价格包含运费，报关时须申报运费（含保险的还须申报保费）。请逐车填写。"
  en: "Under these terms the price includes freight, which the broker must declare, and any insurance too. Enter it for each car."
  ru: "При этих условиях цена включает фрахт: брокер должен заявить его, а также страховку, если она есть. Укажите их для каждой машины."
number-in-use:
  zh: "编号 {number} 已被使用，请另填编号或留空。"
  en: "The number {number} was already used. Enter another, or none."
  ru: "Номер {number} уже использован. Введите другой или оставьте поле пустым."
series-unconfirmed:
  zh: "本系统已从备份恢复，下一个编号可能已经用过。请在公司资料中确认下一个编号，或自行填写编号。"
  en: "This installation was restored from a backup, so the next number may have been used. Set the company's series to its next number, or enter a number."
  ru: "Система восстановлена из резервной копии, и следующий номер мог быть уже использован. Укажите следующий номер в данных компании или введите номер сами."
battery-type-assumed:
  zh: "电池类型未填写，按锂离子电池处理，请核对。"
  en: "The battery type is not stated, and counts as lithium-ion. Check it."
  ru: "Тип батареи не указан и принят за литий-ионный. Проверьте его."

# Proposals of commodity codes
no-code:
  zh: "税号表中没有适合该车的税号，请向报关行核实。"
  en: "The table has no code for this vehicle. Ask the customs broker."
  ru: "В таблице нет кода для этой машины. Уточните у таможенного брокера."
facts-missing:
  zh: "车辆资料不全，无法推荐税号。请先补全车辆信息。"
  en: "Too little is known to propose a code. Complete the vehicle's data first."
  ru: "Данных недостаточно, чтобы предложить код. Сначала дополните сведения о машине."
driven-wheels-unknown:
  zh: "四轮驱动的车辆另有税号，而登记证书不载明驱动方式，请核对。"
  en: "Four-wheel drive has a code of its own, and the registration certificate does not state it. Check the driven wheels."
  ru: "У полного привода свой код, а в свидетельстве о регистрации привод не указан. Проверьте его."
vehicle-type-unknown:
  zh: "车辆类型未登记，无法确定车身形式，请核对。"
  en: "The vehicle type is not registered, so the body is not known. Check it."
  ru: "Тип машины не указан, поэтому кузов неизвестен. Проверьте его."
range-extender:
  zh: "增程式车辆归入 870360 还是 870380 尚无定论，请向报关行核实。"
  en: "Whether a range extender belongs under 870360 or 870380 is not settled. Ask the customs broker."
  ru: "Неизвестно, относится ли последовательный гибрид к 870360 или к 870380. Уточните у таможенного брокера."
edition-expired:
  zh: "税号表编制至 {day}，此为最近已知税号，请对照当年税则。"
  en: "The table was made for the time until {day}, so this is the last known code. Compare it with this year's tariff."
  ru: "Таблица составлена на срок до {day}, поэтому это последний известный код. Сверьте его с тарифом этого года."
car: { zh: "乘用车", en: "Passenger car", ru: "Легковой автомобиль" }
bus: { zh: "客车", en: "Bus", ru: "Автобус" }
truck: { zh: "货车", en: "Goods vehicle", ru: "Грузовой автомобиль" }
tractor-unit: { zh: "半挂牵引车", en: "Tractor unit", ru: "Седельный тягач" }
trailer: { zh: "挂车", en: "Trailer", ru: "Прицеп" }
saloon: { zh: "小轿车", en: "Saloon", ru: "Седан" }
four-wheel-drive: { zh: "越野车（四轮驱动）", en: "Four-wheel drive", ru: "Полноприводный автомобиль" }
other-car: { zh: "小客车（九座及以下）", en: "Car with up to nine seats", ru: "Автомобиль до девяти мест" }
tank-trailer: { zh: "罐式挂车及半挂车", en: "Tank trailer", ru: "Прицеп-цистерна" }
van-trailer: { zh: "货柜挂车及半挂车", en: "Van trailer", ru: "Прицеп-фургон" }
other-trailer: { zh: "其他货运挂车及半挂车", en: "Other trailer for goods", ru: "Прочий грузовой прицеп" }
spark: { zh: "点燃式", en: "spark ignition", ru: "искровое зажигание" }
diesel: { zh: "柴油", en: "diesel", ru: "дизель" }
engine-cc: { zh: "{range} 毫升", en: "{range} cc", ru: "{range} см³" }
seats: { zh: "{range} 座", en: "{range} seats", ru: "мест: {range}" }
gross-mass-kg: { zh: "总质量 {range} 千克", en: "gross mass {range} kg", ru: "полная масса {range} кг" }
several-shipments:
  zh: "这些车辆的{label}不同：{values}。一份报关单只能填一个运输工具和一个提运单号，而一份许可证须一次报关。请合并发运，或按每批货分别申领许可证；公路运输请向报关行确认。"
  en: "These cars differ in \"{label}\": {values}. One customs declaration takes one vessel and one waybill, and a licence is cleared in one go. Ship the cars together, or get a licence for each shipment. For road transport, ask the broker."
  ru: "У этих автомобилей различается «{label}»: {values}. В одной декларации указывают одно судно и одну накладную, а лицензию оформляют за один раз. Отправьте их вместе или получите лицензию на каждую партию. Об автоперевозке спросите брокера."
except-for-findings: { zh: "除下表所列问题外", en: ", except for the findings below", ru: ", за исключением указанных ниже недостатков" }
car-has-findings:
  zh: "{vin} 有问题记录：{findings}。盖章前，请核对声明中关于车况的内容。"
  en: "{vin} has findings on record: {findings}. Before you seal the declaration, read what it says about the car's condition."
  ru: "По автомобилю {vin} есть записи: {findings}. Прежде чем ставить печать, прочтите, что сказано в декларации о его состоянии."
fact-open:
  zh: "盖章前，请先在车辆的补充信息中回答“{fact}”。否则声明会把相关要求列为尚未确认。"
  en: "Before you seal this, answer \"{fact}\" in the details of the cars. Until then, the declaration lists its rule as not settled."
  ru: "Прежде чем ставить печать, ответьте на вопрос «{fact}» в сведениях об автомобилях. До тех пор требование указано в декларации как невыясненное."
