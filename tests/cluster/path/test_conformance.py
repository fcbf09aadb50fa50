"""Each bundled engine passes the conformance suite, and packages that are broken on purpose fail it.

Each also passes a soak with a random seed. SEED=N repeats one, and STEPS=N sets its length.

With SAVE_RESULT=1, the result of an engine is written into its chart, as the catalogue shows it. SHORT=1 saves some
minutes: without monitoring and an earlier version, the alert and the upgrade are not checked.

The engines run on disks that cannot grow. So each has to set the size of its volumes in `conformance.values`, which
keeps it the same when the check "grow" changes the plan.
"""

from __future__ import annotations

import base64
import json
import os
import secrets
import shlex
import shutil
import subprocess
from functools import partial
from pathlib import Path

import pytest
import yaml
from kubernetes import client, config

from anywhere.launcher.paths import ROOT
from catalog.charts import bundled
from scripts.areas import MINUTES
from services.verification import errors
from services.verification.rules import volumes
from services.verification.rules.trials import NAMESPACE
from tests.cluster.catalogue import ENGINES, case
from tests.cluster.charts import maven
from tests.cluster.path import tally
from tests.cluster.path.commands import publish
from tests.support import first_package
from tests.support.power import IS_KIND, cloud_disks, turn

pytestmark = [pytest.mark.cluster, pytest.mark.release("conformance"), pytest.mark.alone]
CHARTS = ROOT / "helm-charts"
AREAS = {
    "cassandra": "cassandra-conformance",
    "kafka": "kafka-conformance",
    "mariadb": "mariadb-conformance",
    "object-store": "object-store",
    "postgresql": "postgresql",
    "valkey": "valkey",
}
SOAK_AREAS = {"valkey": "valkey-nats-soak", "nats": "valkey-nats-soak"}
SOAK_STEPS = {"postgresql": 25}  # of the others 10; the servers in Java take minutes for each
SECONDS = (MINUTES - 3) * 60  # for a run of the suite, within the limit of its area
SOAK_SECONDS = SECONDS + 300 * int(os.environ.get("STEPS") or 0)
NODE_COMMAND = """\
#!/bin/sh
case $1 in
drain) exec kubectl drain "$2" --ignore-daemonsets --delete-emptydir-data --timeout=300s ;;
uncordon) exec kubectl uncordon "$2" ;;
*) exec $ANYWHERE_CLUSTER_TOOL node "$@" ;;
esac
"""
LAST_RELEASE = "d2877d16"
IS_SHORT = bool(os.environ.get("SHORT"))
ALWAYS_CHECKED = ("install", "backup", "restore", "pod", "all", "node", "group", *([] if IS_SHORT else ["alert"]))


@pytest.fixture(autouse=True)
def _scratch_namespace(kubectl):
    kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found")
    yield
    kubectl("delete", "namespace", NAMESPACE, "--wait=false", "--ignore-not-found", check=False)


@pytest.fixture(scope="session")
def monitoring(request):
    """Install monitoring before `store`, which has the same scope: after it, Prometheus would be backed up."""
    if not IS_SHORT:
        request.getfixturevalue("monitored")


@pytest.fixture
def jars(kubectl, name, engine):
    """Return the options with which the exporters of Java servers are found."""
    if engine not in maven.JMX_CHARTS:
        return ()
    kubectl("create", "namespace", name)
    values = maven.jmx_metrics(client.CoreV1Api(config.new_client_from_config()), name)
    return "--maven-mirror", values["metrics"]["download"]["repository"]


@pytest.fixture
def disks(store):
    """Make cloud disks the default StorageClass, except on kind. The backup storage keeps its earlier volume."""
    with cloud_disks():
        yield


@pytest.fixture
def power(kubectl, tmp_path):
    """Return the command for --node-command. A test that is interrupted leaves no node off or cordoned."""
    assert os.environ.get("ANYWHERE_CLUSTER_TOOL"), "Set ANYWHERE_CLUSTER_TOOL, which switches nodes off."
    (script := tmp_path / "node.sh").write_text(NODE_COMMAND)
    yield f"sh {script}"
    for node in kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}").split():
        turn("node", "on", node)
        kubectl("uncordon", node)


def verify(aw, kubectl, package, *options, seconds=SECONDS):
    """Return the operation, once nothing of it is left."""
    ended = aw.json(
        "clusters", "verify", "real", "--conformance", "--package", package, *options, code=None, seconds=seconds
    )
    assert ended.get("result"), ended
    print(ended["result"]["report"])
    print(*(f"{step['started_at']} {step['title']}" for step in ended["steps"]), sep="\n")
    left = partial(kubectl, "-n", NAMESPACE, "get", "pods,pvc,jobs,secrets", "-o", "name")
    aw.wait_for(lambda: not left(), 90, f"the removal of {left().split()}")
    return ended


def run_suite(aw, kubectl, package, *options):
    """Return the operation and its checks by name."""
    ended = verify(aw, kubectl, package, *options)
    return ended, {check["name"]: check for check in ended["result"]["conformance"][0]["checks"]}


def publish_previous(api, engine: str, folder: Path) -> bool:
    """Publish the last release's chart, or the one before if that is this version; return whether there is one."""

    def git(*arguments: str) -> bytes:
        return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=True).stdout

    file = f"helm-charts/{engine}/Chart.yaml"
    now = yaml.safe_load((ROOT / file).read_text())["version"]
    changes = git("log", "--format=%H", LAST_RELEASE, "--", file).decode().split()
    for commit in [LAST_RELEASE, *(f"{one}^" for one in changes)]:
        if git("ls-tree", commit, file) and yaml.safe_load(git("show", f"{commit}:{file}"))["version"] != now:
            subprocess.run(["tar", "-xC", folder], input=git("archive", commit, "helm-charts"), check=True)
            body = {"archive": base64.b64encode(bundled.pack_folder(folder / "helm-charts" / engine)).decode()}
            ended = api.ended(api.call("POST", "providers/anywhere/versions/", body)["id"], 120)
            assert ended["state"] == "succeeded", ended["error"]
            return True
    return False


@pytest.mark.timeout(SECONDS + 120)
@pytest.mark.images("prometheus")
@pytest.mark.parametrize("engine", [case(engine, area=AREAS.get(engine, "conformance")) for engine in ENGINES])
def test_a_bundled_engine_passes(aw, api, kubectl, monitoring, disks, power, index, jars, tmp_path, engine):
    has_previous = not IS_SHORT and publish_previous(api, engine, tmp_path)
    shutil.copy(CHARTS / engine / "Chart.yaml", tmp_path)
    folder = CHARTS / engine if os.environ.get("SAVE_RESULT") else tmp_path
    options = ("--node-command", power, "--pypi-mirror", index, *jars, "--publish", "--save", str(folder))
    ended, checks = run_suite(aw, kubectl, engine, *options)
    assert ended["state"] == "succeeded", ended["error"]
    assert [checks[name]["outcome"] for name in ALWAYS_CHECKED] == ["passed"] * len(ALWAYS_CHECKED)
    assert checks["full"]["detail"] == (volumes.SHARED if IS_KIND else "")
    assert checks["upgrade"]["detail"] == ("" if has_previous else errors.NO_PREVIOUS)
    assert checks["grow"]["detail"] == (errors.GROWTH_REFUSED if engine == "nats" else "")
    shown = aw.json("catalog", "show", engine)["conformance"]
    backups = "Configuration backup" if engine == "rabbitmq" else "Backup and restore"
    assert {"High availability", backups} <= set(shown["promises"])
    assert json.loads((folder / "conformance.json").read_text())["checks"] == list(checks.values())


@pytest.mark.timeout(SOAK_SECONDS + 120)
@pytest.mark.parametrize("engine", [case(engine, area=SOAK_AREAS.get(engine, f"{engine}-soak")) for engine in ENGINES])
def test_a_bundled_engine_survives_a_soak(aw, api, kubectl, disks, power, index, tmp_path, engine):
    """It has no `jars`: `kubectl drain` refuses the node of their pod, which has no controller."""
    seed = int(os.environ.get("SEED") or secrets.randbelow(10**6))
    count = int(os.environ.get("STEPS") or SOAK_STEPS.get(engine, 10))
    print(f"SEED={seed} STEPS={count}", flush=True)
    has_previous = not IS_SHORT and publish_previous(api, engine, tmp_path)
    options = ("--soak", str(count), "--seed", str(seed), "--node-command", power, "--pypi-mirror", index)
    ended = verify(aw, kubectl, engine, *options, seconds=SOAK_SECONDS)
    assert ended["state"] == "succeeded", ended["error"]
    (soak,) = ended["result"]["soak"]
    assert (soak["seed"], len(soak["steps"])) == (seed, count + 5)
    reasons = {step["detail"] for step in soak["steps"]} - {"", errors.SHARED_NODE}
    assert reasons == (set() if has_previous else {errors.NO_PREVIOUS})


@pytest.mark.release("mariadb-conformance")
@pytest.mark.parametrize(
    ("name", "flaw", "failing"),
    [("unreplicated", {"replicas": 3}, "install"), ("forgetful", {"export": "echo"}, "restore")],
)
def test_a_broken_package_fails(aw, api, kubectl, store, tmp_path, name, flaw, failing):
    publish(api, tally.archive(tmp_path, name, **flaw))
    ended, checks = run_suite(aw, kubectl, name, "--publish")
    assert ended["state"] == "failed"
    assert [check["name"] for check in checks.values() if check["outcome"] == "failed"] == [failing]
    assert checks[failing]["lost"] > 0
    assert aw.json("catalog", "show", name)["conformance"]["promises"] == []


@pytest.mark.timeout(900)
@pytest.mark.images("golang", "nats", "nats-box")
def test_the_tutorial_of_the_first_package_ends_with_a_badge(aw, kubeconfig, store, tmp_path):
    start, *steps = (commands.replace(" prod ", " real ") for commands in first_package.COMMANDS)
    aw.shell(start, tmp_path)
    first_package.edit(tmp_path / "courier")
    print(aw.shell(f"export KUBECONFIG={shlex.quote(kubeconfig)}\n{''.join(steps)}", tmp_path, seconds=840))
    assert aw.json("catalog", "show", "acme/courier")["conformance"]["promises"] == ["Backup and restore"]
