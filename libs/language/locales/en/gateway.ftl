## Car lists and their workbooks

gateway-job-cancelled = The job was cancelled. Cars that were not checked are missing.
gateway-job-contradiction = { $fact }: your list says { $listed }, and our records say { $known }. The answer uses the records, but keeps what the list admits against the car.
gateway-list-destination-without-rules = There are no rules for the destination { $market }, so the car has no answer for it.
gateway-list-personal-column = The column "{ $heading }" seems to hold personal data. It is not stored, and is empty in the results.
gateway-list-too-many-columns = The results repeat only the first { $count } columns.

## The verification form of a gateway without the console

gateway-verify-title = Is this certificate good?
gateway-verify-no-permit = Nothing here is an official permit.
gateway-verify-manual = Methods and errors
gateway-verify-qr-text = Text of the QR code
gateway-verify-vin = VIN as stamped on the car before you; leave empty where nobody looked
gateway-verify-colour = Its colour
gateway-verify-engine = Last characters of its engine number
gateway-verify-export = It leaves China
gateway-verify-import = It arrives abroad
gateway-verify-signed = signed for
gateway-verify-seen = in front of you
gateway-verify-not-stated = not stated
gateway-verify-no-status = no status could be read
gateway-verify-large-code = Scan the large code of the certificate { $certificate }, and enter its text below.
gateway-verify-arrived-before = Presented on arrival before, on { $day }.
gateway-verify-cleared = { $recorder }: cleared Chinese customs on { $day } under declaration { $declaration }
gateway-verify-destination = destination { $country }
gateway-verify-condition = Condition, still to be met: { $condition }
gateway-verify-status = status of { $time } UTC, { $seconds } s old
gateway-verify-unknown-verdict = This page does not know the answer { $verdict }.

## Signed values of a car

gateway-field-vin = VIN
gateway-field-make = make
gateway-field-model = model
gateway-field-colour = colour
gateway-field-engine-tail = engine no. ends
gateway-field-battery-tail = battery no. ends

## What the officer does


## One sentence for each verdict of VerifyCertificate

gateway-verdict-valid = Genuine, and not used yet.
gateway-verdict-exported = Genuine: the car is recorded as having left China, and this certificate was not presented on arrival before.
gateway-verdict-other-car = Genuine certificate, but for another car.
gateway-verdict-used = Used already: a car left China under it.
gateway-verdict-not-exported = Genuine, but no exit from China is recorded.
gateway-verdict-revoked = Withdrawn by the issuer.
gateway-verdict-expired = Genuine, but past its last day.
gateway-verdict-superseded = Replaced by a newer certificate: ask for that one.
gateway-verdict-reserved = Genuine, and held by a customs office for a movement. This page cannot tell whether it is yours: check with the token of your office.
gateway-verdict-unknown-issuer = Not signed by this issuer.
gateway-verdict-not-logged = Signed, but not in the public log: not a certificate.
gateway-verdict-malformed = Damaged, changed, or no certificate. Read the code again.
gateway-verdict-stale-status = The status known here is too old.
gateway-verdict-could-not-check = Something needed could not be reached. This says nothing against the certificate.
