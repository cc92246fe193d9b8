-- The snapshot, packed; null where the text beside it is the snapshot.
alter table vehicles add column packed blob;
alter table vehicle_events add column packed blob;
