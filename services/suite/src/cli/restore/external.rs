//! `tongguan restore --external`: prepares databases that the operator's own tools have set back.

use tongguan_clearance::restored::resume_issuing;
use tongguan_language::Language;
use tongguan_storage::process_mark;
use tongguan_vocabulary::Clock;

use super::{list_reachable_roles, prepare_clearance, print_way_on, record_restore_as_loss};
use crate::cli::{CommandError, open_existing_database};
use crate::texts::text;
use crate::{Role, Settings, backup};

/// Records a loss of each of these roles, or of all that the configuration reaches, whether or not a process has noticed it.
pub(super) async fn record_restore(
    settings: &Settings,
    mut roles: Vec<Role>,
    language: Language,
) -> Result<(), CommandError> {
    if roles.is_empty() {
        roles = list_reachable_roles(settings);
    }
    let clock = Clock::system();
    let has_clearance = roles.contains(&Role::Clearance);

    // A running replica would go on with the log and the key that it has in memory.
    if has_clearance
        && process_mark::is_served(&open_existing_database(settings, Role::Clearance).await?)
            .await?
    {
        return Err(CommandError::Input(
            text!(language, "cli-restore-still-running").to_owned(),
        ));
    }

    for &role in &roles {
        open_existing_database(settings, role).await?;
        backup::open_and_migrate(settings, role).await?;
    }
    record_restore_as_loss(settings, &roles, &clock).await?;

    if has_clearance {
        let database = prepare_clearance(settings, None, "", language).await?;
        resume_issuing(&database).await?;
    }

    print_way_on(&roles, language);
    Ok(())
}
