-- The settlements that an officer took back. The events of the case have the author and the reason.
create table reopened_settlements (
    vin text not null,
    -- as in `settlements`
    realm text not null,
    entry text not null,
    id uuid not null,
    -- the id of the blocker that the settlement waived; null if it waived none
    waived_blocker text,
    primary key (vin, realm, entry)
);

-- Version 8 of the checks asks about a low reading in the registry. Cars that were permitted and have no certificate yet are judged again.
update case_work
set asked = asked + 1
where exists (
    select 1
    from cases
    where cases.tenant_id = case_work.tenant_id
      and cases.id = case_work.case_id
      and cases.state in ('READY', 'LICENSED')
);
