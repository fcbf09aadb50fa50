"""The script that gives PostgreSQL its users, databases and extensions, on a real server."""

from __future__ import annotations

import subprocess
from contextlib import closing
from pathlib import Path

import psycopg2
import pytest

from anywhere.kubernetes.objects import secret_entries
from anywhere.launcher.paths import ROOT
from tests.support.history import released_source
from tests.support.import_sources import PASSWORD, PROGRAMS, needs_postgresql, outside_server

pytestmark = [pytest.mark.ci, needs_postgresql]
MAIN = "database app app\nuser app app main\nlogin app app first\n"
SHOP = "database shop shop_owner\nuser web shop owner\nlogin web web first\n"
DENIED = psycopg2.errors.InsufficientPrivilege
SCRIPT = "helm-charts/postgresql/files/declare.sh"


def team(*rotated: str) -> str:
    """Return the lines of a main user, an owner and a writer. Of each one in `rotated`, these logins are open."""
    lines = "database app app\n"
    for user, access in (("app", "main"), ("web", "owner"), ("etl", "write")):
        lines += f"user {user} app {access}\n"
        if not {user, f"{user}_b"} & {*rotated}:
            lines += f"login {user} {user} first\n"
            continue
        for login in (user, f"{user}_b"):
            lines += f"login {login} {user} {'first' * (login in rotated)}\n"
    return lines


class Declared:
    def __init__(self, server, folder):
        self.server, self.folder = server, folder
        (folder / "admin-password").write_text(PASSWORD)

    def __call__(self, lines, code=0, script=ROOT / SCRIPT):
        (self.folder / "declarations").write_text(lines)
        environment = {
            "PATH": f"{PROGRAMS}:/usr/bin:/bin", "PGHOST": self.server.host, "PGPORT": str(self.server.port),
            "AUTH_FOLDER": str(self.folder), "PATIENCE": "0",
        }  # fmt: skip
        command = ["bash", script, "all"]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60, check=False)
        assert (done.returncode, "first" in done.stderr) == (code, False), done.stderr
        return done.stderr

    def rotate(self, login: str) -> str:
        """Open the other login of a user of `team`, close this one, and return the other."""
        other = login.removesuffix("_b") if login.endswith("_b") else f"{login}_b"
        self(team(login, other))
        self(team(other))
        return other

    def connect(self, user, database="app", password="first"):
        connection = psycopg2.connect(
            host=self.server.host, port=self.server.port, user=user, dbname=database, password=password
        )
        connection.autocommit = True
        return connection

    def sql(self, user, *statements, **login):
        with closing(self.connect(user, **login)) as connection, connection.cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
            return cursor.fetchall() if cursor.description else None


@pytest.fixture
def declare(tmp_path):
    with outside_server("app") as server:
        yield Declared(server, tmp_path)


def test_a_reader_and_a_writer_have_their_rights_also_on_what_is_created_later(declare):
    declare(MAIN)
    declare.sql("app", "CREATE TABLE early (id serial)")
    users = MAIN + "user bi app %s\nlogin bi bi first\nuser etl app write\nlogin etl etl first\n"
    declare(users % "read")
    declare.sql("app", 'CREATE SCHEMA "Late one"; CREATE TABLE "Late one".t (id serial)')
    for table in ("early", '"Late one".t'):
        declare.sql("etl", f"INSERT INTO {table} DEFAULT VALUES")
        assert declare.sql("bi", f"SELECT id FROM {table}") == [(1,)]
        for user, refused in (("bi", "INSERT INTO %s VALUES (2)"), ("bi", "DELETE FROM %s"), ("etl", "DROP TABLE %s")):
            with pytest.raises(DENIED):
                declare.sql(user, refused % table)
    declare(users % "owner")
    declare.sql("bi", "CREATE TABLE own ()")
    declare(users % "read")
    with pytest.raises(DENIED):
        declare.sql("bi", "DROP TABLE own")


def test_a_database_is_its_users_alone_and_outlasts_them_with_their_tables(declare):
    declare(MAIN + SHOP + "extension pg_trgm\n")
    made = ("DISCARD ALL", "CREATE TABLE kept AS SELECT similarity('a', 'a')", "SET ROLE NONE", "CREATE TABLE own ()")
    declare.sql("web", *made, database="shop")
    with pytest.raises(psycopg2.OperationalError, match="permission denied for database"):
        declare.connect("app", "shop")
    with closing(declare.connect("web", "shop")) as session:
        declare(MAIN)
        with pytest.raises(psycopg2.OperationalError):
            session.cursor().execute("SELECT 1")
    owners = "SELECT tablename, tableowner FROM pg_tables WHERE schemaname = 'public' ORDER BY 1"
    assert declare.server.sql(owners, "postgres", "shop") == [("kept", "shop_owner"), ("own", "shop_owner")]
    assert declare.server.sql("SELECT FROM pg_roles WHERE rolname = 'web'", "postgres") == []


def test_the_second_login_is_the_user_with_its_settings_and_the_first_one_ends(declare):
    declare(MAIN)
    declare.sql("app", """ALTER ROLE app SET search_path = "Odd, one", public""")
    with closing(declare.connect("app")) as session:
        declare(MAIN + "login app_b app second\n")
        session.cursor().execute("SELECT 1")
        declare(MAIN.replace(" first", " ") + "login app_b app second\n")
        with pytest.raises(psycopg2.OperationalError):
            session.cursor().execute("SELECT 1")
    assert declare.sql("app_b", "DISCARD ALL", "SHOW search_path", password="second") == [('"Odd, one", public',)]
    with pytest.raises(psycopg2.OperationalError):
        declare.connect("app")


@pytest.mark.parametrize("user", ["app", "web", "etl"])
def test_a_login_sees_and_cancels_its_queries_and_keeps_its_defaults_through_rotations(declare: Declared, user: str):
    login, limit = user, "0"
    declare(team())
    for minutes in (5, 6, 7):
        assert declare.sql(login, "SHOW statement_timeout") == [(limit,)]
        with closing(declare.connect(login)) as other:
            pid = other.get_backend_pid()
            ask = f"SELECT state, pg_cancel_backend(pid) FROM pg_stat_activity WHERE pid = {pid}"
            assert declare.sql(login, ask) == [("idle", True)]
        limit = f"{minutes}min"
        declare.sql(login, f"ALTER ROLE CURRENT_USER SET statement_timeout = '{limit}'")
        assert declare.sql(login, "SHOW statement_timeout") == [(limit,)]
        login = declare.rotate(login)
    declare.sql(login, "ALTER ROLE CURRENT_USER RESET statement_timeout")
    assert declare.sql(declare.rotate(login), "SHOW statement_timeout") == [("0",)]


def test_an_owner_has_the_defaults_of_the_databases_owner_beneath_its_own(declare: Declared) -> None:
    both = "SELECT current_setting('work_mem'), current_setting('lock_timeout')"
    declare(team())
    declare.sql("web", "ALTER ROLE web SET work_mem = '7MB'")
    declare.sql("app", "ALTER ROLE app SET work_mem = '5MB'", "ALTER ROLE app SET lock_timeout = '9s'")
    assert declare.sql(declare.rotate("web"), both) == [("7MB", "9s")]
    assert declare.sql("app", both) == [("5MB", "9s")]


def test_a_login_neither_sees_nor_cancels_the_queries_of_another_app(declare: Declared) -> None:
    declare(team() + "user job app owner\nlogin job job first\n")
    with closing(declare.connect("job")) as other:
        pid = other.get_backend_pid()
        assert declare.sql("web", f"SELECT state FROM pg_stat_activity WHERE pid = {pid}") == [(None,)]
        with pytest.raises(DENIED):
            declare.sql("web", f"SELECT pg_cancel_backend({pid})")


def test_what_a_login_creates_is_at_once_that_of_all_owners(declare: Declared) -> None:
    declare(team())
    login = declare.rotate("web")
    made = declare.sql(
        login,
        "CREATE TABLE t (id serial)",
        "CREATE INDEX CONCURRENTLY ON t (id)",
        "CREATE FUNCTION grow() RETURNS void LANGUAGE sql SECURITY DEFINER AS 'CREATE TABLE grown ()'; SELECT grow()",
        "CREATE EXTENSION citext; CREATE SCHEMA s CREATE TABLE u (); SELECT current_user, lo_from_bytea(77, 'x')",
    )
    assert made == [(login, 77)]
    declare.sql("etl", "INSERT INTO t DEFAULT VALUES; TABLE s.u")
    with pytest.raises(DENIED):
        declare.sql("etl", "SELECT lo_get(77)")
    declare.sql("app", "DROP TABLE t, grown; DROP SCHEMA s CASCADE; DROP EXTENSION citext; SELECT lo_get(77)")
    dump = [PROGRAMS / "pg_dump", declare.server.uri("postgres").rsplit("/", 1)[0] + "/app"]
    assert "anywhere" not in subprocess.run(dump, capture_output=True, text=True, timeout=60, check=True).stdout


def test_a_user_with_more_large_objects_than_locks_can_be_rotated_and_deleted(declare: Declared) -> None:
    many = "SELECT count(lo_create(0)) FROM generate_series(1, 20000)"
    declare(team())
    declare.sql("web", many)
    declare.sql(declare.rotate("web"), many)
    declare.rotate("web_b")
    declare(MAIN)
    owners = "SELECT lomowner::regrole::text, count(*) FROM pg_largeobject_metadata GROUP BY 1"
    assert declare.sql("app", owners) == [("app", 40000)]


@pytest.mark.parametrize("rotations", [0, 1])
def test_what_was_given_to_a_login_by_hand_outlasts_a_rotation_until_it_is_revoked(declare: Declared, rotations: int):
    declare(team())
    login = declare.rotate("web") if rotations else "web"
    declare.server.sql(
        f"""CREATE SCHEMA audit CREATE TABLE log (a int, b int); GRANT USAGE ON SCHEMA audit TO {login};
        GRANT INSERT, SELECT (a) ON audit.log TO {login}; GRANT pg_read_all_settings TO {login};
        ALTER ROLE {login} REPLICATION CREATEDB CONNECTION LIMIT 9""",
        "postgres",
    )
    login = declare.rotate(login)
    attributes = "SELECT rolreplication, rolconnlimit FROM pg_roles WHERE rolname = session_user"
    uses = ("INSERT INTO audit.log VALUES (1)", "SELECT a FROM audit.log", "SHOW data_directory", "CREATE DATABASE d")
    assert declare.sql(login, *uses, attributes) == [(True, 9)]
    declare.server.sql("REVOKE ALL ON audit.log FROM web; ALTER ROLE web NOREPLICATION", "postgres")
    login = declare.rotate(login)
    assert declare.sql(login, attributes) == [(False, 9)]
    with pytest.raises(DENIED):
        declare.sql(login, uses[0])


@pytest.mark.parametrize(
    "table",
    [
        "CREATE SCHEMA app CREATE TABLE mine (who name)",
        "CREATE TABLE mine (who name); ALTER TABLE mine ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; "
        "CREATE POLICY own ON mine USING (who = current_user)",
    ],
    ids=["schema", "policy"],
)
def test_a_login_keeps_the_name_that_the_data_depends_on(declare: Declared, table: str) -> None:
    declare(MAIN)
    declare.sql("app", table, "INSERT INTO mine VALUES (current_user)")
    declare(team())
    for login in ("web", declare.rotate("app")):
        assert declare.sql(login, "TABLE mine") == [("app",)]


def test_an_owner_that_has_been_itself_keeps_its_name_when_it_adds_a_policy(declare: Declared) -> None:
    declare(team())
    declare.sql("web", "CREATE TABLE mine (who name); CREATE POLICY own ON mine USING (who = current_user)")
    assert declare.sql(declare.rotate("web"), "SELECT current_user") == [("web",)]


def test_logins_of_the_released_script_become_themselves_with_their_settings(declare: Declared, tmp_path: Path) -> None:
    released_source("d2877d16", tmp_path / "released", SCRIPT)
    declare(team("app_b", "web_b"), script=tmp_path / "released" / SCRIPT)
    declare.sql("app_b", "ALTER ROLE CURRENT_USER SET work_mem = '5MB'", "CREATE TABLE t ()")
    declare(team("app_b", "web_b"))
    for login in ("app_b", "web_b"):
        assert declare.sql(login, "TABLE t", "SELECT current_user, current_setting('work_mem')") == [(login, "5MB")]


@pytest.mark.parametrize(("slot", "open_login", "closed_login"), [("a", "app", "app_b"), ("b", "app_b", "app")])
def test_the_chart_declares_a_former_login_as_closed(declare, packed, write_values, slot, open_login, closed_login):
    values = {"logins": {"app": {"slot": slot}}, "auth": {"loginPasswords": '{"app.a": "first", "app.b": "first"}'}}
    secrets = [
        secret_entries(one) for one in packed("postgresql").render(write_values(values)) if one["kind"] == "Secret"
    ]
    declare(next(entries["declarations"] for entries in secrets if "declarations" in entries))
    state = declare.server.sql("SELECT rolname, rolcanlogin, rolpassword IS NULL FROM pg_authid", "postgres")
    assert {(open_login, True, False), (closed_login, False, True)} <= set(state)


def test_an_extension_that_the_server_lacks_is_named(declare):
    assert "has no extension pgvector. Remove it from extensions" in declare(MAIN + "extension pgvector\n", code=1)
