"""The script that gives PostgreSQL its users, databases and extensions, on a real server."""

from __future__ import annotations

import subprocess
from contextlib import closing

import psycopg2
import pytest

from anywhere.kubernetes.objects import secret_entries
from anywhere.launcher.paths import ROOT
from tests.support.import_sources import PASSWORD, PROGRAMS, needs_postgresql, outside_server

pytestmark = [pytest.mark.ci, needs_postgresql]
MAIN = "database app app\nuser app app main\nlogin app app first\n"
SHOP = "database shop shop_owner\nuser web shop owner\nlogin web web first\n"
DENIED = psycopg2.errors.InsufficientPrivilege


class Declared:
    def __init__(self, server, folder):
        self.server, self.folder = server, folder
        (folder / "admin-password").write_text(PASSWORD)

    def __call__(self, lines, code=0):
        (self.folder / "declarations").write_text(lines)
        environment = {
            "PATH": f"{PROGRAMS}:/usr/bin:/bin", "PGHOST": self.server.host, "PGPORT": str(self.server.port),
            "AUTH_FOLDER": str(self.folder), "PATIENCE": "0",
        }  # fmt: skip
        command = ["bash", ROOT / "helm-charts/postgresql/files/declare.sh", "all"]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60, check=False)
        assert (done.returncode, "first" in done.stderr) == (code, False), done.stderr
        return done.stderr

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
    seen = declare.sql("app_b", "DISCARD ALL", "SELECT current_user, current_setting('search_path')", password="second")
    assert seen == [("app", '"Odd, one", public')]
    with pytest.raises(psycopg2.OperationalError):
        declare.connect("app")


def test_a_login_that_acts_as_another_role_has_a_way_to_its_queries_and_its_defaults(declare):
    lines = MAIN + "login app_b app first\n"
    declare(lines)
    own = "SELECT left(query, 6) FROM pg_stat_activity WHERE pid = pg_backend_pid()"
    assert declare.sql("app_b", "SET ROLE NONE", own) == [("SELECT",)]
    setting = "ALTER ROLE CURRENT_USER SET statement_timeout = '5min'"
    declare.sql("app_b", setting, "SET ROLE NONE", setting)
    assert declare.sql("app_b", "SHOW statement_timeout") == [("5min",)]
    declare(lines)
    assert [declare.sql(login, "SHOW statement_timeout") for login in ("app", "app_b")] == [[("5min",)]] * 2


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


def test_a_granted_user_has_only_what_sql_gives_it_also_after_a_rotation(declare):
    declare(MAIN + "user web app write\nlogin web web first\n")
    declare.sql("app", "CREATE TABLE given AS SELECT 1", "CREATE TABLE other ()", "GRANT SELECT ON given TO web")
    declare.sql("app", "REVOKE CONNECT ON DATABASE app FROM PUBLIC")
    declare(MAIN + "user web app granted\nlogin web web\nlogin web_b web first\n")
    assert declare.sql("web_b", "TABLE given") == [(1,)]
    for statement in ("TABLE other", "DELETE FROM given", "CREATE TABLE own ()"):
        with pytest.raises(DENIED):
            declare.sql("web_b", statement)


def test_a_role_that_the_main_user_is_a_member_of_does_not_become_a_user_of_another_database(declare):
    declare.server.sql("CREATE ROLE web ROLE app", "postgres")
    assert "The role web has come with an import" in declare(MAIN + SHOP, code=1)
