### Messages about the rows of a car list.

cli-row-message = line { $lines }: { $message }
cli-suggestion = suggestion: { $flag } ({ $reason })

## `tongguan clear`. $quoted_column is $column in double quotes, with special characters escaped.

cli-clear-unread-column = { $column ->
   *[other] { $quoted_column }
} may bar the car and is not understood: correct it, or explain it with --column HEADING=FIELD (or =ignore)
cli-clear-undeclarable-fact = { $name } may bar the car and cannot be declared: state it in the column Police status or vehicle.damage
cli-clear-unreadable = cannot be read
cli-clear-exporter = exporter
cli-clear-exporter-incomplete = the exporter is incomplete: add the columns Exporter code, Exporter and Exporter kind, as `tongguan template` has them, or state each, such as --default exporter_code=…
cli-clear-no-destination = no destination: add a column Destination, or name it with --to KZ

## `tongguan import`. $message is the English message of the registry.

cli-import-missing-fields = missing: { $headings }
cli-import-invalid-field = { $heading } { $description }
cli-import-vin-taken = { $message }
cli-import-not-a-used-car = { $message }
cli-import-add-columns = Add the missing columns from the registration certificates. If all cars have the same value, state it, such as: { $flags }
cli-import-complete-rows = Complete these rows from the registration certificates, and import the list again.
cli-import-unregistered-fields = read, but not part of a registration; check and clear use them: { $headings }
cli-import-transfer-not-recorded = a transfer pending export is not recorded: it needs an exact day that has come, and Exporter code, Exporter and Filing valid until
cli-import-repeated-vin = line { $line } of the file has this VIN
cli-import-restriction-stays = the registry has a restriction that the list does not state; it stays, because a list lifts no restriction
cli-import-totals = { $stored } stored, { $stored_before } stored by earlier runs, { $refused } refused
cli-import-totals-changed = { $totals }, { $changed } changed: update the registry with --update
cli-import-totals-updated = { $totals }, { $updated } updated

## Examples for --default: a heading and a value that the list reader understands.

cli-import-usual-vehicle-type = vehicle_type=K33
cli-import-usual-category = category=M1
cli-import-usual-use-nature = use_nature=private
