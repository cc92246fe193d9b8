//! The command `migrate`: updates the database schema of a service.

use tongguan_storage::examine::count_pending_migrations;
use tongguan_storage::{Error, connect};

use super::{CommandError, output};
use crate::lost_data::marker;
use crate::program_version::migrate_database;
use crate::{Installation, Service, format_error_chain};

/// Migrates the database of one service, and prints the result.
pub async fn migrate_service(
    settings: &dyn Installation,
    service: &dyn Service,
) -> Result<(), CommandError> {
    let role = service.role();
    let applied = apply_migrations(settings, service).await.map_err(|error| {
        CommandError::Unreachable(format!("{role}: {}", format_error_chain(&error)))
    })?;

    let note = match applied {
        0 => String::new(),
        1 => " now, after 1 migration".to_owned(),
        count => format!(" now, after {count} migrations"),
    };
    output::print_line(&format!("{role}: up to date{note}"));
    Ok(())
}

/// Returns the number of migrations that the database lacked.
async fn apply_migrations(
    settings: &dyn Installation,
    service: &dyn Service,
) -> Result<usize, Error> {
    let role = service.role();
    let database = connect(&settings.database(role)).await?;
    let migrations = service.migrations();
    let pending = count_pending_migrations(&database, &migrations).await?;

    migrate_database(&database, &migrations).await?;
    marker::create(settings, role, &database).await;
    Ok(pending)
}
