//! Converts evidence into the facts that the rule packs read.
//! Unknown facts are left out, because unknown is not a pass. Evidence takes precedence over the exporter's declarations, except
//! over a bar that the exporter admits.
//!
//! `vocabulary::evidence` builds the facts about the vehicle, also for readiness checks. This module adds trip, exporter and
//! documents.

mod documents;

use serde_json::json;
use tongguan_facts::Fact;
use tongguan_vocabulary::PartialDate;
use tongguan_vocabulary::evidence::{self, FactCollector};

use super::admitted_bars::weigh_bar;
use super::case::{Case, ExporterKind};
use super::compliance::ComplianceStatus;
use super::document::DocumentKind;
use super::evidence::{FactMap, GatheredEvidence, InspectionEvidence, VehicleEvidence};
use super::reconcile::Reconciliation;
use super::text::{TextSimilarity, compare_texts, normalise_text};

/// Builds the facts that the rule packs judge, from the case, its documents and the other services' evidence. Unknown facts are
/// left out.
pub fn build_facts(
    case: &Case,
    gathered: &GatheredEvidence,
    reconciliation: &Reconciliation,
) -> FactMap {
    let mut facts = FactCollector(evidence::facts_from_evidence(case.vin, gathered));
    add_trip_facts(&mut facts, case);
    add_exporter_facts(&mut facts, case, gathered.vehicle.as_ref());
    if let Some(compliance) = case.decision_records.compliance() {
        add_compliance_facts(&mut facts, compliance);
    }

    if let Some(inspection) = &gathered.inspection {
        add_inspection_facts(&mut facts, case, inspection);
        if gathered.vehicle.is_some() {
            // Prohibited situation 5 compares the car with its certificate, so the inspector's readings of the car decide.
            facts.set(
                Fact::CertificateMatches,
                !reconciliation.has_inspection_mismatch()
                    && case
                        .paper_result()
                        .is_none_or(|paper| paper.identity_matches),
            );
        }
    }

    documents::add_document_facts(&mut facts, case, gathered.vehicle.as_ref(), reconciliation);
    let mut facts = facts.0;
    evidence::merge_declared_facts(&mut facts, &case.declared, gathered);
    add_admitted_bars(&mut facts, case);
    add_damage_on_paper(&mut facts, case);
    super::sources::add_source_level_facts(&mut facts, case, gathered, reconciliation);
    facts
}

/// Puts the bars that the exporter admits over milder values of any source.
fn add_admitted_bars(facts: &mut FactMap, case: &Case) {
    for (fact, value) in case.decision_records.admitted_bars() {
        let recorded = facts
            .get(fact)
            .and_then(|recorded| weigh_bar(fact, recorded));
        if weigh_bar(fact, value) > recorded {
            facts.insert(fact.clone(), value.clone());
        }
    }
    if case
        .decision_records
        .admitted_bars()
        .contains_key(Fact::Stolen.name())
    {
        evidence::add_export_prohibition(facts, "obtained_by_crime");
    }
}

/// Adds the damage that a report on paper states. It is a fact even where a body's own report counts as the inspection.
fn add_damage_on_paper(facts: &mut FactMap, case: &Case) {
    if let Some(result) = case
        .paper_result()
        .filter(|result| !result.damage.is_empty())
    {
        let shown = json!({ "has": result.damage, "not": [] });
        let damage = evidence::merge_damage(facts.get(Fact::Damage.name()), &shown);
        facts.insert(Fact::Damage.name().to_owned(), damage);
    }
}

/// Adds the facts about the planned trip: destination, mode of entry, dates, and whether the contract has after-sales terms.
fn add_trip_facts(facts: &mut FactCollector, case: &Case) {
    let trip = &case.trip;
    facts.set(Fact::Destination, case.destination.as_str());
    facts.set(Fact::DispatchCountry, "CN");
    // Applications prepared by this service always declare the goods as used (旧).
    facts.set(Fact::GoodsStatedUsed, true);
    facts.set_text(Fact::EntryMode, &trip.entry_mode);

    facts.set_date(
        Fact::ApplicationDate,
        case.application_date().map(PartialDate::from),
    );
    facts.set_date(Fact::ContractDate, trip.contract_date);
    facts.set_date(Fact::BillOfLading, trip.bill_of_lading);
    facts.set_date(Fact::Departure, trip.departure);
    facts.set_date(Fact::Arrival, trip.arrival);
    facts.set_date(Fact::Declaration, trip.declaration);
    facts.set_date(
        Fact::RegistrationAtDestination,
        trip.registration_at_destination,
    );

    let contract = case.latest_document(DocumentKind::Contract);
    facts.set_optional(
        Fact::ContractAfterSales,
        contract.map(|contract| contract.statements.after_sales_terms == Some(true)),
    );
}

/// Adds the exporter's compliance status as officers recorded it.
fn add_compliance_facts(facts: &mut FactCollector, compliance: &ComplianceStatus) {
    facts.set(Fact::CreditState, compliance.credit.as_str());
    let violations = compliance.unrectified_violations;
    facts.set_optional(Fact::UnrectifiedViolations, violations);
    facts.set_optional(Fact::Appraisers, compliance.appraisers);
}

/// Adds the facts about the exporter: its kind, whether its filing (its yearly registration as an exporter) is valid on the
/// application date, and whether it owns the car.
fn add_exporter_facts(facts: &mut FactCollector, case: &Case, vehicle: Option<&VehicleEvidence>) {
    let kind = match case.exporter.kind {
        ExporterKind::Producer => "producer",
        ExporterKind::Trading => "trading",
    };
    facts.set(Fact::ExporterKind, kind);
    // Only the exporter of record can file a case, so the applicant is the exporter (谁出口谁申领).
    facts.set(Fact::ExporterIsApplicant, true);

    let transfer = vehicle.and_then(|vehicle| vehicle.transfer.as_ref());
    let end_in_registry = transfer
        .filter(|transfer| transfer.exporter == case.exporter.code)
        .and_then(|transfer| transfer.filing_valid_until);
    // The registry keeps the filing's end as of the transfer, so the exporter may state a later, renewed one. An officer's record
    // overrides both.
    let end_stated_by_exporter = case.exporter.filing_valid_until.map(PartialDate::from);
    let compliance = case.decision_records.compliance();
    let official_end = compliance.and_then(|compliance| compliance.filing_valid_until);
    let latest_unofficial = [end_in_registry, end_stated_by_exporter]
        .into_iter()
        .flatten()
        .max_by_key(|filing_end| filing_end.last());
    let filing_end = official_end.map(PartialDate::from).or(latest_unofficial);

    facts.set_date(Fact::FilingExpires, filing_end);
    if let (Some(filing_end), Some(applied_on)) = (filing_end, case.application_date()) {
        // If the application falls within an inexact end date, the fact stays unknown.
        if applied_on <= filing_end.first() {
            facts.set(Fact::ExporterFiled, true);
        } else if applied_on > filing_end.last() {
            facts.set(Fact::ExporterFiled, false);
        }
    }

    let is_owner_on_certificate = case
        .latest_document(DocumentKind::RegistrationCertificate)
        .map(|certificate| certificate.statements.owner_name.as_str())
        .filter(|name| !name.is_empty())
        .map(|name| normalise_text(name) == normalise_text(&case.exporter.name));
    let is_owner_in_registry = transfer.map(|transfer| transfer.exporter == case.exporter.code);
    facts.set_optional(
        Fact::OwnerIsExporter,
        is_owner_in_registry.or(is_owner_on_certificate),
    );
}

/// Adds inspection facts that only the case knows: whether the exporter is the client, and whether the report is sealed.
fn add_inspection_facts(facts: &mut FactCollector, case: &Case, inspection: &InspectionEvidence) {
    let report = case.latest_document(DocumentKind::InspectionReport);
    let is_client_the_exporter = if inspection.client.is_empty() {
        report
            .map(|report| &report.statements.owner_name)
            .filter(|name| !name.is_empty())
            .map(|name| compare_texts(name, &case.exporter.name) != TextSimilarity::Different)
    } else {
        Some(inspection.client == case.exporter.code)
    };
    facts.set_optional(Fact::ReportClientIsExporter, is_client_the_exporter);
    facts.set_optional(Fact::ReportSealed, report.map(|report| report.sealed));
}

#[cfg(test)]
mod tests {
    use serde_json::Value;
    use time::Date;
    use time::macros::date;

    use super::*;
    use crate::cases::document::Document;
    use crate::cases::document::DocumentContent;
    use crate::samples::sample_case;
    use crate::samples::sample_vehicle;
    use crate::samples::test_document;

    #[test]
    fn facts_list_every_document_valid_on_the_application_date() {
        let mut case = sample_case();
        let lasts = [
            date!(2027 - 06 - 30),
            date!(2026 - 02 - 28),
            date!(2026 - 06 - 30),
        ];
        let until = |last| Document {
            valid_until: Some(last),
            ..test_document(DocumentKind::Invoice, DocumentContent::default())
        };
        case.documents = lasts.map(until).to_vec();
        let facts = build_facts(
            &case,
            &GatheredEvidence::default(),
            &Reconciliation::default(),
        );
        let lasts: Vec<&Value> = facts["documents"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|document| document["code"] == "commercial-invoice")
            .map(|invoice| &invoice["expires"])
            .collect();
        assert_eq!(lasts, ["2026-06-30", "2027-06-30"]);
    }

    #[test]
    fn exporter_filing_is_valid_if_registry_or_exporter_shows_a_renewal() {
        let filed = |recorded: Date, stated: Date| {
            let mut case = sample_case();
            case.exporter.filing_valid_until = Some(stated);
            let mut vehicle = sample_vehicle();
            vehicle.transfer.as_mut().unwrap().filing_valid_until = Some(recorded.into());
            let gathered = GatheredEvidence {
                vehicle: Some(vehicle),
                ..GatheredEvidence::default()
            };
            build_facts(&case, &gathered, &Reconciliation::default())["exporter.filed"].clone()
        };
        let ended = date!(2026 - 03 - 01);
        let renewed = date!(2027 - 03 - 01);
        assert_eq!(filed(ended, renewed), true);
        assert_eq!(filed(renewed, ended), true);
        assert_eq!(filed(ended, ended), false);
    }
}
