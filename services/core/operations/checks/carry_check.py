"""Asks a running service what it has that its package cannot carry over."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from anywhere.kubernetes.errors import CommandTimedOut, GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway
from anywhere.kubernetes.objects import name_of
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.procedures.pods import CommandTarget
from services.core.rules.apply import carry

SECONDS = 60
SWITCHOVER_SECONDS = 10  # a change or a restart may be the repair of a server that hangs


def name_losses(
    run: Run, kubernetes: KubernetesGateway, service: Service, transfer: carry.Transfer, step: str, operation: str = ""
) -> list[str]:
    """Log a warning for each thing that the transfer loses, and return those that block it; raise GatewayError.

    `operation` is what the person asked for, if that is not the transfer itself: a move may work by a promotion.
    """
    definition, operation = service.version.definition, operation or transfer
    possible, declared = carry.losses(definition, transfer), definition.get("carry", {}).get("find")
    lines, problem = _ask(kubernetes, service, **declared) if declared and possible else ([], "")
    if problem and any(operation in one.get("blocks", ()) for one in possible):
        return [problem]
    found = carry.found(definition, transfer, lines)
    unknown = carry.notes(definition, transfer) if problem or not declared else []
    for text in unknown or [one.text for one in found if operation not in one.blocks]:
        run.log(f"{service.name}: {text}", level="warning", step=step)
    return [one.text for one in found if operation in one.blocks]


def switchover_losses(kubernetes: KubernetesGateway, service: Service, definition: Mapping[str, Any]) -> list[str]:
    """Return what the service would lose if its leader moved; if it cannot be asked, what any service would."""
    if declared := definition["carry"].get("find"):
        with suppress(GatewayError):
            lines, problem = _ask(kubernetes, service, **declared, seconds=SWITCHOVER_SECONDS)
            if not problem:
                return [loss.text for loss in carry.found(definition, "switchover", lines)]
    return carry.notes(definition, "switchover")


def _ask(
    kubernetes: KubernetesGateway, service: Service, component: str, command: list[str], seconds: int = SECONDS
) -> tuple[list[str], str]:
    """Return the lines of all ready pods, and why they are not complete."""
    target = CommandTarget.of(kubernetes, service, component)
    lines: list[str] = []
    if not (pods := target.ready()):
        return [], failures.check_without_answer(target.workload, "None of its pods is ready.")
    for pod in pods:
        try:
            ran = target.run(pod, command, seconds)
        except CommandTimedOut as timeout:
            return [], failures.check_without_answer(name_of(pod), timeout.detail)
        if ran.exit_code:
            return [], failures.check_without_answer(name_of(pod), ran.error_lines[-1])
        lines += ran.lines
    return lines, ""
