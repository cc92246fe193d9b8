# Warnings about a licence batch.

licence-ends-before-departure = 今日签发的许可证最迟于{ $day }失效，早于以下车辆的启运日期：{ $vins }。许可证有效期为6个月，且不跨越12月31日。请提前发运或推迟申领；次年启运的，请自1月1日起申领。
licence-leave-by = 该车有把握取得的最后一张许可证于{ $day }失效，早于启运日期。请将启运日期改至当日或之前。
licence-apply-by-passed = 按规定，该车申领许可证的期限已于{ $day }届满。如已按期申领，请录入许可证；否则请取消批次并撤回该业务。
licence-departure-passed = 合同的启运日期{ $day }已过，请在合同中填写新的启运日期。
licence-departs-after-certificate = 合同的启运日期晚于证书有效期（{ $day }）。请在此之前发运，或待证书到期后重新申领许可证。
licence-several-contracts = 一份许可证只对应一份合同，而本批车辆的合同号为：{ $values }。请取消本批次，按合同分别组批。
licence-several-districts = 一份许可证只对应一个关区，而本批车辆的关区为：{ $values }。请取消本批次，按关区分别组批。
licence-several-modes = 一份许可证只对应一种运输方式，而本批车辆的方式为：{ $values }。如出境运输方式不同，请取消本批次，按运输方式分别组批。
licence-needs-country = 许可证只能填写一个国家，不能填写欧盟。请按具体成员国（如PL）建单。
licence-odd-licence-number = 许可证号 { $number } 可能有误，应由年份、发证机构代码和6位顺序号组成，例如 26-65-123456。
licence-odd-declaration-number = 报关单号 { $number } 可能有误，应为18位数字。
licence-odd-deregistration-number = 注销证明编号 { $number } 可能有误，应至少6位且含数字。
licence-import-declaration-number = 报关单号 { $number } 可能不是出口报关单号：出口报关单号的第9位为0。
licence-other-buyer = 取得许可证后，买方被改为“{ $current }”。已取得许可证的车辆及其单证仍属于“{ $licensed }”。未出境的车辆如需改售，请先取消销售。
licence-term-changed = 取得许可证后，{ $term }由“{ $licensed }”改为“{ $current }”。申请表保留原内容，许可证可能需向发证机关申请变更。
licence-term-price = { $vin } 的价格
licence-term-buyer = 买方信息
licence-term-contract = 合同条款
