"""What a plan means for one service, in rows and sentences for people."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from anywhere.kubernetes.objects import mapping_at, mappings_at, text_at, value_at
from services.builds.rules.planning import gaps
from services.builds.rules.planning.plan import SETTINGS, BuildPlan, Pick, WantedVariable
from services.builds.rules.planning.tree import BadSource

_LANGUAGES = {
    "dockerfile": "Dockerfile", "python": "Python", "node": "Node.js", "go": "Go", "java": "Java",
    "ruby": "Ruby", "static": "Static files", "site": "Static files, built by Node.js",
}  # fmt: skip
_LOCAL_SERVER = re.compile(
    r"\b(uvicorn|daphne|hypercorn|flask run|runserver)( |$)(?!.*(0:|0\.0\.0\.0|::|HOST|--config))"
    r"|(--host|--bind|-b)[ =](localhost|127\.0\.0\.1)"
)
_SERVICES = {"database": "PostgreSQL", "cache": "Valkey or Redis", "kafka": "Kafka"}
_ADDRESSES = {"database": "DATABASE_URL", "cache": "REDIS_URL"}
MOST_LEFT_OUT = 100  # keys of one file


@dataclass(frozen=True)
class PlanRow:
    """One choice. `setting` is the path of the value that changes it."""

    title: str
    value: str
    file: str
    setting: str


def processes(plan: BuildPlan) -> dict[str, Pick]:
    """Return the commands for the chart, with the migration where no release command is named."""
    migration = Pick(f'[ -z "$DATABASE_URL" ] || {plan.migration.value}', plan.migration.file)
    return {"release": migration, **plan.processes} if plan.migration else plan.processes


def require_start(plan: BuildPlan, values: Mapping[str, Any]) -> None:
    """Raise BadSource for an app that would be built and then have nothing to run."""
    is_own = plan.builder.value in ("dockerfile", "static", "site", "script")
    if _is_app(values) and not (is_own or "web" in plan.processes or text_at(values, "command").strip()):
        way = "Add the line `web: COMMAND` to a file Procfile, or set the start command (--command)."
        raise BadSource(f"This is {_LANGUAGES[plan.builder.value]}, but no file says how it starts. {way}")


def _is_app(values: Mapping[str, Any]) -> bool:
    return "release" in values  # a job has none, and no port


def lets_any_host_in(name: str, wanted: WantedVariable, values: Mapping[str, Any]) -> bool:
    """Return whether a variable allows every host, while requests reach the app without an Ingress that checks it."""
    is_open = text_at(values, "service", "type") in ("NodePort", "LoadBalancer")
    return is_open and name.endswith("ALLOWED_HOSTS") and wanted.value == "*"


def rows(plan: BuildPlan, values: Mapping[str, Any]) -> list[PlanRow]:
    """Return the choices that apply with these merged values."""

    def own(*path: str) -> Pick:
        return Pick(str(value_at(values, *path) or ""), SETTINGS)

    language = f"{_LANGUAGES.get(plan.builder.value, '')} {plan.version.value}".strip()
    assets, commands = plan.assets or BuildPlan(Pick()), processes(plan)
    choices = [
        ("Language", Pick(language, plan.version.file or plan.builder.file),
         "source.version" if plan.version else "source.builder"),
        ("Package manager", plan.manager, ""),
        ("Assets", assets.build, "source.builder"),
        ("Install", plan.install, "source.installCommand"),
        ("Build", plan.build, "source.buildCommand"),
    ]  # fmt: skip
    if _is_app(values):
        choices += [
            ("Release", own("release", "command") or commands.get("release", Pick()), "release.command"),
            ("Start", own("command") or commands.get("web", Pick()), "command"),
            *((f"Process {name}", one, "workers") for name, one in commands.items() if name not in ("web", "release")),
            ("Port", own("port") or plan.port or Pick("$PORT" if plan.builder.value != "dockerfile" else ""), "port"),
        ]
    for binding, client in plan.needs.items():
        choices.append(("Needs", Pick(f"{_SERVICES[binding]} ({client.value})", client.file), f"bindings.{binding}"))
    choices += [("Left out", Pick(_listed(keys), file), "") for file, keys in plan.left_out.items()]
    return [PlanRow(title, choice.value, choice.file, setting) for title, choice, setting in choices if choice]


def _listed(keys: Mapping[str, str]) -> str:
    """Return the keys that are left out, grouped by the option in their place; those without one come last."""
    by_option: dict[str, list[str]] = {}
    for key, option in list(keys.items())[:MOST_LEFT_OUT]:
        by_option.setdefault(option, []).append(key)
    parts = [f"{', '.join(names)} ({option})" for option, names in by_option.items() if option]
    parts += [", ".join(by_option[""])] if "" in by_option else []
    parts += [f"and {len(keys) - MOST_LEFT_OUT} more"] if len(keys) > MOST_LEFT_OUT else []
    return _printable("; ".join(parts))


def _printable(text: str) -> str:
    """Return a text that quotes a source without what a terminal would obey or the database refuse."""
    return "".join(letter if letter.isprintable() else "?" for letter in text[:10_000])


def needs(plan: BuildPlan, values: Mapping[str, Any]) -> list[str]:
    """Return the bindings that the source needs, except those whose address the merged values give as a variable."""
    given = {*mapping_at(values, "env"), *mapping_at(values, "secrets")}
    return [binding for binding in _SERVICES if binding in plan.needs and _ADDRESSES.get(binding) not in given]


def notes(plan: BuildPlan, values: Mapping[str, Any]) -> list[str]:
    """Return what the source asks for and these merged values do not give."""
    given = {*mapping_at(values, "env"), *mapping_at(values, "secrets")}
    found = list(plan.notes)
    for binding in needs(plan, values):
        if not text_at(values, "bindings", binding):
            found.append(f"It seems to need {_SERVICES[binding]}, and is bound to none. Bind a new or an existing one.")
    found += _notes_on_hosts(plan, values, given)
    start = Pick(text_at(values, "command"), SETTINGS) or plan.processes.get("web", Pick())
    if _LOCAL_SERVER.search(start.value[:500]):
        found.append(f"The start command of {start.file} listens only inside its pod. Give it 0.0.0.0 and $PORT.")
    for worker in mappings_at(values, "workers"):
        if not worker.get("command") and worker.get("name") not in plan.processes:
            found.append(f"The source has no process {worker.get('name')}. Add it to the Procfile.")
    running = {
        "web",
        "release",
        "job",
        *(one.get("name") for key in ("workers", "cron") for one in mappings_at(values, key)),
    }
    for name in plan.processes.keys() - running if _is_app(values) else ():
        found.append(f"The process {name} does not run. To start it, add it to the workers (--worker {name}).")
    if _is_app(values):
        found += gaps.of_settings(plan, values)
    found += [*gaps.of_commands(plan, values), *gaps.of_variables(plan, values, needs(plan, values))]
    return list(dict.fromkeys(map(_printable, found)))


def _notes_on_hosts(plan: BuildPlan, values: Mapping[str, Any], given: set[str]) -> Iterator[str]:
    host, allowed = text_at(values, "ingress", "host"), plan.allowed_hosts.value.split()
    is_allowed = any(f".{host}".endswith(one) if one[0] == "." else host == one for one in allowed)
    if allowed and _is_app(values) and not is_allowed:
        yield (
            f"{plan.allowed_hosts.file} allows only {', '.join(allowed)}, so Django answers 400 at the app's URL. "
            'Add os.environ.get("ANYWHERE_APP_HOST", "localhost") to that list.'
        )
    for name, wanted in plan.variables.items():
        if lets_any_host_in(name, wanted, values) and (name not in given or text_at(values, "env", name) == "*"):
            yield (
                f"{wanted.file} reads {name}. Behind a {text_at(values, 'service', 'type')}, * would let a visitor "
                f"choose the host in the app's links. Set it to the app's own (--env {name}=HOST)."
            )


def lines(plan: BuildPlan, values: Mapping[str, Any]) -> list[str]:
    """Return the plan for a log."""
    return [f"{row.title}: {row.value}{f'  ({row.file})' if row.file else ''}" for row in rows(plan, values)]
