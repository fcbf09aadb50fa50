# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
# stops: words of what a server does before it stops, by workload. since: examples that need a later Kubernetes than the oldest.
# alike: parts whose nodes do the same all the time, and which so have no role.
alike: [server, volume, filer]
optional: [logins, tls, sync, clientProbe]
stops: {shop: sleep}
fixed:
  auth: {adminSecretKey: The-same-every-time, internalKey: Also-the-same-again}
  users: [{name: app, buckets: [data], accessKeyId: SAMEKEY0001, secretAccessKey: TheSameEveryTime}]
restarts:
  - {sync: false}
  - {auth: {internalKey: Another-internal-key}}
  - {users: [{name: app, buckets: [data], accessKeyId: SAMEKEY0001, secretAccessKey: AnotherSecretKey0}]}
  - {buckets: [{name: data, versioning: true}]}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {service: {type: NodePort}}
refused:
  - {case: a user without a bucket, values: {users: [{name: app, buckets: []}]}, words: 'minItems: got 0, want 1'}
  - {case: a user of a bucket that is not there, values: {users: [{name: app, buckets: [photos]}]}, words: 'The user app names the bucket photos, which is not in buckets'}
  - {case: two users of one name, values: {users: [{name: app, buckets: [data]}, {name: app, buckets: [data]}]}, words: users has app twice}
  - {case: two users with one key, values: {users: [{name: app, buckets: [data], accessKeyId: SAMEKEY0001}, {name: web, buckets: [data], accessKeyId: SAMEKEY0001}]}, words: The users app and web have the same accessKeyId}
  - {case: the administrator as user, values: {users: [{name: admin, buckets: [data]}]}, words: The user name admin is reserved}
  - {case: an unknown action, values: {users: [{name: app, buckets: [data], actions: [Everything]}]}, words: /users/0/actions/0}
  - {case: a short secret key, values: {users: [{name: app, buckets: [data], secretAccessKey: short}]}, words: /users/0/secretAccessKey}
  - {case: a first user without buckets, values: {users: [{name: app}]}, words: The first entry of users needs buckets}
  - {case: the user of a binding, values: {logins: {app: {app: shop/web}}}, words: users has app twice}
  - {case: nobody, values: {users: []}, words: 'minItems: got 0, want 1'}
  - {case: a bucket twice, values: {buckets: [{name: data}, {name: data}]}, words: buckets has data twice}
  - {case: a bucket with a capital, values: {buckets: [{name: Data}]}, words: /buckets/0/name}
  - {case: a bucket with a short name, values: {buckets: [{name: ab}]}, words: /buckets/0/name}
  - {case: an unknown key of a bucket, values: {buckets: [{name: data, quota: 5}]}, words: '''quota'' not allowed'}
  - {case: copies without volume servers, values: {copies: 2}, words: copies must be 1 when there are no volume servers}
  - {case: two servers without volume servers, values: {replicas: 2}, words: replicas must be 1 when there are no volume servers}
  - {case: masters without volume servers, values: {master: {replicas: 3}}, words: filer.replicas and master.replicas must be 0 too}
  - {case: volume servers without masters, values: {volume: {replicas: 3}, filer: {replicas: 1}}, words: Volume servers need masters and a filer}
  - {case: volume servers without a filer, values: {volume: {replicas: 3}, master: {replicas: 3}}, words: Volume servers need masters and a filer}
  - {case: more copies than volume servers, values: {copies: 3, volume: {replicas: 2}, filer: {replicas: 1}, master: {replicas: 3}}, words: 'Every object is kept on 3 volume servers, so volume.replicas cannot be 2'}
  - {case: two filers, values: {volume: {replicas: 3}, filer: {replicas: 2}, master: {replicas: 3}}, words: /filer/replicas}
  - {case: too little memory for etcd, values: {volume: {replicas: 3}, filer: {replicas: 3}, master: {replicas: 3}, etcd: {resources: {memory: 64Mi}}}, words: etcd.resources.memory is 64Mi}
  - {case: two masters, values: {volume: {replicas: 3}, filer: {replicas: 1}, master: {replicas: 2}}, words: /master/replicas}
  - {case: four copies, values: {copies: 4}, words: /copies}
  - {case: copies in other racks, values: {apart: racks}, words: /apart}
  - {case: too little memory, values: {resources: {memory: 64Mi}}, words: 'resources.memory is 64Mi, too little for SeaweedFS to start'}
  - {case: too little memory for a volume server, values: {copies: 1, volume: {replicas: 1, resources: {memory: 64Mi}}, filer: {replicas: 1}, master: {replicas: 1}}, words: volume.resources.memory is 64Mi}
  - {case: no room on the disk, values: {persistence: {size: 100Mi}}, words: 'persistence.size is 100Mi, too little'}
  - {case: no room on the disk of a volume server, values: {volume: {replicas: 1, persistence: {size: 100Mi}}, filer: {replicas: 1}, master: {replicas: 1}}, words: 'volume.persistence.size is 100Mi, too little'}
  - {case: an ingress without a name, values: {ingress: {enabled: true}}, words: ingress.enabled needs ingress.host}
  - {case: no time to stop, values: {terminationGracePeriodSeconds: 10}, words: /terminationGracePeriodSeconds}
