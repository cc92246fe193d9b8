### Faults of documents, by their codes in the API. The command line and the console show them.

cli-fault-missing = missing
cli-fault-expired = it has expired
cli-fault-dated-after-application = dated after the application
cli-fault-no-after-sales-terms = no after-sales terms in it
cli-fault-no-chinese-translation = no Chinese translation
cli-fault-not-sealed = no official seal
cli-fault-own-print = it is our own print, without a seal
cli-fault-file-not-stored = no readable scan of it is stored
cli-fault-no-odometer = its odometer reading is not entered
cli-fault-blank-file = its file is blank
cli-fault-another-report = it is another report
cli-fault-issuer-is-subsidiary = signed by a sales company, not the maker
cli-fault-issuer-is-dealer = signed by a dealer, not the maker
cli-fault-issuer-is-modifier = signed by a body builder, not the maker
cli-fault-issuer-is-not-manufacturer = not signed by the maker
cli-fault-issuer-name-differs = another maker signed it
cli-fault-issuer-not-listed = the maker is not in the Announcement
cli-fault-vin-not-listed = it does not name this VIN
cli-fault-destination-missing = it names no destination
cli-fault-destination-differs = it names another destination
cli-fault-no-service-outlet = it names no service outlet
cli-fault-service-outlet-incomplete = its service outlet lacks an address
cli-fault-service-outlet-elsewhere = its service outlet is in another country
