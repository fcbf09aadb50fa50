"""The secrets and the variables of bindings that a service lets its builds read."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import mapping_at, mappings_at, secret_entries, text_at, value_at
from anywhere.lib import redact
from anywhere.operations.run import Run
from services.builds.rules.planning.tree import BadSource
from services.core.models import Service
from services.core.operations.release import binding_copies, desired_release


def read(run: Run, gateways: Gateways, service: Service, values: Mapping[str, Any]) -> dict[str, str]:
    """Return the variables that `source.buildSecrets` names, which the run masks from now on."""
    names = value_at(values, "source", "buildSecrets") or ()
    if not names:
        return {}
    wanted = desired_release.of_service(service)
    found = {name: str(text) for name, text in mapping_at(wanted.merged, "secrets").items() if name in names}
    if missing := set(names) - found.keys():
        binding_copies.ensure(run, gateways, service, "build")
        for name, source in _references(gateways.helm.template(wanted.request())).items():
            if name in missing:
                secret = gateways.kubernetes.find(Ref.named("Secret", text_at(source, "name"), service.namespace))
                found[name] = secret_entries(secret or {}).get(text_at(source, "key"), "")
    for name in names:
        if not found.get(name):
            raise BadSource(f"The build is to read {name}, which is neither a secret nor a variable of a binding.")
    private = (text for name, text in found.items() if not name.endswith(("HOST", "PORT", "USER", "DATABASE")))
    run.secrets |= {secret for text in private for secret in (text, *redact.secrets_in(text))}
    return found


def _references(objects: list[Object]) -> dict[str, Mapping[str, Any]]:
    """Return the Secret and the key of each variable that the chart takes from one."""
    pods = map(kinds.pod_spec, objects)
    entries = (entry for pod in pods for one in mappings_at(pod, "containers") for entry in mappings_at(one, "env"))
    return {entry["name"]: source for entry in entries if (source := mapping_at(entry, "valueFrom", "secretKeyRef"))}
