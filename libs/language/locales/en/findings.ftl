### Findings about a car, in words that state the defect.

## What was found. The printed certificate has these in each of its languages.

finding-kind-flood = Flood damage
finding-kind-fire = Fire damage
finding-kind-structural-damage = Damage to the load-bearing structure
finding-kind-total-loss = Written off as a total loss
finding-kind-false-identity = The VIN or the engine number is altered, or differs from the registration certificate
finding-kind-failed-inspection = Failed an inspection
finding-kind-passed-by-other-body = Did not pass at one inspection body, and then passed at another
finding-kind-stolen = Reported stolen in China
finding-kind-seized = Seized in China
finding-kind-scrapped = Scrapped, or due for scrapping, in China
finding-kind-not-checked = Damage and theft could not be checked just now, so a finding may be missing
finding-kind-other = A defect that this version cannot name
finding-unconfirmed = { $finding } (not confirmed)
finding-caution = Caution: { $findings }.

## Who says so.

finding-source-inspection = found by an inspection body
finding-source-unordered-report = stated in a report that the car's holder did not order; not confirmed
finding-source-other-tenant = stated in another company's records; not confirmed
finding-source-repair-records = shown by the repair records
finding-source-exporter = stated by the exporter
finding-source-authority = recorded by an authority
finding-source-decision = known when the export was decided
finding-source-taken-back = stated earlier, and taken back since
finding-heading = Findings about this car
finding-with-source = { $finding }: { $source }
finding-with-source-and-day = { $finding }: { $source } ({ $day })
