# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
# stops: words of what a server does before it stops, by workload. since: examples that need a later Kubernetes than the oldest.
stops: {shop: before-stop.sh, shop-controller: sleep}
optional: [settings.sync, settings.jvmOptions, reassignment, lagExporter, backup.image, logins, service, tls.required, tls.requiredInside, tls.hosts, tls.resources, tls.image, clientProbe]  # --reuse-values lacks them
alike: [mirror, lag]
unprobed: [shop-mirror]  # it takes no connections, and has to run while its source is away
fixed: {auth: {password: The-same-every-time, internalPassword: Also-the-same}, clusterId: MkU3OEVBNTcwNTJENDM2Qg}
restarts:
  - {settings: {sync: never}}
  - {settings: {extra: {queued.max.requests: 500}}}
  - {settings: {jvmOptions: ["-XX:MaxGCPauseMillis=50"]}}
  - {auth: {password: Another-password}}
quiet:
  - {reassignment: {bytesPerSecond: 2048}}
  - {networkPolicy: {clients: anywhere}}
refused:
  - {case: a standby without a source, values: {standby: {follow: true, allowed: true}}, words: standby.follow needs}
  - {case: two nodes that are controllers too, values: {replicas: 2}, words: "replicas must be 1, or at least 3"}
  - {case: no node, values: {replicas: 0}, words: "minimum: got 0, want 1"}
  - {case: four controllers, values: {controllers: 4, replicas: 3}, words: "must be one of 0, 3, 5"}
  - {case: one node with three controllers, values: {controllers: 3}, words: replicas is 1 but must be at least 3}
  - {case: the name of the nodes as user, values: {auth: {username: node}}, words: /auth/username}
  - {case: an unknown mechanism, values: {auth: {mechanism: GSSAPI}}, words: "must be one of"}
  - {case: a cluster id of the wrong length, values: {clusterId: abc}, words: /clusterId}
  - {case: a heap as a JVM option, values: {settings: {jvmOptions: [-Xmx8g]}}, words: settings.heap}
  - {case: a collector as a JVM option, values: {settings: {jvmOptions: ["-XX:+UseZGC"]}}, words: garbage collector}
  - {case: a heap without a unit, values: {settings: {heap: '512'}}, words: /settings/heap}
  - {case: two JVM options as one, values: {settings: {jvmOptions: ["-Da=1 -Db=2"]}}, words: /settings/jvmOptions/0}
  - {case: a setting of the chart, values: {settings: {extra: {node.id: 7}}}, words: settings.extra must not contain node.id}
  - {case: a list of voters, values: {settings: {extra: {controller.quorum.voters: 1@a:9093}}}, words: settings.extra must not contain controller.quorum.voters}
  - {case: a rack of one's own, values: {settings: {extra: {broker.rack: a}}}, words: settings.extra must not contain broker.rack}
  - {case: a listener of one's own, values: {settings: {extra: {listener.name.client.ssl.key: x}}}, words: settings.extra must not contain listener.name}
  - {case: no partition, values: {topics: {partitions: 0}}, words: 'minimum: got 0, want 1'}
  - {case: a port out of range, values: {external: {firstNodePort: 65535}}, words: /external/firstNodePort}
  - {case: the last port out of range, values: {replicas: 9, controllers: 3, external: {enabled: true, firstNodePort: 65530}}, words: the last port would be above 65535}
  - {case: a topic with more replicas than nodes, values: {topics: {declared: [{name: orders, replicas: 3}]}}, words: "asks for 3 replicas, but the number of brokers is 1"}
  - {case: a topic declared twice, values: {topics: {declared: [{name: orders}, {name: orders}]}}, words: names orders twice}
  - {case: a topic with a space, values: {topics: {declared: [{name: my orders}]}}, words: /topics/declared/0/name}
  - {case: a user declared twice, values: {users: [{name: shop, topics: [a], may: [read]}, {name: shop, topics: [b], may: [read]}]}, words: "users names shop, which already exists"}
  - {case: a user with the name of the first one, values: {users: [{name: app, topics: [a], may: [read]}]}, words: "users names app, which already exists"}
  - {case: a user who may do something unknown, values: {users: [{name: shop, topics: [a], may: [own]}]}, words: /users/0/may/0}
  - {case: two users with one Secret, values: {users: [{name: a-b}, {name: a_b}]}, words: "users names a_b, which already exists"}
  - {case: permissions without topics, values: {users: [{name: shop, may: [read]}]}, words: which needs topics}
  - {case: permissions and a level, values: {users: [{name: shop, topics: [a], may: [write], access: read}]}, words: replaces access}
  - {case: load balancers in clear text, values: {service: {type: LoadBalancer}}, words: Load balancers need tls.required}
  - {case: TLS only inside, values: {tls: {enabled: true, requiredInside: true}}, words: tls.requiredInside needs tls.required}
