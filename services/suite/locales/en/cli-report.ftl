### The answers of `tongguan clear` and `tongguan demo`.

## Punctuation.

cli-list-separator = ,{" "}
cli-clause-separator = ;{" "}

## The status of a car.

cli-status-certified = may go
cli-status-open = not decided yet
cli-status-missing = not yet: { $count } missing
cli-status-waits = no answer yet
cli-status-mistake = its data has a mistake
cli-status-refused = may not go
cli-status-left = left China
cli-status-ended = closed without export
cli-status-until = { $status } until { $day }

## The status in a cell of a table.

cli-short-status-certified = may go
cli-short-status-missing = { $count } missing
cli-short-status-refused = may not go
cli-short-status-waits = no answer
cli-short-status-mistake = mistake
cli-short-status-open = not decided

## Labels in the left margin, and the number of terminal columns that the margin takes.

cli-label-width = 13
cli-see-why = everything: --why
cli-label-next = next
cli-label-deadlines = deadlines
cli-label-later = later
cli-label-because = because
cli-label-certificate = certificate
cli-label-waits = waits
cli-label-refused = refused
cli-label-refuses = refuses
cli-label-asks = asks
cli-label-notes = notes
cli-label-offline = offline
cli-label-compare = compare
cli-later-documents = { $when } ({ $who }): { $documents }
cli-deciding-rule = { $id }: { $text }
cli-rule-still-open = { $count ->
    [0] still open: the evidence does not settle it yet
   *[other] still open until this is known: { $facts }
}

## Steps with variables.

cli-step-apply-on = apply on { $day }: then no { $document } is needed
cli-step-apply-from = apply from { $day }: an earlier export licence would end before the departure
cli-step-leave-by = apply, and clear the car for export by { $day }: its last possible licence ends then, so move the departure
cli-step-apply-earlier = (to apply earlier, get the { $document } from the { $who })
cli-step-correct-report = correct the inspection report: { $refusal }
cli-step-change = change the { $fact } to { $value }
cli-step-move = move the { $fact } to { $day }
cli-exact-day = { $field }, to the day
cli-step-state = state: { $fact }
cli-step-get = get: { $document }
cli-step-replace = replace: { $document } ({ $fault })
cli-step-correct = correct the { $field }: { $expected }, { $actual }

## Changes that a rule asks for, by the name of the fact and its required value.

cli-change-registry-encumbered-to-false = have the mortgage, pledge or customs supervision lifted
cli-change-registry-certificates-complete-to-true = complete the papers of the car
cli-change-inspection-passed-to-true = repair the car and have it inspected again
cli-change-trip-entry-mode-to-sea = send it by sea
cli-change-trip-entry-mode-to-land = send it by land
cli-change-vehicle-clean-to-true = have the car cleaned

## Steps without variables.

cli-action-apply = apply for the export licence
cli-action-ship = apply for the export licence, then ship
cli-action-commodity-code = state the commodity code of ten digits (trip.commodity_code, or the column 商品编码): the licence names it
cli-action-report-client = have the inspection report name the exporter as its client (inspection.client)
cli-action-wait = wait, then ask again: an outside system is down, nothing was decided
cli-action-run-again = run this car again: a service did not answer in time, nothing was decided
cli-action-register = register the car
cli-action-inspect = have the car inspected for export
cli-action-review-inspection = have the inspection report reviewed, then submit again
cli-action-check-vin = compare the VIN with the car: its check digit is wrong
cli-action-check-identity = find out which registration of this VIN is true
cli-action-again = submit again
cli-action-authority-confirmation = ask the authority there in writing
cli-action-other-market = choose another destination
cli-action-stays = nothing: no step makes this car eligible
cli-action-release-records = have the owner release the repair records, then submit again
cli-action-await-release = wait until the owner has released the repair records, then submit again
cli-action-records-again = submit again: the repair records could not be read
cli-action-records-input = check VIN and plate: the repair records were not found by them
cli-action-decide-inspection = ask the licence officer to decide: the inspection leaves a point open

## Deadlines, and the remedy if one ends before the trip.

cli-deadline-before-trip = { $deadline } ends { $day }, before the trip on { $departure }: { $remedy }
cli-deadline-late-licence = the licence takes up to three working days, until { $day }: it may come after the last day to ship
cli-deadline-holidays-unknown = China's public holidays are known until { $day }; later working days are counted without them, so apply earlier
cli-deadline-temporary-plate = temporary plate
cli-deadline-inspection-report = inspection report
cli-deadline-filing = exporter's filing
cli-deadline-certificate-end = certificate
cli-deadline-ship-by = last day to ship
cli-remedy-temporary-plate = book a transporter
cli-remedy-inspection-report = inspect again
cli-remedy-filing = renew it
cli-remedy-certificate-end = apply again
cli-remedy-ship-by = ship earlier

## Refusals of services, by their reasons in the API. $message is the English message of the service, $violations describes the
## invalid fields, $details is both together, and $fields names the invalid fields.

cli-refusal-invalid-fields = { $violation_count ->
    [0] { $message }
   *[other] { $message }; { $violations }
}
cli-refusal-vin-taken = { $details }
cli-refusal-case-open = { $details }
cli-refusal-not-a-used-car = { $details }
cli-refusal-exporter-not-filed = { $details }
cli-refusal-not-exporter-of-record = { $details }
cli-refusal-vehicle-exported = { $details }
cli-refusal-market-unknown = { $details }
cli-refusal-body-not-accredited = { $details }
cli-refusal-vehicle-mismatch = its car differs from the registered one: { $fields }
cli-refusal-vehicle-not-registered = { $details }
cli-refusal-report-incomplete = { $violation_count ->
    [0] { $message }
   *[other] { $message }; { $violations }
}
cli-refusal-verdict-mismatch = { $details }
cli-refusal-evidence-refused = { $details }
cli-refusal-not-the-body = { $details }
cli-refusal-signature-refused = { $details }

## Fields in which documents differ.

cli-field-owner-name = owner's name
cli-field-vin = VIN
cli-field-brand = make
cli-field-model = model
cli-field-first-registered = first registration
cli-field-transfer-pending-export = transfer for export
cli-field-manufactured = date of manufacture
cli-field-destination = destination
cli-field-commodity-code = commodity code
cli-field-engine-number = engine number
cli-field-colour = colour
cli-field-battery-id = battery number
cli-field-manufacturer = manufacturer
cli-field-exporter = exporter

## The sources of a value.

cli-source-registry = registry
cli-source-case = case
cli-source-inspection = inspection
cli-source-contract = contract
cli-source-registration-certificate = registration certificate
cli-source-inspection-report = inspection report
cli-source-after-sales-confirmation = maker's letter
cli-source-invoice = invoice
cli-source-inspection-body-declaration = inspection body's declaration
cli-source-destination-standard-declaration = exporter's declaration
cli-source-modification-proof = proof of modification
cli-source-mandate = mandate
cli-source-contract-translation = translated contract
cli-source-other-document = another paper

## Many cars.

cli-summary = { $count } cars: { $counts }
cli-count-certified = { $count } may go
cli-count-missing = { $count } with something missing
cli-count-refused = { $count } may not go
cli-count-waits = { $count } without an answer
cli-count-mistake = { $count } with a mistake in the data
cli-count-open = { $count } not decided
cli-heading-cars = cars
cli-heading-row = row
cli-heading-vin = VIN
cli-heading-to = to
cli-heading-answer = answer
cli-heading-missing = what is missing, or why not
cli-heading-next = next step
cli-heading-who = who
cli-heading-by = by
cli-more-groups = { $count } more kinds of answers, one line a car below

## The demo.

cli-demo-start =
    Tongguan demo: sample dossiers, a SIMULATED maintenance-record system, a SIMULATED licence authority.
    The clock stands at { $day } in China. Nothing here is an official permit.
cli-story-heading = One car on its way out of China: { $trip }, VIN { $vin }
cli-story-gateway = Its listing: { $answer }
cli-story-registry = First registered on { $day }; no theft, mortgage or seizure is on record.
cli-story-inspection = It passed its export inspection on { $day }, at { $km } km.
cli-story-maintenance = The mileages of its { $visits } visits to workshops agree with that (SIMULATED records).
cli-story-destinations = It meets the export rules of China and the import rules of { $market }.
cli-story-clearance = With { $documents } documents and a SIMULATED licence, it may leave until { $day }.
cli-story-verified = It is signed, and was verified offline as customs would do it: VALID.
cli-story-zero-km = A "0-km" car, registered only six months ago and sold as used:
cli-story-clocked = A clocked car, whose odometer was turned back:
cli-story-banned = A car that its destination bans:
cli-demo-end = { $expected } of { $total } dossiers ended as expected; { $certificates } certificates in { $folder }; { $seconds } s
cli-demo-more = Every car: demo --all · every reason: demo --why · in a browser: demo --stay
cli-simulated = SIMULATED authorities: nothing here is an official permit.
