//! The checks after each step, and the fresh submission that ends a round.

use serde_json::{Value, json};

use super::Round;
use super::actions::{Action, Step};
use super::calls::Exchange;
use crate::platform::{AUTHORITY, CUSTOMS, EXPORTER, OWN_OFFICER, Person, refusal_of, text};
use crate::rights::parties::OUTSIDE_OFFICER;

/// The fields of a vehicle that the actions change, and that no background worker does.
const VEHICLE_FIELDS: [&str; 5] = [
    "steering",
    "brand",
    "statusLetters",
    "deregistered",
    "transfer",
];
const CASE_FIELDS: [&str; 3] = ["documents", "mandates", "override"];

impl Round {
    pub(super) fn check_is_valid_call(exchange: &Exchange) {
        let is_invalid = exchange.has_server_error || exchange.received.contains("INVALID_FIELDS");
        assert!(!is_invalid, "the call is not valid: {}", exchange.received);
    }

    pub(super) fn check_no_secret_is_shown(&self, person: Person, exchange: &Exchange) {
        for secret in self.model.secrets_from(person) {
            let is_shown = exchange.received.contains(secret) && !exchange.sent.contains(secret);
            assert!(
                !is_shown,
                "{secret} was read without the right: {}",
                exchange.received
            );
        }
    }

    async fn read_holders_records(&self) -> Value {
        let platform = &self.platform;
        let vehicle = platform.get(EXPORTER, &platform.vehicle_path("")).await;
        let case = platform.case().await;
        let inspections = platform.get(OWN_OFFICER, "/v1/inspections").await;

        json!({
            "vehicle": VEHICLE_FIELDS.map(|field| &vehicle[field]),
            "case": CASE_FIELDS.map(|field| &case[field]),
            "inspections": inspections,
        })
    }

    /// Makes a call that must be refused, and must change nothing.
    pub(super) async fn call_without_right(&mut self, step: Step) -> Exchange {
        let records_before = self.read_holders_records().await;

        let exchange = self.call(step).await;

        assert!(
            !exchange.is_accepted(),
            "a call without the right was accepted: {}",
            exchange.received
        );
        assert_eq!(
            self.read_holders_records().await,
            records_before,
            "a refused call changed a record"
        );
        exchange
    }

    pub(super) async fn check_findings_stand(&self) {
        let shown = self.platform.findings().await;
        for kind in self.model.standing_findings() {
            let is_shown = shown.iter().any(|finding| finding.starts_with(kind));
            assert!(is_shown, "the finding {kind} is gone: {shown:?}");
        }
    }

    /// At most one certificate is in force or used, and none is valid where the car is banned.
    pub(super) async fn check_certificates(&self) {
        let path = format!("/v1/certificates?vin={}", self.platform.vin());
        let mut standing = 0;

        for officer in [OWN_OFFICER, OUTSIDE_OFFICER] {
            let list = self.platform.get(officer, &path).await;
            for found in list["certificates"].as_array().into_iter().flatten() {
                let state = text(&found["certificate"]["state"]);
                if ["STATE_REVOKED", "STATE_SUPERSEDED"].contains(&state) {
                    continue;
                }
                standing += 1;
                if self.model.is_banned_in(officer.tenant) {
                    self.check_is_not_valid(text(&found["certificate"]["certificateId"]))
                        .await;
                }
            }
        }

        assert!(standing <= 1, "the car has {standing} certificates");
    }

    /// The certificate does not verify at once, the background worker suspends it, and customs
    /// cannot reserve it.
    async fn check_is_not_valid(&self, certificate_id: &str) {
        let path = format!("/v1/certificates/{certificate_id}");
        let qr_text = self.platform.get(CUSTOMS, &path).await["qrText"].take();
        let request = json!({ "qrText": qr_text });
        let verified = self
            .platform
            .post(CUSTOMS, "/v1/certificates:verify", request)
            .await;
        assert_ne!(verified["verdict"], "VERDICT_VALID", "{verified}");

        self.platform
            .wait_for(CUSTOMS, &path, |certificate| {
                certificate["state"] != "STATE_LIVE"
            })
            .await;

        let movement = json!({ "movement": "940220260000000002" });
        let reservation = self
            .platform
            .try_post(CUSTOMS, &format!("{path}:reserve"), movement)
            .await;
        assert_ne!(
            refusal_of(&reservation),
            "",
            "a banned car has a valid certificate"
        );
    }

    pub(super) async fn has_live_certificate(&self) -> bool {
        let case = self.platform.case().await;
        case["state"] == "CASE_STATE_CERTIFIED" && case["suspendedBecause"].is_null()
    }

    /// Closes the holder's case and submits the car afresh. That must not refuse a car whose certificate was valid, and it
    /// must refuse a car that the model calls banned.
    pub(super) async fn check_against_fresh_submission(&mut self) {
        let was_valid = refusal_of(&self.platform.reserve().await).is_empty();
        println!("a fresh submission; the certificate was valid: {was_valid}");
        self.close_case().await;

        for action in [Action::OpenCase, Action::Submit] {
            let step = Step {
                person: EXPORTER,
                action,
            };
            if !self.play(step).await {
                assert!(
                    !was_valid,
                    "a car that cannot be submitted had a valid certificate"
                );
                return;
            }
        }

        let case = self.platform.case().await;
        let is_refused = case["state"] == "CASE_STATE_REFUSED";
        let reasons = &case["decision"]["reasons"];
        assert!(
            !(was_valid && is_refused),
            "a refused car had a valid certificate: {reasons}"
        );
        assert!(
            is_refused || !self.model.is_banned_in(EXPORTER.tenant),
            "a banned car is not refused: {reasons}"
        );
    }

    /// Ends the case without stopping the car: one of the two calls fits its state.
    async fn close_case(&self) {
        let platform = &self.platform;
        let revocation = json!({ "reason": "the case is opened again", "clericalError": true });
        let withdrawal = json!({ "reason": "the case is opened again" });

        platform
            .try_post(EXPORTER, &platform.case_path(":withdraw"), withdrawal)
            .await;
        platform
            .try_post(
                AUTHORITY,
                &platform.certificate_path(":invalidate").await,
                revocation,
            )
            .await;
    }
}
