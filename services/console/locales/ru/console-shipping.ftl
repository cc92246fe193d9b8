### The web console's pages for papers, licences, certificates, exit, deregistration, buyers, inspectors and officers.

## Chosen cars

shipping-selected = Выбрано:
shipping-select-all = Выбрать все
shipping-contract = Контракт
shipping-exporter = Экспортёр
shipping-to-cars = К машинам
shipping-to-batches = К лицензиям
shipping-too-many-cars = Выберите не больше { $most } машин за один раз.
shipping-no-cars-for-step = Сейчас нет машин для этого шага
shipping-cars-failed = Не оформлено машин: { $count }. Причина указана рядом с каждой.
shipping-cars-succeeded = Оформлено машин: { $count }.
shipping-day-in-future = Этот день ещё не наступил. Укажите сегодняшний или более ранний.

## Confirmations, by the step that was done

shipping-done-batches = Машины разделены на партии: { $count }. Их документы можно скачать ниже.
shipping-done-licences = Внесено лицензий: { $count }.
shipping-done-exits = Вывоз отмечен, машин: { $count }. Снимите их с учёта в течение двух месяцев.
shipping-done-deregistrations = Снятие с учёта отмечено, машин: { $count }. Их экспорт завершён.
shipping-done-values = Значения сохранены.
shipping-done-scan = Скан с печатью приложен.
shipping-done-withdrawal = Ссылка отозвана и больше не открывается.

## Commodity codes

shipping-confirm-codes = Подтвердить коды ТН ВЭД
shipping-confirm-codes-lead = Коды предложены по типу и объёму двигателя и числу мест. Проверьте их: верный код определяет таможня.
shipping-proposed-code = Предложенный код
shipping-other-code = Или другой код
shipping-no-proposal = Для этой машины предложения нет. Укажите код от таможенного брокера.
shipping-choose-code = Выберите код, подходящий этой машине
shipping-all-have-codes = У всех машин есть код ТН ВЭД
shipping-code-candidate = { $code } { $goods } ({ $confidence })
shipping-confidence-high = надёжно
shipping-confidence-medium = вероятно
shipping-confidence-low = сомнительно: спросите брокера
shipping-dangerous-goods = Опасный груз на море: { $number }, { $name }

## Papers

shipping-papers = Документы
shipping-scan-file-name = Скан с печатью
shipping-report-file-name = Отчёт об осмотре
shipping-make-papers = Документы для печати
shipping-papers-are-drafts = Проверьте и заверьте каждый документ. Счёт и упаковочный лист получают номер при выставлении и больше не меняются. Скачивание ничего не выставляет.
shipping-papers-unavailable = Документы сейчас недоступны. Откройте страницу позже.
shipping-papers-next = Распечатайте заявление о соответствии, поставьте печать и загрузите скан. Для новой машины нужно ещё письмо изготовителя. Затем подайте машины на проверку.
shipping-submit-cars = Подать на проверку
shipping-choose-contract = Документы составляются по одному контракту и стране. Выберите:
shipping-download-papers = Скачать всё (ZIP)
shipping-pdf-english = PDF с английским
shipping-pdf-russian = PDF с русским
shipping-paper-ready = готов к печати
shipping-paper-sealed = скан приложен
shipping-paper-incomplete = не хватает данных
shipping-paper-not-offered = не выдаётся
shipping-paper-outdated = устарел
shipping-paper-lacks = Не хватает: { $values }
shipping-paper-change = { $value }: напечатано «{ $printed }», теперь «{ $current }»
shipping-paper-values = Сведения, нужные только для документов
shipping-save-values = Сохранить
shipping-complete-company = Дополнить сведения о компании
shipping-complete-contract = Дополнить контракт
shipping-complete-cars = Дополнить сведения о машинах
shipping-paper-preview = Предпросмотр
shipping-paper-issued = выставлен
shipping-revision = редакция { $revision }
shipping-paper-details = Отправка, номера и названия
shipping-paper-details-lead = Сохраняются только изменённые поля. Очистите поле, чтобы удалить введённое значение.
shipping-other-values = Номера и прочие данные
shipping-for-each-car = Для каждой машины
shipping-cars-differ = У машин разные значения. Ввод здесь заменит их все.
shipping-too-many-for-grid = Чтобы изменить значения отдельных машин, выберите не более { $most }.
shipping-print-number = Номер распечатки внизу страницы
shipping-newest-print = последняя распечатка
shipping-print-first = Этот документ здесь ещё не печатали. Скачайте его, поставьте печать и загрузите скан.
shipping-open-scan = Открыть скан
shipping-scan-file = Скан (PDF или изображение)
shipping-upload-sealed = Печать стоит: загрузить
shipping-outlet-provider = Сервисный центр из письма
shipping-outlet-address = Его адрес
shipping-inspection-reports = Отчёты об осмотре: { $count }

## Licence batches

shipping-licences = Лицензии
shipping-licences-lead = Одна лицензия – на одну партию и одну таможенную декларацию.
shipping-form-batches = Составить партии
shipping-form-batches-lead = Лицензия выдаётся не более чем на 20 машин с одним контрактом, страной и кодом ТН ВЭД. Выбранные машины разделятся сами.
shipping-form-batches-empty = Машину можно включить в партию, когда её сведения и документы прошли проверку.
shipping-form-batches-button = Составить
shipping-already-in-batch = Уже входит в партию.
shipping-not-ready = Ещё не прошла проверку.
shipping-no-batches = Партий нет
shipping-batch-name = { $count ->
    [1] { $destination } · { $car }
   *[other] { $destination } · { $car } и др., всего { $count }
}
shipping-schedule = Машины партии
shipping-batch-next-apply = Скачайте документы и подайте заявление на лицензию в орган торговли.
shipping-batch-next-enter = Внесите лицензию, как только она будет выдана.
shipping-batch-next-exit = Лицензия внесена. Отметьте вывоз, когда машины пройдут таможню.
shipping-batch-none-to-leave = В этой партии нет машин, ожидающих вывоза.
shipping-batch-applied = Заявление подано
shipping-batch-cancel-hint = После этого машины можно включить в другую партию.
shipping-not-a-licence-number = Номер лицензии состоит из года, кода органа и шести знаков, например 26-65-123456.
shipping-not-a-declaration-number = В номере декларации 18 цифр.
shipping-not-a-deregistration-number = Введите полный номер документа: не менее шести знаков, включая цифры.
shipping-correct-number = Сохранить верный номер
shipping-correct-or-take-back = Исправить или отозвать
shipping-correct-licence = Исправить лицензию
shipping-correct-licence-hint = Каждый автомобиль будет проверен заново и получит новый сертификат. Старые перестанут действовать, поэтому разошлите новые.
shipping-correct-licence-by-officer = Исправить лицензию может только орган, который её внёс.
shipping-correct-licence-used = Сертификат по этой лицензии использован, зарезервирован или приостановлен. Сначала отзовите сообщения о вывозе или устраните причину приостановки.
shipping-take-back-licence = Отозвать ввод лицензии
shipping-take-back-licence-hint = Если лицензия относится к другим автомобилям или даты неверны. Сертификаты будут отозваны, а партия снова будет ждать лицензию.
shipping-done-licence-corrected = Номер лицензии исправлен. Каждый действующий сертификат заменён новым.
shipping-done-licence-taken-back = Ввод лицензии отозван, сертификаты аннулированы.
shipping-correct-exit = Исправить сообщение о вывозе
shipping-correct-exit-hint = Номер изменится у всех автомобилей, вывезенных по лицензии { $licence }.
shipping-correct-exit-none = О вывозе этих автомобилей не сообщалось.
shipping-correct-exit-by-customs = Здесь вывоз регистрирует таможня, и исправить его могут только её сотрудники.
shipping-correct-exit-several = Чтобы исправить номер декларации, выберите автомобили одной лицензии.
shipping-take-back-exit = Отозвать сообщение о вывозе
shipping-take-back-exit-hint = Для названных автомобилей, если они не вывезены или вывезены в другой день. Сертификаты снова станут неиспользованными, а в истории сообщение останется.
shipping-take-back-exit-deregistered = Сначала отзовите сообщение о снятии с учёта.
shipping-correct-deregistration = Исправить снятие с учёта
shipping-correct-deregistration-none = О снятии этих автомобилей с учёта не сообщалось.
shipping-correct-deregistration-several = Чтобы исправить номер, выберите автомобили одного документа.
shipping-take-back-deregistration = Отозвать сообщение о снятии с учёта
shipping-take-back-deregistration-hint = Для названных автомобилей, если они ещё на учёте или день указан неверно. О снятии с учёта нужно будет сообщить заново.
shipping-take-back-deregistration-by-officer = Отозвать снятие с учёта может только проверяющий, например создатель первой учётной записи компании.
shipping-batch-remove = Исключить из партии
shipping-batch-remove-hint = Количество в партии уменьшится на один. Распечатайте документы заново; если заявка подана, измените и её.

## Entering a licence

shipping-enter-licence = Внести лицензию
shipping-enter-licence-lead = Перепишите номер с выданной лицензии и сверьте число машин. Если лицензии ещё нет, оставьте поле пустым.
shipping-save-licence = Сохранить лицензию
shipping-licence-number-hint = Код { $code }, первая машина { $vin }.
shipping-licence-number-missing = Укажите номер хотя бы одной лицензии.
shipping-licence-shared = Для всех этих лицензий
shipping-licence-lapsed-papers = Истёкший отчёт или аннулированный документ
shipping-licence-override-reason = Почему лицензия всё же вносится
shipping-licence-override-hint = Нужна, только если срок отчёта об осмотре истёк либо подписанный контракт, счёт или упаковочный лист аннулирован или заменён. Причина сохраняется в истории машины. Чтобы исправить документ, уберите машину из заявления.
shipping-licence-issuer = Орган, выдавший лицензию
shipping-licence-valid-until-hint = Если пусто: шесть месяцев, но не позже 31 декабря.
shipping-licence-refused = Лицензия не подходит. Её номер не должен повторяться. Она должна действовать сегодня и в день отправки по контракту, не дольше шести месяцев и не позже 31 декабря.
shipping-batch-refused = Одну из машин партии нельзя вывезти на день заявления. Откройте партию и проверьте машины.
shipping-officer-records-licence = Лицензию вносит сотрудник ведомства.
shipping-no-waiting-batches = Нет партий, ожидающих лицензии
shipping-reported-by-exporter = В сертификатах будет указано, что о лицензии сообщил экспортёр.

## Certificates

shipping-certificates = Сертификаты
shipping-certificates-lead = Каждая машина получает сертификат, как только внесена её лицензия.
shipping-no-certificates = Сертификатов пока нет
shipping-no-certificates-hint = Составьте партию и внесите полученную лицензию.
shipping-issuing = Сертификаты выпускаются.
shipping-download-certificates = Скачать сертификаты
shipping-download-pdf = Скачать PDF
shipping-certificate-ends = Действует до
shipping-newer-certificate = Открыть новый сертификат
shipping-deregister-by = Снимите машину с учёта до { $day }.
shipping-certificate-state-live = Сертификат действует для одного вывоза из Китая.
shipping-certificate-state-reserved = Таможня удерживает сертификат для декларации.
shipping-certificate-state-used = Сертификат использован: по записям машина прошла китайскую таможню.
shipping-certificate-state-revoked = Сертификат отозван и больше ничего не подтверждает.
shipping-certificate-state-superseded = Этот сертификат заменён новым.
shipping-certificate-state-expired = Срок сертификата истёк. Вывезти машину по нему нельзя, но вывоз, состоявшийся в срок, ещё можно внести.
shipping-certificate-state-suspended = Сертификат приостановлен: изменились сведения, на которых он основан. Пока это не улажено, вывезти машину нельзя.

## Exit and deregistration

shipping-report-exit = Отметить вывоз
shipping-report-exit-lead = Укажите декларацию для каждой лицензии, машины которой вывезены; остальные оставьте пустыми. Одна лицензия служит для одной декларации, поэтому оставшейся машине нужна новая лицензия. Сертификаты будут использованы; ошибочное сообщение можно отозвать. Полнота ваших документов здесь не проверяется.
shipping-report-exit-empty = Сначала машине нужен действующий сертификат. Он выдаётся, когда внесена лицензия.
shipping-report-exit-button = Машины вывезены
shipping-customs-records-exit = На этой платформе вывоз отмечает таможня. Вам сообщать о нём не нужно.
shipping-record-exit = Записать вывоз
shipping-declaration-of-licence = Лицензия { $licence }, машин: { $count }
shipping-declaration-missing = Укажите номер декларации хотя бы для одной лицензии.
shipping-exit-day = Дата вывоза
shipping-port-hint = Если пусто: таможня из контракта.
shipping-already-left = Уже вывезена.
shipping-no-valid-certificate = Нет действующего сертификата.
shipping-report-deregistration = Отметить снятие с учёта
shipping-report-deregistration-lead = Машину снимают с учёта в течение двух месяцев после вывоза.
shipping-report-deregistration-empty = Сначала отметьте вывоз машины.
shipping-report-deregistration-button = Машины сняты с учёта
shipping-deregistration-day = Дата снятия с учёта
shipping-deregistration-document = Номер документа о снятии с учёта
shipping-deregistration-document-hint = Для каждой выбранной машины, у которой ниже нет своего номера.
shipping-deregistration-own-documents = Номер для каждой машины
shipping-already-deregistered = Уже снята с учёта.
shipping-not-left = Её вывоз ещё не отмечен.
shipping-registry-not-told = Экспорт завершён, но в карточке машины снятия с учёта ещё нет. Отправьте форму ещё раз.

## The buyer's link

shipping-buyer-link = Ссылка для покупателя
shipping-buyer-link-lead = По ссылке видны осмотр, история пробега, платежи, сертификат, отправка и где сейчас машина. Имён, госномера и контракта на странице нет.
shipping-buyer-language = Язык покупателя
shipping-link-term = Срок действия
shipping-body-unconfirmed = ведомством в этой системе не подтверждён
shipping-link-without-charges = Не показывать ввозные платежи
shipping-link-without-charges-hint = По пошлине и налогам можно вычислить цену машины.
shipping-link-downloads = Покупатель может скачать
shipping-link-downloads-hint = Документ появится, когда вы его выставите, со всеми его машинами и ценами. В отчёте есть госномер, фотографии и код эксперта.
shipping-file-inspection-report = Отчёт об осмотре с фотографиями
shipping-file-proforma-invoice = Счёт-проформа
shipping-file-invoice = Коммерческий счёт (инвойс)
shipping-file-packing-list = Упаковочный лист
shipping-file-sales-contract = Контракт купли-продажи
shipping-contract-hint = Оформите контракт, подпишите его с обеих сторон и загрузите скан здесь. Для лицензии учитывается только скан. Если у вас свой контракт, эта страница не нужна.
shipping-contract-submitted-hint = Новая редакция снимает прежний скан с машин, на которые ещё не подана заявка на лицензию, и выводит их из партии. Загрузите подписанную редакцию и подайте машины снова.
shipping-contract-terms = Изменить покупателя или условия сделки
shipping-contract-clauses = Изменить положения этого контракта
shipping-contract-to-sign = На подпись
shipping-enter-clauses = Ввести положения компании
shipping-upload-signed = Обе стороны подписали: загрузить
shipping-void-contract-hint = Это нельзя отменить, но контракт можно оформить заново. Загруженный скан остаётся у машин, пока вы его не замените.
shipping-buyer-files = Документы
shipping-buyer-file-pending = готовится
shipping-buyer-file-gone = Этот документ сейчас недоступен. Вернитесь на страницу машины.
shipping-shipment = Отправка
shipping-shipment-stated = По данным экспортёра.
shipping-vessel = Судно, поезд или автовоз
shipping-container = Контейнер
shipping-waybill = Коносамент или накладная
shipping-link-hides-charges = без платежей
shipping-days = { $count } дн.
shipping-create-link = Создать ссылку
shipping-copy-links = Скопируйте сейчас: ссылка показывается один раз
shipping-preview-link = Посмотреть, что увидит покупатель
shipping-links-of-car = Ссылки на эту машину
shipping-link-created = Создана
shipping-withdraw-link = Отозвать
shipping-link-withdrawn = отозвана
shipping-withdraw-hint = Чтобы отозвать ссылку, откройте эту страницу для одной машины.

## The buyer's page

shipping-buyer-link-ended = Ссылка истекла или отозвана. Попросите у продавца новую.
shipping-buyer-try-later = Сейчас показать машину не удаётся. Повторите через несколько минут.
shipping-buyer-link-ends = Ссылка действует до { $time }.
shipping-buyer-incomplete = Часть сведений сейчас недоступна и здесь не показана. Повторите позже.
shipping-buyer-no-inspection = Отчёта об осмотре пока нет.
shipping-buyer-no-certificate = Сертификат выдаётся после экспортной лицензии.
shipping-buyer-file-title = Состояние ваших машин
shipping-buyer-file-day = По состоянию на { $day } Более поздних изменений в этом файле нет.
shipping-buyer-file-see-warning = Прочтите предупреждение ниже.
shipping-buyer-stage-preparation = Машина в Китае, готовятся документы.
shipping-buyer-stage-inspection = Машина в Китае и ждёт осмотра.
shipping-buyer-stage-licence-application = Машина в Китае и ждёт экспортной лицензии.
shipping-buyer-stage-licensed = Экспортная лицензия получена, вывоз ещё не отмечен.
shipping-buyer-stage-exited = Машина прошла китайскую таможню.
shipping-buyer-stage-deregistration-due = Машина прошла китайскую таможню.
shipping-buyer-stage-done = Машина вывезена из Китая и снята там с учёта.
shipping-buyer-stage-refused = Эту машину нельзя вывезти в эту страну.
shipping-buyer-stage-closed = Этот экспорт прекращён, машина не вывезена.
shipping-buyer-certificate-expired = Срок сертификата истёк, а вывоз пока не зарегистрирован. Уточните у продавца, вывезена ли машина.
shipping-milestone-inspection = Осмотр
shipping-milestone-licence = Экспортная лицензия
shipping-milestone-exit = Вывоз из Китая
shipping-milestone-arrival = Прибытие
shipping-planned = по плану экспортёра: { $day }
shipping-buyer-exit-reported = По сообщению экспортёра, машина покинула Китай.
shipping-reading-entered = Внесено экспортёром, который называет источник: { $source }. Никто этого не подтвердил.
shipping-reading-inspected = снято органом осмотра
shipping-date-attested = подтверждено другой стороной
shipping-date-declared = со слов экспортёра
shipping-link-headline = Покупатель прочтёт: { $headline }
shipping-battery-health = Состояние батареи
shipping-damage = Найденные повреждения
shipping-odometer-history = История пробега
shipping-kilometres = { $number } км
shipping-reading-disputed = Более раннее показание выше.
shipping-reading-went-back = Показания одометра уменьшились
shipping-reading-taken-back = Это показание было отозвано.
shipping-reading-settled = Это показание признано ошибкой.

## Inspectors

shipping-waiting-cars = Машины, которые ждут осмотра: { $count }
shipping-no-waiting-cars = Машин на осмотр нет. Они появятся здесь, когда экспортёр закажет осмотр.
shipping-plate = Госномер
shipping-client = Заказчик
shipping-inspect = Осмотреть
shipping-sent-reports = Последние отчёты
shipping-report-replaced = отозван или заменён
shipping-report-in-review = на проверке
shipping-print-report = Распечатать отчёт
shipping-attestation = Только если вы сами сверили это с машиной и свидетельством о регистрации:
shipping-steering = Руль

## Officers

shipping-desk = На рассмотрении
shipping-desk-batches = Партии, ожидающие лицензии
shipping-desk-suspended = Приостановленные сертификаты
shipping-desk-differing = Машины, не соответствующие сертификатам
shipping-desk-empty = Вас ничего не ждёт
shipping-desk-empty-hint = Здесь появятся партии с поданным заявлением и машины, вопрос о которых правила оставляют человеку.
shipping-desk-incomplete = Записей больше, чем просматривает эта страница. Более старые могут отсутствовать.
shipping-waits-since = Ждёт с

## Details of papers and certificates

shipping-value-of-model = Для всех машин модели { $model } ({ $count }). Если одна отличается, сначала откройте её документы.
shipping-papers-next-submit = Документы с печатью загружены. Подайте машины на проверку.
shipping-batch-papers-hint = Заявление на лицензию, приложение к нему и таможенная декларация – на странице каждой партии.
shipping-conditions = Документы, которые ещё понадобятся
shipping-day-too-early = Дата слишком ранняя: вывоз не может быть раньше выдачи сертификата, а снятие с учёта – раньше вывоза.
shipping-exit-day-by = Сертификат покрывает вывоз по { $day } включительно. Машине, не вывезенной к этому дню, нужна новая лицензия.
shipping-exit-afterwards = внесено после истечения срока сертификата
shipping-newer-case-open = По этой машине открыто новое дело. Если она вывезена по прежнему сертификату, сначала отзовите новое дело.
shipping-paper-not-issued = не выставлен
shipping-paper-void = аннулирован
shipping-paper-erased = копии стёрты
shipping-paper-to-revise = нужна новая редакция
shipping-paper-changed = С тех пор изменилось: { $values }
shipping-paper-without-cars = Продажи всех его машин отменены. Аннулируйте его.
shipping-paper-more = Другие файлы и действия
shipping-paper-number = Номер
shipping-paper-total = Сумма
shipping-complete-paper = Дополнить
shipping-issue = Выставить (машин: { $count })
shipping-revise = Выпустить новую редакцию
shipping-add-to-paper = Добавить остальные машины ({ $count }) новой редакцией
shipping-first-issue = первая редакция
shipping-void = Аннулировать
shipping-void-reason = Причина аннулирования
shipping-void-hint = Это нельзя отменить. Вместе со счётом аннулируются его упаковочные листы, а его номер больше не используется.
shipping-done-issue = Документ выставлен.
shipping-done-void = Документ аннулирован.
shipping-issued-papers = Выставленные счета
shipping-no-issued-papers = Пока ничего не выставлено. Отметьте машины в списке и откройте их документы.
shipping-archive-note-missing = Недостающие документы
shipping-archive-note-warnings = Проверьте перед отправкой
shipping-archive-note-more-cars = Документы, в которых есть и другие машины
shipping-archive-more-cars = { $paper } { $number } охватывает больше машин, чем эта лицензия. Машин в документе: { $all }, из них в этой лицензии: { $own }.
shipping-archive-no-scan = Этот скан удалён, или у вас нет права его скачать.
shipping-archive-no-scans = В архиве нет сканов, потому что у вас нет права их открывать.
exporter-invoice = Счёт
exporter-licence-number = Номер лицензии
exporter-declaration-number = Номер декларации
exporter-exit-day = Дата вывоза
exporter-export-cars = Выгрузить в Excel
exporter-export-too-many = В одну книгу входит не больше { $most } машин. Сначала выберите этап или контракт.
exporter-contract-buyer-tax-number = Налоговый номер покупателя
exporter-contract-new-buyer-hint = У того же покупателя остаются ссылки и документы. При другом покупателе машины с лицензией остаются за прежним, а ссылки остальных перестают открываться.
exporter-contract-saved = Контракт сохранён
exporter-outcome-warnings = Сохранено с предупреждениями
exporter-move-papers = Ссылки покупателя перестанут работать, а машина будет исключена из счёта и упаковочного листа; пустые документы аннулируются. Фрахт, данные перевозки и отгрузочные документы остаются в прежней продаже. Чтобы поменять только цену, нажмите «Изменить цену» на странице машины.
exporter-move-licensed = Отозвать сертификат безвозвратно. Машина остаётся в лицензии, пока я не попрошу ведомство изменить её, и ей нужна новая.
exporter-move-after-exit = Машина уже вывезена, отменить продажу нельзя. Если вывоз указан по ошибке, сначала отзовите его.
exporter-sale-cancelled = Экспортёр отменил эту продажу после выдачи лицензии. Сертификат больше не действует.
exporter-file-documents = Подшить отгрузочные документы
exporter-file-documents-lead = Файлы сохраняются при каждой выбранной машине и не влияют на проверку и сертификат.
exporter-filed-documents = Отгрузочные документы
shipping-keep-on-paper = Исключить невыбранные машины ({ $count }) новой редакцией
shipping-issue-own-list = Выставить отдельный для выбранных машин ({ $count })
shipping-licence-has-cancelled-car = Продажа { $vin } отменена, но машина остаётся в лицензии. До декларирования остальных уточните в ведомстве, нужно ли изменить лицензию.
exporter-change-price = Изменить цену
shipping-register-unreviewed = Один из сервисов не отвечает, поэтому список не показывает, каким документам нужна новая редакция.
shipping-link-former-buyer = Для прежнего покупателя
shipping-take-back-confirm = Окончательно отозвать сертификаты всех перечисленных машин ({ $count }).
shipping-amend-licence = Внести изменение лицензии
shipping-amend-lead = Внесите то, что ведомство изменило в лицензии { $number }, а остальное оставьте пустым. Сначала экспортёр исправляет контракт, цену или VIN. Сертификаты здесь не отзываются.
shipping-amend-by-officer = Изменение вносит ведомство, которое внесло лицензию. Исправьте контракт, цену или VIN и обратитесь к нему.
shipping-amend-nothing = Внесите хотя бы одно изменённое значение.
shipping-amend-other-name = В контракте другое имя. Проверьте написание или сначала исправьте контракт, указав «тот же покупатель».
shipping-amend-other-price = Цена отличается от указанной под её полем. Проверьте её или сначала измените цену на странице машины.
shipping-amend-quantity = Новое количество
shipping-amend-quantity-hint = Машин в лицензии: { $licensed }. Остаются по ней: { $remaining }.
shipping-amend-vin-hint = Машина должна снова пройти проверку и не входить в другую партию.
shipping-done-licence-amended = Изменение внесено.
shipping-done-applications = Партий отмечено как поданные: { $count }.
shipping-file-certificate = Сертификат
