### The answers of `tongguan clear` and `tongguan demo`.

## Punctuation.

cli-list-separator = ,{" "}
cli-clause-separator = ;{" "}

## The status of a car.

cli-status-certified = можно вывозить
cli-status-open = решения ещё нет
cli-status-missing = пока нельзя, не хватает: { $count }
cli-status-waits = ответа пока нет
cli-status-mistake = ошибка в данных
cli-status-refused = нельзя вывозить
cli-status-left = вывезена
cli-status-ended = закрыто без вывоза
cli-status-until = { $status } до { $day } включительно

## The status in a cell of a table.

cli-short-status-certified = можно
cli-short-status-missing = не хватает { $count }
cli-short-status-refused = нельзя
cli-short-status-waits = нет ответа
cli-short-status-mistake = ошибка
cli-short-status-open = нет решения

## Labels in the left margin, and the number of terminal columns that the margin takes.

cli-label-width = 13
cli-see-why = всё подробно: --why
cli-label-next = дальше
cli-label-deadlines = сроки
cli-label-later = позже
cli-label-because = почему
cli-label-certificate = сертификат
cli-label-waits = ждёт
cli-label-refused = отклонено
cli-label-refuses = запрещает
cli-label-asks = требует
cli-label-notes = к сведению
cli-label-offline = проверка
cli-label-compare = сверить
cli-later-documents = { $when } ({ $who }): { $documents }
cli-deciding-rule = { $id }: { $text }
cli-rule-still-open = { $count ->
    [0] ещё не выяснено: данных пока недостаточно
   *[other] ещё не выяснено: { $facts }
}

## Steps with variables.

cli-step-apply-on = подать заявку { $day }, тогда не нужно { $document }
cli-step-apply-from = подать заявку начиная с { $day }: лицензия, выданная раньше, закончится до отправки
cli-step-leave-by = подать заявку и оформить вывоз не позднее { $day }: тогда закончится последняя возможная лицензия, поэтому перенесите отправку
cli-step-apply-earlier = (если раньше, нужно: { $document }; даёт { $who })
cli-step-correct-report = исправить отчёт об осмотре: { $refusal }
cli-step-change = изменить: { $fact } на { $value }
cli-step-move = перенести: { $fact } на { $day }
cli-exact-day = { $field } с точностью до дня
cli-step-state = указать: { $fact }
cli-step-get = получить: { $document }
cli-step-replace = заменить: { $document } ({ $fault })
cli-step-correct = исправить: { $field }: { $expected }, { $actual }

## Changes that a rule asks for, by the name of the fact and its required value.

cli-change-registry-encumbered-to-false = снять залог или таможенный надзор
cli-change-registry-certificates-complete-to-true = восстановить документы машины
cli-change-inspection-passed-to-true = отремонтировать и пройти осмотр снова
cli-change-trip-entry-mode-to-sea = везти морем
cli-change-trip-entry-mode-to-land = везти по суше
cli-change-vehicle-clean-to-true = вымыть машину

## Steps without variables.

cli-action-apply = подать заявку на экспортную лицензию
cli-action-ship = подать заявку на лицензию и отправить
cli-action-commodity-code = указать код товара из десяти цифр (trip.commodity_code или столбец 商品编码): он нужен для лицензии
cli-action-report-client = указать в отчёте об осмотре экспортёра как заказчика (inspection.client)
cli-action-wait = подождать и спросить снова: внешняя система недоступна, ничего не решено
cli-action-run-again = запустить снова: служба не ответила вовремя, ничего не решено
cli-action-register = внести машину в реестр
cli-action-inspect = пройти экспортный осмотр
cli-action-review-inspection = дождаться проверки отчёта об осмотре и подать снова
cli-action-check-vin = сверить VIN с машиной: контрольный знак неверен
cli-action-check-identity = выяснить, какая запись об этом VIN верна
cli-action-again = подать снова
cli-action-authority-confirmation = запросить письменный ответ органа власти
cli-action-other-market = выбрать другую страну
cli-action-stays = ничего: этой машине вывоз закрыт
cli-action-release-records = получить согласие владельца на историю ремонта и подать снова
cli-action-await-release = дождаться согласия владельца на историю ремонта и подать снова
cli-action-records-again = подать снова: история ремонта была недоступна
cli-action-records-input = проверить VIN и номер: история ремонта по ним не найдена
cli-action-decide-inspection = запросить решение органа лицензирования: осмотр оставил вопрос

## Deadlines, and the remedy if one ends before the trip.

cli-deadline-before-trip = { $deadline }: { $day }, до отправки { $departure }: { $remedy }
cli-deadline-late-licence = лицензию выдают до трёх рабочих дней, по { $day }: она может не успеть к отправке
cli-deadline-holidays-unknown = праздники Китая известны по { $day }; дальше рабочие дни посчитаны без них, подайте заявку заранее
cli-deadline-temporary-plate = временный номер
cli-deadline-inspection-report = отчёт об осмотре
cli-deadline-filing = регистрация экспортёра
cli-deadline-certificate-end = сертификат
cli-deadline-ship-by = последний день отправки
cli-remedy-temporary-plate = заказать автовоз
cli-remedy-inspection-report = пройти осмотр снова
cli-remedy-filing = продлить её
cli-remedy-certificate-end = подать заявку снова
cli-remedy-ship-by = отправить раньше

## Refusals of services, by their reasons in the API. $message is the English message of the service, $violations describes the
## invalid fields, $details is both together, and $fields names the invalid fields.

cli-refusal-invalid-fields = ошибка в данных: { $violations }
cli-refusal-vin-taken = этот VIN уже зарегистрирован
cli-refusal-case-open = по этой машине уже есть открытая заявка
cli-refusal-not-a-used-car = это не подержанный автомобиль по правилам экспорта
cli-refusal-exporter-not-filed = экспортёр не зарегистрирован
cli-refusal-not-exporter-of-record = это может только экспортёр этой машины
cli-refusal-vehicle-exported = машина вывезена или имеет другой действующий сертификат
cli-refusal-market-unknown = для этой страны нет правил
cli-refusal-body-not-accredited = у органа по осмотру не было аккредитации на день осмотра
cli-refusal-vehicle-mismatch = машина не совпадает с записью в реестре: { $fields }
cli-refusal-vehicle-not-registered = машина не внесена в реестр
cli-refusal-report-incomplete = нет обязательных пунктов: { $violations }
cli-refusal-verdict-mismatch = вывод не следует из измерений
cli-refusal-evidence-refused = доказательства осмотра не приняты
cli-refusal-not-the-body = подать может только этот орган по осмотру
cli-refusal-signature-refused = подписи отчёта нет или она неверна

## Fields in which documents differ.

cli-field-owner-name = имя владельца
cli-field-vin = VIN
cli-field-brand = марка
cli-field-model = модель
cli-field-first-registered = дата первой регистрации
cli-field-transfer-pending-export = дата перерегистрации на вывоз
cli-field-manufactured = дата выпуска
cli-field-destination = страна назначения
cli-field-commodity-code = код товара
cli-field-engine-number = номер двигателя
cli-field-colour = цвет
cli-field-battery-id = номер батареи
cli-field-manufacturer = изготовитель
cli-field-exporter = экспортёр

## The sources of a value.

cli-source-registry = реестр
cli-source-case = заявка
cli-source-inspection = осмотр
cli-source-contract = договор
cli-source-registration-certificate = свидетельство о регистрации
cli-source-inspection-report = отчёт об осмотре
cli-source-after-sales-confirmation = письмо изготовителя
cli-source-invoice = счёт
cli-source-inspection-body-declaration = декларация органа по осмотру
cli-source-destination-standard-declaration = декларация экспортёра
cli-source-modification-proof = подтверждение переделки
cli-source-mandate = доверенность
cli-source-contract-translation = перевод договора
cli-source-other-document = другой документ

## Many cars.

cli-summary = машин: { $count }; { $counts }
cli-count-certified = можно вывозить: { $count }
cli-count-missing = не хватает чего-то: { $count }
cli-count-refused = нельзя вывозить: { $count }
cli-count-waits = ждут ответа службы: { $count }
cli-count-mistake = с ошибкой в данных: { $count }
cli-count-open = без решения: { $count }
cli-heading-cars = машин
cli-heading-row = №
cli-heading-vin = VIN
cli-heading-to = куда
cli-heading-answer = ответ
cli-heading-missing = чего не хватает или почему
cli-heading-next = что делать
cli-heading-who = кто
cli-heading-by = до
cli-more-groups = ещё видов ответа: { $count }, по машинам ниже

## The demo.

cli-demo-start =
    Демонстрация Tongguan: примеры досье, СИМУЛЯЦИЯ системы истории ремонта и органа лицензирования.
    Дата в Китае: { $day }. Официальных разрешений здесь нет.
cli-story-heading = Путь одного автомобиля из Китая: { $trip }, VIN { $vin }
cli-story-gateway = Торговая площадка спрашивает и получает ответ: { $answer }
cli-story-registry = Дата первой регистрации: { $day }. Сведений об угоне, залоге или аресте нет.
cli-story-inspection = Экспортный осмотр пройден: { $day }, пробег { $km } км.
cli-story-maintenance = Пробег во всех записях о ремонте ({ $visits }) с этим согласуется. Эти записи — СИМУЛЯЦИЯ.
cli-story-destinations = Автомобиль отвечает правилам вывоза из Китая и правилам страны назначения: { $market }.
cli-story-clearance = Документы ({ $documents }) проверены, лицензию выдаёт СИМУЛЯЦИЯ органа. Последний день вывоза: { $day }.
cli-story-verified = Подписанный сертификат проверен без сети, как это сделала бы таможня: ДЕЙСТВИТЕЛЕН.
cli-story-zero-km = Автомобиль с «нулевым пробегом», почти новый, но проданный как подержанный:
cli-story-clocked = Автомобиль со скрученным пробегом:
cli-story-banned = Автомобиль, ввоз которого запрещён в стране назначения:
cli-demo-end = { $expected } из { $total } досье завершились как должны; сертификатов: { $certificates }, в папке { $folder }; { $seconds } с
cli-demo-more = Все автомобили: demo --all · все основания: demo --why · в браузере: demo --stay
cli-simulated = СИМУЛЯЦИЯ: официальных разрешений здесь нет.
