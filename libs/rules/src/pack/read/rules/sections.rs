//! Reads the sections of a rule that are data: its period, its source, its cure and its examples.

use tongguan_facts::words::WHO;
use tongguan_facts::{FACTS, Fact};

use super::RuleReader;
use crate::facts::Facts;
use crate::nearest::did_you_mean_hint;
use crate::pack::examples::RuleExample;
use crate::pack::read::parts::{
    read_allowed_word, read_bilingual, read_date_fact_name, read_optional_date,
};
use crate::pack::rule::{
    Change, Confidence, Cure, DoubtReason, EffectivePeriod, Source, SourceKind, SourceStage,
};
use crate::yaml::{Node, NodeContent, ProblemList, YamlFields};

impl RuleReader<'_> {
    /// Reads when a rule applies, and returns the event whose date decides.
    pub(super) fn read_effective_period(
        &self,
        fields: &YamlFields<'_>,
        report: &mut ProblemList,
    ) -> (EffectivePeriod, Fact) {
        let mut effective = EffectivePeriod {
            from: None,
            to: None,
            decided_by: self.measured_at.name(),
            successor: None,
        };

        let path = fields.field_path("effective");
        let Some(node) = fields.get("effective") else {
            return (effective, self.measured_at);
        };
        let keys = ["from", "to", "decided_by", "successor"];
        let Some(section) = YamlFields::open(node, &path, &keys, report) else {
            return (effective, self.measured_at);
        };

        let decided_by = section
            .read_with("decided_by", report, read_date_fact_name)
            .unwrap_or(self.measured_at);
        effective.decided_by = decided_by.name();
        effective.from = read_optional_date(&section, "from", report);
        effective.to = read_optional_date(&section, "to", report);

        // Days in this form sort like the calendar.
        if effective.to.is_some() && effective.from > effective.to {
            report.add(&path, node, "ends before it begins");
        }

        effective.successor = section.read_text("successor", report).map(str::to_owned);
        if effective.to.is_some() != effective.successor.is_some() {
            report.add(&path, node, "`to` and `successor` go together: say `none`, `unknown`, or the id of the rule that follows");
        }
        (effective, decided_by)
    }

    /// Reads the rule's source, with the reasons for which it is too weak to prohibit a vehicle.
    pub(super) fn read_source(
        fields: &YamlFields<'_>,
        report: &mut ProblemList,
    ) -> Option<(Source, Vec<DoubtReason>)> {
        let path = fields.field_path("source");
        let node = fields.require_field("source", report)?;
        let keys = [
            "instrument",
            "title",
            "url",
            "read",
            "review",
            "kind",
            "official_url",
            "confirmed_by",
            "stage",
            "confidence",
            "evidence",
            "conflicts",
            "assumed",
        ];
        let section = YamlFields::open(node, &path, &keys, report)?;

        section.require_field("confidence", report);
        let confidence_words = [
            ("high", Confidence::High),
            ("medium", Confidence::Medium),
            ("low", Confidence::Low),
            ("A", Confidence::High),
            ("B", Confidence::Medium),
            ("C", Confidence::Low),
        ];
        let confidence = section.read_word("confidence", &confidence_words, report);

        let is_background_knowledge = section
            .read_word(
                "evidence",
                &[("retrieved", false), ("background", true)],
                report,
            )
            .unwrap_or(false);

        let kinds = [
            ("legal_text", SourceKind::LegalText),
            ("official_page", SourceKind::OfficialPage),
            ("secondary", SourceKind::Secondary),
            ("none", SourceKind::None),
        ];
        let stages = [("draft", SourceStage::Draft), ("plan", SourceStage::Plan)];

        let source = Source {
            instrument: section.read_text("instrument", report).map(str::to_owned),
            title: section.read_text("title", report).map(str::to_owned),
            url: section.read_text("url", report).map(str::to_owned),
            read: read_optional_date(&section, "read", report),
            review: read_optional_date(&section, "review", report),
            kind: section.read_word("kind", &kinds, report),
            official_url: section.read_text("official_url", report).map(str::to_owned),
            confirmed_by: section.read_texts("confirmed_by", report),
            stage: section.read_word("stage", &stages, report),
            confidence: confidence?,
            conflicts: section.read_texts("conflicts", report),
            assumed: section.read_texts("assumed", report),
        };

        if source.instrument.is_none()
            && source.title.is_none()
            && source.url.is_none()
            && !is_background_knowledge
        {
            report.add(&path, node, "a source names its instrument, title or url; without one say `evidence: background`");
        }

        let doubts = [
            (
                source.confidence == Confidence::Low,
                DoubtReason::LowConfidence,
            ),
            (!source.conflicts.is_empty(), DoubtReason::Conflict),
            (is_background_knowledge, DoubtReason::Background),
        ];
        let doubts = doubts
            .into_iter()
            .filter_map(|(holds, doubt)| holds.then_some(doubt))
            .collect();
        Some((source, doubts))
    }

    /// Reads who can cure a violation of the rule, and by which documents or changes.
    pub(super) fn read_cure(
        &self,
        fields: &YamlFields<'_>,
        report: &mut ProblemList,
    ) -> Option<Cure> {
        let path = fields.field_path("cure");
        let section = YamlFields::open(
            fields.get("cure")?,
            &path,
            &["who", "by", "documents", "change", "text"],
            report,
        )?;

        let by = section.read_with("by", report, read_date_fact_name);
        Some(Cure {
            who: read_allowed_word(&section, "who", WHO, report)
                .unwrap_or("none")
                .to_owned(),
            by: by.map(Fact::name),
            documents: self.read_document_codes(&section, "documents", report),
            change: section
                .read_with("change", report, read_curing_changes)
                .unwrap_or_default(),
            text: section.read_with("text", report, read_bilingual),
        })
    }

    /// Reads a list of document codes, and reports those that the pack does not declare.
    pub(super) fn read_document_codes(
        &self,
        fields: &YamlFields<'_>,
        key: &str,
        report: &mut ProblemList,
    ) -> Vec<String> {
        let mut codes = Vec::new();
        for node in fields.list(key) {
            let code = node.text().unwrap_or_default();
            match self.scope.error_if_document_undeclared(code) {
                Some(fault) => report.add(&fields.field_path(key), node, fault),
                None => codes.push(code.to_owned()),
            }
        }
        codes
    }

    /// Reads the rule's examples: facts, and the result that the rule must give for them.
    pub(super) fn read_examples(
        fields: &YamlFields<'_>,
        report: &mut ProblemList,
    ) -> Vec<RuleExample> {
        let mut examples = Vec::new();
        for node in fields.list("examples") {
            let path = fields.field_path("examples");
            let Some(section) = YamlFields::open(node, &path, &["given", "expect", "note"], report)
            else {
                continue;
            };

            section.require_field("expect", report);
            let expect = section.read_word("expect", crate::verdict::ExpectedResult::WORDS, report);

            let facts_json = section
                .get("given")
                .map_or_else(|| serde_json::json!({}), Node::to_json);
            match (Facts::from_json(&facts_json), expect) {
                (Err(errors), _) => errors
                    .iter()
                    .for_each(|error| report.add(&path, node, error.to_string())),
                (Ok(mut facts), Some(expect)) => {
                    // An example tests its rule, so a document without a date counts as issued in time.
                    facts.accept_undated_documents();
                    examples.push(RuleExample {
                        // A placeholder: `take_examples` sets the index once all rules are read.
                        rule: 0,
                        facts,
                        expect,
                        line: node.line,
                        column: node.column,
                    });
                }
                _ => {}
            }
        }
        examples
    }
}

/// Reads `{ fact: value, … }`. Each change cures the violation by itself.
fn read_curing_changes(node: &Node, path: &str, report: &mut ProblemList) -> Option<Vec<Change>> {
    let NodeContent::Map(pairs) = &node.tree else {
        report.add(path, node, "a map of facts to values is needed here");
        return None;
    };

    let mut changes = Vec::new();
    for (name, value) in pairs {
        let Some(fact) = Fact::from_name(name) else {
            let hint = did_you_mean_hint(name, FACTS.iter().map(|definition| definition.name));
            report.add(path, value, format!("unknown fact {name}{hint}"));
            continue;
        };

        let mut facts = Facts::new();
        let target = value.to_json();
        match facts.set_json(fact, &target) {
            Ok(()) => changes.push(Change {
                fact: fact.name(),
                to: target,
                set: (fact, facts.slot(fact)),
            }),
            Err(error) => report.add(path, value, format!("{name} {error}")),
        }
    }
    Some(changes)
}
