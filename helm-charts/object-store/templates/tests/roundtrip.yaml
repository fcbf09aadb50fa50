{{- $script := `
umask 077
at=$(cat /binding/endpoint)/$(cat /binding/bucket)/anywhere-test
printf 'user = "%s:%s"\n' "$(cat /binding/access-key-id)" "$(cat /binding/secret-access-key)" >/tmp/login
printf 'user = "%s:wrong"\n' "$(cat /binding/access-key-id)" >/tmp/wrong
ask() { curl -s --max-time 30 -o /tmp/answer -w '%{http_code}' "$@"; }
signed() { login=$1; shift; ask -K /tmp/$login --aws-sigv4 aws:amz:us-east-1:s3 "$@"; }
expect() { [ "$2" = "$3" ] || { echo "$1: got $2, expected $3"; cat /tmp/answer; exit 1; }; }
echo "written and read" >/tmp/written
sum=$(sha256sum /tmp/written | cut -d' ' -f1)
expect "to write" "$(signed login -T /tmp/written -H "x-amz-content-sha256: $sum" "$at")" 200
expect "to read" "$(signed login "$at")" 200
expect "what was read" "$(sha256sum /tmp/answer | cut -d' ' -f1)" "$sum"
expect "a wrong key" "$(signed wrong "$at")" 403
expect "no key" "$(ask "$at")" 403
expect "to delete" "$(signed login -X DELETE "$at")" 204
echo "The object store passed the write and read test, and rejects a wrong or missing key."
` -}}
{{ include "common.testPod" (dict "context" . "uid" 100 "memory" "32Mi" "image" .Values.tools.image "script" (trim $script)) }}
