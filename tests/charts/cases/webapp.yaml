# programs: pods that run a user's program, which may write to its image's files; only the web process has probes.
alike: [server]
token: [shop-router]
programs: [shop, shop-release, shop-worker-mail, shop-cron-cleanup]
unprobed: [shop-worker-mail]
stops: {shop-router: holding}
optional: [bindings.nats]
fixed: {}
restarts:
  - {env: {LOG_LEVEL: debug}}
  - {secrets: {SECRET_KEY: another}}
  - {bindings: {database: orders-binding}}
  - {configFiles: {/etc/shop/config.toml: another}}
  - {port: 3000}
  - {ingress: {enabled: true, host: shop.example.org}}
quiet:
  - {replicas: 3}
  - {autoscaling: {enabled: true}}
refused:
  - {case: a volume for two pods, values: {replicas: 2, persistence: {enabled: true}}, words: A volume serves one pod}
  - {case: nothing to run, values: {image: {repository: ""}}, words: There is nothing to run}
  - {case: an image without a version, values: {image: {tag: ""}}, words: Set image.tag or image.digest}
  - {case: a variable that is a secret too, values: {env: {A: a}, secrets: {A: b}}, words: A is both in env and in secrets}
  - {case: a variable with a space, values: {env: {A B: a}}, words: such as LOG_LEVEL}
  - {case: another port in a variable, values: {env: {PORT: 3000}}, words: Remove the variable and set port}
  - {case: a file with a relative path, values: {configFiles: {config.toml: a}}, words: such as /app/src/config.toml}
  - {case: a file below a file, values: {configFiles: {/etc/a: a, /etc/a/b: b}}, words: /etc/a has the path of a folder}
  - {case: a file over the volume, values: {configFiles: {/data: a}, persistence: {enabled: true}}, words: /data has the path of a folder}
  - {case: a file among the bindings, values: {configFiles: {/bindings/database/uri: a}}, words: a folder that the cluster fills}
  - {case: a worker without a command, values: {workers: [{name: mail, replicas: 1}]}, words: mail of workers has no command}
  - {case: a worker named twice, values: {workers: [{name: a, replicas: 1, command: a}, {name: a, replicas: 1, command: b}]}, words: workers names a twice}
  - {case: a schedule in words, values: {cron: [{name: a, schedule: every day, command: a}]}, words: /cron/0/schedule}
  - {case: a second line in a path, values: {sleep: {ignorePaths: ["/a\n  bind :1"]}}, words: /sleep/ignorePaths/0}
  - {case: more pods at least than at most, values: {autoscaling: {enabled: true, minimum: 9}}, words: autoscaling.minimum is 9}
  - {case: bound to itself, values: {bindings: {app: shop-binding}}, words: is this service's own Secret}
  - {case: an ingress without a name, values: {ingress: {enabled: true}}, words: ingress.enabled needs ingress.host}
