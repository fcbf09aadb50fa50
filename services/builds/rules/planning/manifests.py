"""Reads what a source tells other platforms: Procfile, app.json, render.yaml, railway.json, and a Compose file."""

from __future__ import annotations

import json
import re
from posixpath import dirname, join, normpath
from typing import Any

from anywhere.kubernetes.objects import Raw, mapping_at, mappings_at, text_at, value_at
from services.builds.rules.planning.plan import BuildPlan, Pick, WantedVariable
from services.builds.rules.planning.tree import BadSource, SourceTree
from services.builds.rules.variables import NAME

COMPOSE = ("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml")
_SERVICES = {"database": "postgres|postgis|pgvector", "cache": "redis|valkey|keyvalue", "kafka": "kafka"}
_DATABASE_PROPERTIES = {
    "connectionString": "DATABASE_URL", "host": "PGHOST", "port": "PGPORT", "user": "PGUSER", "password": "PGPASSWORD",
    "database": "PGDATABASE",
}  # fmt: skip
_SET_HERE = {"PORT", "DATABASE_URL", "REDIS_URL", "PYTHON_VERSION", "NODE_VERSION"}


def read(plan: BuildPlan, tree: SourceTree) -> None:
    """Add processes, needs and variables. The first file to name one wins, and a broken file becomes a note."""
    for reader in (procfile, _app_json, _railway, _render, _compose):
        try:
            reader(plan, tree)
        except BadSource as error:
            plan.notes.append(f"{error} That file is left out.")


def compose_builds(tree: SourceTree) -> dict[str, tuple[str, str]]:
    """Return the folder and the Dockerfile of each service that the Compose file builds from this source."""
    found = {}
    for name, service in mapping_at(tree.data(tree.first(*COMPOSE)), "services").items():
        context = text_at(service, "build") or text_at(service, "build", "context")
        dockerfile = text_at(service, "build", "dockerfile") or "Dockerfile"
        folder = tree.at(join(tree.folder, context))
        if value_at(service, "build") and folder.first(normpath(dockerfile)):
            found[name] = folder.folder, normpath(dockerfile)
    return found


def is_for_buildpacks(tree: SourceTree) -> bool:
    """Return whether Heroku builds the source without its Dockerfile."""
    is_container = re.search(r'"stack" *: *"container"', tree.text("app.json"))
    return bool(tree.first("Procfile") and tree.first("app.json") and not is_container)


def procfile(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the processes of the Procfile."""
    for number, line in enumerate(tree.text("Procfile").split("\n"), 1):
        if match := re.fullmatch(r"([A-Za-z0-9_-]+)[ \t]*:[ \t]*(.+)", line.strip()):
            plan.processes[match[1]] = Pick(match[2], tree.path("Procfile"))
        elif line.strip() and not line.lstrip().startswith("#") and len(plan.notes) < 5:
            plan.notes.append(f"Line {number} of {tree.path('Procfile')} is not NAME: COMMAND, and is left out.")


def _app_json(plan: BuildPlan, tree: SourceTree) -> None:
    app, file = tree.data("app.json"), tree.path("app.json")
    for addon in app["addons"] if isinstance(app.get("addons"), list) else ():
        _add_need(plan, addon if isinstance(addon, str) else text_at(addon, "plan"), file)
    for name, entry in mapping_at(app, "env").items():
        value = _as_text(entry.get("value") if isinstance(entry, dict) else entry)
        is_generated = text_at(entry, "generator") == "secret"
        if value or is_generated or value_at(entry, "required") is not False:
            _add_variable(plan, name, WantedVariable(file, value, is_generated))


def _railway(plan: BuildPlan, tree: SourceTree) -> None:
    name = tree.first("railway.json", "railway.toml")
    config = tree.data(name)
    before = value_at(config, "deploy", "preDeployCommand")
    release = " && ".join(map(_as_text, before)) if isinstance(before, list) else _as_text(before)
    start, build = text_at(config, "deploy", "startCommand"), text_at(config, "build", "buildCommand")
    _add_commands(plan, tree.path(name), build, web=start, release=release)


def _render(plan: BuildPlan, tree: SourceTree) -> None:
    top = tree if tree.first("render.yaml") else tree.at("")
    blueprint, file = top.data("render.yaml"), top.path("render.yaml")
    services = mappings_at(blueprint, "services")
    own = [one for one in services if top.at(join(top.folder, text_at(one, "rootDir"))).folder == tree.folder]
    web: Raw = next(
        (one for one in own if one.get("type") == "web" and "static" not in (one.get("runtime"), one.get("env"))), {}
    )
    if not web:
        return
    start, release = text_at(web, "startCommand"), text_at(web, "preDeployCommand")
    _add_commands(plan, file, text_at(web, "buildCommand"), web=start, release=release)
    for worker in (one for one in own if one.get("type") == "worker"):
        name = re.sub(r"[^a-z0-9-]", "-", text_at(worker, "name").lower())[:20].strip("-") or "worker"
        if name not in ("web", "release") and (command := text_at(worker, "startCommand")):
            plan.processes.setdefault(name, Pick(command, file))
    for kind in (
        "postgres" if mappings_at(blueprint, "databases") else "",
        *(text_at(one, "type") for one in services),
    ):
        _add_need(plan, kind, file)
    for entry in mappings_at(web, "envVars"):
        wanted = WantedVariable(file, _as_text(entry.get("value")), entry.get("generateValue") is True)
        if variable := _DATABASE_PROPERTIES.get(text_at(entry, "fromDatabase", "property")):
            wanted = WantedVariable(file, f"${{{variable}}}", needs_database=True)
        _add_variable(plan, text_at(entry, "key"), wanted)


def _compose(plan: BuildPlan, tree: SourceTree) -> None:
    top = tree if tree.first(*COMPOSE) else tree.at(dirname(tree.folder))
    name = top.first(*COMPOSE)
    for service in mapping_at(top.data(name), "services").values():
        _add_need(plan, text_at(service, "image").partition(":")[0].rpartition("/")[2], top.path(name))


def _add_commands(plan: BuildPlan, file: str, build: str, **processes: str) -> None:
    plan.build = plan.build or Pick(build, file)
    for name, command in processes.items():
        if command:
            plan.processes.setdefault(name, Pick(command, file))


def _add_need(plan: BuildPlan, service: str, file: str) -> None:
    for binding, pattern in _SERVICES.items():
        if re.match(rf"(heroku-|cp-)?({pattern})(ql)?(:|$)", service):
            plan.needs.setdefault(binding, Pick(service[:100], file))


def _add_variable(plan: BuildPlan, name: str, wanted: WantedVariable) -> None:
    if NAME.fullmatch(name) and name not in _SET_HERE and len(plan.variables) < 100:
        plan.variables.setdefault(name, wanted)


def _as_text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value) if isinstance(value, int | float) else ""
