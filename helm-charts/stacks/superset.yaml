apiVersion: anywhere/v1
kind: Stack
name: superset
version: 1.0.1
title: Apache Superset
summary: Dashboards and charts over SQL databases.
category: compute
rank: 230
keywords: [superset, bi, business intelligence, dashboards, charts, analytics, sql, application]
license: Apache-2.0
maintainer: Anywhere
readme: |
  [Superset](https://superset.apache.org) explores SQL databases and turns queries into charts and dashboards.
  It keeps its dashboards in a PostgreSQL database of its own. Add the databases that it reads under
  *Settings, Database Connections*. The image is the variant `dev`, since the plain one has no driver for PostgreSQL.

  Its web UI reports its version to Scarf with a tracking pixel. There are no Celery workers, so no scheduled reports and no asynchronous queries. For
  [more settings](https://superset.apache.org/docs/configuration/configuring-superset), put Python into the secret `SUPERSET_SETTINGS`.
plans:
  - {name: small, title: Small, summary: "1 GiB of memory, and one database server.", recommended: true}
  - {name: standard, title: Standard, summary: "4 GiB of memory, and three database servers."}
members:
  - {name: db, package: postgresql, title: Database, optional: true}
  - name: app
    package: webapp
    title: Superset
    bindings: [{path: bindings.database, member: db}]
    values:
      image: {registry: docker.io, repository: apache/superset, tag: 6.1.0-dev}
      port: 8088
      persistence: {path: /app/superset_home, size: 1Gi}
      health: {path: /health, startSeconds: 600}
      env: {SUPERSET_CONFIG_PATH: /tmp/superset_config.py}
    application:
      version: 6.1.0
      username: admin
      secrets: [SUPERSET_SECRET_KEY]
      plans:
        small: {resources: {cpu: 250m, memory: 1Gi}}
        standard: {resources: {cpu: "1", memory: 4Gi}, env: {WEB_CONCURRENCY: "4"}}
      configure: |
        cat >"$SUPERSET_CONFIG_PATH" <<END
        import os
        SQLALCHEMY_DATABASE_URI = "postgresql+psycopg2://" + os.environ["DATABASE_URL"].partition("://")[2]
        SQLALCHEMY_ENGINE_OPTIONS = {"pool_pre_ping": True}
        ENABLE_PROXY_FIX = True
        PROXY_FIX_CONFIG = {"x_for": 1, "x_proto": 1, "x_host": 1}
        $SUPERSET_SETTINGS
        END
      setUp: |
        superset db upgrade
        superset init
        [ -e "$mark" ] || printf '%s\n' "$ADMIN_PASSWORD" "$ADMIN_PASSWORD" |
          superset fab create-admin --username "$ADMIN_USERNAME" --firstname Superset --lastname Administrator --email admin@example.com
      start: exec gunicorn --bind "0.0.0.0:$PORT" --worker-class gthread --threads 20 --keep-alive 75 --timeout 120 "superset.app:create_app()"
      signIn: |
        python - <<'END'
        import os, requests
        api = f"http://{os.environ['HOST']}/api/v1"
        login = {"username": os.environ["ADMIN_USERNAME"], "password": os.environ["ADMIN_PASSWORD"], "provider": "db"}
        token = requests.post(f"{api}/security/login", json=login, timeout=60).json()["access_token"]
        print(requests.get(f"{api}/dashboard/", headers={"Authorization": f"Bearer {token}"}, timeout=60).json()["count"])
        END
      unit: dashboards
