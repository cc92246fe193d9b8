-- Numbers that describe the database as a whole, such as its generation.
create table database_marks (name text not null primary key, number integer not null) strict, without rowid;

-- The services that were found to have lost data, until the operator acknowledges it.
create table data_losses (service text not null primary key, noticed_at integer not null) strict, without rowid;
