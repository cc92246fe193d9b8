//! The one reader of what this service's own database knows about the cars of cases.

use std::collections::BTreeMap;

use tongguan_vocabulary::{Tenant, Vin, is_sample_vin};
use uuid::Uuid;

use super::Judge;
use crate::domain::cases::authorities::find_ban_overridden_without_authority;
use crate::domain::cases::blocker::ExportBlocker;
use crate::domain::cases::car_history::Reopening;
use crate::domain::cases::own_records::OwnRecords;
use crate::domain::cases::{Case, stop_order};
use crate::error::Error;

impl Judge {
    /// Reads the records of one tenant's cases, in order. Asks no peer, and makes no query for a
    /// single car. A case needs its documents until its licence is applied for.
    pub(crate) async fn read_own_records(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<OwnRecords>, Error> {
        let ids: Vec<Uuid> = cases.iter().map(|case| case.id).collect();
        let compliance_statuses = self.store.find_compliance_of_cases(tenant, cases).await?;
        let all_terms = self.sales.find_terms(tenant, cases).await?;
        let stop_orders = self.current_stop_orders(tenant, cases).await?;
        let reopenings = self.read_reopenings(tenant, cases).await?;
        let mut judgements = self.store.find_current_judgements(tenant, &ids).await?;
        let authorities = self.callers.authorities();
        let is_supervised = !self.callers.config.simulated && authorities.has_authority_for(tenant);

        let mut records = Vec::with_capacity(cases.len());
        for ((case, compliance), terms) in cases.iter().zip(compliance_statuses).zip(all_terms) {
            // One reopening can stand under several VINs of the car.
            let reopened: BTreeMap<Uuid, ExportBlocker> = reopenings
                .iter()
                .filter_map(|reopening| Some((reopening.id, reopening.to_blocker(case)?)))
                .collect();
            let mut blockers = stop_order::blockers_for_case(&stop_orders, tenant, case);
            blockers.extend(reopened.into_values());

            let mut changed_buyer_facts = terms.contract.buyer_facts;
            changed_buyer_facts.retain(|fact, value| case.declared.get(fact) != Some(value));

            records.push(OwnRecords {
                compliance,
                admitted_bars: terms.admitted_bars,
                planned_trip: terms.contract.trip.filter(|trip| trip.differs_from(case)),
                changed_buyer_facts,
                obsolete_scans: terms.obsolete_scans,
                // An issued certificate keeps the rule by which it was judged.
                needs_files: if case.is_certified() {
                    case.needs_files()
                } else {
                    is_supervised && !is_sample_vin(case.vin.as_str())
                },
                blockers,
                overridden_ban: find_ban_overridden_without_authority(case, tenant, &authorities),
                stored_judgement: judgements.remove(&case.id),
            });
        }
        Ok(records)
    }

    /// Reads the settlements that were taken back. Only a case that relied on one needs them.
    async fn read_reopenings(
        &self,
        tenant: &Tenant,
        cases: &[&Case],
    ) -> Result<Vec<Reopening>, Error> {
        let vins: Vec<Vin> = cases
            .iter()
            .filter(|case| {
                !case.earlier_evidence.settled.is_empty()
                    || !case.officer_answers.waived_blockers().is_empty()
            })
            .flat_map(|case| case.list_vins_of_settlements())
            .collect();
        Ok(self.store.list_reopenings(tenant, &vins).await?)
    }
}
