### Как автомобиль выполнил четыре требования. Части одного требования соединяются в одно предложение.

demand-heading = Четыре требования Китая к вывозимому автомобилю
demand-kind-inspection = Осмотр
demand-kind-repair-records = История ремонта
demand-kind-destination = Правила страны ввоза
demand-kind-no-zero-km = Не «нулевой пробег»
demand-level-attested = подтверждено
demand-level-exporters-word = со слов экспортёра
demand-level-not-checked = не проверено
demand-level-not-met = не выполнено
demand-clause-separator = {"; "}
demand-full-stop = .
demand-unknown-value = ?
demand-unattested = не подтверждено: { $facts }
demand-changed = это изменилось после выдачи сертификата

demand-inspection-missing = Отчёта об осмотре нет
demand-inspection-not-known = Не записано, на каком отчёте основан этот изменённый сертификат
demand-inspection-other-standard = другому стандарту
demand-inspection-passed = Осмотр по { $standard } пройден { $day }
demand-inspection-failed = Осмотр по { $standard } от { $day } не пройден
demand-inspection-open = У осмотра по { $standard } от { $day } нет заключения: решать должен был человек
demand-inspection-on-paper = результат внёс экспортёр по бумажному отчёту
demand-inspection-no-body = нет сведений, что отчёт прислал независимый орган
demand-inspection-admitted-body = орган осмотра { $body } допущен госорганом
demand-inspection-unadmitted-body = нет сведений, что орган осмотра { $body } допущен госорганом
demand-inspection-signed = отчёт им подписан
demand-inspection-unsigned = отчёт прислан без его подписи
demand-inspection-complete = есть замеры и фотографии
demand-inspection-no-photograph = есть замеры, но нет фотографий
demand-inspection-no-values = есть фотографии, но нет замеров
demand-inspection-bare = это лишь заявление органа, без замеров и фотографий

demand-records-looked-up = Запрошена { $day }, источник { $source }
demand-records-looked-up-earlier = Она была запрошена
demand-records-simulated = записи СМОДЕЛИРОВАНЫ
demand-records-visits = { $visits ->
    [one] { $visits } визит в мастерскую
    [few] { $visits } визита в мастерские
   *[many] { $visits } визитов в мастерские
}
demand-records-none = визиты не записаны, но это не значит, что их не было
demand-records-partial = источник прислал не все записи
demand-records-damage = записи показывают серьёзные повреждения
demand-records-printout = История обслуживания не проверялась и известна лишь по распечатке экспортёра
demand-records-no-source = История обслуживания не проверялась: ни один источник не охватывает этот автомобиль
demand-records-no-access = История обслуживания не проверялась: ни один источник не дал доступа
demand-records-no-answer = История обслуживания не проверялась: источник не дал пригодного ответа

demand-destination-met = { $market }: правила версии { $version } соблюдены
demand-destination-prohibited = { $market }: правила версии { $version } запрещают ввоз
demand-destination-open = { $market }: правила версии { $version } не дают ответа
demand-destination-unjudged = { $market }: по правилам этой страны автомобиль не проверялся
demand-destination-conditions = ещё требуется: { $conditions }

demand-use = Дней от первой регистрации до заявки на лицензию: { $days }, пробег { $km } км
demand-use-without-days = Пробег { $km } км, число дней после первой регистрации неизвестно
demand-use-without-km = Дней от первой регистрации до заявки на лицензию: { $days }, пробег неизвестен
demand-use-unknown = Ни число дней после первой регистрации, ни пробег неизвестны
demand-use-letter = письмо изготовителя для столь нового автомобиля приложено
demand-use-no-letter = нет письма изготовителя, нужного для столь нового автомобиля
demand-use-supervised = надзор следит за ним как за возможным автомобилем с «нулевым пробегом»: он подан с пробегом { $km } км при пороге { $limit } км
demand-use-not-supervised = выше порога надзора в { $limit } км
demand-use-proven = по другим показаниям автомобиль прошёл не менее { $km } км
