//! Use cases of people with a password: set up, accept an invitation, sign in and out, choose a password.

mod administration;
mod company_code;
mod operator;
mod passwords;

use aws_lc_rs::rand;
use time::OffsetDateTime;
use tongguan_rpc::Violations;
use tongguan_vocabulary::{ClockAndIds, FieldFault};
use tracing::instrument;

pub(crate) use self::administration::InvitationRequest;
pub use self::operator::OperatorAccounts;
pub(crate) use self::passwords::Argon2Hasher;
use crate::accounts::domain::{
    Account, AccountError, Invitation, InvitationKind, MAX_ATTEMPTS, Membership, Organisation,
    SESSION_LIFETIME, SESSION_PREFIX,
};
use crate::accounts::peers::{AccountPeerClients, InspectionBodyDetails};
use crate::accounts::store::{AccountStore, AccountWithPassword, NewSession};
use crate::secret::hash_secret;
use crate::{Error, SignInConfig};

/// Number of random bytes in the secret of a session or an invitation.
const SECRET_BYTES: usize = 20;

/// The use cases of accounts. Cheap to clone.
#[derive(Clone)]
pub(crate) struct AccountService {
    pub(crate) store: AccountStore,
    pub(crate) peers: AccountPeerClients,
    pub(crate) passwords: Argon2Hasher,
    pub(crate) sign_in_config: SignInConfig,
    pub(crate) clock_and_ids: ClockAndIds,
}

/// A login in its stored form, and a password as it was typed.
pub(crate) struct Credentials {
    pub(crate) login: String,
    pub(crate) password: String,
}

/// A session that has just started.
pub(crate) struct Session {
    pub(crate) secret: String,
    pub(crate) expires_at: OffsetDateTime,
    pub(crate) account: Account,
}

impl Session {
    /// Returns the session as the database keeps it, with a hash in place of the secret.
    fn to_session_record(&self) -> NewSession {
        NewSession {
            secret_sha256: hash_secret(&self.secret),
            started_at: self.expires_at - SESSION_LIFETIME,
            expires_at: self.expires_at,
        }
    }
}

impl AccountService {
    /// Returns the open invitation with this secret.
    pub(crate) async fn look_up_invitation(&self, secret: &str) -> Result<Invitation, Error> {
        let now = self.clock_and_ids.clock.now();
        let invitation = self
            .store
            .find_invitation(&hash_secret(secret), now)
            .await?;
        Ok(invitation.ok_or(AccountError::InvitationInvalid)?)
    }

    /// True if the set-up with this invitation would begin afresh, although there are backups of earlier data.
    pub(crate) async fn has_earlier_backups(&self, invitation: &Invitation) -> Result<bool, Error> {
        Ok(invitation.kind == InvitationKind::SetUp && self.store.began_empty().await?)
    }

    /// Creates the first account of a company's own installation.
    #[instrument(skip_all)]
    pub(crate) async fn create_first_account(
        &self,
        set_up_secret: &str,
        company: Organisation,
        credentials: Credentials,
    ) -> Result<Session, Error> {
        let invitation = self.look_up_invitation(set_up_secret).await?;
        if invitation.kind != InvitationKind::SetUp || self.store.has_accounts().await? {
            return Err(AccountError::InvitationInvalid.into());
        }

        let membership = Membership {
            organisation: company.clone(),
            company,
            ..invitation.membership.clone()
        };
        let known_words = membership.list_known_words(&credentials.login);
        self.ensure_hard_to_guess("password", &credentials.password, known_words)
            .await?;

        // The clearance service is called before the invitation is used up, so that the link still works if this call fails.
        let tenant = &invitation.membership.tenant;
        self.peers.declare_tenant_has_no_authority(tenant).await?;

        self.create_account(&invitation, membership, credentials)
            .await
    }

    /// Creates the account of an invited colleague or inspector. `inspection_body` is read only if the invitation is for a body
    /// that is not registered yet.
    #[instrument(skip_all)]
    pub(crate) async fn accept_invitation(
        &self,
        secret: &str,
        credentials: Credentials,
        inspection_body: InspectionBodyDetails,
    ) -> Result<Session, Error> {
        let invitation = self.look_up_invitation(secret).await?;
        // The secret of a set-up or of a password reset is not accepted here.
        let is_for_new_account = matches!(
            invitation.kind,
            InvitationKind::Colleague | InvitationKind::Inspector
        );
        if !is_for_new_account {
            return Err(AccountError::InvitationInvalid.into());
        }

        // Checked before the inspection body is registered, or a refusal would leave that body without an inspector.
        if self.store.is_login_taken(&credentials.login).await? {
            return Err(AccountError::LoginTaken.into());
        }
        let known_words = invitation.membership.list_known_words(&credentials.login);
        self.ensure_hard_to_guess("password", &credentials.password, known_words)
            .await?;

        let mut membership = invitation.membership.clone();
        // An empty code means that the inspection body is not registered yet.
        if membership.is_inspector() && membership.organisation.code.is_empty() {
            membership.organisation = self
                .register_inspection_body(&invitation, inspection_body)
                .await?;
        } else {
            self.ensure_not_inspector_of_official_body(&membership)
                .await?;
        }

        self.create_account(&invitation, membership, credentials)
            .await
    }

    /// Checks a login and its password, and starts a session.
    #[instrument(skip_all)]
    pub(crate) async fn sign_in(&self, credentials: Credentials) -> Result<Session, Error> {
        let verified = self.verify_credentials(credentials).await?;

        let session = self.new_session(&verified.account)?;
        let now = self.clock_and_ids.clock.now();
        self.store
            .start_session(&verified, &session.to_session_record(), now)
            .await?;
        Ok(session)
    }

    pub(crate) async fn sign_out(&self, session_secret: &str) -> Result<(), Error> {
        self.store
            .delete_session(&hash_secret(session_secret))
            .await
    }

    /// Replaces the password of a person who knows the current one, and starts a new session.
    #[instrument(skip_all)]
    pub(crate) async fn change_password(
        &self,
        credentials: Credentials,
        new_password: String,
    ) -> Result<Session, Error> {
        let verified = self.verify_credentials(credentials).await?;
        let account = &verified.account;

        // A few refused choices must not use up the attempts of a person who knows the current password.
        self.store.reset_sign_in_attempts(&account.login).await?;
        let known_words = account.membership.list_known_words(&account.login);
        self.ensure_hard_to_guess("new_password", &new_password, known_words)
            .await?;

        self.replace_password(&verified, new_password, None).await
    }

    /// Replaces a forgotten password with the secret of a reset link, and starts a new session.
    #[instrument(skip_all)]
    pub(crate) async fn reset_password(
        &self,
        reset_secret: &str,
        new_password: String,
    ) -> Result<Session, Error> {
        let invitation = self.look_up_invitation(reset_secret).await?;
        if invitation.kind != InvitationKind::PasswordReset {
            return Err(AccountError::InvitationInvalid.into());
        }

        let current = self.store.find_account_by_login(&invitation.login).await?;
        let current = current.ok_or(AccountError::InvitationInvalid)?;
        let known_words = current
            .account
            .membership
            .list_known_words(&invitation.login);
        self.ensure_hard_to_guess("password", &new_password, known_words)
            .await?;
        self.replace_password(&current, new_password, Some(&invitation))
            .await
    }

    /// Refuses a new password that is easy to guess.
    async fn ensure_hard_to_guess(
        &self,
        field: &str,
        password: &str,
        known_words: Vec<String>,
    ) -> Result<(), Error> {
        let is_refused = self
            .passwords
            .is_easy_to_guess(password, known_words)
            .await?;

        let mut violations = Violations::default();
        violations.check(!is_refused, field, || {
            FieldFault::password_guessable(
                "is easy to guess: it is common, follows a pattern, or repeats the login or the company; use several unrelated words",
            )
        });
        Ok(violations.finish()?)
    }

    /// Returns the account whose password this is. The attempt is counted first, so that parallel guesses cannot pass the limit.
    async fn verify_credentials(
        &self,
        Credentials { login, password }: Credentials,
    ) -> Result<AccountWithPassword, Error> {
        let now = self.clock_and_ids.clock.now();
        let recent = self.store.record_sign_in_attempt(&login, now).await?;
        if recent.attempts > MAX_ATTEMPTS {
            let wait = (recent.expires_at.0 - now).unsigned_abs();
            return Err(AccountError::TooManyAttempts(wait).into());
        }

        let Some(stored) = self.store.find_account_by_login(&login).await? else {
            // An unknown login takes as long as a wrong password.
            self.passwords.imitate_verification(password).await?;
            return Err(AccountError::WrongPassword.into());
        };

        let hash = stored.password_hash.clone();
        if !self.passwords.verify(password, hash).await? {
            return Err(AccountError::WrongPassword.into());
        }
        Ok(stored)
    }

    /// Stores the hash of a new password and starts a new session. The invitation of a reset, if there is one, is used up.
    async fn replace_password(
        &self,
        account: &AccountWithPassword,
        new_password: String,
        reset_invitation: Option<&Invitation>,
    ) -> Result<Session, Error> {
        let new_hash = self.passwords.hash(new_password).await?;
        let session = self.new_session(&account.account)?;

        self.store
            .replace_password(
                account,
                &new_hash,
                reset_invitation,
                &session.to_session_record(),
                self.clock_and_ids.clock.now(),
            )
            .await?;
        Ok(session)
    }

    /// Registers the inspection body that an invited inspector works for. A company cannot be its own inspection body.
    async fn register_inspection_body(
        &self,
        invitation: &Invitation,
        mut body: InspectionBodyDetails,
    ) -> Result<Organisation, Error> {
        let membership = &invitation.membership;
        if !body.organisation.is_empty() && body.organisation == membership.company.code {
            return Err(AccountError::BodyIsCompany.into());
        }

        body.invited_by = if membership.is_invited_by_officer {
            String::new()
        } else {
            membership.company.code.clone()
        };

        // With this key an invitation registers one body at most, and a repeated request finds that body again.
        let idempotency_key = format!("invitation-{}", invitation.id);
        self.peers
            .register_inspection_body(&membership.tenant, idempotency_key, body)
            .await
    }

    /// Fails for an inspector whose inspection body was registered by a government authority. The exporter sees every
    /// invitation link that it creates, so it could otherwise write reports in the name of that body.
    async fn ensure_not_inspector_of_official_body(
        &self,
        membership: &Membership,
    ) -> Result<(), Error> {
        if membership.is_inspector() {
            // The lookup fails for a body that an authority registered; its result is not needed.
            let code = &membership.organisation.code;
            self.peers
                .find_self_registered_inspection_body(&membership.tenant, code)
                .await?;
        }
        Ok(())
    }

    /// Creates an account from an invitation, which is used up, and signs the person in.
    async fn create_account(
        &self,
        invitation: &Invitation,
        membership: Membership,
        Credentials { login, password }: Credentials,
    ) -> Result<Session, Error> {
        let new_account = AccountWithPassword {
            password_hash: self.passwords.hash(password).await?,
            account: Account {
                id: self.clock_and_ids.ids.next(),
                login,
                membership,
                created_at: self.clock_and_ids.clock.now(),
            },
        };

        let session = self.new_session(&new_account.account)?;
        self.store
            .create_account(invitation, &new_account, &session.to_session_record())
            .await?;
        Ok(session)
    }

    fn new_session(&self, account: &Account) -> Result<Session, Error> {
        Ok(Session {
            secret: format!("{SESSION_PREFIX}{}", generate_secret()?),
            expires_at: self.clock_and_ids.clock.now() + SESSION_LIFETIME,
            account: account.clone(),
        })
    }
}

/// Returns a random secret in hexadecimal digits, which terminals and chat programs keep whole at the end of a link.
fn generate_secret() -> Result<String, Error> {
    let mut bytes = [0; SECRET_BYTES];
    rand::fill(&mut bytes).map_err(|_| Error::Interrupted)?;
    Ok(hex::encode(bytes))
}

/// Returns an invitation that is valid from now and is not stored yet. Its login and note are empty.
fn new_invitation(
    clock_and_ids: &ClockAndIds,
    kind: InvitationKind,
    membership: Membership,
    created_by: &str,
) -> Invitation {
    Invitation {
        id: clock_and_ids.ids.next(),
        kind,
        membership,
        login: String::new(),
        note: String::new(),
        created_by: created_by.to_owned(),
        expires_at: clock_and_ids.clock.now() + kind.lifetime(),
    }
}

/// Returns an invitation to choose a new password for this account.
fn new_password_reset_invitation(
    clock_and_ids: &ClockAndIds,
    account: Account,
    created_by: &str,
) -> Invitation {
    let kind = InvitationKind::PasswordReset;
    Invitation {
        login: account.login,
        ..new_invitation(clock_and_ids, kind, account.membership, created_by)
    }
}

/// Stores an invitation, and returns its new secret.
async fn store_invitation_with_new_secret(
    store: &AccountStore,
    clock_and_ids: &ClockAndIds,
    invitation: &Invitation,
) -> Result<String, Error> {
    let secret = generate_secret()?;
    store
        .create_invitation(invitation, &hash_secret(&secret), clock_and_ids.clock.now())
        .await?;
    Ok(secret)
}
