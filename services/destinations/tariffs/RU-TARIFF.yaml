# Import charges of Russia. The format is described in docs/reference/tariffs.md.
market: RU-TARIFF
kind: tariff
name: { en: "Import charges of Russia", zh: "俄罗斯进口税费" }
extends: [EAEU-CV-TARIFF]
version: 2027.1.1
as_of: 2026-12-27
tariff:
  currency: RUB
  commercial_vehicles: [truck, bus, trailer]
  from: 2025-12-01
  to: 2028-12-31
  review: 2027-01-15
  names:
    hp_160: { en: "160 hp (117.68 kW)", zh: "160马力（117.68千瓦）", ru: "160 л. с. (117,68 кВт)" }
    hp_80: { en: "80 hp (58.84 kW) of 30-minute power", zh: "30分钟功率80马力（58.84千瓦）", ru: "30-минутная мощность 80 л. с. (58,84 кВт)" }
    excise_rates:
      en: "excise rates of 2028"
      zh: "2028年的消费税税率"
      ru: "ставки акциза 2028 года"
      kind: yearly
      last_day: 2028-12-31
      source: ru_excise
      when: '!single_rate && !truck && !bus && !trailer'
    recycling_rates:
      en: "recycling fee of 2030"
      zh: "2030年的报废回收费标准"
      ru: "утильсбор по ставкам 2030 года"
      kind: yearly
      last_day: 2030-12-31
      source: xonta
      when: '!truck && !bus && !trailer'
    commercial_recycling_rates:
      en: "recycling fee of trucks and buses of 2026 with an estimated rise"
      zh: "2026年货车和客车的报废回收费标准加估计涨幅"
      ru: "утильсбор грузовиков и автобусов 2026 года с оценкой индексации"
      kind: yearly
      last_day: 2026-12-31
      source: ru_trucks
      when: 'truck || bus'
  notes:
    thirty_minute_power:
      en: "The 30-minute power is not documented. Tested models have 25 to 54 % of their peak power; laboratories then take 45 %."
      zh: "未提供30分钟功率。已测车型为峰值功率的25%至54%；无文件时实验室按45%计。"
      ru: "30-минутная мощность не подтверждена. У испытанных моделей она составляет 25–54 % пиковой; без документов лаборатории принимают 45 %."
    hybrid_excise:
      en: "Sources differ on whether the excise of a hybrid counts the engine, the motor or both."
      zh: "混合动力车的消费税按发动机、电机还是两者之和计算，各来源说法不一。"
      ru: "Источники расходятся в том, считается ли акциз гибрида по двигателю, электромотору или их сумме."
    preferential:
      en: "The preferential recycling fee is for one car in 12 months, which must not be sold within 12 months."
      zh: "优惠报废回收费限12个月内一辆，且12个月内不得转售。"
      ru: "Льготный утильсбор действует для одного автомобиля за 12 месяцев, который нельзя продавать в течение 12 месяцев."
    excise_2028:
      en: "The excise from 2028 is unverified: it comes from a transcription of the Tax Code, and later amendments were not checked."
      zh: "2028年起的消费税未经核实：数据来自税法典的转录，未核对其后的修订。"
      ru: "Акциз с 2028 года не проверен: он взят из пересказа Налогового кодекса, последующие поправки не сверялись."
    indexation:
      en: "The recycling fee of trucks and buses is known for 2026, from one source. It rises by 10 to 20 % every January until 2030."
      zh: "货车和客车的报废回收费仅查到2026年的标准（单一来源）；至2030年每年1月上调10%至20%。"
      ru: "Утильсбор за грузовики и автобусы известен на 2026 год, по одному источнику. До 2030 года он растёт на 10–20 % каждый январь."
    carriers:
      en: "The lower recycling fee needs a confirmation that the tractor unit serves international haulage."
      zh: "较低的报废回收费须证明牵引车用于国际运输。"
      ru: "Для пониженного утильсбора нужно подтвердить, что тягач используется в международных перевозках."
    trailer_recycling:
      en: "Heavy trailers pay a recycling fee, whose amount was not found."
      zh: "重型挂车须缴报废回收费，金额未查到。"
      ru: "За тяжёлые прицепы платят утильсбор; его размер не найден."
  values:
    motor_power: 'given(power_30min_kw, motor_power_kw * either(0.25, 0.54, "thirty_minute_power"))'
    recycling_power: 'electric ? motor_power : parallel_hybrid ? power_kw + motor_power : power_kw'
    excise_power: >-
      battery ? motor_power
      : series_hybrid ? either(motor_power, power_kw + motor_power, "hybrid_excise")
      : parallel_hybrid ? either(power_kw, power_kw + motor_power, "hybrid_excise")
      : power_kw
    preferential: 'private && !repeated_import && (electric ? recycling_power <= 58.84 : engine_cc <= 3000 && recycling_power <= 117.68)'
    recycling_base: 20000
    electric_coefficient: >-
      age <= 3
      ? (year < 2026 ? recycling_electric.young_2025 : year < 2027 ? recycling_electric.young_2026 : year < 2028 ? recycling_electric.young_2027
      : year < 2029 ? recycling_electric.young_2028 : year < 2030 ? recycling_electric.young_2029 : recycling_electric.young_2030)
      : (year < 2026 ? recycling_electric.old_2025 : year < 2027 ? recycling_electric.old_2026 : year < 2028 ? recycling_electric.old_2027
      : year < 2029 ? recycling_electric.old_2028 : year < 2030 ? recycling_electric.old_2029 : recycling_electric.old_2030)
    engine_coefficient: >-
      age <= 3
      ? (year < 2026 ? recycling_engine.young_2025 : year < 2027 ? recycling_engine.young_2026 : year < 2028 ? recycling_engine.young_2027
      : year < 2029 ? recycling_engine.young_2028 : year < 2030 ? recycling_engine.young_2029 : recycling_engine.young_2030)
      : (year < 2026 ? recycling_engine.old_2025 : year < 2027 ? recycling_engine.old_2026 : year < 2028 ? recycling_engine.old_2027
      : year < 2029 ? recycling_engine.old_2028 : year < 2030 ? recycling_engine.old_2029 : recycling_engine.old_2030)
    commercial_base: 150000
    indexed: 'either(indexation.least, indexation.most, "indexation")'
    truck_coefficient: >-
      tractor_unit
      ? (age <= 3 ? recycling_trucks.young_tractor_unit : recycling_trucks.old_tractor_unit)
      : (age <= 3 ? recycling_trucks.young : recycling_trucks.old)
    carrier_coefficient: 'age <= 3 ? recycling_carriers.young : recycling_carriers.old'
    bus_coefficient: 'electric ? (age <= 3 ? 20.57 : 20.76) : (age <= 3 ? recycling_buses.young : recycling_buses.old)'
    # The decree's table for private persons differs from the general one in this cell.
    private_surplus: 'private && engine_cc <= 1000 && age > 3 && recycling_power <= 139.75 ? 0.01 : 0'
  tables:
    customs_fees:
      by: [year, value]
      columns: [roubles]
      rows:
        - [2025, any, unknown]
        - [any, 200000, 1231]
        - [any, 450000, 2462]
        - [any, 1200000, 4924]
        - [any, 2700000, 13541]
        - [any, 4200000, 18465]
        - [any, 5500000, 21344]
        - [any, 10000000, 49240]
        - [any, any, 73860]
    # Roubles per 0.75 kW. The rate of the band applies to the whole power.
    excise_rates:
      by: [excise_power]
      columns: [in_2026, in_2027, in_2028]
      rows:
        - [67.5, 0, 0, 0]
        - [112.5, 64, 67, 70]
        - [150, 613, 638, 664]
        - [225, 1004, 1044, 1086]
        - [300, 1711, 1779, 1850]
        - [375, 1771, 1842, 1916]
        - [any, 1829, 1902, 1978]
    # Each year's column is copied from the decree: they are not multiples of each other. "Young" is up to 3 years.
    recycling_electric:
      by: [recycling_power]
      columns: [young_2025, old_2025, young_2026, old_2026, young_2027, old_2027, young_2028, old_2028, young_2029, old_2029, young_2030, old_2030]
      rows:
        - [58.84, 33.37, 58.7, 40.04, 70.44, 44.05, 77.48, 48.45, 85.23, 53.3, 93.76, 58.63, 103.13]
        - [73.55, 41.3, 68.4, 49.56, 82.08, 54.52, 90.29, 59.97, 99.32, 65.96, 109.25, 72.56, 120.17]
        - [95.61, 54.9, 79.7, 65.88, 95.64, 72.47, 105.2, 79.71, 115.72, 87.69, 127.3, 96.45, 140.03]
        - [117.68, 65.0, 92.8, 78.0, 111.36, 85.8, 122.5, 94.38, 134.75, 103.82, 148.22, 114.2, 163.04]
        - [139.75, 77.0, 108.1, 92.4, 129.72, 101.64, 142.69, 111.8, 156.96, 122.98, 172.66, 135.28, 189.92]
        - [161.81, 91.4, 126.0, 109.68, 151.2, 120.65, 166.32, 132.71, 182.95, 145.98, 201.25, 160.58, 221.37]
        - [183.88, 108.3, 146.8, 129.96, 176.16, 142.96, 193.78, 157.25, 213.15, 172.98, 234.47, 190.27, 257.92]
        - [205.94, 128.3, 171.0, 153.96, 205.2, 169.36, 225.72, 186.29, 248.29, 204.92, 273.12, 225.41, 300.43]
        - [any, 152.0, 199.2, 182.4, 239.04, 200.64, 262.94, 220.7, 289.24, 242.77, 318.16, 267.05, 349.98]
    recycling_engine:
      by: [engine_cc, recycling_power]
      columns: [young_2025, old_2025, young_2026, old_2026, young_2027, old_2027, young_2028, old_2028, young_2029, old_2029, young_2030, old_2030]
      rows:
        - [1000, 117.68, 12.4, 23.0, 14.88, 27.6, 16.37, 30.36, 18.0, 33.4, 19.81, 36.74, 21.79, 40.41]
        - [1000, 139.75, 12.8, 23.69, 15.36, 28.43, 16.9, 31.27, 18.59, 34.4, 20.44, 37.84, 22.49, 41.62]
        - [1000, 161.81, 13.2, 24.4, 15.84, 29.28, 17.42, 32.21, 19.17, 35.43, 21.08, 38.97, 23.19, 42.87]
        - [1000, 183.88, 13.5, 25.1, 16.2, 30.12, 17.82, 33.13, 19.6, 36.45, 21.56, 40.09, 23.72, 44.1]
        - [1000, any, 14.4, 25.1, 17.28, 30.12, 19.01, 33.13, 20.91, 36.45, 23.0, 40.09, 25.3, 44.1]
        - [2000, 117.68, 33.37, 58.7, 40.04, 70.44, 44.04, 77.48, 48.45, 85.23, 53.29, 93.76, 58.62, 103.13]
        - [2000, 139.75, 37.5, 62.2, 45.0, 74.64, 49.5, 82.1, 54.45, 90.31, 59.9, 99.35, 65.88, 109.28]
        - [2000, 161.81, 39.7, 66.0, 47.64, 79.2, 52.4, 87.12, 57.64, 95.83, 63.41, 105.42, 69.75, 115.96]
        - [2000, 183.88, 42.1, 69.9, 50.52, 83.88, 55.57, 92.27, 61.13, 101.49, 67.24, 111.64, 73.97, 122.81]
        - [2000, 205.94, 47.6, 76.6, 57.12, 91.92, 62.83, 101.11, 69.12, 111.22, 76.03, 122.35, 83.63, 134.58]
        - [2000, 228.0, 53.8, 83.8, 64.56, 100.56, 71.02, 110.62, 78.12, 121.68, 85.93, 133.85, 94.52, 147.23]
        - [2000, 250.07, 60.8, 91.8, 72.96, 110.16, 80.26, 121.18, 88.28, 133.29, 97.11, 146.62, 106.82, 161.29]
        - [2000, 272.13, 69.3, 100.5, 83.16, 120.6, 91.48, 132.66, 100.62, 145.93, 110.69, 160.52, 121.75, 176.57]
        - [2000, 294.2, 79.0, 110.0, 94.8, 132.0, 104.28, 145.2, 114.71, 159.72, 126.18, 175.69, 138.8, 193.26]
        - [2000, 316.26, 90.0, 120.5, 108.0, 144.6, 118.8, 159.06, 130.68, 174.97, 143.75, 192.46, 158.12, 211.71]
        - [2000, 338.33, 102.7, 132.0, 123.24, 158.4, 135.56, 174.24, 149.12, 191.66, 164.03, 210.83, 180.44, 231.91]
        - [2000, 367.75, 117.0, 144.5, 140.4, 173.4, 154.44, 190.74, 169.88, 209.81, 186.87, 230.8, 205.56, 253.87]
        - [2000, any, 133.4, 158.2, 160.08, 189.84, 176.09, 208.82, 193.7, 229.71, 213.07, 252.68, 234.37, 277.94]
        - [3000, 117.68, 93.77, 141.97, 112.52, 170.36, 123.78, 187.4, 136.15, 206.14, 149.77, 226.75, 164.75, 249.43]
        - [3000, 139.75, 96.11, 144.0, 115.34, 172.8, 126.87, 190.08, 139.56, 209.09, 153.51, 230.0, 168.87, 253.0]
        - [3000, 161.81, 98.5, 145.9, 118.2, 175.08, 130.02, 192.59, 143.02, 211.85, 157.32, 233.03, 173.06, 256.33]
        - [3000, 183.88, 100.1, 148.0, 120.12, 177.6, 132.13, 195.36, 145.35, 214.9, 159.88, 236.39, 175.87, 260.02]
        - [3000, 205.94, 105.0, 152.5, 126.0, 183.0, 138.6, 201.3, 152.46, 221.43, 167.71, 243.57, 184.48, 267.93]
        - [3000, 228.0, 109.2, 157.1, 131.04, 188.52, 144.14, 207.37, 158.56, 228.11, 174.41, 250.92, 191.86, 276.01]
        - [3000, 250.07, 113.6, 161.4, 136.32, 193.68, 149.95, 213.05, 164.95, 234.35, 181.44, 257.79, 199.59, 283.57]
        - [3000, 272.13, 118.1, 165.9, 141.72, 199.08, 155.89, 218.99, 171.48, 240.89, 188.63, 264.98, 207.49, 291.47]
        - [3000, 294.2, 122.9, 170.6, 147.48, 204.72, 162.23, 225.19, 178.45, 247.71, 196.3, 272.48, 215.93, 299.73]
        - [3000, 316.26, 127.8, 175.4, 153.36, 210.48, 168.7, 231.53, 185.57, 254.68, 204.12, 280.15, 224.53, 308.16]
        - [3000, 338.33, 132.9, 180.3, 159.48, 216.36, 175.43, 238.0, 192.97, 261.8, 212.27, 287.98, 233.49, 316.77]
        - [3000, 367.75, 138.2, 185.3, 165.84, 222.36, 182.42, 244.6, 200.67, 269.06, 220.73, 295.96, 242.81, 325.56]
        - [3000, any, 143.7, 190.5, 172.44, 228.6, 189.68, 251.46, 208.65, 276.61, 229.52, 304.27, 252.47, 334.69]
        - [3500, 117.68, 107.67, 164.84, 129.2, 197.81, 142.12, 217.59, 156.34, 239.35, 171.97, 263.28, 189.17, 289.61]
        - [3500, 139.75, 109.8, 166.7, 131.76, 200.04, 144.94, 220.04, 159.43, 242.05, 175.37, 266.25, 192.91, 292.88]
        - [3500, 161.81, 112.0, 168.5, 134.4, 202.2, 147.84, 222.42, 162.62, 244.66, 178.89, 269.13, 196.78, 296.04]
        - [3500, 183.88, 114.3, 170.3, 137.16, 204.36, 150.88, 224.8, 165.96, 247.28, 182.56, 272.0, 200.82, 299.2]
        - [3500, 205.94, 117.1, 172.7, 140.52, 207.24, 154.57, 227.96, 170.03, 250.76, 187.03, 275.84, 205.74, 303.42]
        - [3500, 228.0, 120.0, 177.0, 144.0, 212.4, 158.4, 233.64, 174.24, 257.0, 191.66, 282.7, 210.83, 310.97]
        - [3500, 250.07, 126.6, 181.5, 151.92, 217.8, 167.11, 239.58, 183.82, 263.54, 202.21, 289.89, 222.43, 318.88]
        - [3500, 272.13, 133.6, 186.9, 160.32, 224.28, 176.35, 246.71, 193.99, 271.38, 213.39, 298.52, 234.72, 328.37]
        - [3500, 294.2, 141.0, 192.5, 169.2, 231.0, 186.12, 254.1, 204.73, 279.51, 225.21, 307.46, 247.73, 338.21]
        - [3500, 316.26, 148.7, 198.3, 178.44, 237.96, 196.28, 261.76, 215.91, 287.93, 237.5, 316.72, 261.25, 348.4]
        - [3500, 338.33, 156.9, 204.2, 188.28, 245.04, 207.11, 269.54, 227.82, 296.5, 250.6, 326.15, 275.66, 358.76]
        - [3500, 367.75, 165.5, 210.4, 198.6, 252.48, 218.46, 277.73, 240.31, 305.5, 264.34, 336.05, 290.77, 369.66]
        - [3500, any, 174.6, 216.7, 209.52, 260.04, 230.47, 286.04, 253.52, 314.65, 278.87, 346.11, 306.76, 380.72]
        - [any, 117.68, 137.11, 180.24, 164.53, 216.29, 180.99, 237.92, 199.08, 261.71, 218.99, 287.88, 240.89, 316.67]
        - [any, 139.75, 139.4, 182.9, 167.28, 219.48, 184.01, 241.43, 202.41, 265.57, 222.65, 292.13, 244.91, 321.34]
        - [any, 161.81, 141.8, 185.7, 170.16, 222.84, 187.18, 245.12, 205.89, 269.64, 226.48, 296.6, 249.13, 326.26]
        - [any, 183.88, 144.2, 188.5, 173.04, 226.2, 190.34, 248.82, 209.38, 273.7, 230.32, 301.07, 253.35, 331.18]
        - [any, 205.94, 147.1, 192.8, 176.52, 231.36, 194.17, 254.5, 213.59, 279.95, 234.95, 307.94, 258.44, 338.73]
        - [any, 228.0, 150.0, 197.2, 180.0, 236.64, 198.0, 260.3, 217.8, 286.33, 239.58, 314.97, 263.54, 346.46]
        - [any, 250.07, 155.3, 208.0, 186.36, 249.6, 205.0, 274.56, 225.5, 302.02, 248.05, 332.22, 272.85, 365.44]
        - [any, 272.13, 160.73, 219.5, 192.88, 263.4, 212.16, 289.74, 233.38, 318.71, 256.72, 350.59, 282.39, 385.64]
        - [any, 294.2, 166.4, 231.6, 199.68, 277.92, 219.65, 305.71, 241.61, 336.28, 265.77, 369.91, 292.35, 406.9]
        - [any, 316.26, 172.2, 244.3, 206.64, 293.16, 227.3, 322.48, 250.03, 354.72, 275.04, 390.2, 302.54, 429.22]
        - [any, 338.33, 178.2, 257.8, 213.84, 309.36, 235.22, 340.3, 258.75, 374.33, 284.62, 411.76, 313.08, 452.93]
        - [any, 367.75, 184.4, 272.0, 221.28, 326.4, 243.41, 359.04, 267.75, 394.94, 294.52, 434.44, 323.98, 477.88]
        - [any, any, 190.9, 286.9, 229.08, 344.28, 251.99, 378.71, 277.19, 416.58, 304.91, 458.24, 335.4, 504.06]
    # Of trucks and buses, only the coefficients of 2026 were found.
    recycling_trucks:
      by: [gross_mass_kg]
      columns: [young, old, young_tractor_unit, old_tractor_unit]
      rows:
        - [2500, 6.13, 8.91, 6.13, 8.91]
        - [3500, 6.6, 9.61, 6.6, 9.61]
        - [5000, 6.91, 10.29, 6.91, 10.29]
        - [8000, 7.2, 16.46, 7.2, 16.46]
        - [12000, 10.2, 27.81, 10.2, 27.81]
        - [20000, 11.58, 40.46, 19.83, 80.88]
        - [any, 31.53, 66.44, 31.53, 66.44]
    recycling_carriers:
      by: [gross_mass_kg]
      columns: [young, old]
      rows:
        - [20000, 5.67, 23.13]
        - [any, 6.68, 13.57]
    recycling_buses:
      by: [engine_cc]
      columns: [young, old]
      rows:
        - [2500, 6.46, 6.54]
        - [5000, 22.73, 34.41]
        - [10000, 25.38, 32.58]
        - [any, 29.35, 46.2]
    # Every January until 2030 they rise by 10 to 20 %.
    indexation:
      by: [year]
      columns: [least, most]
      rows:
        - [2025, unknown, unknown]
        - [2026, 1, 1]
        - [2027, 1.1, 1.2]
        - [2028, 1.21, 1.44]
        - [2029, 1.331, 1.728]
        - [any, 1.4641, 2.0736]
  sources:
    avtocena: { kind: secondary, title: "Tests of a Russian calculator", url: "https://github.com/jeep-jim/AvtoCena" }
    fns: { kind: official_page, title: "Russian Federal Tax Service on the VAT rate of 2026", url: "https://www.nalog.gov.ru/rn26/news/smi/16596761/" }
    maxgroup: { kind: secondary, title: "Rule set of a Russian importer, with worked cases", url: "https://github.com/VSELEZNEV54/maxgroup" }
    ria: { kind: secondary, title: "News report on the yearly rise of Russia's recycling fee", url: "https://ria.ru/20260101/rossija-2065893048.html" }
    ru_buses: { kind: secondary, title: "Transcription of Russian Decree 1291, section IV, for 2026", url: "https://github.com/RedGradient/AutohomeParser/blob/7ae1138903c57a96581ba17ec98d38ccb1a107ba/autohome/import_duty/recycling_fee_section_iv.py" }
    ru_excise: { kind: secondary, title: "Transcription of the Russian Tax Code's excise on cars for 2026 to 2028", url: "https://github.com/RedGradient/AutohomeParser/blob/3416f1260efb40288f06dba7ef483af83bb4eb82/autohome/import_duty/excise_rates.py" }
    ru_trucks: { kind: secondary, title: "Transcription of Russian Decree 1291, section II, for 2026", url: "https://github.com/RedGradient/AutohomeParser/blob/a67fd7e691a3cc52507828ec9dc2c7a6864b2dfb/autohome/import_duty/recycling_fee_section_ii.py" }
    ru1637: { kind: legal_text, title: "Russian Decree 1637, as amended by Decree 1638", url: "https://law.tks.ru/document/778729" }
    xonta: { kind: secondary, title: "Transcription of Russian Decree 1291, as amended by Decree 1713", url: "https://github.com/mrsergeiluzhnov/xonta-customs-mcp" }
  lines:
    - id: excise
      when: '!single_rate && year >= 2028'
      base: 'excise_power / 0.75'
      rate: excise_rates.in_2028
      per: horsepower
      sources: [ru_excise]
      confidence: low
      note: excise_2028
    - id: excise
      when: '!single_rate'
      base: 'excise_power / 0.75'
      rate: 'year < 2026 ? unknown : year < 2027 ? excise_rates.in_2026 : excise_rates.in_2027'
      per: horsepower
      sources: [maxgroup, ru_excise]
      confidence: high
    - id: vat
      when: '!single_rate'
      base: 'value + duty + excise'
      percent: 'year < 2026 ? unknown : 22'
      sources: [fns, maxgroup, avtocena]
      confidence: high
    - { id: vat, for: [truck, bus, trailer], base: 'value + duty', percent: 'year < 2026 ? unknown : 22', sources: [fns], confidence: high }
    - id: customs_fee
      for: [car, truck, bus, trailer]
      amount: customs_fees.roubles
      sources: [ru1637, maxgroup]
      confidence: high
    - id: recycling
      when: preferential
      base: recycling_base
      rate: 'age <= 3 ? 0.17 : 0.26'
      sources: [xonta, maxgroup]
      confidence: high
      note: preferential
    - id: recycling
      base: recycling_base
      rate: 'electric ? electric_coefficient : engine_coefficient + private_surplus'
      sources: [xonta, maxgroup]
      confidence: high
    - id: recycling
      for: [truck]
      when: 'licensed_carrier && tractor_unit && gross_mass_kg > 12000'
      base: commercial_base
      rate: 'either(carrier_coefficient, truck_coefficient, "carriers") * indexed'
      sources: [ru_trucks, ria]
      confidence: medium
    - { id: recycling, for: [truck], base: commercial_base, rate: 'truck_coefficient * indexed', sources: [ru_trucks, ria], confidence: medium, note: indexation }
    - { id: recycling, for: [bus], base: commercial_base, rate: 'bus_coefficient * indexed', sources: [ru_buses, ria], confidence: medium, note: indexation }
    - { id: recycling, for: [trailer], amount: unknown, sources: [ria], confidence: low, note: trailer_recycling }
  thresholds:
    - { id: hp_160, of: power_kw, at: 117.68, within: 18 }
    - { id: hp_80, of: power_30min_kw, at: 58.84, within: 10 }
    - { id: three_litres, of: engine_cc, at: 3000, within: 200 }
  examples:
    # Exactly 160 hp still has the preferential fee.
    - given: { day: 2026-12-01, private: true, manufactured: 2022-06-10, engine_cc: 1987, power_kw: 117.68, price: 1500000 }
      rates: { EUR: 100 }
      expect: { duty: 536490, customs_fee: 13541, recycling: 5200, vat: none, total: 555231 }
    - given: { day: 2026-12-31, private: true, manufactured: 2022-06-10, engine_cc: 1987, power_kw: 131, price: 1500000 }
      expect: { duty: 5365 EUR, recycling: 1492800, total: none }
    - given: { day: 2027-01-01, private: true, manufactured: 2022-06-10, engine_cc: 1987, power_kw: 131 }
      rates: { EUR: 100 }
      expect: { recycling: 1642000, customs_fee: 1231 to 73860 }
    - given: { day: 2028-01-01, private: true, manufactured: 2022-06-10, engine_cc: 1987, power_kw: 131 }
      expect: { recycling: 1806200 }
    - given: { day: 2028-01-04, private: false, manufactured: 2025-03-01, engine_cc: 1500, power_kw: 90 }
      expect: { excise: 8400, recycling: 969000 }
    # After the last day the excise stays, and the recycling fee follows the decree.
    - given: { day: 2031-01-01, private: false, manufactured: 2025-03-01, engine_cc: 1500, power_kw: 90 }
      expect: { excise: 8400, recycling: 2062600 }
    # The third anniversary is the last day of the young band.
    - given: { day: 2026-06-10, private: true, manufactured: 2023-06-10, engine_cc: 1500, power_kw: 90, price: 1000000 }
      rates: { EUR: 100 }
      expect: { duty: 525000, recycling: 3400 }
    - given: { day: 2026-06-11, private: true, manufactured: 2023-06-10, engine_cc: 1500, power_kw: 90, price: 1000000 }
      rates: { EUR: 100 }
      expect: { duty: 255000, recycling: 5200 }
    - given: { day: 2026-12-01, private: true, powertrain: battery, manufactured: 2025-03-01, power_kw: 130, price: 2000000 }
      expect: { duty: 300000, recycling: 3400 to 991200 }
    # A second car within the year pays the commercial fee, but keeps the single rate.
    - given: { day: 2026-12-01, private: true, repeated_import: true, manufactured: 2022-06-10, engine_cc: 1197, power_kw: 85 }
      expect: { duty: 2035 EUR, recycling: 1408800 }
    # Motors of 300 kW have a 30-minute power of 75 to 162 kW.
    - given: { day: 2026-12-01, private: true, powertrain: series_hybrid, manufactured: 2025-03-01, power_kw: 113, motor_power_kw: 300 }
      expect: { recycling: 1317600 to 2599200 }
    # A parallel hybrid adds its motor to an engine of less than 160 hp.
    - given: { day: 2026-12-01, private: true, powertrain: hybrid, manufactured: 2025-03-01, engine_cc: 1800, power_kw: 100, power_30min_kw: 25 }
      expect: { recycling: 900000 }
    - given: { day: 2026-12-01, private: false, manufactured: 2025-03-01, engine_cc: 1500, power_kw: 90, price: 900000, freight: 100000 }
      expect: { duty: 150000, excise: 7680, vat: 254690, customs_fee: 4924, recycling: 800800, total: 1218094 }
    - given: { day: 2026-12-01, category: N3, body: truck, diesel: true, gross_mass_kg: 25000, engine_cc: 9726, manufactured: 2019-03-01, price: 1300000 }
      rates: { EUR: 100 }
      expect: { duty: 972600, excise: none, vat: 499972, recycling: 9966000, total: 11452113 }
    - given: { day: 2027-02-01, category: N3, body: tractor_unit, diesel: true, gross_mass_kg: 18000, engine_cc: 11596, manufactured: 2024-08-01, price: 4000000 }
      expect: { duty: 200000, recycling: 3271950 to 3569400 }
    # A private person's pickup takes neither the single rate nor the preferential recycling fee.
    - given: { day: 2026-12-01, category: N1, private: true, diesel: true, gross_mass_kg: 2900, engine_cc: 1996, manufactured: 2020-05-01, price: 200000, freight: 50000 }
      rates: { EUR: 100 }
      expect: { duty: 25948, vat: 49709, recycling: 1441500 }
    - given: { day: 2026-12-01, category: M3, powertrain: battery, manufactured: 2021-06-01, price: 3000000 }
      expect: { duty: 300000, recycling: 3114000 }
