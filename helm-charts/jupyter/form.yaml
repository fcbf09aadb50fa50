title: JupyterLab
properties:
  serverVersion:
    use: version
    description: The date tag of the image. Newer images have newer packages; the home folder is kept.
    pattern: ^20[2-9][0-9]-[01][0-9]-[0-3][0-9]$
    words: the date of an image, such as 2026-03-02
    examples: ["2026-11-10"]
  replicas:
    type: integer
    title: Running
    description: "1 runs the server. 0 stops it and retains the volume and the token."
    enum: [0, 1]
    form: {group: Size}
  auth:
    type: object
    title: Access
    properties:
      token:
        use: password
        title: Token
        description: Used to sign in. Generated if empty. 16 to 128 letters, digits and the symbols . _ ~ and -.
        pattern: ^$|^[A-Za-z0-9._~-]{16,128}$
        words: a token of 16 to 128 letters, digits and the symbols . _ ~ and -
      seed: {use: seed}
  source:
    type: object
    title: Notebooks
    properties:
      directory:
        type: string
        title: Folder
        description: Inside the home folder. Populated at the first start; existing content is never changed.
        pattern: ^[A-Za-z0-9_][A-Za-z0-9._-]*(/[A-Za-z0-9_][A-Za-z0-9._-]*)*$
        words: a folder below the home folder, such as work/notebooks
        maxLength: 120
        form: {group: Basics, level: advanced}
      git:
        type: object
        title: Git repository
        properties:
          url:
            type: string
            title: Git repository
            description: Its address, such as https://git.example.org/team/notebooks.git, without a password. Cloned once.
            pattern: ^$|^https?://[^@\s]+$
            words: "an address without a password, such as https://example.org/notebooks.git"
            form: {group: Basics}
          ref:
            type: string
            title: Branch, tag or commit
            description: "Empty: the default branch."
            pattern: ^$|^[A-Za-z0-9_][A-Za-z0-9._/-]*$
            words: the name of a branch or tag, or a commit, such as main
            form: {group: Basics, showIf: {path: source.git.url, not: ""}}
          depth:
            type: integer
            title: Clone depth
            description: "Number of commits to fetch. 0: all."
            minimum: 0
            maximum: 100000
            form: {group: Basics, level: advanced, showIf: {path: source.git.url, not: ""}}
          secret:
            type: string
            title: Repository credentials
            description: A Secret with the keys username and password.
            pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
            words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
            form: {group: Basics, widget: secretRef, level: advanced, showIf: {path: source.git.url, not: ""}, keepIfSet: true}
      build:
        type: boolean
        title: Build an image from the repository
        description: From requirements.txt, environment.yml, runtime.txt, apt.txt and postBuild, as on Binder. Needs a registry.
        form: {group: Basics, showIf: {path: source.git.url, not: ""}}
      archive:
        type: object
        title: Archive
        properties:
          url:
            type: string
            title: Archive
            description: The address of a .zip or .tar.gz file, instead of a repository. Unpacked once.
            pattern: ^$|^https?://[^@\s]+$
            words: "an address without a password, such as https://example.org/notebooks.git"
            form: {group: Basics, level: advanced}
          maxMegabytes:
            type: integer
            title: Maximum archive size
            description: Compressed size; the unpacked files may be five times as large. A larger archive is rejected.
            minimum: 1
            maximum: 100000
            form: {group: Basics, level: advanced, unit: MB, showIf: {path: source.archive.url, not: ""}}
  built: {use: built}
  startPage:
    type: string
    title: Start page
    description: What Open shows, such as lab/tree/project/report.ipynb.
    pattern: ^[a-z][A-Za-z0-9._~%/()!*'-]*$
    words: the path of a URL without its first slash, such as lab/tree/project/my%20report.ipynb
    maxLength: 1000
    form: {group: Basics, level: advanced}
  bindings:
    type: object
    title: Bound services
    properties:
      spark:
        use: binding
        title: Spark
        description: The binding Secret of a Spark service. Kernels find it as SPARK_REMOTE.
        form: {accepts: spark}
      objectStore:
        use: binding
        title: Object store
        description: The binding Secret of an object store. Kernels find it as AWS_ENDPOINT_URL, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and S3_BUCKET.
        form: {accepts: s3}
  backup:
    type: object
    title: Backups
    properties:
      enabled:
        type: boolean
        title: Backups to a bound object store
        description: On-demand copies of the home folder, besides those in the organization's backup storage.
        form: {group: Storage, showIf: {path: backup.enabled, equals: true}}
      folder:
        type: string
        title: Folder in the bucket
        description: "Used only for the backups of this notebook. Empty: NAMESPACE/NAME."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
        form: {group: Storage, level: advanced, showIf: {path: backup.enabled, equals: true}}
      from:
        type: string
        title: Restore from
        description: "The backup folder of another notebook; it is only read. Empty: this notebook's folder."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
        form: {group: Storage, level: advanced, showIf: {path: backup.enabled, equals: true}}
      keep:
        type: integer
        title: Backups to keep
        description: After each backup, the oldest ones beyond this number are deleted.
        minimum: 1
        maximum: 365
        form: {group: Storage, showIf: {path: backup.enabled, equals: true}}
  idle:
    type: object
    title: Idle timeouts
    properties:
      serverMinutes:
        type: integer
        title: Suspend the idle server
        description: "After this long without use. Files stay, and Resume starts it again. 0: never."
        minimum: 0
        maximum: 43200
        form: {group: Size, unit: minutes}
      kernelSeconds:
        type: integer
        title: Stop idle kernels
        description: "A kernel that is idle for this long is stopped, which frees its memory. 0: never."
        minimum: 0
        maximum: 2592000
        form: {group: Size, unit: seconds}
      connected:
        type: boolean
        title: Include connected kernels
        description: "When off, a kernel keeps running while its notebook is open in a browser."
        form: {group: Size, level: advanced, showIf: {path: idle.kernelSeconds, above: 0}}
      terminalSeconds:
        type: integer
        title: Stop idle terminals
        description: "0: never."
        minimum: 0
        maximum: 2592000
        form: {group: Size, level: advanced, unit: seconds, showIf: {path: terminals, equals: true}}
      checkSeconds:
        type: integer
        title: Check interval
        description: How often to check for idle kernels and terminals.
        minimum: 1
        maximum: 3600
        form: {group: Size, level: advanced, unit: seconds}
  terminals:
    type: boolean
    title: Terminals
    description: Allows opening a shell in the browser.
    form: {group: Security}
  resources:
    use: resources
    properties:
      cpu: {description: "CPU request, in cores."}
      memory: {description: "Request and limit for the server and all kernels together. At least 320Mi."}
  persistence:
    use: persistence
    properties:
      size: {description: "The size of the home folder. It can be expanded later if the storage class allows it; it cannot shrink."}
  service:
    use: service
  ingress:
    use: ingress
    properties:
      path: {description: "The base path of the notebook, such as /user/ada."}
