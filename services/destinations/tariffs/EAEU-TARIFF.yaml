# Duty of the Eurasian Economic Union. The format is described in docs/reference/tariffs.md.
market: EAEU-TARIFF
kind: tariff
name: { en: "Duty of the Eurasian Economic Union", zh: "欧亚经济联盟关税" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  notes:
    large_petrol:
      en: "Sources give 12.5 % or 15 % duty for petrol cars of more than 2,800 cc."
      zh: "排量超过2800毫升的汽油车，各来源给出的关税为12.5%或15%。"
      ru: "Для бензиновых автомобилей объёмом более 2800 см³ источники называют пошлину 12,5 % или 15 %."
    single_rate:
      en: "The single rate of private persons replaces duty, excise and VAT."
      zh: "个人自用进口的统一税率已包含关税、消费税和增值税。"
      ru: "Единая ставка для физических лиц заменяет пошлину, акциз и НДС."
  values:
    personal_use: 'private'
    # Battery cars and series hybrids never take the single rate.
    single_rate: 'personal_use && !electric'
    # Goods for personal use are valued without freight: Union Customs Code, article 267.
    value: { currency: invoice, amount: 'personal_use && !stated(customs_value) ? price : cif' }
    motor_led: 'parallel_hybrid && power_30min_kw > power_kw'
    electric_duty: 15
  tables:
    single_young:
      by: [value]
      currency: EUR
      columns: [percent, floor_per_cc]
      rows:
        - [8500, 54, 2.5]
        - [16700, 48, 3.5]
        - [42300, 48, 5.5]
        - [84500, 48, 7.5]
        - [169000, 48, 15]
        - [any, 48, 20]
    single_old:
      by: [engine_cc]
      columns: [to_5_years, older]
      rows:
        - [1000, 1.5, 3]
        - [1500, 1.7, 3.2]
        - [1800, 2.5, 3.5]
        - [2300, 2.7, 4.8]
        - [3000, 3, 5]
        - [any, 3.6, 5.7]
    # Euro per cc. The dip between 1,501 and 1,800 cc is in the tariff.
    petrol_per_cc:
      by: [engine_cc]
      columns: [floor_to_7_years, older]
      rows:
        - [1000, 0.36, 1.4]
        - [1500, 0.4, 1.5]
        - [1800, 0.36, 1.6]
        - [3000, 0.44, 2.2]
        - [any, 0.8, 3.2]
    diesel_per_cc:
      by: [engine_cc]
      columns: [floor_to_7_years, older]
      rows:
        - [1500, 0.32, 1.5]
        - [2500, 0.4, 2.2]
        - [any, 0.8, 3.2]
  sources:
    bynews: { kind: secondary, title: "State broadcaster, quoting Belarus customs", url: "https://news.by/news/obshchestvo/v-belarus-v-2026-godu-mozhno-besposhlinno-vvezti-20-tys-elektrokarov-no-est-odno-uslovie" }
    eec107: { kind: legal_text, title: "Decision 107 of the Council of the Eurasian Economic Commission, annex 2, table 2", url: "https://law.tks.ru/document/833411" }
    kgcalc: { kind: official_page, title: "Calculator of the Kyrgyz customs service", url: "https://www.customs.gov.kg/site/ru/master/customskg/kalkuljator-ats" }
    kz: { kind: secondary, title: "Digest of Union and Kazakh law, article by article", url: "https://github.com/aslantuk-bit/kz-auto-import" }
    maxgroup: { kind: secondary, title: "Rule set of a Russian importer, with worked cases", url: "https://github.com/VSELEZNEV54/maxgroup" }
    platinum: { kind: secondary, title: "Calculator of an Armenian importer", url: "https://www.platinummotors.am/ru/calculator" }
  lines:
    - id: duty
      when: 'single_rate && age <= 3'
      currency: EUR
      base: value
      percent: single_young.percent
      at_least: 'engine_cc * single_young.floor_per_cc'
      sources: [eec107, kgcalc]
      confidence: high
      note: single_rate
    - id: duty
      when: single_rate
      currency: EUR
      base: engine_cc
      rate: 'age <= 5 ? single_old.to_5_years : single_old.older'
      per: cc
      sources: [eec107, kgcalc]
      confidence: high
      note: single_rate
    - id: duty
      when: electric
      currency: invoice
      base: value
      percent: electric_duty
      sources: [kz, maxgroup, bynews]
      confidence: high
    - id: duty
      when: 'age < 3'
      currency: invoice
      base: value
      percent: '!diesel && engine_cc > 2800 ? either(12.5, 15, "large_petrol") : 15'
      sources: [kz, kgcalc, platinum]
      confidence: high
    - id: duty
      when: motor_led
      currency: invoice
      base: value
      percent: 15
      sources: [kz]
      confidence: medium
    - id: duty
      when: 'age <= 7'
      currency: EUR
      base: value
      percent: 20
      at_least: 'engine_cc * (diesel ? diesel_per_cc.floor_to_7_years : petrol_per_cc.floor_to_7_years)'
      sources: [kz, kgcalc, platinum]
      confidence: high
    - id: duty
      currency: EUR
      base: engine_cc
      rate: 'diesel ? diesel_per_cc.older : petrol_per_cc.older'
      per: cc
      sources: [kz, kgcalc, platinum]
      confidence: high
  thresholds:
    - { id: three_years, of: age, at: 3, within: 0.5 }
    - { id: five_years, of: age, at: 5, within: 0.5 }
    - { id: seven_years, of: age, at: 7, within: 0.5 }
