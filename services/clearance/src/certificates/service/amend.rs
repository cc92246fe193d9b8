//! Replaces a live certificate with one that describes the car as it is now, for example repainted.

use time::{Date, OffsetDateTime};
use tongguan_access::Caller;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::{FieldFault, day_in_china};
use uuid::Uuid;

use super::Certificates;
use super::issue::{ApprovedCar, SigningRequest};
use super::requests::AmendRequest;
use super::standing::CertifiedCar;
use crate::cases::store::AuditEvent;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::calendar::end_of_day_in_china;
use crate::domain::cases::judgement::StaleJudgement;
use crate::domain::cases::{Case, Event};
use crate::domain::certificates::amendment::{AmendingOfficer, amend_case};
use crate::error::Error;

impl Certificates {
    /// Issues a certificate that supersedes a live one, with the vehicle's current data and optionally an earlier last day.
    pub(crate) async fn amend_certificate(
        &self,
        caller: &Caller,
        request: AmendRequest,
    ) -> Result<IssuedCertificate, Error> {
        self.reissue_certificate(caller, request, None).await
    }

    /// Judges the car of a certificate, and fails for whatever would stop this caller from reissuing it.
    pub(crate) async fn ensure_can_be_reissued(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<(), Error> {
        let approval = self.approve_or_suspend(caller, id).await?;
        let old = self.get_certificate(caller, id).await?;
        old.state.ensure_live()?;

        let mut case = self.cases.get_case(caller, old.case).await?;
        let approval = approval.ok_or(StaleJudgement)?;
        amend_case(&approval, &mut case, &self.amending_officer(caller))?;
        choose_expiry(
            &case,
            old.expires_at,
            None,
            self.callers.change_context(caller).at,
        )?;
        Ok(())
    }

    fn amending_officer(&self, caller: &Caller) -> AmendingOfficer {
        AmendingOfficer {
            subject: caller.subject.clone(),
            authority: caller
                .is_authority_officer(&self.config.authorities)
                .then(|| caller.home_tenant().clone()),
        }
    }

    /// Supersedes a live certificate with one that has the corrected number of its licence.
    pub(crate) async fn reissue_with_licence_number(
        &self,
        caller: &Caller,
        id: Uuid,
        number: &str,
    ) -> Result<(), Error> {
        let request = AmendRequest {
            request_id: String::new(),
            certificate_id: id,
            reason: format!("the licence number is {number}"),
            valid_until: None,
        };
        self.reissue_certificate(caller, request, Some(number.to_owned()))
            .await
            .map(drop)
    }

    async fn reissue_certificate(
        &self,
        caller: &Caller,
        request: AmendRequest,
        licence_number: Option<String>,
    ) -> Result<IssuedCertificate, Error> {
        let correct_licence = move |case: &mut Case| {
            if let Some((licence, number)) = case.licence.as_mut().zip(licence_number.as_ref()) {
                licence.number.clone_from(number);
            }
        };
        let AmendRequest {
            request_id,
            certificate_id: id,
            reason,
            valid_until,
        } = request;

        let context = self.callers.change_context(caller);
        let hashed_fields = (id, &reason, valid_until);
        let idempotency = self.callers.idempotent_request(
            caller,
            "AmendCertificate",
            &request_id,
            &hashed_fields,
        );

        let car = self.judge_usable_certificate(caller, id).await?;
        let approval = car
            .as_ref()
            .map(CertifiedCar::find_approval)
            .transpose()?
            .flatten();
        let old = self.get_certificate(caller, id).await?;
        if let Err(refusal) = old.state.supersede(id) {
            // A repeated request finds the old certificate superseded, and its own answer stored.
            let stored = self.case_store.find_stored_response(&idempotency).await?;
            return stored.ok_or_else(|| refusal.into());
        }
        let mut case = self.cases.get_case(caller, old.case).await?;
        case.ensure_allows(Event::Amend)?;
        let approval = approval.ok_or(StaleJudgement)?;

        let officer = self.amending_officer(caller);
        amend_case(&approval, &mut case, &officer)?;
        correct_licence(&mut case);
        // Only this copy of the case, from which the certificate is made, gets the new last day.
        if let Some(decision) = &mut case.decision {
            decision.ship_by = decision.ship_by.into_iter().chain(approval.ship_by()).min();
        }
        let expires_at = choose_expiry(&case, old.expires_at, valid_until, context.at)?;

        let current_decision = car.and_then(|car| car.judged).and_then(|judged| {
            self.judge
                .build_current_decision(&caller.tenant, &case, &judged)
        });
        let approved = ApprovedCar {
            approval: approval.clone(),
            current_decision: current_decision.map(Box::new),
        };
        let request = SigningRequest {
            case: &case,
            approved: &approved,
            expires_at,
        };
        let signed = self
            .sign_certificates(&[request])
            .await?
            .pop()
            .flatten()
            .ok_or_else(|| {
                tongguan_storage::Error::corrupt("cases.body", "no certificate can be made of it")
            })?;
        let log = self.issuer.log_head().await?;

        let change = |stored_case: &mut Case| {
            amend_case(&approval, stored_case, &officer)?;
            correct_licence(stored_case);
            let event = Self::certify_case(&signed.issued, Event::Amend, stored_case)?;
            Ok(AuditEvent {
                reason: format!("{}: {reason}", event.reason),
                ..event
            })
        };

        self.store
            .replace_certificate(&idempotency, &context, &signed, id, &change, &log)
            .await
    }
}

/// The end of the requested day or, without one, that of the replaced certificate. Fails if it is over, or beyond a limit.
fn choose_expiry(
    case: &Case,
    replaced_end: OffsetDateTime,
    requested_day: Option<Date>,
    now: OffsetDateTime,
) -> Result<OffsetDateTime, Error> {
    let latest_end = case.certificate_expiry().unwrap_or(replaced_end);
    let end = requested_day
        .map_or(replaced_end, end_of_day_in_china)
        .min(latest_end);

    if end <= now {
        let problem = match case.certificate_expiry_day_and_limit() {
            Some((last, limit)) if end_of_day_in_china(last) == end => {
                format!("is over already: {} ended on {last}", limit.description())
            }
            _ => "is over already".to_owned(),
        };
        return Err(Error::invalid_field(
            "valid_until",
            FieldFault::in_past(
                day_in_china(end - time::Duration::SECOND),
                day_in_china(now),
                problem,
            ),
        ));
    }
    ensure_validity_within_limit(case, replaced_end, requested_day)?;
    Ok(end)
}

/// Fails if the amended certificate cannot last until the requested day or, without one, as long as the certificate that it
/// replaces.
fn ensure_validity_within_limit(
    case: &Case,
    replaced_end: OffsetDateTime,
    requested_day: Option<Date>,
) -> Result<(), Invalid> {
    let Some((last, limit)) = case.certificate_expiry_day_and_limit() else {
        return Ok(());
    };

    let mut violations = Violations::default();
    let requested_end = requested_day.map_or(replaced_end, end_of_day_in_china);
    violations.check(requested_end <= end_of_day_in_china(last), "valid_until", || {
        let limit = limit.description();
        match requested_day {
            Some(day) => FieldFault::too_late(
                last,
                format!("is {day}, and {limit} ends on {last}: that day is the latest"),
            ),
            None => FieldFault::too_late(
                last,
                format!("is missing: {limit} ends on {last}, before the certificate that is replaced; state that day or an earlier one"),
            ),
        }
    });
    violations.finish()
}
