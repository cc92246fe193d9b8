-- True for jobs of 0.7.0 and earlier. Those of a token without a company have the same empty owner as the tenant's own.
alter table readiness_jobs add column may_lack_company integer not null default 1;
