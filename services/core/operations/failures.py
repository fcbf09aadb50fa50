"""How operations on services fail: code, title, detail, what was kept and what to do next, with their parameters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.clusters.rules.findings import Finding
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.health import Cause
from anywhere.operations.errors import Cancelled, OperationFailed, RetryLater
from services.core.rules.observing.probes import CHECK_KINDS, ProbeResult

Action = Mapping[str, Any]

UNCHANGED = "Nothing was changed."
KEEPS_RUNNING = "The service keeps running unchanged."
NOTHING_APPLIED = "Nothing was applied."
KEEP_VOLUMES = "What was applied stays in the cluster, volumes too."
KEEP_APPLIED = "What was applied before stays as it is."
KEEP_COMMANDS = "The commands that succeeded are not undone."
RESTART_BEGUN = "The cluster finishes a rolling update that has begun. The other pods are not restarted."
CONVERSION_BEGUN = "The cluster continues the version change that has begun. Retry to finish it."
SUSPEND_BEGUN = "The workloads that were stopped remain stopped. Retry to stop the others, or resume."
RESUME_BEGUN = "The workloads that were started keep running. Retry to start the others."

ACTIONS: Mapping[str, Action] = {
    "change": {
        "action": "change", "title": "Change the values", "detail": "Correct the values and apply again.",
    },
    "retry": {
        "action": "retry", "title": "Retry", "detail": "Apply the same values again, to the cluster's present state.",
    },
    "rollback": {"action": "rollback", "title": "Roll back", "detail": "Return to the previous revision."},
    "uninstall": {
        "action": "uninstall", "title": "Uninstall", "detail": "Remove the service; its volumes are retained.",
    },
}  # fmt: skip
_ACTIONS_BEFORE_INSTALL = {
    "change": "Correct the values and install.",
    "retry": "Run the preflight checks again, and install if they pass.",
    "uninstall": "Remove the entry; it has no objects in the cluster.",
}
_GRANT = {
    "action": "grant", "title": "Grant the permissions",
    "detail": "Have an administrator of the cluster apply this manifest, then retry.",
}  # fmt: skip
_RESTART = {"action": "restart", "title": "Restart again", "detail": "Replace its pods once more."}
_KEEP_SIZE = {"action": "change", "title": "Change the values", "detail": "Keep the present size."}


def next_actions(kind: str, first: Sequence[Action] = ()) -> list[dict[str, Any]]:
    """Return what can be done after a failed operation of a kind, best first; `first` goes before the usual actions."""
    if kind == "restart":  # it applied nothing, so there is nothing to apply again or to roll back
        return [dict(_RESTART), dict(ACTIONS["change"])]
    if kind == "suspend":
        return [dict(_retry("Stop the remaining workloads."))]
    actions: dict[str, dict[str, Any]] = {}
    for item in first:
        known = ACTIONS.get(item["action"], {})
        actions[item["action"]] = {**known, **{key: value for key, value in item.items() if value}}
    for action, item in ACTIONS.items():
        if action not in actions and (action != "rollback" or kind not in ("install", "rollback")):
            actions[action] = dict(item)
    return list(actions.values())


def _retry(detail: str) -> Action:
    return {**ACTIONS["retry"], "detail": detail}


# messages about what a cancelled operation leaves behind


def revision_kept(revision: int, status: str) -> str:
    """Return what is left of a service when nothing was applied: its revision with its status."""
    return f"Revision {revision} stays as it was ({status})."


def apply_started(namespace: str, *, is_install: bool = True) -> str:
    """Return what is left when Helm was stopped while it applied a revision."""
    fix = "Uninstall to remove them." if is_install else "Retry to finish, or roll back."
    return f"Helm had started to apply: some of its objects may be in {namespace}. {fix}"


def revision_applied(revision: int, namespace: str) -> str:
    """Return what is left when a revision was applied."""
    return f"Revision {revision} was applied to {namespace} and stays. Uninstall to remove it."


# before anything is applied


def preflight_failed(errors: Sequence[Finding], kind: str) -> OperationFailed:
    """Return the failure of a service that does not fit its cluster."""
    if kind != "install":
        return findings_failure(errors, KEEPS_RUNNING, next_actions(kind))
    actions = [{**one, "detail": _ACTIONS_BEFORE_INSTALL[one["action"]]} for one in next_actions(kind)]
    return findings_failure(errors, NOTHING_APPLIED, actions)


def findings_failure(errors: Sequence[Finding], kept: str, actions: Sequence[Action]) -> OperationFailed:
    """Return a failure that is described by the first of the findings."""
    first = errors[0]
    others = f" And {len(errors) - 1} more." if len(errors) > 1 else ""
    manifest = next((one.manifest for one in errors if one.manifest), None)
    if manifest:
        actions = [{**_GRANT, "manifest": manifest}, *actions]
    return OperationFailed(
        f"{first.detail} {first.fix}{others}".strip(),
        code=first.code,
        title=first.title,
        whose="cluster" if first.code.startswith("preflight.forbidden") else "yours",
        kept=kept,
        next=actions,
    )


def image_not_pulled(why: Cause, kind: str) -> OperationFailed:
    """Return the failure of a change whose new image cannot be pulled."""
    return OperationFailed(
        why.detail, code=why.code, title=why.title, whose=why.whose, kept=KEEPS_RUNNING, next=next_actions(kind)
    )


def pull_too_slow(node: str, minutes: int, kind: str) -> OperationFailed:
    """Return the failure of a change whose new images have not arrived in time."""
    return OperationFailed(
        f"Check the node {node} and its connection to the registry, then retry.",
        code="image.pull_too_slow",
        title=f"The new images were not pulled within {minutes} minutes",
        whose="cluster",
        kept=KEEPS_RUNNING,
        next=next_actions(kind, [ACTIONS["retry"]]),
    )


def object_of_other_release(obj: str, owner: str, kind: str) -> OperationFailed:
    """Return the failure of an object, such as "ConfigMap settings", that may not be adopted, changed or deleted."""
    return OperationFailed(
        f"It belongs to the release {owner}, so it is left as it is. Install under another name.",
        code="release.owned_by_other",
        title=f"{obj} belongs to another release",
        kept=UNCHANGED,
        next=next_actions(kind),
    )


def release_busy(release: str, revision: int, status: str, since: str) -> OperationFailed:
    """Return the failure of a release on which another client's Helm has not finished."""
    take_over = {
        "action": "retry",
        "title": "Override it",
        "detail": "Marks that revision as failed and applies again. Make sure that nobody is working on it.",
    }
    return OperationFailed(
        f"Revision {revision} of {release} has been {status} since {since}. This portal did not start it.",
        code="release.busy",
        title="Another Helm client has an unfinished operation on this release",
        kept=UNCHANGED,
        next=[take_over],
    )


# after it was applied


def unhealthy(why: Cause, log_tail: Sequence[str], kind: str) -> OperationFailed:
    """Return the failure of a service with a cause that will not clear on its own."""
    return OperationFailed(
        why.detail,
        code=f"settle.{why.code}" if "." not in why.code else why.code,
        title=why.title,
        whose=why.whose,
        cause={
            "kind": why.kind, "name": why.name, "reason": why.code, "message": why.detail, "log_tail": list(log_tail)
        },
        kept=KEEP_VOLUMES,
        next=next_actions(kind, list(why.next)),
    )  # fmt: skip


def not_ready_in_time(reason: str, missing: Sequence[str], minutes: int, kind: str) -> OperationFailed:
    """Return the failure of a service that is neither ready nor has a known cause."""
    detail = reason or "Not everything became ready."
    return OperationFailed(
        f"{detail} Missing: {', '.join(missing)}." if missing else detail,
        code="settle.too_slow",
        title=f"Not ready after {minutes} minutes",
        whose="cluster",
        kept=KEEP_VOLUMES,
        next=next_actions(kind),
    )


def probe_failed(service: str, result: ProbeResult, kind: str) -> OperationFailed:
    """Return the failure of a service whose pods are ready, but which does not answer as a client expects."""
    is_check, is_quoted = kind in CHECK_KINDS, all(line in result.message for line in result.lines)
    cause = {"kind": "Pod", "name": result.pod, "reason": "probe.failed", "message": result.message}
    return OperationFailed(
        result.message,
        code="probe.failed",
        title=f"{service} does not work for clients",
        cause={**cause, "log_tail": [] if is_quoted else list(result.lines)} if result.pod else None,
        kept=UNCHANGED if is_check else KEEP_VOLUMES,
        next=[] if is_check else next_actions(kind),
    )


def probe_not_possible(service: str, message: str) -> OperationFailed:
    """Return the failure of a requested probe that could not ask the service."""
    return OperationFailed(
        message, code="probe.not_possible", title=f"{service} could not be probed", whose="cluster", kept=UNCHANGED
    )


def probe_warning(service: str, message: str) -> str:
    """Return the warning about a failed probe that the package does not require."""
    return f"{service} runs, but may not work for its clients. {message}"


def not_probed(service: str, message: str) -> str:
    """Return the warning about a service that the portal could not ask."""
    return f"{service} was not probed, so it is not known whether clients can use it. {message}"


def no_tests(service: str) -> OperationFailed:
    """Return the failure of `helm test` for a chart without tests."""
    return OperationFailed(
        f"The chart of {service} has no hook for `helm test`. Probe the service instead.",
        code="test.none",
        title="There are no tests to run",
        whose="package",
        kept=UNCHANGED,
    )


def tests_failed(cause: Mapping[str, Any] | None, message: str) -> OperationFailed:
    """Return the failure of `helm test`; `cause` names the test's pod and has its output, if that was seen."""
    output = (cause or {}).get("log_tail") or [(cause or {}).get("message") or message]
    return OperationFailed(output[-1], code="test.failed", title="A test of the chart failed", cause=cause)


def nothing_to_restart(service: str) -> OperationFailed:
    """Return the failure of a restart of a service that has no running workload."""
    return OperationFailed(
        f"{service} has no running Deployment, StatefulSet or DaemonSet. Jobs and operator-managed pods are not "
        "restarted.",
        code="restart.no_workloads",
        title="There is nothing to restart",
        whose="package",
        kept=UNCHANGED,
    )


def nothing_to_suspend(service: str) -> OperationFailed:
    """Return the failure of a suspension of a service that has no workload."""
    return OperationFailed(
        f"{service} has no Deployment, StatefulSet, DaemonSet, Job or CronJob. Operator-managed pods are not stopped.",
        code="suspend.no_workloads",
        title="There is nothing to suspend",
        whose="package",
        kept=UNCHANGED,
    )


def pods_not_stopped(pods: Sequence[str], minutes: int) -> OperationFailed:
    """Return the failure of pods that outlast a suspension."""
    return OperationFailed(
        f"Still there after {minutes} minutes: {', '.join(pods[:3])}. Their node may be down.",
        code="suspend.pods_remain",
        title="Some pods did not stop",
        whose="cluster",
        kept=SUSPEND_BEGUN,
        next=next_actions("suspend"),
    )


# volumes


def volume_cannot_shrink(detail: str) -> OperationFailed:
    """Return the failure of a change to smaller volumes."""
    keep = {**_KEEP_SIZE, "detail": "Keep the present size or choose a larger one."}
    return OperationFailed(
        detail, code="guard.no-decrease", title="A volume cannot shrink", kept=UNCHANGED, next=[keep]
    )  # fmt: skip


def definition_would_lose_objects(detail: str) -> OperationFailed:
    """Return the failure of an upgrade whose chart drops a version in which objects are stored."""
    return OperationFailed(
        detail, code="definition.stored_version", title="Existing custom resources would become unreadable",
        whose="package", kept=UNCHANGED,
    )  # fmt: skip


def storage_class_not_expandable(name: str) -> OperationFailed:
    """Return the failure of volumes whose storage class does not allow expansion."""
    return OperationFailed(
        f"The storage class {name} does not allow volume expansion.",
        code="storage.not_expandable",
        title="The volume cannot be expanded",
        whose="cluster",
        kept=UNCHANGED,
        next=[_KEEP_SIZE],
    )


def volume_expansion_refused(detail: str) -> OperationFailed:
    """Return the failure of a volume that the cluster refuses to expand."""
    failure = storage_class_not_expandable("")
    failure.detail, failure.kept = detail, "The volume keeps its size; the service keeps running."
    return failure


def kept_volumes_lost(names: Sequence[str], namespace: str) -> OperationFailed:
    """Return the failure of a restore whose volumes were deleted outside the portal."""
    return OperationFailed(
        f"Deleted from {namespace} since the uninstall: {', '.join(names)}.",
        code="restore.data_lost",
        title="Its data is no longer in the cluster",
        whose="cluster",
        kept=NOTHING_APPLIED,
        next=[_retry("Install it with its previous values; the deleted volumes start empty."), ACTIONS["uninstall"]],
    )


def restored_version_withdrawn(version: str, reason: str) -> OperationFailed:
    """Return the failure of a restore whose version the publisher has withdrawn."""
    return OperationFailed(
        f"The provider withdrew {version}: {reason}",
        code="restore.version_withdrawn",
        title="Its version was withdrawn",
        whose="package",
        kept=NOTHING_APPLIED,
        next=[_retry("Install it with its data anyway, and upgrade it afterwards."), ACTIONS["uninstall"]],
    )


def kept_volume_in_use(volume: str, user: str) -> OperationFailed:
    """Return the failure of a restore whose volume something else uses by now."""
    return OperationFailed(
        f"The {user} uses {volume}. Two servers that write to one volume can destroy its data.",
        code="restore.volume_in_use",
        title="Something else uses its data",
        kept=NOTHING_APPLIED,
        next=[_retry("Restore it, whatever else uses its volumes."), ACTIONS["uninstall"]],
    )


def volume_in_use(volume: str, user: str) -> OperationFailed:
    """Return the failure of a volume that a pod or release, such as "pod db-0", uses."""
    return OperationFailed(
        f"The {user} uses {volume}. Uninstall what it belongs to first.",
        code="volume.in_use",
        title="The volume is in use",
        kept="Nothing was deleted.",
    )


# the commands of packages


def exec_forbidden() -> OperationFailed:
    """Return the failure of an account that was created before packages had commands."""
    return OperationFailed(
        "The portal's account in this cluster may not run commands in pods (pods/exec). Replace the cluster's "
        "credential with a new kubeconfig: the account then gets this permission, which is listed before you confirm.",
        code="cluster.may_not_run_commands",
        title="The portal may not run commands in this cluster",
        whose="cluster",
        kept=UNCHANGED,
        next=[_retry("Retry after the credential was replaced.")],
    )


def workload_scaled_to_zero(workload: str) -> OperationFailed:
    """Return the failure of a command whose workload has no pods."""
    return OperationFailed(
        f"{workload} is scaled to 0 and has no pod to run the command in. Scale it to 1 or more, then run this again.",
        code="command.stopped",
        title=f"{workload} is scaled to 0",
        kept="Nothing was run.",
    )


def no_pod_ready(workload: str, command: str) -> OperationFailed:
    """Return the failure of a command that waited for a ready pod."""
    return OperationFailed(
        f"No pod of {workload} is ready to run “{command}”.",
        code="command.no_pod",
        title="No pod is ready to run the command",
        whose="cluster",
        kept=KEEP_COMMANDS,
        next=[_retry("Continues from here once a pod is ready.")],
    )


def pod_not_running(pod: str, command: str) -> OperationFailed:
    """Return the failure of a command that waited for a specific pod."""
    return OperationFailed(
        f"{pod} is not running, so “{command}” cannot run in it.",
        code="command.pod_away",
        title=f"{pod} is not running",
        whose="cluster",
        kept=KEEP_COMMANDS,
        next=[_retry(f"Continues once {pod} is running.")],
    )


def pod_not_deleted(pods: str, kind: str, retry: Action) -> OperationFailed:
    """Return the failure of pods that still exist long after their deletion was requested."""
    return OperationFailed(
        f"{pods} should have terminated and still exists. Check whether its node responds.",
        code="scale.pod_stays",
        title=f"{pods} did not terminate",
        whose="cluster",
        kept="Its data was already moved. Its volumes are retained.",
        next=next_actions(kind, [retry]),
    )


def command_failed(
    command: str, pod: str, message: str, code: str, last_line: str, log_tail: Sequence[str], kept: str,
    actions: Sequence[Action],
) -> OperationFailed:  # fmt: skip
    """Return the failure of a command with the end of its output."""
    last_output = f" Its last output: {last_line}" if last_line else ""
    return OperationFailed(
        f"In {pod}: {message}{last_output}",
        code=code,
        title=f"{command} failed",
        whose="package",
        cause={"kind": "Pod", "name": pod, "reason": code, "message": last_line or message, "log_tail": list(log_tail)},
        kept=kept,
        next=list(actions),
    )


def upgrade_blocked(blockers: Sequence[str]) -> OperationFailed:
    """Return the failure of the check before a change of the major version."""
    return OperationFailed(
        " ".join(blockers), code="upgrade.blocked", title="The check found blocking problems", kept=UNCHANGED
    )


def conversion_undone(error: Mapping[str, Any], version: str) -> OperationFailed:
    """Return the failure of a conversion, given its error document, after the former version was brought back."""
    return OperationFailed(
        error["detail"],
        code="upgrade.undone",
        title="The major version could not be changed",
        whose=error["whose"],
        cause=error["cause"],
        kept=f"Version {version} is running again, with all its data. Fix the cause, then start again.",
    )


def not_ready_for_upgrade(workload: str) -> str:
    """Return the blocker for pods that cannot be checked."""
    return f"Not all pods of {workload} are ready. Wait for them, or repair them first."


def autoscaled_during_upgrade(workload: str) -> str:
    """Return the blocker for a size that the upgrade cannot set."""
    return f"An autoscaler sets the size of {workload}. Turn it off for the upgrade."


def check_without_answer(pod: str, why: str) -> str:
    """Return the blocker for a check that failed without naming one."""
    return f"The check failed in {pod}. {why}"


def pod_unavailable(pod: str, why: str) -> RetryLater:
    """Return the reason to requeue a command whose pod does not answer."""
    return RetryLater(f"{pod} is not available: {why}", 5)


def cluster_restarting(why: str) -> RetryLater:
    """Return the reason to requeue after a refusal by an API server that is starting."""
    return RetryLater(f"The cluster has just restarted and refuses some requests: {why}", 3)


def foreign_helm_working(seconds: float) -> RetryLater:
    """Return the reason to requeue while another Helm client's revision is pending."""
    return RetryLater("Another Helm client is working on this release.", seconds)


def namespace_terminating(namespace: str) -> RetryLater:
    """Return the reason to requeue until a namespace can be created again."""
    return RetryLater(f"The namespace {namespace} is being deleted.", 5)


def stateful_set_terminating(name: str) -> RetryLater:
    """Return the reason to requeue until a StatefulSet can be created again."""
    return RetryLater(f"The former StatefulSet {name} is still being deleted.", 5)


def newer_revision() -> Cancelled:
    """Return the cancellation of a `finish` whose revision is no longer the newest."""
    return Cancelled(left_behind="Another client has applied a newer revision.")


def stopped_working(reason: str) -> Cancelled:
    """Return the cancellation of a `finish` whose service is no longer healthy."""
    return Cancelled(left_behind=f"The service is no longer healthy. {reason}".strip())


def newer_request() -> Cancelled:
    """Return the cancellation of a `finish` that a later operation has replaced."""
    return Cancelled(left_behind="There is a newer request.")


class LookupForbidden(InvalidChart):
    """The chart looks up an object that the credential may not read."""

    code = "chart.lookup_forbidden"
    title = "The chart needs a permission that is missing"
    whose = "cluster"


def lookup_forbidden(why: str) -> LookupForbidden:
    """Return the error of a chart whose `lookup` the cluster refuses."""
    return LookupForbidden(f"The chart looks up an object that the credential may not read: {why}")


def delete_hook_failed(name: str, message: str) -> OperationFailed:
    """Return the failure of a hook that the chart runs on uninstall, with the way past it."""
    again = {"action": "uninstall", "title": "Uninstall again", "detail": "Runs the hook once more."}
    without = {
        "action": "uninstall_without_hooks", "title": "Uninstall without hooks",
        "detail": "What the hook would save or clean up is not done, so something may be lost or left behind. "
        f"Volumes are retained. CLI: anywhere uninstall {name} --skip-hooks",
    }  # fmt: skip
    title = "A hook of the uninstall failed"
    return OperationFailed(message, code="helm.hook_failed", title=title, whose="package", next=[again, without])
