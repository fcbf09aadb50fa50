# shellcheck shell=bash disable=SC2016  # backticks quote names in SQL
# Gives one server the settings that an import has put into the table anywhere.settings. server.sh provides sql.
applied=''
declare -A former=()  # the values from before; DEFAULT is not always what the server has started with

# apply_settings ROLE "NAME=VALUE ...": those of settings.extra take precedence. Events run only on the writer.
apply_settings() {
  local name setting settings value statements=''
  local -A wanted=()
  [ "$*" != "$applied" ] || return 0
  read -ra settings <<<"$2"
  for setting in "${settings[@]}"; do
    name=${setting%%=*}
    ! grep -qE "^(loose_)?(default_)?$name =" /tmp/my.cnf || continue
    [[ $name != event_scheduler || $1 = primary ]] || continue
    if [ -z "${former[$name]+known}" ]; then
      value=$(sql "SELECT @@GLOBAL.$name") || return 0
      former[$name]=$value
    fi
    wanted[$name]=${setting#*=}
  done
  for name in "${!former[@]}"; do
    value=${wanted[$name]-${former[$name]}}
    [[ $value =~ ^[0-9]+$ ]] || value="'$value'"
    statements+="SET GLOBAL $name = $value;"
  done
  [ -z "$statements" ] || sql "$statements" || return 0
  applied=$*
}

# Galera disables an event on all servers but the one that has created it, and forgets there whether it was enabled.
# So the writer keeps the enabled ones in anywhere.events, and the next writer enables those for itself.
take_events() {
  local statements
  statements=$(sql "SELECT CONCAT('ALTER DEFINER = ', QUOTE(SUBSTRING_INDEX(definer, '@', 1)), '@', QUOTE(SUBSTRING_INDEX(definer, '@', -1)),
      ' EVENT \`', REPLACE(db, '\`', '\`\`'), '\`.\`', REPLACE(name, '\`', '\`\`'), '\` ENABLE;')
    FROM mysql.event WHERE status = 'SLAVESIDE_DISABLED' AND MD5(CONCAT(db, '.', name)) IN (SELECT id FROM anywhere.events)") &&
    sql "SET wsrep_on = OFF; $statements"
}

record_events() {
  local enabled="SELECT MD5(CONCAT(db, '.', name)) AS id FROM mysql.event WHERE status = 'ENABLED'" statements
  statements=$(sql "SELECT CONCAT('DELETE FROM anywhere.events WHERE id = ', QUOTE(id), ';') FROM anywhere.events WHERE id NOT IN ($enabled);
    SELECT CONCAT('REPLACE INTO anywhere.events VALUES (', QUOTE(id), ');') FROM ($enabled) AS enabled WHERE id NOT IN (SELECT id FROM anywhere.events)") || return 0
  [ -z "$statements" ] || sql "$statements" || true
}
