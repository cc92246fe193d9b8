# Estimates of import charges. The names of the charges stand in the tariffs.

charges-disclaimer = Это оценка, а не начисление: платежи определяет только таможня.
charges-total = оценка: { $total }
charges-total-from-invoice = оценка по счёту: { $total }
charges-no-total = оценка без итога
charges-incomplete = возможны крупные платежи, они не оценены
charges-incomplete-sentence = Возможны крупные платежи, они не оценены.
charges-incomplete-where-no-total = Где итог не указан, возможны крупные платежи; они не оценены.
charges-without-amount = без суммы: { $charges }
charges-last-known-rates = по последним известным ставкам
charges-last-known-note = Ставки известны по { $day } Применены последние известные ставки; они могли измениться.
charges-tariff-overdue = Ставки платежей нужно было перепроверить до { $day }; они могли измениться.
charges-by-route = { $total } ({ $route })
charges-named-amount = { $name } { $amount }
charges-missing = нужно: { $fact }
charges-missing-rate = курс { $pair }
charges-at-least = от { $amount }
charges-range = { $low }–{ $high }
charges-thousands-separator = {" "}
charges-decimal-separator = ,
charges-list-separator = {", "}
charges-part-separator = {"; "}
charges-no-tariff = Для этого рынка ставки неизвестны.
charges-vehicle-not-covered = Для такого транспорта на этом рынке ставки неизвестны.
charges-day-not-covered = Таблицы не охватывают день декларирования.
charges-route-not-open = Указанная таможенная процедура для этого ввоза недоступна.
charges-alternative = { $circumstance }: { $effect }
charges-private-importer = физическое лицо, для личного пользования
charges-from-day = при декларировании с { $day }
charges-tables-end = с { $day } ставки неизвестны
charges-up-to-limit = чуть выше порога «{ $limit }»; автомобиль в его пределах платит
charges-above-limit = чуть ниже порога «{ $limit }»; автомобиль выше него платит
charges-more = на { $amount } больше
charges-less = на { $amount } меньше
charges-other-amounts = другие суммы
charges-term-percent = { $rate } % от { $base }
charges-term-coefficient = { $base } × { $rate }
charges-term-cc = { $base } см³ × { $rate }
charges-term-horsepower = { $base } налоговых л. с. (по 0,75 кВт) × { $rate }
charges-term-kwh = { $base } кВт·ч × { $rate }
charges-term-fixed = { $base }
charges-plus = { $calculation } + { $amount }
charges-floor = { $calculation }, не менее { $amount }
charges-ceiling = { $calculation }, не более { $amount }
charges-basis-exact = точно
charges-basis-invoice = по счёту
charges-basis-range = диапазон
charges-basis-at-least = нижняя граница
charges-basis-not-known = нет итога
charges-title = платежи
charges-title-missing = уточнит оценку
charges-outside-total = { $charge } (не входит в итог)
charges-amount-not-known = сумма неизвестна
charges-or = {" или "}
charges-source = источник: { $title } { $url }
charges-declared-on = при декларировании { $day }
charges-rates-of = Курсы валют на { $day }.
charges-old-rates-of = Курсы валют устарели: они на { $day }.
charges-rounded-displacement = Объём известен только в литрах и принят в пределах { $low }–{ $high } см³.

# The facts that charges read.
answer-fact-vehicle-power-hp = мощность, л. с.
answer-fact-trip-price = цена
answer-fact-trip-currency = валюта цены и фрахта
answer-fact-trip-freight = фрахт и страховка
answer-fact-trip-list-price = цена нового по данным ведомства
answer-fact-trip-customs-value = таможенная стоимость
answer-fact-trip-assessed-currency = валюта оценки ведомства
answer-fact-trip-assessed-by = страна, ведомство которой дало оценку
answer-fact-trip-customs-route = таможенная процедура
answer-fact-trip-exchange-rates = курсы валют
answer-fact-trip-exchange-rates-date = дата курсов валют
answer-fact-vehicle-engine-cc-rounded = объём округлён до десятой доли литра
answer-fact-vehicle-unspecified-hybrid = гибрид неуказанного типа
answer-fact-vehicle-unspecified-new-energy = электромобиль или подключаемый гибрид
answer-fact-vehicle-container-chassis = является ли полуприцеп контейнеровозом

# Charges in car lists and workbooks.
lists-detail-charges = оценка платежей
lists-detail-charges-up-to = платежи не более
lists-detail-charges-currency = валюта
lists-detail-charges-basis = основа оценки
lists-detail-charges-largest = итог и крупнейший платёж
lists-charges-with-rates = { $charges }; курсы на { $day }
lists-cell-price-too-low = слишком мало для цены автомобиля; укажите сумму полностью или единицу, например «тыс. руб.»
lists-cell-freight-currency = не совпадает с валютой цены, поэтому фрахт не учтён; укажите его в { $currency }
lists-note-price-in-ten-thousands = { $heading }: малые числа, например { $text }, прочитаны как 万 (десятки тысяч)
lists-note-price-in-yuan = { $heading }: валюта не указана, цены прочитаны в CNY; для другой валюты добавьте: default currency=RUB

# Charges on the command line.
cli-charges-heading = Оценка платежей; все автомобили — в книге Excel
cli-charges-more-markets = Остальные рынки — в книге Excel: { $markets }
cli-charges-need-rates = Для части итогов нужны курсы валют. Добавьте --rates ФАЙЛ или курсы юаня, евро и доллара в валюте страны: --rate CNY/RUB=11.5 --rate EUR/RUB=95.3 --rate USD/RUB=81
cli-charges-last-known-rates = Часть итогов рассчитана по последним известным ставкам.
cli-charges-no-details = Состав платежей не показан: { $reason }
cli-charges-other-facts = система использовала данные об автомобиле, недоступные этому токену
cli-rates-update-hint = Свежие курсы валют: tongguan rates update
cli-rates-reference = Для прочих валют действуют встроенные справочные курсы на { $day } ({ $source }).
cli-rates-saved = Сохранено в { $folder } для `tongguan check ФАЙЛ`. Чтобы обновить работающий сервис, добавьте --tenant или --token.
cli-rates-kept = { $source }: { $reason }. Действуют прежние курсы.
cli-rates-jump = не принято: курсы сильно отличаются от прежних ({ $jumps }); если они верны, добавьте --accept-jumps
cli-rates-ahead = в файле курсы на { $day }, которые ещё не могут быть известны
cli-rates-older = в файле курсы на { $day }, а действуют более новые
cli-rates-unreadable = { $problem }. Файл не используется; его заменит `tongguan rates update`.
