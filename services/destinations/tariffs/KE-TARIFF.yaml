# Import charges of Kenya. The format is described in docs/reference/tariffs.md.
market: KE-TARIFF
kind: tariff
name: { en: "Import charges of Kenya", zh: "肯尼亚进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  currency: KES
  from: 2025-07-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    railway_levy: { en: "railway development levy", zh: "铁路发展税", ru: "железнодорожный сбор" }
    declaration_fee: { en: "import declaration fee", zh: "进口申报费", ru: "сбор за импортную декларацию" }
  notes:
    own_value:
      en: "The revenue authority starts from its list price of the model (CRSP). The invoice gives only a rough floor."
      zh: "税务局按其车型指导价（CRSP）估价；发票只能给出大致下限。"
      ru: "Налоговая служба исходит из своей прейскурантной цены модели (CRSP). Счёт даёт лишь примерную нижнюю границу."
    battery_duty:
      en: "The authority's workbook names 35 % duty for battery cars, but computes 25 %."
      zh: "税务局的计算表对纯电动车标注35%关税，实际按25%计算。"
      ru: "В таблице ведомства для электромобилей указана пошлина 35 %, но считается 25 %."
    stayed:
      en: "The High Court stayed the price list of 2025 in June of that year; the outcome was not found."
      zh: "高等法院于2025年6月暂停执行当年的价格表；未查到结果。"
      ru: "Высокий суд приостановил прейскурант 2025 года в июне того же года; исход не найден."
  values:
    excise_percent: 'battery ? 10 : engine_cc <= 1500 ? 20 : engine_cc > (diesel ? 2500 : 3000) ? 35 : 25'
    # The list price includes the dealer's margin, duty, excise and VAT, which the workbook takes out again.
    value_from_list_price:
      currency: local
      amount: 'list_price * (100 - depreciation.percent) / (1.25 * 1.35 * (100 + excise_percent) * 1.16)'
    value:
      currency: local
      amount: 'stated(customs_value) ? customs_value : stated(list_price) ? value_from_list_price : given(list_price, at_least(cif, "own_value"))'
  tables:
    depreciation:
      by: [age]
      columns: [percent]
      rows:
        - [1, 0]
        - [2, 20]
        - [3, 30]
        - [4, 40]
        - [5, 50]
        - [6, 55]
        - [7, 60]
        - [8, 65]
  sources:
    kra: { kind: official_page, title: "Copy of the Kenya Revenue Authority's valuation workbook of 2025", url: "https://github.com/jamienjoroge/kenya-car-import-calculator" }
  lines:
    - { id: duty, base: value, percent: 'battery ? either(25, 35, "battery_duty") : 35', sources: [kra], confidence: high, note: stayed }
    - { id: excise, base: 'value + duty', percent: excise_percent, sources: [kra], confidence: high }
    - { id: vat, base: 'value + duty + excise', percent: 16, sources: [kra], confidence: high }
    - { id: railway_levy, base: value, percent: 2, sources: [kra], confidence: high }
    - { id: declaration_fee, base: value, percent: 2.5, sources: [kra], confidence: high }
  examples:
    - given: { day: 2026-12-01, manufactured: 2022-03-01, engine_cc: 1500, list_price: 4698000 }
      expect: { duty: 350000, excise: 270000, vat: 259200, railway_levy: 20000, declaration_fee: 25000, total: 924200 }
    - given: { day: 2026-12-01, powertrain: battery, customs_value: 1000000 }
      expect: { duty: 250000 to 350000 }
    - given: { day: 2025-06-30, manufactured: 2022-03-01, engine_cc: 1500, list_price: 4698000 }
      expect: { total: none }
