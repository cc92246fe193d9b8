### The page with the prices of a list.

costs-title = Цена под ключ
costs-file = Ваша таблица расходов
costs-file-optional = Ваша таблица расходов — для цен FOB, CIF и под ключ (необязательно)
costs-file-hint = Цены в списке считаются вашими закупочными. Таблица не сохраняется.
costs-example = Пример для заполнения
costs-submit = Показать цены
costs-refused = Цены не рассчитаны из-за этих ошибок. Исправьте их и снова выберите таблицу расходов.
costs-buyer-workbook = Таблица для покупателя
costs-seller-workbook = Таблица с закупочной ценой и наценкой
