#!/bin/bash
# Starts PostgreSQL as its official image does, as far as deploy/compose.yaml needs it.
set -e
as_postgres() { setpriv --reuid=postgres --regid=postgres --clear-groups "$@"; }
install -d -o postgres -g postgres /var/run/postgresql
if [[ ! -s $PGDATA/PG_VERSION ]]; then
    password=${POSTGRES_PASSWORD:-$(<"$POSTGRES_PASSWORD_FILE")}
    install -d -o postgres -g postgres -m 700 "$PGDATA"
    as_postgres initdb -D "$PGDATA" -U postgres -E UTF8 --locale=C --auth-local=trust --auth-host=scram-sha-256 --no-sync
    echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
    as_postgres pg_ctl start -w -D "$PGDATA" -o "-c listen_addresses='' -c fsync=off"
    as_postgres psql -q -U postgres -c "alter role postgres password '${password:?}'"
    as_postgres pg_ctl stop -w -D "$PGDATA"
fi
exec setpriv --reuid=postgres --regid=postgres --clear-groups postgres -D "$PGDATA" -c listen_addresses='*'
