### Findings about a car, in words that state the defect.

## What was found. The printed certificate has these in each of its languages.

finding-kind-flood = Dégâts d'inondation
finding-kind-fire = Dégâts d'incendie
finding-kind-structural-damage = Structure porteuse endommagée
finding-kind-total-loss = Déclaré en perte totale
finding-kind-false-identity = Le VIN ou le numéro du moteur est altéré, ou diffère du certificat d'immatriculation
finding-kind-failed-inspection = Contrôle non réussi
finding-kind-passed-by-other-body = Non accepté par un organisme de contrôle, puis accepté par un autre
finding-kind-stolen = Déclaré volé en Chine
finding-kind-seized = Saisi en Chine
finding-kind-scrapped = Mis ou à mettre au rebut en Chine
finding-kind-not-checked = Les dommages et le vol n'ont pas pu être vérifiés ; un constat peut manquer
finding-kind-other = Un défaut que cette version ne sait pas nommer
finding-unconfirmed = { $finding } (non confirmé)
finding-caution = Attention : { $findings }.
