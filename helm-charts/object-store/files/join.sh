# Writes the settings of this pod's etcd member, whose image has no shell. A member that has lost its disk joins under a new id:
# under the old one it would vote without the writes that it has acknowledged.
set -eu
. /etc/anywhere/etcd.sh
hosts=$(echo "$FILER" | sed 's/:8888//g' | tr , '\n')
self=$(echo "$hosts" | grep "^$POD_NAME[.]")
url=http://$self:2380

# Enters the cluster of HOST, whose members are in /tmp/members.
enter() {
  own=$(tr '{' '\n' </tmp/members | grep -F "\"$url\"") || true
  state=existing
  case $own in
    *clientURLs*)
      echo "$POD_NAME has lost its disk: replacing its etcd member, which needs both others"
      etcd "$1" cluster/member/remove "{\"ID\": \"$(echo "$own" | sed 's/.*"id":\([0-9]*\).*/\1/')\"}"
      return 1
      ;;
    *'"name"'*) state=new ;; # one of the first three, which has never run
    '') etcd "$1" cluster/member/add "{\"peerURLs\": [\"$url\"]}" ;;
  esac
}

# A pod that does not respond may have the data, so a new cluster starts only when both others refuse the connection.
find_cluster() {
  silent=
  for host in $(echo "$hosts" | grep -vxF "$self"); do
    if curl -vsf --max-time 3 -o /tmp/members "http://$host:2380/members" 2>/tmp/why; then
      enter "$host"
      return
    fi
    grep -q 'Connection refused' /tmp/why || silent="$silent ${host%%.*}"
  done
  state=new
  [ -z "$silent" ] || { echo "waiting for$silent"; return 1; }
}

state=existing
[ -d /data/etcd/member/wal ] || until find_cluster; do sleep 2; done

cat >/tmp/etcd.yaml <<SETTINGS
name: $POD_NAME
data-dir: /data/etcd
listen-peer-urls: http://0.0.0.0:2380
listen-client-urls: http://0.0.0.0:2379
initial-advertise-peer-urls: $url
advertise-client-urls: http://$self:2379
initial-cluster: $(for host in $hosts; do printf '%s,' "${host%%.*}=http://$host:2380"; done | sed 's/,$//')
initial-cluster-state: $state
enable-grpc-gateway: true
heartbeat-interval: 250
election-timeout: 2500
snapshot-count: 10000
auto-compaction-mode: periodic
auto-compaction-retention: 5m
quota-backend-bytes: $QUOTA_BYTES
log-level: warn
SETTINGS
