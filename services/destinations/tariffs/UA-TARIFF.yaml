# Import charges of Ukraine. The format is described in docs/reference/tariffs.md.
market: UA-TARIFF
kind: tariff
name: { en: "Import charges of Ukraine", zh: "乌克兰进口税费" }
extends: [COMMON-TARIFF]
version: 2027.1.1
as_of: 2026-12-25
tariff:
  currency: UAH
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    pension_levy: { en: "pension levy, at first registration", zh: "养老基金税（首次注册时缴纳）", ru: "пенсионный сбор при первой регистрации" }
    # After its last day the pension levy has no figure, so no total uses it.
    subsistence_minimum:
      en: "subsistence minimum of 2026"
      zh: "2026年最低生活保障标准"
      ru: "прожиточный минимум 2026 года"
      kind: yearly
      last_day: 2026-12-31
      source: uapension
      when: 'false'
  notes:
    series_hybrid:
      en: "It was not found whether a range extender pays 100 euro of excise or pays by its engine."
      zh: "未查到增程式车辆的消费税是固定100欧元还是按发动机计算。"
      ru: "Не найдено, платит ли последовательный гибрид акциз 100 евро или по двигателю."
  values:
    age_factor: 'min(15, max(1, calendar_age - 1))'
    excise_per_litre: 'diesel ? (engine_cc <= 3500 ? 75 : 150) : (engine_cc <= 3000 ? 50 : 100)'
    excise_per_cc: 'excise_per_litre * age_factor / 1000'
  tables:
    # By the value in subsistence minimums. The minimum of 2027 was not found.
    pension:
      by: [year, 'cif / 3328']
      columns: [percent]
      rows:
        - [2026, 165, 3]
        - [2026, 290, 4]
        - [2026, any, 5]
        - [any, any, unknown]
  sources:
    pidkl: { kind: secondary, title: "Ukrainian calculator, checked against article 215.3.5-1 of the Tax Code", url: "https://github.com/voskalo/PidKlyuch" }
    uafakty: { kind: secondary, title: "News report on clearing a car in Ukraine in 2026", url: "https://fakty.com.ua/ua/ukraine/ekonomika/20260225-skilky-koshtuye-rozmytnennya-avto-v-ukrayini-u-2026-roczi-algorytm-rozrahunkiv/" }
    uapension: { kind: secondary, title: "News report on the Ukrainian pension levy", url: "https://news.finance.ua/ua/yakyy-pensiynyy-zbir-splachuvatymut-ukrainci-pry-pershiy-reyestracii-avto-u-2026-roci" }
    uavikna: { kind: secondary, title: "News report on the Ukrainian charges of 2026", url: "https://vikna.tv/dlia-tebe/ekonomiya/rozmytnennya-avto-u-2026-czina-za-novym-zakonom/" }
  lines:
    - { id: duty, currency: invoice, base: cif, percent: 'battery ? 0 : 10', sources: [pidkl, uafakty, uavikna], confidence: high }
    - { id: excise, when: battery, currency: EUR, base: battery_kwh, rate: 1, per: kwh, sources: [pidkl], confidence: medium }
    - { id: excise, when: series_hybrid, currency: EUR, amount: 'either(100, engine_cc * excise_per_cc, "series_hybrid")', sources: [pidkl], confidence: low }
    - { id: excise, currency: EUR, base: engine_cc, rate: excise_per_cc, per: cc, sources: [pidkl], confidence: medium }
    - { id: vat, currency: invoice, base: 'cif + duty + excise', percent: 20, sources: [pidkl, uavikna], confidence: high }
    - { id: pension_levy, base: cif, percent: 'battery ? unknown : pension.percent', outside_total: true, sources: [uapension], confidence: medium }
  thresholds:
    - { id: three_litres, of: engine_cc, at: 3000, within: 200 }
  examples:
    - given: { day: 2026-12-01, manufactured: 2021-03-01, engine_cc: 1500, currency: EUR, price: 9000, freight: 1000 }
      rates: { EUR: 50 }
      expect: { duty: 50000, excise: 15000, vat: 113000, total: 178000, pension_levy: 15000 }
    - given: { day: 2027-01-01, powertrain: hybrid, manufactured: 2021-03-01, engine_cc: 1500 }
      expect: { excise: 375 EUR }
    - given: { day: 2026-12-01, powertrain: battery, battery_kwh: 60, currency: EUR, price: 10000 }
      expect: { excise: 60 EUR, vat: 2012 EUR, total: none }
