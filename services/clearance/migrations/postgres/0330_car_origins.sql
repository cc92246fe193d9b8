-- Supervisors count all cars by maker and seller. The columns are null until the case has a vehicle.
alter table cases add column maker text;
alter table cases add column seller_code text;
alter table cases add column seller_name text;
-- Anybody can submit a case for any VIN. A case about another exporter's car is not counted.
alter table cases add column is_strangers_car boolean not null default false;

-- SQL cannot read packed cases, so the service fills in those that an earlier version wrote.
create index cases_without_origin on cases (tenant_id, id) where maker is null and make is not null;
