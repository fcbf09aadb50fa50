"""`anywhere apply` and `anywhere diff` of 50 services beside Helm, each as a whole command.

`apply --wait` installs a chart with one ConfigMap on the cluster of $KUBECONFIG, in turns with eight
`helm upgrade --install --wait` at a time; the first round is not timed. `diff` compares these services, and 50 of the
bundled PostgreSQL on a practice cluster, beside one `helm template` after the other.
"""

from __future__ import annotations

import os
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from typing import Any

import yaml

from tests.bench.bench_install_throughput import PATIENCE, TEMPLATE
from tests.bench.cluster import kubectl, portal_on_cluster, publish, some_namespace
from tests.bench.result import Result
from tests.support.charts import write_chart
from tests.support.command_line import CommandLine

NAMES = [f"c{number}" for number in range(50)]
ROUNDS = int(os.environ.get("ANYWHERE_BENCH_ROUNDS", "4"))


def measure() -> Iterator[Result]:
    """Return the rate of `apply`, and the time of `diff` for both charts."""
    if not os.environ.get("KUBECONFIG"):
        print("  sets: left out, it needs the cluster of $KUBECONFIG", flush=True)
        return
    with ExitStack() as spaces, portal_on_cluster() as (portal, client), tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        aw, chart = CommandLine(portal, folder), write_chart(folder, "settings", {"a.yaml": TEMPLATE}, "size: 1\n")
        publish(client, chart)
        seconds: dict[str, list[float]] = {"portal": [], "helm": []}
        for number in range(1 + ROUNDS):
            for side in sorted(seconds, reverse=number % 2 == 0):
                space = spaces.enter_context(some_namespace())
                if side == "portal":
                    text = _documents(package="settings", cluster="real", namespace=space)
                    seconds[side].append(_anywhere(aw, text, "apply", "--wait"))
                else:
                    seconds[side].append(_helm(8, "upgrade", "--install", "{}", chart, "-n", space, "--wait"))
                assert len(kubectl("-n", space, "get", "secrets", "-l", "owner=helm", "-o", "name").split()) == 50
        ours, peer = (len(NAMES) * ROUNDS / sum(times[1:]) for times in seconds.values())
        yield Result("apply of 50 new services", ours, peer, "installs/s", "≥ 0.9 of helm", ours >= 0.9 * peer)
        yield _diff(aw, text, chart, "one ConfigMap")

        aw.run("clusters", "add", "practice", "--practice")
        text = _documents(package="postgresql", plan="small", cluster="practice", namespace="data")
        _anywhere(aw, text, "apply", "--wait")
        version = aw.json("services", "show", NAMES[0], "--cluster", "practice")["version"]
        chart = folder / f"postgresql-{version}.tgz"
        chart.write_bytes(client.get(f"/api/v1/providers/anywhere/charts/{chart.name}").raise_for_status().content)
        yield _diff(aw, text, chart, "PostgreSQL")


def _documents(**fields: Any) -> str:
    return yaml.safe_dump_all(
        {"apiVersion": "anywhere/v1", "kind": "Service", "name": name, **fields} for name in NAMES
    )


def _diff(aw: CommandLine, text: str, chart: Path, title: str) -> Result:
    pairs = [(_anywhere(aw, text, "diff"), _helm(1, "template", "{}", chart)) for _ in range(3)]
    ours, peer = map(median, zip(*pairs, strict=True))
    return Result(f"diff of 50 unchanged services, {title}", ours, peer, "s", "≤ 0.2 of helm", ours <= 0.2 * peer)


def _anywhere(aw: CommandLine, text: str, *arguments: str) -> float:
    return _seconds([*aw.program, *arguments, "-f", "-"], text, aw.env)


def _helm(at_once: int, *arguments: str | Path) -> float:
    return _seconds(["xargs", f"-P{at_once}", "-I{}", os.environ["ANYWHERE_HELM"], *arguments], "\n".join(NAMES))


def _seconds(command: list[Any], stdin: str, env: dict[str, str] | None = None) -> float:
    began = time.monotonic()
    done = subprocess.run(command, input=stdin, env=env, text=True, check=False, capture_output=True, timeout=PATIENCE)
    assert done.returncode == 0, done.stdout[-1000:] + done.stderr[-1000:]
    return time.monotonic() - began
