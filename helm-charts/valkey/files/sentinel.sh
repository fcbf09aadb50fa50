#!/bin/sh
# Rewrites the sentinel's configuration, keeping its saved state, then execs the sentinel. Without saved state it asks the others;
# when nobody knows, this is a new service, and the first server is the primary.
set -eu
# Keep files accessible to the volume's group: a platform that assigns user IDs may assign a different one later.
umask 007
. /settings/lib.sh
folder=/data/sentinel
mkdir -p $folder
learnt=$(grep -E '^sentinel (monitor|config-epoch|leader-epoch|current-epoch|known-replica|known-slave|known-sentinel) ' $folder/sentinel.conf 2>/dev/null || true)
case $learnt in
  *"sentinel monitor valkey "*) ;;
  *)
    primary=$(PATIENCE=2 primary_of $(others))
    primary=${primary:-${HOSTNAME%-*}-0.$DOMAIN}
    # A single server scaled to three gets the sentinel user from a Job. A sentinel would not retry after an authentication failure.
    while ask "$primary" PING | grep -qE "NOAUTH|WRONGPASS"; do say "waiting until $primary accepts the sentinel user"; sleep 2; done
    learnt="sentinel monitor valkey $primary 6379 2"
    # No replica is configured here, although the names are known: until the primary has listed its replicas, the sentinels must not promote
    # one, since it may be empty. They query the primary ten seconds after they start.
    ;;
esac
hash() { printf %s "$(cat "/auth/$1")" | sha256sum | cut -d' ' -f1; }
# Two sentinels that vote for themselves at the same moment elect nobody. Each retries after twice this timeout, plus up to a second:
# after 6.0, 7.2, 8.4 s, so that they do not collide again. A failover that does not finish is also aborted after this timeout.
retry=$((3000 + ${HOSTNAME##*-} % 5 * 600))
quorum=$(($(nodes) / 2 + 1))
{
  cat <<END
port 26379
bind * -::*
protected-mode no
dir $folder
user anywhere-node on #$(hash node-password) ~* &* +@all
user default on #$(hash sentinel-password) &* -@all +@connection -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +info +role +sentinel|masters +sentinel|master +sentinel|primaries +sentinel|primary +sentinel|slaves +sentinel|replicas +sentinel|sentinels +sentinel|get-master-addr-by-name +sentinel|get-primary-addr-by-name +sentinel|ckquorum +sentinel|myid
sentinel sentinel-user anywhere-node
sentinel sentinel-pass $(cat /auth/node-password)
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $me
sentinel announce-port 26379
sentinel myid $(printf %s "$me" | sha1sum | cut -c1-40)
END
  printf '%s\n' "$learnt" | awk -v quorum=$quorum '$2 == "monitor" {$6 = quorum} {print ($2 == "monitor" ? 0 : 1) "\t" $0}' | sort -s -n | cut -f2-
  cat <<END
sentinel auth-user valkey anywhere-node
sentinel auth-pass valkey $(cat /auth/node-password)
sentinel down-after-milliseconds valkey $DOWN_AFTER
sentinel failover-timeout valkey $retry
sentinel parallel-syncs valkey 1
sentinel deny-scripts-reconfig yes
END
} >$folder/sentinel.conf.new
mv $folder/sentinel.conf.new $folder/sentinel.conf
# Without names.sh the other pods' addresses would go stale, so the sentinel exits with it and is restarted.
(sh /settings/names.sh || :; kill 1) &
exec valkey-sentinel $folder/sentinel.conf
