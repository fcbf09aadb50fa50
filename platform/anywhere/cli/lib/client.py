"""The CLI's REST client: JSON in and out, problem documents as errors, server-sent events as an iterator."""

from __future__ import annotations

import itertools
import json
import re
import ssl
import time
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any
from urllib.parse import quote, urlsplit, urlunsplit

import httpx2 as httpx

from anywhere.cli.lib import config as configuration
from anywhere.cli.lib import errors
from anywhere.cli.lib.errors import FAILED, FINAL, NOT_FOUND, TIMED_OUT, CliError, of_problem
from anywhere.cli.lib.rate_limits import PatientClient
from anywhere.lib import tls_client

TIMEOUT = httpx.Timeout(30, connect=10)
EDIT_ATTEMPTS = 3
CHANGE_ATTEMPTS = 5
QUIET_ATTEMPTS = 4  # failed attempts before the user is told about the wait
SILENT_SECONDS = 15.0  # after which an event stream counts as broken
SILENT_CLUSTER_SECONDS = 75.0  # longer than the portal waits for a cluster, so that its error arrives
_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
UNAVAILABLE = (502, 503, 504)  # returned by a proxy or the portal during startup

Edits = list[dict[str, Any]]  # what has changed a service, as the portal lists it in a refusal


def package_address(package: str) -> str:
    """Return the API path of a package given as `name` or `provider/name`."""
    provider, _, name = package.rpartition("/")
    start = f"providers/{quote(provider, safe='')}" if provider else "catalog"
    return f"{start}/packages/{quote(name, safe='')}/"


def reference_of(package: dict[str, Any]) -> str:
    """Return a package's unambiguous `provider/name`; the previous portal version omits the provider."""
    provider = package.get("provider")  # on a card, an object that also has the name
    slug = provider["slug"] if isinstance(provider, dict) else provider
    return f"{slug}/{package['name']}" if slug else package["name"]


def _key_for(method: str) -> dict[str, str]:
    """Return the header that makes a POST or PATCH safe to repeat."""
    return {"Idempotency-Key": str(uuid.uuid4())} if method in ("POST", "PATCH") else {}


class Client:
    """A signed-in connection to one server and one organization."""

    def __init__(self, config: configuration.Config) -> None:
        if not config.server:
            raise errors.not_signed_in()
        self.config = config
        headers = {"Accept": "application/json", "User-Agent": "anywhere-cli"}
        if config.token:
            headers["Authorization"] = f"Bearer {config.token}"
        self.fetch: Callable[[dict[str, Any]], None] | None = None  # called on package.not_fetched
        self.retry_until = 0.0  # monotonic time until which an unavailable server is retried
        # Loading the trusted certificates takes longer than a request. Without TLS a context that trusts none will do.
        is_plain = config.server.startswith("http://")
        verify = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT) if is_plain else tls_client.context(httpx.create_ssl_context())
        address = config.server.rstrip("/") + "/api/v1/"
        self.http = PatientClient(base_url=address, headers=headers, timeout=TIMEOUT, verify=verify)

    # calls

    def call(
        self, method: str, path: str, body: Any = None, params: dict[str, Any] | None = None, seen: int | None = None
    ) -> Any:
        """Return the response's JSON; raise CliError for a problem. POST and PATCH carry a key and may be retried.

        `seen` is the service generation the request is based on: the request is refused if there is a newer one.
        If a chart has not been fetched from its repository yet, fetch it and repeat the request.
        """
        return self._fetching(lambda: self._call(method, path, body, params, None if seen is None else f'"{seen}"'))

    def edit(self, method: str, path: str, changed: Callable[[Any], Any]) -> Any:
        """GET the document, send `changed(document)` and return the response; retry on a concurrent change."""

        def once() -> Any:
            found = self._send("GET", path, None, None, {})
            body = changed(self._read(found))
            return self._call(method, path, body, None, found.headers.get("ETag"))

        for _ in range(EDIT_ATTEMPTS - 1):
            try:
                return self._fetching(once)
            except CliError as refused:
                if refused.problem.get("code") != errors.CHANGED_MEANWHILE:
                    raise
        return once()

    def save(
        self, method: str, path: str, body: Any, wanted: Mapping[str, Any] | None = None,
        fields_of: Callable[[Any], Mapping[str, Any]] = dict,
    ) -> Any:  # fmt: skip
        """Send the body and return the response; raise CliError when one of its fields is changed concurrently.

        If body and document differ in shape, `wanted` holds the desired field values and `fields_of` extracts
        them from the document.
        """
        own = body if wanted is None else wanted
        first: dict[str, Any] = {}

        def unless_changed(document: Any) -> Any:
            now = fields_of(document)
            changed = [name for name in own if now.get(name) not in (first.setdefault(name, now.get(name)), own[name])]
            if changed:
                raise errors.changed_meanwhile(changed)
            return body

        return self.edit(method, path, unless_changed)

    def send(self, method: str, path: str, body: Any, headers: dict[str, str]) -> httpx.Response:
        """Return a response of any media type as it is; raise CliError for a problem."""
        answer = self._send(method, path, body, None, {**_key_for(method), **headers})
        if not answer.is_success:
            self._read(answer)
        return answer

    def _fetching(self, ask: Callable[[], Any]) -> Any:
        try:
            return ask()
        except CliError as refused:
            if self.fetch is None or refused.problem.get("code") != "package.not_fetched":
                raise
            self.fetch(refused.problem)
        return ask()

    def _call(self, method: str, path: str, body: Any, params: dict[str, Any] | None, etag: str | None) -> Any:
        headers = _key_for(method)
        if etag:
            headers["If-Match"] = etag
        return self._read(self._send(method, path, body, params, headers))

    def _send(
        self, method: str, path: str, body: Any, params: dict[str, Any] | None, headers: dict[str, str]
    ) -> httpx.Response:
        for attempt in itertools.count():
            in_time = attempt < 2 or time.monotonic() < self.retry_until
            try:
                answer = self.http.request(method, self._here(path), json=body, params=params, headers=headers)
            except httpx.TransportError as exc:
                if not in_time or not (method == "GET" or headers):
                    code = TIMED_OUT if self.retry_until else FAILED
                    raise errors.server_unreachable(self.config.server, exc, code) from None
            else:
                if answer.status_code not in UNAVAILABLE or not in_time:
                    return answer
            time.sleep(min(0.5 * (attempt + 1), 3))
        raise AssertionError("unreachable")

    def _here(self, address: str) -> str:
        """Rewrite a link from a response to point at the signed-in server, so that the token goes nowhere else."""
        parts = urlsplit(address)
        if not parts.netloc:
            return address
        own = urlsplit(self.config.server)
        return urlunsplit((own.scheme, own.netloc, parts.path, parts.query, ""))

    def _read(self, answer: Any) -> Any:
        if 300 <= answer.status_code < 400:
            where = str(answer.headers.get("Location", "")).partition("/api/")[0]
            raise errors.server_moved(where)
        if answer.status_code == 204 or not answer.content:
            return None
        if answer.is_success and answer.headers.get("Content-Type", "").startswith("text/csv"):
            return answer.text
        try:
            body = answer.json()
        except ValueError:
            raise errors.not_anywhere(answer.status_code) from None
        if answer.status_code >= 400:
            raise of_problem(answer.status_code, body if isinstance(body, dict) else {})
        return body

    def get(self, path: str, **params: Any) -> Any:
        """Return the JSON of a GET, or the text of a CSV response."""
        return self.call("GET", path, params={k: v for k, v in params.items() if v not in (None, "")})

    def post(self, path: str, body: Any = None, seen: int | None = None) -> Any:
        """Return the JSON of a POST."""
        return self.call("POST", path, body if body is not None else {}, seen=seen)

    def change(self, method: str, path: str, body: Any, seen: int | None, collides: Callable[[Edits], bool]) -> Any:
        """Return the JSON of a change to the generation `seen`, sent again after other edits that do not collide."""
        for _ in range(CHANGE_ATTEMPTS - 1):
            try:
                return self.call(method, path, body, seen=seen)
            except CliError as refused:
                edits = refused.problem.get("edits") if refused.problem.get("code") == errors.SERVICE_CHANGED else None
                if not edits or any(not edit["changes"] for edit in edits) or collides(edits):
                    raise
                seen = refused.problem["generation"]
        return self.call(method, path, body, seen=seen)

    def uninstall(self, address: str, body: Any, seen: int | None) -> Any:
        """Request an uninstall and return the operation; refused if a person has changed its subject since `seen`.

        The portal changes values on its own, as when it deletes the user of a service that was just uninstalled.
        """
        return self.change("POST", f"{address}uninstall/", body, seen, lambda edits: any(one["by"] for one in edits))

    def upload(self, path: str, archive: bytes) -> Any:
        """Return the JSON of a POST of an archive, which may be larger than a JSON body."""
        try:
            return self._read(self.http.post(path, files={"archive": ("archive.tar.gz", archive)}))
        except httpx.TransportError as exc:
            raise errors.server_unreachable(self.config.server, exc, FAILED) from None

    def put_part(self, path: str, offset: int, part: bytes) -> Any:
        """Return the JSON of a PUT of a part of a file."""
        try:
            return self._read(self.http.put(path, data={"offset": offset}, files={"part": ("part", part)}, timeout=150))
        except httpx.TransportError as exc:
            raise errors.server_unreachable(self.config.server, exc, FAILED) from None

    def download(self, path: str, **params: Any) -> Iterator[str]:
        """Yield the text of a GET as it arrives."""
        with self.streamed(path, **params) as response:
            yield from response.iter_text()

    @contextmanager
    def streamed(self, path: str, **params: Any) -> Iterator[httpx.Response]:
        """Yield a GET whose body is still to be read; raise CliError for a problem, or if the response breaks off."""
        try:
            with self.http.stream("GET", path, params=params, timeout=httpx.Timeout(10, read=90)) as response:
                if not response.is_success:
                    response.read()
                    self._read(response)
                    raise errors.not_anywhere(response.status_code)
                yield response
        except httpx.TransportError as exc:
            raise errors.server_unreachable(self.config.server, exc, FAILED) from None

    def act(self, service: dict[str, Any], verb: str, body: Any = None) -> Any:
        """Request an action on a service and return the operation; refused if the service changed since it was read."""
        return self.post(f"services/{service['id']}/{verb}/", body, seen=service["desired"]["generation"])

    def pages(self, path: str, **params: Any) -> list[Any]:
        """Return the results of all pages."""
        return self.following(self.get(path, limit=200, **params))

    def following(self, answer: Any) -> list[Any]:
        """Return the results of a page and of all pages after it."""
        found: list[Any] = []
        while True:
            found += answer["results"]
            if not answer.get("next"):
                return found
            answer = self.call("GET", answer["next"])

    # names

    @property
    def org(self) -> str:
        """Return the organization's API path."""
        return f"organizations/{self.choose_organization()}/"

    def choose_organization(self) -> str:
        """Return the organization's slug; default to the user's only organization."""
        if not self.config.organization:
            own = self.pages("organizations/")
            if len(own) != 1:
                raise errors.organization_needed(one["slug"] for one in own)
            self.config.organization = own[0]["slug"]
        return self.config.organization

    def cluster(self, name: str) -> Any:
        """Return the cluster of this name or id."""
        for cluster in self.pages(f"{self.org}clusters/"):
            if name in (cluster["name"], cluster["id"]):
                return cluster
        raise errors.not_found("cluster", name)

    def named(self, noun: str, path: str, name: str) -> Any:
        """Return the one entry of a list with this id or name."""
        rows = self.pages(path)
        found = [row for row in rows if name in (row["name"], row["id"])]
        if not found:
            raise errors.not_found(noun, name, f"There are: {', '.join(row['name'] for row in rows) or 'none'}.")
        if len(found) > 1:
            raise errors.ambiguous(noun, [row["id"] for row in found], "Specify its ID.")
        return found[0]

    def only_cluster(self) -> Any:
        """Return the organization's only cluster."""
        known = list(self.pages(f"{self.org}clusters/"))
        if len(known) != 1:
            raise errors.cluster_needed([one["name"] for one in known])
        return known[0]

    def package(self, name: str, version: str = "") -> Any:
        """Return the package that this name means in the chosen organization."""
        try:
            return self._package(package_address(name), version)
        except CliError as exc:
            if exc.exit_code != NOT_FOUND or version or "package" not in (exc.problem.get("fields") or {}):
                raise
            shared = "A shared package has to be accepted first: anywhere catalog shares list"
            raise errors.not_found(
                "package", name, f"Search for it: anywhere catalog search {name}\n{shared}"
            ) from None

    def _package(self, address: str, version: str) -> Any:
        try:
            return self.get(address, version=version, organization=self.config.organization)
        except CliError as refusal:
            if refusal.problem.get("code") != "request.unknown_parameter":
                raise
        return self.get(address, version=version)  # a portal of an earlier version

    def form(self, package: str, version: str) -> Any:
        """Return the install form of a version: its schema, its values and the paths of its secrets."""
        return self.get(f"{package_address(package)}versions/{quote(version, safe='')}/form/")

    def place(self, cluster: str = "", namespace: str = "", *, only_named: bool = False) -> tuple[str, str]:
        """Return the cluster and the namespace that a command means; "" for any. See `session.ClientOfCommand`."""
        return cluster, namespace

    def destination(self, cluster: str, namespace: str) -> tuple[str, str]:
        """Return the id of a new service's cluster, and its namespace or ""."""
        cluster, namespace = self.place(cluster, namespace)
        return (self.cluster(cluster) if cluster else self.only_cluster())["id"], namespace

    def placed(self, noun: str, cluster: str = "", namespace: str = "", name: str = "", **filters: Any) -> list[Any]:
        """Return the services, stacks or volumes of the place that is meant; with `name`, those of this name or id."""
        cluster, namespace = self.place(cluster, namespace, only_named=bool(_ID.fullmatch(name)))
        rows = self.pages(f"{self.org}{noun}s/", cluster=cluster, **filters)
        return [row for row in rows if name in ("", row["name"], row["id"]) and namespace in ("", row["namespace"])]

    def namesakes(self, noun: str, name: str, cluster: str = "", namespace: str = "", **filters: Any) -> list[Any]:
        """Return what has this name or id in the place that is meant. An empty name matches nothing."""
        return self.placed(noun, cluster, namespace, name, **filters) if name else []

    def service(
        self,
        name: str,
        cluster: str = "",
        namespace: str = "",
        state: str = "present",
        cluster_option: str = "--cluster",
    ) -> Any:
        """Return the service with this name or id; cluster and namespace disambiguate duplicate names."""
        return self.only(
            "service", name, self.namesakes("service", name, cluster, namespace, state=state), cluster_option
        )

    def stack(self, name: str, cluster: str = "", namespace: str = "") -> Any:
        """Return the stack with this name or id; cluster and namespace disambiguate duplicate names."""
        return self.only("stack", name, self.namesakes("stack", name, cluster, namespace))

    def only(self, noun: str, name: str, found: list[Any], cluster_option: str = "--cluster") -> Any:
        """Return the one that was found; raise CliError, with the places that have this name, for none or several."""
        if len(found) > 1:
            hint = f"Choose with --environment, or with {cluster_option}, --namespace or its id."
            raise errors.ambiguous(noun, self.places_of(found), hint)
        if not found:
            rows = self.pages(f"{self.org}{noun}s/")
            elsewhere = self.places_of(row for row in rows if row["name"] == name)
            members = sorted({row["name"] for row in rows if (row.get("stack") or {}).get("name") == name})
            if members and not elsewhere:
                raise errors.not_found(
                    noun, name, f"That is a stack. Specify one of its services: {', '.join(members)}."
                )
            raise errors.not_here(noun, name, elsewhere)
        return found[0]

    def places_of(self, rows: Iterable[Any]) -> list[str]:
        """Return CLUSTER/NAMESPACE of each, with the option that chooses its environment."""
        rows = list(rows)
        return [
            f"{row['cluster']['name']}/{row['namespace']}" + (f" (--environment {name})" if name else "")
            for row, name in zip(rows, self.environments_of(rows), strict=True)
        ]

    def environments_of(self, rows: list[Any]) -> list[str]:
        """Return PROJECT/ENVIRONMENT of each service, stack or volume; "" where it is in none."""
        names: dict[tuple[str, str], str] = {}
        with suppress(CliError):  # an older portal has no projects
            for project in self.pages(f"{self.org}projects/") if rows else ():
                for one in project["environments"]:
                    names[one["cluster"]["id"], one["namespace"]] = f"{project['name']}/{one['name']}"
        return [names.get((row["cluster"]["id"], row["namespace"]), "") for row in rows]

    # operations

    def operation(self, operation_id: str) -> Any:
        """Return the operation."""
        return self.get(f"operations/{operation_id}/")

    def past_events(self, operation_id: str) -> Iterator[dict[str, Any]]:
        """Yield the events that an operation has had so far, oldest first."""
        after = 0
        while page := self.get(f"operations/{operation_id}/events/", after=after)["results"]:
            yield from page
            after = page[-1]["seq"]

    def events(self, operation_id: str, until: float) -> Iterator[dict[str, Any]]:
        """Yield the events of an operation as they happen, until it ends; raise CliError when the time is up.

        Reconnect after a broken stream or a portal restart: the operation continues regardless.
        """
        last = 0
        self.retry_until = until
        while time.monotonic() < until:
            try:
                for message in self._messages(f"operations/{operation_id}/events/", str(last)):
                    if time.monotonic() > until:
                        raise TimeoutError
                    if message.get("event") == "end":
                        return
                    if "data" in message:
                        event = json.loads(message["data"])
                        last = event["seq"]
                        yield event
            except (httpx.TransportError, TimeoutError):
                pass  # retried below
            if self.operation(operation_id)["state"] in FINAL:
                return
            time.sleep(0.5)
        raise errors.watch_ended("Timed out", operation_id, TIMED_OUT)

    # logs

    def logs(self, service_id: str, **params: Any) -> Iterator[tuple[str, Any]]:
        """Yield (event, data) from a service's logs until they end; resume after a broken connection.

        Without follow, raise CliError when several connections in a row deliver no lines.
        """
        last, attempt, follows = "", 0, params.get("follow") != "false"
        silence = SILENT_SECONDS if follows else SILENT_CLUSTER_SECONDS
        while True:
            try:
                for message in self._messages(f"services/{service_id}/logs/", last, params, silence):
                    if follows or message.get("id", last) != last:
                        attempt, last = 0, message.get("id", last)
                    if message.get("event") == "end":
                        return
                    if "data" in message:
                        yield message["event"], json.loads(message["data"])
            except httpx.TransportError:
                pass  # retried below
            attempt += 1
            if attempt == QUIET_ATTEMPTS and not follows:
                raise errors.logs_incomplete(self.config.server)
            if attempt == QUIET_ATTEMPTS:
                yield "problem", {"detail": f"{self.config.server} does not respond. The logs continue when it does."}
            time.sleep(min(0.3 * attempt, 5))

    # event streams

    def _messages(
        self, path: str, last: str, params: dict[str, Any] | None = None, silence: float = SILENT_SECONDS
    ) -> Iterator[dict[str, str]]:
        """Yield the messages after `last` from one connection, including the empty keep-alive messages."""
        headers = {"Accept": "text/event-stream"} | ({"Last-Event-ID": last} if last else {})
        timeout = httpx.Timeout(10, read=silence)
        with self.http.stream("GET", path, params=params, headers=headers, timeout=timeout) as answer:
            if answer.status_code in UNAVAILABLE:
                return
            if answer.status_code >= 400:
                answer.read()
                self._read(answer)
            message: dict[str, str] = {}
            for line in answer.iter_lines(max_line_length=None):  # a batch of logs is one line
                name, colon, value = line.partition(":")
                if name and colon:
                    message[name] = value.strip()
                elif not line:
                    yield message
                    message = {}
