//! A licence has one export declaration, and a declaration has one licence. Finds what stands
//! against that, for a whole declaration and for one car.

use tongguan_border::{Reason, Severity};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::Certificates;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::licences::Batch;
use crate::error::Error;

/// Lists the conflicts between a declaration and the licence's own cars. `cars` has at least the
/// reserved and used cars, with their states as of now.
pub(super) fn list_conflicts_within_licence(
    batch: &Batch,
    number: &str,
    cars: &[(&Case, &CertificateState)],
) -> Vec<Reason> {
    let (own, rivals): (Vec<_>, Vec<_>) = cars
        .iter()
        .filter_map(|(case, state)| Some((case, state, state.declaration_number()?)))
        .partition(|(.., moved_under)| *moved_under == number);

    let has_rival = !rivals.is_empty() || ![number, ""].contains(&batch.declaration.as_str());
    let cleared = own.iter().filter(|(_, state, _)| state.used_at().is_some());
    let is_partly_used = own.iter().any(|(case, ..)| case.way_out.exit().is_some())
        && cleared.count() < batch.lines.len();

    [
        (has_rival, Reason::OtherDeclaration),
        (is_partly_used, Reason::LicencePartlyUsed),
    ]
    .into_iter()
    .filter_map(|(holds, reason)| holds.then_some(reason))
    .collect()
}

impl Certificates {
    /// Whether cars of another licence are cleared or reserved under this number.
    pub(super) async fn find_conflict_with_other_licence(
        &self,
        tenant: &Tenant,
        batch: &Batch,
        number: &str,
    ) -> Result<Option<Reason>, Error> {
        let is_of_other_licence = |stored: IssuedCertificate| {
            let issued = self.with_expiry_applied(stored);
            issued.state.declaration_number().is_some()
                && batch.lines.iter().all(|line| line.case != issued.case)
        };

        for (state, reason) in [
            ("USED", Reason::NumberUsed),
            ("RESERVED", Reason::NumberReserved),
        ] {
            let moved = self
                .store
                .list_credible_moves(tenant, number, state)
                .await?;
            if moved.into_iter().any(is_of_other_licence) {
                return Ok(Some(reason));
            }
        }
        Ok(None)
    }

    /// The conflicts of a move of this car under this declaration number.
    pub(super) async fn list_conflicts(
        &self,
        tenant: &Tenant,
        case: &Case,
        number: &str,
    ) -> Result<Vec<Reason>, Error> {
        let Some(batch) = self.find_batch_of(tenant, case).await? else {
            return Ok(Vec::new());
        };

        let mut conflicts = self
            .read_conflicts_within_licence(tenant, &batch, number)
            .await?;
        conflicts.extend(
            self.find_conflict_with_other_licence(tenant, &batch, number)
                .await?,
        );
        Ok(conflicts)
    }

    /// The doubts about a reservation that has just been made. None if it has ended since.
    pub(crate) async fn warn_after_reservation(
        &self,
        tenant: &Tenant,
        issued: &IssuedCertificate,
    ) -> Vec<Reason> {
        let number = issued.state.declaration_number().unwrap_or_default();
        let reading = async {
            let cases = self
                .case_store
                .find_cases_without_documents(tenant, &[issued.case])
                .await?;
            match cases
                .first()
                .filter(|case| case.way_out.reserved_until().is_some())
            {
                Some(reserved) => self.list_conflicts(tenant, reserved, number).await,
                None => Ok(Vec::new()),
            }
        };
        select_doubts(reading.await)
    }

    /// The doubts about an exit that has just been recorded.
    pub(crate) async fn warn_after_exit(&self, tenant: &Tenant, case: &Case) -> Vec<Reason> {
        let reading = async {
            match (self.find_batch_of(tenant, case).await?, case.way_out.exit()) {
                (Some(batch), Some(exit)) => {
                    self.read_conflicts_within_licence(tenant, &batch, &exit.declaration)
                        .await
                }
                _ => Ok(Vec::new()),
            }
        };
        select_doubts(reading.await)
    }

    async fn find_batch_of(&self, tenant: &Tenant, case: &Case) -> Result<Option<Batch>, Error> {
        match case.batch {
            Some(id) => Ok(self.licence_store.find_batch(tenant, id).await?),
            None => Ok(None),
        }
    }

    async fn read_conflicts_within_licence(
        &self,
        tenant: &Tenant,
        batch: &Batch,
        number: &str,
    ) -> Result<Vec<Reason>, Error> {
        if batch.lines.len() == 1 {
            return Ok(Vec::new());
        }

        let listed: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        let moved = self.store.list_moves_of_cases(&listed).await?;
        let moved: Vec<_> = moved
            .into_iter()
            .map(|issued| self.with_expiry_applied(issued))
            .collect();
        let ids: Vec<Uuid> = moved.iter().map(|issued| issued.case).collect();
        let cases = self
            .case_store
            .find_cases_without_documents(tenant, &ids)
            .await?;

        let cars: Vec<_> = moved
            .iter()
            .filter_map(|issued| {
                let holds_licence =
                    |case: &&Case| case.id == issued.case && case.batch == Some(batch.id);
                Some((cases.iter().find(holds_licence)?, &issued.state))
            })
            .collect();
        Ok(list_conflicts_within_licence(batch, number, &cars))
    }
}

/// The step is stored already, so its call must not fail.
fn select_doubts(conflicts: Result<Vec<Reason>, Error>) -> Vec<Reason> {
    let mut conflicts = conflicts
        .inspect_err(
            |error| tracing::warn!(%error, "the other cars of a licence could not be read"),
        )
        .unwrap_or_default();
    conflicts.retain(|reason| reason.severity() == Severity::Doubt);
    conflicts
}
