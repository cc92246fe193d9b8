### Inspection reports on paper.

report-entered-by-exporter = 纸质报告，企业录入
console-reason-inspection-on-paper = 检测结果由出口企业按纸质报告录入。
console-reason-hold-paper-report-in-reports = 纸质检测报告由企业录入，由主管机关审核人员核对文件。
