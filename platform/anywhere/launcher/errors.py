"""Errors that keep Anywhere from starting, each with its cause and remedy."""

from __future__ import annotations

from collections.abc import Sequence
from difflib import get_close_matches
from pathlib import Path

MOST_NAMED = 10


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
    return CannotStart(
        f"ANYWHERE_ADMIN_PASSWORD is shorter than {least} characters.",
        "Set a longer password, or unset it to have one generated.",
    )


def port_taken(port: int, other: int) -> CannotStart:
    """Return the error for a port in use, suggesting another port."""
    return CannotStart(
        f"port {port} is in use by another program.",
        f"Stop that program, or choose other ports, such as ANYWHERE_PORT={other}",
    )


# kubeconfig contexts


def some_of(names: Sequence[str]) -> str:
    """Return the first names, and how many more there are."""
    more = f" and {len(names) - MOST_NAMED} more" if len(names) > MOST_NAMED else ""
    return ", ".join(names[:MOST_NAMED]) + more


def unknown_context(name: str, known: Sequence[str], problems: Sequence[str]) -> CannotStart:
    """Return the error for a context that no readable kubeconfig has; similar names come first."""
    what = "\n".join([f"there is no kubeconfig context {name!r}.", *problems])
    if not known:
        return CannotStart(what, "Set KUBECONFIG to a valid kubeconfig, or start without a cluster.")
    similar = [one for one in known if name in one] + get_close_matches(name, known)
    return CannotStart(what, f"Choose one of these: {some_of([*dict.fromkeys([*similar, *known])])}")


def context_without_server(name: str, cluster: str) -> CannotStart:
    """Return the error for a context whose cluster entry is missing or empty."""
    return CannotStart(
        f"the context {name!r} refers to the cluster {cluster!r}, for which the kubeconfig has no server.",
        "Correct the kubeconfig, or choose another context.",
    )


def context_redacted(name: str) -> CannotStart:
    """Return the error for a kubeconfig that was printed without its secrets."""
    return CannotStart(
        f"the context {name!r} has DATA+OMITTED in place of its certificates.",
        "Export the kubeconfig again with: kubectl config view --raw --flatten",
    )


# the home


def already_running(home: Path, process: str) -> CannotStart:
    """Return the error for a home from which another process runs."""
    return CannotStart(
        f"it is already running with the data folder {home} (process {process or 'unknown'}).",
        "Use that portal, stop it with Ctrl-C, or set ANYWHERE_HOME and ANYWHERE_PORT for a second portal.",
    )


def damaged_file(path: Path, hint: str) -> CannotStart:
    """Return the error for an unreadable file in the home; `hint` says what the file is for."""
    return CannotStart(f"{path} is empty or damaged.", f"Restore it from a backup. {hint}".rstrip())


def keys_missing(names: Sequence[str], path: Path) -> CannotStart:
    """Return the error for keys without which the stored data cannot be decrypted."""
    return CannotStart(
        f"{' and '.join(names)} {'is' if len(names) == 1 else 'are'} missing from {path}, "
        "and the stored data cannot be read without it.",
        "Restore secrets.json from a backup, or set ANYWHERE_HOME to an empty folder to start over.",
    )


def database_missing(database: Path) -> CannotStart:
    """Return the error for a home that was used before and has no database now."""
    return CannotStart(
        f"the database is missing: {database} has no data, although this data folder has been used before.",
        f"Restore {database} from a backup, or set ANYWHERE_HOME to an empty folder to start over.",
    )


def database_not_copied(folder: Path, target: Path) -> CannotStart:
    """Return the error for a home that was copied without the database its symlink points to."""
    return CannotStart(
        f"the database is missing: {folder} is a link to {target}, which does not exist.",
        f"The data folder was copied without its database: replace {folder} with a copy of {target}.",
    )


def database_shared(folder: Path, target: Path) -> CannotStart:
    """Return the error for a copied home whose symlink points to the original's database."""
    return CannotStart(
        f"{folder} is a link to {target}, the database of the data folder that this one was copied or moved from.",
        f"Stop the other portal, then copy its database: rm {folder} && cp -a {target} {folder}",
    )


def database_in_use(folder: Path) -> CannotStart:
    """Return the error for a database that another process has open."""
    return CannotStart(
        f"another process is using the database in {folder}.",
        "Stop that portal. To run both, copy its data folder while it is stopped, and start the copy.",
    )


# the programs


def postgres_password_refused(data: Path, folder: Path) -> CannotStart:
    """Return the error for a database that was made with another password."""
    return CannotStart(
        f"PostgreSQL rejects the password saved for {data}.",
        f"Restore the secrets.json that belongs to it, or move {folder} away to start with an empty database.",
    )


def postgres_not_starting(data: Path) -> CannotStart:
    """Return the error for a PostgreSQL that ended before it was ready."""
    return CannotStart(
        "PostgreSQL failed to start.", f"See logs/postgresql.log in the data folder; the data is in {data}."
    )


def postgres_command_failed(command: str, last: str, folder: Path) -> CannotStart:
    """Return the error for a failed PostgreSQL command, with the end of its output."""
    return CannotStart(f"PostgreSQL's {command} failed: {last}", f"Check {folder}.")


def postgres_not_bundled() -> CannotStart:
    """Return the error for a system for which no PostgreSQL is bundled."""
    return CannotStart("No PostgreSQL is bundled for this system.", "Set DATABASE_URL to your own server.")


def valkey_not_starting(folder: Path) -> CannotStart:
    """Return the error for a Valkey that ended before it was ready."""
    return CannotStart("Valkey failed to start.", f"See logs/valkey.log in the data folder; the data is in {folder}.")


def valkey_password_refused() -> CannotStart:
    """Return the error for another server on Valkey's port."""
    return CannotStart("Valkey rejects its password.", "Stop the other server that uses its port.")


def valkey_not_bundled() -> CannotStart:
    """Return the error for a system for which no Valkey is bundled."""
    return CannotStart("No Valkey is bundled for this system.", "Set REDIS_URL to your own Redis or Valkey.")


def migration_failed(last: str, log: Path) -> CannotStart:
    """Return the error for a failure to migrate the database or create its initial data."""
    return CannotStart(f"the database could not be migrated.\n{last}", f"See {log}.")


def helm_missing(what: str, output: str, do: str) -> CannotStart:
    """Return the error for a failure to obtain Helm."""
    return CannotStart(f"Helm is missing: {what}.\n{output}".rstrip(), do)


def program_ending(name: str, lines: str, log: Path) -> CannotStart:
    """Return the error for a program that exits each time it is started."""
    return CannotStart(f"{name} keeps exiting.\n{lines}", f"See {log}.")


def not_ready(seconds: float, missing: Sequence[str], logs: Path) -> CannotStart:
    """Return the error for a portal that did not become ready."""
    return CannotStart(f"not ready after {seconds:.0f} s: {'; '.join(missing)}.", f"See the logs in {logs}.")
