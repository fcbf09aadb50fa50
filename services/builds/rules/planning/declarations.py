"""Puts into a plan what a hosting platform's file declares, and lists what has no effect."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Collection, Mapping
from typing import Any

from anywhere.kubernetes.objects import Raw
from services.builds.rules.planning.plan import BuildPlan, Pick, WantedSetting, WantedVariable
from services.builds.rules.variables import NAME

MOST_VARIABLES = 200  # as many as the chart takes
SET_HERE = {
    "PORT": "--port", "DATABASE_URL": "--bind", "REDIS_URL": "--bind", "PYTHON_VERSION": "--language-version",
    "NODE_VERSION": "--language-version",
}  # fmt: skip
_SERVICES = {"database": "postgres|postgis|pgvector", "cache": "redis|valkey|keyvalue", "kafka": "kafka"}
_VERSION_VARIABLES = {"python": "PYTHON_VERSION", "node": "NODE_VERSION", "site": "NODE_VERSION"}


def leave_out_others(
    plan: BuildPlan, file: str, section: Raw, used: Collection[str], options: Mapping[str, str], prefix: str = ""
) -> None:
    """List each key of a section that is not among the used ones, with its option if there is one."""
    for key in section:
        if key not in used:
            plan.leave_out(file, f"{prefix}{key}", options.get(key, ""))


def add_commands(plan: BuildPlan, file: str, build: str, processes: Mapping[str, str]) -> None:
    """Add the commands that no earlier file has named."""
    plan.build = plan.build or Pick(build, file)
    if build and build != plan.build.value:
        plan.leave_out_command(file, "build")
    for name, command in processes.items():
        if command and plan.processes.setdefault(name, Pick(command, file)).value != command:
            plan.leave_out_command(file, name)


def add_need(plan: BuildPlan, service: str, file: str) -> bool:
    """Note the binding that takes the place of an add-on or an image; return whether there is one."""
    for binding, pattern in _SERVICES.items():
        if re.match(rf"(heroku-|cp-)?({pattern})(ql)?(:|$)", service):
            plan.needs.setdefault(binding, Pick(service[:100], file))
            return True
    return False


def add_variable(plan: BuildPlan, name: str, wanted: WantedVariable) -> None:
    """Add a variable, unless it is one that an app gets in another way."""
    if name == "DATABASE_URL" and wanted.needs_database:  # the binding sets it
        return
    if name == _VERSION_VARIABLES.get(plan.builder.value) and wanted.value:
        plan.asked_versions.append(Pick(wanted.value, wanted.file))
    elif name in SET_HERE or not NAME.fullmatch(name):
        plan.leave_out(wanted.file, f"the variable {name}", SET_HERE.get(name, ""))
    elif name not in plan.variables and len(plan.variables) >= MOST_VARIABLES:
        note = f"An app has at most {MOST_VARIABLES} variables, so the last ones of {wanted.file} are left out."
        plan.notes += [] if note in plan.notes else [note]
        plan.leave_out(wanted.file, f"the variable {name}")
    elif plan.variables.setdefault(name, wanted).value != wanted.value:
        plan.leave_out(wanted.file, f"the variable {name}", "--env")


def add_health_path(plan: BuildPlan, path: str, file: str) -> None:
    """Ask for the health check, if there is a path."""
    if path:
        option = shlex.quote(assignment("health.path", path, "PATH"))
        note = (
            f"The health check of {file} is left out, so an open port counts as ready. Set the health check path"
            f" (--set {option})."
        )
        plan.settings.append(WantedSetting(("health", "path"), note))


def assignment(path: str, text: str, placeholder: str) -> str:
    """Return a value in the syntax of --set, with the placeholder for a text that is not one short line."""
    shown = text if 0 < len(text) <= 300 and text.isprintable() else placeholder
    return path + "=" + re.sub(r"[\\,]|^\{", r"\\\g<0>", shown)


def as_text(value: Any) -> str:
    """Return a text, a number or a boolean as the value of a variable; "" for anything else."""
    return value if isinstance(value, str) else json.dumps(value) if isinstance(value, int | float) else ""
