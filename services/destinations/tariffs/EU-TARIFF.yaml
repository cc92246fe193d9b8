# Duty of the European Union. The format is described in docs/reference/tariffs.md.
market: EU-TARIFF
kind: tariff
name: { en: "Duty of the European Union", zh: "欧盟关税" }
extends: [COMMON-TARIFF]
version: 2026.12.1
as_of: 2026-12-25
tariff:
  names:
    countervailing_duty: { en: "countervailing duty", zh: "反补贴税", ru: "компенсационная пошлина" }
    countervailing_risk: { en: "countervailing duty, if customs takes the car as new", zh: "反补贴税（海关按新车处理时）", ru: "компенсационная пошлина, если таможня сочтёт автомобиль новым" }
  notes:
    by_maker:
      en: "The countervailing duty on new electric cars from China is 7.8 to 35.3 %, by maker."
      zh: "中国产全新电动车的反补贴税按生产企业为7.8%至35.3%。"
      ru: "Компенсационная пошлина на новые электромобили из Китая составляет 7,8–35,3 % в зависимости от изготовителя."
  values:
    countervailing_percent: 'either(7.8, 35.3, "by_maker")'
  sources:
    celna: { kind: secondary, title: "Copy of the Union's tariff database", url: "https://celna24.de/customs-tariff/8703801010" }
    dezoll: { kind: secondary, title: "German duty and VAT on cars", url: "https://www.globalautomoto.com/de/category/336/oplaty-celno-podatkowe/index.html" }
    wisetech: { kind: secondary, title: "Account of Regulation (EU) 2024/2754", url: "https://wisetechacademy.com/news/eu-imposes-countervailing-duties-on-imports-of-battery-electric-vehicles-bevs-from-china/" }
  lines:
    - { id: duty, currency: invoice, base: cif, percent: 10, sources: [celna, dezoll], confidence: high }
    - { id: countervailing_duty, when: 'electric && !used', currency: invoice, base: cif, percent: countervailing_percent, sources: [wisetech, celna], confidence: high }
    # No source says when a barely driven car counts as used, so every electric car of its first year is warned.
    - id: countervailing_risk
      when: 'electric && used && age <= 1'
      currency: invoice
      base: cif
      percent: countervailing_percent
      outside_total: true
      sources: [wisetech, celna]
      confidence: low
      note: by_maker
