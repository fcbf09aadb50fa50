"""Tests of Valkey's snapshots: every key is restored into a server whose data has changed since."""

from collections.abc import Callable

import pytest
import redis

from tests.cluster.charts.release import Release
from tests.cluster.charts.valkey_client import login

pytestmark = [pytest.mark.cluster, pytest.mark.release("valkey")]
ODD = b'a "key" with\n \\ and \xff\x00'
SOON = 600  # seconds until a key expires


def raw(release: Release, **more: int) -> redis.Redis:
    """Return a client of the single server that does not decode responses."""
    return redis.Redis(host=release.pods()[0].status.pod_ip, socket_timeout=10, **login(release), **more)


def fill(store: redis.Redis) -> None:
    """Write keys of several kinds."""
    store.set(ODD, b"\x00\x01odd")
    store.set("session", "begun", ex=SOON)
    store.hset("basket", mapping={"apples": 3, "pears": 4})
    store.zadd("places", {"first": 1, "second": 2})
    for number in range(250):
        store.set(f"n:{number}", number)


@pytest.fixture(scope="module")
def single(release: Callable[[str, str], Release]) -> Release:
    """Return one server in the small plan, reachable from the test."""
    made = release("kept", "valkey")
    made.install({"networkPolicy": {"clients": "anywhere"}, "persistence": {"size": "1Gi"}})
    return made


def test_a_restore_without_a_snapshot_fails(single: Release) -> None:
    with pytest.raises(AssertionError, match="kept-0 has no snapshot"):
        single.procedure("restore")


def test_a_restore_brings_back_snapshot_keys_and_keeps_newer_keys(single: Release) -> None:
    fill(raw(single))
    raw(single, db=3).set("elsewhere", "in three")
    expires = raw(single).pexpiretime("session")
    assert "/data/snapshot.rdb" in single.procedure("backup")
    raw(single).flushall()
    raw(single).set("since", "new")
    raw(single).set("n:1", "changed")
    raw(single).bgsave()  # the server's own dump now differs from the snapshot
    single.delete_pod(grace=0)
    assert raw(single).dbsize() <= 2
    raw(single).mset({"since": "new", "n:1": "changed"})
    assert "255 keys of the snapshot" in single.procedure("restore")
    store = raw(single)
    assert store.get(ODD) == b"\x00\x01odd"
    assert store.get("since") == b"new" and store.get("n:1") == b"1"
    assert 0 < expires <= store.pexpiretime("session") < expires + 1000
    assert store.hgetall("basket") == {b"apples": b"3", b"pears": b"4"}
    assert store.zrange("places", 0, -1) == [b"first", b"second"]
    assert [int(store.get(f"n:{number}")) for number in range(250)] == list(range(250))
    assert raw(single, db=3).get("elsewhere") == b"in three"
    assert store.dbsize() == 255


def test_restored_keys_are_persisted(single: Release) -> None:
    assert raw(single).waitaof(1, 0, 5000)[0] == 1
    single.delete_pod(grace=0)
    assert raw(single).dbsize() == 255


def test_a_damaged_snapshot_is_not_restored(single: Release) -> None:
    single.execute("kept-0", "sh", "-c", "cp /data/snapshot.rdb /tmp/s && head -c 2000 /tmp/s >/data/snapshot.rdb")
    before = raw(single).dbsize()
    with pytest.raises(AssertionError, match=r"/data/snapshot.rdb is corrupt and was not read"):
        single.procedure("restore")
    assert raw(single).dbsize() == before


def test_a_restore_without_enough_memory_is_refused(single: Release) -> None:
    room = int(raw(single).info("memory")["maxmemory"])
    store = raw(single)
    for number in range(room // 3 // 100_000):
        store.set(f"large:{number}", bytes([number % 256]) * 100_000)
    single.procedure("backup")
    with pytest.raises(AssertionError, match=r"Set resources\.memory to \d+Mi or more"):
        single.procedure("restore")
    single.ready()
    assert raw(single).get("large:0") == bytes(100_000)
