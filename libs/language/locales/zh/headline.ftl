### What a certificate calls itself. Every page, paper and terminal shows these texts.

headline-title-test = 测试证书
headline-title-revoked = 已撤销
headline-meaning-test = 模拟：车辆、证据或签发方并非真实，不能证明任何真实车辆的情况。
headline-meaning-revoked = 签发方已撤销本证书。即使车辆已凭此离开中国，本证书也不能证明任何事项。
headline-title-suspended = 已暂停
headline-meaning-suspended = 打印本件时，因该车存在待处理的问题，签发方已暂停本证书。
headline-title-exporters-statement = 出口企业声明
headline-meaning-exporters-statement = 仅由出口企业自行担保，未经任何主管机关核查。
headline-title-partly-recorded = 部分由出口企业自报
headline-meaning-partly-recorded = 主管机关曾参与办理，但许可证、通关或出境由出口企业自行申报。
headline-title-recorded-by-authority = 主管机关已登记
headline-meaning-recorded-by-authority = 出口许可证及迄今各项口岸环节均由主管机关人员登记。
headline-title-not-seen = 未向签发方查询
headline-meaning-not-seen = 此处无法得知是否有主管机关登记、是否有环节被豁免；联网核验可查看。
headline-title-no-authority-known = 未见主管机关
headline-meaning-no-authority-known = 这是测试证书或出口企业的自行声明。属于哪一种、是否有环节被豁免，须联网核验。
headline-line = { $title }。{ $meaning }
headline-waived-by-exporter = 由出口企业自己的人员豁免：{ $steps }。
headline-waived-by-authority = 由主管机关豁免：{ $steps }。
headline-waiver-inspection = 车辆检测（该车没有检测报告）
headline-waiver-inspection-review = 对存疑检测报告的复核
headline-waiver-registration = 车辆登记信息
headline-waiver-ban = 禁止此次出口的规则
headline-waiver-damage = 检测发现的泡水、火烧或结构损伤
headline-waiver-documents = 必备单证
headline-waiver-stop = 针对该车的拦截或警报
headline-waiver-contradiction = 数据中的矛盾
headline-waiver-open-questions = 规则的未决问题
headline-waiver-later-change = 证书签发后证据的变化
headline-waiver-second-person = 由他人复核（由一人自行决定）
headline-changed-facts = 车辆提交后修改过的信息：{ $facts }。

# Around a text that a user typed, so that it cannot pass for our own words.
quoted-text = “{ $text }”
