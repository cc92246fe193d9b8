refusal-contract-number-taken = You already have a contract with this number. Use that contract, or choose another number.
refusal-buyer-link-invalid = This link is unknown, has expired or was withdrawn. Ask the exporter for a new link.
refusal-company-missing = Your company is not entered yet. Enter it first.
