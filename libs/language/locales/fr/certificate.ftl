### The printed certificate.

## The summary, which the paper prints in each of its languages.

certificate-text-direction = ltr
certificate-summary = Le véhicule d'occasion { $vin } ({ $car }) a été contrôlé selon les règles d'exportation de la Chine et les règles d'importation du pays de destination ({ $destination }) : { $outcome }. Dernier jour pour quitter la Chine : { $day }. Ceci n'est pas une autorisation officielle. Scannez d'abord le code, puis comparez le véhicule avec l'écran, et non avec ce papier.
certificate-summary-permitted = toutes les règles sont respectées
certificate-summary-conditional = autorisé sous conditions
certificate-summary-permitted-by-override = autorisé par dérogation ; les règles seules ne l'autorisaient pas
certificate-no-photograph = Cette page ne comporte pas de photographie.

## The main facts of a decision, by their names in the rule language.

certificate-fact-vin = numéro VIN
certificate-fact-vehicle-first-registered = première immatriculation
certificate-fact-vehicle-manufactured = date de fabrication
certificate-fact-vehicle-use-nature = usage
certificate-fact-vehicle-steering = côté du volant
certificate-fact-vehicle-odometer-km = kilométrage
certificate-fact-vehicle-emission-standard-china = norme chinoise d'émissions
certificate-fact-vehicle-emission-standard-euro = norme Euro
certificate-fact-vehicle-battery-soh-percent = état de la batterie
certificate-fact-vehicle-damage = dommages
certificate-fact-registry-status = statut auprès de la police
certificate-fact-registry-encumbered = gage
certificate-fact-exporter-is-owner = propriété
certificate-fact-inspection-passed = résultat du contrôle
certificate-fact-maintenance-outcome = historique des réparations
certificate-fact-trip-arrival = date d'arrivée

## The warning about what rests on the exporter alone.

certificate-list-separator = {", "}
certificate-step-licence = licence d'exportation
certificate-warning-declared = Sur la seule parole de l'exportateur : { $facts }.
certificate-warning-documented = Selon l'exportateur ; fichier conservé, non comparé : { $facts }.
certificate-warning-report-on-paper = L'exportateur a saisi le contrôle d'après un rapport papier.
certificate-warning-own-body = Aucune autorité connue ne répond du rapport de contrôle.
certificate-warning-records-not-looked-up = L'historique d'entretien n'a pas été consulté.
certificate-warning-own-officers = Les agents de l'exportateur ont décidé eux-mêmes.
