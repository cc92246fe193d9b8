-- What today's rules and trip say about a permitted car, where that differs from its decision. The decision itself stays as it is.
create table current_judgements (
    tenant_id text not null,
    case_id blob not null,
    -- The last day to ship as YYYY-MM-DD, until the worker has seen it pass.
    due_day text,
    body text not null,
    primary key (tenant_id, case_id)
) strict;

create index current_judgements_due on current_judgements (due_day) where due_day is not null;

-- The live certificates whose car may have an open difference.
create index certificates_differing on certificates (case_id)
where live and (body -> 'car' ->> 'differs' <> '[]' or body -> 'border' ->> 'refused_for' is not null);

-- Certified cars get their first such judgement.
update case_work
set asked = asked + 1
where exists (
    select 1
    from cases
    where cases.tenant_id = case_work.tenant_id
      and cases.id = case_work.case_id
      and cases.state in ('CERTIFIED', 'RESERVED')
);
