-- The W3C traceparent of the last submission whose trace was recorded. The worker's spans link to it.
alter table case_work add column traceparent text;
