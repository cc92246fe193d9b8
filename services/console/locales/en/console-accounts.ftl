### Set-up, sign-in with a password, invitations and people.

## Forms

accounts-login = Login
accounts-login-hint = Your name, phone number or e-mail address, without spaces. Your colleagues see it beside what you did.
accounts-password = Password
accounts-password-hint = At least 15 characters. Several unrelated words are good; common passwords are refused.
accounts-current-password = Current password
accounts-new-password = New password
accounts-credit-code = Unified social credit code
accounts-credit-code-hint = 18 characters, as on the business licence. It cannot be changed later.
accounts-try-later = The service does not answer. Send the form again in a moment.

## Set-up

accounts-set-up = Set up Tongguan
accounts-set-up-intro = Enter your company and create your account. You can invite colleagues and your inspection body afterwards.
accounts-my-company = My company
accounts-my-account = My account
accounts-company-name = Registered name
accounts-set-up-no-authority = This installation is your company's own, and no authority works in it. You apply for licences and declare to customs in the state's systems, and enter the results here. Certificates call themselves your own statement, which no authority has checked.
accounts-set-up-submit = Create and start

## Sign-in

accounts-sign-in-password = With a password
accounts-forgot-password = Forgot your password?
accounts-forgot-password-hint = Ask your administrator for a link to choose a new one. If you are the only administrator, run this on the computer where Tongguan runs:
accounts-no-account = No account yet? Open the link that the program printed at its start, or ask your administrator for an invitation.
accounts-token-hint = For developers. This command makes a token:
accounts-provider-denied = Your company's sign-in service refused or cancelled the sign-in. Try again, or ask your administrator.
accounts-provider-error = Your company's sign-in service reported an error. Give your administrator this code: { $code }
accounts-provider-token-refused = You signed in at your company's service, but Tongguan does not accept its token. Ask your administrator; the log names the cause.
accounts-signed-out = You are signed out
accounts-signed-out-provider = Also sign out at your company's sign-in service
accounts-sign-out-failed = This browser is signed out, but the service did not answer. The session ends by itself within 12 hours.

## Invitations

accounts-invitation = Invitation
accounts-invited-by = { $company } invites you.
accounts-invited-as = Your roles: { $roles }
accounts-invited-for-body = You will inspect vehicles for { $body }.
accounts-accept = Create account
accounts-link-invalid = This link does not work
accounts-set-up-link-invalid = The link was used, has expired, or is incomplete. If the set-up is done, sign in. Otherwise start the program again; it prints a new link.
accounts-my-body = My inspection body
accounts-body-name = Registered name
accounts-scheme = Accreditation
accounts-scheme-cma = CMA (inspection body and laboratory approval)
accounts-scheme-cnas = CNAS accreditation
accounts-scheme-commodity-inspection = Import and export commodity inspection
accounts-accreditation-number = Number of the accreditation certificate
accounts-valid-from = Valid from
accounts-valid-until = Valid until
accounts-standards = The accreditation covers
accounts-standard-passenger = Passenger cars (WM/T 8-2022)
accounts-standard-commercial = Commercial vehicles and trailers (WM/T 9-2022)

## Passwords

accounts-change-password = Change password
accounts-choose-password = Choose a new password
accounts-password-effect = You will be signed out on all other devices.
accounts-password-changed = Your password is changed.
accounts-password-wrong = This is not your current password.
accounts-no-password = You have signed in without a password of Tongguan, so there is none to change.

## People

accounts-people = People
accounts-accounts = Accounts
accounts-no-accounts = Nobody has an account yet. Invite the first person.
accounts-you = you
accounts-roles = Roles
accounts-manage = Manage
accounts-invite-colleague = Invite a colleague
accounts-invite-body = Invite an inspection body
accounts-invite-body-hint = Its inspector opens the link, enters the body and its accreditation, and can send reports at once. Certificates say that you admitted this body yourself.
accounts-body = Inspection body
accounts-new-body = A new body
accounts-note = For whom (optional)
accounts-create-link = Create a link
accounts-link = Link
accounts-copy = Copy the link
accounts-copied = Copied
accounts-choose-role = Choose at least one role.
accounts-link-created = Send this link to the person. It works once, until { $time }, and is shown only now.
accounts-link-local = This link opens only on this computer. For other computers, your IT staff must make Tongguan reachable in the network, and you must open it by that address.
accounts-open-invitations = Open invitations
accounts-expires = valid until { $time }
accounts-revoke = Revoke
accounts-invitation-as = Invitation: { $roles }
accounts-reset-for = New password for { $login }
accounts-save-roles = Save roles
accounts-reset = Create a link for a new password
accounts-remove = Remove
accounts-remove-hint = The person is signed out at once and cannot sign in again. What they did stays in the records.
accounts-withdraw-links = Also withdraw the buyers' links that this person created
accounts-hand-over-hint = After a new password or a removal, the person's invitations, keys and webhooks end. The buyers' links pass to you.
accounts-remove-confirm = Yes, remove { $login }
accounts-list-separator = { ", " }

## Roles

accounts-role-exporter = Export clerk
accounts-role-marketplace-agent = Agent
accounts-role-inspection-body = Inspector
accounts-role-licence-officer = Reviewer
accounts-role-customs-officer = Customs affairs
accounts-role-rule-editor = Rule editor
accounts-role-auditor = Auditor
accounts-role-operator = Operator
accounts-role-integrator = Developer
accounts-role-account-admin = Administrator
accounts-role-hint-exporter = cars, contracts, papers, licences and exits
accounts-role-hint-marketplace-agent = prepares cars for an exporter
accounts-role-hint-licence-officer = settles open questions, and can stop a car
accounts-role-hint-customs-officer = checks certificates, and records their use
accounts-role-hint-rule-editor = changes the rules of the markets
accounts-role-hint-auditor = reads everything, changes nothing
accounts-role-hint-operator = may do everything
accounts-role-hint-integrator = connects other programs
accounts-role-hint-account-admin = invites and removes people
accounts-set-up-earlier-backups = This installation is empty, but there are backups of earlier data. If you have worked here before, do not fill in this page: the window of the program says how to restore your data.
