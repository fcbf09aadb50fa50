"""Imports, backups and downloads of MariaDB, with the chart's scripts and real servers."""

import math
import os
import struct
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from tests.charts.chart import Chart
from tests.support.mariadb_programs import BIN, provide_programs
from tests.support.mariadb_servers import PASSWORD, Login, Service, outside_server, running_service, wait_until

pytestmark = pytest.mark.release("upgrades")

EVERY_BYTE = f"x'{bytes(range(256)).hex()}'"
TEXTS = ["''", "'NULL'", r"'it''s \\ \0 \t \r\n \Z \"é😀\" x\t;'", "'x'", "' '"]
DOUBLES = [f"{sign * math.pi * 10.0**exponent:.17e}" for exponent in (*range(-22, 22), -300, 300) for sign in (1, -1)]
FLOATS = [f"{-math.pi * 10.0**exponent:.17e}" for exponent in range(-44, 38)]
EXTREMES = {
    "TINYINT": ["-128", "127"],
    "SMALLINT UNSIGNED": ["0", "65535"],
    "MEDIUMINT": ["-8388608", "8388607"],
    "INT(10) ZEROFILL": ["8", "4294967295"],
    "BIGINT": ["-9223372036854775808", "9223372036854775807"],
    "BIGINT UNSIGNED": ["18446744073709551615"],
    "DECIMAL(65,30)": [f"-{'9' * 35}.{'9' * 30}", f"0.{'0' * 29}1"],
    "FLOAT": [
        "12345.67",
        "-122.419416",
        "3.4028234663852886e38",
        "1.1754943508222875e-38",
        "1.4e-45",
        "16777215",
        *FLOATS,
    ],
    "FLOAT(12,4)": ["12345.67", "-0.0001", "9999999.1234"],
    "DOUBLE": ["1.7976931348623157e308", "-2.2250738585072014e-308", "5e-324", "0.1e0 + 0.2e0", "-0e0", *DOUBLES],
    "DOUBLE(30,10)": ["0.1", "12345678901234567.891"],
    "BIT(1)": ["0", "1"],
    "BIT(64)": ["18446744073709551615", "48"],
    "DATE": ["'0000-00-00'", "'1000-01-01'", "'9999-12-31'", "'2020-02-31'", "'2020-00-00'"],
    "TIME(6)": ["'-838:59:59'", "'838:59:59'", "'-00:00:00.000001'"],
    "DATETIME(6)": ["'0000-00-00'", "'9999-12-31 23:59:59.999999'"],
    "TIMESTAMP(6) NULL": ["'0000-00-00'", "'1970-01-01 00:00:01'", "'2038-01-19 03:14:07.999999'"],
    "YEAR": ["0", "1901", "2155"],
    "CHAR(40)": TEXTS,
    "VARCHAR(40)": TEXTS,
    "LONGTEXT": [*TEXTS, "REPEAT('é', 600000)"],
    "TEXT CHARACTER SET latin1": [EVERY_BYTE],
    "TEXT CHARACTER SET cp932": ["x'ED40'", "x'FA5C'"],  # two codes of one character of Unicode
    "TEXT CHARACTER SET utf16": ["'é😀'", "''"],
    "BINARY(4)": ["x'00'", "'NULL'"],
    "VARBINARY(256)": ["''", EVERY_BYTE],
    "LONGBLOB": [
        "''",
        "REPEAT(x'5C00FF095C5C0A', 430000)",
    ],  # in hexadecimal, more than the sources' max_allowed_packet
    "ENUM('2', '1', '', 'it''s')": ["1", "2", "3", "4", "'none of them'"],
    "SET('2', '1', 'a b')": ["0", "1", "7"],
    "JSON": ["'null'", """'{"a": [1e308, 18446744073709551615, "it''s \\\\n é"]}'"""],
    "GEOMETRY": ["POINT(0.1e0 + 0.2e0, -1e300)", "ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))')"],
    "POINT": ["POINT(5e-324, 1.7976931348623157e308)"],
    "LINESTRING": ["ST_GeomFromText('LINESTRING(0 0,0.1 1e300)')"],
    "POLYGON": ["ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))')"],
    "MULTIPOINT": ["MULTIPOINT(POINT(0, 0), POINT(1, 2))"],
    "MULTILINESTRING": ["ST_GeomFromText('MULTILINESTRING((0 0,1 1),(2 2,3 3))')"],
    "MULTIPOLYGON": ["ST_GeomFromText('MULTIPOLYGON(((0 0,1 0,1 1,0 0)))')"],
    "GEOMETRYCOLLECTION": ["ST_GeomFromText('GEOMETRYCOLLECTION(POINT(1 2),LINESTRING(0 0,1 1))')"],
}
OF_MARIADB = {
    "UUID": ["'ffffffff-ffff-4fff-bfff-ffffffffffff'", "'123e4567-e89b-12d3-a456-426655440000'"],
    "INET4": ["'255.255.255.255'"],
    "INET6": ["'::'", "'::ffff:1.2.3.4'"],
    "VECTOR(2)": ["VEC_FromText('[12345.67, -122.419416]')"],
}
SHOP = """
CREATE TABLE stock (id INT PRIMARY KEY, amount INT, at DATETIME, twice INT AS (amount * 2) STORED, since TIMESTAMP DEFAULT NOW());
INSERT INTO stock (id, amount) VALUES (1, 10);
CREATE TABLE ticks (id SERIAL, name TEXT);
CREATE TRIGGER counted AFTER INSERT ON stock FOR EACH ROW INSERT INTO ticks (name) VALUES ('trigger');
CREATE DEFINER = clerk VIEW amounts AS SELECT amount FROM stock;
CREATE DEFINER = clerk PROCEDURE clear() DELETE FROM stock;
CREATE DEFINER = clerk PROCEDURE harmless() SQL SECURITY INVOKER DELETE FROM stock;
CREATE FUNCTION label() RETURNS TEXT CHARSET utf8mb4 DETERMINISTIC RETURN 'trigger';
CREATE EVENT hourly ON SCHEDULE EVERY 1 HOUR STARTS NOW() + INTERVAL 1 HOUR DO DELETE FROM ticks;
SET sql_generate_invisible_primary_key = ON; CREATE TABLE pairs (a INT, b INT); INSERT INTO pairs VALUES (1, 2);
"""  # noqa: E501
QUESTIONS = (
    "INSERT INTO pairs VALUES (3, 4); SELECT * FROM pairs",
    "SELECT * FROM amounts; SELECT COUNT(*) FROM ticks; SELECT twice FROM stock",
    "UPDATE stock SET at = '2020-01-01 00:00:00.7'; SELECT at FROM stock",
    "UPDATE stock SET at = '0000-00-00'",
    "SELECT id, amount FROM stock GROUP BY id",
    "SELECT COUNT(*) FROM ticks WHERE name = label()",
    "SELECT 'a' = 'a ', 'a' = 'Á'",
)


@pytest.fixture(scope="module", autouse=True)
def programs() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", str(provide_programs()), prepend=os.pathsep)
        yield


@pytest.fixture(scope="module")
def files(packed: Callable[[str], Chart]) -> dict[str, str]:
    maps = [each["data"] for each in packed("mariadb").render() if each["kind"] == "ConfigMap"]
    return next(texts for texts in maps if "my.cnf" in texts)


@pytest.fixture(scope="module")
def service(files: dict[str, str]) -> Iterator[Service]:
    with running_service(files) as running:
        yield running


@pytest.fixture
def own_service(files: dict[str, str]) -> Iterator[Service]:
    with running_service(files) as running:
        yield running


@pytest.fixture(scope="module")
def mysqld() -> Iterator[Login]:
    unicode = ("--character-set-server=utf8mb4", "--collation-server=utf8mb4_0900_ai_ci")
    with outside_server("mysqld", "--max-allowed-packet=4M", "--log-bin-trust-function-creators", *unicode) as root:
        yield root


@pytest.fixture(scope="module")
def mariadbd() -> Iterator[Login]:
    with outside_server("mariadbd", "--max-allowed-packet=4M") as root:
        yield root


def new_source(root: Login, statements: str) -> Login:
    """Return the owner of a new database at a server, who is no superuser."""
    root.sql(f"""SET GLOBAL time_zone = '+00:00', GLOBAL sql_mode = DEFAULT; DROP DATABASE IF EXISTS shop; CREATE DATABASE shop; USE shop;
        CREATE USER IF NOT EXISTS owner IDENTIFIED BY '{PASSWORD}'; GRANT ALL ON shop.* TO owner;
        CREATE USER IF NOT EXISTS clerk; GRANT SELECT ON shop.* TO clerk; /*!80020 GRANT SHOW_ROUTINE ON *.* TO owner */;
        {statements}""")  # noqa: E501
    return replace(root, user="owner", password=PASSWORD, database="shop")


def extremes_table(types: dict[str, list[str]]) -> str:
    """Return SQL for a table with a column of each type, and a row for each value."""
    columns = ", ".join(f"c{number} {kind}" for number, kind in enumerate(types))
    rows = [
        f"INSERT INTO `ex'tre``mes` (c{number}) VALUES ({value});"
        for number, values in enumerate(types.values())
        for value in values
    ]
    return f"""SET sql_mode = 'ALLOW_INVALID_DATES', time_zone = '+00:00';
        CREATE TABLE `ex'tre``mes` (id SERIAL, {columns}); {" ".join(rows)} UPDATE `ex'tre``mes` SET id = 0 WHERE id = 1;"""  # noqa: E501


def stored(login: Login, types: dict[str, list[str]]) -> list[tuple[str, ...]]:
    """Return every value that is not NULL with its row and type. Floating-point numbers are hexadecimal."""
    values = []
    for number, kind in enumerate(types):
        read = f"CAST(c{number} AS DOUBLE)" if kind.startswith(("FLOAT", "DOUBLE")) else f"SHA2(c{number}, 256)"
        read = f"c{number} + 0" if kind.startswith(("ENUM", "SET", "BIT")) else read
        query = (
            f"SET time_zone = '+00:00'; SELECT id, {read} FROM `ex'tre``mes` WHERE NOT c{number} <=> NULL ORDER BY id"
        )
        for row, text in map(str.split, login.sql(query)):
            values.append((kind, row, (float(text) + 0).hex() if "DOUBLE)" in read else text))
    return values


def answers(login: Login) -> list[tuple[str, str]]:
    """Return the output and the error's number of each question."""
    replies = [login.run("mysql", "-NB", text=question) for question in QUESTIONS]
    return [(reply.stdout, reply.stderr[:10]) for reply in replies]


def update_after_another(service: Service) -> str:
    """Return the error of a transaction that updates a row which another has changed since its first read."""
    login = service.login()
    other = f"mysql --no-defaults -h{login.host} -uapp app -e 'UPDATE stock SET amount = amount + 1'"
    script = f"BEGIN; SELECT * FROM stock;\nsystem {other}\nUPDATE stock SET amount = amount + 1; COMMIT;"
    return login.run("mysql", "--loose-system-command", "--loose-commands", text=script).stderr


@pytest.mark.parametrize(("server", "types"), [("mysqld", EXTREMES), ("mariadbd", EXTREMES | OF_MARIADB)])
def test_every_type_is_exact_after_an_import_a_restore_and_a_download(
    request: pytest.FixtureRequest, service: Service, server: str, types: dict[str, list[str]]
) -> None:
    source, target = new_source(request.getfixturevalue(server), extremes_table(types)), service.login()
    expected = stored(source, types)
    assert len(expected) == sum(map(len, types.values()))
    assert struct.unpack("f", struct.pack("f", 12345.67))[0].hex() in {value for _, _, value in expected}

    service.importing("check", source)
    printed = service.importing("finish", source)
    assert f"1 tables with {len(expected)} rows are equal" in printed and "defined otherwise" not in printed
    assert stored(target, types) == expected

    backup, download = service.verb("export"), service.verb("download")
    assert service.verb("count", backup) == f"{len(expected)}\n"
    target.sql("DROP TABLE `ex'tre``mes`")
    service.verb("import", backup)
    assert stored(target, types) == expected
    target.sql(f"DROP TABLE `ex'tre``mes`;\n{download.partition(chr(10))[2]}")
    assert stored(target, types) == expected


def test_bytes_and_nulls_are_dumped_in_any_position(service: Service) -> None:
    login, query = service.login(), "SELECT HEX(a), HEX(b), c, HEX(d) FROM bytes ORDER BY 1"
    login.sql("""CREATE TABLE bytes (a BLOB, b BLOB, c TEXT, d BLOB);
        INSERT INTO bytes VALUES ('x', 'x', 'x', 'x'), (NULL, '', NULL, ''), ('', NULL, '', NULL)""")
    service.verb("import", service.verb("export"))
    assert login.sql(query) == ["NULL\t\tNULL\t", "\tNULL\t\tNULL", "78\t78\tx\t78"]


def test_the_comparison_notices_a_copier_that_rounds(service: Service, mysqld: Login) -> None:
    source = new_source(mysqld, "CREATE TABLE places (price FLOAT); INSERT INTO places VALUES (12345.67)")
    copier = service.folder / f"{service.writer}/settings/verbs.rows.pl"
    exact = copier.read_text()
    copier.write_text(exact.replace(" * 1e0", ""))
    try:
        assert "differs from the source in places" in service.importing("finish", source, code=1)
    finally:
        copier.write_text(exact)


def test_history_sequences_and_earlier_backups_are_restored(service: Service, mariadbd: Login) -> None:
    source = new_source(
        mariadbd,
        """CREATE TABLE prices (price FLOAT) WITH SYSTEM VERSIONING; INSERT INTO prices VALUES (1); UPDATE prices SET price = 2;
        CREATE TABLE named (n INT, since TIMESTAMP(6) AS ROW START, until TIMESTAMP(6) AS ROW END,
            PERIOD FOR SYSTEM_TIME (since, until)) WITH SYSTEM VERSIONING; INSERT INTO named (n) VALUES (1); DELETE FROM named;
        CREATE TABLE computed (n INT AS (1)); INSERT INTO computed VALUES ();
        CREATE SEQUENCE numbers NOCACHE; DO NEXTVAL(numbers), NEXTVAL(numbers);
        CREATE TRIGGER doubled BEFORE INSERT ON prices FOR EACH ROW SET NEW.price = NEW.price * 2""",  # noqa: E501
    )
    query = """SELECT *, row_start, row_end FROM prices FOR SYSTEM_TIME ALL ORDER BY 1; SELECT * FROM named FOR SYSTEM_TIME ALL;
        SELECT * FROM computed; SELECT next_not_cached_value FROM numbers; SELECT trigger_name FROM information_schema.triggers
        WHERE trigger_schema = DATABASE()"""  # noqa: E501
    service.importing("finish", source)
    options = "--single-transaction --routines --events --hex-blob --skip-no-autocommit --dump-history"
    earlier = service.run("verbs.sh", "client", "mariadb-dump", *options.split(), "--add-drop-database", "--databases")
    for backup in (service.verb("export"), earlier.stdout):
        assert service.login().sql(query) == source.sql(query)
        service.login().sql("DROP TABLE prices, named, computed, numbers")
        service.verb("import", backup)
    assert service.login().sql(query) == source.sql(query)


@pytest.mark.parametrize("verb", ["finish", "file"])
def test_a_service_answers_like_the_mysql_that_it_came_from(
    service: Service, mysqld: Login, tmp_path: Path, verb: str
) -> None:
    source, file = new_source(mysqld, SHOP), tmp_path / "shop.sql"
    file.write_text(replace(mysqld, database="shop").run("mysqldump", "--routines", "--events").stdout)
    printed = service.importing(verb, file if verb == "file" else source)
    assert answers(service.login()) == answers(source)
    assert "ERROR" not in update_after_another(service)
    assert service.login().sql("SELECT amount, @@event_scheduler FROM stock") == ["12\tON"]
    (of_clerk,) = {line for line in printed.splitlines() if "What ran as `clerk`" in line}
    assert sorted(of_clerk.rstrip(".").split(": ")[-1].split(", ")) == ["procedure `clear`", "view `amounts`"]
    assert "ONLY_FULL_GROUP_BY is left out" in printed and "defined otherwise" not in printed

    service.importing("discard", source)
    wait_until(lambda: service.login().sql("SELECT @@innodb_snapshot_isolation") == ["1"], "the defaults are back")
    service.login().sql("CREATE TABLE stock (id INT PRIMARY KEY, amount INT); INSERT INTO stock VALUES (1, 1)")
    assert "ERROR 1020" in update_after_another(service)


def test_a_schema_that_does_not_load_is_refused_before_anything_changes(
    service: Service, mysqld: Login, tmp_path: Path
) -> None:
    source, file = new_source(mysqld, "CREATE TABLE people (name CHAR(9), KEY ((LOWER(name))))"), tmp_path / "shop.sql"
    service.login().sql("CREATE OR REPLACE TABLE kept (id INT)")
    assert "functional indexes" in service.importing("check", source, code=1)
    file.write_text("CREATE TABLE people (name CHAR(9), KEY ((LOWER(name))));\n")
    assert "functional indexes" in service.importing("file", file, code=1)
    assert "DROP command denied" in service.run("verbs.sh", "scratch", text="DROP TABLE app.kept").stderr
    assert service.login().sql("SELECT COUNT(*) FROM kept") == ["0"]
    left = "SHOW DATABASES LIKE '% check'; SELECT user FROM mysql.user WHERE user LIKE '% check'"
    assert service.login("admin").sql(left) == []


@pytest.mark.parametrize(
    ("statement", "named"),
    [
        ("CREATE TABLE people (name CHAR(9), KEY ((LOWER(name))))", "table `people`"),
        ("CREATE VIEW lateral_rows AS SELECT b FROM fine, LATERAL (SELECT id AS b) l", "view `lateral_rows`"),
        ("CREATE PROCEDURE pick() SELECT doc->'$.a' FROM fine", "procedure `pick`"),
    ],
)
def test_the_object_that_does_not_load_is_named(service: Service, mysqld: Login, statement: str, named: str) -> None:
    source = new_source(mysqld, f"CREATE TABLE fine (id INT, doc JSON); INSERT INTO fine VALUES (1, '1'); {statement}")
    for verb in ("check", "copy"):
        assert f"does not load at the {named}: ERROR 1064" in service.importing(verb, source, code=1)


def test_a_vector_that_cannot_be_stored_is_warned_of(service: Service, tmp_path: Path) -> None:
    fits, too_long = struct.pack("<2f", 0, 1.8e19), struct.pack("<2f", 0, 1.9e19)
    (file := tmp_path / "vectors.sql").write_text(
        "SET SQL_MODE='NO_AUTO_VALUE_ON_ZERO';\nCREATE TABLE `t` (\n  `id` int,\n  `v` vector(2) DEFAULT NULL\n);\n"
        f"INSERT INTO `t` VALUES (1,0x{fits.hex()}),(2,0x{too_long.hex()});\n"
    )
    assert "A vector in `t`.`v` whose norm is above 1.8e19 becomes zeros" in service.importing("file", file)
    assert service.login().sql("SELECT LOWER(HEX(v)) FROM t ORDER BY id") == [fits.hex(), "0" * 16]


def test_a_file_may_name_the_database_of_the_service(service: Service, tmp_path: Path) -> None:
    file = tmp_path / "app.sql"
    file.write_text("CREATE TABLE t (id INT);\nINSERT INTO t VALUES (7);\nCREATE VIEW v AS SELECT id FROM app.t;\n")
    assert "only the import itself shows" in service.importing("file", file)
    assert service.login().sql("SELECT * FROM v") == ["7"]


def test_a_file_that_was_written_by_hand_loads(service: Service, tmp_path: Path) -> None:
    file = tmp_path / "notes.sql"
    file.write_text(
        "CREATE TABLE notes (id INT PRIMARY KEY, note TEXT);\n"
        "INSERT INTO notes VALUES (1, 'first;\nsecond'); -- of two lines\n"
        "CREATE TABLE links (id INT REFERENCES notes (id));\n"
        "  INSERT INTO links VALUES (1);\n"
    )
    service.importing("file", file)
    assert service.login().sql("SELECT note FROM notes JOIN links USING (id)") == [r"first;\nsecond"]


def test_settings_extra_takes_precedence(files: dict[str, str], mysqld: Login) -> None:
    source = new_source(mysqld, "CREATE TABLE t (id INT); SET GLOBAL time_zone = '+05:30'")
    settings = files["my.cnf"].replace("[mariadb-backup]", 'default_time_zone = "+02:00"\n[mariadb-backup]')
    with running_service({**files, "my.cnf": settings}) as service:
        query = "SELECT @@character_set_collations, @@sql_mode, @@event_scheduler"
        defaults = service.login().sql(query)
        assert "settings.extra decides time_zone" in service.importing("finish", source)
        assert service.login().sql("SELECT @@time_zone, @@innodb_snapshot_isolation") == ["+02:00\t0"]
        service.verb("probe")
        service.verb("store-settings", "time_zone +05:30\n")
        wait_until(lambda: service.login().sql(query) == defaults, "the defaults are back", 20)
        assert service.login().sql("SELECT @@time_zone") == ["+02:00"]


def test_a_backup_is_of_one_moment(service: Service) -> None:
    login = service.login()
    login.sql("CREATE TABLE a_first (id SERIAL); CREATE TABLE z_last (id SERIAL)")
    login.sql("CREATE TABLE between_them AS SELECT seq FROM seq_1_to_200000")
    writes = "BEGIN; INSERT INTO a_first VALUES (); INSERT INTO z_last VALUES (); COMMIT; DO SLEEP(0.01);" * 600
    with ThreadPoolExecutor() as pool:
        writing = pool.submit(login.sql, writes)
        wait_until(lambda: login.sql("SELECT id FROM z_last"), "the writes begin")
        backup = service.verb("export")
        writing.result()
    service.verb("import", backup)
    first, last = login.sql("SELECT COUNT(*) FROM a_first; SELECT COUNT(*) FROM z_last")
    assert first == last != "0"


def export_with_change(service: Service, folder: Path, change: str, program: str, words: str) -> CompletedProcess[str]:
    """Take a backup, and change the schema as soon as a program has ended whose arguments contain the words."""
    (folder / "change.sql").write_text(change)
    (folder / program).write_text(f"""#!/bin/sh
        {BIN / program} "$@" || exit
        case "$*" in *"{words}"*) ;; *) exit 0 ;; esac
        mysql --no-defaults -h"$HOST" -uadmin app <{folder}/change.sql && : >{folder}/change.sql""")
    (folder / program).chmod(0o755)
    answer = service.run("verbs.sh", "export", PATH=f"{folder}:{os.environ['PATH']}")
    assert (folder / "change.sql").read_text() == ""
    return answer


@pytest.mark.parametrize(
    "change",
    [
        "ALTER TABLE words MODIFY word VARCHAR(30); INSERT INTO words VALUES ('too long before')",
        "ALTER TABLE words DROP KEY word; INSERT INTO words VALUES ('a'), ('a')",
    ],
)
def test_a_backup_fails_if_its_rows_may_not_fit_its_definitions(service: Service, tmp_path: Path, change: str) -> None:
    service.login().sql("CREATE OR REPLACE TABLE words (word VARCHAR(3) UNIQUE)")
    answer = export_with_change(service, tmp_path, change, "mariadb-dump", "--skip-triggers")
    assert answer.returncode != 0 and "The schema changed" in answer.stderr
    assert "Dump completed" not in answer.stdout


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ("CREATE TABLE late (n INT); CREATE TRIGGER late BEFORE INSERT ON late FOR EACH ROW DO 1", "--quick"),
        ("CREATE DATABASE late; CREATE TABLE late.t (n INT); INSERT INTO late.t VALUES (1)", "schemata"),
    ],
)
def test_a_backup_restores_without_what_was_created_meanwhile(
    service: Service, tmp_path: Path, change: str, words: str
) -> None:
    answer = export_with_change(service, tmp_path, change, "mariadb", words)
    assert answer.returncode == 0, answer.stderr
    service.login("admin").sql("DROP TABLE IF EXISTS late; DROP DATABASE IF EXISTS late")
    service.verb("import", answer.stdout)


def test_a_backup_has_a_database_that_is_named_like_one_of_the_server(service: Service) -> None:
    admin = service.login("admin")
    admin.sql("CREATE DATABASE Sys; CREATE TABLE Sys.t (n INT); INSERT INTO Sys.t VALUES (7)")
    backup = service.verb("export")
    admin.sql("DROP DATABASE Sys")
    service.verb("import", backup)
    assert admin.sql("SELECT n FROM Sys.t; DROP DATABASE Sys") == ["7"]


def test_settings_and_events_outlast_a_restore_a_restart_and_a_failover(own_service: Service, mysqld: Login) -> None:
    service = own_service

    def has_settings(server: int) -> bool:
        query = "SELECT @@innodb_snapshot_isolation, FROM_UNIXTIME(1), 'a' || 'b', '\\'"
        return service.login(server=server).sql(query) == ["0\t1970-01-01 05:30:01\tab\t\\\\"]

    def assert_only_the_enabled_event_runs() -> None:
        service.login().sql("DELETE FROM ticks")
        wait_until(lambda: len(service.login().sql("SELECT id FROM ticks")) > 2, "the event runs", 30)
        assert service.login().sql("SELECT DISTINCT name FROM ticks") == ["enabled"]

    settings = "SET GLOBAL time_zone = '+05:30', GLOBAL sql_mode = 'ANSI_QUOTES,PIPES_AS_CONCAT,NO_BACKSLASH_ESCAPES'"
    source = new_source(
        mysqld,
        f"""CREATE TABLE ticks (id SERIAL, name TEXT);
        CREATE EVENT enabled ON SCHEDULE EVERY 1 SECOND DISABLE DO INSERT INTO ticks (name) VALUES ('enabled');
        CREATE EVENT disabled ON SCHEDULE EVERY 1 SECOND DISABLE DO INSERT INTO ticks (name) VALUES ('disabled'); {settings}""",  # noqa: E501
    )
    service.importing("finish", source)
    backup = service.verb("export")
    service.importing("discard", source)
    service.verb("import", backup)
    service.verb("declare")
    wait_until(lambda: has_settings(0), "the restored settings apply", 20)

    service.stop(0)
    service.start(0)
    assert has_settings(0)
    service.start(1, replicas=2)
    assert has_settings(1)
    service.login().sql("ALTER EVENT disabled DISABLE; ALTER EVENT enabled ENABLE")
    assert_only_the_enabled_event_runs()
    assert service.login(server=1).sql("SELECT @@event_scheduler") == ["OFF"]

    time.sleep(2)
    service.stop(0)
    service.writer = 1
    wait_until(lambda: service.role(1) == "primary", "the other server takes the writes")
    assert_only_the_enabled_event_runs()
