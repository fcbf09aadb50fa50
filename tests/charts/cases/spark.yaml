# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
# stops: words of what a server does before it stops, by workload. since: examples that need a later Kubernetes than the oldest.
stops: {shop-worker: leave.sh}
fixed: {auth: {token: TheSameEveryTime0123, secret: AlsoTheSameEveryTime}}
optional: [bindings.database, tables]
restarts:
  - {settings: {extra: {spark.sql.shuffle.partitions: 9}}}
  - {auth: {token: AnotherTokenOfClients}}
  - {auth: {secret: AnotherSecretBetween}}
  - {workers: {cores: 3}}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {workers: {replicas: 3}}
refused:
  - {case: an ingress without a name, values: {ingress: {enabled: true}}, words: ingress.enabled needs ingress.host}
  - {case: a short token, values: {auth: {token: short}}, words: /auth/token}
  - {case: a token with a sign, values: {auth: {token: 'sixteen-or-more;use_ssl=true'}}, words: /auth/token}
  - {case: no room on the disk of a worker, values: {workers: {scratch: 1Mi}}, words: 'workers.scratch is 1Mi, too little'}
  - {case: no room on the disk of the master, values: {master: {persistence: {size: 1Mi}}}, words: 'master.persistence.size is 1Mi, too little'}
  - {case: no worker, values: {workers: {replicas: 0}}, words: 'minimum: got 0, want 1'}
  - {case: a worker without cores, values: {workers: {cores: 0}}, words: 'minimum: got 0, want 1'}
  - {case: a worker without memory, values: {workers: {resources: {memory: 512Mi}}}, words: 'workers.resources.memory is 512Mi, and Java needs at least 1024Mi there'}
  - {case: Spark Connect without memory, values: {connect: {resources: {memory: 600Mi}}}, words: 'connect.resources.memory is 600Mi, and Java needs at least 1024Mi there'}
  - {case: memory without a unit, values: {workers: {resources: {memory: '2048'}}}, words: /workers/resources/memory}
  - {case: a volume without a unit, values: {master: {persistence: {size: '1'}}}, words: /master/persistence/size}
  - {case: an image of another version, values: {image: {tag: 4.0.5-connectors}}, words: 'image.tag is 4.0.5-connectors and serverVersion is 4.1.4'}
  - {case: a series that is not packaged, values: {serverVersion: 3.5.9}, words: /serverVersion}
  - {case: more executors at least than at most, values: {connect: {executors: {minimum: 5, maximum: 2}}}, words: The minimum must not be above the maximum}
  - {case: more workers at least than at most, values: {workers: {autoscaling: {enabled: true, minimum: 5, maximum: 2}}}, words: workers.autoscaling.minimum is 5}
  - {case: a history without a place, values: {history: {enabled: true}}, words: history.enabled needs a place for the logs}
  - {case: a place without a history, values: {history: {claim: logs}}, words: history.claim is set}
  - {case: one Secret for two services, values: {bindings: {kafka: one-binding, cassandra: one-binding}}, words: name the same Secret one-binding}
  - {case: its own Secret, values: {bindings: {objectStore: shop-binding}}, words: this service's own Secret}
  - {case: a repository that is no address, values: {connectors: {repository: maven}}, words: /connectors/repository}
  - {case: a setting of the chart, values: {settings: {extra: {spark.master: local}}}, words: settings.extra must not contain spark.master}
  - {case: a secret among the settings, values: {settings: {extra: {spark.hadoop.fs.s3a.secret.key: abc}}}, words: so that its credentials stay in a Secret}
  - {case: a setting of another program, values: {settings: {extra: {heap: 1g}}}, words: the name of a setting of Spark}
  - {case: tables without an object store, values: {bindings: {database: catalog-binding}}, words: Their files need an object store}
