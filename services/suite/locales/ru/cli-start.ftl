### The start of the program, and the commands for accounts.

accounts-start-set-up = Откройте эту ссылку, чтобы указать компанию и создать учётную запись. Она действует один раз в течение 24 часов:
accounts-start-sign-in = Откройте эту ссылку, чтобы войти:
accounts-start-command = Учётных записей пока нет. Эта команда выведет ссылку на начальную настройку: { $command }
accounts-start-api = Для программ: JSON по адресу /v1, руководство по адресу /docs, токены выдаёт { $command }
accounts-start-simulator = ИМИТАЦИЯ национальной системы записей о ремонте
accounts-start-end = Ничто здесь не является официальным разрешением. Ctrl-C останавливает программу.
accounts-cli-reset = Откройте эту ссылку, чтобы задать новый пароль. Она действует один раз в течение 24 часов:
accounts-cli-already-set-up = Начальная настройка уже выполнена. Если не удаётся войти, выполните: { $command }
accounts-cli-unknown-login = Укажите логин существующей учётной записи. Администраторы: { $logins }
