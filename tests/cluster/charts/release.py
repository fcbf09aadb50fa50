"""A release of one of our charts on a real cluster, managed with Helm and inspected through the API."""

import base64
import contextlib
import json
import re
import socket
import subprocess
import time
import urllib.request
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from kubernetes import client

from catalog.rules.values import holds
from tests.support.bundled import definition_of
from tests.support.waiting import wait_for

# Lets `helm template` query the cluster without checking that Helm owns the existing objects.
LOOKING = ("--dry-run=server", "--is-upgrade")
SLOW = 900  # seconds for all parts to start: several Java processes on a machine with two cores


def eventually(condition: Callable[[], object], what: str, seconds: float = 180) -> object:
    """Return the first true result of the condition; the default limit suits the start of a server on a cluster."""
    return wait_for(condition, what, seconds)


@dataclass
class Release:
    """A named release; all of its methods work in one namespace."""

    name: str
    namespace: str
    chart: Path
    helm: str
    kubectl: str
    api: client.CoreV1Api
    workdir: Path
    external: dict = field(default_factory=dict)

    def apply(self, values: dict | None = None, plan: str = "small") -> subprocess.CompletedProcess[str]:
        """Install or upgrade with a plan and overriding values, and return Helm's result."""
        return self._helm("upgrade", "--install", values=values, plan=plan)

    def _helm(self, *verb: str, values: dict | None, plan: str) -> subprocess.CompletedProcess[str]:
        file = self.workdir / f"{self.name}.yaml"
        file.write_text(yaml.safe_dump(values or {}))
        layers = [*self.chart.glob("ci/required-values.yaml"), self.chart / f"plans/{plan}.yaml", file]
        given = [part for path in layers for part in ("--values", path)]
        return self.run(self.helm, *verb, self.name, self.chart, "--namespace", self.namespace, *given)

    def rendered(self, values: dict | None = None, plan: str = "small", *more: str) -> str:
        """Return the output of `helm template` for a plan and overriding values, without the `helm test` pod."""
        answer = self._helm("template", "--skip-tests", *more, values=values, plan=plan)
        assert answer.returncode == 0, answer.stderr
        return answer.stdout

    def apply_as_others(self, text: str) -> None:
        """Apply objects by server-side apply, as other tools do."""
        file = self.workdir / f"{self.name}-objects.yaml"
        file.write_text(text)
        answer = self.run(self.kubectl, "-n", self.namespace, "apply", "--server-side", "--force-conflicts", "-f", file)
        assert answer.returncode == 0, answer.stderr

    def install(self, values: dict | None = None, plan: str = "small", pods: int = 1) -> None:
        """Install or upgrade, and wait until the pods of that revision are ready."""
        answer = self.apply(values, plan)
        assert answer.returncode == 0, answer.stderr
        self.wait(pods)

    def refused(self, values: dict, plan: str = "small") -> str:
        """Return Helm's error message for these values; fail if Helm accepts them or anything was modified."""
        before = self.versions()
        answer = self.apply(values, plan)
        assert answer.returncode != 0, answer.stdout
        assert self.versions() == before, "something was touched"
        return answer.stderr

    def versions(self) -> set[tuple[str, str]]:
        """Return the versions of the release's ConfigMaps, Secrets, Helm records, and workloads or Jobs.

        Workloads are compared by generation, because their status may change at any time.
        """
        labels = f"app.kubernetes.io/instance={self.name}"
        apps, batch = client.AppsV1Api(self.api.api_client), client.BatchV1Api(self.api.api_client)
        sets = [
            *apps.list_namespaced_stateful_set(self.namespace, label_selector=labels).items,
            *apps.list_namespaced_deployment(self.namespace, label_selector=labels).items,
        ] or batch.list_namespaced_job(self.namespace, label_selector=labels).items
        found = [
            *self.api.list_namespaced_config_map(self.namespace, label_selector=labels).items,
            *self.api.list_namespaced_secret(self.namespace, label_selector=labels).items,
            *self.api.list_namespaced_secret(self.namespace, label_selector=f"owner=helm,name={self.name}").items,
        ]
        assert found and sets
        asked = {(item.metadata.uid, str(item.metadata.generation)) for item in sets}
        return asked | {(item.metadata.name, item.metadata.resource_version) for item in found}

    @contextlib.contextmanager
    def written_by(self, version: str, deployment: str = "") -> Iterator[None]:
        """While the block runs, record another server version as the last one to have written the data.

        For a chart that keeps no data, record it as the version that a Deployment runs.
        """
        if deployment:
            apps = client.AppsV1Api(self.api.api_client)
            read, patch = apps.read_namespaced_deployment, apps.patch_namespaced_deployment
            where, part, known = (deployment, self.namespace), "labels", "app.kubernetes.io/version"
        else:
            read, patch = self.api.read_namespaced_secret, self.api.patch_namespaced_secret
            where, part, known = (f"{self.name}-auth", self.namespace), "annotations", "anywhere/server-version"
        before = read(*where).metadata
        patch(*where, {"metadata": {part: {known: version}}})
        try:
            yield
        finally:
            patch(*where, {"metadata": {part: {known: getattr(before, part)[known]}}})
            # Give the field's ownership back to Helm, or its next apply would conflict.
            owners = self.api.api_client.sanitize_for_serialization(before.managed_fields)
            patch(*where, {"metadata": {"managedFields": owners}})

    def uninstall(self) -> None:
        """Uninstall and wait until the pods are gone."""
        answer = self.run(self.helm, "uninstall", self.name, "--namespace", self.namespace)
        assert answer.returncode == 0, answer.stderr
        labels = f"app.kubernetes.io/instance={self.name}"
        left = lambda: self.api.list_namespaced_pod(self.namespace, label_selector=labels).items  # noqa: E731
        eventually(lambda: not left(), "the pods are gone", 300)

    @contextlib.contextmanager
    def removed_afterwards(self) -> Iterator[None]:
        """Uninstall after the block, also when it fails, so that the next test has the cluster to itself."""
        try:
            yield
        finally:
            if self.run(self.helm, "status", self.name, "--namespace", self.namespace).returncode == 0:
                self.uninstall()

    def test(self) -> str:
        """Return the output of `helm test`, including its pod's log; fail if the test fails."""
        answer = self.run(self.helm, "test", self.name, "--namespace", self.namespace, "--logs", "--timeout", "3m")
        assert answer.returncode == 0, answer.stdout + answer.stderr
        return answer.stdout

    def run(self, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
        """Run a command and return the result; do not raise on failure."""
        return subprocess.run([*map(str, arguments)], check=False, capture_output=True, text=True, timeout=600)

    def bring_up(self, values: dict | None = None, plan: str = "small", seconds: float = 600) -> float:
        """Install or upgrade, wait until every component has rolled out, and return the seconds it took."""
        started = time.monotonic()
        answer = self.apply(values, plan)
        assert answer.returncode == 0, answer.stderr
        self.wait_for_all(seconds)
        return time.monotonic() - started

    def wait_for_all(self, seconds: float = 600) -> None:
        """Wait until all StatefulSets and Deployments of the release have rolled out and all Jobs are done."""
        apps, batch = client.AppsV1Api(self.api.api_client), client.BatchV1Api(self.api.api_client)
        labels = f"app.kubernetes.io/instance={self.name}"

        def settled() -> bool:
            sets = apps.list_namespaced_stateful_set(self.namespace, label_selector=labels).items
            deployments = apps.list_namespaced_deployment(self.namespace, label_selector=labels).items
            jobs = batch.list_namespaced_job(self.namespace, label_selector=labels).items
            whole = all(
                item.status.observed_generation == item.metadata.generation
                and (item.status.ready_replicas or 0) == item.spec.replicas
                # As the portal does: minReadySeconds gives the nodes time to route to a ready pod.
                and (item.status.available_replicas or 0) == item.spec.replicas
                and (item.status.updated_replicas or 0) == item.spec.replicas
                and (item.status.replicas or 0) == item.spec.replicas
                for item in [*sets, *deployments]
            )
            rolled = all(item.status.current_revision == item.status.update_revision for item in sets)
            done = all(job.status.succeeded for job in jobs)
            return bool(sets or deployments or jobs) and whole and rolled and done

        eventually(settled, f"all of {self.name} is as asked for", seconds)

    def steps(self, when: str, before: int, after: int, component: str = "server") -> list[str]:
        """Run the scaling commands of package.yaml, as the portal does, and return their output.

        `when` is beforeIn, afterIn or afterOut; `before` and `after` are the numbers of nodes.
        """
        package = definition_of(self.chart)
        values = self.values()
        entries = [entry for entry in package["scaling"] if entry["component"] == component]
        entry = next(entry for entry in entries if holds(entry, values))
        workload = entry.get("workload", "{fullname}").replace("{fullname}", self.name)
        low, high = sorted((before, after))
        pods = {
            "leaving": range(high - 1, low - 1, -1), "joining": range(low, high), "staying": range(low),
            "each": range(high if when == "beforeIn" else after), "one": range(1),
        }  # fmt: skip
        outputs = []
        for command in entry.get(when, []):
            for ordinal in pods[command["pods"]]:
                facts = {
                    "pod": f"{workload}-{ordinal}", "release": self.name, "namespace": self.namespace,
                    "replicas": str(after), "leaving": ",".join(f"{workload}-{number}" for number in pods["leaving"]),
                }  # fmt: skip
                words = [expand(word, facts) for word in command["command"]]
                outputs.append(self.execute(facts["pod"], *words, container=command.get("container")))
        return outputs

    def procedure(self, name: str, first: str = "") -> str:
        """Run a procedure of package.yaml, as the portal does, and return its output.

        A step for one pod runs in `first`, or in the pod with the lowest number.
        """
        package = definition_of(self.chart)
        outputs = []
        values = self.values()
        offered = [entry for entry in package["procedures"] if holds({"when": entry.get("showIf")}, values)]
        for step in next(entry["steps"] for entry in offered if entry["name"] == name):
            pods = [pod.metadata.name for pod in self.pods(step["component"])]
            for pod in pods if step["pods"] == "each" else [first or pods[0]]:
                outputs.append(self.execute(pod, *step["command"], container=step["container"]))
        return "\n".join(outputs)

    def told(self, component: str, what: str = "role") -> dict[str, str]:
        """Return what each pod of a component reports to the command in package.yaml; `what` is role or lag."""
        package = definition_of(self.chart)
        node = next(node for node in package["nodes"] if node["component"] == component)
        pods = [pod.metadata.name for pod in self.staying(component)]
        command = node[what]["command"]
        return {pod: self.execute(pod, *command, container=node["container"]).strip() for pod in pods}

    def values(self) -> dict:
        """Return all values of the release: the chart's defaults merged with the given values."""
        answer = self.run(self.helm, "get", "values", self.name, "-n", self.namespace, "--all", "--output", "json")
        assert answer.returncode == 0, answer.stderr
        return json.loads(answer.stdout)

    def execute(self, pod: str, *command: str, container: str | None = None) -> str:
        """Return the output of a command in a pod; fail if the command fails."""
        which = ["-c", container] if container else []
        answer = self.run(self.kubectl, "-n", self.namespace, "exec", pod, *which, "--", *command)
        assert answer.returncode == 0, answer.stdout + answer.stderr
        return answer.stdout

    def pods(self, component: str = "server") -> list[client.V1Pod]:
        """Return the pods of a component, ordered by ordinal."""
        labels = f"app.kubernetes.io/instance={self.name},app.kubernetes.io/component={component}"
        found = self.api.list_namespaced_pod(self.namespace, label_selector=labels).items
        return sorted(found, key=lambda pod: pod.metadata.name)

    def staying(self, component: str = "server") -> list[client.V1Pod]:
        """Return the pods of a component that are not terminating."""
        return [pod for pod in self.pods(component) if not pod.metadata.deletion_timestamp]

    def places(self, component: str = "server") -> set[str]:
        """Return the nodes that run a component's non-terminating pods."""
        return {pod.spec.node_name for pod in self.staying(component)}

    def machine(self, name: str = "") -> str:
        """Return the address of a node, by default the first."""
        return internal(self.api.read_node(name) if name else self.api.list_node().items[0])

    def wait(self, pods: int = 1, seconds: float = 400) -> None:
        """Wait until the StatefulSet reports this many ready pods of its latest revision."""
        apps = client.AppsV1Api(self.api.api_client)

        def settled() -> bool:
            item = apps.read_namespaced_stateful_set(self.name, self.namespace)
            status = item.status
            return (
                status.observed_generation == item.metadata.generation
                and status.ready_replicas == pods == item.spec.replicas
                and status.updated_replicas == pods
                and status.current_revision == status.update_revision
            )

        eventually(settled, f"{pods} pods of {self.name} are ready", seconds)

    def ready(self) -> int:
        """Return the number of ready containers, apart from those of the repeated probe."""
        states = [state for pod in self.pods() for state in pod.status.container_statuses or []]
        return sum(state.ready for state in states if state.name != "probe")

    def delete_pod(self, number: int = 0, grace: int | None = None, seconds: float = 300) -> float:
        """Delete a pod, wait until its replacement of the same name is ready, and return the seconds it took."""
        started = time.monotonic()
        name = f"{self.name}-{number}"
        old = self.api.read_namespaced_pod(name, self.namespace).metadata.uid
        self.api.delete_namespaced_pod(name, self.namespace, grace_period_seconds=grace)
        eventually(lambda: self._is_replaced(name, old), f"{name} is back", seconds)
        return time.monotonic() - started

    def kill_all(self) -> None:
        """Kill all servers at once, and wait until each has a new pod and all are ready."""
        old = {pod.metadata.name: pod.metadata.uid for pod in self.pods()}
        for name in old:
            self.api.delete_namespaced_pod(name, self.namespace, grace_period_seconds=0)
        eventually(lambda: all(self._is_replaced(*pod) for pod in old.items()), f"all of {self.name} is back", 400)

    def _is_replaced(self, name: str, uid: str) -> bool:
        """Return whether a new pod has this name and is ready. The StatefulSet's status can still count the old one."""
        new = [pod for pod in self.pods() if pod.metadata.name == name and pod.metadata.uid != uid]
        states = [state for pod in new for state in pod.status.container_statuses or []]
        return bool(states) and all(state.ready for state in states)

    @contextlib.contextmanager
    def closed(self, *nodes: str) -> Iterator[None]:
        """Keep new pods off these nodes while the block runs."""
        try:
            for node in nodes:
                self.api.patch_node(node, {"spec": {"unschedulable": True}})
            yield
        finally:
            for node in nodes:
                self.api.patch_node(node, {"spec": {"unschedulable": None}})

    def log(self, number: int = 0, container: str | None = None) -> str:
        """Return the log of a pod, including the previous container's if it was restarted."""
        parts = []
        for previous in (True, False):
            with contextlib.suppress(client.ApiException):
                pod = self.api.read_namespaced_pod(f"{self.name}-{number}", self.namespace)
                which = {"container": container or pod.spec.containers[0].name, "previous": previous}
                parts.append(self.api.read_namespaced_pod_log(pod.metadata.name, self.namespace, **which))
        return "\n".join(part or "" for part in parts)

    def secret(self, suffix: str) -> dict[str, str]:
        """Return a Secret of the release by its name suffix."""
        data = self.api.read_namespaced_secret(f"{self.name}-{suffix}", self.namespace).data
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def binding(self) -> dict[str, str]:
        """Return the binding that applications connect with."""
        return self.secret("binding")

    def without_numbers(self, *pages: str) -> set[str]:
        """Return the server's metrics that alerts and dashboard use but that are missing from these metrics pages."""
        texts = [path.read_text() for path in (self.chart / "monitoring").glob("*.yaml")]
        asked = {name for text in texts for name in re.findall(r"\b([A-Za-z_]\w+)\{", text)}
        of_the_cluster = {name for name in asked if re.match(r"up$|kubelet_|kube_|container_", name)}
        assert asked > of_the_cluster
        return asked - of_the_cluster - set(re.findall(r"^([A-Za-z_]\w+)[{ ]", "\n".join(pages), re.MULTILINE))

    def numbers(self, component: str, port: int, path: str = "/metrics") -> str:
        """Return the Prometheus metrics page of a component's first pod."""
        address = self.pods(component)[0].status.pod_ip
        with urllib.request.urlopen(f"http://{address}:{port}{path}", timeout=60) as answer:
            return answer.read().decode()

    def claims(self) -> set[str]:
        """Return the names of the claims of this release."""
        labels = f"app.kubernetes.io/instance={self.name}"
        items = self.api.list_namespaced_persistent_volume_claim(self.namespace, label_selector=labels).items
        return {item.metadata.name for item in items}

    @contextlib.contextmanager
    def forwarded(self, port: int, target: str | None = None) -> Iterator[int]:
        """Forward a local port to the Service (or to `target`: pod/NAME) while the block runs."""
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            local = free.getsockname()[1]
        where = target or f"service/{self.name}"
        command = [self.kubectl, "-n", self.namespace, "port-forward", where, f"{local}:{port}"]
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            eventually(lambda: connects(local), "the port-forward", 60)
            yield local
        finally:
            process.terminate()
            process.wait(10)


def is_ready(pod: client.V1Pod) -> bool:
    """Return whether a pod is ready."""
    return any(each.type == "Ready" and each.status == "True" for each in pod.status.conditions or [])


def internal(node: client.V1Node) -> str:
    """Return the InternalIP address of a node."""
    return next(each.address for each in node.status.addresses if each.type == "InternalIP")


def expand(text: str, facts: dict[str, str]) -> str:
    """Return the text with each known {name} placeholder filled in."""
    return re.sub(r"\{(\w+)\}", lambda match: facts.get(match[1], match[0]), text)


def connects(port: int) -> bool:
    """Return whether something listens on this local port."""
    with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port), 1):
        return True
    return False
