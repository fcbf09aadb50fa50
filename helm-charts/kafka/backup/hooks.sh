#!/bin/bash
# hooks.sh export | import: topics with their settings, users and ACLs; no records and no offsets. The import may be repeated.
# Each line has fields between tabs, and is one of:
#   topic NAME PARTITIONS REPLICAS SETTING=VALUE… | user NAME | acl RESOURCE-TYPE NAME PATTERN PRINCIPAL HOST allow|deny OPERATION
# It reads the start of what records.py has written too.
# shellcheck disable=SC2034,SC2153,SC2154,SC2086  # HOST is given; admin.sh reads SERVERS and sets login; the operations are several words
set -euo pipefail
umask 077
mkdir -p /tmp/run /tmp/logs
SERVERS=$HOST:9092
. /etc/kafka/settings/admin.sh

# The port for clients is the one that the network policy opens to this pod.
mechanism=SCRAM-SHA-512 module=scram.ScramLoginModule protocol=SASL_PLAINTEXT
if grep -qs '^listener.name.client.sasl.enabled.mechanisms=PLAIN' /etc/kafka/settings/{node,broker}.properties; then
  mechanism=PLAIN module=plain.PlainLoginModule
fi
user=$(cat /etc/kafka/auth/login-name 2>/dev/null || echo "$APP_USER")  # charts before 1.12.0 have only one login
password=$(cat /etc/kafka/auth/login-password 2>/dev/null || cat /etc/kafka/auth/password)
{
  if [ -d /etc/kafka/tls ]; then
    protocol=SASL_SSL
    awk 1 /etc/kafka/tls/*.crt >/tmp/run/trusted.pem
    printf '%s\n' ssl.truststore.type=PEM ssl.truststore.location=/tmp/run/trusted.pem ssl.endpoint.identification.algorithm=
  fi
  printf '%s\n' security.protocol=$protocol sasl.mechanism=$mechanism \
    "sasl.jaas.config=org.apache.kafka.common.security.$module required username=\"$user\" password=\"$password\";"
} >$login

# Prints NAME PARTITIONS REPLICAS for each topic.
topics() {
  kafka topics --describe --exclude-internal |
    sed -nE '/^Topic: __anywhere_(probe|canary)\t/d; s/^Topic: ([^\t]+)\t.*PartitionCount: ([0-9]+)\tReplicationFactor: ([0-9]+).*/\1\t\2\t\3/p'
}
users() {  # without those that declare.sh has locked
  kafka configs --describe --entity-type users |
    sed -nE "/ are SCRAM-SHA-512=iterations=8193$/d; s/^SCRAM credential configs for user-principal '(.*)' are .*/\1/p"
}

if [ "$1" = export ]; then
  echo "# Kafka without its records"  # a cluster without topics has a backup too
  topics >/tmp/run/topics
  kafka configs --describe --entity-type topics >/tmp/run/settings
  awk 'FILENAME ~ /settings$/ {
         if (/^Dynamic configs for topic /) topic = $5
         else if (!/throttled\.replicas=/ && sub(/ sensitive=.*/, "")) { sub(/^ +/, ""); settings[topic] = settings[topic] "\t" $0 }
         next
       }
       {print "topic\t" $0 settings[$1]}' /tmp/run/settings /tmp/run/topics | sort
  users | sort | sed 's/^/user\t/'
  kafka acls --list | while IFS= read -r line; do
    if [[ $line =~ resourceType=([A-Z_]+),\ name=(.*),\ patternType=([A-Z]+) ]]; then
      resource=("${BASH_REMATCH[@]:1}")
    elif [[ $line =~ principal=(.*),\ host=(.*),\ operation=([A-Z_]+),\ permissionType=([A-Z]+) ]]; then
      printf 'acl\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "${resource[@]}" "${BASH_REMATCH[@]:1:2}" "${BASH_REMATCH[4],,}" "${BASH_REMATCH[3]}"
    fi
  done | sed -E '/^acl\tTOPIC\t\*\tLITERAL\tUser:\*\t\*\tdeny\tWRITE$/d' | sort >/tmp/run/acls  # without the fence of a promotion
  # Only those made by hand. A restored service declares the others, or has revoked them: see declare.sh.
  awk -F '\t' '$5 == "User:anywhere.declared" {declared[$3]; next}
       NR > FNR {entry = $0; gsub(/\t/, "/", entry); if (!(entry in declared)) print}' /tmp/run/acls /tmp/run/acls
  say "Holds at least: $(wc -l </tmp/run/topics) topics"
  exit
fi

existing=$(topics) known=$(users) missing=()
declare -A operations=()  # one command for all operations of a principal on a resource: each starts a JVM
while IFS=$'\t' read -ra fields <&3; do
  name=${fields[1]:-} options=()
  case ${fields[0]} in
    topic)
      now=$(awk -v name="$name" '$1 == name "" {print $2}' <<<"$existing")
      if [ -z "$now" ]; then
        for setting in "${fields[@]:4}"; do options+=(--config "$setting"); done
        kafka topics --create --topic "$name" --partitions "${fields[2]}" --replication-factor "${fields[3]}" "${options[@]}" >/tmp/run/said ||
          { cat /tmp/run/said; exit 1; }
        continue
      fi
      [ "$now" -ge "${fields[2]}" ] || kafka topics --alter --topic "${name//./\\.}" --partitions "${fields[2]}"
      if [ ${#fields[@]} -gt 4 ]; then
        printf '%s\n' "${fields[@]:4}" >/tmp/run/settings
        kafka configs --alter --entity-type topics --entity-name "$name" --add-config-file /tmp/run/settings >/dev/null
      fi ;;
    offset | records) say "Warning: The backup has records, which are not restored while backup.records is off."; break ;;
    user) grep -qxF -- "$name" <<<"$known" || missing+=("$name") ;;
    acl) operations[$(printf '%s\t' "${fields[@]:1:6}")]+=" --operation ${fields[7]//_/}" ;;
  esac
done 3<&0 </dev/null

for acl in "${!operations[@]}"; do
  IFS=$'\t' read -r type name pattern principal host permission <<<"$acl"
  case $type in
    CLUSTER) resource=(--cluster) ;;
    USER) resource=(--user-principal "$name") ;;
    *) type=${type,,}; resource=("--${type//_/-}" "$name") ;;
  esac
  kafka acls --add "${resource[@]}" --resource-pattern-type "$pattern" "--$permission-principal" "$principal" "--$permission-host" "$host" \
    ${operations[$acl]} >/dev/null
done
[ ${#missing[@]} = 0 ] || say "Warning: Kafka gives out no passwords, so create these users again: ${missing[*]}."
echo "Topics, users and ACLs are restored. The topics have no records."
