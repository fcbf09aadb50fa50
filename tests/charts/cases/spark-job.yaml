# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# token: the pods that speak to the cluster. refused: values that are refused, and words of the refusal.
fixed: {run: 1}
optional: [bindings.database]
token: [shop, reports]
restarts:
  - {run: 2}
  - {main: {text: print(1)}}
  - {arguments: [one]}
  - {executors: {number: 2}}
quiet:
  - {networkPolicy: {enabled: false}}
  - {keepSeconds: 60}
refused:
  - {case: no program, values: {main: {text: ''}}, words: There is no program}
  - {case: a file of another place, values: {main: {file: 'https://example.org/report.py'}}, words: /main/file}
  - {case: a file that is no program, values: {main: {file: 's3a://lake/report.txt'}}, words: /main/file}
  - {case: a file in no object store, values: {main: {file: 's3a://lake/report.py'}}, words: no object store is bound}
  - {case: a class without a jar, values: {main: {class: org.example.Report}}, words: main.class applies only to a jar}
  - {case: a class that is no name, values: {main: {class: org..Report}}, words: /main/class}
  - {case: an argument of two lines, values: {arguments: ["a\nb"]}, words: /arguments/0}
  - {case: arguments as text, values: {arguments: --day today}, words: 'got string, want array'}
  - {case: no executor, values: {executors: {number: 0}}, words: 'minimum: got 0, want 1'}
  - {case: an executor without memory, values: {executors: {resources: {memory: 512Mi}}}, words: 'executors.resources.memory is 512Mi, and Java needs at least 1024Mi there'}
  - {case: a driver without memory, values: {driver: {resources: {memory: 600Mi}}}, words: 'driver.resources.memory is 600Mi, and Java needs at least 1024Mi there'}
  - {case: less CPU at most than kept free, values: {executors: {resources: {cpu: "2", cpuLimit: 500m}}}, words: Set cpuLimit to 2 or more}
  - {case: an argument that ends too soon, values: {arguments: ["a\0b"]}, words: /arguments/0}
  - {case: no room on the disk of an executor, values: {executors: {scratch: 1Mi}}, words: 'executors.scratch is 1Mi, too little'}
  - {case: more retries than make sense, values: {retries: 100}, words: 'maximum: got 100, want 20'}
  - {case: an image of another version, values: {image: {tag: 4.0.5-connectors}}, words: 'image.tag is 4.0.5-connectors and serverVersion is 4.1.4'}
  - {case: a series that is not packaged, values: {serverVersion: 3.5.9}, words: /serverVersion}
  - {case: a history without an object store, values: {history: {folder: spark-events/analytics}}, words: history.folder is in an object store}
  - {case: one Secret for two services, values: {bindings: {kafka: one-binding, cassandra: one-binding}}, words: name the same Secret one-binding}
  - {case: a repository that is no address, values: {connectors: {repository: maven}}, words: /connectors/repository}
  - {case: a setting of the chart, values: {settings: {extra: {spark.kubernetes.namespace: kube-system}}}, words: settings.extra must not contain spark.kubernetes.namespace}
  - {case: a secret among the settings, values: {settings: {extra: {spark.hadoop.fs.s3a.secret.key: abc}}}, words: so that its credentials stay in a Secret}
  - {case: tables without an object store, values: {bindings: {database: catalog-binding}}, words: Their files need an object store}
