-- The versions of rules, tariffs and exchange rates at the start of a job. Null if they are unknown.
alter table readiness_jobs add column basis jsonb;

-- The versions that events have last announced, for each market's rules, each tariff, and the exchange rates. They are the
-- same for all tenants.
create table announced_versions (
    topic text primary key,
    versions jsonb not null,
    change_count bigint not null
);
