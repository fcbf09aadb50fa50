"""Tests of the order and rate at which the watcher starts requests."""

import asyncio
import time
from unittest.mock import AsyncMock, Mock
from uuid import uuid4

import pytest

from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import Unreachable
from services.watcher import cluster
from services.watcher.intervals import Intervals
from services.watcher.pacer import FEW, SLOW_SECONDS, Pacer, is_overloaded


def test_a_loop_with_long_iterations_is_overloaded():
    async def main():
        check = asyncio.create_task(is_overloaded())
        while not check.done():
            time.sleep(SLOW_SECONDS)
            await asyncio.sleep(0)
        return check.result()

    assert asyncio.run(main())


@pytest.mark.parametrize(
    ("overloaded", "cause", "probes"),
    [(False, TimeoutError(), 2), (True, TimeoutError(), 8), (True, ConnectionRefusedError(), 2)],
)
def test_an_overloaded_watcher_probes_longer_before_it_blames_the_cluster(monkeypatch, overloaded, cause, probes):
    monkeypatch.setattr(cluster, "is_overloaded", AsyncMock(return_value=overloaded))
    error = Unreachable("No answer.")
    error.__cause__ = cause
    stream = Mock(get=AsyncMock(side_effect=error))
    access = ClusterAccess("https://cluster.example")
    watch = cluster.ClusterWatch(uuid4(), access, Mock(), Pacer(), intervals=Intervals(probe_retry=0))
    with pytest.raises(Unreachable):
        asyncio.run(watch._probe(stream))
    assert stream.get.await_count == probes


def test_requests_start_in_order_with_other_work_between_them_though_none_is_answered():
    seen = []

    async def request(pacer, number):
        await pacer.wait()
        seen.append(number)
        asyncio.get_running_loop().call_soon(seen.append, "probe")
        await asyncio.Event().wait()

    async def main():
        pacer = Pacer()
        requests = [asyncio.create_task(request(pacer, number)) for number in range(3 * FEW)]
        await asyncio.sleep(0)
        for task in requests[: 2 * FEW - 1]:  # their clusters went to another watcher
            task.cancel()
        await asyncio.wait_for(pacer.drain(), 30)

    asyncio.run(main())
    assert seen == [entry for number in range(2 * FEW - 1, 3 * FEW) for entry in (number, "probe")]
