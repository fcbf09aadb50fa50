apiVersion: anywhere/v1
kind: Stack
name: pgadmin
version: 1.0.1
title: pgAdmin
summary: The administration tool for PostgreSQL.
category: databases
rank: 250
keywords: [pgadmin, sql editor, database tool, application]
license: PostgreSQL
maintainer: Anywhere
readme: |
  [pgAdmin](https://www.pgadmin.org) is a web UI for querying and administering PostgreSQL. It keeps its accounts and settings on its volume,
  and writes nothing of its own to the database. The database is already in its list of servers; pgAdmin
  asks for the password, which is on the database's Connect tab. You can add more servers.

  For [more settings](https://www.pgadmin.org/docs/pgadmin4/latest/config_py.html), put Python into the secret `PGADMIN_SETTINGS`.
plans:
  - {name: small, title: Small, summary: "512 MiB of memory, and one database server.", recommended: true}
  - {name: standard, title: Standard, summary: "1 GiB of memory, and three database servers."}
members:
  - {name: db, package: postgresql, title: Database, optional: true}
  - name: app
    package: webapp
    title: pgAdmin
    bindings: [{path: bindings.database, member: db}]
    values:
      image: {registry: docker.io, repository: dpage/pgadmin4, tag: "9.19"}
      user: 5050
      port: 8080
      persistence: {path: /var/lib/pgadmin, size: 2Gi}
      health: {path: /misc/ping, startSeconds: 300}
    application:
      version: "9.19"
      username: admin@example.com
      keepsDataInDatabase: false
      plans:
        small: {resources: {cpu: 100m, memory: 512Mi}}
        standard: {resources: {cpu: 500m, memory: 1Gi}}
      configure: |
        cat >/pgadmin4/config_distro.py <<END
        CA_FILE = "/etc/ssl/certs/ca-certificates.crt"
        HELP_PATH = "../../docs"
        LOG_FILE = "/dev/null"
        UPGRADE_CHECK_ENABLED = False
        ENHANCED_COOKIE_PROTECTION = False  # the address of a client changes behind proxies
        PROXY_X_HOST_COUNT = 1
        DEFAULT_BINARY_PATHS = {"pg": "/usr/local/pgsql-18"}
        $PGADMIN_SETTINGS
        END
      setUp: |
        PGADMIN_SETUP_EMAIL=$ADMIN_USERNAME PGADMIN_SETUP_PASSWORD=$ADMIN_PASSWORD /venv/bin/python3 run_pgadmin.py
        cat >/tmp/servers.json <<END
        {"Servers": {"1": {"Name": "${PGHOST%%.*}", "Group": "Servers", "Host": "$PGHOST", "Port": $PGPORT, "Username": "$PGUSER",
          "MaintenanceDB": "$PGDATABASE", "ConnectionParameters": {"sslmode": "prefer"}}}}
        END
        [ -e "$mark" ] || /venv/bin/python3 setup.py load-servers /tmp/servers.json --user "$ADMIN_USERNAME"
      # Without the binding's variables, libpq cannot give its password to every account of pgAdmin.
      start: |
        unset DATABASE_URL PGHOST PGPORT PGUSER PGPASSWORD PGDATABASE
        exec /venv/bin/gunicorn --bind "0.0.0.0:$PORT" --threads 25 --keep-alive 75 --timeout 86400 --limit-request-line 8190 run_pgadmin:app
      signIn: |
        /venv/bin/python3 - <<'END'
        import os, re, requests
        url, session = f"http://{os.environ['HOST']}", requests.Session()
        token = re.search(r'"csrfToken": "(.+?)"', session.get(f"{url}/login").text)[1]
        login = {"email": os.environ["ADMIN_USERNAME"], "password": os.environ["ADMIN_PASSWORD"], "csrf_token": token}
        session.post(f"{url}/authenticate/login", login)
        token = re.search(r"csrf_token'\] = '(.+?)'", session.get(f"{url}/browser/js/utils.js").text)[1]
        def listed(path): return session.get(f"{url}/browser/{path}", headers={"X-pgA-CSRFToken": token}).json()
        print(sum(len(listed(f"server_group/children/{group['_id']}")["data"]) for group in listed("server_group/nodes/")["data"]))
        END
      unit: servers
