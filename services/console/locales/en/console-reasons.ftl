### Reasons of decisions, findings on certificates and particulars of errors, as the web console shows them.

## Times and particulars

console-time-in-china = { $day }, { $clock } Beijing time
console-time-in-zone = { $day }, { $clock } { $zone }
console-original = Technical details
console-actor-system = automatically
console-back-to-form = Back to the form
console-field-refused = This value was not accepted.
console-evidence-changed = Something that the decision rested on has changed.

## What a rule says about a car

console-result-satisfied = met
console-result-violated = not met
console-result-unknown = not checked yet
console-result-undetermined = a person decides
console-result-open = to do
console-rule-link = Why?
console-rules-await-facts = Rules that can be checked once the missing information is there: { $count }
console-fact-none = none of these
console-car-tasks = Tasks of this car

## Reasons that the service gives itself, by their ids

console-reason-registry-no-vehicle = The car is not registered here yet.
console-reason-inspection-none = The car has no current inspection report yet.
console-reason-inspection-under-review = The inspection report is held for review. Submit again once it is cleared.
console-reason-inspection-referred = A person must decide on the inspection report.
console-reason-ship-by = The last day to ship allows for the time on the way.
console-reason-registry-claimed-by-other-party = Another company has entered this car's VIN, engine number or battery id for a different car. An officer decides.
console-reason-settlement-reopened = An officer has reopened an entry of the car's history on whose settlement this decision relied. An officer must decide again.
console-reason-differs = The documents differ in: { $field }
console-reason-document = { $document }: { $fault }
console-reason-untranslated = A person must check this point.

## Findings on a certificate that say more than its verdict

console-certificate-finding-text-damaged = The code is incomplete or was misread.
console-certificate-finding-signature-mismatch = The content was changed after signing.
console-certificate-finding-revoked = It is revoked for good.
console-certificate-finding-suspended = It is suspended.
console-certificate-finding-presented = It was presented on arrival before.
console-certificate-finding-all-checks-passed = Signature, log, term and status are in order.

## Lists

console-missing-count = Missing: details { $facts }, documents { $documents }
console-violation = { $field }: { $problem }

## Fields of requests, by the last part of their paths

console-field-reason = Reason
console-field-override-reason = Reason
console-field-number = Number
console-field-issuer = Issued by
console-field-issued = Day of issue
console-field-valid-until = Valid until
console-field-vins = VIN
console-field-date = Day
console-field-movement = Declaration number
console-field-declaration-number = Declaration number
console-field-licence-number = Licence number
console-field-quantity = Number of cars
console-field-port = Port of exit
console-field-url = Address

## Maintenance records that no source gave

console-reason-maintenance-not-looked-up = The maintenance records were not looked up.
console-reason-maintenance-from-printout = The maintenance records are known only from the exporter's printout.

## Rules and documents that the packs do not name in every language

console-open-source = Open the source
console-rule-untranslated = The text of this rule is not translated.
console-rule-needs-documents = The rule asks for: { $documents }
console-document-unnamed = { $code }
console-document-named-appraisal = appraisal of the damage
console-document-named-eaeu-emission-test = emission measurement by a laboratory of the Eurasian Economic Union
console-document-named-emission-certificate = emission certificate
console-document-named-filing-approval = approval of the exporter's filing
console-document-named-maintenance-printout = printout of the maintenance records
console-document-named-odometer-explanation = explanation of the odometer readings

## The service's own reasons, by their ids. $text is the best text that the service has for the reader.

console-service-reason = { $id ->
    [CORRECTION-UNCONFIRMED] This was changed after a submission. Attach a new document that shows it. Then an inspection body attests it, or an officer who did not make the change decides.
    [CORRECTION-CONFIRMED] This was changed after a submission, and the change is confirmed.
   *[other] { $text }
}

## Records that keep a car in China: who made the record, and what it says

console-hold-by-authority = An authority's record: { $finding } Only the authority can lift this.
console-hold-in-tenant = Your organisation's record: { $finding } Attach a new document; otherwise, or after a refusal, officers decide.
console-hold-elsewhere = Another organisation's record: { $finding } Officers decide.
console-hold-in-register = The register of bars: { $finding } Officers decide.
console-hold-unordered = A report that the car's holder did not order says: { $finding } Officers of an authority decide.
console-hold-in-reports = The inspection reports show: { $finding } Have the first body test the car again, or an officer decides.
console-hold-cleared = Officers have cleared this record: { $finding }
console-shared-report-number-of = The car { $vin } was submitted with this inspection report number. Correct the number and submit again; otherwise an officer decides.
console-shared-report-number = Another car was submitted with this inspection report number. Correct the number and submit again; otherwise an officer decides.
console-hold-finding-refused = officers refused the export of this car.
console-hold-finding-refusal-proposed = an officer has proposed to refuse the export of this car.
console-hold-finding-revoked = a certificate of this car was revoked.
console-hold-finding-stolen = this car is stolen.
console-hold-finding-seized = this car is seized.
console-hold-finding-scrapped = this car is scrapped.
console-hold-finding-failed-inspection = this car failed an inspection.
console-hold-finding-flood = this car has flood damage.
console-hold-finding-fire = this car has fire damage.
console-hold-finding-structural-damage = the structure of this car is damaged.
console-hold-finding-false-identity = the VIN or the engine number of this car is false.
console-hold-finding-passed-by-other-body = this car did not pass at one inspection body, and then passed at another.
console-hold-finding-exported = this car has left China.
console-hold-finding-certified = this car has a certificate, or has left under one, on that tenant's word alone. A permission revokes that certificate.
console-hold-finding-awarded = an authority has settled a dispute about this car in favour of that tenant.
console-hold-finding-shared-file = the file of the registration certificate or inspection report belongs to another car.
console-hold-finding-shared-number = another car has the same inspection report number.
console-hold-finding-other-facts = this car has other facts, which stand against its export.
console-hold-finding-alarm = an identifier or a reading of this car conflicts with another record.
console-hold-finding-barred-identifier = a barred car with another VIN has an identifier of this car.

## Anomalies in an inspection report, and their review

console-anomaly-kind-unspecified = Something in this report must be checked.
console-anomaly-kind-impossible-pace = One inspector tested more cars than is possible in the time.
console-anomaly-kind-all-pass = Many reports of this body in a row have no failure.
console-anomaly-kind-cloned-values = The measured values are the same as in another car's report.
console-anomaly-kind-odometer-went-back = The odometer shows less than at an earlier reading.
console-anomaly-kind-evidence-reused = Another car's report has the same photograph or document.
console-anomaly-kind-verdict-mismatch = The body's verdict contradicts the measured values.
console-anomaly-kind-vehicle-mismatch = The inspected car differs from the registered one.
console-anomaly-kind-body-suspended = The body was suspended on the day of the test.
console-anomaly-kind-photo-duplicate = A photograph looks like one in another car's report.
console-anomaly-kind-failure-taken-back = The body withdrew or replaced a failed inspection.
console-anomaly-kind-corrected-in-suspension = The body corrected a report while it was suspended.
console-anomaly-kind-items-referred = A person must decide on some items of the report.
console-anomaly-confirmed = confirmed
console-anomaly-dismiss = There is an innocent explanation
console-anomaly-confirm = The suspicion is right
console-anomaly-hint = A reviewer decides this under “To review”. Or the car is inspected again.
console-anomaly-reports = Inspection reports to review
console-anomaly-open = See the reason and the review
console-inspect-anew = Inspect the car again
console-inspection-hand-over = The exporter needs the sealed report, and your body's sealed declaration of no violations. One declaration serves all cars.
console-result-settled = Decided by an officer
console-file-unreadable = The file cannot be read. It may be empty, damaged, protected by a password or too large.
console-hold-finding-false-data = the data or papers of this car are false.
console-reason-registry-vin-check-digit-wrong = The VIN fails its check digit, so one character is wrong. Compare it with the registration certificate.
