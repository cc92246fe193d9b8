### What is wrong with a field, and what to do. Each `ViolationKind` has one text, which may use its arguments.

## Presence and size

violation-required = This field is required. Fill it in.
violation-required-with = This field is required together with { $other }. Fill in both.
violation-duplicate = This is given twice. Give it once.
violation-too-long = The text is too long. Shorten it; the most characters allowed: { $max }.
violation-too-short = The text is too short. Write more; the fewest characters allowed: { $min }.
violation-too-many-bytes = The value is too large. Shorten it; the most bytes allowed: { $max }.
violation-too-many = There are too many entries. Send at most { $max }.
violation-wrong-count = The number of entries is { $count }. Send { $min } to { $max }.
violation-paragraphs-differ = The number of paragraphs is { $count } here, and { $expected } in the Chinese. Write each paragraph on one line, or leave this translation empty.
violation-paragraph-too-long = A paragraph has more than { $max } characters. Split it into several lines.
violation-limit-reached = With those on record, there would be more than the { $max } that are allowed.

## Numbers

violation-not-a-number = This is not a number. Write digits, with a point before decimals.
violation-ambiguous-number = { $value } can be read in two ways. Write the number without a comma.
violation-negative = The value is negative. Use 0 or more.
violation-not-positive = Use a number above 0 with at most two decimals, such as 9400.50.
violation-too-large = The value is too large. Use at most { $max }.
violation-out-of-range = The value is out of range. Use a value from { $min } to { $max }.
violation-wrong-unit = The unit is missing, or does not fit this value. Use the unit of the field.
violation-invalid-price = This is not a price. Use up to 12 digits and 2 decimals, such as 9400.50.

## Texts and codes

violation-wrong-format = This has the wrong form. Write it like this example: { $example }
violation-wrong-characters = Use only these characters: { $allowed }
violation-control-characters = The text has line breaks or other control characters. Remove them.
violation-wrong-digit-count = This number must have exactly { $digits } digits. Compare it with the document.
violation-not-a-choice = This value is not allowed. Use one of these: { $choices }
violation-unknown-value = This value is not known. Choose one of the values in the reference at /docs.
violation-unknown-field = There is no field with this name. Check the spelling, or remove the field.
violation-invalid-country = { $value } is not a country code. Use two capitals, such as KZ.
violation-invalid-commodity-code = This is not a commodity code. Use ten digits.
violation-invalid-credit-code = This is not a unified social credit code. Use 18 digits and capitals without I, O, S, V and Z.
violation-wrong-check-character = This is not a valid unified social credit code. Compare all 18 characters with the business licence.
violation-invalid-sha256 = This is not a SHA-256 digest. Use 64 characters of 0-9 and a-f.
violation-vin-length = A VIN has 17 characters, but this one has { $count }. Compare it with the registration certificate.
violation-vin-character = A VIN cannot have { $value } (position { $position }). Use digits and capitals without I, O and Q.
violation-vin-cyrillic = { $value } (position { $position }) is a Cyrillic letter. Type the VIN in Latin letters.
violation-vin-placeholder = This is a placeholder. Enter the VIN of the registration certificate.
violation-login-characters = Use only letters, digits and . _ - @ +, without spaces.
violation-password-guessable = This password is easy to guess: it is common, follows a pattern, or repeats the login or the company. Use several unrelated words.
violation-url-not-allowed = Use a public address that begins with https:// and holds no password.

## Dates

violation-invalid-date = { $value } is not a date. Use YYYY, YYYY-MM or YYYY-MM-DD.
violation-invalid-timestamp = This is not a valid time. Use a form such as 2026-03-02T04:00:00Z.
violation-no-such-day = { $value } is not in the calendar. Check day and month.
violation-day-needed = { $value } names no day. Give year, month and day.
violation-in-future = { $value } is in the future. Use { $today } (today in China) or an earlier day.
violation-time-in-future = { $value } is in the future: in China it is now { $now }. Check the time and its time zone.
violation-in-past = { $value } is in the past: today in China is { $today }. Compare it with the document; an expired one cannot be used.
violation-too-early = { $value } is before { $other }, which cannot be. Check both dates.
violation-too-late = This day is too late. Use { $latest } or an earlier day.
violation-before-registration = { $value } is before the first registration on { $other }. Check both dates.
violation-after-registration = { $value } is after the first registration on { $other }. Check both dates.
violation-dates-out-of-order = These dates are in the wrong order: an arrival or an end cannot precede the start. Check them.

## Values that do not fit the records

violation-contradictory = This contradicts another value that you entered. Correct one of the two.
violation-differs-from-registry = This differs from the registry. Compare it with the registration certificate.
violation-not-declarable = Only evidence can establish this fact. Remove it from the declared facts.
violation-unchanged = This value is on record already. Enter the corrected one.
violation-unsigned-print = This file is blank, or is our own print without signatures. Upload the scan of the signed paper.
violation-scan-of-other-revision = This file is the scan of another revision. Have this revision signed, and upload its scan.
violation-unchangeable = This cannot be changed here, because a licence, an authority or another company relies on it.
violation-number-taken = This number is on record for something else. Compare it with the document.
violation-contract-has-cars = This cannot change while the contract has cars.
violation-file-missing = A required photograph or file is missing. Upload it.

## Inspections

violation-item-missing = Tongguan's catalogue asks for this item. Test it, and enter the result.
violation-item-failed = This item fails. Check its result, and the verdict of the report.
violation-retest-required = This item did not pass in the earlier inspection. Test it again.
violation-not-retestable = This report cannot be a retest of that inspection. Make a whole new inspection.
violation-differs-from-category = This does not fit a vehicle of category { $category }. Check the value and the category.
violation-differs-from-earlier-report = This differs from the earlier report. Restore the value, or make a whole new inspection.
violation-not-inspected = The car is not inspected yet. Wait for the report, or upload its scan.
violation-body-is-company = This is the code of the company that invites you. Enter the code of the inspection body.
violation-body-of-other-company = Another company invited this inspection body. Choose another body, or ask an officer to check this one.

## Licences

violation-car-not-ready = The car whose VIN ends in { $vin_ending } cannot get a licence for this day. Check the day, and the car's open tasks and decisions, or form a batch without it.
violation-car-in-batch = The car whose VIN ends in { $vin_ending } is in a licence batch already. Leave it out, or cancel that batch first.
violation-car-does-not-fit-batch = The car whose VIN ends in { $vin_ending } needs another batch. A batch has one exporter, one destination, one commodity code, and one after-sales confirmation for each manufacturer.
violation-car-deregistered = The car is deregistered. Its deregistration must be taken back first.
violation-wrong-quantity = The number of cars is { $count }, but the batch declares { $declared }. The two must be equal.
violation-licence-too-long = A licence is valid for at most six months, and not past 31 December. This one ends on { $latest } at the latest.
violation-licence-ends-before-departure = The licence ends before the planned departure. Change the day in the contract, or cancel the batch and apply later.
violation-other-declaration = Its licence was used with another declaration. If this car was on that declaration, report it with that number. If it stayed behind, it needs a new licence.
violation-declaration-differs = The car was cleared under another declaration number. Use that number, or correct it first if it was mistyped.
violation-exit-not-recorded = No exit is recorded, and the declaration number on record is not valid. Ask customs to record the exit or to correct the number.

## The last entry of an error that is too large

violation-further-faults = More faults begin here. Correct the listed ones, and send the request again.

## Faults that only their description explains

violation-malformed = The request breaks a rule of the API. Its description says which.
violation-file-content = An uploaded file or its options have a fault. Its description says which.
violation-unmet-condition = A condition of this step is not met. The reason of the error says what to do.
