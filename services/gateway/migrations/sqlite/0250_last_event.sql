-- The id of the last event that was read, with the token to which it belongs: an older replica advances only the token.
alter table event_feeds add column last_event text not null default '';
