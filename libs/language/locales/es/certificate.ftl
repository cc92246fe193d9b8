### The printed certificate.

## The summary, which the paper prints in each of its languages.

certificate-text-direction = ltr
certificate-summary = El vehículo usado { $vin } ({ $car }) se comprobó según las normas de exportación de China y las normas de importación del país de destino ({ $destination }): { $outcome }. Último día para salir de China: { $day }. No es un permiso oficial. Escanee primero el código y luego compare el vehículo con la pantalla, no con este papel.
certificate-summary-permitted = se cumplen todas las normas
certificate-summary-conditional = permitido con condiciones
certificate-summary-permitted-by-override = permitido por excepción; las normas por sí solas no lo permitían
certificate-no-photograph = Esta página no incluye ninguna fotografía.

## The main facts of a decision, by their names in the rule language.

certificate-fact-vin = número VIN
certificate-fact-vehicle-first-registered = primera matriculación
certificate-fact-vehicle-manufactured = fecha de fabricación
certificate-fact-vehicle-use-nature = uso
certificate-fact-vehicle-steering = lado del volante
certificate-fact-vehicle-odometer-km = kilometraje
certificate-fact-vehicle-emission-standard-china = norma china de emisiones
certificate-fact-vehicle-emission-standard-euro = norma Euro
certificate-fact-vehicle-battery-soh-percent = estado de la batería
certificate-fact-vehicle-damage = daños
certificate-fact-registry-status = situación policial
certificate-fact-registry-encumbered = gravámenes
certificate-fact-exporter-is-owner = titularidad
certificate-fact-inspection-passed = resultado de la inspección
certificate-fact-maintenance-outcome = historial de reparaciones
certificate-fact-trip-arrival = fecha de llegada

## The warning about what rests on the exporter alone.

certificate-list-separator = {", "}
certificate-step-licence = licencia de exportación
certificate-warning-declared = Solo según el exportador: { $facts }.
certificate-warning-documented = Según el exportador; archivo guardado, sin cotejar: { $facts }.
certificate-warning-report-on-paper = El exportador transcribió la inspección de un informe en papel.
certificate-warning-own-body = No consta que una autoridad respalde el informe de inspección.
certificate-warning-records-not-looked-up = No se consultó el historial de mantenimiento.
certificate-warning-own-officers = Decidió el propio personal del exportador.
