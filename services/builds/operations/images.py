"""Builds an image in a service's namespace, as part of an operation."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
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
from services.builds.models import Build, BuildSettings, SourceUpload
from services.builds.operations import failures, registries
from services.builds.operations.job_run import BuildRun, delete_jobs
from services.builds.rules import jobs, network, runtimes, variables
from services.builds.rules.recipes import Recipe, archive_of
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
    run.extend_deadline(jobs.JOB_SECONDS, step)
    _save(run, build, key=recipe.key, ref=recipe.ref, log=[])
    try:
        registry = registries.find(kubernetes, service)
        if registry is None:
            raise failures.no_registry(service.cluster.name)
        own = selectors.settings_of(service.organization_id)
        job = _describe_job(kubernetes, build, replace(recipe, ref=build.commit or recipe.ref), registry, own)
        shared = _shared_variables(own, registry)
        run.secrets |= variables.secrets_in({**shared, "password": registry.password})
        run.secrets |= {login["password"] for login in (own.logins or {}).values()}
        run.secrets |= {entry["auth"] for entry in job.logins.values()}
        if withheld := sorted(shared.keys() - job.variables.keys()):
            _write_log(run, build, step, [f"This build does not get the secret variables {', '.join(withheld)}."])
        ensure_namespace(run, gateways, service.cluster, service.namespace)
        built = _run_job(run, kubernetes, build, job, step)
    except (OperationFailed, Cancelled, Stopped) as stop:
        problem = redact.text(stop.detail, run.secrets) if isinstance(stop, OperationFailed) else ""
        _save(run, build, problem=problem, finished_at=timezone.now())
        # The run's own connection refuses every call once it is cancelled.
        with suppress(GatewayError), import_string(settings.CONNECTOR)(access_of(service.cluster)) as other:
            delete_jobs(other.kubernetes, service.namespace, str(service.pk))
        raise
    registries.save_pull_secret(kubernetes, service, registry.auths)
    built |= {"id": str(build.pk), "key": build.key, "pullSecret": registries.pull_secret(service).name}
    _write_log(run, build, step, [f"Image: {built['image']}"])
    _save(run, build, built=built, registry=registry.identity, finished_at=timezone.now())
    delete_jobs(kubernetes, service.namespace, str(service.pk))
    run.detail(step, "")


def delete_objects(gateways: Gateways, service: Service) -> None:
    """Delete what builds have left in the namespace of an uninstalled service. Its images stay in the registry."""
    if "build" in service.version.definition or selectors.builds(service).exists():
        with suppress(Forbidden):  # then the build could create nothing either
            delete_jobs(gateways.kubernetes, service.namespace, str(service.pk))
            gateways.kubernetes.delete(registries.pull_secret(service))


def _shared_variables(own: BuildSettings, registry: ImageRegistry) -> dict[str, str]:
    inside = [] if own.registry else [registry.push.partition(":")[0]]
    return variables.with_proxy(own.variables or {}, network.proxy_variables(own.proxy or "", own.no_proxy, inside))


def _describe_job(
    kubernetes: KubernetesGateway, build: Build, recipe: Recipe, registry: ImageRegistry, own: BuildSettings
) -> jobs.BuildJob:
    service = build.service
    last = selectors.builds(service).exclude(built={}).first()
    is_proven = service.cluster.is_practice or selectors.recent_images(service, registry.identity).exists()
    is_pruned = registry.is_pruned and "build" in service.version.definition  # revisions then name the images in use
    runtime = build.runtime or runtimes.guess(recipe, last.runtime if last else "")
    values = masked_merged(service)
    pull_secrets = value_at(values, "global", "imagePullSecrets") or ()
    return jobs.BuildJob(
        name=_job_name(build, runtime), namespace=service.namespace, owner=str(service.pk),
        repository=f"{service.namespace}.{service.name}", recipe=recipe, runtime=runtime, registry=registry,
        archive=_archive(service, recipe), values=values,
        variables=variables.of_build(recipe, _shared_variables(own, registry), values),
        ca=own.ca, logins=auths_of(own.logins or {}), disk_gib=own.disk_gib,
        pull_secrets=registries.in_pull_secrets(kubernetes, service, pull_secrets),
        mirror=own.mirror, memory_gib=own.memory_gib, has_probe=not is_proven,
        expired=actions.expire_images(service, registry.identity) if is_pruned else (),
    )  # fmt: skip


def _job_name(build: Build, runtime: str) -> str:
    return f"build-{build.number}-{build.pk.hex[:10]}-{runtime.replace('.', '')}"


def _archive(service: Service, recipe: Recipe) -> bytes:
    if recipe.url:
        return b""
    if not recipe.upload:
        return archive_of(recipe.files)
    try:
        return bytes(SourceUpload.objects.get(organization=service.organization_id, pk=recipe.upload).archive)
    except (SourceUpload.DoesNotExist, ValidationError):
        raise failures.upload_gone() from None


def _run_job(run: Run, kubernetes: KubernetesGateway, build: Build, job: jobs.BuildJob, step: str) -> dict[str, Any]:
    """Return the values of the image. A job for the wrong runtime is replaced once it has seen the source."""

    def again(runtime: str) -> dict[str, Any]:
        return _run_job(run, kubernetes, build, replace(job, name=_job_name(build, runtime), runtime=runtime), step)

    write, report = partial(_write_log, run, build, step), BuildReport()
    running = BuildRun(run, step, kubernetes, job, write)
    running.start()
    try:
        ended = running.wait("source")
    except OperationFailed as failure:
        if failure.code != failures.NEEDS_BASELINE or build.runtime:
            raise
        return again(runtimes.FIRST_GUESS)  # the source may no longer have a Dockerfile
    report.read(text_at(ended, "message"))
    runtime = report.runtime if ended["exitCode"] else job.runtime
    _save(run, build, runtime=runtime, commit=report.commit, message=redact.text(report.message, run.secrets, 200))
    if same := _same_image(build, job):
        write([f"This commit is not built again: {same.service.name} has its image."])
        return dict(same.built)
    if runtime != job.runtime:
        return again(runtime)
    running.wait("restore")
    running.wait("build")
    report.read(text_at(running.wait("push"), "message"))
    if not report.digest:
        raise failures.interrupted("Its job reported no image.")
    if job.has_probe:
        running.wait("probe")
    _save(run, build, commit=report.commit)
    return {
        "image": f"{job.registry.pull}/{job.repository}@{report.digest}",
        "commit": report.commit,
        "builder": runtimes.builder_of(runtime),
        "processes": report.processes,
        **{name: int(text) for name, text in (("user", report.user), ("port", report.port)) if text},
    }


def _same_image(build: Build, job: jobs.BuildJob) -> Build | None:
    """Return a recent build of the commit that a new service has just fetched; only a script reads no `env`."""
    if build.trigger != "install" or job.runtime != "script" or not build.commit or job.values.get("nodeSelector"):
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
