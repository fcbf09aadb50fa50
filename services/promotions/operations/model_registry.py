"""Asks a model registry, by the command that its package declares. The portal never holds a model's files."""

from __future__ import annotations

import json
from typing import Any

import jsonschema_rs

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.objects import is_condition_true, name_of
from anywhere.lib import redact
from services.core.models import Service
from services.core.operations.procedures import commands
from services.core.operations.release import ownership
from services.core.rules.commands import CommandContext, workloads
from services.promotions import errors, selectors

FREEZE_SECONDS = 1800
FIELDS: dict[str, dict[str, Any]] = {
    "next": {
        "number": {"type": "integer", "minimum": 1, "maximum": 2**31 - 1},
        "registered": {"type": "integer", "minimum": 1, "maximum": 2**53},
        "metrics": {"type": "object", "additionalProperties": {"type": "number"}},
    },
    "freeze": {
        "digest": {"type": "string", "pattern": "^[0-9a-f]{64}$"},
        "uri": {"type": "string"},
        "python": {"type": "string", "pattern": r"^3\.[0-9]{1,2}$"},
        "requirements": {"type": "string", "pattern": r"^[^\x00]*$"},
    },
    "alias": {},
}


def ask(gateways: Gateways, service: Service, verb: str, *arguments: str | int) -> dict[str, Any]:
    """Return the answer of the registry that the service is bound to; raise ModelRegistryFailed with its message."""
    registry = selectors.registry_of(service)
    if registry is None:
        raise errors.ModelRegistryFailed(errors.NO_REGISTRY)
    if service.cluster.is_practice:
        raise errors.ModelRegistryFailed("A practice cluster runs no real registry, so no version arrives.")
    output = _run(gateways, registry, [verb, *map(str, arguments)], FREEZE_SECONDS if verb == "freeze" else 30)
    try:
        answer = json.loads(output.strip().rpartition("\n")[2], parse_constant=str)
        if (verb, answer) != ("next", {}):
            jsonschema_rs.validate({"type": "object", "properties": FIELDS[verb], "required": [*FIELDS[verb]]}, answer)
    except ValueError:
        raise errors.ModelRegistryFailed(f"The answer of {registry.name} to “{verb}” cannot be read.") from None
    return {name: answer[name] for name in FIELDS[verb] if name in answer}


def _run(gateways: Gateways, registry: Service, arguments: list[str], seconds: int) -> str:
    definition, namespace = registry.version.definition, registry.namespace
    context = CommandContext(registry.name, namespace, workloads(definition, registry.name))
    workload = context.workload_of(definition["modelRegistry"]["component"])
    pods = commands.pods_of(gateways.kubernetes, namespace, workload.name)
    pod = next((pod for pod in pods if is_condition_true(pod, "Ready")), None)
    if pod is None:
        raise errors.ModelRegistryFailed(f"The registry {registry.name} is not running.")
    ownership.check_owner(gateways.helm, registry)
    command = [*definition["modelRegistry"]["command"], *arguments]
    container = commands.container_of(pod, workload.container)
    result = gateways.kubernetes.run(namespace, name_of(pod), command, container=container, seconds=seconds)
    if result.exit_code:
        message = redact.text(result.errors.strip().rpartition("\n")[2], registry.secret_texts, 400)
        raise errors.ModelRegistryFailed(message or f"A command in {registry.name} ended with {result.exit_code}.")
    return result.output
