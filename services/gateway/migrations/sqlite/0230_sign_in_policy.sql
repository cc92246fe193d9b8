-- When a session made its last call, to within seconds. Null if an earlier version started it, until its next call.
alter table sessions add column last_used_at integer;

-- Has a row if the set-up turned on the strict rules for passwords, sessions and cookies.
create table strict_set_ups (
    set_up_at integer primary key
) strict;
