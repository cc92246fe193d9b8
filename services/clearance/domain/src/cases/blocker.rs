//! Export blockers: stop orders, bans and alarms from outside a case that keep its car in China, and who can lift them.
//!
//! An authority's word refuses the car everywhere. Another tenant's word only sends the case to an authority's officer, so that
//! nobody can ban a rival's car. A blocker never says which other tenant it came from.

use serde::{Deserialize, Serialize};
use tongguan_vocabulary::evidence::{BanKind, BanOrigin};

use super::case::Case;
use super::decision::ChangeAfterDecision;
use super::evidence::VehicleEvidence;
use super::ground::Ground;
use super::reason::{BilingualSentence, Reason, ReasonSeverity};
use super::report_number::explain_shared_number;
use crate::named_enum::named_enum;

/// The registry's alarm for a vehicle with an identifier of a banned one.
const BARRED_IDENTIFIER_ALARM: &str = "IDENTIFIER_OF_BARRED_VEHICLE";

named_enum! {
    /// Why the car is blocked.
    BlockerKind {
        /// People refused its export.
        Refused "REFUSED",
        /// One officer of an authority has proposed to refuse its export.
        RefusalProposed "REFUSAL-PROPOSED",
        /// People revoked its certificate.
        Revoked "REVOKED",
        /// It is reported stolen.
        Stolen "STOLEN",
        /// It is seized.
        Seized "SEIZED",
        /// It is scrapped.
        Scrapped "SCRAPPED",
        /// It failed an inspection.
        FailedInspection "FAILED-INSPECTION",
        /// It has left China.
        Exported "EXPORTED",
        /// An authority found false data or forged papers.
        FalseData "FALSE-DATA",
        /// Another tenant has certified or exported it on that tenant's own word.
        Certified "CERTIFIED",
        /// An authority has permitted another tenant's case against such a certificate.
        Awarded "AWARDED",
        /// Its registration certificate, its inspection report or that report's number was submitted for another car first.
        SharedFile "SHARED-FILE",
        /// It was submitted before with facts that stand against its export.
        OtherFacts "OTHER-FACTS",
        /// An identifier or a reading conflicts with another record.
        Alarm "ALARM",
        /// The car shares an identifier with a banned car that has another VIN.
        BarredIdentifier "BARRED-IDENTIFIER",
        /// A report states flood damage.
        Flood "FLOOD",
        /// A report states fire damage.
        Fire "FIRE",
        /// A report states damage to the structure.
        StructuralDamage "STRUCTURAL-DAMAGE",
        /// A report states a false VIN or engine number.
        FalseIdentity "FALSE-IDENTITY",
        /// One body found a defect, and another body passed the car afterwards.
        PassedByOtherBody "PASSED-BY-OTHER-BODY",
        /// The exporter entered the inspection from a report on paper.
        PaperReport "PAPER-REPORT",
    }
}

/// Where a blocker comes from, as the tenant of the case sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum BlockerOrigin {
    /// An authority.
    Authority,
    /// The tenant of the case.
    OwnTenant,
    /// Any other tenant.
    OtherTenant,
    /// The installation's register of export bans, whoever made the entry.
    Register,
    /// A report that the car's holder did not order.
    UnorderedReport,
    /// The reports that count in the tenant of the case.
    OwnReports,
}

/// Something from outside a case that keeps its car in China: a stop order of officers, a ban in the registry, or an alarm.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExportBlocker {
    /// Identifies the entry behind the blocker, so that clearing it clears no later entry. Never shown whole.
    pub id: String,
    /// Why the car is blocked.
    pub kind: BlockerKind,
    /// Where it comes from.
    pub origin: BlockerOrigin,
    /// True for a [stop](super::stop), which officers lift here. Bars are lifted in the registry.
    pub is_stop: bool,
}

impl ExportBlocker {
    /// Creates a blocker that is no stop order.
    pub fn new(id: String, kind: BlockerKind, origin: BlockerOrigin) -> Self {
        Self {
            id,
            kind,
            origin,
            is_stop: false,
        }
    }

    /// Returns true if the blocker refuses the export outright: any entry of an authority except a mere proposal, or a stop order
    /// of the case's own tenant. Any other blocker only sends the case to an officer.
    pub fn refuses_export(&self) -> bool {
        match self.origin {
            BlockerOrigin::Authority => self.kind != BlockerKind::RefusalProposed,
            BlockerOrigin::OwnTenant => self.is_stop,
            BlockerOrigin::OtherTenant
            | BlockerOrigin::Register
            | BlockerOrigin::UnorderedReport
            | BlockerOrigin::OwnReports => false,
        }
    }

    /// The reason that this blocker adds to a decision: who recorded what, and how it can be lifted. It is only informational if
    /// officers have waived the blocker.
    pub fn to_reason(&self, case: &Case) -> Reason {
        let is_cleared = case.has_waived_blocker(self);
        let severity = if is_cleared {
            ReasonSeverity::Informational
        } else if self.refuses_export() {
            ReasonSeverity::Refuses
        } else {
            ReasonSeverity::NeedsInformation
        };
        if let Some(reason) = explain_shared_number(self, severity) {
            return reason;
        }
        if self.is_reopened_settlement() {
            let sentence = BilingualSentence::new(
                "An officer has reopened an entry of the car's history on whose settlement this decision relied. An officer must decide again.",
                "本决定所依据的履历核销已被审核人员撤回，须重新审核。",
            );
            return sentence.into_reason("SETTLEMENT-REOPENED".to_owned(), severity);
        }

        let origin = match self.origin {
            BlockerOrigin::Authority => "BY-AUTHORITY",
            BlockerOrigin::OwnTenant => "IN-TENANT",
            BlockerOrigin::OtherTenant => "ELSEWHERE",
            BlockerOrigin::Register => "IN-REGISTER",
            BlockerOrigin::UnorderedReport => "UNORDERED",
            BlockerOrigin::OwnReports => "IN-REPORTS",
        };

        let source = self.describe_origin();
        let finding = self.describe_kind();
        let remedy = if is_cleared {
            BilingualSentence::new("Officers have cleared this.", "审核人员已核准。")
        } else {
            self.describe_remedy()
        };
        let sentence = BilingualSentence {
            en: format!("{} {}. {}", source.en, finding.en, remedy.en),
            zh: format!("{}{}。{}", source.zh, finding.zh, remedy.zh),
        };
        sentence.into_reason(format!("HOLD-{}-{origin}", self.kind), severity)
    }

    /// The opening words of the blocker's reason, which say who recorded it.
    fn describe_origin(&self) -> BilingualSentence {
        match self.origin {
            BlockerOrigin::Authority => {
                BilingualSentence::new("An authority has recorded that", "主管机关记录：")
            }
            BlockerOrigin::OwnTenant => {
                BilingualSentence::new("This tenant's records show that", "本租户记录：")
            }
            BlockerOrigin::OtherTenant => {
                BilingualSentence::new("Another tenant's records show that", "其他租户记录：")
            }
            BlockerOrigin::Register => {
                BilingualSentence::new("The register of bars shows that", "限制出口登记记录：")
            }
            BlockerOrigin::UnorderedReport => BilingualSentence::new(
                "A report that the car's holder did not order says that",
                "非车辆持有人委托的报告称：",
            ),
            BlockerOrigin::OwnReports => {
                BilingualSentence::new("The inspection reports show that", "检测报告显示：")
            }
        }
    }

    /// The middle of the blocker's reason, which says what was recorded about the car.
    fn describe_kind(&self) -> BilingualSentence {
        let (en, zh) = match self.kind {
            BlockerKind::Refused => (
                "officers refused the export of this car",
                "该车曾被审核人员拒绝出口",
            ),
            BlockerKind::RefusalProposed => (
                "one of its officers has proposed to refuse the export of this car",
                "已有一名审核人员提议拒绝该车出口",
            ),
            BlockerKind::Revoked => (
                "officers revoked a certificate of this car",
                "该车的证书曾被撤销",
            ),
            BlockerKind::Stolen => ("this car is stolen", "该车为被盗抢车辆"),
            BlockerKind::Seized => ("this car is seized", "该车已被查封或扣押"),
            BlockerKind::Scrapped => ("this car is scrapped", "该车已报废"),
            BlockerKind::FailedInspection => ("this car failed an inspection", "该车检测不合格"),
            BlockerKind::FalseData => (
                "the data or papers of this car are false",
                "该车信息不实或单证伪造",
            ),
            BlockerKind::Exported => ("this car has left China", "该车已出口"),
            BlockerKind::Certified => (
                "this car has a certificate, or has left under one, on that tenant's word alone. A permission revokes that certificate",
                "该车已有证书或已凭证出境，但仅为该租户自行记录。核准本案即撤销该证书",
            ),
            BlockerKind::Awarded => (
                "an authority has settled a dispute about this car in favour of that tenant",
                "主管机关已就该车的争议作出有利于该租户的决定",
            ),
            BlockerKind::Flood => ("this car has flood damage", "该车有泡水损伤"),
            BlockerKind::Fire => ("this car has fire damage", "该车有火烧损伤"),
            BlockerKind::StructuralDamage => {
                ("the structure of this car is damaged", "该车有结构损伤")
            }
            BlockerKind::FalseIdentity => (
                "the VIN or the engine number of this car is false",
                "该车的车辆识别代号或发动机号不实",
            ),
            BlockerKind::PassedByOtherBody => (
                "this car did not pass at one inspection body, and then passed at another",
                "该车在一家检测机构未通过，后在另一家通过",
            ),
            BlockerKind::PaperReport => (
                "the exporter entered the result from a report on paper",
                "检测结果由出口企业按纸质报告录入",
            ),
            BlockerKind::SharedFile => (
                "the file of the registration certificate or inspection report belongs to another car",
                "登记证书或检测报告的文件属于另一车辆",
            ),
            BlockerKind::OtherFacts => (
                "this car has other facts, which stand against its export",
                "该车曾以不利于出口的其他信息申报",
            ),
            BlockerKind::Alarm if self.is_customs_difference() => (
                "customs saw a car that differs from an earlier certificate of this car",
                "海关曾发现实车与该车此前的证书不符",
            ),
            BlockerKind::Alarm => (
                "an identifier or a reading of this car conflicts with another record",
                "该车的识别号码或里程与其他记录冲突",
            ),
            BlockerKind::BarredIdentifier => (
                "a barred car with another VIN has this car's engine number, battery id, plate or registration certificate number",
                "该车的发动机号、电池编码、号牌或登记证书编号与另一受限车辆相同",
            ),
        };
        BilingualSentence::new(en, zh)
    }

    /// Tells the exporter who can lift this blocker, and how.
    fn describe_remedy(&self) -> BilingualSentence {
        let (en, zh) = match (self.origin, self.is_stop) {
            _ if self.is_customs_difference() => (
                "An authority's officer decides.",
                "须由主管机关审核人员决定。",
            ),
            (BlockerOrigin::Authority, true) if self.kind == BlockerKind::RefusalProposed => (
                "An authority's officer decides.",
                "须由主管机关审核人员决定。",
            ),
            (BlockerOrigin::Authority, true) => (
                "Two officers of an authority can lift this with OverrideDecision.",
                "须由主管机关两名审核人员通过OverrideDecision解除。",
            ),
            (BlockerOrigin::Authority, false) => (
                "Ask the authority to lift its entry in the registry, then submit again.",
                "请主管机关在登记库中解除该记录后重新提交。",
            ),
            (BlockerOrigin::OwnTenant, true) => (
                "Attach a new document; then two officers can lift this with OverrideDecision.",
                "请补充新的单证，再由两名审核人员通过OverrideDecision解除。",
            ),
            (BlockerOrigin::OwnTenant, false) => (
                "Attach this car's own file and submit again; otherwise an officer decides.",
                "请上传本车的文件后重新提交；否则由人工决定。",
            ),
            (BlockerOrigin::OwnReports, _) if self.kind == BlockerKind::PaperReport => (
                "An authority's officer compares it with the file, and decides.",
                "须由主管机关审核人员核对文件后决定。",
            ),
            (BlockerOrigin::OwnReports, _) => (
                "Have the first body test the car again and submit again; otherwise an officer decides.",
                "请由原检测机构复检后重新提交；否则由人工决定。",
            ),
            (
                BlockerOrigin::OtherTenant
                | BlockerOrigin::Register
                | BlockerOrigin::UnorderedReport,
                _,
            ) => (
                "An authority's officer decides; in an installation without an authority, two officers of this tenant do, or one settles it in the history of the car.",
                "须由主管机关审核人员决定；未设主管机关的，由本租户两名审核人员共同决定，或由一人在车辆履历中核销。",
            ),
        };
        BilingualSentence::new(en, zh)
    }
}

/// Converts the registry's export bans and alarms for a vehicle into blockers. Bans that the tenant entered itself are left out,
/// because the rules judge them as facts.
pub fn find_registry_blockers(vehicle: Option<&VehicleEvidence>) -> Vec<ExportBlocker> {
    let Some(vehicle) = vehicle else {
        return Vec::new();
    };

    let bans = vehicle.export_bans.iter().filter_map(|ban| {
        let origin = match ban.origin {
            BanOrigin::Authority => BlockerOrigin::Authority,
            BanOrigin::AnotherTenant => BlockerOrigin::OtherTenant,
            BanOrigin::OwnTenant => return None,
        };
        let kind = match ban.kind {
            BanKind::Stolen => BlockerKind::Stolen,
            BanKind::Seized => BlockerKind::Seized,
            BanKind::Scrapped => BlockerKind::Scrapped,
            BanKind::FailedInspection => BlockerKind::FailedInspection,
            BanKind::Exported => BlockerKind::Exported,
            BanKind::FalseData => BlockerKind::FalseData,
            // These bans are copies of this service's stop orders, which are read directly because a copy can be outdated.
            BanKind::Refused | BanKind::Revoked => return None,
        };
        Some(ExportBlocker::new(format!("bar-{}", ban.id), kind, origin))
    });
    let alarms = vehicle
        .notices
        .iter()
        .filter(|notice| notice.is_hard_evidence)
        .filter_map(|notice| {
            let (kind, origin) = classify_registry_alarm(&notice.code)?;
            Some(ExportBlocker::new(notice.code.clone(), kind, origin))
        });

    bans.chain(alarms).collect()
}

/// The blocker that an alarm of the registry makes, if any. The alarm's code is its id.
pub(super) fn classify_registry_alarm(code: &str) -> Option<(BlockerKind, BlockerOrigin)> {
    if code == BARRED_IDENTIFIER_ALARM {
        Some((BlockerKind::BarredIdentifier, BlockerOrigin::Register))
    } else {
        code.ends_with("_ELSEWHERE")
            .then_some((BlockerKind::Alarm, BlockerOrigin::OtherTenant))
    }
}

/// Describes why these blockers invalidate the decision of a case, quoting the most severe one. `None` if officers have waived
/// them all.
pub fn change_caused_by_blockers(
    case: &Case,
    mut blockers: Vec<ExportBlocker>,
) -> Option<ChangeAfterDecision> {
    blockers.retain(|blocker| !case.has_waived_blocker(blocker));

    let refusing = blockers.iter().find(|blocker| blocker.refuses_export());
    let gravest = refusing.or(blockers.first())?;
    let text = gravest.to_reason(case).rule.en;
    Some(ChangeAfterDecision {
        bans_export: gravest.refuses_export(),
        blockers,
        ..ChangeAfterDecision::question(Ground::Blocker { text })
    })
}

impl Case {
    /// Returns true if people have decided that this blocker does not keep the car in China.
    pub fn has_waived_blocker(&self, blocker: &ExportBlocker) -> bool {
        !blocker.refuses_export() && self.officer_answers.waived_blockers().contains(&blocker.id)
    }
}
