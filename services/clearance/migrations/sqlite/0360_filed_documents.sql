-- The shipping documents of a decided car. They are no evidence, so they stand beside its case.
create table filed_documents (
    tenant_id text not null,
    case_id blob not null,
    id blob not null,
    body text not null,
    primary key (tenant_id, case_id, id)
) strict;

-- The buyer's name, folded for searches, and the version that it was taken from. SQL cannot fold every script, so the service does.
alter table contracts add column search_text text not null default '';
alter table contracts add column searched_version integer not null default 0;

create index contracts_to_fold on contracts (tenant_id) where searched_version <> version;
