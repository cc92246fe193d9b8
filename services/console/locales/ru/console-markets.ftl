## Import charges

console-car-fact-price = Цена (по умолчанию в CNY)
console-car-fact-currency = Валюта цены
console-car-fact-hp = Мощность, л. с.
console-car-fact-kw30 = 30-минутная мощность, кВт
console-car-fact-motor = Пиковая мощность электромоторов, кВт
console-car-fact-cc = Объём двигателя, см³
console-car-fact-kwh = Батарея, кВт·ч
console-car-fact-importer = Импортёр
console-car-fact-rates = Курсы валют, например CNY/RUB=11.5
console-currency-cny = CNY, юань
console-currency-usd = USD, доллар США
console-currency-eur = EUR, евро
console-by-name = По названию
console-by-charges = Сначала меньшие платежи
console-by-answer = Сначала лучший ответ, затем меньшие платежи
console-charges-in-list = Откройте машину, чтобы увидеть допущения и каждый платёж.
console-charges = Платежи
console-charges-title = Оценка платежей при ввозе
console-charges-order = Итоги сравниваются по известным курсам. Рынки без курса или без итога стоят в конце.
console-list-charges-hint = Для оценки платежей при ввозе добавьте в список столбцы с ценой, мощностью и объёмом двигателя.
console-charges-unavailable = Отдельные платежи сейчас показать нельзя. Итоги указаны ниже, у каждого рынка.
console-charges-differ = В ответе по этому рынку другой итог, потому что в нём учтены и другие сведения о машине.
console-charge = Платёж
console-charge-calculation = База, ставка и источник
console-charge-amount = Оценка
console-charge-or = или
console-charges-missing = Для более точной оценки укажите
console-charges-next-change = Ближайшее изменение
console-charges-thresholds = Близкие пороги
console-charges-alternatives = Другие способы ввоза
console-charges-outside = Не входит в итог
console-charges-day = Ожидаемый день декларирования: { $day }
console-charges-rates-day = Курсы валют на { $day }

## Rules and their sources

console-rule-source = источник: { $kind }
console-official-address = официальный адрес, не прочитан
console-all-rules = Все правила
console-rules-as-of = Правила по состоянию на { $day }
console-rules-by-source = Правила по виду источника
console-rule-from = Первый день: { $day }
console-rule-until = Последний день: { $day }
