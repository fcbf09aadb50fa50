# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
# stops: words of what a server does before it stops, by workload. since: examples that need a later Kubernetes than the oldest.
stops: {shop: stop.sh, shop-proxy: sleep}
fixed: {auth: {password: The-same-every-time, internalPassword: Also-the-same}, users: [{name: web, keys: ['web:*']}]}
restarts:
  - {settings: {extra: {timeout: 500}}}
  - {auth: {password: Another-password}}
  - {replicas: 3}
  - {users: [{name: web, keys: ['web:*', 'page:*']}]}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {scaleIn: {confirmed: true}}
  - {proxy: {replicas: 4}}
refused:
  - {case: an unknown eviction policy, values: {settings: {evictionPolicy: oldest}}, words: must be one of}
  - {case: memory for data in MiB, values: {settings: {maxMemory: 100Mi}}, words: /settings/maxMemory}
  - {case: no database, values: {settings: {databases: 0}}, words: 'minimum: got 0, want 1'}
  - {case: a setting of the chart, values: {settings: {extra: {requirepass: x}}}, words: settings.extra must not contain requirepass}
  - {case: a module, values: {settings: {extra: {loadmodule: /tmp/x.so}}}, words: settings.extra must not contain loadmodule}
  - {case: a node port out of range, values: {service: {nodePort: 70000}}, words: /service/nodePort}
  - {case: two servers, values: {replicas: 2}, words: 'must be one of 1, 3, 5, 7'}
  - {case: four servers, values: {replicas: 4}, words: 'must be one of 1, 3, 5, 7'}
  - {case: too little memory, values: {resources: {memory: 32Mi}}, words: a server needs at least 64Mi}
  - {case: all memory for data, values: {resources: {memory: 128Mi}, settings: {maxMemory: 128mb}}, words: leaves too little of resources.memory}
  - {case: as many replicas to a write as there are, values: {replicas: 3, settings: {replicasToWrite: 2}}, words: no write would be accepted while one of them is unavailable}
  - {case: a server down in no time, values: {settings: {downAfter: 10}}, words: /settings/downAfter}
  - {case: a primary of one's own, values: {settings: {extra: {replicaof: other 6379}}}, words: settings.extra must not contain replicaof}
  - {case: the password of the primary in the open, values: {settings: {extra: {primaryauth: x}}}, words: settings.extra must not contain primaryauth}
  - {case: a user of the chart, values: {users: [{name: anywhere-node}]}, words: /users/0/name}
  - {case: the user of auth once more, values: {auth: {username: shop}, users: [{name: shop}]}, words: The user shop is declared twice}
  - {case: two users of one name, values: {users: [{name: web}, {name: web}]}, words: The user web is declared twice}
  - {case: a key with a blank, values: {users: [{name: web, keys: ['web *']}]}, words: /users/0/keys/0}
  - {case: a password among the rules, values: {users: [{name: web, commands: '+@read >secret'}]}, words: /users/0/commands}
  - {case: rules of two lines, values: {users: [{name: web, commands: "+@read\nuser x on nopass"}]}, words: /users/0/commands}
  - {case: a password in the list of users, values: {users: [{name: web, password: Written-here1}]}, words: '''password'' not allowed'}
  - {case: more servers than are tried, values: {replicas: 31}, words: 'maximum: got 31, want 30'}
  - {case: a cluster of two shards, values: {cluster: {enabled: true}, replicas: 4}, words: 'A cluster has three shards or more'}
  - {case: a cluster of one server, values: {cluster: {enabled: true}}, words: 'choose 6, 8, 10 and so on'}
  - {case: a shard without its replicas, values: {cluster: {enabled: true, copies: 2}, replicas: 10}, words: 'choose 9, 12, 15 and so on'}
  - {case: a negative number of copies, values: {cluster: {copies: -1}}, words: /cluster/copies}
  - {case: a node timeout of one's own, values: {settings: {extra: {cluster-node-timeout: 1}}}, words: settings.extra must not contain cluster-node-timeout}
  - {case: no proxy, values: {replicas: 3, proxy: {replicas: 0}}, words: /proxy/replicas}
optional: [clientProbe]  # --reuse-values lacks it after an earlier chart
