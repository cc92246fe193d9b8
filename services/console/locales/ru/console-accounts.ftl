### Set-up, sign-in with a password, invitations and people.

## Forms

accounts-login = Логин
accounts-login-hint = Имя, номер телефона или адрес почты без пробелов. Коллеги увидят его рядом с вашими действиями.
accounts-password = Пароль
accounts-password-hint = Не менее 15 символов. Подойдут несколько не связанных между собой слов; распространённые пароли не принимаются.
accounts-current-password = Текущий пароль
accounts-new-password = Новый пароль
accounts-credit-code = Единый код социального кредита
accounts-credit-code-hint = 18 символов, как в свидетельстве о регистрации. Изменить его потом нельзя.
accounts-try-later = Сервис не отвечает. Отправьте форму ещё раз чуть позже.

## Set-up

accounts-set-up = Начальная настройка
accounts-set-up-intro = Укажите компанию и создайте учётную запись. После этого можно пригласить коллег и инспекционную организацию.
accounts-my-company = Моя компания
accounts-my-account = Моя учётная запись
accounts-company-name = Официальное наименование
accounts-set-up-no-authority = Эта система принадлежит вашей компании, государственные органы в ней не работают. Лицензии и таможенное оформление вы проходите в государственных системах, а результаты вносите сюда. В сертификатах указано, что это ваше собственное заявление, не проверенное госорганами.
accounts-set-up-submit = Создать и начать

## Sign-in

accounts-sign-in-password = По паролю
accounts-forgot-password = Забыли пароль?
accounts-forgot-password-hint = Попросите у администратора ссылку для смены пароля. Если вы единственный администратор, выполните на компьютере, где работает программа:
accounts-no-account = Нет учётной записи? Откройте ссылку, которую программа вывела при запуске, или попросите у администратора приглашение.
accounts-token-hint = Для разработчиков. Токен создаёт эта команда:
accounts-provider-denied = Служба входа вашей компании отклонила или отменила вход. Повторите попытку или обратитесь к администратору.
accounts-provider-error = Служба входа вашей компании сообщила об ошибке. Передайте администратору этот код: { $code }
accounts-provider-token-refused = Вы вошли в службу своей компании, но программа не принимает её токен. Обратитесь к администратору: причина записана в журнал.
accounts-signed-out = Вы вышли
accounts-signed-out-provider = Выйти также из службы входа компании
accounts-sign-out-failed = В этом браузере выход выполнен, но сервис не ответил. Сеанс завершится сам в течение 12 часов.

## Invitations

accounts-invitation = Приглашение
accounts-invited-by = Вас приглашает { $company }.
accounts-invited-as = Ваши роли: { $roles }
accounts-invited-for-body = Вы будете проверять автомобили от имени организации { $body }.
accounts-accept = Создать учётную запись
accounts-link-invalid = Ссылка не действует
accounts-set-up-link-invalid = Ссылка использована, устарела или неполна. Если настройка выполнена, войдите. Иначе запустите программу заново: она выведет новую ссылку.
accounts-my-body = Моя инспекционная организация
accounts-body-name = Официальное наименование
accounts-scheme = Вид аккредитации
accounts-scheme-cma = CMA (допуск инспекционных органов и лабораторий)
accounts-scheme-cnas = Аккредитация CNAS
accounts-scheme-commodity-inspection = Инспекция импортных и экспортных товаров
accounts-accreditation-number = Номер аттестата аккредитации
accounts-valid-from = Действует с
accounts-valid-until = Действует по
accounts-standards = Область аккредитации
accounts-standard-passenger = Легковые автомобили (WM/T 8-2022)
accounts-standard-commercial = Коммерческие автомобили и прицепы (WM/T 9-2022)

## Passwords

accounts-change-password = Сменить пароль
accounts-choose-password = Задайте новый пароль
accounts-password-effect = На всех остальных устройствах будет выполнен выход.
accounts-password-changed = Пароль изменён.
accounts-password-wrong = Текущий пароль неверен.
accounts-no-password = Вы вошли без пароля этой программы, поэтому менять здесь нечего.

## People

accounts-people = Сотрудники
accounts-accounts = Учётные записи
accounts-no-accounts = Учётных записей пока нет. Пригласите первого сотрудника.
accounts-you = вы
accounts-roles = Роли
accounts-manage = Управление
accounts-invite-colleague = Пригласить коллегу
accounts-invite-body = Пригласить инспекционную организацию
accounts-invite-body-hint = Инспектор откроет ссылку, укажет организацию и её аккредитацию и сразу сможет отправлять отчёты. В сертификатах указано, что организацию допустили вы сами.
accounts-body = Инспекционная организация
accounts-new-body = Новая организация
accounts-note = Для кого (необязательно)
accounts-create-link = Создать ссылку
accounts-link = Ссылка
accounts-copy = Копировать ссылку
accounts-copied = Скопировано
accounts-choose-role = Выберите хотя бы одну роль.
accounts-link-created = Отправьте эту ссылку адресату. Она действует один раз, до { $time }, и показана только сейчас.
accounts-link-local = Эта ссылка откроется только на этом компьютере. Для других устройств ИТ-специалист должен открыть доступ к программе по сети, а вам нужно зайти по сетевому адресу.
accounts-open-invitations = Открытые приглашения
accounts-expires = действует до { $time }
accounts-revoke = Отозвать
accounts-invitation-as = Приглашение: { $roles }
accounts-reset-for = Новый пароль для { $login }
accounts-save-roles = Сохранить роли
accounts-reset = Создать ссылку для смены пароля
accounts-remove = Удалить
accounts-remove-hint = Сеансы сотрудника сразу завершатся, и войти он больше не сможет. Записи о его действиях сохранятся.
accounts-withdraw-links = Также отозвать ссылки для покупателей, созданные этим человеком
accounts-hand-over-hint = После сброса пароля или удаления перестают действовать приглашения, ключи и вебхуки этого человека. Ссылки для покупателей переходят к вам.
accounts-remove-confirm = Да, удалить { $login }
accounts-list-separator = { ", " }

## Roles

accounts-role-exporter = Специалист по экспорту
accounts-role-marketplace-agent = Агент
accounts-role-inspection-body = Инспектор
accounts-role-licence-officer = Проверяющий
accounts-role-customs-officer = Специалист по таможне
accounts-role-rule-editor = Редактор правил
accounts-role-auditor = Аудитор
accounts-role-operator = Оператор системы
accounts-role-integrator = Разработчик
accounts-role-account-admin = Администратор
accounts-role-hint-exporter = автомобили, контракты, документы, лицензии и вывоз
accounts-role-hint-marketplace-agent = готовит автомобили для экспортёра
accounts-role-hint-licence-officer = решает спорные вопросы и может остановить автомобиль
accounts-role-hint-customs-officer = проверяет сертификаты и отмечает их использование
accounts-role-hint-rule-editor = изменяет правила рынков
accounts-role-hint-auditor = видит всё, ничего не меняет
accounts-role-hint-operator = имеет все права
accounts-role-hint-integrator = подключает другие программы
accounts-role-hint-account-admin = приглашает и удаляет сотрудников
accounts-set-up-earlier-backups = Система пуста, но есть резервные копии прежних данных. Если вы уже работали здесь, не заполняйте эту страницу: в окне программы сказано, как восстановить данные.
