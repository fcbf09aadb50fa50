"""The scripts that import PostgreSQL, between two real servers."""

from __future__ import annotations

import gzip
import subprocess

import psycopg2
import pytest

from services.imports import rules
from tests.support.import_sources import AWKWARD, LEFT, PASSWORD, PROGRAMS, needs_postgresql, outside_server, writing
from tests.support.postgresql_importer import importing
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.release("upgrades"), needs_postgresql]
READ_ONLY = "SHOW default_transaction_read_only"
RIGHTS = (
    "SELECT rolbypassrls, has_parameter_privilege(oid, 'session_replication_role', 'SET'), "
    "(SELECT count(*) FROM pg_subscription) FROM pg_roles WHERE rolname = 'app'"
)


@pytest.fixture(scope="module")
def servers():
    with outside_server("shop") as source, outside_server("app") as target:
        source.sql('CREATE ROLE "Analyst"; CREATE ROLE other LOGIN PASSWORD $$' + PASSWORD + "$$", "postgres")
        yield source, target


@pytest.fixture
def run(servers, tmp_path):
    with importing(*servers, tmp_path) as importer:
        importer.source.sql(AWKWARD)
        yield importer


def test_an_import_that_is_killed_at_each_step_ends_with_every_acknowledged_write(run):
    source, target = run.source, run.target
    with writing(source) as writer:
        checked = run("check")
        assert ("follows: yes" in checked, "blocker" in checked, source.sql(LEFT)) == (True, False, [])
        assert """keyless, public.counter, "Odd ""one"."a.b* 'c", public.whole, public.loose\n""" in checked
        for step in ("Copying", "Comparing"):
            run.kill("copy", step)
            wait_for(lambda: not source.sql("SELECT FROM pg_replication_slots"), "the slot ends with the script")
        assert "equal by checksum" in run("copy")
        source.sql("SELECT lo_from_bytea(0, 'later'); INSERT INTO whole VALUES (1); UPDATE whole SET n = 2")
        run.kill("finish", "Writes pause")
        finished = run("finish")
    assert all(text in finished for text in ("cut-over: ", "finished: yes", "8 tables with")), finished
    assert set(writer.ids) <= {row[0] for row in target.sql("SELECT id FROM keyless")}
    assert target.sql("SHOW search_path") == source.sql("SHOW search_path")
    rows = source.sql("SELECT count(*) FROM writes")
    assert target.sql("TABLE total") == target.sql("TABLE counter") == target.sql("SELECT count(*) FROM events") == rows
    assert target.sql("INSERT INTO writes DEFAULT VALUES RETURNING id")[0][0] > max(writer.ids)
    assert (source.sql(LEFT), source.sql(READ_ONLY), target.sql(RIGHTS)) == ([], [("on",)], [(False, False, 0)])

    assert ("finished: yes" in run("finish"), "cut over already" in run("copy", code=1)) == (True, True)
    run("discard")
    assert (target.sql("SELECT count(*) - 1 FROM writes"), source.sql(READ_ONLY)) == (rows, [("on",)])


def test_without_the_right_to_replicate_the_finish_copies_again(run):
    run.source.sql("ALTER ROLE shop NOREPLICATION", "postgres")
    try:
        checked = run("check")
        assert ("Run ALTER ROLE shop REPLICATION" in checked, "follows" in checked) == (True, False)
        with writing(run.source) as writer:
            assert "pause: " in run("copy", FOLLOWS="no")
            assert "equal by checksum" in run("finish", FOLLOWS="no")
        assert set(writer.ids) <= {row[0] for row in run.target.sql("SELECT id FROM writes")}
    finally:
        run.source.sql("SET default_transaction_read_only = off; COMMIT; ALTER ROLE shop REPLICATION", "postgres")


def test_a_finish_that_is_refused_or_fails_leaves_the_source_writable_and_cancelling_leaves_nothing(run):
    source = run.source
    run("copy")
    other = psycopg2.connect(source.uri("other"))
    assert "may not end: other" in run("finish", code=1)
    other.close()
    source.sql("ALTER TABLE counter ADD more int")
    assert "schema of the source has changed" in run("finish", code=1)
    source.sql("ALTER TABLE counter DROP more; INSERT INTO whole VALUES (5)")
    run.target.sql("ALTER TABLE whole ADD CHECK (n < 5)")
    with run.start("finish") as finishing:
        wait_for(lambda: source.sql(READ_ONLY) == [("on",)], "the source is read-only")
        pooled = psycopg2.connect(source.uri())
        assert "violates check constraint" in finishing.communicate(timeout=60)[0]
    with pytest.raises(psycopg2.OperationalError):  # or it would stay read-only
        pooled.cursor().execute("SELECT")
    assert (source.sql(READ_ONLY), len(source.sql(LEFT))) == ([("off",)], 2)
    source.sql("ALTER DATABASE shop SET default_transaction_read_only = on")
    assert ("incomplete" in run("cancel"), source.sql(READ_ONLY)) == (True, [("on",)])
    source.sql("ALTER DATABASE shop RESET ALL", "postgres", "postgres")
    assert (source.sql(LEFT), run.target.sql(RIGHTS), run.target.sql("TABLE counter")) == (
        [],
        [(False, False, 0)],
        [(0,)],
    )


def test_a_row_that_differs_is_reported(run):
    run.source.sql("INSERT INTO writes DEFAULT VALUES")
    run("copy")
    run.target.sql("UPDATE writes SET at = at + '1 microsecond'")
    assert "differs from the source in public.writes." in run("finish", code=1)


def test_the_check_names_what_is_in_the_way(run):
    run.source.sql("CREATE TABLE hidden (); CREATE EXTENSION postgres_fdw", "postgres")
    run.source.sql("CREATE SERVER far FOREIGN DATA WRAPPER postgres_fdw", "postgres")
    run.target.sql("CREATE TABLE own ()")
    blockers = rules.cause(run("check", code=1, DISK_BYTES="1000").splitlines())
    assert all(text in blockers for text in ("not empty", "too small", "public.hidden", "foreign server far")), blockers
    assert "password authentication failed" in run("check", code=1, SOURCE_PASSWORD="wrong")


@pytest.mark.parametrize(("stopped", "table"), [("first", None), ("second", "writes")])
def test_a_whole_copy_is_discarded_only_by_the_operation_that_has_made_it(run, stopped, table):
    run("copy", OPERATION_ID="first")
    run("discard", OPERATION_ID=stopped)
    assert (run.source.sql(LEFT), run.target.sql("SELECT to_regclass('writes')")) == ([], [(table,)])
    assert "equal by checksum" in run("copy")


def test_data_that_the_import_has_not_written_is_never_deleted(run):
    run.target.sql("CREATE TABLE own AS SELECT 1")
    (file := run.folder / "dump").write_text("CREATE TABLE a ();")
    assert all("not empty" in output for output in (run("copy", code=1), run("file", code=1, FILE=str(file))))
    run("discard")
    assert (run.target.sql("TABLE own"), run.source.sql(LEFT)) == ([(1,)], [])


@pytest.mark.parametrize(
    ("options", "saved"),
    [
        (["--format=custom"], bytes),
        (["--format=custom"], gzip.compress),
        (["--format=tar"], gzip.compress),
        (["--clean", "--create"], gzip.compress),
        (["--column-inserts"], bytes),
        ([], lambda dump: b"\xef\xbb\xbf" + dump.replace(b"\n", b"\r\n")),
    ],
    ids=["custom", "compressed custom", "compressed tar", "compressed", "inserts", "windows"],
)
def test_a_dump_is_loaded_however_it_was_saved(run, options, saved):
    odd = '''TABLE "Odd ""one"."a.b* 'c"'''
    run.source.sql(f"UPDATE {odd[6:]} SET text = E'a\\r\\nb'" if "--column-inserts" in options else "SELECT")
    dump = subprocess.run([PROGRAMS / "pg_dump", *options, run.source.uri()], capture_output=True, check=True).stdout
    (file := run.folder / "dump").write_bytes(saved(dump))
    assert "finished: yes" in run("file", FILE=str(file))
    assert (run.target.sql(odd), run.target.sql(RIGHTS)) == (run.source.sql(odd), [(False, False, 0)])


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        ("--\n-- PostgreSQL database dump\nCREATE TABLE a ();\n", "breaks off"),
        ("name,price\n", "no dump"),
        ("CREATE TABLE a ();\n\\! cat $AUTH_FOLDER/admin-password >&2\n", "restricted"),
    ],
)
def test_a_file_that_is_no_whole_dump_is_refused(run, content, cause):
    (file := run.folder / "dump").write_text(content)
    assert cause in run("file", code=1, FILE=str(file))
