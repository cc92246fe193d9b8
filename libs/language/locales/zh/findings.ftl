### Findings about a car, in words that state the defect.

## What was found. The printed certificate has these in each of its languages.

finding-kind-flood = 泡水损伤
finding-kind-fire = 火烧损伤
finding-kind-structural-damage = 车身结构损伤
finding-kind-total-loss = 曾被认定全损
finding-kind-false-identity = 车辆识别代号或发动机号被改动，或与登记证书不符
finding-kind-failed-inspection = 检测不合格
finding-kind-passed-by-other-body = 在一家检测机构未通过，后在另一家通过
finding-kind-stolen = 在中国被报盗抢
finding-kind-seized = 在中国被查封或扣押
finding-kind-scrapped = 在中国已报废或应报废
finding-kind-not-checked = 暂时无法核查损伤和盗抢记录，可能有遗漏
finding-kind-other = 本版本无法识别的缺陷
finding-unconfirmed = { $finding }（未经证实）
finding-caution = 注意：{ $findings }。

## Who says so.

finding-source-inspection = 检测机构发现
finding-source-unordered-report = 见于非车辆持有人委托的报告，未经证实
finding-source-other-tenant = 见于其他单位的记录，未经证实
finding-source-repair-records = 维修记录显示
finding-source-exporter = 出口企业自报
finding-source-authority = 主管机关记录
finding-source-decision = 作出出口决定时已知
finding-source-taken-back = 曾有记载，后被撤回
finding-heading = 本车的问题记录
finding-with-source = { $finding }：{ $source }
finding-with-source-and-day = { $finding }：{ $source }（{ $day }）
