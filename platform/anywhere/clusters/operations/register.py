"""The operations that register a cluster and replace its credential."""

from __future__ import annotations

from anywhere.clusters.models import Cluster
from anywhere.clusters.operations.establish import STEPS, abort, cluster_of, establish, left_behind
from anywhere.kubernetes.errors import GatewayError
from anywhere.lib.errors import AppError
from anywhere.operations.errors import Cancelled, OperationFailed
from anywhere.operations.registry import handler
from anywhere.operations.run import Run


@handler("register", steps=STEPS, deadline_seconds=120)
def register(run: Run) -> None:
    """Create our account with the uploaded credential, which is deleted afterwards, also on failure."""
    _establish(run, cluster_of(run))


@handler("replace_credential", steps=STEPS, deadline_seconds=120)
def replace_credential(run: Run) -> None:
    """Recreate our account with the uploaded credential; on failure the present credential stays in use."""
    _establish(run, cluster_of(run))


def _establish(run: Run, cluster: Cluster) -> None:
    try:
        _stoppable(run, cluster)
    except Cancelled as stop:
        abort(run, cluster)
        raise Cancelled(stop.left_behind or left_behind(run, cluster)) from stop
    except OperationFailed as failure:
        abort(run, cluster)
        if run.checkpoint.get("created"):
            failure.kept = left_behind(run, cluster)
        raise
    except AppError as error:
        if not (isinstance(error, GatewayError) and error.retryable):  # those are retried by the engine
            abort(run, cluster)
        raise


def _stoppable(run: Run, cluster: Cluster) -> None:
    try:
        establish(run, cluster)
    except GatewayError:
        run.raise_if_cancelled()
        raise
