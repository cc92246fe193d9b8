# Import charges of Belarus. The format is described in docs/reference/tariffs.md.
market: BY-TARIFF
kind: tariff
name: { en: "Import charges of Belarus", zh: "白俄罗斯进口税费" }
extends: [EAEU-CV-TARIFF]
version: 2027.1.1
as_of: 2026-12-30
tariff:
  currency: BYN
  commercial_vehicles: [truck, bus, trailer]
  from: 2026-04-29
  to: 2027-12-31
  review: 2027-01-15
  names:
    company_customs_fee: { en: "customs fee of a company", zh: "企业海关手续费", ru: "таможенный сбор для юридических лиц" }
    electric_quota:
      en: "duty-free quota for electric cars"
      zh: "电动车免关税配额"
      ru: "беспошлинная квота на электромобили"
      kind: relief
      last_day: 2026-12-31
      source: bynews
      when: 'battery && !truck && !bus && !trailer'
    electric_vat_relief:
      en: "VAT relief"
      zh: "增值税减免"
      ru: "льгота по НДС"
      kind: relief
      last_day: 2028-12-31
      source: bynews
      when: 'battery && age <= 5 && !truck && !bus && !trailer'
    # No source names a last day. The value is taken to hold for a year.
    recycling_rates:
      en: "recycling fee of April 2026"
      zh: "2026年4月的报废回收费标准"
      ru: "утильсбор по ставкам апреля 2026 года"
      kind: yearly
      last_day: 2027-04-28
      source: fees2026
      when: '!truck && !bus && !trailer'
  notes:
    company_customs_fee:
      en: "The customs fee of companies was not found. A private person pays 120 BYN."
      zh: "未查到企业的海关手续费；个人为120白俄罗斯卢布。"
      ru: "Таможенный сбор для юридических лиц не найден. Физическое лицо платит 120 белорусских рублей."
    commercial_recycling:
      en: "Today's recycling fee of commercial vehicles was not found, so there is no total. Heavy trucks, tractor units and trailers of up to 3 years are exempt if they meet Euro 5 and serve international haulage."
      zh: "未查到商用车的现行报废回收费，因此没有合计。车龄不超过3年、达到欧5且用于国际运输的重型货车、牵引车和挂车免缴。"
      ru: "Действующий утильсбор за коммерческий транспорт не найден, поэтому итога нет. Тяжёлые грузовики, тягачи и прицепы не старше 3 лет освобождены от него при классе Евро-5 и работе в международных перевозках."
    carriers:
      en: "The exemption from the recycling fee needs Euro 5, and an international journey within a year. Otherwise the whole fee is due."
      zh: "免缴报废回收费须达到欧5，且一年内开始国际运输；否则须全额补缴。"
      ru: "Для освобождения от утильсбора нужны класс Евро-5 и международный рейс в течение года. Иначе сбор уплачивается полностью."
  values:
    heavy_haulage: 'trailer ? gross_mass_kg > 15000 : gross_mass_kg > (tractor_unit ? 12000 : 20000) && gross_mass_kg <= 50000 && diesel && !special_purpose'
    # The duty-free quota of 2026 ran out on these days.
    electric_duty: 'battery && (day < date("2026-07-24") || private && day < date("2026-09-05")) ? 0 : 15'
  tables:
    # Every hybrid pays by its displacement, also a range extender.
    company_recycling:
      by: [engine_cc]
      columns: [to_3_years, older]
      rows:
        - [1000, 6811.16, 17386.97]
        - [2000, 25226.22, 44374.56]
        - [3000, 70885.91, 107322.94]
        - [3500, 81393.68, 124611.62]
        - [any, 103649, 136253.33]
  sources:
    by: { kind: secondary, title: "Calculator for imports from China to Belarus", url: "https://github.com/leonby27/cars" }
    bynews: { kind: secondary, title: "State broadcaster, quoting Belarus customs", url: "https://news.by/news/obshchestvo/v-belarus-v-2026-godu-mozhno-besposhlinno-vvezti-20-tys-elektrokarov-no-est-odno-uslovie" }
    carsby: { kind: secondary, title: "The Belarusian recycling fee of 2025", url: "https://www.carsby.by/ytil-sbor" }
    decree191: { kind: secondary, title: "Trade press on Decree 191 of Belarus, reported in force on 9 June 2026", url: "https://cargoclub.io/tr/news/imported-trucks-and-trailers-have-been-exempted-from-recycling-in-belarus.html" }
    fees2026: { kind: secondary, title: "Calculator that transcribes the Belarusian recycling fee in force from 29 April 2026", url: "https://github.com/ArtuhovichVladislav/customs-calculator/blob/7691f2bc18e9ad1ea5268dc8bba55dac7f3442eb/src/index.ts" }
  lines:
    - { id: vat, when: '!single_rate', currency: invoice, base: 'value + duty', percent: 'battery && age <= 5 && day <= date("2028-12-31") ? 0 : 20', sources: [by, bynews], confidence: high }
    - { id: customs_fee, when: private, amount: 120, sources: [by], confidence: medium }
    - { id: company_customs_fee, when: '!private', amount: unknown, outside_total: true, sources: [by], confidence: low, note: company_customs_fee }
    - { id: recycling, when: private, amount: 'age <= 3 ? 624.92 : 1282.02', sources: [by, fees2026], confidence: medium }
    - { id: recycling, when: battery, amount: 'age <= 3 ? 1229.28 : 2950.38', sources: [fees2026], confidence: medium }
    - { id: recycling, amount: 'age <= 3 ? company_recycling.to_3_years : company_recycling.older', sources: [fees2026], confidence: medium }
    - { id: vat, for: [truck, bus, trailer], currency: invoice, base: 'value + duty', percent: 20, sources: [by], confidence: medium }
    - id: recycling
      for: [truck, trailer]
      when: 'licensed_carrier && heavy_haulage && age < 3 && day >= date("2026-06-09")'
      amount: 0
      sources: [decree191]
      confidence: medium
      note: carriers
    - { id: recycling, for: [truck, bus, trailer], amount: unknown, sources: [carsby, decree191], confidence: low, note: commercial_recycling }
  examples:
    # Freight is not part of a private person's value.
    - given: { day: 2026-12-01, private: true, manufactured: 2025-03-01, engine_cc: 1500, price: 45000, freight: 9000 }
      rates: { EUR: 3 }
      expect: { duty: 21600, recycling: 625, total: 22345 }
    - given: { day: 2026-12-01, private: true, powertrain: series_hybrid, manufactured: 2022-03-01, engine_cc: 1500, price: 40000 }
      expect: { duty: 6000, vat: 9200, recycling: 1282 }
    - given: { day: 2026-12-01, private: false, manufactured: 2025-03-01, engine_cc: 1500, price: 40000 }
      expect: { duty: 6000, vat: 9200, recycling: 25226, total: 40426 }
    # `fees2026` gives the same duty and VAT, and a fee of 25,226.22.
    - given: { day: 2026-08-01, private: false, powertrain: series_hybrid, manufactured: 2025-01-15, engine_cc: 1500, currency: EUR, price: 30000 }
      expect: { duty: 4500 EUR, vat: 6900 EUR, recycling: 25226 }
    # `fees2026` gives 44,374.56.
    - given: { day: 2026-08-01, private: false, manufactured: 2020-01-15, engine_cc: 1600 }
      expect: { recycling: 44375 }
    # Each row of the fee of companies, on the third anniversary and a day later.
    - given: { day: 2026-12-01, private: false, manufactured: 2023-12-01, powertrain: battery }
      expect: { recycling: 1229 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-11-30, powertrain: battery }
      expect: { recycling: 2950 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-12-01, engine_cc: 1000 }
      expect: { recycling: 6811 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-11-30, engine_cc: 1000 }
      expect: { recycling: 17387 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-12-01, engine_cc: 1001 }
      expect: { recycling: 25226 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-11-30, engine_cc: 2000 }
      expect: { recycling: 44375 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-12-01, engine_cc: 2001 }
      expect: { recycling: 70886 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-11-30, engine_cc: 3000 }
      expect: { recycling: 107323 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-12-01, engine_cc: 3001 }
      expect: { recycling: 81394 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-11-30, engine_cc: 3500 }
      expect: { recycling: 124612 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-12-01, engine_cc: 3501 }
      expect: { recycling: 103649 }
    - given: { day: 2026-12-01, private: false, manufactured: 2023-11-30, engine_cc: 3501 }
      expect: { recycling: 136253 }
    # The fees are in force from 29 April 2026.
    - given: { day: 2026-04-28, private: true, manufactured: 2025-03-01 }
      expect: { recycling: none }
    - given: { day: 2026-04-29, private: true, manufactured: 2025-03-01 }
      expect: { recycling: 625 }
    # The law ends the VAT relief of battery cars with 2028.
    - given: { day: 2029-01-01, private: true, powertrain: battery, manufactured: 2026-03-01, price: 40000 }
      expect: { vat: 9200 }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, diesel: true, gross_mass_kg: 25000, manufactured: 2025-03-01, price: 100000 }
      expect: { duty: 5000, vat: 21000, total: none }
    - given: { day: 2026-12-01, category: N3, body: tractor_unit, licensed_carrier: true, diesel: true, gross_mass_kg: 25000, manufactured: 2025-03-01, price: 100000 }
      expect: { recycling: 0, total: 26000 }
