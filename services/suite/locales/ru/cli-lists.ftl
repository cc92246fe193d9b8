### Messages about the rows of a car list.

cli-row-message = строка { $lines }: { $message }
cli-suggestion = совет: { $flag } ({ $reason })

## `tongguan clear`. $quoted_column is $column in double quotes, with special characters escaped.

cli-clear-unread-column = «{ $column }» может запрещать вывоз, но не распознано: исправьте или поясните через --column ЗАГОЛОВОК=ПОЛЕ (или =ignore)
cli-clear-undeclarable-fact = { $name } может запрещать вывоз, но не заявляется: укажите это в столбце «Статус регистрации» или vehicle.damage
cli-clear-unreadable = не удалось прочитать
cli-clear-exporter = экспортёр
cli-clear-exporter-incomplete = экспортёр указан не полностью: добавьте столбцы «Код экспортёра», «Экспортёр», «Тип экспортёра», как в `tongguan template`, или укажите каждый, например --default exporter_code=…
cli-clear-no-destination = нет страны назначения: добавьте столбец «Страна назначения» или укажите --to KZ

## `tongguan import`. $message is the English message of the registry.

cli-import-missing-fields = не указано: { $headings }
cli-import-invalid-field = { $heading }: неверное значение ({ $description })
cli-import-vin-taken = этот VIN уже в реестре ({ $message })
cli-import-not-a-used-car = эта машина не считается подержанным автомобилем ({ $message })
cli-import-add-columns = Добавьте недостающие столбцы по свидетельствам о регистрации. Если значение у всех машин одно, укажите его, например: { $flags }
cli-import-complete-rows = Дополните эти строки по свидетельствам о регистрации и загрузите список снова.
cli-import-unregistered-fields = прочитано, но в реестр не входит; используется в check и clear: { $headings }
cli-import-transfer-not-recorded = передача на экспорт не записана: нужны точный наступивший день, код и название экспортёра и срок его регистрации
cli-import-repeated-vin = этот VIN уже есть в строке { $line }
cli-import-restriction-stays = в реестре есть ограничение, которого нет в списке; оно остаётся, так как список ограничений не снимает
cli-import-totals = записано: { $stored }, записано раньше: { $stored_before }, отклонено: { $refused }
cli-import-totals-changed = { $totals }, отличается: { $changed } (обновите реестр с --update)
cli-import-totals-updated = { $totals }, обновлено: { $updated }

## Examples for --default: a heading and a value that the list reader understands.

cli-import-usual-vehicle-type = vehicle_type=K33
cli-import-usual-category = category=M1
cli-import-usual-use-nature = use_nature=A
