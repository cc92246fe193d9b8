//! Checks that the deciding officers have the right to an action, and applies it to the case.

use super::{DecisionContext, Officer, OfficerAction, OfficerActionError, OfficerActionOutcome};
use crate::cases::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use crate::cases::case::{Case, PermissionObstacle};
use crate::cases::checks;
use crate::cases::correction::{Correction, CorrectionStatus};
use crate::cases::decision::{
    Decider, Decision, DecisionOutcome, EvidenceReference, ReasonSeverity,
};
use crate::cases::judgement::{Judgement, StaleJudgement, Weight};
use crate::cases::reason::BilingualSentence;
use crate::cases::state_chart::Event;
use crate::cases::stop_order::{self, StopOrder, StopOrderKind};
use crate::cases::verdict::EvidenceOrigin;
use crate::certificates::approved::{self};
use crate::certificates::certificate::CertificateState;

/// Says that the tenant's officers decided in place of an authority.
const NO_AUTHORITY: &str =
    "This installation has no authority, so two officers of the exporter's tenant decided.";

/// The one or two people who decide together.
pub(super) struct DecidingOfficers<'a> {
    action: &'a OfficerAction,
    proposer: Option<Officer>,
}

impl<'a> DecidingOfficers<'a> {
    pub(super) fn single(action: &'a OfficerAction) -> Self {
        Self {
            action,
            proposer: None,
        }
    }

    pub(super) fn pair(action: &'a OfficerAction, proposer: Officer) -> Self {
        Self {
            action,
            proposer: Some(proposer),
        }
    }

    fn officers(&self) -> impl Iterator<Item = &Officer> {
        std::iter::once(&self.action.officer).chain(&self.proposer)
    }

    fn is_pair(&self) -> bool {
        self.proposer.is_some()
    }

    fn are_all_from_authority(&self) -> bool {
        self.officers()
            .all(|member| self.action.authorities.is_authority(&member.office))
    }

    fn is_any_from_authority(&self) -> bool {
        self.officers()
            .any(|member| self.action.authorities.is_authority(&member.office))
    }

    /// The event of the state chart for this outcome: an officer's decision if there is one officer, and an override if there are
    /// two.
    fn event_for_outcome(&self, outcome: DecisionOutcome) -> Event {
        match (outcome == DecisionOutcome::Ready, self.is_pair()) {
            (true, false) => Event::OfficerReady,
            (true, true) => Event::OverriddenReady,
            (false, false) => Event::OfficerRefused,
            (false, true) => Event::OverriddenRefused,
        }
    }

    /// Replaces the case's decision with that of these officers, keeping the engine's findings. A permission lifts the car's
    /// blockers; a refusal puts a stop order on the car. A closed case keeps its state and its decision.
    pub(super) fn replace_decision(
        &self,
        case: &mut Case,
        context: &mut DecisionContext,
        outcome: DecisionOutcome,
        reason: &str,
    ) -> Result<(), OfficerActionError> {
        let decider = self.check_may_decide(case, context, outcome)?;
        let is_closed = case.state.is_closed();
        if !is_closed {
            case.apply_event(self.event_for_outcome(outcome))?;
        } else if !self.is_pair() {
            case.officer_answers.drop_override();
        }

        let action = self.action;
        if outcome == DecisionOutcome::Ready {
            self.lift_blockers(case, context);
            if !is_closed {
                self.confirm_corrections(case, context);
                if asks_about_reported_damage(case) && self.is_sole_preparer(context) {
                    case.officer_answers.record_self_settlement();
                }
            }
        } else {
            let by_authority = self.is_any_from_authority();
            let stop_order =
                StopOrder::new(&action.tenant, case, StopOrderKind::Refused, by_authority);
            context.stops.push(stop_order);
        }
        if self.is_any_from_authority() {
            context.settle_proposed_refusals(&action.tenant, case, action.at);
        }

        if let Some(replaced) = case.decision.take_if(|_| !is_closed) {
            let mut decision = Decision {
                id: action.decision,
                outcome,
                decided_by: action.officer.subject.clone(),
                decider: Some(decider),
                officer_reason: reason.to_owned(),
                decided_at: action.at,
                by_override: self.is_pair(),
                ..replaced
            };
            add_later_documents_as_evidence(&mut decision, case);
            if decider == Decider::InPlaceOfAuthority {
                let zh = "本系统未设主管机关，由出口企业所在租户的两名审核人员共同决定。";
                let sentence = BilingualSentence::new(NO_AUTHORITY, zh);
                let remark =
                    sentence.into_reason("NO-AUTHORITY".to_owned(), ReasonSeverity::Informational);
                decision.reasons.push(remark);
            }
            case.decision = Some(decision);
        }
        Ok(())
    }

    /// Ends the suspension of a certificate by settling the open questions about its car. Fails if the car is banned.
    pub(super) fn reinstate_certificate(
        &self,
        case: &mut Case,
        certificate_state: &mut CertificateState,
        context: &mut DecisionContext,
        reason: &str,
    ) -> Result<OfficerActionOutcome, OfficerActionError> {
        let decider = self.check_may_reinstate(case, context)?;
        self.lift_blockers(case, context);
        if self.are_all_from_authority() {
            context.settle_proposed_refusals(&self.action.tenant, case, self.action.at);
        }

        // With these answers, only a blocker can remain that the case has not shown to the officers yet.
        let judgement = context.judgement.as_ref().ok_or(StaleJudgement)?;
        if has_new_damage(judgement, case) && self.is_sole_preparer(context) {
            case.officer_answers.record_self_settlement();
        }
        judgement.settle_questions(case);
        let approval = judgement.approve(case).map_err(|_| StaleJudgement)?;
        approved::reinstate(&approval, certificate_state, case)?;

        Ok(OfficerActionOutcome::Reinstated(match decider {
            Decider::InPlaceOfAuthority => format!("{reason} · {NO_AUTHORITY}"),
            Decider::Authority | Decider::ExporterOfficers => reason.to_owned(),
        }))
    }

    /// Checks that these officers may decide the case with this outcome, and returns in whose name they decide.
    pub(super) fn check_may_decide(
        &self,
        case: &Case,
        context: &DecisionContext,
        outcome: DecisionOutcome,
    ) -> Result<Decider, OfficerActionError> {
        if self.may_decide_closed_case(case, context, outcome) {
            return Ok(Decider::Authority);
        }

        let event = self.event_for_outcome(outcome);
        case.ensure_allows(event)?;
        case.ensure_officers_may_permit(event)?;

        if outcome != DecisionOutcome::Ready {
            return Ok(if self.is_any_from_authority() {
                Decider::Authority
            } else {
                Decider::ExporterOfficers
            });
        }

        if let Some(why) = context
            .judgement
            .as_ref()
            .and_then(Judgement::find_legal_ban)
        {
            return Err(PermissionObstacle::EvidenceChanged { why }.into());
        }

        // The officers would permit damage that the decision does not show them.
        let judgement = context.judgement.as_ref();
        if judgement.is_some_and(|judgement| has_new_damage(judgement, case)) {
            let why = "an inspection report or a repair record states damage that the decision does not name";
            return Err(PermissionObstacle::EvidenceChanged {
                why: why.to_owned(),
            }
            .into());
        }

        let mut matter_for_authority = self.check_may_waive_blockers(case, context)?;
        if let Some(decision) = &case.decision {
            if decision.has_legal_ban() && !self.are_all_from_authority() {
                return Err(PermissionObstacle::LegalBan.into());
            }
            matter_for_authority =
                matter_for_authority.or_else(|| decision.find_reason_needing_authority());
        }
        if asks_about_reported_damage(case) {
            self.check_may_accept_damage()?;
        }
        if has_open_damage(case) {
            self.check_damage_is_documented(case, context)?;
        }
        self.check_may_confirm_corrections(case, context)?;
        Ok(self.determine_decider(matter_for_authority)?)
    }

    /// A stop belongs to the car, so an authority enters one on a closed case too, and two of its officers lift it there.
    fn may_decide_closed_case(
        &self,
        case: &Case,
        context: &DecisionContext,
        outcome: DecisionOutcome,
    ) -> bool {
        let lifts_stop = || {
            self.is_pair()
                && self
                    .unwaived_blockers(case, context)
                    .iter()
                    .any(|blocker| blocker.is_stop && blocker.refuses_export())
        };
        case.state.is_closed()
            && self.are_all_from_authority()
            && (outcome != DecisionOutcome::Ready || lifts_stop())
    }

    /// Checks that these officers may end the suspension of the certificate, and returns in whose name they do so.
    pub(super) fn check_may_reinstate(
        &self,
        case: &Case,
        context: &DecisionContext,
    ) -> Result<Decider, OfficerActionError> {
        let judgement = context.judgement.as_ref().ok_or(StaleJudgement)?;
        if let Some(why) = judgement.find_ban() {
            return Err(PermissionObstacle::CertifiedCarBanned { why }.into());
        }

        let mut questions = judgement.open_objections(case);
        // Where no authority works, one person confirms this correction, as any other.
        if !self
            .action
            .authorities
            .has_authority_for(&self.action.tenant)
        {
            questions.retain(|question| !question.is_removed_theft());
        }
        let name_questions_for = |officers: Weight| {
            let names: Vec<String> = questions
                .iter()
                .filter(|question| question.weight() <= officers)
                .map(|question| question.name())
                .collect();
            (!names.is_empty()).then(|| names.join(", "))
        };
        if !self.is_pair()
            && let Some(rules) = name_questions_for(Weight::TwoOfficers)
        {
            return Err(PermissionObstacle::RequirementNotMet { rules }.into());
        }

        // A certified case takes no further document, so none is demanded here.
        if has_new_damage(judgement, case) {
            self.check_may_accept_damage()?;
        }

        let matter_for_authority = self
            .check_may_waive_blockers(case, context)?
            .or_else(|| name_questions_for(Weight::Authority));
        Ok(self.determine_decider(matter_for_authority)?)
    }

    /// The car's blockers that no officer has waived. Stop orders are read from `context`, because one may be newer than the
    /// decision.
    fn unwaived_blockers(&self, case: &Case, context: &DecisionContext) -> Vec<ExportBlocker> {
        case.decision_records
            .blockers()
            .iter()
            .chain(case.late_blockers())
            .filter(|blocker| !blocker.is_stop)
            .cloned()
            .chain(stop_order::blockers_for_case(
                &context.stops,
                &self.action.tenant,
                case,
            ))
            .filter(|blocker| !case.has_waived_blocker(blocker))
            .collect()
    }

    /// Fails if these officers may not waive one of the car's blockers. Returns the rule id of a blocker that normally needs an
    /// authority's officer, if there is one.
    fn check_may_waive_blockers(
        &self,
        case: &Case,
        context: &DecisionContext,
    ) -> Result<Option<String>, PermissionObstacle> {
        let mut matter_for_authority = None;

        for blocker in self.unwaived_blockers(case, context) {
            // A stop order (`is_stop`) is an officer's refusal or revocation, and is lifted here. An authority's other bans can
            // be lifted only in the registry.
            match (blocker.origin, blocker.is_stop) {
                _ if blocker.is_customs_difference() && !self.are_all_from_authority() => {
                    let matter = "customs saw another car".to_owned();
                    return Err(PermissionObstacle::AuthorityRequired { matter });
                }
                (BlockerOrigin::Authority, false) => {
                    return Err(PermissionObstacle::BarredByAuthority);
                }
                (BlockerOrigin::Authority, true)
                    if blocker.kind == BlockerKind::RefusalProposed =>
                {
                    if !self.are_all_from_authority() {
                        return Err(PermissionObstacle::RefusalProposedByAuthority);
                    }
                }
                (BlockerOrigin::Authority, true)
                    if !(self.are_all_from_authority() && self.is_pair()) =>
                {
                    return Err(PermissionObstacle::StoppedByAuthority);
                }
                (BlockerOrigin::OwnTenant, true) => {
                    self.check_may_lift_own_refusal(context, &blocker)?;
                }
                (
                    BlockerOrigin::OtherTenant
                    | BlockerOrigin::Register
                    | BlockerOrigin::UnorderedReport,
                    _,
                ) => {
                    matter_for_authority = Some(blocker.to_reason(case).rule.rule);
                }
                (BlockerOrigin::OwnReports, _) if blocker.kind == BlockerKind::PaperReport => {
                    if case
                        .paper_report()
                        .is_some_and(|report| !context.stored_files.contains(&report.sha256))
                    {
                        let matter = "the file of the report on paper is not stored".to_owned();
                        return Err(PermissionObstacle::NewDocumentRequired { matter });
                    }
                    matter_for_authority = Some(blocker.to_reason(case).rule.rule);
                }
                // Allowed: two of an authority's officers lift its stop order, and any officer waives the tenant's own alarm.
                (BlockerOrigin::Authority, true)
                | (BlockerOrigin::OwnTenant, false)
                | (BlockerOrigin::OwnReports, _) => {}
            }
        }
        Ok(matter_for_authority)
    }

    /// A stop order from the exporter's own tenant can be lifted only by two officers, and only with a newly uploaded document
    /// unless they are from an authority.
    fn check_may_lift_own_refusal(
        &self,
        context: &DecisionContext,
        blocker: &ExportBlocker,
    ) -> Result<(), PermissionObstacle> {
        if !self.is_pair() {
            let matter = "a stop by this tenant's officers".to_owned();
            return Err(PermissionObstacle::TwoOfficersRequired { matter });
        }

        let has_new_document = context
            .stops
            .iter()
            .filter(|stop| stop.id() == blocker.id)
            .all(|stop| context.has_stored_file_besides(&stop.known_files));
        if has_new_document || self.are_all_from_authority() {
            return Ok(());
        }
        let matter = "officers stopped this car".to_owned();
        Err(PermissionObstacle::NewDocumentRequired { matter })
    }

    /// Where an authority works, only its officers accept damage that a third party found.
    /// Elsewhere one officer is enough.
    fn check_may_accept_damage(&self) -> Result<(), PermissionObstacle> {
        let OfficerAction {
            authorities,
            tenant,
            ..
        } = self.action;

        if authorities.has_authority_for(tenant) && !self.are_all_from_authority() {
            let matter =
                "a report or a repair record states flood, fire or structural damage".to_owned();
            return Err(PermissionObstacle::AuthorityRequired { matter });
        }
        Ok(())
    }

    /// A person who prepared a damaged car and permits it alone needs a new stored file, such as an appraisal.
    fn check_damage_is_documented(
        &self,
        case: &Case,
        context: &DecisionContext,
    ) -> Result<(), PermissionObstacle> {
        if self.is_sole_preparer(context)
            && !context.has_stored_file_besides(&case.files_submitted_with_damage())
        {
            let matter = "you decide alone on a car that you submitted with damage".to_owned();
            return Err(PermissionObstacle::NewDocumentRequired { matter });
        }
        Ok(())
    }

    /// True if one officer of the exporter's tenant decides, who also prepared the case.
    fn is_sole_preparer(&self, context: &DecisionContext) -> bool {
        !self.is_pair()
            && !self.is_any_from_authority()
            && context.preparers.contains(&self.action.officer.subject)
    }

    /// Fails unless each value that was changed in the exporter's favour has a new document, and none of these officers changed
    /// it or prepared the case. Where no authority works, the author may confirm, because the company may be one person.
    fn check_may_confirm_corrections(
        &self,
        case: &Case,
        context: &DecisionContext,
    ) -> Result<(), PermissionObstacle> {
        for correction in case.unconfirmed_corrections() {
            // An authority may have seen the original at its own desk.
            let has_new_document = if self.are_all_from_authority() {
                case.has_file_other_than(&correction.known_files)
            } else {
                context.has_stored_file_besides(&correction.known_files)
            };
            if !has_new_document {
                let matter = format!("{} was changed after a submission", correction.fact);
                return Err(PermissionObstacle::NewDocumentRequired { matter });
            }

            if self.include_author_of(correction, context)
                && self
                    .action
                    .authorities
                    .has_authority_for(&self.action.tenant)
            {
                let fact = correction.fact.clone();
                return Err(PermissionObstacle::OfficerIsAuthor { fact });
            }
        }
        Ok(())
    }

    /// True if one of these officers made the change or prepared the case.
    fn include_author_of(&self, correction: &Correction, context: &DecisionContext) -> bool {
        self.officers().any(|member| {
            let took_part = context.preparers.contains(&member.subject)
                || correction.author.as_ref() == Some(&member.subject);
            member.office == self.action.tenant && took_part
        })
    }

    /// Determines in whose name these officers permit an export. If a matter needs an authority, the exporter's own officers may
    /// decide it only as a pair, and only where no authority exists.
    fn determine_decider(
        &self,
        matter_for_authority: Option<String>,
    ) -> Result<Decider, PermissionObstacle> {
        if self.are_all_from_authority() {
            return Ok(Decider::Authority);
        }
        let Some(matter) = matter_for_authority else {
            return Ok(Decider::ExporterOfficers);
        };

        if self
            .action
            .authorities
            .has_authority_for(&self.action.tenant)
        {
            Err(PermissionObstacle::AuthorityRequired { matter })
        } else if self.is_pair() {
            Ok(Decider::InPlaceOfAuthority)
        } else {
            Err(PermissionObstacle::TwoOfficersRequired { matter })
        }
    }

    /// Removes the blockers that stand against a permission. A stop order that refuses the export is lifted for the car in all
    /// its cases; a blocker that only needs an officer is waived for this case alone.
    fn lift_blockers(&self, case: &mut Case, context: &mut DecisionContext) {
        for blocker in self.unwaived_blockers(case, context) {
            if !blocker.refuses_export() {
                case.officer_answers.waive_blocker(blocker.id);
            } else if let Some(stop) = context
                .stops
                .iter_mut()
                .find(|stop| stop.id() == blocker.id)
            {
                stop.lifted_at = Some(self.action.at);
            }
        }
    }

    /// Marks all open corrections of the case as confirmed by the calling officer.
    fn confirm_corrections(&self, case: &mut Case, context: &DecisionContext) {
        for correction in &mut case.corrections {
            if correction.status == CorrectionStatus::Open {
                correction.status = CorrectionStatus::Confirmed;
                correction.is_confirmed_by_author = self.include_author_of(correction, context);
                correction
                    .confirmed_by
                    .clone_from(&self.action.officer.subject);
            }
        }
    }
}

/// True if the decision of the case asks about damage in a report, also in one on paper that the exporter has replaced.
fn asks_about_reported_damage(case: &Case) -> bool {
    let mut reasons = case.decision.iter().flat_map(|decision| &decision.reasons);
    reasons.any(|reason| checks::asks_about_reported_damage(&reason.rule))
}

/// True if the decision of the case asks about damage in a report that stands.
fn has_open_damage(case: &Case) -> bool {
    let mut decision = case.decision.iter();
    decision.any(|decision| !decision.list_inspected_damage().is_empty())
}

/// True if an inspector or a lookup has found damage since the decision, and no officer has accepted it.
fn has_new_damage(judgement: &Judgement, case: &Case) -> bool {
    let mut objections = judgement.open_objections(case).into_iter();
    objections.any(|objection| {
        objection.is_damage_on_record()
            || objection
                .rule()
                .is_some_and(checks::asks_about_reported_damage)
    })
}

/// Adds the documents that were attached after the engine decided, because people may rest their decision on them.
fn add_later_documents_as_evidence(decision: &mut Decision, case: &Case) {
    for document in case.current_documents() {
        let id = document.id.to_string();
        if decision.evidence.iter().all(|pin| pin.id != id) {
            decision.evidence.push(EvidenceReference {
                kind: EvidenceOrigin::Document,
                id,
                sha256: document.sha256.clone(),
            });
        }
    }
}
