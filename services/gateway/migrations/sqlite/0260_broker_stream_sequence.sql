-- The stream's own last sequence when the cursor was stored. A stream that ends before it was restored from a backup.
alter table broker_cursors add column stream_sequence integer not null default 0;
