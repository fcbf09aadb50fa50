panels:
  - title: Available replicas
    kind: stat
    unit: count
    queries: [{label: replicas, expression: 'sum(up{namespace="$namespace", pod=~"$release-[0-9]+"})'}]
  - title: Tokens
    kind: area
    unit: perSecond
    queries:
      - {label: prompts, expression: 'sum(rate(llamacpp:prompt_tokens_total{namespace="$namespace", pod=~"$release-[0-9]+"}[2m]) or rate(vllm:prompt_tokens_total{namespace="$namespace", pod=~"$release-[0-9]+"}[2m]))'}
      - {label: answers, expression: 'sum(rate(llamacpp:tokens_predicted_total{namespace="$namespace", pod=~"$release-[0-9]+"}[2m]) or rate(vllm:generation_tokens_total{namespace="$namespace", pod=~"$release-[0-9]+"}[2m]))'}
  - title: Requests
    kind: line
    unit: count
    queries:
      - {label: in progress, expression: 'sum(llamacpp:requests_processing{namespace="$namespace", pod=~"$release-[0-9]+"} or vllm:num_requests_running{namespace="$namespace", pod=~"$release-[0-9]+"})'}
      - {label: waiting, expression: 'sum(llamacpp:requests_deferred{namespace="$namespace", pod=~"$release-[0-9]+"} or vllm:num_requests_waiting{namespace="$namespace", pod=~"$release-[0-9]+"})'}
