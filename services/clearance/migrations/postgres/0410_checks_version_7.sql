-- Version 7 of the checks holds a damaged car for an officer. Cars that were permitted and have no certificate yet are judged again.
update case_work
set asked = asked + 1
where exists (
    select 1
    from cases
    where cases.tenant_id = case_work.tenant_id
      and cases.id = case_work.case_id
      and cases.state in ('READY', 'LICENSED')
);
