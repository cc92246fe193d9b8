### Charges, prices and exchange rates in the terminal.

cli-charges-more-markets = Остальные рынки — в книге Excel: { $markets }
cli-charges-no-details = Состав платежей не показан: { $reason }
cli-charges-other-facts = система использовала данные об автомобиле, недоступные этому токену
cli-rates-update-hint = Свежие курсы валют: tongguan rates update
cli-rates-reference = Где нет курса банка, действуют встроенные справочные курсы на { $day } ({ $source }).
cli-rates-saved = Сохранено в { $folder } для `tongguan check ФАЙЛ`. Чтобы обновить работающий сервис, добавьте --tenant или --token.
cli-rates-kept = { $source }: { $reason }. Действуют прежние курсы.
cli-rates-unreadable = { $problem }. Файл не используется; его заменит `tongguan rates update`.
costs-buyer-workbook-written = Цены для покупателя, без ваших столбцов: { $path }
costs-seller-workbook-written = Ваш список с закупочными ценами и наценкой; не отправляйте его покупателю: { $path }
costs-see-seller = Закупочная цена и наценка: --seller
cli-rates-left-out = { $source }: сохранено без курсов, которые сильно отличаются от прежних ({ $jumps }). Если они верны, добавьте --accept-jumps.
