-- The exporter that started a job, which learns nothing about cars that are transferred to another one. Null for other callers.
alter table readiness_jobs add column own_exporter text;
