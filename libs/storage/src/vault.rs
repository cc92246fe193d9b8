//! The vault: personal data, sealed under a key of each person, which is sealed under the master key.
//!
//! Destroying a person's key erases the person in every table, and in every backup made after the key was stored apart. The rows
//! are deleted as well. Each caller's access or erasure adds a row to `vault_looks`, which the database itself protects from
//! changes. Do not put data of the vault into events, lists, logs or idempotency rows.
//!
//! Master keys rotate: the current one wraps, older ones only open, and after [`Vault::rewrap`] older ones are not needed. The
//! key that derives persons' ids outlives them all. The database stores it, wrapped like a person's key.

mod masters;

use std::collections::BTreeMap;
use std::sync::Arc;

use aws_lc_rs::hmac;
use time::OffsetDateTime;
use tokio::sync::OnceCell;
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::seal::{KEY_BYTES, Sealer, generate_key};
use crate::{Database, Instant, Result, Tx, build_query, execute, on};
use masters::MasterKeys;

/// Seals and opens personal data; cheap to clone.
#[derive(Clone)]
pub struct Vault(Arc<VaultKeys>);

struct VaultKeys {
    masters: MasterKeys,
    /// The database that stores the key of ids; `None` if that key is derived from the only master key.
    database: Option<Database>,
    person_id_key: OnceCell<PersonIdKey>,
}

/// The key that derives a person's id from the text that identifies the person.
struct PersonIdKey {
    key: [u8; KEY_BYTES],
    hmac_key: hmac::Key,
}

/// An access to the vault: by whom, for what, and when.
#[derive(Debug, Clone)]
pub struct VaultAccess {
    /// Id of the access; rises with time.
    pub id: Uuid,
    /// Subject of the caller's token.
    pub actor: String,
    /// Purpose for which the data is needed.
    pub purpose: String,
    /// Object that the access is about, such as a VIN; may be empty.
    pub about: String,
    /// Time of the access.
    pub at: OffsetDateTime,
}

/// The result of an access.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PersonalData {
    /// The data as it was stored.
    Data(Vec<u8>),
    /// The person was erased at this time.
    Erased(OffsetDateTime),
    /// The vault never held data of this person.
    Nothing,
}

/// A recorded access or erasure.
#[derive(Debug, Clone, sqlx::FromRow)]
pub struct AccessRecord {
    /// Id of the access.
    pub id: Uuid,
    /// The person whose data it is.
    pub person: Uuid,
    /// Object that the access was about; empty for an erasure.
    pub about: String,
    /// `READ`, `READ_ERASED` or `ERASED`.
    pub action: String,
    /// Subject of the caller's token.
    pub actor: String,
    /// Purpose for which the data was needed.
    pub purpose: String,
    /// Time of the access.
    pub looked_at: Instant,
}

impl Vault {
    /// Creates a vault with one master key and no database, for a key that is lost when the process ends.
    pub fn new(master: &[u8; KEY_BYTES]) -> Result<Self> {
        Self::with_master_keys(std::slice::from_ref(master), None)
    }

    /// Opens the vault of a database with its master keys, the current one first; see
    /// [`load_configured_key`](crate::seal::load_configured_key). The database is read on first use.
    pub fn open(database: &Database, masters: &[[u8; KEY_BYTES]]) -> Result<Self> {
        Self::with_master_keys(masters, Some(database.clone()))
    }

    fn with_master_keys(masters: &[[u8; KEY_BYTES]], database: Option<Database>) -> Result<Self> {
        Ok(Self(Arc::new(VaultKeys {
            masters: MasterKeys::new(masters)?,
            database,
            person_id_key: OnceCell::new(),
        })))
    }

    /// Checks that the master keys belong to the database. Fails with [`MasterKey`](crate::Error::MasterKey) if a needed key is
    /// missing, and with [`Key`](crate::Error::Key) if a key does not open its data.
    pub async fn check(&self) -> Result<()> {
        self.person_id_key().await.map(drop)
    }

    /// Like [`check`](Self::check), but only reads: a vault that was never opened stays so.
    pub async fn check_read_only(&self) -> Result<()> {
        match &self.0.database {
            Some(database) => masters::check_master_keys(database, &self.0.masters).await,
            None => Ok(()),
        }
    }

    /// False if the stored data need another master key. Only reads.
    pub async fn opens_stored_data(&self) -> Result<bool> {
        match self.check_read_only().await {
            Ok(()) => Ok(true),
            Err(crate::Error::Key(_) | crate::Error::MasterKey { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Returns the key from which persons' ids are derived. Loads it from the database on first use.
    async fn person_id_key(&self) -> Result<&PersonIdKey> {
        let VaultKeys {
            masters,
            database,
            person_id_key,
        } = &*self.0;
        person_id_key
            .get_or_try_init(async || {
                let key = match database {
                    Some(database) => {
                        masters::load_or_create_person_id_key(database, masters).await?
                    }
                    None => masters.initial_person_id_key,
                };
                let hmac_key = hmac::Key::new(hmac::HMAC_SHA256, &key);
                Ok(PersonIdKey { key, hmac_key })
            })
            .await
    }

    /// Derives a person's id within a tenant from a text that names the person, such as type and number of an identity document.
    /// The same text gives the same id. Without the vault's keys, the text cannot be guessed from the id.
    pub async fn derive_person_id(&self, tenant: &Tenant, name: &str) -> Result<Uuid> {
        let mut bytes = [0_u8; 16];
        let digest = self.digest(&format!("{tenant}\n{name}")).await?;
        bytes.copy_from_slice(&digest[..16]);
        Ok(uuid::Builder::from_custom_bytes(bytes).into_uuid())
    }

    /// Returns a digest that shows only whether two texts are equal; for idempotency keys over personal data.
    pub async fn digest(&self, text: &str) -> Result<Vec<u8>> {
        let person_id_key = self.person_id_key().await?;
        Ok(hmac::sign(&person_id_key.hmac_key, text.as_bytes())
            .as_ref()
            .to_vec())
    }

    /// Encrypts a person's data under that person's own key, and replaces earlier data. Creates the key for a new or an erased
    /// person, and stores it wrapped under the master key.
    pub async fn put(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        person: Uuid,
        plaintext: &[u8],
        at: OffsetDateTime,
    ) -> Result<()> {
        self.update(tx, tenant, person, at, |_| Ok(plaintext.to_vec()))
            .await
    }

    /// Like [`Self::put`], with data that `change` makes of the stored ones. No access is recorded,
    /// because they are shown to nobody.
    pub async fn update(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        person: Uuid,
        at: OffsetDateTime,
        change: impl FnOnce(Option<Vec<u8>>) -> Result<Vec<u8>>,
    ) -> Result<()> {
        const READ: &str = "select sealed from vault_records where tenant_id = $1 and person = $2";
        // The update locks the row, so that two writers of one new person agree on its key.
        const LOCK_PERSON: &str = "insert into vault_persons (tenant_id, person, created_at) values ($1, $2, $3) \
                              on conflict (tenant_id, person) do update set created_at = vault_persons.created_at returning wrapped_key, master";
        const STORE_KEY: &str = "update vault_persons set wrapped_key = $3, master = $4, erased_at = null where tenant_id = $1 and person = $2";
        const STORE: &str = "insert into vault_records (tenant_id, person, sealed, stored_at) values ($1, $2, $3, $4) \
                             on conflict (tenant_id, person) do update set sealed = excluded.sealed, stored_at = excluded.stored_at";

        let stored: (Option<Vec<u8>>, Option<String>) =
            on!(&mut *tx, |connection| sqlx::query_as(LOCK_PERSON)
                .bind(tenant.as_str())
                .bind(person)
                .bind(Instant(at))
                .fetch_one(&mut **connection)
                .await)?;

        let key_context = associated_data_for(tenant.as_str(), person, "key");
        let masters = &self.0.masters;
        let mut earlier = None;
        let key = if let (Some(wrapped), master) = stored {
            let sealed: Option<Vec<u8>> = on!(&mut *tx, |connection| sqlx::query_scalar(READ)
                .bind(tenant.as_str())
                .bind(person)
                .fetch_optional(&mut **connection)
                .await)?;
            earlier = sealed
                .map(|sealed| self.unseal(tenant, person, master.as_deref(), &wrapped, &sealed))
                .transpose()?;
            masters.unwrap(&key_context, master.as_deref(), &wrapped)?
        } else {
            let key = generate_key()?;
            let wrapped = masters.wrap_key(&key_context, &key)?;
            execute!(&mut *tx, |connection| sqlx::query(STORE_KEY)
                .bind(tenant.as_str())
                .bind(person)
                .bind(&wrapped)
                .bind(masters.current_key_id())
                .execute(&mut **connection))?;
            key
        };

        let sealed = Sealer::new(&key)?.seal(
            &associated_data_for(tenant.as_str(), person, "record"),
            &change(earlier)?,
        )?;
        execute!(&mut *tx, |connection| sqlx::query(STORE)
            .bind(tenant.as_str())
            .bind(person)
            .bind(&sealed)
            .bind(Instant(at))
            .execute(&mut **connection))?;
        Ok(())
    }

    /// Reads a person's data, and records the access in the same transaction.
    pub async fn read(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        person: Uuid,
        access: &VaultAccess,
    ) -> Result<PersonalData> {
        const READ: &str = "select p.wrapped_key, p.master, r.sealed, p.erased_at from vault_persons p left join vault_records r \
                            on r.tenant_id = p.tenant_id and r.person = p.person where p.tenant_id = $1 and p.person = $2";

        #[derive(sqlx::FromRow)]
        struct PersonRow {
            wrapped_key: Option<Vec<u8>>,
            master: Option<String>,
            sealed: Option<Vec<u8>>,
            erased_at: Option<Instant>,
        }
        let row: Option<PersonRow> = on!(&mut *tx, |connection| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(person)
            .fetch_optional(&mut **connection)
            .await)?;

        let (data, action) = match row {
            Some(PersonRow {
                wrapped_key: Some(wrapped),
                master,
                sealed: Some(sealed),
                ..
            }) => {
                let plain = self.unseal(tenant, person, master.as_deref(), &wrapped, &sealed)?;
                (PersonalData::Data(plain), "READ")
            }
            Some(PersonRow {
                erased_at: Some(at),
                ..
            }) => (PersonalData::Erased(at.0), "READ_ERASED"),
            _ => return Ok(PersonalData::Nothing),
        };

        record_access(tx, tenant, person, action, access).await?;
        Ok(data)
    }

    /// Reads the data of those persons who are not erased, and records nothing. Only for work that shows the data to nobody.
    pub async fn read_unrecorded(
        &self,
        database: &Database,
        tenant: &Tenant,
        persons: &[Uuid],
    ) -> Result<BTreeMap<Uuid, Vec<u8>>> {
        const READ: &str = "
            select p.person, p.wrapped_key, p.master, r.sealed
            from vault_persons p
            join vault_records r on r.tenant_id = p.tenant_id and r.person = p.person
            where p.wrapped_key is not null and p.tenant_id = ";

        #[derive(sqlx::FromRow)]
        struct SealedRow {
            person: Uuid,
            wrapped_key: Vec<u8>,
            master: Option<String>,
            sealed: Vec<u8>,
        }

        let mut data = BTreeMap::new();
        for chunk in crate::chunks(persons) {
            let rows: Vec<SealedRow> = build_query!(
                database,
                READ,
                |query| {
                    query.push_bind(tenant.as_str()).push(" and p.person in (");
                    crate::push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            for row in rows {
                let plain = self.unseal(
                    tenant,
                    row.person,
                    row.master.as_deref(),
                    &row.wrapped_key,
                    &row.sealed,
                )?;
                data.insert(row.person, plain);
            }
        }
        Ok(data)
    }

    fn unseal(
        &self,
        tenant: &Tenant,
        person: Uuid,
        master: Option<&str>,
        wrapped_key: &[u8],
        sealed: &[u8],
    ) -> Result<Vec<u8>> {
        let context = |kind| associated_data_for(tenant.as_str(), person, kind);
        let key = self
            .0
            .masters
            .unwrap(&context("key"), master, wrapped_key)?;
        Sealer::new(&key)?.open(&context("record"), sealed)
    }

    /// Destroys the person's key and data; `false` if there is no such person. Records a repeated erasure too.
    pub async fn erase(
        &self,
        tx: &mut Tx,
        tenant: &Tenant,
        person: Uuid,
        access: &VaultAccess,
    ) -> Result<bool> {
        const DESTROY_KEY: &str = "update vault_persons set wrapped_key = null, erased_at = $3 where tenant_id = $1 and person = $2";
        const DELETE: &str = "delete from vault_records where tenant_id = $1 and person = $2";

        let updated_rows = execute!(&mut *tx, |connection| sqlx::query(DESTROY_KEY)
            .bind(tenant.as_str())
            .bind(person)
            .bind(Instant(access.at))
            .execute(&mut **connection))?;
        if updated_rows == 0 {
            return Ok(false);
        }

        execute!(&mut *tx, |connection| sqlx::query(DELETE)
            .bind(tenant.as_str())
            .bind(person)
            .execute(&mut **connection))?;
        record_access(tx, tenant, person, "ERASED", access).await?;
        Ok(true)
    }
}

/// Returns at most `limit` accesses of a tenant after `after`, to one person's data or to all, oldest first.
pub async fn list_accesses(
    database: &Database,
    tenant: &Tenant,
    person: Option<Uuid>,
    after: Option<Uuid>,
    limit: u32,
) -> Result<Vec<AccessRecord>> {
    const READ: &str = "select id, person, about, action, actor, purpose, looked_at from vault_looks where tenant_id = ";
    build_query!(
        database,
        READ,
        |query| {
            query.push_bind(tenant.as_str());
            if let Some(person) = person {
                query.push(" and person = ").push_bind(person);
            }
            if let Some(after) = after {
                query.push(" and id > ").push_bind(after);
            }
            query
                .push(" order by id limit ")
                .push_bind(i64::from(limit));
        },
        |pool| query.build_query_as().fetch_all(pool).await
    )
}

/// Adds a read or an erasure of a person's data to the vault's access log.
async fn record_access(
    tx: &mut Tx,
    tenant: &Tenant,
    person: Uuid,
    action: &str,
    access: &VaultAccess,
) -> Result<()> {
    const INSERT_ACCESS: &str = "insert into vault_looks (tenant_id, id, person, about, action, actor, purpose, looked_at) \
                        values ($1, $2, $3, $4, $5, $6, $7, $8)";
    execute!(&mut *tx, |connection| sqlx::query(INSERT_ACCESS)
        .bind(tenant.as_str())
        .bind(access.id)
        .bind(person)
        .bind(&access.about)
        .bind(action)
        .bind(&access.actor)
        .bind(&access.purpose)
        .bind(Instant(access.at))
        .execute(&mut **connection))?;
    Ok(())
}

/// The associated data that ties a ciphertext to its tenant, its person and its kind (`key` or `record`), so that it cannot be
/// moved to another row.
fn associated_data_for(tenant: &str, person: Uuid, kind: &str) -> String {
    format!("{tenant}/{person}/{kind}")
}
