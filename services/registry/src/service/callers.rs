//! The roles of callers: a party of its tenant, or an authority that visits every tenant.

use std::collections::{BTreeSet, HashSet};

use tongguan_access::{Caller, Role};
use tongguan_rpc::PageToken;
use tongguan_storage::outbox;
use tongguan_vocabulary::evidence::Author;
use tongguan_vocabulary::{Tenant, Vin};

use super::{CaseMandate, Service};
use crate::domain::{AgentMandate, Party, PartyRole, Permissions, SUPERVISE_SCOPE};
use crate::error::Error;
use crate::store::{AccessedVehicles, OfficerAccess, list_accessed_vins};

const DEFAULT_PAGE_SIZE: u32 = 100;
const MAX_PAGE_SIZE: u32 = 1_000;

/// A page of accesses, and the number after which the next page starts.
pub(crate) struct OfficerAccessPage {
    pub(crate) visits: Vec<outbox::StoredEvent>,
    pub(crate) next_after: u64,
    pub(crate) latest_number: u64,
}

/// The organisation that the caller acts for inside its tenant, with its role; `None` if it acts for the whole tenant.
fn party_of(caller: &Caller) -> Option<Party> {
    let code = caller.party()?.to_owned();
    let role = if caller.has_role(Role::MarketplaceAgent) {
        PartyRole::Agent
    } else if caller.has_role(Role::Exporter) {
        PartyRole::Exporter
    } else {
        PartyRole::InspectionBody
    };
    Some(Party { code, role })
}

impl Service {
    /// Whether the caller writes as an authority, as an outside register such as the police's, or on the exporter's side.
    pub(super) fn author_kind_of(&self, caller: &Caller) -> Author {
        if caller.is_authority_officer(&self.authorities) {
            Author::Authority
        } else if self.outside_registers.contains(&caller.tenant)
            && !caller.tenant.is_sandbox()
            && !caller.may_call_as_peer_service("registry")
        {
            Author::OutsideRegister
        } else {
            Author::Exporter
        }
    }

    /// Derives what the caller may see and change. An authority or outside register is not limited to one exporter or
    /// party.
    pub(super) fn permissions_of(&self, caller: &Caller) -> Permissions {
        let author = self.author_kind_of(caller);
        if author.is_independent() {
            return Permissions {
                subject: caller.subject.clone(),
                exporter: None,
                supervises: caller.scopes.allows(SUPERVISE_SCOPE),
                author,
                party: None,
                may_buy: false,
                mandates: Vec::new(),
            };
        }

        Permissions {
            subject: caller.subject.clone(),
            exporter: caller.own_exporter_code().map(str::to_owned),
            supervises: caller.scopes.allows(SUPERVISE_SCOPE),
            author,
            party: party_of(caller),
            may_buy: caller.has_role(Role::Exporter),
            mandates: Vec::new(),
        }
    }

    /// Like [`Self::permissions_of`], with an agent's mandates on these vehicles.
    pub(super) async fn load_permissions(
        &self,
        caller: &Caller,
        vins: &[Vin],
    ) -> Result<Permissions, Error> {
        self.add_mandates(self.permissions_of(caller), caller, vins)
            .await
    }

    /// Like [`Self::load_permissions`], for a change or for reading an owner.
    pub(super) async fn load_permissions_to_act(
        &self,
        caller: &Caller,
        vins: &[Vin],
    ) -> Result<Permissions, Error> {
        let permissions = Permissions {
            party: self.writing_party_of(caller),
            ..self.permissions_of(caller)
        };
        self.add_mandates(permissions, caller, vins).await
    }

    /// The party to whose vehicles the caller's changes are limited. A company's officer reads the whole tenant, but acts only for
    /// that company.
    pub(super) fn writing_party_of(&self, caller: &Caller) -> Option<Party> {
        if self.author_kind_of(caller).is_independent() {
            return None;
        }
        let Some(company) = caller.company_of_officer(&self.authorities) else {
            return party_of(caller);
        };

        let role = if caller.has_role(Role::MarketplaceAgent) {
            PartyRole::Agent
        } else {
            PartyRole::Exporter
        };
        Some(Party {
            code: company.to_owned(),
            role,
        })
    }

    async fn add_mandates(
        &self,
        mut permissions: Permissions,
        caller: &Caller,
        vins: &[Vin],
    ) -> Result<Permissions, Error> {
        let party = permissions.party.as_ref();
        let Some(agent) = party.filter(|party| party.role == PartyRole::Agent) else {
            return Ok(permissions);
        };

        let today = self.today();
        let stored = self.store.find_mandates(&caller.tenant, vins).await?;
        permissions.mandates = stored
            .into_iter()
            .filter_map(|(vin, terms)| {
                Some(AgentMandate {
                    vin,
                    status: terms.status_of(&agent.code, today)?,
                    exporter: terms.exporter,
                })
            })
            .collect();
        Ok(permissions)
    }

    /// Stores the mandates of a case, for the clearance service.
    pub(crate) async fn record_mandate(
        &self,
        caller: &Caller,
        mandate: CaseMandate,
    ) -> Result<(), Error> {
        Ok(self.store.save_mandate(&caller.tenant, &mandate).await?)
    }

    /// True if the caller reads the vehicles of every tenant.
    pub(super) fn may_read_all_tenants(&self, caller: &Caller) -> bool {
        caller.reach(&self.authorities).is_nationwide()
            || self.author_kind_of(caller) == Author::OutsideRegister
    }

    /// The tenants that have registered a VIN, for an authority. The `requested` tenant comes first, or else the caller's
    /// own. Empty if the requested tenant does not have the VIN.
    pub(super) async fn find_tenants_with_vin(
        &self,
        caller: &Caller,
        vin: Vin,
        requested: Option<&Tenant>,
    ) -> Result<Vec<Tenant>, Error> {
        let mut tenants = self.store.find_tenants_with_vin(vin).await?;

        let preferred = requested.unwrap_or(&caller.tenant);
        match tenants.iter().position(|tenant| tenant == preferred) {
            // Move it to the front, keeping the order of the others.
            Some(index) => tenants[..=index].rotate_right(1),
            None if requested.is_some() => tenants.clear(),
            None => {}
        }
        Ok(tenants)
    }

    /// The tenant whose record of a VIN the caller changes: its own, or for an authority the first that has the VIN.
    pub(super) async fn resolve_tenant_for_change(
        &self,
        caller: &Caller,
        vin: Vin,
    ) -> Result<Tenant, Error> {
        let mut tenants_with_vin = Vec::new();
        if self.author_kind_of(caller).is_independent() {
            tenants_with_vin = self.find_tenants_with_vin(caller, vin, None).await?;
        }
        Ok(tenants_with_vin.first().unwrap_or(&caller.tenant).clone())
    }

    pub(super) fn new_officer_access(
        &self,
        caller: &Caller,
        method: &'static str,
    ) -> OfficerAccess {
        OfficerAccess {
            office: caller.tenant.clone(),
            actor: caller.subject.clone(),
            method,
            at: self.clock_and_ids.clock.now(),
        }
    }

    /// Logs for the `owner` tenant that an officer of another tenant read these vehicles.
    pub(super) async fn record_officer_reads(
        &self,
        caller: &Caller,
        method: &'static str,
        owner: &Tenant,
        reads: Vec<AccessedVehicles>,
    ) -> Result<(), Error> {
        if *owner == caller.tenant {
            return Ok(());
        }

        let officer = self.new_officer_access(caller, method);
        let store = self.store.clone();
        let ids = self.clock_and_ids.ids.clone();
        let owner = owner.clone();
        let recording = async move {
            store
                .record_officer_reads(&ids, &officer, &owner, &reads)
                .await
        };
        Ok(self.tasks.run_to_completion(recording).await?)
    }

    /// Lists the log of officers who accessed the tenant's vehicles, after the entry with the number `after`. A caller that
    /// is limited to one party sees only entries about its own vehicles.
    pub(crate) async fn list_officer_accesses(
        &self,
        caller: &Caller,
        after: u64,
        page_size: i32,
    ) -> Result<OfficerAccessPage, Error> {
        let tenant = &caller.tenant;
        let after_sequence = i64::try_from(after).unwrap_or(i64::MAX);
        let size = PageToken::clamp_size(page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
        let mut accesses = self
            .store
            .list_officer_accesses(tenant, after_sequence, size)
            .await?;
        let next_after = accesses
            .last()
            .map_or(after, |access| access.seq.unsigned_abs());

        if let Some(party) = self.permissions_of(caller).party {
            let vins: BTreeSet<Vin> = accesses.iter().flat_map(list_accessed_vins).collect();
            let own_vins: HashSet<Vin> = self
                .store
                .find_vehicles(tenant, &Vec::from_iter(vins))
                .await?
                .into_iter()
                .filter(|stored| stored.vehicle.parties().is_listed_for_party(&party))
                .map(|stored| stored.vehicle.details.vin)
                .collect();
            accesses.retain(|access| {
                let accessed = list_accessed_vins(access);
                accessed.is_empty() || accessed.iter().any(|vin| own_vins.contains(vin))
            });
        }

        Ok(OfficerAccessPage {
            visits: accesses,
            next_after,
            latest_number: self.store.find_latest_access_number(tenant).await?,
        })
    }
}
