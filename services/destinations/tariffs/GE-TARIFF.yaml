# Import charges of Georgia. The format is described in docs/reference/tariffs.md.
market: GE-TARIFF
kind: tariff
name: { en: "Import charges of Georgia", zh: "格鲁吉亚进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.2
as_of: 2026-12-27
tariff:
  currency: GEL
  from: 2026-04-02
  to: 2027-12-31
  review: 2027-01-15
  names:
    import_tax: { en: "import tax", zh: "进口税", ru: "налог на импорт" }
  notes:
    refund:
      en: "Excise and import tax are refunded in full if the car is exported within 180 days of its release (Tax Code, articles 189(8) and 198(3))."
      zh: "车辆放行后180天内再出口的，消费税和进口税全额退还（税法典第189条第8款、第198条第3款）。"
      ru: "Акциз и налог на импорт возвращают полностью, если автомобиль вывезен в течение 180 дней после выпуска (Налоговый кодекс, статьи 189(8) и 198(3))."
    electric_steering:
      en: "Only electric cars with original left-hand drive are free of excise. This follows the Tax Code as it stood before April 2026; a public calculator charges nothing."
      zh: "仅原厂左舵的电动车免消费税。此依据2026年4月修订前的税法典；有公开计算器不计此税。"
      ru: "От акциза свободны только электромобили с заводским левым рулём. Так в Налоговом кодексе до апреля 2026 года; один открытый калькулятор акциз не начисляет."
    hybrid_class:
      en: "It was not found whether range extenders and mild hybrids get the relief of hybrids."
      zh: "未查到增程式和轻混车辆是否享受混合动力车的优惠。"
      ru: "Не найдено, получают ли последовательные и мягкие гибриды льготу для гибридов."
  values:
    # Georgian calculators round the displacement up.
    rounded_cc: 'ceil(engine_cc / 100) * 100'
    hybrid_factor: 'parallel_hybrid ? 0.4 : series_hybrid || mild_hybrid ? either(0.4, 1, "hybrid_class") : 1'
    excise_rate: 'calendar_age <= 6 ? 1.5 : 4.5'
    # Right-hand drive and converted steering pay three times, and lose the relief of hybrids.
    built_right_hand: 'right_hand_drive || converted_steering'
    excise_factor: 'built_right_hand ? 3 : calendar_age <= 6 ? hybrid_factor : 1'
  sources:
    espero: { kind: secondary, title: "Georgian broker on the rates of 2026", url: "https://espero.ge/articles/en/car-import-duties-in-georgia-in-2026-new-rates-examples-and-what-has-changed.html" }
    hoa: { kind: secondary, title: "Calculator of a Georgian importer", url: "http://hoaautoimport.ge/en/ganbajeba" }
    myauto: { kind: secondary, title: "Calculator of a Georgian marketplace", url: "https://myauto.ge/ru/calculator" }
    tax_code: { kind: legal_text, title: "Tax Code of Georgia, publication 239 (before April 2026, without the table of rates): article 188(1), notes 3 to 5, and articles 194 and 197(6)", url: "https://github.com/Ansvar-Systems/Georgian-law-mcp/blob/32699146f6d5549b23165bb866eddf61651ac5de/data/seed/ge-doc-1043717.json" }
  lines:
    # Article 173 of the Tax Code frees passenger cars from VAT at import.
    - id: excise
      when: '!battery'
      base: rounded_cc
      rate: 'excise_rate * excise_factor'
      per: cc
      sources: [tax_code, espero, myauto]
      confidence: high
      note: refund
    - { id: excise, when: built_right_hand, base: 2000, rate: excise_rate, per: cc, sources: [tax_code], confidence: medium, note: electric_steering }
    - { id: import_tax, when: '!battery', base: rounded_cc, rate: '0.05 + 0.0025 * calendar_age', per: cc, sources: [tax_code, myauto, hoa], confidence: high }
    # Customs service, registration, appraisal, declaration and internal transit.
    - { id: fixed_fees, amount: '150 + 200 + 30 + 50 + 50', sources: [myauto], confidence: medium }
  examples:
    - given: { day: 2026-12-31, manufactured: 2020-11-01, engine_cc: 1987 }
      expect: { excise: 3000, import_tax: 130, total: 3610 }
    - given: { day: 2027-01-01, manufactured: 2020-11-01, engine_cc: 1987 }
      expect: { excise: 9000, import_tax: 135 }
    - given: { day: 2026-12-01, powertrain: hybrid, manufactured: 2022-03-01, engine_cc: 2000 }
      expect: { excise: 1200 }
    - given: { day: 2026-12-01, powertrain: hybrid, right_hand_drive: true, manufactured: 2022-03-01, engine_cc: 2000 }
      expect: { excise: 9000 }
    - given: { day: 2026-12-01, powertrain: battery }
      expect: { total: 480 }
    - given: { day: 2026-12-01, converted_steering: true, manufactured: 2022-03-01, engine_cc: 1998 }
      expect: { excise: 9000 }
    - given: { day: 2026-12-01, powertrain: battery, converted_steering: true, manufactured: 2022-03-01 }
      expect: { excise: 3000, import_tax: none }
    - given: { day: 2026-12-01, powertrain: battery, right_hand_drive: true, manufactured: 2018-03-01 }
      expect: { excise: 9000 }
    # After the last day, the last known rates apply to the age that the car has then.
    - given: { day: 2028-01-04, manufactured: 2022-03-01, engine_cc: 1987 }
      expect: { excise: 3000, import_tax: 130 }
