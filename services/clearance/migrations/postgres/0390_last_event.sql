-- The id of the last event that was read, with the token to which it belongs: an older replica advances only the token.
alter table followed add column last_event text not null default '';
