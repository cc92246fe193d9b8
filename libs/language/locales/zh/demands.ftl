### 车辆如何满足四项要求。同一项要求的各分句连成一句。

demand-heading = 中国对出口二手车的四项要求
demand-kind-inspection = 检测
demand-kind-repair-records = 维修记录
demand-kind-destination = 目的地规则
demand-kind-no-zero-km = 非“零公里”车
demand-level-attested = 有第三方证明
demand-level-exporters-word = 仅凭出口企业申报
demand-level-not-checked = 未核查
demand-level-not-met = 未满足
demand-clause-separator = ；
demand-full-stop = 。
demand-unknown-value = ？
demand-unattested = 无第三方证明：{ $facts }
demand-changed = 此项在证书签发后已有变化

demand-inspection-missing = 该车没有检测报告
demand-inspection-not-known = 此变更后的证书所依据的报告没有记录
demand-inspection-other-standard = 其他标准
demand-inspection-passed = { $day }按{ $standard }检测合格
demand-inspection-failed = { $day }按{ $standard }检测不合格
demand-inspection-open = { $day }按{ $standard }检测，报告须经人工判定，没有结论
demand-inspection-on-paper = 结果由出口企业按纸质报告录入
demand-inspection-no-body = 未见独立机构提交该报告
demand-inspection-admitted-body = 检测机构{ $body }由主管机关准入
demand-inspection-unadmitted-body = 未见主管机关准入检测机构{ $body }
demand-inspection-signed = 报告有该机构的签名
demand-inspection-unsigned = 报告没有该机构的签名
demand-inspection-complete = 有实测值和照片
demand-inspection-no-photograph = 有实测值，没有照片
demand-inspection-no-values = 有照片，没有实测值
demand-inspection-bare = 既无实测值也无照片，仅为该机构的声明

demand-records-looked-up = { $day }向{ $source }查询
demand-records-looked-up-earlier = 已查询
demand-records-simulated = 记录为模拟数据
demand-records-visits = 进厂{ $visits }次
demand-records-none = 没有进厂记录，但不能据此认定从未维修
demand-records-partial = 来源未提供全部记录
demand-records-damage = 记录显示严重损伤
demand-records-printout = 未查询维修记录，仅依据出口企业提供的打印件
demand-records-no-source = 未查询维修记录，因为没有来源覆盖该车
demand-records-no-access = 未查询维修记录，因为没有来源允许查询
demand-records-no-answer = 未查询维修记录，因为来源未给出可用的答复

demand-destination-met = 符合{ $market }的规则（{ $version }版）
demand-destination-prohibited = { $market }的规则（{ $version }版）禁止该车
demand-destination-open = { $market }的规则（{ $version }版）对该车没有结论
demand-destination-unjudged = 未按{ $market }的规则判定
demand-destination-conditions = 尚需：{ $conditions }

demand-use = 注册登记至申请许可证{ $days }天，行驶{ $km }公里
demand-use-without-days = 行驶{ $km }公里，注册登记后的天数不详
demand-use-without-km = 注册登记至申请许可证{ $days }天，里程不详
demand-use-unknown = 注册登记后的天数和里程均不详
demand-use-letter = 已附生产企业的售后维修服务确认书
demand-use-no-letter = 缺少生产企业的售后维修服务确认书
demand-use-supervised = 提交时仅{ $km }公里，未超过{ $limit }公里的监管界限，作为疑似“零公里”车受到关注
demand-use-not-supervised = 超过{ $limit }公里的监管界限
demand-use-proven = 其他里程记录表明该车至少已行驶{ $km }公里
