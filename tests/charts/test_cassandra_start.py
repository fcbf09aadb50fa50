"""Tests of a Cassandra node's start script: its seeds, its rack, and what a power cut leaves."""

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from tests.charts.chart import ROOT, Chart, of_kind

pytestmark = pytest.mark.ci

SCRIPT = ROOT / "cassandra/files/start.sh"
FOLDERS = ("/settings", "/etc/cassandra", "/var/lib/cassandra")


@pytest.fixture
def start(tmp_path: Path) -> Callable[..., dict[str, str]]:
    """Return a function that starts a node in temporary folders with a stub server and returns its configuration."""
    script = SCRIPT.read_text()
    for folder in FOLDERS:
        (tmp_path / folder[1:]).mkdir(parents=True)
        script = script.replace(folder, f"{tmp_path}{folder}")
    (tmp_path / "settings/cassandra.yaml").write_text("cluster_name: rows\nnum_tokens: 16\n")
    (tmp_path / "settings/nodes").write_text("1")
    (tmp_path / "settings/logback.xml").write_text("")
    (tmp_path / "cassandra").write_text('#!/bin/bash\necho "$JVM_EXTRA_OPTS" >"$CASSANDRA_CONF/options"\n')
    (tmp_path / "cassandra").chmod(0o755)
    data = tmp_path / "var/lib/cassandra"

    def run(ordinal: int, joined: bool, racks: int = 1, zone: str = "", is_alone: bool = False) -> dict[str, str]:
        if joined:
            (data / "joined").touch()
        else:  # normally the other nodes are asked whether a ring exists; here that is known
            assert "[ -e $data/joined ] || enter" in script.replace(str(tmp_path), "")
        text = script if joined or is_alone else script.replace("[ -e $data/joined ] || enter", ":")
        environment = {
            "PATH": f"{tmp_path}:/usr/bin:/bin", "HOSTNAME": f"rows-{ordinal}", "DOMAIN": "rows-headless",
            "RACKS": str(racks), "ZONE": zone, "DATACENTER": "here", "POD_IP": "192.0.2.9",
            "CPUS": "3", "MEBIBYTES": "2048",
            "CASSANDRA_CONF": f"{tmp_path}/conf", "CASSANDRA_LOG_DIR": f"{tmp_path}/logs",
        }  # fmt: skip
        answer = subprocess.run(
            ["bash", "-c", text], env=environment, capture_output=True, text=True, timeout=20, check=False
        )
        if answer.returncode:
            return {"refused": answer.stderr}
        return {file.name: file.read_text() for file in (tmp_path / "conf").iterdir()}

    return run


@pytest.mark.parametrize(
    ("ordinal", "joined", "seeds"),
    [
        (0, True, "rows-0.rows-headless,rows-1.rows-headless,rows-2.rows-headless"),
        (5, True, "rows-0.rows-headless,rows-1.rows-headless,rows-2.rows-headless"),
        (5, False, "rows-0.rows-headless,rows-1.rows-headless,rows-2.rows-headless"),
        (1, False, "rows-0.rows-headless,rows-2.rows-headless"),  # a seed would join without its data
    ],
)
def test_the_first_three_nodes_are_the_seeds(start: Callable, ordinal: int, joined: bool, seeds: str) -> None:
    assert f'seeds: "{seeds}"' in start(ordinal, joined)["cassandra.yaml"]


def test_only_the_founding_node_skips_the_gossip_wait_and_only_on_its_first_start(start: Callable) -> None:
    joining = start(1, False)
    founding = start(0, False, is_alone=True)
    tokens = {int(token) for token in yaml.safe_load(founding["cassandra.yaml"])["initial_token"].split(",")}
    assert len(tokens) == 16 and all(-(2**63) <= token < 2**63 for token in tokens)
    assert "skip_wait_for_gossip_to_settle" in founding["options"]
    for other in (joining, start(0, False, is_alone=True)):
        assert "initial_token" not in other["cassandra.yaml"] and "skip_wait" not in other["options"]


def test_direct_memory_and_gc_threads_follow_the_container_and_not_the_machine(start: Callable) -> None:
    sizes = ["-XX:MaxDirectMemorySize=512M", "-XX:ParallelGCThreads=3", "-XX:ConcGCThreads=3"]
    assert start(0, True)["options"].split()[:3] == sizes


def test_a_zone_is_a_rack_and_a_node_keeps_the_one_it_had(start: Callable) -> None:
    assert "rack=rack1" in start(0, True, zone="east")["cassandra-rackdc.properties"]
    assert "1.35" in start(0, True, racks=3)["refused"]
    assert "rack=east" in start(0, True, racks=3, zone="east")["cassandra-rackdc.properties"]
    assert "rack=east" in start(0, True, racks=3, zone="west")["cassandra-rackdc.properties"]


def test_only_commit_log_segments_without_any_content_are_removed(start: Callable, tmp_path: Path) -> None:
    (folder := tmp_path / "var/lib/cassandra/commitlog").mkdir()
    zeros = bytes(1 << 16)
    for number, content in enumerate([b"", zeros, b"\0\0\0\x08" + zeros, zeros + b"record"]):
        (folder / f"CommitLog-8-{number}.log").write_bytes(content)
    assert "cassandra.yaml" in start(0, True)
    assert sorted(file.name for file in folder.iterdir()) == ["CommitLog-8-2.log", "CommitLog-8-3.log"]


# The records that Cassandra 5.0 wrote for a compaction of the SSTables 1 and 2 into 3, with {0} for the table's folder.
COMPACTION = """\
ADD:[{0}/oa-3-big-,0,8][4172458056]
REMOVE:[{0}/oa-2-big-,1799428377007,8][1849100678]
REMOVE:[{0}/oa-1-big-,1799428375679,8][3620760103]
"""
COMMIT, ABORT = "COMMIT:[,0,0][2613697770]\n", "ABORT:[,0,0][1]\n"
WHOLE, UNFINISHED = {"Data.db": "rows", "Statistics.db": "numbers"}, {"Data.db": "rows", "Index.db": "keys"}
EMPTIED = UNFINISHED | {"Statistics.db": "", "TOC.txt": ""}


def lay_out_table(root: Path, sstables: dict[int, dict[str, str]], records: str | None) -> Path:
    """Write a table's SSTables, and a transaction log if there are records; return the path of that log."""
    (table := root / "var/lib/cassandra/data/shop/orders-1").mkdir(parents=True)
    for number, components in sstables.items():
        for component, content in components.items():
            (table / f"oa-{number}-big-{component}").write_text(content)
    log = table / "oa_txn_compaction_1.log"
    if records is not None:
        log.write_text(records.format(table))
    return log


@pytest.mark.parametrize(
    ("records", "sstables", "left"),
    [
        pytest.param("", {1: WHOLE, 3: EMPTIED, 4: UNFINISHED, 30: WHOLE}, {1, 30}, id="the ADD is lost"),
        pytest.param(None, {1: EMPTIED, 3: UNFINISHED}, {1, 3}, id="damage outside a transaction"),
        pytest.param("", {1: EMPTIED | {"TOC.txt": "Data.db"}}, {1}, id="damage to a finished SSTable"),
        pytest.param(COMPACTION, {1: EMPTIED, 2: WHOLE, 3: WHOLE}, {1, 2, 3}, id="damage to an input"),
    ],
)
def test_only_the_unfinished_sstables_of_a_transaction_are_removed(start, tmp_path, records, sstables, left):
    log = lay_out_table(tmp_path, sstables, records)
    assert "cassandra.yaml" in start(0, True)
    assert {int(file.name.split("-")[1]) for file in log.parent.glob("oa-*")} == left


@pytest.mark.parametrize(
    ("end", "numbers", "mended"),
    [("", (2, 3), COMMIT), (COMMIT[:9], (3,), COMMIT), ("", (1, 2, 3), ""), (ABORT, (2, 3), ABORT)],
    ids=["lost", "torn", "all inputs are there", "aborted"],
)
def test_a_compaction_that_has_removed_an_input_gets_its_commit_back(start, tmp_path, end, numbers, mended):
    log = lay_out_table(tmp_path, dict.fromkeys(numbers, WHOLE), COMPACTION + end)
    for _ in range(2):
        assert "cassandra.yaml" in start(0, True)
        assert log.read_text() == COMPACTION.format(log.parent) + mended


def test_cleanup_runs_on_the_existing_nodes_after_scaling_up(packed: Callable[[str], Chart]) -> None:
    (entry,) = packed("cassandra").package["scaling"]
    [cleanup] = [step for step in entry["afterOut"] if "cleanup" in " ".join(step["command"])]
    assert cleanup["pods"] == "staying"


def test_a_node_drains_before_it_stops(packed: Callable[[str], Chart]) -> None:
    [item] = of_kind(packed("cassandra").rendered["standard.yaml"], "StatefulSet")
    server = item["spec"]["template"]["spec"]["containers"][0]
    assert server["lifecycle"]["preStop"]["exec"]["command"] == ["nodetool", "drain"]
