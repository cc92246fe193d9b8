# Import charges of Kyrgyzstan. The format is described in docs/reference/tariffs.md.
market: KG-TARIFF
kind: tariff
name: { en: "Import charges of Kyrgyzstan", zh: "吉尔吉斯斯坦进口税费" }
extends: [EAEU-CV-TARIFF]
version: 2027.1.1
as_of: 2026-12-27
tariff:
  currency: KGS
  commercial_vehicles: [truck, bus, trailer]
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    electric_quota:
      en: "duty-free quota for electric cars"
      zh: "电动车免关税配额"
      ru: "беспошлинная квота на электромобили"
      kind: relief
      last_day: 2026-12-31
      source: kzkg
      when: 'electric && !truck && !bus && !trailer'
  notes:
    registration_price:
      en: "First registration costs 5 % of the state's average price of the model, 2.5 % for hybrids. The price list is not known here."
      zh: "首次注册费为国家核定车型均价的5%，混合动力车为2.5%；本系统没有该价格表。"
      ru: "Первичная регистрация стоит 5 % средней цены модели по государственной таблице, для гибридов 2,5 %. Этой таблицы здесь нет."
    commercial_registration:
      en: "VAT and the customs fee are taken at their general rates. The fee for the first registration of a commercial vehicle was not found, and may be large."
      zh: "增值税和海关手续费按一般税率计。商用车的首次注册费未查到，金额可能较大。"
      ru: "НДС и таможенный сбор взяты по общим ставкам. Сбор за первичную регистрацию коммерческого транспорта не найден и может быть крупным."
  values:
    # The duty-free quota of 2026 was used up on 29 September.
    electric_duty: 'day < date("2026-09-29") && quota_open ? 0 : 15'
  sources:
    kgcalc: { kind: official_page, title: "Calculator of the Kyrgyz customs service", url: "https://www.customs.gov.kg/site/ru/master/customskg/kalkuljator-ats" }
    kzkg: { kind: secondary, title: "Digest of Kyrgyz tax law", url: "https://github.com/aslantuk-bit/kz-auto-import" }
  lines:
    - { id: vat, when: 'battery && age <= 5', currency: invoice, base: value, percent: 0, sources: [kzkg], confidence: medium }
    - { id: vat, when: '!single_rate', currency: invoice, base: 'value + duty', percent: 12, sources: [kgcalc, kzkg], confidence: high }
    - { id: vat, for: [truck, bus, trailer], currency: invoice, base: 'value + duty', percent: 12, sources: [kzkg], confidence: medium }
    - { id: customs_fee, for: [truck, bus, trailer], when: '!personal_use', base: value, percent: 0.4, at_least: 500, at_most: 250000, sources: [kzkg], confidence: medium }
    - { id: customs_fee, when: '!private', base: value, percent: 0.4, at_least: 500, at_most: 250000, sources: [kgcalc, kzkg], confidence: high }
    - { id: registration, when: '!battery', amount: unknown, outside_total: true, sources: [kzkg], confidence: medium, note: registration_price }
    - { id: registration, for: [truck, bus, trailer], amount: unknown, outside_total: true, sources: [kzkg], confidence: low, note: commercial_registration }
  examples:
    - given: { day: 2026-12-01, private: true, manufactured: 2020-03-01, engine_cc: 1400, price: 600000 }
      rates: { EUR: 100 }
      expect: { duty: 448000, customs_fee: none, total: 448000 }
    - given: { day: 2026-12-01, private: false, manufactured: 2022-03-01, engine_cc: 1400, price: 900000, freight: 100000 }
      rates: { EUR: 100 }
      expect: { duty: 200000, vat: 144000, customs_fee: 4000, total: 348000 }
    - given: { day: 2026-12-01, private: true, powertrain: battery, manufactured: 2024-03-01, price: 1000000 }
      expect: { duty: 150000, vat: 0 }
    - given: { day: 2026-09-01, private: true, powertrain: battery, manufactured: 2024-03-01, price: 1000000 }
      expect: { duty: 0 to 150000 }
    - given: { day: 2026-12-01, category: N3, body: truck, diesel: true, gross_mass_kg: 25000, engine_cc: 9726, manufactured: 2019-03-01, price: 1400000 }
      rates: { EUR: 100 }
      expect: { duty: 972600, vat: 284712, customs_fee: 5600, total: 1262912 }
