-- The subject who created an endpoint or a key, so that it ends with that person's account. Empty if it is not known.
alter table webhook_endpoints add column created_by text not null default '';
alter table api_keys add column created_by text not null default '';
