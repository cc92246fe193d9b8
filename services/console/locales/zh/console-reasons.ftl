### Reasons of decisions, findings on certificates and particulars of errors, as the web console shows them.

## Times and particulars

console-time-in-china = { $day } { $clock }（北京时间）
console-time-in-zone = { $day } { $clock }（{ $zone }）
console-original = 技术详情（英文）
console-actor-system = 系统自动
console-back-to-form = 返回修改
console-field-refused = 所填内容未被接受。
console-evidence-changed = 核验所依据的信息已发生变化。

## What a rule says about a car

console-result-satisfied = 已满足
console-result-violated = 不符合
console-result-unknown = 尚未核验
console-result-undetermined = 须人工判定
console-result-open = 待处理
console-rule-link = 为什么？
console-rules-await-facts = 有 { $count } 条规则待信息补齐后核验
console-fact-none = 均无
console-car-tasks = 该车待办事项

## Reasons that the service gives itself, by their ids

console-reason-registry-no-vehicle = 尚未录入该车辆。
console-reason-inspection-none = 该车尚无有效的检测报告。
console-reason-inspection-under-review = 检测报告正在复核，通过后请重新提交。
console-reason-inspection-referred = 检测报告须人工判定。
console-reason-ship-by = 最迟启运日已扣除计划的途中时间。
console-reason-registry-claimed-by-other-party = 其他企业将本车的车架号、发动机号或电池编码用于另一车辆，须由审核人员决定。
console-reason-settlement-reopened = 本决定所依据的履历核销已被审核人员撤回，须重新审核。
console-reason-differs = 单证信息不一致：{ $field }
console-reason-document = { $document }：{ $fault }
console-reason-untranslated = 此项须人工核对。

## Findings on a certificate that say more than its verdict

console-certificate-finding-text-damaged = 二维码不完整或识别有误。
console-certificate-finding-signature-mismatch = 内容在签名后被改动。
console-certificate-finding-revoked = 证书已永久撤销。
console-certificate-finding-suspended = 证书已暂停。
console-certificate-finding-presented = 证书已在抵达时出示过。
console-certificate-finding-all-checks-passed = 签名、日志、有效期和状态均正常。

## Lists

console-missing-count = 缺 { $facts } 项信息、{ $documents } 份单证
console-violation = { $field }：{ $problem }

## Fields of requests, by the last part of their paths

console-field-reason = 理由
console-field-override-reason = 理由
console-field-number = 编号
console-field-issuer = 签发单位
console-field-issued = 签发日期
console-field-valid-until = 有效期至
console-field-vins = 车架号
console-field-date = 日期
console-field-movement = 报关单号
console-field-declaration-number = 报关单号
console-field-licence-number = 许可证号
console-field-quantity = 数量（辆）
console-field-port = 出境口岸
console-field-url = 地址

## Maintenance records that no source gave

console-reason-maintenance-not-looked-up = 未查询维修记录。
console-reason-maintenance-from-printout = 维修记录仅来自出口企业上传的打印件。

## Rules and documents that the packs do not name in every language

console-open-source = 查看来源
console-rule-untranslated = 该规则暂无中文文本。
console-rule-needs-documents = 该规则要求提供：{ $documents }
console-document-unnamed = 其他单证（{ $code }）
console-document-named-appraisal = 损伤鉴定报告
console-document-named-eaeu-emission-test = 欧亚经济联盟认可实验室排放测量
console-document-named-emission-certificate = 排放证明
console-document-named-filing-approval = 出口企业备案证明
console-document-named-maintenance-printout = 维修记录打印件
console-document-named-odometer-explanation = 里程情况说明

## The service's own reasons, by their ids. $text is the best text that the service has for the reader.

console-service-reason = { $id ->
    [CORRECTION-UNCONFIRMED] 提交后修改了信息。请补充新的证明单证，再由检测机构核验，或由未参与修改的审核人员决定。
    [CORRECTION-CONFIRMED] 提交后修改的信息已获确认。
    [RULES-INCOMPLETE] 部分规则尚未给出结论。
    [REGISTRY-VIN-MALFORMED] 车架号格式不正确。
    [REGISTRY-VIN-MODEL-YEAR-CODE] 车架号第10位不是年份代码。
    [REGISTRY-VIN-STAMPED-ANEW] 车架号曾重新打刻，请核对拓印膜与批准文件。
    [REGISTRY-VIN-DIFFERS-ELSEWHERE] 其他企业为该车架号录入了不同的车辆信息。
    [REGISTRY-ODOMETER-WENT-BACK] 有里程读数低于此前的读数，更正或说明之前列为存疑。
    [REGISTRY-ODOMETER-HIGHER-ELSEWHERE] 其他企业为该车记录过更高的里程。
    [REGISTRY-ENGINE-ON-TWO-VINS] 另一车辆的发动机号或电机号与本车相同。
    [REGISTRY-BATTERY-ON-TWO-VINS] 另一车辆的电池编码与本车相同。
    [REGISTRY-ENGINE-ELSEWHERE] 其他企业有车架号不同而发动机号或电机号相同的车辆。
    [REGISTRY-BATTERY-ELSEWHERE] 其他企业有车架号不同而电池编码相同的车辆。
    [REGISTRY-PLATE-ELSEWHERE] 其他企业有车架号不同而号牌相同的车辆。
    [REGISTRY-TITLE-NUMBER-ELSEWHERE] 其他企业有车架号不同而登记证书编号相同的车辆。
    [REGISTRY-RESTRICTED-ELSEWHERE] 主管机关已在其他企业名下为该车架号记录了权利限制或机动车状态。
    [REGISTRY-IDENTIFIER-OF-BARRED-VEHICLE] 该车的识别号码与另一受限车辆相同。
   *[other] { $text }
}

## Records that keep a car in China: who made the record, and what it says

console-hold-by-authority = 主管机关记录：{ $finding }须由主管机关解除。
console-hold-in-tenant = 本单位记录：{ $finding }请补充新的单证；未补充或曾被拒绝的，由审核人员决定。
console-hold-elsewhere = 其他单位记录：{ $finding }须由审核人员决定。
console-hold-in-register = 限制出口登记记录：{ $finding }须由审核人员决定。
console-hold-unordered = 非车辆持有人委托的报告称：{ $finding }须由主管机关审核人员决定。
console-hold-in-reports = 检测报告显示：{ $finding }请由原检测机构复检，否则由审核人员决定。
console-hold-cleared = 审核人员已核准此项记录：{ $finding }
console-shared-report-number-of = 该检测报告编号已用于车辆{ $vin }。请更正编号后重新提交；否则由审核人员决定。
console-shared-report-number = 该检测报告编号已用于另一车辆。请更正编号后重新提交；否则由审核人员决定。
console-hold-finding-refused = 该车曾被审核人员拒绝出口。
console-hold-finding-refusal-proposed = 已有一名审核人员提议拒绝该车出口。
console-hold-finding-revoked = 该车的证书曾被撤销。
console-hold-finding-stolen = 该车为被盗抢车辆。
console-hold-finding-seized = 该车已被查封或扣押。
console-hold-finding-scrapped = 该车已报废。
console-hold-finding-failed-inspection = 该车检测不合格。
console-hold-finding-flood = 该车有泡水损伤。
console-hold-finding-fire = 该车有火烧损伤。
console-hold-finding-structural-damage = 该车有结构损伤。
console-hold-finding-false-identity = 该车的车辆识别代号或发动机号不实。
console-hold-finding-passed-by-other-body = 该车在一家检测机构未通过，后在另一家通过。
console-hold-finding-exported = 该车已出口。
console-hold-finding-certified = 该车已有证书或已凭证出境，但仅为该租户自行记录。核准本案即撤销该证书。
console-hold-finding-awarded = 主管机关已就该车的争议作出有利于该租户的决定。
console-hold-finding-shared-file = 登记证书或检测报告的文件属于另一车辆。
console-hold-finding-shared-number = 另一车辆使用了相同的检测报告编号。
console-hold-finding-other-facts = 该车曾以不利于出口的其他信息申报。
console-hold-finding-alarm = 该车的识别号码或里程与其他记录冲突。
console-hold-finding-barred-identifier = 该车的发动机号、电池编码、号牌或登记证书编号与另一受限车辆相同。

## Anomalies in an inspection report, and their review

console-anomaly-kind-unspecified = 该报告有事项须核查。
console-anomaly-kind-impossible-pace = 同一检测员在该时段内检测的车辆过多。
console-anomaly-kind-all-pass = 该机构连续多份报告均无不合格项。
console-anomaly-kind-cloned-values = 实测值与另一车辆的报告相同。
console-anomaly-kind-odometer-went-back = 表显里程低于此前的读数。
console-anomaly-kind-evidence-reused = 另一车辆的报告使用了相同的照片或文件。
console-anomaly-kind-verdict-mismatch = 检测机构的结论与实测值不符。
console-anomaly-kind-vehicle-mismatch = 受检车辆与登记信息不符。
console-anomaly-kind-body-suspended = 检测当日该机构处于暂停期间。
console-anomaly-kind-photo-duplicate = 有照片与另一车辆报告中的照片高度相似。
console-anomaly-kind-failure-taken-back = 检测机构撤回或替换了一份不合格报告。
console-anomaly-kind-corrected-in-suspension = 检测机构在暂停期间更正了报告。
console-anomaly-kind-items-referred = 报告中有项目须人工判定。
console-anomaly-confirmed = 已确认属实
console-anomaly-dismiss = 已核实，无问题
console-anomaly-confirm = 确有问题
console-anomaly-hint = 由审核员在“待审”中处理，也可以重新检测。
console-anomaly-reports = 待复核的检测报告
console-anomaly-open = 查看原因和复核
console-inspect-anew = 重新检测
console-inspection-hand-over = 请将盖章的检测报告和检测机构自我声明交给出口企业。一份声明可用于所有车辆。
console-result-settled = 已审核
console-file-unreadable = 无法读取该文件。文件可能为空、已损坏、设有密码或过大。
console-hold-finding-false-data = 该车信息不实或单证伪造。
console-reason-registry-vin-check-digit-wrong = 车架号校验位不符，其中有一位字符有误。请与机动车登记证书核对。
