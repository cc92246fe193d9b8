### Inspection reports on paper.

report-entered-by-exporter = бумажный отчёт, данные внёс экспортёр
console-reason-inspection-on-paper = Результат осмотра внёс экспортёр по бумажному отчёту.
console-reason-hold-paper-report-in-reports = Данные бумажного отчёта внёс экспортёр. Сотрудник госоргана сверяет их с файлом.
