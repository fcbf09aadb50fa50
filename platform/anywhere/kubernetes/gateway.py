"""The interface to a Kubernetes cluster. Objects are raw JSON, never typed models."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Protocol, Self

from anywhere.kubernetes import kinds
from anywhere.kubernetes.responses import Answer

Object = dict[str, Any]
Objects = list[Object]
Lines = list[str]

MANAGER = "anywhere"  # our name in managedFields
MERGE_PATCH = "application/merge-patch+json"


@dataclass(frozen=True)
class Ref:
    """An object reference: apiVersion, kind, metadata.name and metadata.namespace ("" if cluster-scoped)."""

    api_version: str
    kind: str
    name: str
    namespace: str = ""

    @classmethod
    def named(cls, kind: str, name: str, namespace: str = "") -> Ref:
        """Return the reference of an object whose kind is in the registry, which has its API version."""
        return cls(kinds.named(kind).api_version, kind, name, namespace)

    @classmethod
    def of(cls, obj: Mapping[str, Any], default_namespace: str = "") -> Ref:
        """Return the reference of a raw object; the default namespace stands in for a missing one."""
        meta = obj.get("metadata") or {}
        namespace = meta.get("namespace") or default_namespace
        return cls(obj.get("apiVersion", ""), obj.get("kind", ""), meta.get("name", ""), namespace)


@dataclass(frozen=True)
class KubernetesVersion:
    """The version that the API server reports."""

    git_version: str  # v1.36.3
    platform: str

    @property
    def number(self) -> tuple[int, int]:
        """Return (major, minor), (0, 0) when the version cannot be read."""
        parts = self.git_version.lstrip("v").split(".")
        try:
            return int(parts[0]), int(parts[1])
        except ValueError, IndexError:
            return 0, 0


@dataclass(frozen=True)
class AccountToken:
    """A service account token and its expiry, as set by the cluster."""

    token: str
    expires_at: str  # RFC 3339


@dataclass(frozen=True)
class ExecResult:
    """The result of a command in a container. `output` is the tail of stdout and stderr, in order of arrival.

    The two streams are only roughly ordered, so the tail of stderr is also kept separately.
    """

    exit_code: int
    output: str
    is_cut: bool = False  # there was more output before
    errors: str = ""


class KubernetesGateway(Protocol):
    """One cluster's API, as one credential sees it. Every verb may raise the errors of `kubernetes.errors`.

    Resources are written "v1/pods", "apps/v1/deployments", "postgresql.cnpg.io/v1/clusters".
    """

    cancelled: Callable[[], bool]

    def __enter__(self) -> Self: ...

    def __exit__(self, *exc: object) -> None: ...

    def request(
        self,
        method: str,
        path: str,
        *,
        query: Mapping[str, str] | None = None,
        body: Any = None,
        content_type: str = "application/json",
        accept: str = "application/json",
        timeout: float | None = None,
    ) -> Any:
        """Return the decoded JSON answer of one raw call (None for an empty one)."""
        ...

    def get(self, ref: Ref | str) -> Object:
        """Return the object of a reference or of a raw path; NotFound when it is not there."""
        ...

    def find(self, ref: Ref | str) -> Object | None:
        """Return the object, or None when it, its kind or its namespace is not there."""
        ...

    def list(
        self,
        resource: str,
        namespace: str | None = None,
        *,
        label_selector: str = "",
        field_selector: str = "",
        limit: int = 500,
        maximum: int | None = None,
    ) -> Objects:
        """Return the objects of a resource, read in pages of `limit`, at most `maximum`, with apiVersion and kind."""
        ...

    def apply(self, obj: Object, *, field_manager: str = MANAGER, dry_run: bool = False, force: bool = False) -> Object:
        """Return the object after a server-side apply; raise Conflict for fields of another manager (unless force)."""
        ...

    def create(self, obj: Object, *, dry_run: bool = False) -> Object:
        """Return the created object; Conflict when one of that name is there."""
        ...

    def replace(self, obj: Object) -> Object:
        """Return the object after a full update (PUT); Conflict when its resourceVersion is not the newest."""
        ...

    def patch(self, ref: Ref, patch: Any, *, content_type: str = MERGE_PATCH, subresource: str = "") -> Object:
        """Return the object after a patch."""
        ...

    def delete(
        self, ref: Ref, *, propagation: str = "Background", uid: str | None = None, grace_seconds: int | None = None
    ) -> bool:
        """Return True when the object is being deleted, False when it was not there. "Orphan" keeps its children."""
        ...

    def logs(
        self, namespace: str, pod: str, container: str | None = None, *, tail: int = 50, previous: bool = False
    ) -> Lines:
        """Return the last lines of a container's log, cut to a sane length, control characters replaced."""
        ...

    def run(
        self,
        namespace: str,
        pod: str,
        command: Sequence[str],
        *,
        container: str | None = None,
        seconds: float = 60.0,
        on_line: Callable[[str], None] | None = None,
        stdin: bytes = b"",
    ) -> ExecResult:
        """Run a command in a container and return its result; `on_line` is called with each line of output.

        A command that gets `stdin` must know its length, since it is not told of its end.
        Raise CommandTimedOut on timeout and Stopped when the operation is cancelled; in both cases the command may keep
        running. Raise `command.not_started` when the container lacks the command, NotFound when the pod is missing, and
        Unreachable with `outcome_unknown` when the connection broke.
        """
        ...

    def stream(
        self, namespace: str, pod: str, command: Sequence[str], *, container: str | None, seconds: float
    ) -> Iterator[bytes]:
        """Yield a command's standard output, unredacted; raise `command.failed` with its errors, or as `run` does."""
        ...

    def ask_service(
        self,
        namespace: str,
        service: str,
        path: str,
        query: Mapping[str, str],
        *,
        seconds: float = 10.0,
        max_bytes: int = 4 * 1024 * 1024,
        as_form: bool = False,
    ) -> Any:
        """Send a GET to an HTTP service in the cluster through the API server, and return the JSON response.

        `as_form` POSTs the query as a form, so that a long query neither exceeds a URL length limit nor fills the
        cluster's audit log. A POST needs the permission `create`, a GET needs `get`.
        `service` is written "http:name:port", exactly as in the RBAC rule for services/proxy. Where that proxy is
        forbidden or does not reach the pod, the port is forwarded. Raise Forbidden when neither is allowed, NotFound
        without the service, Unreachable when no pod responds behind it, Invalid when the service itself refuses the
        request, and TooLarge or TimedOut beyond the limits.
        """
        ...

    def ask_pod(self, namespace: str, pod: str, port: int, path: str, *, host: str, seconds: float = 10.0) -> Answer:
        """Send a GET to a port of a pod by port forwarding; return any status, and the start of an error's body.

        Raise Unreachable with the code `pod.port_closed` when nothing listens on the pod's loopback address, and with
        `pod.no_response` when no HTTP response comes in time. Raise Forbidden without access to pods/portforward, and
        NotFound without the pod.
        """
        ...

    def version(self) -> KubernetesVersion:
        """Return the server's version."""
        ...

    def can_i(self, verb: str, group: str, resource: str, namespace: str | None = None, name: str = "") -> bool:
        """Return whether this credential has a permission (SelfSubjectAccessReview). `resource` may be "pods/log"."""
        ...

    def token_request(self, namespace: str, service_account: str, seconds: int) -> AccountToken:
        """Return a new token of a service account; the cluster may shorten its lifetime."""
        ...

    def api_versions(self) -> Lines:
        """Return what `helm template --api-versions` wants: "apps/v1", "apps/v1/Deployment", …"""
        ...

    def is_namespaced(self, api_version: str, kind: str) -> bool:
        """Return whether objects of the kind live in a namespace; NotFound when the cluster does not know the kind."""
        ...
