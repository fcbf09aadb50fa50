# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
# stops: words of what a server does before it stops, by workload. since: examples that need a later Kubernetes than the oldest.
# alike: parts whose nodes do the same all the time, and which so have no role.
alike: [server]
stops: {shop: '-s quit', shop-version-1: sleep}
fixed: {auth: {apiKey: a-key-of-the-model}}
restarts:
  - {models: [{version: "1", weight: 100, claim: trained, path: iris}]}
  - {parallelWorkers: 1}
  - {router: {stickyHeader: X-User}}
  - {modelName: iris}
  - {auth: {enabled: true}}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {service: {type: NodePort}}
  - {replicas: 3}
  - {example: {inputs: []}}
refused:
  - {case: a key that ends the router's string, values: {auth: {enabled: true, apiKey: '0123456789abcdef"'}}, words: /auth/apiKey}
  - {case: a Python for MLServer, values: {models: [{version: a, weight: 100, claim: c, python: "3.12"}]}, words: applies only to the format mlflow}
  - {case: a gate without a registry, values: {promotion: {model: iris}}, words: promotion.model needs bindings.mlflow}
  - {case: a threshold without a limit, values: {promotion: {thresholds: [{metric: rmse}]}}, words: atMost}
  - {case: a window so small that chance alerts, values: {drift: {windowRows: 50}}, words: /drift/windowRows}
  - {case: a version named as a service of another, values: {models: [{version: 1-headless, weight: 100, claim: c}]}, words: ends with -headless}
  - {case: a version named twice, values: {models: [{version: a, weight: 50, claim: c}, {version: a, weight: 50, claim: c}]}, words: models names the version a twice}
  - {case: weights below 100, values: {models: [{version: a, weight: 50, claim: c}, {version: b, weight: 40, claim: c}]}, words: The weights of models add up to 90}
  - {case: no weight at all, values: {models: [{version: a, weight: 0, claim: c}]}, words: The weights of models add up to 0}
  - {case: weights above 100, values: {models: [{version: a, weight: 90, claim: c}, {version: b, weight: 20, claim: c}]}, words: The weights of models add up to 110}
  - {case: a weight below nothing, values: {models: [{version: a, weight: -1, claim: c}]}, words: /models/0/weight}
  - {case: a weight in words, values: {models: [{version: a, weight: "100", claim: c}]}, words: 'got string, want integer'}
  - {case: no weight, values: {models: [{version: a, claim: c}]}, words: 'missing property ''weight'''}
  - {case: two places, values: {models: [{version: a, weight: 100, claim: c, uri: "https://example.org/m.joblib"}]}, words: has both a uri and a claim}
  - {case: no place, values: {models: [{version: a, weight: 100}]}, words: has no location}
  - {case: a path of an address, values: {models: [{version: a, weight: 100, uri: "https://example.org/m.joblib", path: m}]}, words: has both a uri and a path}
  - {case: a path from the root of a claim, values: {models: [{version: a, weight: 100, claim: c, path: /m}]}, words: relative to the root of the claim}
  - {case: a path out of the claim, values: {models: [{version: a, weight: 100, claim: c, path: ../m}]}, words: /models/0/path}
  - {case: an image without a path, values: {models: [{version: a, weight: 100, image: {repository: mine/model, tag: "1"}}]}, words: is inside an image}
  - {case: the latest image, values: {models: [{version: a, weight: 100, image: {repository: mine/model, tag: latest}, path: /m}]}, words: The tag of the image mine/model is latest}
  - {case: no object store, values: {models: [{version: a, weight: 100, uri: "s3://models/m.joblib"}]}, words: name its binding Secret in bindings.objectStore}
  - {case: another kind of store, values: {models: [{version: a, weight: 100, uri: "gs://models/m.joblib"}]}, words: /models/0/uri}
  - {case: a password in the address, values: {models: [{version: a, weight: 100, uri: "https://me:secret@example.org/m"}]}, words: /models/0/uri}
  - {case: a signature in the address, values: {models: [{version: a, weight: 100, uri: "https://example.org/m?X-Amz-Signature=abc"}]}, words: /models/0/uri}
  - {case: a way up in the address, values: {models: [{version: a, weight: 100, uri: "https://example.org/../m"}]}, words: 'has . or .. as a path segment'}
  - {case: a copy of no size, values: {models: [{version: a, weight: 100, claim: c, memory: null}]}, words: 'got null, want string'}
  - {case: a digest of a claim, values: {models: [{version: a, weight: 100, claim: c, sha256: 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef}]}, words: applies only to the uri of a single file}
  - {case: a version with a dot, values: {models: [{version: "1.0", weight: 100, claim: c}]}, words: /models/0/version}
  - {case: requests without a copy, values: {models: [{version: a, weight: 100, claim: c, replicas: 0}]}, words: gets 100 % of the requests and has no replicas}
  - {case: too little memory, values: {resources: {memory: 128Mi}}, words: 'needs 256Mi in addition to the model'}
  - {case: too little memory for the workers, values: {parallelWorkers: 4}, words: 'with 4 worker processes needs 768Mi'}
  - {case: a runtime that is no class, values: {models: [{version: a, weight: 100, claim: c, implementation: sklearn}]}, words: /models/0/implementation}
  - {case: a header with a space, values: {router: {stickyHeader: X User}}, words: /router/stickyHeader}
  - {case: more copies at least than at most, values: {autoscaling: {enabled: true, minimum: 5, maximum: 2}}, words: autoscaling.minimum is 5}
  - {case: bound to itself, values: {bindings: {objectStore: shop-binding}}, words: is this service's own Secret}
  - {case: an ingress without a name, values: {ingress: {enabled: true}}, words: ingress.enabled needs ingress.host}
  - {case: too little time to stop, values: {terminationGracePeriodSeconds: 10}, words: /terminationGracePeriodSeconds}
  - {case: a name of the model with a slash, values: {modelName: a/b}, words: /modelName}
