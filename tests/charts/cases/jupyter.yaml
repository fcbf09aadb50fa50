# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
fixed: {auth: {token: The-same-every-time}}
restarts:
  - {auth: {token: Another-token-0001}}
  - {idle: {kernelSeconds: 60}}
  - {metrics: {enabled: true}}
  - {bindings: {objectStore: objects-binding}}
quiet:
  - {backup: {folder: backups/ada, from: backups/bea, keep: 2}}
  - {networkPolicy: {clients: anywhere}}
  - {service: {type: NodePort}}
refused:
  - {case: backups without a store, values: {backup: {enabled: true}}, words: backup.enabled needs bindings.objectStore}
  - {case: a folder above the bucket, values: {backup: {folder: ../other}}, words: /backup/folder}
  - {case: a short token, values: {auth: {token: short}}, words: /auth/token}
  - {case: a token with a space, values: {auth: {token: sixteen or more letters}}, words: /auth/token}
  - {case: a repository and an archive, values: {source: {git: {url: "https://example.org/a.git"}, archive: {url: "https://example.org/a.zip"}}}, words: source.git.url and source.archive.url are both set}
  - {case: a password in the address, values: {source: {git: {url: "https://me:secret@example.org/a.git"}}}, words: /source/git/url}
  - {case: a repository over ssh, values: {source: {git: {url: "git@example.org:a.git"}}}, words: /source/git/url}
  - {case: a folder outside of the home folder, values: {source: {directory: ../etc}}, words: /source/directory}
  - {case: a folder from the root, values: {source: {directory: /etc}}, words: /source/directory}
  - {case: an option as a branch, values: {source: {git: {url: "https://example.org/a.git", ref: --upload-pack=x}}}, words: /source/git/ref}
  - {case: a login without a repository, values: {source: {git: {secret: login}}}, words: source.git.secret is set but source.git.url is not}
  - {case: an archive of no size, values: {source: {archive: {url: "https://example.org/a.zip", maxMegabytes: 0}}}, words: /source/archive/maxMegabytes}
  - {case: two servers, values: {replicas: 2}, words: 'must be one of 0, 1'}
  - {case: one Secret for two services, values: {bindings: {spark: same, objectStore: same}}, words: name the same Secret same}
  - {case: bound to itself, values: {bindings: {spark: shop-binding}}, words: is this service's own Secret}
  - {case: an unknown service, values: {bindings: {kafka: events-binding}}, words: '''kafka'' not allowed'}
  - {case: no room on the disk, values: {persistence: {size: 1Mi}}, words: 'persistence.size is 1Mi, too little'}
  - {case: too little memory, values: {resources: {memory: 128Mi}}, words: too little for the server and one kernel}
  - {case: an ingress without a name, values: {ingress: {enabled: true}}, words: ingress.enabled needs ingress.host}
  - {case: a path without a slash, values: {ingress: {enabled: true, host: a.example.org, path: user}}, words: /ingress/path}
