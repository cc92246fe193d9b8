//! Links that show one car to its buyer.

use time::OffsetDateTime;
use tongguan_storage::{self as storage, Database, Instant, Result, Tx, execute, on};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use crate::cases::store::CaseStore;
use crate::domain::buyer_links::Downloads;
use crate::domain::trade::buyer::BuyerId;
use crate::domain::trade::kept_terms::SaleTerms;

/// A stored link, without its secret.
#[derive(Debug, Clone, sqlx::FromRow)]
pub(crate) struct BuyerLink {
    #[sqlx(try_from = "String")]
    pub(crate) tenant_id: Tenant,
    pub(crate) id: Uuid,
    pub(crate) case_id: Uuid,
    pub(crate) language: String,
    pub(crate) without_charges: bool,
    pub(crate) created_at: Instant,
    pub(crate) expires_at: Instant,
    pub(crate) withdrawn_at: Option<Instant>,
    /// The subject who created the link; empty if it is not known.
    pub(crate) created_by: String,
    /// The subject who took the link over from a removed or reset account; otherwise empty.
    pub(crate) handed_over_to: String,
    #[sqlx(try_from = "String")]
    pub(crate) downloads: Downloads,
    /// The name of the buyer for whom it was made; empty until its car has one.
    pub(crate) buyer: String,
    /// Read it with [`BuyerLink::buyer_id`].
    #[sqlx(rename = "buyer_id")]
    pub(crate) stored_buyer_id: Option<Uuid>,
    /// True if the car has another buyer now.
    #[sqlx(skip)]
    pub(crate) is_of_former_buyer: bool,
}

impl BuyerLink {
    pub(crate) fn is_active(&self, now: OffsetDateTime) -> bool {
        self.withdrawn_at.is_none() && now < self.expires_at.0 && !self.is_of_former_buyer
    }

    /// The buyer for whom it was made. An earlier version stored only the name.
    pub(crate) fn buyer_id(&self) -> Option<BuyerId> {
        self.stored_buyer_id
            .map(BuyerId)
            .or_else(|| BuyerId::from_name(&self.buyer))
    }

    pub(crate) fn assign_to_buyer(&mut self, sale: &SaleTerms) {
        sale.buyer_name().clone_into(&mut self.buyer);
        self.stored_buyer_id = sale.buyer_id().map(|id| id.0);
    }

    pub(crate) fn compare_buyer(&mut self, sale: &SaleTerms) {
        self.is_of_former_buyer = !sale.buyer_name().is_empty()
            && self
                .buyer_id()
                .is_some_and(|buyer| sale.buyer_id() != Some(buyer));
    }
}

/// A request to pass one person's links to another.
pub(crate) struct LinkHandover {
    /// Credit code of the person's company.
    pub(crate) exporter: String,
    pub(crate) person: String,
    pub(crate) successor: String,
    pub(crate) withdraws: bool,
}

/// A query for the links that meet a condition.
macro_rules! select_links {
    ($condition:literal) => {
        concat!(
            "select tenant_id, id, case_id, language, without_charges, created_at, expires_at, withdrawn_at, created_by, handed_over_to,
                    downloads, buyer, buyer_id
             from buyer_links
             where ",
            $condition
        )
    };
}

/// The SQL of buyers' links.
#[derive(Clone)]
pub(crate) struct BuyerLinkStore {
    db: Database,
}

impl BuyerLinkStore {
    pub(crate) fn new(case_store: &CaseStore) -> Self {
        Self {
            db: case_store.db.clone(),
        }
    }

    pub(crate) async fn insert_buyer_link(
        &self,
        link: &BuyerLink,
        secret_sha256: &str,
    ) -> Result<()> {
        const INSERT: &str = "
            insert into buyer_links (tenant_id, id, case_id, secret_sha256, language, created_at, expires_at, without_charges, created_by,
                                     downloads, buyer, buyer_id)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(INSERT)
                .bind(link.tenant_id.as_str())
                .bind(link.id)
                .bind(link.case_id)
                .bind(secret_sha256)
                .bind(link.language.as_str())
                .bind(link.created_at)
                .bind(link.expires_at)
                .bind(link.without_charges)
                .bind(link.created_by.as_str())
                .bind(link.downloads.names().join(" "))
                .bind(&link.buyer)
                .bind(link.stored_buyer_id)
                .execute(&mut **c))?;
            Ok(())
        })
    }

    /// Stores the buyer of a link that has none.
    pub(crate) async fn save_buyer(&self, link: &BuyerLink) -> Result<()> {
        const UPDATE: &str = "update buyer_links set buyer = $3, buyer_id = $4 where tenant_id = $1 and id = $2 and buyer = ''";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(UPDATE)
                .bind(link.tenant_id.as_str())
                .bind(link.id)
                .bind(&link.buyer)
                .bind(link.stored_buyer_id)
                .execute(&mut **c))?;
            Ok(())
        })
    }

    /// Withdraws a link. A link that is already withdrawn keeps its time.
    pub(crate) async fn withdraw_buyer_link(
        &self,
        link: &BuyerLink,
        now: OffsetDateTime,
    ) -> Result<()> {
        const UPDATE: &str = "
            update buyer_links
            set withdrawn_at = $3
            where tenant_id = $1 and id = $2 and withdrawn_at is null";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(UPDATE)
                .bind(link.tenant_id.as_str())
                .bind(link.id)
                .bind(Instant(now))
                .execute(&mut **c))?;
            Ok(())
        })
    }

    /// Withdraws a link, and forgets for whom it was made.
    pub(crate) async fn end_link(&self, link: &BuyerLink, now: OffsetDateTime) -> Result<()> {
        storage::transaction!(self.db, storage::Error, |tx| {
            end_links_of_case(tx, &link.tenant_id, link.case_id, Some(link.id), now).await
        })
    }

    /// Passes the open links that a person created or took over to a successor. A withdrawal ends only those that the person
    /// created, because nobody else ever saw their secrets.
    pub(crate) async fn hand_over_buyer_links(
        &self,
        tenant: &Tenant,
        handover: &LinkHandover,
        now: OffsetDateTime,
    ) -> Result<()> {
        const UPDATE: &str = "
            update buyer_links
            set handed_over_to = $4, withdrawn_at = case when created_by = $3 then $5 end
            where tenant_id = $1
              and withdrawn_at is null
              and $3 in (created_by, handed_over_to)
              and exists (select 1
                          from cases c
                          where c.tenant_id = $1 and c.id = buyer_links.case_id and c.exporter = $2)";

        storage::transaction!(self.db, storage::Error, |tx| {
            execute!(&mut *tx, |c| sqlx::query(UPDATE)
                .bind(tenant.as_str())
                .bind(handover.exporter.as_str())
                .bind(handover.person.as_str())
                .bind(handover.successor.as_str())
                .bind(handover.withdraws.then_some(Instant(now)))
                .execute(&mut **c))?;
            Ok(())
        })
    }

    pub(crate) async fn find_buyer_link(
        &self,
        tenant: &Tenant,
        id: Uuid,
    ) -> Result<Option<BuyerLink>> {
        const READ: &str = select_links!("tenant_id = $1 and id = $2");
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(id)
            .fetch_optional(pool)
            .await)
    }

    /// The link of any tenant that has this secret.
    pub(crate) async fn find_buyer_link_by_secret(
        &self,
        secret_sha256: &str,
    ) -> Result<Option<BuyerLink>> {
        const READ: &str = select_links!("secret_sha256 = $1");
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(secret_sha256)
            .fetch_optional(pool)
            .await)
    }

    /// The links of a case, newest first.
    pub(crate) async fn list_buyer_links(
        &self,
        tenant: &Tenant,
        case_id: Uuid,
    ) -> Result<Vec<BuyerLink>> {
        const READ: &str = select_links!("tenant_id = $1 and case_id = $2 order by id desc");
        on!(&self.db, |pool| sqlx::query_as(READ)
            .bind(tenant.as_str())
            .bind(case_id)
            .fetch_all(pool)
            .await)
    }
}

/// Withdraws all links of a case, or only one, and forgets for whom they were made.
pub(crate) async fn end_links_of_case(
    tx: &mut Tx,
    tenant: &Tenant,
    case_id: Uuid,
    only: Option<Uuid>,
    now: OffsetDateTime,
) -> Result<()> {
    const UPDATE: &str = "
        update buyer_links
        set withdrawn_at = coalesce(withdrawn_at, $4), buyer = '', buyer_id = null
        where tenant_id = $1 and case_id = $2 and id = coalesce($3, id)";

    execute!(&mut *tx, |c| sqlx::query(UPDATE)
        .bind(tenant.as_str())
        .bind(case_id)
        .bind(only)
        .bind(Instant(now))
        .execute(&mut **c))?;
    Ok(())
}
