//! Changes a company or a contract: reads the record, and stores it whole with the new values.

use tongguan_access::Caller;
use tongguan_api::clearance::v1 as pb;

use crate::error::Error;
use crate::trade::error::TradeError;
use crate::trade::service::Trade;
use crate::trade::service::contracts::{CompanyView, UpdatedContract};
use crate::trade::wire::{contracts, update_mask};
use crate::wire::decode_id;

/// How often an update without an etag is tried while others change the same record.
const MAX_ATTEMPTS: usize = 5;

pub(super) async fn save_company(
    trade: &Trade,
    caller: &Caller,
    request: &pb::SaveCompanyRequest,
) -> Result<CompanyView, Error> {
    let stated = request.company.clone().unwrap_or_default();

    // `UpdateContract` reads the etag of the record, so a caller may well send it there.
    let stated_etag = choose_etag(&request.etag, &stated.etag);

    let store = async |company, etag: &str| {
        let company = contracts::decode_company(company)?;
        trade
            .save_company(caller, company, etag, request.confirms_numbers)
            .await
    };

    let Some(paths) = &update_mask::select_paths(request.update_mask.as_ref(), &stated) else {
        return store(request.company.clone(), stated_etag).await;
    };

    repeat_on_conflict(stated_etag, || async {
        let stored = match trade.get_company(caller, &stated.code).await {
            // The first call creates the company.
            Err(error)
                if let Some(TradeError::RecordNotFound { .. }) = error.downcast_ref()
                    && !update_mask::has_paths(request.update_mask.as_ref()) =>
            {
                return store(request.company.clone(), stated_etag).await;
            }
            stored => pb::Company::from(stored?),
        };
        let mut merged = update_mask::apply_paths(&stored, &stated, paths)?;
        merged.code.clone_from(&stored.code);
        merged.clauses = choose_clauses(merged.clauses, paths);

        store(Some(merged), choose_etag(stated_etag, &stored.etag)).await
    })
    .await
}

pub(super) async fn update_contract(
    trade: &Trade,
    caller: &Caller,
    request: &pb::UpdateContractRequest,
) -> Result<UpdatedContract, Error> {
    let stated = request.contract.clone().unwrap_or_default();
    let Some(paths) = &update_mask::select_paths(request.update_mask.as_ref(), &stated) else {
        let update = contracts::decode_update_contract(request.clone())?;
        return trade.update_contract(caller, &update).await;
    };

    let id = decode_id("contract_id", &request.contract_id)?;
    let has_mask = update_mask::has_paths(request.update_mask.as_ref());
    let names_tax_number = paths
        .iter()
        .any(|path| path == "buyer" || path == "buyer.tax_number");

    repeat_on_conflict(&stated.etag, || async {
        let stored = pb::Contract::from(trade.get_contract(caller, id).await?);
        let mut merged = update_mask::apply_paths(&stored, &stated, paths)?;
        if !has_mask {
            contracts::complete_unmasked_update(&mut merged, &stored, request)?;
        }
        choose_etag(&stated.etag, &stored.etag).clone_into(&mut merged.etag);
        merged.clauses = choose_clauses(merged.clauses, paths);
        if let Some(buyer) = &mut merged.buyer {
            // An absent number stays with the same buyer, and does not pass to another one.
            let number = buyer.tax_number.take();
            buyer.tax_number = names_tax_number.then(|| number.unwrap_or_default());
        }

        let update = contracts::decode_update_contract(pb::UpdateContractRequest {
            contract: Some(merged),
            ..request.clone()
        })?;
        trade.update_contract(caller, &update).await
    })
    .await
}

/// Absent clauses are kept, so a mask that names them needs empty ones to remove them.
fn choose_clauses(
    merged: Option<pb::ContractClauses>,
    paths: &[String],
) -> Option<pb::ContractClauses> {
    let is_named = paths.iter().any(|path| path.starts_with("clauses"));
    is_named.then(|| merged.unwrap_or_default())
}

/// The caller's etag, or else that of the version that was read, so that no change in between is lost.
fn choose_etag<'a>(stated: &'a str, read: &'a str) -> &'a str {
    if stated.is_empty() { read } else { stated }
}

/// Runs an update again if its record changed meanwhile, unless the caller asked for one version.
async fn repeat_on_conflict<T, F>(stated_etag: &str, update: impl Fn() -> F) -> Result<T, Error>
where
    F: Future<Output = Result<T, Error>>,
{
    for _ in 1..MAX_ATTEMPTS {
        match update().await {
            Err(Error::ChangedMeanwhile { .. }) if stated_etag.is_empty() => {}
            outcome => return outcome,
        }
    }
    update().await
}
