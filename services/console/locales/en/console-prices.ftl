### The page with the prices of a list.

costs-title = Price to the door
costs-file = Your cost sheet
costs-file-optional = Your cost sheet, for FOB, CIF and landed price (optional)
costs-file-hint = Costs in China are added to the list's purchase price, or to its only price. If they are zero, the sale price is quoted. The sheet is not stored.
costs-example = An example to fill in
costs-submit = Show the prices
costs-refused = These faults stand in the way of the prices. Correct them, and choose the cost sheet again.
costs-buyer-workbook = Workbook for the buyer
costs-seller-workbook = Workbook with purchase price and margin
costs-warnings = For you only: check these points before you send a price. The buyer's workbook and the answers to send do not have them.
