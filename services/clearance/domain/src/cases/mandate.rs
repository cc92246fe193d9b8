//! The exporter's mandate for an agent: who may prepare cases for whom, with which scope and for how long.
//! Only the exporter of record can submit a case (谁出口谁申领).

use serde::{Deserialize, Serialize};
use time::Date;

use super::document::{Document, DocumentKind, IssuerKind};

/// Actions that a mandate can allow.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum MandateScope {
    /// Opening cases and attaching documents.
    Prepare,
}

/// Content of a mandate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mandate {
    /// Unified social credit code of the exporter that gives it.
    pub exporter: String,
    /// Unified social credit code of the agent that holds it.
    pub agent: String,
    /// Allowed actions.
    pub scopes: Vec<MandateScope>,
    /// First day of validity.
    pub from: Option<Date>,
    /// Last day of validity.
    pub until: Option<Date>,
}

/// The first and the last day of a mandate; `None` if it names no last day. The document's own dates can shorten the stated
/// period: the later start and the earlier end count.
pub fn find_period(document: &Document) -> Option<(Option<Date>, Date)> {
    let terms = document.statements.mandate.as_ref()?;
    let until = terms.until?;

    let last = document.valid_until.map_or(until, |last| last.min(until));
    Some((terms.from.max(document.issued), last))
}

/// The credit code of the agent that a mandate names; empty for any other document.
pub fn agent_of(document: &Document) -> &str {
    let is_mandate = document.kind == DocumentKind::Mandate;
    let terms = document.statements.mandate.as_ref().filter(|_| is_mandate);
    terms.map_or("", |terms| &terms.agent)
}

/// Reasons why a document does not allow this agent to prepare cases for this exporter on `day`.
pub fn find_faults_of_mandate(
    document: &Document,
    exporter: &str,
    agent: &str,
    day: Date,
) -> Vec<String> {
    let mut problems = Vec::new();
    if document.kind != DocumentKind::Mandate {
        problems.push(format!("{} is no mandate", document.code));
        return problems;
    }

    if !document.sealed {
        problems.push("the mandate bears no seal of the exporter".to_owned());
    }
    if document.issuer_kind != IssuerKind::Exporter {
        problems.push("the mandate is not issued by the exporter".to_owned());
    }

    let Some(terms) = &document.statements.mandate else {
        problems
            .push("the mandate does not state its agent, scope and period of validity".to_owned());
        return problems;
    };
    if terms.exporter != exporter {
        problems.push(format!(
            "the mandate is given by {}, the exporter of record is {exporter}",
            terms.exporter
        ));
    }
    if terms.agent != agent {
        problems.push(format!("the mandate empowers {}, not {agent}", terms.agent));
    }
    if !terms.scopes.contains(&MandateScope::Prepare) {
        problems.push("the mandate does not cover preparing a case".to_owned());
    }

    let Some((first, last)) = find_period(document) else {
        problems.push("the mandate names no last day".to_owned());
        return problems;
    };
    if let Some(first) = first.filter(|first| day < *first) {
        problems.push(format!(
            "the mandate is not valid on {day}; it starts on {first}"
        ));
    } else if day > last {
        problems.push(format!(
            "the mandate is not valid on {day}; it ends on {last}"
        ));
    }
    problems
}

/// Reasons why this mandate, or the lack of one, does not allow the agent to prepare cases.
pub fn find_mandate_problems(
    mandate: Option<&Document>,
    exporter: &str,
    agent: Option<&str>,
    day: Date,
) -> Vec<String> {
    let Some(agent) = agent else {
        return vec![
            "the agent's token names no organisation, so no mandate can match it".to_owned(),
        ];
    };
    match mandate.filter(|document| document.kind == DocumentKind::Mandate) {
        Some(document) => find_faults_of_mandate(document, exporter, agent, day),
        None => vec![format!(
            "no mandate of the exporter {exporter} names the agent {agent}"
        )],
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::cases::document::DocumentContent;
    use crate::samples::test_document as document;
    use time::macros::date;

    const DAY: Date = date!(2026 - 03 - 02);

    pub(crate) fn valid_mandate() -> Document {
        let mandate = Mandate {
            exporter: "E".to_owned(),
            agent: "A".to_owned(),
            scopes: vec![MandateScope::Prepare],
            from: Some(date!(2026 - 01 - 05)),
            until: Some(DAY),
        };
        let statements = DocumentContent {
            mandate: Some(mandate),
            ..DocumentContent::default()
        };
        Document {
            issuer_kind: IssuerKind::Exporter,
            issued: Some(date!(2026 - 01 - 05)),
            ..document(DocumentKind::Mandate, statements)
        }
    }

    fn problems_after(change: impl FnOnce(&mut Document)) -> Vec<String> {
        let mut paper = valid_mandate();
        change(&mut paper);
        find_faults_of_mandate(&paper, "E", "A", DAY)
    }

    #[test]
    fn stamped_valid_mandate_naming_both_parties_is_accepted() {
        assert!(problems_after(|_| {}).is_empty());
        assert!(find_mandate_problems(Some(&valid_mandate()), "E", Some("A"), DAY).is_empty());
    }

    #[test]
    fn every_mandate_requirement_is_checked() {
        type Change = fn(&mut Document);
        let table: [(Change, &str); 11] = [
            (|p| p.kind = DocumentKind::Contract, "no mandate"),
            (|p| p.sealed = false, "no seal"),
            (|p| p.issuer_kind = IssuerKind::Dealer, "not issued by"),
            (|p| p.statements.mandate = None, "does not state its agent"),
            (|p| terms_of(p).exporter = "X".into(), "given by X"),
            (|p| terms_of(p).agent = "X".into(), "empowers X"),
            (|p| terms_of(p).scopes.clear(), "does not cover"),
            (
                |p| terms_of(p).from = Some(date!(2026 - 03 - 09)),
                "is not valid on 2026-03-02; it starts on 2026-03-09",
            ),
            (
                |p| p.issued = Some(date!(2026 - 03 - 05)),
                "starts on 2026-03-05",
            ),
            (
                |p| terms_of(p).until = Some(date!(2026 - 03 - 01)),
                "is not valid on 2026-03-02; it ends on 2026-03-01",
            ),
            (
                |p| p.valid_until = Some(date!(2026 - 02 - 20)),
                "ends on 2026-02-20",
            ),
        ];

        for (change, part) in table {
            let wrong = problems_after(change);
            assert!(
                wrong.len() == 1 && wrong[0].contains(part),
                "{part}: {wrong:?}"
            );
        }

        let all = problems_after(|p| {
            p.sealed = false;
            terms_of(p).agent = "X".into();
            terms_of(p).from = Some(date!(2026 - 03 - 03));
        });
        assert_eq!(all.len(), 3, "{all:?}");
        assert_eq!(find_mandate_problems(None, "E", Some("A"), DAY).len(), 1);
        assert_eq!(
            find_mandate_problems(Some(&valid_mandate()), "E", None, DAY).len(),
            1
        );
    }

    fn terms_of(paper: &mut Document) -> &mut Mandate {
        paper.statements.mandate.as_mut().unwrap()
    }
}
