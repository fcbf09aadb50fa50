title: LLM server
properties:
  engine:
    type: string
    title: Engine
    description: llama.cpp runs on CPUs. vLLM needs NVIDIA GPUs.
    enum: [llama.cpp, vllm]
    form: {group: Basics}
  serverVersion:
    use: version
    description: The build of llama.cpp.
    pattern: ^b(993[5-9]|99[4-9][0-9]|[1-9][0-9]{4,5})$
    words: a build from b9935 on, such as b12124
    examples: [b12124]
    form: {level: advanced, showIf: &llama {path: engine, equals: llama.cpp}}
  model:
    type: object
    title: Model
    properties:
      url:
        type: string
        title: Model file
        description: The address of one GGUF file. Each replica downloads it once.
        pattern: ^$|^https?://[A-Za-z0-9][A-Za-z0-9.:_~%/+=-]*(\?download=true)?$
        words: "an address without a password or signature, such as https://example.org/model.gguf"
        form: {group: Basics, showIf: *llama}
      repository:
        type: string
        title: Model repository
        description: A Hugging Face repository. Each replica downloads it once.
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*/[A-Za-z0-9._-]+$
        words: an owner and a name, such as Qwen/Qwen2.5-7B-Instruct
        form: {group: Basics, showIf: &vllm {path: engine, equals: vllm}}
      name:
        type: string
        title: Model name
        description: What clients send as the model.
        pattern: ^[A-Za-z0-9][A-Za-z0-9._:/-]{0,99}$
        words: a name of at most 100 characters without spaces, such as qwen2.5
        form: {group: Basics}
      sha256:
        type: string
        title: File digest
        description: A download that does not match is not used.
        pattern: ^$|^[0-9a-f]{64}$
        words: "the SHA-256 of the file: 64 hexadecimal digits"
        form: {group: Security, level: advanced, showIf: *llama}
      token:
        type: string
        title: Download token
        description: For a private or gated model. Sent as a bearer token to the model's address.
        pattern: ^$|^[A-Za-z0-9._~+/=-]{1,1000}$
        words: a token without spaces and quotes
        writeOnly: true
        form: {group: Security, level: advanced, widget: password}
      claim:
        type: string
        title: Volume claim with the model
        description: A PersistentVolumeClaim of the namespace, mounted read only. Nothing is downloaded then.
        pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
        words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
        form: {group: Storage, level: advanced}
      path:
        type: string
        title: Path in the volume
        description: The path of the GGUF file, or of the model's folder for vLLM.
        pattern: ^$|^[A-Za-z0-9_][A-Za-z0-9_=.-]*(/[A-Za-z0-9_][A-Za-z0-9_=.-]*)*$
        words: a relative path without .. in it, such as qwen/model.gguf
        form: {group: Storage, level: advanced, keepIfSet: true, showIf: {path: model.claim, not: ""}}
  contextTokens:
    type: integer
    title: Context length
    description: The maximum number of tokens in a prompt and its response together.
    minimum: 256
    maximum: 2097152
    form: {group: Size, unit: tokens}
  parallelRequests:
    type: integer
    title: Parallel requests
    description: The limit per replica; further requests are queued. Each needs memory for its context.
    minimum: 1
    maximum: 256
    form: {group: Size}
  arguments:
    type: array
    title: Additional arguments
    description: For llama-server or vllm serve, one word each, such as --embeddings.
    items: {type: string}
    form: {group: Advanced, widget: list}
  auth:
    type: object
    title: Access
    properties:
      apiKey:
        use: password
        title: API key
        description: Generated if empty. 16 to 128 letters, digits and the symbols . _ ~ and -.
        pattern: ^$|^[A-Za-z0-9._~-]{16,128}$
        words: a key of 16 to 128 letters, digits and the symbols . _ ~ and -
      seed: {use: seed}
  replicas:
    type: integer
    title: Replicas
    description: Each has its own copy of the model. With two or more, a restart interrupts nothing.
    minimum: 1
    maximum: 50
    form: {group: Size}
  resources:
    use: resources
    properties:
      cpu: {description: "CPU request of each replica. llama.cpp uses one thread for each core of the CPU limit, or of this request if there is no limit."}
      memory: {description: "Request and limit of each replica. For llama.cpp, the size of the file and about 1Gi more."}
  gpu:
    type: object
    title: GPUs
    properties:
      count:
        type: integer
        title: GPUs
        description: The number of GPUs per replica. The model is split across them.
        minimum: 1
        maximum: 16
        form: {group: Size, showIf: *vllm}
      resource:
        type: string
        title: GPU resource
        description: The resource name that the device plugin advertises.
        pattern: ^[a-z0-9][a-z0-9.-]*/[A-Za-z0-9][A-Za-z0-9._-]*$
        words: the name of an extended resource, such as nvidia.com/gpu
        form: {group: Size, level: advanced, showIf: *vllm}
      runtimeClassName:
        type: string
        title: Runtime class
        description: Set this if the cluster needs a RuntimeClass for GPUs, such as nvidia on k3s.
        pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
        words: the name of a RuntimeClass, such as nvidia
        form: {group: Size, level: advanced, showIf: *vllm}
  persistence:
    use: persistence
    properties:
      size: {description: "Keeps the downloaded model. A change of the model needs room for both."}
  vllm: {type: object, title: vLLM, properties: {image: {use: otherImage}}}
  download: {type: object, title: Download, properties: {image: {use: otherImage}}}
  proxy:
    type: object
    title: Proxy
    properties:
      image: {use: otherImage}
      resources: {use: resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
  service: {use: service}
  ingress:
    use: ingress
    properties:
      host: {description: "A host name, such as llm.example.org. It must resolve to the ingress controller."}
      path: null
  image: {use: image, properties: {tag: {description: "Empty: server-VERSION."}}}
  terminationGracePeriodSeconds: {use: terminationGracePeriodSeconds, description: Seconds a pod gets to finish its responses.}
