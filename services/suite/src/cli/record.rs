//! `tongguan record`: prints stored rows as JSON.

use clap::Args;
use tongguan_storage::records;

use super::{CommandError, open_existing_database, output};
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct RecordArgs {
    /// Service whose database contains the rows.
    #[arg(value_name = "SERVICE")]
    role: Role,
    /// Table, such as `case_decisions`.
    table: String,
    /// Id or other text; prints the rows in which a column has this value.
    id: String,
}

impl RecordArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let Self { role, table, id } = self;
        let database = open_existing_database(&settings, role).await?;
        let Some(rows) = records::find_rows(&database, &table, &id).await? else {
            return Err(CommandError::Input(format!(
                "the database of {role} has no table {table:?}: the migrations of {role} name its tables"
            )));
        };

        for row in &rows {
            output::print_json(row);
        }
        if rows.is_empty() {
            output::print_error(&format!("no row of {table} holds {id}"));
            return Err(CommandError::No);
        }
        Ok(())
    }
}
