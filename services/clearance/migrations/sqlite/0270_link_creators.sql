-- The subject who created a link; empty if it is not known. And who took it over when that account was removed or reset.
alter table buyer_links add column created_by text not null default '';
alter table buyer_links add column handed_over_to text not null default '';
