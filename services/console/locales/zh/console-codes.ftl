### Labels of codes in the web console. An id is a prefix and the code.

## Fields of the form about a car

console-car-fact-first = 首次登记年月
console-car-fact-made = 出厂年月
console-car-fact-year = 年款
console-car-fact-category = 车辆类别
console-car-fact-power = 动力类型
console-car-fact-fuel = 燃料
console-car-fact-euro = 欧洲排放等级
console-car-fact-km = 表显里程（公里）
console-car-fact-sound = 无事故、泡水、火烧损伤
console-car-fact-private = 从未用作出租、租赁或警用车辆
console-car-fact-china = 中国制造

## Answers, and the other filters of a list

console-short-answer-mistake = 数据有误
console-short-answer-noted = 有提示

## Powertrains

console-powertrain-ice = 燃油
console-powertrain-mhev = 轻混
console-powertrain-hev = 油电混动
console-powertrain-phev = 插电混动
console-powertrain-erev = 增程式
console-powertrain-bev = 纯电动
console-powertrain-fcev = 燃料电池

## Vehicle categories

console-category-m1 = 乘用车
console-category-m2 = 小型客车（5吨以下）
console-category-m3 = 客车
console-category-n1 = 轻型货车（3.5吨以下）
console-category-n2 = 中型货车（12吨以下）
console-category-n3 = 重型货车（12吨以上）

## Fuels

console-fuel-petrol = 汽油
console-fuel-diesel = 柴油
console-fuel-lpg = 液化石油气
console-fuel-cng = 天然气
console-fuel-electric = 电

## Emission classes

console-emission-euro-3 = 欧3
console-emission-euro-4 = 欧4
console-emission-euro-5 = 欧5
console-emission-euro-6 = 欧6

## Steering

console-steering-lhd = 左
console-steering-rhd = 右

## Damage

console-damage-none = 无
console-damage-minor-collision = 轻微碰撞
console-damage-collision = 碰撞事故
console-damage-major-accident = 重大事故
console-damage-rollover = 翻车
console-damage-structural = 结构损伤
console-damage-cut-chassis = 切割车架
console-damage-flood = 泡水
console-damage-fire = 火烧
console-damage-water = 进水
console-damage-crushed = 挤压变形
console-damage-dismantled = 拆解
console-damage-cyclone = 风灾
console-damage-hail = 冰雹
console-damage-radiation = 放射性污染
console-damage-theft = 被盗后追回
console-damage-partial-loss = 部分损失
console-damage-rebuilt = 修复重建
console-damage-manufacturing-defect = 制造缺陷
console-damage-other = 其他
console-damage-total-loss = 全损

## Title brands

console-title-brand-none = 无
console-title-brand-salvage = 事故残值车
console-title-brand-scrap = 报废
console-title-brand-written-off = 全损报废
console-title-brand-flood = 泡水
console-title-brand-fire = 火烧

## Previous uses

console-previous-use-private = 仅私用
console-previous-use-taxi = 出租
console-previous-use-ride-hailing = 网约车
console-previous-use-driving-school = 教练车
console-previous-use-government = 公务用车
console-previous-use-military = 军用
console-previous-use-ambulance = 救护
console-previous-use-bus-service = 公交客运
console-previous-use-freight = 货运
console-previous-use-racing = 赛车
console-previous-use-test = 试验车
console-previous-use-rental = 租赁
console-previous-use-school-transport = 校车
console-previous-use-police = 警用

## Kinds of importer

console-importer-company = 企业
console-importer-sole-trader = 个体工商户
console-importer-individual = 个人

## Purposes of an import

console-purpose-commercial = 销售
console-purpose-own-business = 企业自用
console-purpose-personal = 个人自用
console-purpose-re-export = 转口

## Facts that are true or false

console-boolean-yes = 是
console-boolean-no = 否

## States of a case

console-case-state-officer = 待人工审核
console-case-state-draft = 准备中
console-case-state-submitted = 已提交
console-case-state-gathering = 核验中
console-case-state-parked = 等待服务恢复
console-case-state-needs-information = 需补充信息
console-case-state-ready = 可申领许可证
console-case-state-refused = 不可出口
console-case-state-licensed = 已获许可证
console-case-state-certified = 已签发证书
console-case-state-reserved = 海关办理中
console-case-state-cleared = 海关已放行
console-case-state-exited = 已出境
console-case-state-deregistered = 已注销登记
console-case-state-withdrawn = 已撤回
console-case-state-invalidated = 证书已作废
console-case-state-expired = 已过期

## Alerts at the border


## Verdicts on a certificate

console-certificate-verdict-valid = 证书真实有效。
console-certificate-verdict-revoked = 证书已被撤销或暂停。
console-certificate-verdict-expired = 证书已过期。
console-certificate-verdict-used = 证书已使用。
console-certificate-verdict-reserved = 海关已为某票报关单预留本证书。如为本关预留，请以本关关员身份登录后再查验。
console-certificate-verdict-superseded = 已有新证书替代本证书。
console-certificate-verdict-unknown-issuer = 签发方不受信任。
console-certificate-verdict-not-logged = 未载入公开日志，不是有效证书。
console-certificate-verdict-malformed = 已损坏、伪造或不是证书。
console-certificate-verdict-stale-status = 证书真实，但最新状态未知，请重新核验。
console-certificate-verdict-could-not-check = 服务中断，无法判断证书，请重新核验。
console-certificate-verdict-other-car = 证书真实，但属于另一辆车。
console-certificate-verdict-exported = 证书真实，记录显示该车已凭此证书离开中国。
console-certificate-verdict-not-exported = 此证书尚无从中国出境的记录。

## Events of a case

console-case-event-opened = 建单
console-case-event-document-attached = 添加单证
console-case-event-licence-corrected = 更正许可证号
console-case-event-licence-taken-back = 撤回许可证录入
console-case-event-exit-taken-back = 撤回出境报告
console-case-event-deregistration-corrected = 更正注销证明编号
console-case-event-deregistration-taken-back = 撤回注销报告
console-case-event-document-removed = 移除单证
console-case-event-batch-returned = 申请被退回补正
console-case-event-batch-reopened = 许可证批次须重新申领
console-case-event-mandate-proposed = 代理方提交委托书
console-case-event-mandate-confirmed = 已确认委托
console-case-event-mandate-kept = 已保留原有委托
console-case-event-mandate-revoked = 已撤销委托
console-case-event-submitted = 提交
console-case-event-gathering = 核验中
console-case-event-parked = 等待服务恢复
console-case-event-decided-ready = 核验通过：可以出口
console-case-event-decided-refused = 核验未通过：不可出口
console-case-event-decided-needs-information = 要求补充信息
console-case-event-officer-ready = 审核人员决定：可以出口
console-case-event-officer-refused = 审核人员决定：不可出口
console-case-event-batched = 加入许可证批次
console-case-event-batch-submitted = 已申领许可证
console-case-event-licensed = 已登记许可证
console-case-event-certified = 已签发证书
console-case-event-certificate-amended = 证书已更换
console-case-event-certificate-suspended = 证书已暂停
console-case-event-certificate-reinstated = 证书恢复有效
console-case-event-decided-again = 重新核验
console-case-event-trip-changed = 行程已变更
console-case-event-decided-by-officer = 审核人员已决定
console-case-event-override-dropped = 改判提议已撤销
console-case-event-override-proposed = 一名审核人员提议改判，须由第二人确认
console-case-event-overridden = 两个账号改判
console-case-event-suspended = 已暂停
console-case-event-resumed = 恢复
console-case-event-exited = 已出境
console-case-event-deregistration-due = 应办理注销登记
console-case-event-deregistration-overdue = 注销登记已逾期
console-case-event-reserved = 海关预留
console-case-event-released = 预留结束
console-case-event-consumed = 证书已使用
console-case-event-withdrawn = 撤回
console-case-event-invalidated = 作废
console-case-event-expired = 过期
console-case-event-deregistered = 注销登记
console-case-event-postponed = 等待服务恢复
console-case-event-unbatched = 已移出许可证批次
console-case-event-vehicle-changed = 车辆信息已变更
console-case-event-evidence-changed = 核验依据有变
console-case-event-evidence-changed-after-use = 证书使用后核验依据有变
console-case-event-evidence-cleared-after-use = 证书使用后出现的异议已消除
console-case-event-inspection-to-confirm = 检测须经确认
console-case-event-inspection-confirmed = 检测已确认
console-case-event-car-compared = 已与实车核对
console-case-event-declaration-corrected = 报关单已更正
console-case-event-use-undone = 证书使用记录已撤销
console-case-event-arrived = 已抵达目的国
console-case-event-arrival-taken-back = 撤回抵达记录
console-case-event-import-accepted = 目的国准予进口
console-case-event-import-refused = 目的国拒绝进口
console-case-event-presented-in-other-country = 证书在目的国以外的国家被出示
console-case-event-import-other-car = 持此证书抵达的是另一辆车

## States of a certificate

console-certificate-state-live = 有效
console-certificate-state-reserved = 海关预留
console-certificate-state-used = 已使用
console-certificate-state-revoked = 已撤销
console-certificate-state-superseded = 已更换
console-certificate-state-expired = 已过期
console-certificate-state-suspended = 已暂停

## States of a licence batch

console-batch-state-open = 待申领
console-batch-state-submitted = 已申领，待录入许可证
console-batch-state-licensed = 已获证
console-batch-state-cancelled = 已作废

## Fields in which documents can differ

console-compared-field-vin = 车架号
console-compared-field-brand = 品牌
console-compared-field-model = 型号
console-compared-field-colour = 颜色
console-compared-field-engine-number = 发动机号
console-compared-field-owner-name = 所有人名称
console-compared-field-exporter = 出口企业
console-compared-field-destination = 目的国
console-compared-field-first-registered = 首次登记
console-compared-field-transfer-pending-export = 转让待出口
console-compared-field-commodity-code = 商品编码
console-compared-field-manufacturer = 生产企业
console-compared-field-manufactured = 出厂日期
console-compared-field-battery-id = 动力电池编号

## Sources of the values that differ

console-compared-source-case = 本单
console-compared-source-registry = 车辆登记系统
console-compared-source-inspection = 检测
console-compared-source-contract = 销售合同
console-compared-source-registration-certificate = 机动车登记证书
console-compared-source-inspection-report = 检测报告
console-compared-source-inspection-body-declaration = 检测机构声明
console-compared-source-destination-standard-declaration = 出口企业声明
console-compared-source-after-sales-confirmation = 售后维修服务确认书
console-compared-source-modification-proof = 改装证明
console-compared-source-mandate = 委托书
console-compared-source-invoice = 发票
console-compared-source-contract-translation = 合同中文译本
console-compared-source-other-document = 其他单证

## Kinds of issuer of a document

console-issuer-kind-exporter = 出口企业
console-issuer-kind-manufacturer = 生产企业
console-issuer-kind-sales-subsidiary = 生产企业销售公司
console-issuer-kind-dealer = 经销商
console-issuer-kind-modifier = 改装企业
console-issuer-kind-inspection-body = 检测机构
console-issuer-kind-authority = 主管部门
console-issuer-kind-other = 其他

## Descriptions of differences

console-difference-spelling = 内容相同，写法不同。
console-difference-script = 文字不同，须由人工核对。
console-difference-precision = 已知部分一致，其中一方不够精确。
console-difference-value = 两者必须一致。

## Effects of test VINs

console-forced-registry-down = 车辆登记系统中断
console-forced-inspection-down = 检测系统中断
console-forced-maintenance-upstream-down = 维修记录中断
console-forced-rules-down = 规则服务中断，所有市场均无结论
console-forced-everything-down = 全部服务中断
console-forced-no-record = 任何系统均无该车记录
console-forced-outcome-permitted = 所有市场：可以
console-forced-outcome-permitted-until = 所有市场：30天内可以
console-forced-outcome-conditional = 所有市场：有条件可出口
console-forced-outcome-prohibited = 所有市场：不可以
console-forced-outcome-undetermined = 所有市场：无结论
console-forced-slow = 答复缓慢
console-forced-error-quota-exceeded = 错误：配额已用完
console-forced-error-peer-unavailable = 错误：其他服务中断
console-forced-error-storage-unavailable = 错误：数据库中断
console-forced-error-deadline-exceeded = 错误：超时
console-forced-error-overloaded = 错误：请求过多
console-forced-error-request-in-flight = 错误：相同请求正在处理
console-forced-error-internal = 错误：内部故障
console-forced-case-parked = 出口业务等待服务恢复
console-forced-case-needs-information = 出口业务需补充信息
console-forced-case-ready = 出口业务可申领许可证
console-forced-case-refused = 出口业务被拒绝

## States of a webhook endpoint

console-endpoint-state-active = 正常
console-endpoint-state-failing = 已停止：五天内均未接收
console-endpoint-state-deleted = 已结束

## States of a delivery

console-delivery-state-pending = 等待发送
console-delivery-state-delivered = 已接收
console-delivery-state-dead = 已放弃

## Verdicts on odometer readings

console-odometer-verdict-consistent = 读数前后一致。
console-odometer-verdict-inconsistent-one-reading = 有一个读数与其他读数矛盾，可能是笔误。
console-odometer-verdict-likely-rollback = 里程表疑似被回调。
console-odometer-verdict-meter-replaced = 里程表已更换。
console-odometer-verdict-no-verdict = 现有读数不足以判断。

## Sources of readings

console-reading-source-registration = 登记
console-reading-source-inspection = 检测
console-reading-source-headquarters = 品牌经销商
console-reading-source-shop = 维修企业
console-reading-source-declared = 卖方或出口企业
console-reading-source-telematics = 车载数据

## Explanations of suspicious readings

console-explanation-kind-digit-added = 多写一位数字
console-explanation-kind-digit-lost = 少写一位数字
console-explanation-kind-digit-changed = 一位数字有误
console-explanation-kind-digits-swapped = 两位数字颠倒
console-explanation-kind-miles-as-km = 英里误写为公里
console-explanation-kind-km-as-miles = 公里误写为英里
console-explanation-kind-wan-km = 以万公里为单位
console-explanation-kind-copied = 抄自另一次维修
console-explanation-kind-sentinel = 占位数字，并非读数
console-explanation-kind-meter-replaced = 里程表已更换
console-explanation-kind-wrong-car = 可能属于另一辆车
console-explanation-kind-rollback = 此后的读数更低
console-explanation-kind-too-fast = 增长过快，不合常理
console-explanation-kind-date-impossible = 日期不可能
console-explanation-kind-unreadable = 无法读取
console-explanation-kind-within-tolerance = 略低于之前读数
console-explanation-kind-unexplained = 与其他读数矛盾

## Outcomes of a lookup of repair records

console-lookup-outcome-found = 已找到
console-lookup-outcome-found-partial = 部分找到
console-lookup-outcome-no-record = 没有记录
console-lookup-outcome-not-authorised = 未授权
console-lookup-outcome-auth-pending = 授权审核中
console-lookup-outcome-unsupported = 不在数据源范围内
console-lookup-outcome-off-hours = 数据源现不在服务时间
console-lookup-outcome-upstream-down = 数据源无答复
console-lookup-outcome-quota = 配额已用完
console-lookup-outcome-bad-input = 数据源拒绝查询

## Health of a source of repair records

console-source-state-up = 正常
console-source-state-degraded = 时有故障
console-source-state-down = 无答复
console-source-state-off-hours = 现不在服务时间
console-source-state-unknown = 未知

## Categories of trailers

console-category-o1 = 挂车（0.75吨以下）
console-category-o2 = 挂车（3.5吨以下）
console-category-o3 = 挂车（10吨以下）
console-category-o4 = 挂车（10吨以上）

## Powertrain of trailers

console-powertrain-none = 无动力（挂车）

## Fuels in an inspection report

console-inspected-fuel-petrol = 汽油
console-inspected-fuel-diesel = 柴油
console-inspected-fuel-cng = 压缩天然气
console-inspected-fuel-lng = 液化天然气
console-inspected-fuel-lpg = 液化石油气
console-inspected-fuel-methanol = 甲醇
console-inspected-fuel-hydrogen = 氢气

## Colour letters of GA/T 24

console-colour-code-a = 白
console-colour-code-b = 灰
console-colour-code-c = 黄
console-colour-code-d = 粉
console-colour-code-e = 红
console-colour-code-f = 紫
console-colour-code-g = 绿
console-colour-code-h = 蓝
console-colour-code-i = 棕
console-colour-code-j = 黑

## Findings of an inspector

console-finding-conforming = 合格
console-finding-nonconforming = 不合格
console-finding-not-applicable = 不适用

## Verdicts on an inspection

console-inspection-verdict-passed = 检测合格
console-inspection-verdict-passed-with-warnings = 检测合格，有提示
console-inspection-verdict-referred = 需人工判定
console-inspection-verdict-failed = 检测不合格

## Verdicts on an inspected item

console-item-verdict-pass = 合格
console-item-verdict-warn = 提示
console-item-verdict-refer = 人工判定
console-item-verdict-fail = 不合格
console-item-verdict-recorded = 已记录
console-item-verdict-not-applicable = 无此项
console-case-event-terms-changed = 销售条件已变更
console-case-event-sale-cancelled = 销售已取消
console-inspection-verdict-damage-found = 发现损伤，未能确认符合出口标准
console-inspection-basis = 结果按 GB 7258 等通用标准的限值得出。是否符合 WM/T 8 或 WM/T 9，以检测机构自行作出的声明为准。
console-inspection-basis-label = 判定依据
console-case-event-licence-amended = 许可证变更
console-case-event-price-changed = 修改价格
console-case-event-history-settled = 履历事项已核销
console-case-event-exit-corrected = 出境记录已更正
console-case-event-history-reopened = 履历核销已撤回
