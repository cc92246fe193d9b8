### Refusals of the API. Each `ErrorReason` has a text that says what is wrong and what to do next.

## Any service

refusal-invalid-fields = Some fields are missing or wrong. Correct each named field, and send the request again.
refusal-unauthenticated = The request has no valid token or key. Sign in again, or send a valid token.
refusal-scope-missing = Your role does not allow this step. Ask your administrator for a role that allows it.
refusal-not-found = Nothing with this name or number was found. Check the spelling, and that you use the right account.
refusal-already-exists = This record exists already. Open the existing record, or use another name or number.
refusal-idempotency-key-reused = This request id was already used for a different request. Send the request with a new id.
refusal-request-in-flight = The same request, or another change of the same data, is still running. Repeat the request unchanged in a moment.
refusal-etag-mismatch = The record changed after you read it. Load it again, and repeat your change.
refusal-illegal-transition = This step is not possible in the record's current state. Load the record again, and take one of the steps that it allows.
refusal-page-token-invalid = The position in the list is damaged or belongs to another query. Start again from the first page.
refusal-storage-unavailable = The database cannot be reached at the moment. Repeat the request unchanged in a moment.
refusal-peer-unavailable = A service did not answer; this is no decision about the car. Repeat the request in a moment.
refusal-deadline-exceeded = The answer was not ready in time. Repeat the request with the same request id, and allow more time.
refusal-internal = The service has an internal fault. Tell the operator the time and the id of the request.
refusal-not-implemented = This installation does not support the call in this form. Compare method and address with the reference at /docs.
refusal-message-too-large = The request is too large. Send the data in smaller parts.
refusal-quota-exceeded = A limit of your account is reached. Wait and try again, or delete entries that you no longer need.
refusal-second-person-required = This step needs two different people, and a program does not count as one. Ask a second person to confirm it.
refusal-overloaded = The service is overloaded. Try again later, with growing pauses.
refusal-message-unreadable = The request cannot be read. Build it as the reference at /docs describes.

## Registry

refusal-vin-taken = This VIN is already registered. Amend the registered vehicle instead.
refusal-transfer-already-pending = The vehicle is already marked as transferred pending export. If that is a mistake, ask an officer to undo the entry.
refusal-exporter-not-filed = The exporter has no valid filing for the export of used cars. State the exporter's valid filing.
refusal-vehicle-deregistered = The vehicle is deregistered and cannot be changed. If that is a mistake, ask an officer to undo the deregistration.
refusal-odometer-went-back = The odometer reading is lower than an earlier one, and is kept as disputed. Check value and unit, or state why it is lower.
refusal-encumbrance-lifted = This encumbrance is already lifted. You do not need to lift it again.
refusal-not-a-used-car = Vehicles of this kind do not count as used cars for export. Check the vehicle type; if it is right, this procedure does not apply.
refusal-import-gap = Earlier rows of this import are missing. Continue with the first missing row.
refusal-identity-not-living = The number to be replaced is not a current number of this vehicle. Name one that the vehicle has now.
refusal-recorded-by-authority = An authority recorded this entry, and only an authority can change it. Ask the authority to make the change.

## Inspection

refusal-body-not-accredited = The inspection body was not accredited for this test on that day, or is suspended. Use a body whose accreditation covers the test.
refusal-verdict-mismatch = The verdict of the report does not follow from its measured values. Check the values and the verdict.
refusal-vehicle-mismatch = The vehicle in the report differs from the registered vehicle. Compare the car with its registration certificate. If they differ, mark that check as not in order. If they agree, ask the exporter to correct its entry.
refusal-inspection-not-current = This report was withdrawn or replaced. Use the current report.
refusal-evidence-refused = A file is missing, too large, or not of its stated type. Check the file, and upload it again.
refusal-report-incomplete = The report lacks items that Tongguan's catalogue asks for. Report each named item. Measured values may be left out if the report states that the periodic inspection is valid.
refusal-not-the-body = You do not belong to the inspection body that the request names. Ask that body to send it.
refusal-signature-refused = The signature of the report is missing or invalid. Get the canonical report by a dry run, and sign it with a valid key of the inspection body.
refusal-vehicle-not-registered = The vehicle of this report is not in the registry. Check the VIN, or register the vehicle first.

## Maintenance records

refusal-consent-required = Maintenance records can only be looked up with consent. Send the owner's consent or the exporter's mandate.
refusal-operation-done = The operation has ended, and cannot be changed or cancelled. Read its result, or start a new one.
refusal-consent-expired = The consent is not valid today, or ended before the sources answered. Send a consent that is valid today.
refusal-source-unknown = There is no source of maintenance records with this id. Choose one from the list of sources.
refusal-sources-down = The sources of maintenance records do not answer at the moment. Look again later: the lookup continues by itself.
refusal-lookup-expired = The sources did not answer in time, so nothing was decided. Start the lookup again.

## Markets and their rules

refusal-market-unknown = There are no rules for this market. Check its code, or choose one from the list of markets.
refusal-pack-refused = The rule pack has errors. Correct each listed problem, and send the pack again.
refusal-pack-version-not-rising = The rule pack is not newer than the current one. Give it a higher version or a later effective time.
refusal-notice-too-short = The rules would take effect within the notice period. Choose a later time, or publish them as an emergency with a reason.
refusal-impact-report-missing = There is no impact report for exactly this rule pack. Simulate the pack, and name the resulting report.
refusal-pack-unknown = This market has no rule pack with this digest. Read the market to find the pack in force.
refusal-tenant-may-not-publish = Your organisation may not publish rules, because they apply to everybody. Ask the rule editors, or ask the operator to admit your organisation.
refusal-rates-jump = The file has exchange rates that are far from those in use. Check it, and confirm the rates if they are right.
refusal-scheduled-change-lost = The rule pack lacks changes that are already confirmed for a later date. Copy these rules into it, or state that it takes them back.
refusal-impact-report-empty = The impact report covers none of the recorded decisions. Simulate the pack again.

## Cases and certificates

refusal-case-open = This VIN already has an open case. Continue with that case.
refusal-not-exporter-of-record = Only the exporter who is recorded for this vehicle may do this. Ask that exporter to take the step.
refusal-documents-contradict = The documents contradict each other or the registry. Correct each listed difference.
refusal-batch-rule = The request breaks a rule for licence batches. Correct the listed problems, or open another batch.
refusal-certificate-reserved = The certificate is reserved for another movement or by another organisation. Wait until the reservation is released or expires.
refusal-certificate-used = The certificate was already used, and can be used only once. If that was a mistake, ask customs to undo the use.
refusal-certificate-not-live = The certificate is revoked, suspended, replaced or expired. Check its state, and ask the exporter for a valid one.
refusal-return-refused = A used car that has cleared export cannot be returned. Check that you chose the right car.
refusal-rule-prohibits = A rule prohibits the export, or a requirement of the licence is not met. Correct the facts, or ask two officers for an override; only an authority overrides a ban.
refusal-licence-rule = The licence does not match the batch or the rules. Check its number, quantity and dates, and the declaration.
refusal-reservation-not-held = This reservation is not valid for the certificate now. Reserve the certificate again.
refusal-override-differs = The pending override has another outcome. Confirm that outcome, or leave the override pending.
refusal-mandate-missing = An agent needs the exporter's mandate to prepare a case. Send a sealed mandate that names this agent, covers preparing and is valid today.
refusal-log-barred = The stored transparency log differs from the one that a witness saw, so no certificate is issued or used. Ask the operator to restore the log.
refusal-certificate-not-used = The certificate was not used yet; a reservation is not enough for an exit. Use the certificate first, then record the exit.
refusal-vehicle-exported = The car has left China, or has a valid certificate in another case. If it is still in China, have the other certificate invalidated.
refusal-other-car = The certificate is genuine, but this car differs from it. Compare again with the right car, or state why this car may pass.
refusal-not-an-authority = Only offices of authorities can subscribe; you receive the events of your own cases without it. For an office, ask the operator to record it as an authority.
refusal-other-destination = The certificate is for another country; its issuer and the exporter were told. For a car in transit, leave the arrival to the customs of its destination.
refusal-declaration-refused = The declaration was refused, and no car was changed. Check it to see the reasons.
refusal-reported-stolen = The car was reported stolen in China after its export. Hold the car, and report the result.
refusal-authority-required = Officers of the exporter's own organisation may not decide this. Ask an officer of an authority.
refusal-new-document-required = No new document supports the export, although the car was stopped, a value was changed in the exporter's favour, or you decide alone on a damaged car. Upload and attach a new document, then decide again.

## Sandboxes, events and jobs

refusal-not-a-sandbox = This call is only for sandboxes. Use a tenant whose name starts with sandbox-.
refusal-clock-went-back = The clock of a sandbox only goes forwards. State a later time, or reset the sandbox.
refusal-too-many-keys = The sandbox has as many keys as it may have. Revoke a key first.
refusal-cursor-pruned = The events after this cursor are no longer kept. Continue from the oldest cursor, and read the missed changes from the vehicles and cases.
refusal-job-running = The list is still being checked, or waits for more cars. Send its last part if that is missing, and ask again in a moment.

## Sentences for the metadata of a refusal, by key

refusal-with-metadata = { $text } { $sentence }
refusal-metadata-market = Market: { $value }.
refusal-metadata-nearest = Similar codes: { $value }.
refusal-metadata-scope = Required scope: { $value }.
refusal-metadata-state = Current state: { $value }.
refusal-metadata-fields = These differ: { $value }.
refusal-metadata-rules = Rules: { $value }.
refusal-metadata-known = Known sources: { $value }.
refusal-metadata-cause = Cause: { $value }.
refusal-metadata-most-bytes = Largest size in bytes: { $value }.
refusal-metadata-next-row = Next row: { $value }.
refusal-metadata-oldest-cursor = Oldest cursor: { $value }.
refusal-metadata-newest-cursor = Newest cursor: { $value }.

## Accounts

refusal-wrong-password = The login or the password is wrong. Type both again.
refusal-too-many-attempts = There were too many attempts with this login. Wait up to 15 minutes, or ask your administrator to reset your password.
refusal-invitation-invalid = The link was used or revoked, has expired, or is incomplete. Ask for a new one.
refusal-login-taken = Somebody has or had this login. Choose another one.
refusal-own-account = You cannot remove your own account or change its roles. Ask another administrator.
refusal-role-not-grantable = You can give only roles that you have, and manage only accounts with such roles. An export clerk gives the role Developer only together with Export clerk. Ask an administrator who has the role.
refusal-too-many-accounts = There are 1,000 accounts or open invitations. Remove some first.
refusal-body-registered = This inspection body is registered already. Ask for an invitation that names it.
refusal-body-of-authority = An authority admitted this inspection body, so the exporter cannot give access in its name. Ask the operator of the installation.
refusal-body-of-another-company = The platform or another company brought this inspection body in, so you cannot give access in its name. Ask whoever registered it.
refusal-position-lost = The service has lost data, and no longer has this event. Read its events again from the beginning.
refusal-restored-copy = This installation was restored from older data. It issues and uses no certificate and numbers no invoice, until its operator has released it.
file-fault-damaged = The file is damaged or incomplete. Scan or export it again.
file-fault-unknown-type = The file is not a PDF, OFD, JPEG, PNG or HEIC. Unpack an archive first, and save an office document as a PDF.
file-fault-too-large = The file is too large. Scan it at a lower resolution, or with JPEG compression.
file-fault-too-many-pixels = The picture has too many pixels. Up to 65 million are accepted: use the ordinary mode of the camera, or shrink the picture.
file-fault-too-complex = The file is too complex to be checked. Scan it with JPEG compression, or print it into a new PDF.
file-fault-password = The PDF needs a password to open. Open it, and save or print a copy without one.
file-fault-active-content = The PDF has scripts or a dynamic form, or starts a program. Print it into a new PDF, and upload that.
file-fault-second-format = The file also contains other data, such as the video of a motion photo. Save a copy as a plain picture or PDF.
file-fault-no-storage = The file cannot be stored now. Submit the cars whose files are uploaded, or ask the operator to check the storage of files.
