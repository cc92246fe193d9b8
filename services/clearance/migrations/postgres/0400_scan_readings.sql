-- The values that were read in the files of documents, and the files that wait to be read.
create table scan_readings (
    tenant_id text not null,
    sha256 text not null,
    exporter text not null,
    -- The file that somebody last uploaded or asked about is read first.
    wanted_at timestamptz not null,
    attempts_left bigint not null,
    attempted_at timestamptz,
    -- Encrypted under the key of the file, so that whoever erases the file erases this too.
    sealed bytea,
    primary key (tenant_id, sha256, exporter)
);

create index scan_readings_waiting on scan_readings (wanted_at) where attempts_left > 0;
