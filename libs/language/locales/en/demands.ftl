### How a car met the four demands. The clauses of one demand are joined into one sentence.

demand-heading = China's four demands on an exported used car
demand-kind-inspection = Inspection
demand-kind-repair-records = Repair records
demand-kind-destination = Destination's rules
demand-kind-no-zero-km = No “0-km” car
demand-level-attested = attested
demand-level-exporters-word = on the exporter's word
demand-level-not-checked = not checked
demand-level-not-met = not met
demand-clause-separator = {"; "}
demand-full-stop = .
demand-unknown-value = ?
demand-unattested = not attested: { $facts }
demand-changed = this has changed since the certificate was issued

demand-inspection-missing = The car has no inspection report
demand-inspection-not-known = The report on which this amended certificate rests is not recorded
demand-inspection-other-standard = a test by another standard
demand-inspection-passed = It passed { $standard } on { $day }
demand-inspection-failed = It failed { $standard } on { $day }
demand-inspection-open = Its report on { $standard } of { $day } has no verdict, because a person had to look at it
demand-inspection-on-paper = the exporter typed the result from a paper report
demand-inspection-no-body = no independent body is known to have sent the report
demand-inspection-admitted-body = an authority admitted the body, { $body }
demand-inspection-unadmitted-body = no authority is known to have admitted the body, { $body }
demand-inspection-signed = the body signed the report
demand-inspection-unsigned = the report was sent without the body's signature
demand-inspection-complete = it has measured values and photographs
demand-inspection-no-photograph = it has measured values, but no photograph
demand-inspection-no-values = it has photographs, but no measured value
demand-inspection-bare = it is the body's bare statement, with neither a measured value nor a photograph

demand-records-looked-up = Looked up at { $source } on { $day }
demand-records-looked-up-earlier = They were looked up
demand-records-simulated = the records are SIMULATED
demand-records-visits = { $visits ->
    [one] 1 visit to a workshop
   *[other] { $visits } visits to workshops
}
demand-records-none = no visit is on record, which does not prove that there was none
demand-records-partial = the source did not send all that it has
demand-records-damage = the records show grave damage
demand-records-printout = Maintenance records were not looked up, and are known only from the exporter's printout
demand-records-no-source = Maintenance records were not looked up, because no source covers this car
demand-records-no-access = Maintenance records were not looked up, because no source gave access to them
demand-records-no-answer = Maintenance records were not looked up, because the source gave no usable answer

demand-destination-met = It meets the rules of { $market }, version { $version }
demand-destination-prohibited = The rules of { $market }, version { $version }, forbid it
demand-destination-open = The rules of { $market }, version { $version }, give no answer for it
demand-destination-unjudged = The rules of { $market } did not judge it
demand-destination-conditions = still needed: { $conditions }

demand-use = { $days ->
    [one] 1 day
   *[other] { $days } days
} from first registration to licence application, and { $km } km
demand-use-without-days = { $km } km, and the days since its first registration are not known
demand-use-without-km = { $days ->
    [one] 1 day
   *[other] { $days } days
} from first registration to licence application, and the mileage is not known
demand-use-unknown = Neither the days since its first registration nor its mileage are known
demand-use-letter = the maker's letter for a car this young is attached
demand-use-no-letter = the maker's letter for a car this young is missing
demand-use-supervised = supervisors watch it as a possible “0-km” car, because it was submitted with { $km } km, within their limit of { $limit } km
demand-use-not-supervised = above the { $limit } km up to which supervisors watch a car
demand-use-proven = other readings show that it has run at least { $km } km
