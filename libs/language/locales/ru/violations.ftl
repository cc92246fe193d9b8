### What is wrong with a field, and what to do. Each `ViolationKind` has one text, which may use its arguments.

## Presence and size

violation-required = Это обязательное поле. Заполните его.
violation-required-with = Это поле обязательно вместе с { $other }. Заполните оба.
violation-duplicate = Это указано дважды. Укажите один раз.
violation-too-long = Текст слишком длинный. Сократите его; наибольшее число знаков: { $max }.
violation-too-short = Текст слишком короткий. Дополните его; наименьшее число знаков: { $min }.
violation-too-many-bytes = Значение слишком велико. Сократите его; наибольший размер в байтах: { $max }.
violation-too-many = Слишком много записей. Отправьте не более { $max }.
violation-wrong-count = Число записей: { $count }. Отправьте от { $min } до { $max }.
violation-paragraphs-differ = Число абзацев здесь: { $count }, а в китайском тексте: { $expected }. Пишите каждый абзац в одной строке или оставьте перевод пустым.
violation-paragraph-too-long = В одном из абзацев символов больше, чем { $max }. Разбейте его на несколько строк.
violation-limit-reached = Вместе с уже записанными их станет больше допустимого числа: { $max }.

## Numbers

violation-not-a-number = Это не число. Введите цифры, дробную часть отделите точкой.
violation-ambiguous-number = { $value } можно прочитать двояко. Напишите число без запятой.
violation-negative = Значение отрицательное. Укажите 0 или больше.
violation-not-positive = Укажите число больше 0, не более чем с двумя знаками после точки, например 9400.50.
violation-too-large = Значение слишком велико. Укажите не более { $max }.
violation-out-of-range = Значение вне допустимых пределов. Укажите значение от { $min } до { $max }.
violation-wrong-unit = Единица измерения не указана или не подходит. Используйте единицу этого поля.
violation-invalid-price = Это не цена. Укажите до 12 цифр и до 2 знаков после точки, например 9400.50.

## Texts and codes

violation-wrong-format = Неверный формат. Заполните по образцу: { $example }
violation-wrong-characters = Используйте только эти символы: { $allowed }
violation-control-characters = В тексте есть переводы строки или другие управляющие знаки. Удалите их.
violation-wrong-digit-count = Число цифр в этом номере должно быть ровно { $digits }. Сверьте его с документом.
violation-not-a-choice = Это значение недопустимо. Выберите одно из следующих: { $choices }
violation-unknown-value = Это значение неизвестно. Выберите одно из значений в справочнике /docs.
violation-unknown-field = Поля с таким именем нет. Проверьте написание или удалите поле.
violation-invalid-country = { $value } — не код страны. Укажите две заглавные латинские буквы, например KZ.
violation-invalid-commodity-code = Это не код товара. Укажите десять цифр.
violation-invalid-credit-code = Это не единый код социального кредита. Нужны 18 цифр и заглавных латинских букв, кроме I, O, S, V и Z.
violation-wrong-check-character = Единый код социального кредита неверен. Сверьте все 18 знаков со свидетельством о регистрации.
violation-invalid-sha256 = Это не хеш SHA-256. Нужны 64 знака из 0-9 и a-f.
violation-vin-length = В VIN 17 знаков, а здесь { $count }. Сверьте его со свидетельством о регистрации.
violation-vin-character = В VIN не может быть знака { $value } (позиция { $position }). Используйте цифры и заглавные латинские буквы, кроме I, O и Q.
violation-vin-cyrillic = { $value } (позиция { $position }) — кириллическая буква. Наберите VIN латинскими буквами.
violation-vin-placeholder = Это заглушка. Укажите VIN из свидетельства о регистрации.
violation-login-characters = Используйте только буквы, цифры и знаки . _ - @ +, без пробелов.
violation-password-guessable = Этот пароль легко угадать: он распространён, построен по шаблону или повторяет логин либо данные компании. Возьмите несколько не связанных между собой слов.
violation-url-not-allowed = Укажите общедоступный адрес, который начинается с https:// и не содержит пароля.

## Dates

violation-invalid-date = { $value } — не дата. Используйте формат ГГГГ, ГГГГ-ММ или ГГГГ-ММ-ДД.
violation-invalid-timestamp = Время указано неверно. Используйте формат вида 2026-03-02T04:00:00Z.
violation-no-such-day = Даты { $value } нет в календаре. Проверьте день и месяц.
violation-day-needed = В дате { $value } нет дня. Укажите год, месяц и день.
violation-in-future = Дата { $value } ещё не наступила. Укажите { $today } (сегодня в Китае) или более раннюю.
violation-time-in-future = Время { $value } ещё не наступило: в Китае сейчас { $now }. Проверьте время и часовой пояс.
violation-in-past = Дата { $value } уже прошла: сегодня в Китае { $today }. Сверьте её с документом; просроченный документ использовать нельзя.
violation-too-early = Дата { $value } не может быть раньше { $other }. Проверьте обе даты.
violation-too-late = Дата слишком поздняя. Укажите { $latest } или более ранний день.
violation-before-registration = { $value } раньше первой регистрации ({ $other }). Проверьте обе даты.
violation-after-registration = Дата { $value } позже первой регистрации { $other }. Проверьте обе даты.
violation-dates-out-of-order = Нарушен порядок дат: прибытие или окончание не может быть раньше начала. Проверьте даты.

## Values that do not fit the records

violation-contradictory = Это противоречит другому введённому значению. Исправьте одно из двух.
violation-differs-from-registry = Это значение отличается от реестра. Сверьте его со свидетельством о регистрации.
violation-not-declarable = Этот факт устанавливается только доказательствами. Удалите его из заявленных сведений.
violation-unchanged = Это значение уже записано. Введите исправленное.
violation-unsigned-print = Это пустой файл или наша распечатка без подписей. Загрузите скан подписанного документа.
violation-scan-of-other-revision = Это скан другой редакции. Подпишите эту редакцию и загрузите её скан.
violation-unchangeable = Здесь это изменить нельзя: на это опирается лицензия, ведомство или другая компания.
violation-number-taken = Этот номер уже указан в другой записи. Сверьте его с документом.
violation-contract-has-cars = Это нельзя изменить, пока в контракте есть автомобили.
violation-file-missing = Не хватает обязательной фотографии или файла. Загрузите недостающее.

## Inspections

violation-item-missing = Этот пункт есть в каталоге Tongguan. Проверьте его и внесите результат.
violation-item-failed = Этот пункт не пройден. Проверьте его результат и заключение отчёта.
violation-retest-required = Этот пункт не пройден при прежнем осмотре. Проверьте его снова.
violation-not-retestable = Этот отчёт не может быть повторной проверкой того осмотра. Проведите полный осмотр заново.
violation-differs-from-category = Это не подходит машине категории { $category }. Проверьте значение и категорию.
violation-differs-from-earlier-report = Это расходится с прежним отчётом. Верните значение или проведите полный осмотр заново.
violation-not-inspected = Автомобиль ещё не осмотрен. Дождитесь отчёта или загрузите его скан.
violation-body-is-company = Это код пригласившей вас компании. Укажите код инспекционной организации.
violation-body-of-other-company = Этот орган по осмотру пригласила другая компания. Выберите другой или попросите сотрудника проверить этот.

## Licences

violation-car-not-ready = Машина с VIN на { $vin_ending } не может получить лицензию на этот день. Проверьте дату, открытые задачи и решения по машине или соберите партию без неё.
violation-car-in-batch = Машина с VIN на { $vin_ending } уже входит в партию. Исключите её или сначала отмените ту партию.
violation-car-does-not-fit-batch = Машине с VIN на { $vin_ending } нужна другая партия. В партии один экспортёр, одна страна, один код товара и одно подтверждение сервиса от каждого изготовителя.
violation-car-deregistered = Машина снята с учёта. Сначала нужно отменить снятие с учёта.
violation-wrong-quantity = Число машин — { $count }, а в партии заявлено { $declared }. Числа должны совпадать.
violation-licence-too-long = Лицензия действует не дольше шести месяцев и не позже 31 декабря. Эта заканчивается не позднее { $latest }.
violation-licence-ends-before-departure = Лицензия истекает до плановой отправки. Измените дату в контракте или отмените партию и подайте заявление позже.
violation-other-declaration = Её лицензия использована с другой декларацией. Если машина была в той декларации, укажите тот номер. Если она осталась, ей нужна новая лицензия.
violation-declaration-differs = Машина оформлена по другому номеру декларации. Укажите тот номер или сначала исправьте его, если он введён с ошибкой.
violation-exit-not-recorded = Вывоз не записан, а записанный номер декларации неверен. Попросите таможню записать вывоз или исправить номер.

## The last entry of an error that is too large

violation-further-faults = С этого места есть и другие ошибки. Исправьте перечисленные и повторите запрос.

## Faults that only their description explains

violation-malformed = Запрос нарушает правила API. Подробности — в описании на английском.
violation-file-content = В загруженном файле или параметрах его чтения есть ошибка. Подробности — в описании.
violation-unmet-condition = Условие этого шага не выполнено. Что делать, сказано в причине ошибки.
