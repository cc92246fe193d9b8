//! Bans in the installation's register, and the bans that follow from the restrictions on a vehicle.
//!
//! A ban is an entry against a VIN, such as "stolen" or "seized", that every tenant sees. To lift a ban is to cancel it.

use std::collections::BTreeSet;

use time::OffsetDateTime;
use tongguan_vocabulary::Tenant;
use tongguan_vocabulary::evidence::{BanKind, BanOrigin};
use uuid::Uuid;

use super::change::{DeregistrationReason, VehicleChange};
use super::encumbrance::{Encumbrance, EncumbranceKind};
use super::police_status;
use super::prohibition::{ExportProhibition, ProhibitedSituation};
use super::vehicle::Vehicle;

/// Reference of the bans that follow from police status letters.
const POLICE_STATUS: &str = "police status";
/// Reference of the bans that follow from a deregistration.
const DEREGISTRATION: &str = "deregistration";
/// The kinds of bans that police status letters can imply.
const POLICE_BAN_KINDS: [BanKind; 3] = [BanKind::Stolen, BanKind::Seized, BanKind::Scrapped];

/// An entry against a VIN, such as "stolen", in the register of bans that all tenants share.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ExportBan {
    pub(crate) id: Uuid,
    pub(crate) kind: BanKind,
    pub(crate) reference: String,
    pub(crate) by_authority: bool,
    /// Tenant of the call that entered the ban.
    pub(crate) tenant: String,
    pub(crate) reason: String,
    pub(crate) entered_at: OffsetDateTime,
}

impl ExportBan {
    /// Who entered the ban, as this tenant sees it.
    pub(crate) fn origin_as_seen_by(&self, viewer: &Tenant) -> BanOrigin {
        if self.by_authority {
            BanOrigin::Authority
        } else if self.tenant == viewer.as_str() {
            BanOrigin::OwnTenant
        } else {
            BanOrigin::AnotherTenant
        }
    }

    /// The legal ground against export that this ban proves. Only an authority's ban proves one, so that nobody can block a
    /// rival's car.
    pub(crate) fn proven_prohibition(&self) -> Option<ExportProhibition> {
        if !self.by_authority {
            return None;
        }

        let situation = match self.kind {
            BanKind::Scrapped => ProhibitedSituation::SCRAPPED,
            BanKind::Seized => ProhibitedSituation::SEIZED,
            BanKind::Stolen => ProhibitedSituation::OBTAINED_BY_CRIME,
            BanKind::FailedInspection => ProhibitedSituation::INSPECTION_FAILED,
            BanKind::Refused | BanKind::Revoked | BanKind::Exported | BanKind::FalseData => {
                return None;
            }
        };
        let fact = format!("an authority entered the bar {}", self.kind.as_str());
        Some(ExportProhibition::new(situation, fact))
    }

    /// Builds the request that lifts this ban, if `tenant` itself caused it by recording a police status, a seizure or a
    /// deregistration. `None` for anybody else's ban, and for other kinds such as a failed inspection.
    pub(crate) fn lifting_if_imposed_by_tenant(&self, tenant: &Tenant) -> Option<BanChange> {
        let is_restriction =
            POLICE_BAN_KINDS.contains(&self.kind) || self.reference == DEREGISTRATION;
        if !is_restriction || self.origin_as_seen_by(tenant) != BanOrigin::OwnTenant {
            return None;
        }

        Some(BanChange::impose(self.kind, &self.reference, BanOwner::Tenant).into_lift_request())
    }
}

/// On whose behalf a ban is entered or lifted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BanOwner {
    /// The tenant for which the change is made.
    Tenant,
    Authority,
    /// An authority that lifts a ban, whoever entered it.
    Anybody,
}

impl BanOwner {
    pub(crate) fn for_caller(by_authority: bool) -> Self {
        if by_authority {
            Self::Authority
        } else {
            Self::Tenant
        }
    }
}

/// A request to impose or to lift one export ban.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct BanChange {
    pub(crate) kind: BanKind,
    /// For a lifting, empty means every reference.
    pub(crate) reference: String,
    pub(crate) owner: BanOwner,
    pub(crate) lifted: bool,
}

impl BanChange {
    pub(crate) fn impose(kind: BanKind, reference: &str, owner: BanOwner) -> Self {
        Self {
            kind,
            reference: reference.to_owned(),
            owner,
            lifted: false,
        }
    }

    /// The change that lifts the same ban.
    #[must_use]
    pub(crate) fn into_lift_request(self) -> Self {
        Self {
            lifted: true,
            ..self
        }
    }

    /// The ban that follows from a deregistration for this reason.
    pub(crate) fn for_deregistration(
        reason: DeregistrationReason,
        owner: BanOwner,
    ) -> Option<Self> {
        let kind = match reason {
            DeregistrationReason::Exported => BanKind::Exported,
            DeregistrationReason::Scrapped => BanKind::Scrapped,
            DeregistrationReason::Other => return None,
        };
        Some(Self::impose(kind, DEREGISTRATION, owner))
    }

    /// The ban that follows from an encumbrance; only a seizure has one.
    fn for_encumbrance(encumbrance: &Encumbrance, owner: BanOwner) -> Option<Self> {
        (encumbrance.kind == EncumbranceKind::Seizure)
            .then(|| Self::impose(BanKind::Seized, &encumbrance.id.to_string(), owner))
    }
}

/// The ban that a police status letter (GA/T 24) implies: C for a stolen car, K and L for a seized one, M and P for one to
/// be scrapped.
fn ban_kind_of_status_letter(letter: char) -> Option<BanKind> {
    match letter {
        police_status::STOLEN => Some(BanKind::Stolen),
        'K' | 'L' => Some(BanKind::Seized),
        'M' | 'P' => Some(BanKind::Scrapped),
        _ => None,
    }
}

impl Vehicle {
    /// The export bans that the vehicle should have, given its police status and its encumbrances in force.
    pub(crate) fn implied_bans(&self) -> BTreeSet<BanChange> {
        let provenance = &self.provenance;

        let status_bans = self.status_letters.iter().filter_map(|letter| {
            let owner = BanOwner::for_caller(provenance.authority_letters.contains(letter));
            ban_kind_of_status_letter(*letter)
                .map(|kind| BanChange::impose(kind, POLICE_STATUS, owner))
        });
        let encumbrance_bans = self
            .encumbrances
            .iter()
            .filter(|encumbrance| encumbrance.lifted.is_none())
            .filter_map(|encumbrance| {
                let by_authority = provenance.authority_encumbrances.contains(&encumbrance.id);
                BanChange::for_encumbrance(encumbrance, BanOwner::for_caller(by_authority))
            });

        status_bans.chain(encumbrance_bans).collect()
    }

    /// The bans to lift and to impose when `change` turns this version of the vehicle into `after`.
    pub(crate) fn ban_changes_leading_to(
        &self,
        after: &Self,
        change: &VehicleChange,
    ) -> Vec<BanChange> {
        let old_bans = self.implied_bans();
        let new_bans = after.implied_bans();
        let lifted = old_bans
            .difference(&new_bans)
            .cloned()
            .map(BanChange::into_lift_request);
        let entered = new_bans.difference(&old_bans).cloned();
        let mut changes: Vec<BanChange> = lifted.chain(entered).collect();

        match change {
            VehicleChange::Deregister { reason, .. } => {
                let owner = BanOwner::for_caller(after.is_deregistered_by_authority());
                changes.extend(BanChange::for_deregistration(*reason, owner));
            }
            VehicleChange::UndoDeregistration { .. } => {
                // The undo does not say why the vehicle was deregistered, so it lifts both possible bans.
                let owner = BanOwner::for_caller(self.is_deregistered_by_authority());
                let lifting =
                    |kind| BanChange::impose(kind, DEREGISTRATION, owner).into_lift_request();
                changes.extend([BanKind::Exported, BanKind::Scrapped].map(lifting));
            }
            _ => {}
        }
        changes
    }
}

impl VehicleChange {
    /// True for a change of police status or encumbrances. These belong to the car, not to one tenant's record of it.
    pub(crate) fn changes_status_or_encumbrance(&self) -> bool {
        matches!(
            self,
            Self::Status(_) | Self::Encumber(_) | Self::Lift { .. }
        )
    }

    /// The bans to impose or lift if an authority makes this change. They apply even if no tenant has registered the VIN.
    pub(crate) fn ban_changes_if_made_by_authority(&self, today: time::Date) -> Vec<BanChange> {
        let owner = BanOwner::Authority;
        match self {
            // A new status replaces the whole old one, so it lifts each ban that none of its letters implies.
            Self::Status(letters) => POLICE_BAN_KINDS
                .into_iter()
                .map(|kind| {
                    let is_implied = letters
                        .iter()
                        .any(|letter| ban_kind_of_status_letter(*letter) == Some(kind));
                    BanChange {
                        lifted: !is_implied,
                        ..BanChange::impose(kind, POLICE_STATUS, owner)
                    }
                })
                .collect(),
            // Only an encumbrance that is still in force leads to a ban.
            Self::Encumber(encumbrance) if encumbrance.lifted.is_none_or(|day| day > today) => {
                BanChange::for_encumbrance(encumbrance, owner)
                    .into_iter()
                    .collect()
            }
            Self::Lift { id, .. } => {
                vec![BanChange::impose(BanKind::Seized, &id.to_string(), owner).into_lift_request()]
            }
            _ => Vec::new(),
        }
    }
}
