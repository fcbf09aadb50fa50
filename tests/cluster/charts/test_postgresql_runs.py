"""Tests of PostgreSQL on a real cluster with a real client. The tests run in order on one release."""

from collections.abc import Callable

import psycopg2
import pytest

from tests.cluster.charts.ledger import found_again
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql")]
KILL_SERVER = 'kill -KILL "$(head -n 1 "$PGDATA/postmaster.pid")"'


@pytest.fixture(scope="module")
def orders(release: Callable[[str, str], Release]) -> Release:
    """Return the shared release, installed with the small plan."""
    made = release("orders", "postgresql")
    made.install()
    return made


def query(release: Release, statement: str, **login: str) -> list[tuple]:
    """Return the rows a real client gets through a port-forward with the credentials of the binding."""
    binding = release.binding()
    known = {"user": binding["username"], "password": binding["password"], "dbname": binding["database"], **login}
    with release.forwarded(5432) as port:
        connection = psycopg2.connect(host="127.0.0.1", port=port, connect_timeout=10, **known)
        try:
            with connection, connection.cursor() as cursor:
                cursor.execute(statement)
                return cursor.fetchall() if cursor.description else []
        finally:
            connection.close()


def test_the_bound_user_owns_its_database_and_is_no_superuser(orders: Release) -> None:
    query(orders, "CREATE TABLE word (text text); INSERT INTO word VALUES ('first')")
    assert query(orders, "SELECT text FROM word") == [("first",)]
    assert query(orders, "SELECT rolsuper FROM pg_roles WHERE rolname = current_user") == [(False,)]
    assert query(orders, "SHOW password_encryption") == [("scram-sha-256",)]
    assert query(orders, "SHOW jit") == [("off",)]


def test_a_wrong_password_is_refused_also_through_a_port_forward(orders: Release) -> None:
    with pytest.raises(psycopg2.OperationalError, match="password authentication failed"):
        query(orders, "SELECT 1", password="not-the-password")


def test_it_starts_with_a_group_writable_folder_and_a_lock_file_that_a_power_cut_has_emptied(orders: Release) -> None:
    query(orders, "INSERT INTO word VALUES ('second')")
    damage = 'chmod -R g+rwX "$PGDATA"; : >/var/run/postgresql/.s.PGSQL.5432.lock'
    orders.execute("orders-0", "bash", "-c", damage)
    orders.run(orders.kubectl, "-n", orders.namespace, "exec", "orders-0", "--", "bash", "-c", KILL_SERVER)

    def is_back() -> bool:
        [container] = (one for one in orders.pods()[0].status.container_statuses if one.name == "postgresql")
        return bool(container.restart_count and container.ready)

    eventually(is_back, "the container has started again", 90)
    assert query(orders, "SELECT count(*) FROM word") == [(2,)]


def test_text_indexes_are_rebuilt_when_the_image_changes_the_collation(orders: Release) -> None:
    admin = {"user": "postgres", "password": orders.secret("auth")["admin-password"]}
    query(orders, "CREATE INDEX sorted ON word (text)")
    filenode = "SELECT pg_relation_filenode('sorted')"
    before = query(orders, filenode)
    query(orders, "UPDATE pg_database SET datcollversion = '1.0' WHERE datallowconn", **admin)
    orders.delete_pod()
    stale = "SELECT datname FROM pg_database WHERE datcollversion <> pg_database_collation_actual_version(oid)"
    assert query(orders, stale) == []
    assert query(orders, filenode) != before
    assert "has a different collation version" in orders.log()


def test_a_change_of_settings_and_password_takes_effect(orders: Release) -> None:
    orders.install({"settings": {"maxConnections": 40}, "auth": {"password": "Chosen,by-a-person"}})
    assert orders.binding()["password"] == "Chosen,by-a-person"
    assert query(orders, "SHOW max_connections") == [("40",)]


def test_another_major_version_is_refused_before_anything_is_touched(orders: Release) -> None:
    assert "PostgreSQL 17 cannot read the data of PostgreSQL 18" in orders.refused({"serverVersion": "17.12"})
    assert query(orders, "SELECT count(*) FROM word") == [(2,)]


def test_a_reinstall_keeps_the_data_and_password(orders: Release) -> None:
    password = orders.binding()["password"]
    before = query(orders, "SELECT * FROM word")
    orders.uninstall()
    assert orders.claims() == {"data-orders-0"}
    seconds = orders.bring_up()
    assert orders.binding()["password"] == password
    after = query(orders, "SELECT * FROM word")
    assert found_again("postgresql, one server: installed again", before, after, seconds).lost == 0
    assert len(after) == 2


def test_a_reinstall_with_a_new_password_accepts_it(orders: Release) -> None:
    orders.uninstall()
    orders.install({"auth": {"password": "Another.password/2", "adminPassword": "Admin.password/2"}})
    assert query(orders, "SELECT count(*) FROM word", password="Another.password/2") == [(2,)]
    assert query(
        orders,
        "SELECT rolsuper FROM pg_roles WHERE rolname = current_user",
        user="postgres",
        password="Admin.password/2",
    ) == [(True,)]


def test_data_of_17_is_protected_from_18_with_and_without_the_recorded_version(
    release: Callable[[str, str], Release],
) -> None:
    old = release("old", "postgresql")
    old.install({"serverVersion": "17.12"})
    query(old, "CREATE TABLE word AS SELECT 'of 17' AS text")
    old.install({"serverVersion": "17.13", "image": {"tag": "17.12"}})
    old.uninstall()
    answer = old.apply({"serverVersion": "18.6"})
    assert answer.returncode != 0 and "PostgreSQL 18 cannot read the data of PostgreSQL 17" in answer.stderr
    old.api.delete_namespaced_secret("old-auth", old.namespace)
    assert old.apply({"serverVersion": "18.6"}).returncode == 0
    eventually(lambda: "the volume holds data of PostgreSQL 17" in old.log(), "the server refuses the data")
    assert not (old.pods()[0].status.container_statuses or [])[0].ready
    old.uninstall()
    old.api.delete_namespaced_secret("old-auth", old.namespace)
    old.install({"serverVersion": "17.12"})
    assert query(old, "SELECT text FROM word") == [("of 17",)]
