//! Reads and erases owners; every access is recorded for the auditor.

use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::Service;
use crate::domain::Owner;
use crate::error::Error;
use crate::store::{AccessRecord, VaultAccess};

const DEFAULT_PAGE_SIZE: u32 = 100;
const MAX_PAGE_SIZE: u32 = 1_000;

/// A request to erase a person from the vault.
pub(crate) struct ErasureRequest {
    pub(crate) request_id: String,
    pub(crate) person: Uuid,
    pub(crate) reason: String,
}

/// Result of one access to the vault.
pub(crate) struct OwnerAccessResult {
    pub(crate) access_id: Uuid,
    pub(crate) person: Uuid,
    /// The owner, or the time when the person was erased.
    pub(crate) owner: Result<Owner, OffsetDateTime>,
}

impl Service {
    /// Reads the owner of a vehicle. The caller and the purpose are recorded first.
    pub(crate) async fn read_owner(
        &self,
        caller: &Caller,
        vin: Vin,
        purpose: String,
    ) -> Result<OwnerAccessResult, Error> {
        let permissions = self.load_permissions_to_act(caller, &[vin]).await?;
        let vehicle = self
            .store
            .find_vehicle(&caller.tenant, vin)
            .await?
            .ok_or(Error::VehicleNotFound(vin))?
            .vehicle;
        vehicle.check_not_transferred_to_other_exporter(&permissions)?;
        if !vehicle.is_visible_to(&permissions) {
            return Err(Error::VehicleNotFound(vin));
        }
        vehicle.check_acts_for_holder(&permissions)?;

        let access = self.new_vault_access(caller, purpose, vin.as_str());
        let first_version = vehicle
            .first_version_with_readable_owner(&permissions)
            .ok_or(Error::NoOwner(vin))?;
        let (person, owner) = self
            .store
            .read_owner(&caller.tenant, vin, first_version, &access)
            .await?;
        Ok(OwnerAccessResult {
            access_id: access.id,
            person,
            owner,
        })
    }

    /// Erases a person and returns the time of erasure.
    pub(crate) async fn erase_person(
        &self,
        caller: &Caller,
        request: ErasureRequest,
    ) -> Result<OffsetDateTime, Error> {
        let ErasureRequest {
            request_id,
            person,
            reason,
        } = request;
        let idempotency =
            self.idempotent_request(caller, "ErasePerson", &request_id, &(person, &reason));
        let access = self.new_vault_access(caller, reason, "");

        let erased_at = self
            .store
            .erase_person(&idempotency, &caller.tenant, person, &access)
            .await?;
        self.store.truncate_log().await;
        Ok(erased_at)
    }

    /// Vault accesses and erasures, oldest first: a page and the token of the next one.
    pub(crate) async fn list_vault_accesses(
        &self,
        caller: &Caller,
        person: Option<Uuid>,
        page_token: &str,
        page_size: i32,
    ) -> Result<(Vec<AccessRecord>, String), Error> {
        let person_filter = person.map_or_default(|person| person.to_string());
        let tokens =
            PageToken::for_query(&[caller.tenant.as_str(), "ListOwnerReads", &person_filter]);
        let after = tokens.decode(page_token)?.and_then(|key| key.parse().ok());
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let accesses = self
            .store
            .list_vault_accesses(&caller.tenant, person, after, size + 1)
            .await?;
        Ok(tokens.cut_page(accesses, size, |access| access.id.to_string()))
    }

    fn new_vault_access(&self, caller: &Caller, purpose: String, about: &str) -> VaultAccess {
        VaultAccess {
            id: self.clock_and_ids.ids.next(),
            actor: caller.subject.clone(),
            purpose,
            about: about.to_owned(),
            at: self.clock_and_ids.clock.now(),
        }
    }
}
