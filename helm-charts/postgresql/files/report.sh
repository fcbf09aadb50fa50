#!/bin/bash
# Asks the primary: report.sh databases | statements | sessions | locks | cancel ID | closing USER SLOT | drop DATABASE
set -euo pipefail
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh
PGPASSWORD=$(</etc/postgresql/auth/admin-password) PGTARGETSESSIONATTRS=primary
! is_standby || PGTARGETSESSIONATTRS=any
export PGPASSWORD PGTARGETSESSIONATTRS PGHOST=$socket,$SERVICE PGUSER=postgres PGDATABASE=postgres PGCONNECT_TIMEOUT=5
export PGOPTIONS="-c search_path=pg_catalog -c default_transaction_read_only=off -c pg_stat_statements.track=none"

sql() { psql -XAtqw -F $'\t' -v ON_ERROR_STOP=1 -v VERBOSITY=terse -v "first=${1:-}" -v "second=${2:-}"; }
line() { echo "left(regexp_replace($1, '[[:space:][:cntrl:]]+', ' ', 'g'), ${2:-63})"; }
# The sessions of users. An ID has the start of its statement, so that cancelling it hits no later one.
sessions="WITH sessions AS (SELECT pid || '-' || (extract(epoch FROM coalesce(query_start, backend_start)) * 1e6)::bigint AS id, pid, state, xact_start,
    $(line usename) AS login, $(line datname) AS database, round(extract(epoch FROM now() - coalesce(xact_start, state_change)), 1) AS seconds,
    $(line query 400) AS statement, CASE WHEN ssl THEN 'yes' WHEN client_addr IS NULL THEN 'pooled or local' ELSE 'no' END AS tls, wait_event_type
  FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE backend_type = 'client backend' AND usename NOT IN ('postgres', 'replicator'))"

case ${1:-} in
  databases)
    sql <<<"SELECT $(line datname), $(line "pg_get_userbyid(datdba)"), pg_database_size(oid), (SELECT count(*) FROM pg_stat_activity WHERE datid = d.oid)
      FROM pg_database d WHERE NOT datistemplate AND (datname <> 'postgres' OR datname = '$APP_DATABASE') ORDER BY 1" ;;
  statements)
    sql <<<"SELECT $(line query 400), $(line datname), sum(calls), round(sum(total_exec_time)::numeric / 1000, 3),
        round(sum(total_exec_time)::numeric / 1000 / greatest(sum(calls), 1), 6), sum(rows)
      FROM public.pg_stat_statements JOIN pg_database d ON d.oid = dbid WHERE pg_get_userbyid(userid) NOT IN ('postgres', 'replicator')
      GROUP BY 1, 2 ORDER BY 4 DESC LIMIT 25" ;;
  sessions)
    sql <<<"$sessions SELECT id, statement, login, database, state, seconds, tls FROM sessions ORDER BY xact_start, tls <> 'no' LIMIT 50" ;;
  locks)
    sql <<<"$sessions SELECT holder.id, holder.statement, holder.login, holder.state, waiter.statement, waiter.seconds FROM sessions waiter
      JOIN sessions holder ON holder.pid = ANY (pg_blocking_pids(waiter.pid)) WHERE waiter.wait_event_type = 'Lock' ORDER BY 6 DESC LIMIT 25" ;;
  # A session that is idle in a transaction has no statement to cancel, and keeps its locks until it ends.
  cancel)
    [ "$(sql "$2" <<<"$sessions SELECT CASE state WHEN 'active' THEN pg_cancel_backend(pid) ELSE pg_terminate_backend(pid) END
      FROM sessions WHERE id = :'first'")" = t ] || { echo "That statement has ended already." >&2; exit 1; } ;;
  closing)
    sql "$2" "$3" <<<"SELECT count(*) FROM pg_stat_activity WHERE usename = CASE :'second' WHEN 'a' THEN :'first' ELSE left(:'first', 61) || '_b' END" ;;
  drop)
    [[ $2 != "$APP_DATABASE" && ! $2 =~ ^(postgres|template[01])$ ]] || { echo "The server needs the database $2." >&2; exit 1; }
    sql "$2" <<'SQL'
DROP DATABASE IF EXISTS :"first" WITH (FORCE);
SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE rolname IN (:'first' || '_owner', :'first' || '_readers', :'first' || '_writers')
  AND NOT rolcanlogin AND NOT EXISTS (SELECT FROM pg_shdepend WHERE refobjid = pg_roles.oid) \gexec
SQL
    ;;
  *) echo "report.sh databases | statements | sessions | locks | cancel ID | closing USER SLOT | drop DATABASE" >&2; exit 1 ;;
esac
