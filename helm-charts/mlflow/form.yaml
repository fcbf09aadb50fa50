title: MLflow
properties:
  serverVersion:
    use: version
    description: A newer version migrates the database when it starts.
    pattern: ^3\.17\.([2-9]|[1-9][0-9])$
    words: 3.17.2 or a later version of the series 3.17
    examples: ["3.17.2"]
  bindings:
    type: object
    title: Bound services
    properties:
      database:
        use: binding
        title: Database
        description: Required. A PostgreSQL database that nothing else uses, for runs, models and users.
        form: {accepts: postgresql}
      objectStore:
        use: binding
        title: Object store
        description: Required. Files go to the folder mlflow/ of its bucket.
        form: {accepts: s3}
  auth:
    type: object
    title: Access
    properties:
      password:
        use: password
        description: The password of the user admin. Generated if empty. 16 to 128 letters, digits and the symbols . _ ~ and -.
        pattern: ^$|^[A-Za-z0-9._~-]{16,128}$
        words: a password of 16 to 128 letters, digits and the symbols . _ ~ and -
      seed: {use: seed}
  scratch:
    type: string
    title: Scratch space
    description: Ephemeral storage for files in transit to or from the object store.
    pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
    words: an amount with the unit Mi, Gi or Ti, such as 10Gi
    form: {group: Storage, widget: quantity, level: advanced, unit: GiB}
  service:
    use: service
  ingress:
    use: ingress
    properties:
      host: {description: "A host name, such as mlflow.example.org. It must resolve to the ingress controller."}
      path: null
