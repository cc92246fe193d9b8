//! Finds cases and certificates by the numbers on customs documents.

use std::collections::BTreeMap;

use tongguan_storage::{Result, build_query, chunks, on, push_list};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::{CertificateStore, IssuedCertificate, IssuedCertificateRow};
use crate::domain::cases::Case;
use crate::licences::store::numbers::MAX_CASES;

/// Reads the issued certificates of the cases whose ids follow.
pub(super) const READ_ISSUED_OF_CASES: &str = "
    select body, cose, basis
    from certificates
    where state not in ('PREPARED', 'DISCARDED') and case_id in (";

/// The condition for the declaration `$2` in the tenant `$1`. Its text must match the index
/// `certificates_by_declaration`, or SQLite does not use it.
macro_rules! by_declaration {
    () => {
        concat!(
            "coalesce(body -> 'life' ->> 'movement', body -> 'life' -> 'reservation' ->> 'movement') = $2 \
             and state in ('RESERVED', 'USED') and ",
            $crate::cases::store::owning_tenant::tenant_filter!("")
        )
    };
}
pub(super) use by_declaration;

const SELECT_BY_DECLARATION: &str =
    concat!("select case_id from certificates where ", by_declaration!());

impl CertificateStore {
    /// Cases whose certificates are reserved for a declaration or were used under it.
    pub(crate) async fn find_cases_by_declaration(
        &self,
        tenant: Option<&Tenant>,
        number: &str,
    ) -> Result<Vec<Uuid>> {
        let mut case_ids: Vec<Uuid> =
            on!(&self.db, |pool| sqlx::query_scalar(SELECT_BY_DECLARATION)
                .bind(tenant.map_or("", Tenant::as_str))
                .bind(number)
                .fetch_all(pool)
                .await)?;
        case_ids.truncate(MAX_CASES);
        Ok(case_ids)
    }

    /// The certificate of each of these cases that has one, by the id of its case.
    pub(crate) async fn find_current_certificates(
        &self,
        cases: &[&Case],
    ) -> Result<BTreeMap<Uuid, IssuedCertificate>> {
        let wanted: BTreeMap<Uuid, Uuid> = cases
            .iter()
            .filter_map(|case| Some((case.id, case.certificate()?)))
            .collect();
        let case_ids: Vec<Uuid> = wanted.keys().copied().collect();

        let certificates = self.list_certificates_of_cases(&case_ids).await?;
        Ok(certificates
            .into_iter()
            .filter(|issued| wanted.get(&issued.case) == Some(&issued.id))
            .map(|issued| (issued.case, issued))
            .collect())
    }

    /// Every certificate that was issued for these cases, the newest first.
    pub(crate) async fn list_certificates_of(
        &self,
        cases: &[Case],
    ) -> Result<Vec<IssuedCertificate>> {
        let case_ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        self.list_certificates_of_cases(&case_ids).await
    }

    async fn list_certificates_of_cases(&self, cases: &[Uuid]) -> Result<Vec<IssuedCertificate>> {
        let mut certificates = Vec::with_capacity(cases.len());
        for chunk in chunks(cases) {
            let rows: Vec<IssuedCertificateRow> = build_query!(
                &self.db,
                READ_ISSUED_OF_CASES,
                |query| {
                    push_list(&mut query, chunk.iter().copied());
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            certificates.extend(rows.into_iter().map(IssuedCertificateRow::into_certificate));
        }

        self.apply_settlements(&mut certificates).await?;
        certificates.sort_by_key(|issued| std::cmp::Reverse((issued.issued_at, issued.log_index)));
        Ok(certificates)
    }
}
