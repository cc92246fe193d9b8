//! Rights: nobody acts on what is not theirs, within a tenant or between tenants.

mod clearance;
mod mandates;
mod parties;
mod registry;
mod table;
