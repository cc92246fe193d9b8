### The answers of `tongguan clear` and `tongguan demo`.

## Punctuation.

cli-list-separator = 、
cli-clause-separator = ；

## The status of a car.

cli-status-certified = 可以出口
cli-status-open = 尚未决定
cli-status-missing = 暂不能申请许可证：还差{ $count }项
cli-status-waits = 暂无答复
cli-status-mistake = 资料有误
cli-status-refused = 不能出口
cli-status-left = 已离境
cli-status-ended = 未出口，已结案
cli-status-until = { $status }，截至{ $day }

## The status in a cell of a table.

cli-short-status-certified = 可以出口
cli-short-status-missing = 缺{ $count }项
cli-short-status-refused = 不能出口
cli-short-status-waits = 暂无答复
cli-short-status-mistake = 资料有误
cli-short-status-open = 尚未决定

## Labels in the left margin, and the number of terminal columns that the margin takes.

cli-label-width = 8
cli-see-why = 全部说明：--why
cli-label-next = 下一步
cli-label-deadlines = 期限
cli-label-later = 后续
cli-label-because = 依据
cli-label-certificate = 证书
cli-label-waits = 等待
cli-label-refused = 被退回
cli-label-refuses = 禁止
cli-label-asks = 要求
cli-label-notes = 说明
cli-label-offline = 离线核验
cli-label-compare = 核对车辆
cli-later-documents = { $when }（{ $who }）：{ $documents }
cli-deciding-rule = { $id }：{ $text }
cli-rule-still-open = { $count ->
    [0] 尚待确认：现有资料不足以判断
   *[other] 尚待确认：{ $facts }
}

## Steps with variables.

cli-step-apply-on = { $day }再申请，即不需要{ $document }
cli-step-apply-from = 自{ $day }起申请出口许可证：此前签发的许可证在启运前即失效
cli-step-leave-by = 申领许可证，并在{ $day }前（含当日）办结出口放行：最晚可申领的许可证于当日失效，请提前启运
cli-step-apply-earlier = （必须提前申请：由{ $who }出具{ $document }）
cli-step-correct-report = 更正检测报告：{ $refusal }
cli-step-change = 将{ $fact }改为{ $value }
cli-step-move = 将{ $fact }改到{ $day }
cli-exact-day = { $field }（精确到日）
cli-step-state = 补充：{ $fact }
cli-step-get = 取得：{ $document }
cli-step-replace = 更换：{ $document }（{ $fault }）
cli-step-correct = 更正{ $field }：{ $expected }，{ $actual }

## Changes that a rule asks for, by the name of the fact and its required value.

cli-change-registry-encumbered-to-false = 解除抵押、质押或海关监管
cli-change-registry-certificates-complete-to-true = 补齐车辆证件
cli-change-inspection-passed-to-true = 维修后重新检测
cli-change-trip-entry-mode-to-sea = 改走海运
cli-change-trip-entry-mode-to-land = 改走陆运
cli-change-vehicle-clean-to-true = 清洗车辆

## Steps without variables.

cli-action-apply = 申请出口许可证
cli-action-ship = 申请出口许可证并发运
cli-action-commodity-code = 补充10位商品编码（“商品编码”列或 trip.commodity_code），许可证须载明
cli-action-report-client = 检测报告须载明委托人为出口企业（inspection.client）
cli-action-wait = 请稍后再查：外部系统暂不可用，尚未作出决定
cli-action-run-again = 请重新运行该车：服务未及时响应，尚未作出决定
cli-action-register = 登记车辆
cli-action-inspect = 办理出口检测
cli-action-review-inspection = 检测报告须先复核，再重新提交
cli-action-check-vin = 核对车架号：校验位有误
cli-action-check-identity = 查明该车架号的哪次登记属实
cli-action-again = 重新提交
cli-action-authority-confirmation = 请目的国主管部门书面确认
cli-action-other-market = 改选其他目的国
cli-action-stays = 无：该车无法出口
cli-action-release-records = 请车主授权查询维修记录后重新提交
cli-action-await-release = 等待车主授权查询维修记录后重新提交
cli-action-records-again = 维修记录暂时无法查询，请重新提交
cli-action-records-input = 核对车架号和号牌：无法据此查询维修记录
cli-action-decide-inspection = 请许可证主管人员裁定：检测结论尚有疑点

## Deadlines, and the remedy if one ends before the trip.

cli-deadline-before-trip = { $deadline } { $day } 早于离境 { $departure }：{ $remedy }
cli-deadline-late-licence = 许可证签发最长需3个工作日（至{ $day }），可能晚于最迟启运日
cli-deadline-holidays-unknown = 法定节假日安排仅收录至{ $day }，此后的工作日未扣除节假日，请提前申请
cli-deadline-temporary-plate = 临时牌照
cli-deadline-inspection-report = 检测报告
cli-deadline-filing = 企业备案
cli-deadline-certificate-end = 证书
cli-deadline-ship-by = 最迟发运
cli-remedy-temporary-plate = 请安排板车
cli-remedy-inspection-report = 请重新检测
cli-remedy-filing = 请续办备案
cli-remedy-certificate-end = 请重新申请
cli-remedy-ship-by = 请提前发运

## Refusals of services, by their reasons in the API. $message is the English message of the service, $violations describes the
## invalid fields, $details is both together, and $fields names the invalid fields.

cli-refusal-invalid-fields = 资料有误：{ $violations }
cli-refusal-vin-taken = 该车架号已登记
cli-refusal-case-open = 该车已有未结申请
cli-refusal-not-a-used-car = 该车不属于可出口的二手车
cli-refusal-exporter-not-filed = 出口企业未备案
cli-refusal-not-exporter-of-record = 须由该车的出口企业办理
cli-refusal-vehicle-exported = 该车已出口或另有有效证书
cli-refusal-market-unknown = 没有该目的国的规则
cli-refusal-body-not-accredited = 检测机构在检测当日没有相应资质
cli-refusal-vehicle-mismatch = 车辆与登记信息不符：{ $fields }
cli-refusal-vehicle-not-registered = 该车尚未登记
cli-refusal-report-incomplete = 缺少标准规定的项目：{ $violations }
cli-refusal-verdict-mismatch = 结论与检测数据不符
cli-refusal-evidence-refused = 检测证据不符合要求
cli-refusal-not-the-body = 只能由该检测机构提交
cli-refusal-signature-refused = 报告签名缺失或无效

## Fields in which documents differ.

cli-field-owner-name = 车主名称
cli-field-vin = 车架号
cli-field-brand = 品牌
cli-field-model = 型号
cli-field-first-registered = 初次登记日期
cli-field-transfer-pending-export = 转让待出口日期
cli-field-manufactured = 出厂日期
cli-field-destination = 目的国
cli-field-commodity-code = 商品编码
cli-field-engine-number = 发动机号
cli-field-colour = 颜色
cli-field-battery-id = 电池编号
cli-field-manufacturer = 生产企业
cli-field-exporter = 出口企业

## The sources of a value.

cli-source-registry = 登记库
cli-source-case = 申请
cli-source-inspection = 检测
cli-source-contract = 合同
cli-source-registration-certificate = 登记证书
cli-source-inspection-report = 检测报告
cli-source-after-sales-confirmation = 生产企业确认书
cli-source-invoice = 发票
cli-source-inspection-body-declaration = 检测机构声明
cli-source-destination-standard-declaration = 出口企业声明
cli-source-modification-proof = 改装证明
cli-source-mandate = 授权书
cli-source-contract-translation = 合同译本
cli-source-other-document = 其他单证

## Many cars.

cli-summary = { $count }辆车：{ $counts }
cli-count-certified = { $count }辆可以出口
cli-count-missing = { $count }辆缺少资料
cli-count-refused = { $count }辆不能出口
cli-count-waits = { $count }辆等待系统恢复
cli-count-mistake = { $count }辆资料有误
cli-count-open = { $count }辆尚未决定
cli-heading-cars = 辆数
cli-heading-row = 序号
cli-heading-vin = 车架号
cli-heading-to = 目的国
cli-heading-answer = 结论
cli-heading-missing = 所缺资料或原因
cli-heading-next = 下一步
cli-heading-who = 负责方
cli-heading-by = 期限
cli-more-groups = 另有{ $count }类，见下方逐车清单

## The demo.

cli-demo-start =
    通关演示：示例卷宗，模拟维修记录系统，模拟许可证机构。
    演示日期为{ $day }（中国时间）。此处所有内容均非官方许可。
cli-story-heading = 一辆车的出口全程：{ $trip }，车架号 { $vin }
cli-story-gateway = 交易平台询问，得到答复：{ $answer }
cli-story-registry = 该车于{ $day }首次登记，无盗抢、抵押或查封记录。
cli-story-inspection = 该车于{ $day }通过出口检测，里程 { $km } 公里。
cli-story-maintenance = { $visits } 次维修记录的里程均与之相符。维修记录为模拟数据。
cli-story-destinations = 该车符合中国的出口规定和{ $market }的进口规定。
cli-story-clearance = { $documents } 份单证已核验，模拟机构签发许可证。该车可在{ $day }及之前出境。
cli-story-verified = 已像海关一样离线验证带签名的证书：有效。
cli-story-zero-km = “零公里”二手车（几乎全新，却按二手车出口）：
cli-story-clocked = 调表车（里程表被回调）：
cli-story-banned = 目的国禁止进口的车：
cli-demo-end = { $total }份卷宗中{ $expected }份结果符合预期；{ $certificates }张证书存于{ $folder }；用时{ $seconds }秒
cli-demo-more = 全部车辆：demo --all · 全部理由：demo --why · 在浏览器中查看：demo --stay
cli-simulated = 模拟机构签发，均非官方许可。
