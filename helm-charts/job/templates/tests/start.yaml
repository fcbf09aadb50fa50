apiVersion: v1
kind: Pod
metadata:
  name: {{ include "common.fullname" . }}-test
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "common.labels" . | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  activeDeadlineSeconds: 300
  {{- /* A worker's pod with another command: the program itself may have effects. */}}
  {{- $pod := include "job.pod" . | fromYaml }}
  {{- $_ := set (first $pod.containers) "command" (list "/bin/sh" "-ec" "echo 'A worker starts and can write.' >/tmp/test; cat /tmp/test") }}
  {{- toYaml $pod | nindent 2 }}
