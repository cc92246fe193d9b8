-- No earlier version has served a new database. On an older one, `tongguan migrate --no-earlier-version` adds the form.
insert into record_forms (name)
select 'compact' where not exists (
    select 1 from information_schema.tables where table_schema = current_schema() and table_name = '_sqlx_migrations'
);
