-- No earlier version has served a new database. On an older one, `tongguan migrate --no-earlier-version` adds the form.
insert into record_forms (name)
select 'compact' where not exists (select 1 from sqlite_master where name = '_sqlx_migrations');
