apiVersion: anywhere/v1
title: PostgreSQL
summary: Relational database with automatic failover.
category: databases
rank: 10
keywords: [sql, postgres, pg, psql, relational, database, db, replication, high availability]
license: PostgreSQL
links:
  - {title: Website, url: "https://www.postgresql.org"}
  - {title: Manual, url: "https://www.postgresql.org/docs/"}
  - {title: Image, url: "https://hub.docker.com/_/postgres"}
maintainer: Anywhere
unmanaged:
  comparedRestore: A restore replays the archive to a point in time, for which there is no exact count. pgBackRest verifies the checksums, and a test restore counts the rows.
  upkeep: Not needed. The server vacuums and analyzes its tables by itself.
plans:
  - {name: small, title: Small, summary: "0.1 cores, 256 MiB of memory, 5 GiB of disk. For evaluation and small applications.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Three servers, each 1 core, 2 GiB of memory, 50 GiB of disk. Each commit is on two of them, so one can fail.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Three servers, each 4 cores, 16 GiB of memory, 500 GiB of disk. Each commit is on two of them, so one can fail.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  downloads:
    - when: [{path: replicas, above: 1}, {path: patroni.image.tag, equals: 3.13-slim}]
      path: patroni.index
      text: Each new server fetches Patroni, and does not start without it. This applies to a restore too.
      lists: [files/requirements.txt]
creates:
  - 1 StatefulSet with a pod for each server
  - 1 volume per pod, which is retained when the service is uninstalled
  - "3 Services: one for the primary, one for reads from all servers, and a headless one"
  - 2 Secrets, one with the passwords and one for applications to bind to
  - With additional users, databases or extensions, 1 Job that creates them, and a Secret for each user
  - 1 ConfigMap, 1 PodDisruptionBudget and 1 NetworkPolicy
  - With several servers, 4 more ConfigMaps and a service account with a Role, for Patroni
  - With backups, 1 CronJob and a sidecar with pgBackRest in each server pod
nodes:
  - component: server
    title: Server
    workload: "{fullname}"
    container: postgresql
    role: {command: [bash, /etc/postgresql/conf/node.sh, role]}
    lag: {command: [bash, /etc/postgresql/conf/node.sh, lag], unit: bytes}
scaling:
  - {component: server, title: Servers, path: replicas, minimum: 1, maximum: 10, out: free, in: free}
guards:
  - path: serverVersion
    rule: same-major
    reason: A PostgreSQL server cannot read the data of another major version.
    way: Install the new version under another name, copy the data with pg_dump and pg_restore, then remove the old one.
  - path: serverVersion
    rule: no-downgrade
    reason: PostgreSQL advises against going back to an earlier minor version.
    way: Stay with this version, or restore a backup under another name.
  - path: restore.follow
    rule: no-change
    reason: A standby becomes a primary only once its source has stopped, and never a standby again.
    way: Promote the standby, or create a new one, on the Backups tab.
  - path: auth.database
    rule: no-change
    reason: The data is in the database with this name.
    way: Create another database on the Access tab.
  - path: auth.username
    rule: no-change
    reason: The data belongs to the user with this name.
    way: Create another user on the Access tab.
  - path: persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Install with a smaller volume under another name and copy the data.
  - path: persistence.storageClass
    rule: no-change
    reason: The storage class of an existing volume cannot be changed.
    way: Install with the other storage class under another name and copy the data.
  - path: fullnameOverride
    rule: no-change
    reason: A renamed service would not find its data.
    way: Install under the other name and copy the data.
  - path: clusterDomain
    rule: no-change
    reason: Clients connect to the server's current address.
    way: Install again with the other domain and copy the data.
upgrades:
  - path: serverVersion
    from: ">=17.0 <18.0"
    to: ">=17.0 <18.0"
    how: rolling
    reason: Servers restart one at a time. The primary switches over to a replica before it restarts.
  - path: serverVersion
    from: ">=18.0 <19.0"
    to: ">=18.0 <19.0"
    how: rolling
    reason: Servers restart one at a time. The primary switches over to a replica before it restarts.
  - path: serverVersion
    from: "<18.0"
    to: ">=18.0 <19.0"
    how: guided
    reason: Another major version needs its data converted.
    guided:
      summary: >-
        pg_upgrade converts a copy of the data, and the database is unavailable meanwhile. Address and passwords stay. Of several
        servers, server 0 then runs alone, without failover, until the others have copied its data, and restarts once more.
      loses: Everything that was written since the upgrade is lost. The data is rolled back to the time at which 17 stopped.
      previous: upgrade.from
      set: {primary: 0}
      during: {replicas: 1, synchronous.replicas: 0}
      check: {title: Check the data, pods: each, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/major-check.sh, upgrade], timeoutSeconds: 120}
      checkBack: {title: Look for the data of 17, pods: each, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/major-check.sh, back], timeoutSeconds: 60}
procedures:
  - name: backup
    title: Back up now
    summary: Takes a base backup to the bound object store, in addition to the scheduled ones.
    showIf: {path: backup.enabled, equals: true}
    steps:
      - {title: Take a base backup, pods: one, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/backup.sh, run], timeoutSeconds: 86400}
  - name: restore
    title: List backups
    summary: Lists the backups. One is restored as a new service, on the Backups tab or by an install with restore.prefix and optionally restore.time.
    showIf: {path: backup.enabled, equals: true}
    steps:
      - {title: List the backups, pods: one, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/backup.sh, list], timeoutSeconds: 300}
  - name: test-failover
    title: Test failover
    summary: Stops the primary, fails over to a replica, and measures how long writes pause. The former primary comes back as a replica.
    showIf: {path: replicas, above: 1}
    danger: Connections to the primary are closed, and writes pause for a few seconds. No acknowledged commit is lost, but unlogged tables are emptied.
    steps:
      - {title: Replace the primary, pods: one, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/node.sh, test-failover], timeoutSeconds: 330}
  - name: promote
    title: Promote without the former primary
    summary: Promotes the replica that is furthest ahead. Use it when there is no automatic failover because the replicas may lack commits.
    showIf: {path: replicas, above: 1}
    danger: Commits that only unavailable servers have are lost, even acknowledged ones. Use it only if these servers will not come back.
    steps:
      - {title: Promote a replica, pods: one, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/node.sh, promote], timeoutSeconds: 180}
backups:
  enabled: backup.enabled
  destination: bindings.objectStore
  schedule: backup.schedule
  keep: backup.keep
  folder: backup.prefix
  list: {title: List the backups, pods: one, component: server, container: postgresql, command: [bash, /etc/postgresql/conf/backup.sh, list]}
  restore: {folder: restore.prefix, time: restore.time, without: [upgrade, primary, service, fullnameOverride, restore.follow]}
  archive:
    secret: archive.secret
    folder: archive.prefix
    restores: archive.restore
    container: postgresql
    format: 2
    assumesRole: true
    command: [bash, /etc/postgresql/conf/archive.sh]
standby:
  enabled: restore.follow
  component: server
  command: [bash, /etc/postgresql/conf/standby.sh]
  takesOver: [users, databases, extensions, logins, auth.loginPasswords, tls.authority]
defaults: {tls: {enabled: true}}
users:
  access: {read: {access: read}, write: {access: write}, owner: {access: owner}, granted: {access: granted}}
  forBindings: true
  sessions: [bash, /etc/postgresql/conf/report.sh, closing]
  internal: [auth.adminPassword, auth.replicationPassword]
  afterLeak: >-
    With several servers or with metrics, the servers restart in turn for the new replication password. Otherwise restart the service
    to end open sessions of the superuser. The certificate authority stays.
databases:
  delete: [bash, /etc/postgresql/conf/report.sh, drop]
public: {endpoint: postgresql, uri: "postgresql://{username}@{host}:{port}/{database}?sslmode=verify-full&sslrootcert=ca.crt", requiresTlsInside: true}
reports:
  - name: databases
    title: Databases
    command: [bash, /etc/postgresql/conf/report.sh, databases]
    columns: [{title: Name}, {title: Owner}, {title: Size, kind: bytes}, {title: Sessions, kind: number}]
  - name: statements
    title: Top statements
    summary: The statements that took the most time on the primary since it was started.
    command: [bash, /etc/postgresql/conf/report.sh, statements]
    columns:
      - {title: Statement, kind: statement}
      - {title: Database}
      - {title: Calls, kind: number}
      - {title: Total, kind: seconds}
      - {title: Mean, kind: seconds}
      - {title: Rows, kind: number}
  - name: sessions
    title: Running queries
    summary: The sessions on the primary, the oldest transaction first. Cancel ends a session that is not running a statement.
    command: [bash, /etc/postgresql/conf/report.sh, sessions]
    cancel: &cancel [bash, /etc/postgresql/conf/report.sh, cancel]
    columns: [{title: Statement, kind: statement}, {title: User}, {title: Database}, {title: State}, {title: For, kind: seconds}, {title: TLS}]
  - name: locks
    title: Locks
    summary: Sessions that block other sessions. Cancel stops the one that holds the lock.
    command: [bash, /etc/postgresql/conf/report.sh, locks]
    cancel: *cancel
    columns: [{title: Holds the lock, kind: statement}, {title: User}, {title: State}, {title: Waits, kind: statement}, {title: For, kind: seconds}]
carry:
  find: {component: server, command: [bash, /etc/postgresql/conf/carry.sh]}
  switchover: {when: {path: replicas, above: 1}, values: [primary]}
  losses:
    - name: subscription
      lostBy: [restore]
      text: Subscriptions are disabled and detached from their slots, so that the copy takes no rows from the original.
    - name: subscription
      lostBy: [promotion]
      blocks: [promotion, move]
      text: An enabled subscription would write past the fence. Disable it first, and enable it on the new primary.
    - {name: cron, lostBy: [restore], text: The jobs of pg_cron are turned off.}
    - {name: unlogged, lostBy: [restore, promotion], blocks: [move], text: Unlogged tables are empty afterwards.}
    - name: unlogged
      lostBy: [switchover]
      text: Unlogged tables are empty after a failover, or when one server becomes several. To keep their rows, run ALTER TABLE … SET LOGGED first.
    - {name: slot, lostBy: [restore, promotion, upgrade], blocks: [move], text: Logical replication slots are not copied.}
    - name: setting
      lostBy: [restore, promotion]
      text: Settings made by ALTER SYSTEM since the base backup are lost, as at a failover. Put them into settings.extra.
    - name: password
      lostBy: [restore, promotion, move, upgrade]
      text: A password that was changed by SQL is reset to the one in the values. Change it under auth.
  values:
    - path: settings.extra.max_logical_replication_workers
      set: 0
      versions: "<1.5.0"
      reason: No subscription runs in the copy. Disable its subscriptions and set their slot_name to NONE before you remove this value.
volumeBackups:
  - {when: {path: restore.follow, equals: true}, unsupported: A standby is backed up once it is promoted.}
drill:
  - values:
      replicas: 1
      synchronous: {replicas: 0}
      resources: {cpu: 100m, memory: 512Mi}
      settings: {sharedBuffers: 64MB, extra: {huge_pages: "off"}}
      metrics: {enabled: false, operator: false}
      pooler: {enabled: false}
    unit: rows
    count: |
      PGPASSWORD=$(cat /etc/postgresql/auth/admin-password) PGOPTIONS="-c statement_timeout=0 -c search_path=pg_catalog"
      export PGPASSWORD PGOPTIONS PGHOST=$HOST PGUSER=postgres PGDATABASE=postgres
      for _ in $(seq 30); do ! pg_isready -q || break; sleep 1; done
      psql -XAtq0 -c "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2" | while IFS= read -r -d '' PGDATABASE; do
        psql -XAtq -v ON_ERROR_STOP=1 <<<"SELECT format('SELECT count(*) FROM ONLY %s', oid::regclass) FROM pg_class
          WHERE relkind = 'r' AND relpersistence = 'p' AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema') \\gexec"
      done | awk '{rows += $1} END {printf "%.0f\n", rows}'
download:
  - extension: dump
    command: [bash, -c, 'PGDATABASE=$APP_DATABASE exec pg_dump --format=custom --no-subscriptions --host=/var/run/postgresql --username=postgres']
import:
  - schemes: [postgresql, postgres]
    takesFiles: true
    excludesSchemas: true
    files: [
      import/import.sh, import/sessions.sh, import/check.sh, import/source.sh, import/load.sh, import/dump.awk, import/check.sql, import/database.sql,
      import/prepare.sql, import/revoke.sql, import/access.sql, import/settings.sql, import/warnings.sql, import/describe.sql,
    ]
    command: bash /import/import.sh
    lag:
      - bash
      - -c
      - |
        PGPASSWORD=$(cat /etc/postgresql/auth/admin-password) psql -XAtqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse -h "$SERVICE" -U postgres -d postgres <<'SQL'
        SELECT subconninfo AS login, subslotname AS slot FROM pg_subscription WHERE subname LIKE 'anywhere\_import\_%' \gset
        \connect -reuse-previous=off :login
        SELECT coalesce(max(confirmed_flush_lsn), '0/0') AS applied, pg_current_wal_lsn() AS written FROM pg_replication_slots WHERE slot_name = :'slot' \gset
        SELECT pg_sleep(CASE WHEN :'applied'::pg_lsn < :'written' THEN 4 ELSE 0 END) \gset
        SELECT coalesce((SELECT CASE WHEN confirmed_flush_lsn > :'applied' OR confirmed_flush_lsn >= :'written' THEN greatest(:'written' - confirmed_flush_lsn, 0)::text
          ELSE 'It applies no changes, or a very large one. Its logs say why; after a change of the schema, start the import again.' END
          FROM pg_replication_slots WHERE slot_name = :'slot'), 'The source has lost the replication slot. Start the import again.')
        SQL
rebuild:
  - component: server
    when: {path: replicas, above: 1}
    check:
      - title: Check that another server is the primary
        pods: one
        command:
          - bash
          - -c
          - >-
            . /etc/postgresql/conf/servers.sh; is_standby || [ "$(psql -XAtq "$(at "$SERVICE")" -c 'SELECT pg_is_in_recovery()')" = f ] ||
            { echo "No other server is the primary, so they may lack commits. Promote one first." >&2; exit 1; }
role:
  - {component: server, when: {path: restore.follow, equals: true}}
  - component: server
    when: [{path: replicas, above: 1}, {path: synchronous.replicas, above: 0}]
    needs: 2  # Patroni lowers the number of synchronous replicas to those that are left, but not to none
    remedy: Each commit waits for a replica. Bring one back, or set synchronous.replicas to 0, which keeps commits on the primary alone.
    leader: &primary
      label: anywhere/role
      is: primary
      pauseSeconds: 24
      remedy: >-
        Bring the lost servers back. If they will not come back, run the procedure Promote, which loses the commits that only they have,
        and rebuild them.
  - {component: server, leader: *primary}
failover:
  - when: [{path: replicas, above: 2}, {path: synchronous.replicas, above: 0}]
    mode: automatic
    summary: A replica is promoted within about 30 seconds, with every acknowledged commit.
  - when: [{path: replicas, above: 1}, {path: synchronous.replicas, above: 0}]
    mode: manual
    summary: "Writes wait while either of the two servers is down, because each commit needs both. With a third server they continue."
    fix: scale
  - when: {path: replicas, above: 1}
    mode: automatic
    summary: A replica is promoted within about 30 seconds. Without synchronous replicas, the latest commits may be lost.
  - {mode: none, summary: "Single server: a crash causes downtime. Add replicas for automatic failover.", fix: scale}
consoles:
  - name: psql
    title: psql
    summary: SQL on the primary, as the application user, in its database.
    container: postgresql
    command:
      - bash
      - -c
      - |
        PGPASSWORD=$(cat /etc/postgresql/auth/password) PGHOST=/var/run/postgresql,$SERVICE PGTARGETSESSIONATTRS=read-write
        [ ! -e /etc/postgresql/conf/standby ] || PGTARGETSESSIONATTRS=any
        export PGPASSWORD PGHOST PGTARGETSESSIONATTRS PGUSER PGDATABASE=$APP_DATABASE
        PGUSER=$(cat /etc/postgresql/auth/username 2>/dev/null || echo "$APP_USER")
        exec psql
clients:
  - name: psql
    environment: {PGHOST: "{server_name}", PGHOSTADDR: "{host}", PGPORT: "{port}", PGUSER: "{username}", PGPASSWORD: "{password}", PGDATABASE: "{database}"}
    install: "Install postgresql-client (Debian, Ubuntu), postgresql (Fedora) or libpq (Homebrew)."
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
volumes:
  - {path: persistence.size, template: data}
costs:
  - {unit: cpu, path: resources.cpu, times: replicas}
  - {unit: memory, path: resources.memory, times: replicas}
  - {unit: cpu, path: clientProbe.resources.cpu, times: replicas, when: {path: clientProbe.enabled, equals: true}}
  - {unit: memory, path: clientProbe.resources.memory, times: replicas, when: {path: clientProbe.enabled, equals: true}}
  - {unit: disk, path: persistence.size, times: replicas}
  - {unit: cpu, path: metrics.resources.cpu, times: replicas, when: {path: metrics.enabled, equals: true}}
  - {unit: memory, path: metrics.resources.memory, times: replicas, when: {path: metrics.enabled, equals: true}}
  - {unit: cpu, path: pooler.resources.cpu, times: replicas, when: {path: pooler.enabled, equals: true}}
  - {unit: memory, path: pooler.resources.memory, times: replicas, when: {path: pooler.enabled, equals: true}}
  - {unit: cpu, path: backup.resources.cpu, times: replicas, when: {path: backup.enabled, equals: true}}
  - {unit: memory, path: backup.resources.memory, times: replicas, when: {path: backup.enabled, equals: true}}
conformance:
  plan: standard
  values: {resources: {cpu: 100m, memory: 512Mi}, persistence: {size: 1Gi}}
  leftovers:
    container: postgresql
    command:
      - bash
      - -c
      - |
        . /etc/postgresql/conf/servers.sh
        servers=${HOSTNAME%-*}
        own "SELECT 'slot ' || slot_name FROM pg_replication_slots
          WHERE (substring(slot_name FROM '^${servers//[.-]/_}_([0-9]+)\$')::int < $(cat $settings/replicas)) IS NOT TRUE"
  ledger:
    write: |
      PGPASSWORD=$(cat /binding/password) PGCONNECT_TIMEOUT=2 psql -XAtq -h "$(cat /binding/host)" -U "$(cat /binding/username)" \
        -v ON_ERROR_STOP=1 -c "CREATE TABLE IF NOT EXISTS ledger (n bigint)" -c "INSERT INTO ledger VALUES ($FIRST)" "$(cat /binding/database)"
      echo "$FIRST"
    read: PGPASSWORD=$(cat /binding/password) psql -XAt -h "$(cat /binding/host)" -U "$(cat /binding/username)" -c "TABLE ledger" "$(cat /binding/database)"
probe:
  - command:
      - bash
      - -c
      - |
        [ ! -s "$VOLUME/fence.conf" ] || { echo "It accepts no clients, because its standby was promoted." >&2; exit 77; }
        PGUSER=$(cat /etc/postgresql/auth/username) PGPASSWORD=$(cat /etc/postgresql/auth/password)
        export PGUSER PGPASSWORD PGHOST=$SERVICE PGDATABASE=$APP_DATABASE PGCONNECT_TIMEOUT=5 PGAPPNAME=anywhere-probe
        sql() {
          said=$(timeout 10 psql -XAtqw -v ON_ERROR_STOP=1 -c "$2" 2>&1) && return
          [[ $said != *"password authentication failed"* || -e /etc/postgresql/conf/standby ]] ||
            way=". If the password was changed by SQL, restart the service to reset it."
          echo "PostgreSQL does not $1: $(head -n 1 <<<"${said:-no reply within 10 seconds}")${way:-}" >&2
          case $said in
            *"too many clients"* | *"too many connections"* | *"remaining connection slots"*) exit 75 ;;
            *"permission denied to create temporary"*) exit 77 ;;
            # Until its promotion, a standby has the passwords of its source.
            *"password authentication failed"*) [ ! -e /etc/postgresql/conf/standby ] || exit 77 ;;
          esac
          exit 1
        }
        sql "admit $PGUSER" "SELECT pg_is_in_recovery()"
        ! grep -qiE "^default_transaction_read_only = '?(on|true|yes|1)" /etc/postgresql/conf/postgresql.conf || exit 0
        is_nearly_full() { [ "$(df -m --output=avail "$VOLUME" | tail -n 1)" -le 16 ]; }
        if [ "$said" = t ] && [ -e /etc/postgresql/conf/standby ]; then
          :
        # A write would make an idle server begin a segment of WAL every minute. If that finds no space, the server stops.
        elif [ -n "${REPEATED:-}" ] || is_nearly_full; then
          sql "accept writes" "SELECT current_setting('transaction_read_only') = 'off'
            AND (current_setting('synchronous_standby_names') = '' OR EXISTS (SELECT FROM pg_stat_replication))"
          [ "$said" = t ] || { echo "PostgreSQL is read-only, or lacks its synchronous replica." >&2; exit 1; }
          # These rows spill into a temporary file on the primary's volume, which needs no WAL.
          ! is_nearly_full || sql "accept writes" "SET work_mem = '64kB'; SELECT count(*) FROM generate_series(1, 10000)"
        else
          sql "accept writes" "CREATE TEMPORARY TABLE anywhere_probe ON COMMIT DROP AS SELECT 1; SELECT * FROM pg_temp.anywhere_probe"
        fi
        [ ! -e /etc/postgresql/conf/pgbouncer.ini ] || PGPORT=6432 sql "answer through the pooler" "SELECT 1"
binding: {secret: "{fullname}-binding", type: postgresql}
fullname: "{release}"
credentials: [username, password, database, read-host]
endpoints:
  - {name: postgresql, service: "{fullname}", port: 5432, scope: inside, protocol: tcp}
  - {name: postgresql-read, service: "{fullname}-read", port: 5432, scope: inside, protocol: tcp}
snippets:
  - {id: psql, title: psql, language: shell, text: "PGPASSWORD=$(cat {password_file}) psql -h {host} -p {port} -U {username} -d {database}"}
  - id: python
    title: Python
    language: python
    text: |
      import psycopg2

      password = open("{password_file}").read().strip()
      connection = psycopg2.connect(host="{host}", port={port}, dbname="{database}", user="{username}", password=password)
  - id: psql-tls
    title: psql with TLS
    language: shell
    for: cluster
    when: {path: tls.enabled, equals: true}
    text: PGPASSWORD=$(cat {password_file}) psql "host={host} user={username} dbname={database} sslmode=verify-full sslrootcert=ca.crt"
  - {id: jdbc, title: JDBC, language: text, text: "jdbc:postgresql://{host}:{port}/{database}?user={username}"}
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 5432:5432"}
  - id: binding
    title: In a pod
    language: yaml
    text: |
      env:
        - {name: SERVICE_BINDING_ROOT, value: /bindings}
      volumeMounts:
        - {name: postgresql, mountPath: /bindings/postgresql, readOnly: true}
      volumes:
        - {name: postgresql, secret: {secretName: "{service}-binding"}}
notes: >-
  With several servers, Patroni replaces a failed primary, also while the portal is down. Each server fetches it from PyPI at its
  first start. Changing the value primary switches over to that server without data loss.
