# The exporter's declaration on the destination's standards. No official form is known; the sentences are our own.
title:
  zh: "出口车辆符合出口目标市场准入标准的声明"
  en: "Declaration that the vehicles meet the standards of the destination market"
  ru: "Декларация о соответствии автомобилей требованиям страны назначения"
russian: true
blocks:
  - fields:
      - { value: "{exporter.name}\n{exporter.name_en?}", wide: true }
      - { value: "{exporter.code}" }
      - { value: "{exporter.authority?}" }
  - paragraph:
      zh: "本企业声明：下列二手车拟出口至{shipment.destination}，经对照该市场的技术、安全、环保准入要求及有关法律，符合本声明第一部分所列要求。第二部分所列事项尚待办理或确认，须由本企业或进口方在规定环节前完成。"
      en: "We declare that the used vehicles below are for export to {shipment.destination}. They were compared with that market's technical, safety and environmental rules and its law, and meet the requirements in part 1. The steps in part 2 are still open, and we or the importer must complete them when they are due."
      ru: "Мы заявляем, что перечисленные подержанные автомобили предназначены для вывоза; страна назначения: {shipment.destination}. Они проверены по техническим, экологическим и правовым требованиям и требованиям безопасности этого рынка и отвечают требованиям части 1. Пункты части 2 ещё не закрыты; мы или импортёр должны выполнить их в установленные сроки."
  - table:
      rows: cars
      columns:
        - { value: "{car.index}" }
        - { value: { zh: "{car.brand}", en: "{car.brand_en?}" } }
        - { value: "{car.model}" }
        - { value: "{car.vin}" }
        - { value: "{shipment.destination}" }
  - heading: { zh: "一、已核对并符合的要求", en: "1. Requirements that were checked and are met", ru: "1. Проверенные и выполненные требования" }
  - table:
      rows: met_rules
      if_empty: { zh: "目前没有可确认已符合的要求。", en: "No requirement is known to be met yet.", ru: "Пока нет требований, выполнение которых подтверждено." }
      columns:
        - { value: "{rule.text}" }
        - { value: "{rule.instrument?}" }
        - { value: "{rule.cars}" }
  - heading: { zh: "二、尚待办理或确认的事项", en: "2. Steps that are still open", ru: "2. Незакрытые пункты" }
  - table:
      rows: open_rules
      if_empty: { zh: "无。", en: "None.", ru: "Нет." }
      columns:
        - { value: "{rule.text}" }
        - { value: "{rule.status}" }
        - { value: "{rule.cars}" }
  - paragraph:
      zh: "核对依据为通关规则包 {rules.version} 及本企业提供的资料；规则包未收录的要求未经核对。"
      en: "The check used Tongguan's rule pack {rules.version} and the data that we supplied. Requirements outside that pack were not checked."
      ru: "Проверка выполнена по пакету правил Tongguan {rules.version} и предоставленным нами данным. Требования вне этого пакета не проверялись."
  - paragraph:
      zh: "本企业保证上述车辆{findings.exception?}车况良好，所提交的材料真实、完整。如有不实，本企业承担相应法律责任。"
      en: "We confirm that the vehicles are in sound condition{findings.exception?}, and that the papers we submit are true and complete. We are liable for a false declaration."
      ru: "Мы подтверждаем, что автомобили исправны{findings.exception?}, а представленные документы достоверны и полны. Мы несём ответственность за недостоверное заявление."
  - table:
      rows: cars_with_findings
      columns:
        - { value: "{car.vin}" }
        - { value: "{car.findings}" }
  - signature:
      - { label: { zh: "声明企业（盖章）", en: "Declaring company (seal)", ru: "Заявитель (печать)" }, value: "{exporter.name}" }
      - { value: "{print.date}" }
