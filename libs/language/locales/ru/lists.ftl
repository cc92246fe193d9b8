## Quotations and separators

lists-quotation = «{ $text }»
lists-labelled = { $label }: { $text }
lists-choice-separator = ,{" "}
lists-sentence-separator = ;{" "}
lists-cell-fault = { $column }: { $value } { $reason }
lists-line-fault = строка { $line }: { $fault }

## Why a cell cannot be read. Each text follows the heading and the quoted cell

lists-cell-unknown-word = неизвестное значение; допустимо: { $choices }
lists-cell-no-whole-number = не целое число
lists-cell-no-number = не число
lists-cell-fraction = должно быть целым числом
lists-cell-out-of-range = должно быть от 0 до { $maximum }
lists-cell-outside-schema-range = должно быть от { $minimum } до { $maximum }
lists-cell-refused-by-schema = недопустимое значение для этого поля
lists-cell-too-large-in-unit = в единицах «{ $unit }» даёт { $converted } { $target }, это слишком много: если имеется в виду { $number } { $target }, укажите эту единицу в ячейке
lists-cell-unknown-unit = неизвестная единица: укажите { $unit } или одну из { $units }
lists-cell-several-numbers = содержит несколько значений, ни одно не использовано: оставьте нужное
lists-cell-several-amounts = содержит несколько сумм, ни одна не использована: оставьте нужную
lists-cell-price-in-title = содержит сумму, которая не прочитана как цена: укажите цену в отдельном столбце
lists-cell-ambiguous-number = может означать { $large } или { $small }: уберите разделитель тысяч
lists-cell-no-date = не дата: используйте формат ГГГГ-ММ-ДД, ГГГГ-ММ или ГГГГ
lists-cell-not-in-calendar = нет такой даты: проверьте день и месяц, формат ГГГГ-ММ-ДД
lists-cell-january-or-october = может означать январь или октябрь: укажите { $year }-01 или { $year }-10
lists-cell-short-year = нужен год из четырёх цифр: используйте формат ГГГГ-ММ-ДД
lists-cell-serial-date = дата без формата ({ $day } в Excel для Windows): задайте столбцу формат даты
lists-cell-ambiguous-date = может означать { $day_first } или { $month_first }: запишите так или добавьте (ДД/ММ/ГГГГ) в заголовок
lists-cell-no-emission-stage = не экологический класс: примеры записи — Евро 5, China 6b, euro.5
lists-cell-no-yes-or-no = укажите да или нет
lists-cell-vin-length = в VIN 17 знаков, здесь { $length }
lists-cell-spreadsheet-error = ошибка таблицы: исправьте формулу или очистите ячейку
lists-cell-rounded-number = таблица изменила длинное число: задайте столбцу текстовый формат и введите его снова
lists-cell-ambiguous-distance = это км или тысячи км? Укажите единицу в заголовке
lists-cell-km-or-miles = это километры или мили? Укажите единицу в заголовке
lists-cell-ambiguous-power = это кВт или л. с.? Укажите единицу в заголовке
lists-cell-no-currency = не валюта: укажите код, например CNY или USD
lists-cell-rate = — это платёж по лизингу или аренде, а не цена машины, поэтому не используется
lists-cell-impossible-price = не может быть ценой машины в { $currency } и не используется: проверьте сумму, единицу и валюту
lists-cell-other-assessed-currency = не в той валюте, что другая оценка ведомства, поэтому не учтено
lists-cell-vin-character = в VIN не бывает { $character }, только цифры и латинские буквы без I, O и Q
lists-cell-vin-cyrillic = содержит кириллическую букву { $character }, а в VIN бывают только латинские
lists-cell-probable-vin = { $fault }; вероятно { $vin }
lists-cell-ambiguous-date-without-heading = может означать { $day_first } или { $month_first }: запишите одну из них
lists-cell-placeholder-vin = это заглушка, а не VIN автомобиля
lists-cell-wrong-check-digit = содержит неверный знак: контрольная цифра не сходится; сверьте со свидетельством о регистрации
lists-cell-contradiction = противоречит столбцу { $column }, оба значения пропущены
lists-cell-unclear-history = не распознано, а этот столбец может исключить вывоз: укажите да, нет или, например, утопленник, без залога
lists-cell-unclear-remark = упоминает угон, арест, залог, кредит, лизинг, утилизацию, повреждения, прежнее использование или скрученный пробег, но неясно: напишите, например, «без залога»
lists-cell-unread-remark = не понято и не учтено в ответе: прочитайте сами
lists-cell-unclear-steering = упоминает сторону руля неясно или иначе, чем другая ячейка: укажите её в столбце «Руль» и исправьте этот текст
lists-cell-unlikely-displacement = не похоже на объём двигателя: укажите единицу, например 1.5 л или 1498 см3
lists-row-no-vin = нет VIN
lists-cell-future-date = дата в будущем: проверьте её
lists-row-nothing-readable = нет читаемых сведений об автомобиле
lists-row-too-many-cells = { $cells } ячеек при { $columns } столбцах: текст с разделителем возьмите в кавычки
lists-question-short-rows = заголовков: { $headings }, а ячеек в каждой строке: { $cells }. Если в заголовке есть разделитель, возьмите заголовок в кавычки
lists-question-slid-columns = { $question }. Столбцы начиная с { $heading } могли сдвинуться и не прочитаны
lists-row-no-json-object = не является объектом JSON

## The origin of a derived fact

lists-derived-from-cell = { $label }: { $value }, из { $text } в столбце { $column }
lists-derived-from-default = { $label }: { $value }, по умолчанию для всех автомобилей
lists-field-label = { $field ->
    [vehicle-stolen] Угон
    [vehicle-damage] Повреждения
    [vehicle-previous_use] Использование
    [vehicle-ever_registered] Был зарегистрирован
    [registry-status] Статус регистрации
    [registry-encumbered] Залог
    [trip-exchange_rates] Курсы валют
   *[other] { $heading }
}
lists-value-yes = да
lists-value-no = нет
lists-value-not = не { $values }
lists-value-emission-stage = { $family ->
    [china] Китай-{ $level }
    [euro] Евро-{ $level }
   *[other] { $family }.{ $level }
}
lists-value-name = { $code ->
    [sedan] седан
    [hatchback] хэтчбек
    [suv] внедорожник
    [wagon] универсал
    [coupe] купе
    [convertible] кабриолет
    [mpv] минивэн
    [pickup] пикап
    [van] фургон
    [panel_van] цельнометаллический фургон
    [minibus] микроавтобус
    [bus] автобус
    [truck] грузовик
    [tractor_unit] тягач
    [dump_truck] самосвал
    [motorhome] автодом
    [motorcycle] мотоцикл
    [EREV] последовательный гибрид
    [lng] сжиженный природный газ
    [flood] затопление
    [fire] пожар
    [collision] ДТП
    [major_accident] серьёзное ДТП
    [total_loss] полная гибель
    [private] личное
    [orange] оранжевый
    [gold] золотистый
    [H] таможенный контроль
    [L] задержан
    [M] подлежит утилизации
    [P] утилизирован
   *[other] { $name }
}

## Notes on a list as a whole

lists-note-short-vin = { $heading }: пропущено, указаны только последние знаки
lists-note-converted = { $heading }: пересчитано из { $unit } в { $target }
lists-note-litres = { $heading }: { $text } читается как литры
lists-note-range = { $heading }: диапазон вида { $text } прочитан как { $date }
lists-note-read-by-values = столбец { $heading } прочитан как «{ $field }», судя по всем его значениям; если это не так, задайте { $setting }
lists-note-serial-date = { $heading }: { $text } читается как дата Excel, { $day }
lists-note-timestamp = { $heading }: { $text } читается как метка времени Unix, { $day } по времени Китая
lists-note-unit-of-other-cells = { $heading }: { $text } без единицы читается как { $unit }, как и другие ячейки
lists-note-unit-of-other-column = { $heading }: { $text } без единицы прочитано как { $unit }, судя по другому столбцу
lists-note-unit-of-values = { $heading }: { $text } без единицы прочитано как { $unit }: другие единицы не подходят к значениям
lists-note-usual-unit = { $heading }: { $text } без единицы прочитано как { $unit }, как принято в таких списках; для другой единицы задайте { $setting }
lists-note-no-price = цена не найдена, поэтому платежи, зависящие от цены, неизвестны
lists-note-other-prices = цена взята не из столбца { $headings }; чтобы взять её оттуда, задайте { $setting }
lists-note-second-price = строка { $line }: в столбце { $heading } есть другая цена, { $text }, и она не используется; чтобы взять её, задайте { $setting }
lists-note-first-currency = { $heading }: из цены в нескольких валютах прочитана первая сумма, например { $text }
lists-note-assessed-value = { $heading }: оценка ведомства действует только для одной страны; если стран несколько, укажите её, например { $setting }
lists-note-category-from-type = категория: { $category } следует из типа { $code }
lists-note-powertrain-from-fuel = силовая установка: ДВС следует из топлива { $fuel }; гибриды укажите отдельно
lists-note-open-powertrain = { $heading }: из «{ $text }» не ясен тип силовой установки; укажите: полный, мягкий, подключаемый или последовательный гибрид либо электромобиль
lists-note-size-class = { $heading }: «{ $text }» даёт лишь округлённый объём, и он не регистрируется; укажите объём в см³ из свидетельства о регистрации
lists-note-driven-axle = { $heading }: { $example } — ведущая ось, а не силовая установка; пропущено
lists-note-commercial-use = { $heading }: { $text } читается как коммерческое использование неизвестного вида; укажите вид, например такси или прокат: от него зависит срок службы
lists-note-line-is-no-car = строка { $line } пропущена, это не автомобиль: { $text }
lists-note-stray-quote = в строке { $line } есть незакрытая кавычка; она пропущена, а следующие строки прочитаны как автомобили
lists-note-quote-over-lines = строка { $line }: ячейка в кавычках продолжается в строках, похожих на строки таблицы; если это автомобили, закройте кавычку
lists-note-text-for-all-cars = { $place } относится ко всем автомобилям: { $text }
lists-note-remarks = в примечаниях ищутся только известные слова об угоне, аресте, кредитах, повреждениях и подобном; прочитайте их сами
lists-note-unread-comments = примечания к ячейкам этой книги прочитать нельзя; сохраните её как .xlsx
lists-note-values-around-cars = пропущены значения вне автомобилей: { $names }
lists-note-other-products = пропущены товары, не обозначенные как автомобили: { $count }
lists-place-line = строка { $line }
lists-place-sheet = название листа
lists-place-comment = примечание к ячейке
lists-note-repeated-key = строка { $line } повторяет ключ { $key } предыдущей строки; проверьте все ключи
lists-note-repeated-vin = строка { $line } повторяет VIN строки { $earlier }; объедините их и проверьте все VIN
lists-note-text-for-cars-below = { $place } относится к автомобилям ниже: { $text }
lists-row-under-other-headings = стоит под другими заголовками из строки { $line }: сохраните каждый список отдельным файлом
lists-question-other-sheet = на листе { $name } указано { $text }, и ответы этого не учитывают; если это относится к автомобилям, укажите это в их строках
lists-note-encoding = файл прочитан в кодировке { $name }
lists-note-hidden-rows = скрытые или отфильтрованные строки тоже прочитаны: { $count }; удалите их, если они не нужны
lists-note-formulas-without-result = формулы без сохранённого результата прочитаны как пустые: { $count }; откройте файл в таблице и сохраните его
lists-note-unread-formats = числовые форматы этой книги не читаются: месяц считается сохранённым днём, 92% — как 0.92, единица или валюта в формате теряется; откройте файл в табличном редакторе и сохраните как .xlsx
lists-note-sheet-left-out = лист пропущен: { $name }; если в нём есть машины, сохраните его отдельно
lists-note-list-left-out = список пропущен: { $name }; если в нём есть машины, сохраните его отдельно
lists-note-pages-without-cars = страницы без списка машин пропущены: { $count }; если машин не хватает, сохраните эти страницы заново
lists-note-line-above-headings = строка { $line } над заголовками пропущена: { $text }
lists-note-value-for-all-cars = для всех автомобилей: { $heading } = { $text }
lists-note-columns-left-out = столбцы пропущены: { $headings }
lists-note-doubtful-column = столбец { $heading } пропущен: уточнение может менять смысл
lists-note-day-first = даты читаются как день/месяц/год, как в { $date }
lists-note-month-first = даты читаются как месяц/день/год, как в { $date }

## Questions that come before all other notes on a list

lists-question-power-unit = { $heading }: { $text } — это л. с. или кВт? Задайте { $setting } или { $other }
lists-question-currency = { $heading }: в какой валюте { $text }? Цена не учитывается, пока валюта не указана, например { $setting } или { $other }
lists-conflict = { $field }: { $first } в { $first_place } противоречит { $second } в { $second_place }; исправьте одно из них
lists-question-conflict = строка { $line }: { $conflict }. До этого для таких машин не используется ни то, ни другое
lists-question-merged-cars = похоже, машин в файле: { $stated }, но различить удалось только { $read }, поэтому не полагайтесь на ответ; запишите машины массивом, по объекту на каждую
lists-question-merged-row = похоже, в строке { $line } несколько машин, поэтому не полагайтесь на её ответ; пишите по одной машине в строке
lists-models-empty = ни в одной строке нет названия или модели вместе со значением в столбце мощности или объёма двигателя
lists-models-unread-cell = строка { $line }: { $fault }
lists-models-too-many = в каталоге оказалось бы больше { $count } моделей; уберите модели, которые вы не продаёте, или замените сохранённый каталог, а не дополняйте его
lists-models-skipped = пропущено строк, нечитаемых или без названия, мощности и объёма: { $count }; первая из них — { $line }
lists-question-price-column = цена не найдена: это столбец { $headings }?
lists-question-unread-column = столбец { $heading } — это { $field }? Он не прочитан, и допущений вместо него нет; поясните или исправьте его либо задайте { $setting }
lists-question-unread-restriction = есть ли в столбце { $heading } сведения, мешающие вывозу, например { $text }? Задайте { $setting } или { $other }
lists-question-outside-text = { $place }: относится ли { $text } к автомобилям и к каким? Укажите это в их строках или удалите текст; до этого для них не будет безусловного «да»

## Why a file or a setting is refused

lists-refused-no-cars = в файле пока нет машин: заполните под заголовками по одной строке на машину
lists-refused-xml = XML не читается в строке { $line }: { $cause }
lists-xml-cut-off = файл обрывается внутри <{ $name }>; сохраните его целиком заново
lists-xml-entities = в файле объявлены сущности, они не читаются; впишите их текст и удалите DOCTYPE
lists-xml-too-deep = вложенность элементов больше { $depth }; сохраните только список машин
lists-refused-no-headings = не найдена строка заголовков, например VIN, Марка, Год выпуска; первая строка: { $cells }
lists-refused-missing-column = нет столбца { $needed }; найденные заголовки: { $headings }
lists-refused-two-columns = два столбца для одного поля: { $first } и { $second }; оставьте один
lists-setting-unknown-column = { $name } { $heading }: в файле нет такого читаемого столбца; заголовки: { $headings }
lists-setting-syntax = запишите так: { $example }
lists-setting-unknown-field = нет поля { $name }; укажите известный заголовок, имя факта или одно из: { $examples }
lists-setting-no-default = это значение у каждого автомобиля своё, умолчания для него нет

## Settings that would let more of a file be read

lists-proposal-column = если { $example } — это { $field }
lists-proposal-ignore = если столбец { $heading } не нужен
lists-proposal-unit = если столбец { $heading } указан в { $unit }
lists-proposal-key = если столбец { $heading } — ваш номер автомобиля
lists-proposal-passenger-cars = если все автомобили легковые
lists-proposal = { $reason }, задайте { $setting }
lists-unit-thousand-km = тыс. км

## Workbooks of answers

lists-sheet-cars = Автомобили
lists-sheet-summary = Сводка
lists-sheet-notes = Замечания
lists-column-key = Ключ
lists-column-line = Строка
lists-column-leaving-china = Вывоз из Китая
lists-detail-outlook = перспектива
lists-detail-last-day = последний день
lists-detail-reason = причина
lists-detail-needs = шаги и условия
lists-column-assumed = Предположено
lists-column-derived = Выведено
lists-column-notes = Замечания
lists-column-market = Рынок
lists-column-answer = Ответ
lists-column-outlook = Перспектива
lists-column-car-count = Автомобилей
lists-summary-all-rows = Все строки
lists-summary-disclaimer = Эти ответы не являются официальным разрешением.
lists-column-next-step = Следующий шаг
lists-column-who = Кто
lists-column-deadline = До какого дня
lists-column-earliest-deadline = Ближайший срок
lists-answer-condition = При условии: { $condition }
lists-answer-remark = Примечание: { $remark }

## The template. It shows the Chinese and the English texts together

lists-template-sheet-shared = Для всех автомобилей
lists-template-hint-vin = 17 знаков, без I, O и Q
lists-template-hint-date = 2022-05-17 или 2022-05
lists-template-hint-yes-or-no = да или нет
lists-template-hint-choice = выберите из списка
lists-template-hint-odometer = километры или с единицей: 45 тыс. км
lists-template-hint-number = число
lists-template-hint-papers = папка со сканами документов; если не указана, то папка с именем VIN
lists-template-hint-certificate = как в свидетельстве о регистрации
lists-note-only-purchase-price = в списке есть закупочная цена, но нет цены продажи; закупочная цена учитывается только с таблицей расходов
lists-note-unread-purchase-price = расходы прибавляются к столбцу, который вы задали как цену, а не к { $heading }; чтобы изменить это, задайте { $setting }
lists-cell-unusual-price = сильно отличается от { $usual } у похожих автомобилей в списке; расчёт идёт по указанному значению
lists-note-month-column = столбец { $month } прочитан как месяц к { $year }; если это не так, задайте { $setting }
lists-note-thousands-point = { $heading }: точка в числах вида { $text } прочитана как разделитель тысяч
lists-note-read-by-heading = столбец { $heading } прочитан как «{ $field }», судя по заголовку и значениям; если это не так, задайте { $setting }
lists-note-may-be-purchase-price = цену может увидеть покупатель; если { $heading } — ваша закупочная цена, задайте { $setting }
lists-cell-below-purchase-price = ниже закупочной цены
lists-note-empty-purchase-price = строка { $line }: столбец { $heading } пуст; такой автомобиль не получит цену по таблице с расходами в Китае
lists-refused-empty = файл пуст
lists-refused-foreign = это не таблица (PDF, изображения, веб-страницы и архивы не читаются): сохраните список как .xlsx
lists-refused-workbook = книга повреждена или защищена паролем: сохраните её заново как .xlsx без пароля
lists-refused-encoding = в строке { $line } другая кодировка: сохраните файл в UTF-8
lists-refused-guess = файл не в UTF-8, и его кодировка лишь предположительно { $name }: сохраните его в UTF-8 (в таблице: «CSV UTF-8»)
lists-refused-size = пределы файла: { $megabytes } МБ, строк — { $rows }, столбцов — { $columns }; разделите его
lists-note-guessed-column = значения столбца { $heading } приняты как «{ $fields }»; если это не так, задайте { $setting }
lists-setting-one-sheet = машины сохраняются с одного листа за раз: уберите настройку sheets и сохраните каждый лист отдельным файлом
lists-proposal-sheets = если нужно проверить и машины с других листов
lists-note-sheet-of-cars = лист пропущен: { $name }; чтобы прочитать и его машины, задайте { $setting }
lists-refused-json = файл не является JSON: проверьте скобки, кавычки и запятые в указанном месте ({ $cause }). Список может быть также книгой Excel, CSV или XML, а пустой шаблон создаёт `tongguan template`
lists-refused-script = это JavaScript или TypeScript, а не JSON. Список может быть книгой Excel, CSV, JSON или XML: сохраните автомобили в одном из этих форматов или заполните шаблон, который создаёт `tongguan template`
lists-refused-content = в файле слишком много данных: разделите его или сохраните как CSV
