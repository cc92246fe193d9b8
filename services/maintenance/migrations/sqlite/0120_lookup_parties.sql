-- The organisation that started a lookup. Empty if the caller acted for the whole tenant, or if it is not known.
alter table lookups add column party text not null default '';
