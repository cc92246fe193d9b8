# Estimates of import charges. The names of the charges stand in the tariffs.

charges-disclaimer = 仅为估算，不是核定结果；税费以海关核定为准。
charges-total = 估算 { $total }
charges-total-from-invoice = 按发票价估算 { $total }
charges-no-total = 估算，无合计
charges-incomplete = 可能另有高额税费，未作估算
charges-incomplete-sentence = 可能另有高额税费，未作估算。
charges-incomplete-where-no-total = 未列出合计的，可能有高额税费，未作估算。
charges-without-amount = 金额不详：{ $charges }
charges-last-known-rates = 按最近已知税率
charges-last-known-note = 税率仅已知至{ $day }。估算沿用最近已知税率，实际可能已有变化。
charges-tariff-overdue = 税率应在{ $day }前复核，可能已有变化。
charges-by-route = { $total }（{ $route }）
charges-named-amount = { $name } { $amount }
charges-missing = 尚缺：{ $fact }
charges-missing-rate = { $pair } 汇率
charges-at-least = 至少 { $amount }
charges-range = { $low } 至 { $high }
charges-thousands-separator = ,
charges-decimal-separator = {"."}
charges-list-separator = ，
charges-part-separator = ；
charges-no-tariff = 该市场暂无税率。
charges-vehicle-not-covered = 该市场暂无此类车辆的税率。
charges-day-not-covered = 申报日期不在税率表的适用期内。
charges-route-not-open = 所填的申报方式不适用于本次进口。
charges-alternative = { $circumstance }：{ $effect }
charges-private-importer = 个人自用进口
charges-from-day = { $day }起申报
charges-tables-end = { $day }起的税率尚不清楚
charges-up-to-limit = 略超“{ $limit }”的界限；未超过的车辆应缴
charges-above-limit = 接近“{ $limit }”的界限；超过的车辆应缴
charges-more = 多 { $amount }
charges-less = 少 { $amount }
charges-other-amounts = 金额不同
charges-term-percent = { $base } × { $rate }%
charges-term-coefficient = { $base } × { $rate }
charges-term-cc = { $base } 毫升 × { $rate }
charges-term-horsepower = { $base } 计税马力（每马力0.75千瓦）× { $rate }
charges-term-kwh = { $base } 千瓦时 × { $rate }
charges-term-fixed = { $base }
charges-plus = { $calculation } + { $amount }
charges-floor = { $calculation }，不低于 { $amount }
charges-ceiling = { $calculation }，不高于 { $amount }
charges-basis-exact = 法定金额
charges-basis-invoice = 按发票价
charges-basis-range = 区间
charges-basis-at-least = 下限
charges-basis-not-known = 无合计
charges-title = 税费
charges-title-missing = 补充后更准确
charges-outside-total = { $charge }（不含在合计内）
charges-amount-not-known = 金额不详
charges-or = {" 或 "}
charges-source = 来源：{ $title } { $url }
charges-declared-on = 按{ $day }申报计
charges-rates-of = 汇率日期：{ $day }。
charges-old-rates-of = 汇率较旧，日期为{ $day }。
charges-rounded-displacement = 排量只知道升数，按 { $low } 至 { $high } 毫升估算。

# The facts that charges read.
answer-fact-vehicle-power-hp = 峰值功率（马力）
answer-fact-trip-price = 价格
answer-fact-trip-currency = 价格和运费的币种
answer-fact-trip-freight = 运费和保险费
answer-fact-trip-list-price = 官方新车价
answer-fact-trip-customs-value = 海关核定完税价格
answer-fact-trip-assessed-currency = 官方估价的币种
answer-fact-trip-assessed-by = 作出估价的国家
answer-fact-trip-customs-route = 申报方式
answer-fact-trip-exchange-rates = 汇率
answer-fact-trip-exchange-rates-date = 汇率日期
answer-fact-vehicle-engine-cc-rounded = 排量为约数（精确到0.1升）
answer-fact-vehicle-unspecified-hybrid = 混合动力（未注明种类）
answer-fact-vehicle-unspecified-new-energy = 新能源（未注明种类）
answer-fact-vehicle-container-chassis = 是否为集装箱半挂车

# Charges in car lists and workbooks.
lists-detail-charges = 估算税费
lists-detail-charges-up-to = 税费上限
lists-detail-charges-currency = 币种
lists-detail-charges-basis = 估算依据
lists-detail-charges-largest = 合计及最大一项
lists-charges-with-rates = { $charges }；汇率日期 { $day }
lists-cell-price-too-low = 作为车价过低；请写完整金额或注明单位，如“万元”
lists-cell-freight-currency = 与价格的币种不同，运费未采用；请用 { $currency } 填写运费
lists-note-price-in-ten-thousands = { $heading }：{ $text } 等较小的数字按“万”读取
lists-note-price-in-yuan = { $heading }：未注明币种，按人民币（CNY）读取；如为其他币种，请添加：default currency=USD

# Charges on the command line.
cli-charges-heading = 估算税费（全部车辆见工作簿）
cli-charges-more-markets = 其他市场见工作簿：{ $markets }
cli-charges-need-rates = 部分合计需要汇率。请添加 --rates 文件，或人民币、欧元和美元对目的国货币的汇率：--rate CNY/RUB=11.5 --rate EUR/RUB=95.3 --rate USD/RUB=81
cli-charges-last-known-rates = 部分合计按最近已知税率估算。
cli-charges-no-details = 未显示税费明细：{ $reason }
cli-charges-other-facts = 系统使用了此令牌无权读取的车辆数据
cli-rates-update-hint = 获取最新汇率请运行：tongguan rates update
cli-rates-reference = 其他货币按程序自带的{ $day }参考汇率（{ $source }）折算。
cli-rates-saved = 已保存到 { $folder }，供 `tongguan check 文件` 使用。如需更新运行中的服务，请加上 --tenant 或 --token。
cli-rates-kept = { $source }：{ $reason }。继续使用原有汇率。
cli-rates-jump = 汇率与上次相差过大（{ $jumps }），未予采用；如确认无误，请加上 --accept-jumps
cli-rates-ahead = 文件的汇率日期为 { $day }，银行不可能已经公布
cli-rates-older = 文件的汇率日期为 { $day }，早于现用汇率
cli-rates-unreadable = { $problem }。该文件未被使用；运行 `tongguan rates update` 可替换它。
