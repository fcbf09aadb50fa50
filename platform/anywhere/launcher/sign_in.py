"""Signs the command line of this machine in to the portal that has just started."""

from __future__ import annotations

import os
import socket
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path

from anywhere.cli.lib import config
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import REFUSED, CliError
from anywhere.launcher.options import Options
from anywhere.launcher.paths import Home

OWN_FILE = "cli.json"  # in the home, where the usual file belongs to another portal


@dataclass(frozen=True)
class CliSignIn:
    """A working sign-in, and the file that has it."""

    client: Client
    file: Path


def saved(options: Options, home: Home) -> CliSignIn | None:
    """Return a saved sign-in that this portal accepts."""
    for file in (config.path(), home.path / OWN_FILE):
        stored = config.read(file)
        if stored.token and _is_ours(stored.server, options):
            client = Client(config.Config(options.address, stored.token, stored.organization))
            try:
                client.get("account/")
            except CliError as error:
                if error.exit_code != REFUSED:
                    raise
            else:
                return CliSignIn(client, file)
    return None


def with_password(options: Options, home: Home) -> CliSignIn:
    """Sign in with the first administrator's initial password and save the token; raise CliError when that fails."""
    password = options.admin_password
    if password is None and home.admin_password.exists():
        password = home.admin_password.read_text(encoding="utf-8").strip()
    if not password:
        raise CliError("The administrator's password is not known")
    fresh = config.Config(options.address)
    body = {"email": options.admin_email, "password": password, "name": f"anywhere on {socket.gethostname()}"[:80]}
    fresh.token = Client(fresh).post("auth/tokens/", body)["token"]
    client = Client(fresh)
    fresh.organization = next((one["slug"] for one in client.get("account/")["organizations"]), "")
    former = config.read(config.path())
    if not former.token or _is_ours(former.server, options):
        with suppress(OSError):
            return CliSignIn(client, config.save(fresh))
    return CliSignIn(client, config.write(home.path / OWN_FILE, asdict(fresh)))


def _is_ours(server: str, options: Options) -> bool:
    public = os.environ.get("ANYWHERE_PUBLIC_URL", options.address).rstrip("/")
    return server.rstrip("/") in (options.address, f"http://localhost:{options.port}", public)
