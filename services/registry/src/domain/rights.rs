//! Decides who lists, reads and changes a vehicle. A scope only says which kind of call a caller may make.

use tongguan_vocabulary::Vin;
use tongguan_vocabulary::evidence::Author;

use super::change::{ChangeRefusal, VehicleChange};
use super::mandate::MandateStatus;
use super::party::{Party, PartyRole};
use super::provenance::Provenance;
use super::transfer::Transfer;
use super::vehicle::Vehicle;

/// The caller's permissions on vehicles.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Permissions {
    /// The subject of the caller's token.
    pub(crate) subject: String,
    /// Credit code of the exporter, if the caller represents a single one.
    pub(crate) exporter: Option<String>,
    /// True if the caller may lift what keeps a vehicle in the country.
    pub(crate) supervises: bool,
    /// The side on which the caller writes.
    pub(crate) author: Author,
    /// The party to whose vehicles the caller is limited; `None` if the caller sees the whole tenant.
    pub(crate) party: Option<Party>,
    /// True if the caller has the role of an exporter, and so may record that it bought a vehicle.
    pub(crate) may_buy: bool,
    /// For an agent: its mandates on the vehicles of the request, that of the oldest case first.
    pub(crate) mandates: Vec<AgentMandate>,
}

/// An exporter's word on the calling agent, for one vehicle.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AgentMandate {
    pub(crate) vin: Vin,
    pub(crate) exporter: String,
    pub(crate) status: MandateStatus,
}

/// How a caller stands to a vehicle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Relation {
    /// The vehicle's exporter, the tenant's own staff, or an authority.
    Holder,
    /// The party registered the vehicle, or has its holder's mandate.
    Agent,
    /// The party may read the vehicle, but not change it: it may want to buy, sell or inspect it.
    Reader,
    Stranger,
}

/// The caller who makes a change, and the document that the caller names.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ChangeAuthor<'a> {
    pub(crate) permissions: &'a Permissions,
    pub(crate) actor: &'a str,
    pub(crate) document: &'a str,
}

/// The organisations that a vehicle belongs to: the one that registered it, and the exporter it was transferred to.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VehicleParties<'a> {
    /// The exporter to which the vehicle is transferred.
    transferee: Option<&'a str>,
    registrant: Option<&'a Party>,
}

impl<'a> VehicleParties<'a> {
    pub(crate) fn new(transfer: Option<&'a Transfer>, provenance: &'a Provenance) -> Self {
        Self {
            transferee: transfer.map(|transfer| transfer.exporter.as_str()),
            registrant: provenance.party.as_ref(),
        }
    }

    /// The exporter to which the vehicle is transferred, or else the exporter that registered it.
    pub(crate) fn exporter(self) -> Option<&'a str> {
        self.transferee
            .or(self.registrant_with_role(PartyRole::Exporter))
    }

    pub(crate) fn transferee(self) -> Option<&'a str> {
        self.transferee
    }

    /// The party that registered the vehicle, if that is not its exporter.
    pub(crate) fn registrant_other_than_exporter(self) -> Option<&'a str> {
        self.registrant
            .map(|party| party.code.as_str())
            .filter(|code| Some(*code) != self.exporter())
    }

    fn registrant_with_role(self, role: PartyRole) -> Option<&'a str> {
        self.registrant
            .filter(|party| party.role == role)
            .map(|party| party.code.as_str())
    }

    /// True for a car that no company has registered, and that no exporter holds yet.
    fn is_common_stock(self) -> bool {
        self.transferee.is_none() && self.registrant.is_none()
    }

    /// An invited inspection body chooses its own credit code, so it is never the exporter or agent with that code.
    fn is_registered_by(self, party: &Party) -> bool {
        let is_body = |party: &Party| party.role == PartyRole::InspectionBody;
        self.registrant.is_some_and(|registrant| {
            registrant.code == party.code && is_body(registrant) == is_body(party)
        })
    }

    /// True if `party` finds the vehicle in lists and event streams. `store/read.rs` has the same rule in SQL.
    pub(crate) fn is_listed_for_party(self, party: &Party) -> bool {
        if party.lacks_company() {
            return self.is_common_stock();
        }
        if self.is_registered_by(party) {
            return true;
        }
        match party.role {
            // Until its transfer, a car that an agent registered is on offer to every exporter of the tenant.
            PartyRole::Exporter => self.exporter().is_none_or(|code| code == party.code),
            // Besides its own cars, an agent sees only those that no particular party registered.
            PartyRole::Agent => self.registrant.is_none(),
            PartyRole::InspectionBody => false,
        }
    }

    /// True if `party` may read the vehicle when it names the VIN. This is wider than lists: agents and inspection bodies
    /// look a car up before any case exists.
    fn is_readable_by_vin_for(self, party: &Party) -> bool {
        if self.is_listed_for_party(party) {
            return true;
        }

        match party.role {
            _ if party.lacks_company() => false,
            PartyRole::Exporter => false,
            // Only another agent's cars are closed to an agent.
            PartyRole::Agent => self.registrant_with_role(PartyRole::Agent).is_none(),
            PartyRole::InspectionBody => true,
        }
    }
}

impl Vehicle {
    pub(crate) fn parties(&self) -> VehicleParties<'_> {
        VehicleParties::new(self.transfer.as_ref(), &self.provenance)
    }

    /// True if an exporter holds the vehicle, and `party` is neither that exporter nor the party that registered it.
    pub(crate) fn is_foreign_to(&self, party: Option<&Party>) -> bool {
        let parties = self.parties();
        party
            .zip(parties.exporter())
            .is_some_and(|(party, holder)| party.code != holder && !parties.is_registered_by(party))
    }

    /// The first version whose owner the caller may read; `None` if it may read none. Owners that others
    /// entered are open only to the exporter to which they, or an officer, gave the vehicle.
    pub(crate) fn first_version_with_readable_owner(
        &self,
        permissions: &Permissions,
    ) -> Option<i64> {
        if self.may_pass_owner_on(permissions) {
            return Some(1);
        }

        let party = permissions.party.as_ref()?;
        let transfer = self.transfer.as_ref()?;
        (transfer.exporter == party.code).then(|| self.provenance.claimed_in_version.unwrap_or(1))
    }

    /// True if the caller registered the vehicle, or acts for the whole tenant.
    pub(crate) fn may_pass_owner_on(&self, permissions: &Permissions) -> bool {
        match &permissions.party {
            None => true,
            Some(party) if party.lacks_company() => {
                self.provenance.registrant_without_company.as_ref() == Some(&permissions.subject)
            }
            Some(party) => self.parties().is_registered_by(party),
        }
    }

    /// True if the caller may read the vehicle by its VIN.
    pub(crate) fn is_visible_to(&self, permissions: &Permissions) -> bool {
        self.relation_to(permissions) != Relation::Stranger
    }

    /// True if the caller finds the vehicle in lists.
    pub(crate) fn is_listed_for(&self, permissions: &Permissions) -> bool {
        let party = permissions.party.as_ref();
        party.is_none_or(|party| self.parties().is_listed_for_party(party))
    }

    /// True if the caller must not learn from a refused change that the vehicle exists. An exporter learns it of a car that
    /// it wants to buy, or that is transferred to another exporter.
    pub(crate) fn is_hidden_from_editor(
        &self,
        permissions: &Permissions,
        change: &VehicleChange,
    ) -> bool {
        let is_told = permissions.may_buy
            && !permissions.party.as_ref().is_some_and(Party::lacks_company)
            && (self.transfer.is_some()
                || matches!(change, VehicleChange::TransferPendingExport(_)));
        !self.is_visible_to(permissions) && !is_told
    }

    /// Fails unless the caller may make this change.
    pub(crate) fn check_may_change(
        &self,
        permissions: &Permissions,
        change: &VehicleChange,
    ) -> Result<(), ChangeRefusal> {
        let Some(party) = &permissions.party else {
            return Ok(());
        };

        let is_open_to_others = match change {
            // The buyer of a car that no exporter holds records the transfer, and only then holds the car.
            VehicleChange::TransferPendingExport(transfer) => {
                permissions.may_buy
                    && self.parties().exporter().is_none()
                    && transfer.exporter == party.code
            }
            // A body whose token may write here reports what it read on the car.
            VehicleChange::Odometer { .. }
            | VehicleChange::Dispute { .. }
            | VehicleChange::Identify { .. } => party.role == PartyRole::InspectionBody,
            _ => false,
        };
        if is_open_to_others {
            return Ok(());
        }
        self.check_acts_for_holder(permissions)
    }

    /// Fails unless the caller holds the vehicle or is its agent.
    pub(crate) fn check_acts_for_holder(
        &self,
        permissions: &Permissions,
    ) -> Result<(), ChangeRefusal> {
        self.check_not_transferred_to_other_exporter(permissions)?;

        let role = permissions.party.as_ref().map(|party| party.role);
        match self.relation_to(permissions) {
            Relation::Holder | Relation::Agent => Ok(()),
            _ if role == Some(PartyRole::Agent) => Err(ChangeRefusal::MandateMissing),
            _ => Err(ChangeRefusal::NotTheHolder),
        }
    }

    /// Refuses an exporter if the vehicle was transferred to another one.
    pub(crate) fn check_not_transferred_to_other_exporter(
        &self,
        permissions: &Permissions,
    ) -> Result<(), ChangeRefusal> {
        match (&self.transfer, &permissions.exporter) {
            (Some(transfer), Some(exporter)) if transfer.exporter != *exporter => {
                Err(ChangeRefusal::AnotherExporters)
            }
            _ => Ok(()),
        }
    }

    fn relation_to(&self, permissions: &Permissions) -> Relation {
        let Some(party) = &permissions.party else {
            return Relation::Holder;
        };
        let parties = self.parties();
        let holder = parties.exporter();
        let is_body = party.role == PartyRole::InspectionBody;

        if !is_body && (holder == Some(&party.code) || parties.is_common_stock()) {
            return Relation::Holder;
        }

        // If several cases name the agent, the newest one counts.
        let mandate = permissions
            .mandates
            .iter()
            .rfind(|mandate| mandate.vin == self.details.vin && holder == Some(&mandate.exporter))
            .map(|mandate| mandate.status);
        // An exporter that sold its car is not the buyer's agent.
        let is_creator = parties.is_registered_by(party)
            && parties.registrant_with_role(PartyRole::Exporter).is_none();

        match mandate {
            Some(MandateStatus::InForce) => Relation::Agent,
            None if is_creator => Relation::Agent,
            _ if parties.is_readable_by_vin_for(party) => Relation::Reader,
            _ => Relation::Stranger,
        }
    }
}
