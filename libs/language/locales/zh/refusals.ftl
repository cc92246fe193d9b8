## Any service

refusal-invalid-fields = 部分字段缺失或有误。请更正所列的每个字段后重新提交。
refusal-unauthenticated = 请求未携带有效的令牌或密钥。请重新登录，或发送有效令牌。
refusal-scope-missing = 您的角色无权执行此操作。请向管理员申请具有该权限的角色。
refusal-not-found = 未找到该名称或编号对应的内容。请核对拼写，并确认使用了正确的账户。
refusal-already-exists = 该记录已存在。请打开现有记录，或改用其他名称或编号。
refusal-idempotency-key-reused = 该请求编号已用于另一个不同的请求。请使用新的请求编号重新发送。
refusal-request-in-flight = 相同的请求或对同一数据的其他修改仍在处理中。请稍后原样重试。
refusal-etag-mismatch = 该记录在您读取之后已被修改。请重新加载后再次修改。
refusal-illegal-transition = 记录的当前状态不允许此操作。请重新加载记录，并选择当前允许的操作。
refusal-page-token-invalid = 列表的翻页标记已损坏或属于其他查询。请从第一页重新开始。
refusal-storage-unavailable = 暂时无法连接数据库。请稍后原样重试。
refusal-peer-unavailable = 某项服务未响应，这不是对车辆的判定。请稍后重试。
refusal-deadline-exceeded = 未能在限定时间内完成。请使用相同的请求编号重试，并延长等待时间。
refusal-internal = 服务发生内部错误。请将请求的时间和编号告知运维人员。
refusal-not-implemented = 本系统不支持以这种方式调用。请对照 /docs 中的接口文档核对方法和地址。
refusal-message-too-large = 请求过大。请分批发送数据。
refusal-quota-exceeded = 您的账户已达到限额。请稍后重试，或删除不再需要的条目。
refusal-second-person-required = 此操作须由两名不同的人员完成，程序不算作人员。请由第二人确认。
refusal-overloaded = 服务负载过高。请稍后重试，并逐次延长间隔。
refusal-message-unreadable = 无法解析该请求。请按照 /docs 中的接口文档构造请求。

## Registry

refusal-vin-taken = 该车架号已登记。请改为修改已登记的车辆。
refusal-transfer-already-pending = 该车辆已签注“转让待出口”。如签注有误，请联系经办人员撤销。
refusal-exporter-not-filed = 出口企业没有有效的二手车出口备案。请填写该企业的有效备案。
refusal-vehicle-deregistered = 该车辆已注销登记，不能修改。如注销有误，请联系经办人员撤销。
refusal-odometer-went-back = 里程读数低于此前的读数，已作为存疑记录保存。请核对数值和单位，或说明读数降低的原因。
refusal-encumbrance-lifted = 该权利限制已解除。无需再次解除。
refusal-not-a-used-car = 此类车辆不属于出口二手车。请核对车辆类型；如类型无误，则不适用本流程。
refusal-import-gap = 本次导入缺少前面的行。请从第一个缺失的行继续。
refusal-identity-not-living = 要替换的号码不是该车辆的现行号码。请填写车辆目前使用的号码。
refusal-recorded-by-authority = 该记录由主管部门登记，只能由主管部门修改。请向主管部门申请修改。

## Inspection

refusal-body-not-accredited = 该检测机构在检测当日不具备此项资质，或已被暂停。请选择资质涵盖该项检测的机构。
refusal-verdict-mismatch = 报告结论与根据测量值得出的结论不一致。请核对测量值和结论。
refusal-vehicle-mismatch = 报告中的车辆与登记的车辆不一致。请将实车与登记证书核对：不一致的，将相应检查项判为不合格；一致的，请出口企业更正录入信息。
refusal-inspection-not-current = 该报告已撤回或已被替代。请使用现行报告。
refusal-evidence-refused = 文件无法使用：文件缺失、过大，或与声明的类型不符。请检查后重新上传。
refusal-report-incomplete = 报告缺少本系统检测项目表中的项目，请填报所列的每个项目。报告注明安全技术检验在有效期内的，可不填测量值。
refusal-not-the-body = 您不属于请求中所列的检测机构。请由该机构提交。
refusal-signature-refused = 报告的签名缺失或无效。请通过试运行获取规范格式的报告，并用检测机构的有效密钥签名。
refusal-vehicle-not-registered = 报告中的车辆尚未登记。请核对车架号，或先登记车辆。

## Maintenance records

refusal-consent-required = 查询维修记录须经授权。请提供车主的同意书或出口企业的委托书。
refusal-operation-done = 该任务已结束，不能修改或取消。请查看结果，或发起新任务。
refusal-consent-expired = 授权今日无效，或在数据源答复前已到期。请提供今日有效的授权。
refusal-source-unknown = 没有该编号的维修记录数据源。请从数据源列表中选择。
refusal-sources-down = 维修记录数据源暂时无响应。查询会自动继续，请稍后查看。
refusal-lookup-expired = 数据源未在期限内答复，因此未作任何判定。请重新发起查询。

## Markets and their rules

refusal-market-unknown = 没有该市场的规则。请核对市场代码，或从市场列表中选择。
refusal-pack-refused = 规则包有错误。请更正所列的每个问题后重新提交。
refusal-pack-version-not-rising = 该规则包不比现行规则包新。请提高版本号或推迟生效时间。
refusal-notice-too-short = 生效时间仍在预告期内。请选择更晚的时间，或说明理由后紧急发布。
refusal-impact-report-missing = 没有与该规则包完全对应的影响报告。请先模拟该规则包，并引用生成的报告。
refusal-pack-unknown = 该市场没有此摘要对应的规则包。请查询该市场以获取现行规则包。
refusal-tenant-may-not-publish = 规则对所有用户生效，您所在的单位无权发布。请联系规则编辑人员，或请运维人员为您的单位开通权限。
refusal-rates-jump = 文件中的汇率与现用汇率相差过大。请核对文件，确认无误后再加载。
refusal-scheduled-change-lost = 该规则包缺少已确认将于日后生效的变更。请将这些规则加入规则包，或声明撤回这些变更。
refusal-impact-report-empty = 影响报告未涵盖任何已记录的判定。请重新模拟该规则包。

## Cases and certificates

refusal-case-open = 该车架号已有未办结的出口业务。请继续办理该业务。
refusal-not-exporter-of-record = 只有该车辆登记的出口企业才能办理（谁出口谁申领）。请由该出口企业办理。
refusal-documents-contradict = 单证之间或单证与登记信息不一致。请更正所列的每处差异。
refusal-batch-rule = 该请求不符合许可证批次的规定。请更正所列问题，或另建批次。
refusal-certificate-reserved = 该证书已被其他运输或其他单位预留。请等待预留解除或到期。
refusal-certificate-used = 该证书已使用，且只能使用一次。如属误用，请联系海关撤销。
refusal-certificate-not-live = 该证书已撤销、暂停、被替换或过期。请查看证书状态，并向出口企业索取有效证书。
refusal-return-refused = 已办结出口通关的二手车不得退运。请确认所选车辆是否正确。
refusal-rule-prohibits = 有规则禁止出口，或未满足许可证的要求。请更正事实，或申请由两名人员改判；禁令只能由主管部门改判。
refusal-licence-rule = 许可证与批次或规定不符。请核对许可证号、数量、日期和报关单。
refusal-reservation-not-held = 此预留目前对该证书无效。请重新预留证书。
refusal-override-differs = 待确认的改判是另一种结果。请确认该结果，或保持待确认状态。
refusal-mandate-missing = 代理人准备出口业务须有出口企业的委托书。请提供列明该代理人、涵盖准备事项且今日有效的盖章委托书。
refusal-log-barred = 存储的透明日志与见证方所见的不一致，因此暂停签发和使用证书。请联系运维人员恢复日志。
refusal-certificate-not-used = 该证书尚未使用，仅预留不能办理出境。请先使用证书，再登记出境。
refusal-vehicle-exported = 该车已出境，或在其他业务中持有有效证书。如车辆仍在境内，请先申请作废另一份证书。
refusal-other-car = 证书真实，但车辆与证书不符。请用正确的车辆重新核对，或说明放行理由。
refusal-not-an-authority = 只有主管部门可以订阅；您无需订阅即可收到本企业业务的事件。如为主管部门，请联系运维人员登记。
refusal-other-destination = 该证书的目的国是其他国家，已通知签发方和出口企业。如为过境车辆，请由目的国海关登记到达。
refusal-declaration-refused = 报关单被拒绝，车辆均未变更。请核验报关单以查看原因。
refusal-reported-stolen = 该车出口后在中国被报盗抢。请扣留车辆并报告处理结果。
refusal-authority-required = 出口企业所属单位的人员无权对此作出决定。请联系主管部门的经办人员。
refusal-new-document-required = 该车曾被拦停、有数据作了有利于出口企业的修改，或由经办人独自审定受损车辆，但没有新单证支持出口。请上传新单证的文件后重新审定。

## Sandboxes, events and jobs

refusal-not-a-sandbox = 此调用仅适用于沙箱。请使用名称以 sandbox- 开头的租户。
refusal-clock-went-back = 沙箱时钟只能向前调。请指定更晚的时间，或重置沙箱。
refusal-too-many-keys = 沙箱的密钥数量已达上限。请先吊销一个密钥。
refusal-cursor-pruned = 该游标之后的事件已不再保留。请从最早的游标继续，并从车辆和出口业务中读取遗漏的变更。
refusal-job-running = 清单仍在核查中，或仍在等待更多车辆。如尚未发送最后一批车辆，请先发送，稍后重试。

## Sentences for the metadata of a refusal, by key

refusal-with-metadata = { $text }{ $sentence }
refusal-metadata-market = 市场：{ $value }。
refusal-metadata-nearest = 相近的代码：{ $value }。
refusal-metadata-scope = 所需权限：{ $value }。
refusal-metadata-state = 当前状态：{ $value }。
refusal-metadata-fields = 不符的项目：{ $value }。
refusal-metadata-rules = 涉及的规则：{ $value }。
refusal-metadata-known = 现有数据源：{ $value }。
refusal-metadata-cause = 原因：{ $value }。
refusal-metadata-most-bytes = 大小上限：{ $value } 字节。
refusal-metadata-next-row = 下一行：{ $value }。
refusal-metadata-oldest-cursor = 最早的游标：{ $value }。
refusal-metadata-newest-cursor = 最新的游标：{ $value }。

## Accounts

refusal-wrong-password = 登录名或密码不正确。请重新输入。
refusal-too-many-attempts = 该登录名尝试次数过多。请在 15 分钟后重试，或请管理员重置密码。
refusal-invitation-invalid = 该链接已使用、已撤销、已过期或不完整。请向邀请人索取新的链接。
refusal-login-taken = 该登录名已被使用。请换一个。
refusal-own-account = 不能移除自己的账号或修改自己的角色。请联系其他管理员。
refusal-role-not-grantable = 您只能授予自己拥有的角色，也只能管理这些角色的账号。出口业务员授予“开发人员”角色时，须同时授予“出口业务员”角色。请联系拥有该角色的管理员。
refusal-too-many-accounts = 账号或待接受的邀请已达 1000 个。请先移除一部分。
refusal-body-registered = 该检测机构已登记。请邀请人选择该机构后重新生成邀请链接。
refusal-body-of-authority = 该检测机构由主管部门登记，出口企业不能以其名义开通账号。请联系系统运营方。
refusal-body-of-another-company = 该检测机构由平台或其他企业引入，您不能以其名义开通账号。请联系登记该机构的一方。
refusal-position-lost = 该服务丢失了数据，此事件已不存在。请从头重新读取事件。
refusal-restored-copy = 本系统是从较早的数据恢复的。运维人员解除限制之前，不签发、不使用证书，也不开具发票。
file-fault-damaged = 文件已损坏或不完整。请重新扫描或导出。
file-fault-unknown-type = 文件不是 PDF、OFD、JPEG、PNG 或 HEIC 格式。压缩包请先解压，办公文档请另存为 PDF。
file-fault-too-large = 文件过大。请降低分辨率，或选用 JPEG 压缩后重新扫描。
file-fault-too-many-pixels = 图片像素过多，最多 6500 万像素。请用相机的普通模式拍摄，或缩小图片。
file-fault-too-complex = 文件内容过多或压缩方式特殊，无法检查。请选用 JPEG 压缩重新扫描，或打印为新的 PDF。
file-fault-password = 该 PDF 需要密码才能打开。请打开后另存或打印为不带密码的副本。
file-fault-active-content = 该 PDF 含有脚本、动态表单或会启动程序。请打印为新的 PDF 后上传。
file-fault-second-format = 文件中还夹带其他数据，例如动态照片的视频。请另存为普通图片或 PDF。
file-fault-no-storage = 暂时无法保存文件。请先提交已上传单证的车辆，或请系统管理员检查文件存储。
