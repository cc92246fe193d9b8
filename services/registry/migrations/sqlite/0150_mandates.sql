-- Which agent the exporter of a case allows to change its vehicle. Clearance owns mandates, and copies them here.
create table mandates (
    tenant_id text not null,
    vin text not null,
    case_id blob not null,
    revision integer not null,
    terms text not null,
    primary key (tenant_id, vin, case_id)
) strict;
