### Charges, prices and exchange rates in the terminal.

cli-charges-more-markets = 其他市场见工作簿：{ $markets }
cli-charges-no-details = 未显示税费明细：{ $reason }
cli-charges-other-facts = 系统使用了此令牌无权读取的车辆数据
cli-rates-update-hint = 获取最新汇率请运行：tongguan rates update
cli-rates-reference = 没有央行汇率的货币，按程序自带的{ $day }参考汇率（{ $source }）折算。
cli-rates-saved = 已保存到 { $folder }，供 `tongguan check 文件` 使用。如需更新运行中的服务，请加上 --tenant 或 --token。
cli-rates-kept = { $source }：{ $reason }。继续使用原有汇率。
cli-rates-unreadable = { $problem }。该文件未被使用；运行 `tongguan rates update` 可替换它。
costs-buyer-workbook-written = 给买家的报价（不含原清单各列）：{ $path }
costs-seller-workbook-written = 含采购价和利润的清单，请勿发给买家：{ $path }
costs-see-seller = 采购价和利润：--seller
cli-rates-left-out = { $source }：已保存，但未采用与上次相差过大的汇率（{ $jumps }）。如确认无误，请加上 --accept-jumps。
