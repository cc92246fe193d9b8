//! Links vehicles to their owners in the vault, and reads and erases owners.

use tongguan_storage::vault::{AccessRecord, PersonalData, VaultAccess, list_accesses};
use tongguan_storage::{self as storage, IdempotentRequest, Tx, Vault, execute, on, transaction};
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::{ChangeContext, Store};
use crate::domain::{Owner, OwnerEntries};
use crate::error::Error;

/// An owner to be stored in the vault.
pub(crate) struct OwnerRecord {
    person: Uuid,
    owner: Owner,
    pub(super) fingerprint: Vec<u8>,
}

/// Stores an owner in the vault, and links the person to the vehicle from this version on.
pub(super) async fn insert_owner(
    vault: &Vault,
    tx: &mut Tx,
    context: &ChangeContext,
    vin: Vin,
    version: i64,
    record: &OwnerRecord,
) -> Result<(), storage::Error> {
    const INSERT: &str = "\
        insert into owners (tenant_id, vin, version, person, author) \
        values ($1, $2, $3, $4, $5)";

    let author = match &context.party {
        None => "staff".to_owned(),
        Some(party) if party.lacks_company() => format!("subject:{}", context.actor),
        Some(party) => party.code.clone(),
    };
    let add_entry = |stored: Option<Vec<u8>>| {
        let owner = record.owner.clone();
        let entries = match stored {
            Some(stored) => decode_entries(&stored)?.with_entry(&author, owner),
            None => OwnerEntries::new(&author, owner),
        };
        Ok(serde_json::json!(entries).to_string().into_bytes())
    };

    vault
        .update(tx, &context.tenant, record.person, context.at, add_entry)
        .await?;
    execute!(&mut *tx, |connection| sqlx::query(INSERT)
        .bind(context.tenant.as_str())
        .bind(vin.as_str())
        .bind(version)
        .bind(record.person)
        .bind(&author)
        .execute(&mut **connection))?;
    Ok(())
}

fn decode_entries(plain: &[u8]) -> Result<OwnerEntries, storage::Error> {
    serde_json::from_slice(plain)
        .map_err(|_| storage::Error::corrupt("vault_records.sealed", "not an owner"))
}

impl Store {
    /// Prepares an owner for the vault. Owners with the same identity document are one person. An owner without a document becomes
    /// `new_person`.
    pub(crate) async fn prepare_owner_record(
        &self,
        tenant: &Tenant,
        owner: Option<Owner>,
        new_person: Uuid,
    ) -> Result<Option<OwnerRecord>, storage::Error> {
        let Some(owner) = owner else { return Ok(None) };
        let person = self
            .find_person_id(tenant, &owner)
            .await?
            .unwrap_or(new_person);
        let text = serde_json::json!(owner).to_string();
        Ok(Some(OwnerRecord {
            person,
            fingerprint: self.vault.digest(&text).await?,
            owner,
        }))
    }

    /// Derives the vault's id of the person with this identity document; `None` without a document. A citizen id that ends
    /// in X gives two ids, for `X` and `x`. The second is used only if an older release stored the person under it alone.
    async fn find_person_id(
        &self,
        tenant: &Tenant,
        owner: &Owner,
    ) -> Result<Option<Uuid>, storage::Error> {
        const SELECT_STORED: &str = "\
            select person \
            from vault_persons \
            where tenant_id = $1 and person in ($2, $3)";

        let mut persons = Vec::new();
        for key in owner.identity_document_keys() {
            persons.push(self.vault.derive_person_id(tenant, &key).await?);
        }
        let [preferred, older] = persons[..] else {
            return Ok(persons.first().copied());
        };

        let stored: Vec<Uuid> = on!(&self.db, |pool| sqlx::query_scalar(SELECT_STORED)
            .bind(tenant.as_str())
            .bind(preferred)
            .bind(older)
            .fetch_all(pool)
            .await)?;
        let only_older = stored == [older];
        Ok(Some(if only_older { older } else { preferred }))
    }

    /// Reads the latest owner of a vehicle from the vault, and logs the access. Returns the person's id with the owner, or
    /// with the time of erasure if the person was erased.
    ///
    /// If a transfer was undone, the owners recorded up to then are skipped, except the one from the registration
    /// (version 1): they were only sellers. So are those before `first_version`.
    pub(crate) async fn read_owner(
        &self,
        tenant: &Tenant,
        vin: Vin,
        first_version: i64,
        access: &VaultAccess,
    ) -> Result<(Uuid, Result<Owner, time::OffsetDateTime>), Error> {
        const UNDONE: &str = "TRANSFER_PENDING_EXPORT_UNDONE";
        const OWNER: &str = "\
            select person, author \
            from owners \
            where tenant_id = $1 and vin = $2 and version >= $4 and (version = 1 or version > coalesce(( \
                        select max(version) \
                        from ( \
                            select version \
                            from vehicle_events \
                            where tenant_id = $1 and vin = $2 and kind = $3 \
                            union all \
                            select version \
                            from vehicles \
                            where tenant_id = $1 and vin = $2 and kind = $3 ) as undone), 0)) \
            order by version desc \
            limit 1";

        transaction!(self.db, Error, |tx| {
            let row: Option<(Uuid, Option<String>)> =
                on!(&mut *tx, |connection| sqlx::query_as(OWNER)
                    .bind(tenant.as_str())
                    .bind(vin.as_str())
                    .bind(UNDONE)
                    .bind(first_version)
                    .fetch_optional(&mut **connection)
                    .await)?;
            let (person, author) = row.ok_or(Error::NoOwner(vin))?;

            match self.vault.read(tx, tenant, person, access).await? {
                PersonalData::Data(plain) => {
                    let owner = decode_entries(&plain)?.into_entry_of(author.as_deref());
                    Ok((person, Ok(owner.ok_or(Error::NoOwner(vin))?)))
                }
                PersonalData::Erased(at) => Ok((person, Err(at))),
                PersonalData::Nothing => Err(Error::NoOwner(vin)),
            }
        })
    }

    /// Erases a person and returns the time of erasure.
    pub(crate) async fn erase_person(
        &self,
        idempotency: &IdempotentRequest,
        tenant: &Tenant,
        person: Uuid,
        access: &VaultAccess,
    ) -> Result<time::OffsetDateTime, Error> {
        transaction!(self.db, Error, |tx| {
            if let Some(micros) = idempotency.replay::<i64>(tx).await? {
                let at =
                    time::OffsetDateTime::from_unix_timestamp_nanos(i128::from(micros) * 1_000);
                return at.map_err(|error| {
                    storage::Error::corrupt("idempotency.response", error).into()
                });
            }

            if !self.vault.erase(tx, tenant, person, access).await? {
                return Err(Error::PersonNotFound);
            }
            let micros = (access.at.unix_timestamp_nanos() / 1_000) as i64;
            idempotency.store_response(tx, &micros).await?;
            Ok(access.at)
        })
    }

    /// Removes erased data from the write-ahead log.
    pub(crate) async fn truncate_log(&self) {
        tongguan_storage::erased_pages::truncate_log(&self.db).await;
    }

    /// Vault accesses and erasures, oldest first.
    pub(crate) async fn list_vault_accesses(
        &self,
        tenant: &Tenant,
        person: Option<Uuid>,
        after: Option<Uuid>,
        limit: u32,
    ) -> Result<Vec<AccessRecord>, storage::Error> {
        list_accesses(&self.db, tenant, person, after, limit).await
    }
}
