# Import charges of Germany. The format is described in docs/reference/tariffs.md.
market: DE-TARIFF
kind: tariff
name: { en: "Import charges of Germany", zh: "德国进口税费" }
extends: [EU-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  currency: EUR
  from: 2025-01-01
  to: 2027-12-31
  review: 2027-06-25
  sources:
    celna: { kind: secondary, title: "Copy of the Union's tariff database", url: "https://celna24.de/customs-tariff/8703801010" }
    dezoll: { kind: secondary, title: "German duty and VAT on cars", url: "https://www.globalautomoto.com/de/category/336/oplaty-celno-podatkowe/index.html" }
  lines:
    - { id: vat, currency: invoice, base: 'cif + duty + countervailing_duty', percent: 19, sources: [dezoll, celna], confidence: high }
  examples:
    - given: { day: 2026-12-01, price: 9000, freight: 1000 }
      expect: { duty: 1000, vat: 2090, total: 3090 }
    - given: { day: 2026-12-01, powertrain: battery, manufactured: 2026-06-01, price: 10000 }
      expect: { total: 3090, countervailing_risk: 780 to 3530 }
    - given: { day: 2026-12-01, powertrain: battery, used: false, price: 10000 }
      expect: { countervailing_duty: 780 to 3530, countervailing_risk: none }
