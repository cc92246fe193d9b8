### The web console's pages for papers, licences, certificates, exit, deregistration, buyers, inspectors and officers.

## Chosen cars

shipping-selected = Selected:
shipping-select-all = Select all
shipping-contract = Contract
shipping-exporter = Exporter
shipping-to-cars = To the cars
shipping-to-batches = To the licences
shipping-too-many-cars = Choose at most { $most } cars at once.
shipping-no-cars-for-step = No car can take this step now
shipping-cars-failed = Cars that could not be done: { $count }. The reason stands beside each.
shipping-cars-succeeded = Cars that are done: { $count }.
shipping-day-in-future = This day is in the future. Enter today or an earlier day.

## Confirmations, by the step that was done

shipping-done-batches = The cars were split into batches: { $count }. Download their papers below.
shipping-done-licences = Licences entered: { $count }.
shipping-done-exits = Exits reported: { $count }. Deregister these cars within two months.
shipping-done-deregistrations = Deregistrations reported: { $count }. These exports are complete.
shipping-done-values = The values are saved.
shipping-done-scan = The sealed scan is attached.
shipping-done-withdrawal = The link is withdrawn and no longer opens.

## Commodity codes

shipping-confirm-codes = Confirm the commodity codes
shipping-confirm-codes-lead = The codes are proposed from powertrain, engine size and seats. Check them: customs decides which is right.
shipping-proposed-code = Proposed code
shipping-other-code = Or another code
shipping-no-proposal = There is no proposal for this car. Enter the code from your customs broker.
shipping-choose-code = Choose the code that fits this car
shipping-all-have-codes = Every car has its commodity code
shipping-code-candidate = { $code } { $goods } ({ $confidence })
shipping-confidence-high = high confidence
shipping-confidence-medium = medium confidence
shipping-confidence-low = low confidence: ask your broker
shipping-dangerous-goods = Dangerous goods at sea: { $number }, { $name }

## Papers

shipping-papers = Papers
shipping-scan-file-name = Sealed scan
shipping-report-file-name = Inspection report
shipping-make-papers = Papers to print
shipping-papers-are-drafts = Check and seal each paper. An invoice or a packing list gets its number when you issue it, and stays as it was issued. A download changes nothing.
shipping-papers-unavailable = The papers cannot be read now. Open this page again later.
shipping-papers-next = Print the declaration, seal it and upload its scan. A young car also needs its maker's letter. Then submit the cars.
shipping-submit-cars = Submit the cars
shipping-choose-contract = Papers are written for one contract and destination. Choose one:
shipping-download-papers = Download all (ZIP)
shipping-pdf-english = PDF with English
shipping-pdf-russian = PDF with Russian
shipping-paper-ready = ready to print
shipping-paper-sealed = sealed scan attached
shipping-paper-incomplete = values missing
shipping-paper-not-offered = not offered
shipping-paper-outdated = outdated
shipping-paper-lacks = Missing: { $values }
shipping-paper-change = { $value }: printed as “{ $printed }”, now “{ $current }”
shipping-paper-values = Values that only the papers need
shipping-save-values = Save
shipping-complete-company = Complete the company
shipping-complete-contract = Complete the contract
shipping-complete-cars = Complete the cars
shipping-paper-preview = Preview
shipping-paper-issued = issued
shipping-revision = revision { $revision }
shipping-paper-details = Shipment, numbers and names
shipping-paper-details-lead = Only the fields that you change are saved. Empty a field to remove what was entered.
shipping-other-values = Numbers and other values
shipping-for-each-car = For each car
shipping-cars-differ = The cars have different values. An entry here replaces them all.
shipping-too-many-for-grid = Choose at most { $most } cars to change the values of single cars.
shipping-print-number = Print number at the foot of the page
shipping-newest-print = the newest print
shipping-print-first = This paper was not printed here yet. Download it, seal it, and upload the scan of that print.
shipping-open-scan = Open the scan
shipping-scan-file = Scan (PDF or picture)
shipping-upload-sealed = It bears the seal: upload
shipping-outlet-provider = Service outlet named in the letter
shipping-outlet-address = Its address
shipping-inspection-reports = Inspection reports: { $count }

## Licence batches

shipping-licences = Licences
shipping-licences-lead = One licence covers one batch, and one customs declaration clears it.
shipping-form-batches = Form licence batches
shipping-form-batches-lead = A licence covers at most 20 cars with one contract, destination and commodity code. The chosen cars are split accordingly.
shipping-form-batches-empty = A car can join a batch once its data and documents have passed the check.
shipping-form-batches-button = Form the batches
shipping-already-in-batch = It is in a batch already.
shipping-not-ready = It has not passed the check yet.
shipping-no-batches = No batches here
shipping-batch-name = { $count ->
    [one] { $destination } · { $car }
   *[other] { $destination } · { $count } cars, first { $car }
}
shipping-schedule = Cars of the batch
shipping-batch-next-apply = Download the papers, and apply for the licence at the commerce authority.
shipping-batch-next-enter = Enter the licence as soon as it is issued.
shipping-batch-next-exit = The licence is entered. Report the exit once the cars have cleared customs.
shipping-batch-none-to-leave = No car of this batch waits to leave.
shipping-batch-applied = I have applied
shipping-batch-cancel-hint = The cars can then join another batch.
shipping-not-a-licence-number = A licence number has the year, the issuing body and six characters, such as 26-65-123456.
shipping-not-a-declaration-number = A declaration number has 18 digits.
shipping-not-a-deregistration-number = Enter the whole number of the document: at least six characters, with digits.
shipping-correct-number = Save the right number
shipping-correct-or-take-back = Correct or take back
shipping-correct-licence = Correct the licence
shipping-correct-licence-hint = Each car is checked again, and gets a new certificate. The old ones stop being valid, so send the new ones to whoever has them.
shipping-correct-licence-by-officer = Only the authority that recorded this licence can correct it.
shipping-correct-licence-used = A certificate of this licence is used, reserved or suspended. Take the exits back, or settle the suspension; then the licence can be corrected.
shipping-take-back-licence = Take the licence back
shipping-take-back-licence-hint = For a licence that belongs to other cars, or has wrong dates. The certificates are revoked, and the batch waits for its licence again.
shipping-done-licence-corrected = The licence number is corrected. Each valid certificate was replaced by a new one.
shipping-done-licence-taken-back = The licence is taken back, and its certificates are revoked.
shipping-correct-exit = Correct the exit
shipping-correct-exit-hint = It changes for all cars that left under licence { $licence }.
shipping-correct-exit-none = No exit is reported for these cars.
shipping-correct-exit-by-customs = Customs records exits here, so only its officers can correct one.
shipping-correct-exit-several = To correct a declaration number, choose the cars of one licence.
shipping-take-back-exit = Take the exit back
shipping-take-back-exit-hint = For the cars named above, if they did not leave, or left on another day. Their certificates count as unused, and the history keeps the report.
shipping-take-back-exit-deregistered = Take the deregistration back first.
shipping-correct-deregistration = Correct the deregistration
shipping-correct-deregistration-none = No deregistration is reported for these cars.
shipping-correct-deregistration-several = To correct a number, choose the cars of one document.
shipping-take-back-deregistration = Take the deregistration back
shipping-take-back-deregistration-hint = For the cars named above, if they are still registered, or the day is wrong. Their deregistration is due again.
shipping-take-back-deregistration-by-officer = Only a reviewer can take a deregistration back, such as the person who set up your company.
shipping-batch-remove = Take out of the batch
shipping-batch-remove-hint = The batch's quantity falls by one. Print its papers again; if you have applied, change the application too.

## Entering a licence

shipping-enter-licence = Enter the licence
shipping-enter-licence-lead = Copy each number from the issued licence, and compare the number of cars. Leave a batch empty if its licence has not come yet.
shipping-save-licence = Save the licence
shipping-licence-number-hint = Code { $code }, first car { $vin }.
shipping-licence-number-missing = Enter the number of at least one licence.
shipping-licence-shared = For all these licences
shipping-licence-lapsed-papers = An ended report or a void paper
shipping-licence-override-reason = Why the licence is entered all the same
shipping-licence-override-hint = Needed only if a car's inspection report has ended, or its signed contract, invoice or packing list is void or replaced. The car's history keeps the reason. To mend the paper instead, take the car out of the application.
shipping-licence-issuer = Issuing authority
shipping-licence-valid-until-hint = If empty: six months, and not past 31 December.
shipping-licence-refused = This licence does not fit. Its number must be new here. It must be valid today and on the contract's day of departure, for at most six months, and not past 31 December.
shipping-batch-refused = A car of this batch may not be exported on the day of the application. Open the batch and look at its cars.
shipping-officer-records-licence = An officer of the authority enters the licence.
shipping-no-waiting-batches = No batch waits for its licence
shipping-reported-by-exporter = The certificates will say that the exporter reported the licence.

## Certificates

shipping-certificates = Certificates
shipping-certificates-lead = Each car gets its certificate as soon as its licence is entered.
shipping-no-certificates = No certificates yet
shipping-no-certificates-hint = Form a licence batch, and enter the licence that you receive.
shipping-issuing = Certificates are being issued.
shipping-download-certificates = Download the certificates
shipping-download-pdf = Download PDF
shipping-certificate-ends = Valid until
shipping-newer-certificate = Open the new certificate
shipping-deregister-by = Deregister the car by { $day }.
shipping-certificate-state-live = The certificate is valid for one exit from China.
shipping-certificate-state-reserved = Customs holds the certificate for a declaration.
shipping-certificate-state-used = The certificate is used: the car is recorded as having cleared Chinese customs.
shipping-certificate-state-revoked = The certificate is revoked, and proves nothing any more.
shipping-certificate-state-superseded = A newer certificate has replaced this one.
shipping-certificate-state-expired = The certificate has expired. The car cannot leave under it, but an exit by its last day can still be entered.
shipping-certificate-state-suspended = The certificate is suspended, because something that it rests on has changed. The car cannot leave until that is resolved.

## Exit and deregistration

shipping-report-exit = Report the exit
shipping-report-exit-lead = Enter the declaration of each licence whose cars have left, and leave the others empty. One licence serves one declaration, so a car that stays behind needs a new licence. This uses the certificates; a wrong report can be taken back. It does not check that your papers are complete.
shipping-report-exit-empty = A car needs a valid certificate first. It gets one when you enter its licence.
shipping-report-exit-button = The cars have left
shipping-customs-records-exit = On this platform, customs records the exit. You need not report it.
shipping-record-exit = Record the exit
shipping-declaration-of-licence = Licence { $licence }, cars: { $count }
shipping-declaration-missing = Enter the declaration number of at least one licence.
shipping-exit-day = Day of exit
shipping-port-hint = If empty: the customs office of the contract.
shipping-already-left = It has left already.
shipping-no-valid-certificate = There is no valid certificate.
shipping-report-deregistration = Report the deregistration
shipping-report-deregistration-lead = A car is deregistered at the vehicle office within two months of its exit.
shipping-report-deregistration-empty = Report the exit of a car first.
shipping-report-deregistration-button = The cars are deregistered
shipping-deregistration-day = Day of deregistration
shipping-deregistration-document = Number of the deregistration document
shipping-deregistration-document-hint = For every chosen car that has no number of its own below.
shipping-deregistration-own-documents = A number for each car
shipping-already-deregistered = It is deregistered already.
shipping-not-left = Its exit is not recorded yet.
shipping-registry-not-told = The export is complete, but the car's record does not show the deregistration yet. Send the form again.

## The buyer's link

shipping-buyer-link = Link for the buyer
shipping-buyer-link-lead = Whoever has the link sees inspection, odometer history, charges, certificate, shipment and where the car is. The page shows no person, plate or contract.
shipping-buyer-language = The buyer's language
shipping-link-term = Valid for
shipping-body-unconfirmed = not confirmed here by an authority
shipping-link-without-charges = Leave out the import charges
shipping-link-without-charges-hint = A reader can work out the price of the car from its duty and taxes.
shipping-link-downloads = The buyer may download
shipping-link-downloads-hint = A paper appears once you have issued it, with all its cars and prices. The report shows the plate, the photographs and the inspector's code.
shipping-file-inspection-report = Inspection report with photographs
shipping-file-proforma-invoice = Pro forma invoice
shipping-file-invoice = Commercial invoice
shipping-file-packing-list = Packing list
shipping-file-sales-contract = Sales contract
shipping-contract-hint = Issue the contract, have both parties sign it, and upload the scan here. Only that scan counts for the licence. If you use a contract of your own, you need nothing on this page.
shipping-contract-submitted-hint = A revision takes the earlier scan off the cars whose licence you have not applied for. They leave their batch. Upload the signed revision, and submit them again.
shipping-contract-terms = Change the buyer or the terms
shipping-contract-clauses = Change the clauses of this contract
shipping-contract-to-sign = To be signed
shipping-enter-clauses = Enter the company's clauses
shipping-upload-signed = Both parties have signed: upload
shipping-void-contract-hint = This cannot be undone, but you can issue the contract again. A scan that you uploaded stays with the cars until you replace it.
shipping-buyer-files = Documents
shipping-buyer-file-pending = being prepared
shipping-buyer-file-gone = This document is not available now. Go back to see what is.
shipping-shipment = Shipment
shipping-shipment-stated = As stated by the exporter.
shipping-vessel = Vessel, train or truck
shipping-container = Container
shipping-waybill = Bill of lading or waybill
shipping-link-hides-charges = without charges
shipping-days = { $count } days
shipping-create-link = Create the link
shipping-copy-links = Copy it now: a link is shown only once
shipping-preview-link = See what the buyer sees
shipping-links-of-car = Links of this car
shipping-link-created = Created
shipping-withdraw-link = Withdraw
shipping-link-withdrawn = withdrawn
shipping-withdraw-hint = To withdraw a link, open this page for its car alone.

## The buyer's page

shipping-buyer-link-ended = This link has expired or was withdrawn. Ask the seller for a new one.
shipping-buyer-try-later = The car cannot be shown now. Try again in a few minutes.
shipping-buyer-link-ends = This link opens until { $time }.
shipping-buyer-incomplete = Some information cannot be read now, and is missing here. Try again later.
shipping-buyer-no-inspection = There is no inspection report to show yet.
shipping-buyer-no-certificate = The certificate is issued after the export licence.
shipping-buyer-file-title = State of your cars
shipping-buyer-file-day = As of { $day }. This file does not change afterwards.
shipping-buyer-file-see-warning = Read the warning below.
shipping-buyer-stage-preparation = The car is in China. Its papers are being prepared.
shipping-buyer-stage-inspection = The car is in China, and waits for its inspection.
shipping-buyer-stage-licence-application = The car is in China, and waits for its export licence.
shipping-buyer-stage-licensed = The car has its export licence. Its exit is not recorded yet.
shipping-buyer-stage-exited = The car has cleared Chinese customs.
shipping-buyer-stage-deregistration-due = The car has cleared Chinese customs.
shipping-buyer-stage-done = The car has left China, and is deregistered there.
shipping-buyer-stage-refused = The car may not be exported to this country.
shipping-buyer-stage-closed = This export has ended without the car leaving.
shipping-buyer-certificate-expired = The certificate has expired, and no exit is recorded so far. Ask the seller whether the car has left.
shipping-milestone-inspection = Inspection
shipping-milestone-licence = Export licence
shipping-milestone-exit = Exit from China
shipping-milestone-arrival = Arrival
shipping-planned = planned by the exporter: { $day }
shipping-buyer-exit-reported = The exporter reports that the car has left China.
shipping-reading-entered = Typed in by the exporter, who names this source: { $source }. Nobody has confirmed it.
shipping-reading-inspected = read by the inspection body
shipping-date-attested = confirmed by another party
shipping-date-declared = the exporter's word
shipping-link-headline = The buyer will read: { $headline }
shipping-battery-health = Battery health
shipping-damage = Damage found
shipping-odometer-history = Odometer history
shipping-kilometres = { $number } km
shipping-reading-disputed = An earlier reading is higher.
shipping-reading-went-back = The odometer went back
shipping-reading-taken-back = This reading was taken back.
shipping-reading-settled = This reading was settled as a mistake.

## Inspectors

shipping-waiting-cars = Cars that wait for you: { $count }
shipping-no-waiting-cars = No car waits for you. Cars appear here when an exporter orders their inspection.
shipping-plate = Plate
shipping-client = Client
shipping-inspect = Inspect
shipping-sent-reports = Latest reports
shipping-report-replaced = withdrawn or replaced
shipping-report-in-review = under review
shipping-print-report = Print the report
shipping-attestation = Only if you compared it yourself with the car and its registration certificate:
shipping-steering = Steering wheel

## Officers

shipping-desk = Waiting for review
shipping-desk-batches = Batches that wait for a licence
shipping-desk-suspended = Suspended certificates
shipping-desk-differing = Cars that differ from their certificates
shipping-desk-empty = Nothing waits for you
shipping-desk-empty-hint = Batches appear here once they are applied for, and cars once a rule leaves a question to a person.
shipping-desk-incomplete = There are more records than this page searches. Older ones may be missing.
shipping-waits-since = Waits since

## Details of papers and certificates

shipping-value-of-model = For all { $count } cars of the model { $model }. If one differs, open the papers of that car first.
shipping-papers-next-submit = The sealed papers are there. Submit the cars.
shipping-batch-papers-hint = The licence application, its annex and the customs declaration are on the page of each licence batch.
shipping-conditions = Documents that are still needed
shipping-day-too-early = This day is too early. The exit cannot precede the certificate, nor the deregistration the exit.
shipping-exit-day-by = The certificate covers an exit up to { $day }. A car that had not left by then needs a new licence.
shipping-exit-afterwards = entered after the certificate expired
shipping-newer-case-open = This car has a newer case. If it left under the earlier certificate, withdraw the newer case first.
shipping-paper-not-issued = not issued
shipping-paper-void = void
shipping-paper-erased = copies erased
shipping-paper-to-revise = to be revised
shipping-paper-changed = Changed since: { $values }
shipping-paper-without-cars = The sales of all its cars have ended. Void it.
shipping-paper-more = Other files and actions
shipping-paper-number = Number
shipping-paper-total = Total
shipping-complete-paper = Add the values
shipping-issue = Issue (cars: { $count })
shipping-revise = Issue a revision
shipping-add-to-paper = Revise it to add the other cars ({ $count })
shipping-first-issue = first issue
shipping-void = Void
shipping-void-reason = Reason for voiding
shipping-void-hint = This cannot be undone. An invoice takes its packing lists with it, and its number is not used again.
shipping-done-issue = The paper is issued.
shipping-done-void = The paper is void.
shipping-issued-papers = Issued invoices
shipping-no-issued-papers = None is issued yet. Tick cars in the list, and open their papers.
shipping-archive-note-missing = Missing papers
shipping-archive-note-warnings = Check before sending
shipping-archive-note-more-cars = Papers that cover more cars
shipping-archive-more-cars = { $paper } { $number } covers more cars than this licence. Cars on the paper: { $all }. Of these, on this licence: { $own }.
shipping-archive-no-scan = This scan is erased, or you may not download it.
shipping-archive-no-scans = This archive has no scans, because you may not open them.
exporter-invoice = Invoice
exporter-licence-number = Licence number
exporter-declaration-number = Declaration number
exporter-exit-day = Day of exit
exporter-export-cars = Export to Excel
exporter-export-too-many = A workbook holds at most { $most } cars. Choose a stage or a contract first.
exporter-contract-buyer-tax-number = Tax number of the buyer
exporter-contract-new-buyer-hint = The same buyer keeps links and papers. For another buyer, licensed cars stay with the old one, and the links of the others stop opening.
exporter-contract-saved = The contract is saved
exporter-outcome-warnings = Saved, with warnings
exporter-move-papers = The buyer's links end, and the invoice and packing list are revised without the car, or voided. Freight, shipment and shipping documents stay with the old sale. For a new price alone, use "Change the price" on the car's page.
exporter-move-licensed = Revoke the certificate for good. The car stays on its licence until I have the authority amend it, and needs a new one.
exporter-move-after-exit = This car has left, so its sale cannot be cancelled. If you reported its exit by mistake, take that back first.
exporter-sale-cancelled = The exporter cancelled this sale after the licence. Its certificate is no longer valid.
exporter-file-documents = File shipping documents
exporter-file-documents-lead = The files are kept with each chosen car. They change neither its check nor its certificate.
exporter-filed-documents = Shipping documents
shipping-keep-on-paper = Revise it to remove the cars that are not chosen ({ $count })
shipping-issue-own-list = Issue another for the chosen cars only ({ $count })
shipping-licence-has-cancelled-car = The sale of { $vin } was cancelled, but the licence still counts it. Before you declare the other cars, ask the authority whether it must amend the licence.
exporter-change-price = Change the price
shipping-register-unreviewed = A service does not answer, so this list cannot show which papers are due for revision.
shipping-link-former-buyer = For a former buyer
shipping-take-back-confirm = Revoke the certificates of all cars listed above ({ $count }) for good.
shipping-amend-licence = Enter an amendment of the licence
shipping-amend-lead = Enter what the authority has amended in licence { $number }, and leave the rest empty. The exporter first corrects the contract, the price or the VIN. No certificate is revoked here.
shipping-amend-by-officer = The authority that recorded this licence enters its amendment. Correct the contract, the price or the VIN, and then ask it.
shipping-amend-nothing = Enter at least one amended value.
shipping-amend-other-name = The contract has another name. Check the spelling, or first correct the contract as "the same buyer".
shipping-amend-other-price = A price differs from the one shown below its field. Check it, or first change the price on the car's page.
shipping-amend-quantity = New quantity
shipping-amend-quantity-hint = Cars on the licence: { $licensed }. Cars that still hold it: { $remaining }.
shipping-amend-vin-hint = The car must have passed its check again, and be in no other batch.
shipping-done-licence-amended = The amendment is entered.
shipping-done-applications = Batches marked as applied for: { $count }.
shipping-file-certificate = Certificate
