### The page with the prices of a list.

costs-title = 到门价
costs-file = 您的成本表
costs-file-optional = 您的成本表，用于计算FOB价、CIF价和到门价（可不填）
costs-file-hint = 国内费用加在清单的采购价（或唯一的价格）上；国内费用为0时按售价报价。成本表不会被保存。
costs-example = 下载示例
costs-submit = 查看报价
costs-refused = 以下问题导致无法报价。请修改后重新选择成本表。
costs-buyer-workbook = 给买家的报价表
costs-seller-workbook = 含采购价和利润的表格
costs-warnings = 仅供您查看：发出报价前请核对以下各项。给买家的报价表和答复中不含这些提示。
