# The commercial invoice. No form is prescribed.
title: { zh: "商业发票", en: "Commercial invoice", ru: "Коммерческий счёт" }
russian: true
workbook: true
blocks:
  - fields:
      - label: { zh: "卖方", en: "Seller", ru: "Продавец" }
        value: "{exporter.name}\n{exporter.name_en?}\n{exporter.address}\n{exporter.address_en?}\n{exporter.phone?}"
        wide: true
      - { value: "{buyer.name}\n{buyer.address}", wide: true }
      - { value: "{invoice.number}", otherwise: "{print.number}" }
      - { value: "{print.date}" }
      - { value: "{contract.number}" }
      - { value: "{contract.date}" }
      - { value: "{contract.incoterm} {contract.incoterm_place?}" }
      - { value: "{contract.payment?}" }
      - { value: "{shipment.port_of_loading?}" }
      - { value: "{shipment.port_of_discharge?}" }
      - { value: "{shipment.destination}" }
      - { value: "{shipment.commodity_code?}" }
  - table:
      rows: cars
      columns:
        - { value: "{car.index}" }
        - label: { zh: "二手车品牌、型号", en: "Used vehicle: brand, model", ru: "Подержанный автомобиль: марка, модель" }
          value: "{car.brand} {car.brand_en?} {car.model}"
        - { value: "{car.vin}" }
        - { value: "{car.year}" }
        - { value: "{car.odometer_km}" }
        - { label: { zh: "数量", en: "Quantity", ru: "Кол-во" }, value: "1", total: "{total.cars}" }
        - label: { zh: "金额（{contract.currency}）", en: "Amount", ru: "Сумма" }
          value: "{car.price}"
          total: "{total.price}"
  - fields:
      - { label: { zh: "总值", en: "Total amount", ru: "Общая стоимость" }, value: "{contract.currency} {total.price}", wide: true }
      - { value: "{exporter.bank?}", wide: true }
  - signature:
      - { label: { zh: "卖方（盖章）", en: "Seller (seal)", ru: "Продавец (печать)" }, value: "{exporter.name}" }
