# Saudi Arabia: import rules for used vehicles as data. Own words; every rule names its source.
market: SA
name: { en: "Saudi Arabia", zh: "沙特阿拉伯" }
extends: [GCC]
version: 2027.1.1
as_of: 2026-11-23
measured_at: trip.arrival
documents:
  - { code: sa-import-fee, name: { en: "receipt of the vehicle import fee (20 to 50 % of value, at least SAR 20,000)", zh: "车辆进口费收据（价值20%至50%，不低于2万里亚尔）" }, who: importer, when: before_clearance }
  - { code: sa-saso-notice, name: { en: "SASO inquiry notification or certificate by VIN", zh: "SASO车架号查询通知或证书" }, who: importer, when: before_clearance }
  - { code: sa-ev-type, name: { en: "Saudi type certificate of accreditation for electric vehicles", zh: "沙特电动车型式认可证书" }, who: manufacturer, when: before_shipment, before: trip.bill_of_lading }
  - { code: sa-three-history-reports, name: { en: "three history reports from approved sources against the finding", zh: "三份认可来源的车辆历史报告" }, who: importer, when: before_clearance }
rules:
  - id: SA-AGE-01
    category: age
    exempt: 'importer.kind == "individual" && any_of(importer.status, ["citizen","premium_resident"]) && vehicle.category in ["M1","N1"] || "classic-certificate" in documents'
    applies: 'vehicle.category in ["M1","M2","M3","N1"] && vehicle.gross_mass_kg <= 3500 || vehicle.category == "M1"'
    require: 'year(trip.arrival) - vehicle.model_year <= 5'
    otherwise: prohibit
    text:
      en: "Cars, buses and light transport up to 3.5 t may be at most 5 model years old, not counting the current year (2026: model years 2021 on). Saudi individuals and premium residents may pay the import fee instead (SA-FEE-01)."
      zh: "乘用车、客车和3.5吨及以下轻型运输车，车型年份距今不超过5年（不计当年；2026年即2021年款起）。沙特公民个人和特殊居留者可改缴进口费（SA-FEE-01）。"
      ru: "Легковые машины, автобусы и лёгкий транспорт до 3,5 т: не старше 5 модельных лет без текущего года (в 2026 году с 2021 модельного года). Граждане и обладатели премиального вида на жительство могут вместо этого заплатить сбор за ввоз."
    cure: { who: importer }
    source:
      kind: official_page
      instrument: "ZATCA Vehicle Import Controls"
      title: "ZATCA"
      url: "https://zatca.gov.sa:443/en/RulesRegulations/Taxes/Pages/customs_individual/import-vehicles.aspx"
      read: 2026-11-23
      confidence: high
    examples:
      - { given: { vehicle.category: M1, trip.arrival: 2026-05-01, importer.kind: company, vehicle.model_year: 2021 }, expect: satisfied }
      - { given: { vehicle.category: M1, trip.arrival: 2026-05-01, importer.kind: company, vehicle.model_year: 2020 }, expect: violated }
      - { given: { vehicle.category: N3, trip.arrival: 2026-05-01, importer.kind: company, vehicle.gross_mass_kg: 18000 }, expect: not_applicable }
      - { given: { vehicle.category: M1, trip.arrival: 2026-05-01, importer.kind: company }, expect: unknown }
      - { given: { vehicle.category: M1, trip.arrival: 2026-05-01, importer.kind: individual, importer.status: [citizen], vehicle.model_year: 2018 }, expect: not_applicable, note: the fee is due instead }
      - { given: { vehicle.category: M1, trip.arrival: 2026-05-01, importer.kind: individual, importer.status: [resident], vehicle.model_year: 2018, documents: [sa-import-fee] }, expect: violated, note: the fee is not open to other residents }
  - id: SA-AGE-02
    category: age
    applies: 'vehicle.category in ["M2","M3","N2","N3","O3","O4"] && vehicle.gross_mass_kg > 3500'
    require: 'trip.arrival <= plus_years(start_of_year(vehicle.manufactured), 5)'
    # The page names buses in its sentence on model years. Whether "3.5 tons and less" binds them there is not clear.
    # A model year is at most one year after the manufacture, so an older bus need not state it.
    alternatives:
      - 'trip.arrival <= plus_years(start_of_year(vehicle.manufactured), 5) || vehicle.category in ["M2","M3"] && year(trip.arrival) - year(vehicle.manufactured) <= 6 && year(trip.arrival) - vehicle.model_year <= 5'
    otherwise: prohibit
    text:
      en: "Heavy transport over 3.5 t, with tractors and trailers, may be at most 5 years old, counted from 1 January of the year of manufacture. A bus may instead count 5 model years, as cars do."
      zh: "3.5吨以上重型运输车（含牵引车、挂车）自出厂年1月1日起不超过5年。客车也可能与乘用车一样按5个车型年计。"
      ru: "Тяжёлый транспорт свыше 3,5 т, в том числе тягачи и прицепы, не старше 5 лет, считая с 1 января года выпуска. Для автобуса, возможно, считают 5 модельных лет, как для легковых."
    source:
      kind: official_page
      instrument: "ZATCA Vehicle Import Controls"
      title: "ZATCA (older sources say 10 years)"
      url: "https://zatca.gov.sa:443/en/RulesRegulations/Taxes/Pages/customs_individual/import-vehicles.aspx"
      read: 2026-11-23
      confidence: high
    notes:
      - "older trade pages print 10 years; the authority's own page says 5"
    examples:
      - { given: { vehicle.category: M3, vehicle.gross_mass_kg: 12000, trip.arrival: 2026-05-02, vehicle.manufactured: 2014-02 }, expect: violated, note: a coach over 3.5 t }
      - { given: { vehicle.category: M3, vehicle.gross_mass_kg: 12000, trip.arrival: 2027-03-02, vehicle.manufactured: 2022-04, vehicle.model_year: 2022 }, expect: undetermined, note: the readings differ }
      - { given: { vehicle.category: N3, vehicle.gross_mass_kg: 18000, trip.arrival: 2026-01-01, vehicle.manufactured: 2021-11 }, expect: satisfied }
      - { given: { vehicle.category: N3, vehicle.gross_mass_kg: 18000, trip.arrival: 2026-01-01, vehicle.manufactured: 2020-12 }, expect: violated }
      - { given: { vehicle.category: N3, vehicle.gross_mass_kg: 18000, trip.arrival: 2026-01-01 }, expect: unknown }
  - id: SA-AGE-03
    category: age
    applies: 'calendar_years(vehicle.manufactured, trip.arrival) > 30'
    otherwise: not_registrable
    needs: [classic-certificate]
    text:
      en: "Vehicles over 30 years old are admitted as antiques, stamped as not for public roads."
      zh: "30年以上车辆可作古董车进口，注明不得上公路。"
      ru: "Машины старше 30 лет ввозят как антикварные, с отметкой, что ездить по дорогам им нельзя."
    source:
      kind: official_page
      instrument: "ZATCA Vehicle Import Controls"
      title: "ZATCA"
      url: "https://zatca.gov.sa:443/en/RulesRegulations/Taxes/Pages/customs_individual/import-vehicles.aspx"
      read: 2026-11-23
      confidence: high
    examples:
      - { given: { trip.arrival: 2026-05-01, vehicle.manufactured: 1990, documents: [classic-certificate] }, expect: satisfied }
      - { given: { trip.arrival: 2026-05-01, vehicle.manufactured: 1990 }, expect: violated }
      - { given: { trip.arrival: 2026-05-01, vehicle.manufactured: 2020 }, expect: not_applicable }
      - { given: { vehicle.manufactured: 1990 }, expect: unknown }
  - id: SA-FEE-01
    category: fee
    effective: { from: 2022-01-18 }
    applies: 'importer.kind == "individual" && any_of(importer.status, ["citizen","premium_resident"]) && vehicle.category in ["M1","N1"] && (year(trip.arrival) - vehicle.model_year > 5 || vehicle.fuel_km_per_litre < (vehicle.category == "M1" ? 10.3 : 9.0))'
    otherwise: levy
    charges: [penalty]
    instead_of: ban
    needs: [sa-import-fee]
    text:
      en: "Saudi individuals and premium residents may bring a light used vehicle that fails the age or fuel-economy limit against a fee of 20 to 50 % of its value, at least SAR 20,000; not antiques, racing cars or new ones (up to 1,000 km and of the current or previous model year)."
      zh: "沙特公民个人和特殊居留者可缴纳车价20%至50%（不低于2万里亚尔）的进口费，进口不符合车龄或油耗限值的轻型二手车；古董车、赛车和新车（1000公里以内且为当年或上一年款）除外。"
      ru: "Граждане и обладатели премиального вида на жительство могут ввезти машину сверх предела возраста или расхода за сбор 20–50 % её стоимости, не меньше 20 000 риалов. Это не касается антикварных, гоночных и новых машин (до 1000 км и текущего или прошлого модельного года)."
    source:
      kind: official_page
      instrument: "Ministerial Resolution No. 335 of 15/06/1443 AH"
      title: "ZATCA"
      url: "https://zatca.gov.sa:443/en/RulesRegulations/Taxes/Pages/customs_individual/import-vehicles.aspx"
      read: 2026-11-23
      confidence: high
    examples:
      - { given: { importer.kind: individual, importer.status: [citizen], vehicle.category: M1, trip.arrival: 2026-05-01, vehicle.fuel_km_per_litre: 12, vehicle.model_year: 2018, documents: [sa-import-fee] }, expect: satisfied }
      - { given: { importer.kind: individual, importer.status: [citizen], vehicle.category: M1, trip.arrival: 2026-05-01, vehicle.fuel_km_per_litre: 12, vehicle.model_year: 2018 }, expect: violated }
      - { given: { importer.kind: individual, importer.status: [citizen], vehicle.category: M1, trip.arrival: 2026-05-01, vehicle.fuel_km_per_litre: 12, vehicle.model_year: 2024 }, expect: not_applicable }
      - { given: { importer.kind: individual, importer.status: [citizen], trip.arrival: 2026-05-01, vehicle.fuel_km_per_litre: 12, vehicle.model_year: 2018 }, expect: unknown }
  - id: SA-EMI-01
    category: emissions
    effective: { from: 2016-01-01 }
    exempt: 'importer.kind == "individual" && any_of(importer.status, ["citizen","premium_resident"]) && vehicle.category in ["M1","N1"] && vehicle.fuel_km_per_litre < (vehicle.category == "M1" ? 10.3 : 9.0)'
    applies: 'vehicle.category in ["M1","N1"] && !(vehicle.powertrain in ["BEV","FCEV"])'
    require: 'vehicle.fuel_km_per_litre >= (vehicle.category == "M1" ? 10.3 : 9.0)'
    otherwise: prohibit
    needs: [sa-saso-notice]
    text:
      en: "Used cars reach at least 10.3 km/l and light trucks 9.0 km/l, with SASO's inquiry notification for the VIN."
      zh: "二手乘用车不低于10.3km/l，轻型货车不低于9.0km/l，并须取得SASO车架号查询通知。"
      ru: "Легковая машина должна проезжать не меньше 10,3 км на литре, лёгкий грузовик не меньше 9,0 км. Нужно также уведомление SASO по VIN."
    source:
      kind: official_page
      instrument: "SASO fuel economy standard (Saudi CAFE)"
      title: "SASO vehicle inquiry page"
      url: "https://sls.saso.gov.sa/Pages/VehiclesInfo"
      read: 2026-11-23
      confidence: high
    examples:
      - { given: { vehicle.category: M1, vehicle.powertrain: ICE, trip.arrival: 2026-05-01, documents: [sa-saso-notice], vehicle.fuel_km_per_litre: 10.3 }, expect: satisfied }
      - { given: { vehicle.category: M1, vehicle.powertrain: ICE, trip.arrival: 2026-05-01, documents: [sa-saso-notice], vehicle.fuel_km_per_litre: 10.2 }, expect: violated }
      - { given: { vehicle.category: M1, vehicle.powertrain: BEV, trip.arrival: 2026-05-01, documents: [sa-saso-notice] }, expect: not_applicable }
      - { given: { vehicle.category: M1, vehicle.powertrain: ICE, trip.arrival: 2026-05-01, documents: [sa-saso-notice], importer.kind: company }, expect: unknown }
      - { given: { vehicle.category: M1, vehicle.powertrain: ICE, trip.arrival: 2026-05-01, importer.kind: individual, importer.status: [citizen], vehicle.fuel_km_per_litre: 8 }, expect: not_applicable, note: the fee is due instead }
  - id: SA-COND-01
    category: condition
    exempt: '"sa-three-history-reports" in documents'
    require: 'none_of(vehicle.damage, ["flood","water","collision","major_accident","fire","rollover","structural"]) && none_of(vehicle.previous_use, ["taxi","police","school_transport"]) && !vehicle.stolen && vehicle.vin_intact && vehicle.body != "armoured" && (vehicle.category in ["O1","O2","O3","O4"] || !vehicle.converted_steering)'
    otherwise: prohibit
    text:
      en: "Barred: submerged, crashed, burnt, overturned or structurally damaged; former taxis, police and school transport; stolen; altered chassis number; armoured; steering converted. An objection needs three history reports."
      zh: "禁止：泡水、事故、火烧、翻车、结构损伤；曾为出租、警用、校车；被盗；车架号被改；防弹；方向盘改装。异议须三份历史报告。"
      ru: "Нельзя ввозить машины после затопления, аварии, пожара или опрокидывания, бывшие такси, полицейские и школьные, угнанные, бронированные, с изменённым номером или переделанным рулём. Возразить можно с тремя отчётами об истории."
    source:
      kind: secondary
      instrument: "ZATCA import conditions"
      title: "saber.com.cn FAQ; malayalamnewsdaily (ZATCA statement)"
      url: "http://saber.com.cn/faq/252.html"
      read: 2026-11-23
      confidence: medium
    examples:
      - { given: { vehicle.category: M1, vehicle.previous_use: [private], vehicle.stolen: false, vehicle.vin_intact: true, vehicle.body: sedan, vehicle.converted_steering: false, vehicle.damage: [] }, expect: satisfied }
      - { given: { vehicle.category: M1, vehicle.previous_use: [private], vehicle.stolen: false, vehicle.vin_intact: true, vehicle.body: sedan, vehicle.converted_steering: false, vehicle.damage: [flood] }, expect: violated }
      - { given: { vehicle.category: M1, vehicle.previous_use: [taxi], vehicle.stolen: false, vehicle.vin_intact: true, vehicle.body: sedan, vehicle.converted_steering: false, vehicle.damage: [] }, expect: violated }
      - { given: { vehicle.category: M1, vehicle.previous_use: [private], vehicle.stolen: false, vehicle.vin_intact: true, vehicle.body: sedan, vehicle.converted_steering: false }, expect: unknown }
      - { given: { vehicle.category: O4, vehicle.body: semi_trailer, vehicle.damage: [], vehicle.previous_use: [], vehicle.stolen: false, vehicle.vin_intact: true, trip.arrival: 2026-06-15 }, expect: satisfied, note: a trailer has no steering to convert }
  - id: SA-STE-01
    category: steering
    applies: '!(vehicle.category in ["O1","O2","O3","O4"])'
    require: 'vehicle.steering == "LHD" && !vehicle.converted_steering'
    otherwise: prohibit
    text:
      en: "Right-hand-drive vehicles may not be imported, nor those converted."
      zh: "右舵车及改装左舵车均不得进口。"
      ru: "Машины с правым рулём и переделанные с правого ввозить нельзя."
    source:
      kind: secondary
      instrument: "ZATCA import conditions"
      title: "malayalamnewsdaily"
      url: "https://malayalamnewsdaily.com/node/530311"
      read: 2026-11-23
      confidence: medium
    overrides: [GCC-STE-01]
    examples:
      - { given: { vehicle.steering: LHD, vehicle.converted_steering: false }, expect: satisfied }
      - { given: { vehicle.steering: RHD }, expect: violated }
      - { given: { vehicle.steering: LHD }, expect: unknown }
  - id: SA-OTH-01
    category: other
    applies: 'importer.kind == "individual"'
    require: 'any_of(importer.status, ["citizen","gcc_citizen"]) ? importer.imports_this_period < 2 : (importer.imports_this_period < 1 && vehicle.category == "M1")'
    otherwise: prohibit
    text:
      en: "A resident brings one car in three years and may not sell it for three years, no transport vehicles or buses; citizens two a year; more needs a commercial registration."
      zh: "居民三年限一辆且三年内不得出售，不得进口运输车和客车；公民每年两辆；超出须商业登记。"
      ru: "Житель может ввезти одну машину за три года, граждане две в год, для большего числа нужна регистрация компании. Житель не может продать машину три года и ввезти грузовик или автобус."
    source:
      kind: secondary
      instrument: "ZATCA import conditions"
      title: "carshippingdubai.com; jinyucars.com"
      url: "https://carshippingdubai.com/importing-cars-into-saudi-arabia/"
      read: 2026-11-23
      confidence: medium
    examples:
      - { given: { importer.kind: individual, importer.status: [resident], vehicle.category: M1, importer.imports_this_period: 0 }, expect: satisfied }
      - { given: { importer.kind: individual, importer.status: [resident], vehicle.category: M1, importer.imports_this_period: 1 }, expect: violated }
      - { given: { importer.kind: company, importer.status: [resident], vehicle.category: M1 }, expect: not_applicable }
      - { given: { importer.kind: individual, importer.status: [resident], vehicle.category: M1 }, expect: unknown }
  - id: SA-DOC-01
    category: document
    require: 'any_of(documents, ["foreign-registration", "registration-certificate", "deregistration-certificate"])'
    otherwise: require
    needs: [sa-saso-notice, commercial-invoice, certificate-of-origin, insurance, import-declaration, identity-document]
    text:
      en: "Title, SASO notification, invoice, certificate of origin, insurance, declaration and the importer's identity paper, all with the same chassis number."
      zh: "须所有权证明、SASO通知、发票、原产地证、保险、报关单和进口人身份证件，车架号须一致。"
      ru: "Нужны документ о собственности, уведомление SASO, счёт, сертификат происхождения, страховка, декларация и удостоверение импортёра, везде один номер кузова."
    source:
      kind: secondary
      instrument: "ZATCA import conditions"
      title: "oneroofautos; ZATCA"
      url: "https://www.oneroofautos.com/public/import-policy/saudi-arabia"
      read: 2026-11-23
      confidence: medium
    examples:
      - { given: { documents: [deregistration-certificate, sa-saso-notice, commercial-invoice, certificate-of-origin, insurance, import-declaration, identity-document] }, expect: satisfied }
      - { given: { documents: [commercial-invoice] }, expect: violated }
      - { given: {}, expect: violated }
  - id: SA-INS-01
    category: inspection
    effective: { from: 2019-05-17 }
    applies: '!(vehicle.category in ["O1","O2","O3","O4"]) && (vehicle.powertrain == "BEV" && importer.kind == "company")'
    otherwise: require
    needs: [sa-ev-type]
    text:
      en: "Commercial import of electric cars needs the Saudi type certificate before it starts."
      zh: "商业进口电动车须事先取得沙特型式认可证书。"
      ru: "До начала коммерческого ввоза электромобилей нужен саудовский сертификат типа."
    source:
      kind: secondary
      instrument: "SASO TR for Electric Vehicles (2019)"
      title: "SASO TR (Scribd copy)"
      url: "https://www.scribd.com/document/680792786/SASO-Electric-Vehicles-FAQ-s"
      read: 2026-11-23
      confidence: medium
    examples:
      - { given: { trip.arrival: 2026-05-01, importer.kind: company, vehicle.powertrain: BEV, documents: [sa-ev-type] }, expect: satisfied }
      - { given: { trip.arrival: 2026-05-01, importer.kind: company, vehicle.powertrain: BEV }, expect: violated }
      - { given: { trip.arrival: 2026-05-01, importer.kind: company, vehicle.powertrain: ICE }, expect: not_applicable }
      - { given: { trip.arrival: 2026-05-01, vehicle.powertrain: BEV }, expect: unknown }
