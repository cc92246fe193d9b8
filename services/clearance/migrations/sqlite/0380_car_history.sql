-- The entries of a car's history that no longer count against it.
create table settlements (
    vin text not null,
    -- empty if an authority settled the entry; otherwise the tenant that did, and for which alone this holds
    realm text not null,
    entry text not null,
    -- the kind of a dismissed finding; empty for other entries
    finding text not null,
    primary key (vin, realm, entry)
) strict, without rowid;

-- Only the record of an authority's access says that it was an authority that returned an application.
create index outbox_returns_by_authority on outbox (id) where stream = 'authority_visits' and kind = 'BATCH_RETURNED';
