"""Errors that keep Anywhere from starting, each with its cause and remedy."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path


class CannotStart(Exception):
    """Aborts startup; carries what happened and what to do."""

    def __init__(self, what: str, do: str) -> None:
        super().__init__(what)
        self.what, self.do = what, do


# options


def invalid_port(text: str, highest: int) -> CannotStart:
    """Return the error for a port that is not a number, or is too high for the ports that follow it."""
    return CannotStart(f"ANYWHERE_PORT is {text!r}.", f"Set a number from 1 to {highest}.")


def short_password(least: int) -> CannotStart:
    """Return the error for a first password that the portal would refuse."""
    return CannotStart(f"ANYWHERE_ADMIN_PASSWORD is shorter than {least} characters.", "Set a longer one, or none.")


def port_taken(port: int, other: int) -> CannotStart:
    """Return the error for a port in use, suggesting another port."""
    return CannotStart(
        f"port {port} is in use by another program.",
        f"Stop that program, or choose other ports, such as ANYWHERE_PORT={other}",
    )


# the home


def already_running(home: Path, process: str) -> CannotStart:
    """Return the error for a home from which another process runs."""
    return CannotStart(
        f"it already runs from {home} (process {process or 'unknown'}).",
        "Use that one, stop it with Ctrl-C, or set ANYWHERE_HOME and ANYWHERE_PORT for a second one.",
    )


def damaged_file(path: Path, hint: str) -> CannotStart:
    """Return the error for an unreadable file in the home; `hint` says what the file is for."""
    return CannotStart(f"{path} is empty or damaged.", f"Restore it from a copy. {hint}".rstrip())


def keys_missing(names: Sequence[str], path: Path) -> CannotStart:
    """Return the error for keys without which the stored data cannot be decrypted."""
    return CannotStart(
        f"{' and '.join(names)} {'is' if len(names) == 1 else 'are'} missing in {path}, "
        "and the data of this home is encrypted with it.",
        "Restore the secrets.json of this home, or set ANYWHERE_HOME to an empty folder for a new start.",
    )


def database_missing(database: Path) -> CannotStart:
    """Return the error for a home that was used before and has no database now."""
    return CannotStart(
        f"the database of this home is missing: {database} has no data, although Anywhere ran from here before.",
        f"Restore {database} from a copy of the home, or set ANYWHERE_HOME to an empty folder for a new start.",
    )


def database_not_copied(folder: Path, target: Path) -> CannotStart:
    """Return the error for a home that was copied without the database its symlink points to."""
    return CannotStart(
        f"the database of this home is missing: {folder} leads to {target}, which does not exist.",
        f"The home was copied without its database: replace {folder} by a copy of {target}.",
    )


def database_shared(folder: Path, target: Path) -> CannotStart:
    """Return the error for a copied home whose symlink points to the original's database."""
    return CannotStart(
        f"{folder} leads to {target}, the database of the home that this one was copied or moved from.",
        f"Stop the other one, then give this home a database of its own: rm {folder} && cp -a {target} {folder}",
    )


def database_in_use(folder: Path) -> CannotStart:
    """Return the error for a database that another process has open."""
    return CannotStart(
        f"another process uses the database in {folder}.",
        "Stop that one, or copy its home while it is stopped and start the copy.",
    )


# the programs


def postgres_password_refused(data: Path, folder: Path) -> CannotStart:
    """Return the error for a database that was made with another password."""
    return CannotStart(
        f"PostgreSQL refuses the password kept for {data}.",
        f"Restore the secrets.json that belongs to it, or move {folder} away to start empty.",
    )


def postgres_not_starting(data: Path) -> CannotStart:
    """Return the error for a PostgreSQL that ended before it was ready."""
    return CannotStart("PostgreSQL does not start.", f"Read its log; the data is in {data}.")


def postgres_command_failed(command: str, last: str, folder: Path) -> CannotStart:
    """Return the error for a failed PostgreSQL command, with the end of its output."""
    return CannotStart(f"PostgreSQL's {command} failed: {last}", f"Check {folder}.")


def postgres_not_bundled() -> CannotStart:
    """Return the error for a system for which no PostgreSQL is bundled."""
    return CannotStart("No PostgreSQL is bundled for this system.", "Set DATABASE_URL to a server of your own.")


def valkey_not_starting(folder: Path) -> CannotStart:
    """Return the error for a Valkey that ended before it was ready."""
    return CannotStart("Valkey does not start.", f"Read its log in {folder}.")


def valkey_password_refused() -> CannotStart:
    """Return the error for another server on Valkey's port."""
    return CannotStart("Valkey refuses its password.", "Stop the other server that uses its port.")


def valkey_not_bundled() -> CannotStart:
    """Return the error for a system for which no Valkey is bundled."""
    return CannotStart("No Valkey is bundled for this system.", "Set REDIS_URL to a Redis or Valkey of your own.")


def migration_failed(last: str, log: Path) -> CannotStart:
    """Return the error for a failure to migrate the database or create its initial data."""
    return CannotStart(f"the database could not be migrated.\n{last}", f"Read {log}.")


def helm_missing(what: str, output: str, do: str) -> CannotStart:
    """Return the error for a failure to obtain Helm."""
    return CannotStart(f"Helm is missing: {what}.\n{output}".rstrip(), do)


def program_ending(name: str, lines: str, log: Path) -> CannotStart:
    """Return the error for a program that exits each time it is started."""
    return CannotStart(f"{name} keeps exiting.\n{lines}", f"Read {log}.")


def not_ready(seconds: float, missing: Sequence[str], logs: Path) -> CannotStart:
    """Return the error for a portal that did not become ready."""
    return CannotStart(f"not ready after {seconds:.0f} s: {'; '.join(missing)}.", f"Read {logs}.")
