"""Errors of verifications."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from anywhere.lib import redact
from anywhere.lib.errors import ConflictFault
from anywhere.operations.errors import OperationFailed

NO_STORAGE = "There is no backup storage. Set one on the Backups page, or with `anywhere backups storage set`."
NO_BACKUP = "No backup was taken."
AFTER_FAILURE = "An earlier check failed."
NO_COUNT = "Its backups leave out the test client's data, and it declares no count that could be compared."
DATA_LEFT_OUT = "Backups leave out the data that clients write."
NODE_NOT_REQUESTED = "It was not requested, since somebody has to turn a node off."
NODE_STAYED_ON = "Nobody turned the node off."
NODE_NOT_DRAINED = "Nobody drained the node."
SHARED_NODE = "The leader's node has more than one of the servers."
NOT_SIGNED = "Not every server has logged a new certificate."
NODES_NOT_VISIBLE = "The portal's account may not read the cluster's nodes."
ONE_NODE = "The cluster has only one node for pods."
NO_SERVER = "No pod that the package declares in nodes is running."
SEES_NODE = "Its pod shares the node's processes, which must not be killed."
NO_VOLUME = "The server has no volume."
VOLUME_EXCLUSIVE = "The volume's access mode ReadWriteOncePod lets no second pod mount it."
NOT_FULL = "The volume could not be kept full."
NOT_GROUP_WRITABLE = "The permissions of the volume's files could not be changed."
NO_SCALING = "The package declares no scaling."
NOT_SCALED_OUT = "It was not scaled out."
NO_RULES = "The package has no alert rules."
NO_MONITORING = "The cluster has no monitoring, or the service's metrics are off."
NO_PREVIOUS = "No earlier version is published."
PREVIOUS_UNFIT = "The previous version cannot be installed with the conformance tests' plan and values."
NO_SMALLER_PLAN = "The conformance tests already use the smallest plan."
GROWTH_REFUSED = "The package refuses the change from its smallest plan."
SMALLEST_UNFIT = "The smallest plan cannot be installed with the conformance tests' values."
STILL_OPEN = "Waiting until the old password is refused"
REMOVED = "The temporary services were removed."


class CannotVerify(ConflictFault):
    """The cluster is a practice cluster, or a package does not exist or cannot be installed with its defaults."""

    code = "verification.not_possible"
    title = "This cannot be verified"


def practice_cluster(name: str) -> CannotVerify:
    """Return the error for a cluster on which every check would pass."""
    return CannotVerify(f"{name} is a practice cluster. Its servers are simulated, so a pass would prove nothing.")


def not_with_defaults(package: str, why: str) -> CannotVerify:
    """Return the error for a package that needs values or a namespace of its own."""
    return CannotVerify(f"{package} cannot be installed with its defaults in a temporary namespace. {why}")


def no_suite(package: str, version: str) -> CannotVerify:
    """Return the error for a version that does not say how it is tested."""
    return CannotVerify(
        f"{package} {version} has no `conformance` in its package.yaml. Verify it without the conformance tests."
    )


def not_the_provider(package: str) -> CannotVerify:
    """Return the error for a result that another organization wants to publish."""
    return CannotVerify(
        f"Only an owner of the organization that provides {package} can publish a result, from a cluster of that"
        " organization. Run the tests without publishing."
    )


class CheckFailed(OperationFailed):
    """A conformance test has failed. Its title is published with the version."""

    def __init__(self, code: str, title: str, detail: str) -> None:
        super().__init__(detail, code=f"conformance.{code}", title=title, whose="package")


def _quoted(lines: Sequence[str], secrets: Collection[str] = ()) -> str:
    return redact.text(" ".join(lines[-3:]), secrets, 600)


def no_container(name: str) -> str:
    """Return why the ledger has no image."""
    return f"No pod that the package declares in nodes has the container {name or 'of its server'}."


def not_killed(container: str, why: str) -> str:
    """Return why a server has not crashed."""
    return f"The container {container} cannot be killed. {why}"


def ledger_not_started(why: str) -> CheckFailed:
    """Return the failure of a ledger whose pod does not start."""
    return CheckFailed("ledger_not_started", "The test client did not start", why)


def ledger_lost(log: Sequence[str], secrets: Collection[str]) -> CheckFailed:
    """Return the failure of a ledger whose pod has ended or is gone."""
    detail = f"Its pod has ended, so nobody knows what was acknowledged. {_quoted(log, secrets)}"
    return CheckFailed("ledger_lost", "The test client's record was lost", detail.strip())


def ledger_too_long() -> CheckFailed:
    """Return the failure of a ledger that prints more than the portal reads."""
    return CheckFailed(
        "ledger_too_long", "The test client's record is too long", "Let it write about ten numbers a second."
    )


def no_writes(when: str, seconds: int, complaints: Sequence[str]) -> CheckFailed:
    """Return the failure of a service that acknowledges nothing, with the ledger's last errors."""
    detail = f"The test client tried for {seconds} seconds. {_quoted(complaints) or 'It printed no error.'}"
    return CheckFailed("no_writes", f"No writes succeeded {when}", detail)


def not_read(why: str) -> CheckFailed:
    """Return the failure of the ledger's read."""
    return CheckFailed("not_read", "The test client's data could not be read", why or "Its read printed no number.")


def never_written(count: int) -> CheckFailed:
    """Return the failure of a read that prints numbers which no check has written."""
    detail = f"The test client's read printed {count} of them. It must print only what the server has stored."
    return CheckFailed("never_written", "Numbers were read that nobody wrote", detail)


def writes_lost(lost: int) -> CheckFailed:
    """Return the failure of a service that lacks what it has acknowledged."""
    return CheckFailed("writes_lost", "Acknowledged writes were lost", f"The test client's read lacks {lost} of them.")


def not_counted(log: Sequence[str], secrets: Collection[str]) -> CheckFailed:
    """Return the failure of a package's count."""
    return CheckFailed("not_counted", "The count did not end with a number", _quoted(log, secrets))


def other_count(original: str, restored: str) -> CheckFailed:
    """Return the failure of a restore that has less or more than was backed up."""
    return CheckFailed("other_count", "The restored service differs", f"It has {restored} in place of {original}.")


def former_password_works() -> CheckFailed:
    """Return the failure of a rotation that ends nothing."""
    return CheckFailed(
        "not_rotated",
        "The old password still works",
        "The binding from before the rotation can still read the test client's data.",
    )


def no_leader(seconds: int) -> CheckFailed:
    """Return the failure of a service in which no pod has the leader's role."""
    return CheckFailed("no_leader", "No pod is the leader", f"None had that role within {seconds} seconds.")


def not_recovered(seconds: int, reason: str) -> CheckFailed:
    """Return the failure of a service that does not come back by itself."""
    return CheckFailed("not_recovered", "It did not recover", f"It was not healthy after {seconds} seconds. {reason}")


def node_stayed_off(node: str) -> CheckFailed:
    """Return the failure of a check whose node did not return."""
    return CheckFailed("node_stayed_off", "The node did not come back", f"Turn on the node {node}.")


def not_drained(node: str) -> CheckFailed:
    """Return the failure of a service that holds up a drain."""
    return CheckFailed(
        "not_drained", "The node was not drained", f"{node} was cordoned, but the service's pods stayed."
    )


def node_stayed_cordoned(node: str) -> CheckFailed:
    """Return the failure of a step whose node was not uncordoned."""
    return CheckFailed("node_stayed_cordoned", "The node did not come back", f"Uncordon the node {node}.")


def other_verdict(verdict: str, client: str, reason: str = "") -> CheckFailed:
    """Return the failure of a verdict that a client would not share."""
    detail = f"The portal reports {verdict}, while the test client {client}. {reason}"
    return CheckFailed("other_verdict", "The health status does not match what the client saw", detail.strip())


def left_over(names: Sequence[str]) -> CheckFailed:
    """Return the failure of a soak whose objects have outlived its services."""
    return CheckFailed("left_over", "Objects are left over", f"{', '.join(names[:20])}.")


def no_alert(seconds: int, why: str) -> CheckFailed:
    """Return the failure of alert rules that miss a server that is down."""
    detail = f"No rule became active within {seconds} seconds. {why}"
    return CheckFailed("no_alert", "No alert rule detected a server that was down", detail.strip())


def alert_stayed(names: Sequence[str]) -> CheckFailed:
    """Return the failure of alert rules that hold for a repaired service."""
    return CheckFailed(
        "alert_stayed", "An alert did not resolve", f"{', '.join(names)} stayed active after the repair."
    )


def not_seen_healthy(reason: str) -> OperationFailed:
    """Return the failure of a service that was installed, but that the watcher does not report as healthy."""
    return OperationFailed(
        reason, code="verification.not_healthy", title="It is not reported as healthy", whose="cluster"
    )


def not_removed(left: Sequence[str]) -> OperationFailed:
    """Return the failure with a sentence for each scratch service that is left."""
    return OperationFailed(" ".join(left), code="verification.not_removed", title="Not everything was removed")


def failed(cluster: str, problems: Sequence[str]) -> OperationFailed:
    """Return the failure of the whole verification, with the first line of each failed check."""
    return OperationFailed(
        " ".join(problems), code="verification.failed", title=f"Not everything works on {cluster}", whose="cluster"
    )
