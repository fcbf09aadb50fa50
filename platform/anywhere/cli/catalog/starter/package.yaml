apiVersion: anywhere/v1
title: STARTER
summary: A key-value server.
category: databases
keywords: [STARTER]
license: Apache-2.0
links: []
maintainer: Your name
profile: server
server:
  verbs: [probe, write, read]
endpoints:
  - {name: client, service: "{fullname}", port: 6379, scope: inside, protocol: tcp}
