"""Notes on what a source asks for and neither its plan nor a service's merged values give."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from anywhere.kubernetes.objects import mapping_at, mappings_at, text_at, value_at
from services.builds.rules.planning import programs
from services.builds.rules.planning.declarations import assignment
from services.builds.rules.planning.plan import SETTINGS, BuildPlan, CronJob, Pick

_MIGRATION = re.compile(
    r"manage\.py migrate|alembic upgrade|flask db upgrade|\bdb:(migrate|prepare)\b|prisma (migrate deploy|db push)"
    r"|drizzle-kit (migrate|push)|knex migrate:latest|migration:run"
)
_DEVELOPMENT_SERVER = re.compile(r"(expo|react-scripts) start|(next|nuxt|astro|vite) dev|ng serve")
_AWS = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_ENDPOINT_URL", "AWS_REGION", "AWS_DEFAULT_REGION")
# By binding: how the variables begin that it gives, unless they begin with its name.
_OF_BINDINGS = {
    "database": ("DATABASE_URL", "PG"), "mysql": ("DATABASE_URL", "MYSQL_"), "cache": ("REDIS_URL",),
    "objectStore": (*_AWS, "S3_BUCKET"), "tableStore": _AWS, "rabbitmq": ("AMQP_URL", "RABBITMQ_URL"),
    "llm": ("OPENAI_",), "app": ("BACKEND_URL",),
}  # fmt: skip


def of_settings(plan: BuildPlan, values: Mapping[str, Any]) -> Iterator[str]:
    """Yield notes on an app's volumes, scheduled commands and other settings."""
    yield from (wanted.note for wanted in plan.settings if not value_at(values, *wanted.path))
    kept = text_at(values, "persistence", "path").rstrip("/") if value_at(values, "persistence", "enabled") else ""
    for path, file in list(plan.volumes.items())[:5]:
        if not (kept and f"{path}/".startswith(f"{kept}/")):
            way = f"Add a volume (--volume {shlex.quote(path)})." if not kept else f"The app's one volume is at {kept}."
            yield f"{file} keeps files in {path}, which are lost at each restart. {way}"
    present = [one.get("name") for one in mappings_at(values, "cron")]
    if absent := [(name, job) for name, job in plan.schedules.items() if name not in present][:20]:
        # --set replaces a list, and so would remove the commands that the app has.
        way = "cron" if present else f"--set {shlex.quote(_as_assignments(absent))}"
        jobs = ", ".join(f"{name} ({job.schedule})" for name, job in absent)
        yield f"The cron jobs of {absent[0][1].file} do not run: {jobs}. Add them to the scheduled commands ({way})."


def _as_assignments(jobs: list[tuple[str, CronJob]]) -> str:
    return ",".join(
        assignment(f"cron[{index}].{key}", text, key.upper())
        for index, (name, job) in enumerate(jobs)
        for key, text in {"name": name, "schedule": job.schedule, "command": job.command}.items()
    )


def of_commands(plan: BuildPlan, values: Mapping[str, Any]) -> Iterator[str]:
    """Yield notes on commands that cannot do in their image, or in a build, what they are written for."""
    own = {"web": text_at(values, "command"), "release": text_at(values, "release", "command")}
    commands = plan.processes | {name: Pick(text, SETTINGS) for name, text in own.items() if text}
    for name, command in commands.items():
        yield from _of_programs("start" if name == "web" else name, command, programs.missing(plan, command.value))
    start = commands.get("web", Pick())
    for step in programs.steps(plan, start.value):
        if server := _DEVELOPMENT_SERVER.match(step):
            yield f"The start command of {start.file} runs {server[0]}, a development server. Set another (--command)."
        elif step.startswith("next start") and not plan.build and plan.builder.value == "node":
            yield f"The start command of {start.file} needs `next build`, which no script runs. Add it (--build)."
    for name, command in {"install": plan.install, "build": plan.build}.items():
        yield from _of_programs(name, command, programs.missing(plan, command.value, is_build=True))
    has_server = "database" in plan.needs or any(text_at(values, "bindings", name) for name in ("database", "mysql"))
    if has_server and "DATABASE_URL" not in (value_at(values, "source", "buildSecrets") or ()):
        for command in (plan.install, plan.build, plan.dockerfile_commands):
            if migration := _MIGRATION.search("\n".join(programs.steps(plan, command.value))):
                yield (
                    f"The build runs `{migration[0]}` ({command.file}), but a build gets no database. "
                    "Remove it there, and migrate in the release command (--release)."
                )
                break


def _of_programs(name: str, command: Pick, missing: list[str]) -> Iterator[str]:
    if missing:
        yield (
            f"The {name} command of {command.file} calls {', '.join(missing)}, which its image does not have. "
            "Change the command, add the program to the dependencies, or add a Dockerfile."
        )


def of_variables(plan: BuildPlan, values: Mapping[str, Any], needs: Sequence[str]) -> Iterator[str]:
    """Yield a note on each file that asks for variables which no binding gives, present or among the `needs`."""
    given = {*mapping_at(values, "env"), *mapping_at(values, "secrets")}
    bound = [*needs, *(name for name, secret in mapping_at(values, "bindings").items() if secret)]
    prefixes = tuple(prefix for name in bound for prefix in _OF_BINDINGS.get(name, (f"{name.upper()}_",)))
    missing: dict[str, list[str]] = {}
    for name, wanted in plan.variables.items():
        if not (name in given or wanted.value or wanted.is_generated or name.startswith(prefixes)):
            missing.setdefault(wanted.file, []).append(name)
    for file, names in missing.items():
        yield f"{file} asks for values of {', '.join(names)}. Set those that the app needs (--env, --secrets-file)."
