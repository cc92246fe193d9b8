# Import charges of Poland. The format is described in docs/reference/tariffs.md.
market: PL-TARIFF
kind: tariff
name: { en: "Import charges of Poland", zh: "波兰进口税费" }
extends: [EU-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  currency: PLN
  from: 2025-01-01
  to: 2027-12-31
  review: 2027-06-25
  notes:
    hybrid_class:
      en: "It was not found which excise rate range extenders and mild hybrids take."
      zh: "未查到增程式和轻混车辆适用哪一档消费税。"
      ru: "Не найдено, какая ставка акциза применяется к последовательным и мягким гибридам."
  values:
    duty_paid_value: { currency: invoice, amount: 'cif + duty + countervailing_duty' }
  tables:
    excise_percent:
      by: [engine_cc]
      columns: [engine, hybrid, plug_in]
      rows:
        - [2000, 3.1, 1.55, 0]
        - [3500, 18.6, 9.3, 9.3]
        - [any, 18.6, 18.6, 18.6]
  sources:
    plinteria: { kind: secondary, title: "Report on importing a car from China to Poland", url: "https://motoryzacja.interia.pl/wiadomosci/news-zakup-taniego-auta-prosto-z-chin-czy-to-sie-oplaca,nId,7485102" }
    plmoto: { kind: secondary, title: "Polish excise rates", url: "https://moto.pl/MotoPL/7,88389,29915037,akcyza-za-samochod-z-niemiec-sa-dwie-stawki-jedna-to-az.html" }
    plw8: { kind: secondary, title: "The base of the Polish excise", url: "https://w8shipping-pl.com/ile-wynosi-akcyza-na-samochod-z-usa-w-2025-roku-aktualne-stawki-i-porady" }
  lines:
    - id: excise
      currency: invoice
      base: duty_paid_value
      percent: >-
        battery ? 0
        : plug_in_hybrid ? excise_percent.plug_in
        : hybrid ? excise_percent.hybrid
        : series_hybrid ? either(excise_percent.plug_in, excise_percent.hybrid, "hybrid_class")
        : mild_hybrid ? either(excise_percent.hybrid, excise_percent.engine, "hybrid_class")
        : excise_percent.engine
      sources: [plmoto, plw8, plinteria]
      confidence: high
    - { id: vat, currency: invoice, base: 'duty_paid_value + excise', percent: 23, sources: [plinteria], confidence: medium }
  thresholds:
    - { id: two_litres, of: engine_cc, at: 2000, within: 500 }
  examples:
    - given: { day: 2026-12-01, engine_cc: 2000, price: 100000 }
      expect: { duty: 10000, excise: 3410, vat: 26084, total: 39494 }
    - given: { day: 2026-12-01, engine_cc: 2001, price: 100000 }
      expect: { excise: 20460 }
    - given: { day: 2026-12-01, powertrain: plug_in_hybrid, engine_cc: 1500, price: 100000 }
      expect: { excise: 0 }
