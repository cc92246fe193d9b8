//! Webhooks: endpoints with their own keys, and the log of messages to them.

mod keys;
mod sender;
mod ssrf_guard;

use std::sync::Arc;

use time::{Duration, OffsetDateTime};
use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_rpc::{Invalid, Violations};
use tongguan_storage as storage;
use tongguan_storage::seal::Sealer;
use tongguan_vocabulary::{ClockAndIds, FieldFault, Tenant};
use uuid::Uuid;

use crate::events::domain::{
    Delivery, DeliveryState, Endpoint, EndpointState, Event, KeyRotation, LoggedAttempt,
    NewEndpoint, SignatureScheme,
};
use crate::events::service::event_reader_for;
use crate::events::store::{EventStore, ReencryptionCounts};
use crate::events::wire::webhooks as wire;
use crate::idempotency::IdempotencyKey;
use crate::{Config, Error};

/// The use cases of webhooks. Cheap to clone.
#[derive(Clone)]
pub(crate) struct WebhookService {
    store: EventStore,
    clock_and_ids: ClockAndIds,
    client: reqwest::Client,
    allows_private_addresses: bool,
    sealer: Arc<Sealer>,
    retention: Duration,
    wake: Arc<Notify>,
}

impl WebhookService {
    pub(crate) fn new(
        store: EventStore,
        clock_and_ids: ClockAndIds,
        config: &Config,
        sealer: Sealer,
    ) -> Result<Self, Error> {
        let allows_private_addresses = config.webhook_private_addresses;
        Ok(Self {
            store,
            clock_and_ids,
            client: ssrf_guard::build_client(allows_private_addresses)
                .map_err(|_| Error::NoClient)?,
            allows_private_addresses,
            sealer: Arc::new(sealer),
            retention: Duration::days(config.keep_deliveries_days.into()),
            wake: Arc::default(),
        })
    }

    /// Fails if the webhook key cannot decrypt the newest key of an endpoint, because that endpoint could get no signatures.
    pub(crate) async fn ensure_signing_keys_decrypt(&self, config: &Config) -> Result<(), Error> {
        const WRONG_KEY: storage::Error = storage::Error::Key(
            "the webhook key cannot decrypt the signing keys of webhook endpoints: restore the key that encrypted them, or set \
             webhook_key_lost = true if that key is lost",
        );

        let is_checked = config.has_webhook_key() && !config.webhook_key_lost;
        if is_checked && !Self::can_decrypt_signing_keys(&self.store, &self.sealer).await? {
            return Err(WRONG_KEY.into());
        }
        Ok(())
    }

    /// True if these keys decrypt the newest signing key of every endpoint.
    pub(crate) async fn can_decrypt_signing_keys(
        store: &EventStore,
        sealer: &Sealer,
    ) -> Result<bool, Error> {
        let endpoints = store.list_signing_keys_by_endpoint().await?;
        Ok(endpoints.iter().all(|(endpoint, keys)| {
            keys.first().is_none_or(|newest| {
                keys::decrypt_private_key(sealer, *endpoint, &newest.private).is_some()
            })
        }))
    }

    /// Encrypts signing keys under the current webhook key if they are still under an older one.
    pub(crate) async fn reencrypt_signing_keys(self) {
        let reencrypt =
            |endpoint, private: &str| keys::reencrypt_private_key(&self.sealer, endpoint, private);
        let now = self.clock_and_ids.clock.now();
        match self.store.reencrypt_signing_keys(now, reencrypt).await {
            Ok(ReencryptionCounts {
                changed_endpoints: endpoints,
                unreadable_keys: 0,
            }) => tracing::info!(
                endpoints,
                "webhook secrets are encrypted under the current key: where every replica says so, older keys can go"
            ),
            Ok(ReencryptionCounts {
                changed_endpoints: endpoints,
                unreadable_keys: unreadable,
            }) => tracing::error!(
                endpoints,
                unreadable,
                "some webhook secrets cannot be decrypted: keep all older keys, add the missing one to webhook_old_key, and \
                 restart; if it is lost, rotate the secrets of the endpoints"
            ),
            Err(error) => tracing::error!(
                %error,
                "webhook secrets could not be encrypted under the current key; the next start tries again"
            ),
        }
    }

    /// Returns the signal that wakes the sender.
    pub(crate) fn sender_waker(&self) -> Arc<Notify> {
        self.wake.clone()
    }

    pub(crate) async fn create_endpoint(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        new_endpoint: NewEndpoint,
    ) -> Result<Endpoint, Error> {
        self.validate_url(&new_endpoint.url).await?;

        let tenant = &caller.tenant;
        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "CreateEndpoint", now);
        let id = self.clock_and_ids.ids.next();
        let endpoint = Endpoint {
            id,
            url: new_endpoint.url,
            kind_prefixes: new_endpoint.kind_prefixes,
            note: new_endpoint.note,
            state: EndpointState::Active,
            sees_vins: new_endpoint.sees_vins,
            signatures: new_endpoint.signatures,
            keys: vec![keys::generate_signing_key(&self.sealer, id)?],
            delivered_through: 0,
            failing_since: None,
            not_before: None,
            created: now,
            owner: event_reader_for(caller),
            created_by: caller.subject.clone(),
        };

        self.store
            .create_endpoint(&request, tenant, &endpoint)
            .await
    }

    /// Returns the secret of an endpoint that gets `v1` signatures.
    pub(crate) fn hmac_secret_of_endpoint(&self, endpoint: &Endpoint) -> Option<String> {
        let newest = endpoint.keys.first()?;
        if !endpoint.signatures.contains(&SignatureScheme::V1) {
            return None;
        }
        keys::hmac_secret_of_key(&self.sealer, endpoint.id, newest)
    }

    async fn validate_url(&self, text: &str) -> Result<(), Invalid> {
        let mut violations = Violations::default();
        match ssrf_guard::parse_endpoint_url(text, self.allows_private_addresses) {
            Err(reason) => violations.add("url", FieldFault::url_not_allowed(reason)),
            Ok(url) => {
                let is_private = !self.allows_private_addresses
                    && ssrf_guard::resolves_to_private_network(&url).await;
                violations.check(!is_private, "url", || {
                    FieldFault::url_not_allowed(format!(
                        "leads into a private network; {}",
                        ssrf_guard::HOW_TO_ALLOW
                    ))
                });
            }
        }
        violations.finish()
    }

    pub(crate) async fn list_endpoints(
        &self,
        caller: &Caller,
        after: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Endpoint>, Error> {
        self.store
            .list_endpoints(&caller.tenant, &event_reader_for(caller), after, limit)
            .await
    }

    /// True if the caller may see the endpoint, or that of the delivery.
    async fn is_endpoint_visible_to(
        &self,
        caller: &Caller,
        endpoint_or_delivery_id: Uuid,
    ) -> Result<bool, Error> {
        self.store
            .is_endpoint_visible(
                &caller.tenant,
                &event_reader_for(caller),
                endpoint_or_delivery_id,
            )
            .await
    }

    /// Returns the tenant of an endpoint, or NotFound if the caller may not see the endpoint.
    async fn require_visible_endpoint<'a>(
        &self,
        caller: &'a Caller,
        endpoint: Uuid,
    ) -> Result<&'a Tenant, Error> {
        if self.is_endpoint_visible_to(caller, endpoint).await? {
            Ok(&caller.tenant)
        } else {
            Err(Error::EndpointNotFound(endpoint))
        }
    }

    pub(crate) async fn delete_endpoint(
        &self,
        caller: &Caller,
        endpoint: Uuid,
    ) -> Result<Endpoint, Error> {
        let tenant = self.require_visible_endpoint(caller, endpoint).await?;
        self.store.delete_endpoint(tenant, endpoint).await
    }

    pub(crate) async fn rotate_secret(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        rotation: &KeyRotation,
    ) -> Result<Endpoint, Error> {
        let endpoint = rotation.endpoint;
        let tenant = self.require_visible_endpoint(caller, endpoint).await?;

        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "RotateSecret", now);
        let new_key = keys::generate_signing_key(&self.sealer, endpoint)?;
        self.store
            .rotate_signing_key(&request, tenant, &new_key, rotation, now)
            .await
    }

    pub(crate) async fn list_deliveries(
        &self,
        caller: &Caller,
        endpoint: Uuid,
        state: Option<DeliveryState>,
        before: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<Delivery>, Error> {
        let tenant = self.require_visible_endpoint(caller, endpoint).await?;
        // A deleted endpoint is still visible to its owner, but its deliveries are not listed.
        self.store.get_endpoint(tenant, endpoint).await?;
        self.store
            .list_deliveries(tenant, endpoint, state, before, limit)
            .await
    }

    /// Returns the attempts to send one webhook message. A receiver's response may echo the VINs that it was sent, so it is
    /// blanked for callers who may not see VINs.
    pub(crate) async fn list_attempts(
        &self,
        caller: &Caller,
        delivery: Uuid,
        caller_may_see_vins: bool,
    ) -> Result<Vec<LoggedAttempt>, Error> {
        if !self.is_endpoint_visible_to(caller, delivery).await? {
            return Err(Error::DeliveryNotFound(delivery));
        }

        let (mut attempts, endpoint_receives_vins) = self
            .store
            .read_attempts_and_vin_visibility(&caller.tenant, delivery)
            .await?;
        if endpoint_receives_vins && !caller_may_see_vins {
            for attempt in &mut attempts {
                attempt.response.clear();
            }
        }
        Ok(attempts)
    }

    pub(crate) async fn resend_delivery(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        delivery: Uuid,
    ) -> Result<Delivery, Error> {
        if !self.is_endpoint_visible_to(caller, delivery).await? {
            return Err(Error::DeliveryNotFound(delivery));
        }

        let tenant = &caller.tenant;
        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "ResendDelivery", now);
        let delivery = self
            .store
            .reschedule_delivery(&request, tenant, delivery, &caller.subject, now)
            .await?;

        self.wake.notify_one();
        Ok(delivery)
    }

    /// Schedules every undelivered message to an endpoint since a time to be sent again, and returns their number.
    pub(crate) async fn resend_failed_since(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        endpoint: Uuid,
        since: OffsetDateTime,
    ) -> Result<u64, Error> {
        let tenant = self.require_visible_endpoint(caller, endpoint).await?;

        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "RecoverSince", now);
        let scheduled = self
            .store
            .reschedule_deliveries_since(&request, tenant, endpoint, since, &caller.subject, now)
            .await?;

        self.wake.notify_one();
        Ok(scheduled)
    }

    pub(crate) async fn send_test_event(
        &self,
        caller: &Caller,
        key: &IdempotencyKey,
        endpoint: Uuid,
    ) -> Result<Delivery, Error> {
        let tenant = self.require_visible_endpoint(caller, endpoint).await?;

        let now = self.clock_and_ids.clock.now();
        let request = key.to_idempotent_request(caller, "SendTestEvent", now);
        let event = Event::for_test_delivery(self.clock_and_ids.ids.next(), endpoint, now);
        let body = wire::webhook_body(&event, false);
        let delivery =
            Delivery::for_event(&event, self.clock_and_ids.ids.next(), endpoint, body, now);

        let delivery = self
            .store
            .insert_test_delivery(&request, tenant, &delivery, &caller.subject)
            .await?;
        self.wake.notify_one();
        Ok(delivery)
    }
}

#[cfg(test)]
mod tests;
