-- What a certificate rests on, packed. Null for the certificates of version 0.7.0 and earlier.
alter table certificates add column basis blob;

-- Every stored lookup of repair records now counts, so the permitted cars are judged again.
update case_work
set asked = asked + 1
where exists (
    select 1
    from cases
    where cases.tenant_id = case_work.tenant_id
      and cases.id = case_work.case_id
      and cases.state in ('READY', 'LICENSED', 'CERTIFIED', 'RESERVED')
);
