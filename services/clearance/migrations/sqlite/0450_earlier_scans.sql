-- The scans of a print before its latest, which stands in `paper_prints`. A case may still have one of them as a document.
create table earlier_scans (
    tenant_id text not null,
    sha256 text not null,
    -- the print
    number text not null,
    primary key (tenant_id, sha256, number)
) strict;

create index paper_prints_by_scan on paper_prints (tenant_id, scan_sha256) where scan_sha256 is not null;

-- Version 9 of the checks holds a car with the scan of a void or replaced paper. The cars that may have one are judged again.
update case_work
set asked = asked + 1
where tenant_id in (select tenant_id from paper_prints where scan_sha256 is not null)
  and exists (
    select 1
    from cases
    where cases.tenant_id = case_work.tenant_id
      and cases.id = case_work.case_id
      and cases.state = 'READY'
);
