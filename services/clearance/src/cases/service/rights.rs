//! Decides on whose cases, batches and certificates a caller acts, for reading and for writing apart. A scope only says which
//! kind of call it may make.

use std::collections::BTreeSet;

use time::Date;
use tongguan_access::{Caller, Role};
use uuid::Uuid;

use super::callers::Callers;
use crate::cases::error::{CaseError, FileError};
use crate::domain::cases::mandate;
use crate::domain::cases::reconcile::Reconciliation;
use crate::domain::cases::{Case, Document};
use crate::error::Error;

/// How a caller stands to a case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Relation {
    /// The exporter of record.
    Holder,
    /// The tenant's own staff and systems, and officers.
    Staff,
    /// The agent that handles the case.
    Agent,
    Stranger,
}

impl Relation {
    pub(crate) fn to_case(caller: &Caller, case: &Case) -> Self {
        Self::to_parties(caller, &case.exporter.code, case.agent_code())
    }

    /// The relation to a case of this exporter and this agent.
    pub(crate) fn to_parties(caller: &Caller, exporter: &str, agent: &str) -> Self {
        match caller.party() {
            None => Self::Staff,
            Some(_) if caller.can_see_party(exporter) => Self::Holder,
            Some(_) if agent_credit_code(caller) == Some(agent) => Self::Agent,
            Some(_) => Self::Stranger,
        }
    }

    pub(crate) fn may_read(self) -> bool {
        self != Self::Stranger
    }
}

/// The credit code of the caller's company if the caller is an agent, which prepares cases for several exporters. `None` for
/// anybody else.
pub(crate) fn agent_credit_code(caller: &Caller) -> Option<&str> {
    caller
        .party()
        .filter(|_| caller.has_role(Role::MarketplaceAgent) && !caller.lacks_company())
}

/// Returns NotFound if the caller may not read the case.
pub(crate) fn ensure_visible(caller: &Caller, case: &Case) -> Result<(), Error> {
    if Relation::to_case(caller, case).may_read() {
        return Ok(());
    }
    Err(CaseError::NotFound { id: case.id }.into())
}

/// True if the caller may see the company of the case's exporter, with its bank account and its standing. Any agent can open a
/// case in an exporter's name, so that needs the exporter's confirmation.
pub(crate) fn may_see_company(caller: &Caller, case: &Case) -> bool {
    Relation::to_case(caller, case) != Relation::Agent || !case.mandates.is_unconfirmed()
}

/// Fails unless the caller is the exporter, an officer or the operator. A scan can name earlier owners, so others who see the
/// case may not open its files.
pub(crate) fn ensure_may_read_files(caller: &Caller, case: &Case) -> Result<(), Error> {
    let is_exporter = caller.organisation.as_ref() == Some(&case.exporter.code);

    if is_exporter || caller.is_officer() || caller.has_role(Role::Operator) {
        Ok(())
    } else {
        Err(FileError::Closed.into())
    }
}

/// Removes from a case what its reader may not see: other agents' mandates, and the data of another exporter's vehicle, for
/// whose VIN anybody can open a case.
pub(crate) fn redact_case(caller: &Caller, case: &mut Case) {
    let relation = Relation::to_case(caller, case);
    if relation == Relation::Agent {
        case.mandates.hide_waiting_except(caller.party());
    }

    let decision = case.decision.as_mut();
    if let Some(decision) = decision.filter(|decision| decision.reconciliation.has_other_holder())
        && relation != Relation::Staff
    {
        decision.withhold_vehicle_data();
        case.corrections.clear();
    }
}

/// Like [`redact_case`], for the comparison of a case with the registry.
pub(crate) fn redact_reconciliation(caller: &Caller, reconciliation: &mut Reconciliation) {
    if caller.party().is_some() && reconciliation.has_other_holder() {
        reconciliation.withhold_vehicle_data();
    }
}

/// Clears the reason of an event for an agent, if it was written about a whole batch. It can name cars that are not the agent's.
pub(crate) fn withhold_text_about_batch(
    caller: &Caller,
    exporter: &str,
    event: &str,
    reason: &mut String,
) {
    if matches!(event, "BATCH_RETURNED" | "UNBATCHED") && !caller.can_see_party(exporter) {
        reason.clear();
    }
}

/// Returns the credit code by which a list must be filtered for this caller; empty means every exporter. An exporter gets only
/// its own, and fails if it requests another. An agent's list is filtered by its cases instead.
pub(crate) fn visible_exporter<'a>(
    caller: &'a Caller,
    requested: &'a str,
) -> Result<&'a str, Error> {
    match agent_credit_code(caller) {
        Some(_) => Ok(requested),
        None => limit_to_own_company(caller, requested),
    }
}

/// Like [`visible_exporter`], for figures that cannot be filtered by case. An agent gets the totals of its tenant, but no figure
/// that `names_companies` or is about one exporter.
pub(crate) fn counted_exporter<'a>(
    caller: &'a Caller,
    requested: &'a str,
    names_companies: bool,
) -> Result<&'a str, Error> {
    if requested.is_empty() && !names_companies {
        return visible_exporter(caller, requested);
    }
    limit_to_own_company(caller, requested)
}

fn limit_to_own_company<'a>(caller: &'a Caller, requested: &'a str) -> Result<&'a str, Error> {
    match caller.party() {
        None => Ok(requested),
        Some(own) if requested.is_empty() || requested == own => Ok(own),
        Some(_) => Err(CaseError::NotExporterOfRecord {
            exporter: requested.to_owned(),
        }
        .into()),
    }
}

impl Callers {
    /// The company for which alone this officer acts. Where no authority works, the tenant's officers stand in for one.
    pub(crate) fn company_of_officer<'a>(&self, caller: &'a Caller) -> Option<&'a str> {
        caller
            .company_of_officer(&self.config.authorities)
            .filter(|_| self.authorities().has_authority_for(&caller.tenant))
    }

    /// Fails if the caller is an officer of another company than this exporter.
    pub(crate) fn ensure_officer_acts_for(
        &self,
        caller: &Caller,
        exporter: &str,
    ) -> Result<(), Error> {
        match self.company_of_officer(caller) {
            Some(_) => ensure_exporter_of_record(caller, exporter),
            None => Ok(()),
        }
    }

    /// Removes the items about cases that an agent does not handle. Other callers keep all items.
    pub(crate) async fn retain_visible_to_agent<T>(
        &self,
        caller: &Caller,
        mut items: Vec<T>,
        case_of: fn(&T) -> Uuid,
    ) -> Result<Vec<T>, Error> {
        if agent_credit_code(caller).is_none() {
            return Ok(items);
        }

        let ids: Vec<Uuid> = items.iter().map(case_of).collect();
        let handled: BTreeSet<Uuid> = self
            .case_store
            .find_cases_without_documents(&caller.tenant, &ids)
            .await?
            .iter()
            .filter(|case| Relation::to_case(caller, case).may_read())
            .map(|case| case.id)
            .collect();

        items.retain(|item| handled.contains(&case_of(item)));
        Ok(items)
    }

    /// True if the caller may read a batch or a certificate of this exporter that covers these cases. An agent must handle one
    /// of them.
    pub(crate) async fn may_read_record(
        &self,
        caller: &Caller,
        exporter: &str,
        cases: Vec<Uuid>,
    ) -> Result<bool, Error> {
        if caller.can_see_party(exporter) {
            return Ok(true);
        }
        if agent_credit_code(caller).is_none() {
            return Ok(false);
        }

        let handled = self
            .retain_visible_to_agent(caller, cases, |id| *id)
            .await?;
        Ok(!handled.is_empty())
    }
}

/// Fails unless the caller is the exporter of record, who alone files, withdraws, batches and deregisters (谁出口谁申领).
pub(crate) fn ensure_exporter_of_record(caller: &Caller, exporter: &str) -> Result<(), Error> {
    if caller.organisation.as_deref() == Some(exporter) && !caller.is_inspection_body() {
        return Ok(());
    }
    Err(CaseError::NotExporterOfRecord {
        exporter: exporter.to_owned(),
    }
    .into())
}

/// True if the caller prepares cases of this exporter only with a mandate.
pub(crate) fn needs_mandate(caller: &Caller, exporter: &str) -> bool {
    caller.has_role(Role::MarketplaceAgent)
        && !caller.has_role(Role::Operator)
        && caller.organisation.as_deref() != Some(exporter)
}

/// Fails if the caller may not prepare cases of this exporter. An exporter prepares its own cases. An agent needs the exporter's
/// mandate, valid on `day`. An operator may prepare any case.
pub(crate) fn ensure_may_prepare_for(
    caller: &Caller,
    exporter: &str,
    mandate: Option<&Document>,
    day: Date,
) -> Result<(), Error> {
    let organisation = caller.organisation.as_deref();
    if needs_mandate(caller, exporter) {
        let problems = mandate::find_mandate_problems(mandate, exporter, organisation, day);
        return if problems.is_empty() {
            Ok(())
        } else {
            Err(CaseError::MandateMissing { problems }.into())
        };
    }

    let is_tenants_staff = organisation.is_none() && caller.party().is_none();
    if is_tenants_staff || caller.has_role(Role::Operator) {
        return Ok(());
    }
    ensure_exporter_of_record(caller, exporter)
}

/// Fails unless the caller may add documents, files and values to this case on `day`.
pub(crate) fn ensure_may_prepare_case(
    caller: &Caller,
    case: &Case,
    day: Date,
) -> Result<(), Error> {
    ensure_visible(caller, case)?;
    ensure_may_prepare_for(caller, &case.exporter.code, case.mandate_in_force(), day)
}
