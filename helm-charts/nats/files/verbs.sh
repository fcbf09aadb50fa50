#!/bin/sh
# verbs.sh VERB: what the portal, backups and the conformance suite ask of NATS. See docs/reference/kit.md.
# shellcheck disable=SC3040,SC2153  # BusyBox has pipefail, and the pod has NAME
set -euf -o pipefail

fail() { echo "$*" >&2; exit 1; }

sign_in() {
  NATS_URL=nats://$(cat /binding/host):$(cat /binding/port) NATS_USER=$(cat /binding/username) NATS_PASSWORD=$(cat /binding/password)
  export NATS_URL NATS_USER NATS_PASSWORD XDG_CONFIG_HOME=/tmp XDG_DATA_HOME=/tmp
  servers=$(cat /binding/stream-replicas)
}

# api REQUEST [JSON]: prints JetStream's answer, and fails with its error.
api() {
  answer=$(nats request --raw --no-templates "\$JS.API.$1" "${2:-"{}"}" </dev/null) || return 1
  [ -n "$answer" ] || { echo "JetStream does not answer. Most of the servers must be up." >&2; return 1; }
  printf %s "$answer" | jq -c 'if .error then "JetStream: \(.error.description)\n" | halt_error(1) else . end'
}

# own NAME SETTINGS: creates the stream anywhere-NAME for the subject _anywhere.NAME, with a copy on every server.
own() {
  api "STREAM.CREATE.anywhere-$1" "{\"name\": \"anywhere-$1\", \"subjects\": [\"_anywhere.$1\"], \"num_replicas\": $servers, $2}" >/dev/null
}

probe() {
  word=written-$$-$(date +%s)
  send() { nats publish --jetstream _anywhere.probe "$word" </dev/null 2>&1; }
  stored=$(send) || { own probe '"max_msgs": 100, "max_age": 60000000000' && stored=$(send); } || fail "NATS does not store a message: ${stored##*error: }"
  found=$(api STREAM.MSG.GET.anywhere-probe "{\"seq\": ${stored##*Sequence: }}" | jq -r '.message.data | @base64d')
  [ "$found" = "$word" ] || fail "NATS does not return the message that it has stored."
}

# Kubernetes brings the users to each server within about a minute. One that is down reads them when it starts.
await_users() {
  while :; do
    wanted=$(grep -o -m 1 'users-[0-9a-f]*' /auth/users.conf) current=0 behind=0
    for number in $(seq 0 $((REPLICAS - 1))); do
      state=$(curl -fs --max-time 2 "http://$NAME-$number.$DOMAIN:8222/varz") || continue
      case $state in *"$wanted"*) current=$((current + 1)) ;; *) behind=1 ;; esac
    done
    [ "$behind" = 1 ] || [ $((current * 2)) -le "$REPLICAS" ] || break
    sleep 1
  done
}

# A tar archive with a folder for each stream. Streams in memory cannot be copied, so only their settings are.
export_streams() {
  cd "$(mktemp -d)"
  number=0 messages=0 holds=0
  api INFO >/dev/null
  names=$(nats stream ls --names)
  for name in $names; do
    [ "$name" != anywhere-probe ] || continue
    number=$((number + 1))
    mkdir "$number"
    api "STREAM.INFO.$name" | jq .config >"$number/config.json"
    [ "$(jq -r .storage "$number/config.json")" = file ] || continue
    nats stream backup --no-progress --timeout 60s -- "$name" "$number" >/dev/null
    messages=$((messages + $(jq .state.messages "$number/backup.json")))
    # The snapshot may lack what was removed while it was taken. Some streams also drop messages right after a restore.
    api "STREAM.INFO.$name" | jq --slurpfile backup "$number/backup.json" 'def removed: .state.last_seq - .state.messages;
      if .config | .retention == "interest" or .allow_msg_ttl or (.max_age > 0 and (.name | startswith("KV_"))) then 0
      else [$backup[0].state.messages - removed + ($backup[0] | removed), 0] | max end' >"$number/least"
    [ "$(jq .max_age "$number/config.json")" != 0 ] || holds=$((holds + $(cat "$number/least")))
  done
  echo "$number" >streams
  echo "$messages" >messages
  tar -cf - .
  echo "Holds at least: $holds messages" >&2
}

# keep_messages FOLDER: raises a max_age under which restored messages would expire within an hour. The keys of a bucket are meant to expire.
keep_messages() {
  hours=$(jq 'select(.config.max_age > 0 and .state.messages > 0 and (.config.name | startswith("KV_") | not)) |
    ((now - (.state.first_ts[:19] + "Z" | fromdate)) / 3600 + 1) as $hours | select($hours * 3600e9 > .config.max_age) | $hours | ceil' "$1/backup.json")
  [ -n "$hours" ] || return 0
  jq -r --arg hours "$hours" '"Warning: The max_age of the stream \(.name) is now \($hours) hours, so that its messages stay. It was \(.max_age / 1e9) seconds."' "$1/config.json" >&2
  jq --argjson age $((hours * 3600000000000)) '.config.max_age = $age' "$1/backup.json" >"$1/raised.json"
  mv "$1/raised.json" "$1/backup.json"
}

# compare FOLDER: earlier exports have no figure.
compare() {
  [ -e "$1/least" ] || return 0
  name=$(jq -r .name "$1/config.json") least=$(cat "$1/least")
  for _ in $(seq 30); do
    arrived=$(api "STREAM.INFO.$name" | jq .state.messages) && [ "$arrived" -ge "$least" ] && return
    sleep 1
  done
  fail "Only ${arrived:-0} of the $least messages of the stream $name have arrived."
}

# load FOLDER: replaces a stream, which an earlier attempt may have left.
load() {
  name=$(jq -r .name "$1/config.json") && copies=$(jq "[.num_replicas, $servers] | min" "$1/config.json") || return 1
  api "STREAM.DELETE.$name" >/dev/null 2>&1 || :
  if [ -e "$1/backup.json" ]; then
    nats stream restore --no-progress --timeout 60s --replicas "$copies" "$1" >/dev/null
  else
    api "STREAM.CREATE.$name" "$(jq -c ".num_replicas = $copies" "$1/config.json")" >/dev/null
  fi
}

import_streams() {
  cd "$(mktemp -d)"
  tar -xf -
  last=$(cat streams)
  for number in $(seq "$last"); do
    [ ! -e "$number/backup.json" ] || keep_messages "$number"
    # In a busy cluster, the first chunk can arrive before its server knows which other one waits for it.
    attempt=1
    until load "$number"; do
      [ $((attempt += 1)) -le 8 ] || exit 1
      sleep 6
    done
    compare "$number"
  done
}

use_tls() { [ ! -e /binding/ca.crt ] || export NATS_URL="tls${NATS_URL#nats}" NATS_CA=/binding/ca.crt; }

# A message is a sum, since the client counts from 1. With more than 20 it draws a bar in place of the acknowledgements.
write_ledger() {
  export NATS_TIMEOUT=2s
  api STREAM.INFO.anywhere-ledger >/dev/null 2>&1 || own ledger '"storage": "file"'
  while :; do
    nats publish --jetstream --count 20 --sleep 100ms _anywhere.ledger "$((FIRST - 1)) {{Count}}" </dev/null 2>&1 |
      awk -v number="$FIRST" '/Stored in Stream/ {printf "%.0f\n", number++; fflush()} /error/ {print >"/dev/stderr"}'
    FIRST=$((FIRST + 20))
  done
}

read_ledger() {
  stored=$(api STREAM.INFO.anywhere-ledger | jq .state.messages)
  [ "$stored" = 0 ] || nats subscribe --stream anywhere-ledger --all --raw --count "$stored" | awk 'NF {printf "%.0f\n", $1 + $2}'
}

case $1 in role | declare | count) ;; *) sign_in ;; esac
case $* in
  probe) probe ;;
  role)
    case $(wget -qO- http://127.0.0.1:8222/jsz) in
      *"\"leader\": \"$POD_NAME\""*) echo leader ;;
      *meta_cluster*) echo follower ;;
      *jetstream* | *store_dir*) echo single ;;
      *) exit 1 ;;
    esac
    ;;
  declare) await_users ;;
  export) export_streams ;;
  import) import_streams ;;
  count) tar -xOf - ./messages ;;
  write) use_tls; write_ledger ;;
  read) use_tls; read_ledger ;;
  leader) api STREAM.INFO.anywhere-ledger | jq -er .cluster.leader ;;
  "report streams")
    api STREAM.LIST | jq -r '.streams[]? | select(.config.name != "anywhere-probe") |
      [.config.name, (.config.subjects // [] | join(" ")), .config.num_replicas, .state.messages, .state.bytes] | @tsv'
    ;;
  "report consumers")
    for name in $(api STREAM.LIST | jq -r '.streams[]? | select(.state.consumer_count > 0) | .config.name' | sed -n 1,20p); do
      api "CONSUMER.LIST.$name" | jq -r '.consumers[]? | [.stream_name, .name, .num_pending, .num_ack_pending] | @tsv'
    done
    ;;
  console)
    [ ! -t 0 ] || echo "Try: nats stream ls, nats stream add, nats subscribe '>', nats kv ls"
    exec sh
    ;;
  *) fail "There is no verb $*." ;;
esac
