title: Model server
properties:
  serverVersion:
    use: version
    description: Serves the versions that do not have the format mlflow. Their pods are replaced one at a time.
    title: MLServer version
    form: {level: advanced}
    pattern: ^1\.7\.[0-9]{1,2}$
    words: a version of the series 1.7, such as 1.7.1
    examples: ["1.7.1", "1.7.0"]
  modelName:
    type: string
    title: Model name
    description: "Used in the request path: /v2/models/NAME/infer."
    pattern: ^[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?$
    words: a name of at most 63 lowercase letters, digits, hyphens and underscores, with a letter or digit at both ends
    form: {group: Basics, immutable: true}
  models:
    type: array
    title: Versions
    description: Model versions that run side by side. The weights must add up to 100. Without a version, requests get 503.
    examples: [[{version: "1", weight: 90, format: mlflow, uri: "s3://models/iris/1/"}, {version: "2", weight: 10, format: mlflow, uri: "s3://models/iris/2/"}]]
    maxItems: 20
    items:
      type: object
      additionalProperties: false
      required: [version, weight]
      properties:
        version:
          type: string
          title: Version
          pattern: ^[a-z0-9]([a-z0-9-]{0,18}[a-z0-9])?$
          words: a name of at most 20 lowercase letters, digits and hyphens, such as 2 or blue
        weight:
          type: integer
          title: Weight
          description: Percentage of the requests. A version with weight 0 is served only at its own path.
          minimum: 0
          maximum: 100
        format:
          type: string
          title: Format
          description: "mlflow: a folder that MLflow saved, served by KServe with its own requirements. Otherwise a file for MLServer, which is no longer maintained."
          enum: [mlflow, mlserver]
        uri:
          type: string
          title: Address
          description: A file such as s3://BUCKET/iris/1/model.joblib or https://…, or a folder of a bucket with a slash at its end.
          pattern: ^(s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]/[A-Za-z0-9_=.-]+(/[A-Za-z0-9_=.-]+)*/?|https?://[^@\s?#]+[^@\s?#/])$
          words: "a file or folder of an object store, or a file at a web address without a password, such as s3://models/iris/1/model.joblib"
        sha256:
          type: string
          title: Digest
          description: The pod does not start if the file, or the folder of an MLflow model, does not match.
          pattern: ^[0-9a-f]{64}$
          words: "the SHA-256 of the file: 64 hexadecimal digits"
        claim:
          type: string
          title: Claim
          description: A PersistentVolumeClaim of the namespace, mounted read only.
          pattern: ^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
          words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
        path:
          type: string
          title: Path
          description: The path of the file or folder in the volume, or from / in the image.
          pattern: ^/?[A-Za-z0-9_][A-Za-z0-9_=.-]*(/[A-Za-z0-9_][A-Za-z0-9_=.-]*)*$
          words: a path without .. in it, such as iris/1/model.joblib
        image:
          use: otherImage
          description: An image with the server and the dependencies of this version, or with the model itself.
          required: [repository, tag]
        pullSecret:
          type: string
          title: Pull secret
          description: A Secret with the credentials for this version's image.
          pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
          words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
        python:
          type: string
          title: Python
          description: The version that an MLflow model without an image was trained with.
          enum: ["3.13", "3.12", "3.11", "3.10"]
        implementation:
          type: string
          title: Runtime
          description: The class that loads the model in MLServer. A custom class is a file next to the model or in the image.
          pattern: ^[A-Za-z_][A-Za-z0-9_]*(\.[A-Za-z_][A-Za-z0-9_]*)+$
          words: a class with its module, such as mlserver_sklearn.SKLearnModel
          default: mlserver_sklearn.SKLearnModel
          examples: [mlserver_sklearn.SKLearnModel, mlserver_xgboost.XGBoostModel, mlserver_lightgbm.LightGBMModel, mlserver_mlflow.MLflowRuntime]
        extra:
          type: object
          title: Parameters
          description: The class finds them in settings.parameters.extra.
          additionalProperties: true
        replicas:
          type: integer
          title: Replicas
          description: "0 stops the version, which needs a weight of 0."
          minimum: 0
          maximum: 100
        cpu:
          type: string
          title: CPU
          pattern: ^([1-9][0-9]{0,6}m|[0-9]{1,4}(\.[0-9]{1,3})?)$
          words: a number of cores, such as 2, 0.5 or 500m
        memory:
          type: string
          title: Memory
          pattern: ^[1-9][0-9]{0,7}(\.[0-9]{1,3})?(Mi|Gi|Ti|M|G|T)$
          words: an amount with the unit Mi, Gi or Ti, such as 2Gi
    form: {group: Basics, widget: list}
  bindings:
    type: object
    title: Bound services
    properties:
      objectStore:
        use: binding
        title: Object store
        description: The binding Secret of an object store, for addresses that begin with s3://.
        form: {accepts: s3}
      mlflow:
        use: binding
        title: Model registry
        description: The MLflow service that versions come from. Bind the object store that it uses, too.
        form: {accepts: mlflow, group: Promotion rules}
  promotion:
    type: object
    title: Promotion rules
    properties:
      model:
        type: string
        title: Registered model
        description: Its name in MLflow. Once this is set, only the promotion rules change the versions. They cannot be turned off after the first version has arrived.
        pattern: ^$|^[A-Za-z0-9_][A-Za-z0-9_. -]{0,99}$
        words: a name of at most 100 letters, digits, spaces, dots, hyphens and underscores
        form: {group: Promotion rules}
      thresholds:
        type: array
        title: Thresholds
        description: A version must meet every threshold, and must not score worse on that metric than the live version.
        examples: [[{metric: rmse, atMost: 0.9}]]
        maxItems: 20
        items:
          type: object
          additionalProperties: false
          required: [metric]
          if: {not: {required: [atLeast]}}
          then: {required: [atMost]}
          properties:
            metric: {type: string, title: Metric, minLength: 1, maxLength: 250}
            atMost: {type: number, title: At most}
            atLeast: {type: number, title: At least}
            worseByPercent: {type: number, title: Tolerance, description: The percentage by which it may be worse than the live version., minimum: 0}
        form: {group: Promotion rules, widget: list, showIf: &gated {path: promotion.model, not: ""}}
      signOff:
        type: boolean
        title: Require approval
        description: A member must approve each version. Where the organization requires approvals, two members always must.
        form: {group: Promotion rules, showIf: *gated}
      canary:
        type: object
        title: Canary
        properties:
          percent:
            type: integer
            title: Canary share
            description: "The percentage of the requests that a new version gets at first. 0: no canary."
            minimum: 0
            maximum: 50
            form: {group: Promotion rules, showIf: *gated}
          minutes:
            type: integer
            title: Canary duration
            description: The minimum time that the canary runs.
            minimum: 0
            maximum: 10080
            form: {group: Promotion rules, unit: minutes, showIf: *gated}
          requests:
            type: integer
            title: Canary requests
            description: The minimum number of requests that the canary must serve. Counting them needs monitoring on the cluster.
            minimum: 0
            maximum: 100000000
            form: {group: Promotion rules, showIf: *gated}
      retraining:
        type: object
        title: Retraining
        properties:
          job:
            type: string
            title: Retraining job
            description: The name of a job on this cluster, or of a member of the same stack. It runs when the inputs drift.
            pattern: ^$|^[a-z]([a-z0-9-]{0,51}[a-z0-9])?$
            words: the name of a service, such as train
            form: {group: Promotion rules, showIf: *gated}
          cooldownHours:
            type: integer
            title: Retraining cooldown
            description: The minimum time between two retraining runs.
            minimum: 0
            maximum: 8760
            form: {group: Promotion rules, unit: hours, showIf: &retrains {path: promotion.retraining.job, not: ""}}
          perDay:
            type: integer
            title: Retraining limit
            description: The maximum number of retraining runs in 24 hours.
            minimum: 1
            maximum: 24
            form: {group: Promotion rules, showIf: *retrains}
  auth:
    type: object
    title: Access
    properties:
      enabled:
        type: boolean
        title: Require an API key
        description: Clients send it as a bearer token. Turn it on before you give the model a domain.
        form: {group: Security}
      apiKey:
        use: password
        title: API key
        description: Generated if empty. 16 to 128 letters, digits and the symbols . _ ~ and -.
        pattern: ^$|^[A-Za-z0-9._~-]{16,128}$
        words: a key of 16 to 128 letters, digits and the symbols . _ ~ and -
      seed: {use: seed}
  replicas:
    type: integer
    title: Replicas per version
    description: The default for versions that do not set it. With two or more, a lost node takes no version down.
    minimum: 1
    maximum: 100
    form: {group: Size}
  autoscaling:
    use: autoscaling
    properties:
      enabled: {description: The plan or the values scale each version by its CPU. Turn this off to scale by hand or by a policy.}
  parallelWorkers:
    type: integer
    title: Worker processes
    description: "Per pod. 0: inference runs in the server process, which uses the least memory. For MLflow models they are threads."
    minimum: 0
    maximum: 64
    form: {group: Size, level: advanced}
  resources:
    use: resources
    properties:
      cpu: {description: "CPU request of each replica, in cores."}
      memory: {description: "Request and limit of each replica. 256Mi, 128Mi for each worker process, and the model."}
      disk:
        type: string
        title: Disk
        description: "Request and limit of the temporary files of each pod. Empty: no request. GKE Autopilot then allows 1Gi."
        pattern: ^$|^[1-9][0-9]{0,5}(Mi|Gi|Ti)$
        words: an amount with the unit Mi, Gi or Ti, such as 10Gi
        form: {group: Size, widget: quantity, level: advanced, unit: GiB}
  download:
    type: object
    title: Download
    properties:
      size:
        type: string
        title: Model storage
        description: Ephemeral storage for a downloaded model.
        pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
        words: an amount with the unit Mi, Gi or Ti, such as 10Gi
        form: {group: Storage, widget: quantity, level: advanced, unit: GiB}
  pip:
    type: object
    title: Requirements
    properties:
      index:
        type: string
        title: Package index
        description: An MLflow model without an image installs its requirements from here at each start. PyPI or a mirror of it.
        pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/+-]*$
        words: "an address without a password, such as https://pypi.org/simple"
        form: {group: Advanced}
      image: {use: otherImage, title: Python image}
  drift:
    type: object
    title: Drift
    properties:
      enabled:
        type: boolean
        title: Measure drift
        description: Compares the inputs and predictions of an MLflow model with its input example, if that has 500 rows or more.
        form: {group: Monitoring}
      windowRows:
        type: integer
        title: Rows per window
        description: Each replica compares when it has at least this many new rows.
        minimum: 500
        maximum: 100000000
        form: &drift {group: Monitoring, level: advanced, showIf: {path: drift.enabled, equals: true}}
      windowSeconds:
        type: integer
        title: Minimum window
        description: Make it a day if the requests differ by the time of day.
        minimum: 0
        maximum: 604800
        form: {<<: *drift, unit: seconds}
      threshold:
        type: number
        title: Drift threshold
        description: The population stability index above which two windows in a row raise an alert.
        minimum: 0.05
        maximum: 10
        form: *drift
  example:
    type: object
    title: Example request
    description: helm test sends it to each version. The Connect page shows it to everybody, in place of a row of the model's input example.
    additionalProperties: true
    form: {group: Advanced, widget: code}
  router:
    type: object
    title: Router
    properties:
      replicas:
        type: integer
        title: Routers
        description: Routers receive the requests and distribute them among the versions.
        minimum: 1
        maximum: 20
        form: {group: Size, level: advanced}
      stickyHeader:
        type: string
        title: Routing header
        description: "Requests with the same value of this header, such as X-User, go to the same version. Empty: each request is routed independently."
        pattern: ^$|^[A-Za-z][A-Za-z0-9-]{0,62}$
        words: the name of a header, such as X-User
        form: {group: Advanced}
      maxBodyMegabytes:
        type: integer
        title: Maximum request size
        description: Parsing a request takes a multiple of its size in the memory of a replica.
        minimum: 1
        maximum: 2048
        form: {group: Advanced, unit: MB}
      timeoutSeconds:
        type: integer
        title: Request timeout
        description: A request that takes longer fails.
        minimum: 1
        maximum: 3600
        form: {group: Advanced, unit: seconds}
      keepalive:
        type: boolean
        title: Detect failed nodes
        description: Resends requests that were in progress there to another replica after 11 seconds. Sets net.ipv4.tcp_keepalive_… on the router pods; turn it off if the cluster forbids that.
        form: {group: Advanced}
      resources:
        use: resources
        properties:
          cpu: {title: Router CPU, form: null}
          memory: {title: Router memory, form: null}
          cpuLimit: {title: Router CPU limit, form: null}
      image:
        use: otherImage
  service:
    use: service
  ingress:
    use: ingress
    properties:
      host: {description: "A host name, such as models.example.org. It must resolve to the ingress controller."}
      path: null
  image:
    use: image
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
    description: Seconds a pod gets to finish its requests. For ten of them it is out of rotation and waits for the last requests.
    minimum: 20
