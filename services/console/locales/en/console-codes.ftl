### Labels of codes in the web console. An id is a prefix and the code.

## Fields of the form about a car

console-car-fact-first = First registered
console-car-fact-made = Made
console-car-fact-year = Model year
console-car-fact-category = Kind of vehicle
console-car-fact-power = Powertrain
console-car-fact-fuel = Fuel
console-car-fact-euro = Euro emission class
console-car-fact-km = Odometer, km
console-car-fact-sound = No accident, flood or fire damage
console-car-fact-private = Never a taxi, rental or police car
console-car-fact-china = Made in China

## Answers, and the other filters of a list

console-short-answer-mistake = refused
console-short-answer-noted = with notes

## Powertrains

console-powertrain-ice = combustion engine
console-powertrain-mhev = mild hybrid
console-powertrain-hev = hybrid
console-powertrain-phev = plug-in hybrid
console-powertrain-erev = range extender
console-powertrain-bev = electric
console-powertrain-fcev = fuel cell

## Vehicle categories

console-category-m1 = passenger car
console-category-m2 = minibus, up to 5 t
console-category-m3 = bus
console-category-n1 = van or pickup, up to 3.5 t
console-category-n2 = truck, up to 12 t
console-category-n3 = truck, over 12 t

## Fuels

console-fuel-petrol = petrol
console-fuel-diesel = diesel
console-fuel-lpg = LPG
console-fuel-cng = natural gas
console-fuel-electric = electricity

## Emission classes

console-emission-euro-3 = Euro 3
console-emission-euro-4 = Euro 4
console-emission-euro-5 = Euro 5
console-emission-euro-6 = Euro 6

## Steering

console-steering-lhd = left
console-steering-rhd = right

## Damage

console-damage-none = none
console-damage-minor-collision = slight accident
console-damage-collision = accident
console-damage-major-accident = heavy accident
console-damage-rollover = rolled over
console-damage-structural = damaged frame
console-damage-cut-chassis = cut frame
console-damage-flood = flood
console-damage-fire = fire
console-damage-water = water
console-damage-crushed = crushed
console-damage-dismantled = dismantled
console-damage-cyclone = storm
console-damage-hail = hail
console-damage-radiation = radiation
console-damage-theft = recovered after a theft
console-damage-partial-loss = partial loss
console-damage-rebuilt = rebuilt
console-damage-manufacturing-defect = manufacturing defect
console-damage-other = other
console-damage-total-loss = total loss

## Title brands

console-title-brand-none = none
console-title-brand-salvage = salvage
console-title-brand-scrap = scrap
console-title-brand-written-off = written off
console-title-brand-flood = flood
console-title-brand-fire = fire

## Previous uses

console-previous-use-private = private only
console-previous-use-taxi = taxi
console-previous-use-ride-hailing = ride hailing
console-previous-use-driving-school = driving school
console-previous-use-government = government
console-previous-use-military = military
console-previous-use-ambulance = ambulance
console-previous-use-bus-service = bus service
console-previous-use-freight = freight
console-previous-use-racing = racing
console-previous-use-test = test vehicle
console-previous-use-rental = rental
console-previous-use-school-transport = school bus
console-previous-use-police = police

## Kinds of importer

console-importer-company = company
console-importer-sole-trader = sole trader
console-importer-individual = private person

## Purposes of an import

console-purpose-commercial = for sale
console-purpose-own-business = for the importer's business
console-purpose-personal = for personal use
console-purpose-re-export = for re-export

## Facts that are true or false

console-boolean-yes = yes
console-boolean-no = no

## States of a case

console-case-state-officer = waits for an officer
console-case-state-draft = being prepared
console-case-state-submitted = submitted
console-case-state-gathering = being checked
console-case-state-parked = waits for a service
console-case-state-needs-information = something is missing
console-case-state-ready = may apply for the licence
console-case-state-refused = may not leave
console-case-state-licensed = licensed
console-case-state-certified = certified
console-case-state-reserved = at customs
console-case-state-cleared = cleared by customs
console-case-state-exited = left China
console-case-state-deregistered = deregistered
console-case-state-withdrawn = withdrawn
console-case-state-invalidated = invalidated
console-case-state-expired = expired

## Alerts at the border


## Verdicts on a certificate

console-certificate-verdict-valid = The certificate is genuine and valid.
console-certificate-verdict-revoked = The certificate was revoked or suspended.
console-certificate-verdict-expired = The certificate has expired.
console-certificate-verdict-used = The certificate was used already.
console-certificate-verdict-reserved = A customs office holds the certificate for a declaration. If it is your office, check it while signed in as its officer.
console-certificate-verdict-superseded = A newer certificate replaced this one.
console-certificate-verdict-unknown-issuer = Nobody who is trusted signed this.
console-certificate-verdict-not-logged = This is not in the public log: it is no certificate.
console-certificate-verdict-malformed = This is damaged, forged or no certificate.
console-certificate-verdict-stale-status = The certificate is genuine. Its newest status is not known: check again.
console-certificate-verdict-could-not-check = A service is away. Nothing is said about the certificate: check again.
console-certificate-verdict-other-car = Genuine certificate, but for another car.
console-certificate-verdict-exported = The certificate is genuine, and the car is recorded as having left China under it.
console-certificate-verdict-not-exported = No exit from China is recorded under this certificate.

## Events of a case

console-case-event-opened = Opened
console-case-event-document-attached = Paper attached
console-case-event-licence-corrected = Licence number corrected
console-case-event-licence-taken-back = Licence taken back
console-case-event-exit-taken-back = Exit taken back
console-case-event-deregistration-corrected = Deregistration number corrected
console-case-event-deregistration-taken-back = Deregistration taken back
console-case-event-document-removed = Paper removed
console-case-event-batch-returned = Application returned for correction
console-case-event-batch-reopened = Licence batch opened again
console-case-event-mandate-proposed = An agent sent a mandate
console-case-event-mandate-confirmed = Mandate confirmed
console-case-event-mandate-kept = Earlier mandate kept
console-case-event-mandate-revoked = Mandate revoked
console-case-event-submitted = Submitted
console-case-event-gathering = Evidence is gathered
console-case-event-parked = Waits for a service
console-case-event-decided-ready = Decided: it may leave
console-case-event-decided-refused = Decided: it may not leave
console-case-event-decided-needs-information = Asked for more
console-case-event-officer-ready = An officer lets it go
console-case-event-officer-refused = An officer refuses
console-case-event-batched = Put into a licence batch
console-case-event-batch-submitted = Licence applied for
console-case-event-licensed = Licence recorded
console-case-event-certified = Certificate issued
console-case-event-certificate-amended = Certificate replaced
console-case-event-certificate-suspended = Certificate suspended
console-case-event-certificate-reinstated = Certificate valid again
console-case-event-decided-again = Decided again
console-case-event-trip-changed = Trip changed
console-case-event-decided-by-officer = Decided by an officer
console-case-event-override-dropped = The proposal was dropped
console-case-event-override-proposed = An officer proposed to overrule the decision; a second officer must confirm
console-case-event-overridden = Two accounts decided against the rules
console-case-event-suspended = Held back
console-case-event-resumed = Goes on
console-case-event-exited = Left China
console-case-event-deregistration-due = Deregistration is due
console-case-event-deregistration-overdue = Deregistration is overdue
console-case-event-reserved = Held by customs
console-case-event-released = Hold ended
console-case-event-consumed = Certificate used
console-case-event-withdrawn = Withdrawn
console-case-event-invalidated = Invalidated
console-case-event-expired = Expired
console-case-event-deregistered = Deregistered
console-case-event-postponed = Waits for a service
console-case-event-unbatched = Left its licence batch
console-case-event-vehicle-changed = Data of the car changed
console-case-event-evidence-changed = Evidence changed
console-case-event-evidence-changed-after-use = Evidence changed after the certificate was used
console-case-event-evidence-cleared-after-use = The objection after the use of the certificate is gone
console-case-event-inspection-to-confirm = The inspection must be confirmed
console-case-event-inspection-confirmed = Inspection confirmed
console-case-event-car-compared = Compared with the car
console-case-event-declaration-corrected = Declaration corrected
console-case-event-use-undone = Use of the certificate undone
console-case-event-arrived = Arrived abroad
console-case-event-arrival-taken-back = Arrival taken back
console-case-event-import-accepted = Import accepted
console-case-event-import-refused = Import refused
console-case-event-presented-in-other-country = Presented in another country
console-case-event-import-other-car = Another car arrived with the certificate

## States of a certificate

console-certificate-state-live = valid
console-certificate-state-reserved = held by customs
console-certificate-state-used = used
console-certificate-state-revoked = revoked
console-certificate-state-superseded = replaced
console-certificate-state-expired = expired
console-certificate-state-suspended = suspended

## States of a licence batch

console-batch-state-open = being prepared
console-batch-state-submitted = applied for
console-batch-state-licensed = licensed
console-batch-state-cancelled = given up

## Fields in which documents can differ

console-compared-field-vin = VIN
console-compared-field-brand = make
console-compared-field-model = model
console-compared-field-colour = colour
console-compared-field-engine-number = engine number
console-compared-field-owner-name = owner's name
console-compared-field-exporter = exporter
console-compared-field-destination = destination
console-compared-field-first-registered = first registration
console-compared-field-transfer-pending-export = transfer for export
console-compared-field-commodity-code = commodity code
console-compared-field-manufacturer = manufacturer
console-compared-field-manufactured = date of manufacture
console-compared-field-battery-id = battery number

## Sources of the values that differ

console-compared-source-case = this case
console-compared-source-registry = vehicle registry
console-compared-source-inspection = inspection
console-compared-source-contract = export contract
console-compared-source-registration-certificate = registration certificate
console-compared-source-inspection-report = inspection report
console-compared-source-inspection-body-declaration = declaration of the inspection body
console-compared-source-destination-standard-declaration = exporter's declaration
console-compared-source-after-sales-confirmation = after-sales confirmation
console-compared-source-modification-proof = proof of a modification
console-compared-source-mandate = mandate
console-compared-source-invoice = invoice
console-compared-source-contract-translation = translation of the contract
console-compared-source-other-document = another paper

## Kinds of issuer of a document

console-issuer-kind-exporter = exporter
console-issuer-kind-manufacturer = manufacturer
console-issuer-kind-sales-subsidiary = manufacturer's sales company
console-issuer-kind-dealer = dealer
console-issuer-kind-modifier = maker of modified vehicles
console-issuer-kind-inspection-body = inspection body
console-issuer-kind-authority = authority
console-issuer-kind-other = other

## Descriptions of differences

console-difference-spelling = The same, written differently.
console-difference-script = In another script: a person must compare it.
console-difference-precision = They agree, but one of the two is less exact.
console-difference-value = These must be the same.

## Effects of test VINs

console-forced-registry-down = the vehicle registry is away
console-forced-inspection-down = the inspections are away
console-forced-maintenance-upstream-down = the repair records are away
console-forced-rules-down = the rules are away: no market is decided
console-forced-everything-down = everything is away
console-forced-no-record = nobody knows the car
console-forced-outcome-permitted = every market: yes
console-forced-outcome-permitted-until = every market: yes, for 30 days
console-forced-outcome-conditional = every market: yes, with steps
console-forced-outcome-prohibited = every market: no
console-forced-outcome-undetermined = every market: no answer
console-forced-slow = the answer is slow
console-forced-error-quota-exceeded = error: the quota is used up
console-forced-error-peer-unavailable = error: another service is away
console-forced-error-storage-unavailable = error: the database is away
console-forced-error-deadline-exceeded = error: the time has passed
console-forced-error-overloaded = error: too many ask at once
console-forced-error-request-in-flight = error: the same request is being worked on
console-forced-error-internal = error: something is broken
console-forced-case-parked = its case waits for a service
console-forced-case-needs-information = its case misses something
console-forced-case-ready = its case may apply for the licence
console-forced-case-refused = its case is refused

## States of a webhook endpoint

console-endpoint-state-active = active
console-endpoint-state-failing = stopped: nothing was accepted for five days
console-endpoint-state-deleted = ended

## States of a delivery

console-delivery-state-pending = waits
console-delivery-state-delivered = accepted
console-delivery-state-dead = given up

## Verdicts on odometer readings

console-odometer-verdict-consistent = The readings hold together.
console-odometer-verdict-inconsistent-one-reading = One reading contradicts the others, probably a slip of the pen.
console-odometer-verdict-likely-rollback = The odometer was probably turned back.
console-odometer-verdict-meter-replaced = The odometer was replaced.
console-odometer-verdict-no-verdict = The readings allow no verdict.

## Sources of readings

console-reading-source-registration = registration
console-reading-source-inspection = inspection
console-reading-source-headquarters = maker's dealer
console-reading-source-shop = repair shop
console-reading-source-declared = seller or exporter
console-reading-source-telematics = the car itself

## Explanations of suspicious readings

console-explanation-kind-digit-added = a digit too many
console-explanation-kind-digit-lost = a digit is missing
console-explanation-kind-digit-changed = one digit is wrong
console-explanation-kind-digits-swapped = two digits changed places
console-explanation-kind-miles-as-km = miles written as kilometres
console-explanation-kind-km-as-miles = kilometres written as miles
console-explanation-kind-wan-km = written in ten thousands
console-explanation-kind-copied = copied from another visit
console-explanation-kind-sentinel = no reading, only a filler
console-explanation-kind-meter-replaced = the meter was replaced
console-explanation-kind-wrong-car = perhaps of another car
console-explanation-kind-rollback = later readings are lower
console-explanation-kind-too-fast = faster than any car runs
console-explanation-kind-date-impossible = the day can not be right
console-explanation-kind-unreadable = could not be read
console-explanation-kind-within-tolerance = a little lower than before
console-explanation-kind-unexplained = contradicts the others

## Outcomes of a lookup of repair records

console-lookup-outcome-found = found
console-lookup-outcome-found-partial = found in part
console-lookup-outcome-no-record = there is none
console-lookup-outcome-not-authorised = not authorised
console-lookup-outcome-auth-pending = the permission is being examined
console-lookup-outcome-unsupported = not covered by the source
console-lookup-outcome-off-hours = the source is closed now
console-lookup-outcome-upstream-down = the source gave no answer
console-lookup-outcome-quota = the quota is used up
console-lookup-outcome-bad-input = the source refused the question

## Health of a source of repair records

console-source-state-up = answers
console-source-state-degraded = often fails
console-source-state-down = gives no answer
console-source-state-off-hours = closed now
console-source-state-unknown = not known

## Categories of trailers

console-category-o1 = trailer, up to 0.75 t
console-category-o2 = trailer, up to 3.5 t
console-category-o3 = trailer, up to 10 t
console-category-o4 = trailer, over 10 t

## Powertrain of trailers

console-powertrain-none = none: a trailer

## Fuels in an inspection report

console-inspected-fuel-petrol = petrol
console-inspected-fuel-diesel = diesel
console-inspected-fuel-cng = natural gas, compressed
console-inspected-fuel-lng = natural gas, liquid
console-inspected-fuel-lpg = LPG
console-inspected-fuel-methanol = methanol
console-inspected-fuel-hydrogen = hydrogen

## Colour letters of GA/T 24

console-colour-code-a = white
console-colour-code-b = grey or silver
console-colour-code-c = yellow
console-colour-code-d = pink
console-colour-code-e = red
console-colour-code-f = purple
console-colour-code-g = green
console-colour-code-h = blue
console-colour-code-i = brown
console-colour-code-j = black

## Findings of an inspector

console-finding-conforming = in order
console-finding-nonconforming = not in order
console-finding-not-applicable = does not apply

## Verdicts on an inspection

console-inspection-verdict-passed = Passed
console-inspection-verdict-passed-with-warnings = Passed, with remarks
console-inspection-verdict-referred = A person must decide
console-inspection-verdict-failed = Failed

## Verdicts on an inspected item

console-item-verdict-pass = in order
console-item-verdict-warn = remark
console-item-verdict-refer = a person decides
console-item-verdict-fail = failed
console-item-verdict-recorded = recorded
console-item-verdict-not-applicable = has none
console-case-event-terms-changed = Terms of sale changed
console-case-event-sale-cancelled = Sale cancelled
console-inspection-verdict-damage-found = Damage found; conformity with the export standard is not established
console-inspection-basis = The result follows the limits of GB 7258 and other general standards. Conformity with WM/T 8 or 9 is the inspection body's own statement.
console-inspection-basis-label = Basis
console-case-event-licence-amended = Licence amended
console-case-event-price-changed = Price changed
console-case-event-history-settled = An entry of the history was settled
console-case-event-exit-corrected = Exit corrected
console-case-event-history-reopened = A settled entry was reopened
