# Import charges of Algeria. The format is described in docs/reference/tariffs.md.
market: DZ-TARIFF
kind: tariff
name: { en: "Import charges of Algeria", zh: "阿尔及利亚进口税费" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-30
tariff:
  currency: DZD
  from: 2023-03-01
  to: 2027-12-31
  review: 2027-01-15
  names:
    solidarity_contribution: { en: "solidarity contribution (TCS)", zh: "团结税（TCS）", ru: "взнос солидарности (TCS)" }
    import_levy: { en: "import levy (PRCT)", zh: "进口附加费（PRCT）", ru: "импортный сбор (PRCT)" }
    consumption_tax: { en: "consumption tax (TIC)", zh: "国内消费税（TIC）", ru: "налог на потребление (TIC)" }
    engine_1800: { en: "1,800 cc", zh: "排量1800毫升", ru: "объём 1800 см³" }
  notes:
    relief:
      en: "The rates include the relief of a resident private person's car under 3 years: 80 % for a battery car, 50 % up to 1,800 cc, 20 % above. The reliefs of returning nationals are not estimated."
      zh: "各项税率已计入居民个人进口3年以内车辆的减免：纯电动车减80%，排量不超过1800毫升减50%，更大排量减20%。归国侨民的减免未作估算。"
      ru: "Ставки учитывают льготу физического лица — резидента для автомобиля моложе 3 лет: 80 % для электромобиля, 50 % до 1800 см³, 20 % при большем объёме. Льготы возвращающихся граждан не рассчитываются."
    reference_prices:
      en: "The figure follows the invoice. Customs compares it with its own price list, and may assess a higher value."
      zh: "金额按发票估算。海关会对照其参考价格表，可能核定更高的完税价格。"
      ru: "Сумма рассчитана по счёту. Таможня сверяет его со своим списком цен и может определить более высокую стоимость."
    battery_duty:
      en: "The published total for battery cars implies a duty of 30 % before the relief; 15 % is also named."
      zh: "按已公布的纯电动车综合税率推算，减免前关税为30%；另有15%的说法。"
      ru: "Из опубликованной общей ставки для электромобилей следует пошлина 30 % до льготы; называют также 15 %."
    duty_step:
      en: "The rates include the 50 % relief of a resident private person's car under 3 years. Two guides keep the lower duty up to 1,800 cc; one calculator doubles it above 1,500 cc."
      zh: "各项税率已计入居民个人进口3年以内车辆的50%减免。两份指南对1800毫升及以下适用较低关税；有一个计算器对1500毫升以上加倍计征。"
      ru: "Ставки учитывают льготу 50 % физического лица — резидента для автомобиля моложе 3 лет. По двум руководствам пониженная пошлина действует до 1800 см³; один калькулятор удваивает её свыше 1500 см³."
    disputed_levy:
      en: "A tariff database lists a levy of 2 % (PRCT), which the published totals for private persons do not contain."
      zh: "一个税则数据库列有2%的附加费（PRCT），而已公布的个人进口综合税率不含此项。"
      ru: "В одной тарифной базе указан сбор 2 % (PRCT), которого нет в опубликованных общих ставках для физических лиц."
    inferred_tax:
      en: "The consumption tax of 60 % before the relief is inferred from the published total for large engines."
      zh: "减免前60%的国内消费税系根据已公布的大排量车综合税率推算。"
      ru: "Налог на потребление в 60 % до льготы выведен из опубликованной общей ставки для больших двигателей."
    consumption_limit:
      en: "It is not clear whether the consumption tax begins above 1,800 or above 2,000 cc."
      zh: "国内消费税自1800毫升以上还是2000毫升以上起征，尚不明确。"
      ru: "Неясно, взимается ли налог на потребление при объёме свыше 1800 или свыше 2000 см³."
    registration_fee:
      en: "The fee for the first registration was not found."
      zh: "未查到首次注册登记费。"
      ru: "Сбор за первичную регистрацию не найден."
  values:
    # The share of each charge that remains after the relief. A range extender counts as a hybrid.
    # Only returning nationals may import an older car, and their reliefs are not known.
    payable_share: 'years_registered > 3 ? unknown : battery ? 0.2 : engine_cc <= 1800 ? 0.5 : 0.8'
    large_engine: '!battery && engine_cc > 1800'
    # The rates and bases before the relief. Their order is inferred: it gives all three totals that `dna` publishes.
    duty_percent: 'battery ? either(15, 30, "battery_duty") : large_engine ? 30 : 15'
    solidarity_percent: 'day < date("2025-01-01") ? 2 : 3'
    levy_percent: 'either(0, 2, "disputed_levy")'
    consumption_percent: '!large_engine ? 0 : engine_cc <= 2000 ? either(0, 60, "consumption_limit") : 60'
    duty_paid_value: { currency: invoice, amount: 'cif * (100 + duty_percent + solidarity_percent + levy_percent) / 100' }
    vat_base: { currency: invoice, amount: 'duty_paid_value * (100 + consumption_percent) / 100' }
  sources:
    algerie_eco: { kind: secondary, title: "Report of article 178 of Algeria's Finance Law 2025", url: "https://algerie-eco.com/2025/01/05/importations-la-contribution-de-solidarite-passe-a-3" }
    conformepro: { kind: secondary, title: "Database of Algeria's tariff, line 8703 40 29 11", url: "https://www.conformepro.dz/resources/tarif-douanier/sous-position/87.03.402911/v%C3%A9hicules-tous-terrains-hev-essence-blind%C3%A9s-1000-cm%C2%B3-1500-cm%C2%B3" }
    dna: { kind: secondary, title: "Undated press guide with Algeria's total rates for cars under 3 years", url: "https://dnalgerie.com/vehicules-de-moins-de-3-ans-en-algerie-methode-de-calcul-du-dedouanement-et-exemples-concrets/" }
    jinyu: { kind: secondary, title: "An exporter's guide to Algeria's duty and VAT, 2024", url: "https://jinyucars.com/used-cars-import-policy/algeria-used-car-import-2024-new-policy-guide-tax-saving" }
    valuation: { kind: secondary, title: "Report of how Algerian customs values used cars", url: "https://algerie360.com/importation-voitures-de-moins-de-3-ans-en-algerie-les-douanes-fixent-les-modalites" }
  lines:
    - { id: duty, when: battery, currency: invoice, base: cif, percent: 'duty_percent * payable_share', sources: [dna], confidence: low, note: relief }
    - { id: duty, when: 'engine_cc > 1500 && !large_engine', currency: invoice, base: cif, percent: 'duty_percent * payable_share', sources: [jinyu, dna], confidence: medium, note: duty_step }
    - { id: duty, currency: invoice, base: cif, percent: 'duty_percent * payable_share', sources: [jinyu, conformepro, dna], confidence: medium, note: relief }
    - { id: solidarity_contribution, currency: invoice, base: cif, percent: 'solidarity_percent * payable_share', sources: [algerie_eco, conformepro], confidence: high }
    - { id: import_levy, currency: invoice, base: cif, percent: 'levy_percent * payable_share', sources: [conformepro], confidence: low }
    - { id: consumption_tax, when: large_engine, currency: invoice, base: duty_paid_value, percent: 'consumption_percent * payable_share', sources: [dna], confidence: low, note: inferred_tax }
    - { id: vat, currency: invoice, base: vat_base, percent: '19 * payable_share', sources: [conformepro, dna, valuation], confidence: medium, note: reference_prices }
    - { id: registration, amount: unknown, outside_total: true, sources: [dna], confidence: low, note: registration_fee }
  thresholds:
    - { id: engine_1800, of: engine_cc, at: 1800, within: 200 }
  examples:
    # `dna` gives 4,061 EUR or 609,150 DZD, since it rounds 19.615 to 19.62 %. It has no import levy, like each lower end here.
    - given: { day: 2023-12-01, engine_cc: 1500, currency: EUR, price: 20699 }
      rates: { EUR: 150 }
      expect: { total: 609017 to 645965 }
    # `dna` gives 121.06 %.
    - given: { day: 2024-12-31, engine_cc: 4400, price: 1000000 }
      expect: { total: 1210624 to 1241088 }
    # `dna` gives 11.42 %, which is the higher duty without the import levy.
    - given: { day: 2024-12-31, powertrain: battery, price: 1000000 }
      expect: { total: 78460 to 118920 }
    - given: { day: 2025-01-01, engine_cc: 1500, price: 900000, freight: 100000 }
      expect: { duty: 75000, solidarity_contribution: 15000, import_levy: 0 to 10000, total: 202100 to 214000 }
    - given: { day: 2026-12-01, powertrain: hybrid, engine_cc: 1800, price: 1000000 }
      expect: { consumption_tax: none, total: 202100 to 214000 }
    - given: { day: 2026-12-01, powertrain: series_hybrid, engine_cc: 1496, price: 1000000 }
      expect: { total: 202100 to 214000 }
    - given: { day: 2026-12-01, engine_cc: 1801, price: 1000000 }
      expect: { duty: 240000, consumption_tax: 0 to 648000 }
    - given: { day: 2026-12-01, engine_cc: 2000, price: 1000000 }
      expect: { duty: 240000, consumption_tax: 0 to 648000 }
    - given: { day: 2026-12-01, engine_cc: 2001, price: 1000000 }
      expect: { total: 1225856 to 1256320 }
    - given: { day: 2026-12-01, powertrain: battery, price: 1000000 }
      expect: { duty: 30000 to 60000, total: 80840 to 121300 }
    - given: { day: 2026-12-01, engine_cc: 1500, price: 1000000, customs_value: 1200000 }
      expect: { duty: 90000 }
    - given: { day: 2026-12-01, first_registered: 2023-12-01, engine_cc: 1500, price: 1000000 }
      expect: { duty: 75000 }
    - given: { day: 2026-12-01, first_registered: 2023-11-30, engine_cc: 1500, price: 1000000 }
      expect: { total: none }
