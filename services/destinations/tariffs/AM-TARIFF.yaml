# Import charges of Armenia. The format is described in docs/reference/tariffs.md.
market: AM-TARIFF
kind: tariff
name: { en: "Import charges of Armenia", zh: "亚美尼亚进口税费" }
extends: [EAEU-TARIFF]
version: 2027.1.1
as_of: 2026-12-25
tariff:
  currency: AMD
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    goods_declaration: { en: "goods declaration", zh: "货物申报", ru: "декларация на товары" }
    passenger_declaration: { en: "passenger declaration, for own use", zh: "旅客申报（个人自用）", ru: "пассажирская декларация, для личного пользования" }
    environmental_tax: { en: "environmental tax", zh: "环境税", ru: "экологический налог" }
    electric_quota:
      en: "duty-free quota for electric cars"
      zh: "电动车免关税配额"
      ru: "беспошлинная квота на электромобили"
      kind: relief
      last_day: 2026-12-31
      source: kzam
      when: 'electric'
    electric_vat_relief:
      en: "VAT relief"
      zh: "增值税减免"
      ru: "льгота по НДС"
      kind: relief
      last_day: 2026-12-31
      source: kzam
      when: 'electric'
  notes:
    clean_cars:
      en: "Sources differ on whether hybrids and electric cars pay the environmental tax."
      zh: "混合动力车和电动车是否缴纳环境税，各来源说法不一。"
      ru: "Источники расходятся в том, платят ли гибриды и электромобили экологический налог."
    older_electric:
      en: "By one press report of the bill, the VAT relief of 2026 covers only electric cars made in 2024 or later."
      zh: "据一篇关于该法案的报道，2026年的增值税减免仅适用于2024年及以后出厂的电动车。"
      ru: "По одному сообщению прессы о законопроекте, льгота по НДС 2026 года касается только электромобилей выпуска с 2024 года."
    two_regimes:
      en: "The revenue committee names the single rate for private persons; Armenian calculators use the goods declaration for them."
      zh: "税务委员会称个人适用统一税率；亚美尼亚的计算器则对个人按货物申报计算。"
      ru: "Комитет госдоходов называет для физических лиц единую ставку; армянские калькуляторы считают для них по декларации на товары."
  routes:
    - { id: passenger_declaration, when: private }
    - { id: goods_declaration }
  values:
    personal_use: passenger_declaration
    electric_duty: 'year < 2027 && quota_open ? 0 : 15'
    environmental_percent: 'electric || parallel_hybrid ? either(0, environmental.percent, "clean_cars") : environmental.percent'
  tables:
    environmental:
      by: [calendar_age]
      columns: [percent]
      rows:
        - [5, 0]
        - [10, 2]
        - [15, 10]
        - [any, 20]
  sources:
    km: { kind: secondary, title: "Calculator for seven countries", url: "https://github.com/Nikolanikol/KMotors" }
    kzam: { kind: secondary, title: "Digest of the Armenian revenue committee's answers", url: "https://github.com/aslantuk-bit/kz-auto-import" }
    platinum: { kind: secondary, title: "Calculator of an Armenian importer", url: "https://www.platinummotors.am/ru/calculator" }
    zartonk: { kind: secondary, title: "Report of the bill that extends Armenia's VAT relief to 2026", url: "https://zartonkmedia.com/2025/10/16/armenia-extends-vat-exemption-for-newly-imported-electric-vehicles-by-one-more-year-as-imports-surge" }
  lines:
    - { id: vat, when: 'electric && year < 2027 && calendar_age > 2', currency: invoice, base: 'value + duty', percent: 'either(0, 20, "older_electric")', sources: [kzam, zartonk], confidence: low }
    - { id: vat, when: 'electric && year < 2027', currency: invoice, base: value, percent: 0, sources: [kzam], confidence: medium }
    - { id: vat, when: '!single_rate', currency: invoice, base: 'value + duty', percent: 20, sources: [kzam, platinum], confidence: high }
    - { id: environmental_tax, when: private, currency: invoice, base: value, percent: environmental_percent, sources: [kzam, km], confidence: high, note: two_regimes }
    - { id: environmental_tax, currency: invoice, base: value, percent: environmental_percent, sources: [kzam, km], confidence: high }
  examples:
    - given: { day: 2026-12-01, private: false, manufactured: 2020-03-01, engine_cc: 1500, price: 4000000 }
      rates: { EUR: 400 }
      expect: { duty: 800000, vat: 960000, environmental_tax: 80000, total: 1840000 }
    - given: { day: 2026-12-31, private: false, powertrain: battery, quota_open: true, manufactured: 2024-03-01, price: 4000000 }
      expect: { total: 0 }
    - given: { day: 2027-01-01, private: false, powertrain: battery, quota_open: true, manufactured: 2024-03-01, price: 4000000 }
      expect: { duty: 600000, vat: 920000 }
    - given: { day: 2026-11-02, private: false, powertrain: battery, quota_open: true, manufactured: 2023-12-01, price: 4000000 }
      expect: { vat: 0 to 800000 }
