### Reasons of decisions, findings on certificates and particulars of errors, as the web console shows them.

## Times and particulars

console-time-in-china = { $day }, { $clock } по Пекину
console-time-in-zone = { $day }, { $clock } { $zone }
console-original = Технические подробности (на английском)
console-actor-system = автоматически
console-back-to-form = Вернуться к форме
console-field-refused = Это значение не принято.
console-evidence-changed = Сведения, на которых основано решение, изменились.

## What a rule says about a car

console-result-satisfied = выполнено
console-result-violated = не выполнено
console-result-unknown = ещё не проверено
console-result-undetermined = решает человек
console-result-open = нужно сделать
console-rule-link = Почему?
console-rules-await-facts = Правил, которые будут проверены, когда появятся сведения: { $count }
console-fact-none = ничего из этого
console-car-tasks = Задачи по этой машине

## Reasons that the service gives itself, by their ids

console-reason-registry-no-vehicle = Машина ещё не внесена в реестр.
console-reason-inspection-none = У машины ещё нет действующего отчёта об осмотре.
console-reason-inspection-under-review = Отчёт об осмотре на проверке. После неё подайте снова.
console-reason-inspection-referred = Решение по отчёту об осмотре принимает человек.
console-reason-ship-by = Последний день отправки учитывает время в пути.
console-reason-registry-claimed-by-other-party = Другая компания указала VIN, номер двигателя или батареи этой машины для другой машины. Решение принимает сотрудник.
console-reason-settlement-reopened = Сотрудник восстановил запись в истории, на снятие которой опиралось это решение. Нужно новое решение сотрудника.
console-reason-differs = Документы расходятся: { $field }
console-reason-document = { $document }: { $fault }
console-reason-untranslated = Этот пункт должен проверить человек.

## Findings on a certificate that say more than its verdict

console-certificate-finding-text-damaged = Код неполон или прочитан с ошибкой.
console-certificate-finding-signature-mismatch = Содержимое изменено после подписи.
console-certificate-finding-revoked = Сертификат отозван навсегда.
console-certificate-finding-suspended = Сертификат приостановлен.
console-certificate-finding-presented = Сертификат уже предъявляли по прибытии.
console-certificate-finding-all-checks-passed = Подпись, журнал, срок и состояние в порядке.

## Lists

console-missing-count = Не хватает: сведений { $facts }, документов { $documents }
console-violation = { $field }: { $problem }

## Fields of requests, by the last part of their paths

console-field-reason = Причина
console-field-override-reason = Причина
console-field-number = Номер
console-field-issuer = Кем выдан
console-field-issued = Дата выдачи
console-field-valid-until = Действует до
console-field-vins = VIN
console-field-date = Дата
console-field-movement = Номер декларации
console-field-declaration-number = Номер декларации
console-field-licence-number = Номер лицензии
console-field-quantity = Количество машин
console-field-port = Пункт пропуска
console-field-url = Адрес

## Maintenance records that no source gave

console-reason-maintenance-not-looked-up = Записи сервисов не запрашивались.
console-reason-maintenance-from-printout = Записи сервисов известны только из распечатки экспортёра.

## Rules and documents that the packs do not name in every language

console-open-source = Открыть источник
console-rule-untranslated = Текст этого правила есть только на английском и китайском.
console-rule-needs-documents = Правило требует: { $documents }
console-document-unnamed = другой документ ({ $code })
console-document-named-appraisal = заключение о повреждениях
console-document-named-eaeu-emission-test = измерение выбросов в лаборатории ЕАЭС
console-document-named-emission-certificate = подтверждение экологического класса
console-document-named-filing-approval = подтверждение регистрации экспортёра
console-document-named-maintenance-printout = распечатка записей сервисов
console-document-named-odometer-explanation = пояснение о показаниях одометра

## The service's own reasons, by their ids. $text is the best text that the service has for the reader.

console-service-reason = { $id ->
    [CHECK-DEPARTURE-BEFORE-APPLICATION] Отправка указана раньше заявления на лицензию. Проверьте даты поездки.
    [CHECK-ARRIVAL-BEFORE-DEPARTURE] Прибытие указано раньше отправки. Проверьте даты поездки.
    [CHECK-ARRIVAL-BEFORE-APPLICATION] Прибытие указано раньше заявления на лицензию. Проверьте даты поездки.
    [CHECK-REGISTERED-ABROAD-BEFORE-ARRIVAL] Регистрация за рубежом указана раньше прибытия. Проверьте даты поездки.
    [CHECK-REGISTERED-ABROAD-BEFORE-DEPARTURE] Регистрация за рубежом указана раньше отправки. Проверьте даты поездки.
    [CHECK-REGISTERED-ABROAD-BEFORE-DECLARATION] Регистрация за рубежом указана раньше импортной декларации. Проверьте даты поездки.
    [CHECK-DECLARATION-BEFORE-DEPARTURE] Импортная декларация указана раньше отправки. Проверьте даты поездки.
    [CHECK-ARRIVAL-BEFORE-LADING] Прибытие указано раньше даты коносамента. Проверьте даты поездки.
    [CHECK-LADING-BEFORE-APPLICATION] Коносамент датирован раньше заявления на лицензию. Проверьте даты поездки.
    [CHECK-DEPARTURE-BEFORE-CONTRACT] Отправка указана раньше даты контракта. Проверьте даты поездки.
    [CHECK-APPLICATION-BEFORE-CONTRACT] Заявление на лицензию указано раньше даты контракта. Проверьте даты поездки.
    [CHECK-TRIP-TOO-LONG] От отправки до прибытия проходит необычно много времени. Проверьте даты поездки.
    [CHECK-DECLARATION-TOO-LATE] От прибытия до импортной декларации проходит необычно много времени. Проверьте даты поездки.
    [CHECK-VALUE-UNUSUAL] Стоимость машины необычно мала или велика. Проверьте сумму и валюту.
    [CHECK-REPORT-ENDS-BEFORE-DEPARTURE] Срок отчёта об осмотре истекает до отправки.
    [CHECK-LICENCE-ENDS-BEFORE-DEPARTURE] Срок лицензии истекает до отправки. Проверьте даты поездки.
    [CHECK-LICENCE-CANNOT-LAST] Лицензия, выданная сейчас, закончится до отправки. Подайте заявку позже или отправьте машину раньше.
    [CHECK-FIRST-REGISTERED-IN-FUTURE] Дата первой регистрации ещё не наступила. Сверьте данные со свидетельством о регистрации.
    [CHECK-REGISTERED-BEFORE-MANUFACTURE] Первая регистрация указана раньше выпуска. Сверьте данные со свидетельством о регистрации.
    [CHECK-TRANSFERRED-IN-FUTURE] Дата переоформления для экспорта ещё не наступила. Сверьте данные со свидетельством о регистрации.
    [CHECK-TRANSFERRED-BEFORE-REGISTRATION] Переоформление для экспорта указано раньше первой регистрации. Сверьте данные со свидетельством о регистрации.
    [CHECK-MODEL-YEAR-UNLIKE-REGISTRATION] Модельный год не согласуется с датой первой регистрации. Сверьте данные со свидетельством о регистрации.
    [CHECK-MODEL-YEAR-UNLIKE-MANUFACTURE] Модельный год не согласуется с датой выпуска. Сверьте данные со свидетельством о регистрации.
    [CHECK-REGISTERED-LONG-AFTER-MANUFACTURE] Год первой регистрации необычно далёк от года выпуска. Сверьте данные со свидетельством о регистрации.
    [CHECK-STAGE-6-TOO-EARLY] Машина класса Китай-6 зарегистрирована раньше, чем появился этот класс. Сверьте данные со свидетельством о регистрации.
    [CHECK-SEATS-OF-CAR] Число мест не подходит для легковой машины. Сверьте данные со свидетельством о регистрации.
    [CHECK-SEATS-OF-BUS] Число мест не подходит для автобуса. Сверьте данные со свидетельством о регистрации.
    [CHECK-SEATS-OF-GOODS-VEHICLE] Число мест не подходит для грузовика. Сверьте данные со свидетельством о регистрации.
    [CHECK-SEATS-OF-TRAILER] У прицепа указаны места для сидения. Сверьте данные со свидетельством о регистрации.
    [CHECK-MASS-OF-LIGHT-TRUCK] Полная масса не подходит для категории N1. Сверьте данные со свидетельством о регистрации.
    [CHECK-MASS-OF-MEDIUM-TRUCK] Полная масса не подходит для категории N2. Сверьте данные со свидетельством о регистрации.
    [CHECK-MASS-OF-HEAVY-TRUCK] Полная масса не подходит для категории N3. Сверьте данные со свидетельством о регистрации.
    [CHECK-MASS-OF-SMALL-BUS] Полная масса не подходит для категории M2. Сверьте данные со свидетельством о регистрации.
    [CHECK-MASS-OF-LARGE-BUS] Полная масса не подходит для категории M3. Сверьте данные со свидетельством о регистрации.
    [CHECK-MASS-OF-CAR] Снаряжённая масса не подходит для легковой машины. Сверьте данные со свидетельством о регистрации.
    [CHECK-CURB-ABOVE-GROSS-MASS] Снаряжённая масса больше полной. Сверьте данные со свидетельством о регистрации.
    [CHECK-DISPLACEMENT-OF-CAR] Объём двигателя не подходит для легковой машины. Сверьте данные со свидетельством о регистрации.
    [CHECK-POWER-OF-CAR] Мощность не подходит для легковой машины. Сверьте данные со свидетельством о регистрации.
    [CHECK-DISPLACEMENT-WITHOUT-ENGINE] У машины без ДВС указан объём двигателя. Сверьте данные со свидетельством о регистрации.
    [CHECK-FUEL-WITHOUT-ENGINE] У машины без ДВС указано топливо. Сверьте данные со свидетельством о регистрации.
    [CHECK-VIN-PLACEHOLDER] Вместо VIN указан произвольный набор знаков. Сверьте данные со свидетельством о регистрации.
    [CHECK-RECORDS-TOTAL-LOSS] По записям сервисов машина была признана полностью погибшей.
    [CHECK-RECORDS-UNCLEAR] Запись сервиса может означать затопление, пожар, полную гибель или повреждение несущих частей.
    [CHECK-RECORDS-UNLIKE-INSPECTION] В записях сервисов или в данных экспортёра есть повреждение, которого нет в отчёте об осмотре.
    [CHECK-REGISTRY-UNLIKE-INSPECTION] Данные машины расходятся с отчётом об осмотре. Сверьте данные со свидетельством о регистрации.
    [CHECK-INSPECTED-BY-EXPORTER] Машину осмотрел сам экспортёр. Нужен независимый орган по осмотру.
    [CHECK-FILING-RENEWAL-UNPROVEN] Продление регистрации экспортёра не подтверждено документом.
    [CHECK-EURO-STAGE-UNPROVEN] Заявленный класс Евро выше зарегистрированного китайского класса. Нужно подтверждение класса.
    [CHECK-BLANK-FILE] Файл нужного документа пустой. Приложите читаемый скан; иначе решение принимает сотрудник.
    [CHECK-FILE-NOT-STORED] У нужного документа нет файла. Загрузите его или покажите документ ведомству.
    [CHECK-FILE-NOT-SEEN] Мы не смогли просмотреть файл нужного документа. Подтвердите, что в нём этот документ, или приложите JPEG или PNG.
    [CHECK-LIST-UNCLEAR] В списке есть неясный текст, который может препятствовать вывозу. Ответьте на вопрос в заявленных недостатках машины.
    [CHECK-OBSOLETE-SCAN] Приложен скан аннулированного или заменённого документа. Приложите скан действующего; иначе решение принимает сотрудник.
    [CHECK-INSPECTED-DAMAGE] При осмотре найдены следы затопления, пожара или повреждение несущих частей. Решение принимает сотрудник.
    [CHECK-REPORT-TOO-OLD] В отчёте об осмотре не указан срок действия, и ему больше 180 дней. Это собственный предел Tongguan, а не норма закона. Направьте машину на новый осмотр; иначе решает сотрудник.
    [CHECK-FINDING-ON-PAPER] Был внесён бумажный отчёт с дефектом, которого нет в действующем отчёте. Решение принимает сотрудник.
    [CHECK-FINDING-TAKEN-BACK] О дефекте сообщалось в отчёте, который затем отозвали или заменили. Решение принимает сотрудник.
    [CHECK-ODOMETER-ROSE-TOO-FAST] Пробег вырос больше, чем можно проехать за это время. Решает сотрудник.
    [CHECK-ONE-FILE-FOR-MANY] Один файл приложен как разные документы. Приложите к каждому документу его файл.
    [CHECK-INSPECTED-IN-FUTURE] Дата осмотра ещё не наступила. Отчёт исправляет орган по осмотру.
    [CHECK-INSPECTED-BEFORE-REGISTRATION] Осмотр датирован раньше первой регистрации. Отчёт исправляет орган по осмотру.
    [CHECK-REPORT-ENDS-BEFORE-INSPECTION] Срок отчёта истекает раньше дня осмотра. Отчёт исправляет орган по осмотру.
    [CHECK-BATTERY-HEALTH] Состояние батареи указано неправдоподобно. Отчёт исправляет орган по осмотру.
    [CHECK-METER-FILLER] Показание одометра неправдоподобно. Отчёт исправляет орган по осмотру.
    [CHECK-ODOMETER-WENT-BACK] Последнее показание одометра намного ниже прежнего. Нужно письменное объяснение.
    [CHECK-ODOMETER-WITHOUT-VERDICT] По записям сервисов нельзя судить, верен ли пробег.
    [CORRECTION-UNCONFIRMED] Данные изменены после подачи. Приложите новый документ; затем их подтверждает орган по осмотру или сотрудник, который их не менял.
    [CORRECTION-CONFIRMED] Данные изменены после подачи, и изменение подтверждено.
    [RULES-INCOMPLETE] Ответ получен не по всем правилам.
    [SANDBOX-FORCED] Этот результат задан особым VIN песочницы, а не правилом.
    [REGISTRY-VIN-MALFORMED] VIN записан в неверном формате.
    [REGISTRY-VIN-MODEL-YEAR-CODE] Десятый знак VIN не является кодом модельного года.
    [REGISTRY-VIN-STAMPED-ANEW] VIN нанесён заново: сверьте оттиск с разрешением.
    [REGISTRY-VIN-DIFFERS-ELSEWHERE] У другой организации для этого VIN записаны иные данные.
    [REGISTRY-ODOMETER-WENT-BACK] Показание одометра ниже прежнего. Оно остаётся спорным, пока его не исправят или не объяснят.
    [REGISTRY-ODOMETER-HIGHER-ELSEWHERE] У другой организации для этой машины записан больший пробег.
    [REGISTRY-ENGINE-ON-TWO-VINS] У другой машины тот же номер двигателя.
    [REGISTRY-BATTERY-ON-TWO-VINS] У другой машины тот же номер батареи.
    [REGISTRY-ENGINE-ELSEWHERE] У другой организации есть машина с другим VIN и тем же номером двигателя.
    [REGISTRY-BATTERY-ELSEWHERE] У другой организации есть машина с другим VIN и тем же номером батареи.
    [REGISTRY-PLATE-ELSEWHERE] У другой организации есть машина с другим VIN и тем же госномером.
    [REGISTRY-TITLE-NUMBER-ELSEWHERE] У другой организации есть машина с другим VIN и тем же номером свидетельства о регистрации.
    [REGISTRY-RESTRICTED-ELSEWHERE] Ведомство записало для этого VIN у другой организации обременение или полицейский статус.
    [REGISTRY-IDENTIFIER-OF-BARRED-VEHICLE] Один из номеров этой машины совпадает с номером машины, вывоз которой запрещён.
   *[other] { $text }
}

## Records that keep a car in China: who made the record, and what it says

console-hold-by-authority = Запись ведомства: { $finding } Снять её может только ведомство.
console-hold-in-tenant = Запись вашей организации: { $finding } Приложите новый документ; без него или после отказа решают сотрудники.
console-hold-elsewhere = Запись другой организации: { $finding } Решают уполномоченные сотрудники.
console-hold-in-register = Реестр запретов: { $finding } Решают уполномоченные сотрудники.
console-hold-unordered = В отчёте, который владелец не заказывал, сказано: { $finding } Решают сотрудники ведомства.
console-hold-in-reports = По отчётам об осмотре: { $finding } Повторите осмотр в первой организации, иначе решает сотрудник.
console-hold-cleared = Сотрудники проверили и сняли замечание: { $finding }
console-shared-report-number-of = С этим номером отчёта об осмотре уже подана машина { $vin }. Исправьте номер и подайте заново; иначе решает сотрудник.
console-shared-report-number = С этим номером отчёта об осмотре уже подана другая машина. Исправьте номер и подайте заново; иначе решает сотрудник.
console-hold-finding-refused = в вывозе этой машины отказано.
console-hold-finding-refusal-proposed = сотрудник предложил отказать в вывозе этой машины.
console-hold-finding-revoked = сертификат этой машины был отозван.
console-hold-finding-stolen = машина в угоне.
console-hold-finding-seized = машина арестована или изъята.
console-hold-finding-scrapped = машина списана.
console-hold-finding-failed-inspection = машина не прошла осмотр.
console-hold-finding-flood = машина была затоплена.
console-hold-finding-fire = машина горела.
console-hold-finding-structural-damage = у машины повреждён каркас.
console-hold-finding-false-identity = VIN или номер двигателя машины поддельный.
console-hold-finding-passed-by-other-body = машина не прошла осмотр в одной организации, а затем прошла в другой.
console-hold-finding-exported = машина уже вывезена из Китая.
console-hold-finding-certified = у машины есть сертификат или она вывезена по нему, но только со слов того арендатора. Разрешение отзывает тот сертификат.
console-hold-finding-awarded = государственный орган решил спор об этой машине в пользу того арендатора.
console-hold-finding-shared-file = файл свидетельства о регистрации или отчёта об осмотре относится к другой машине.
console-hold-finding-shared-number = тот же номер отчёта об осмотре указан у другой машины.
console-hold-finding-other-facts = о машине есть другие данные, которые препятствуют вывозу.
console-hold-finding-alarm = номер или пробег машины противоречит другой записи.
console-hold-finding-barred-identifier = номер двигателя, батареи, свидетельства или госномер совпадает с номером машины, вывоз которой запрещён.

## Anomalies in an inspection report, and their review

console-anomaly-kind-unspecified = Что-то в этом отчёте нужно проверить.
console-anomaly-kind-impossible-pace = Один инспектор осмотрел больше машин, чем возможно за это время.
console-anomaly-kind-all-pass = Во многих отчётах этого органа подряд нет ни одного несоответствия.
console-anomaly-kind-cloned-values = Измеренные значения совпадают с отчётом о другой машине.
console-anomaly-kind-odometer-went-back = Одометр показывает меньше, чем раньше.
console-anomaly-kind-evidence-reused = В отчёте о другой машине есть тот же снимок или документ.
console-anomaly-kind-verdict-mismatch = Вывод органа противоречит измеренным значениям.
console-anomaly-kind-vehicle-mismatch = Осмотренная машина отличается от зарегистрированной.
console-anomaly-kind-body-suspended = В день осмотра работа органа была приостановлена.
console-anomaly-kind-photo-duplicate = Снимок похож на снимок из отчёта о другой машине.
console-anomaly-kind-failure-taken-back = Орган отозвал или заменил отчёт о непройденном осмотре.
console-anomaly-kind-corrected-in-suspension = Орган исправил отчёт, пока его работа была приостановлена.
console-anomaly-kind-items-referred = По некоторым пунктам отчёта должен решить человек.
console-anomaly-confirmed = подтверждено
console-anomaly-dismiss = Есть законное объяснение
console-anomaly-confirm = Подозрение верно
console-anomaly-hint = Решает проверяющий в разделе «На рассмотрении». Либо машину осматривают заново.
console-anomaly-reports = Отчёты об осмотре на проверку
console-anomaly-open = Причина и проверка
console-inspect-anew = Осмотреть заново
console-inspection-hand-over = Экспортёру нужны отчёт с печатью и декларация вашего органа об отсутствии нарушений с печатью. Одна декларация годится для всех машин.
console-result-settled = Решено сотрудником
console-file-unreadable = Файл не читается. Возможно, он пуст, повреждён, защищён паролем или слишком велик.
console-hold-finding-false-data = сведения или документы этой машины ложны.
console-reason-registry-vin-check-digit-wrong = Контрольный знак VIN не сходится: один из знаков неверен. Сверьте VIN со свидетельством о регистрации.
