apiVersion: anywhere/v1
title: Apache Kafka
summary: Distributed event streaming platform.
category: streaming
rank: 40
keywords: [kafka, events, streaming, messages, message queue, message broker, pubsub, log]
license: Apache-2.0
links:
  - {title: Website, url: "https://kafka.apache.org"}
  - {title: Documentation, url: "https://kafka.apache.org/documentation/"}
  - {title: Image, url: "https://hub.docker.com/r/apache/kafka"}
maintainer: Anywhere
unmanaged:
  rotation: With the mechanism PLAIN, that of the main user restarts the brokers. The password between the brokers stays.
  growth: A Kafka that began as Small gets no dedicated controllers. Its first three brokers stay its controllers, of which it can lose one.
  comparedRestore: Compacted topics are not counted. Without backup.records, only the topics are counted.
profile: server
server: {holds: topics, member: broker}
plans:
  - {name: small, title: Small, summary: "One broker: 0.25 cores, 768 MiB of memory, 5 GiB of disk. For development.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Three brokers, each 0.5 cores, 2 GiB of memory, 50 GiB of disk, and three controllers. Tolerates the loss of one of each.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Six brokers, each 2 cores, 8 GiB of memory, 500 GiB of disk, and five controllers. Tolerates the loss of one broker and two controllers.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  downloads:
    - when: [{path: backup.records, equals: true}, {path: backup.image, equals: ""}]
      path: backup.index
      text: Each backup and each restore fetches Kafka's Python client, and fails without it.
      lists: [backup/records.py]
    - when: {path: standby.follow, equals: true}
      path: backup.index
      text: The mirror fetches Kafka's Python client at each start, and is not compared with its source without it.
      lists: [backup/records.py]
    - when: [{path: metrics.enabled, equals: true}, {path: metrics.image.repository, equals: ""}]
      path: metrics.download.repository
      text: Each start fetches the JMX exporter. Without it there are no metrics.
      lists: [charts/common/files/jmx-exporter.txt]
creates:
  - 1 StatefulSet of brokers, and one of controllers if they are dedicated
  - 1 volume per pod, which is retained when the service is uninstalled
  - 2 Services, one for clients and a headless one, which is retained when the service is uninstalled
  - 2 Secrets, one with the passwords and one for applications to bind to, and one for each user you declare
  - 1 Job that creates the topics and users you declare
  - With metrics, 1 Deployment that exports the consumer lag
  - 1 ConfigMap, and a PodDisruptionBudget and a NetworkPolicy for each kind of pod
nodes:
  - component: server
    title: Broker
    workload: "{fullname}"
    container: kafka
    role: {command: [bash, /etc/kafka/settings/role.sh]}
    lag: {command: [bash, /etc/kafka/settings/role.sh, lag], unit: partitions}
  - component: controller
    title: Controller
    workload: "{fullname}-controller"
    container: kafka
    role: {command: [bash, /etc/kafka/settings/role.sh]}
    lag: {command: [bash, /etc/kafka/settings/role.sh, lag], unit: records}
  - {component: mirror, title: Mirror, workload: "{fullname}-mirror", container: compare}
  - {component: lag, title: Lag exporter, workload: "{fullname}-lag", container: lag}
scaling:
  - component: server
    title: Brokers
    path: replicas
    when: {path: replicas, equals: 1}
    minimum: 1
    maximum: 3
    allowed: [1, 3]
    out: guided
    in: refused
    reason: Kafka stores replicas on every broker, and brokers that are also controllers need a majority. The data on the removed brokers would be lost.
    afterOut: &afterOut
      - &replicate {title: "Replicate the topics, if it began with one broker", pods: one, container: kafka, command: [bash, /etc/kafka/settings/move.sh, grown, "{replicas}"], timeoutSeconds: 86400}
      - {title: Rebalance partitions across all brokers, pods: one, container: kafka, command: [bash, /etc/kafka/settings/move.sh, spread, "{replicas}"], timeoutSeconds: 86400}
  - component: server
    title: Brokers
    path: replicas
    minimum: 3
    maximum: 30
    out: guided
    in: guided
    confirm: scaleIn.confirmed
    deleteClaims: true
    beforeIn:
      - {title: Move partitions off the brokers being removed, pods: one, container: kafka, command: [bash, /etc/kafka/settings/move.sh, "off", "{replicas}"], timeoutSeconds: 86400}
    afterIn:
      - {title: Move partitions assigned in the meantime, pods: one, container: kafka, command: [bash, /etc/kafka/settings/move.sh, "off", "{replicas}"], timeoutSeconds: 3600}
      - {title: Unregister the removed brokers, pods: one, container: kafka, command: [bash, /etc/kafka/settings/move.sh, forget, "{leaving}"], timeoutSeconds: 300}
      - *replicate  # a growth may have failed for lack of room
    afterOut: *afterOut
disruptions:
  - when: {path: replicas, equals: 1}
    to: {path: replicas, above: 1}
    text: Writes pause while the first broker restarts, and you cannot return to one broker. Whatever the plan says, the first three brokers are also the controllers, of which it can lose one.
guards:
  - path: replicas
    rule: no-decrease
    below: 3
    reason: Kafka stores replicas on every broker, and its controllers need a majority. The data on the removed brokers would be lost.
    way: Install with fewer brokers under another name and copy the topics.
  - path: controllers
    rule: no-change
    when: {path: controllers, equals: 0}
    overridesPlans: true
    reason: The controllers hold the metadata of all topics. They cannot move between combined and dedicated pods.
    way: Install with the other controllers under another name and copy the topics.
  - path: controllers
    rule: no-decrease
    when: {path: controllers, above: 0}
    reason: The controllers hold the metadata of all topics, and removed ones would be missing from the quorum.
    way: Stay with these, or install with fewer under another name and copy the topics.
  - path: controller.persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Leave the size as it is.
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier series of Kafka may not read the files of a later one.
    way: Install the earlier version under another name and copy the topics.
  - path: serverVersion
    rule: no-skip-major
    reason: Kafka upgrades from one major version to the next.
    way: Upgrade to each major version in turn.
  - path: standby.follow
    rule: no-change
    reason: A standby becomes a primary only once its source has stopped, and never a standby again.
    way: Promote the standby, or create a new one, on the Backups tab.
  - path: clusterId
    rule: no-change
    reason: The ID is stored on every volume. A broker does not start with a different one.
    way: Leave the ID as it is.
  - path: auth.internalPassword
    rule: no-change
    reason: Brokers with the old and the new password could not communicate during the rolling restart.
    way: Leave the password as it is. It is used between the brokers only.
volumes:
  - {path: persistence.size, template: data}
  - {path: controller.persistence.size, template: data, component: controller}
upgrades:
  - path: serverVersion
    from: ">=4.2.0 <5.0.0"
    to: ">=4.2.0 <5.0.0"
    how: rolling
    reason: The brokers restart one at a time. The weekly scheduled maintenance then raises the metadata version.
procedures:
  - name: rebalance
    title: Rebalance partitions
    summary: Moves as few replicas as possible so that all brokers hold the same number.
    steps:
      - {title: Rebalance partitions across all brokers, pods: one, component: server, container: kafka, command: [bash, /etc/kafka/settings/move.sh, spread, "{replicas}"], timeoutSeconds: 86400}
  - name: replicate
    title: Raise replication
    summary: Gives each topic three replicas, or as many as it declares. Meanwhile one replica in sync is enough for a write.
    showIf: {path: replicas, above: 2}
    steps:
      - {title: Copy the partitions, pods: one, component: server, container: kafka, command: [bash, /etc/kafka/settings/move.sh, replicate, "{replicas}"], timeoutSeconds: 86400}
  - name: finalize-upgrade
    title: Raise the metadata version
    summary: Turns on the features of the running version. It changes nothing unless Kafka was upgraded to a later series.
    upkeep: {schedule: "0 4 * * 0"}
    steps:
      - {title: Raise the metadata version, pods: one, component: server, container: kafka, command: [bash, /etc/kafka/settings/finalize.sh]}
topics:
  command: [bash, /etc/kafka/settings/topics.sh]
users:
  access: {read: {access: read}, write: {access: write}, owner: {access: owner}}
  options: [topics, groups, transactions, producerByteRate, consumerByteRate]
  forBindings: true
  restartsWhen: {path: auth.mechanism, equals: PLAIN}
  afterLeak: >-
    Unless the brokers restart, restart the service to end open connections. Create its standbys again: they admit the former passwords.
    The certificate authority stays, and so do the passwords between the brokers and of the mirror, which no binding has.
standby:
  enabled: standby.follow
  component: server
  command: [bash, /etc/kafka/settings/standby.sh]
  takesOver: [users, logins, auth.loginPasswords, tls.authority]
  mirror:
    when: [{path: standby.allowed, equals: true}, {path: external.enabled, equals: true}]
    values: {standby.source.host: external.host, standby.source.port: external.firstNodePort}
    fixed: [tls.required]
    component: mirror
    command: [python3, /mirror/mirror.py]
carry:
  find: {component: server, command: [bash, /etc/kafka/settings/standby.sh, carry]}
  losses:
    - name: offset
      lostBy: [promotion]
      text: Records get new offsets, and some may be there twice. Consumer groups may read some again; one that was reset to an earlier offset keeps the later one. Offsets that are stored outside Kafka no longer apply.
    - name: topic
      lostBy: [promotion]
      blocks: [promotion, move]
      text: MirrorMaker does not copy topics whose names begin with __ or a dot, or end in heartbeats.
    - name: user
      lostBy: [promotion]
      text: Users in the values that the portal has neither created nor rotated may have new passwords. Those made by hand keep their ACLs, but must be created again.
  values:
    - {path: external, reason: Its node ports and its host belong to the original.}
    - {path: service, reason: Its public addresses belong to the original.}
volumeBackups:
  - {when: {path: standby.follow, equals: true}, unsupported: A standby is backed up once it is promoted.}
  - when: {path: backup.records, equals: true}
    note: Partitions are read one after the other, so backups are not point-in-time consistent. Restored records get new offsets, and consumer groups follow them.
    hooks:
      script: backup/records.py
      image: docker.io/library/python:3.13-slim
      imagePath: backup.image
      export: python3 -c "$SCRIPT" export
      import: python3 -c "$SCRIPT" import
      importTopic: python3 -c "$SCRIPT" import-topic
      count: python3 -c "$SCRIPT" count
      unit: records
  - note: Only topics with their settings, users and ACLs are backed up. Records and consumer offsets are not; that takes backup.records, from version 1.7.0.
    hooks:
      script: backup/hooks.sh
      export: bash -c "$SCRIPT" hooks export
      import: bash -c "$SCRIPT" hooks import
      count: awk '$1 == "topic" {topics++} END {print topics + 0}'
      unit: topics
rebuild:
  - component: server
    when: {path: replicas, above: 2}
    check:
      - {title: Check that the others lead every partition, pods: one, command: [bash, /etc/kafka/settings/move.sh, check, "{replicas}"]}
  - component: controller
    when: {path: controllers, above: 0}
    check:
      - {title: Check that the others have a leader, pods: one, command: [bash, /etc/kafka/settings/role.sh, lag]}
role:
  - {component: server, when: {path: standby.follow, equals: true}}
  - component: server
    when: {path: controllers, equals: 0}
    spare: 1  # three replicas, and min.insync.replicas 2
    pauseSeconds: 7
    remedy: &brokers Bring the lost brokers back. A record needs two of its three replicas.
    leader: &controller
      is: leader
      pauseSeconds: 9
      remedy: Bring the lost nodes back. The controllers elect a leader only while a majority of them are up.
  - {component: server, spare: 1, pauseSeconds: 7, remedy: *brokers}
  - component: controller
    when: {path: controllers, above: 0}
    needs: majority
    remedy: Bring the lost controllers back. Without a majority of them, no partition leader can be elected.
    leader: *controller
failover:
  - {when: {path: replicas, above: 2}, mode: automatic, summary: "Other brokers become the leaders, for topics with more than one replica."}
  - {mode: none, summary: "Single broker: a crash causes downtime. With three, topics tolerate the loss of one.", fix: scale}
consoles:
  - name: kafka
    title: Kafka CLI
    summary: "A shell with an authenticated kafka command: kafka topics --list"
    container: kafka
    command:
      - bash
      - -c
      - |
        . /etc/kafka/settings/admin.sh
        export servers login
        export -f kafka
        [ ! -t 0 ] || echo "Try: kafka topics --list, kafka consumer-groups --describe --all-groups, kafka console-consumer --topic NAME"
        exec bash
  - name: topics
    title: Topics
    summary: All topics with their partitions and replicas.
    container: kafka
    command: [bash, -c, ". /etc/kafka/settings/admin.sh; kafka topics --describe"]
  - name: sizes
    title: Topic sizes
    summary: The size of each topic on disk, without its replicas. A backup reads about as much.
    container: kafka
    command:
      - bash
      - -c
      - |
        . /etc/kafka/settings/admin.sh
        kafka log-dirs --describe | grep -o '"partition":"[^"]*","size":[0-9]*' | tr -d : | awk -F '"' '$7 + 0 >= size[$4] {size[$4] = $7 + 0}
          END {for (one in size) {topic = one; sub(/-[0-9]+$/, "", topic); sum[topic] += size[one]}
               for (topic in sum) if (topic !~ /^__/) printf "%10.1f MiB  %s\n", sum[topic] / 1048576, topic}' | sort -rn
clients:
  - name: kcat
    environment: {KCAT_CONFIG: "{file}"}
    file: |
      bootstrap.servers={host}:{port}
      security.protocol=SASL_PLAINTEXT
      sasl.mechanism={sasl_mechanism}
      sasl.username={username}
      sasl.password={password}
    install: "Install kcat (Debian, Ubuntu, Homebrew)."
costs:
  - {unit: cpu, path: controller.resources.cpu, times: controllers}
  - {unit: memory, path: controller.resources.memory, times: controllers}
  - {unit: disk, path: controller.persistence.size, times: controllers}
  - {unit: cpu, path: metrics.resources.cpu, times: controllers, when: {path: metrics.enabled, equals: true}}
  - {unit: memory, path: metrics.resources.memory, times: controllers, when: {path: metrics.enabled, equals: true}}
  - {unit: cpu, path: lagExporter.resources.cpu, when: {path: metrics.enabled, equals: true}}
  - {unit: memory, path: lagExporter.resources.memory, when: {path: metrics.enabled, equals: true}}
  - {unit: cpu, path: standby.resources.cpu, when: {path: standby.follow, equals: true}}
  - {unit: memory, path: standby.resources.memory, when: {path: standby.follow, equals: true}}
  - {unit: cpu, path: standby.compare.resources.cpu, when: {path: standby.follow, equals: true}}
  - {unit: memory, path: standby.compare.resources.memory, when: {path: standby.follow, equals: true}}
conformance:
  plan: standard
  values:
    resources: {cpu: 200m, memory: 768Mi}
    persistence: {size: 1Gi}
    controller: {resources: {cpu: 100m, memory: 512Mi}, persistence: {size: 1Gi}}
    settings: {jvmOptions: ["-XX:TieredStopAtLevel=1"]}
    auth: {mechanism: SCRAM-SHA-512}
    users: [{name: reader, topics: [ledger], may: [read]}]
    topics: {declared: [{name: ledger, partitions: 3}]}
  ledger: {script: ledger.sh, write: sh -c "$SCRIPT" ledger write, read: sh -c "$SCRIPT" ledger read, silenceSeconds: 60}
  leader:  # a broker, since the active controller has no records
    container: kafka
    command:
      - bash
      - -c
      - |
        . /etc/kafka/settings/admin.sh
        exec 9>/tmp/run/probe.lock
        flock 9  # the broker's memory has room for one command
        id=$(kafka topics --describe --topic ledger | awk '$3 == "Partition:" && $4 == 0 && $6 ~ /^[0-9]+$/ {print $6}')
        [ -n "$id" ] && echo "${HOSTNAME%-*}-$((id - FIRST_ID))"
probe:
  - {when: {path: standby.follow, equals: true}, component: mirror, command: [python3, /mirror/mirror.py, probe]}
  - timeoutSeconds: 120
    command:
      - bash
      - -c
      - |
        . /etc/kafka/settings/admin.sh
        umask 077
        servers=$0:9092 login=/tmp/run/probe.properties topic=__anywhere_probe protocol=SASL_PLAINTEXT module=scram.ScramLoginModule
        exec 9>/tmp/run/probe.lock
        flock 9  # two probes would share the topic, and the broker's memory
        [ "$1" != PLAIN ] || module=plain.PlainLoginModule
        user=$(cat /etc/kafka/auth/login-name 2>/dev/null || echo "$APP_USER")  # charts before 1.12.0 have only one login
        password=$(cat /etc/kafka/auth/login-password 2>/dev/null || cat /etc/kafka/auth/password)
        {
          if [ -d /etc/kafka/tls ]; then
            awk 1 /etc/kafka/tls/*.crt >/tmp/run/trusted.pem
            protocol=SASL_SSL
            printf '%s\n' ssl.truststore.type=PEM ssl.truststore.location=/tmp/run/trusted.pem ssl.endpoint.identification.algorithm=
          fi
          printf '%s\n' security.protocol=$protocol "sasl.mechanism=$1" default.api.timeout.ms=20000 request.timeout.ms=10000 \
            "sasl.jaas.config=org.apache.kafka.common.security.$module required username=\"$user\" password=\"$password\";"
        } >$login
        fail() { say "Kafka does not $1: $(grep -E 'Exception|Error' <<<"$said" | tail -n 1 | sed -E 's/^.*(Exception|topic command ): //')"; exit 1; }
        said=$(kafka topics --create --if-not-exists --topic $topic --partitions 1 --config cleanup.policy=delete 2>&1) || fail "let $user create a topic"
        trap 'kafka topics --delete --topic $topic >/dev/null 2>&1' EXIT
        said=$(kafka console-producer --topic $topic --sync --command-property acks=all --command-property delivery.timeout.ms=20000 \
          --max-block-ms 20000 --message-send-max-retries 100 <<<written 2>&1) || fail "accept writes"
        said=$(kafka console-consumer --topic $topic --partition 0 --offset earliest --max-messages 1 --timeout-ms 20000 2>&1)
        grep -qx written <<<"$said" || fail "return what was written"
        if [ -e /var/lib/kafka/data/replicating ] && kafka configs --describe --entity-type brokers --entity-default | grep -q ' min.insync.replicas=1 '; then
          say "Writes are acknowledged by one replica until the procedure Raise replication has ended."; exit 75
        fi
        [ ! -e /tmp/run/certificate.failed ] || { say "$HOSTNAME has not loaded its new certificate. Its log says why."; exit 75; }
      - "{release}.{namespace}.svc.{values.clusterDomain}"
      - "{values.auth.mechanism}"
reports:
  - name: databases
    title: Topics
    columns: [{title: Name}, {title: Partitions, kind: number}, {title: Replicas, kind: number}, {title: Settings}]
    command: [bash, /etc/kafka/settings/topics.sh, list]
  - name: consumer-lag
    title: Consumer lag
    summary: How many records each consumer group has yet to read.
    columns: [{title: Group}, {title: Topic}, {title: Lag, kind: number}, {title: Partitions, kind: number}, {title: With a consumer, kind: number}]
    command: [bash, /etc/kafka/settings/lag.sh, report]
credentials: [username, password, bootstrap-servers, security-protocol, sasl-mechanism]
endpoints:
  - {name: kafka, service: "{fullname}", port: 9092, scope: inside, protocol: tcp, forward: {port: 19092, nodes: replicas}}
outside: {enabled: external.enabled, tls: [tls.enabled, tls.secret]}
public: {when: {path: tls.secret, equals: ""}, endpoint: public, uri: "SASL_SSL://{host}:{port}", addresses: service.addresses}
snippets:
  - id: python-machine
    title: Python
    language: python
    for: machine
    text: |
      from confluent_kafka import Producer

      producer = Producer({
          "bootstrap.servers": "{host}:{port}", "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "{sasl_mechanism}",
          "sasl.username": "{username}", "sasl.password": open("{password_file}").read().strip(), "acks": "all",
      })
  - id: properties
    for: cluster
    title: client.properties
    language: properties
    when: {path: auth.mechanism, equals: PLAIN}
    text: |
      bootstrap.servers={host}:{port}
      security.protocol={security_protocol}
      sasl.mechanism=PLAIN
      sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="{username}" password="…";
  - id: properties-scram
    for: cluster
    title: client.properties
    language: properties
    when: {path: auth.mechanism, equals: SCRAM-SHA-512}
    text: |
      bootstrap.servers={host}:{port}
      security.protocol={security_protocol}
      sasl.mechanism=SCRAM-SHA-512
      sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="{username}" password="…";
  - id: properties-tls
    for: cluster
    title: With TLS
    language: properties
    when: {path: tls.enabled, equals: true}
    text: |
      # Added to the file above. If that has SASL_PLAINTEXT, change its port to 9097.
      security.protocol=SASL_SSL
      ssl.truststore.type=PEM
      ssl.truststore.location=/bindings/kafka/ca.crt
  - id: python
    for: cluster
    title: Python
    language: python
    text: |
      from confluent_kafka import Producer

      producer = Producer({
          "bootstrap.servers": "{host}:{port}", "security.protocol": "{security_protocol}", "sasl.mechanism": "{sasl_mechanism}",
          "sasl.username": "{username}", "sasl.password": open("{password_file}").read().strip(), "acks": "all",
          # With TLS: "ssl.ca.location": "/bindings/kafka/ca.crt", an entry of the binding.
      })
  - id: python-bound
    for: cluster
    title: Python, in a bound app
    language: python
    text: |
      import os

      from confluent_kafka import Producer

      # A bound app has a login of its own, whose mechanism may differ from the main user's.
      producer = Producer({
          "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "security.protocol": os.environ["KAFKA_SECURITY_PROTOCOL"],
          "sasl.mechanism": os.environ["KAFKA_SASL_MECHANISM"],
          "sasl.username": os.environ["KAFKA_USERNAME"], "sasl.password": os.environ["KAFKA_PASSWORD"], "acks": "all",
      })
  - {id: console, for: cluster, title: Console, language: shell, text: "kafka-console-producer.sh --bootstrap-server {host}:{port} --command-config client.properties --topic NAME"}
notes: >-
  Clients outside the cluster need Make public, external.enabled or a forwarded port, because Kafka sends them to the address of each broker.
