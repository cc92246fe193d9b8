//! Clearance cases as the gateway returns them.

use tongguan_api::clearance::v1::decision::Outcome;
use tongguan_api::clearance::v1::reason::Weight;
use tongguan_api::clearance::v1::{Case, CaseState, Decision, Document, Override, Reason};
use tongguan_vocabulary::evidence::is_mended_by_right_file;
use tongguan_vocabulary::stored_text::split_refused_field;

use crate::api_date::ApiDate;
use crate::locale::Locale;

/// A state without the API's prefix, such as `READY`.
pub(crate) fn state_code(state: CaseState) -> &'static str {
    state.as_str_name().trim_start_matches("CASE_STATE_")
}

/// Helpers with which the templates display a [`Case`].
pub(crate) trait CaseExt {
    /// The state without the API's prefix, such as `READY`.
    fn short_state(&self) -> &str;

    /// As `short_state`, but `CLEARED` between the use of the certificate and the exit, when the API still says `RESERVED`.
    fn shown_state(&self) -> &str;

    fn exporter_name(&self) -> &str;

    /// An override of the rules that waits for a second person.
    fn pending_override(&self) -> Option<&Override>;

    fn is_refusal_proposed(&self) -> bool;

    /// Style class for the colour of the state.
    fn css_class(&self) -> &'static str;

    /// Next deadline: to deregister, or else the end of the certificate, or else the last day to ship. An ended case has none.
    fn deadline(&self) -> Option<ApiDate>;

    /// True if the car is held on a suspicion, or if the exporter has supplied everything and an officer must decide. A permission
    /// that was withdrawn because evidence changed waits for the exporter, who must submit the case again.
    fn waits_for_officer(&self) -> bool;

    /// The current documents, without replaced ones.
    fn current_documents(&self) -> impl Iterator<Item = &Document>;

    /// True if this API method can be called in the current state of the case.
    fn allows(&self, rpc: &str) -> bool;

    /// True if an officer can let the car go with this API method, and not only refuse it.
    fn may_be_permitted_by(&self, rpc: &str) -> bool;

    /// True if an officer can refuse the car with this API method.
    fn may_be_refused_by(&self, rpc: &str) -> bool;
}

impl CaseExt for Case {
    fn short_state(&self) -> &str {
        state_code(self.state())
    }

    fn shown_state(&self) -> &str {
        if self.state() == CaseState::Reserved && self.certificate_used {
            return "CLEARED";
        }
        self.short_state()
    }

    fn pending_override(&self) -> Option<&Override> {
        self.r#override
            .as_ref()
            .filter(|proposal| proposal.confirmed_by.is_empty())
    }

    fn is_refusal_proposed(&self) -> bool {
        self.pending_override()
            .is_some_and(|proposal| proposal.outcome() == Outcome::Refused)
    }

    fn exporter_name(&self) -> &str {
        self.exporter.as_ref().map_or("", |exporter| &exporter.name)
    }

    fn css_class(&self) -> &'static str {
        match self.state() {
            CaseState::Ready
            | CaseState::Licensed
            | CaseState::Certified
            | CaseState::Reserved
            | CaseState::Exited
            | CaseState::Deregistered => "yes",
            CaseState::NeedsInformation => "need",
            CaseState::Refused | CaseState::Invalidated | CaseState::Expired => "no",
            _ => "away",
        }
    }

    fn deadline(&self) -> Option<ApiDate> {
        let has_ended = matches!(
            self.state(),
            CaseState::Refused | CaseState::Withdrawn | CaseState::Invalidated | CaseState::Expired
        );
        if has_ended || self.deregistered.is_some() {
            return None;
        }

        let certificate = self.certificate_end.as_ref().and_then(|end| end.last_day);
        let ship = self.decision.as_ref().and_then(|decision| decision.ship_by);
        self.deregister_by
            .or(certificate)
            .or(ship)
            .map(ApiDate::from)
    }

    fn waits_for_officer(&self) -> bool {
        let Some(decision) = &self.decision else {
            return false;
        };

        let lacks_blocking_fact = decision.reasons.iter().any(|reason| {
            reason.weight() == Weight::Asks
                && decision
                    .missing_facts
                    .iter()
                    .any(|fact| fact.rule_ids.contains(&reason.rule_id))
        });

        let lacks_document = decision
            .missing_documents
            .iter()
            .any(|document| document.blocks);
        let is_suspected = decision.reasons.iter().any(Reason::is_suspicion);

        self.allows("DecideCase")
            && decision.outcome() != Outcome::Ready
            && (is_suspected || !lacks_blocking_fact && !lacks_document)
    }

    fn current_documents(&self) -> impl Iterator<Item = &Document> {
        self.documents
            .iter()
            .filter(|document| document.replaced_by.is_empty())
    }

    fn allows(&self, rpc: &str) -> bool {
        self.next.iter().any(|step| step.rpc == rpc)
    }

    fn may_be_permitted_by(&self, rpc: &str) -> bool {
        let mut steps = self.next.iter();
        steps.any(|step| step.rpc == rpc && step.to() != CaseState::Refused)
    }

    fn may_be_refused_by(&self, rpc: &str) -> bool {
        self.next
            .iter()
            .any(|step| step.rpc == rpc && step.to() == CaseState::Refused)
    }
}

/// Helpers with which the templates display a [`Decision`].
pub(crate) trait DecisionExt {
    /// Declared facts that the rules could not read, each with the problem.
    fn unreadable_facts(&self) -> impl Iterator<Item = (&str, &str)>;
}

impl DecisionExt for Decision {
    fn unreadable_facts(&self) -> impl Iterator<Item = (&str, &str)> {
        let facts = self.reasons.iter().flat_map(|reason| &reason.facts);
        facts.filter_map(|fact| split_refused_field(fact.strip_prefix("facts.")?))
    }
}

/// Helpers with which the templates display a [`Reason`].
pub(crate) trait ReasonExt {
    /// True if the reason holds a car because something about it is in doubt, and not merely missing.
    fn is_suspicion(&self) -> bool;

    /// The rule's text, in English if there is no translation.
    fn localized_text(&self, locale: &Locale) -> &str;

    /// URL of the rule's source; `None` unless it is an HTTP address.
    fn source_link(&self) -> Option<&str>;
}

impl ReasonExt for Reason {
    fn is_suspicion(&self) -> bool {
        const PREFIXES: [&str; 5] = [
            "CHECK-",
            "HOLD-",
            "CORRECTION-",
            "MAINTENANCE-",
            "DOC-ISSUER-",
        ];

        let id = self.rule_id.as_str();
        let is_doubt = PREFIXES.iter().any(|prefix| id.starts_with(prefix))
            || id.starts_with("REGISTRY-") && id != "REGISTRY-NO-VEHICLE";
        is_doubt && !is_mended_by_right_file(id) && self.weight() == Weight::Asks
    }

    fn localized_text(&self, locale: &Locale) -> &str {
        locale.select_translation(&self.text_en, &self.text_zh, &self.text_ru)
    }

    fn source_link(&self) -> Option<&str> {
        crate::rules::http_url_only(&self.source_url)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::api::message_from_json;

    #[test]
    fn case_deadline_comes_from_the_latest_stage_that_it_reached() {
        let day = |month: u32| json!({ "year": 2026, "month": month, "day": 4 });
        let mut case = json!({ "state": "CASE_STATE_CERTIFIED", "decision": { "shipBy": day(9) } });
        let deadline = |case: &serde_json::Value| {
            let case: Case = message_from_json(case.clone());
            case.deadline().map(|day| day.to_string())
        };

        assert_eq!(deadline(&case).unwrap(), "2026-09-04");

        case["certificateEnd"] = json!({ "lastDay": day(5) });
        assert_eq!(deadline(&case).unwrap(), "2026-05-04");

        case["deregisterBy"] = day(7);
        assert_eq!(deadline(&case).unwrap(), "2026-07-04");

        let mut withdrawn = case.clone();
        withdrawn["state"] = json!("CASE_STATE_WITHDRAWN");
        assert_eq!(deadline(&withdrawn), None);

        case["deregistered"] = day(6);
        assert_eq!(deadline(&case), None);
    }

    #[test]
    fn case_reopened_for_changed_evidence_does_not_wait_for_an_officer() {
        for (outcome, waits) in [
            ("OUTCOME_NEEDS_INFORMATION", true),
            ("OUTCOME_READY", false),
        ] {
            let case =
                json!({ "next": [{ "rpc": "DecideCase" }], "decision": { "outcome": outcome } });
            let case: Case = message_from_json(case);
            assert_eq!(case.waits_for_officer(), waits, "{outcome}");
        }
    }

    #[test]
    fn rule_source_is_linked_only_if_it_is_an_http_url() {
        let reason = |url: &str| Reason {
            source_url: url.to_owned(),
            ..Reason::default()
        };
        assert!(
            reason("https://www.mofcom.gov.cn/x")
                .source_link()
                .is_some()
        );
        assert!(reason("javascript:alert(1)").source_link().is_none());
    }
}
