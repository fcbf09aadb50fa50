title: Monitoring
properties:
  serverVersion:
    use: version
    description: The server restarts. A later version reads the history of an earlier one, not the other way round.
    pattern: ^v3\.[0-9]{1,2}\.[0-9]{1,2}$
    words: a version that this chart supports, such as v3.13.5
    examples: [v3.13.5]
  retention:
    type: object
    title: History
    properties:
      days:
        type: integer
        title: Retention in days
        description: Older samples are deleted; the oldest are deleted sooner when the volume is three quarters full.
        minimum: 1
        maximum: 730
        form: {group: Storage, unit: days}
  scrape:
    type: object
    title: Scraping
    properties:
      seconds:
        type: integer
        title: Scrape interval
        description: How often each pod is scraped.
        minimum: 10
        maximum: 300
        form: {group: Advanced, unit: seconds}
      samples:
        type: integer
        title: Sample limit per pod
        description: A pod with more samples is skipped, so that a single pod cannot exhaust the memory.
        minimum: 100
        maximum: 1000000
        form: {group: Advanced}
      verifyKubelets:
        type: boolean
        title: Verify kubelet certificates
        description: For clusters whose CA signs the kubelet certificates. On others, CPU, memory and disk metrics would be missing.
        form: {group: Advanced}
  resources:
    use: resources
    properties:
      cpu: {description: "CPU request, in cores."}
      memory: {description: "Request and limit. About 1 GiB for 150 pods. At least 256Mi."}
  persistence:
    use: persistence
    properties:
      size: {description: "The disk space for the metrics history. It can be expanded later if the storage class allows it; it cannot shrink."}
  service:
    use: service
  ingress:
    use: ingress
    properties:
      enabled: {description: "Exposes Prometheus through the cluster's ingress controller. Prometheus requires no password."}
      host: {description: "A host name, such as metrics.example.org. It must resolve to the ingress controller."}
      path: null
  networkPolicy:
    use: networkPolicy
    properties:
      addresses:
        type: array
        title: API server addresses
        description: The portal sends its queries through them. Filled in when monitoring is installed from a cluster's page.
        uniqueItems: true
        items: {type: string, pattern: "^[0-9a-f:.]{2,45}/[0-9]{1,3}$", words: "a range of addresses, such as 192.0.2.10/32"}
        form: {group: Network, level: advanced, widget: list, showIf: {path: networkPolicy.enabled, equals: true}}
