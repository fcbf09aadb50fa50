"""`anywhere up`: runs the portal on this machine, if it is installed along with the CLI."""

from __future__ import annotations

import os
import sys
from importlib.util import find_spec
from pathlib import Path
from typing import Annotated

import typer

from anywhere.cli.lib import errors

LAUNCHER = "anywhere.launcher"
NEEDED = (LAUNCHER, "django", "celery", "granian")  # if any is missing, only the client is installed


def up(
    cluster: Annotated[
        str, typer.Option(metavar="CONTEXT", help="Connect the cluster of this kubeconfig context.")
    ] = "",
    port: Annotated[int, typer.Option(envvar="ANYWHERE_PORT", min=1, max=65532, help="The port to listen on.")] = 8000,
    home: Annotated[
        str, typer.Option(envvar="ANYWHERE_HOME", help="The data folder; by default ~/.local/share/anywhere.")
    ] = "",
    email: Annotated[
        str,
        typer.Option(envvar="ANYWHERE_ADMIN_EMAIL", help="The first administrator; by default admin@anywhere.local."),
    ] = "",
) -> None:
    """Run Anywhere on this machine until Ctrl-C, with an embedded database.

    It signs this command line in, and lists the kubeconfig contexts that --cluster can connect.
    """
    missing = [name for name in NEEDED if find_spec(name) is None]
    if missing:
        raise errors.portal_not_installed(missing[0])
    folder = str(Path(home).expanduser().absolute()) if home else ""
    given = {"ANYWHERE_PORT": str(port), "ANYWHERE_HOME": folder, "ANYWHERE_ADMIN_EMAIL": email}
    os.environ.update({name: value for name, value in given.items() if value})
    sys.stdout.flush()
    # -P: do not import a `services` or `catalog` folder from the user's working directory.
    os.execv(sys.executable, [sys.executable, "-P", "-m", LAUNCHER, "--welcome", f"--cluster={cluster}"])
