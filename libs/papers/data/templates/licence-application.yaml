# A sheet to copy into the licence portal, in the order of the boxes of the licence. docs/reference/paper-details.md explains the format of templates.
title:
  zh: "出口许可证申请表（填报底稿）"
  en: "Export licence application: sheet to copy from"
  ru: "Заявление на экспортную лицензию: образец для заполнения"
workbook: true
blocks:
  - fields:
      - { label: { zh: "1 出口商", en: "Exporter" }, value: "{exporter.name}\n{exporter.code}", wide: true }
      - { label: { zh: "2 发货人", en: "Consignor" }, value: "{exporter.name}\n{exporter.code}", wide: true }
      - { label: { zh: "3 出口许可证号", en: "Licence number" }, value: &by_authority { zh: "由发证系统生成", en: "set by the authority" } }
      - { label: { zh: "4 有效截止日期", en: "Last day of validity" }, value: *by_authority }
      - { label: { zh: "5 贸易方式", en: "Kind of trade" }, value: "{contract.trade_mode}" }
      - { label: { zh: "6 合同号", en: "Contract number" }, value: "{contract.number}" }
      - { label: { zh: "7 报关口岸", en: "Customs office" }, value: "{shipment.customs_office}" }
      - { label: { zh: "8 进口国（地区）", en: "Importing country" }, value: "{shipment.destination}" }
      - { label: { zh: "9 付款方式", en: "Payment" }, value: "{contract.payment}" }
      - { label: { zh: "10 运输方式", en: "Mode of transport" }, value: "{shipment.transport}" }
      - { label: { zh: "11 商品编码", en: "Commodity code" }, value: "{shipment.commodity_code}" }
      - { label: { zh: "商品状态", en: "State of the goods" }, value: { zh: "旧", en: "used" } }
  - table:
      rows: cars
      columns:
        - { label: { zh: "12 规格、等级", en: "Specification" }, value: "{car.brand} {car.model}" }
        - { value: "{car.vin}" }
        - { label: { zh: "13 单位", en: "Unit" }, value: "辆" }
        - { label: { zh: "14 数量", en: "Quantity" }, value: "1", total: "{total.cars}" }
        - { label: { zh: "15 单价（{contract.currency}）", en: "Unit price" }, value: "{car.price}" }
        - { label: { zh: "16 总值（{contract.currency}）", en: "Amount" }, value: "{car.price}", total: "{total.price}" }
        - { label: { zh: "17 总值折美元", en: "Amount in USD" }, value: "{car.price_usd}", total: "{total.price_usd}" }
  - fields:
      - label: { zh: "18 总计", en: "Total" }
        value:
          zh: "{total.cars} 辆，{contract.currency} {total.price}，折美元 {total.price_usd}"
          en: "Vehicles: {total.cars}; {contract.currency} {total.price}; in USD {total.price_usd}"
        wide: true
      - label: { zh: "19 备注", en: "Remarks" }
        value: { zh: "二手车，车辆明细见附表。", en: "Used vehicles; see the annex." }
        wide: true
  - signature:
      - { label: { zh: "申请单位（盖章）", en: "Applicant (seal)" }, value: "{exporter.name}" }
      - { value: "{print.date}" }
