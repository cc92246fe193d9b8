# What the forwarder needs to book electric and hybrid cars. It is not the carrier's dangerous-goods declaration.
title: { zh: "危险货物信息单", en: "Dangerous-goods data for the carrier", ru: "Сведения об опасном грузе для перевозчика" }
russian: true
workbook: true
landscape: true
blocks:
  - fields:
      - { label: { zh: "托运人", en: "Shipper", ru: "Грузоотправитель" }, value: "{exporter.name}\n{exporter.name_en?}" }
      - { label: { zh: "收货人", en: "Consignee", ru: "Грузополучатель" }, value: "{buyer.name?}" }
      - { value: "{shipment.destination}" }
      - { value: "{shipment.transport?}" }
  - table:
      rows: cars
      columns:
        - { value: "{car.index}" }
        - { value: "{car.vin}" }
        - { label: { zh: "品牌、型号", en: "Brand, model", ru: "Марка, модель" }, value: "{car.brand} {car.brand_en?} {car.model}" }
        - { value: "{car.powertrain}" }
        - { value: "{car.un_number}" }
        - { value: "{car.shipping_name}" }
        - { value: "{car.hazard_class}" }
        - { value: "{car.battery_kwh?}" }
        - { value: "{car.mass_kg}", total: "{total.mass_kg}" }
  - table:
      rows: carrier_requirements
      columns:
        - { value: "{requirement.entries}" }
        - { value: "{requirement.text}" }
  - signature:
      - { label: { zh: "托运人（盖章）", en: "Shipper (seal)", ru: "Грузоотправитель (печать)" }, value: "{exporter.name}" }
      - { value: "{print.date}" }
