# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# token: the pods that speak to the cluster. refused: values that are refused, and words of the refusal.
fixed: {paused: false}
optional: [bindings.database]
token: [shop]
alike: [driver]
restarts:
  - {main: {text: print(1)}}
  - {executors: {number: 2}}
quiet:
  - {networkPolicy: {enabled: false}}
refused:
  - {case: no program, values: {main: {text: ''}}, words: There is no program}
  - {case: no object store, values: {bindings: {objectStore: ''}}, words: 'its checkpoints in an object store: name its binding Secret'}
  - {case: one Secret for two services, values: {bindings: {kafka: lake-binding}}, words: name the same Secret lake-binding}
  - {case: checkpoints among the settings, values: {settings: {extra: {spark.sql.streaming.checkpointLocation: /tmp}}}, words: set checkpoints.folder}
  - {case: an address as the folder, values: {checkpoints: {folder: 's3a://lake/one'}}, words: /checkpoints/folder}
  - {case: a limit that an idle query passes, values: {maxLagSeconds: 5}, words: 'minimum: got 5, want 30'}
