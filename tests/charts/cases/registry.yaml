# open: why the port for clients admits every source.
alike: [server]
open: Nodes pull images, and no selector matches a node.
fixed: {auth: {password: only-an-example}}
restarts:
  - {auth: {password: another-example}}
  - {garbageCollection: {hour: 1}}
  - {metrics: {enabled: true}}
quiet:
  - {service: {nodePort: 31000}}
  - {ingress: {enabled: true, host: images.example.org, tls: images-tls}}
refused:
  - {case: no way for nodes, values: {service: {type: ClusterIP}}, words: Nodes could not pull from this registry}
  - {case: a domain that it lacks, values: {pullFrom: domain}, words: 'pullFrom is domain, but the registry has none'}
  - {case: an hour that no day has, values: {garbageCollection: {hour: 24}}, words: /garbageCollection/hour}
  - {case: a disk for no image, values: {persistence: {size: 100Mi}}, words: 'persistence.size is 100Mi, too little'}
  - {case: too little memory, values: {resources: {memory: 16Mi}}, words: 'resources.memory is 16Mi, too little'}
  - {case: a path below the domain, values: {ingress: {path: /images}}, words: '''path'' not allowed'}
  - {case: an ingress without a name, values: {ingress: {enabled: true}}, words: ingress.enabled needs ingress.host}
