# Import charges of Azerbaijan. The format is described in docs/reference/tariffs.md.
market: AZ-TARIFF
kind: tariff
name: { en: "Import charges of Azerbaijan", zh: "阿塞拜疆进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.2
as_of: 2026-12-27
tariff:
  currency: AZN
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  notes:
    age_count:
      en: "It is not clear whether this step counts full years or calendar years."
      zh: "该档车龄按整年还是按日历年计算，尚不明确。"
      ru: "Неясно, считаются ли для этой ступени полные или календарные годы."
  values:
    # The excise is progressive: each rate applies to the cc inside its band.
    excise_to_3000: '0.3 * min(engine_cc, 2000) + 5 * max(0, min(engine_cc, 3000) - 2000)'
    cc_to_4000: 'max(0, min(engine_cc, 4000) - 3000)'
    cc_to_5000: 'max(0, min(engine_cc, 5000) - 4000)'
    cc_above_5000: 'max(0, engine_cc - 5000)'
    excise_above_3000: 'age <= 3 ? 13 * cc_to_4000 + 35 * cc_to_5000 + 70 * cc_above_5000 : 15 * cc_to_4000 + 40 * cc_to_5000 + 80 * cc_above_5000'
    certificate_fee: { currency: local, amount: 30 }
  tables:
    duty_per_cc:
      by: [engine_cc]
      columns: [first_year, later]
      rows:
        - [1500, 0.4, 0.7]
        - [any, 0.7, 1.2]
    recycling_fees:
      by: ['either(floor(age), calendar_age, "age_count")']
      columns: [manat]
      rows:
        - [3, 0]
        - [6, 400]
        - [any, 700]
    customs_fees:
      by: [cif]
      columns: [manat]
      rows:
        - [1000, 15]
        - [10000, 60]
        - [50000, 120]
        - [100000, 200]
        - [500000, 300]
        - [1000000, 600]
        - [any, 1000]
  sources:
    az2019: { kind: secondary, title: "Azerbaijan's excise scale", url: "https://metbuat.az/news/1102648/idxal-olunan-avtomobillerin.html" }
    azday: { kind: secondary, title: "Report of the signed amendment of Azerbaijan's Tax Code", url: "https://news.day.az/society/1806058.html" }
    azduty: { kind: secondary, title: "Azerbaijan's duty per cc", url: "https://carcitv.az/site/news/details/1301" }
    azelectric: { kind: secondary, title: "Report of the signed law that ends the VAT relief of electric cars on 31 December 2025", url: "https://news.day.az/economy/1806653.html" }
    azfees: { kind: secondary, title: "List of all charges on a car in Azerbaijan", url: "https://metbuat.az/news/1530112/xaricden-avtomobil-getirmek-isteyenlerin-nezerine.html" }
    azvat: { kind: secondary, title: "The head of Azerbaijan's customs on the end of VAT reliefs", url: "https://news.day.az/autonews/1793505.html" }
  lines:
    - { id: duty, when: battery, currency: invoice, base: cif, percent: 'age <= 3 ? 0 : 15', sources: [azfees], confidence: medium }
    - { id: duty, currency: USD, base: engine_cc, rate: 'age < 1 ? duty_per_cc.first_year : duty_per_cc.later', per: cc, sources: [azduty, azfees], confidence: high }
    - id: excise
      when: '!battery'
      base: 'excise_to_3000 + excise_above_3000'
      rate: 'either(age > 7, calendar_age > 7, "age_count") ? (diesel ? 2 : 1.5) : 1'
      sources: [azday, az2019]
      confidence: high
    - { id: vat, base: 'cif + duty + excise + certificate_fee', percent: 18, sources: [azfees, azvat, azelectric], confidence: high }
    - { id: recycling, amount: recycling_fees.manat, sources: [azfees], confidence: medium }
    - { id: customs_fee, amount: customs_fees.manat, sources: [azfees], confidence: medium }
    # The certificate, the appraisal, the electronic service with its VAT, and the conformity check.
    - { id: fixed_fees, amount: 'certificate_fee + 30 + 30 + 5.4 + 30', sources: [azfees], confidence: medium }
  thresholds:
    - { id: seven_years, of: age, at: 7, within: 0.5 }
    - { id: two_litres, of: engine_cc, at: 2000, within: 200 }
  examples:
    - given: { day: 2026-12-01, manufactured: 2022-03-01, engine_cc: 2500, price: 20000 }
      rates: { USD: 1.7 }
      expect: { duty: 5100, excise: 3100, vat: 5081, recycling: 400, customs_fee: 120, fixed_fees: 125, total: 13926 }
    - given: { day: 2026-12-01, diesel: true, manufactured: 2018-03-01, engine_cc: 2000 }
      expect: { excise: 1200, recycling: 700 }
    - given: { day: 2026-12-01, powertrain: battery, manufactured: 2025-03-01, price: 19970 }
      expect: { duty: 0, excise: none, vat: 3600 }
