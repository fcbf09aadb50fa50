apiVersion: anywhere/v1
title: Apache Cassandra
summary: Wide-column database for heavy write loads.
category: databases
rank: 110
keywords: [cassandra, cql, nosql, wide column, database, db, ring, high availability]
license: Apache-2.0
links:
  - {title: Website, url: "https://cassandra.apache.org"}
  - {title: Documentation, url: "https://cassandra.apache.org/doc/latest/"}
  - {title: Image, url: "https://hub.docker.com/_/cassandra"}
maintainer: Anywhere
unmanaged:
  comparedRestore: The files are compared by size and checksum. A test restore counts the rows, for which a snapshot has no exact figure.
  growth: A server cannot change its rack, so the plan with zones has to be chosen at the install.
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  downloads:
    - when: [{path: metrics.enabled, equals: true}, {path: metrics.image.repository, equals: ""}]
      path: metrics.download.repository
      text: Each start fetches the JMX exporter. Without it there are no metrics.
      lists: [charts/common/files/jmx-exporter.txt]
  unsupported:
    - cluster: ipv6
      text: Its servers find each other by IPv4 addresses, and listen only on IPv4.
profile: server
server: {holds: tables}
plans:
  - {name: small, title: Small, summary: "One server: 0.5 cores, 2 GiB of memory, 10 GiB of disk. For development.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Three servers, each 1 core, 4 GiB of memory, 100 GiB of disk. Tolerates the loss of one server.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Six servers, each 4 cores, 16 GiB of memory, 500 GiB of disk. Tolerates the loss of one server.", values: plans/large.yaml}
  - {name: zones, title: Zones, summary: "Three servers in three zones, each 1 core, 4 GiB of memory, 100 GiB of disk. Tolerates the loss of a zone. Needs Kubernetes 1.35 and three zones.", values: plans/zones.yaml}
creates:
  - 1 StatefulSet with a pod for each server
  - 1 volume per pod, which is retained when the service is uninstalled
  - 2 Services, one for clients and a headless one
  - 1 Secret with the passwords, and one for each user that applications bind to
  - 1 Job that applies the users and keyspaces
  - 1 ConfigMap, 1 PodDisruptionBudget and 2 NetworkPolicies
nodes:
  - component: server
    title: Server
    workload: "{fullname}"
    container: cassandra
    role: {command: [bash, /settings/ring.sh, role]}
scaling:
  - component: server
    title: Servers
    path: replicas
    minimum: 1
    maximum: 30
    out: guided
    in: guided
    oneAtATime: true
    confirm: scaleIn.confirmed
    deleteClaims: true
    beforeIn:
      - {title: "Check free disk space on {pod}", pods: staying, container: cassandra, command: [bash, /settings/ring.sh, room, "{leaving}"], timeoutSeconds: 120}
      - {title: "Decommission {pod}", pods: leaving, container: cassandra, command: [bash, /settings/ring.sh, leave, "{replicas}"], timeoutSeconds: 86400}
    afterOut:
      - {title: Replicate the keyspaces to the new server, pods: one, container: cassandra, command: [bash, /settings/ring.sh, grow, "{replicas}"], timeoutSeconds: 86400}
      - {title: "Clean up data that {pod} no longer owns", pods: staying, container: cassandra, command: [nodetool, cleanup], timeoutSeconds: 86400}
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier series of Cassandra cannot read the files of a later one.
    way: Install the earlier version under another name and copy the tables.
  - path: serverVersion
    rule: no-skip-major
    reason: A version of Cassandra reads the files of the major version before it, and no older ones.
    way: Upgrade to each major version in turn.
  - path: racks
    rule: no-change
    reason: Each server has stored its rack on disk and would not start in another one.
    way: Install with the other racks under another name and copy the tables.
  - path: datacenter
    rule: no-change
    reason: Each server has stored its datacenter on disk and would not start in another one.
    way: Leave the name as it is.
  - path: clusterName
    rule: no-change
    reason: The name is stored on every disk. A server does not start with a different one.
    way: Leave the name as it is.
  - path: auth.username
    rule: no-change
    reason: The previous user would remain, with all its permissions.
    way: Create another user on the Access tab.
  - path: auth.adminPassword
    rule: no-change
    reason: The superuser password is stored in the database.
    way: Rotate all passwords on the Access tab.
  - path: keyspace
    rule: no-change
    reason: The tables would stay in the previous keyspace.
    way: Create another keyspace on the Access tab.
upgrades:
  - path: serverVersion
    from: ">=5.0.0 <6.0.0"
    to: ">=5.0.0 <6.0.0"
    how: rolling
    reason: The servers restart one at a time, each after flushing its data to disk. Do not add, remove or repair servers during the upgrade.
  - path: serverVersion
    from: "<5.0.0"
    to: ">=5.0.0"
    how: refused
    reason: This chart supports 5.0 and later. Rings of 4.x were created with different settings.
    way: Install 5.0 under another name and copy the tables.
procedures:
  - name: repair
    title: Repair
    summary: Compares and synchronizes the replicas of every row, one server at a time. Without it, deleted rows can come back.
    upkeep:
      schedule: "0 3 * * 7"
      risk: Deleted rows can come back unless it runs within gc_grace_seconds, by default ten days.
      when: {path: replicas, above: 1}
      afterAbsence:  # for which the other servers have kept no hints
        - {when: {path: settings.extra.hinted_handoff_enabled, equals: false}, longerThan: 0s}
        - {when: {path: settings.extra.hinted_handoff_enabled, equals: "false"}, longerThan: 0s}
        - {path: settings.extra.max_hint_window, longerThan: 3h}
    steps:
      - {title: "Repair the primary ranges of {pod}", pods: each, component: server, container: cassandra, command: [bash, /settings/ring.sh, repair], timeoutSeconds: 86400}
  - name: backup
    title: Take a snapshot
    summary: Saves the current tables on each server's volume, replacing the previous snapshot. It protects against mistakes, not against the loss of a disk.
    steps:
      - {title: "Take a snapshot of {pod}", pods: each, component: server, container: cassandra, command: [bash, /settings/ring.sh, snapshot], timeoutSeconds: 3600}
  - name: restore
    title: Restore the snapshot
    summary: Restores the rows of the latest snapshot. The tables must exist; individually deleted rows stay deleted.
    danger: Rows of the snapshot are merged with those written since.
    steps:
      - {title: "Restore the snapshot of {pod}", pods: each, component: server, container: cassandra, command: [bash, /settings/ring.sh, restore], timeoutSeconds: 86400}
volumeBackups:
  - note: The servers take their snapshots within seconds of each other. Write times, TTLs and deletions are kept.
    hooks:
      script: backup/hooks.py
      export: python3 -c "$SCRIPT" export
      import: python3 -c "$SCRIPT" import
      count: python3 -c "$SCRIPT" count
      unit: tables
drill:
  - values: {metrics: {enabled: false, operator: false}}
    count: python3 -c "$SCRIPT" export rows | python3 -c "$SCRIPT" count rows
    unit: rows
rebuild:
  - component: server
    when: {path: replicas, above: 2}
    check:
      - {title: Check that every keyspace has other replicas, pods: one, command: [bash, /settings/ring.sh, covered]}
    after:
      - {title: "Repair the primary ranges of {pod}", pods: each, command: [bash, /settings/ring.sh, repair], timeoutSeconds: 86400}
role:
  - component: server
    when: {path: racks, above: 1}
    needs: majority  # a whole rack may be lost
    remedy: &quorum Bring the lost servers back. A write at QUORUM needs two of its three replicas.
  - {component: server, when: {path: replicas, above: 2}, spare: 1, remedy: *quorum}
  - {component: server, spare: 0}
failover:
  - {when: {path: replicas, above: 2}, mode: automatic, summary: "The other servers continue, for keyspaces with three replicas."}
  - {mode: none, summary: "With fewer than three servers, the loss of one interrupts the service.", fix: scale}
consoles:
  - name: cqlsh
    title: cqlsh
    summary: CQL on one of the servers, as the application user.
    container: cassandra
    command:
      - bash
      - -c
      - |
        umask 077
        HOME=$(mktemp -d) PYTHONPYCACHEPREFIX=/tmp/pycache
        export HOME PYTHONPYCACHEPREFIX
        trap 'rm -rf "$HOME"' EXIT
        login=$0 folder=/auth  # pods of versions before 1.10 have no binding
        [ ! -d /binding ] || login=$(cat /binding/username) folder=/binding
        printf '[PlainTextAuthProvider]\nusername = %s\npassword = %s\n' "$login" "$(cat $folder/password)" >"$HOME/login"
        touch "$HOME/rc"
        cqlsh --cqlshrc "$HOME/rc" --credentials "$HOME/login" --connect-timeout 30 --request-timeout 60 "$POD_IP" 9042
      - "{values.auth.username}"
  - name: nodetool
    title: Ring
    summary: The servers of the ring, with their state and data size.
    container: cassandra
    command: [nodetool, status]
clients:
  - name: cqlsh
    arguments: [--credentials, "{file}", "{host}", "{port}"]
    file: |
      [PlainTextAuthProvider]
      username = {username}
      password = {password}
    install: "Install it with pipx install cqlsh."
conformance:
  plan: standard
  values:
    resources: {cpu: 200m, memory: 900Mi}
    persistence: {size: 1Gi}
    settings: {heap: 256M, jvmOptions: ["-XX:TieredStopAtLevel=1", -Dcassandra.ring_delay_ms=5000, -Dcassandra.skip_wait_for_gossip_to_settle=0]}
  ledger: {script: backup/hooks.py, write: python3 -c "$SCRIPT" write, read: python3 -c "$SCRIPT" read}
probe:
  - {timeoutSeconds: 90, command: [python3, /settings/client.py, probe]}
users:
  access: {read: {access: read}, write: {access: write}, owner: {access: owner}}
  forBindings: true
  sessions: [python3, /settings/client.py, sessions]
  internal: [auth.adminPassword]
  afterLeak: >-
    Restart the service to close open connections: those of the superuser still work, and those of a user would work again after
    its next rotation. The certificate authority stays.
databases:
  main: keyspace
  delete: [python3, /settings/client.py, drop]
reports:
  - name: databases
    title: Keyspaces
    columns: [{title: Name}, {title: Replication}]
    command: [python3, /settings/client.py, keyspaces]
credentials: [username, password, contact-points, port, keyspace-name, local-datacenter]
endpoints:
  - {name: cql, service: "{fullname}", port: 9042, scope: inside, protocol: tcp}
snippets:
  - id: python-machine
    title: Python
    language: python
    for: machine
    text: |
      from cassandra.auth import PlainTextAuthProvider
      from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile
      from cassandra.policies import WhiteListRoundRobinPolicy

      # One server answers here; it passes requests on to the others, whose addresses lead nowhere from this machine.
      profile = ExecutionProfile(load_balancing_policy=WhiteListRoundRobinPolicy(["{host}"]))
      login = PlainTextAuthProvider("{username}", open("{password_file}").read().strip())
      session = Cluster(["{host}"], port={port}, auth_provider=login, execution_profiles={EXEC_PROFILE_DEFAULT: profile}).connect()
  - id: python
    title: Python
    language: python
    for: cluster
    text: |
      from cassandra import ConsistencyLevel
      from cassandra.auth import PlainTextAuthProvider
      from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile
      from cassandra.policies import DCAwareRoundRobinPolicy, TokenAwarePolicy

      profile = ExecutionProfile(
          load_balancing_policy=TokenAwarePolicy(DCAwareRoundRobinPolicy("dc1")), consistency_level=ConsistencyLevel.LOCAL_QUORUM,
      )
      login = PlainTextAuthProvider("{username}", open("{password_file}").read().strip())
      session = Cluster(["{host}"], port={port}, auth_provider=login, execution_profiles={EXEC_PROFILE_DEFAULT: profile}).connect()
  - id: java
    title: application.conf
    language: properties
    for: cluster
    text: |
      datastax-java-driver.basic.contact-points = ["{host}:{port}"]
      datastax-java-driver.basic.load-balancing-policy.local-datacenter = dc1
      datastax-java-driver.basic.request.consistency = LOCAL_QUORUM
      datastax-java-driver.advanced.auth-provider.username = {username}
  - {id: console, title: Console, language: shell, text: "cqlsh -u {username} {host} {port}"}
notes: >-
  Clients connect to each server by its pod address, so they must run inside the cluster or where these addresses are reachable. Use
  LOCAL_QUORUM for reads and writes to stay consistent while a server is unavailable.
