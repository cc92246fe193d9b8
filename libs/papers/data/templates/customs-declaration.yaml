# The data for the customs broker, in the order of the export declaration. The upload format of the Single Window is not known.
title:
  zh: "出口货物报关单（报关资料底稿）"
  en: "Export declaration: data for the customs broker"
  ru: "Экспортная декларация: данные для таможенного брокера"
workbook: true
landscape: true
blocks:
  - fields:
      - { label: { zh: "境内发货人", en: "Consignor" }, value: "{exporter.name}" }
      - { value: "{exporter.code}" }
      - { label: { zh: "出境关别", en: "Customs office of exit" }, value: "{shipment.customs_office}" }
      - { label: { zh: "境外收货人", en: "Consignee" }, value: "{buyer.name_en}", otherwise: "{buyer.name}" }
      - { value: "{shipment.transport}" }
      - { value: "{shipment.vessel}", otherwise: &by_broker { zh: "由报关行填写", en: "to be completed by the broker" } }
      - { value: "{shipment.waybill}", otherwise: *by_broker }
      - { label: { zh: "生产销售单位", en: "Seller" }, value: "{exporter.name}" }
      - { label: { zh: "监管方式", en: "Kind of trade" }, value: "{contract.trade_mode}" }
      - { value: "{shipment.licence_number}", otherwise: { zh: "尚未取得", en: "not issued yet" } }
      - { label: { zh: "合同协议号", en: "Contract number" }, value: "{contract.number}" }
      - { value: "{buyer.country}" }
      - { label: { zh: "运抵国、最终目的国", en: "Country of arrival and use" }, value: "{shipment.destination}" }
      - { value: "{shipment.port_of_discharge}", otherwise: *by_broker }
      - { label: { zh: "离境口岸", en: "Port of exit" }, value: "{shipment.port_of_loading}", otherwise: *by_broker }
      - { label: { zh: "包装种类、件数", en: "Packing, pieces" }, value: { zh: "裸装，{total.cars} 件", en: "unpacked, {total.cars}" } }
      - { label: { zh: "毛重、净重（千克）", en: "Gross and net weight (kg)" }, value: "{total.mass_kg}" }
      - { value: "{contract.incoterm}" }
      - { label: { zh: "运费（{contract.currency}）", en: "Freight" }, value: "{total.included_freight?}" }
      - { label: { zh: "保费（{contract.currency}）", en: "Insurance" }, value: "{total.included_insurance?}" }
      - { label: { zh: "境内货源地", en: "Domestic source" }, value: "{shipment.domestic_source}", otherwise: *by_broker }
      - { value: "{shipment.container?}" }
  - table:
      rows: cars
      columns:
        - { label: { zh: "项号", en: "Item" }, value: "{car.index}" }
        - { label: { zh: "商品编号", en: "Commodity code" }, value: "{shipment.commodity_code}" }
        - { label: { zh: "商品名称", en: "Goods" }, value: "{car.goods_name?}（旧）\n{car.brand} {car.model}" }
        - { label: { zh: "规格型号（申报要素）", en: "Declaration elements" }, value: "{car.elements}" }
        - { label: { zh: "数量（辆）", en: "Quantity" }, value: "1", total: "{total.cars}" }
        - { label: { zh: "千克", en: "kg" }, value: "{car.mass_kg}", total: "{total.mass_kg}" }
        - { label: { zh: "单价、总价（{contract.currency}）", en: "Amount" }, value: "{car.price}", total: "{total.price}" }
        - { label: { zh: "原产国", en: "Origin" }, value: "{car.origin_country}" }
        - { label: { zh: "备注（车辆识别代号）", en: "Remarks (VIN)" }, value: "{car.vin}" }
        - { label: { zh: "集装箱号、提运单号", en: "Container, waybill" }, value: "{car.container?}\n{car.waybill?}\n{car.vessel?}" }
  - fields:
      - { value: "{shipment.element_order}", wide: true }
      - { value: "{shipment.element_note?}", wide: true }
  - paragraph:
      zh: "申报要素每年调整，申报前请对照当年目录。征免及各栏代码由报关行填写。"
      en: "The elements change from year to year: compare them with this year's catalogue. The broker adds the duty mode and the codes of the boxes."
  - signature:
      - { label: { zh: "境内发货人（盖章）", en: "Consignor (seal)" }, value: "{exporter.name}" }
      - { value: "{print.date}" }
