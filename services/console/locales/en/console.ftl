### The pages of the web console.

## Layout and errors

console-skip = Skip to the content
console-sections = Parts of the console
console-language = Language
console-demo = Demo: every company, car and paper here is invented, and the authorities are simulated.
console-no-permit = Nothing here is an official permit.
console-sign-out = Sign out
console-try-again = Try again
console-to-start = To the start
console-unavailable = No answer came. Nothing was decided.
console-outcome-unknown = No answer came. The change may have been made: look before you repeat it.
console-busy = The server is busy. Please try again in a moment.
console-forbidden = Your role does not allow this.
console-not-found = This is not here.
console-refused = This was refused.
console-cross-site-form = The form came from another site. Open the page again and repeat.
console-too-large = The form is too large or did not arrive whole.
console-upload-too-large = One upload takes at most { $megabytes } MB. Send fewer or smaller files, and try again if the connection broke.

## Sign-in

console-sign-in = Sign in
console-sign-in-company = With your company account
console-sign-in-token = With a token
console-use-token = Use this token
console-sign-in-submit = Sign in
console-sign-in-failed = Signing in did not work.
console-token = Token or API key
console-token-invalid = This token does not count, or no longer.
console-token-large = Your token is larger than 3 kB, too large for a browser. Ask your administrator to leave out data such as groups.
console-link-used = This link was used already, or is older than an hour.
console-session-ended = Your session has ended. Sign in again.
console-session-ended-unsaved = Your session has ended, and the form was not saved. Sign in again in this tab to restore what you typed.
console-link-confirm = This link signs in one browser, once.

## Navigation

console-cars = Cars
console-cases = Cases
console-border = Border
console-overview = Overview

## Start page and upload of a list

console-home-title = Where may my cars go?
console-one-car = One car
console-vin = VIN
console-unknown = not known
console-check = Check
console-vin-invalid = A VIN has 17 letters and digits, without I, O and Q.
console-last-lists = Your last lists
console-waiting-cases = Cases that wait for you
console-all-cases = All cases
console-list-title = A whole list
console-list-file = Excel, CSV, JSON or XML file
console-list-hint = With headings in Chinese, English or Russian, up to 50 MB.
console-list-template = Empty list to fill in
console-list-missing = Choose a file with a car list.
console-list-long = These pages show the first 50,000 cars. The workbook has all of them.
console-list-destinations = A car whose row names a destination is also checked for that country.
console-list-settings = Explain the columns
console-list-key = Column with your own reference for each car
console-list-columns = Meaning of columns, one a line
console-list-columns-example = Driven=Mileage
console-list-units = Units of columns, one a line
console-list-units-example = Mileage=miles
console-list-defaults = Values for all cars that state none, one a line
console-list-defaults-example = Category=M1
console-list-refused = The list could not be read
console-list-again = Upload again
console-list-proposals = These settings are proposed and filled in below. Keep those that are true, and choose the file again.
console-own-destination = Its destination
console-provided-that = Provided that
console-derived = Derived from the list
console-list-submit = Upload and check
console-list-read = The list was read
console-to-answers = To the answers
console-notes = How columns were understood
console-line = Line
console-column = Column
console-problem = What is wrong
console-markets = Markets
console-more-markets = All other markets
console-too-many-markets = Choose at most 64 markets.

## Answers for a list

console-answers = Answers for your list
console-list-in-progress = Being checked
console-refresh = Look again
console-incomplete = Cars that wait for a service that was away
console-retry-outages = Try outages again
console-stop = Stop
console-filter = Filter by answer
console-all = All
console-missing-most = Missing most often
console-find = VIN or name
console-market = Market
console-any-market = Best of all
console-sort = Order
console-by-line = As in the file
console-by-deadline = Last good day first
console-show = Show
console-workbook = Save as workbook
console-no-cars = No car fits this filter.
console-car = Car
console-leaving = Leaving China
console-pages = Pages
console-previous-page = Earlier
console-next-page = Next
console-last-day = Last day

## One car

console-car-empty = Type a VIN, or say when the car was first registered.
console-world-map = Markets of the world
console-arrival = Arrival
console-closing = These close next
console-not-registered = The vehicle registry does not know this VIN. Tell more about the car.
console-check-digit-wrong = Its check digit is wrong: look for a typing error.
console-needed-by-markets = { $count } markets ask for this
console-legend = Jump to an answer
console-tell-more = Tell more about this car
console-needs = Needed
console-exporter-steps = What the exporter still does
console-assumed = Assumed

## Odometer

console-odometer = Odometer
console-at-least = It ran at least
console-km = km
console-rolled-back = taken off:
console-chart = Odometer readings over time
console-no-readings = No reading is known.
console-day = Day
console-source = Source
console-records = Repair records
console-simulated-records = invented for a trial, so they say nothing about this car
console-ask-records = Ask the repair records
console-ask-records-hint = Repair shops' readings may be asked for only with a permission. It is kept with the answer.
console-allowed-by = Who allows it
console-by-exporter = the exporter, who holds the car
console-by-owner = the owner
console-by-authority = an authority
console-consent = Number of the permission in your files

## Verification in the browser

console-verify-title = Is this certificate good?
console-verify-public = Anybody may check a certificate, without signing in.
console-verify-here = Check on this device, also without network
console-verify-here-hint = Signature, log, validity and status are checked in this browser. With network, it also asks the issuer. Once you have opened this address, it works without network too:
console-exported-or-presented = The car has left China under this certificate. Only the online check says whether it was presented on arrival before.
console-large-code = Now photograph the large code of the certificate
console-offline = There is no network. The certificate is checked against the keys and the status list that this device keeps.
console-verify-by-server = This browser cannot check a certificate by itself: it is too old, runs no scripts, or the address does not begin with https. The server checks it for you. That needs network.
console-verified-by-server = The server made this check, not this device.
console-keys-of = Keys of
console-root-key = Issuer's root key
console-root-hint = Compare the root key once with what the issuer published elsewhere. This device remembers it.
console-make = Make
console-model = Model
console-verify-link = Check a certificate

## Border

console-no-code = No code was found. Photograph the large code alone, flat and well lit, or paste its text.
console-several-codes = The picture shows the codes of several certificates. Photograph one code alone.
console-picture-too-large = The picture has too many pixels. Crop it to the code, send a JPEG of at most 108 megapixels, or paste the code's text.
console-pictures-busy = Too many pictures are being read. Try again in a minute, or paste the code's text.
console-simulated = SIMULATED: this licence is a test. No real car may leave under it.
console-seen-on-car = In front of you
console-destination = Destination
console-status-of = Status of
console-photograph = Photograph of the signed car
console-decisions = Cases that wait for an officer
console-second-person = Wait for a second person

## Manifests, scanning and customs

console-manifest = A whole ship
console-manifest-hint = Choose the certificates of all cars, and paste the VINs of the manifest.
console-manifest-files = Certificates: pictures, PDFs, pages, or a text with one code a line
console-manifest-codes = Texts of the codes, one a line
console-manifest-vins = VINs on the manifest
console-manifest-vins-first = Without the VINs of the manifest nobody knows whether a car has no certificate.
console-manifest-long = At most 1,500 certificates at once. Use the API for more: VerifyManifest.
console-vins-without = On the manifest without a certificate
console-vins-not-on-manifest = With a certificate, but not on the manifest
console-vins-twice = More than once
console-camera = Photograph the code
console-picture = Picture, PDF or page
console-scan = Scan with the camera
console-scan-hold = Hold the large code flat, so that it fills the picture.
console-scan-read = The code was read. Now compare the VIN on the car.
console-scan-denied = The browser may not use the camera. Allow it in the browser's settings, or choose a picture below.
console-scan-none = No camera can be used here. Choose a picture below.
console-scan-insecure = Browsers use the camera only on addresses with https. Choose a picture below.
console-scan-offline = Without network this browser can not read codes. Choose the certificate's PDF below, or paste the code's text.
console-code-text = Text of the code
console-vin-on-car = VIN on the car
console-compare-more = Compare colour and engine too
console-colour = Colour
console-engine = Last characters of the engine number
console-battery = Last characters of the battery number
console-side-export = It leaves China
console-side-import = It arrives abroad
console-customs = Customs
console-reserved-for = Held for declaration
console-until = until
console-declaration = Number of the export declaration
console-declaration-title = A whole export declaration
console-declaration-exporter = Exporter's unified social credit code
console-declaration-destination-hint = The two letters of the country, such as KZ.
console-declaration-cars = Cars
console-declaration-cars-hint = One car a line: its VIN, or the scanned text of its certificate's code.
console-declaration-not-vins = A VIN has 17 characters, without I, O and Q. Check: { $vins }
console-declaration-check = Check the declaration
console-declaration-check-again = Check again
console-declaration-reserve = Reserve all cars
console-declaration-clear = Clear all cars
console-declaration-cancel = Cancel the reservation
console-declaration-state-open = Not reserved by your office
console-declaration-state-reserved = Reserved by your office
console-declaration-state-cleared = Cleared; the exit is still to be recorded
console-declaration-state-exited = The exit is recorded
console-declaration-refused = The step was refused, and no car was changed. This is how the declaration stands now.
console-declaration-skipped = These cars were left as they were:
console-declaration-licence = The licence:
console-declaration-difference = To compare a car that differs again, or to accept it with a reason, open its certificate. Then check the declaration again.
console-reserve = Reserve
console-consume = Use, once and for ever
console-consume-hint = The car leaves under it. This can not be undone.
console-consume-anyway = Use it all the same, with a reason
console-release = End the hold
console-reason = Reason
console-nothing-to-do = Customs can do nothing with it now.
console-differs = The car differs from the certificate.
console-differences-accepted = The car differs from the certificate. An officer accepted that, for this reason: { $reason }
console-own-reservation = Your office holds the certificate for the declaration { $declaration }.
console-conditions = Conditions, still to be met
console-reserve-anyway = Reserve all the same, with a reason
console-certificate = Certificate
console-link-to-case = Its case

## Cases and licence batches

console-state = State
console-no-cases = No case is here.
console-more-cases = There are more cases than can be searched here. Choose a state or type the whole VIN.
console-deadline = Deadline
console-open = Open
console-make-batch = Apply for one licence for the chosen cars
console-batch-hint = At most 20 cars of one commodity code and destination.
console-choose-cases = Choose at least one car.
console-batch = Licence batch
console-batch-submit = Close and hand in
console-batch-cancel = Give the batch up
console-commodity = Commodity code
console-licence = Licence
console-record-licence = Record the licence
console-case-parked = A service is away. The case goes on by itself.
console-report-pending = The maintenance report of { $provider } is ordered and not ready yet.
console-report-quota = The maintenance report of { $provider } must wait, because a budget or a limit is reached.
console-report-outage = { $provider } gives no maintenance report at present.
console-case-goes-on = The case goes on by itself.
console-commercial-provider = commercial provider
console-missing = What is missing
console-from-whom = from
console-needed-later = Needed later
console-state-and-submit = State and submit again
console-submit-again = Submit again
console-where-else = Where else may it go?
console-suspended = The certificate is suspended.
console-decision = Decision
console-objection-hint = Do you think that this is wrong? Correct the facts or papers and submit again. What a rule leaves open, a licence officer decides; two officers can decide against a rule.
console-also-considered = Also considered
console-differences = Papers that contradict each other
console-documents = Papers
console-attach = Attach a paper
console-attach-hint = A PDF or a picture is stored, and officers can open it. Of any other file only the hash is kept. State what stands on the paper.
console-open-file = Open the file
console-hash-only = no file stored
console-documents-taken-back = Removed or replaced documents
console-sources-of-facts = Who stands behind the facts
console-replaces = In place of
console-replaces-none = no other paper
console-document-missing = Choose the paper's file. It must not be empty.
console-file = File
console-kind = Kind
console-number = Number
console-issuer = Issued by
console-issuer-kind = Kind of issuer
console-issued = Issued on
console-vin-on-document = VIN on the paper
console-sealed = With the issuer's official seal
console-after-sales = The contract has after-sales terms
console-decide = Decide as an officer
console-overrule = Decide against the rules, with a second person
console-waits-for-second = Waits for a second person. Proposed by { $person }
console-outcome-ready = It may leave
console-outcome-refused = It may not leave
console-withdraw = Withdraw the case
console-mandates = Agents
console-mandate-state-confirmed = Reads and prepares this case, and can change the vehicle's record.
console-mandate-state-own-case = Opened this case and prepares it. Once the exporter confirms the mandate or submits the case, the agent also sees the company's data and can change the vehicle's record.
console-mandate-state-waiting = Asks to work on this case, and sees nothing until the exporter confirms.
console-confirm-mandate = Confirm the mandate
console-revoke-mandate = Revoke
console-history = What happened

## Overview

console-by-market = Cases by market
console-by-month = Cases by month
console-by-rule = Refusals by rule
console-month = Month
console-rule = Rule
console-certified = Certified
console-refusals = Refused
console-open-movements = Not deregistered yet
console-open-movements-hint = Cars whose certificate was used must be deregistered in China within two months.
console-overdue = overdue since
console-young-cars = Licence applied for within 180 days of first registration
console-zero-km-corrected = Date corrected
console-days = days
console-none = None.
console-repair-record-sources = Sources of repair records
console-answered = answered

## Inspections

console-inspections = Inspections
console-inspect-new = Inspect a car
console-inspect-hint = With a registered VIN the rest is known. Without network choose the kind of vehicle.
console-as-registered = as registered
console-inspect-kind = The registry does not know this VIN. Choose the kind of vehicle.
console-inspect-offline = There is no network, and this form was never opened on this device. Choose another kind of vehicle.
console-begin = Begin
console-ask-axles = How many axles does this vehicle have? Count them on the vehicle: the form asks for the brakes and tyres of each.
console-axles = Axles
console-drafts = Not finished
console-on-device = On this device, not sent yet
console-send-now = Send now
console-saved-on-device = Kept on this device.
console-saved-offline = There is no network. This is kept on this device and sent as soon as there is one.
console-sending = Being sent
console-sign-in-to-send = Sign in again, then it is sent.
console-no-inspection-body = Your sign-in belongs to no registered inspection body.
console-inspection-body = Inspection body
console-report-number = Report number
console-inspector = Your code
console-inspector-hint = Letters, digits and dashes, never a name.
console-tested-on = Day of the test
console-engine-number = Engine or motor number
console-battery-number = Battery number
console-odometer-shows = Odometer
console-miles = miles
console-curb-mass = Curb mass, kg
console-gross-mass = Gross mass, kg
console-headlamps = Main head lamps
console-top-speed = Top speed, km/h
console-photographs = Photographs
console-photographs-missing = The report lacks these photographs
console-photograph-missing = No photograph yet
console-keep-photograph = keep
console-read-plate = Read the VIN from its plate
console-plate-missing = Photograph the plate with the VIN first.
console-plate-unread = No VIN could be read. Photograph the plate alone, close and well lit, or type the VIN.
console-plate-read = The plate is read as
console-plate-compare = Compare each character with the plate.
console-plate-doubtful = Look closely at place { $positions }
console-plate-same = This is the VIN of the form.
console-plate-differs = The form has another VIN. They differ at place { $positions }
console-plate-unregistered = The registry has no such vehicle.
console-plate-take = Take this VIN
console-checks = Checks
console-checks-hint = Compare the car with its registration certificate. A check that you leave empty sends the report to a person.
console-measured = Measured values
console-measured-hint = Type what the instrument shows, such as 61.5 or 2.5 kN.
console-not-measured = Not measured, because the periodic inspection is valid
console-measured-optional = You may leave these values out if you marked the periodic inspection as valid. The report then names what was not measured.
console-measured-more = More values, where you measured them
console-remark = What was seen
console-unit = Unit
console-is-missing = missing
console-still-missing = Still missing
console-differs-heading = This differs from what the exporter entered
console-differs-question = Check your own entry first. Then look at the registration certificate: does the car differ from it?
console-differs-car = Yes, the car differs. Keep what you read, mark this check as not in order, and send the report. The car then fails:
console-differs-lasting = A wrong engine number bans the export, and only an authority can lift that.
console-differs-typing = No, the car agrees with the certificate. Then the exporter mistyped: ask them to correct their entry, and send the report afterwards. Your draft is saved.
console-read-on-car = Read on the car, and different from the registered data
console-save-draft = Keep for later
console-step-checks = Checks
console-step-values = Values
console-step-report = Report
console-step-next = Next step
console-send-report = Send the report
console-inspection-result = Result of the inspection
console-in-order = In order
console-under-review = A reviewer looks at this report before it counts.
console-test-again = Test again what did not pass
console-test-until = Only these fields must be tested again, until { $date }
console-read-as = Notes on this report
console-next-car = Next car

## Integrators

console-integrator = For programs
console-api-docs = Documentation of the API
console-event-log = Event log
console-request-log = Request log
console-request-log-hint = What your programs asked of the API: every request in a sandbox, elsewhere only those that failed.
console-request-id = Request ID (x-request-id)
console-only-failed = Only failed ones
console-event-kind = Kind begins with
console-newer = Newer
console-older = Older
console-secret-once = Copy this now. A secret is shown only once.
console-create = Create
console-note = Note
console-webhooks = Webhook endpoints
console-webhook-new = New endpoint
console-webhook-url = Address that receives events
console-webhook-kinds = Kinds of events; empty means all
console-webhook-shared = Also sign with a shared secret
console-webhook-test = Send a test event
console-webhook-rotate = New signing key
console-webhook-end = End this endpoint
console-webhook-resend = Send again
console-deliveries = Messages and their attempts
console-next-attempt = next attempt { $time }
console-no-response = no response
console-sandbox = Sandbox
console-sandbox-hint = API keys and test VINs are for sandboxes: tenants whose name begins with sandbox-. This makes a token for one:
console-api-keys = API keys of this sandbox
console-api-key-new = New API key
console-api-key-label = What it is for
console-api-key-roles = What its holder may do
console-revoke = Revoke
console-revoked = revoked
console-test-vins = Test VINs
console-test-vins-hint = Each of them brings about one answer, error or outage.
console-test-effect = What happens
console-badge = Badge for a listing
console-badge-hint = A picture with today's answer. It does not change by itself: make it anew when the answer's last day passes or an event names the car.
console-badge-as-of = As of
console-badge-embed = Put this into the listing's page
console-restored-copy = This is a restored copy. Certificates and invoice numbers are held back. Once the original is stopped, the operator runs: tongguan restore --original-is-stopped
console-data-loss = Data were lost or restored from a backup, so customs gets no release for any car. First enter again the thefts, revocations and cancelled sales since the backup. Then run this command, and report the lost exits again: tongguan restore --acknowledge-loss
console-backup-skipped = The last backup could not be made. Check that its disk is connected and has room.
console-backup-none = There is no backup yet.
console-backup-last = Last good backup: { $time }.
console-backup-same-disk = Backups are kept on the same disk as the data, and are lost if it fails.
console-not-compared = not compared
console-clock-jumped = The date of the computer that runs Tongguan has jumped ahead by more than ten days. If Tongguan was off for that long, all is well. Otherwise correct the date before you enter anything.
