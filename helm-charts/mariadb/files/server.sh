#!/bin/bash
# shellcheck disable=SC2153  # the kit sets NAME
# Runs one server of a Galera cluster. It tells the others its state on port 4569, starts MariaDB once that is safe, and keeps the label
# anywhere/role, by which the Service finds the writer. The writer is whoever has put its ID into the table anywhere.writer.
set -euo pipefail
# shellcheck source=election.sh
. /settings/election.sh
# shellcheck source=imported.sh
. /settings/imported.sh
data=/data/mysql account=/var/run/secrets/kubernetes.io/serviceaccount server='' is_up='' mariadbd=(mariadbd --defaults-file=/tmp/my.cnf)

sql() { timeout 5 mariadb --no-defaults --socket=/tmp/mariadb.sock --skip-ssl --user=root --init-command="SET sql_mode = ''" --default-character-set=utf8mb4 --raw -NB -e "$1"; }
pause() { sleep "$1" & wait $!; }

# The same answer serves the other servers and the readiness probe.
publish() {
  local status="503 Not ready"
  [ "$*" != "${published:-}" ] || return 0
  [[ $1 != primary && $1 != replica ]] || status="200 OK"
  printf 'HTTP/1.0 %s\r\n\r\n%s %s\n' "$status" "$POD_NAME.$DOMAIN" "$*" >/tmp/state.new
  mv /tmp/state.new /tmp/state
  published=$*
}

# Takes a method, a pod and a body. The image has no curl.
api() {
  printf '%s /api/v1/namespaces/%s/pods/%s HTTP/1.0\r\nAuthorization: Bearer %s\r\nContent-Type: application/merge-patch+json\r\nContent-Length: %s\r\n\r\n%s' \
    "$1" "$(<$account/namespace)" "$2" "$(<$account/token)" "${#3}" "$3" |
    timeout 3 socat -t 3 - "OPENSSL:$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT,cafile=$account/ca.crt,commonname=kubernetes.default.svc,shut-none" 2>/dev/null
}
label() { [[ $(api PATCH "$1" "{\"metadata\":{\"labels\":{\"anywhere/role\":\"$2\"}}}") =~ ^HTTP/1..\ (200|404) ]]; }

# The declared servers, and those of the last cluster that this one was in: their number may have changed since.
servers() { { seq -f "$NAME-%g" 0 $(($(</settings/replicas) - 1)); echo "$POD_NAME"; tr , '\n' 2>/dev/null </data/members || true; } | sort -u; }

# Prints a line for `decide`, and saves the address. DNS is the second choice, since it gives a replaced pod's former address for a while.
ask() {
  local address=$1.$DOMAIN answer
  [ "$1" != "$POD_NAME" ] || { echo "$1 $published"; return; }
  [[ ! $(api GET "$1" '') =~ \"podIP\":\ ?\"([0-9.]+)\" ]] || address=${BASH_REMATCH[1]}
  echo "$address" >"/tmp/address-$1"
  answer=$(timeout 2 socat -u "TCP:$address:4569" - 2>/dev/null | tail -n 1) || true
  if [ "${answer%% *}" = "$1.$DOMAIN" ]; then echo "$1 ${answer#* }"; else echo "$1 silent"; fi
}

# Sets history and position from the volume. After a crash only InnoDB knows them.
read_position() {
  history=empty position=-1
  [ -d $data ] || return 0
  history=partial
  [ ! -e $data/sst_in_progress ] && [ -d $data/anywhere ] || return 0
  read -r history position < <(awk '$1 == "uuid:" {uuid = $2} $1 == "seqno:" {print uuid, $2}' $data/grastate.dat 2>/dev/null) || true
  [ "${position:--1}" -lt 0 ] || return 0
  "${mariadbd[@]}" --wsrep-recover --skip-ssl --wsrep-cluster-address=gcomm:// >/tmp/recovery.log 2>&1 &
  wait $! || true
  [[ $(</tmp/recovery.log) =~ Recovered\ position:\ ([0-9a-f-]{36}):(-?[0-9]+) ]] || { cat /tmp/recovery.log; exit 1; }
  history=${BASH_REMATCH[1]} position=${BASH_REMATCH[2]}
}

# The folder gets its name once it is complete. Root needs no password, and can use only the socket.
create_data() {
  rm -rf /data/new
  (umask 077; cat >/tmp/first.sql) <<SQL
FLUSH PRIVILEGES;
DELETE FROM mysql.global_priv WHERE user = 'root' AND host <> 'localhost';
CREATE USER admin IDENTIFIED BY '$(</auth/admin-password)';
GRANT ALL ON *.* TO admin WITH GRANT OPTION;
CREATE USER 'mariadb.exporter'@localhost;
GRANT PROCESS ON *.* TO 'mariadb.exporter'@localhost;
CREATE DATABASE anywhere;
CREATE TABLE anywhere.writer (one INT PRIMARY KEY, id CHAR(36) NOT NULL) ENGINE=InnoDB;
INSERT INTO anywhere.writer VALUES (1, 'nobody');
CREATE TABLE anywhere.logins (login VARCHAR(128) PRIMARY KEY, rights VARCHAR(128) NOT NULL) ENGINE=InnoDB;
USE mysql;
LOCK TABLES time_zone WRITE, time_zone_name WRITE, time_zone_transition WRITE, time_zone_transition_type WRITE;
$(mariadb-tzinfo-to-sql /usr/share/zoneinfo 2>/dev/null | grep -E '^(INSERT|SET @time_zone_id|[ ,]\(|;)')
UNLOCK TABLES;
SQL
  mariadb-install-db --no-defaults --datadir=/data/new --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve \
    --extra-file=/tmp/first.sql >/tmp/install.log 2>&1 || { grep -v IDENTIFIED /tmp/install.log; exit 1; }
  rm /tmp/first.sql
  sync -f /data/new
  mv /data/new $data
}

# Returns with the answers and the decision. A start needs the same answers twice, so that all of them held at one moment.
wait_for_turn() {
  local before='' told='' name
  publish waiting "$history" "$position" "$SRANDOM"
  while :; do
    answers=$(for name in $(servers); do ask "$name" & done | sort)
    decision=$(decide "$POD_NAME" "$(cat /tmp/forced 2>/dev/null || true)" <<<"$answers")
    [ "$decision" = "$told" ] || echo "Decision: $decision. The servers: ${answers//$'\n'/; }."
    [ ! -e /tmp/forced ] || [[ $decision = start* && $answers != "$before" ]] || { echo "$decision" >/tmp/outcome; rm /tmp/forced; }
    case $decision in
      join) return ;;
      start*) [ "$answers" != "$before" ] || return 0 ;;
      *) pause 1 ;;
    esac
    before=$answers told=$decision
  done
}

start() {
  local options=(--wsrep-node-name="$POD_NAME" --wsrep-node-address="$POD_IP") name state addresses='' donors=''
  publish starting
  if [ "$decision" = join ]; then
    while read -r name state _; do
      [[ $state != primary && $state != replica ]] || addresses+=,$(<"/tmp/address-$name")
      [ "$state" != replica ] || donors+=$name,
    done <<<"$answers"
    options+=(--wsrep-sst-donor="$donors")  # giving a copy slows the writer down
    [ "$history" != partial ] || rm -rf $data
    mkdir -p $data
  elif [ "$history" = empty ]; then create_data
  elif [ "$decision" = "start anew" ]; then
    # An absent server may have later writes under the numbers that come next. In another history it takes a whole copy when it returns.
    rm -f $data/grastate.dat $data/galera.cache
    position=-1
  else printf 'version: 2.1\nuuid: %s\nseqno: %s\nsafe_to_bootstrap: 1\n' "$history" "$position" >$data/grastate.dat; fi
  [ "$position" -lt 0 ] || options+=(--wsrep-start-position="$history:$position")
  "${mariadbd[@]}" "${options[@]}" --wsrep-cluster-address="gcomm://${addresses#,}" &
  server=$!
}

# The writer also takes the label from the others, since a lost one cannot do that itself.
keep_labels() {
  local name
  [ "$1" != "$labelled" ] || [ $((SECONDS - labelled_at)) -ge 30 ] || return 0
  label "$POD_NAME" "$1" || { echo "The API server has not set the label anywhere/role to $1."; return; }
  if [ "$1" = primary ]; then
    for name in $(servers); do [ "$name" = "$POD_NAME" ] || label "$name" replica || return 0; done
  fi
  labelled=$1 labelled_at=$SECONDS
}

# Returns when MariaDB has to start again, because it is cut off from the majority or does not answer.
watch() {
  local seen status state own writer is_member read_only members role recorded='' inside_at=$SECONDS labelled='' labelled_at=0
  local imported scheduler has_events=''
  applied=''
  touch /tmp/certificate-loaded
  while kill -0 "$server" 2>/dev/null; do
    seen=$(sql "SHOW STATUS WHERE variable_name IN ('wsrep_cluster_status', 'wsrep_gcomm_uuid', 'wsrep_local_state');
      SELECT 'row', id, id IN (SELECT node_uuid FROM mysql.wsrep_cluster_members), @@read_only,
        (SELECT GROUP_CONCAT(node_name) FROM mysql.wsrep_cluster_members) FROM anywhere.writer;
      SELECT 'zz', @@event_scheduler, IFNULL(GROUP_CONCAT(name, '=', value SEPARATOR ' '), '') FROM anywhere.settings" 2>/dev/null | sort | cut -f 2-) || true
    status='' state='' members='' scheduler=''
    case $(wc -l <<<"$seen") in
      5) read -r writer is_member read_only members status own state scheduler imported <<<"${seen//$'\n'/ }" ;;
      4) read -r writer is_member read_only members status own state <<<"${seen//$'\n'/ }" ;;
      3) read -r status own state <<<"${seen//$'\n'/ }" ;;
      2) status=closed ;;  # after a failed transfer Galera has no ID, and says for ever that it is catching up
    esac
    [ -z "$status" ] || is_up=yes
    if [[ $status = Primary || $state = [13] || -z $is_up ]]; then inside_at=$SECONDS; fi  # 1 and 3: it is catching up
    [ $((SECONDS - inside_at)) -lt "$([ -n "$status" ] && echo 10 || echo 120)" ] || return 0
    if [[ $status = Primary && $state = [24] ]]; then  # synced, or giving a copy
      [ "$members" = "$recorded" ] || { echo "$members" >/data/members; sync /data/members; recorded=$members; }
      # Galera lets one of several such updates commit, and only after all earlier writes.
      [ "$is_member" = 1 ] || ! sql "UPDATE anywhere.writer SET id = '$own' WHERE id = '$writer'" 2>/dev/null || continue
      role=replica
      [ "$writer" != "$own" ] || role=primary
      [ -z "$scheduler" ] || apply_settings $role "$imported"
      case $role:$read_only in
        primary:1) sql "SET GLOBAL read_only = OFF" && echo "This server takes the writes." || role=replica ;;
        replica:0) return 0 ;;  # its clients have to connect again
      esac
      publish $role
      keep_labels $role
      if [[ $role = primary && $scheduler = ON ]] && { [ -n "$has_events" ] || take_events; }; then has_events=yes; record_events; fi
      [ ! /tls/server.pem -nt /tmp/certificate-loaded ] || ! sql "SET wsrep_on = OFF; FLUSH SSL" || touch /tmp/certificate-loaded
    elif [ -n "$status" ] || [ $((SECONDS - inside_at)) -ge 15 ]; then publish starting; fi
    pause "$([ -n "$is_up" ] && echo 1 || echo 0.3)"
  done
  wait "$server" || true
  echo "MariaDB has ended. The lines above say why."
  exit 1
}

# A server that is taking a copy ignores the request to stop.
stop() {
  publish starting
  [ -n "$server" ] || return 0
  kill "-$([ -n "$is_up" ] && echo TERM || echo KILL)" "$server" 2>/dev/null || true
  timeout "$1" tail -s 0.2 --pid="$server" -f /dev/null || kill -KILL "$server" || true
  wait "$server" || true
  server='' is_up=''
}

trap 'stop 3600; exit 0' TERM
rm -rf /data/tmp /tmp/forced
mkdir /data/tmp
cat /settings/my.cnf >/tmp/my.cnf  # MariaDB remembers the real path, which is gone after a change of the ConfigMap
publish starting
socat TCP-LISTEN:4569,fork,reuseaddr 'OPEN:/tmp/state,rdonly!!OPEN:/dev/null,wronly' 2>/dev/null &
while :; do
  label "$POD_NAME" replica || true
  read_position
  wait_for_turn
  start
  watch
  echo "This server is no longer part of a working cluster. It stops, and joins again."
  stop 30
done
