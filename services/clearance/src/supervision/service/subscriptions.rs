//! Subscriptions of offices to events of cases on which they have not acted yet.

use tongguan_access::{Caller, Role};
use tongguan_rpc::PageToken;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::Supervision;
use crate::cases::service::Page;
use crate::cases::store::subscribers::Subscription;
use crate::error::Error;
use crate::supervision::error::SupervisionError;

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 1_000;

impl Supervision {
    /// Subscribes the caller's office. A foreign office receives only events of certified cars for its own country.
    pub(crate) async fn create_subscription(
        &self,
        caller: &Caller,
        (request_id, mut subscription): (String, Subscription),
    ) -> Result<Subscription, Error> {
        let hashed_fields = (
            &subscription.destination,
            &subscription.vin,
            &subscription.exporter,
        );
        let idempotency = self.callers.idempotent_request(
            caller,
            "CreateSubscription",
            &request_id,
            &hashed_fields,
        );

        if !self.callers.reach(caller).is_nationwide() {
            let is_importing_customs = caller.has_role(Role::CustomsOfficer)
                && self.config.importing_authorities.contains(&caller.tenant);
            let country = match caller.region.as_deref() {
                Some(country) if is_importing_customs => country,
                _ => return Err(SupervisionError::NotAnAuthority.into()),
            };

            if !subscription.destination.is_empty() && subscription.destination != country {
                let description = format!(
                    "is {}, but this office can subscribe only to cars for {country}",
                    subscription.destination
                );
                return Err(Error::invalid_field(
                    "destination",
                    FieldFault::not_a_choice(country, description),
                ));
            }
            country.clone_into(&mut subscription.destination);
            subscription.abroad = true;
        }

        let context = self.callers.change_context(caller);
        subscription.id = self.ids.next();
        subscription.created_at = context.at;

        Ok(self
            .store
            .insert_subscription(&idempotency, &context, &subscription)
            .await?)
    }

    /// The subscriptions of the caller's office, the newest first.
    pub(crate) async fn list_subscriptions(
        &self,
        caller: &Caller,
        page_token: &str,
        page_size: i32,
    ) -> Result<Page<Subscription>, Error> {
        let tokens = PageToken::for_query(&[caller.tenant.as_str(), "ListSubscriptions"]);
        let before = tokens
            .decode(page_token)?
            .and_then(|key| Uuid::try_parse(&key).ok())
            .unwrap_or(Uuid::max());
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let subscriptions = self
            .store
            .list_subscriptions(&caller.tenant, before, size + 1)
            .await?;
        let (items, next) = tokens.cut_page(subscriptions, size, |subscription| {
            subscription.id.to_string()
        });
        Ok(Page { items, next })
    }

    /// Deletes a subscription. Returns `None` if it no longer exists.
    pub(crate) async fn delete_subscription(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<Option<Subscription>, Error> {
        Ok(self.store.delete_subscription(&caller.tenant, id).await?)
    }
}
