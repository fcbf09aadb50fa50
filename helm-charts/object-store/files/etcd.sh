# shellcheck shell=sh
# The filers' store. Sourced by other scripts, which set ETCD if their pod has no member.
ETCD=127.0.0.1
STORE_ID=filer.store.id # the key that the first filer writes when it starts on a store
export GROWN=anywhere.grown # the key that follows the metadata of a former single server

# Calls etcd's JSON API: etcd HOST PATH BODY
etcd() { curl -sS --fail-with-body --connect-timeout 3 --max-time "${ETCD_SECONDS:-10}" "http://$1:2379/v3/$2" -d "$3"; }

# read_key reads from a majority, and is_found takes what it has printed.
read_key() { etcd "$ETCD" kv/range "{\"key\": \"$(printf %s "$1" | base64)\"}"; }
is_found() { echo "$1" | grep -q '"kvs"'; }

# Copies the metadata in FOLDER/filerldb2 from a filer that no client reaches. An interrupted copy starts again from nothing.
copy_metadata() {
  found=$(read_key $STORE_ID)
  ! is_found "$found" || { echo "Both $1/filerldb2 and etcd have metadata. Remove the one that is outdated." >&2; exit 1; }
  echo "copying the metadata of the single filer to etcd"
  ETCD_SECONDS=600 etcd "$ETCD" kv/deleterange '{"key": "AA==", "range_end": "AA=="}' >/dev/null
  # Bound to loopback it would not reach the masters. The NetworkPolicy keeps its ports closed. The image has a filer.toml, which wins over the option.
  WEED_LEVELDB2_DIR=$1/filerldb2 weed -logtostderr=true filer -defaultStoreDir="$1" -ip=127.0.0.1 -ip.bind=0.0.0.0 -port=8889 -filerGroup=move -master="$MASTERS" &
  source=$!
  until curl -sf -o /dev/null --max-time 5 http://127.0.0.1:8889/healthz; do kill -0 $source; sleep 1; done
  printf '[etcd]\nenabled = true\nservers = "%s:2379"\n' "$ETCD" >/tmp/target.toml
  rm -f /tmp/copy
  mkfifo /tmp/copy
  weed -logtostderr=true filer.meta.backup -config=/tmp/target.toml -filer=127.0.0.1:8889 -restart >/tmp/copy 2>&1 &
  copier=$!
  # It prints each name after a plus, never ends when it succeeds, and exits with 0 when it fails.
  awk '/^[+] / {next} {print} /^I.* metadata copied up to / {copied = 1; exit} END {exit !copied}' /tmp/copy
  kill -KILL $copier $source || true
  wait $copier $source || true
}
