#!/bin/sh
# ledger.sh write|idle|count|errors|stop|read. Keeps a package's $WRITE running, and records "SECONDS NUMBER" for each
# number that it acknowledges. The pod runs write or idle; the portal runs the other verbs in it.
here=$HOME/.ledger
mkdir -p "$here" && touch "$here/record" "$here/errors" || exit

now() { read -r now _ </proc/uptime; }

# Kills the writer and its children after $SILENCE seconds without a number, and when the ledger stops. A changed
# binding restarts it too, as a rotation restarts bound services and waits for their sessions.
watch() {
  known=$(readlink /binding/..data)
  while [ ! -e "$here/stopped" ] && sleep 1; do
    read -r group since <"$here/alive" || continue
    now
    bound=$(readlink /binding/..data)
    if [ -e "$here/stop" ] || [ "$bound" != "$known" ] || [ $((${now%.*} - ${since%.*})) -ge "$SILENCE" ]; then
      kill -9 "-$group"
      known=$bound
    fi
  done 2>/dev/null
}

attempt() {
  FIRST=$first setsid sh -ec "$WRITE" </dev/null >"$here/pipe" 2>>"$here/errors" &
  writer=$! last=$first pause=0.5
  now
  echo "$writer $now" >"$here/alive"
  while read -r number; do
    case $number in "" | 0* | *[!0-9]* | ????????????????*) continue ;; esac
    [ "$number" -ge "$last" ] || continue
    now
    echo "$now $number" >>"$here/record"
    echo "$writer $now" >"$here/alive"
    last=$number pause=0.1
  done <"$here/pipe"
  : >"$here/alive"
  kill -9 "-$writer" 2>/dev/null
  wait "$writer" 2>/dev/null
  first=$((last + 100))  # the writes after the last acknowledged one may be stored too
}

case $1 in
write)
  mkfifo "$here/pipe" || exit
  first=${FIRST:?}
  watch &
  until [ -e "$here/stop" ]; do
    attempt
    sleep "$pause"
  done
  touch "$here/stopped"
  exec sleep 86400
  ;;
idle) exec sleep 86400 ;;
count) wc -l <"$here/record" ;;
errors) tail -n 3 "$here/errors" ;;
stop)
  touch "$here/stop"
  until [ -e "$here/stopped" ]; do sleep 0.2; done
  cat "$here/record"
  ;;
read) exec env FIRST=0 sh -ec "$READ" ;;
esac
