title: Table store
properties:
  serverVersion:
    use: version
    description: The version of ExtendDB. A change stops the server and migrates its databases.
    pattern: ^1\.0\.[0-9]{1,2}$
    words: a version of the series 1.0, such as 1.0.0
    examples: ["1.0.0"]
  bindings:
    type: object
    title: Bound services
    properties:
      postgresql:
        use: binding
        title: PostgreSQL
        description: Stores the tables. It needs "User may create databases" and a limit of 100 connections.
        form: {accepts: postgresql}
  database:
    type: string
    title: Database
    description: Created at the first start, with NAME_catalog. Another name gives an empty store and leaves the previous tables where they are.
    pattern: ^[a-z][a-z0-9_]{0,29}$
    words: a name of at most 30 lowercase letters, digits and underscores, starting with a letter
    form: {group: Storage, level: advanced}
  region:
    type: string
    title: Region
    description: The name that clients sign with and that ARNs contain.
    pattern: ^[a-z][a-z0-9-]{0,30}[a-z0-9]$
    words: a name of lowercase letters, digits and hyphens, such as eu-west-1
    form: {group: Advanced, immutable: true}
  poolSize:
    type: integer
    title: Pool size
    description: The server opens up to three times as many connections to PostgreSQL.
    minimum: 18
    maximum: 1000
    form: {group: Size, level: advanced}
  auth:
    type: object
    title: Access
    properties:
      secretAccessKey:
        type: string
        title: Secret access key
        description: Generated if empty. A new one gets a new access key ID and revokes the previous key.
        pattern: ^$|^[A-Za-z0-9+/]{40}$
        words: exactly 40 letters, digits, plus signs and slashes
        writeOnly: true
        form: {group: Security, widget: password, level: advanced}
      adminPassword:
        use: password
        title: Administrator password
        form: {level: advanced}
      seed:
        use: seed
  tls:
    type: object
    title: Encryption
    properties:
      hosts:
        type: array
        title: Other host names
        description: Names and IPv4 addresses by which clients outside the cluster connect.
        maxItems: 50
        items:
          type: string
          pattern: ^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
          words: a host name or IPv4 address, such as tables.example.org
        form: {group: Network, widget: list, level: advanced}
      authority:
        type: string
        title: Certificate authority
        description: Signs the server's certificate. Generated if empty.
        pattern: ^$|^[A-Za-z0-9+/=]+\.[A-Za-z0-9+/=]+$
        words: the PEM of a key and of its certificate, each in Base64, joined by a dot
        writeOnly: true
        form: {group: Security, generate: authority, hidden: true}
  sidecar:
    type: object
    title: Sidecar
    properties:
      resources:
        use: resources
        properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}
      image:
        use: otherImage
  psql:
    type: object
    title: PostgreSQL client
    properties:
      image:
        use: otherImage
  test:
    type: object
    title: Test
    properties:
      image:
        use: otherImage
