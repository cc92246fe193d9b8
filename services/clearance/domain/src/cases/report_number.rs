//! One inspection report is about one car, so a report on paper with the number of another car's report asks an officer.

use tongguan_certificate::Digest;
use tongguan_vocabulary::stored_text::join_named_value;
use tongguan_vocabulary::{Tenant, Vin};

use super::blocker::{BlockerKind, BlockerOrigin, ExportBlocker};
use super::reason::{BilingualSentence, Reason, ReasonSeverity};
use super::text::normalise_text;
use super::{Case, DocumentKind};

/// Starts the id of the blocker. It has no kind of its own, because an older replica could not read one.
const BLOCKER_PREFIX: &str = "report-number/";

/// The digests under which a case claims the issuer and the number of its inspection report.
pub struct ReportNumberClaim {
    /// For all companies of the tenant.
    pub in_tenant: String,
    /// For the exporter alone, who may learn the VIN of its own other car but not that of another company's.
    pub in_company: String,
}

impl ReportNumberClaim {
    /// `None` if the case has no inspection report with a number.
    pub fn of_case(tenant: &Tenant, case: &Case) -> Option<Self> {
        let report = case.latest_document(DocumentKind::InspectionReport)?;
        let issuer = normalise_text(&report.issuer);
        let number = normalise_text(&report.number);
        let digest = |company: &str| {
            let parts = ["report number", tenant.as_str(), company, &issuer, &number];
            Digest::of(parts.join("\0").as_bytes()).to_string()
        };

        (!number.is_empty()).then(|| Self {
            in_tenant: digest(""),
            in_company: digest(&case.exporter.code),
        })
    }

    /// The blocker of a car whose number another car claimed first. `find_other_car` gives that car for a digest.
    pub fn to_blocker(
        &self,
        find_other_car: impl Fn(&str) -> Option<Vin>,
    ) -> Option<ExportBlocker> {
        let own_car = find_other_car(&self.in_company);
        own_car.or_else(|| find_other_car(&self.in_tenant))?;

        let vin = own_car.as_ref().map_or("", Vin::as_str);
        Some(ExportBlocker::new(
            format!("{BLOCKER_PREFIX}{}/{vin}", self.in_tenant),
            BlockerKind::SharedFile,
            BlockerOrigin::OwnTenant,
        ))
    }
}

/// The reason of a blocker from [`ReportNumberClaim::to_blocker`]; `None` for any other blocker.
pub(super) fn explain_shared_number(
    blocker: &ExportBlocker,
    severity: ReasonSeverity,
) -> Option<Reason> {
    let (_, vin) = blocker.id.strip_prefix(BLOCKER_PREFIX)?.split_once('/')?;
    let (car_en, car_zh) = if vin.is_empty() {
        ("Another car".to_owned(), "另一车辆".to_owned())
    } else {
        (format!("The car {vin}"), format!("车辆{vin}"))
    };
    let (remedy_en, remedy_zh) = if severity == ReasonSeverity::Informational {
        ("Officers have cleared this.", "审核人员已核准。")
    } else {
        (
            "Correct the number and submit again; otherwise an officer decides.",
            "请更正编号后重新提交；否则由人工决定。",
        )
    };

    let sentence = BilingualSentence {
        en: format!("{car_en} was submitted with this inspection report number. {remedy_en}"),
        zh: format!("该检测报告编号已用于{car_zh}。{remedy_zh}"),
    };
    let mut reason = sentence.into_reason("HOLD-SHARED-NUMBER-IN-TENANT".to_owned(), severity);
    if !vin.is_empty() {
        reason.rule.facts.push(join_named_value("other vin", vin));
    }
    Some(reason)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn car_of_another_company_holds_the_case_without_being_named() {
        let claim = ReportNumberClaim {
            in_tenant: "tenant".to_owned(),
            in_company: "company".to_owned(),
        };
        let rivals_vin: Vin = "LSVTGD014N0000001".parse().unwrap();

        let blocker = claim.to_blocker(|digest| (digest == "tenant").then_some(rivals_vin));
        let reason = explain_shared_number(&blocker.unwrap(), ReasonSeverity::NeedsInformation);

        let rule = reason.unwrap().rule;
        assert!(
            rule.en.starts_with("Another car was submitted"),
            "{}",
            rule.en
        );
        assert!(rule.facts.is_empty());
    }
}
