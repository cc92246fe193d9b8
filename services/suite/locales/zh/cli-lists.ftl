### Messages about the rows of a car list.

cli-row-message = 第{ $lines }行：{ $message }
cli-suggestion = 建议：{ $flag } ({ $reason })

## `tongguan clear`. $quoted_column is $column in double quotes, with special characters escaped.

cli-clear-unread-column = “{ $column }”可能影响出口，但无法理解：请更正该列，或用 --column 列名=字段（或 =ignore）说明
cli-clear-undeclarable-fact = { $name }可能影响出口，但不能自行申报：请改填在“机动车状态”或 vehicle.damage 列
cli-clear-unreadable = 无法读取
cli-clear-exporter = 出口企业
cli-clear-exporter-incomplete = 出口商不完整：请增加“出口商代码”“出口商”“出口商类型”列（`tongguan template` 有样表），或用 --default 出口商代码=… 等逐项指定
cli-clear-no-destination = 没有目的国：请增加“目的国”列，或用 --to KZ 指定

## `tongguan import`. $message is the English message of the registry.

cli-import-missing-fields = 缺少{ $headings }
cli-import-invalid-field = { $heading }有误（{ $description }）
cli-import-vin-taken = 该车架号已登记 ({ $message })
cli-import-not-a-used-car = 该车不属于可出口的二手车 ({ $message })
cli-import-add-columns = 请按登记证书补充缺少的列；如果所有车辆都相同，可直接指定，例如：{ $flags }
cli-import-complete-rows = 请按登记证书补全这些行，然后重新导入。
cli-import-unregistered-fields = 已读取，但不属于车辆登记，由 check 和 clear 使用：{ $headings }
cli-import-transfer-not-recorded = 部分车辆的转让待出口未登记：需要不晚于今天的确切日期，以及出口商代码、出口商和备案有效期
cli-import-repeated-vin = 文件第{ $line }行已有该车架号
cli-import-restriction-stays = 登记中有清单未列出的限制；清单不能解除限制，该限制仍然有效
cli-import-totals = 已登记{ $stored }辆，此前已登记{ $stored_before }辆，被退回{ $refused }辆
cli-import-totals-changed = { $totals }，{ $changed }辆与登记不一致：可用 --update 更新
cli-import-totals-updated = { $totals }，已更新{ $updated }辆

## Examples for --default: a heading and a value that the list reader understands.

cli-import-usual-vehicle-type = 车辆类型=小型轿车
cli-import-usual-category = 车辆类别=M1
cli-import-usual-use-nature = 使用性质=非营运
