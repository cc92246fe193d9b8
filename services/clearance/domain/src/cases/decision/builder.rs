//! Combines reasons, facts and documents into an outcome.

use std::collections::BTreeMap;

use time::{Date, Duration};
use tongguan_facts::Fact;
use tongguan_vocabulary::{CN_EXPORT, PartialDate};

use super::{
    DecisionInput, DecisionOutcome, DecisionResult, NO_INSPECTION, NO_VEHICLE, REFERRED, Reason,
    ReasonSeverity, RequestedDocument, UNDER_REVIEW,
};
use crate::cases::car_history::STRANGERS_CLAIM;
use crate::cases::evidence::{
    FactMap, InspectionEvidence, MarketVerdict, MissingFact, NeededDocument, Notice, RuleReason,
};
use crate::cases::paper_report::ON_PAPER_REASON;
use crate::cases::reconcile::{Difference, DocumentFault, Severity};
use crate::cases::verdict::{InspectionVerdict, MarketOutcome, RuleEffect, RuleVerdict};
use crate::cases::{checks, maintenance_printout};

/// Collects the reasons, missing facts and missing documents of a decision, and derives its outcome from them.
#[derive(Default)]
pub(super) struct DecisionBuilder {
    is_refused: bool,
    needs_information: bool,
    reasons: Vec<Reason>,
    facts: BTreeMap<String, MissingFact>,
    documents: BTreeMap<String, RequestedDocument>,
    ship_by: Option<Date>,
    apply_by: Option<Date>,
}

impl DecisionBuilder {
    /// Adds the reasons that come from the other services' records and from comparing the documents.
    pub(super) fn add_evidence_reasons(&mut self, input: &DecisionInput<'_>) {
        self.add_registry_inspection_and_repair_reasons(input);
        self.add_document_reasons(
            &input.reconciliation.differences,
            &input.reconciliation.faults,
        );
    }

    /// Adds a reason if the vehicle or its inspection is missing or under review, and one for each notice of the registry or the
    /// repair records.
    fn add_registry_inspection_and_repair_reasons(&mut self, input: &DecisionInput<'_>) {
        let gathered = input.gathered;
        self.require_information_if(
            gathered.vehicle.is_none(),
            NO_VEHICLE,
            "the registry has no vehicle with this VIN: register it first",
            "登记库中没有该车辆",
        );
        self.require_information_if(
            gathered.inspection.is_none(),
            NO_INSPECTION,
            "there is no current inspection of this vehicle",
            "该车辆没有有效的检测报告",
        );

        let inspection = gathered.inspection.as_ref();
        if let Some(inspection) = inspection.filter(|inspection| inspection.under_review) {
            let report = &inspection.report_number;
            let en = format!(
                "inspection report {report} is held for review: a reviewer must look at it first; once it is cleared, submit again"
            );
            let zh = format!("检测报告{report}正在复核：须先由复核人员审查，通过后请重新提交");
            self.require_information_if(true, UNDER_REVIEW, &en, &zh);
        }

        if inspection.is_some_and(InspectionEvidence::is_on_paper) {
            self.add_own_reason(
                ReasonSeverity::Informational,
                ON_PAPER_REASON,
                "the exporter entered the inspection from a report on paper",
                "检测结果由出口企业按纸质报告录入",
                Vec::new(),
            );
        }

        if let Some(referred) = inspection
            .filter(|inspection| InspectionVerdict::of(inspection) == InspectionVerdict::Referred)
        {
            let report = &referred.report_number;
            let en = format!(
                "a person decides inspection report {report}: its body confirms it, a reviewer of inspections clears it, or an officer decides this case"
            );
            let zh = format!(
                "检测报告{report}须由人员判定：由检测机构确认、检测复核人员通过，或由官员对本案作出决定"
            );
            let items = referred.objections.clone();
            self.add_own_reason(ReasonSeverity::Informational, REFERRED, &en, &zh, items);
        }

        for notice in gathered.vehicle.iter().flat_map(|vehicle| &vehicle.notices) {
            if notice.code == STRANGERS_CLAIM && input.case.earlier_evidence.is_claim_settled {
                continue;
            }
            self.add_notice_as_reason(
                "REGISTRY",
                severity_if_blocking(notice.is_hard_evidence),
                notice,
                "登记信息须人工核对",
            );
        }

        // The packs judge these findings themselves. Each one is also listed here, so that nobody overlooks it.
        let records = gathered.maintenance.iter();
        for finding in records.flat_map(|records| &records.findings) {
            let chinese = maintenance_printout::describe_in_chinese(finding);
            self.add_notice_as_reason(
                "MAINTENANCE",
                ReasonSeverity::Informational,
                finding,
                chinese,
            );
        }
    }

    /// Adds a reason for each field on which the documents differ, and for each missing or unacceptable document. A blocking
    /// fault also puts its document on the list of requested ones.
    fn add_document_reasons(&mut self, differences: &[Difference], faults: &[DocumentFault]) {
        for difference in differences {
            let field = difference.field.to_uppercase().replace('_', "-");
            let facts = vec![
                format!("{} = {}", difference.expected_source, difference.expected),
                format!("{} = {}", difference.actual_source, difference.actual),
            ];
            self.add_own_reason(
                severity_if_blocking(difference.severity == Severity::Blocking),
                &format!("DOC-{field}-DIFFERS"),
                &difference.message,
                "单证信息不一致",
                facts,
            );
        }

        for fault in faults {
            let blocks = fault.severity == Severity::Blocking;
            self.add_own_reason(
                severity_if_blocking(blocks),
                &format!("DOC-{}", fault.fault.replace('_', "-")),
                &fault.message,
                "单证缺失或不合格",
                vec![format!("document = {}", fault.code)],
            );
            if blocks {
                let requested = self.get_or_add_requested_document(&fault.code);
                requested.blocks = true;
                if fault.document.is_some() && requested.problem.is_empty() {
                    requested.problem.clone_from(&fault.message);
                }
            }
        }
    }

    /// Runs the consistency checks, adds each contradiction as a reason, and requests the documents that would explain it.
    pub(super) fn add_contradictions(&mut self, input: &DecisionInput<'_>) {
        for contradiction in
            checks::find_contradictions(input.checks, input.case, input.gathered, input.facts)
        {
            let reason = Reason::from(contradiction);
            for code in &reason.rule.missing_documents {
                let requested = self.get_or_add_requested_document(code);
                requested.blocks = true;
                requested.who.clone_from(&reason.rule.cure);
                extend_without_duplicates(
                    &mut requested.rules,
                    std::slice::from_ref(&reason.rule.rule),
                );
            }
            self.add_reason(reason);
        }
    }

    /// Adds one rule pack's verdict: its reasons, the facts and documents that it lacks, and the destination's last day to ship.
    pub(super) fn add_market_verdict(
        &mut self,
        verdict: &MarketVerdict,
        input: &DecisionInput<'_>,
    ) {
        let is_prohibited = verdict.outcome == MarketOutcome::Prohibited;
        self.is_refused |= is_prohibited;
        self.needs_information |= matches!(
            verdict.outcome,
            MarketOutcome::Undetermined | MarketOutcome::Other(_)
        );

        for reason in &verdict.reasons {
            let severity = severity_of_rule_result(reason, verdict);
            let rule = reason.clone();
            self.add_reason(Reason { severity, rule });
        }

        for fact in &verdict.missing_facts {
            let entry = self
                .facts
                .entry(fact.name.clone())
                .or_insert_with(|| MissingFact {
                    rules: Vec::new(),
                    ..fact.clone()
                });
            extend_without_duplicates(&mut entry.rules, &fact.rules);
        }

        for document in &verdict.missing_documents {
            let is_due_now = is_due_before_licence(document);
            self.needs_information |= is_due_now && !is_prohibited;
            let requested = self.get_or_add_requested_document(&document.code);
            requested.blocks |= is_due_now;
            requested.who.clone_from(&document.who);
            extend_without_duplicates(&mut requested.rules, &document.rules);
            if requested.problem.is_empty() {
                let fault = input
                    .reconciliation
                    .faults
                    .iter()
                    .find(|fault| fault.code == document.code && fault.document.is_some());
                requested.problem = match fault {
                    Some(fault) => fault.message.clone(),
                    None => explain_date_problem(document, input.facts).unwrap_or_default(),
                };
            }
        }

        self.apply_by = self.apply_by.into_iter().chain(verdict.apply_by).min();
        // China's pack is evaluated for the application date, so only the market's pack limits the shipping date.
        if verdict.market != CN_EXPORT {
            self.ship_by = verdict.ship_by.map(|last_day| {
                self.derive_last_shipping_day(last_day, &verdict.ship_by_event, input.facts)
            });
        }
    }

    /// Converts a market's deadline for an event of the trip, mostly the arrival, into the last day to ship, by subtracting the
    /// planned time from departure to that event. Adds a reason that explains the calculation.
    fn derive_last_shipping_day(
        &mut self,
        event_deadline: Date,
        event: &str,
        facts: &FactMap,
    ) -> Date {
        let date_of_fact = |name: &str| facts.get(name)?.as_str()?.parse::<PartialDate>().ok();
        if event.is_empty() || event == Fact::Departure.name() {
            return event_deadline;
        }

        let transit_time = match (date_of_fact(Fact::Departure.name()), date_of_fact(event)) {
            (Some(departure), Some(event_day)) => {
                Some((event_day.last() - departure.first()).max(Duration::ZERO))
            }
            _ => None,
        };
        let ship_by = event_deadline.saturating_sub(transit_time.unwrap_or_default());

        let (en, zh) = if let Some(days) = transit_time.map(Duration::whole_days) {
            (
                format!("{days} days are planned from departure to it, so it ships by {ship_by}"),
                format!("自启运起计划{days}天，故最迟{ship_by}启运"),
            )
        } else {
            (
                "no departure is planned, so the time on the way is not taken off".to_owned(),
                "未填写启运日，未扣除途中时间".to_owned(),
            )
        };

        let en = format!("the market counts {event}, on {event_deadline} at the latest; {en}");
        let zh = format!("目的地按{event}计算，最迟{event_deadline}；{zh}");
        self.add_own_reason(
            ReasonSeverity::Informational,
            "SHIP-BY",
            &en,
            &zh,
            Vec::new(),
        );
        ship_by
    }

    /// The entry of a document that is asked for; new if there is none.
    fn get_or_add_requested_document(&mut self, code: &str) -> &mut RequestedDocument {
        let entry = self.documents.entry(code.to_owned());
        entry.or_insert_with(|| RequestedDocument {
            code: code.to_owned(),
            ..RequestedDocument::default()
        })
    }

    fn add_notice_as_reason(
        &mut self,
        source: &str,
        severity: ReasonSeverity,
        notice: &Notice,
        zh: &str,
    ) {
        let code = format!("{source}-{}", notice.code.replace('_', "-"));
        self.add_own_reason(severity, &code, &notice.message, zh, Vec::new());
    }

    /// If `condition` holds, adds a reason with this code and these texts that makes the outcome NEEDS_INFORMATION.
    pub(super) fn require_information_if(
        &mut self,
        condition: bool,
        code: &str,
        en: &str,
        zh: &str,
    ) {
        if condition {
            self.add_own_reason(ReasonSeverity::NeedsInformation, code, en, zh, Vec::new());
        }
    }

    /// Adds a reason that this service found itself, as opposed to one from a rule pack. `en` and `zh` are its texts.
    pub(super) fn add_own_reason(
        &mut self,
        severity: ReasonSeverity,
        code: &str,
        en: &str,
        zh: &str,
        facts: Vec<String>,
    ) {
        let decisive = severity != ReasonSeverity::Informational;
        let verdict = if decisive {
            RuleVerdict::Unknown
        } else {
            RuleVerdict::Satisfied
        };
        let rule = RuleReason {
            rule: code.to_owned(),
            verdict,
            decisive,
            en: en.to_owned(),
            zh: zh.to_owned(),
            confidence: "high".to_owned(),
            facts,
            ..RuleReason::default()
        };
        self.add_reason(Reason { severity, rule });
    }

    /// Adds a reason, and notes if it keeps the case from being READY.
    fn add_reason(&mut self, reason: Reason) {
        self.needs_information |= reason.severity == ReasonSeverity::NeedsInformation;
        self.reasons.push(reason);
    }

    /// Derives the outcome from what was collected: a refusal outweighs missing information, and without either the case is
    /// READY. The most severe reasons come first.
    pub(super) fn finish(mut self) -> DecisionResult {
        let outcome = if self.is_refused {
            DecisionOutcome::Refused
        } else if self.needs_information {
            DecisionOutcome::NeedsInformation
        } else {
            DecisionOutcome::Ready
        };

        self.reasons.sort_by_key(|reason| reason.severity);
        DecisionResult {
            outcome,
            reasons: self.reasons,
            missing_facts: self.facts.into_values().collect(),
            missing_documents: self.documents.into_values().collect(),
            ship_by: self.ship_by,
            apply_by: self.apply_by,
        }
    }
}

/// How one rule's result affects the outcome. A ban refuses the export; an unmet or unknown requirement needs information only if
/// it is due before the licence; the rest is informational.
fn severity_of_rule_result(reason: &RuleReason, verdict: &MarketVerdict) -> ReasonSeverity {
    if verdict.outcome == MarketOutcome::Prohibited && reason.is_ban() {
        return ReasonSeverity::Refuses;
    }

    // A rule is decisive if it determined its pack's outcome. A pack is undetermined if facts are missing or a person must
    // decide.
    let is_undetermined = verdict.outcome == MarketOutcome::Undetermined;
    let needs_information = match (&reason.verdict, &reason.effect) {
        (RuleVerdict::Violated, RuleEffect::Require) => {
            (reason.decisive || is_undetermined) && must_be_met_before_licence(reason, verdict)
        }
        // China's requirements apply before the licence, so an unknown one counts as unmet. A market's may apply later.
        (RuleVerdict::Unknown, RuleEffect::Require) if verdict.market == CN_EXPORT => {
            reason.decisive
        }
        (RuleVerdict::Unknown | RuleVerdict::Undetermined, _)
        | (RuleVerdict::Violated, RuleEffect::Refer) => is_undetermined && reason.decisive,
        _ => false,
    };
    severity_if_blocking(needs_information)
}

fn severity_if_blocking(is_blocking: bool) -> ReasonSeverity {
    if is_blocking {
        ReasonSeverity::NeedsInformation
    } else {
        ReasonSeverity::Informational
    }
}

/// Explains why the rules still ask for a document although it is attached: it expires too early, was issued too late, or has no
/// date. `None` if it is not attached.
fn explain_date_problem(document: &NeededDocument, facts: &FactMap) -> Option<String> {
    let attached = facts
        .get("documents")?
        .as_array()?
        .iter()
        .rfind(|attached| attached["code"] == document.code)?;
    // `late_for` names the event for which the document was issued too late. Only if there is none can its expiry be the problem.
    let expires = attached["expires"]
        .as_str()
        .filter(|_| document.late_for.as_deref() == Some(""));
    Some(match (attached["issued"].as_str(), expires) {
        (Some(_), Some(last)) => {
            format!("expires on {last}, but must still be valid when it is needed")
        }
        (None, Some(last)) => {
            format!("its date of issue is not stated, or it expires too early, on {last}")
        }
        (Some(issued), None) => {
            format!("was issued on {issued}, after the event that it must precede")
        }
        (None, None) => {
            "its date of issue is not stated, so it is not known whether it was issued in time"
                .to_owned()
        }
    })
}

fn extend_without_duplicates(rules: &mut Vec<String>, additional: &[String]) {
    for rule in additional {
        if !rules.contains(rule) {
            rules.push(rule.clone());
        }
    }
}

/// Returns true if a document is due before the licence, or if the rule does not say when.
fn is_due_before_licence(document: &NeededDocument) -> bool {
    matches!(
        document.when.as_str(),
        "" | "before_purchase" | "before_licence"
    )
}

/// Returns true if an unmet requirement must be met before the licence application. False if all its documents are due later, or
/// if it needs no document and falls to a party that acts later, such as the importer.
fn must_be_met_before_licence(reason: &RuleReason, verdict: &MarketVerdict) -> bool {
    if reason.missing_documents.is_empty() {
        // `cure` names the party that can meet the requirement. These parties act only after the licence.
        return !matches!(
            reason.cure.as_str(),
            "importer"
                | "inspection_body_destination"
                | "authority_destination"
                | "carrier"
                | "bank"
        );
    }
    let is_due_later = |code: &String| {
        verdict
            .missing_documents
            .iter()
            .any(|document| document.code == *code && !is_due_before_licence(document))
    };
    !reason.missing_documents.iter().all(is_due_later)
}
