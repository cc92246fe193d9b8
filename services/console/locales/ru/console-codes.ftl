### Labels of codes in the web console. An id is a prefix and the code.

## Fields of the form about a car

console-car-fact-first = Первый учёт
console-car-fact-made = Выпущена
console-car-fact-year = Модельный год
console-car-fact-category = Тип машины
console-car-fact-power = Тип двигателя
console-car-fact-fuel = Топливо
console-car-fact-euro = Экологический класс Евро
console-car-fact-km = Пробег, км
console-car-fact-sound = Без аварий, затопления и пожара
console-car-fact-private = Не была такси, прокатной или полицейской
console-car-fact-china = Сделана в Китае

## Answers, and the other filters of a list

console-short-answer-mistake = не принято
console-short-answer-noted = с примечаниями

## Powertrains

console-powertrain-ice = двигатель внутреннего сгорания
console-powertrain-mhev = мягкий гибрид
console-powertrain-hev = гибрид
console-powertrain-phev = подключаемый гибрид
console-powertrain-erev = с увеличителем запаса хода
console-powertrain-bev = электромобиль
console-powertrain-fcev = на топливных элементах

## Vehicle categories

console-category-m1 = легковая
console-category-m2 = микроавтобус до 5 т
console-category-m3 = автобус
console-category-n1 = грузовая до 3,5 т
console-category-n2 = грузовая до 12 т
console-category-n3 = грузовая свыше 12 т

## Fuels

console-fuel-petrol = бензин
console-fuel-diesel = дизель
console-fuel-lpg = сжиженный газ
console-fuel-cng = природный газ
console-fuel-electric = электричество

## Emission classes

console-emission-euro-3 = Евро-3
console-emission-euro-4 = Евро-4
console-emission-euro-5 = Евро-5
console-emission-euro-6 = Евро-6

## Steering

console-steering-lhd = слева
console-steering-rhd = справа

## Damage

console-damage-none = нет
console-damage-minor-collision = лёгкая авария
console-damage-collision = авария
console-damage-major-accident = тяжёлая авария
console-damage-rollover = опрокидывание
console-damage-structural = повреждён каркас
console-damage-cut-chassis = распил кузова
console-damage-flood = затопление
console-damage-fire = пожар
console-damage-water = вода
console-damage-crushed = раздавлен
console-damage-dismantled = разобран
console-damage-cyclone = ураган
console-damage-hail = град
console-damage-radiation = радиация
console-damage-theft = возвращён после угона
console-damage-partial-loss = частичная гибель
console-damage-rebuilt = восстановлен
console-damage-manufacturing-defect = заводской дефект
console-damage-other = другое
console-damage-total-loss = полная гибель

## Title brands

console-title-brand-none = нет
console-title-brand-salvage = аварийная
console-title-brand-scrap = утиль
console-title-brand-written-off = списана
console-title-brand-flood = затопление
console-title-brand-fire = пожар

## Previous uses

console-previous-use-private = только личное
console-previous-use-taxi = такси
console-previous-use-ride-hailing = такси по вызову
console-previous-use-driving-school = автошкола
console-previous-use-government = государственная служба
console-previous-use-military = военная служба
console-previous-use-ambulance = скорая помощь
console-previous-use-bus-service = автобусные перевозки
console-previous-use-freight = грузоперевозки
console-previous-use-racing = гонки
console-previous-use-test = испытания
console-previous-use-rental = прокат
console-previous-use-school-transport = школьный автобус
console-previous-use-police = полиция

## Kinds of importer

console-importer-company = компания
console-importer-sole-trader = предприниматель
console-importer-individual = частное лицо

## Purposes of an import

console-purpose-commercial = для продажи
console-purpose-own-business = для своего предприятия
console-purpose-personal = для личного пользования
console-purpose-re-export = для реэкспорта

## Facts that are true or false

console-boolean-yes = да
console-boolean-no = нет

## States of a case

console-case-state-officer = ждёт сотрудника
console-case-state-draft = готовится
console-case-state-submitted = подано
console-case-state-gathering = проверяется
console-case-state-parked = ждёт сервис
console-case-state-needs-information = чего-то не хватает
console-case-state-ready = можно подавать на лицензию
console-case-state-refused = вывоз запрещён
console-case-state-licensed = лицензия есть
console-case-state-certified = сертификат выдан
console-case-state-reserved = на таможне
console-case-state-cleared = выпущена таможней
console-case-state-exited = покинула Китай
console-case-state-deregistered = снята с учёта
console-case-state-withdrawn = отозвано
console-case-state-invalidated = аннулировано
console-case-state-expired = истекло

## Alerts at the border


## Verdicts on a certificate

console-certificate-verdict-valid = Сертификат подлинный и действует.
console-certificate-verdict-revoked = Сертификат отозван или приостановлен.
console-certificate-verdict-expired = Сертификат истёк.
console-certificate-verdict-used = Сертификат уже использован.
console-certificate-verdict-reserved = Таможня удерживает сертификат для декларации. Если это ваша таможня, проверьте его, войдя как её сотрудник.
console-certificate-verdict-superseded = Этот сертификат заменён новым.
console-certificate-verdict-unknown-issuer = Подписано не тем, кому доверяют.
console-certificate-verdict-not-logged = Этого нет в открытом журнале: это не сертификат.
console-certificate-verdict-malformed = Повреждено, подделано или не сертификат.
console-certificate-verdict-stale-status = Сертификат подлинный, но новейшее состояние неизвестно: проверьте снова.
console-certificate-verdict-could-not-check = Сервис недоступен. О сертификате ничего не сказано: проверьте снова.
console-certificate-verdict-other-car = Сертификат подлинный, но на другую машину.
console-certificate-verdict-exported = Сертификат подлинный; по записям машина покинула Китай по нему.
console-certificate-verdict-not-exported = Вывоз из Китая по этому сертификату не зарегистрирован.

## Events of a case

console-case-event-opened = Открыто
console-case-event-document-attached = Приложен документ
console-case-event-licence-corrected = Номер лицензии исправлен
console-case-event-licence-taken-back = Ввод лицензии отозван
console-case-event-exit-taken-back = Сообщение о вывозе отозвано
console-case-event-deregistration-corrected = Номер документа о снятии с учёта исправлен
console-case-event-deregistration-taken-back = Сообщение о снятии с учёта отозвано
console-case-event-document-removed = Документ удалён
console-case-event-batch-returned = Заявка возвращена на доработку
console-case-event-batch-reopened = Партия открыта заново
console-case-event-mandate-proposed = Агент прислал доверенность
console-case-event-mandate-confirmed = Доверенность подтверждена
console-case-event-mandate-kept = Прежняя доверенность сохранена
console-case-event-mandate-revoked = Доверенность отозвана
console-case-event-submitted = Подано
console-case-event-gathering = Собираются сведения
console-case-event-parked = Ждёт сервис
console-case-event-decided-ready = Решено: можно вывезти
console-case-event-decided-refused = Решено: нельзя вывезти
console-case-event-decided-needs-information = Нужны сведения
console-case-event-officer-ready = Сотрудник разрешил
console-case-event-officer-refused = Сотрудник отказал
console-case-event-batched = Добавлено в партию
console-case-event-batch-submitted = Подано на лицензию
console-case-event-licensed = Лицензия записана
console-case-event-certified = Сертификат выдан
console-case-event-certificate-amended = Сертификат заменён
console-case-event-certificate-suspended = Сертификат приостановлен
console-case-event-certificate-reinstated = Сертификат снова действует
console-case-event-decided-again = Решено заново
console-case-event-trip-changed = План перевозки изменён
console-case-event-decided-by-officer = Решено сотрудником
console-case-event-override-dropped = Предложение снято
console-case-event-override-proposed = Сотрудник предложил изменить решение; нужно подтверждение второго
console-case-event-overridden = Две учётные записи решили вопреки правилам
console-case-event-suspended = Приостановлено
console-case-event-resumed = Продолжено
console-case-event-exited = Покинула Китай
console-case-event-deregistration-due = Пора снять с учёта
console-case-event-deregistration-overdue = Снятие с учёта просрочено
console-case-event-reserved = Удержано таможней
console-case-event-released = Удержание снято
console-case-event-consumed = Сертификат использован
console-case-event-withdrawn = Отозвано
console-case-event-invalidated = Аннулировано
console-case-event-expired = Истекло
console-case-event-deregistered = Снята с учёта
console-case-event-postponed = Ждёт сервис
console-case-event-unbatched = Исключён из партии
console-case-event-vehicle-changed = Данные машины изменились
console-case-event-evidence-changed = Сведения изменились
console-case-event-evidence-changed-after-use = Сведения изменились после использования сертификата
console-case-event-evidence-cleared-after-use = Возражение после использования сертификата снято
console-case-event-inspection-to-confirm = Осмотр нужно подтвердить
console-case-event-inspection-confirmed = Осмотр подтверждён
console-case-event-car-compared = Сверено с машиной
console-case-event-declaration-corrected = Декларация исправлена
console-case-event-use-undone = Использование сертификата отменено
console-case-event-arrived = Прибыла за границу
console-case-event-arrival-taken-back = Запись о прибытии отозвана
console-case-event-import-accepted = Ввоз разрешён
console-case-event-import-refused = Во ввозе отказано
console-case-event-presented-in-other-country = Предъявлен в другой стране
console-case-event-import-other-car = С сертификатом прибыла другая машина

## States of a certificate

console-certificate-state-live = действует
console-certificate-state-reserved = удержан таможней
console-certificate-state-used = использован
console-certificate-state-revoked = отозван
console-certificate-state-superseded = заменён
console-certificate-state-expired = истёк
console-certificate-state-suspended = приостановлен

## States of a licence batch

console-batch-state-open = готовится
console-batch-state-submitted = заявление подано
console-batch-state-licensed = лицензия есть
console-batch-state-cancelled = отменена

## Fields in which documents can differ

console-compared-field-vin = VIN
console-compared-field-brand = марка
console-compared-field-model = модель
console-compared-field-colour = цвет
console-compared-field-engine-number = номер двигателя
console-compared-field-owner-name = имя владельца
console-compared-field-exporter = экспортёр
console-compared-field-destination = страна назначения
console-compared-field-first-registered = первый учёт
console-compared-field-transfer-pending-export = передача на экспорт
console-compared-field-commodity-code = товарный код
console-compared-field-manufacturer = изготовитель
console-compared-field-manufactured = дата выпуска
console-compared-field-battery-id = номер батареи

## Sources of the values that differ

console-compared-source-case = это дело
console-compared-source-registry = реестр
console-compared-source-inspection = осмотр
console-compared-source-contract = договор
console-compared-source-registration-certificate = свидетельство о регистрации
console-compared-source-inspection-report = отчёт об осмотре
console-compared-source-inspection-body-declaration = заявление органа по осмотру
console-compared-source-destination-standard-declaration = заявление экспортёра
console-compared-source-after-sales-confirmation = подтверждение обслуживания
console-compared-source-modification-proof = подтверждение переделки
console-compared-source-mandate = доверенность
console-compared-source-invoice = счёт
console-compared-source-contract-translation = перевод договора
console-compared-source-other-document = другой документ

## Kinds of issuer of a document

console-issuer-kind-exporter = экспортёр
console-issuer-kind-manufacturer = изготовитель
console-issuer-kind-sales-subsidiary = сбытовая компания изготовителя
console-issuer-kind-dealer = дилер
console-issuer-kind-modifier = переделывающая компания
console-issuer-kind-inspection-body = орган по осмотру
console-issuer-kind-authority = ведомство
console-issuer-kind-other = другое

## Descriptions of differences

console-difference-spelling = То же самое, но записано иначе.
console-difference-script = Записано другими буквами: сравнить должен человек.
console-difference-precision = Совпадают, но одно из двух менее точное.
console-difference-value = Они должны совпадать.

## Effects of test VINs

console-forced-registry-down = реестр недоступен
console-forced-inspection-down = осмотры недоступны
console-forced-maintenance-upstream-down = записи сервисов недоступны
console-forced-rules-down = правила недоступны: ни один рынок не решён
console-forced-everything-down = недоступно всё
console-forced-no-record = машину никто не знает
console-forced-outcome-permitted = все рынки: можно
console-forced-outcome-permitted-until = все рынки: можно, 30 дней
console-forced-outcome-conditional = все рынки: можно с условиями
console-forced-outcome-prohibited = все рынки: нельзя
console-forced-outcome-undetermined = все рынки: нет ответа
console-forced-slow = медленный ответ
console-forced-error-quota-exceeded = ошибка: квота исчерпана
console-forced-error-peer-unavailable = ошибка: другой сервис недоступен
console-forced-error-storage-unavailable = ошибка: база данных недоступна
console-forced-error-deadline-exceeded = ошибка: время вышло
console-forced-error-overloaded = ошибка: слишком много запросов
console-forced-error-request-in-flight = ошибка: тот же запрос ещё выполняется
console-forced-error-internal = ошибка: внутренний сбой
console-forced-case-parked = дело ждёт сервис
console-forced-case-needs-information = в деле чего-то не хватает
console-forced-case-ready = по делу можно подавать на лицензию
console-forced-case-refused = по делу отказано

## States of a webhook endpoint

console-endpoint-state-active = работает
console-endpoint-state-failing = остановлен: пять дней ничего не принято
console-endpoint-state-deleted = закрыт

## States of a delivery

console-delivery-state-pending = ждёт
console-delivery-state-delivered = принято
console-delivery-state-dead = отказ

## Verdicts on odometer readings

console-odometer-verdict-consistent = Показания согласуются.
console-odometer-verdict-inconsistent-one-reading = Одно показание противоречит остальным, вероятно, описка.
console-odometer-verdict-likely-rollback = Пробег, вероятно, скручен.
console-odometer-verdict-meter-replaced = Счётчик заменён.
console-odometer-verdict-no-verdict = По показаниям нельзя судить.

## Sources of readings

console-reading-source-registration = учёт
console-reading-source-inspection = осмотр
console-reading-source-headquarters = дилер изготовителя
console-reading-source-shop = автосервис
console-reading-source-declared = продавец или экспортёр
console-reading-source-telematics = сама машина

## Explanations of suspicious readings

console-explanation-kind-digit-added = лишняя цифра
console-explanation-kind-digit-lost = не хватает цифры
console-explanation-kind-digit-changed = неверна одна цифра
console-explanation-kind-digits-swapped = переставлены две цифры
console-explanation-kind-miles-as-km = мили записаны как километры
console-explanation-kind-km-as-miles = километры записаны как мили
console-explanation-kind-wan-km = записано в десятках тысяч
console-explanation-kind-copied = списано с другого визита
console-explanation-kind-sentinel = не показание, а заполнитель
console-explanation-kind-meter-replaced = счётчик заменён
console-explanation-kind-wrong-car = возможно, от другой машины
console-explanation-kind-rollback = последующие показания меньше
console-explanation-kind-too-fast = столько машина не проезжает
console-explanation-kind-date-impossible = день не может быть верным
console-explanation-kind-unreadable = не удалось прочитать
console-explanation-kind-within-tolerance = чуть меньше прежнего
console-explanation-kind-unexplained = противоречит остальным

## Outcomes of a lookup of repair records

console-lookup-outcome-found = найдены
console-lookup-outcome-found-partial = найдены частично
console-lookup-outcome-no-record = записей нет
console-lookup-outcome-not-authorised = нет разрешения
console-lookup-outcome-auth-pending = разрешение проверяется
console-lookup-outcome-unsupported = источник их не ведёт
console-lookup-outcome-off-hours = источник сейчас закрыт
console-lookup-outcome-upstream-down = источник не ответил
console-lookup-outcome-quota = квота исчерпана
console-lookup-outcome-bad-input = источник отклонил запрос

## Health of a source of repair records

console-source-state-up = отвечает
console-source-state-degraded = часто сбоит
console-source-state-down = не отвечает
console-source-state-off-hours = сейчас закрыт
console-source-state-unknown = не известно

## Categories of trailers

console-category-o1 = прицеп до 0,75 т
console-category-o2 = прицеп до 3,5 т
console-category-o3 = прицеп до 10 т
console-category-o4 = прицеп свыше 10 т

## Powertrain of trailers

console-powertrain-none = нет: прицеп

## Fuels in an inspection report

console-inspected-fuel-petrol = бензин
console-inspected-fuel-diesel = дизель
console-inspected-fuel-cng = сжатый природный газ
console-inspected-fuel-lng = сжиженный природный газ
console-inspected-fuel-lpg = сжиженный нефтяной газ
console-inspected-fuel-methanol = метанол
console-inspected-fuel-hydrogen = водород

## Colour letters of GA/T 24

console-colour-code-a = белый
console-colour-code-b = серый или серебристый
console-colour-code-c = жёлтый
console-colour-code-d = розовый
console-colour-code-e = красный
console-colour-code-f = фиолетовый
console-colour-code-g = зелёный
console-colour-code-h = синий
console-colour-code-i = коричневый
console-colour-code-j = чёрный

## Findings of an inspector

console-finding-conforming = норма
console-finding-nonconforming = дефект
console-finding-not-applicable = неприменимо

## Verdicts on an inspection

console-inspection-verdict-passed = Годна
console-inspection-verdict-passed-with-warnings = Годна, с замечаниями
console-inspection-verdict-referred = Решает человек
console-inspection-verdict-failed = Не годна

## Verdicts on an inspected item

console-item-verdict-pass = в порядке
console-item-verdict-warn = замечание
console-item-verdict-refer = решает человек
console-item-verdict-fail = не годно
console-item-verdict-recorded = записано
console-item-verdict-not-applicable = нет такого
console-case-event-terms-changed = Условия продажи изменены
console-case-event-sale-cancelled = Продажа отменена
console-inspection-verdict-damage-found = Найдены повреждения; соответствие экспортному стандарту не установлено
console-inspection-basis = Результат получен по нормам GB 7258 и других общих стандартов. О соответствии WM/T 8 или 9 заявляет сама инспекционная организация.
console-inspection-basis-label = Основание
console-case-event-licence-amended = Лицензия изменена
console-case-event-price-changed = Цена изменена
console-case-event-history-settled = Запись в истории снята
console-case-event-exit-corrected = Запись о вывозе исправлена
console-case-event-history-reopened = Снятая запись восстановлена
