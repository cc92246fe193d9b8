### Faults of documents, by their codes in the API. The command line and the console show them.

cli-fault-missing = нет
cli-fault-expired = истёк срок
cli-fault-dated-after-application = дата позже заявки
cli-fault-no-after-sales-terms = нет условий об обслуживании
cli-fault-no-chinese-translation = нет китайского перевода
cli-fault-not-sealed = нет печати
cli-fault-own-print = это наша распечатка без печати
cli-fault-file-not-stored = читаемый скан не загружен
cli-fault-no-odometer = не указан пробег
cli-fault-blank-file = файл пустой
cli-fault-another-report = это другой отчёт
cli-fault-issuer-is-subsidiary = подписала сбытовая компания, а не изготовитель
cli-fault-issuer-is-dealer = подписал дилер, а не изготовитель
cli-fault-issuer-is-modifier = подписал кузовной завод, а не изготовитель
cli-fault-issuer-is-not-manufacturer = подписал не изготовитель
cli-fault-issuer-name-differs = подписал другой изготовитель
cli-fault-issuer-not-listed = изготовителя нет в Announcement
cli-fault-vin-not-listed = в нём нет этого VIN
cli-fault-destination-missing = не указана страна
cli-fault-destination-differs = указана другая страна
cli-fault-no-service-outlet = не указан сервис
cli-fault-service-outlet-incomplete = адрес сервиса неполон
cli-fault-service-outlet-elsewhere = сервис в другой стране
