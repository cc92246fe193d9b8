//! Every method that changes something is an action of the seeded test, or is exempt for a reason.

use std::collections::BTreeSet;

use super::actions::ACTIONS;

const PACKAGES: [&str; 3] = [
    "tongguan.registry.v1",
    "tongguan.inspection.v1",
    "tongguan.clearance.v1",
];

/// Why a method cannot hide a defect, and the methods for which that holds.
const EXEMPT: [(&str, &[&str]); 14] = [
    (
        "every round plays it on the way to a certificate",
        &["FormLicenceBatches", "SubmitLicenceBatch", "RecordLicence"],
    ),
    (
        "it is a person's decision, which the oracle allows",
        &[
            "DecideCase",
            "OverrideDecision",
            "DropOverrideProposal",
            "DismissFindings",
            "ResolveAnomaly",
            "LiftBar",
            "LiftEncumbrance",
            "AmendCertificate",
            "RecordExporterStanding",
        ],
    ),
    (
        "it only adds something against a car",
        &[
            "RecordEncumbrance",
            "EnterBar",
            "SuspendBody",
            "ReopenHistoryEntry",
        ],
    ),
    (
        "it stores a vehicle as BatchRegisterVehicles does",
        &["RegisterVehicle", "ImportVehicles"],
    ),
    (
        "it stores a report as SubmitInspection does",
        &["BatchSubmitInspections", "SubmitInspectionDraft"],
    ),
    (
        "it opens a further case of the same VIN, as OpenCase and BatchMoveCars do",
        &["BatchAddCars", "ReplaceCompanyCode"],
    ),
    (
        "it replaces a document as BatchAttachScans does",
        &["AttachPaperScan"],
    ),
    (
        "it changes only what the next judgement reads about the company or the sale",
        &["SaveCompany", "UpdateContract"],
    ),
    (
        "it changes the licence application, and the car is judged again before its certificate",
        &[
            "AddToLicenceBatch",
            "CancelLicenceBatch",
            "RemoveFromLicenceBatch",
            "ReportLicence",
            "CorrectLicenceNumber",
            "CorrectReportedLicence",
            "AmendLicence",
            "AmendReportedLicence",
            "TakeBackLicence",
        ],
    ),
    (
        "it needs a certificate, and issues none",
        &[
            "CheckExportDeclaration",
            "ReserveExportDeclaration",
            "ClearExportDeclaration",
            "CancelExportReservation",
            "RecordDeclarationExit",
            "ConsumeCertificate",
            "ReleaseReservation",
            "CorrectDeclaration",
            "UndoUse",
            "RecordExit",
            "CorrectExit",
            "TakeBackExit",
            "RecordArrival",
            "TakeBackArrival",
            "ReportImport",
            "BatchReportExits",
            "BatchReportDeregistrations",
            "CorrectReportedExit",
            "BatchTakeBackExits",
            "CorrectDeregistration",
            "BatchTakeBackDeregistrations",
        ],
    ),
    (
        "it changes who may act, which the tests of rights play",
        &[
            "RegisterBody",
            "UpdateBody",
            "ConfirmMandate",
            "RevokeMandate",
            "RecordMandate",
            "DeclareNoAuthority",
        ],
    ),
    (
        "only the operator calls it, and what was typed from the erased papers stays",
        &["ErasePerson", "EraseDocumentFile", "BatchEraseBuyers"],
    ),
    (
        "only services call it, to copy their own records",
        &["RecordBars"],
    ),
    (
        "it writes nothing that the judgement reads",
        &[
            "ReadOwner",
            "WatchVehicles",
            "WatchInspections",
            "WatchCases",
            "SaveInspectionDraft",
            "UploadEvidence",
            "BatchRequestInspections",
            "PrintPaper",
            "IssuePaper",
            "VoidPaper",
            "SetPaperValues",
            "CreateSubscription",
            "DeleteSubscription",
            "CreateBuyerLink",
            "WithdrawBuyerLink",
            "HandOverBuyerLinks",
        ],
    ),
];

#[test]
fn every_mutating_method_is_an_action_or_exempt() {
    let mutating: BTreeSet<String> = tongguan_api::descriptors()
        .services()
        .filter(|service| PACKAGES.contains(&service.package_name()))
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .filter(tongguan_rpc::has_side_effects)
        .map(|method| method.name().to_owned())
        .collect();

    let played = ACTIONS
        .iter()
        .flat_map(|(_, methods)| *methods)
        .chain(super::observers::METHODS);
    let exempt = EXEMPT.iter().flat_map(|(_, methods)| *methods);
    let covered: BTreeSet<String> = played.chain(exempt).map(ToString::to_string).collect();

    let differences: Vec<_> = mutating.symmetric_difference(&covered).collect();
    assert!(
        differences.is_empty(),
        "make {differences:?} an action, or say why it cannot hide a defect"
    );
}
