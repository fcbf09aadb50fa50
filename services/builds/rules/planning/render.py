"""Reads a Blueprint of Render: https://render.com/docs/blueprint-spec."""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence
from posixpath import join

from anywhere.kubernetes.objects import Raw, mapping_at, mappings_at, text_at
from services.builds.rules.planning import declarations
from services.builds.rules.planning.declarations import as_text, leave_out_others
from services.builds.rules.planning.plan import BuildPlan, CronJob, WantedSetting, WantedVariable
from services.builds.rules.planning.tree import SourceTree

_LISTS = ("services", "databases", "envVarGroups")
_DATABASE_PROPERTIES = {
    "connectionString": "DATABASE_URL", "host": "PGHOST", "port": "PGPORT", "user": "PGUSER", "password": "PGPASSWORD",
    "database": "PGDATABASE",
}  # fmt: skip
_OPTIONS = {
    "plan": "--set resources.memory", "region": "--cluster", "repo": "--git", "branch": "--ref", "image": "--image",
    "numInstances": "--set replicas", "scaling": "--set autoscaling.enabled", "domains": "--domain",
    "runtime": "--builder", "env": "--builder", "buildCommand": "--build", "dockerContext": "--subfolder",
    "dockerfilePath": "--set source.dockerfile", "maxShutdownDelaySeconds": "--set terminationGracePeriodSeconds",
    "initialDeployHook": "anywhere run", "envVars": "--env",
    **dict.fromkeys(("autoDeploy", "autoDeployTrigger"), "anywhere deployments on-push"),
    **dict.fromkeys(("previews", "previewsEnabled", "pullRequestPreviewsEnabled"), "anywhere previews on"),
}  # fmt: skip
_RUNTIMES = {"dockerfile": "docker", "site": "static"}


def read(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the first web service of this folder, with the workers and cron jobs beside it."""
    top = tree if tree.first("render.yaml") else tree.at("")
    file = top.path("render.yaml")
    sections = _sections(plan, top.data("render.yaml"), file)
    services, databases, groups = ([one for part in sections for one in mappings_at(part, key)] for key in _LISTS)

    def is_own(service: Raw) -> bool:
        return top.at(join(top.folder, text_at(service, "rootDir"))).folder == tree.folder

    webs = [one for one in services if one.get("type") == "web" and is_own(one)]
    web: Raw = min(webs, key=_is_static, default={})
    _add_web(plan, web, file)
    used_groups = _add_variables(plan, mappings_at(web, "envVars"), groups, file)
    is_server = bool(web) and not _is_static(web)
    for service in (one for one in services if one is not web):
        kind, name = text_at(service, "type"), text_at(service, "name")
        if is_server and declarations.add_need(plan, kind, file):
            _leave_out_settings(plan, service, file, "valkey")
        elif not (is_server and is_own(service) and _add_process(plan, service, web, file)):
            folder = "" if is_own(service) else text_at(service, "rootDir")
            quoted = shlex.quote(folder)  # a longer one would be cut inside its quotes
            way = f"with --subfolder {quoted}" if folder and len(quoted) <= 100 else "separately"
            plan.leave_out(file, f"the {kind} service {name}", f"deploy it {way}")
    for database in databases:
        if is_server:
            declarations.add_need(plan, "postgres", file)
            _leave_out_settings(plan, database, file, "postgresql")
        else:
            plan.leave_out(file, f"the database {text_at(database, 'name')}", "--bind")
    for group in groups:
        if text_at(group, "name") not in used_groups:
            plan.leave_out(file, f"the group {text_at(group, 'name')}", "--env")


def _sections(plan: BuildPlan, blueprint: Raw, file: str) -> list[Raw]:
    """Return the parts that list services, databases and groups. Of a project, that is its first environment."""
    sections = [blueprint, mapping_at(blueprint, "ungrouped")]
    for project in mappings_at(blueprint, "projects")[:20]:
        environments = mappings_at(project, "environments")
        sections += [project, *environments[:1]]
        for other in environments[1:]:
            plan.leave_out(file, f"the environment {text_at(other, 'name')}", "anywhere environments copy")
    for section in sections:
        leave_out_others(plan, file, section, (*_LISTS, "projects", "ungrouped", "environments", "name"), _OPTIONS)
    return sections


def _is_static(service: Raw) -> bool:
    return "static" in (service.get("runtime"), service.get("env"))


def _used_keys(plan: BuildPlan, service: Raw) -> list[str]:
    """Return the keys that identify a service, and its runtime if the plan has that one."""
    runtime = _RUNTIMES.get(plan.builder.value, plan.builder.value)
    return ["type", "name", "rootDir", *(key for key in ("runtime", "env") if service.get(key) == runtime)]


def _add_web(plan: BuildPlan, web: Raw, file: str) -> None:
    used = [*_used_keys(plan, web), "envVars"]
    if not _is_static(web):
        used += ["buildCommand", "startCommand", "preDeployCommand", "healthCheckPath", "disk", "dockerCommand"]
        start, release = text_at(web, "startCommand"), text_at(web, "preDeployCommand")
        declarations.add_commands(plan, file, text_at(web, "buildCommand"), {"web": start, "release": release})
        declarations.add_health_path(plan, text_at(web, "healthCheckPath"), file)
    if text_at(web, "dockerCommand"):
        note = f"The dockerCommand of {file} is left out. Set it as the start command (--command)."
        plan.settings.append(WantedSetting(("command",), note))
    if path := text_at(web, "disk", "mountPath"):
        # Render keeps the source in that folder.
        plan.volumes[re.sub(r"^/opt/render/project/src(?=/)", "/app/src", path)] = file
    disk_options = {"sizeGB": "--set persistence.size"}
    leave_out_others(plan, file, mapping_at(web, "disk"), ("name", "mountPath"), disk_options, "disk.")
    leave_out_others(plan, file, web, used, _OPTIONS)


def _add_variables(plan: BuildPlan, entries: Sequence[Raw], groups: Sequence[Raw], file: str) -> set[str]:
    """Add a service's variables, which win over those of its groups; return the names of these groups."""
    defined = {text_at(group, "name"): mappings_at(group, "envVars") for group in groups}
    names = [name for name in dict.fromkeys(text_at(entry, "fromGroup") for entry in entries) if name][:20]
    if elsewhere := [name for name in names if name not in defined]:
        plan.notes.append(
            f"{file} takes variables from {', '.join(elsewhere)}, which only Render's dashboard has. "
            "Copy them from there (--env, --secrets-file)."
        )
    of_groups = [entry for name in names for entry in defined.get(name, ())]
    by_key = {text_at(entry, "key"): entry for entry in (*of_groups, *entries) if "fromGroup" not in entry}
    for key, entry in by_key.items():
        wanted = WantedVariable(file, as_text(entry.get("value")), entry.get("generateValue") is True)
        if variable := _DATABASE_PROPERTIES.get(text_at(entry, "fromDatabase", "property")):
            wanted = WantedVariable(file, f"${{{variable}}}", needs_database=True)
        declarations.add_variable(plan, key, wanted)
        used = ("key", "value", "generateValue", "sync", "fromDatabase", "fromService")
        leave_out_others(plan, file, entry, used, {"previewValue": "anywhere previews on"}, f"{key}.")
    return set(names)


def _add_process(plan: BuildPlan, service: Raw, web: Raw, file: str) -> bool:
    """Add a worker or a cron job, which runs with the web service's image and variables; return whether it is one."""
    kind, command = text_at(service, "type"), text_at(service, "startCommand")
    name = re.sub(r"[^a-z0-9-]", "-", text_at(service, "name").lower())[:20].strip("-") or kind
    used = [*_used_keys(plan, service), "startCommand"]
    if kind == "cron":
        if name in plan.schedules:  # long names can begin alike
            name = f"{name[:16]}-{len(plan.schedules) + 1}"
        command = command or text_at(service, "dockerCommand")
        plan.schedules[name] = CronJob(text_at(service, "schedule"), command.strip(), file)
        used += ["schedule", "dockerCommand"]
    elif kind == "worker" and command and name not in ("web", "release"):
        declarations.add_commands(plan, file, "", {name: command})
    else:
        return False
    used += [key for key in ("buildCommand", "envVars") if service.get(key) == web.get(key)]
    options = {"envVars": "--env", "buildCommand": "--build", "numInstances": "--set workers"}
    leave_out_others(plan, file, service, used, options, f"{name}.")
    return True


def _leave_out_settings(plan: BuildPlan, service: Raw, file: str, package: str) -> None:
    options = dict.fromkeys(service, f"anywhere install {package}")
    leave_out_others(plan, file, service, ("type", "name"), options, f"{text_at(service, 'name')}.")
