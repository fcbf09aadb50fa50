{{- $script := `
REDISCLI_AUTH=$(cat /binding/password); export REDISCLI_AUTH
ask() { valkey-cli -c -e -h "$(cat /binding/host)" -p "$(cat /binding/port)" --user "$(cat /binding/username)" --no-auth-warning "$@"; }
[ "$(ask SET anywhere:test "written and read" EX 60)" = OK ]
[ "$(ask GET anywhere:test)" = "written and read" ]
ask DEL anywhere:test
echo "Valkey passed the write and read test."
` -}}
{{ include "common.testPod" (dict "context" . "uid" 999 "memory" "32Mi" "script" (trim $script)) }}
