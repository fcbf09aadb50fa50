#!/bin/bash
# The portal's commands for topics.
#   topics.sh list
#   topics.sh create|change TOPIC PARTITIONS SETTING=VALUE…    0 partitions: the default, or as before. SETTING alone removes it.
#   topics.sh delete TOPIC
#   topics.sh records TOPIC PARTITION|all COUNT
#   topics.sh reset-offsets TOPIC PARTITION|all GROUP earliest|latest|OFFSET|TIME
set -euo pipefail
# shellcheck source=admin.sh
. /etc/kafka/settings/admin.sh
verb=$1 topic=${2:-}
pattern=${topic//./[.]}  # most commands take a regular expression
exec 9>/tmp/run/probe.lock
flock 9  # the broker's memory has room for one command

fail() { say "$*"; exit 1; }

# Runs a command of Kafka, and puts its output into `said`. Some exit with 0 after an error.
ask() {
  said=$(kafka "$@" 2>&1) && ! grep -q '^Error' <<<"$said" && return
  fail "$({ grep -E 'Exception: |^Error' <<<"$said" || head -n 1 <<<"$said"; } | tail -n 1 | sed -E 's/^.*(Exception|topic command |^Error): //')"
}

# Sets `ends` to a line "PARTITION END-OFFSET" for each partition.
read_ends() {
  said=$(kafka get-offsets "--topic=$pattern" 2>&1) || true
  ! grep -q 'Could not match any topic' <<<"$said" || fail "There is no topic $topic."
  ends=$(awk -F : -v topic="$topic" '$1 == topic "" {print $2, $3}' <<<"$said" | sort -n)
  [ -n "$ends" ] || fail "Kafka does not answer: $(head -n 1 <<<"$said")"
}

# Prints NAME PARTITIONS REPLICAS SETTINGS with tabs. The description of a topic would also have the settings of the brokers.
list() {
  { kafka configs --describe --entity-type topics && kafka topics --describe; } | awk -v OFS='\t' '
    /^Dynamic configs for topic / {topic = $5}
    / sensitive=/ && $1 !~ /throttled|=$/ {settings[topic] = settings[topic] " " $1}
    /^Topic: / && $2 !~ /^__/ {print $2, $6, $8, substr(settings[$2], 2)}' | sort
}

create() {
  local options=() setting
  [ "$1" = 0 ] || options=(--partitions "$1")
  for setting in "${@:2}"; do options+=(--config "$setting"); done
  ask topics --create "--topic=$topic" "${options[@]}"
}

# The partitions come last: they cannot be taken back if Kafka refuses a setting.
change() {
  local options=() setting now own
  ask topics --describe --if-exists "--topic=$pattern"
  now=$(sed -n 's/.*PartitionCount: \([0-9]*\).*/\1/p' <<<"$said")
  [ -n "$now" ] || fail "There is no topic $topic."
  [ "$1" = 0 ] || [ "$1" -ge "$now" ] || fail "$topic has $now partitions, and Kafka cannot remove any."
  ask configs --describe --entity-type topics "--entity-name=$topic"
  own=$said
  : >/tmp/run/topic.properties
  for setting in "${@:2}"; do
    case $setting in
      *=*) echo "$setting" >>/tmp/run/topic.properties ;;
      *) if grep -qF "  $setting=" <<<"$own"; then options+=(--delete-config "$setting"); else echo "$setting was not set."; fi ;;
    esac
    awk -v start="${setting%%=*}=" 'index($1, start) == 1 {print "It had " $1 "."}' <<<"$own"
  done
  [ ! -s /tmp/run/topic.properties ] || options+=(--add-config-file /tmp/run/topic.properties)
  [ ${#options[@]} = 0 ] || ask configs --alter --entity-type topics "--entity-name=$topic" "${options[@]}"
  [ "$1" -le "$now" ] || ask topics --alter "--topic=$pattern" --partitions "$1"
}

# Prints "record PARTITION OFFSET MILLISECONDS KEY VALUE" with tabs, and "unread PARTITION". A byte that is not printable is \xNN,
# and null is \N. It joins no group, so each partition takes a JVM, and it reads at most three.
records() {
  local partition end start left=3 null=null-$RANDOM$RANDOM bytes=org.apache.kafka.common.serialization.BytesDeserializer format=()
  for one in print.{timestamp,offset,key}=true "null.literal=$null" {key,value}.deserializer=$bytes; do format+=(--formatter-property "$one"); done
  read_ends
  [ "$1" = all ] || ends=$(grep "^$1 " <<<"$ends") || fail "$topic has no partition $1."
  while read -r partition end; do
    [ "$end" != 0 ] || continue
    if [ $((left--)) -le 0 ]; then printf 'unread\t%s\n' "$partition"; continue; fi
    start=$((end > $2 ? end - $2 : 0))
    kafka console-consumer "--topic=$topic" --partition "$partition" --offset $start --max-messages $((end - start)) --timeout-ms 5000 \
      --isolation-level read_committed --command-property auto.offset.reset=earliest --command-property enable.auto.commit=false \
      "${format[@]}" </dev/null 2>/tmp/run/records.log |
      awk -F '\t' -v OFS='\t' -v partition="$partition" -v null="$null" '
        function shown(text) {return text == null ? "\\N" : substr(text, 1, 8192)}
        sub(/^Offset:/, "", $2) {sub(/^[^:]*:?/, "", $1); print "record", partition, $2, $1, shown($3), shown($4)}' ||
      fail "Partition $partition could not be read: $(head -n 1 /tmp/run/records.log)"
    # It also exits with 0 after an error. A timeout is how it ends when some offsets have no record.
    ! said=$(grep -E '^[A-Za-z.]+(Exception|Error)\b' /tmp/run/records.log | grep -vm 1 TimeoutException) || fail "Partition $partition could not be read: $said"
  done <<<"$ends"
}

# Prints the former offsets, with which the reset can be undone.
reset_offsets() {
  local to before
  case $3 in earliest | latest) to=("--to-$3") ;; *T*) to=(--to-datetime "$3") ;; *) to=(--to-offset "$3") ;; esac
  ask consumer-groups --describe "--group=$2"
  before=$(group_offsets <<<"$said" | awk -F '\t' -v topic="$topic" '$2 == topic "" {print $3 ": " $4}' | sort -n)
  [ -n "$before" ] || fail "The group $2 has no offsets in $topic. The report Consumer lag lists the groups."
  grep -q 'has no active members' <<<"$said" || fail "The group $2 has active consumers. Stop them first; one that was killed counts for another 45 seconds."
  [ "$1" = all ] || topic+=:$1
  ask consumer-groups --reset-offsets "--group=$2" "--topic=$topic" "${to[@]}" --execute --export
  echo "Former offsets by partition: ${before//$'\n'/, }"
  said=$(sed -nE 's/^[^ ]*,([0-9]+),([0-9]+)$/\1: \2/p' <<<"$said" | sort -n)
  echo "New offsets by partition: ${said//$'\n'/, }"
}

case $verb in
  list) list ;;
  create) create "${@:3}" ;;
  change) change "${@:3}" ;;
  delete)
    ask topics --list "--topic=$pattern"
    if grep -qxF -- "$topic" <<<"$said"; then ask topics --delete "--topic=$pattern"; else echo "Warning: There was no topic $topic."; fi ;;
  records) records "${@:3}" ;;
  reset-offsets) reset_offsets "${@:3}" ;;
  *) fail "topics.sh list | create | change | delete | records | reset-offsets" ;;
esac
