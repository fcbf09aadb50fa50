"""A packed chart, with helpers to render and inspect it."""

import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path

import yaml

from tests.support.workers import only_worker

REPOSITORY = Path(__file__).resolve().parents[2]
ROOT = REPOSITORY / "helm-charts"
KUBERNETES = "1.36"  # the version for which the examples are rendered once
NEVER = 2**31 - 1  # the failure threshold of the repeated probe
CASES = Path(__file__).parent / "cases"
CHARTS = tuple(sorted(path.parent.name for path in ROOT.glob("*/package.yaml")))


@cache
def cases(name: str) -> dict:
    """Return a chart's test cases: fixed, restarts, quiet, refused, and its exemptions from the rules."""
    return yaml.load((CASES / f"{name}.yaml").read_text(), yaml.CSafeLoader)


@cache
def default_values(name: str) -> dict:
    """Return the contents of a chart's values.yaml."""
    return yaml.load((ROOT / name / "values.yaml").read_text(), yaml.CSafeLoader)


def has(name: str, values: Mapping, unknown: bool = False) -> bool:
    """Return whether the chart defines all these values; with `unknown`, only their parent maps must exist."""

    def found(here: object, wanted: Mapping) -> bool:
        if not isinstance(here, Mapping):
            return False
        inner = {key: value for key, value in wanted.items() if isinstance(value, Mapping) and key != "extra"}
        return (unknown or wanted.keys() <= here.keys()) and all(found(here.get(k), v) for k, v in inner.items())

    return found(default_values(name), values)


def find_helm() -> str:
    """Return the path of Helm 4, from ANYWHERE_HELM, the portal's home or PATH."""
    home = Path(os.environ.get("ANYWHERE_HOME", REPOSITORY / ".anywhere"))
    for candidate in (
        os.environ.get("ANYWHERE_HELM"),
        home / "bin/helm",
        REPOSITORY / ".anywhere/bin/helm",
        shutil.which("helm"),
    ):
        if candidate and Path(candidate).is_file():
            return str(candidate)
    raise AssertionError("These tests need Helm: set ANYWHERE_HELM, or run make, which fetches it.")


@dataclass(frozen=True)
class Chart:
    """A chart with its library vendored, as it is published."""

    name: str
    path: Path
    helm: str
    schema: dict
    values: dict
    package: dict

    def run(self, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
        """Run Helm and return the result; do not raise on failure."""
        return subprocess.run(
            [self.helm, *map(str, arguments)], check=False, capture_output=True, text=True, timeout=60
        )

    def template(
        self, *files: Path, release: str = "shop", more: Sequence[str] = ()
    ) -> subprocess.CompletedProcess[str]:
        """Return the result of `helm template` with these values files."""
        values = [part for file in [*self.base(), *files] for part in ("--values", file)]
        return self.run("template", release, self.path, "--namespace", "apps", *more, *values)

    def render(self, *files: Path, release: str = "shop", more: Sequence[str] = ()) -> list[dict]:
        """Return the objects that the chart renders with these values files."""
        answer = self.template(*files, release=release, more=more)
        assert answer.returncode == 0, answer.stderr
        return documents(answer.stdout)

    def base(self) -> list[Path]:
        """Return the values that the chart needs in order to render, if any: ci/required-values.yaml."""
        return [file for file in [self.path / "ci/required-values.yaml"] if file.is_file()]

    def examples(self) -> list[Path]:
        """Return the values files that must always render: those in ci/ and the plans."""
        return sorted(self.path.glob("ci/*-values.yaml")) + sorted(self.path.glob("plans/*.yaml"))

    @cached_property
    def texts(self) -> dict[str, str]:
        """Return the rendered text of every example by file name; rendered once for all workers of a test run."""
        shared = Path(os.environ["ANYWHERE_TEST_HOME"]) / f"rendered-{self.name}.json"
        with only_worker(shared.stem):
            if not shared.exists():
                answers = {
                    file.name: self.template(file, more=("--kube-version", KUBERNETES)) for file in self.examples()
                }
                assert not any(answer.returncode for answer in answers.values()), answers
                shared.write_text(json.dumps({name: answer.stdout for name, answer in answers.items()}))
        return json.loads(shared.read_text())

    @cached_property
    def rendered(self) -> dict[str, list[dict]]:
        """Return the objects of every example by file name; callers must not modify them."""
        return {name: documents(text) for name, text in self.texts.items()}

    @property
    def defaults(self) -> list[dict]:
        """Return the objects rendered with default values; callers must not modify them."""
        return self.rendered["default-values.yaml"]

    def cases(self) -> dict:
        """Return the chart's test cases."""
        return cases(self.name)

    def leaves(self) -> list[tuple[str, dict]]:
        """Return every value with its schema, by its dotted path."""
        return list(leaves(self.schema))

    def alerts(self) -> list[dict]:
        """Return the alerts of monitoring/alerts.yaml."""
        return yaml.safe_load((self.path / "monitoring/alerts.yaml").read_text())["alerts"]

    def property(self, path: str) -> dict | None:
        """Return the schema of the value at this dotted path."""
        node = self.schema
        for part in path.split("."):
            node = node.get("properties", {}).get(part)
            if node is None:
                return None
        return node


def documents(text: str) -> list[dict]:
    """Return the objects in a YAML text."""
    return [document for document in yaml.load_all(text, yaml.CSafeLoader) if document]


def only(objects: list[dict], kind: str) -> dict:
    """Return the one object of this kind."""
    found = [item for item in objects if item["kind"] == kind]
    assert len(found) == 1, [item["metadata"]["name"] for item in found]
    return found[0]


def pod_specs(objects: list[dict]) -> Iterator[tuple[str, dict]]:
    """Return the name and pod spec of every object that runs a pod."""
    for item in objects:
        if item["kind"] == "Pod":
            yield item["metadata"]["name"], item["spec"]
        elif item["kind"] in {"StatefulSet", "Deployment", "DaemonSet", "Job"}:
            yield item["metadata"]["name"], item["spec"]["template"]["spec"]
        elif item["kind"] == "CronJob":
            yield item["metadata"]["name"], item["spec"]["jobTemplate"]["spec"]["template"]["spec"]


def told_pods(objects: list[dict]) -> list[dict]:
    """Return the pod specs stored as templates in ConfigMaps; the program that creates them sets their resources."""
    texts = [text for item in of_kind(objects, "ConfigMap") for text in item.get("data", {}).values()]
    return [yaml.safe_load(text)["spec"] for text in texts if re.search("^kind: Pod$", text, re.MULTILINE)]


def containers(pod: Mapping) -> list[dict]:
    """Return all containers of a pod, including init containers."""
    return [*pod.get("initContainers", []), *pod["containers"]]


def of_kind(objects: list[dict], *kinds: str) -> list[dict]:
    """Return the objects of these kinds."""
    return [item for item in objects if item["kind"] in kinds]


def leaves(schema: Mapping, path: str = "") -> Iterator[tuple[str, dict]]:
    """Return every property of a schema with its dotted path."""
    for name, node in schema.get("properties", {}).items():
        here = f"{path}.{name}" if path else name
        yield here, node
        yield from leaves(node, here)
