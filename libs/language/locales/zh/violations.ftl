### What is wrong with a field, and what to do. Each `ViolationKind` has one text, which may use its arguments.

## Presence and size

violation-required = 此项为必填项，请填写。
violation-required-with = 填写 { $other } 时此项也必须填写。
violation-duplicate = 此项重复，请只填写一次。
violation-too-long = 内容过长，请缩短至 { $max } 个字符以内。
violation-too-short = 内容过短，请至少填写 { $min } 个字符。
violation-too-many-bytes = 内容过大，请缩减至 { $max } 字节以内。
violation-too-many = 条目过多，最多可提交 { $max } 条。
violation-wrong-count = 现有 { $count } 条，请提交 { $min } 至 { $max } 条。
violation-paragraphs-differ = 此处有 { $count } 段，中文有 { $expected } 段。请每段写一行，或将该译文留空。
violation-paragraph-too-long = 有一段超过 { $max } 个字符，请分成几行。
violation-limit-reached = 连同已有的记录，将超过 { $max } 条的上限。

## Numbers

violation-not-a-number = 这不是数字，请用阿拉伯数字填写，小数用小数点。
violation-ambiguous-number = { $value } 有两种读法，请去掉逗号，小数请用小数点。
violation-negative = 数值不能为负，请填写 0 或更大的数。
violation-not-positive = 请填写大于 0 的数，最多两位小数，例如 9400.50。
violation-too-large = 数值过大，最大为 { $max }。
violation-out-of-range = 数值超出范围，请填写 { $min } 至 { $max } 之间的值。
violation-wrong-unit = 缺少单位，或单位与此项不符。请使用此项规定的单位。
violation-invalid-price = 价格格式不正确。整数最多12位，小数最多2位，例如 9400.50。

## Texts and codes

violation-wrong-format = 格式不正确，请参照此例填写：{ $example }
violation-wrong-characters = 只能使用以下字符：{ $allowed }
violation-control-characters = 内容含有换行符或其他控制字符，请删除。
violation-wrong-digit-count = 此号码应为 { $digits } 位数字，请对照单证核对。
violation-not-a-choice = 不能使用该值，请从以下各项中选择：{ $choices }
violation-unknown-value = 无法识别该值，请从 /docs 接口文档所列的值中选择。
violation-unknown-field = 没有此名称的字段，请核对拼写或删除该字段。
violation-invalid-country = { $value } 不是国家代码，请使用两位大写字母，如 KZ。
violation-invalid-commodity-code = 这不是商品编码，请填写 10 位数字。
violation-invalid-credit-code = 这不是统一社会信用代码。应为 18 位数字或除 I、O、S、V、Z 以外的大写字母。
violation-wrong-check-character = 统一社会信用代码校验不通过，请对照营业执照逐位核对 18 位代码。
violation-invalid-sha256 = 这不是 SHA-256 摘要，应为 64 位 0-9、a-f 字符。
violation-vin-length = 车架号应为 17 位，此处为 { $count } 位。请对照登记证书核对。
violation-vin-character = 车架号不能含有 { $value }（第 { $position } 位）。请使用数字和除 I、O、Q 以外的大写字母。
violation-vin-cyrillic = { $value }（第 { $position } 位）是西里尔字母。请用拉丁字母输入车架号。
violation-vin-placeholder = 这是占位符。请填写登记证书上的车架号。
violation-login-characters = 只能使用汉字、字母、数字和 . _ - @ +，不能有空格。
violation-password-guessable = 此密码容易被猜到：过于常见、有规律，或与登录名、公司信息重复。请使用几个互不相关的词。
violation-url-not-allowed = 请填写以 https:// 开头、不含密码的公网地址。

## Dates

violation-invalid-date = { $value } 不是日期，请使用 YYYY、YYYY-MM 或 YYYY-MM-DD 格式。
violation-invalid-timestamp = 这不是有效的时间，请使用类似 2026-03-02T04:00:00Z 的格式。
violation-no-such-day = 日历中没有 { $value }，请核对月和日。
violation-day-needed = { $value } 未精确到日，请填写年、月、日。
violation-in-future = { $value } 是未来的日期，请填写 { $today }（中国当日）或更早的日期。
violation-time-in-future = { $value } 尚未到来，现在是北京时间 { $now }。请核对时间和时区。
violation-in-past = { $value } 已经过去（中国当日为 { $today }）。请对照单证核对；已过期的单证不能使用。
violation-too-early = { $value } 不能早于 { $other }，请核对这两个日期。
violation-too-late = 日期过晚，请填写 { $latest } 或更早的日期。
violation-before-registration = { $value } 早于初次登记日期 { $other }，请核对这两个日期。
violation-after-registration = { $value } 晚于初次登记日期 { $other }，请核对这两个日期。
violation-dates-out-of-order = 日期先后有误：抵达或结束不能早于启运或开始，请核对。

## Values that do not fit the records

violation-contradictory = 此项与所填的其他内容矛盾，请核对后更正其中一项。
violation-differs-from-registry = 此项与登记信息不一致，请对照登记证书核对。
violation-not-declarable = 该事实只能由证据确定，请从申报的事实中删除。
violation-unchanged = 所填内容与现有记录相同，请填写更正后的内容。
violation-unsigned-print = 该文件是空白页，或是本系统的打印件，尚未签章。请上传签章后的扫描件。
violation-scan-of-other-revision = 该文件是其他版本的扫描件。请双方在本版上签章后再扫描上传。
violation-unchangeable = 此项已涉及许可证、主管机关或其他企业，不能在此修改。
violation-number-taken = 此号码已被其他记录使用，请对照单证核对。
violation-contract-has-cars = 合同下已有车辆，此项不能修改。
violation-file-missing = 缺少必需的照片或文件，请上传。

## Inspections

violation-item-missing = 本系统的检测项目表包含此项，请检测并填写结果。
violation-item-failed = 此项不合格，请核对该项结果和报告结论。
violation-retest-required = 此项在上次检测中未通过，请复检。
violation-not-retestable = 本报告不能作为该次检测的复检，请重新进行完整检测。
violation-differs-from-category = 此项与 { $category } 类车辆不符，请核对此项和车辆类别。
violation-differs-from-earlier-report = 此项与原检测报告不一致。请恢复原值，或重新进行完整检测。
violation-not-inspected = 该车辆尚未检测。请等待检测报告，或上传报告扫描件。
violation-body-is-company = 这是邀请方公司的代码。请填写检测机构自己的代码。
violation-body-of-other-company = 该检测机构由其他企业邀请。请另选机构，或请审核人员核实该机构。

## Licences

violation-car-not-ready = 车架号尾号 { $vin_ending } 的车辆在该日期不具备许可条件。请核对日期及该车的待办事项和审核决定，或不含该车重新组批。
violation-car-in-batch = 车架号尾号 { $vin_ending } 的车辆已在许可证批次中。请不选该车，或先取消该批次。
violation-car-does-not-fit-batch = 车架号尾号 { $vin_ending } 的车辆须另行组批：同一批次的出口企业、目的国和商品编码须一致，每个生产企业只能有一份售后确认书。
violation-car-deregistered = 该车已注销登记，须先撤回注销记录。
violation-wrong-quantity = 车辆数为 { $count } 辆，而批次申报 { $declared } 辆，两者须一致。
violation-licence-too-long = 许可证有效期最长 6 个月且不跨年，本证最迟到 { $latest }。
violation-licence-ends-before-departure = 许可证在计划启运日之前到期。请修改合同的启运日期，或取消批次后择日申领。
violation-other-declaration = 该车的许可证已用于另一份报关单。如果该车就在那份报关单上，请填写那个号码；如果未随行，须另行申领许可证。
violation-declaration-differs = 该车已按另一报关单号通关。请填写该号码；如原号码录入有误，请先更正。
violation-exit-not-recorded = 尚无出境记录，且已登记的报关单号无效。请联系海关登记出境或更正号码。

## The last entry of an error that is too large

violation-further-faults = 从此处起还有更多错误。请先更正已列出的错误，再重新提交。

## Faults that only their description explains

violation-malformed = 请求不符合接口的约定，详见英文说明。
violation-file-content = 上传的文件或其读取选项有误，详见说明。
violation-unmet-condition = 尚不具备办理此步骤的条件，请按提示处理。
