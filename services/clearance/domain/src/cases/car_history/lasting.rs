//! The parts of a case that its car's other cases may read.

use crate::cases::case::Suspension;
use crate::cases::{Case, DeclaredFacts, Trip};

impl Case {
    /// Reduces a case to what follows its car. The pattern has no `..`, so a new field does not compile until it is placed here.
    #[must_use]
    pub fn into_history(self) -> Self {
        let Self {
            // These fields identify and date the case.
            id,
            vin,
            destination,
            exporter,
            mandates,
            state,
            round,
            created_at,
            submitted_at,
            updated_at,
            // These fields describe the car. The decision has the declared facts and the vehicle as they were submitted.
            documents,
            decision,
            past_submissions,
            corrections,
            former_vins,
            earlier_evidence,
            suspension,
            decision_records,
            officer_answers,
            // Each submission derives these anew.
            declared: _,
            vehicle: _,
            low_mileages: _,
            has_new_meter: _,
            // These hold for one case.
            inspection_to_confirm: _,
            // The sale, with its licence and its certificate.
            reference: _,
            trip: _,
            exporters_customs_values: _,
            has_unjudged_trip: _,
            is_sale_cancelled: _,
            batch: _,
            licence: _,
            submitted_on: _,
            applied_on: _,
            certification: _,
            // The store itself keeps a car from leaving twice.
            by_authority: _,
            way_out: _,
            has_attested_arrival: _,
            // The service's own work.
            steps: _,
            retry_wait: _,
            version: _,
            offices: _,
        } = self;

        Self {
            mandates: mandates.into_history(),
            state,
            documents,
            round,
            decision,
            suspension: suspension.and_then(Suspension::into_history),
            decision_records: decision_records.into_history(),
            officer_answers: officer_answers.into_history(),
            corrections,
            past_submissions,
            former_vins,
            earlier_evidence,
            submitted_at,
            updated_at,
            ..Self::open(
                id,
                vin,
                destination,
                exporter,
                Trip::default(),
                DeclaredFacts::new(),
                created_at,
            )
        }
    }
}
