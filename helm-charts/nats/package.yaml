apiVersion: anywhere/v1
title: NATS
summary: Lightweight messaging with persistent streams.
category: streaming
rank: 115
keywords: [nats, jetstream, messages, message queue, message broker, pubsub, streaming, events]
license: Apache-2.0
links:
  - {title: Website, url: "https://nats.io"}
  - {title: Documentation, url: "https://docs.nats.io"}
  - {title: Image, url: "https://hub.docker.com/_/nats"}
maintainer: Anywhere
unmanaged:
  bindingLogins: Not supported yet. Bound services share the main user.
  comparedRestore: Messages that expire are not counted.
  rebuild: Not supported yet. The portal does not replace the volume of a server.
  growth: One server and a cluster store streams differently, so Small cannot change to a bigger plan. Install Standard, and copy the streams with nats stream backup and restore.
  upkeep: Not needed. The server enforces the limits of its streams by itself.
  failover: This applies to streams with three replicas.
  backups: Of streams in memory, only the settings are backed up.
profile: server
server:
  verbs: [probe, role, declare, export, import, count, write, read, leader]
  holds: streams
  unit: messages
  note: Each stream is copied with its consumers, one after the other. Of streams in memory, only the settings are backed up.
defaults: {tls: {enabled: true}, settings: {writersPurge: true}}
conformance:
  values: {resources: {cpu: 30m, memory: 128Mi}, persistence: {size: 1Gi}}
guards:
  - path: replicas
    rule: no-change
    reason: One server and a cluster keep their streams in different ways, and a cluster deletes those that it does not know.
    way: Install with the other number under another name, and copy the streams with nats stream backup and restore.
role:
  - component: server
    needs: majority
    pauseSeconds: 10
    remedy: Bring the lost servers back. A stream with three replicas needs two of them.
failover:
  - {when: {path: replicas, above: 2}, mode: automatic, summary: "Another server becomes the leader, for streams with three replicas."}
  - {mode: none, summary: "Single server: a crash causes downtime. For three servers, install the plan Standard."}
consoles:
  - {name: nats, title: NATS CLI, summary: "A shell with an authenticated nats command: nats stream ls", container: tools, command: [sh, /settings/verbs.sh, console]}
clients:
  - name: nats
    environment: {NATS_URL: "nats://{host}:{port}", NATS_USER: "{username}", NATS_PASSWORD: "{password}"}
    install: Install it from https://github.com/nats-io/natscli/releases, or with brew install nats-io/nats-tools/nats.
reports:
  - name: databases
    title: Streams
    container: tools
    command: [sh, /settings/verbs.sh, report, streams]
    columns: [{title: Name}, {title: Subjects}, {title: Replicas, kind: number}, {title: Messages, kind: number}, {title: Size, kind: bytes}]
  - name: consumer-lag
    title: Consumer lag
    summary: How many messages each consumer has yet to get, for the first 20 streams.
    container: tools
    command: [sh, /settings/verbs.sh, report, consumers]
    columns: [{title: Stream}, {title: Consumer}, {title: Lag, kind: number}, {title: Not acknowledged, kind: number}]
endpoints:
  - {name: nats, service: "{fullname}", port: 4222, scope: inside, protocol: tcp}
snippets:
  - id: python
    title: Python
    language: python
    text: |
      import asyncio

      import nats  # pip install nats-py


      async def main():
          client = await nats.connect("nats://{host}:{port}", user="{username}", password=open("{password_file}").read().strip())
          streams = client.jetstream()
          await streams.add_stream(name="orders", subjects=["orders.>"], num_replicas=1)  # 3 on three servers
          await streams.publish("orders.new", b"hello")
          await client.close()


      asyncio.run(main())
  - id: go
    title: Go
    language: go
    text: |
      password, err := os.ReadFile("{password_file}")
      client, err := nats.Connect("nats://{host}:{port}", nats.UserInfo("{username}", strings.TrimSpace(string(password))))
  - {id: console, title: Console, language: shell, text: "NATS_PASSWORD=$(cat {password_file}) nats --server {host}:{port} --user {username} stream ls"}
notes: >-
  A stream has one replica unless its client asks for more. On three servers, create streams and buckets with three, or they stop when their server does.
