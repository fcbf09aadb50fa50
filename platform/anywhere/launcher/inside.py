"""`python -m anywhere.launcher.inside ARGUMENTS`: runs `python ARGUMENTS` with the settings of a running portal.

It uses the portal that runs from ANYWHERE_HOME. Use it to run a management command
(`inside -m django changepassword EMAIL`) or one more process (`inside -m services.watcher`).
"""

from __future__ import annotations

import fcntl
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from anywhere.launcher.keys import load_keys
from anywhere.launcher.options import Options, read_options
from anywhere.launcher.paths import Home
from anywhere.launcher.postgres import address
from anywhere.launcher.preparation import STATE
from anywhere.launcher.programs import shared_environment
from anywhere.launcher.valkey import Valkey
from anywhere.lib.installation import ROOT


def is_running(home: Home) -> bool:
    """Return whether a portal runs from the home."""
    try:
        with (home.run / "lock").open() as lock:
            fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except FileNotFoundError:
        return False
    except BlockingIOError:
        return True
    return False


def environment_of(options: Options, home: Home) -> dict[str, str]:
    """Return the environment of the processes that run from the home."""
    keys, ports = load_keys(home), home.read_json(STATE)
    database_url = options.database_url or address(ports["postgres_port"], keys.database_password)
    redis_url = options.redis_url or Valkey(home.valkey, ports["valkey_port"], keys.redis_password).url
    environment = shared_environment(options, home, keys, database_url, redis_url)
    return environment | {"PATH": f"{Path(sys.executable).parent}{os.pathsep}{environment['PATH']}"}


def main(arguments: Sequence[str]) -> int:
    """Exec Python with these arguments; return 1 when no portal is running."""
    options = read_options()
    home = Home(options.home)
    if not is_running(home):
        print(
            f"No portal is running with the data folder {home.path}. Start it, or set ANYWHERE_HOME.", file=sys.stderr
        )
        return 1
    environment = environment_of(options, home)
    os.chdir(ROOT)
    os.execve(sys.executable, [sys.executable, *arguments], environment)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
