### What a certificate calls itself. Every page, paper and terminal shows these texts.

headline-title-test = TEST CERTIFICATE
headline-title-revoked = REVOKED
headline-meaning-test = SIMULATED: the car, its evidence or its issuer is not real. It proves nothing about a real car.
headline-meaning-revoked = The issuer has revoked this certificate. It proves nothing about the car, even if the car has left China under it.
headline-title-suspended = SUSPENDED
headline-meaning-suspended = When this was printed, the issuer had suspended the certificate, because something stands against the car.
headline-title-exporters-statement = EXPORTER'S STATEMENT
headline-meaning-exporters-statement = The exporter alone stands behind it. No authority has checked it.
headline-title-partly-recorded = PARTLY THE EXPORTER'S WORD
headline-meaning-partly-recorded = An authority took part, but the exporter itself reported the licence, the customs clearance or the exit.
headline-title-recorded-by-authority = RECORDED BY AN AUTHORITY
headline-meaning-recorded-by-authority = Officers of an authority recorded the export licence and each step at the border so far.
headline-title-not-seen = ISSUER NOT ASKED
headline-meaning-not-seen = No authority is known here, nor whether a step was waived. The online check tells both.
headline-title-no-authority-known = NO AUTHORITY KNOWN
headline-meaning-no-authority-known = It is a test certificate, or an exporter's own statement. The online check tells which, and whether a step was waived.
headline-line = { $title }. { $meaning }
headline-waived-by-exporter = Waived by the exporter's own staff: { $steps }.
headline-waived-by-authority = Waived by an authority: { $steps }.
headline-waiver-inspection = the inspection (the car has none)
headline-waiver-inspection-review = the review of a doubted inspection report
headline-waiver-registration = the car's entry in the registry
headline-waiver-ban = a rule that forbids this export
headline-waiver-damage = flood, fire or structural damage that an inspector found
headline-waiver-documents = required documents
headline-waiver-stop = a stop or an alarm against the car
headline-waiver-contradiction = contradictions in its data
headline-waiver-open-questions = open questions of the rules
headline-waiver-later-change = a change of the evidence after the certificate was issued
headline-waiver-second-person = a second person's check (one person decided alone)
headline-changed-facts = After the car was submitted, its entry was changed in these fields: { $facts }.

# Around a text that a user typed, so that it cannot pass for our own words.
quoted-text = “{ $text }”
