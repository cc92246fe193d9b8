## Car lists and their workbooks

gateway-job-cancelled = Задание отменено. Непроверенных автомобилей в таблице нет.
gateway-job-contradiction = { $fact }: в вашем списке { $listed }, в наших записях { $known }. Ответ учитывает записи, но сохраняет то, что список признаёт против машины.
gateway-list-destination-without-rules = Для страны назначения { $market } нет правил, поэтому ответа для неё нет.
gateway-list-personal-column = Столбец «{ $heading }», по-видимому, содержит личные данные. Он не сохранён и в результатах пуст.
gateway-list-too-many-columns = В результатах повторяются только первые { $count } столбцов.

## The verification form of a gateway without the console

gateway-verify-title = Действителен ли сертификат?
gateway-verify-no-permit = Ничто здесь не является официальным разрешением.
gateway-verify-manual = Методы и ошибки
gateway-verify-qr-text = Текст QR-кода
gateway-verify-vin = VIN, выбитый на машине перед вами; пусто, если никто не смотрел
gateway-verify-colour = Её цвет
gateway-verify-engine = Последние знаки номера двигателя
gateway-verify-export = Она покидает Китай
gateway-verify-import = Она прибыла за границу
gateway-verify-signed = подписано
gateway-verify-seen = перед вами
gateway-verify-not-stated = не указано
gateway-verify-no-status = состояние прочитать не удалось
gateway-verify-large-code = Считайте большой код сертификата { $certificate } и введите его текст ниже.
gateway-verify-arrived-before = Уже предъявлен по прибытии { $day }.
gateway-verify-cleared = { $recorder }: выпущена китайской таможней { $day } по декларации { $declaration }
gateway-verify-destination = страна назначения { $country }
gateway-verify-condition = Условие, которое ещё нужно выполнить: { $condition }
gateway-verify-status = состояние на { $time } UTC, { $seconds } с назад
gateway-verify-unknown-verdict = Эта страница не знает ответа { $verdict }.

## Signed values of a car

gateway-field-vin = VIN
gateway-field-make = марка
gateway-field-model = модель
gateway-field-colour = цвет
gateway-field-engine-tail = конец № двиг.
gateway-field-battery-tail = конец № бат.

## What the officer does


## One sentence for each verdict of VerifyCertificate

gateway-verdict-valid = Подлинный, ещё не использован.
gateway-verdict-exported = Подлинный: по записям машина покинула Китай, и по прибытии этот сертификат ещё не предъявляли.
gateway-verdict-other-car = Сертификат подлинный, но на другую машину.
gateway-verdict-used = Уже использован: по нему машина покинула Китай.
gateway-verdict-not-exported = Подлинный, но вывоз из Китая не зарегистрирован.
gateway-verdict-revoked = Отозван или приостановлен тем, кто его выдал.
gateway-verdict-expired = Подлинный, но срок его действия истёк.
gateway-verdict-superseded = Заменён новым сертификатом: попросите новый.
gateway-verdict-reserved = Подлинный; таможня удерживает его для отправки. Эта страница не знает, ваша ли это таможня: проверьте с её токеном.
gateway-verdict-unknown-issuer = Подписан не этим издателем.
gateway-verdict-not-logged = Подписан, но в открытом журнале его нет: это не сертификат.
gateway-verdict-malformed = Повреждён, изменён или не сертификат. Считайте код ещё раз.
gateway-verdict-stale-status = Известное здесь состояние устарело.
gateway-verdict-could-not-check = Нужная служба недоступна. Это ничего не говорит против сертификата.
