//! Slips in the decision, the licence, the certificate and the steps at both borders.

use serde_json::{Value, json};

use super::super::car::{date, next_number};
use super::slip::{Slip, slip};
use super::twin::Installation::{OnePerson, WithAuthority};
use super::twin::{CUSTOMS_ABROAD, REASON, Twin};
use super::way::Stage::{Applied, Exited, Finished, Licensed, Ready, Used};
use crate::platform::{AUTHORITY, CUSTOMS, EXPORTER, text, today};

pub(super) fn list() -> Vec<Slip> {
    vec![
        slip!("an officer's decision", refuse_wrong_car)
            .at(&[Ready])
            .leaves(
                &[
                    "sources.decidedBy",
                    "decision.outcome",
                    "decision.reasons[OVERRIDDEN]",
                ],
                "officers made the decision in force",
            ),
        slip!("an officer's decision", propose_to_refuse_wrong_car).at(&[Ready, Applied]),
        slip!("a returned application", return_wrong_application).at(&[Applied]),
        slip!("a licence that an officer recorded", mistype_licence_number)
            .made_at(Applied, &[Licensed]),
        slip!(
            "a licence that an officer recorded",
            enter_other_batchs_licence
        )
        .made_at(Applied, &[Licensed])
        .in_short_form(),
        slip!(
            "a licence that the exporter reported",
            mistype_licence_number
        )
        .made_at(Applied, &[Licensed])
        .on(&[OnePerson]),
        slip!(
            "a licence that the exporter reported",
            enter_other_batchs_licence
        )
        .made_at(Applied, &[Licensed])
        .on(&[OnePerson]),
        slip!("an amended certificate", shorten_certificate).at(&[Licensed]),
        slip!("a revocation", revoke_wrong_certificate).at(&[Licensed, Used, Exited]),
        slip!(
            "a comparison with the car",
            mistype_engine_and_compare_again
        )
        .at(&[Licensed, Used]),
        slip!("a comparison with the car", mistype_engine_and_settle)
            .made_at(Used, &[Used, Finished, Exited])
            .in_short_form(),
        slip!("a reservation", reserve_wrong_certificate).at(&[Licensed]),
        slip!("the use of a certificate", mistype_declaration).made_at(Licensed, &[Used, Exited]),
        slip!("the use of a certificate", use_wrong_certificate).at(&[Licensed]),
        slip!("an exit that customs recorded", mistype_port).made_at(Used, &[Exited, Finished]),
        slip!("an exit that customs recorded", enter_exit_of_wrong_car).at(&[Licensed]),
        slip!(
            "an exit that the exporter reported",
            mistype_reported_declaration
        )
        .made_at(Licensed, &[Exited, Finished])
        .on(&[OnePerson]),
        slip!(
            "an exit that the exporter reported",
            enter_exit_of_wrong_car
        )
        .at(&[Licensed])
        .on(&[OnePerson]),
        slip!("a deregistration of a case", mistype_deregistration).made_at(Exited, &[Finished]),
        slip!("a deregistration of a case", deregister_wrong_car)
            .at(&[Exited])
            .on(&[WithAuthority, OnePerson]),
        slip!("an arrival", record_arrival_of_car_in_china)
            .at(&[Licensed])
            .on(&[WithAuthority, OnePerson])
            .in_short_form(),
        slip!("the result of an import", report_refusal).made_at(Exited, &[Finished]),
    ]
}

async fn refuse_wrong_car(twin: &mut Twin<'_>) {
    twin.override_as_pair("OUTCOME_REFUSED").await;
    twin.override_as_pair("OUTCOME_READY").await;
}

async fn propose_to_refuse_wrong_car(twin: &mut Twin<'_>) {
    let proposal =
        json!({ "outcome": "OUTCOME_REFUSED", "reason": "its papers seem to be forged" });
    twin.post_as(AUTHORITY, &twin.case_path(":override"), proposal)
        .await;
    twin.go_on().await;

    let path = twin.case_path(":dropOverrideProposal");
    twin.post_as(AUTHORITY, &path, json!({ "reason": REASON }))
        .await;
}

async fn return_wrong_application(twin: &mut Twin<'_>) {
    let reason = json!({ "reason": "the contract lacks its seal" });
    twin.post_as(AUTHORITY, &twin.batch_path(":return").await, reason)
        .await;
}

async fn mistype_licence_number(twin: &mut Twin<'_>) {
    twin.enter_licence(&format!("26-65-{:06}", next_number()))
        .await;
    twin.issue_papers().await;

    let (caller, verb) = match twin.installation {
        WithAuthority => (AUTHORITY, ":correctLicenceNumber"),
        OnePerson => (EXPORTER, ":correctReportedLicence"),
    };
    let request = json!({ "licenceNumber": twin.licence_number() });
    twin.post_as(caller, &twin.batch_path(verb).await, request)
        .await;
    twin.issue_papers().await;
}

async fn enter_other_batchs_licence(twin: &mut Twin<'_>) {
    twin.enter_licence(&format!("26-65-{:06}", next_number()))
        .await;
    twin.issue_papers().await;

    let caller = match twin.installation {
        WithAuthority => AUTHORITY,
        OnePerson => EXPORTER,
    };
    let path = twin.batch_path(":takeBackLicence").await;
    twin.post_as(caller, &path, json!({ "reason": REASON }))
        .await;
}

async fn shorten_certificate(twin: &mut Twin<'_>) {
    let right = twin.read_car().await["certificateLastDay"].take();
    for last_day in [date(2026, 3, 21), right] {
        let request = json!({ "reason": REASON, "validUntil": last_day });
        twin.post_as(AUTHORITY, &twin.certificate_path(":amend").await, request)
            .await;
    }
}

/// The car is still in China, also if its exit is recorded.
async fn revoke_wrong_certificate(twin: &mut Twin<'_>) {
    let certificate = twin.certificate_path("").await;
    let revocation = json!({ "reason": "its papers seem to be forged", "afterUse": twin.corrected_at > Licensed });
    twin.post_as(AUTHORITY, &format!("{certificate}:invalidate"), revocation)
        .await;

    if twin.corrected_at == Used {
        twin.post_as(
            CUSTOMS,
            &format!("{certificate}:undoUse"),
            json!({ "reason": REASON }),
        )
        .await;
    } else if twin.corrected_at == Exited {
        twin.undo_exit().await;
    }
    twin.override_as_pair("OUTCOME_READY").await;
    twin.move_to(&twin.contract_id.clone()).await;
    twin.number = next_number();
}

async fn mistype_engine_and_compare_again(twin: &mut Twin<'_>) {
    twin.compare_engine("ZZ999999").await;
    twin.compare_engine(text(&twin.data["vehicle"]["engine_number"]))
        .await;
}

async fn mistype_engine_and_settle(twin: &mut Twin<'_>) {
    twin.compare_engine("ZZ999999").await;
    twin.go_on().await;

    let entry = twin.find_entry(AUTHORITY, "DIFFERENCE").await;
    let request = json!({ "entryId": entry["entryId"], "reason": REASON });
    twin.post_as(AUTHORITY, &twin.case_path("/history:settle"), request)
        .await;
}

async fn reserve_wrong_certificate(twin: &mut Twin<'_>) {
    let mut request = twin.reserve(invent_reservation()).await;
    request["reason"] = json!(REASON);
    twin.post_as(CUSTOMS, &twin.certificate_path(":release").await, request)
        .await;
}

async fn mistype_declaration(twin: &mut Twin<'_>) {
    let wrong = invent_declaration();
    twin.clear(&wrong).await;
    if twin.corrected_at == Exited {
        twin.enter_exit(&wrong).await;
    }

    let request = json!({ "declarationNumber": twin.declaration_number(), "reason": REASON });
    let path = twin.certificate_path(":correctDeclaration").await;
    twin.post_as(CUSTOMS, &path, request).await;
}

async fn use_wrong_certificate(twin: &mut Twin<'_>) {
    twin.clear_with(invent_reservation()).await;
    let path = twin.certificate_path(":undoUse").await;
    twin.post_as(CUSTOMS, &path, json!({ "reason": REASON }))
        .await;
}

async fn mistype_port(twin: &mut Twin<'_>) {
    let exit = json!({ "date": today(), "port": "阿拉山口", "declarationNumber": twin.declaration_number() });
    twin.post_as(CUSTOMS, &twin.case_path(":recordExit"), exit)
        .await;
    twin.go_on().await;

    let request = json!({ "port": "霍尔果斯", "reason": REASON });
    twin.post_as(CUSTOMS, &twin.case_path(":correctExit"), request)
        .await;
}

async fn enter_exit_of_wrong_car(twin: &mut Twin<'_>) {
    twin.export_under_other_declaration().await;
    twin.undo_exit().await;
}

async fn mistype_reported_declaration(twin: &mut Twin<'_>) {
    twin.export_under_other_declaration().await;
    twin.go_on().await;

    let request = json!({ "declarationNumber": twin.declaration_number() });
    twin.post(&format!("/v1/cars/{}:correctExit", twin.case_id), request)
        .await;
}

async fn mistype_deregistration(twin: &mut Twin<'_>) {
    twin.report_import("IMPORT_OUTCOME_ACCEPTED").await;
    twin.deregister("ZX-2026-1000").await;

    let path = format!("/v1/cars/{}:correctDeregistration", twin.case_id);
    twin.post(&path, json!({ "document": "ZX-2026-0001" }))
        .await;
}

async fn deregister_wrong_car(twin: &mut Twin<'_>) {
    twin.deregister("ZX-2026-1000").await;
    twin.post("/v1/cars:batchTakeBackDeregistrations", twin.select())
        .await;
}

/// Both borders go by the ship's papers, but the car was shut out.
async fn record_arrival_of_car_in_china(twin: &mut Twin<'_>) {
    twin.export_under_other_declaration().await;
    let presented = json!({ "qrText": twin.read_qr_text().await });
    twin.post_as(CUSTOMS_ABROAD, "/v1/certificates:recordArrival", presented)
        .await;

    twin.undo_arrival().await;
    twin.undo_exit().await;
}

async fn report_refusal(twin: &mut Twin<'_>) {
    twin.report_import("IMPORT_OUTCOME_REFUSED").await;
    twin.deregister("ZX-2026-0001").await;
    twin.report_import("IMPORT_OUTCOME_ACCEPTED").await;
}

fn invent_declaration() -> String {
    format!("22012026{:010}", next_number())
}

/// A reservation with the values of another car's declaration.
fn invent_reservation() -> Value {
    json!({ "movement": invent_declaration(), "customsOffice": "阿拉山口海关", "uniqueConsignmentReference": "UCR-1" })
}

impl Twin<'_> {
    async fn compare_engine(&self, number: &str) {
        let request = json!({ "seen": { "engineTail": number } });
        self.post_as(CUSTOMS, &self.certificate_path(":check").await, request)
            .await;
    }

    async fn export_under_other_declaration(&self) {
        let reservation = invent_reservation();
        let declaration = text(&reservation["movement"]).to_owned();
        if self.installation == WithAuthority {
            self.clear_with(reservation).await;
        }
        self.enter_exit(&declaration).await;
    }
}
