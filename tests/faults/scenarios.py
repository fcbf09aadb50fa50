"""A service goes through the operations that keep it running, and the effect of each is checked in its cluster."""

from __future__ import annotations

import base64
import secrets
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from kubernetes import client, config

from tests.catalog.archives import chart
from tests.cluster.path.chaos import FINAL, Api, helm_history
from tests.cluster.path.foreign import SHELL
from tests.support.waiting import wait_for

STUCK_AFTER = 300  # seconds; a policy that a killed worker had claimed rests for two minutes
TEMPLATE = """\
{{- $kept := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }}}
data: {key: {{ dig "data" "key" (randAlphaNum 20 | b64enc) $kept | quote }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}}
data: {version: {{ .Chart.Version | quote }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: 1
  serviceName: {{ .Release.Name }}
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: main, image: IMAGE, command: [sleep, "9999"], volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .Values.size }}}}}
""".replace("IMAGE", SHELL)


def succeeded(api: Api, operation: dict[str, Any]) -> dict[str, Any]:
    """Return an operation once it has succeeded."""
    ended = wait_for(
        lambda: (now := api.operation(operation["id"]))["state"] in FINAL and now,
        lambda: f"stuck: {api.operation(operation['id'])}",
        STUCK_AFTER,
        longest_pause=1,
    )
    assert ended["state"] == "succeeded", f"lost: {ended['id']} {ended['summary']}: {ended['error']}"
    return ended


def publish_ledger(api: Api) -> None:
    """Publish two versions of a chart with a volume and a password that it generates."""
    api.call("POST", "providers/", {"organization": "home", "slug": "others", "name": "Others"})
    for version in ("1.0.0", "1.0.1"):
        metadata = f"apiVersion: v2\nname: ledger\nversion: {version}\ndescription: A ledger.\n"
        archive = chart({"templates/deployment.yaml": TEMPLATE, "values.yaml": "size: 1Gi\n"}, "ledger", metadata)
        succeeded(api, api.call("POST", "providers/others/versions/", {"archive": base64.b64encode(archive).decode()}))


@dataclass
class Site:
    """A registered cluster. `kubectl` is None for a practice cluster, whose volumes hold no files."""

    name: str
    kubeconfig: str
    kubectl: Callable[..., str] | None = None

    def __post_init__(self) -> None:
        connection = config.new_client_from_config(self.kubeconfig)
        self.core, self.batch = client.CoreV1Api(connection), client.BatchV1Api(connection)


@dataclass
class Ledger:
    """One service of that chart, in a namespace of its name, and what it must have by now."""

    api: Api
    site: Site
    other: Site
    name: str = field(default_factory=lambda: f"k-{secrets.token_hex(3)}")
    id: str = ""
    entries: list[str] = field(default_factory=list)
    backups: int = 0

    def get(self, path: str) -> Any:
        return self.api.call("GET", f"services/{self.id}/{path}/")

    def do(self, path: str, **body: Any) -> dict[str, Any]:
        return succeeded(self.api, self.api.call("POST", f"services/{self.id}/{path}/", body))

    def wait_for_automatic(self, find: Callable[[], Any]) -> None:
        succeeded(
            self.api, wait_for(find, f"lost: an automatic operation of {self.name}", STUCK_AFTER, longest_pause=2)
        )

    def operations(self, query: str = "") -> list[dict[str, Any]]:
        return self.api.call("GET", f"organizations/home/operations/?service={self.id}{query}")["results"]

    def install(self) -> None:
        operation = self.api.install("others/ledger", self.name, self.site.name, version="1.0.0")
        self.begin(succeeded(self.api, operation)["subject"]["id"])

    def begin(self, id: str) -> None:
        """Go on with a new service, once it has its first backup."""
        self.id, self.backups = id, 0
        self.wait_for_automatic(lambda: self.get("volume-backups")["operation"])
        self.check_one_more_backup()
        self.check_data()

    def check_data(self) -> None:
        """Assert that the volume has every entry once, and add one."""
        if self.site.kubectl:
            self.entries.append(secrets.token_hex(4))
            script = f"echo {self.entries[-1]} >>/data/entries; cat /data/entries"
            read = self.site.kubectl("-n", self.name, "exec", f"{self.name}-0", "--", "sh", "-c", script)
            assert read.split() == self.entries

    def check_one_more_backup(self) -> None:
        self.backups += 1
        assert len(self.get("volume-backups")["results"]) == self.backups, f"lost or doubled: a backup of {self.name}"

    def check_history(self, *kinds: str) -> None:
        """Assert these operations and no others, that Helm applied each once, and that no job is left."""
        assert [one["kind"] for one in reversed(self.operations())] == list(kinds)
        history = helm_history(self.site.kubeconfig, self.name)
        applied = Counter(one["description"].split()[1] for one in history if one["description"].startswith("anywhere"))
        assert set(applied.values()) == {1} and history[-1]["status"] == "deployed", history
        assert {one["status"] for one in history[:-1]} <= {"failed", "superseded"}, history
        # The job that writes the recovery record starts after an operation, and is deleted by a later sweep.
        wait_for(lambda: not self.jobs(), lambda: f"left: {self.jobs()}", STUCK_AFTER, longest_pause=2)

    def jobs(self) -> list[str]:
        return [job.metadata.name for job in self.site.batch.list_namespaced_job(self.name).items]

    def version(self) -> str:
        return self.site.core.read_namespaced_config_map(self.name, self.name).data["version"]

    def password(self) -> str:
        return self.site.core.read_namespaced_secret(self.name, self.name).data["key"]

    def claims(self) -> dict[str, str]:
        claims = self.site.core.list_namespaced_persistent_volume_claim(self.name).items
        return {claim.metadata.uid: claim.spec.resources.requests["storage"] for claim in claims}

    def pods(self) -> list[str]:
        pods = self.site.core.list_namespaced_pod(self.name, label_selector=f"app={self.name}").items
        return [pod.metadata.uid for pod in pods]


def back_up_delete_and_restore(ledger: Ledger) -> None:
    """The backup before the deletion has the last entry."""
    ledger.install()
    ledger.do("volume-backups")
    ledger.check_one_more_backup()
    assert list(ledger.do("volume-backups/drill")["result"]["counted"]) == [f"data-{ledger.name}-0"]
    ledger.check_data()
    assert ledger.do("uninstall", delete_data=True, confirm=ledger.name)["result"]["data_deleted"]
    ledger.check_one_more_backup()
    assert not ledger.claims()
    ledger.begin(ledger.do("volume-backups/restore", name=ledger.name)["subject"]["id"])
    ledger.check_history("install")


def suspend_uninstall_and_undo(ledger: Ledger) -> None:
    """The service keeps its volume and its password."""
    ledger.install()
    claims, password = ledger.claims(), ledger.password()
    ledger.do("suspend")
    assert not ledger.pods()
    ledger.do("resume")
    assert len(ledger.pods()) == 1
    assert [one["name"] for one in ledger.do("uninstall")["result"]["data_kept"]] == [f"data-{ledger.name}-0"]
    ledger.do("restore")
    assert (ledger.claims(), ledger.password()) == (claims, password)
    ledger.check_data()
    ledger.check_history("install", "suspend", "resume", "uninstall", "install")


def update_revert_and_grow(ledger: Ledger) -> None:
    """A policy updates the service after a backup; its pod runs throughout."""
    ledger.install()
    pods = ledger.pods()
    ledger.api.call("POST", f"services/{ledger.id}/updates/", {"automatic": True, "level": "patch"})
    ledger.wait_for_automatic(lambda: next(iter(ledger.operations("&kind=change")), None))
    ledger.check_one_more_backup()
    assert ledger.version() == "1.0.1"
    ledger.site.core.patch_namespaced_config_map(ledger.name, ledger.name, {"data": {"version": "by hand"}})
    ledger.do("healing/revert", differences=[one["id"] for one in ledger.get("healing")["differences"]])
    assert (ledger.version(), ledger.get("healing")["differences"]) == ("1.0.1", [])
    ledger.do("change", values={"size": "2Gi"})
    assert (list(ledger.claims().values()), ledger.pods()) == (["2Gi"], pods)
    ledger.check_data()
    ledger.check_history("install", "change", "heal", "change")


def move(ledger: Ledger) -> None:
    """The service arrives with its last entry and its password, and leaves only its volume behind."""
    ledger.install()
    claims, password = ledger.claims(), ledger.password()
    moved = ledger.do("move", cluster=ledger.other.name)["result"]["services"]
    assert (ledger.pods(), ledger.claims()) == ([], claims)
    ledger.site = ledger.other
    ledger.begin(moved[ledger.id])
    assert ledger.password() == password
    ledger.check_history("install")


def promote_a_standby(ledger: Ledger) -> None:
    """PostgreSQL's standby has the last row and takes writes, and its source has stopped."""
    api, name, source = ledger.api, ledger.name, ledger.site

    def check_sql(statement: str, expected: str = "") -> None:
        if ledger.site.kubectl:
            psql = "psql", "-h", "/var/run/postgresql", "-U", "postgres", "-Atqc", statement
            assert ledger.site.kubectl("-n", name, "exec", f"{name}-0", "--", *psql).strip() == expected

    install = api.install("postgresql", name, source.name, plan="small", values={"resources": {"cpu": "50m"}})
    ledger.id = succeeded(api, install)["subject"]["id"]
    ledger.wait_for_automatic(lambda: ledger.get("volume-backups")["operation"])
    ledger.check_one_more_backup()
    standby = ledger.do("standbys", cluster=ledger.other.name)["subject"]["id"]
    check_sql("CREATE TABLE entries AS SELECT 1 AS entry")
    ledger.id, ledger.site = standby, ledger.other
    ledger.do("standbys/promote")
    check_sql("INSERT INTO entries VALUES (2); SELECT sum(entry) FROM entries", "3")
    assert [one["state"] for one in ledger.get("standbys")["results"]] == ["promoted"]
    assert len(ledger.operations("&kind=change")) == 1
    wait_for(lambda: not source.core.list_namespaced_pod(name).items, "the source has stopped", STUCK_AFTER)
    ledger.wait_for_automatic(lambda: ledger.get("volume-backups")["operation"])


SCENARIOS = (promote_a_standby, move, back_up_delete_and_restore, suspend_uninstall_and_undo, update_revert_and_grow)
