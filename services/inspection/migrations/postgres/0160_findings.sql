-- True for a report with a defect that the car's holder did not order. It does not count as the car's inspection.
alter table inspections add column unordered boolean not null default false;
-- Why an authority dismissed the findings of the report; empty while they stand.
alter table inspections add column findings_dismissed_because text not null default '';
-- Findings belong to the car, so its reports are read across tenants.
create index inspections_by_any_vin on inspections (vin);
