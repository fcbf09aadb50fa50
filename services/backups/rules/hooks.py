"""Hooks: commands whose output is backed up in place of a service's files, and the pods that run them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from importlib.resources import files
from typing import Any

from anywhere.kubernetes.objects import kind_of, mapping_at, mappings_at, name_of, text_at
from services.backups.rules import jobs, logins
from services.backups.rules.jobs import Mount, Object

Hooks = Mapping[str, str]  # `hooks` of a package's `volumeBackups`
EXPORT = "Export"  # stands where the name of a volume would; no claim has a capital letter
CONTAINER = "service"  # of a job, in which the hook runs
SCRIPT = files("services.backups.rules").joinpath("hook.sh").read_text()
COUNT_BYTES = {"count": "wc -c", "unit": "bytes", "image": jobs.IMAGE}
NO_CLIENT = "The hooks cannot run: no pod that has their container is behind one of its Services."
_PIPE = [{"name": "data", "mountPath": "/pipe"}, {"name": "tmp", "mountPath": "/tmp"}]  # noqa: S108


@dataclass(frozen=True)
class HookClient:
    """What a hook takes from a container of the service. Variables may hold passwords, so only `mount` is stored."""

    mount: Mount
    container: Object
    volumes: list[Object]


def client_of(hooks: Hooks, manifest: Sequence[Object], pods: Sequence[Object]) -> HookClient | None:
    """Return the settings of a container behind the release's main Service; None when there is no such container."""
    services = [one for one in manifest if kind_of(one) == "Service" and mapping_at(one, "spec", "selector")]
    services.sort(key=lambda one: (text_at(one, "spec", "clusterIP") == "None", len(name_of(one)), name_of(one)))
    named = hooks.get("container")
    containers = [
        (pod, container)
        for pod in sorted(pods, key=name_of)
        for container in mappings_at(pod, "spec", "containers")
        if not named or container["name"] == named
    ]
    claims = {jobs.without_ordinal(claim) for pod, container in containers for claim in _claims(pod, container)}
    for service in services:
        for pod, container in containers:
            if mapping_at(service, "spec", "selector").items() <= mapping_at(pod, "metadata", "labels").items():
                mount = Mount(image=container["image"], labels={}, pod=jobs.settings_of(pod, container), claim={})
                if named:
                    mount["replaces"] = sorted(claims)
                return _client(mount, pod, container, f"{name_of(service)}.{pod['metadata']['namespace']}.svc")
    return None


def replaces(export: Mount, volume: str) -> bool:
    """Return whether an export stands for a volume: for those of the hooks' container, else for all."""
    return volume != EXPORT and ("replaces" not in export or jobs.without_ordinal(volume) in export["replaces"])


def _claims(pod: Object, container: Mapping[str, Any]) -> list[str]:
    names = {one["name"] for one in mappings_at(container, "volumeMounts")}
    mounted = [one for one in mappings_at(pod, "spec", "volumes") if one["name"] in names]
    return [claim for one in mounted if (claim := text_at(one, "persistentVolumeClaim", "claimName"))]


def _client(mount: Mount, pod: Object, container: Mapping[str, Any], host: str) -> HookClient:
    """Copy a container's variables and its mounts of Secrets and ConfigMaps; not its data, nor its account's token."""
    settings = [
        one
        for one in mappings_at(pod, "spec", "volumes")
        if one.keys() & {"secret", "configMap", "projected"}
        and not any("serviceAccountToken" in source for source in mappings_at(one, "projected", "sources"))
    ]
    names = {one["name"]: f"service-{number}" for number, one in enumerate(settings)}
    mounts = [
        {**one, "name": names[one["name"]]} for one in mappings_at(container, "volumeMounts") if one["name"] in names
    ]
    variables = [one for one in mappings_at(container, "env") if not mapping_at(one, "valueFrom", "resourceFieldRef")]
    copied = {
        "env": [*variables, {"name": "HOST", "value": host}],
        "envFrom": list(mappings_at(container, "envFrom")),
        "volumeMounts": [*_PIPE, *mounts],
    }
    volumes = [{**one, "name": names[one["name"]]} for one in settings]
    return HookClient(mount, copied, [one for one in volumes if any(one["name"] == used["name"] for used in mounts)])


def export_pod(name: str, hooks: Hooks, client: HookClient) -> Object:
    """Return the pod that backs up what the export writes."""
    pod = _pod(name, hooks, client, ("export", hooks["export"]), ("export",))
    return {**pod, "containers": pod["containers"][::-1]}  # the output of the first one is read


def import_pod(name: str, hooks: Hooks, client: HookClient, snapshot: str) -> Object:
    """Return the pod that gives a backup to the import."""
    return _pod(name, hooks, client, ("import", hooks["import"]), ("import", snapshot))


def drill_pod(name: str, hooks: Hooks, mount: Mount, snapshot: str) -> Object:
    """Return the pod that verifies a backup and gives it to the count, which gets no access to the service."""
    return _pod(name, hooks, HookClient(mount, {}, []), ("import", hooks["count"]), ("count", snapshot))


def for_count(drill: Mapping[str, Any], hooks: Hooks) -> Hooks:
    """Return the `count` that asks a running service, with its `unit`: the drill's own, else that of an export."""
    if "count" in drill:
        return {"count": drill["count"], "unit": drill["unit"], "text": hooks.get("text", "")}
    counting = hooks if "count" in hooks else COUNT_BYTES
    command = "{{\n{}\n}} | {{\n{}\n}}".format(
        hooks.get("export", "echo 'It has no hooks.' >&2; false"), counting["count"]
    )
    return {**hooks, "count": command, "unit": counting["unit"]}


def count_pod(name: str, hooks: Hooks, client: HookClient) -> Object:
    """Return the pod that runs such a count."""
    pod = jobs.pod_of(client.mount, {"emptyDir": {}}, _container(hooks, client, ("ask", hooks["count"])))
    return {**pod, "volumes": [*pod["volumes"], *client.volumes]}


def _container(hooks: Hooks, client: HookClient, hook: Sequence[str]) -> Object:
    image = hooks.get("image", client.mount["image"])
    own = [{"name": "HOME", "value": "/tmp"}, {"name": "SCRIPT", "value": _verbatim(hooks.get("text", ""))}]  # noqa: S108
    return {
        **jobs.container_of(CONTAINER, image, ["sh", "-c", *map(_verbatim, (SCRIPT, "hook.sh", *hook))], client.mount),
        "volumeMounts": _PIPE,
        **client.container,
        "env": list({one["name"]: one for one in (*client.container.get("env", ()), *own)}.values()),
    }


def _pod(name: str, hooks: Hooks, client: HookClient, hook: Sequence[str], restic: Sequence[str]) -> Object:
    mount, service = client.mount, _container(hooks, client, hook)
    pod, mounts = jobs.pod_of(mount, {"emptyDir": {}}, service), [*_PIPE, logins.MOUNT]
    return {
        **pod,
        # In the hook's image: if that cannot start, restic does not wait for it at the pipe.
        "initContainers": [{**service, "name": "pipe", "command": ["sh", "-c", "mkfifo -m 666 /pipe/stream"]}],
        "containers": [service, {**jobs.restic_container(name, mount, *restic), "volumeMounts": mounts}],
        "volumes": [*pod["volumes"], *client.volumes],
    }


def _verbatim(text: str) -> str:
    """Keep Kubernetes from expanding $(NAME) and $$."""
    return text.replace("$", "$$")
