# Import charges of Albania. The format is described in docs/reference/tariffs.md.
market: AL-TARIFF
kind: tariff
name: { en: "Import charges of Albania", zh: "阿尔巴尼亚进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-30
tariff:
  currency: ALL
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    luxury_tax: { en: "registration tax on luxury cars", zh: "豪华车注册税", ru: "налог при регистрации автомобиля класса люкс" }
  notes:
    minimum_value:
      en: "The figure follows the invoice. Customs may apply a minimum value by engine size; this is not confirmed."
      zh: "金额按发票估算。海关可能按排量适用最低完税价格，此点未经证实。"
      ru: "Сумма рассчитана по счёту. Таможня может применить минимальную стоимость по объёму двигателя; это не подтверждено."
    yearly_tax:
      en: "A luxury car also pays 21,000 lek each year, which is not in the total."
      zh: "豪华车每年另缴21000列克，未计入合计。"
      ru: "За автомобиль класса люкс платят ещё 21 000 леков в год; в итог они не входят."
  sources:
    vinauto: { kind: secondary, title: "Answers of the calculator vinauto.al, recorded on 9 August 2026", url: "https://github.com/Nikolanikol/KMotors/blob/f408caedb8d8be0ded0f86d0a29671369612f87a/tests/customs/golden/albania.golden.json" }
  lines:
    # The source charges neither duty nor excise, and has no relief for battery cars.
    - { id: vat, currency: invoice, base: cif, percent: 20, sources: [vinauto], confidence: medium, note: minimum_value }
    - { id: registration, amount: 8500, sources: [vinauto], confidence: medium }
    - { id: luxury_tax, when: '!battery && engine_cc >= 3000 || cif >= 5000000', amount: 70000, sources: [vinauto], confidence: medium, note: yearly_tax }
  thresholds:
    - { id: three_litres, of: engine_cc, at: 2999, within: 200 }
  examples:
    - given: { day: 2026-12-01, engine_cc: 1998, price: 4999999 }
      expect: { luxury_tax: none }
    - given: { day: 2026-12-01, engine_cc: 1998, price: 4900000, freight: 100000 }
      expect: { luxury_tax: 70000 }
    # The remaining examples are answers of `vinauto`.
    - given: { day: 2026-08-09, engine_cc: 1200, currency: EUR, price: 8000, freight: 800 }
      rates: { EUR: 93.11 }
      expect: { vat: 163874, registration: 8500, luxury_tax: none, total: 172374 }
    - given: { day: 2026-08-09, engine_cc: 2999, currency: EUR, price: 12000, freight: 800 }
      rates: { EUR: 93.11 }
      expect: { total: 246862 }
    - given: { day: 2026-08-09, engine_cc: 3000, currency: EUR, price: 12000, freight: 800 }
      rates: { EUR: 93.11 }
      expect: { vat: 238362, luxury_tax: 70000, total: 316862 }
    - given: { day: 2026-08-09, engine_cc: 1998, currency: EUR, price: 54000 }
      rates: { EUR: 93.11 }
      expect: { total: 1084088 }
    - given: { day: 2026-08-09, engine_cc: 3000, currency: EUR, price: 54000 }
      rates: { EUR: 93.11 }
      expect: { total: 1084088 }
    - given: { day: 2026-08-09, powertrain: battery, currency: EUR, price: 12000, freight: 800 }
      rates: { EUR: 93.11 }
      expect: { total: 246862 }
