# The packing list. No form is prescribed. Cars travel unpacked, so gross and net weight are the kerb mass.
title: { zh: "装箱单", en: "Packing list", ru: "Упаковочный лист" }
russian: true
workbook: true
landscape: true
blocks:
  - fields:
      - label: { zh: "卖方", en: "Seller", ru: "Продавец" }
        value: "{exporter.name}\n{exporter.name_en?}\n{exporter.address}\n{exporter.address_en?}"
      - { value: "{buyer.name}\n{buyer.address}" }
      - { value: "{contract.number}" }
      - { value: "{invoice.number?}" }
      - { value: "{shipment.port_of_loading?}" }
      - { value: "{shipment.port_of_discharge?}" }
      - { value: "{shipment.destination}" }
      - { label: { zh: "包装", en: "Packing", ru: "Упаковка" }, value: { zh: "裸装", en: "Unpacked", ru: "Без упаковки" } }
  - table:
      rows: cars
      columns:
        - { value: "{car.index}" }
        - label: { zh: "二手车品牌、型号", en: "Used vehicle: brand, model", ru: "Подержанный автомобиль: марка, модель" }
          value: "{car.brand} {car.brand_en?} {car.model}"
        - { value: "{car.vin}" }
        - { value: "{car.engine_number?}" }
        - { value: "{car.year}" }
        - { value: "{car.odometer_km}" }
        - { value: "{car.un_number?}" }
        - { label: { zh: "件数", en: "Pieces", ru: "Мест" }, value: "1", total: "{total.cars}" }
        - { label: { zh: "净重（千克）", en: "Net weight (kg)", ru: "Нетто (кг)" }, value: "{car.mass_kg}", total: "{total.mass_kg}" }
        - { label: { zh: "毛重（千克）", en: "Gross weight (kg)", ru: "Брутто (кг)" }, value: "{car.mass_kg}", total: "{total.mass_kg}" }
  - signature:
      - { label: { zh: "卖方（盖章）", en: "Seller (seal)", ru: "Продавец (печать)" }, value: "{exporter.name}" }
      - { value: "{print.date}" }
