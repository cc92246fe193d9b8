### The start of the program, and the commands for accounts.

accounts-start-set-up = Откройте эту ссылку, чтобы указать компанию и создать учётную запись. Она действует один раз в течение 24 часов:
accounts-start-sign-in = Откройте эту ссылку, чтобы войти:
accounts-start-command = Учётных записей пока нет. Эта команда выведет ссылку на начальную настройку: { $command }
accounts-start-api = Для программ: JSON по адресу /v1, руководство по адресу /docs, токены выдаёт { $command }
accounts-cli-reset = Откройте эту ссылку, чтобы задать новый пароль. Она действует один раз в течение 24 часов:
accounts-cli-already-set-up = Начальная настройка уже выполнена. Если не удаётся войти, выполните: { $command }
accounts-cli-unknown-login = Укажите логин существующей учётной записи. Администраторы: { $logins }
accounts-start-backups = ежедневно в { $folder }; храните копию этой папки на другом диске
accounts-start-running = Tongguan уже запущен.
accounts-start-no-browser = Не удалось открыть браузер. Скопируйте в него ссылку, указанную выше.
accounts-start-other-version = Всё ещё работает версия { $running }. Чтобы перейти на версию { $own }, закройте окно работающей программы и запустите эту снова.
accounts-start-port-taken = Адрес { $address } занят другой программой. Это может быть и Tongguan с другими данными, например демонстрация.
    Закройте эту программу или выберите другие порты, записав в начало текстового файла { $file } две строки. Если в нём уже есть `listen`, измените порты там.
    server.listen = "127.0.0.1:7170"
    admin.listen = "127.0.0.1:7171"
accounts-start-window = Не закрывайте это окно во время работы: вместе с ним остановится Tongguan. Ваши данные находятся в { $folder }
accounts-start-use-starter = Запускайте Tongguan через { $starter }: тогда данные всегда хранятся в одном месте.
