-- The snapshot, packed; null where the text beside it is the snapshot.
alter table vehicles add column packed bytea;
alter table vehicle_events add column packed bytea;
