#!/bin/sh
# Cluster mode: cluster.sh watch | begin SERVERS | arrange [SERVERS] | leave SERVERS | forget SERVERS | switch | stop SECONDS
#
# Each key belongs to one of 16384 slots, each slot to one primary, and each primary has COPIES replicas. The servers elect a new
# primary themselves. This script joins the servers, assigns the slots, and gives every primary its replicas.
# The image's sh has `local` and HOSTNAME, lib.sh sets `me`, and what is left unquoted is numbers and IDs.
# shellcheck disable=SC3043,SC3028,SC2154,SC2086,SC2034,SC2094
set -eu
. /settings/lib.sh
ALL=16384
PATIENTLY=3000 # seconds for moving slots; the steps of package.yaml wait a little longer
server() { echo "${NAME:-${HOSTNAME%-*}}-$1.$DOMAIN"; }

# A server's view of the cluster: ID HOST FLAGS PRIMARY LINK SLOTS OPEN ADDRESS, one per line. "-" means none; OPEN is how many slots
# are migrating.
table() {
  local node_list
  node_list=$(ask "$1" CLUSTER NODES) || return 1
  printf '%s\n' "$node_list" | awk 'NF >= 8 {
    host = split($2, part, ",") > 1 && part[2] != "" ? part[2] : "-"
    slots = open = 0
    for (i = 9; i <= NF; i++) if ($i ~ /^\[/) open++; else slots += split($i, range, "-") == 2 ? range[2] - range[1] + 1 : 1
    gsub(/,?nofailover/, "", $3) # unlike the other flags that contain "fail", this is not a failure
    address = $2; sub(/@.*/, "", address); sub(/:[0-9]+$/, "", address)
    print $1, host, $3, $4, $8, slots, open, address == "" ? "-" : address
  }'
}

# meet SERVER ADDRESS: introduces a server to the one at the address. For a known server this only updates the address. The address of
# a deleted pod may now belong to another service's pod, which does not accept this service's password.
meet() {
  [ "$(ask "$2" PING)" != PONG ] || ask "$1" CLUSTER MEET "$2" 6379 "$BUS" >/dev/null || true
}
address() { getent ahosts "$1" | awk 'NR == 1 {print $1}'; }

# Validates the number of servers: each primary needs its replicas, and a majority of primaries must survive the loss of one.
number() {
  case ${1:-} in "" | *[!0-9]*) say "The number of servers is required."; exit 2 ;; esac
  if [ $(($1 % (COPIES + 1))) != 0 ] || [ $(($1 / (COPIES + 1))) -lt 3 ]; then
    say "$1 servers cannot be divided into shards: a cluster needs three shards or more, each a primary with $COPIES replicas."
    exit 2
  fi
}

# For the servers 0 … N-1: NUMBER ID SLOTS PRIMARY PLACE, one per line. PLACE is the Kubernetes node.
survey() {
  local known number=0 place
  known=$(table "$(server 0)") || return 1
  while [ $number -lt "$1" ]; do
    place=$(ask "$(server $number)" INFO server | fact availability_zone)
    printf '%s\n' "$known" | awk -v host="$(server $number)" -v number=$number -v place="${place:--}" \
      '$2 == host && $3 !~ /fail|noaddr|handshake/ {print number, $1, $6, $4, place}'
    number=$((number + 1))
  done
}

# Waits until each of the first N servers knows all the others.
gather() {
  local number known tries=0 missing
  while :; do
    number=0 missing=
    while [ $number -lt "$1" ]; do
      known=$(table "$(server $number)" | awk '$5 == "connected" && $3 !~ /fail|noaddr|handshake/ {print $2}') || known=
      for other in $(seq 0 $(($1 - 1))); do
        printf '%s\n' "$known" | grep -qxF "$(server "$other")" || missing="$missing $number-$other"
      done
      number=$((number + 1))
    done
    [ -n "$missing" ] || return 0
    if [ $tries -ge 150 ]; then say "Not all servers know each other (from-to):$missing. Check the pods that are not ready."; exit 1; fi
    # Not on every poll: a server needs a moment to become known.
    if [ $((tries % 5)) = 0 ]; then for number in $(seq 1 $(($1 - 1))); do meet "$(server 0)" "$(address "$(server "$number")")"; done; fi
    tries=$((tries + 1))
    sleep 1
  done
}

# Promotes a replica to primary of its shard; the primary pauses writes until the replica has caught up.
take_over() {
  local tries=0
  until [ "$(ask "$1" INFO replication | fact role)" = master ]; do
    if [ $tries -ge 60 ]; then say "${1%%.*} did not become a primary"; return 1; fi
    [ $((tries % 20)) != 0 ] || ask "$1" CLUSTER FAILOVER >/dev/null || true
    tries=$((tries + 1))
    sleep 0.5
  done
  say "${1%%.*} is a primary"
}

# balance SERVERS [ID=0 …]: spreads the slots evenly over the primaries; the named ones give all of theirs to others that have slots.
balance() {
  local options=--cluster-use-empty-primaries count=$1 number open until
  shift
  [ $# = 0 ] || options="--cluster-weight $*"
  until=$(($(date +%s) + PATIENTLY))
  # Right after a change the servers do not agree yet, and the tool refuses. An interrupted run leaves open slots, which only the
  # servers involved know about.
  while [ "$(date +%s)" -lt $until ]; do
    open=$(for number in $(seq 0 $((count - 1))); do table "$(server "$number")"; done | awk '{open += $7} END {print open + 0}')
    # shellcheck disable=SC2086
    if { [ "$open" = 0 ] || { close_slots "$count" && cluster_tool $until fix; }; } &&
      cluster_tool $until rebalance --cluster-replace --cluster-threshold 1 --cluster-pipeline 100 $options &&
      is_even "$count"; then return 0; fi
    sleep 3
  done
  say "The slots could not be moved: $(tail -n 3 /tmp/cluster.output)"
  return 1
}
# The tool can succeed and leave the slots uneven. Its threshold allows each primary one percent more or less.
is_even() {
  survey "$1" | awk '$3 > 0 {all += $3; if ($3 > most) most = $3; if (!least || $3 < least) least = $3} END {exit all != '$ALL' || least < most * 0.97}'
}
# Closes slots that are open on one side only, which the tool does not do: on a replica, or where no key has arrived yet. A command to a
# primary propagates to its replicas.
close_slots() {
  local number id slots primary place slot on
  survey "$1" >/tmp/servers
  while read -r number id slots primary place; do
    for slot in $(open_on "$number"); do
      on=$number
      if [ "$primary" != - ]; then
        on=$(awk -v id="$primary" '$2 == id {print $1}' /tmp/servers)
        case " $(open_on "$on" | tr '\n' ' ')" in *" $slot "*) continue ;; esac
      elif [ "${slot%<}" = "$slot" ] || [ "$(ask "$(server "$on")" CLUSTER COUNTKEYSINSLOT "${slot%?}")" != 0 ]; then
        continue
      fi
      ask "$(server "$on")" CLUSTER SETSLOT "${slot%?}" STABLE >/dev/null || true
    done
  done </tmp/servers
}
# The slots that a server itself has open: 7< is importing, 7> is migrating.
open_on() {
  ask "$(server "$1")" CLUSTER NODES | awk '$3 ~ /myself/ {
    for (i = 9; i <= NF; i++) if ($i ~ /^\[/) {split(substr($i, 2), part, "-"); print part[1] (part[2] == "<" ? "<" : ">")}
  }'
}
cluster_tool() {
  local left=$(($1 - $(date +%s))) command=$2 status=0
  shift 2
  [ $left -gt 0 ] || return 1
  REDISCLI_AUTH=$(cat /auth/node-password) timeout $left valkey-cli --user anywhere-node --no-auth-warning \
    --cluster "$command" "$(server 0):6379" "$@" >/tmp/cluster.output 2>&1 || status=$?
  tr -d '#' </tmp/cluster.output | grep -E '^(\[ERR\]|ERR|Moving)|rror' >&2 || true
  return $status
}

# attach SERVERS ID…: every server that is not one of these primaries becomes a replica of one, on another machine if possible.
# A replica stays where it is unless its primary has too many.
attach() {
  local count=$1
  shift
  survey "$count" | awk -v copies="$COPIES" -v primaries="$*" '
    BEGIN {n = split(primaries, id, " "); for (i = 1; i <= n; i++) is[id[i]] = 1}
    ($2 in is) {there[$2, $5] = 1; next}
    ($4 in is) && has[$4] < copies {has[$4]++; there[$4, $5] = 1; next}
    {free[++m] = $1; at[m] = $5}
    END {
      for (u = 1; u <= m; u++) {
        best = ""
        for (i = 1; i <= n; i++) {
          p = id[i]; cost = has[p] * 2 + ((p, at[u]) in there)
          if (best == "" || cost < least) {best = p; least = cost}
        }
        has[best]++; to[u] = best; twice[u] = (best, at[u]) in there; there[best, at[u]] = 1
      }
      for (u = 1; u <= m; u++) if (twice[u])
        for (v = 1; v <= m; v++) if (!((to[u], at[v]) in there) && !((to[v], at[u]) in there)) {
          there[to[u], at[v]] = there[to[v], at[u]] = 1
          p = to[u]; to[u] = to[v]; to[v] = p
          break
        }
      for (u = 1; u <= m; u++) print free[u], to[u]
    }' >/tmp/attach
  while read -r number primary; do
    follow "$(server "$number")" "$primary"
  done </tmp/attach
}
follow() {
  local tries=0
  until [ "$(ask "$1" CLUSTER REPLICATE "$2")" = OK ]; do
    if [ $tries -ge 30 ]; then say "${1%%.*} cannot become a replica: $(ask "$1" CLUSTER REPLICATE "$2" || true)"; return 1; fi
    tries=$((tries + 1))
    sleep 1
  done
  say "${1%%.*} is a replica"
}

# choose SERVERS WANTED: picks WANTED primaries without slots, on machines with few primaries.
choose() {
  survey "$1" | awk -v wanted="$2" '
    $3 > 0 {used[$5]++; next}
    $4 == "-" {n++; number[n] = $1; place[n] = $5}
    END {
      for (k = 0; k < wanted && k < n; k++) {
        best = 0
        for (i = 1; i <= n; i++) if (!(i in taken) && (!best || used[place[i]] < used[place[best]])) best = i
        taken[best] = 1; used[place[best]]++; print number[best]
      }
    }'
}

# Prints the IDs of the servers that have slots or are about to get some.
primaries() { survey "$1" | awk -v also=" $2 " '$3 > 0 || index(also, " " $1 " ") {print $2}'; }

# Waits until the replicas among the first N servers are in sync with their primaries.
in_step() {
  local number facts tries=0
  for number in $(seq 0 $(($1 - 1))); do
    until facts=$(ask "$(server "$number")" INFO replication) && case $facts in *role:master* | *master_link_status:up*) ;; *) false ;; esac; do
      if [ $tries -ge 900 ]; then say "server $number is not syncing with its primary: check its log"; return 1; fi
      tries=$((tries + 1))
      sleep 1
    done
  done
}

# Sets one setting of all servers.
everywhere() {
  local number
  for number in $(seq 0 $(($1 - 1))); do ask "$(server "$number")" CONFIG SET "$2" "$3" >/dev/null; done
}

assigned() { awk '{n += $6} END {print n + 0}'; }

# Assigns the initial slots of a new service. An interrupted run starts over: no server accepts keys until all slots are assigned.
create() {
  local number shard=0 chosen key_counts
  for number in $(seq 0 $(($1 - 1))); do
    key_counts=$(ask "$(server "$number")" INFO keyspace) || return 1
    if printf '%s\n' "$key_counts" | grep -q '^db'; then
      say "Some slots are unassigned, and server $number has keys: a whole shard is unavailable. Bring its pods and volumes back. If they are lost, reassign its slots with \`valkey-cli --cluster fix … --cluster-fix-with-unreachable-primaries\`: its keys are lost then."
      exit 1
    fi
  done
  if survey "$1" | awk '$3 > 0 || $4 != "-" {n++} END {exit !n}'; then
    for number in $(seq 0 $(($1 - 1))); do ask "$(server "$number")" CLUSTER RESET HARD >/dev/null; done
    gather "$1"
    forget_former "$1" # some learn the old node IDs by gossip from servers that were not reset yet
  fi
  everywhere "$1" cluster-require-full-coverage yes
  chosen=$(choose "$1" $(($1 / (COPIES + 1))))
  # The slots come last: a service that has them is complete.
  # shellcheck disable=SC2046
  attach "$1" $(for number in $chosen; do ask "$(server "$number")" CLUSTER MYID; done)
  for number in $chosen; do
    ask "$(server "$number")" CLUSTER ADDSLOTSRANGE $((ALL * shard * (COPIES + 1) / $1)) $((ALL * (shard + 1) * (COPIES + 1) / $1 - 1)) >/dev/null
    shard=$((shard + 1))
  done
  for number in $(seq 0 $(($1 - 1))); do
    until [ "$(table "$(server "$number")" | assigned)" = $ALL ]; do sleep 0.5; done
  done
  everywhere "$1" cluster-require-full-coverage no
  say "$shard shards share the keys"
}

# Servers that have their slots are left alone: only arrange moves keys.
begin() {
  local number known
  for number in $(seq 0 $(($1 - 1))); do
    if known=$(table "$(server "$number")") && [ "$(printf '%s\n' "$known" | assigned)" = $ALL ]; then say "the slots are already assigned"; return; fi
  done
  gather "$1"
  [ "$(table "$(server 0)" | assigned)" = $ALL ] || create "$1"
}

# Distributes the slots and the replicas over N servers.
arrange() {
  local shards now chosen spare
  shards=$(($1 / (COPIES + 1)))
  gather "$1"
  if table "$(server 0)" | awk -v most="$1" '
    {pod = $2; sub(/[.].*/, "", pod); sub(/.*-/, "", pod)}
    $2 != "-" && pod + 0 >= most && ($6 > 0 || $3 !~ /fail|noaddr/) {n++}
    END {exit !n}'; then
    say "There are more than $1 servers. Specify the full number, or remove some with leave first."
    exit 1
  fi
  forget_former "$1"
  everywhere "$1" cluster-replica-no-failover no
  if [ "$(table "$(server 0)" | assigned)" != $ALL ]; then create "$1"; fi
  now=$(survey "$1" | awk '$3 > 0 {n++} END {print n + 0}')
  chosen=$(choose "$1" $((shards > now ? shards - now : 0)) | tr '\n' ' ')
  # shellcheck disable=SC2046
  set -- "$1" $(primaries "$1" "$chosen")
  # A surplus replica becomes a primary when no unassigned server is left.
  while [ $# -le "$shards" ]; do
    spare=$(survey "$1" | awk -v copies="$COPIES" '$4 != "-" && ++has[$4] > copies {print $1; exit}')
    [ -n "$spare" ] || break
    ask "$(server "$spare")" CLUSTER RESET SOFT >/dev/null
    gather "$1"
    set -- "$@" "$(ask "$(server "$spare")" CLUSTER MYID)"
  done
  attach "$@"
  balance "$1"
  in_step "$1"
  say "$shards shards share the keys"
}

# Before the servers from this ordinal up are removed: fails over to remaining replicas, and migrates the slots of shards that have none.
leave() {
  local shards ids number all now
  all=$(nodes)
  shards=$(($1 / (COPIES + 1)))
  gather "$all"
  in_step "$all"
  # Servers being removed must not be promoted again.
  for number in $(seq "$1" $((all - 1))); do ask "$(server "$number")" CONFIG SET cluster-replica-no-failover yes >/dev/null; done
  for number in $(survey "$all" | awk -v stay="$1" '
    $1 < stay && $4 != "-" && !($4 in by) {by[$4] = $1}
    $1 >= stay && $3 > 0 {goes[$2] = 1}
    END {for (id in goes) if (id in by) print by[id]}'); do
    take_over "$(server "$number")"
  done
  sleep 2
  # The primaries being removed, plus any surplus ones, highest ordinal first.
  ids=$(survey "$all" | sort -rn | awk -v stay="$1" -v shards="$shards" '
    $3 > 0 && $1 >= stay {print $2}
    $3 > 0 && $1 < stay {kept[++n] = $2}
    END {for (i = 1; i <= n - shards; i++) print kept[i]}')
  if [ -n "$ids" ]; then
    # shellcheck disable=SC2046
    balance "$all" $(printf '%s=0\n' $ids)
  fi
  now=$(survey "$all")
  if ! printf '%s\n' "$now" | awk -v stay="$1" -v all="$all" '$1 >= stay && $3 > 0 {n++} END {exit n > 0 || NR < all}'; then
    say "A server being removed still has slots, or does not respond."
    exit 1
  fi
  # shellcheck disable=SC2046
  attach "$1" $(primaries "$1" "")
  in_step "$1"
  say "$shards shards share the keys, on $1 servers"
}

# Makes the first N servers forget the old node IDs of servers that lost their volume or were reset.
forget_former() {
  local number
  for number in $(seq 0 $(($1 - 1))); do
    table "$(server "$number")" | awk '
      $3 !~ /fail|noaddr/ && $5 == "connected" {there[$2] = 1}
      {id[NR] = $1; host[NR] = $2; flags[NR] = $3; slots[NR] = $6}
      END {for (i = 1; i <= NR; i++) if (slots[i] == 0 && flags[i] ~ /fail|noaddr/ && (host[i] == "-" || host[i] in there)) print id[i]}'
  done | sort -u >/tmp/former
  while read -r id; do drop "$1" "$id"; done </tmp/former
}
drop() {
  local number
  for number in $(seq 0 $(($1 - 1))); do ask "$(server "$number")" CLUSTER FORGET "$2" >/dev/null 2>&1 || true; done
}

# The first N servers forget the others, once these are gone.
forget() {
  local host id tries=0
  table "$(server 0)" | awk -v most="$1" '{
    pod = $2; sub(/[.].*/, "", pod); sub(/.*-/, "", pod)
    if ($2 != "-" && $6 == 0 && pod + 0 >= most) print $1, $2
  }' >/tmp/gone
  while read -r id host; do
    while [ -n "$(address "$host")" ]; do
      if [ $tries -ge 90 ]; then say "${host%%.*} is still there"; exit 1; fi
      tries=$((tries + 1))
      sleep 1
    done
    drop "$1" "$id"
  done </tmp/gone
  say "the servers from ordinal $1 up were removed from the cluster"
}

# A server that has lost its volume replaces its old node ID, as a replica where one is missing. Only the others know the old ID.
inherit() {
  local other place
  other=$(printf '%s\n' "$1" | awk '
    $3 ~ /myself/ && $3 ~ /master/ && $6 == 0 {empty = 1}
    $6 > 0 && $3 !~ /fail|noaddr/ {host = $2}
    {slots += $6}
    END {if (empty && slots == '$ALL') print host}')
  [ -n "$other" ] || return 0
  [ -n "$(inherited "$other")" ] || return 0
  # Two that lost their volumes at once do not choose the same primary.
  sleep $((3 * ${HOSTNAME##*-}))
  place=$(inherited "$other")
  [ -n "$place" ] || return 0
  say "this volume is empty: becoming a replica in place of the previous node ID of this server"
  if ask 127.0.0.1 CLUSTER REPLICATE "${place#* }" >/dev/null; then drop "$(nodes)" "${place% *}"; fi
}
# FORMER PRIMARY: the old node ID of this server, as another one knows it, and of the primary with the fewest replicas.
inherited() {
  table "$1" | awk -v host="$me" '
    $3 ~ /fail|noaddr/ && $2 == host && $6 == 0 {former = $1}
    $6 > 0 && $3 !~ /fail/ {is[$1] = 1}
    $4 != "-" && $3 !~ /fail|noaddr/ {has[$4]++}
    END {for (id in is) if (best == "" || has[id] < has[best]) best = id; if (former != "" && best != "") print former, best}'
}

# If a machine has two more primaries than the machine of a replica, that replica is promoted: otherwise losing one machine could take
# down a majority of the primaries, and the rest could not fail over. Only one primary per machine does this at a time.
spread() {
  local servers number
  servers=$(survey "$(nodes)")
  [ "$(printf '%s\n' "$servers" | wc -l)" = "$(nodes)" ] || return 0
  number=$(printf '%s\n' "$servers" | awk -v me="${HOSTNAME##*-}" '
    {id[$1] = $2; of[$1] = $4; place[$1] = $5}
    $3 > 0 {primary[$2] = $1; count[$5]++}
    END {
      for (n in of) if (of[n] in primary) {
        p = primary[of[n]]
        if (count[place[p]] - count[place[n]] >= 2) {
          to[p] = n
          if (place[p] == place[me] && (first == "" || p + 0 < first + 0)) first = p
        }
      }
      if (first == me && first != "") print to[me]
    }')
  [ -n "$number" ] || return 0
  # A manual failover ignores the setting by which leave marks the servers being removed.
  ask "$(server "$number")" CONFIG GET cluster-replica-no-failover | grep -qx no || return 0
  take_over "$(server "$number")"
}

# Sidecar of each server: introduces a new server to all others, and one with a new address to those that knew it.
watch() {
  local known address host round=0
  trap 'exit 0' TERM
  while sleep 2; do
    round=$((round + 1))
    known=$(table 127.0.0.1) || continue
    if [ "$(printf '%s\n' "$known" | wc -l)" = 1 ]; then
      for address in $(others); do meet 127.0.0.1 "$address"; done
      continue
    fi
    for host in $(printf '%s\n' "$known" | awk '
      $3 ~ /handshake/ || $2 == "-" {next}
      $5 == "connected" && $3 !~ /fail|noaddr/ {there[$2] = 1; next}
      $3 !~ /myself/ {away[$2] = $8}
      END {for (host in away) if (!(host in there)) print host "=" away[host]}'); do
      address=$(address "${host%%=*}")
      [ -z "$address" ] || [ "$address" = "${host#*=}" ] || meet 127.0.0.1 "$address"
    done
    inherit "$known"
    if [ $((round % 15)) = 0 ] && printf '%s\n' "$known" | awk '
      $3 ~ /myself/ && $6 > 0 {primary = 1}
      $3 ~ /fail|noaddr|handshake/ || $5 != "connected" || $7 > 0 {changes = 1}
      {slots += $6}
      END {exit !(primary && !changes && slots == '$ALL')}'; then
      spread || true
    fi
  done
}

# One run at a time: one whose caller has gone may still be running.
alone() {
  exec 9>/tmp/cluster.lock
  flock -w 600 9 || { say "Keys are being moved by another run. Retry when it has finished."; exit 1; }
}

case $1 in
  watch) watch ;;
  begin) number "${2:-}"; begin "$2" ;;
  arrange) set -- arrange "${2:-$(nodes)}"; number "$2"; alone; arrange "$2" ;;
  leave) number "${2:-}"; alone; leave "$2" ;;
  forget) number "${2:-}"; alone; forget "$2" ;;

  # In each shard another server becomes the primary.
  switch)
    if [ "$COPIES" = 0 ]; then say "The primaries have no replicas that could be promoted."; exit 1; fi
    alone
    gather "$(nodes)"
    for number in $(survey "$(nodes)" | awk '$4 != "-" && !($4 in seen) {seen[$4] = 1; print $1}'); do take_over "$(server "$number")"; done
    ;;

  # Before this server stops: fails over to a replica within the given number of seconds.
  stop)
    until=$(($(date +%s) + $2))
    while [ "$(date +%s)" -lt "$until" ]; do
      facts=$(ask 127.0.0.1 INFO replication)
      [ "$(printf '%s\n' "$facts" | fact role)" = master ] || exit 0
      replica=$(printf '%s\n' "$facts" | sed -n 's/^slave[0-9]*:ip=\([^,]*\),.*state=online,offset=\([0-9]*\).*/\2 \1/p' | sort -rn | awk 'NR == 1 {print $2}')
      [ -n "$replica" ] || exit 0
      ask "$replica" CLUSTER FAILOVER >/dev/null || true
      for _ in 1 2 3 4 5 6 7 8 9 10; do
        [ "$(ask 127.0.0.1 INFO replication | fact role)" = master ] || { say "$replica is the primary"; exit 0; }
        sleep 0.5
      done
    done
    ;;

  *) say "cluster.sh watch | begin SERVERS | arrange [SERVERS] | leave SERVERS | forget SERVERS | switch | stop SECONDS"; exit 2 ;;
esac
