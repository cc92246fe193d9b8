//! Converts enums whose variants have the same names in the protocol and in the domain.

use tongguan_api::common::v1 as common;
use tongguan_api::inspection::v1::{
    self as pb, accreditation, anomaly, body_key, catalogue_item, finding, inspection,
};
use tongguan_rpc::convert_enum;

use crate::domain::anomaly::AnomalyKind;
use crate::domain::catalogue::{ItemKind, ItemRequirement};
use crate::domain::inspection::InspectionState;
use crate::domain::inspection_body::AccreditationScheme;
use crate::domain::report::FindingResult;
use crate::domain::review::ReviewState;
use crate::domain::signing_key::SignatureAlgorithm;
use crate::domain::vehicle::{Category, Fuel, Powertrain};
use crate::domain::verdict::{ItemVerdict, Verdict};

convert_enum!(Category, common::VehicleCategory { M1 M2 M3 N1 N2 N3 O1 O2 O3 O4 });
convert_enum!(Powertrain, common::Powertrain { Ice Hev Phev Erev Bev Fcev None });
convert_enum!(Fuel, common::Fuel { Petrol Diesel Cng Lng Lpg Methanol Hydrogen });
convert_enum!(Verdict, pb::Verdict { Passed PassedWithWarnings Referred Failed } only_sent DamageFound);
convert_enum!(ItemVerdict, pb::ItemVerdict { Pass Warn Refer Fail Recorded NotApplicable });
convert_enum!(ItemKind, catalogue_item::Kind { Measured Checked Recorded });
convert_enum!(ItemRequirement, catalogue_item::Presence { Mandatory Expected Optional });
convert_enum!(InspectionState, inspection::State { Current Withdrawn Superseded });
convert_enum!(AccreditationScheme, accreditation::Scheme { Cma Cnas CommodityInspection });
convert_enum!(SignatureAlgorithm, body_key::Algorithm { Es256 Ed25519 });
convert_enum!(FindingResult, finding::Result { Conforming Nonconforming NotApplicable });
convert_enum!(ReviewState, anomaly::State { Open Confirmed Dismissed });
convert_enum!(AnomalyKind, anomaly::Kind {
    ImpossiblePace AllPass ClonedValues OdometerWentBack EvidenceReused VerdictMismatch VehicleMismatch BodySuspended
    PhotoDuplicate FailureTakenBack CorrectedInSuspension ItemsReferred
});
