title: Image registry
properties:
  serverVersion:
    use: version
    description: The version of CNCF Distribution.
    pattern: ^3\.[0-9]+\.[0-9]+$
    words: a version of series 3, such as 3.1.2
    examples: [3.1.2]
  auth:
    type: object
    title: Access
    properties:
      username: {use: username, description: "This user may push, pull and delete images."}
      password: {use: password, description: "Generated if empty. After a change, deploy each app again: its new pods cannot pull until then."}
      seed: {use: seed}
  garbageCollection:
    type: object
    title: Garbage collection
    properties:
      enabled:
        type: boolean
        title: Garbage collection
        description: Frees the space of deleted images once a day. It never deletes an image.
        form: {group: Storage}
      hour:
        type: integer
        title: Garbage collection hour
        description: In UTC. Pushes are refused while it runs.
        minimum: 0
        maximum: 23
        form: {group: Storage, level: advanced, showIf: {path: garbageCollection.enabled, equals: true}}
  pullFrom:
    type: string
    title: Pull from
    description: "auto: the domain if it has a certificate, else the node port. After a change, deploy each app again."
    enum: [auto, domain, nodePort]
    form: {group: Network, level: advanced}
  service:
    use: service
    properties:
      type: {description: "NodePort: plain HTTP with the login, on a port of every node. ClusterIP needs a domain. After a change, deploy each app again."}
      nodePort: {description: "After a change, deploy each app again: it is part of the names of images. 0: one from 30000 to 30085, derived from the name."}
  ingress:
    use: ingress
    properties:
      host: {description: "A host name, such as images.example.org. With a certificate, the nodes of the cluster pull from this name."}
      path: null
  networkPolicy:
    use: networkPolicy
    properties:
      clients: {description: "The nodes of the cluster reach the node port only if this is set to anywhere. cluster: every pod. namespace: pods of this namespace and of those listed below."}
  pythonImage: {use: otherImage, title: Python image}
