# shellcheck shell=bash disable=SC2034,SC2094,SC2154  # folder.sh sets and reads its variables; a pipe is opened for both directions
# Sourced by the other scripts to run pgBackRest in the sidecar (pgbackrest.sh).
exchange=/exchange patience=60  # seconds for which a request to the object store is repeated

# Runs pgBackRest on the open folder, and returns its exit code. After a failure, $answer has the cause on one line.
pgbackrest() {
  local id=$exchange/$BASHPID-$RANDOM$RANDOM code=125 alive both result
  printf '%s\n' "${key##*/}" "--repo1-path=/$prefix" "--io-timeout=$patience" "$@" >"$id.ask"
  mkfifo "$id.alive" "$id.done"
  exec {alive}<>"$id.alive" {both}<>"$id.done" {result}<"$id.done"
  for _ in $(seq "$patience"); do
    [ ! -p $exchange/requests ] || echo "${id##*/}" 1<>$exchange/requests
    ! read -r -t 1 -u "$result" _ || break
  done
  exec {both}>&-
  read -r -u "$result" code || code=125
  answer="the container store did not run pgBackRest to its end"
  if [ "$code" = 0 ]; then cat "$id.out"; elif [ -s "$id.error" ]; then answer=$(cause <"$id.error"); fi
  rm -f "$id".*
  exec {alive}>&- {result}>&-
  return "$code"
}

# Shortens an error to its first lines and the words of the object store.
cause() {
  local text
  text=$(cat)
  {
    sed -E '/^ *(\*\*\*|HINT:|\[RETRY)/,$d; s/^.*ERROR: (\[[0-9]+\]: )?//' <<<"$text" | head -n 2 | cut -c-250
    tr -d '\n' <<<"$text" | sed -n 's|.*<Code>\([^<]*\)</Code>.*<Message>\([^<]*\)</Message>.*|\1: \2|p' | cut -c-200
  } | tr -s ' \n' ' ' | sed 's/ $//'
}
