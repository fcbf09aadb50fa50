"""Tests of MariaDB's scripts: which server starts a cluster, how a foreign dump is rewritten, and how rows count."""

import re
import subprocess

import pytest

from tests.charts.chart import ROOT

pytestmark = pytest.mark.ci

CHART = ROOT / "mariadb"
EMPTY, PARTIAL, SILENT = "waiting empty -1 7", "waiting partial -1 7", "silent"
ROWS = "INSERT INTO `t` VALUES\n(1,'DEFINER=`a`@`b`'),\n(2,') ENGINE=MyISAM');\n"


def at(position: int, history: str = "aaaa") -> str:
    """Return the answer of a waiting server that has data."""
    return f"waiting {history} {position} 7"


def run(*command: str, text: str) -> subprocess.CompletedProcess[str]:
    """Run a program with this input."""
    return subprocess.run(command, input=text, capture_output=True, text=True, timeout=60, check=False)


def decision(states: list[str], server: int, forced: str = "") -> str:
    """Return what one server decides."""
    answers = "".join(f"db-{number} {state}\n" for number, state in enumerate(states))
    script = 'set -eu; . "$0"; decide "$@"'
    answer = run("bash", "-c", script, str(CHART / "files/election.sh"), f"db-{server}", forced, text=answers)
    assert answer.returncode == 0, answer.stderr
    return answer.stdout.strip()


def portable(text: str) -> subprocess.CompletedProcess[str]:
    """Rewrite a dump."""
    return run("perl", str(CHART / "import/portable.pl"), text=text)


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        ([EMPTY], "start"),
        ([EMPTY, EMPTY, EMPTY], "start wait wait"),
        ([at(9), at(10), at(8)], "wait start wait"),
        ([at(9), at(10), at(10)], "wait start wait"),
        ([EMPTY, EMPTY, at(0)], "wait wait start"),
        ([PARTIAL, at(3), EMPTY], "wait start wait"),
        ([EMPTY, PARTIAL, EMPTY], "wait wait wait"),
        ([EMPTY, SILENT, SILENT], "wait"),
        ([at(10), at(9), SILENT], "wait wait"),
        ([at(10), at(9), "starting"], "wait wait"),
        ([at(10), at(9, "bbbb"), at(9, "bbbb")], "wait wait wait"),
        ([at(99), EMPTY, "primary"], "join join"),
        ([EMPTY, SILENT, "replica"], "join"),
    ],
)
def test_only_the_newest_server_starts_a_cluster_and_only_when_all_answer(states: list[str], expected: str) -> None:
    waiting = [number for number, state in enumerate(states) if state.startswith("waiting")]
    assert [decision(states, number).split()[0] for number in waiting] == expected.split()


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        ([at(9), at(9), SILENT], "start anew"),
        ([at(10), at(9), SILENT], "wait for db-0, which has the newest data"),
        ([at(1), EMPTY, SILENT], "wait for db-0, which has the newest data"),
        ([EMPTY, EMPTY, SILENT], "wait for a server that has the data"),
        (["primary", at(9), SILENT], "join"),
    ],
)
def test_a_forced_start_skips_only_the_servers_that_do_not_answer(states: list[str], expected: str) -> None:
    assert decision(states, 1, "forced") == expected


def test_of_two_histories_a_person_has_to_name_the_one_to_keep() -> None:
    states = [at(99, "bbbb"), at(9), at(8)]
    assert decision(states, 1, "forced").endswith("different clusters, bbbb aaaa; this one has aaaa")
    assert [decision(states, 1, kept).split()[0] for kept in ("aaaa", "bbbb")] == ["start", "wait"]


@pytest.mark.parametrize(
    ("given", "loaded"),
    [
        ("/*!50013 DEFINER=`a b`@`%` SQL SECURITY DEFINER */\n", "/*!50013  SQL SECURITY DEFINER */\n"),
        ("CREATE DEFINER=root@localhost PROCEDURE p()\n", "CREATE  PROCEDURE p()\n"),
        (") ENGINE=MyISAM DEFAULT CHARSET=latin1 ROW_FORMAT=FIXED;\n", ") ENGINE=InnoDB DEFAULT CHARSET=latin1;\n"),
        ("SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-5,\nb:1-9';\nSET @@SESSION.SQL_LOG_BIN= 0;\nDO 1;\n", "DO 1;\n"),
        ("CREATE DATABASE `s` /*!40100 COLLATE latin1_bin */;\nUSE `s`;\n", "ALTER DATABASE COLLATE latin1_bin;\n"),
        ("ALTER DATABASE `s` CHARACTER SET latin1 ;\n", "ALTER DATABASE CHARACTER SET latin1 ;\n"),
        (f"SET @OLD_AUTOCOMMIT=@@AUTOCOMMIT, @@AUTOCOMMIT=0;\n{ROWS}", ROWS),
    ],
)
def test_a_dump_loses_what_only_a_superuser_or_its_source_could_run(given: str, loaded: str) -> None:
    answer = portable(given)
    assert (answer.returncode, answer.stdout) == (0, loaded)


@pytest.mark.parametrize(
    ("given", "words"),
    [("USE `a`;\nUSE `b`;\n", "several databases, a and b"), (f"-- MySQL dump 10.13\n{ROWS}", "is incomplete")],
)
def test_a_dump_that_is_cut_short_or_has_several_databases_is_refused(given: str, words: str) -> None:
    answer = portable(given)
    assert answer.returncode == 1
    assert answer.stderr.startswith("blocker: ") and words in answer.stderr


@pytest.mark.parametrize(
    ("column", "words"),
    [
        ("`a` int NOT NULL /*!80023 INVISIBLE */", "invisible column `t`.`a` becomes visible"),
        ("CONSTRAINT `c` CHECK ((`a` > 0)) /*!80016 NOT ENFORCED */", "is enforced here"),
        ("`a` point NOT NULL /*!80003 SRID 4326 */", "takes any SRID"),
        ("`a` json DEFAULT NULL", "JSON columns become text"),
        ("`a` float NOT NULL DEFAULT '12345.7'", "has six digits"),
    ],
)
def test_a_definition_that_will_behave_otherwise_is_named(column: str, words: str) -> None:
    assert words in portable(f"CREATE TABLE `t` (\n  {column}\n);\n").stderr
    assert portable("CREATE TABLE `t` (\n  `a` float DEFAULT '1.5'\n);\n").stderr == "object\t1\ttable `t`\n"


@pytest.mark.parametrize(
    ("variables", "setting", "words"),
    [
        ({"time_zone": "SYSTEM", "system_time_zone": "CET", "utc_offset": "+01:00"}, "time_zone\t+01:00", "daylight"),
        ({"event_scheduler": "OFF", "events": "1"}, "innodb_snapshot_isolation\tOFF", "do not run"),
        ({"lower_case_table_names": "1"}, "character_set_collations\t\n", "case of table names"),
        ({"sql_mode": "ONLY_FULL_GROUP_BY,TIME_TRUNCATE_FRACTIONAL"}, "sql_mode\t\n", "is left out"),
    ],
)
def test_a_setting_that_cannot_be_carried_is_named(variables: dict[str, str], setting: str, words: str) -> None:
    lines = "".join(f"{name}\t{value}\n" for name, value in {"version": "5.7.44", "sql_mode": "", **variables}.items())
    answer = run("perl", str(CHART / "import/settings.pl"), text=lines)
    assert setting in answer.stdout and words in answer.stderr


def test_the_count_has_the_rows_of_a_whole_export_and_not_the_statements_of_its_triggers() -> None:
    export = f"{ROWS}DELIMITER ;;\nINSERT INTO log VALUES\n(1);\nDELIMITER ;\n{ROWS}"
    count = ("bash", str(CHART / "files/verbs.sh"), "count")
    assert run(*count, text=f"{export}-- Dump completed on 2026-01-01\n").stdout == "4\n"
    assert run(*count, text=export).returncode == 1


@pytest.mark.parametrize(("own_id", "outcome"), [("", "starts again"), ("wsrep_gcomm_uuid\t2bdb\n", "waits")])
def test_a_joining_server_starts_again_when_galera_has_closed_after_a_failed_transfer(tmp_path, own_id, outcome):
    server = (ROOT / "mariadb/files/server.sh").read_text()
    watch = re.search(r"^watch\(\) \{.*?^}", server, re.M | re.S)[0].replace("/tmp/", f"{tmp_path}/")  # noqa: S108
    script = f"""{watch}
        sql() {{ printf 'wsrep_local_state\t1\nwsrep_cluster_status\tnon-Primary\n{own_id}'; }}
        pause() {{ SECONDS=$((SECONDS + 20)); [ $SECONDS -lt 600 ] || {{ echo waits; exit; }}; }}
        publish() {{ :; }}
        server=$$; watch; echo starts again"""
    assert subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=True).stdout == f"{outcome}\n"
