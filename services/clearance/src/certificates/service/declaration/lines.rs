//! Compares a declaration with its licence, and decides about each car. Nothing here is stored.

use tongguan_border::declaration::{DeclarationDecision, LineDecision, Stage, Step};
use tongguan_border::{
    BorderFacts, CarMatch, Progress, Reason, Verdict, decide_at_border, is_mistyped_vin,
};
use tongguan_certificate::{Live, MatchResult, SeenOnCar, VerifyOptions};
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::licence::JudgedLicence;
use super::{
    CarName, DeclarationAction, DeclarationCall, DeclarationLine, DeclarationStatus, DeclaredCar,
    ExportDeclaration,
};
use crate::certificates::service::rivals::list_conflicts_within_licence;
use crate::certificates::service::standing::CertifiedCar;
use crate::certificates::service::{Certificates, compare_with_car};
use crate::domain::certificates::car::Witness;
use crate::domain::certificates::certificate::CertificateState;
use crate::domain::licences::Batch;
use crate::error::Error;

/// A declared car, after its QR text was verified.
#[derive(Default)]
pub(super) struct NamedCar {
    /// `None` if its QR text is no genuine certificate.
    pub(super) vin: Option<Vin>,
    /// The certificate of its QR text.
    certificate: Option<Uuid>,
    pub(super) seen: SeenOnCar,
    pub(super) override_reason: String,
}

impl NamedCar {
    pub(super) fn forget_what_was_seen(&mut self) {
        self.seen = SeenOnCar::default();
        self.override_reason.clear();
    }
}

impl Certificates {
    pub(super) async fn identify_cars(&self, cars: &[DeclaredCar]) -> Vec<NamedCar> {
        // If the trust bundle cannot be renewed, the current one is used.
        let verifier = self
            .trust_bundle()
            .await
            .unwrap_or_else(|_| self.issuer.verifier());
        let verify = |text: &str| {
            // The certificate's state is read later, with those of the other cars.
            let options = VerifyOptions {
                live: Some(Live::Unused),
                ..VerifyOptions::default()
            };
            let report = verifier.verify(text.as_bytes(), &options, self.clock.now().into());
            report
                .record
                .filter(|_| report.verdict != tongguan_certificate::Verdict::NotLogged)
        };

        let identify = |car: &DeclaredCar| {
            let (vin, certificate) = match &car.name {
                CarName::Vin(vin) => (Some(*vin), None),
                CarName::QrText(text) => verify(text).map_or((None, None), |record| {
                    (record.vehicle.vin.as_str().parse().ok(), Some(record.id))
                }),
            };
            NamedCar {
                vin,
                certificate,
                seen: car.seen.clone(),
                override_reason: car.override_reason.clone(),
            }
        };
        cars.iter().map(identify).collect()
    }
}

impl DeclarationCall<'_> {
    pub(super) fn decide(&self, licence: &JudgedLicence) -> Result<DeclarationStatus, Error> {
        let (declaration, step) = (&self.request.declaration, self.request.action.step());
        let batch = &licence.batch;

        let mut reasons = if step.compares() {
            list_differences(declaration, batch)
        } else {
            Vec::new()
        };
        let cars: Vec<_> = licence
            .cars
            .iter()
            .map(|car| (&car.case, &car.issued.state))
            .collect();
        reasons.extend(list_conflicts_within_licence(
            batch,
            &declaration.number,
            &cars,
        ));
        reasons.extend(licence.conflict_with_other_licence);

        let mut decided = Vec::with_capacity(batch.lines.len());
        for (row, named) in self.named_cars.iter().enumerate() {
            let is_repeated = self.named_cars[..row]
                .iter()
                .any(|earlier| earlier.vin == named.vin);
            let is_on_licence = batch.lines.iter().any(|line| Some(line.vin) == named.vin);

            let (mut line, decision) = match named.vin {
                None => decide_without_certificate(None, Reason::NotGenuine),
                Some(_) if is_repeated => decide_without_certificate(named.vin, Reason::VinTwice),
                Some(_) if !is_on_licence => {
                    decide_without_certificate(named.vin, Reason::NotOnLicence)
                }
                Some(vin) => self.decide_car(licence, vin, named, None)?,
            };
            line.row = Some(row);
            decided.push((line, decision));
        }

        let omission = (!self.named_cars.is_empty()).then_some(Reason::NotDeclared);
        for vin in batch.lines.iter().map(|line| line.vin) {
            if self.named_cars.iter().all(|named| named.vin != Some(vin)) {
                decided.push(self.decide_car(licence, vin, &NamedCar::default(), omission)?);
            }
        }

        let (lines, decisions) = decided.into_iter().unzip();
        Ok(DeclarationStatus {
            step,
            number: declaration.number.clone(),
            licence: Some(batch.clone()),
            decision: DeclarationDecision {
                reasons,
                lines: decisions,
            },
            lines,
            has_other_exit: self.has_other_exit(licence),
        })
    }

    fn has_other_exit(&self, licence: &JudgedLicence) -> bool {
        let DeclarationAction::RecordExit { date, port } = &self.request.action else {
            return false;
        };
        let mut exits = licence
            .cars
            .iter()
            .filter_map(|car| car.case.way_out.exit());
        exits.any(|exit| exit.date != *date || !port.is_empty() && exit.port != *port)
    }

    /// Decides about a car of the licence as a single check does, but within this declaration.
    fn decide_car(
        &self,
        licence: &JudgedLicence,
        vin: Vin,
        named: &NamedCar,
        omission: Option<Reason>,
    ) -> Result<(DeclarationLine, LineDecision), Error> {
        let Some(mut car) = licence.find_car(vin).cloned() else {
            let (line, mut decided) = decide_without_certificate(Some(vin), Reason::NoCertificate);
            decided.decision = omission
                .into_iter()
                .chain([Reason::NoCertificate])
                .collect();
            return Ok((line, decided));
        };

        let comparisons = compare_with_car(&car.issued, &named.seen)?;
        let is_mistyped = comparisons.iter().any(is_mistyped_vin);
        if !is_mistyped {
            let witness = self.service.witness_of(self.caller);
            car.issued
                .border
                .record_comparison(&mut car.issued.car, &comparisons, witness, 0);
        }

        let (mut facts, background) = self.service.gather_border_facts(
            self.caller,
            &car,
            &comparisons,
            self.request.declaration.accepts_test,
        )?;
        let stage = self.place_in_declaration(&car, &mut facts);
        facts.remarks.extend(omission);
        if !is_mistyped
            && let Some(acceptance) =
                self.find_acceptance(&car, stage, &named.override_reason, &facts)
        {
            facts.remarks.retain(|reason| {
                ![Reason::OpenDifference, Reason::OtherColourSeen].contains(reason)
            });
            facts.remarks.push(acceptance);
            facts.car = CarMatch::Same;
        }
        // The declared VIN suffices, unless a person must compare another value.
        if comparisons
            .iter()
            .all(|comparison| comparison.result == MatchResult::Agrees)
        {
            facts.car = CarMatch::Same;
        }

        if stage.is_some() && named.certificate.is_some_and(|id| id != car.issued.id) {
            facts.remarks.push(Reason::Superseded);
        }

        let caveats = car.list_caveats();
        let line = DeclarationLine {
            row: None,
            vin: Some(vin),
            issued: Some(car.issued),
            comparisons,
            findings: car.findings,
            caveats,
            background,
        };
        let (decision, _) = decide_at_border(&facts);
        Ok((line, LineDecision { decision, stage }))
    }

    /// Finds the car's stage, and replaces the facts that only hold without a declaration: a use
    /// under this number is no reason, and a move under another number is one.
    fn place_in_declaration(&self, car: &CertifiedCar, facts: &mut BorderFacts) -> Option<Stage> {
        let state = &car.issued.state;
        facts.remarks.retain(|reason| {
            ![Reason::LicenceUsed, Reason::ReservedForOtherDeclaration].contains(reason)
        });
        if !state.is_usable() && !matches!(state, CertificateState::Used { .. }) {
            return None;
        }

        let is_rival = state
            .declaration_number()
            .is_some_and(|number| number != self.request.declaration.number);
        let stage = match facts.progress {
            _ if is_rival => Stage::Open,
            Progress::OwnReservation => Stage::Reserved,
            _ if state.is_usable() => Stage::Open,
            _ if car.case.way_out.exit().is_some() => Stage::Exited,
            _ => Stage::Cleared,
        };

        // The comparison and the other remarks keep their own reasons.
        let is_held_by_other_office =
            stage == Stage::Open && !is_rival && matches!(state, CertificateState::Reserved { .. });
        facts.verdict = if is_held_by_other_office {
            Verdict::Reserved
        } else {
            Verdict::Valid
        };
        facts
            .remarks
            .extend(is_rival.then_some(Reason::OtherDeclaration));
        // The exporter could undo its own use after an authority had relied on it.
        let is_exporters_word = stage >= Stage::Cleared
            && self.is_authority()
            && !car.issued.border.is_moved_by_authority;
        facts
            .remarks
            .extend(is_exporters_word.then_some(Reason::ClearedByExporter));
        let is_stolen = !state.is_usable() && car.is_reported_stolen() == Some(true);
        facts
            .remarks
            .extend(is_stolen.then_some(Reason::ReportedStolen));
        Some(stage)
    }

    /// Whether an officer has accepted the difference that the car has, or can do so with this reason.
    fn find_acceptance(
        &self,
        car: &CertifiedCar,
        stage: Option<Stage>,
        reason: &str,
        facts: &BorderFacts,
    ) -> Option<Reason> {
        // Once an authority has found a difference, no acceptance covers what somebody else reads.
        if !self.is_authority()
            && car.issued.border.is_disputed_by_authority
            && facts.car == CarMatch::Other
        {
            return None;
        }
        if facts.remarks.contains(&Reason::DifferenceAccepted) {
            return Some(Reason::DifferenceAccepted);
        }

        let can_record_reason = matches!(
            (self.request.action.step(), stage),
            (Step::Check | Step::Reserve, Some(Stage::Open))
                | (Step::Check | Step::Clear, Some(Stage::Reserved))
        );
        let (mut border, mut comparison) = (car.issued.border.clone(), car.issued.car.clone());
        let passes = can_record_reason
            && !reason.is_empty()
            && facts.remarks.contains(&Reason::OpenDifference)
            && border
                .pass_use(&mut comparison, self.is_authority(), reason)
                .is_ok();
        passes.then_some(Reason::DifferenceToAccept)
    }

    fn is_authority(&self) -> bool {
        self.service.witness_of(self.caller) == Witness::Authority
    }
}

fn decide_without_certificate(vin: Option<Vin>, reason: Reason) -> (DeclarationLine, LineDecision) {
    let decided = LineDecision {
        decision: [reason].into_iter().collect(),
        stage: None,
    };
    (
        DeclarationLine {
            vin,
            ..DeclarationLine::default()
        },
        decided,
    )
}

/// The values in which the declaration differs from its licence.
fn list_differences(declaration: &ExportDeclaration, batch: &Batch) -> Vec<Reason> {
    let licensed_quantity = batch.licence.as_ref().map(|licence| licence.quantity);
    [
        (
            declaration.exporter != batch.exporter,
            Reason::ExporterDiffers,
        ),
        (
            declaration.destination != Some(batch.destination),
            Reason::DestinationDiffers,
        ),
        (
            declaration.commodity_code != batch.commodity_code,
            Reason::CommodityCodeDiffers,
        ),
        (
            Some(declaration.quantity) != licensed_quantity,
            Reason::QuantityDiffers,
        ),
    ]
    .into_iter()
    .filter_map(|(differs, reason)| differs.then_some(reason))
    .collect()
}
