{{- $script := `
uri=$(cat /binding/uri)
test "$(promtool query instant "$uri" 'vector(7) * 6' | grep -c '=> 42 ')" = 1
# Nodes are first scraped within scrape.seconds.
for _ in $(seq 45); do
  if promtool query instant "$uri" 'count(up{job="usage"} == 1)' | grep '=>'; then
    echo "Prometheus responds and collects node metrics."
    exit 0
  fi
  sleep 3
done
echo "No node responds: does the service account anywhere-metrics have its permissions?"
exit 1
` -}}
{{ include "common.testPod" (dict "context" . "uid" 65534 "memory" "128Mi" "script" (trim $script)) }}
