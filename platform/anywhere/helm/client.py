"""The Helm gateway: runs pyhelm3's commands with our own runner, and reads Helm's storage without a subprocess."""

from __future__ import annotations

import functools
import json
import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from subprocess import Popen
from typing import TYPE_CHECKING, Self
from urllib.parse import urlsplit

from django.conf import settings

from anywhere.helm import gateway as h
from anywhere.helm import paused, private_dirs, process, storage, unset_replicas
from anywhere.helm.command import READ_SECONDS, HelmCommand, run_coroutine
from anywhere.helm.errors import InvalidName
from anywhere.helm.gateway import Release, ReleaseRequest
from anywhere.helm.paused import PausedHelm
from anywhere.helm.pinned_proxy import PinnedProxy
from anywhere.helm.render import check_chart, check_names, explain, has_definitions, render, uses_lookup
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import BadResponse, NotFound
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.lib.addresses import literal

if TYPE_CHECKING:
    from anywhere.kubernetes.access import ClusterAccess
    from anywhere.kubernetes.client import KubernetesClient

SPARE_SECONDS = 30.0
UNTIL_STOPPED = 24 * 3600.0
_OWNER = re.compile(r"[0-9A-Za-z]([-0-9A-Za-z]{0,61}[0-9A-Za-z])?\Z")
_DESCRIPTION = re.compile(r"[\w .,:;=/()@+-]{1,200}\Z")


def check_owner(owner: str) -> str:
    """Return the owner if it is a valid label value; raise InvalidName otherwise."""
    if not _OWNER.match(owner):
        raise InvalidName("A release's owner name must have at most 63 letters, digits and dashes.")
    return owner


class HelmClient:
    """Helm for one cluster; its private directory lives as long as the gateway is open."""

    def __init__(
        self, access: ClusterAccess, kubernetes: KubernetesClient, *, cancelled: Callable[[], bool] | None = None
    ) -> None:
        self.access = access
        self.kubernetes = kubernetes
        self.cancelled = cancelled or (lambda: False)
        self._private_dir: Path | None = None
        self._proxy: PinnedProxy | None = None
        self._waiting: dict[tuple[str, ...], Popen[bytes]] = {}
        self._paused: dict[tuple[str, ...], PausedHelm] = {}
        self._staged: dict[Path, Path] = {}  # chart → the placeholder file given to a prestarted Helm
        self._records: dict[tuple[str, str, int], Object] = {}  # cached: a revision's manifest never changes

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc: object) -> None:
        while self._waiting:
            process.discard(self._waiting.popitem()[1])
        self._discard_paused()
        if self._proxy is not None:
            self._proxy.close()
            self._proxy = None
        if self._private_dir is not None:
            private_dirs.remove(self._private_dir)
            self._private_dir = None

    # how helm is run

    @property
    def private_dir(self) -> Path:
        """Return the private directory of this gateway, made when first needed."""
        if self._private_dir is None:
            self._private_dir = private_dirs.make(Path(settings.RUN_DIR))
        return self._private_dir

    def _command(self, *, online: bool, seconds: float = READ_SECONDS, secrets: Sequence[str] = ()) -> HelmCommand:
        directory = self.private_dir
        config = directory / ("kubeconfig" if online else "none")
        if online and not config.exists():
            private_dirs.write_private(config, json.dumps(self._kubeconfig()).encode())  # which is YAML too
        env = {
            "HOME": str(directory),
            "TMPDIR": str(directory),
            # Helm is short-lived: at the default rate, garbage collection is a third of its work.
            "GOGC": "800",
            "GOMAXPROCS": "1",  # it mostly waits for the cluster, and idle threads spin
            "GOMEMLIMIT": "768MiB",
            "KUBECONFIG": str(config),
            "KUBECACHEDIR": str(self._cache()),
            "HELM_DRIVER": "secret",
            "HELM_CACHE_HOME": str(directory / "cache"),
            "HELM_CONFIG_HOME": str(directory / "config"),
            "HELM_DATA_HOME": str(directory / "data"),
            "HELM_PLUGINS": str(directory / "plugins"),
        }
        if online and self._is_by_environment:
            env["HTTPS_PROXY"] = self.access.via
        command = HelmCommand(str(settings.HELM), env=env, cwd=directory, cancelled=self.cancelled)
        command.seconds = seconds
        own = (self.access.token, urlsplit(self.access.via).password)
        command.secrets = (*secrets, *(secret for secret in own if secret))
        return command

    @functools.cached_property
    def _is_by_environment(self) -> bool:
        """Return whether Helm gets the agent's proxy from its environment instead of the kubeconfig.

        Helm's Kubernetes clients share a connection only without `proxy-url`: one connection instead of a dozen. For a
        loopback address, Go ignores the proxy environment variables. Only `proxy-url` also confines redirects.
        """
        host = urlsplit(self.kubernetes.transport.url).hostname or ""
        address = literal(host)
        is_near = host == "localhost" or (address is not None and address.is_loopback)
        return bool(self.access.via) and not is_near and self.access.policy.allow_private

    def _cache(self) -> Path:
        """Return the cache directory for this cluster's discovery documents, shared by all Helm runs."""
        path = Path(settings.RUN_DIR) / "discovery" / self.access.server_digest
        path.mkdir(parents=True, exist_ok=True, mode=0o700)
        return path

    def _kubeconfig(self) -> Object:
        """Return a kubeconfig that points at the validated IP address, so that a later DNS change has no effect."""
        transport, access = self.kubernetes.transport, self.access
        cluster: Object = {"server": transport.url, "tls-server-name": transport.server_name}
        if access.via and not self._is_by_environment:
            cluster["proxy-url"] = access.via
        elif not access.policy.allow_private:
            self._proxy = PinnedProxy(cluster["server"])
            cluster["proxy-url"] = self._proxy.url
        if access.insecure_skip_tls_verify:
            cluster["insecure-skip-tls-verify"] = True
        elif access.ca_data:
            cluster["certificate-authority-data"] = _base64(access.ca_data)
        user: Object = {}
        if access.token:
            user["token"] = access.token
        elif access.client_certificate and access.client_key:
            user["client-certificate-data"] = _base64(access.client_certificate)
            user["client-key-data"] = _base64(access.client_key)
        return {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "c",
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
            "clusters": [{"name": "c", "cluster": cluster}],
            "users": [{"name": "u", "user": user}],
        }

    # verbs that run helm

    def template(
        self,
        request: ReleaseRequest,
        kube_version: str | None = None,
        api_versions: Sequence[str] = (),
        *,
        include_crds: bool = False,
        is_upgrade: bool = False,
        server: bool = False,
    ) -> list[Object]:
        """Return the rendered objects; Helm contacts the cluster only if the chart uses `lookup`."""
        if server and not uses_lookup(request):
            server, kube_version = False, self.kubernetes.version().git_version
            api_versions = self.kubernetes.api_versions()
        return render(
            request,
            self._command(online=server, seconds=paused.RENDER_SECONDS, secrets=request.secrets),
            kube_version,
            api_versions,
            include_crds=include_crds,
            is_upgrade=is_upgrade,
            server=server,
        )

    def explain(self, request: ReleaseRequest, kube_version: str | None = None) -> h.Explanation:
        """Return a chart's usage information without contacting a cluster."""
        return explain(request, self._command(online=False, secrets=request.secrets), kube_version)

    def begin_install(self, request: ReleaseRequest) -> list[Object] | None:
        """Start an install, pause it until `install_or_upgrade`, and return its objects; None if that is impossible."""
        self._discard_paused()
        chart = check_chart(request.chart)
        if has_definitions(chart) or self._command(online=True).client_version().major < 4:
            return None
        self._upgrade(request, chart, h.never, only_renders=True)
        return next((held.objects for held in self._paused.values()), None)

    def _discard_paused(self) -> None:
        while self._paused:
            self._paused.popitem()[1].discard()

    def warm_up(self, request: ReleaseRequest) -> None:
        """Start a helm process that waits for the values of this request, and return at once.

        Its chart path is an empty file until the values are sent: if the worker dies, Helm could read EOF on stdin
        before it is killed too, and must not install a release without values.
        """
        chart = self.private_dir / f"{len(self._staged)}.tgz"
        chart.touch(mode=0o600)
        self._staged[check_chart(request.chart)] = chart
        self._upgrade(replace(request, values={}), chart, h.never, only_starts=True)

    def install_or_upgrade(self, request: ReleaseRequest, should_abort: Callable[[], bool] = h.never) -> Release:
        """Return the new revision."""
        chart = check_chart(request.chart)
        if staged := self._staged.pop(chart, None):
            link = staged.with_suffix(".link")
            link.symlink_to(chart)
            link.replace(staged)
        answer = self._upgrade(request, staged or chart, should_abort)
        if not answer.get("version"):
            return self._existing_release(request.release, request.namespace)
        if "manifest" in answer:
            self._cache_record(answer)
        return storage.release_of(answer, request.owner)

    def _upgrade(
        self,
        request: ReleaseRequest,
        chart: Path,
        should_abort: Callable[[], bool],
        *,
        only_starts: bool = False,
        only_renders: bool = False,
    ) -> Object:
        check_names(request.release, request.namespace)
        if request.description and not _DESCRIPTION.match(request.description):
            raise InvalidName("The release's description contains characters that are not allowed.")
        # Helm times out each hook itself; several hooks may run in sequence, up to the operation's deadline.
        seconds = request.timeout_seconds + SPARE_SECONDS if request.no_hooks else UNTIL_STOPPED
        command = self._command(online=True, seconds=seconds, secrets=request.secrets)
        is_server_side = command.client_version().major >= 4
        command.cancelled = lambda: self.cancelled() or should_abort()
        command.waiting, command.only_starts = self._waiting, only_starts
        command.held, command.only_renders = self._paused, only_renders
        # The API server rejects unknown fields itself; Helm would fetch the whole OpenAPI document just to learn that.
        command.added = ("--disable-openapi-validation",) if is_server_side else ()
        if request.unset_replicas and is_server_side:
            command.added += unset_replicas.install(self.private_dir / "plugins", request.unset_replicas)
        if request.owner:
            command.added += ("--labels", f"{h.OWNER_LABEL}={check_owner(request.owner)}")
        answer: Object = run_coroutine(
            command.install_or_upgrade(
                request.release,
                chart,
                dict(request.values),
                create_namespace=False,
                description=request.description,
                namespace=request.namespace,
                reset_values=True,
                # A release last applied client-side would otherwise stay so, and there conflicts cannot be forced.
                server_side="true" if is_server_side else None,
                force_conflicts=request.force_conflicts and is_server_side,
                take_ownership=request.take_ownership,
                no_hooks=request.no_hooks,
                timeout=f"{request.timeout_seconds}s",
            )
        )
        return answer

    def rollback(self, name: str, namespace: str, revision: int, *, timeout_seconds: int = 120) -> Release:
        """Return the new revision, a copy of an older one."""
        check_names(name, namespace)
        command = self._command(online=True, seconds=timeout_seconds + SPARE_SECONDS)
        run_coroutine(command.rollback(name, int(revision), namespace=namespace, timeout=f"{timeout_seconds}s"))
        return self._existing_release(name, namespace)

    def uninstall(
        self,
        name: str,
        namespace: str,
        *,
        keep_history: bool = False,
        no_hooks: bool = False,
        timeout_seconds: int = 120,
    ) -> bool:
        """Return whether there was a release."""
        check_names(name, namespace)
        command = self._command(online=True, seconds=timeout_seconds + SPARE_SECONDS)
        work = command.uninstall(
            name, namespace=namespace, keep_history=keep_history, no_hooks=no_hooks, timeout=f"{timeout_seconds}s"
        )
        try:
            run_coroutine(work)
        except NotFound as error:
            if error.code != "release.not_found":
                raise
            return False
        return True

    def test(self, name: str, namespace: str, timeout_seconds: int, should_abort: Callable[[], bool] = h.never) -> None:
        """Run the release's test hooks."""
        check_names(name, namespace)
        command = self._command(online=True, seconds=UNTIL_STOPPED)
        command.cancelled = lambda: self.cancelled() or should_abort()
        run_coroutine(command.run(["test", name, "--namespace", namespace, "--timeout", f"{timeout_seconds}s"]))

    # verbs that read Helm's storage

    def _labels(self, name: str, namespace: str) -> dict[int, dict[str, str]]:
        """Return the labels of Helm's records by revision, the oldest first."""
        check_names(name, namespace)
        found = self.kubernetes.request(
            "GET",
            kinds.path("Secret", namespace),
            query={"labelSelector": f"owner=helm,name={name}", "limit": "500"},
            accept=storage.METADATA_LIST,
        )
        labels = [(item.get("metadata") or {}).get("labels") or {} for item in (found or {}).get("items") or []]
        known = {int(one["version"]): one for one in labels if str(one.get("version", "")).isdigit()}
        return dict(sorted(known.items()))

    def _secret(self, name: str, namespace: str, revision: int) -> Object:
        return self.kubernetes.get(Ref.named("Secret", storage.secret_name(name, revision), namespace))

    def _record(self, name: str, namespace: str, revision: int | None = None) -> Object:
        check_names(name, namespace)
        if revision is None:
            numbers = self._labels(name, namespace)
            if not numbers:
                raise NotFound(f"There is no release {name} in {namespace}.", code="release.not_found")
            revision = max(numbers)
        return self._cache_record(storage.decode(self._secret(name, namespace, revision)))

    def _cache_record(self, record: Object) -> Object:
        self._records[str(record.get("namespace")), str(record.get("name")), int(record.get("version") or 0)] = record
        return record

    def _existing_release(self, name: str, namespace: str) -> Release:
        found = self.status(name, namespace)
        if found is None:
            raise BadResponse("Helm reported success, but the cluster has no such release.", code="release.vanished")
        return found

    def status(self, name: str, namespace: str) -> Release | None:
        """Return the newest revision."""
        known = self._labels(name, namespace)
        try:
            return self._release(name, namespace, max(known), known) if known else None
        except NotFound:
            return None

    def owner(self, name: str, namespace: str) -> str | None:
        """Return the recorded owner; only the labels of the records are read."""
        known = self._labels(name, namespace)
        return storage.owner_of(known) if known else None

    def _release(self, name: str, namespace: str, number: int, known: dict[int, dict[str, str]]) -> Release:
        return storage.release_of(self._record(name, namespace, number), storage.owner_of(known))

    def history(self, name: str, namespace: str) -> list[Release]:
        """Return the kept revisions, oldest first."""
        found: list[Release] = []
        known = self._labels(name, namespace)
        for number in known:
            try:
                found.append(self._release(name, namespace, number, known))
            except NotFound:
                continue
        return found

    def manifest(self, name: str, namespace: str, revision: int | None = None) -> list[Object]:
        """Return the objects of a revision; revisions that this gateway has read or created are cached."""
        known = self._records.get((namespace, name, revision or 0))
        return storage.manifest_of(known or self._record(name, namespace, revision))

    def explanation(self, name: str, namespace: str, revision: int | None = None) -> h.Explanation:
        """Return a revision's usage information."""
        known = self._records.get((namespace, name, revision or 0))
        return storage.explanation_of(known or self._record(name, namespace, revision))

    def hooks(self, name: str, namespace: str) -> list[Object]:
        """Return the hook objects of the newest revision."""
        return storage.hooks_of(self._record(name, namespace))

    def values(self, name: str, namespace: str, revision: int | None = None) -> Object:
        """Return the values a revision was given."""
        found = self._record(name, namespace, revision).get("config")
        return found if isinstance(found, dict) else {}

    def delete_record(self, name: str, namespace: str, revision: int) -> None:
        """Delete the record of a revision."""
        check_names(name, namespace)
        self.kubernetes.delete(Ref.named("Secret", storage.secret_name(name, revision), namespace))

    def mark_failed(self, name: str, namespace: str, revision: int, why: str) -> Release:
        """Mark the revision as failed if it is pending, and return it."""
        check_names(name, namespace)
        secret = self._secret(name, namespace, revision)
        record = storage.decode(secret)
        release = storage.release_of(record)
        if not release.is_pending:
            return release
        record["info"] = (record.get("info") or {}) | {"status": h.FAILED, "description": why}
        meta = secret["metadata"]
        meta["labels"] = (meta.get("labels") or {}) | {"status": h.FAILED}
        self._replace(secret, record)
        return storage.release_of(record, str(meta["labels"].get(h.OWNER_LABEL) or ""))

    def keep_claims(self, name: str, namespace: str) -> None:
        """Mark the claims as kept in the newest record: on uninstall Helm checks the record, not the live objects."""
        known = self._labels(name, namespace)
        if not known:
            return
        secret = self._secret(name, namespace, max(known))
        record = storage.decode(secret)
        manifest = str(record.get("manifest") or "")
        record["manifest"] = storage.with_kept_claims(manifest)
        if record["manifest"] != manifest:
            self._replace(secret, record)

    def _replace(self, secret: Object, record: Object) -> None:
        secret["metadata"].pop("managedFields", None)
        secret["data"] = {"release": storage.encode(record)}
        self.kubernetes.replace(kinds.type_meta("Secret") | secret)


def _base64(data: bytes) -> str:
    import base64

    return base64.b64encode(bytes(data)).decode()
