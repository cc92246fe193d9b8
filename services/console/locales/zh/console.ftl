### The pages of the web console.

## Layout and errors

console-skip = 跳到正文
console-sections = 控制台栏目
console-language = 语言
console-demo = 演示：本页的企业、车辆和单证均为虚构，主管机关为模拟。
console-no-permit = 本页内容均非官方许可。
console-sign-out = 退出
console-try-again = 重试
console-to-start = 返回首页
console-unavailable = 服务暂时没有响应，未作出任何决定。
console-outcome-unknown = 服务暂时没有响应，操作可能已完成，请先查看结果再重试。
console-busy = 服务器繁忙，请稍后重试。
console-forbidden = 您的角色无权执行此操作。
console-not-found = 没有找到。
console-refused = 未能办理
console-cross-site-form = 表单来自其他网站。请重新打开页面后再试。
console-too-large = 表单过大或未完整送达。
console-upload-too-large = 每次最多上传 { $megabytes } MB。请分批上传或压缩文件；如果是网络中断，请重试。

## Sign-in

console-sign-in = 登录
console-sign-in-company = 使用公司账号
console-sign-in-token = 使用令牌
console-use-token = 使用此令牌
console-sign-in-submit = 登录
console-sign-in-failed = 登录失败。
console-token = 令牌或 API 密钥
console-token-invalid = 该令牌无效或已过期。
console-token-large = 您的令牌超过 3 kB，浏览器无法保存。请管理员去除用户组等内容。
console-link-used = 该链接已使用过或已超过一小时。
console-session-ended = 会话已结束，请重新登录。
console-session-ended-unsaved = 会话已结束，您刚才提交的内容未保存。请在本标签页重新登录，即可恢复已填内容。
console-link-confirm = 此链接只能在一个浏览器中登录一次。

## Navigation

console-cars = 车辆
console-cases = 出口业务
console-border = 口岸
console-overview = 概览

## Start page and upload of a list

console-home-title = 我的车可以出口到哪里？
console-one-car = 单辆车
console-vin = 车架号
console-unknown = 未知
console-check = 查询
console-vin-invalid = 车架号为17位字母和数字，不含 I、O、Q。
console-last-lists = 最近的清单
console-waiting-cases = 待处理的出口业务
console-all-cases = 全部出口业务
console-list-title = 整份清单
console-list-file = Excel、CSV、JSON 或 XML 文件
console-list-hint = 表头可用中文、英文或俄文，最大 50 MB。
console-list-template = 下载空白清单
console-list-missing = 请选择车辆清单文件。
console-list-long = 页面只显示前 50,000 辆车，全部车辆请见导出的 Excel。
console-list-destinations = 清单中填写了目的国的车辆，也会按该国查询。
console-list-settings = 说明各列含义
console-list-key = 您自己的车辆编号所在列
console-list-columns = 列的含义，每行一项
console-list-columns-example = 已开=表显里程
console-list-units = 列的单位，每行一项
console-list-units-example = 表显里程=万公里
console-list-defaults = 未填写时适用于所有车辆的值，每行一项
console-list-defaults-example = 车辆类别=M1
console-list-refused = 无法读取清单
console-list-again = 重新上传
console-list-proposals = 以下建议已填入下方表单。请保留正确的项，并重新选择文件。
console-own-destination = 该车目的国
console-provided-that = 前提
console-derived = 由清单推得
console-list-submit = 上传并查询
console-list-read = 清单已读取
console-to-answers = 查看结果
console-notes = 各列的解读
console-line = 行
console-column = 列
console-problem = 问题
console-markets = 目的市场
console-more-markets = 其他市场
console-too-many-markets = 最多可选择 64 个市场。

## Answers for a list

console-answers = 清单查询结果
console-list-in-progress = 正在查询
console-refresh = 刷新
console-incomplete = 因服务中断而待答复的车辆
console-retry-outages = 重新查询
console-stop = 停止
console-filter = 按结果筛选
console-all = 全部
console-missing-most = 最常缺少
console-find = 车架号或名称
console-market = 市场
console-any-market = 任一市场
console-sort = 排序
console-by-line = 按文件顺序
console-by-deadline = 按截止日期
console-show = 显示
console-workbook = 导出 Excel
console-no-cars = 没有符合条件的车辆。
console-car = 车辆
console-leaving = 中国出口
console-pages = 分页
console-previous-page = 上一页
console-next-page = 下一页
console-last-day = 截止日期

## One car

console-car-empty = 请输入车架号，或填写首次登记年月。
console-world-map = 全球市场
console-arrival = 到达日期
console-closing = 即将关闭
console-not-registered = 车辆登记系统中没有该车架号，请补充车辆信息。
console-check-digit-wrong = 校验位不符，请检查是否输入有误。
console-needed-by-markets = { $count } 个市场需要此信息
console-legend = 按结果跳转
console-tell-more = 补充车辆信息
console-needs = 所需事项
console-exporter-steps = 出口企业待办事项
console-assumed = 假定

## Odometer

console-odometer = 里程表
console-at-least = 实际行驶不少于
console-km = 公里
console-rolled-back = 被减少：
console-chart = 里程读数随时间变化
console-no-readings = 没有读数。
console-day = 日期
console-source = 来源
console-records = 维修记录
console-simulated-records = 模拟数据，不作为任何依据
console-ask-records = 查询维修记录
console-ask-records-hint = 仅在获得许可后方可查询维修企业的读数，许可信息随答复保存。
console-allowed-by = 许可方
console-by-exporter = 持有车辆的出口企业
console-by-owner = 所有人
console-by-authority = 主管部门
console-consent = 贵方档案中的许可编号

## Verification in the browser

console-verify-title = 这份证书有效吗？
console-verify-public = 任何人无需登录即可核验证书。
console-verify-here = 在本机核验，无网络也可使用
console-verify-here-hint = 签名、日志、有效期和状态均在本浏览器中核验，联网时还会询问签发方。以下地址打开过一次后，无网络也可使用：
console-exported-or-presented = 该车已凭此证书离开中国。证书是否已在抵达时出示过，须联网核验。
console-large-code = 请拍摄证书上的大二维码
console-offline = 当前无网络，将使用本机保存的密钥和状态列表核验。
console-verify-by-server = 本浏览器无法自行核验证书：版本过旧、未启用脚本，或网址不以 https 开头。将由服务器为您核验，需要联网。
console-verified-by-server = 本次核验由服务器完成，而非本机。
console-keys-of = 密钥时间
console-root-key = 签发方根密钥
console-root-hint = 请将根密钥与签发方在其他渠道公布的内容核对一次，本机会记住它。
console-make = 品牌
console-model = 型号
console-verify-link = 核验证书

## Border

console-no-code = 未找到二维码。请在光线充足处平整地单独拍摄大二维码，或粘贴其文本。
console-several-codes = 图片中有多份证书的二维码，请只拍摄一个。
console-picture-too-large = 图片像素过多。请裁剪至二维码，或发送不超过1.08亿像素的JPEG图片，或粘贴二维码文本。
console-pictures-busy = 正在识别的图片过多。请一分钟后重试，或粘贴二维码文本。
console-simulated = 模拟：该许可证仅供测试，真实车辆不得凭此出境。
console-seen-on-car = 眼前车辆
console-destination = 目的国
console-status-of = 状态时间
console-photograph = 证书所载车辆的照片
console-decisions = 待审核的业务
console-second-person = 等待第二人确认

## Manifests, scanning and customs

console-manifest = 整船核验
console-manifest-hint = 请选择所有车辆的证书，并粘贴舱单上的车架号。
console-manifest-files = 证书：图片、PDF、网页文件，或每行一个二维码文本的文件
console-manifest-codes = 二维码文本，每行一个
console-manifest-vins = 舱单上的车架号
console-manifest-vins-first = 未提供舱单车架号，无法判断是否有车辆缺少证书。
console-manifest-long = 一次最多 1500 份证书，更多请使用 API：VerifyManifest。
console-vins-without = 舱单上有但无证书
console-vins-not-on-manifest = 有证书但不在舱单上
console-vins-twice = 重复出现
console-camera = 拍摄二维码
console-picture = 图片、PDF 或网页文件
console-scan = 用摄像头扫描
console-scan-hold = 请将大二维码平放并充满画面。
console-scan-read = 二维码已读取，请核对车上的车架号。
console-scan-denied = 浏览器未获准使用摄像头。请在浏览器设置中允许，或在下方选择图片。
console-scan-none = 没有可用的摄像头，请在下方选择图片。
console-scan-insecure = 浏览器仅在 https 地址上使用摄像头，请在下方选择图片。
console-scan-offline = 无网络时此浏览器无法识别二维码。请在下方选择证书 PDF，或粘贴二维码文本。
console-code-text = 二维码文本
console-vin-on-car = 车上的车架号
console-compare-more = 同时核对颜色和发动机
console-colour = 颜色
console-engine = 发动机号末几位
console-battery = 电池编号末几位
console-side-export = 离开中国
console-side-import = 抵达境外
console-customs = 海关
console-reserved-for = 已为该报关单预留
console-until = 至
console-declaration = 出口报关单号
console-declaration-title = 整份出口报关单
console-declaration-exporter = 出口企业统一社会信用代码
console-declaration-destination-hint = 两个字母的国家代码，例如 KZ。
console-declaration-cars = 车辆
console-declaration-cars-hint = 每行一辆车：车辆识别代号，或扫描证书二维码得到的文本。
console-declaration-not-vins = 车辆识别代号应为17位，不含 I、O、Q。请核对：{ $vins }
console-declaration-check = 核验报关单
console-declaration-check-again = 再次核验
console-declaration-reserve = 预留全部车辆
console-declaration-clear = 放行全部车辆
console-declaration-cancel = 取消预留
console-declaration-state-open = 本海关尚未预留
console-declaration-state-reserved = 本海关已预留
console-declaration-state-cleared = 已放行，待登记出境
console-declaration-state-exited = 已登记出境
console-declaration-refused = 该操作被拒绝，车辆均未变更。以下是报关单目前的状态。
console-declaration-skipped = 以下车辆未作变更：
console-declaration-licence = 许可证：
console-declaration-difference = 如需重新比对不符的车辆，或说明理由后予以认可，请打开其证书，然后再次核验报关单。
console-reserve = 预留
console-consume = 使用（仅一次）
console-consume-hint = 车辆据此离境，此操作不可撤销。
console-consume-anyway = 说明理由后仍然使用
console-release = 取消预留
console-reason = 理由
console-nothing-to-do = 海关目前无可执行操作。
console-differs = 车辆与证书不符。
console-differences-accepted = 车辆与证书不符。关员已予接受，理由：{ $reason }
console-own-reservation = 本关已为报关单 { $declaration } 预留本证书。
console-conditions = 尚须满足的条件
console-reserve-anyway = 说明理由后仍然预留
console-certificate = 证书
console-link-to-case = 办理详情

## Cases and licence batches

console-state = 状态
console-no-cases = 没有出口业务。
console-more-cases = 出口业务过多，无法全部查找，请选择状态或输入完整车架号。
console-deadline = 期限
console-open = 打开
console-make-batch = 为所选车辆合并申领许可证
console-batch-hint = 每批最多20辆，商品编码和目的地须相同。
console-choose-cases = 请至少选择一辆车。
console-batch = 许可证批次
console-batch-submit = 关闭并提交
console-batch-cancel = 作废该批次
console-commodity = 商品编码
console-licence = 许可证
console-record-licence = 登记许可证
console-case-parked = 服务中断，出口业务将自动继续。
console-report-pending = 已向 { $provider } 订购维修记录报告，报告尚未生成。
console-report-quota = 已达到预算或限额，{ $provider } 的维修记录报告需等待。
console-report-outage = { $provider } 暂时无法提供维修记录报告。
console-case-goes-on = 出口业务将自动继续。
console-commercial-provider = 商业数据服务商
console-missing = 缺少的事项
console-from-whom = 提供方
console-needed-later = 以后需要
console-state-and-submit = 填写并重新提交
console-submit-again = 重新提交
console-where-else = 还可出口到哪里？
console-suspended = 证书已暂停。
console-decision = 核验结论
console-objection-hint = 认为有误？请更正信息或单证后重新提交。规则未明确的事项由审核人员决定；两名审核人员可共同改判。
console-also-considered = 其他已核对的规则
console-differences = 相互矛盾的单证
console-documents = 单证
console-attach = 添加单证
console-attach-hint = PDF 或图片将存档，审核人员可以打开；其他格式的文件不存档。请按单证内容填写。
console-open-file = 打开文件
console-hash-only = 文件未存档
console-documents-taken-back = 已移除或已替换的单证
console-sources-of-facts = 事实来源
console-replaces = 替换
console-replaces-none = 不替换任何单证
console-document-missing = 请选择单证文件。文件不能为空。
console-file = 文件
console-kind = 类型
console-number = 编号
console-issuer = 签发单位
console-issuer-kind = 签发单位类型
console-issued = 签发日期
console-vin-on-document = 单证上的车架号
console-sealed = 加盖签发单位公章
console-after-sales = 合同含售后服务条款
console-decide = 人工审核
console-overrule = 双人改判
console-waits-for-second = 等待第二人确认。提出人： { $person }
console-outcome-ready = 可以出口
console-outcome-refused = 不可以出口
console-withdraw = 撤回出口业务
console-mandates = 代理方
console-mandate-state-confirmed = 可查看并准备本案材料，可修改车辆记录。
console-mandate-state-own-case = 本案由其创建并准备。出口企业确认委托或提交本案后，代理方还可查看企业资料并修改车辆记录。
console-mandate-state-waiting = 申请办理本案；出口企业确认前看不到任何内容。
console-confirm-mandate = 确认委托
console-revoke-mandate = 撤销
console-history = 办理记录

## Overview

console-by-market = 按目的市场
console-by-month = 按月份
console-by-rule = 按规则统计的拒绝
console-month = 月份
console-rule = 规则
console-certified = 已发证
console-refusals = 已拒绝
console-open-movements = 尚未注销登记
console-open-movements-hint = 证书使用后，车辆须在两个月内办理注销登记。
console-overdue = 已逾期，期限为
console-young-cars = 首次登记后180天内申领许可证的车辆
console-zero-km-corrected = 登记日期曾更正
console-days = 天数
console-none = 无。
console-repair-record-sources = 维修记录数据源
console-answered = 答复率

## Inspections

console-inspections = 车辆检测
console-inspect-new = 检测一辆车
console-inspect-hint = 已登记的车架号无需填写其他信息；无网络时请选择车辆类别。
console-as-registered = 以登记为准
console-inspect-kind = 车辆登记系统中没有该车架号，请选择车辆类别。
console-inspect-offline = 当前无网络，且本机从未打开过此表单，请选择其他车辆类别。
console-begin = 开始
console-ask-axles = 该车有几根车轴？请实车清点：每根轴的制动和轮胎都须检测。
console-axles = 车轴数
console-drafts = 未完成
console-on-device = 保存在本机，尚未发送
console-send-now = 立即发送
console-saved-on-device = 已保存在本机。
console-saved-offline = 当前无网络。内容已保存在本机，联网后自动发送。
console-sending = 正在发送
console-sign-in-to-send = 请重新登录后发送。
console-no-inspection-body = 您的账号不属于任何已登记的检测机构。
console-inspection-body = 检测机构
console-report-number = 报告编号
console-inspector = 检测员编号
console-inspector-hint = 字母、数字和短横线，不得填写姓名。
console-tested-on = 检测日期
console-engine-number = 发动机号或电机号
console-battery-number = 动力电池编号
console-odometer-shows = 表显里程
console-miles = 英里
console-curb-mass = 整备质量（公斤）
console-gross-mass = 总质量（公斤）
console-headlamps = 前照灯数量
console-top-speed = 最高车速（公里/小时）
console-photographs = 照片
console-photographs-missing = 报告缺少以下照片
console-photograph-missing = 尚无照片
console-keep-photograph = 保留
console-read-plate = 从标牌识别车架号
console-plate-missing = 请先拍摄车架号标牌。
console-plate-unread = 未能识别车架号。请在光线充足处近距离单独拍摄标牌，或手动输入。
console-plate-read = 标牌识别结果：
console-plate-compare = 请与标牌逐字核对。
console-plate-doubtful = 请仔细核对第几位： { $positions }
console-plate-same = 与表单中的车架号一致。
console-plate-differs = 与表单中的车架号不同，不同之处为第几位： { $positions }
console-plate-unregistered = 车辆登记系统中没有该车辆。
console-plate-take = 采用该车架号
console-checks = 检查项目
console-checks-hint = 请将实车与登记证书核对。有检查项未填写的，报告须由人工判定。
console-measured = 测量值
console-measured-hint = 请按仪器显示填写，例如 61.5 或 2.5 kN。
console-not-measured = 因安全技术检验在有效期内而未测量
console-measured-optional = 已确认安全技术检验在有效期内的，可不填以下测量值，报告将列明未测量的项目。
console-measured-more = 其他测量值（如有）
console-remark = 所见情况
console-unit = 单位
console-is-missing = 缺少
console-still-missing = 尚缺
console-differs-heading = 以下内容与出口企业录入的不一致
console-differs-question = 请先核对自己的填写，再查看登记证书：实车与登记证书是否不一致？
console-differs-car = 实车与登记证书不一致：保留所读取的内容，将以下检查项判为不合格，再提交报告，该车即为检测不合格：
console-differs-lasting = 发动机号不符的车辆禁止出口，且只有主管机关可以解除。
console-differs-typing = 实车与登记证书一致：属出口企业录入有误，请其更正后再提交报告。草稿已保存。
console-read-on-car = 实车查验结果，与登记信息不一致
console-save-draft = 暂存
console-step-checks = 检查
console-step-values = 测量
console-step-report = 报告
console-step-next = 下一步
console-send-report = 提交报告
console-inspection-result = 检测结论
console-in-order = 合格项目
console-under-review = 该报告须经复核后方可使用。
console-test-again = 复检不合格项目
console-test-until = 以下项目可单独复检，截止日期： { $date }
console-read-as = 报告附注
console-next-car = 下一辆

## Integrators

console-integrator = 系统对接
console-api-docs = API 文档
console-event-log = 事件日志
console-request-log = 请求日志
console-request-log-hint = 您的程序对 API 的调用：沙箱中记录全部请求，其他环境仅记录失败的请求。
console-request-id = 请求 ID（x-request-id）
console-only-failed = 仅显示失败
console-event-kind = 事件类型前缀
console-newer = 较新
console-older = 较早
console-secret-once = 请立即复制，密钥仅显示一次。
console-create = 创建
console-note = 备注
console-webhooks = Webhook 端点
console-webhook-new = 新建端点
console-webhook-url = 接收事件的地址
console-webhook-kinds = 事件类型；留空表示全部
console-webhook-shared = 同时使用共享密钥签名
console-webhook-test = 发送测试事件
console-webhook-rotate = 更换签名密钥
console-webhook-end = 停用此端点
console-webhook-resend = 重新发送
console-deliveries = 消息及其发送记录
console-next-attempt = 下次尝试： { $time }
console-no-response = 无响应
console-sandbox = 沙箱
console-sandbox-hint = API 密钥和测试车架号仅用于沙箱（名称以 sandbox- 开头的租户）。以下命令可生成沙箱令牌：
console-api-keys = 本沙箱的 API 密钥
console-api-key-new = 新建 API 密钥
console-api-key-label = 用途
console-api-key-roles = 持有者的角色
console-revoke = 吊销
console-revoked = 已吊销
console-test-vins = 测试车架号
console-test-vins-hint = 每个测试车架号会触发一种答复、错误或中断。
console-test-effect = 触发结果
console-badge = 车源徽标
console-badge-hint = 显示当日答复的图片，不会自动更新。答复到期或收到该车事件后请重新生成。
console-badge-as-of = 截至
console-badge-embed = 将以下代码放入车源页面
console-restored-copy = 本系统是从备份恢复的副本，暂停签发和使用证书，也不开具发票。原系统停止后，请运维人员运行：tongguan restore --original-is-stopped
console-data-loss = 数据曾丢失或已从备份恢复，目前任何车辆都不会得到“放行”的结论。请先重新录入备份之后的盗抢、证书撤销和取消的销售，再运行下面的命令，然后补报丢失的出境记录：tongguan restore --acknowledge-loss
console-backup-skipped = 最近一次备份未能完成。请检查备份磁盘是否已连接、空间是否充足。
console-backup-none = 尚无备份。
console-backup-last = 最近一次成功备份：{ $time }。
console-backup-same-disk = 备份与数据存放在同一磁盘上，磁盘损坏时会一并丢失。
console-not-compared = 未核对
console-clock-jumped = 运行通关的电脑，日期突然跳到了十多天之后。如果通关确实停用了这么久，则无需处理；否则请先校正电脑日期，再录入数据。
