"""The long tests in slices of about ten minutes, each with the paths that it covers; owed.py runs them."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from posixpath import split

MINUTES = 25  # the time limit of a slice
UPGRADES = "tests/anywhere/launcher/test_upgrade.py"
CONTRACTS = (  # the long tests that every continuous run takes, unless a slice has a longer pattern for them
    UPGRADES,
    "tests/api/test_description.py",
    "tests/scripts/test_coverage.py",
)
CHARTS, PATH = "tests/cluster/charts/test_", "tests/cluster/path/test_"
TOO_LONG = (f"{PATH}package_alerts.py::test_panels_get_data_and_a_fault_fires_an_alert[spark-job]",)  # 20 minutes
# Images, by their folders; one that is built on another follows it.
COMMON_IMAGES = "kafka"  # many slices need it, and no other test does
MODELS = "mlserver mlserver-model"
FULL_PYTHON = "git buildpack-deps python-full"
MONITORING = "prometheus postgres-exporter haproxy maven"
NATS = "buildpack-deps golang nats nats-box nats-exporter"
LARGE = ("keycloak", "superset", "airflow")  # applications that take minutes to start
SPARK = "spark spark-connectors"
IMAGES = {"postgresql": "postgres patroni", "valkey": "valkey", "kafka": "kafka", "object-store": "seaweedfs"}
Paths = tuple[str, ...]


@dataclass(frozen=True)
class Slice:
    """Long tests whose IDs begin with one of `patterns`, in which `*` is any text; the longest pattern gets a test.

    `paths` are the starts of the source files that the tests cover. `images` are needed besides COMMON_IMAGES and
    those of every run, and `programs` on the PATH.
    """

    name: str
    patterns: Paths
    paths: Paths
    images: str = ""
    programs: str = ""

    @property
    def needs_cluster(self) -> bool:
        """Return whether the tests run on a cluster."""
        return self.patterns[0].startswith("tests/cluster/")

    def covers(self, file: str) -> bool:
        """Return whether a file is in its paths, or is one of its tests, a fixture beside them or of its images."""
        tests = tuple(pattern.partition("*")[0] for pattern in self.patterns)
        images = (f"tests/cluster/images/{image}/" for image in self.images.split())
        folder, name = split(file)
        is_fixture = not name.startswith("test_") and any(folder == split(test)[0] for test in tests)
        return not name.endswith(".md") and (is_fixture or file.startswith((*self.paths, *tests, *images)))


def charts(*files: str) -> Paths:
    """Return the patterns of files in tests/cluster/charts."""
    return tuple(CHARTS + file for file in files)


def path(*files: str) -> Paths:
    """Return the patterns of files in tests/cluster/path."""
    return tuple(PATH + file for file in files)


def plans(chart: str) -> Paths:
    """Return the patterns of one chart's cases in the tests that go through all charts."""
    return charts(*(f"{file}.py*[{chart}" for file in ("plans", "promises", "any_uid")))


def alerts(*packages: str) -> Paths:
    """Return the patterns of these packages' cases in the test of alerts."""
    return path(*(f"package_alerts.py*[{package}]" for package in packages))


def below(folder: str, names: str) -> Paths:
    """Return the paths of these folders and files in a folder."""
    return tuple(f"{folder}/{name}{'' if '.' in name else '/'}" for name in names.split())


def chart(names: str) -> Paths:
    """Return the paths of charts, with their library and their images among those of every run."""
    images = " ".join(IMAGES[name] for name in names.split() if name in IMAGES)
    return below("helm-charts", f"common kit {names}") + below("tests/cluster/images", images)


def app(names: str) -> Paths:
    """Return the paths of features of services."""
    return below("services", names)


def core(names: str) -> Paths:
    """Return the paths of operations of the core."""
    return below("services/core/operations", names)


def platform(names: str) -> Paths:
    """Return the paths of parts of the platform."""
    return below("platform/anywhere", names)


def conformance(engine: str, images: str) -> Slice:
    """Return the slice in which a bundled engine passes the conformance suite."""
    paths = app("verification") + chart(f"{engine} kit")
    return Slice(f"conformance-{engine}", path(f"conformance.py*[{engine}]"), paths, f"restic prometheus {images}")


SUCCESSION = app("core/actions/succession.py core/rules/carry.py") + core("checks/carry_check.py")
BACKUPS = app("backups core/extensions.py") + core("volumes procedures cluster_jobs.py uninstall.py") + SUCCESSION
MOVES = BACKUPS + app("moves") + core("children.py suspend.py")
STANDBYS = MOVES + app("standbys") + chart("postgresql")
KILLS = STANDBYS + app("healing rollouts") + platform("operations")
BUILDS = app("builds") + core("cluster_jobs.py") + chart("registry")
ALERTS = app("alerting") + platform("alerts")
DOWNTIME = app("watcher core/rules/roles.py core/rules/availability.py alerting/selectors/role_observations.py")
POSTGRESQL, VALKEY, KAFKA, CASSANDRA, STORE = map(chart, ("postgresql", "valkey", "kafka", "cassandra", "object-store"))
APPLICATIONS = ("catalog/rules/application.py", *chart("stacks webapp"), *app("backups/scratch_services.py"))
PROBED = ("postgresql", "valkey", "kafka", "cassandra", "object-store", "webapp")
PORTAL, PAGES = ("platform/", "catalog/", "services/", "requirements/run.txt"), ("frontend/",)

# Tests that data survives a restore, a move, a failover or an upgrade. They run before the others.
DATA_SAFETY = (
    Slice("moves", path("move"), MOVES, "restic cassandra"),
    Slice("backups", path("backups"), BACKUPS + chart("postgresql valkey jupyter"), "restic jupyter"),
    Slice("backup-archive", path("archive"), BACKUPS + POSTGRESQL),
    Slice("backup-bucket", path("strict_bucket"), BACKUPS + POSTGRESQL, "restic"),
    Slice("backup-moments", path("moments"), BACKUPS + POSTGRESQL),
    Slice("backup-rewrites", path("moments.py*valkey"), BACKUPS + VALKEY, "restic"),
    Slice("worst-day", path("worst_day"), BACKUPS + app("recovery adoption") + chart("postgresql valkey kafka"),
          "restic"),
    Slice("backup-hooks", path("backup_hooks"), BACKUPS + chart("object-store valkey"), "restic etcd"),
    Slice("backup-hooks-java", path("backup_hooks.py*cassandra", "backup_hooks.py*kafka"),
          BACKUPS + chart("cassandra kafka"), "restic cassandra"),
    Slice("path-standby", path("standby"), STANDBYS),
    Slice("kafka-standby", path("kafka_standby"), MOVES + app("standbys") + KAFKA),
    Slice("imports", path("import"), app("imports") + below("helm-charts", "postgresql/import valkey/import")),
    Slice("extensions", path("extensions"), POSTGRESQL, "postgis"),
    Slice("path-killed-operations", path("killed_operations"), KILLS, "restic"),
    Slice("practice-kills", ("tests/faults/",), KILLS),
    Slice("migrations", ("tests/catalog/test_identity.py", "tests/services/core/test_migrations.py",
                         "tests/services/pages/test_session_digests.py", "tests/anywhere/accounts/test_invitations.py"),
          ("catalog/migrations/", *app("core/migrations"), *platform("accounts/migrations"))),
    Slice("upgrades", (f"{UPGRADES}*[1e0dbc52", f"{UPGRADES}*[9e9de19f"), PORTAL),  # the oldest is in every run
    Slice("postgresql-major", path("major_upgrade"), POSTGRESQL + core("apply checks/upgrade_check.py")),
    Slice("postgresql-failures", charts("postgresql_survives"), POSTGRESQL, "postgres-earlier"),
    Slice("postgresql-failover", charts("postgresql_power", "postgresql_move", "one_namespace"), POSTGRESQL,
          "patroni pgbouncer"),
    Slice("postgresql-others", charts("postgresql", "table_store") + plans("postgresql"),
          chart("postgresql table-store"), "postgres-exporter"),
    Slice("path-rebuild", path("rebuild"), app("healing") + chart("postgresql object-store"), "etcd"),
    Slice("conformance", path("conformance"), app("verification"), "restic"),
    conformance("mariadb", "mariadb mysqld-exporter"),
    conformance("valkey", "haproxy"),
    conformance("rabbitmq", "rabbitmq"),
    conformance("nats", NATS),
    conformance("postgresql", "postgres-exporter"),
    conformance("kafka", "maven"),
    conformance("cassandra", "cassandra maven"),
    conformance("object-store", "etcd"),
    Slice("applications", path("applications"), APPLICATIONS, "restic mariadb gitea wordpress pgadmin"),
    Slice("applications-large", path(*(f"applications.py*[{one}]" for one in LARGE)), APPLICATIONS,
          f"restic {' '.join(LARGE)}"),
    Slice("application-changes", path("application_changes"), APPLICATIONS + MOVES + app("rollouts"), "restic gitea"),
    Slice("valkey-sentinels", charts("valkey_survives"), VALKEY, "haproxy"),
    Slice("kafka-failures", charts("kafka_survives", "kafka_secure"), KAFKA, "prometheus maven"),
    Slice("object-store-failures", charts("object_store_survives"), STORE, "etcd"),
    Slice("object-store-failover", charts("object_store_failover"), STORE, "etcd"),
    Slice("cassandra-failures", charts("cassandra_survives"), CASSANDRA, "cassandra"),
)  # fmt: skip
# Every long test begins with "tests/", so a new file is in a slice before anybody has placed it.
OTHERS = (
    Slice("portal", ("tests/",), (*PORTAL, "helm-charts/", "scripts/bootstrap/")),
    Slice("commands", ("tests/anywhere/cli/", "tests/browser/test_rollout.py"), platform("cli") + app("rollouts")),
    Slice("sets", ("tests/services/sets/",), app("sets policies moves standbys core/actions")),
    Slice("browser", ("tests/browser/",), PAGES),
    Slice("browser-pages", ("tests/browser/test_pages.py",), PAGES),
    Slice("sign-on", ("tests/browser/test_sign_on.py",), platform("signon accounts"), programs="java"),
    Slice("builds-network", ("tests/services/builds/test_company_network.py",), app("builds"),
          programs="crane npm go"),
    Slice("package", ("tests/package/",), ("setup.py", "pyproject.toml", "MANIFEST.in", "platform/pyproject.toml",
                                           "scripts/bootstrap/", *platform("launcher"))),
    Slice("wheels", ("tests/charts/test_wheels.py",), ("requirements/", "helm-charts/model-server/files/install.sh",
                                                       "helm-charts/postgresql/files/requirements.txt")),
    Slice("portal-chart", ("tests/cluster/portal/",), ("Dockerfile", "docker-compose.yml", "scripts/build-image",
                                                       "helm-charts/anywhere/", *platform("web"))),
    Slice("path-life", path("life"), app("core") + platform("helm")),
    Slice("path-others", ("tests/cluster/",), app("core watcher") + platform("helm kubernetes")),
    Slice("path-kills", path("faults", "replicas"), platform("operations gate") + core("apply release")),
    Slice("path-outages", path("outages"), app("watcher") + platform("kubernetes operations")),
    Slice("downtime", path("downtime"), DOWNTIME + POSTGRESQL + VALKEY, "patroni haproxy"),
    Slice("downtime-kafka", path("downtime.py*[kafka"), DOWNTIME + KAFKA),
    Slice("downtime-cassandra", path("downtime.py*[cassandra"), DOWNTIME + CASSANDRA, "cassandra"),
    Slice("downtime-object-store", path("downtime.py*[object-store"), DOWNTIME + STORE, "etcd"),
    Slice("full-volume", path("full_volume"), app("alerting watcher") + core("readiness volumes")),
    Slice("path-deploy", path("deploy"), BUILDS + chart("webapp"), "node golang kaniko"),
    Slice("builders", path("builders"), BUILDS, "java gradle ruby sshd"),
    Slice("daily-work", path("daily_work"), app("consoles runs") + chart("webapp") + platform("cli/apps"), "restic"),
    Slice("previews", path("previews"), app("projects environments previews"), "", "gitea"),
    Slice("builds-authority", path("deploy_company"), BUILDS),
    Slice("path-agent", path("agent", "hidden_cluster", "revocation"), platform("gate accounts"), "jupyter"),
    Slice("path-connect", path("browser", "join.py", "clusters"), platform("clusters")),
    Slice("path-probes", path("probe"),
          core("probing") + tuple(f"helm-charts/{name}/package.yaml" for name in PROBED), "cassandra etcd patroni"),
    Slice("access", path("access"), app("logins reports exposure") + POSTGRESQL + VALKEY, "pgbouncer haproxy"),
    Slice("rotation", path("rotation"), app("logins") + POSTGRESQL),
    Slice("reports", path("reports"), app("reports") + CASSANDRA + KAFKA + STORE, "cassandra"),
    Slice("path-verify", path("verify"), app("verification"), "restic"),
    Slice("path-kafka", path("kafka"), KAFKA + core("procedures")),
    Slice("path-clients", path("console", "forward"), app("consoles forwarding core/live"), "cassandra"),
    Slice("path-routes", path("gateway", "https", "monitoring", "apply"), chart("monitoring") + core("apply checks"),
          "prometheus", "traefik"),
    Slice("path-pages", path("service_pages"), app("pages"), f"jupyter spark {MODELS}"),
    Slice("path-data-stack", path("bundled_stacks"), chart("stacks spark spark-job") + core("stack.py"),
          f"cassandra {SPARK}"),
    Slice("path-notebook-stack", path("bundled_stacks.py*notebook_stack"), chart("stacks spark jupyter"),
          f"{SPARK} jupyter jupyter-pyspark"),
    Slice("path-autoscaling", path("autoscaling"), app("policies"), MODELS),
    Slice("path-healing", path("healing", "updates", "copies"), app("healing rollouts copies") + core("children.py")),
    Slice("path-packages", path("guided.py", "foreign_charts", "stack.py"),
          ("catalog/", *core("procedures stack.py children.py"))),
    Slice("sharing", path("sharing"), app("sharing"), "restic"),
    Slice("valkey-cluster", charts("valkey_cluster"), VALKEY, "haproxy"),
    Slice("valkey-others", charts("valkey", "valkey_cluster.py*loses_power"), VALKEY, "haproxy"),
    Slice("valkey-plans", plans("valkey"), VALKEY, "haproxy"),
    Slice("nats", charts("nats") + plans("nats"), chart("nats"), NATS),
    Slice("mariadb", charts("mariadb") + plans("mariadb"), chart("mariadb"), "mariadb mysqld-exporter"),
    Slice("kafka-apart", charts("kafka_apart"), KAFKA),
    Slice("kafka-others", charts("kafka") + plans("kafka"), KAFKA, "maven"),
    Slice("object-store-others", charts("object_store", "any_uid") + plans("object-store"), STORE, "etcd"),
    Slice("cassandra-nodes", charts("cassandra_grows"), CASSANDRA, "cassandra"),
    Slice("cassandra-plans", plans("cassandra"), CASSANDRA, "cassandra maven"),
    Slice("cassandra-others", charts("cassandra"), CASSANDRA, "cassandra maven"),
    Slice("spark-failures", charts("spark_survives"), chart("spark"), SPARK),
    Slice("spark-workers", charts("spark_plans"), chart("spark"), SPARK),
    Slice("spark-bound", charts("spark_bound"), chart("spark spark-job"), f"cassandra {SPARK}"),
    Slice("spark-others", charts("spark"), chart("spark"), SPARK),
    Slice("spark-plans", plans("spark") + charts("promises"), chart("spark spark-job"), "spark"),
    Slice("spark-job", charts("spark_job"), chart("spark-job"), SPARK),
    Slice("job", charts("job") + path("runs"), chart("job") + app("runs"), "pytorch tensorflow"),
    Slice("jupyter-failures", charts("jupyter_survives") + plans("jupyter"), chart("jupyter"),
          "jupyter jupyter-earlier"),
    Slice("jupyter-others", charts("jupyter"), chart("jupyter"), "jupyter spark jupyter-pyspark"),
    Slice("jupyter-launch", path("launch"), BUILDS + chart("jupyter job"), "jupyter"),
    Slice("model-server-mlflow", charts("model_server_mlflow"), chart("model-server"),
          f"prometheus model-runtime tensorflow {FULL_PYTHON}"),
    Slice("model-server-answers", ("tests/charts/test_model_server_answers.py",),
          ("helm-charts/model-server/files/", "tests/support/logged_models.py")),
    Slice("model-server-failures", charts("model_server_survives"), chart("model-server"),
          f"{MODELS} mlserver-earlier"),
    Slice("model-server-others", charts("model_server") + plans("model-server"), chart("model-server"),
          f"{MODELS} mlserver-runtimes"),
    Slice("model-promotion", path("promotion"), app("promotions approvals") + chart("model-server mlflow"),
          f"mlflow prometheus {FULL_PYTHON}"),
    Slice("logged-models", path("logged_models"), app("promotions") + chart("model-server mlflow"),
          f"mlflow {FULL_PYTHON}"),
    Slice("recommender", path("recommender"), chart("stacks job") + app("promotions"), f"mlflow {FULL_PYTHON}"),
    Slice("llm-server", charts("llm_server"), chart("llm-server"), "llama-cpp llm-weights"),
    Slice("mlflow", charts("mlflow"), chart("mlflow"), "mlflow"),
    Slice("monitoring", charts("monitoring") + plans("monitoring"), chart("monitoring") + app("metrics"), MONITORING),
    Slice("monitoring-notices", path("alerts"), ALERTS),
    Slice("monitoring-node", path("node_alert"), ALERTS + app("watcher")),
    Slice("monitoring-basic", path("package_alerts"),
          ALERTS + chart("monitoring postgresql valkey kafka object-store"), MONITORING),
    Slice("monitoring-java", alerts("cassandra", "spark"), chart("cassandra spark"),
          "prometheus cassandra spark maven"),
    Slice("monitoring-python", alerts("jupyter", "model-server"), chart("jupyter model-server"),
          f"prometheus jupyter {MODELS}"),
    Slice("webapp", charts("webapp"), chart("webapp"), "haproxy"),
    Slice("registry", charts("registry") + path("webapp", "sets"), chart("registry webapp") + app("sets"),
          "haproxy restic"),
)  # fmt: skip
SLICES = {one.name: one for one in (*DATA_SAFETY, *OTHERS)}


def matches(pattern: str, test: str) -> bool:
    """Return whether a test's ID begins with a slice's pattern."""
    return re.match(re.escape(pattern).replace(r"\*", ".*"), test) is not None


def slice_of(test: str, marks: Collection[str]) -> Slice | None:
    """Return the slice of a test by its ID and markers; None for one that every run takes, or that fits in no slice."""
    if test.startswith("tests/cluster/"):
        is_long = "slow" in marks or "portal" in marks or test.startswith(CHARTS)
    else:
        is_long = "long" in marks or test.startswith("tests/package/")
    if not is_long:
        return None
    owners: dict[str, Slice | None] = {pattern: one for one in SLICES.values() for pattern in one.patterns}
    owners |= dict.fromkeys((*CONTRACTS, *TOO_LONG))
    return owners[max((pattern for pattern in owners if matches(pattern, test)), key=len)]
