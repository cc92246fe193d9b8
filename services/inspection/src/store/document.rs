//! The stored document of an inspection. The compact format has two parts, because most readers need only the first one.

use serde::{Deserialize, Serialize};
use tongguan_storage::packed::json;
use tongguan_storage::{self as storage, Dictionary, Form, Parts, Record};

use crate::domain::assess::ItemResult;
use crate::domain::inspection::Inspection;
use crate::domain::judge::ItemVerdict;
use crate::domain::report::{Finding, Measurement};

/// The second part: the lists that a [brief](Inspection::brief) inspection lacks.
#[derive(Serialize, Deserialize)]
struct Details {
    measurements: Vec<Measurement>,
    findings: Vec<Finding>,
    /// All results, in their order.
    items: Vec<ItemResult>,
}

impl Details {
    /// Exchanges these lists with those of an inspection.
    fn swap(&mut self, inspection: &mut Inspection) {
        std::mem::swap(&mut self.measurements, &mut inspection.report.measurements);
        std::mem::swap(&mut self.findings, &mut inspection.report.findings);
        std::mem::swap(&mut self.items, &mut inspection.assessment.items);
    }
}

/// The column values of an inspection. The inspection is the same afterwards.
pub(crate) fn encode(form: Form, inspection: &mut Inspection) -> storage::Result<Record> {
    if form < Form::Compact {
        return form.record(Dictionary::Inspection, inspection);
    }
    let items = inspection.assessment.items.iter();
    let not_passed = items.filter(|item| item.verdict != ItemVerdict::Pass);
    let mut details = Details {
        measurements: Vec::new(),
        findings: Vec::new(),
        items: not_passed.cloned().collect(),
    };
    details.swap(inspection);
    let parts = (json(inspection), json(&details));
    details.swap(inspection);
    form.record_of_text(Dictionary::Inspection, &[parts.0?, parts.1?].join("\n"))
}

/// Decodes a packed inspection. Without `whole`, the result may lack what a brief inspection lacks.
pub(super) fn decode(packed: &[u8], whole: bool) -> storage::Result<Option<Inspection>> {
    let parts = Parts::of(packed)?;
    let mut inspection = parts.read(0)?;
    if let Some(inspection) = inspection.as_mut().filter(|_| whole)
        && let Some(mut details) = parts.read::<Details>(1)?
    {
        details.swap(inspection);
    }
    Ok(inspection)
}
