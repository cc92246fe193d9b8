inspection-item-at-position = { $item }: { $position }
inspection-position-with-part = { $position }, { $part }
inspection-position-axle = ось { $number }
inspection-position-left-wheel = слева
inspection-position-right-wheel = справа
inspection-position-left-side = слева
inspection-position-right-side = справа
inspection-position-inner = внутри
inspection-position-outer = снаружи

## An item of the checklist names the sound state, so a result that is not in order needs other words.

inspection-defect-history-flood = Есть следы затопления
inspection-defect-history-fire = Есть следы пожара
inspection-defect-history-structure = Несъёмные части каркаса резаны, сварены, правлены или деформированы
inspection-defect-identity-vin = Выбитый VIN изменён или не совпадает со свидетельством
inspection-defect-identity-engine-number = Номер двигателя не совпадает со свидетельством
inspection-defect-identity-appearance = Марка, модель, цвет или форма кузова не совпадает со свидетельством
inspection-defect-identity-assembly = Есть признаки незаконной сборки или переделки
inspection-defect-safety-periodic-inspection = Срок действия техосмотра истёк
inspection-item-not-met = Не выполнено: { $item }
inspection-item-not-checked = Не проверено: { $item }
inspection-item-not-measured = Не измерено: { $item }
