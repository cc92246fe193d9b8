//! Whose a reservation is.

use tongguan_access::Caller;
use tongguan_vocabulary::Tenant;

use crate::certificates::store::IssuedCertificate;
use crate::domain::certificates::certificate::{CertificateState, Reservation};

const CUSTOMS_SCOPE: &str = "clearance.customs";

/// The name under which this officer reserves: the organisation, or else the officer's own.
pub(super) fn holder_name(caller: &Caller) -> &str {
    caller.organisation.as_deref().unwrap_or(&caller.subject)
}

/// With the tenant, because any tenant can give its people the name of another office.
pub(super) fn office_name(caller: &Caller) -> String {
    format!("{}/{}", caller.home_tenant(), holder_name(caller))
}

/// The reservation of a certificate of the tenant `owner`, if the caller's office holds it.
pub(super) fn find_own_reservation<'a>(
    issued: &'a IssuedCertificate,
    owner: &Tenant,
    caller: &Caller,
    authorities: &[Tenant],
) -> Option<&'a Reservation> {
    let CertificateState::Reserved { reservation } = &issued.state else {
        return None;
    };

    // Any tenant can give its people the name of another office, so the name alone proves nothing.
    let may_have_reserved = if issued.border.is_moved_by_authority {
        caller.is_authority_officer(authorities)
    } else {
        caller.home_tenant() == owner
    };
    let has_same_name = reservation.organisation == caller.organisation.is_some()
        && reservation.holder == holder_name(caller);

    (caller.scopes.allows(CUSTOMS_SCOPE) && may_have_reserved && has_same_name)
        .then_some(reservation)
}
