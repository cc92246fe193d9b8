-- The clauses of printed sales contracts. They stand apart, so that a program which replaces a company or a contract keeps them.
create table contract_clauses (
    tenant_id text not null,
    -- the credit code of a company, or the id of a contract
    owner text not null,
    body jsonb not null,
    primary key (tenant_id, owner)
);

create index paper_prints_by_contract on paper_prints (tenant_id, (body ->> 'contract')) where body ->> 'contract' is not null;
