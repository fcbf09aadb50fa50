title: Job
properties:
  source: {use: source}
  built: {use: built}
  image:
    use: image
    properties:
      registry: {form: &withoutSource {group: Basics, showIf: {path: source.git.url, equals: ""}}}
      repository: {description: "An image to run instead of building a repository: its path in the registry, without the tag.", form: *withoutSource}
      tag:
        description: A fixed version of the image.
        pattern: ^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$
        form: *withoutSource
  command:
    type: string
    title: Command
    description: "A shell script, such as python train.py. If empty, the Procfile's job process is used, or else the image's command."
    maxLength: 30000
    pattern: "^[^\\x00]*$"
    words: a text without NUL characters
    form: {group: Basics, widget: textarea}
  arguments:
    type: array
    title: Arguments
    description: One per line, for the image's entrypoint or as "$@" of the command. Visible to anyone who can read pods.
    maxItems: 100
    items: {type: string, pattern: "^[^\\x00]*$", words: a text without NUL characters}
    form: {group: Basics, widget: list, level: advanced}
  schedule: {use: runSchedule}
  runOnChange: {use: runOnChange}
  retries:
    type: integer
    title: Retries
    description: How often each worker may fail and start again. An eviction does not count.
    minimum: 0
    maximum: 20
    form: {group: Basics}
  timeoutSeconds:
    type: integer
    title: Time limit
    description: "The limit for all attempts of a run together. 0: no limit."
    minimum: 0
    maximum: 2592000
    form: {group: Basics, unit: seconds}
  env: {use: env}
  secrets: {use: secrets}
  bindings: {use: appBindings}
  workers:
    type: integer
    title: Workers
    description: Pods that run the command together. torchrun and TensorFlow discover the other workers automatically.
    minimum: 1
    maximum: 50
    form: {group: Size}
  resources:
    use: resources
    properties:
      disk:
        type: string
        title: Disk
        description: "The ephemeral storage request and limit of each pod. Empty: no request. GKE Autopilot then allows 1Gi."
        pattern: ^$|^[1-9][0-9]{0,5}(Mi|Gi|Ti)$
        words: an amount with the unit Mi, Gi or Ti, such as 10Gi
        form: {group: Size, widget: quantity, level: advanced, unit: GiB}
  gpu:
    type: object
    title: GPUs
    properties:
      count:
        type: integer
        title: GPUs
        description: The number of GPUs for each worker.
        minimum: 0
        maximum: 16
        form: {group: Size}
      resource:
        type: string
        title: GPU resource
        description: The resource name that the device plugin advertises. A taint of this name is tolerated.
        pattern: ^[a-z0-9][a-z0-9.-]{0,100}/[A-Za-z0-9][A-Za-z0-9._-]{0,62}$
        words: the name of an extended resource, such as amd.com/gpu
        form: &withGpus {group: Size, level: advanced, showIf: {path: gpu.count, above: 0}}
      runtimeClass:
        type: string
        title: Runtime class
        description: "Set this if the cluster needs a RuntimeClass for GPUs, such as nvidia on k3s."
        pattern: &name ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
        words: &nameWords "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
        form: *withGpus
  scratch:
    type: string
    title: Scratch space
    description: The most that a worker may write to /tmp. It is lost with the pod.
    pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
    words: an amount with the unit Mi, Gi or Ti, such as 10Gi
    form: {group: Storage, widget: quantity, unit: GiB}
  volume:
    type: object
    title: Volume
    properties:
      claim:
        type: string
        title: Volume
        description: An existing PersistentVolumeClaim in the namespace, mounted at /data. Several workers need ReadWriteMany.
        pattern: *name
        words: *nameWords
        form: {group: Storage}
  user:
    type: integer
    title: User ID
    description: "With 0, the user of the built Dockerfile is used, or else 1000. The program never runs as root."
    minimum: 0
    maximum: 2147483647
    form: {group: Security, level: advanced}
  networkPolicy:
    type: object
    title: Network policy
    properties:
      enabled:
        type: boolean
        title: Network policy
        description: Only the job's workers reach each other, on clusters that enforce network policies.
        form: {group: Network, level: advanced}
