//! Use cases of companies and contracts.

use tongguan_access::{Caller, Role};
use tongguan_rpc::{PageToken, Violations};
use tongguan_vocabulary::{FieldFault, Tenant};
use uuid::Uuid;

use super::edits::{copy_terms_to_keep, detach_withdrawn_cases};
use super::{Car, MAX_CARS, PageRequest, Trade};
use crate::cases::service::Page;
use crate::cases::service::rights::ensure_exporter_of_record;
use crate::cases::store::restored_copy::is_issuing_suspended;
use crate::domain::cases::State;
use crate::domain::cases::peer_events::AffectedCases;
use crate::domain::trade::clauses::Clauses;
use crate::domain::trade::kept_terms::SaleTerms;
use crate::domain::trade::warning::SaleWarning;
use crate::domain::trade::{Company, Contract, STATES_THAT_FOLLOW_TERMS};
use crate::error::Error;
use crate::trade::error::TradeError;
use crate::trade::store::clauses::ClauseOwner;
use crate::trade::store::contracts::ContractEffects;
use crate::trade::store::restored_numbers::{NextNumbers, SeriesKind};
use crate::trade::store::term_changes::TermsEdit;

const MAX_WARNINGS: usize = 20;
/// How often an update without an etag starts again after a simultaneous one.
const MAX_UPDATE_ATTEMPTS: usize = 5;

/// The next version of a company.
pub(crate) struct CompanyUpdate {
    pub(crate) company: Company,
    /// `None` keeps the stored ones.
    pub(crate) clauses: Option<Clauses>,
}

/// A contract that is not stored yet.
pub(crate) struct NewContract {
    pub(crate) terms: Contract,
    /// `None` for those of the company.
    pub(crate) clauses: Option<Clauses>,
}

/// The next version of a contract.
pub(crate) struct ContractUpdate {
    pub(crate) terms: Contract,
    /// `None` keeps the stored ones.
    pub(crate) clauses: Option<Clauses>,
    /// The version that the stored contract must have; empty for any.
    pub(crate) etag: String,
    /// `None` lets the names decide.
    pub(crate) is_same_buyer: Option<bool>,
    pub(crate) corrects_departed_cars: bool,
}

/// A company, and whether it reports its licences and exits itself.
pub(crate) struct CompanyView {
    pub(crate) company: Company,
    pub(crate) clauses: Option<Clauses>,
    pub(crate) reports_own_steps: bool,
    pub(crate) unconfirmed_numbers: Option<NextNumbers>,
}

/// A contract with the number of its cars.
pub(crate) struct ContractView {
    pub(crate) contract: Contract,
    /// Its own clauses; always `None` in a list.
    pub(crate) clauses: Option<Clauses>,
    pub(crate) car_count: i64,
}

/// A new version of a contract, with the warnings about its licensed cars.
pub(crate) type UpdatedContract = (ContractView, Vec<SaleWarning>);

impl Trade {
    /// Stores an exporter's company data. Only that exporter or the operator may do so.
    pub(crate) async fn save_company(
        &self,
        caller: &Caller,
        update: CompanyUpdate,
        etag: &str,
        confirms_numbers: bool,
    ) -> Result<CompanyView, Error> {
        let CompanyUpdate {
            mut company,
            clauses,
        } = update;
        if !caller.has_role(Role::Operator) {
            ensure_exporter_of_record(caller, &company.code)?;
        }

        let tenant = &caller.tenant;
        let stored = self.store.find_company(tenant, &company.code).await?;

        // A series that is only sent back as it is stored confirms nothing.
        let is_new_series = |kind: &SeriesKind| {
            let series = kind.find_in(&company);
            series.is_some() && series != stored.as_ref().and_then(|stored| kind.find_in(stored))
        };
        let confirmed_series: Vec<SeriesKind> = SeriesKind::ALL
            .into_iter()
            .filter(|kind| confirms_numbers || is_new_series(kind))
            .collect();

        if let Some(stored) = stored {
            // A client that knows no series must not end them.
            company.invoice_series = company.invoice_series.or(stored.invoice_series);
            company.proforma_series = company.proforma_series.or(stored.proforma_series);
        } else {
            let now = self.callers.change_context(caller).at;
            self.store
                .hold_series_of_new_company(tenant, &company.code, now)
                .await?;
        }

        if !self
            .store
            .save_company(&caller.tenant, &company, clauses.as_ref(), etag)
            .await?
        {
            return Err(Error::ChangedMeanwhile {
                record: "the company".to_owned(),
            });
        }
        self.wake_worker.notify_one();

        for kind in &confirmed_series {
            self.store
                .release_series(tenant, &company.code, *kind)
                .await?;
        }
        if confirmed_series.len() == SeriesKind::ALL.len() {
            self.store.confirm_numbers(tenant, &company).await?;
        }
        self.build_company_view(caller, company).await
    }

    /// The company with this code. Without a code, the caller's own, or else the tenant's only one.
    pub(crate) async fn get_company(
        &self,
        caller: &Caller,
        code: &str,
    ) -> Result<CompanyView, Error> {
        let own_code = caller.organisation.as_deref().unwrap_or_default();
        let wanted_code = if code.is_empty() { own_code } else { code };

        let mut company = self.store.find_company(&caller.tenant, wanted_code).await?;
        if company.is_none() && code.is_empty() {
            company = self.store.find_only_company(&caller.tenant).await?;
        }

        let company = company
            .filter(|company| caller.can_see_party(&company.code))
            .ok_or(TradeError::RecordNotFound { kind: "company" })?;
        self.build_company_view(caller, company).await
    }

    /// An agent may know this about the exporter whose papers it prepares, though it cannot read the company.
    pub(crate) async fn has_unconfirmed_numbers(
        &self,
        caller: &Caller,
        exporter: &str,
    ) -> Result<bool, Error> {
        let Some(company) = self.store.find_company(&caller.tenant, exporter).await? else {
            return Ok(false);
        };
        Ok(self
            .build_company_view(caller, company)
            .await?
            .unconfirmed_numbers
            .is_some())
    }

    async fn build_company_view(
        &self,
        caller: &Caller,
        company: Company,
    ) -> Result<CompanyView, Error> {
        // While the original may still number invoices, nobody can tell the next one.
        let mut unconfirmed_numbers = self
            .store
            .find_unconfirmed_numbers(
                &caller.tenant,
                &company,
                self.callers.change_context(caller).at,
            )
            .await?;
        if unconfirmed_numbers.is_some() && is_issuing_suspended(&self.case_store.db).await? {
            unconfirmed_numbers = None;
        }

        let owner = ClauseOwner::Company(&company.code);
        Ok(CompanyView {
            clauses: self.store.find_clauses(&caller.tenant, owner).await?,
            company,
            reports_own_steps: self.reports_own_steps(&caller.tenant),
            unconfirmed_numbers,
        })
    }

    pub(super) async fn read_own_company(&self, caller: &Caller) -> Result<Company, Error> {
        let code = caller.organisation.as_deref().unwrap_or_default();
        let company = self.store.find_company(&caller.tenant, code).await?;
        company.ok_or_else(|| TradeError::CompanyMissing.into())
    }

    /// Stores a new sales contract of the caller's company. Fails if it names an inspection body that does not exist.
    pub(crate) async fn create_contract(
        &self,
        caller: &Caller,
        request_id: &str,
        new: NewContract,
    ) -> Result<ContractView, Error> {
        let NewContract { terms, clauses } = new;
        let company = self.read_own_company(caller).await?;
        if !terms.inspection_body.is_empty() {
            self.ensure_may_order_from(caller, &terms.inspection_body, "contract.inspection_body")
                .await?;
        }

        let idempotency =
            self.callers
                .idempotent_request(caller, "CreateContract", request_id, &terms);
        let contract = Contract {
            id: self.ids.next(),
            exporter: company.code,
            version: 1,
            created_at: self.clock.now(),
            ..terms
        };
        let contract = self
            .store
            .insert_contract(&idempotency, &caller.tenant, &contract, clauses.as_ref())
            .await?;

        Ok(ContractView {
            clauses: self.find_own_clauses(caller, contract.id).await?,
            contract,
            car_count: 0,
        })
    }

    /// Stores a new version of a contract, and returns it with the warnings about its licensed cars.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn update_contract(
        &self,
        caller: &Caller,
        update: &ContractUpdate,
    ) -> Result<UpdatedContract, Error> {
        let edit = self.begin_edit(caller);
        let view = self.store_next_version(caller, update, &edit).await?;

        let ids = self
            .store
            .list_cases_of_contract(&caller.tenant, view.contract.id)
            .await?;
        let mut warnings = Vec::new();
        for chunk in ids.chunks(MAX_CARS) {
            let cars = self.apply_edited_terms(caller, chunk).await?;
            self.update_contract_scans(caller, &cars).await?;
            for Car { case, trade } in cars
                .values()
                .filter(|car| !car.case.is_sale_cancelled && car.case.state != State::Invalidated)
            {
                for warning in trade
                    .warn_of_changes_after_licence(case.vin)
                    .into_iter()
                    .chain(trade.warn_of_buyer_kept_after_exit())
                {
                    if warnings.len() < MAX_WARNINGS && !warnings.contains(&warning) {
                        warnings.push(warning);
                    }
                }
            }
        }

        self.store.finish_follow_up(&edit.follow_up, &ids).await?;
        Ok((view, warnings))
    }

    async fn store_next_version(
        &self,
        caller: &Caller,
        update: &ContractUpdate,
        edit: &TermsEdit,
    ) -> Result<ContractView, Error> {
        let terms = &update.terms;
        for _ in 0..MAX_UPDATE_ATTEMPTS {
            let ContractView {
                contract: stored,
                car_count,
                ..
            } = self.get_contract(caller, terms.id).await?;
            ensure_exporter_of_record(caller, &stored.exporter)?;
            if !update.etag.is_empty() && update.etag != stored.version.to_string() {
                break;
            }
            if car_count > 0 {
                ensure_destination_and_currency_unchanged(&stored, terms)?;
            }
            if !terms.inspection_body.is_empty() && terms.inspection_body != stored.inspection_body
            {
                self.ensure_may_order_from(
                    caller,
                    &terms.inspection_body,
                    "contract.inspection_body",
                )
                .await?;
            }

            let mut contract = terms.clone().into_next_version_of(&stored);
            contract
                .buyer
                .identify(&stored.buyer, update.is_same_buyer, self.ids.next());
            let mut effects = self.find_effects_on_cars(&caller.tenant, &contract).await?;
            if update.corrects_departed_cars {
                for kept in effects.kept.values_mut() {
                    kept.correct_departed_buyer(&contract.buyer);
                }
            }

            if self
                .store
                .update_contract(
                    &caller.tenant,
                    &contract,
                    update.clauses.as_ref(),
                    edit,
                    &effects,
                )
                .await?
            {
                self.wake_worker.notify_one();
                return Ok(ContractView {
                    clauses: self.find_own_clauses(caller, contract.id).await?,
                    contract,
                    car_count,
                });
            }
        }
        Err(Error::ChangedMeanwhile {
            record: format!("the contract {}", terms.number),
        })
    }

    async fn find_effects_on_cars(
        &self,
        tenant: &Tenant,
        next_version: &Contract,
    ) -> Result<ContractEffects, Error> {
        let ids = self
            .store
            .list_cases_of_contract(tenant, next_version.id)
            .await?;

        let mut effects = ContractEffects::default();
        for chunk in ids.chunks(MAX_CARS) {
            let cars = self.read_cars(tenant, chunk).await?;
            effects.kept.extend(copy_terms_to_keep(cars.values()));
            effects
                .kept
                .extend(detach_withdrawn_cases(cars.values(), next_version));
            effects.awaiting_exit.extend(
                cars.values()
                    .filter(|car| car.case.awaits_exit_under_licence())
                    .map(|car| AffectedCases::Vin(car.case.vin.to_string())),
            );

            for car in cars
                .values()
                .filter(|car| STATES_THAT_FOLLOW_TERMS.contains(&car.case.state))
            {
                let changes = effects.submitted.entry(car.case.id).or_default();
                if car.case.applied_on.is_some() {
                    let before = car.trade.terms_of_today();
                    *changes = before.find_changes(&SaleTerms {
                        contract: Some(next_version.clone()),
                        ..before.clone()
                    });
                }
            }
        }
        Ok(effects)
    }

    pub(crate) async fn read_contract(&self, caller: &Caller, id: Uuid) -> Result<Contract, Error> {
        let mut contracts = self.store.find_contracts(&caller.tenant, &[id]).await?;
        contracts
            .remove(&id)
            .filter(|contract| caller.can_see_party(&contract.exporter))
            .ok_or_else(|| TradeError::RecordNotFound { kind: "contract" }.into())
    }

    pub(crate) async fn get_contract(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<ContractView, Error> {
        let contract = self.read_contract(caller, id).await?;
        let counts = self
            .store
            .count_contract_cars(&caller.tenant, &[id])
            .await?;
        Ok(ContractView {
            contract,
            clauses: self.find_own_clauses(caller, id).await?,
            car_count: counts.get(&id).copied().unwrap_or_default(),
        })
    }

    /// The name of a company in Latin letters; empty if it has none.
    pub(crate) async fn find_latin_name(
        &self,
        tenant: &Tenant,
        code: String,
    ) -> Result<String, Error> {
        let company = self.store.find_company(tenant, &code).await?;
        Ok(company.map_or_default(|company| company.name_en))
    }

    async fn find_own_clauses(&self, caller: &Caller, id: Uuid) -> Result<Option<Clauses>, Error> {
        Ok(self
            .store
            .find_clauses(&caller.tenant, ClauseOwner::Contract(id))
            .await?)
    }

    /// Lists one page of the contracts that the caller may see, each with its number of cars.
    pub(crate) async fn list_contracts(
        &self,
        caller: &Caller,
        page: PageRequest,
    ) -> Result<Page<ContractView>, Error> {
        let tenant = &caller.tenant;
        let tokens = PageToken::for_query(&[tenant.as_str(), "ListContracts"]);
        let before = page.decode_start_after(&tokens)?;
        let size = page.clamped_size();

        let contracts = self
            .store
            .list_contracts(tenant, caller.party(), before, size + 1)
            .await?;
        let (contracts, next) = tokens.cut_page(contracts, size, |last| last.id.to_string());

        let ids: Vec<Uuid> = contracts.iter().map(|contract| contract.id).collect();
        let counts = self.store.count_contract_cars(tenant, &ids).await?;
        let items = contracts
            .into_iter()
            .map(|contract| ContractView {
                clauses: None,
                car_count: counts.get(&contract.id).copied().unwrap_or_default(),
                contract,
            })
            .collect();
        Ok(Page { items, next })
    }
}

/// Fails if the change would contradict the destinations and prices of the contract's cars.
fn ensure_destination_and_currency_unchanged(
    stored: &Contract,
    changed: &Contract,
) -> Result<(), Error> {
    let mut violations = Violations::default();
    for (field, is_unchanged) in [
        (
            "contract.destination",
            stored.destination == changed.destination,
        ),
        ("contract.currency", stored.currency == changed.currency),
    ] {
        violations.check(is_unchanged, field, || {
            FieldFault::contract_has_cars("cannot change while the contract has cars")
        });
    }
    Ok(violations.finish()?)
}
