"""Our packages, each paired with a third-party chart that runs the same number of the same servers.

Few charts of JupyterLab, Spark and MLServer work without an image or an operator of their own, and those have another
topology or delay their first probe. So these packages also have a plain peer: our image with nothing but the server's
command and a readiness probe of Kubernetes' defaults. No chart of a Spark job that needs no operator is known to us.
"""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from typing import Any

from tests.support.charts import deployment

SPARK = "docker.io/apache/spark:4.1.4"
SPARK_CLASS = ["/opt/spark/bin/spark-class"]
MASTER = "spark://peer-master:7077"
MODEL = {"registry": "docker.io", "repository": "anywhere/plane", "tag": "1"}  # of tests/cluster/images
PLANE = "/models/plane/model.joblib"
MODEL_READY = "/v2/models/plane/ready"
MLSERVER = {
    "MLSERVER_MODEL_NAME": "plane", "MLSERVER_MODEL_URI": PLANE, "MLSERVER_PARALLEL_WORKERS": "0",
    "MLSERVER_MODEL_IMPLEMENTATION": "mlserver_sklearn.SKLearnModel",
}  # fmt: skip


@dataclass(frozen=True)
class Pair:
    """A package and its peer: the name of a chart in $ANYWHERE_PEER_CHARTS, or the templates of a plain one."""

    package: str
    peer: str | dict[str, str]
    values: dict[str, Any] = field(default_factory=dict)
    peer_values: dict[str, str] = field(default_factory=dict)
    namespace: str = ""  # the only namespace that the package can run in
    plan: str = "small"
    # Where the peer lacks a server of ours: the workloads that both have. The rest still starts beside them.
    compared: tuple[str, ...] = ()


def _server(part: str, image: str, port: int, **container: Any) -> str:
    """Return a Deployment that is ready when its port is open, and a Service for that port."""
    name = f"{{{{ .Release.Name }}}}-{part}"
    workload = deployment({"image": image, "readinessProbe": {"tcpSocket": {"port": port}}, **container})
    service = {
        "apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
        "spec": {"selector": {"app": name}, "ports": [{"port": port}], "publishNotReadyAddresses": True},
    }  # fmt: skip
    return f"{workload.replace('{{ .Release.Name }}', name)}\n---\n{json.dumps(service)}"


def _environment(**values: str) -> list[dict[str, Any]]:
    address = {"name": "POD_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}}
    return [address, *({"name": name, "value": value} for name, value in values.items())]


PLAIN_SPARK = {
    "master.yaml": _server(
        "master", SPARK, 7077, command=[*SPARK_CLASS, "org.apache.spark.deploy.master.Master"]
    ),
    "worker.yaml": _server(
        "worker", SPARK, 8081, command=[*SPARK_CLASS, "org.apache.spark.deploy.worker.Worker", MASTER, "-c", "2"]
    ),
    "connect.yaml": _server(
        "connect", SPARK, 15002, env=_environment(),
        command=[
            "/opt/spark/bin/spark-submit", "--class", "org.apache.spark.sql.connect.service.SparkConnectServer",
            "--master", MASTER, "--conf", "spark.driver.host=$(POD_IP)", "spark-internal",
        ],
    ),
}  # fmt: skip
PLAIN_MODEL = {
    "model.yaml": _server(
        "model", "{registry}/{repository}:{tag}".format(**MODEL), 8080,
        env=_environment(**MLSERVER), readinessProbe={"httpGet": {"port": 8080, "path": MODEL_READY}},
    ),
    "router.yaml": _server("router", "docker.io/nginxinc/nginx-unprivileged:1.30.6", 8080),
}  # fmt: skip
PROGRAM = """from pyspark.sql import SparkSession
print(SparkSession.builder.getOrCreate().range(1_000_000).selectExpr("sum(id)").first()[0])"""
SUBMIT = (
    'echo "$PROGRAM" >/tmp/main.py && /opt/spark/bin/spark-submit --master k8s://https://kubernetes.default.svc '
    f"--conf spark.kubernetes.container.image={SPARK} "
    "--conf spark.driver.host=$(POD_IP) --conf spark.executor.instances=1 "
    "--conf spark.kubernetes.namespace={{ .Release.Namespace }} --conf spark.kubernetes.executor.request.cores=250m "
    "--conf spark.authenticate=true --conf spark.network.crypto.enabled=true /tmp/main.py"  # as in our package
)
DRIVER = {"name": "driver", "image": SPARK, "env": _environment(PROGRAM=PROGRAM), "command": ["sh", "-c", SUBMIT]}
PLAIN_SPARK_JOB = {
    "permissions.yaml": json.dumps({
        "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"name": "driver"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "edit"},
        "subjects": [{"kind": "ServiceAccount", "name": "default"}],
    }),
    "job.yaml": json.dumps({
        "apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "driver"},
        "spec": {"backoffLimit": 0, "template": {"spec": {"restartPolicy": "Never", "containers": [DRIVER]}}},
    }),
}  # fmt: skip
PLAIN_JUPYTER = {"lab.yaml": _server("lab", "quay.io/jupyter/minimal-notebook:2026-10-05", 8888)}
SEAWEEDFS = {
    "image.tag": "4.48", "allInOne.enabled": "true", "allInOne.s3.enabled": "true",
    "allInOne.data.type": "persistentVolumeClaim",
    **dict.fromkeys(("master.enabled", "volume.enabled", "filer.enabled"), "false"),
}  # fmt: skip
PROMETHEUS_PARTS = ("alertmanager", "kube-state-metrics", "prometheus-node-exporter", "prometheus-pushgateway")
PROMETHEUS = {
    "server.image.tag": "v3.5.3",
    **{f"{part}.enabled": "false" for part in (*PROMETHEUS_PARTS, "configmapReload.prometheus")},
}
JUPYTERLAB = {
    "image.repository": "quay.io/jupyter/minimal-notebook", "image.tag": "2026-10-05",
    "image.pullPolicy": "IfNotPresent", "serviceAccount.name": "default", "password": "bench",
    "storage.mountPath": "/home/jovyan",
    **dict.fromkeys(("serviceAccount.sudoEnabled", "service.openshiftRoute.enabled", "storage.enabled"), "false"),
}  # fmt: skip
SPARK_STANDALONE = {
    **{f"{part}.image.repository": SPARK.partition(":")[0] for part in ("master", "worker")},
    **{f"{part}.image.tag": SPARK.partition(":")[2] for part in ("master", "worker")},
    "worker.replicas": "1", "airflow.enabled": "false",
}  # fmt: skip
APPLICATION = {
    "applicationName": "peer", "deployment.image.repository": "{registry}/{repository}:{tag}".format(**MODEL),
    **{f"deployment.env.{name}.value": value for name, value in MLSERVER.items()},
    "deployment.containerSecurityContext.readOnlyRootFilesystem": "false", "deployment.readinessProbe.enabled": "true",
    "deployment.readinessProbe.httpGet.path": MODEL_READY, "deployment.readinessProbe.httpGet.port": "8080",
}  # fmt: skip
RABBITMQ = {"image.tag": "4.3.6-management", "initContainer.image.tag": "1.38.0"}
NATS = {
    "container.image.tag": "2.15.1-alpine", "config.jetstream.enabled": "true", "reloader.enabled": "false",
    "natsBox.enabled": "false",
}  # fmt: skip
ONE_MODEL = {"models": [{"version": "1", "weight": 100, "image": MODEL, "path": PLANE}]}

PAIRS = (
    Pair("kafka", "kafka", {"replicas": 3}, {"replicaCount": "3", "image.tag": "4.3.1"}),
    # The peer has no separate controllers: each of its six servers is both broker and controller.
    Pair("kafka", "kafka", {}, {"replicaCount": "6", "image.tag": "4.3.1"}, plan="standard"),
    Pair("postgresql", "postgres", {}, {"image.tag": "18.6"}),
    Pair("valkey", "valkey", {}, {"image.tag": "9.1.2"}),
    Pair("mariadb", "mariadb", {}, {"image.tag": "11.8"}),  # the peer needs the official image's entrypoint
    Pair("rabbitmq", "rabbitmq", {}, RABBITMQ),
    Pair("nats", "nats", {}, NATS),
    Pair("object-store", "seaweedfs", {}, SEAWEEDFS),
    Pair("jupyter", PLAIN_JUPYTER),
    Pair("jupyter", "jupyterlab", {}, JUPYTERLAB),
    Pair("model-server", PLAIN_MODEL, ONE_MODEL),
    Pair("model-server", "application", ONE_MODEL, APPLICATION),  # the peer has no router
    Pair("spark", PLAIN_SPARK),
    # The peer has no Spark Connect; the plain one has.
    Pair("spark", "spark-standalone", {}, SPARK_STANDALONE, compared=("statefulset/master", "deployment/worker")),
    Pair("spark-job", PLAIN_SPARK_JOB),
    Pair("monitoring", "prometheus", {}, PROMETHEUS, namespace="monitoring"),
    Pair("cassandra", "cassandra", {}, {"image.tag": "5.0.9", "config.cluster_size": "1", "config.seed_size": "1"}),
)
