-- Which agent the exporter of a case allows to change its vehicle. Clearance owns mandates, and copies them here.
create table mandates (
    tenant_id text not null,
    vin text not null,
    case_id uuid not null,
    revision bigint not null,
    terms jsonb not null,
    primary key (tenant_id, vin, case_id)
);
