{{- $script := printf `
umask 077
cat >/tmp/Check.java <<'END'
%s
END
export SPARK_REMOTE="$(cat /binding/uri)"
jars=${SPARK_HOME:-/opt/spark}/jars
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx224m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --add-opens=java.base/java.nio=ALL-UNNAMED \
  -cp "$(echo $jars/connect-repl/spark-connect-client-jvm*.jar):$jars/*" org.codehaus.janino.SimpleCompiler /tmp/Check.java Check
` (.Files.Get "files/Check.java" | trim) -}}
{{ include "common.testPod" (dict "context" . "uid" (int .Values.image.user) "memory" "512Mi" "script" (trim $script)) }}
