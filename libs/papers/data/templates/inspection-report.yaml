# The inspection report with the body's declaration. The forms in the annexes of WM/T 8 and WM/T 9 are not known.
title:
  zh: "二手车出口检测报告"
  en: "Inspection report of a used vehicle for export"
  ru: "Отчёт об осмотре подержанной машины для экспорта"
blocks:
  - warning: "{report.caution?}"
  - warning: "{report.findings?}"
  - fields:
      - { value: "{body.name}", wide: true }
      - { value: "{body.code}" }
      - { value: "{body.accreditations?}" }
      - { value: "{report.number}" }
      - { value: "{report.date}" }
      - { value: "{report.standard}", wide: true }
      - { label: { zh: "委托单位", en: "Client" }, value: "{exporter.name?}\n{report.client?}", wide: true }
      - { value: "{car.vin}" }
      - { label: { zh: "品牌、型号", en: "Brand, model" }, value: "{car.brand?} {car.model?}" }
      - { value: "{car.category}" }
      - { value: "{car.powertrain?}" }
      - { value: "{car.engine_number?}" }
      - { value: "{car.battery_id?}" }
      - { value: "{car.plate?}" }
      - { value: "{car.odometer?}" }
      - { value: "{report.inspector?}" }
      - { value: "{report.valid_until?}" }
      - { value: "{report.verdict}\n{report.findings?}", label: { zh: "按判定目录得出的结果", en: "Result by the catalogue" }, wide: true }
      - { value: "{report.claimed_verdict}", otherwise: { zh: "由检测机构填写：", en: "To be completed by the body:" }, wide: true }
  - paragraph:
      zh: "上述结果由通关按其判定目录计算。目录中的项目和限值取自 GB 7258、GB 38900、GB 18285、GB 3847 等通用标准，多为转引；目录未收录 WM/T 8-2022 和 WM/T 9-2022 的条文。车辆是否符合这两项标准，以检测机构自行作出的声明为准。"
      en: "Tongguan calculated this result by its catalogue. The items and limits come from GB 7258, GB 38900, GB 18285, GB 3847 and other general standards, mostly at second hand. The catalogue does not have the clauses of WM/T 8-2022 or WM/T 9-2022. Conformity with them is the inspection body's own statement."
  - heading: { zh: "检测结果", en: "Results" }
  - table:
      rows: items
      columns:
        - { value: "{item.name}" }
        - { value: "{item.value?}" }
        - { value: "{item.limit?}" }
        - { value: "{item.verdict}" }
        - { value: "{item.note?}" }
  - photographs: { zh: "照片", en: "Photographs" }
  - fields:
      - { value: "{report.catalogue}", wide: true }
      - { value: "{report.sha256}", wide: true }
  - signature:
      - { label: { zh: "检测机构（盖章）", en: "Inspection body (seal)" }, value: "{body.name}" }
  - new-page
  - heading: { zh: "检测机构声明", en: "Declaration of the inspection body" }
  - paragraph:
      zh: "本机构（{body.name}，统一社会信用代码 {body.code}）于 {report.date} 对车辆 {car.vin} 进行了检测，并出具编号为 {report.number} 的报告。本机构对报告的真实性和准确性负责。"
      en: "On {report.date} we ({body.name}, unified social credit code {body.code}) inspected the vehicle {car.vin} and issued report {report.number}. We answer for the truth and accuracy of the report."
  - paragraph:
      zh: "本机构声明：本机构不存在未整改的违法违规行为，无严重失信行为。"
      en: "We declare that we have no unrectified violations and no record of serious dishonesty."
  - signature:
      - { label: { zh: "检测机构（盖章）", en: "Inspection body (seal)" }, value: "{body.name}" }
