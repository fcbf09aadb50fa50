"""One run of Anywhere, from the startup checks to a clean shutdown."""

from __future__ import annotations

import fcntl
import os
import signal
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager

from anywhere.launcher import errors, kernel
from anywhere.launcher.data_folder import in_use
from anywhere.launcher.keys import Keys, load_keys
from anywhere.launcher.logs import last_lines
from anywhere.launcher.options import GATE, PRACTICE, TUNNELS, WEB, Options
from anywhere.launcher.paths import Home
from anywhere.launcher.ports import free_port, is_free
from anywhere.launcher.postgres import Postgres, embedded_postgres
from anywhere.launcher.preparation import STATE, fingerprint, is_prepared, prepare
from anywhere.launcher.program import MARK
from anywhere.launcher.programs import application_programs, copy_browser_app, shared_environment
from anywhere.launcher.readiness import missing_for_ready
from anywhere.launcher.screen import report, step
from anywhere.launcher.supervisor import CRASH_LOOP_EXITS, Supervisor
from anywhere.launcher.valkey import Valkey
from anywhere.lib.installation import has_practice

PREPARATION = "Database, first administrator, bundled packages"
READY_WITHIN = 120.0


def run(options: Options, when_ready: Sequence[str] = ()) -> int:
    """Start everything, announce readiness and supervise until asked to stop; return 0 after a clean shutdown.

    `when_ready` is a command to run after the announcement.
    """
    started = time.monotonic()
    home = Home.of(options.home)
    with single_instance(home), ExitStack() as held:
        end_leftovers(home)
        check_ports(options)
        keys = load_keys(home, required_keys(options, home))
        copy_browser_app(home)
        supervisor = Supervisor(home.logs, report)
        supervisor.listen()
        try:
            database_url, redis_url, is_new = start_databases(options, home, keys, supervisor, held)
            environment = shared_environment(options, home, keys, database_url, redis_url)
            if is_new and options.database_url is None:
                start_early(options, home, environment, supervisor)
            new_password = prepare_if_needed(options, home, environment, is_new)
            start_application(options, home, environment, supervisor)
            if not supervisor.stopping:
                announce(options, home, new_password, time.monotonic() - started)
            if when_ready and not supervisor.stopping:
                supervisor.run_once(when_ready)
            while not supervisor.stopping:
                supervisor.wait(supervisor.next_wake())
        finally:
            stop(supervisor)
    return 0


@contextmanager
def single_instance(home: Home) -> Iterator[None]:
    """Hold the home's lock; raise CannotStart when another run holds it."""
    with (home.run / "lock").open("a+") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            lock.seek(0)
            raise errors.already_running(home.path, lock.read().strip()) from None
        lock.truncate(0)
        lock.write(str(os.getpid()))
        lock.flush()
        yield


def required_keys(options: Options, home: Home, given: Mapping[str, str] = os.environ) -> set[str]:
    """Return the names of the secrets that the data of this home needs, none at the first start.

    Raise CannotStart when the embedded database has disappeared: creating an empty one would look like a
    first start.
    """
    kept = home.read_json(STATE)
    database = home.postgres
    has_data = database.is_symlink() or (database / "data" / "PG_VERSION").exists()
    if options.database_url is None and kept.get("postgres_port") and not has_data:
        raise errors.database_missing(database)
    is_first = not has_data if options.database_url is None else not kept.get("prepared")
    if is_first:
        return set()
    needed = set() if given.get("ANYWHERE_FIELD_KEYS") or given.get("ANYWHERE_FIELD_KEYS_FILE") else {"field_keys"}
    return needed | ({"database_password"} if options.database_url is None else set())


def end_leftovers(home: Home) -> None:
    """Kill processes left over from an earlier run; let its database server shut down cleanly."""
    for pid in kernel.processes_marked(MARK, str(home.path)):
        kernel.kill(pid, signal.SIGINT if kernel.name_of(pid) == "postgres" else signal.SIGKILL)


def check_ports(options: Options) -> None:
    """Raise CannotStart when a port that this run needs is in use."""
    wanted = {options.port: options.host, options.port + GATE: options.host}
    wanted |= {options.port + distance: "127.0.0.1" for distance in (WEB, TUNNELS)}
    if has_practice():
        wanted[options.port + PRACTICE] = "127.0.0.1"
    for port, host in wanted.items():
        if not is_free(port, host):
            raise errors.port_taken(port, options.port + 100)


def start_databases(
    options: Options, home: Home, keys: Keys, supervisor: Supervisor, held: ExitStack
) -> tuple[str, str, bool]:
    """Start the servers that have no configured URL; return both URLs and whether the database is new or external.

    `held` keeps the data folder's lock for the duration of the run.
    """
    database_url, redis_url, is_new = options.database_url, options.redis_url, options.database_url is not None
    kept = home.read_json(STATE)
    server: Postgres | None = None
    cache: Valkey | None = None
    if redis_url is None:
        cache = Valkey(home.valkey, free_port(kept.get("valkey_port")), keys.redis_password)
        cache.end_leftover()
        supervisor.start(cache.program(str(home.path)))
        redis_url = cache.url
    if database_url is None:
        with step("PostgreSQL"):
            server = embedded_postgres(
                home.postgres, free_port(kept.get("postgres_port")), keys.database_password, report=report
            )
            held.enter_context(in_use(server.folder))
            server.clear_stale_lock()
            is_new = server.initialise()
            child = supervisor.start(server.program(str(home.path)))
            server.wait_until_ready(child.is_alive)
            database_url = server.url
    if cache is not None:
        with step("Valkey"):
            cache.wait_until_ready(supervisor.children["valkey"].is_alive)
    ports = {"postgres_port": server and server.port, "valkey_port": cache and cache.port}
    home.write_json(STATE, kept | {name: port for name, port in ports.items() if port})
    return database_url, redis_url, is_new


def start_early(options: Options, home: Home, environment: dict[str, str], supervisor: Supervisor) -> None:
    """Let web and the worker load their code while an empty database is prepared.

    They get nothing to do meanwhile: requests come through the process `events`, and tasks from `beat`.
    """
    for program in application_programs(options, home, environment):
        if program.name in ("web", "worker"):
            supervisor.start(program)


def prepare_if_needed(options: Options, home: Home, environment: dict[str, str], must: bool) -> str | None:
    """Run the preparation when the database is new or external, or an input of the preparation has changed.

    Return the administrator's password when it was generated now.
    """
    wanted = fingerprint(options, environment)
    if not must and is_prepared(home, wanted):
        return None
    with step(PREPARATION):
        return prepare(options, home, environment, wanted)


def start_application(options: Options, home: Home, environment: dict[str, str], supervisor: Supervisor) -> None:
    """Start the essential processes, wait until /readyz passes, then start the rest."""
    programs = application_programs(options, home, environment)
    with step(", ".join(program.name for program in programs).capitalize()):
        for program in programs:
            if not program.waits_for_ready and program.name not in supervisor.children:
                supervisor.start(program)
        wait_until_ready(options, supervisor)
        for program in programs:
            if program.waits_for_ready and not supervisor.stopping:
                supervisor.start(program)


def wait_until_ready(options: Options, supervisor: Supervisor) -> None:
    """Wait until the portal is ready or a stop is requested; raise CannotStart when it will not become ready."""
    deadline = time.monotonic() + READY_WITHIN
    while not supervisor.stopping:
        missing = missing_for_ready(options.port)
        if not missing:
            return
        for child in supervisor.children.values():
            if child.quick_ends >= CRASH_LOOP_EXITS:
                lines = "\n".join("    " + line for line in last_lines(child.log))
                raise errors.program_ending(child.program.name, lines, child.log)
        if time.monotonic() > deadline:
            raise errors.not_ready(READY_WITHIN, missing, supervisor.logs)
        supervisor.wait(0.1)


def announce(options: Options, home: Home, new_password: str | None, seconds: float) -> None:
    """Say that Anywhere is ready and how to sign in."""
    report(f"Anywhere is ready at {options.address}")
    if new_password and "JOURNAL_STREAM" not in os.environ:  # under systemd, the output is a log
        report(f"Sign in as {options.admin_email} with the password {new_password} (saved in {home.admin_password}).")
    elif options.admin_password:
        report(f"Sign in as {options.admin_email} with the password from ANYWHERE_ADMIN_PASSWORD.")
    elif home.admin_password.exists():
        report(f"Sign in as {options.admin_email}; the initial password is in {home.admin_password}.")
    report(f"Started in {seconds:.1f} s. Logs are in {home.logs}. Ctrl-C stops everything.")


def stop(supervisor: Supervisor) -> None:
    """Stop everything, and say so when something was running."""
    if not any(child.is_alive() for child in supervisor.children.values()):
        return
    started = time.monotonic()
    killed = supervisor.stop_all()
    extra = f"; {', '.join(killed)} had to be killed" if killed else ""
    report(f"Anywhere has stopped ({time.monotonic() - started:.1f} s{extra}).")
