"""The ledger that a package declares for the conformance suite, run beside a release without a portal."""

from dataclasses import dataclass

from catalog.rules.values import holds
from services.verification.rules import ledger
from tests.cluster.catalogue import ENGINES
from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.sizes import LESS
from tests.support.bundled import definition_of

IMAGES = ("cassandra", "etcd", "golang", "haproxy", "mariadb", "nats", "nats-box", "rabbitmq")  # of all engines
PAIRS = [ENGINES[first::4] for first in range(4)]  # the replicated plans do not fit on one machine together


def values_for(engine: str) -> dict:
    """Return the values of a small release that the engine's ledger can write to."""
    return LESS[engine] | ({"topics": {"declared": [{"name": "ledger"}]}} if engine == "kafka" else {})


@dataclass
class PackageLedger:
    """A pod that writes numbers through the release's binding, and records which were acknowledged."""

    release: Release

    @property
    def pod(self) -> str:
        return f"{self.release.name}-ledger"

    def start(self, node: str) -> None:
        """Start to write from this node."""
        release, definition = self.release, definition_of(self.release.chart.name)
        declared = definition["conformance"]["ledger"]
        if "script" in declared:
            declared = {**declared, "text": (release.chart / declared["script"]).read_text()}
        parts = [part for part in definition["nodes"] if holds(part, release.values())]
        pods = [pod for part in parts for pod in release.pods(part["component"])]
        as_json = release.api.api_client.sanitize_for_serialization
        mount = ledger.mount_of(as_json(pods), declared.get("container", parts[0]["container"]))
        spec = ledger.pod(declared, mount, f"{release.name}-binding", first=1000)
        spec["nodeSelector"] = {"kubernetes.io/hostname": node}
        release.api.create_namespaced_pod(release.namespace, {"metadata": {"name": self.pod}, "spec": spec})

    def wait_for_writes(self, more: int) -> None:
        """Wait until this many more writes are acknowledged."""
        api, namespace = self.release.api, self.release.namespace
        eventually(lambda: api.read_namespaced_pod(self.pod, namespace).status.phase == "Running", self.pod)
        goal = int(self._ask("count")) + more
        eventually(lambda: int(self._ask("count")) >= goal, lambda: f"writes of {self.pod}: {self._ask('errors')}", 300)

    def stop(self) -> ledger.Record:
        """Stop writing, and return when each number was acknowledged, in seconds since the machine's start."""
        return ledger.record_of(self._ask("stop"))

    def read(self) -> set[int]:
        """Return the numbers that the service has."""
        return ledger.numbers_of(self._ask("read"))

    def _ask(self, verb: str) -> str:
        return self.release.execute(self.pod, *ledger.command(verb))
