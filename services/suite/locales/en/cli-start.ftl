### The start of the program, and the commands for accounts.

accounts-start-set-up = Open this link to set up your company and your account. It works once, for 24 hours:
accounts-start-sign-in = Open this link to sign in:
accounts-start-command = Nobody has an account yet. This command prints a link to the set-up: { $command }
accounts-start-api = For programs: JSON at /v1, the manual at /docs, tokens from { $command }
accounts-cli-reset = Open this link to choose a new password. It works once, for 24 hours:
accounts-cli-already-set-up = This installation is set up already. If you cannot sign in, run: { $command }
accounts-cli-unknown-login = Name the login of an account. The administrators are: { $logins }
accounts-start-backups = daily, into { $folder }; keep a copy of that folder on another disk
accounts-start-running = Tongguan is running already.
accounts-start-no-browser = No browser could be opened. Copy the link above into your browser.
accounts-start-other-version = Version { $running } is still running. To use version { $own }, close the window of the running program, and start this one again.
accounts-start-port-taken = Another program uses the address { $address }. It may also be Tongguan with other data, such as the demo.
    Close that program, or choose other ports with these two lines at the top of the text file { $file }. If it names `listen` already, change the ports there instead.
    server.listen = "127.0.0.1:7170"
    admin.listen = "127.0.0.1:7171"
accounts-start-window = Leave this window open while you work, because closing it stops Tongguan. Your data are in { $folder }
accounts-start-use-starter = Start Tongguan with { $starter }, which keeps your data in one place.
