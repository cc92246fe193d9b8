### The web console's pages for papers, licences, certificates, exit, deregistration, buyers, inspectors and officers.

## Chosen cars

shipping-selected = 已选：
shipping-select-all = 全选
shipping-contract = 合同
shipping-exporter = 出口企业
shipping-to-cars = 查看车辆
shipping-to-batches = 查看许可证
shipping-too-many-cars = 一次最多选择 { $most } 辆车。
shipping-no-cars-for-step = 目前没有可办理的车辆
shipping-cars-failed = 有 { $count } 辆车未能办理，原因见下表。
shipping-cars-succeeded = 已办理 { $count } 辆。
shipping-day-in-future = 不能晚于今天，请填写实际日期。

## Confirmations, by the step that was done

shipping-done-batches = 已按合同、商品编码和每批 20 辆分为 { $count } 个批次。申领单证可在下方一并下载。
shipping-done-licences = 已录入 { $count } 份许可证。
shipping-done-exits = 已报告 { $count } 辆出境，请在两个月内办理注销登记。
shipping-done-deregistrations = 已报告 { $count } 辆注销登记，出口业务办结。
shipping-done-values = 已保存。
shipping-done-scan = 盖章件已上传。
shipping-done-withdrawal = 链接已撤回，无法再打开。

## Commodity codes

shipping-confirm-codes = 确认商品编码
shipping-confirm-codes-lead = 编码根据动力类型、排量和座位数推荐，请核对后确认。归类以海关认定为准。
shipping-proposed-code = 推荐编码
shipping-other-code = 或填写其他编码
shipping-no-proposal = 该车没有推荐编码，请向报关行确认后填写。
shipping-choose-code = 请选择与该车相符的编码
shipping-all-have-codes = 所有车辆均已有商品编码
shipping-code-candidate = { $code } { $goods }（{ $confidence }）
shipping-confidence-high = 可信度高
shipping-confidence-medium = 可信度中
shipping-confidence-low = 可信度低，请咨询报关行
shipping-dangerous-goods = 海运按危险货物申报：{ $number }，{ $name }

## Papers

shipping-papers = 单证
shipping-scan-file-name = 盖章扫描件
shipping-report-file-name = 检测报告
shipping-make-papers = 生成单证
shipping-papers-are-drafts = 请核对每份单证并盖章。发票和装箱单在出具时取得编号，此后内容保持不变；下载不会出具或修订。
shipping-papers-unavailable = 暂时无法读取单证，请稍后重新打开本页。
shipping-papers-next = 请打印符合性声明，盖章后上传；登记 180 天以内的车辆还需生产企业的确认书。之后提交核验。
shipping-submit-cars = 提交核验
shipping-choose-contract = 单证按合同和目的国分别生成，请选择：
shipping-download-papers = 全部下载（ZIP）
shipping-pdf-english = 中英文 PDF
shipping-pdf-russian = 中俄文 PDF
shipping-paper-ready = 可打印
shipping-paper-sealed = 已上传盖章件
shipping-paper-incomplete = 缺信息
shipping-paper-not-offered = 不可出具
shipping-paper-outdated = 需重新打印
shipping-paper-lacks = 缺少：{ $values }
shipping-paper-change = { $value }：打印时为“{ $printed }”，现为“{ $current }”
shipping-paper-values = 补充单证所需信息
shipping-save-values = 保存
shipping-complete-company = 补充企业信息
shipping-complete-contract = 补充合同信息
shipping-complete-cars = 补充车辆信息
shipping-paper-preview = 预览
shipping-paper-issued = 已出具
shipping-revision = 第 { $revision } 次修订
shipping-paper-details = 运输信息、编号及英文车名
shipping-paper-details-lead = 仅保存修改过的项目。清空某项即删除已填内容。
shipping-other-values = 编号及其他内容
shipping-for-each-car = 逐车填写
shipping-cars-differ = 各车的值不同，在此填写将全部替换。
shipping-too-many-for-grid = 如需逐车修改，请最多选择 { $most } 辆。
shipping-print-number = 页脚的打印编号
shipping-newest-print = 最近一次打印
shipping-print-first = 该单证尚未在此打印。请先下载并盖章，再上传其扫描件。
shipping-open-scan = 查看盖章件
shipping-scan-file = 扫描件（PDF 或图片）
shipping-upload-sealed = 确认已盖章并上传
shipping-outlet-provider = 确认书所列境外维修网点
shipping-outlet-address = 网点地址
shipping-inspection-reports = 检测报告（{ $count } 份）

## Licence batches

shipping-licences = 许可证
shipping-licences-lead = 一批一证，一证一次报关。
shipping-form-batches = 组成许可证批次
shipping-form-batches-lead = 每份许可证最多 20 辆，合同、目的国和商品编码须相同。所选车辆将自动分批。
shipping-form-batches-empty = 车辆资料核验通过后，即可组成许可证批次。
shipping-form-batches-button = 确认组批
shipping-already-in-batch = 已在其他批次中。
shipping-not-ready = 尚未通过核验。
shipping-no-batches = 暂无批次
shipping-batch-name = { $count ->
    [1] { $destination } · { $car } 1 辆
   *[other] { $destination } · { $car } 等 { $count } 辆
}
shipping-schedule = 本批车辆
shipping-batch-next-apply = 下一步：下载单证，向商务主管部门申领许可证。
shipping-batch-next-enter = 下一步：许可证签发后录入许可证号。
shipping-batch-next-exit = 许可证已录入。车辆报关出境后，请报告出境。
shipping-batch-none-to-leave = 本批次没有待出境的车辆。
shipping-batch-applied = 我已提交申领
shipping-batch-cancel-hint = 作废后，车辆可重新组批。
shipping-not-a-licence-number = 许可证号应由年份、发证机构代码和6位顺序号组成，例如 26-65-123456。
shipping-not-a-declaration-number = 报关单号应为18位数字。
shipping-not-a-deregistration-number = 请填写完整的注销证明编号：至少6位且含数字。
shipping-correct-number = 保存更正
shipping-correct-or-take-back = 更正或撤回
shipping-correct-licence = 更正许可证
shipping-correct-licence-hint = 各车将重新核验并签发新证书，原证书随即失效；已发出的证书请重新发送。
shipping-correct-licence-by-officer = 只有录入该许可证的主管部门可以更正。
shipping-correct-licence-used = 该许可证下有证书已使用、已预留或已暂停。请先撤回出境报告或处理暂停事项，再更正许可证。
shipping-take-back-licence = 撤回许可证录入
shipping-take-back-licence-hint = 适用于录错批次或日期的情况。已签发的证书将被撤销，批次恢复为待录入许可证。
shipping-done-licence-corrected = 许可证号已更正，有效的证书均已换发。
shipping-done-licence-taken-back = 许可证录入已撤回，证书已撤销。
shipping-correct-exit = 更正出境报告
shipping-correct-exit-hint = 许可证 { $licence } 下所有已出境车辆的报关单号将一并更正。
shipping-correct-exit-none = 这些车辆尚未报告出境。
shipping-correct-exit-by-customs = 本平台的出境由海关记录，只有海关人员可以更正。
shipping-correct-exit-several = 如需更正报关单号，请只选择同一许可证下的车辆。
shipping-take-back-exit = 撤回出境报告
shipping-take-back-exit-hint = 适用于上列车辆实际未出境，或日期、口岸填错的情况。证书将恢复为未使用，办理记录中仍保留此次报告。
shipping-take-back-exit-deregistered = 请先撤回注销报告。
shipping-correct-deregistration = 更正注销报告
shipping-correct-deregistration-none = 这些车辆尚未报告注销。
shipping-correct-deregistration-several = 如需更正编号，请只选择同一注销证明下的车辆。
shipping-take-back-deregistration = 撤回注销报告
shipping-take-back-deregistration-hint = 适用于上列车辆实际未注销或日期填错的情况。撤回后须重新报告注销。
shipping-take-back-deregistration-by-officer = 只有审核人员（例如企业的首个账号）可以撤回注销报告。
shipping-batch-remove = 移出批次
shipping-batch-remove-hint = 批次数量将减少一辆，请重新打印申请单证；如已申领，也须修改申请。

## Entering a licence

shipping-enter-licence = 录入许可证
shipping-enter-licence-lead = 请按签发的许可证填写证号，并核对数量。尚未获证的批次留空即可。
shipping-save-licence = 保存许可证
shipping-licence-number-hint = 商品编码 { $code }，首车 { $vin }。
shipping-licence-number-missing = 请至少填写一个许可证号。
shipping-licence-shared = 以上许可证的签发信息
shipping-licence-lapsed-papers = 报告过期或单证作废
shipping-licence-override-reason = 仍要录入许可证的理由
shipping-licence-override-hint = 仅在车辆的检测报告已过期，或已签署的合同、发票、装箱单已作废或被取代时填写。理由将记入车辆记录。如需更换单证，请先将该车移出申请。
shipping-licence-issuer = 发证机关
shipping-licence-valid-until-hint = 留空则按 6 个月计，且不跨年。
shipping-licence-refused = 该许可证无法录入。请核对：证号未被其他批次使用；有效期覆盖今天和合同的启运日期，最长 6 个月且不跨年。
shipping-batch-refused = 本批有车辆在申领当日不符合出口条件，请打开批次查看各车状态。
shipping-officer-records-licence = 等待主管部门录入许可证。
shipping-no-waiting-batches = 没有待录入许可证的批次
shipping-reported-by-exporter = 证书将注明许可证“由出口企业报告”。

## Certificates

shipping-certificates = 证书
shipping-certificates-lead = 录入许可证后，系统为每辆车签发证书。
shipping-no-certificates = 暂无证书
shipping-no-certificates-hint = 请先组成许可证批次，并录入收到的许可证。
shipping-issuing = 正在签发证书。
shipping-download-certificates = 下载证书
shipping-download-pdf = 下载 PDF
shipping-certificate-ends = 失效时间
shipping-newer-certificate = 查看新证书
shipping-deregister-by = 请在 { $day } 前办理注销登记。
shipping-certificate-state-live = 证书有效，可用于一次出境。
shipping-certificate-state-reserved = 海关已为报关单预留本证书。
shipping-certificate-state-used = 证书已使用：记录显示车辆已办结出口通关。
shipping-certificate-state-revoked = 证书已撤销，不再具有证明效力。
shipping-certificate-state-superseded = 本证书已被新证书替代。
shipping-certificate-state-expired = 证书已过期，不能凭此出境；有效期内已出境的仍可补报。
shipping-certificate-state-suspended = 核验依据发生变化，证书已暂停。恢复之前车辆不能出境。

## Exit and deregistration

shipping-report-exit = 报告出境
shipping-report-exit-lead = 请为已出境的许可证填写报关单号，其余留空。一份许可证只对应一份报关单，未随行的车辆须另行申领许可证。报告后证书即被使用；误报可以撤回。此处不检查单证是否齐全。
shipping-report-exit-empty = 车辆须先持有有效证书。录入许可证后即签发证书。
shipping-report-exit-button = 确认已出境
shipping-customs-records-exit = 本平台由海关登记出境，企业无需报告。
shipping-record-exit = 登记出境
shipping-declaration-of-licence = 许可证 { $licence }（{ $count } 辆）
shipping-declaration-missing = 请至少填写一个报关单号。
shipping-exit-day = 出境日期
shipping-port-hint = 留空则使用合同的报关口岸。
shipping-already-left = 已出境。
shipping-no-valid-certificate = 没有有效证书。
shipping-report-deregistration = 报告注销
shipping-report-deregistration-lead = 车辆出境后两个月内，须到车管所办理注销登记。
shipping-report-deregistration-empty = 请先报告车辆出境。
shipping-report-deregistration-button = 确认已注销
shipping-deregistration-day = 注销日期
shipping-deregistration-document = 注销证明编号
shipping-deregistration-document-hint = 适用于下方未单独填写编号的所选车辆。
shipping-deregistration-own-documents = 逐车填写编号
shipping-already-deregistered = 已注销登记。
shipping-not-left = 尚未登记出境。
shipping-registry-not-told = 出口业务已办结，但车辆档案尚未记入注销。请再次提交。

## The buyer's link

shipping-buyer-link = 买家链接
shipping-buyer-link-lead = 持有链接者可查看检测结果、里程记录、税费、凭证、运输信息及车辆进度。页面不显示个人、号牌和合同。
shipping-buyer-language = 买家的语言
shipping-link-term = 有效期
shipping-body-unconfirmed = 未经主管机关在本系统确认
shipping-link-without-charges = 不显示进口税费
shipping-link-without-charges-hint = 他人可根据关税和税费推算出车辆成交价。
shipping-link-downloads = 允许买方下载
shipping-link-downloads-hint = 单证出具后方可下载，其中包含该单证上的全部车辆及价格。检测报告含号牌号码、照片及检测员代码。
shipping-file-inspection-report = 检测报告（含照片）
shipping-file-proforma-invoice = 形式发票
shipping-file-invoice = 商业发票
shipping-file-packing-list = 装箱单
shipping-file-sales-contract = 销售合同
shipping-contract-hint = 出具合同，双方签章后在此上传扫描件。申领许可证只认扫描件。使用企业自有合同的，无需在本页操作。
shipping-contract-submitted-hint = 出具修订版后，尚未申领许可证的车辆将移除旧版扫描件并退出批次。请上传已签章的修订版，再重新提交这些车辆。
shipping-contract-terms = 修改买方或交易条件
shipping-contract-clauses = 修改本合同的条款
shipping-contract-to-sign = 待签章
shipping-enter-clauses = 填写企业合同条款
shipping-upload-signed = 确认双方已签章并上传
shipping-void-contract-hint = 作废后不能恢复，但可以重新出具。已上传的扫描件在被替换前仍保留在车辆材料中。
shipping-buyer-files = 单证
shipping-buyer-file-pending = 准备中
shipping-buyer-file-gone = 该单证目前无法下载，请返回查看。
shipping-shipment = 运输信息
shipping-shipment-stated = 由出口企业填写。
shipping-vessel = 船名航次、班列或车号
shipping-container = 集装箱号
shipping-waybill = 提运单号
shipping-link-hides-charges = 不显示税费
shipping-days = { $count } 天
shipping-create-link = 生成链接
shipping-copy-links = 请立即复制，链接只显示一次
shipping-preview-link = 预览买家页面
shipping-links-of-car = 该车的链接
shipping-link-created = 生成时间
shipping-withdraw-link = 撤回
shipping-link-withdrawn = 已撤回
shipping-withdraw-hint = 如需撤回链接，请单独打开该车的买家链接页面。

## The buyer's page

shipping-buyer-link-ended = 链接已过期或已撤回，请向卖方索取新链接。
shipping-buyer-try-later = 暂时无法显示车辆信息，请稍后再试。
shipping-buyer-link-ends = 本链接有效期至 { $time }。
shipping-buyer-incomplete = 部分信息暂时无法读取，请稍后再试。
shipping-buyer-no-inspection = 暂无检测报告。
shipping-buyer-no-certificate = 取得出口许可证后签发证书。
shipping-buyer-file-title = 车辆进度
shipping-buyer-file-day = 截至{ $day }，此后的变化不在本文件中。
shipping-buyer-file-see-warning = 请阅读下文的提示。
shipping-buyer-stage-preparation = 车辆在中国，正在准备资料。
shipping-buyer-stage-inspection = 车辆在中国，等待检测。
shipping-buyer-stage-licence-application = 车辆在中国，等待出口许可证。
shipping-buyer-stage-licensed = 车辆已获出口许可证，尚未登记出境。
shipping-buyer-stage-exited = 车辆已办结出口通关。
shipping-buyer-stage-deregistration-due = 车辆已办结出口通关。
shipping-buyer-stage-done = 车辆已出境，并已在中国注销登记。
shipping-buyer-stage-refused = 该车不能出口到目的国。
shipping-buyer-stage-closed = 本次出口已终止，车辆未出境。
shipping-buyer-certificate-expired = 证书已到期，目前尚无出境记录。车辆是否已出境，请向卖方确认。
shipping-milestone-inspection = 检测
shipping-milestone-licence = 出口许可证
shipping-milestone-exit = 出境
shipping-milestone-arrival = 抵达
shipping-planned = 出口企业计划 { $day }
shipping-buyer-exit-reported = 出口企业申报该车已离开中国。
shipping-reading-entered = 由出口企业录入，注明来源为{ $source }。未经他人核实。
shipping-reading-inspected = 由检测机构读取
shipping-date-attested = 经第三方确认
shipping-date-declared = 出口企业自报
shipping-link-headline = 买方将看到：{ $headline }
shipping-battery-health = 电池健康度
shipping-damage = 发现的损伤
shipping-odometer-history = 里程记录
shipping-kilometres = { $number } 公里
shipping-reading-disputed = 低于此前的读数。
shipping-reading-went-back = 里程读数出现倒退
shipping-reading-taken-back = 该读数已被撤回。
shipping-reading-settled = 该读数已认定为录入错误。

## Inspectors

shipping-waiting-cars = 待检车辆（{ $count } 辆）
shipping-no-waiting-cars = 暂无待检车辆。出口企业委托检测后，车辆会显示在这里。
shipping-plate = 号牌
shipping-client = 委托单位
shipping-inspect = 开始检测
shipping-sent-reports = 最近提交的报告
shipping-report-replaced = 已撤回或替代
shipping-report-in-review = 复核中
shipping-print-report = 打印检测报告
shipping-attestation = 与实车和登记证书核对后填写，未核对请留空：
shipping-steering = 方向盘位置

## Officers

shipping-desk = 待审
shipping-desk-batches = 待发证的批次
shipping-desk-suspended = 已暂停的证书
shipping-desk-differing = 与证书不符的车辆
shipping-desk-empty = 没有待审事项
shipping-desk-empty-hint = 企业提交申领的批次，以及规则无法判定的车辆，会显示在这里。
shipping-desk-incomplete = 记录较多，较早的事项可能未列出。
shipping-waits-since = 等待起始时间

## Details of papers and certificates

shipping-value-of-model = 适用于 { $model } 的 { $count } 辆车。个别车辆不同的，请先单独打开该车的单证填写。
shipping-papers-next-submit = 盖章件已齐，下一步：提交核验。
shipping-batch-papers-hint = 许可证申请表、附表和报关资料，组批后在各批次页面生成。
shipping-conditions = 后续仍需的单证
shipping-day-too-early = 日期过早：出境不能早于证书签发，注销不能早于出境。
shipping-exit-day-by = 证书仅适用于{ $day }及以前的出境。届时尚未出境的车辆须重新申领许可证。
shipping-exit-afterwards = 证书到期后补报
shipping-newer-case-open = 该车已有新的出口业务。如车辆已凭原证书出境，请先撤回新的业务，再补报出境。
shipping-paper-not-issued = 未出具
shipping-paper-void = 已作废
shipping-paper-erased = 副本已删除
shipping-paper-to-revise = 待修订
shipping-paper-changed = 此后有变更：{ $values }
shipping-paper-without-cars = 其中所有车辆的销售均已取消，请将其作废。
shipping-paper-more = 其他格式与操作
shipping-paper-number = 编号
shipping-paper-total = 总额
shipping-complete-paper = 去补填
shipping-issue = 出具（{ $count } 辆）
shipping-revise = 出具修订版
shipping-add-to-paper = 修订并加入其余 { $count } 辆
shipping-first-issue = 初版
shipping-void = 作废
shipping-void-reason = 作废原因
shipping-void-hint = 作废后不能恢复。发票作废时，同号装箱单一并作废，该发票号不再使用。
shipping-done-issue = 单证已出具。
shipping-done-void = 单证已作废。
shipping-issued-papers = 发票台账
shipping-no-issued-papers = 尚未出具。请在车辆列表中勾选车辆，再生成单证。
shipping-archive-note-missing = 未包含的单证
shipping-archive-note-warnings = 发送前请核对
shipping-archive-note-more-cars = 涵盖其他车辆的单证
shipping-archive-more-cars = { $paper } { $number } 共列 { $all } 辆车，其中 { $own } 辆属于本许可证，其余车辆另行申领。
shipping-archive-no-scan = 该扫描件已删除，或您无权下载。
shipping-archive-no-scans = 您无权查看扫描件，因此本压缩包未包含扫描件。
exporter-invoice = 发票号
exporter-licence-number = 许可证号
exporter-declaration-number = 报关单号
exporter-exit-day = 出境日期
exporter-export-cars = 导出 Excel
exporter-export-too-many = 一次最多导出 { $most } 辆。请先选择阶段或合同。
exporter-contract-buyer-tax-number = 买方税号
exporter-contract-new-buyer-hint = 同一买方：链接和单证均保留。更换买方：已取得许可证的车辆仍属原买方，其余车辆的买方链接将失效。
exporter-contract-saved = 合同已保存
exporter-outcome-warnings = 已保存，请注意
exporter-move-papers = 原买方链接将失效；发票和装箱单将删去该车，没有其他车辆的予以作废。运费、运输信息和出运单据留在原销售记录中。如只需改价，请用单车页面的“修改价格”。
exporter-move-licensed = 确认撤销证书，且不能恢复。原许可证仍列有该车，须自行向发证机关申请变更；再次出口须重新申领许可证。
exporter-move-after-exit = 该车已出境，不能取消销售。如系误报出境，请先撤回。
exporter-sale-cancelled = 出口企业在取得许可证后取消了本次销售，证书已失效。
exporter-file-documents = 归档出运单据
exporter-file-documents-lead = 文件将随所选的每辆车保存，不影响核查结果和证书。
exporter-filed-documents = 出运单据
shipping-keep-on-paper = 修订并删去未选的 { $count } 辆
shipping-issue-own-list = 为所选 { $count } 辆另行出具
shipping-licence-has-cancelled-car = { $vin } 的销售已取消，但许可证仍包含该车。其余车辆报关前，请向发证机关确认是否须变更许可证。
exporter-change-price = 修改价格
shipping-register-unreviewed = 有服务暂时无响应，本页无法显示哪些单证待修订。
shipping-link-former-buyer = 买方已更换
shipping-take-back-confirm = 确认撤销上列全部 { $count } 辆车的证书，且不能恢复。
shipping-amend-licence = 录入许可证变更
shipping-amend-lead = 请录入发证机关对许可证 { $number } 所作的变更，未变更的项目留空。出口企业须先更正合同、单价或车架号。本操作不会撤销证书。
shipping-amend-by-officer = 许可证变更由录入该许可证的主管部门录入。请先更正合同、单价或车架号，再向其申请。
shipping-amend-nothing = 请至少填写一项变更。
shipping-amend-other-name = 与合同中的买方名称不一致。请核对，或先按“同一买方”更正合同。
shipping-amend-other-price = 所填单价与输入框下方的现单价不一致。请核对，或先在单车页面修改价格。
shipping-amend-quantity = 变更后数量
shipping-amend-quantity-hint = 许可证列有 { $licensed } 辆，仍使用本证的有 { $remaining } 辆。
shipping-amend-vin-hint = 该车须已重新核验通过，且未加入其他批次。
shipping-done-licence-amended = 许可证变更已录入。
shipping-done-applications = { $count } 个批次已标记为已申领。
shipping-file-certificate = 证书
