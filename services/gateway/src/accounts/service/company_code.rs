//! Corrects a company's mistyped credit code in every service that has it as a key.

use tongguan_access::{Caller, Role};
use tongguan_rpc::Violations;
use tongguan_vocabulary::FieldFault;
use tracing::instrument;

use super::AccountService;
use crate::Error;
use crate::accounts::domain::{Account, AccountError, ensure_grantable};

impl AccountService {
    /// The accounts change last, so that a repeated request completes an interrupted one.
    #[instrument(skip_all)]
    pub(crate) async fn correct_company_code(
        &self,
        caller: &Caller,
        code: &str,
    ) -> Result<(), Error> {
        // With another code the caller would act for another company, so it must be trusted with the whole tenant already.
        ensure_grantable(caller, &[Role::LicenceOfficer])?;
        let old_code = caller.organisation.as_deref().unwrap_or_default();
        if old_code == code {
            return Ok(());
        }

        let accounts = self.store.list_accounts(Some(&caller.tenant)).await?;
        let is_own = |account: &Account| {
            account.membership.company.code == old_code && account.membership.is_visible_to(caller)
        };
        if accounts.is_empty() || !accounts.iter().all(is_own) {
            return Err(AccountError::SharedTenant.into());
        }

        let mut violations = Violations::default();
        violations.check(
            accounts
                .iter()
                .all(|account| account.membership.organisation.code != code),
            "company_code",
            || FieldFault::number_taken("is that of an inspection body"),
        );
        violations.finish()?;

        self.peers
            .replace_company_code(&caller.tenant, old_code, code)
            .await?;
        let now = self.clock_and_ids.clock.now();
        self.store.replace_company_code(&accounts, code, now).await
    }
}
