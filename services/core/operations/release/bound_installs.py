"""Lets a service be bound to one whose install has only just been requested."""

from __future__ import annotations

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
        step = f"bound-{source.pk.hex[-12:]}"
        install = Operation.objects.filter(
            pk=source.operation_id, kind="install", state__in=ACTIVE, created_at__lt=run.operation.created_at
        ).first()
        if install:
            run.insert_steps([(step, f"Wait for the install of {source.name}")], before="preflight")
            run.extend_deadline(RESTORE_SECONDS, "bound")
        if any(one["name"] == step for one in run.steps) and not run.is_done(step):
            with run.step(step):
                if install:
                    run.set_step_operation(step, install.pk)
                    raise WaitFor(install.pk)
    return False
