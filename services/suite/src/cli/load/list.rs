//! Reads the listings of `load jobs` from a car list.

use std::path::Path;

use tongguan_api::gateway::v1 as pb;
use tongguan_lists::{List, ListError, Listing, ReadPlan};
use tongguan_rpc::wire;
use tongguan_vocabulary::Clock;

use super::{CommandError, output};
use crate::cli::list_args::{ListArgs, describe_list_error, describe_proposals};
use crate::load::stock::Stock;

/// The rows that can be answered. Notices say how the file was understood, and how many rows are left out.
pub(super) fn read_stock(path: &Path, list_args: &ListArgs) -> Result<Stock, CommandError> {
    let options = list_args.to_read_options(None)?;
    let to_error = |error: ListError| {
        CommandError::Input(describe_list_error(
            path,
            &error,
            options.language.unwrap_or_default(),
        ))
    };

    let mut list = List::open_with(path, ReadPlan::LISTINGS, &options).map_err(to_error)?;

    let today = Clock::system().today_in_china();
    let mut listings = Vec::new();
    let mut unreadable_rows = 0_u32;
    for row in &mut list {
        let listing = Listing::from_row(&row.map_err(to_error)?, today.into());
        if listing.faults.is_empty() {
            listings.push(pb::Listing {
                key: format!("line {}", listing.line),
                vin: listing.vin,
                facts: Some(wire::object(&listing.facts)),
                ..Default::default()
            });
        } else {
            unreadable_rows += 1;
        }
    }

    if listings.is_empty() {
        return Err(CommandError::file_error_mapper(path)(
            "the list has no readable car",
        ));
    }

    let proposals = describe_proposals(&list.proposals(), list.language());
    for note in list.notes().iter().chain(&proposals) {
        output::print_notice(&format!("{}: {note}", path.display()));
    }
    if unreadable_rows > 0 {
        output::print_notice(&format!(
            "{}: unreadable rows left out: {unreadable_rows}; `tongguan check` names them",
            path.display()
        ));
    }
    Ok(Stock::Listed(listings))
}
