# filer.sh COMMAND…: starts one of three filers on the etcd member in its pod. The first filer brings the metadata that it had alone.
set -eu
. /etc/anywhere/etcd.sh
trap 'exit 143' TERM
single=/data/filerldb2

# Copies the metadata from a filer that no client reaches. An interrupted copy starts again from nothing.
move_metadata() {
  echo "copying the metadata of the single filer to etcd"
  ETCD_SECONDS=600 etcd 127.0.0.1 kv/deleterange '{"key": "AA==", "range_end": "AA=="}' >/dev/null
  # Bound to loopback it would not reach the masters. The NetworkPolicy keeps its ports closed.
  weed -logtostderr=true filer -defaultStoreDir=/data -ip=127.0.0.1 -ip.bind=0.0.0.0 -port=8889 -filerGroup=move -master="$MASTERS" &
  source=$!
  until curl -sf -o /dev/null --max-time 5 http://127.0.0.1:8889/healthz; do kill -0 $source; sleep 1; done
  printf '[etcd]\nenabled = true\nservers = "127.0.0.1:2379"\n' >/tmp/target.toml
  rm -f /tmp/copy
  mkfifo /tmp/copy
  weed -logtostderr=true filer.meta.backup -config=/tmp/target.toml -filer=127.0.0.1:8889 -restart >/tmp/copy 2>&1 &
  copier=$!
  # It prints each name after a plus, never ends when it succeeds, and exits with 0 when it fails.
  awk '/^[+] / {next} {print} /^I.* metadata copied up to / {copied = 1; exit} END {exit !copied}' /tmp/copy
  kill -KILL $copier $source || true
  wait
  mv $single $single.moved
}

until found=$(store_id); do sleep 1; done
case $POD_NAME in
  *-0) if [ -f $single/00/CURRENT ]; then
    case $found in *'"kvs"'*) echo "Both $single and etcd have metadata. Remove the one that is outdated." >&2; exit 1 ;; esac
    move_metadata
  fi ;;
  *)
    # Filers that start together on an empty store give it different ids, and then replay each other's changes into it.
    until echo "$found" | grep -q '"kvs"'; do touch /tmp/waiting; sleep 1; found=$(store_id) || true; done
    rm -f /tmp/waiting
    ;;
esac

# With a file in place of its folder, a single filer fails after a rollback, instead of serving no objects or outdated ones.
echo "The metadata is in etcd: this object store needs filer.replicas: 3." >$single
sync $single /data
export WEED_LEVELDB2_ENABLED=false WEED_ETCD_ENABLED=true WEED_ETCD_SERVERS=127.0.0.1:2379
exec "$@"
