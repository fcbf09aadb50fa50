"""`python -m anywhere.launcher.process NAME`: execs one process of the application, as a container runs it.

NAME is web, events, worker, beat, watcher, gate or practice. `prepare` brings the database up to date and exits; with
`--keys` it first generates the keys in ANYWHERE_HOME. `charts` puts the bundled charts into the chart cache and exits.
`connect-k3s` connects the k3s of docker-compose.yml and exits.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from anywhere.launcher import pool
from anywhere.launcher.commands import ListenConfig, commands
from anywhere.launcher.keys import load_keys
from anywhere.launcher.options import TUNNELS
from anywhere.launcher.paths import Home, write_private
from anywhere.lib import env

USAGE = (
    "usage: python -m anywhere.launcher.process "
    "web|events|worker|beat|watcher|gate|practice|charts|connect-k3s|prepare [--keys]"
)


def command_of(arguments: Sequence[str], environment: Mapping[str, str]) -> list[str] | None:
    """Return the command of a process, None when there is none of this name."""
    manage = [sys.executable, "-m", "django"]
    host, port = environment.get("ANYWHERE_HOST", "0.0.0.0"), int(environment.get("ANYWHERE_PORT", "8000"))
    listening = ListenConfig(
        host=host,
        port=port,
        web_host=host,
        web_port=port,
        practice_host=host,
        practice_port=port,
        gate_port=port,
        tunnels_port=port + TUNNELS,
        home=home_of(environment),
    )
    known = {
        "prepare": [*manage, "ensure_ready", "--migrate"],
        "prepare --keys": [*manage, "ensure_ready", "--migrate"],
        "charts": [*manage, "ensure_ready", "--only-charts"],
        "connect-k3s": [sys.executable, "-m", "anywhere.launcher.k3s", "/output/kubeconfig.yaml", "k3s"],
    }
    return (known | commands(listening)).get(" ".join(arguments))


def home_of(environment: Mapping[str, str]) -> Path:
    """Return ANYWHERE_HOME of a container."""
    return Path(environment.get("ANYWHERE_HOME", "/var/lib/anywhere"))


def make_key_files(home: Home) -> None:
    """Write the keys, generated once, as files for ANYWHERE_SECRET_KEY_FILE and ANYWHERE_FIELD_KEYS_FILE."""
    keys = load_keys(home)
    folder = home.path / "keys"
    folder.mkdir(mode=0o700, exist_ok=True)
    write_private(folder / "secret-key", keys.secret_key)
    write_private(folder / "field-keys", keys.field_keys)


def main(arguments: Sequence[str]) -> int:
    """Exec the named process; return 2 when the name is unknown."""
    command = command_of(arguments, os.environ)
    if command is None:
        print(USAGE, file=sys.stderr)
        return 2
    home = Home.of(home_of(os.environ))
    if "--keys" in arguments:
        make_key_files(home)
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
    if size := env.number("ANYWHERE_DATABASE_POOL", 0):
        pool.start(size)
    os.execv(command[0], command)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
