apiVersion: anywhere/v1
kind: Stack
name: airflow
version: 1.1.0
title: Apache Airflow
summary: Scheduled workflows, written in Python.
category: compute
rank: 240
keywords: [airflow, workflows, dag, scheduler, orchestration, etl, application]
license: Apache-2.0
maintainer: Anywhere
readme: |
  [Airflow](https://airflow.apache.org) schedules and monitors data pipelines that you write in Python. It keeps its runs, connections and
  variables in PostgreSQL, and the logs of tasks on its volume. Tasks run in its own pod.

  Add each DAG as a configuration file below `/opt/airflow/dags`, or name a
  [Git bundle](https://airflow.apache.org/docs/apache-airflow/stable/administration-and-deployment/dag-bundles.html). That and all other
  settings are `AIRFLOW__` variables. A test restore or a copy starts no scheduler, so it runs no task.
plans:
  - {name: small, title: Small, summary: "2 GiB of memory, 4 tasks at once, and one database server.", recommended: true}
  - {name: standard, title: Standard, summary: "6 GiB of memory, 16 tasks at once, and three database servers."}
members:
  - {name: db, package: postgresql, title: Database, optional: true}
  - name: app
    package: webapp
    title: Airflow
    bindings: [{path: bindings.database, member: db}]
    values:
      image: {registry: docker.io, repository: apache/airflow, tag: 3.4.0}
      user: 50000
      port: 8080
      persistence: {path: /opt/airflow/logs}
      health: {path: /api/v2/monitor/health, startSeconds: 600}
      env:
        PYTHONUSERBASE: /home/airflow/.local  # where the image has Airflow; HOME is /tmp
        AIRFLOW__CORE__AUTH_MANAGER: airflow.providers.fab.auth_manager.fab_auth_manager.FabAuthManager
        AIRFLOW__CORE__LOAD_EXAMPLES: "false"
        AIRFLOW__CORE__EXECUTION_API_SERVER_URL: http://localhost:8080/execution/
        AIRFLOW__FAB__ENABLE_PROXY_FIX: "true"
        FORWARDED_ALLOW_IPS: "*"
    application:
      version: 3.4.0
      username: admin
      hasScheduledWork: true
      secrets: [FERNET_SEED, AIRFLOW__API_AUTH__JWT_SECRET, AIRFLOW__API__SECRET_KEY]
      plans:
        small: {resources: {cpu: 500m, memory: 2Gi}, env: {AIRFLOW__CORE__PARALLELISM: "4"}}
        standard: {resources: {cpu: "2", memory: 6Gi}, env: {AIRFLOW__CORE__PARALLELISM: "16"}, persistence: {size: 20Gi}}
      # The first two lines are duties of the image's entrypoint, which does not run.
      configure: |
        export LD_PRELOAD="${LD_PRELOAD:-libstdc++.so.6}"
        umask 0002
        export AIRFLOW__DATABASE__SQL_ALCHEMY_CONN="postgresql+psycopg://${DATABASE_URL#*://}"
        export AIRFLOW__CORE__FERNET_KEY="${AIRFLOW__CORE__FERNET_KEY:-$(printf %.43s= "$FERNET_SEED")}"
        [ -z "$ANYWHERE_APP_URL" ] || export AIRFLOW__API__BASE_URL="$ANYWHERE_APP_URL"
      setUp: |
        airflow db migrate
        [ -e "$mark" ] || printf '%s\n' "$ADMIN_PASSWORD" "$ADMIN_PASSWORD" |
          airflow users create --username "$ADMIN_USERNAME" --firstname Airflow --lastname Administrator --role Admin --email admin@example.com
      # When one of the processes ends, the container restarts.
      start: |
        exec bash -c 'airflow api-server --proxy-headers &
          [ "$ANYWHERE_PAUSED" ] || for part in scheduler dag-processor triggerer; do airflow $part & done
          wait -n; exit 1'
      # The status of this page is 200 whatever it says.
      probe: |
        python - <<'END'
        import json, os, sys, urllib.request
        found = json.load(urllib.request.urlopen("http://localhost:8080/api/v2/monitor/health"))
        for part in ("metadatabase", *(() if os.environ.get("ANYWHERE_PAUSED") else ("scheduler", "dag_processor"))):
            if found[part]["status"] != "healthy":
                sys.exit(f"Airflow's {part} is not healthy.")
        END
      signIn: |
        python - <<'END'
        import os, requests
        url, login = f"http://{os.environ['HOST']}", {"username": os.environ["ADMIN_USERNAME"], "password": os.environ["ADMIN_PASSWORD"]}
        token = requests.post(f"{url}/auth/token", json=login, timeout=60).json()["access_token"]
        print(requests.get(f"{url}/api/v2/dags/~/dagRuns", headers={"Authorization": f"Bearer {token}"}, timeout=60).json()["total_entries"])
        END
      unit: runs
