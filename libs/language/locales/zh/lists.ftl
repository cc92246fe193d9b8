## Quotations and separators

lists-quotation = “{ $text }”
lists-labelled = { $label }：{ $text }
lists-choice-separator = 、
lists-sentence-separator = ；
lists-cell-fault = { $column }：{ $value }{ $reason }
lists-line-fault = 第{ $line }行：{ $fault }

## Why a cell cannot be read. Each text follows the heading and the quoted cell

lists-cell-unknown-word = 无法识别；可填：{ $choices }
lists-cell-no-whole-number = 不是整数
lists-cell-no-number = 不是数字
lists-cell-fraction = 应为整数
lists-cell-out-of-range = 应在0到{ $maximum }之间
lists-cell-outside-schema-range = 应在{ $minimum }到{ $maximum }之间
lists-cell-refused-by-schema = 不是该字段允许的值
lists-cell-too-large-in-unit = 按{ $unit }计为{ $converted } { $target }，数值过大；如果是{ $number } { $target }，请连同单位填写
lists-cell-unknown-unit = 单位无法识别；请用{ $unit }，或：{ $units }
lists-cell-several-numbers = 含多个数值，均未采用；请只保留应采用的一个
lists-cell-several-amounts = 含多个金额，均未采用；请只保留应采用的一个
lists-cell-price-in-title = 含有金额，但未作为价格读取；请把价格单独列为一列
lists-cell-ambiguous-number = 可能是{ $large }，也可能是{ $small }；请去掉千位分隔符
lists-cell-no-date = 不是日期；请按“年-月-日”“年-月”或“年”的格式填写
lists-cell-not-in-calendar = 日历中没有这一天；请核对月和日，并按“年-月-日”的格式填写
lists-cell-january-or-october = 可能是1月，也可能是10月；请写成{ $year }-01或{ $year }-10
lists-cell-short-year = 年份应为四位数；请按“年-月-日”的格式填写
lists-cell-serial-date = 是没有日期格式的Excel日期（在Windows版Excel中为{ $day }）；请把该列设为日期格式
lists-cell-ambiguous-date = 可能是{ $day_first }，也可能是{ $month_first }；请写成其中之一，或在列名后注明（日/月/年）
lists-cell-no-emission-stage = 不是排放阶段；写法示例：国六b、欧5、euro.5
lists-cell-no-yes-or-no = 请填是或否
lists-cell-vin-length = 应为17位，这里有{ $length }位
lists-cell-spreadsheet-error = 是表格的错误值；请改正公式或清空单元格
lists-cell-rounded-number = 是被表格改变的长数字；请把该列设为文本格式后重新填写
lists-cell-ambiguous-distance = 是公里还是万公里？请在列名中注明单位
lists-cell-km-or-miles = 是公里还是英里？请在列名中注明单位
lists-cell-ambiguous-power = 是千瓦还是马力？请在列名中注明单位
lists-cell-no-currency = 不是币种：请填写 CNY、USD 等代码
lists-cell-rate = 是月供或租金，不是车价，未采用
lists-cell-impossible-price = 按 { $currency } 计不可能是车价，未采用：请核对金额、单位和币种
lists-cell-other-assessed-currency = 与另一项官方估价的币种不同，未采用
lists-cell-vin-character = 中不能有{ $character }（只有数字和除I、O、Q以外的字母）
lists-cell-vin-cyrillic = 中的{ $character }是西里尔字母（车架号只用拉丁字母）
lists-cell-probable-vin = { $fault }；可能是{ $vin }
lists-cell-ambiguous-date-without-heading = 可能是{ $day_first }，也可能是{ $month_first }；请写成其中之一
lists-cell-placeholder-vin = 是占位符，不是真实的车架号
lists-cell-wrong-check-digit = 有一位字符有误（校验位不符），请对照登记证书核对
lists-cell-contradiction = 与{ $column }列不一致，两者均未采用
lists-cell-unclear-history = 无法识别，而该列可能影响出口；请填是或否，或写明情况，如泡水、无抵押
lists-cell-unclear-remark = 提到盗抢、查封、抵押、贷款、报废、损伤、曾用性质或调表，但无法确定是否属实；请写明，如无泡水
lists-cell-unread-remark = 未能理解，答案未考虑此内容：请自行阅读
lists-cell-unclear-steering = 提到左舵或右舵，但不明确或与其他单元格不一致；请在“方向盘”列注明，并更正此处
lists-cell-unlikely-displacement = 不像汽车的排量；请注明单位，写法示例：1.5L、1498cc
lists-row-no-vin = 没有车架号
lists-cell-future-date = 是将来的日期；请核对
lists-row-nothing-readable = 没有可读取的车辆信息
lists-row-too-many-cells = 有{ $cells }个单元格，但只有{ $columns }列；含分隔符的文字请加引号
lists-question-short-rows = 表头有{ $headings }列，但每行只有{ $cells }个单元格；如表头含分隔符，请加引号
lists-question-slid-columns = { $question }。从{ $heading }起的各列可能已错位，均未读取
lists-row-no-json-object = 不是有效的JSON对象

## The origin of a derived fact

lists-derived-from-cell = { $label }：{ $value }，取自{ $column }列的{ $text }
lists-derived-from-default = { $label }：{ $value }，取自默认值
lists-field-label = { $field ->
    [trip-exchange_rates] 汇率
   *[other] { $heading }
}
lists-value-yes = 是
lists-value-no = 否
lists-value-not = 非{ $values }
lists-value-emission-stage = { $family ->
    [china] 国{ $level }
    [euro] 欧{ $level }
   *[other] { $family }.{ $level }
}
lists-value-name = { $name }

## Notes on a list as a whole

lists-note-short-vin = { $heading }：只有末几位，未读取
lists-note-converted = { $heading }：已由{ $unit }换算为{ $target }
lists-note-litres = { $heading }：{ $text }按升读取
lists-note-range = { $heading }：{ $text } 等区间按 { $date } 读取
lists-note-read-by-values = { $heading }列的值均为{ $field }，已按此读取；如有误，请设置 { $setting }
lists-note-serial-date = { $heading }：{ $text }按Excel日期读为{ $day }
lists-note-timestamp = { $heading }：{ $text }按Unix时间戳读为北京时间{ $day }
lists-note-unit-of-other-cells = { $heading }：{ $text }没有单位，与该列其他单元格一样按{ $unit }读取
lists-note-unit-of-other-column = { $heading }：{ $text } 未注明单位，对照另一列按 { $unit } 读取
lists-note-unit-of-values = { $heading }：{ $text } 未注明单位，其他单位与数值不符，按 { $unit } 读取
lists-note-usual-unit = { $heading }：{ $text } 未注明单位，按此类清单的惯例以 { $unit } 读取；如为其他单位，请设置 { $setting }
lists-note-no-price = 未找到价格，按价格计征的税费无法估算
lists-note-other-prices = 价格取自其他列，未采用{ $headings }；如需改用，请设置 { $setting }
lists-note-second-price = 第 { $line } 行：{ $heading }列另有价格{ $text }，未采用；如需采用，请设置 { $setting }
lists-note-first-currency = { $heading }：价格以多种币种标注时，读取第一个金额，如 { $text }
lists-note-assessed-value = { $heading }：官方估价只适用于一个国家；同时查询多个国家时请注明，如 { $setting }
lists-note-category-from-type = 车辆类别：按车辆类型{ $code }取{ $category }
lists-note-powertrain-from-fuel = 动力类型：按燃料{ $fuel }取燃油（混合动力车请注明）
lists-note-open-powertrain = { $heading }：“{ $text }”未说明具体动力类型；请写明油电混合、插电混动、增程式、轻混或纯电动
lists-note-size-class = { $heading }：“{ $text }”只是排量级别，不作为登记排量；请填写登记证书上的毫升数
lists-note-driven-axle = { $heading }：{ $example }是驱动轮，不是动力类型，未读取
lists-note-commercial-use = { $heading }：{ $text }按营运车辆读取，具体性质不明；请写明出租、租赁、网约车等，使用年限由此决定
lists-note-line-is-no-car = 第{ $line }行不是车辆，未读取：{ $text }
lists-note-stray-quote = 第 { $line } 行有未闭合的引号，已忽略；其后各行按车辆读取
lists-note-quote-over-lines = 第 { $line } 行：带引号的单元格延续到了形似数据行的后续各行；如果这些是车辆，请补全引号
lists-note-text-for-all-cars = { $place }适用于所有车辆：{ $text }
lists-note-remarks = 备注中只检索盗抢、查封、贷款、损伤等已知词语，请自行阅读备注
lists-note-unread-comments = 无法读取此工作簿的单元格批注，请另存为 .xlsx
lists-note-values-around-cars = 车辆之外未读取的值：{ $names }
lists-note-other-products = 未标明是车辆的商品未读取：{ $count }
lists-place-line = 第 { $line } 行
lists-place-sheet = 工作表名称
lists-place-comment = 批注
lists-note-repeated-key = 第{ $line }行的编号{ $key }与前面的行重复；请检查所有编号
lists-note-repeated-vin = 第{ $line }行的车架号与第{ $earlier }行重复；请合并为一行，并检查所有车架号
lists-note-text-for-cars-below = { $place }适用于其下方的车辆：{ $text }
lists-row-under-other-headings = 位于第{ $line }行的另一组表头之下；请将每份清单另存为单独的文件
lists-question-other-sheet = 工作表{ $name }写有{ $text }，答复未予考虑；如适用于车辆，请写入相应车辆的行
lists-note-encoding = 文件按{ $name }编码读取
lists-note-hidden-rows = 有{ $count }行被筛选或隐藏，也已读取；如不需要，请删除这些行
lists-note-formulas-without-result = 有{ $count }个公式没有保存结果，按空单元格读取；请用表格软件打开后重新保存
lists-note-unread-formats = 无法读取此工作簿的数字格式：年月按所存的具体日期读取，92%读为0.92，格式中的单位或币种会丢失；请用表格软件打开并另存为.xlsx
lists-note-sheet-left-out = 未读取的工作表：{ $name }；如有车辆，请另存为单独的文件
lists-note-list-left-out = 未读取的列表：{ $name }；如有车辆，请另存为单独的文件
lists-note-pages-without-cars = 没有车辆列表的页未读取：{ $count } 页；如缺少车辆，请重新保存这些页
lists-note-line-above-headings = 第{ $line }行在列名之上，未读取：{ $text }
lists-note-value-for-all-cars = 所有车辆：{ $heading } = { $text }
lists-note-columns-left-out = 未读取的列：{ $headings }
lists-note-doubtful-column = { $heading }列未读取：括号中的内容可能改变其含义
lists-note-day-first = 日期按日/月/年读取，如{ $date }
lists-note-month-first = 日期按月/日/年读取，如{ $date }

## Questions that come before all other notes on a list

lists-question-power-unit = { $heading }：{ $text } 是马力还是千瓦？请设置 { $setting } 或 { $other }
lists-question-currency = { $heading }：{ $text } 是什么币种？注明之前不采用该价格，如 { $setting } 或 { $other }
lists-conflict = { $field }：{ $first_place }中的{ $first }与{ $second_place }中的{ $second }矛盾，请更正其中之一
lists-question-conflict = 第 { $line } 行：{ $conflict }。更正前，此类车辆两者均不采用
lists-question-merged-cars = 文件似有 { $stated } 辆车，但只能区分出 { $read } 辆，请勿采信其答案；请将车辆写成数组，每辆车一个对象
lists-question-merged-row = 第 { $line } 行似含多辆车，请勿采信其答案；请每行只写一辆车
lists-models-empty = 没有一行既有车型名称，又在功率或排量列中填有数值
lists-models-unread-cell = 第{ $line }行：{ $fault }
lists-models-too-many = 车型库将超过 { $count } 个车型；请删去不销售的车型，或改为替换已保存的车型库而不是追加
lists-models-skipped = 因无法读取或缺少名称、功率和排量而未采用的行数：{ $count }；最早的一行是第 { $line } 行
lists-question-price-column = 未找到价格：是不是{ $headings }列？
lists-question-unread-column = { $heading }列是不是{ $field }？该列未能读取，对此不作假定；请说明或更正该列，或设置 { $setting }
lists-question-unread-restriction = { $heading }列是否有影响出口的内容，如{ $text }？请设置 { $setting } 或 { $other }
lists-question-outside-text = { $place }：{ $text }是否适用于车辆，适用于哪些？请写入相应车辆的行，或删除该文字；在此之前，这些车辆不会得到无条件的肯定答复

## Why a file or a setting is refused

lists-refused-no-cars = 文件中还没有车辆：请在列名下方每辆车填写一行
lists-refused-xml = XML 第 { $line } 行无法读取：{ $cause }
lists-xml-cut-off = 文件在 <{ $name }> 内中断；请重新保存完整的文件
lists-xml-entities = 文件声明了实体，实体不会被读取；请直接写出其内容并删除 DOCTYPE
lists-xml-too-deep = 元素嵌套超过 { $depth } 层；请只保存车辆列表
lists-refused-no-headings = 没有找到列名行（如车架号、品牌、上牌时间）；第一行是：{ $cells }
lists-refused-missing-column = 没有“车架号”列（{ $needed }）；找到的列名：{ $headings }
lists-refused-two-columns = { $first }和{ $second }两列含义相同；请只保留一列
lists-setting-unknown-column = { $name } { $heading }：文件中没有可用的这一列；列名有：{ $headings }
lists-setting-syntax = 请写成 { $example }
lists-setting-unknown-field = 没有{ $name }这个字段；可填列名、规则中的事实名，或：{ $examples }
lists-setting-no-default = 每辆车的这个值都不同，不能设默认值

## Settings that would let more of a file be read

lists-proposal-column = 如果{ $example }是{ $field }
lists-proposal-ignore = 如果不需要{ $heading }列
lists-proposal-unit = 如果{ $heading }列的单位是{ $unit }
lists-proposal-key = 如果{ $heading }列是您的车辆编号
lists-proposal-passenger-cars = 如果全部是乘用车
lists-proposal = { $reason }，请设置 { $setting }
lists-unit-thousand-km = thousand km

## Workbooks of answers

lists-sheet-cars = 车辆
lists-sheet-summary = 汇总
lists-sheet-notes = 读取说明
lists-column-key = 车辆标识
lists-column-line = 行号
lists-column-leaving-china = 离开中国
lists-detail-outlook = 前景
lists-detail-last-day = 最迟日期
lists-detail-reason = 原因
lists-detail-needs = 手续和条件
lists-column-assumed = 假定
lists-column-derived = 推得的信息
lists-column-notes = 读取说明
lists-column-market = 市场
lists-column-answer = 结论
lists-column-outlook = 前景
lists-column-car-count = 车辆数
lists-summary-all-rows = 全部
lists-summary-disclaimer = 以上结论不是官方许可。
lists-column-next-step = 下一步
lists-column-who = 由谁办理
lists-column-deadline = 最迟日期
lists-column-earliest-deadline = 最早期限
lists-answer-condition = 前提：{ $condition }
lists-answer-remark = 说明：{ $remark }

## The template. It shows the Chinese and the English texts together

lists-template-sheet-shared = 全部车辆
lists-template-hint-vin = 17位，无I、O、Q
lists-template-hint-date = 2022-05-17，或2022-05
lists-template-hint-yes-or-no = 是或否
lists-template-hint-choice = 从列表中选择
lists-template-hint-odometer = 公里数；注明单位也可：4.5万公里
lists-template-hint-number = 数字
lists-template-hint-papers = 单证扫描件所在文件夹；不填则为以车架号命名的文件夹
lists-template-hint-certificate = 按登记证书填写
lists-note-only-purchase-price = 清单只有采购价，没有售价；采购价仅在使用成本表时参与计算
lists-note-unread-purchase-price = 成本表以您指定的价格列为起点，而不是{ $heading } 列；如需更改，请设置 { $setting }
lists-cell-unusual-price = 与清单中同类车辆的 { $usual } 相差悬殊；仍按所填数值计算
lists-note-month-column = { $month } 列按 { $year } 列的月份读取；如有误，请设置 { $setting }
lists-note-thousands-point = { $heading }：{ $text } 这类数字中的点按千位分隔符读取
lists-note-read-by-heading = { $heading } 列的表头和内容符合“{ $field }”，已按此读取；如有误，请设置 { $setting }
lists-note-may-be-purchase-price = 价格可能被买家看到；如 { $heading } 是您的采购价，请设置 { $setting }
lists-cell-below-purchase-price = 低于采购价
lists-note-empty-purchase-price = 第 { $line } 行：{ $heading } 为空；成本表含国内费用时，这类车辆无法报价
lists-refused-empty = 文件是空的
lists-refused-foreign = 这不是表格文件（PDF、图片、网页和压缩包均不能导入），请用 Excel 或 WPS 将清单另存为 .xlsx
lists-refused-workbook = 工作簿已损坏或设有密码，请去掉密码后另存为 .xlsx
lists-refused-encoding = 第 { $line } 行的编码与其他行不同，请另存为“CSV UTF-8”
lists-refused-guess = 文件不是 UTF-8 编码，只能推测为{ $name }；请另存为“CSV UTF-8”
lists-refused-size = 文件最多 { $megabytes } MB、{ $rows } 行、{ $columns } 列，请拆分
lists-note-guessed-column = { $heading }列的值已推测为{ $fields }；如有误，请设置 { $setting }
lists-setting-one-sheet = 每次只能从一个工作表保存车辆：请去掉 sheets 设置，并把每个工作表另存为单独的文件
lists-proposal-sheets = 如果其他工作表中的车辆也要查询
lists-note-sheet-of-cars = 未读取的工作表：{ $name }；如需一并读取其中的车辆，请设置 { $setting }
lists-refused-json = 文件不是有效的 JSON，请检查所示位置的括号、引号和逗号（{ $cause }）。清单也可以是 Excel 工作簿、CSV 或 XML，`tongguan template` 可生成空白模板
lists-refused-script = 这是 JavaScript 或 TypeScript 程序，不是 JSON。清单可以是 Excel 工作簿、CSV、JSON 或 XML：请存为其中一种格式，或填写 `tongguan template` 生成的模板
lists-refused-content = 文件内容过多：请拆分，或另存为 CSV
