### Findings about a car, in words that state the defect.

## What was found. The printed certificate has these in each of its languages.

finding-kind-flood = Daños por inundación
finding-kind-fire = Daños por incendio
finding-kind-structural-damage = Estructura portante dañada
finding-kind-total-loss = Declarado pérdida total
finding-kind-false-identity = El VIN o el número de motor está alterado o difiere del certificado de matriculación
finding-kind-failed-inspection = No superó una inspección
finding-kind-passed-by-other-body = No superó la inspección en un organismo y la superó después en otro
finding-kind-stolen = Denunciado como robado en China
finding-kind-seized = Incautado en China
finding-kind-scrapped = Desguazado o pendiente de desguace en China
finding-kind-not-checked = No se pudieron comprobar daños ni robo; puede faltar un hallazgo
finding-kind-other = Un defecto que esta versión no puede nombrar
finding-unconfirmed = { $finding } (sin confirmar)
finding-caution = Atención: { $findings }.
