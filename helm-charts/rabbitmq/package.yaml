apiVersion: anywhere/v1
title: RabbitMQ
summary: Message broker for task queues.
category: streaming
rank: 45
keywords: [rabbitmq, amqp, queue, message queue, broker, messaging, tasks, high availability]
license: MPL-2.0
links:
  - {title: Website, url: "https://www.rabbitmq.com"}
  - {title: Documentation, url: "https://www.rabbitmq.com/docs"}
  - {title: Image, url: "https://hub.docker.com/_/rabbitmq"}
maintainer: Anywhere
unmanaged:
  bindingLogins: Not supported yet. Bound services share the main user.
  rebuild: Not supported yet. The portal does not replace the volume of a server.
  backups: Backups hold the definitions, but no messages.
  failover: This applies to quorum queues and streams.
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  unsupported:
    - cluster: ipv6
      when: {path: replicas, above: 1}
      text: Its servers reach each other only over IPv4.
      fix: Choose a plan with one server.
profile: server
server:
  shell: python3
  verbs: [probe, declare, export, import, count, write, read, leader]
  holds: messages
  unit: definitions
  note: Messages are not backed up. A backup has the definitions of queues, exchanges, bindings, policies and users.
conformance:
  backedUp: false
  values: {resources: {cpu: 500m, memory: 512Mi}, persistence: {size: 1Gi}}
carry:
  losses:
    - {name: messages, lostBy: [restore], text: "Messages are not backed up, so the queues are empty afterwards."}
scaling:
  - component: server
    title: Servers
    path: replicas
    minimum: 1
    maximum: 7
    allowed: [1, 3, 5, 7]
    out: free
    in: refused
    reason: &fewer The messages on removed servers would be lost, and the others might lose their majority.
guards:
  - path: replicas
    rule: no-decrease
    reason: *fewer
    way: Install a smaller service under another name, and let the consumers empty this one.
upgrades:
  - path: serverVersion
    from: 4.3.x
    to: 4.3.x
    how: rolling
    reason: The servers restart one at a time. Then the new feature flags are enabled, which the next series requires.
    after:
      - {title: Enable the stable feature flags, pods: one, command: [rabbitmqctl, enable_feature_flag, all]}
procedures:
  - name: rebalance
    title: Rebalance
    summary: Spreads the leaders of the queues evenly over the servers, which helps after a restart.
    showIf: {path: replicas, above: 1}
    upkeep: {schedule: "0 4 * * 0", when: {path: replicas, above: 1}, afterAbsence: [{longerThan: 5m}]}
    steps:
      - {title: Move the leaders, pods: one, command: [rabbitmq-queues, rebalance, all]}
role:
  - component: server
    needs: majority
    pauseSeconds: 10
    remedy: Bring the lost servers back. A message is confirmed once a majority of its queue's servers have it.
failover:
  - {when: {path: replicas, above: 2}, mode: automatic, summary: Quorum queues elect another leader. Clients of the lost server have to reconnect.}
  - {mode: none, summary: "With fewer than three servers, the loss of one interrupts the service.", fix: scale}
users:
  access: {read: {access: read}, write: {access: write}, owner: {access: owner}}
  sessions:
    - bash
    - -c
    - |
      [ "$1" = b ] && login=$0_b || login=$0
      exec 3<>/dev/tcp/127.0.0.1/15672
      printf 'GET /api/connections/username/%s HTTP/1.0\r\nAuthorization: Basic %s\r\n\r\n' "$login" "$(printf admin:%s "$(</auth/admin-password)" | base64 -w 0)" >&3
      read -r _ status _ <&3 && [ "$status" = 200 ] && grep -o '"user":' <&3 | wc -l
reports:
  - name: queues
    title: Queues
    summary: The hundred longest queues. The numbers are a few seconds old.
    columns: [{title: Name}, {title: Virtual host}, {title: Type}, {title: Ready, kind: number}, {title: Unacknowledged, kind: number}, {title: Consumers, kind: number}]
    container: tools
    command: [python3, /settings/verbs.py, report]
consoles:
  - name: rabbitmqctl
    title: rabbitmqctl
    summary: Commands such as list_queues, cluster_status and help, as the administrator.
    command: [bash, -c, 'while read -erp "rabbitmqctl> " line && [ "$line" != exit ]; do history -s "$line"; xargs -r rabbitmqctl <<<"$line"; done']
pages:
  - {name: management, title: Management, endpoint: management}
endpoints:
  - {name: amqp, service: "{fullname}", port: 5672, scope: inside, protocol: tcp}
  - {name: management, service: "{fullname}", port: 15672, scope: inside, protocol: http}
snippets:
  - id: python
    title: Python
    language: python
    text: |
      import pika

      login = pika.PlainCredentials("{username}", open("{password_file}").read().strip())
      channel = pika.BlockingConnection(pika.ConnectionParameters("{host}", {port}, credentials=login)).channel()
      channel.confirm_delivery()
      channel.queue_declare("tasks", durable=True)
      channel.basic_publish("", "tasks", b"hello", mandatory=True)
  - id: python-tls
    title: Python with TLS
    language: python
    for: cluster
    when: {path: tls.enabled, equals: true}
    text: |
      import ssl

      import pika

      tls = pika.SSLOptions(ssl.create_default_context(cafile="/bindings/rabbitmq/ca.crt"), "{host}")
      login = pika.PlainCredentials("{username}", open("{password_file}").read().strip())
      channel = pika.BlockingConnection(pika.ConnectionParameters("{host}", 5671, credentials=login, ssl_options=tls)).channel()
  - id: spring
    title: Spring Boot
    language: properties
    text: |
      spring.rabbitmq.host={host}
      spring.rabbitmq.port={port}
      spring.rabbitmq.username={username}
      spring.rabbitmq.password=${RABBITMQ_PASSWORD}
      spring.rabbitmq.publisher-confirm-type=correlated
notes: >-
  A durable queue is a quorum queue unless it is declared otherwise. It drops a message at its 21st failed delivery, unless it has a dead letter
  exchange or x-delivery-limit is -1. It has priorities, but refuses x-max-priority. Use publisher confirms, and reconnect when a connection ends. The
  management page takes the same user and password.
