# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
# stops: words of what a server does before it stops, by workload. since: examples that need a later Kubernetes than the oldest.
since: {everything-values.yaml: '1.35', zones.yaml: '1.35'}
stops: {shop: nodetool drain}
fixed: {replicas: 3, auth: {password: The-same-every-time, adminPassword: Also-the-same}}
restarts:
  - {settings: {extra: {concurrent_writes: 64}}}
  - {settings: {jvmOptions: [-Dcassandra.ring_delay_ms=30000]}}
  - {auth: {password: Another-password}}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {replicas: 4}
  - {scaleIn: {confirmed: true}}
refused:
  - {case: no node, values: {replicas: 0}, words: 'minimum: got 0, want 1'}
  - {case: two racks, values: {replicas: 3, racks: 2}, words: must be one of 1, 3}
  - {case: three racks for two nodes, values: {replicas: 2, racks: 3}, words: 'racks: 3 needs three servers or more'}
  - {case: the superuser of new rings as user, values: {auth: {username: cassandra}}, words: 'auth.username is cassandra, a role that already exists'}
  - {case: the superuser as user, values: {auth: {username: admin}}, words: 'auth.username is admin'}
  - {case: a keyspace of the system, values: {keyspace: system_auth}, words: 'names that begin with system are reserved by Cassandra'}
  - {case: the superuser as another user, values: {users: [{name: admin}]}, words: /users/0/name}
  - {case: a user whose second login is the main user, values: {auth: {username: shop_b}, users: [{name: shop}]}, words: The second login of the user shop}
  - {case: a user of no keyspace, values: {users: [{name: reports, database: shop}]}, words: The user reports needs the database shop}
  - {case: the main keyspace twice, values: {keyspace: shop, databases: [{name: shop}]}, words: The database shop is declared twice}
  - {case: another keyspace of the system, values: {databases: [{name: system_auth}]}, words: /databases/0/name}
  - {case: a keyspace with capital letters, values: {keyspace: Orders}, words: /keyspace}
  - {case: a datacenter with a blank, values: {datacenter: my house}, words: /datacenter}
  - {case: version 4, values: {serverVersion: 4.1.12}, words: /serverVersion}
  - {case: a heap without a unit, values: {settings: {heap: '512'}}, words: /settings/heap}
  - {case: a heap among the options, values: {settings: {jvmOptions: [-Xmx1G]}}, words: Set the heap size in settings.heap}
  - {case: two options in one, values: {settings: {jvmOptions: ['-Da=1 -Db=2']}}, words: /settings/jvmOptions/0}
  - {case: a setting of the chart, values: {settings: {extra: {cluster_name: x}}}, words: settings.extra must not contain cluster_name}
  - {case: seeds of one's own, values: {settings: {extra: {seed_provider: x}}}, words: settings.extra must not contain seed_provider}
  - {case: an open door, values: {settings: {extra: {authenticator: AllowAllAuthenticator}}}, words: settings.extra must not contain authenticator}
  - {case: another folder for the data, values: {settings: {extra: {hints_directory: /tmp}}}, words: settings.extra must not contain hints_directory}
  - {case: a commit log that is never written, values: {settings: {commitLog: never}}, words: must be one of 'group'}
  - {case: more heap than memory, values: {settings: {heap: 8G}}, words: settings.heap is 8G and resources.memory 2Gi}
  - {case: no room on the disk, values: {persistence: {size: 1Mi}}, words: 'persistence.size is 1Mi, too little'}
  - {case: too little memory, values: {resources: {memory: 512Mi}}, words: a server needs at least 640Mi}
optional: [databases, users, logins, clientProbe]  # --reuse-values lacks them after a chart before 1.10.0
