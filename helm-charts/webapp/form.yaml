title: Web app
properties:
  source: {use: source}
  built: {use: built}
  image:
    use: image
    properties:
      repository:
        description: "An image to run instead of building a repository: its path in the registry, without the tag."
        pattern: ^$|^[a-z0-9][a-z0-9./_-]*$
      tag: {title: Image tag, description: A version of the image., form: {group: Basics, showIf: {path: image.repository, not: ""}}}
  port:
    type: integer
    title: Port
    description: "The port that the app listens on, passed to it as PORT. If empty, the port that its Dockerfile exposes, or else 8080."
    minimum: 1
    maximum: 65535
    form: {group: Basics}
  command:
    type: string
    title: Start command
    description: "A shell command. If empty, the Procfile's web process is used, or else the image's command."
    maxLength: 10000
    form: {group: Basics}
  release:
    type: object
    title: Release
    properties:
      command:
        type: string
        title: Release command
        description: "Runs before a new version starts, for migrations. If empty, the Procfile's release process is used."
        maxLength: 10000
        form: {group: Basics}
      timeoutSeconds:
        type: integer
        title: Release time limit
        description: The deployment fails when the release command takes longer.
        minimum: 10
        maximum: 1800
        form: {group: Advanced, unit: seconds}
  bindings: {use: appBindings}
  env: {use: env}
  secrets: {use: secrets}
  configFiles:
    type: object
    title: Configuration files
    description: Text files that every process finds at these paths, at most 128 KiB in all. Stored encrypted, and never shown again.
    maxProperties: 20
    propertyNames:
      pattern: ^(/\.?[A-Za-z0-9_][A-Za-z0-9._@+-]{0,200})+$
      words: the absolute path of a file, without spaces, such as /app/src/config.toml
    additionalProperties: {type: string, maxLength: 131072, writeOnly: true}
    form: {group: Basics, level: advanced, widget: files}
  workers:
    type: array
    title: Workers
    description: Background processes with the app's image, variables and size.
    maxItems: 20
    examples: [[{name: worker, replicas: 1, command: celery -A shop worker}]]
    items:
      type: object
      required: [name, replicas]
      properties:
        name: &name
          type: string
          title: Name
          pattern: ^[a-z]([a-z0-9-]{0,18}[a-z0-9])?$
          words: a name of at most 20 lowercase letters, digits and hyphens, such as mail
        replicas: {type: integer, title: Replicas, minimum: 0, maximum: 100}
        command: &command {type: string, title: Command, description: "If empty, the Procfile's process of this name is used.", maxLength: 10000}
    form: {group: Basics, level: advanced, widget: list}
  cron:
    type: array
    title: Scheduled commands
    description: They run with the app's image, variables and size. A scheduled run never overlaps the previous one.
    maxItems: 20
    examples: [[{name: cleanup, schedule: 0 3 * * *, command: python manage.py clearsessions}]]
    items:
      type: object
      required: [name, schedule]
      properties:
        name: *name
        schedule:
          type: string
          title: Schedule
          description: "In cron format: 0 3 * * * is daily at 03:00."
          pattern: ^(@(hourly|daily|weekly|monthly|yearly)|[0-9*,/-]+( +[0-9A-Za-z*?,/-]+){4})$
          words: five fields for minute, hour, day, month and weekday, or a word such as @daily
        command: *command
        timeZone: {type: string, title: Time zone, description: "Empty: UTC.", pattern: "^[A-Za-z][A-Za-z0-9_+/-]*$", words: "a time zone, such as Europe/Berlin"}
        timeoutSeconds: {type: integer, title: Time limit, description: "In seconds. Empty: one hour.", minimum: 10, maximum: 604800}
    form: {group: Basics, level: advanced, widget: list}
  persistence:
    use: persistence
    properties:
      enabled:
        type: boolean
        title: Volume
        description: Mounts a persistent volume in the web process. The app then has a single replica, and each deployment causes downtime.
        form: {group: Storage}
      path:
        type: string
        title: Volume path
        description: The folder of an app that was built without a Dockerfile is /app/src.
        pattern: ^(/\.?[A-Za-z0-9_][A-Za-z0-9._-]*)+/?$
        words: an absolute path, such as /app/src/uploads
        form: {group: Storage, showIf: &hasVolume {path: persistence.enabled, equals: true}}
      size: {description: It can be expanded later if the storage class allows it; it cannot shrink., form: {showIf: *hasVolume}}
      storageClass: {form: {showIf: *hasVolume}}
  health:
    type: object
    title: Health check
    properties:
      path:
        type: string
        title: Health check path
        description: "A pod gets requests only while this path answers with a status below 400. If empty, an open port is enough."
        pattern: ^$|^/[A-Za-z0-9._~/?=&%-]*$
        words: a path that begins with a slash, such as /healthz
        form: {group: Monitoring}
      startSeconds:
        type: integer
        title: Startup timeout
        description: A pod that is not ready by then is restarted.
        minimum: 30
        maximum: 600
        form: {group: Monitoring, level: advanced, unit: seconds}
  allowRoot:
    type: boolean
    title: Allow root
    description: Runs as the image's own user, even root. A namespace with restricted Pod Security refuses this.
    form: {group: Security}
  user:
    type: integer
    title: User ID
    description: "If empty, the user of the built Dockerfile is used, even root, or else 1000."
    minimum: 1
    maximum: 2147483647
    form: {group: Security, level: advanced, showIf: {path: allowRoot, equals: false}}
  replicas:
    type: integer
    title: Replicas
    description: Pods of the web process.
    minimum: 1
    maximum: 100
    form: {group: Size, showIf: {path: autoscaling.enabled, equals: false}}
  resources: {use: resources}
  autoscaling: {use: autoscaling}
  sleep:
    type: object
    title: Scale to zero
    properties:
      enabled:
        type: boolean
        title: Scale to zero
        description: Stops the web process when idle. The next request starts it and waits.
        form: {group: Size}
      idleSeconds:
        type: integer
        title: Idle time
        description: How long after the last request it stops.
        minimum: 1
        maximum: 604800
        form: {group: Size, unit: seconds, showIf: {path: sleep.enabled, equals: true}}
      ignorePaths:
        type: array
        title: Paths that do not wake it
        description: For uptime checks. They get an empty 200 while the app sleeps.
        maxItems: 20
        items: {type: string, pattern: "^/[A-Za-z0-9._~/-]*$", words: "a path that begins with a slash, such as /healthz"}
        form: {group: Size, level: advanced, widget: list, showIf: {path: sleep.enabled, equals: true}}
  router:
    type: object
    title: Router
    properties:
      replicas:
        type: integer
        title: Routers
        description: Routers run in front of an app that has metrics or scales to zero.
        minimum: 1
        maximum: 10
        form: {group: Advanced}
      queue:
        type: integer
        title: Queued requests
        description: How many requests each router holds while no pod is ready. Further ones get 503.
        minimum: 1
        maximum: 1500
        form: {group: Advanced}
      waitSeconds:
        type: integer
        title: Queue timeout
        description: A request that finds no ready pod in this time gets 503.
        minimum: 1
        maximum: 600
        form: {group: Advanced, unit: seconds}
      resources: &resources {use: resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage}
  activator:
    type: object
    title: Activator
    properties:
      resources: *resources
      image: {use: otherImage}
  service: {use: service}
  ingress:
    use: ingress
    properties:
      host: {title: Domain, description: "A host name, such as shop.example.org. It must resolve to the ingress controller."}
      path: {description: "The app gets the requests below this path, with the path unchanged."}
  metrics:
    use: metrics
    properties:
      enabled: {description: "Requests, errors and response times, counted by a router in front of the app."}
