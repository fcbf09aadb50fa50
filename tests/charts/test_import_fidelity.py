"""An imported PostgreSQL answers and refuses as its source does, between two real servers."""

from __future__ import annotations

import subprocess
from contextlib import closing

import psycopg2
import pytest

from anywhere.launcher.paths import ROOT
from services.imports import rules
from tests.support.import_sources import PASSWORD, PROGRAMS, needs_postgresql, outside_server
from tests.support.postgresql_importer import importing

pytestmark = [pytest.mark.release("upgrades"), needs_postgresql]
ROLES = """
CREATE ROLE clerks; CREATE ROLE web IN ROLE clerks; CREATE ROLE "Audit, ""x"" TO y"; CREATE ROLE viewer;
CREATE ROLE service BYPASSRLS; GRANT viewer TO shop"""
BANK = """
CREATE TABLE invoices (id int PRIMARY KEY, tenant varchar, cents int, memo text);
INSERT INTO invoices VALUES (1, 'a', 100, 'x'), (2, 'b', 200, 'y');
ALTER TABLE invoices ENABLE ROW LEVEL SECURITY;
CREATE POLICY tenant ON invoices TO clerks, viewer USING (tenant IN ('a', 'c'));
CREATE POLICY audit ON invoices FOR SELECT TO "Audit, ""x"" TO y" USING (true);
GRANT SELECT, UPDATE (cents) ON invoices TO clerks; GRANT SELECT (id) ON invoices TO "Audit, ""x"" TO y";
CREATE TABLE notes AS SELECT unnest(ARRAY['own', 'other']) AS kind;
CREATE POLICY own ON notes TO shop USING (kind = 'own'); CREATE POLICY every ON notes TO clerks USING (true);
ALTER TABLE notes ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE FUNCTION credit() RETURNS int LANGUAGE sql SECURITY DEFINER AS $$UPDATE public.invoices SET cents = 0 RETURNING 1$$;
REVOKE ALL ON FUNCTION credit FROM PUBLIC;
CREATE SCHEMA reports; GRANT USAGE ON SCHEMA reports TO PUBLIC; GRANT CREATE ON SCHEMA reports TO viewer;
CREATE VIEW reports.seen AS SELECT id FROM invoices; CREATE MATERIALIZED VIEW reports.kept AS SELECT id FROM invoices;
GRANT SELECT ON invoices TO viewer; GRANT SELECT ON reports.seen, reports.kept TO clerks;
ALTER VIEW reports.seen OWNER TO viewer; ALTER MATERIALIZED VIEW reports.kept OWNER TO viewer;
REFRESH MATERIALIZED VIEW reports.kept; REVOKE CREATE ON SCHEMA reports FROM viewer;
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO clerks; ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
REVOKE TEMP ON DATABASE shop FROM PUBLIC; GRANT TEMP ON DATABASE shop TO viewer;
CREATE TABLE audit AS SELECT 1 AS at; REVOKE UPDATE, DELETE ON audit FROM shop;
COMMENT ON TABLE notes IS 'Do not run
GRANT ALL ON TABLE public.notes TO PUBLIC;
COPY notes FROM stdin;
here'; CREATE EXTENSION pgcrypto; CREATE EXTENSION hstore;
CREATE TABLE tags (tags hstore); CREATE FUNCTION noop() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER changed BEFORE UPDATE ON tags FOR EACH ROW WHEN (OLD.tags IS DISTINCT FROM NEW.tags) EXECUTE FUNCTION noop();
"""  # noqa: E501
BY_SUPERUSER = """
CREATE SCHEMA ext AUTHORIZATION shop; CREATE EXTENSION cube SCHEMA ext; CREATE EXTENSION earthdistance;
REVOKE ALL ON FUNCTION gen_salt(text) FROM PUBLIC; GRANT ALL ON FUNCTION gen_salt(text) TO shop, clerks"""
QUERIES = (
    "SELECT length(gen_salt('md5'))", "CREATE TEMP TABLE own AS SELECT 1; TABLE own", "DELETE FROM audit RETURNING at",
    "TABLE invoices", "SELECT id FROM invoices", "UPDATE invoices SET cents = 1 RETURNING id", "TABLE notes",
    "UPDATE invoices SET memo = '' RETURNING id", "SELECT credit()", "TABLE reports.seen", "TABLE reports.kept",
    "TABLE later", "SELECT later()", "CREATE TABLE reports.own AS SELECT 1; TABLE reports.own",
    "SELECT obj_description('notes'::regclass)",
)  # fmt: skip
LATER = "CREATE TABLE later AS SELECT 1; CREATE FUNCTION later() RETURNS int RETURN 1"
SETTINGS = """
CREATE EXTENSION citext SCHEMA ext; CREATE SCHEMA shop; CREATE TABLE shop.prefs AS SELECT 'Ann'::ext.citext AS name;
ALTER DATABASE shop SET search_path = "$user", public, ext; ALTER DATABASE shop SET timezone = 'Europe/Oslo';
ALTER ROLE shop IN DATABASE shop SET timezone = 'America/Los_Angeles'"""
ANSWERS = """SELECT timestamptz '2026-12-31 20:00-08'::date::text, (SELECT count(*) FROM prefs WHERE name = 'ann'),
  (SELECT array_agg(rank ORDER BY rank) FROM unnest(ARRAY['a0', '_x', 'B']) rank), current_setting('shop.key')"""
PROVIDER = """
CREATE SCHEMA graphql_public; CREATE SCHEMA realtime; CREATE SCHEMA auth; CREATE SCHEMA own;
CREATE TABLE realtime.messages AS SELECT 1 AS id; CREATE TABLE auth.users (id int PRIMARY KEY); INSERT INTO auth.users VALUES (1);
CREATE FUNCTION realtime.changes() RETURNS int LANGUAGE sql SET log_min_messages = fatal AS 'SELECT 1';
CREATE FUNCTION own.quiet() RETURNS int LANGUAGE sql SET log_min_messages = fatal AS 'SELECT 1';
GRANT USAGE ON SCHEMA realtime TO service; GRANT USAGE ON SCHEMA auth TO shop; GRANT ALL ON auth.users TO shop"""  # noqa: E501
EXTREMES = {
    "smallint": ("-32768", "32767"),
    "bigint": ("-9223372036854775808", "9223372036854775807"),
    "real": ("1.4e-45", "3.4028235e38", "12345.67", "-0", "NaN"),
    "float8": ("5e-324", "1.7976931348623157e308", "0.1", "-inf"),
    "numeric": ("1e-16383", "9e131071", "1.500", "NaN", "Infinity"),
    "money": ("-92233720368547758.08", "92233720368547758.07"),
    "text": ("", "\\N", "\t\r\n\\.\n", "\U0010fffd "),
    "char(3)": ("a",),
    "bytea": ("\\x00ff5c0a", "\\x"),
    "bit varying": ("", "101"),
    "date": ("4713-01-01 BC", "5874897-12-31", "infinity"),
    "timetz": ("24:00-15:59", "00:00:00.000001+15:59"),
    "timestamp": ("4713-01-01 BC", "294276-12-31 23:59:59.999999"),
    "timestamptz": ("1883-01-01 00:00:00.000001-07:52:58", "-infinity"),
    "interval": ("178000000 years", "-1 day +0.000001 s", "1 mon -30 days"),
    "time": ("24:00",),
    "boolean": ("f",),
    "json": ('{"b": 1,  "b": 1.0e400}',),
    "jsonb": ("[1.10, null]",),
    "xml": ("a<b/>",),
    "uuid": ("ffffffff-" * 3 + "ffffffff",),
    "inet": ("::ffff:1.2.3.4/127",),
    "macaddr8": ("ff" * 8,),
    "point": ("(0.1,5e-324)",),
    "tsvector": ("'a''b':16383A",),
    "int4[]": ("[-2:-1][0:0]={{1},{NULL}}", "{}"),
    "text[]": ('{NULL,"NULL"}',),
    "numrange": ("(,1.50]", "empty"),
    "int8multirange": ("{[1,2),[9223372036854775806,)}",),
    "pg_lsn": ("FFFFFFFF/FFFFFFFF",),
}


@pytest.fixture(scope="module")
def servers():
    with outside_server("shop") as source, outside_server("app") as target:
        source.sql(ROLES, "postgres")
        target.sql(f"CREATE ROLE stranger LOGIN PASSWORD $${PASSWORD}$$", "postgres")
        yield source, target


@pytest.fixture
def run(servers, tmp_path):
    with importing(*servers, tmp_path) as importer:
        yield importer


def import_from(run, way, **variables):
    """Import the source to the end, as a superuser would, and return what was printed."""
    if way == "live":
        return "".join(run(verb, SOURCE_USER="postgres", **variables) for verb in ("check", "copy", "finish"))
    file = run.folder / "dump"
    command = [PROGRAMS / "pg_dump", "--create", f"--format={way}", f"--file={file}", run.source.uri("postgres")]
    subprocess.run(command, check=True)
    return run("file", FILE=str(file), **variables)


def answer(server, role, query):
    """Return the rows that a role gets, or the code of its refusal. Nothing is changed."""
    with closing(psycopg2.connect(server.uri("postgres"))) as connection, connection.cursor() as cursor:
        cursor.execute("SET SESSION AUTHORIZATION %s", [role])
        try:
            cursor.execute(query)
        except psycopg2.Error as error:
            return error.pgcode
        return sorted(cursor.fetchall())


@pytest.mark.parametrize("way", ["live", "custom", "plain"])
def test_each_role_gets_the_answers_and_refusals_of_the_source(run, way):
    run.source.sql(BANK)
    run.source.sql(BY_SUPERUSER, "postgres")
    printed = import_from(run, way)
    run.source.sql(f"SET default_transaction_read_only = off; COMMIT; ALTER DATABASE shop RESET ALL; {LATER}")
    run.target.sql(LATER)
    members = ["web"] if way == "live" else []  # a file has no memberships
    for role in ("shop", "clerks", 'Audit, "x" TO y', "viewer", *members):
        here = {query: answer(run.target, role.replace("shop", "app"), query) for query in QUERIES}
        assert here == {query: answer(run.source, role, query) for query in QUERIES}, role
    assert [answer(run.target, "clerks", query) for query in ("TABLE reports.seen", "SELECT credit()")] == [
        [(1,)],
        "42501",
    ]
    assert "row-level security does not limit them" in printed
    assert ("differs" in printed, "privileges, policies, settings and sort order equal" in printed) == (
        False,
        way == "live",
    )
    with pytest.raises(psycopg2.OperationalError, match="CONNECT"):
        run.target.sql("SELECT", "stranger")
    assert run.target.sql("SELECT rolname FROM pg_roles WHERE rolbypassrls") == [("postgres",)]
    run.target.sql("ALTER EXTENSION hstore UPDATE")


@pytest.mark.parametrize("way", ["live", "custom"])
def test_the_settings_and_the_locale_of_the_source_are_carried(run, way):
    run.source.sql("DROP DATABASE shop", "postgres", "postgres")
    create = "CREATE DATABASE shop OWNER shop TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'"
    run.source.sql(create, "postgres", "postgres")
    run.source.sql(f"CREATE SCHEMA ext; {SETTINGS}")
    run.source.sql(
        "ALTER DATABASE shop SET shop.key = 'it''s secret'; ALTER DATABASE shop SET log_statement = 'all'", "postgres"
    )
    printed = import_from(run, way) if way != "live" else run("check") + run("copy") + run("finish")
    assert run.target.sql(ANSWERS) == run.source.sql(ANSWERS) == [("2026-12-31", 1, ["_x", "a0", "B"], "it's secret")]
    assert ("not imported: log_statement\n" in printed, "differs" in printed) == (True, False), printed
    run.target.sql("GRANT CONNECT ON DATABASE app TO stranger")
    assert run.target.sql("SHOW timezone", "stranger") == [("Europe/Oslo",)]  # not the owner's own
    assert run.target.sql("SHOW log_statement") == [("none",)]


def test_the_check_lists_what_will_differ_and_leaves_nothing(run):
    run.source.sql("CREATE TABLE a (); GRANT SELECT ON a TO service")
    roles = run.target.sql("SELECT rolname FROM pg_roles ORDER BY 1")
    assert "differs from the source in the roles of: service\n" in run("check")
    assert run.target.sql("SELECT rolname FROM pg_roles ORDER BY 1") == roles
    assert run.target.sql("SELECT datname FROM pg_database WHERE datname LIKE 'anywhere%'") == []


def test_an_empty_database_in_another_encoding_is_imported(run):
    run.source.sql("DROP DATABASE shop", "postgres", "postgres")
    run.source.sql("CREATE DATABASE shop OWNER shop TEMPLATE template0 ENCODING 'LATIN1'", "postgres", "postgres")
    assert "finished: yes" in import_from(run, "live")


def test_a_value_that_looks_like_a_statement_stays_as_it_is(run):
    value = "it's\nSET SESSION AUTHORIZATION x;\nCOPY a FROM stdin;\n-- Name: x; Type: ACL; Schema: -\n\"b"
    run.source.sql(f'CREATE TABLE "it\'s" AS SELECT $${value}$$ AS text; GRANT SELECT ON "it\'s" TO clerks')
    file, dump = run.folder / "dump", [PROGRAMS / "pg_dump", run.source.uri(), "--inserts"]
    subprocess.run([*dump, "--data-only", f"--file={file}"], check=True)
    assert "rows but no tables" in run("file", code=1, FILE=str(file))
    subprocess.run([*dump, f"--file={file}"], check=True)
    run("file", FILE=str(file))
    assert answer(run.target, "clerks", 'TABLE "it\'s"') == [(value,)]


def test_a_privilege_that_changes_after_the_copy_stops_the_finish(run):
    run.source.sql("CREATE TABLE a (); GRANT SELECT ON a TO clerks")
    run("copy")
    run.source.sql("REVOKE SELECT ON a FROM clerks")
    assert "schema of the source has changed" in run("finish", code=1)


@pytest.mark.parametrize("way", ["live", "plain"])
def test_the_schemas_of_the_provider_and_the_chosen_ones_are_left_out(run, way):
    run.source.sql(PROVIDER, "postgres")
    run.source.sql("CREATE TABLE todos (author int REFERENCES auth.users); INSERT INTO todos VALUES (1)")
    cause = rules.cause(run("check", code=1, SOURCE_USER="postgres").splitlines())
    assert 'function quiet() in the schema own: permission denied to set parameter "log_min_messages"' in cause
    printed = import_from(run, way, EXCLUDED_SCHEMAS="own\nmisspelt")
    assert ("left out: graphql_public, own, realtime\n" in printed, "misspelt cannot be" in printed) == (True, True)
    assert run.target.sql("SELECT count(*), to_regnamespace('realtime') FROM todos, auth.users") == [(1, None)]


def test_a_file_without_comments_is_loaded_with_its_privileges(run):
    (file := run.folder / "dump").write_text("""CREATE EXTENSION IF NOT EXISTS "pg_graphql" WITH SCHEMA "graphql";
CREATE TABLE IF NOT EXISTS "public"."todos" ("id" "uuid");
ALTER TABLE "public"."todos" OWNER TO "postgres";
CREATE FUNCTION "public"."open"() RETURNS void LANGUAGE plpgsql AS $_$BEGIN
GRANT ALL ON TABLE todos TO PUBLIC;
END$_$;
GRANT SELECT ON TABLE "public"."todos" TO "anon";
""")
    assert "pg_graphql is left out" in run("file", FILE=str(file))
    assert [answer(run.target, role, "TABLE todos") for role in ("anon", "stranger")] == [[], "42501"]
    assert run.target.sql("SELECT prosrc LIKE '%GRANT ALL%' FROM pg_proc WHERE proname = 'open'") == [(True,)]


def test_the_query_of_the_manual_finds_what_a_load_without_privileges_has_opened(run):
    manual = (ROOT / "docs/how-to/import-a-database.md").read_text().partition("### Check an earlier import")[2]
    query = manual.partition("```sql")[2].partition("```")[0]
    run.source.sql(BANK)
    import_from(run, "custom")
    assert run.target.sql(query) == [("bound apps see all rows of invoices",)]
    run.target.reset()
    restore = [PROGRAMS / "pg_restore", "--no-owner", "--no-acl", "-d", run.target.uri("postgres"), run.folder / "dump"]
    subprocess.run(restore, capture_output=True, check=False)
    assert {"every user may run credit()", "users of other databases may connect"} < {
        row[0] for row in run.target.sql(query)
    }


def test_a_dump_gets_no_right_beyond_its_database(run):
    (file := run.folder / "dump").write_text("""CREATE TABLE public.a ();
ALTER TABLE public.a OWNER TO shop;
CREATE TABLE public.b ();
ALTER TABLE public.b OWNER TO stranger;
ALTER SCHEMA public OWNER TO pg_execute_server_program;
GRANT ALL ON TABLE pg_catalog.pg_authid TO shop;
REVOKE ALL ON TABLE public.a FROM PUBLIC; ALTER ROLE app SUPERUSER; REVOKE ALL ON TABLE public.a FROM PUBLIC;
""")
    assert "These privileges are not imported" in run("file", FILE=str(file))
    rights = """SELECT rolsuper, has_table_privilege('pg_authid', 'SELECT'), pg_has_role('stranger', 'MEMBER'),
      pg_has_role('pg_execute_server_program', 'MEMBER') FROM pg_roles WHERE rolname = 'app'"""
    assert run.target.sql(rights) == [(False, False, False, False)]


def test_the_extreme_values_of_each_type_arrive_with_the_same_bytes(run):
    def insert(tables):
        with closing(psycopg2.connect(run.source.uri())) as connection, connection, connection.cursor() as cursor:
            for table, values in tables.items():
                cursor.executemany(f'INSERT INTO "of {table}" (value) VALUES (%s)', [[value] for value in values])

    def stored(server):
        """Return the rows in the binary format, which neither the copy nor its comparison uses."""
        query = 'SELECT md5(record_send(ROW(value))) FROM "of {}" ORDER BY id'
        return {table: server.sql(query.format(table)) for table in EXTREMES}

    run.source.sql(";".join(f'CREATE TABLE "of {kind}" (id serial PRIMARY KEY, value {kind})' for kind in EXTREMES))
    run.source.sql("ALTER DATABASE shop SET extra_float_digits = 0; ALTER DATABASE shop SET datestyle = 'SQL, DMY'")
    insert(EXTREMES)
    run("copy")
    insert(EXTREMES)  # these are replicated
    run("finish")
    assert stored(run.target) == stored(run.source)
    assert all(len(rows) == 2 * len(EXTREMES[table]) for table, rows in stored(run.target).items())
