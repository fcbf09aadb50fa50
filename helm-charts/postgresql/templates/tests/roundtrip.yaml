{{- $script := `
PGPASSWORD=$(cat /binding/password); export PGPASSWORD
sql() { psql --no-psqlrc -v ON_ERROR_STOP=1 -tA -h "$(cat /binding/host)" -p "$(cat /binding/port)" -U "$(cat /binding/username)" -d "$(cat /binding/database)" -c "$1"; }
sql "CREATE TABLE IF NOT EXISTS anywhere_test (word text)"
sql "INSERT INTO anywhere_test VALUES ('written and read')"
[ "$(sql "SELECT DISTINCT word FROM anywhere_test")" = "written and read" ]
sql "DROP TABLE anywhere_test"
echo "PostgreSQL passed the write and read test."
` -}}
{{ include "common.testPod" (dict "context" . "uid" 999 "memory" "64Mi" "script" (trim $script)) }}
