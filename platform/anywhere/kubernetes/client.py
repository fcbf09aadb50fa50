"""The Kubernetes gateway over HTTP: raw JSON, a total deadline for each call, errors with the server's own message."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Self
from urllib.parse import quote, urlencode

from anywhere.kubernetes import exec as commands
from anywhere.kubernetes import forwarded_request, kinds, service_ports, service_routes
from anywhere.kubernetes.access import never_cancelled
from anywhere.kubernetes.connection import Call
from anywhere.kubernetes.discovery import Discovery
from anywhere.kubernetes.errors import BadResponse, GatewayError, NotFound, Unreachable
from anywhere.kubernetes.gateway import (
    MANAGER,
    MERGE_PATCH,
    AccountToken,
    ExecResult,
    KubernetesVersion,
    Lines,
    Object,
    Objects,
    Ref,
)
from anywhere.kubernetes.kinds import named, resource_of
from anywhere.kubernetes.responses import Answer, check_status, decode, decode_numbers, error_of
from anywhere.kubernetes.transport import FORM, Transport
from anywhere.lib import helm_yaml, redact, tracing

if TYPE_CHECKING:
    from anywhere.kubernetes.access import ClusterAccess

CALL_SECONDS = 30.0
LIST_SECONDS = 60.0
MAX_WAIT_SECONDS = 10.0
MAX_ATTEMPTS = 5
FORM_ATTEMPTS = 3
MAX_LINE = 1000
MAX_SERVICE_BYTES = 4 * 1024 * 1024  # limit for a response from a service in the cluster
HEALTH_PATHS = ("/readyz", "/livez", "/healthz")
APPLY_PATCH = "application/apply-patch+yaml"


class KubernetesClient:
    """One cluster's API. All clients of a process for the same cluster and credential share their connections."""

    def __init__(self, access: ClusterAccess, *, cancelled: Callable[[], bool] = never_cancelled) -> None:
        self.access = access
        self.cancelled = cancelled
        self.transport = Transport(access, cancelled)
        self.discovery = Discovery(lambda path, accept: self.request("GET", path, accept=accept))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        return None

    # one call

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
        """Return the decoded answer; text for content types other than JSON, None for an empty body."""
        call = Call(timeout or CALL_SECONDS, self.cancelled)
        headers = {"Accept": accept, "Accept-Encoding": "identity", **self._headers()}
        if body is not None:
            headers["Content-Type"] = content_type
            if "yaml" in content_type:
                body = helm_yaml.to_json(body)
        target = quote(path, safe="/:@,=&+-._~%") + ("?" + urlencode(query) if query else "")
        with tracing.span(f"kubernetes {method}", "CLIENT", {"http.request.method": method, "url.path": path}):
            answer = self._send(method, target, headers, body, call)
        if not answer.body:
            return None
        if "json" not in answer.headers.get("content-type", "json"):
            if accept == "application/json" and path not in HEALTH_PATHS:
                decode(answer.body)
            return answer.body.decode("utf-8", "replace")
        return check_status(decode(answer.body), method)

    def _headers(self) -> dict[str, str]:
        token = {"Authorization": f"Bearer {self.access.token}"} if self.access.token else {}
        return {"User-Agent": "anywhere", **token}

    def _send(self, method: str, target: str, headers: Mapping[str, str], body: Any, call: Call) -> Answer:
        attempt = 1
        while True:
            answer = self.transport.send(method, target, headers, body, call)
            if answer.status < 300:
                return answer
            delay = _retry_delay(answer, attempt)
            if delay is None or attempt == MAX_ATTEMPTS or delay > call.remaining():
                raise error_of(answer, method)
            call.sleep(delay)
            attempt += 1

    # objects

    def _path(self, ref: Ref, subresource: str = "") -> str:
        return self.discovery.resource(ref.api_version, ref.kind).path(
            quote(ref.namespace, safe=""), quote(ref.name, safe=""), subresource
        )

    def get(self, ref: Ref | str) -> Object:
        """Return the object, or raise NotFound."""
        return _object(self.request("GET", ref if isinstance(ref, str) else self._path(ref)))

    def find(self, ref: Ref | str) -> Object | None:
        """Return the object, or None."""
        try:
            return self.get(ref)
        except NotFound:
            return None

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
        """Return the objects; a list that expires between two pages is read again from its start, once."""
        path = resource_of(resource).path(namespace)
        query = {"labelSelector": label_selector, "fieldSelector": field_selector, "limit": str(limit)}
        query = {key: value for key, value in query.items() if value}
        call = Call(LIST_SECONDS, self.cancelled)
        try:
            return self._pages(path, query, call, maximum)
        except GatewayError as error:
            if error.code != "cluster.gone":
                raise
        return self._pages(path, query, call, maximum)

    def _pages(self, path: str, query: dict[str, str], call: Call, maximum: int | None) -> Objects:
        found: Objects = []
        token = ""
        while True:
            page = self.request(
                "GET", path, query=query | ({"continue": token} if token else {}), timeout=call.remaining()
            )
            items = page.get("items") if isinstance(page, Mapping) else None
            if items is None and isinstance(page, Mapping) and str(page.get("kind", "")).endswith("List"):
                items = []
            if not isinstance(items, list_type):
                raise BadResponse("The server's answer is not a list of objects.")
            kind, version = str(page.get("kind", "")).removesuffix("List"), page.get("apiVersion", "")
            for item in items:
                found.append({"apiVersion": version, "kind": kind} | _object(item))
            token = (page.get("metadata") or {}).get("continue") or ""
            if not token or (maximum is not None and len(found) >= maximum):
                return found[:maximum]

    def apply(self, obj: Object, *, field_manager: str = MANAGER, dry_run: bool = False, force: bool = False) -> Object:
        """Return the object after a server-side apply."""
        query = {"fieldManager": field_manager, "force": "true" if force else "false"}
        if dry_run:
            query["dryRun"] = "All"
        path = self._path(Ref.of(obj))
        return _object(self.request("PATCH", path, query=query, body=obj, content_type=APPLY_PATCH))

    def create(self, obj: Object, *, dry_run: bool = False) -> Object:
        """Return the created object."""
        ref = Ref.of(obj)
        path = self.discovery.resource(ref.api_version, ref.kind).path(quote(ref.namespace, safe=""))
        query = {"fieldManager": MANAGER} | ({"dryRun": "All", "fieldValidation": "Strict"} if dry_run else {})
        return _object(self.request("POST", path, query=query, body=obj))

    def replace(self, obj: Object) -> Object:
        """Return the object after a PUT."""
        return _object(self.request("PUT", self._path(Ref.of(obj)), query={"fieldManager": MANAGER}, body=obj))

    def patch(self, ref: Ref, patch: Any, *, content_type: str = MERGE_PATCH, subresource: str = "") -> Object:
        """Return the object after a patch."""
        path = self._path(ref, subresource)
        return _object(
            self.request("PATCH", path, query={"fieldManager": MANAGER}, body=patch, content_type=content_type)
        )

    def delete(
        self, ref: Ref, *, propagation: str = "Background", uid: str | None = None, grace_seconds: int | None = None
    ) -> bool:
        """Delete the object; return whether it existed."""
        options: Object = {"apiVersion": "v1", "kind": "DeleteOptions", "propagationPolicy": propagation}
        if uid:
            options["preconditions"] = {"uid": uid}
        if grace_seconds is not None:
            options["gracePeriodSeconds"] = grace_seconds
        try:
            self.request("DELETE", self._path(ref), body=options)
        except NotFound:
            return False
        return True

    # the rest

    def logs(
        self, namespace: str, pod: str, container: str | None = None, *, tail: int = 50, previous: bool = False
    ) -> Lines:
        """Return the last log lines."""
        query = {"tailLines": str(tail), "limitBytes": "262144"}
        if container:
            query["container"] = container
        if previous:
            query["previous"] = "true"
        path = self._path(Ref.named("Pod", pod, namespace), "log")
        text = self.request("GET", path, query=query, accept="text/plain, application/json")
        return [redact.text(line, limit=MAX_LINE) for line in str(text or "").splitlines()[-tail:]]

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
        """Run a command in a container and return its result."""
        path = self._path(Ref.named("Pod", pod, namespace), "exec")
        return commands.run(
            self.transport, path, command, self._headers(), container=container, seconds=seconds, on_line=on_line,
            stdin=stdin,
        )  # fmt: skip

    def stream(
        self, namespace: str, pod: str, command: Sequence[str], *, container: str | None, seconds: float
    ) -> Iterator[bytes]:
        """Run a command in a container and yield its standard output."""
        path = self._path(Ref.named("Pod", pod, namespace), "exec")
        return commands.stream(self.transport, path, command, self._headers(), container=container, seconds=seconds)

    def ask_service(
        self,
        namespace: str,
        service: str,
        path: str,
        query: Mapping[str, str],
        *,
        seconds: float = 10.0,
        max_bytes: int = MAX_SERVICE_BYTES,
        as_form: bool = False,
    ) -> Any:
        """Return the JSON response of an HTTP service in the cluster."""
        proxy = named("Service").resource.path(quote(namespace, safe=""), quote(service, safe=":"), "proxy")
        target = proxy + quote(path, safe="/")
        headers = {"Accept": "application/json", "Accept-Encoding": "identity", **self._headers()}

        def by_proxy(limit: float) -> Answer:
            call = Call(limit, self.cancelled, max_bytes)
            if as_form:
                return self._post_form(target, headers | {"Content-Type": FORM}, dict(query), call)
            return self._send("GET", target + ("?" + urlencode(query) if query else ""), headers, None, call)

        def by_forwarding(limit: float) -> Answer:
            call = Call(limit, self.cancelled, max_bytes)
            _, name, port = service.split(":")
            request = forwarded_request.encode(name, quote(path, safe="/"), urlencode(query), as_form=as_form)
            forward = self._forward_path(namespace, name, int(port), call)
            return forwarded_request.send(self.transport, forward, self._headers(), request, call)

        answer = service_routes.send((self.transport.key, namespace, service), seconds, by_proxy, by_forwarding)
        if answer.status >= 300:
            raise error_of(answer, "GET")
        return decode_numbers(answer.body)

    def ask_pod(self, namespace: str, pod: str, port: int, path: str, *, host: str, seconds: float = 10.0) -> Answer:
        """Return the status of a GET to a port of a pod, and the start of an error's body."""
        forward = f"{kinds.path('Pod', namespace, quote(pod, safe=''))}/portforward?ports={port}"
        call = Call(seconds, self.cancelled, MAX_SERVICE_BYTES)
        return forwarded_request.probe(self.transport, forward, self._headers(), host, path, call)

    def _forward_path(self, namespace: str, service: str, port: int, call: Call) -> str:
        """Return the portforward subresource of a ready pod behind a port of a Service."""
        found = self.request("GET", kinds.path("Service", namespace, service), timeout=call.remaining())
        query = {"labelSelector": f"{service_ports.LABEL}={service}"}
        slices = self._pages(kinds.path("EndpointSlice", namespace), query, call, None)
        for pod, number in service_ports.ready_pods(slices, service_ports.port_name(_object(found), port)):
            return f"{kinds.path('Pod', namespace, quote(pod, safe=''))}/portforward?ports={number}"
        raise Unreachable(f"No ready pod serves port {port} of the Service {service}.")

    def _post_form(self, target: str, headers: Mapping[str, str], form: dict[str, str], call: Call) -> Answer:
        """POST a query as a form and return the response; retry when the response is truncated.

        The API server's proxy occasionally truncates the response to a request with a body (golang/go#40747).
        """
        for _ in range(FORM_ATTEMPTS - 1):
            try:
                return self._send("POST", target, headers, form, call)
            except Unreachable as error:
                if not error.outcome_unknown:
                    raise
        return self._send("POST", target, headers, form, call)

    def version(self) -> KubernetesVersion:
        """Return the server's version."""
        found = self.request("GET", "/version", timeout=10)
        if not isinstance(found, Mapping) or not isinstance(found.get("gitVersion"), str):
            raise BadResponse("The server does not say which version of Kubernetes it is.")
        return KubernetesVersion(
            redact.text(found["gitVersion"], limit=60), redact.text(str(found.get("platform", "")), limit=60)
        )

    def can_i(self, verb: str, group: str, resource: str, namespace: str | None = None, name: str = "") -> bool:
        """Return whether this credential has the permission."""
        plural, _, subresource = resource.partition("/")
        attributes = {"verb": verb, "group": group, "resource": plural, "subresource": subresource, "name": name}
        if namespace:
            attributes["namespace"] = namespace
        kind = {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview"}
        body = kind | {"spec": {"resourceAttributes": {k: v for k, v in attributes.items() if v}}}
        answer = self.request("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", body=body)
        return bool(_object(answer).get("status", {}).get("allowed"))

    def token_request(self, namespace: str, service_account: str, seconds: int) -> AccountToken:
        """Return a new token of a service account."""
        kind = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest"}
        path = self._path(Ref.named("ServiceAccount", service_account, namespace), "token")
        answer = _object(self.request("POST", path, body=kind | {"spec": {"expirationSeconds": seconds}}))
        status = answer.get("status") or {}
        if not status.get("token"):
            raise BadResponse("The server returned no token.")
        return AccountToken(status["token"], status.get("expirationTimestamp", ""))

    def api_versions(self) -> Lines:
        """Return the groups, versions and kinds the cluster knows."""
        return self.discovery.api_versions()

    def is_namespaced(self, api_version: str, kind: str) -> bool:
        """Return whether objects of the kind live in a namespace."""
        return self.discovery.resource(api_version, kind).namespaced


list_type = list


def _object(data: Any) -> Object:
    if not isinstance(data, dict):
        raise BadResponse("The server's answer is not an object.")
    return data


def _retry_delay(answer: Answer, attempt: int) -> float | None:
    """Return the seconds after which the same request may be sent again, None when it may not."""
    if answer.status not in (429, 503):
        return None
    after = answer.headers.get("retry-after", "")
    if after.isdigit():
        return min(max(float(after), 0.1), MAX_WAIT_SECONDS)
    return 0.5 * 2 ** (attempt - 1) if answer.status == 429 else None
