## Labels of an inspection form, such as "Depth of the tyre tread: axle 1, left". The names of the items are in the catalogue.

inspection-item-at-position = { $item }: { $position }
inspection-position-with-part = { $position }, { $part }
inspection-position-axle = axle { $number }
inspection-position-left-wheel = left
inspection-position-right-wheel = right
inspection-position-left-side = left
inspection-position-right-side = right
inspection-position-inner = inner
inspection-position-outer = outer

## An item of the checklist names the sound state, so a result that is not in order needs other words.

inspection-defect-history-flood = Signs of flooding
inspection-defect-history-fire = Signs of fire
inspection-defect-history-structure = Fixed parts of the structure are cut, welded, reshaped or deformed
inspection-defect-identity-vin = The stamped VIN is altered, or differs from the certificate
inspection-defect-identity-engine-number = The engine or motor number differs from the certificate
inspection-defect-identity-appearance = Brand, model, colour or body shape differs from the certificate
inspection-defect-identity-assembly = Signs of illegal assembly or alteration
inspection-defect-safety-periodic-inspection = The periodic safety inspection is no longer valid
inspection-item-not-met = Not met: { $item }
inspection-item-not-checked = Not checked: { $item }
inspection-item-not-measured = Not measured: { $item }
