### The start of the program, and the commands for accounts.

accounts-start-set-up = Open this link to set up your company and your account. It works once, for 24 hours:
accounts-start-sign-in = Open this link to sign in:
accounts-start-command = Nobody has an account yet. This command prints a link to the set-up: { $command }
accounts-start-api = For programs: JSON at /v1, the manual at /docs, tokens from { $command }
accounts-start-simulator = SIMULATED national maintenance-record system
accounts-start-end = Nothing here is an official permit. Ctrl-C stops.
accounts-cli-reset = Open this link to choose a new password. It works once, for 24 hours:
accounts-cli-already-set-up = This installation is set up already. If you cannot sign in, run: { $command }
accounts-cli-unknown-login = Name the login of an account. The administrators are: { $logins }
