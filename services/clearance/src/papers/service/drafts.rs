//! Drafts papers from today's values, each at most once in a call.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_papers::{Consignment, Draft, Kind};
use tongguan_rpc::run_blocking;
use tracing::instrument;
use uuid::Uuid;

use super::cars::CarsForPapers;
use super::{Papers, SelectedCases};
use crate::domain::licences::Batch;
use crate::error::Error;

/// What one call has read and drafted for one caller. A contract of 200 cars takes long to draft,
/// and each of its prints is compared with the same draft.
#[derive(Default)]
pub(super) struct DraftCache {
    pub(super) cars: CarsForPapers,
    /// The cars that each contract sells today.
    pub(super) sold_cars: BTreeMap<Uuid, Vec<Uuid>>,
    drafts: BTreeMap<DraftKey, Arc<Draft>>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DraftKey {
    kind: &'static str,
    cases: BTreeSet<Uuid>,
    batch: Option<Uuid>,
}

impl DraftKey {
    fn new(kind: Kind, ids: &[Uuid], batch: Option<&Batch>) -> Self {
        Self {
            kind: kind.as_str(),
            cases: ids.iter().copied().collect(),
            batch: batch.map(|batch| batch.id),
        }
    }
}

impl DraftCache {
    /// A draft of a sales contract that has these cars, and perhaps others.
    pub(super) fn find_contract_with(&self, ids: &[Uuid]) -> Option<Arc<Draft>> {
        let (_, draft) = self.drafts.iter().find(|(key, _)| {
            key.kind == Kind::SalesContract.as_str() && ids.iter().all(|id| key.cases.contains(id))
        })?;
        Some(Arc::clone(draft))
    }
}

impl Papers {
    /// Drafts one paper for the cars of these cases.
    pub(super) async fn draft_for_cases(
        &self,
        caller: &Caller,
        kind: Kind,
        ids: &[Uuid],
        batch: Option<&Batch>,
        cache: &mut DraftCache,
    ) -> Result<Arc<Draft>, Error> {
        let key = DraftKey::new(kind, ids, batch);
        if let Some(draft) = cache.drafts.get(&key) {
            return Ok(Arc::clone(draft));
        }

        self.load_cars(caller, Some(kind), ids, &mut cache.cars)
            .await?;
        let consignment = self
            .build_consignment(&caller.tenant, Some(kind), &cache.cars, ids, batch)
            .await?;
        let draft = Arc::new(self.draft_paper(kind, consignment).await?);
        cache.drafts.insert(key, Arc::clone(&draft));
        Ok(draft)
    }

    /// Drafts the sales contract of a selected contract, or else all papers of the consignment.
    pub(super) async fn draft_all_papers(
        &self,
        chosen: &SelectedCases,
        cache: &mut DraftCache,
    ) -> Result<Vec<Draft>, Error> {
        let (caller, ids, batch) = (&chosen.caller, chosen.ids(), chosen.batch.as_ref());
        if let Some(contract) = chosen.contract {
            cache.sold_cars.insert(contract, ids.clone());
            let draft = self
                .draft_for_cases(caller, Kind::SalesContract, &ids, None, cache)
                .await?;
            return Ok(vec![Draft::clone(&draft)]);
        }

        self.load_cars(caller, None, &ids, &mut cache.cars).await?;
        let consignment = self
            .build_consignment(&caller.tenant, None, &cache.cars, &ids, batch)
            .await?;
        let library = self.library.get()?;
        Ok(run_blocking(move || library.draft_all_papers(&consignment)).await)
    }

    #[instrument(skip_all, fields(kind = kind.as_str()))]
    async fn draft_paper(&self, kind: Kind, consignment: Consignment) -> Result<Draft, Error> {
        let library = self.library.get()?;
        Ok(run_blocking(move || library.draft_for_comparison(&consignment, kind)).await)
    }
}
