//! Rights: nobody acts on what is not theirs, within a tenant or between tenants.

mod clearance;
mod inspection;
mod mandates;
mod other_tenants;
pub(crate) mod parties;
mod random;
mod registry;
mod strangers;
mod table;
