### Charges, prices and exchange rates in the terminal.

cli-charges-more-markets = More markets in the workbook: { $markets }
cli-charges-no-details = The lines of the charges are not shown: { $reason }
cli-charges-other-facts = the suite used data about the car that this token cannot read
cli-rates-update-hint = For current exchange rates, run: tongguan rates update
cli-rates-reference = Where no bank's rate is known, the program's reference rates of { $day } count ({ $source }).
cli-rates-saved = Saved in { $folder }, for `tongguan check FILE`. To update a running suite instead, add --tenant or --token.
cli-rates-kept = { $source }: { $reason }. The last rates stay in use.
cli-rates-unreadable = { $problem }. The file is not used; `tongguan rates update` replaces it.
costs-buyer-workbook-written = Prices for the buyer, without your columns: { $path }
costs-seller-workbook-written = Your list with purchase prices and margins; do not send it to a buyer: { $path }
costs-see-seller = Purchase price and margin: --seller
cli-rates-left-out = { $source }: saved without the rates that are far from the last ones ({ $jumps }). If they are right, add --accept-jumps.
