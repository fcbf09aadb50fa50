"""An upgrade of PostgreSQL that its pre-upgrade hook stops."""

import json

from tests.cluster.charts.release import Release, eventually


def refusal_of_hook(release: Release, values: dict, container: str) -> str:
    """Upgrade with these values, assert that the hook fails, and return the log of one of its containers."""
    (file := release.workdir / f"{release.name}-refused.json").write_text(json.dumps(values))
    layers = ("--values", release.chart / "plans/small.yaml", "--values", file)
    upgrade = (release.helm, "upgrade", release.name, release.chart, "--namespace", release.namespace, *layers)
    answer = release.run(*upgrade, "--timeout=30s")  # Helm may wait that long even for a Job that has failed
    assert "pre-upgrade hooks failed" in answer.stderr, answer.stdout + answer.stderr
    eventually(lambda: [pod.status.phase for pod in release.pods("prepare")] == ["Failed"], "the hook has failed")
    kubectl, job = (release.kubectl, "-n", release.namespace), f"job/{release.name}-prepare"
    return release.run(*kubectl, "logs", job, "-c", container).stdout
