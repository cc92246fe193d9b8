//! The car for which each registration certificate and inspection report was first submitted.
//!
//! The number of an inspection report is claimed in the same way, under a digest.

use std::collections::BTreeMap;

use tongguan_storage::{
    Column, PushRows as _, Result, Tx, build_query, chunks, execute, push_list,
};
use tongguan_vocabulary::{Tenant, Vin};

use super::CaseStore;
use crate::domain::cases::report_number::ReportNumberClaim;
use crate::domain::cases::{Case, DocumentKind, sandbox};

/// The car for which a file was first submitted.
#[derive(Debug, sqlx::FromRow)]
pub(crate) struct FileOwner {
    pub(crate) sha256: String,
    #[sqlx(try_from = "String")]
    pub(crate) vin: Vin,
    #[sqlx(try_from = "String")]
    pub(crate) tenant_id: Tenant,
}

/// SHA-256 of the documents of a case that are about one car only. A contract or a letter can name many.
pub(crate) fn vehicle_specific_files(case: &Case) -> impl Iterator<Item = &str> {
    case.current_documents()
        .filter(|document| {
            matches!(
                document.kind,
                DocumentKind::RegistrationCertificate | DocumentKind::InspectionReport
            )
        })
        .map(|document| document.sha256.as_str())
}

/// The digests that a case claims for its car: those of its files, and of the number of its inspection report.
fn list_claims(tenant: &Tenant, case: &Case) -> Vec<String> {
    let number = ReportNumberClaim::of_case(tenant, case);
    vehicle_specific_files(case)
        .map(str::to_owned)
        .chain(
            number
                .into_iter()
                .flat_map(|claim| [claim.in_tenant, claim.in_company]),
        )
        .collect()
}

/// Returns the realm within which files and cars are compared. All real tenants share one, and each sandbox has its own.
pub(super) fn realm_of(tenant: &Tenant) -> &str {
    if tenant.is_sandbox() {
        tenant.as_str()
    } else {
        ""
    }
}

/// Records for which car each vehicle-specific file was submitted, unless an earlier car has claimed the file.
pub(super) async fn register_file_owners(
    tx: &mut Tx,
    tenant: &Tenant,
    cases: &[&Case],
) -> Result<()> {
    const INSERT: &str = "insert into vehicle_files (realm, sha256, vin, tenant_id) ";

    // Sorted by digest, so that two transactions lock rows in the same order.
    let mut files: BTreeMap<String, &str> = BTreeMap::new();
    for case in cases {
        if sandbox::forced_state(tenant, case.vin).is_none() {
            for file in list_claims(tenant, case) {
                files.entry(file).or_insert(case.vin.as_str());
            }
        }
    }
    let files: Vec<(String, &str)> = files.into_iter().collect();

    for chunk in chunks(&files) {
        build_query!(&mut *tx, INSERT, |query| {
            query.push_rows(vec![
                Column::text(chunk.iter().map(|_| realm_of(tenant))),
                Column::text(chunk.iter().map(|(file, _)| file.as_str())),
                Column::text(chunk.iter().map(|(_, vin)| *vin)),
                Column::text(chunk.iter().map(|_| tenant.as_str())),
            ]);
            query.push(" on conflict (realm, sha256) do nothing");
        })?;
    }
    Ok(())
}

/// Gives the files and the report number of a case with a mistyped VIN to the right car. That
/// includes the files which its successor does not keep, because the clerk may attach them again.
pub(crate) async fn move_file_owners(
    tx: &mut Tx,
    tenant: &Tenant,
    mistyped: &Case,
    right_vin: Vin,
) -> Result<()> {
    const UPDATE: &str = "
        update vehicle_files
        set vin = $5
        where realm = $1 and sha256 = $2 and tenant_id = $3 and vin = $4";

    for file in list_claims(tenant, mistyped) {
        execute!(&mut *tx, |connection| sqlx::query(UPDATE)
            .bind(realm_of(tenant))
            .bind(file.as_str())
            .bind(tenant.as_str())
            .bind(mistyped.vin.as_str())
            .bind(right_vin.as_str())
            .execute(&mut **connection))?;
    }
    Ok(())
}

impl CaseStore {
    /// The cars for which the files and report numbers of these cases were first submitted, by their digests.
    pub(crate) async fn find_file_owners(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<BTreeMap<String, FileOwner>> {
        const READ: &str = "select sha256, vin, tenant_id from vehicle_files where realm = ";
        let files: Vec<String> = cases
            .iter()
            .flat_map(|case| list_claims(tenant, case))
            .collect();

        let mut owners = BTreeMap::new();
        for chunk in chunks(&files) {
            let rows: Vec<FileOwner> = build_query!(
                &self.db,
                READ,
                |query| {
                    query.push_bind(realm_of(tenant)).push(" and sha256 in (");
                    push_list(&mut query, chunk.iter().map(String::as_str));
                },
                |pool| query.build_query_as().fetch_all(pool).await
            )?;
            owners.extend(rows.into_iter().map(|owner| (owner.sha256.clone(), owner)));
        }
        Ok(owners)
    }
}
