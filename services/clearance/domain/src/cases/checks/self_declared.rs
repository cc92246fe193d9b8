//! Checks for values that only the exporter vouches for, although other evidence says otherwise or a third party must.

use time::Duration;
use tongguan_facts::Fact;

use super::field::{APPLICATION, CaseValues, CheckedField, EMISSION_STAGE, field};
use super::{Explanation, FILING_APPROVAL};
use crate::cases::text::normalise_text;

const EURO_STAGE: CheckedField = field(Fact::EmissionEuro.name(), "Euro stage", "欧盟排放阶段");

/// A filing lasts one year. A renewal may be approved some weeks before the old filing ends.
const MAX_FILING: Duration = Duration::days(366 + 90);

/// Reports an inspection that is not independent, because the inspection body has the exporter's own credit code or name.
pub(super) fn find_inspection_by_exporter(values: &CaseValues<'_>) -> Option<Explanation> {
    let exporter = &values.case?.exporter;
    let code = &exporter.code;
    let inspection = values.gathered?.inspection.as_ref()?;
    let is_exporter = match &inspection.paper_issuer {
        Some(issuer) => normalise_text(issuer) == normalise_text(&exporter.name),
        None => inspection.body.as_ref()?.organisation == *code,
    };

    is_exporter.then(|| Explanation {
        facts: vec![
            ("inspection.body".to_owned(), code.clone()),
            ("exporter.code".to_owned(), code.clone()),
        ],
        en: format!("the inspection body is the exporter itself ({code})"),
        zh: format!("检测机构即出口企业本身（{code}）"),
    })
}

/// Reports that the exporter's filing (its yearly registration as a used-car exporter) had ended according to the registry, and
/// that only the exporter itself says that it was renewed.
pub(super) fn find_unproven_filing_renewal(values: &CaseValues<'_>) -> Option<Explanation> {
    let case = values.case?;
    let transfer = values.gathered?.vehicle.as_ref()?.transfer.as_ref()?;
    let registry_end = transfer.filing_valid_until?;
    let claimed_end = case.exporter.filing_valid_until?;
    let application = values.date_of(&APPLICATION)?.first();

    let claims_renewal = transfer.exporter == case.exporter.code
        && registry_end.last() < application
        && application <= claimed_end;
    let is_recorded_by_officer = case
        .decision_records
        .compliance()
        .is_some_and(|compliance| compliance.filing_valid_until.is_some());
    let is_documented =
        values.has_document(FILING_APPROVAL) && claimed_end - application <= MAX_FILING;

    (claims_renewal && !is_recorded_by_officer && !is_documented).then(|| Explanation {
        facts: vec![
            ("registry.filing_valid_until".to_owned(), registry_end.to_string()),
            ("exporter.filing_valid_until".to_owned(), claimed_end.to_string()),
        ],
        en: format!("the filing ended on {registry_end} by the transfer, and ends on {claimed_end} by the exporter's word; a filing lasts one year"),
        zh: format!("转让登记所载备案有效期至{registry_end}，出口企业自报至{claimed_end}；备案有效期为一年"),
    })
}

/// Reports that the exporter declared a higher Euro emission stage than the car's registered China stage, without a document on
/// emissions.
pub(super) fn find_euro_stage_above_registered(values: &CaseValues<'_>) -> Option<Explanation> {
    // The first digit in the name of a stage, such as 6 for `china.6b`.
    let stage_number = |stage: &str| stage.chars().find_map(|letter| letter.to_digit(10));
    let china = values.text_of(&EMISSION_STAGE)?;
    let euro = values.text_of(&EURO_STAGE)?;
    let has_proof = values
        .case?
        .current_documents()
        .any(|document| document.code.contains("emission"));

    if stage_number(euro)? <= stage_number(china)? || has_proof {
        return None;
    }

    let en = format!("the declared stage {euro} is above the registered stage {china}");
    let zh = format!("申报的排放阶段{euro}高于登记的{china}");
    Some(Explanation::from_fields(
        values,
        &[&EMISSION_STAGE, &EURO_STAGE],
        en,
        zh,
    ))
}

/// Reports the texts of the exporter's list that may bar the car, and that nobody has explained.
pub(super) fn find_unclear_list(values: &CaseValues<'_>) -> Option<Explanation> {
    let places = &values.gathered?.vehicle.as_ref()?.history.unread_column;

    // A list that is imported again brings its answered doubts back. They take no licence away.
    (!places.is_empty() && values.case?.licence.is_none()).then(|| Explanation {
        facts: vec![("unclear text".to_owned(), places.clone())],
        en: format!("the exporter's list has an unclear text that may bar the car ({places})"),
        zh: format!("清单中有含义不明、可能影响出口的内容（{places}）"),
    })
}
