"""Verifies one package after the other, so that the cluster needs room for only one.

The operation starts ordinary operations and waits without a worker. A failed check ends the checks of its package,
whose scratch services are then removed, as they are when the operation is cancelled.
"""

from __future__ import annotations

from anywhere import __version__
from anywhere.clusters.models import Cluster
from anywhere.operations.errors import Cancelled
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.verification import errors
from services.verification.operations.soak import Soak
from services.verification.operations.suite import Suite
from services.verification.operations.trial import Trial, joined, listed
from services.verification.rules.trials import environment

DEADLINE_SECONDS = 24 * 3600  # each child has its own, and the removal has to follow the slowest


@handler("verify_cluster", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def verify_cluster(run: Run) -> None:
    """Run the checks of each package and save its result; the operation's result is the whole report."""
    cluster = Cluster.objects.get(pk=str(run.operation.subject_id))
    kind = Soak if run.input.get("soak") else Suite if run.input.get("conformance") else Trial
    trials = [kind(run, cluster, **one) for one in run.input["trials"]]
    run.confirm()
    try:
        run.read_stop_request()
        run.raise_if_cancelled()
        if "environment" not in run.checkpoint:
            about = __version__, (cluster.inventory or {}).get("version", ""), listed(run, cluster, "Node")
            run.save_checkpoint(environment=environment(*about, run.input["options"]))
        for trial in trials:
            trial.carry_out()
    except Cancelled:
        run.ignore_stops()
        for trial in (trial for trial in trials if trial.services()):
            trial.check("remove")
        left = [trial.problem("remove") for trial in trials if trial.failed("remove")]
        raise Cancelled(" ".join(left) or errors.REMOVED) from None
    sections = [run.checkpoint["environment"], *(run.checkpoint[trial.name] for trial in trials)]
    run.result = {"report": joined(sections)}
    run.result |= {key: run.checkpoint[key] for key in ("conformance", "soak") if key in run.checkpoint}
    if problems := [problem for trial in trials for problem in trial.problems()]:
        raise errors.failed(cluster.name, problems)
