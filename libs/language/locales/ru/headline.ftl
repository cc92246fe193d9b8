### What a certificate calls itself. Every page, paper and terminal shows these texts.

headline-title-test = ТЕСТОВЫЙ СЕРТИФИКАТ
headline-title-revoked = ОТОЗВАН
headline-meaning-test = СИМУЛЯЦИЯ: машина, сведения о ней или издатель не настоящие. О настоящей машине он ничего не доказывает.
headline-meaning-revoked = Издатель отозвал этот сертификат. Он ничего не подтверждает, даже если машина уже покинула по нему Китай.
headline-title-suspended = ПРИОСТАНОВЛЕН
headline-meaning-suspended = На момент печати издатель приостановил сертификат, так как к автомобилю есть претензии.
headline-title-exporters-statement = ЗАЯВЛЕНИЕ ЭКСПОРТЁРА
headline-meaning-exporters-statement = За него отвечает только экспортёр. Государственные органы его не проверяли.
headline-title-partly-recorded = ЧАСТИЧНО СО СЛОВ ЭКСПОРТЁРА
headline-meaning-partly-recorded = Государственный орган участвовал, но о лицензии, таможенном оформлении или выезде сообщил сам экспортёр.
headline-title-recorded-by-authority = ЗАРЕГИСТРИРОВАНО ГОСОРГАНОМ
headline-meaning-recorded-by-authority = Экспортную лицензию и все пройденные шаги на границе внесли сотрудники госоргана.
headline-title-not-seen = ИЗДАТЕЛЬ НЕ ЗАПРОШЕН
headline-meaning-not-seen = Здесь неизвестно, участвовал ли госорган и были ли пропущены шаги. Это покажет проверка через сеть.
headline-title-no-authority-known = ГОСОРГАН НЕИЗВЕСТЕН
headline-meaning-no-authority-known = Это тестовый сертификат или собственное заявление экспортёра. Что именно и были ли пропущены шаги, покажет проверка через сеть.
headline-line = { $title }. { $meaning }
headline-waived-by-exporter = Пропущено по решению сотрудников самого экспортёра: { $steps }.
headline-waived-by-authority = Пропущено по решению госоргана: { $steps }.
headline-waiver-inspection = осмотр (машина его не проходила)
headline-waiver-inspection-review = проверка сомнительного отчёта об осмотре
headline-waiver-registration = запись о машине в реестре
headline-waiver-ban = правило, запрещающее этот вывоз
headline-waiver-damage = найденные при осмотре следы затопления, пожара или повреждения несущих частей
headline-waiver-documents = обязательные документы
headline-waiver-stop = запрет или сигнал тревоги по машине
headline-waiver-contradiction = противоречия в данных
headline-waiver-open-questions = открытые вопросы правил
headline-waiver-later-change = изменение сведений после выдачи сертификата
headline-waiver-second-person = проверка вторым лицом (решение принял один человек)
headline-changed-facts = После подачи заявки изменены записи в полях: { $facts }.

# Around a text that a user typed, so that it cannot pass for our own words.
quoted-text = «{ $text }»
