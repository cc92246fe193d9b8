### Findings about a car, in words that state the defect.

## What was found. The printed certificate has these in each of its languages.

finding-kind-flood = Повреждения от затопления
finding-kind-fire = Повреждения от пожара
finding-kind-structural-damage = Повреждён несущий каркас
finding-kind-total-loss = Признана полная гибель
finding-kind-false-identity = VIN или номер двигателя изменён либо не совпадает со свидетельством
finding-kind-failed-inspection = Осмотр не пройден
finding-kind-passed-by-other-body = Осмотр не пройден в одной организации, а затем пройден в другой
finding-kind-stolen = Заявлена в Китае как похищенная
finding-kind-seized = Арестована в Китае
finding-kind-scrapped = Списана или подлежит списанию в Китае
finding-kind-not-checked = Повреждения и угон сейчас проверить не удалось, сведения могут быть неполными
finding-kind-other = Дефект, неизвестный этой версии
finding-unconfirmed = { $finding } (не подтверждено)
finding-caution = Внимание: { $findings }.

## Who says so.

finding-source-inspection = установлено при осмотре
finding-source-unordered-report = указано в отчёте, который владелец не заказывал; не подтверждено
finding-source-other-tenant = указано в записях другой организации; не подтверждено
finding-source-repair-records = по записям о ремонте
finding-source-exporter = со слов экспортёра
finding-source-authority = запись ведомства
finding-source-decision = было известно при решении о вывозе
finding-source-taken-back = указывалось ранее, затем отозвано
finding-heading = Что известно об этой машине
finding-with-source = { $finding }: { $source }
finding-with-source-and-day = { $finding }: { $source } ({ $day })
