## Car lists and their workbooks

gateway-job-cancelled = 任务已取消，未检查的车辆不在表中。
gateway-job-contradiction = { $fact }：清单为 { $listed }，系统记录为 { $known }。答案以系统记录为准，但清单自认的不利情况仍然计入。
gateway-list-destination-without-rules = 没有目的国 { $market } 的规则，因此没有该市场的结论。
gateway-list-personal-column = “{ $heading }”列可能含有个人信息，未保存，在结果中为空。
gateway-list-too-many-columns = 结果中只保留前 { $count } 列。

## The verification form of a gateway without the console

gateway-verify-title = 这份证书有效吗？
gateway-verify-no-permit = 本页内容均非官方许可。
gateway-verify-manual = 接口与错误
gateway-verify-qr-text = 二维码内容
gateway-verify-vin = 眼前车辆上打刻的车架号；未查看则留空
gateway-verify-colour = 车身颜色
gateway-verify-engine = 发动机号末几位
gateway-verify-export = 离开中国
gateway-verify-import = 抵达境外
gateway-verify-signed = 证书所载
gateway-verify-seen = 眼前车辆
gateway-verify-not-stated = 未载明
gateway-verify-no-status = 未能读取状态
gateway-verify-large-code = 请扫描证书 { $certificate } 上的大二维码，并在下方输入其内容。
gateway-verify-arrived-before = 此前已于 { $day } 在到达地出示。
gateway-verify-cleared = { $recorder }：{ $day } 经中国海关放行，报关单号 { $declaration }
gateway-verify-destination = 目的国 { $country }
gateway-verify-condition = 尚须满足的条件：{ $condition }
gateway-verify-status = 状态时间 { $time } UTC，{ $seconds } 秒前
gateway-verify-unknown-verdict = 本页不认识答复 { $verdict }。

## Signed values of a car

gateway-field-vin = VIN
gateway-field-make = 品牌
gateway-field-model = 型号
gateway-field-colour = 颜色
gateway-field-engine-tail = 发动机号末位
gateway-field-battery-tail = 电池编号末位

## What the officer does


## One sentence for each verdict of VerifyCertificate

gateway-verdict-valid = 真实有效，尚未使用。
gateway-verdict-exported = 真实：记录显示车辆已离开中国，本证书此前未在到达地出示过。
gateway-verdict-other-car = 证书真实，但属于另一辆车。
gateway-verdict-used = 已使用：已有车辆凭此离开中国。
gateway-verdict-not-exported = 证书真实，但尚无该车从中国出境的记录。
gateway-verdict-revoked = 签发方已撤销或暂停。
gateway-verdict-expired = 证书真实，但已过期。
gateway-verdict-superseded = 已被新证书取代：请出示新证书。
gateway-verdict-reserved = 证书真实，已由海关为某票报关预留。本页无法判断是否为本关预留：请使用本关的令牌查验。
gateway-verdict-unknown-issuer = 不是由本签发方签名。
gateway-verdict-not-logged = 有签名，但不在公开日志中：不是有效证书。
gateway-verdict-malformed = 已损坏、被改动或不是证书。请重新扫码。
gateway-verdict-stale-status = 此处已知的状态过旧。
gateway-verdict-could-not-check = 核验所需的服务无法访问。这并不说明证书有问题。
