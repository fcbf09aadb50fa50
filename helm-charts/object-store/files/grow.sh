# shellcheck shell=sh
# Moves the objects of the former single server, whose volume is at /data, to the volume servers. Safe to repeat.
# Clients wait for the metadata only: until the objects have moved, this pod serves them as one more volume server.
set -eu
. /etc/anywhere/admin.sh
. /etc/anywhere/etcd.sh
trap 'exit 143' TERM
single=/data/filerldb2 former=/data/former
ETCD=${FILER%%:*}

# A failure here must not end the Job, which would leave objects that nobody serves.
persist() { until "$@"; do sleep 3; [ -z "${server:-}" ] || kill -0 "$server"; done; }
has_objects() { ls /data/volumes/*.dat >/dev/null 2>&1; }
master() { curl -sSL --fail-with-body --max-time 30 "http://${MASTERS%%,*}/$1"; }
servers() { master dir/status | grep -o '"Url":"[^"]*"'; }
own_address() { servers | cut -d'"' -f4 | grep -E "^\[?$POD_IP\]?:"; }
are_others_up() {
  [ "$(servers | grep -cF ".$DOMAIN:")" -ge "$COPIES" ] || return 1
  case $PLACEMENT in 00?) return 0 ;; esac
  [ "$(master dir/status | grep -o '"DataNodes":\[{' | wc -l)" -ge "$COPIES" ] || { echo "The volume servers are in fewer than $COPIES zones."; return 1; }
}
has_placement() {
  shell "volume.configure.replication -replication $PLACEMENT"
  listed=$(shell volume.list)
  echo "$listed" | grep -q '^Topology' && ! echo "$listed" | grep 'ReplicaPlacement:' | grep -qv "ReplicaPlacement:$PLACEMENT"
}
evacuate() {
  self=$(own_address) || return 1
  # A move that was interrupted after its copy has left a file twice. The other one may have taken writes since.
  for number in $(find /data/volumes -maxdepth 1 -name '*.dat' | sed -E 's/.*[/_]([0-9]+).dat/\1/'); do
    holders=$(master "dir/lookup?volumeId=$number") || return 1
    case $holders in *".$DOMAIN:"*) shell "volume.delete -node $self -volumeId $number"; return 1 ;; esac
  done
  shell "volumeServer.evacuate -node $self -apply"
  ! has_objects
}
# An interrupted move also leaves its file read-only, which would keep the space of deleted objects.
make_writable() {
  shell "$(shell volume.list | awk '$1 == "DataNode" {node = $2} /ReadOnly:true/ {gsub(/[^0-9]/, "", $2); print "volume.mark -writable -node", node, "-volumeId", $2}')"
}

echo "waiting for the masters, the volume servers and etcd"
persist are_others_up
persist read_key "$GROWN" >/dev/null

# From here on there is no way back. With a file in place of its folder, a single server fails instead of serving outdated objects.
mkdir -p $former
[ ! -d $single ] || [ -d $former/filerldb2 ] || mv $single $former
rm -rf $single
echo "The objects have moved: this object store needs volume servers." >$single
sh /etc/anywhere/disk.sh gather
sync $single $former /data/volumes /data

if has_objects; then
  weed -logtostderr=true volume -dir=/data/volumes -ip="$POD_IP" -ip.bind=0.0.0.0 -master="$MASTERS" -max=1 -preStopSeconds=1 &
  server=$!
  persist own_address
fi

found=$(read_key "$GROWN")
if ! is_found "$found"; then
  # The masters agree on the highest number of a volume file only when they create one. No new file may take the number of one here.
  persist master "vol/grow?count=1"
  copy_metadata $former
  etcd "$ETCD" kv/put "{\"key\": \"$(printf %s "$GROWN" | base64)\"}" >/dev/null
fi

echo "clients are served again; moving the objects"
if [ -n "${server:-}" ]; then
  persist evacuate
  kill "$server"
  wait "$server" || true
  server=
  ! has_objects || { echo "Objects have arrived here meanwhile."; exit 1; }
fi
echo "copying each object to $COPIES servers"
persist has_placement
make_writable
persist sh /etc/anywhere/repair.sh
echo "the volume of the single server holds no object any more"
