//! Shows the history of a car, as far as its reader may see it.

use tongguan_access::Caller;
use uuid::Uuid;

use super::Cases;
use super::callers::{Callers, RecordId};
use super::findings::evidence_for_exporter;
use super::judge::car_history::HistoryUse;
use super::rights::{Relation, withhold_text_about_batch};
use crate::cases::store::owning_tenant::RecordOwner;
use crate::domain::cases::Case;
use crate::domain::cases::car_history::CarHistory;
use crate::domain::cases::car_history::timeline::COMPARED;
use crate::domain::cases::car_history::timeline::{HistoryEntry, Observation};
use crate::domain::cases::evidence::GatheredEvidence;
use crate::error::Error;

/// The history of a car for one reader.
pub(crate) struct Timeline {
    pub(crate) entries: Vec<HistoryEntry>,
    pub(crate) history: CarHistory,
    /// The services that did not answer.
    pub(crate) unreachable: Vec<&'static str>,
    /// The ids of the entries that an officer of the reader's tenant can settle.
    pub(crate) open_to_reader: Vec<String>,
    /// The ids of the entries whose settlement such an officer can take back.
    pub(crate) reopenable_by_reader: Vec<String>,
}

impl Cases {
    /// Reads the timeline of a case in any tenant that the caller reaches. Each exporter in it learns of an authority's look.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn get_timeline(&self, caller: &Caller, id: Uuid) -> Result<Timeline, Error> {
        const METHOD: &str = "GetCarHistory";

        let reader = self
            .callers
            .switch_for_reading(caller, METHOD, RecordId::Case(id))
            .await?;
        let timeline = self.read_timeline(&reader, id).await?;

        let owners = timeline
            .entries
            .iter()
            .filter_map(|entry| entry.source.as_ref())
            .filter(|source| source.id != id)
            .map(|source| RecordOwner::new(source.tenant.as_str(), &source.exporter.code))
            .collect();
        self.callers
            .record_list_access(caller, METHOD, owners)
            .await?;
        Ok(timeline)
    }

    /// `caller` must already act within the owning tenant.
    pub(crate) async fn read_timeline(&self, caller: &Caller, id: Uuid) -> Result<Timeline, Error> {
        let tenant = &caller.tenant;
        let mut case = self.get_case(caller, id).await?;
        let mut evidence = self
            .judge
            .read_available_evidence_of(tenant, case.vin)
            .await;
        let history = self
            .read_history_of_one_car(tenant, &mut case, &mut evidence, HistoryUse::Timeline)
            .await?;

        let gathered = evidence_for_exporter(evidence.gathered, &case.exporter.code);
        let entries = self
            .callers
            .list_visible_entries(caller, &history, &case, &gathered);
        let authorities = self.callers.authorities();
        let open_to_reader = entries
            .iter()
            .filter(|entry| {
                !entry.is_settled && authorities.may_settle(caller.home_tenant(), tenant, entry)
            })
            .map(|entry| entry.id.clone())
            .collect();
        let reopenable_by_reader = entries
            .iter()
            .filter(|entry| authorities.may_reopen(caller.home_tenant(), &history, entry))
            .map(|entry| entry.id.clone())
            .collect();
        Ok(Timeline {
            entries,
            history,
            reopenable_by_reader,
            unreachable: evidence.unreachable,
            open_to_reader,
        })
    }
}

impl Callers {
    /// An authority reads every entry. Others read the cases that they could open, and the holder the bare facts of the rest.
    pub(crate) fn list_visible_entries(
        &self,
        caller: &Caller,
        history: &CarHistory,
        case: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<HistoryEntry> {
        let mut entries = history.list_entries(case, gathered);
        if !caller.is_officer() {
            for entry in &mut entries {
                if matches!(&entry.observation, Observation::Step(kind) if kind == COMPARED) {
                    entry.text.clear();
                }
            }
        }
        if caller.office.is_some() || self.reach(caller).is_nationwide() {
            return entries;
        }

        let redact = |mut entry: HistoryEntry| {
            let Some(source) = &entry.source else {
                return Some(entry);
            };
            let exporter = &source.exporter.code;
            if source.tenant != caller.tenant
                || !Relation::to_parties(caller, exporter, &source.agent).may_read()
            {
                return entry.withhold_case().filter(|_| !history.is_withheld);
            }
            if let Observation::Step(kind) = &entry.observation {
                withhold_text_about_batch(caller, exporter, kind, &mut entry.text);
            }
            Some(entry)
        };
        entries.into_iter().filter_map(redact).collect()
    }
}
