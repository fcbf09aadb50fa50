alerts:
  - name: LanguageModelDown
    expression: absent(up{namespace="$namespace", pod=~"$release-[0-9]+"} == 1)
    for: 5m
    severity: critical
    summary: No replica of the language model responds.
    help: Check the log of the download container if the model cannot be fetched, and of the engine container if it does not load. A pod that is killed while loading needs more memory, or a shorter context.
  - name: LanguageModelRequestsWait
    expression: sum(llamacpp:requests_deferred{namespace="$namespace", pod=~"$release-[0-9]+"} or vllm:num_requests_waiting{namespace="$namespace", pod=~"$release-[0-9]+"}) > 0
    for: 10m
    severity: warning
    summary: Requests to the language model have been queueing for ten minutes.
    help: Add replicas, or give them more cores and raise parallelRequests.
