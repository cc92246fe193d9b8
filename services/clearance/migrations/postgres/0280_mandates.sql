-- Cases whose mandates the registry has not received in this revision.
create table unpublished_mandates (
    tenant_id text not null,
    case_id uuid not null,
    revision bigint not null,
    primary key (tenant_id, case_id)
);

-- Stored mandates keep holding. A case of version 0.1.0 names no agent; only its documents show whether it has one.
insert into unpublished_mandates (tenant_id, case_id, revision)
select tenant_id, id, 0 from cases
where coalesce(body ->> 'agent', 'unknown') <> '';
