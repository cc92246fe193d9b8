-- One database and one login per service: no service can read another's tables.
--
-- Run by psql as a superuser, or as the master user of a managed service, who has CREATEROLE and CREATEDB. Each login has a
-- password of its own, in a variable such as TONGGUAN_DB_PASSWORD_REGISTRY.
-- Running it again changes nothing but the passwords.

\set ON_ERROR_STOP on

create temporary table logins (service text, password text);

-- \getenv leaves a variable as it is if the environment lacks it.
\set registry '' \set inspection '' \set maintenance '' \set destinations '' \set clearance '' \set gateway ''
\getenv registry TONGGUAN_DB_PASSWORD_REGISTRY
\getenv inspection TONGGUAN_DB_PASSWORD_INSPECTION
\getenv maintenance TONGGUAN_DB_PASSWORD_MAINTENANCE
\getenv destinations TONGGUAN_DB_PASSWORD_DESTINATIONS
\getenv clearance TONGGUAN_DB_PASSWORD_CLEARANCE
\getenv gateway TONGGUAN_DB_PASSWORD_GATEWAY

insert into logins (service, password)
values ('registry', :'registry'),
       ('inspection', :'inspection'),
       ('maintenance', :'maintenance'),
       ('destinations', :'destinations'),
       ('clearance', :'clearance'),
       ('gateway', :'gateway');

do $$
declare
    variables text;
begin
    select string_agg('TONGGUAN_DB_PASSWORD_' || upper(service), ', ')
      into variables
      from logins
     where password = ''
        or password in (select password from logins group by password having count(*) > 1);

    if variables is not null then
        raise exception 'each login needs a password of its own: set %', variables;
    end if;
end $$;

select format('create role %I login', service)
  from logins
 where not exists (select from pg_roles where rolname = service)
\gexec

select format('alter role %I password %L', service, password)
  from logins
\gexec

-- A user who is no superuser must be a member of a role to create a database for it, and to change that database's rights.
select format('grant %I to current_user', service)
  from logins
 where not pg_has_role(service, 'usage')
\gexec

select format('create database %I owner %I', service, service)
  from logins
 where not exists (select from pg_database where datname = service)
\gexec

select format('revoke connect, temporary on database %I from public', service)
  from logins
\gexec
