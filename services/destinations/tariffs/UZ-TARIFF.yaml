# Import charges of Uzbekistan. The format is described in docs/reference/tariffs.md.
market: UZ-TARIFF
kind: tariff
name: { en: "Import charges of Uzbekistan", zh: "乌兹别克斯坦进口税费" }
extends: [COMMON-TARIFF]
version: 2027.1.1
as_of: 2026-12-30
tariff:
  currency: UZS
  commercial_vehicles: [truck, bus, trailer]
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    commercial_registration: { en: "registration fee of a commercial vehicle", zh: "商用车注册登记费", ru: "сбор за регистрацию коммерческого транспорта" }
    # No source names a last day. The value is taken to hold for a year.
    base_unit:
      en: "base unit of September 2026"
      zh: "2026年9月的基本计算单位"
      ru: "БРВ с сентября 2026 года"
      kind: yearly
      last_day: 2027-08-31
      source: km
  notes:
    used_or_young:
      en: "The duty goes by age alone, as in most sources. One calculator charges every car that was ever registered 40 % and 3 dollars per cc. The duty doubles if the origin is not established."
      zh: "关税依多数来源只按车龄计算。有一个计算器对所有曾注册的车辆按40%加每毫升3美元计税。原产地无法确定时关税加倍。"
      ru: "Пошлина рассчитана только по возрасту, как в большинстве источников. Один калькулятор берёт с любого ранее зарегистрированного автомобиля 40 % и 3 доллара за см³. Если происхождение не установлено, пошлина удваивается."
    old_hybrid:
      en: "Sources give a duty of 30 or 40 % for hybrids over 3 years."
      zh: "车龄超过3年的混合动力车，各来源给出的关税为30%或40%。"
      ru: "Для гибридов старше 3 лет источники называют пошлину 30 или 40 %."
    petrol_per_cc:
      en: "Sources differ on the dollars per cc of petrol engines from 1,801 to 3,000 cc."
      zh: "排量1801至3000毫升汽油机的每毫升税额，各来源说法不一。"
      ru: "Источники расходятся в ставке за см³ для бензиновых двигателей от 1801 до 3000 см³."
    series_hybrid:
      en: "Calculators free a range extender from duty, like a battery car. No assessment that confirms this was found."
      zh: "各计算器对增程式车辆与纯电动车一样免征关税；未查到可印证的海关核税实例。"
      ru: "Калькуляторы освобождают последовательный гибрид от пошлины, как электромобиль. Расчёт таможни, который бы это подтвердил, не найден."
    origin:
      en: "The duty doubles if the origin is not established."
      zh: "原产地无法确定时关税加倍。"
      ru: "Если происхождение не установлено, пошлина удваивается."
    commercial_duty:
      en: "The duty on this kind of commercial vehicle was not found, so there is no total. Reliefs from the recycling fee were not checked."
      zh: "未查到此类商用车的关税，因此没有合计。报废回收费的减免未经核对。"
      ru: "Пошлина на этот вид коммерческого транспорта не найдена, поэтому итога нет. Льготы по утильсбору не проверялись."
    commercial_registration:
      en: "The registration fee of commercial vehicles was not found."
      zh: "未查到商用车的注册登记费。"
      ru: "Сбор за регистрацию коммерческого транспорта не найден."
    one_calculator:
      en: "This duty comes from one calculator, which may be out of date. Ask the importer's broker."
      zh: "该关税仅出自一个计算器，可能已过时。请向进口方报关行核实。"
      ru: "Эта пошлина взята из одного калькулятора, который мог устареть. Уточните у брокера импортёра."
    bus_duty:
      en: "This is the duty of a bus with 10 to 59 seats. It comes from one calculator, which may be out of date."
      zh: "此为10至59座客车的关税，仅出自一个计算器，可能已过时。"
      ru: "Это пошлина на автобус с числом мест от 10 до 59. Она взята из одного калькулятора, который мог устареть."
    semi_trailer:
      en: "A trailer of over 10 t is taken to be a semi-trailer. The duty on drawbar trailers was not found."
      zh: "总质量超过10吨的挂车按半挂车估算；未查到全挂车的关税。"
      ru: "Прицеп массой более 10 т принят за полуприцеп. Пошлина на прицепы с дышлом не найдена."
    haulage_relief:
      en: "One calculator frees Euro 5 tractor units and semi-trailers from duty and recycling fee. The last day of this relief was not found."
      zh: "有一个计算器对欧5牵引车和半挂车免征关税和报废回收费；未查到该优惠的截止日期。"
      ru: "Один калькулятор освобождает тягачи класса Евро-5 и полуприцепы от пошлины и утильсбора. Срок окончания этой льготы не найден."
    relief_age:
      en: "It is not clear whether the relief of Euro 5 tractor units and semi-trailers covers those over 3 years."
      zh: "欧5牵引车和半挂车的优惠是否适用于车龄超过3年的车辆，尚不明确。"
      ru: "Неясно, действует ли льгота для тягачей класса Евро-5 и полуприцепов старше 3 лет."
    special_recycling:
      en: "A concrete mixer pays the higher recycling fee, other special-purpose vehicles the lower one."
      zh: "混凝土搅拌车按较高标准缴纳报废回收费，其他专用车按较低标准。"
      ru: "За бетоносмеситель платят больший утильсбор, за другие спецавтомобили меньший."
  values:
    # The base unit (BRV) in som.
    base_unit: 'day < date("2026-09-01") ? 412000 : 440000'
    young_percent: 'age <= 1 ? 15 : 30'
    young_per_cc: >-
      diesel ? (age <= 1 ? diesel_per_cc.first_year : diesel_per_cc.later)
      : age <= 1 ? either(petrol_per_cc.first_year, petrol_per_cc.first_year_disputed, "petrol_per_cc")
      : either(petrol_per_cc.later, petrol_per_cc.later_disputed, "petrol_per_cc")
    young_truck_units: 'tractor_unit ? 670 : special_purpose ? either(195, 600, "special_recycling") : battery ? 120 : truck_recycling.to_3_years'
    old_truck_units: 'tractor_unit ? 1360 : special_purpose ? either(550, 1500, "special_recycling") : battery ? 150 : truck_recycling.older'
    light_truck: 'gross_mass_kg <= 5000 && !tractor_unit && !special_purpose'
    # No fact tells a semi-trailer from a drawbar trailer.
    semi_trailer: 'gross_mass_kg > 10000'
    # The source has no rates for hybrids, or for engines below Euro 4.
    covered_engine: '!electric && !parallel_hybrid && !(stated(euro_class) && euro_class < 4)'
    covered_bus: '!(stated(seats) && seats >= 60)'
    relieved_tractor: 'tractor_unit && covered_engine && euro_class >= 5 && age <= 7'
    # The share of a charge that remains after the relief. The recorded answers show the relief only up to 3 years.
    payable_share: 'age <= 3 ? 0 : either(0, 1, "relief_age")'
    tractor_percent: 'age <= 3 ? 5 : age <= 5 ? 10 : 15'
  tables:
    petrol_per_cc:
      by: [engine_cc]
      columns: [first_year, first_year_disputed, later, later_disputed]
      rows:
        - [1000, 0.4, 0.4, 1.8, 1.8]
        - [1500, 0.6, 0.6, 2, 2]
        - [1800, 0.8, 0.8, 2.5, 2.5]
        - [2500, 1, 0.8, 2.5, 2.5]
        - [3000, 1, 0.8, 2.5, 3]
        - [any, 1.25, 1.25, 3, 3]
    diesel_per_cc:
      by: [engine_cc]
      columns: [first_year, later]
      rows:
        - [1500, 0.6, 2]
        - [2500, 0.8, 2.5]
        - [any, 1.25, 3]
    recycling_units:
      by: [engine_cc]
      columns: [to_3_years, older]
      rows:
        - [1000, 30, 90]
        - [2000, 120, 210]
        - [3000, 180, 330]
        - [3500, 180, 390]
        - [any, 300, 480]
    truck_recycling:
      by: [gross_mass_kg]
      columns: [to_3_years, older]
      rows:
        - [2500, 100, 150]
        - [8000, 210, 300]
        - [12000, 300, 810]
        - [20000, 330, 1200]
        - [50000, 690, 1410]
    bus_recycling:
      by: [engine_cc]
      columns: [to_3_years, older]
      rows:
        - [2500, 120, 150]
        - [5000, 185, 360]
        - [10000, 320, 540]
        - [any, 540, 1080]
    # The limits are dollars, and the fee is base units.
    customs_fees:
      by: [cif]
      currency: USD
      columns: [units]
      rows:
        - [10000, 1]
        - [20000, 1.5]
        - [40000, 2.5]
        - [60000, 4]
        - [100000, 7]
        - [200000, 10]
        - [500000, 15]
        - [1000000, 20]
        - [any, 25]
  sources:
    buzb: { kind: secondary, title: "News report with an example of the Uzbek state agency", url: "https://buzb.uz/en/news/the-price-of-customs-duties-reduced-for-the-import-of-some-cars" }
    declarant: { kind: secondary, title: "An importer's calculator, with recorded answers of an Uzbek declarant's bot", url: "https://github.com/Avazbek-A/tez-motors-uz" }
    km: { kind: secondary, title: "Calculator for seven countries", url: "https://github.com/Nikolanikol/KMotors" }
    kun: { kind: secondary, title: "Report of Uzbekistan's duty on cars and hybrids from 2023", url: "https://m.kun.uz/en/news/2022/11/10/customs-clearance-fee-for-foreign-made-cars-to-be-reduced-from-january-1-2023" }
    uz347: { kind: secondary, title: "Transcription of Uzbekistan's Resolution 347, annex 1, as amended on 31 January 2025", url: "https://github.com/jalil2020/deklarantai/blob/4af7f3714170c6e1ad50de66e5e2dc390fa81bb6/backend/internal/duty/utilfee.go" }
    uzministry: { kind: official_page, title: "Uzbekistan's trade ministry on customs payments, without rates", url: "http://old.miit.uz/en/information/tamozhennye-platezhi-i-drugie-sbory" }
  lines:
    - { id: duty, when: battery, currency: invoice, base: cif, percent: 0, sources: [km], confidence: medium }
    - { id: duty, when: series_hybrid, currency: invoice, base: cif, percent: 0, sources: [declarant], confidence: medium, note: series_hybrid }
    - { id: duty, when: 'parallel_hybrid && age <= 3', currency: invoice, base: cif, percent: young_percent, sources: [kun, declarant], confidence: medium, note: origin }
    - { id: duty, when: parallel_hybrid, currency: invoice, base: cif, percent: 'either(30, 40, "old_hybrid")', sources: [kun, declarant], confidence: low, note: origin }
    # The dollars per cc come on top of the percentage; they are not a floor.
    - { id: duty, when: 'age > 3', currency: USD, base: cif, percent: 40, plus: 'engine_cc * 3', sources: [km, kun, declarant], confidence: high, note: origin }
    - { id: duty, when: used, currency: USD, base: cif, percent: young_percent, plus: 'engine_cc * young_per_cc', sources: [kun, declarant, km], confidence: medium, note: used_or_young }
    - { id: duty, currency: USD, base: cif, percent: young_percent, plus: 'engine_cc * young_per_cc', sources: [km, buzb], confidence: high, note: origin }

    - { id: duty, for: [truck], when: 'light_truck && battery', currency: invoice, base: cif, percent: 0, sources: [declarant], confidence: low, note: one_calculator }
    - { id: duty, for: [truck], when: 'light_truck && covered_engine', currency: invoice, base: cif, percent: 30, sources: [declarant], confidence: low, note: one_calculator }
    - { id: duty, for: [truck], when: 'tractor_unit && covered_engine && age > 7', currency: USD, base: cif, percent: 70, plus: 'engine_cc * 3', sources: [declarant], confidence: low, note: one_calculator }
    - { id: duty, for: [truck], when: 'tractor_unit && covered_engine', currency: invoice, base: cif, percent: 'relieved_tractor ? tractor_percent * payable_share : tractor_percent', sources: [declarant], confidence: low, note: one_calculator }
    - { id: duty, for: [bus], when: 'covered_bus && battery', currency: invoice, base: cif, percent: 0, sources: [declarant], confidence: low, note: bus_duty }
    - { id: duty, for: [bus], when: 'covered_bus && covered_engine && age <= 3', currency: invoice, base: cif, percent: 'euro_class >= 5 ? 0 : 30', sources: [declarant], confidence: low, note: bus_duty }
    - { id: duty, for: [bus], when: 'covered_bus && covered_engine', currency: USD, base: cif, percent: 20, plus: 'engine_cc * 2', sources: [declarant], confidence: low, note: bus_duty }
    - { id: duty, for: [trailer], when: 'semi_trailer', currency: invoice, base: cif, percent: 0, sources: [declarant], confidence: low, note: semi_trailer }
    - { id: duty, for: [truck, bus, trailer], amount: unknown, sources: [uzministry], confidence: low, note: commercial_duty }

    - { id: vat, for: [car, truck, bus, trailer], currency: invoice, base: 'cif + duty', percent: 12, sources: [km], confidence: medium }
    - { id: customs_fee, for: [car, truck, bus, trailer], base: base_unit, rate: customs_fees.units, sources: [km], confidence: medium }
    - { id: recycling, when: electric, base: base_unit, rate: 'age <= 3 ? 120 : 210', sources: [km, declarant], confidence: medium }
    - { id: recycling, base: base_unit, rate: 'age <= 3 ? recycling_units.to_3_years : recycling_units.older', sources: [km], confidence: medium }
    - { id: recycling, for: [truck], when: 'relieved_tractor', base: base_unit, rate: '1360 * payable_share', sources: [declarant, uz347], confidence: low, note: haulage_relief }
    # `declarant` charges 210 or 300 units also up to 2.5 t. The table follows the resolution.
    - { id: recycling, for: [truck], base: base_unit, rate: 'age <= 3 ? young_truck_units : old_truck_units', sources: [uz347], confidence: medium }
    - { id: recycling, for: [bus], when: battery, base: base_unit, rate: 'age <= 3 ? 70 : 150', sources: [uz347], confidence: medium }
    - { id: recycling, for: [bus], base: base_unit, rate: 'age <= 3 ? bus_recycling.to_3_years : bus_recycling.older', sources: [uz347], confidence: medium }
    - { id: recycling, for: [trailer], when: 'semi_trailer', base: base_unit, rate: '660 * payable_share', sources: [declarant, uz347], confidence: low, note: haulage_relief }
    - { id: recycling, for: [trailer], base: base_unit, rate: 'age <= 3 ? 60 : 660', sources: [uz347], confidence: medium }
    - { id: commercial_registration, for: [truck, bus, trailer], amount: unknown, outside_total: true, sources: [uzministry], confidence: low, note: commercial_registration }
    - { id: registration, due_at_registration: true, base: base_unit, rate: 'battery ? 7.7 : 13.04', sources: [km], confidence: medium }
  thresholds:
    - { id: three_years, of: age, at: 3, within: 0.5 }
    - { id: two_litres, of: engine_cc, at: 2000, within: 200 }
  examples:
    - given: { day: 2026-12-01, manufactured: 2020-03-01, engine_cc: 1500, currency: USD, price: 8000, freight: 2000 }
      rates: { USD: 12000 }
      expect: { duty: 102000000, vat: 26640000, customs_fee: 440000, recycling: 92400000, registration: 5737600, total: 227217600 }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 6000 USD, total: none }
    - given: { day: 2026-08-31, powertrain: battery, manufactured: 2025-03-01, currency: USD, price: 10000 }
      rates: { USD: 12000 }
      expect: { duty: 0, recycling: 49440000 }
    # The duty rises on the day after the first and the third anniversary.
    - given: { day: 2026-12-01, manufactured: 2025-12-01, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 2400 USD }
    - given: { day: 2026-12-01, powertrain: hybrid, manufactured: 2025-12-01, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 1500 USD }
    - given: { day: 2026-12-01, manufactured: 2025-11-30, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 6000 USD }
    - given: { day: 2026-12-01, powertrain: hybrid, manufactured: 2025-11-30, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 3000 USD }
    - given: { day: 2026-12-01, manufactured: 2023-12-01, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 6000 USD }
    - given: { day: 2026-12-01, powertrain: hybrid, manufactured: 2023-12-01, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 3000 USD }
    - given: { day: 2026-12-01, manufactured: 2023-11-30, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 8500 USD }
    - given: { day: 2026-12-01, powertrain: hybrid, manufactured: 2023-11-30, engine_cc: 1500, currency: USD, price: 10000 }
      expect: { duty: 3000 to 4000 USD }
    - given: { day: 2026-12-01, powertrain: plug_in_hybrid, manufactured: 2025-06-15, engine_cc: 2000, currency: USD, price: 20000 }
      rates: { USD: 11800 }
      expect: { duty: 70800000, total: 166813600 }
    - given: { day: 2026-12-01, powertrain: series_hybrid, manufactured: 2023-12-01, engine_cc: 2001, price: 200000000 }
      expect: { duty: 0, recycling: 52800000 }
    - given: { day: 2026-12-01, powertrain: series_hybrid, manufactured: 2023-11-30, engine_cc: 2001, price: 200000000 }
      expect: { duty: 0, recycling: 92400000 }
    # The bot puts exactly 2,000 cc and 20,000 USD in the higher bands of the fees, so its examples have 1 cc and 1 USD more here.
    # `declarant` gives 20,980 USD; this is 20,983 USD and the registration fee.
    - given: { day: 2026-06-30, manufactured: 2024-06-15, engine_cc: 2001, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 74160000, total: 257419998 }
    # `declarant` gives 15,380 USD; this is 15,380 USD and the registration fee.
    - given: { day: 2026-06-30, powertrain: hybrid, manufactured: 2024-06-15, engine_cc: 2001, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 74160000, total: 190118492 }
    # `declarant` gives 6,602 USD; this is 6,602 USD and the registration fee.
    - given: { day: 2026-06-30, powertrain: battery, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 49440000, total: 82472929 }
    - given: { day: 2026-12-01, category: N3, body: truck, diesel: true, gross_mass_kg: 25000, manufactured: 2019-03-01, price: 200000000 }
      expect: { recycling: 620400000, vat: at least 24000000, total: none }
    - given: { day: 2026-12-01, category: O4, manufactured: 2020-05-01 }
      expect: { recycling: 0 to 290400000 }
    - given: { day: 2026-12-01, category: O3, manufactured: 2020-05-01, price: 100000000 }
      rates: { USD: 12000 }
      expect: { recycling: 290400000, total: none }
    # `declarant` gives 2,485 USD; this is 2,486 USD.
    - given: { day: 2026-06-30, category: O4, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 0, total: 29860529 }
    # `declarant` gives 16,409 USD; this is 16,409 USD.
    - given: { day: 2026-06-30, category: N1, body: truck, gross_mass_kg: 3500, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 86520000, total: 197106012 }
    # `declarant` gives 19,496 USD; this is 19,496 USD.
    - given: { day: 2026-06-30, category: N1, body: truck, gross_mass_kg: 3500, manufactured: 2021-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 123600000, total: 234186012 }
    # `declarant` gives 6,602 USD; this is 6,602 USD.
    - given: { day: 2026-06-30, category: N1, body: truck, gross_mass_kg: 3500, powertrain: battery, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 49440000, total: 79300529 }
    - given: { day: 2026-12-01, category: N2, body: truck, diesel: true, gross_mass_kg: 5000, manufactured: 2024-06-15, currency: USD, price: 10000 }
      expect: { duty: 3000 USD }
    - given: { day: 2026-12-01, category: N2, body: truck, diesel: true, gross_mass_kg: 5001, manufactured: 2024-06-15, currency: USD, price: 10000 }
      rates: { USD: 12000 }
      expect: { total: none }
    # `declarant` gives 2,485 USD; this is 2,486 USD.
    - given: { day: 2026-06-30, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 5, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 0, total: 29860529 }
    # `declarant` gives 26,585 USD; this is 26,586 USD.
    - given: { day: 2026-06-30, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 276040000, total: 319354777 }
    # `declarant` gives 51,371 USD; this is 51,372 USD.
    - given: { day: 2026-06-30, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2022-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 560320000, total: 617089023 }
    # `declarant` gives 52,491 USD; this is 52,492 USD.
    - given: { day: 2026-06-30, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2020-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 560320000, total: 630543271 }
    # `declarant` gives 98,411 USD; this is 98,413 USD.
    - given: { day: 2026-06-30, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 5, manufactured: 2018-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 560320000, total: 1182147220 }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2023-12-01, currency: USD, price: 10000 }
      expect: { duty: 500 USD }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 5, manufactured: 2023-11-30, currency: USD, price: 10000 }
      expect: { duty: 0 to 1000 USD }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2021-12-01, currency: USD, price: 10000 }
      expect: { duty: 1000 USD }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2021-11-30, currency: USD, price: 10000 }
      expect: { duty: 1500 USD }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2019-12-01, currency: USD, price: 10000 }
      expect: { duty: 1500 USD }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 4, manufactured: 2019-11-30, currency: USD, price: 10000 }
      expect: { duty: 37000 USD }
    # Without a Euro class, the total spans Euro 4 and Euro 5.
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, manufactured: 2024-06-15, currency: USD, price: 10000 }
      rates: { USD: 12000 }
      expect: { total: 14840000 to 316360000 }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, engine_cc: 10000, euro_class: 3, manufactured: 2024-06-15, currency: USD, price: 10000 }
      rates: { USD: 12000 }
      expect: { total: none }
    # `declarant` gives 6,601 USD; this is 6,602 USD.
    - given: { day: 2026-06-30, category: M2, seats: 15, engine_cc: 2000, euro_class: 5, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 49440000, total: 79300529 }
    # `declarant` gives 13,321 USD; this is 13,322 USD.
    - given: { day: 2026-06-30, category: M2, seats: 15, engine_cc: 2000, euro_class: 4, manufactured: 2024-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 49440000, total: 160026012 }
    # `declarant` gives 16,590 USD; this is 16,591 USD.
    - given: { day: 2026-06-30, category: M2, seats: 15, engine_cc: 2000, euro_class: 5, manufactured: 2021-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 61800000, total: 199291815 }
    # `declarant` gives 7,630 USD; this is 7,631 USD.
    - given: { day: 2026-06-30, category: M2, seats: 15, powertrain: battery, manufactured: 2021-06-15, currency: USD, price: 20001 }
      rates: { USD: 12012.12 }
      expect: { recycling: 61800000, total: 91660529 }
    - given: { day: 2026-12-01, category: M3, seats: 59, engine_cc: 8000, euro_class: 4, manufactured: 2024-06-15, currency: USD, price: 10000 }
      expect: { duty: 3000 USD }
    - given: { day: 2026-12-01, category: M3, seats: 60, engine_cc: 8000, euro_class: 4, manufactured: 2024-06-15, currency: USD, price: 10000 }
      rates: { USD: 12000 }
      expect: { total: none }
