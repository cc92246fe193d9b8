### Set-up, sign-in with a password, invitations and people.

## Forms

accounts-login = 登录名
accounts-login-hint = 可用姓名、手机号或邮箱，不含空格。办理记录中会显示此名称。
accounts-password = 密码
accounts-password-hint = 至少 15 个字符。可用几个互不相关的词；常见密码不予接受。
accounts-current-password = 当前密码
accounts-new-password = 新密码
accounts-credit-code = 统一社会信用代码
accounts-credit-code-hint = 18 位，与营业执照一致。保存后不能修改。
accounts-try-later = 服务暂无答复，请稍后重新提交。

## Set-up

accounts-set-up = 开始使用通关
accounts-set-up-intro = 填写公司信息并创建您的账号。之后即可邀请同事和检测机构。
accounts-my-company = 我的公司
accounts-my-account = 我的账号
accounts-company-name = 公司名称
accounts-set-up-no-authority = 本系统由贵公司自用，没有主管部门入驻。许可证申领和报关仍在政府系统中办理，结果由您录入；证书会注明这是贵公司的自行声明，未经主管机关核查。
accounts-set-up-submit = 创建并开始使用

## Sign-in

accounts-sign-in-password = 账号密码登录
accounts-forgot-password = 忘记密码？
accounts-forgot-password-hint = 请联系管理员获取重置密码的链接。如果您是唯一的管理员，请在运行本系统的电脑上执行：
accounts-no-account = 还没有账号？请打开程序启动时显示的链接，或请管理员邀请您。
accounts-token-hint = 供开发人员使用。可用以下命令生成令牌：
accounts-provider-denied = 公司的身份认证服务拒绝或取消了本次登录。请重试，或联系管理员。
accounts-provider-error = 公司的身份认证服务报告了错误。请将此代码告知管理员：{ $code }
accounts-provider-token-refused = 您已通过公司的身份认证，但本系统不接受其签发的令牌。请联系管理员，原因已记入日志。
accounts-signed-out = 您已退出
accounts-signed-out-provider = 同时退出公司的身份认证服务
accounts-sign-out-failed = 本浏览器已退出，但服务暂无答复。该会话将在 12 小时内自动失效。

## Invitations

accounts-invitation = 接受邀请
accounts-invited-by = { $company } 邀请您加入。
accounts-invited-as = 您的角色：{ $roles }
accounts-invited-for-body = 您将代表 { $body } 检测车辆。
accounts-accept = 创建账号
accounts-link-invalid = 链接已失效
accounts-set-up-link-invalid = 该链接已使用、已过期或不完整。如已完成设置，请直接登录；否则请重新启动程序，获取新的链接。
accounts-my-body = 我的检测机构
accounts-body-name = 机构名称
accounts-scheme = 资质类型
accounts-scheme-cma = 检验检测机构资质认定（CMA）
accounts-scheme-cnas = 合格评定认可（CNAS）
accounts-scheme-commodity-inspection = 进出口商品检验资质
accounts-accreditation-number = 资质证书编号
accounts-valid-from = 有效期自
accounts-valid-until = 有效期至
accounts-standards = 资质范围
accounts-standard-passenger = 乘用车（WM/T 8-2022）
accounts-standard-commercial = 商用车辆及挂车（WM/T 9-2022）

## Passwords

accounts-change-password = 修改密码
accounts-choose-password = 设置新密码
accounts-password-effect = 其他设备上的登录将全部退出。
accounts-password-changed = 密码已修改。
accounts-password-wrong = 当前密码不正确。
accounts-no-password = 您不是通过本系统的账号密码登录的，无需在此修改密码。

## People

accounts-people = 成员
accounts-accounts = 账号
accounts-no-accounts = 还没有任何账号。请先邀请一位成员。
accounts-you = 本人
accounts-roles = 角色
accounts-manage = 管理
accounts-invite-colleague = 邀请同事
accounts-invite-body = 邀请检测机构
accounts-invite-body-hint = 检测员打开链接，填写机构和资质信息后，即可提交检测报告。证书上会注明该机构由出口企业自行登记。
accounts-body = 检测机构
accounts-new-body = 新的检测机构
accounts-note = 邀请对象（选填）
accounts-create-link = 生成邀请链接
accounts-link = 链接
accounts-copy = 复制链接
accounts-copied = 已复制
accounts-choose-role = 请至少选择一个角色。
accounts-link-created = 请将此链接发给对方。链接只能使用一次，有效期至 { $time }，且仅在此显示一次。
accounts-link-local = 此链接只能在本机打开。如需在其他电脑或手机上使用，请让技术人员将本系统开放到网络，并通过该网络地址打开本页。
accounts-open-invitations = 待接受的邀请
accounts-expires = 有效期至 { $time }
accounts-revoke = 撤销
accounts-invitation-as = 邀请：{ $roles }
accounts-reset-for = 重置 { $login } 的密码
accounts-save-roles = 保存角色
accounts-reset = 生成重置密码链接
accounts-remove = 移除
accounts-remove-hint = 对方将立即退出且无法再登录，其办理记录仍会保留。
accounts-withdraw-links = 同时撤回此人创建的买家链接
accounts-hand-over-hint = 重设密码或移除账号后，此人的邀请、密钥和 Webhook 随即失效，买家链接转由您负责。
accounts-remove-confirm = 确认移除 { $login }
accounts-list-separator = 、

## Roles

accounts-role-exporter = 出口业务员
accounts-role-marketplace-agent = 代理
accounts-role-inspection-body = 检测员
accounts-role-licence-officer = 审核员
accounts-role-customs-officer = 关务员
accounts-role-rule-editor = 规则编辑
accounts-role-auditor = 审计员
accounts-role-operator = 系统运维
accounts-role-integrator = 开发人员
accounts-role-account-admin = 管理员
accounts-role-hint-exporter = 办理车辆、合同、单证、许可证和出境
accounts-role-hint-marketplace-agent = 代出口企业准备车辆资料
accounts-role-hint-licence-officer = 处理存疑事项，可叫停车辆
accounts-role-hint-customs-officer = 核验证书并登记使用
accounts-role-hint-rule-editor = 修改各市场的规则
accounts-role-hint-auditor = 可查看全部内容，不能修改
accounts-role-hint-operator = 拥有全部权限
accounts-role-hint-integrator = 对接其他系统
accounts-role-hint-account-admin = 邀请和移除成员
accounts-set-up-earlier-backups = 本系统没有数据，但存在以往数据的备份。如果您以前在此使用过通关，请不要填写本页：程序窗口中写有恢复数据的方法。
