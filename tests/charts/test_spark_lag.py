"""The lag of a stream. The events have the keys that StreamingQueryListener.scala and progress.scala of Spark write."""

import runpy

import pytest

from tests.charts.chart import ROOT

Queries = runpy.run_path(str(ROOT / "spark-stream/files/lag.py"))["Queries"]


def event(minute, run="first", **more):
    return {"runId": run, "timestamp": f"1970-01-01T00:{minute:02}:00.000Z", **more}


def kafka(end, latest):
    return {
        "endOffset": {"clicks": {"0": end, "1": 7}},
        "latestOffset": {"clicks": {"1": 7, "0": latest}},
        "numInputRows": 100,
        "metrics": {"maxOffsetsBehindLatest": str(latest - end)},
    }


@pytest.fixture
def queries():
    started = Queries(300)
    started.record("started", event(0, name="clicks"))
    return started


def test_it_is_healthy_only_from_its_first_batch_until_it_stops(queries):
    assert queries.problem(1) == "The query clicks has not ended its first batch."
    queries.record("progress", event(0, sources=[kafka(100, 100)]))
    assert queries.problem(1) == ""
    queries.record("terminated", {"runId": "first", "exception": None})
    assert (queries.problem(1), queries.has_failed()) == ("No streaming query runs.", False)


def test_batches_that_leave_a_backlog_do_not_count_as_keeping_up(queries):
    queries.record("progress", event(1, sources=[kafka(100, 100)]))
    queries.record("progress", event(6, sources=[kafka(200, 950)]))
    assert (queries.problem(360), queries.report(361)) == ("", "clicks\tbehind\t301\t750\t200\n")
    assert "for over 300 s" in queries.problem(361)
    assert 'spark_stream_lag_records{query="clicks"} 750\n' in queries.metrics(361)
    queries.record("idle", event(9))
    assert queries.report(545) == "clicks\trunning\t5\t0\t200\n"


def test_a_failure_lasts_until_the_query_starts_again(queries):
    failure = {"runId": "first", "exception": "java.io.IOException"}
    queries.record("terminated", failure)
    assert queries.has_failed()
    queries.record("started", event(1, "second", name="clicks"))
    queries.record("terminated", failure)  # only the start is delivered at once
    assert not queries.has_failed()


def test_a_name_stays_one_cell_and_one_label(queries):
    queries.record("started", event(0, "other", name='a\t"b"\nä'))
    assert queries.report(2).startswith('a "b" ä\tstarting\t2\t\t0\n')
    assert 'spark_stream_lag_seconds{query="a \\"b\\" ä"} 2\n' in queries.metrics(2)
