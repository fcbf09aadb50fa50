# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
fixed: {auth: {password: The-same-every-time}}
alike: [server]
restarts:
  - {auth: {password: Another-password-0001}}
  - {bindings: {database: restored-binding}}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {ingress: {enabled: true, host: mlflow.example.org}}
refused:
  - {case: no database, values: {bindings: {database: ""}}, words: bindings.database is empty}
  - {case: no object store, values: {bindings: {objectStore: ""}}, words: name its binding Secret}
  - {case: a short password, values: {auth: {password: too-short}}, words: /auth/password}
  - {case: too little memory, values: {resources: {memory: 256Mi}}, words: needs at least 512Mi}
  - {case: one Secret for both, values: {bindings: {database: same, objectStore: same}}, words: name the same Secret same}
  - {case: scratch space without a unit, values: {scratch: "5"}, words: /scratch}
