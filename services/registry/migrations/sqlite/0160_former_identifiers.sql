-- Hashes of the engine numbers and registration certificate numbers that a vehicle had before a correction or its deregistration.
create table former_identifiers (
    link bigint not null,
    tenant_id text not null,
    vin text not null,
    primary key (link, tenant_id, vin)
) without rowid;
