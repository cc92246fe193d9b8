//! Calls by officers of authorities about a tenant's cases, inspections and vehicles, for the tenant's own audit log.

use tongguan_access::Identity;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_rpc::{PeerError, wire};
use tongguan_vocabulary::Tenant;

use crate::audit::domain::AuditRecord;
use crate::peers::Peers;
use crate::unix_micros::to_unix_micros;

const CLEARANCE: &str = "tongguan.clearance.v1.ExportClearance";
const INSPECTION: &str = "tongguan.inspection.v1.InspectionIntake";
const REGISTRY: &str = "tongguan.registry.v1.VehicleRegistry";
/// Calls per page.
const PAGE_SIZE: i32 = 1_000;

/// A service that lists these calls.
#[derive(Debug, Clone, Copy)]
pub(crate) enum OfficerAccessSource {
    Cases,
    Inspections,
    Vehicles,
}

impl OfficerAccessSource {
    pub(crate) const ALL: [Self; 3] = [Self::Cases, Self::Inspections, Self::Vehicles];

    /// Name under which the database stores the position in this list.
    pub(crate) fn cursor_name(self) -> &'static str {
        match self {
            Self::Cases => "authority_visits",
            Self::Inspections => "inspection_visits",
            Self::Vehicles => "vehicle_visits",
        }
    }
}

/// Asks clearance, inspection and the registry what officers have seen and done.
#[derive(Clone)]
pub(crate) struct OfficerAccessClients {
    pub(crate) peers: Peers,
    pub(crate) identity: Identity,
}

impl OfficerAccessClients {
    /// Like [`Self::list_officer_accesses`], after the access that was made at `last_micros`; 0 if that is unknown. If the service
    /// has lost that access, its numbers are given anew, and only the time tells which ones are new.
    pub(crate) async fn list_new_accesses(
        &self,
        tenant: &Tenant,
        source: OfficerAccessSource,
        last: u64,
        last_micros: i64,
    ) -> Result<(Vec<AuditRecord>, u64), PeerError> {
        if last == 0 || last_micros == 0 {
            return self.list_officer_accesses(tenant, source, last).await;
        }
        let (mut accesses, next) = self.list_officer_accesses(tenant, source, last - 1).await?;
        if accesses
            .first()
            .is_some_and(|access| access.micros == last_micros)
        {
            return Ok((accesses.split_off(1), next));
        }

        let mut after = 0;
        loop {
            let (mut accesses, next) = self.list_officer_accesses(tenant, source, after).await?;
            accesses.retain(|access| access.micros > last_micros);
            if next == after || !accesses.is_empty() {
                return Ok((accesses, next));
            }
            after = next;
        }
    }

    /// Returns, as audit records, one page of the calls that government officers made to a service after the number `after`,
    /// oldest first. The second value is the `after` of the next page; it is unchanged if no calls are left.
    async fn list_officer_accesses(
        &self,
        tenant: &Tenant,
        source: OfficerAccessSource,
        after: u64,
    ) -> Result<(Vec<AuditRecord>, u64), PeerError> {
        let page_size = PAGE_SIZE;
        let (records, next) = match source {
            OfficerAccessSource::Cases => {
                let to_error = |status| PeerError::from_status("clearance", &status);
                let message = clearance::ListAuthorityVisitsRequest { page_size, after };
                let request = self.identity.request(tenant, message);
                let mut client = ExportClearanceClient::new(self.peers.clearance.clone());
                let page = client
                    .list_authority_visits(request)
                    .await
                    .map_err(to_error)?
                    .into_inner();
                (
                    page.visits
                        .into_iter()
                        .map(audit_record_from_case_access)
                        .collect(),
                    page.next_after,
                )
            }
            OfficerAccessSource::Inspections => {
                let to_error = |status| PeerError::from_status("inspection", &status);
                let message = inspection::ListInspectionVisitsRequest { page_size, after };
                let request = self.identity.request(tenant, message);
                let mut client = InspectionIntakeClient::new(self.peers.inspection.clone());
                let page = client
                    .list_inspection_visits(request)
                    .await
                    .map_err(to_error)?
                    .into_inner();
                (
                    page.visits
                        .into_iter()
                        .map(audit_record_from_inspection_access)
                        .collect(),
                    page.next_after,
                )
            }
            OfficerAccessSource::Vehicles => {
                let to_error = |status| PeerError::from_status("registry", &status);
                let message = registry::ListVehicleVisitsRequest { page_size, after };
                let request = self.identity.request(tenant, message);
                let mut client = VehicleRegistryClient::new(self.peers.registry.clone());
                let page = client
                    .list_vehicle_visits(request)
                    .await
                    .map_err(to_error)?
                    .into_inner();
                (
                    page.visits
                        .into_iter()
                        .map(audit_record_from_vehicle_access)
                        .collect(),
                    page.next_after,
                )
            }
        };

        Ok((records, next.max(after)))
    }
}

fn timestamp_micros(time: Option<&pbjson_types::Timestamp>) -> i64 {
    time.and_then(wire::instant).map_or(0, to_unix_micros)
}

/// Returns the subject of a call; none if the officer looked at a list.
fn subject_list_or_empty(subject: String) -> Vec<String> {
    if subject.is_empty() {
        Vec::new()
    } else {
        vec![subject]
    }
}

fn audit_record_from_inspection_access(visit: inspection::InspectionVisit) -> AuditRecord {
    AuditRecord {
        micros: timestamp_micros(visit.time.as_ref()),
        caller: visit.actor,
        organisation: visit.office,
        method: format!("{INSPECTION}/{}", visit.method),
        subjects: subject_list_or_empty(visit.inspection),
        ..AuditRecord::default()
    }
}

fn audit_record_from_vehicle_access(visit: registry::VehicleVisit) -> AuditRecord {
    AuditRecord {
        micros: timestamp_micros(visit.time.as_ref()),
        caller: visit.actor,
        organisation: visit.office,
        method: format!("{REGISTRY}/{}", visit.method),
        write: visit.write,
        subjects: subject_list_or_empty(visit.vin),
        ..AuditRecord::default()
    }
}

fn audit_record_from_case_access(visit: clearance::AuthorityVisit) -> AuditRecord {
    AuditRecord {
        micros: timestamp_micros(visit.time.as_ref()),
        caller: visit.actor,
        organisation: visit.office,
        method: format!("{CLEARANCE}/{}", rpc_name_for_case_action(&visit.action)),
        write: visit.write,
        subjects: subject_list_or_empty(visit.case_id),
        purpose: visit.reason.chars().take(200).collect(),
        ..AuditRecord::default()
    }
}

/// Returns the method behind an action in the history of a case. For reads, the action already is the method.
fn rpc_name_for_case_action(action: &str) -> &str {
    match action {
        "OVERRIDE_DROPPED" => "DropOverrideProposal",
        "HISTORY_SETTLED" => "SettleHistoryEntry",
        "HISTORY_REOPENED" => "ReopenHistoryEntry",
        "BATCH_RETURNED" => "ReturnLicenceBatch",
        "OVERRIDE_PROPOSED" | "OVERRIDDEN" => "OverrideDecision",
        "DECIDED_BY_OFFICER" | "CERTIFICATE_REINSTATED" => "DecideCase",
        "RESERVED" => "ReserveCertificate",
        "CONSUMED" => "ConsumeCertificate",
        "RELEASED" => "ReleaseReservation",
        "USE_UNDONE" => "UndoUse",
        "DECLARATION_CORRECTED" => "CorrectDeclaration",
        "PRESENTED_IN_OTHER_COUNTRY" => "VerifyCertificate",
        "ARRIVED" => "RecordArrival",
        "ARRIVAL_TAKEN_BACK" => "TakeBackArrival",
        "LICENCE_TAKEN_BACK" => "TakeBackLicence",
        "IMPORT_ACCEPTED" | "IMPORT_REFUSED" | "IMPORT_OTHER_CAR" => "ReportImport",
        "INVALIDATED" => "InvalidateCertificate",
        "CERTIFICATE_AMENDED" => "AmendCertificate",
        "EXITED" => "RecordExit",
        "EXIT_CORRECTED" => "CorrectExit",
        "EXIT_TAKEN_BACK" => "TakeBackExit",
        other => other,
    }
}
