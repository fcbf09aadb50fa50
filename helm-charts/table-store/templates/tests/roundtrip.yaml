{{- define "tables.test" -}}
cd /binding
call() {
  echo "user = \"$(cat access-key-id):$(cat secret-access-key)\"" | curl -sS --fail-with-body --max-time 20 --config - --cacert ca.crt \
    --aws-sigv4 "aws:amz:$(cat region):dynamodb" -H 'Content-Type: application/x-amz-json-1.0' -H "X-Amz-Target: DynamoDB_20120810.$1" \
    -d "{\"TableName\": \"$table\"${2:+, $2}}" "$(cat endpoint)/"
}
table=helm-test-$(date +%s)
call CreateTable '"BillingMode": "PAY_PER_REQUEST", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
  "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}]'
trap 'call DeleteTable' EXIT
until call DescribeTable | grep -q '"TableStatus":"ACTIVE"'; do sleep 1; done
call PutItem '"Item": {"id": {"S": "one"}, "text": {"S": "written"}}'
call GetItem '"Key": {"id": {"S": "one"}}, "ConsistentRead": true' | grep written
{{- end }}
{{ include "common.testPod" (dict "context" . "uid" 100 "memory" "32Mi" "image" .Values.test.image "script" (include "tables.test" .)) }}
