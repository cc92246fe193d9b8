# Import charges of the United Arab Emirates. The format is described in docs/reference/tariffs.md.
market: AE-TARIFF
kind: tariff
name: { en: "Import charges of the United Arab Emirates", zh: "阿联酋进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  currency: AED
  from: 2026-01-01
  to: 2027-12-31
  review: 2027-06-25
  notes:
    own_database:
      en: "Customs compares the invoice with its own prices, and may take a higher value."
      zh: "海关会对照自有价格库，可能按更高的价格估价。"
      ru: "Таможня сверяет счёт со своей базой цен и может принять более высокую стоимость."
  sources:
    aeblog: { kind: secondary, title: "Guide to importing cars into Dubai", url: "https://dubai-car-imports.blogspot.com/2025/02/customs-duties-and-taxes-understanding.html" }
    aebroker: { kind: secondary, title: "Customs broker in Dubai", url: "https://freightlabuae.com/index.php/vehicle-customs-clearance-services" }
    zoho: { kind: secondary, title: "The base of import VAT in the Emirates", url: "https://www.zoho.com/ae/books/vat/faq/imports/vat-payable-calculation-imports-uae.html" }
  lines:
    - { id: duty, currency: invoice, base: cif, percent: 5, sources: [aeblog, aebroker], confidence: high, note: own_database }
    - { id: vat, currency: invoice, base: 'cif + duty', percent: 5, sources: [aeblog, zoho], confidence: high }
    - { id: registration, amount: unknown, outside_total: true, sources: [aebroker], confidence: low }
  examples:
    - given: { day: 2026-12-01, price: 36000, freight: 4000 }
      expect: { duty: 2000, vat: 2100, total: 4100 }
    - given: { day: 2026-12-01, currency: CNY, price: 80000 }
      expect: { duty: 4000 CNY, total: none }
    - given: { day: 2026-12-01 }
      expect: { total: at least 0 }
