-- The sale to which a case belongs: the id of the sale's first case. The service fills it in for cases of earlier versions.
alter table cases add column sale_id uuid;

create index cases_without_sale on cases (tenant_id, id) where sale_id is null;
create index cases_that_continue_a_sale on cases (tenant_id, sale_id) where sale_id <> id;

-- Null for a link of an earlier version. The id then follows from the name in `buyer`.
alter table buyer_links add column buyer_id uuid;

-- Work that a committed change of a sale still needs. One call writes one id for all its cars.
create table sale_follow_ups (
    tenant_id text not null,
    id uuid not null,
    case_id uuid not null,
    kind text not null,
    actor text not null,
    primary key (id, case_id)
);

-- Changes of prices, and of the terms of an application that waits for its officer. Values about the buyer are left empty.
create table term_changes (
    tenant_id text not null,
    case_id uuid not null,
    id uuid not null,
    name text not null,
    old_value text not null,
    new_value text not null,
    actor text not null,
    changed_at timestamptz not null,
    -- Places the change among the events of its case.
    case_version bigint not null,
    primary key (tenant_id, case_id, id, name)
);
