inspection-item-at-position = { $item }：{ $position }
inspection-position-with-part = { $position }{ $part }
inspection-position-axle = 第{ $number }轴
inspection-position-left-wheel = 左轮
inspection-position-right-wheel = 右轮
inspection-position-left-side = 左侧
inspection-position-right-side = 右侧
inspection-position-inner = 内
inspection-position-outer = 外

## An item of the checklist names the sound state, so a result that is not in order needs other words.

inspection-defect-history-flood = 有泡水迹象
inspection-defect-history-fire = 有火烧迹象
inspection-defect-history-structure = 不可拆卸结构件有切割、焊接或变形
inspection-defect-identity-vin = 车辆识别代号打刻被改动或与登记证书不符
inspection-defect-identity-engine-number = 发动机（电动机）号与登记证书不符
inspection-defect-identity-appearance = 品牌型号、颜色或外形与登记证书不符
inspection-defect-identity-assembly = 有拼装或非法改装迹象
inspection-defect-safety-periodic-inspection = 安全技术检验已过有效期
inspection-item-not-met = 不符合：{ $item }
inspection-item-not-checked = 未检查：{ $item }
inspection-item-not-measured = 未测量：{ $item }
