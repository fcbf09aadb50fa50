"""The checks that a person requests: the probe, and the chart's own tests. Neither changes the desired state."""

from __future__ import annotations

from anywhere.helm.errors import HelmFailed
from anywhere.kubernetes.errors import Stopped, TimedOut
from anywhere.kubernetes.objects import hook_events, name_of
from anywhere.lib import redact
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core.operations import failures
from services.core.operations.probing import probe_step
from services.core.operations.readiness import hooks
from services.core.operations.release.opened_release import opened_release

TEST_EVENTS = frozenset({"test", "test-success"})  # the second is Helm 2's name, which Helm still runs
TEST_SECONDS = 5 * 60  # for each test, as Helm's own default


@handler("probe", steps=(probe_step.STEP,), deadline_seconds=5 * 60, verifies=True)
def probe(run: Run) -> None:
    """Probe the service now; its health follows the result."""
    run.left_behind = failures.UNCHANGED
    with opened_release(run) as (service, gateways, _):
        probe_step.probe(run, gateways, service, seconds=0)


@handler("test", steps=(("test", "Run the chart's tests"),), deadline_seconds=30 * 60, verifies=True)
def run_tests(run: Run) -> None:
    """Run `helm test`; fail with the output of the test that failed, or because the chart has none."""
    run.left_behind = "A test that has started runs to completion."
    with opened_release(run) as (service, gateways, _), run.step("test"):
        tests = [one for one in gateways.helm.hooks(service.name, service.namespace) if hook_events(one) & TEST_EVENTS]
        if not tests:
            raise failures.no_tests(service.name)
        names = [name_of(one) for one in tests if one["kind"] in hooks.AWAITED_KINDS]
        with hooks.watched(run, gateways, tests, service.namespace, TEST_EVENTS) as watch:
            try:
                gateways.helm.test(service.name, service.namespace, TEST_SECONDS, lambda: watch.hopeless is not None)
            except (HelmFailed, TimedOut, Stopped) as error:
                run.raise_if_cancelled()
                failed = hooks.failure(run, watch, error.detail)
                raise failures.tests_failed(failed.cause if failed else None, error.detail) from error
        for line in watch.last[2]:
            run.log(redact.text(line, run.secrets, 400), step="test")
        run.detail("test", f"Passed: {', '.join(names)}" if names else "Passed")
    run.result = {"tests": names}
