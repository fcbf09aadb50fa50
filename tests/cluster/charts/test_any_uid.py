"""What needs an object store also runs with user ids that the platform assigns; test_promises.py has the rest."""

from collections.abc import Callable

import pytest
from kubernetes import client

from tests.cluster.charts import postgresql_client
from tests.cluster.charts.assigned_ids import (
    ASSIGNED,
    assert_runs_with_assigned_ids,
    restart,
)
from tests.cluster.charts.release import SLOW, Release, eventually
from tests.cluster.charts.sizes import LESS
from tests.cluster.charts.spark_client import CONNECTORS

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql"), pytest.mark.usefixtures("assigned_ids", "lake")]
BOUND = {**ASSIGNED, "bindings": {"objectStore": "lake-binding"}}


def test_postgresql_stores_a_backup_with_platform_assigned_user_ids(release: Callable[[str, str], Release]) -> None:
    made = release("orders", "postgresql")
    made.bring_up({**postgresql_client.CHEAP, **BOUND, "replicas": 2, "backup": {"enabled": True}})
    answer = made.run(made.kubectl, "-n", made.namespace, "create", "job", "once", "--from=cronjob/orders-backup")
    assert answer.returncode == 0, answer.stderr
    batch = client.BatchV1Api(made.api.api_client)
    eventually(lambda: batch.read_namespaced_job_status("once", made.namespace).status.succeeded, "the backup", 300)
    output = made.execute("orders-0", "bash", "/etc/postgresql/conf/backup.sh", "list", container="postgresql")
    assert "MiB" in output
    assert_runs_with_assigned_ids(made)
    restart(made)
    assert_runs_with_assigned_ids(made)


@pytest.mark.alone
@pytest.mark.release("spark-jobs")
@pytest.mark.images("spark", "spark-connectors")
def test_spark_has_a_history_with_platform_assigned_user_ids(release: Callable[[str, str], Release]) -> None:
    spark = release("sums", "spark")
    history = {"enabled": True, "resources": {"cpu": "100m", "memory": "600Mi"}}
    spark.bring_up({**LESS["spark"], **CONNECTORS, **BOUND, "history": history}, seconds=SLOW)
    assert spark.pods("history")
    assert_runs_with_assigned_ids(spark)
