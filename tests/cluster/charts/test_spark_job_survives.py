"""A Spark job survives a killed or evicted driver, a lost executor and a node without power. Takes minutes.

$ANYWHERE_CLUSTER_TOOL is a command that cuts the power of a machine and brings it back: TOOL node off|on NAME.
"""

import contextlib
import json
import time
from collections.abc import Callable

import pytest
from kubernetes import client

from tests.cluster.charts.release import SLOW, Release, eventually
from tests.cluster.charts.spark_jobs import SMALL, finished, log

pytestmark = [pytest.mark.cluster, pytest.mark.release("spark-jobs"), pytest.mark.images("spark")]
# Thirty tasks, one a second, whose results stay on the executors until all are done; prints their count and sum.
LONG = """
import time

from pyspark.sql import SparkSession


def slowly(numbers):
    time.sleep(executors)
    return [(number % 3, (1, number)) for number in numbers]


print("BEGIN", flush=True)
context = SparkSession.builder.getOrCreate().sparkContext
executors = int(context.getConf().get("spark.executor.instances"))
numbers = context.range(0, 30_000, numSlices=30).mapPartitions(slowly)
found = numbers.reduceByKey(lambda one, two: (one[0] + two[0], one[1] + two[1]), 3).collect()
print("SUMS", len(found), sum(count for _, (count, _) in found), sum(total for _, (_, total) in found), flush=True)
"""
RIGHT = "SUMS 3 30000 449985000"


def started(release: Callable[[str, str], Release], name: str, executors: int = 1, **values: object) -> Release:
    """Return a job that runs the long program."""
    job = release(name, "spark-job")
    sized = {**SMALL["executors"], "number": executors}
    answer = job.apply({**SMALL, "executors": sized, "main": {"text": LONG}, **values})
    assert answer.returncode == 0, answer.stderr
    return job


def done(job: Release) -> int:
    """Return the number of finished tasks, or 0 while it is unknown."""
    if not any(pod.status.pod_ip for pod in job.pods("driver")):
        return 0
    with contextlib.suppress(OSError, IndexError, ValueError, TypeError):
        applications = json.loads(job.numbers("driver", 4040, "/api/v1/applications"))
        where = f"/api/v1/applications/{applications[0]['id']}/jobs"
        return sum(each["numCompletedTasks"] for each in json.loads(job.numbers("driver", 4040, where)))
    return 0


def in_the_middle(job: Release, tasks: int = 5) -> None:
    """Wait until some tasks are done and most are not."""
    number = eventually(lambda: (found := done(job)) >= tasks and found, "some tasks are done", SLOW)
    assert number < 25, "too late"


def jobs(job: Release) -> list[client.V1Job]:
    """Return the existing Jobs of a release."""
    batch = client.BatchV1Api(job.api.api_client)
    return batch.list_namespaced_job(job.namespace, label_selector=f"app.kubernetes.io/instance={job.name}").items


def driver_logs(job: Release) -> str:
    """Return the logs of all drivers; empty while a driver is starting."""
    with contextlib.suppress(client.ApiException):
        return log(job)
    return ""


def kill(job: Release, pod: str) -> None:
    """Delete a pod without a grace period."""
    job.api.delete_namespaced_pod(pod, job.namespace, grace_period_seconds=0)


def test_a_finished_job_is_deleted_after_its_ttl_and_the_next_change_reruns_it(
    release: Callable[[str, str], Release],
) -> None:
    job = release("brief", "spark-job")
    values = {**SMALL, "main": {"text": "print('done')\n"}, "keepSeconds": 15}
    assert job.apply(values).returncode == 0
    ended = finished(job)
    assert ended.status.succeeded == 1, log(job)
    assert log(job).strip().endswith("done")
    eventually(lambda: not jobs(job) and not job.pods("driver"), "job and pod are gone", 120)
    assert time.time() - ended.status.completion_time.timestamp() >= 15
    assert job.apply(values).returncode == 0
    assert finished(job).metadata.uid != ended.metadata.uid


@pytest.mark.alone
def test_a_killed_driver_costs_a_retry_and_a_killed_executor_none(release: Callable[[str, str], Release]) -> None:
    job = started(release, "killed", retries=1)
    in_the_middle(job)
    metrics = job.numbers("driver", 4040, "/metrics/prometheus/")
    first = job.pods("driver")[0].metadata
    kill(job, first.name)
    assert not job.without_numbers(metrics)
    eventually(lambda: first.uid not in {pod.metadata.uid for pod in job.pods("driver")}, "the first driver is gone")

    in_the_middle(job)
    (old,) = (pod.metadata for pod in job.staying("executor") if pod.metadata.owner_references[0].uid != first.uid)
    kill(job, old.name)
    eventually(lambda: {pod.metadata.uid for pod in job.staying("executor")} - {old.uid}, "another executor", SLOW)
    over = finished(job)
    assert (over.status.succeeded, over.status.failed) == (1, 1), log(job)
    assert log(job).count(RIGHT) == 1
    eventually(lambda: not job.pods("executor"), "the executors are gone, those of the first driver as well", 120)


def test_a_driver_that_is_evicted_costs_no_retry(release: Callable[[str, str], Release]) -> None:
    job = release("evicted", "spark-job")
    text = "import time\nprint('BEGIN', flush=True)\ntime.sleep(20)\nprint('done')\n"
    assert job.apply({**SMALL, "main": {"text": text}, "retries": 0}).returncode == 0
    eventually(lambda: "BEGIN" in driver_logs(job), "the program runs", SLOW)
    old = job.pods("driver")[0].metadata
    body = client.V1Eviction(metadata=client.V1ObjectMeta(name=old.name))
    job.api.create_namespaced_pod_eviction(old.name, job.namespace, body)
    over = finished(job)
    assert (over.status.succeeded, over.status.failed) == (1, None), log(job)
    assert old.uid not in {pod.metadata.uid for pod in job.pods("driver")}
    assert "done" in log(job)


@pytest.mark.alone
def test_a_job_succeeds_when_an_executors_machine_loses_power(
    release: Callable[[str, str], Release], power: Callable[[str, str], None]
) -> None:
    job = started(release, "power", executors=2, retries=0)
    home = eventually(lambda: job.pods("driver") and job.pods("driver")[0].spec.node_name, "the driver has a place")
    with job.closed(home):
        eventually(lambda: len(job.places("executor") - {None}) == 2, "the executors are on two machines", SLOW)
    in_the_middle(job)
    lost = min(job.places("executor") - {home})
    power("off", lost)
    try:
        over = finished(job)
        assert (over.status.succeeded, over.status.failed) == (1, None), log(job)
        assert RIGHT in log(job)
    finally:
        power("on", lost)
    eventually(lambda: not job.pods("executor"), "the executors are gone", 300)
