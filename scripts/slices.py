"""The long tests in slices of about ten minutes; the continuous run takes one a day.

python -m scripts.slices        the slices in their order, each with its next date
python -m scripts.slices NAME   a slice's name, programs, images and need of a cluster, a line each; or `today` (UTC)
"""

from __future__ import annotations

import re
import sys
from collections.abc import Collection
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta

FIRST_DAY = date(2026, 12, 27)  # of the first slice in the first turn
MINUTES = 18  # the time limit of a slice, with which the continuous run stays under 55 minutes
CONTRACTS = (  # the long tests that every continuous run takes
    "tests/anywhere/launcher/test_upgrade.py",
    "tests/api/test_description.py",
    "tests/anywhere/cli/test_commands.py",
    "tests/scripts/test_coverage.py",
)
CHARTS, PATH = "tests/cluster/charts/test_", "tests/cluster/path/test_"
TOO_LONG = (f"{PATH}package_alerts.py::test_panels_get_data_and_a_fault_fires_an_alert[spark-job]",)  # 20 minutes
# Images, by their folders; one that is built on another follows it.
MODELS = "mlserver mlserver-model"
MONITORING = "prometheus postgres-exporter haproxy maven"


@dataclass(frozen=True)
class Slice:
    """Long tests whose IDs begin with one of `patterns`, in which `*` is any text; the longest pattern gets a test.

    `images` are needed besides those of every run, `programs` on the PATH.
    """

    name: str
    patterns: tuple[str, ...]
    images: str = ""
    programs: str = ""

    @property
    def needs_cluster(self) -> bool:
        """Return whether the tests run on a cluster."""
        return self.patterns[0].startswith("tests/cluster/")


def charts(*files: str) -> tuple[str, ...]:
    """Return the patterns of files in tests/cluster/charts."""
    return tuple(CHARTS + file for file in files)


def path(*files: str) -> tuple[str, ...]:
    """Return the patterns of files in tests/cluster/path."""
    return tuple(PATH + file for file in files)


def plans(chart: str) -> tuple[str, ...]:
    """Return the patterns of one chart's cases in the tests that go through all charts."""
    return charts(*(f"{file}.py*[{chart}" for file in ("plans", "promises", "any_uid")))


def alerts(*packages: str) -> tuple[str, ...]:
    """Return the patterns of these packages' cases in the test of alerts."""
    return path(*(f"package_alerts.py*[{package}]" for package in packages))


# Every long test begins with "tests/", so a new file is in a slice before anybody has placed it.
SUITES = (
    [
        Slice("browser", ("tests/browser/",)),
        Slice("browser-pages", ("tests/browser/test_pages.py",)),
        Slice("sign-on", ("tests/browser/test_sign_on.py",), programs="openjdk"),
    ],
    [Slice("portal", ("tests/",)), Slice("commands", ("tests/anywhere/cli/", "tests/browser/test_rollout.py"))],
    [
        Slice("valkey-sentinels", charts("valkey_survives"), "haproxy"),
        Slice("valkey-cluster", charts("valkey_cluster"), "haproxy"),
        Slice("valkey-others", charts("valkey", "valkey_cluster.py*loses_power"), "haproxy"),
        Slice("valkey-plans", plans("valkey"), "haproxy"),
    ],
    [
        Slice("path-deploy", path("deploy"), "git crane node golang kaniko registry nginx nginx-later"),
        Slice("path-life", path("life")),
        Slice("path-kills", path("faults", "replicas")),
        Slice("path-others", ("tests/cluster/",)),
        Slice("path-agent", path("agent", "hidden_cluster", "revocation"), "jupyter"),
        Slice("path-outages", path("outages")),
        Slice("path-kafka", path("kafka")),
        Slice("path-clients", path("console", "forward"), "cassandra"),
        Slice("path-routes", path("gateway", "https", "monitoring", "apply"), "prometheus", "traefik"),
        Slice("path-pages", path("service_pages"), f"jupyter spark {MODELS}"),
        Slice("path-data-stack", path("bundled_stacks"), "cassandra spark spark-connectors"),
        Slice(
            "path-notebook-stack",
            path("bundled_stacks.py*notebook_stack"),
            "spark spark-connectors jupyter jupyter-pyspark",
        ),
    ],
    [
        Slice("backups", path("backups"), "restic jupyter"),
        Slice("backup-hooks", path("backup_hooks"), "restic cassandra etcd"),
        Slice("backup-archive", path("archive")),
        Slice("moves", path("move"), "restic cassandra"),
        Slice("sharing", path("sharing"), "restic"),
    ],
    [
        Slice("postgresql-failures", charts("postgresql_survives"), "postgres-earlier"),
        Slice("postgresql-failover", charts("postgresql_power", "postgresql_move", "one_namespace")),
        Slice("postgresql-others", (*charts("postgresql", "table_store"), *plans("postgresql")), "postgres-exporter"),
        Slice("postgresql-major", path("major_upgrade")),
    ],
    [
        Slice("kafka-apart", charts("kafka_apart")),
        Slice("kafka-failures", charts("kafka_survives", "kafka_secure"), "prometheus maven"),
        Slice("kafka-others", (*charts("kafka"), *plans("kafka")), "maven"),
    ],
    [
        Slice("object-store-failures", charts("object_store_survives"), "etcd"),
        Slice("object-store-others", (*charts("object_store", "any_uid"), *plans("object-store")), "etcd"),
        Slice("object-store-failover", charts("object_store_failover"), "etcd"),
        Slice("path-rebuild", path("rebuild"), "etcd"),
    ],
    [
        Slice("cassandra-failures", charts("cassandra_survives"), "cassandra"),
        Slice("cassandra-nodes", charts("cassandra_grows", "cassandra_power"), "cassandra"),
        Slice("cassandra-plans", plans("cassandra"), "cassandra maven"),
        Slice("cassandra-others", charts("cassandra"), "cassandra maven"),
    ],
    [
        Slice("spark-failures", charts("spark_survives"), "spark spark-connectors"),
        Slice("spark-workers", charts("spark_plans"), "spark spark-connectors"),
        Slice("spark-bound", charts("spark_bound"), "cassandra spark spark-connectors"),
        Slice("spark-others", charts("spark"), "spark spark-connectors"),
        Slice("spark-plans", (*plans("spark"), *charts("promises")), "spark"),
        Slice("spark-job", charts("spark_job"), "spark spark-connectors"),
        Slice("job", (*charts("job"), *path("runs")), "pytorch tensorflow"),
    ],
    [
        Slice("jupyter-failures", (*charts("jupyter_survives"), *plans("jupyter")), "jupyter jupyter-earlier"),
        Slice("jupyter-others", charts("jupyter"), "jupyter spark jupyter-pyspark"),
        Slice("jupyter-launch", path("launch"), "jupyter git crane registry"),
    ],
    [
        Slice("model-server-mlflow", charts("model_server_mlflow"), "prometheus model-runtime tensorflow"),
        Slice("recommender", path("recommender"), "git crane registry mlflow"),
        Slice("llm-server", charts("llm_server"), "llama-cpp llm-weights"),
        Slice("model-server-failures", charts("model_server_survives"), f"{MODELS} mlserver-earlier"),
        Slice("mlflow", charts("mlflow"), "mlflow"),
        Slice("model-promotion", path("promotion"), "mlflow prometheus registry git crane nginx nginx-later"),
        Slice("model-server-others", (*charts("model_server"), *plans("model-server")), f"{MODELS} mlserver-runtimes"),
    ],
    [
        Slice("monitoring", (*charts("monitoring"), *plans("monitoring")), MONITORING),
        Slice("monitoring-notices", path("alerts")),
        Slice("monitoring-node", path("node_alert")),
        Slice("monitoring-basic", path("package_alerts"), MONITORING),
        Slice("monitoring-java", alerts("cassandra", "spark"), "prometheus cassandra spark maven"),
        Slice("monitoring-python", alerts("jupyter", "model-server"), f"prometheus jupyter {MODELS}"),
    ],
    [
        Slice("webapp", charts("webapp"), "python haproxy"),
        Slice("registry", (*charts("registry"), *path("webapp", "sets")), "python haproxy restic registry"),
    ],
    [Slice("package", ("tests/package/",)), Slice("portal-chart", ("tests/cluster/portal/",))],
    [
        Slice("path-autoscaling", path("autoscaling"), MODELS),
        Slice("path-healing", path("healing", "updates", "copies")),
        Slice("path-connect", path("browser_clusters", "join.py", "clusters")),
        Slice("path-packages", path("guided.py", "foreign_charts", "stack.py")),
        Slice("path-standby", path("standby")),
        Slice("path-killed-operations", path("killed_operations"), "restic"),
        Slice("practice-kills", ("tests/faults/",)),
    ],
)
# Each suite is spread evenly over the turn, so that neighbouring days take different ones.
_PLACES = {one: place / len(suite) for suite in SUITES for place, one in enumerate(suite)}
TURN = sorted(_PLACES, key=_PLACES.__getitem__)
SLICES = {one.name: one for one in TURN}


def matches(pattern: str, test: str) -> bool:
    """Return whether a test's ID begins with a slice's pattern."""
    return re.match(re.escape(pattern).replace(r"\*", ".*"), test) is not None


def slice_of(test: str, marks: Collection[str]) -> Slice | None:
    """Return the slice of a test by its ID and markers; None for one that every run takes, or that fits in no slice."""
    if test.startswith("tests/cluster/"):
        is_long = "slow" in marks or "portal" in marks
    else:
        is_long = "long" in marks or test.startswith("tests/package/")
    if not is_long or test.startswith((*CONTRACTS, *TOO_LONG)):
        return None
    owners = {pattern: one for one in TURN for pattern in one.patterns if matches(pattern, test)}
    return owners[max(owners, key=len)]


def slice_on(day: date) -> Slice:
    """Return the slice that the continuous run takes on a day."""
    return TURN[(day - FIRST_DAY).days % len(TURN)]


def main(arguments: list[str]) -> int:
    """Print the turn from today on, or what one slice needs."""
    today = datetime.now(UTC).date()
    if not arguments:
        for day in (today + timedelta(days) for days in range(len(TURN))):
            print(day, slice_on(day).name)
        return 0
    one = slice_on(today) if arguments[0] == "today" else SLICES.get(arguments[0])
    if one is None:
        print(f"There is no slice {arguments[0]}. There are: {', '.join(sorted(SLICES))}.", file=sys.stderr)
        return 2
    print(one.name, one.programs, one.images, "cluster" if one.needs_cluster else "", sep="\n")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
