-- Grows whenever a follower knows that it has missed nothing. A number that stands still shows a follower that is stuck.
alter table followed add column confirmations bigint not null default 0;
