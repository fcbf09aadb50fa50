# shellcheck shell=sh
# filer.sh COMMAND…: starts one of three filers on the etcd member in its pod. The first filer brings the metadata that it had alone.
set -eu
. /etc/anywhere/etcd.sh
trap 'exit 143' TERM
single=/data/filerldb2

wait_for_key() {
  until found=$(read_key "$1"); do sleep 1; done
  until is_found "$found"; do touch /tmp/waiting; sleep 1; found=$(read_key "$1") || true; done
  rm -f /tmp/waiting
}

case $POD_NAME in
  *-0)
    until read_key "$STORE_ID" >/dev/null; do sleep 1; done
    if [ -n "${GROWING:-}" ]; then
      echo "waiting until the Job of the growth has copied the metadata"
      wait_for_key "$GROWN"
    elif [ -f $single/00/CURRENT ]; then
      copy_metadata /data
      mv $single $single.moved
    fi
    ;;
  # Filers that start together on an empty store give it different ids, and then replay each other's changes into it.
  *) wait_for_key "$STORE_ID" ;;
esac

# With a file in place of its folder, a single filer fails after a rollback, instead of serving no objects or outdated ones.
echo "The metadata is in etcd: this object store needs filer.replicas: 3." >$single
sync $single /data
export WEED_LEVELDB2_ENABLED=false WEED_ETCD_ENABLED=true WEED_ETCD_SERVERS=127.0.0.1:2379
exec "$@"
