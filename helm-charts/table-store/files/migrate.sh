#!/bin/bash
# Writes the server's configuration, then creates or migrates its databases.
set -euo pipefail
umask 077
uri=$(</bindings/postgresql/uri)
cat >/tmp/extenddb.toml <<END
[server]
bind_addr = "0.0.0.0"
port = 18443
region = "$REGION"
[server.tls]
cert_path = "/tmp/tls.crt"
key_path = "/tmp/tls.key"
[storage]
backend = "postgres"
[storage.postgres]
connection_string = "${uri%/*}/${DATABASE}_catalog"
pool_size = $POOL_SIZE
[auth]
provider = "builtin"
END

export EXTENDDB_PG_PASSWORD
EXTENDDB_PG_PASSWORD=$(</bindings/postgresql/password)
[ -e /tmp/new ] || exec extenddb migrate --config /tmp/extenddb.toml --pg-user "$PGUSER" --yes
EXTENDDB_APP_PASSWORD=$EXTENDDB_PG_PASSWORD EXTENDDB_ADMIN_USER=admin EXTENDDB_ADMIN_PASSWORD=$(</auth/admin-password) \
  extenddb init --config /tmp/generated.toml --pg-host "$PGHOST" --pg-port "$PGPORT" --pg-user "$PGUSER" --extenddb-user "$PGUSER" \
  --data-db "$DATABASE" --catalog-db "${DATABASE}_catalog" || { echo "The databases could not be created. Retry, or delete this pod, to begin again."; exit 1; }
