## Quotations and separators

# $escaped is $text in the quotes of Rust, with invisible characters escaped. A translation may use either.
lists-quotation = { $text ->
   *[other] { $escaped }
}
lists-labelled = { $label }: { $text }
lists-choice-separator = ,{" "}
lists-sentence-separator = ;{" "}
# $value is in quotes.
lists-cell-fault = { $column }: { $value } { $reason }
lists-line-fault = line { $line }: { $fault }

## Why a cell cannot be read. Each text follows the heading and the quoted cell

lists-cell-unknown-word = is not known here; allowed: { $choices }
lists-cell-no-whole-number = is no whole number
lists-cell-no-number = is no number
lists-cell-fraction = must be a whole number
lists-cell-out-of-range = must be between 0 and { $maximum }
lists-cell-outside-schema-range = must be between { $minimum } and { $maximum }
# $reasons is English, so a translation leaves it out.
lists-cell-refused-by-schema = { $reasons }
lists-cell-too-large-in-unit = counts in { $unit } and would be { $converted } { $target }, which is too much: if you mean { $number } { $target }, write it with that unit
lists-cell-unknown-unit = has a unit that is not known: use { $unit }, or one of { $units }
lists-cell-several-numbers = has several values, so none is used: keep the one that counts
lists-cell-several-amounts = has several amounts, so none is used: keep the one that counts
lists-cell-price-in-title = has an amount that was not read as the price: state the price in a column of its own
lists-cell-ambiguous-number = can mean { $large } or { $small }: write it without a mark between thousands
lists-cell-no-date = is no date: use YYYY-MM-DD, YYYY-MM or YYYY
lists-cell-not-in-calendar = is not in the calendar: check the day and the month, and use YYYY-MM-DD
lists-cell-january-or-october = can mean January or October: write { $year }-01 or { $year }-10
lists-cell-short-year = needs a year of four digits: use YYYY-MM-DD
lists-cell-serial-date = is a date that lost its format ({ $day } in Excel for Windows): format the column as a date
lists-cell-ambiguous-date = can mean { $day_first } or { $month_first }: write one of them, or put (DD/MM/YYYY) or (MM/DD/YYYY) into the heading
lists-cell-no-emission-stage = is no emission stage: write it like China 6b, Euro 5 or euro.5
lists-cell-no-yes-or-no = is neither yes nor no
lists-cell-vin-length = a VIN has 17 characters, this has { $length }
lists-cell-spreadsheet-error = is an error of the spreadsheet: mend the formula or empty the cell
lists-cell-rounded-number = was changed by the spreadsheet: format the column as text and enter the value again
lists-cell-ambiguous-distance = is it kilometres or 10,000 km? Put the unit into the heading
lists-cell-km-or-miles = is it kilometres or miles? Put the unit into the heading
lists-cell-ambiguous-power = is it kW or horsepower? Put the unit into the heading
lists-cell-no-currency = is no currency: write a code such as CNY or USD
lists-cell-rate = is the rate of a lease or a rent, not the price of the car, so it is not used
lists-cell-impossible-price = is no possible price of a vehicle in { $currency }, so it is not used: check the amount, its unit and its currency
lists-cell-other-assessed-currency = is not in the currency of the authority's other value, so it was left out
lists-cell-vin-character = a VIN has no { $character }, only digits and letters without I, O and Q
lists-cell-vin-cyrillic = has the Cyrillic letter { $character }, but a VIN has only Latin letters
lists-cell-probable-vin = { $fault }; probably { $vin }
lists-cell-ambiguous-date-without-heading = can mean { $day_first } or { $month_first }: write one of them
lists-cell-placeholder-vin = is a placeholder, not the VIN of a car
lists-cell-wrong-check-digit = has a wrong character, because its check digit does not match; compare it with the registration certificate
lists-cell-contradiction = contradicts the column { $column }, so neither is used
lists-cell-unclear-history = is not understood, and this column can bar the car: write yes or no, or words such as flooded or no lien
lists-cell-unclear-remark = mentions theft, seizure, a loan, a lease, scrapping, damage, a former use or a false odometer, but not clearly: write it as "no flood damage" or "flooded"
lists-cell-unread-remark = was not understood, and does not count in the answer: read it yourself
lists-cell-unclear-steering = names a steering side, but not clearly or not like another cell: state the side in a column "Steering" and correct this text
lists-cell-unlikely-displacement = is no likely displacement: write it with its unit, like 1.5L or 1498cc
lists-row-no-vin = the VIN is missing
lists-cell-future-date = is in the future: check the date
lists-row-nothing-readable = nothing about a car can be read
lists-row-too-many-cells = { $cells } cells, but only { $columns } columns: put text that contains a separator in quotes
lists-question-short-rows = there are { $headings } headings, but each row has only { $cells } cells: if a heading contains a separator, put it in quotes
lists-question-slid-columns = { $question }. The columns from { $heading } on may have slid, and are not read
# $cause is English, so a translation leaves it out.
lists-row-no-json-object = { $cause }

## The origin of a derived fact

lists-derived-from-cell = { $label }: { $value }, from { $text } in the column { $column }
lists-derived-from-default = { $label }: { $value }, from the default for all cars
# $heading is the reader's usual heading for the field, or the English one; a translation may replace it by $field.
lists-field-label = { $field ->
    [vehicle-damage] damage
    [vehicle-previous_use] use
   *[other] { $heading }
}
lists-value-yes = yes
lists-value-no = no
lists-value-not = not { $values }
lists-value-emission-stage = { $family ->
    [china] China { $level }
    [euro] Euro { $level }
   *[other] { $family }.{ $level }
}
# $name is the English or Chinese name of a value in the schema; a translation may replace it by $code.
lists-value-name = { $code ->
   *[other] { $name }
}

## Notes on a list as a whole

lists-note-short-vin = { $heading }: left out, it has the last characters only
lists-note-converted = { $heading }: converted from { $unit } to { $target }
lists-note-litres = { $heading }: { $text } is read as litres
lists-note-range = { $heading }: a range such as { $text } is read as { $date }
lists-note-read-by-values = the column { $heading } is read as { $field }, because all its values say so; if that is wrong, set { $setting }
lists-note-serial-date = { $heading }: { $text } is read as an Excel date, { $day }
lists-note-timestamp = { $heading }: { $text } is read as a Unix timestamp, { $day } in China
lists-note-unit-of-other-cells = { $heading }: { $text } has no unit and is read as { $unit }, like the other cells
lists-note-unit-of-other-column = { $heading }: { $text } has no unit and is read as { $unit }, as another column shows
lists-note-unit-of-values = { $heading }: { $text } has no unit and is read as { $unit }, because no other unit fits the values
lists-note-usual-unit = { $heading }: { $text } has no unit and is read as { $unit }, as is usual in such a list; for another unit, set { $setting }
lists-note-no-price = no price was found, so charges that follow the price are not known
lists-note-other-prices = the price is taken from another column than { $headings }; to use one of these instead, set { $setting }
lists-note-second-price = line { $line }: the column { $heading } has another price, { $text }, which is not used; to use it, set { $setting }
lists-note-first-currency = { $heading }: of a price in several currencies, the first amount is read, such as { $text }
lists-note-assessed-value = { $heading }: an assessed value counts for one market only; if you check several, name it, such as { $setting }
lists-note-category-from-type = category: { $category } follows from the vehicle type { $code }
lists-note-powertrain-from-fuel = powertrain: read as combustion engine because of the fuel { $fuel }; mark hybrids as hybrids
lists-note-open-powertrain = { $heading }: { $text } does not say which kind of powertrain it is; write HEV, PHEV, EREV, MHEV or BEV
lists-note-size-class = { $heading }: { $text } is a size class, so no displacement is registered; state the cc of the registration certificate
lists-note-driven-axle = { $heading }: { $example } is the driven axle, not the powertrain, and is left out
lists-note-commercial-use = { $heading }: { $text } is read as commercial use of an unknown kind; write the kind, such as taxi or rental, because it decides the service life
lists-note-line-is-no-car = line { $line } is no car and left out: { $text }
lists-note-stray-quote = line { $line } has a quotation mark that is not closed; it is ignored, and the lines below are read as rows
lists-note-quote-over-lines = line { $line }: a quoted cell goes on in lines that look like rows; if they are cars, close the quotation mark
lists-note-text-for-all-cars = { $place } counts for all cars: { $text }
lists-note-remarks = remarks are only searched for known words about theft, seizure, loans, damage and the like; read them yourself
lists-note-unread-comments = the comments on the cells of this workbook cannot be read; save it as .xlsx
lists-note-values-around-cars = values outside the cars left out: { $names }
lists-note-other-products = products that do not say that they are vehicles are left out: { $count }
lists-place-line = line { $line }
lists-place-sheet = the name of the sheet
lists-place-comment = comment
lists-note-repeated-key = line { $line } repeats the key { $key } of an earlier line; check all keys
lists-note-repeated-vin = line { $line } repeats the VIN of line { $earlier }; make one row of them, and check all VINs
lists-note-text-for-cars-below = { $place } counts for the cars below it: { $text }
lists-row-under-other-headings = stands under the other headings of line { $line }: save each list as a file of its own
lists-question-other-sheet = the sheet { $name } says { $text }, which no answer heeds; if it holds for cars, state it in their rows
lists-note-encoding = the file is read as { $name }
lists-note-hidden-rows = hidden or filtered rows are read too: { $count }; delete them to leave them out
lists-note-formulas-without-result = formulas without a stored result are read as empty: { $count }; open the file in a spreadsheet and save it
lists-note-unread-formats = the number formats of this workbook cannot be read: a month counts as its stored day, 92% as 0.92, and a unit or currency in the format is lost; open the file in a spreadsheet and save it as .xlsx
lists-note-sheet-left-out = sheet left out: { $name }; if it lists cars, save it as a file of its own
lists-note-list-left-out = list left out: { $name }; if it holds cars, save it as a file of its own
lists-note-pages-without-cars = pages without a list of cars are left out: { $count }; if cars are missing, save these pages again
lists-note-line-above-headings = line { $line } above the headings is left out: { $text }
lists-note-value-for-all-cars = for all cars: { $heading } = { $text }
lists-note-columns-left-out = columns left out: { $headings }
lists-note-doubtful-column = column { $heading } left out: the addition to its name may change the meaning
lists-note-day-first = dates are read as day/month/year, as { $date } shows
lists-note-month-first = dates are read as month/day/year, as { $date } shows

## Questions that come before all other notes on a list

lists-question-power-unit = { $heading }: is { $text } in horsepower or in kW? Set { $setting } or { $other }
lists-question-currency = { $heading }: in which currency is { $text }? The price is not used until you name it, such as { $setting } or { $other }
lists-conflict = { $field }: { $first } in { $first_place } contradicts { $second } in { $second_place }; correct one of them
lists-question-conflict = line { $line }: { $conflict }. Until then, neither is used for such cars
lists-question-merged-cars = the file seems to hold { $stated } cars, but only { $read } could be told apart, so do not rely on the answer; write the cars as an array with one object for each
lists-question-merged-row = line { $line } seems to hold several cars, so do not rely on its answer; write one car on each line
lists-models-empty = no row has a title or a model, together with a value in a column for power or displacement
lists-models-unread-cell = line { $line }: { $fault }
lists-models-too-many = the catalogue would have more than { $count } models; leave out the models that you do not sell, or replace the stored catalogue instead of adding to it
lists-models-skipped = rows that are left out, because they are unreadable or have no name, power or displacement: { $count }; the first is line { $line }
lists-question-price-column = no price was found: is it the column { $headings }?
lists-question-unread-column = does the column { $heading } state this: { $field }? It was not read, and nothing is assumed in its place; explain or correct it, or set { $setting }
lists-question-unread-restriction = does the column { $heading } say something that bars a car, as { $text } seems to? Set { $setting } or { $other }
lists-question-outside-text = { $place }: does { $text } hold for the cars, and for which? State it in their rows, or remove that text; until then, no answer for them is a plain yes

## Why a file or a setting is refused

lists-refused-no-cars = the file has no cars yet: fill in one row for each car below the headings
lists-refused-xml = the XML cannot be read at line { $line }: { $cause }
lists-xml-cut-off = it ends inside <{ $name }>; save the whole file again
lists-xml-entities = it declares entities, which are not read; write out their texts, and remove the DOCTYPE
lists-xml-too-deep = it has more than { $depth } elements inside each other; save only the list of cars
lists-refused-no-headings = no row of headings was found, such as VIN, Make, First registered; the first row is: { $cells }
lists-refused-missing-column = no column { $needed }; the headings found are: { $headings }
lists-refused-two-columns = two columns have the same meaning: { $first } and { $second }; keep only one
lists-setting-unknown-column = { $name } { $heading }: the file has no such column that can be read; its headings are: { $headings }
lists-setting-syntax = write it as { $example }
lists-setting-unknown-field = there is no field { $name }; use a known heading, the name of a fact, or one of { $examples }
lists-setting-no-default = this value differs from car to car, so it has no default

## Settings that would let more of a file be read

lists-proposal-column = if { $example } belongs under { $field }
lists-proposal-ignore = if the column { $heading } does not matter
lists-proposal-unit = if the column { $heading } is in { $unit }
lists-proposal-key = if the column { $heading } is your reference for a car
lists-proposal-passenger-cars = if all are passenger cars
lists-proposal = { $reason }, set { $setting }
# This must be a unit that the reader knows.
lists-unit-thousand-km = thousand km

## Workbooks of answers

lists-sheet-cars = Cars
lists-sheet-summary = Summary
lists-sheet-notes = Notes
lists-column-key = Key
lists-column-line = Line
lists-column-leaving-china = Leaving China
lists-detail-outlook = outlook
lists-detail-last-day = last day
lists-detail-reason = reason
lists-detail-needs = steps and conditions
lists-column-assumed = Assumed
lists-column-derived = Derived
lists-column-notes = Notes
lists-column-market = Market
lists-column-answer = Answer
lists-column-outlook = Outlook
lists-column-car-count = Cars
lists-summary-all-rows = All rows
lists-summary-disclaimer = These answers are not an official permit.
lists-column-next-step = Next step
lists-column-who = Who
lists-column-deadline = By when
lists-column-earliest-deadline = Earliest deadline
lists-answer-condition = Provided that: { $condition }
lists-answer-remark = Remark: { $remark }

## The template. It shows the Chinese and the English texts together

lists-template-sheet-shared = For all cars
lists-template-hint-vin = 17 characters, no I, O or Q
lists-template-hint-date = 2022-05-17, or 2022-05
lists-template-hint-yes-or-no = yes or no
lists-template-hint-choice = choose from the list
lists-template-hint-odometer = kilometres, or with a unit: 28,000 miles
lists-template-hint-number = a number
lists-template-hint-papers = folder with the scanned papers; empty means the folder named by the VIN
lists-template-hint-certificate = as on the registration certificate
lists-note-only-purchase-price = the list has a purchase price and no sale price; only a cost sheet uses a purchase price
lists-note-unread-purchase-price = a cost sheet starts from the column that you set as the price, not from { $heading }; to change that, set { $setting }
lists-cell-unusual-price = is far from the { $usual } of like cars in this list; it is used as it stands
lists-note-month-column = the column { $month } is read as the month of { $year }; if that is wrong, set { $setting }
lists-note-thousands-point = { $heading }: the point in numbers such as { $text } is read as a mark between thousands
lists-note-read-by-heading = the column { $heading } is read as { $field }, because its heading and its values fit; if that is wrong, set { $setting }
lists-note-may-be-purchase-price = a buyer may see the price; if { $heading } is what you paid, set { $setting }
lists-cell-below-purchase-price = is below the purchase price
lists-note-empty-purchase-price = line { $line }: { $heading } is empty; such a car gets no quote from a sheet with costs in China
lists-refused-empty = the file is empty
lists-refused-foreign = this is no table, but a PDF, picture, web page or archive: save the list as .xlsx
lists-refused-workbook = the workbook is damaged or has a password: save it again as .xlsx without one
lists-refused-encoding = line { $line } has another encoding: save the file as UTF-8
lists-refused-guess = the file is not in UTF-8, and its encoding is only guessed to be { $name }: save it as UTF-8 (in a spreadsheet: "CSV UTF-8")
lists-refused-size = a file has at most { $megabytes } MB, { $rows } rows and { $columns } columns: split it
lists-note-guessed-column = the values of the column { $heading } are taken as { $fields }; if that is wrong, set { $setting }
lists-setting-one-sheet = cars are stored from one sheet at a time: leave out the setting sheets, and save each sheet as a file of its own
lists-proposal-sheets = if the cars of the other sheets are to be checked too
lists-note-sheet-of-cars = sheet left out: { $name }; to read its cars too, set { $setting }
lists-refused-json = the file is no JSON: { $cause }. A list can also be a workbook, CSV or XML, and `tongguan template` creates an empty one
lists-refused-script = this is JavaScript or TypeScript, not JSON. A list can be a workbook, CSV, JSON or XML: save the cars in one of these formats, or fill in the workbook that `tongguan template` creates
lists-refused-content = the file has too much content: split it, or save it as CSV
