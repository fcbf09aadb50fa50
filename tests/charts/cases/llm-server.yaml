# fixed: values that leave nothing to chance. restarts: changes that pods must restart for. quiet: changes they must not.
# refused: values that are refused, and words of the refusal.
alike: [server]
stops: {shop: nginx.pid}
fixed: {auth: {apiKey: a-key-of-sixteen-or-more}}
restarts:
  - {auth: {apiKey: another-key-of-sixteen}}
  - {model: {url: "https://example.org/other.gguf"}}
  - {model: {token: hf_other}}
  - {contextTokens: 8192}
quiet:
  - {replicas: 3}
  - {service: {type: NodePort}}
refused:
  - {case: no file, values: {model: {url: ""}}, words: set model.url or model.claim}
  - {case: no repository, values: {engine: vllm, model: {repository: ""}}, words: set model.repository or model.claim}
  - {case: a claim without a path, values: {model: {claim: weights}}, words: model.claim needs model.path}
  - {case: a path without a claim, values: {model: {path: a.gguf}}, words: Name the claim}
  - {case: a path out of the claim, values: {model: {claim: weights, path: ../a}}, words: /model/path}
  - {case: a password in the address, values: {model: {url: "https://me:secret@example.org/a.gguf"}}, words: /model/url}
  - {case: vLLM on the small plan, values: {engine: vllm}, words: too little for vllm}
  - {case: two keys in one, values: {auth: {apiKey: "a,a-key-of-sixteen-or-more"}}, words: /auth/apiKey}
