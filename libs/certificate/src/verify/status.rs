//! The status of a certificate, from the issuer's live answer or from a signed status list.

use crate::record::Record;
use crate::status::{Status, StatusList};
use crate::values::Timestamp;
use crate::verify::report::{CheckResult, Reason};
use crate::verify::{CLOCK_TOLERANCE, Live, Side, VerifyOptions};

/// Details of a good status, or the reason for a bad one.
type StatusResult = Result<Option<Reason>, Reason>;

/// Result of the status checks.
pub(super) struct StatusAssessment {
    pub(super) status: StatusResult,
    /// Whether the status is fresh; `None` without a status.
    pub(super) freshness: Option<CheckResult>,
    /// False if the car cannot have left China under the certificate so far.
    pub(super) may_have_left: bool,
}

/// Judges whether the certificate is revoked, used or the like: by the issuer's live answer if there is one, else by the signed
/// status list.
pub(super) fn assess_status(
    options: &VerifyOptions<'_>,
    record: &Record,
    now: Timestamp,
) -> StatusAssessment {
    if let Some(live) = options.live {
        return StatusAssessment {
            status: check_status_from_issuer(live, options.side, now),
            freshness: Some(Ok(())),
            may_have_left: matches!(live, Live::Used | Live::Exported { .. }),
        };
    }

    let Some(list) = options.status else {
        return StatusAssessment {
            status: Err(Reason::StatusUnavailable),
            freshness: None,
            may_have_left: true,
        };
    };

    let listed = if list.name() == record.status.list {
        list.get(record.status.index)
            .ok_or(Reason::StatusIndexOutside)
    } else {
        Err(Reason::StatusOfOtherList)
    };
    StatusAssessment {
        status: listed.and_then(|status| check_status_from_list(status, options.side)),
        freshness: Some(check_list_freshness(list, options.max_age, now)),
        // Only a list that was issued after the certificate expired, and still shows it unused, says that no exit is on record.
        may_have_left: listed != Ok(Status::Valid) || list.issued_at() < record.expires_at,
    }
}

/// Fails if the status list is dated in the future, is past its own expiry, or is older than `max_age` seconds.
fn check_list_freshness(list: &StatusList, max_age: Option<u64>, now: Timestamp) -> CheckResult {
    let is_too_old = |max_seconds: u64| {
        let max_seconds = i64::try_from(max_seconds).unwrap_or(i64::MAX);
        now.seconds().saturating_sub(list.issued_at().seconds()) > max_seconds
    };

    if list.issued_at() > now.plus(CLOCK_TOLERANCE) {
        Err(Reason::ClockDisagrees)
    } else if list.fresh_until() <= now || max_age.is_some_and(is_too_old) {
        Err(Reason::StatusStale)
    } else {
        Ok(())
    }
}

/// Judges the status that a status list gives, for the side of the border where the car is.
fn check_status_from_list(status: Status, side: Side) -> StatusResult {
    match (status, side) {
        (Status::Revoked, _) => Err(Reason::Revoked),
        (Status::Suspended, _) => Err(Reason::Suspended),
        (Status::Valid, Side::Export) => Ok(None),
        (Status::Used, Side::Export) => Err(Reason::Used),
        // The list has one value for exported and presented certificates, and may be older than the export.
        (Status::Used, Side::Import) => Err(Reason::ExportedOrPresented),
        (Status::Valid, Side::Import) => Err(Reason::ExportNotListed),
    }
}

/// Judges the status that the issuer's service gives, for the side of the border where the car is. A used certificate stops a car
/// in China, but abroad it shows a lawful export.
fn check_status_from_issuer(live: Live, side: Side, now: Timestamp) -> StatusResult {
    match (live, side) {
        (Live::Superseded { .. }, _) => Err(Reason::Superseded),
        (Live::Suspended, _) => Err(Reason::Suspended),
        (Live::Revoked, _) => Err(Reason::Revoked),
        (Live::Unused, Side::Export) => Ok(None),
        // The reservation has run out.
        (Live::Reserved { until }, Side::Export) if until <= now => Ok(None),
        (Live::Reserved { .. }, Side::Export) => Err(Reason::Reserved),
        (Live::Used | Live::Exported { .. }, Side::Export) => Err(Reason::Used),
        (Live::Unused | Live::Reserved { .. }, Side::Import) => Err(Reason::NotExported),
        (Live::Used, Side::Import) => Err(Reason::ExportedOrPresented),
        (Live::Exported { presented, .. }, Side::Import) => match presented {
            // The certificate was already shown on arrival, and must not admit a second car.
            Some(_) => Err(Reason::Presented),
            None => Ok(Some(Reason::Exported)),
        },
    }
}
