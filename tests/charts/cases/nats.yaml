# The keys are explained in cassandra.yaml.
stops: {shop: ldm=1}
optional: [settings.writersPurge, clientProbe]
fixed: {replicas: 3, auth: {seed: a-seed-that-is-written-down-once-and-kept}}
restarts:
  - {settings: {sync: 2m}}
  - {resources: {memory: 512Mi}}
quiet:
  - {networkPolicy: {clients: anywhere}}
refused:
  - {case: two servers, values: {replicas: 2}, words: 'must be one of 1, 3'}
  - {case: too little memory, values: {resources: {memory: 32Mi}}, words: a server needs at least 64Mi}
  - {case: no room on the disk, values: {persistence: {size: 1Mi}}, words: a server needs at least 256Mi}
  - {case: the main user again, values: {users: [{name: app}]}, words: The user app is declared twice}
  - {case: two users with one binding, values: {users: [{name: a-z}, {name: a_z}]}, words: The user a_z is declared twice}
  - {case: a user named like a second login, values: {users: [{name: app_b}]}, words: /users/0/name}
