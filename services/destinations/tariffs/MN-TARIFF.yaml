# Import charges of Mongolia. The format is described in docs/reference/tariffs.md.
market: MN-TARIFF
kind: tariff
name: { en: "Import charges of Mongolia", zh: "蒙古进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-30
tariff:
  currency: MNT
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    luxury_excise: { en: "excise on expensive cars", zh: "高价车消费税", ru: "акциз на дорогие автомобили" }
  notes:
    battery_excise:
      en: "The excise table has a row for battery cars, but one calculator charges them nothing."
      zh: "消费税税额表列有纯电动车，但有一个计算器对其不计消费税。"
      ru: "В таблице акциза есть строка для электромобилей, но один калькулятор акциз с них не берёт."
    expensive_car:
      en: "One calculator adds an excise of 33 % on the value above 360 million tugrik. The other sources do not have it."
      zh: "有一个计算器对完税价格超过3.6亿图格里克的部分加征33%的消费税；其他来源没有此项。"
      ru: "Один калькулятор добавляет акциз 33 % со стоимости свыше 360 млн тугриков. В других источниках его нет."
    mild_hybrid:
      en: "It is not clear whether a mild hybrid pays half the excise, as other hybrids do."
      zh: "轻混车是否与其他混合动力车一样减半征收消费税，尚不明确。"
      ru: "Неясно, платят ли за мягкий гибрид половину акциза, как за другие гибриды."
  values:
    full_excise: >-
      calendar_age <= 3 ? engine_cars.to_3_years
      : calendar_age <= 6 ? engine_cars.to_6_years
      : calendar_age <= 9 ? engine_cars.to_9_years
      : engine_cars.older
    luxury_value: { currency: local, amount: 'max(0, cif - 360000000)' }
  tables:
    engine_cars:
      by: [engine_cc]
      columns: [to_3_years, to_6_years, to_9_years, older]
      rows:
        - [1500, 750000, 1600000, 3350000, 10000000]
        - [2500, 2300000, 3200000, 5000000, 11700000]
        - [3500, 3050000, 4000000, 6700000, 13350000]
        - [4500, 6850000, 8000000, 10850000, 17500000]
        - [any, 14210000, 27200000, 39150000, 65975000]
    battery_cars:
      by: [calendar_age]
      columns: [tugrik]
      rows:
        - [3, 375000]
        - [6, 800000]
        - [9, 1675000]
        - [any, 5000000]
  sources:
    autowini: { kind: secondary, title: "An exporter's undated copy of the tables of Mongolian customs", url: "http://www.autowini.com/ad/Mongolia/local-trade-information.do?i_sCountryCd=C1100" }
  lines:
    - { id: duty, currency: invoice, base: cif, percent: 5, sources: [autowini], confidence: medium }
    - { id: excise, when: battery, amount: 'either(0, battery_cars.tugrik, "battery_excise")', sources: [autowini], confidence: medium }
    - { id: excise, when: 'parallel_hybrid || series_hybrid || lpg', base: full_excise, percent: 50, sources: [autowini], confidence: medium }
    - { id: excise, when: mild_hybrid, base: full_excise, percent: 'either(50, 100, "mild_hybrid")', sources: [autowini], confidence: low }
    - { id: excise, amount: full_excise, sources: [autowini], confidence: medium }
    # The source stands for the lower reading. The calculator with the higher one has no known address.
    - { id: luxury_excise, when: 'luxury_value > 0', base: luxury_value, percent: 'either(0, 33, "expensive_car")', sources: [autowini], confidence: low }
    - { id: vat, base: 'cif + duty + excise + luxury_excise', percent: 10, sources: [autowini], confidence: medium }
  examples:
    - given: { day: 2026-12-01, manufactured: 2021-03-01, engine_cc: 1500, price: 35000000, freight: 5000000 }
      expect: { duty: 2000000, excise: 1600000, vat: 4360000, total: 7960000 }
    # The age is the difference of the calendar years.
    - given: { day: 2026-12-01, manufactured: 2023-01-01, engine_cc: 1500 }
      expect: { excise: 750000 }
    - given: { day: 2026-12-01, manufactured: 2022-12-31, engine_cc: 1501 }
      expect: { excise: 3200000 }
    - given: { day: 2026-12-01, manufactured: 2020-01-01, engine_cc: 2500 }
      expect: { excise: 3200000 }
    - given: { day: 2026-12-01, manufactured: 2019-12-31, engine_cc: 2501 }
      expect: { excise: 6700000 }
    - given: { day: 2026-12-01, manufactured: 2017-01-01, engine_cc: 3500 }
      expect: { excise: 6700000 }
    - given: { day: 2026-12-01, manufactured: 2016-12-31, engine_cc: 3501 }
      expect: { excise: 17500000 }
    - given: { day: 2026-12-01, manufactured: 2025-03-01, engine_cc: 4500 }
      expect: { excise: 6850000 }
    - given: { day: 2026-12-01, manufactured: 2016-03-01, engine_cc: 4501 }
      expect: { excise: 65975000 }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, powertrain: hybrid, engine_cc: 1798 }
      expect: { excise: 1150000 }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, powertrain: series_hybrid, engine_cc: 1496 }
      expect: { excise: 375000 }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, powertrain: mild_hybrid, engine_cc: 1998 }
      expect: { excise: 1150000 to 2300000 }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, powertrain: battery }
      expect: { excise: 0 to 375000 }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, engine_cc: 3000, price: 360000000 }
      expect: { luxury_excise: none }
    - given: { day: 2026-12-01, manufactured: 2024-03-01, engine_cc: 3000, price: 400000000 }
      expect: { luxury_excise: 0 to 13200000, vat: 42305000 to 43625000 }
    - given: { day: 2026-12-01, lpg: true, manufactured: 2021-03-01, engine_cc: 2000 }
      expect: { excise: 1600000 }
