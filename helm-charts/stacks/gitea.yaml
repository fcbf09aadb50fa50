apiVersion: anywhere/v1
kind: Stack
name: gitea
version: 2.1.0
title: Gitea
summary: Git hosting with issues and pull requests.
category: developer-tools
rank: 200
keywords: [gitea, git, repositories, code review, forge, application]
license: MIT
maintainer: Anywhere
readme: |
  [Gitea](https://about.gitea.com) hosts your Git repositories, with issues and code review. It keeps repositories on its volume, and
  everything else in PostgreSQL. Only an administrator creates accounts.

  Git works over HTTP, so give it a domain; there is no SSH. For [more settings](https://docs.gitea.com/administration/config-cheat-sheet),
  such as `[mailer]`, put their lines into the secret `APP_INI`: `anywhere env set NAME-app --secret APP_INI <more.ini`.

  A restored or copied Gitea has its schedules, mirrors, webhooks, mail and Actions off until you remove its variable `ANYWHERE_PAUSED`.
plans:
  - {name: small, title: Small, summary: "512 MiB of memory, 10 GiB of disk, and one database server.", recommended: true}
  - {name: standard, title: Standard, summary: "2 GiB of memory, 50 GiB of disk, and three database servers."}
members:
  - {name: db, package: postgresql, title: Database, optional: true}
  - name: app
    package: webapp
    title: Gitea
    bindings: [{path: bindings.database, member: db}]
    values:
      image: {registry: docker.io, repository: gitea/gitea, tag: 28.4.0-rootless}
      port: 3000
      persistence: {path: /var/lib/gitea}
      health: {path: /api/healthz, startSeconds: 600}
    application:
      version: 28.4.0
      username: administrator
      hasScheduledWork: true
      pausesSince: 2.1.0
      secrets: [SECRET_KEY, INTERNAL_TOKEN, JWT_SEED, LFS_SEED]
      plans:
        small: {resources: {cpu: 100m, memory: 512Mi}, persistence: {size: 10Gi}}
        standard: {resources: {cpu: "1", memory: 2Gi}, persistence: {size: 50Gi}}
      configure: |
        mkdir -p "$TMPDIR" "$GITEA_CUSTOM"
        cat >"$GITEA_APP_INI" <<END
        RUN_MODE = prod
        [server]
        APP_DATA_PATH = $GITEA_WORK_DIR/data
        ROOT_URL = ${ANYWHERE_APP_URL:-http://localhost:3000}/
        DOMAIN = ${ANYWHERE_APP_HOST:-localhost}
        PUBLIC_URL_DETECTION = auto
        DISABLE_SSH = true
        LFS_START_SERVER = true
        LFS_JWT_SECRET = $(printf %.43s "$LFS_SEED")
        [database]
        DB_TYPE = postgres
        HOST = $PGHOST:$PGPORT
        NAME = $PGDATABASE
        USER = $PGUSER
        PASSWD = """$PGPASSWORD"""
        SSL_MODE = $([ -s /bindings/database/ca.crt ] && echo require || echo disable)
        [security]
        INSTALL_LOCK = true
        SECRET_KEY = $SECRET_KEY
        INTERNAL_TOKEN = $INTERNAL_TOKEN
        [oauth2]
        JWT_SECRET = $(printf %.43s "$JWT_SEED")
        [session]
        PROVIDER = db
        [actions]
        ; By default, Gitea 28 deletes the runs that earlier versions have kept.
        RUN_RETENTION_DAYS = 0
        ; Lines of APP_INI before its first heading belong to this section.
        [service]
        DISABLE_REGISTRATION = true
        $APP_INI
        END
        # These come last, so that APP_INI does not turn them on.
        [ -z "$ANYWHERE_PAUSED" ] || {
          printf '[%s]\nENABLED = false\n' cron cron.update_mirrors mirror mailer email.incoming actions
          printf '[security]\nDISABLE_WEBHOOKS = true\n'
        } >>"$GITEA_APP_INI"
        api() { # LOGIN PATH OPTION…
          login=$1 path=$2
          shift 2
          curl -fsS -H @/dev/fd/3 -H "Content-Type: application/json" "$@" "http://127.0.0.1:3001/api/v1/$path" 3<<END
        Authorization: Basic $(printf %s "$login" | base64 -w0)
        END
        }
      # Gitea's commands take a password only as an argument, which other processes can see. So it is set by the API.
      setUp: |
        gitea migrate
        [ -e "$mark" ] || { gitea admin user list | grep -q " $ADMIN_USERNAME " && [ ! -e "$mark-password" ]; } || {
          touch "$mark-password"
          gitea admin user create --admin --username "$ADMIN_USERNAME" --email "$ADMIN_USERNAME@example.com" --random-password \
            --must-change-password=false >/dev/null || true
          token=$(gitea admin user generate-access-token --username "$ADMIN_USERNAME" --token-name "$HOSTNAME-$(date +%s)" --scopes write:admin --raw)
          sed 's/^DISABLE_SSH.*/&\nHTTP_PORT = 3001/' "$GITEA_APP_INI" >/tmp/first.ini
          GITEA_APP_INI=/tmp/first.ini gitea web &
          until curl -fs -o /dev/null http://127.0.0.1:3001/api/healthz; do kill -0 $! && sleep 0.5 || exit; done
          printf '{"login_name": "%s", "source_id": 0, "password": "%s"}' "$ADMIN_USERNAME" "$(printf %s "$ADMIN_PASSWORD" | sed 's/["\\]/\\&/g')" |
            api "$ADMIN_USERNAME:$token" "admin/users/$ADMIN_USERNAME" -X PATCH -d @- >/dev/null
          for id in $(api "$ADMIN_USERNAME:$ADMIN_PASSWORD" "users/$ADMIN_USERNAME/tokens" | grep -o '"id":[0-9]*' | cut -d: -f2); do
            api "$ADMIN_USERNAME:$ADMIN_PASSWORD" "users/$ADMIN_USERNAME/tokens/$id" -X DELETE
          done
          kill $! && wait
          rm "$mark-password"
        }
      start: exec gitea web
      signIn: |
        login=$(printf %s "$ADMIN_USERNAME:$ADMIN_PASSWORD" | base64 -w0)
        ask() { echo "Authorization: Basic $login" | curl -fsS -H @- -o /dev/null -D - "http://$HOST/api/v1/$1"; }
        ask admin/users >/dev/null
        ask repos/search | grep -i '^x-total-count' | tr -dc 0-9
      unit: repositories
