-- What a certificate rests on, packed. Null for the certificates of version 0.7.0 and earlier.
alter table certificates add column basis bytea;
