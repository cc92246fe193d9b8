# Import charges of Tajikistan. The format is described in docs/reference/tariffs.md.
market: TJ-TARIFF
kind: tariff
name: { en: "Import charges of Tajikistan", zh: "塔吉克斯坦进口税费" }
extends: [COMMON-TARIFF]
version: 2027.1.1
as_of: 2026-12-30
tariff:
  currency: TJS
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    base_unit:
      en: "base unit of 2026"
      zh: "2026年的计算单位"
      ru: "расчётный показатель 2026 года"
      kind: yearly
      last_day: 2026-12-31
      source: rastamojka
  notes:
    minimum_value:
      en: "The figure follows the invoice. Customs has a minimum value for each model and year, and charges on that if it is higher."
      zh: "金额按发票估算。海关按车型和年份设有最低完税价格；若高于发票，则按最低完税价格计征。"
      ru: "Сумма рассчитана по счёту. У таможни есть минимальная стоимость для каждой модели и года; если она выше, платежи считают от неё."
    battery_age:
      en: "A calculator frees battery cars from duty, excise and VAT only in their first year. Press reports of the relief name no age limit."
      zh: "一个计算器仅对车龄不满1年的纯电动车免征关税、消费税和增值税；有关该优惠的新闻报道未提及车龄限制。"
      ru: "Один калькулятор освобождает от пошлины, акциза и НДС только электромобили моложе года. В сообщениях прессы о льготе предела возраста нет."
    base_unit_2027:
      en: "The base unit of 2027 was not found, so the recycling fee uses that of 2026."
      zh: "未查到2027年的计算基数，报废回收费按2026年的基数估算。"
      ru: "Расчётный показатель на 2027 год не найден, поэтому утильсбор рассчитан по показателю 2026 года."
  values:
    # The base unit in somoni.
    base_unit: 78
    # The share of the rates of duty, excise and VAT that is due. Hybrids have no relief.
    payable_share: >-
      battery ? (age < 1 ? 0 : either(0, 1, "battery_age"))
      : !private && age < 1 ? 0.5 : 1
    vat_percent: 'day < date("2027-01-01") ? 14 : 13'
    minimum_excise: { currency: EUR, amount: 'engine_cc * 0.15' }
  tables:
    customs_fees:
      by: [cif]
      currency: USD
      columns: [dollars]
      rows:
        - [5000, 10]
        - [10000, 20]
        - [50000, 70]
        - [100000, 150]
        - [any, 450]
  sources:
    asiaplus: { kind: secondary, title: "The head of Tajikistan's Tax Committee on VAT in 2026 and 2027", url: "https://asiaplus.news/en/2026/04/13/tax-burden-in-tajikistan-what-lies-behind-the-numbers" }
    rastamojka: { kind: secondary, title: "The calculator rastamojka.tj", url: "https://github.com/kosimoff/rastamojka/blob/006422fedc26c3f883a5f97da5205995c938c50c/assets/index.013cfcae.js" }
    trend: { kind: secondary, title: "Report of Tajikistan's relief for electric cars, 2024", url: "https://en.trend.az/casia/tajikistan/3876154.html" }
  lines:
    # The calculator asks for one value. It is taken to include the freight.
    - { id: duty, when: battery, currency: invoice, base: cif, percent: '10 * payable_share', sources: [rastamojka, trend], confidence: medium, note: minimum_value }
    - { id: duty, currency: invoice, base: cif, percent: '10 * payable_share', sources: [rastamojka], confidence: medium, note: minimum_value }
    - { id: excise, when: battery, base: 'cif + duty', percent: '14 * payable_share', sources: [rastamojka, trend], confidence: medium }
    - { id: excise, base: 'cif + duty', percent: '14 * payable_share', at_least: minimum_excise, sources: [rastamojka], confidence: medium }
    - { id: vat, base: 'cif + duty + excise', percent: 'vat_percent * payable_share', sources: [rastamojka, asiaplus], confidence: medium }
    - { id: customs_fee, currency: USD, amount: customs_fees.dollars, sources: [rastamojka], confidence: medium }
    - { id: recycling, when: 'year <= 2026', base: base_unit, rate: 144, sources: [rastamojka], confidence: medium }
    - { id: recycling, base: base_unit, rate: 144, sources: [rastamojka], confidence: low, note: base_unit_2027 }
  examples:
    - given: { day: 2026-12-31, manufactured: 2021-03-01, engine_cc: 1500, price: 90000, freight: 10000 }
      rates: { USD: 10, EUR: 12 }
      expect: { duty: 10000, excise: 15400, vat: 17556, customs_fee: 200, recycling: 11232, total: 54388 }
    - given: { day: 2027-01-01, manufactured: 2021-03-01, engine_cc: 1500, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { vat: 16302 }
    # The minimum value replaces a lower invoice.
    - given: { day: 2026-12-01, manufactured: 2021-03-01, engine_cc: 1500, currency: USD, price: 6000, customs_value: 8322 }
      rates: { USD: 10, EUR: 12 }
      expect: { duty: 8322 }
    # The excise is at least 0.15 EUR per cc.
    - given: { day: 2026-12-01, manufactured: 2021-03-01, engine_cc: 1500, price: 10000 }
      rates: { USD: 10, EUR: 12 }
      expect: { excise: 2700 }
    - given: { day: 2026-12-01, powertrain: plug_in_hybrid, manufactured: 2021-03-01, engine_cc: 1500, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { total: 54388 }
    # A company pays half of each rate in the car's first year.
    - given: { day: 2026-12-01, private: false, manufactured: 2025-12-02, engine_cc: 1500, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { duty: 5000, excise: 7350, vat: 7865 }
    - given: { day: 2026-12-01, private: false, manufactured: 2025-12-01, engine_cc: 1500, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { duty: 10000 }
    - given: { day: 2026-12-01, private: true, manufactured: 2025-12-02, engine_cc: 1500, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { duty: 10000 }
    - given: { day: 2026-12-01, powertrain: battery, manufactured: 2025-12-02, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { recycling: 11232, total: 11432 }
    - given: { day: 2026-12-01, powertrain: battery, manufactured: 2025-12-01, price: 100000 }
      rates: { USD: 10, EUR: 12 }
      expect: { total: 11432 to 54388 }
    - given: { day: 2026-12-01, currency: USD, price: 5000 }
      expect: { customs_fee: 10 USD }
    - given: { day: 2026-12-01, currency: USD, price: 5001 }
      expect: { customs_fee: 20 USD }
    - given: { day: 2026-12-01, currency: USD, price: 10001 }
      expect: { customs_fee: 70 USD }
    - given: { day: 2026-12-01, currency: USD, price: 50000 }
      expect: { customs_fee: 70 USD }
    - given: { day: 2026-12-01, currency: USD, price: 50001 }
      expect: { customs_fee: 150 USD }
    - given: { day: 2026-12-01, currency: USD, price: 100000 }
      expect: { customs_fee: 150 USD }
    - given: { day: 2026-12-01, currency: USD, price: 100001 }
      expect: { customs_fee: 450 USD }
