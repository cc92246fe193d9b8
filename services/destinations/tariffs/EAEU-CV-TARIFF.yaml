# Duty of the Eurasian Economic Union on commercial vehicles. The format is described in docs/reference/tariffs.md.
market: EAEU-CV-TARIFF
kind: tariff
name: { en: "Duty of the Eurasian Economic Union on commercial vehicles", zh: "欧亚经济联盟商用车关税" }
extends: [EAEU-TARIFF]
version: 2026.12.1
as_of: 2026-12-27
tariff:
  notes:
    special_duty:
      en: "Cranes, concrete mixers and other special-purpose vehicles each have a rate of their own; the range covers them all."
      zh: "起重车、混凝土搅拌车等专用车各有税率；区间涵盖所有类型。"
      ru: "У автокранов, бетоносмесителей и других спецавтомобилей свои ставки; диапазон охватывает их все."
    bus_duty:
      en: "This is the duty of an ordinary bus. Large intercity coaches and buses for over 120 persons have tariff lines of their own, which were not found."
      zh: "此为普通客车的关税。大型长途客车和载客120人以上的客车另有税目，未查到。"
      ru: "Это пошлина на обычный автобус. Для больших междугородных автобусов и автобусов более чем на 120 человек есть свои строки тарифа; они не найдены."
    trailer_duty:
      en: "Trailers pay 9 to 12.5 % by their kind, according to one undated calculator. It lacks long and refrigerated semi-trailers, whose last known rate is Russia's 10 % of 2008. Ask the importer's broker."
      zh: "据一个未注明日期的计算器，挂车关税按类型为9%至12.5%。其中没有长型和冷藏半挂车，其最近已知税率为俄罗斯2008年的10%。请向进口方报关行核实。"
      ru: "По одному калькулятору без даты пошлина на прицепы составляет от 9 до 12,5 % в зависимости от вида. В нём нет длинных полуприцепов и рефрижераторов; последняя известная ставка для них — российские 10 % 2008 года. Уточните у брокера импортёра."
    old_trailer_duty:
      en: "Today's duty on heavy trailers of over 7 years was not found, so there is no total. In 2008 Russia charged long semi-trailers 126 euros per tonne of gross mass. Ask the importer's broker."
      zh: "未查到车龄超过7年的重型挂车的现行关税，因此没有合计。2008年俄罗斯对长型半挂车按总质量每吨征收126欧元。请向进口方报关行核实。"
      ru: "Действующая пошлина на тяжёлые прицепы старше 7 лет не найдена, поэтому итога нет. В 2008 году Россия брала за длинные полуприцепы 126 евро за тонну полной массы. Уточните у брокера импортёра."
  values:
    # Of the commercial vehicles, only a light truck with an engine is estimated as goods for personal use.
    personal_vehicle: '!bus && !trailer && (!truck || gross_mass_kg <= 5000 && !tractor_unit && !special_purpose && !electric)'
    personal_use: 'private && personal_vehicle'
    motor_driven: 'electric || motor_led'
    new_truck_percent: >-
      tractor_unit ? 5
      : diesel ? diesel_trucks.new_percent
      : gross_mass_kg <= 5000 && engine_cc > 2800 ? 12.5 : 15
    large_bus_engine: 'engine_cc > (diesel ? 2500 : 2800)'
  tables:
    # The floor is in euros per cc, for trucks of 5 to 7 years.
    diesel_trucks:
      by: [gross_mass_kg, engine_cc]
      columns: [new_percent, floor_per_cc]
      rows:
        - [5000, 2500, 10, 0.13]
        - [5000, any, 10, 0]
        - [20000, any, 15, 0.18]
        - [any, any, 5, 0]
  sources:
    ett_digest: { kind: secondary, title: "Digest of the Union's Common Customs Tariff, chapter 87 as of 22 January 2026, and of Kazakhstan's WTO list", url: "https://github.com/aslantuk-bit/kz-auto-import/blob/7f0d5a1707e76e965cb155b9478c8173db1f5d7f/sources/raw/H_customs_other_notes.md" }
    ett_rates: { kind: secondary, title: "Transcription of the Union's Common Customs Tariff, headings 8702 and 8704 as of 22 January 2026", url: "https://github.com/RedGradient/AutohomeParser/blob/ec43fe505182bc327af6a3ce436f20eb1cca718e/autohome/import_duty/rates.py" }
    ett_calculator: { kind: secondary, title: "Undated Russian calculator with the Union's duty on trailers, lines 8716 31 to 8716 40", url: "https://github.com/OutOfFlex/pythonProject1/blob/0fecb641838d759b349af7a5c9da5a760bb1e503/calculatorHeavy.py" }
    ett_trailers: { kind: secondary, title: "Russia's duty on semi-trailers of 2008, which no longer applies", url: "https://zakonbase.ru/content/part/561805?print=1" }
  lines:
    - { id: duty, for: [truck], when: 'special_purpose && age < 3', currency: invoice, base: value, percent: 'either(5, 15, "special_duty")', sources: [ett_digest], confidence: medium }
    - id: duty
      for: [truck]
      when: special_purpose
      currency: EUR
      base: value
      percent: 'either(5, 15, "special_duty")'
      at_least: 'engine_cc * either(0, 0.6, "special_duty")'
      sources: [ett_digest]
      confidence: medium
    - { id: duty, for: [truck], when: 'tractor_unit && battery', currency: invoice, base: value, percent: 10, sources: [ett_digest], confidence: medium }
    - { id: duty, for: [truck], when: '!tractor_unit && motor_driven', currency: invoice, base: value, percent: 15, sources: [ett_digest, ett_rates], confidence: high }
    # A tractor unit of under 3 years pays 5 % if it meets Euro 4, as every Chinese one of that age does.
    - { id: duty, for: [truck], when: 'age < 3', currency: invoice, base: value, percent: new_truck_percent, sources: [ett_digest, ett_rates], confidence: high }
    - { id: duty, for: [truck], when: 'age > 7', currency: EUR, base: engine_cc, rate: 1, per: cc, sources: [ett_digest, ett_rates], confidence: high }
    - id: duty
      for: [truck]
      when: 'age > 5 && diesel && !tractor_unit && diesel_trucks.floor_per_cc > 0'
      currency: EUR
      base: value
      percent: 10
      at_least: 'engine_cc * diesel_trucks.floor_per_cc'
      sources: [ett_digest, ett_rates]
      confidence: high
    - { id: duty, for: [truck], currency: invoice, base: value, percent: 'diesel || tractor_unit ? 10 : 15', sources: [ett_digest, ett_rates], confidence: high }

    - { id: duty, for: [bus], when: battery, currency: invoice, base: value, percent: 10, sources: [ett_rates], confidence: medium }
    # The source has no rates for hybrid buses.
    - { id: duty, for: [bus], when: 'parallel_hybrid || series_hybrid', amount: unknown, sources: [ett_rates], confidence: low }
    - { id: duty, for: [bus], when: 'age < 3', currency: invoice, base: value, percent: 'diesel ? 10 : large_bus_engine ? 15 : 17', sources: [ett_rates], confidence: medium, note: bus_duty }
    - { id: duty, for: [bus], when: 'age > 7 && large_bus_engine', currency: EUR, base: engine_cc, rate: 3, per: cc, sources: [ett_rates], confidence: medium, note: bus_duty }
    - id: duty
      for: [bus]
      when: 'age > 5 && (large_bus_engine || diesel)'
      currency: EUR
      base: value
      percent: 20
      at_least: 'engine_cc * (large_bus_engine ? 0.8 : 1.1)'
      sources: [ett_rates]
      confidence: medium
      note: bus_duty
    - { id: duty, for: [bus], currency: invoice, base: value, percent: 20, sources: [ett_rates], confidence: medium, note: bus_duty }

    - { id: duty, for: [trailer], when: 'age > 7 && gross_mass_kg > 15000', amount: unknown, sources: [ett_trailers], confidence: low, note: old_trailer_duty }
    - { id: duty, for: [trailer], currency: invoice, base: value, percent: 'either(9, 12.5, "trailer_duty")', sources: [ett_calculator, ett_trailers], confidence: low }
