# Warnings about a licence batch.

licence-ends-before-departure = A licence issued today ends on { $day } at the latest, before these vehicles depart: { $vins }. It lasts six months and never past 31 December. Ship earlier, or apply later: for a departure in the new year, from 1 January.
licence-leave-by = The last licence that this car can count on ends on { $day }, before its departure. Move the departure to that day or earlier.
licence-apply-by-passed = The rules allowed the application for this car only until { $day }. If you applied by then, enter the licence. Otherwise cancel the batch, and withdraw the case.
licence-departure-passed = The contract's departure, { $day }, has passed. Give the contract a new one.
licence-departs-after-certificate = The contract's departure lies after { $day }, the certificate's last day. Ship the car by then, or start it again for a new licence once the certificate has expired.
licence-several-contracts = A licence names one contract, but the vehicles have these: { $values }. Cancel the batch and form one for each contract.
licence-several-districts = A licence names one customs district, but the vehicles have these: { $values }. Cancel the batch and form one for each district.
licence-several-modes = A licence names one mode of transport, but the vehicles have these: { $values }. Unless they cross China's border by the same mode, cancel the batch and form one for each mode.
licence-needs-country = A licence names one country, not the European Union. Open the cases for the member state, such as PL.
licence-odd-licence-number = The licence number { $number } looks mistyped. It has the year, the issuing body and six characters, such as 26-65-123456.
licence-odd-declaration-number = The declaration number { $number } looks mistyped. It has 18 digits.
licence-odd-deregistration-number = The number of the deregistration document, { $number }, looks mistyped. It has at least six characters, with digits.
licence-import-declaration-number = The declaration number { $number } does not look like that of an export, whose ninth digit is 0.
licence-other-buyer = The buyer was changed to { $current } after the licence. Licensed cars and their papers stay with { $licensed }. To sell a car that has not left to another buyer, cancel its sale.
licence-term-changed = { $term } was changed after the licence, from { $licensed } to { $current }. The application keeps the licensed value; the authority may have to amend the licence.
licence-term-price = The price of { $vin }
licence-term-buyer = The description of the buyer
licence-term-contract = A term of the contract
