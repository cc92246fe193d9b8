### The pages of the web console.

## Layout and errors

console-skip = К содержанию
console-sections = Разделы консоли
console-language = Язык
console-demo = Демонстрация: все компании, автомобили и документы вымышлены, органы власти имитируются.
console-no-permit = Ничто здесь не является официальным разрешением.
console-sign-out = Выйти
console-try-again = Повторить
console-to-start = На главную
console-unavailable = Ответа нет. Ничего не решено.
console-outcome-unknown = Ответа нет. Возможно, изменение уже внесено: проверьте, прежде чем повторять.
console-busy = Сервер занят. Повторите попытку чуть позже.
console-forbidden = Ваша роль этого не позволяет.
console-not-found = Этого здесь нет.
console-refused = Не выполнено
console-cross-site-form = Форма пришла с другого сайта. Откройте страницу заново и повторите.
console-too-large = Форма слишком велика или дошла не полностью.
console-upload-too-large = За один раз можно загрузить не более { $megabytes } МБ. Отправьте меньше файлов или уменьшите их; если связь прервалась, повторите.

## Sign-in

console-sign-in = Вход
console-sign-in-company = С учётной записью компании
console-sign-in-token = С токеном
console-use-token = Использовать токен
console-sign-in-submit = Войти
console-sign-in-failed = Войти не удалось.
console-token = Токен или ключ API
console-token-invalid = Этот токен не действует или уже истёк.
console-token-large = Ваш токен больше 3 КБ, браузер его не сохранит. Попросите администратора убрать из него лишнее, например группы.
console-link-used = Эта ссылка уже использована или старше часа.
console-session-ended = Сеанс завершён. Войдите снова.
console-session-ended-unsaved = Сеанс завершён, форма не сохранена. Войдите снова в этой вкладке, чтобы восстановить введённое.
console-link-confirm = По этой ссылке можно войти один раз и в одном браузере.

## Navigation

console-cars = Машины
console-cases = Дела
console-border = Граница
console-overview = Обзор

## Start page and upload of a list

console-home-title = Куда можно вывезти мои машины?
console-one-car = Одна машина
console-vin = VIN
console-unknown = неизвестно
console-check = Проверить
console-vin-invalid = VIN состоит из 17 букв и цифр, без I, O и Q.
console-last-lists = Ваши последние списки
console-waiting-cases = Дела, которые ждут вас
console-all-cases = Все дела
console-list-title = Целый список
console-list-file = Файл Excel, CSV, JSON или XML
console-list-hint = Заголовки по-русски, по-английски или по-китайски, до 50 МБ.
console-list-template = Пустой список для заполнения
console-list-missing = Выберите файл со списком машин.
console-list-long = Здесь показаны первые 50 000 машин. В файле Excel есть все.
console-list-destinations = Если у машины указана страна назначения, она проверяется и для этой страны.
console-list-settings = Пояснить столбцы
console-list-key = Столбец с вашим номером машины
console-list-columns = Значение столбцов, по одному в строке
console-list-columns-example = Накатано=Пробег
console-list-units = Единицы столбцов, по одной в строке
console-list-units-example = Мощность=л.с.
console-list-defaults = Значения для всех машин, где их нет, по одному в строке
console-list-defaults-example = Категория=M1
console-list-refused = Список не удалось прочитать
console-list-again = Загрузить снова
console-list-proposals = Эти настройки предложены и вписаны ниже. Оставьте верные и выберите файл снова.
console-own-destination = Страна назначения
console-provided-that = При условии
console-derived = Выведено из списка
console-list-submit = Загрузить и проверить
console-list-read = Список прочитан
console-to-answers = К ответам
console-notes = Как поняты столбцы
console-line = Строка
console-column = Столбец
console-problem = Что не так
console-markets = Рынки
console-more-markets = Все остальные рынки
console-too-many-markets = Выберите не больше 64 рынков.

## Answers for a list

console-answers = Ответы по списку
console-list-in-progress = Проверяется
console-refresh = Обновить
console-incomplete = Машины, ожидающие недоступный сервис
console-retry-outages = Спросить снова
console-stop = Остановить
console-filter = Фильтр по ответу
console-all = Все
console-missing-most = Чаще всего не хватает
console-find = VIN или название
console-market = Рынок
console-any-market = Лучший из всех
console-sort = Порядок
console-by-line = Как в файле
console-by-deadline = Сначала ближайший срок
console-show = Показать
console-workbook = Сохранить в Excel
console-no-cars = Под этот фильтр не подходит ни одна машина.
console-car = Машина
console-leaving = Вывоз из Китая
console-pages = Страницы
console-previous-page = Назад
console-next-page = Дальше
console-last-day = Последний день

## One car

console-car-empty = Введите VIN или месяц первого учёта.
console-world-map = Рынки мира
console-arrival = Прибытие
console-closing = Скоро закроются
console-not-registered = Реестр не знает этот VIN. Расскажите о машине больше.
console-check-digit-wrong = Контрольная цифра неверна: возможна опечатка.
console-needed-by-markets = { $count } – столько рынков спрашивают об этом
console-legend = Перейти к ответу
console-tell-more = Рассказать о машине больше
console-needs = Нужно
console-exporter-steps = Что ещё сделает экспортёр
console-assumed = Предположено

## Odometer

console-odometer = Пробег
console-at-least = Проехала не меньше
console-km = км
console-rolled-back = скручено:
console-chart = Показания по времени
console-no-readings = Показаний нет.
console-day = День
console-source = Источник
console-records = Записи сервисов
console-simulated-records = симуляция: ничего не доказывает
console-ask-records = Запросить записи сервисов
console-ask-records-hint = Показания сервисов можно запросить только с разрешения. Оно хранится вместе с ответом.
console-allowed-by = Кто разрешил
console-by-exporter = экспортёр, у которого машина
console-by-owner = владелец
console-by-authority = ведомство
console-consent = Номер разрешения в ваших документах

## Verification in the browser

console-verify-title = Действителен ли сертификат?
console-verify-public = Сертификат может проверить каждый, без входа.
console-verify-here = Проверить на этом устройстве, в том числе без сети
console-verify-here-hint = Подпись, журнал, срок и состояние проверяются в этом браузере, а при наличии сети запрашивается и издатель. Однажды открытый, этот адрес работает и без сети:
console-exported-or-presented = Машина покинула Китай по этому сертификату. Предъявляли ли его по прибытии, покажет только онлайн-проверка.
console-large-code = Теперь сфотографируйте большой код сертификата
console-offline = Сети нет. Сертификат проверяется по ключам и списку состояний, которые хранит это устройство.
console-verify-by-server = Этот браузер не может проверить сертификат сам: он устарел, не выполняет скрипты или адрес начинается не с https. Проверку выполнит сервер. Для этого нужна сеть.
console-verified-by-server = Эту проверку выполнил сервер, а не это устройство.
console-keys-of = Ключи на
console-root-key = Корневой ключ издателя
console-root-hint = Сверьте корневой ключ один раз с тем, что издатель опубликовал в другом месте. Устройство запомнит его.
console-make = Марка
console-model = Модель
console-verify-link = Проверить сертификат

## Border

console-no-code = Код не найден. Сфотографируйте один большой код, ровно и при хорошем свете, или вставьте его текст.
console-several-codes = На снимке коды нескольких сертификатов. Сфотографируйте один код.
console-picture-too-large = В снимке слишком много пикселей. Обрежьте его до кода, отправьте JPEG не более 108 мегапикселей или вставьте текст кода.
console-pictures-busy = Сейчас обрабатывается слишком много снимков. Повторите через минуту или вставьте текст кода.
console-simulated = СИМУЛЯЦИЯ: это пробная лицензия. Настоящая машина по ней выехать не может.
console-seen-on-car = Перед вами
console-destination = Назначение
console-status-of = Состояние на
console-photograph = Фотография машины из сертификата
console-decisions = Дела, которые ждут сотрудника
console-second-person = Ждут второго человека

## Manifests, scanning and customs

console-manifest = Целое судно
console-manifest-hint = Выберите сертификаты всех машин и вставьте VIN из манифеста.
console-manifest-files = Сертификаты: снимки, PDF, страницы или текст с кодом в каждой строке
console-manifest-codes = Тексты кодов, по одному в строке
console-manifest-vins = VIN из манифеста
console-manifest-vins-first = Без VIN из манифеста неизвестно, у всех ли машин есть сертификат.
console-manifest-long = Не более 1500 сертификатов сразу. Для большего есть API: VerifyManifest.
console-vins-without = В манифесте, но без сертификата
console-vins-not-on-manifest = С сертификатом, но не в манифесте
console-vins-twice = Больше одного раза
console-camera = Сфотографировать код
console-picture = Снимок, PDF или страница
console-scan = Сканировать камерой
console-scan-hold = Держите большой код ровно, чтобы он заполнял кадр.
console-scan-read = Код прочитан. Теперь сверьте VIN на машине.
console-scan-denied = Браузеру не разрешена камера. Разрешите её в настройках браузера или выберите снимок ниже.
console-scan-none = Камеры здесь нет или она занята. Выберите снимок ниже.
console-scan-insecure = Браузер включает камеру только на адресах с https. Выберите снимок ниже.
console-scan-offline = Без сети этот браузер не читает коды. Выберите PDF сертификата ниже или вставьте текст кода.
console-code-text = Текст кода
console-vin-on-car = VIN на машине
console-compare-more = Сверить также цвет и двигатель
console-colour = Цвет
console-engine = Последние знаки номера двигателя
console-battery = Последние знаки номера батареи
console-side-export = Покидает Китай
console-side-import = Прибыла за границу
console-customs = Таможня
console-reserved-for = Удержан для декларации
console-until = до
console-declaration = Номер экспортной декларации
console-declaration-title = Экспортная декларация целиком
console-declaration-exporter = Единый код социального кредита экспортёра
console-declaration-destination-hint = Две буквы страны, например KZ.
console-declaration-cars = Автомобили
console-declaration-cars-hint = По одному автомобилю в строке: VIN или отсканированный текст кода с сертификата.
console-declaration-not-vins = В VIN 17 знаков, без I, O и Q. Проверьте: { $vins }
console-declaration-check = Проверить декларацию
console-declaration-check-again = Проверить ещё раз
console-declaration-reserve = Зарезервировать все автомобили
console-declaration-clear = Выпустить все автомобили
console-declaration-cancel = Отменить резервирование
console-declaration-state-open = Ваш орган не резервировал
console-declaration-state-reserved = Зарезервировано вашим органом
console-declaration-state-cleared = Выпущено; выезд ещё не записан
console-declaration-state-exited = Выезд записан
console-declaration-refused = Действие отклонено, ни один автомобиль не изменён. Ниже текущее состояние декларации.
console-declaration-skipped = Эти автомобили остались без изменений:
console-declaration-licence = Лицензия:
console-declaration-difference = Чтобы заново сверить автомобиль с расхождением или принять его с обоснованием, откройте его сертификат. Затем проверьте декларацию ещё раз.
console-reserve = Удержать
console-consume = Использовать, один раз и навсегда
console-consume-hint = Машина уходит по нему. Это нельзя отменить.
console-consume-anyway = Всё равно использовать, указав причину
console-release = Снять удержание
console-reason = Причина
console-nothing-to-do = Сейчас таможня ничего не может с ним сделать.
console-differs = Машина отличается от сертификата.
console-differences-accepted = Машина отличается от сертификата. Сотрудник это допустил по такой причине: { $reason }
console-own-reservation = Ваша таможня удерживает сертификат для декларации { $declaration }.
console-conditions = Условия, которые ещё нужно выполнить
console-reserve-anyway = Всё равно удержать, указав причину
console-certificate = Сертификат
console-link-to-case = Дело

## Cases and licence batches

console-state = Состояние
console-no-cases = Дел нет.
console-more-cases = Дел больше, чем можно здесь просмотреть. Выберите состояние или введите VIN целиком.
console-deadline = Срок
console-open = Открыть
console-make-batch = Одна лицензия на выбранные машины
console-batch-hint = Не более 20 машин с одним товарным кодом и назначением.
console-choose-cases = Выберите хотя бы одну машину.
console-batch = Партия для лицензии
console-batch-submit = Закрыть и подать
console-batch-cancel = Отказаться от партии
console-commodity = Код ТН ВЭД
console-licence = Лицензия
console-record-licence = Записать лицензию
console-case-parked = Сервис недоступен. Дело продолжится само.
console-report-pending = Отчёт об обслуживании заказан у { $provider } и ещё не готов.
console-report-quota = Отчёт об обслуживании от { $provider } придётся подождать: достигнут бюджет или лимит.
console-report-outage = { $provider } сейчас не выдаёт отчёт об обслуживании.
console-case-goes-on = Дело продолжится само.
console-commercial-provider = коммерческий поставщик
console-missing = Чего не хватает
console-from-whom = от
console-needed-later = Понадобится позже
console-state-and-submit = Указать и подать снова
console-submit-again = Подать снова
console-where-else = Куда ещё её можно вывезти?
console-suspended = Сертификат приостановлен.
console-decision = Решение
console-objection-hint = Считаете, что это неверно? Исправьте сведения или документы и подайте снова. Что правило оставляет открытым, решает сотрудник лицензирования; двое могут решить вопреки правилу.
console-also-considered = Также учтено
console-differences = Документы, которые противоречат друг другу
console-documents = Документы
console-attach = Приложить документ
console-attach-hint = PDF или изображение сохраняется, и сотрудники могут его открыть. Файлы других форматов не сохраняются. Укажите то, что написано в документе.
console-open-file = Открыть файл
console-hash-only = файл не сохранён
console-documents-taken-back = Удалённые и заменённые документы
console-sources-of-facts = Кто отвечает за сведения
console-replaces = Вместо
console-replaces-none = никакого: это новый
console-document-missing = Выберите файл документа. Он не должен быть пустым.
console-file = Файл
console-kind = Вид
console-number = Номер
console-issuer = Кем выдан
console-issuer-kind = Вид организации
console-issued = Дата выдачи
console-vin-on-document = VIN в документе
console-sealed = С официальной печатью
console-after-sales = В договоре есть условия обслуживания
console-decide = Решить как сотрудник
console-overrule = Решить вопреки правилам, со вторым сотрудником
console-waits-for-second = Ждёт второго человека. Предложил: { $person }
console-outcome-ready = Можно вывезти
console-outcome-refused = Нельзя вывезти
console-withdraw = Отозвать дело
console-mandates = Агенты
console-mandate-state-confirmed = Читает и готовит это дело, может менять запись о машине.
console-mandate-state-own-case = Открыл это дело и готовит его. Когда экспортёр подтвердит доверенность или подаст дело, агент увидит данные компании и сможет менять запись о машине.
console-mandate-state-waiting = Просит доступ к делу и ничего не видит, пока экспортёр не подтвердит доверенность.
console-confirm-mandate = Подтвердить доверенность
console-revoke-mandate = Отозвать
console-history = История

## Overview

console-by-market = По рынкам
console-by-month = По месяцам
console-by-rule = Отказы по правилам
console-month = Месяц
console-rule = Правило
console-certified = Выдано
console-refusals = Отказано
console-open-movements = Ещё не сняты с учёта
console-open-movements-hint = После использования сертификата машину снимают с учёта в Китае за два месяца.
console-overdue = просрочено с
console-young-cars = Лицензия запрошена в первые 180 дней после учёта
console-zero-km-corrected = Дата исправлена
console-days = дней
console-none = Нет.
console-repair-record-sources = Источники записей сервисов
console-answered = ответов

## Inspections

console-inspections = Осмотры
console-inspect-new = Осмотреть машину
console-inspect-hint = Для известного VIN остальное подставится. Без сети выберите тип машины.
console-as-registered = как в реестре
console-inspect-kind = Реестр не знает этот VIN. Выберите тип машины.
console-inspect-offline = Сети нет, и эта форма ни разу не открывалась на этом устройстве. Выберите другой тип машины.
console-begin = Начать
console-ask-axles = Сколько осей у этой машины? Сосчитайте их на машине: тормоза и шины проверяются на каждой оси.
console-axles = Оси
console-drafts = Не закончены
console-on-device = На этом устройстве, ещё не отправлены
console-send-now = Отправить
console-saved-on-device = Сохранено на этом устройстве.
console-saved-offline = Сети нет. Всё сохранено на этом устройстве и уйдёт, как только она появится.
console-sending = Отправляется
console-sign-in-to-send = Войдите снова, и всё будет отправлено.
console-no-inspection-body = Ваш вход не относится ни к одному зарегистрированному органу по осмотру.
console-inspection-body = Орган по осмотру
console-report-number = Номер отчёта
console-inspector = Ваш код
console-inspector-hint = Буквы, цифры и дефисы, но не имя.
console-tested-on = День осмотра
console-engine-number = Номер двигателя
console-battery-number = Номер батареи
console-odometer-shows = Одометр
console-miles = мили
console-curb-mass = Снаряжённая масса, кг
console-gross-mass = Полная масса, кг
console-headlamps = Фары дальнего света
console-top-speed = Максимальная скорость, км/ч
console-photographs = Фотографии
console-photographs-missing = В отчёте нет этих фотографий
console-photograph-missing = Фотографии пока нет
console-keep-photograph = оставить
console-read-plate = Считать VIN с таблички
console-plate-missing = Сначала сфотографируйте табличку с VIN.
console-plate-unread = VIN не прочитан. Сфотографируйте одну табличку, близко и при хорошем свете, или введите VIN.
console-plate-read = На табличке прочитано
console-plate-compare = Сверьте каждый знак с табличкой.
console-plate-doubtful = Особенно сверьте знак номер { $positions }
console-plate-same = Это VIN из формы.
console-plate-differs = В форме другой VIN. Отличается знак номер { $positions }
console-plate-unregistered = В реестре такой машины нет.
console-plate-take = Взять этот VIN
console-checks = Проверки
console-checks-hint = Сверяйте машину со свидетельством о регистрации. Если проверка не отмечена, отчёт попадёт на решение человеку.
console-measured = Измерения
console-measured-hint = Пишите, как показывает прибор, например 61,5 или 2,5 kN.
console-not-measured = Не измерялось, так как техосмотр действителен
console-measured-optional = Эти значения можно не указывать, если вы отметили, что техосмотр действителен. Тогда в отчёте будет сказано, что не измерялось.
console-measured-more = Другие значения, если измеряли
console-remark = Что видно
console-unit = Единица
console-is-missing = не указано
console-still-missing = Ещё не хватает
console-differs-heading = Это расходится с данными экспортёра
console-differs-question = Сначала проверьте свой ввод. Затем посмотрите свидетельство о регистрации: отличается ли от него машина?
console-differs-car = Да, машина отличается. Оставьте то, что прочитали, отметьте дефект в этой проверке и отправьте отчёт. Машина не пройдёт осмотр:
console-differs-lasting = Чужой номер двигателя запрещает вывоз, и снять запрет может только ведомство.
console-differs-typing = Нет, машина совпадает со свидетельством. Значит, ошибся экспортёр: попросите его исправить данные и потом отправьте отчёт. Черновик сохранён.
console-read-on-car = Прочитано на машине и расходится с данными реестра
console-save-draft = Сохранить на потом
console-step-checks = Осмотр
console-step-values = Замеры
console-step-report = Отчёт
console-step-next = Дальше
console-send-report = Отправить отчёт
console-inspection-result = Результат осмотра
console-in-order = В порядке
console-under-review = Отчёт действует только после проверки.
console-test-again = Повторить то, что не прошло
console-test-until = Повторить нужно только эти поля, до { $date }
console-read-as = Примечания к отчёту
console-next-car = Следующая машина

## Integrators

console-integrator = Для программ
console-api-docs = Документация API
console-event-log = Журнал событий
console-request-log = Журнал запросов
console-request-log-hint = Запросы ваших программ к API: в песочнице все, в остальных случаях только неудачные.
console-request-id = ID запроса (x-request-id)
console-only-failed = Только неудачные
console-event-kind = Вид начинается с
console-newer = Новее
console-older = Старше
console-secret-once = Скопируйте сейчас: секрет показывается только один раз.
console-create = Создать
console-note = Заметка
console-webhooks = Адреса вебхуков
console-webhook-new = Новый адрес
console-webhook-url = Адрес, который получает события
console-webhook-kinds = Виды событий; пусто – все
console-webhook-shared = Подписывать также общим секретом
console-webhook-test = Отправить пробное событие
console-webhook-rotate = Новый ключ подписи
console-webhook-end = Закрыть адрес
console-webhook-resend = Отправить снова
console-deliveries = Сообщения и попытки
console-next-attempt = следующая попытка { $time }
console-no-response = нет ответа
console-sandbox = Песочница
console-sandbox-hint = Ключи API и пробные VIN есть только в песочницах: у клиентов с именем на sandbox-. Токен создаёт эта команда:
console-api-keys = Ключи API этой песочницы
console-api-key-new = Новый ключ API
console-api-key-label = Для чего он
console-api-key-roles = Роли владельца
console-revoke = Отозвать
console-revoked = отозван
console-test-vins = Пробные VIN
console-test-vins-hint = Каждый вызывает один ответ, ошибку или сбой.
console-test-effect = Что произойдёт
console-badge = Значок для объявления
console-badge-hint = Картинка с ответом на сегодня. Сама она не меняется: создайте новую, когда срок ответа пройдёт или придёт событие о машине.
console-badge-as-of = На
console-badge-embed = Вставьте это в страницу объявления
console-restored-copy = Это восстановленная копия. Сертификаты и номера инвойсов не выдаются. После остановки исходной системы оператор выполняет: tongguan restore --original-is-stopped
console-data-loss = Данные были потеряны или восстановлены из копии, поэтому таможня не получит разрешения ни на один автомобиль. Сначала заново введите угоны, отзывы и отменённые продажи после копии. Затем выполните эту команду и снова сообщите о потерянных выездах: tongguan restore --acknowledge-loss
console-backup-skipped = Последнюю резервную копию сделать не удалось. Проверьте, подключён ли диск и есть ли на нём место.
console-backup-none = Резервной копии пока нет.
console-backup-last = Последняя исправная резервная копия: { $time }.
console-backup-same-disk = Копии хранятся на одном диске с данными и пропадут при его поломке.
console-not-compared = не сверено
console-clock-jumped = Дата на компьютере, где работает Tongguan, ушла вперёд более чем на десять дней. Если Tongguan столько не работал, всё в порядке. Иначе исправьте дату, прежде чем что-либо вводить.
