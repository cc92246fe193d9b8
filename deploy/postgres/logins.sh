#!/bin/sh
# Gives each service of compose.yaml its database, and a random password that no other service has.
#
#   logins.sh FOLDER          makes the passwords that are missing, and sets all of them in PostgreSQL
#   logins.sh FOLDER renew    replaces all of them; restart the services afterwards
#
# FOLDER/<service>/pgpass is that service's password file, in the format of libpq. FOLDER/all/pgpass has all six lines, for
# migrations and backups. The files are written first, so the next run finishes one that was interrupted.
set -eu
case ${2:-} in '' | renew) ;; *) echo "usage: $0 FOLDER [renew]" >&2; exit 2 ;; esac
folder=$1
services='registry inspection maintenance destinations clearance gateway'
program_user=65532

# The program and libpq ignore a password file that others can read.
umask 077

save() { # file, content
    printf '%s\n' "$2" >"$1.new"
    chown "$program_user" "$1.new"
    mv "$1.new" "$1"
}

for service in $services; do
    file=$folder/$service/pgpass
    if [ "${2:-}" = renew ] || [ ! -s "$file" ]; then
        password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
        save "$file" "postgres:5432:$service:$service:$password"
    fi

    password=$(cut -d : -f 5 "$file")
    export "TONGGUAN_DB_PASSWORD_$(echo "$service" | tr '[:lower:]' '[:upper:]')=$password"
done
save "$folder/all/pgpass" "$(for service in $services; do cat "$folder/$service/pgpass"; done)"

# Without a password, the superuser cannot sign in from another container. This script comes through the server's socket.
psql --no-psqlrc --quiet --username postgres --set ON_ERROR_STOP=1 \
    --command 'alter role postgres password null' --file "$(dirname "$0")/init.sql"
