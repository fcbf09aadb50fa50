#!/bin/bash
# Prints "NAME WHAT" for each thing on this server that `carry.losses` of package.yaml names. It only reads.
set -euo pipefail
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh

ask() {
  PGDATABASE=$1 PGOPTIONS="-c default_transaction_read_only=on -c search_path=pg_catalog -c statement_timeout=0" \
    psql -XAtq -v ON_ERROR_STOP=1 -h "$socket" -U postgres
}

# Takes a role and its file in the Secret.
password() {
  local answer
  answer=$(PGPASSWORD=$(cat "/etc/postgresql/auth/$2") LC_ALL=C psql -XAtqw -h 127.0.0.1 -U "$1" -d postgres -c "" 2>&1) || true
  [[ $answer != *"password authentication failed"* ]] || echo "password $1"
}

# Patroni and pg_rewind write the settings of recovery there too.
ask postgres <<'SQL'
SELECT 'setting ' || name FROM pg_file_settings WHERE sourcefile LIKE '%/postgresql.auto.conf' AND name !~ '^(primary_|recovery_|restore_command)';
SELECT 'slot ' || slot_name FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary;
SQL
[ "$(ask postgres <<<"SELECT pg_is_in_recovery()")" = f ] || exit 0

password "$(</etc/postgresql/auth/username)" password
password postgres admin-password
ask postgres <<<"SELECT format('subscription %I', subname) FROM pg_subscription WHERE subenabled"
ask postgres <<<"SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2" | while IFS= read -r database; do
  ask "$database" <<'SQL'
SELECT format('unlogged %I.%s', current_database(), oid::regclass) FROM pg_class
  WHERE relpersistence = 'u' AND relkind = 'r' AND pg_relation_size(oid) > 0;
SELECT format('cron %I', current_database()) FROM pg_extension WHERE extname = 'pg_cron';
SQL
done
