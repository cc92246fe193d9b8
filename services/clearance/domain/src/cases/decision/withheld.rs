//! A decision about another exporter's car, as the exporter that submitted the case may read it.

use tongguan_facts::Fact;

use super::{Decision, EvidenceParticulars};
use crate::cases::reason::{BilingualSentence, ReasonSeverity};

const IS_OWNER: &str = Fact::OwnerIsExporter.name();

impl Decision {
    /// Removes everything that was read about the car, and says why.
    pub fn withhold_vehicle_data(&mut self) {
        let is_about_exporter = |fact: &String| fact.starts_with("exporter.");
        self.reasons.retain_mut(|reason| {
            let facts = &mut reason.rule.facts;
            facts.retain(is_about_exporter);
            facts.iter().any(|fact| fact.starts_with(IS_OWNER))
        });

        // This takes the place of the reason for the same difference, whose text names the holder.
        let explanation = BilingualSentence::new(
            "Another exporter holds this car, so its data is not shown. Check the VIN. If you bought the car, ask an officer to record the transfer.",
            "该车属于其他出口企业，不显示其数据。请核对车辆识别代号；如已购入，请联系审核人员录入转让待出口登记。",
        );
        let id = "DOC-EXPORTER-DIFFERS".to_owned();
        self.reasons.insert(
            0,
            explanation.into_reason(id, ReasonSeverity::NeedsInformation),
        );

        self.facts.retain(|fact, _| is_about_exporter(fact));
        self.fact_sources = None;
        self.particulars = EvidenceParticulars::default();
        self.missing_facts.clear();
        self.missing_documents.clear();
        self.evidence.clear();
        // With these ids, the rules service would replay the decision and show its facts.
        self.evaluations.clear();
        self.ship_by = None;
        self.apply_by = None;
        self.reconciliation.withhold_vehicle_data();
    }
}
