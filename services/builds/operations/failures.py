"""Why builds fail."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from anywhere.operations.errors import OperationFailed
from services.builds.rules import jobs, reports
from services.core.operations.failures import ACTIONS

NEEDS_BASELINE = "build.needs_baseline"
_TITLES = {
    "source": "The source cannot be used",
    "restore": "A registry cannot be used",
    "push": "The image cannot be pushed",
}
_SETTINGS = "`anywhere deployments settings`"
_IN_SETTINGS = "in the build settings (`anywhere deployments settings {}`)."
_NO_COMPILER = (
    r"No such file or directory: '(\S*-)?(gcc|g\+\+|cc)'|command '(\S*-)?(gcc|g\+\+|cc)' failed: No such file"
    r"|\b(gcc|g\+\+|cc): (command )?not found"
)
# By a pattern of the failing line.
_WAYS_OUT = {
    r"^Anybody can pull": "Make that repository private, and retry. Or an owner allows public ones "
    + _IN_SETTINGS.format("--allow-public"),
    r"(?i)certificate.verif|signer not trusted|unknown ?(authority|issuer)|local issuer|self.signed.cert|first cert": (
        "If your company has signed that certificate, an owner can add its CA " + _IN_SETTINGS.format("--ca FILE")
    ),
    r"(UNAUTHORIZED|DENIED): ": "An owner can renew the registry's login, or add one for base images, "
    + _IN_SETTINGS.format("--login USER@HOST"),
    r"(?i)\b(DATABASE_URL|REDIS_URL|[A-Z_]*(SECRET|TOKEN|_KEY)[A-Z_]*)\b.{0,40}(not set|missing|required|undefined)"
    r"|(not found|missing|KeyError).{0,40}\b(DATABASE_URL|REDIS_URL|[A-Z_]*(SECRET|TOKEN|_KEY)[A-Z_]*)\b": (
        "A build gets no secret and no binding unless you name it in the app's build secrets (--build-secret NAME)."
    ),
    _NO_COMPILER: "The base image has no C compiler. Name one without slim or alpine in the Dockerfile's FROM.",
    r"cross-stage bind mounts": "kaniko leaves out a mount from another stage. Use COPY --from.",
    r"from chown: user ": "Add that user in the Dockerfile, or remove the --chown.",
    r"ephemeral local storage": "An owner can request more disk " + _IN_SETTINGS.format("--disk-gib 10"),
}


def _with_way_out(problem: str, evidence: Sequence[str] = ()) -> str:
    texts = (problem, *evidence)
    ways = (way for pattern, way in _WAYS_OUT.items() if any(re.search(pattern, text) for text in texts))
    return f"{problem} {next(ways, '')}".rstrip()


def _failure(code: str, title: str, detail: str, **more: Any) -> OperationFailed:
    actions = [dict(ACTIONS["retry"]), dict(ACTIONS["change"])]
    return OperationFailed(detail, code=code, title=title, kept="Nothing was deployed.", next=actions, **more)


def no_registry(cluster: str) -> OperationFailed:
    """Return the failure with both ways to get a registry."""
    detail = (
        f"Install the package registry on {cluster} (`anywhere install registry images --cluster {cluster}`), "
        f"or let an owner name yours in Settings or with {_SETTINGS}. Then retry."
    )
    return _failure("build.no_registry", "There is no registry for the image", detail)


def bad_source(why: str) -> OperationFailed:
    """Return the failure for a source that has no plan."""
    return _failure("build.failed", _TITLES["source"], why)


def step_failed(pod: str, container: str, reason: str, lines: Sequence[str]) -> OperationFailed:
    """Return the failure with the line that explains it."""
    line = reports.failing_line(lines) or f"It ended without output: {reason}"
    if reason == "OOMKilled":
        line = f"It ran out of memory. An owner can allow more with {_SETTINGS}."
    cause = {"kind": "Pod", "name": pod, "reason": reason, "message": line, "log_tail": list(lines[-20:])}
    of_compiler = [one for one in lines[-60:] if re.search(_NO_COMPILER, one)]
    detail = _with_way_out(line, [*lines[-5:], *of_compiler])  # pip ends with lines that hide the cause
    return _failure("build.failed", _TITLES.get(container, "The build failed"), detail, cause=cause)


def interrupted(why: str = "") -> OperationFailed:
    """Return the failure of a job that the cluster ended."""
    detail = why or f"Its pod was deleted, or ran for more than {jobs.JOB_SECONDS // 60} minutes."
    return _failure("build.failed", "The build was interrupted", _with_way_out(detail), whose="cluster")


def not_started(why: str) -> OperationFailed:
    """Return the failure with the cluster's message."""
    return _failure("build.not_started", "The build did not start", why, whose="cluster")


def needs_baseline(namespace: str) -> OperationFailed:
    """Return the failure of a Dockerfile under restricted Pod Security."""
    detail = (
        f"A Dockerfile is built as root, which the Pod Security level of {namespace} forbids. Choose the builder "
        "of its language, use a namespace with the level baseline, or deploy an image built elsewhere."
    )
    return _failure(NEEDS_BASELINE, "A Dockerfile cannot be built in this namespace", detail)


def not_pullable(registry: str, why: str) -> OperationFailed:
    """Return the failure of the probe."""
    way = (
        "Nodes use neither the cluster's DNS nor the CA certificates of the build settings: use a registry with a"
        " name and a certificate that they trust."
    )
    if registry.startswith("127.0.0.1:"):
        way = (
            "That node port does not work with nftables, IPVS, IPv6 or CRI-O. Give the registry service a domain with "
            "a certificate that the nodes trust, and set its value pullFrom to domain. Or let an owner name another "
            f"registry with {_SETTINGS}. Then retry."
        )
    detail = f"The image was pushed, but a node cannot pull it from {registry}. {way} The node says: {why}"
    return _failure("build.not_pullable", "Nodes cannot pull from the registry", detail, whose="cluster")
