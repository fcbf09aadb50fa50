"""Reads what a source tells other platforms: Procfile, app.json, render.yaml, railway.json, and a Compose file."""

from __future__ import annotations

import re
from posixpath import basename, dirname, join, normpath

from anywhere.kubernetes.objects import mapping_at, text_at, value_at
from services.builds.rules.planning import declarations, render
from services.builds.rules.planning.declarations import as_text, leave_out_others
from services.builds.rules.planning.plan import BuildPlan, Pick, WantedVariable
from services.builds.rules.planning.tree import BadSource, SourceTree

COMPOSE = ("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml")
_RAILWAY = ("railway.json", "railway.toml")
_NOT_READ = ("fly.toml", "heroku.yml", "vercel.json", "netlify.toml", "app.yaml", "project.toml")
# By key: what does the same here.
_HEROKU_OPTIONS = {
    "buildpacks": "--builder", "stack": "--builder", "image": "--builder", "repository": "--git",
    "formation": "--set replicas, --worker", "scripts": "--release, or once with anywhere run",
    "environments": "anywhere previews on", "cron": "--set cron", "healthchecks": "--set health.path",
}  # fmt: skip
_RAILWAY_OPTIONS = {
    "builder": "--builder", "dockerfilePath": "--set source.dockerfile", "nixpacksPlan": "--install, --build",
    "numReplicas": "--set replicas", "healthcheckTimeout": "--set health.startSeconds", "region": "--cluster",
    "multiRegionConfig": "--cluster", "sleepApplication": "--set sleep.enabled",
    "limitOverride": "--set resources.memory", "drainingSeconds": "--set terminationGracePeriodSeconds",
    "environments": "anywhere environments copy", "cronSchedule": "--package job --set schedule",
}  # fmt: skip
_COMPOSE_OPTIONS = {
    "command": "--command", "entrypoint": "--command", "environment": "--env", "env_file": "--secrets-file",
    "secrets": "--secrets-file", "ports": "--port", "expose": "--port", "volumes": "--volume", "configs": "--file",
    "healthcheck": "--set health.path", "depends_on": "--bind", "deploy": "--set replicas", "args": "--env",
}  # fmt: skip


def read(plan: BuildPlan, tree: SourceTree) -> None:
    """Add what the files declare, and list the rest. The first to name a thing wins; a broken one becomes a note."""
    for reader in (procfile, _app_json, _railway, render.read, _compose):
        try:
            reader(plan, tree)
        except BadSource as error:
            plan.notes.append(f"{error} That file is left out.")
    for name in filter(tree.first, _NOT_READ):
        plan.leave_out(tree.path(name), "the whole file")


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
    if "expo" in app:  # another tool's file of the same name
        return
    for addon in app["addons"] if isinstance(app.get("addons"), list) else ():
        name = addon if isinstance(addon, str) else text_at(addon, "plan")
        if not declarations.add_need(plan, name, file):
            plan.leave_out(
                file, f"the add-on {name}", "--set cron" if name.startswith("scheduler") else "--bind, --env"
            )
        leave_out_others(plan, file, mapping_at(addon), ("plan",), {}, f"{name}.")
    for name, entry in mapping_at(app, "env").items():
        value = as_text(entry.get("value") if isinstance(entry, dict) else entry)
        is_generated = text_at(entry, "generator") == "secret"
        if value or is_generated or value_at(entry, "required") is not False:
            declarations.add_variable(plan, name, WantedVariable(file, value, is_generated))
        else:
            plan.leave_out(file, f"the optional variable {name}", "--env")
        leave_out_others(
            plan, file, mapping_at(entry), ("value", "generator", "required", "description"), {}, f"{name}."
        )
    leave_out_others(plan, file, app, ("addons", "env", "$schema"), _HEROKU_OPTIONS)


def _railway(plan: BuildPlan, tree: SourceTree) -> None:
    name = tree.first(*_RAILWAY)
    config, file = tree.data(name), tree.path(name)
    build, deploy = mapping_at(config, "build"), mapping_at(config, "deploy")
    before = deploy.get("preDeployCommand")
    release = " && ".join(map(as_text, before)) if isinstance(before, list) else as_text(before)
    processes = {"web": text_at(deploy, "startCommand"), "release": release}
    declarations.add_commands(plan, file, text_at(build, "buildCommand"), processes)
    declarations.add_health_path(plan, text_at(deploy, "healthcheckPath"), file)
    if path := text_at(deploy, "requiredMountPath"):
        plan.volumes[path] = file
    used = ("startCommand", "preDeployCommand", "healthcheckPath", "requiredMountPath")
    leave_out_others(plan, file, deploy, used, _RAILWAY_OPTIONS, "deploy.")
    leave_out_others(plan, file, build, ("buildCommand",), _RAILWAY_OPTIONS, "build.")
    leave_out_others(plan, file, config, ("build", "deploy", "$schema"), _RAILWAY_OPTIONS)
    if all(map(tree.first, _RAILWAY)):
        plan.leave_out(tree.path(_RAILWAY[1]), "the whole file")


def _compose(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the needs. Its keys count only if it has chosen the Dockerfile; otherwise it is a file for development."""
    top = tree if tree.first(*COMPOSE) else tree.at(dirname(tree.folder))
    if basename(plan.builder.file) in COMPOSE:
        top = tree.at(dirname(plan.builder.file))
    name = top.first(*COMPOSE)
    compose, file = top.data(name), top.path(name)
    built = compose_builds(top) if plan.builder.file == file else {}
    for key, service in mapping_at(compose, "services").items():
        is_need = declarations.add_need(plan, text_at(service, "image").partition(":")[0].rpartition("/")[2], file)
        if key in built:
            leave_out_others(plan, file, service, ("build",), _COMPOSE_OPTIONS, f"{key}.")
            used = ("context", "dockerfile")
            leave_out_others(plan, file, mapping_at(service, "build"), used, _COMPOSE_OPTIONS, f"{key}.build.")
        elif built:
            plan.leave_out(file, f"the service {key}", "--bind" if is_need else "deploy it separately")
    if built:
        leave_out_others(plan, file, compose, ("services", "version"), _COMPOSE_OPTIONS)
