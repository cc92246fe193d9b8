### Inspection reports on paper.

report-entered-by-exporter = paper report, entered by the exporter
console-reason-inspection-on-paper = The exporter entered the inspection from a report on paper.
console-reason-hold-paper-report-in-reports = The exporter entered the inspection from a report on paper. An authority's officer compares it with the file.
