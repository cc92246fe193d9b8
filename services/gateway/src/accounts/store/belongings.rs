//! Ends the API keys and webhooks that a person created, in the transaction that changes the account.

use time::OffsetDateTime;
use tongguan_storage::Tx;

use crate::Error;
use crate::accounts::domain::Account;
use crate::events::store::stop_endpoints_created_by;
use crate::rights::owner_key;
use crate::sandbox::store::revoke_keys_created_by;

/// Revokes the person's API keys, and stops the webhooks that the person or those keys created.
///
/// Anybody can choose a login that equals the subject of another company's token. So only those keys and webhooks end that
/// this account could have created.
pub(super) async fn end_keys_and_webhooks(
    tx: &mut Tx,
    account: &Account,
    now: OffsetDateTime,
) -> Result<(), Error> {
    let person = account.to_caller();
    if !person.scopes.allows("gateway.write") {
        return Ok(());
    }

    let tenant = &person.tenant;
    let organisation = person.organisation.as_deref();
    let mut creators =
        revoke_keys_created_by(tx, tenant, organisation, &account.login, now).await?;
    creators.push(account.login.clone());
    stop_endpoints_created_by(tx, tenant, &owner_key(&person), &creators).await
}

/// True if a change of roles takes one away, or limits a person to one company who saw the whole tenant.
pub(super) fn loses_rights(before: &Account, after: &Account) -> bool {
    let (before, after) = (before.to_caller(), after.to_caller());

    let loses_role = before.roles.iter().any(|role| !after.has_role(*role));
    loses_role || (owner_key(&before).is_empty() && !owner_key(&after).is_empty())
}
