//! Stop orders: refusals and revocations by officers. A stop order belongs to the car, so it outlasts the case in which it was made.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::blocker::{BlockerKind, BlockerOrigin, ExportBlocker, find_registry_blockers};
use super::case::Case;
use super::evidence::VehicleEvidence;
use super::state_chart::State;

/// How people stopped a car.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum StopOrderKind {
    /// They refused its case.
    Refused,
    /// They revoked its certificate.
    Revoked,
}

/// An officer's refusal of a car or revocation of its certificate. It blocks the car in later cases too, until it is lifted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct StopOrder {
    /// The car.
    pub vin: Vin,
    /// The tenant of the case.
    pub tenant: Tenant,
    /// The case in which the stop order was made.
    pub case: Uuid,
    /// The number of the case's event that made the stop order. That event names the officer and the reason.
    pub event: u64,
    /// Refusal or revocation.
    pub kind: StopOrderKind,
    /// True if an officer of an authority took part.
    pub by_authority: bool,
    /// SHA-256 of every document that the case had. Any other document is new.
    pub known_files: BTreeSet<String>,
    /// True if one officer of an authority has proposed the refusal. It refuses nothing, but the car waits for an authority's word.
    #[serde(default)]
    pub is_proposal: bool,
    /// True if a release without stop orders recorded the event.
    pub inherited: bool,
    /// When the stop order was lifted; `None` while it is in force.
    pub lifted_at: Option<OffsetDateTime>,
}

impl StopOrder {
    /// Creates a stop order on the car of this case. It gets the number of the case's next event, which will record the refusal
    /// or revocation.
    pub fn new(tenant: &Tenant, case: &Case, kind: StopOrderKind, by_authority: bool) -> Self {
        Self {
            vin: case.vin,
            tenant: tenant.clone(),
            case: case.id,
            event: case.version + 1,
            kind,
            by_authority,
            known_files: case.file_hashes(),
            is_proposal: false,
            inherited: false,
            lifted_at: None,
        }
    }

    /// The identity of the stop order, in blockers and in the registry's register of bans.
    pub fn id(&self) -> String {
        format!("{}-{}", self.case, self.event)
    }

    /// Returns true until the stop order is lifted.
    pub fn is_in_force(&self) -> bool {
        self.lifted_at.is_none()
    }

    /// Returns true if this stop order is a proposed refusal that still waits for its second officer in this READY case. It must
    /// not block that case, because reopening the case would discard the proposal.
    fn awaits_confirmation_in(&self, case: &Case) -> bool {
        let has_pending_override = case.officer_answers.pending_override().is_some();
        self.is_proposal
            && self.case == case.id
            && case.state == State::Ready
            && has_pending_override
    }

    /// Converts the stop order into a blocker for this tenant's case of this VIN. `None` if it is lifted, concerns another car,
    /// or would cross the border of a sandbox.
    pub fn to_blocker(&self, tenant: &Tenant, vin: Vin) -> Option<ExportBlocker> {
        let is_own = self.tenant == *tenant;
        let crosses_sandbox_border = !is_own && (self.tenant.is_sandbox() || tenant.is_sandbox());
        if self.vin != vin || crosses_sandbox_border || !self.is_in_force() {
            return None;
        }

        let origin = if self.by_authority {
            BlockerOrigin::Authority
        } else if is_own {
            BlockerOrigin::OwnTenant
        } else {
            BlockerOrigin::OtherTenant
        };
        let kind = match self.kind {
            StopOrderKind::Refused if self.is_proposal => BlockerKind::RefusalProposed,
            StopOrderKind::Refused => BlockerKind::Refused,
            StopOrderKind::Revoked => BlockerKind::Revoked,
        };
        Some(ExportBlocker {
            id: self.id(),
            kind,
            origin,
            is_stop: true,
        })
    }
}

/// Converts a car's stop orders into blockers of this case. Left out are a proposal that awaits its second officer in this case,
/// and, once the case has a certificate, stop orders derived from an earlier release's data.
pub fn blockers_for_case(
    stop_orders: &[StopOrder],
    tenant: &Tenant,
    case: &Case,
) -> Vec<ExportBlocker> {
    stop_orders
        .iter()
        .filter(|stop_order| !stop_order.inherited || case.certificate().is_none())
        .filter(|stop_order| !stop_order.awaits_confirmation_in(case))
        .filter_map(|stop_order| stop_order.to_blocker(tenant, case.vin))
        .collect()
}

/// Returns the blockers of a case from both sources: the stop orders of its car, and the registry.
pub fn find_stop_order_and_registry_blockers(
    stop_orders: &[StopOrder],
    tenant: &Tenant,
    case: &Case,
    vehicle: Option<&VehicleEvidence>,
) -> Vec<ExportBlocker> {
    let mut blockers = blockers_for_case(stop_orders, tenant, case);
    blockers.extend(find_registry_blockers(vehicle));
    blockers
}

/// Returns true if the case may get its certificate: no stop order on its car is in force, or officers have waived each one.
pub fn stop_orders_allow_certificate(
    stop_orders: &[StopOrder],
    tenant: &Tenant,
    case: &Case,
) -> bool {
    stop_orders
        .iter()
        .filter_map(|stop_order| stop_order.to_blocker(tenant, case.vin))
        .all(|blocker| case.has_waived_blocker(&blocker))
}

/// An event in which people decided a case.
#[derive(Debug, Clone, Copy)]
pub struct PastDecision {
    /// The number of the event.
    pub event: u64,
    /// How they stopped the car; `None` if they permitted the export.
    pub stopped: Option<StopOrderKind>,
    /// True if an officer of an authority caused the event.
    pub by_authority: bool,
    /// True if two people decided.
    pub by_override: bool,
    /// Time of the event.
    pub at: OffsetDateTime,
}

/// Derives stop orders from the officers' past decisions on a case, for data of releases that stored none. A later permission
/// counts as lifting one if an authority gave it, or if two of the tenant's officers overrode their own refusal.
pub fn derive_legacy_stop_orders(
    tenant: &Tenant,
    case: &Case,
    decisions: &[PastDecision],
) -> Vec<StopOrder> {
    decisions
        .iter()
        .filter_map(|decision| {
            let kind = decision.stopped?;
            let lifting = decisions.iter().find(|later| {
                let is_entitled =
                    later.by_authority || (later.by_override && !decision.by_authority);
                later.event > decision.event && later.stopped.is_none() && is_entitled
            });

            Some(StopOrder {
                event: decision.event,
                inherited: true,
                lifted_at: lifting.map(|lifting| lifting.at),
                ..StopOrder::new(tenant, case, kind, decision.by_authority)
            })
        })
        .collect()
}
