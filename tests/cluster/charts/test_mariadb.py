"""MariaDB with its own client: what the conformance suite cannot know of it."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.release import Release
from tests.cluster.charts.sizes import LESS

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("engines"),
    pytest.mark.images("mariadb"),
    pytest.mark.usefixtures("assigned_ids"),
]
VALUES = {**LESS["mariadb"], **ASSIGNED, "tls": {"enabled": True}, "users": [{"name": "reader", "access": "read"}]}
VERBS = "bash /settings/verbs.sh"


@pytest.fixture(scope="module")
def shop(release: Callable[[str, str], Release]) -> Release:
    made = release("shop", "mariadb")
    made.bring_up(VALUES)
    sql(made, "CREATE TABLE orders (id INT PRIMARY KEY); INSERT INTO orders VALUES (1), (2)")
    sql(made, "CREATE VIEW total AS SELECT COUNT(*) FROM orders")
    return made


def shell(made: Release, script: str, *arguments: str) -> str:
    """Return the output of a script in the first server's container."""
    return made.execute(f"{made.name}-0", "bash", "-c", script, *arguments, container="mariadb")


def sql(made: Release, statements: str) -> str:
    """Return the output of statements, as the main user."""
    return shell(made, f'{VERBS} client mariadb -Ne "$0"', statements)


def test_a_reader_cannot_write(shop: Release) -> None:
    script = 'MYSQL_PWD=$1 mariadb -h "$HOST" -u reader -Ne "$0" app 2>&1 || true'
    password = shop.secret("binding-reader")["password"]
    assert shell(shop, script, "SELECT * FROM total", password).endswith("2\n")
    assert "DELETE command denied" in shell(shop, script, "DELETE FROM orders", password)


def test_an_export_counts_its_rows_and_an_import_fails_when_fewer_arrive(shop: Release) -> None:
    assert shell(shop, f"{VERBS} export 2>&1 >/tmp/dump") == "Holds at least: 2 rows\n"
    losing = f"(cat /tmp/dump; echo 'DELETE FROM app.orders LIMIT 1;') | {VERBS} import 2>&1; echo $?"
    assert shell(shop, losing) == "Only 1 of the backup's 2 rows have arrived.\n1\n"
    shell(shop, f"{VERBS} import </tmp/dump")
    assert sql(shop, "SELECT * FROM total") == "2\n"


def test_a_view_works_after_the_login_that_created_it_is_closed(shop: Release) -> None:
    former = shop.binding()["password"]
    VALUES.update(logins={"app": {"slot": "b"}}, auth={"loginPasswords": '{"app.b": "The-next-password"}'})
    shop.bring_up(VALUES)
    script = 'MYSQL_PWD=$1 mariadb -h "$HOST" -u "$0" -Ne "SELECT * FROM total" app 2>&1 || true'
    assert shell(shop, script, "app_b", "The-next-password").endswith("2\n")
    assert "account is locked" in shell(shop, script, "app", former)


def test_one_server_grows_to_three_of_which_an_emptied_first_one_only_joins(shop: Release) -> None:
    shop.bring_up({**VALUES, "replicas": 3})
    assert sorted(shop.told("server").values()) == ["primary", "replica", "replica"]
    shop.api.delete_namespaced_persistent_volume_claim("data-shop-0", shop.namespace)
    shop.kill_all()
    assert "Decision: start" not in shop.log(0, "mariadb")
    assert shell(shop, "mariadb -S /tmp/mariadb.sock -u root -Ne 'SELECT * FROM app.total'") == "2\n"
    assert_runs_with_assigned_ids(shop)
