alerts:
  - name: LanguageModelDown
    expression: absent(up{namespace="$namespace", pod=~"$release-[0-9]+"} == 1)
    for: 5m
    severity: critical
    summary: No replica of the language model responds.
    help: The log of the container download says why a model cannot be fetched, that of engine why it does not load. A pod that is killed while loading needs more memory, or a shorter context.
  - name: LanguageModelRequestsWait
    expression: sum(llamacpp:requests_deferred{namespace="$namespace", pod=~"$release-[0-9]+"} or vllm:num_requests_waiting{namespace="$namespace", pod=~"$release-[0-9]+"}) > 0
    for: 10m
    severity: warning
    summary: For ten minutes, requests have had to wait for the language model.
    help: Add replicas, or give them more cores and raise parallelRequests.
