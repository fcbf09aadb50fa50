apiVersion: anywhere/v1
title: MariaDB
summary: MySQL-compatible relational database.
category: databases
rank: 15
keywords: [mysql, mariadb, sql, galera, relational, database, db, high availability]
license: GPL-2.0-only
links:
  - {title: Website, url: "https://mariadb.org"}
  - {title: Documentation, url: "https://mariadb.com/docs/server"}
  - {title: Image, url: "https://hub.docker.com/_/mariadb"}
maintainer: Anywhere
unmanaged:
  upkeep: Not needed. InnoDB purges old rows and updates its statistics by itself.
  rotation: The superuser's password is changed by hand.
  comparedRestore: Rows are not compared while scheduled events are on.
  backups: Users that were created by SQL are left out.
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  unsupported:
    - cluster: ipv6
      when: {path: replicas, above: 1}
      text: Its servers replicate only over IPv4.
      fix: Choose a plan with one server.
profile: server
server:
  verbs: [probe, role, declare, export, import, count, write, read]
  shell: bash
  type: mysql
  holds: databases
  unit: rows
  note: A backup is point-in-time consistent across all databases. Users that were created by SQL are left out.
creates:
  - 1 StatefulSet with a pod for each server
  - 1 volume per pod, which is retained when the service is uninstalled
  - 2 Services, one for the server that takes the writes and a headless one
  - 1 Secret with the passwords, and one for each user that applications bind to
  - 1 Job that applies the users and databases
  - 1 service account with a Role, with which the servers read and label their own pods
  - 1 ConfigMap, 1 PodDisruptionBudget and 1 NetworkPolicy
conformance:
  values: {resources: {cpu: 250m, memory: 512Mi}, persistence: {size: 2Gi}}
endpoints:
  - {name: mysql, service: "{fullname}", port: 3306, scope: inside, protocol: tcp}
scaling:
  - component: server
    title: Servers
    path: replicas
    minimum: 1
    maximum: 5
    out: free
    in: guided
    oneAtATime: true
    deleteClaims: true
    beforeIn:
      - {title: "Check that {pod} has the data", pods: staying, command: [bash, /settings/verbs.sh, synced]}
guards:
  - path: auth.adminPassword
    rule: no-change
    reason: The superuser password is stored in the database.
    way: Change it with ALTER USER, and in the Secret NAME-auth.
role:
  - component: server
    when: {path: replicas, above: 1}
    needs: majority
    remedy: &remedy >-
      Bring the lost servers back. After all were off, they wait for each other to find the newest data.
      The package's README says how to start without one that will not return.
    leader: {label: anywhere/role, is: primary, pauseSeconds: 12, remedy: *remedy}
  - {component: server}
failover:
  - {when: {path: replicas, above: 2}, mode: automatic, summary: "Another server takes the writes within about 15 seconds, with every acknowledged commit."}
  - {mode: none, summary: "With fewer than three servers, the loss of one interrupts the service.", fix: scale}
rebuild:
  - component: server
    when: {path: replicas, above: 1}
    check:
      - {title: Check that another server has the data, pods: one, command: [bash, /settings/verbs.sh, synced]}
drill:
  - values: {replicas: 1, resources: {cpu: 100m}, metrics: {enabled: false, operator: false}}
download:
  - {extension: sql, command: [bash, /settings/verbs.sh, download]}
import:
  - {schemes: [mysql, mariadb, mysql2], takesFiles: true, files: [import/import.sh, import/portable.pl, import/settings.pl], command: bash /import/import.sh}
users:
  access: {read: {access: read}, write: {access: write}, owner: {access: owner}}
  forBindings: true
  sessions: [bash, /settings/verbs.sh, sessions]
  afterLeak: The password of the superuser admin and the certificate authority stay. Change that password with ALTER USER, and in the Secret NAME-auth.
databases:
  delete: [bash, /settings/verbs.sh, drop]
reports:
  - name: databases
    title: Databases
    command: [bash, /settings/verbs.sh, report, databases]
    columns: [{title: Name}, {title: Tables, kind: number}, {title: Size, kind: bytes}]
  - name: sessions
    title: Running queries
    summary: The statements on the server that takes the writes, the oldest first.
    command: [bash, /settings/verbs.sh, report, sessions]
    cancel: [bash, /settings/verbs.sh, cancel]
    columns: [{title: Statement, kind: statement}, {title: User}, {title: Database}, {title: State}, {title: For, kind: seconds}]
consoles:
  - {name: mariadb, title: SQL, summary: "The MariaDB client, as the application user, in its database.", container: mariadb, command: [bash, /settings/verbs.sh, console]}
clients:
  - name: mariadb
    arguments: &arguments ["--defaults-extra-file={file}"]
    file: &file |
      [client]
      protocol = tcp
      host = {host}
      port = {port}
      user = {username}
      password = "{password}"
      [mysql]
      database = {database}
    install: Install mariadb-client (Debian, Ubuntu) or mariadb (Fedora, Homebrew).
  - {name: mysql, arguments: *arguments, file: *file, install: "Install mysql-client (Ubuntu, Homebrew) or mysql (Fedora)."}
snippets:
  - {id: mariadb, title: mariadb, language: shell, text: "MYSQL_PWD=$(cat {password_file}) mariadb -h {host} -P {port} -u {username} {database}"}
  - id: python
    title: Python
    language: python
    text: |
      import pymysql

      password = open("{password_file}").read().strip()
      connection = pymysql.connect(host="{host}", port={port}, database="{database}", user="{username}", password=password)
  - id: mariadb-tls
    title: mariadb with TLS
    language: shell
    for: cluster
    when: {path: tls.enabled, equals: true}
    text: MYSQL_PWD=$(cat {password_file}) mariadb -h {host} -u {username} --ssl-ca=ca.crt --ssl-verify-server-cert {database}
  - {id: jdbc, title: JDBC, language: text, text: "jdbc:mariadb://{host}:{port}/{database}?user={username}"}
notes: >-
  The address always leads to the one server that takes the writes. Give clients a read timeout and let them reconnect, so that they
  follow a failover. All tables are InnoDB tables, and each should have a primary key.
