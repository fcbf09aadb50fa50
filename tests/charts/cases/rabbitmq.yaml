# The keys are explained in cassandra.yaml. alike: components whose pods have no role.
alike: [server]
stops: {shop: stop.sh}
fixed: {replicas: 3, auth: {seed: a-seed-that-is-written-down-once-and-kept}}
restarts:
  - {settings: {extra: {consumer_timeout: 3600000}}}
  - {resources: {memory: 2Gi}}
  - {users: [{name: worker}]}
quiet:
  - {networkPolicy: {clients: anywhere}}
  - {persistence: {size: 20Gi}}
refused:
  - {case: two servers, values: {replicas: 2}, words: 'must be one of 1, 3, 5, 7'}
  - {case: a series whose feature flags differ, values: {serverVersion: 4.2.8}, words: /serverVersion}
  - {case: the administrator as main user, values: {auth: {username: admin}}, words: The user admin is the chart's own}
  - {case: the administrator among the users, values: {users: [{name: admin}]}, words: The user admin is the chart's own}
  - {case: an unknown level of access, values: {users: [{name: worker, access: all}]}, words: /users/0/access}
  - {case: another first user, values: {settings: {extra: {default_user: guest}}}, words: settings.extra must not contain default_user}
  - {case: another port, values: {settings: {extra: {listeners.tcp.default: 1}}}, words: settings.extra must not contain listeners.tcp.default}
  - {case: too little memory, values: {resources: {memory: 256Mi}}, words: a server needs at least 384Mi}
  - {case: a volume that would block publishers, values: {persistence: {size: 512Mi}}, words: 'persistence.size is 512Mi, too little'}
optional: [clientProbe]  # --reuse-values lacks it after an earlier chart
