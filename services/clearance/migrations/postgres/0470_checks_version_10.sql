-- Nobody has looked into these files, so they need their uploader's confirmation.
update document_files
set content = 'unseen'
where content = '' and media_type in ('image/heic', 'application/ofd');

-- Version 10 of the checks holds a car for declared damage, an unclear list and missing files. Cars that were permitted and have no
-- certificate yet are judged again.
update case_work
set asked = asked + 1
where exists (
    select 1
    from cases
    where cases.tenant_id = case_work.tenant_id
      and cases.id = case_work.case_id
      and cases.state in ('READY', 'LICENSED')
);
