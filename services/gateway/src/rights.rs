//! Decides on whose accounts, events, webhooks, jobs and keys a caller acts. A scope only says which kind of call it may make.

use tongguan_access::{Caller, NO_COMPANY, Role};
use tongguan_vocabulary::evidence;

/// The party to which the caller is limited in the gateway. An integrator that is no exporter looks after the events, webhooks,
/// jobs and keys of the whole tenant. That gives its other roles nothing in the other services.
fn party_in_gateway(caller: &Caller) -> Option<&str> {
    let is_tenants_integrator =
        caller.has_role(Role::Integrator) && !caller.has_role(Role::Exporter);
    caller.party().filter(|_| !is_tenants_integrator)
}

/// True if a colleague or a key with only these roles would act in the whole tenant, where the caller is limited to its company.
pub(crate) fn would_reach_beyond_company(caller: &Caller, roles: &[Role]) -> bool {
    // This role alone gives access to no record, and `administers` limits it.
    if roles.iter().all(|role| *role == Role::AccountAdmin) {
        return false;
    }

    let colleague = Caller {
        roles: roles.to_vec(),
        ..caller.clone()
    };
    [Caller::party, party_in_gateway]
        .into_iter()
        .any(|party_of| party_of(caller).is_some() && party_of(&colleague).is_none())
}

/// The owner under which the caller's jobs, webhooks and logged requests are stored, and by which it finds them and its events.
/// Empty for a caller who acts for the whole tenant.
pub(crate) fn owner_key(caller: &Caller) -> String {
    match party_in_gateway(caller) {
        None => String::new(),
        // An invited body chooses its own credit code, so it must not share the key of an exporter with that code.
        Some(code) if caller.is_inspection_body() => format!("body:{code}"),
        Some(code) => code.to_owned(),
    }
}

/// The owner of the caller's catalogue of models; empty for the one that the tenant shares.
pub(crate) fn owner_of_catalogue(caller: &Caller) -> String {
    if caller.lacks_company() {
        String::new()
    } else {
        owner_key(caller)
    }
}

/// True if the caller administers the people of this company who work in this region.
///
/// The operator acts in every company, and so does a token without an organisation that is neither an
/// exporter's nor an agent's. An administrator abroad acts only in its own region, or a password reset
/// would give it a session outside the rules for data abroad.
pub(crate) fn administers(caller: &Caller, company: &str, region: Option<&str>) -> bool {
    let is_own_company = match caller.organisation.as_deref() {
        _ if caller.has_role(Role::Operator) => true,
        Some(own) => own == company,
        None => !caller.lacks_company(),
    };
    let own_region = caller.region.as_deref();
    let is_abroad = own_region.is_some_and(is_outside_mainland_china);
    is_own_company && (!is_abroad || own_region == region)
}

/// True if the caller may register and change the inspection bodies of the whole tenant.
pub(crate) fn supervises_bodies(caller: &Caller) -> bool {
    caller.scopes.allows("inspection.supervise")
}

/// True if the caller sees and revokes an API key that acts for this organisation.
pub(crate) fn manages_key(caller: &Caller, organisation: Option<&str>) -> bool {
    party_in_gateway(caller).is_none() || caller.can_see_party(organisation.unwrap_or(NO_COMPANY))
}

/// True if the records of a vehicle count in a readiness check by this exporter, or by another kind of caller. An exporter may
/// check a car that no exporter holds yet.
pub(crate) fn may_check_vehicle(exporter: Option<&str>, vehicle: &evidence::Vehicle) -> bool {
    exporter.is_none_or(|exporter| !vehicle.is_held_by_other_than(exporter))
}

/// True if a region is outside mainland China. Chinese law draws this border, so Hong Kong and Macao are abroad.
pub(crate) fn is_outside_mainland_china(region: &str) -> bool {
    !region.is_empty() && region != "CN"
}
