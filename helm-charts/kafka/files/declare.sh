#!/bin/bash
# Applies what is declared: users with their passwords, ACLs and quotas, topics with their settings. Idempotent.
# Each line of DECLARATIONS is one of these:
#   cluster-wide NAME VALUE | owner LOGIN | user LOGIN | allow LOGIN topic|group|transactional-id|cluster NAME OPERATIONS
#   quota LOGIN NAME VALUE | copy LOGIN NEW-LOGIN, which gets the ACLs and quotas that the first was given by hand
#   closed LOGIN NEW-LOGIN: the first loses its password and the ACLs that were copied
#   topic NAME PARTITIONS REPLICAS SETTING=VALUE…
#
# It removes the users, ACLs, quotas and settings that it has declared before and no longer does, and nothing else. Its inventory is in Kafka's
# metadata, so it follows the data through a failed job, a rollback and a reinstall: each entry is the name in an ACL that denies
# something to a user who does not exist. An entry is added before what it stands for, and removed after it. It is one of:
#   user/LOGIN | quota/LOGIN/NAME | setting/TOPIC/NAME | acl/RESOURCE-TYPE/NAME/PATTERN/PRINCIPAL/*/allow/OPERATION, which backups leave out
# These are added last, and tell the next job whether a declared retention or password has changed:
#   password/LOGIN/DIGEST | applied/TOPIC/NAME=VALUE | applied/all, which a service lacks until a job has recorded its values
# shellcheck disable=SC2086,SC2154  # admin.sh sets servers, which are several words
set -efuo pipefail
trap 'exit 143' TERM  # a job that was replaced must not grant what its successor revokes
umask 077
. /etc/kafka/settings/admin.sh
write_login

# Waits until each address accepts a connection, for 60 attempts in total: retrying a Kafka tool would start a JVM each time.
wait_for() {
  local address tries=60
  for address in "$@"; do
    until [ $tries = 0 ] || timeout 2 bash -c ">/dev/tcp/${address%:*}/${address#*:}" 2>/dev/null; do tries=$((tries - 1)); sleep 1; done
  done
}

# Use the name that all nodes share. A pod name looked up too early is negatively cached by DNS, for the nodes too.
say "waiting for the nodes"
any=${servers%%,*}
wait_for "${any#*.}"

# Prints the fields of the declarations of one kind.
declarations() { sed -n "s/^$1 //p" <<<"$DECLARATIONS"; }

# Sets resource and pattern for a name, or a prefix followed by *.
parse_resource() {
  resource=$1 pattern=LITERAL
  case $1 in ?*'*') resource=${1%'*'} pattern=PREFIXED ;; esac
}

# Prints those of the settings that a restore may raise.
retentions() { printf '%s\n' "$@" | sed -nE '/^retention\.(ms|bytes)=/p'; }

# acl_entries USER TYPE NAME OPERATIONS: prints an entry for each operation.
acl_entries() {
  local type=${2//-/_} operation
  parse_resource "$3"
  for operation in ${4//,/ }; do echo "acl/${type^^}/$resource/$pattern/User:$1/*/allow/${operation^^}"; done
}

# change_acls OPTION…: adds or removes the ACLs whose entries it reads. One command takes all resources with the same rule.
change_acls() {
  local entry key rule type name pattern principal host permission operations resources
  local -A by_resource=() by_rule=()
  while IFS= read -r entry; do
    say "${1#--} $entry"
    by_resource[${entry%/*}]+=" --operation ${entry##*/}"
  done
  for key in "${!by_resource[@]}"; do
    [[ $key =~ ^acl/(.*)/((LITERAL|PREFIXED)/User:.*)$ ]]
    rule="${BASH_REMATCH[2]}/${by_resource[$key]//_/}"
    by_rule[$rule]+=${BASH_REMATCH[1]}$'\n'
  done
  for rule in "${!by_rule[@]}"; do
    IFS=/ read -r pattern principal host permission operations <<<"$rule"
    resources=()
    while IFS= read -r entry; do
      type=${entry%%/*} name=${entry#*/}
      case $type in
        CLUSTER) resources+=(--cluster) ;;
        USER) resources+=("--user-principal=$name") ;;
        *) type=${type,,}; resources+=("--${type//_/-}=$name") ;;
      esac
    done <<<"${by_rule[$rule]%$'\n'}"
    kafka acls "$@" "${resources[@]}" --resource-pattern-type "$pattern" "--$permission-principal" "$principal" "--$permission-host" "$host" \
      $operations >/dev/null </dev/null
  done
}

# by_hand LOGIN OTHER: prints the entries of the ACLs that were made by hand for a login, as those of the other.
by_hand() {
  sort -u /tmp/run/declared /tmp/run/made | comm -13 - /tmp/run/acls |
    sed -nE "s#/User:${1//./[.]}(/[^/]+/[a-z]+/[A-Z_]+)\$#/User:$2\1#p" | sort -u
}

# Fails while the mounted Secret is older than the declarations.
password() { awk -v name="$1" '$1 == name {print $2; found = 1} END {exit !found}' /etc/kafka/auth/logins; }

# The internal password keeps those who can list ACLs from testing guesses against the digest.
password_entry() { echo "password/$1/$({ password "$1"; cat /etc/kafka/auth/internal-password; } | sha256sum | cut -c 1-24)"; }

# Prints the entries of the inventory for what is declared now.
entries() {
  declarations user | while read -r name; do echo "user/$name"; password_entry "$name"; done
  declarations quota | while read -r name key _; do echo "quota/$name/$key"; done
  declarations allow | while read -r grant; do acl_entries $grant; done
  declarations topic | while read -r name _ _ settings; do
    for setting in $settings; do echo "setting/$name/${setting%%=*}"; done
    for setting in $(retentions $settings); do echo "applied/$name/$setting"; done
  done
  echo applied/all
}

# inventory ENTRIES OPTION…: adds or removes entries.
keeper=User:anywhere.declared
inventory() {
  local entry options=()
  for entry in $1; do options+=(--transactional-id "$entry"); done
  [ -z "$1" ] || kafka acls "${@:2}" --deny-principal $keeper --operation Describe "${options[@]}" >/dev/null
}

# Prints the rest of the entries with this start that are no longer declared.
obsolete() { awk -v start="$1/" 'index($0, start) == 1 {print substr($0, length(start) + 1)}' /tmp/run/obsolete; }

# is_changed TOPIC SETTING=VALUE: whether the last complete job is known to have had another value, or none.
is_changed() { grep -qxF applied/all /tmp/run/made && ! grep -qxF "applied/$1/$2" /tmp/run/made; }

# Whether the first retention keeps more than the second. A negative one has no limit.
exceeds() { [ "$2" -ge 0 ] && { [ "$1" -lt 0 ] || [ "$1" -gt "$2" ]; }; }

while read -r name value; do
  # These are the first commands, so they wait for the nodes to respond.
  if [ "$name=$value" = min.insync.replicas=2 ]; then
    until moves=$(kafka reassign-partitions --list); do sleep 3; done
    if is_first_copy "$moves"; then say "$name stays until move.sh has copied the partitions"; continue; fi
  fi
  say "every broker: $name=$value"
  until kafka configs --alter --entity-type brokers --entity-default --add-config "$name=$value" >/dev/null; do sleep 3; done
done < <(declarations cluster-wide)

for name in $(declarations owner); do  # in place of a super user, whom the fence of a promotion would not stop
  if [ -e /etc/kafka/settings/follows ]; then  # no declaration, so that a promotion does not repeat this job
    say "a standby admits neither producers nor consumer groups"
    kafka acls --add --deny-principal 'User:*' --topic '*' --operation Write >/dev/null
    kafka acls --add --deny-principal 'User:*' --group '*' --operation Read >/dev/null
  fi
  say "$name may do everything"
  kafka acls --add --allow-principal "User:$name" --operation All --cluster --topic '*' --group '*' --transactional-id '*' >/dev/null
done

entries | sort -u >/tmp/run/declared
# All ACLs, written as entries. Each change starts a JVM: repeating those that are done could use up the job's deadline.
kafka acls --list | awk -F ', [a-zA-Z]+=' '{sub(/^[^=]*=/, ""); sub(/[)][`: ]*$/, "")}
  NF == 3 {resource = $1 "/" $2 "/" $3}
  NF == 4 {print "acl/" resource "/" $1 "/" $2 "/" tolower($4) "/" $3}' | sort -u >/tmp/run/acls
sed -n "s|^acl/TRANSACTIONAL_ID/\([^ ]*\)/LITERAL/$keeper/.*|\1|p" /tmp/run/acls | sort -u >/tmp/run/made
comm -13 /tmp/run/declared /tmp/run/made >/tmp/run/obsolete
inventory "$(comm -23 /tmp/run/declared /tmp/run/made | grep -vE '^(applied|password)/')" --add

while read -r from to; do
  comm -23 <(by_hand "$from" "$to") /tmp/run/acls | change_acls --add
  comm -13 <(by_hand "$from" "$to") <(by_hand "$to" "$to") | change_acls --remove --force
done < <(declarations copy)
comm -23 /tmp/run/declared /tmp/run/acls | sed -n '/^acl\//p' | change_acls --add
# After the new grants, so that a narrowed user keeps working; before passwords and topics, which take long and may be refused.
comm -12 /tmp/run/obsolete /tmp/run/acls | change_acls --remove --force
[ -e /etc/kafka/settings/follows ] || while read -r closed open; do  # a standby's source may have opened it again
  comm -12 <(by_hand "$open" "$closed") /tmp/run/acls | change_acls --remove --force
done < <(declarations closed)

users=
[ -z "$(declarations user; declarations copy; declarations closed; obsolete user)" ] || users=$(kafka configs --describe --entity-type users)

# A login is locked, not deleted: a broker that replays a deletion at its start can lose the passwords of all users (ScramDelta in
# Kafka 4.3). It gets a random password with this number of iterations, by which backups and standbys leave it out.
locked=8193
has_password() { grep "user-principal '${1//./[.]}' are .*SCRAM-SHA-512" <<<"$users" | grep -qv "SCRAM-SHA-512=iterations=$locked"; }

# set_password LOGIN ITERATIONS PASSWORD: reads it from a file to keep it off the command line, and redacts it from the output.
set_password() {
  printf 'SCRAM-SHA-512=iterations=%s,password=%s\n' "$2" "$3" >/tmp/run/user.properties
  kafka configs --alter --entity-type users --entity-name "$1" --add-config-file /tmp/run/user.properties 2>&1 >/dev/null |
    sed 's/password=.*/password=…/' >&2
  rm /tmp/run/user.properties
}

for name in $({ obsolete user; declarations closed | cut -d ' ' -f 1; } | sort -u); do
  has_password "$name" || continue
  say "user $name is locked"
  secret=$(head -c 32 /dev/urandom | sha256sum | cut -c 1-64)
  set_password "$name" $locked "$secret"
done

# Prints the quotas that a login has, as NAME=VALUE.
quotas() {
  sed -n "s/^Quota configs for user-principal '${1//./[.]}' are //p" <<<"$users" | tr , '\n' | tr -d ' ' |
    awk -F = 'NF == 2 {printf "%s=%.15g\n", $1, $2}' | sort
}

for name in $({ declarations quota; obsolete quota | tr / ' '; declarations copy | cut -d ' ' -f 2; } | cut -d ' ' -f 1 | sort -u); do
  from=$(declarations copy | awk -v name="$name" '$2 == name {print $1}')
  wanted=$({ quotas "${from:-$name}"; obsolete "quota/$name"; declarations "quota ${name//./[.]}" | tr ' ' =; } |
    awk -F = '{last[$1] = $2} END {for (key in last) if (last[key] != "") print key "=" last[key]}' | sort)
  [ "$wanted" != "$(quotas "$name")" ] || continue
  say "quotas of $name:" ${wanted:-none}
  removed=$(comm -23 <(quotas "$name" | cut -d = -f 1) <(cut -d = -f 1 <<<"$wanted"))
  kafka configs --alter --entity-type users --entity-name "$name" \
    ${wanted:+--add-config ${wanted//$'\n'/,}} ${removed:+--delete-config ${removed//$'\n'/,}} >/dev/null
done

for name in $(declarations user); do
  # A rollback to an earlier chart may have changed auth.password without its digest.
  if [ "$name" != "$APP_USER" ] && has_password "$name" && grep -qxF "$(password_entry "$name")" /tmp/run/made; then continue; fi
  say "user $name"
  secret=$(password "$name")
  inventory "$(grep "^password/${name//./[.]}/" /tmp/run/obsolete)" --remove --force  # first, or a rollback after a failure would skip this login
  set_password "$name" 8192 "$secret"
done

# A topic that is no longer declared keeps its settings: the default retention might delete its records.
while read -r name partitions replicas settings; do
  if [ ! -v topics ]; then
    wait_for ${servers//,/ }  # a new topic needs a node for each replica
    topics=$(kafka topics --list)
  fi
  if ! grep -qxF -- "$name" <<<"$topics"; then
    say "topic $name"
    limits=$(retentions $settings | sed 's/^/--config /')  # at once: a repeated job might not lower them
    kafka topics --create --if-not-exists --topic "$name" --partitions "$partitions" --replication-factor "$replicas" $limits >/dev/null
  else
    now=$(kafka topics --describe --topic "$name" | sed -n 's/.*PartitionCount: \([0-9]*\).*/\1/p')
    if [ "$now" -lt "$partitions" ]; then
      say "topic $name: $now to $partitions partitions"
      kafka topics --alter --topic "$name" --partitions "$partitions" >/dev/null
    fi
    # A restore raises retention to keep its records, so only a changed declaration lowers it.
    effective=
    for setting in $(retentions $settings); do
      if is_changed "$name" "$setting"; then continue; fi
      [ -n "$effective" ] || effective=$(kafka configs --describe --all --entity-type topics --entity-name "$name")
      now=$(grep -oE "^ +${setting%%=*}=-?[0-9]+" <<<"$effective")
      if exceeds "${now#*=}" "${setting#*=}"; then
        say "topic $name: ${now// /} is kept until the declared value changes"
        settings=$(for other in $settings; do [ "$other" = "$setting" ] || printf '%s ' "$other"; done)
      fi
    done
  fi
  changes=()  # in one request: half of a change may delete records that the whole keeps
  if [ -n "$settings" ]; then
    say "topic $name: $settings"
    printf '%s\n' $settings >/tmp/run/topic.properties
    changes=(--add-config-file /tmp/run/topic.properties)
  fi
  # Settings that decide when records are deleted stay: their defaults might delete some.
  removed=$(obsolete "setting/$name" | sed -E '/retention|compaction|clean|^segment\.|^message\.timestamp\.type$/d')
  [ -z "$removed" ] || present=$(kafka configs --describe --entity-type topics --entity-name "$name")
  for setting in $removed; do
    say "topic $name: $setting is removed"
    if grep -qF "  $setting=" <<<"$present"; then changes+=(--delete-config "$setting"); fi
  done
  [ ${#changes[@]} = 0 ] || kafka configs --alter --entity-type topics --entity-name "$name" "${changes[@]}" >/dev/null
done < <(declarations topic)

inventory "$(comm -23 /tmp/run/declared /tmp/run/made | grep -E '^(applied|password)/')" --add
inventory "$(cat /tmp/run/obsolete)" --remove --force
say "all declarations are applied"
