"""Lets a service be bound to one whose install has only just been requested."""

from __future__ import annotations

from typing import Any

from django.db.models import Q

from anywhere.clusters.gateways import Gateways
from anywhere.operations.errors import WaitFor
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.selectors import bindings

RESTORE_SECONDS = 24 * 3600  # an install may restore a backup


def wait_for_bound_installs(run: Run, gateways: Gateways, service: Service) -> bool:
    """Raise WaitFor while a bound service is being installed. It writes no values, and so returns False.

    Only earlier installs count, so two services never wait for each other. Preflight reports a failed one.
    """
    for source in bindings.bound_to(service):
        wait_for_install(run, source, created_at__lt=run.operation.created_at)
    return False


def wait_for_install(run: Run, source: Service, **match: Any) -> None:
    """Raise WaitFor, in a step of its own, while another service has an install with these field values."""
    step = f"bound-{source.pk.hex[-12:]}"
    install = Operation.objects.filter(Q(pk=source.operation_id), kind="install", state__in=ACTIVE, **match).first()
    if install:
        run.insert_steps([(step, f"Wait for the install of {source.name}")], before="preflight")
        run.extend_deadline(RESTORE_SECONDS, "bound")
    if any(one["name"] == step for one in run.steps) and not run.is_done(step):
        with run.step(step):
            if install:
                run.set_step_operation(step, install.pk)
                raise WaitFor(install.pk)
