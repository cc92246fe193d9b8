//! Reads all that papers print about cars: case, company, contract, registry, inspection, entered values and rules.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_access::Caller;
use tongguan_papers::{Car, Consignment, Kind, Values};
use tongguan_rpc::PeerError;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Papers;
use crate::cases::service::findings::evidence_for_exporter;
use crate::cases::service::judge::car_history::HistoryUse;
use crate::domain::cases::Case;
use crate::domain::cases::evidence::{CarFinding, GatheredEvidence};
use crate::domain::cases::findings::disclose_findings;
use crate::domain::licences::{Batch, BatchState};
use crate::domain::papers::{rules, values};
use crate::domain::trade::Contract;
use crate::domain::trade::entered::EnteredValues;
use crate::error::Error;

/// Most vehicles in one call of a peer.
const MAX_VINS_PER_CALL: usize = 100;

/// A case with its current values, and its car as papers print it.
pub(super) struct CarForPapers {
    case: Case,
    gathered: GatheredEvidence,
    pub(super) car: Car,
    pub(super) entered: EnteredValues,
    /// True if another exporter holds the car, so that nothing about it may be printed.
    is_withheld: bool,
    has_findings_loaded: bool,
    has_rules_checked: bool,
    /// Its contract as it is today.
    pub(super) contract: Option<Contract>,
    pub(super) keeps_former_buyer: bool,
}

impl CarForPapers {
    fn to_car_of(&self, batch: Option<&Batch>) -> Car {
        let licensed = batch.filter(|batch| batch.licence.is_some());
        let mut lines = licensed.into_iter().flat_map(|batch| &batch.lines);

        let mut car = self.car.clone();
        if let Some(line) = lines.find(|line| line.case == self.case.id) {
            values::add_licensed_line(&mut car, line);
        }
        car
    }
}

/// The cars for papers, by the ids of their cases.
pub(super) type CarsForPapers = BTreeMap<Uuid, CarForPapers>;

impl Papers {
    /// Adds to `cars` what this kind of paper prints about these cases, unless it is there already.
    /// `kind` is `None` for all papers of a consignment.
    pub(super) async fn load_cars(
        &self,
        caller: &Caller,
        kind: Option<Kind>,
        ids: &[Uuid],
        cars: &mut CarsForPapers,
    ) -> Result<(), Error> {
        let mut further_ids = ids.to_vec();
        further_ids.retain(|id| !cars.contains_key(id));
        cars.append(&mut self.read_cars_for_papers(caller, &further_ids).await?);

        let ids: BTreeSet<&Uuid> = ids.iter().collect();
        let mut chosen: Vec<&mut CarForPapers> = cars
            .values_mut()
            .filter(|car| ids.contains(&car.case.id))
            .collect();
        let has_declaration = matches!(kind, None | Some(Kind::ConformityDeclaration));
        if has_declaration {
            self.add_rule_checks(&caller.tenant, &mut chosen).await?;
        }
        if has_declaration || kind == Some(Kind::SalesContract) {
            self.add_findings(&caller.tenant, &mut chosen).await?;
        }
        Ok(())
    }

    /// Loads everything that papers print about these cases, except the results of the rules and the findings. Fails if the
    /// registry or the inspection service is down, so that an outage never looks like a missing value.
    async fn read_cars_for_papers(
        &self,
        caller: &Caller,
        ids: &[Uuid],
    ) -> Result<CarsForPapers, Error> {
        let tenant = &caller.tenant;
        let today = self.clock.today_in_china();
        let mut described = CarsForPapers::new();

        for chunk in ids.chunks(MAX_VINS_PER_CALL) {
            let cars = self.trade.read_cars_as(caller, chunk).await?;
            let vins: Vec<Vin> = cars.values().map(|car| car.case.vin).collect();
            let vehicles = self.peers.get_vehicles(tenant, &vins).await?;
            let inspections = self.peers.find_inspections(tenant, &vins).await?;

            for (car, (vehicle, inspection)) in cars
                .into_values()
                .zip(vehicles.into_iter().zip(inspections))
            {
                // A case that is still open is printed as it would be submitted today.
                let mut case = car.case;
                if case.can_be_submitted() {
                    car.trade.fill_case(&mut case);
                    case.submitted_on = Some(today);
                }

                let is_withheld = vehicle
                    .as_ref()
                    .is_some_and(|vehicle| vehicle.is_held_by_other_than(&case.exporter.code));
                let mut records = GatheredEvidence::from_records(vehicle, inspection);
                self.judge
                    .add_paper_report(tenant, &case, &mut records)
                    .await?;
                let gathered = evidence_for_exporter(records, &case.exporter.code);
                let printed = values::collect_paper_values(&case, &car.trade, &gathered);
                described.insert(
                    case.id,
                    CarForPapers {
                        case,
                        gathered,
                        car: printed,
                        keeps_former_buyer: car.trade.keeps_former_buyer(),
                        contract: car.trade.contract,
                        entered: car.trade.entered,
                        is_withheld,
                        has_findings_loaded: false,
                        has_rules_checked: false,
                    },
                );
            }
        }
        Ok(described)
    }

    /// Adds what the rules say about each car, unless that is loaded already.
    async fn add_rule_checks(
        &self,
        tenant: &Tenant,
        cars: &mut [&mut CarForPapers],
    ) -> Result<(), Error> {
        let today = self.clock.today_in_china();
        let (withheld, mut unchecked): (Vec<_>, Vec<_>) = cars
            .iter_mut()
            .filter(|described| !described.has_rules_checked)
            .partition(|described| described.is_withheld);
        for described in withheld {
            described.car.rule_check =
                tongguan_papers::RuleCheck::Unchecked("another exporter holds the car".to_owned());
        }

        for chunk in unchecked.chunks_mut(MAX_VINS_PER_CALL) {
            let cases: Vec<&Case> = chunk.iter().map(|described| &described.case).collect();
            let judgements = self
                .judge
                .judge_for_declarations(tenant, &cases, today)
                .await?;
            for (described, judgement) in chunk.iter_mut().zip(judgements) {
                described.car.rule_check = rules::to_rule_check(&judgement, &described.case);
                described.has_rules_checked = true;
            }
        }
        Ok(())
    }

    /// Adds what was found about each car, unless that is loaded already.
    async fn add_findings(
        &self,
        tenant: &Tenant,
        cars: &mut [&mut CarForPapers],
    ) -> Result<(), Error> {
        let (withheld, mut unchecked): (Vec<_>, Vec<_>) = cars
            .iter_mut()
            .filter(|described| !described.has_findings_loaded)
            .partition(|described| described.is_withheld);
        for described in withheld {
            described.car.findings = vec![CarFinding::not_checked()];
        }

        for chunk in unchecked.chunks_mut(MAX_VINS_PER_CALL) {
            let cases: Vec<&Case> = chunk.iter().map(|described| &described.case).collect();
            let records = self
                .judge
                .read_car_records(tenant, &cases, HistoryUse::Disclosure)
                .await?;
            let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
            let answers = self.peers.find_stored_answers(tenant, &vins).await?;

            for (described, stored_answers) in chunk.iter_mut().zip(answers) {
                described.gathered.stored_answers = stored_answers;
                // A paper must not print an outage as a finding.
                let CarForPapers {
                    case,
                    gathered,
                    car,
                    has_findings_loaded,
                    ..
                } = described;
                let mut unreachable = Vec::new();
                let history = self
                    .judge
                    .read_history(&records, case, gathered, &mut unreachable)
                    .await?;
                if let Some(peer) = unreachable.pop() {
                    return Err(PeerError::Unavailable { peer }.into());
                }
                car.findings = disclose_findings(case, gathered, &history, true);
                *has_findings_loaded = true;
            }
        }
        Ok(())
    }

    /// Builds the input from which papers are drafted: the cars of the cases `ids` in that order, their licence batch, and
    /// today's date. `kind` is `None` for all papers of a consignment.
    pub(super) async fn build_consignment(
        &self,
        tenant: &Tenant,
        kind: Option<Kind>,
        cars: &CarsForPapers,
        ids: &[Uuid],
        batch: Option<&Batch>,
    ) -> Result<Consignment, Error> {
        let chosen: Vec<&CarForPapers> = ids.iter().filter_map(|id| cars.get(id)).collect();
        let contract = match (kind, chosen.first()) {
            (Some(Kind::SalesContract), Some(car)) => {
                self.read_contract_values(tenant, car).await?
            }
            _ => Values::default(),
        };

        Ok(Consignment {
            contract,
            cars: chosen
                .iter()
                .map(|described| described.to_car_of(batch))
                .collect(),
            batch: batch.map(|batch| tongguan_papers::Batch {
                declared_quantity: batch.declared_quantity as usize,
                is_cancelled: batch.state == BatchState::Cancelled,
            }),
            day: self.clock.today_in_china(),
            is_simulated: tenant.is_sandbox(),
        })
    }
}
