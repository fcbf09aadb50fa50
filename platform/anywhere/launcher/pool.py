"""A PgBouncer beside a container's process, whose threads then share a fixed number of database connections."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path

from anywhere.launcher.paths import write_private
from anywhere.lib import env, statements
from anywhere.web.connections import database_settings

START_SECONDS = 30
LOGIN = {"HOST": "host", "PORT": "port", "NAME": "dbname", "USER": "user", "PASSWORD": "password"}
SETTING_OF_OPTION = {
    "connect_timeout": "server_connect_timeout",
    "sslmode": "server_tls_sslmode",
    "sslrootcert": "server_tls_ca_file",
    "sslcert": "server_tls_cert_file",
    "sslkey": "server_tls_key_file",
}
# What libpq reads when the URL does not say. The portal's chart lists the variables too, in _connections.tpl.
DEFAULT_FILES = {"sslrootcert": "root.crt", "sslcert": "postgresql.crt", "sslkey": "postgresql.key"}
OPTION_OF_VARIABLE = {f"PG{name.upper()}": name for name in ("sslmode", *DEFAULT_FILES)}
VARIABLES = {
    *OPTION_OF_VARIABLE, "PGHOST", "PGPORT", "PGUSER", "PGPASSWORD",
    "PGDATABASE", "PGCONNECT_TIMEOUT",  # without effect: the portal always sets both options
    "PGAPPNAME", "PGTZ", "PGCLIENTENCODING",  # PgBouncer passes them on
}  # fmt: skip
SETTINGS = {
    "auth_type": "any",  # it has only a socket, in a private folder
    "pool_mode": "transaction",
    "max_client_conn": 500,
    "query_wait_timeout": 15,
    "server_tls_sslmode": "prefer",  # as libpq
    "server_idle_timeout": 60,
    "server_login_retry": 1,
    "dns_nxdomain_ttl": 1,
    "tcp_user_timeout": 20_000,
    "log_connections": 0,
    "log_disconnections": 0,
    "log_stats": 0,
}


class CannotPool(Exception):
    """PgBouncer would not connect as libpq does; the message names the cause."""


def configuration(url: str, size: int, folder: Path, environment: Mapping[str, str]) -> str:
    """Return pgbouncer.ini for a database's URL. As root, copy its TLS files to where PgBouncer can read them."""
    database = database_settings(url)
    options = _default_options(environment) | database["OPTIONS"]
    unknown = [name for name, value in options.items() if name not in SETTING_OF_OPTION or value == "system"]
    if unknown := unknown + [name for name in environment if name.startswith("PG") and name not in VARIABLES]:
        raise CannotPool(", ".join(unknown))
    login = {name: value for key, name in LOGIN.items() if (value := database[key] or environment.get(f"PG{key}"))}
    if not {"host", "user"} <= login.keys() or "," in login["host"] or not "".join(login.values()).isprintable():
        raise CannotPool("this host or login")
    if "password" not in login and os.path.isfile(Path(environment.get("HOME", "/"), ".pgpass")):
        raise CannotPool("~/.pgpass")
    if options.get("sslmode") == "require" and "sslrootcert" in options:
        options["sslmode"] = "verify-ca"  # as libpq
    for name in DEFAULT_FILES:
        if os.geteuid() == 0 and os.path.isfile(options.get(name, "")):
            options[name] = shutil.copy(options[name], folder / name)
            shutil.chown(options[name], "nobody")
    login["connect_query"] = statements.as_sql(statements.LIMITS)
    target = " ".join("{}='{}'".format(name, value.replace("'", "''")) for name, value in login.items())
    settings = {**SETTINGS, "default_pool_size": size, "unix_socket_dir": folder}
    settings |= {SETTING_OF_OPTION[name]: value for name, value in options.items()}
    return f"[databases]\npool = {target}\n[pgbouncer]\n" + "".join(f"{key} = {settings[key]}\n" for key in settings)


def _default_options(environment: Mapping[str, str]) -> dict[str, str]:
    folder = Path(environment.get("HOME", "/"), ".postgresql")
    files = {name: str(folder / file) for name, file in DEFAULT_FILES.items() if os.path.isfile(folder / file)}
    return files | {name: environment[key] for key, name in OPTION_OF_VARIABLE.items() if environment.get(key)}


def start(size: int) -> None:
    """Start the pool, which ends with the container, and point DATABASE_URL to it; or print why there is none."""
    folder = Path(tempfile.mkdtemp(prefix="pool-"))
    file = folder / "pgbouncer.ini"
    try:
        write_private(file, configuration(env.text("DATABASE_URL"), size, folder, os.environ))
    except CannotPool as cause:
        print(f"Database connections are not pooled, since PgBouncer cannot use {cause}.", file=sys.stderr)
        return
    command = ["pgbouncer", str(file)]
    if os.geteuid() == 0:  # it refuses to run as root
        shutil.chown(folder, "nobody")
        command.append("--user=nobody")
    subprocess.Popen(["sh", "-c", 'while :; do "$@"; sleep 1; done', "pool", *command])
    deadline = time.monotonic() + START_SECONDS
    while not (folder / ".s.PGSQL.6432").exists():
        if time.monotonic() > deadline:
            raise env.BadEnvironment("PgBouncer did not start. Set ANYWHERE_DATABASE_POOL=0 to connect without it.")
        time.sleep(0.05)
    os.environ.pop("DATABASE_URL_FILE", None)
    os.environ["DATABASE_URL"] = f"postgresql://pool@:6432/pool?host={folder}"
