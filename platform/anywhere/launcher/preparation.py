"""Brings the database up to date: migrations, the first administrator, the bundled packages."""

from __future__ import annotations

import hashlib
import hmac
import json
import secrets
import subprocess
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

from anywhere.launcher import errors
from anywhere.launcher.logs import last_lines
from anywhere.launcher.options import Options
from anywhere.launcher.paths import Home, write_private
from anywhere.lib.installation import ROOT, SOURCES, folder_of

STATE = "state.json"


def fingerprint(options: Options, environment: Mapping[str, str], root: Path = ROOT) -> str:
    """Return a hash of all inputs of the preparation; it is keyed, so no password can be guessed from it.

    The keys are inputs too: the preparation checks that they decrypt the stored data.
    """
    digest = hmac.new(environment["ANYWHERE_SECRET_KEY"].encode(), digestmod=hashlib.sha256)
    digest.update(environment["ANYWHERE_FIELD_KEYS"].encode())
    for name, path in _inputs(root):
        digest.update(f"{name}\0".encode())
        digest.update(hashlib.sha256(path.read_bytes()).digest())
    digest.update(f"{options.admin_email}\0{options.admin_password}".encode())
    return digest.hexdigest()


def _inputs(root: Path) -> Iterator[tuple[str, Path]]:
    """Yield the migration and chart files, with names that do not depend on the installation path."""
    for folder in map(folder_of, SOURCES):
        yield from ((str(path.relative_to(folder.parent)), path) for path in sorted(folder.rglob("migrations/*.py")))
    files = sorted(path for path in (root / "helm-charts").rglob("*") if path.is_file())
    yield from ((str(path.relative_to(root)), path) for path in files)


def is_prepared(home: Home, wanted: str) -> bool:
    """Return whether an earlier run completed the preparation with this fingerprint."""
    return home.read_json(STATE).get("prepared") == wanted


def prepare(options: Options, home: Home, environment: Mapping[str, str], wanted: str) -> str | None:
    """Migrate, make the first administrator and publish the bundled packages.

    Return the administrator's password when it was generated now.
    """
    password, generated = options.admin_password, None
    if password is None and not home.admin_password.exists():
        password = generated = secrets.token_urlsafe(12)
        write_private(home.admin_password, password + "\n")
    elif password is None:
        password = home.admin_password.read_text(encoding="utf-8").strip()
    answer = _ensure_ready(
        home, {**environment, "ANYWHERE_ADMIN_EMAIL": options.admin_email, "ANYWHERE_ADMIN_PASSWORD": password}
    )
    if generated and not answer.get("administrator_created"):
        home.admin_password.unlink(missing_ok=True)
        generated = None
    home.write_json(STATE, home.read_json(STATE) | {"prepared": wanted})
    return generated


def _ensure_ready(home: Home, environment: Mapping[str, str]) -> dict[str, object]:
    log = home.logs / "prepare.log"
    with log.open("ab") as file:
        answer = subprocess.run(
            [sys.executable, "-m", "django", "ensure_ready", "--migrate"],
            env=dict(environment),
            cwd=ROOT,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=file,
            text=True,
            check=False,
        )
        file.write(answer.stdout.encode())
    lines = answer.stdout.strip().splitlines()
    if answer.returncode != 0 or not lines:
        last = "\n".join("    " + line for line in last_lines(log, 5))
        raise errors.migration_failed(last, log)
    result = json.loads(lines[-1])
    return result if isinstance(result, dict) else {}
