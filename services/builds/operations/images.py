"""Builds an image in a service's namespace, as part of an operation."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Any

from django.conf import settings
from django.utils import timezone
from django.utils.module_loading import import_string

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.errors import Forbidden, GatewayError, Stopped
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.kubernetes.objects import text_at, value_at
from anywhere.lib import redact
from anywhere.operations.errors import Cancelled, OperationFailed
from anywhere.operations.run import Run
from services.builds import actions, selectors
from services.builds.models import Build, BuildSettings
from services.builds.operations import build_secrets, failures, registries, sources
from services.builds.operations.job_run import BuildRun, delete_jobs
from services.builds.rules import jobs, network, variables
from services.builds.rules.planning import planner, python, summary, tree
from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.planning.tree import BadSource, NotRead
from services.builds.rules.recipes import PLANNED, Recipe
from services.builds.rules.registries import ImageRegistry, auths_of
from services.builds.rules.reports import BuildReport
from services.core.models import Service
from services.core.operations.apply.apply_desired_state import ensure_namespace
from services.core.operations.release import desired_release
from services.core.selectors.effective_values import masked_merged


def build_files(
    run: Run,
    gateways: Gateways,
    service: Service,
    *,
    step: str,
    files: Mapping[str, str],
    base: str,
    script: str,
    env: Mapping[str, str] | None = None,
) -> dict[str, Any]:
    """Build `base` plus what the script makes of the files in /app, once; return its `image` and `pullSecret`."""
    recipe = Recipe(files=files, builder="script", base=base, script=script, env=env or {})
    same = selectors.builds(service).filter(key=recipe.key)
    registry = registries.find(gateways.kubernetes, service)
    if registry and (earlier := same.filter(registry=registry.identity).exclude(built={}).first()):
        registries.save_pull_secret(gateways.kubernetes, service, registry.auths)
        return dict(earlier.built)
    build = same.filter(operation=run.operation).first() or new_build(run, service, "change")
    build_image(run, gateways, build, recipe, step)
    return dict(build.built)


def new_build(run: Run, service: Service, trigger: str, commit: str = "") -> Build:
    """Create a build of this operation."""
    with desired_release.locked(service), run.fenced():
        return actions.add_build(service, run.operation, trigger, commit)


def build_image(run: Run, gateways: Gateways, build: Build, recipe: Recipe, step: str) -> None:
    """Run a build, of its commit if it has one, and save how it ended. Another attempt follows the same job."""
    service, kubernetes = build.service, gateways.kubernetes
    recipe = replace(recipe, predates_plans=selectors.predates_plans(service))
    run.extend_deadline(jobs.JOB_SECONDS, step)
    _save(run, build, key=recipe.key, ref=recipe.ref, log=[])
    with _recorded_stop(run, build):
        registry = registries.find(kubernetes, service)
        if registry is None:
            raise failures.no_registry(service.cluster.name)
        own = selectors.settings_of(service.organization_id)
        job = _describe_job(kubernetes, build, replace(recipe, ref=build.commit or recipe.ref), registry, own)
        shared = _shared_variables(own, registry, build.service)
        run.secrets |= variables.secrets_in({**shared, "password": registry.password})
        run.secrets |= {login["password"] for login in (own.logins or {}).values()}
        run.secrets |= {entry["auth"] for entry in job.logins.values()}
        if withheld := sorted(shared.keys() - job.variables.keys()):
            _write_log(run, build, step, [f"This build does not get the secret variables {', '.join(withheld)}."])
        ensure_namespace(run, gateways, service.cluster, service.namespace)
        built = _run_job(run, gateways, build, job, step)
    registries.save_pull_secret(kubernetes, service, registry.auths)
    built |= {
        "id": str(build.pk),
        "key": build.key + ("" if recipe.predates_plans else PLANNED),
        "pullSecret": registries.pull_secret(service).name,
    }
    _write_log(run, build, step, [f"Image: {built['image']}"])
    _save(run, build, built=built, registry=registry.identity, finished_at=timezone.now())
    delete_jobs(kubernetes, service.namespace, str(service.pk))
    run.detail(step, "")


@contextmanager
def _recorded_stop(run: Run, build: Build) -> Iterator[None]:
    """Save why a build has stopped, and delete its job."""
    try:
        try:
            yield
        except (BadSource, NotRead) as error:
            raise failures.bad_source(redact.text(str(error), run.secrets)) from None
    except (OperationFailed, Cancelled, Stopped) as stop:
        problem = redact.text(stop.detail, run.secrets) if isinstance(stop, OperationFailed) else ""
        _save(run, build, problem=problem, finished_at=timezone.now())
        # The run's own connection refuses every call once it is cancelled.
        with suppress(GatewayError), import_string(settings.CONNECTOR)(access_of(build.service.cluster)) as other:
            delete_jobs(other.kubernetes, build.service.namespace, str(build.service_id))
        raise


def delete_objects(gateways: Gateways, service: Service) -> None:
    """Delete what builds have left in the namespace of an uninstalled service. Its images stay in the registry."""
    if "build" in service.version.definition or selectors.builds(service).exists():
        with suppress(Forbidden):  # then the build could create nothing either
            delete_jobs(gateways.kubernetes, service.namespace, str(service.pk))
            gateways.kubernetes.delete(registries.pull_secret(service))


def _shared_variables(own: BuildSettings, registry: ImageRegistry, service: Service) -> dict[str, str]:
    inside = [*([] if own.registry else [registry.push.partition(":")[0]]), *network.own_domain(service.cluster_facts)]
    return variables.with_proxy(own.variables or {}, network.proxy_variables(own.proxy or "", own.no_proxy, inside))


def _describe_job(
    kubernetes: KubernetesGateway, build: Build, recipe: Recipe, registry: ImageRegistry, own: BuildSettings
) -> jobs.BuildJob:
    """Return the job, as yet without a plan."""
    service = build.service
    is_proven = service.cluster.is_practice or selectors.recent_images(service, registry.identity).exists()
    is_pruned = registry.is_pruned and "build" in service.version.definition  # revisions then name the images in use
    values = masked_merged(service)
    pull_secrets = value_at(values, "global", "imagePullSecrets") or ()
    given = variables.of_build(recipe, _shared_variables(own, registry, service), values)
    return jobs.BuildJob(
        name=_job_name(build, "plan"), namespace=service.namespace, owner=str(service.pk),
        repository=f"{service.namespace}.{service.name}", recipe=recipe, plan=None, registry=registry,
        archive=b"" if recipe.url else sources.archive(service.organization_id, recipe), values=values,
        variables=given | network.mirror_variables(service.cluster_facts, given),
        ca=own.ca, logins=auths_of(own.logins or {}), disk_gib=own.disk_gib,
        pull_secrets=registries.in_pull_secrets(kubernetes, service, pull_secrets),
        mirror=own.mirror, memory_gib=own.memory_gib, has_probe=not is_proven,
        expired=actions.expire_images(service, registry.identity) if is_pruned else (),
        orphaned=selectors.orphaned_images(service.organization_id, registry.identity) if is_pruned else (),
    )  # fmt: skip


def _job_name(build: Build, runtime: str) -> str:
    return f"build-{build.number}-{build.pk.hex[:10]}-{runtime.replace('.', '')}"


def _make_plan(
    run: Run, kubernetes: KubernetesGateway, build: Build, job: jobs.BuildJob, step: str
) -> tuple[BuildPlan, str]:
    """Return the plan and its commit. What the portal cannot read, a job fetches and prints."""
    recipe, service = job.recipe, build.service
    if service.cluster.is_practice and recipe.builder != "script":
        return BuildPlan(Pick("python"), version=Pick(python.SERIES[0])), ""
    with suppress(NotRead):
        return sources.plan_of(service.organization_id, recipe)
    running, report = BuildRun(run, step, kubernetes, job, partial(_write_log, run, build, step)), BuildReport()
    running.start()
    report.read(text_at(running.wait("source"), "message"))
    source = tree.of_archive(running.printed_files(), tree.read_pattern(recipe.folder, recipe.dockerfile))
    return planner.make(source, recipe), report.commit


def _run_job(run: Run, gateways: Gateways, build: Build, job: jobs.BuildJob, step: str) -> dict[str, Any]:
    """Return the values of the image."""
    write, report = partial(_write_log, run, build, step), BuildReport()
    plan, commit = _make_plan(run, gateways.kubernetes, build, job, step)
    _save(run, build, runtime=plan.runtime, commit=commit or build.commit)
    if plan.builder.value != "script" and not build.service.cluster.is_practice:
        write([redact.text(line, run.secrets) for line in summary.lines(plan, job.values)])
        for note in summary.notes(plan, job.values):
            run.log(note, level="warning", step=step)
        summary.require_start(plan, job.values)
    chosen = build_secrets.read(run, gateways, build.service, job.values) if plan.builder.value != "script" else {}
    job = replace(
        job, name=_job_name(build, plan.runtime), plan=plan, recipe=replace(job.recipe, ref=commit or job.recipe.ref),
        variables={**job.variables, **chosen}, secret_names=tuple(chosen),
    )  # fmt: skip
    running = BuildRun(run, step, gateways.kubernetes, job, write)
    running.start()
    report.read(text_at(running.wait("source"), "message"))
    _save(run, build, commit=report.commit, message=redact.text(report.message, run.secrets, 200))
    if same := _same_image(build, job):
        write([f"This commit is not built again: {same.service.name} has its image."])
        return dict(same.built)
    for container in ("restore", *(["assets"] if plan.assets else []), "build"):
        running.wait(container)
    report.read(text_at(running.wait("push"), "message"))
    if not report.digest:
        raise failures.interrupted("Its job reported no image.")
    if job.has_probe:
        running.wait("probe")
    _save(run, build, commit=report.commit)
    numbers = {"user": report.user, "port": plan.port.value or report.port}  # its own port wins over its base's
    return {
        "image": f"{job.registry.pull}/{job.repository}@{report.digest}",
        "commit": report.commit,
        "builder": plan.builder.value,
        "processes": {name: one.value for name, one in summary.processes(plan).items()},
        **{name: int(text) for name, text in numbers.items() if text},
    }


def _same_image(build: Build, job: jobs.BuildJob) -> Build | None:
    """Return a recent build of the commit that a new service has just fetched; only a script reads no `env`."""
    if build.trigger != "install" or build.runtime != "script" or not build.commit or job.values.get("nodeSelector"):
        return None
    recent = selectors.recent_images(build.service, job.registry.identity)
    return recent.filter(key=build.key, commit=build.commit, is_expired=False).first()


def _write_log(run: Run, build: Build, step: str, lines: list[str]) -> None:
    for count, line in enumerate(lines, 1):
        run.log(line, step=step, defer=count < len(lines) and count % 100 != 0)
    _save(run, build, log=[*build.log, *lines])


def _save(run: Run, build: Build, **fields: Any) -> None:
    for name, value in fields.items():
        setattr(build, name, value)
    with run.fenced():
        build.save(update_fields=list(fields))
