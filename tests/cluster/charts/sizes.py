"""The values that minimize each chart's resource use, for any plan."""

from tests.cluster.charts import model_client, postgresql_client
from tests.cluster.charts.cassandra_client import CHEAP

TINY = {"cpu": "20m", "memory": "64Mi"}
JAVA = {"cpu": "150m", "memory": "1Gi"}
DISK = {"size": "1Gi"}
# The charts that only their own tests install.
NOT_ALONE = {
    "llm-server": "it needs a model of hundreds of megabytes",
    "mlflow": "it needs a database and an object store",
    "spark-stream": "it needs an object store",
    "table-store": "it needs a database, and its image has no stand-in",
}
LESS: dict[str, dict] = {
    "cassandra": CHEAP,
    "job": {"command": "echo done", "resources": {"cpu": "50m", "memory": "256Mi"}},
    "jupyter": {"resources": {"cpu": "50m", "memory": "512Mi"}, "persistence": DISK},
    "kafka": {
        "resources": {"cpu": "50m", "memory": "768Mi"},
        "persistence": DISK,
        "settings": {"jvmOptions": ["-XX:TieredStopAtLevel=1"]},
        "controller": {"resources": {"cpu": "50m", "memory": "512Mi"}, "persistence": DISK},
    },
    "mariadb": {"resources": {"cpu": "100m", "memory": "512Mi"}, "persistence": DISK},
    "model-server": {
        "modelName": model_client.MODEL,
        "models": [{"version": "2", "weight": 100, "claim": "trained", "path": "2/model.joblib"}],
        "example": model_client.REQUEST,
        "resources": {"cpu": "50m", "memory": "1Gi"},
        "router": {"resources": TINY},
        "autoscaling": {"maximum": 2},
    },
    "nats": {"resources": {"cpu": "20m", "memory": "128Mi"}, "persistence": DISK},
    "object-store": {
        "resources": {"cpu": "50m", "memory": "256Mi"},
        "persistence": DISK,
        **{part: {"resources": {"cpu": "20m", "memory": "256Mi"}} for part in ("volume", "filer", "etcd", "master")},
    },
    "monitoring": {"resources": {"cpu": "50m", "memory": "512Mi"}, "persistence": DISK},
    "postgresql": {key: postgresql_client.CHEAP[key] for key in ("resources", "persistence", "patroni")},
    "rabbitmq": {"resources": {"cpu": "250m", "memory": "512Mi"}, "persistence": DISK},
    "registry": {"resources": {"cpu": "20m", "memory": "128Mi"}, "persistence": DISK},
    "spark": {
        "workers": {"resources": JAVA, "scratch": "1Gi", "autoscaling": {"maximum": 3}},
        "connect": {"resources": JAVA},
        "master": {"resources": {"cpu": "100m", "memory": "384Mi"}},
    },
    "spark-job": {
        "driver": {"resources": {"cpu": "200m", "memory": "1Gi"}},
        "executors": {"resources": {"cpu": "200m", "memory": "1Gi"}, "scratch": "1Gi"},
    },
    "valkey": {
        "resources": {"cpu": "30m", "memory": "96Mi"},
        "proxy": {"resources": TINY},
        "persistence": DISK,
    },
    "webapp": {
        "resources": {"cpu": "50m", "memory": "128Mi"},
        "router": {"resources": {"cpu": "20m"}},
        "autoscaling": {"maximum": 3},
    },
}
