apiVersion: anywhere/v1
title: Valkey
summary: Redis-compatible cache and key-value store.
category: caches
rank: 30
keywords: [cache, redis, key-value, key value, kv, nosql, queue, message broker, pubsub, session, sentinel, high availability, cluster, sharding]
license: BSD-3-Clause
links:
  - {title: Website, url: "https://valkey.io"}
  - {title: Commands, url: "https://valkey.io/commands/"}
  - {title: Image, url: "https://hub.docker.com/r/valkey/valkey"}
maintainer: Anywhere
unmanaged:
  bindingLogins: Not supported yet. Bound services share the main user.
  comparedRestore: Only with the plan Cluster. The others back up the server's log of commands, for which there is no exact count. Its checksums are verified, and a test restore counts the keys.
  growth: Cluster distributes the keys differently, so it has to be chosen at the install.
  upkeep: Not needed. The server expires keys and rewrites its files by itself.
  rotation: The servers' internal passwords stay.
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  unsupported:
    - cluster: ipv6
      when: [{path: replicas, above: 2}, {path: cluster.enabled, equals: false}]
      text: The proxy in front of its servers listens only on IPv4.
      fix: Choose a plan with one server.
profile: server
server: {type: redis, holds: keys}
plans:
  - {name: small, title: Small, summary: "One server: 0.05 cores, 128 MiB of memory, 1 GiB of disk. A cache or queue for a small application.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "A primary and two replicas, each 0.5 cores, 2 GiB of memory, 8 GiB of disk. Tolerates the loss of one server.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "A primary and two replicas, each 2 cores, 16 GiB of memory, 64 GiB of disk. Tolerates the loss of one server.", values: plans/large.yaml}
  - {name: cluster, title: Cluster, summary: "Three primaries that share the keys, each with a replica: six servers, each a core, 4 GiB of memory, 16 GiB of disk. For clients that support the cluster protocol.", values: plans/cluster.yaml}
creates:
  - 1 StatefulSet with a pod for each server; with three or more servers, each pod has a sentinel too; in a cluster, a small watcher
  - 1 volume for each server, which is retained when the service is uninstalled
  - 2 Services, one for clients and a headless one; with three or more servers also one for reads and one for the sentinels
  - 2 Secrets, one with the passwords and one for applications to bind to, and one more for each additional user
  - With three or more servers outside cluster mode, 1 Deployment with two proxies that route clients to the primary
  - 1 ConfigMap, PodDisruptionBudgets, NetworkPolicies and, with additional users or three servers, 1 Job that applies the users; for a cluster, one more that assigns the initial slots
nodes:
  - component: server
    title: Server
    workload: "{fullname}"
    container: valkey
    role: {command: [sh, /settings/node.sh, role]}
    lag: {unit: seconds, command: [sh, /settings/node.sh, lag]}
scaling:
  - component: server
    title: Servers
    when: {path: cluster.enabled, equals: false}
    path: replicas
    minimum: 1
    maximum: 7
    allowed: [1, 3, 5, 7]
    out: guided
    in: guided
    confirm: scaleIn.confirmed
    deleteClaims: true
    beforeIn:
      - {title: "Fail over from {pod}", pods: leaving, container: valkey, command: [sh, /settings/node.sh, leave], timeoutSeconds: 180}
      - {title: Check that the primary is not being removed, pods: one, container: valkey, command: [sh, /settings/node.sh, stays, "{leaving}"], timeoutSeconds: 60}
    afterIn:
      - {title: "Remove departed servers from the sentinel of {pod}", pods: each, container: valkey, command: [sh, /settings/node.sh, settle, "{replicas}"], timeoutSeconds: 300}
    afterOut:
      - {title: "Update the sentinel quorum on {pod}", pods: each, container: valkey, command: [sh, /settings/node.sh, settle, "{replicas}"], timeoutSeconds: 300}
  - component: server
    title: Servers
    when: {path: cluster.enabled, equals: true}
    path: replicas
    minimum: 3
    maximum: 30
    out: guided
    in: guided
    confirm: scaleIn.confirmed
    deleteClaims: true
    beforeIn:
      - {title: "Move all keys to {replicas} servers", pods: one, container: valkey, command: [sh, /settings/cluster.sh, leave, "{replicas}"], timeoutSeconds: 3600}
    afterIn:
      - {title: Forget the removed servers, pods: one, container: valkey, command: [sh, /settings/cluster.sh, forget, "{replicas}"], timeoutSeconds: 120}
    afterOut:
      - {title: "Rebalance keys across {replicas} servers", pods: one, container: valkey, command: [sh, /settings/cluster.sh, arrange, "{replicas}"], timeoutSeconds: 3600}
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier series of Valkey cannot read the files of a later one.
    way: Install the earlier version under another name and copy the keys.
  - path: serverVersion
    rule: no-skip-major
    reason: During a rolling restart two versions run together. This is tested from one major version to the next.
    way: Upgrade to each major version in turn.
  - path: cluster.enabled
    rule: no-change
    reason: A cluster distributes keys across the servers differently.
    way: Install the other kind under another name and copy the keys.
  - path: cluster.copies
    rule: no-change
    reason: The servers were assigned to shards based on this number.
    way: Install with the other number under another name and copy the keys.
  - path: auth.internalPassword
    rule: no-change
    reason: The running servers know only the current one.
    way: Leave it as it is.
  - path: persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Install with a smaller volume under another name and copy the keys.
  - path: clusterDomain
    rule: no-change
    reason: Clients connect to the servers' current addresses.
    way: Install again with the other domain and copy the keys.
upgrades:
  - path: serverVersion
    from: ">=8.1.0 <10.0.0"
    to: ">=8.1.0 <10.0.0"
    how: rolling
    reason: Servers restart one at a time, and a primary fails over before it stops. A single server is unavailable for a few seconds.
procedures:
  - name: switch-over
    title: Change the primary
    summary: Promotes another server to primary; in a cluster, one in each shard. Writes pause for a few seconds and none is lost.
    showIf: {path: replicas, above: 1}
    steps:
      - {title: Fail over to a replica, pods: one, component: server, container: valkey, command: [sh, /settings/node.sh, switch], timeoutSeconds: 120}
  - name: test-failover
    title: Test failover
    summary: Has the sentinels promote a replica. The former primary becomes a replica.
    showIf: [{path: cluster.enabled, equals: false}, {path: replicas, above: 2}]
    danger: Connections to the primary are closed, and writes pause for a few seconds.
    steps:
      - {title: Replace the primary, pods: one, component: server, container: valkey, command: [sh, /settings/node.sh, switch], timeoutSeconds: 120}
  - name: rebalance
    title: Rebalance the keys
    summary: Gives every primary an equal share of slots and its replicas, moving keys as needed. Reads and writes continue.
    showIf: {path: cluster.enabled, equals: true}
    steps:
      - {title: Rebalance the slots, pods: one, component: server, container: valkey, command: [sh, /settings/cluster.sh, arrange], timeoutSeconds: 3600}
  - name: backup
    title: Write a snapshot
    summary: Saves all current keys on each server's volume, replacing the previous snapshot. It protects against mistakes, and against the loss of a disk once it is copied elsewhere.
    steps:
      - {title: "Write the keys of {pod} to snapshot.rdb", pods: each, component: server, container: valkey, command: [sh, /settings/node.sh, backup], timeoutSeconds: 3600}
  - name: restore
    title: Restore the snapshot
    summary: Restores the keys of the latest snapshot with their expiry times. Keys that are not in the snapshot are unchanged.
    danger: Keys changed since the snapshot get their previous values, and deleted keys are restored.
    showIf: {path: cluster.enabled, equals: false}
    steps:
      - {title: Restore the saved keys, pods: one, component: server, container: valkey, command: [sh, /settings/restore.sh], timeoutSeconds: 86400}
  - name: restore
    title: Restore the snapshots
    summary: Restores the keys of each server's latest snapshot, wherever their slots are now. Keys that are not in the snapshots are unchanged.
    danger: Keys changed since the snapshot get their previous values, and deleted keys are restored.
    showIf: {path: cluster.enabled, equals: true}
    steps:
      - {title: "Restore the keys saved on {pod}", pods: each, component: server, container: valkey, command: [sh, /settings/restore.sh], timeoutSeconds: 86400}
volumeBackups:
  - when: {path: cluster.enabled, equals: true}
    note: Keys are read while the cluster runs, so backups are not point-in-time consistent. Functions are not backed up.
    hooks:
      script: backup/hooks.py
      image: docker.io/library/python:3.13-slim
      export: python3 -c "$SCRIPT" export
      import: python3 -c "$SCRIPT" import
      count: python3 -c "$SCRIPT" count
      unit: keys
  - paths: [appendonlydir]
    hardLinks: true
    count:
      unit: keys
      command:
        - sh
        - -ec
        - |
          valkey-server --port 0 --unixsocket /tmp/drill --dir /data --appendonly yes --save "" --databases 1024 &
          until [ "$(valkey-cli -s /tmp/drill PING 2>/dev/null)" = PONG ]; do kill -0 $!; sleep 1; done
          valkey-cli -s /tmp/drill INFO keyspace | awk -F '[=,]' '/^db/ {keys += $2} END {printf "%d\n", keys}'
drill:
  - when: {path: cluster.enabled, equals: true}
    values: &inside {service: null, metrics: {enabled: false, operator: false}}
  - values: *inside
    unit: keys
    count: |
      REDISCLI_AUTH=$(cat /auth/password) user=$(sed -n 's/^user \([^ ]*\) on .* +@all$/\1/p' /auth/users.acl | head -n 1)
      export REDISCLI_AUTH
      ask() { valkey-cli -e -h "$HOST" --user "$user" --no-auth-warning "$@"; }
      for _ in $(seq 30); do ! ask PING || break; sleep 1; done
      ask INFO keyspace | awk -F '[=,]' '/^# Keyspace/ {seen = 1} /^db/ {keys += $2} END {if (!seen) exit 1; printf "%d\n", keys}'
conformance:
  plan: standard
  values: {resources: {cpu: 30m, memory: 128Mi}, proxy: {resources: {cpu: 20m, memory: 64Mi}}, persistence: {size: 1Gi}}
  ledger: {script: ledger.sh, write: sh -c "$SCRIPT" ledger write, read: sh -c "$SCRIPT" ledger read}
import:
  - when: {path: cluster.enabled, equals: false}
    schemes: [redis, rediss, valkey, valkeys]
    files: [import/keys.py, backup/hooks.py]
    image: docker.io/library/python:3.13-slim
    command: python3 /import/keys.py
users:
  access:
    read: {keys: ["*"], channels: ["*"], commands: read}
    write: {keys: ["*"], channels: ["*"], commands: write}
    owner: {keys: ["*"], channels: ["*"], commands: admin}
  afterLeak: >-
    Connections that are open stay signed in until you restart the service. The servers' internal passwords and the certificate authority stay.
public: {endpoint: tls, uri: "rediss://{username}@{host}:{port}/0", when: {path: cluster.enabled, equals: false}}
reports:
  - name: slow-log
    title: Slow log
    summary: The latest commands that took longer than slowlog-log-slower-than, by default 10 ms.
    columns: [{title: Command, kind: statement}, {title: Took, kind: seconds}, {title: Ago, kind: seconds}, {title: Client}]
    command:
      - sh
      - -c
      - |
        . /settings/lib.sh
        REDISCLI_AUTH=$(cat /auth/password)
        export REDISCLI_AUTH
        script='local rows, now = {}, server.call("TIME")[1]
          for _, one in ipairs(server.call("SLOWLOG", "GET", 50)) do
            local words = table.concat(one[4], " "):sub(1, 400):gsub("[^ -~]", "?")
            table.insert(rows, string.format("%s\t%.6f\t%d\t%s", words, one[3] / 1e6, now - one[2], one[5]))
          end
          return rows'
        rows=$(for host in $(all); do valkey-cli -e -h "$host" --user "$0" --no-auth-warning EVAL_RO "$script" 0 || exit; done) || { say "$rows"; exit 1; }
        printf '%s\n' "$rows" | grep . | sort -t "$(printf '\t')" -k 3n | head -n 50
      - "{values.auth.username}"
download:
  - when: {path: cluster.enabled, equals: false}
    extension: rdb
    command: [sh, -c, 'REDISCLI_AUTH=$(cat /auth/password) exec valkey-cli --user "$0" --no-auth-warning --rdb -', "{values.auth.username}"]
rebuild:
  - component: server
    when: [{path: cluster.enabled, equals: true}, {path: cluster.copies, above: 0}]
    check:
      - {title: Check that the others have all keys, pods: staying, command: [sh, /settings/node.sh, covered]}
  - component: server
    when: [{path: cluster.enabled, equals: false}, {path: replicas, above: 2}]
    check:
      - {title: Check that the others have all keys, pods: staying, command: [sh, /settings/node.sh, covered]}
role:
  - component: server
    when: {path: cluster.enabled, equals: true}
    leader:
      is: primary
      per: {path: cluster.copies, plus: 1}
      pauseSeconds: 9
      remedy: Bring the lost servers back. A replica is promoted only while a majority of the primaries are up.
  - component: server
    when: {path: replicas, above: 1}
    needs: {path: settings.replicasToWrite, plus: 1}
    remedy: The primary rejects writes without its replicas. Bring one back, or lower settings.replicasToWrite.
    leader:
      is: primary
      pauseSeconds: 7
      remedy: Bring the lost servers back. The sentinels promote a replica only while a majority of them are up.
  - {component: server}
  - {component: proxy, workload: "{fullname}-proxy", when: {path: replicas, above: 1}}
failover:
  - when: [{path: cluster.enabled, equals: true}, {path: cluster.copies, above: 0}]
    mode: automatic
    summary: A replica is promoted when the primary of its shard is lost.
  - {when: {path: cluster.enabled, equals: true}, mode: none, summary: The shards have no replicas.}
  - {when: {path: replicas, above: 2}, mode: automatic, summary: The sentinels promote a replica when the primary is lost.}
  - {mode: none, summary: "Single server: a crash causes downtime. With three, failover is automatic.", fix: scale}
consoles:
  - name: valkey-cli
    title: valkey-cli
    summary: Commands on the primary, as the application user.
    container: valkey
    command:
      - sh
      - -c
      - |
        . /settings/lib.sh
        [ -r /auth/password ] || { say "Upgrade this service first: its version does not give its servers the password."; exit 1; }
        host=127.0.0.1 REDISCLI_AUTH=$(cat /auth/password)
        export REDISCLI_AUTH
        [ "$TOPOLOGY" != replication ] || host=$(primary_of $(all))
        [ "$TOPOLOGY" != cluster ] || set -- -c
        exec valkey-cli -h "$host" --user "$0" --no-auth-warning "$@"
      - "{values.auth.username}"
clients:
  - name: valkey-cli
    arguments: [-h, "{host}", -p, "{port}", --user, "{username}"]
    environment: {REDISCLI_AUTH: "{password}"}
    install: "Install valkey-tools (Debian, Ubuntu) or valkey (Fedora, Homebrew)."
  - name: redis-cli
    arguments: [-h, "{host}", -p, "{port}", --user, "{username}"]
    environment: {REDISCLI_AUTH: "{password}"}
    install: "Install redis-tools (Debian, Ubuntu) or redis (Fedora, Homebrew)."
costs:
  - {unit: cpu, path: sentinel.resources.cpu, times: replicas, when: {path: replicas, above: 1}}
  - {unit: memory, path: sentinel.resources.memory, times: replicas, when: {path: replicas, above: 1}}
  - {unit: cpu, path: proxy.resources.cpu, times: proxy.replicas, when: [{path: replicas, above: 1}, {path: cluster.enabled, equals: false}]}
  - {unit: memory, path: proxy.resources.memory, times: proxy.replicas, when: [{path: replicas, above: 1}, {path: cluster.enabled, equals: false}]}
probe:
  - command:
      - sh
      - -c
      - |
        user=$0 host=$1 key=anywhere:probe:$HOSTNAME:$$
        REDISCLI_AUTH=$(cat /auth/password)
        export REDISCLI_AUTH
        expect() {
          what=$1 wanted=$2
          shift 2
          said=$(timeout 8 valkey-cli -c -h "$host" --user "$user" --no-auth-warning "$@" 2>&1)
          [ "$said" != "$wanted" ] || return 0
          echo "Valkey does not $what: $(echo "${said:-no reply within 8 seconds}" | head -n 1)" >&2
          # A full or busy server can still be changed, restored and moved.
          case $said in *"OOM command"* | *"max number of clients"*) exit 75 ;; esac
          exit 1
        }
        expect "accept writes from $user" OK SET "$key" written EX 30
        expect "return what was written" written GETDEL "$key"
      - "{values.auth.username}"
      - "{release}.{namespace}.svc.{values.clusterDomain}"
credentials: [username, password]
endpoints:
  - {name: valkey, service: "{fullname}", port: 6379, scope: inside, protocol: tcp}
snippets:
  - {id: cli, title: valkey-cli, language: shell, text: "REDISCLI_AUTH=$(cat {password_file}) valkey-cli -c -h {host} -p {port} --user {username}"}
  - id: python
    title: Python
    language: python
    when: {path: cluster.enabled, equals: false}
    text: |
      import redis

      password = open("{password_file}").read().strip()
      store = redis.Redis(host="{host}", port={port}, username="{username}", password=password)
  - id: cluster
    title: Python
    language: python
    for: cluster
    when: {path: cluster.enabled, equals: true}
    text: |
      from redis.cluster import RedisCluster

      password = open("{password_file}").read().strip()
      store = RedisCluster(host="{host}", port={port}, username="{username}", password=password)
  - id: sentinel
    title: Python with Sentinel
    language: python
    when: {path: cluster.enabled, equals: false}
    text: |
      from redis.sentinel import Sentinel

      # With three servers and more: sentinel.nodes, sentinel.master and sentinel.password of the Secret.
      def read(name):
          return open(f"/bindings/valkey/{name}").read().strip()

      nodes = [(node.rsplit(":", 1)[0], 26379) for node in read("sentinel.nodes").split(",")]
      asked = Sentinel(nodes, sentinel_kwargs={"password": read("sentinel.password")})
      store = asked.master_for(read("sentinel.master"), username="{username}", password=read("password"))
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 6379:6379"}
  - id: binding
    title: In a pod
    language: yaml
    text: |
      env:
        - {name: SERVICE_BINDING_ROOT, value: /bindings}
      volumeMounts:
        - {name: valkey, mountPath: /bindings/valkey, readOnly: true}
      volumes:
        - {name: valkey, secret: {secretName: "{service}-binding"}}
notes: >-
  With the default settings, the writes of the last second may be lost if all servers lose power at once. Replication is
  asynchronous: an application that must not lose a write when the primary fails should follow it with WAIT 1.
