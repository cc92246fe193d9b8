# Estimates of import charges. The names of the charges stand in the tariffs.

charges-disclaimer = These are estimates, not an assessment: only customs can assess the charges.
charges-total = estimated { $total }
charges-total-from-invoice = estimated { $total }, from the invoice value
charges-no-total = estimate without a total
charges-incomplete = large charges may be due and are not estimated
charges-incomplete-sentence = Large charges may be due and are not estimated.
charges-incomplete-where-no-total = Where no total is shown, large charges may be due and are not estimated.
charges-without-amount = without an amount: { $charges }
charges-last-known-rates = at the last known rates
charges-last-known-note = The rates are known until { $day }. The last known rates were used; they may have changed.
charges-tariff-overdue = The rates of the charges had to be checked again by { $day }; they may have changed.
charges-by-route = { $total } ({ $route })
charges-named-amount = { $name } { $amount }
charges-missing = needs: { $fact }
charges-missing-rate = exchange rate { $pair }
charges-at-least = at least { $amount }
charges-range = { $low } to { $high }
charges-thousands-separator = ,
charges-decimal-separator = {"."}
charges-list-separator = {", "}
charges-part-separator = {"; "}
charges-no-tariff = No rates are known for this market.
charges-vehicle-not-covered = No rates are known for this kind of vehicle in this market.
charges-day-not-covered = The tables do not cover the day of the declaration.
charges-route-not-open = The stated customs procedure is not open to this import.
charges-alternative = { $circumstance }: { $effect }
charges-private-importer = a private person, for own use
charges-from-day = if declared on { $day } or later
charges-tables-end = from { $day } the rates are not known
charges-up-to-limit = just above the limit of { $limit }; a car within it pays
charges-above-limit = just within the limit of { $limit }; a car above it pays
charges-more = { $amount } more
charges-less = { $amount } less
charges-term-percent = { $rate } % of { $base }
charges-term-coefficient = { $base } × { $rate }
charges-term-cc = { $base } cc × { $rate }
charges-term-horsepower = { $base } tax hp (0.75 kW each) × { $rate }
charges-term-kwh = { $base } kWh × { $rate }
charges-term-fixed = { $base }
charges-plus = { $calculation } + { $amount }
charges-floor = { $calculation }, at least { $amount }
charges-ceiling = { $calculation }, at most { $amount }
charges-basis-exact = exact
charges-basis-invoice = from the invoice value
charges-basis-range = range
charges-basis-at-least = lower limit
charges-basis-not-known = no total
charges-title = charges
charges-title-missing = would narrow it
charges-outside-total = { $charge } (not in the total)
charges-amount-not-known = amount not known
charges-or = {" or "}
charges-source = source: { $title } { $url }
charges-declared-on = for a declaration on { $day }
charges-rates-of = Exchange rates of { $day }.
charges-old-rates-of = The exchange rates are old: those of { $day }.
charges-rounded-displacement = The displacement is known only in litres, and is taken as { $low } to { $high } cc.
charges-total-not-known = the total is not known

# The one figure. The first message has the sizes of the units that the next two name.
charges-large-units = 1000000 1000000000
charges-in-large-units = { $number } million { $currency }
charges-in-very-large-units = { $number } billion { $currency }
charges-figure-needs = for the charges we need: { $facts }
charges-assumed-engine = an engine of { $cc } cc
charges-assumed-power = a 30-minute power of { $kw } kW
charges-assumed-freight = freight of { $dollars } USD
charges-assumed-dearer-reading = the dearer rate where sources differ
charges-assumed-dearer-case = the dearer case for the unknown { $fact }
charges-other-made-by = { $amount } if made by { $day }
charges-other-made-from = { $amount } if made on { $day } or later
charges-other-value = { $amount } with { $value }
charges-other-reading = { $amount } if customs applies the lower of the reported rates
charges-other-case = as little as { $amount }, depending on the { $fact }
charges-dominant = of which { $name } { $amount }
charges-excluded = { $charges } not included

# The facts that charges read.
answer-fact-vehicle-power-hp = peak power (metric hp)
answer-fact-trip-price = price
answer-fact-trip-currency = currency of price and freight
answer-fact-trip-freight = freight and insurance
answer-fact-trip-list-price = authority's new price
answer-fact-trip-customs-value = assessed customs value
answer-fact-trip-assessed-currency = currency of the authority's values
answer-fact-trip-assessed-by = market whose authority assessed the values
answer-fact-trip-customs-route = customs procedure
answer-fact-trip-exchange-rates = exchange rates
answer-fact-trip-exchange-rates-date = day of the exchange rates
answer-fact-vehicle-engine-cc-rounded = the displacement is rounded to a tenth of a litre
answer-fact-vehicle-unspecified-hybrid = a hybrid of an unstated kind
answer-fact-vehicle-unspecified-new-energy = a new-energy vehicle of an unstated kind
answer-fact-vehicle-container-chassis = whether the semi-trailer is built for containers

# Charges in car lists and workbooks.
lists-detail-charges = estimated charges
lists-detail-charges-up-to = charges up to
lists-detail-charges-currency = currency
lists-detail-charges-basis = basis of the charges
lists-detail-charges-largest = total and largest charge
lists-charges-with-rates = { $charges }; exchange rates of { $day }
lists-cell-price-too-low = is too low for the price of a car; write the whole amount, or name the unit, such as 万元
lists-cell-freight-currency = is not the currency of the price, so the freight was left out; state the freight in { $currency }
lists-note-price-in-ten-thousands = { $heading }: small numbers such as { $text } were read as 万 (ten thousands)
lists-note-price-in-yuan = { $heading }: no currency is named, so prices were read as CNY; for another one, add: default currency=USD

# Charges on the command line.
cli-charges-heading = Estimated charges; the workbook has every car
cli-charges-more-markets = More markets in the workbook: { $markets }
cli-charges-need-rates = Some totals need exchange rates. Add --rates FILE, or the yuan, the euro and the dollar in the market's currency: --rate CNY/RUB=11.5 --rate EUR/RUB=95.3 --rate USD/RUB=81
cli-charges-last-known-rates = Some totals are at the last known rates.
cli-charges-no-details = The lines of the charges are not shown: { $reason }
cli-charges-other-facts = the suite used data about the car that this token cannot read
cli-rates-update-hint = For current exchange rates, run: tongguan rates update
cli-rates-reference = Other currencies go by the reference rates of { $day } that come with the program ({ $source }).
cli-rates-saved = Saved in { $folder }, for `tongguan check FILE`. To update a running suite instead, add --tenant or --token.
cli-rates-kept = { $source }: { $reason }. The last rates stay in use.
cli-rates-jump = held back, because rates are far from the last ones ({ $jumps }); if they are right, add --accept-jumps
cli-rates-ahead = the file has the rates of { $day }, which no bank can know yet
cli-rates-older = the file has the rates of { $day }, but newer ones are in use
cli-rates-unreadable = { $problem }. The file is not used; `tongguan rates update` replaces it.
