# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
fixed: {auth: {seed: a-seed-that-is-written-down-once-and-kept}}
token: [shop]
restarts:
  - {settings: {extra: {long_query_time: 2}}}
  - {tls: {enabled: true}}
quiet:
  - {persistence: {size: 20Gi}}
  - {networkPolicy: {clients: anywhere}}
refused:
  - {case: six servers, values: {replicas: 6}, words: 'maximum: got 6, want 5'}
  - {case: too little memory, values: {resources: {memory: 256Mi}}, words: a server needs at least 384Mi}
  - {case: no room on the disk, values: {persistence: {size: 100Mi}}, words: a server needs at least 1Gi}
  - {case: the superuser as main user, values: {auth: {username: admin}}, words: The name admin is reserved}
  - {case: root as another user, values: {users: [{name: root}]}, words: The name root is reserved}
  - {case: a database of the server, values: {databases: [{name: mysql}]}, words: /databases/0/name}
  - {case: the chart's database, values: {auth: {database: anywhere}}, words: /auth/database}
  - {case: a user of an unknown database, values: {users: [{name: shop, database: shop}]}, words: Add it to databases}
  - {case: a second writer, values: {settings: {extra: {read_only: false}}}, words: must not contain read_only}
  - {case: a second cluster, values: {settings: {extra: {wsrep_new_cluster: 1}}}, words: must not contain wsrep_new_cluster}
  - {case: an open door, values: {settings: {extra: {skip_grant_tables: 1}}}, words: must not contain skip_grant_tables}
  - {case: TLS that is required and off, values: {tls: {required: true}}, words: tls.required needs tls.enabled}
optional: [clientProbe]  # --reuse-values lacks it after an earlier chart
