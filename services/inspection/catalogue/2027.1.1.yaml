# Items and limits of the export inspection standards, in our own words.
#
# What is not settled: the clause texts of WM/T 8-2022 and WM/T 9-2022 were not available when this was written.
# That both adopt the figures of the general inspection rules (GB 7258-2017 as inspected after GB 38900-2020) is an
# assumption; each figure carries the confidence of the place it was read in.
#
# confidence   A: two independent sources, or official text and another · B: one source · C: no source, general knowledge
# breach       what a value outside the limit leads to: fail (default for A and B), refer (default for C, which may never
#              fail a vehicle by itself), warn
# dispute      another reading of the same rule: inside one and outside the other is referred, outside both is a breach
# text         in three languages, our own words
# retest_days  of a standard: days after a test in which only what did not pass is tested again; left out where no source says
# presence     mandatory: a report without it is refused · expected: a missing check is referred, and a missing value counts
#              as the worst one it could hide, but is referred at the most · optional
# instead      items that replace this one: a measured item by its value, a checked item by a conforming finding
# may_be_absent  a vehicle can lack what the item checks; elsewhere "not applicable" counts as not checked
# To add a clause: copy this file under the name of its new version, give it `version` and `effective_from`, and add an
# item or a limit with source, confidence, `since` and at least one example; tests run every example of every file.
# To mend an error of a version nobody was judged by, mend it here. To mend one that somebody was judged by, copy the file to
# a new version and name the old one under `replaces`. The old file stays, without its examples: it still explains its verdicts,
# and judges no report.

version: 2027.1.1
# The version for the same test days that this one replaces.
replaces: 2026.12.1
# No limit changed, so a partial retest may reuse what passed under that version.
keeps_limits: true
# First test day this version is for: both standards are in force from then on.
effective_from: 2022-12-01
open_questions:
  - The clause texts of WM/T 8-2022 and WM/T 9-2022 (items, limits, wording of the verdict, validity of a report) are not confirmed.
  - Rear axle of light trucks, 50 % or 20 %. An inspection-line program applies 50 %, the national table is believed to say 20 % up to 3,500 kg of gross mass.
  - Road-test decelerations are those of GB 7258-2004, which is superseded; they are believed to be kept in 2017.
  - Emission figures of GB 18285-2018 and GB 3847-2018 are not confirmed. Limit class a is used; designated areas apply the stricter class b.
  - That a valid periodic inspection makes the bench tests unnecessary rests on one paraphrase, probably of WM/T 9-2022. That it also holds for passenger cars and for the emission test is an assumption.
  - Within how many days the standards let only be tested again what did not pass is not confirmed; the days of the inspection body count.

standards:
  - id: WM/T 8-2022
    title: { en: Export quality requirements for used passenger cars, zh: 二手乘用车出口质量要求, ru: "Требования к качеству подержанных легковых автомобилей на экспорт" }
    categories: [M1]
  - id: WM/T 9-2022
    title: { en: Export quality requirements for used commercial vehicles and trailers, zh: 二手商用车辆及挂车出口质量要求, ru: "Требования к качеству подержанных коммерческих автомобилей и прицепов на экспорт" }
    categories: [M2, M3, N1, N2, N3, O1, O2, O3, O4]

# Photographs a report should carry.
shots: [front_left, rear_right, vin_plate, vin_stamp, odometer, engine_bay, interior, report]
shot_texts:
  front_left: { en: The vehicle from the front left, zh: 车辆左前方照片, ru: "Автомобиль спереди слева" }
  rear_right: { en: The vehicle from the rear right, zh: 车辆右后方照片, ru: "Автомобиль сзади справа" }
  vin_plate: { en: The plate with the VIN, zh: 产品标牌（含车辆识别代号）, ru: "Табличка с VIN" }
  vin_stamp: { en: The VIN stamped into the body, zh: 车身打刻的车辆识别代号, ru: "VIN, выбитый на кузове" }
  odometer: { en: The odometer, zh: 里程表, ru: "Одометр" }
  engine_bay: { en: The engine bay, zh: 发动机舱, ru: "Моторный отсек" }
  interior: { en: The interior, zh: 车内, ru: "Салон" }
  report: { en: The pages of the report, zh: 检验报告各页, ru: "Страницы отчёта" }

items:
  # What the inspector compares with the registration certificate.
  - id: identity.vin
    kind: checked
    presence: mandatory
    text: { en: The stamped VIN is original and equals the certificate, zh: 车辆识别代号打刻完好并与登记证书一致, ru: "VIN выбит заводским способом и совпадает со свидетельством" }
    nonconforming: fail
    source: MOFCOM Announcement 2024 No. 6, section six (5)
    confidence: A
    since: 2026.11.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: fail }]
  - id: identity.engine_number
    kind: checked
    presence: mandatory
    for: { category: [M1, M2, M3, N1, N2, N3] }
    text: { en: The engine or motor number equals the certificate, zh: 发动机（电动机）号与登记证书一致, ru: "Номер двигателя (электродвигателя) совпадает со свидетельством" }
    nonconforming: fail
    source: MOFCOM Announcement 2024 No. 6, section six (5)
    confidence: A
    since: 2026.11.1
    examples: [{ given: { category: N2 }, result: nonconforming, expect: fail }]
  - id: identity.appearance
    kind: checked
    presence: mandatory
    text: { en: "Brand, model, colour and body shape equal the certificate", zh: 品牌型号、颜色、外形与登记证书一致, ru: "Марка, модель, цвет и форма кузова совпадают со свидетельством" }
    nonconforming: fail
    source: MOFCOM Announcement 2024 No. 6, section six (5)
    confidence: A
    since: 2026.11.1
    examples: [{ given: { category: O4 }, result: conforming, expect: pass }]
  - id: identity.assembly
    kind: checked
    presence: expected
    text: { en: No sign of illegal assembly or alteration, zh: 无拼装、非法改装迹象, ru: "Нет признаков незаконной сборки или переделки" }
    nonconforming: fail
    source: MOFCOM Announcement 2024 No. 6, section six (6)
    confidence: A
    since: 2027.1.1
    examples: [{ given: { category: M3 }, result: nonconforming, expect: fail }]

  # What every later judgement reads.
  - id: vehicle.odometer
    kind: checked
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    text: { en: The odometer shows the reading of the report, zh: 里程表读数与报告一致, ru: "Одометр показывает пробег, указанный в отчёте" }
    nonconforming: refer
    source: "house rule: a reading that is not stated is not 0"
    confidence: B
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: refer }]
  - id: vehicle.axles
    kind: checked
    presence: optional
    for: { category: [M3, N3, O3, O4] }
    text: { en: The vehicle has as many axles as the report says, zh: 车轴数与报告一致, ru: "Число осей такое, как в отчёте" }
    nonconforming: refer
    source: "house rule: an axle that nobody counted was not measured"
    confidence: B
    since: 2027.1.1
    examples: [{ given: { category: N3 }, result: nonconforming, expect: refer }]

  # Accident history. A failure would ban the car, and only a paraphrase of the standard calls such damage one.
  # So the report warns, and clearance holds the car for an officer (CHECK-INSPECTED-DAMAGE).
  - id: history.structure
    kind: checked
    presence: expected
    text: { en: "Longitudinal members, pillars and other fixed parts are not cut, welded, reshaped or deformed", zh: 纵梁、立柱等不可拆卸结构件无切割焊接变形, ru: "Лонжероны, стойки и другие несъёмные части не резаны, не сварены, не правлены и не деформированы" }
    nonconforming: warn
    source: GB/T 30323-2013 as summarised by the trade
    confidence: B
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: warn }]
  - id: history.flood
    kind: checked
    presence: expected
    text: { en: No sign of flooding, zh: 无泡水迹象, ru: "Нет следов затопления" }
    nonconforming: warn
    source: GB/T 30323-2013 as summarised by the trade
    confidence: B
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: warn }]
  - id: history.fire
    kind: checked
    presence: expected
    text: { en: No sign of fire, zh: 无火烧迹象, ru: "Нет следов пожара" }
    nonconforming: warn
    source: GB/T 30323-2013 as summarised by the trade
    confidence: B
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: conforming, expect: pass }]

  # Safety seen with the eye. The clause texts were not read, so a negative finding goes to a person.
  - id: safety.lights
    kind: checked
    presence: expected
    text: { en: Lamps and reflectors are complete and work, zh: 照明信号装置及反光标识齐全有效, ru: "Фонари и световозвращатели на месте и работают" }
    nonconforming: refer
    source: "GB 38900-2020, item group of the general inspection"
    confidence: C
    since: 2027.1.1
    examples: [{ given: { category: O3 }, result: nonconforming, expect: refer }]
  - id: safety.steering
    kind: checked
    presence: expected
    for: { category: [M1, M2, M3, N1, N2, N3] }
    text: { en: "Steering parts are whole, fixed and free of play", zh: 转向系统部件无裂纹松旷, ru: "Детали рулевого управления целы, закреплены и без люфта" }
    nonconforming: refer
    source: "GB 38900-2020, item group of the chassis inspection"
    confidence: C
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: refer }]
  - id: safety.brakes
    kind: checked
    presence: expected
    text: { en: "Brake lines, hoses and fittings do not leak and are not damaged", zh: 制动管路无泄漏、破损, ru: "Тормозные трубки, шланги и соединения не текут и не повреждены" }
    nonconforming: refer
    source: "GB 38900-2020, item group of the chassis inspection"
    confidence: C
    since: 2027.1.1
    examples: [{ given: { category: N3 }, result: nonconforming, expect: refer }]
  - id: safety.tyres
    kind: checked
    presence: expected
    text: { en: "Tyres fit, are of one pattern on an axle and show no bulge or cut", zh: 轮胎规格一致、无鼓包割伤, ru: "Шины подходят, на одной оси одинаковы, без вздутий и порезов" }
    nonconforming: refer
    source: "GB 38900-2020, item group of the general inspection"
    confidence: C
    since: 2027.1.1
    examples: [{ given: { category: N1 }, result: not_applicable, expect: refer }]
  - id: safety.seat_belts
    kind: checked
    presence: expected
    for: { category: [M1, M2, M3, N1, N2, N3] }
    text: { en: Seat belts are present and lock, zh: 汽车安全带齐全有效, ru: "Ремни безопасности на месте и блокируются" }
    nonconforming: refer
    source: "GB 38900-2020, item group of the safety equipment"
    confidence: C
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: refer }]
  - id: safety.leaks
    kind: checked
    presence: expected
    for: { category: [M1, M2, M3, N1, N2, N3] }
    text: { en: "No leak of oil, coolant or fuel", zh: 无漏油、漏液现象, ru: "Нет утечек масла, охлаждающей жидкости и топлива" }
    nonconforming: refer
    source: "GB 38900-2020, item group of the chassis inspection"
    confidence: C
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: conforming, expect: pass }]

  # While the periodic inspection is valid, no bench test seems to be needed. Values that are stated are still judged.
  - id: safety.periodic_inspection
    kind: checked
    presence: optional
    may_be_absent: true
    text: { en: The periodic safety inspection is valid, zh: 安全技术检验在有效期内, ru: "Техосмотр действителен" }
    nonconforming: warn
    source: one paraphrase of the export quality requirements, probably of WM/T 9-2022
    confidence: B
    since: 2027.1.1
    examples: [{ given: { category: M1 }, result: nonconforming, expect: warn }]

  # Brakes on the bench. Ratio: braking force of the axle over its load; a front axle is one the report counts as front.
  - id: brake.axle_ratio
    kind: measured
    presence: mandatory
    instead: [brake.mfdd, safety.periodic_inspection]
    for: { category: [M1, M2, M3, N1, N2, N3, O2, O3, O4] }
    place: axle
    unit: "%"
    plausible: [0, 150]
    text: { en: Braking force of an axle over the load on it, zh: 轴制动率, ru: "Тормозная сила оси к нагрузке на ось" }
    source: "limits as coded in a Chinese inspection-line program"
    confidence: B
    since: 2027.1.1
    limits:
      - { when: { category: [M1, M2, M3, N1, N2, N3], end: front }, min: 60, confidence: B, source: inspection-line program }
      - { when: { category: [M1, M2, M3], end: rear, curb_mass_kg: { below: 3500 } }, min: 20, confidence: B, source: inspection-line program }
      - { when: { category: [M1, M2, M3], end: rear, curb_mass_kg: { at_least: 3500 } }, min: 40, confidence: B, source: inspection-line program }
      - when: { category: [N1], end: rear }
        min: 50
        confidence: B
        source: inspection-line program
        dispute: { min: 20, source: "GB 7258-2017 table 6 as generally understood, up to 3,500 kg of gross mass, not confirmed" }
      - { when: { category: [N2, N3], end: rear }, min: 50, confidence: B, source: inspection-line program }
      - { when: { category: [O2, O3, O4] }, min: 55, confidence: B, source: inspection-line program }
    examples:
      - { given: { category: M1, curb_mass_kg: 1500 }, position: axle1, value: 59.9, expect: fail }
      - { given: { category: M1, curb_mass_kg: 1500 }, position: axle2, value: 20, expect: pass }
      - { given: { category: M3, curb_mass_kg: 9000 }, position: axle2, value: 39, expect: fail }
      - { given: { category: M1 }, position: axle2, value: 30, expect: refer }
      - { given: { category: N1 }, position: axle2, value: 50, expect: pass }
      - { given: { category: N1 }, position: axle2, value: 30, expect: refer }
      - { given: { category: N1 }, position: axle2, value: 19.9, expect: fail }
      - { given: { category: N2 }, position: axle2, value: 30, expect: fail }
      - { given: { category: O4 }, position: axle1, value: 54, expect: fail }
  - id: brake.imbalance
    kind: measured
    presence: mandatory
    instead: [brake.mfdd, safety.periodic_inspection]
    for: { category: [M1, M2, M3, N1, N2, N3, O2, O3, O4] }
    place: axle
    unit: "%"
    plausible: [0, 100]
    text: { en: "Greatest difference between left and right while the force builds up, over the larger force (rear axles below 60 %: over the axle load)", zh: 制动不平衡率, ru: "Наибольшая разница тормозных сил слева и справа при нарастании, к большей силе (задние оси ниже 60 %: к нагрузке на ось)" }
    source: "limits for vehicles in use as coded in a Chinese inspection-line program"
    confidence: B
    since: 2027.1.1
    limits:
      - { when: { end: front }, max: 24, confidence: B, source: inspection-line program }
      - { when: { end: rear, axle_ratio: { at_least: 60 } }, max: 30, confidence: B, source: inspection-line program }
      - { when: { end: rear, axle_ratio: { below: 60 } }, max: 10, confidence: B, source: inspection-line program }
    examples:
      - { given: { category: M1 }, position: axle1, value: 24, expect: pass }
      - { given: { category: M1 }, position: axle1, value: 24.1, expect: fail }
      - { given: { category: M1, axle_ratio: 65 }, position: axle2, value: 30, expect: pass }
      - { given: { category: M1, axle_ratio: 40 }, position: axle2, value: 11, expect: fail }
  - id: brake.total_ratio
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3, O2, O3, O4] }
    place: vehicle
    unit: "%"
    plausible: [0, 150]
    text: { en: Braking force of the vehicle over its weight, zh: 整车制动率, ru: "Тормозная сила автомобиля к его весу" }
    source: GB 7258-2017 table 6 as generally understood
    confidence: C
    since: 2026.12.1
    limits:
      - { when: { laden: false }, min: 60, confidence: C, source: GB 7258-2017 as generally understood }
      - { when: { laden: true }, min: 50, confidence: C, source: GB 7258-2017 as generally understood }
    examples: [{ given: { category: M1 }, value: 55, expect: refer }]
  - id: brake.parking_ratio
    kind: measured
    presence: expected
    instead: [safety.periodic_inspection]
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: vehicle
    unit: "%"
    plausible: [0, 150]
    text: { en: Parking brake force over the vehicle's weight, zh: 驻车制动率, ru: "Сила стояночного тормоза к весу автомобиля" }
    source: GB 7258-2017 as generally understood
    confidence: C
    since: 2027.1.1
    limits:
      - { when: { gross_to_curb: { at_most: 1.2 } }, min: 15, confidence: C, source: GB 7258-2017 as generally understood }
      - { min: 20, confidence: C, source: GB 7258-2017 as generally understood }
    examples:
      - { given: { category: M1, curb_mass_kg: 1500, gross_mass_kg: 1950 }, value: 19, expect: refer }
      - { given: { category: M1, curb_mass_kg: 1500, gross_mass_kg: 1800 }, value: 16, expect: pass }
  - id: brake.mfdd
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: vehicle
    unit: m/s2
    # A vehicle that was braked slows down: 0 was never measured.
    plausible: [0.5, 12]
    text: { en: "Mean fully developed deceleration of the road test, from 50 km/h for cars and vehicles up to 3.5 t, else from 30 km/h", zh: 充分发出的平均减速度, ru: "Среднее установившееся замедление при дорожном испытании: с 50 км/ч для легковых и до 3,5 т, иначе с 30 км/ч" }
    source: GB 7258-2004 as published in full text (superseded edition)
    confidence: B
    since: 2026.11.1
    # A breach of a superseded edition's figure goes to a person.
    limits:
      - { when: { category: [M1], laden: false }, min: 6.2, confidence: B, breach: refer, source: GB 7258-2004 }
      - { when: { category: [M1], laden: true }, min: 5.9, confidence: B, breach: refer, source: GB 7258-2004 }
      - { when: { gross_mass_kg: { at_most: 3500 }, laden: false }, min: 5.8, confidence: B, breach: refer, source: GB 7258-2004 }
      - { when: { gross_mass_kg: { at_most: 3500 }, laden: true }, min: 5.4, confidence: B, breach: refer, source: GB 7258-2004 }
      - { when: { laden: false }, min: 5.4, confidence: B, breach: refer, source: GB 7258-2004 }
      - { when: { laden: true }, min: 5.0, confidence: B, breach: refer, source: GB 7258-2004 }
    examples:
      - { given: { category: M1 }, value: 6.2, expect: pass }
      - { given: { category: M1 }, value: 6.0, expect: refer }
      - { given: { category: N3, gross_mass_kg: 18000 }, value: 5.4, expect: pass }
      - { given: { category: N1, gross_mass_kg: 3500 }, value: 5.5, expect: refer }

  # Lamps.
  - id: headlamp.high_beam
    kind: measured
    presence: mandatory
    instead: [safety.periodic_inspection]
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: lamp
    unit: cd
    plausible: [0, 500000]
    text: { en: "Luminous intensity of each main beam, vehicle in use", zh: 前照灯远光发光强度, ru: "Сила света каждой фары дальнего света" }
    source: several pages on GB 7258-2017 with one likely origin
    confidence: B
    since: 2027.1.1
    limits:
      - { when: { headlamps: 2, max_speed_kmh: { at_least: 70 } }, min: 15000, confidence: B, source: pages on GB 7258-2017 }
      - { when: { headlamps: 4, max_speed_kmh: { at_least: 70 } }, min: 12000, confidence: B, source: pages on GB 7258-2017 }
      # A car is hardly so slow: a speed that halves the limit goes to a person.
      - when: { category: [M1], headlamps: 2, max_speed_kmh: { below: 70 } }
        min: 8000
        confidence: B
        source: pages on GB 7258-2017
        dispute: { min: 15000, source: "pages on GB 7258-2017, cars from 70 km/h" }
      - when: { category: [M1], headlamps: 4, max_speed_kmh: { below: 70 } }
        min: 6000
        confidence: B
        source: pages on GB 7258-2017
        dispute: { min: 12000, source: "pages on GB 7258-2017, cars from 70 km/h" }
      - { when: { headlamps: 2, max_speed_kmh: { below: 70 } }, min: 8000, confidence: B, source: pages on GB 7258-2017 }
      - { when: { headlamps: 4, max_speed_kmh: { below: 70 } }, min: 6000, confidence: B, source: pages on GB 7258-2017 }
    examples:
      - { given: { category: M1, headlamps: 2, max_speed_kmh: 180 }, position: left, value: 14999, expect: fail }
      - { given: { category: M1, headlamps: 4, max_speed_kmh: 180 }, position: left, value: 12000, expect: pass }
      - { given: { category: M1, max_speed_kmh: 180 }, position: right, value: 13000, expect: refer }
      - { given: { category: M1 }, position: right, value: 20000, expect: pass }
      - { given: { category: N1, headlamps: 2, max_speed_kmh: 60 }, position: left, value: 8000, expect: pass }
      - { given: { category: M1, headlamps: 2, max_speed_kmh: 69 }, position: left, value: 8000, expect: refer }
      - { given: { category: M1, headlamps: 2, max_speed_kmh: 69 }, position: left, value: 7999, expect: fail }
      - { given: { category: M1, headlamps: 2 }, position: left, value: 7999, expect: fail }
  - id: headlamp.low_beam_left
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: lamp
    unit: mm
    plausible: [0, 2000]
    text: { en: Offset of the dipped beam to the left at 10 m, zh: 近光光束左偏, ru: "Смещение ближнего света влево на 10 м" }
    source: a page on GB 7258-2017
    confidence: B
    since: 2026.11.1
    limits: [{ max: 170, confidence: B, source: page on GB 7258-2017 }]
    examples: [{ given: { category: M1 }, position: left, value: 171, expect: fail }]
  - id: headlamp.low_beam_right
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: lamp
    unit: mm
    plausible: [0, 2000]
    text: { en: Offset of the dipped beam to the right at 10 m, zh: 近光光束右偏, ru: "Смещение ближнего света вправо на 10 м" }
    source: a page on GB 7258-2017
    confidence: B
    since: 2026.11.1
    limits: [{ max: 350, confidence: B, source: page on GB 7258-2017 }]
    examples: [{ given: { category: M1 }, position: right, value: 350, expect: pass }]

  # Tyres, steering, glass.
  - id: tyre.tread
    kind: measured
    presence: mandatory
    instead: [safety.periodic_inspection]
    place: wheel
    unit: mm
    plausible: [0, 40]
    text: { en: Depth of the tyre tread, zh: 轮胎花纹深度, ru: "Глубина протектора" }
    source: a page on GB 7258-2017
    confidence: B
    since: 2027.1.1
    limits:
      - { when: { category: [M1, O1, O2, O3, O4] }, min: 1.6, confidence: B, source: page on GB 7258-2017 }
      - { when: { end: front }, min: 3.2, confidence: C, source: GB 7258-2017 as generally understood (steered wheels) }
      - { min: 1.6, confidence: C, source: GB 7258-2017 as generally understood }
    examples:
      - { given: { category: M1 }, position: axle1.left, value: 1.5, expect: fail }
      - { given: { category: O4 }, position: axle2.right, value: 1.6, expect: pass }
      - { given: { category: N3 }, position: axle1.left, value: 3.0, expect: refer }
      - { given: { category: N3 }, position: axle2.left, value: 3.0, expect: pass }
  - id: steering.side_slip
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: vehicle
    unit: m/km
    plausible: [-100, 100]
    text: { en: "Side slip of the steered wheels, signed", zh: 转向轮横向侧滑量, ru: "Боковой увод управляемых колёс, со знаком" }
    source: GB 7258-2017 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ min: -5, max: 5, confidence: C, source: GB 7258-2017 as generally understood }]
    examples:
      - { given: { category: M1 }, value: -5, expect: pass }
      - { given: { category: M1 }, value: 5.1, expect: refer }
  - id: steering.free_play
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: vehicle
    unit: deg
    plausible: [0, 180]
    text: { en: Free play of the steering wheel, zh: 方向盘自由转动量, ru: "Люфт рулевого колеса" }
    source: GB 7258-2017 as generally understood
    confidence: C
    since: 2026.12.1
    limits:
      - { when: { max_speed_kmh: { at_least: 100 } }, max: 15, confidence: C, source: GB 7258-2017 as generally understood }
      - { when: { max_speed_kmh: { below: 100 } }, max: 25, confidence: C, source: GB 7258-2017 as generally understood }
    examples:
      - { given: { category: M1, max_speed_kmh: 180 }, value: 20, expect: refer }
      - { given: { category: N1, max_speed_kmh: 90 }, value: 20, expect: pass }
  - id: glass.transmittance
    kind: measured
    presence: optional
    for: { category: [M1, M2, M3, N1, N2, N3] }
    place: vehicle
    unit: "%"
    plausible: [0, 100]
    text: { en: Light that passes the driver's windows, zh: 驾驶人视区玻璃透光率, ru: "Светопропускание стёкол водителя" }
    source: GB 7258-2017 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ min: 70, confidence: C, source: GB 7258-2017 as generally understood }]
    examples: [{ given: { category: M1 }, value: 69, expect: refer }]

  # Emissions, limit class a; no figure confirmed.
  - id: emission.visual
    kind: checked
    presence: expected
    for: { powertrain: [ICE, HEV, PHEV, EREV] }
    text: { en: Emission control parts are present and unaltered, zh: 污染控制装置外观检验, ru: "Детали снижения выбросов на месте и не переделаны" }
    nonconforming: refer
    source: GB 18285-2018 item list
    confidence: A
    since: 2027.1.1
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, result: nonconforming, expect: refer }]
  - id: emission.obd
    kind: checked
    presence: expected
    # Older vehicles were built without it.
    may_be_absent: true
    for: { powertrain: [ICE, HEV, PHEV, EREV] }
    text: { en: On-board diagnosis shows no stored emission fault, zh: 车载诊断系统（OBD）检查, ru: "Бортовая диагностика (OBD) не хранит ошибок по выбросам" }
    nonconforming: refer
    source: GB 18285-2018 item list
    confidence: A
    since: 2027.1.1
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, result: not_applicable, expect: not_applicable }]
  - id: emission.idle_co
    kind: measured
    presence: expected
    instead: [emission.asm5025_co, emission.short_transient_co, safety.periodic_inspection]
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: "%"
    plausible: [0, 15]
    text: { en: Carbon monoxide at idle (two-speed idle test), zh: 双怠速法怠速一氧化碳, ru: "Оксид углерода на холостом ходу (двухскоростной режим)" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2027.1.1
    limits: [{ max: 0.6, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 0.7, expect: refer }]
  - id: emission.idle_hc
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: ppm
    plausible: [0, 20000]
    text: { en: Hydrocarbons at idle, zh: 双怠速法怠速碳氢化合物, ru: "Углеводороды на холостом ходу" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 80, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 81, expect: refer }]
  - id: emission.high_idle_co
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: "%"
    plausible: [0, 15]
    text: { en: Carbon monoxide at raised idle, zh: 双怠速法高怠速一氧化碳, ru: "Оксид углерода на повышенных оборотах" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 0.3, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 0.3, expect: pass }]
  - id: emission.high_idle_hc
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: ppm
    plausible: [0, 20000]
    text: { en: Hydrocarbons at raised idle, zh: 双怠速法高怠速碳氢化合物, ru: "Углеводороды на повышенных оборотах" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 50, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 51, expect: refer }]
  - id: emission.lambda
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: "1"
    plausible: [0.5, 2]
    text: { en: Excess-air factor at raised idle, zh: 过量空气系数, ru: "Коэффициент избытка воздуха на повышенных оборотах" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ min: 0.95, max: 1.05, confidence: C, source: GB 18285-2018 as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 1.06, expect: refer }]
  - id: emission.asm5025_co
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: "%"
    plausible: [0, 15]
    text: { en: Carbon monoxide in the steady-state test ASM 5025, zh: 稳态工况法5025一氧化碳, ru: "Оксид углерода в установившемся режиме ASM 5025" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 0.5, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 0.5, expect: pass }]
  - id: emission.asm5025_no
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: ppm
    plausible: [0, 20000]
    text: { en: Nitric oxide in the steady-state test ASM 5025, zh: 稳态工况法5025一氧化氮, ru: "Оксид азота в установившемся режиме ASM 5025" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 700, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 701, expect: refer }]
  - id: emission.asm2540_co
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: "%"
    plausible: [0, 15]
    text: { en: Carbon monoxide in the steady-state test ASM 2540, zh: 稳态工况法2540一氧化碳, ru: "Оксид углерода в установившемся режиме ASM 2540" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 0.4, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 0.5, expect: refer }]
  - id: emission.short_transient_co
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: g/km
    plausible: [0, 200]
    text: { en: Carbon monoxide in the short transient test, zh: 简易瞬态工况法一氧化碳, ru: "Оксид углерода в коротком переходном цикле" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 8.0, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 8.1, expect: refer }]
  - id: emission.short_transient_hc
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: g/km
    plausible: [0, 50]
    text: { en: Hydrocarbons in the short transient test, zh: 简易瞬态工况法碳氢化合物, ru: "Углеводороды в коротком переходном цикле" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 1.6, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 1.6, expect: pass }]
  - id: emission.short_transient_nox
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [petrol, cng, lng, lpg, methanol] }
    place: vehicle
    unit: g/km
    plausible: [0, 50]
    text: { en: Nitrogen oxides in the short transient test, zh: 简易瞬态工况法氮氧化物, ru: "Оксиды азота в коротком переходном цикле" }
    source: GB 18285-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 1.3, confidence: C, source: GB 18285-2018 limit a as generally understood }]
    examples: [{ given: { category: M1, powertrain: ICE, fuel: petrol }, value: 1.4, expect: refer }]
  - id: emission.opacity
    kind: measured
    presence: expected
    instead: [emission.lugdown_nox, safety.periodic_inspection]
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [diesel] }
    place: vehicle
    unit: 1/m
    plausible: [0, 20]
    text: { en: Opacity of diesel smoke, zh: 光吸收系数, ru: "Дымность дизеля, коэффициент поглощения света" }
    source: GB 3847-2018 as generally understood
    confidence: C
    since: 2027.1.1
    limits: [{ max: 1.2, confidence: C, source: GB 3847-2018 limit a as generally understood }]
    examples: [{ given: { category: N2, powertrain: ICE, fuel: diesel }, value: 1.3, expect: refer }]
  - id: emission.lugdown_nox
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [diesel] }
    place: vehicle
    unit: ppm
    plausible: [0, 20000]
    text: { en: Nitrogen oxides in the lug-down test, zh: 加载减速法氮氧化物, ru: "Оксиды азота при испытании под нагрузкой (lug-down)" }
    source: GB 3847-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 1500, confidence: C, source: GB 3847-2018 limit a as generally understood }]
    examples: [{ given: { category: N2, powertrain: ICE, fuel: diesel }, value: 1500, expect: pass }]
  - id: emission.ringelmann
    kind: measured
    presence: optional
    for: { powertrain: [ICE, HEV, PHEV, EREV], fuel: [diesel] }
    place: vehicle
    unit: "1"
    plausible: [0, 5]
    text: { en: Ringelmann blackness, zh: 林格曼黑度, ru: "Чернота дыма по Рингельману" }
    source: GB 3847-2018 as generally understood
    confidence: C
    since: 2026.12.1
    limits: [{ max: 1, confidence: C, source: GB 3847-2018 as generally understood }]
    examples: [{ given: { category: N2, powertrain: ICE, fuel: diesel }, value: 2, expect: refer }]

  # Electric vehicles. GB/T 44500-2024 is voluntary, its thresholds are informative and a maker's figure comes first: never more than a warning.
  - id: ev.battery_temperature
    kind: measured
    presence: optional
    for: { powertrain: [BEV, PHEV, EREV, HEV, FCEV] }
    place: vehicle
    unit: C
    plausible: [-40, 200]
    text: { en: Greatest battery temperature while charging or discharging, zh: 动力蓄电池最高温度, ru: "Наибольшая температура тяговой батареи при зарядке или разрядке" }
    source: "GB/T 44500-2024, informative annex"
    confidence: A
    since: 2026.11.1
    limits:
      - { when: { chemistry: lfp }, max: 65, confidence: A, breach: warn, source: GB/T 44500-2024 }
      - { when: { chemistry: ternary }, max: 60, confidence: A, breach: warn, source: GB/T 44500-2024 }
    examples:
      - { given: { category: M1, powertrain: BEV, chemistry: lfp }, value: 66, expect: warn }
      - { given: { category: M1, powertrain: BEV, chemistry: ternary }, value: 60, expect: pass }
      - { given: { category: M1, powertrain: BEV }, value: 62, expect: warn }
  - id: ev.motor_temperature
    kind: measured
    presence: optional
    for: { powertrain: [BEV, PHEV, EREV, HEV, FCEV] }
    place: vehicle
    unit: C
    plausible: [-40, 300]
    text: { en: Greatest temperature of the drive motor, zh: 驱动电机最高温度, ru: "Наибольшая температура тягового двигателя" }
    source: "GB/T 44500-2024, informative annex"
    confidence: A
    since: 2026.11.1
    limits: [{ max: 175, confidence: A, breach: warn, source: GB/T 44500-2024 }]
    examples: [{ given: { category: M1, powertrain: BEV }, value: 176, expect: warn }]
  - id: ev.controller_temperature
    kind: measured
    presence: optional
    for: { powertrain: [BEV, PHEV, EREV, HEV, FCEV] }
    place: vehicle
    unit: C
    plausible: [-40, 300]
    text: { en: Greatest temperature of the motor controller, zh: 电机控制器最高温度, ru: "Наибольшая температура контроллера двигателя" }
    source: "GB/T 44500-2024, informative annex"
    confidence: A
    since: 2026.11.1
    limits: [{ max: 95, confidence: A, breach: warn, source: GB/T 44500-2024 }]
    examples: [{ given: { category: M1, powertrain: BEV }, value: 95, expect: pass }]
  - id: ev.dcdc_temperature
    kind: measured
    presence: optional
    for: { powertrain: [BEV, PHEV, EREV, HEV, FCEV] }
    place: vehicle
    unit: C
    plausible: [-40, 300]
    text: { en: Greatest temperature of the DC/DC converter, zh: DC/DC变换器最高温度, ru: "Наибольшая температура преобразователя DC/DC" }
    source: "GB/T 44500-2024, informative annex"
    confidence: A
    since: 2026.11.1
    limits: [{ max: 95, confidence: A, breach: warn, source: GB/T 44500-2024 }]
    examples: [{ given: { category: M1, powertrain: BEV }, value: 96, expect: warn }]
  - id: ev.state_of_health
    kind: recorded
    presence: expected
    for: { powertrain: [BEV, PHEV, EREV] }
    place: vehicle
    unit: "%"
    # Less is a share written as a number, such as 0.93, or was never read.
    plausible: [20, 120]
    text: { en: "Usable over rated capacity of the traction battery; no legal floor for export is known", zh: 动力蓄电池容量保持率, ru: "Полезная ёмкость тяговой батареи к номинальной; законный минимум для вывоза не известен" }
    source: GB/T 44500-2024 as reported
    confidence: B
    since: 2026.11.1
    examples: [{ given: { category: M1, powertrain: BEV }, value: 71, expect: recorded }]
  - id: ev.insulation_resistance
    kind: measured
    presence: optional
    for: { powertrain: [BEV, PHEV, EREV, HEV, FCEV] }
    place: vehicle
    unit: ohm/V
    plausible: [0, 1000000]
    text: { en: Insulation resistance over voltage, zh: 绝缘电阻, ru: "Сопротивление изоляции к напряжению" }
    source: "GB/T 44500-2024, electrical safety group; no figure read"
    confidence: C
    since: 2026.11.1
    limits: [{ min: 100, confidence: C, breach: refer, source: "GB 18384-2020 as generally understood, direct current" }]
    examples:
      - { given: { category: M1, powertrain: BEV }, value: 900, expect: pass }
      - { given: { category: M1, powertrain: BEV }, value: 0, expect: refer }
  - id: ev.insulation
    kind: measured
    presence: optional
    for: { powertrain: [BEV, PHEV, EREV, HEV, FCEV] }
    place: vehicle
    unit: Mohm
    plausible: [0, 100000]
    text: { en: "Insulation resistance as the instrument shows it, not divided by the voltage", zh: 绝缘电阻（绝对值）, ru: "Сопротивление изоляции по прибору, не делённое на напряжение" }
    source: "GB/T 44500-2024, electrical safety group; no figure read"
    confidence: C
    since: 2026.11.1
    # 100 ohm/V at the 1,000 V that no car's battery exceeds.
    limits: [{ min: 0.1, confidence: C, breach: refer, source: "GB 18384-2020 as generally understood, direct current" }]
    examples:
      - { given: { category: M1, powertrain: BEV }, value: 20, expect: pass }
      - { given: { category: M1, powertrain: BEV }, value: 0.05, expect: refer }

  # Raw bench values: kept, and ratios computed from them.
  - id: brake.force_left
    kind: recorded
    presence: optional
    place: axle
    unit: daN
    plausible: [0, 20000]
    text: { en: Greatest braking force of the left wheel, zh: 左轮最大制动力, ru: "Наибольшая тормозная сила левого колеса" }
    source: bench protocol
    confidence: B
    since: 2026.11.1
    examples: [{ given: { category: M1 }, position: axle1, value: 250, expect: recorded }]
  - id: brake.force_right
    kind: recorded
    presence: optional
    place: axle
    unit: daN
    plausible: [0, 20000]
    text: { en: Greatest braking force of the right wheel, zh: 右轮最大制动力, ru: "Наибольшая тормозная сила правого колеса" }
    source: bench protocol
    confidence: B
    since: 2026.11.1
    examples: [{ given: { category: M1 }, position: axle1, value: 250, expect: recorded }]
  - id: brake.difference
    kind: recorded
    presence: optional
    place: axle
    unit: daN
    plausible: [0, 20000]
    text: { en: Greatest difference between both wheels while the force builds up, zh: 过程差最大差值, ru: "Наибольшая разница между колёсами при нарастании силы" }
    source: bench protocol
    confidence: B
    since: 2026.11.1
    examples: [{ given: { category: M1 }, position: axle1, value: 20, expect: recorded }]
  - id: axle.load
    kind: recorded
    presence: optional
    place: axle
    unit: kg
    plausible: [1, 40000]
    text: { en: Load on the axle as weighed, zh: 轴荷, ru: "Взвешенная нагрузка на ось" }
    source: bench protocol
    confidence: B
    since: 2026.11.1
    examples: [{ given: { category: M1 }, position: axle1, value: 800, expect: recorded }]
