{{- $script := `
umask 077
ask() { HOME=/tmp cqlsh --cqlshrc /tmp/rc --credentials /tmp/login --connect-timeout 30 --request-timeout 30 -f /tmp/cql "$(cat /binding/contact-points)" "$(cat /binding/port)"; }
printf '[PlainTextAuthProvider]\nusername = %s\npassword = %s\n' "$(cat /binding/username)" "$(cat /binding/password)" >/tmp/login
touch /tmp/rc
keyspace=\"$(cat /binding/keyspace-name)\"
cat >/tmp/cql <<END
CONSISTENCY LOCAL_QUORUM
CREATE TABLE IF NOT EXISTS $keyspace.anywhere_test (id int PRIMARY KEY, text text);
INSERT INTO $keyspace.anywhere_test (id, text) VALUES (1, 'written and read');
SELECT text FROM $keyspace.anywhere_test WHERE id = 1;
DROP TABLE $keyspace.anywhere_test;
END
ask >/tmp/read
grep -q "written and read" /tmp/read
echo "Cassandra passed the write and read test."
` -}}
{{ include "common.testPod" (dict "context" . "uid" 999 "memory" "192Mi" "script" (trim $script)) }}
