# Import charges of Kazakhstan. The format is described in docs/reference/tariffs.md.
market: KZ-TARIFF
kind: tariff
name: { en: "Import charges of Kazakhstan", zh: "哈萨克斯坦进口税费" }
extends: [EAEU-CV-TARIFF]
version: 2027.1.1
as_of: 2026-12-27
tariff:
  currency: KZT
  commercial_vehicles: [truck, bus, trailer]
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    goods_declaration: { en: "goods declaration", zh: "货物申报", ru: "декларация на товары" }
    passenger_declaration: { en: "passenger declaration, for own use", zh: "旅客申报（个人自用）", ru: "пассажирская декларация, для личного пользования" }
    excise_volume: { en: "excise on displacement", zh: "排量消费税", ru: "акциз на объём двигателя" }
    excise_luxury: { en: "luxury excise", zh: "豪华车消费税", ru: "акциз на роскошь" }
    documents: { en: "certificate and plates", zh: "登记证书和号牌费", ru: "свидетельство и номера" }
    # The budget law sets the index for each year.
    index:
      en: "calculation index of 2027"
      zh: "2027年月计算指数"
      ru: "МРП на 2027 год"
      kind: yearly
      draft_from: 2027-01-01
      last_day: 2027-12-31
      source: kz
    carrier_relief:
      en: "hauliers' relief from the registration fee"
      zh: "承运人注册登记费减免"
      ru: "льгота перевозчиков по сбору за регистрацию"
      kind: relief
      last_day: 2027-12-31
      source: kz_other
      when: 'heavy_tractor_unit && licensed_carrier && calendar_age < 7'
  notes:
    index_2027:
      en: "The calculation index of 2027 is known only as a draft of 4,693 tenge; that of 2026 is 4,325."
      zh: "2027年的月计算指数仅有草案（4693坚戈）；2026年为4325坚戈。"
      ru: "МРП на 2027 год известен только из проекта (4693 тенге); в 2026 году он равен 4325."
    wto:
      en: "A vehicle that is released at the WTO rate may circulate in Kazakhstan only."
      zh: "按世贸组织税率放行的车辆只能在哈萨克斯坦境内使用。"
      ru: "Автомобиль, выпущенный по ставке ВТО, может обращаться только в Казахстане."
    series_hybrid:
      en: "Sources differ on whether a series hybrid pays the recycling fee of an electric car."
      zh: "增程式车辆的报废回收费是否按纯电动车计，各来源说法不一。"
      ru: "Источники расходятся в том, платит ли последовательный гибрид утильсбор как электромобиль."
    passenger_luxury:
      en: "Sources differ on whether a passenger declaration bears the luxury excise."
      zh: "旅客申报是否征收豪华车消费税，各来源说法不一。"
      ru: "Источники расходятся в том, взимается ли акциз на роскошь при пассажирской декларации."
    fee_in_vat:
      en: "The customs fee is counted in the base of VAT; one source leaves it out."
      zh: "海关手续费已计入增值税计税基础；有一个来源不计入。"
      ru: "Таможенный сбор включён в базу НДС; один источник его не включает."
    pickup_excise:
      en: "A pickup of over 3,000 cc pays the excise if it is built on the chassis of a passenger car."
      zh: "排量超过3000毫升的皮卡，若采用乘用车底盘，须缴消费税。"
      ru: "Пикап с двигателем более 3000 см³ облагается акцизом, если он построен на шасси легкового автомобиля."
    carriers:
      en: "Until the end of 2027, a licensed international haulier pays no registration fee for a tractor unit of up to 7 years, counting the year of manufacture."
      zh: "至2027年底，持证国际承运人的牵引车，含出厂年份在内不超过7年的，免注册登记费。"
      ru: "До конца 2027 года лицензированный международный перевозчик не платит сбор за регистрацию тягача не старше 7 лет, включая год выпуска."
  routes:
    - { id: passenger_declaration, when: 'private && personal_vehicle' }
    - { id: goods_declaration }
  values:
    personal_use: passenger_declaration
    # The monthly calculation index (MCI) in tenge.
    index: 'year < 2027 ? 4325 : either(4325, 4693, "index_2027")'
    heavy_tractor_unit: 'tractor_unit && gross_mass_kg > 12000'
    # Where the WTO list has no lower rate for a truck, it pays the Union's duty.
    has_wto_rate: >-
      tractor_unit ? age > 7
      : !motor_driven && (diesel ? age > 7 || age > 5 && diesel_trucks.floor_per_cc > 0 || age < 3 && diesel_trucks.new_percent > 10
      : gross_mass_kg <= 5000 || age < 3 || age > 7)
    wto_truck_percent: '!tractor_unit && !diesel && age > 7 && (gross_mass_kg > 5000 || engine_cc <= 2800) ? 15 : 10'
  tables:
    recycling_coefficients:
      by: [engine_cc]
      columns: [from_china]
      rows:
        - [1000, 1.5]
        - [2000, 3.5]
        - [3000, 5]
        - [any, 11.5]
    # A vehicle of over 50 t pays no recycling fee.
    truck_recycling:
      by: [gross_mass_kg]
      columns: [truck, tractor_unit]
      rows:
        - [2500, 3.5, 3.5]
        - [5000, 7.5, 7.5]
        - [8000, 8, 8]
        - [12000, 9.5, 9.5]
        - [20000, 10.5, 11]
        - [50000, 20.5, 11]
        - [any, 0, 0]
    bus_recycling:
      by: [engine_cc]
      columns: [from_china]
      rows:
        - [2500, 4]
        - [5000, 8]
        - [10000, 10.5]
        - [any, 13.5]
    # Registration counts calendar years, where duty counts days.
    registration_indices:
      by: [calendar_age]
      columns: [battery, other, truck_or_bus, tractor_unit]
      rows:
        - [1, 0.25, 0.25, 0.25, 0.25]
        - [2, 25, 50, 240, 240]
        - [4, 250, 500, 350, 350]
        - [6, 250, 500, 2500, 350]
        - [any, 250, 500, 2500, 2500]
  sources:
    art615: { kind: legal_text, title: "Tax Code of Kazakhstan of 18 July 2025, in force from 1 January 2026, article 615(3), rows 1.1 and 4", url: "https://github.com/kazakhstan-law/codes/blob/cb8a48c2a2bdd1035ddff9860985ce704fe6a5ff/02-codes/2025/0718-nalogovyi-kodeks-respubliki-kazakhstan-K2500000214/rus/sec013.md" }
    kz_other: { kind: secondary, title: "Digest of Kazakhstan's charges on trucks and trailers as of 18 October 2026: Tax Code, articles 503, 536, 667 and 830", url: "https://github.com/aslantuk-bit/kz-auto-import/blob/7f0d5a1707e76e965cb155b9478c8173db1f5d7f/sources/raw/I_kz_other_notes.md" }
    kz_recycling: { kind: secondary, title: "Digest of Kazakhstan's recycling fee: order 448, annex 4, as amended on 20 March 2026", url: "https://github.com/aslantuk-bit/kz-auto-import/blob/e712d0f94fcdc814b230d1859396d3e5ad93fa03/sources/raw/C_util_notes.md" }
    km: { kind: secondary, title: "Calculator for seven countries", url: "https://github.com/Nikolanikol/KMotors" }
    kz: { kind: secondary, title: "Digest of Union and Kazakh law, article by article", url: "https://github.com/aslantuk-bit/kz-auto-import" }
  lines:
    # The rates that Kazakhstan promised to the WTO. Other cars pay the Union's duty.
    - { id: duty, when: 'goods_declaration && electric', currency: invoice, base: value, percent: 0, sources: [kz, km], confidence: high, note: wto }
    - { id: duty, when: 'goods_declaration && motor_led', currency: invoice, base: value, percent: 0, sources: [kz], confidence: medium, note: wto }
    - { id: duty, when: 'goods_declaration && age >= 3 && age <= 7', currency: invoice, base: value, percent: 15, sources: [kz, km], confidence: high, note: wto }
    - id: duty
      when: 'goods_declaration && age > 7 && !diesel && engine_cc > 1500 && engine_cc <= 3000'
      currency: EUR
      base: engine_cc
      rate: 0.5
      per: cc
      at_least: 'value * 0.15'
      at_most: 'value * 0.18'
      sources: [kz]
      confidence: medium
      note: wto
    - { id: duty, when: 'goods_declaration && age > 7', currency: EUR, base: value, percent: 15, at_least: 'engine_cc * 0.6', sources: [kz], confidence: medium, note: wto }
    - { id: duty, for: [truck], when: 'goods_declaration && special_purpose', currency: invoice, base: value, percent: 'either(5, 10, "special_duty")', sources: [ett_digest], confidence: medium, note: wto }
    - { id: duty, for: [truck], when: 'goods_declaration && has_wto_rate', currency: invoice, base: value, percent: wto_truck_percent, sources: [ett_digest], confidence: medium, note: wto }
    - { id: customs_fee, for: [car, truck, bus, trailer], when: goods_declaration, base: index, rate: 6, sources: [kz, km], confidence: high }
    - { id: excise_volume, when: '!single_rate && engine_cc > 3000', base: engine_cc, rate: 100, per: cc, sources: [kz, km], confidence: high }
    - { id: excise_volume, for: [truck], when: 'gross_mass_kg <= 3500 && engine_cc > 3000', base: engine_cc, rate: 'either(0, 100, "pickup_excise")', per: cc, sources: [kz_other], confidence: medium }
    - id: excise_luxury
      when: 'value >= 18000 * index'
      base: value
      percent: 'goods_declaration ? 10 : either(0, 10, "passenger_luxury")'
      plus: '0 - excise_volume'
      at_least: 0
      sources: [kz, km]
      confidence: high
    - id: vat
      when: '!single_rate'
      base: 'value + duty + customs_fee + excise_volume + excise_luxury'
      percent: 16
      sources: [kz, km]
      confidence: high
      note: fee_in_vat
    - { id: vat, for: [truck, bus, trailer], base: 'value + duty + customs_fee + excise_volume', percent: 16, sources: [kz_other, km], confidence: high, note: fee_in_vat }
    - id: recycling
      base: '50 * index'
      rate: 'battery ? 0 : series_hybrid ? either(0, recycling_coefficients.from_china, "series_hybrid") : recycling_coefficients.from_china'
      sources: [kz, km]
      confidence: high
    - id: recycling
      for: [truck]
      base: '50 * index'
      rate: 'battery ? 0 : tractor_unit ? truck_recycling.tractor_unit : truck_recycling.truck'
      sources: [kz_recycling]
      confidence: medium
    - { id: recycling, for: [bus], base: '50 * index', rate: 'battery ? 0 : bus_recycling.from_china', sources: [kz_recycling], confidence: medium }
    # Row 4.1 excludes every hybrid from the scale of electric cars.
    - { id: registration, due_at_registration: true, base: index, rate: 'battery ? registration_indices.battery : registration_indices.other', sources: [art615], confidence: high }
    - { id: registration, for: [truck], when: 'heavy_tractor_unit && licensed_carrier && calendar_age < 7 && year <= 2027', amount: 0, sources: [kz_other], confidence: medium, note: carriers }
    - { id: registration, for: [truck], when: heavy_tractor_unit, base: index, rate: registration_indices.tractor_unit, sources: [art615], confidence: high, note: carriers }
    - { id: registration, for: [truck, bus], base: index, rate: registration_indices.truck_or_bus, sources: [art615], confidence: high }
    - { id: registration, for: [trailer], base: index, rate: 0.25, sources: [art615], confidence: high }
    - { id: documents, due_at_registration: true, for: [car, truck, bus], base: index, rate: 4.05, sources: [kz, km], confidence: high }
    - { id: documents, for: [trailer], base: index, rate: 2.65, sources: [kz_other], confidence: medium }
  thresholds:
    - { id: two_litres, of: engine_cc, at: 2000, within: 200 }
    - { id: three_litres, of: engine_cc, at: 3000, within: 200 }
  examples:
    - given: { day: 2026-12-01, private: false, manufactured: 2024-03-01, engine_cc: 1498, price: 6000000 }
      expect: { duty: 900000, customs_fee: 25950, vat: 1108152, recycling: 756875, registration: 216250, documents: 17516, total: 3024743 }
    - given: { day: 2027-01-02, private: false, manufactured: 2024-12-01, engine_cc: 1498, price: 6000000 }
      expect: { registration: 2162500 to 2346500 }
    # A private person takes the cheaper route: here the passenger declaration, for the young car the goods declaration.
    - given: { day: 2026-12-01, private: true, manufactured: 2022-03-01, engine_cc: 1498, price: 6000000 }
      rates: { EUR: 500 }
      expect: { duty: 1273300, vat: none }
    - given: { day: 2026-12-01, private: true, manufactured: 2025-03-01, engine_cc: 1498, price: 6000000 }
      rates: { EUR: 500 }
      expect: { duty: 900000, vat: 1108152 }
    - given: { day: 2026-12-01, private: false, powertrain: battery, manufactured: 2025-03-01, price: 6000000 }
      expect: { duty: 0, recycling: 0, registration: 1081 }
    - given: { day: 2026-12-01, private: false, manufactured: 2022-03-01, engine_cc: 4000, price: 80000000 }
      expect: { excise_volume: 400000, excise_luxury: 7600000 }
    - given: { day: 2026-12-01, private: false, powertrain: series_hybrid, manufactured: 2022-03-01, engine_cc: 1500, price: 6000000 }
      expect: { registration: 2162500 }
    # An old dump truck owes more than twice its price.
    - given: { day: 2026-12-01, category: N3, body: truck, diesel: true, gross_mass_kg: 25000, engine_cc: 9726, manufactured: 2019-03-01, price: 7800000 }
      expect: { duty: 780000, vat: 1376952, recycling: 4433125, registration: 10812500, total: 17446043 }
    # A tractor unit keeps the lower registration fee for two more years than a truck.
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, gross_mass_kg: 25000, engine_cc: 11596, manufactured: 2020-08-01, price: 10000000 }
      expect: { duty: 1000000, recycling: 2378750, registration: 1513750 }
    - given: { day: 2027-12-31, category: N3, body: tractor_unit, licensed_carrier: true, diesel: true, manufactured: 2022-08-01 }
      expect: { registration: 0 }
    - given: { day: 2028-01-01, category: N3, body: tractor_unit, licensed_carrier: true, diesel: true, manufactured: 2022-08-01 }
      expect: { registration: 1513750 to 1642550 }
    - given: { day: 2026-12-01, category: N1, private: false, gross_mass_kg: 2800, engine_cc: 1967, manufactured: 2022-05-01, price: 5000000 }
      expect: { duty: 500000, excise_volume: none, recycling: 1621875, registration: 1513750 }
    - given: { day: 2026-12-01, category: M3, diesel: true, engine_cc: 8424, manufactured: 2018-06-01, price: 15000000 }
      rates: { EUR: 500 }
      expect: { duty: 12636000, recycling: 2270625, registration: 10812500 }
    - given: { day: 2026-12-01, category: O4, gross_mass_kg: 40000, manufactured: 2020-05-01, price: 4000000 }
      expect: { duty: 360000 to 500000, vat: 701752 to 724152, recycling: none, excise_volume: none, registration: 1081, documents: 11461, total: 1100244 to 1262644 }
    - given: { day: 2026-12-01, category: O4, gross_mass_kg: 40000, manufactured: 2019-05-01, price: 4000000 }
      expect: { vat: at least 644152, total: none }
