-- An authority lists the batches of every tenant. It sees an open one only if an officer returned it.
alter table licence_batches add column is_returned boolean not null default false;
create index licence_batches_by_id on licence_batches (id);
create index licence_batches_by_state on licence_batches (state, id);
create index certificates_suspended on certificates (case_id) where state = 'SUSPENDED';

-- A licence number is unique in a tenant, unless two officers vouched for it. The column then names the batch's exporter.
alter table licence_batches add column number_vouched_for text not null default '';
create unique index licence_batches_by_number on licence_batches (tenant_id, licence_number, number_vouched_for)
where licence_number <> '';
drop index licence_batches_number;

-- Customs writes a licence number without its hyphens.
create index licence_batches_by_bare_number on licence_batches ((upper(replace(replace(licence_number, '-', ''), ' ', ''))));
