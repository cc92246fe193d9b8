//! `tongguan restore --external`: prepares databases that the operator's own tools have set back.

use tongguan_clearance::restored::{hold_after_loss, resume_issuing};
use tongguan_language::Language;
use tongguan_runtime::lost_data::record_loss;
use tongguan_storage::process_mark;
use tongguan_vocabulary::Clock;

use super::{adopt_database, list_reachable_roles, prepare_clearance, print_entries_to_repeat};
use crate::cli::{CommandError, open_existing_database, output};
use crate::texts::text;
use crate::{Role, Settings};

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
        let database = open_existing_database(settings, role).await?;
        // The hold comes first, because the next step ends the alarm of the markers.
        if role == Role::Clearance {
            hold_after_loss(&database).await?;
        }
        adopt_database(settings, role, &clock).await?;
        record_loss(settings, role, &database, clock.now()).await?;
    }

    if has_clearance {
        let database = prepare_clearance(settings, None, "", language).await?;
        resume_issuing(&database).await?;
    }

    print_entries_to_repeat(&roles, language);
    output::print_line(if has_clearance {
        text!(language, "cli-restore-external-held")
    } else {
        text!(language, "cli-restore-external-done")
    });
    Ok(())
}
