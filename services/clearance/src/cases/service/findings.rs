//! Reads what the registry and the inspection service know about one car now, for readers who do not decide on it.

use tongguan_vocabulary::{Tenant, Vin};

use super::Cases;
use crate::cases::domain::Case;
use crate::cases::domain::evidence::{CarFinding, GatheredEvidence};
use crate::cases::domain::findings::disclose_findings;
use crate::peers::default_on_outage;

/// The evidence about a car, as far as the services answered.
pub(crate) struct AvailableEvidence {
    pub(crate) gathered: GatheredEvidence,
    /// The services that did not answer.
    pub(crate) unreachable: Vec<&'static str>,
}

impl Cases {
    /// Reads the vehicle, the inspection and the findings of a car. If a service is down, its part is left out.
    pub(crate) async fn read_available_evidence(
        &self,
        tenant: &Tenant,
        vin: Vin,
    ) -> AvailableEvidence {
        let (vehicle, history) = futures::join!(
            self.peers.get_vehicle(tenant, vin),
            self.peers.find_inspection(tenant, vin)
        );

        let mut unreachable = Vec::new();
        let vehicle = default_on_outage(vehicle, "registry", &mut unreachable);
        let history = default_on_outage(history, "inspection", &mut unreachable);
        AvailableEvidence {
            gathered: GatheredEvidence::from_records(vehicle, history),
            unreachable,
        }
    }

    /// The findings to disclose about the car of a tenant's case.
    pub(crate) async fn read_findings(&self, tenant: &Tenant, case: &Case) -> Vec<CarFinding> {
        let evidence = self.read_available_evidence(tenant, case.vin).await;
        disclose_findings(case, &evidence.gathered, evidence.unreachable.is_empty())
    }
}
