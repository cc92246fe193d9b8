# Import charges of Saudi Arabia. The format is described in docs/reference/tariffs.md.
market: SA-TARIFF
kind: tariff
name: { en: "Import charges of Saudi Arabia", zh: "沙特阿拉伯进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  currency: SAR
  from: 2024-10-06
  to: 2027-12-31
  review: 2027-06-25
  notes:
    doubted_invoice:
      en: "If customs doubts the invoice, it takes the local new price less 10 % a year, at most 50 %."
      zh: "海关对发票有疑问时，按当地新车价每年折旧10%（最多50%）估价。"
      ru: "Если таможня сомневается в счёте, она берёт местную цену нового автомобиля минус 10 % за год, но не более 50 %."
  sources:
    almowaten: { kind: secondary, title: "Report on how Saudi customs values a car", url: "https://almowaten.net/2022/07/" }
    deloittesa: { kind: secondary, title: "Deloitte on the Saudi customs service fee", url: "https://www.deloitte.com/middle-east/en/services/tax/perspectives/ksa-customs-global-trade-advisory-news-revised-customs-services-fees.html" }
    pwcsa: { kind: secondary, title: "PwC on the Saudi customs service fee", url: "https://www.pwc.com/m1/en/services/tax/middle-east-tax-news-alerts/2024/saudi-arabia-new-customs-services-fee-structure.html" }
    zawya: { kind: secondary, title: "Report of a statement by the Saudi tax and customs authority", url: "https://www.zawya.com/en/legal/policy/saudis-zatca-clarifies-conditions-for-buying-and-bringing-cars-from-abroad-vn4syn4z" }
  lines:
    - { id: duty, currency: invoice, base: cif, percent: 5, sources: [zawya, almowaten], confidence: high, note: doubted_invoice }
    - { id: vat, currency: invoice, base: 'cif + duty', percent: 15, sources: [zawya, almowaten], confidence: high }
    - { id: customs_fee, base: cif, percent: 0.15, at_least: 15, at_most: 500, sources: [pwcsa, deloittesa], confidence: high }
  examples:
    - given: { day: 2026-12-01, price: 36000, freight: 4000 }
      expect: { duty: 2000, vat: 6300, customs_fee: 60, total: 8360 }
    - given: { day: 2026-12-01, price: 8000 }
      expect: { customs_fee: 15 }
    - given: { day: 2026-12-01, price: 400000 }
      expect: { customs_fee: 500 }
