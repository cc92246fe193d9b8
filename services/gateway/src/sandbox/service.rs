//! Use cases of a sandbox: set its clock, manage its API keys, and reset it.

use std::sync::Arc;
use std::time::Duration;

use aws_lc_rs::hmac;
use time::OffsetDateTime;
use tokio::sync::Mutex;
use tokio_util::sync::CancellationToken;
use tongguan_access::{Access, Caller, Role};
use tongguan_vocabulary::{ClockAndIds, ClockOffset};

use crate::Error;
use crate::idempotency::IdempotencyKey;
use crate::rights::{manages_key, would_reach_beyond_company};
use crate::sandbox::domain::{ApiKey, derive_secret, format_api_key};
use crate::sandbox::store::SandboxStore;
use crate::secret::hash_secret;

/// How often the clocks that other replicas changed are read.
const CLOCK_POLL_INTERVAL: Duration = Duration::from_secs(2);
/// Maximum number of years that a clock may be ahead; ten years are longer than any deadline in the suite.
const MAX_YEARS_AHEAD: i64 = 10;

/// The use cases of sandboxes. Only callers from a sandbox may use them. Cheap to clone.
#[derive(Clone)]
pub(crate) struct SandboxService {
    pub(crate) store: SandboxStore,
    pub(crate) access: Access,
    pub(crate) clock_and_ids: ClockAndIds,
    /// Derives the secrets of API keys.
    pub(crate) master_key: hmac::Key,
    /// Held from reading or writing a stored clock until this process uses it, so that a poll cannot undo a newer change.
    pub(crate) clock_lock: Arc<Mutex<()>>,
}

/// The requested properties of an API key.
pub(crate) struct NewApiKey {
    pub(crate) label: String,
    pub(crate) roles: Vec<Role>,
}

impl SandboxService {
    /// Reads the clocks in the database regularly, until the process stops.
    pub(crate) async fn poll_clock_offsets(self, stopping: CancellationToken) {
        while !stopping.is_cancelled() {
            if let Err(error) = self.load_clock_offsets().await {
                tracing::warn!(%error, "the sandboxes' clocks could not be read");
            }
            let _stopping = tokio::time::timeout(CLOCK_POLL_INTERVAL, stopping.cancelled()).await;
        }
    }

    /// Copies the clock offsets of all sandboxes from the database into this process. A sandbox without a stored offset goes
    /// back to the real time.
    pub(crate) async fn load_clock_offsets(&self) -> Result<(), Error> {
        let _clock_guard = self.clock_lock.lock().await;
        let stored = self.store.list_clock_offsets().await?;
        for (tenant, _) in self.access.shifts() {
            if !stored.iter().any(|(other, _)| *other == tenant) {
                self.access.set_clock_offset(&tenant, ClockOffset::NONE);
            }
        }

        for (tenant, shift) in stored {
            self.access.set_clock_offset(&tenant, shift);
        }
        Ok(())
    }

    /// Moves the clock of the caller's sandbox forward to `time`, and returns the clock's new time. A repeated request returns
    /// the result of the first one.
    pub(crate) async fn set_clock(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        time: OffsetDateTime,
    ) -> Result<OffsetDateTime, Error> {
        let now = self.clock_and_ids.clock.without_offset().now();
        let ahead = time - now;
        if ahead > time::Duration::days(366 * MAX_YEARS_AHEAD) {
            return Err(Error::ClockTooFar(MAX_YEARS_AHEAD));
        }

        let clock_offset = ClockOffset::from_micros(ahead.whole_microseconds() as i64);
        let tenant = &caller.tenant;
        let request = key.to_idempotent_request(caller, "SetClock", now);

        let _clock_guard = self.clock_lock.lock().await;
        if let Some(replayed) = self
            .store
            .advance_clock(&request, tenant, clock_offset, now)
            .await?
        {
            return Ok(replayed);
        }

        self.access.set_clock_offset(tenant, clock_offset);
        Ok(now + clock_offset.duration())
    }

    /// Sets the caller's clock back to the real time, and revokes the caller's keys.
    pub(crate) async fn reset_clock_and_revoke_keys(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
    ) -> Result<OffsetDateTime, Error> {
        let now = self.clock_and_ids.clock.without_offset().now();
        let tenant = &caller.tenant;
        let request = key.to_idempotent_request(caller, "Reset", now);

        let _clock_guard = self.clock_lock.lock().await;
        if let Some(replayed) = self.store.reset_sandbox(&request, tenant, now).await? {
            return Ok(replayed);
        }

        self.access.set_clock_offset(tenant, ClockOffset::NONE);
        Ok(now)
    }

    /// Creates a key with some of the caller's own roles, because a caller cannot grant other roles. Returns the key and the text
    /// that its holder must send. A repeated request returns the same key.
    pub(crate) async fn create_api_key(
        &self,
        caller: &Caller,
        idempotency_key: &IdempotencyKey,
        NewApiKey { label, roles }: NewApiKey,
    ) -> Result<(ApiKey, String), Error> {
        if let Some(role) = roles.iter().find(|role| !caller.has_role(**role)) {
            return Err(Error::RoleNotHeld(*role));
        }
        if would_reach_beyond_company(caller, &roles) {
            return Err(Error::KeyReachesBeyondCompany);
        }

        let now = self.clock_and_ids.clock.without_offset().now();
        let request = idempotency_key.to_idempotent_request(caller, "CreateApiKey", now);
        let id = self.clock_and_ids.ids.next();
        let key = ApiKey {
            tenant: caller.tenant.clone(),
            id,
            label,
            roles: roles.iter().map(ToString::to_string).collect(),
            organisation: caller.organisation.clone(),
            secret_sha256: hash_secret(&derive_secret(&self.master_key, id)),
            created: now,
            created_by: caller.subject.clone(),
            revoked: None,
        };
        let key = self.store.create_api_key(&request, &key).await?;

        let secret = derive_secret(&self.master_key, key.id);
        // For a repeated request, the stored key may come from a process with another master key. Its secret cannot be derived
        // again, so an empty one is returned.
        let is_lost = hash_secret(&secret) != key.secret_sha256;
        let secret = if is_lost {
            String::new()
        } else {
            format_api_key(key.id, &secret)
        };
        Ok((key, secret))
    }

    pub(crate) async fn list_api_keys(&self, caller: &Caller) -> Result<Vec<ApiKey>, Error> {
        let mut keys = self.store.list_api_keys(&caller.tenant).await?;
        keys.retain(|key| manages_key(caller, key.organisation.as_deref()));
        Ok(keys)
    }

    pub(crate) async fn revoke_api_key(
        &self,
        caller: &Caller,
        id: uuid::Uuid,
    ) -> Result<ApiKey, Error> {
        let key = self.store.find_api_key(id).await?;
        if !key.is_some_and(|key| manages_key(caller, key.organisation.as_deref())) {
            return Err(Error::KeyNotFound(id));
        }

        let now = self.clock_and_ids.clock.without_offset().now();
        self.store.revoke_api_key(&caller.tenant, id, now).await
    }
}
