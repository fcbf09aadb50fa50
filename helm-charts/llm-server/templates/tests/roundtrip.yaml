{{- $script := `
request='{"model": "'$(cat /binding/model-name)'", "max_tokens": 4, "messages": [{"role": "user", "content": "Hello"}]}'
ask() { curl -sS --retry 5 --retry-connrefused --connect-timeout 5 -o /tmp/answer -w '%{http_code}' --json "$request" "$@" "$(cat /binding/uri)/chat/completions"; }
[ "$(ask)" = 401 ] || { echo "A request without the key was not refused."; exit 1; }
[ "$(echo "Authorization: Bearer $(cat /binding/api-key)" | ask -H @-)" = 200 ] || { cat /tmp/answer; exit 1; }
echo "The model answers, and only with the key."
` -}}
{{ include "common.testPod" (dict "context" . "uid" 100 "image" .Values.download.image "memory" "32Mi" "script" (trim $script)) }}
